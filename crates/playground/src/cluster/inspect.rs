//! What the picture shows, but the model does not know.

use super::{Cluster, NAMESPACES};
use crate::json::JsonExt;
use crate::objects::selector::selects;
use crate::objects::{PodSpecExt, ResourceExt, WorkloadExt, meta, workload};
use crate::store::{Kind, Object};
use serde_json::json;
use std::collections::BTreeMap;
use tsunagu_model::cluster::{PodId, VolumeId};
use tsunagu_shell::{Data, Inode};

/// The types of volume that hold a pod's files without a PV.
const INLINE_SOURCES: [&str; 3] = ["emptyDir", "hostPath", "nfs"];

/// A VolumeSnapshot.
pub struct Snapshot<'a> {
    /// Its namespace.
    pub namespace: &'a str,
    /// Its name.
    pub name: &'a str,
    /// The root directory of its files, once it is ready.
    pub contents: Option<&'a Inode>,
}

/// A file of a pod that is on no PV.
#[derive(Clone, PartialEq)]
pub struct PodFile<'a> {
    /// The pod.
    pub pod: PodId,
    /// The type of its volume, such as `emptyDir`, or `None` for a container's own filesystem.
    pub source: Option<&'static str>,
    /// Its path in the volume or in the container.
    pub path: String,
    /// Its contents.
    pub data: &'a Data,
}

/// What the object of a pod says about it.
pub struct PodDetails {
    /// Its name without the generated parts, such as `web` for `web-2h6b8ldxk9-fqxxd`.
    pub short_name: String,
    /// The image of its first container.
    pub image: String,
    /// Whether its Deployment has a newer revision.
    pub is_outdated: bool,
    /// The name of each of its PVCs that a container mounts, with the first path at which one does.
    pub mounts: Vec<(String, String)>,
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

    /// Returns the details of a pod, while the API server or its kubelet knows it.
    #[must_use]
    pub fn pod_details(&self, id: PodId) -> Option<PodDetails> {
        let on_node = || self.runtime.pod(id).cloned();
        let pod = &self.pod_object(id).or_else(on_node)?;
        let revisions = self
            .store
            .controller_of(pod)
            .zip(self.store.workload_of(pod));
        Some(PodDetails {
            short_name: self.short_name(pod).into(),
            image: pod.text("/spec/containers/0/image").into(),
            is_outdated: revisions.is_some_and(|(own, latest)| own.revision() < latest.revision()),
            mounts: pod
                .claims()
                .filter_map(|(volume, claim)| {
                    let path = mount_path(pod, volume.text("/name"))?;
                    Some((claim.name.to_string(), path.into()))
                })
                .collect(),
        })
    }

    fn short_name<'a>(&'a self, pod: &'a Object) -> &'a str {
        // A Sandbox gives its own generated name to its pod.
        let sandbox = self
            .store
            .get(&pod.key.sibling(Kind::SANDBOX, &pod.key.name));
        let prefix = sandbox.unwrap_or(pod).text(meta::GENERATE_NAME);
        let prefix = prefix.trim_end_matches('-');
        let prefix = prefix
            .strip_suffix(pod.text(workload::TEMPLATE_HASH))
            .unwrap_or(prefix);
        match prefix.trim_end_matches('-') {
            "" => &pod.key.name,
            prefix => prefix,
        }
    }

    /// Returns whether somebody has created a namespace.
    #[must_use]
    pub fn has_own_namespace(&self) -> bool {
        let mut namespaces = self.store.list(Kind::NAMESPACE);
        namespaces.any(|namespace| !NAMESPACES.contains(&&*namespace.key.name))
    }

    /// Returns how full the disk behind a PV is, in percent, if the PV has one to itself.
    #[must_use]
    pub fn usage(&self, volume: VolumeId) -> Option<u8> {
        let disk = self.runtime.own_disk(volume)?;
        let percent = (u128::from(disk.used("/")) * 100).checked_div(disk.capacity.into())?;
        Some(percent.min(100) as u8)
    }

    /// Returns who has the Sandbox of a pod.
    #[must_use]
    pub fn sandbox_owner(&self, pod: PodId) -> Option<SandboxOwner<'_>> {
        let pod = self.pod_object(pod)?;
        let sandbox = self
            .store
            .get(&pod.key.sibling(Kind::SANDBOX, &pod.key.name))?;
        let owner = sandbox
            .owner_references()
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
                && selects(it.selector(), &pod)
        });
        budget.map(|it| &*it.key.name)
    }

    /// Returns the value of [`crate::Question::budgets`].
    pub(crate) fn budget_limits(&self) -> BTreeMap<String, String> {
        let budgets = self.store.list(Kind::BUDGET).map(|it| {
            let (min, max) = (it.at("/spec/minAvailable"), it.at("/spec/maxUnavailable"));
            let limits = json!({"minAvailable": min, "maxUnavailable": max});
            (
                format!("{}/pdb/{}", it.key.namespace, it.key.name),
                limits.to_string(),
            )
        });
        budgets.collect()
    }

    /// Returns the files that a pod has outside PVs, volume by volume.
    #[must_use]
    pub fn pod_files(&self, pod: PodId) -> Vec<PodFile<'_>> {
        let Some(object) = self.runtime.pod(pod) else {
            return Vec::new();
        };
        let mut sources = vec![(None, self.runtime.container_files(pod))];
        for volume in object.spec().volumes() {
            let (name, mut types) = (volume.text("/name"), INLINE_SOURCES.into_iter());
            if let Some(source) = types.find(|source| volume.get(source).is_some())
                && let Some(root) = self.runtime.volume_root(&self.world, pod, name)
            {
                sources.push((Some(source), root.files()));
            }
        }
        let files = sources.into_iter().flat_map(|(source, files)| {
            files.into_iter().map(move |(path, data)| PodFile {
                pod,
                source,
                path,
                data,
            })
        });
        files.collect()
    }

    /// Returns the [`Cluster::pod_files`] of each pod.
    pub fn all_pod_files(&self) -> impl Iterator<Item = PodFile<'_>> {
        self.runtime.pods().flat_map(|(pod, _)| self.pod_files(pod))
    }

    /// Returns the pods that have files in a container or an emptyDir, as `namespace/name`.
    pub(crate) fn pods_with_ephemeral_files(&self) -> Vec<String> {
        let mut files: Vec<_> = self.all_pod_files().collect();
        files.retain(|it| matches!(it.source, None | Some("emptyDir")));
        files.dedup_by_key(|it| it.pod);
        let pods = files.iter().filter_map(|it| self.world.pod(it.pod));
        pods.map(|it| format!("{}/{}", it.spec.namespace, it.name))
            .collect()
    }
}

/// Returns the first path at which a container of a pod has the volume with this name.
fn mount_path<'a>(pod: &'a Object, volume: &str) -> Option<&'a str> {
    let containers = pod.spec().containers().iter();
    let mut uses = containers.flat_map(|container| {
        let devices = container.items("/volumeDevices");
        container.items("/volumeMounts").iter().chain(devices)
    });
    let found = uses.find(|mount| mount.text("/name") == volume)?;
    found.get("mountPath").or(found.get("devicePath"))?.as_str()
}
