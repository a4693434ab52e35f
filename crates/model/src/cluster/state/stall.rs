//! Failures whose cause is outside the model, such as a storage backend error, a missing Secret, or
//! a controller that does not remove its finalizer.
//!
//! The cause itself is not simulated. A stall only blocks the affected actions, until their first
//! retry after a repair.
//!
//! Not modeled: individual retries. A stalled call stays in flight.

use super::world::{EventLog, World, reject};
use crate::cluster::api::call::OperationKind;
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::ClaimId;
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::{Rejection, Rule};
use crate::time::Millis;

/// An operation that keeps failing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Stall {
    pub(crate) operation: Operation,
    pub(crate) repaired_at: Option<Millis>,
}

impl World {
    /// Makes an operation fail until it is repaired.
    pub(crate) fn stall(
        &mut self,
        operation: Operation,
        log: &mut EventLog,
    ) -> Result<(), Rejection> {
        let refs = operation.object_refs();
        if refs.node.is_some_and(|id| self.node(id).is_none()) {
            return reject(Rule::NodeNotFound, refs);
        }
        if refs.pod.is_some_and(|id| self.pod(id).is_none()) {
            return reject(Rule::PodNotFound, refs);
        }
        if refs.claim.is_some_and(|id| self.claim(id).is_none()) {
            return reject(Rule::ClaimNotFound, refs);
        }
        if refs.volume.is_some_and(|id| self.volume(id).is_none()) {
            return reject(Rule::VolumeNotFound, refs);
        }

        self.stalls.retain(|stall| stall.operation != operation);
        self.stalls.push(Stall {
            operation,
            repaired_at: None,
        });
        self.record_event(log, Actor::Environment, EventKind::Stalled, refs);
        Ok(())
    }

    /// Removes the cause of a stall, so that the operation's next retry succeeds.
    pub(crate) fn repair(&mut self, operation: Operation, log: &mut EventLog) {
        let is_unrepaired =
            |stall: &&mut Stall| stall.operation == operation && stall.repaired_at.is_none();
        let (kind, refs) = match self.stalls.iter_mut().find(is_unrepaired) {
            Some(stall) => {
                stall.repaired_at = Some(self.now);
                (EventKind::Repaired, operation.object_refs())
            }
            None => (EventKind::NothingToDo, ObjectRefs::default()),
        };
        self.record_event(log, Actor::Environment, kind, refs);
    }

    /// Returns when an action that is due at `due` actually runs, or `None` if it needs a repair
    /// first.
    pub(crate) fn delayed_by_stalls(
        &self,
        action: ControllerAction,
        mut due: Millis,
    ) -> Option<Millis> {
        for stall in &self.stalls {
            if self.is_blocked_by(action, stall.operation) {
                let retry_at = stall.repaired_at? + stall.operation.backoff().at(self.timing_case);
                due = due.max(retry_at);
            }
        }
        Some(due)
    }

    /// Returns `true` if `action` cannot complete while `operation` is stalled.
    ///
    /// As a simplification, a stalled pod finalizer also blocks the pod's unmount. In a real
    /// cluster, the kubelet unmounts the volumes and only the Pod object remains.
    fn is_blocked_by(&self, action: ControllerAction, operation: Operation) -> bool {
        let is_terminating =
            |claim: ClaimId| self.claims[claim.index()].deletion_requested_at.is_some();
        match (operation, action) {
            (Operation::Schedule(stalled), ControllerAction::Schedule(target))
            | (Operation::Mount(stalled), ControllerAction::Mount(target))
            | (Operation::Start(stalled), ControllerAction::StartContainer(target))
            | (Operation::Unmount(stalled), ControllerAction::Unmount(target))
            | (
                Operation::FinalizePod(stalled),
                ControllerAction::Unmount(target) | ControllerAction::GarbageCollectPod(target),
            ) => stalled == target,
            (
                Operation::Provision(stalled),
                ControllerAction::Provision(target) | ControllerAction::SyncClaim(target),
            ) => stalled == target && !is_terminating(stalled),
            (Operation::FinalizeClaim(stalled), ControllerAction::SyncClaim(target)) => {
                stalled == target && is_terminating(stalled)
            }
            (Operation::CreateVolume(stalled), ControllerAction::Provision(target))
            | (
                Operation::Expand(stalled),
                ControllerAction::ControllerExpand(target) | ControllerAction::NodeExpand(target),
            ) => stalled == target,
            (Operation::FinalizeVolume(stalled), ControllerAction::Reclaim(target)) => {
                stalled == target
            }
            (Operation::Detach(volume), ControllerAction::CompleteCall(call)) => {
                (call.kind, call.volume) == (OperationKind::Detach, volume)
            }
            // The controller gives up on the attach once no pod on the node needs the volume.
            (Operation::Attach(volume, node), ControllerAction::CompleteCall(call)) => {
                (call.kind, call.volume, call.node) == (OperationKind::Attach, volume, node)
                    && !self.attach_detach.scheduled_pods(node, volume).is_empty()
            }
            _ => false,
        }
    }
}
