//! The `slow-vpn` figure: how slow the link between two sites can be before elections fail.
//!
//! The members m1 and m2 are in one site, and m3 is across the VPN. When the leader m1 fails, m2
//! needs the vote of m3 to succeed it.

use super::examples::PlacementSpec;
use super::{MemberStatus, Phase};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::Model;
use tsunagu_model::quorum::{Command, DomainKind, LinkMargin, MemberId, Numbered, Settings, World};
use tsunagu_model::time::Millis;

/// The figure's name in permalinks.
pub const SLUG: &str = "slow-vpn";

/// The round-trip times on the slider.
pub const ROUND_TRIPS: [Millis; 7] = [
    Millis(20),
    Millis(50),
    Millis(100),
    Millis(300),
    Millis(800),
    Millis(1000),
    Millis(2000),
];

/// The host of m1, which leads at first.
pub const LEADER_HOST: &str = "host-1";

const PLACEMENT: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("vpn", DomainKind::Link),
        (LEADER_HOST, DomainKind::Host),
        ("host-2", DomainKind::Host),
        ("host-3", DomainKind::Host),
    ],
    voters: &[
        &["site-a", LEADER_HOST],
        &["site-a", "host-2"],
        &["site-b", "host-3"],
    ],
    links: &[("site-a", "site-b", &["vpn"])],
};

/// A stage of the playback, from the failure of the leader to the result of the election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// The leader has stopped, and no follower has timed out yet.
    Silence,
    /// m2 asks for a vote.
    Election,
    /// m2 has timed out again before the answer came.
    Retry,
    /// The final state: there is a leader or, if the VPN is too slow, elections keep failing.
    Result,
}

/// The reader's choices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlowVpn {
    /// The position of the slider for the VPN's round-trip time, as an index into [`ROUND_TRIPS`].
    pub position: usize,
    /// Whether m1, which leads at first, has failed. Its successor needs a vote from across the VPN.
    pub is_leader_down: bool,
}

impl SlowVpn {
    /// Returns the round-trip time of the VPN.
    #[must_use]
    pub const fn round_trip(self) -> Millis {
        ROUND_TRIPS[self.position]
    }

    /// Returns the cluster, assuming that any election succeeds. See [`SlowVpn::margin`].
    #[must_use]
    pub fn world(self) -> World {
        let placement = PLACEMENT.build_with(self.round_trip());
        let host = placement.domain_named(LEADER_HOST).into_iter().collect();
        let leader = Some(MemberId::numbered(0));
        let mut world = World::new(placement, Settings::default(), leader).expect("m1 can lead");
        if self.is_leader_down {
            // The host exists, so this is never rejected.
            let _ = world.apply(&Command::Fail(host));
        }
        world
    }

    /// Returns the network latency of a commit. The vote that decides an election takes equally
    /// long.
    #[must_use]
    pub fn latency(self) -> Millis {
        let world = self.world();
        let (leader, failed) = (world.leader(), world.failed());
        leader
            .and_then(|it| world.placement().commit_latency(it, failed))
            .unwrap_or_default()
    }

    /// Returns the margin that the default election timeout leaves over [`SlowVpn::latency`].
    #[must_use]
    pub fn margin(self) -> LinkMargin {
        Settings::default().timers.margin(self.latency())
    }

    /// Returns each stage with its time since the start of the playback. The times assume that a
    /// follower waits for exactly the election timeout, whereas a real one picks a random time of
    /// up to twice as long. An election takes two round trips: the pre-vote and the vote.
    #[must_use]
    pub fn stages(self) -> Vec<(Millis, Stage)> {
        if !self.is_leader_down {
            return vec![(Millis::ZERO, Stage::Result)];
        }
        let timeout = Settings::default().timers.election;
        let mut stages = vec![(Millis::ZERO, Stage::Silence), (timeout, Stage::Election)];
        if self.margin() == LinkMargin::Exceeded {
            stages.extend([
                (Millis(2 * timeout.0), Stage::Retry),
                (Millis(3 * timeout.0), Stage::Result),
            ]);
        } else {
            stages.push((timeout + Millis(2 * self.latency().0), Stage::Result));
        }
        stages
    }

    /// Returns one phase for each of the [`stages`](SlowVpn::stages).
    #[must_use]
    pub fn phases(self) -> Vec<Phase> {
        let world = self.world();
        let phase = |(start, stage)| Phase::new(start, &world, |id| self.status(id, stage));
        self.stages().into_iter().map(phase).collect()
    }

    /// Returns the times before `end` at which m2 asks m3 for its vote.
    pub fn vote_requests(self, end: Millis) -> impl Iterator<Item = Millis> {
        let (timeout, stages) = (Settings::default().timers.election, self.stages());
        let (until, interval) = match self.margin() {
            LinkMargin::Exceeded => (end, timeout),
            _ => (stages[stages.len() - 1].0, self.round_trip()),
        };
        (timeout.0..until.0)
            .step_by(interval.0 as usize)
            .map(Millis)
    }

    /// Returns the status of a member.
    #[must_use]
    pub fn status(self, id: MemberId, stage: Stage) -> MemberStatus {
        let status = MemberStatus::of(&self.world(), id);
        match stage {
            Stage::Result if self.margin() != LinkMargin::Exceeded => status,
            Stage::Silence if status != MemberStatus::Down => MemberStatus::Leaderless,
            _ => status.during_election(),
        }
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(self) -> String {
        permalink::create(SLUG, &self)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed or the position is out of range.
    pub fn parse_permalink(body: &str) -> Result<SlowVpn, LinkError> {
        let link: SlowVpn = permalink::read(body)?;
        (link.position < ROUND_TRIPS.len())
            .then_some(link)
            .ok_or(LinkError::InvalidState)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use LinkMargin::{Ample, Exceeded, Thin};

    #[test]
    fn elections_fail_from_one_election_timeout_and_only_if_they_need_the_vpn() {
        let margins = |is_leader_down| {
            [0, 1, 2, 3, 4, 5, 6].map(|position| {
                SlowVpn {
                    position,
                    is_leader_down,
                }
                .margin()
            })
        };
        assert_eq!(margins(false), [Ample; 7]);
        assert_eq!(
            margins(true),
            [Ample, Ample, Ample, Thin, Thin, Exceeded, Exceeded]
        );
    }
}
