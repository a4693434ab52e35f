//! The kubelet's volume manager, which mounts the volumes of a pod on its node.
//!
//! Each kind of volume has its plugin in a module. They put it in the [directory of the
//! pod](pod_directory), from where [`container_mounts`] binds it into each container.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/volumemanager` and `pkg/volume`.
//!
//! Not modeled: the staging directory of a CSI volume, and SELinux labels.

mod container_mounts;
mod empty_dir;
mod errors;
mod host_path;
mod persistent;
mod projected;

pub(super) use container_mounts::{ContainerMountError, MountRequest, MountTable};
pub(crate) use errors::{NOT_BOUND, check_nfs, claim_error, unprocessed};

use super::storage::DEVICE_PREFIX;
use super::{Runtime, node_disk, node_of, to_unix};
use crate::json::JsonExt;
use crate::objects::{ContainerExt, PodSpecExt, ResourceExt};
use crate::store::{Object, Store};
use errors::{FailedMount, MountError, messages};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_model::cluster::{PodId, Quantity, World};
use tsunagu_model::names::NodeId;
use tsunagu_shell::{Disk, Inode, Mount};

/// The default size of a tmpfs, which is the memory of a node.
const MEMORY_BYTES: u64 = 16 << 30;

/// A volume of a pod, ready for its containers.
#[derive(Clone)]
pub(super) struct MountedVolume {
    /// Where its files are. The mount's `target` is not used.
    pub(super) mount: Mount,
    /// Its path on the node.
    path: String,
    pub(super) backing: Backing,
}

/// What the kubelet has to go on doing for a mounted volume.
#[derive(Clone, PartialEq)]
pub(super) enum Backing {
    /// It is an emptyDir on the node's disk, whose size has to be watched.
    NodeDisk { size_limit: Option<Quantity> },
    /// Its files come from the API, and have to be refreshed when their `digest` changes.
    Projection { digest: u64 },
    /// It needs no further work.
    Other,
}

impl MountedVolume {
    fn is_projection(&self) -> bool {
        matches!(self.backing, Backing::Projection { .. })
    }
}

/// Returns the directory on a node that has the volumes of a pod.
pub(super) fn pod_directory(pod: &Object) -> String {
    format!("/var/lib/kubelet/pods/{}", pod.uid())
}

fn volume_directory(pod: &Object, plugin: &str, name: &str) -> String {
    format!(
        "{}/volumes/kubernetes.io~{plugin}/{name}",
        pod_directory(pod)
    )
}

/// Returns the volumes of a pod that one of its containers uses.
fn used_volumes(pod: &Object) -> impl Iterator<Item = &Value> {
    pod.spec().volumes().iter().filter(|volume| {
        let containers = pod.spec().all_containers();
        let mut uses = containers.flat_map(ContainerExt::volume_uses);
        uses.any(|entry| entry["name"] == volume["name"])
    })
}

impl Runtime {
    /// Mounts the volumes that a pod's containers use, or refreshes those that come from the API.
    /// Returns the messages about all that fail. A volume that cannot be refreshed stays as it was.
    pub(super) fn mount_volumes(&mut self, store: &Store, world: &World, id: PodId) -> Vec<String> {
        // Only the files of a projection can change while it is mounted.
        if let Some(volumes) = &self.sandboxes[&id].volumes
            && !volumes.values().any(MountedVolume::is_projection)
        {
            return Vec::new();
        }
        let (mounted, errors) = self.mount_each(store, world, id, false);
        if let Some(sandbox) = self.sandboxes.get_mut(&id).map(Rc::make_mut) {
            let volumes = sandbox.volumes.as_mut();
            let volumes = volumes.unwrap_or(&mut sandbox.early_volumes);
            volumes.extend(mounted);
            let is_complete =
                used_volumes(&sandbox.pod).all(|volume| volumes.contains_key(volume.text("/name")));
            if is_complete && sandbox.volumes.is_none() {
                sandbox.volumes = Some(std::mem::take(&mut sandbox.early_volumes));
            }
        }
        errors
    }

