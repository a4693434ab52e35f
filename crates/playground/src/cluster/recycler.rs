//! The deprecated reclaim policy `Recycle`, which the model treats as `Retain`.
//!
//! Source: Kubernetes v1.34 `recycleVolumeOperation` in `pkg/controller/volume/persistentvolume`.
//!
//! Not modeled: the pod that does the work, and the time that it takes.

use super::protection::protects;
use super::{Cluster, PV_CONTROLLER};
use crate::json::JsonExt;
use crate::objects::{PodExt, ResourceExt, VolumeExt, claim, meta, volume};
use crate::runtime::check_nfs;
use crate::store::{Key, Kind, Notice, Object, Store};
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{Command, VolumeId};

pub(super) fn sync(cluster: &mut Cluster) {
    for volume in cluster.store.select(Kind::VOLUME, is_due) {
        if let Some(id) = cluster.model.volume_id(&volume)
            && !is_blocked(&cluster.store, &volume)
        {
            recycle(cluster, id, &volume);
        }
    }
}

fn is_due(volume: &Object) -> bool {
    !volume.is_terminating()
        && volume.reclaim_policy() == "Recycle"
        && volume.phase() == "Released"
        && volume.claim_uid().is_some()
}

/// Returns whether a pod still uses a PV, or the recycler could not mount it.
fn is_blocked(store: &Store, volume: &Object) -> bool {
    let reference = volume.claim_ref();
    let claim = Kind::CLAIM.key(reference.text("/namespace"), reference.text("/name"));
    // If there is a new PVC of that name, the pods are its users.
    let is_used = store.get(&claim).is_none()
        && store
            .list(Kind::POD)
            .any(|pod| !pod.is_finished() && protects(pod, &claim));
    let server = volume.at("/spec/nfs/server").as_str();
    is_used || server.is_some_and(|server| check_nfs(store, volume.spec(), server).is_err())
}

fn recycle(cluster: &mut Cluster, id: VolumeId, volume: &Object) {
    let is_host_path = volume.spec()["hostPath"].is_object();
    if !is_host_path && volume.spec()["nfs"].is_null() {
        return fail(&mut cluster.store, &volume.key);
    }
    if is_host_path && cluster.model.nodes().count() > 1 {
        cluster.runtime.notes.say(localized!(
            "Recycle は、PV を使えるすべてのノードで hostPath を空にした。実際には、リサイクラー Pod が動いた 1 台だけが対象になる。",
            "Recycle has emptied the hostPath on every node that can use the PV. A real recycler pod does so only on the node where it happens to run."
        ));
    }
    cluster.runtime.scrub(&cluster.model, id);
    let notice = Notice::normal(PV_CONTROLLER, "VolumeRecycled", "Volume recycled");
    cluster.store.record(&volume.key, notice);
    unbind(cluster, id, volume);
}

fn fail(store: &mut Store, key: &Key) {
    let message = "No recycler plugin found for the volume!";
    let status = [
        (meta::PHASE, "Failed".into()),
        (meta::MESSAGE, message.into()),
    ];
    store.set(key, status);
    store.record_once(
        key,
        Notice::warning(PV_CONTROLLER, "VolumeFailedRecycle", message),
    );
}

/// Makes a PV available again. One that its author has reserved for a PVC stays reserved.
fn unbind(cluster: &mut Cluster, id: VolumeId, volume: &Object) {
    let uid_only = volume.at(claim::BOUND_BY_CONTROLLER).is_null();
    let reference = if uid_only {
        volume::CLAIM_UID
    } else {
        volume::CLAIM_REF
    };
    let removed = [reference, claim::BOUND_BY_CONTROLLER].map(|field| (field, Value::Null));
    cluster.store.set(&volume.key, removed);
    cluster.model.notify(&Command::ClearClaimRef {
        volume: id,
        uid_only,
    });
}
