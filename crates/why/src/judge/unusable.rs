//! A pod that gets no node because of one of its claims.

use super::pod::Life;
use super::{Judge, lines, namespace, object};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, say};
use crate::situation::{Claim, Kind, Pod, text};

impl<'s> Judge<'s> {
    /// A claim of the pod has to be bound first.
    pub(super) fn unbound(&self, pod: &'s Pod, at: Lines) -> Answer {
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

    pub(super) fn claim_missing(&self, pod: &'s Pod, claim: &str, at: Lines) -> Answer {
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

    pub(super) fn claim_deleted(&self, pod: &'s Pod, claim: &str, at: Lines) -> Answer {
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
    pub(super) fn no_more_volumes(&self, pod: &'s Pod, at: Lines) -> Answer {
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

/// Whether one name is in the other, or they differ in a letter or two.
fn alike(one: &str, other: &str) -> bool {
    let same = one.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count();
    one.contains(other) || other.contains(one) || (same >= 3 && same + 2 >= one.len().max(other.len()))
}
