//! The [conditions](crate::truth) of the verdicts and hints of the `majority` figure.

use super::{Discovery, Reason, reason};
use crate::quorum::text::truth::{self, fails_only, writers};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec::Vec;
use tsunagu_model::quorum::World;

/// Evaluates the sentences of the verdict on a cluster.
#[must_use]
pub fn check(world: &World) -> Vec<Check> {
    let mut checks = truth::check(world, None);
    checks.extend(reason(world).map(|it| it.check(world)));
    checks
}

impl Statement<World> for Reason {
    fn is_true(self, world: &World) -> bool {
        let lost = world.placement().voters().difference(world.voters_up());
        world.failed().len() == 1
            && match self {
                Reason::OneAtATime => true,
                Reason::Shared => lost.len() == 2,
            }
    }
}

impl Suggestion<World> for Discovery {
    fn is_true(self, before: &World, after: &World) -> bool {
        match self {
            Discovery::Survives => fails_only("host-3", before, after),
            Discovery::Stops => fails_only("switch-a", before, after),
            Discovery::Recovers => writers(before).is_empty() && after.failed().is_empty(),
        }
    }
}
