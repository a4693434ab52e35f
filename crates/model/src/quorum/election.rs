//! The duration of the write outage after a leader is lost, and the commit latency of a healthy
//! leader.

use super::placement::{Domains, MemberId, Members, Placement};
use super::reach::Reachability;
use super::tally::quorum;
use crate::time::{Millis, Timing};
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::VariantNames;

/// etcd requires the election timeout to be at least this many heartbeat intervals.
const MIN_HEARTBEATS_PER_ELECTION: u64 = 5;

/// The longest election timeout that etcd accepts.
const MAX_ELECTION_TIMEOUT: Millis = Millis::secs(50);

/// etcd's heartbeat interval and election timeout, which are the same on every member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Timers {
    /// `--heartbeat-interval`: how often the leader sends heartbeats.
    pub heartbeat: Millis,
    /// `--election-timeout`: how long a follower waits for a heartbeat before it starts an
    /// election.
    pub election: Millis,
}

impl Default for Timers {
    /// Returns etcd's defaults of 100 ms and 1000 ms.
    fn default() -> Timers {
        Timers {
            heartbeat: Millis(100),
            election: Millis(1000),
        }
    }
}

/// The reason why etcd refuses to start with these timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidTimers {
    /// One of the timers is 0.
    #[error("the heartbeat interval and the election timeout must not be 0")]
    Zero,
    /// The election timeout is less than five heartbeat intervals.
    #[error("the election timeout is less than five heartbeat intervals")]
    ElectionTimeoutTooShort,
    /// The election timeout is more than 50 s.
    #[error("the election timeout is more than 50 s")]
    ElectionTimeoutTooLong,
}

/// How much margin the election timeout leaves over the round-trip time of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkMargin {
    /// The election timeout is at least ten round trips, as etcd's tuning page asks.
    Ample,
    /// Elections succeed on a steady link, but jitter, loss or a slow disk can depose the leader.
    Thin,
    /// A candidate starts its next election before the votes of the last one have returned.
    Exceeded,
}

impl Timers {
    /// Returns the margin that the election timeout leaves if the vote that completes the quorum
    /// takes `round_trip` to arrive.
    ///
    /// Sources: etcd's tuning page, and runs of etcd's Raft library with the default timers, which
    /// kept one leader at 800 ms and committed nothing at 1000 ms.
    #[must_use]
    pub fn margin(self, round_trip: Millis) -> LinkMargin {
        if round_trip >= self.election {
            LinkMargin::Exceeded
        } else if round_trip.0.saturating_mul(10) > self.election.0 {
            LinkMargin::Thin
        } else {
            LinkMargin::Ample
        }
    }

    /// Validates the timers as etcd does. Source: etcd `server/embed/config.go`, `Validate`.
    ///
    /// # Errors
    /// Returns the first problem found.
    pub const fn validate(self) -> Result<Timers, InvalidTimers> {
        if self.heartbeat.0 == 0 || self.election.0 == 0 {
            Err(InvalidTimers::Zero)
        } else if self.election.0 < self.heartbeat.0.saturating_mul(MIN_HEARTBEATS_PER_ELECTION) {
            Err(InvalidTimers::ElectionTimeoutTooShort)
        } else if self.election.0 > MAX_ELECTION_TIMEOUT.0 {
            Err(InvalidTimers::ElectionTimeoutTooLong)
        } else {
            Ok(self)
        }
    }

    /// Returns how long after a partition a leader without quorum steps down.
    ///
    /// Once per election timeout, the leader checks whether a quorum has responded since the last
    /// check. The first check after a partition usually passes, and the second fails. The first
    /// check fails only if the partition began within one heartbeat of the previous check.
    #[must_use]
    pub const fn step_down(self) -> Timing {
        let (heartbeat, timeout) = (self.heartbeat.0, self.election.0);
        timing_ms(
            timeout.saturating_sub(heartbeat),
            timeout + timeout / 2,
            2 * timeout,
        )
    }
}

/// How the cluster got its leader, which determines how long writes were unavailable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantNames)]
pub enum WritePause {
    /// The leader kept its quorum, so there was no pause.
    #[strum(serialize = "kept")]
    LeaderKept,
    /// A quorum of voting members lost contact with the old leader, so they elect a new one as soon
    /// as their election timeout expires.
    #[strum(serialize = "free")]
    Election,
    /// Every quorum includes a member that still receives heartbeats from the old leader, and does
    /// not vote until that leader steps down. This needs at least four voting members.
    #[strum(serialize = "lease-blocked")]
    LeaseBlocked,
    /// There was no leader, and enough voting members reconnected.
    #[strum(serialize = "quorum-restored")]
    QuorumRestored,
    /// A member rejoined after failed campaigns, and its higher term deposed the leader. This
    /// happens only without pre-vote.
    #[strum(serialize = "disrupted")]
    Disrupted,
}

