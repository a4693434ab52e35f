//! The `quorum` lesson: which failures an etcd cluster survives, depending on where its members
//! run.
//!
//! [`Plan`] is the initial state of the `quorum` figure. The lesson's other figures each have a
//! module: [`majority`], [`partition`], [`placement`] and [`slow_vpn`]. All of them draw the
//! cluster as a sequence of [`Phase`]s.

mod examples;
pub mod majority;
pub mod partition;
mod phase;
pub mod placement;
mod plan;
pub mod slow_vpn;
mod status;
pub mod text;

pub use examples::Preset;
pub use phase::Phase;
pub use plan::{FigureState, Plan, PreviousPlacement, SLUG};
pub use status::{MemberStatus, WriteAvailability};
