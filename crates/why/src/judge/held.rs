//! A volume that another node has.

use super::node::Life as NodeLife;
use super::pod::Life;
use super::{Judge, forced, lines, namespace, object};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, Text, say};
use crate::message::{Fault, What};
use crate::situation::{Attachment, Event, Kind, Pod, text};

impl<'s> Judge<'s> {
    /// A pod waits for a volume that is attached elsewhere. `event` says so, if one does.
    pub(super) fn held(&self, pod: &'s Pod, volume: Option<&str>, event: Option<&'s Event>) -> Answer {
        let here = text(&pod.node).unwrap_or_default();
        let place = volume.and_then(|volume| self.elsewhere(volume, here));
        let named = event.and_then(|event| event.message.get("pods")).unwrap_or_default();
        let named = named
            .split([',', ' ', '|', '`'])
            .filter(|name| !name.is_empty())
            .take_while(|name| *name != "and");
        // Logs write the namespace in front.
        let named: Vec<&str> = named.filter_map(|name| name.rsplit('/').next()).collect();
        let known = named.iter().find_map(|name| self.seen.pods.get(&pod.meta.namespace, name));
        let holder = known.or_else(|| self.other_user(pod, here));
        if let Some((one, error)) = place.and_then(|one| Some((one, one.detach_error.as_ref()?))) {
            return self.detach_fails(pod, one, &error.value, (error.line, error.line), event);
        }
        // Of a pod that only events tell of, nobody knows whether it is still there.
        let told = |holder: &&Pod| {
            holder.status.is_some()
                || (self.seen.all_events_of(Kind::Pod, &holder.meta.name) && !self.lost(holder))
        };
        if let Some(holder) = holder.filter(|holder| holder.listed_by_node && holder.status.is_none()) {
            match self.home(holder) {
                (node, NodeLife::Silent(at)) => return self.node_dead(pod, holder, &node, at),
                (node, life @ NodeLife::OutOfService(at)) => {
                    return self.forced_detach(pod, &node, life, event, at);
                }
                _ => {}
            }
        }
        if let Some(holder) = holder.filter(told) {
            let (node, life) = self.home(holder);
            match self.life(holder) {
                Life::Running => {
                    return match life {
                        NodeLife::Silent(at) => self.node_dead(pod, holder, &node, at),
                        NodeLife::Gone | NodeLife::OutOfService(_) => {
                            self.forced_detach(pod, &node, life, event, self.seen_at(holder))
                        }
                        NodeLife::Unknown if self.lost(holder) => self.undecided(pod, holder, &node, event),
                        _ => self.held_by_running(pod, holder, &node, event),
                    };
                }
                // No container of it runs, so the controller no longer counts it.
                Life::Ending if holder.runs == Some(false) && matches!(life, NodeLife::Silent(_)) => {
                    return self.released(pod, Some(holder), &node, event);
                }
                Life::Ending => {
                    return match life {
                        NodeLife::Silent(_)
                            if self.somebody_helps(
                                holder,
                                &node,
                                pod.meta.made.most().or(event.and_then(|event| event.first.most())),
                            ) =>
                        {
                            self.undecided(pod, holder, &node, event)
                        }
                        NodeLife::Silent(at) => self.node_dead(pod, holder, &node, at),
                        NodeLife::Gone | NodeLife::OutOfService(_) => {
                            self.forced_detach(pod, &node, life, event, self.seen_at(holder))
                        }
                        NodeLife::Ready(at) => self.let_go(pod, Some(holder), &node, event, at),
                        NodeLife::Unknown => self.undecided(pod, holder, &node, event),
                    };
                }
                Life::Over | Life::Stopped if !node.is_empty() => {
                    return self.released(pod, Some(holder), &node, event);
                }
                _ => {}
            }
        }
        let node = place.and_then(|one| text(&one.node)).unwrap_or_default();
        let said_free = event.is_some_and(|event| event.message.what == What::AttachedElsewhere);
        // A pod there whose claims were not seen may be the one.
        let maybe = self.seen.pods.iter().find(|other| {
            !std::ptr::eq(*other, pod)
                && other.claims.is_none()
                && text(&other.node) == Some(node)
                && matches!(self.life(other), Life::Running | Life::Ending)
        });
        let listed = self.seen.lists(Kind::Pod);
        let half = |name: &str| self.seen.pods.iter().any(|other| other.meta.name.starts_with(name));
        match (named.first(), maybe) {
            _ if said_free => self.released(pod, None, node, event),
            (Some(name), _) if !self.seen.would_list(Kind::Pod, name) || half(name) => {
                self.not_seen(pod, name, event)
            }
            (None, Some(other)) => self.not_seen(pod, &other.meta.name, event),
            (None, None) if !listed => self.released(pod, None, "", event),
            _ => self.released(pod, None, node, event),
        }
    }

