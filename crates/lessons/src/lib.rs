//! The scenarios of the interactive lessons, built on the simulators in [`tsunagu_model`].
//!
//! Each module is named after a lesson. It defines the starting state, the actions that a reader
//! can take, and how both are stored in a [`permalink`]. Text lives in `tsunagu-i18n` and
//! rendering in `web`.
//!
//! ```
//! use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings, UserAction};
//!
//! // A ReadWriteOnce volume cannot be attached to a second node.
//! let actions = [UserAction::Attach(NODE_A), UserAction::Attach(NODE_B)];
//! let timeline = UserAction::replay(Settings::default(), actions);
//! assert_eq!(timeline.last().map(|step| step.slug()), Some("attached-elsewhere"));
//! ```
#![no_std]

extern crate alloc;

pub mod blackout;
pub mod late_binding;
pub mod node_death;
pub mod permalink;
pub mod quorum;
pub mod reclaim;
pub mod rollout;
pub mod rule_book;
pub mod volumes;
