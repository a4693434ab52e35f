//! The events of the quorum model.

use super::election::WritePause;
use super::placement::{DomainId, MemberId, Members};

/// Something that happened in the etcd cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Event {
    /// A domain failed.
    DomainFailed(DomainId),
    /// The domain had already failed, so nothing changed.
    AlreadyFailed(DomainId),
    /// A domain recovered.
    DomainRepaired(DomainId),
    /// The domain had not failed, so nothing changed.
    NotFailed(DomainId),
    /// A member went down.
    MemberDown(MemberId),
    /// A member came back up.
    MemberUp(MemberId),
    /// The leader went down.
    LeaderDown(MemberId),
    /// The leader is running but cannot reach a quorum. It steps down after
    /// [`Timers::step_down`](super::Timers::step_down).
    LeaderPartitioned(MemberId),
    /// Before stepping down, the leader replicated entries that will not be committed. Reported
    /// only if clients write continuously.
    UncommittedAppended {
        /// The members that have the entries.
        replicas: Members,
    },
    /// A leader was elected.
    Elected {
        /// The new leader.
        leader: MemberId,
        /// The kind of election, which determines how long writes were unavailable.
        pause: WritePause,
    },
    /// No member can reach a quorum.
    NoQuorum {
        /// The number of running voting members.
        up: u8,
        /// The number of members needed for a quorum.
        quorum: u8,
    },
    /// Some members can reach a quorum, but each is denied votes because its log is out of date.
    /// This lasts until another member returns.
    ElectionBlockedByLogs {
        /// The members that can reach a quorum.
        candidates: Members,
    },
    /// A member rejoined with a higher term after failed campaigns, and the leader stepped down.
    /// This never happens with pre-vote.
    LeaderDisrupted {
        /// The member that rejoined.
        by: MemberId,
    },
    /// A lagging member caught up with the leader's log.
    CaughtUp {
        /// The member that caught up.
        member: MemberId,
        /// The number of its own uncommitted entries that it discarded.
        dropped: u32,
    },
    /// A quorum has the entry, and the write was acknowledged.
    Committed {
        /// The members that have the entry.
        replicas: Members,
    },
    /// Fewer than a quorum have the entry, so the client does not know the outcome.
    ReplicatedUncommitted {
        /// The members that have the entry.
        replicas: Members,
    },
    /// Leadership was transferred to this member.
    LeaderTransferred(MemberId),
    /// The member was already the leader, so nothing changed.
    AlreadyLeader(MemberId),
}
