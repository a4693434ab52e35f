//! The setup, actions and text of each figure, built on the simulators in [`tsunagu_model`].
//!
//! Each module is named after a lesson. It defines the starting state, the actions that a reader
//! can take, and how both are stored in a [`permalink`]. Its `text` module has the messages in both
//! languages, and `web/figures` renders the lesson.
//!
//! ```
//! use tsunagu_i18n::Lang;
//! use tsunagu_lessons::volumes::{NODE_A, NODE_B, Scene, Session, UserAction, text};
//!
//! let mut demo = Session::opening(Scene::Full);
//! demo.apply(UserAction::Attach(NODE_A));
//! demo.apply(UserAction::Attach(NODE_B));
//! assert_eq!(
//!     text::verdict(demo.cluster(), Lang::En).summary,
//!     "node-b cannot attach pv-1 while node-a has it (Multi-Attach error)."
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
pub mod truth;
pub mod volumes;

mod verdict;

pub use verdict::Verdict;
