//! Connects the attach/detach controller to the cluster: its desired state, its reconciliations,
//! and the resulting VolumeAttachments and CSI calls.
//!
//! Source: Kubernetes v1.36 `pkg/controller/volume/attachdetach` and
//! `pkg/volume/csi/csi_attacher.go`, and external-attacher `pkg/controller/csi_handler.go`.
//!
//! Not modeled:
//! - The 100 to 200 ms for which a new attachment counts as in use, before the controller reads the
//!   Node's `volumesInUse` again.
//! - The external-attacher's own retries of a call that keeps failing. Only the controller's
//!   retries are simulated.
//! - Drivers that fence a node on detach. A process may still write after its volume is detached.

use super::sidecar_backoff::MAX_INTERVAL;
use super::work_queue::WorkQueue;
use crate::cluster::api::call::{AttachOperation, ForceDetachReason, OperationKind};
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::object::VolumeAttachment;
use crate::cluster::api::rule::Rule;
use crate::cluster::state::attach::reconciler::{
    MultiAttachCause, MultiAttachError, next_loop_tick,
};
use crate::cluster::state::attach::{RECONCILER_LOOP_PERIOD, ScheduledPod};
use crate::cluster::state::world::{CallFault, EventLog, InFlightCall, World};
use crate::names::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;

/// The time needed to read the Node again before a detach.
const NODE_READ_LATENCY: Millis = Millis(10);

impl World {
    pub(crate) fn enqueue_attach_detach(&self, queue: &mut WorkQueue) {
        for in_flight in &self.in_flight_calls {
            let action = ControllerAction::CompleteCall(in_flight.call);
            queue.add(Some(in_flight.ends_at), action);
        }
        let action = ControllerAction::ReconcileAttachments;
        queue.add(self.next_reconcile_at(), action);
    }

    /// Returns the time of the next reconciliation: aligned to the loop period, and at least one
    /// period after the last.
    pub(crate) fn next_reconcile_at(&self) -> Option<Millis> {
        let requested = next_loop_tick(self.reconcile_requested_at?);
        match self.last_reconcile_at {
            Some(last) => Some(requested.max(last + RECONCILER_LOOP_PERIOD)),
            None => Some(requested),
        }
    }

    pub(crate) fn call_end_at(&self, call: &AttachOperation) -> Option<Millis> {
        self.in_flight_calls
            .iter()
            .find(|in_flight| in_flight.call == *call)
            .map(|in_flight| in_flight.ends_at)
    }

    /// Requests a reconciliation as soon as possible.
    pub(crate) fn request_reconcile(&mut self) {
        let requested_at = self.reconcile_requested_at.unwrap_or(self.now);
        self.reconcile_requested_at = Some(requested_at.min(self.now));
    }

    /// Updates the controller's desired state if the pod has started or stopped needing its
    /// volumes.
    pub(crate) fn sync_desired_state(&mut self, id: PodId) {
        let pod = &self.pods[id.index()];
        let needs_volumes = pod.needs_volumes() && pod.volumes.is_some();
        let Some(node) = pod.node_id() else { return };
        if needs_volumes == pod.in_desired_state {
            return;
        }

        let namespace = pod.spec.namespace.clone();
        for volume in pod.volumes.clone().unwrap_or_default() {
            if !self.is_attachable(volume) {
                continue;
            }
            let volume = self.attached_as(volume, node);
            let multi_attach_allowed = self.access_modes_of(volume).is_multi_attach_allowed();
            if needs_volumes {
                let scheduled_pod = ScheduledPod {
                    pod: id,
                    namespace: namespace.clone(),
                };
                self.attach_detach
                    .add_pod(node, volume, multi_attach_allowed, scheduled_pod);
            } else {
                self.attach_detach.delete_pod(node, volume, id);
            }
        }
        self.pods[id.index()].in_desired_state = needs_volumes;
        self.request_reconcile();
    }

