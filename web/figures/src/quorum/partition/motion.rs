//! The path of a write through the members, slowed down so that the VPN's latency can be seen.

use crate::figure::Clock;
use crate::figure::motion::{Cue, Direction, Token};
use crate::quorum::picture::route;
use tsunagu_lessons::quorum::partition::{Click, Outcome, Partition, Side, Stage};
use tsunagu_model::quorum::MemberId;

/// How long a message within a site is shown, in milliseconds.
const LOCAL_HOP: u32 = 240;
/// How much slower than in the simulator a message crosses the VPN.
const SLOWDOWN: u32 = 30;

/// Returns the animations of the messages between members, for the last click or for the playback
/// of a failover.
pub(super) fn cues(state: &Partition, playback: Option<&Clock>) -> Vec<Cue> {
    let mut script = Script {
        state,
        cues: Vec::new(),
    };
    if let (Some(clock), Some(failover)) = (playback, state.failover) {
        for beat in clock.beats() {
            // The isolated leader keeps trying to reach its followers until it steps down.
            script.replicate(beat, failover.old_leader);
            if failover.stage == Stage::Elected {
                script.replicate(beat, state.leader());
            }
        }
        return script.cues;
    }
    match state.outcome {
        Outcome::Committed(commit) => {
            let leader = state.leader();
            let received = script.send(0, commit.via, leader, Token::Data).unwrap_or(0);
            let committed = script.replicate(received, leader).unwrap_or(received);
            let answered = script.send(committed, leader, commit.via, Token::Reply);
            for (step, time) in (1..).zip([received, committed, answered.unwrap_or(committed)]) {
                script.cues.push(Cue::change_from(
                    time,
                    format!(".steps li:nth-child({step})"),
                    r#""opacity":0.4"#,
                ));
            }
        }
        Outcome::Rejected(Click::Write(side), _) => {
            script.send(0, side.first_member(), state.leader(), Token::Data);
        }
        Outcome::Stalled(Click::Write(Side::Majority)) => {
            let [from, old_leader] = [Side::Majority, Side::Minority].map(Side::first_member);
            script.send(0, from, old_leader, Token::Data);
        }
        Outcome::Stalled(Click::Write(Side::Minority)) => {
            script.replicate(0, Side::Minority.first_member());
        }
        _ => {}
    }
    script.cues
}

struct Script<'a> {
    state: &'a Partition,
    cues: Vec<Cue>,
}

impl Script<'_> {
    /// Sends an entry to every follower. Returns the time at which a majority has answered.
    fn replicate(&mut self, start: u32, leader: MemberId) -> Option<u32> {
        let world = &self.state.world;
        let mut answers = Vec::new();
        for member in world.placement().voters().iter() {
            let received = self.send(start, leader, member, Token::Data);
            answers.extend(received.and_then(|time| self.send(time, member, leader, Token::Reply)));
        }
        answers.sort_unstable();
        answers.get(world.votes().needed - 1).copied()
    }

    /// Sends a message, and returns the time of its arrival. It bounces off a VPN that is cut.
    fn send(&mut self, start: u32, from: MemberId, to: MemberId, token: Token) -> Option<u32> {
        if from == to {
            return Some(start);
        }
        let world = &self.state.world;
        let mut route = route(world, from, to);
        let duration = LOCAL_HOP + SLOWDOWN * world.placement().round_trip(from, to).0 as u32 / 2;
        if Side::of(from) != Side::of(to) && self.state.is_cut() {
            route.pop();
            self.cues.push(Cue::travel(
                start,
                duration,
                Token::Rejected,
                &route,
                Direction::Bounce,
            ));
            return None;
        }
        self.cues.push(Cue::travel(
            start,
            duration,
            token,
            &route,
            Direction::Forward,
        ));
        Some(start + duration)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::motion::Effect;

    /// Returns the time at which a write is shown as committed, and the number of bounces.
    fn play(clicks: &[Click]) -> (Option<u32>, usize) {
        let cues = cues(&Partition::replay(clicks), None);
        let commit = cues.iter().filter_map(Cue::change).max();
        let is_bounce = |cue: &&Cue| {
            matches!(
                cue.effect,
                Effect::Travel {
                    direction: Direction::Bounce,
                    ..
                }
            )
        };
        (commit, cues.iter().filter(is_bounce).count())
    }

    #[test]
    fn a_commit_waits_only_for_the_majority() {
        let write = Click::Write(Side::Majority);
        let local = Some(2 * LOCAL_HOP);
        assert_eq!(play(&[write]), (local, 0));
        assert_eq!(play(&[Click::ToggleVpn, write]), (local, 1));
        let remote_leader = Click::MoveLeader(Side::Minority.first_member());
        assert_eq!(
            play(&[remote_leader, write]),
            (Some(4 * LOCAL_HOP + 40 * SLOWDOWN), 0)
        );
    }

    #[test]
    fn a_cut_link_stops_a_write_from_the_minority() {
        assert_eq!(
            play(&[Click::ToggleVpn, Click::Write(Side::Minority)]),
            (None, 1)
        );
    }
}
