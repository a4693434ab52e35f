//! The scenarios of the interactive lessons, built on the simulators in [`tsunagu_model`].
//!
//! Each module is named after a lesson. It defines the starting state, the actions that a reader
//! can take, and how both are stored in a [`permalink`]. Its `text` module has the messages in
//! both languages, and `web/figures` renders it.
//!
//! ```
//! use tsunagu_i18n::Lang;
//! use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings, UserAction, text};
//!
//! let actions = [UserAction::Attach(NODE_A), UserAction::Attach(NODE_B)];
//! let timeline = UserAction::replay(Settings::default(), actions);
//! let step = timeline.last().expect("two steps were applied");
//! let rejection = step.rejection().expect("the volume is attached to node-a");
//! assert_eq!(
//!     text::rejection(timeline.now(), rejection, Lang::En),
//!     "node-b cannot attach pv-1: node-a has it, and ReadWriteOnce allows only one node."
//! );
//! ```
#![no_std]

extern crate alloc;

pub mod late_binding;
pub mod node_failure;
pub mod outage;
pub mod permalink;
pub mod pv_binding;
pub mod quorum;
pub mod reclaim;
pub mod rollout;
pub mod volumes;

mod verdict;

pub use verdict::Verdict;
