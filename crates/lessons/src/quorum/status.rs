//! The status with which a member is drawn.

use tsunagu_model::quorum::{MemberId, ProcessState, Role, World};

/// What an etcd member is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberStatus {
    /// It leads a quorum.
    Leader,
    /// It is a voting member that reaches the leader.
    Follower,
    /// It has lost its quorum, but has not stepped down yet.
    IsolatedLeader,
    /// It is running, but reaches no leader.
    Leaderless,
    /// It is a running learner.
    Learner,
    /// It has failed.
    Down,
    /// It was added but never started.
    Unstarted,
}

impl MemberStatus {
    /// Returns the status of a member after any pending election.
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
}
