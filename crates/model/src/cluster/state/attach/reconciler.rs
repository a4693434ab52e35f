//! One iteration of the attach/detach reconciler.

use super::{
    AttachDetachController, AttachedVolume, MAX_WAIT_FOR_UNMOUNT, RECONCILER_LOOP_PERIOD,
    VolumeToAttach, operation_key,
};
use crate::cluster::api::call::{AttachOperation, ForceDetachReason, OperationKind};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::sorted_set::{insert_sorted, remove_sorted};
use crate::names::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;

/// The result of one reconciliation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReconcileResult {
    /// The calls that were started, with detaches before attaches.
    pub calls: Vec<AttachOperation>,
    /// The Multi-Attach errors reported to waiting pods.
    pub multi_attach_errors: Vec<MultiAttachError>,
    /// The new `status.volumesAttached` of each node whose status changed.
    pub status_updates: Vec<(NodeId, Vec<VolumeId>)>,
    /// When the reconciler next has work to do, unless something changes earlier.
    pub requeue_at: Option<Millis>,
}

/// A `FailedAttachVolume` event with a "Multi-Attach error". It is reported once, to each pod that
/// is waiting at that time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiAttachError {
    /// The volume.
    pub volume: VolumeId,
    /// The node that needs the volume.
    pub node: NodeId,
    /// The pod that receives the event.
    pub pod: PodId,
    /// What keeps the volume on the other node.
    pub cause: MultiAttachCause,
}

/// The cause of a Multi-Attach error.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MultiAttachCause {
    /// The volume is attached to another node, where no pod needs it anymore.
    AttachedElsewhere,
    /// Pods on another node use the volume.
    UsedByPods {
        /// The pods in the same namespace as the waiting pod, sorted by ID.
        same_namespace: Vec<PodId>,
        /// The number of pods in other namespaces, whose names are not disclosed.
        other_namespaces: u32,
    },
}

impl AttachDetachController {
    /// Runs one iteration of the reconciler. `order` is the order in which nodes are visited for
    /// attaching. The real controller iterates over a map, so any order is possible, and the first
    /// of two nodes that need the same volume wins.
    pub fn reconcile(
        &mut self,
        now: Millis,
        order: impl IntoIterator<Item = NodeId>,
    ) -> ReconcileResult {
        let mut result = ReconcileResult::default();
        for index in 0..self.actual.len() {
            self.detach_if_undesired(now, index, &mut result);
        }

        for node in order {
            let start = self
                .desired
                .partition_point(|to_attach| to_attach.node < node);
            let end = self
                .desired
                .partition_point(|to_attach| to_attach.node <= node);
            for index in start..end {
                self.attach_if_needed(now, index, &mut result);
            }
        }

        for (index, state) in self.nodes.iter_mut().enumerate() {
            if state.status_update_needed {
                state.status_update_needed = false;
                let update = (NodeId(index as u32), state.volumes_attached.clone());
                result.status_updates.push(update);
            }
        }

        // Wake up when the first backoff or force detach timer expires. Their deadlines are
        // inclusive, hence the extra millisecond.
        let retries = self
            .operations
            .backoff_deadlines(now)
            .map(|until| until + Millis(1));
        let next_wakeup = retries.chain(result.requeue_at).min();
        result.requeue_at = next_wakeup.map(next_loop_tick);
        result
    }

