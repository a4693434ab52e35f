//! Detects data loss by comparing the volumes of a cluster at two points in time.

use crate::cluster::api::id::VolumeId;
use crate::cluster::api::object::{Claim, Volume, WriteSession};
use crate::cluster::api::spec::WorkloadKind;
use crate::cluster::controllers::kubelet::writers::Damage;
use crate::cluster::state::world::World;
use crate::names::Name;
use crate::volume::ReclaimPolicy;
use alloc::vec::Vec;

/// A loss of, or threat to, the data on one PersistentVolume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DataLoss {
    /// The PV. It exists in the earlier of the two states.
    pub volume: VolumeId,
    /// What happens to it.
    pub kind: LossKind,
}

/// What happens to the data on a PersistentVolume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LossKind {
    /// Its PVC is gone and its reclaim policy is `Delete`: it has been deleted, or will be once
    /// detached.
    Deleted,
    /// It will be deleted as soon as no pod uses its PVC. See [`World::is_pending_deletion`].
    PendingDeletion,
    /// Its PVC was recreated and bound to another volume, so pods start without their data.
    Replaced,
    /// Two processes write to it at once, although its access mode or their StatefulSet allows only
    /// one.
    ConcurrentWriters,
}

impl LossKind {
    /// Returns `true` if the PV and its backing storage are deleted, now or later.
    #[must_use]
    pub const fn is_deletion(self) -> bool {
        matches!(self, LossKind::Deleted | LossKind::PendingDeletion)
    }
}

impl World {
    /// Returns the data lost since `before`, an earlier state of the same simulation, sorted by
    /// volume and kind.
    ///
    /// A volume can appear with several kinds. A volume that was already pending deletion in
    /// `before` is reported only once it is deleted. A pod on an unreachable node counts as a
    /// concurrent writer only if the node is simulated as partitioned, not as powered off.
    #[must_use]
    pub fn data_loss_since(&self, before: &World) -> Vec<DataLoss> {
        let kinds = [
            LossKind::Deleted,
            LossKind::PendingDeletion,
            LossKind::Replaced,
            LossKind::ConcurrentWriters,
        ];
        let volumes = before.volumes().filter(|(_, volume)| volume.exists());
        let candidates =
            volumes.flat_map(|(volume, _)| kinds.map(|kind| DataLoss { volume, kind }));
        let existed_before = |loss: DataLoss| before.has_loss(loss, before);
        candidates
            .filter(|loss| self.has_loss(*loss, before) && !existed_before(*loss))
            .collect()
    }

    /// Returns `true` if a PV has the reclaim policy `Delete` and its PVC is Terminating, or is
    /// owned by a pod that is. Such a deletion cannot be canceled; only changing the policy saves
    /// the data.
    #[must_use]
    pub fn is_pending_deletion(&self, id: VolumeId) -> bool {
        let has_deleted_owner = |claim: &Claim| {
            claim
                .owning_pod
                .is_some_and(|pod| !self.pods[pod.index()].is_active())
        };
        let volume = self
            .volume(id)
            .filter(|volume| volume.spec.reclaim_policy == ReclaimPolicy::Delete);
        let claim = volume.and_then(|volume| self.claim(volume.claim?));
        claim.is_some_and(|claim| {
            !claim.removed && (claim.deletion_requested_at.is_some() || has_deleted_owner(claim))
        })
    }

    /// Returns `true` if `loss` applies to this state. `before` is needed only for
    /// [`LossKind::Replaced`], to look up the PVC to which the PV used to be bound.
    fn has_loss(&self, loss: DataLoss, before: &World) -> bool {
        let Some(volume) = self.volume(loss.volume) else {
            return false;
        };
        match loss.kind {
            LossKind::Deleted => {
                volume.should_delete_backing_volume()
                    || (!volume.exists() && volume.spec.reclaim_policy == ReclaimPolicy::Delete)
            }
            LossKind::PendingDeletion => self.is_pending_deletion(loss.volume),
            LossKind::Replaced => self.replacement_volume(loss.volume, before).is_some(),
            LossKind::ConcurrentWriters => {
                volume.damage() == Some(Damage::ConcurrentWriters)
                    || self.has_duplicate_writer(volume)
            }
        }
    }

