//! Connects the attach/detach controller to the cluster: its desired state, its reconciliations,
//! and the resulting VolumeAttachments and CSI calls.
//!
//! Source: Kubernetes v1.36 `pkg/controller/volume/attachdetach` and
//! `pkg/volume/csi/csi_attacher.go`, and external-attacher `pkg/controller/csi_handler.go`.
//!
//! Not modeled: the 100 to 200 ms during which a new attachment counts as in use until the Node's
//! own list is read back; failed retries of the external-attacher in addition to those of the
//! controller; drivers that fence a node on detach. A process may therefore still write after its
//! volume is detached.

use super::sidecar_backoff::MAX_INTERVAL;
use super::work_queue::WorkQueue;
use crate::cluster::api::call::{AttachOperation, ForceDetachReason, OperationKind};
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::object::VolumeAttachment;
use crate::cluster::api::rule::Rule;
use crate::cluster::state::attach::reconciler::{MultiAttachCause, next_loop_tick};
use crate::cluster::state::attach::{RECONCILER_LOOP_PERIOD, ScheduledPod};
use crate::cluster::state::world::{CallFault, EventLog, InFlightCall, World};
use crate::place::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;

/// The time needed to read the Node again before a detach.
const NODE_READ_LATENCY: Millis = Millis(10);

impl World {
    pub(crate) fn enqueue_attach_detach(&self, queue: &mut WorkQueue) {
        for in_flight in &self.in_flight_calls {
            queue.add(
                Some(in_flight.ends_at),
                ControllerAction::CompleteCall(in_flight.call),
            );
        }
        queue.add(
            self.next_reconcile_at(),
            ControllerAction::ReconcileAttachments,
        );
    }

    /// Returns the time of the next reconciliation: aligned to the loop period, and at least one
    /// period after the last.
    pub(crate) fn next_reconcile_at(&self) -> Option<Millis> {
        let requested = next_loop_tick(self.reconcile_requested_at?);
        Some(self.last_reconcile_at.map_or(requested, |last| {
            requested.max(last + RECONCILER_LOOP_PERIOD)
        }))
    }

    pub(crate) fn call_end_at(&self, call: &AttachOperation) -> Option<Millis> {
        self.in_flight_calls
            .iter()
            .find(|in_flight| in_flight.call == *call)
            .map(|in_flight| in_flight.ends_at)
    }

    /// Requests a reconciliation as soon as possible.
    pub(crate) fn request_reconcile(&mut self) {
        self.reconcile_requested_at = Some(
            self.reconcile_requested_at
                .map_or(self.now, |requested| requested.min(self.now)),
        );
    }

    /// Updates the controller's desired state if the pod has started or stopped needing its
    /// volumes.
    pub(crate) fn sync_desired_state(&mut self, id: PodId) {
        let pod = &self.pods[id.index()];
        let needs_volumes = pod.needs_volumes() && pod.volumes.is_some();
        let (Some(node), true) = (pod.node_id(), needs_volumes != pod.in_desired_state) else {
            return;
        };
        let namespace = pod.spec.namespace.clone();
        for volume in pod.volumes.clone().unwrap_or_default() {
            if !self.is_attachable(volume) {
                continue;
            }
            let multi_attach_allowed = self.access_modes_of(volume).is_multi_attach_allowed();
            if needs_volumes {
                let scheduled_pod = ScheduledPod {
                    pod: id,
                    namespace: namespace.clone(),
                };
                self.controller
                    .add_pod(node, volume, multi_attach_allowed, scheduled_pod);
            } else {
                self.controller.delete_pod(node, volume, id);
            }
        }
        self.pods[id.index()].in_desired_state = needs_volumes;
        self.request_reconcile();
    }

