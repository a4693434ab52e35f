//! Builds hypotheses for a pod whose volume is attached to another node, and for a PV that cannot
//! be detached or deleted.

use super::objects::{assume, assumed};
use super::pod::unmounting_since;
use super::question::Question;
use super::{HypothesisBuilder, MAX_NEIGHBORS, PERSISTENT_ERROR_SECS, SLOW_CALL_SECS, Symptom};
use crate::evidence::{NodeHealth, PodLifecycle, infer_owner, may_finish};
use tsunagu_model::cluster::attach::MAX_WAIT_FOR_UNMOUNT;
use tsunagu_model::cluster::{Operation, PodId, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{
    Event, Kind, ObservedTime, Owner, Pod, Volume, VolumeStatus, non_empty,
};
use tsunagu_parser::unnamed::Unnamed;

/// A pod that is waiting for a volume that is attached to another node.
struct HeldVolume<'s> {
    pod: &'s Pod,
    volume: VolumeId,
    /// The node that the volume is attached to.
    node: String,
    /// The event that reports this, if any.
    event: Option<&'s Event>,
}

impl HeldVolume<'_> {
    /// Returns whether the event reports that another pod was using the volume. That pod may have
    /// stopped at any time since, so such an event does not show how long the detach has taken.
    fn was_in_use(&self) -> bool {
        self.event.is_some_and(|event| {
            matches!(
                event.message.kind,
                MessageKind::UsedByPods | MessageKind::UsedInOtherNamespaces
            )
        })
    }
}

