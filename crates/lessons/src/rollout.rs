//! The `rollout` lesson: a Deployment with one replica and one volume is updated, and the reader
//! picks the node for the new pod.
//!
//! ```
//! use tsunagu_lessons::rollout::{Scenario, Setup, Target};
//! use tsunagu_model::time::TimingCase;
//!
//! let scenario = Scenario::new(Setup::Default, Target::OtherNode);
//! assert!(scenario.simulate(TimingCase::Typical).last().is_deadlocked);
//! ```

mod run;
pub mod text;

pub use run::{DEADLOCK_WAIT, Frame, Health, PodStatus, PodView, Run};
pub use tsunagu_model::cluster::examples::ObjectNames;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::cluster::WorkloadKind;
use tsunagu_model::time::TimingCase;
use tsunagu_model::variants;
use tsunagu_model::volume::AccessMode;

/// The figure's name in permalinks.
pub const SLUG: &str = "rollout";

/// The configuration of the Deployment and its PVC: the default, or one of three fixes.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Setup {
    /// The default rolling update, on a ReadWriteOnce disk.
    #[default]
    Default,
    /// The Recreate strategy.
    Recreate,
    /// A rolling update with `maxSurge: 0` and `maxUnavailable: 1`.
    NoSurge,
    /// The default rolling update, on a ReadWriteMany file share.
    ReadWriteMany,
}

impl Setup {
    /// All setups.
    pub const ALL: [Setup; 4] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the update strategy of the Deployment.
    #[must_use]
    pub const fn strategy(self) -> WorkloadKind {
        match self {
            // Both fields default to 25%. `maxSurge` is rounded up, and `maxUnavailable` down.
            Setup::Default | Setup::ReadWriteMany => WorkloadKind::RollingUpdate {
                max_surge: 1,
                max_unavailable: 0,
            },
            Setup::NoSurge => WorkloadKind::RollingUpdate {
                max_surge: 0,
                max_unavailable: 1,
            },
            Setup::Recreate => WorkloadKind::Recreate,
        }
    }

    /// Returns the access mode of the PVC.
    #[must_use]
    pub const fn access_mode(self) -> AccessMode {
        match self {
            Setup::ReadWriteMany => AccessMode::ReadWriteMany,
            Setup::Default | Setup::Recreate | Setup::NoSurge => AccessMode::ReadWriteOnce,
        }
    }
}

/// One of the two nodes, as a target for the new pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, VariantArray)]
pub enum Target {
    /// The node that runs the old pod.
    SameNode,
    /// The node that has no pods.
    OtherNode,
}

impl Target {
    /// Both nodes.
    pub const ALL: [Target; 2] = variants();

    /// Returns the name of the node.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Target::SameNode => "node-a",
            Target::OtherNode => "node-b",
        }
    }
}

/// The reader's choices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scenario {
    /// The configuration of the Deployment and its PVC.
    pub setup: Setup,
    /// The node for the new pod, or `None` if the update has not been started.
    pub target: Option<Target>,
}

impl Scenario {
    /// Creates a scenario in which the new pod is scheduled on `target`.
    #[must_use]
    pub const fn new(setup: Setup, target: Target) -> Scenario {
        Scenario {
            setup,
            target: Some(target),
        }
    }

    /// Runs the update until it finishes, or for [`DEADLOCK_WAIT`].
    #[must_use]
    pub fn simulate(self, timing_case: TimingCase) -> Run {
        self.simulate_with_names(ObjectNames::default(), timing_case)
    }

    /// Like [`Scenario::simulate`], with other names for the Deployment and its PVC.
    #[must_use]
    pub fn simulate_with_names(self, names: ObjectNames, timing_case: TimingCase) -> Run {
        Run::new(self, names, timing_case)
    }
}

/// The state of the figure, as stored in a permalink.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FigureState {
    /// The reader's choices.
    pub scenario: Scenario,
    /// The index of the displayed frame, in a run with typical timing.
    pub frame: usize,
}

impl FigureState {
    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, self)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or the run has no such frame.
    pub fn parse_permalink(body: &str) -> Result<FigureState, LinkError> {
        let state: FigureState = permalink::read(body)?;
        if state.frame >= state.scenario.simulate(TimingCase::Typical).frames().len() {
            return Err(LinkError::InvalidState);
        }
        Ok(state)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_round_trip_only_for_frames_that_exist() {
        let scenario = Scenario::new(Setup::Recreate, Target::OtherNode);
        let count = scenario.simulate(TimingCase::Typical).frames().len();
        for frame in 0..=count {
            let state = FigureState { scenario, frame };
            assert_eq!(
                FigureState::parse_permalink(&permalink::body(&state.permalink())),
                (frame < count)
                    .then_some(state)
                    .ok_or(LinkError::InvalidState)
            );
        }
    }
}
