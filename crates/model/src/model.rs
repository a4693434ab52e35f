//! The interface that all simulators implement.

use alloc::vec::Vec;
use core::error::Error;
use core::fmt::Debug;

/// A deterministic state machine.
///
/// The state changes only when [`apply`](Model::apply) accepts a command. A rejected command
/// changes nothing.
pub trait Model: Clone + Eq + Debug {
    /// A request to change the state.
    type Command: Clone + Eq + Debug;
    /// An effect of a command. An accepted command emits at least one event.
    type Event: Clone + Eq + Debug;
    /// The reason why a command was rejected. It is displayed as its [`slug`](Model::slug).
    type Rejection: Clone + Eq + Error;

    /// Returns the events that `command` would emit, without changing the state.
    ///
    /// # Errors
    /// Returns the first rule, in order of precedence, that forbids the command.
    fn decide(&self, command: &Self::Command) -> Result<Vec<Self::Event>, Self::Rejection>;

    /// Applies `command`, and returns the same events as [`decide`](Model::decide).
    ///
    /// # Errors
    /// Fails in the same cases as `decide`, and leaves the state unchanged.
    fn apply(&mut self, command: &Self::Command) -> Result<Vec<Self::Event>, Self::Rejection>;

    /// Returns a description of the first violated invariant, if any. A violation is a bug in the
    /// simulator. This checks the entire state and is intended for tests.
    fn violated_invariant(&self) -> Option<&'static str>;

    /// Returns the stable slug of the rule behind a rejection, such as `already-exists`.
    fn slug(rejection: &Self::Rejection) -> &'static str;
}
