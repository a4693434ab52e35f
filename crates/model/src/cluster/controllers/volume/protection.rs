//! Deletion protection for PVCs that pods use, PVs that are bound, and volumes that are attached.
//! Also reclaims a PV after its PVC is deleted.
//!
//! Source: Kubernetes v1.36 `pkg/controller/volume/pvcprotection` and `pvprotection`;
//! sig-storage-lib-external-provisioner `controller/controller.go` (`shouldDelete` and its
//! finalizer); external-attacher (its finalizer on PVs).
//!
//! Not modeled: removing only one of several finalizers; the Recycle reclaim policy.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object::{Volume, VolumeAttachment, VolumePhase};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::HOSTNAME;
use crate::cluster::state::world::{EventLog, World};
use crate::names::Name;
use crate::time::Millis;
use crate::volume::ReclaimPolicy;

impl World {
    /// Returns the pods that block the removal of a PVC's pvc-protection finalizer: all scheduled
    /// pods that use the PVC, including finished ones.
    pub(crate) fn pods_protecting_claim<'w>(
        &'w self,
        namespace: &'w Name,
        name: &'w Name,
    ) -> impl Iterator<Item = PodId> + 'w {
        self.pods_with_claim(namespace, name)
            .filter(|id| self.pods[id.index()].node.is_some())
    }

    /// Returns `true` if the PVC is Lost, because its PV is gone or bound to another PVC. A PV that
    /// has only lost its `claimRef` is bound again instead.
    #[must_use]
    pub fn is_claim_lost(&self, id: ClaimId) -> bool {
        self.claim(id)
            .is_some_and(|claim| claim.claim_ref_mismatch && !claim.removed)
            && self.volume_to_rebind(id).is_none()
    }

    /// Returns the PV of a bound PVC if it has lost its `claimRef` and can be bound again.
    pub(crate) fn volume_to_rebind(&self, id: ClaimId) -> Option<VolumeId> {
        let claim = &self.claims[id.index()];
        let volume = claim.volume.filter(|_| claim.claim_ref_mismatch)?;
        let pv = &self.volumes[volume.index()];
        (pv.exists() && pv.is_unclaimed()).then_some(volume)
    }

    /// Removes an unused PVC and releases its PV.
    pub(crate) fn remove_claim(&mut self, id: ClaimId, log: &mut EventLog) {
        let claim = &mut self.claims[id.index()];
        claim.removed = true;
        let volume = claim.volume.filter(|_| claim.bound);
        let refs = ObjectRefs::claim(id);
        self.record_event(log, Actor::PvController, EventKind::ClaimDeleted, refs);
        self.record_missed_deletion(id);
        if let Some(volume) = volume
            && self.volumes[volume.index()].claim == Some(id)
            && self.volumes[volume.index()].exists()
        {
            self.volumes[volume.index()].phase = VolumePhase::Released;
            let refs = ObjectRefs::volume(volume);
            self.record_event(log, Actor::PvController, EventKind::Released, refs);
        }
        self.bump_generation();
    }

    /// Returns when [`World::reclaim`] should next run for a PV. Returns `None` if the PV is not
    /// due for deletion, or if its deletion is blocked for a reason that has already been reported.
    pub(crate) fn reclaim_at(&self, id: VolumeId) -> Option<Millis> {
        let volume = &self.volumes[id.index()];
        let should_delete =
            volume.deletion_requested_at.is_some() || volume.should_delete_backing_volume();
        if !volume.exists() || !should_delete {
            return None;
        }
        let blocker = self.volume_delete_blocker(id);
        let already_reported = blocker.is_some() && blocker == volume.delete_blocker;
        (!already_reported).then_some(volume.delete_retry_at.unwrap_or(self.now))
    }

    /// Returns the rule that blocks the deletion of a PV, if any.
    pub(crate) fn volume_delete_blocker(&self, id: VolumeId) -> Option<Rule> {
        let volume = &self.volumes[id.index()];
        if volume.phase == VolumePhase::Bound {
            return Some(Rule::VolumeBound);
        }
        if volume.should_delete_backing_volume()
            && volume.deletion_requested_at.is_none()
            && !self.has_provisioner(id)
        {
            return Some(Rule::NoDeleter);
        }
        // A driver does not delete a disk that is attached through another PV either.
        let blocks =
            |it: &VolumeAttachment| it.volume == id || volume.should_delete_backing_volume();
        if self.disk_attachments(id).any(blocks) {
            return Some(Rule::StillAttached);
        }

        // A local volume can be cleaned up only on its own node, so that node must still exist.
        let is_local = volume
            .spec
            .requirements()
            .any(|requirement| *requirement.key == *HOSTNAME);
        let mut nodes = self.nodes.iter().filter(|node| node.removed_at.is_none());
        let node_missing = is_local
            && volume.should_delete_backing_volume()
            && !nodes.any(|node| volume.spec.is_accessible_from(&node.labels));
        node_missing.then_some(Rule::NodeMissing)
    }

    /// Returns `true` if the volume's driver has a provisioner that creates and deletes volumes.
    fn has_provisioner(&self, id: VolumeId) -> bool {
        self.driver_of(id)
            .is_some_and(|driver| driver.has_provisioner)
    }

    /// Deletes a PV, and also its backing volume if the reclaim policy is Delete. If the deletion
    /// is blocked, records an event with the reason instead.
    pub(crate) fn reclaim(&mut self, id: VolumeId, log: &mut EventLog) {
        let blocker = self.volume_delete_blocker(id);
        let deletes_disk =
            self.volumes[id.index()].should_delete_backing_volume() && self.has_provisioner(id);
        let failing_since = self.volumes[id.index()]
            .delete_failing_since
            .filter(|_| deletes_disk);

        // Once the blocker is gone, the deletion waits for the provisioner's next retry. The retry
        // interval doubles each time, so it is roughly the time since the first failure.
        let retry_at = failing_since
            .filter(|_| blocker.is_none())
            .map(|since| self.next_retry(self.now - since));
        let volume = &mut self.volumes[id.index()];
        volume.delete_blocker = blocker;
        volume.delete_retry_at = retry_at;
        volume.delete_failing_since =
            (deletes_disk && blocker.is_some()).then(|| failing_since.unwrap_or(self.now));

        let actor = if deletes_disk {
            Actor::Provisioner
        } else {
            Actor::PvController
        };
        let refs = ObjectRefs::volume(id);
        match blocker {
            Some(rule) => {
                if rule == Rule::NoDeleter {
                    volume.phase = VolumePhase::Failed;
                }
                let holder = self.disk_attachments(id).next().map(|it| it.node);
                let refs = refs.with_rule(rule).with_other_node(holder);
                self.record_event(log, actor, EventKind::VolumeNotDeleted, refs);
            }
            // The blocker is gone, but the provisioner's next retry is not due yet.
            None if retry_at.is_some_and(|time| time > self.now) => {}
            None => {
                volume.phase = VolumePhase::Deleted;
                let kind = if deletes_disk {
                    self.erase_disk(id);
                    EventKind::VolumeDeleted
                } else {
                    EventKind::VolumeObjectDeleted
                };
                self.record_event(log, actor, kind, refs);
                self.bump_generation();
            }
        }
    }
}

impl Volume {
    /// Returns `true` if the PV is Released and its reclaim policy is Delete.
    pub(crate) fn should_delete_backing_volume(&self) -> bool {
        self.phase == VolumePhase::Released && self.spec.reclaim_policy == ReclaimPolicy::Delete
    }
}
