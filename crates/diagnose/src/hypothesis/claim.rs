//! Builds hypotheses for a PVC that is stuck Terminating, is expanding or is Lost, and for the pods
//! that use it.

use super::objects::{assume, reported, seen_or_blank};
use super::question::Question;
use super::{Draft, Sign};
use crate::evidence::{ClaimLife, Growth, Life};
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Claim, ClaimStatus, Fact, Kind, Pod, fact, filled};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{ClaimId, Condition, Operation};

impl Draft<'_> {
    pub(super) fn waiting_claim(&mut self, claim: &Claim) -> ClaimId {
        match self.evidence.claim_life(claim) {
            ClaimLife::Pending => self.pending_alone(claim),
            ClaimLife::Lost => self.lost_claim(claim.name(), None),
            ClaimLife::Ending => self.ending_claim(claim),
            ClaimLife::Growing(growth) => self.growing_claim(claim, &growth),
            ClaimLife::Bound => self.add_bound_claim(claim.name(), None).0,
        }
    }

    /// Returns the pods that mount a PVC, whether they are in the input or only named.
    pub(super) fn users(&self, claim: &str) -> Vec<Pod> {
        let named = self
            .seen
            .claims
            .get(self.namespace, placeholder::as_seen(claim))
            .and_then(|claim| claim.used_by.as_ref());
        let Some(named) = named.filter(|named| !named.value.is_empty()) else {
            return self.evidence.index.users(self.namespace, claim).cloned().collect();
        };
        let user = |name: &String| {
            let mut pod = seen_or_blank(&self.seen.pods, self.namespace, name);
            pod.meta.line = named.line;
            pod
        };
        named.value.iter().map(user).collect()
    }

    /// Adds a Pending PVC that is itself the subject, and the pod that it may be waiting for.
    fn pending_alone(&mut self, claim: &Claim) -> ClaimId {
        let name = claim.name();
        let id = self.pending_claim(name, None);
        if !self.binds_late(id) {
            return id;
        }
        let event = self.evidence.last(claim, &[What::WaitsForConsumer, What::WaitsForPod]);
        // Every such PVC gets one `WaitForFirstConsumer` event when it is created.
        let outdated = claim.status.is_none()
            && (self.seen.cut
                || !claim.meta.name.is_empty()
                    && event.is_some_and(|event| event.first.ago <= event.last.ago));
        let user = self.users(name).into_iter().find(|pod| !pod.finished()).or_else(|| {
            let named = event.and_then(|event| event.message.get("pod"));
            let named = named.or_else(|| {
                (outdated && self.possibly(Question::ClaimUsed(name.into())))
                    .then_some(placeholder::OTHER_POD)
            });
            Some(seen_or_blank(&self.seen.pods, self.namespace, named?))
        });
        if let Some(mut user) = user {
            user.claims = user.claims.or(Some(Vec::from_iter(fact(name, 0))));
            let by_hand = self.evidence.life(&user) == Life::Placed
                && self.evidence.last(&user, &[What::Scheduled]).is_none();
            let pod = if by_hand { self.add_neighbour(&user) } else { self.unplaced(&user) };
            self.mount(pod, name);
        }
        id
    }

    pub(super) fn lost_claim(&mut self, name: &str, volume: Option<&str>) -> ClaimId {
        let id = self.add_claim(name, ClaimStatus::Lost);
        let claim = self.claim(id);
        if filled(&claim.volume).is_none() {
            claim.volume = fact(volume.unwrap_or(placeholder::VOLUME), 0);
        }
        id
    }

    fn ending_claim(&mut self, claim: &Claim) -> ClaimId {
        let name = claim.name();
        let (id, _) = self.add_bound_claim(name, None);
        let mut users = self.users(name);
        users.retain(|user| self.evidence.life(user) != Life::Unplaced);
        users.sort_by_key(|user| (self.evidence.life(user) == Life::Ending, user.finished()));
        if users.is_empty() {
            if claim.meta.foreign_finalizers().is_some() {
                self.finalizer(Operation::FinalizeClaim(id), claim);
            } else if !self.evidence.unused(claim) && self.probably(Question::ClaimUsed(name.into())) {
                users.push(seen_or_blank(&self.seen.pods, self.namespace, placeholder::OTHER_POD));
            } else {
                self.may_fail(Operation::FinalizeClaim(id), Question::HeldUp(Kind::Pvc, name.into()));
            }
        }
        for (at, user) in users.iter().enumerate() {
            let all_end = at == 0 && self.evidence.life(user) == Life::Ending;
            let pod = if all_end { self.waiting_pod(user) } else { self.add_neighbour(user) };
            self.mount(pod, name);
        }
        id
    }

    fn growing_claim(&mut self, claim: &Claim, growth: &Growth<'_>) -> ClaimId {
        let name = claim.name();
        let (id, volume) = self.add_bound_claim(name, None);
        // The sizes may be unknown, and only their order matters.
        let (small, large) = ("1Gi", "2Gi");
        assume(&mut self.volume(volume).capacity, if growth.disk_grown { large } else { small });
        // The topology of the PV is irrelevant to expansion.
        (self.volume(volume).affinity, self.volume(volume).places) = (None, None);
        let found = self.claim(id);
        found.capacity = Some(Fact::new(small.into(), 0));
        found.request = Some(Fact::new(large.into(), growth.line));
        found.conditions = Vec::from_iter(
            fact(Condition::FileSystemResizePending.as_str(), growth.line).filter(|_| growth.disk_grown),
        );
        let mut users = self.users(name);
        let ending = users.iter().any(|user| self.evidence.life(user) == Life::Ending);
        users.retain(|user| !matches!(self.evidence.life(user), Life::Over | Life::Stopped | Life::Ending));
        let runs = users.iter().any(|user| self.evidence.life(user) == Life::Running);
        if let Some(sign) = growth.failed.map(Sign::from).or(growth.refused.map(reported)) {
            // Some drivers reject expansion only while the volume is in use.
            let freed = ending && users.is_empty();
            let lasts = !freed || self.probably(Question::KeepsFailing(Kind::Pvc, name.into()));
            self.failure(Operation::Expand(id), sign, lasts);
            users.clear();
            users.push(seen_or_blank(&self.seen.pods, self.namespace, placeholder::OTHER_POD));
        } else if users.is_empty() && growth.disk_grown && self.evidence.idle(claim) {
            return id;
        } else if users.is_empty() && self.probably(Question::ClaimUsed(name.into())) {
            users.push(seen_or_blank(&self.seen.pods, self.namespace, placeholder::OTHER_POD));
        } else if !runs
            || growth.since.is_none_or(|since| since > super::SLOW_CALL)
            || !self.seen.all_events_of(Kind::Pvc, &claim.meta.name)
        {
            self.may_fail(Operation::Expand(id), Question::HeldUp(Kind::Pvc, name.into()));
        }
        if let Some(user) = users.first() {
            let pod = self.add_neighbour(user);
            self.mount(pod, name);
        }
        id
    }
}
