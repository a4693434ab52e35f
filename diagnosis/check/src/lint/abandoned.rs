//! Finds the upgrades that leave data behind.

use super::{Mistake, database, volumes};
use crate::explain::describe;
use crate::helm;
use crate::report::{CheckRule, Step};
use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use tsunagu_convert::manifests::group::{self, Group, object_key};
use tsunagu_convert::manifests::mounts;
use tsunagu_effects::{Comparison, NamedSpec, Relocation, relocations};
use tsunagu_i18n::localized;
use tsunagu_parser::observed::{MountSource, Pod};
use tsunagu_parser::unapplied::{Controller, FieldPath, Manifest};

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
        installed: group::by_key(previous),
        current: group::by_key(&all.current),
        old_claims: mounted_claims(previous),
        new_claims: mounted_claims(&all.current),
    };
    let successors = Version::all(&all.current, manifests);
    let mut mistakes = Vec::new();
    let mut seen = HashSet::new();
    for old in Version::all(previous, installed) {
        for new in (successors.iter()).filter(|it| upgrade.replaces(it.workload, old.workload)) {
            for moved in relocations(old.spec(), new.spec()) {
                let claim = old.spec().claim_of(moved.old);
                let data = claim.unwrap_or_else(|| moved.old.path.clone());
                let mistake = upgrade.abandons(&old, new, &moved);
                mistakes.extend(mistake.filter(|_| seen.insert((old.workload.namespace(), data))));
            }
            mistakes.extend(left_on_node(&old, new, bindings));
        }
    }
    mistakes
}

/// A workload before or after the upgrade.
struct Version<'m> {
    workload: &'m Manifest,
    controller: Controller,
    template: &'m Pod,
    /// The name of the first pod of a StatefulSet, after which its PVCs are named.
    first_pod: String,
    directories: Vec<(&'m str, PathBuf)>,
}

impl<'m> Version<'m> {
    /// Returns the workloads among `objects`. Data is reported only once, so those that serve it
    /// come before those that back it up or migrate it.
    fn all(objects: &[&'m Manifest], manifests: &'m [Manifest]) -> Vec<Version<'m>> {
        let workloads = group::workloads(objects).map(|(workload, controller, spec)| Version {
            workload,
            controller,
            template: &spec.template,
            first_pod: format!("{}-{}", workload.name(), spec.stateful.start_ordinal),
            directories: database::directories(workload, manifests),
        });
        let mut versions = Vec::from_iter(workloads);
        versions.sort_by_key(|it| !it.controller.is_scalable());
        versions
    }

    fn spec(&self) -> NamedSpec<'_> {
        NamedSpec {
            spec: self.template,
            name: &self.first_pod,
            directories: &self.directories,
        }
    }
}

/// Returns the entry in `volumeMounts` that takes the place of a mount, or else the last container.
fn replacement(workload: &Manifest, moved: &Relocation<'_>) -> FieldPath {
    let containers = mounts::containers(workload);
    let entries = containers
        .iter()
        .flat_map(|it| workload.items(it.join("volumeMounts")));
    let has = |entry: &FieldPath, key, value: &str| workload.text(&entry.join(key)) == Some(value);
    let is_replacement = |entry: &FieldPath| match moved.new {
        Some(new) => has(entry, "name", &new.volume) && has(entry, "mountPath", &new.path),
        None => has(entry, "name", &moved.old.volume),
    };
    let entry = entries.filter(is_replacement).last();
    entry.or(containers.last().cloned()).unwrap_or_default()
}

/// Reports a PVC that nothing mounts after the upgrade.
fn unmounted<'m>(workload: &'m Manifest, moved: &Relocation<'_>, claim: String) -> Mistake<'m> {
    let object = describe(workload);
    let message = localized!(
        "アップグレード後の {object} は、PVC {claim} のデータではなく空のディレクトリで起動します",
        "After the upgrade, {object} starts with an empty directory instead of the data on PVC {claim}"
    );
    let label = localized!(
        "PVC {claim} をマウントしなくなります",
        "no longer mounts PVC {claim}"
    );
    let field = replacement(workload, moved);
    Mistake {
        step: Step::Upgrade,
        note: Some(localized!(
            "PVC {claim} を引き続きマウントするか、新しい Pod が起動する前にデータをコピーしてください。",
            "Keep mounting PVC {claim}, or copy its data before the new pods start."
        )),
        claim: Some(claim),
        ..Mistake::new(CheckRule::PvcAbandoned, workload, field, message, label)
    }
}

