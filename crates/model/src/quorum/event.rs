//! The events of the quorum model.

use super::election::Pause;
use super::placement::{DomainId, MemberId, Members, Needs};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Something that happened in the etcd cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Event {
    /// A domain failed.
    Failed(DomainId),
    /// The domain had already failed, so nothing changed.
    AlreadyFailed(DomainId),
    /// A domain recovered.
    Repaired(DomainId),
    /// The domain had not failed, so nothing changed.
    NotFailed(DomainId),
    /// A member went down.
    Down(MemberId),
    /// A member came back up.
    Up(MemberId),
    /// A member lost its data.
    DiskLost(MemberId),
    /// The leader went down.
    LeaderDied(MemberId),
    /// The leader is running but cannot reach a quorum. It steps down after
    /// [`Timers::step_down`](super::Timers::step_down).
    LeaderCutOff(MemberId),
    /// Before stepping down, the leader replicated entries that will not be committed. Reported
    /// only if clients write continuously.
    Appended {
        /// The members that have the entries.
        holders: Members,
    },
    /// A leader was elected.
    Elected {
        /// The new leader.
        leader: MemberId,
        /// The kind of election, which determines how long writes were unavailable.
        pause: Pause,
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
    LogsBlock {
        /// The members that can reach a quorum.
        possible: Members,
    },
    /// A member rejoined with a higher term after failed campaigns, and the leader stepped down.
    /// This never happens with pre-vote.
    Disturbed {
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
        holders: Members,
    },
    /// Fewer than a quorum have the entry, so the client does not know the outcome.
    HandedOut {
        /// The members that have the entry.
        holders: Members,
    },
    /// A member was added, and counts toward the cluster size from now on.
    Added {
        /// The new member.
        member: MemberId,
        /// The member's name.
        name: Arc<str>,
        /// The failure domains that the member depends on.
        needs: Needs,
        /// Whether the member is a non-voting learner.
        learner: bool,
        /// The member's direct links to other members.
        links: Vec<(MemberId, Needs, Millis)>,
    },
    /// A newly added member started.
    Started(MemberId),
    /// The member had already started, so nothing changed.
    AlreadyStarted(MemberId),
    /// A learner became a voting member.
    Promoted(MemberId),
    /// A member was removed.
    Removed(MemberId),
    /// Leadership was transferred to this member.
    Moved(MemberId),
    /// The member was already the leader, so nothing changed.
    AlreadyLeads(MemberId),
    /// A snapshot was taken.
    SnapshotTaken {
        /// The member whose data was saved.
        member: MemberId,
        /// The number of acknowledged writes in the snapshot.
        writes: u32,
    },
    /// A member was restarted as a single-member cluster.
    Forced {
        /// The surviving member.
        survivor: MemberId,
        /// The number of acknowledged writes that were lost.
        lost: u32,
    },
    /// A new cluster was restored from the snapshot.
    Restored {
        /// The members of the new cluster.
        onto: Members,
        /// The number of acknowledged writes that were lost.
        lost: u32,
    },
    /// The members left behind can form their own quorum. There are now two diverging clusters with
    /// the same clients and certificates.
    TwoHistories {
        /// The members that could lead the old cluster.
        leaders: Members,
    },
}
