//! The `quorum` lesson: which failures an etcd cluster survives, depending on where its members
//! run.

mod examples;
mod plan;

pub use examples::Preset;
pub use plan::{Plan, SLUG};
