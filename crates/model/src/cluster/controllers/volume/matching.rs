//! Matches a PVC to a PV: the one that it names, one that is reserved for it, or the smallest that
//! fits.
//!
//! Source: Kubernetes v1.36 component-helpers `storage/volume/pv_helpers.go`
//! (`FindMatchingVolume`); `pkg/controller/volume/persistentvolume/index.go`
//! (`findBestMatchForClaim`) and `pv_controller.go` (`checkVolumeSatisfyClaim`).
//!
//! Where Kubernetes depends on map iteration order (PVs of equal size, access mode sets of equal
//! length, or two PVs reserved for one PVC), this model takes the first PV.

use crate::cluster::api::access_modes::Modes;
use crate::cluster::api::id::{ClaimId, VolumeId};
use crate::cluster::api::object::{Volume, VolumePhase};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{ClaimSpec, Label};
use crate::cluster::sorted_set::add;
use alloc::vec::Vec;

/// Finds a PV for a PVC.
#[derive(Clone, Copy, Debug)]
pub struct Seeker<'w> {
    /// The PVC's UID.
    pub id: ClaimId,
    /// The PVC's spec.
    pub spec: &'w ClaimSpec,
}

impl Seeker<'_> {
    /// Returns the PV that the PV controller binds to a PVC without a `volumeName`. It prefers
    /// fewer access modes over a smaller size, and ignores nodes. With delayed binding (`delayed`),
    /// it considers only reserved PVs.
    #[must_use]
    pub fn immediate<'v>(
        self,
        volumes: impl Iterator<Item = (VolumeId, &'v Volume)>,
        delayed: bool,
    ) -> Option<VolumeId> {
        let fits = |volume: &Volume| self.may_take(volume) && volume.spec.modes.satisfy(self.spec.modes);
        let candidates: Vec<(VolumeId, &Volume)> = volumes.filter(|(_, volume)| fits(volume)).collect();
        let mut groups: Vec<(usize, Modes)> = Vec::new();
        for (_, volume) in &candidates {
            add(&mut groups, (volume.spec.modes.iter().count(), volume.spec.modes));
        }
        groups.into_iter().find_map(|(_, modes)| {
            let group = candidates.iter().copied().filter(|(_, volume)| volume.spec.modes == modes);
            self.best(group, |volume| !delayed && self.takes(volume)).map(|(id, _)| id)
        })
    }

    /// Returns the PV that the scheduler picks for the PVC on a node with these labels. If a PV is
    /// reserved for the PVC but unusable on that node, no other PV is considered.
    #[must_use]
    pub fn on_node<'v>(
        self,
        volumes: impl Iterator<Item = (VolumeId, &'v Volume)>,
        labels: &[Label],
    ) -> Option<VolumeId> {
        let candidates = volumes.filter(|(_, volume)| self.may_take(volume));
        let fits = |volume: &Volume| {
            let modes = volume.spec.modes.satisfy(self.spec.modes);
            modes && self.takes(volume) && volume.spec.reaches(labels)
        };
        let (id, volume) = self.best(candidates, fits)?;
        volume.spec.reaches(labels).then_some(id)
    }

    /// Returns the first PV that is reserved for the PVC, or else the smallest that fits.
    fn best<'v>(
        self,
        candidates: impl Iterator<Item = (VolumeId, &'v Volume)>,
        fits: impl Fn(&Volume) -> bool,
    ) -> Option<(VolumeId, &'v Volume)> {
        let mut best: Option<(VolumeId, &Volume)> = None;
        for (id, volume) in candidates {
            if volume.reserved_for(self) {
                return Some((id, volume));
            }
            if fits(volume) && best.is_none_or(|(_, best)| volume.spec.size < best.spec.size) {
                best = Some((id, volume));
            }
        }
        best
    }

    /// The checks that apply to both reserved and unclaimed PVs.
    pub(crate) fn may_take(self, volume: &Volume) -> bool {
        let (spec, wanted) = (&volume.spec, self.spec);
        (volume.free() || volume.reserved_for(self))
            && spec.size >= wanted.size
            && spec.block == wanted.block
            && spec.attributes == wanted.attributes
            && volume.deleted.is_none()
    }

    /// The additional checks for an unclaimed PV.
    fn takes(self, volume: &Volume) -> bool {
        let selected = || self.spec.selector.iter().all(|one| one.holds(&volume.spec.labels));
        volume.free()
            && volume.phase == VolumePhase::Available
            && volume.spec.class == self.spec.class
            && selected()
    }

    /// Checks whether a PVC without a `volumeName` can bind to the PV. With node labels, it applies
    /// the scheduler's checks. Without them, it applies those of the PV controller, which ignores
    /// nodes.
    ///
    /// # Errors
    /// Returns the rule of the first check that fails.
    pub fn by_search(self, volume: &Volume, node: Option<&[Label]>) -> Result<(), Rule> {
        let (spec, wanted) = (&volume.spec, self.spec);
        // A PV reserved for the PVC skips some checks, and the scheduler and the PV controller skip
        // different ones.
        let (mine, scheduler) = (volume.reserved_for(self), node.is_some());
        let free = volume.free() && volume.phase == VolumePhase::Available;
        let selected = wanted.selector.iter().all(|one| one.holds(&spec.labels));
        let checks = [
            (!mine && !free, Rule::VolumeTaken),
            (volume.deleted.is_some(), Rule::VolumeDeleting),
            (spec.size < wanted.size, Rule::VolumeTooSmall),
            ((!mine || scheduler) && spec.class != wanted.class, Rule::ClassMismatch),
            (spec.attributes != wanted.attributes, Rule::AttributesMismatch),
            (spec.block != wanted.block, Rule::VolumeModeMismatch),
            (!(mine && scheduler || spec.modes.satisfy(wanted.modes)), Rule::AccessModesMismatch),
            (!mine && !selected, Rule::LabelsMismatch),
            (node.is_some_and(|labels| !spec.reaches(labels)), Rule::VolumeAffinity),
        ];
        first(&checks)
    }

    /// Checks whether the PVC can bind to the unclaimed PV that it names. The phase, selector and
    /// node affinity are not checked.
    ///
    /// # Errors
    /// Returns the rule of the first check that fails.
    pub fn by_name(self, volume: &Volume) -> Result<(), Rule> {
        let (spec, wanted) = (&volume.spec, self.spec);
        // Here Kubernetes compares whole bytes.
        let small = spec.size.whole() < wanted.size.whole();
        let checks = [
            (volume.deleted.is_some(), Rule::VolumeDeleting),
            (small, Rule::VolumeTooSmall),
            (spec.class != wanted.class, Rule::ClassMismatch),
            (spec.attributes != wanted.attributes, Rule::AttributesMismatch),
            (spec.block != wanted.block, Rule::VolumeModeMismatch),
            (!spec.modes.satisfy(wanted.modes), Rule::AccessModesMismatch),
        ];
        first(&checks)
    }
}

/// Returns the first rule whose check failed.
fn first(checks: &[(bool, Rule)]) -> Result<(), Rule> {
    checks.iter().find(|(broken, _)| *broken).map_or(Ok(()), |(_, rule)| Err(*rule))
}

impl Volume {
    /// Returns `true` if the PV has no `claimRef`.
    #[must_use]
    pub fn free(&self) -> bool {
        self.claim.is_none() && self.spec.claim_ref.is_none()
    }

    /// Returns `true` if the `claimRef` refers to this PVC: by UID if it has one, otherwise by
    /// namespace and name.
    #[must_use]
    pub fn reserved_for(&self, claim: Seeker<'_>) -> bool {
        match (self.claim, &self.spec.claim_ref) {
            (Some(uid), _) => uid == claim.id,
            (None, Some(name)) => name.namespace == claim.spec.namespace && name.name == claim.spec.name,
            (None, None) => false,
        }
    }
}
