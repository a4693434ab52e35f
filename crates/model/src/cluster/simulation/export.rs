//! What somebody would see of a world: see [`seen`](crate::cluster::seen). What is gone is not seen, except a
//! pod whose process was never seen to end, and a node that something still names.

use crate::cluster::api::call::Kind;
use crate::cluster::api::id::{ClaimId, VolumeId};
use crate::cluster::api::object;
use crate::cluster::api::seen::{
    Attachment, CallError, Claim, ClaimOwner, ClaimPhase, Node, Owner, Pod, Seen, Volume, Workload,
};
use crate::cluster::api::snapshot::{Snapshot, Taken};
use crate::cluster::api::spec::{ClaimName, ClaimSpec, PodSpec, VolumeSpec, WorkloadSpec};
use crate::cluster::state::world::World;
use crate::place::{Name, NodeId};
use alloc::vec::Vec;

impl World {
    /// Returns the observable state of the cluster, from which [`World::resume`] can continue.
    #[must_use]
    pub fn seen(&self) -> Seen {
        let mut places = Vec::new();
        let mut volumes = Vec::new();
        for (id, volume) in self.volumes().filter(|(_, volume)| volume.exists()) {
            places.push(id);
            volumes.push(self.see_volume(volume));
        }
        let named = |id: NodeId| {
            let pods = self.live.iter().any(|&pod| self.pods[pod.index()].on() == Some(id));
            let claims = self.claims.iter().any(|claim| !claim.gone && claim.selected == Some(id));
            pods || claims || self.attachments.iter().any(|one| one.node == id)
        };
        let nodes = self.nodes().filter(|&(id, node)| node.gone.is_none() || named(id));
        let claims = self.claims().filter(|(_, claim)| !claim.gone);
        let workloads = self.workloads().filter(|(_, workload)| !workload.gone);
        let snapshots = self.snapshots().filter(|(_, snapshot)| !snapshot.gone || !snapshot.erased);
        Seen {
            now: self.now,
            drivers: self.drivers.clone(),
            classes: self.classes.clone(),
            snapshot_classes: self.snapshot_classes.clone(),
            nodes: nodes.map(|(_, node)| self.see_node(node)).collect(),
            volumes,
            claims: claims.map(|(_, claim)| self.see_claim(claim)).collect(),
            workloads: workloads.map(|(_, workload)| see_workload(workload)).collect(),
            pods: self.live.iter().map(|id| self.see_pod(&self.pods[id.index()])).collect(),
            attachments: self.attachments.iter().map(|one| self.see_attachment(one)).collect(),
            snapshots: snapshots.map(|(_, snapshot)| see_snapshot(snapshot, &places)).collect(),
            quotas: self.quotas.clone(),
            pace: self.pace,
            timings: self.timings.clone(),
            never_force: self.controller.never_forces(),
            leads_since: self.lead.unwrap_or(self.counted),
            unwritable: self.unwritable,
        }
    }

    fn node_name(&self, id: NodeId) -> Name {
        self.nodes[id.index()].spec.name.clone()
    }

    fn volume_name(&self, id: VolumeId) -> Name {
        self.volumes[id.index()].spec.name.clone()
    }

    fn see_node(&self, node: &object::Node) -> Node {
        let in_use = node.in_use.iter().filter(|volume| self.volumes[volume.index()].exists());
        Node {
            spec: node.spec.clone(),
            cordoned: node.cordoned,
            ready: node.ready(),
            since: node.not_ready.unwrap_or(node.heard),
            silent: node.silent,
            powered: Some(node.powered),
            answers: node.answers,
            no_execute: node.no_execute,
            out_of_service: node.out_of_service,
            gone: node.gone,
            in_use: Some(in_use.map(|&volume| self.volume_name(volume)).collect()),
        }
    }

    fn see_volume(&self, volume: &object::Volume) -> Volume {
        let claim = |id: ClaimId| {
            let spec = &self.claims[id.index()].spec;
            ClaimName { namespace: spec.namespace.clone(), name: spec.name.clone() }
        };
        let claim_ref = volume.claim.map(claim).or_else(|| volume.spec.claim_ref.clone());
        Volume {
            spec: VolumeSpec { claim_ref, ..volume.spec.clone() },
            phase: volume.phase,
            deleted: volume.deleted,
        }
    }

