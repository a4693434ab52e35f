//! The API types of the simulated cluster: specs, objects, commands, events and rules.
//!
//! These are plain data. Nothing here imports the cluster state or a controller.

pub(crate) mod access_modes;
pub(crate) mod call;
pub(crate) mod command;
pub(crate) mod event;
pub(crate) mod id;
pub(crate) mod object;
pub mod observed;
pub(crate) mod operation;
pub(crate) mod placement;
pub(crate) mod quantity;
pub(crate) mod quota;
pub(crate) mod resources;
pub(crate) mod rule;
pub(crate) mod scheduling;
pub(crate) mod selector;
pub(crate) mod spec;
pub(crate) mod timings;
