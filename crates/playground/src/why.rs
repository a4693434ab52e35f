//! The request and the result of `kubectl why`. The diagnosis itself is not in this crate.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A request to diagnose the cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Question {
    /// A terminal session with the output of `kubectl get -A -o json`.
    pub dump: String,
    /// The namespace to look in, or `None` for all.
    pub namespace: Option<String>,
    /// The type and name of each selected object. Without any, everything is diagnosed.
    pub objects: Vec<(String, String)>,
    /// Whether `sim fail-driver` is in effect.
    pub is_driver_failing: bool,
    /// For each node, the commands that repair the failed links and the failed domains around it.
    pub repairs: BTreeMap<String, Vec<String>>,
    /// The `minAvailable` and `maxUnavailable` of each `NAMESPACE/pdb/NAME`, as a JSON object.
    pub budgets: BTreeMap<String, String>,
    /// The pods that have files in a container or an emptyDir, as `namespace/name`.
    pub pods_with_ephemeral_files: Vec<String>,
}

/// A part of the answer to a [`Question`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Block {
    /// A paragraph, in which backticks mark code.
    Text(String),
    /// Steps that are safe only in this order.
    Steps(Vec<Step>),
    /// Commands that can be run at any time, and repeated.
    Commands(Vec<String>),
}

/// A step of a fix.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Step {
    /// The instruction and its cautions, in reading order.
    pub text: String,
    /// The command that carries it out. Without one, the reader has to do it by hand.
    pub command: Option<String>,
    /// Lines for a manifest.
    pub yaml: Option<String>,
    /// How many of the next steps are the alternative to this one.
    pub skips: usize,
}
