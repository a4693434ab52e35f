//! The `node-failure` lesson: a node fails, and the reader guesses the downtime and compares fixes.
//!
//! A *fix* is the operator's response to the failure, such as force deleting the pod. An [`Outage`]
//! specifies the workload, its volume, the kind of failure, the fix and the time of the fix.

pub mod simulation;
pub mod text;
pub mod trace;
pub mod unreachable;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::VariantArray;
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// A figure with the timeline of an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Scene {
    /// The reader guesses the downtime of [`QUIZ`].
    Downtime,
    /// The reader tries fixes for the outage in [`QUIZ`], one at a time.
    Failover,
    /// The reader can select every fix and change every setting.
    Full,
}

impl Scene {
    /// All scenes, in reading order.
    pub const ALL: [Scene; 3] = variants();

    /// Returns the figure's name in permalinks.
    #[must_use]
    pub const fn slug(self) -> &'static str {
        match self {
            Scene::Downtime => "downtime",
            Scene::Failover => "failover",
            Scene::Full => "node-failure",
        }
    }

    /// Returns the scene with this slug.
    #[must_use]
    pub fn from_slug(slug: &str) -> Option<Scene> {
        Scene::ALL.into_iter().find(|scene| scene.slug() == slug)
    }

    /// Returns the fixes that have a button.
    #[must_use]
    pub const fn fixes(self) -> &'static [Fix] {
        match self {
            Scene::Downtime => &[],
            Scene::Failover => &[Fix::Wait, Fix::ForceDelete, Fix::Taint, Fix::Repair],
            Scene::Full => &Fix::ALL,
        }
    }

    /// Returns whether the figure shows what happens after the failure. [`Scene::Downtime`] hides
    /// it until the reader has guessed.
    #[must_use]
    pub fn reveals(self, state: FigureState) -> bool {
        self != Scene::Downtime || state.guess.is_some()
    }

    /// Returns a link to a state of this scene.
    #[must_use]
    pub fn permalink(self, state: FigureState) -> String {
        permalink::create(self.slug(), &state)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or the scene cannot reach its state.
    pub fn parse_permalink(self, body: &str) -> Result<FigureState, LinkError> {
        let state: FigureState = permalink::read(body)?;
        let FigureState {
            outage,
            guess,
            elapsed,
        } = state;
        let is_reachable = match (self, guess) {
            (Scene::Downtime, None) => state == FigureState::default(),
            (Scene::Downtime, Some(_)) => outage == QUIZ,
            (Scene::Failover, None) => self
                .fixes()
                .iter()
                .any(|&fix| outage == Outage { fix, ..QUIZ }),
            (Scene::Full, None) => outages().contains(&outage),
            (_, Some(_)) => false,
        };
        (is_reachable && elapsed <= END)
            .then_some(state)
            .ok_or(LinkError::InvalidState)
    }
}

/// The outage whose downtime the reader guesses.
pub const QUIZ: Outage = Outage::new(Workload::StatefulSet, Failure::Power, Fix::Wait);

/// The longest selectable delay between the failure and the fix, in minutes.
pub const MAX_FIX_DELAY_MINUTES: u8 = 12;

/// The shortest delay between the failure and the fix. Without a delay, the kubelet of the failing
/// node could still observe the fix before the node fails.
pub const MIN_FIX_DELAY: Millis = Millis::secs(5);

/// The end of the timeline, counted from the failure. Every outage has settled by then.
pub const END: Millis = Millis::minutes(22);

/// Returns the time from the failure to the fix, for the number of minutes that the reader selected
/// with the slider. It is at least [`MIN_FIX_DELAY`].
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
    /// The default toleration (5 minutes), plus the force detach timeout (6 minutes).
    ElevenMinutes,
    /// A quarter of an hour.
    FifteenMinutes,
    /// Shortly before the [`END`] of the timeline.
    TwentyMinutes,
    /// The pod does not recover.
    Never,
}

impl Guess {
    /// All guesses, from the shortest to the longest.
    pub const ALL: [Guess; 4] = [
        Guess::ElevenMinutes,
        Guess::FifteenMinutes,
        Guess::TwentyMinutes,
        Guess::Never,
    ];

    /// Returns the guessed downtime in minutes, or `None` for [`Guess::Never`].
    #[must_use]
    pub const fn minutes(self) -> Option<u64> {
        match self {
            Guess::ElevenMinutes => Some(11),
            Guess::FifteenMinutes => Some(15),
            Guess::TwentyMinutes => Some(20),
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
pub struct FigureState {
    /// The selected outage, which is one of [`outages`].
    pub outage: Outage,
    /// The reader's guess, if there is one.
    pub guess: Option<Guess>,
    /// The time since the failure that is shown, up to [`END`].
    pub elapsed: Millis,
}

impl Default for FigureState {
    fn default() -> FigureState {
        FigureState {
            outage: QUIZ,
            guess: None,
            elapsed: END,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn round_trips(scene: Scene, outage: Outage, guess: Option<Guess>, elapsed: Millis) -> bool {
        let state = FigureState {
            outage,
            guess,
            elapsed,
        };
        scene.parse_permalink(&permalink::body(&scene.permalink(state))) == Ok(state)
    }

    #[test]
    fn the_correct_guess_is_that_the_pod_never_recovers() {
        for guess in Guess::ALL {
            assert_eq!(guess.is_correct(), guess == Guess::Never, "{guess:?}");
        }
    }

    #[test]
    fn a_scene_accepts_exactly_the_links_that_its_controls_can_make() {
        let count = |scene, guess| {
            let outages = outages().into_iter();
            outages
                .filter(|&it| round_trips(scene, it, guess, END))
                .count()
        };
        assert_eq!(
            Scene::ALL.map(|scene| count(scene, None)),
            [1, 4, outages().len()]
        );
        assert_eq!(
            Scene::ALL.map(|scene| count(scene, Some(Guess::Never))),
            [1, 0, 0]
        );
        assert!(!round_trips(Scene::Full, QUIZ, None, END + Millis(1)));
        for fix_delay in [
            Millis::ZERO,
            Millis::minutes(13),
            Millis::secs(90),
            Millis(u64::MAX),
        ] {
            assert!(
                !round_trips(Scene::Full, Outage { fix_delay, ..QUIZ }, None, END),
                "{fix_delay:?}"
            );
        }
    }
}
