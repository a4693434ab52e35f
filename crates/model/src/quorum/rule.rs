//! The rules that reject a command, with their slugs, precedence and upstream sources.

use super::placement::MemberId;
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
    /// The member does not exist.
    UnknownMember "unknown-member" "etcd" "server/etcdserver/api/membership/errors.go, ErrIDNotFound";
    /// The member is down or was never started.
    MemberDown "member-down" "etcd" "client/v3: connection refused, context deadline exceeded";
    /// A learner serves only serializable reads.
    LearnerOnlyReads "learner-only-reads" "etcd" "server/etcdserver/api/v3rpc/util.go, isRPCSupportedForLearner";
    /// The cluster has no leader.
    NoLeader "no-leader" "etcd" "server/etcdserver/errors.go, ErrNoLeader and ErrTimeout";
    /// The member and the leader cannot reach each other.
    LeaderUnreachable "leader-unreachable" "etcd" "docs: failure modes, network partition";
    /// Only a voting member can become leader.
    NotAVoter "not-a-voter" "etcd" "server/etcdserver/errors.go, ErrBadLeaderTransferee";
}

/// The reason why a command was rejected, with its details.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[error("{}", self.rule())]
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
    /// See [`Rule::NotAVoter`].
    NotAVoter {
        /// The member that is not a voting member.
        member: MemberId,
    },
}

impl Rejection {
    /// Returns the rule that caused the rejection.
    #[must_use]
    pub const fn rule(&self) -> Rule {
        match self {
            Rejection::UnknownDomain { .. } => Rule::UnknownDomain,
            Rejection::UnknownMember { .. } => Rule::UnknownMember,
            Rejection::MemberDown { .. } => Rule::MemberDown,
            Rejection::LearnerOnlyReads { .. } => Rule::LearnerOnlyReads,
            Rejection::NoLeader { .. } => Rule::NoLeader,
            Rejection::LeaderUnreachable { .. } => Rule::LeaderUnreachable,
            Rejection::NotAVoter { .. } => Rule::NotAVoter,
        }
    }
}
