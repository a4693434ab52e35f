//! The objects, commands, events and rules of the GKE Agent Sandbox simulator.

pub(crate) mod command;
pub(crate) mod event;
pub(crate) mod object;
pub(crate) mod rule;
pub(crate) mod spec;
