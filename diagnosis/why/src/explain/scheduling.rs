//! Explains why a pod cannot be scheduled.

use super::DiagnosticBuilder;
use crate::diagnostic::Cause;
use crate::evidence::similar_claim;
use crate::hypothesis::Question;
use crate::simulation::Objects;
use crate::text::localized;
use std::collections::BTreeMap;
use tsunagu_convert::is_same_topology;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Blocker, HOSTNAME, Rule};
use tsunagu_model::volume::AccessMode;
use tsunagu_parser::Lines;
use tsunagu_parser::message::{
    FilterReason, Message, MessageKind, ReportedReason, reasons, rules_out_storage,
};
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Kind, Node, Observation, Pod, Topology, lines, non_empty, text,
};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed, observed_name};

impl<'a> DiagnosticBuilder<'a> {
    /// Appends the explanation of a scheduling failure. Returns `false` if `blocker` is not one.
    pub(super) fn explain_scheduling(&mut self, blocker: &Blocker, objects: &Objects) -> bool {
        let pod = &objects.pod;
        let name = objects.pod.name();
        let source_lines = self.message_lines(Kind::Pod, name);
        match blocker.rule {
            // `explain_claim` handles blockers that refer to a PVC.
            _ if blocker.refs.claim.is_some() => return false,
            Rule::NodeUnavailable
            | Rule::NodeAffinityMismatch
            | Rule::PodAntiAffinity
            | Rule::PodAffinity
            | Rule::TopologySpread
            | Rule::HostPortConflict
            | Rule::InsufficientResources
            | Rule::VolumeNodeAffinityConflict
            | Rule::VolumeZoneConflict => self.explain_unschedulable(blocker, pod),
            Rule::UnboundImmediateClaim | Rule::VolumesPending | Rule::ClaimUnbound => {
                self.explain_unbound_claim(blocker.rule, pod)
            }
            Rule::ClaimMissing => self.explain_missing_claim(pod),
            Rule::ClaimTerminating => self.explain_terminating_claim(pod),
            Rule::VolumeLost => self.explain_lost_claim(
                &self.find_claim(pod, |claim| claim.status.is(ClaimStatus::Lost)),
                source_lines,
            ),
            Rule::ReadWriteOncePodConflict | Rule::ReadWriteOncePodInUse => {
                self.explain_claim_in_exclusive_use(blocker, pod)
            }
            Rule::MaxVolumeCount => self.explain_volume_limit(pod),
            Rule::NoVolumeToBind
                if let Some((_, volume, rule)) = self.outcome.volume_mismatch(blocker) =>
            {
                let claim = self.find_claim(pod, |claim| claim.status.is(ClaimStatus::Pending));
                self.explain_volume_mismatch(
                    &claim,
                    volume,
                    rule,
                    &[source_lines, lines(&claim.status)],
                );
            }
            Rule::NoVolumeToBind => self.explain_no_volume_to_bind(pod),
            _ => return false,
        }
        true
    }

