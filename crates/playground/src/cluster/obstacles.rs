//! Keeps a pod from being scheduled or started because of obstacles that the model does not know,
//! and records events that say why its PVCs are not bound or not mounted.
//!
//! There are two such obstacles: the pod does not own the PVC of one of its ephemeral volumes, or
//! the driver of a PV does not run.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/volumemanager` and `pkg/volume/csi`.

use super::{Cluster, PV_CONTROLLER, drivers};
use crate::controllers::foreign_claims;
use crate::json::JsonExt;
use crate::objects::{ClaimExt, ClassExt, ResourceExt};
use crate::runtime::{NOT_BOUND, claim_error, unprocessed};
use crate::store::{Key, Kind, Notice, Object, Store};
use std::collections::BTreeMap;
use tsunagu_model::cluster::{Event, EventKind, Operation, PodId, VolumeId};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;

/// How long the attach/detach controller waits for an external-attacher.
const ATTACH_TIMEOUT: Millis = Millis::minutes(2);

/// How long the scheduler waits for the PVCs of a pod to be provisioned: `bindTimeoutSeconds`.
const BIND_TIMEOUT: Millis = Millis::minutes(10);

/// A pod that has a node, and has not started.
struct ScheduledPod<'a> {
    object: &'a Object,
    id: PodId,
    node: NodeId,
    scheduled_at: Millis,
}

pub(super) fn sync(cluster: &mut Cluster) {
    for object in &cluster.store.active(Kind::POD) {
        let Some(id) = cluster.model.pod_id(object) else {
            continue;
        };
        let pod = cluster.model.pod(id);
        let Some(pod) = pod.filter(|pod| !pod.process_running && !pod.is_finished()) else {
            continue;
        };
        let Some((node, scheduled_at)) = pod.node else {
            let is_unschedulable = !pod.unschedulable.is_empty();
            if pod.selected_node.is_some() {
                report_bind_timeout(cluster, object, id);
            }
            hold_scheduling(cluster, object, id);
            if is_unschedulable {
                report_delayed_binding(&mut cluster.store, object);
            }
            continue;
        };
        // The model knows a pod's PVs only once all of its PVCs are bound.
        let volumes = pod.volumes.clone().unwrap_or_else(|| {
            let claims = object.claims();
            let bound = claims.filter_map(|(_, claim)| bound_volume(&cluster.store, &claim).ok());
            bound
                .filter_map(|volume| cluster.model.volume_id(volume))
                .collect()
        });
        let pod = ScheduledPod {
            object,
            id,
            node,
            scheduled_at,
        };
        hold_start(cluster, &pod, &volumes);
        report_mount_errors(cluster, &pod);
    }
}

fn hold_scheduling(cluster: &mut Cluster, pod: &Object, id: PodId) {
    let foreign = foreign_claims(&cluster.store, pod).into_iter().next();
    cluster
        .model
        .set_stalled(Operation::Schedule(id), foreign.is_some());
    if let Some((_, error)) = foreign {
        let nodes = cluster.store.list(Kind::NODE).count();
        let message = format!("0/{nodes} nodes are available: {error}. not found");
        let notice = Notice::warning("default-scheduler", "FailedScheduling", message);
        cluster.store.record_once(&pod.key, notice);
    }
}

/// Records the scheduler's event once it has waited too long for the volumes on the selected node.
///
/// Source: `BindPodVolumes` in `pkg/scheduler/framework/plugins/volumebinding`.
fn report_bind_timeout(cluster: &mut Cluster, pod: &Object, id: PodId) {
    let is_selection =
        |event: &&Event| event.kind == EventKind::NodeSelected && event.refs.pod == Some(id);
    let selected_at = cluster.events().rfind(is_selection).map(|event| event.at);
    let now = cluster.model.now();
    if selected_at.is_some_and(|time| cluster.manager.memory.is_due(time + BIND_TIMEOUT, now)) {
        let message =
            "running PreBind plugin \"VolumeBinding\": binding volumes: context deadline exceeded";
        let notice = Notice::warning("default-scheduler", "FailedScheduling", message);
        cluster.store.record_once(&pod.key, notice);
    }
}

