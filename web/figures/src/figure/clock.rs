//! Maps a figure's simulated time to playback time, which the reader spends watching it.
//!
//! A figure with a clock computes the result of a click at once. The clock only plays back the
//! events that led to the result, so skipping playback under `prefers-reduced-motion` loses
//! nothing.
//!
//! A *live* figure ([`State::IS_LIVE`](super::State::IS_LIVE)) simulates a running system. Each
//! click carries the time on the clock, and replaces the future that was computed for the previous
//! click. The timing of a click matters, so the clock of a live figure runs with reduced motion
//! too.

use std::ops::Range;
use tsunagu_lessons::permalink::Moment;
use tsunagu_model::time::Millis;

/// One *beat*: the playback time between two lines that a pod writes to its file, in milliseconds.
pub(crate) const BEAT: u32 = 600;

/// The events of a simulation, and how far their playback has come. A *position* is in milliseconds
/// of playback, and a *time* is simulated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Clock {
    /// The time and the position of each event, followed by the time and the position of the end.
    marks: Vec<(Millis, u32)>,
    /// The index of the event that reveals the result of the last click.
    result: usize,
    position: u32,
}

impl Clock {
    /// Returns a clock that shows each event for long enough to read its message, and shortens any
    /// wait to a few seconds of playback. See [`Clock::new`].
    pub(crate) fn compressed(events: &[Millis]) -> Clock {
        Clock::new(events, |wait| {
            BEAT * (4 + (wait.0 / Millis::minutes(2).0).min(4) as u32)
        })
    }

    /// Returns a clock that is positioned at its end, which is the last event. `events` holds the
    /// time of each event in ascending order, and must not be empty. `length` gives the playback
    /// time of a simulated duration.
    pub(crate) fn new(events: &[Millis], length: fn(Millis) -> u32) -> Clock {
        let (mut marks, mut position) = (vec![(events[0], 0)], 0);
        for pair in events.windows(2) {
            position += length(pair[1] - pair[0]);
            marks.push((pair[1], position));
        }
        marks.push((events[events.len() - 1], position));
        Clock {
            marks,
            result: events.len() - 1,
            position,
        }
    }

    /// Sets the index of the event that reveals the result of the last click. By default, it is the
    /// last event. See [`Clock::is_settled`].
    pub(crate) const fn settling_on(mut self, event: usize) -> Clock {
        self.result = event;
        self
    }

    /// Adds `tail` of simulated time after the last event, which plays for `length` milliseconds.
    /// The clock must be positioned at its end.
    pub(crate) fn with_tail(mut self, tail: Millis, length: u32) -> Clock {
        let end = self.marks.len() - 1;
        self.position += length;
        self.marks[end] = (self.marks[end].0 + tail, self.position);
        self
    }

    /// Extends playback after the last event by three [`BEAT`]s, in which the pods keep writing.
    /// The extension is short, so that earlier lines of the file stay visible on the disk.
    pub(crate) fn with_last_writes(self) -> Clock {
        self.with_tail(Millis::secs(3), 3 * BEAT)
    }

    /// Positions the clock at an event. For the last event, the clock stays at its end.
    pub(crate) fn resting_on(mut self, event: usize) -> Clock {
        if event < self.last_event() {
            self.position = self.span(event).start;
        }
        self
    }

    /// Positions the clock at its start.
    pub(crate) const fn rewound(mut self) -> Clock {
        self.position = 0;
        self
    }

    /// Positions the clock at the latest event that has happened by `time`.
    pub(crate) fn resting_at(self, time: Millis) -> Clock {
        let event = self.marks[1..].partition_point(|mark| mark.0 <= time);
        self.resting_on(event)
    }

    /// Moves to a position, but not beyond the end.
    pub(super) fn seek(&mut self, position: u32) {
        self.position = position.min(self.length());
    }

    pub(crate) const fn position(&self) -> u32 {
        self.position
    }

