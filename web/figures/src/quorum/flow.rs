//! The writes that keep flowing through a figure, one after another.
//!
//! Each [`Phase`] is an event of the figure's [`Clock`]. A write that cannot commit waits, and
//! commits with the next one that does. The counts of both go on from click to click, and
//! through an undo. They are marks of what the reader has done, so a permalink omits them.

use super::diagram::Diagram;
use super::drawing::{Controls, Drawing};
use super::journey::Journey;
use super::votes::vote_bar;
use crate::figure::Clock;
use crate::figure::motion::Cue;
use crate::parts::Source;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::Phase;
use tsunagu_lessons::quorum::text::Label;
use tsunagu_model::time::Millis;
use yew::prelude::*;

/// The number of writes that are sent in the last phase, unless a figure says otherwise.
const FINAL_WRITES: u32 = 10;
/// The number of waiting writes that are drawn. The count goes on beyond it.
const VISIBLE_PILE: usize = 20;

/// Returns the playback time of a duration at half speed, which is the usual pace.
pub(super) fn half_speed(time: Millis) -> u32 {
    2 * time.0 as u32
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Tally {
    committed: usize,
    waiting: usize,
}

/// The phases that follow from the last click, and the writes before it.
#[derive(Clone)]
pub(super) struct Flow {
    diagram: Rc<Diagram>,
    phases: Rc<[(Phase, Journey)]>,
    /// The writes before the last click, or `None` if no click has led here.
    earlier: Option<Tally>,
    /// The index of the phase in which the last click took effect.
    first_phase: usize,
}

impl Flow {
    /// Creates the flow through these phases. There must be at least one.
    pub(super) fn new(phases: Vec<Phase>) -> Flow {
        let diagram = Diagram::new(phases[0].world.placement());
        Flow::with_diagram(phases, diagram)
    }

    /// Like [`Flow::new`], for a figure that lays out its cluster differently.
    pub(super) fn with_diagram(phases: Vec<Phase>, diagram: Diagram) -> Flow {
        let with_journey = |phase| {
            let journey = Journey::new(&phase, &diagram);
            (phase, journey)
        };
        Flow {
            phases: phases.into_iter().map(with_journey).collect(),
            diagram: Rc::new(diagram),
            earlier: None,
            first_phase: 0,
        }
    }

    /// Keeps the counts at the moment of a click. See [`State::interrupt`](crate::figure::State::interrupt).
    pub(super) fn interrupt(&mut self, clock: &Clock) {
        self.earlier = Some(self.tally(clock));
    }

    /// Returns the flow through other phases, whose counts go on from those at the last
    /// [interruption](Flow::interrupt).
    pub(super) fn followed_by(&self, phases: Vec<Phase>) -> Flow {
        Flow {
            earlier: self.earlier,
            ..Flow::new(phases)
        }
    }

    /// Counts the writes only from the phase with this index, in which the last click took effect.
    pub(super) const fn counting_from(mut self, first_phase: usize) -> Flow {
        self.first_phase = first_phase;
        self
    }

    pub(super) const fn first_phase(&self) -> usize {
        self.first_phase
    }

    pub(super) fn diagram(&self) -> &Diagram {
        &self.diagram
    }

    /// Returns the phases up to the one that is on the clock, which comes last.
    pub(super) fn phases_until(&self, clock: Option<&Clock>) -> impl Iterator<Item = &Phase> {
        let phases = &self.phases[..=self.index(clock)];
        phases.iter().map(|(phase, _)| phase)
    }

    pub(super) fn phase(&self, clock: Option<&Clock>) -> &Phase {
        &self.phases[self.index(clock)].0
    }

    fn index(&self, clock: Option<&Clock>) -> usize {
        clock.map_or(self.phases.len() - 1, Clock::event)
    }

    /// Returns the clock, at its end. If `is_opening` and no click has led here, it is at its start,
    /// because no write has been sent yet. `pace` gives the playback time of each phase but the last.
    pub(super) fn clock(&self, pace: fn(Millis) -> u32, is_opening: bool) -> Clock {
        let clock = self.clock_with(pace, FINAL_WRITES);
        if is_opening && self.earlier.is_none() {
            clock.rewound()
        } else {
            clock
        }
    }

    /// Returns a clock, at its end, whose last phase has this many writes.
    pub(super) fn clock_with(&self, pace: fn(Millis) -> u32, final_writes: u32) -> Clock {
        let starts = Vec::from_iter(self.phases.iter().map(|(phase, _)| phase.start));
        let length = final_writes * self.phases[self.index(None)].1.period();
        Clock::new(&starts, pace).with_tail(Millis(u64::from(length / 2)), length)
    }

    /// Returns the position at which each write of a phase is sent.
    fn departures(&self, clock: &Clock, index: usize) -> impl Iterator<Item = u32> {
        let (span, journey) = (clock.span(index), &self.phases[index].1);
        let starts = span.clone().step_by(journey.period() as usize);
        starts.take_while(move |start| start + journey.end <= span.end)
    }

    fn tally(&self, clock: &Clock) -> Tally {
        let mut tally = self.earlier.unwrap_or_default();
        for index in self.first_phase..=clock.event() {
            let journey = &self.phases[index].1;
            let has_ended = |start: &u32| start + journey.end <= clock.position();
            for _ in self.departures(clock, index).filter(has_ended) {
                tally.waiting += 1;
                if journey.commits() {
                    tally.committed += std::mem::take(&mut tally.waiting);
                }
            }
        }
        tally
    }

    /// Returns the position at which the first write of the current phase commits, or starts to wait.
    pub(super) fn first_result(&self, clock: &Clock) -> u32 {
        clock.span(clock.event()).start + self.phases[clock.event()].1.end
    }

    /// Returns the animations of the writes in the phase that is playing.
    pub(super) fn cues(&self, playback: Option<&Clock>) -> Vec<Cue> {
        let Some(clock) = playback else {
            return Vec::new();
        };
        let (index, journey) = (clock.event(), &self.phases[clock.event()].1);
        let departures = self.departures(clock, index);
        departures.flat_map(|start| journey.cues(start)).collect()
    }

    /// Renders the drawing at the position of the clock. `client` names the source of the writes.
    pub(super) fn render(
        &self,
        client: &str,
        controls: &dyn Controls,
        clock: Option<&Clock>,
        lang: Lang,
    ) -> Html {
        let (phase, journey) = &self.phases[self.index(clock)];
        let tally = clock.map(|clock| self.tally(clock)).unwrap_or_default();
        // Between writes, and while the clock is at rest, the bar shows the votes that a write gets.
        let age = clock.and_then(|clock| {
            let departures = self.departures(clock, clock.event());
            let start = departures.filter(|&it| it < clock.position()).last()?;
            Some(clock.position() - start).filter(|&age| age < journey.period())
        });
        let votes = phase.votes();
        let collected = match age {
            Some(age) if journey.commits() => journey.votes_at(age),
            // There are enough votes, but no leader to collect them.
            _ if !journey.commits() && votes.connected.len() >= votes.needed => 0,
            _ => usize::MAX,
        };
        let stream = Source {
            slug: "applies",
            name: client,
            flows: journey.commits(),
            counts: [
                (Label::Committed.text(lang), tally.committed),
                (Label::Waiting.text(lang), tally.waiting),
            ],
        };
        let details = html! {
            <div>
                { vote_bar(votes, collected, lang) }
                <span class="pile">{ for (0..tally.waiting.min(VISIBLE_PILE)).map(|_| html! { <i /> }) }</span>
            </div>
        };
        let drawing = Drawing {
            phase,
            diagram: &self.diagram,
            controls,
            lang,
        };
        drawing.render(stream.render(details))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::quorum::majority::SingleFailure;

    /// Fails each of these domains instead of the last, and lets the clock run out each time.
    fn tally_after(failures: &[&str]) -> (usize, usize) {
        let mut state = SingleFailure::default();
        let mut flow = Flow::new(state.phases());
        for name in failures {
            flow.interrupt(&flow.clock(half_speed, true));
            state = state.replaced_by(state.world().placement().domain_named(name));
            flow = flow.followed_by(state.phases());
        }
        let tally = flow.tally(&flow.clock(half_speed, true));
        (tally.committed, tally.waiting)
    }

    #[test]
    fn no_write_is_sent_before_the_first_click() {
        assert_eq!(tally_after(&[]), (0, 0));
    }

    #[test]
    fn writes_pile_up_without_quorum_and_commit_once_it_is_back() {
        assert_eq!(tally_after(&["host-3"]), (10, 0));
        assert_eq!(tally_after(&["host-3", "switch-a"]), (10, 10));
        // Two more writes wait for the election.
        assert_eq!(tally_after(&["host-3", "switch-a", ""]), (32, 0));
    }
}