    /// Explains a pod that is waiting for one of its PVCs to be created or bound.
    fn explain_unbound_claim(&mut self, rule: Rule, pod: &Pod) {
        let name = pod.name();
        let pods = &self.observed.pods;
        let observed_pod = pods.get(self.namespace, observed_name(name));
        if observed_pod.is_some_and(|pod| self.evidence.awaits_ephemeral_claim(pod)) {
            self.diagnostic.finding = localized!(
                "{name} は、エフェメラルボリュームの PVC が作成されるのを待っています。",
                "Pod {name} is waiting for the PVC of its ephemeral volume to be created."
            );
            self.add_scheduler_reasons(name);
            return;
        }
        let claim = self.find_claim(pod, |claim| claim.status.is(ClaimStatus::Pending));
        let claim_name = claim.name();
        let lacks_name = is_unnamed(claim_name);
        self.diagnostic.finding = if lacks_name {
            localized!(
                "{name} は、使用する PVC がバインドされるのを待っています。",
                "Pod {name} is waiting for its PVC to be bound."
            )
        } else {
            localized!(
                "{name} は、PVC {claim_name} がバインドされるのを待っています。",
                "Pod {name} is waiting for PVC {claim_name}, which is not bound yet."
            )
        };
        if rule == Rule::ClaimUnbound {
            return;
        }
        let is_reported = self
            .scheduler_message(name)
            .is_some_and(|(message, _)| message.kind == MessageKind::Unschedulable);
        if lacks_name && is_reported {
            self.add_scheduler_reasons(name);
            return;
        }
        let is_guess = claim.used_by.is_none()
            && observed_pod.is_some_and(|pod| {
                pod.claims.is_none() && self.evidence.scheduler_message(pod).is_none()
            });
        let reason = if is_guess {
            localized!(
                "{name} は Pending です。PVC {claim_name} がバインドされていないことが原因の可能性があります。",
                "Pod {name} is Pending, possibly because PVC {claim_name} is unbound."
            )
        } else {
            localized!(
                "PVC {claim_name} がバインドされていないため、{name} はスケジュールできません。",
                "Pod {name} cannot be scheduled because PVC {claim_name} is unbound."
            )
        };
        let cited = [
            self.message_lines(Kind::Pod, name),
            lines(&claim.status),
            pod.lines(),
        ];
        self.add_reason(reason)
            .about(&[(Kind::Pvc, claim_name)])
            .citing(&cited);
    }

    /// Explains a pod that cannot be scheduled because one of its PVCs is Terminating.
    fn explain_terminating_claim(&mut self, pod: &Pod) {
        let name = pod.name();
        let source_lines = self.message_lines(Kind::Pod, name);
        let terminating = self.find_claim(pod, |claim| claim.meta.deletion_requested_at.is_some());
        let claim = terminating.name();
        self.set_cause(
            Cause::InUseProtection,
            localized!(
                "{name} は、削除中の PVC {claim} を参照しています。",
                "Pod {name} references PVC {claim}, which is being deleted."
            ),
        );
        let reason = localized!(
            "Terminating の PVC を使う新しい Pod はスケジュールされません。",
            "A new pod cannot be scheduled while its PVC is Terminating."
        );
        self.add_reason(reason)
            .about(&[(Kind::Pvc, claim)])
            .citing(&[source_lines, (terminating.meta.line, terminating.meta.line)]);
        self.set_next_step(
            format!("kubectl describe pvc {claim}{}", self.namespace_flag),
            localized!(
                "どの Pod が使用しているか(Used By)",
                "which pods use the PVC (Used By)"
            ),
        );
    }

    /// Explains a pod whose ReadWriteOncePod PVC is in use.
    fn explain_claim_in_exclusive_use(&mut self, blocker: &Blocker, pod: &Pod) {
        let name = pod.name();
        let source_lines = self.message_lines(Kind::Pod, name);
        self.set_cause(
            Cause::ReadWriteOncePodInUse,
            localized!(
                "{name} は、別の Pod が使用中の ReadWriteOncePod の PVC を待っています。",
                "Pod {name} is waiting for a ReadWriteOncePod PVC that is in use by another pod."
            ),
        );
        let claim = self.find_claim(pod, |claim| claim.modes.is(AccessMode::ReadWriteOncePod));
        let reason = localized!(
            "ReadWriteOncePod の PVC は、同時に 1 つの Pod しか使用できません。",
            "Only one pod at a time can use a ReadWriteOncePod PVC."
        );
        self.add_reason(reason)
            .about(&[(Kind::Pvc, claim.name())])
            .citing(&[source_lines, lines(&claim.modes)]);
        if blocker.refs.other_pod.is_some() {
            self.explain_read_write_once_pod(&self.outcome.other_objects(blocker));
        }
    }