    /// Tries the volumes of a pod that the model has not started, except for the PVs that are not
    /// ready on its node. Returns the messages about those that fail, and leaves none mounted.
    pub(super) fn try_volumes(&mut self, store: &Store, world: &World, id: PodId) -> Vec<String> {
        let (_, errors) = self.mount_each(store, world, id, true);
        self.unmount_volumes(world, id);
        errors
    }

    /// Mounts each volume that a container uses, whatever becomes of the others. Returns the mounted
    /// volumes by name, and the messages about the rest.
    fn mount_each(
        &mut self,
        store: &Store,
        world: &World,
        id: PodId,
        is_trial: bool,
    ) -> (BTreeMap<String, MountedVolume>, Vec<String>) {
        let (Some(sandbox), Some(node)) = (self.sandboxes.get(&id).cloned(), node_of(world, id))
        else {
            return Default::default();
        };
        let pod = &sandbox.pod;
        let before = sandbox.volumes.as_ref().unwrap_or(&sandbox.early_volumes);
        let (mut mounted, mut failures) = (BTreeMap::new(), Vec::new());
        for volume in used_volumes(pod) {
            let name = volume.text("/name");
            let mounter = Mounter {
                runtime: self,
                store,
                world,
                pod,
                node,
                name: name.into(),
                is_trial,
            };
            if is_trial && !mounter.is_ready(volume) {
                continue;
            }
            let result = match before.get(name) {
                Some(old) if !old.is_projection() => Ok(old.clone()),
                old => mounter.mount(volume, old),
            };
            match result {
                Ok(new) => drop(mounted.insert(name.to_owned(), new)),
                Err(failure) => failures.push(failure),
            }
        }
        (mounted, messages(failures))
    }

    /// Unmounts the volumes of a pod from its node. What was only in memory is lost.
    pub(super) fn unmount_volumes(&mut self, world: &World, id: PodId) {
        let (Some(pod), Some(node)) = (self.pod(id), node_of(world, id)) else {
            return;
        };
        let directory = pod_directory(pod);
        let mounts = self.node_mounts.entry(node).or_default();
        mounts.retain(|mount| mount.is_dynamic() || !mount.target.starts_with(&directory));
        self.disks.retain(|name, _| !name.starts_with(&directory));
        self.update_devices(world, node);
    }

    /// Deletes what is left of a pod on its node, including its emptyDirs.
    pub(super) fn remove_volumes(&mut self, world: &World, id: PodId) {
        self.unmount_volumes(world, id);
        if let Some(directory) = self.pod(id).map(pod_directory)
            && let Some(node) = node_of(world, id)
            && let Some(disk) = self.disks.get_mut(&node_disk(world, node))
        {
            disk.remove(&directory);
        }
    }

    /// Returns the root directory of a volume of a pod, while it is mounted. An emptyDir also stays
    /// on the disk of a node that is off.
    pub(crate) fn volume_root(&self, world: &World, pod: PodId, name: &str) -> Option<&Inode> {
        let sandbox = self.sandboxes.get(&pod)?;
        match &sandbox.volumes {
            Some(volumes) => self.mounted_root(&volumes.get(name)?.mount),
            None => {
                let disk = self.disks.get(&node_disk(world, node_of(world, pod)?))?;
                disk.get(&volume_directory(&sandbox.pod, empty_dir::PLUGIN, name))
            }
        }
    }

    /// Gives `/dev` on a node an entry for each disk that is mounted there, and for no other.
    fn update_devices(&mut self, world: &World, node: NodeId) {
        let devices: Vec<Rc<str>> = self
            .mounts_on(Some(node))
            .iter()
            .filter_map(|mount| Some(self.disks.get(&mount.disk)?.device.clone()))
            .filter(|device| device.starts_with(DEVICE_PREFIX))
            .collect();
        let Some(disk) = self.disks.get_mut(&node_disk(world, node)) else {
            return;
        };
        let entries = disk.get("/dev").into_iter().flat_map(Inode::entries);
        let old: Vec<String> = entries
            .map(|(name, _)| format!("/dev/{name}"))
            .filter(|device| device.starts_with(DEVICE_PREFIX))
            .collect();
        for device in old {
            disk.remove(&device);
        }
        for device in devices {
            // The node's disk may be full.
            let _ = disk.install(&device, Inode::block_device(to_unix(world.now())));
        }
    }
}

