//! The `late-binding` lesson. It follows [a guide to late binding in GKE Agent Sandbox][guide],
//! which these modules call "the guide".
//!
//! Its three figures are [`cold_start`], [`warm_pool`] and [`steps`].
//!
//! [guide]: https://docs.cloud.google.com/filestore/docs/agent-sandbox-latebind

pub mod cold_start;
pub mod latency;
pub mod matrix;
pub mod steps;
pub mod text;
pub mod warm_pool;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tsunagu_model::sandbox::presets::VOLUME;
use tsunagu_model::sandbox::{Command, MountMode, MountTarget, PodId, ReadyLocation};

/// The name of the lesson, and of its last figure.
pub const SLUG: &str = "late-binding";

/// The state of one of the lesson's figures, which is determined by the reader's actions.
pub trait Scenario: Sized {
    /// An action that the reader can take.
    type Action: Copy + PartialEq + Serialize + DeserializeOwned;
    /// A result that the figure's hints lead the reader to.
    type Goal: Copy + 'static;

    /// The figure's name in permalinks.
    const SLUG: &'static str;
    /// The goals, in the order in which they are suggested.
    const GOALS: &'static [Self::Goal];

    /// Returns the state after these actions.
    fn replay(actions: &[Self::Action]) -> Self;

    /// Returns the name of the outcome, for `data-outcome`.
    fn outcome_slug(&self) -> &'static str;

    /// Returns whether the current state meets the goal.
    fn is_at_goal(&self, goal: Self::Goal) -> bool;

    /// Returns the next action toward a goal that has not been reached yet.
    fn action_toward(&self, goal: Self::Goal) -> Self::Action;

    /// Returns a link to the state after these actions.
    fn permalink(actions: &[Self::Action]) -> String {
        permalink::create(Self::SLUG, &actions)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed.
    fn parse_permalink(body: &str) -> Result<Vec<Self::Action>, LinkError> {
        permalink::read(body)
    }
}

/// Returns the command that mounts the session's volume as the guide does.
fn mount_command(pod: PodId) -> Command {
    Command::BindMount {
        pod,
        volume: VOLUME,
        mode: MountMode::ReadWrite,
        target: MountTarget::Subdirectory,
    }
}

/// Returns the command that writes `.ready` as the guide does.
fn ready_command(pod: PodId) -> Command {
    Command::SignalReady {
        pod,
        location: ReadyLocation::Directory,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    /// The maximum number of suggested actions needed to reach one goal.
    const MAX_HINTS: usize = 11;

    /// Checks every sequence of up to `depth` actions. Its permalink must round-trip, and the
    /// figure's guided tour (its suggested actions) must lead from there to each goal.
    pub(super) fn assert_tour_terminates<S: Scenario>(actions: &[S::Action], depth: usize) {
        let mut histories = vec![Vec::new()];
        while let Some(history) = histories.pop() {
            let link = S::permalink(&history);
            let (_, body) = permalink::decode(&link).expect("a valid link");
            assert!(
                S::parse_permalink(body).is_ok_and(|parsed| parsed == history),
                "{link}"
            );
            for &goal in S::GOALS {
                let mut history = history.clone();
                let mut state = S::replay(&history);
                let mut hints = 0;
                while !state.is_at_goal(goal) {
                    hints += 1;
                    assert!(hints <= MAX_HINTS, "the tour loops after {link}");
                    history.push(state.action_toward(goal));
                    state = S::replay(&history);
                }
            }
            if history.len() < depth {
                for &action in actions {
                    let mut longer = history.clone();
                    longer.push(action);
                    histories.push(longer);
                }
            }
        }
    }
}
