//! Finds the labels that will block the next upgrade.

use super::Mistake;
use crate::explain::describe;
use crate::fix::{Candidate, remove};
use crate::report::{CheckRule, Step};
use tsunagu_i18n::localized;
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// The labels that Helm's conventions, old and new, give the version of a chart or application.
const VERSION_LABELS: [&str; 3] = ["helm.sh/chart", "chart", "app.kubernetes.io/version"];

/// Returns one mistake for all version labels in the volume claim templates of a StatefulSet.
pub(super) fn in_templates(workload: &Manifest) -> Option<Mistake<'_>> {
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
