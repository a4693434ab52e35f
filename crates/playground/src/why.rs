//! The request and the result of `kubectl why`. The diagnosis itself is not in this crate.

use serde::{Deserialize, Serialize};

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
    /// The commands that repair the failed zones, links and other domains that nodes share.
    pub repairs: Vec<String>,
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
    /// Commands that only read, to choose from.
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
