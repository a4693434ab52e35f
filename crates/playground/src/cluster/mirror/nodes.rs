//! Mirrors nodes, and adds what their kubelets would report about the machines.

use super::{ModelStep, fields_of};
use crate::cluster::Cluster;
use crate::json::{JsonExt, non_empty};
use crate::objects::values::format_resource;
use crate::objects::{ResourceExt, meta, node};
use crate::runtime::{NODE_RESOURCES, Runtime, Source, VERSION, node_address};
use crate::store::Kind;
use serde_json::{Value, json};
use tsunagu_model::cluster::{Node, VolumeId};
use tsunagu_model::names::NodeId;
use tsunagu_printer::yaml::unique_volume_name;

/// The annotation by which a kubelet leaves attaching to the controller.
const ATTACH_DETACH: &str =
    "/metadata/annotations/volumes.kubernetes.io~1controller-managed-attach-detach";

pub(super) fn mirror(cluster: &mut Cluster, step: &ModelStep<'_>) {
    for (id, node) in step.new.nodes() {
        let old = step.old.and_then(|old| old.node(id));
        if old == Some(node) {
            continue;
        }
        // The status of a pod depends on these, although the model's pod does not.
        let health = |node: &Node| (node.is_reachable(), node.is_ready());
        if old.is_some_and(|old| health(old) != health(node)) {
            for pod in &node.pods {
                cluster.runtime.mark_changed(*pod);
            }
        }
        if node.removed_at.is_none() {
            let mut printed = step.print(Kind::NODE, "", &node.spec.name);
            describe_machine(&mut printed, id);
            list_volumes(&mut printed, node, &cluster.runtime);
            write(cluster, printed);
        }
    }
}

fn describe_machine(node: &mut Value, id: NodeId) {
    let addresses = json!([{"type": "InternalIP", "address": node_address(id)}]);
    let capacity: Value = NODE_RESOURCES
        .into_iter()
        .map(|(name, amount)| (name, format_resource(amount * 1000)))
        .collect();
    let message = if node.is("Ready") {
        "kubelet is posting ready status"
    } else {
        "Kubelet stopped posting node status."
    };
    node.set(ATTACH_DETACH, "true");
    node.set("/status/addresses", addresses);
    node.set("/status/conditions/0/message", message);
    node.set("/status/nodeInfo/kubeletVersion", VERSION);
    node.set("/status/allocatable", capacity.clone());
    node.set("/status/capacity", capacity);
}

/// Lists the disks that are attached to a node, and those that it uses. The printer would list
/// every PV, because the model does not know which are NFS exports or directories of a node.
fn list_volumes(printed: &mut Value, node: &Node, runtime: &Runtime) {
    let unique_name = |id: &VolumeId| match runtime.source(*id)? {
        Source::Disk(disk) => Some(unique_volume_name(disk)),
        Source::Export(..) | Source::Host(_) => None,
    };
    let attached = node.volumes_attached.iter().filter_map(unique_name);
    let attached = attached.map(|name| json!({"devicePath": "", "name": name}));
    let in_use = node.volumes_in_use.iter().filter_map(unique_name);
    printed.set("/status/volumesAttached", non_empty(attached));
    printed.set("/status/volumesInUse", non_empty(in_use));
}

/// Updates the Node object, or registers it if there is none.
fn write(cluster: &mut Cluster, mut printed: Value) {
    let key = Kind::NODE.key("", printed.name());
    let Some(old) = cluster.store.get(&key) else {
        cluster.add(&key, printed);
        return;
    };
    // As in a real cluster, a heartbeat alone does not change the object.
    let heartbeat = printed.at(node::HEARTBEAT).clone();
    printed.set(node::HEARTBEAT, old.at(node::HEARTBEAT).clone());
    if printed.status() != old.status() {
        printed.set(node::HEARTBEAT, heartbeat);
    }
    let fields = fields_of(&printed, &[meta::SPEC, meta::STATUS]);
    cluster.store.set(&key, fields);
}
