//! The [conditions](crate::truth) of the verdicts and hints of the `placement` figure.

use super::{Discovery, HintText, Message, Trial, explain, explain_trial};
use crate::quorum::Phase;
use crate::quorum::placement::{FourthMember, Host, Layout};
use crate::quorum::text::truth::{stops_writes, writers};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec::Vec;
use tsunagu_model::quorum::{MemberId, Numbered};

/// Evaluates the sentences of the verdict on one of the trials or, without one, on the layout.
#[must_use]
pub fn check(layout: Layout, trial: Option<&Phase>) -> Vec<Check> {
    match trial {
        Some(trial) => [explain_trial(trial).1, Trial::Votes]
            .map(|it| it.check(trial))
            .into(),
        None => explain(layout).1.map(|it| it.check(&layout)).into(),
    }
}

impl Statement<Phase> for Trial {
    fn is_true(self, phase: &Phase) -> bool {
        let (world, votes) = (&phase.world, phase.votes());
        let commits = !writers(world).is_empty();
        world.failed().len() == 1
            && match self {
                Trial::Survived => commits,
                Trial::Fatal => !commits,
                Trial::Votes => commits == (votes.connected.len() >= votes.needed),
            }
    }
}

/// Returns whether writes continue after the failure of any one site, host or link.
#[must_use]
pub fn survives_any_failure(layout: Layout) -> bool {
    let world = layout.world();
    !(world.placement().domain_ids().iter()).any(|domain| stops_writes(&world, domain))
}

impl Statement<Layout> for Message {
    fn is_true(self, &layout: &Layout) -> bool {
        let (world, (site, left)) = (layout.world(), layout.worst_site_failure());
        let is_fatal = |domain| stops_writes(&world, domain);
        match self {
            Message::NoSinglePoint => survives_any_failure(layout),
            Message::VotesLeft => is_fatal(site) && left.connected.len() < left.needed,
            Message::EnoughVotesLeft => layout.voting_sites().len() == left.total,
            Message::SharedHost => {
                (Host::ALL.iter()).any(|host| host.site() == site && is_fatal(host.domain()))
            }
            Message::MajoritySite => layout.voting_sites().len() == 2,
            Message::Learner => !world.placement().learners().is_empty() && is_fatal(site),
            Message::FourVoters => (left.total, left.needed) == (4, 3),
        }
    }
}

impl Suggestion<Layout> for Discovery {
    fn is_true(self, &before: &Layout, &after: &Layout) -> bool {
        let sites = [before, after].map(|it| it.voting_sites().len());
        match self {
            Discovery::SeparateHosts => !has_own_host(before, 1) && has_own_host(after, 1),
            Discovery::Learner => {
                let site = host_of(after, 3).map(Host::site);
                after.fourth() == FourthMember::Learner
                    && sites[1] == 2
                    && site.is_some_and(|site| !after.voting_sites().contains(site))
            }
            Discovery::Voter => before.world().votes().total < after.world().votes().total,
            Discovery::ThreeSites => sites == [2, 3] && host_of(after, 1) == Some(Host::C1),
        }
    }
}

impl Suggestion<Layout> for HintText {
    fn is_true(self, before: &Layout, after: &Layout) -> bool {
        let m2 = MemberId::numbered(1);
        let solves = |&host: &Host| survives_any_failure(after.with_member_on(m2, host));
        match self {
            HintText::Select => before == after,
            HintText::Reset => after.members().count() == 3 && Host::ALL.iter().any(solves),
        }
    }
}

fn host_of(layout: Layout, member: usize) -> Option<Host> {
    layout.members().nth(member).map(|(_, host)| host)
}

fn has_own_host(layout: Layout, member: usize) -> bool {
    let host = host_of(layout, member);
    layout.members().filter(|it| Some(it.1) == host).count() == 1
}
