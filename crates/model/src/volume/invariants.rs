//! Invariants that hold in every reachable state. The checks cover the entire state and are
//! intended for tests.

use super::persistent::{Volume, VolumePhase};
use super::spec::{AccessMode, Claim, ClaimPhase, ReclaimPolicy};
use super::world::World;

pub(super) fn check_invariants(world: &World) -> Option<&'static str> {
    let volume_violation = world
        .volumes
        .iter()
        .find_map(|volume| world.check_volume(volume));
    let claim_violation = || {
        world
            .claim_ids()
            .zip(&world.claims)
            .find_map(|(id, claim)| {
                world.check_claim(claim).or_else(|| {
                    let exists = claim.phase.exists();
                    let listed = world.find_claim(&claim.spec.name) == Some(id);
                    (exists != listed).then_some("the index of existing PVCs is inconsistent")
                })
            })
    };
    volume_violation.or_else(claim_violation)
}

impl World {
    fn check_volume(&self, volume: &Volume) -> Option<&'static str> {
        let attached = volume.attachments.len();
        if attached > 1 && !volume.mode.is_multi_attach_allowed() {
            return Some("a single-node volume is attached to two nodes");
        }
        if volume.mode == AccessMode::ReadWriteOncePod && volume.mount_count() > 1 {
            return Some("a ReadWriteOncePod volume is mounted by two pods");
        }
        let outside = |zone| {
            volume
                .zone
                .as_ref()
                .is_some_and(|volume_zone| volume_zone != zone)
        };
        let zones = volume
            .attachments
            .iter()
            .filter_map(|attachment| self.nodes.get(attachment.node.index())?.zone.as_ref());
        if zones.into_iter().any(outside) {
            return Some("a volume is attached outside its zone");
        }
        match volume.phase {
            VolumePhase::Bound { claim } => {
                let phase = self.claims.get(claim.0 as usize).map(|claim| claim.phase);
                let bound = match phase {
                    Some(
                        ClaimPhase::Bound { volume: id } | ClaimPhase::Terminating { volume: id },
                    ) => core::ptr::eq(self.volume_at(id), volume),
                    _ => false,
                };
                (!bound).then_some("a PV is bound to a PVC that does not refer back to it")
            }
            VolumePhase::Released { .. }
                if volume.reclaim == ReclaimPolicy::Delete && attached == 0 =>
            {
                Some("a Released, detached volume with the Delete policy was not deleted")
            }
            VolumePhase::Available { .. } if volume.mount_count() > 0 => {
                Some("an available volume is in use")
            }
            VolumePhase::Deleted if attached > 0 => Some("a deleted volume is attached"),
            VolumePhase::Deleted if volume.reclaim == ReclaimPolicy::Retain => {
                Some("a Retain volume was deleted")
            }
            _ => None,
        }
    }

    fn check_claim(&self, claim: &Claim) -> Option<&'static str> {
        match claim.phase {
            ClaimPhase::Terminating { volume } if self.volume_at(volume).mount_count() == 0 => {
                Some("an unused PVC is still Terminating")
            }
            ClaimPhase::Bound { volume } | ClaimPhase::Terminating { volume }
                if !matches!(self.volume_at(volume).phase, VolumePhase::Bound { .. }) =>
            {
                Some("a PVC is bound to a PV that is not Bound")
            }
            _ => None,
        }
    }
}
