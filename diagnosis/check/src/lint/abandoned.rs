//! Finds the upgrades that leave data behind.

mod messages;
mod version;

use super::{Mistake, volumes};
use crate::helm;
use messages::{left_on_node, misplaced, source, unmounted};
use std::collections::{HashMap, HashSet};
use std::path::Path;
use tsunagu_convert::manifests::group::{self, Group, object_key};
use tsunagu_convert::manifests::mounts;
use tsunagu_effects::{Comparison, Relocation, relocations};
use tsunagu_parser::observed::{Mount, MountSource};
use tsunagu_parser::unapplied::{Controller, FieldPath, Manifest};
use version::Version;

/// Returns the data that the pods of a workload no longer find after an upgrade. The arguments are
/// those of [`super::mistakes`].
pub(super) fn mistakes<'m>(
    [installed, manifests]: [&'m [Manifest]; 2],
    all: &Group<'m>,
    bindings: &[(&'m Manifest, &'m Manifest)],
) -> Vec<Mistake<'m>> {
    let Some(previous) = &all.previous else {
        return Vec::new();
    };
    let upgrade = Upgrade {
        bindings,
        installed: group::by_key(previous),
        current: group::by_key(&all.current),
        old_claims: mounted_claims(previous),
        new_claims: mounted_claims(&all.current),
    };
    let successors = Version::all(&all.current, manifests);
    let mut mistakes = Vec::new();
    let mut seen = HashSet::new();
    for old in Version::all(previous, installed) {
        for new in successors.iter().filter(|it| upgrade.replaces(it, &old)) {
            for moved in relocations(old.spec(), new.spec()) {
                let claim = old.spec().claim_of(moved.old);
                let data = claim.unwrap_or_else(|| source(moved.old, None));
                let mistake = upgrade.abandons(&old, new, &moved);
                mistakes.extend(mistake.filter(|_| seen.insert((old.workload.namespace(), data))));
            }
            mistakes.extend(upgrade.leaves_node(&old, new));
        }
    }
    mistakes
}

fn container_named(workload: &Manifest, name: &str) -> Option<FieldPath> {
    let mut containers = mounts::containers(workload).into_iter();
    containers.find(|it| workload.text(&it.join("name")) == Some(name))
}

/// Returns the namespace and name of each mounted PVC.
fn mounted_claims<'m>(manifests: &[&'m Manifest]) -> HashSet<(&'m str, String)> {
    let claims = manifests.iter().flat_map(|workload| {
        mounts::mounts(workload)
            .into_iter()
            .map(|mount| (workload.namespace(), mount.claim))
    });
    claims.collect()
}

struct Upgrade<'a, 'm> {
    bindings: &'a [(&'m Manifest, &'m Manifest)],
    installed: HashMap<group::ObjectKey<'m>, &'m Manifest>,
    current: HashMap<group::ObjectKey<'m>, &'m Manifest>,
    old_claims: HashSet<(&'m str, String)>,
    new_claims: HashSet<(&'m str, String)>,
}

impl<'m> Upgrade<'_, 'm> {
    /// Reports a relocation, unless the data may have been moved or is reported as deleted.
    fn abandons(
        &self,
        old: &Version<'m>,
        new: &Version<'m>,
        moved: &Relocation<'_>,
    ) -> Option<Mistake<'m>> {
        // An agent has no data in a directory of its node that it stops mounting.
        let is_dropped = old.controller == Controller::DaemonSet
            && matches!(moved.old.source, MountSource::HostPath(_))
            && moved.new.is_none();
        if is_dropped || self.becomes_volume(old, new, moved) || old.is_followed(moved.old, new) {
            return None;
        }
        let claim = old.spec().claim_of(moved.old);
        let new_claim = moved.new.and_then(|it| new.spec().claim_of(it));
        let (old, new) = (old.workload, new.workload);
        let key = (
            "PersistentVolumeClaim",
            old.namespace(),
            claim.as_deref().unwrap_or(""),
        );
        let owner = *self.installed.get(&key).unwrap_or(&old);
        let is_mounted =
            (claim.clone()).is_none_or(|it| self.new_claims.contains(&(old.namespace(), it)));
        // The volume stays with the workload, which looks for its data somewhere else.
        let is_in_reach =
            moved.comparison == Comparison::Unknown || (claim == new_claim && moved.new.is_some());
        let is_abandoned = (is_in_reach || !is_mounted || claim.is_none())
            && (new.name() == old.name()
                || (claim.is_some() && claim == new_claim)
                || (!is_mounted && moved.new.is_some_and(|it| it.path == moved.old.path)))
            && (is_in_reach || new_claim.is_none_or(|it| self.starts_empty(new, it)))
            && !self.deletes_claims_of(owner);
        is_abandoned.then(|| Mistake {
            installed: Some(owner),
            ..match claim {
                Some(claim) if !is_mounted => unmounted(new, moved, claim),
                claim => misplaced(new, moved, claim),
            }
        })
    }

