//! Why a pod gets no node.

use super::Teller;
use crate::answer::Cause;
use crate::simulation::Objects;
use crate::text::say;
use tsunagu_kubectl::message::reasons;
use tsunagu_kubectl::observed::{Claim, ClaimStatus, Kind, Observation, Places, Pod, filled, lines, text};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{Link, Rule};
use tsunagu_model::volume::AccessMode;

impl<'a> Teller<'a> {
    /// Tells a link if it is of this kind, and says whether it is.
    pub(super) fn scheduling(&mut self, link: &Link, of: &Objects) -> bool {
        let (pod, name, space) = (&of.pod, of.pod.name(), self.space.clone());
        let at = self.message_lines(Kind::Pod, name);
        match link.rule {
            _ if link.about.claim.is_some() => return false,
            Rule::NodeUnavailable
            | Rule::SelectorMismatch
            | Rule::PodsApart
            | Rule::PodAffinity
            | Rule::TopologySpread
            | Rule::HostPortConflict
            | Rule::NoRoom
            | Rule::VolumeAffinity
            | Rule::VolumeZone => self.no_node(link, pod),
            Rule::UnboundImmediate | Rule::VolumesPending | Rule::ClaimUnbound => {
                let claim = self.claim_that(pod, |claim| claim.status.is(ClaimStatus::Pending));
                let short = claim.name();
                self.answer.sentence = say!(
                    "{name} は、PVC {short} にボリュームが付くのを待っています。",
                    "{name} waits for its claim {short}, which has no volume yet."
                );
                if link.rule != Rule::ClaimUnbound {
                    self.because(
                        say!(
                            "{short} にボリュームがないので、{name} は置かれません。",
                            "{short} has no volume, so {name} is not placed."
                        ),
                        &[(Kind::Pvc, short)],
                        &[at, lines(&claim.status), pod.lines()],
                    );
                }
            }
            Rule::ClaimMissing => self.claim_missing(pod),
            Rule::ClaimTerminating => {
                let found = self.claim_that(pod, |claim| claim.meta.deleted.is_some());
                let claim = found.name();
                self.waits(
                    Cause::InUseProtection,
                    say!(
                        "{name} は、削除中の PVC {claim} を使おうとしています。",
                        "{name} wants the claim {claim}, which is being deleted."
                    ),
                );
                self.because(
                    say!(
                        "削除中の PVC に、新しい Pod は置かれません。",
                        "No new pod is placed for a claim that is being deleted."
                    ),
                    &[(Kind::Pvc, claim)],
                    &[at, (found.meta.line, found.meta.line)],
                );
                self.see_also(
                    format!("kubectl describe pvc {claim}{space}"),
                    say!("誰が使っているか(Used By)", "who uses it (Used By)"),
                );
            }
            Rule::VolumeLost => {
                self.lost(&self.claim_that(pod, |claim| claim.status.is(ClaimStatus::Lost)), at)
            }
            Rule::SinglePodOnly | Rule::SinglePodHere => {
                self.waits(
                    Cause::Rwop,
                    say!(
                        "{name} は、別の Pod が使っている ReadWriteOncePod の PVC を待っています。",
                        "{name} waits for a ReadWriteOncePod claim that another pod has."
                    ),
                );
                let claim = self.claim_that(pod, |claim| claim.modes.is(AccessMode::ReadWriteOncePod));
                self.because(
                    say!(
                        "ReadWriteOncePod は 1 つの Pod だけのものです。",
                        "ReadWriteOncePod is for one pod."
                    ),
                    &[(Kind::Pvc, claim.name())],
                    &[at, lines(&claim.modes)],
                );
                if link.about.other.is_some() {
                    self.single_pod(&self.outcome.other(link));
                }
            }
            Rule::TooManyVolumes => {
                self.waits(
                    Cause::TooManyVolumes,
                    say!(
                        "{name} は、ディスクをもう 1 つ持てるノードを待っています。",
                        "{name} waits for a node that takes one more disk."
                    ),
                );
                self.because(
                    say!(
                        "動けるノードは、ディスクの数が上限です。",
                        "Where it may run, the number of disks is at the limit."
                    ),
                    &[],
                    &[at],
                );
                let mut nodes = std::collections::BTreeMap::new();
                for one in self.evidence.seen.attachments.iter() {
                    nodes.entry(text(&one.node)).or_insert((0, lines(&one.node))).0 += 1;
                }
                if let Some((Some(node), (count, at))) =
                    nodes.into_iter().max_by_key(|(_, (count, _))| *count)
                {
                    self.because(
                        say!("{node} には {count} 個つながっています。", "{node} has {count} attached."),
                        &[(Kind::Node, node)],
                        &[at],
                    );
                }
                self.see_also(
                    "kubectl describe csinode".into(),
                    say!("ノードの上限(allocatable.count)", "the node's limit (allocatable.count)"),
                );
            }
            Rule::NoVolumeToBind if let Some((_, volume, rule)) = self.outcome.misfit(link) => {
                let claim = self.claim_that(pod, |claim| claim.status.is(ClaimStatus::Pending));
                self.misfit(&claim, volume, rule, &[at, lines(&claim.status)]);
            }
            Rule::NoVolumeToBind => self.nothing_to_bind(pod),
            _ => return false,
        }
        true
    }

