//! Explains blockers that involve a pod's node, or the node that a volume is attached to.

use super::Teller;
use crate::answer::Cause;
use crate::convert::workload_key;
use crate::simulation::{Ends, Objects};
use crate::text::say;
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Kind, Observation, PodStatus, lines, text};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{Link, Rule};

impl Teller<'_> {
    /// Appends the explanation of an attachment blocker. Returns `false` if `blocker` is not one.
    pub(super) fn attachment(&mut self, link: &Link, of: &Objects) -> bool {
        let (name, other, node, volume) =
            (self.name, of.pod.name(), of.node.meta.name.as_str(), of.volume.meta.name.as_str());
        let both = [(Kind::Pod, other), (Kind::Node, node)];
        let moving = matches!(self.answer.cause, Cause::ForceDetachWait | Cause::HeldByRunningPod);
        match link.rule {
            Rule::NotAttached => {}
            Rule::AttachedElsewhere => self.attached_elsewhere(link, of),
            Rule::StillWanted if of.pod.meta.deleted.is_some() => self.still_terminating(of),
            Rule::StillWanted if link.about.volume.is_none() => self.single_pod(of),
            Rule::StillWanted => {
                let sentence = match placeholder::is(node) {
                    true => say!(
                        "{name} は、{other} が使用中のボリュームを待っています。",
                        "{name} is waiting for a volume that is in use by {other}."
                    ),
                    false => say!(
                        "{name} は、{node} 上の {other} が使用中のボリュームを待っています。",
                        "{name} is waiting for a volume that is in use by {other} on {node}."
                    ),
                };
                self.waits(Cause::HeldByRunningPod, sentence);
                let keeps = match of.pod.runs {
                    Some(true) => say!(
                        "{other} が実行中のため、ボリュームはアタッチされたままです。",
                        "{other} is still running, so the volume stays attached."
                    ),
                    _ => say!(
                        "{other} は実行中ではありませんが、存在する間はボリュームがアタッチされたままです。",
                        "{other} is not running, but the volume stays attached as long as that pod exists."
                    ),
                };
                self.because(keeps, &both, &[of.pod.lines()]);
            }
            Rule::RolloutWaits => {
                let old = self.outcome.other(link).pod;
                let deployment = Vec::from_iter(workload_key(&old).map(|(kind, _, name)| (kind, name)));
                self.because(
                    say!(
                        "ローリングアップデートは、新しい Pod が Ready になるまで古い Pod を残します。",
                        "A rolling update keeps the old pod until the new one is Ready."
                    ),
                    &deployment,
                    &[old.lines(), lines(&old.owner)],
                );
            }
            Rule::UnconfirmedEnd | Rule::StillInUse | Rule::CallUnderWay if moving => {
                self.waits(
                    Cause::SlowButNormal,
                    say!(
                        "{name} は、ボリュームが {node} からデタッチされるのを待っています。",
                        "{name} is waiting for its volume to be detached from {node}."
                    ),
                );
                self.because(
                    say!(
                        "{node} は到達可能で、ボリュームを解放している途中です。",
                        "{node} is reachable and is releasing the volume."
                    ),
                    &both[1..],
                    &[lines(&of.node.status)],
                );
            }
            Rule::UnconfirmedEnd => {
                if other == name {
                    self.waits(
                        Cause::SlowButNormal,
                        say!("{name} は {node} で終了処理中です。", "{name} is terminating on {node}."),
                    );
                }
                self.because(
                    say!(
                        "{other} は削除され、{node} で終了処理中です。",
                        "{other} was deleted and is terminating on {node}."
                    ),
                    &both,
                    &[of.pod.lines()],
                );
            }
            Rule::CallUnderWay | Rule::Starting | Rule::NotReportedInUse | Rule::BackOff => {
                let one = self.evidence.attachment(volume, node);
                if one.is_some_and(|one| !one.is_attached()) {
                    self.waits(
                        Cause::SlowButNormal,
                        say!(
                            "{name} のボリュームを {node} にアタッチしています。",
                            "The volume for {name} is being attached to {node}."
                        ),
                    );
                }
                let at = one.map_or_else(|| self.pod_lines(), |one| lines(&one.attached));
                self.because(
                    say!("エラーは報告されていません。", "No errors have been reported."),
                    &both[1..],
                    &[at],
                );
            }
            Rule::AffinityHere => {
                self.waits(
                    Cause::ZoneConflict,
                    say!(
                        "{name} の PV は、ノードアフィニティが競合するため {node} からは利用できません。",
                        "{name} has a volume node affinity conflict: its PV is not accessible from {node}."
                    ),
                );
                let at = [lines(&of.volume.places), lines(&of.pod.node), self.message_lines(Kind::Pod, name)];
                self.because(
                    say!(
                        "{name} は、PV が許可するゾーンやノードの外に割り当てられました。",
                        "{name} was assigned to a node outside the zone or node that its PV requires."
                    ),
                    &[both[1], (Kind::Pv, volume)],
                    &at,
                );
            }
            Rule::VolumeMarked => {
                self.waits(
                    Cause::AttachFailed,
                    say!(
                        "{name} が使う {volume} は削除中のため、アタッチできません。",
                        "The volume {volume} used by {name} is marked for deletion, so it can no longer be attached."
                    ),
                );
                self.because(
                    say!("PV は削除されましたが、Terminating のまま残っています。", "The PV was deleted and is still Terminating."),
                    &[(Kind::Pv, volume)],
                    &[lines(&of.volume.meta.deleted), (of.volume.meta.line, of.volume.meta.line)],
                );
            }
            Rule::StillAttached => {
                self.waits(
                    Cause::InUseProtection,
                    say!(
                        "{name} は、{node} からデタッチされるまで削除されません。",
                        "{name} cannot be deleted until it is detached from {node}."
                    ),
                );
                self.because(
                    say!("まだノードにアタッチされています。", "It is still attached to a node."),
                    &both[1..],
                    &[self.attachment_lines(volume, node)],
                );
            }
            _ => return false,
        }
        true
    }

    fn pod_lines(&self) -> tsunagu_kubectl::Lines {
        self.outcome.hypothesis.cluster.pods.iter().next().map_or((0, 0), |pod| pod.lines())
    }

    pub(super) fn attachment_lines(&self, volume: &str, node: &str) -> tsunagu_kubectl::Lines {
        let mut all = self.outcome.hypothesis.cluster.attachments.iter();
        all.find(|one| text(&one.volume) == Some(volume) && text(&one.node) == Some(node))
            .map_or((0, 0), |one| (one.meta.line, one.meta.line))
    }

    fn attached_elsewhere(&mut self, link: &Link, of: &Objects) {
        let (name, node) = (self.name, of.node.meta.name.as_str());
        let there = link.about.holder.map(|id| self.outcome.node(id).meta.name).unwrap_or_default();
        let message = self.outcome.hypothesis.message(Kind::Pod, name).map(|(message, _)| message);
        match message.map(|message| (message.what, message.pods().first().copied())) {
            Some((_, Some(other)))
                if self
                    .evidence
                    .seen
                    .pods
                    .get("", other)
                    .is_some_and(|pod| pod.status.is(PodStatus::Running)) =>
            {
                self.waits(
                    Cause::HeldByRunningPod,
                    say!(
                        "{name} は、{other} が使用中のボリュームを待っています。",
                        "{name} is waiting for a volume that is in use by {other}."
                    ),
                )
            }
            Some((_, Some(holder))) => self.waits(
                Cause::HeldByRunningPod,
                say!(
                    "{name} は、{holder} が使用していたボリュームを待っています。",
                    "{name} is waiting for a volume that was in use by {holder}."
                ),
            ),
            Some((What::UsedByOthers, _)) => self.waits(
                Cause::HeldByRunningPod,
                say!(
                    "{name} は、別の Namespace の Pod が使用していたボリュームを待っています。",
                    "{name} is waiting for a volume that was in use by a pod in another namespace."
                ),
            ),
            _ => self.waits(
                Cause::ForceDetachWait,
                say!(
                    "{name} は、別のノードにアタッチされたままのボリュームを待っています。",
                    "{name} is waiting for a volume that is still attached to another node."
                ),
            ),
        }
        let sentence = match (placeholder::is(node), placeholder::is(&there)) {
            (true, true) => {
                say!("ボリュームは別のノードにアタッチされています。", "The volume is attached to another node.")
            }
            (true, false) => {
                say!("ボリュームは {there} にアタッチされています。", "The volume is attached to {there}.")
            }
            (false, true) => say!(
                "{name} は {node} にスケジュールされていますが、ボリュームは別のノードにアタッチされています。",
                "{name} is scheduled on {node}, but its volume is attached to another node."
            ),
            (false, false) => say!(
                "{name} は {node} にスケジュールされていますが、ボリュームは {there} にアタッチされています。",
                "{name} is scheduled on {node}, but its volume is attached to {there}."
            ),
        };
        let placed =
            self.outcome.hypothesis.cluster.pods.get("", name).map_or((0, 0), |pod| lines(&pod.node));
        let at = [
            Some(self.message_lines(Kind::Pod, name)).filter(|at| at.0 > 0).unwrap_or(placed),
            self.attachment_lines(&of.volume.meta.name, &there),
        ];
        self.because(
            sentence,
            &[(Kind::Pod, name), (Kind::Node, node), (Kind::Pv, &of.volume.meta.name), (Kind::Node, &there)],
            &at,
        );
    }

    fn still_terminating(&mut self, of: &Objects) {
        let other = of.pod.name();
        self.because(
            say!(
                "{other} が Terminating のままなので、ボリュームは引き続き使用中とみなされます。",
                "{other} is still Terminating, so its volume is still considered in use."
            ),
            &[(Kind::Pod, other)],
            &[of.pod.lines()],
        );
    }

    /// Appends the explanation of a blocker whose node is NotReady, out of service or deleted.
    /// Returns `false` if `blocker` is not one.
    pub(super) fn dead_node(&mut self, link: &Link, of: &Objects) -> bool {
        if self.outcome.dead_node(link).is_none() {
            return false;
        }
        let (name, other, node) = (self.name, of.pod.name(), of.node.meta.name.as_str());
        let (both, status) = ([(Kind::Node, node), (Kind::Pod, other)], lines(&of.node.status));
        let (own, ending) = (other == name, of.pod.meta.deleted.is_some());
        let diskless = own && of.pod.claim_names().next().is_none();
        if ending && !diskless && self.kind == Kind::Pod {
            self.still_terminating(of);
        }
        if self.answer.ends == Ends::Itself && diskless {
            self.waits(
                Cause::NodeDead,
                say!(
                    "{name} は、{node} から削除されるのを待っています。",
                    "{name} is waiting to be removed from {node}."
                ),
            );
        } else if self.answer.ends == Ends::Itself || link.rule == Rule::StillInUse {
            self.waits(
                Cause::ForceDetachWait,
                say!(
                    "{name} は、ボリュームが {node} から強制デタッチされるのを待っています。",
                    "{name} is waiting for its volume to be force-detached from {node}."
                ),
            );
        } else if self.kind == Kind::Pod {
            let sentence = match (own, ending) {
                (true, _) if of.node.status.is_none() => say!(
                    "{name} が動いていた {node} はすでに存在せず、Pod を再作成するコントローラーもありません。",
                    "{name} was on {node}, which no longer exists, and no controller will recreate the pod."
                ),
                (true, true) => say!(
                    "{name} は、NotReady の {node} で Terminating のままになっています。",
                    "{name} is stuck Terminating on {node}, which is NotReady."
                ),
                (true, false) => say!(
                    "{name} は、NotReady になった {node} 上にあります。",
                    "{name} is on {node}, which is NotReady."
                ),
                (false, _) => say!(
                    "{name} は、NotReady の {node} にアタッチされたままのボリュームを待っています。",
                    "{name} is waiting for a volume that is still attached to {node}, which is NotReady."
                ),
            };
            self.waits(Cause::NodeDead, sentence);
        }
        self.unless(say!(
            "{node} が復帰しない場合、対処しない限り復旧しません。",
            "This will not recover without action, unless {node} comes back."
        ));
        match of.node.out_of_service() {
            _ if of.node.status.is_none() => {
                let at = [lines(&of.pod.node), self.attachment_lines(&of.volume.meta.name, node)];
                self.because(say!("{node} はすでに存在しません。その Pod は 1 分ほどでガベージコレクションされ、その 6 分後にボリュームが強制デタッチされます。", "{node} no longer exists. Its pods are garbage-collected within about a minute, and the volume is force-detached 6 minutes later."), &both, &at);
            }
            Some(taint) if self.answer.ends == Ends::Itself => {
                self.because(
                    say!(
                        "{node} には out-of-service taint があるため、ボリュームは待機なしでデタッチされます。",
                        "{node} has the out-of-service taint, so the volume is detached immediately."
                    ),
                    &both,
                    &[(taint.line, taint.line)],
                );
            }
            _ if link.about.pod.is_none() => self.because(
                say!(
                    "{node} は NotReady です。attach/detach コントローラーは 6 分待ってから強制デタッチします。",
                    "{node} is NotReady. The attach/detach controller waits 6 minutes and then force-detaches the volume."
                ),
                &both,
                &[status],
            ),
            _ => self.because(
                say!(
                    "{node} に到達できないため、kubelet は {other} の終了を確認できません。",
                    "{node} is unreachable, so its kubelet cannot confirm that {other} has terminated."
                ),
                &both,
                &[status],
            ),
        }
        if let Some((Kind::Deployment, _, owner)) = workload_key(&of.pod)
            && own
            && self.outcome.volumes(link).iter().all(|volume| volume.spec.modes.many_nodes())
        {
            self.unless(say!("この Pod は {node} が復帰するまで残りますが、ボリュームは占有しません。退避されると、Deployment {owner} が代わりの Pod を作成します。", "This pod remains until {node} comes back, but does not block any volume. Once it is evicted, Deployment {owner} creates a replacement."));
        }
        true
    }
}
