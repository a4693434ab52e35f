//! Why a move is refused: each rule with its slug, its place in the order and its source.

use super::placement::{MemberId, Members};
use crate::rules;
use alloc::sync::Arc;

rules! {
    /// A rule that can refuse. The order is the precedence: where several forbid a move, the first
    /// is told.
    ///
    /// Source paths refer to etcd v3.5.
    pub enum Rule;

    /// There is no such domain.
    UnknownDomain "unknown-domain" "Tsunagu" "the placement as it was given";
    /// There is no such member, or no longer.
    UnknownMember "unknown-member" "etcd" "server/etcdserver/api/membership/errors.go, ErrIDNotFound";
    /// A member of this name is there.
    MemberExists "member-exists" "etcd" "server/etcdserver/api/membership/errors.go, ErrIDExists";
    /// More members than a world can number.
    TooManyMembers "too-many-members" "Tsunagu" "64 members in the life of a world; etcd advises at most 7";
    /// The member that is asked is down, was never started or has no data.
    MemberDown "member-down" "etcd" "client/v3: connection refused, context deadline exceeded";
    /// A learner serves serializable reads and nothing else.
    LearnerOnlyReads "learner-only-reads" "etcd" "server/etcdserver/api/v3rpc/util.go, isRPCSupportedForLearner";
    /// Nobody leads.
    NoLeader "no-leader" "etcd" "server/etcdserver/errors.go, ErrNoLeader and ErrTimeout";
    /// The member that is asked does not reach the leader, or the leader not it.
    LeaderNotReached "leader-not-reached" "etcd" "docs: failure modes, network partition";
    /// Only a learner can be promoted.
    NotALearner "not-a-learner" "etcd" "server/etcdserver/api/membership/errors.go, ErrMemberNotLearner";
    /// Only a voter can lead or survive.
    NotAVoter "not-a-voter" "etcd" "server/etcdserver/errors.go, ErrBadLeaderTransferee";
    /// There is a learner already.
    TooManyLearners "too-many-learners" "etcd" "server/etcdserver/api/membership/errors.go, ErrTooManyLearners";
    /// The learner does not have the leader's log yet.
    LearnerNotReady "learner-not-ready" "etcd" "server/etcdserver/server.go, isLearnerReady";
    /// Fewer members would be started than decide.
    NotEnoughStarted "not-enough-started" "etcd" "server/etcdserver/api/membership/cluster.go, IsReadyTo… under --strict-reconfig-check";
    /// A member does not answer, and the change would cost the quorum.
    UnhealthyCluster "unhealthy-cluster" "etcd" "server/etcdserver/server.go, mayAddMember and mayRemoveMember";
    /// There is no snapshot.
    NoSnapshot "no-snapshot" "etcd" "docs: disaster recovery";
}

/// A refusal: the rule, with the facts that made it speak.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// See [`Rule::UnknownDomain`].
    UnknownDomain {
        /// Its name, if it was asked for by name.
        name: Option<Arc<str>>,
    },
    /// See [`Rule::UnknownMember`].
    UnknownMember {
        /// Its name, if it ever had one here.
        name: Option<Arc<str>>,
    },
    /// See [`Rule::MemberExists`].
    MemberExists {
        /// Who.
        member: MemberId,
    },
    /// See [`Rule::TooManyMembers`].
    TooManyMembers,
    /// See [`Rule::MemberDown`].
    MemberDown {
        /// Who.
        member: MemberId,
    },
    /// See [`Rule::LearnerOnlyReads`].
    LearnerOnlyReads {
        /// Who.
        member: MemberId,
    },
    /// See [`Rule::NoLeader`].
    NoLeader {
        /// How many voters live.
        up: u8,
        /// How many voters there are.
        voters: u8,
    },
    /// See [`Rule::LeaderNotReached`].
    LeaderNotReached {
        /// Who was asked.
        member: MemberId,
        /// Who leads.
        leader: MemberId,
    },
    /// See [`Rule::NotALearner`].
    NotALearner {
        /// Who.
        member: MemberId,
    },
    /// See [`Rule::NotAVoter`].
    NotAVoter {
        /// Who.
        member: MemberId,
    },
    /// See [`Rule::TooManyLearners`].
    TooManyLearners {
        /// The learner that is there.
        learner: MemberId,
    },
    /// See [`Rule::LearnerNotReady`].
    LearnerNotReady {
        /// Who.
        member: MemberId,
    },
    /// See [`Rule::NotEnoughStarted`].
    NotEnoughStarted {
        /// How many voters would be started.
        started: u8,
        /// How many would be needed.
        quorum: u8,
    },
    /// See [`Rule::UnhealthyCluster`].
    UnhealthyCluster {
        /// The voters that do not answer the leader.
        silent: Members,
    },
    /// See [`Rule::NoSnapshot`].
    NoSnapshot,
}

impl Refusal {
    /// The rule behind it.
    #[must_use]
    pub const fn rule(&self) -> Rule {
        match self {
            Refusal::UnknownDomain { .. } => Rule::UnknownDomain,
            Refusal::UnknownMember { .. } => Rule::UnknownMember,
            Refusal::MemberExists { .. } => Rule::MemberExists,
            Refusal::TooManyMembers => Rule::TooManyMembers,
            Refusal::MemberDown { .. } => Rule::MemberDown,
            Refusal::LearnerOnlyReads { .. } => Rule::LearnerOnlyReads,
            Refusal::NoLeader { .. } => Rule::NoLeader,
            Refusal::LeaderNotReached { .. } => Rule::LeaderNotReached,
            Refusal::NotALearner { .. } => Rule::NotALearner,
            Refusal::NotAVoter { .. } => Rule::NotAVoter,
            Refusal::TooManyLearners { .. } => Rule::TooManyLearners,
            Refusal::LearnerNotReady { .. } => Rule::LearnerNotReady,
            Refusal::NotEnoughStarted { .. } => Rule::NotEnoughStarted,
            Refusal::UnhealthyCluster { .. } => Rule::UnhealthyCluster,
            Refusal::NoSnapshot => Rule::NoSnapshot,
        }
    }
}
