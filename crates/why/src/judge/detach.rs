//! A volume that no running pod wants any more, and that has not left its node.

use super::node::Life as NodeLife;
use super::pod::Life;
use super::{Judge, forced, lines, namespace, object, workload};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, Text, say};
use crate::message::{Fault, What, rpc_description};
use crate::situation::{Attachment, Claim, Event, Kind, Pod, many_nodes, text};

impl<'s> Judge<'s> {
    /// Nobody wants the volume there any more, and it is still there.
    pub(super) fn released(
        &self,
        pod: &'s Pod,
        holder: Option<&'s Pod>,
        node: &str,
        event: Option<&'s Event>,
    ) -> Answer {
        let life = self.node_life(node);
        match life {
            NodeLife::Silent(at) | NodeLife::OutOfService(at) => {
                self.forced_detach(pod, node, life, event, at)
            }
            NodeLife::Gone => self.forced_detach(pod, node, life, event, (0, 0)),
            NodeLife::Ready(at) => self.let_go(pod, holder, node, event, at),
            NodeLife::Unknown => {
                let name = self.name(pod);
                let sentence = say!(
                    "{name} は、別のノードにまだつながっているディスクを待っています。",
                    "{name} waits for a disk that is still attached to another node."
                );
                let answer = Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Unknown, Cause::ForceDetachWait, sentence).outlook(say!(
                    "そのノードが応答していれば 1 分ほど、応答しなければ 6 分ほどで外れます。",
                    "If that node answers, it is detached within about a minute; if not, after about 6 minutes."
                ));
                let answer = self.waits(pod, answer, event);
                let answer = answer.ask(
                    "kubectl get volumeattachments".into(),
                    say!("ディスクがどのノードにつながっているか", "to which node the disk is attached"),
                );
                answer.ask(
                    "kubectl get nodes".into(),
                    say!("そのノードが応答しているか", "whether that node answers"),
                )
            }
        }
    }

    /// A node that answers lets go within seconds, or something is wrong with it.
    pub(super) fn let_go(
        &self,
        pod: &'s Pod,
        holder: Option<&'s Pod>,
        node: &str,
        event: Option<&'s Event>,
        at: Lines,
    ) -> Answer {
        let name = self.name(pod);
        let deleted = holder.filter(|holder| self.life(holder) == Life::Ending);
        // A pod that still ends may take its grace period.
        let grace = if deleted.is_some() { 30 } else { 0 };
        let since = deleted
            .and_then(|holder| Some(holder.meta.deleted.as_ref()?.value))
            .filter(|since| since.ago.is_some());
        let volumes = self.wanted(pod).into_iter().filter_map(|claim| text(&claim.volume));
        let released = volumes
            .flat_map(|volume| self.index.attachments(volume))
            .find_map(|one| self.index.released(one));
        // Since when it is known that no pod there wants it.
        let free = |event: &&Event| {
            event.message.what == What::AttachedElsewhere || event.message.fault == Fault::HeldElsewhere
        };
        let all = || self.events(Kind::Pod, &pod.meta.namespace, &pod.meta.name);
        let since = since
            .or(released)
            .or_else(|| all().filter(free).map(|event| event.first).max_by_key(|first| first.ago));
        // The pod that the event names may have ended long after this one was made.
        let named = event.is_some_and(|event| event.message.what == What::UsedByPods);
        let stopped =
            || self.newest(holder?, |event| event.message.what == What::Killing).map(|event| event.last);
        let made = Some(pod.meta.made).filter(|made| !named || made.ago <= Some(grace + self.letting_go()));
        let since = since.or_else(stopped).or(made).filter(|since| since.ago.is_some());
        let limit = grace + self.letting_go();
        // Its containers have ended, and only unmounting keeps the pod from going.
        let unmounting = holder
            .and_then(|holder| holder.ended?.ago)
            .is_some_and(|ago| ago > self.latest(&[|times| times.unmount.latest]));
        match since {
            _ if unmounting => self.unmount_fails(pod, holder, node, event, at),
            Some(since) if since.ago > Some(limit) => self.unmount_fails(pod, holder, node, event, at),
            _ => {
                let since = since.and_then(|since| since.most()).filter(|most| *most <= limit);
                let sentence = say!(
                    "{name} は、{node} から外れるディスクを待っています。",
                    "{name} waits for its disk to be detached from {node}."
                );
                let ends = if since.is_some() { Ends::Itself } else { Ends::Unknown };
                let answer =
                    Answer::new(object(Kind::Pod, &pod.meta.name), ends, Cause::SlowButNormal, sentence);
                let answer = if since.is_some() { answer.within(0, grace + self.moving()) } else { answer };
                let answer = self.waits(pod, answer, event).because(
                    say!(
                        "{node} は応答していて、ディスクを外すところです。",
                        "{node} answers and is letting go of the disk."
                    ),
                    &[object(Kind::Node, node)],
                    &[at],
                );
                if since.is_some() {
                    answer
                } else {
                    answer.ask(
                        "kubectl describe volumeattachment".into(),
                        say!("外せない理由があるか", "whether something keeps it from being detached"),
                    )
                }
            }
        }
    }

    /// A healthy node that does not let go.
    pub(super) fn unmount_fails(
        &self,
        pod: &'s Pod,
        holder: Option<&'s Pod>,
        node: &str,
        event: Option<&Event>,
        at: Lines,
    ) -> Answer {
        let name = self.name(pod);
        let itself = holder.is_some_and(|holder| std::ptr::eq(holder, pod));
        let sentence = if itself {
            say!(
                "{name} は、{node} でディスクをアンマウントできず、終われません。",
                "{name} cannot end, because {node} cannot unmount its disk."
            )
        } else {
            say!(
                "{name} は、{node} が手放さないディスクを待っています。",
                "{name} waits for a disk that {node} does not let go of."
            )
        };
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::DetachFailed, sentence);
        let answer = match event {
            Some(event) if itself => {
                let error = event.message.error();
                answer.because(say!("ノードの返事: {error}", "The node says: {error}"), &[], &[event.lines])
            }
            _ => self.waits(pod, answer, event),
        };
        let answer = match holder {
            Some(holder) => {
                let other = self.name(holder);
                answer.because(
                    say!(
                        "{other} はもう動いていませんが、ディスクのアンマウントが終わりません。",
                        "{other} no longer runs, but its disk is not unmounted."
                    ),
                    &[object(Kind::Pod, &holder.meta.name)],
                    &[self.seen_at(holder)],
                )
            }
            None => answer,
        };
        answer
            .because(
                say!("{node} は Ready なので、強制的には外されません。", "{node} is Ready, so nothing is ever detached from it by force."),
                &[object(Kind::Node, node)],
                &[at],
            )
            .way(
                say!("{node} で、マウントを使っているプロセスを終わらせる。アンマウントはそのあと自分で進みます。", "On {node}, end the process that keeps the mount busy. The unmount is tried again by itself."),
                &[],
                Some([0, 130]),
                None,
            )
            .way(
                say!("{node} の Pod を移してから、{node} を再起動する。", "Move the pods away from {node}, then restart it."),
                &[format!("kubectl drain {node} --ignore-daemonsets")],
                None,
                Some(say!("{node} のほかの Pod も移ります。Pod を強制削除しても、ディスクは外れません。", "All other pods of {node} move, too. Deleting the pod by force does not free the disk.")),
            )
            .ask(format!("kubectl get node {node} -o yaml"), say!("volumesInUse にまだこのディスクがあるか", "whether volumesInUse still lists the disk"))
    }

    /// The storage does not detach it.
    pub(super) fn detach_fails(
        &self,
        pod: &'s Pod,
        one: &Attachment,
        error: &str,
        at: Lines,
        event: Option<&Event>,
    ) -> Answer {
        let name = self.name(pod);
        let node = text(&one.node).unwrap_or_default();
        let error = rpc_description(error);
        let sentence = say!(
            "{name} のディスクを、ストレージが {node} から外せません。",
            "The storage cannot detach the disk of {name} from {node}."
        );
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::DetachFailed, sentence)
                .outlook(say!(
                    "ストレージが直るまで終わりません。",
                    "This does not end until the storage is repaired."
                ));
        self.waits(pod, answer, event)
            .because(
                say!("ドライバーの返事: {error}", "The driver says: {error}"),
                &[object(Kind::VolumeAttachment, &one.meta.name), object(Kind::Node, node)],
                &[at],
            )
            .way(
                say!(
                    "ストレージ側の原因を直す。次の試みは自分で始まります。",
                    "Repair the storage. The next try comes by itself."
                ),
                &[],
                Some([0, 300]),
                None,
            )
    }

    /// The pod or its disk is on a node that does not answer.
    pub(super) fn node_dead(&self, pod: &'s Pod, holder: &'s Pod, node: &str, at: Lines) -> Answer {
        let (name, other) = (self.name(pod), self.name(holder));
        let itself = std::ptr::eq(pod, holder);
        let sentence = match (itself, self.life(pod)) {
            (true, Life::Ending) => say!(
                "{name} は、応答しない {node} で終了を待っています。",
                "{name} waits to end on {node}, which does not answer."
            ),
            (true, _) => say!(
                "{name} は、応答しなくなった {node} にあります。",
                "{name} is on {node}, which has stopped answering."
            ),
            _ => say!(
                "{name} は、応答しない {node} が持つディスクを待っています。",
                "{name} waits for a disk on {node}, which does not answer."
            ),
        };
        let answer = Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::NodeDead, sentence)
            .outlook(say!(
                "{node} が戻るか、人が手を打つまで終わりません。",
                "This does not end unless {node} comes back, or you act."
            ));
        let answer = if itself {
            answer
        } else {
            self.waits(pod, answer, self.newest(pod, |event| event.message.what == What::UsedByPods))
        };
        let ending = self.life(holder) == Life::Ending;
        let answer = if ending && (!itself || pod.claim_names().next().is_some()) {
            answer.because(
                say!(
                    "{other} は終了中のまま残り、ディスクはまだ {other} のものです。",
                    "{other} is still Terminating, so the disk still counts as its own."
                ),
                &[object(Kind::Pod, &holder.meta.name)],
                &[self.seen_at(holder)],
            )
        } else {
            answer
        };
        let answer = answer.because(
            say!(
                "{node} が応答しないので、{other} が終わったことを誰も確かめられません。",
                "{node} does not answer, so nobody can confirm that {other} has ended."
            ),
            &[object(Kind::Node, node), object(Kind::Pod, &holder.meta.name)],
            &[at],
        );
        let shared = |claim: Option<&Claim>| claim.is_some_and(|claim| many_nodes(&claim.modes));
        let free =
            itself && pod.claims.is_some() && self.claims(pod).into_iter().all(|(_, claim)| shared(claim));
        let answer = match workload(pod) {
            Some(("deployment", owner)) if free => answer.outlook(say!(
                "この Pod は {node} が戻るまで残りますが、ディスクは塞ぎません。退去のあと、{owner} が代わりを作ります。",
                "This pod stays until {node} comes back, but blocks no disk: once it is evicted, {owner} makes another."
            )),
            _ => answer,
        };
        let answer = if holder.on().is_none() { self.ask_node(answer, holder) } else { answer };
        self.ways_from_dead(answer, holder, node)
    }

    fn ways_from_dead(&self, answer: Answer, holder: &Pod, node: &str) -> Answer {
        let other = self.name(holder);
        let space = namespace(holder);
        let off: Text = say!(
            "{node} の電源が切れていると確かめてから。動いていると、2 つの Pod が同じディスクに書き込みます。",
            "Only if you are sure that {node} is off: else two pods write to one disk."
        );
        let (force, wait) = match holder.claims.as_deref() {
            Some([]) => (say!("{other} を強制削除する。", "Delete {other} by force."), 0),
            _ => (
                say!(
                    "{other} を強制削除する。ディスクが外れるのは 6 分後です。",
                    "Delete {other} by force. The disk is detached 6 minutes later."
                ),
                forced(),
            ),
        };
        let boot = self.latest(&[|times| times.boot.latest]);
        let back = self.moving();
        answer
            .way(
                say!("{node} か、その kubelet を起動し直す。", "Start {node}, or its kubelet, again."),
                &[],
                Some([10, boot + back]),
                None,
            )
            .way(
                say!(
                    "{node} を使用停止(out-of-service)にする(1.26 以降)。戻すときはテイントを外します。",
                    "Declare {node} out of service (1.26 and later). Remove the taint when it returns."
                ),
                &[format!(
                    "kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
                )],
                Some([5, self.latest(&[|times| times.collect.latest]) + back]),
                Some(off.clone()),
            )
            .way(
                force,
                &[format!("kubectl delete pod {other}{space} --force --grace-period=0")],
                Some([wait, wait + back]),
                Some(off),
            )
    }

    /// The controller waits, and then detaches without the node.
    pub(super) fn forced_detach(
        &self,
        pod: &'s Pod,
        node: &str,
        life: NodeLife,
        event: Option<&Event>,
        at: Lines,
    ) -> Answer {
        let name = self.name(pod);
        let sentence = say!(
            "{name} は、{node} から強制的に外されるディスクを待っています。",
            "{name} waits for its disk to be detached from {node} by force."
        );
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Itself, Cause::ForceDetachWait, sentence);
        let answer = self.waits(pod, answer, event);
        let of = [object(Kind::Node, node)];
        let back = self.moving();
        match life {
            NodeLife::OutOfService(at) => answer
                .within(0, self.latest(&[|times| times.collect.latest]) + back)
                .because(say!("{node} は使用停止(out-of-service)にされたので、待たずに外されます。", "{node} was declared out of service, so the disk is detached without a wait."), &of, &[at]),
            NodeLife::Gone => answer
                .within(0, self.latest(&[|times| times.orphaned.latest]) + forced() + back)
                .because(say!("{node} はもうありません。そこにあった Pod は 1 分ほどで片付き、その 6 分後にディスクが外れます。", "{node} is gone. Its pods are removed within about a minute; 6 minutes later the disk is detached."), &of, &[at]),
            _ => {
                // The six minutes began when nobody wanted it there any more: at the earliest with the event.
                let since = event.and_then(|event| event.last.ago).or(pod.meta.made.ago).unwrap_or(forced());
                // A pod that the event names has gone at some time since, perhaps just now.
                let wanted_then = event.is_some_and(|event| event.message.what == What::UsedByPods);
                if since > forced() + back && !wanted_then {
                    return Answer { ends: Ends::Unknown, ..answer }
                        .outlook(say!("6 分はもう過ぎています。コントローラーが再起動したか、外すのに失敗しています。", "The 6 minutes are over: the controller was restarted, or the detach fails."))
                        .ask("kubectl describe volumeattachment".into(), say!("外すのに失敗しているか", "whether the detach fails"));
                }
                answer
                    .within(forced() - since.min(forced()), forced() + back)
                    .because(
                        say!("{node} は応答しません。コントローラーは 6 分待ってから、確認なしで外します。", "{node} does not answer. The controller waits 6 minutes and then detaches without it."),
                        &of,
                        &[at],
                    )
                    .way(
                        say!("{node} を使用停止(out-of-service)にすると、待たずに外れます(1.26 以降)。", "Declare {node} out of service (1.26 and later): the disk is detached at once."),
                        &[format!("kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute")],
                        Some([5, back]),
                        Some(say!("{node} の電源が切れていると確かめてから。", "Only if you are sure that {node} is off.")),
                    )
            }
        }
    }

    /// A volume that stays attached to a node which nobody uses it on.
    pub(super) fn left_behind(&self, one: &'s Attachment) -> Option<Answer> {
        let error = one.detach_error.as_ref()?;
        let (volume, node) = (text(&one.volume).unwrap_or_default(), text(&one.node).unwrap_or_default());
        let said = rpc_description(&error.value);
        let sentence = say!(
            "ストレージが {volume} を {node} から外せません。",
            "The storage cannot detach {volume} from {node}."
        );
        Some(
            Answer::new(object(Kind::Pv, volume), Ends::Never, Cause::DetachFailed, sentence)
                .because(
                    say!("ドライバーの返事: {said}", "The driver says: {said}"),
                    &[object(Kind::Node, node)],
                    &[lines(&one.detach_error)],
                )
                .way(
                    say!(
                        "ストレージ側の原因を直す。次の試みは自分で始まります。",
                        "Repair the storage. The next try comes by itself."
                    ),
                    &[],
                    Some([0, 300]),
                    None,
                ),
        )
    }
}
