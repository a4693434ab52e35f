//! Explains the changes that an upgrade cannot make, and the PVCs that it deletes.

use super::{Explainer, class_of, describe};
use crate::problem::{Change, Pvc};
use crate::{helm, immutable};
use tsunagu_convert::text::format_list;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{Quantity, Rule};
use tsunagu_parser::unapplied::Spec;

impl Explainer<'_, '_> {
    /// Explains an update that changes immutable fields, and returns the finding's message.
    pub(super) fn immutable(&mut self, changes: &[Change]) -> Text {
        /// How many changes to point at.
        const MAX_SHOWN: usize = 3;

        let manifest = self.failure.object;
        for change @ Change { field, installed } in changes.iter().take(MAX_SHOWN) {
            let label = match installed {
                _ if immutable::is_opaque(change) => {
                    localized!("{field} は変更できません", "{field} cannot be changed")
                }
                Some(value) if !manifest.has(field) => localized!(
                    "{field} は削除できません（現在は {value}）",
                    "{field} cannot be removed; the installed value is {value}"
                ),
                Some(value) => localized!(
                    "変更できません（現在は {value}）",
                    "immutable; the installed value is {value}"
                ),
                None => localized!(
                    "{field} は作成後には設定できません",
                    "{field} cannot be set after creation"
                ),
            };
            self.point_at(manifest, field, &label);
        }
        let object = describe(manifest);
        self.steps.push(localized!(
            "API サーバーが {object} の更新を拒否します。ほかのオブジェクトは更新済みのことがあります。",
            "The API server rejects the update of {object}. Other objects may already have been updated."
        ));
        let only_resizes = changes.iter().all(|change| {
            change.installed.is_some()
                && manifest.has(&change.field)
                && change.field.to_string().ends_with("requests.storage")
        });
        self.note = match manifest.kind() {
            "StatefulSet" if only_resizes => Some(localized!(
                "拡張するには、各 PVC のサイズを変更してから、--cascade=orphan で Pod を残したまま StatefulSet を作り直します。",
                "To expand the volumes, resize each PVC, and then recreate the StatefulSet with --cascade=orphan, which keeps its pods."
            )),
            "PersistentVolumeClaim" | "PersistentVolume" => Some(localized!(
                "変更するには、別の名前で PVC を作成してデータをコピーします。{object} を削除したり、置き換えを強制したりすると、データが失われることがあります。",
                "To make the change, create a PVC with a new name and copy the data. Deleting {object}, or forcing its replacement, can delete the data."
            )),
            _ => None,
        };
        localized!(
            "{object} の変更できないフィールドが変更されているため、更新は失敗します",
            "The update of {object} will fail, because it changes an immutable field"
        )
    }

    /// Explains a PVC resize that is rejected for `reason`, and returns the finding's message.
    pub(super) fn resize(
        &mut self,
        claim: &Pvc,
        reason: Rule,
        installed: &Quantity,
        requested: &Quantity,
    ) -> Text {
        self.point_at_claim(
            claim,
            "resources.requests.storage",
            &localized!("現在は {installed}", "currently {installed}"),
        );
        if let Some(class) =
            class_of(self.release, claim).filter(|_| reason == Rule::ExpansionNotAllowed)
        {
            self.point_at(
                class,
                &"allowVolumeExpansion".into(),
                &localized!(
                    "allowVolumeExpansion が true ではありません",
                    "allowVolumeExpansion is not true"
                ),
            );
        }
        self.steps.push(match reason {
            Rule::ShrinkForbidden => {
                localized!(
                    "ボリュームは縮小できません。",
                    "Kubernetes does not support shrinking a volume."
                )
            }
            Rule::ExpansionNotAllowed => localized!(
                "拡張には allowVolumeExpansion: true の StorageClass が必要です。",
                "Expansion needs a StorageClass with allowVolumeExpansion: true."
            ),
            _ => localized!(
                "バインドされていない PVC は変更できません。",
                "A PVC cannot be changed until it is bound."
            ),
        });
        let name = &claim.spec.name;
        localized!(
            "API サーバーは PVC {name} の {installed} から {requested} への変更を拒否します",
            "The API server will reject resizing PVC {name} from {installed} to {requested}"
        )
    }

