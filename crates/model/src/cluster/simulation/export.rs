//! Exports the state of the simulation as a [`ClusterSnapshot`].
//!
//! Deleted objects are omitted, except for pods whose process is not known to have stopped, and
//! nodes that other objects still refer to.

use crate::cluster::api::call::OperationKind;
use crate::cluster::api::id::{ClaimId, VolumeId};
use crate::cluster::api::object;
use crate::cluster::api::observed::{
    Attachment, CallError, Claim, ClaimOwner, ClaimPhase, ClusterSnapshot, Node, Owner, Pod,
    Volume, Workload,
};
use crate::cluster::api::spec::{ClaimRef, ClaimSpec, PodSpec, VolumeSpec, WorkloadSpec};
use crate::cluster::state::world::World;
use crate::names::{Name, NodeId};

impl World {
    /// Returns the observable state of the cluster, from which [`World::from_snapshot`] can
    /// continue.
    #[must_use]
    pub fn to_snapshot(&self) -> ClusterSnapshot {
        let volumes = self.volumes().filter(|(_, volume)| volume.exists());
        let nodes = self
            .nodes()
            .filter(|&(id, node)| node.removed_at.is_none() || self.is_node_referenced(id));
        let claims = self.claims().filter(|(_, claim)| !claim.removed);
        let workloads = self.workloads().filter(|(_, workload)| !workload.removed);
        ClusterSnapshot {
            now: self.now,
            drivers: self.drivers.clone(),
            classes: self.classes.clone(),
            nodes: nodes.map(|(_, node)| self.observe_node(node)).collect(),
            volumes: volumes
                .map(|(_, volume)| self.observe_volume(volume))
                .collect(),
            claims: claims.map(|(_, claim)| self.observe_claim(claim)).collect(),
            workloads: workloads
                .map(|(_, workload)| observe_workload(workload))
                .collect(),
            pods: self
                .live_pods
                .iter()
                .map(|id| self.observe_pod(&self.pods[id.index()]))
                .collect(),
            attachments: self
                .attachments
                .iter()
                .map(|attachment| self.observe_attachment(attachment))
                .collect(),
            quotas: self.quotas.iter().map(|quota| quota.spec.clone()).collect(),
            timing_case: self.timing_case,
            timings: self.timings.clone(),
            disable_force_detach: self.attach_detach.is_force_detach_disabled(),
            leader_since: self.next_leader_at.unwrap_or(self.leader_since),
            api_outage_since: self.api_outage_since,
        }
    }

    /// Returns `true` if a pod, PVC or VolumeAttachment refers to the node.
    fn is_node_referenced(&self, id: NodeId) -> bool {
        let mut pods = self.live_pods.iter().map(|pod| &self.pods[pod.index()]);
        let mut claims = self.claims.iter().filter(|claim| !claim.removed);
        let mut attachments = self.attachments.iter();
        pods.any(|pod| pod.node_id() == Some(id))
            || claims.any(|claim| claim.selected_node == Some(id))
            || attachments.any(|attachment| attachment.node == id)
    }

    fn node_name(&self, id: NodeId) -> Name {
        self.nodes[id.index()].spec.name.clone()
    }

    fn volume_name(&self, id: VolumeId) -> Name {
        self.volumes[id.index()].spec.name.clone()
    }

    fn observe_node(&self, node: &object::Node) -> Node {
        let in_use = node
            .volumes_in_use
            .iter()
            .filter(|volume| self.volumes[volume.index()].exists());
        Node {
            spec: node.spec.clone(),
            cordoned: node.cordoned,
            ready: node.is_ready(),
            last_transition_time: node.not_ready_since.unwrap_or(node.connected_since),
            unreachable_since: node.unreachable_since,
            powered: Some(node.powered),
            heartbeat_resumes_at: node.heartbeat_resumes_at,
            no_execute_since: node.no_execute_since,
            out_of_service: node.out_of_service,
            removed_at: node.removed_at,
            volumes_in_use: Some(in_use.map(|&volume| self.volume_name(volume)).collect()),
        }
    }

    fn observe_volume(&self, volume: &object::Volume) -> Volume {
        let claim_ref_to = |id: ClaimId| {
            let spec = &self.claims[id.index()].spec;
            ClaimRef {
                namespace: spec.namespace.clone(),
                name: spec.name.clone(),
            }
        };
        let claim_ref = volume
            .claim
            .map(claim_ref_to)
            .or_else(|| volume.spec.claim_ref.clone());
        Volume {
            spec: VolumeSpec {
                claim_ref,
                ..volume.spec.clone()
            },
            phase: volume.phase,
            deletion_requested_at: volume.deletion_requested_at,
        }
    }

