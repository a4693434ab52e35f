//! Nodes.
//!
//! Source: Kubernetes v1.34 `api/core/v1/types.go`.

use super::ResourceExt;
use serde_json::Value;

pub(crate) const UNSCHEDULABLE: &str = "/spec/unschedulable";
/// The time at which a node's kubelet last reported. The pointer uses index 0 because `Ready` is
/// the only condition that a simulated node has.
pub(crate) const HEARTBEAT: &str = "/status/conditions/0/lastHeartbeatTime";

/// Reads a Node.
pub(crate) trait NodeExt: ResourceExt {
    fn is_cordoned(&self) -> bool {
        self.at(UNSCHEDULABLE) == true
    }

    fn taints(&self) -> &[Value] {
        self.items("/spec/taints")
    }
}

impl NodeExt for Value {}
