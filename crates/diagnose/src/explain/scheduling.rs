//! Explains why a pod cannot be scheduled.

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
    /// Appends the explanation of a scheduling failure. Returns `false` if `blocker` is not one.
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
                    "{name} は、PVC {short} がバインドされるのを待っています。",
                    "{name} is waiting for PVC {short}, which is not bound yet."
                );
                if link.rule != Rule::ClaimUnbound {
                    self.because(
                        say!(
                            "{short} がバインドされていないため、{name} はスケジュールできません。",
                            "{name} cannot be scheduled because PVC {short} is unbound."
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
                        "{name} は、削除中の PVC {claim} を参照しています。",
                        "{name} references PVC {claim}, which is being deleted."
                    ),
                );
                self.because(
                    say!(
                        "Terminating の PVC を使う新しい Pod はスケジュールされません。",
                        "A new pod cannot be scheduled while its PVC is Terminating."
                    ),
                    &[(Kind::Pvc, claim)],
                    &[at, (found.meta.line, found.meta.line)],
                );
                self.see_also(
                    format!("kubectl describe pvc {claim}{space}"),
                    say!("どの Pod が使用しているか(Used By)", "which pods use the PVC (Used By)"),
                );
            }
            Rule::VolumeLost => {
                self.lost(&self.claim_that(pod, |claim| claim.status.is(ClaimStatus::Lost)), at)
            }
            Rule::SinglePodOnly | Rule::SinglePodHere => {
                self.waits(
                    Cause::Rwop,
                    say!(
                        "{name} は、別の Pod が使用中の ReadWriteOncePod の PVC を待っています。",
                        "{name} is waiting for a ReadWriteOncePod PVC that is in use by another pod."
                    ),
                );
                let claim = self.claim_that(pod, |claim| claim.modes.is(AccessMode::ReadWriteOncePod));
                self.because(
                    say!(
                        "ReadWriteOncePod の PVC は、同時に 1 つの Pod しか使用できません。",
                        "Only one pod at a time can use a ReadWriteOncePod PVC."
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
                        "{name} は、アタッチ数の上限に達していないノードを待っています。",
                        "{name} is waiting for a node that has not reached its volume attachment limit."
                    ),
                );
                self.because(
                    say!(
                        "スケジュール可能なノードは、すべてボリューム数の上限に達しています。",
                        "Every eligible node has reached its maximum volume count."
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
                        say!("{node} には {count} 個のボリュームがアタッチされています。", "Volumes attached to {node}: {count}."),
                        &[(Kind::Node, node)],
                        &[at],
                    );
                }
                self.see_also(
                    "kubectl describe csinode".into(),
                    say!("ノードのボリューム数の上限(allocatable.count)", "the node's volume limit (allocatable.count)"),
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
                say!("スケジューラーの報告: {words}", "The scheduler reports: {words}"),
                &[(Kind::Pod, pod)],
                &[at],
            );
        }
    }

    fn no_node(&mut self, link: &Link, pod: &Pod) {
        let (name, outcome) = (pod.name(), self.outcome);
        self.scheduler_says(name);
        // A filter that rules out some nodes is not the cause if the remaining nodes fail a later
        // filter.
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
                    "{name} をスケジュールできるノードがありません。ストレージの問題ではありません。",
                    "{name} cannot be scheduled on any node. Storage is not the problem."
                ),
            );
        }
        match closed.map(|found| (found.meta.name.as_str(), found.silent(), lines(&found.status))) {
            Some((placeholder::LOST_NODE, ..)) => self.waits(
                Cause::NodeDead,
                say!(
                    "{name} の PV は、到達不能なノードからしか利用できません。",
                    "The PV of {name} is accessible only from a node that is unreachable."
                ),
            ),
            Some((placeholder::CORDONED_NODE, ..)) => self.waits(
                Cause::ZoneConflict,
                say!(
                    "{name} の PV は、cordon されたノードからしか利用できません。",
                    "The PV of {name} is accessible only from a node that is cordoned."
                ),
            ),
            Some((node, true, at)) => {
                self.waits(
                    Cause::NodeDead,
                    say!(
                        "{name} の PV は {node} からしか利用できませんが、そのノードは NotReady です。",
                        "The PV of {name} is accessible only from {node}, which is NotReady."
                    ),
                );
                self.unless(say!(
                    "{node} が復帰しない場合、対処しない限り復旧しません。",
                    "This will not recover without action, unless {node} comes back."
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
                        "{name} の PV は {node_name} に固定されていますが、そのノードはスケジュール不可です。",
                        "The PV of {name} is pinned by node affinity to {node_name}, which is unschedulable."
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
                            "{name} の nodeSelector は、ラベル {wish} を持つノードを要求しています。",
                            "The nodeSelector of {name} requires a node with the label {wish}."
                        ),
                        &[],
                        &[(one.line, one.line)],
                    );
                }
            }
        }
    }

    /// Explains a volume node affinity conflict, with the topology of each of the pod's PVs.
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
                            "PVC {claim} の PV は、ノードアフィニティにより {place} に限定されています。",
                            "The PV bound to PVC {claim} has node affinity for {place}."
                        ),
                        &[(Kind::Pvc, claim)],
                        &[(seen.line, seen.line)],
                    );
                    places.push(place);
                }
                None => self.because(
                    say!(
                        "PVC {claim} はすでに PV にバインドされており、PV は別のゾーンやノードに移動できません。",
                        "PVC {claim} is already bound, and its PV cannot move to another zone or node."
                    ),
                    &[(Kind::Pvc, claim)],
                    &[lines(&found.volume), self.message_lines(Kind::Pod, name)],
                ),
            }
        }
        places.dedup();
        let sentence = match &places[..] {
            [] => say!(
                "ボリュームのノードアフィニティが競合しています。{name} の PV は、Pod を実行できるどのノードからも利用できません。",
                "{name} has a volume node affinity conflict: its PV is not accessible from any node where the pod can run."
            ),
            [place] => say!(
                "ボリュームのノードアフィニティが競合しています。{name} の PV は {place} にありますが、Pod はそこでは実行できません。",
                "{name} has a volume node affinity conflict: its PV is in {place}, where the pod cannot run."
            ),
            [one, other, ..] => say!(
                "ボリュームのノードアフィニティが競合しています。{name} の PV は {one} と {other} にあり、両方を利用できて Pod を実行できるノードがありません。",
                "{name} has a volume node affinity conflict: its PVs are in {one} and {other}, and no eligible node can access both."
            ),
        };
        self.waits(Cause::ZoneConflict, sentence);
        if places.is_empty() {
            self.see_also(
                "kubectl describe pv".into(),
                say!(
                    "PV がどのノードまたはゾーンに限定されているか(Node Affinity)",
                    "which node or zone the PV is restricted to (Node Affinity)"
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
                "どのノードでも、PVC {claim_name} にバインドできる PV が見つからず、プロビジョニングもできません。",
                "No PV can be bound or provisioned for PVC {claim_name} on any node."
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
                    "{name} は、PVC {claim_name} に一致する PV を待っています。",
                    "{name} is waiting for an available PV that matches PVC {claim_name}."
                ),
            );
            return self.because(
                say!(
                    "ストレージクラス {class_name} は動的プロビジョニングを行いません。",
                    "The storage class {class_name} does not provision volumes dynamically."
                ),
                &named,
                &[lines(&class.provisioner), lines(&claim.class)],
            );
        }
        self.waits(
            Cause::ZoneConflict,
            say!(
                "ストレージクラス {class_name} は、{name} を実行できるどのノードのトポロジーにもボリュームをプロビジョニングできません。",
                "The storage class {class_name} cannot provision a volume in the topology of any node where {name} can run."
            ),
        );
        match self.evidence.seen.classes.get("", class_name).and_then(|class| class.places.as_ref()) {
            Some(seen) => {
                let place = shown(seen);
                self.because(
                    say!(
                        "StorageClass {class_name} の allowedTopologies は {place} だけを許可しています。",
                        "StorageClass {class_name} provisions volumes only in {place} (allowedTopologies)."
                    ),
                    &named,
                    &[(seen.line, seen.line)],
                );
            }
            None => self.see_also(
                format!("kubectl get storageclass {class_name} -o yaml"),
                say!("ボリュームをプロビジョニングできるトポロジー(allowedTopologies)", "where it can provision volumes (allowedTopologies)"),
            ),
        }
    }

    /// Names the pod that is using a ReadWriteOncePod PVC.
    pub(super) fn single_pod(&mut self, holder: &Objects) {
        let (name, other, space) = (self.name, holder.pod.name(), &self.space);
        if placeholder::is(other) {
            return self.see_also(
                format!("kubectl describe pvc{space}"),
                say!("どの Pod が使用しているか(Used By)", "which pod uses the PVC (Used By)"),
            );
        }
        let claim = self.claim_that(&holder.pod, |claim| claim.modes.is(AccessMode::ReadWriteOncePod));
        let claim = claim.name();
        self.waits(
            Cause::Rwop,
            say!(
                "{name} は、{other} が使用中の PVC {claim} (ReadWriteOncePod) を待っています。",
                "{name} is waiting for PVC {claim}, which is ReadWriteOncePod and in use by {other}."
            ),
        );
        self.because(
            say!("{other} が使用しています。", "It is in use by {other}."),
            &[(Kind::Pod, other)],
            &[holder.pod.lines()],
        );
    }

    fn claim_missing(&mut self, pod: &Pod) {
        let (name, seen, space) = (pod.name(), self.evidence.seen, &self.space);
        self.see_also(
            format!("kubectl get pvc{space}"),
            say!("どの PVC が存在するか", "which PVCs exist"),
        );
        let claim = pod
            .claim_names()
            .find(|name| self.outcome.hypothesis.cluster.claims.get("", name).is_none())
            .unwrap_or(placeholder::CLAIM);
        self.waits(
            Cause::ClaimMissing,
            say!(
                "{name} は、存在しない PVC {claim} を参照しています。",
                "{name} references PVC {claim}, which does not exist."
            ),
        );
        self.because(
            say!(
                "{name} の Namespace に PVC {claim} が見つかりません。",
                "PVC {claim} was not found in the namespace of {name}."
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
                    "同じ名前の PVC が Namespace {there} にありますが、Pod は別の Namespace の PVC を使用できません。",
                    "Namespace {there} has a PVC with that name, but a pod cannot use a PVC from another namespace."
                ),
                &[],
                &[at],
            );
        } else if let Some((_, other_name, at)) =
            others().find(|(_, other, _)| *other != claim && !other.is_empty() && alike(other, claim))
        {
            self.because(
                say!(
                    "名前の似た PVC があります: {other_name}",
                    "A PVC with a similar name exists: {other_name}."
                ),
                &[(Kind::Pvc, other_name)],
                &[at],
            );
        }
    }
}

/// Formats the values of topology requirements, such as `zone-2`.
fn shown(places: &Places) -> String {
    let mut values: Vec<&str> =
        places.value.iter().flat_map(|(_, values)| values.iter().map(String::as_str)).collect();
    values.dedup();
    values.join(", ")
}

/// Returns whether one name contains the other, or they differ only in their last one or two
/// characters.
fn alike(one: &str, other: &str) -> bool {
    let same = one.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count();
    one.contains(other) || other.contains(one) || (same >= 3 && same + 2 >= one.len().max(other.len()))
}
