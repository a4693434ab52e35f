//! Explains why something is stuck, as a chain of blockers from the symptom to the root cause.

use super::chain::{Chain, Ends, Link, closed};
use crate::cluster::api::call::{Call, Kind};
use crate::cluster::api::event::About;
use crate::cluster::api::id::{ClaimId, PodId, VolumeId, WorkloadId};
use crate::cluster::api::object::{Node, Pod, PodPhase, Work, Workload};
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{Tolerates, WorkloadKind};
use crate::cluster::state::attach::{Entry, LOOP, MAX_WAIT_FOR_UNMOUNT};
use crate::cluster::state::world::World;
use crate::place::NodeId;
use crate::time::{Millis, Timing};
use alloc::vec::Vec;

impl World {
    /// Returns why a pod is not running or not terminating. The chain is empty if nothing blocks
    /// it.
    #[must_use]
    pub fn why(&self, pod: PodId) -> Vec<Link> {
        let mut chain = Chain::default();
        if self.pod(pod).is_some() {
            self.why_pod(pod, &mut chain);
        }
        self.unwritten(chain)
    }

    /// Returns why a workload does not have its desired pods.
    #[must_use]
    pub fn why_workload(&self, id: WorkloadId) -> Vec<Link> {
        let mut chain = Chain::default();
        let Some(workload) = self.workload(id) else { return chain.links };
        let pods = || workload.pods.iter().map(|&pod| (pod, &self.pods[pod.index()]));
        let waits = pods().find(|(_, pod)| pod.active() && !pod.ready);
        let ending = pods().find(|(_, pod)| pod.deleted.is_some());
        let holds = !matches!(workload.spec.kind, WorkloadKind::RollingUpdate { .. });
        match (waits, ending) {
            _ if let Some(quota) = self.replica_set_quota(workload) => {
                chain.link(Rule::QuotaExceeded, About { name: Some(quota.clone()), ..About::workload(id) });
            }
            (Some((pod, _)), _) => self.why_pod(pod, &mut chain),
            (None, Some((pod, _))) if holds => {
                chain.link(Rule::OldPodRemains, About::workload(id).held(None, Some(pod)));
                self.why_pod(pod, &mut chain);
            }
            _ => self.why_kept_back(id, workload, &mut chain),
        }
        self.unwritten(chain)
    }

    /// Appends the reason why a StatefulSet cannot create its next pod.
    fn why_kept_back(&self, id: WorkloadId, workload: &Workload, chain: &mut Chain) {
        let next = (0..).find(|ordinal| self.replica(workload, *ordinal).is_none()).unwrap_or_default();
        let stateful = workload.spec.kind == WorkloadKind::StatefulSet && !workload.gone;
        if !stateful || next >= workload.spec.replicas {
            return;
        }
        let Some((rule, about)) = self.kept_back(workload, next) else { return };
        let (other, claim) = (about.other, about.claim);
        let missed = claim.is_some_and(|claim| self.claims[claim.index()].gone);
        let rule = if missed { Rule::ClaimDeletionMissed } else { rule };
        chain.link(rule, About { workload: Some(id), ..about });
        if let Some(pod) = other {
            self.why_pod(pod, chain);
        }
        if let Some(claim) = claim {
            self.why_claim_stays(claim, chain);
        }
    }

    /// Returns why a PVC is not bound, not expanded or not removed.
    #[must_use]
    pub fn why_claim(&self, id: ClaimId) -> Vec<Link> {
        let mut chain = Chain::default();
        self.why_claim_stays(id, &mut chain);
        self.unwritten(chain)
    }