    /// The attachment of a volume to another node.
    fn elsewhere(&self, volume: &str, here: &str) -> Option<&'s Attachment> {
        let all = self.index.attachments(volume).iter().copied();
        let other = |one: &&Attachment| {
            text(&one.node) != Some(here) && one.attached.as_ref().is_none_or(|attached| attached.value)
        };
        all.filter(other).max_by_key(|one| one.detach_error.is_some())
    }

    /// Another pod with the same claim on another node.
    pub(super) fn other_user(&self, pod: &'s Pod, here: &str) -> Option<&'s Pod> {
        let claims = self.wanted(pod).into_iter().map(|claim| claim.meta.name.as_str());
        let named = pod.claims.iter().flatten().map(|claim| claim.value.as_str());
        let mut users = claims.chain(named).flat_map(|claim| self.index.users(&pod.meta.namespace, claim));
        users.find(|user| {
            !std::ptr::eq(*user, pod)
                && text(&user.node).is_some_and(|node| node != here && !node.is_empty())
                && matches!(self.life(user), Life::Running | Life::Ending | Life::Over)
        })
    }

    /// Whether events say that the pod's node fell silent.
    fn lost(&self, pod: &Pod) -> bool {
        text(&pod.status).is_none()
            && self
                .newest(pod, |event| matches!(event.message.what, What::NodeNotReady | What::Evicting))
                .is_some()
    }

    /// The first link: the pod waits for its volume.
    fn waits(&self, pod: &Pod, answer: Answer, event: Option<&Event>) -> Answer {
        let name = self.name(pod);
        let of = object(Kind::Pod, &pod.meta.name);
        match (event, text(&pod.node).filter(|node| !node.is_empty())) {
            (Some(event), Some(node)) => answer.because(
                say!(
                    "{name} は {node} に置かれ、そこにディスクがまだつながりません。",
                    "{name} was placed on {node}, where its disk cannot be attached yet."
                ),
                &[of, object(Kind::Node, node)],
                &[event.lines],
            ),
            (Some(event), None) => answer.because(
                say!("ディスクは別のノードにつながっています。", "The disk is attached to another node."),
                &[of],
                &[event.lines],
            ),
            (None, _) => answer.because(
                say!("{name} はまだ起動していません。", "{name} has not started yet."),
                &[of],
                &[self.seen_at(pod)],
            ),
        }
    }

    /// The holder means to keep it.
    fn held_by_running(&self, pod: &'s Pod, holder: &'s Pod, node: &str, event: Option<&Event>) -> Answer {
        let (name, other) = (self.name(pod), self.name(holder));
        let job = may_end(holder);
        let sentence = if node.is_empty() {
            say!(
                "{name} は、{other} が使っているディスクを待っています。",
                "{name} waits for a disk that {other} is using."
            )
        } else {
            say!(
                "{name} は、{node} で動いている {other} が使っているディスクを待っています。",
                "{name} waits for a disk that {other} is using on {node}."
            )
        };
        let ends = if job { Ends::Unknown } else { Ends::Never };
        let answer = Answer::new(object(Kind::Pod, &pod.meta.name), ends, Cause::HeldByRunningPod, sentence);
        let answer = self.waits(pod, answer, event);
        let objects = [object(Kind::Pod, &holder.meta.name), object(Kind::Node, node)];
        let answer = answer.because(
            say!("{other} は動いていて、ディスクを手放しません。", "{other} runs and keeps the disk."),
            if node.is_empty() { &objects[..1] } else { &objects },
            &[self.seen_at(holder)],
        );
        let space = namespace(pod);
        let (mine, theirs) = (workload(pod), workload(holder));
        if job {
            let answer = answer.outlook(say!(
                "{other} の仕事が終われば、自分で起動します。",
                "It starts by itself when {other} has done its work."
            ));
            let command = match text(&holder.owner) {
                Some(owner) => format!("kubectl get {owner}{space}"),
                None => format!("kubectl describe pod {other}{space}"),
            };
            return answer.ask(command, say!("{other} がいつ終わるか", "when {other} ends"));
        }
        match (mine, theirs) {
            (Some((kind, mine)), Some((_, theirs))) if mine == theirs && kind == "deployment" && revision(pod) != revision(holder) => answer
                .because(
                    say!("ローリングアップデートは、新しい Pod が Ready になるまで古い Pod を残します。", "A rolling update keeps the old pod until the new one is ready."),
                    &[object(Kind::Deployment, &mine)],
                    &[],
                )
                .way(
                    say!("更新を取り消す。古い Pod は動き続けます。", "Take the update back. The old pod keeps running."),
                    &[format!("kubectl rollout undo deployment/{mine}{space}")],
                    Some([0, 10]),
                    None,
                )
                .way(
                    say!("更新の方法を Recreate にする。古い Pod が先に終わります。", "Change the strategy to Recreate. The old pod then ends first."),
                    &[format!(
                        "kubectl patch deployment {mine}{space} -p '{{\"spec\":{{\"strategy\":{{\"type\":\"Recreate\",\"rollingUpdate\":null}}}}}}'"
                    )],
                    Some([5, self.moving()]),
                    Some(say!("入れ替わる間、サービスは止まります。", "The service is down while the pods change places.")),
                ),
            (Some((kind, mine)), Some((_, theirs))) if mine == theirs && kind == "deployment" => answer.way(
                say!("レプリカを 1 つにする。このディスクは 1 つのノードにしかつながりません。", "Scale to one replica: this disk can be on one node only."),
                &[format!("kubectl scale deployment {mine}{space} --replicas=1")],
                Some([0, 10]),
                Some(say!("待っている Pod が消えます。両方必要なら ReadWriteMany のストレージを使います。", "The waiting pod goes away. If you need both, use storage with ReadWriteMany.")),
            ),
            (_, Some((kind, theirs))) if matches!(kind, "deployment" | "statefulset") => answer.way(
                say!("{theirs} を止めて、ディスクを空ける。", "Stop {theirs} to free the disk."),
                &[format!("kubectl scale {kind} {theirs}{space} --replicas=0")],
                Some([2, 30 + self.moving()]),
                Some(say!("{theirs} は止まります。両方必要なら、同じノードに置くか ReadWriteMany のストレージを使います。", "{theirs} is down then. If you need both, put them on one node or use storage with ReadWriteMany.")),
            ),
            _ if holder.owner.is_none() && text(&holder.status).is_none() => answer.ask(
                format!("kubectl get pod {other}{space} -o wide"),
                say!("{other} が今も動いているか、どのノードか", "whether {other} still runs, and where"),
            ),
            _ => answer.way(
                say!("{other} を削除して、ディスクを空ける。", "Delete {other} to free the disk."),
                &[format!("kubectl delete pod {other}{space}")],
                Some([2, 30 + self.moving()]),
                Some(say!("{other} は止まります。", "{other} stops.")),
            ),
        }
    }

    /// A pod has the volume, or had it, and the paste does not say how it stands.
    fn not_seen(&self, pod: &'s Pod, holder: &str, event: Option<&Event>) -> Answer {
        let name = self.name(pod);
        let sentence = say!(
            "{name} は、{holder} が使っていたディスクを待っています。",
            "{name} waits for a disk that {holder} was using."
        );
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Unknown, Cause::HeldByRunningPod, sentence)
                .outlook(say!(
                    "{holder} が動いている間は終わりません。もう終了したなら、ディスクはまもなく空きます。",
                    "It does not end while {holder} runs. If that pod has ended, the disk is free soon."
                ));
        let answer = self.waits(pod, answer, event);
        let space = namespace(pod);
        answer.ask(
            format!("kubectl get pod {holder}{space} -o wide"),
            say!(
                "{holder} がまだあるか、どのノードにあるか",
                "whether {holder} is still there, and on which node"
            ),
        )
    }

    /// A pod that is cut off or ending, on a node of which nothing is known.
    pub(super) fn undecided(
        &self,
        pod: &'s Pod,
        holder: &'s Pod,
        node: &str,
        event: Option<&Event>,
    ) -> Answer {
        let (name, other) = (self.name(pod), self.name(holder));
        let sentence = say!(
            "{name} は、{other} が手放していないディスクを待っています。",
            "{name} waits for a disk that {other} has not let go of."
        );
        let answer = Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Unknown, Cause::NodeDead, sentence)
            .outlook(say!(
                "{other} のノードが応答しないなら、このままでは終わりません。",
                "If the node of {other} does not answer, this does not end by itself."
            ));
        let answer = self.waits(pod, answer, event).because(
            say!("{other} は終わったことを確かめられていません。", "Nobody has seen {other} end."),
            &[object(Kind::Pod, &holder.meta.name)],
            &[self.seen_at(holder)],
        );
        let space = namespace(pod);
        let answer = answer.ask(
            format!("kubectl get pod {other}{space} -o wide"),
            say!("{other} がまだあるか", "whether {other} is still there"),
        );
        let command = if node.is_empty() {
            "kubectl get nodes".to_owned()
        } else {
            format!("kubectl describe node {node}")
        };
        answer.ask(
            command,
            say!(
                "ノードが応答しているか、out-of-service のテイントがあるか",
                "whether the node answers, and has the taint out-of-service"
            ),
        )
    }

    /// Nobody wants the volume there any more, and it is still there.
    fn released(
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
    fn let_go(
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
        let sentence = say!(
            "{name} は、{node} が手放さないディスクを待っています。",
            "{name} waits for a disk that {node} does not let go of."
        );
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::DetachFailed, sentence);
        let answer = self.waits(pod, answer, event);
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
        let error = error.rsplit_once("desc = ").map_or(error, |(_, inner)| inner);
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
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::NodeDead, sentence).outlook(
                say!("{node} が戻らないかぎり終わりません。", "This does not end unless {node} comes back."),
            );
        let answer = if itself {
            answer
        } else {
            self.waits(pod, answer, self.newest(pod, |event| event.message.what == What::UsedByPods))
        };
        let ending = self.life(holder) == Life::Ending;
        let answer = if ending {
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
        self.ways_from_dead(answer, holder, node)
    }

    fn ways_from_dead(&self, answer: Answer, holder: &Pod, node: &str) -> Answer {
        let other = self.name(holder);
        let space = namespace(holder);
        let off: Text = say!(
            "{node} の電源が切れていると確かめてから。動いていると、2 つの Pod が同じディスクに書き込みます。",
            "Only if you are sure that {node} is off: else two pods write to one disk."
        );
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
                    "{node} を使用停止(out-of-service)にする。戻すときはテイントを外します。",
                    "Declare {node} out of service. Remove the taint when it returns."
                ),
                &[format!(
                    "kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
                )],
                Some([5, self.latest(&[|times| times.collect.latest]) + back]),
                Some(off.clone()),
            )
            .way(
                say!(
                    "{other} を強制削除する。ディスクが外れるのは 6 分後です。",
                    "Delete {other} by force. The disk is detached 6 minutes later."
                ),
                &[format!("kubectl delete pod {other}{space} --force --grace-period=0")],
                Some([forced(), forced() + back]),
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
                        say!("{node} を使用停止(out-of-service)にすると、待たずに外れます。", "Declare {node} out of service: the disk is detached at once."),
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
        let said = error.value.rsplit_once("desc = ").map_or(error.value.as_str(), |(_, inner)| inner);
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

/// Whether a pod runs only for a time: it is a Job's, or its name is made as that of a Job's pod.
fn may_end(pod: &Pod) -> bool {
    match text(&pod.owner) {
        Some(owner) => owner.starts_with("job/"),
        None => {
            workload(pod).is_none()
                && pod.meta.name.rsplit_once('-').is_some_and(|(_, end)| end.len() == 5 && made_up(end))
        }
    }
}

/// Letters that Kubernetes takes for the ends of names (apimachinery `rand.SafeEncodeString`).
fn made_up(part: &str) -> bool {
    part.bytes().all(|byte| b"bcdfghjklmnpqrstvwxz2456789".contains(&byte))
}

/// The Deployment, StatefulSet or other that a pod belongs to: as its owner says, or its name.
pub(crate) fn workload(pod: &Pod) -> Option<(&'static str, String)> {
    let Some(owner) = text(&pod.owner) else {
        let (rest, end) = pod.meta.name.rsplit_once('-')?;
        if !end.is_empty() && end.bytes().all(|byte| byte.is_ascii_digit()) && end.len() < 4 {
            return Some(("statefulset", rest.into()));
        }
        let (name, hash) = rest.rsplit_once('-')?;
        let made = end.len() == 5 && made_up(end) && (8..=10).contains(&hash.len()) && made_up(hash);
        return made.then(|| ("deployment", name.into()));
    };
    let (kind, name) = owner.split_once('/')?;
    match Kind::named(kind) {
        // A Deployment's ReplicaSet has its name and a hash.
        Kind::ReplicaSet => name.rsplit_once('-').map(|(name, _)| ("deployment", name.into())),
        Kind::StatefulSet => Some(("statefulset", name.into())),
        Kind::Deployment => Some(("deployment", name.into())),
        _ => None,
    }
}

/// The ReplicaSet of a Deployment's pod.
fn revision(pod: &Pod) -> Option<&str> {
    pod.meta.name.rsplit_once('-').map(|(revision, _)| revision)
}
