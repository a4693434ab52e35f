//! Builds hypotheses for an unscheduled pod. The scheduler's message implies the state of the PVCs
//! and nodes that are not in the input.

use super::objects::{assume, assumed};
use super::question::Question;
use super::{HypothesisBuilder, PERSISTENT_ERROR_SECS, Symptom};
use crate::evidence::{NodeHealth, PodLifecycle, Subject, may_finish};
use tsunagu_convert::{affinity, is_accessible};
use tsunagu_model::cluster::{ClaimId, HOSTNAME, Operation, PodId, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use tsunagu_parser::Lines;
use tsunagu_parser::message::{FilterReason, Message, MessageKind, reasons};
use tsunagu_parser::observed::{
    ClaimStatus, Kind, Node, NodeStatus, Observation, ObservedTime, Pod, PodStatus, VolumeStatus,
    non_empty, text,
};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed, observed_name};

/// The number of seconds within which a running scheduler is expected to process a new pod.
const SCHEDULER_LATENCY_SECS: u64 = 10;
/// Seconds until the cluster-autoscaler notices an unschedulable pod (`--scan-interval`).
const AUTOSCALER_SCAN_SECS: u64 = 10;
/// The maximum number of unschedulable nodes that are each considered as the location of a PV.
const MAX_VOLUME_NODE_CANDIDATES: usize = 2;

