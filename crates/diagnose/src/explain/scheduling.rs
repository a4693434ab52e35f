//! Explains why a pod cannot be scheduled.

use super::DiagnosticBuilder;
use crate::diagnostic::Cause;
use crate::simulation::Objects;
use crate::text::localized;
use tsunagu_kubectl::message::reasons;
use tsunagu_kubectl::observed::{
    Claim, ClaimStatus, Kind, Observation, Pod, Topology, lines, non_empty, text,
};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{Blocker, Rule};
use tsunagu_model::volume::AccessMode;

impl<'a> DiagnosticBuilder<'a> {
    /// Appends the explanation of a scheduling failure. Returns `false` if `blocker` is not one.
    pub(super) fn scheduling(&mut self, blocker: &Blocker, objects: &Objects) -> bool {
        let (pod, name, namespace_flag) = (
            &objects.pod,
            objects.pod.name(),
            self.namespace_flag.clone(),
        );
        let source_lines = self.message_lines(Kind::Pod, name);
        match blocker.rule {
            _ if blocker.refs.claim.is_some() => return false,
            Rule::NodeUnavailable
            | Rule::NodeAffinityMismatch
            | Rule::PodAntiAffinity
            | Rule::PodAffinity
            | Rule::TopologySpread
            | Rule::HostPortConflict
            | Rule::InsufficientResources
            | Rule::VolumeNodeAffinityConflict
            | Rule::VolumeZoneConflict => self.unschedulable(blocker, pod),
            Rule::UnboundImmediateClaim | Rule::VolumesPending | Rule::ClaimUnbound => {
                let claim = self.find_claim(pod, |claim| claim.status.is(ClaimStatus::Pending));
                let claim_name = claim.name();
                self.diagnostic.sentence = localized!(
                    "{name} は、PVC {claim_name} がバインドされるのを待っています。",
                    "Pod {name} is waiting for PVC {claim_name}, which is not bound yet."
                );
                if blocker.rule != Rule::ClaimUnbound {
                    self.add_reason(
                        localized!(
                            "PVC {claim_name} がバインドされていないため、{name} はスケジュールできません。",
                            "Pod {name} cannot be scheduled because PVC {claim_name} is unbound."
                        ),
                        &[(Kind::Pvc, claim_name)],
                        &[source_lines, lines(&claim.status), pod.lines()],
                    );
                }
            }
            Rule::ClaimMissing => self.claim_missing(pod),
            Rule::ClaimTerminating => {
                let found = self.find_claim(pod, |claim| claim.meta.deleted.is_some());
                let claim = found.name();
                self.set_cause(
                    Cause::InUseProtection,
                    localized!(
                        "{name} は、削除中の PVC {claim} を参照しています。",
                        "Pod {name} references PVC {claim}, which is being deleted."
                    ),
                );
                self.add_reason(
                    localized!(
                        "Terminating の PVC を使う新しい Pod はスケジュールされません。",
                        "A new pod cannot be scheduled while its PVC is Terminating."
                    ),
                    &[(Kind::Pvc, claim)],
                    &[source_lines, (found.meta.line, found.meta.line)],
                );
                self.set_next_step(
                    format!("kubectl describe pvc {claim}{namespace_flag}"),
                    localized!(
                        "どの Pod が使用しているか(Used By)",
                        "which pods use the PVC (Used By)"
                    ),
                );
            }
            Rule::VolumeLost => self.lost(
                &self.find_claim(pod, |claim| claim.status.is(ClaimStatus::Lost)),
                source_lines,
            ),
            Rule::ReadWriteOncePodConflict | Rule::ReadWriteOncePodInUse => {
                self.set_cause(
                    Cause::ReadWriteOncePodInUse,
                    localized!(
                        "{name} は、別の Pod が使用中の ReadWriteOncePod の PVC を待っています。",
                        "Pod {name} is waiting for a ReadWriteOncePod PVC that is in use by another pod."
                    ),
                );
                let claim =
                    self.find_claim(pod, |claim| claim.modes.is(AccessMode::ReadWriteOncePod));
                self.add_reason(
                    localized!(
                        "ReadWriteOncePod の PVC は、同時に 1 つの Pod しか使用できません。",
                        "Only one pod at a time can use a ReadWriteOncePod PVC."
                    ),
                    &[(Kind::Pvc, claim.name())],
                    &[source_lines, lines(&claim.modes)],
                );
                if blocker.refs.other_pod.is_some() {
                    self.single_pod(&self.outcome.other_objects(blocker));
                }
            }
            Rule::MaxVolumeCount => {
                self.set_cause(
                    Cause::TooManyVolumes,
                    localized!(
                        "{name} は、アタッチ数の上限に達していないノードを待っています。",
                        "Pod {name} is waiting for a node that has not reached its volume attachment limit."
                    ),
                );
                self.add_reason(
                    localized!(
                        "スケジュール可能なノードは、すべてボリューム数の上限に達しています。",
                        "Every eligible node has reached its maximum volume count."
                    ),
                    &[],
                    &[source_lines],
                );
                let mut nodes = std::collections::BTreeMap::new();
                for attachment in self.evidence.observed.attachments.iter() {
                    nodes
                        .entry(text(&attachment.node))
                        .or_insert((0, lines(&attachment.node)))
                        .0 += 1;
                }
                if let Some((Some(node), (count, source_lines))) =
                    nodes.into_iter().max_by_key(|(_, (count, _))| *count)
                {
                    self.add_reason(
                        localized!(
                            "{node} には {count} 個のボリュームがアタッチされています。",
                            "{node} has {count} volume(s) attached."
                        ),
                        &[(Kind::Node, node)],
                        &[source_lines],
                    );
                }
                self.set_next_step(
                    "kubectl describe csinode".into(),
                    localized!(
                        "ノードのボリューム数の上限(allocatable.count)",
                        "the node's volume limit (allocatable.count)"
                    ),
                );
            }
            Rule::NoVolumeToBind
                if let Some((_, volume, rule)) = self.outcome.volume_mismatch(blocker) =>
            {
                let claim = self.find_claim(pod, |claim| claim.status.is(ClaimStatus::Pending));
                self.volume_mismatch(&claim, volume, rule, &[source_lines, lines(&claim.status)]);
            }
            Rule::NoVolumeToBind => self.no_volume_to_bind(pod),
            _ => return false,
        }
        true
    }

