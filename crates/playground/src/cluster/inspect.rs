//! Read-only queries for the picture and the checks, about things that the model does not know:
//! files, snapshots and owners.

use super::{Cluster, NAMESPACES, snapshots};
use crate::json::JsonExt;
use crate::objects::container::mount_path;
use crate::objects::selector::selects;
use crate::objects::{
    ContainerExt, PodSpecExt, ResourceExt, SnapshotExt, VolumeExt, WorkloadExt, workload,
};
use crate::store::{Kind, Object};
use serde_json::json;
use std::collections::BTreeMap;
use tsunagu_model::cluster::{PodId, VolumeId};
use tsunagu_model::names::NodeId;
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

/// A file that a pod keeps outside any PV.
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

impl PodFile<'_> {
    /// Returns whether a program has written it. Kubernetes itself writes the files of the other
    /// volumes, such as a ConfigMap's.
    pub(crate) fn is_written(&self) -> bool {
        matches!(self.source, None | Some("emptyDir" | "hostPath"))
    }
}

/// The details of a pod that come from its Pod object.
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

/// Storage.
impl Cluster {
    /// Returns the VolumeSnapshots of all namespaces.
    pub fn snapshots(&self) -> impl Iterator<Item = Snapshot<'_>> {
        self.store.list(Kind::SNAPSHOT).map(|snapshot| {
            let content = snapshots::content_of(&self.store, snapshot);
            let disk = content.and_then(|content| self.runtime.snapshot(content.snapshot_handle()));
            Snapshot {
                namespace: &snapshot.key.namespace,
                name: &snapshot.key.name,
                contents: disk.and_then(|disk| disk.get("/")),
            }
        })
    }

    /// Returns the reclaim policy in the PV object with this name. The model can have `Retain`
    /// instead: for `Recycle`, and for a PV that is deleted without its provisioner's finalizer.
    #[must_use]
    pub fn reclaim_policy(&self, name: &str) -> Option<&str> {
        let volume = self.store.get(&Kind::VOLUME.key("", name))?;
        Some(volume.reclaim_policy())
    }

    /// Returns the nodes that can use a `hostPath` or `local` PV, each of which has a directory of
    /// its own for it. The list is empty for any other kind of PV.
    #[must_use]
    pub fn host_nodes(&self, volume: VolumeId) -> Vec<NodeId> {
        self.runtime.host_nodes(&self.model, volume)
    }

    /// Returns the directory of a PV on `node`, which is one of its [`Cluster::host_nodes`], once
    /// that directory exists. Without a node, returns the [`Cluster::contents`] of the PV.
    #[must_use]
    pub fn contents_on(&self, volume: VolumeId, node: Option<NodeId>) -> Option<&Inode> {
        match node {
            Some(node) => self.runtime.host_directory(&self.model, volume, node),
            None => self.contents(volume),
        }
    }

    /// Returns how full the disk behind a PV is, in percent, if the PV has a disk of its own.
    #[must_use]
    pub fn usage(&self, volume: VolumeId) -> Option<u8> {
        let disk = self.runtime.own_disk(volume)?;
        let percent = (u128::from(disk.used("/")) * 100).checked_div(disk.capacity.into())?;
        Some(percent.min(100) as u8)
    }

    /// Returns the PVs that a user has mounted below a pod's directory on its node. Each comes with
    /// whether a running container of the pod sees the mount.
    #[must_use]
    pub fn late_bound_volumes(&self, pod: PodId) -> Vec<(VolumeId, bool)> {
        self.runtime.late_bound_volumes(&self.model, pod)
    }
}

/// Pods and their owners.
impl Cluster {
    /// Returns whether a pod's object is still in the store. A finalizer can keep it there after
    /// the pod has ended.
    #[must_use]
    pub fn is_in_api(&self, pod: PodId) -> bool {
        self.pod_object(pod).is_some()
    }

    /// Returns whether a pod is a part of the control plane.
    #[must_use]
    pub fn is_static(&self, pod: PodId) -> bool {
        self.pod_object(pod)
            .is_some_and(|pod| pod.is_controlled_by(Kind::NODE))
    }

    /// Returns the details of a pod, while the API server or its kubelet knows it.
    #[must_use]
    pub fn pod_details(&self, id: PodId) -> Option<PodDetails> {
        let on_node = || self.runtime.pod(id).cloned();
        let pod = &self.pod_object(id).or_else(on_node)?;
        let first_container = pod.spec().containers().first()?;
        Some(PodDetails {
            short_name: self.short_name(pod).into(),
            image: first_container.image().into(),
            is_outdated: self.is_outdated(pod),
            mounts: mounted_claims(pod),
        })
    }

