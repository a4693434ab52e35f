//! Builds hypotheses for a volume that is attached to the wrong node: which node it is, and which
//! pod uses it there.

use super::objects::{assume, assumed, observed_or_default};
use super::question::Question;
use super::{HypothesisBuilder, MAX_NEIGHBORS, Symptom};
use crate::evidence::{NodeHealth, PodLifecycle, may_finish, owner};
use tsunagu_kubectl::message::{Fault, MessageKind};
use tsunagu_kubectl::observed::{
    AccessModeList, Event, Kind, Pod, Volume, VolumeStatus, When, non_empty,
};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::attach::MAX_WAIT_FOR_UNMOUNT;
use tsunagu_model::cluster::{Operation, PodId, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;

/// A pod that is waiting for a volume that is attached to another node.
struct HeldVolume<'s> {
    pod: &'s Pod,
    volume: VolumeId,
    /// The node that the volume is attached to.
    node: String,
    /// The event that reports this, if any.
    event: Option<&'s Event>,
}

impl HypothesisBuilder<'_> {
    pub(super) fn held_by_other_node(
        &mut self,
        pod: &Pod,
        id: PodId,
        volume: Option<&str>,
        event: Option<&Event>,
    ) {
        let evidence = self.evidence;
        let own_node = pod.node_name().unwrap_or_default();
        let (claim, volume) = self.referenced_volume(id, volume);
        assume(
            &mut self.volume(volume).modes,
            AccessModeList::of([AccessMode::ReadWriteOnce]),
        );
        let attached = evidence
            .attached_elsewhere(&self.volume(volume).meta.name, own_node)
            .and_then(|attachment| non_empty(&attachment.node));
        let holder = self.holder(pod, &claim, attached, event);
        let node = match (attached, &holder) {
            (Some(node), _) => node.into(),
            (None, Some((holder, _)))
                if own_node.is_empty() || evidence.node_of(holder).0 != own_node =>
            {
                self.resolve_node(holder, placeholder::OTHER_NODE)
            }
            _ => {
                let named = event.map(|event| event.message.pods()).unwrap_or_default();
                let mut nodes = named
                    .iter()
                    .filter_map(|name| self.observed.pods.get(self.namespace, name)?.node_name());
                nodes
                    .find(|node| *node != own_node)
                    .unwrap_or(placeholder::OTHER_NODE)
                    .into()
            }
        };
        self.attach(volume, &node);
        let held = HeldVolume {
            pod,
            volume,
            node,
            event,
        };
        let Some((holder, mut state)) = holder else {
            return self.released(&held, None);
        };
        let in_doubt =
            state != PodLifecycle::Running || evidence.node_lost_evidence(&holder).is_some();
        let reachable = self.node_reachable(&held.node, Some(&holder), in_doubt);
        let finishes = reachable
            && state == PodLifecycle::Running
            && may_finish(&holder)
            && self.assume_unlikely(Question::PodFinishes(holder.name().into()));
        if finishes {
            state = PodLifecycle::Finished;
        }
        let holder_id = self.add_pod(&holder, state, &held.node);
        self.mount(holder_id, &claim);
        let others = evidence
            .index
            .consumers(self.namespace, &claim)
            .filter(|other| {
                other.node_name() == Some(&held.node) && other.status.is_some() && !other.finished()
            });
        for other in others.take(MAX_NEIGHBORS) {
            let other = self.add_neighbor(other);
            self.mount(other, &claim);
        }
        match state {
            PodLifecycle::Terminating if !reachable && holder.running != Some(false) => {
                let replaced = pod
                    .meta
                    .creation_timestamp
                    .max_age()
                    .or(event.and_then(|event| event.first_seen.max_age()));
                self.maybe_out_of_service(&holder, &held.node, replaced);
            }
            PodLifecycle::Terminating | PodLifecycle::Finished | PodLifecycle::Stopped
                if !finishes =>
            {
                self.released(&held, Some((&holder, holder_id)))
            }
            _ => {}
        }
    }

    /// Returns the pod that uses the volume on the other node, or used it last. Each variant of the
    /// Multi-Attach message implies something different about that pod, and all of them describe
    /// the past.
    fn holder(
        &mut self,
        pod: &Pod,
        claim: &str,
        node: Option<&str>,
        event: Option<&Event>,
    ) -> Option<(Pod, PodLifecycle)> {
        let (evidence, observed) = (self.evidence, self.observed);
        let mut named = event.map(|event| event.message.pods()).unwrap_or_default();
        // The replacement pod of a StatefulSet has the same name as the old one.
        named.retain(|name| *name != pod.meta.name);
        let on_that_node = |other: &&Pod| {
            other
                .node_name()
                .zip(node)
                .is_none_or(|(other_node, node)| other_node == node)
        };
        let known = named
            .iter()
            .filter_map(|name| observed.pods.get(self.namespace, name));
        // The pod that the event names may have been replaced by its ReplicaSet.
        let set = named
            .iter()
            .filter(|name| observed.pods.get(self.namespace, name).is_none())
            .find_map(|name| owner(name).filter(|set| set.kind == Kind::ReplicaSet));
        let successor = set.and_then(|set| {
            observed.pods.iter().find(|other| {
                node.is_some()
                    && other.node_name() == node
                    && other.claims.is_none()
                    && owner(other.name()).as_ref() == Some(&set)
            })
        });
        let known = known
            .chain(evidence.consumer_on_other_node(pod, claim))
            .chain(successor)
            .filter(on_that_node);
        let known = known.min_by_key(|other| evidence.lifecycle(other) != PodLifecycle::Running);
        if let Some((holder, state)) =
            known.and_then(|holder| Some((holder, evidence.confirmed_lifecycle(holder)?)))
        {
            // The pod list has the holder but no starting pod, so the event may be from another
            // time.
            let no_pod_is_starting = pod.meta.name.is_empty()
                && observed.lists(Kind::Pod)
                && !observed.pods.iter().any(|other| {
                    other.status.is_some() && evidence.lifecycle(other) == PodLifecycle::Scheduled
                });
            let stays = state != PodLifecycle::Terminating
                || !no_pod_is_starting
                || self.assume_likely(Question::PodRuns(holder.name().into()));
            return stays.then(|| (holder.clone(), state));
        }
        // A pod on that node whose PVCs are unknown may be the holder.
        let unchecked = || {
            observed.pods.iter().find(|other| {
                other.claims.is_none()
                    && node.is_some()
                    && other.node_name() == node
                    && other.meta.name != pod.meta.name
                    && matches!(
                        evidence.lifecycle(other),
                        PodLifecycle::Running | PodLifecycle::Terminating
                    )
            })
        };
        let is_truncated = |name: &str| {
            observed
                .pods
                .iter()
                .any(|other| other.meta.name.starts_with(name))
        };
        let name = match (event.map(|event| event.message.kind), named.first()) {
            (Some(MessageKind::AttachedElsewhere), _) => None,
            (Some(MessageKind::UsedByOthers), _) => Some(placeholder::OTHER_POD),
            (_, Some(name)) => {
                (!observed.would_list(Kind::Pod, name) || is_truncated(name)).then_some(*name)
            }
            (_, None) => unchecked()
                .map(Pod::name)
                .or((!observed.lists(Kind::Pod)).then_some(placeholder::OTHER_POD)),
        }?;
        self.assume_likely(Question::PodRuns(name.into())).then(|| {
            (
                observed_or_default(&observed.pods, self.namespace, name),
                PodLifecycle::Running,
            )
        })
    }

    /// Handles a volume that no pod on the other node needs any more, or soon will not. The elapsed
    /// time shows whether the detach is progressing.
    fn released(&mut self, held: &HeldVolume<'_>, holder: Option<(&Pod, PodId)>) {
        let &HeldVolume {
            pod, volume, event, ..
        } = held;
        let key = (self.volume(volume).meta.name.clone(), held.node.clone());
        let watched = self.observed.released.get(&key).copied();
        // The pod that the event names was deleted at some point since, possibly just now.
        let was_in_use = event.is_some_and(|event| {
            matches!(
                event.message.kind,
                MessageKind::UsedByPods | MessageKind::UsedByOthers
            )
        });
        // The controller attempts to attach to the new node only after a detach from the old node
        // has failed.
        let tried = pod
            .node_name()
            .and_then(|own_node| self.evidence.attachment(&key.0, own_node));
        if tried.is_some_and(|attachment| {
            attachment.meta.creation_timestamp.min_age_secs > Some(super::PERSISTENT_ERROR_SECS)
        }) {
            self.fails(Operation::Detach(volume), Symptom::State);
        }
        if !self.node_reachable(&held.node, holder.map(|(pod, _)| pod), true) {
            let since = event
                .and_then(|event| event.last_seen.max_age())
                .or(pod.meta.creation_timestamp.max_age());
            let forced = MAX_WAIT_FOR_UNMOUNT.as_secs_ceil();
            if watched.is_none() {
                self.hypothesis.head_start += since.unwrap_or(forced).min(forced);
            }
            let since = watched.map_or(since.filter(|_| !was_in_use), |when| when.min_age_secs);
            if since.is_some_and(|since| since > forced + super::SLOW_CALL_SECS) {
                self.may_fail(Operation::Detach(volume), Question::DetachFails);
            }
            return;
        }
        let terminating = holder
            .filter(|(holder, _)| self.evidence.lifecycle(holder) == PodLifecycle::Terminating);
        // The detach has been requested, but the driver may be slow.
        let detaching = self
            .evidence
            .attachment(&key.0, &key.1)
            .and_then(|attachment| Some(attachment.meta.deleted.as_ref()?.value));
        if let Some(requested) = detaching
            .filter(|requested| requested.min_age_secs <= Some(super::PERSISTENT_ERROR_SECS))
        {
            let detach = &mut self.hypothesis.timings.detach;
            (detach.typical, detach.latest) = (
                Millis::secs(super::SLOW_CALL_SECS),
                Millis::secs(super::SLOW_CALL_SECS),
            );
            if requested
                .max_age()
                .is_none_or(|max_age| max_age > super::SLOW_CALL_SECS)
            {
                self.may_fail(Operation::Detach(volume), Question::DetachFails);
            }
            return;
        }
        // A table does not show whether the detach was requested. After this long it has been, and
        // most drivers have finished.
        let limit =
            terminating.map_or(0, |(holder, _)| self.grace_period(holder)) + self.release_secs();
        let unwanted = |event: &&Event| {
            event.message.kind == MessageKind::AttachedElsewhere
                || event.message.fault == Fault::HeldElsewhere
        };
        let timestamps = [
            terminating.and_then(|(holder, _)| Some(holder.meta.deleted.as_ref()?.value)),
            watched,
            self.evidence
                .events_of(pod)
                .filter(unwanted)
                .map(|event| event.first_seen)
                .max_by_key(|first| first.min_age_secs),
            holder
                .and_then(|(holder, _)| self.evidence.latest_event(holder, &[MessageKind::Killing]))
                .map(|event| event.last_seen),
            Some(pod.meta.creation_timestamp)
                .filter(|created| !was_in_use || created.min_age_secs <= Some(limit)),
        ];
        let since = timestamps
            .into_iter()
            .flatten()
            .find(|since| since.min_age_secs.is_some())
            .unwrap_or_default();
        let unmounting =
            terminating.and_then(|(holder, _)| super::pod::unmounting_since(holder)?.min_age_secs);
        let overdue = since
            .min_age_secs
            .unwrap_or(0)
            .saturating_sub(limit)
            .max(unmounting.unwrap_or(0).saturating_sub(self.release_secs()));
        // An unmount times out after two minutes, whereas some cloud disks take several to detach.
        let (timeout, question) = match terminating {
            Some((holder, _)) => (
                super::SLOW_CALL_SECS,
                Question::UnmountFails(holder.name().into()),
            ),
            None => (super::PERSISTENT_ERROR_SECS, Question::DetachFails),
        };
        let operation =
            terminating.map_or(Operation::Detach(volume), |(_, id)| Operation::Unmount(id));
        if let Some((_, id)) = terminating {
            self.pod(id).finished_at.get_or_insert_default();
        }
        // Elapsed time is evidence only if both the node and the pod are in the input.
        let confirmed = self.evidence.node_health(&held.node) == NodeHealth::Ready
            && !self
                .hypothesis
                .assumed
                .iter()
                .any(|(question, _)| matches!(question, Question::PodRuns(_)));
        if let Some(event) = terminating.and_then(|(holder, _)| {
            self.evidence
                .latest_event(holder, &[MessageKind::UnmountFailed])
        }) {
            self.fails(operation, event.into());
        } else if confirmed && overdue > 0 {
            if overdue > timeout || tried.is_some() || self.assume_likely(question) {
                self.fails(operation, Symptom::State);
            }
        } else if !confirmed || since.max_age().is_none_or(|max_age| max_age > limit) {
            self.may_fail(operation, Question::DetachFails);
        }
        // The kubelet may still have to unmount the volume and update the node status.
        if terminating.is_none() {
            let timings = &mut self.hypothesis.timings;
            timings.detach.latest += timings.unmount.latest + timings.node_status_update.latest;
        }
    }

    /// Adds a PV that is stuck in deletion or stuck attached to a node.
    pub(super) fn blocked_volume(&mut self, volume: &Volume) -> VolumeId {
        let name = &volume.meta.name;
        let id = self.add_volume(name);
        if let Some(stale) = self.evidence.stale_attachment(volume) {
            self.hypothesis
                .cluster
                .attachments
                .retain(|attachment| attachment.name == stale.meta.name);
            self.fails(Operation::Detach(id), Symptom::State);
        } else if let Some(event) = self
            .evidence
            .latest_event(volume, &[MessageKind::DeleteFailed])
        {
            let found = self.volume(id);
            assume(&mut found.status, VolumeStatus::Released);
            found.claim = found
                .claim
                .take()
                .or(assumed(format!("/{}", placeholder::CLAIM)));
            found.meta.deleted = assumed(When::default());
            match event.message.get("node") {
                Some(node) => {
                    self.attach(id, node).meta.line = event.lines.0;
                    self.may_fail(Operation::Detach(id), Question::DetachFails);
                }
                None => self.error(Operation::FinalizeVolume(id), event),
            }
        } else {
            let owner = volume.claim_ref();
            let gone = owner.is_some_and(|(namespace, claim)| {
                self.observed.claims.get(namespace, claim).is_none()
                    && (self.observed.lacks_claim(namespace, claim)
                        || !self.assume_likely(Question::ClaimExists(claim.into())))
            });
            if gone {
                assume(&mut self.volume(id).status, VolumeStatus::Released);
            }
            let overdue =
                volume.meta.deleted.as_ref().is_some_and(|since| {
                    since.value.min_age_secs > Some(super::PERSISTENT_ERROR_SECS)
                });
            if gone || owner.is_none() {
                let persistent =
                    overdue || self.assume_likely(Question::Blocked(Kind::Pv, name.clone()));
                self.failure(Operation::FinalizeVolume(id), Symptom::State, persistent);
            }
        }
        id
    }
}
