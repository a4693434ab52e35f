//! Diagnoses the states that the demo's stories, figures and challenges reach.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

mod figures;
mod kubectl_round_trip;
mod playground;
mod style;
// It is not in `tsunagu_tests`, because the tests of the model would then compile the stories.
#[path = "../../../tests/workspace/support.rs"]
mod support;
