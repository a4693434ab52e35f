//! Holds a pod back for what the model does not know, and says why the kubelet cannot mount its
//! PVCs.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/volumemanager` and `pkg/volume/csi`.

use super::Cluster;
use crate::controllers::foreign_claim;
use crate::json::JsonExt;
use crate::objects::{ClaimExt, ResourceExt};
use crate::runtime::unprocessed;
use crate::store::{Key, Kind, Notice, Object};
use tsunagu_model::cluster::{Operation, PodId, VolumeId, VolumeSpec};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;

/// How long the attach/detach controller waits for an external-attacher.
const ATTACH_TIMEOUT: Millis = Millis::minutes(2);

impl Cluster {
    pub(super) fn sync_obstacles(&mut self) {
        for object in self.store.active(Kind::POD) {
            let pod = self
                .id(&object)
                .map(PodId::from_index)
                .and_then(|id| Some((id, self.world.pod(id)?)));
            let Some((id, pod)) = pod.filter(|(_, it)| !it.process_running && !it.is_finished())
            else {
                continue;
            };
            let foreign = foreign_claim(&self.store, &object);
            let Some((node, since)) = pod.node else {
                self.set_stalled(Operation::Schedule(id), foreign.is_some());
                if let Some((_, error)) = foreign {
                    let nodes = self.store.list(Kind::NODE).count();
                    let message = format!("0/{nodes} nodes are available: {error}. not found");
                    self.store.record_once(
                        &object.key,
                        Notice::warning("default-scheduler", "FailedScheduling", message),
                    );
                }
                continue;
            };
            let volumes = pod.volumes.clone().unwrap_or_default();
            let mut is_held = foreign.is_some();
            for volume in volumes {
                is_held |= self.wait_for_driver(&object.key, volume, node, since);
            }
            // The model may have scheduled and mounted in one step, but starting takes time.
            self.set_stalled(Operation::Start(id), is_held);
            let error = foreign
                .map(|(volume, error)| unprocessed(volume.text("/name"), &error))
                .or_else(|| {
                    object.claims().find_map(|(volume, claim)| {
                        self.mount_error(volume.text("/name"), &claim, node)
                    })
                });
            if let Some(error) =
                error.filter(|_| self.world.node(node).is_some_and(|it| it.is_reachable()))
            {
                self.store.record_once(
                    &object.key,
                    Notice::warning("kubelet", "FailedMount", error),
                );
            }
        }
    }

    /// Returns whether the driver of a volume does not run, and reports that to a pod that has been
    /// on its node `since` some time.
    fn wait_for_driver(&mut self, pod: &Key, id: VolumeId, node: NodeId, since: Millis) -> bool {
        let driver = self
            .world
            .driver_of(id)
            .filter(|it| !self.has_driver(it.name.as_str()));
        let (Some(volume), Some(driver)) = (self.world.volume(id), driver) else {
            return false;
        };
        let (
            attaches,
            VolumeSpec {
                name,
                driver,
                handle,
                ..
            },
        ) = (driver.attach_required, &volume.spec);
        if !attaches {
            let message = format!(
                "MountVolume.MountDevice failed for volume \"{name}\" : kubernetes.io/csi: \
                 attacher.MountDevice failed to create newCsiDriverClient: driver name {driver} \
                 not found in the list of registered CSI drivers"
            );
            self.store
                .record_once(pod, Notice::warning("kubelet", "FailedMount", message));
        } else if self.memory.is_due(since + ATTACH_TIMEOUT, self.world.now()) {
            let message = format!(
                "AttachVolume.Attach failed for volume \"{name}\" : timed out waiting for \
                 external-attacher of {driver} CSI driver to attach volume {handle}"
            );
            self.store.record_once(
                pod,
                Notice::warning("attachdetach-controller", "FailedAttachVolume", message),
            );
        }
        self.set_stalled(Operation::Attach(id, node), attaches);
        true
    }

    /// Returns the PV of a PVC, or the kubelet's reason why there is none.
    fn bound_volume(&self, key: &Key) -> Result<&Object, String> {
        let name = &key.name;
        let claim = self.store.get(key).ok_or_else(|| {
            format!(
                "failed to fetch PVC from API server: persistentvolumeclaims \"{name}\" not found"
            )
        })?;
        let volume = self
            .store
            .get(&Kind::VOLUME.key("", claim.volume_name().unwrap_or_default()));
        volume
            .filter(|_| claim.phase() == "Bound")
            .ok_or_else(|| "PVC is not bound".into())
    }

    /// Checks what the scheduler would have, had the pod not named its node.
    fn mount_error(&self, name: &str, claim: &Key, node: NodeId) -> Option<String> {
        let volume = match self.bound_volume(claim) {
            Ok(volume) => self.world.volume(VolumeId::from_index(self.id(volume)?))?,
            Err(reason) => {
                let error = format!(
                    "error processing PVC {}/{}: {reason}",
                    claim.namespace, claim.name
                );
                return Some(unprocessed(name, &error));
            }
        };
        let name = &volume.spec.name;
        (!volume.spec.is_accessible_from(&self.world.node(node)?.labels))
            .then(|| format!("MountVolume.NodeAffinity check failed for volume \"{name}\" : no matching NodeSelectorTerms"))
    }
}
