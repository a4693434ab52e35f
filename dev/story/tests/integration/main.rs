//! Tests of the story format, and of the stories in `tests/stories` at the workspace root.
//!
//! Set `TSUNAGU_FULL=1` to run every mutation instead of a sample. Set `UPDATE_EXPECT=1` to
//! regenerate the documents, and `INSTA_UPDATE=always` to accept new error messages.
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

mod errors;
mod mutation;
mod reference;
mod schema;
mod stories;
mod support;