    /// Explains a pod for which every eligible node has reached its volume limit.
    fn explain_volume_limit(&mut self, pod: &Pod) {
        let name = pod.name();
        self.set_cause(
            Cause::TooManyVolumes,
            localized!(
                "候補のノードがすべてボリュームのアタッチ数の上限に達しているため、{name} をスケジュールできません。",
                "Pod {name} cannot be scheduled because every eligible node has reached its volume attachment limit."
            ),
        );
        self.add_scheduler_reasons(name);
        self.add_node_selector_reasons(pod);

        // For each node, the number of VolumeAttachments and the input lines of the first one.
        let mut nodes = BTreeMap::new();
        for attachment in self.observed.attachments.iter() {
            let (count, _) = nodes
                .entry(text(&attachment.node))
                .or_insert((0, lines(&attachment.node)));
            *count += 1;
        }
        let most_attached = nodes.into_iter().max_by_key(|(_, (count, _))| *count);
        if let Some((Some(node), (count, source_lines))) = most_attached {
            let volumes = if count == 1 { "volume" } else { "volumes" };
            let reason = localized!(
                "{node} には {count} 個のボリュームがアタッチされています。",
                "{node} has {count} {volumes} attached."
            );
            self.add_reason(reason)
                .about(&[(Kind::Node, node)])
                .citing(&[source_lines]);
        }
        let at_max_size = self.evidence.latest_event_matching(pod, |event| {
            event.message.text.contains("max node group size reached")
        });
        if let Some(event) = at_max_size {
            let reason = localized!(
                "ノードグループが最大サイズに達しているため、上限を引き上げない限り、オートスケーラーはそのグループにノードを追加しません。",
                "A node group is at its maximum size, so the autoscaler will not add a node to it unless you raise that limit."
            );
            self.add_reason(reason).citing(&[event.lines]);
        }
        self.set_next_step(
            "kubectl describe csinode".into(),
            localized!(
                "各ノードのボリューム数の上限(allocatable.count)",
                "each node's volume limit (allocatable.count)"
            ),
        );
    }

