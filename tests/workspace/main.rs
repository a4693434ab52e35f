//! Tests that span several crates, or that check the repository itself.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

mod cluster_rules;
mod dependencies;
mod docs;
mod forecast;
mod fuzz;
mod pages;
mod sidecar_backoff;
mod snapshot_round_trip;
mod stored;
mod support;
