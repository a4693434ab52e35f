//! The controllers that keep a PVC while a pod uses it, and a PV while it is bound.
//!
//! The model decides when their finalizers come off. This module puts them on, and handles the other
//! finalizers, which the model does not know. One on a PV keeps only the object, and not its volume.
//!
//! Source: Kubernetes v1.34 `pvcprotection` and `pvprotection` in `pkg/controller/volume`.

use super::Cluster;
use crate::json::JsonExt;
use crate::objects::{PodExt, ResourceExt, meta};
use crate::store::{FOREGROUND, Key, Kind, ORPHAN, Object};
use tsunagu_model::cluster::Operation;

pub(super) const CLAIM_PROTECTION: &str = "kubernetes.io/pvc-protection";
pub(super) const VOLUME_PROTECTION: &str = "kubernetes.io/pv-protection";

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
}

/// Returns whether a pod keeps a PVC from being removed. Once shut down, it lets its own ones go.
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

/// Returns whether a PVC has a finalizer that the model and the garbage collector do not know.
fn has_foreign_finalizer(claim: &Object) -> bool {
    let known = [CLAIM_PROTECTION, FOREGROUND, ORPHAN];
    let mut finalizers = claim.finalizers().iter();
    finalizers.any(|finalizer| !known.contains(&finalizer.text("")))
}