    /// Returns the simulated PVCs that a pod mounts. The empty namespace in the lookup matches any
    /// namespace.
    fn claims_of(&self, pod: &Pod) -> Vec<&'a Claim> {
        pod.claim_names()
            .filter_map(|name| self.cluster.claims.get("", name))
            .collect()
    }

    /// Returns the first of a pod's PVCs that matches `predicate`, or an unnamed PVC if none does.
    fn find_claim(&self, pod: &Pod, predicate: fn(&Claim) -> bool) -> Claim {
        self.claims_of(pod)
            .into_iter()
            .find(|claim| predicate(claim))
            .cloned()
            .unwrap_or_default()
    }

    /// Returns the scheduler's latest message about a pod. The Cluster Autoscaler lists reasons in
    /// the same format, but they apply to node groups, so its events are skipped.
    fn scheduler_message(&self, name: &str) -> Option<(&'a Message, Lines)> {
        let evidence = self.evidence;
        let (message, source_lines) = self.outcome.hypothesis.message(Kind::Pod, name)?;
        let pods = &evidence.observed.pods;
        if let Some(pod) = pods.get(self.namespace, observed_name(name))
            && evidence
                .events_of(pod)
                .any(|event| event.lines == source_lines && event.reason == "NotTriggerScaleUp")
            && let Some(event) =
                evidence.latest_event_matching(pod, |event| event.reason == "FailedScheduling")
        {
            return Some((&event.message, event.lines));
        }
        Some((message, source_lines))
    }

    /// Quotes the reasons from the scheduler's latest message about a pod.
    pub(super) fn add_scheduler_reasons(&mut self, pod: &str) {
        let Some((message, source_lines)) = self.scheduler_message(pod) else {
            return;
        };
        // Restores the scheduler's own format: `1 Insufficient cpu, 2 node(s) had …`.
        let format_reason = |ReportedReason { count, wording, .. }| {
            let verbs = ["did", "had ", "exceed ", "were "];
            if count == 0 {
                wording
            } else if verbs.iter().any(|verb| wording.starts_with(verb)) {
                format!("{count} node(s) {wording}")
            } else {
                format!("{count} {wording}")
            }
        };
        let summary = reasons(&message.text)
            .into_iter()
            .map(format_reason)
            .collect::<Vec<_>>()
            .join(", ");
        if !summary.is_empty() {
            let reason = localized!(
                "スケジューラーの報告: {summary}",
                "The scheduler reports: {summary}"
            );
            self.add_reason(reason)
                .about(&[(Kind::Pod, pod)])
                .citing(&[source_lines]);
        }
        if self.evidence.is_cordon_outdated(message) {
            let reason = localized!(
                "入力には cordon されたノードがないため、この報告は古い可能性があります。",
                "No node in the input is cordoned, so this report may be out of date."
            );
            self.add_reason(reason).citing(&[source_lines]);
        }
    }

    /// Explains a pod for which the scheduler filters out every node.
    fn explain_unschedulable(&mut self, blocker: &Blocker, pod: &Pod) {
        let name = pod.name();
        let outcome = self.outcome;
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
        // If node affinity restricts the PVs to nodes that are all unschedulable, the first of
        // those nodes is reported as the cause.
        let all_unschedulable = !accessible.iter().any(|node| node.is_schedulable());
        let unavailable = accessible
            .first()
            .filter(|_| has_affinity && all_unschedulable);
        let affinity_conflict = matches!(
            blocker.rule,
            Rule::VolumeNodeAffinityConflict | Rule::VolumeZoneConflict
        );
        let may_involve_storage = outcome
            .hypothesis
            .message(Kind::Pod, name)
            .is_some_and(|(message, _)| !rules_out_storage(&message.text));
        if affinity_conflict || unavailable.is_some() {
            self.explain_affinity_conflict(blocker, pod);
        } else if let Some(source_lines) = self.earlier_affinity_conflict(pod) {
            let reason = localized!(
                "以前には PV のノードアフィニティとの競合が報告されています。この Pod はボリュームのゾーンまたはノードでしか実行できないため、そこに条件を満たすノードが必要です。",
                "An earlier attempt reported a volume node affinity conflict. The pod can run only in the zone or on the node of its volume, so it needs a suitable node there."
            );
            self.add_reason(reason).citing(&[source_lines]);
            self.set_cause(
                Cause::ZoneConflict,
                localized!(
                    "PV を利用できるノードを含め、{name} をスケジュールできるノードがありません。",
                    "Pod {name} cannot be scheduled on any node, including those that can access its PV."
                ),
            );
        } else if may_involve_storage {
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
                    "{name} をスケジュールできるノードがありません。",
                    "Pod {name} cannot be scheduled on any node."
                ),
            );
        }

        match unavailable {
            Some(node) => self.explain_unschedulable_node(name, node),
            None => self.add_node_selector_reasons(pod),
        }
    }

    /// Returns the lines of an event in which the scheduler reported a volume node affinity
    /// conflict. The scheduler reports only the first filter that each node fails, so a later event
    /// can hide the conflict.
    fn earlier_affinity_conflict(&self, pod: &Pod) -> Option<Lines> {
        let event = self.evidence.latest_event_matching(pod, |event| {
            event.message.kind == MessageKind::Unschedulable
                && event.message.reports(FilterReason::VolumeAffinity)
        });
        event.map(|event| event.lines)
    }

    /// Explains a pod whose PV is accessible only from a node that is NotReady or cordoned.
    fn explain_unschedulable_node(&mut self, name: &str, unavailable: &Node) {
        let node = unavailable.meta.name.as_str();
        let source_lines = lines(&unavailable.status);
        match Unnamed::of(node) {
            Some(Unnamed::LostNode) => self.set_cause(
                Cause::NodeUnreachable,
                localized!(
                    "{name} の PV は、到達不能なノードからしか利用できません。",
                    "The PV used by Pod {name} is accessible only from a node that is unreachable."
                ),
            ),
            Some(Unnamed::CordonedNode) => self.set_cause(
                Cause::ZoneConflict,
                localized!(
                    "{name} の PV は、cordon されたノードからしか利用できません。",
                    "The PV used by Pod {name} is accessible only from a node that is cordoned."
                ),
            ),
            _ if unavailable.is_not_ready() => {
                let hypothesis = &self.outcome.hypothesis;
                let has_affinity = hypothesis.cluster.volumes.iter().any(|volume| {
                    let observed = self.observed.volumes.get("", &volume.meta.name);
                    observed.is_some_and(|volume| volume.topology.is_some())
                });
                // A cause that depends on an open question is qualified by the caller.
                let question = Question::VolumeAccessibleFrom(node.into());
                let headline = if has_affinity || hypothesis.answer_to(&question).is_some() {
                    localized!(
                        "{name} の PV は {node} からしか利用できませんが、そのノードは NotReady です。",
                        "The PV used by Pod {name} is accessible only from {node}, which is NotReady."
                    )
                } else {
                    localized!(
                        "{name} をスケジュールできません。この Pod を実行でき、PV も利用できるノードは、NotReady の {node} だけである可能性が高いです。",
                        "Pod {name} cannot be scheduled, likely because {node}, which is NotReady, is the only node that can run it and access its PV."
                    )
                };
                self.set_cause(Cause::NodeUnreachable, headline);
                self.set_stuck_outlook(localized!(
                    "{node} が復帰しない場合、対処しない限り復旧しません。",
                    "This will not recover without action, unless {node} comes back."
                ));
                let reason = localized!("{node} は NotReady です。", "{node} is NotReady.");
                self.add_reason(reason)
                    .about(&[(Kind::Node, node)])
                    .citing(&[source_lines]);
            }
            _ => {
                self.set_cause(
                    Cause::ZoneConflict,
                    localized!(
                        "{name} の PV は {node} から利用できますが、そのノードにはスケジュールできません。",
                        "The PV used by Pod {name} is accessible from {node}, but that node is unschedulable."
                    ),
                );
                self.add_reason(describe_cordon(unavailable))
                    .about(&[(Kind::Node, node)])
                    .citing(&[source_lines]);
            }
        }
    }

    /// Adds a reason for each label in the pod's `nodeSelector`.
    fn add_node_selector_reasons(&mut self, pod: &Pod) {
        let name = pod.name();
        let observed_pod = self
            .observed
            .pods
            .get(&pod.meta.namespace, observed_name(name));
        for entry in observed_pod.into_iter().flat_map(|pod| &pod.selector) {
            let label = format!("{}={}", entry.value.0, entry.value.1);
            let reason = localized!(
                "{name} の nodeSelector は、ラベル {label} を持つノードを要求しています。",
                "The nodeSelector of Pod {name} requires a node with the label {label}."
            );
            self.add_reason(reason).citing(&[(entry.line, entry.line)]);
        }
    }

    /// Explains a volume node affinity conflict, with the topology of each of the pod's PVs.
    fn explain_affinity_conflict(&mut self, blocker: &Blocker, pod: &Pod) {
        let name = pod.name();
        let mut topologies: Vec<&Topology> = Vec::new();
        let bound_claims = self
            .claims_of(pod)
            .into_iter()
            .filter(|claim| claim.status.is(ClaimStatus::Bound));
        for bound in bound_claims {
            let claim = bound.name();
            let volume = self.evidence.index.volume_of(bound);
            match volume.and_then(|volume| volume.topology.as_ref()) {
                Some(affinity) => {
                    let topology = format_topology(affinity);
                    let reason = localized!(
                        "PVC {claim} の PV は、ノードアフィニティにより {topology} に限定されています。",
                        "The PV bound to PVC {claim} is restricted to {topology} by its node affinity."
                    );
                    self.add_reason(reason)
                        .about(&[(Kind::Pvc, claim)])
                        .citing(&[(affinity.line, affinity.line)]);
                    self.add_missing_node_reason(affinity);
                    topologies.push(affinity);
                }
                None => {
                    let cited = [lines(&bound.volume), self.message_lines(Kind::Pod, name)];
                    let reason = localized!(
                        "PVC {claim} はすでに PV にバインドされており、PV は別のゾーンやノードに移動できません。",
                        "PVC {claim} is already bound, and its PV cannot move to another zone or node."
                    );
                    self.add_reason(reason)
                        .about(&[(Kind::Pvc, claim)])
                        .citing(&cited);
                }
            }
        }
        let mut places: Vec<String> = topologies.iter().copied().map(format_topology).collect();
        places.dedup();

        let headline = match (&places[..], common_topology(&topologies)) {
            ([], _) if let Some(shortage) = self.outcome.resource_shortage(blocker) => localized!(
                "{name} をスケジュールできません。PV のあるゾーンまたはノードに空きがない可能性が高いです({shortage})。",
                "Pod {name} cannot be scheduled, likely because the zone or node of its PV has no room for it ({shortage})."
            ),
            _ if self.outcome.is_kept_off_by_taints(blocker) => localized!(
                "{name} をスケジュールできません。PV を利用できるノードに、Pod が許容しない taint がある可能性が高いです。",
                "Pod {name} cannot be scheduled, likely because every node that can access its PV has a taint that it does not tolerate."
            ),
            ([], _) if let Some(event) = self.evidence.immediate_binding_evidence(pod) => {
                self.cite(&[event.lines]);
                localized!(
                    "{name} は PV のゾーンまたはノードで実行できません。PV が WaitForFirstConsumer ではなく Immediate で、スケジュールの前にバインドされたことが原因の可能性が高いです。",
                    "Pod {name} cannot run in the zone or on the node of its PV, likely because that was bound before scheduling (Immediate instead of WaitForFirstConsumer)."
                )
            }
            ([], _) if self.outcome.may_be_kept_off_by_selector(blocker) => localized!(
                "ボリュームのノードアフィニティが競合しています。{name} の nodeSelector か affinity が、PV のゾーンまたはノードを除外している可能性があります。",
                "Pod {name} has a volume node affinity conflict: its nodeSelector or affinity may exclude its PV's zone or node."
            ),
            ([], _) => localized!(
                "ボリュームのノードアフィニティまたはゾーンが競合しています。{name} の PV は、Pod を実行できるどのノードからも利用できません。",
                "Pod {name} has a volume node affinity or zone conflict: its PV is not accessible from any node where the pod can run."
            ),
            ([topology], _) if let Some(shortage) = self.outcome.resource_shortage(blocker) => {
                localized!(
                    "{name} の PV は {topology} に限定されていますが、そこには Pod を実行する空きがありません({shortage})。",
                    "The PV used by Pod {name} is restricted to {topology}, which has no room for the pod ({shortage})."
                )
            }
            ([topology], _) => localized!(
                "ボリュームのノードアフィニティが競合しています。{name} の PV は {topology} にありますが、Pod はそこでは実行できません。",
                "Pod {name} has a volume node affinity conflict: its PV is restricted to {topology}, where the pod cannot run."
            ),
            (_, Some(common)) => localized!(
                "ボリュームのノードアフィニティが競合しています。{name} の PV をすべて利用できるのは {common} だけですが、Pod はそこでは実行できません。",
                "Pod {name} has a volume node affinity conflict: its PVs can be used together only in {common}, where the pod cannot run."
            ),
            ([first, other, ..], None) => localized!(
                "ボリュームのノードアフィニティが競合しています。{name} の PV は {first} と {other} にあり、両方を利用できて Pod を実行できるノードがありません。",
                "Pod {name} has a volume node affinity conflict: its PVs are restricted to {first} and {other}, and no eligible node can access both."
            ),
        };
        self.set_cause(Cause::ZoneConflict, headline);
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

    /// Adds a reason if a PV's node affinity requires a hostname that no listed node has.
    fn add_missing_node_reason(&mut self, affinity: &Topology) {
        let observed = self.observed;
        let has_hostname = |node: &Node, hostname: &String| {
            let mut labels = node.labels.iter();
            node.meta.name == *hostname
                || labels.any(|(key, value)| key == HOSTNAME && value == hostname)
        };
        if let [(key, values)] = &affinity.value[..]
            && key == HOSTNAME
            && let [hostname] = &values[..]
            && observed.would_list(Kind::Node, hostname)
            && !observed
                .nodes
                .iter()
                .any(|node| has_hostname(node, hostname))
        {
            let reason = localized!(
                "入力のノードの一覧に、{hostname} という名前のノードはありません。",
                "The input lists no node named {hostname}."
            );
            self.add_reason(reason);
        }
    }

    /// Explains a pod whose PVC can be neither bound nor provisioned on any node.
    fn explain_no_volume_to_bind(&mut self, pod: &Pod) {
        let claim = self.find_claim(pod, |claim| claim.status.is(ClaimStatus::Pending));
        let name = pod.name();
        let claim_name = claim.name();
        let class_name = non_empty(&claim.class).unwrap_or(Unnamed::Class.name());
        let source_lines = [self.message_lines(Kind::Pod, name), lines(&claim.status)];
        let reason = localized!(
            "スケジューラーは、PVC {claim_name} 用の PV を利用できるノードを見つけられませんでした。",
            "The scheduler found no node where a PV is available for PVC {claim_name}."
        );
        self.add_reason(reason)
            .about(&[(Kind::Pvc, claim_name)])
            .citing(&source_lines);
        let class = self
            .cluster
            .classes
            .get("", class_name)
            .cloned()
            .unwrap_or_default();
        let involved = [(Kind::StorageClass, class_name)];
        if class.is_static() {
            self.set_cause(
                Cause::NoMatchingVolume,
                localized!(
                    "PVC {claim_name} に一致する利用可能な PV がないため、{name} をスケジュールできません。",
                    "Pod {name} cannot be scheduled because no available PV matches PVC {claim_name}."
                ),
            );
            // Omit this reason if the StorageClass is only assumed to have no provisioner.
            let question = Question::ClassProvisions(class_name.into());
            if self.outcome.hypothesis.answer_to(&question).is_none() {
                let reason = localized!(
                    "StorageClass {class_name} は動的プロビジョニングを行いません。",
                    "StorageClass {class_name} does not provision volumes dynamically."
                );
                self.add_reason(reason)
                    .about(&involved)
                    .citing(&[lines(&class.provisioner), lines(&claim.class)]);
            }
            return;
        }

        self.set_cause(
            Cause::ZoneConflict,
            localized!(
                "StorageClass {class_name} は、{name} を実行できるどのノードのトポロジーにもボリュームをプロビジョニングできません。",
                "StorageClass {class_name} cannot provision a volume in the topology of any node where Pod {name} can run."
            ),
        );
        let observed_class = self.observed.classes.get("", class_name);
        match observed_class.and_then(|class| class.topology.as_ref()) {
            Some(allowed) => {
                let topology = format_topology(allowed);
                let reason = localized!(
                    "StorageClass {class_name} の allowedTopologies は {topology} だけを許可しています。",
                    "StorageClass {class_name} provisions volumes only in {topology} (allowedTopologies)."
                );
                self.add_reason(reason)
                    .about(&involved)
                    .citing(&[(allowed.line, allowed.line)]);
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

    /// Explains which pod is using a ReadWriteOncePod PVC. If the input does not identify that pod,
    /// suggests a command that does.
    pub(super) fn explain_read_write_once_pod(&mut self, holder: &Objects) {
        let subject = self.subject();
        let name = self.name;
        let other = holder.pod.name();
        let namespace_flag = &self.namespace_flag;
        if is_unnamed(other) {
            self.set_next_step(
                format!("kubectl describe pvc{namespace_flag}"),
                localized!(
                    "どの Pod が使用しているか(Used By)",
                    "which pod uses the PVC (Used By)"
                ),
            );
            return;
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
        let reason = if holder.pod.meta.deletion_requested_at.is_some() {
            localized!(
                "{other} は Terminating ですが、ボリュームがアンマウントされるまで PVC を使用し続けます。",
                "Pod {other} is Terminating, but keeps using the PVC until its volume is unmounted."
            )
        } else {
            localized!(
                "{other} がすでに PVC {claim} を使用しています。",
                "Pod {other} is already using PVC {claim}."
            )
        };
        self.add_reason(reason)
            .about(&[(Kind::Pod, other)])
            .citing(&[holder.pod.lines()]);
    }

    /// Explains a pod whose PVC does not exist, and suggests a PVC with the same or a similar name.
    fn explain_missing_claim(&mut self, pod: &Pod) {
        let name = pod.name();
        let observed = self.observed;
        let namespace_flag = &self.namespace_flag;
        self.set_next_step(
            format!("kubectl get pvc{namespace_flag}"),
            localized!("どの PVC が存在するか", "which PVCs exist"),
        );
        let claims = &self.cluster.claims;
        let claim = pod
            .claim_names()
            .find(|name| claims.get("", name).is_none())
            .unwrap_or(Unnamed::Claim.name());
        let mount = pod
            .claims
            .iter()
            .flatten()
            .find(|mount| mount.value == claim)
            .cloned();
        let headline = if pod.ephemeral.iter().any(|ephemeral| ephemeral == claim) {
            localized!(
                "エフェメラルボリュームの PVC {claim} が作成されていないため、{name} を起動できません。",
                "Pod {name} cannot start because Kubernetes has not created PVC {claim} for its ephemeral volume."
            )
        } else {
            localized!(
                "{name} は、存在しない PVC {claim} を参照しています。",
                "Pod {name} references PVC {claim}, which does not exist."
            )
        };
        self.set_cause(Cause::ClaimMissing, headline);
        let cited = [self.message_lines(Kind::Pod, name), lines(&mount)];
        let reason = localized!(
            "Pod の Namespace に PVC {claim} が見つかりません。",
            "PVC {claim} was not found in the pod's namespace."
        );
        self.add_reason(reason)
            .about(&[(Kind::Pvc, claim)])
            .citing(&cited);

        let in_other_namespace = observed
            .claims
            .iter()
            .map(|other| &other.meta)
            .find(|other| {
                other.name == claim
                    && !other.namespace.is_empty()
                    && other.namespace != pod.meta.namespace
            });
        let similar = similar_claim(observed, &pod.meta.namespace, claim).map(|other| &other.meta);
        if let Some(other) = in_other_namespace {
            let namespace = &other.namespace;
            let source_lines = (other.line, other.line);
            let reason = localized!(
                "同じ名前の PVC が Namespace {namespace} にありますが、Pod は別の Namespace の PVC を使用できません。",
                "Namespace {namespace} has a PVC with that name, but a pod cannot use a PVC from another namespace."
            );
            self.add_reason(reason).citing(&[source_lines]);
        } else if let Some(other) = similar {
            let other_name = &other.name;
            let source_lines = (other.line, other.line);
            let reason = localized!(
                "名前の似た PVC があります: {other_name}",
                "A PVC with a similar name exists: {other_name}."
            );
            self.add_reason(reason)
                .about(&[(Kind::Pvc, other_name)])
                .citing(&[source_lines]);
        }
    }
}

/// Formats the values, such as zones, that all of the topologies allow. Returns `None` if they have
/// no value in common for some label, or if they restrict different labels.
fn common_topology(topologies: &[&Topology]) -> Option<String> {
    let allows = |topology: &Topology, key: &str, value: &String| {
        let mut requirements = topology.value.iter();
        requirements.any(|(other, values)| is_same_topology(key, other) && values.contains(value))
    };
    let requirements = || topologies.iter().flat_map(|topology| &topology.value);
    let mut common: Vec<&str> = Vec::new();
    for (key, _) in requirements() {
        let allowed: Vec<&String> = requirements()
            .flat_map(|(_, values)| values)
            .filter(|value| {
                topologies
                    .iter()
                    .all(|topology| allows(topology, key, value))
            })
            .collect();
        if allowed.is_empty() {
            return None;
        }
        for value in allowed {
            if !common.contains(&value.as_str()) {
                common.push(value);
            }
        }
    }
    Some(common.join(", "))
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

/// Says that a node is cordoned, and names its taints.
fn describe_cordon(node: &Node) -> Text {
    let name = &node.meta.name;
    let keys: Vec<_> = node.custom_taints().map(|taint| taint.key).collect();
    match keys.join(", ").as_str() {
        "" => localized!("{name} は cordon されています。", "{name} is cordoned."),
        keys => localized!(
            "{name} は cordon されており、taint ({keys}) もあります。",
            "{name} is cordoned, and also tainted ({keys})."
        ),
    }
}
