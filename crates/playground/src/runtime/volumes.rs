//! The files of PVs, snapshots and the volumes of pods.
//!
//! Source: Kubernetes v1.34 `pkg/volume`. Every write reaches its disk at once.

use super::container::{TOKEN, entries, expand, field, resource};
use super::kubelet::root_disk;
use super::mount_errors::{check_disk, check_nfs, mount_failed, options, start_error, unprocessed};
use super::mounts::{Binding, template};
use super::{Place, Runtime, to_unix};
use crate::json::JsonExt;
use crate::limits;
use crate::objects::values::bytes;
use crate::objects::volume::csi_source;
use crate::objects::{PodSpecExt, ResourceExt, volume};
use crate::seeds::hash;
use crate::store::{Kind, Object, Store};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{PodId, Quantity, VolumeId, World};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::sandbox::MountPropagation;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;
use tsunagu_shell::{
    Content, Disk, Environment, Errno, Files, Inode, Mount, normalize, strip_directory,
};

/// The NFS server that has the volumes of the Filestore driver, and exports nothing else.
pub(crate) const FILESTORE_ADDRESS: &str = "10.0.0.2";
/// The size of an NFS export, whose PV limits nothing.
const EXPORT_BYTES: u64 = 10 << 40;
/// The default size of a tmpfs, which is the memory of a node.
const MEMORY_BYTES: u64 = 16 << 30;
/// The start of the path of a disk's device.
const DEVICES: &str = "/dev/nvme";
/// The file that stands for a volume with `volumeMode: Block`.
const BLOCK_DEVICE: &str = "/device";
const SHARED_MEMORY: &str = "/dev/shm";
/// The link through which the files of a ConfigMap or a Secret are reached.
const DATA: &str = "..data";

/// The mounts of a container, and those of its volumes to which mounts propagate.
type MountTable = (Vec<Mount>, Vec<Binding>);

/// Where the files of a volume are.
#[derive(Clone, PartialEq)]
pub(crate) enum Source {
    /// A whole disk.
    Disk(Rc<str>),
    /// A path on the disk of an NFS server.
    Export(Rc<str>, String),
    /// A path on whichever node mounts it.
    Host(String),
}

/// A mounted volume of a pod.
#[derive(Clone)]
pub(super) struct Location {
    /// Its mount, without a target.
    mount: Mount,
    /// Where the node has it.
    path: String,
    /// For files that come from the API, a hash of them.
    projection: Option<u64>,
    /// Whether it is an emptyDir on the node's disk.
    is_ephemeral: bool,
    /// The `sizeLimit` of such an emptyDir.
    limit: Option<Quantity>,
}

impl Source {
    /// Reads the spec of a PV, or a volume of a pod.
    pub(crate) fn of(spec: &Value) -> Source {
        let export =
            |server: &str, path: &str| Source::Export(format!("{server}:").into(), normalize(path));
        let Some(csi) = csi_source(spec) else {
            return match spec.get("nfs") {
                Some(nfs) => export(nfs.text("/server"), nfs.text("/path")),
                None => Source::Host(normalize(
                    spec.get("local").unwrap_or(&spec["hostPath"]).text("/path"),
                )),
            };
        };
        let (driver, handle) = (csi.text("/driver"), csi.text("/volumeHandle"));
        let [server, share, below] =
            ["server", "share", "subDir"].map(|it| csi["volumeAttributes"][it].text(""));
        if !server.is_empty() {
            export(server, &format!("{share}/{below}"))
        } else if driver.starts_with("efs.") && handle.starts_with("fs-") {
            // The handle is a file system, a path and an access point, of which only one is required.
            let (server, path) = handle.split_once(':').unwrap_or((handle, ""));
            export(server, &path.replace(':', "/"))
        } else {
            Source::Disk(format!("{driver}^{handle}").into())
        }
    }
}

fn node_disk(world: &World, node: NodeId) -> Rc<str> {
    world
        .node(node)
        .map_or("", |it| it.spec.name.as_str())
        .into()
}

pub(super) fn pod_directory(pod: &Object) -> String {
    format!("/var/lib/kubelet/pods/{}", pod.uid())
}

fn volume_directory(pod: &Object, plugin: &str, name: &str) -> String {
    format!(
        "{}/volumes/kubernetes.io~{plugin}/{name}",
        pod_directory(pod)
    )
}

impl Runtime {
    pub(crate) fn source(&self, volume: VolumeId) -> Option<&Source> {
        self.sources.get(&volume)
    }

