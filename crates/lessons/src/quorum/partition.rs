//! The `partition` figure: the latency that a VPN between two sites adds to a write, and what
//! happens when the VPN is cut.
//!
//! The simulator completes an election within one command. [`Failover`] splits it into stages that
//! the reader can step through.

use super::examples::PlacementSpec;
use super::{MemberStatus, Phase};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::Model;
use tsunagu_model::quorum::{
    Command, DomainKind, Domains, MemberId, Numbered, Rejection, Rule, Settings, World,
};
use tsunagu_model::time::{Millis, Timing};

/// The figure's name in permalinks.
pub const SLUG: &str = "partition";

const PLACEMENT: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("vpn", DomainKind::Link),
    ],
    voters: &[&["site-a"], &["site-a"], &["site-b"]],
    links: &[("site-a", "site-b", &["vpn"])],
};

/// A side of the VPN.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Side {
    /// Site A, with m1 and m2.
    Majority,
    /// Site B, with m3.
    Minority,
}

impl Side {
    /// Returns the side that a member is on.
    #[must_use]
    pub fn of(member: MemberId) -> Side {
        if member == Side::Minority.first_member() {
            Side::Minority
        } else {
            Side::Majority
        }
    }

    /// Returns the first member on this side.
    #[must_use]
    pub fn first_member(self) -> MemberId {
        MemberId::numbered(match self {
            Side::Majority => 0,
            Side::Minority => 2,
        })
    }
}

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Click {
    /// Transfers leadership to a member.
    MoveLeader(MemberId),
    /// Switches to the client on this side, which writes through a member, preferring the leader.
    Write(Side),
    /// Cuts or repairs the VPN.
    ToggleVpn,
    /// Shows a stage of the failover, if there is one. No other click moves the clock.
    Seek(Stage),
}

/// The result of the last click.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Nothing has been clicked.
    Initial,
    /// The requested member is the leader.
    LeaderMoved,
    /// A write was committed.
    Committed(Commit),
    /// The click was rejected.
    Rejected(Click, Rejection),
    /// The write or leadership transfer cannot complete, because a failover is in progress and the
    /// member that received it has no leader that can commit.
    Stalled(Click),
    /// The VPN was cut, and the leader kept its quorum.
    LeaderKept,
    /// A failover has reached this stage.
    Failover(Stage),
    /// The VPN was repaired.
    Repaired,
    /// The VPN was repaired before any member had timed out.
    RepairedInTime,
}

/// The network latency of a committed write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Commit {
    /// The member that received the request.
    pub via: MemberId,
    /// The round trip between that member and the leader.
    pub forwarding: Millis,
    /// The round trip between the leader and the member that completes its quorum.
    pub replication: Millis,
}

impl Commit {
    /// Returns the total network latency of the write.
    #[must_use]
    pub fn latency(self) -> Millis {
        self.forwarding + self.replication
    }
}

/// A stage of a failover. The stages are ordered by their typical times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Stage {
    /// The VPN is cut, and no member has timed out yet.
    Cut,
    /// The majority has elected a new leader.
    Elected,
    /// The old leader has stepped down.
    SteppedDown,
}

impl Stage {
    /// All stages, in order.
    pub const ALL: [Stage; 3] = [Stage::Cut, Stage::Elected, Stage::SteppedDown];

    fn next(self) -> Option<Stage> {
        Stage::ALL.into_iter().find(|&stage| stage > self)
    }
}

/// The election of a new leader after the old one is partitioned from the majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failover {
    /// The leader before the cut.
    pub old_leader: MemberId,
    /// The member that wins the election.
    pub successor: MemberId,
    /// The latest stage that has been reached.
    pub stage: Stage,
    election: Timing,
    step_down: Timing,
}

impl Failover {
    /// Returns the time from the cut to a stage, or `None` for the cut itself.
    #[must_use]
    pub fn time_of(self, stage: Stage) -> Option<Timing> {
        match stage {
            Stage::Cut => None,
            Stage::Elected => Some(self.election),
            Stage::SteppedDown => Some(self.step_down),
        }
    }
}

