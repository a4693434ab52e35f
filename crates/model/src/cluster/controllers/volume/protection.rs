//! Deletion protection for PVCs that pods use, PVs that are bound, and volumes that are attached.
//! Also reclaims a PV after its PVC is deleted.
//!
//! Source: Kubernetes v1.36 `pkg/controller/volume/pvcprotection` and `pvprotection`;
//! sig-storage-lib-external-provisioner `controller/controller.go` (`shouldDelete` and its
//! finalizer); external-attacher (its finalizer on PVs).
//!
//! Not modeled: finalizers as strings that users can remove; the Recycle reclaim policy.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object::{Volume, VolumePhase};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::HOSTNAME;
use crate::cluster::state::world::{Log, World};
use crate::place::Name;
use crate::time::Millis;
use crate::volume::Reclaim;

impl World {
    /// Returns the pods for which pvc-protection keeps a PVC: all scheduled pods that use it,
    /// including finished ones.
    pub(crate) fn holders_of<'w>(
        &'w self,
        namespace: &'w Name,
        name: &'w Name,
    ) -> impl Iterator<Item = PodId> + 'w {
        self.live.iter().copied().filter(move |id| {
            let pod = &self.pods[id.index()];
            let placed = pod.node.is_some() && !pod.gone;
            placed && pod.spec.namespace == *namespace && pod.spec.claims.contains(name)
        })
    }

    /// Returns `true` if the PVC is Lost, because its PV is gone or bound to another PVC. A PV that
    /// has only lost its `claimRef` is bound again instead.
    #[must_use]
    pub fn lost(&self, id: ClaimId) -> bool {
        self.claim(id).is_some_and(|claim| claim.astray && !claim.gone) && self.to_rebind(id).is_none()
    }

    pub(crate) fn to_rebind(&self, id: ClaimId) -> Option<VolumeId> {
        let claim = &self.claims[id.index()];
        let volume = claim.volume.filter(|_| claim.astray)?;
        let found = &self.volumes[volume.index()];
        (found.exists() && found.free()).then_some(volume)
    }

    /// Removes an unused PVC and releases its PV.
    pub(crate) fn end_claim(&mut self, id: ClaimId, log: &mut Log) {
        let claim = &mut self.claims[id.index()];
        claim.gone = true;
        let volume = claim.volume.filter(|_| claim.bound);
        self.tell(log, Actor::Volumes, What::ClaimGone, About::claim(id));
        self.miss_deletion(id);
        if let Some(volume) = volume
            && self.volumes[volume.index()].claim == Some(id)
        {
            self.volumes[volume.index()].phase = VolumePhase::Released;
            self.tell(log, Actor::Volumes, What::Released, About::volume(volume));
        }
        self.changed();
    }

    /// Returns when a PV that should be deleted is next processed: to delete it, or to report a new
    /// blocker once.
    pub(crate) fn when_reclaim(&self, id: VolumeId) -> Option<Millis> {
        let volume = &self.volumes[id.index()];
        let due = volume.exists() && (volume.deleted.is_some() || volume.disk_goes());
        let stays = self.volume_stays(id);
        (due && (stays.is_none() || stays != volume.refused))
            .then_some(volume.delete_retry.unwrap_or(self.now))
    }

    /// Returns what blocks the deletion of a PV.
    pub(crate) fn volume_stays(&self, id: VolumeId) -> Option<Rule> {
        let volume = &self.volumes[id.index()];
        if volume.phase == VolumePhase::Bound {
            return Some(Rule::VolumeBound);
        }
        if volume.disk_goes() && volume.deleted.is_none() && !self.provisions(id) {
            return Some(Rule::NoDeleter);
        }
        if self.attachments_of(id).next().is_some() {
            return Some(Rule::StillAttached);
        }
        if volume.disk_goes()
            && self.driver_of(id).is_some_and(|driver| driver.snapshots_hold)
            && self.has_snapshots(id)
        {
            return Some(Rule::HasSnapshots);
        }
        let local = volume.spec.requirements().any(|one| *one.key == *HOSTNAME);
        let mut here = self.nodes.iter().filter(|node| node.gone.is_none());
        let missing = local && volume.disk_goes() && !here.any(|node| volume.spec.reaches(&node.labels));
        missing.then_some(Rule::NodeMissing)
    }

    /// Returns `true` if the volume's driver has a provisioner that creates and deletes volumes.
    fn provisions(&self, id: VolumeId) -> bool {
        self.driver_of(id).is_some_and(|driver| driver.provisions)
    }

    pub(crate) fn reclaim(&mut self, id: VolumeId, log: &mut Log) {
        let stays = self.volume_stays(id);
        let disk_goes = self.volumes[id.index()].disk_goes() && self.provisions(id);
        let failing_since = self.volumes[id.index()].delete_failing_since.filter(|_| disk_goes);
        // With exponential backoff, the current interval is about as long as all earlier ones
        // together.
        let retry = failing_since.filter(|_| stays.is_none()).map(|since| self.next_retry(self.now - since));
        let volume = &mut self.volumes[id.index()];
        (volume.refused, volume.delete_retry) = (stays, retry);
        volume.delete_failing_since =
            (disk_goes && stays.is_some()).then(|| failing_since.unwrap_or(self.now));
        let actor = if disk_goes { Actor::Provisioner } else { Actor::Volumes };
        let about = About::volume(id);
        match stays {
            Some(rule) => {
                if rule == Rule::NoDeleter {
                    volume.phase = VolumePhase::Failed;
                }
                self.tell(log, actor, What::VolumeStays, about.by(rule));
            }
            None if retry.is_some_and(|at| at > self.now) => {}
            None => {
                volume.phase = VolumePhase::Deleted;
                if disk_goes {
                    self.erase(id);
                }
                let what = if disk_goes { What::VolumeDeleted } else { What::VolumeForgotten };
                self.tell(log, actor, what, about);
                self.changed();
            }
        }
    }
}

impl Rule {
    /// Returns the finalizer that remains on an object blocked by this rule.
    #[must_use]
    pub const fn finalizer(self) -> Option<&'static str> {
        Some(match self {
            Rule::ClaimInUse => "kubernetes.io/pvc-protection",
            Rule::ClaimIsSource => "snapshot.storage.kubernetes.io/pvc-as-source-protection",
            Rule::VolumeBound => "kubernetes.io/pv-protection",
            Rule::StillAttached => "external-attacher",
            Rule::HasSnapshots | Rule::NodeMissing => "external-provisioner.volume.kubernetes.io/finalizer",
            _ => return None,
        })
    }
}

impl Volume {
    /// Returns `true` if the PV is Released and its reclaim policy is Delete.
    pub(crate) fn disk_goes(&self) -> bool {
        self.phase == VolumePhase::Released && self.spec.reclaim == Reclaim::Delete
    }
}