    /// Registers a PV, unless it is known. A new disk starts with `contents`, or else formatted.
    pub(crate) fn add_volume(
        &mut self,
        world: &World,
        id: VolumeId,
        object: &Object,
        contents: Option<Inode>,
    ) {
        let (Some(volume), Some(driver), None) =
            (world.volume(id), world.driver_of(id), self.source(id))
        else {
            return;
        };
        let source = Source::of(&object["spec"]);
        let now = to_unix(world.now());
        let size = bytes(&volume.spec.size);
        Rc::make_mut(&mut self.sources).insert(id, source.clone());
        let Source::Disk(name) = source else { return };
        let is_new = contents.is_none() && !self.disks.contains_key(&name);
        let driver_name = driver.name.as_str();
        let is_xfs = csi_source(&object["spec"]).is_some_and(|it| it["fsType"] == "xfs");
        let disk = self.disks.entry(name).or_insert_with(|| {
            if driver.attach_required || driver.topology_key.is_some() {
                let device = format!("{DEVICES}{}n1", id.index() + 1);
                let root = contents.unwrap_or(Inode::directory(0o755, now));
                return Disk::new(&device, if is_xfs { "xfs" } else { "ext4" }, size, root);
            }
            let has_quota = !driver_name.contains("nfs") && !driver_name.starts_with("efs");
            let attributes = object.at(volume::CSI_ATTRIBUTES);
            let (device, mode) = match ["/ip", "/volume"].map(|it| attributes.text(it)) {
                ["", _] | [_, ""] => (format!("{driver_name}:/{}", object.key.name), 0o777),
                [server, share] => (format!("{server}:/{share}"), 0o755),
            };
            let root = contents.unwrap_or(Inode::directory(mode, now));
            Disk::new(
                &device,
                "nfs4",
                if has_quota { size } else { EXPORT_BYTES },
                root,
            )
        });
        let files = [
            (volume.spec.block, BLOCK_DEVICE, Inode::block_device(now)),
            (
                !volume.spec.block && driver.attach_required && !is_xfs,
                "/lost+found",
                Inode::directory(0o700, now),
            ),
        ];
        for (_, path, inode) in files.into_iter().filter(|it| is_new && it.0) {
            // A tiny disk may have no room for it.
            let _ = disk.install(path, inode);
        }
    }

    /// Returns whether a PV or a pod has named this NFS server.
    pub(super) fn has_server(&self, server: &str) -> bool {
        let prefix = format!("{server}:");
        server == FILESTORE_ADDRESS
            || self.disks.values().any(|it| it.device.starts_with(&prefix))
            || (self.sources.values())
                .any(|it| matches!(it, Source::Export(it, _) if **it == prefix))
    }

    /// Returns a mount of a path on an NFS server such as `nfs.example:`, or the reason why there is
    /// none. A server that has the volumes of a CSI driver exports those, and any other every path.
    pub(super) fn export(
        &mut self,
        server: &str,
        path: &str,
        now: Millis,
    ) -> Result<Mount, String> {
        let (address, mut source) = (format!("{server}{path}"), path.to_owned());
        let volumes = self.sources.values().filter_map(|it| match it {
            Source::Disk(name) => Some((name, self.disks.get(name)?)),
            _ => None,
        });
        let mut shares = volumes
            .filter(|it| it.1.device.starts_with(server))
            .peekable();
        let mut name = Rc::<str>::from(server);
        if shares.peek().is_some() || server.strip_suffix(':') == Some(FILESTORE_ADDRESS) {
            let found = shares.find_map(|(name, disk)| {
                let rest = strip_directory(&address, &disk.device)?;
                disk.get(rest).map(|_| (name.clone(), normalize(rest)))
            });
            (name, source) = found.ok_or_else(|| {
                format!(
                    "mounting {address} failed, reason given by server: {}",
                    Errno::NotFound
                )
            })?;
        } else {
            let empty = Inode::directory(0o777, to_unix(now));
            let disk = self.disks.entry(name.clone());
            let disk =
                disk.or_insert_with(|| Disk::new(server, "nfs4", EXPORT_BYTES, empty.clone()));
            if disk.get(path).is_none() {
                disk.install(path, empty).map_err(|it| it.to_string())?;
            }
        }
        Ok(Mount {
            source,
            ..Mount::root(name)
        })
    }

    /// Writes a file to the root of a PV, unless its storage is gone or full.
    pub(crate) fn install(&mut self, world: &World, id: VolumeId, name: &str, text: &str) {
        for (disk, path) in self.replicas(world, id) {
            if let Some(disk) = self.disks.get_mut(&disk) {
                let file = Inode::file(text, 0o644, to_unix(world.now()));
                let _ = disk.install(&normalize(&format!("{path}/{name}")), file);
            }
        }
    }

    /// Creates the directory of a PV on its node, as a provisioner does.
    pub(crate) fn create_directory(&mut self, world: &World, id: VolumeId) {
        for (disk, path) in self.replicas(world, id) {
            if let Some(disk) = self.disks.get_mut(&disk)
                && disk.get(&path).is_none()
            {
                // On a full disk, the mount fails later.
                let _ = disk.install(&path, Inode::directory(0o777, to_unix(world.now())));
            }
        }
    }

    pub(crate) fn resize(&mut self, volume: VolumeId, size: &Quantity) {
        if let Some(Source::Disk(name)) = self.sources.get(&volume)
            && let Some(disk) = self.disks.get_mut(name)
        {
            disk.capacity = disk.capacity.max(bytes(size));
        }
    }

    /// Returns the disks that can hold the files of a PV, and the path on them.
    fn replicas(&self, world: &World, id: VolumeId) -> Vec<(Rc<str>, String)> {
        match (self.source(id), world.volume(id)) {
            (Some(Source::Disk(name)), _) => vec![(name.clone(), "/".into())],
            (Some(Source::Export(server, path)), _) => vec![(server.clone(), path.clone())],
            (Some(Source::Host(path)), Some(volume)) => {
                let nodes = world
                    .nodes()
                    .filter(|(_, node)| volume.spec.is_accessible_from(&node.labels));
                nodes
                    .map(|(node, _)| (node_disk(world, node), path.clone()))
                    .collect()
            }
            _ => Vec::new(),
        }
    }