    fn see_claim(&self, claim: &object::Claim) -> Claim {
        let volume = claim.volume.map(|id| self.volume_name(id)).or_else(|| claim.spec.volume.clone());
        let phase = match (claim.bound, claim.astray) {
            (false, _) => ClaimPhase::Pending,
            (true, false) => ClaimPhase::Bound,
            (true, true) => ClaimPhase::Lost,
        };
        let pod = claim.goes_with.map(|id| &self.pods[id.index()]).filter(|pod| !pod.gone);
        let workload =
            claim.owning_workload.map(|id| ClaimOwner::Workload(self.workloads[id.index()].name().clone()));
        Claim {
            owner: pod.map(|pod| ClaimOwner::Pod(pod.name.clone())).or(workload),
            spec: ClaimSpec { volume, ..claim.spec.clone() },
            phase,
            capacity: claim.capacity.clone(),
            deleted: claim.deleted,
            selected: claim.selected.map(|node| self.node_name(node)),
            work: claim.work,
            refused: claim.refused,
            node_resize: claim.node_resize,
        }
    }

    fn see_pod(&self, pod: &object::Pod) -> Pod {
        let there = |owner: &object::Owner| !self.workloads[owner.workload.index()].gone;
        let owner = pod.owner.filter(there).map(|owner| Owner {
            workload: self.workloads[owner.workload.index()].name().clone(),
            revision: owner.revision,
            ordinal: owner.ordinal,
        });
        Pod {
            spec: PodSpec { name: pod.name.clone(), ..(*pod.spec).clone() },
            owner: owner.filter(|_| !pod.gone),
            left_by: pod.left_by.clone(),
            node: pod.node.map(|(node, since)| (self.node_name(node), since)),
            phase: pod.phase,
            ready: pod.ready,
            started: pod.running_since,
            deleted: pod.deleted,
            multi_attach: pod.multi_attach,
            multi_attach_at: pod.multi_attach_at,
            missed: pod.missed,
            mounted: pod.mounted,
            gone: pod.gone,
            alive: Some(pod.alive),
        }
    }

    fn see_attachment(&self, one: &object::Attachment) -> Attachment {
        let &object::Attachment { volume, node, .. } = one;
        let many = self.modes_of(volume).many_nodes();
        let failures = self.controller.failures(volume, node, many);
        let error = one.refused.map(|rule| {
            let (at, times) = failures.unwrap_or((self.now, 1));
            CallError { rule, at, times }
        });
        let flight =
            self.flights.iter().find(|flight| (flight.call.volume, flight.call.node) == (volume, node));
        let begun = flight.filter(|flight| flight.call.kind == Kind::Attach || one.deleting);
        Attachment {
            volume: self.volume_name(volume),
            node: self.node_name(node),
            attached: one.attached,
            deleting: one.deleting,
            asked: begun.map(|flight| flight.began),
            error,
            unwanted: self.controller.entry(volume, node).and_then(|entry| entry.unwanted_since),
            other_machine: one.machine != self.nodes[node.index()].machine,
            landed: Some(one.landed),
        }
    }
}

fn see_workload(workload: &object::Workload) -> Workload {
    let spec = WorkloadSpec { template: (*workload.template).clone(), ..workload.spec.clone() };
    let object::Workload { revision, made, .. } = *workload;
    Workload {
        spec,
        revision,
        sets: Some(workload.sets.clone()),
        old_templates: workload.old_templates.clone(),
        made,
    }
}

/// Renumbers the snapshot's volume by its index among the existing volumes. A deleted volume gets
/// an invalid index.
fn see_snapshot(snapshot: &Snapshot, places: &[VolumeId]) -> Snapshot {
    let taken = snapshot.taken.clone().map(|taken| {
        let at = places.binary_search(&taken.volume).unwrap_or(u32::MAX as usize);
        Taken { volume: VolumeId(at as u32), ..taken }
    });
    Snapshot { taken, ..snapshot.clone() }
}
