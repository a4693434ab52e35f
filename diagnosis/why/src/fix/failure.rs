//! Fixes for a failing operation: the user removes the cause, and Kubernetes retries.

use super::{Context, Plan};
use crate::diagnostic::action::Action;
use crate::diagnostic::plan::PlannedStep;
use crate::evidence::KnownError;
use crate::hypothesis::Symptom;
use crate::simulation::Objects;
use crate::text::localized;
use tsunagu_catalog::Action::RecreatePvc;
use tsunagu_catalog::Rule;
use tsunagu_convert::ObjectRef;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Blocker, Command, Goal, Operation, PodId};
use tsunagu_parser::message::{Fault, FilterReason, Message, MessageKind};
use tsunagu_parser::observed::{Observation, PodStatus};

/// Terms in an expansion error that suggest that the driver cannot expand an attached volume.
const OFFLINE_EXPANSION_TERMS: [&str; 6] = [
    "online",
    "offline",
    "in use",
    "in-use",
    "attached",
    "published",
];

impl Context<'_> {
    /// Proposes fixes for a terminating pod whose volume fails to unmount. Returns `false` for any
    /// other pod.
    pub(super) fn propose_for_stuck_unmount(&self, pod: PodId, plans: &mut Vec<Plan>) -> bool {
        let Some(root_cause) = self.outcome.world.pod_blockers(pod).pop() else {
            return false;
        };
        root_cause.refs.operation == Some(Operation::Unmount(pod))
            && self.propose_for_failure(&root_cause, plans)
    }

    /// Appends the fixes for a persistently failing operation to `plans`. Returns `false` if
    /// `blocker` does not refer to such an operation.
    pub(super) fn propose_for_failure(&self, blocker: &Blocker, plans: &mut Vec<Plan>) -> bool {
        let Some(failure) = self
            .outcome
            .failure(blocker)
            .filter(|failure| failure.persistent)
        else {
            return false;
        };
        let objects = self.outcome.objects(&blocker.refs);
        let operation = failure.operation;
        let empty = Message::default();
        let message = if let Symptom::Message(message, _) = &failure.symptom {
            message
        } else {
            &empty
        };
        if let Operation::Provision(claim) = operation
            && let Some(plan) = self.replace_unsupported_class(claim, &message.text)
        {
            plans.push(plan);
            return true;
        }

        let rule = failure.known_error.as_ref().map(KnownError::rule);
        let description = match rule {
            // The rule's steps replace this text, unless the plan is appended to another one.
            Some(rule @ Rule { id, .. }) => rule.summary.clone().and(&localized!(
                "その対処は、もう一度診断すると表示されます({id})。",
                "To get the steps for that error ({id}), run the diagnosis again."
            )),
            None => repair_instruction(operation, message, &objects),
        };
        // Assume that all failing operations of the same kind, such as all mounts, have the same
        // cause, so that one fix resolves them all.
        let same_kind = self
            .outcome
            .hypothesis
            .failures
            .iter()
            .map(|other| other.operation)
            .filter(|other| std::mem::discriminant(other) == std::mem::discriminant(&operation));
        let mut repair = Plan::new(
            description,
            same_kind.map(Command::Repair).map(Action::manual),
        );
        repair.rule = rule;
        repair
            .steps
            .extend(self.implied_recreation(operation, rule));
        plans.push(repair);
        // The rules for a volume limit already move the pod.
        if rule.is_none() || message.fault != Fault::VolumeLimit {
            let node = &objects.node.meta.name;
            plans.extend(self.failure_workaround(blocker, message.fault, node));
        }
        true
    }

    /// Returns the steps that take the selector off a PVC, if the fix of a rule recreates that. The
    /// simulator rejects a selector by itself, so the PVC would otherwise be recreated twice.
    fn implied_recreation(&self, operation: Operation, rule: Option<&Rule>) -> Vec<PlannedStep> {
        let recreates = rule.is_some_and(|it| it.fix.by_hand.contains(&RecreatePvc));
        let claim = match operation {
            Operation::Provision(id) if recreates => self.claim(id),
            _ => None,
        };
        let plan = claim.filter(|it| it.has_selector());
        let plan = plan.and_then(|claim| self.reprovision(claim, None, Text::default()));
        Vec::from_iter(
            plan.iter()
                .flat_map(Plan::actions)
                .map(PlannedStep::implied),
        )
    }

    /// Returns a plan that works around a failing operation, by moving the pod off a node that has
    /// reached its volume limit or by rebooting a node that cannot unmount a volume.
    fn failure_workaround(&self, blocker: &Blocker, fault: Fault, node: &str) -> Option<Plan> {
        let operation = blocker.refs.operation?;
        match (operation, self.outcome.goal) {
            (Operation::Attach(..), Goal::Pod(pod)) if fault == Fault::VolumeLimit => {
                let description = localized!(
                    "{node} を cordon してから Pod を削除し、別のノードにスケジュールさせます。Pod が起動したら uncordon します。",
                    "Cordon {node} and delete the pod so that it is scheduled on another node. Uncordon the node once the pod is running."
                );
                Some(Plan::new(
                    description,
                    [
                        Action::Cordon(node.into()),
                        Action::DeletePod(ObjectRef::from_object(self.pod(pod)?)),
                    ],
                ))
            }
            // Suggest no command: `kubectl drain` would hang on the pod whose unmount is failing.
            (Operation::Unmount(_), _) => {
                let id = blocker.refs.node?;
                let description = localized!(
                    "{node} のほかの Pod を移してから、{node} を再起動します。Pod を強制削除しても、ボリュームはデタッチされません。",
                    "Move the other pods off {node}, then reboot it. Force deleting the pod does not detach the volume."
                );
                let reboot = [
                    Command::PowerOff(id),
                    Command::Repair(operation),
                    Command::PowerOn(id),
                ];
                Some(Plan::new(description, reboot.map(Action::manual)))
            }
            _ => None,
        }
    }
}

