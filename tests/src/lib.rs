//! Fixtures that the tests of several crates share.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

pub mod fix_search;
pub mod placements;
pub mod stored;
pub mod text;
pub mod volume_fixture;

// Needed for the features that it enables; see Cargo.toml.
use proptest as _;

/// The directory of the story files.
pub const STORIES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/stories");

/// Returns `true` if long-running tests should run in their full form.
///
/// `cargo xtask test --full` enables this by setting `TSUNAGU_FULL=1`.
#[must_use]
pub fn is_full_run() -> bool {
    std::env::var_os("TSUNAGU_FULL").is_some_and(|value| value == "1")
}

/// Returns `n`, so that a slow test runs every `n`th case, or 1 in [a full run](is_full_run).
#[must_use]
pub fn stride(n: usize) -> usize {
    if is_full_run() { 1 } else { n }
}

/// Returns the name of an enum's variant, for counting the kinds of events that a test covers.
#[must_use]
pub fn variant_name(value: &impl std::fmt::Debug) -> String {
    let debug = format!("{value:?}");
    debug.split(['(', ' ']).next().unwrap().to_owned()
}
