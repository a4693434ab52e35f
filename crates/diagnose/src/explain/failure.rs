//! Explains a failing operation. The model only knows which operation fails; the reason comes from
//! the message that reported it.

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
    /// Appends the explanation of a failed operation. Returns `false` if `blocker` is not one.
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
        self.because(say!("ステータスは {status} です。", "Its status is {status}."), &[], &[pod.lines()]);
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
                    "ストレージが関係しているかは、このステータスだけでは分かりません。",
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
                "{name} is stuck Terminating, likely because {node} cannot unmount its volume."
            ),
        );
        self.because(say!("コンテナは終了済みです。kubelet はアンマウントが終わるまで Pod を削除せず、エラーは kubelet のログにだけ出ます。",
"Its containers have exited. The kubelet removes a pod only after unmounting its volumes, and reports errors only in its own log."), &[(Kind::Node, node)], &[of.pod.lines()]);
    }

    /// Derives the cause from the scheduler's reasons, because a scale-up event does not show it.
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
            say!("ドライバーのエラー: {error}", "Driver error: {error}"),
            say!("kubelet のエラー: {error}", "Kubelet error: {error}"),
        );
        // A Secret that a CSI driver needs is part of the storage configuration.
        let from_driver =
            ["kubernetes.io/csi", "rpc error", "MountDevice"].iter().any(|sign| message.text.contains(sign));
        let (cause, sentence, because) = match (operation, message.what, message.fault) {
            _ if let Some((kind, what)) = message.missing_object().filter(|_| !from_driver) => (
                Cause::NotStorage,
                say!(
                    "{name} は {kind} {what} を待っています。ストレージの問題ではありません。",
                    "{name} is waiting for {kind} {what}. Storage is not the problem."
                ),
                node_says,
            ),
            (Operation::Mount(_), _, Fault::ClaimDeleted) => (
                Cause::InUseProtection,
                say!(
                    "{name} は、削除中の PVC {claim} を参照しています。",
                    "{name} references PVC {claim}, which is being deleted."
                ),
                node_says,
            ),
            (Operation::Mount(_), _, Fault::ClaimMissing) => (
                Cause::ClaimMissing,
                say!(
                    "{name} は、存在しない PVC {claim} を参照しています。",
                    "{name} references PVC {claim}, which does not exist."
                ),
                node_says,
            ),
            (_, What::SandboxFailed, _) => (
                Cause::NotStorage,
                say!(
                    "{name} の Pod サンドボックス(ネットワークなど)を作成できません。ストレージの問題ではありません。",
                    "The pod sandbox for {name}, which includes its network, cannot be created. Storage is not the problem."
                ),
                node_says,
            ),
            (_, What::ImageFailed, _) => {
                let image = message.get("image").unwrap_or_default();
                (
                    Cause::NotStorage,
                    say!(
                        "{name} はイメージ {image} を待っています。ストレージの問題ではありません。",
                        "{name} is waiting for image {image}. Storage is not the problem."
                    ),
                    say!("イメージを取得できません。", "The image cannot be pulled."),
                )
            }
            (_, What::ScaleUp, _) => (
                self.scale_up_cause(&of.pod),
                say!(
                    "{name} は、Cluster Autoscaler がノードを追加するのを待っています。",
                    "{name} is waiting for the cluster autoscaler to add a node."
                ),
                say!("クラスターのスケールアップが開始されました。", "A cluster scale-up was triggered."),
            ),
            (_, What::ChangingOwner, _) => {
                self.answer.outlook = say!(
                    "自動的に完了します。所要時間はファイル数によります。",
                    "This will finish on its own. The time depends on the number of files."
                );
                (
                    Cause::SlowButNormal,
                    say!(
                        "kubelet が、{name} のボリューム内の全ファイルの所有権を変更しています。",
                        "The kubelet is recursively changing file ownership on a volume of {name}."
                    ),
                    say!(
                        "fsGroup を設定すると、fsGroupChangePolicy が OnRootMismatch でない限り、マウントのたびに実行されます。",
                        "With fsGroup set, this happens on every mount unless fsGroupChangePolicy is OnRootMismatch."
                    ),
                )
            }
            (Operation::Attach(..) | Operation::Mount(_), _, Fault::DriverMissing) => {
                let driver = message
                    .get("driver")
                    .map_or(placeholder::DRIVER, |name| name.trim_end_matches(['.', ',', ')', '"']));
                self.see_also(
                    format!("kubectl describe csinode {node}"),
                    say!("ノードに登録されている CSI ドライバー", "which CSI drivers are registered on the node"),
                );
                (
                    Cause::DriverMissing,
                    say!(
                        "{name} は、CSI ドライバー {driver} が {node} に登録されるのを待っています。",
                        "{name} is waiting for the CSI driver {driver} to register on {node}."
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
                    "{node} がアタッチ可能なボリューム数の上限に達しているため、{name} のボリュームをアタッチできません。",
                    "The volume for {name} cannot be attached because {node} has reached its volume attachment limit."
                ),
                say!("クラウドプロバイダーのエラー: {error}", "Cloud provider error: {error}"),
            ),
            (Operation::Attach(..), ..) => (
                Cause::AttachFailed,
                say!(
                    "{name} のボリュームを {node} にアタッチできません。",
                    "The volume for {name} failed to attach to {node}."
                ),
                driver_says,
            ),
            (_, _, Fault::AttachmentDeleted) => {
                self.see_also(
                    "kubectl describe volumeattachment".into(),
                    say!("デタッチのエラー(Detach Error)", "the detach error"),
                );
                (
                    Cause::DetachFailed,
                    say!(
                        "{name} は、デタッチが完了しない {volume} を待っています。",
                        "{name} is waiting for the volume {volume}, which is stuck detaching."
                    ),
                    say!(
                        "VolumeAttachment が削除中のまま残っています。削除が完了するまで、ボリュームは再アタッチできません。",
                        "Its VolumeAttachment is stuck in deletion. The volume cannot be reattached until it is gone."
                    ),
                )
            }
            (Operation::Detach(_), ..) if self.kind == Kind::Pv => (
                Cause::DetachFailed,
                say!(
                    "{volume} を {node} からデタッチできません。",
                    "{volume} failed to detach from {node}."
                ),
                driver_says,
            ),
            (Operation::Detach(_), ..) => (
                Cause::DetachFailed,
                say!(
                    "{name} のボリュームを {node} からデタッチできません。",
                    "The volume for {name} failed to detach from {node}."
                ),
                driver_says,
            ),
            (Operation::Unmount(_), ..) if of.pod.name() == name => (
                Cause::DetachFailed,
                say!(
                    "{node} でボリュームをアンマウントできないため、{name} は Terminating のままです。",
                    "{name} is stuck Terminating because {node} cannot unmount its volume."
                ),
                node_says,
            ),
            (Operation::Unmount(_), ..) => (
                Cause::DetachFailed,
                say!(
                    "{name} は、{node} でアンマウントできないボリュームを待っています。",
                    "{name} is waiting for a volume that {node} cannot unmount."
                ),
                node_says,
            ),
            (Operation::Expand(_), ..) => (
                Cause::Resize,
                say!("PVC {name} の拡張に失敗しています。", "Volume expansion failed for PVC {name}."),
                driver_says,
            ),
            (Operation::FinalizeVolume(_), ..) => (
                Cause::Finalizer,
                say!("{name} の削除が完了していません。", "Deletion of {name} has not completed."),
                driver_says,
            ),
            _ => (
                Cause::MountFailed,
                say!(
                    "{name} のボリュームを {node} でマウントできません。",
                    "A volume for {name} failed to mount on {node}."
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
            "自動的に再試行されますが、原因を解消しない限り復旧しません。",
            "The operation is retried, but will not recover until the cause is fixed."
        ));
        self.because(because, &[(Kind::Pv, volume), (Kind::Node, node)], &[at]);
    }

    fn provisioner(&mut self, message: &Message, at: Lines, of: &Objects) {
        let (name, error, who) =
            (of.claim.name(), message.error(), message.get("provisioner").unwrap_or(placeholder::DRIVER));
        let failed = say!(
            "PVC {name} のボリュームのプロビジョニングに失敗しています。",
            "Provisioning failed for PVC {name}."
        );
        let (cause, sentence, because) = match message.what {
            What::Provisioning => (
                Cause::SlowButNormal,
                say!(
                    "PVC {name} のボリュームはプロビジョニング中です。",
                    "The volume for PVC {name} is being provisioned."
                ),
                say!(
                    "プロビジョナーは処理を開始しており、エラーは報告されていません。",
                    "The provisioner has started, and no errors have been reported."
                ),
            ),
            What::ProvisionerAsked if self.answer.ends == crate::simulation::Ends::Never => {
                self.see_also(
                    "kubectl get pods -A".into(),
                    say!("{who} のプロビジョナーの Pod が実行中か", "whether the provisioner pod for {who} is running"),
                );
                (
                    Cause::ProvisionerSilent,
                    say!(
                        "PVC {name} は {who} によるプロビジョニングを待っていますが、外部プロビジョナーが応答していません。",
                        "PVC {name} is waiting for {who} to provision its volume, but the external provisioner is not responding."
                    ),
                    say!(
                        "プロビジョニングは要求済みですが、{who} からのイベントがありません。",
                        "Provisioning was requested, but there are no events from {who}."
                    ),
                )
            }
            What::ProvisionerAsked => (
                Cause::ProvisionerSilent,
                say!(
                    "PVC {name} は、{who} がボリュームをプロビジョニングするのを待っています。",
                    "PVC {name} is waiting for {who} to provision its volume."
                ),
                say!("{who} からのイベントはまだありません。", "There are no events from {who} yet."),
            ),
            What::Unschedulable => (
                Cause::ProvisioningFailed,
                failed,
                say!(
                    "十分なストレージの空き容量があるノードがありません。",
                    "No node has enough free storage capacity."
                ),
            ),
            _ => {
                self.unless(say!("最長 5 分間隔で再試行されますが、原因を解消しない限り復旧しません。", "Provisioning is retried at least every 5 minutes, but will not recover until the cause is fixed."));
                (
                    Cause::ProvisioningFailed,
                    failed,
                    say!("ドライバーのエラー: {error}", "Driver error: {error}"),
                )
            }
        };
        self.claim_waits(name, cause, sentence);
        self.because(because, &[(Kind::StorageClass, text(&of.claim.class).unwrap_or_default())], &[at]);
    }

    /// Explains a pod that is rejected by a scheduler filter that the model does not implement.
    fn filtered_out(&mut self, message: &Message, name: &str) {
        self.scheduler_says(name);
        match reasons(&message.text).into_iter().map(|(reason, ..)| reason).find(|reason| reason.unmodelled())
        {
            Some(Reason::DriverMissing) => self.waits(
                Cause::DriverMissing,
                say!(
                    "{name} は、必要な CSI ドライバーがインストールされたノードを待っています。",
                    "{name} is waiting for a node with its CSI driver installed."
                ),
            ),
            Some(Reason::NotOwner) => self.waits(
                Cause::ClaimMissing,
                say!(
                    "{name} の汎用エフェメラルボリュームに必要な名前を、別の PVC が使用しています。",
                    "Another PVC already has the name that the generic ephemeral volume of {name} needs."
                ),
            ),
            _ => self.waits(
                Cause::HeldByRunningPod,
                say!(
                    "{name} は、ほかの Pod が使用中のボリュームを待っています。",
                    "{name} is waiting for a volume that is in use by other pods."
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
                    "{name} は、{node} で優先度の低い Pod がプリエンプトされるのを待っています。",
                    "{name} is waiting for lower-priority pods to be preempted from {node}."
                ),
            );
            return self.because(
                say!("{node} が {name} の候補ノード(nominatedNodeName)です。", "{node} is the nominated node for {name}."),
                &[(Kind::Node, node)],
                &[lines(&pod.nominated)],
            );
        } else if let Some(gate) = gate {
            (
                say!(
                    "{name} は、スケジューリングゲート {gate} が削除されるのを待っています。ストレージの問題ではありません。",
                    "{name} is waiting for scheduling gate {gate} to be removed. Storage is not the problem."
                ),
                say!(
                    "スケジューリングゲートがある間、スケジューラーはこの Pod を処理しません。",
                    "The scheduler ignores a pod while it has a scheduling gate."
                ),
                lines(&pod.gates),
            )
        } else if pod.status.is(PodStatus::SchedulingGated) {
            self.see_also(
                manifest,
                say!("どのスケジューリングゲートか(spec.schedulingGates)", "which scheduling gate is set (spec.schedulingGates)"),
            );
            (
                say!(
                    "{name} は、スケジューリングゲートが削除されるのを待っています。ストレージの問題ではありません。",
                    "{name} is waiting for a scheduling gate to be removed. Storage is not the problem."
                ),
                say!("ステータスは SchedulingGated です。", "Its status is SchedulingGated."),
                pod.lines(),
            )
        } else if let Some(by) = pod.other_scheduler() {
            (
                say!(
                    "{name} は、スケジューラー {by} を待っています。ストレージの問題ではありません。",
                    "{name} is waiting for scheduler {by}. Storage is not the problem."
                ),
                say!(
                    "{by} はこの Pod をまだ処理していません。実行されていないようです。",
                    "{by} has not processed this pod, and does not appear to be running."
                ),
                lines(&pod.scheduler),
            )
        } else {
            self.see_also(
                manifest,
                say!(
                    "どのスケジューラーを使うか(spec.schedulerName)",
                    "which scheduler the pod uses (spec.schedulerName)"
                ),
            );
            (
                say!(
                    "{name} はどのスケジューラーにも処理されていません。ストレージの問題ではありません。",
                    "No scheduler has processed {name}. Storage is not the problem."
                ),
                say!(
                    "PodScheduled の Condition も、スケジューラーのイベントもありません。",
                    "It has no PodScheduled condition and no scheduler events."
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
                "{name} の削除は、ファイナライザー {who} によってブロックされています。",
                "Deletion of {name} is blocked by finalizer {who}."
            ),
            None => say!("{name} の削除が完了していません。", "Deletion of {name} has not completed."),
        };
        self.waits(Cause::Finalizer, sentence);
        self.because(
            say!(
                "ファイナライザーを追加したコントローラーがそれを取り除くまで、オブジェクトは削除されません。",
                "The object is deleted only after the controller that added the finalizer removes it."
            ),
            &[],
            &[(meta.line, meta.line), lines(&meta.finalizers)],
        );
    }

    /// Explains a volume that has stayed attached to a reachable node for too long.
    fn not_let_go(&mut self, of: &Objects) {
        let (name, node) = (self.name, of.node.meta.name.as_str());
        self.see_also(
            "kubectl describe volumeattachment".into(),
            say!("デタッチできない理由(Detach Error)", "why the detach fails (Detach Error)"),
        );
        if self.kind == Kind::Pv {
            let all = self.evidence.index.attachments(name).iter();
            let (nodes, at): (Vec<_>, Vec<_>) =
                all.filter_map(|one| Some(((Kind::Node, text(&one.node)?), lines(&one.attached)))).unzip();
            self.waits(
                Cause::DetachFailed,
                say!(
                    "{name} は別のノードで使用されていますが、{node} からデタッチされていません。",
                    "{name} is in use on another node, but has not been detached from {node}."
                ),
            );
            return self.because(
                say!(
                    "ReadWriteOnce のボリュームが 2 つのノードにアタッチされています。",
                    "A ReadWriteOnce volume is attached to two nodes."
                ),
                &nodes,
                &at,
            );
        }
        self.waits(
            Cause::DetachFailed,
            say!(
                "{name} は、{node} からデタッチされないボリュームを待っています。",
                "{name} is waiting for a volume that is not detaching from {node}."
            ),
        );
        self.unless(say!("正常ならデタッチが完了している時間です。デタッチに数分かかるストレージでなければ、対処しない限り復旧しません。", "A normal detach would have finished by now. Unless your storage takes minutes to detach, this will not recover without action."));
        let mut pods = self.outcome.hypothesis.cluster.pods.iter();
        if let Some(last) =
            pods.find(|pod| pod.on() == Some(node) && (pod.finished() || pod.meta.deleted.is_some()))
        {
            let other = last.name();
            self.because(
                say!(
                    "{other} の終了に十分な時間が経過しましたが、ボリュームはまだデタッチされていません。",
                    "{other} has had enough time to terminate, but the volume is still attached."
                ),
                &[(Kind::Pod, other)],
                &[last.lines()],
            );
        }
        if of.node.ready() {
            self.because(
                say!(
                    "{node} は Ready なので、強制デタッチは行われません。",
                    "{node} is Ready, so the volume will never be force-detached from it."
                ),
                &[(Kind::Node, node)],
                &[lines(&of.node.status)],
            );
        }
    }
}