    fn observe_claim(&self, claim: &object::Claim) -> Claim {
        let volume = claim
            .volume
            .map(|id| self.volume_name(id))
            .or_else(|| claim.spec.volume_name.clone());
        let phase = match (claim.bound, claim.claim_ref_mismatch) {
            (false, _) => ClaimPhase::Pending,
            (true, false) => ClaimPhase::Bound,
            (true, true) => ClaimPhase::Lost,
        };
        let pod = claim
            .owning_pod
            .map(|id| &self.pods[id.index()])
            .filter(|pod| !pod.removed);
        let workload = claim
            .owning_workload
            .map(|id| ClaimOwner::Workload(self.workloads[id.index()].name().clone()));
        Claim {
            owner: pod
                .map(|pod| ClaimOwner::Pod(pod.name.clone()))
                .or(workload),
            spec: ClaimSpec {
                volume_name: volume,
                ..claim.spec.clone()
            },
            phase,
            capacity: claim.capacity.clone(),
            deletion_requested_at: claim.deletion_requested_at,
            selected_node: claim.selected_node.map(|node| self.node_name(node)),
            driver_call: claim.driver_call,
            last_error: claim.last_error,
            fs_resize_pending_since: claim.fs_resize_pending_since,
        }
    }

    fn observe_pod(&self, pod: &object::Pod) -> Pod {
        let workload_exists =
            |owner: &object::Owner| !self.workloads[owner.workload.index()].removed;
        let owner = pod.owner.filter(workload_exists).map(|owner| Owner {
            workload: self.workloads[owner.workload.index()].name().clone(),
            revision: owner.revision,
            ordinal: owner.ordinal,
        });
        Pod {
            spec: PodSpec {
                name: pod.name.clone(),
                ..(*pod.spec).clone()
            },
            owner: owner.filter(|_| !pod.removed),
            orphaned_by: pod.orphaned_by.clone(),
            node: pod.node.map(|(node, since)| (self.node_name(node), since)),
            phase: pod.phase,
            ready: pod.ready,
            started_at: pod.running_since,
            deletion_requested_at: pod.deletion_requested_at,
            multi_attach_events: pod.multi_attach_events,
            last_multi_attach_at: pod.last_multi_attach_at,
            mounted_at: pod.mounted_at,
            removed: pod.removed,
            process_running: Some(pod.process_running),
        }
    }

    fn observe_attachment(&self, attachment: &object::VolumeAttachment) -> Attachment {
        let &object::VolumeAttachment { volume, node, .. } = attachment;
        let multi_attach_allowed = self.access_modes_of(volume).is_multi_attach_allowed();
        let failures = self
            .attach_detach
            .failures(volume, node, multi_attach_allowed);
        let error = attachment.last_error.map(|rule| {
            let (failed_at, count) = failures.unwrap_or((self.now, 1));
            CallError {
                rule,
                at: failed_at,
                count,
            }
        });
        let in_flight = self
            .in_flight_calls
            .iter()
            .find(|in_flight| (in_flight.call.volume, in_flight.call.node) == (volume, node));
        // The snapshot does not record the kind of a call. The import treats it as a detach if the
        // VolumeAttachment is being deleted, and as an attach otherwise. Omit a detach call that
        // would be imported as an attach.
        let started = in_flight.filter(|in_flight| {
            in_flight.call.kind == OperationKind::Attach || attachment.deleting
        });
        Attachment {
            volume: self.volume_name(volume),
            node: self.node_name(node),
            attached: attachment.attached,
            deleting: attachment.deleting,
            call_started_at: started.map(|in_flight| in_flight.started_at),
            error,
            detach_requested_at: self
                .attach_detach
                .entry(volume, node)
                .and_then(|entry| entry.detach_requested_at),
            on_old_machine: attachment.machine_generation
                != self.nodes[node.index()].machine_generation,
            attached_in_backend: Some(attachment.attached_in_backend),
        }
    }
}

fn observe_workload(workload: &object::Workload) -> Workload {
    let spec = WorkloadSpec {
        template: (*workload.template).clone(),
        ..workload.spec.clone()
    };
    Workload {
        spec,
        revision: workload.revision,
        current_revision: Some(workload.current_revision),
        replica_sets: Some(workload.replica_sets.clone()),
        old_templates: workload.old_templates.clone(),
        pods_created: workload.pods_created,
    }
}