    /// Starts detaching `self.actual[index]` if no pod needs it, and it is either unmounted or due
    /// to be force detached.
    fn detach_if_undesired(&mut self, now: Millis, index: usize, result: &mut ReconcileResult) {
        let AttachedVolume {
            volume,
            node,
            multi_attach_allowed,
            ..
        } = self.actual[index];
        let key = operation_key(multi_attach_allowed, node);
        if self.desired_index(node, volume).is_ok()
            || !self
                .operations
                .can_start(now, volume, key, OperationKind::Detach)
        {
            return;
        }

        let since = *self.actual[index].detach_requested_at.get_or_insert(now);
        let timed_out = !self.disable_force_detach && now - since > MAX_WAIT_FOR_UNMOUNT;
        let disable_force_detach = self.disable_force_detach;
        let state = self.node_state_mut(node);
        let ready = state.ready;
        let out_of_service = state.out_of_service;
        let in_use = state.in_use.binary_search(&volume).is_ok();
        let may_force_detach = out_of_service || (!ready && timed_out);
        if in_use && !may_force_detach {
            if !ready && !disable_force_detach {
                let force_at = since + MAX_WAIT_FOR_UNMOUNT + Millis(1);
                result.requeue_at = result.requeue_at.into_iter().chain([force_at]).min();
            }
            return;
        }

        // First update the node's status, so that the kubelet no longer mounts the volume.
        let was_listed = remove_sorted(&mut state.volumes_attached, &volume);
        state.status_update_needed |= was_listed;
        let started = self
            .operations
            .start(now, volume, key, OperationKind::Detach);
        if started {
            let forced = if !in_use {
                None
            } else if out_of_service {
                Some(ForceDetachReason::OutOfService)
            } else {
                Some(ForceDetachReason::Timeout)
            };
            let verify_safe_to_detach = !timed_out && !out_of_service;
            result.calls.push(AttachOperation {
                kind: OperationKind::Detach,
                volume,
                node,
                verify_safe_to_detach,
                forced,
                multi_attach_allowed,
            });
        }
    }

    /// Starts attaching `self.desired[index]`, or reports a Multi-Attach error if another node has
    /// the volume.
    fn attach_if_needed(&mut self, now: Millis, index: usize, result: &mut ReconcileResult) {
        let VolumeToAttach {
            volume,
            node,
            multi_attach_allowed,
            ..
        } = self.desired[index];
        let key = operation_key(multi_attach_allowed, node);
        let is_pending = |volume| self.operations.is_pending(volume, key);
        if self.disk_volumes(volume).any(is_pending) {
            return;
        }
        if let Ok(index) = self.actual_index(volume, node)
            && self.actual[index].confirmed
        {
            self.actual[index].detach_requested_at = None;
            return;
        }

        // An attachment is uncertain (not `confirmed`) if a CSI call failed with an unknown effect.
        // It does not block attaching to another node. If the volume is in fact still attached,
        // only the storage backend can reject the second attach.
        let attached_elsewhere =
            !multi_attach_allowed && self.entries_elsewhere(volume, node).next().is_some();
        if attached_elsewhere {
            if !self.desired[index].multi_attach_reported {
                self.report_multi_attach_error(index, result);
                self.desired[index].multi_attach_reported = true;
            }
            return;
        }

        let started = self
            .operations
            .start(now, volume, key, OperationKind::Attach);
        if started {
            let call = AttachOperation {
                kind: OperationKind::Attach,
                volume,
                node,
                verify_safe_to_detach: false,
                forced: None,
                multi_attach_allowed,
            };
            result.calls.push(call);
        }
    }

    /// Reports a Multi-Attach error to each waiting pod. The error lists the pods that use the
    /// volume in the waiting pod's namespace, and only counts those in other namespaces.
    fn report_multi_attach_error(&self, index: usize, result: &mut ReconcileResult) {
        let waiting = &self.desired[index];
        let (volume, node) = (waiting.volume, waiting.node);
        let users: Vec<_> = self
            .entries_elsewhere(volume, node)
            .flat_map(|entry| self.scheduled_pods(entry.node, entry.volume))
            .collect();
        for scheduled_pod in &waiting.scheduled_pods {
            let mut same_namespace = Vec::new();
            let mut other_namespaces = 0;
            for user in &users {
                if user.namespace == scheduled_pod.namespace {
                    insert_sorted(&mut same_namespace, user.pod);
                } else {
                    other_namespaces += 1;
                }
            }
            let cause = if users.is_empty() {
                MultiAttachCause::AttachedElsewhere
            } else {
                MultiAttachCause::UsedByPods {
                    same_namespace,
                    other_namespaces,
                }
            };
            result.multi_attach_errors.push(MultiAttachError {
                volume,
                node,
                pod: scheduled_pod.pod,
                cause,
            });
        }
    }
}

/// Rounds a time up to the next iteration of the reconciler loop.
#[must_use]
pub(crate) const fn next_loop_tick(time: Millis) -> Millis {
    Millis(time.0.div_ceil(RECONCILER_LOOP_PERIOD.0) * RECONCILER_LOOP_PERIOD.0)
}
