//! The `node-death` lesson: a node fails, and the reader picks a fix and guesses the downtime.

pub mod history;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use serde::{Deserialize, Serialize};
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::time::Millis;

/// The figure's name in permalinks.
pub const SLUG: &str = "node-death";

/// The guesses for the downtime, in minutes. `None` means that the pod never recovers.
pub const GUESSES: [Option<u64>; 4] = [Some(1), Some(6), Some(11), None];

/// The longest selectable delay between the failure and the fix, in minutes.
pub const MAX_FIX_DELAY_MINUTES: u8 = 12;

/// The state of the lesson, as stored in a permalink.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonState {
    /// The outage. Its fix is delayed by whole minutes, up to [`MAX_FIX_DELAY_MINUTES`].
    pub outage: Outage,
    /// The index of the reader's guess in [`GUESSES`], if there is one.
    pub guess: Option<usize>,
}

impl Default for LessonState {
    fn default() -> LessonState {
        LessonState {
            outage: Outage::new(Workload::StatefulSet, Failure::Power, Fix::Wait),
            guess: None,
        }
    }
}

impl LessonState {
    /// Returns the delay between the failure and the fix, in minutes.
    #[must_use]
    pub const fn fix_delay_minutes(&self) -> u8 {
        (self.outage.fix_delay.0 / Millis::minutes(1).0) as u8
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, self)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or the time or guess is out of range.
    pub fn parse_permalink(body: &str) -> Result<LessonState, LinkError> {
        let state: LessonState = permalink::read(body)?;
        let valid_time = state.fix_delay_minutes() <= MAX_FIX_DELAY_MINUTES
            && state.outage.fix_delay == Millis::minutes(state.fix_delay_minutes().into());
        let valid_guess = state.guess.is_none_or(|guess| guess < GUESSES.len());
        if !valid_time || !valid_guess {
            return Err(LinkError::InvalidState);
        }
        Ok(state)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn assert_round_trips(outage: Outage, guess: Option<usize>) {
        let state = LessonState { outage, guess };
        let link = state.permalink();
        let (lesson, body) = permalink::decode(&link).expect("a valid link");
        assert_eq!(lesson, SLUG);
        assert_eq!(LessonState::parse_permalink(body), Ok(state));
    }

    #[test]
    fn every_state_round_trips() {
        for workload in Workload::ALL {
            for failure in Failure::ALL {
                for fix in Fix::ALL {
                    for shared in [false, true] {
                        for (minutes, guess) in [(0, None), (10, Some(3)), (12, Some(0))] {
                            let outage = Outage {
                                shared,
                                fix_delay: Millis::minutes(minutes),
                                ..Outage::new(workload, failure, fix)
                            };
                            assert_round_trips(outage, guess);
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn values_out_of_range_are_rejected() {
        let read =
            |state: LessonState| LessonState::parse_permalink(permalink::body(&state.permalink()));
        let valid = LessonState::default();
        let unknown_guess = LessonState {
            guess: Some(GUESSES.len()),
            ..valid
        };
        assert_eq!(read(unknown_guess), Err(LinkError::InvalidState));

        for fix_delay in [
            Millis::minutes(13),
            Millis::minutes(256),
            Millis::secs(90),
            Millis(u64::MAX),
        ] {
            let state = LessonState {
                outage: Outage {
                    fix_delay,
                    ..valid.outage
                },
                ..valid
            };
            assert_eq!(read(state), Err(LinkError::InvalidState), "{fix_delay:?}");
        }
    }
}
