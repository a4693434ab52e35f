//! A pod without a node.

use super::node::Life as NodeLife;
use super::{Judge, lines, namespace, object};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::What;
use crate::schedule::{Reason, reasons};
use crate::situation::{Event, Kind, Pod, text};

impl<'s> Judge<'s> {
    pub(super) fn unplaced(&self, pod: &'s Pod) -> Answer {
        if let Some(node) = &pod.nominated {
            let (name, node, at) = (self.name(pod), &node.value, lines(&pod.nominated));
            let sentence = say!(
                "{name} は、{node} で優先度の低い Pod が場所を空けるのを待っています。",
                "{name} waits for pods with lower priority to leave {node}."
            );
            return Answer::new(
                object(Kind::Pod, &pod.meta.name),
                Ends::Itself,
                Cause::SlowButNormal,
                sentence,
            )
            .within(0, 30 + self.moving())
            .because(
                say!("{node} は {name} のために空けられています。", "{node} is being cleared for {name}."),
                &[object(Kind::Node, node)],
                &[at],
            );
        }
        let asked = |event: &Event| {
            use What::{BindingFailed, ClaimDeleted, ClaimLost, ClaimMissing, ScaleUp, Unschedulable};
            matches!(
                event.message.what,
                BindingFailed | ClaimDeleted | ClaimLost | ClaimMissing | ScaleUp | Unschedulable
            )
        };
        let said = self.newest(pod, asked).map(|event| (event.message.clone(), event.lines));
        let condition = pod
            .message
            .as_ref()
            .map(|message| (crate::message::Message::read(&message.value), (message.line, message.line)));
        let chosen =
            self.wanted(pod).into_iter().any(|claim| claim.selected_node.is_some() && !self.bound(claim));
        if said.is_none() && chosen {
            // It has a node in mind, and waits there for its volumes.
            return self.unbound(pod, self.seen_at(pod));
        }
        let Some((message, at)) = said.or(condition.filter(|(message, _)| message.what != What::Other))
        else {
            return self.not_considered(pod);
        };
        let name = message.get("claim").unwrap_or_default().to_owned();
        match message.what {
            What::ClaimMissing => self.claim_missing(pod, &name, at),
            What::ClaimDeleted => self.claim_deleted(pod, &name, at),
            What::ClaimLost => self.volume_gone(pod, &name, message.get("volume").unwrap_or_default(), at),
            What::BindingFailed => self.unbound(pod, at),
            What::ScaleUp => {
                let name = self.name(pod);
                let sentence = say!(
                    "{name} は、新しいノードが増えるのを待っています。",
                    "{name} waits for a new node that the autoscaler has asked for."
                );
                Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Unknown, Cause::NotStorage, sentence)
                    .because(
                        say!("クラスターはノードを増やすことにしました。", "The cluster is being scaled up."),
                        &[],
                        &[at],
                    )
                    .ask(
                        "kubectl get nodes".into(),
                        say!("新しいノードが来たか", "whether the new node has come"),
                    )
            }
            _ => self.refused(pod, &message.text, at),
        }
    }

    /// Every node was refused, each for a reason.
    fn refused(&self, pod: &'s Pod, message: &str, at: Lines) -> Answer {
        let reasons = reasons(message);
        let has = |reason: Reason| reasons.iter().any(|one| one.0 == reason);
        if reasons.is_empty() {
            return self.unexplained(pod, at);
        }
        if has(Reason::SinglePod) {
            return self.single_pod(pod, at);
        }
        if has(Reason::Unbound) {
            return self.unbound(pod, at);
        }
        if has(Reason::Lost) {
            let claim = self.wanted(pod).into_iter().find(|claim| text(&claim.status) == Some("Lost"));
            let (claim, volume) = claim.map_or(("", ""), |claim| {
                (claim.meta.name.as_str(), text(&claim.volume).unwrap_or_default())
            });
            return self.volume_gone(pod, claim, volume, at);
        }
        if has(Reason::TooMany) {
            return self.no_more_volumes(pod, at);
        }
        let homes = self.disk_homes(pod);
        let dead = homes.iter().find_map(|(node, hint)| match self.node_life(node) {
            NodeLife::Silent(at) => Some((node, at, *hint)),
            _ => None,
        });
        if let Some((node, silent, hint)) =
            dead.filter(|_| has(Reason::VolumePlace) || has(Reason::Dead) || has(Reason::Taint))
        {
            return self.disk_on_dead_node(pod, node, &[at, hint], silent);
        }
        if has(Reason::VolumePlace) {
            return self.wrong_place(pod, &homes, has(Reason::Dead), &reasons, at);
        }
        if has(Reason::Full) {
            let name = self.name(pod);
            let sentence = say!(
                "{name} は、ストレージに空きのあるノードを待っています。",
                "{name} waits for a node whose storage has room."
            );
            return Answer::new(
                object(Kind::Pod, &pod.meta.name),
                Ends::Never,
                Cause::ProvisioningFailed,
                sentence,
            )
            .because(
                say!(
                    "どのノードのストレージにも、十分な空きがありません。",
                    "The storage of no node has enough room."
                ),
                &[],
                &[at],
            )
            .way(
                say!("ストレージを空けるか、増やす。", "Free some storage, or add some."),
                &[],
                None,
                None,
            );
        }
        if has(Reason::NoVolume) {
            return self.nothing_to_bind(pod, at);
        }
        self.no_room(pod, &reasons, at)
    }

    /// Nothing of storage keeps it from a node.
    fn no_room(&self, pod: &'s Pod, reasons: &[(Reason, u32, String)], at: Lines) -> Answer {
        let name = self.name(pod);
        let words: Vec<&str> = reasons.iter().map(|(_, _, words)| words.as_str()).collect();
        let words = words.join(", ");
        let wish = pod.selector.first().map(|one| format!("{}={}", one.value.0, one.value.1));
        // Newer schedulers do not say which taint it is: that of a dead node is one, too.
        let tainted =
            reasons.iter().any(|(reason, _, words)| *reason == Reason::Taint && !words.contains('{'));
        let dead = reasons.iter().any(|(reason, ..)| *reason == Reason::Dead)
            || (tainted && !self.seen.lists(Kind::Node));
        let sentence = say!(
            "{name} を置けるノードがありません。ストレージの問題ではありません。",
            "No node can take {name}. Storage is not the problem."
        );
        let answer = Answer::new(
            object(Kind::Pod, &pod.meta.name),
            if dead { Ends::Unknown } else { Ends::Never },
            Cause::NotStorage,
            sentence,
        )
        .because(
            say!("スケジューラーの理由: {words}", "The scheduler says: {words}"),
            &[object(Kind::Pod, &pod.meta.name)],
            &[at],
        );
        let answer = match (&wish, pod.selector.first()) {
            (Some(wish), Some(one)) => answer.because(
                say!(
                    "{name} は {wish} のラベルを持つノードを求めています。",
                    "{name} asks for a node with the label {wish}."
                ),
                &[],
                &[(one.line, one.line)],
            ),
            _ => answer,
        };
        let answer = answer.way(
            say!("その条件を満たすノードを用意するか、Pod の条件を変える。PVC はそのあと自分で Bound になります。", "Provide a node that meets this, or change what the pod asks for. Its claim is then bound by itself."),
            &[],
            Some([1, 60]),
            None,
        );
        if dead {
            answer.ask(
                "kubectl get nodes".into(),
                say!("応答しないノードが戻るか", "whether the node that does not answer returns"),
            )
        } else {
            answer
        }
    }

    /// No scheduler has said anything about it.
    fn not_considered(&self, pod: &'s Pod) -> Answer {
        let name = self.name(pod);
        let of = object(Kind::Pod, &pod.meta.name);
        let space = namespace(pod);
        if let Some(gates) = pod.gates.as_ref().filter(|gates| !gates.value.is_empty()) {
            let gate = gates.value.join(", ");
            let sentence = say!(
                "{name} は、ゲート {gate} が外されるのを待っています。ストレージの問題ではありません。",
                "{name} waits for its scheduling gate {gate} to be removed. Storage is not the problem."
            );
            return Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
                .because(
                    say!(
                        "ゲートがある間、スケジューラーはこの Pod を見ません。",
                        "While it has a gate, no scheduler looks at it."
                    ),
                    &[],
                    &[(gates.line, gates.line)],
                )
                .way(
                    say!(
                        "ゲートを付けた側(コントローラーや人)に外してもらう。",
                        "Let whoever set the gate remove it: a controller or a person."
                    ),
                    &[],
                    Some([1, 30]),
                    None,
                );
        }
        if text(&pod.status) == Some("SchedulingGated") {
            let sentence = say!(
                "{name} は、スケジューリングのゲートが外されるのを待っています。ストレージの問題ではありません。",
                "{name} waits for a scheduling gate to be removed. Storage is not the problem."
            );
            return Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
                .because(
                    say!("状態は SchedulingGated です。", "Its status is SchedulingGated."),
                    &[],
                    &[lines(&pod.status)],
                )
                .ask(
                    format!("kubectl get pod {name}{space} -o yaml"),
                    say!("どのゲートか(spec.schedulingGates)", "which gate it is (spec.schedulingGates)"),
                );
        }
        let scheduler = pod.scheduler.as_ref().filter(|scheduler| scheduler.value != "default-scheduler");
        let old = pod.meta.made.ago.is_some_and(|ago| ago > 10);
        if let Some(scheduler) = scheduler.filter(|_| old) {
            let by = &scheduler.value;
            let sentence = say!(
                "{name} は、スケジューラー {by} を待っています。ストレージの問題ではありません。",
                "{name} waits for the scheduler {by}. Storage is not the problem."
            );
            return Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
                .because(
                    say!(
                        "{by} はこの Pod をまだ見ていません。動いていないようです。",
                        "{by} has not looked at this pod: it does not seem to run."
                    ),
                    &[],
                    &[(scheduler.line, scheduler.line)],
                )
                .way(
                    say!(
                        "{by} を動かすか、schedulerName を消して Pod を作り直す。",
                        "Start {by}, or make the pod anew without schedulerName."
                    ),
                    &[],
                    Some([1, 30]),
                    None,
                );
        }
        // A scheduler that has chosen a node says so on the claim, and on the pod only later.
        let seen = self
            .claims(pod)
            .iter()
            .all(|(_, claim)| claim.is_some_and(|claim| claim.used_by.is_some() || claim.request.is_some()));
        if pod.considered == Some(false) && old && seen {
            let sentence = say!(
                "{name} を見たスケジューラーがありません。ストレージの問題ではありません。",
                "No scheduler has looked at {name}. Storage is not the problem."
            );
            return Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
                .because(
                    say!(
                        "PodScheduled の条件も、スケジューラーのイベントもありません。",
                        "It has neither the condition PodScheduled nor an event of a scheduler."
                    ),
                    &[],
                    &[self.seen_at(pod)],
                )
                .ask(
                    format!("kubectl get pod {name}{space} -o yaml"),
                    say!(
                        "どのスケジューラーを待つか(spec.schedulerName)",
                        "for which scheduler it waits (spec.schedulerName)"
                    ),
                );
        }
        // A claim may tell more than the pod.
        let troubled = self.wanted(pod).into_iter().find_map(|claim| {
            self.claim(claim).filter(|answer| {
                answer.ends != Ends::Healthy
                    && answer.cause != Cause::WaitsForFirstConsumer
                    && answer.cause != Cause::Unknown
            })
        });
        if let Some(answer) = troubled {
            return self.through_claim(pod, answer, self.seen_at(pod));
        }
        self.unexplained(pod, self.seen_at(pod))
    }

    fn unexplained(&self, pod: &Pod, at: Lines) -> Answer {
        let name = self.name(pod);
        let sentence = say!(
            "{name} にはまだノードがありません。理由はここにはありません。",
            "{name} has no node yet. This does not say why."
        );
        Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Unknown, Cause::Unknown, sentence)
            .because(
                say!("{name} はまだどのノードにも置かれていません。", "{name} has not been placed."),
                &[],
                &[at],
            )
            .ask(
                format!("kubectl describe pod {name}{}", namespace(pod)),
                say!("スケジューラーの理由", "what the scheduler says"),
            )
    }
}