/// Returns the instruction that removes the cause of a failing operation.
fn repair_instruction(operation: Operation, message: &Message, objects: &Objects) -> Text {
    let node = &objects.node.meta.name;
    let text = message.text.to_ascii_lowercase();
    let mentions = |terms: &[&str]| terms.iter().any(|term| text.contains(term));
    let has_image_status = objects
        .pod
        .status
        .value()
        .is_some_and(PodStatus::is_image_failure);
    let cannot_pull_image = message.kind == MessageKind::ImageFailed
        || (matches!(operation, Operation::Start(_)) && has_image_status);
    let is_driver_missing = message.reports(FilterReason::DriverMissing);
    match (operation, message.kind, message.fault) {
        _ if let Some((kind, key)) = message.missing_key() => localized!(
            "{kind} にキー {key} を追加するか、Pod が参照するキーを修正します。",
            "Add key {key} to the {kind}, or correct the key that the pod references."
        ),
        _ if let Some((kind, object_name)) = message.missing_object()
            && message.text.contains("not found") =>
        {
            localized!(
                "Pod と同じ Namespace に {kind} {object_name} を作成するか、Pod が参照する名前を修正します。cert-manager や Job が作成するはずのものであれば、そちらをインストールまたは修正します。",
                "Create {kind} {object_name} in the pod's namespace, or correct its name in the pod. If cert-manager or a Job should create it, install or fix that instead."
            )
        }
        _ if let Some((kind, object_name)) = message.missing_object() => localized!(
            "Pod と同じ Namespace に {kind} {object_name} を作成するか、内容を修正します。",
            "Create {kind} {object_name} in the pod's namespace, or fix its contents."
        ),
        (Operation::Mount(_), _, Fault::ClaimDeleted) => localized!(
            "データが必要であれば、まず PVC にバインドされている PV の回収ポリシーを Retain にします。PVC の削除は、この Pod を含め、それを使う Pod がある間は完了しないため、Pod を削除するか、ワークロードを 0 にスケールします。その後、PVC を再作成して、同じ PV に再バインドします。",
            "If you need the data, first set the reclaim policy of the PV that is bound to the PVC to Retain. The PVC's deletion cannot complete while this or any other pod uses it, so delete those pods or scale their workloads to zero. After that, recreate the PVC and rebind it to the same PV."
        ),
        (Operation::Mount(_), _, Fault::ClaimMissing) => localized!(
            "Pod と同じ Namespace に PVC を作成します。名前が誤っている場合は、Pod のマニフェストまたはテンプレートの claimName を修正して、Pod を再作成します。",
            "Create the PVC in the pod's namespace. If its name is wrong, correct claimName in the pod's manifest or template, and recreate the pod."
        ),
        (_, MessageKind::SandboxFailed, _) => localized!(
            "{node} で、kubelet、コンテナランタイム、ネットワークプラグインのログから元のエラーを調べます。",
            "On {node}, find the underlying error in the logs of the kubelet, the container runtime and the network plugin."
        ),
        _ if cannot_pull_image => localized!(
            "イメージの名前とタグ、またはレジストリの認証情報を修正します。",
            "Correct the image name and tag, or the registry credentials."
        ),
        (Operation::Schedule(_), MessageKind::Unschedulable, _) if is_driver_missing => localized!(
            "CSI ドライバーをインストールし、Pod をスケジュールできるノードでそのノードプラグインが実行されるようにします。",
            "Install the CSI driver, and make sure that its node plugin runs on the nodes where the pod can be scheduled."
        ),
        (Operation::Schedule(_), MessageKind::Unschedulable, _) => {
            localized!(
                "スケジューラーが報告している原因を解消します。",
                "Fix the problems that the scheduler reports."
            )
        }
        (Operation::Start(_), MessageKind::Other, _) => {
            localized!(
                "コンテナのログと Pod のイベントでエラーを調べます。対処は、その内容によって異なります。",
                "Check the container's logs and the pod's events for the error. The fix depends on what they show."
            )
        }
        (Operation::Schedule(_), ..)
            if objects.pod.gates.is_some() || objects.pod.status.is(PodStatus::SchedulingGated) =>
        {
            localized!(
                "スケジューリングゲートを設定したコントローラーまたは担当者に、ゲートを削除してもらいます。",
                "Ask the owner of the scheduling gate to remove it."
            )
        }
        (Operation::Schedule(_), ..) => localized!(
            "Pod のスケジューラーが実行されていることを確認します。spec.schedulerName のスケジューラーがインストールされていない場合は、このフィールドを削除して Pod を再作成します。",
            "Make sure that the pod's scheduler is running. If spec.schedulerName names a scheduler that is not installed, recreate the pod without that field."
        ),
        _ if let Some(provisioner) = message.get("provisioner") => localized!(
            "外部プロビジョナー {provisioner} をインストールまたは修復し、名前が StorageClass の provisioner と一致していることを確認します。",
            "Install or fix the external provisioner {provisioner}, and check that its name matches the provisioner field of the StorageClass."
        ),
        (_, MessageKind::Unschedulable, _) => {
            localized!(
                "ストレージの空き容量を確保するか、容量を追加します。空きがある場合は、ドライバーがこの StorageClass の CSIStorageCapacity を公開しているか確認します。",
                "Free up or add storage capacity. If there is enough, check that the driver publishes CSIStorageCapacity objects for this StorageClass."
            )
        }
        (Operation::Provision(_), _, Fault::InsufficientCapacity) => localized!(
            "Released の PV のうちデータが不要なものを削除して空き容量を確保するか、クォータや容量の上限を引き上げます。",
            "Free up capacity by deleting Released PVs whose data is no longer needed, or raise the quota or capacity limit."
        ),
        (Operation::Attach(..) | Operation::Mount(_), _, Fault::DriverMissing) => localized!(
            "CSI ドライバーの DaemonSet の Pod が {node} で実行されるようにします(taint と toleration、nodeSelector、Pod のログを確認)。",
            "Make sure that the CSI driver's DaemonSet pod runs on {node}. Check the node's taints, and the pod's nodeSelector and logs."
        ),
        (Operation::Attach(..), _, Fault::VolumeLimit) => {
            localized!(
                "{node} から不要なボリュームをデタッチします。",
                "Detach an unneeded volume from {node}."
            )
        }
        _ if let Some(path) = message.get("path")
            && !mentions(&["hostpath"]) =>
        {
            localized!(
                "ノード上に {path} を作成するか、正しいパスで PV を再作成します。",
                "Create {path} on the node, or recreate the PV with the correct path."
            )
        }
        _ if let Some(path) = message.get("path") => localized!(
            "ノード上に {path} を作成するか、Pod の hostPath を修正します。",
            "Create {path} on the node, or correct the pod's hostPath."
        ),
        (Operation::Unmount(_), ..) => localized!(
            "{node} の kubelet のログでアンマウントのエラーを調べます。マウントポイントが使用中であれば、使用しているプロセスを停止します。",
            "On {node}, find the unmount error in the kubelet log. If the mount point is busy, stop the process that is using it."
        ),
        (Operation::Detach(_), ..) if message.text.is_empty() => localized!(
            "失敗しているアンマウント({node} の kubelet のログを確認)またはデタッチ(VolumeAttachment を確認)を修正します。",
            "Fix the error that prevents the volume from being unmounted (see the kubelet log on {node}) or detached (see the VolumeAttachment)."
        ),
        (Operation::Detach(_), _, Fault::AttachmentDeleted) => localized!(
            "CSI ドライバーの external-attacher が実行中かを確認し、デタッチのエラーを修正します。",
            "Check that the CSI driver's external-attacher is running, and fix the detach error."
        ),
        (Operation::Expand(_), ..) if mentions(&["too large", "outofrange"]) => localized!(
            "PVC のストレージ要求を、ストレージが対応していて現在の容量より大きいサイズに変更します。要求を下げるには、RecoverVolumeExpansionFailure 機能(Kubernetes v1.32 以降はデフォルトで有効)が必要です。",
            "Change the PVC's storage request to a size that the storage system supports and that is larger than the current capacity. Lowering a request requires the RecoverVolumeExpansionFailure feature, which is enabled by default in Kubernetes v1.32 and later."
        ),
        (Operation::Expand(_), ..) if mentions(&OFFLINE_EXPANSION_TERMS) => {
            localized!(
                "ドライバーがオフライン拡張にしか対応していない場合は、拡張が終わるまで PVC を使う Pod を停止します。",
                "If the driver supports only offline expansion, stop the pods that use the PVC until the volume has been expanded."
            )
        }
        (
            Operation::FinalizePod(_) | Operation::FinalizeClaim(_) | Operation::FinalizeVolume(_),
            MessageKind::Other,
            _,
        ) => localized!(
            "ファイナライザーを追加したコントローラーを起動または修復します。",
            "Start or fix the controller that added the finalizer."
        ),
        (Operation::Mount(_) | Operation::Start(_), ..) => localized!(
            "{node} の kubelet のログでエラーの詳細を調べます。CSI ドライバーのボリュームであれば、そのノードプラグインのログも確認し、ドライバーの issue でエラーを検索します。",
            "On {node}, check the kubelet log for details. If the volume uses a CSI driver, also check the log of its node plugin, and search the driver's issue tracker for the error."
        ),
        _ => localized!(
            "ストレージドライバーのコントローラーのログで詳細を調べ、ドライバーの issue でエラーを検索します。",
            "Check the logs of the storage driver's controller for details, and search the driver's issue tracker for the error."
        ),
    }
}