    fn short_name<'a>(&'a self, pod: &'a Object) -> &'a str {
        // A Sandbox gives its own generated name to its pod.
        let named = self.sandbox_of(pod).unwrap_or(pod);
        let prefix = named.generate_name().unwrap_or_default();
        let prefix = prefix.trim_end_matches('-');
        let without_hash = prefix.strip_suffix(pod.text(workload::TEMPLATE_HASH));
        match without_hash.unwrap_or(prefix).trim_end_matches('-') {
            "" => &pod.key.name,
            prefix => prefix,
        }
    }

    fn is_outdated(&self, pod: &Object) -> bool {
        match (self.store.controller_of(pod), self.store.workload_of(pod)) {
            (Some(replica_set), Some(deployment)) => replica_set.revision() < deployment.revision(),
            _ => false,
        }
    }

    /// Returns the Sandbox that has the name of a pod.
    fn sandbox_of(&self, pod: &Object) -> Option<&Object> {
        self.store
            .get(&pod.key.sibling(Kind::SANDBOX, &pod.key.name))
    }

    /// Returns whether there is a namespace other than the built-in ones.
    #[must_use]
    pub fn has_own_namespace(&self) -> bool {
        let mut namespaces = self.store.list(Kind::NAMESPACE);
        namespaces.any(|namespace| !NAMESPACES.contains(&&*namespace.key.name))
    }

    /// Returns the owner of a pod's Sandbox.
    #[must_use]
    pub fn sandbox_owner(&self, pod: PodId) -> Option<SandboxOwner<'_>> {
        let pod = self.pod_object(pod)?;
        let sandbox = self
            .sandbox_of(&pod)
            .filter(|sandbox| pod.is_owned_by(sandbox))?;
        let owner = sandbox.owner_references().first()?;
        Some(if sandbox.is_controlled_by(Kind::WARM_POOL) {
            SandboxOwner::Pool
        } else {
            SandboxOwner::Claim(owner.text("/name"))
        })
    }

    /// Returns the name of a PodDisruptionBudget that covers a pod and allows no eviction.
    #[must_use]
    pub fn blocking_budget(&self, pod: PodId) -> Option<&str> {
        let pod = self.pod_object(pod)?;
        let budget = self.store.list(Kind::BUDGET).find(|budget| {
            budget.key.namespace == pod.key.namespace
                && budget.at("/status/disruptionsAllowed") == 0
                && selects(budget.selector(), &pod)
        })?;
        Some(&budget.key.name)
    }

    /// Returns the `minAvailable` and `maxUnavailable` of each PodDisruptionBudget as a JSON
    /// object, keyed by `NAMESPACE/pdb/NAME`, for [`crate::Question::budgets`].
    pub(crate) fn budget_limits(&self) -> BTreeMap<String, String> {
        let mut all = BTreeMap::new();
        for budget in self.store.list(Kind::BUDGET) {
            let limits = json!({
                "minAvailable": budget.spec()["minAvailable"],
                "maxUnavailable": budget.spec()["maxUnavailable"],
            });
            let name = format!("{}/pdb/{}", budget.key.namespace, budget.key.name);
            all.insert(name, limits.to_string());
        }
        all
    }
}

/// The files that are on no PV.
impl Cluster {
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
                && let Some(root) = self.runtime.volume_root(&self.model, pod, name)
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
        let is_ephemeral = |file: &PodFile<'_>| matches!(file.source, None | Some("emptyDir"));
        self.runtime
            .pods()
            .filter(|(id, _)| self.pod_files(*id).iter().any(is_ephemeral))
            .filter_map(|(id, _)| self.model.pod(id))
            .map(|pod| format!("{}/{}", pod.spec.namespace, pod.name))
            .collect()
    }
}

/// Returns the value of [`PodDetails::mounts`].
fn mounted_claims(pod: &Object) -> Vec<(String, String)> {
    let mut mounts = Vec::new();
    for (volume, claim) in pod.claims() {
        let mut uses = pod
            .spec()
            .containers()
            .iter()
            .flat_map(ContainerExt::volume_uses);
        if let Some(first) = uses.find(|mount| mount["name"] == volume["name"]) {
            mounts.push((claim.name.to_string(), mount_path(first).into()));
        }
    }
    mounts
}