    fn claims(&self, pod: &Pod) -> Vec<&'a Claim> {
        pod.claim_names().filter_map(|name| self.outcome.hypothesis.cluster.claims.get("", name)).collect()
    }

    fn claim_that(&self, pod: &Pod, is: fn(&Claim) -> bool) -> Claim {
        self.claims(pod).into_iter().find(|claim| is(claim)).cloned().unwrap_or_default()
    }

    pub(super) fn scheduler_says(&mut self, pod: &str) {
        let Some((message, at)) = self.outcome.hypothesis.message(Kind::Pod, pod) else { return };
        let counted = |(_, count, words)| if count > 0 { format!("{count} × {words}") } else { words };
        let words = reasons(&message.text).into_iter().map(counted).collect::<Vec<_>>().join(", ");
        if !words.is_empty() {
            self.because(
                say!("スケジューラーの理由: {words}", "The scheduler says: {words}"),
                &[(Kind::Pod, pod)],
                &[at],
            );
        }
    }

    fn no_node(&mut self, link: &Link, pod: &Pod) {
        let (name, outcome) = (pod.name(), self.outcome);
        self.scheduler_says(name);
        // Nodes that are ruled out for one reason explain nothing where others fail on a later one.
        if outcome.cause_link() != Some(link) {
            return;
        }
        let near: Vec<_> = outcome.nodes_near(link).into_iter().map(|id| outcome.node(id)).collect();
        let tied = outcome.volumes(link).iter().any(|volume| volume.spec.affinity.is_some());
        let closed = near.first().filter(|_| tied && !near.iter().any(|node| node.open()));
        let elsewhere = matches!(link.rule, Rule::VolumeAffinity | Rule::VolumeZone);
        if elsewhere || closed.is_some() {
            self.disks(pod);
        } else if outcome
            .hypothesis
            .message(Kind::Pod, name)
            .is_some_and(|(message, _)| !tsunagu_kubectl::message::rules_out_storage(&message.text))
        {
            self.waits(Cause::Unknown, say!("{name} をスケジュールできるノードがありません。ストレージが関係している可能性があります。", "{name} cannot be scheduled on any node. Storage may be involved."));
        } else {
            self.waits(
                Cause::NotStorage,
                say!(
                    "{name} を置けるノードがありません。ストレージの問題ではありません。",
                    "No node can take {name}. Storage is not the problem."
                ),
            );
        }
        match closed.map(|found| (found.meta.name.as_str(), found.silent(), lines(&found.status))) {
            Some((placeholder::LOST_NODE, ..)) => self.waits(
                Cause::NodeDead,
                say!(
                    "{name} のディスクに届くのは、応答しないノードだけです。",
                    "Only a node that does not answer can reach the disk of {name}."
                ),
            ),
            Some((placeholder::CORDONED_NODE, ..)) => self.waits(
                Cause::ZoneConflict,
                say!(
                    "{name} のディスクに届くのは、cordon されたノードだけです。",
                    "Only a node that is cordoned can reach the disk of {name}."
                ),
            ),
            Some((node, true, at)) => {
                self.waits(
                    Cause::NodeDead,
                    say!(
                        "{name} のディスクに届くのは {node} だけで、{node} は応答しません。",
                        "Only {node} can reach the disk of {name}, and {node} does not answer."
                    ),
                );
                self.unless(say!(
                    "{node} が戻るか、人が手を打つまで終わりません。",
                    "This does not end unless {node} comes back, or you act."
                ));
                self.because(
                    say!("{node} は NotReady です。", "{node} is NotReady."),
                    &[(Kind::Node, node)],
                    &[at],
                );
            }
            Some((node_name, false, at)) => {
                self.waits(
                    Cause::ZoneConflict,
                    say!(
                        "{name} のディスクがある {node_name} は、新しい Pod を受け付けていません。",
                        "The disk of {name} is with {node_name}, which takes no new pods."
                    ),
                );
                self.because(
                    say!("{node_name} は cordon されています。", "{node_name} is cordoned."),
                    &[(Kind::Node, node_name)],
                    &[at],
                );
            }
            None => {
                let seen = self.evidence.seen.pods.get(&pod.meta.namespace, placeholder::as_seen(name));
                for one in seen.into_iter().flat_map(|pod| &pod.selector) {
                    let wish = format!("{}={}", one.value.0, one.value.1);
                    self.because(
                        say!(
                            "{name} は {wish} のラベルを持つノードを求めています。",
                            "{name} asks for a node with the label {wish}."
                        ),
                        &[],
                        &[(one.line, one.line)],
                    );
                }
            }
        }
    }

    /// Where the disks of a pod are.
    fn disks(&mut self, pod: &Pod) {
        let name = pod.name();
        let mut places: Vec<String> = Vec::new();
        for found in self.claims(pod).into_iter().filter(|claim| claim.status.is(ClaimStatus::Bound)) {
            let claim = found.name();
            match self.evidence.index.volume_of(found).and_then(|volume| volume.places.as_ref()) {
                Some(seen) => {
                    let place = shown(seen);
                    self.because(
                        say!(
                            "PVC {claim} のボリュームは {place} のものです。",
                            "The volume of the claim {claim} belongs to {place}."
                        ),
                        &[(Kind::Pvc, claim)],
                        &[(seen.line, seen.line)],
                    );
                    places.push(place);
                }
                None => self.because(
                    say!(
                        "PVC {claim} のボリュームはもう決まっていて、動きません。",
                        "The volume of the claim {claim} is already made and does not move."
                    ),
                    &[(Kind::Pvc, claim)],
                    &[lines(&found.volume), self.message_lines(Kind::Pod, name)],
                ),
            }
        }
        places.dedup();
        let sentence = match &places[..] {
            [] => say!(
                "{name} のディスクは、{name} が動けるノードからは使えません。",
                "The disk of {name} cannot be had on any node where {name} may run."
            ),
            [place] => say!(
                "{name} のディスクは {place} にあり、{name} はそこで動けません。",
                "The disk of {name} is in {place}, where {name} cannot run."
            ),
            [one, other, ..] => say!(
                "{name} のディスクは {one} と {other} にあり、両方に届いて {name} が動けるノードはありません。",
                "The disks of {name} are in {one} and in {other}, and no node where it may run reaches both."
            ),
        };
        self.waits(Cause::ZoneConflict, sentence);
        if places.is_empty() {
            self.see_also(
                "kubectl describe pv".into(),
                say!(
                    "ディスクがどのノードかゾーンのものか(Node Affinity)",
                    "to which node or zone the disk belongs (Node Affinity)"
                ),
            );
        }
    }

    fn nothing_to_bind(&mut self, pod: &Pod) {
        let claim = self.claim_that(pod, |claim| claim.status.is(ClaimStatus::Pending));
        let (name, claim_name, class_name) =
            (pod.name(), claim.name(), filled(&claim.class).unwrap_or(placeholder::CLASS));
        let at = [self.message_lines(Kind::Pod, name), lines(&claim.status)];
        self.because(
            say!(
                "どのノードでも、PVC {claim_name} のボリュームが見つかりません。",
                "On no node a volume for the claim {claim_name} can be found or made."
            ),
            &[(Kind::Pvc, claim_name)],
            &at,
        );
        let class = self.outcome.hypothesis.cluster.classes.get("", class_name).cloned().unwrap_or_default();
        let named = [(Kind::StorageClass, class_name)];
        if class.by_hand() {
            self.waits(
                Cause::NoMatchingVolume,
                say!(
                    "{name} は、PVC {claim_name} に合うボリュームを待っています。",
                    "{name} waits for a volume that fits its claim {claim_name}."
                ),
            );
            return self.because(
                say!(
                    "クラス {class_name} は自分ではボリュームを作りません。",
                    "The class {class_name} makes no volumes by itself."
                ),
                &named,
                &[lines(&class.provisioner), lines(&claim.class)],
            );
        }
        self.waits(
            Cause::ZoneConflict,
            say!(
                "{name} が動けるノードには、クラス {class_name} のボリュームを作れる場所がありません。",
                "The class {class_name} cannot make a volume on any node where {name} may run."
            ),
        );
        match self.evidence.seen.classes.get("", class_name).and_then(|class| class.places.as_ref()) {
            Some(seen) => {
                let place = shown(seen);
                self.because(
                    say!(
                        "{class_name} は {place} にだけ作ります。",
                        "{class_name} makes volumes in {place} only."
                    ),
                    &named,
                    &[(seen.line, seen.line)],
                );
            }
            None => self.see_also(
                format!("kubectl get storageclass {class_name} -o yaml"),
                say!("どこにボリュームを作れるか", "where it can make volumes"),
            ),
        }
    }

    /// The pod that has a ReadWriteOncePod claim.
    pub(super) fn single_pod(&mut self, holder: &Objects) {
        let (name, other, space) = (self.name, holder.pod.name(), &self.space);
        if placeholder::is(other) {
            return self.see_also(
                format!("kubectl describe pvc{space}"),
                say!("どの Pod が使っているか(Used By)", "which pod has it (Used By)"),
            );
        }
        let claim = self.claim_that(&holder.pod, |claim| claim.modes.is(AccessMode::ReadWriteOncePod));
        let claim = claim.name();
        self.waits(
            Cause::Rwop,
            say!(
                "{name} は、{other} が使っている PVC {claim} を待っています。",
                "{name} waits for the claim {claim}, which {other} has."
            ),
        );
        self.because(
            say!("使っているのは {other} です。", "{other} uses it."),
            &[(Kind::Pod, other)],
            &[holder.pod.lines()],
        );
    }

    fn claim_missing(&mut self, pod: &Pod) {
        let (name, seen, space) = (pod.name(), self.evidence.seen, &self.space);
        self.see_also(
            format!("kubectl get pvc{space}"),
            say!("どんな PVC があるか", "which claims there are"),
        );
        let claim = pod
            .claim_names()
            .find(|name| self.outcome.hypothesis.cluster.claims.get("", name).is_none())
            .unwrap_or(placeholder::CLAIM);
        self.waits(
            Cause::ClaimMissing,
            say!(
                "{name} は PVC {claim} を待っていますが、そんな PVC はありません。",
                "{name} waits for the claim {claim}, which does not exist."
            ),
        );
        self.because(
            say!(
                "{name} の Namespace に {claim} はありません。",
                "There is no {claim} in the namespace of {name}."
            ),
            &[(Kind::Pvc, claim)],
            &[
                self.message_lines(Kind::Pod, name),
                lines(&pod.claims.iter().flatten().find(|one| one.value == claim).cloned()),
            ],
        );
        let others = || {
            seen.claims
                .iter()
                .map(|other| (&other.meta.namespace, &other.meta.name, (other.meta.line, other.meta.line)))
        };
        if let Some((there, _, at)) = others()
            .find(|(there, other, _)| *other == claim && !there.is_empty() && **there != pod.meta.namespace)
        {
            self.because(
                say!(
                    "同じ名前の PVC は {there} にありますが、Namespace を越えては使えません。",
                    "{there} has a claim of that name, but no pod can use one of another namespace."
                ),
                &[],
                &[at],
            );
        } else if let Some((_, other_name, at)) =
            others().find(|(_, other, _)| *other != claim && !other.is_empty() && alike(other, claim))
        {
            self.because(
                say!(
                    "よく似た名前の {other_name} ならあります。",
                    "There is one with a similar name: {other_name}."
                ),
                &[(Kind::Pvc, other_name)],
                &[at],
            );
        }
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
