//! Invariants that hold in every reachable state. The checks cover the entire state and are
//! intended for tests.

use super::persistent::{Volume, VolumePhase};
use super::spec::{AccessMode, Claim, ClaimPhase, Reclaim};
use super::world::World;

pub(super) fn broken(world: &World) -> Option<&'static str> {
    let of_volumes = world.volumes.iter().find_map(|volume| world.volume_fault(volume));
    let of_claims = || {
        world.claim_ids().zip(&world.claims).find_map(|(id, claim)| {
            world.claim_fault(claim).or_else(|| {
                let lives = claim.phase.lives();
                let listed = world.living(&claim.spec.name) == Some(id);
                (lives != listed).then_some("the index of existing PVCs is inconsistent")
            })
        })
    };
    of_volumes.or_else(of_claims)
}

impl World {
    fn volume_fault(&self, volume: &Volume) -> Option<&'static str> {
        let attached = volume.attachments.len();
        if attached > 1 && !volume.mode.many_nodes() {
            return Some("a single-node volume is attached to two nodes");
        }
        if volume.mode == AccessMode::ReadWriteOncePod && volume.mounts() > 1 {
            return Some("a ReadWriteOncePod volume is mounted by two pods");
        }
        let outside = |zone| volume.zone.as_ref().is_some_and(|own| own != zone);
        let zones = volume.attachments.iter().filter_map(|at| self.nodes.get(at.node.index())?.zone.as_ref());
        if zones.into_iter().any(outside) {
            return Some("a volume is attached outside its zone");
        }
        match volume.phase {
            VolumePhase::Bound { claim } => {
                let phase = self.claims.get(claim.0 as usize).map(|claim| claim.phase);
                let bound = match phase {
                    Some(ClaimPhase::Bound { volume: id } | ClaimPhase::Terminating { volume: id }) => {
                        core::ptr::eq(self.at(id), volume)
                    }
                    _ => false,
                };
                (!bound).then_some("a PV is bound to a PVC that does not refer back to it")
            }
            VolumePhase::Released { .. } if volume.reclaim == Reclaim::Delete && attached == 0 => {
                Some("a Released, detached volume with the Delete policy was not deleted")
            }
            VolumePhase::Available { .. } if volume.mounts() > 0 => Some("an available volume is in use"),
            VolumePhase::Deleted if attached > 0 => Some("a deleted volume is attached"),
            VolumePhase::Deleted if volume.reclaim == Reclaim::Retain => Some("a Retain volume was deleted"),
            _ => None,
        }
    }

    fn claim_fault(&self, claim: &Claim) -> Option<&'static str> {
        match claim.phase {
            ClaimPhase::Terminating { volume } if self.at(volume).mounts() == 0 => {
                Some("an unused PVC is still Terminating")
            }
            ClaimPhase::Bound { volume } | ClaimPhase::Terminating { volume }
                if !matches!(self.at(volume).phase, VolumePhase::Bound { .. }) =>
            {
                Some("a PVC is bound to a PV that is not Bound")
            }
            _ => None,
        }
    }
}
