//! Matches a PVC to a PV: the one in its `volumeName`, one whose `claimRef` reserves it for the
//! PVC, or the smallest that fits.
//!
//! Source: Kubernetes v1.36 component-helpers `storage/volume/pv_helpers.go`
//! (`FindMatchingVolume`); `pkg/controller/volume/persistentvolume/index.go`
//! (`findBestMatchForClaim`) and `pv_controller.go` (`checkVolumeSatisfyClaim`).
//!
//! Where Kubernetes depends on map iteration order, this model is deterministic. It takes the first
//! of several PVs that have the same size or are reserved for the same PVC, and it tries access
//! mode sets of equal length in a fixed order.

use crate::cluster::api::access_modes::AccessModes;
use crate::cluster::api::id::{ClaimId, VolumeId};
use crate::cluster::api::object::{Volume, VolumePhase};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{ClaimSpec, Label};
use crate::cluster::sorted_set::insert_sorted;
use alloc::vec::Vec;

/// Finds a PV for a PVC.
#[derive(Clone, Copy, Debug)]
pub struct ClaimMatcher<'w> {
    /// The PVC's UID.
    pub id: ClaimId,
    /// The PVC's spec.
    pub spec: &'w ClaimSpec,
}

impl ClaimMatcher<'_> {
    /// Returns the PV that the PV controller binds to a PVC without a `volumeName`. It prefers
    /// fewer access modes over a smaller size, and ignores nodes. With delayed binding (`delayed`),
    /// it considers only reserved PVs.
    #[must_use]
    pub fn find_best_match<'v>(
        self,
        volumes: impl Iterator<Item = (VolumeId, &'v Volume)>,
        delayed: bool,
    ) -> Option<VolumeId> {
        let fits = |volume: &Volume| {
            self.passes_common_checks(volume)
                && volume.spec.access_modes.satisfies(self.spec.access_modes)
        };
        let candidates: Vec<(VolumeId, &Volume)> =
            volumes.filter(|(_, volume)| fits(volume)).collect();
        let mut groups: Vec<(usize, AccessModes)> = Vec::new();
        for (_, volume) in &candidates {
            let modes = volume.spec.access_modes;
            insert_sorted(&mut groups, (modes.iter().count(), modes));
        }
        groups.into_iter().find_map(|(_, modes)| {
            let group = candidates
                .iter()
                .copied()
                .filter(|(_, volume)| volume.spec.access_modes == modes);
            let is_eligible = |volume: &Volume| !delayed && self.passes_unreserved_checks(volume);
            self.best_candidate(group, is_eligible).map(|(id, _)| id)
        })
    }

    /// Returns the PV that the scheduler picks for the PVC on a node with these labels. If a PV is
    /// reserved for the PVC but unusable on that node, no other PV is considered.
    #[must_use]
    pub fn find_match_on_node<'v>(
        self,
        volumes: impl Iterator<Item = (VolumeId, &'v Volume)>,
        labels: &[Label],
    ) -> Option<VolumeId> {
        let candidates = volumes.filter(|(_, volume)| self.passes_common_checks(volume));
        let fits = |volume: &Volume| {
            volume.spec.access_modes.satisfies(self.spec.access_modes)
                && self.passes_unreserved_checks(volume)
                && volume.spec.is_accessible_from(labels)
        };
        let (id, volume) = self.best_candidate(candidates, fits)?;
        volume.spec.is_accessible_from(labels).then_some(id)
    }

    /// Returns the first PV that is reserved for the PVC, or else the smallest that fits.
    fn best_candidate<'v>(
        self,
        candidates: impl Iterator<Item = (VolumeId, &'v Volume)>,
        fits: impl Fn(&Volume) -> bool,
    ) -> Option<(VolumeId, &'v Volume)> {
        let mut best: Option<(VolumeId, &Volume)> = None;
        for (id, volume) in candidates {
            if volume.is_reserved_for(self) {
                return Some((id, volume));
            }
            if fits(volume) && best.is_none_or(|(_, best)| volume.spec.size < best.spec.size) {
                best = Some((id, volume));
            }
        }
        best
    }

    /// Returns `true` if the PV passes the checks that apply whether or not it is reserved.
    pub(crate) fn passes_common_checks(self, volume: &Volume) -> bool {
        let spec = &volume.spec;
        let requested = self.spec;
        (volume.is_unclaimed() || volume.is_reserved_for(self))
            && spec.size >= requested.size
            && spec.block == requested.block
            && spec.attributes_class == requested.attributes_class
            && volume.deletion_requested_at.is_none()
    }

    /// Returns `true` if the PV is unclaimed and passes the additional checks for such PVs.
    fn passes_unreserved_checks(self, volume: &Volume) -> bool {
        volume.is_unclaimed()
            && volume.phase == VolumePhase::Available
            && volume.spec.class == self.spec.class
            && self.matches_selector(volume)
    }

    fn matches_selector(self, volume: &Volume) -> bool {
        let mut requirements = self.spec.selector.iter();
        requirements.all(|requirement| requirement.matches(&volume.spec.labels))
    }

    /// Checks whether a PVC without a `volumeName` can bind to the PV. With node labels, it applies
    /// the scheduler's checks. Without them, it applies those of the PV controller, which ignores
    /// nodes.
    ///
    /// # Errors
    /// Returns the rule of the first check that fails.
    pub fn check_match(self, volume: &Volume, node_labels: Option<&[Label]>) -> Result<(), Rule> {
        let spec = &volume.spec;
        let requested = self.spec;
        // A PV reserved for the PVC skips some checks, and the scheduler and the PV controller skip
        // different ones.
        let reserved = volume.is_reserved_for(self);
        let scheduler = node_labels.is_some();
        let available = volume.is_unclaimed() && volume.phase == VolumePhase::Available;
        let skips_class = reserved && !scheduler;
        let skips_access_modes = reserved && scheduler;

        if !reserved && !available {
            Err(Rule::VolumeAlreadyBound)
        } else if volume.deletion_requested_at.is_some() {
            Err(Rule::VolumeDeleting)
        } else if spec.size < requested.size {
            Err(Rule::VolumeTooSmall)
        } else if !skips_class && spec.class != requested.class {
            Err(Rule::StorageClassMismatch)
        } else if spec.attributes_class != requested.attributes_class {
            Err(Rule::AttributesMismatch)
        } else if spec.block != requested.block {
            Err(Rule::VolumeModeMismatch)
        } else if !skips_access_modes && !spec.access_modes.satisfies(requested.access_modes) {
            Err(Rule::AccessModesMismatch)
        } else if !reserved && !self.matches_selector(volume) {
            Err(Rule::LabelsMismatch)
        } else if node_labels.is_some_and(|labels| !spec.is_accessible_from(labels)) {
            Err(Rule::VolumeNodeAffinityConflict)
        } else {
            Ok(())
        }
    }

    /// Checks whether the PVC can bind to the unclaimed PV in its `volumeName`. The phase, selector
    /// and node affinity are not checked.
    ///
    /// # Errors
    /// Returns the rule of the first check that fails.
    pub fn check_prebound(self, volume: &Volume) -> Result<(), Rule> {
        let spec = &volume.spec;
        let requested = self.spec;
        // `checkVolumeSatisfyClaim` rounds both sizes to whole bytes, unlike `FindMatchingVolume`.
        let too_small = spec.size.round_to_bytes() < requested.size.round_to_bytes();

        if volume.deletion_requested_at.is_some() {
            Err(Rule::VolumeDeleting)
        } else if too_small {
            Err(Rule::VolumeTooSmall)
        } else if spec.class != requested.class {
            Err(Rule::StorageClassMismatch)
        } else if spec.attributes_class != requested.attributes_class {
            Err(Rule::AttributesMismatch)
        } else if spec.block != requested.block {
            Err(Rule::VolumeModeMismatch)
        } else if !spec.access_modes.satisfies(requested.access_modes) {
            Err(Rule::AccessModesMismatch)
        } else {
            Ok(())
        }
    }
}

impl Volume {
    /// Returns `true` if the PV has no `claimRef`.
    #[must_use]
    pub fn is_unclaimed(&self) -> bool {
        self.claim.is_none() && self.spec.claim_ref.is_none()
    }

    /// Returns `true` if the `claimRef` refers to this PVC: by UID if it has one, otherwise by
    /// namespace and name.
    #[must_use]
    pub fn is_reserved_for(&self, claim: ClaimMatcher<'_>) -> bool {
        match (self.claim, &self.spec.claim_ref) {
            (Some(uid), _) => uid == claim.id,
            (None, Some(claim_ref)) => {
                claim_ref.namespace == claim.spec.namespace && claim_ref.name == claim.spec.name
            }
            (None, None) => false,
        }
    }
}
