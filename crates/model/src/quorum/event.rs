//! The events of the quorum model.

use super::election::WritePause;
use super::placement::{Dependencies, DomainId, MemberId, Members};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;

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
    /// A member lost its data.
    DiskLost(MemberId),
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
    /// A member was added. Unless it is a learner, it is included in the quorum calculation from
    /// now on, even before it has started.
    MemberAdded {
        /// The new member.
        member: MemberId,
        /// The member's name.
        name: Arc<str>,
        /// The failure domains that the member depends on.
        dependencies: Dependencies,
        /// Whether the member is a non-voting learner.
        learner: bool,
        /// The member's direct links to other members, each as the peer, the failure domains that
        /// the link passes through, and the round-trip time.
        links: Vec<(MemberId, Dependencies, Millis)>,
    },
    /// A newly added member started.
    MemberStarted(MemberId),
    /// The member had already started, so nothing changed.
    AlreadyStarted(MemberId),
    /// A learner became a voting member.
    MemberPromoted(MemberId),
    /// A member was removed.
    MemberRemoved(MemberId),
    /// Leadership was transferred to this member.
    LeaderTransferred(MemberId),
    /// The member was already the leader, so nothing changed.
    AlreadyLeader(MemberId),
    /// A snapshot was taken.
    SnapshotTaken {
        /// The member whose data was saved.
        member: MemberId,
        /// The number of acknowledged writes in the snapshot.
        writes: u32,
    },
    /// A member was restarted as a single-member cluster.
    NewClusterForced {
        /// The surviving member.
        survivor: MemberId,
        /// The number of acknowledged writes that were lost.
        lost_writes: u32,
    },
    /// A new cluster was restored from the snapshot.
    SnapshotRestored {
        /// The members of the new cluster.
        members: Members,
        /// The number of acknowledged writes that were lost.
        lost_writes: u32,
    },
    /// A new cluster was created, but the remaining members of the old one can still form a quorum.
    /// There are now two diverging clusters with the same clients and certificates.
    SplitBrain {
        /// The members that could lead the old cluster.
        leaders: Members,
    },
}
