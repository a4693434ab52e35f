//! Checks that every event, rejection and label has a complete message in both languages.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

mod blackout;
mod quorum;
mod sandbox;
mod volume;