    /// Returns the namespace and name in the `claimRef` of a PV that is bound, Released or reserved.
    #[must_use]
    pub fn claim_name_of<'a>(&'a self, volume: &'a Volume) -> Option<(&'a Name, &'a Name)> {
        let bound = volume.claim.and_then(|id| self.claim(id));
        let reserved = volume.spec.claim_ref.as_ref();
        bound
            .map(|claim| (&claim.spec.namespace, &claim.spec.name))
            .or(reserved.map(|claim| (&claim.namespace, &claim.name)))
    }

    /// Returns the new PV if the PVC to which `id` was bound in `before` has been recreated and
    /// bound to a different PV. A retained or reserved PV belongs to the name in its `claimRef`.
    fn replacement_volume(&self, id: VolumeId, before: &World) -> Option<VolumeId> {
        let volume = before.volume(id)?;
        let is_retained = volume.spec.reclaim_policy == ReclaimPolicy::Retain;
        let is_released = volume
            .claim
            .is_some_and(|old| before.claims[old.index()].removed);
        let (namespace, name) = before
            .claim_name_of(volume)
            .filter(|_| !is_released || is_retained)?;
        let new = self.claim(self.claim_named(namespace, name)?)?;
        new.volume.filter(|volume| *volume != id)
    }

    /// Returns `true` if two pods with the same StatefulSet ordinal wrote to the volume at the same
    /// time. This is unsafe even with ReadWriteMany, because each expects to be the only instance.
    fn has_duplicate_writer(&self, volume: &Volume) -> bool {
        let identity = |session: &WriteSession| {
            let owner = self.pods[session.pod.index()].owner?;
            let is_stateful_set =
                self.workloads[owner.workload.index()].spec.kind == WorkloadKind::StatefulSet;
            is_stateful_set.then_some((owner.workload, owner.ordinal))
        };
        let is_duplicate = |a: &WriteSession, b: &WriteSession| {
            a.pod != b.pod && identity(a).is_some() && identity(a) == identity(b) && a.overlaps(b)
        };
        let writes = &volume.writes;
        writes
            .iter()
            .any(|a| writes.iter().any(|b| is_duplicate(a, b)))
    }
}

#[cfg(test)]
mod tests {
    use super::LossKind::{self, ConcurrentWriters, Deleted, PendingDeletion, Replaced};
    use crate::Model;
    use crate::cluster::{ClaimId, Command, PodId, TaintEffect, VolumeId, World, examples};
    use crate::time::Millis;
    use crate::volume::ReclaimPolicy;
    use alloc::vec::Vec;

    fn initial_world() -> World {
        examples::world(examples::Workload::StatefulSet, Default::default())
    }

    fn losses_after(commands: &[&Command]) -> Vec<LossKind> {
        let mut world = initial_world();
        for command in commands {
            world.apply(command).expect("the command is valid");
            world
                .apply(&Command::Advance(Millis::minutes(20)))
                .expect("time can always advance");
        }
        world
            .data_loss_since(&initial_world())
            .iter()
            .map(|loss| loss.kind)
            .collect()
    }

    #[test]
    fn a_deleted_pvc_loses_its_volume_when_the_pod_restarts() {
        let retain = Command::SetReclaimPolicy(VolumeId::from_index(0), ReclaimPolicy::Retain);
        let delete = Command::DeleteClaim(ClaimId::from_index(0));
        let restart = Command::DeletePod(PodId::from_index(0));

        assert_eq!(losses_after(&[&restart]), []);
        assert_eq!(losses_after(&[&delete]), [PendingDeletion]);
        assert_eq!(losses_after(&[&delete, &restart]), [Deleted, Replaced]);
        assert_eq!(losses_after(&[&retain, &delete, &restart]), [Replaced]);
    }

    #[test]
    fn out_of_service_causes_two_writers_only_on_a_partitioned_node() {
        let node = initial_world()
            .pods()
            .find_map(|(_, pod)| pod.node_id())
            .expect("the pod runs");
        let taint = Command::TaintOutOfService(node, TaintEffect::NoExecute);
        assert_eq!(losses_after(&[&Command::PowerOff(node), &taint]), []);
        assert_eq!(
            losses_after(&[&Command::Disconnect(node), &taint]),
            [ConcurrentWriters]
        );
    }
}
