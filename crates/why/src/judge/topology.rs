//! A pod that cannot run where its disk is, or can be made.

use super::node::cordoned;
use super::{Judge, lines, namespace, object};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, say};
use crate::schedule::Reason;
use crate::situation::{Claim, Kind, Node, Places, Pod, text};
use crate::world::reaches;

impl<'s> Judge<'s> {
    /// Nodes that the pod's disk is near, with the line that tells.
    pub(super) fn disk_homes(&self, pod: &'s Pod) -> Vec<(&'s str, Lines)> {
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

    pub(super) fn disk_on_dead_node(&self, pod: &'s Pod, node: &str, at: &[Lines], silent: Lines) -> Answer {
        let name = self.name(pod);
        let sentence = say!(
            "{name} のディスクに届くのは {node} だけで、{node} は応答しません。",
            "Only {node} can reach the disk of {name}, and {node} does not answer."
        );
        let boot = self.latest(&[|times| times.boot.latest]);
        Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::NodeDead, sentence)
            .outlook(say!(
                "{node} が戻るか、人が手を打つまで終わりません。",
                "This does not end unless {node} comes back, or you act."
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
    pub(super) fn wrong_place(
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
            let others = reasons.iter().filter(|(reason, ..)| *reason != Reason::Cordoned);
            let words =
                others.map(|(_, count, words)| format!("{count} {words}")).collect::<Vec<_>>().join(", ");
            let sentence = say!(
                "{name} のディスクがある {node_name} は、新しい Pod を受け付けていません。",
                "The disk of {name} is with {node_name}, which takes no new pods."
            );
            return Answer::new(of, Ends::Never, Cause::ZoneConflict, sentence)
                .because(
                    say!(
                        "ほかのノードには置けません: {words}",
                        "The scheduler rules out the other nodes: {words}"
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
        if place.is_some() {
            return answer;
        }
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
    pub(super) fn nothing_to_bind(&self, pod: &'s Pod, at: Lines) -> Answer {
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
}

/// The values of places: `zone-2`.
fn shown(places: &Places) -> String {
    let mut values: Vec<&str> =
        places.value.iter().flat_map(|(_, values)| values.iter().map(String::as_str)).collect();
    values.dedup();
    values.join(", ")
}
