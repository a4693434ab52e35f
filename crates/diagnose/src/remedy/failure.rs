//! Plans for a failing operation: a repair, after which the operation is retried.

use super::{Context, Plan};
use crate::answer::action::{Action, ObjectRef};
use crate::hypothesis::Sign;
use crate::text::say;
use tsunagu_kubectl::message::{Fault, Message, What};
use tsunagu_kubectl::observed::{Observation, PodStatus};
use tsunagu_model::cluster::{Command, Goal, Link, Operation, PodId};

impl Context<'_> {
    /// Proposes the repair of a terminating pod's unmount. Returns `false` unless that is failing.
    pub(super) fn for_stuck_unmount(&self, pod: PodId, plans: &mut Vec<Plan>) -> bool {
        let cause = self.outcome.world.why(pod).pop();
        cause.is_some_and(|link| {
            link.about.operation == Some(Operation::Unmount(pod)) && self.for_failure(&link, plans).is_some()
        })
    }

    pub(super) fn for_failure(&self, link: &Link, plans: &mut Vec<Plan>) -> Option<()> {
        let of = self.outcome.objects(&link.about);
        let failure =
            self.outcome.hypothesis.failure(link.about.operation?).filter(|failure| failure.lasts)?;
        let (operation, node, none) = (failure.operation, &of.node.meta.name, Message::default());
        let message = if let Sign::Message(message, _) = &failure.sign { message } else { &none };
        if let Operation::Provision(claim) = operation
            && let Some(plan) = self.unsupported_access_mode(claim, &message.text)
        {
            plans.push(plan);
            return Some(());
        }
        let sentence = match (operation, message.what, message.fault) {
            _ if let Some((kind, what)) = message.missing_object() => say!(
                "Pod と同じ Namespace に {kind} {what} を作成するか、内容を修正する。その後、Pod は自動的に起動します。",
                "Create or correct {kind} {what} in the pod's namespace. The pod then starts automatically."
            ),
            (_, What::ImageFailed, _) => say!(
                "イメージの名前とタグ、またはレジストリの認証情報を修正する。",
                "Correct the image name and tag, or the registry credentials."
            ),
            (Operation::Schedule(_), What::Unschedulable, _) => {
                say!("スケジューラーが報告している原因を解消する。", "Resolve the reasons that the scheduler reports.")
            }
            (Operation::Start(_), What::Other, _) => {
                say!("コンテナが起動できない原因を修正する。", "Fix the problem that prevents the container from running.")
            }
            (Operation::Schedule(_), ..)
                if of.pod.gates.is_some() || of.pod.status.is(PodStatus::SchedulingGated) =>
            {
                say!(
                    "スケジューリングゲートを設定したコントローラーまたは担当者に、ゲートを削除してもらう。",
                    "Have the controller or person that set the scheduling gate remove it."
                )
            }
            (Operation::Schedule(_), ..) => say!(
                "そのスケジューラーを起動するか、schedulerName を削除して Pod を再作成する。",
                "Start that scheduler, or recreate the pod without schedulerName."
            ),
            _ if let Some(who) = message.get("provisioner") => say!(
                "{who} の外部プロビジョナーをインストールまたは修復し、名前が StorageClass の provisioner と一致していることを確認する。",
                "Install or repair the external provisioner for {who}, and check that its name matches the provisioner field of the StorageClass."
            ),
            (_, What::Unschedulable, _) => {
                say!("ストレージの空き容量を確保するか、容量を追加する。", "Free up or add storage capacity.")
            }
            (Operation::Provision(_), _, Fault::Full) => say!(
                "不要なボリューム(Released の PV)を削除して空き容量を確保するか、クォータを引き上げる。",
                "Free up capacity by deleting volumes that are no longer needed (Released PVs), or raise the storage quota."
            ),
            (Operation::Attach(..) | Operation::Mount(_), _, Fault::DriverMissing) => say!(
                "CSI ドライバーの DaemonSet の Pod が {node} で実行されるようにする(taint と toleration、nodeSelector、Pod のログを確認)。",
                "Get the CSI driver's DaemonSet pod running on {node}. Check the node's taints, and the pod's nodeSelector and logs."
            ),
            (Operation::Attach(..), _, Fault::TooMany) => {
                say!("{node} から不要なボリュームをデタッチする。", "Detach a volume that {node} does not need.")
            }
            _ if let Some(path) = message.get("path") => say!(
                "ノード上に {path} を作成するか、Pod の hostPath を修正する。",
                "Create {path} on the node, or correct the pod's hostPath."
            ),
            (Operation::Unmount(_), ..) => say!(
                "{node} で、マウントを使用中のプロセスを停止する。kubelet がアンマウントを自動的に再試行します。",
                "On {node}, stop the process that keeps the mount busy. The kubelet retries the unmount automatically."
            ),
            (Operation::Detach(_), ..) if message.text.is_empty() => say!(
                "失敗しているアンマウント({node} の kubelet のログを確認)またはデタッチ(VolumeAttachment を確認)を修正する。",
                "Fix the failing unmount (see the kubelet log on {node}) or detach (see the VolumeAttachment)."
            ),
            (Operation::Detach(_), _, Fault::AttachmentDeleted) => say!(
                "CSI ドライバーの external-attacher が実行中かを確認し、デタッチのエラーを修正する。",
                "Check that the CSI driver's external-attacher is running, and fix the detach error."
            ),
            (Operation::Expand(_), ..) => say!(
                "エラーの原因を修正する。ドライバーがオフライン拡張にしか対応していない場合は、Pod を一時的に停止します。",
                "Fix the cause of the error. If the driver supports only offline expansion, stop the pods temporarily."
            ),
            (
                Operation::FinalizePod(_) | Operation::FinalizeClaim(_) | Operation::FinalizeVolume(_),
                What::Other,
                _,
            ) => say!(
                "ファイナライザーを追加したコントローラーを起動または修復する。",
                "Start or repair the controller that added the finalizer."
            ),
            _ => say!(
                "上記のエラーの原因を修正する。操作は自動的に再試行されます。",
                "Fix the cause of the error. The operation is retried automatically."
            ),
        };
        // One repair fixes all failures of the same kind.
        let alike = self
            .outcome
            .hypothesis
            .failures
            .iter()
            .map(|other| other.operation)
            .filter(|other| std::mem::discriminant(other) == std::mem::discriminant(&operation));
        plans.push(Plan::new(sentence, alike.map(Command::Repair).map(Action::manual)));
        match (operation, self.outcome.goal) {
            (Operation::Attach(..), Goal::Pod(pod)) if message.fault == Fault::TooMany => {
                let sentence = say!(
                    "{node} を cordon してから Pod を削除し、別のノードにスケジュールさせる。Pod が起動したら uncordon します。",
                    "Cordon {node} and delete the pod, so that it is scheduled elsewhere. Uncordon the node once the pod runs."
                );
                plans.push(Plan::new(
                    sentence,
                    [Action::Cordon(node.clone()), Action::DeletePod(ObjectRef::of(self.pod(pod)?))],
                ));
            }
            // There is no command: `kubectl drain` would hang on the pod that cannot be unmounted.
            (Operation::Unmount(_), _) => {
                let id = link.about.node?;
                let sentence = say!(
                    "{node} のほかの Pod を移してから、{node} を再起動する。",
                    "Move the other pods off {node}, then reboot it."
                );
                let reboot = [Command::PowerOff(id), Command::Repair(operation), Command::PowerOn(id)];
                plans.push_mut(Plan::new(sentence, reboot.map(Action::manual))).warn(say!(
                    "Pod を強制削除しても、ボリュームはデタッチされません。",
                    "Force deleting the pod does not detach the volume."
                ));
            }
            _ => {}
        }
        Some(())
    }
}