/// The state of the figure.
#[derive(Clone, Debug, PartialEq)]
pub struct Partition {
    /// The cluster, after any failover has finished.
    pub world: World,
    /// The failover that the cut caused. It is kept until the VPN is repaired.
    pub failover: Option<Failover>,
    /// The result of the last click.
    pub outcome: Outcome,
    /// The side from which the client writes.
    pub client: Side,
    /// The cluster and the client just before the VPN was cut, from which each stage is derived.
    before_cut: (World, Side),
}

impl Partition {
    /// Returns the state after these clicks, starting with m1 as the leader.
    #[must_use]
    pub fn replay(clicks: &[Click]) -> Partition {
        let world = World::new(PLACEMENT.build(), Settings::default(), None);
        let world = world.expect("only an explicit leader can be invalid");
        let mut partition = Partition {
            before_cut: (world.clone(), Side::Majority),
            world,
            failover: None,
            outcome: Outcome::Initial,
            client: Side::Majority,
        };
        for &click in clicks {
            partition.outcome = partition
                .apply(click)
                .unwrap_or_else(|rejection| Outcome::Rejected(click, rejection));
        }
        partition
    }

    /// Returns the leader that can commit, once any failover has finished.
    #[must_use]
    pub fn leader(&self) -> MemberId {
        self.world.leader().expect("site A always has a quorum")
    }

    /// Returns `true` if the VPN is cut.
    #[must_use]
    pub fn is_cut(&self) -> bool {
        !self.world.failed().is_empty()
    }

    /// Returns the stage after the current one, if a failover is in progress.
    #[must_use]
    pub fn next_stage(&self) -> Option<Stage> {
        self.failover?.stage.next()
    }

    /// Returns the status of a member at the current stage.
    #[must_use]
    pub fn status(&self, id: MemberId) -> MemberStatus {
        self.status_in(self.failover, id)
    }

    fn status_in(&self, failover: Option<Failover>, id: MemberId) -> MemberStatus {
        match failover {
            Some(failover) if id == failover.old_leader && failover.stage < Stage::SteppedDown => {
                MemberStatus::IsolatedLeader
            }
            Some(failover) if failover.stage < Stage::Elected => MemberStatus::Leaderless,
            _ => MemberStatus::of(&self.world, id),
        }
    }

    /// Returns one phase for each [`Stage`] of the failover or, without one, the only phase.
    #[must_use]
    pub fn phases(&self) -> Vec<Phase> {
        let phase = |failover: Option<Failover>| {
            let time = failover.and_then(|it| it.time_of(it.stage));
            let start = time.map_or(Millis::ZERO, |time| time.typical);
            let mut phase = Phase::new(start, &self.world, |id| self.status_in(failover, id));
            phase.via = Some(self.via());
            phase
        };
        let Some(failover) = self.failover else {
            return [phase(None)].into();
        };
        let at = |stage| phase(Some(Failover { stage, ..failover }));
        Stage::ALL.map(at).into()
    }

    /// Returns the member that receives the client's writes.
    fn via(&self) -> MemberId {
        let leader = self.leader();
        if Side::of(leader) == self.client {
            leader
        } else {
            self.client.first_member()
        }
    }