    pub(crate) fn why_claim_stays(&self, id: ClaimId, chain: &mut Chain) {
        match self.claim(id).filter(|claim| !claim.gone) {
            _ if chain.full() => {}
            Some(claim) if claim.deleted.is_some() => {
                let mut users = self.holders_of(&claim.spec.namespace, &claim.spec.name);
                if let Some(user) = users.next() {
                    chain.link(Rule::ClaimInUse, About { pod: Some(user), ..About::claim(id) });
                    if self.pods[user.index()].deleted.is_some() {
                        self.why_pod(user, chain);
                    }
                } else if self.is_source(id) {
                    chain.link(Rule::ClaimIsSource, About::claim(id));
                } else {
                    self.why_stalled(Operation::FinalizeClaim(id), None, chain);
                }
            }
            Some(claim) if !claim.bound || self.lost(id) => self.why_unbound(id, chain),
            Some(claim) if claim.wants_more() => self.why_not_grown(id, chain),
            _ => {}
        }
    }

    /// Finishes a chain. During an API outage, the outage is the root cause of every wait.
    fn unwritten(&self, mut chain: Chain) -> Vec<Link> {
        if let Some(last) = chain.links.last_mut().filter(|_| self.unwritable.is_some()) {
            last.ends = Ends::WithNext;
            chain.end(Rule::NoWrites, About::default(), Ends::Never);
        }
        closed(chain)
    }

    fn why_pod(&self, id: PodId, chain: &mut Chain) {
        let pod = &self.pods[id.index()];
        let finished = pod.finished() && pod.deleted.is_none();
        if pod.gone || finished || chain.full() {
            return;
        }
        let about = About::pod(id).on(pod.on());
        let Some(on) = pod.on() else {
            self.why_unplaced(id, pod, chain);
            return;
        };
        let node = &self.nodes[on.index()];
        if pod.deleted.is_some() {
            self.why_not_ended(id, pod, node, chain);
        } else if let Some(since) =
            self.unheard(node).filter(|_| pod.phase == PodPhase::Running && node.ready())
        {
            chain.end(Rule::GracePeriod, about, Ends::after(since, self.timings.lost));
        } else if pod.phase == PodPhase::Running && !pod.ready {
            self.why_not_evicted(id, on, chain);
        } else if let Some(since) = pod.mounted.filter(|_| !pod.alive && node.answering()) {
            if !self.why_stalled(Operation::Start(id), Some(on), chain) {
                chain.end(Rule::Starting, about, Ends::after(since, self.timings.start));
            }
        } else if !pod.alive {
            match self.mount_blocked(pod) {
                Some((rule, volume)) => self.why_not_mounted(id, rule, volume, chain),
                None if !node.answering() => self.why_silent(about, node, chain),
                None => _ = self.why_stalled(Operation::Mount(id), Some(on), chain),
            }
        }
    }

    fn why_silent(&self, about: About, node: &Node, chain: &mut Chain) {
        let ends = node.answers.map_or(Ends::Never, |at| Ends::Between(at, at));
        chain.end(Rule::NodeSilent, about, ends);
    }

    /// Appends the reason why a pod is stuck Terminating.
    fn why_not_ended(&self, id: PodId, pod: &Pod, node: &Node, chain: &mut Chain) {
        let about = About::pod(id).on(pod.on());
        if self.why_stalled(Operation::FinalizePod(id), pod.on(), chain)
            || node.answering() && self.why_stalled(Operation::Unmount(id), pod.on(), chain)
        {
            return;
        }
        let since = pod.deleted.unwrap_or_default();
        let ends = if let Some(gone) = node.gone {
            Ends::after(gone, self.timings.orphaned)
        } else if node.answering() {
            let both = |of: fn(Timing) -> Millis| of(self.timings.stop) + of(self.timings.unmount);
            let since = since.max(node.heard);
            Ends::Between(since + both(|timing| timing.earliest), since + both(|timing| timing.latest))
        } else if let (Some(_), Some((_, tainted)), Some(lost)) =
            (self.when_collect(id), node.out_of_service, node.not_ready)
        {
            Ends::after(since.max(tainted).max(lost), self.timings.collect)
        } else {
            let ends = self.timings.stop.latest + self.timings.unmount.latest;
            node.answers.map_or(Ends::Never, |at| Ends::Between(at, at + ends))
        };
        chain.end(Rule::UnconfirmedEnd, about, ends);
    }

