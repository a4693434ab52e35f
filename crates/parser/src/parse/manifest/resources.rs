//! Reads resource requests and limits.

use crate::observed::{Container, ContainerType, PodResources, Requirements};
use crate::syntax::tree::YamlNode;
use tsunagu_model::cluster::{Quantity, ResourceList};

/// Reads `{cpu: 500m, memory: 1Gi}`. Invalid quantities, which the API server rejects, are skipped.
pub(super) fn resource_list(list: Option<&YamlNode<'_>>) -> ResourceList {
    let pairs = list.map(YamlNode::pairs).unwrap_or_default().iter();
    pairs
        .filter_map(|(name, amount)| {
            Some((name, Quantity::parse(amount.text()?).ok()?.milli_value()))
        })
        .collect()
}

impl Requirements {
    fn read(parent: &YamlNode<'_>) -> Requirements {
        let [requests, limits] =
            ["requests", "limits"].map(|key| resource_list(parent.at(&["resources", key])));
        Requirements { requests, limits }
    }
}

impl PodResources {
    pub(super) fn read(spec: &YamlNode<'_>) -> PodResources {
        let container = |entry: &YamlNode<'_>, kind| {
            let mut resources = Requirements::read(entry);
            // A missing request defaults to its limit when the pod is created.
            resources.requests.default_to(&resources.limits);
            Container {
                name: entry.text_at(&["name"]).unwrap_or_default().into(),
                kind,
                resources,
            }
        };
        let init = spec.list_at(&["initContainers"]).iter().map(|entry| {
            match entry.text_at(&["restartPolicy"]) {
                Some("Always") => container(entry, ContainerType::Sidecar),
                _ => container(entry, ContainerType::Init),
            }
        });
        let regular = spec
            .list_at(&["containers"])
            .iter()
            .map(|entry| container(entry, ContainerType::Regular));
        PodResources {
            containers: init.chain(regular).collect(),
            pod_level: Requirements::read(spec),
            overhead: resource_list(spec.at(&["overhead"])),
        }
    }
}
