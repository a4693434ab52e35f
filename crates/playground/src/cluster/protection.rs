//! The controllers that keep a PVC while a pod uses it, and a PV while it is bound.
//!
//! The model decides when a PVC or a PV is removed. This module adds the protection finalizers, and
//! handles the other finalizers, such as those of a CSI driver, which the model does not know. None
//! of those finalizers keeps the volume behind a PV from being deleted. But a PV that is deleted
//! without the finalizer of its provisioner leaves its volume behind.
//!
//! Source: Kubernetes v1.34 `pvcprotection`, `pvprotection` and `modifyDeletionFinalizers` in
//! `pkg/controller/volume`; `handleProtectionFinalizer` of the external-provisioner, and
//! `SyncNewOrUpdatedPersistentVolume` of the external-attacher.

use super::adapter::ModelId;
use super::{Cluster, drivers};
use crate::json::JsonExt;
use crate::objects::volume::csi_source;
use crate::objects::{PodExt, ResourceExt, VolumeExt, meta};
use crate::store::{FOREGROUND, Key, Kind, ORPHAN, Object, Store};
use tsunagu_model::cluster::{Command, Operation};
use tsunagu_model::volume::ReclaimPolicy;

pub(super) const CLAIM_PROTECTION: &str = "kubernetes.io/pvc-protection";
pub(super) const VOLUME_PROTECTION: &str = "kubernetes.io/pv-protection";
/// Keeps a PV until the external-provisioner has deleted its volume.
const EXTERNAL_DELETION: &str = "external-provisioner.volume.kubernetes.io/finalizer";
/// Keeps a PV until a provisioner that is built into Kubernetes has deleted its volume.
const IN_TREE_DELETION: &str = "kubernetes.io/pv-controller";

pub(super) fn sync(cluster: &mut Cluster) {
    for (kind, finalizer) in [
        (Kind::CLAIM, CLAIM_PROTECTION),
        (Kind::VOLUME, VOLUME_PROTECTION),
    ] {
        let lacks_it =
            |object: &Object| !object.is_terminating() && !object.has_finalizer(finalizer);
        for object in cluster.store.select(kind, lacks_it) {
            cluster.store.add_finalizer(&object.key, finalizer);
        }
    }
    for claim in cluster.store.select(Kind::CLAIM, Object::is_terminating) {
        hold_if_needed(cluster, &claim);
    }
    add_provisioner_finalizers(cluster);
    add_attacher_finalizers(cluster);
    for volume in cluster
        .store
        .select(Kind::VOLUME, is_ignored_by_provisioner)
    {
        retain_in_model(cluster, &volume);
    }
    let has_others = |volume: &Object| volume.finalizers().iter().any(|it| it != VOLUME_PROTECTION);
    for volume in cluster.store.select(Kind::VOLUME, has_others) {
        // Kubernetes removes pv-protection as soon as the PV is unbound. The mirror does so only
        // when the model removes the PV, which may have to wait for a detach.
        if volume.is_terminating() && volume.phase() != "Bound" {
            cluster
                .store
                .remove_finalizer(&volume.key, VOLUME_PROTECTION);
        }
        release_from_provisioner(cluster, &volume);
        release_from_attacher(cluster, &volume);
    }
}

/// Adds the finalizer of the external-provisioner to each PV whose volume it will have to delete.
fn add_provisioner_finalizers(cluster: &mut Cluster) {
    let needs_it = |volume: &Object| {
        !volume.has_finalizer(EXTERNAL_DELETION)
            && !volume.is_terminating()
            && volume.reclaim_policy() == "Delete"
            && volume.phase() == "Bound"
            && running_driver(cluster, volume).is_some()
    };
    for volume in cluster.store.select(Kind::VOLUME, needs_it) {
        cluster.store.add_finalizer(&volume.key, EXTERNAL_DELETION);
    }
}

/// Adds the finalizer of the external-attacher to each PV that a VolumeAttachment names.
fn add_attacher_finalizers(cluster: &mut Cluster) {
    let attachments = cluster.store.list(Kind::ATTACHMENT);
    let volumes: Vec<Object> = attachments
        .filter_map(|attachment| cluster.store.get(&attached_volume(attachment)))
        .filter(|volume| !volume.is_terminating())
        .cloned()
        .collect();
    for volume in volumes {
        if let Some(driver) = running_driver(cluster, &volume) {
            let finalizer = attacher_finalizer(&driver);
            cluster.store.add_finalizer(&volume.key, &finalizer);
        }
    }
}

/// Returns whether a PV is being deleted without the finalizer of the external-provisioner. No
/// external provisioner deletes the volume of such a PV, whatever its reclaim policy.
///
/// Source: `shouldDelete` in sig-storage-lib-external-provisioner.
fn is_ignored_by_provisioner(volume: &Object) -> bool {
    volume.is_terminating()
        && !volume.has_finalizer(EXTERNAL_DELETION)
        && !volume.csi_driver().is_some_and(drivers::is_in_tree)
}