/// Returns a file system in memory, which everybody may write to. `capacity` is in bytes.
fn tmpfs(device: &str, capacity: u64, now: u64) -> Disk {
    Disk::new(device, "tmpfs", capacity, Inode::directory(0o1777, now))
}

/// Mounts one volume of a pod.
struct Mounter<'a> {
    runtime: &'a mut Runtime,
    store: &'a Store,
    world: &'a World,
    pod: &'a Object,
    node: NodeId,
    /// What the kubelet calls the volume: by its name in the pod, until it has found its PV.
    name: String,
    /// Whether the mount is undone at once, and so has to leave the owners of the files alone.
    is_trial: bool,
}

impl Mounter<'_> {
    /// `old` is the same volume as it is mounted now, if it is a projection.
    fn mount(
        mut self,
        volume: &Value,
        old: Option<&MountedVolume>,
    ) -> Result<MountedVolume, FailedMount> {
        self.run_plugin(volume, old).map_err(|error| FailedMount {
            volume: self.name,
            error,
        })
    }

    fn run_plugin(
        &mut self,
        volume: &Value,
        old: Option<&MountedVolume>,
    ) -> Result<MountedVolume, MountError> {
        let no_plugin = || MountError::SetUp("no volume plugin matched".into());
        let (kind, source) = volume
            .fields("")
            .find(|(field, _)| *field != "name")
            .ok_or_else(no_plugin)?;
        match kind.as_str() {
            "emptyDir" => self.mount_empty_dir(source),
            "hostPath" => self.mount_host_path(volume),
            "nfs" => self.mount_nfs(volume),
            "persistentVolumeClaim" | "ephemeral" => self.mount_claim(volume, source),
            "configMap" | "downwardAPI" | "projected" | "secret" => {
                self.mount_projection(kind, source, old)
            }
            // Admission has refused the other kinds.
            _ => Err(no_plugin()),
        }
    }

    /// Returns the directory of this volume on the node.
    fn directory(&self, plugin: &str) -> String {
        volume_directory(self.pod, plugin, &self.name)
    }

    /// Returns the time in Unix milliseconds.
    fn now(&self) -> u64 {
        to_unix(self.world.now())
    }

    /// Makes files appear at `path` on the node, unless they are on its own disk anyway.
    fn publish(
        &mut self,
        mount: Mount,
        path: String,
        backing: Backing,
    ) -> Result<MountedVolume, MountError> {
        let node_mounts = self.runtime.node_mounts.entry(self.node).or_default();
        let is_published = node_mounts.iter().any(|other| other.target == path);
        if !is_published && mount.disk != node_disk(self.world, self.node) {
            let on_node = Mount {
                target: path.clone(),
                ..mount.clone()
            };
            on_node
                .attach(&mut self.runtime.disks, node_mounts)
                .map_err(|errno| MountError::SetUp(errno.to_string()))?;
            self.runtime.update_devices(self.world, self.node);
        }
        Ok(MountedVolume {
            mount,
            path,
            backing,
        })
    }

    /// Gives all files to the pod's `fsGroup`, if it has one.
    ///
    /// Source: `pkg/volume/volume_linux.go`.
    fn apply_fs_group(&mut self, mount: &Mount) {
        /// What the root has afterward: the setgid bit, and full access for its owner and group.
        const ROOT_MODE: u32 = 0o2770;
        let context = self.pod.spec().security_context();
        let disk = self.runtime.disks.get_mut(&mount.disk);
        let gid = context["fsGroup"].as_u64().filter(|_| !self.is_trial);
        let (Some(gid), Some(disk)) = (gid, disk) else {
            return;
        };
        let is_done =
            |root: &Inode| u64::from(root.gid) == gid && root.mode & ROOT_MODE == ROOT_MODE;
        if context["fsGroupChangePolicy"] == "OnRootMismatch"
            && disk.get(&mount.source).is_some_and(is_done)
        {
            return;
        }

        let access = if mount.is_read_only { 0o440 } else { 0o660 };
        disk.set_attributes(&mount.source, true, |inode| {
            inode.gid = gid as u32;
            inode.mode |= access;
            if inode.is_directory() {
                // With the setgid bit, new files get the group too.
                inode.mode |= 0o2110;
            }
        });
    }
}