    /// Returns the position as a link stores it.
    pub(super) fn moment(&self) -> Moment {
        let event = self.event();
        let offset = self.position - self.span(event).start;
        Moment { event, offset }
    }

    /// Returns the position of a moment. A moment from a link may lie beyond its event or the end.
    pub(super) fn position_at(&self, Moment { event, offset }: Moment) -> u32 {
        if event > self.last_event() {
            return self.length();
        }
        let span = self.span(event);
        span.start.saturating_add(offset).min(span.end)
    }

    /// Returns the position of the first event that is not before `time`.
    pub(crate) fn position_of(&self, time: Millis) -> u32 {
        let events = &self.marks[..=self.last_event()];
        self.marks[events.partition_point(|mark| mark.0 < time)].1
    }

    fn length(&self) -> u32 {
        self.span(self.last_event()).end
    }

    /// Returns the positions from an event until the next one, or until the end.
    pub(crate) fn span(&self, event: usize) -> Range<u32> {
        self.marks[event].1..self.marks[event + 1].1
    }

    /// Returns the index of the latest event that has happened.
    pub(crate) fn event(&self) -> usize {
        self.event_at(self.position)
    }

    /// Returns whether the event that shows the result has happened. That is usually the last one.
    pub(crate) fn is_settled(&self) -> bool {
        self.event() >= self.result
    }

    pub(super) fn is_over(&self) -> bool {
        self.position == self.length()
    }

    pub(crate) fn now(&self) -> Millis {
        self.time_at(self.position)
    }

    pub(crate) fn end(&self) -> Millis {
        self.time_at(self.length())
    }

    /// Returns, for each [`BEAT`] that has passed, the index of the event that was current at its
    /// start.
    pub(crate) fn past_beats(&self) -> impl Iterator<Item = usize> {
        (0..self.position / BEAT).map(|beat| self.event_at(beat * BEAT))
    }

    /// Returns playback times in milliseconds, one [`BEAT`] apart, from the current event until the
    /// next. Repeated animations, such as a pod's writes, start at these times.
    pub(crate) fn beats(&self) -> impl Iterator<Item = u32> {
        self.span(self.event()).step_by(BEAT as usize)
    }

    /// Returns how many times faster than real time the clock runs now, rounded down.
    pub(super) fn speed(&self) -> u64 {
        let (wait, length) = self.interval(self.event());
        wait / length
    }

    pub(super) fn last_event(&self) -> usize {
        self.marks.len() - 2
    }

    fn event_at(&self, position: u32) -> usize {
        self.marks[1..=self.last_event()].partition_point(|mark| mark.1 <= position)
    }

    fn time_at(&self, position: u32) -> Millis {
        let event = self.event_at(position);
        let ((time, start), (wait, length)) = (self.marks[event], self.interval(event));
        time + Millis(wait * u64::from(position - start) / length)
    }

    /// Returns the simulated time and the playback time from an event to the next, in milliseconds.
    /// The playback time is never 0.
    fn interval(&self, event: usize) -> (u64, u64) {
        let wait = self.marks[event + 1].0 - self.marks[event].0;
        (wait.0, self.span(event).len().max(1) as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_wait_is_compressed_and_simultaneous_events_are_shown_in_turn() {
        let mut clock = Clock::compressed(&[0, 0, 600].map(Millis::secs));
        let seen = [0, 4 * BEAT, 8 * BEAT, u32::MAX].map(|position| {
            clock.seek(position);
            (clock.event(), clock.now().0 / 1000, clock.speed())
        });
        assert_eq!(seen, [(0, 0, 0), (1, 0, 125), (1, 300, 125), (2, 600, 0)]);
    }

    #[test]
    fn pods_go_on_writing_after_the_last_event() {
        let clock = Clock::compressed(&[0, 8].map(Millis::secs)).with_last_writes();
        assert_eq!(Vec::from_iter(clock.past_beats()), [0, 0, 0, 0, 1, 1, 1]);
    }
}
