//! Builds hypotheses for an unscheduled pod. The scheduler's message implies the state of the PVCs
//! and nodes that are not in the input.

use super::objects::{assume, assumed, observed_or_default};
use super::question::Question;
use super::{HypothesisBuilder, Symptom};
use crate::convert::{affinity, is_accessible};
use crate::evidence::{NodeHealth, PodLifecycle, Subject, may_finish};
use tsunagu_kubectl::message::{FilterReason, Message, MessageKind, reasons};
use tsunagu_kubectl::observed::{
    AccessModeList, ClaimStatus, Kind, Node, NodeStatus, Observation, Pod, PodStatus, VolumeStatus,
    When, non_empty, text,
};
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_model::cluster::{ClaimId, HOSTNAME, Operation, PodId, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};

/// The seconds within which a running scheduler has processed a new pod.
const SCHEDULER_LATENCY_SECS: u64 = 10;
/// Seconds until the cluster-autoscaler notices an unschedulable pod (`--scan-interval`).
const AUTOSCALER_SCAN_SECS: u64 = 10;

impl HypothesisBuilder<'_> {
    pub(super) fn unscheduled(&mut self, pod: &Pod) -> PodId {
        let id = self.add_pod(pod, PodLifecycle::Unscheduled, "");
        let reported = self
            .evidence
            .scheduler_message(pod)
            .filter(|_| pod.nominated.is_none());
        let (message, source_lines) = reported.clone().unwrap_or_default();
        self.cite(Kind::Pod, pod.name(), &message, source_lines);
        self.check_scheduler_event_age(pod, &message);
        let counted = if message.kind == MessageKind::Unschedulable {
            reasons(&message.text)
        } else {
            Vec::new()
        };
        let mut reasons: Vec<FilterReason> = counted.iter().map(|(reason, ..)| *reason).collect();
        if reasons.iter().any(|reason| reason.is_unmodeled()) {
            self.fails(
                Operation::Schedule(id),
                Symptom::Message(message.clone(), source_lines),
            );
            reasons.retain(|reason| reason.is_unmodeled());
        }
        // The message is outdated: the cordoned node has since been uncordoned.
        // An incomplete list shows that too, if it has as many nodes as the message counts.
        if reasons.contains(&FilterReason::Cordoned)
            && (self.observed.lists(Kind::Node) || self.observed.has_incomplete_document)
            && !self.observed.nodes.iter().any(Node::cordoned)
            && counted
                .iter()
                .map(|(_, count, _)| *count as usize)
                .sum::<usize>()
                <= self.observed.nodes.iter().len()
        {
            reasons.clear();
        }
        // Newer schedulers do not name the taint, so it may be that of an unreachable node.
        let any_taint = counted
            .iter()
            .any(|(reason, _, wording)| *reason == FilterReason::Taint && !wording.contains('{'));
        if any_taint
            && !self.observed.lists(Kind::Node)
            && !reasons.iter().any(|reason| reason.is_storage_related())
        {
            reasons.push(FilterReason::Unreachable);
        }
        let pending = self.add_claims_from_message(pod, id, (&message, source_lines), &reasons);
        let holder_terminating =
            reasons.contains(&FilterReason::SinglePod) && self.single_pod_claim(pod, id);
        self.add_nodes_from_reasons(
            id,
            &reasons,
            counted
                .iter()
                .any(|(reason, _, wording)| reason.caused_by_other_pods(wording)),
        );
        let schedule = Operation::Schedule(id);
        let node_selected = self
            .evidence
            .claims_of(pod)
            .iter()
            .any(|claim| claim.selected_node.is_some())
            && pending;
        if pod.nominated.is_some() {
            let departing = Millis::secs(self.grace_period(pod) + self.release_secs());
            self.hypothesis.timings.container_start.latest += departing;
            if pod
                .meta
                .creation_timestamp
                .max_age()
                .is_none_or(|age| age > super::PERSISTENT_ERROR_SECS)
            {
                // The preempted pods may be stuck terminating.
                self.may_fail(schedule, Question::Blocked(Kind::Pod, pod.name().into()));
            }
            self.failure(schedule, Symptom::State, false);
        } else if message.kind == MessageKind::ScaleUp {
            // The autoscaler requests a node that fits the pod.
            self.add_node(placeholder::SPARE_NODE);
            let joins = self.assume_likely(Question::NodeJoins);
            self.failure(schedule, Symptom::Message(message, source_lines), !joins);
        } else if reported.is_none() && !node_selected && self.is_ignored_by_scheduler(pod) {
            self.fails(schedule, Symptom::State);
        } else if !(node_selected
            || holder_terminating
            || pending && reasons.contains(&FilterReason::Unbound))
        {
            // Even if the model finds a node, the real scheduler may reject it for a reason that is
            // not modeled.
            self.may_fail(schedule, Question::Blocked(Kind::Pod, pod.name().into()));
        }
        id
    }

    /// Leaves the diagnosis unknown if a FailedScheduling event is too old or too recent to prove
    /// that the pod is stuck.
    fn check_scheduler_event_age(&mut self, pod: &Pod, message: &Message) {
        let Some(event) = self.evidence.newest(pod, |event| event.message == *message) else {
            return;
        };
        let fresh = event.count == Some(1)
            && self
                .evidence
                .blocked_since(Subject::Pod(pod))
                .and_then(When::max_age)
                .is_some_and(|age| age < AUTOSCALER_SCAN_SECS);
        if pod.status.is_none() && event.is_outdated() {
            self.hypothesis.unexplored = Some(Question::Blocked(Kind::Pod, pod.name().into()));
        } else if fresh
            && event.message.text.contains("Insufficient")
            && !self.observed.lists(Kind::Node)
        {
            self.hypothesis.unexplored = Some(Question::NodeJoins);
        }
    }

    /// Given a pod without a scheduler message, returns whether no scheduler is processing it.
    fn is_ignored_by_scheduler(&self, pod: &Pod) -> bool {
        let gated = pod
            .gates
            .as_ref()
            .is_some_and(|gates| !gates.value.is_empty())
            || pod.status.is(PodStatus::SchedulingGated);
        // The scheduler records the selected node on the PVC before it updates the pod.
        let claims_known = pod.claim_names().all(|name| {
            self.observed
                .claims
                .get(self.namespace, name)
                .is_some_and(|claim| claim.used_by.is_some() || claim.request.is_some())
        });
        gated
            || pod.meta.creation_timestamp.min_age_secs > Some(SCHEDULER_LATENCY_SECS)
                && (pod.other_scheduler().is_some()
                    || pod.seen_by_scheduler == Some(false) && claims_known)
    }

    /// Adds the PVCs of a pod and returns whether any is Pending. The observed status of a PVC
    /// takes precedence over the message.
    fn add_claims_from_message(
        &mut self,
        pod: &Pod,
        id: PodId,
        (message, source_lines): (&Message, Lines),
        reasons: &[FilterReason],
    ) -> bool {
        let (observed, namespace) = (self.observed, self.namespace);
        let has = |reason| reasons.contains(&reason);
        let status = |name: &str| observed.claims.get(namespace, name)?.status.value();
        if let Some(name) = message.get("claim") {
            if pod.claims.is_none() {
                self.pod(id).claims = None;
            }
            self.mount(id, name);
        }
        let binding = match has(FilterReason::Unbound) {
            true => Some(VolumeBindingMode::Immediate),
            false => (!reasons.is_empty() || self.is_ignored_by_scheduler(pod))
                .then_some(VolumeBindingMode::WaitForFirstConsumer),
        };
        let (mut pending, mut unobserved, mut lost): (Vec<ClaimId>, _, _) =
            (Vec::new(), None, false);
        for name in self.mounted_claims(id) {
            let named = message.get("claim") == Some(&name);
            let by_events = observed
                .claims
                .get(namespace, placeholder::observed_name(&name))
                .is_some_and(|claim| self.evidence.is_pending(claim));
            match (status(&name), message.kind) {
                (None, MessageKind::ClaimMissing) if named => self.missing_claim = Some(name),
                (None, MessageKind::Other)
                    if !observed.truncated && observed.lacks_claim(namespace, &name) =>
                {
                    self.missing_claim = Some(name)
                }
                (Some(ClaimStatus::Terminating), _) => self.add_terminating_claim(&name),
                (None, MessageKind::ClaimDeleted) if named => self.add_terminating_claim(&name),
                (Some(ClaimStatus::Lost), _) => {
                    self.lost_claim(&name, None);
                    lost = true;
                }
                _ if by_events => pending.push(self.pending_claim(&name, binding)),
                (None, _) if named || unobserved.is_none() => unobserved = Some(name),
                _ => {}
            }
        }
        // If a PVC may be missing from the input, assume that the message refers to it.
        let unobserved =
            unobserved.or((pod.claim_names().next().is_none()).then(|| placeholder::CLAIM.into()));
        let unbound = has(FilterReason::Unbound)
            || has(FilterReason::NoVolume)
            || has(FilterReason::Full)
            || message.kind == MessageKind::BindingFailed;
        match unobserved {
            Some(name)
                if !lost && (has(FilterReason::Lost) || message.kind == MessageKind::ClaimLost) =>
            {
                self.mount(id, &name);
                self.lost_claim(&name, message.get("volume"));
            }
            Some(name) if unbound && pending.is_empty() => {
                self.mount(id, &name);
                pending.push(self.pending_claim(&name, binding));
            }
            _ => {}
        }
        // Of several PVCs, prefer one whose StorageClass cannot provision everywhere.
        pending.sort_by_key(|claim| {
            let name =
                text(&self.hypothesis.cluster.claims[claim.index()].class).unwrap_or_default();
            !observed
                .classes
                .get("", name)
                .map_or(name.contains("local"), |class| {
                    class.topology.is_some() || class.is_static()
                })
        });
        if let Some(first) = pending
            .first()
            .map(|claim| self.claim(*claim).name().to_owned())
        {
            self.pod(id)
                .claims
                .iter_mut()
                .for_each(|claims| claims.sort_by_key(|claim| claim.value != first));
        }
        match pending.first() {
            Some(&claim) if has(FilterReason::Full) => {
                self.hypothesis
                    .failures
                    .retain(|failure| !matches!(failure.symptom, Symptom::Unobserved));
                self.fails(
                    Operation::Provision(claim),
                    Symptom::Message(message.clone(), source_lines),
                );
            }
            Some(&claim) if has(FilterReason::NoVolume) => self.no_volume_to_bind(claim),
            _ => {}
        }
        !pending.is_empty()
    }

    /// Adds a PVC that is being deleted. It still exists, so something blocks its deletion.
    fn add_terminating_claim(&mut self, name: &str) {
        let (claim, _) = self.add_bound_claim(name, None);
        self.claim(claim).meta.deleted = assumed(When::default());
        self.fails(Operation::FinalizeClaim(claim), Symptom::Unobserved);
    }

    /// Adds another pod that uses a ReadWriteOncePod PVC of this one. Returns whether that pod is
    /// terminating.
    pub(super) fn single_pod_claim(&mut self, pod: &Pod, id: PodId) -> bool {
        let (evidence, observed) = (self.evidence, self.observed);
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
        let name = name.unwrap_or(placeholder::CLAIM.into());
        self.mount(id, &name);
        let (claim, volume) = self.add_bound_claim(&name, None);
        assume(
            &mut self.claim(claim).modes,
            AccessModeList::of([AccessMode::ReadWriteOncePod]),
        );
        assume(
            &mut self.volume(volume).modes,
            AccessModeList::of([AccessMode::ReadWriteOncePod]),
        );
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
            _ => observed_or_default(&observed.pods, self.namespace, placeholder::OTHER_POD),
        };
        let terminating = evidence.lifecycle(&holder) == PodLifecycle::Terminating;
        let holder = match self.pod(id).node_name().map(String::from) {
            _ if terminating => self.blocked_pod(&holder),
            _ if may_finish(&holder)
                && self.assume_unlikely(Question::PodFinishes(holder.name().into())) =>
            {
                return true;
            }
            Some(node) => self.add_pod(&holder, PodLifecycle::Running, &node),
            None => self.add_neighbor(&holder),
        };
        self.mount(holder, &name);
        terminating
    }

    /// Adds a node for each of the scheduler's reasons. `crowded` is whether any reason can clear
    /// when another pod leaves.
    fn add_nodes_from_reasons(&mut self, id: PodId, reasons: &[FilterReason], crowded: bool) {
        let has = |reason| reasons.contains(&reason);
        if (has(FilterReason::VolumeAffinity) || has(FilterReason::TooMany))
            && self.mounted_claims(id).is_empty()
        {
            self.mount(id, placeholder::CLAIM);
        }
        self.add_nodes_for(id);
        let nodes = &self.hypothesis.cluster.nodes;
        let unlisted = |reason, predicate: fn(&Node) -> bool| {
            has(reason) && !self.observed.lists(Kind::Node) && !nodes.iter().any(predicate)
        };
        let (not_ready, cordoned) = (
            unlisted(FilterReason::Unreachable, Node::is_not_ready),
            unlisted(FilterReason::Cordoned, Node::cordoned),
        );
        for (missing, name, status) in [
            (not_ready, placeholder::LOST_NODE, NodeStatus::NOT_READY),
            (cordoned, placeholder::CORDONED_NODE, NodeStatus::CORDONED),
        ] {
            if let Some(node) = missing.then(|| self.add_node(name)).flatten() {
                self.node(node).status = assumed(status);
            }
        }
        let volumes = self.volumes_of(id);
        self.infer_volume_topology(id, &volumes, reasons);
        let cluster = &self.hypothesis.cluster;
        let accessible = |node: &Node| {
            node.is_schedulable()
                && (node.labels.is_empty()
                    || volumes
                        .iter()
                        .all(|volume_id| is_accessible(&cluster.volumes[volume_id.index()], node)))
        };
        let departing = self
            .observed
            .pods
            .iter()
            .filter(|pod| pod.status.is(PodStatus::Terminating))
            .find(|pod| {
                pod.node_name()
                    .and_then(|node| cluster.nodes.get("", node))
                    .is_some_and(accessible)
            });
        let room = crowded
            && (has(FilterReason::TooMany) || has(FilterReason::Other))
            && departing.is_some_and(|pod| {
                self.assume_unlikely(Question::FreesCapacity(pod.name().into()))
            });
        let (unfit, full) = (
            (has(FilterReason::Other) || has(FilterReason::Taint)) && !room,
            has(FilterReason::TooMany) && !room,
        );
        let cluster = &mut self.hypothesis.cluster;
        let classes = cluster.classes.iter().map(|class| &class.provisioner);
        let drivers = cluster
            .volumes
            .iter()
            .map(|volume| &volume.driver)
            .chain(classes);
        let zero_limits: Vec<_> = drivers
            .map(|driver| {
                (
                    non_empty(driver).unwrap_or(placeholder::DRIVER).to_owned(),
                    Some(0),
                )
            })
            .collect();
        for node in cluster.nodes.iter_mut() {
            // The scheduler knows more about capacity and limits than any input shows.
            node.drivers = assumed(zero_limits.clone()).filter(|_| full);
            if node.is_schedulable() {
                node.allocatable = None;
            }
            let accessible = |volume| {
                is_accessible(volume, node)
                    || node.labels.is_empty() && !has(FilterReason::VolumeAffinity)
            };
            let storage_allows = match has(FilterReason::NoVolume) {
                true => cluster.volumes.iter().any(|item| {
                    item.status.is(VolumeStatus::Available) && is_accessible(item, node)
                }),
                false => {
                    !(has(FilterReason::TooMany)
                        || has(FilterReason::SinglePod)
                        || has(FilterReason::Full))
                }
            };
            // This must be one of the nodes that the message rules out for CPU, taints, labels or
            // other pods.
            let ruled_out = unfit
                || placeholder::is_placeholder(&node.meta.name)
                    && (has(FilterReason::Unreachable) || has(FilterReason::Cordoned));
            node.filtered_out = ruled_out
                && node.is_schedulable()
                && storage_allows
                && volumes
                    .iter()
                    .all(|volume_id| accessible(&cluster.volumes[volume_id.index()]));
        }
        // A storage reason comes from a node that satisfies the pod's own constraints.
        if !self
            .hypothesis
            .cluster
            .nodes
            .iter()
            .any(|node| !node.labels.is_empty())
            || !unfit
        {
            let pod = self.pod(id);
            pod.selector
                .retain(|item| unfit && item.value.0 != HOSTNAME);
            pod.constraints.clear_node_affinity();
        }
        if !self
            .hypothesis
            .cluster
            .nodes
            .iter()
            .any(Node::is_schedulable)
            && reasons.iter().all(|item| {
                !matches!(
                    item,
                    FilterReason::Unreachable | FilterReason::Cordoned | FilterReason::Taint
                )
            })
        {
            self.add_node(placeholder::SPARE_NODE);
        }
        if not_ready && self.assume_unlikely(Question::NodeReachable(placeholder::LOST_NODE.into()))
        {
            self.hypothesis
                .cluster
                .nodes
                .entry("", placeholder::LOST_NODE, 0)
                .status = assumed(NodeStatus::READY);
        }
    }

    /// Infers which nodes can access a pod's PV, when the scheduler reports that some cannot and no
    /// labels show which.
    fn infer_volume_topology(&mut self, id: PodId, volumes: &[VolumeId], reasons: &[FilterReason]) {
        let (cluster, evidence) = (&self.hypothesis.cluster, self.evidence);
        let labeled = cluster
            .nodes
            .iter()
            .all(|node| !node.labels.is_empty() || node.meta.name == placeholder::SPARE_NODE);
        let topology_known = |id: &VolumeId| {
            labeled
                && self.observed.lists(Kind::Node)
                && affinity(&cluster.volumes[id.index()]).is_some()
        };
        let Some(&volume) = volumes
            .last()
            .filter(|_| !volumes.iter().any(topology_known))
        else {
            return;
        };
        let found = &cluster.volumes[volume.index()];
        let reached = cluster
            .nodes
            .iter()
            .find(|node| affinity(found).is_some() && is_accessible(found, node))
            .map(|node| node.meta.name.as_str());
        // The volume is where it was provisioned, and where it was last attached.
        let attached = evidence
            .index
            .attachments(&found.meta.name)
            .iter()
            .find_map(|attachment| non_empty(&attachment.node));
        let claims = cluster.pods[id.index()]
            .claim_names()
            .filter_map(|name| cluster.claims.get("", name));
        let hint = reached
            .or(attached)
            .or(claims
                .filter_map(|claim| non_empty(&claim.selected_node))
                .next())
            .map(String::from);
        let unavailable = cluster.nodes.iter().filter(|node| !node.is_schedulable());
        let unavailable: Vec<String> = unavailable.map(|node| node.meta.name.clone()).collect();
        let not_ready = hint
            .as_ref()
            .is_some_and(|node| evidence.node_health(node) == NodeHealth::NotReady);
        if !reasons.contains(&FilterReason::VolumeAffinity)
            && !(not_ready
                && (reasons.contains(&FilterReason::Unreachable)
                    || reasons.contains(&FilterReason::Taint)))
        {
            return;
        }
        let volume_node =
            match hint.filter(|node| evidence.node_health(node) != NodeHealth::Unknown) {
                Some(node) => self
                    .add_node(&node)
                    .is_some_and(|id| !self.node(id).is_schedulable())
                    .then_some(node),
                None => unavailable
                    .into_iter()
                    .take(2)
                    .find(|node| self.assume_likely(Question::VolumeAtNode(node.clone()))),
            };
        self.pin(
            volume,
            volume_node.as_deref().unwrap_or(placeholder::NOWHERE),
        );
    }
}
