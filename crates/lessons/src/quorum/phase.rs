//! A stretch of time in which an etcd cluster does not change, and what becomes of a write in it.
//!
//! The simulator completes an election within one command. A figure shows that command as several
//! phases, so that the reader sees the writes wait for the election.

use super::MemberStatus;
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::quorum::{Command, MemberId, Members, VoteCount, World, WritePause};
use tsunagu_model::time::Millis;

/// The cluster from one event of a figure to the next.
#[derive(Clone, Debug, PartialEq)]
pub struct Phase {
    /// When the phase starts, counted from the first phase of the figure.
    pub start: Millis,
    /// The cluster, after any election has finished.
    pub world: World,
    /// The member to which the client sends its writes, or `None` if no voting member runs.
    pub via: Option<MemberId>,
    statuses: Vec<MemberStatus>,
}

impl Phase {
    /// Creates a phase in which each member has this status. The client writes to the leader or,
    /// if there is none, to the largest group of members.
    pub fn new(start: Millis, world: &World, status: impl Fn(MemberId) -> MemberStatus) -> Phase {
        let members = Members::first_n(world.placement().members().len());
        Phase {
            start,
            via: world.leader().or_else(|| world.votes().connected.lowest()),
            statuses: members.iter().map(status).collect(),
            world: world.clone(),
        }
    }

    /// Creates a phase in which no election is under way.
    #[must_use]
    pub fn settled(start: Millis, world: &World) -> Phase {
        Phase::new(start, world, |id| MemberStatus::of(world, id))
    }

    /// Returns the phases that lead to `world`: an election, if `pause` has one that succeeds, and
    /// the result.
    #[must_use]
    pub fn leading_to(world: &World, pause: WritePause) -> Vec<Phase> {
        if pause == WritePause::LeaderKept || world.leader().is_none() {
            return vec![Phase::settled(Millis::ZERO, world)];
        }
        let status = |id| MemberStatus::of(world, id).during_election();
        let elected = pause.duration(world.settings().timers).typical;
        vec![
            Phase::new(Millis::ZERO, world, status),
            Phase::settled(elected, world),
        ]
    }

    /// Returns the status of a member.
    ///
    /// # Panics
    /// If the cluster has no such member.
    #[must_use]
    pub fn status(&self, id: MemberId) -> MemberStatus {
        self.statuses[id.index()]
    }

    /// Returns whether a member is about to be elected.
    #[must_use]
    pub fn is_electing(&self) -> bool {
        self.statuses.contains(&MemberStatus::Candidate)
    }

    /// Returns the leader that commits the client's writes, or `None` if they have to wait.
    #[must_use]
    pub fn committer(&self) -> Option<MemberId> {
        let write = Command::Write {
            via: self.via?,
            replicate_to: None,
        };
        let is_elected = |&id: &MemberId| self.status(id) == MemberStatus::Leader;
        (self.world.leader().filter(is_elected)).filter(|_| self.world.decide(&write).is_ok())
    }

    /// Returns the votes that the client's writes can get. On the minority side of a partition,
    /// those are the votes of the minority.
    #[must_use]
    pub fn votes(&self) -> VoteCount {
        let votes = self.world.votes();
        let Some(via) = self.via.filter(|&via| votes.isolated.contains(via)) else {
            return votes;
        };
        let running = self.world.voters_up();
        let connected = (self.world.reachability().reachable_from(via)).intersection(running);
        VoteCount {
            connected,
            isolated: running.difference(connected),
            ..votes
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quorum::Preset;
    use tsunagu_model::quorum::{Domains, Numbered};

    fn phases_after(failure: &str) -> Vec<Phase> {
        let mut world = Preset::TwoSites.world();
        let domain = world.domain_named(failure).expect("a domain");
        let failure = Command::Fail(Domains::singleton(domain));
        world.apply(&failure).expect("a domain can fail");
        Phase::leading_to(&world, world.write_pause())
    }

    #[test]
    fn writes_wait_for_an_election_only_if_the_leader_is_lost() {
        let committers = |failure| {
            let phases = phases_after(failure).into_iter();
            Vec::from_iter(phases.map(|phase| phase.committer().map(MemberId::index)))
        };
        assert_eq!(committers("host-2"), [Some(0)]);
        assert_eq!(committers("host-1"), [None, Some(1)]);
        assert_eq!(committers("switch-a"), [None]);
    }

    #[test]
    fn a_client_on_the_minority_side_gets_only_its_votes() {
        let phase = Phase {
            via: Some(MemberId::numbered(2)),
            ..phases_after("vpn").remove(0)
        };
        let votes = phase.votes();
        assert_eq!(phase.committer(), None);
        assert_eq!((votes.connected.len(), votes.isolated.len()), (1, 2));
    }
}
