//! The typed values of object fields.
//!
//! Parsing is lenient. For example, [`Parsed`] keeps text that it does not recognize, so that it
//! can be shown to the user.

mod fact;
mod kind;
mod owner;
mod parsed;
mod status;
mod storage;
mod taint;

pub use fact::{Fact, Observation, ObservedTime, TextFact, Topology, fact, lines, non_empty, text};
pub(crate) use fact::{TIMESTAMP_UNCERTAINTY_SECS, parsed};
pub use kind::{ApiKind, FormatObject, Kind};
pub use owner::Owner;
pub use parsed::Parsed;
pub use status::{ClaimStatus, NodeStatus, PodStatus, Readiness, VolumeStatus};
pub use storage::{AccessModeList, Size, VolumeMode};
pub use taint::{NodeTaint, ObservedEffect};