    pub(crate) fn contents(&self, world: &World, id: VolumeId) -> Option<&Inode> {
        match self.destroyed.get(&id) {
            Some(contents) => contents.as_ref(),
            None => self
                .replicas(world, id)
                .iter()
                .find_map(|(disk, path)| self.disks.get(disk)?.get(path)),
        }
    }

    /// Returns the disk of a PV, unless the PV is only a directory of a node or a server.
    pub(crate) fn own_disk(&self, id: VolumeId) -> Option<&Disk> {
        match self.source(id)? {
            Source::Disk(name) => self.disks.get(name),
            _ => None,
        }
    }

    /// Returns all disks but those of volumes that may be corrupt.
    pub(crate) fn intact_disks(&self, world: &World) -> impl Iterator<Item = &Disk> {
        let damaged = world.volumes().filter(|(_, it)| it.damage().is_some());
        let damaged = Vec::from_iter(damaged.flat_map(|(id, _)| self.replicas(world, id)));
        self.disks
            .iter()
            .filter(move |(name, _)| damaged.iter().all(|it| it.0 != **name))
            .map(|(_, disk)| disk)
    }

    /// Returns the root directory of a volume of a pod, while it is mounted. An emptyDir also stays
    /// on the disk of a node that is off.
    pub(crate) fn volume_root(&self, world: &World, pod: PodId, volume: &str) -> Option<&Inode> {
        let sandbox = self.sandboxes.get(&pod)?;
        let Some(mounted) = &sandbox.volumes else {
            let disk = self
                .disks
                .get(&node_disk(world, world.pod(pod)?.node_id()?))?;
            return disk.get(&volume_directory(&sandbox.pod, "empty-dir", volume));
        };
        let Location { mount, .. } = mounted.get(volume)?;
        self.disks.get(&mount.disk)?.get(&mount.source)
    }

    pub(crate) fn is_destroyed(&self, volume: VolumeId) -> bool {
        self.destroyed.contains_key(&volume)
    }

    /// Deletes the files of a PV, but not its directory.
    pub(crate) fn scrub(&mut self, world: &World, id: VolumeId) {
        for (disk, path) in self.replicas(world, id) {
            if let Some(disk) = self.disks.get_mut(&disk)
                && let Some(directory) = disk.get(&path).cloned()
            {
                for (name, _) in directory.entries() {
                    disk.remove(&normalize(&format!("{path}/{name}")));
                }
            }
        }
    }

    /// Deletes the storage behind a PV.
    pub(crate) fn destroy(&mut self, world: &World, id: VolumeId) {
        let contents = self.contents(world, id).cloned();
        let source = self.source(id).cloned();
        for (disk, path) in self.replicas(world, id) {
            if matches!(source, Some(Source::Disk(_))) {
                self.disks.remove(&disk);
            } else if let Some(disk) = self.disks.get_mut(&disk) {
                disk.remove(&path);
            }
        }
        let is_same = |other: &VolumeId, it: &Source| {
            *other == id || (matches!(it, Source::Disk(_)) && Some(it) == source.as_ref())
        };
        self.destroyed.extend(
            self.sources
                .iter()
                .filter(|(other, it)| is_same(other, it))
                .map(|(other, _)| (*other, contents.clone())),
        );
    }

    pub(crate) fn take_snapshot(&mut self, volume: VolumeId, handle: &str) {
        if let Some(Source::Disk(name)) = self.source(volume) {
            self.disks.extend(
                self.disks
                    .get(name)
                    .cloned()
                    .map(|disk| (format!("snapshot {handle}").into(), disk)),
            );
        }
    }

    pub(crate) fn snapshot(&self, handle: &str) -> Option<&Disk> {
        self.disks.get(&*format!("snapshot {handle}"))
    }

    pub(crate) fn delete_snapshot(&mut self, handle: &str) {
        self.disks.remove(&*format!("snapshot {handle}"));
    }

    /// Mounts the volumes that a pod's containers use, or refreshes those that come from the API.
    /// Returns the message of the `FailedMount` event if it fails.
    pub(super) fn mount_volumes(
        &mut self,
        store: &Store,
        world: &World,
        id: PodId,
    ) -> Result<(), String> {
        let (Some(sandbox), Some(node)) = (
            self.sandboxes.get(&id).cloned(),
            world.pod(id).and_then(|it| it.node_id()),
        ) else {
            return Ok(());
        };
        let (pod, mut locations) = (&sandbox.pod, BTreeMap::new());
        let uses = |list: &str, name: &str| {
            pod.spec()
                .all_containers()
                .flat_map(|it| it[list].items(""))
                .any(|it| it["name"] == name)
        };
        for volume in pod.spec().volumes() {
            let name = volume.text("/name");
            let location = match sandbox.volumes.as_ref().and_then(|it| it.get(name)) {
                _ if !uses("volumeMounts", name) && !uses("volumeDevices", name) => continue,
                Some(location) if location.projection.is_none() => Ok(location.clone()),
                old => {
                    let mut mounter = Mounter {
                        runtime: self,
                        store,
                        world,
                        pod,
                        node,
                        name: name.into(),
                        step: Step::SetUp,
                    };
                    let result = mounter.mount(volume, old, uses("volumeDevices", name));
                    result.map_err(|reason| mounter.event(&reason))
                }
            };
            locations.insert(name.to_owned(), location?);
        }
        drop(sandbox);
        if let Some(sandbox) = self.sandboxes.get_mut(&id) {
            Rc::make_mut(sandbox).volumes = Some(locations);
        }
        Ok(())
    }

