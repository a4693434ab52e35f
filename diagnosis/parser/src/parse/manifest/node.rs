//! Reads Nodes and CSINodes.

use super::meta::read_meta;
use super::{condition, string_pairs, text_fact, timestamp};
use crate::observed::{Fact, Node, NodeStatus, NodeTaint, ObservedTime};
use crate::syntax::tree::YamlNode;
use tsunagu_manifests::pod::resource_list;
use tsunagu_model::cluster::ResourceList;

/// The kubelet's default `maxPods`, which is assumed if `status.allocatable` was trimmed.
const DEFAULT_MAX_PODS: u64 = 110;

pub(super) fn read_node(manifest: &YamlNode<'_>, node: &mut Node) {
    read_meta(manifest, &mut node.meta);
    node.labels = string_pairs(manifest, &["metadata", "labels"])
        .map(|label| label.value)
        .collect();
    node.taints = Some(manifest.read_list(&["spec", "taints"], parse_taint));

    let cordoned = manifest.bool_at(&["spec", "unschedulable"]) == Some(true);
    let ready = condition(manifest, "Ready");
    node.status = ready.map(|ready| {
        let is_ready = ready.text_at(&["status"]) == Some("True");
        Fact::new(NodeStatus::new(is_ready, cordoned), ready.line)
    });
    node.last_transition = ObservedTime::from_timestamp(
        ready.and_then(|ready| timestamp(ready, &["lastTransitionTime"])),
    );

    node.allocatable = manifest.at(&["status", "allocatable"]).map(|list| {
        let defaults = ResourceList::from_iter([("pods", DEFAULT_MAX_PODS * ResourceList::UNIT)]);
        let mut allocatable = resource_list(Some(list));
        allocatable.default_to(&defaults);
        allocatable
    });
    node.volumes_in_use = manifest
        .at(&["status"])
        .map(|status| status.read_list(&["volumesInUse"], |volume| text_fact(volume, &[])));
}

fn parse_taint(entry: &YamlNode<'_>) -> Option<Fact<NodeTaint>> {
    let taint = NodeTaint {
        key: entry.text_at(&["key"])?.into(),
        value: entry.text_at(&["value"]).unwrap_or_default().into(),
        effect: entry.text_at(&["effect"]).unwrap_or_default().into(),
    };
    Some(Fact::new(taint, entry.line))
}

/// Reads a CSINode into the node of the same name.
pub(super) fn read_csi_node(manifest: &YamlNode<'_>, node: &mut Node) {
    let drivers = manifest.read_list(&["spec", "drivers"], |driver| {
        let name = driver.text_at(&["name"])?.to_owned();
        Some((name, driver.parsed_at(&["allocatable", "count"])))
    });
    node.drivers = Some(Fact::new(drivers, manifest.line));
}
