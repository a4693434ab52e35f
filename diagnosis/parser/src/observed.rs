//! The observed state of a cluster: the objects and events that were parsed from the input.
//!
//! A field that the input does not show is `None`. This means unknown, and must not be treated as
//! healthy.

mod objects;
mod reconcile;
mod state;
pub(crate) mod unapplied;
mod values;

pub use objects::*;
pub use state::{ClusterAmbiguity, ObservedState};
pub use values::*;
