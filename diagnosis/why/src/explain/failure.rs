//! Explains a failing operation. The model only knows which operation fails; the reason comes from
//! the message that reported it.

use super::{DiagnosticBuilder, driver_pod_verdict};
use crate::diagnostic::Cause;
use crate::evidence::{failed_operation, is_driver_name, mentions_storage};
use crate::hypothesis::{Failure, Symptom};
use crate::quote::quote;
use crate::simulation::{Objects, Resolution};
use crate::text::localized;
use tsunagu_convert::text::{format_object, status_sentence};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Blocker, Operation};
use tsunagu_parser::Lines;
use tsunagu_parser::message::{
    Fault, FilterReason, Message, MessageKind, reasons, rules_out_storage,
};
use tsunagu_parser::observed::{Event, Fact, Kind, Meta, Observation, Pod, PodStatus, lines, text};
use tsunagu_parser::unnamed::{Unnamed, observed_name};

/// The cause of a failure, with the text that presents it.
struct Explanation {
    cause: Cause,
    headline: Text,
    reason: Text,
}

/// Returns whether a message reports a failed volume operation without a recognized cause.
fn is_unknown_error(message: &Message) -> bool {
    // `ExternalProvisioning` reports a wait, not an error.
    let is_failed_operation = message.kind != MessageKind::ExternalProvisioning
        && failed_operation(message.kind).is_some_and(|operation| operation.is_driver_call());
    let has_no_cause = message.fault == Fault::Other
        || (matches!(message.fault, Fault::Timeout | Fault::Transient)
            && message.grpc_code().is_some());
    is_failed_operation && has_no_cause && !message.is_truncated()
}

impl<'a> DiagnosticBuilder<'a> {
    /// Appends the explanation of a failed operation. Returns `false` if `blocker` is not one.
    pub(super) fn explain_failure(&mut self, blocker: &Blocker, objects: &Objects) -> bool {
        let Some(failure) = self.outcome.failure(blocker) else {
            return false;
        };
        match (&failure.symptom, failure.operation) {
            (Symptom::Message(message, source_lines), Operation::Provision(_)) => {
                self.explain_provisioning(message, *source_lines, objects)
            }
            (Symptom::Message(message, _), _) if message.kind == MessageKind::Unschedulable => {
                self.explain_unmodeled_filter(message, objects.pod.name())
            }
            (Symptom::Message(message, source_lines), operation) => {
                self.explain_error(operation, message, *source_lines, objects)
            }
            (_, Operation::Schedule(_)) => self.explain_not_scheduled(&objects.pod),
            (_, Operation::FinalizePod(_)) => self.explain_finalizer(Kind::Pod, &objects.pod.meta),
            (_, Operation::FinalizeClaim(_)) => {
                self.explain_finalizer(Kind::Pvc, &objects.claim.meta)
            }
            (_, Operation::FinalizeVolume(_)) => {
                self.explain_finalizer(Kind::Pv, &objects.volume.meta)
            }
            (_, Operation::Start(_)) => self.explain_container_failure(&objects.pod),
            (_, Operation::Unmount(_))
                if self.kind == Kind::Pvc
                    || (self.kind == Kind::Pod && objects.pod.name() == self.name) =>
            {
                self.explain_stuck_unmount(objects)
            }
            _ => self.explain_overdue_detach(objects),
        }
        if let Symptom::Message(message, _) = &failure.symptom {
            self.explain_root_cause(failure, message);
        }
        true
    }

    /// Replaces the last reason, which quotes the error, with the explanation from the catalog. If
    /// the error is not in the catalog, adds a reason that reports it as unrecognized. Does nothing
    /// if the problem resolves on its own.
    fn explain_root_cause(&mut self, failure: &Failure, message: &Message) {
        let diagnostic = &mut self.diagnostic;
        if diagnostic.resolution == Resolution::SelfResolving {
            return;
        }
        match &failure.known_error {
            Some(error) => {
                let cause = Cause::of_rule(error.rule());
                if matches!(diagnostic.cause, Cause::NotStorage | Cause::Unknown)
                    || cause == Cause::ZoneConflict
                {
                    diagnostic.cause = cause;
                }
                if diagnostic.resolution == Resolution::NeedsAction {
                    diagnostic.outlook = None;
                }
                // Keep the reason for `ExternalProvisioning`, which does not quote the message.
                let is_quoted = message.kind != MessageKind::ExternalProvisioning;
                let replaced = diagnostic.reasons.pop_if(|_| is_quoted);
                let objects = replaced.map(|reason| reason.objects).unwrap_or_default();
                diagnostic.set_known_error(error.clone(), objects);
            }
            None if is_unknown_error(message) => diagnostic.add_unknown_error(
                failed_operation(message.kind),
                message.grpc_code(),
                failure.driver,
            ),
            None => {}
        }
    }

