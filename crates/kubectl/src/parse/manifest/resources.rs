//! Reads resource requests and limits.

use crate::observed::{Container, ContainerType, PodResources, Requirements};
use crate::syntax::tree::Node;
use tsunagu_model::cluster::{Quantity, ResourceList};

/// Reads `{cpu: 500m, memory: 1Gi}`. Invalid quantities, which the API server rejects, are skipped.
pub(super) fn resource_list(node: Option<&Node<'_>>) -> ResourceList {
    let pairs = node.map(Node::pairs).unwrap_or_default().iter();
    pairs
        .filter_map(|(name, amount)| {
            Some((name, Quantity::parse(amount.text()?).ok()?.milli_value()))
        })
        .collect()
}

impl Requirements {
    fn read(parent: &Node<'_>) -> Requirements {
        let [requests, limits] =
            ["requests", "limits"].map(|key| resource_list(parent.at(&["resources", key])));
        Requirements { requests, limits }
    }
}

impl PodResources {
    pub(super) fn read(spec: &Node<'_>) -> PodResources {
        let container = |node: &Node<'_>, kind| {
            let mut resources = Requirements::read(node);
            // A missing request defaults to its limit when the pod is created.
            resources.requests.default_to(&resources.limits);
            Container {
                name: node.text_at(&["name"]).unwrap_or_default().into(),
                kind,
                resources,
            }
        };
        let init = spec.list_at(&["initContainers"]).iter().map(|node| {
            match node.text_at(&["restartPolicy"]) {
                Some("Always") => container(node, ContainerType::Sidecar),
                _ => container(node, ContainerType::Init),
            }
        });
        let regular = spec
            .list_at(&["containers"])
            .iter()
            .map(|node| container(node, ContainerType::Regular));
        PodResources {
            containers: init.chain(regular).collect(),
            pod_level: Requirements::read(spec),
            overhead: resource_list(spec.at(&["overhead"])),
        }
    }
}
