//! Node taints.

use std::fmt;
use strum::{Display, EnumString};
use tsunagu_manifests::pod::taint_effect;
use tsunagu_model::cluster::TaintEffect;

/// The effect of a taint or toleration.
#[derive(Clone, Debug, PartialEq, Eq, Display, EnumString)]
pub enum ObservedEffect {
    /// New pods are not scheduled onto the node.
    NoSchedule,
    /// The scheduler tries to avoid the node.
    PreferNoSchedule,
    /// Running pods are evicted as well.
    NoExecute,
    /// Missing or unrecognized text, which is treated as `NoSchedule`.
    #[strum(default)]
    Other(String),
}

impl ObservedEffect {
    /// Converts to the model's type. Returns `None` for `PreferNoSchedule`, which only affects
    /// scoring.
    pub(crate) fn to_model(&self) -> Option<TaintEffect> {
        taint_effect(&self.to_string())
    }
}

/// An entry of a node's `spec.taints`. Parsed from and displayed as `key[=value]:effect`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeTaint {
    /// The taint key.
    pub key: String,
    /// The taint value, or empty.
    pub value: String,
    /// What the taint does to pods that do not tolerate it.
    pub effect: ObservedEffect,
}

impl From<&str> for NodeTaint {
    fn from(text: &str) -> Self {
        let (pair, effect) = text.rsplit_once(':').unwrap_or((text, ""));
        let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
        Self {
            key: key.into(),
            value: value.into(),
            effect: effect.into(),
        }
    }
}

impl fmt::Display for NodeTaint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { key, value, effect } = self;
        if value.is_empty() {
            write!(f, "{key}:{effect}")
        } else {
            write!(f, "{key}={value}:{effect}")
        }
    }
}