impl HypothesisBuilder<'_> {
    /// Attaches a volume of `pod` to another node, and adds the pods that use it there.
    pub(super) fn add_volume_on_other_node(
        &mut self,
        pod: &Pod,
        id: PodId,
        volume: Option<&str>,
        event: Option<&Event>,
    ) {
        let evidence = self.evidence;
        let own_node = pod.node_name().unwrap_or_default();
        let (claim, volume) = self.add_referenced_volume(id, volume);
        assume(&mut self.volume(volume).modes, AccessMode::ReadWriteOnce);
        if self.add_alias_users(volume, own_node) {
            return;
        }
        let attached_node = evidence
            .attachment_to_other_node(&self.volume(volume).meta.name, own_node)
            .and_then(|attachment| non_empty(&attachment.node));

        let holder = self.find_holder(pod, &claim, attached_node, event);
        let node = match (attached_node, &holder) {
            (Some(node), _) => node.into(),
            (None, Some((holder, _)))
                if own_node.is_empty() || evidence.node_of(holder).0 != own_node =>
            {
                self.resolve_node(holder, Unnamed::OtherNode)
            }
            _ => {
                let pod_names = event.map(|event| event.message.pods()).unwrap_or_default();
                let mut nodes = pod_names
                    .iter()
                    .filter_map(|name| self.observed.pods.get(self.namespace, name)?.node_name());
                nodes
                    .find(|node| *node != own_node)
                    .unwrap_or(Unnamed::OtherNode.name())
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
            self.add_pending_detach(&held, None);
            return;
        };

        // An unnamed pod that waits for the pod of a Deployment is most often its next revision.
        if pod.meta.name.is_empty()
            && let Some(old) =
                infer_owner(holder.name()).filter(|owner| owner.kind == Kind::ReplicaSet)
            && let Some((deployment, _)) = old.name.rsplit_once('-')
        {
            let new = Owner::new(Kind::ReplicaSet, &format!("{deployment}-next"));
            assume(&mut self.pod(id).owner, Some(new));
        }

        let may_be_unreachable =
            state != PodLifecycle::Running || evidence.node_lost_evidence(&holder).is_some();
        let reachable =
            self.resolve_node_reachability(&held.node, Some(&holder), may_be_unreachable);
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
                other.node_name() == Some(&held.node)
                    && other.status.is_some()
                    && !other.is_finished()
            });
        for other in others.take(MAX_NEIGHBORS) {
            let other = self.add_neighbor(other);
            self.mount(other, &claim);
        }

        match state {
            PodLifecycle::Terminating if !reachable && holder.running != Some(false) => {
                let replacement_age = pod
                    .meta
                    .creation_timestamp
                    .max_age_secs()
                    .or(event.and_then(|event| event.first_seen.max_age_secs()));
                self.add_possible_out_of_service_taint(&holder, &held.node, replacement_age);
            }
            PodLifecycle::Terminating | PodLifecycle::Finished | PodLifecycle::Stopped
                if !finishes =>
            {
                self.add_pending_detach(&held, Some((&holder, holder_id)))
            }
            _ => {}
        }
    }

    /// Adds the pods on other nodes that use the disk of `volume` through another PV. Returns
    /// whether the input has any.
    fn add_alias_users(&mut self, volume: VolumeId, own_node: &str) -> bool {
        let (index, name) = (&self.evidence.index, self.volume(volume).meta.name.clone());
        for alias in index.aliases(&name).filter(|alias| alias.is_bound()) {
            let (namespace, claim) = alias.claim_ref().unwrap_or_default();
            let Some(claim) = self.observed.claims.get(namespace, claim) else {
                continue;
            };
            let users = index.consumers(namespace, claim.name());
            for pod in users.filter(|pod| !pod.is_finished()) {
                if self.alias_users.len() >= MAX_NEIGHBORS {
                    return true;
                }
                let Some(node) = pod.node_name().filter(|node| *node != own_node) else {
                    continue;
                };
                let id = self.add_volume(&alias.meta.name);
                self.add_node(node);
                if pod.phase_running && self.evidence.attachment(&name, node).is_none() {
                    self.attach(id, node);
                }
                self.alias_users.push((pod, claim));
            }
        }
        !self.alias_users.is_empty()
    }

    /// Returns the pod that last used the volume on the other node (the holder), and its state.
    ///
    /// The Multi-Attach message reports whether there was such a pod and may include its name, but
    /// the pod may have been deleted since the event. Returns `None` if there is no holder, or if
    /// this hypothesis assumes that it is gone.
    fn find_holder(
        &mut self,
        pod: &Pod,
        claim: &str,
        node: Option<&str>,
        event: Option<&Event>,
    ) -> Option<(Pod, PodLifecycle)> {
        let evidence = self.evidence;
        let observed = self.observed;
        let mut pod_names = event.map(|event| event.message.pods()).unwrap_or_default();
        // Ignore the waiting pod's own name. A StatefulSet reuses names, so looking it up would
        // find the waiting pod rather than the old one.
        pod_names.retain(|name| *name != pod.meta.name);

        if let Some((holder, state)) = self.confirmed_holder(pod, claim, node, &pod_names) {
            // The pod list includes the pod that used the volume, but no pod that is waiting for
            // it, so the event and the list may have been captured at different times.
            let no_pod_is_starting = pod.meta.name.is_empty()
                && observed.lists(Kind::Pod)
                && !observed.pods.iter().any(|other| {
                    other.status.is_some() && evidence.lifecycle(other) == PodLifecycle::Scheduled
                });
            let may_be_gone = state == PodLifecycle::Terminating && no_pod_is_starting;
            if may_be_gone && !self.assume_likely(Question::PodRuns(holder.name().into())) {
                return None;
            }
            return Some((holder, state));
        }

        let name = self.possible_holder(pod, node, event, &pod_names)?;
        if !self.assume_likely(Question::PodRuns(name.clone())) {
            return None;
        }
        let holder = self.pod_named(&name);
        Some((holder, PodLifecycle::Running))
    }

    /// Returns the holder and its state if the input confirms them, preferring a running pod.
    /// `pod_names` are the other pods that the Multi-Attach message names.
    fn confirmed_holder(
        &self,
        pod: &Pod,
        claim: &str,
        node: Option<&str>,
        pod_names: &[&str],
    ) -> Option<(Pod, PodLifecycle)> {
        let evidence = self.evidence;
        let observed = self.observed;
        let is_on_node = |other: &&Pod| {
            other
                .node_name()
                .zip(node)
                .is_none_or(|(other_node, node)| other_node == node)
        };
        let named_pods = pod_names
            .iter()
            .filter_map(|name| observed.pods.get(self.namespace, name));
        // The pod that the event names may have been replaced by its ReplicaSet.
        let replica_set = pod_names
            .iter()
            .filter(|name| observed.pods.get(self.namespace, name).is_none())
            .find_map(|name| infer_owner(name).filter(|owner| owner.kind == Kind::ReplicaSet));
        let replacement = replica_set.and_then(|replica_set| {
            observed.pods.iter().find(|other| {
                node.is_some()
                    && other.node_name() == node
                    && other.claims.is_none()
                    && infer_owner(other.name()).as_ref() == Some(&replica_set)
            })
        });
        let holder = named_pods
            .chain(evidence.consumer_on_other_node(pod, claim))
            .chain(replacement)
            .filter(is_on_node)
            .min_by_key(|other| evidence.lifecycle(other) != PodLifecycle::Running)?;
        let state = evidence.confirmed_lifecycle(holder)?;
        Some((holder.clone(), state))
    }

    /// Returns the name of a pod that may be the holder although the input does not confirm it, or
    /// a placeholder if the name is unknown.
    fn possible_holder(
        &self,
        pod: &Pod,
        node: Option<&str>,
        event: Option<&Event>,
        pod_names: &[&str],
    ) -> Option<String> {
        let evidence = self.evidence;
        let observed = self.observed;
        // If the input does not show which PVCs a pod on that node mounts, that pod may be the one
        // that uses the volume.
        let pod_with_unknown_claims = || {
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
        // The message may have been cut off in the middle of the pod's name.
        let may_be_truncated = |name: &str| {
            observed
                .pods
                .iter()
                .any(|other| other.meta.name.starts_with(name))
        };
        let name = match (event.map(|event| event.message.kind), pod_names.first()) {
            (Some(MessageKind::AttachedElsewhere), _) => None,
            (Some(MessageKind::UsedInOtherNamespaces), _) => Some(Unnamed::OtherPod.name()),
            (_, Some(name)) => {
                (!observed.would_list(Kind::Pod, name) || may_be_truncated(name)).then_some(*name)
            }
            (_, None) => pod_with_unknown_claims()
                .map(Pod::name)
                .or((!observed.lists(Kind::Pod)).then_some(Unnamed::OtherPod.name())),
        };
        name.map(str::to_owned)
    }

    /// Handles a volume that no pod on the other node needs anymore, or whose pod there is
    /// terminating. Decides from the elapsed time whether the detach is progressing or failing.
    fn add_pending_detach(&mut self, held: &HeldVolume<'_>, holder: Option<(&Pod, PodId)>) {
        let evidence = self.evidence;
        let volume_name = self.volume(held.volume).meta.name.clone();

        // The controller attaches the volume to the new node only after it has tried to detach it
        // from the old one. If it is still attached there long afterward, the detach is failing.
        let new_attachment = held
            .pod
            .node_name()
            .and_then(|own_node| evidence.attachment(&volume_name, own_node));
        if new_attachment.is_some_and(|attachment| {
            attachment.meta.creation_timestamp.min_age_secs > Some(PERSISTENT_ERROR_SECS)
        }) {
            self.add_persistent_failure(Operation::Detach(held.volume), Symptom::State);
        }

        let detach_requested_at = evidence
            .attachment(&volume_name, &held.node)
            .and_then(|attachment| attachment.meta.deletion_requested_at.as_ref())
            .map(|deleted| deleted.value);
        let may_be_unreachable = true;
        let holder_pod = holder.map(|(pod, _)| pod);
        if !self.resolve_node_reachability(&held.node, holder_pod, may_be_unreachable) {
            self.add_force_detach(held);
        } else if let Some(requested_at) = detach_requested_at
            && requested_at.min_age_secs <= Some(PERSISTENT_ERROR_SECS)
        {
            self.add_requested_detach(held.volume, requested_at);
        } else {
            self.add_unobserved_detach(held, holder, new_attachment.is_some());
        }
    }

    /// Handles a volume on an unreachable node, which the controller force detaches after a
    /// timeout.
    fn add_force_detach(&mut self, held: &HeldVolume<'_>) {
        let timeout_secs = MAX_WAIT_FOR_UNMOUNT.as_secs_ceil();
        let max_wait_secs = held
            .event
            .and_then(|event| event.last_seen.max_age_secs())
            .or(held.pod.meta.creation_timestamp.max_age_secs());
        // The controller's timer may have been running for as long as the pod has been waiting.
        self.hypothesis.head_start_secs += max_wait_secs.unwrap_or(timeout_secs).min(timeout_secs);
        let waited_secs = max_wait_secs.filter(|_| !held.was_in_use());
        if waited_secs.is_some_and(|secs| secs > timeout_secs + SLOW_CALL_SECS) {
            self.add_possible_failure(Operation::Detach(held.volume), Question::DetachFails);
        }
    }

    /// Handles a detach that was requested recently. The driver may just be slow.
    fn add_requested_detach(&mut self, volume: VolumeId, requested_at: ObservedTime) {
        let detach = &mut self.hypothesis.timings.detach;
        detach.typical = Millis::secs(SLOW_CALL_SECS);
        detach.latest = Millis::secs(SLOW_CALL_SECS);
        if requested_at
            .max_age_secs()
            .is_none_or(|age| age > SLOW_CALL_SECS)
        {
            self.add_possible_failure(Operation::Detach(volume), Question::DetachFails);
        }
    }

    /// Handles a volume on a reachable node when the input shows no recent detach request. If the
    /// volume should have been released by now, its unmount or its detach is failing.
    fn add_unobserved_detach(
        &mut self,
        held: &HeldVolume<'_>,
        holder: Option<(&Pod, PodId)>,
        attach_attempted: bool,
    ) {
        let evidence = self.evidence;
        let terminating =
            holder.filter(|(holder, _)| evidence.lifecycle(holder) == PodLifecycle::Terminating);
        let terminating_pod = terminating.map(|(pod, _)| pod);

        // `kubectl get` table output does not show whether a detach was requested. After
        // `expected_secs`, assume that it was; most drivers have also completed it by then.
        let expected_secs =
            terminating_pod.map_or(0, |pod| self.allow_grace_period(pod)) + self.release_secs();

        let holder_pod = holder.map(|(pod, _)| pod);
        let since = self.waiting_since(held, holder_pod, expected_secs);
        let waited_secs = since.min_age_secs.unwrap_or(0);
        let unmounting_secs = terminating_pod
            .and_then(|pod| unmounting_since(pod)?.min_age_secs)
            .unwrap_or(0);
        let overdue_secs = waited_secs
            .saturating_sub(expected_secs)
            .max(unmounting_secs.saturating_sub(self.release_secs()));

        // Choose the operation that may be failing, and how long to allow for it. An unmount times
        // out after two minutes, whereas some cloud disks take several minutes to detach.
        let (operation, timeout_secs, question) = match terminating {
            Some((pod, id)) => {
                // Assume that the containers have exited, so that only the unmount remains.
                self.pod(id).finished_at.get_or_insert_default();
                let question = Question::UnmountFails(pod.name().into());
                (Operation::Unmount(id), SLOW_CALL_SECS, question)
            }
            None => (
                Operation::Detach(held.volume),
                PERSISTENT_ERROR_SECS,
                Question::DetachFails,
            ),
        };

        // A long wait proves a failure only if the input shows that the old node is Ready, and the
        // state of the pod that used the volume there is not an assumption.
        let mut assumptions = self.hypothesis.assumptions.iter();
        let confirmed = evidence.node_health(&held.node) == NodeHealth::Ready
            && !assumptions.any(|(question, _)| matches!(question, Question::PodRuns(_)));
        let unmount_error = terminating_pod
            .and_then(|pod| evidence.latest_event(pod, &[MessageKind::UnmountFailed]));
        if let Some(event) = unmount_error {
            self.add_persistent_failure(operation, event.into());
        } else if confirmed && overdue_secs > 0 {
            // Without proof of a failure, the operation may only be slow, so explore both cases.
            let has_failed = overdue_secs > timeout_secs || attach_attempted;
            if has_failed || self.assume_likely(question) {
                self.add_persistent_failure(operation, Symptom::State);
            }
        } else if !confirmed || since.max_age_secs().is_none_or(|age| age > expected_secs) {
            self.add_possible_failure(operation, Question::DetachFails);
        }

        // The kubelet may still have to unmount the volume and update the node status.
        if terminating.is_none() {
            let timings = &mut self.hypothesis.timings;
            timings.detach.latest += timings.unmount.latest + timings.node_status_update.latest;
        }
    }

    /// Estimates when the wait for the volume began. `expected_secs` is how long the holder
    /// normally takes to stop and release the volume.
    fn waiting_since(
        &self,
        held: &HeldVolume<'_>,
        holder: Option<&Pod>,
        expected_secs: u64,
    ) -> ObservedTime {
        let evidence = self.evidence;
        let deleted_at = holder
            .filter(|holder| evidence.lifecycle(holder) == PodLifecycle::Terminating)
            .and_then(|holder| Some(holder.meta.deletion_requested_at.as_ref()?.value));
        let first_error_at = evidence
            .events_of(held.pod)
            .filter(|event| {
                event.message.kind == MessageKind::AttachedElsewhere
                    || evidence.is_in_use_elsewhere(event)
            })
            .map(|event| event.first_seen)
            .max_by_key(|first| first.min_age_secs);
        let killed_at = holder
            .and_then(|holder| evidence.latest_event(holder, &[MessageKind::Killing]))
            .map(|event| event.last_seen);
        let created_at = Some(held.pod.meta.creation_timestamp)
            .filter(|created| !held.was_in_use() || created.min_age_secs <= Some(expected_secs));
        // Use the first of these times that the input shows.
        [deleted_at, first_error_at, killed_at, created_at]
            .into_iter()
            .flatten()
            .find(|since| since.min_age_secs.is_some())
            .unwrap_or_default()
    }

    /// Adds the PV that is being diagnosed, which cannot be detached or deleted.
    pub(super) fn add_blocked_volume(&mut self, volume: &Volume) -> VolumeId {
        let name = &volume.meta.name;
        let id = self.add_volume(name);
        if let Some(stale) = self.evidence.stale_attachment(volume) {
            self.hypothesis
                .cluster
                .attachments
                .retain(|attachment| attachment.name == stale.meta.name);
            self.add_persistent_failure(Operation::Detach(id), Symptom::State);
        } else if let Some(event) = self
            .evidence
            .latest_event(volume, &[MessageKind::DeleteFailed])
        {
            let released = self.volume(id);
            assume(&mut released.status, VolumeStatus::Released);
            if released.claim.is_none() {
                // The format is `namespace/name`, and the namespace is unknown.
                released.claim = assumed(format!("/{}", Unnamed::Claim.name()));
            }
            released.meta.deletion_requested_at = assumed(ObservedTime::default());
            match event.message.get("node") {
                Some(node) => {
                    self.attach(id, node).meta.line = event.lines.0;
                    self.add_possible_failure(Operation::Detach(id), Question::DetachFails);
                }
                None => self.add_error(Operation::FinalizeVolume(id), event),
            }
        } else {
            let claim_ref = volume.claim_ref();
            let claim_deleted = claim_ref.is_some_and(|(namespace, claim)| {
                !volume.is_bound()
                    || (self.observed.claims.get(namespace, claim).is_none()
                        && (self.observed.lacks_claim(namespace, claim)
                            || !self.assume_likely(Question::ClaimExists(claim.into()))))
            });
            if claim_deleted {
                assume(&mut self.volume(id).status, VolumeStatus::Released);
            }
            let overdue = volume
                .meta
                .deletion_requested_at
                .as_ref()
                .is_some_and(|since| since.value.min_age_secs > Some(PERSISTENT_ERROR_SECS));
            if claim_deleted || claim_ref.is_none() {
                let persistent =
                    overdue || self.assume_likely(Question::Blocked(Kind::Pv, name.clone()));
                self.add_failure(Operation::FinalizeVolume(id), Symptom::State, persistent);
            }
        }
        id
    }
}