/// Records the PV controller's event on each PVC whose binding waits for the node of this pod.
fn report_delayed_binding(store: &mut Store, pod: &Object) {
    for (_, key) in pod.claims() {
        let claim = store
            .get(&key)
            .filter(|claim| claim.volume_name().is_none());
        let class = claim.and_then(|claim| store.class_of(claim));
        if class.is_some_and(|class| !class.binds_immediately()) {
            let message = format!("waiting for pod {} to be scheduled", pod.key.name);
            let notice = Notice::normal(PV_CONTROLLER, "WaitForPodScheduled", message);
            store.record_once(&key, notice);
        }
    }
}

/// The model may have scheduled and mounted in one step, but starting takes time, so that is stalled.
fn hold_start(cluster: &mut Cluster, pod: &ScheduledPod<'_>, volumes: &[VolumeId]) {
    let mut is_held = !foreign_claims(&cluster.store, pod.object).is_empty();
    for volume in volumes {
        is_held |= wait_for_driver(cluster, pod, *volume);
    }
    cluster.model.set_stalled(Operation::Start(pod.id), is_held);
}

/// Returns whether the driver of a volume does not run, and reports that to the pod.
fn wait_for_driver(cluster: &mut Cluster, pod: &ScheduledPod<'_>, id: VolumeId) -> bool {
    let (Some(volume), Some(driver)) = (cluster.model.volume(id), cluster.model.driver_of(id))
    else {
        return false;
    };
    if drivers::runs(&cluster.model, driver.name.as_str()) {
        return false;
    }
    let attaches = driver.attach_required;
    let (name, driver, handle) = (&volume.spec.name, &volume.spec.driver, &volume.spec.handle);

    let (deadline, now) = (pod.scheduled_at + ATTACH_TIMEOUT, cluster.model.now());
    if !attaches {
        let message = format!(
            "MountVolume.MountDevice failed for volume \"{name}\" : kubernetes.io/csi: \
             attacher.MountDevice failed to create newCsiDriverClient: driver name {driver} \
             not found in the list of registered CSI drivers"
        );
        let notice = Notice::warning("kubelet", "FailedMount", message);
        cluster.store.record_once(&pod.object.key, notice);
    } else if cluster.manager.memory.is_due(deadline, now) {
        let message = format!(
            "AttachVolume.Attach failed for volume \"{name}\" : timed out waiting for \
             external-attacher of {driver} CSI driver to attach volume {handle}"
        );
        let notice = Notice::warning("attachdetach-controller", "FailedAttachVolume", message);
        cluster.store.record_once(&pod.object.key, notice);
    }
    cluster
        .model
        .set_stalled(Operation::Attach(id, pod.node), attaches);
    true
}

/// Records the kubelet's events about the PVCs that it cannot use. The scheduler would have noticed
/// these problems, had the pod not named its node.
fn report_mount_errors(cluster: &mut Cluster, pod: &ScheduledPod<'_>) {
    let Cluster { store, model, .. } = cluster;
    let Some(node) = model.node(pod.node).filter(|node| node.is_reachable()) else {
        return;
    };
    let (mut messages, mut unusable) = (Vec::new(), BTreeMap::new());
    for (volume, claim) in pod.object.claims() {
        match bound_volume(store, &claim) {
            Ok(persistent) => {
                let modeled = model.volume_id(persistent).and_then(|id| model.volume(id));
                if modeled.is_some_and(|it| !it.spec.is_accessible_from(&node.labels)) {
                    messages.push(format!(
                        "MountVolume.NodeAffinity check failed for volume \"{}\" : \
                         no matching NodeSelectorTerms",
                        persistent.key.name
                    ));
                }
            }
            Err(reason) => {
                unusable.insert(volume.text("/name").into(), claim_error(&claim, &reason));
            }
        }
    }
    for (volume, error) in foreign_claims(store, pod.object) {
        unusable.insert(volume.text("/name").into(), error);
    }
    for message in messages.into_iter().chain(unprocessed(unusable)) {
        let notice = Notice::warning("kubelet", "FailedMount", message);
        store.record_once(&pod.object.key, notice);
    }
}

/// Returns the PV of a PVC, or the kubelet's reason why there is none.
fn bound_volume<'s>(store: &'s Store, key: &Key) -> Result<&'s Object, String> {
    let Some(claim) = store.get(key) else {
        let name = &key.name;
        return Err(format!(
            "failed to fetch PVC from API server: persistentvolumeclaims \"{name}\" not found"
        ));
    };
    match store.volume_of(claim) {
        Some(volume) if claim.phase() == "Bound" => Ok(volume),
        _ => Err(NOT_BOUND.into()),
    }
}
