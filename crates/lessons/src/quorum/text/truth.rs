//! The [conditions](crate::truth) of the verdicts and hints of the `quorum` figure.

use super::label::{Discovery, HintText};
use super::messages::{ComparisonText, StatusText};
use super::verdict::{arguments, compare, explain};
use crate::truth::{Check, Statement, Suggestion};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::quorum::{Command, DomainId, DomainKind, Domains, Members, World};

/// Evaluates the sentences of the verdict on a cluster. `before` is the cluster that the reader has
/// just switched from, if the verdict compares the two.
#[must_use]
pub fn check(world: &World, before: Option<&World>) -> Vec<Check> {
    let (_, sentences) = explain(world);
    let mut checks = Vec::from(sentences.map(|it| it.check(world)));
    if let Some(before) = before {
        let replayed = (!world.failed().is_empty()).then_some(ComparisonText::Replayed);
        let comparisons = replayed.into_iter().chain(compare(before, world));
        checks.extend(comparisons.map(|it| it.check(&(before, world))));
    }
    checks
}

impl Statement<World> for StatusText {
    fn is_true(self, world: &World) -> bool {
        use StatusText::*;
        let (voters, up, writers) = (
            world.placement().voters(),
            world.voters_up(),
            writers(world),
        );
        let named = arguments(self, world);
        let count = named.count as usize;
        let has_connected_majority = has_majority(world, up);
        match self {
            Healthy => writers == voters,
            WritesContinue => writers == up && count == up.len() && count >= named.needed,
            WritesStop => writers.is_empty() && count == up.len() && count < named.needed,
            AllDown | SharedDependency => up.is_empty() && !world.failed().is_empty(),
            SomeWritable => writers == named.members && writers != up,
            Partitioned | ConnectivityCounts => up.len() >= named.needed && !has_connected_majority,
            StaleLogs => writers.is_empty() && has_connected_majority,
            ToleratesNone | NoMargin => {
                !(up.iter()).any(|id| has_majority(world, up.difference(Members::singleton(id))))
            }
            DependsOnLeader => {
                let others = up.difference(named.leader.into_iter().collect());
                others.len() >= named.needed && !has_majority(world, others)
            }
            ToleratesOne => survives_losing(world, up, 1),
            ToleratesMany | Margin => survives_losing(world, up, count),
            StaleReads => {
                let fails = |id| !world.endpoint(id).linearizable;
                !named.members.is_empty() && named.members.iter().all(fails)
            }
            // A label must not be the verdict.
            SingleFailure | MultipleFailures | Needed | EmptyList => false,
        }
    }
}

impl Statement<(&World, &World)> for ComparisonText {
    fn is_true(self, &(before, now): &(&World, &World)) -> bool {
        let is_same_failure = failures(before) == failures(now);
        let writes = [before, now].map(|world| !writers(world).is_empty());
        match self {
            ComparisonText::Replayed => (failures(before).into_iter())
                .filter_map(|name| now.placement().domain_named(name))
                .all(|domain| now.failed().contains(domain)),
            ComparisonText::Dropped => !failures(before).is_subset(&failures(now)),
            ComparisonText::PreviouslyStopped => is_same_failure && writes == [false, true],
            ComparisonText::PreviouslyContinued => is_same_failure && writes == [true, false],
            ComparisonText::MoreNeeded => {
                let (old, new) = (before.votes(), now.votes());
                is_same_failure && new.total == old.total + 1 && new.needed > old.needed
            }
        }
    }
}

impl Suggestion<World> for Discovery {
    fn is_true(self, before: &World, after: &World) -> bool {
        match self {
            Discovery::TwoSites | Discovery::ThreeSites => fails_only("site-a", before, after),
            Discovery::Disconnected => {
                fails_only("isp", before, after) && after.voters_up() == before.voters_up()
            }
        }
    }
}

impl Suggestion<World> for HintText {
    fn is_true(self, before: &World, after: &World) -> bool {
        let placement = after.placement();
        match self {
            HintText::ThreeSites => placement.domains_of_kind(DomainKind::Site).len() == 3,
            HintText::Replay => !before.failed().is_empty() && failures(before) == failures(after),
            HintText::ResetToCompare | HintText::ResetToDisconnect => after.failed().is_empty(),
            HintText::SharedIsp => (placement.domains_of_kind(DomainKind::Link).iter())
                .any(|link| stops_writes(after, link)),
        }
    }
}

/// Returns the members through which a write commits.
pub(super) fn writers(world: &World) -> Members {
    let commits = |&via: &_| {
        let replicate_to = None;
        world.decide(&Command::Write { via, replicate_to }).is_ok()
    };
    world.voters_up().iter().filter(commits).collect()
}

/// Returns whether no write commits once `domain` has failed too.
pub(super) fn stops_writes(world: &World, domain: DomainId) -> bool {
    let mut world = world.clone();
    let failure = Command::Fail(Domains::singleton(domain));
    world.apply(&failure).is_ok() && writers(&world).is_empty()
}

/// Returns whether one of these members reaches enough of them to be elected.
fn has_majority(world: &World, members: Members) -> bool {
    let (reach, needed) = (world.reachability(), world.votes().needed);
    (members.iter()).any(|id| reach.reachable_from(id).intersection(members).len() >= needed)
}

/// Returns whether a majority is left, whichever `count` of these members fail.
fn survives_losing(world: &World, members: Members, count: usize) -> bool {
    let without = |id| members.difference(Members::singleton(id));
    has_majority(world, members)
        && (count == 0 || (members.iter()).all(|id| survives_losing(world, without(id), count - 1)))
}

/// Returns the names of the failed domains.
pub(super) fn failures(world: &World) -> BTreeSet<&str> {
    let domains = world.failed().iter();
    (domains.filter_map(|id| Some(&*world.placement().domain(id)?.name))).collect()
}

/// Returns whether a click fails this domain, and leaves no other failure.
pub(super) fn fails_only(name: &str, before: &World, after: &World) -> bool {
    !failures(before).contains(name) && failures(after) == BTreeSet::from([name])
}