    /// Explains a failing container. A full, read-only or unwritable volume can also crash a
    /// container, so only some statuses rule out storage.
    fn explain_container_failure(&mut self, pod: &Pod) {
        let name = pod.name();
        let namespace_flag = &self.namespace_flag;
        // A pod that appears only in events has no status. Use the reason of the kubelet's event.
        let status = pod
            .status
            .value()
            .cloned()
            .unwrap_or_else(|| PodStatus::Other("BackOff".into()));
        // Only a container that has run has a log.
        let log_option = match status {
            PodStatus::CrashLoopBackOff => Some("--previous"),
            PodStatus::InitCrashLoopBackOff | PodStatus::InitError | PodStatus::Error => {
                // Without `--ignore-errors`, kubectl stops at a container that has not started.
                Some("--all-containers --ignore-errors")
            }
            _ => None,
        };
        let command = match log_option {
            Some(option) => format!("kubectl logs {name}{namespace_flag} {option}"),
            None => format!("kubectl describe pod {name}{namespace_flag}"),
        };
        self.set_next_step(
            command,
            localized!(
                "{name} のコンテナが失敗する理由",
                "why a container in Pod {name} is failing"
            ),
        );
        for step in &mut self.diagnostic.next_steps {
            step.reads_logs = log_option.is_some();
        }
        self.add_reason(status_sentence(Kind::Pod, name, &status))
            .citing(&[pod.lines()]);
        let (cause, verdict) = if status.is_image_or_memory_failure() {
            (Cause::NotStorage, Text::default())
        } else if let Some(&Fact { value: error, line }) = self.evidence.io_error(pod) {
            let reason = localized!(
                "ログに I/O エラーがあります: {error}",
                "The logs show an I/O error: {error}"
            );
            self.add_reason(reason).citing(&[(line, line)]);
            (
                Cause::Unknown,
                localized!(
                    "ボリュームが原因の可能性があります。",
                    "A volume may be the cause."
                ),
            )
        } else if is_driver_name(name) {
            (Cause::Unknown, driver_pod_verdict())
        } else {
            (
                Cause::Unknown,
                localized!(
                    "ストレージが関係しているかは、このステータスだけでは分かりません。",
                    "The status alone does not show whether storage is involved."
                ),
            )
        };
        let headline = if matches!(
            status,
            PodStatus::InitCrashLoopBackOff | PodStatus::InitError
        ) {
            localized!(
                "{name} の Init コンテナが失敗しています({status})。",
                "An init container in Pod {name} is failing ({status})."
            )
        } else {
            localized!(
                "{name} のコンテナが失敗しています({status})。",
                "A container in Pod {name} is failing ({status})."
            )
        };
        self.set_cause(cause, headline.and(&verdict));
    }

    /// Explains a pod, or its PVC, that stays Terminating after the containers have exited.
    fn explain_stuck_unmount(&mut self, objects: &Objects) {
        let subject = self.subject();
        let pod = objects.pod.name();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        self.set_cause(
            Cause::DetachFailed,
            localized!(
                "{name} の削除が完了しません。{node} がボリュームをアンマウントできていないようです。",
                "{subject} is stuck Terminating, likely because {node} cannot unmount its volume."
            ),
        );
        self.set_root_cause(localized!(
            "{node} がボリュームをアンマウントできていません。",
            "The kubelet on {node} cannot unmount the volume."
        ));
        let reason = localized!(
            "{pod} のコンテナは終了済みです。kubelet はアンマウントが終わるまで Pod を削除せず、エラーは kubelet のログにのみ出力されます。",
            "The containers of Pod {pod} have exited. The kubelet removes a pod only after unmounting its volumes, and reports unmount errors only in its own log."
        );
        self.add_reason(reason)
            .about(&[(Kind::Node, node)])
            .citing(&[objects.pod.lines()]);
    }