    /// Returns `ok`, or the slug of the rule that rejected the last click.
    #[must_use]
    pub fn outcome_slug(&self) -> &'static str {
        match &self.outcome {
            Outcome::Rejected(_, rejection) => World::slug(rejection),
            Outcome::Stalled(_) => Rule::LeaderUnreachable.as_str(),
            _ => "ok",
        }
    }

    fn apply(&mut self, click: Click) -> Result<Outcome, Rejection> {
        if let Click::Write(side) = click {
            self.client = side;
        }
        let stage = self.failover.map(|failover| failover.stage);
        match click {
            Click::Write(_) | Click::MoveLeader(_) if stage == Some(Stage::Cut) => {
                Ok(Outcome::Stalled(click))
            }
            // The old leader still accepts the write, but can never commit it.
            Click::Write(Side::Minority) if stage == Some(Stage::Elected) => {
                Ok(Outcome::Stalled(click))
            }
            Click::ToggleVpn if stage == Some(Stage::Cut) => {
                self.world = self.before_cut.0.clone();
                self.failover = None;
                Ok(Outcome::RepairedInTime)
            }
            Click::MoveLeader(member) => {
                self.world.apply(&Command::MoveLeader(member))?;
                Ok(Outcome::LeaderMoved)
            }
            Click::Write(_) => self.write().map(Outcome::Committed),
            Click::ToggleVpn if self.is_cut() => {
                self.world.apply(&Command::Repair(self.vpn()))?;
                self.failover = None;
                Ok(Outcome::Repaired)
            }
            Click::ToggleVpn => self.cut(),
            Click::Seek(stage) if self.failover.is_some() => {
                // Going back undoes what the reader has done since the cut.
                if self.failover.is_some_and(|it| stage < it.stage) {
                    (self.world, self.client) = self.before_cut.clone();
                    self.cut()?;
                }
                self.failover = self.failover.map(|failover| Failover { stage, ..failover });
                Ok(Outcome::Failover(stage))
            }
            Click::Seek(_) => Ok(self.outcome.clone()),
        }
    }

    fn write(&mut self) -> Result<Commit, Rejection> {
        let (leader, via) = (self.leader(), self.via());
        self.world.apply(&Command::Write {
            via,
            replicate_to: None,
        })?;
        let placement = self.world.placement();
        let replication = placement.commit_latency(leader, self.world.failed());
        Ok(Commit {
            via,
            forwarding: placement.round_trip(via, leader),
            replication: replication.expect("a leader has a quorum"),
        })
    }

    fn cut(&mut self) -> Result<Outcome, Rejection> {
        let old_leader = self.leader();
        self.before_cut = (self.world.clone(), self.client);
        self.world.apply(&Command::Fail(self.vpn()))?;
        if self.leader() == old_leader {
            return Ok(Outcome::LeaderKept);
        }
        let timers = self.world.settings().timers;
        self.failover = Some(Failover {
            old_leader,
            successor: self.leader(),
            stage: Stage::Cut,
            election: self.world.write_pause().duration(timers),
            step_down: timers.step_down(),
        });
        Ok(Outcome::Failover(Stage::Cut))
    }

    fn vpn(&self) -> Domains {
        self.world.placement().domains_of_kind(DomainKind::Link)
    }
}

/// Returns a link to the state after these clicks.
#[must_use]
pub fn permalink(clicks: &[Click]) -> String {
    permalink::create(SLUG, &clicks)
}

/// Decodes the [body of a permalink](crate::permalink) into the clicks to replay.
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed.
pub fn parse_permalink(body: &str) -> Result<Vec<Click>, LinkError> {
    permalink::read(body)
}

#[cfg(test)]
mod tests {
    use super::Click::{MoveLeader, Seek, ToggleVpn, Write};
    use super::MemberStatus::{Follower, IsolatedLeader, Leader, Leaderless};
    use super::Side::{Majority, Minority};
    use super::*;

    fn statuses(clicks: &[Click]) -> [MemberStatus; 3] {
        let partition = Partition::replay(clicks);
        [0, 1, 2].map(|number| partition.status(MemberId::numbered(number)))
    }

    #[test]
    fn latency_depends_on_the_sides_of_the_leader_and_the_client() {
        for (leader, client, expected) in [
            (Majority, Majority, 0),
            (Majority, Minority, 20),
            (Minority, Minority, 20),
            (Minority, Majority, 40),
        ] {
            let clicks = [MoveLeader(leader.first_member()), Write(client)];
            let Outcome::Committed(commit) = Partition::replay(&clicks).outcome else {
                panic!("{clicks:?} should commit");
            };
            assert_eq!(commit.latency(), Millis(expected), "{clicks:?}");
        }
    }

