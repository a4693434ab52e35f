//! Converts manifests that have not been applied.
//!
//! A [`group::Group`] is a set of manifests that can affect each other. An
//! [`environment::Environment`] builds the cluster to install it into, and a [`release::Release`]
//! holds the objects to create there.

pub mod drivers;
pub mod environment;
pub mod gap;
pub mod group;
pub mod mounts;
mod nodes;
pub mod release;
