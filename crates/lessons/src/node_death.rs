//! The `node-death` lesson: a node fails, and the reader picks a fix and guesses the downtime.

pub mod history;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use serde::{Deserialize, Serialize};
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::time::Millis;

/// The lesson's name in permalinks.
pub const LESSON: &str = "node-death";

/// The guesses for the downtime, in minutes. `None` means that the pod never recovers.
pub const GUESSES: [Option<u64>; 4] = [Some(1), Some(6), Some(11), None];

/// The longest selectable delay between the failure and the fix, in minutes.
pub const LATEST: u8 = 12;

/// The state of the lesson, as stored in a permalink.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Saved {
    /// The outage. Its fix is delayed by whole minutes, up to [`MAX_FIX_DELAY_MINUTES`].
    pub outage: Outage,
    /// The index of the reader's guess in [`GUESSES`], if there is one.
    pub guess: Option<usize>,
}

impl Default for Saved {
    fn default() -> Saved {
        Saved {
            outage: Outage::new(Workload::StatefulSet, Failure::Power, Fix::Wait),
            guess: None,
        }
    }
}

impl Saved {
    /// Returns the delay between the failure and the fix, in minutes.
    #[must_use]
    pub const fn minute(&self) -> u8 {
        (self.outage.fix_delay.0 / Millis::minutes(1).0) as u8
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn link(&self) -> String {
        permalink::create(LESSON, self)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or the time or guess is out of range.
    pub fn read(body: &str) -> Result<Saved, LinkError> {
        let state: Saved = permalink::read(body)?;
        let valid_time = state.minute() <= LATEST
            && state.outage.fix_delay == Millis::minutes(state.minute().into());
        let valid_guess = state.guess.is_none_or(|guess| guess < GUESSES.len());
        (valid_time && valid_guess)
            .then_some(state)
            .ok_or(LinkError::InvalidState)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_state_round_trips() {
        for workload in Workload::ALL {
            for failure in Failure::ALL {
                for remedy in Fix::ALL {
                    for (minute, shared, guess) in
                        [(0, false, None), (10, true, Some(3)), (12, false, Some(0))]
                    {
                        let acts = Millis::minutes(minute);
                        let outage = Outage {
                            shared,
                            fix_delay: acts,
                            ..Outage::new(workload, failure, remedy)
                        };
                        let saved = Saved { outage, guess };
                        let link = saved.link();
                        let (lesson, body) = permalink::decode(&link).expect("a valid link");
                        assert_eq!((lesson, Saved::read(body)), (LESSON, Ok(saved)));
                    }
                }
            }
        }
    }

    #[test]
    fn values_out_of_range_are_rejected() {
        let read = |state: Saved| Saved::read(permalink::body(&state.link()));
        let valid = Saved::default();
        assert_eq!(
            read(Saved {
                guess: Some(GUESSES.len()),
                ..valid
            }),
            Err(LinkError::InvalidState)
        );
        for acts in [
            Millis::minutes(13),
            Millis::minutes(256),
            Millis::secs(90),
            Millis(u64::MAX),
        ] {
            let state = Saved {
                outage: Outage {
                    fix_delay: acts,
                    ..valid.outage
                },
                ..valid
            };
            assert_eq!(read(state), Err(LinkError::InvalidState), "{acts:?}");
        }
    }
}
