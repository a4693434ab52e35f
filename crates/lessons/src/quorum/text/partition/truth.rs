//! The [conditions](crate::truth) of the verdicts and hints of the `partition` figure.

use super::{Discovery, HintText, Message, explain};
use crate::quorum::MemberStatus::{Follower, IsolatedLeader, Leader, Leaderless};
use crate::quorum::partition::{Click, Outcome, Partition, Side};
use crate::quorum::text::truth::writers;
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec::Vec;
use tsunagu_model::quorum::WritePause;
use tsunagu_model::time::Millis;

/// Evaluates the sentences of the verdict.
#[must_use]
pub fn check(partition: &Partition) -> Vec<Check> {
    let sentences = explain(partition).into_iter();
    (sentences.flat_map(|(_, summary, reason)| [summary, reason]))
        .map(|it| it.check(partition))
        .collect()
}

impl Statement<Partition> for Message {
    fn is_true(self, partition: &Partition) -> bool {
        use Message::*;
        let (world, leader) = (&partition.world, partition.leader());
        let m3 = Side::Minority.first_member();
        let (has_leader, m3_status) = (partition.status(leader) == Leader, partition.status(m3));
        let vote = world.placement().commit_latency(leader, world.failed());
        let is_vote_remote = vote > Some(Millis::ZERO);
        // Whether the write crosses the VPN to reach the leader, and whether its second vote does.
        let crossings = writer(partition).map(|side| (side != Side::of(leader), is_vote_remote));
        let had_no_election = world.write_pause() == WritePause::LeaderKept;
        match self {
            Leads => has_leader,
            NearbyVote => !is_vote_remote,
            RemoteVote => is_vote_remote,
            Committed => has_leader && world.committed_writes() > 0,
            NoCrossing => crossings == Some((false, false)),
            ForwardingCrosses => crossings == Some((true, false)),
            ReplicationCrosses => crossings == Some((false, true)),
            BothCross => crossings == Some((true, true)),
            WriteFails | CannotLead | NoSecondCluster => !writers(world).contains(m3),
            WriteHangs | NoSecondVote => m3_status == IsolatedLeader,
            NoTransfer | NoCommitYet | NobodyCommits | NobodyNoticed => {
                !has_leader && m3_status == IsolatedLeader
            }
            StillLeads | NoTimeout => m3_status == Leader && !partition.is_cut(),
            LeaderKept => had_no_election && writers(world).contains(leader),
            ClientCutOff => {
                let phases = partition.phases();
                has_leader && phases.iter().all(|phase| phase.committer().is_none())
            }
            Elected => has_leader && partition.failover.is_some_and(|it| it.successor == leader),
            TwoLeaders => has_leader && m3_status == IsolatedLeader,
            SteppedDown | NoMajorityHeard => has_leader && m3_status == Leaderless,
            Rejoined => m3_status == Follower,
            CaughtUp => {
                had_no_election && world.committed_writes_on(m3) == world.committed_writes()
            }
        }
    }
}

impl Suggestion<Partition> for Discovery {
    fn is_true(self, before: &Partition, after: &Partition) -> bool {
        let sides = (Side::of(before.leader()), writer(after));
        match self {
            Discovery::LocalCommit => sides == (Side::Majority, Some(Side::Majority)),
            Discovery::RemoteCommit => sides == (Side::Minority, Some(Side::Majority)),
            Discovery::Failover => !before.is_cut() && after.failover.is_some(),
            Discovery::MinorityWrite => {
                let is_refused = matches!(
                    after.outcome,
                    Outcome::Rejected(Click::Write(Side::Minority), _)
                );
                before.is_cut() && is_refused
            }
        }
    }
}

impl Suggestion<Partition> for HintText {
    fn is_true(self, before: &Partition, after: &Partition) -> bool {
        match self {
            HintText::MoveLeader => Side::of(before.leader()) != Side::of(after.leader()),
            HintText::Repair => before.is_cut() && !after.is_cut(),
            HintText::Cut => !before.is_cut() && after.is_cut(),
        }
    }
}

/// Returns the side from which the last click has committed a write.
fn writer(partition: &Partition) -> Option<Side> {
    match partition.outcome {
        Outcome::Committed(commit) => Some(Side::of(commit.via)),
        _ => None,
    }
}
