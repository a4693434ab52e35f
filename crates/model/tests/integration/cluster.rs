//! Tests of the cluster simulator.

mod commands;
mod csi;
mod explore_node_failure;
mod explore_static_provisioning;
mod explore_storage;
mod explorer;
mod outcomes;
