//! What the sentences of the figures assert.
//!
//! Each table of verdicts or hints has a module named `truth` beside it, which states the condition
//! under which each of its sentences is true. The tests of `web/figures` evaluate these conditions
//! in the states that a reader can reach. No figure calls them.
//!
//! A condition covers all that its sentence says, in either language, and asks the simulator. It
//! must not repeat the reasoning that chose the sentence, because it would then always hold.

use alloc::format;
use alloc::string::String;
use core::any::type_name;
use tsunagu_i18n::TextKey;

/// A sentence of a verdict, which describes a state of type `S`.
pub trait Statement<S>: TextKey {
    /// Returns whether the sentence is true in `state`.
    fn is_true(self, state: &S) -> bool;

    /// Evaluates the sentence in `state`.
    fn check(self, state: &S) -> Check {
        Check::new(self, self.is_true(state))
    }
}

/// A hint, which describes a state of type `S` and what the suggested click does to it.
pub trait Suggestion<S>: TextKey {
    /// Returns whether the hint is true of a click that leads from `before` to `after`.
    fn is_true(self, before: &S, after: &S) -> bool;
}

/// Whether a sentence is true in one state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// The path of the sentence's variant.
    pub sentence: String,
    /// Whether its condition holds.
    pub is_true: bool,
}

impl Check {
    /// Records the value of a sentence's condition.
    pub fn new<T: TextKey>(sentence: T, is_true: bool) -> Check {
        Check {
            sentence: format!("{}::{sentence:?}", type_name::<T>()),
            is_true,
        }
    }
}
