//! Which volume a claim takes: the one that it names, one that is reserved for it, or the smallest
//! that fits.
//!
//! Source: kubernetes v1.36 component-helpers `storage/volume/pv_helpers.go`
//! `FindMatchingVolume`; `pkg/controller/volume/persistentvolume/index.go`
//! `findBestMatchForClaim`, `pv_controller.go` `checkVolumeSatisfyClaim`.
//!
//! Where Kubernetes leaves the choice to the order of a map (volumes of one size, sets of modes of
//! one length, two that are reserved for one claim), the first volume is taken here.

use crate::cluster::api::access_modes::Modes;
use crate::cluster::api::id::{ClaimId, VolumeId};
use crate::cluster::api::object::{Volume, VolumePhase};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{ClaimSpec, Label};
use crate::cluster::sorted_set::add;
use alloc::vec::Vec;

/// A claim that looks for a volume.
#[derive(Clone, Copy, Debug)]
pub struct Seeker<'w> {
    /// Its uid.
    pub id: ClaimId,
    /// What it wants.
    pub spec: &'w ClaimSpec,
}

impl Seeker<'_> {
    /// The volume that the persistent volume controller binds to a claim that names none. It
    /// takes a volume with few modes before a small one and looks at no node. Of a class that
    /// waits for a pod (`delayed`) it takes reserved volumes only.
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

    /// The volume that the scheduler takes for a claim on a node with these labels. A volume
    /// that is reserved for the claim and cannot be used there is not passed over for another.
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

    /// The first that is reserved for the claim, or the smallest that fits.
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

    /// What no volume is let off, be it reserved or free.
    pub(crate) fn may_take(self, volume: &Volume) -> bool {
        let (spec, wanted) = (&volume.spec, self.spec);
        (volume.free() || volume.reserved_for(self))
            && spec.size >= wanted.size
            && spec.block == wanted.block
            && spec.attributes == wanted.attributes
            && volume.deleted.is_none()
    }

    /// What is asked of a free volume besides.
    fn takes(self, volume: &Volume) -> bool {
        let selected = || self.spec.selector.iter().all(|one| one.holds(&volume.spec.labels));
        volume.free()
            && volume.phase == VolumePhase::Available
            && volume.spec.class == self.spec.class
            && selected()
    }

    /// What keeps the claim from a volume while it names none: the first of the checks that fails.
    /// With the labels of a node, as the scheduler looks; without, as the persistent volume
    /// controller does, which looks at no node.
    ///
    /// # Errors
    /// The rule.
    pub fn by_search(self, volume: &Volume, node: Option<&[Label]>) -> Result<(), Rule> {
        let (spec, wanted) = (&volume.spec, self.spec);
        // What is reserved for the claim is asked less, and by each of the two something else.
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

    /// What keeps the claim from a free volume that it names: the first of the checks that fails.
    /// Phase, selector and node are not among them.
    ///
    /// # Errors
    /// The rule.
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

/// The first rule that is broken.
fn first(checks: &[(bool, Rule)]) -> Result<(), Rule> {
    checks.iter().find(|(broken, _)| *broken).map_or(Ok(()), |(_, rule)| Err(*rule))
}

impl Volume {
    /// Whether it has no `claimRef`.
    #[must_use]
    pub fn free(&self) -> bool {
        self.claim.is_none() && self.spec.claim_ref.is_none()
    }

    /// Whether its `claimRef` is this claim: by uid, or without one by namespace and name.
    #[must_use]
    pub fn reserved_for(&self, claim: Seeker<'_>) -> bool {
        match (self.claim, &self.spec.claim_ref) {
            (Some(uid), _) => uid == claim.id,
            (None, Some(name)) => name.namespace == claim.spec.namespace && name.name == claim.spec.name,
            (None, None) => false,
        }
    }
}