    /// Unmounts the volumes of a pod from its node. What was only in memory is lost.
    pub(super) fn unmount_volumes(&mut self, world: &World, id: PodId) {
        let (Some(sandbox), Some(node)) = (
            self.sandboxes.get(&id),
            world.pod(id).and_then(|it| it.node_id()),
        ) else {
            return;
        };
        let directory = pod_directory(&sandbox.pod);
        self.nodes
            .entry(node)
            .or_default()
            .retain(|mount| mount.is_dynamic() || !mount.target.starts_with(&directory));
        self.disks.retain(|name, _| !name.starts_with(&directory));
        self.update_devices(world, node);
    }

    /// Gives `/dev` on a node an entry for each disk that is mounted there, and for no other.
    fn update_devices(&mut self, world: &World, node: NodeId) {
        let mounts = self.nodes.get(&node).into_iter().flatten();
        let mounted =
            Vec::from_iter(mounts.filter_map(|it| Some(self.disks.get(&it.disk)?.device.clone())));
        let Some(disk) = self.disks.get_mut(&node_disk(world, node)) else {
            return;
        };
        let entries = disk.get("/dev").into_iter().flat_map(Inode::entries);
        let old = Vec::from_iter(entries.map(|(name, _)| format!("/dev/{name}")));
        for path in old.iter().filter(|it| it.starts_with(DEVICES)) {
            disk.remove(path);
        }
        for path in mounted.iter().filter(|it| it.starts_with(DEVICES)) {
            // The node's disk may be full.
            let _ = disk.install(path, Inode::block_device(to_unix(world.now())));
        }
    }

    /// Deletes what is left of a pod on its node, including its emptyDirs.
    pub(super) fn remove_volumes(&mut self, world: &World, id: PodId) {
        self.unmount_volumes(world, id);
        if let (Some(sandbox), Some(node)) = (
            self.sandboxes.get(&id),
            world.pod(id).and_then(|it| it.node_id()),
        ) && let Some(disk) = self.disks.get_mut(&node_disk(world, node))
        {
            disk.remove(&pod_directory(&sandbox.pod));
        }
    }

    /// Returns the message of the eviction, if a pod uses more of its node's disk than it may.
    pub(super) fn exceeded_limit(&self, id: PodId) -> Option<String> {
        let sandbox = self.sandboxes.get(&id)?;
        let used = |disk: &str, path: &str| self.disks.get(disk).map_or(0, |it| it.used(path));
        let mut total = 0;
        for (name, location) in sandbox
            .volumes
            .iter()
            .flatten()
            .filter(|it| it.1.is_ephemeral)
        {
            let size = used(&location.mount.disk, &location.mount.source);
            total += size;
            if let Some(limit) = location.limit.as_ref().filter(|it| size > bytes(it)) {
                return Some(format!(
                    "Usage of EmptyDir volume \"{name}\" exceeds the limit \"{limit}\". "
                ));
            }
        }
        let limits = sandbox
            .pod
            .spec()
            .containers()
            .iter()
            .map(|it| it.text("/resources/limits/ephemeral-storage"));
        let limit = limits
            .flat_map(Quantity::parse)
            .map(|it| bytes(&it))
            .reduce(u64::saturating_add)?;
        total += (0..sandbox.containers.len())
            .map(|index| used(&root_disk(id, index), "/"))
            .sum::<u64>();
        (total > limit).then(|| {
            let limit = Quantity::from_bytes(limit);
            format!(
                "Pod ephemeral local storage usage exceeds the total limit of containers {limit}. "
            )
        })
    }

