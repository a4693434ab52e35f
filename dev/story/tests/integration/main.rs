//! Tests of the story format, and of the stories in `tests/stories` at the workspace root.
//!
//! Set `TSUNAGU_FULL=1` to run every mutation instead of a sample. Set `INSTA_UPDATE=always` to
//! accept new error messages.
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

mod binary;
mod errors;
mod mutation;
mod rules;
mod stories;
mod support;