    /// Returns whether a `hostPath` is replaced by a PV of the input with the same directory, while
    /// the pods stay on their node.
    fn becomes_volume(&self, old: &Version<'m>, new: &Version<'m>, moved: &Relocation<'_>) -> bool {
        let (MountSource::HostPath(path), Some(mount)) = (&moved.old.source, moved.new) else {
            return false;
        };
        let has_path = |volume: &Manifest| {
            let fields = ["spec.hostPath.path", "spec.local.path"].into_iter();
            let mut paths = fields.filter_map(|it| volume.text(&it.into()));
            paths.any(|it| Path::new(it) == Path::new(path))
        };
        (&mount.path, &mount.sub_path) == (&moved.old.path, &moved.old.sub_path)
            && new.spec().claim_of(mount).is_some()
            && self.volumes_of(new).any(has_path)
            && old.loosened_rule(new).is_none()
    }

    /// Reports the files of a `hostPath`, if the upgrade loosens what ties the pods to their node.
    fn leaves_node(&self, old: &Version<'m>, new: &Version<'m>) -> Option<Mistake<'m>> {
        let is_kept = |it: &&Mount| {
            new.template
                .mounts
                .iter()
                .any(|new| new.source == it.source)
        };
        let mut kept = old
            .template
            .mounts
            .iter()
            .filter(|it| it.is_writable)
            .filter(is_kept);
        let path = kept.find_map(|it| match &it.source {
            MountSource::HostPath(path) => Some(path.as_str()),
            MountSource::Claim(_) | MountSource::ClaimTemplate => {
                self.volumes_of(new).find_map(volumes::unpinned_path)
            }
            _ => None,
        });
        let path = path.filter(|_| old.controller != Controller::DaemonSet)?;
        Some(left_on_node(new.workload, old.loosened_rule(new)?, path))
    }

    /// Returns the PVs of the input that a new workload uses.
    fn volumes_of(&self, new: &Version<'m>) -> impl Iterator<Item = &'m Manifest> {
        let bindings = self.bindings.iter();
        bindings.filter_map(|(user, volume)| std::ptr::eq(*user, new.workload).then_some(*volume))
    }

    /// Returns whether the upgrade deletes a PVC, or those of a workload, which `pvc-deleted` reports.
    fn deletes_claims_of(&self, owner: &Manifest) -> bool {
        let is_removed = |old: &Manifest| {
            !self.current.contains_key(&object_key(old))
                && !helm::is_kept(old)
                && !helm::is_hook(old)
        };
        let policy = owner.text(&"spec.persistentVolumeClaimRetentionPolicy.whenDeleted".into());
        let namespace = self.installed.get(&("Namespace", "", owner.namespace()));
        is_removed(owner) && (owner.kind() == "PersistentVolumeClaim" || policy == Some("Delete"))
            || namespace.is_some_and(|namespace| is_removed(namespace))
    }

    /// Returns whether `new` is the next version of `old`, or is added while `old` is removed.
    fn replaces(&self, new: &Version<'m>, old: &Version<'m>) -> bool {
        let (new_key, old_key) = (object_key(new.workload), object_key(old.workload));
        new_key == old_key
            || new.is_batch() == old.is_batch()
                && !self.current.contains_key(&old_key)
                && !self.installed.contains_key(&new_key)
    }

    /// Returns whether the upgrade creates a PVC of a workload without any data.
    fn starts_empty(&self, workload: &Manifest, claim: String) -> bool {
        let namespace = workload.namespace();
        let key = ("PersistentVolumeClaim", namespace, claim.as_str());
        let is_new = match self.current.get(&key) {
            Some(manifest) => {
                let sources = ["spec.dataSource", "spec.dataSourceRef", "spec.volumeName"];
                !self.installed.contains_key(&key)
                    && !sources.iter().any(|&field| manifest.has(&field.into()))
            }
            // A PVC outside the input may have been filled beforehand.
            None => group::claim_name_field(workload, &claim).is_none(),
        };
        is_new && !self.old_claims.contains(&(namespace, claim))
    }
}
