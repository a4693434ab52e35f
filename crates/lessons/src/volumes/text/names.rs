//! Fills the placeholders of a message with the names in a cluster.
//!
//! | Placeholder | Value |
//! |---|---|
//! | `volume`, `zone` | The PV, and its zone |
//! | `class`, `kind` | The StorageClass of the PV or else of the next PVC, and its kind of disk |
//! | `mode`, `binding` | The access mode, and the binding mode |
//! | `nodes` | The nodes that the volume is attached to |
//! | `node` | The node that a rejection concerns |
//! | `pods`, `pod_nodes` | The pods that mount the volume, and their nodes |
//! | `old_pods`, `old_nodes` | The pods that may still be running after a force detach, and their nodes |
//! | `waiting` | The oldest pod that waits for the volume |

use super::chapter::wording;
use super::messages::Message;
use crate::volumes::Cluster;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::{fill, list};
use tsunagu_model::names::{NodeId, Zone};
use tsunagu_model::volume::{PodRef, Volume};

/// Returns a message about a cluster, in the words that its figure uses. `node` is the node
/// that a rejection concerns.
pub(super) fn render(
    message: Message,
    cluster: &Cluster,
    node: Option<NodeId>,
    lang: Lang,
) -> String {
    let volume = cluster.volume();
    let pods = volume.map(mounted_pods).unwrap_or_default();
    let old_pods = volume.map(old_pods).unwrap_or_default();
    let nodes = |is_listed: &dyn Fn(NodeId) -> bool| node_names(cluster, is_listed, lang);
    let nodes_of = |pods: &[PodRef]| nodes(&|id| pods.iter().any(|pod| pod.node == id));
    fill(
        wording(message, cluster, lang),
        &[
            ("volume", volume.map_or("", |volume| volume.name.as_str())),
            (
                "zone",
                volume
                    .and_then(|volume| volume.zone.as_ref())
                    .map_or("", Zone::as_str),
            ),
            ("class", cluster.class().name(cluster.settings.mode)),
            ("kind", cluster.class().kind()),
            ("mode", cluster.settings.mode.as_str()),
            ("binding", cluster.settings.binding.as_str()),
            ("nodes", &nodes(&|id| cluster.is_attached_to(id))),
            ("node", &nodes(&|id| Some(id) == node)),
            ("pods", &name_or_count(&pods, lang)),
            ("pod_nodes", &nodes_of(&pods)),
            ("old_pods", &name_or_count(&old_pods, lang)),
            ("old_nodes", &nodes_of(&old_pods)),
            (
                "waiting",
                cluster
                    .waiting
                    .first()
                    .map_or("", |waiting| waiting.pod.as_str()),
            ),
        ],
    )
}

fn mounted_pods(volume: &Volume) -> Vec<PodRef> {
    let mut pods = Vec::new();
    for attachment in &volume.attachments {
        let node = attachment.node;
        pods.extend(attachment.pods.iter().map(|pod| PodRef {
            node,
            pod: pod.clone(),
        }));
    }
    pods
}

/// Returns the pods that may still be running after a force detach. If some may be writing at the
/// same time as a pod on another node, returns only those pods.
fn old_pods(volume: &Volume) -> Vec<PodRef> {
    let rivals: Vec<PodRef> = volume.rival_writers().cloned().collect();
    if rivals.is_empty() {
        volume.unconfirmed.clone()
    } else {
        rivals
    }
}

/// Returns the name of a single pod, or the number of several.
fn name_or_count(pods: &[PodRef], lang: Lang) -> String {
    match pods {
        [only] => only.pod.to_string(),
        _ => fill(
            Message::PodCount.text(lang),
            &[("count", &pods.len().to_string())],
        ),
    }
}

fn node_names(cluster: &Cluster, is_listed: &dyn Fn(NodeId) -> bool, lang: Lang) -> String {
    let world = cluster.history.now();
    let nodes = world.node_ids().filter(|&id| is_listed(id));
    let names: Vec<&str> = nodes
        .filter_map(|id| Some(world.node(id)?.name.as_str()))
        .collect();
    list(&names, lang)
}
