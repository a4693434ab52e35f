//! The typed values of object fields.
//!
//! Parsing never fails. Text that is not recognized is kept, so that it can be shown to the user, and it
//! compares unequal to every known value.

mod fact;
mod kind;
mod owner;
mod parsed;
mod status;
mod storage;
mod taint;

pub(crate) use fact::{BLUR, parsed};
pub use fact::{Fact, Observation, Places, TextFact, When, fact, filled, lines, text};
pub use kind::Kind;
pub use owner::Owner;
pub use parsed::Parsed;
pub use status::{ClaimStatus, NodeStatus, PodStatus, Readiness, VolumeStatus};
pub use storage::{AccessModes, Size, VolumeMode};
pub use taint::{NodeTaint, TaintEffect};
