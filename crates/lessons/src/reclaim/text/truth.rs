//! The [conditions](crate::truth) of the verdicts and hints of the `reclaim` lesson.

use super::{HintText, Reason, Summary, verdict_texts};
use crate::reclaim::{ORIGINAL_VOLUME, UserAction, current_claim, current_pod, is_retained};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::cluster::{Claim, Pod, VolumePhase, World};

/// Evaluates the sentences of the verdict after the reader's `last` action.
#[must_use]
pub fn check(world: &World, last: Option<UserAction>) -> Vec<Check> {
    let texts = verdict_texts(world, last);
    vec![texts.summary.check(world), texts.reason.check(world)]
}

impl Statement<World> for Summary {
    fn is_true(self, world: &World) -> bool {
        let is_running = pod(world).map(|pod| pod.process_running);
        match self {
            Summary::Used => is_running == Some(true) && has_claimed_orders(world),
            Summary::Retained => is_retained(world) && has_orders(world),
            Summary::Unused => is_running.is_none() && has_orders(world),
            Summary::Terminating => is_terminating(world) && is_running == Some(true),
            Summary::Deleted => !has_orders(world) && world.volumes().count() == 1,
            Summary::TooLate => !has_orders(world),
            Summary::Recreated => has_empty_claim(world),
            Summary::Released => phase(world) == VolumePhase::Released && has_orders(world),
            Summary::Available => phase(world) == VolumePhase::Available && has_orders(world),
            Summary::Rescued => {
                is_terminating(world) && has_orders(&after(world, UserAction::TogglePod))
            }
            Summary::PodPending => is_running == Some(false) && claim(world).is_none(),
            Summary::Recovered => has_claimed_orders(world) && world.claims().count() > 1,
        }
    }
}

impl Statement<World> for Reason {
    fn is_true(self, world: &World) -> bool {
        match self {
            Reason::Used | Reason::Unused | Reason::Recovered => has_claimed_orders(world),
            Reason::Terminating => {
                is_terminating(world) && claim(&after(world, UserAction::TogglePod)).is_none()
            }
            Reason::Deleted | Reason::TooLate => !has_orders(world) && !is_retained(world),
            Reason::Lost => !has_orders(world) && claim(world).is_some(),
            Reason::PodPending => pod(world).is_some() && claim(world).is_none(),
            Reason::Released => is_retained(world) && phase(world) == VolumePhase::Released,
            Reason::Recreated => phase(world) == VolumePhase::Released && has_empty_claim(world),
            Reason::Available => has_claimed_orders(&after(world, UserAction::ToggleClaim)),
            Reason::BoundElsewhere => has_empty_claim(world),
            Reason::Rescued => is_terminating(world) && has_claimed_orders(world),
        }
    }
}

impl Suggestion<World> for HintText {
    fn is_true(self, before: &World, after: &World) -> bool {
        let deletes_claim = claim(before).is_some()
            && !is_terminating(before)
            && (claim(after).is_none() || is_terminating(after));
        let creates_claim = claim(before).is_none() && claim(after).is_some();
        let frees_claim = is_terminating(before) && pod(after).is_none() && claim(after).is_none();
        match self {
            HintText::DeleteClaim | HintText::RepeatMistake => {
                deletes_claim && has_claimed_orders(before)
            }
            HintText::DeletePod => frees_claim && has_claimed_orders(before),
            HintText::ResetToRescue => !has_orders(before) && has_orders(after),
            HintText::Retain => {
                has_claimed_orders(before) && !is_retained(before) && is_retained(after)
            }
            HintText::DeletePodSafely => frees_claim && has_orders(after),
            HintText::Recreate => creates_claim,
            HintText::DeleteEmptyClaim => deletes_claim && has_empty_claim(before),
            HintText::ReleaseEmptyClaim => frees_claim && has_empty_claim(before),
            HintText::Reserve => {
                (phase(before), phase(after)) == (VolumePhase::Released, VolumePhase::Available)
            }
            HintText::RecreateAgain => creates_claim && has_claimed_orders(after),
        }
    }
}

fn after(world: &World, action: UserAction) -> World {
    let mut world = world.clone();
    action.apply(&mut world);
    world
}

fn claim(world: &World) -> Option<&Claim> {
    world.claim(current_claim(world)?)
}

fn pod(world: &World) -> Option<&Pod> {
    world.pod(current_pod(world)?)
}

fn phase(world: &World) -> VolumePhase {
    (world.volume(ORIGINAL_VOLUME)).map_or(VolumePhase::Deleted, |volume| volume.phase)
}

fn is_terminating(world: &World) -> bool {
    claim(world).is_some_and(|claim| claim.deletion_requested_at.is_some())
}

/// Returns whether pv-1 still holds the orders.
#[must_use]
pub fn has_orders(world: &World) -> bool {
    phase(world) != VolumePhase::Deleted && !world.contents(ORIGINAL_VOLUME).is_empty()
}

/// Returns whether the PVC is bound to the PV with the orders.
#[must_use]
pub fn has_claimed_orders(world: &World) -> bool {
    has_orders(world) && claim(world).is_some_and(|it| it.volume == Some(ORIGINAL_VOLUME))
}

fn has_empty_claim(world: &World) -> bool {
    let volume = claim(world).and_then(|claim| claim.volume);
    volume.is_some_and(|volume| world.contents(volume).is_empty())
}
