//! The `node-failure` lesson: a node fails, and the reader guesses the downtime and compares fixes.

pub mod simulation;
pub mod text;
pub mod trace;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::time::Millis;

/// The figure's name in permalinks.
pub const SLUG: &str = "node-failure";

/// The outage whose downtime the reader guesses.
pub const QUIZ: Outage = Outage::new(Workload::StatefulSet, Failure::Power, Fix::Wait);

/// The longest selectable delay between the failure and the fix, in minutes.
pub const MAX_FIX_DELAY_MINUTES: u8 = 12;

/// The shortest delay between the failure and the fix. Without a delay, the kubelet of the failing
/// node could still observe the fix before the node fails.
pub const MIN_FIX_DELAY: Millis = Millis::secs(5);

/// The time between two positions of the scrubber.
const TICK: Millis = Millis::secs(30);

/// The last position of the scrubber, 22 minutes after the failure. Every outage has settled by then.
pub const LAST_TICK: u8 = 44;

/// Returns the delay for a position of the slider, which counts minutes.
#[must_use]
pub fn fix_delay(minutes: u8) -> Millis {
    Millis::minutes(minutes.into()).max(MIN_FIX_DELAY)
}

/// Returns every outage that the reader can select.
#[must_use]
pub fn outages() -> Vec<Outage> {
    let mut outages = Vec::new();
    for workload in Workload::ALL {
        for shared in [false, true] {
            for failure in Failure::ALL {
                for fix in Fix::ALL {
                    outages.extend((0..=MAX_FIX_DELAY_MINUTES).map(|minutes| Outage {
                        workload,
                        shared,
                        failure,
                        fix,
                        fix_delay: fix_delay(minutes),
                    }));
                }
            }
        }
    }
    outages
}

/// A guess for the downtime of [`QUIZ`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Guess {
    /// About as long as the node takes to become NotReady.
    OneMinute,
    /// The time to become NotReady, plus the default toleration.
    SixMinutes,
    /// The default toleration (5 minutes), plus the force detach timeout (6 minutes).
    ElevenMinutes,
    /// The pod does not recover.
    Never,
}

impl Guess {
    /// All guesses, from the shortest to the longest.
    pub const ALL: [Guess; 4] = [
        Guess::OneMinute,
        Guess::SixMinutes,
        Guess::ElevenMinutes,
        Guess::Never,
    ];

    /// Returns the guessed downtime in minutes, or `None` for [`Guess::Never`].
    #[must_use]
    pub const fn minutes(self) -> Option<u64> {
        match self {
            Guess::OneMinute => Some(1),
            Guess::SixMinutes => Some(6),
            Guess::ElevenMinutes => Some(11),
            Guess::Never => None,
        }
    }

    /// Returns whether the guess is within a minute of the simulated downtime of [`QUIZ`].
    #[must_use]
    pub fn is_correct(self) -> bool {
        let tolerance = Millis::minutes(1);
        match (self.minutes().map(Millis::minutes), QUIZ.outcome().recovery) {
            (Some(guess), Some((from, to))) => from <= guess + tolerance && guess <= to + tolerance,
            (guess, recovery) => guess.is_none() && recovery.is_none(),
        }
    }
}

/// The state of the figure, as stored in a permalink.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonState {
    /// One of [`outages`]. It is [`QUIZ`] until the reader has guessed.
    pub outage: Outage,
    /// The reader's guess, if there is one.
    pub guess: Option<Guess>,
    /// The position of the scrubber, up to [`LAST_TICK`].
    pub tick: u8,
}

impl Default for LessonState {
    fn default() -> LessonState {
        LessonState {
            outage: QUIZ,
            guess: None,
            tick: LAST_TICK,
        }
    }
}

impl LessonState {
    /// Returns the time from the failure to the position of the scrubber.
    #[must_use]
    pub const fn elapsed(&self) -> Millis {
        Millis(TICK.0 * self.tick as u64)
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, self)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or its state is unreachable.
    pub fn parse_permalink(body: &str) -> Result<LessonState, LinkError> {
        let state: LessonState = permalink::read(body)?;
        let is_reachable = match state.guess {
            Some(_) => outages().contains(&state.outage) && state.tick <= LAST_TICK,
            None => state == LessonState::default(),
        };
        is_reachable.then_some(state).ok_or(LinkError::InvalidState)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn state(outage: Outage, guess: Option<Guess>) -> LessonState {
        LessonState {
            outage,
            guess,
            ..LessonState::default()
        }
    }

    fn round_trip(outage: Outage, guess: Option<Guess>) -> Result<LessonState, LinkError> {
        let link = state(outage, guess).permalink();
        let (lesson, body) = permalink::decode(&link)?;
        assert_eq!(lesson, SLUG);
        LessonState::parse_permalink(body)
    }

    #[test]
    fn the_correct_guess_is_that_the_pod_never_recovers() {
        for guess in Guess::ALL {
            assert_eq!(guess.is_correct(), guess == Guess::Never, "{guess:?}");
        }
    }

    #[test]
    fn every_state_round_trips() {
        assert_eq!(round_trip(QUIZ, None), Ok(LessonState::default()));
        for outage in outages() {
            for guess in Guess::ALL.map(Some) {
                assert_eq!(round_trip(outage, guess), Ok(state(outage, guess)));
            }
        }
    }

    #[test]
    fn unreachable_states_are_rejected() {
        let unknown_guess = permalink::create(SLUG, &(QUIZ, Some(Guess::ALL.len()), LAST_TICK));
        let too_late = permalink::create(SLUG, &(QUIZ, Some(Guess::Never), LAST_TICK + 1));
        for link in [unknown_guess, too_late] {
            let result = LessonState::parse_permalink(permalink::body(&link));
            assert_eq!(result, Err(LinkError::InvalidState));
        }

        let changed = Outage {
            shared: true,
            ..QUIZ
        };
        assert_eq!(round_trip(changed, None), Err(LinkError::InvalidState));

        for fix_delay in [
            Millis::ZERO,
            Millis::minutes(13),
            Millis::minutes(256),
            Millis::secs(90),
            Millis(u64::MAX),
        ] {
            let result = round_trip(Outage { fix_delay, ..QUIZ }, Some(Guess::Never));
            assert_eq!(result, Err(LinkError::InvalidState), "{fix_delay:?}");
        }
    }
}