    /// Explains why the upgrade deletes `claims`, and returns the finding's message.
    pub(super) fn deleted(&mut self, claims: &[Pvc]) -> Text {
        let manifest = self.failure.object;
        let object = describe(manifest);
        let is_removed = self.release.find(manifest).is_none();
        let (field, label, step) = match manifest.spec {
            Spec::Claim(_) if helm::is_hook(manifest) => (
                helm::annotation_path(helm::HOOK),
                localized!("この PVC はフックです", "the PVC is a hook"),
                localized!(
                    "Helm はアップグレードでフックを削除します。フックはリリースの一部ではありません。",
                    "A hook is not part of the release, and Helm deletes it during the upgrade."
                ),
            ),
            Spec::Namespace => (
                "metadata.name".into(),
                localized!(
                    "新しいマニフェストにはありません",
                    "not in the new manifests"
                ),
                localized!(
                    "Helm が Namespace を削除すると、その中のオブジェクトはすべて削除されます。",
                    "Helm deletes the Namespace, which deletes every object in it."
                ),
            ),
            Spec::Claim(_) => (
                "metadata.name".into(),
                localized!(
                    "新しいマニフェストにはありません",
                    "not in the new manifests"
                ),
                localized!(
                    "Helm は新しいリリースにないオブジェクトを削除します。",
                    "Helm deletes the objects that the new release no longer has."
                ),
            ),
            // The remaining cases are a StatefulSet that is removed, and one that is scaled down
            // or gets a different start ordinal.
            _ if is_removed => (
                "spec.persistentVolumeClaimRetentionPolicy.whenDeleted".into(),
                localized!(
                    "StatefulSet と一緒に PVC を削除します",
                    "deletes the PVCs with the StatefulSet"
                ),
                localized!(
                    "{object} は新しいリリースにないため、Helm が削除します。",
                    "Helm deletes {object}, which the new release no longer has."
                ),
            ),
            _ => (
                "spec.persistentVolumeClaimRetentionPolicy.whenScaled".into(),
                localized!(
                    "削除されたレプリカの PVC を削除します",
                    "deletes the PVCs of removed replicas"
                ),
                localized!(
                    "アップグレードで {object} のレプリカが削除されます。spec.replicas を削除した場合も、いったん 1 になります。",
                    "The upgrade removes replicas of {object}. Removing spec.replicas also resets the count to 1."
                ),
            ),
        };
        self.point_at(manifest, &field, &label);
        self.steps.push(step);
        if is_removed && matches!(manifest.spec, Spec::Claim(_)) {
            self.note = Some(localized!(
                "PVC の名前を変更したのであれば、元の名前に戻すと、ワークロードは同じデータを使い続けられます。",
                "If the PVC was renamed, restore its old name so that the workload keeps its data."
            ));
        }
        let names = format_list(&Vec::from_iter(
            claims.iter().map(|claim| claim.spec.name.as_str()),
        ));
        let (kind, pronoun) = if claims.len() == 1 {
            ("PVC", "it")
        } else {
            ("PVCs", "them")
        };
        let (ending, will_or_can) = self.modality();
        if claims.iter().all(|claim| claim.is_retained) {
            self.steps.push(localized!(
                "PV は Retain のため残りますが Released になり、自動では再利用されません。",
                "The PV has the reclaim policy Retain, so it keeps its data. It becomes Released, and no PVC binds to it automatically."
            ));
            localized!(
                "アップグレードで PVC {names} を削除{ending}",
                "The upgrade {will_or_can} delete {kind} {names}"
            )
        } else {
            self.steps.push(localized!(
                "回収ポリシーが Delete なら、使用する Pod がなくなった時点でボリュームも削除されます。",
                "With the reclaim policy Delete, the volume is deleted as soon as no pod uses the PVC."
            ));
            localized!(
                "アップグレードで PVC {names} とそのデータを削除{ending}",
                "The upgrade {will_or_can} delete {kind} {names} and everything stored on {pronoun}"
            )
        }
    }
}
