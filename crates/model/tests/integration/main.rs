//! Integration tests of the simulators.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

mod cluster;
mod quorum_oracle;
mod sandbox;
mod timeline;
mod volume;
