//! The deprecated reclaim policy `Recycle`, without the pod that does the work.
//!
//! Source: Kubernetes v1.34 `recycleVolumeOperation` in `pkg/controller/volume/persistentvolume`.

use super::Cluster;
use super::mirror::protects;
use crate::json::JsonExt;
use crate::objects::{PodExt, VolumeExt, claim, meta, volume};
use crate::runtime::check_nfs;
use crate::store::{Kind, Notice, Object};
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{Command, VolumeId};

const POLICY: &str = "/spec/persistentVolumeReclaimPolicy";
const SOURCE: &str = "persistentvolume-controller";

impl Cluster {
    /// Returns the reclaim policy of a PV that exists. The model takes `Recycle` for `Retain`.
    #[must_use]
    pub fn reclaim_policy(&self, name: &str) -> Option<&str> {
        self.store
            .get(&Kind::VOLUME.key("", name))?
            .at(POLICY)
            .as_str()
    }

    pub(super) fn sync_recycling(&mut self) {
        for volume in self.store.active(Kind::VOLUME) {
            if volume.at(POLICY) == "Recycle"
                && volume.at(meta::PHASE) == "Released"
                && volume.claim_uid().is_some()
                && let Some(id) = self.id(&volume).map(VolumeId::from_index)
                && !self.is_recycling_blocked(&volume)
            {
                self.recycle(id, &volume);
            }
        }
    }

    /// Returns whether a pod still uses a PV, or the recycler could not mount it.
    fn is_recycling_blocked(&self, volume: &Object) -> bool {
        let spec = &volume["spec"];
        let claim = Kind::CLAIM.key(
            spec.text("/claimRef/namespace"),
            spec.text("/claimRef/name"),
        );
        let is_used = self.store.get(&claim).is_none()
            && self
                .store
                .list(Kind::POD)
                .any(|it| !it.is_finished() && protects(it, &claim));
        let server = spec.at("/nfs/server").as_str();
        is_used || server.is_some_and(|it| check_nfs(&self.store, spec, it).is_err())
    }

    fn recycle(&mut self, id: VolumeId, volume: &Object) {
        let (key, is_host_path) = (&volume.key, volume.at("/spec/hostPath").is_object());
        if !is_host_path && volume.at("/spec/nfs").is_null() {
            let message = "No recycler plugin found for the volume!";
            self.store.set(
                key,
                [
                    (meta::PHASE, "Failed".into()),
                    (meta::MESSAGE, message.into()),
                ],
            );
            self.store
                .record_once(key, Notice::warning(SOURCE, "VolumeFailedRecycle", message));
            return;
        }
        if is_host_path && self.world.nodes().count() > 1 {
            self.runtime.notes.say(localized!(
                "Recycle は、PV を使えるすべてのノードで hostPath を空にした。実際には、リサイクラー Pod が動いた 1 台だけが対象になる。",
                "Recycle has emptied the hostPath on every node that can use the PV. A real recycler pod does so only on the node where it happens to run."
            ));
        }
        self.runtime.scrub(&self.world, id);
        self.store.record(
            key,
            Notice::normal(SOURCE, "VolumeRecycled", "Volume recycled"),
        );
        // A PV that its author has reserved for a PVC stays reserved.
        let uid_only = volume.at(claim::BOUND_BY_CONTROLLER).is_null();
        let field = if uid_only {
            volume::CLAIM_UID
        } else {
            volume::CLAIM_REF
        };
        self.store.set(
            key,
            [field, claim::BOUND_BY_CONTROLLER].map(|it| (it, Value::Null)),
        );
        self.notify(&Command::ClearClaimRef {
            volume: id,
            uid_only,
        });
    }
}
