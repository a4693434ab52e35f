//! A pod and its node, a disk and the node that has it.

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
    /// Tells a link if it is of this kind, and says whether it is.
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
                        "{name} は、{other} が使っているディスクを待っています。",
                        "{name} waits for a disk that {other} is using."
                    ),
                    false => say!(
                        "{name} は、{node} で動いている {other} が使っているディスクを待っています。",
                        "{name} waits for a disk that {other} is using on {node}."
                    ),
                };
                self.waits(Cause::HeldByRunningPod, sentence);
                let keeps = match of.pod.runs {
                    Some(true) => say!(
                        "{other} は動いていて、ディスクを手放しません。",
                        "{other} runs and keeps the disk."
                    ),
                    _ => say!(
                        "{other} は動いていませんが、ある間はディスクを手放しません。",
                        "{other} does not run, but keeps the disk for as long as it is there."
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
                        "A rolling update keeps the old pod until the new one is ready."
                    ),
                    &deployment,
                    &[old.lines(), lines(&old.owner)],
                );
            }
            Rule::UnconfirmedEnd | Rule::StillInUse | Rule::CallUnderWay if moving => {
                self.waits(
                    Cause::SlowButNormal,
                    say!(
                        "{name} は、{node} から外れるディスクを待っています。",
                        "{name} waits for its disk to be detached from {node}."
                    ),
                );
                self.because(
                    say!(
                        "{node} は応答していて、ディスクを外すところです。",
                        "{node} answers and is letting go of the disk."
                    ),
                    &both[1..],
                    &[lines(&of.node.status)],
                );
            }
            Rule::UnconfirmedEnd => {
                if other == name {
                    self.waits(
                        Cause::SlowButNormal,
                        say!("{name} は {node} で終了中です。", "{name} is ending on {node}."),
                    );
                }
                self.because(
                    say!(
                        "{other} は削除され、{node} で終了するところです。",
                        "{other} was deleted, and {node} is ending it."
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
                            "{name} のディスクは {node} につながれているところです。",
                            "The disk of {name} is being attached to {node}."
                        ),
                    );
                }
                let at = one.map_or_else(|| self.pod_lines(), |one| lines(&one.attached));
                self.because(
                    say!("失敗を伝えるものはありません。", "Nothing tells of a failure."),
                    &both[1..],
                    &[at],
                );
            }
            Rule::AffinityHere => {
                self.waits(
                    Cause::ZoneConflict,
                    say!(
                        "{name} のディスクは、{node} からは使えない場所にあります。",
                        "The disk of {name} is in a place that {node} cannot reach."
                    ),
                );
                let at = [lines(&of.volume.places), lines(&of.pod.node), self.message_lines(Kind::Pod, name)];
                self.because(
                    say!(
                        "{name} は、ディスクのゾーンやノードの外に置かれました。",
                        "{name} was placed outside the zone or node of its disk."
                    ),
                    &[both[1], (Kind::Pv, volume)],
                    &at,
                );
            }
            Rule::VolumeMarked => {
                self.waits(
                    Cause::AttachFailed,
                    say!(
                        "{name} のボリューム {volume} は削除中で、もうつながりません。",
                        "The volume {volume} of {name} is being deleted, and is not attached any more."
                    ),
                );
                self.because(
                    say!("削除され、まだ残っています。", "It was deleted and is still there."),
                    &[(Kind::Pv, volume)],
                    &[lines(&of.volume.meta.deleted), (of.volume.meta.line, of.volume.meta.line)],
                );
            }
            Rule::StillAttached => {
                self.waits(
                    Cause::InUseProtection,
                    say!(
                        "{name} は、{node} から外れるまで削除されません。",
                        "{name} is not deleted until it is detached from {node}."
                    ),
                );
                self.because(
                    say!("まだノードにつながっています。", "It is still attached to a node."),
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
                        "{name} は、{other} が使っているディスクを待っています。",
                        "{name} waits for a disk that {other} is using."
                    ),
                )
            }
            Some((_, Some(holder))) => self.waits(
                Cause::HeldByRunningPod,
                say!(
                    "{name} は、{holder} が使っていたディスクを待っています。",
                    "{name} waits for a disk that {holder} was using."
                ),
            ),
            Some((What::UsedByOthers, _)) => self.waits(
                Cause::HeldByRunningPod,
                say!(
                    "{name} は、別の Namespace の Pod が使っていたディスクを待っています。",
                    "{name} waits for a disk that a pod of another namespace was using."
                ),
            ),
            _ => self.waits(
                Cause::ForceDetachWait,
                say!(
                    "{name} は、別のノードにまだつながっているディスクを待っています。",
                    "{name} waits for a disk that is still attached to another node."
                ),
            ),
        }
        let sentence = match (placeholder::is(node), placeholder::is(&there)) {
            (true, true) => {
                say!("ディスクは別のノードにつながっています。", "The disk is attached to another node.")
            }
            (true, false) => {
                say!("ディスクは {there} につながっています。", "The disk is attached to {there}.")
            }
            (false, true) => say!(
                "{name} は {node} にあり、ディスクは別のノードにつながっています。",
                "{name} is on {node}, and its disk is attached to another node."
            ),
            (false, false) => say!(
                "{name} は {node} にあり、ディスクは {there} につながっています。",
                "{name} is on {node}, and its disk is attached to {there}."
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
                "{other} は終了中のまま残り、ディスクはまだ {other} のものです。",
                "{other} is still Terminating, so the disk still counts as its own."
            ),
            &[(Kind::Pod, other)],
            &[of.pod.lines()],
        );
    }

    /// Tells a link if its node does not answer, and says whether that is so.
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
                    "{name} は、{node} から片付けられるのを待っています。",
                    "{name} waits to be removed from {node}."
                ),
            );
        } else if self.answer.ends == Ends::Itself || link.rule == Rule::StillInUse {
            self.waits(
                Cause::ForceDetachWait,
                say!(
                    "{name} は、{node} から強制的に外されるディスクを待っています。",
                    "{name} waits for its disk to be detached from {node} by force."
                ),
            );
        } else if self.kind == Kind::Pod {
            let sentence = match (own, ending) {
                (true, _) if of.node.status.is_none() => say!(
                    "{name} のノード {node} はもうなく、{name} を作り直すものもありません。",
                    "The node {node} of {name} is gone, and nothing makes the pod again."
                ),
                (true, true) => say!(
                    "{name} は、応答しない {node} で終了を待っています。",
                    "{name} waits to end on {node}, which does not answer."
                ),
                (true, false) => say!(
                    "{name} は、応答しなくなった {node} にあります。",
                    "{name} is on {node}, which has stopped answering."
                ),
                (false, _) => say!(
                    "{name} は、応答しない {node} が持つディスクを待っています。",
                    "{name} waits for a disk on {node}, which does not answer."
                ),
            };
            self.waits(Cause::NodeDead, sentence);
        }
        self.unless(say!(
            "{node} が戻るか、人が手を打つまで終わりません。",
            "This does not end unless {node} comes back, or you act."
        ));
        match of.node.out_of_service() {
            _ if of.node.status.is_none() => {
                let at = [lines(&of.pod.node), self.attachment_lines(&of.volume.meta.name, node)];
                self.because(say!("{node} はもうありません。そこにあった Pod は 1 分ほどで片付き、その 6 分後にディスクが外れます。", "{node} is gone. Its pods are removed within about a minute; 6 minutes later the disk is detached."), &both, &at);
            }
            Some(taint) if self.answer.ends == Ends::Itself => {
                self.because(
                    say!(
                        "{node} は使用停止(out-of-service)にされたので、待たずに外されます。",
                        "{node} was declared out of service, so the disk is detached without a wait."
                    ),
                    &both,
                    &[(taint.line, taint.line)],
                );
            }
            _ if link.about.pod.is_none() => self.because(
                say!(
                    "{node} は応答しません。コントローラーは 6 分待ってから、確認なしで外します。",
                    "{node} does not answer. The controller waits 6 minutes and then detaches without it."
                ),
                &both,
                &[status],
            ),
            _ => self.because(
                say!(
                    "{node} が応答しないので、{other} が終わったことを誰も確かめられません。",
                    "{node} does not answer, so nobody can confirm that {other} has ended."
                ),
                &both,
                &[status],
            ),
        }
        if let Some((Kind::Deployment, _, owner)) = workload_key(&of.pod)
            && own
            && self.outcome.volumes(link).iter().all(|volume| volume.spec.modes.many_nodes())
        {
            self.unless(say!("この Pod は {node} が戻るまで残りますが、ディスクは塞ぎません。退去のあと、{owner} が代わりを作ります。", "This pod stays until {node} comes back, but blocks no disk: once it is evicted, {owner} makes another."));
        }
        true
    }
}
