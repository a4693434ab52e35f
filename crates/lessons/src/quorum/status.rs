//! The status of an etcd cluster and its members, as shown in the figures.

use strum::IntoStaticStr;
use tsunagu_model::quorum::{MemberId, ProcessState, Role, World};

/// What an etcd member is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberStatus {
    /// The leader, with a quorum.
    Leader,
    /// A voting member that can reach the leader.
    Follower,
    /// A leader that has lost quorum but has not stepped down yet.
    IsolatedLeader,
    /// A member that asks for votes.
    Candidate,
    /// A running member that cannot reach a leader.
    Leaderless,
    /// A running learner.
    Learner,
    /// A member that has failed.
    Down,
    /// A member that was added but never started.
    Unstarted,
}

impl MemberStatus {
    /// Returns the status of a member after any pending election. The result is therefore never
    /// [`MemberStatus::IsolatedLeader`] or [`MemberStatus::Candidate`].
    #[must_use]
    pub fn of(world: &World, id: MemberId) -> MemberStatus {
        let endpoint = world.endpoint(id);
        match world.placement().member(id) {
            Some(member) if member.process == ProcessState::Unstarted => MemberStatus::Unstarted,
            _ if !endpoint.up => MemberStatus::Down,
            Some(member) if member.role == Role::Learner => MemberStatus::Learner,
            _ if world.leader() == Some(id) => MemberStatus::Leader,
            _ if endpoint.writes => MemberStatus::Follower,
            _ => MemberStatus::Leaderless,
        }
    }

    /// Returns the status that a member had during the election that gave it this one.
    #[must_use]
    pub const fn during_election(self) -> MemberStatus {
        match self {
            MemberStatus::Leader => MemberStatus::Candidate,
            MemberStatus::Follower => MemberStatus::Leaderless,
            other => other,
        }
    }
}

/// Which of the running voting members accept writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum WriteAvailability {
    /// All of them reach the leader.
    All,
    /// Some are partitioned from the leader.
    Some,
    /// There is no leader.
    None,
}

impl WriteAvailability {
    /// Returns the availability after any pending election.
    #[must_use]
    pub fn of(world: &World) -> WriteAvailability {
        match world.leader() {
            None => WriteAvailability::None,
            Some(_) if world.votes().isolated.is_empty() => WriteAvailability::All,
            Some(_) => WriteAvailability::Some,
        }
    }

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}