    /// Sets the cause for a pod that is waiting for a new node. It comes from the scheduler's
    /// latest message, because the autoscaler's scale-up event does not include one.
    fn explain_scale_up(&mut self, pod: &Pod) {
        let observed_pod = self
            .observed
            .pods
            .get(&pod.meta.namespace, observed_name(pod.name()));
        let Some(event) = observed_pod.and_then(|pod| {
            self.evidence
                .latest_event(pod, &[MessageKind::Unschedulable])
        }) else {
            self.diagnostic.cause = Cause::Unknown;
            return;
        };
        self.diagnostic.cause = if event.message.reports(FilterReason::VolumeAffinity) {
            let reason = localized!(
                "PV のノードアフィニティと競合しています。Pod は PV と同じゾーンのノードでしか実行できません。",
                "The scheduler reports a volume node affinity conflict. The pod can run only on a node in the same zone as the PV."
            );
            self.add_reason(reason).citing(&[event.lines]);
            Cause::ZoneConflict
        } else if rules_out_storage(&event.message.text) {
            Cause::NotStorage
        } else {
            Cause::Unknown
        };
    }

    /// Explains a failing operation from the error message that reported it.
    fn explain_error(
        &mut self,
        operation: Operation,
        message: &Message,
        source_lines: Lines,
        objects: &Objects,
    ) {
        let (message, source_lines) = self
            .image_pull_error(message, &objects.pod)
            .map_or((message, source_lines), |event| {
                (&event.message, event.lines)
            });
        let volume = objects.volume.meta.name.as_str();
        let node = message
            .get("node")
            .filter(|_| message.fault == Fault::DriverMissing)
            .unwrap_or(&objects.node.meta.name);
        let Explanation {
            cause,
            headline,
            reason,
        } = self
            .describe_startup_error(operation, message)
            .or_else(|| self.describe_attach_error(operation, message, node, volume))
            .unwrap_or_else(|| self.describe_operation_error(operation, message, node, objects));

        if matches!(operation, Operation::FinalizeVolume(_)) {
            self.ask_whether_attached();
        }
        self.set_cause(cause, headline);
        self.set_stuck_outlook(localized!(
            "自動的に再試行されますが、原因を解消しない限り復旧しません。",
            "Kubernetes retries the operation, but this will not recover until the cause is fixed."
        ));
        self.add_reason(reason)
            .about(&[(Kind::Pv, volume), (Kind::Node, node)])
            .citing(&[source_lines]);
        if message.kind == MessageKind::ScaleUp {
            self.explain_scale_up(&objects.pod);
        }
    }

