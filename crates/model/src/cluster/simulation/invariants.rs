//! Invariants that hold in every reachable state.

use crate::cluster::api::object::VolumePhase;
use crate::cluster::sorted_set::add;
use crate::cluster::state::world::World;
use alloc::vec::Vec;

impl World {
    /// Returns the first violated invariant.
    ///
    /// These are deliberately not checked, because they do not hold: a volume has one writer at a
    /// time; every attachment is desired; a deleted pod has stopped. `tests/explore_cluster.rs`
    /// finds counterexamples.
    pub(crate) fn fault(&self) -> Option<&'static str> {
        let mut wishes = Vec::new();
        for (id, pod) in self.pods() {
            if pod.wants_volumes() && pod.volumes.is_some() {
                let volumes = pod.volumes.iter().flatten().filter(|&&volume| self.attachable(volume));
                for wish in volumes.filter_map(|&volume| Some((pod.on()?, volume, id))) {
                    add(&mut wishes, wish);
                }
            }
            if pod.over() && self.live.contains(&id) {
                return Some("a fully removed pod is still in the list of live pods");
            }
            if pod.alive && pod.node.is_none() {
                return Some("a running pod has no node");
            }
        }
        if !self.controller.all_wishes().eq(wishes) {
            return Some("the attach/detach controller's desired state does not match the pods");
        }
        for (id, volume) in self.volumes() {
            let confirmed = self.controller.entries(id).filter(|entry| entry.confirmed).count();
            if confirmed > 1 && !volume.spec.modes.many_nodes() {
                return Some("a single-node volume has confirmed attachments on two nodes");
            }
            let landed = self.attachments_of(id).filter(|one| one.landed).count();
            if landed > 1 && !volume.spec.modes.many_nodes() {
                return Some("a single-node volume is attached to two nodes in the storage backend");
            }
            if volume.phase == VolumePhase::Deleted && landed > 0 {
                return Some("a deleted volume is attached");
            }
        }
        for claim in &self.claims {
            let volume = claim.volume.and_then(|id| self.volume(id));
            if claim.bound && !claim.gone && volume.is_none() {
                return Some("a Bound PVC has no PV");
            }
        }
        None
    }
}