    /// Adds a volume that is attached in the initial state.
    pub(crate) fn add_initial_attachment(&mut self, volume: VolumeId, node: NodeId) {
        let volume = self.attached_as(volume, node);
        if let Err(index) = self.attachment_index(volume, node) {
            let attachment = VolumeAttachment {
                volume,
                node,
                machine_generation: 0,
                attached: true,
                deleting: false,
                attached_in_backend: true,
                last_error: None,
            };
            self.attachments.insert(index, attachment);
            self.attach_detach.mark_volume_attached(
                volume,
                node,
                self.access_modes_of(volume).is_multi_attach_allowed(),
            );
            self.request_reconcile();
        }
    }

    /// Runs the reconciler once, and applies its status updates, events and calls.
    pub(crate) fn reconcile_attachments(&mut self, log: &mut EventLog) {
        let now = self.now;
        let mut order: Vec<NodeId> = (0..self.nodes.len() as u32).map(NodeId).collect();
        if self.reverse_tie_break {
            order.reverse();
        }

        let result = self.attach_detach.reconcile(now, order);
        self.last_reconcile_at = Some(now);
        self.reconcile_requested_at = result.requeue_at;
        for (node, volumes) in result.status_updates {
            let node_object = &mut self.nodes[node.index()];
            if node_object.removed_at.is_none() {
                node_object.volumes_attached = volumes;
                node_object.in_use_mismatch_since = None;
                // The status write triggers a Node update event, which carries the node's own
                // `volumesInUse`.
                self.attach_detach
                    .set_volumes_in_use(node, &node_object.volumes_in_use);
            }
        }

        for error in result.multi_attach_errors {
            self.record_multi_attach_error(error, log);
        }
        for call in result.calls {
            self.start_call(call, log);
        }
    }

    fn record_multi_attach_error(&mut self, error: MultiAttachError, log: &mut EventLog) {
        let (kind, users) = match error.cause {
            MultiAttachCause::AttachedElsewhere => (EventKind::MultiAttachByNode, Vec::new()),
            MultiAttachCause::UsedByPods { same_namespace, .. } => {
                (EventKind::MultiAttachByPod, same_namespace)
            }
        };
        let other_node = self
            .attach_detach
            .entries_elsewhere(error.volume, error.node)
            .next()
            .map(|entry| entry.node);

        let pod = &mut self.pods[error.pod.index()];
        pod.multi_attach_events += 1;
        pod.last_multi_attach_at = Some(self.now);

        let mut refs = ObjectRefs::pod(error.pod)
            .with_volume(Some(error.volume))
            .with_node(Some(error.node))
            .with_other_node(other_node)
            .with_other_pod(users.first().copied())
            .with_rule(Rule::AttachedElsewhere);
        refs.more_pods = users.into_iter().skip(1).collect();
        self.record_event(log, Actor::AttachDetachController, kind, refs);
    }

    /// Starts a call. An attach creates the VolumeAttachment, and a detach marks it for deletion.
    fn start_call(&mut self, call: AttachOperation, log: &mut EventLog) {
        let AttachOperation {
            kind, volume, node, ..
        } = call;
        let existing = self.attachment_index(volume, node);
        let event_kind = match (kind, call.forced) {
            (OperationKind::Attach, _) => EventKind::Attaching,
            (OperationKind::Detach, None) => EventKind::Detaching,
            (OperationKind::Detach, Some(_)) => EventKind::ForceDetaching,
        };
        let duration = match kind {
            OperationKind::Attach => {
                if let Err(index) = existing {
                    let attachment = VolumeAttachment {
                        volume,
                        node,
                        machine_generation: self.nodes[node.index()].machine_generation,
                        attached: false,
                        deleting: false,
                        attached_in_backend: false,
                        last_error: None,
                    };
                    self.attachments.insert(index, attachment);
                }
                self.duration_of(|timings| timings.attach)
            }
            // This detach fails its safety check, so the VolumeAttachment is left untouched.
            OperationKind::Detach if self.is_still_in_use(&call) => NODE_READ_LATENCY,
            OperationKind::Detach => {
                if let Ok(index) = existing {
                    self.attachments[index].deleting = true;
                }
                self.duration_of(|timings| timings.detach)
            }
        };

        // The event of a force detach carries its reason as a rule.
        let rule = call.forced.map(|forced| match forced {
            ForceDetachReason::Timeout => Rule::NodeUnreachable,
            ForceDetachReason::OutOfService => Rule::NodeUnavailable,
        });
        let refs = ObjectRefs {
            rule,
            ..ObjectRefs::volume(volume).with_node(Some(node))
        };
        self.record_event(log, Actor::AttachDetachController, event_kind, refs);
        self.in_flight_calls.push(InFlightCall {
            call,
            started_at: self.now,
            ends_at: self.now + duration,
            fault: None,
        });
    }

