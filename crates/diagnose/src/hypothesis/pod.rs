//! Builds hypotheses for a scheduled pod that does not start, does not terminate, or is on a node
//! that may be down.

use super::objects::{assume, assumed};
use super::question::Question;
use super::{Draft, MOST_NEIGHBOURS, SLOW_CALL, Sign};
use crate::evidence::{Life, NodeLife};
use tsunagu_kubectl::message::{Fault, Message, What};
use tsunagu_kubectl::observed::{
    AccessModes, ClaimStatus, Event, Fact, Kind, NodeStatus, NodeTaint, OUT_OF_SERVICE, Observation, Pod,
    PodStatus, TaintEffect, When, filled, lines, many_nodes, text,
};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{Operation, PodId};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, Binding};

/// How long a pod may take to start, including the image pull, before it is suspect, in seconds.
const SLOW_START: u64 = 60;
/// A longer grace period exceeds the forecast horizon.
const LONGEST_GRACE: Millis = Millis::hours(12);

impl Draft<'_> {
    pub(super) fn waiting_pod(&mut self, pod: &Pod) -> PodId {
        let life = self.evidence.life(pod);
        if life == Life::Unplaced {
            return self.unplaced(pod);
        }
        let node = self.home(pod, placeholder::NODE);
        let id = self.add_pod(pod, life, &node);
        if life == Life::Ending && pod.runs == Some(false) && pod.meta.foreign_finalizers().is_some() {
            self.finalizer(Operation::FinalizePod(id), pod);
            return id;
        }
        let in_doubt = life == Life::Ending || life == Life::Running && self.evidence.lost(pod).is_some();
        if !self.node_answers(&node, Some(pod), in_doubt) {
            // Most pods with a PVC have a controller.
            if self.pod(id).owner.is_none() {
                self.some_controller(id);
            }
            if pod.claims.is_none() {
                self.volume_in_question(id, None);
            }
            self.perhaps_out_of_service(pod, &node, None);
            return id;
        }
        match (life, self.add_node(&node)) {
            (Life::Placed, Some(node)) => self.starting(pod, id, node),
            (Life::Ending, _) => self.ending(pod, id),
            (Life::Failing, _) => self.containers_fail(pod, id),
            _ => {}
        }
        id
    }

    /// Returns the name of a pod's node, or `placeholder` if it is unknown.
    pub(super) fn home(&mut self, pod: &Pod, nameless: &'static str) -> String {
        let (node, _) = self.evidence.home(pod);
        if pod.on().is_none() && !node.is_empty() {
            self.so_far.inferred = Some(Question::PodOnNode(pod.name().into(), node.clone()));
        }
        placeholder::or(&node, nameless).into()
    }

    /// Returns whether the node of `pod` is reachable. A node that is not in the input is assumed
    /// to be, unless it is `in_doubt`.
    pub(super) fn node_answers(&mut self, name: &str, pod: Option<&Pod>, in_doubt: bool) -> bool {
        let Some(id) = self.add_node(name) else {
            self.so_far.head_start += self.so_far.timings.orphaned.earliest.as_secs();
            return false;
        };
        let lost = pod.and_then(|pod| self.evidence.lost(pod));
        let answers = match self.evidence.node_life(name) {
            NodeLife::Unknown if pod.is_some_and(|pod| self.evidence.home(pod).1 == NodeLife::Silent) => {
                false
            }
            NodeLife::Unknown => !in_doubt || self.either(Question::NodeAnswers(name.into()), lost.is_none()),
            life => life == NodeLife::Ready,
        };
        if !answers {
            let node = self.node(id);
            if node.status.as_ref().is_some_and(|status| status.line == 0) && node.ready() {
                node.status = Some(Fact::new(NodeStatus::NOT_READY, lost.unwrap_or_default().0));
            }
            // Do not evict pods unless the input shows their eviction.
            node.since.ago.get_or_insert(0);
        }
        answers
    }

    /// Considers an out-of-service taint, because a table of nodes does not show taints. `replaced`
    /// is the age of the pod's replacement in seconds.
    pub(super) fn perhaps_out_of_service(&mut self, pod: &Pod, node: &str, replaced: Option<u64>) {
        if let Some(id) = self.add_node(node)
            && self.node(id).taints.is_none()
            && (self.evidence.deleted_early(pod, replaced)
                || self.so_far.answer_to(&Question::NodeAnswers(node.into())).is_some())
            && self.possibly(Question::OutOfService(node.into()))
        {
            let taint = NodeTaint {
                key: OUT_OF_SERVICE.into(),
                value: String::new(),
                effect: TaintEffect::NoExecute,
            };
            self.node(id).taints = Some(Vec::from_iter(assumed(taint)));
        }
    }

    fn ending(&mut self, pod: &Pod, id: PodId) {
        let deleted = pod.meta.deleted.as_ref().and_then(|deleted| deleted.value.most());
        let limit = self.grace_period(pod) + self.letting_go();
        if let Some(event) = self.evidence.last(pod, &[What::UnmountFailed]) {
            self.fails(Operation::Unmount(id), event.into());
        } else if let Some(since) = unmounting_since(pod)
            .filter(|since| since.ago > Some(self.so_far.timings.unmount.latest.as_secs()))
        {
            if since.ago > Some(self.letting_go() + SLOW_CALL)
                || self.probably(Question::UnmountFails(pod.name().into()))
            {
                self.fails(Operation::Unmount(id), Sign::State);
            }
        } else if deleted.is_none_or(|ago| ago > limit)
            // The latest timestamp in a dump may be this pod's own, however old it is.
            || unmounting_since(pod).is_some_and(|since| since.most() != since.ago)
        {
            self.may_fail(Operation::Unmount(id), Question::HeldUp(Kind::Pod, pod.name().into()));
        }
    }

    /// Returns how many seconds the containers of a terminating pod may take to stop.
    pub(super) fn grace_period(&mut self, pod: &Pod) -> u64 {
        let grace = Millis::secs(pod.constraints.grace.into());
        if grace > LONGEST_GRACE {
            self.so_far.untried = Some(Question::PodRuns(pod.name().into()));
        }
        let stop = &mut self.so_far.timings.stop.latest;
        *stop = (*stop).max(grace.min(LONGEST_GRACE));
        stop.as_secs()
    }

    /// Returns the seconds from the exit of a pod's last container until its node reports the
    /// volume as no longer in use.
    pub(super) fn letting_go(&self) -> u64 {
        (self.so_far.timings.unmount.latest + self.so_far.timings.report.latest).as_secs()
    }

    fn containers_fail(&mut self, pod: &Pod, id: PodId) {
        let image = || self.evidence.newest(pod, |event| event.message.get("image").is_some());
        // A crashing container already has its image and its configuration, whatever older events
        // say.
        let ran = pod.status.value().is_some_and(PodStatus::is_crash_loop);
        let event = self.evidence.last(pod, &[What::ConfigMissing]).or_else(image).filter(|_| !ran);
        self.has_its_volumes(id);
        self.fails(Operation::Start(id), event.map_or(Sign::State, Sign::from));
    }

    /// Attaches the volumes of a pod to its node, unless they already have an attachment.
    fn has_its_volumes(&mut self, id: PodId) {
        let node = self.pod(id).on().unwrap_or_default().to_owned();
        for volume in self.volumes_of(id) {
            let cluster = &self.so_far.cluster;
            let name = cluster.volumes[volume.index()].meta.name.as_str();
            if !cluster.attachments.iter().any(|one| text(&one.volume) == Some(name)) {
                self.attach(volume, &node);
            }
        }
    }

    fn starting(&mut self, pod: &Pod, id: PodId, node: NodeId) {
        let mut troubles = self.evidence.volume_troubles(pod);
        troubles.truncate(MOST_NEIGHBOURS);
        // Handle attach errors first, because a mount error assumes that the volume is attached. A
        // missing Secret comes last, so that it does not hide a storage error.
        troubles.sort_by_key(|event| {
            (
                matches!(event.message.what, What::MountFailed | What::ConfigMissing),
                event.message.missing_object().is_some(),
            )
        });
        troubles.iter().for_each(|event| self.trouble(pod, id, node, event));
        if !self.by_attachments(pod, id, node, &troubles) && troubles.is_empty() {
            self.quiet(pod, id, node);
        }
    }

    /// Checks the VolumeAttachments of the volumes that no event mentions. Returns whether any
    /// shows a problem.
    fn by_attachments(&mut self, pod: &Pod, id: PodId, node: NodeId, told: &[&Event]) -> bool {
        let (evidence, mut trouble) = (self.evidence, false);
        let Some(here) = pod.on() else { return false };
        for claim in evidence.claims_of(pod) {
            let Some(name) = filled(&claim.volume) else { continue };
            let shared =
                many_nodes(evidence.index.volume_of(claim).map_or(&claim.modes, |volume| &volume.modes));
            match evidence.attachment(name, here) {
                _ if told
                    .iter()
                    .any(|event| event.message.get("volume").is_none_or(|volume| volume == name)) =>
                {
                    continue;
                }
                None if !shared && evidence.attached_elsewhere(name, here).is_some() => {
                    self.held(pod, id, Some(name), None)
                }
                Some(one) if let Some(error) = &one.attach_error => {
                    let (message, lines) = (Message::read(&error.value), lines(&one.attach_error));
                    let (_, volume) = self.volume_in_question(id, Some(name));
                    self.error(
                        Operation::Attach(volume, node),
                        &Event { message, lines, first: one.meta.made, ..Event::default() },
                    );
                }
                _ => continue,
            }
            trouble = true;
        }
        trouble
    }

    fn trouble(&mut self, pod: &Pod, id: PodId, node: NodeId, event: &Event) {
        let (message, here) = (&event.message, self.node(node).meta.name.clone());
        self.cite(Kind::Pod, pod.name(), message, event.lines);
        let volume = message.get("volume");
        let exclusive = self
            .seen
            .volumes
            .get("", volume.unwrap_or_default())
            .is_some_and(|one| one.modes.is_some() && !many_nodes(&one.modes));
        let held = message.what.is_multi_attach()
            || message.what == What::AttachFailed
                && (message.fault == Fault::HeldElsewhere || exclusive && pod.on().is_some())
                && self.evidence.attached_elsewhere(volume.unwrap_or_default(), &here).is_some();
        match (message.what, message.fault) {
            _ if held => self.held(pod, id, volume, Some(event)),
            (What::ConfigMissing, _) => self.containers_fail(pod, id),
            (_, Fault::ClaimUnbound) if let Some(claim) = message.get("claim") => {
                self.mount(id, claim);
                if self.seen.claims.get(self.namespace, claim).is_none() {
                    self.pending_claim(claim, Some(Binding::WaitForFirstConsumer));
                }
                self.quiet(pod, id, node);
            }
            (_, Fault::SinglePod) => {
                self.single_pod_claim(pod, id);
                self.has_its_volumes(id);
            }
            (_, Fault::WrongPlace) => {
                let (_, volume) = self.volume_in_question(id, volume);
                self.add_node(placeholder::OTHER_NODE);
                self.pin(volume, placeholder::OTHER_NODE);
            }
            (_, Fault::AttachmentDeleted) => {
                let (_, volume) = self.volume_in_question(id, volume);
                self.attach(volume, &here).meta.deleted = assumed(When::default());
                self.error(Operation::Detach(volume), event);
            }
            (What::AttachFailed, _) => {
                let (_, volume) = self.volume_in_question(id, volume);
                self.attach(volume, &here).attached = assumed(false);
                self.error(Operation::Attach(volume, node), event);
            }
            _ => {
                self.has_its_volumes(id);
                self.error(Operation::Mount(id), event);
            }
        }
    }

    /// Handles a starting pod for which no event reports a volume error.
    fn quiet(&mut self, pod: &Pod, id: PodId, node: NodeId) {
        let (evidence, here) = (self.evidence, self.node(node).meta.name.clone());
        let scheduled = evidence.last(pod, &[What::Scheduled]);
        let claims = evidence.claims_of(pod);
        // The scheduler does not bind a pod until its PVCs are bound.
        for claim in
            claims.iter().filter(|claim| scheduled.is_none() && claim.status.is(ClaimStatus::Pending))
        {
            self.pending_claim(claim.name(), Some(Binding::WaitForFirstConsumer));
        }
        let mounted = evidence.mounted(pod);
        if let Some(event) = mounted.filter(|event| event.message.what == What::SandboxFailed) {
            self.has_its_volumes(id);
            return self.error(Operation::Start(id), event);
        }
        if let Some(event) = evidence.last(pod, &[What::ChangingOwner]).filter(|_| mounted.is_none()) {
            self.has_its_volumes(id);
            // The kubelet reports its progress every minute while it is changing ownership.
            let stalled = event.outdated() && self.possibly(Question::HeldUp(Kind::Pod, pod.name().into()));
            return self.failure(
                Operation::Mount(id),
                if stalled { Sign::Unseen } else { event.into() },
                stalled,
            );
        }
        let mut attachments =
            claims.iter().filter_map(|claim| evidence.attachment(text(&claim.volume)?, &here));
        let (attachment, attaching) =
            (attachments.clone().next().is_some(), attachments.any(|one| !one.is_attached()));
        let timeout = evidence.last(pod, &[What::MountTimeout]);
        if let Some(event) = timeout {
            self.cite(Kind::Pod, pod.name(), &event.message, event.lines);
        }
        let timings = &mut self.so_far.timings;
        let (slow, patience) =
            if attaching { (&mut timings.attach, SLOW_CALL) } else { (&mut timings.start, SLOW_START) };
        (slow.usual, slow.latest) = (Millis::secs(patience), Millis::secs(patience));
        let since = scheduled.and_then(|event| event.last.most()).or(pod.meta.made.most());
        let warning =
            evidence.newest(pod, |event| event.unrecognized_failure() && event.reason != "FailedScheduling");
        let young = timeout.or(warning).is_none() && since.is_some_and(|since| since < patience);
        if let Some(event) = scheduled.filter(|_| young) {
            self.cite(Kind::Pod, pod.name(), &event.message, event.lines);
        }
        // The absence of errors counts only if the input has all of the pod's events.
        let all_events = self.seen.all_events_of(Kind::Pod, &pod.meta.name);
        let attached = evidence.last(pod, &[What::Attached]).or(mounted).is_some();
        // The Multi-Attach event is emitted once, and expires after an hour.
        if let [claim] = claims[..]
            && claim.modes.is(AccessMode::ReadWriteOnce)
            && evidence.index.volume_of(claim).is_none_or(|volume| evidence.attachable(volume))
            && !(young || attached || attachment || self.seen.lists(Kind::VolumeAttachment))
            && pod.on().is_some()
            && evidence.user_elsewhere(pod, claim.name()).is_some()
            && (all_events || self.probably(Question::AttachedElsewhere))
        {
            return self.held(pod, id, filled(&claim.volume), None);
        }
        // There is no evidence that an attachment to another node blocks these volumes.
        for volume in self.volumes_of(id) {
            assume(&mut self.volume(volume).modes, AccessModes::of([AccessMode::ReadWriteMany]));
        }
        if attached && !attaching {
            self.has_its_volumes(id);
        }
        // If the pod bypassed the scheduler, nothing has checked that the volumes are accessible
        // from the node.
        let checked = scheduled.is_some() || !self.node(node).labels.is_empty();
        if !(young && all_events && checked) {
            self.may_fail(Operation::Start(id), Question::HeldUp(Kind::Pod, pod.name().into()));
        }
    }
}

/// Returns since when a deleted pod with a PVC has had no running container. From then on, the
/// kubelet waits only for its volumes to unmount (`SyncTerminatedPod` in pkg/kubelet/kubelet.go).
pub(super) fn unmounting_since(pod: &Pod) -> Option<When> {
    pod.claim_names().next()?;
    [pod.ended?, pod.meta.deleted.as_ref()?.value].into_iter().min_by_key(|when| when.ago)
}
