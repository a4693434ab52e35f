//! The `late-binding` lesson. It follows [a guide to late binding in GKE Agent Sandbox][guide],
//! which these modules call "the guide".
//!
//! In these modules, a *session* is one user's use of a sandbox. The *agent* is the program in the
//! sandbox that works on the user's files. The *orchestrator* is the service that starts and ends
//! sessions, and the *node daemon* is a privileged pod that mounts volumes at its request.
//!
//! The modules [`host_mount`] and [`steps`] each implement a [`Scenario`] for the figures without a
//! clock. The module [`cold_start`] simulates two platforms over time.
//!
//! [guide]: https://docs.cloud.google.com/filestore/docs/agent-sandbox-latebind

pub mod cold_start;
pub mod commands;
pub mod host_mount;
pub mod latency;
pub mod matrix;
pub mod platform;
pub mod steps;
pub mod text;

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
    /// An idea that the figure is meant to show, and that its hints lead the reader to.
    type Discovery: Copy + PartialEq + 'static;

    /// The figure's name in permalinks.
    const SLUG: &'static str;

    /// Returns the state after these actions.
    fn replay(actions: &[Self::Action]) -> Self;

    /// Returns the name of the outcome, for `data-outcome`.
    fn outcome_slug(&self) -> &'static str;

    /// Returns whether this state demonstrates a [`Discovery`](Scenario::Discovery).
    fn shows(&self, discovery: Self::Discovery) -> bool;

    /// Returns a link to the state after these actions.
    fn permalink(actions: &[Self::Action]) -> String {
        permalink::create(Self::SLUG, &actions)
    }

    /// Decodes the [body of a permalink](crate::permalink).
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