    #[test]
    fn an_isolated_leader_is_replaced_in_stages() {
        let clicks = [
            MoveLeader(Minority.first_member()),
            ToggleVpn,
            Seek(Stage::Elected),
            Seek(Stage::SteppedDown),
        ];
        assert_eq!(
            statuses(&clicks[..2]),
            [Leaderless, Leaderless, IsolatedLeader]
        );
        assert_eq!(statuses(&clicks[..3]), [Leader, Follower, IsolatedLeader]);
        assert_eq!(statuses(&clicks), [Leader, Follower, Leaderless]);

        let failover = Partition::replay(&clicks).failover.expect("a failover");
        let times = Stage::ALL.map(|stage| failover.time_of(stage).map(|time| time.typical));
        assert!(times.is_sorted(), "{times:?}");
    }

    #[test]
    fn the_minority_can_neither_write_nor_lead() {
        let m3 = Minority.first_member();
        for click in [Write(Minority), MoveLeader(m3)] {
            let partition =
                Partition::replay(&[MoveLeader(m3), ToggleVpn, Seek(Stage::SteppedDown), click]);
            assert_eq!(partition.outcome_slug(), "leader-unreachable");
            assert_eq!(partition.status(m3), Leaderless);
        }
    }

    #[test]
    fn the_old_leader_rejoins_as_a_follower() {
        let clicks = [
            MoveLeader(Minority.first_member()),
            ToggleVpn,
            Seek(Stage::Elected),
            ToggleVpn,
        ];
        assert_eq!(statuses(&clicks), [Leader, Follower, Follower]);
    }

    #[test]
    fn nothing_commits_before_the_election_and_no_click_skips_it() {
        let cut = [MoveLeader(Minority.first_member()), ToggleVpn];
        let after = |clicks: &[Click]| Partition::replay(&[&cut, clicks].concat());
        for click in [
            Write(Majority),
            Write(Minority),
            MoveLeader(Majority.first_member()),
        ] {
            assert_eq!(after(&[click]).outcome, Outcome::Stalled(click));
            assert_eq!(after(&[click]).next_stage(), Some(Stage::Elected));
        }
        let elected = after(&[Seek(Stage::Elected), Write(Majority)]);
        assert!(matches!(elected.outcome, Outcome::Committed(_)));
        assert_eq!(elected.next_stage(), Some(Stage::SteppedDown));
        assert_eq!(after(&[ToggleVpn]).leader(), Minority.first_member());
    }

    #[test]
    fn a_transfer_after_the_election_lasts_until_the_clock_goes_back() {
        let (m2, m3) = (MemberId::numbered(1), Minority.first_member());
        let moved = [
            MoveLeader(m3),
            ToggleVpn,
            Seek(Stage::Elected),
            MoveLeader(m2),
        ];
        let leader = |clicks: &[Click]| Partition::replay(&[&moved, clicks].concat()).leader();
        assert_eq!(leader(&[Seek(Stage::SteppedDown)]), m2);
        assert_ne!(leader(&[Seek(Stage::Cut), Seek(Stage::Elected)]), m2);
    }

    #[test]
    fn going_back_returns_the_client_to_where_it_was_at_the_cut() {
        let m3 = Minority.first_member();
        let mut clicks = Vec::from([
            MoveLeader(m3),
            ToggleVpn,
            Seek(Stage::SteppedDown),
            Write(Minority),
        ]);
        assert_eq!(Partition::replay(&clicks).client, Minority);
        clicks.push(Seek(Stage::Cut));
        assert_eq!(Partition::replay(&clicks).client, Majority);
    }

    #[test]
    fn clicks_round_trip_through_a_link() {
        let clicks = [
            MoveLeader(MemberId::numbered(1)),
            Write(Minority),
            ToggleVpn,
            Seek(Stage::Cut),
        ];
        let link = permalink(&clicks);
        assert_eq!(
            parse_permalink(&permalink::body(&link)),
            Ok(clicks.to_vec())
        );
    }
}
