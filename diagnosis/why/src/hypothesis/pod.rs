//! Builds hypotheses for a scheduled pod that does not start, does not terminate, or is on a node
//! that may be down.

use super::objects::{assume, assumed};
use super::question::Question;
use super::{HypothesisBuilder, MAX_NEIGHBORS, SLOW_CALL_SECS, Symptom};
use crate::evidence::{NodeHealth, PodLifecycle};
use std::cmp;
use tsunagu_model::cluster::{Operation, PodId};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use tsunagu_parser::message::{Fault, Message, MessageKind};
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Event, Fact, Kind, NodeStatus, NodeTaint, OUT_OF_SERVICE, Observation,
    ObservedEffect, ObservedTime, Pod, PodStatus, is_multi_node, lines, non_empty, text,
};
use tsunagu_parser::unnamed::Unnamed;

/// The number of seconds after which a pod that has not started is considered slow. Includes the
/// image pull.
const SLOW_START_SECS: u64 = 60;
/// The longest termination grace period that is simulated. A longer one could outlast the
/// simulation, which covers 24 hours, so the outcome for such a pod is reported as unknown.
const MAX_GRACE_PERIOD: Millis = Millis::hours(12);

impl HypothesisBuilder<'_> {
    /// Adds a pod that is being diagnosed, and the objects and failures that may be blocking it.
    pub(super) fn add_blocked_pod(&mut self, pod: &Pod) -> PodId {
        let state = self.evidence.lifecycle(pod);
        if state == PodLifecycle::Unscheduled {
            return self.add_unscheduled_pod(pod);
        }
        let node = self.resolve_node(pod, Unnamed::Node);
        let id = self.add_pod(pod, state, &node);
        if state == PodLifecycle::Terminating
            && pod.running == Some(false)
            && pod.meta.foreign_finalizers().is_some()
        {
            self.add_finalizer_failure(Operation::FinalizePod(id), pod);
            return id;
        }

        let may_be_unreachable = state == PodLifecycle::Terminating
            || (state == PodLifecycle::Running && self.evidence.node_lost_evidence(pod).is_some());
        if !self.resolve_node_reachability(&node, Some(pod), may_be_unreachable) {
            // If the owner is unknown, assume a controller, because most pods with a PVC have one.
            if self.pod(id).owner.is_none() {
                self.assume_controller(id);
            }
            if pod.claims.is_none() {
                self.add_referenced_volume(id, None);
            }
            self.add_possible_out_of_service_taint(pod, &node, None);
            return id;
        }

        match (state, self.add_node(&node)) {
            (PodLifecycle::Scheduled, Some(node)) => self.handle_starting_pod(pod, id, node),
            (PodLifecycle::Terminating, _) => self.handle_terminating_pod(pod, id),
            (PodLifecycle::Failing, _) => self.add_container_failure(pod, id),
            _ => {}
        }
        id
    }

    /// Returns the name of a pod's node, or that of `role` if it is unknown. If the node is only
    /// inferred, records that the user should verify it.
    pub(super) fn resolve_node(&mut self, pod: &Pod, role: Unnamed) -> String {
        let (node, _) = self.evidence.node_of(pod);
        if pod.node_name().is_none() && !node.is_empty() {
            self.hypothesis.inferred = Some(Question::PodOnNode(pod.name().into(), node.clone()));
        }
        role.unless_named(&node).into()
    }

    /// Returns whether the node `name`, on which `pod` runs, is reachable in this hypothesis. If
    /// the input does not show its health, it is assumed to be reachable, unless
    /// `may_be_unreachable` is set. In that case there is one hypothesis for each answer.
    pub(super) fn resolve_node_reachability(
        &mut self,
        name: &str,
        pod: Option<&Pod>,
        may_be_unreachable: bool,
    ) -> bool {
        let Some(id) = self.add_node(name) else {
            // The node was deleted, so the garbage collection of its pods may already be due.
            let gc_delay = self.hypothesis.timings.orphaned_pod_gc.earliest;
            self.hypothesis.head_start_secs += gc_delay.as_secs_ceil();
            return false;
        };
        let node_lost_lines = pod.and_then(|pod| self.evidence.node_lost_evidence(pod));
        let pod_implies_not_ready =
            pod.is_some_and(|pod| matches!(self.evidence.node_of(pod), (_, NodeHealth::NotReady)));
        let reachable = match self.evidence.node_health(name) {
            NodeHealth::Unknown if pod_implies_not_ready => false,
            NodeHealth::Unknown if may_be_unreachable => {
                let is_likely_reachable = node_lost_lines.is_none();
                self.branch(Question::NodeReachable(name.into()), is_likely_reachable)
            }
            NodeHealth::Unknown => true,
            health => health == NodeHealth::Ready,
        };
        if !reachable {
            let node = self.node(id);
            // Replace the Ready status only if it was assumed, in which case its line number is 0.
            if node.status.as_ref().is_some_and(|status| status.line == 0) && node.is_ready() {
                let (line, _) = node_lost_lines.unwrap_or_default();
                node.status = Some(Fact::new(NodeStatus::NOT_READY, line));
            }
            // If it is unknown when the node became NotReady, assume that it just did, so that its
            // pods are not treated as already evicted.
            node.last_transition.min_age_secs.get_or_insert(0);
        }
        reachable
    }

    /// Adds a hypothesis in which the node has the out-of-service taint, if the input does not show
    /// its taints (`kubectl get nodes` omits them). This applies only if the pod was deleted before
    /// its toleration expired, or if the node's reachability is itself an assumption.
    ///
    /// `replacement_age` is the age of the pod's replacement in seconds.
    pub(super) fn add_possible_out_of_service_taint(
        &mut self,
        pod: &Pod,
        node: &str,
        replacement_age: Option<u64>,
    ) {
        let Some(id) = self.add_node(node) else {
            return;
        };
        let is_reachability_assumed = self
            .hypothesis
            .answer_to(&Question::NodeReachable(node.into()))
            .is_some();
        let may_be_tainted = self.node(id).taints.is_none()
            && (self.evidence.was_deleted_early(pod, replacement_age) || is_reachability_assumed);
        if may_be_tainted && self.assume_unlikely(Question::OutOfService(node.into())) {
            let taint = NodeTaint {
                key: OUT_OF_SERVICE.into(),
                value: String::new(),
                effect: ObservedEffect::NoExecute,
            };
            self.node(id).taints = Some(Vec::from_iter(assumed(taint)));
        }
    }

    /// Handles a Terminating pod on a reachable node, whose unmount may be failing.
    fn handle_terminating_pod(&mut self, pod: &Pod, id: PodId) {
        let deletion_age = pod.meta.max_deletion_age_secs();
        let max_termination_secs = self.allow_grace_period(pod) + self.release_secs();
        let may_be_overdue = deletion_age.is_none_or(|age| age > max_termination_secs);
        let unmount_start = unmounting_since(pod);
        // Ages in a manifest are measured from the latest timestamp in the input. That may be this
        // pod's own, so the unmount may have started much earlier than it appears.
        let is_unmount_age_uncertain =
            unmount_start.is_some_and(|since| since.max_age_secs() != since.min_age_secs);
        if let Some(event) = self
            .evidence
            .latest_event(pod, &[MessageKind::UnmountFailed])
        {
            self.add_persistent_failure(Operation::Unmount(id), event.into());
        } else if let Some(since) = unmount_start
            && since.min_age_secs > Some(self.hypothesis.timings.unmount.latest.as_secs_ceil())
        {
            if since.min_age_secs > Some(self.release_secs() + SLOW_CALL_SECS)
                || self.assume_likely(Question::UnmountFails(pod.name().into()))
            {
                self.add_persistent_failure(Operation::Unmount(id), Symptom::State);
            }
        } else if may_be_overdue || is_unmount_age_uncertain {
            self.add_possible_blocker(Operation::Unmount(id), Kind::Pod, pod.name());
        }
    }

    /// Extends the simulated time for containers to stop so that it covers the pod's termination
    /// grace period. Returns that time in seconds.
    pub(super) fn allow_grace_period(&mut self, pod: &Pod) -> u64 {
        let grace = Millis::secs(pod.constraints.grace_period_seconds.into());
        if grace > MAX_GRACE_PERIOD {
            self.hypothesis.unexplored = Some(Question::PodRuns(pod.name().into()));
        }
        let stop = &mut self.hypothesis.timings.container_stop.latest;
        *stop = (*stop).max(grace.min(MAX_GRACE_PERIOD));
        stop.as_secs_ceil()
    }

    /// Returns the seconds from the exit of a pod's last container until its node reports the
    /// volume as no longer in use.
    pub(super) fn release_secs(&self) -> u64 {
        (self.hypothesis.timings.unmount.latest + self.hypothesis.timings.node_status_update.latest)
            .as_secs_ceil()
    }

    /// Handles a pod whose containers fail for a reason other than its volumes.
    fn add_container_failure(&mut self, pod: &Pod, id: PodId) {
        let image_event = || {
            self.evidence
                .latest_event_matching(pod, |event| event.message.get("image").is_some())
        };
        // A container in a crash loop has started, so older image and configuration errors no
        // longer apply.
        let has_started = pod.status.value().is_some_and(PodStatus::is_crash_loop);
        let event = self
            .evidence
            .latest_event(pod, &[MessageKind::ConfigMissing])
            .or_else(image_event)
            .filter(|_| !has_started);
        self.assume_attached(id);
        self.add_persistent_failure(
            Operation::Start(id),
            event.map_or(Symptom::State, Symptom::from),
        );
    }

    /// Attaches the volumes of a pod to its node, unless they already have an attachment.
    fn assume_attached(&mut self, id: PodId) {
        let node = self.pod(id).node_name().unwrap_or_default().to_owned();
        for volume in self.add_volumes_of(id) {
            let cluster = &self.hypothesis.cluster;
            let name = cluster.volumes[volume.index()].meta.name.as_str();
            if !cluster
                .attachments
                .iter()
                .any(|attachment| text(&attachment.volume) == Some(name))
            {
                self.attach(volume, &node);
            }
        }
    }

    /// Handles a pod that is scheduled to a reachable node but has not started.
    fn handle_starting_pod(&mut self, pod: &Pod, id: PodId, node: NodeId) {
        let mut errors = self.evidence.volume_errors(pod);
        errors.truncate(MAX_NEIGHBORS);
        // Handle attach errors first, because a mount error assumes that the volume is attached. A
        // missing Secret comes last, so that it does not hide a storage error.
        errors.sort_by_key(|event| {
            (
                matches!(
                    event.message.kind,
                    MessageKind::MountFailed | MessageKind::ConfigMissing
                ),
                event.message.missing_object().is_some(),
            )
        });
        for event in &errors {
            self.handle_volume_error(pod, id, node, event);
        }
        let has_attachment_error = self.add_attachment_errors(pod, id, node, &errors);
        if errors.is_empty() && !has_attachment_error {
            self.handle_no_volume_errors(pod, id, node);
        }
    }

    /// Adds the errors that VolumeAttachments show for the volumes that no event in `reported`
    /// mentions. Returns whether there were any.
    fn add_attachment_errors(
        &mut self,
        pod: &Pod,
        id: PodId,
        node: NodeId,
        reported: &[&Event],
    ) -> bool {
        let evidence = self.evidence;
        let mut found_error = false;
        let Some(node_name) = pod.node_name() else {
            return false;
        };
        for claim in evidence.claims_of(pod) {
            let Some(name) = non_empty(&claim.volume) else {
                continue;
            };
            let is_reported = reported.iter().any(|event| {
                event
                    .message
                    .get("volume")
                    .is_none_or(|volume| volume == name)
            });
            if is_reported {
                continue;
            }
            let volume = evidence.index.volume_of(claim);
            let shared = is_multi_node(volume.map_or(&claim.modes, |volume| &volume.modes));
            match evidence.attachment(name, node_name) {
                None if !shared && evidence.attachment_to_other_node(name, node_name).is_some() => {
                    self.add_volume_on_other_node(pod, id, Some(name), None)
                }
                Some(attachment) if let Some(error) = &attachment.attach_error => {
                    let event = Event {
                        message: Message::parse(&error.value),
                        lines: lines(&attachment.attach_error),
                        first_seen: attachment.meta.creation_timestamp,
                        ..Event::default()
                    };
                    let (_, volume) = self.add_referenced_volume(id, Some(name));
                    self.add_error(Operation::Attach(volume, node), &event);
                }
                _ => continue,
            }
            found_error = true;
        }
        found_error
    }

    /// Adds the state that a volume error of a starting pod implies.
    fn handle_volume_error(&mut self, pod: &Pod, id: PodId, node: NodeId, event: &Event) {
        let message = &event.message;
        let node_name = self.node(node).meta.name.clone();
        self.cite(Kind::Pod, pod.name(), message, event.lines);
        let volume = message.get("volume");
        let exclusive = self
            .observed
            .volumes
            .get("", volume.unwrap_or_default())
            .is_some_and(|pv| pv.modes.is_some() && !is_multi_node(&pv.modes));
        let may_conflict = message.kind == MessageKind::AttachFailed
            && (self.evidence.is_in_use_elsewhere(event)
                || (exclusive && pod.node_name().is_some()));
        let other_attachment = self
            .evidence
            .attachment_to_other_node(volume.unwrap_or_default(), &node_name);
        let is_multi_attach =
            message.kind.is_multi_attach() || (may_conflict && other_attachment.is_some());

        match (message.kind, message.fault) {
            _ if is_multi_attach => self.add_volume_on_other_node(pod, id, volume, Some(event)),
            (MessageKind::ConfigMissing, _) => self.add_container_failure(pod, id),
            (_, Fault::ClaimUnbound) if let Some(claim) = message.get("claim") => {
                self.mount(id, claim);
                if self.observed.claims.get(self.namespace, claim).is_none() {
                    self.add_pending_claim(claim, Some(VolumeBindingMode::WaitForFirstConsumer));
                }
                self.handle_no_volume_errors(pod, id, node);
            }
            (_, Fault::ReadWriteOncePodInUse) => {
                self.add_single_pod_claim(pod, id);
                self.assume_attached(id);
            }
            (_, Fault::WrongTopology) => {
                let (_, volume) = self.add_referenced_volume(id, volume);
                self.add_node(Unnamed::OtherNode.name());
                self.pin_to_node(volume, Unnamed::OtherNode.name());
            }
            (_, Fault::AttachmentDeleted) => {
                let (_, volume) = self.add_referenced_volume(id, volume);
                self.attach(volume, &node_name).meta.deletion_requested_at =
                    assumed(ObservedTime::default());
                self.add_error(Operation::Detach(volume), event);
            }
            (MessageKind::AttachFailed, _) => {
                let (_, volume) = self.add_referenced_volume(id, volume);
                self.attach(volume, &node_name).attached = assumed(false);
                self.add_error(Operation::Attach(volume, node), event);
            }
            _ => {
                self.assume_attached(id);
                self.add_error(Operation::Mount(id), event);
            }
        }
    }

    /// Handles a starting pod for which no event reports a volume error.
    fn handle_no_volume_errors(&mut self, pod: &Pod, id: PodId, node: NodeId) {
        let evidence = self.evidence;
        let scheduled = evidence.latest_event(pod, &[MessageKind::Scheduled]);
        let claims = evidence.claims_of(pod);
        // The scheduler does not bind a pod until its PVCs are bound, so ignore a Pending status if
        // the pod has a `Scheduled` event.
        for claim in &claims {
            if scheduled.is_none() && claim.status.is(ClaimStatus::Pending) {
                self.add_pending_claim(claim.name(), Some(VolumeBindingMode::WaitForFirstConsumer));
            }
        }

        let mount_event = evidence.mount_evidence(pod);
        if let Some(event) = mount_event
            && event.message.kind == MessageKind::SandboxFailed
        {
            self.assume_attached(id);
            self.add_error(Operation::Start(id), event);
        } else if mount_event.is_none()
            && let Some(event) = evidence.latest_event(pod, &[MessageKind::ChangingOwnership])
        {
            self.assume_attached(id);
            // The kubelet emits an event every minute while it applies `fsGroup` ownership to a
            // volume. If the last event is old, the mount may have stalled.
            let stalled = event.is_outdated()
                && self.assume_unlikely(Question::Blocked(Kind::Pod, pod.name().into()));
            let symptom = if stalled {
                Symptom::Unobserved
            } else {
                event.into()
            };
            self.add_failure(Operation::Mount(id), symptom, stalled);
        } else {
            self.add_unexplained_wait(pod, id, node);
        }
    }

    /// Handles a starting pod whose events do not show what it is waiting for. It may be slow,
    /// waiting for a volume on another node, or blocked by something that the input does not show.
    fn add_unexplained_wait(&mut self, pod: &Pod, id: PodId, node: NodeId) {
        let evidence = self.evidence;
        let node_name = self.node(node).meta.name.clone();
        let scheduled = evidence.latest_event(pod, &[MessageKind::Scheduled]);
        let claims = evidence.claims_of(pod);
        let attachments: Vec<_> = claims
            .iter()
            .filter_map(|claim| evidence.attachment(text(&claim.volume)?, &node_name))
            .collect();
        let attaching = attachments
            .iter()
            .any(|attachment| !attachment.is_attached());
        let timeout = evidence.latest_event(pod, &[MessageKind::MountTimeout]);
        if let Some(event) = timeout {
            self.cite(Kind::Pod, pod.name(), &event.message, event.lines);
        }

        let timings = &mut self.hypothesis.timings;
        let (timing, slow_after_secs) = if attaching {
            (&mut timings.attach, SLOW_CALL_SECS)
        } else {
            (&mut timings.container_start, SLOW_START_SECS)
        };
        timing.typical = Millis::secs(slow_after_secs);
        timing.latest = Millis::secs(slow_after_secs);

        let age = scheduled
            .and_then(|event| event.last_seen.max_age_secs())
            .or(pod.meta.creation_timestamp.max_age_secs());
        // The pod has a node by now, so its scheduling failures no longer matter.
        let warning = evidence.latest_event_matching(pod, |event| {
            event.is_unrecognized_failure() && event.reason != "FailedScheduling"
        });
        let is_on_track =
            timeout.or(warning).is_none() && age.is_some_and(|age| age < slow_after_secs);
        if let Some(event) = scheduled.filter(|_| is_on_track) {
            self.cite(Kind::Pod, pod.name(), &event.message, event.lines);
        }

        // The absence of error events shows that nothing failed only if the input has all of the
        // pod's events.
        let has_all_events = self.observed.has_all_events(Kind::Pod, &pod.meta.name);
        let attached = evidence
            .latest_event(pod, &[MessageKind::Attached])
            .or(evidence.mount_evidence(pod))
            .is_some();
        let is_attachment_known =
            attached || !attachments.is_empty() || self.observed.lists(Kind::VolumeAttachment);
        // The volume may be attached to another node even without a Multi-Attach event, because
        // that event is emitted only once and expires after an hour.
        if !is_on_track
            && !is_attachment_known
            && let [claim] = claims[..]
            && self.has_competing_consumer(pod, claim)
            && (has_all_events || self.assume_likely(Question::AttachedElsewhere))
        {
            self.add_volume_on_other_node(pod, id, non_empty(&claim.volume), None);
            return;
        }

        // Nothing suggests that an attachment to another node blocks these volumes. Treat them as
        // ReadWriteMany, so that the simulation does not report a Multi-Attach error.
        for volume in self.add_volumes_of(id) {
            assume(&mut self.volume(volume).modes, AccessMode::ReadWriteMany);
        }
        if attached && !attaching {
            self.assume_attached(id);
        }
        // If the pod bypassed the scheduler, nothing has checked that the volumes are accessible
        // from the node.
        let topology_checked = scheduled.is_some() || !self.node(node).labels.is_empty();
        if !(is_on_track && has_all_events && topology_checked) {
            self.add_possible_blocker(Operation::Start(id), Kind::Pod, pod.name());
        }
    }

    /// Returns whether `claim` is a ReadWriteOnce PVC that may have to be attached, and that a pod
    /// on a different node than `pod` also uses.
    fn has_competing_consumer(&self, pod: &Pod, claim: &Claim) -> bool {
        let evidence = self.evidence;
        let volume = evidence.index.volume_of(claim);
        claim.modes.is(AccessMode::ReadWriteOnce)
            && volume.is_none_or(|volume| evidence.is_attachable(volume))
            && pod.node_name().is_some()
            && evidence.consumer_on_other_node(pod, claim.name()).is_some()
    }
}

/// Returns the time since which a deleted pod with a PVC has had no running container. From then
/// on, the kubelet waits only for its volumes to unmount (`SyncTerminatedPod` in
/// pkg/kubelet/kubelet.go).
pub(super) fn unmounting_since(pod: &Pod) -> Option<ObservedTime> {
    let has_claim = pod.claim_names().next().is_some();
    if !has_claim {
        return None;
    }
    let finished_at = pod.finished_at?;
    let deleted_at = pod.meta.deletion_requested_at.as_ref()?.value;
    Some(cmp::min_by_key(finished_at, deleted_at, |when| {
        when.min_age_secs
    }))
}