    /// Mounts the volumes of a container. The outer error is the kubelet's, which then creates no
    /// container, and the inner one the runtime's, which fails to start it.
    pub(super) fn container_mounts(
        &mut self,
        world: &World,
        id: PodId,
        spec: &Value,
        root: Mount,
        image_volume: Option<&str>,
        environment: &Environment,
    ) -> Result<Result<MountTable, String>, String> {
        let sandbox = self.sandboxes.get(&id).cloned().ok_or("the pod is gone")?;
        let locations = sandbox.volumes.clone().unwrap_or_default();
        let node = world.pod(id).and_then(|it| self.nodes.get(&it.node_id()?));
        let on_node = node.cloned().unwrap_or_default();
        let target =
            |it: &Value| normalize(it.get("devicePath").unwrap_or(&it["mountPath"]).text(""));
        let mut requests = Vec::from_iter(
            spec.items("/volumeMounts")
                .iter()
                .chain(spec.items("/volumeDevices")),
        );
        requests.sort_by_cached_key(|it| target(it));
        let (mut mounts, mut bindings) = (vec![root.clone()], Vec::new());
        if requests.iter().all(|it| target(it) != SHARED_MEMORY) {
            mounts.push(self.shared_memory(&sandbox.pod, world.now()));
        }
        for request in requests {
            let Some(Location {
                mount,
                path,
                projection,
                ..
            }) = locations.get(request.text("/name"))
            else {
                continue;
            };
            // A host path is read-only just for the container.
            let is_locked = mount.is_read_only
                && projection.is_none()
                && on_node.iter().any(|it| it.target == *path);
            let mut mount = Mount {
                target: target(request),
                is_read_only: mount.is_read_only || request["readOnly"] == true,
                ..mount.clone()
            };
            let failed = || {
                format!(
                    "failed to create subPath directory for volumeMount {} of container {}",
                    request["name"], spec["name"]
                )
            };
            let sub_path = sub_path(request, environment)?;
            if sub_path != "/"
                && let Some(disk) = self.disks.get(&mount.disk)
            {
                let parent = disk.get(&mount.source).cloned();
                let parent = parent.ok_or_else(failed)?;
                if projection.is_some() {
                    // The container keeps this version of the files.
                    mount.disk = format!("{} {}", mount.disk, root.disk).into();
                    let mut entries = parent.entries();
                    let version =
                        entries.find(|(name, it)| name.starts_with("..") && it.is_directory());
                    mount.source += version.map_or("", |it| it.0);
                    self.disks.insert(mount.disk.clone(), disk.clone());
                }
                mount.source = normalize(&(mount.source + &sub_path));
                if let Some(disk) = self.disks.get_mut(&mount.disk)
                    && disk.get(&mount.source).is_none()
                {
                    let empty = Inode {
                        gid: parent.gid,
                        ..Inode::directory(parent.mode, parent.modified)
                    };
                    if is_locked || disk.install(&mount.source, empty).is_err() {
                        return Err(failed());
                    }
                }
            }
            let binding = Binding {
                source: normalize(&format!("{path}{sub_path}")),
                target: mount.target.clone(),
                template: template(&sandbox.pod, request.text("/name"), request),
            };
            let checked = self.check_mount_point(&mount, &mounts[1..], &locations);
            if let Err(errno) = checked.and_then(|()| mount.attach(&mut self.disks, &mut mounts)) {
                return Ok(Err(start_error(&binding.source, &binding.target, errno)));
            }
            if binding.template.propagation != MountPropagation::None {
                bindings.push(binding);
            } else if mounts.len() < limits::MOUNTS {
                mounts.extend(self.private_copies(&on_node, &binding));
            }
        }
        // The runtime gives the image's `VOLUME` a directory of its own, which is lost with the
        // container. That covers a part of any volume that is mounted further up.
        if let Some(path) = image_volume.filter(|path| mounts.iter().all(|it| it.target != *path)) {
            let below = Vec::from_iter(mounts.extract_if(.., |it| {
                tsunagu_shell::strip_directory(&it.target, path).is_some()
            }));
            let own = Mount {
                target: path.into(),
                source: path.into(),
                ..Mount::root(root.disk)
            };
            for mount in [own].into_iter().chain(below) {
                if let Err(errno) = mount.attach(&mut self.disks, &mut mounts) {
                    return Ok(Err(start_error(path, path, errno)));
                }
            }
        }
        Ok(Ok((mounts, bindings)))
    }

    /// Returns the mount of the 64 MiB that the containers of a pod share.
    fn shared_memory(&mut self, pod: &Object, now: Millis) -> Mount {
        let name: Rc<str> = format!("{}/shm", pod_directory(pod)).into();
        let root = Inode::directory(0o1777, to_unix(now));
        self.disks
            .entry(name.clone())
            .or_insert_with(|| Disk::new("shm", "tmpfs", 64 << 20, root));
        Mount {
            target: SHARED_MEMORY.into(),
            ..Mount::root(name)
        }
    }

    /// Fails if a mount needs a new mount point in one of the `earlier` ones that is read-only. In
    /// a volume that comes from the API, the kubelet has created it, but always as a directory.
    fn check_mount_point(
        &self,
        mount: &Mount,
        earlier: &[Mount],
        volumes: &BTreeMap<String, Location>,
    ) -> Result<(), Errno> {
        let inode =
            |it: &Mount, rest: &str| self.disks.get(&it.disk)?.get(&[&it.source, rest].concat());
        let parent = earlier
            .iter()
            .rev()
            .find_map(|it| Some((it, strip_directory(&mount.target, &it.target)?)));
        let Some((parent, rest)) = parent.filter(|it| it.0.is_read_only) else {
            return Ok(());
        };
        if volumes
            .values()
            .any(|it| it.projection.is_some() && it.mount.disk == parent.disk)
        {
            let directory = inode(mount, "").filter(|it| it.is_directory());
            return directory.map(drop).ok_or(Errno::NotADirectory);
        }
        inode(parent, rest).map(drop).ok_or(Errno::ReadOnly)
    }
}

/// Returns the `subPath` or the expanded `subPathExpr` of a `volumeMount`, from the volume's root.
fn sub_path(request: &Value, environment: &Environment) -> Result<String, String> {
    let expression = request.text("/subPathExpr");
    let mut names = expression
        .split("$(")
        .skip(1)
        .filter_map(|it| Some(it.split_once(')')?.0));
    if let Some(name) = names.find(|it| environment.exported(it).is_none_or(str::is_empty)) {
        return Err(format!("missing value for {name}"));
    }
    match request.text("/subPath").to_owned() + &expand(expression, environment) {
        path if path.starts_with('/') => Err(format!(
            "error SubPath `{path}` must not be an absolute path"
        )),
        path if path.split('/').any(|it| it == "..") => Err(format!(
            "unable to provision SubPath `{path}`: must not contain '..'"
        )),
        path => Ok(normalize(&path)),
    }
}