/// Reports data that is not where the new pod looks, because of a `subPath`, a `mountPath`, a
/// `hostPath`, a further mount or another data directory.
fn misplaced<'m>(
    workload: &'m Manifest,
    moved: &Relocation<'_>,
    claim: Option<String>,
) -> Mistake<'m> {
    let (object, old) = (describe(workload), moved.old);
    let (old_path, path) = (moved.old_path.display(), moved.new_path.display());
    let message = localized!(
        "アップグレード後の {object} では、{path} に以前のデータがありません",
        "After the upgrade, {object} does not find its earlier data at {path}"
    );
    let mut source = match (&claim, &old.source) {
        (Some(claim), _) => format!("PVC {claim}"),
        (_, MountSource::HostPath(path)) => format!("hostPath {path}"),
        (_, MountSource::Remote { storage, path }) => format!("{storage} {path}").trim_end().into(),
        _ => old.volume.clone(),
    };
    if !old.sub_path.is_empty() {
        source += &format!(" (subPath {})", old.sub_path);
    }
    let root = &old.path;
    let label = localized!(
        "以前は {source} が {root} にマウントされていました",
        "{source} was mounted at {root}"
    );
    let keep_mount = localized!(
        "以前のマウントを維持するか、新しい Pod が起動する前にデータを移動してください。",
        "Keep the earlier mount, or move the data before the new pods start."
    );
    let is_hidden =
        moved.old_path != Path::new(root) && moved.new.is_some_and(|it| it.volume != old.volume);
    let (note, assumption) = if moved.old_path != moved.new_path {
        let note = localized!(
            "データディレクトリが {old_path} から変わります。以前のディレクトリを維持するか、新しい Pod が起動する前にデータを移行してください。",
            "The data directory was {old_path}. Keep that, or migrate the data before the new pods start."
        );
        (note, None)
    } else if is_hidden {
        let assumption = localized!(
            "{path} には、引き続き必要なデータがあります。",
            "{path} has data that is still needed."
        );
        (keep_mount, Some(assumption))
    } else {
        let assumption = localized!(
            "アプリケーションは、引き続き {path} を使います。",
            "The application still looks for its data at {path}."
        );
        (keep_mount, Some(assumption))
    };
    let field = replacement(workload, moved);
    Mistake {
        step: Step::Upgrade,
        assumption: assumption.filter(|_| moved.comparison == Comparison::Unknown),
        note: Some(note),
        claim,
        ..Mistake::new(CheckRule::PvcAbandoned, workload, field, message, label)
    }
}

/// Reports the files of a `hostPath`, if the upgrade drops a rule that ties the pods to their node.
fn left_on_node<'m>(
    old: &Version<'m>,
    new: &Version<'m>,
    bindings: &[(&'m Manifest, &'m Manifest)],
) -> Option<Mistake<'m>> {
    let workload = new.workload;
    if object_key(old.workload) != object_key(workload) || old.controller == Controller::DaemonSet {
        return None;
    }
    let mut rules = volumes::node_rules(old.workload).into_iter();
    let field = rules.find(|it| old.workload.leaves(it) != workload.leaves(it))?;
    let is_kept = |source: &MountSource| new.template.mounts.iter().any(|it| it.source == *source);
    let own = old.template.mounts.iter().find_map(|it| match &it.source {
        MountSource::HostPath(path) if it.is_writable && is_kept(&it.source) => Some(path.as_str()),
        _ => None,
    });
    let path = own.or_else(|| {
        let mut bound = bindings
            .iter()
            .filter(|(user, _)| std::ptr::eq(*user, workload));
        bound.find_map(|(_, volume)| volumes::unpinned_path(volume))
    })?;
    let object = describe(workload);
    let message = localized!(
        "アップグレード後の {object} は、hostPath {path} のデータがないノードで起動することがあります",
        "After the upgrade, {object} can start on a node without its data in hostPath {path}"
    );
    let label = localized!("ノードの条件が変わります", "selects its nodes differently");
    Some(Mistake {
        step: Step::Upgrade,
        assumption: Some(localized!(
            "新しい条件には、別のノードも一致します。",
            "Another node matches the new rules."
        )),
        note: Some(localized!(
            "Pod を以前のノードに固定するか、新しい Pod が起動する前にデータをコピーしてください。",
            "Keep the pods on their node, or copy the data before the new pods start."
        )),
        ..Mistake::new(CheckRule::PvcAbandoned, workload, field, message, label)
    })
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

struct Upgrade<'m> {
    installed: HashMap<group::ObjectKey<'m>, &'m Manifest>,
    current: HashMap<group::ObjectKey<'m>, &'m Manifest>,
    old_claims: HashSet<(&'m str, String)>,
    new_claims: HashSet<(&'m str, String)>,
}

impl<'m> Upgrade<'m> {
    /// Reports a relocation, unless the data may have been moved or is reported as deleted.
    fn abandons(
        &self,
        old: &Version<'m>,
        new: &Version<'m>,
        moved: &Relocation<'_>,
    ) -> Option<Mistake<'m>> {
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
    fn replaces(&self, new: &Manifest, old: &Manifest) -> bool {
        object_key(new) == object_key(old)
            || !self.current.contains_key(&object_key(old))
                && !self.installed.contains_key(&object_key(new))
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
