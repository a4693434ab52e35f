//! Builds hypotheses for a PVC that is Pending, Terminating, Lost or being expanded, and for the
//! pods that use it.

use super::objects::{assume, assumed, symptom_from_status};
use super::question::Question;
use super::{HypothesisBuilder, SLOW_CALL_SECS, Symptom};
use crate::evidence::{ClaimState, Expansion, PodLifecycle};
use tsunagu_model::cluster::{ClaimId, Operation, ResizeCondition, VolumeId};
use tsunagu_parser::message::{Fault, MessageKind};
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Fact, Kind, Pod, VolumeStatus, fact, non_empty,
};
use tsunagu_parser::unnamed::{Unnamed, observed_name};

impl HypothesisBuilder<'_> {
    /// Adds the PVC that is being diagnosed.
    pub(super) fn add_blocked_claim(&mut self, claim: &Claim) -> ClaimId {
        match self.evidence.claim_state(claim) {
            ClaimState::Pending => self.add_pending_claim_and_consumer(claim),
            ClaimState::Lost => self.add_lost_claim(claim.name(), None),
            ClaimState::Terminating => self.add_terminating_claim_and_consumers(claim),
            ClaimState::Expanding(expansion) => self.add_expanding_claim(claim, &expansion),
            ClaimState::Bound => self.add_bound_claim(claim.name(), None).0,
        }
    }

    /// Returns the pods that mount a PVC, including those that the input only names in the
    /// `Used By` field of the PVC.
    pub(super) fn consumers(&self, claim: &str) -> Vec<Pod> {
        let used_by = self
            .observed
            .claims
            .get(self.namespace, observed_name(claim))
            .and_then(|claim| claim.used_by.as_ref());
        let Some(used_by) = used_by.filter(|used_by| !used_by.value.is_empty()) else {
            return self
                .evidence
                .index
                .consumers(self.namespace, claim)
                .cloned()
                .collect();
        };
        let consumer = |name: &String| {
            let mut pod = self.pod_named(name);
            pod.meta.line = used_by.line;
            pod
        };
        used_by.value.iter().map(consumer).collect()
    }

    /// Returns a placeholder for a consumer that the input does not name.
    fn unknown_consumer(&self) -> Pod {
        self.pod_named(Unnamed::OtherPod.name())
    }

    /// Adds the Pending PVC that is being diagnosed. With `WaitForFirstConsumer` binding, also adds
    /// the pod that uses it, if there is one.
    fn add_pending_claim_and_consumer(&mut self, claim: &Claim) -> ClaimId {
        let name = claim.name();
        let id = self.add_pending_claim(name, None);
        if !self.has_delayed_binding(id) {
            return id;
        }
        let event = self.evidence.latest_event(
            claim,
            &[
                MessageKind::WaitForFirstConsumer,
                MessageKind::WaitForPodScheduled,
            ],
        );
        // Every PVC with delayed binding gets one `WaitForFirstConsumer` event when it is created,
        // so a single event does not prove that the PVC is still waiting for a pod. If the PVC has
        // no name, the message was pasted on its own and is taken to be current.
        let reported_once = event
            .is_some_and(|event| event.first_seen.min_age_secs <= event.last_seen.min_age_secs);
        let event_may_be_outdated = claim.status.is_none()
            && (self.observed.truncated || (!claim.meta.name.is_empty() && reported_once));

        let mut consumer = self
            .consumers(name)
            .into_iter()
            .find(|pod| !pod.is_finished());
        if consumer.is_none() {
            if let Some(pod_name) = event.and_then(|event| event.message.get("pod")) {
                consumer = Some(self.pod_named(pod_name));
            } else if event_may_be_outdated {
                let is_used = self.assume_unlikely(Question::ClaimUsed(name.into()));
                consumer = is_used.then(|| self.unknown_consumer());
            }
        }

        if let Some(mut consumer) = consumer {
            if consumer.claims.is_none() {
                consumer.claims = Some(assumed(name.to_owned()).into_iter().collect());
            }
            let bypasses_scheduler = self.evidence.lifecycle(&consumer) == PodLifecycle::Scheduled
                && !self.evidence.has_event(&consumer, MessageKind::Scheduled);
            let pod = if bypasses_scheduler {
                self.add_neighbor(&consumer)
            } else {
                self.add_unscheduled_pod(&consumer)
            };
            self.mount(pod, name);
        }
        id
    }

    pub(super) fn add_lost_claim(&mut self, name: &str, volume: Option<&str>) -> ClaimId {
        let id = self.add_claim(name, ClaimStatus::Lost);
        let claim = self.claim(id);
        if non_empty(&claim.volume).is_none() {
            claim.volume = assumed(volume.unwrap_or(Unnamed::Volume.name()).to_owned());
        }
        // The PV may exist, with a `claimRef` that names another PVC or an earlier UID.
        let claim = claim.clone();
        if let Some(volume) = self.evidence.index.lasting_volume_of(&claim) {
            let id = self.add_volume(&volume.meta.name);
            // The PV controller is about to notice that the UID is not that of this PVC.
            if volume.is_bound() && volume.refers_to(&claim) {
                self.volume(id).status = assumed(VolumeStatus::Released);
            }
        }
        id
    }

    fn add_terminating_claim_and_consumers(&mut self, claim: &Claim) -> ClaimId {
        let name = claim.name();
        let (id, _) = self.add_bound_claim(name, None);
        let mut consumers = self.consumers(name);
        consumers.retain(|consumer| self.evidence.lifecycle(consumer) != PodLifecycle::Unscheduled);
        // Pods hold a PVC only through its protection finalizer.
        if !claim
            .meta
            .may_have_finalizer("kubernetes.io/pvc-protection")
        {
            consumers.clear();
        }
        // Sort the active pods first, then the finished ones, then the Terminating ones.
        consumers.sort_by_key(|consumer| {
            (
                self.evidence.lifecycle(consumer) == PodLifecycle::Terminating,
                consumer.is_finished(),
            )
        });

        if consumers.is_empty() {
            if claim.meta.foreign_finalizers().is_some() {
                self.add_finalizer_failure(Operation::FinalizeClaim(id), claim);
            } else {
                let has_unknown_consumer = !self.evidence.knows_consumers_of(claim)
                    && self.assume_likely(Question::ClaimUsed(name.into()));
                if has_unknown_consumer {
                    consumers.push(self.unknown_consumer());
                } else {
                    self.add_possible_blocker(Operation::FinalizeClaim(id), Kind::Pvc, name);
                }
            }
        }

        for (index, consumer) in consumers.iter().enumerate() {
            // Terminating pods sort last, so if the first one is Terminating, they all are. The PVC
            // then only waits for them to be removed, so diagnose what blocks the first one.
            let is_diagnosed =
                index == 0 && self.evidence.lifecycle(consumer) == PodLifecycle::Terminating;
            let pod = if is_diagnosed {
                self.add_blocked_pod(consumer)
            } else {
                self.add_neighbor(consumer)
            };
            self.mount(pod, name);
        }
        id
    }

    /// Sets the sizes of a PVC and its PV, and the PVC's conditions, to match `expansion`.
    fn assume_expansion(&mut self, id: ClaimId, volume: VolumeId, expansion: &Expansion<'_>) {
        // The real sizes may be unknown. Use arbitrary ones, because the simulation only needs the
        // request to exceed the capacity.
        let (small, large) = ("1Gi", "2Gi");
        let volume = self.volume(volume);
        let capacity = if expansion.controller_expanded {
            large
        } else {
            small
        };
        assume(&mut volume.capacity, capacity);
        // The topology of the PV is irrelevant to expansion.
        volume.affinity = None;
        volume.topology = None;

        let expanding = self.claim(id);
        expanding.capacity = assumed(small.into());
        expanding.request = Some(Fact::new(large.into(), expansion.line));
        expanding.conditions.clear();
        if expansion.controller_expanded {
            let condition = ResizeCondition::FileSystemResizePending.as_str();
            expanding.conditions.extend(fact(condition, expansion.line));
        }
    }

    fn add_expanding_claim(&mut self, claim: &Claim, expansion: &Expansion<'_>) -> ClaimId {
        let name = claim.name();
        let (id, volume) = self.add_bound_claim(name, None);
        self.assume_expansion(id, volume, expansion);

        let mut consumers = self.consumers(name);
        let any_terminating = consumers
            .iter()
            .any(|consumer| self.evidence.lifecycle(consumer) == PodLifecycle::Terminating);
        consumers.retain(|consumer| {
            !matches!(
                self.evidence.lifecycle(consumer),
                PodLifecycle::Finished | PodLifecycle::Stopped | PodLifecycle::Terminating
            )
        });
        let any_running = consumers
            .iter()
            .any(|consumer| self.evidence.lifecycle(consumer) == PodLifecycle::Running);

        if let Some(symptom) = expansion
            .failed
            .map(Symptom::from)
            .or(expansion.error_condition.map(symptom_from_status))
        {
            // Some drivers reject expansion only while the volume is in use, so the error may clear
            // if all pods that still use it are terminating.
            let is_being_released = any_terminating && consumers.is_empty();
            let may_be_transient = expansion.failed.is_some_and(|event| {
                let known_error = self.evidence.match_event(event);
                (known_error.is_some() || event.message.fault != Fault::Other)
                    && self.may_be_transient(Operation::Expand(id), event, known_error.as_ref())
            });
            let may_clear = is_being_released || may_be_transient;
            let persistent =
                !may_clear || self.assume_likely(Question::KeepsFailing(Kind::Pvc, name.into()));
            self.add_failure(Operation::Expand(id), symptom, persistent);
            // Simulate a running pod, which the filesystem resize needs once the error clears.
            consumers = vec![self.unknown_consumer()];
        } else if consumers.is_empty()
            && expansion.controller_expanded
            && (self.evidence.knows_consumers_of(claim) || self.evidence.is_volume_idle(claim))
        {
            // Nothing has failed. The filesystem resize is waiting for a pod to mount the volume.
            return id;
        } else {
            let has_unknown_consumer =
                consumers.is_empty() && self.assume_likely(Question::ClaimUsed(name.into()));
            let may_have_failed = !any_running
                || expansion.age_secs.is_none_or(|age| age > SLOW_CALL_SECS)
                || !self.observed.has_all_events(Kind::Pvc, &claim.meta.name);
            if has_unknown_consumer {
                consumers.push(self.unknown_consumer());
            } else if may_have_failed {
                self.add_possible_blocker(Operation::Expand(id), Kind::Pvc, name);
            }
        }
        if let Some(consumer) = consumers.first() {
            let pod = self.add_neighbor(consumer);
            self.mount(pod, name);
        }
        id
    }
}