    /// Returns `true` if the Node still lists the volume as in use when it is read again before a
    /// detach.
    fn is_still_in_use(&self, call: &AttachOperation) -> bool {
        let node = &self.nodes[call.node.index()];
        call.verify_safe_to_detach
            && node.removed_at.is_none()
            && node.volumes_in_use.contains(&call.volume)
    }

    /// Completes a call in flight, and reports its result to the controller.
    pub(crate) fn complete_call(&mut self, call: &AttachOperation, log: &mut EventLog) {
        let Some(index) = self
            .in_flight_calls
            .iter()
            .position(|in_flight| in_flight.call == *call)
        else {
            return;
        };

        let fault = self.in_flight_calls.remove(index).fault;
        let rejection = match call.kind {
            _ if fault == Some(CallFault::Failed) => Some(Rule::CallFailed),
            OperationKind::Attach => self.attach_error(call),
            OperationKind::Detach => self.detach_error(call),
        };
        if rejection.is_none() && fault.is_none() && self.is_attacher_backing_off(call) {
            self.defer_to_attacher_retry(call);
            return;
        }

        // If only the response is lost, the call takes effect but the controller sees a failure.
        let error = rejection.or(fault.map(|_| Rule::CallFailed));
        let kind = match (call.kind, error) {
            (OperationKind::Attach, None) => EventKind::Attached,
            (OperationKind::Attach, Some(_)) => EventKind::AttachFailed,
            (OperationKind::Detach, None) => EventKind::Detached,
            (OperationKind::Detach, Some(_)) => EventKind::DetachFailed,
        };
        let holder = self
            .disk_attachments(call.volume)
            .find(|attachment| attachment.attached_in_backend && attachment.node != call.node);
        let refs = ObjectRefs {
            node: Some(call.node),
            other_node: holder.map(|attachment| attachment.node),
            rule: error,
            ..ObjectRefs::volume(call.volume)
        };
        self.record_event(log, Actor::Attacher, kind, refs);
        if let Ok(index) = self.attachment_index(call.volume, call.node) {
            self.attachments[index].last_error = error;
        }
        if rejection.is_none() {
            self.apply_call_effect(call, error.is_none(), log);
        }
        self.attach_detach
            .complete_operation(self.now, call, error.is_none());

        // The controller may now consider the volume in use although the Node's `volumesInUse`
        // does not list it. Record when that mismatch began.
        let node = &mut self.nodes[call.node.index()];
        if self.attach_detach.is_volume_in_use(call.volume, call.node)
            && !node.volumes_in_use.contains(&call.volume)
        {
            node.in_use_mismatch_since.get_or_insert(self.now);
        }
        self.request_reconcile();
        self.bump_generation();
    }

    /// Returns `true` if the external-attacher is backing off after an earlier failure of the call.
    fn is_attacher_backing_off(&self, call: &AttachOperation) -> bool {
        use Rule::{AttachLimitReached, InstanceNotFound, NodeDeleted, PublishedToAnotherNode};
        let Ok(index) = self.attachment_index(call.volume, call.node) else {
            return false;
        };
        matches!(
            (call.kind, self.attachments[index].last_error),
            (
                OperationKind::Attach,
                Some(PublishedToAnotherNode | AttachLimitReached | NodeDeleted)
            ) | (OperationKind::Detach, Some(InstanceNotFound))
        )
    }

    /// Postpones a call that would now succeed until the external-attacher retries it.
    fn defer_to_attacher_retry(&mut self, call: &AttachOperation) {
        // A VolumeAttachment does not record how often it has failed, so assume the longest
        // interval.
        let started_at = self.next_retry(MAX_INTERVAL);
        let ends_at = started_at + self.duration_of(|timings| call.kind.duration(timings));
        if let Ok(index) = self.attachment_index(call.volume, call.node) {
            self.attachments[index].last_error = None;
        }
        self.in_flight_calls.push(InFlightCall {
            call: *call,
            started_at,
            ends_at,
            fault: None,
        });
    }

