//! What the picture shows, but the model does not know.

use super::Cluster;
use crate::json::JsonExt;
use crate::store::{Kind, OWNERS, selects};
use tsunagu_model::cluster::{PodId, VolumeId};
use tsunagu_shell::Inode;

/// A VolumeSnapshot.
pub struct Snapshot<'a> {
    /// Its namespace.
    pub namespace: &'a str,
    /// Its name.
    pub name: &'a str,
    /// The root directory of its files, once it is ready.
    pub contents: Option<&'a Inode>,
}

/// The controller of a Sandbox.
pub enum SandboxOwner<'a> {
    /// A SandboxWarmPool.
    Pool,
    /// The SandboxClaim with this name.
    Claim(&'a str),
}

impl Cluster {
    /// Returns the VolumeSnapshots of all namespaces.
    pub fn snapshots(&self) -> impl Iterator<Item = Snapshot<'_>> {
        self.store.list(Kind::SNAPSHOT).map(|snapshot| {
            let content = snapshot.text("/status/boundVolumeSnapshotContentName");
            let content = self.store.get(&Kind::SNAPSHOT_CONTENT.key("", content));
            let disk =
                content.and_then(|it| self.runtime.snapshot(it.text("/status/snapshotHandle")));
            Snapshot {
                namespace: &snapshot.key.namespace,
                name: &snapshot.key.name,
                contents: disk.and_then(|it| it.get("/")),
            }
        })
    }

    /// Returns whether a pod still has its object, which a finalizer can keep after its end.
    #[must_use]
    pub fn is_in_api(&self, pod: PodId) -> bool {
        self.pod_object(pod).is_some()
    }

    /// Returns whether a pod is a part of the control plane.
    #[must_use]
    pub fn is_static(&self, pod: PodId) -> bool {
        self.pod_object(pod)
            .is_some_and(|it| it.is_controlled_by(Kind::NODE))
    }

    /// Returns who has the Sandbox of a pod.
    #[must_use]
    pub fn sandbox_owner(&self, pod: PodId) -> Option<SandboxOwner<'_>> {
        let pod = self.pod_object(pod)?;
        let sandbox = self
            .store
            .get(&pod.key.sibling(Kind::SANDBOX, &pod.key.name))?;
        let owner = sandbox
            .items(OWNERS)
            .first()
            .filter(|_| pod.is_owned_by(sandbox))?;
        Some(match sandbox.is_controlled_by(Kind::WARM_POOL) {
            true => SandboxOwner::Pool,
            false => SandboxOwner::Claim(owner.text("/name")),
        })
    }

    /// Returns the PVs that have been mounted by hand in the directory of a pod on its node, each
    /// with whether a container of the pod sees it.
    #[must_use]
    pub fn late_bound_volumes(&self, pod: PodId) -> Vec<(VolumeId, bool)> {
        self.runtime.late_bound_volumes(&self.world, pod)
    }

    /// Returns the name of a PodDisruptionBudget that covers a pod and allows no eviction.
    #[must_use]
    pub fn blocking_budget(&self, pod: PodId) -> Option<&str> {
        let pod = self.pod_object(pod)?;
        let budget = self.store.list(Kind::BUDGET).find(|it| {
            it.key.namespace == pod.key.namespace
                && it.at("/status/disruptionsAllowed") == 0
                && selects(it.at("/spec/selector"), &pod)
        });
        budget.map(|it| &*it.key.name)
    }

    /// Returns the files of a pod that are on no PV, with their place: `None` for the containers'
    /// own filesystems, and otherwise a type of volume, such as `emptyDir`.
    #[must_use]
    pub fn files_outside_claims(&self, id: PodId) -> Vec<(Option<&'static str>, Vec<String>)> {
        let mut places = vec![(None, self.runtime.container_files(id))];
        let pod = self.pod_object(id);
        for volume in pod.iter().flat_map(|it| it.items("/spec/volumes")) {
            let mut types = ["emptyDir", "hostPath", "nfs"].into_iter();
            if let Some(source) = types.find(|it| volume.get(it).is_some())
                && let Some(root) = self.runtime.mounted(id, volume.text("/name"))
            {
                let paths = root.files().into_iter().map(|(path, _)| path);
                places.push((Some(source), paths.collect()));
            }
        }
        places.retain(|(_, paths)| !paths.is_empty());
        places
    }
}
