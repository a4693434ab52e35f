//! Integration tests of the lesson scenarios.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

mod chapter_deviations;
mod mounts;
mod node_death;
mod permalinks;
mod quorum;
mod rule_book;
mod stalled_operations;
mod text;
