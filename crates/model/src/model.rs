//! The interface that all simulators implement.

use alloc::vec::Vec;
use core::fmt::Debug;

/// One teachable machine.
///
/// A command is asked of [`decide`](Model::decide), which borrows the world: a refusal cannot
/// change it, by type and not by promise. The events of an accepted command are the only way
/// the world changes, and only the model itself can carry them out.
pub trait Model: Clone + Eq + Debug {
    /// What somebody asks for.
    type Command: Clone + Eq + Debug;
    /// What then happened. An accepted command tells at least one.
    type Event: Clone + Eq + Debug;
    /// Why it did not.
    type Refusal: Clone + Eq + Debug;

    /// What the rules answer, with the world left as it is.
    ///
    /// # Errors
    /// The first rule, in order of precedence, that forbids the command.
    fn decide(&self, command: &Self::Command) -> Result<Vec<Self::Event>, Self::Refusal>;

    /// [`decide`](Model::decide), then carries the events out.
    ///
    /// # Errors
    /// As `decide`; the world is then unchanged.
    fn apply(&mut self, command: &Self::Command) -> Result<Vec<Self::Event>, Self::Refusal>;

    /// The first invariant that does not hold; `None` in every reachable world. It looks at
    /// everything and is meant for tests.
    fn broken(&self) -> Option<&'static str>;

    /// The stable name of the rule behind a refusal, as tests and pages know it.
    fn slug(refusal: &Self::Refusal) -> &'static str;
}