impl HypothesisBuilder<'_> {
    /// Adds an unscheduled pod, and the PVCs and nodes that explain why it is not scheduled.
    pub(super) fn add_unscheduled_pod(&mut self, pod: &Pod) -> PodId {
        let id = self.add_pod(pod, PodLifecycle::Unscheduled, "");
        let reported = self
            .evidence
            .scheduler_message(pod)
            .filter(|_| pod.nominated.is_none());
        let has_message = reported.is_some();
        let (message, source_lines) = reported.unwrap_or_default();
        self.cite(Kind::Pod, pod.name(), &message, source_lines);
        self.check_scheduler_event_age(pod, &message);

        let (reasons, caused_by_other_pods) =
            self.interpret_filter_reasons(id, &message, source_lines);
        let has_pending_claim =
            self.add_claims_from_message(pod, id, &message, source_lines, &reasons);
        let holder_leaves = reasons.contains(&FilterReason::ReadWriteOncePodInUse)
            && self.add_single_pod_claim(pod, id);
        self.add_nodes_from_reasons(id, &reasons, caused_by_other_pods);

        let schedule = Operation::Schedule(id);
        let node_selected = self
            .evidence
            .claims_of(pod)
            .iter()
            .any(|claim| claim.selected_node.is_some())
            && has_pending_claim;
        if pod.nominated.is_some() {
            let preemption_delay = Millis::secs(self.allow_grace_period(pod) + self.release_secs());
            self.hypothesis.timings.container_start.latest += preemption_delay;
            let age = pod.meta.creation_timestamp.max_age_secs();
            if age.is_none_or(|age| age > PERSISTENT_ERROR_SECS) {
                // The preempted pods may be stuck terminating.
                self.add_possible_blocker(schedule, Kind::Pod, pod.name());
            }
            let persistent = false;
            self.add_failure(schedule, Symptom::State, persistent);
        } else if message.kind == MessageKind::ScaleUp {
            // The autoscaler requests or nominates a node that it expects to fit the pod.
            self.add_node(Unnamed::SpareNode.name());
            let question = match message.nominated_node() {
                Some(node) => Question::NominatedNodeFits(node.into()),
                None => Question::NodeJoins,
            };
            let fits = self.assume_likely(question);
            self.add_failure(schedule, Symptom::Message(message, source_lines), !fits);
        } else if !has_message && !node_selected && self.is_ignored_by_scheduler(pod) {
            self.add_persistent_failure(schedule, Symptom::State);
        } else if !(node_selected
            || holder_leaves
            || (has_pending_claim && reasons.contains(&FilterReason::Unbound)))
        {
            // Even if the model finds a node, the real scheduler may reject it for a reason that is
            // not modeled.
            self.add_possible_blocker(schedule, Kind::Pod, pod.name());
        }
        id
    }

    /// Returns the reasons in a scheduler message that still apply, and whether any reported reason
    /// can clear when another pod leaves. A reason that is not modeled is recorded as a failure.
    fn interpret_filter_reasons(
        &mut self,
        id: PodId,
        message: &Message,
        source_lines: Lines,
    ) -> (Vec<FilterReason>, bool) {
        if message.kind != MessageKind::Unschedulable {
            return (Vec::new(), false);
        }
        let reported = reasons(&message.text);
        let mut reasons: Vec<FilterReason> = reported.iter().map(|reason| reason.kind).collect();
        if reasons.iter().any(|reason| reason.is_unmodeled()) {
            self.add_persistent_failure(
                Operation::Schedule(id),
                Symptom::Message(message.clone(), source_lines),
            );
            reasons.retain(|reason| reason.is_unmodeled());
        }

        if reasons.contains(&FilterReason::Cordoned) && self.evidence.is_cordon_outdated(message) {
            reasons.clear();
        }

        // Newer schedulers do not name the taint, so it may be that of an unreachable node.
        // Older ones name it in braces: `had untolerated taint {key: value}`.
        let has_unnamed_taint = reported
            .iter()
            .any(|reason| reason.kind == FilterReason::Taint && !reason.wording.contains('{'));
        if has_unnamed_taint
            && !self.observed.lists(Kind::Node)
            && !reasons.iter().any(|reason| reason.is_storage_related())
        {
            reasons.push(FilterReason::Unreachable);
        }

        let caused_by_other_pods = reported
            .iter()
            .any(|reason| reason.kind.is_caused_by_other_pods(&reason.wording));
        (reasons, caused_by_other_pods)
    }

    /// Marks the diagnosis as unknown if a FailedScheduling event is too old or too recent to prove
    /// that the pod is stuck.
    fn check_scheduler_event_age(&mut self, pod: &Pod, message: &Message) {
        let Some(event) = self
            .evidence
            .latest_event_matching(pod, |event| event.message == *message)
        else {
            return;
        };
        let is_recent = event.count == Some(1)
            && self
                .evidence
                .blocked_since(Subject::Pod(pod))
                .and_then(ObservedTime::max_age_secs)
                .is_some_and(|age| age < AUTOSCALER_SCAN_SECS);
        if pod.status.is_none() && event.is_outdated() {
            self.hypothesis.unexplored = Some(Question::Blocked(Kind::Pod, pod.name().into()));
        } else if is_recent
            && event.message.text.contains("Insufficient")
            && !self.observed.lists(Kind::Node)
        {
            // An autoscaler may still add a node for a pod that lacks CPU or memory.
            self.hypothesis.unexplored = Some(Question::NodeJoins);
        }
    }

    /// Returns whether no scheduler is processing a pod. Call this only for a pod that has no
    /// message from the scheduler.
    fn is_ignored_by_scheduler(&self, pod: &Pod) -> bool {
        let gated = pod
            .gates
            .as_ref()
            .is_some_and(|gates| !gates.value.is_empty())
            || pod.status.is(PodStatus::SchedulingGated);
        // A pod can look unprocessed while its volumes are provisioned, because the scheduler
        // records the selected node on the PVC before it updates the pod. That can be ruled out
        // only if the input has the details of every PVC.
        let claims_known = pod.claim_names().all(|name| {
            self.observed
                .claims
                .get(self.namespace, name)
                .is_some_and(|claim| claim.used_by.is_some() || claim.request.is_some())
        });
        let is_overdue = pod.meta.creation_timestamp.min_age_secs > Some(SCHEDULER_LATENCY_SECS);
        let is_unprocessed = pod.seen_by_scheduler == Some(false) && claims_known;
        gated || (is_overdue && (pod.custom_scheduler().is_some() || is_unprocessed))
    }

    /// Adds the PVCs of a pod and returns whether any is Pending. The observed status of a PVC
    /// takes precedence over the message.
    fn add_claims_from_message(
        &mut self,
        pod: &Pod,
        id: PodId,
        message: &Message,
        source_lines: Lines,
        reasons: &[FilterReason],
    ) -> bool {
        let observed = self.observed;
        let namespace = self.namespace;
        let has = |reason| reasons.contains(&reason);
        let status = |name: &str| observed.claims.get(namespace, name)?.status.value();
        if let Some(name) = message.get("claim") {
            // If the input does not list the pod's PVCs, replace the inferred ones with this one.
            if pod.claims.is_none() {
                self.pod(id).claims = None;
            }
            self.mount(id, name);
        }
        let binding = if has(FilterReason::Unbound) {
            Some(VolumeBindingMode::Immediate)
        } else if !reasons.is_empty() || self.is_ignored_by_scheduler(pod) {
            Some(VolumeBindingMode::WaitForFirstConsumer)
        } else {
            None
        };

        let mut pending = Vec::new();
        let mut unobserved = None;
        let mut has_lost_claim = false;
        for name in self.mounted_claims(id) {
            let in_message = message.get("claim") == Some(&name);
            let is_pending = observed
                .claims
                .get(namespace, observed_name(&name))
                .is_some_and(|claim| self.evidence.is_pending(claim));
            match (status(&name), message.kind) {
                (None, MessageKind::ClaimMissing) if in_message => self.missing_claim = Some(name),
                (None, MessageKind::Other)
                    if !observed.truncated && observed.lacks_claim(namespace, &name) =>
                {
                    self.missing_claim = Some(name)
                }
                (Some(ClaimStatus::Terminating), _) => self.add_terminating_claim(&name),
                (None, MessageKind::ClaimDeleted) if in_message => {
                    self.add_terminating_claim(&name)
                }
                (Some(ClaimStatus::Lost), _) => {
                    self.add_lost_claim(&name, None);
                    has_lost_claim = true;
                }
                _ if is_pending => pending.push(self.add_pending_claim(&name, binding)),
                (None, _) if in_message || unobserved.is_none() => unobserved = Some(name),
                _ => {}
            }
        }

        // If none of the pod's PVCs is known, add a placeholder that the message can refer to.
        if unobserved.is_none() && pod.claim_names().next().is_none() {
            unobserved = Some(Unnamed::Claim.name().into());
        }
        let unbound = has(FilterReason::Unbound)
            || has(FilterReason::NoVolume)
            || has(FilterReason::InsufficientCapacity)
            || message.kind == MessageKind::BindingFailed;
        match unobserved {
            Some(name)
                if !has_lost_claim
                    && (has(FilterReason::VolumeMissing)
                        || message.kind == MessageKind::ClaimLost) =>
            {
                self.mount(id, &name);
                self.add_lost_claim(&name, message.get("volume"));
            }
            Some(name) if unbound && pending.is_empty() => {
                self.mount(id, &name);
                pending.push(self.add_pending_claim(&name, binding));
            }
            _ => {}
        }

        let Some(claim) = self.prioritize_pending_claim(id, &pending) else {
            return false;
        };
        if has(FilterReason::InsufficientCapacity) {
            // The message gives the cause, so drop the failures that were only assumed.
            self.hypothesis
                .failures
                .retain(|failure| !matches!(failure.symptom, Symptom::Unobserved));
            self.add_persistent_failure(
                Operation::Provision(claim),
                Symptom::Message(message.clone(), source_lines),
            );
        } else if has(FilterReason::NoVolume) {
            self.handle_no_volume_to_bind(claim);
        }
        true
    }

    /// Picks the Pending PVC that most likely blocks a pod, and moves it to the front of the pod's
    /// volumes. Prefers one whose StorageClass has `allowedTopologies` or uses static provisioning.
    fn prioritize_pending_claim(&mut self, pod: PodId, pending: &[ClaimId]) -> Option<ClaimId> {
        let is_restricted = |id: &&ClaimId| {
            let name = text(&self.hypothesis.cluster.claims[id.index()].class).unwrap_or_default();
            match self.observed.classes.get("", name) {
                Some(class) => class.topology.is_some() || class.is_static(),
                // A name such as `local-storage` suggests static provisioning.
                None => name.contains("local"),
            }
        };
        let id = *pending.iter().find(is_restricted).or(pending.first())?;
        let name = self.claim(id).name().to_owned();
        if let Some(claims) = &mut self.pod(pod).claims {
            claims.sort_by_key(|claim| claim.value != name);
        }
        Some(id)
    }

    /// Adds a PVC that is being deleted. It still exists, so something blocks its deletion.
    fn add_terminating_claim(&mut self, name: &str) {
        let (claim, _) = self.add_bound_claim(name, None);
        self.claim(claim).meta.deletion_requested_at = assumed(ObservedTime::default());
        self.add_persistent_failure(Operation::FinalizeClaim(claim), Symptom::Unobserved);
    }

    /// Adds a ReadWriteOncePod PVC of `pod`, and the other pod that is using it. Returns whether
    /// the other pod is terminating or assumed to finish.
    pub(super) fn add_single_pod_claim(&mut self, pod: &Pod, id: PodId) -> bool {
        let evidence = self.evidence;
        let observed = self.observed;
        let modes = |name: &str| {
            observed
                .claims
                .get(&pod.meta.namespace, name)?
                .modes
                .value()
        };
        let name = self.mounted_claims(id).into_iter().find(|name| {
            modes(name).is_none_or(|modes| modes.contains(AccessMode::ReadWriteOncePod))
        });
        let name = name.unwrap_or(Unnamed::Claim.name().into());
        self.mount(id, &name);
        let (claim, volume) = self.add_bound_claim(&name, None);
        assume(&mut self.claim(claim).modes, AccessMode::ReadWriteOncePod);
        assume(&mut self.volume(volume).modes, AccessMode::ReadWriteOncePod);

        let may_hold = |other: &Pod| {
            other.name() != pod.name()
                && other.meta.may_be_in(&pod.meta.namespace)
                && !matches!(
                    evidence.lifecycle(other),
                    PodLifecycle::Finished | PodLifecycle::Stopped | PodLifecycle::Unscheduled
                )
        };
        let mut holders = self.consumers(&name);
        holders.retain(may_hold);
        if holders.is_empty() {
            // Two candidates are enough to show that there is more than one.
            holders.extend(
                observed
                    .pods
                    .iter()
                    .filter(|other| other.claims.is_none() && may_hold(other))
                    .take(2)
                    .cloned(),
            );
        }
        let holder = match &holders[..] {
            [holder] => holder.clone(),
            [] if evidence.all_consumers_known(self.namespace) => return false,
            _ => self.pod_named(Unnamed::OtherPod.name()),
        };

        let terminating = evidence.lifecycle(&holder) == PodLifecycle::Terminating;
        if !terminating && may_finish(&holder) {
            let finishes = self.assume_unlikely(Question::PodFinishes(holder.name().into()));
            if finishes {
                return true;
            }
        }
        let holder = if terminating {
            self.add_blocked_pod(&holder)
        } else if let Some(node) = self.pod(id).node_name().map(String::from) {
            self.add_pod(&holder, PodLifecycle::Running, &node)
        } else {
            self.add_neighbor(&holder)
        };
        self.mount(holder, &name);
        terminating
    }

    /// Adds nodes to the hypothesis so that it reproduces the reasons in the scheduler's message.
    /// `caused_by_other_pods` is whether any of those reasons can clear when another pod leaves a
    /// node.
    fn add_nodes_from_reasons(
        &mut self,
        id: PodId,
        reasons: &[FilterReason],
        caused_by_other_pods: bool,
    ) {
        let has = |reason| reasons.contains(&reason);
        if (has(FilterReason::VolumeAffinity) || has(FilterReason::VolumeLimit))
            && self.mounted_claims(id).is_empty()
        {
            self.mount(id, Unnamed::Claim.name());
        }
        self.add_nodes_for(id);

        let nodes = &self.hypothesis.cluster.nodes;
        let is_unlisted = |reason, predicate: fn(&Node) -> bool| {
            has(reason) && !self.observed.lists(Kind::Node) && !nodes.iter().any(predicate)
        };
        let needs_unreachable_node = is_unlisted(FilterReason::Unreachable, Node::is_not_ready);
        let needs_cordoned_node = is_unlisted(FilterReason::Cordoned, Node::is_cordoned);
        if needs_unreachable_node && let Some(node) = self.add_node(Unnamed::LostNode.name()) {
            self.node(node).status = assumed(NodeStatus::NOT_READY);
        }
        if needs_cordoned_node && let Some(node) = self.add_node(Unnamed::CordonedNode.name()) {
            self.node(node).status = assumed(NodeStatus::CORDONED);
        }

        let volumes = self.add_volumes_of(id);
        self.infer_volume_topology(id, &volumes, reasons);

        let capacity_freed = caused_by_other_pods
            && (has(FilterReason::VolumeLimit) || has(FilterReason::Other))
            && self.assume_capacity_freed(&volumes);
        let pod_does_not_fit =
            (has(FilterReason::Other) || has(FilterReason::Taint)) && !capacity_freed;
        self.override_node_limits(has(FilterReason::VolumeLimit) && !capacity_freed);
        self.filter_out_nodes(&volumes, reasons, pod_does_not_fit);

        let labels_known = self
            .hypothesis
            .cluster
            .nodes
            .iter()
            .any(|node| !node.labels.is_empty());
        let pod = self.pod(id);
        if !pod_does_not_fit {
            // The scheduler checks volumes only on nodes that pass the pod's node selector and
            // affinity, so these are not what blocks the pod.
            pod.selector.clear();
            pod.constraints.clear_node_affinity();
        } else if !labels_known {
            // The node affinity and a hostname selector cannot be checked without node labels.
            pod.selector.retain(|label| label.value.0 != HOSTNAME);
            pod.constraints.clear_node_affinity();
        }

        let any_schedulable = self
            .hypothesis
            .cluster
            .nodes
            .iter()
            .any(Node::is_schedulable);
        let reports_unavailable_node = has(FilterReason::Unreachable)
            || has(FilterReason::Cordoned)
            || has(FilterReason::Taint);
        if !any_schedulable && !reports_unavailable_node {
            self.add_node(Unnamed::SpareNode.name());
        }

        if needs_unreachable_node
            && self.assume_unlikely(Question::NodeReachable(Unnamed::LostNode.name().into()))
        {
            let node = self
                .hypothesis
                .cluster
                .nodes
                .entry("", Unnamed::LostNode.name(), 0);
            node.status = assumed(NodeStatus::READY);
        }
    }

    /// Returns whether, in this hypothesis, a Terminating pod makes room on a node that can access
    /// `volumes`.
    fn assume_capacity_freed(&mut self, volumes: &[VolumeId]) -> bool {
        let cluster = &self.hypothesis.cluster;
        let is_usable = |node: &Node| {
            node.is_schedulable()
                && (node.labels.is_empty()
                    || volumes
                        .iter()
                        .all(|id| is_accessible(&cluster.volumes[id.index()], node)))
        };
        let terminating = self.observed.pods.iter().find(|pod| {
            let node = pod.node_name().and_then(|node| cluster.nodes.get("", node));
            pod.status.is(PodStatus::Terminating) && node.is_some_and(is_usable)
        });
        terminating
            .is_some_and(|pod| self.assume_unlikely(Question::FreesCapacity(pod.name().into())))
    }

    /// Discards the observed capacity and attach limits of the nodes, because the scheduler's
    /// message is more reliable than what could be computed from a partial input. If
    /// `at_attach_limit` is set, every attach limit becomes 0.
    fn override_node_limits(&mut self, at_attach_limit: bool) {
        let cluster = &mut self.hypothesis.cluster;
        let volume_drivers = cluster.volumes.iter().map(|volume| &volume.driver);
        let provisioners = cluster.classes.iter().map(|class| &class.provisioner);
        let zero_limits: Vec<_> = volume_drivers
            .chain(provisioners)
            .map(|driver| non_empty(driver).unwrap_or(Unnamed::Driver.name()))
            .map(|driver| (driver.to_owned(), Some(0)))
            .collect();
        for node in cluster.nodes.iter_mut() {
            node.drivers = if at_attach_limit {
                assumed(zero_limits.clone())
            } else {
                None
            };
            if node.is_schedulable() {
                node.allocatable = None;
            }
        }
    }

    /// Excludes the schedulable nodes that satisfy the pod's volumes. The scheduler rejected every
    /// node, so it must have rejected these for another reason in its message, such as CPU,
    /// taints, labels or other pods.
    fn filter_out_nodes(
        &mut self,
        volumes: &[VolumeId],
        reasons: &[FilterReason],
        pod_does_not_fit: bool,
    ) {
        let has = |reason| reasons.contains(&reason);
        let cluster = &mut self.hypothesis.cluster;
        for node in cluster.nodes.iter_mut() {
            let volumes_accessible = volumes.iter().all(|id| {
                is_accessible(&cluster.volumes[id.index()], node)
                    || (node.labels.is_empty() && !has(FilterReason::VolumeAffinity))
            });
            let storage_allows = if has(FilterReason::NoVolume) {
                cluster.volumes.iter().any(|volume| {
                    volume.status.is(VolumeStatus::Available) && is_accessible(volume, node)
                })
            } else {
                !(has(FilterReason::VolumeLimit)
                    || has(FilterReason::ReadWriteOncePodInUse)
                    || has(FilterReason::InsufficientCapacity))
            };
            let ruled_out = pod_does_not_fit
                || (is_unnamed(&node.meta.name)
                    && (has(FilterReason::Unreachable) || has(FilterReason::Cordoned)));
            node.filtered_out =
                ruled_out && node.is_schedulable() && storage_allows && volumes_accessible;
        }
    }

    /// Infers which nodes can access a pod's PV, if the scheduler's message implies a volume node
    /// affinity conflict but the input lacks the node labels or the PV's node affinity.
    fn infer_volume_topology(&mut self, id: PodId, volumes: &[VolumeId], reasons: &[FilterReason]) {
        let cluster = &self.hypothesis.cluster;
        let evidence = self.evidence;
        let labeled = cluster
            .nodes
            .iter()
            .all(|node| !node.labels.is_empty() || node.meta.name == Unnamed::SpareNode.name());
        let topology_known = |id: &VolumeId| {
            labeled
                && self.observed.lists(Kind::Node)
                && affinity(&cluster.volumes[id.index()]).is_some()
        };
        let Some(&volume_id) = volumes.last() else {
            return;
        };
        if volumes.iter().any(topology_known) {
            return;
        }

        let volume = &cluster.volumes[volume_id.index()];
        let matching_node = cluster
            .nodes
            .iter()
            .find(|node| affinity(volume).is_some() && is_accessible(volume, node))
            .map(|node| node.meta.name.as_str());
        // The node that the PV is attached to, or was provisioned for, must be able to access it.
        let attached_node = evidence
            .index
            .attachments(&volume.meta.name)
            .iter()
            .find_map(|attachment| non_empty(&attachment.node));
        let selected_node = cluster.pods[id.index()]
            .claim_names()
            .filter_map(|name| cluster.claims.get("", name))
            .find_map(|claim| non_empty(&claim.selected_node));
        let candidate = matching_node
            .or(attached_node)
            .or(selected_node)
            .map(String::from);

        let has = |reason| reasons.contains(&reason);
        let is_not_ready = candidate
            .as_ref()
            .is_some_and(|node| evidence.node_health(node) == NodeHealth::NotReady);
        let is_topology_conflict = has(FilterReason::VolumeAffinity)
            || (is_not_ready && (has(FilterReason::Unreachable) || has(FilterReason::Taint)));
        if !is_topology_conflict {
            return;
        }
        // PVs in different zones conflict wherever the nodes are, so the message does not imply
        // that either zone lacks a node. `label_nodes` spreads the nodes over both.
        if self.conflicting_topologies(volumes).is_some() {
            if !self.observed.lists(Kind::Node) {
                self.add_node(Unnamed::OtherNode.name());
            }
            return;
        }

        let unavailable: Vec<String> = cluster
            .nodes
            .iter()
            .filter(|node| !node.is_schedulable())
            .map(|node| node.meta.name.clone())
            .collect();
        let known_node = candidate.filter(|node| evidence.node_health(node) != NodeHealth::Unknown);
        let volume_node = match known_node {
            Some(node) => {
                let added = self.add_node(&node);
                // If the PV were accessible from a schedulable node, there would be no conflict.
                let is_unschedulable = added.is_some_and(|id| !self.node(id).is_schedulable());
                is_unschedulable.then_some(node)
            }
            None => unavailable
                .into_iter()
                .take(MAX_VOLUME_NODE_CANDIDATES)
                .find(|node| self.assume_likely(Question::VolumeAccessibleFrom(node.clone()))),
        };
        self.pin_to_node(
            volume_id,
            volume_node.as_deref().unwrap_or(Unnamed::Nowhere.name()),
        );
    }
}
