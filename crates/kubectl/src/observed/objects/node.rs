//! Nodes, including what their CSINode objects report.

use super::constraints::{NOT_READY, OUT_OF_SERVICE, UNREACHABLE};
use super::meta::{Meta, Object, objects};
use crate::observed::values::{Fact, Kind, NodeStatus, NodeTaint, Observation, Readiness, When};
use tsunagu_model::cluster::{Background, HOSTNAME, Label, ResourceList, Taint, ZONE};

objects! {
    /// A node.
    Node: Node {
        /// The word in the column STATUS of `kubectl get nodes`.
        status: Option<Fact<NodeStatus>>,
        /// `spec.taints`
        taints: Option<Vec<Fact<NodeTaint>>>,
        /// Since when it is Ready, or is not.
        since: When,
        /// In a hypothesis: the scheduler rules it out for the pod that waits, and not because of storage.
        unfit: bool,
        /// `status.allocatable`
        allocatable: Option<ResourceList>,
        /// In a hypothesis: the node's pods that the hypothesis leaves out.
        background: Background,
        /// Its labels.
        labels: Vec<(String, String)>,
        /// The volumes that it still uses.
        in_use: Option<Vec<Fact<String>>>,
        /// The CSI drivers on it, with how many volumes each can have there.
        drivers: Option<Fact<Vec<(String, Option<u32>)>>>,
    }
}

impl Node {
    /// Whether it was seen to be Ready.
    pub fn ready(&self) -> bool {
        self.status.value().is_some_and(|status| status.readiness == Readiness::Ready)
    }

    /// Whether it was seen not to answer.
    pub fn silent(&self) -> bool {
        self.status
            .value()
            .is_some_and(|status| matches!(status.readiness, Readiness::NotReady | Readiness::Unknown))
    }

    /// Whether the node is marked unschedulable.
    pub fn cordoned(&self) -> bool {
        self.status.value().is_some_and(|status| status.cordoned)
    }

    /// Whether it takes new pods.
    pub fn open(&self) -> bool {
        self.ready() && !self.cordoned()
    }

    /// That taint, if it was seen to have it.
    pub fn out_of_service(&self) -> Option<&Fact<NodeTaint>> {
        self.taints.iter().flatten().find(|taint| taint.value.key == OUT_OF_SERVICE)
    }

    /// The value of the `topology.kubernetes.io/zone` label.
    pub fn zone(&self) -> Option<&str> {
        self.labels.iter().find(|(key, _)| key == ZONE).map(|(_, zone)| zone.as_str())
    }

    /// The taints that prevent scheduling, except those that the model derives from the node's state.
    pub fn custom_taints(&self) -> impl Iterator<Item = Taint> {
        let taints = self.taints.iter().flatten().filter_map(|taint| {
            let NodeTaint { key, value, effect } = &taint.value;
            Some(Taint { key: key.as_str().into(), value: value.as_str().into(), effect: effect.to_model()? })
        });
        taints.filter(|taint| {
            ![UNREACHABLE, NOT_READY, OUT_OF_SERVICE, Taint::UNSCHEDULABLE].contains(&&*taint.key)
        })
    }

    /// How many volumes of a driver its CSINode allows (`allocatable.count`), if it sets a limit.
    pub fn attach_limit(&self, driver: &str) -> Option<u32> {
        self.drivers.as_ref()?.value.iter().find(|(name, _)| name == driver)?.1
    }

    /// Whether its CSINode is in the input and does not list a driver.
    pub fn lacks_driver(&self, driver: &str) -> bool {
        self.drivers.as_ref().is_some_and(|all| all.value.iter().all(|(name, _)| name != driver))
    }

    /// The labels as the model's type. `kubernetes.io/hostname` defaults to the node name.
    pub fn model_labels(&self) -> Vec<Label> {
        let mut labels: Vec<Label> = self.labels.iter().map(|(key, value)| Label::new(key, value)).collect();
        if Label::find(&labels, HOSTNAME).is_none() {
            labels.push(Label::new(HOSTNAME, &self.meta.name));
        }
        labels
    }
}