    /// Appends the reason why a pod on an unreachable node has not been evicted yet.
    fn why_not_evicted(&self, id: PodId, on: NodeId, chain: &mut Chain) {
        let (pod, node) = (&self.pods[id.index()], &self.nodes[on.index()]);
        let about = || About::pod(id).on(Some(on));
        let stopped = self.zones.all().iter().find(|outlook| outlook.zone == node.spec.zone);
        match (pod.spec.tolerates, node.no_execute) {
            _ if node.gone.is_some() => {
                let since = node.gone.unwrap_or_default();
                chain.end(Rule::NodeGone, about(), Ends::after(since, self.timings.orphaned));
            }
            (Tolerates::Forever, _) => chain.end(Rule::Tolerated, about(), Ends::Never),
            (Tolerates::For(length), Some(since)) => {
                let at = since.max(pod.node.map_or(since, |(_, bound)| bound)) + length;
                chain.end(Rule::Tolerated, about(), Ends::Between(at, at));
            }
            (_, None) if stopped.is_some_and(|outlook| outlook.rate.is_none()) => {
                chain.end(Rule::EvictionStopped, about(), Ends::Never);
            }
            (Tolerates::For(length), None) => {
                let at = self.now + length;
                chain.end(Rule::Tolerated, about(), Ends::Between(at, at + Millis::secs(10)));
            }
        }
    }

    /// Appends the reason why a pod has no node.
    fn why_unplaced(&self, id: PodId, pod: &Pod, chain: &mut Chain) {
        if let Some(node) = pod.chosen {
            chain.link(Rule::VolumesPending, About::pod(id).on(Some(node)));
            let mut claims = self.claims_of(pod).flatten();
            if let Some(claim) = claims.find(|claim| !self.claims[claim.index()].bound) {
                self.why_unbound(claim, chain);
            }
            return;
        }
        if let Some(since) = pod.missed.filter(|_| self.find_node(id).is_ok()) {
            chain.end(Rule::EventMissed, About::pod(id), Ends::after(since, self.timings.flush));
            return;
        }
        if !self.stalls.is_empty()
            && self.find_node(id).is_ok()
            && self.why_stalled(Operation::Schedule(id), None, chain)
        {
            return;
        }
        for &(rule, count) in &pod.unschedulable {
            chain.link(rule, About::pod(id).many(count as usize));
        }
        let leads_on = |rule: &Rule| matches!(rule, Rule::UnboundImmediate | Rule::SinglePodOnly);
        match pod.unschedulable.iter().map(|reason| reason.0).find(leads_on) {
            Some(Rule::UnboundImmediate) => {
                let unbound = |claim: &ClaimId| !self.claims[claim.index()].bound;
                if let Some(claim) = self.claims_of(pod).flatten().find(unbound) {
                    self.why_unbound(claim, chain);
                }
            }
            Some(Rule::SinglePodOnly) => {
                let names = pod.spec.claims.iter();
                let mut users = names.flat_map(|name| self.users_of(&pod.spec.namespace, name));
                if let Some(user) = users.find(|&user| user != id) {
                    self.why_wanted(user, None, chain);
                }
            }
            _ => {}
        }
    }

    pub(crate) fn why_unbound(&self, id: ClaimId, chain: &mut Chain) {
        let claim = &self.claims[id.index()];
        match (self.claim_waits(id), claim.work) {
            _ if chain.full() => {}
            (None, _) if self.why_stalled(Operation::Provision(id), None, chain) => {}
            (Some(Rule::SourceNotReady), _) => {
                chain.link(Rule::SourceNotReady, About::claim(id));
                self.why_source(claim, chain);
            }
            (Some(rule), _) => chain.end(rule, About::claim(id), Ends::Never),
            (None, Some(Work::Asked(at) | Work::Again(at, _))) => {
                chain.end(Rule::VolumesPending, About::claim(id), Ends::Between(at, at));
            }
            (None, _) => {}
        }
    }

