//! Validates each command and decides which events it produces.

mod agent;
#[cfg(feature = "testing")]
mod candidates;
mod controllers;
mod decide;
mod faults;
mod kubelet;
mod lifecycle;
mod session;
