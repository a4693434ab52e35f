//! Describes the data that an upgrade leaves behind.

use super::container_named;
use crate::explain::describe;
use crate::lint::Mistake;
use crate::report::{CheckRule, Step};
use std::path::Path;
use tsunagu_convert::manifests::mounts;
use tsunagu_effects::{Comparison, Relocation};
use tsunagu_i18n::localized;
use tsunagu_parser::observed::{Mount, MountSource};
use tsunagu_parser::unapplied::{FieldPath, Manifest};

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
pub(super) fn unmounted<'m>(
    workload: &'m Manifest,
    moved: &Relocation<'_>,
    claim: String,
) -> Mistake<'m> {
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

/// Describes the storage behind a mount, which is `claim` if that is a PVC.
pub(super) fn source(mount: &Mount, claim: Option<&str>) -> String {
    let mut source = match (claim, &mount.source) {
        (Some(claim), _) => format!("PVC {claim}"),
        (_, MountSource::HostPath(path)) => format!("hostPath {path}"),
        (_, MountSource::Remote { storage, path }) => format!("{storage} {path}").trim_end().into(),
        _ => mount.volume.clone(),
    };
    if !mount.sub_path.is_empty() {
        source += &format!(" (subPath {})", mount.sub_path);
    }
    source
}

/// Reports data that is not where the new pod looks, because of a `subPath`, a `mountPath`, a
/// `hostPath`, a further mount or another data directory.
pub(super) fn misplaced<'m>(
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
    let source = source(old, claim.as_deref());
    let root = &old.path;
    let is_hidden =
        moved.old_path != Path::new(root) && moved.new.is_some_and(|it| it.volume != old.volume);
    let mut field = replacement(workload, moved);
    let (label, note, assumption) = if moved.old_path != moved.new_path {
        let container = moved
            .new
            .and_then(|it| container_named(workload, &it.container));
        field = container.unwrap_or(field);
        let label = localized!(
            "イメージか設定が、データディレクトリを {old_path} から変更します",
            "its image or its settings move the data directory from {old_path}"
        );
        let note = localized!(
            "以前のイメージと設定を維持するか、新しい Pod が起動する前にデータを移行してください。",
            "Keep the earlier image and settings, or migrate the data before the new pods start."
        );
        (label, note, None)
    } else if is_hidden {
        let label = localized!(
            "{source} のこのディレクトリを隠します",
            "hides this directory of {source}"
        );
        let note = localized!(
            "新しい Pod が起動する前に、そのディレクトリを新しいボリュームにコピーしてください。",
            "Copy the directory to the new volume before the new pods start."
        );
        let assumption = localized!(
            "{path} には、引き続き必要なデータがあります。",
            "{path} has data that is still needed."
        );
        (label, note, Some(assumption))
    } else {
        let label = localized!(
            "以前は {source} が {root} にマウントされていました",
            "{source} was mounted at {root}"
        );
        let note = localized!(
            "以前のマウントを維持するか、新しい Pod が起動する前にデータを移動してください。",
            "Keep the earlier mount, or move the data before the new pods start."
        );
        let assumption = localized!(
            "アプリケーションは、引き続き {path} を使います。",
            "The application still looks for its data at {path}."
        );
        (label, note, Some(assumption))
    };
    Mistake {
        step: Step::Upgrade,
        assumption: assumption.filter(|_| moved.comparison == Comparison::Unknown),
        note: Some(note),
        claim,
        ..Mistake::new(CheckRule::PvcAbandoned, workload, field, message, label)
    }
}

/// Reports the files of a `hostPath`, whose pod may move because the rule in `field` changes.
pub(super) fn left_on_node<'m>(
    workload: &'m Manifest,
    field: FieldPath,
    path: &str,
) -> Mistake<'m> {
    let object = describe(workload);
    let message = localized!(
        "アップグレード後の {object} は、hostPath {path} のデータがないノードで起動することがあります",
        "After the upgrade, {object} can start on a node without its data in hostPath {path}"
    );
    let label = localized!("ノードの条件が変わります", "selects its nodes differently");
    Mistake {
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
    }
}