    fn why_not_mounted(&self, id: PodId, rule: Rule, volume: Option<VolumeId>, chain: &mut Chain) {
        let pod = &self.pods[id.index()];
        let Some(on) = pod.on() else { return };
        let node = &self.nodes[on.index()];
        let about = About::pod(id).on(Some(on)).of(volume);
        match (rule, volume) {
            (Rule::ClaimUnbound, _) => {
                chain.link(rule, about);
                let unbound = |claim: &ClaimId| !self.claims[claim.index()].bound;
                match self.claims_of(pod).flatten().find(unbound) {
                    Some(claim) => self.why_unbound(claim, chain),
                    None => chain.end(Rule::ClaimMissing, About::pod(id), Ends::Never),
                }
            }
            (Rule::NotReportedInUse, _) if node.answering() => {
                let since = node.unreported.unwrap_or(self.now).max(node.heard);
                chain.end(rule, about, Ends::after(since, self.timings.report));
            }
            (Rule::NotAttached | Rule::NotReportedInUse, Some(volume)) => {
                chain.link(Rule::NotAttached, about);
                self.why_not_attached(volume, on, chain);
            }
            (Rule::NodeGone, _) => {
                let gone = node.gone.unwrap_or_default();
                chain.end(rule, about, Ends::after(gone, self.timings.orphaned));
            }
            (Rule::SinglePodHere, Some(volume)) => {
                chain.end(rule, about.held(None, self.mounting(volume, node).next()), Ends::Never)
            }
            _ => chain.end(rule, about, Ends::Never),
        }
    }

    fn why_not_attached(&self, volume: VolumeId, node: NodeId, chain: &mut Chain) {
        let about = || About::volume(volume).on(Some(node));
        let many = self.modes_of(volume).many_nodes();
        let mut entries = self.controller.entries(volume);
        let elsewhere = entries.find(|entry| entry.confirmed && entry.node != node);
        if let Some(entry) = elsewhere.filter(|_| !many) {
            chain.link(Rule::AttachedElsewhere, about().held(Some(entry.node), None));
            self.why_not_detached(entry, chain);
            return;
        }
        let here = self.attachment(volume, node).ok().and_then(|at| self.attachments[at].refused);
        if here.is_none() && self.why_call(volume, node, chain) {
            return;
        }
        let holder = self.attachments_of(volume).find(|one| one.landed && one.node != node);
        match (here, holder) {
            (Some(rule), Some(other)) => {
                chain.link(rule, about().held(Some(other.node), None));
                match other.refused {
                    Some(rule) => {
                        chain.end(rule, About::volume(volume).on(Some(other.node)), Ends::Never);
                    }
                    None => self.why_kept(volume, other.node, chain),
                }
            }
            (Some(Rule::CallFailed), None) => {
                chain.link(Rule::CallFailed, about());
                if !self.why_call(volume, node, chain) {
                    chain.end(Rule::BackOff, about(), self.next_pass());
                }
            }
            (Some(rule), None) if rule != Rule::HeldElsewhere => chain.end(rule, about(), Ends::Never),
            // Nothing holds the volume any more, so the attach will be retried.
            (_, None) | (None, _) => {
                if !self.why_call(volume, node, chain) {
                    chain.end(Rule::BackOff, about(), self.next_pass());
                }
            }
        }
    }

    /// Appends the reason why a volume is still attached to another node.
    pub(crate) fn why_not_detached(&self, entry: &Entry, chain: &mut Chain) {
        let (volume, node) = (entry.volume, entry.node);
        if let Some(wish) = self.controller.wishes(node, volume).first() {
            self.why_wanted(wish.pod, Some(volume), chain);
        } else if !self.why_call(volume, node, chain) {
            self.why_kept(volume, node, chain);
        }
    }

    /// Returns the pods on a node that have the volume mounted.
    fn mounting(&self, volume: VolumeId, node: &Node) -> impl Iterator<Item = PodId> {
        let has =
            move |pod: &Pod| pod.mounted.is_some() && pod.volumes.iter().flatten().any(|one| *one == volume);
        node.pods.iter().copied().filter(move |pod| has(&self.pods[pod.index()]))
    }

