//! Finds the upgrades that leave data behind, and the labels that will block the next upgrade.

use super::Mistake;
use crate::explain::describe;
use crate::fix::{Candidate, remove};
use crate::helm;
use crate::report::{CheckRule, Step};
use std::collections::{HashMap, HashSet};
use tsunagu_convert::manifests::group::{self, Group, object_key};
use tsunagu_convert::manifests::mounts;
use tsunagu_effects::{Comparison, NamedSpec, Relocation, relocations};
use tsunagu_i18n::localized;
use tsunagu_parser::observed::MountSource;
use tsunagu_parser::unapplied::{FieldPath, Manifest, Spec};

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

/// Returns the data that the pods of a workload no longer find after an upgrade.
pub(super) fn abandoned_data<'m>(all: &Group<'m>) -> Vec<Mistake<'m>> {
    let Some(previous) = &all.previous else {
        return Vec::new();
    };
    let upgrade = Upgrade {
        installed: group::by_key(previous),
        current: group::by_key(&all.current),
        old_claims: mounted_claims(previous),
        new_claims: mounted_claims(&all.current),
    };
    let mut mistakes = Vec::new();
    let mut seen = HashSet::new();
    for old in scalable_workloads(previous) {
        let successors = scalable_workloads(&all.current).filter(|it| upgrade.replaces(it, old));
        for new in successors {
            let [old_name, new_name] = [old, new].map(first_pod);
            let Some((before, after)) = spec(old, &old_name).zip(spec(new, &new_name)) else {
                continue;
            };
            for moved in relocations(before, after) {
                let claim = before.claim_of(moved.old);
                let new_claim = moved.new.and_then(|it| after.claim_of(it));
                let key = (
                    "PersistentVolumeClaim",
                    old.namespace(),
                    claim.as_deref().unwrap_or(""),
                );
                let owner = *upgrade.installed.get(&key).unwrap_or(&old);
                let is_mounted = (claim.clone())
                    .is_none_or(|it| upgrade.new_claims.contains(&(old.namespace(), it)));
                // The volume stays with the workload, which looks for its data somewhere else.
                let is_in_reach = moved.comparison == Comparison::Unknown
                    || (claim == new_claim && moved.new.is_some());
                let is_abandoned = (is_in_reach || !is_mounted || claim.is_none())
                    && (new.name() == old.name()
                        || (!is_mounted && moved.new.is_some_and(|it| it.path == moved.old.path)))
                    && (is_in_reach || new_claim.is_none_or(|it| upgrade.starts_empty(new, it)))
                    && !upgrade.deletes_claims_of(owner);
                let data = claim.clone().unwrap_or_else(|| moved.old.path.clone());
                if is_abandoned && seen.insert((old.namespace(), data)) {
                    mistakes.push(Mistake {
                        installed: Some(owner),
                        ..match claim {
                            Some(claim) if !is_mounted => unmounted(new, &moved, claim),
                            claim => misplaced(new, &moved, claim),
                        }
                    });
                }
            }
        }
    }
    mistakes
}

/// Returns the name of the first pod of a StatefulSet, after which its PVCs are named.
fn first_pod(workload: &Manifest) -> String {
    let start = workload.text(&"spec.ordinals.start".into()).unwrap_or("0");
    format!("{}-{start}", workload.name())
}

fn spec<'a>(workload: &'a Manifest, name: &'a str) -> Option<NamedSpec<'a>> {
    let Spec::Workload(_, workload) = &workload.spec else {
        return None;
    };
    let spec = &workload.template;
    Some(NamedSpec { spec, name })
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

/// Reports data that is no longer at its path, because of a `subPath`, a `mountPath` or a
/// `hostPath`.
fn misplaced<'m>(
    workload: &'m Manifest,
    moved: &Relocation<'_>,
    claim: Option<String>,
) -> Mistake<'m> {
    let (object, old) = (describe(workload), moved.old);
    let path = &old.path;
    let message = localized!(
        "アップグレード後の {object} では、{path} に以前のデータがありません",
        "After the upgrade, {object} no longer finds its data at {path}"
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
    let label = localized!(
        "以前は {source} が {path} にマウントされていました",
        "{source} was mounted at {path}"
    );
    let field = replacement(workload, moved);
    Mistake {
        step: Step::Upgrade,
        assumption: (moved.comparison == Comparison::Unknown).then(|| {
            localized!(
                "アプリケーションは、引き続き {path} を使います。",
                "The application still looks for its data at {path}."
            )
        }),
        note: Some(localized!(
            "以前のマウントを維持するか、新しい Pod が起動する前にデータを移動してください。",
            "Keep the earlier mount, or move the data before the new pods start."
        )),
        claim,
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
    new_claims: HashSet<(&'m str, String)>,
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
