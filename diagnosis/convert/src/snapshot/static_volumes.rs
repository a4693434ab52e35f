//! Finds the statically provisioned PVs that a Pending PVC could bind to, or nearly.

use super::Index;
use std::cmp::Ordering;
use tsunagu_model::cluster::{HOSTNAME, Rule};
use tsunagu_model::volume::AccessMode;
use tsunagu_parser::observed::{
    Claim, Kind, Observation, Size, StorageClass, Volume, non_empty, text,
};

/// The largest edit distance at which a StorageClass name counts as a typo of another.
const MAX_TYPO_DISTANCE: usize = 2;

/// Returns the requirements of a PVC that the input shows a PV not to meet.
pub fn mismatches(claim: &Claim, volume: &Volume) -> Vec<Rule> {
    let differs = |(wanted, has): (&str, &str)| wanted != has;
    let lacks_mode = claim
        .modes
        .value()
        .zip(volume.modes.value())
        .is_some_and(|(wanted, has)| {
            let mut modes = AccessMode::ALL.into_iter();
            modes.any(|mode| wanted.contains(mode) && !has.contains(mode))
        });
    let volume_modes = claim.volume_mode.value().zip(volume.volume_mode.value());
    let mut selector = claim.selector.iter().flat_map(|it| &it.value);
    let checks = [
        (
            Rule::StorageClassMismatch,
            text(&claim.class)
                .zip(text(&volume.class))
                .is_some_and(differs),
        ),
        (
            Rule::VolumeTooSmall,
            compare_sizes(claim, volume).is_some_and(Ordering::is_gt),
        ),
        (Rule::AccessModesMismatch, lacks_mode),
        (
            Rule::VolumeModeMismatch,
            volume_modes.is_some_and(|(wanted, has)| wanted != has),
        ),
        (
            Rule::LabelsMismatch,
            volume.provisioned.is_some() && selector.any(|it| !it.matches(&volume.labels)),
        ),
    ];
    let failed = checks.into_iter().filter(|(_, has_failed)| *has_failed);
    failed.map(|(rule, _)| rule).collect()
}

/// Returns the requirements that keep a PVC from a PV that is reserved for it. The StorageClass and
/// the selector are not compared in that case (`FindMatchingVolume`).
pub fn reserved_mismatches(claim: &Claim, volume: &Volume) -> Vec<Rule> {
    let mut rules = mismatches(claim, volume);
    rules.retain(|rule| !matches!(rule, Rule::StorageClassMismatch | Rule::LabelsMismatch));
    rules
}

/// Compares the request of a PVC with the capacity of a PV, if the input shows both.
fn compare_sizes(claim: &Claim, volume: &Volume) -> Option<Ordering> {
    let [request, capacity] =
        [&claim.request, &volume.capacity].map(|it| it.value().and_then(Size::quantity));
    request?.partial_cmp(capacity?)
}

impl<'s> Index<'s> {
    /// Returns the static PVs that miss `count` requirements of a PVC.
    fn static_matches(&self, claim: &Claim, count: usize) -> Vec<&'s Volume> {
        let volumes = self.static_volumes.iter().copied();
        Vec::from_iter(volumes.filter(|volume| mismatches(claim, volume).len() == count))
    }

    /// Returns the static PVs that a PVC could bind to.
    pub fn exact_matches(&self, claim: &Claim) -> Vec<&'s Volume> {
        self.static_matches(claim, 0)
    }

    /// Returns the static PVs that miss one requirement of a PVC, unless one matches exactly.
    /// A PV of another size counts only if the PVC cannot be provisioned, and if the PV has its
    /// StorageClass or none of the others has.
    pub fn near_matches(&self, claim: &Claim) -> Vec<&'s Volume> {
        if !self.exact_matches(claim).is_empty() {
            return Vec::new();
        }
        let has_class = |volume: &Volume| text(&claim.class) == text(&volume.class);
        let mut volumes = self.static_matches(claim, 1);
        let is_class_met = volumes.iter().any(|volume| has_class(volume));
        let may_provision = self.may_provision(claim);
        volumes.retain(|volume| {
            compare_sizes(claim, volume) == Some(Ordering::Equal)
                || (!may_provision && (has_class(volume) || !is_class_met))
        });
        volumes
    }

    /// Returns a PV of a PVC's StorageClass, if all of them are static and bound to other PVCs. That
    /// suggests that the class is only a name that pairs PVs with PVCs.
    pub fn taken_volume(&self, claim: &Claim) -> Option<&'s Volume> {
        let class = non_empty(&claim.class)?;
        let volumes = self.observed.volumes.iter();
        let mut volumes = volumes.filter(|volume| text(&volume.class) == Some(class));
        let are_taken = volumes
            .clone()
            .all(|volume| volume.is_bound() && volume.seems_static());
        volumes.next().filter(|_| are_taken)
    }

    /// Returns the number of typos, if a PVC appears to misspell the name of this StorageClass.
    pub fn typo_distance(&self, claim: &Claim, class: &StorageClass) -> Option<usize> {
        let classes = &self.observed.classes;
        let missing = non_empty(&claim.class).filter(|it| classes.get("", it).is_none());
        let distance = strsim::osa_distance(missing?, &class.meta.name);
        (distance <= MAX_TYPO_DISTANCE).then_some(distance)
    }

    /// Returns whether a PVC misspells a StorageClass other than that of a PV, and so asks for
    /// another kind of volume.
    pub fn means_other_class(&self, claim: &Claim, volume: &Volume) -> bool {
        let meant = self.observed.classes.iter().filter(|class| {
            (self.typo_distance(claim, class)).is_some_and(|it| it * 3 <= class.meta.name.len())
        });
        let meant = Vec::from_iter(meant.map(|class| Some(class.meta.name.as_str())));
        !meant.is_empty()
            && !meant.contains(&non_empty(&volume.class))
            && text(&volume.class) != text(&claim.class)
    }

    /// Returns whether another PVC names a PV in `volumeName`, or is bound to its disk.
    pub fn is_meant_for_other(&self, volume: &Volume, claim: &Claim) -> bool {
        let name = volume.meta.name.as_str();
        let mut claims = self.observed.claims.iter();
        text(&claim.volume) != Some(name)
            && (self.aliases(name).any(Volume::is_bound)
                || claims.any(|other| text(&other.volume) == Some(name)))
    }

    /// Returns whether a static PV is a spare disk: it was never bound, and is local to a node or
    /// belongs to the pool of an existing StorageClass.
    pub fn is_spare(&self, volume: &Volume) -> bool {
        let mut keys = volume.topology.iter().flat_map(|it| &it.value);
        let class = non_empty(&volume.class).and_then(|it| self.observed.classes.get("", it));
        volume.seems_static() && (class.is_some() || keys.any(|(key, _)| key == HOSTNAME))
    }

    /// Returns whether a PVC has a StorageClass with a provisioner, or may have, and does not ask
    /// for an existing PV by name or by label.
    pub fn may_provision(&self, claim: &Claim) -> bool {
        if claim.has_selector() || non_empty(&claim.volume).is_some() {
            return false;
        }
        let Some(name) = non_empty(&claim.class) else {
            return claim.class.is_none() && !claim.classless;
        };
        match self.observed.classes.get("", name) {
            Some(class) => !class.is_static(),
            None => !self.observed.would_list(Kind::StorageClass, name),
        }
    }
}