    /// Appends the reason why a volume stays attached to a node where no pod needs it.
    fn why_kept(&self, volume: VolumeId, on: NodeId, chain: &mut Chain) {
        let about = About::volume(volume).on(Some(on));
        let node = &self.nodes[on.index()];
        let mut users = self.mounting(volume, node);
        if node.answering() && users.any(|pod| self.why_stalled(Operation::Unmount(pod), Some(on), chain)) {
            return;
        }
        let since = self.controller.entry(volume, on).and_then(|entry| entry.unwanted_since);
        let ends = if !self.controller.in_use(volume, on) {
            self.next_pass()
        } else if node.ready() && node.silent.is_none() {
            let since = node.unreported.unwrap_or(self.now);
            if let Some(doubted) = node.doubted.filter(|_| node.unreported.is_none()) {
                chain.end(Rule::StillInUse, about, Ends::after(doubted, self.timings.status));
                return;
            }
            let stops = self.timings.stop.latest + self.timings.unmount.latest;
            Ends::Between(since + self.timings.report.earliest, since + stops + self.timings.report.latest)
        } else if self.controller.never_forces() {
            Ends::Never
        } else {
            let at = since.unwrap_or(self.now) + MAX_WAIT_FOR_UNMOUNT;
            let unheard = self.unheard(node).filter(|_| node.ready());
            let lost = unheard.map(|since| since + self.timings.lost.latest);
            Ends::Between(at, at.max(lost.unwrap_or_default()) + LOOP + LOOP)
        };
        chain.end(Rule::StillInUse, about, ends);
    }

    /// Appends the reason why a pod keeps a volume that another pod waits for.
    fn why_wanted(&self, user: PodId, volume: Option<VolumeId>, chain: &mut Chain) {
        let pod = &self.pods[user.index()];
        let about = About::pod(user).on(pod.on()).of(volume);
        if pod.deleted.is_some() {
            chain.link(Rule::StillWanted, about);
            self.why_pod(user, chain);
            return;
        }
        let old = pod.owner.filter(|owner| owner.revision != self.workloads[owner.workload.index()].revision);
        match old {
            Some(owner) => {
                chain.link(Rule::StillWanted, about);
                let about = About::workload(owner.workload).held(None, Some(user));
                chain.end(Rule::RolloutWaits, about, Ends::Never);
            }
            None => chain.end(Rule::StillWanted, about, Ends::Never),
        }
    }

    /// Appends the call in flight for the volume. Returns `false` if there is none.
    fn why_call(&self, volume: VolumeId, node: NodeId, chain: &mut Chain) -> bool {
        let many = self.modes_of(volume).many_nodes();
        let is = |call: &Call| call.volume == volume && (!many || call.node == node);
        let Some(flight) = self.flights.iter().find(|flight| is(&flight.call)) else { return false };
        let operation = match flight.call.kind {
            Kind::Attach => Operation::Attach(volume, flight.call.node),
            Kind::Detach => Operation::Detach(volume),
        };
        if self.why_stalled(operation, Some(flight.call.node), chain) {
            return true;
        }
        let timing = flight.call.kind.takes(&self.timings);
        let about = About::volume(volume).on(Some(flight.call.node));
        let rule = if flight.began > self.now { Rule::BackOff } else { Rule::CallUnderWay };
        chain.end(rule, about, Ends::after(flight.began, timing));
        true
    }

    fn next_pass(&self) -> Ends {
        self.pass.map_or(Ends::Never, |at| Ends::Between(at, at + LOOP + LOOP))
    }

    /// Ends the chain with the operation if it is stalled. Returns `false` if it is not.
    pub(crate) fn why_stalled(&self, operation: Operation, node: Option<NodeId>, chain: &mut Chain) -> bool {
        let Some(stall) = self.stalls.iter().find(|stall| stall.operation == operation) else { return false };
        let ends = match stall.repaired {
            Some(since) if since + operation.back_off().at(self.pace) <= self.now => return false,
            Some(since) => Ends::after(since, operation.back_off()),
            None => Ends::Never,
        };
        chain.end(Rule::Stalled, operation.about().on(node), ends);
        true
    }
}