    fn claims(&self, pod: &Pod) -> Vec<&'a Claim> {
        pod.claim_names()
            .filter_map(|name| self.outcome.hypothesis.cluster.claims.get("", name))
            .collect()
    }

    fn find_claim(&self, pod: &Pod, predicate: fn(&Claim) -> bool) -> Claim {
        self.claims(pod)
            .into_iter()
            .find(|claim| predicate(claim))
            .cloned()
            .unwrap_or_default()
    }

    pub(super) fn add_scheduler_reasons(&mut self, pod: &str) {
        let Some((message, source_lines)) = self.outcome.hypothesis.message(Kind::Pod, pod) else {
            return;
        };
        // Restores the scheduler's own format: `1 Insufficient cpu, 2 node(s) had …`.
        let counted = |(_, count, summary): (_, u32, String)| {
            let verbs = ["did", "had ", "exceed ", "were "];
            if count == 0 {
                summary
            } else if verbs.iter().any(|verb| summary.starts_with(verb)) {
                format!("{count} node(s) {summary}")
            } else {
                format!("{count} {summary}")
            }
        };
        let summary = reasons(&message.text)
            .into_iter()
            .map(counted)
            .collect::<Vec<_>>()
            .join(", ");
        if !summary.is_empty() {
            self.add_reason(
                localized!(
                    "スケジューラーの報告: {summary}",
                    "The scheduler reports: {summary}"
                ),
                &[(Kind::Pod, pod)],
                &[source_lines],
            );
        }
    }

    fn unschedulable(&mut self, blocker: &Blocker, pod: &Pod) {
        let (name, outcome) = (pod.name(), self.outcome);
        self.add_scheduler_reasons(name);
        // A filter that rules out some nodes is not the cause if the remaining nodes fail a later
        // filter.
        if outcome.root_blocker() != Some(blocker) {
            return;
        }
        let accessible: Vec<_> = outcome
            .accessible_nodes(blocker)
            .into_iter()
            .map(|id| outcome.node(id))
            .collect();
        let has_affinity = outcome
            .volumes(blocker)
            .iter()
            .any(|volume| volume.spec.node_affinity.is_some());
        let unavailable = accessible
            .first()
            .filter(|_| has_affinity && !accessible.iter().any(|node| node.is_schedulable()));
        let affinity_conflict = matches!(
            blocker.rule,
            Rule::VolumeNodeAffinityConflict | Rule::VolumeZoneConflict
        );
        if affinity_conflict || unavailable.is_some() {
            self.volume_affinity_conflict(pod);
        } else if outcome
            .hypothesis
            .message(Kind::Pod, name)
            .is_some_and(|(message, _)| !tsunagu_kubectl::message::rules_out_storage(&message.text))
        {
            self.set_cause(
                Cause::Unknown,
                localized!(
                    "{name} をスケジュールできるノードがありません。ストレージが関係している可能性があります。",
                    "Pod {name} cannot be scheduled on any node. Storage may be involved."
                ),
            );
        } else {
            self.set_cause(
                Cause::NotStorage,
                localized!(
                    "{name} をスケジュールできるノードがありません。ストレージの問題ではありません。",
                    "Pod {name} cannot be scheduled on any node. This is not a storage issue."
                ),
            );
        }
        match unavailable.map(|found| {
            (
                found.meta.name.as_str(),
                found.is_not_ready(),
                lines(&found.status),
            )
        }) {
            Some((placeholder::LOST_NODE, ..)) => self.set_cause(
                Cause::NodeUnreachable,
                localized!(
                    "{name} の PV は、到達不能なノードからしか利用できません。",
                    "The PV used by Pod {name} is accessible only from a node that is unreachable."
                ),
            ),
            Some((placeholder::CORDONED_NODE, ..)) => self.set_cause(
                Cause::ZoneConflict,
                localized!(
                    "{name} の PV は、cordon されたノードからしか利用できません。",
                    "The PV used by Pod {name} is accessible only from a node that is cordoned."
                ),
            ),
            Some((node, true, source_lines)) => {
                self.set_cause(
                    Cause::NodeUnreachable,
                    localized!(
                        "{name} の PV は {node} からしか利用できませんが、そのノードは NotReady です。",
                        "The PV used by Pod {name} is accessible only from {node}, which is NotReady."
                    ),
                );
                self.set_stuck_outlook(localized!(
                    "{node} が復帰しない場合、対処しない限り復旧しません。",
                    "This will not recover without action, unless {node} comes back."
                ));
                self.add_reason(
                    localized!("{node} は NotReady です。", "{node} is NotReady."),
                    &[(Kind::Node, node)],
                    &[source_lines],
                );
            }
            Some((node_name, false, source_lines)) => {
                self.set_cause(
                    Cause::ZoneConflict,
                    localized!(
                        "{name} の PV は {node_name} から利用できますが、そのノードはスケジュール不可です。",
                        "The PV used by Pod {name} is accessible from {node_name}, but that node is unschedulable."
                    ),
                );
                self.add_reason(
                    localized!(
                        "{node_name} は cordon されています。",
                        "{node_name} is cordoned."
                    ),
                    &[(Kind::Node, node_name)],
                    &[source_lines],
                );
            }
            None => {
                let observed_pod = self
                    .evidence
                    .observed
                    .pods
                    .get(&pod.meta.namespace, placeholder::observed_name(name));
                for entry in observed_pod.into_iter().flat_map(|pod| &pod.selector) {
                    let label = format!("{}={}", entry.value.0, entry.value.1);
                    self.add_reason(
                        localized!(
                            "{name} の nodeSelector は、ラベル {label} を持つノードを要求しています。",
                            "The nodeSelector of Pod {name} requires a node with the label {label}."
                        ),
                        &[],
                        &[(entry.line, entry.line)],
                    );
                }
            }
        }
    }

    /// Explains a volume node affinity conflict, with the topology of each of the pod's PVs.
    fn volume_affinity_conflict(&mut self, pod: &Pod) {
        let name = pod.name();
        let mut topologies: Vec<String> = Vec::new();
        for found in self
            .claims(pod)
            .into_iter()
            .filter(|claim| claim.status.is(ClaimStatus::Bound))
        {
            let claim = found.name();
            match self
                .evidence
                .index
                .volume_of(found)
                .and_then(|volume| volume.topology.as_ref())
            {
                Some(affinity) => {
                    let topology = format_topology(affinity);
                    self.add_reason(
                        localized!(
                            "PVC {claim} の PV は、ノードアフィニティにより {topology} に限定されています。",
                            "The PV bound to PVC {claim} is restricted to {topology} by its node affinity."
                        ),
                        &[(Kind::Pvc, claim)],
                        &[(affinity.line, affinity.line)],
                    );
                    topologies.push(topology);
                }
                None => self.add_reason(
                    localized!(
                        "PVC {claim} はすでに PV にバインドされており、PV は別のゾーンやノードに移動できません。",
                        "PVC {claim} is already bound, and its PV cannot move to another zone or node."
                    ),
                    &[(Kind::Pvc, claim)],
                    &[lines(&found.volume), self.message_lines(Kind::Pod, name)],
                ),
            }
        }
        topologies.dedup();
        let sentence = match &topologies[..] {
            [] => localized!(
                "ボリュームのノードアフィニティまたはゾーンが競合しています。{name} の PV は、Pod を実行できるどのノードからも利用できません。",
                "Pod {name} has a volume node affinity or zone conflict: its PV is not accessible from any node where the pod can run."
            ),
            [topology] => localized!(
                "ボリュームのノードアフィニティが競合しています。{name} の PV は {topology} にありますが、Pod はそこでは実行できません。",
                "Pod {name} has a volume node affinity conflict: its PV is restricted to {topology}, where the pod cannot run."
            ),
            [first, other, ..] => localized!(
                "ボリュームのノードアフィニティが競合しています。{name} の PV は {first} と {other} にあり、両方を利用できて Pod を実行できるノードがありません。",
                "Pod {name} has a volume node affinity conflict: its PVs are restricted to {first} and {other}, and no eligible node can access both."
            ),
        };
        self.set_cause(Cause::ZoneConflict, sentence);
        if topologies.is_empty() {
            self.set_next_step(
                "kubectl describe pv".into(),
                localized!(
                    "PV がどのノードまたはゾーンに限定されているか(Node Affinity)",
                    "which node or zone the PV is restricted to (Node Affinity)"
                ),
            );
        }
    }

    fn no_volume_to_bind(&mut self, pod: &Pod) {
        let claim = self.find_claim(pod, |claim| claim.status.is(ClaimStatus::Pending));
        let (name, claim_name, class_name) = (
            pod.name(),
            claim.name(),
            non_empty(&claim.class).unwrap_or(placeholder::CLASS),
        );
        let source_lines = [self.message_lines(Kind::Pod, name), lines(&claim.status)];
        self.add_reason(
            localized!(
                "どのノードでも、PVC {claim_name} にバインドできる PV が見つからず、プロビジョニングもできません。",
                "No PV can be bound or provisioned for PVC {claim_name} on any node."
            ),
            &[(Kind::Pvc, claim_name)],
            &source_lines,
        );
        let class = self
            .outcome
            .hypothesis
            .cluster
            .classes
            .get("", class_name)
            .cloned()
            .unwrap_or_default();
        let named = [(Kind::StorageClass, class_name)];
        if class.is_static() {
            self.set_cause(
                Cause::NoMatchingVolume,
                localized!(
                    "{name} は、PVC {claim_name} に一致する PV を待っています。",
                    "Pod {name} is waiting for an available PV that matches PVC {claim_name}."
                ),
            );
            return self.add_reason(
                localized!(
                    "StorageClass {class_name} は動的プロビジョニングを行いません。",
                    "StorageClass {class_name} does not provision volumes dynamically."
                ),
                &named,
                &[lines(&class.provisioner), lines(&claim.class)],
            );
        }
        self.set_cause(
            Cause::ZoneConflict,
            localized!(
                "StorageClass {class_name} は、{name} を実行できるどのノードのトポロジーにもボリュームをプロビジョニングできません。",
                "StorageClass {class_name} cannot provision a volume in the topology of any node where Pod {name} can run."
            ),
        );
        match self
            .evidence
            .observed
            .classes
            .get("", class_name)
            .and_then(|class| class.topology.as_ref())
        {
            Some(allowed) => {
                let topology = format_topology(allowed);
                self.add_reason(
                    localized!(
                        "StorageClass {class_name} の allowedTopologies は {topology} だけを許可しています。",
                        "StorageClass {class_name} provisions volumes only in {topology} (allowedTopologies)."
                    ),
                    &named,
                    &[(allowed.line, allowed.line)],
                );
            }
            None => self.set_next_step(
                format!("kubectl get storageclass {class_name} -o yaml"),
                localized!(
                    "ボリュームをプロビジョニングできるトポロジー(allowedTopologies)",
                    "where the StorageClass can provision volumes (allowedTopologies)"
                ),
            ),
        }
    }

    /// Names the pod that is using a ReadWriteOncePod PVC.
    pub(super) fn single_pod(&mut self, holder: &Objects) {
        let subject = self.subject();
        let (name, other, namespace_flag) = (self.name, holder.pod.name(), &self.namespace_flag);
        if placeholder::is_placeholder(other) {
            return self.set_next_step(
                format!("kubectl describe pvc{namespace_flag}"),
                localized!(
                    "どの Pod が使用しているか(Used By)",
                    "which pod uses the PVC (Used By)"
                ),
            );
        }
        let claim = self.find_claim(&holder.pod, |claim| {
            claim.modes.is(AccessMode::ReadWriteOncePod)
        });
        let claim = claim.name();
        self.set_cause(
            Cause::ReadWriteOncePodInUse,
            localized!(
                "{name} は、{other} が使用中の PVC {claim} (ReadWriteOncePod) を待っています。",
                "{subject} is waiting for PVC {claim}, which is ReadWriteOncePod and in use by Pod {other}."
            ),
        );
        self.add_reason(
            localized!("{other} が使用しています。", "It is in use by Pod {other}."),
            &[(Kind::Pod, other)],
            &[holder.pod.lines()],
        );
    }

    fn claim_missing(&mut self, pod: &Pod) {
        let (name, observed, namespace_flag) =
            (pod.name(), self.evidence.observed, &self.namespace_flag);
        self.set_next_step(
            format!("kubectl get pvc{namespace_flag}"),
            localized!("どの PVC が存在するか", "which PVCs exist"),
        );
        let claim = pod
            .claim_names()
            .find(|name| {
                self.outcome
                    .hypothesis
                    .cluster
                    .claims
                    .get("", name)
                    .is_none()
            })
            .unwrap_or(placeholder::CLAIM);
        self.set_cause(
            Cause::ClaimMissing,
            localized!(
                "{name} は、存在しない PVC {claim} を参照しています。",
                "Pod {name} references PVC {claim}, which does not exist."
            ),
        );
        self.add_reason(
            localized!(
                "{name} の Namespace に PVC {claim} が見つかりません。",
                "PVC {claim} was not found in the namespace of Pod {name}."
            ),
            &[(Kind::Pvc, claim)],
            &[
                self.message_lines(Kind::Pod, name),
                lines(
                    &pod.claims
                        .iter()
                        .flatten()
                        .find(|mount| mount.value == claim)
                        .cloned(),
                ),
            ],
        );
        let others = || {
            observed.claims.iter().map(|other| {
                (
                    &other.meta.namespace,
                    &other.meta.name,
                    (other.meta.line, other.meta.line),
                )
            })
        };
        if let Some((namespace, _, source_lines)) = others().find(|(namespace, other, _)| {
            *other == claim && !namespace.is_empty() && **namespace != pod.meta.namespace
        }) {
            self.add_reason(
                localized!(
                    "同じ名前の PVC が Namespace {namespace} にありますが、Pod は別の Namespace の PVC を使用できません。",
                    "Namespace {namespace} has a PVC with that name, but a pod cannot use a PVC from another namespace."
                ),
                &[],
                &[source_lines],
            );
        } else if let Some((_, other_name, source_lines)) = others()
            .find(|(_, other, _)| *other != claim && !other.is_empty() && is_similar(other, claim))
        {
            self.add_reason(
                localized!(
                    "名前の似た PVC があります: {other_name}",
                    "A PVC with a similar name exists: {other_name}."
                ),
                &[(Kind::Pvc, other_name)],
                &[source_lines],
            );
        }
    }
}

/// Formats the values of topology requirements, such as `zone-2`.
fn format_topology(topologies: &Topology) -> String {
    let mut values: Vec<&str> = topologies
        .value
        .iter()
        .flat_map(|(_, values)| values.iter().map(String::as_str))
        .collect();
    values.dedup();
    values.join(", ")
}

/// Returns whether one name contains the other, or they differ only in their last one or two
/// characters.
fn is_similar(name: &str, other: &str) -> bool {
    let common_prefix = name
        .bytes()
        .zip(other.bytes())
        .take_while(|(a, b)| a == b)
        .count();
    name.contains(other)
        || other.contains(name)
        || (common_prefix >= 3 && common_prefix + 2 >= name.len().max(other.len()))
}
