//! What a paste says about the cluster: objects with what was seen of them, and events.
//!
//! What was not seen is `None`. That is never the same as healthy.

mod objects;
mod reconcile;
mod state;
mod values;

pub use objects::*;
pub use state::Situation;
pub use values::*;
