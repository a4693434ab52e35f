//! Matches a PVC to a PV: the one that it names, one that is reserved for it, or the smallest that
//! fits.
//!
//! Source: Kubernetes v1.36 component-helpers `storage/volume/pv_helpers.go`
//! (`FindMatchingVolume`); `pkg/controller/volume/persistentvolume/index.go`
//! (`findBestMatchForClaim`) and `pv_controller.go` (`checkVolumeSatisfyClaim`).
//!
//! Where Kubernetes depends on map iteration order (PVs of equal size, access mode sets of equal
//! length, or two PVs reserved for one PVC), this model takes the first PV.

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
            insert_sorted(
                &mut groups,
                (
                    volume.spec.access_modes.iter().count(),
                    volume.spec.access_modes,
                ),
            );
        }
        groups.into_iter().find_map(|(_, modes)| {
            let group = candidates
                .iter()
                .copied()
                .filter(|(_, volume)| volume.spec.access_modes == modes);
            self.best_candidate(group, |volume| {
                !delayed && self.passes_unreserved_checks(volume)
            })
            .map(|(id, _)| id)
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
            let modes = volume.spec.access_modes.satisfies(self.spec.access_modes);
            modes && self.passes_unreserved_checks(volume) && volume.spec.is_accessible_from(labels)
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

    /// The checks that apply to both reserved and unclaimed PVs.
    pub(crate) fn passes_common_checks(self, volume: &Volume) -> bool {
        let (spec, requested) = (&volume.spec, self.spec);
        (volume.is_unclaimed() || volume.is_reserved_for(self))
            && spec.size >= requested.size
            && spec.block == requested.block
            && spec.attributes_class == requested.attributes_class
            && volume.deletion_timestamp.is_none()
    }

    /// The additional checks for an unclaimed PV.
    fn passes_unreserved_checks(self, volume: &Volume) -> bool {
        let selected = || {
            self.spec
                .selector
                .iter()
                .all(|requirement| requirement.matches(&volume.spec.labels))
        };
        volume.is_unclaimed()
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
    pub fn check_match(self, volume: &Volume, node: Option<&[Label]>) -> Result<(), Rule> {
        let (spec, requested) = (&volume.spec, self.spec);
        // A PV reserved for the PVC skips some checks, and the scheduler and the PV controller skip
        // different ones.
        let (reserved, scheduler) = (volume.is_reserved_for(self), node.is_some());
        let available = volume.is_unclaimed() && volume.phase == VolumePhase::Available;
        let selected = requested
            .selector
            .iter()
            .all(|requirement| requirement.matches(&spec.labels));
        let checks = [
            (!reserved && !available, Rule::VolumeAlreadyBound),
            (volume.deletion_timestamp.is_some(), Rule::VolumeDeleting),
            (spec.size < requested.size, Rule::VolumeTooSmall),
            (
                (!reserved || scheduler) && spec.class != requested.class,
                Rule::StorageClassMismatch,
            ),
            (
                spec.attributes_class != requested.attributes_class,
                Rule::AttributesMismatch,
            ),
            (spec.block != requested.block, Rule::VolumeModeMismatch),
            (
                !(reserved && scheduler || spec.access_modes.satisfies(requested.access_modes)),
                Rule::AccessModesMismatch,
            ),
            (!reserved && !selected, Rule::LabelsMismatch),
            (
                node.is_some_and(|labels| !spec.is_accessible_from(labels)),
                Rule::VolumeNodeAffinityConflict,
            ),
        ];
        first_failure(&checks)
    }

    /// Checks whether the PVC can bind to the unclaimed PV that it names. The phase, selector and
    /// node affinity are not checked.
    ///
    /// # Errors
    /// Returns the rule of the first check that fails.
    pub fn check_prebound(self, volume: &Volume) -> Result<(), Rule> {
        let (spec, requested) = (&volume.spec, self.spec);
        // Here Kubernetes compares whole bytes.
        let too_small = spec.size.round_to_bytes() < requested.size.round_to_bytes();
        let checks = [
            (volume.deletion_timestamp.is_some(), Rule::VolumeDeleting),
            (too_small, Rule::VolumeTooSmall),
            (spec.class != requested.class, Rule::StorageClassMismatch),
            (
                spec.attributes_class != requested.attributes_class,
                Rule::AttributesMismatch,
            ),
            (spec.block != requested.block, Rule::VolumeModeMismatch),
            (
                !spec.access_modes.satisfies(requested.access_modes),
                Rule::AccessModesMismatch,
            ),
        ];
        first_failure(&checks)
    }
}

/// Returns the first rule whose check failed.
fn first_failure(checks: &[(bool, Rule)]) -> Result<(), Rule> {
    checks
        .iter()
        .find(|(failed, _)| *failed)
        .map_or(Ok(()), |(_, rule)| Err(*rule))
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
            (None, Some(name)) => {
                name.namespace == claim.spec.namespace && name.name == claim.spec.name
            }
            (None, None) => false,
        }
    }
}