/// Mounts one volume of a pod.
struct Mounter<'a> {
    runtime: &'a mut Runtime,
    store: &'a Store,
    world: &'a World,
    pod: &'a Object,
    node: NodeId,
    /// The name of the volume, and then that of its PV.
    name: String,
    step: Step,
}

/// What the kubelet is doing with a volume.
enum Step {
    ProcessClaim,
    NewMounter,
    CsiStage,
    CsiPublish,
    SetUp,
}

impl Mounter<'_> {
    /// Returns the message of the `FailedMount` event, if the current step fails.
    fn event(&self, reason: &str) -> String {
        const RPC: &str = "rpc error: code = Internal desc = ";
        let name = &self.name;
        let (operation, prefix) = match self.step {
            Step::ProcessClaim => return unprocessed(name, reason),
            Step::NewMounter => ("NewMounter initialization", ""),
            Step::CsiStage => ("MountDevice", RPC),
            Step::CsiPublish => ("SetUp", RPC),
            Step::SetUp => ("SetUp", ""),
        };
        format!("MountVolume.{operation} failed for volume \"{name}\" : {prefix}{reason}")
    }

    fn directory(&self, plugin: &str) -> String {
        volume_directory(self.pod, plugin, &self.name)
    }

    fn now(&self) -> u64 {
        to_unix(self.world.now())
    }

    fn mount(
        &mut self,
        volume: &Value,
        old: Option<&Location>,
        is_device: bool,
    ) -> Result<Location, String> {
        let (kind, source) = volume
            .fields("")
            .find(|(field, _)| *field != "name")
            .ok_or("no volume plugin matched")?;
        let plugin = match kind.as_str() {
            "emptyDir" => "empty-dir".into(),
            kind => kind.to_lowercase(),
        };
        let mut directory = self.directory(&plugin);
        let mut location = Location {
            mount: Mount::root(directory.as_str().into()),
            path: String::new(),
            projection: None,
            is_ephemeral: false,
            limit: None,
        };
        let size = Quantity::parse(source.text("/sizeLimit")).ok();
        let now = self.now();
        let is_on_node = template(self.pod, volume.text("/name"), &Value::Null).shares_empty_dir();
        let takes_group = match kind.as_str() {
            // gVisor keeps its own files, and the directory on the node stays empty.
            "emptyDir" if source["medium"] == "Memory" || !is_on_node => {
                self.host_path(&directory, "DirectoryOrCreate", 0o777)?;
                let disk = Disk::new(
                    "tmpfs",
                    "tmpfs",
                    size.as_ref().map_or(MEMORY_BYTES, bytes),
                    Inode::directory(0o1777, now),
                );
                self.runtime.disks.insert(location.mount.disk.clone(), disk);
                true
            }
            "emptyDir" => {
                location.mount = self.host_path(&directory, "DirectoryOrCreate", 0o777)?;
                (location.is_ephemeral, location.limit) = (true, size);
                true
            }
            "hostPath" | "nfs" => {
                location.mount = self.open(volume, 0o755)?;
                false
            }
            "persistentVolumeClaim" | "ephemeral" => {
                let claim = self
                    .pod
                    .claims()
                    .find(|it| it.0 == volume)
                    .ok_or("no PVC")?
                    .1
                    .name;
                let (mount, takes_group) = self.open_claim(&claim, is_device)?;
                directory = self.directory("csi") + "/mount";
                location.mount = Mount {
                    is_read_only: mount.is_read_only || source["readOnly"] == true,
                    ..mount
                };
                takes_group && !location.mount.is_read_only
            }
            _ => {
                let files = self.projected_files(kind, source, source.count("/defaultMode"))?;
                let digest = hash(&format!("{files:?}"));
                if let Some(old) = old.filter(|it| it.projection == Some(digest)) {
                    return Ok(old.clone());
                }
                if old.is_some() && kind != "downwardAPI" {
                    self.runtime.notes.say(localized!(
                        "マウントされたファイルは、ここではすぐに更新される。実際の kubelet では 1 分ほどかかる。subPath のマウントは、どちらでも更新されない。",
                        "Mounted files are updated at once here. A real kubelet takes about a minute. Neither updates a subPath mount."
                    ));
                }
                let mut disk = projection(files, self.world.now())?;
                if kind == "configMap" {
                    (disk.device, disk.format) = ("/dev/sda1".into(), "ext4");
                    disk.capacity = 100 << 30;
                    disk.set_attributes("/", false, |root| root.mode = 0o777);
                }
                self.runtime.disks.insert(location.mount.disk.clone(), disk);
                location.projection = Some(digest);
                location.mount.is_read_only = true;
                true
            }
        };
        if takes_group {
            self.apply_fs_group(&location.mount);
        }
        location.path = match kind.as_str() {
            "hostPath" => location.mount.target.clone(),
            _ => directory.clone(),
        };
        let disks = &mut self.runtime.disks;
        let mounts = self.runtime.nodes.entry(self.node).or_default();
        if is_on_node
            && location.mount.disk != node_disk(self.world, self.node)
            && mounts.iter().all(|it| it.target != directory)
        {
            Mount {
                target: directory,
                ..location.mount.clone()
            }
            .attach(disks, mounts)
            .map_err(|it| it.to_string())?;
            self.runtime.update_devices(self.world, self.node);
        }
        Ok(location)
    }

    /// Returns the mount of a PVC's PV, and whether `fsGroup` applies to it.
    fn open_claim(&mut self, claim: &str, is_device: bool) -> Result<(Mount, bool), String> {
        self.step = Step::ProcessClaim;
        let id = self.world.claim_named(
            &Name::new_unchecked(&self.pod.key.namespace),
            &Name::new_unchecked(claim),
        );
        let volume = id.and_then(|id| self.world.volume(self.world.claim(id)?.volume?));
        let object =
            volume.and_then(|it| self.store.get(&Kind::VOLUME.key("", it.spec.name.as_str())));
        let (Some(volume), Some(object)) = (volume, object) else {
            return Err(format!(
                "error processing PVC {}/{claim}: PVC is not bound",
                self.pod.key.namespace
            ));
        };
        if volume.spec.block != is_device {
            let (mode, list) = if is_device {
                ("Filesystem", "volumeDevices")
            } else {
                ("Block", "volumeMounts")
            };
            return Err(format!(
                "volume {} has volumeMode {mode}, but is specified in {list}",
                self.name
            ));
        }
        (self.name, self.step) = (object.key.name.to_string(), Step::SetUp);
        // The provisioners of host paths let everybody write.
        let is_provisioned = object
            .at("/metadata/annotations/pv.kubernetes.io~1provisioned-by")
            .is_string();
        let mut mount = self.open(&object["spec"], if is_provisioned { 0o777 } else { 0o755 })?;
        let csi = csi_source(&object["spec"]);
        let disk = csi.as_ref().zip(self.runtime.disks.get(&mount.disk));
        let disk = disk.filter(|(_, it)| it.format != "nfs4");
        // A driver may serve a disk that several nodes share through NFS.
        let is_shared = object
            .items("/spec/accessModes")
            .contains(&"ReadWriteMany".into());
        if is_device && csi.is_some() {
            mount.source = BLOCK_DEVICE.into();
        } else if let Some((csi, disk)) = disk.filter(|_| !is_shared) {
            self.step = Step::CsiStage;
            let target = format!(
                "/var/lib/kubelet/plugins/kubernetes.io/csi/pv/{}/globalmount",
                self.name
            );
            check_disk(&object["spec"], csi.text("/fsType"), &disk.device, &target)?;
        }
        Ok((
            mount,
            disk.is_some() || object.at("/spec/local").is_object(),
        ))
    }

    /// Opens the source in the spec of a PV or in a volume. A new host path gets `mode`.
    fn open(&mut self, spec: &Value, mode: u32) -> Result<Mount, String> {
        let is_read_only = options(spec).any(|it| it == "ro")
            || spec.at("/nfs/readOnly") == true
            || csi_source(spec).is_some_and(|it| it["readOnly"] == true);
        let options =
            Vec::from_iter(options(spec).filter(|it| !["ro", "rw"].contains(it))).join(",");
        let mut mount = match Source::of(spec) {
            Source::Host(path) if spec["local"].is_object() => {
                self.step = Step::NewMounter;
                self.host_path(&path, "Directory", mode)
                    .map_err(|_| format!("path \"{path}\" does not exist"))?
            }
            Source::Host(path) => self.host_path(&path, spec.text("/hostPath/type"), mode)?,
            Source::Disk(name) => Mount::root(name),
            Source::Export(server, path) => self.open_export(spec, &server, &path)?,
        };
        mount.is_read_only |= is_read_only;
        if !options.is_empty() {
            mount.options = options.into();
        }
        Ok(mount)
    }

    fn open_export(&mut self, spec: &Value, server: &str, path: &str) -> Result<Mount, String> {
        let mut target = self.directory("nfs");
        if spec["csi"].is_object() {
            (self.step, target) = (Step::CsiPublish, self.directory("csi") + "/mount");
        }
        let operands = format!("{server}{path} {target}");
        check_nfs(self.store, spec, server.trim_end_matches(':'))
            .and_then(|()| self.runtime.export(server, path, self.world.now()))
            .map_err(|reason| mount_failed(spec, "nfs", &operands, &format!("mount.nfs: {reason}")))
    }

    fn host_path(&mut self, path: &str, kind: &str, mode: u32) -> Result<Mount, String> {
        // A path that does not exist yet is on the mount of its nearest ancestor.
        let locate = |files: &mut Files<'_>| {
            let ends = path.match_indices('/').map(|it| it.0).chain([path.len()]);
            ends.rev().find_map(|end| {
                let mut mount = files.bind(&format!("/{}", &path[..end])).ok()?;
                for it in [&mut mount.source, &mut mount.target] {
                    *it = normalize(&format!("{it}{}", &path[end..]));
                }
                Some(Mount { id: 0, ..mount })
            })
        };
        let node = Place::Node(self.node);
        let mount = self
            .runtime
            .with_files(self.world, node, &Environment::default(), locate);
        let mount = mount.ok_or("the node has no disk")?;
        let (path, on_disk) = (&mount.target, &mount.source);
        let now = self.now();
        let disk = self
            .runtime
            .disks
            .get_mut(&mount.disk)
            .ok_or("the node has no disk")?;
        let wanted = match kind {
            "BlockDevice" => "block device",
            "CharDevice" => "character device",
            "File" | "FileOrCreate" => "file",
            "Socket" => "socket file",
            _ => "directory",
        };
        let found = disk.get(on_disk).map(|it| match it.content {
            Content::Directory(_) => "directory",
            Content::Device => "character device",
            _ if it.is_block_device() => "block device",
            _ => "file",
        });
        let (parent, _) = on_disk.rsplit_once('/').unwrap_or_default();
        match found {
            Some(found) if kind.is_empty() || found == wanted => {}
            None if kind == "FileOrCreate" && disk.get(parent).is_none() => {
                return Err(format!("open {path}: no such file or directory"));
            }
            None if kind.is_empty() || kind.ends_with("OrCreate") => {
                let inode = if wanted == "directory" {
                    Inode::directory(mode, now)
                } else {
                    Inode::file("", 0o644, now)
                };
                disk.install(on_disk, inode)
                    .map_err(|errno| format!("mkdir {path}: {errno}"))?;
            }
            _ => {
                return Err(format!(
                    "hostPath type check failed: {path} is not a {wanted}"
                ));
            }
        }
        Ok(mount)
    }

    /// Returns the contents and the mode of each file of a ConfigMap, Secret, downward API or
    /// projected volume.
    fn projected_files(
        &self,
        kind: &str,
        source: &Value,
        mode: u64,
    ) -> Result<BTreeMap<String, (Vec<u8>, u64)>, String> {
        let (mut files, items) = (BTreeMap::new(), source.items("/items"));
        let mut add = |item: &Value, bytes| {
            files.insert(
                normalize(item.text("/path")),
                (bytes, item["mode"].as_u64().unwrap_or(mode)),
            )
        };
        match kind {
            "projected" => {
                for (kind, source) in source.items("/sources").iter().flat_map(|it| it.fields("")) {
                    files.extend(self.projected_files(kind, source, mode)?);
                }
            }
            "downwardAPI" => {
                for item in items {
                    let text = match item.get("resourceFieldRef") {
                        Some(reference) => resource(self.pod, "", reference),
                        None => field(self.pod, item.text("/fieldRef/fieldPath")),
                    };
                    add(item, text.into());
                }
            }
            "configMap" | "secret" => {
                let entries = entries(
                    self.store,
                    self.pod,
                    if kind == "secret" {
                        Kind::SECRET
                    } else {
                        Kind::CONFIG_MAP
                    },
                    source,
                )?;
                for item in items {
                    match entries.get(item.text("/key")) {
                        Some(bytes) => drop(add(item, bytes.clone())),
                        None if source["optional"] == true => {}
                        None => {
                            let reason = match kind {
                                "secret" => "references non-existent secret key",
                                _ => "configmap references non-existent config key",
                            };
                            return Err(format!("{reason}: {}", item.text("/key")));
                        }
                    }
                }
                files.extend(
                    entries
                        .into_iter()
                        .filter(|_| items.is_empty())
                        .map(|(key, bytes)| (normalize(&key), (bytes, mode))),
                );
            }
            _ => drop(add(source, TOKEN.into())),
        }
        Ok(files)
    }

    /// Gives the files to the pod's `fsGroup`.
    fn apply_fs_group(&mut self, mount: &Mount) {
        let context = self.pod.spec().security_context();
        let (Some(gid), Some(disk)) = (
            context["fsGroup"].as_u64(),
            self.runtime.disks.get_mut(&mount.disk),
        ) else {
            return;
        };
        if context["fsGroupChangePolicy"] == "OnRootMismatch"
            && disk
                .get(&mount.source)
                .is_some_and(|it| u64::from(it.gid) == gid && it.mode & 0o2770 == 0o2770)
        {
            return;
        }
        disk.set_attributes(&mount.source, true, |inode| {
            inode.gid = gid as u32;
            inode.mode |= if mount.is_read_only { 0o440 } else { 0o660 }
                | if inode.is_directory() { 0o2110 } else { 0 };
        });
    }
}

