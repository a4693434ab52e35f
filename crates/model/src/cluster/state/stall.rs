//! Failures whose cause is outside the model, such as a storage backend error, a missing Secret, or
//! a controller that does not remove its finalizer.
//!
//! The model does not know the cause. It knows which action is blocked, what waits for that action,
//! and when it is retried after a repair.
//!
//! Not modeled: individual retries. A stalled call stays in flight.

use super::world::{Log, World, refuse};
use crate::cluster::api::call::Kind;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::ClaimId;
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::{Refusal, Rule};
use crate::time::Millis;

/// An operation that keeps failing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Stall {
    pub(crate) operation: Operation,
    pub(crate) repaired: Option<Millis>,
}

impl World {
    pub(crate) fn stall(&mut self, operation: Operation, log: &mut Log) -> Result<(), Refusal> {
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

    pub(crate) fn repair(&mut self, operation: Operation, log: &mut Log) {
        match self.stalls.iter_mut().find(|stall| **stall == Stall { operation, repaired: None }) {
            Some(stall) => {
                stall.repaired = Some(self.now);
                self.tell(log, Actor::Nature, What::Repaired, operation.about());
            }
            None => self.tell(log, Actor::Nature, What::NothingToDo, About::default()),
        }
    }

    /// Returns when an action that is due at `due` really runs, or `None` if it needs a repair
    /// first.
    pub(crate) fn delayed(&self, made: Move, due: Millis) -> Option<Millis> {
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
            // The controller gives up on the attach once no pod on the node needs the volume.
            (Operation::Attach(volume, node), Move::EndCall(call)) => {
                (call.kind, call.volume, call.node) == (Kind::Attach, volume, node)
                    && !self.controller.wishes(node, volume).is_empty()
            }
            _ => false,
        }
    }
}