/// Keeps the model from deleting the volume of a PV. The stored reclaim policy does not change.
fn retain_in_model(cluster: &mut Cluster, volume: &Object) {
    let policy = ReclaimPolicy::Retain;
    if let Some(ModelId::Volume(id)) = cluster.model.live_id(volume)
        && let Some(modeled) = cluster.model.volume(id)
        && modeled.spec.reclaim_policy != policy
    {
        cluster.model.notify(&Command::SetReclaimPolicy(id, policy));
    }
}

/// Returns the CSI driver of a PV, if it has one that runs.
fn running_driver(cluster: &Cluster, volume: &Object) -> Option<String> {
    let driver = csi_source(volume.spec())?.text("/driver").to_owned();
    drivers::runs_csi(&cluster.model, &driver).then_some(driver)
}

fn has_attachment(store: &Store, volume: &Object) -> bool {
    store
        .list(Kind::ATTACHMENT)
        .any(|attachment| attached_volume(attachment) == volume.key)
}

/// Returns the key of the PV that a VolumeAttachment names.
pub(super) fn attached_volume(attachment: &Object) -> Key {
    Kind::VOLUME.key("", attachment.text("/spec/source/persistentVolumeName"))
}

/// Returns the finalizer with which the external-attacher of a driver keeps an object.
pub(super) fn attacher_finalizer(driver: &str) -> String {
    format!("external-attacher/{}", driver.replace('.', "-"))
}

/// Returns whether a pod keeps a PVC from being removed. A pod that has shut down no longer
/// protects the PVCs of its ephemeral volumes.
pub(super) fn protects(pod: &Object, claim: &Key) -> bool {
    pod.node_name().is_some()
        && pod.claims().any(|(volume, key)| {
            key == *claim && !(pod.has_zero_grace() && volume["ephemeral"].is_object())
        })
}

/// Keeps the model from removing a deleted PVC while another finalizer holds it or one of its pods.
fn hold_if_needed(cluster: &mut Cluster, claim: &Object) {
    let users = cluster
        .store
        .select(Kind::POD, |pod| protects(pod, &claim.key));
    let has_finalizers = |pod: &Object| pod.at(meta::FINALIZERS).is_array();
    let is_held = has_foreign_finalizer(claim) || users.iter().any(has_finalizers);

    // The model would take this one off, if it were not stalled.
    if is_held && users.is_empty() {
        cluster.store.remove_finalizer(&claim.key, CLAIM_PROTECTION);
    }
    if let Some(id) = cluster.model.claim_id(claim) {
        cluster
            .model
            .set_stalled(Operation::FinalizeClaim(id), is_held);
    }
}

/// Removes the finalizer of a PV's provisioner if its volume has been deleted, or is to be kept. As
/// in a real cluster, the finalizer stays on a deleted PV that has the policy `Delete` and was
/// never Released.
pub(super) fn release_from_provisioner(cluster: &mut Cluster, volume: &Object) {
    let csi = csi_source(volume.spec());
    let driver = csi.as_ref().map(|csi| csi.text("/driver"));
    let Some(provisioner) = volume.provisioned_by().or(driver) else {
        return;
    };
    let id = cluster.model.volume_id(volume);
    let is_deleted = cluster.model.live_id(volume).is_none()
        && id.is_some_and(|id| cluster.runtime.is_destroyed(id));
    let is_done = is_deleted || volume.reclaim_policy() != "Delete";

    if is_done && drivers::implementation(cluster, provisioner).is_some() {
        cluster
            .store
            .remove_finalizer(&volume.key, EXTERNAL_DELETION);
    }
    // The PV controller leaves a disk that has been migrated to its CSI driver.
    if drivers::is_in_tree(provisioner) && (is_done || driver.is_some()) {
        cluster
            .store
            .remove_finalizer(&volume.key, IN_TREE_DELETION);
    }
}

/// Removes the finalizer of a deleted PV's attacher, once no VolumeAttachment names that PV.
fn release_from_attacher(cluster: &mut Cluster, volume: &Object) {
    if volume.is_terminating()
        && !has_attachment(&cluster.store, volume)
        && let Some(driver) = running_driver(cluster, volume)
    {
        cluster
            .store
            .remove_finalizer(&volume.key, &attacher_finalizer(&driver));
    }
}

/// Returns whether a PVC has a finalizer that the model and the garbage collector do not know.
fn has_foreign_finalizer(claim: &Object) -> bool {
    let known = [CLAIM_PROTECTION, FOREGROUND, ORPHAN];
    let mut finalizers = claim.finalizers().iter();
    finalizers.any(|finalizer| !known.contains(&finalizer.text("")))
}
