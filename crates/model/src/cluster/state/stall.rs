//! What is broken outside the rules: a storage that refuses, a Secret that is missing, a controller that
//! leaves its finalizer. The model does not know why; it knows which move is not made, what waits
//! behind that, and when it is tried again after a repair.
//!
//! Left out: the single tries. A call that is stalled stays under way.

use super::attach::Kind;
use super::command::{Actor, Move};
use super::event::{About, What};
use super::id::{ClaimId, PodId, VolumeId};
use super::rule::{Refusal, Rule};
use super::why::{Chain, Ends};
use super::world::{Log, World, refuse};
use crate::place::NodeId;
use crate::time::{Millis, Timing};

/// Something that a component has to do, and that can fail again and again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// Finding a node for a pod.
    Schedule(PodId),
    /// Getting a claim a volume, be it made or found.
    Provision(ClaimId),
    /// Making its disk or its file system larger.
    Expand(ClaimId),
    /// Attaching a volume to this node.
    Attach(VolumeId, NodeId),
    /// Detaching it from any.
    Detach(VolumeId),
    /// Mounting the volumes of a pod.
    Mount(PodId),
    /// Starting its containers.
    Start(PodId),
    /// Unmounting its volumes.
    Unmount(PodId),
    /// Taking a finalizer from a pod.
    FinalizePod(PodId),
    /// From a claim.
    FinalizeClaim(ClaimId),
    /// From a volume.
    FinalizeVolume(VolumeId),
}

/// An operation that does not succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Stall {
    operation: Operation,
    repaired: Option<Millis>,
}

impl Operation {
    /// From a repair until the next try: anywhere in the longest back-off of whoever tries.
    const fn back_off(self) -> Timing {
        match self {
            // `podMaxBackoffSeconds` of the scheduler
            Operation::Schedule(_) => Timing::secs(0, 5, 10),
            // `--retry-interval-max` of the CSI sidecars; the kubelet's for images and containers
            Operation::Provision(_)
            | Operation::Expand(_)
            | Operation::Attach(..)
            | Operation::Detach(_)
            | Operation::Start(_) => Timing::secs(0, 150, 300),
            // `pkg/util/goroutinemap/exponentialbackoff`
            Operation::Mount(_) | Operation::Unmount(_) => Timing::secs(0, 61, 122),
            // Assumed.
            Operation::FinalizePod(_) | Operation::FinalizeClaim(_) | Operation::FinalizeVolume(_) => {
                Timing::secs(1, 5, 30)
            }
        }
    }

    fn about(self) -> About {
        let about = match self {
            Operation::Schedule(pod)
            | Operation::Mount(pod)
            | Operation::Start(pod)
            | Operation::Unmount(pod)
            | Operation::FinalizePod(pod) => About::pod(pod),
            Operation::Provision(claim) | Operation::Expand(claim) | Operation::FinalizeClaim(claim) => {
                About::claim(claim)
            }
            Operation::Attach(volume, node) => About::volume(volume).on(Some(node)),
            Operation::Detach(volume) | Operation::FinalizeVolume(volume) => About::volume(volume),
        };
        About { operation: Some(self), ..about }
    }
}

impl World {
    pub(super) fn stall(&mut self, operation: Operation, log: &mut Log) -> Result<(), Refusal> {
        let about = operation.about();
        let unknown = [
            (about.node.is_some_and(|id| self.node(id).is_none()), Rule::UnknownNode),
            (about.pod.is_some_and(|id| self.pod(id).is_none()), Rule::UnknownPod),
            (about.claim.is_some_and(|id| self.claim(id).is_none()), Rule::UnknownClaim),
            (about.volume.is_some_and(|id| self.volume(id).is_none()), Rule::UnknownVolume),
        ];
        if let Some(&(_, rule)) = unknown.iter().find(|(unknown, _)| *unknown) {
            return refuse(rule, about);
        }
        self.stalls.retain(|stall| stall.operation != operation);
        self.stalls.push(Stall { operation, repaired: None });
        self.tell(log, Actor::Nature, What::Stalled, about);
        Ok(())
    }

    pub(super) fn repair(&mut self, operation: Operation, log: &mut Log) {
        match self.stalls.iter_mut().find(|stall| **stall == Stall { operation, repaired: None }) {
            Some(stall) => {
                stall.repaired = Some(self.now);
                self.tell(log, Actor::Nature, What::Repaired, operation.about());
            }
            None => self.tell(log, Actor::Nature, What::NothingToDo, About::default()),
        }
    }

    /// When a move is really made that is due at a moment; `None`: not before a repair.
    pub(super) fn delayed(&self, made: Move, due: Millis) -> Option<Millis> {
        let mut stalls = self.stalls.iter().filter(|stall| self.belongs_to(made, stall.operation));
        stalls.try_fold(due, |due, stall| {
            Some(due.max(stall.repaired? + stall.operation.back_off().at(self.pace)))
        })
    }

    fn belongs_to(&self, made: Move, operation: Operation) -> bool {
        let deleted = |claim: ClaimId| self.claims[claim.index()].deleted.is_some();
        match (operation, made) {
            (Operation::Schedule(one), Move::Schedule(other))
            | (Operation::Mount(one), Move::Mount(other))
            | (Operation::Start(one), Move::Start(other))
            | (Operation::Unmount(one), Move::Unmount(other))
            | (Operation::FinalizePod(one), Move::Unmount(other) | Move::Collect(other)) => one == other,
            (Operation::Provision(one), Move::Provision(other) | Move::SyncClaim(other)) => {
                one == other && !deleted(one)
            }
            (Operation::FinalizeClaim(one), Move::SyncClaim(other)) => one == other && deleted(one),
            (Operation::Expand(one), Move::Grow(other) | Move::Expand(other)) => one == other,
            (Operation::FinalizeVolume(one), Move::Reclaim(other)) => one == other,
            (Operation::Detach(volume), Move::EndCall(call)) => {
                (call.kind, call.volume) == (Kind::Detach, volume)
            }
            // The controller gives up on a node where no pod wants the volume any more.
            (Operation::Attach(volume, node), Move::EndCall(call)) => {
                (call.kind, call.volume, call.node) == (Kind::Attach, volume, node)
                    && !self.controller.wishes(node, volume).is_empty()
            }
            _ => false,
        }
    }

    /// Ends a chain with an operation, at a node, if it is stalled; whether it is.
    pub(super) fn why_stalled(&self, operation: Operation, node: Option<NodeId>, chain: &mut Chain) -> bool {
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
