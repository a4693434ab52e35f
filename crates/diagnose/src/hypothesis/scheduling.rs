//! Builds hypotheses for an unscheduled pod. The scheduler's message implies the state of the PVCs
//! and nodes that are not in the input.

use super::objects::{assume, assumed, seen_or_blank};
use super::question::Question;
use super::{Draft, Sign};
use crate::convert::{affinity, reaches};
use crate::evidence::{Life, NodeLife, Subject, may_finish};
use tsunagu_kubectl::message::{Message, Reason, What, reasons};
use tsunagu_kubectl::observed::{
    AccessModes, ClaimStatus, Kind, Node, NodeStatus, Observation, Pod, PodStatus, VolumeStatus, When,
    filled, text,
};
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_model::cluster::{ClaimId, HOSTNAME, Operation, PodId, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, Binding};

/// The seconds within which a running scheduler has processed a new pod.
const CONSIDERED: u64 = 10;
/// Seconds until the cluster-autoscaler notices an unschedulable pod (`--scan-interval`).
const AUTOSCALER_SCAN: u64 = 10;

impl Draft<'_> {
    pub(super) fn unplaced(&mut self, pod: &Pod) -> PodId {
        let id = self.add_pod(pod, Life::Unplaced, "");
        let told = self.evidence.scheduler_message(pod).filter(|_| pod.nominated.is_none());
        let (message, at) = told.clone().unwrap_or_default();
        self.cite(Kind::Pod, pod.name(), &message, at);
        self.check_scheduler_event_age(pod, &message);
        let all = if message.what == What::Unschedulable { reasons(&message.text) } else { Vec::new() };
        let mut reasons: Vec<Reason> = all.iter().map(|(reason, ..)| *reason).collect();
        if reasons.iter().any(|reason| reason.unmodelled()) {
            self.fails(Operation::Schedule(id), Sign::Message(message.clone(), at));
            reasons.retain(|reason| reason.unmodelled());
        }
        // The message is outdated: the cordoned node has since been uncordoned.
        if reasons.contains(&Reason::Cordoned)
            && self.seen.lists(Kind::Node)
            && !self.seen.nodes.iter().any(Node::cordoned)
            && all.iter().map(|(_, count, _)| *count as usize).sum::<usize>() <= self.seen.nodes.iter().len()
        {
            reasons.clear();
        }
        // Newer schedulers do not name the taint, so it may be that of an unreachable node.
        let any_taint = all.iter().any(|(reason, _, words)| *reason == Reason::Taint && !words.contains('{'));
        if any_taint && !self.seen.lists(Kind::Node) && !reasons.iter().any(|reason| reason.decides()) {
            reasons.push(Reason::Dead);
        }
        let pending = self.claims_as_told(pod, id, (&message, at), &reasons);
        let follows = reasons.contains(&Reason::SinglePod) && self.single_pod_claim(pod, id);
        self.nodes_as_told(
            id,
            &reasons,
            all.iter().any(|(reason, _, words)| reason.caused_by_other_pods(words)),
        );
        let schedule = Operation::Schedule(id);
        let chosen =
            self.evidence.claims_of(pod).iter().any(|claim| claim.selected_node.is_some()) && pending;
        if pod.nominated.is_some() {
            let leaving = Millis::secs(self.grace_period(pod) + self.letting_go());
            self.so_far.timings.start.latest += leaving;
            if pod.meta.made.most().is_none_or(|age| age > super::LASTING) {
                // The preempted pods may be stuck terminating.
                self.may_fail(schedule, Question::HeldUp(Kind::Pod, pod.name().into()));
            }
            self.failure(schedule, Sign::State, false);
        } else if message.what == What::ScaleUp {
            // The autoscaler requests a node that fits the pod.
            self.add_node(placeholder::SPARE_NODE);
            let joins = self.probably(Question::NodeJoins);
            self.failure(schedule, Sign::Message(message, at), !joins);
        } else if told.is_none() && !chosen && self.ignored(pod) {
            self.fails(schedule, Sign::State);
        } else if !(chosen || follows || pending && reasons.contains(&Reason::Unbound)) {
            // Even if the model finds a node, the real scheduler may reject it for a reason that is
            // not modeled.
            self.may_fail(schedule, Question::HeldUp(Kind::Pod, pod.name().into()));
        }
        id
    }

    /// Leaves the diagnosis unknown if a FailedScheduling event is too old or too recent to prove
    /// that the pod is stuck.
    fn check_scheduler_event_age(&mut self, pod: &Pod, message: &Message) {
        let Some(event) = self.evidence.newest(pod, |event| event.message == *message) else { return };
        let fresh = event.count == Some(1)
            && self
                .evidence
                .waited(Subject::Pod(pod))
                .and_then(When::most)
                .is_some_and(|age| age < AUTOSCALER_SCAN);
        if pod.status.is_none() && event.outdated() {
            self.so_far.untried = Some(Question::HeldUp(Kind::Pod, pod.name().into()));
        } else if fresh && event.message.text.contains("Insufficient") && !self.seen.lists(Kind::Node) {
            self.so_far.untried = Some(Question::NodeJoins);
        }
    }

    /// Given a pod without a scheduler message, returns whether no scheduler is processing it.
    fn ignored(&self, pod: &Pod) -> bool {
        let gated = pod.gates.as_ref().is_some_and(|gates| !gates.value.is_empty())
            || pod.status.is(PodStatus::SchedulingGated);
        // The scheduler records the selected node on the PVC before it updates the pod.
        let claims_seen = pod.claim_names().all(|name| {
            self.seen
                .claims
                .get(self.namespace, name)
                .is_some_and(|claim| claim.used_by.is_some() || claim.request.is_some())
        });
        gated
            || pod.meta.made.ago > Some(CONSIDERED)
                && (pod.other_scheduler().is_some() || pod.considered == Some(false) && claims_seen)
    }

    /// Adds the PVCs of a pod and returns whether any is Pending. The observed status of a PVC
    /// takes precedence over the message.
    fn claims_as_told(
        &mut self,
        pod: &Pod,
        id: PodId,
        (message, at): (&Message, Lines),
        reasons: &[Reason],
    ) -> bool {
        let (seen, namespace) = (self.seen, self.namespace);
        let has = |reason| reasons.contains(&reason);
        let status = |name: &str| seen.claims.get(namespace, name)?.status.value();
        if let Some(name) = message.get("claim") {
            if pod.claims.is_none() {
                self.pod(id).claims = None;
            }
            self.mount(id, name);
        }
        let binding = match has(Reason::Unbound) {
            true => Some(Binding::Immediate),
            false => (!reasons.is_empty() || self.ignored(pod)).then_some(Binding::WaitForFirstConsumer),
        };
        let (mut pending, mut unseen, mut lost): (Vec<ClaimId>, _, _) = (Vec::new(), None, false);
        for name in self.mounted(id) {
            let named = message.get("claim") == Some(&name);
            let by_events = seen
                .claims
                .get(namespace, placeholder::as_seen(&name))
                .is_some_and(|claim| self.evidence.pending(claim));
            match (status(&name), message.what) {
                (None, What::ClaimMissing) if named => self.missing_claim = Some(name),
                (None, What::Other) if !seen.cut && seen.lacks_claim(namespace, &name) => {
                    self.missing_claim = Some(name)
                }
                (Some(ClaimStatus::Terminating), _) => self.deleted_under(&name),
                (None, What::ClaimDeleted) if named => self.deleted_under(&name),
                (Some(ClaimStatus::Lost), _) => {
                    self.lost_claim(&name, None);
                    lost = true;
                }
                _ if by_events => pending.push(self.pending_claim(&name, binding)),
                (None, _) if named || unseen.is_none() => unseen = Some(name),
                _ => {}
            }
        }
        // If a PVC may be missing from the input, assume that the message refers to it.
        let unseen = unseen.or((pod.claim_names().next().is_none()).then(|| placeholder::CLAIM.into()));
        let unbound = has(Reason::Unbound)
            || has(Reason::NoVolume)
            || has(Reason::Full)
            || message.what == What::BindingFailed;
        match unseen {
            Some(name) if !lost && (has(Reason::Lost) || message.what == What::ClaimLost) => {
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
            let name = text(&self.so_far.cluster.claims[claim.index()].class).unwrap_or_default();
            !seen
                .classes
                .get("", name)
                .map_or(name.contains("local"), |class| class.places.is_some() || class.by_hand())
        });
        if let Some(first) = pending.first().map(|claim| self.claim(*claim).name().to_owned()) {
            self.pod(id)
                .claims
                .iter_mut()
                .for_each(|claims| claims.sort_by_key(|claim| claim.value != first));
        }
        match pending.first() {
            Some(&claim) if has(Reason::Full) => {
                self.so_far.failures.retain(|failure| !matches!(failure.sign, Sign::Unseen));
                self.fails(Operation::Provision(claim), Sign::Message(message.clone(), at));
            }
            Some(&claim) if has(Reason::NoVolume) => self.nothing_to_bind(claim),
            _ => {}
        }
        !pending.is_empty()
    }

    /// Adds a PVC that is being deleted. It still exists, so something blocks its deletion.
    fn deleted_under(&mut self, name: &str) {
        let (claim, _) = self.add_bound_claim(name, None);
        self.claim(claim).meta.deleted = assumed(When::default());
        self.fails(Operation::FinalizeClaim(claim), Sign::Unseen);
    }

    /// Adds another pod that uses a ReadWriteOncePod PVC of this one. Returns whether that pod is
    /// terminating.
    pub(super) fn single_pod_claim(&mut self, pod: &Pod, id: PodId) -> bool {
        let (evidence, seen) = (self.evidence, self.seen);
        let modes = |name: &str| seen.claims.get(&pod.meta.namespace, name)?.modes.value();
        let name = self
            .mounted(id)
            .into_iter()
            .find(|name| modes(name).is_none_or(|modes| modes.contains(AccessMode::ReadWriteOncePod)));
        let name = name.unwrap_or(placeholder::CLAIM.into());
        self.mount(id, &name);
        let (claim, volume) = self.add_bound_claim(&name, None);
        assume(&mut self.claim(claim).modes, AccessModes::of([AccessMode::ReadWriteOncePod]));
        assume(&mut self.volume(volume).modes, AccessModes::of([AccessMode::ReadWriteOncePod]));
        let may_hold = |other: &Pod| {
            other.name() != pod.name()
                && other.meta.may_be_in(&pod.meta.namespace)
                && !matches!(evidence.life(other), Life::Over | Life::Stopped | Life::Unplaced)
        };
        let mut holders = self.users(&name);
        holders.retain(may_hold);
        if holders.is_empty() {
            holders.extend(
                seen.pods.iter().filter(|other| other.claims.is_none() && may_hold(other)).take(2).cloned(),
            );
        }
        let holder = match &holders[..] {
            [holder] => holder.clone(),
            [] if evidence.all_users_seen(self.namespace) => return false,
            _ => seen_or_blank(&seen.pods, self.namespace, placeholder::OTHER_POD),
        };
        let ending = evidence.life(&holder) == Life::Ending;
        let holder = match self.pod(id).on().map(String::from) {
            _ if ending => self.waiting_pod(&holder),
            _ if may_finish(&holder) && self.possibly(Question::PodFinishes(holder.name().into())) => {
                return true;
            }
            Some(node) => self.add_pod(&holder, Life::Running, &node),
            None => self.add_neighbour(&holder),
        };
        self.mount(holder, &name);
        ending
    }

    /// Adds a node for each of the scheduler's reasons. `crowded` is whether any reason can clear
    /// when another pod leaves.
    fn nodes_as_told(&mut self, id: PodId, reasons: &[Reason], crowded: bool) {
        let has = |reason| reasons.contains(&reason);
        if (has(Reason::VolumePlace) || has(Reason::TooMany)) && self.mounted(id).is_empty() {
            self.mount(id, placeholder::CLAIM);
        }
        self.add_nodes_for(id);
        let nodes = &self.so_far.cluster.nodes;
        let unlisted = |reason, is: fn(&Node) -> bool| {
            has(reason) && !self.seen.lists(Kind::Node) && !nodes.iter().any(is)
        };
        let (dead, cordoned) =
            (unlisted(Reason::Dead, Node::silent), unlisted(Reason::Cordoned, Node::cordoned));
        for (missing, name, status) in [
            (dead, placeholder::LOST_NODE, NodeStatus::NOT_READY),
            (cordoned, placeholder::CORDONED_NODE, NodeStatus::CORDONED),
        ] {
            if let Some(node) = missing.then(|| self.add_node(name)).flatten() {
                self.node(node).status = assumed(status);
            }
        }
        let volumes = self.volumes_of(id);
        self.locate(id, &volumes, reasons);
        let cluster = &self.so_far.cluster;
        let near = |node: &Node| {
            node.open()
                && (node.labels.is_empty()
                    || volumes.iter().all(|at| reaches(&cluster.volumes[at.index()], node)))
        };
        let leaving = self
            .seen
            .pods
            .iter()
            .filter(|pod| pod.status.is(PodStatus::Terminating))
            .find(|pod| pod.on().and_then(|node| cluster.nodes.get("", node)).is_some_and(near));
        let room = crowded
            && (has(Reason::TooMany) || has(Reason::Other))
            && leaving.is_some_and(|pod| self.possibly(Question::MakesRoom(pod.name().into())));
        let (unfit, full) =
            ((has(Reason::Other) || has(Reason::Taint)) && !room, has(Reason::TooMany) && !room);
        let cluster = &mut self.so_far.cluster;
        let classes = cluster.classes.iter().map(|class| &class.provisioner);
        let drivers = cluster.volumes.iter().map(|volume| &volume.driver).chain(classes);
        let none_more: Vec<_> = drivers
            .map(|driver| (filled(driver).unwrap_or(placeholder::DRIVER).to_owned(), Some(0)))
            .collect();
        for node in cluster.nodes.iter_mut() {
            // The scheduler knows more about capacity and limits than any input shows.
            node.drivers = assumed(none_more.clone()).filter(|_| full);
            if node.open() {
                node.allocatable = None;
            }
            let near = |volume| reaches(volume, node) || node.labels.is_empty() && !has(Reason::VolumePlace);
            let storage_allows = match has(Reason::NoVolume) {
                true => cluster
                    .volumes
                    .iter()
                    .any(|one| one.status.is(VolumeStatus::Available) && reaches(one, node)),
                false => !(has(Reason::TooMany) || has(Reason::SinglePod) || has(Reason::Full)),
            };
            // This must be one of the nodes that the message rules out for CPU, taints, labels or
            // other pods.
            let ruled_out =
                unfit || placeholder::is(&node.meta.name) && (has(Reason::Dead) || has(Reason::Cordoned));
            node.unfit = ruled_out
                && node.open()
                && storage_allows
                && volumes.iter().all(|at| near(&cluster.volumes[at.index()]));
        }
        // A storage reason comes from a node that satisfies the pod's own constraints.
        if !self.so_far.cluster.nodes.iter().any(|node| !node.labels.is_empty()) || !unfit {
            let pod = self.pod(id);
            pod.selector.retain(|one| unfit && one.value.0 != HOSTNAME);
            pod.constraints.clear_node_affinity();
        }
        if !self.so_far.cluster.nodes.iter().any(Node::open)
            && reasons.iter().all(|one| !matches!(one, Reason::Dead | Reason::Cordoned | Reason::Taint))
        {
            self.add_node(placeholder::SPARE_NODE);
        }
        if dead && self.possibly(Question::NodeAnswers(placeholder::LOST_NODE.into())) {
            self.so_far.cluster.nodes.entry("", placeholder::LOST_NODE, 0).status =
                assumed(NodeStatus::READY);
        }
    }

    /// Infers which nodes can access a pod's PV, when the scheduler reports that some cannot and no
    /// labels show which.
    fn locate(&mut self, id: PodId, volumes: &[VolumeId], reasons: &[Reason]) {
        let (cluster, evidence) = (&self.so_far.cluster, self.evidence);
        let labelled = cluster
            .nodes
            .iter()
            .all(|node| !node.labels.is_empty() || node.meta.name == placeholder::SPARE_NODE);
        let shown = |at: &VolumeId| {
            labelled && self.seen.lists(Kind::Node) && affinity(&cluster.volumes[at.index()]).is_some()
        };
        let Some(&volume) = volumes.last().filter(|_| !volumes.iter().any(shown)) else {
            return;
        };
        let found = &cluster.volumes[volume.index()];
        let reached = cluster
            .nodes
            .iter()
            .find(|node| affinity(found).is_some() && reaches(found, node))
            .map(|node| node.meta.name.as_str());
        // The volume is where it was provisioned, and where it was last attached.
        let attached = evidence.index.attachments(&found.meta.name).iter().find_map(|one| filled(&one.node));
        let claims = cluster.pods[id.index()].claim_names().filter_map(|name| cluster.claims.get("", name));
        let hint = reached
            .or(attached)
            .or(claims.filter_map(|claim| filled(&claim.selected_node)).next())
            .map(String::from);
        let closed = cluster.nodes.iter().filter(|node| !node.open());
        let closed: Vec<String> = closed.map(|node| node.meta.name.clone()).collect();
        let dead = hint.as_ref().is_some_and(|node| evidence.node_life(node) == NodeLife::Silent);
        if !reasons.contains(&Reason::VolumePlace)
            && !(dead && (reasons.contains(&Reason::Dead) || reasons.contains(&Reason::Taint)))
        {
            return;
        }
        let home = match hint.filter(|node| evidence.node_life(node) != NodeLife::Unknown) {
            Some(node) => self.add_node(&node).is_some_and(|at| !self.node(at).open()).then_some(node),
            None => closed.into_iter().take(2).find(|node| self.probably(Question::DiskAtNode(node.clone()))),
        };
        self.pin(volume, home.as_deref().unwrap_or(placeholder::NOWHERE));
    }
}
