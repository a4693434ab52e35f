//! The hints of the `partition` figure.

use tsunagu_lessons::quorum::partition::{Click, Outcome, Partition, Side, Stage};
use tsunagu_lessons::quorum::text::partition::Hint;

/// A result that the reader should see.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Goal {
    /// A write that commits within the majority site, without crossing the VPN.
    LocalCommit,
    /// A write while the leader is in the minority site.
    RemoteCommit,
    /// The last stage of a failover.
    Failover,
    /// A write that fails on the minority side of the partition.
    MinorityWrite,
}

/// The goals that have not been reached yet.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Tour(Vec<Goal>);

impl Default for Tour {
    fn default() -> Tour {
        Tour(vec![
            Goal::LocalCommit,
            Goal::RemoteCommit,
            Goal::Failover,
            Goal::MinorityWrite,
        ])
    }
}

impl Tour {
    /// Removes the goal that this state reaches, if any.
    pub(super) fn observe(&mut self, state: &Partition) {
        let reached = match state.outcome {
            Outcome::Committed(_) if Side::of(state.leader()) == Side::Minority => {
                Goal::RemoteCommit
            }
            Outcome::Committed(commit) if commit.via == state.leader() => Goal::LocalCommit,
            Outcome::Failover(Stage::SteppedDown) => Goal::Failover,
            Outcome::Rejected(Click::Write(_), _) => Goal::MinorityWrite,
            _ => return,
        };
        self.0.retain(|&goal| goal != reached);
    }

    /// Returns the next click toward the first remaining goal, with its hint. A failover in
    /// progress is finished first.
    pub(super) fn suggest(&self, state: &Partition) -> Option<(Click, Hint)> {
        let goal = self.0.first()?;
        let is_leader_in_minority = Side::of(state.leader()) == Side::Minority;
        let move_leader = |side: Side| Click::MoveLeader(side.first_member());
        Some(match goal {
            _ if state.next_stage() == Some(Stage::Elected) => (Click::Wait, Hint::Election),
            _ if state.next_stage().is_some() => (Click::Wait, Hint::StepDown),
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
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Follows the hints after `clicks`, and returns how many there were.
    fn follow(mut clicks: Vec<Click>) -> usize {
        let mut tour = Tour::default();
        for count in 0..20 {
            let state = Partition::replay(&clicks);
            tour.observe(&state);
            match tour.suggest(&state) {
                Some((click, _)) => clicks.push(click),
                None => return count,
            }
        }
        panic!("the tour does not finish: {clicks:?}");
    }

    #[test]
    fn the_tour_takes_seven_clicks() {
        assert_eq!(follow(Vec::new()), 7);
    }

    #[test]
    fn the_tour_finishes_from_every_stage_of_a_failover() {
        let move_leader = Click::MoveLeader(Side::Minority.first_member());
        let clicks = [move_leader, Click::ToggleVpn, Click::Wait, Click::Wait];
        for count in 1..=clicks.len() {
            assert!(follow(clicks[..count].to_vec()) > 0);
        }
    }
}
