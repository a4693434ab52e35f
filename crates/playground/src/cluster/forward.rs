//! Tells the model about the writes and deletions in the store that it cannot reject, whoever has
//! made them. This stands for the watches of the components that the model simulates.

use super::adapter::ModelId;
use super::{Cluster, convert, drivers, snapshots};
use crate::json::JsonExt;
use crate::objects::{ResourceExt, meta};
use crate::store::{Change, Kind, Object, Watcher};
use tsunagu_model::cluster::{Command, Operation, PodId};

/// Tells the model about the changes in the store since the last call.
pub(super) fn changes(cluster: &mut Cluster) {
    let changes = cluster.store.take_changes(Watcher::Model);
    for change in &changes {
        if cluster.model.index(&change.object).is_none() {
            forward_creation(cluster, &change.object);
        }
        forward_write(cluster, change);
        if change.object.is_terminating() {
            forward_deletion(cluster, change);
        }
    }
    cluster.activity.add_writes(changes);
}

fn forward_creation(cluster: &mut Cluster, object: &Object) {
    let command = match object.key.kind {
        Kind::POD => Command::CreatePod(convert::pod(object, &cluster.store)),
        Kind::CLAIM => Command::CreateClaim(convert::claim(object)),
        Kind::CSI_DRIVER => return drivers::install(cluster, &object.key.name),
        _ => return,
    };
    cluster.model.notify(&command);
    cluster.model.link(object);
}

fn forward_write(cluster: &mut Cluster, change: &Change) {
    match cluster.model.live_id(&change.object) {
        Some(ModelId::Pod(id)) => forward_pod(cluster, id, change),
        Some(ModelId::Volume(id)) => {
            let Cluster { runtime, model, .. } = cluster;
            runtime.add_volume(model, id, &change.object, None);
        }
        _ => {}
    }
}

/// Of all that can change in a pod, the scheduler looks only at its labels and its controller.
fn forward_pod(cluster: &mut Cluster, id: PodId, change: &Change) {
    let pod = &change.object;
    let is_changed = |field| {
        change
            .old
            .as_ref()
            .is_some_and(|old| old.at(field) != pod.at(field))
    };
    if is_changed(meta::LABELS) {
        cluster
            .model
            .notify(&Command::SetPodLabels(id, pod.labels()));
    }
    // A new object may stand for a pod that was taken over from a figure.
    if change.old.is_none() || is_changed(meta::OWNER_REFERENCES) {
        let workload = convert::workload(pod, &cluster.store);
        cluster.model.set_external_workload(id, workload);
    }
}

/// A deletion reaches the model when it starts, and again if it ends before the model has agreed.
fn forward_deletion(cluster: &mut Cluster, change: &Change) {
    let (object, is_removed) = (&change.object, change.is_removed);
    if object.key.kind == Kind::SNAPSHOT_CONTENT && is_removed {
        return snapshots::reclaim(&mut cluster.runtime, object);
    }
    let Some(id) = cluster.model.live_id(object) else {
        return;
    };
    let has_started = change.old.as_ref().is_none_or(|old| !old.is_terminating());
    let command = match id {
        ModelId::Pod(id) if object.has_zero_grace() => Command::ForceDeletePod(id),
        ModelId::Pod(id) if has_started => Command::DeletePod(id),
        ModelId::Claim(id) if is_removed => Command::ForceDeleteClaim(id),
        ModelId::Claim(id) if has_started => Command::DeleteClaim(id),
        ModelId::Volume(id) if is_removed => {
            // The external-attacher needs the PV to detach its volume.
            let mut attachments = cluster.model.attachments().iter();
            let is_attached = attachments.any(|attachment| attachment.volume == id);
            cluster
                .model
                .set_stalled(Operation::Detach(id), is_attached);
            Command::ForceDeleteVolume(id)
        }
        ModelId::Volume(id) if has_started => Command::DeleteVolume(id),
        ModelId::Node(id) if is_removed => Command::DeleteNode(id),
        ModelId::Class(id) if is_removed => Command::DeleteStorageClass(id),
        _ => return,
    };
    cluster.model.notify(&command);
}
