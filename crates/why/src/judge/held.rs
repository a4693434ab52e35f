//! A volume that another node has.

use super::node::Life as NodeLife;
use super::pod::Life;
use super::{Judge, namespace, object};
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::What;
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
        // Nobody in a list that has the holder waits any more: the event may be of another time.
        let stale = pod.meta.name.is_empty()
            && self.seen.lists(Kind::Pod)
            && !self.seen.pods.iter().any(|other| other.status.is_some() && self.life(other) == Life::Placed);
        if let Some(holder) = holder.filter(|holder| stale && self.life(holder) == Life::Ending) {
            return self.not_seen(pod, &holder.meta.name, event);
        }
        if let Some(holder) = holder.filter(told) {
            let (node, life) = match place.and_then(|one| text(&one.node)).filter(|_| holder.on().is_none()) {
                Some(node) => (node.to_owned(), self.node_life(node)),
                None => self.home(holder),
            };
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
    pub(super) fn waits(&self, pod: &Pod, answer: Answer, event: Option<&Event>) -> Answer {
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
        let unsure = node.is_empty() && self.seen.nodes.iter().any(super::node::silent);
        let answer = if unsure { self.ask_node(answer, holder) } else { answer };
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

    /// The holder's node was not seen, and one does not answer.
    pub(super) fn ask_node(&self, answer: Answer, holder: &Pod) -> Answer {
        let other = self.name(holder);
        answer.ask(
            format!("kubectl get pod {other}{} -o wide", namespace(holder)),
            say!(
                "手を打つ前に: {other} が応答しないノードにあるかどうか",
                "before you act: whether {other} is on the node that does not answer"
            ),
        )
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
            "kubectl describe nodes".to_owned()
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
