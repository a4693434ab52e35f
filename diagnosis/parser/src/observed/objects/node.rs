//! Nodes, including what their CSINode objects report.

use super::constraints::{NOT_READY, OUT_OF_SERVICE, UNREACHABLE};
use super::meta::{Meta, Object, objects};
use crate::observed::values::{
    Fact, Kind, NodeStatus, NodeTaint, Observation, ObservedTime, Readiness,
};
use tsunagu_model::cluster::{Background, HOSTNAME, Label, ResourceList, Taint, ZONE};

objects! {
    /// A node.
    Node: Node {
        /// The STATUS column of `kubectl get nodes`.
        status: Option<Fact<NodeStatus>>,
        /// `spec.taints`
        taints: Option<Vec<Fact<NodeTaint>>>,
        /// The last transition time of its Ready condition.
        last_transition: ObservedTime,
        /// Whether a scheduler filter that is unrelated to storage rejects this node for the
        /// pod being diagnosed. The parser never sets this. `tsunagu_why` does, when it fills
        /// in facts that the input lacks in order to simulate a possible cause.
        filtered_out: bool,
        /// `status.allocatable`
        allocatable: Option<ResourceList>,
        /// The pods on this node that are not simulated. Like `filtered_out`, this is set only by
        /// `tsunagu_why`.
        background: Background,
        /// Its labels.
        labels: Vec<(String, String)>,
        /// Its `status.volumesInUse`.
        volumes_in_use: Option<Vec<Fact<String>>>,
        /// The CSI drivers that are registered on it, each with its volume limit.
        drivers: Option<Fact<Vec<(String, Option<u32>)>>>,
    }
}

impl Node {
    /// Returns whether the node is known to be Ready.
    pub fn is_ready(&self) -> bool {
        self.status
            .value()
            .is_some_and(|status| status.readiness == Readiness::Ready)
    }

    /// Returns whether the node is known to be NotReady or Unknown.
    pub fn is_not_ready(&self) -> bool {
        self.status.value().is_some_and(|status| {
            matches!(status.readiness, Readiness::NotReady | Readiness::Unknown)
        })
    }

    /// Whether the node is marked unschedulable.
    pub fn is_cordoned(&self) -> bool {
        self.status.value().is_some_and(|status| status.cordoned)
    }

    /// Returns whether the node is Ready and not cordoned.
    pub fn is_schedulable(&self) -> bool {
        self.is_ready() && !self.is_cordoned()
    }

    /// Returns its out-of-service taint, if it is known to have one.
    pub fn out_of_service_taint(&self) -> Option<&Fact<NodeTaint>> {
        self.taints
            .iter()
            .flatten()
            .find(|taint| taint.value.key == OUT_OF_SERVICE)
    }

    /// The value of the `topology.kubernetes.io/zone` label.
    pub fn zone(&self) -> Option<&str> {
        self.labels
            .iter()
            .find(|(key, _)| key == ZONE)
            .map(|(_, zone)| zone.as_str())
    }

    /// Returns the taints that prevent scheduling, except those that the model derives from the
    /// node's state.
    pub fn custom_taints(&self) -> impl Iterator<Item = Taint> {
        let taints = self.taints.iter().flatten().filter_map(|taint| {
            let NodeTaint { key, value, effect } = &taint.value;
            Some(Taint {
                key: key.as_str().into(),
                value: value.as_str().into(),
                effect: effect.to_model()?,
            })
        });
        taints.filter(|taint| {
            !matches!(
                &*taint.key,
                UNREACHABLE | NOT_READY | OUT_OF_SERVICE | Taint::UNSCHEDULABLE
            )
        })
    }

    /// Returns how many volumes of a driver the CSINode allows (`allocatable.count`), if it sets a
    /// limit.
    pub fn attach_limit(&self, driver: &str) -> Option<u32> {
        let drivers = self.drivers.value()?;
        let (_, limit) = drivers.iter().find(|(name, _)| name == driver)?;
        *limit
    }

    /// Whether its CSINode is in the input and does not list `driver`.
    pub fn lacks_driver(&self, driver: &str) -> bool {
        self.drivers
            .as_ref()
            .is_some_and(|drivers| drivers.value.iter().all(|(name, _)| name != driver))
    }

    /// The labels as the model's type. `kubernetes.io/hostname` defaults to the node name.
    pub fn model_labels(&self) -> Vec<Label> {
        let mut labels: Vec<Label> = self
            .labels
            .iter()
            .map(|(key, value)| Label::new(key, value))
            .collect();
        if Label::find(&labels, HOSTNAME).is_none() {
            labels.push(Label::new(HOSTNAME, &self.meta.name));
        }
        labels
    }
}
