//! Invariants that hold in every reachable state.

use crate::cluster::api::object::VolumePhase;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::World;
use alloc::vec::Vec;

impl World {
    /// Returns a description of the first violated invariant, or `None` if all of them hold.
    ///
    /// The following are not invariants, and the state space exploration tests find
    /// counterexamples to them:
    /// - A volume has one writer at a time.
    /// - Every attachment is in the attach/detach controller's desired state.
    /// - A deleted pod has stopped.
    pub(crate) fn check_invariants(&self) -> Option<&'static str> {
        let mut desired = Vec::new();
        for (id, pod) in self.pods() {
            if pod.needs_volumes()
                && let Some(node) = pod.node_id()
            {
                for &volume in pod.volumes.iter().flatten() {
                    if self.is_attachable(volume) {
                        insert_sorted(&mut desired, (node, self.attached_as(volume, node), id));
                    }
                }
            }
            if pod.is_fully_removed() && self.live_pods.contains(&id) {
                return Some("a fully removed pod is still in the list of live pods");
            }
            if pod.process_running && pod.node.is_none() {
                return Some("a running pod has no node");
            }
        }

        if !self.attach_detach.desired_state().eq(desired) {
            return Some("the attach/detach controller's desired state does not match the pods");
        }
        for (id, volume) in self.volumes() {
            let confirmed = self
                .attach_detach
                .entries(id)
                .filter(|entry| entry.confirmed)
                .count();
            if confirmed > 1 && !volume.spec.access_modes.is_multi_attach_allowed() {
                return Some("a single-node volume has confirmed attachments on two nodes");
            }
            let attached = self
                .attachments_of(id)
                .filter(|attachment| attachment.attached_in_backend)
                .count();
            if attached > 1 && !volume.spec.access_modes.is_multi_attach_allowed() {
                return Some(
                    "a single-node volume is attached to two nodes in the storage backend",
                );
            }
            if volume.phase == VolumePhase::Deleted && !volume.force_deleted && attached > 0 {
                return Some("a deleted volume is attached");
            }
        }

        for claim in &self.claims {
            let volume = claim.volume.and_then(|id| self.volume(id));
            if claim.bound && !claim.removed && volume.is_none() {
                return Some("a Bound PVC has no PV");
            }
        }
        None
    }
}
