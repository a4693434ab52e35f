//! The request of `kubectl why`. The diagnosis itself is not in this crate.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A request to diagnose the cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Question {
    /// The cluster's objects, as a terminal transcript: a `kubectl get KINDS -A -o json` command
    /// line, followed by its output.
    pub dump: String,
    /// The namespace to look in, or `None` for all.
    pub namespace: Option<String>,
    /// The type and name of each selected object. Without any, everything is diagnosed.
    pub objects: Vec<(String, String)>,
    /// Whether `sim fail-driver` is in effect.
    pub is_driver_failing: bool,
    /// For each node, the commands that repair the failed links and the failed domains that contain
    /// the node.
    pub repairs: BTreeMap<String, Vec<String>>,
    /// The `minAvailable` and `maxUnavailable` of each `NAMESPACE/pdb/NAME`, as a JSON object.
    pub budgets: BTreeMap<String, String>,
    /// The pods that have files in a container or an emptyDir, as `namespace/name`.
    pub pods_with_ephemeral_files: Vec<String>,
}
