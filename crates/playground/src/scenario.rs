//! The clusters in which a challenge can take place.

use crate::placement::Placement;
use crate::yaml::built_in;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A built-in cluster other than the default one.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Scenario {
    /// gVisor nodes with Agent Sandbox, for late binding: mounting a volume into a running pod.
    LateBinding,
    /// Three control plane nodes with stacked etcd, in two sites. Two of them share a hypervisor.
    Quorum,
    /// One node with host path provisioners, like minikube or k3s.
    SingleNode,
}

/// A file in `scenarios/`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Definition {
    pub(crate) placement: Placement,
    /// The StorageClasses of `platforms.yaml` that it has from the start. The first is the default.
    pub(crate) classes: Vec<String>,
    /// The files in the reader's home directory.
    pub(crate) files: BTreeMap<String, String>,
}

impl Scenario {
    pub(crate) fn definition(self) -> Definition {
        let source = match self {
            Scenario::LateBinding => include_str!("../scenarios/late-binding.yaml"),
            Scenario::Quorum => include_str!("../scenarios/quorum.yaml"),
            Scenario::SingleNode => include_str!("../scenarios/single-node.yaml"),
        };
        built_in(source)
    }
}