impl WritePause {
    /// Returns the stable slug.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }

    /// Returns how long writes are unavailable after the triggering event. The upper bound,
    /// [`Timing::latest`], allows for one split vote and another election timeout.
    ///
    /// `tests/conformance/raft.rs` checks these ranges against recorded runs of etcd's Raft
    /// library.
    #[must_use]
    pub const fn duration(self, timers: Timers) -> Timing {
        let (heartbeat, timeout) = (timers.heartbeat.0, timers.election.0);
        match self {
            WritePause::LeaderKept => timing_ms(0, 0, 0),
            WritePause::Election => timing_ms(
                timeout.saturating_sub(2 * heartbeat),
                timeout + timeout / 5,
                4 * timeout,
            ),
            WritePause::LeaseBlocked => timing_ms(
                (2 * timeout).saturating_sub(2 * heartbeat),
                2 * timeout + 3 * timeout / 4,
                6 * timeout,
            ),
            WritePause::QuorumRestored => timing_ms(0, timeout + timeout / 2, 5 * timeout),
            WritePause::Disrupted => timing_ms(0, 2 * timeout + timeout / 2, 5 * timeout),
        }
    }
}

const fn timing_ms(earliest: u64, typical: u64, latest: u64) -> Timing {
    Timing {
        earliest: Millis(earliest),
        typical: Millis(typical),
        latest: Millis(latest),
    }
}

impl Placement {
    /// Returns how writes pause if these domains fail at once, assuming that all members have the
    /// same log. `None` means that no leader can be elected.
    #[must_use]
    pub fn write_pause(&self, leader: MemberId, failed: Domains) -> Option<WritePause> {
        let reach = self.reachability(failed);
        classify_pause(&reach, leader, reach.possible_leaders())
    }

    /// Returns the round-trip time between two members, summed over all links between them.
    #[must_use]
    pub fn round_trip(&self, a: MemberId, b: MemberId) -> Millis {
        let member_links = self
            .member_links
            .iter()
            .filter(|link| (link.a, link.b) == (a, b) || (link.b, link.a) == (a, b));
        member_links.fold(Millis::ZERO, |sum, member_link| {
            sum + self.links[usize::from(member_link.link)].round_trip
        })
    }

    /// Returns the network latency of a write at the leader: the round trip to the member that
    /// completes the quorum. A linearizable read takes as long. A client of another member also
    /// waits for the round trip to the leader. Returns `None` without a quorum.
    ///
    /// Not modeled: queuing, and the one `fdatasync` per write (about 1 ms on an SSD and 10 ms on a
    /// hard disk).
    #[must_use]
    pub fn commit_latency(&self, leader: MemberId, failed: Domains) -> Option<Millis> {
        let reach = self.reachability(failed);
        if !reach.has_quorum(leader) {
            return None;
        }
        let others = reach
            .reachable_from(leader)
            .intersection(self.voters())
            .iter()
            .filter(|&id| id != leader);
        let mut round_trips: Vec<Millis> = others.map(|id| self.round_trip(leader, id)).collect();
        round_trips.sort_unstable();
        // The leader's own vote needs no round trip, so it waits for `quorum - 1` other members.
        // The last of them is at index `quorum - 2`. A quorum of one has no latency.
        let Some(index) = quorum(self.voters().len()).checked_sub(2) else {
            return Some(Millis::ZERO);
        };
        Some(round_trips.get(index).copied().unwrap_or_default())
    }
}

/// Returns how writes pause, or `None` if the leader has lost its quorum and no member is
/// `electable`.
pub(super) fn classify_pause(
    reach: &Reachability,
    leader: MemberId,
    electable: Members,
) -> Option<WritePause> {
    if reach.has_quorum(leader) {
        Some(WritePause::LeaderKept)
    } else if electable.is_empty() {
        None
    } else if reach.can_elect_without(leader, electable) {
        Some(WritePause::Election)
    } else {
        Some(WritePause::LeaseBlocked)
    }
}
