//! Finds the upgrades that leave data behind, and the labels that will block the next upgrade.

use super::Mistake;
use crate::explain::describe;
use crate::fix::{Candidate, remove};
use crate::helm;
use crate::report::{CheckRule, Step};
use std::collections::{HashMap, HashSet};
use std::path::Path;
use tsunagu_convert::manifests::group::{self, Group, object_key};
use tsunagu_convert::manifests::mounts::{self, Mount};
use tsunagu_i18n::localized;
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// The labels that Helm's conventions, old and new, give the version of a chart or application.
const VERSION_LABELS: [&str; 3] = ["helm.sh/chart", "chart", "app.kubernetes.io/version"];

/// Returns one mistake for all version labels in the volume claim templates of a StatefulSet.
pub(super) fn version_labels(workload: &Manifest) -> Option<Mistake<'_>> {
    let has_version = |field: &FieldPath| {
        let value = workload.text(field).unwrap_or_default();
        let version = value.rsplit_once('.').map(|(major, _)| major);
        version.is_some_and(|text| text.contains(|c: char| c.is_ascii_digit()))
    };
    let fields: Vec<_> = workload
        .items("spec.volumeClaimTemplates".into())
        .flat_map(|template| {
            VERSION_LABELS.map(|label| template.join("metadata.labels").key(label))
        })
        .filter(has_version)
        .collect();
    let field = fields.first()?.clone();
    let (object, name) = (describe(workload), field.keys().last()?);
    let message = localized!(
        "ラベル {name} が変わるアップグレードで、{object} の更新は失敗します",
        "The next upgrade that changes the label {name} will fail to update {object}"
    );
    let label = localized!(
        "volumeClaimTemplates は変更できません",
        "volumeClaimTemplates cannot be changed"
    );
    Some(Mistake {
        step: Step::Upgrade,
        fix: Some(Candidate {
            description: localized!(
                "テンプレートからバージョンのラベルを削除します",
                "Remove the version from the template's labels"
            ),
            cost: localized!(
                "インストール済みの StatefulSet は、Pod と PVC を残す --cascade=orphan で削除して、一度作り直す必要があります。",
                "An installed StatefulSet has to be recreated once. Delete it with --cascade=orphan, which keeps its pods and PVCs."
            ),
            edits: fields
                .into_iter()
                .map(|field| remove(workload, field))
                .collect(),
        }),
        ..Mistake::new(
            CheckRule::VersionLabelInTemplate,
            workload,
            field,
            message,
            label,
        )
    })
}

/// Returns the PVCs that nothing mounts after an upgrade, and whose workload gets an empty volume in
/// their place.
pub(super) fn abandoned_claims<'m>(all: &Group<'m>) -> Vec<Mistake<'m>> {
    let Some(previous) = &all.previous else {
        return Vec::new();
    };
    let upgrade = Upgrade {
        installed: group::by_key(previous),
        current: group::by_key(&all.current),
        old_claims: mounted_claims(previous),
    };
    let new_claims = mounted_claims(&all.current);
    let mut mistakes = Vec::new();
    let mut seen = HashSet::new();
    for old in scalable_workloads(previous) {
        for mount in mounts::mounts(old) {
            let key = (old.namespace(), mount.claim.clone());
            if new_claims.contains(&key) || !seen.insert(key) {
                continue;
            }
            let successors =
                scalable_workloads(&all.current).filter(|new| upgrade.replaces(new, old));
            let mut replacements =
                successors.filter_map(|new| Some((new, upgrade.empty_mount(new, old, &mount)?)));
            let claim =
                upgrade
                    .installed
                    .get(&("PersistentVolumeClaim", old.namespace(), &mount.claim));
            let owner = *claim.unwrap_or(&old);
            if let Some((new, field)) = replacements.next()
                && !upgrade.deletes_claims_of(owner)
            {
                mistakes.push(Mistake {
                    installed: Some(owner),
                    ..abandoned(new, field, mount.claim.clone())
                });
            }
        }
    }
    mistakes
}

fn abandoned(workload: &Manifest, field: FieldPath, claim: String) -> Mistake<'_> {
    let object = describe(workload);
    let message = localized!(
        "アップグレード後の {object} は、PVC {claim} のデータではなく空のディレクトリで起動します",
        "After the upgrade, {object} starts with an empty directory instead of the data on PVC {claim}"
    );
    let label = localized!(
        "PVC {claim} をマウントしなくなります",
        "no longer mounts PVC {claim}"
    );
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

/// Returns the Deployments, ReplicaSets and StatefulSets.
fn scalable_workloads<'m>(manifests: &[&'m Manifest]) -> impl Iterator<Item = &'m Manifest> {
    group::workloads(manifests)
        .filter_map(|(manifest, controller, _)| controller.is_scalable().then_some(manifest))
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
}

impl Upgrade<'_> {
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

    /// Returns the mount of an empty volume with which `new` replaces a mount of `old`. It has the
    /// same path or, if the workload keeps its name, is a new PVC at any path. If nothing is mounted
    /// around that path any more, returns the container.
    fn empty_mount(&self, new: &Manifest, old: &Manifest, mount: &Mount) -> Option<FieldPath> {
        let path = old.text(&mount.field.join("mountPath"));
        let is_ephemeral = |workload: &Manifest, entry: &FieldPath| {
            mounts::volume_of(workload, entry).is_some_and(|volume| {
                ["emptyDir", "ephemeral"]
                    .iter()
                    .any(|key| workload.has(&volume.join(key)))
            })
        };
        if is_ephemeral(old, &mount.field) {
            return None;
        }
        let containers = mounts::containers(new);
        let entries = Vec::from_iter(
            containers
                .iter()
                .flat_map(|container| new.items(container.join("volumeMounts"))),
        );
        let covers_path = |entry: &FieldPath| {
            path.zip(new.text(&entry.join("mountPath")))
                .is_some_and(|(old, new)| Path::new(old).starts_with(new))
        };
        let unmounted = containers.last().filter(|_| {
            path.is_some() && new.name() == old.name() && !entries.iter().any(covers_path)
        });
        let replacement = entries.iter().find(|entry| {
            let has_same_path = new.text(&entry.join("mountPath")) == path;
            match mounts::claim_of(new, entry) {
                Some(claim) => {
                    (has_same_path || new.name() == old.name()) && self.starts_empty(new, claim)
                }
                None => has_same_path && is_ephemeral(new, entry),
            }
        });
        replacement.or(unmounted).cloned()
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
