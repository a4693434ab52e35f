//! The way of one write: to the leader, from there to the other members, and their votes back.
//!
//! Times are in milliseconds of playback since the write was sent. They are far slower than a real
//! write, and keep only the order of the simulator's round-trip times.

use super::diagram::Diagram;
use super::route;
use crate::figure::motion::{Cue, Direction, Token};
use tsunagu_lessons::quorum::Phase;
use tsunagu_model::quorum::MemberId;

/// How long a write takes from the stream to the first member.
const ENTRY: u32 = 300;
/// How long a message takes between two members of one site.
const LOCAL_HOP: u32 = 400;
/// The pause between the end of a write and the next.
const PAUSE: u32 = 400;

/// What happens to each write of a [`Phase`].
pub(super) struct Journey {
    cues: Vec<Cue>,
    /// When each vote reaches the leader, in order. It is empty if the write has to wait.
    votes: Vec<u32>,
    /// When the write commits, or starts to wait.
    pub(super) end: u32,
}

impl Journey {
    pub(super) fn new(phase: &Phase, diagram: &Diagram) -> Journey {
        let mut script = Script {
            phase,
            diagram,
            cues: Vec::new(),
        };
        let (votes, end) = match (phase.via, phase.committer()) {
            (Some(via), Some(leader)) => script.commit(via, leader),
            (via, _) => (Vec::new(), script.bounce(via)),
        };
        let cues = script.cues;
        Journey { cues, votes, end }
    }

    pub(super) const fn commits(&self) -> bool {
        !self.votes.is_empty()
    }

    /// Returns the time from this write to the next.
    pub(super) const fn period(&self) -> u32 {
        self.end + PAUSE
    }

    /// Returns the number of votes that the leader has at this time.
    pub(super) fn votes_at(&self, time: u32) -> usize {
        self.votes.partition_point(|&vote| vote <= time)
    }

    /// Returns the animations of a write that is sent at `start`.
    pub(super) fn cues(&self, start: u32) -> impl Iterator<Item = Cue> {
        self.cues.iter().map(move |cue| Cue {
            start: start + cue.start,
            ..cue.clone()
        })
    }
}

struct Script<'a> {
    phase: &'a Phase,
    diagram: &'a Diagram,
    cues: Vec<Cue>,
}

impl Script<'_> {
    /// Sends a write that no leader takes. Returns when it is back.
    fn bounce(&mut self, via: Option<MemberId>) -> u32 {
        let (route, duration) = (
            via.map(route::from_stream).unwrap_or_default(),
            2 * LOCAL_HOP,
        );
        let bounce = Cue::travel(0, duration, Token::Rejected, &route, Direction::Bounce);
        self.cues.push(bounce);
        duration
    }

    /// Sends a write that commits. Returns the time of each vote, and of the answer to the client.
    fn commit(&mut self, via: MemberId, leader: MemberId) -> (Vec<u32>, u32) {
        let route = route::from_stream(via);
        (self.cues).push(Cue::travel(
            0,
            ENTRY,
            Token::Data,
            &route,
            Direction::Forward,
        ));
        let received = self.send(ENTRY, via, leader, Token::Data);

        let reach = self.phase.world.reachability();
        let count = self.phase.votes();
        let mut votes = Vec::new();
        for member in reach.up.iter() {
            if !reach.reachable_from(leader).contains(member) {
                self.stop_at_link(received, leader, member);
                continue;
            }
            let stored = self.send(received, leader, member, Token::Data);
            // A learner gets the write, but has no vote.
            if count.connected.contains(member) {
                votes.push(self.send(stored, member, leader, Token::Reply));
            }
        }
        votes.sort_unstable();
        let answered = self.send(votes[count.needed - 1], leader, via, Token::Reply);
        (votes, answered)
    }

    /// Sends a message, and returns the time of its arrival.
    fn send(&mut self, start: u32, from: MemberId, to: MemberId, token: Token) -> u32 {
        if from == to {
            return start;
        }
        // The root keeps both 20 ms and 2 s visible.
        let round_trip = self.phase.world.placement().round_trip(from, to);
        let duration = LOCAL_HOP + 60 * round_trip.0.min(10_000).isqrt() as u32;
        let route = route::between(self.diagram, from, to);
        (self.cues).push(Cue::travel(
            start,
            duration,
            token,
            &route,
            Direction::Forward,
        ));
        start + duration
    }

    /// Sends a message that gets only as far as the link that is down.
    fn stop_at_link(&mut self, start: u32, from: MemberId, to: MemberId) {
        let route = route::toward(self.diagram, from, to);
        let lost = Cue::travel(
            start,
            2 * LOCAL_HOP,
            Token::Rejected,
            &route,
            Direction::Forward,
        );
        self.cues.push(lost);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::quorum::partition::{Click, Partition, Side};

    /// Returns when a write commits after these clicks, if it does, and the number of its votes.
    fn commit(clicks: &[Click]) -> Option<(u32, usize)> {
        let phase = Partition::replay(clicks).phases().pop()?;
        let journey = Journey::new(&phase, &Diagram::new(phase.world.placement()));
        (journey.commits()).then(|| (journey.end, journey.votes_at(u32::MAX)))
    }

    #[test]
    fn a_commit_waits_only_for_the_majority() {
        let local = ENTRY + 2 * LOCAL_HOP;
        assert_eq!(commit(&[]), Some((local, 3)));
        assert_eq!(commit(&[Click::ToggleVpn]), Some((local, 2)));
        let remote = commit(&[Click::MoveLeader(Side::Minority.first_member())]);
        assert!(remote.is_some_and(|(end, _)| end > 2 * local));
    }

    #[test]
    fn a_cut_link_stops_a_write_from_the_minority() {
        let clicks = [Click::ToggleVpn, Click::Write(Side::Minority)];
        assert_eq!(commit(&clicks), None);
    }
}