    /// If `message` is about an image that cannot be pulled, returns the latest event that says
    /// why. The kubelet's back-off events do not include the error.
    fn image_pull_error(&self, message: &Message, pod: &Pod) -> Option<&'a Event> {
        if message.kind != MessageKind::ImageFailed {
            return None;
        }
        let image = message.get("image");
        self.evidence.latest_event_matching(pod, |event| {
            event.message.kind == MessageKind::ImageFailed
                && event.message.get("error").is_some()
                && (image.is_none() || event.message.get("image") == image)
        })
    }

    /// Describes a message about the startup of a pod, other than a failed volume operation.
    /// Returns `None` for any other message. For an ownership change, also sets the outlook.
    fn describe_startup_error(
        &mut self,
        operation: Operation,
        message: &Message,
    ) -> Option<Explanation> {
        let subject = self.subject();
        let name = self.name;
        let error = quote(message.error());
        let claim = message.get("claim").unwrap_or(Unnamed::Claim.name());
        let kubelet_error = localized!("kubelet のエラー: {error}", "Kubelet error: {error}");
        // A Secret that a CSI driver needs is part of the storage configuration.
        let from_driver = ["kubernetes.io/csi", "rpc error", "MountDevice"]
            .iter()
            .any(|marker| message.text.contains(marker));

        let explanation = match (operation, message.kind, message.fault) {
            _ if !from_driver && let Some((kind, key)) = message.missing_key() => Explanation {
                cause: Cause::NotStorage,
                headline: localized!(
                    "{name} は、{kind} に存在しないキー {key} を参照しています。",
                    "{subject} references key {key}, which does not exist in the {kind}."
                ),
                reason: kubelet_error,
            },
            _ if !from_driver && let Some((kind, object_name)) = message.missing_object() => {
                Explanation {
                    cause: Cause::NotStorage,
                    headline: localized!(
                        "{name} は {kind} {object_name} を待っています。",
                        "{subject} is waiting for {kind} {object_name}."
                    ),
                    reason: kubelet_error,
                }
            }
            (Operation::Mount(_), _, Fault::ClaimDeleted) => Explanation {
                cause: Cause::InUseProtection,
                headline: localized!(
                    "{name} は、削除中の PVC {claim} を参照しています。",
                    "{subject} references PVC {claim}, which is being deleted."
                ),
                reason: kubelet_error,
            },
            (Operation::Mount(_), _, Fault::ClaimMissing) => Explanation {
                cause: Cause::ClaimMissing,
                headline: localized!(
                    "{name} は、存在しない PVC {claim} を参照しています。",
                    "{subject} references PVC {claim}, which does not exist."
                ),
                reason: kubelet_error,
            },
            (_, MessageKind::SandboxFailed, _) if mentions_storage(&message.text) => Explanation {
                cause: Cause::Unknown,
                headline: localized!(
                    "{name} の Pod サンドボックスを作成できません。マウントまたはノードのディスクが原因の可能性があります。",
                    "The kubelet cannot create the sandbox for {subject}. A mount or the node's disk may be the cause."
                ),
                reason: kubelet_error,
            },
            (_, MessageKind::SandboxFailed, _) => Explanation {
                cause: Cause::NotStorage,
                headline: localized!(
                    "{name} の Pod サンドボックスを作成できません。",
                    "The kubelet cannot create the sandbox for {subject}."
                ),
                reason: kubelet_error,
            },
            (_, MessageKind::ImageFailed, _) => {
                let image = message.get("image").unwrap_or_default();
                Explanation {
                    cause: Cause::NotStorage,
                    headline: localized!(
                        "{name} はイメージ {image} を待っています。",
                        "{subject} is waiting for image {image}."
                    ),
                    reason: if message.get("error").is_some() && !error.is_empty() {
                        kubelet_error
                    } else {
                        localized!("イメージを取得できません。", "The image cannot be pulled.")
                    },
                }
            }
            (_, MessageKind::ScaleUp, _) if let Some(node) = message.nominated_node() => {
                Explanation {
                    cause: Cause::Unknown,
                    headline: localized!(
                        "Karpenter は {node} を候補に選びましたが、{name} は Pending のままです。",
                        "{subject} is still Pending, although Karpenter has nominated {node}."
                    ),
                    reason: localized!(
                        "Karpenter は Pod がそのノードで実行されると見込んでいますが、スケジューラーはまだ割り当てていません。",
                        "Karpenter expects the pod to run on that node, but the scheduler has not assigned it there."
                    ),
                }
            }
            (_, MessageKind::ScaleUp, _) => Explanation {
                cause: Cause::Unknown,
                headline: localized!(
                    "{name} は、オートスケーラーがノードを追加するのを待っています。",
                    "{subject} is waiting for an autoscaler to add a node."
                ),
                reason: localized!(
                    "クラスターのスケールアップが開始されました。",
                    "A cluster scale-up was triggered."
                ),
            },
            (_, MessageKind::ChangingOwnership, _) => {
                self.diagnostic.outlook = Some(localized!(
                    "自動的に完了します。所要時間はファイル数によります。",
                    "This will finish on its own. How long it takes depends on the number of files."
                ));
                Explanation {
                    cause: Cause::SlowButNormal,
                    headline: localized!(
                        "kubelet が、{name} のボリューム内の全ファイルの所有権を変更しています。",
                        "The kubelet is recursively changing file ownership on a volume used by {subject}."
                    ),
                    reason: localized!(
                        "fsGroup を設定すると、fsGroupChangePolicy が OnRootMismatch でない限り、マウントのたびに実行されます。",
                        "With fsGroup set, this happens on every mount unless fsGroupChangePolicy is OnRootMismatch."
                    ),
                }
            }
            _ => return None,
        };
        Some(explanation)
    }

    /// Describes a failed attach, a missing CSI driver or a VolumeAttachment that is stuck in
    /// deletion. Returns `None` for any other error. For the last two, also sets the next step.
    fn describe_attach_error(
        &mut self,
        operation: Operation,
        message: &Message,
        node: &str,
        volume: &str,
    ) -> Option<Explanation> {
        let subject = self.subject();
        let name = self.name;
        let error = quote(message.error());

        let explanation = match (operation, message.fault) {
            (Operation::Attach(..) | Operation::Mount(_), Fault::DriverMissing) => {
                let driver = message
                    .get("driver")
                    .map_or(Unnamed::Driver.name(), |name| {
                        name.trim_end_matches(['.', ',', ')', '"'])
                    });
                self.set_next_step(
                    format!("kubectl describe csinode {node}"),
                    localized!(
                        "ノードに登録されている CSI ドライバー",
                        "which CSI drivers are registered on the node"
                    ),
                );
                Explanation {
                    cause: Cause::DriverMissing,
                    headline: localized!(
                        "{name} は、CSI ドライバー {driver} が {node} に登録されるのを待っています。",
                        "{subject} is waiting for the CSI driver {driver} to register on {node}."
                    ),
                    reason: if self.diagnostic.resolution == Resolution::NeedsAction {
                        localized!(
                            "{driver} が登録されるまで、{node} ではそのボリュームを使用できません。",
                            "Volumes of {driver} cannot be used on {node} until the driver is registered there."
                        )
                    } else {
                        localized!(
                            "起動直後のノードでは、ドライバーの登録に 1〜2 分かかることがあります。",
                            "On a new node, it can take a minute or two for the driver to register."
                        )
                    },
                }
            }
            (Operation::Attach(..), Fault::VolumeLimit) => Explanation {
                cause: Cause::TooManyVolumes,
                headline: localized!(
                    "{node} がアタッチ可能なボリューム数の上限に達しているため、{name} のボリュームをアタッチできません。",
                    "The volume for {subject} cannot be attached because {node} has reached its volume attachment limit."
                ),
                reason: localized!(
                    "クラウドプロバイダーのエラー: {error}",
                    "Cloud provider error: {error}"
                ),
            },
            (Operation::Attach(..), _) => Explanation {
                cause: Cause::AttachFailed,
                headline: localized!(
                    "{name} のボリュームを {node} にアタッチできません。",
                    "The volume for {subject} failed to attach to {node}."
                ),
                // The error may come from the attach/detach controller rather than the driver.
                reason: localized!("アタッチのエラー: {error}", "Attach error: {error}"),
            },
            (_, Fault::AttachmentDeleted) => {
                self.set_next_step(
                    "kubectl describe volumeattachment".into(),
                    localized!("デタッチのエラー(Detach Error)", "the detach error"),
                );
                Explanation {
                    cause: Cause::DetachFailed,
                    headline: localized!(
                        "{name} は、デタッチが完了しない {volume} を待っています。",
                        "{subject} is waiting for PV {volume}, which is stuck detaching."
                    ),
                    reason: localized!(
                        "PV の VolumeAttachment が削除中のまま残っています。削除が完了するまで、ボリュームは再アタッチできません。",
                        "The PV's VolumeAttachment is marked for deletion but still exists. The volume cannot be reattached until the VolumeAttachment is removed."
                    ),
                }
            }
            _ => return None,
        };
        Some(explanation)
    }

    /// Describes a failed detach, unmount, expansion, deletion or mount.
    fn describe_operation_error(
        &self,
        operation: Operation,
        message: &Message,
        node: &str,
        objects: &Objects,
    ) -> Explanation {
        let subject = self.subject();
        let name = self.name;
        let volume = objects.volume.meta.name.as_str();
        let error = quote(message.error());
        let driver_error = localized!("ドライバーのエラー: {error}", "Driver error: {error}");
        let kubelet_error = localized!("kubelet のエラー: {error}", "Kubelet error: {error}");

        match operation {
            Operation::Detach(_) if self.kind == Kind::Pv => Explanation {
                cause: Cause::DetachFailed,
                headline: localized!(
                    "{volume} を {node} からデタッチできません。",
                    "PV {volume} failed to detach from {node}."
                ),
                reason: driver_error,
            },
            Operation::Detach(_) => Explanation {
                cause: Cause::DetachFailed,
                headline: localized!(
                    "{name} のボリュームを {node} からデタッチできません。",
                    "The volume for {subject} failed to detach from {node}."
                ),
                reason: driver_error,
            },
            Operation::Unmount(_) if objects.pod.name() == name => Explanation {
                cause: Cause::DetachFailed,
                headline: localized!(
                    "{node} でボリュームをアンマウントできないため、{name} は Terminating のままです。",
                    "{subject} is stuck Terminating because {node} cannot unmount its volume."
                ),
                reason: kubelet_error,
            },
            Operation::Unmount(_) => Explanation {
                cause: Cause::DetachFailed,
                headline: localized!(
                    "{name} は、{node} でアンマウントできないボリュームを待っています。",
                    "{subject} is waiting for a volume that {node} cannot unmount."
                ),
                reason: kubelet_error,
            },
            Operation::Expand(_) => Explanation {
                cause: Cause::Resize,
                headline: localized!(
                    "PVC {name} の拡張に失敗しています。",
                    "Volume expansion failed for PVC {name}."
                ),
                reason: driver_error,
            },
            Operation::FinalizeVolume(_) => Explanation {
                cause: Cause::Finalizer,
                headline: localized!(
                    "{name} の削除が完了していません。",
                    "Deletion of {subject} has not completed."
                ),
                reason: driver_error,
            },
            _ => Explanation {
                cause: Cause::MountFailed,
                headline: localized!(
                    "{name} のボリュームを {node} でマウントできません。",
                    "A volume for {subject} failed to mount on {node}."
                ),
                reason: kubelet_error,
            },
        }
    }

    /// Explains a PVC from the latest message about its provisioning.
    fn explain_provisioning(&mut self, message: &Message, source_lines: Lines, objects: &Objects) {
        let name = objects.claim.name();
        let error = quote(message.error());
        let provisioner = message.get("provisioner").unwrap_or(Unnamed::Driver.name());
        let failed = localized!(
            "PVC {name} のボリュームのプロビジョニングに失敗しています。",
            "Provisioning failed for PVC {name}."
        );
        let no_response = localized!(
            "プロビジョニングは要求済みですが、入力には {provisioner} からのイベントがありません。",
            "Provisioning was requested, but the input shows no events from {provisioner}."
        );
        let explanation = match message.kind {
            MessageKind::Provisioning => Explanation {
                cause: Cause::SlowButNormal,
                headline: localized!(
                    "PVC {name} のボリュームはプロビジョニング中です。",
                    "The volume for PVC {name} is being provisioned."
                ),
                reason: localized!(
                    "プロビジョナーは、ボリュームの作成要求を受け取っています。",
                    "The provisioner has received the request for a volume."
                ),
            },
            MessageKind::ExternalProvisioning
                if self.diagnostic.resolution == Resolution::NeedsAction =>
            {
                self.set_next_step(
                    "kubectl get pods -A".into(),
                    localized!(
                        "{provisioner} のプロビジョナーの Pod が実行中か",
                        "whether the provisioner pod for {provisioner} is running"
                    ),
                );
                Explanation {
                    cause: Cause::ProvisionerUnresponsive,
                    headline: localized!(
                        "PVC {name} は {provisioner} によるプロビジョニングを待っていますが、外部プロビジョナーが応答していません。",
                        "PVC {name} is Pending because the external provisioner {provisioner} is not responding."
                    ),
                    reason: no_response,
                }
            }
            MessageKind::ExternalProvisioning => Explanation {
                cause: Cause::ProvisionerUnresponsive,
                headline: localized!(
                    "PVC {name} は、{provisioner} がボリュームをプロビジョニングするのを待っています。",
                    "PVC {name} is Pending until {provisioner} provisions its volume."
                ),
                reason: no_response,
            },
            MessageKind::Unschedulable => Explanation {
                cause: Cause::ProvisioningFailed,
                headline: failed,
                reason: localized!(
                    "十分なストレージの空き容量があるノードがありません。",
                    "No node has enough free storage capacity."
                ),
            },
            _ => {
                self.set_stuck_outlook(localized!(
                    "最長 5 分間隔で再試行されますが、原因を解消しない限り復旧しません。",
                    "Kubernetes retries at least every 5 minutes, but this will not recover until the cause is fixed."
                ));
                Explanation {
                    cause: Cause::ProvisioningFailed,
                    headline: failed,
                    reason: if error.is_empty() {
                        let text = quote(&message.text);
                        localized!("メッセージ: {text}", "Message: {text}")
                    } else {
                        localized!("ドライバーのエラー: {error}", "Driver error: {error}")
                    },
                }
            }
        };
        self.set_claim_cause(explanation.cause, explanation.headline);
        self.add_reason(explanation.reason)
            .about(&[(
                Kind::StorageClass,
                text(&objects.claim.class).unwrap_or_default(),
            )])
            .citing(&[source_lines]);
    }

    /// Explains a pod that is rejected by a scheduler filter that the model does not implement.
    fn explain_unmodeled_filter(&mut self, message: &Message, name: &str) {
        self.add_scheduler_reasons(name);
        let unmodeled = reasons(&message.text)
            .into_iter()
            .map(|reason| reason.kind)
            .find(|reason| reason.is_unmodeled());
        match unmodeled {
            Some(FilterReason::DriverMissing) => self.set_cause(
                Cause::DriverMissing,
                localized!(
                    "{name} は、必要な CSI ドライバーがインストールされたノードを待っています。",
                    "Pod {name} is waiting for a node with its CSI driver installed."
                ),
            ),
            Some(FilterReason::NotOwner) => self.set_cause(
                Cause::ClaimMissing,
                localized!(
                    "{name} の汎用エフェメラルボリュームに必要な名前を、別の PVC が使用しています。",
                    "The PVC name required by the generic ephemeral volume of Pod {name} is already taken by another PVC."
                ),
            ),
            _ => self.set_cause(
                Cause::HeldByRunningPod,
                localized!(
                    "{name} は、ほかの Pod が使用中のボリュームを待っています。",
                    "Pod {name} is waiting for a volume that is in use by other pods."
                ),
            ),
        }
    }

    /// Explains a pod that has no scheduling error: it is waiting for preemption, a scheduling gate
    /// or another scheduler.
    fn explain_not_scheduled(&mut self, pod: &Pod) {
        let name = pod.name();
        let gate = pod
            .gates
            .as_ref()
            .map(|gates| gates.value.join(", "))
            .filter(|gates| !gates.is_empty());
        let get_manifest = format!("kubectl get pod {name}{} -o yaml", self.namespace_flag);
        if let Some(node) = text(&pod.nominated) {
            self.set_cause(
                Cause::SlowButNormal,
                localized!(
                    "{name} は、{node} で優先度の低い Pod がプリエンプトされるのを待っています。",
                    "Pod {name} is waiting for lower-priority pods to be preempted from {node}."
                ),
            );
            let reason = localized!(
                "{node} が {name} の候補ノード(nominatedNodeName)です。",
                "{node} is the nominated node for Pod {name}."
            );
            self.add_reason(reason)
                .about(&[(Kind::Node, node)])
                .citing(&[lines(&pod.nominated)]);
            return;
        }

        if gate.is_some() || pod.status.is(PodStatus::SchedulingGated) {
            self.set_stuck_outlook(localized!(
                "ゲートを設定したコントローラーまたは担当者が削除するまで、Pod はスケジュールされません。",
                "The pod will not be scheduled until the controller or user that added the gate removes it."
            ));
        }
        let (headline, reason, source_lines) = if let Some(gate) = gate {
            (
                localized!(
                    "{name} は、スケジューリングゲート {gate} が削除されるのを待っています。",
                    "Pod {name} is waiting for scheduling gate {gate} to be removed."
                ),
                localized!(
                    "スケジューリングゲートがある間、スケジューラーはこの Pod を処理しません。",
                    "The scheduler ignores a pod while it has a scheduling gate."
                ),
                lines(&pod.gates),
            )
        } else if pod.status.is(PodStatus::SchedulingGated) {
            self.set_next_step(
                get_manifest,
                localized!(
                    "どのスケジューリングゲートか(spec.schedulingGates)",
                    "which scheduling gate is set (spec.schedulingGates)"
                ),
            );
            (
                localized!(
                    "{name} は、スケジューリングゲートが削除されるのを待っています。",
                    "Pod {name} is waiting for a scheduling gate to be removed."
                ),
                status_sentence(Kind::Pod, name, PodStatus::SchedulingGated),
                pod.lines(),
            )
        } else if let Some(scheduler) = pod.custom_scheduler() {
            (
                localized!(
                    "{name} は、スケジューラー {scheduler} を待っています。",
                    "Pod {name} is waiting for scheduler {scheduler}."
                ),
                localized!(
                    "{scheduler} はこの Pod をまだ処理していません。実行されていないようです。",
                    "Scheduler {scheduler} has not processed this pod and does not appear to be running."
                ),
                lines(&pod.scheduler),
            )
        } else {
            self.set_next_step(
                get_manifest,
                localized!(
                    "どのスケジューラーを使うか(spec.schedulerName)",
                    "which scheduler the pod uses (spec.schedulerName)"
                ),
            );
            (
                localized!(
                    "{name} はどのスケジューラーにも処理されていません。",
                    "No scheduler has processed Pod {name}."
                ),
                localized!(
                    "PodScheduled の Condition も、スケジューラーのイベントもありません。",
                    "It has no PodScheduled condition and no scheduler events."
                ),
                pod.lines(),
            )
        };
        self.set_cause(Cause::NotStorage, headline);
        self.add_reason(reason).citing(&[source_lines]);
    }

    /// Explains a deletion that is blocked by a finalizer.
    fn explain_finalizer(&mut self, kind: Kind, meta: &Meta) {
        let name = &meta.name;
        let subject = format_object(kind, name);
        let headline = match meta.foreign_finalizers() {
            Some(finalizers) if self.diagnostic.resolution != Resolution::NeedsAction => {
                localized!(
                    "{name} の削除は、ファイナライザー {finalizers} が取り除かれるのを待っています。",
                    "Deletion of {subject} is waiting for finalizer {finalizers} to be removed."
                )
            }
            Some(finalizers) => localized!(
                "{name} の削除は、ファイナライザー {finalizers} によってブロックされています。",
                "Deletion of {subject} is blocked by finalizer {finalizers}."
            ),
            None => localized!(
                "{name} の削除が完了していません。",
                "Deletion of {subject} has not completed."
            ),
        };
        self.set_cause(Cause::Finalizer, headline);
        let reason = localized!(
            "ファイナライザーを追加したコントローラーがそれを取り除くまで、{name} は削除されません。",
            "{subject} is not deleted until the responsible controller removes the finalizer."
        );
        self.add_reason(reason)
            .citing(&[(meta.line, meta.line), lines(&meta.finalizers)]);
        // The attacher keeps its finalizer on a PV until the last VolumeAttachment is gone.
        if (meta.foreign_finalizers()).is_some_and(|all| all.contains("external-attacher/")) {
            self.ask_whether_attached();
        }
    }

    fn ask_whether_attached(&mut self) {
        self.set_next_step(
            "kubectl get volumeattachment".into(),
            localized!(
                "ボリュームがまだアタッチされているか",
                "whether the volume is still attached"
            ),
        );
    }

    /// Explains a volume that has stayed attached to a reachable node for too long.
    fn explain_overdue_detach(&mut self, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        self.set_next_step(
            "kubectl describe volumeattachment".into(),
            localized!(
                "デタッチできない理由(Detach Error)",
                "why the detach operation is failing (Detach Error)"
            ),
        );
        if self.kind == Kind::Pv {
            let attachments = self.evidence.index.attachments(name).iter();
            let (nodes, source_lines): (Vec<_>, Vec<_>) = attachments
                .filter_map(|attachment| {
                    Some((
                        (Kind::Node, text(&attachment.node)?),
                        lines(&attachment.attached),
                    ))
                })
                .unzip();
            let other = self
                .evidence
                .attachment_to_other_node(name, node)
                .and_then(|attachment| text(&attachment.node))
                .unwrap_or(Unnamed::SpareNode.name());
            self.set_cause(
                Cause::DetachFailed,
                localized!(
                    "{name} は {other} にアタッチされていますが、{node} からデタッチされていません。",
                    "{subject} is attached to {other}, but has not been detached from {node}."
                ),
            );
            let reason = localized!(
                "ReadWriteOnce のボリュームが 2 つのノードにアタッチされています。",
                "A ReadWriteOnce volume is attached to two nodes."
            );
            self.add_reason(reason).about(&nodes).citing(&source_lines);
            return;
        }

        self.set_cause(
            Cause::DetachFailed,
            localized!(
                "{name} は、{node} からデタッチされないボリュームを待っています。",
                "{subject} is waiting for a volume that is stuck detaching from {node}."
            ),
        );
        self.set_stuck_outlook(localized!(
            "通常であれば、すでにデタッチが完了しているはずです。デタッチに数分かかるストレージでなければ、対処しない限り復旧しません。",
            "Detaching would normally have finished by now. Unless your storage system takes several minutes to detach a volume, this will not recover without action."
        ));
        let mut pods = self.cluster.pods.iter();
        if let Some(old_pod) = pods.find(|pod| {
            pod.node_name() == Some(node)
                && (pod.is_finished() || pod.meta.deletion_requested_at.is_some())
        }) {
            let other = old_pod.name();
            let reason = localized!(
                "{other} の終了に十分な時間が経過しましたが、ボリュームはまだデタッチされていません。",
                "Pod {other} has had enough time to terminate, but the volume is still attached."
            );
            self.add_reason(reason)
                .about(&[(Kind::Pod, other)])
                .citing(&[old_pod.lines()]);
        }
        if objects.node.is_ready() {
            let reason = localized!(
                "{node} は Ready なので、強制デタッチは行われません。",
                "{node} is Ready, so the volume will never be force-detached from it."
            );
            self.add_reason(reason)
                .about(&[(Kind::Node, node)])
                .citing(&[lines(&objects.node.status)]);
        }
    }
}
