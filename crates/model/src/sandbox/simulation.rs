//! Validates each command and decides which events it produces.

mod agent;
mod controllers;
mod decide;
mod faults;
mod kubelet;
mod lifecycle;
#[cfg(feature = "testing")]
mod candidates;
mod session;
