//! The standard sentences of the steps.

use super::{Script, namespace_flag};
use crate::diagnostic::action::{Action, Manifest};
use crate::diagnostic::plan::PlannedStep;
use crate::text::localized;
use tsunagu_convert::shell::safe_name;
use tsunagu_convert::text::{format_kind, list_names};
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_effects::Unobserved;
use tsunagu_i18n::Text;
use tsunagu_parser::observed::Observation;
use tsunagu_parser::unnamed::is_unnamed;

impl Script<'_> {
    /// Returns the standard sentence for actions of one kind, if they have one.
    pub(super) fn sentence(&self, group: &[PlannedStep]) -> Option<Text> {
        let action = group[0].action.inner();
        let Text { ja, en } = self.list_targets(group);
        let volumes = if group.len() == 1 { "PV" } else { "PVs" };
        Some(match action {
            Action::Review(unobserved) => self.review(unobserved)?.0,
            Action::RetainVolume(VolumeRef { name, claim })
                if group.len() == 1 && is_unnamed(&claim.name) =>
            {
                localized!(
                    "データを残すため、PV {name} を Retain にします。",
                    "To keep the data, set PV {name} to Retain."
                )
            }
            Action::RetainVolume(_) => localized!(
                "データを残すため、{ja} の PV を Retain にします。",
                "To keep the data, set the {volumes} of {en} to Retain."
            ),
            Action::ReserveVolume(_) => localized!(
                "{ja} が再作成されたときに同じデータを使えるよう、PV を予約します。",
                "Reserve the {volumes}, so that {en} can be recreated with the same data."
            ),
            Action::ReclaimVolume(volume) => {
                let phase = self.phase(volume);
                localized!(
                    "以前のデータを {ja} に戻すため、{phase} の PV の claimRef から古い UID を削除します。",
                    "To return the earlier data to {en}, remove the stale claimRef UID from the {phase} {volumes}."
                )
            }
            Action::RetainClaims(_) => localized!(
                "スケールダウンで PVC が削除されないよう、{ja} の whenScaled を Retain にします。",
                "Set whenScaled of {en} to Retain. With Delete, scaling down deletes its PVCs."
            ),
            Action::CheckDriver { driver, object } => localized!(
                "この対処に必要な {driver} の操作が、{object} で失敗しています。ほかのボリュームにも影響するエラーであれば、先に解消します。",
                "This fix needs an operation of {driver} that is failing for {object}. If that error can affect other volumes, fix it first."
            ),
            Action::FindUsers(_) => localized!(
                "{ja} の Used By にほかの Pod があれば、PVC が Lost のまま残らないよう、それも削除します。",
                "Any other pod under Used By of {en} has to be deleted too, or the PVC stays Lost."
            ),
            Action::CheckPending(_) => localized!(
                "データを削除してしまわないよう、{ja} が Pending のままであることを確認します。失敗したら中止します。",
                "To avoid deleting data, check that nothing has been bound to {en}. Stop if this fails."
            ),
            Action::CheckBound(_) => localized!(
                "別のデータを削除してしまわないよう、{ja} の PV が変わっていないことを確認します。失敗したら中止します。",
                "To avoid deleting the wrong data, check that {en} still has the same PV. Stop if this fails."
            ),
            Action::Save(_) => localized!(
                "{ja} のマニフェストを保存します。",
                "Save the manifest of {en}."
            ),
            Action::Validate(_) => localized!(
                "削除した後に再作成できるよう、API サーバーがこのマニフェストを受け付けるか確認します。AlreadyExists とクォータ以外のエラーが出たら中止します。",
                "Test the manifest, so that the object can be recreated once it is deleted. Stop if the error is not AlreadyExists or an exceeded quota."
            ),
            Action::Create(Manifest::Pod(pod, _)) if !self.is_bare(pod) => localized!(
                "コントローラーが再作成しない場合は、{ja} を再作成します。",
                "Recreate {en}, unless a controller does so."
            ),
            Action::Create(_) => localized!("{ja} を再作成します。", "Recreate {en}."),
            Action::DeleteClaim(_) | Action::DeletePod(_) => {
                localized!("{ja} を削除します。", "Delete {en}.")
            }
            Action::AwaitReady(..) => localized!(
                "{ja} が Ready になるまで待ちます。",
                "Wait until {en} is Ready."
            ),
            Action::ScaleBack(_) => localized!(
                "ボリュームが空いたら、{ja} を元のレプリカ数に戻します。",
                "Once the volume is free again, scale {en} back up."
            ),
            Action::PinAutoscaler(..) => localized!(
                "レプリカが再び増えないよう、{ja} を制限します。",
                "Limit {en}, which would add replicas again."
            ),
            Action::Cordon(node) => localized!("{node} を cordon します。", "Cordon {node}."),
            Action::TryRestart(node) => localized!(
                "{node} を再起動できる場合は再起動し、次の 2 つの手順を飛ばします。",
                "If {node} can be restarted, restart it and skip the next two steps."
            ),
            _ => return None,
        })
    }

    /// Returns whether the input shows that a pod has no controller.
    fn is_bare(&self, pod: &ObjectRef) -> bool {
        let pod = self.input.pods.get(&pod.namespace, &pod.name);
        pod.is_some_and(|pod| pod.owner.value() == Some(&None))
    }

    /// Lists the objects of a group, as in `PVC a` or `PVCs a and other/b`.
    pub(super) fn list_targets(&self, group: &[PlannedStep]) -> Text {
        let objects = || group.iter().filter_map(|step| step.action.target());
        let mut names = Vec::from_iter(objects().map(|it| it.name_from(self.namespace)));
        names.sort();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let kind = objects().next().map_or("", |first| format_kind(first.kind));
        let plural = if names.len() == 1 { "" } else { "s" };
        let Text { ja, en } = list_names(names);
        localized!("{kind} {ja}", "{kind}{plural} {en}")
    }

    /// Returns the instruction and the arguments of the one command that shows what the input does
    /// not. Returns `None` if nothing is missing.
    pub(super) fn review(&self, unobserved: &Unobserved) -> Option<(Text, Option<String>)> {
        let deletions = match self.input.is_empty() {
            true => localized!(
                "Terminating の PVC や PV がないか確認します。あれば、先に tsunagu why で診断します。",
                "Look for Terminating PVCs or PVs. If there are any, run \"tsunagu why\" first."
            ),
            false => localized!(
                "この対処でデータが削除されないよう、入力にない Terminating の PVC や PV がないか確認します。あれば、入力に加えて診断し直します。",
                "This fix could destroy Terminating PVCs or PVs. Add any that your input lacks, and rerun."
            ),
        };
        let released = unobserved.released.then(|| {
            localized!(
                "データのある PV があれば、空のボリュームの代わりにそれを使います。",
                "If a PV has your data, use it instead."
            )
        });
        let status = unobserved.namespace_status.as_ref();
        let terminating = status.map(|_| localized!(
            "Namespace が Terminating であれば、データを残すために、先にその PV を Retain にします。",
            "If the namespace is Terminating, set its PVs to Retain first to keep their data."
        ));
        let namespace = unobserved.namespace.as_ref();
        let deletions = (unobserved.all_namespaces || namespace.is_some()).then_some(deletions);
        let sentences = [deletions, released, terminating].into_iter().flatten();
        let instruction = sentences.reduce(|all, next| all.and(&next))?;
        let arguments = match (namespace, status) {
            _ if unobserved.all_namespaces => Some("get pvc,pv -A".into()),
            (Some(name), None) => namespace_flag(name).map(|flag| format!("get pvc,pv{flag}")),
            (Some(name), Some(_)) => {
                namespace_flag(name).map(|flag| format!("get pvc,pv,namespaces{flag}"))
            }
            (None, Some(_)) if unobserved.released => Some("get pv,namespaces".into()),
            (None, Some(name)) => safe_name(name).map(|name| format!("get namespace {name}")),
            (None, None) => Some("get pv".into()),
        };
        Some((instruction, arguments))
    }
}