    /// Adds a volume that is attached in the initial state.
    pub(crate) fn add_initial_attachment(&mut self, volume: VolumeId, node: NodeId) {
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
            self.controller.mark_volume_attached(
                volume,
                node,
                self.access_modes_of(volume).is_multi_attach_allowed(),
            );
            self.request_reconcile();
        }
    }

    pub(crate) fn reconcile_attachments(&mut self, log: &mut EventLog) {
        let now = self.now;
        let mut order: Vec<NodeId> = (0..self.nodes.len() as u32).map(NodeId).collect();
        if self.reverse_tie_break {
            order.reverse();
        }
        let result = self.controller.reconcile(now, order);
        (self.last_reconcile_at, self.reconcile_requested_at) = (Some(now), result.requeue_at);
        for (node, volumes) in result.status_updates {
            let node_object = &mut self.nodes[node.index()];
            if node_object.removed_at.is_none() {
                node_object.volumes_attached = volumes;
                node_object.in_use_mismatch_since = None;
                // The status write triggers a Node update event, which carries the node's own
                // `volumesInUse`.
                self.controller
                    .set_volumes_in_use(node, &node_object.volumes_in_use);
            }
        }
        for multi_attach_error in result.multi_attach_errors {
            let (kind, other) = match multi_attach_error.cause {
                MultiAttachCause::AttachedElsewhere => (EventKind::MultiAttachByNode, None),
                MultiAttachCause::UsedByPods { same_namespace, .. } => {
                    (EventKind::MultiAttachByPod, same_namespace.first().copied())
                }
            };
            let mut confirmed = self
                .controller
                .entries(multi_attach_error.volume)
                .filter(|entry| entry.confirmed);
            let holder = confirmed
                .find(|entry| entry.node != multi_attach_error.node)
                .map(|entry| entry.node);
            let refs = ObjectRefs::pod(multi_attach_error.pod)
                .with_volume(Some(multi_attach_error.volume))
                .with_node(Some(multi_attach_error.node))
                .with_holder(holder, other);
            let pod = &mut self.pods[multi_attach_error.pod.index()];
            (pod.multi_attach_events, pod.last_multi_attach_at) =
                (pod.multi_attach_events + 1, Some(now));
            self.record_event(
                log,
                Actor::AttachDetachController,
                kind,
                refs.with_rule(Rule::AttachedElsewhere),
            );
        }
        for call in result.calls {
            self.start_call(call, log);
        }
    }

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
        let refs = ObjectRefs::volume(volume).with_node(Some(node));
        let duration = match kind {
            OperationKind::Attach => {
                let machine = self.nodes[node.index()].machine_generation;
                if let Err(index) = existing {
                    let attachment = VolumeAttachment {
                        volume,
                        node,
                        machine_generation: machine,
                        attached: false,
                        deleting: false,
                        attached_in_backend: false,
                        last_error: None,
                    };
                    self.attachments.insert(index, attachment);
                }
                self.duration_of(|timings| timings.attach)
            }
            OperationKind::Detach if self.is_still_in_use(&call) => NODE_READ_LATENCY,
            OperationKind::Detach => {
                if let Ok(index) = existing {
                    self.attachments[index].deleting = true;
                }
                self.duration_of(|timings| timings.detach)
            }
        };
        let rule = call.forced.map(|forced| match forced {
            ForceDetachReason::Timeout => Rule::NodeUnreachable,
            ForceDetachReason::OutOfService => Rule::NodeUnavailable,
        });
        self.record_event(
            log,
            Actor::AttachDetachController,
            event_kind,
            ObjectRefs { rule, ..refs },
        );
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
        if rejection.is_none() && fault.is_none() && self.await_attacher_retry(call) {
            return;
        }
        let timeout = fault.map(|_| Rule::CallFailed);
        let error = rejection.or(timeout);
        let kind = match (call.kind, error) {
            (OperationKind::Attach, None) => EventKind::Attached,
            (OperationKind::Attach, Some(_)) => EventKind::AttachFailed,
            (OperationKind::Detach, None) => EventKind::Detached,
            (OperationKind::Detach, Some(_)) => EventKind::DetachFailed,
        };
        let holder = self
            .attachments_of(call.volume)
            .find(|attachment| attachment.attached_in_backend && attachment.node != call.node);
        let refs = ObjectRefs::volume(call.volume)
            .with_node(Some(call.node))
            .with_holder(holder.map(|attachment| attachment.node), None);
        self.record_event(
            log,
            Actor::Attacher,
            kind,
            ObjectRefs {
                rule: error,
                ..refs
            },
        );
        if let Ok(index) = self.attachment_index(call.volume, call.node) {
            self.attachments[index].last_error = error;
        }
        if rejection.is_none() {
            self.apply_call_effect(call, error.is_none(), log);
        }
        self.controller
            .complete_operation(self.now, call, error.is_none());
        let node = &mut self.nodes[call.node.index()];
        if self.controller.in_use(call.volume, call.node)
            && !node.volumes_in_use.contains(&call.volume)
        {
            node.in_use_mismatch_since.get_or_insert(self.now);
        }
        self.request_reconcile();
        self.bump_generation();
    }

    /// Postpones a call that would now succeed until the external-attacher retries it. Returns
    /// `false` if the attacher is not backing off.
    fn await_attacher_retry(&mut self, call: &AttachOperation) -> bool {
        use Rule::{AttachLimitReached, InstanceNotFound, NodeDeleted, PublishedToAnotherNode};
        let Ok(index) = self.attachment_index(call.volume, call.node) else {
            return false;
        };
        let backs_off = matches!(
            (call.kind, self.attachments[index].last_error),
            (
                OperationKind::Attach,
                Some(PublishedToAnotherNode | AttachLimitReached | NodeDeleted)
            ) | (OperationKind::Detach, Some(InstanceNotFound))
        );
        if !backs_off {
            return false;
        }
        // A VolumeAttachment does not record how often it has failed, so assume the longest
        // interval.
        let started_at = self.next_retry(MAX_INTERVAL);
        let ends_at = started_at + self.duration_of(|timings| call.kind.duration(timings));
        self.attachments[index].last_error = None;
        self.in_flight_calls.push(InFlightCall {
            call: *call,
            started_at,
            ends_at,
            fault: None,
        });
        true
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
                let machine = self.nodes[call.node.index()].machine_generation;
                let attachment = &mut self.attachments[index];
                (attachment.attached_in_backend, attachment.attached) = (true, response_received);
                attachment.machine_generation = machine;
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

    fn attach_error(&self, call: &AttachOperation) -> Option<Rule> {
        let Ok(index) = self.attachment_index(call.volume, call.node) else {
            return Some(Rule::CallFailed);
        };
        let node = &self.nodes[call.node.index()];
        let modes = self.access_modes_of(call.volume);
        let multi_attach_allowed = modes.is_multi_attach_allowed();
        let is_attached_in_backend =
            |attachment: &&VolumeAttachment| attachment.attached_in_backend;
        if self.attachments[index].deleting {
            Some(Rule::AttachmentDeleting)
        } else if self.volumes[call.volume.index()]
            .deletion_timestamp
            .is_some()
        {
            Some(Rule::VolumeMarkedForDeletion)
        } else if node.removed_at.is_some() {
            Some(Rule::NodeDeleted)
        } else if let Err(rule) = modes.to_csi(false) {
            Some(rule)
        } else if !multi_attach_allowed
            && self
                .attachments_of(call.volume)
                .filter(is_attached_in_backend)
                .any(|attachment| attachment.node != call.node)
        {
            Some(Rule::PublishedToAnotherNode)
        } else {
            let driver = &self.volumes[call.volume.index()].spec.driver;
            let limit = node
                .spec
                .limits
                .iter()
                .find(|limit| limit.driver == *driver)?
                .actual?;
            let on_node = self.attachments.iter().filter(is_attached_in_backend);
            let on_node = on_node.filter(|attachment| {
                attachment.node == call.node && attachment.volume != call.volume
            });
            let count = on_node
                .filter(|attachment| self.volumes[attachment.volume.index()].spec.driver == *driver)
                .count();
            (count >= limit as usize).then_some(Rule::AttachLimitReached)
        }
    }

    fn detach_error(&self, call: &AttachOperation) -> Option<Rule> {
        if self.is_still_in_use(call) {
            return Some(Rule::StillInUse);
        }
        let index = self.attachment_index(call.volume, call.node).ok()?;
        let node = &self.nodes[call.node.index()];
        let machine_gone = self.attachments[index].machine_generation != node.machine_generation
            || (node.removed_at.is_some() && !node.powered);
        let tolerates_missing_node = self
            .driver_of(call.volume)
            .is_some_and(|driver| driver.detaches_from_missing_node);
        (machine_gone && !tolerates_missing_node).then_some(Rule::InstanceNotFound)
    }
}