    /// Applies the effect of a call that the driver accepted, whether or not its response arrives.
    fn apply_call_effect(
        &mut self,
        call: &AttachOperation,
        response_received: bool,
        log: &mut EventLog,
    ) {
        let Ok(index) = self.attachment_index(call.volume, call.node) else {
            return;
        };
        match call.kind {
            OperationKind::Attach => {
                let attachment = &mut self.attachments[index];
                attachment.attached_in_backend = true;
                attachment.attached = response_received;
                attachment.machine_generation = self.nodes[call.node.index()].machine_generation;
            }
            OperationKind::Detach => {
                self.interrupt_writers(call.volume, call.node, log);
                if response_received {
                    self.attachments.remove(index);
                } else {
                    self.attachments[index].attached_in_backend = false;
                }
            }
        }
    }

    /// Returns why the external-attacher or the driver rejects an attach, or `None` on success.
    fn attach_error(&self, call: &AttachOperation) -> Option<Rule> {
        let Ok(index) = self.attachment_index(call.volume, call.node) else {
            return Some(Rule::CallFailed);
        };
        let node = &self.nodes[call.node.index()];
        let modes = self.access_modes_of(call.volume);
        let volume = &self.volumes[call.volume.index()];
        let is_attached_elsewhere = self
            .disk_attachments(call.volume)
            .any(|attachment| attachment.attached_in_backend && attachment.node != call.node);

        // The driver's SINGLE_NODE_MULTI_WRITER capability does not affect which combinations of
        // access modes are invalid, so either value works here.
        let multi_writer = false;
        if self.attachments[index].deleting {
            Some(Rule::AttachmentDeleting)
        } else if volume.deletion_requested_at.is_some() {
            Some(Rule::VolumeMarkedForDeletion)
        } else if node.removed_at.is_some() {
            Some(Rule::NodeDeleted)
        } else if let Err(rule) = modes.to_csi(multi_writer) {
            Some(rule)
        } else if is_attached_elsewhere && !modes.is_multi_attach_allowed() {
            Some(Rule::PublishedToAnotherNode)
        } else if self.is_at_attach_limit(call) {
            Some(Rule::AttachLimitReached)
        } else {
            None
        }
    }

    /// Returns `true` if the machine already has as many of the driver's volumes as it can attach.
    fn is_at_attach_limit(&self, call: &AttachOperation) -> bool {
        let driver = &self.volumes[call.volume.index()].spec.driver;
        let limits = &self.nodes[call.node.index()].spec.limits;
        let limit = limits.iter().find(|limit| limit.driver == *driver);
        let Some(limit) = limit.and_then(|limit| limit.actual) else {
            return false;
        };

        let others = self.attachments.iter().filter(|attachment| {
            attachment.attached_in_backend
                && attachment.node == call.node
                && attachment.volume != call.volume
                && self.volumes[attachment.volume.index()].spec.driver == *driver
        });
        others.count() >= limit as usize
    }

    /// Returns why a detach fails, or `None` on success.
    fn detach_error(&self, call: &AttachOperation) -> Option<Rule> {
        let index = self.attachment_index(call.volume, call.node);
        // The controller checks `volumesInUse` only before it deletes the VolumeAttachment. A pod
        // that arrives on the node after that does not abort the detach.
        let has_passed_check = index.is_ok_and(|index| self.attachments[index].deleting);
        if !has_passed_check && self.is_still_in_use(call) {
            return Some(Rule::StillInUse);
        }
        let index = index.ok()?;
        let node = &self.nodes[call.node.index()];
        let machine_gone = self.attachments[index].machine_generation != node.machine_generation
            || (node.removed_at.is_some() && !node.powered);
        let tolerates_missing_node = self
            .driver_of(call.volume)
            .is_some_and(|driver| driver.detaches_from_missing_node);
        (machine_gone && !tolerates_missing_node).then_some(Rule::InstanceNotFound)
    }
}
