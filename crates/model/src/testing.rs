//! Support for tests that explore a model's state space. Requires the `testing` feature.

use crate::model::Model;
use alloc::vec::Vec;

/// A model that can list the commands to try next.
pub trait Explorable: Model {
    /// Returns the commands that are relevant in the current state, in a fixed order. Some of them
    /// may be rejected.
    fn candidate_commands(&self) -> Vec<Self::Command>;
}
