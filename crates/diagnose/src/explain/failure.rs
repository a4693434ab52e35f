//! An operation that fails. The model knows only which; the reason is in what told of it.

use super::Teller;
use crate::answer::Cause;
use crate::hypothesis::Sign;
use crate::simulation::Objects;
use crate::text::{Text, say};
use tsunagu_kubectl::message::{Fault, Message, Reason, What, reasons, rules_out_storage};
use tsunagu_kubectl::observed::{Fact, Kind, Meta, Observation, Pod, PodStatus, lines, text};
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_model::cluster::{Link, Operation};

impl Teller<'_> {
    /// Tells a link if it is of this kind, and says whether it is.
    pub(super) fn failure(&mut self, link: &Link, of: &Objects) -> bool {
        let Some(failure) =
            link.about.operation.and_then(|operation| self.outcome.hypothesis.failure(operation))
        else {
            return false;
        };
        match (&failure.sign, failure.operation) {
            (Sign::Message(message, at), Operation::Provision(_)) => self.provisioner(message, *at, of),
            (Sign::Message(message, _), _) if message.what == What::Unschedulable => {
                self.filtered_out(message, of.pod.name())
            }
            (Sign::Message(message, at), operation) => self.error(operation, message, *at, of),
            (_, Operation::Schedule(_)) => self.not_scheduled(&of.pod),
            (_, Operation::FinalizePod(_)) => self.finalizer(&of.pod.meta),
            (_, Operation::FinalizeClaim(_)) => self.finalizer(&of.claim.meta),
            (_, Operation::FinalizeVolume(_)) => self.finalizer(&of.volume.meta),
            (_, Operation::Start(_)) => self.containers_fail(&of.pod),
            (_, Operation::Unmount(_)) if self.kind == Kind::Pod && of.pod.name() == self.name => {
                self.unmount_stuck(of)
            }
            _ => self.not_let_go(of),
        }
        true
    }

    /// A full, read-only or unwritable volume crashes a container too, so only some statuses rule out storage.
    fn containers_fail(&mut self, pod: &Pod) {
        let (name, space) = (pod.name(), &self.space);
        let status = pod.status.value().cloned().unwrap_or_else(|| PodStatus::Other("BackOff".into()));
        // Only a container that has run has a log.
        let command = match status {
            PodStatus::CrashLoopBackOff => format!("kubectl logs {name}{space} --previous"),
            PodStatus::InitCrashLoopBackOff | PodStatus::InitError | PodStatus::Error => {
                format!("kubectl logs {name}{space} --all-containers")
            }
            _ => format!("kubectl describe pod {name}{space}"),
        };
        self.see_also(command, say!("コンテナが失敗する理由", "why the container fails"));
        self.because(say!("状態は {status} です。", "Its status is {status}."), &[], &[pod.lines()]);
        let (cause, verdict) = if status.is_image_or_memory_failure() {
            (Cause::NotStorage, say!("ストレージの問題ではありません。", "Storage is not the problem."))
        } else if let Some(&Fact { value: error, line }) = self.evidence.io_error(pod) {
            self.because(
                say!("ログに I/O エラーがあります: {error}", "The logs show an I/O error: {error}"),
                &[],
                &[(line, line)],
            );
            (Cause::Unknown, say!("ボリュームが原因の可能性があります。", "A volume may be the cause."))
        } else {
            (
                Cause::Unknown,
                say!(
                    "ストレージが関係しているかは、この状態だけでは分かりません。",
                    "The status alone does not show whether storage is involved."
                ),
            )
        };
        self.waits(
            cause,
            say!(
                "{name} のコンテナが失敗しています({status})。",
                "A container of {name} is failing ({status})."
            )
            .and(&verdict),
        );
    }

    fn unmount_stuck(&mut self, of: &Objects) {
        let (name, node) = (self.name, of.node.meta.name.as_str());
        self.waits(
            Cause::DetachFailed,
            say!(
                "{name} の削除が完了しません。{node} がボリュームをアンマウントできていないようです。",
                "{name} is stuck terminating, likely because {node} cannot unmount its volume."
            ),
        );
        self.because(say!("コンテナは終了済みです。kubelet はアンマウントが終わるまで Pod を削除せず、エラーは kubelet のログにだけ出ます。",
"Its containers have exited. The kubelet removes a pod only after unmounting its volumes, and reports errors only in its own log."), &[(Kind::Node, node)], &[of.pod.lines()]);
    }

    /// A scale-up says nothing about the cause; the scheduler's reasons do.
    fn scale_up_cause(&mut self, pod: &Pod) -> Cause {
        let seen = self.evidence.seen.pods.get(&pod.meta.namespace, placeholder::as_seen(pod.name()));
        let Some(event) = seen.and_then(|pod| self.evidence.last(pod, &[What::Unschedulable])) else {
            return Cause::Unknown;
        };
        let message = &event.message.text;
        if reasons(message).iter().any(|(reason, ..)| *reason == Reason::VolumePlace) {
            self.because(say!("PV のノードアフィニティと競合しています。新しいノードは PV と同じゾーンに必要です。", "The scheduler reports a volume node affinity conflict. A new node helps only in the zone of the PV."), &[], &[event.lines]);
            return Cause::ZoneConflict;
        }
        if rules_out_storage(message) { Cause::NotStorage } else { Cause::Unknown }
    }

    fn error(&mut self, operation: Operation, message: &Message, at: Lines, of: &Objects) {
        let (name, node, volume, error) =
            (self.name, of.node.meta.name.as_str(), of.volume.meta.name.as_str(), message.error());
        let node = message.get("node").filter(|_| message.fault == Fault::DriverMissing).unwrap_or(node);
        let claim = message.get("claim").unwrap_or(placeholder::CLAIM);
        let (driver_says, node_says) = (
            say!("ドライバーの返事: {error}", "The driver says: {error}"),
            say!("ノードの返事: {error}", "The node says: {error}"),
        );
        // A Secret that a CSI driver needs is part of the storage configuration.
        let from_driver =
            ["kubernetes.io/csi", "rpc error", "MountDevice"].iter().any(|sign| message.text.contains(sign));
        let (cause, sentence, because) = match (operation, message.what, message.fault) {
            _ if let Some((kind, what)) = message.missing_object().filter(|_| !from_driver) => (
                Cause::NotStorage,
                say!(
                    "{name} は {kind} {what} を待っています。ストレージの問題ではありません。",
                    "{name} waits for the {kind} {what}. Storage is not the problem."
                ),
                node_says,
            ),
            (Operation::Mount(_), _, Fault::ClaimDeleted) => (
                Cause::InUseProtection,
                say!(
                    "{name} は、削除中の PVC {claim} を使おうとしています。",
                    "{name} wants the claim {claim}, which is being deleted."
                ),
                node_says,
            ),
            (Operation::Mount(_), _, Fault::ClaimMissing) => (
                Cause::ClaimMissing,
                say!(
                    "{name} は PVC {claim} を待っていますが、そんな PVC はありません。",
                    "{name} waits for the claim {claim}, which does not exist."
                ),
                node_says,
            ),
            (_, What::SandboxFailed, _) => (
                Cause::NotStorage,
                say!(
                    "{name} のサンドボックス(ネットワークなど)を作れません。ストレージの問題ではありません。",
                    "The sandbox of {name}, with its network, cannot be made. Storage is not the problem."
                ),
                node_says,
            ),
            (_, What::ImageFailed, _) => {
                let image = message.get("image").unwrap_or_default();
                (
                    Cause::NotStorage,
                    say!(
                        "{name} はイメージ {image} を待っています。ストレージの問題ではありません。",
                        "{name} waits for the image {image}. Storage is not the problem."
                    ),
                    say!("イメージを取得できません。", "The image cannot be pulled."),
                )
            }
            (_, What::ScaleUp, _) => (
                self.scale_up_cause(&of.pod),
                say!(
                    "{name} は、新しいノードが増えるのを待っています。",
                    "{name} waits for a new node that the autoscaler has asked for."
                ),
                say!("クラスターはノードを増やすことにしました。", "The cluster is being scaled up."),
            ),
            (_, What::ChangingOwner, _) => {
                self.answer.outlook = say!(
                    "ファイルの数だけ時間がかかり、自分で終わります。",
                    "It takes as long as there are files, and ends by itself."
                );
                (
                    Cause::SlowButNormal,
                    say!(
                        "{name} のボリュームでは、すべてのファイルの所有者を変えているところです。",
                        "On a volume of {name}, every file is being given a new owner."
                    ),
                    say!(
                        "fsGroup があると、fsGroupChangePolicy が OnRootMismatch でないかぎり、マウントのたびに変えます。",
                        "With an fsGroup this happens at each mount, unless fsGroupChangePolicy is OnRootMismatch."
                    ),
                )
            }
            (Operation::Attach(..) | Operation::Mount(_), _, Fault::DriverMissing) => {
                let driver = message
                    .get("driver")
                    .map_or(placeholder::DRIVER, |name| name.trim_end_matches(['.', ',', ')', '"']));
                self.see_also(
                    format!("kubectl describe csinode {node}"),
                    say!("ノードに登録されているドライバー", "which drivers the node has"),
                );
                (
                    Cause::DriverMissing,
                    say!(
                        "{name} は、{node} に CSI ドライバー {driver} が現れるのを待っています。",
                        "{name} waits for the CSI driver {driver} to appear on {node}."
                    ),
                    say!(
                        "{driver} は {node} に登録されていません。起動直後のノードでは、1〜2 分は正常です。",
                        "{driver} is not registered on {node}. On a new node, this is normal for a minute or two."
                    ),
                )
            }
            (Operation::Attach(..), _, Fault::TooMany) => (
                Cause::TooManyVolumes,
                say!(
                    "{name} のディスクは {node} につながりません。これ以上ディスクを持てないためです。",
                    "The disk of {name} cannot be attached to {node}, which takes no more disks."
                ),
                say!("クラウドの返事: {error}", "The cloud says: {error}"),
            ),
            (Operation::Attach(..), ..) => (
                Cause::AttachFailed,
                say!(
                    "{name} のディスクを、ストレージが {node} につなげません。",
                    "The storage does not attach the disk of {name} to {node}."
                ),
                driver_says,
            ),
            (_, _, Fault::AttachmentDeleted) => {
                self.see_also(
                    "kubectl describe volumeattachment".into(),
                    say!("切り離しのエラー(Detach Error)", "the error of the detach"),
                );
                (
                    Cause::DetachFailed,
                    say!(
                        "{name} は、切り離しが終わらないディスク {volume} を待っています。",
                        "{name} waits for its disk {volume}, whose detach does not finish."
                    ),
                    say!(
                        "VolumeAttachment は削除中のまま残っています。消えるまで、つなぎ直せません。",
                        "Its VolumeAttachment is stuck in deletion. Until it is gone, the disk cannot be attached anew."
                    ),
                )
            }
            (Operation::Detach(_), ..) if self.kind == Kind::Pv => (
                Cause::DetachFailed,
                say!(
                    "ストレージが {volume} を {node} から外せません。",
                    "The storage cannot detach {volume} from {node}."
                ),
                driver_says,
            ),
            (Operation::Detach(_), ..) => (
                Cause::DetachFailed,
                say!(
                    "{name} のディスクを、ストレージが {node} から外せません。",
                    "The storage cannot detach the disk of {name} from {node}."
                ),
                driver_says,
            ),
            (Operation::Unmount(_), ..) if of.pod.name() == name => (
                Cause::DetachFailed,
                say!(
                    "{name} は、{node} でディスクをアンマウントできず、終われません。",
                    "{name} cannot end, because {node} cannot unmount its disk."
                ),
                node_says,
            ),
            (Operation::Unmount(_), ..) => (
                Cause::DetachFailed,
                say!(
                    "{name} は、{node} が手放さないディスクを待っています。",
                    "{name} waits for a disk that {node} does not let go of."
                ),
                node_says,
            ),
            (Operation::Expand(_), ..) => (
                Cause::Resize,
                say!("PVC {name} を大きくできません。", "The claim {name} cannot grow."),
                driver_says,
            ),
            (Operation::FinalizeVolume(_), ..) => (
                Cause::Finalizer,
                say!("{name} の削除は終わっていません。", "The deletion of {name} has not finished."),
                driver_says,
            ),
            _ => (
                Cause::MountFailed,
                say!(
                    "{name} のボリュームを {node} でマウントできません。",
                    "A volume of {name} cannot be mounted on {node}."
                ),
                node_says,
            ),
        };
        if matches!(operation, Operation::FinalizeVolume(_)) {
            self.see_also(
                "kubectl get volumeattachment".into(),
                say!("ボリュームがまだアタッチされているか", "whether the volume is still attached"),
            );
        }
        self.waits(cause, sentence);
        self.unless(say!(
            "何度も試されますが、原因が直るまで終わりません。",
            "It is tried again and again, but does not end until the cause is repaired."
        ));
        self.because(because, &[(Kind::Pv, volume), (Kind::Node, node)], &[at]);
    }

    fn provisioner(&mut self, message: &Message, at: Lines, of: &Objects) {
        let (name, error, who) =
            (of.claim.name(), message.error(), message.get("provisioner").unwrap_or(placeholder::DRIVER));
        let failed = say!(
            "ストレージが PVC {name} のボリュームを作れません。",
            "The storage cannot make the volume for the claim {name}."
        );
        let (cause, sentence, because) = match message.what {
            What::Provisioning => (
                Cause::SlowButNormal,
                say!(
                    "PVC {name} のボリュームは、作られているところです。",
                    "The volume for the claim {name} is being made."
                ),
                say!(
                    "プロビジョナーが始めていて、失敗は伝えられていません。",
                    "The provisioner has begun, and nothing tells of a failure."
                ),
            ),
            What::ProvisionerAsked if self.answer.ends == crate::simulation::Ends::Never => {
                self.see_also(
                    "kubectl get pods -A".into(),
                    say!("{who} の Pod が動いているか", "whether the pod of {who} runs"),
                );
                (
                    Cause::ProvisionerSilent,
                    say!(
                        "PVC {name} は、{who} がボリュームを作るのを待っていますが、{who} は応えていません。",
                        "The claim {name} waits for {who} to make its volume, but {who} does not answer."
                    ),
                    say!(
                        "頼まれた {who} からのイベントが 1 つもありません。",
                        "There is not one event of {who}, which was asked."
                    ),
                )
            }
            What::ProvisionerAsked => (
                Cause::ProvisionerSilent,
                say!(
                    "PVC {name} は、{who} がボリュームを作るのを待っています。",
                    "The claim {name} waits for {who} to make its volume."
                ),
                say!("{who} からのイベントはまだありません。", "There is no event of {who} yet."),
            ),
            What::Unschedulable => (
                Cause::ProvisioningFailed,
                failed,
                say!(
                    "どのノードのストレージにも、十分な空きがありません。",
                    "The storage of no node has enough room."
                ),
            ),
            _ => {
                self.unless(say!("5 分以内の間隔で試されますが、原因が直るまで終わりません。", "It is tried again at least every 5 minutes, but does not end until the cause is repaired."));
                (
                    Cause::ProvisioningFailed,
                    failed,
                    say!("ドライバーの返事: {error}", "The driver says: {error}"),
                )
            }
        };
        self.claim_waits(name, cause, sentence);
        self.because(because, &[(Kind::StorageClass, text(&of.claim.class).unwrap_or_default())], &[at]);
    }

    /// By a filter of the scheduler that the model does not have.
    fn filtered_out(&mut self, message: &Message, name: &str) {
        self.scheduler_says(name);
        match reasons(&message.text).into_iter().map(|(reason, ..)| reason).find(|reason| reason.unmodelled())
        {
            Some(Reason::DriverMissing) => self.waits(
                Cause::DriverMissing,
                say!(
                    "{name} は、CSI ドライバーのあるノードを待っています。",
                    "{name} waits for a node that has its CSI driver."
                ),
            ),
            Some(Reason::NotOwner) => self.waits(
                Cause::ClaimMissing,
                say!(
                    "{name} の一時ボリュームの名前を、別の PVC が使っています。",
                    "Another claim has the name that the ephemeral volume of {name} needs."
                ),
            ),
            _ => self.waits(
                Cause::HeldByRunningPod,
                say!(
                    "{name} は、ほかの Pod が使っているディスクを待っています。",
                    "{name} waits for a disk that other pods are using."
                ),
            ),
        }
    }

    fn not_scheduled(&mut self, pod: &Pod) {
        let name = pod.name();
        let gate = pod.gates.as_ref().map(|gates| gates.value.join(", ")).filter(|gates| !gates.is_empty());
        let manifest = format!("kubectl get pod {name}{} -o yaml", self.space);
        let (sentence, because, at): (Text, Text, Lines) = if let Some(node) = text(&pod.nominated) {
            self.waits(
                Cause::SlowButNormal,
                say!(
                    "{name} は、{node} で優先度の低い Pod が場所を空けるのを待っています。",
                    "{name} waits for pods with lower priority to leave {node}."
                ),
            );
            return self.because(
                say!("{node} は {name} のために空けられています。", "{node} is being cleared for {name}."),
                &[(Kind::Node, node)],
                &[lines(&pod.nominated)],
            );
        } else if let Some(gate) = gate {
            (
                say!(
                    "{name} は、ゲート {gate} が外されるのを待っています。ストレージの問題ではありません。",
                    "{name} waits for its scheduling gate {gate} to be removed. Storage is not the problem."
                ),
                say!(
                    "ゲートがある間、スケジューラーはこの Pod を見ません。",
                    "While it has a gate, no scheduler looks at it."
                ),
                lines(&pod.gates),
            )
        } else if pod.status.is(PodStatus::SchedulingGated) {
            self.see_also(
                manifest,
                say!("どのゲートか(spec.schedulingGates)", "which gate it is (spec.schedulingGates)"),
            );
            (
                say!(
                    "{name} は、スケジューリングのゲートが外されるのを待っています。ストレージの問題ではありません。",
                    "{name} waits for a scheduling gate to be removed. Storage is not the problem."
                ),
                say!("状態は SchedulingGated です。", "Its status is SchedulingGated."),
                pod.lines(),
            )
        } else if let Some(by) = pod.other_scheduler() {
            (
                say!(
                    "{name} は、スケジューラー {by} を待っています。ストレージの問題ではありません。",
                    "{name} waits for the scheduler {by}. Storage is not the problem."
                ),
                say!(
                    "{by} はこの Pod をまだ見ていません。動いていないようです。",
                    "{by} has not looked at this pod: it does not seem to run."
                ),
                lines(&pod.scheduler),
            )
        } else {
            self.see_also(
                manifest,
                say!(
                    "どのスケジューラーを待つか(spec.schedulerName)",
                    "for which scheduler it waits (spec.schedulerName)"
                ),
            );
            (
                say!(
                    "{name} を見たスケジューラーがありません。ストレージの問題ではありません。",
                    "No scheduler has looked at {name}. Storage is not the problem."
                ),
                say!(
                    "PodScheduled の条件も、スケジューラーのイベントもありません。",
                    "It has neither the condition PodScheduled nor an event of a scheduler."
                ),
                pod.lines(),
            )
        };
        self.waits(Cause::NotStorage, sentence);
        self.because(because, &[], &[at]);
    }

    fn finalizer(&mut self, meta: &Meta) {
        let name = &meta.name;
        let sentence = match meta.foreign_finalizers() {
            Some(who) => say!(
                "{name} の削除は、ファイナライザー {who} を待っています。",
                "The deletion of {name} waits for its finalizer {who}."
            ),
            None => say!("{name} の削除は終わっていません。", "The deletion of {name} has not finished."),
        };
        self.waits(Cause::Finalizer, sentence);
        self.because(
            say!(
                "ファイナライザーを付けたコントローラーが外すまで消えません。",
                "It goes only when the controller that set the finalizer removes it."
            ),
            &[],
            &[(meta.line, meta.line), lines(&meta.finalizers)],
        );
    }

    /// A node that answers has had a disk for too long.
    fn not_let_go(&mut self, of: &Objects) {
        let (name, node) = (self.name, of.node.meta.name.as_str());
        self.see_also(
            "kubectl describe volumeattachment".into(),
            say!("外せない理由(Detach Error)", "why it cannot be detached (Detach Error)"),
        );
        if self.kind == Kind::Pv {
            let all = self.evidence.index.attachments(name).iter();
            let (nodes, at): (Vec<_>, Vec<_>) =
                all.filter_map(|one| Some(((Kind::Node, text(&one.node)?), lines(&one.attached)))).unzip();
            self.waits(
                Cause::DetachFailed,
                say!(
                    "{name} は別のノードで使われていますが、{node} からも外れていません。",
                    "{name} is used on another node, but has not been detached from {node} either."
                ),
            );
            return self.because(
                say!(
                    "ReadWriteOnce のディスクが 2 つのノードにつながっています。",
                    "A ReadWriteOnce disk is attached to two nodes."
                ),
                &nodes,
                &at,
            );
        }
        self.waits(
            Cause::DetachFailed,
            say!(
                "{name} は、{node} が手放さないディスクを待っています。",
                "{name} waits for a disk that {node} does not let go of."
            ),
        );
        self.unless(say!("正常ならもう外れている時間です。切り離しに何分もかかるストレージでないかぎり、このままでは終わりません。", "A healthy detach would be over by now. Unless your storage takes minutes for one, this does not end by itself."));
        let mut pods = self.outcome.hypothesis.cluster.pods.iter();
        if let Some(last) =
            pods.find(|pod| pod.on() == Some(node) && (pod.finished() || pod.meta.deleted.is_some()))
        {
            let other = last.name();
            self.because(
                say!(
                    "{other} は終わるだけの時間が過ぎましたが、ディスクはまだ外れません。",
                    "{other} has had its time to end, but the disk has not left."
                ),
                &[(Kind::Pod, other)],
                &[last.lines()],
            );
        }
        if of.node.ready() {
            self.because(
                say!(
                    "{node} は Ready なので、強制的には外されません。",
                    "{node} is Ready, so nothing is ever detached from it by force."
                ),
                &[(Kind::Node, node)],
                &[lines(&of.node.status)],
            );
        }
    }
}
