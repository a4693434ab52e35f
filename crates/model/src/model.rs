//! The interface that all simulators implement.

use alloc::vec::Vec;
use core::fmt::Debug;

/// A deterministic state machine.
///
/// [`decide`](Model::decide) only borrows the state, so the type system guarantees that a rejected
/// command changes nothing. The state changes only through the events of an accepted command, and
/// only the model itself can apply them.
pub trait Model: Clone + Eq + Debug {
    /// A request to change the state.
    type Command: Clone + Eq + Debug;
    /// An effect of a command. An accepted command emits at least one event.
    type Event: Clone + Eq + Debug;
    /// The reason why a command was rejected.
    type Rejection: Clone + Eq + Debug;

    /// Returns the events that `command` would emit, without changing the state.
    ///
    /// # Errors
    /// Returns the first rule, in order of precedence, that forbids the command.
    fn decide(&self, command: &Self::Command) -> Result<Vec<Self::Event>, Self::Rejection>;

    /// Calls [`decide`](Model::decide), then applies the events.
    ///
    /// # Errors
    /// Fails in the same cases as `decide`, and leaves the state unchanged.
    fn apply(&mut self, command: &Self::Command) -> Result<Vec<Self::Event>, Self::Rejection>;

    /// Returns the first violated invariant, or `None` in every reachable state. This checks the
    /// entire state and is intended for tests.
    fn violated_invariant(&self) -> Option<&'static str>;

    /// Returns the stable slug of the rule behind a rejection, as used by tests and pages.
    fn slug(rejection: &Self::Rejection) -> &'static str;
}
