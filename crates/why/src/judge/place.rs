//! A pod without a node.

use super::node::{Life as NodeLife, cordoned};
use super::pod::Life;
use super::{Judge, lines, namespace, object};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::What;
use crate::schedule::{Reason, reasons};
use crate::situation::{Claim, Event, Kind, Node, Places, Pod, text};
use crate::world::reaches;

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

    /// Nodes that the pod's disk is near, with the line that tells.
    fn disk_homes(&self, pod: &'s Pod) -> Vec<(&'s str, Lines)> {
        let mut homes: Vec<(&str, Lines)> = Vec::new();
        for claim in self.wanted(pod) {
            let volume = text(&claim.volume).unwrap_or_default();
            if let Some(volume) = self.index.volume_of(claim)
                && let Some(places) = &volume.places
            {
                let fits = self.seen.nodes.iter().filter(|node| reaches(volume, node));
                homes.extend(fits.map(|node| (node.meta.name.as_str(), (places.line, places.line))));
            }
            if homes.is_empty() && !volume.is_empty() {
                let all = self.index.attachments(volume).iter();
                homes.extend(all.filter_map(|one| Some((text(&one.node)?, lines(&one.node)))));
                homes.extend(
                    claim.selected_node.as_ref().map(|node| (node.value.as_str(), (node.line, node.line))),
                );
            }
        }
        homes
    }

    fn disk_on_dead_node(&self, pod: &'s Pod, node: &str, at: &[Lines], silent: Lines) -> Answer {
        let name = self.name(pod);
        let sentence = say!(
            "{name} のディスクに届くのは {node} だけで、{node} は応答しません。",
            "Only {node} can reach the disk of {name}, and {node} does not answer."
        );
        let boot = self.latest(&[|times| times.boot.latest]);
        Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::NodeDead, sentence)
            .outlook(say!(
                "{node} が戻らないかぎり終わりません。",
                "This does not end unless {node} comes back."
            ))
            .because(
                say!(
                    "ほかのノードからはディスクが使えず、{name} を置けません。",
                    "Its disk cannot be had on any other node, so {name} is not placed."
                ),
                &[],
                at,
            )
            .because(
                say!("{node} は NotReady です。", "{node} is NotReady."),
                &[object(Kind::Node, node)],
                &[silent],
            )
            .way(
                say!("{node} を起動し直す。", "Start {node} again."),
                &[],
                Some([10, boot + self.moving()]),
                None,
            )
            .way(
                say!(
                    "同じゾーンにノードを足す(ゾーンのディスクの場合)。",
                    "Add a node in the same zone, if the disk belongs to a zone and not to that node."
                ),
                &[],
                None,
                None,
            )
    }

    /// The volume is to be had only where the pod may not run.
    fn wrong_place(
        &self,
        pod: &'s Pod,
        homes: &[(&str, Lines)],
        dead: bool,
        reasons: &[(Reason, u32, String)],
        at: Lines,
    ) -> Answer {
        let name = self.name(pod);
        let of = object(Kind::Pod, &pod.meta.name);
        let space = namespace(pod);
        if let Some(answer) = self.disks_apart(pod, at) {
            return answer;
        }
        let closed = |node: &Node| {
            cordoned(node) && (homes.is_empty() || homes.iter().any(|(home, _)| *home == node.meta.name))
        };
        let closed = self.seen.nodes.iter().find(|node| closed(node));
        if let Some(node) = closed {
            let node_name = &node.meta.name;
            let sentence = say!(
                "{name} のディスクがある {node_name} は、新しい Pod を受け付けていません。",
                "The disk of {name} is with {node_name}, which takes no new pods."
            );
            return Answer::new(of, Ends::Never, Cause::ZoneConflict, sentence)
                .because(
                    say!(
                        "ほかのノードからは、このディスクを使えません。",
                        "On the other nodes its disk cannot be had."
                    ),
                    &[],
                    &[at],
                )
                .because(
                    say!("{node_name} は cordon されています。", "{node_name} is cordoned."),
                    &[object(Kind::Node, node_name)],
                    &[lines(&node.status)],
                )
                .way(
                    say!("{node_name} を開ける。", "Open {node_name} again."),
                    &[format!("kubectl uncordon {node_name}")],
                    Some([1, 30]),
                    None,
                );
        }
        if dead {
            let sentence = say!(
                "{name} は、ディスクに届くノードを待っています。",
                "{name} waits for a node that can reach its disk."
            );
            return Answer::new(of, Ends::Unknown, Cause::ZoneConflict, sentence)
                .outlook(say!(
                    "応答しないノードにディスクがあるなら、戻ったときに終わります。",
                    "If the disk is with the node that does not answer, this ends when that node returns."
                ))
                .because(
                    say!(
                        "使えるノードからはディスクに届かず、1 つは応答していません。",
                        "The nodes that are free cannot reach it, and one does not answer."
                    ),
                    &[],
                    &[at],
                )
                .ask(
                    "kubectl describe pv".into(),
                    say!(
                        "ディスクがどのノードかゾーンのものか(Node Affinity)",
                        "to which node or zone the disk belongs (Node Affinity)"
                    ),
                )
                .ask(
                    "kubectl get nodes".into(),
                    say!("応答しないのはどのノードか", "which node does not answer"),
                );
        }
        let volume = self
            .wanted(pod)
            .into_iter()
            .find_map(|claim| Some((claim, self.seen.volumes.get("", text(&claim.volume)?)?)));
        let place =
            volume.and_then(|(_, volume)| volume.places.as_ref()).map(|places| (shown(places), places.line));
        let wish =
            pod.selector.iter().find(|one| one.value.0.contains("zone") || one.value.0.ends_with("hostname"));
        let claim = self
            .wanted(pod)
            .into_iter()
            .find(|claim| text(&claim.volume).is_some_and(|volume| !volume.is_empty()));
        let sentence = match &place {
            Some((place, _)) => say!(
                "{name} のディスクは {place} にあり、{name} はそこで動けません。",
                "The disk of {name} is in {place}, where {name} cannot run."
            ),
            None => say!(
                "{name} のディスクは、{name} が動けるノードからは使えません。",
                "The disk of {name} cannot be had on any node where {name} may run."
            ),
        };
        let answer = Answer::new(of, Ends::Never, Cause::ZoneConflict, sentence).because(
            say!(
                "どのノードも、ディスクの場所か Pod の条件のどちらかに合いません。",
                "Each node fails on one of the two: where the disk is, or what the pod asks for."
            ),
            &[],
            &[at],
        );
        let answer = match (claim, &place) {
            (Some(claim), Some((place, line))) => {
                let claim = super::claim_name(claim);
                answer.because(
                    say!(
                        "PVC {claim} のボリュームは {place} のものです。",
                        "The volume of the claim {claim} belongs to {place}."
                    ),
                    &[object(Kind::Pvc, claim)],
                    &[(*line, *line)],
                )
            }
            (Some(claim), None) => {
                let (claim, at) = (super::claim_name(claim), lines(&claim.volume));
                answer.because(
                    say!(
                        "PVC {claim} のボリュームはもう決まっていて、動きません。",
                        "The volume of the claim {claim} is already made and does not move."
                    ),
                    &[object(Kind::Pvc, claim)],
                    &[at],
                )
            }
            _ => answer,
        };
        let answer = match wish {
            Some(wish) => {
                let value = &wish.value.1;
                answer.because(
                    say!(
                        "{name} は {value} でしか動けません(nodeSelector)。",
                        "{name} may run in {value} only (its nodeSelector)."
                    ),
                    &[],
                    &[(wish.line, wish.line)],
                )
            }
            None => answer,
        };
        let answer = if reasons.iter().any(|(reason, ..)| *reason == Reason::Cordoned) {
            answer.ask(
                "kubectl get nodes".into(),
                say!(
                    "閉じられているノード。開ければ起動します(kubectl uncordon)",
                    "which node is closed for new pods; opened again (kubectl uncordon) it may take this one"
                ),
            )
        } else {
            answer
        };
        let answer = answer.way(
            say!(
                "Pod の条件(nodeSelector、affinity、CPU とメモリー)を、ディスクのある場所に合わせる。",
                "Let the pod run where its disk is: change its node selector or affinity, or make room there."
            ),
            &[],
            Some([0, 60]),
            None,
        );
        let answer = match claim {
            Some(claim) => {
                let claim = super::claim_name(claim);
                answer.way(
                    say!(
                        "PVC {claim} を作り直す。クラスは WaitForFirstConsumer のものにします。",
                        "Make the claim {claim} anew, with a class that binds WaitForFirstConsumer."
                    ),
                    &[format!("kubectl delete pvc {claim}{space}")],
                    Some([5, 60]),
                    Some(say!("ディスクの中身は失われます。", "What is on the disk is lost.")),
                )
            }
            None => answer,
        };
        answer.ask(
            "kubectl describe pv".into(),
            say!(
                "ディスクがどのノードかゾーンのものか(Node Affinity)",
                "to which node or zone the disk belongs (Node Affinity)"
            ),
        )
    }

    /// Two disks of the pod are in places that exclude each other.
    fn disks_apart(&self, pod: &'s Pod, at: Lines) -> Option<Answer> {
        let placed =
            |claim: &'s Claim| Some((&claim.meta.name, self.index.volume_of(claim)?.places.as_ref()?));
        let disks: Vec<_> = self.wanted(pod).into_iter().filter_map(placed).collect();
        let (&(first, here), rest) = disks.split_first()?;
        let &(second, there) = rest.iter().find(|(_, there)| {
            matches!((&here.value[..], &there.value[..]), ([(key, ours)], [(other, theirs)]) if key == other && !ours.iter().any(|one| theirs.contains(one)))
        })?;
        let (name, one, other) = (self.name(pod), shown(here), shown(there));
        let sentence = say!(
            "{name} のディスクは {one} と {other} に分かれていて、両方に届くノードはありません。",
            "The disks of {name} are in {one} and in {other}, and no node reaches both."
        );
        let mut answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::ZoneConflict, sentence)
                .because(say!("どのノードにも置けません。", "No node will do."), &[], &[at]);
        for (claim, place, line) in [(first, &one, here.line), (second, &other, there.line)] {
            answer = answer.because(
                say!("PVC {claim} は {place} にあります。", "The claim {claim} is in {place}."),
                &[object(Kind::Pvc, claim)],
                &[(line, line)],
            );
        }
        Some(answer.way(
            say!(
                "片方の PVC を、WaitForFirstConsumer のクラスで作り直す。",
                "Make one of the claims anew, with a class that binds WaitForFirstConsumer."
            ),
            &[],
            None,
            Some(say!(
                "先にスナップショットかコピーを取らないと、中身は失われます。",
                "Its contents are lost unless you take a snapshot or a copy first."
            )),
        ))
    }

    /// There is no volume for a claim, and none can be made on any node.
    fn nothing_to_bind(&self, pod: &'s Pod, at: Lines) -> Answer {
        let name = self.name(pod);
        let claim = self.wanted(pod).into_iter().find(|claim| text(&claim.volume).is_none_or(str::is_empty));
        let class_name = claim.and_then(|claim| text(&claim.class)).unwrap_or_default();
        let only = || {
            self.seen.classes.iter().next().filter(|_| claim.is_none() && self.seen.classes.iter().len() == 1)
        };
        let class = self.seen.classes.get("", class_name).or_else(only);
        let class_name = class.map_or(class_name, |class| &class.meta.name);
        let by_hand = class
            .and_then(|class| text(&class.provisioner))
            .is_some_and(|provisioner| provisioner.ends_with("no-provisioner"));
        let claim_name = claim.map_or(crate::answer::SOME_CLAIM, super::claim_name);
        let of = object(Kind::Pod, &pod.meta.name);
        let about = claim.map(|claim| object(Kind::Pvc, &claim.meta.name)).into_iter().collect::<Vec<_>>();
        let class_at = claim.map_or((0, 0), |claim| lines(&claim.class));
        if by_hand {
            let sentence = say!(
                "{name} は、PVC {claim_name} に合うボリュームを待っています。",
                "{name} waits for a volume that fits its claim {claim_name}."
            );
            return Answer::new(of, Ends::Never, Cause::NoMatchingVolume, sentence)
                .because(
                    say!(
                        "どのノードにも、空いている合うボリュームがありません。",
                        "No node has a free volume that fits."
                    ),
                    &about,
                    &[at],
                )
                .because(
                    say!(
                        "クラス {class_name} は自分ではボリュームを作りません。",
                        "The class {class_name} makes no volumes by itself."
                    ),
                    &[object(Kind::StorageClass, class_name)],
                    &[class_at],
                )
                .way(say!("合うボリュームを作る。", "Make a volume that fits."), &[], Some([0, 30]), None);
        }
        let sentence = if class_name.is_empty() {
            say!(
                "{name} が動けるノードには、使えるボリュームも作れる場所もありません。",
                "Where {name} may run there is no volume for it, and none can be made."
            )
        } else {
            say!(
                "{name} が動けるノードには、クラス {class_name} のボリュームを作れる場所がありません。",
                "The class {class_name} cannot make a volume on any node where {name} may run."
            )
        };
        let answer = Answer::new(of, Ends::Never, Cause::ZoneConflict, sentence).because(
            say!(
                "どのノードでも、PVC {claim_name} のボリュームが見つかりません。",
                "On no node a volume for the claim {claim_name} can be found or made."
            ),
            &about,
            &[at],
        );
        let answer = match class.and_then(|class| class.places.as_ref()) {
            Some(places) => {
                let place = shown(places);
                answer.because(
                    say!(
                        "{class_name} は {place} にだけ作ります。",
                        "{class_name} makes volumes in {place} only."
                    ),
                    &[object(Kind::StorageClass, class_name)],
                    &[(places.line, places.line)],
                )
            }
            None => answer,
        };
        let answer = answer.way(
            say!(
                "ノードのある場所を許すクラスを使う(allowedTopologies)。",
                "Use a class whose allowedTopologies name a place that has nodes."
            ),
            &[],
            Some([5, 60]),
            Some(say!("PVC は作り直しになります。", "The claim has to be made anew.")),
        );
        let command = if class_name.is_empty() {
            "kubectl get storageclass -o yaml".to_owned()
        } else {
            format!("kubectl get storageclass {class_name} -o yaml")
        };
        answer.ask(command, say!("どこにボリュームを作れるか", "where it can make volumes"))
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

    /// A claim of the pod has to be bound first.
    fn unbound(&self, pod: &'s Pod, at: Lines) -> Answer {
        let claims = self.wanted(pod);
        let mut found =
            claims.iter().filter(|claim| !self.bound(claim)).filter_map(|claim| self.claim(claim));
        match found.find(|answer| answer.ends != Ends::Healthy) {
            Some(answer) => self.through_claim(pod, answer, at),
            None => {
                let name = self.name(pod);
                let space = namespace(pod);
                let sentence = say!(
                    "{name} は、PVC にボリュームが付くのを待っています。",
                    "{name} waits for a claim that has no volume yet."
                );
                let command = match claims.iter().find(|claim| !self.bound(claim)) {
                    Some(claim) => format!("kubectl describe pvc {}{space}", super::claim_name(claim)),
                    None => format!("kubectl describe pvc{space}"),
                };
                Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Unknown, Cause::Unknown, sentence)
                    .because(
                        say!(
                            "PVC が Bound になるまで、{name} は置かれません。",
                            "Until the claim is bound, {name} is not placed."
                        ),
                        &[],
                        &[at],
                    )
                    .ask(command, say!("ボリュームが付かない理由", "why it has no volume"))
            }
        }
    }

    /// The pod waits for a claim, and the claim for something else.
    pub(super) fn through_claim(&self, pod: &Pod, mut answer: Answer, at: Lines) -> Answer {
        let name = self.name(pod);
        let claim = answer.object.clone();
        let short = claim.rsplit('/').next().unwrap_or_default();
        let short = if short == "?" { crate::answer::SOME_CLAIM } else { short };
        let rest = answer.sentence.clone();
        let (ja, en) = (&rest.ja, &rest.en);
        answer.sentence =
            say!("{name} は PVC {short} を待っています。{ja}", "{name} waits for its claim {short}. {en}");
        answer.object = object(Kind::Pod, &pod.meta.name);
        let first = crate::answer::Because {
            sentence: say!(
                "{short} にボリュームがないので、{name} は置かれません。",
                "{short} has no volume, so {name} is not placed."
            ),
            objects: vec![claim],
            lines: vec![at],
        };
        answer.because.insert(0, first);
        answer
    }

    fn claim_missing(&self, pod: &'s Pod, claim: &str, at: Lines) -> Answer {
        let name = self.name(pod);
        let space = namespace(pod);
        let sentence = say!(
            "{name} は PVC {claim} を待っていますが、そんな PVC はありません。",
            "{name} waits for the claim {claim}, which does not exist."
        );
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::ClaimMissing, sentence)
                .because(
                    say!(
                        "{name} の Namespace に {claim} はありません。",
                        "There is no {claim} in the namespace of {name}."
                    ),
                    &[object(Kind::Pvc, claim)],
                    &[at],
                );
        let elsewhere = self.seen.claims.iter().find(|other| {
            other.meta.name == claim
                && !other.meta.namespace.is_empty()
                && other.meta.namespace != pod.meta.namespace
        });
        let like = self
            .seen
            .claims
            .iter()
            .filter(|other| other.meta.name != claim)
            .find(|other| alike(&other.meta.name, claim));
        let answer = match (elsewhere, like) {
            (Some(other), _) => {
                let there = &other.meta.namespace;
                answer.because(
                    say!(
                        "同じ名前の PVC は {there} にありますが、Namespace を越えては使えません。",
                        "{there} has a claim of that name, but no pod can use one of another namespace."
                    ),
                    &[],
                    &[(other.meta.line, other.meta.line)],
                )
            }
            (None, Some(other)) => {
                let other_name = &other.meta.name;
                answer.because(
                    say!(
                        "よく似た名前の {other_name} ならあります。",
                        "There is one with a similar name: {other_name}."
                    ),
                    &[object(Kind::Pvc, other_name)],
                    &[(other.meta.line, other.meta.line)],
                )
            }
            _ => answer,
        };
        answer
            .way(
                say!(
                    "PVC {claim} を同じ Namespace に作るか、Pod の claimName を直す。",
                    "Create the claim {claim} in the pod's namespace, or correct the pod's claimName."
                ),
                &[],
                Some([1, 60]),
                None,
            )
            .ask(format!("kubectl get pvc{space}"), say!("どんな PVC があるか", "which claims there are"))
    }

    fn claim_deleted(&self, pod: &'s Pod, claim: &str, at: Lines) -> Answer {
        let name = self.name(pod);
        let space = namespace(pod);
        let sentence = say!(
            "{name} は、削除中の PVC {claim} を使おうとしています。",
            "{name} wants the claim {claim}, which is being deleted."
        );
        Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::InUseProtection, sentence)
            .because(
                say!(
                    "削除中の PVC に、新しい Pod は置かれません。",
                    "No new pod is placed for a claim that is being deleted."
                ),
                &[object(Kind::Pvc, claim)],
                &[at],
            )
            .way(
                say!(
                    "{claim} を使っている Pod が全部なくなると削除が終わる。そのあと PVC を作り直します。",
                    "Its deletion ends when no pod uses {claim} any more. Then make the claim anew."
                ),
                &[],
                None,
                Some(say!(
                    "ディスクの中身は、クラスが Delete なら失われます。",
                    "What is on the disk is lost if its reclaim policy is Delete."
                )),
            )
            .ask(
                format!("kubectl describe pvc {claim}{space}"),
                say!("誰が使っているか(Used By)", "who uses it (Used By)"),
            )
    }

    pub(super) fn volume_gone(&self, pod: &'s Pod, claim: &str, volume: &str, at: Lines) -> Answer {
        let name = self.name(pod);
        let sentence = say!(
            "{name} の PVC {claim} は、もうないボリューム {volume} を指しています。",
            "The claim {claim} of {name} names the volume {volume}, which is gone."
        );
        Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::ClaimLost, sentence)
            .because(say!("ボリュームのない PVC では、Pod は置かれません。", "With a claim that has lost its volume no pod is placed."), &[object(Kind::Pvc, claim)], &[at])
            .way(say!("ディスクが残っていれば、同じ名前の PV を作り直す。なければ PVC を作り直し、バックアップから戻す。", "If the disk still exists, make the volume again under the same name. If not, make the claim anew and restore a backup."), &[], None, None)
    }

    /// ReadWriteOncePod, and another pod has it.
    pub(super) fn single_pod(&self, pod: &'s Pod, at: Lines) -> Answer {
        let name = self.name(pod);
        let space = namespace(pod);
        let of = object(Kind::Pod, &pod.meta.name);
        let claim = self
            .wanted(pod)
            .into_iter()
            .find(|claim| text(&claim.modes).is_none_or(|modes| modes.contains("RWOP")));
        let users =
            claim.into_iter().flat_map(|claim| self.index.users(&claim.meta.namespace, &claim.meta.name));
        let others = self.seen.pods.iter().filter(|_| claim.is_none());
        let mut holders = users.chain(others).filter(|user| {
            !std::ptr::eq(*user, pod)
                && !matches!(self.life(user), Life::Over | Life::Stopped | Life::Unplaced)
        });
        let claim_name = claim.map_or(crate::answer::SOME_CLAIM, super::claim_name);
        match (holders.next(), holders.next()) {
            (Some(holder), None) => {
                let other = self.name(holder);
                let sentence = say!(
                    "{name} は、{other} が使っている PVC {claim_name} を待っています。ReadWriteOncePod は 1 つの Pod だけのものです。",
                    "{name} waits for the claim {claim_name}, which {other} has. ReadWriteOncePod is for one pod."
                );
                Answer::new(of, Ends::Never, Cause::Rwop, sentence)
                    .because(say!("別の Pod が使っているので、どのノードにも置けません。", "Another pod uses it, so no node will do."), &[], &[at])
                    .because(say!("使っているのは {other} です。", "It is {other}."), &[object(Kind::Pod, &holder.meta.name)], &[self.seen_at(holder)])
                    .way(
                        say!("{other} を終わらせる。", "End {other}."),
                        &[format!("kubectl delete pod {other}{space}")],
                        Some([1, 30 + self.moving()]),
                        Some(say!("{other} は止まります。コントローラーがあると作り直され、先にディスクを取り返すことがあります。", "{other} stops. If it has a controller, it is made again and may take the disk back first.")),
                    )
            }
            _ => {
                let sentence = say!(
                    "{name} は、別の Pod が使っている ReadWriteOncePod の PVC を待っています。",
                    "{name} waits for a ReadWriteOncePod claim that another pod has."
                );
                Answer::new(of, Ends::Never, Cause::Rwop, sentence)
                    .because(
                        say!(
                            "ReadWriteOncePod は 1 つの Pod だけのものです。",
                            "ReadWriteOncePod is for one pod."
                        ),
                        &[],
                        &[at],
                    )
                    .ask(
                        format!("kubectl describe pvc{space}"),
                        say!("どの Pod が使っているか(Used By)", "which pod has it (Used By)"),
                    )
            }
        }
    }

    /// No node takes another volume of this driver.
    fn no_more_volumes(&self, pod: &'s Pod, at: Lines) -> Answer {
        let name = self.name(pod);
        let mut counts: Vec<(&str, u32, Lines)> = Vec::new();
        for one in self.seen.attachments.iter() {
            let Some(node) = text(&one.node) else { continue };
            match counts.iter_mut().find(|(other, ..)| *other == node) {
                Some((_, count, _)) => *count += 1,
                None => counts.push((node, 1, lines(&one.node))),
            }
        }
        let full = counts.iter().max_by_key(|(_, count, _)| *count).copied();
        let of = object(Kind::Pod, &pod.meta.name);
        let answer = match full {
            Some((node, count, line)) => {
                let sentence = say!(
                    "{name} は、ディスクをもう 1 つ持てるノードを待っています。{node} はもう満杯です。",
                    "{name} waits for a node that takes one more disk. {node} has all it can have."
                );
                Answer::new(of, Ends::Never, Cause::TooManyVolumes, sentence)
                    .because(
                        say!(
                            "動けるノードは、ディスクの数が上限です。",
                            "Where it may run, the number of disks is at the limit."
                        ),
                        &[],
                        &[at],
                    )
                    .because(
                        say!("{node} には {count} 個つながっています。", "{node} has {count} attached."),
                        &[object(Kind::Node, node)],
                        &[line],
                    )
            }
            None => {
                let sentence = say!(
                    "{name} は、ディスクをもう 1 つ持てるノードを待っています。",
                    "{name} waits for a node that takes one more disk."
                );
                Answer::new(of, Ends::Never, Cause::TooManyVolumes, sentence).because(
                    say!(
                        "動けるノードは、ディスクの数が上限です。",
                        "Where it may run, the number of disks is at the limit."
                    ),
                    &[],
                    &[at],
                )
            }
        };
        let ask = full.map_or("kubectl get csinode -o yaml".to_owned(), |(node, ..)| {
            format!("kubectl get csinode {node} -o yaml")
        });
        answer
            .way(
                say!(
                    "ディスクを使う Pod を別のノードに移すか、ノードを足す。",
                    "Move a pod with a disk to another node, or add a node."
                ),
                &[],
                Some([5, 30 + self.moving()]),
                None,
            )
            .ask(ask, say!("ノードの上限(allocatable.count)", "the node's limit (allocatable.count)"))
    }

    /// The pod names its node itself, so that nobody chose a place for its claim.
    pub(super) fn node_named(&self, pod: &'s Pod, claim: &'s Claim) -> Answer {
        let name = self.name(pod);
        let space = namespace(pod);
        let node = text(&pod.node).unwrap_or_default();
        let claim_name = super::claim_name(claim);
        let sentence = say!(
            "{name} は PVC {claim_name} を待ち、{claim_name} はスケジューラーを待っています。",
            "{name} waits for its claim {claim_name}, which waits for a scheduler that never comes."
        );
        Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::NodeNameSet, sentence)
            .because(
                say!(
                    "{name} は nodeName で {node} を自分で選んだので、スケジューラーを通りません。",
                    "{name} chose {node} by itself (nodeName), so no scheduler sees it."
                ),
                &[object(Kind::Node, node)],
                &[lines(&pod.node)],
            )
            .because(
                say!(
                    "{claim_name} の場所を決めるのはスケジューラーだけです。",
                    "Only a scheduler chooses the place for {claim_name}."
                ),
                &[object(Kind::Pvc, claim_name)],
                &[lines(&claim.status)],
            )
            .way(
                say!(
                    "nodeName の代わりに nodeSelector(kubernetes.io/hostname)を使って、Pod を作り直す。",
                    "Make the pod anew with a nodeSelector on kubernetes.io/hostname in place of nodeName."
                ),
                &[format!("kubectl delete pod {name}{space}")],
                Some([5, 60]),
                None,
            )
    }
}

/// The values of places: `zone-2`.
fn shown(places: &Places) -> String {
    let mut values: Vec<&str> =
        places.value.iter().flat_map(|(_, values)| values.iter().map(String::as_str)).collect();
    values.dedup();
    values.join(", ")
}

/// Whether one name is in the other, or they differ in a letter or two.
fn alike(one: &str, other: &str) -> bool {
    let same = one.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count();
    one.contains(other) || other.contains(one) || (same >= 3 && same + 2 >= one.len().max(other.len()))
}
