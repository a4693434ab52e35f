//! Integration tests of the figures' scenarios.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

mod chapter_deviations;
mod mounts;
mod node_failure;
mod permalinks;
mod pv_binding;
mod quorum;
mod stalled_operations;
mod text;