/// Returns a tmpfs with the files in a directory that is named after the time. [`DATA`] links to
/// that, and each top-level name links into [`DATA`].
fn projection(files: BTreeMap<String, (Vec<u8>, u64)>, time: Millis) -> Result<Disk, String> {
    let now = to_unix(time);
    let link = |target: String| Inode::new(Content::Symlink(target.into()), 0o777, now);
    let version = format!(
        "..{}",
        timestamp(time)
            .replace(['-', 'T', ':'], "_")
            .replace('Z', ".0")
    );
    let mut inodes = vec![
        (format!("/{version}"), Inode::directory(0o755, now)),
        (format!("/{DATA}"), link(version.clone())),
    ];
    for (path, (bytes, mode)) in files {
        let name = path.split('/').nth(1).unwrap_or_default();
        inodes.push((format!("/{name}"), link(format!("{DATA}/{name}"))));
        inodes.push((
            format!("/{version}{path}"),
            Inode::file(bytes, mode as u32 & 0o777, now),
        ));
    }
    let mut disk = Disk::new(
        "tmpfs",
        "tmpfs",
        MEMORY_BYTES,
        Inode::directory(0o1777, now),
    );
    for (path, inode) in inodes {
        disk.install(&path, inode)
            .map_err(|errno| format!("{path}: {errno}"))?;
    }
    Ok(disk)
}
