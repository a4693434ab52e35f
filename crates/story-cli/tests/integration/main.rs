//! End-to-end tests of the story commands: standard output, standard error and exit codes.
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

mod explain;
mod general;
mod link;
mod rules;
mod run;
mod support;
