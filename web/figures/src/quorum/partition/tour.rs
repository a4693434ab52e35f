//! The hints of the `partition` figure.

use tsunagu_lessons::quorum::partition::{Click, Outcome, Partition, Side, Stage};
use tsunagu_lessons::quorum::text::partition::Hint;

/// A result that the reader should see.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// A write that commits within the majority site, without crossing the VPN.
    LocalCommit,
    /// A write while the leader is in the minority site.
    RemoteCommit,
    /// The last stage of a failover.
    Failover,
    /// A write that fails on the minority side of the partition.
    MinorityWrite,
}

impl Goal {
    /// All goals, in the order of the tour.
    pub(super) const ALL: [Goal; 4] = [
        Goal::LocalCommit,
        Goal::RemoteCommit,
        Goal::Failover,
        Goal::MinorityWrite,
    ];

    /// Returns whether the last click has reached this goal.
    pub(super) fn is_reached(self, state: &Partition) -> bool {
        self == match state.outcome {
            Outcome::Committed(_) if Side::of(state.leader()) == Side::Minority => {
                Goal::RemoteCommit
            }
            Outcome::Committed(commit) if commit.via == state.leader() => Goal::LocalCommit,
            Outcome::Failover(Stage::SteppedDown) => Goal::Failover,
            Outcome::Rejected(Click::Write(_), _) => Goal::MinorityWrite,
            _ => return false,
        }
    }

    /// Returns the next click toward this goal, with its hint. A failover in progress is finished
    /// first.
    pub(super) fn next_click(self, state: &Partition) -> (Click, Hint) {
        match state.next_stage() {
            Some(stage @ Stage::Elected) => return (Click::Seek(stage), Hint::Election),
            Some(stage) => return (Click::Seek(stage), Hint::StepDown),
            None => {}
        }
        let is_leader_in_minority = Side::of(state.leader()) == Side::Minority;
        let move_leader = |side: Side| Click::MoveLeader(side.first_member());
        match self {
            Goal::LocalCommit if is_leader_in_minority => {
                (move_leader(Side::Majority), Hint::MajorityLeader)
            }
            Goal::LocalCommit => (Click::Write(Side::Majority), Hint::LocalWrite),
            Goal::RemoteCommit | Goal::Failover if state.is_cut() => {
                (Click::ToggleVpn, Hint::Repair)
            }
            Goal::RemoteCommit | Goal::Failover if !is_leader_in_minority => {
                (move_leader(Side::Minority), Hint::MinorityLeader)
            }
            Goal::RemoteCommit => (Click::Write(Side::Majority), Hint::RemoteWrite),
            Goal::MinorityWrite if state.is_cut() => {
                (Click::Write(Side::Minority), Hint::MinorityWrite)
            }
            Goal::Failover | Goal::MinorityWrite => (Click::ToggleVpn, Hint::Cut),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::Vpn;
    use super::*;
    use crate::figure::Demo;

    /// Follows the hints after `clicks`, and returns how many there were.
    fn follow(clicks: Vec<Click>) -> usize {
        Demo::after(Vpn::new(clicks), []).follow().len()
    }

    #[test]
    fn the_tour_takes_seven_clicks() {
        assert_eq!(follow(Vec::new()), 7);
    }

    #[test]
    fn the_tour_finishes_from_every_stage_of_a_failover() {
        let move_leader = Click::MoveLeader(Side::Minority.first_member());
        let clicks = [
            move_leader,
            Click::ToggleVpn,
            Click::Seek(Stage::Elected),
            Click::Seek(Stage::SteppedDown),
        ];
        for count in 1..=clicks.len() {
            assert!(follow(clicks[..count].to_vec()) > 0);
        }
    }
}
