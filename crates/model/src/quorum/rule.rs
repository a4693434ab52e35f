//! The rules that reject a command, with their slugs, precedence and upstream sources.

use super::placement::{MemberId, Members};
use crate::rules;
use alloc::sync::Arc;

rules! {
    /// A rule that can reject a command. The variants are in order of precedence: if several apply,
    /// the first is reported.
    ///
    /// Source paths refer to etcd v3.5.
    pub enum Rule;

    /// The domain does not exist.
    UnknownDomain "unknown-domain" "Tsunagu" "the configured placement";
    /// The member does not exist or has been removed.
    UnknownMember "unknown-member" "etcd" "server/etcdserver/api/membership/errors.go, ErrIDNotFound";
    /// A member with this name already exists.
    MemberExists "member-exists" "etcd" "server/etcdserver/api/membership/errors.go, ErrIDExists";
    /// The model has run out of member IDs.
    TooManyMembers "too-many-members" "Tsunagu" "at most 64 members per simulation; etcd recommends at most 7";
    /// The member is down, was never started, or has lost its data.
    MemberDown "member-down" "etcd" "client/v3: connection refused, context deadline exceeded";
    /// A learner serves only serializable reads.
    LearnerOnlyReads "learner-only-reads" "etcd" "server/etcdserver/api/v3rpc/util.go, isRPCSupportedForLearner";
    /// The cluster has no leader.
    NoLeader "no-leader" "etcd" "server/etcdserver/errors.go, ErrNoLeader and ErrTimeout";
    /// The member and the leader cannot reach each other.
    LeaderUnreachable "leader-unreachable" "etcd" "docs: failure modes, network partition";
    /// Only a learner can be promoted.
    NotALearner "not-a-learner" "etcd" "server/etcdserver/api/membership/errors.go, ErrMemberNotLearner";
    /// Only a voting member can become leader or force a new cluster.
    NotAVoter "not-a-voter" "etcd" "server/etcdserver/errors.go, ErrBadLeaderTransferee";
    /// The cluster already has the maximum number of learners.
    TooManyLearners "too-many-learners" "etcd" "server/etcdserver/api/membership/errors.go, ErrTooManyLearners";
    /// The learner has not caught up with the leader's log.
    LearnerNotReady "learner-not-ready" "etcd" "server/etcdserver/server.go, isLearnerReady";
    /// After the change, fewer than a quorum of members would be started.
    NotEnoughStartedMembers "not-enough-started-members" "etcd" "server/etcdserver/api/membership/cluster.go, IsReadyTo… under --strict-reconfig-check";
    /// A member is unreachable, so the change would risk the quorum.
    UnhealthyCluster "unhealthy-cluster" "etcd" "server/etcdserver/server.go, mayAddMember and mayRemoveMember";
    /// No snapshot has been saved.
    NoSnapshot "no-snapshot" "etcd" "docs: disaster recovery";
}

/// The reason why a command was rejected, with its details.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Rejection {
    /// See [`Rule::UnknownDomain`].
    UnknownDomain {
        /// The name of the domain, if it was specified by name.
        name: Option<Arc<str>>,
    },
    /// See [`Rule::UnknownMember`].
    UnknownMember {
        /// The name of the member, if it is known.
        name: Option<Arc<str>>,
    },
    /// See [`Rule::MemberExists`].
    MemberExists {
        /// The existing member.
        member: MemberId,
    },
    /// See [`Rule::TooManyMembers`].
    TooManyMembers,
    /// See [`Rule::MemberDown`].
    MemberDown {
        /// The member that is down.
        member: MemberId,
    },
    /// See [`Rule::LearnerOnlyReads`].
    LearnerOnlyReads {
        /// The learner.
        member: MemberId,
    },
    /// See [`Rule::NoLeader`].
    NoLeader {
        /// The number of running voting members.
        up: u8,
        /// The total number of voting members.
        voters: u8,
    },
    /// See [`Rule::LeaderUnreachable`].
    LeaderUnreachable {
        /// The member that received the request.
        member: MemberId,
        /// The leader.
        leader: MemberId,
    },
    /// See [`Rule::NotALearner`].
    NotALearner {
        /// The member that is not a learner.
        member: MemberId,
    },
    /// See [`Rule::NotAVoter`].
    NotAVoter {
        /// The member that is not a voting member.
        member: MemberId,
    },
    /// See [`Rule::TooManyLearners`].
    TooManyLearners {
        /// An existing learner.
        learner: MemberId,
    },
    /// See [`Rule::LearnerNotReady`].
    LearnerNotReady {
        /// The learner.
        member: MemberId,
    },
    /// See [`Rule::NotEnoughStartedMembers`].
    NotEnoughStartedMembers {
        /// The number of voting members that would be started.
        started: u8,
        /// The number needed for a quorum.
        quorum: u8,
    },
    /// See [`Rule::UnhealthyCluster`].
    UnhealthyCluster {
        /// The voting members that the leader cannot reach.
        unreachable: Members,
    },
    /// See [`Rule::NoSnapshot`].
    NoSnapshot,
}

impl Rejection {
    /// Returns the rule that caused the rejection.
    #[must_use]
    pub const fn rule(&self) -> Rule {
        match self {
            Rejection::UnknownDomain { .. } => Rule::UnknownDomain,
            Rejection::UnknownMember { .. } => Rule::UnknownMember,
            Rejection::MemberExists { .. } => Rule::MemberExists,
            Rejection::TooManyMembers => Rule::TooManyMembers,
            Rejection::MemberDown { .. } => Rule::MemberDown,
            Rejection::LearnerOnlyReads { .. } => Rule::LearnerOnlyReads,
            Rejection::NoLeader { .. } => Rule::NoLeader,
            Rejection::LeaderUnreachable { .. } => Rule::LeaderUnreachable,
            Rejection::NotALearner { .. } => Rule::NotALearner,
            Rejection::NotAVoter { .. } => Rule::NotAVoter,
            Rejection::TooManyLearners { .. } => Rule::TooManyLearners,
            Rejection::LearnerNotReady { .. } => Rule::LearnerNotReady,
            Rejection::NotEnoughStartedMembers { .. } => Rule::NotEnoughStartedMembers,
            Rejection::UnhealthyCluster { .. } => Rule::UnhealthyCluster,
            Rejection::NoSnapshot => Rule::NoSnapshot,
        }
    }
}
