//! Follows the event log as an informer does, so that the controllers look only at the objects that
//! may need work.
//!
//! A [`WorkSet`] is only an optimization, and never changes the result of a simulation. It exists
//! only while the controllers run, and is not part of the cluster's state.
//!
//! The work set learns of changes only from events, so an action that changes what another
//! controller reads must emit an event. After a kind of event that [`WorkSet::update`] does not
//! handle, the work set is rebuilt, and the controllers check every object again.
//!
//! The tests in `work_set/tests.rs` run random clusters with and without this optimization, and
//! compare every step.

use super::scheduler::cache::SchedulerCache;
use crate::cluster::api::event::{Event, EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, WorkloadId};
use crate::cluster::api::object::{Claim, Node};
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::World;
use crate::names::NodeId;
use alloc::vec::Vec;

/// The objects for which an action may be due, now or later. Each list is sorted.
pub(crate) struct WorkSet {
    /// How many events of the log have been handled.
    events_seen: usize,
    pub(crate) nodes: Vec<NodeId>,
    pub(crate) claims: Vec<ClaimId>,
    pub(crate) workloads: Vec<WorkloadId>,
    pub(crate) unscheduled_pods: Vec<PodId>,
    pub(crate) scheduler: SchedulerCache,
}

impl WorkSet {
    /// Returns the work set of a cluster whose state already reflects all events in `log`.
    pub(crate) fn new(world: &World, log: &[Event]) -> WorkSet {
        // Once something has been written, any node may have dirty pages to write back.
        let has_writes = !world.disks.is_empty();
        let nodes = world
            .nodes()
            .filter(|(_, node)| has_writes || !node.is_idle());
        let mut unscheduled_pods = world.live_pods.clone();
        unscheduled_pods.retain(|id| world.pods[id.index()].node.is_none());
        WorkSet {
            events_seen: log.len(),
            nodes: nodes.map(|(id, _)| id).collect(),
            claims: unsettled_claims(world),
            workloads: all_workloads(world),
            unscheduled_pods,
            scheduler: SchedulerCache::default(),
        }
    }

    /// Handles the events that were added to `log` since the last call.
    pub(crate) fn update(&mut self, world: &World, log: &[Event]) {
        use EventKind::*;
        let mut storage_changed = false;
        let mut pod_deleted = false;
        for Event { kind, refs, .. } in &log[self.events_seen..] {
            match kind {
                PodCreated => self.unscheduled_pods.extend(refs.pod),
                Scheduled | PodTerminating => self.scheduler.update_pod(world, refs),
                PodDeleted => {
                    self.scheduler.update_pod(world, refs);
                    pod_deleted = true;
                }
                NodeSelected => {
                    self.scheduler.update_pod(world, refs);
                    storage_changed = true;
                }
                ClaimCreated | DefaultClassAssigned | Provisioned | Bound => storage_changed = true,
                Attaching | Detached => self.scheduler.update_attachments(refs.node),
                // These affect only the node and the workload that they refer to.
                NodeTainted | Attached | AttachFailed | Detaching | ForceDetaching
                | DetachFailed | ReportedInUse | Staged | Mounted | Running | Stopped
                | Unmounted | Unstaged => {}
                // These change nothing that a work set tracks.
                Unschedulable | Preempted | MultiAttachByNode | MultiAttachByPod
                | WaitForFirstConsumer | Provisioning | ProvisioningFailed => continue,
                // Any other event is rare, or may affect any object, so start over.
                _ => {
                    *self = WorkSet::new(world, log);
                    return;
                }
            }
            self.add_objects(world, refs);
        }
        self.events_seen = log.len();

        if storage_changed {
            self.claims = unsettled_claims(world);
            self.scheduler.update_storage();
        }
        // Any workload may be waiting for the pod's name or quota, or for a PVC.
        if storage_changed || pod_deleted {
            self.workloads = all_workloads(world);
        }
    }

    /// Adds the node that an event refers to, and the workload of its pod.
    fn add_objects(&mut self, world: &World, refs: &ObjectRefs) {
        if let Some(node) = refs.node {
            insert_sorted(&mut self.nodes, node);
        }
        if let Some(owner) = refs.pod.and_then(|id| world.pods[id.index()].owner) {
            insert_sorted(&mut self.workloads, owner.workload);
        }
    }

    /// Drops the workloads and pods that need no work until another event occurs.
    pub(crate) fn prune(&mut self, world: &World) {
        self.workloads
            .retain(|&id| world.workload_sync_at(id).is_some());
        self.unscheduled_pods.retain(|id| {
            let pod = &world.pods[id.index()];
            pod.node.is_none() && pod.is_active()
        });
    }
}

fn all_workloads(world: &World) -> Vec<WorkloadId> {
    world.workloads().map(|(id, _)| id).collect()
}

/// Returns the PVCs that are Pending, Lost, Terminating or being expanded.
fn unsettled_claims(world: &World) -> Vec<ClaimId> {
    let is_unsettled = |claim: &Claim| {
        claim.needs_sync() || claim.needs_expansion() || claim.fs_resize_pending_since.is_some()
    };
    let claims = world.claims().filter(|(_, claim)| is_unsettled(claim));
    claims.map(|(id, _)| id).collect()
}

impl Node {
    /// Returns `true` if the node has no simulated pods, and no timer of its own is running.
    fn is_idle(&self) -> bool {
        let timers = [
            self.unreachable_since,
            self.heartbeat_resumes_at,
            self.taint_queued_at,
            self.status_dirty_since,
            self.in_use_mismatch_since,
        ];
        self.pods.is_empty() && timers.iter().all(Option::is_none)
    }
}

#[cfg(test)]
mod tests;
