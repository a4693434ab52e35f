//! Explains blockers that involve a pod's node, or the node that a volume is attached to.

use super::{DiagnosticBuilder, NO_LINES, is_in_input};
use crate::diagnostic::Cause;
use crate::hypothesis::Question;
use crate::simulation::{Objects, Resolution};
use crate::text::localized;
use tsunagu_convert::{ObjectRef, workload_key};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Blocker, Rule};
use tsunagu_parser::Lines;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{Kind, Observation, PodStatus, Volume, lines, text};
use tsunagu_parser::unnamed::is_unnamed;

impl DiagnosticBuilder<'_> {
    /// Appends the explanation of an attachment blocker. Returns `false` if `blocker` is not one.
    pub(super) fn explain_attachment(&mut self, blocker: &Blocker, objects: &Objects) -> bool {
        let subject = self.subject();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        let volume = objects.volume.meta.name.as_str();
        // Whether an earlier blocker has shown that the object is waiting for a detach.
        let awaiting_detach = matches!(
            self.diagnostic.cause,
            Cause::ForceDetachWait | Cause::HeldByRunningPod
        );
        match blocker.rule {
            // The next blocker in the chain explains why the volume is not attached.
            Rule::NotAttached => {}
            Rule::AttachedElsewhere => self.explain_attached_elsewhere(blocker, objects),
            Rule::StillDesired if objects.pod.meta.deletion_requested_at.is_some() => {
                self.add_terminating_reason(objects)
            }
            // Without a volume, the blocker is a pod that holds a ReadWriteOncePod PVC.
            Rule::StillDesired if blocker.refs.volume.is_none() => {
                self.explain_read_write_once_pod(objects)
            }
            Rule::StillDesired => self.explain_held_by_pod(objects),
            Rule::RolloutWaiting => {
                let old = self.outcome.other_objects(blocker).pod;
                let deployment =
                    Vec::from_iter(workload_key(&old).map(|(kind, _, name)| (kind, name)));
                let reason = localized!(
                    "ローリングアップデートは、新しい Pod が Ready になるまで古い Pod を残します。",
                    "A rolling update keeps the old pod until the new one is Ready."
                );
                self.add_reason(reason)
                    .about(&deployment)
                    .citing(&[old.lines(), lines(&old.owner)]);
            }
            Rule::TerminationUnconfirmed | Rule::StillInUse | Rule::OperationPending
                if awaiting_detach =>
            {
                self.set_cause(
                    Cause::SlowButNormal,
                    localized!(
                        "{name} は、ボリュームが {node} からデタッチされるのを待っています。",
                        "{subject} is waiting for its volume to be detached from {node}."
                    ),
                );
                let reason = localized!(
                    "{node} は到達可能で、ボリュームを解放している途中です。",
                    "{node} is reachable and is releasing the volume."
                );
                self.add_reason(reason)
                    .about(&[(Kind::Node, node)])
                    .citing(&[lines(&objects.node.status)]);
            }
            Rule::TerminationUnconfirmed => self.explain_terminating_pod(objects),
            Rule::OperationPending
            | Rule::ContainerCreating
            | Rule::NotReportedInUse
            | Rule::BackOff => self.explain_operation_in_progress(objects),
            Rule::MountNodeAffinityMismatch => self.explain_node_affinity_mismatch(objects),
            Rule::VolumeMarkedForDeletion => self.explain_terminating_volume(objects),
            Rule::StillAttached => {
                self.set_cause(
                    Cause::InUseProtection,
                    localized!(
                        "{name} は、{node} からデタッチされるまで削除されません。",
                        "{subject} cannot be deleted until it is detached from {node}."
                    ),
                );
                let cited = [self.attachment_lines(volume, node)];
                let reason = localized!(
                    "まだノードにアタッチされています。",
                    "It is still attached to a node."
                );
                self.add_reason(reason)
                    .about(&[(Kind::Node, node)])
                    .citing(&cited);
            }
            _ => return false,
        }
        true
    }

    /// Explains a volume that stays attached because another pod uses it.
    fn explain_held_by_pod(&mut self, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let other = ObjectRef::new(Kind::Pod, &objects.pod.meta.namespace, objects.pod.name());
        let other = other.name_from(self.namespace);
        let node = objects.node.meta.name.as_str();
        let involved = [(Kind::Pod, objects.pod.name()), (Kind::Node, node)];
        let headline = if is_unnamed(node) {
            localized!(
                "{name} は、{other} が使用中のボリュームを待っています。",
                "{subject} is waiting for a volume that is in use by Pod {other}."
            )
        } else {
            localized!(
                "{name} は、{node} 上の {other} が使用中のボリュームを待っています。",
                "{subject} is waiting for a volume that is in use by Pod {other} on {node}."
            )
        };
        self.set_cause(Cause::HeldByRunningPod, headline);
        let reason = match objects.pod.running {
            Some(true) => localized!(
                "{other} が実行中のため、ボリュームはアタッチされたままです。",
                "Pod {other} is still running, so the volume stays attached."
            ),
            _ => localized!(
                "{other} は実行中ではありませんが、存在する間はボリュームがアタッチされたままです。",
                "Pod {other} is not running, but the volume stays attached as long as that pod exists."
            ),
        };
        self.add_reason(reason)
            .about(&involved)
            .citing(&[objects.pod.lines()]);
    }

    /// Explains a pod that is terminating on a reachable node.
    fn explain_terminating_pod(&mut self, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let pod = objects.pod.name();
        let node = objects.node.meta.name.as_str();
        let involved = [(Kind::Pod, pod), (Kind::Node, node)];
        let reason = if pod == name {
            self.set_cause(
                Cause::SlowButNormal,
                localized!(
                    "{name} は {node} で終了処理中です。",
                    "{subject} is terminating on {node}."
                ),
            );
            localized!(
                "削除された Pod は、kubelet が終了を確認するまで残ります。",
                "A deleted pod remains until the kubelet confirms that it has terminated."
            )
        } else {
            localized!(
                "{pod} は削除され、{node} で終了処理中です。",
                "Pod {pod} was deleted and is terminating on {node}."
            )
        };
        self.add_reason(reason)
            .about(&involved)
            .citing(&[objects.pod.lines()]);
    }

    /// Explains a pod whose startup is in progress and has reported no errors.
    fn explain_operation_in_progress(&mut self, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        let volume = objects.volume.meta.name.as_str();
        let attachment = self.evidence.attachment(volume, node);
        if attachment.is_some_and(|attachment| !attachment.is_attached()) {
            self.set_cause(
                Cause::SlowButNormal,
                localized!(
                    "{name} のボリュームを {node} にアタッチしています。",
                    "The volume for {subject} is being attached to {node}."
                ),
            );
        }
        let source_lines = attachment.map_or_else(
            || self.first_pod_lines(),
            |attachment| lines(&attachment.attached),
        );
        let reason = localized!(
            "エラーは報告されていません。",
            "No errors have been reported."
        );
        self.add_reason(reason)
            .about(&[(Kind::Node, node)])
            .citing(&[source_lines]);
    }

    /// Explains a pod on a node from which its PV is not accessible.
    fn explain_node_affinity_mismatch(&mut self, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        let volume = objects.volume.meta.name.as_str();
        self.set_cause(
            Cause::ZoneConflict,
            localized!(
                "{name} の PV は、ノードアフィニティが競合するため {node} からは利用できません。",
                "{subject} has a volume node affinity conflict: its PV is not accessible from {node}."
            ),
        );
        let source_lines = [
            lines(&objects.volume.topology),
            lines(&objects.pod.node),
            self.message_lines(Kind::Pod, name),
        ];
        let reason = localized!(
            "{name} は、PV が許可するゾーンやノードの外に割り当てられました。",
            "{subject} was assigned to a node that does not match the node affinity of its PV."
        );
        self.add_reason(reason)
            .about(&[(Kind::Node, node), (Kind::Pv, volume)])
            .citing(&source_lines);
    }

    /// Explains a PV that cannot be attached because it is marked for deletion.
    fn explain_terminating_volume(&mut self, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let volume = objects.volume.meta.name.as_str();
        self.set_cause(
            Cause::AttachFailed,
            localized!(
                "{name} が使う {volume} は削除中のため、アタッチできません。",
                "PV {volume}, which {subject} uses, is marked for deletion, so it can no longer be attached."
            ),
        );
        let reason = localized!(
            "PV は削除されましたが、Terminating のまま残っています。",
            "The PV was deleted and is still Terminating."
        );
        self.add_reason(reason)
            .about(&[(Kind::Pv, volume)])
            .citing(&[
                lines(&objects.volume.meta.deletion_requested_at),
                (objects.volume.meta.line, objects.volume.meta.line),
            ]);
    }

    /// Returns the input lines of the first simulated pod.
    fn first_pod_lines(&self) -> Lines {
        self.cluster
            .pods
            .iter()
            .next()
            .map_or(NO_LINES, |pod| pod.lines())
    }

    /// Returns the input line of the VolumeAttachment of `volume` on `node`.
    pub(super) fn attachment_lines(&self, volume: &str, node: &str) -> Lines {
        let mut attachments = self.cluster.attachments.iter();
        attachments
            .find(|attachment| {
                text(&attachment.volume) == Some(volume) && text(&attachment.node) == Some(node)
            })
            .map_or(NO_LINES, |attachment| {
                (attachment.meta.line, attachment.meta.line)
            })
    }

    /// Explains a Multi-Attach error.
    fn explain_attached_elsewhere(&mut self, blocker: &Blocker, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        let attached_node = blocker
            .refs
            .other_node
            .map(|id| self.outcome.node(id).meta.name)
            .unwrap_or_default();
        let confirmed_node = known_name(&attached_node).filter(|node| !self.is_inferred(node));
        self.set_multi_attach_cause(confirmed_node);

        let Text { ja, en } = match self.claim_to_name(&objects.volume.meta.name) {
            Some(claim) => localized!("PVC {claim} のボリューム", "the volume of PVC {claim}"),
            None => localized!("ボリューム", "its volume"),
        };
        let reason = match (known_name(node), confirmed_node) {
            (None, None) => {
                localized!(
                    "ボリュームは同時に 1 つのノードにしかアタッチできません。",
                    "The volume can be attached to only one node at a time."
                )
            }
            (None, Some(attached_node)) => {
                localized!(
                    "ボリュームは {attached_node} にアタッチされています。",
                    "The volume is attached to {attached_node}."
                )
            }
            (Some(node), None) => localized!(
                "{name} は {node} にスケジュールされていますが、{ja}は別のノードにアタッチされています。",
                "{subject} is scheduled on {node}, but {en} is attached to another node."
            ),
            (Some(node), Some(attached_node)) => localized!(
                "{name} は {node} にスケジュールされていますが、{ja}は {attached_node} にアタッチされています。",
                "{subject} is scheduled on {node}, but {en} is attached to {attached_node}."
            ),
        };
        let node_lines = self
            .cluster
            .pods
            .get("", name)
            .map_or(NO_LINES, |pod| lines(&pod.node));
        let event_lines = self.message_lines(Kind::Pod, name);
        let source_lines = [
            if is_in_input(event_lines) {
                event_lines
            } else {
                node_lines
            },
            self.attachment_lines(&objects.volume.meta.name, &attached_node),
        ];
        self.add_reason(reason)
            .about(&[
                (Kind::Pod, name),
                (Kind::Node, node),
                (Kind::Pv, &objects.volume.meta.name),
                (Kind::Node, &attached_node),
            ])
            .citing(&source_lines);
        self.add_alias_reason(&objects.volume);
    }

    /// Adds a reason if another PV that is in use refers to the disk of `volume`.
    fn add_alias_reason(&mut self, volume: &Volume) {
        let (index, name) = (&self.evidence.index, &volume.meta.name);
        let is_in_use =
            |it: &&Volume| it.is_bound() || !index.attachments(&it.meta.name).is_empty();
        let Some(alias) = index.aliases(name).find(is_in_use) else {
            return;
        };
        let other = &alias.meta.name;
        let reason = localized!(
            "PV {name} と PV {other} は、ドライバーと volumeHandle が同じなので、1 つのディスクです。",
            "PV {name} and PV {other} have the same driver and volumeHandle, so they are one disk."
        );
        self.add_reason(reason)
            .about(&[(Kind::Pv, name)])
            .citing(&[lines(&volume.handle), lines(&alias.handle)]);
    }

    /// Returns whether a pod is only inferred to be on `node`, because no other node is NotReady.
    fn is_inferred(&self, node: &str) -> bool {
        let inferred = &self.outcome.hypothesis.inferred;
        matches!(inferred, Some(Question::PodOnNode(_, name)) if name == node)
    }

    /// If the diagnosed pod has several PVCs and its event is about `volume`, returns the PVC that
    /// is bound to that volume.
    fn claim_to_name(&self, volume: &str) -> Option<&str> {
        let observed = self.observed;
        let pod = observed.pods.get(self.namespace, self.name)?;
        let (message, _) = self.outcome.hypothesis.message(Kind::Pod, self.name)?;
        if pod.claim_names().count() < 2 || message.get("volume") != Some(volume) {
            return None;
        }
        pod.claim_names().find(|name| {
            let claim = observed.claims.get(self.namespace, name);
            claim.is_some_and(|claim| text(&claim.volume) == Some(volume))
        })
    }

    /// Sets the cause of a Multi-Attach error, based on the first pod in its message, if any.
    fn set_multi_attach_cause(&mut self, attached_node: Option<&str>) {
        let subject = self.subject();
        let name = self.name;
        let message = self
            .outcome
            .hypothesis
            .message(Kind::Pod, name)
            .map(|(message, _)| message);
        let is_running = |pod: &str| {
            let pod = self.observed.pods.get("", pod);
            pod.is_some_and(|pod| pod.status.is(PodStatus::Running))
        };
        match message.map(|message| (message.kind, message.pods().first().copied())) {
            Some((_, Some(other))) if is_running(other) => self.set_cause(
                Cause::HeldByRunningPod,
                localized!(
                    "{name} は、{other} が使用中のボリュームを待っています。",
                    "{subject} is waiting for a volume that is in use by Pod {other}."
                ),
            ),
            Some((_, Some(other))) => self.set_cause(
                Cause::HeldByRunningPod,
                localized!(
                    "{name} は、{other} が使用中と報告されているボリュームを待っています。",
                    "{subject} is waiting for a volume that is reported to be in use by Pod {other}."
                ),
            ),
            Some((MessageKind::UsedInOtherNamespaces, _)) => self.set_cause(
                Cause::HeldByRunningPod,
                localized!(
                    "{name} は、別の Namespace の Pod が使用中と報告されているボリュームを待っています。",
                    "{subject} is waiting for a volume that is reported to be in use by a pod in another namespace."
                ),
            ),
            _ if let Some(attached_node) = attached_node => self.set_cause(
                Cause::ForceDetachWait,
                localized!(
                    "{name} は、{attached_node} にアタッチされたままのボリュームを待っています。",
                    "{subject} is waiting for a volume that is still attached to {attached_node}."
                ),
            ),
            _ => self.set_cause(
                Cause::ForceDetachWait,
                localized!(
                    "{name} は、別のノードにアタッチされたままのボリュームを待っています。",
                    "{subject} is waiting for a volume that is still attached to another node."
                ),
            ),
        }
    }

    /// Adds a reason that says whether a Terminating pod keeps its volumes attached.
    fn add_terminating_reason(&mut self, objects: &Objects) {
        let pod = objects.pod.name();
        // The attach/detach controller treats a deleted pod without running containers as
        // terminated.
        let reason = if objects.pod.running == Some(false) {
            localized!(
                "{pod} には実行中のコンテナがないため、この Pod がボリュームのデタッチを妨げることはありません。",
                "Pod {pod} has no running containers, so it does not prevent its volumes from being detached."
            )
        } else {
            localized!(
                "{pod} が Terminating の間、そのボリュームは使用中とみなされます。",
                "While Pod {pod} is Terminating, Kubernetes considers any volumes that it mounts to be in use."
            )
        };
        self.add_reason(reason)
            .about(&[(Kind::Pod, pod)])
            .citing(&[objects.pod.lines()]);
    }

    /// Appends the explanation of a blocker whose node is NotReady, out of service or deleted.
    /// Returns `false` if `blocker` is not one.
    pub(super) fn explain_unavailable_node(
        &mut self,
        blocker: &Blocker,
        objects: &Objects,
    ) -> bool {
        if self.outcome.unavailable_node(blocker).is_none() {
            return false;
        }

        let subject = self.subject();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        let is_subject = objects.pod.name() == name;
        let terminating = objects.pod.meta.deletion_requested_at.is_some();
        let has_no_claims = is_subject && objects.pod.claim_names().next().is_none();
        let are_volumes_shareable = self
            .outcome
            .volumes(blocker)
            .iter()
            .all(|volume| volume.spec.access_modes.is_multi_attach_allowed());
        // If the diagnosed pod belongs to a Deployment and its volumes can be attached to several
        // nodes, it does not block its replacement.
        let unblocked_deployment = workload_key(&objects.pod)
            .filter(|(kind, ..)| *kind == Kind::Deployment && is_subject && are_volumes_shareable);
        let holds_volume = !has_no_claims && unblocked_deployment.is_none();
        if terminating && holds_volume && self.kind == Kind::Pod {
            self.add_terminating_reason(objects);
        }
        let is_automatic = self.diagnostic.resolution == Resolution::SelfResolving;
        if is_automatic && is_subject {
            self.set_awaiting_removal_cause(objects);
        } else if is_automatic || blocker.rule == Rule::StillInUse {
            self.set_cause(
                Cause::ForceDetachWait,
                localized!(
                    "{name} は、ボリュームが {node} から強制デタッチされるのを待っています。",
                    "{subject} is waiting for its volume to be force-detached from {node}."
                ),
            );
        } else if self.kind == Kind::Pod {
            self.set_unreachable_node_cause(objects);
        }
        self.set_stuck_outlook(localized!(
            "{node} が復帰しない場合、対処しない限り復旧しません。",
            "This will not recover without action, unless {node} comes back."
        ));
        self.add_node_reason(blocker, objects);

        if let Some((_, _, owner)) = unblocked_deployment {
            let mut outlook = localized!(
                "この Pod は {node} が復帰するまで残りますが、ボリュームは占有しません。",
                "The pod remains until {node} comes back, but does not prevent other pods from using its volumes."
            );
            if terminating {
                self.cite(&[objects.pod.lines()]);
            } else {
                outlook = outlook.and(&localized!(
                    "退避されると、Deployment {owner} が代わりの Pod を作成します。",
                    "Once it is evicted, Deployment {owner} creates a replacement."
                ));
            }
            self.set_stuck_outlook(outlook);
        }
        true
    }

    /// Sets the cause for a pod that will be removed from an unavailable node without any action.
    fn set_awaiting_removal_cause(&mut self, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        if objects.pod.claim_names().next().is_none() {
            self.set_cause(
                Cause::NodeUnreachable,
                localized!(
                    "{name} は、{node} から削除されるのを待っています。",
                    "{subject} is waiting to be removed from {node}."
                ),
            );
            return;
        }
        let headline = if objects.pod.meta.deletion_requested_at.is_some() {
            localized!(
                "{name} は {node} で Terminating のままで、ボリュームはまだ強制デタッチされていません。",
                "{subject} is Terminating on {node}, and its volume has not been force-detached yet."
            )
        } else {
            localized!(
                "{name} は、利用できない {node} 上にあります。代わりの Pod は、ボリュームが強制デタッチされた後に起動できます。",
                "{subject} is on {node}, which is unavailable. Its replacement can start after the volume is force-detached."
            )
        };
        self.set_cause(Cause::ForceDetachWait, headline);
    }

    /// Sets the cause for a pod that is on an unavailable node, or whose volume is attached to one.
    fn set_unreachable_node_cause(&mut self, objects: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let node = objects.node.meta.name.as_str();
        // A node that was deleted or tainted out-of-service is not necessarily NotReady.
        let (ja_state, en_state) = if objects.node.is_not_ready() {
            ("NotReady の", "NotReady")
        } else {
            ("利用できない", "unavailable")
        };
        let is_inferred = self.is_inferred(node);
        let headline = if is_inferred && objects.pod.name() != name {
            localized!(
                "{name} はボリュームを待っています。そのボリュームは、{ja_state} {node} にアタッチされたままの可能性が高いです。",
                "{subject} is waiting for a volume that is likely still attached to {node}, which is {en_state}."
            )
        } else if is_inferred {
            localized!(
                "{name} は Terminating のままです。{ja_state} {node} 上にある可能性が高いです。",
                "{subject} is stuck Terminating, likely on {node}, which is {en_state}."
            )
        } else if objects.pod.name() != name {
            localized!(
                "{name} は、{ja_state} {node} にアタッチされたままのボリュームを待っています。",
                "{subject} is waiting for a volume that is still attached to {node}, which is {en_state}."
            )
        } else if objects.node.status.is_none() {
            localized!(
                "{name} が動いていた {node} はすでに存在せず、Pod を再作成するコントローラーもありません。",
                "{subject} was on {node}, which no longer exists, and no controller will recreate the pod."
            )
        } else if objects.pod.meta.deletion_requested_at.is_some() {
            localized!(
                "{name} は、{ja_state} {node} で Terminating のままになっています。",
                "{subject} is stuck Terminating on {node}, which is {en_state}."
            )
        } else {
            localized!(
                "{name} は、{ja_state} {node} 上にあります。",
                "{subject} is on {node}, which is {en_state}."
            )
        };
        self.set_cause(Cause::NodeUnreachable, headline);
        if objects.node.is_not_ready() {
            self.set_root_cause(localized!(
                "{node} が NotReady です。",
                "{node} is NotReady."
            ));
        }
    }

    /// Adds the reason why an unavailable node has not released a pod or its volume yet.
    fn add_node_reason(&mut self, blocker: &Blocker, objects: &Objects) {
        let pod = objects.pod.name();
        let node = objects.node.meta.name.as_str();
        let involved = [(Kind::Node, node), (Kind::Pod, pod)];
        if objects.node.status.is_none() {
            let source_lines = [
                lines(&objects.pod.node),
                self.attachment_lines(&objects.volume.meta.name, node),
            ];
            let reason = localized!(
                "{node} はすでに存在しません。ボリュームは、そのノードの Pod が削除されてから 6 分後に強制デタッチされます。残っている Pod は、1 分ほどでガベージコレクションされます。",
                "{node} no longer exists. Any pods that remain on it are garbage-collected within about a minute. The volume is force-detached 6 minutes after its pod is deleted."
            );
            self.add_reason(reason)
                .about(&involved)
                .citing(&source_lines);
            return;
        }
        if let Some(taint) = objects.node.out_of_service_taint()
            && self.diagnostic.resolution != Resolution::NeedsAction
        {
            let reason = localized!(
                "{node} には out-of-service taint があるため、Kubernetes は通常の 6 分のタイムアウトを待たずにボリュームを強制デタッチします。",
                "{node} has the out-of-service taint, so Kubernetes will force-detach the volume without waiting for the usual 6-minute timeout."
            );
            self.add_reason(reason)
                .about(&involved)
                .citing(&[(taint.line, taint.line)]);
            return;
        }
        let reason = if blocker.refs.pod.is_none() {
            localized!(
                "{node} は NotReady です。attach/detach コントローラーは 6 分待ってから強制デタッチします。{node} がまだ動いていると、データが壊れるおそれがあります。",
                "{node} is NotReady. The attach/detach controller waits 6 minutes and then force-detaches the volume. If {node} is still running, that can corrupt the data."
            )
        } else if self.is_inferred(node) {
            localized!(
                "NotReady のノードは {node} だけです。{pod} がそのノード上にある場合、kubelet はその終了を確認できません。",
                "{node} is the only NotReady node. If Pod {pod} is on it, the kubelet cannot confirm that the pod has terminated."
            )
        } else if objects.pod.meta.deletion_requested_at.is_none() {
            localized!(
                "{node} に到達できないため、{pod} が退避されても、kubelet はその終了を確認できません。",
                "{node} is unreachable, so even if Pod {pod} is evicted, the kubelet cannot confirm that it has terminated."
            )
        } else {
            localized!(
                "{node} に到達できないため、kubelet は {pod} の終了を確認できません。",
                "{node} is unreachable, so its kubelet cannot confirm that Pod {pod} has terminated."
            )
        };
        self.add_reason(reason)
            .about(&involved)
            .citing(&[lines(&objects.node.status)]);
    }
}

/// Returns `name`, or `None` if it is a placeholder for a name that the input does not show.
fn known_name(name: &str) -> Option<&str> {
    (!is_unnamed(name)).then_some(name)
}
