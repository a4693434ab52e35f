//! Against an operation that fails: a repair, after which it is tried again.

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
                "同じ Namespace に {kind} {what} を作るか、直す。Pod はその後、自分で起動します。",
                "Create or correct the {kind} {what} in the pod's namespace. The pod then starts by itself."
            ),
            (_, What::ImageFailed, _) => say!(
                "イメージの名前とタグ、レジストリの認証を直す。",
                "Correct the image's name and tag, or the registry's credentials."
            ),
            (Operation::Schedule(_), What::Unschedulable, _) => {
                say!("スケジューラーが挙げている理由を取り除く。", "Remove what the scheduler objects to.")
            }
            (Operation::Start(_), What::Other, _) => {
                say!("コンテナが動かない原因を直す。", "Repair what keeps the container from running.")
            }
            (Operation::Schedule(_), ..)
                if of.pod.gates.is_some() || of.pod.status.is(PodStatus::SchedulingGated) =>
            {
                say!(
                    "ゲートを付けた側(コントローラーや人)に外してもらう。",
                    "Let whoever set the gate remove it: a controller or a person."
                )
            }
            (Operation::Schedule(_), ..) => say!(
                "そのスケジューラーを動かすか、schedulerName を消して Pod を作り直す。",
                "Start that scheduler, or make the pod anew without schedulerName."
            ),
            _ if let Some(who) = message.get("provisioner") => say!(
                "{who} の Pod を入れるか、直す。名前がクラスの provisioner と同じか確かめる。",
                "Install or repair the pod of {who}, and check that its name is the class's provisioner."
            ),
            (_, What::Unschedulable, _) => {
                say!("ストレージを空けるか、増やす。", "Free some storage, or add some.")
            }
            (Operation::Provision(_), _, Fault::Full) => say!(
                "空きを作る: 使っていないボリューム(Released)を消すか、上限を上げる。",
                "Make room: delete volumes that nobody needs (status Released), or raise the limit."
            ),
            (Operation::Attach(..) | Operation::Mount(_), _, Fault::DriverMissing) => say!(
                "ドライバーの DaemonSet の Pod を {node} で動かす(テイント、nodeSelector、Pod のログを見る)。",
                "Get the driver's DaemonSet pod to run on {node}: look at taints, its node selector, its log."
            ),
            (Operation::Attach(..), _, Fault::TooMany) => {
                say!("{node} から、要らないディスクを外す。", "Detach a disk that {node} does not need.")
            }
            _ if let Some(path) = message.get("path") => say!(
                "ノードに {path} を作るか、Pod の hostPath を直す。",
                "Create {path} on the node, or correct the pod's hostPath."
            ),
            (Operation::Unmount(_), ..) => say!(
                "{node} で、マウントを使っているプロセスを終わらせる。アンマウントはそのあと自分で進みます。",
                "On {node}, end the process that keeps the mount busy. The unmount is tried again by itself."
            ),
            (Operation::Detach(_), ..) if message.text.is_empty() => say!(
                "{node} の kubelet のログでアンマウントの、VolumeAttachment で切り離しのエラーを見て直す。",
                "Repair what fails: the unmount (see the kubelet's log on {node}) or the detach (see the VolumeAttachment)."
            ),
            (Operation::Detach(_), _, Fault::AttachmentDeleted) => say!(
                "ドライバーの attacher が動いているか、切り離しのエラーが何かを見て直す。",
                "See whether the driver's attacher runs and why the detach fails, and repair that."
            ),
            (Operation::Expand(_), ..) => say!(
                "エラーの原因を直す。使用中に大きくできないドライバーなら、Pod をいったん止めます。",
                "Repair what the error names. If the driver grows only what is not in use, stop the pods for a while."
            ),
            (
                Operation::FinalizePod(_) | Operation::FinalizeClaim(_) | Operation::FinalizeVolume(_),
                What::Other,
                _,
            ) => say!(
                "ファイナライザーを付けたコントローラーを動かすか、直す。",
                "Start or repair the controller that set the finalizer."
            ),
            _ => say!(
                "上のエラーの原因を直す。次の試みは自分で始まります。",
                "Repair what the error names. The next try comes by itself."
            ),
        };
        // One repair ends all that fails alike.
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
