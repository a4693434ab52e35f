//! Invariants that hold in every reachable state. The checks cover the entire state and are
//! intended for tests.

use super::persistent::{VolumeId, VolumePhase};
use super::spec::{AccessMode, ClaimId, ClaimPhase, ReclaimPolicy};
use super::world::World;

/// Returns the first invariant that is violated.
pub(super) fn check_invariants(world: &World) -> Option<&'static str> {
    world
        .volume_ids()
        .find_map(|id| world.check_volume(id))
        .or_else(|| world.claim_ids().find_map(|id| world.check_claim(id)))
}

impl World {
    fn check_volume(&self, id: VolumeId) -> Option<&'static str> {
        let volume = self.volume_at(id);
        let attached = volume.attachments.len();
        if attached > 1 && !volume.mode.is_multi_attach_allowed() {
            return Some("a single-node volume is attached to two nodes");
        }
        if volume.mode == AccessMode::ReadWriteOncePod && volume.mount_count() > 1 {
            return Some("a ReadWriteOncePod volume is mounted by two pods");
        }
        let mut node_zones = volume
            .attachments
            .iter()
            .filter_map(|attachment| self.node(attachment.node)?.zone.as_ref());
        if let Some(zone) = &volume.zone
            && node_zones.any(|node_zone| node_zone != zone)
        {
            return Some("a volume is attached outside its zone");
        }
        match volume.phase {
            VolumePhase::Bound { claim } => {
                let bound_volume = self.claim(claim).and_then(|claim| claim.phase.volume());
                (bound_volume != Some(id))
                    .then_some("a PV is bound to a PVC that does not refer back to it")
            }
            VolumePhase::Released { .. }
                if volume.reclaim == ReclaimPolicy::Delete && attached == 0 =>
            {
                Some("a Released, detached volume with the Delete policy was not deleted")
            }
            VolumePhase::Deleted if attached > 0 => Some("a deleted volume is attached"),
            VolumePhase::Deleted if volume.reclaim == ReclaimPolicy::Retain => {
                Some("a Retain volume was deleted")
            }
            _ => None,
        }
    }

    fn check_claim(&self, id: ClaimId) -> Option<&'static str> {
        let claim = &self.claims[id.index()];
        let is_found_by_name = self.find_claim(&claim.spec.name) == Some(id);
        match claim.phase {
            ClaimPhase::Terminating { volume } if self.volume_at(volume).mount_count() == 0 => {
                Some("an unused PVC is still Terminating")
            }
            ClaimPhase::Bound { volume } | ClaimPhase::Terminating { volume }
                if !matches!(self.volume_at(volume).phase, VolumePhase::Bound { .. }) =>
            {
                Some("a PVC is bound to a PV that is not Bound")
            }
            phase if phase.exists() && !is_found_by_name => {
                Some("two existing PVCs have the same name")
            }
            _ => None,
        }
    }
}
