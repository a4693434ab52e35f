//! The storage behind PVs and snapshots: a cloud's disks, NFS servers, and directories of nodes.
//!
//! This is what a CSI driver talks to. The model decides when a volume is created, resized or
//! deleted, and these functions do that to its files.
//!
//! Not modeled: caches. Every write reaches its disk at once.

use super::mounts::is_within;
use super::{Runtime, node_address, node_disk, to_unix};
use crate::json::JsonExt;
use crate::objects::ResourceExt;
use crate::objects::values::bytes;
use crate::objects::volume::{self, csi_source};
use crate::store::Object;
use serde_json::Value;
use std::rc::Rc;
use tsunagu_model::cluster::{CsiDriver, Quantity, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_shell::{Disk, Errno, Inode, Mount, NFS, normalize, strip_directory};

/// The NFS server that has the volumes of the Filestore driver, and exports nothing else.
pub(crate) const FILESTORE_ADDRESS: &str = "10.0.0.2";
/// The start of the path of a disk's device.
pub(super) const DEVICE_PREFIX: &str = "/dev/nvme";
/// The file that stands for a volume with `volumeMode: Block`.
pub(super) const BLOCK_DEVICE: &str = "/device";
/// The size of an NFS export, whose PV limits nothing.
const EXPORT_BYTES: u64 = 10 << 40;

/// Where the files of a volume are.
#[derive(Clone, PartialEq)]
pub(crate) enum Source {
    /// A whole disk, named `DRIVER^HANDLE`.
    Disk(Rc<str>),
    /// A path on an NFS server, which is written `SERVER:`.
    Export(Rc<str>, String),
    /// A path on whichever node mounts it.
    Host(String),
}

/// A directory on a disk that holds the files of a PV.
struct Replica {
    disk: Rc<str>,
    path: String,
    /// The only node that sees it, if the PV is a host path.
    node: Option<NodeId>,
}

impl Source {
    /// Returns the source in the spec of a PV, or in a volume of a pod. Anything that is neither
    /// CSI nor NFS is treated as a host path.
    pub(crate) fn of(spec: &Value) -> Source {
        if let Some(csi) = csi_source(spec) {
            Source::of_csi(&csi)
        } else if let Some(nfs) = spec.get("nfs") {
            Source::export(nfs.text("/server"), nfs.text("/path"))
        } else {
            let directory = spec.get("local").unwrap_or(&spec["hostPath"]);
            Source::Host(normalize(directory.text("/path")))
        }
    }

    fn of_csi(csi: &Value) -> Source {
        let (driver, handle) = (csi.text("/driver"), csi.text("/volumeHandle"));
        let [server, share, below] =
            ["server", "share", "subDir"].map(|key| csi["volumeAttributes"][key].text(""));
        if !server.is_empty() {
            Source::export(server, &format!("{share}/{below}"))
        } else if driver.starts_with("efs.") && handle.starts_with("fs-") {
            // The handle is a file system, and optionally a path and an access point.
            let (server, path) = handle.split_once(':').unwrap_or((handle, ""));
            Source::export(server, &path.replace(':', "/"))
        } else {
            Source::Disk(format!("{driver}^{handle}").into())
        }
    }

    fn export(server: &str, path: &str) -> Source {
        Source::Export(format!("{server}:").into(), normalize(path))
    }

    /// Returns the name of its disk, if it has a whole one.
    fn disk(&self) -> Option<&Rc<str>> {
        match self {
            Source::Disk(name) => Some(name),
            _ => None,
        }
    }
}

/// Finding the files of a PV.
impl Runtime {
    pub(crate) fn source(&self, volume: VolumeId) -> Option<&Source> {
        self.sources.get(&volume)
    }

    /// Returns the PVs that refer to a disk, or once did. A disk that is imported again has
    /// several.
    pub(crate) fn volumes_on(&self, disk: &str) -> impl Iterator<Item = VolumeId> {
        self.volumes_by_disk
            .get(disk)
            .into_iter()
            .flatten()
            .copied()
    }

    /// Returns the disk of a PV, unless the PV is only a directory of a node or a server.
    pub(crate) fn own_disk(&self, id: VolumeId) -> Option<&Disk> {
        self.disks.get(self.source(id)?.disk()?)
    }

    /// Returns the root directory of a PV, or its last contents if it has been destroyed. A host
    /// path has a directory on each node; this returns the first of them that has files.
    pub(crate) fn contents(&self, world: &World, id: VolumeId) -> Option<&Inode> {
        if let Some(last) = self.destroyed.get(&id) {
            return last.as_ref();
        }
        let replicas = self.replicas(world, id);
        let roots: Vec<&Inode> = replicas
            .iter()
            .filter_map(|replica| self.root(replica))
            .collect();
        match roots[..] {
            [only] => Some(only),
            _ => roots.into_iter().min_by_key(|root| root.files().is_empty()),
        }
    }

    /// Returns the nodes that can use the host path of a PV. Any other kind of PV has none.
    pub(crate) fn host_nodes(&self, world: &World, id: VolumeId) -> Vec<NodeId> {
        let replicas = self.replicas(world, id).into_iter();
        replicas.filter_map(|replica| replica.node).collect()
    }

    /// Returns the directory that a node has at the host path of a PV.
    pub(crate) fn host_directory(
        &self,
        world: &World,
        id: VolumeId,
        node: NodeId,
    ) -> Option<&Inode> {
        let mut replicas = self.replicas(world, id).into_iter();
        self.root(&replicas.find(|replica| replica.node == Some(node))?)
    }

    /// Returns whether a mount shows a PV, or a part of it.
    pub(super) fn is_mount_of(&self, world: &World, id: VolumeId, mount: &Mount) -> bool {
        let mut replicas = self.replicas(world, id).into_iter();
        replicas
            .any(|replica| replica.disk == mount.disk && is_within(&mount.source, &replica.path))
    }

    fn root(&self, replica: &Replica) -> Option<&Inode> {
        self.disks.get(&replica.disk)?.get(&replica.path)
    }

    pub(crate) fn is_destroyed(&self, volume: VolumeId) -> bool {
        self.destroyed.contains_key(&volume)
    }

    /// Returns all disks but those of volumes that may be corrupt.
    pub(crate) fn intact_disks(&self, world: &World) -> impl Iterator<Item = &Disk> {
        let damaged: Vec<Replica> = world
            .volumes()
            .filter(|(_, volume)| volume.damage().is_some())
            .flat_map(|(id, _)| self.replicas(world, id))
            .collect();
        self.disks
            .iter()
            .filter(move |(name, _)| damaged.iter().all(|replica| replica.disk != **name))
            .map(|(_, disk)| disk)
    }

    /// Returns where the files of a PV can be. A host path has a place on each node that may use it.
    fn replicas(&self, world: &World, id: VolumeId) -> Vec<Replica> {
        let replica = |disk: Rc<str>, path: &str| Replica {
            disk,
            path: path.into(),
            node: None,
        };
        match (self.source(id), world.volume(id)) {
            (Some(Source::Disk(name)), _) => vec![replica(name.clone(), "/")],
            (Some(Source::Export(server, path)), _) => {
                vec![replica(server_disk(world, server), path)]
            }
            (Some(Source::Host(path)), Some(volume)) => world
                .nodes()
                .filter(|(_, node)| volume.spec.is_accessible_from(&node.labels))
                .map(|(node, _)| Replica {
                    node: Some(node),
                    ..replica(node_disk(world, node), path)
                })
                .collect(),
            _ => Vec::new(),
        }
    }

    /// Runs an action on each disk that can have the files of a PV, with their path there.
    fn change_replicas(&mut self, world: &World, id: VolumeId, action: impl Fn(&mut Disk, &str)) {
        for replica in self.replicas(world, id) {
            if let Some(disk) = self.disks.get_mut(&replica.disk) {
                action(disk, &replica.path);
            }
        }
    }
}

/// The life of a PV.
impl Runtime {
    /// Registers a PV, unless it is already registered. If the PV has its own disk and that disk
    /// does not exist yet, creates the disk with `contents`, or else freshly formatted.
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
        let source = Source::of(object.spec());
        if let Source::Disk(name) = &source
            && !self.disks.contains_key(name)
        {
            let new_disk = NewDisk {
                object,
                driver,
                size: bytes(&volume.spec.size),
                is_block: volume.spec.block,
                now: to_unix(world.now()),
            };
            let disk = new_disk.create(id, contents);
            self.disks.insert(name.clone(), disk);
        }
        if let Some(name) = source.disk() {
            let volumes = Rc::make_mut(&mut self.volumes_by_disk).entry(name.clone());
            volumes.or_default().insert(id);
        }
        Rc::make_mut(&mut self.sources).insert(id, source);
    }

    /// Creates the directory of a PV on its node or its server, as a provisioner does.
    pub(crate) fn create_directory(&mut self, world: &World, id: VolumeId) {
        self.change_replicas(world, id, |disk, path| {
            if disk.get(path).is_none() {
                // On a full disk, the mount fails later.
                let _ = disk.install(path, Inode::directory(0o777, to_unix(world.now())));
            }
        });
    }

    /// Writes a file to the root of a PV, unless its storage is gone or full.
    pub(crate) fn install(&mut self, world: &World, id: VolumeId, name: &str, text: &str) {
        self.change_replicas(world, id, |disk, path| {
            let file = Inode::file(text, 0o644, to_unix(world.now()));
            let _ = disk.install(&normalize(&format!("{path}/{name}")), file);
        });
    }

    /// Grows the disk of a PV to at least `size`.
    pub(crate) fn resize(&mut self, volume: VolumeId, size: &Quantity) {
        if let Some(Source::Disk(name)) = self.sources.get(&volume)
            && let Some(disk) = self.disks.get_mut(name)
        {
            disk.capacity = disk.capacity.max(bytes(size));
        }
    }

    /// Deletes the files of a PV, but not its directory.
    pub(crate) fn scrub(&mut self, world: &World, id: VolumeId) {
        self.change_replicas(world, id, |disk, path| {
            let directory = disk.get(path).cloned();
            for (name, _) in directory.iter().flat_map(Inode::entries) {
                disk.remove(&normalize(&format!("{path}/{name}")));
            }
        });
    }

    /// Deletes the storage behind a PV, and so behind any other PV for the same disk.
    pub(crate) fn destroy(&mut self, world: &World, id: VolumeId) {
        let Some(source) = self.source(id).cloned() else {
            return;
        };
        let contents = self.contents(world, id).cloned();
        let affected = match &source {
            Source::Disk(name) => {
                self.disks.remove(name);
                self.volumes_on(name).collect()
            }
            Source::Export(..) | Source::Host(_) => {
                self.change_replicas(world, id, Disk::remove);
                vec![id]
            }
        };
        for volume in affected {
            self.destroyed.insert(volume, contents.clone());
        }
    }
}

/// Snapshots, each of which is a copy of a disk or an archive of files.
impl Runtime {
    /// Stores a snapshot of a PV under `handle`. If the PV has its own disk and its driver enforces
    /// the volume's size, the snapshot is a copy of that disk. Otherwise it is an archive of the
    /// PV's files. Does nothing if the PV's storage is gone.
    pub(crate) fn take_snapshot(&mut self, world: &World, volume: VolumeId, handle: &str) {
        let has_quota = world.driver_of(volume).is_some_and(enforces_size);
        let copy = match self.own_disk(volume) {
            Some(disk) if has_quota => Some(disk.clone()),
            _ => self.archive(world, volume, handle),
        };
        if let Some(copy) = copy {
            self.disks.insert(snapshot_disk(handle), copy);
        }
    }

    /// Returns a disk that has the files of a PV, and is just large enough for them.
    fn archive(&self, world: &World, volume: VolumeId, name: &str) -> Option<Disk> {
        let root = self
            .contents(world, volume)
            .filter(|_| !self.is_destroyed(volume))?;
        let mut archive = Disk::new(name, NFS, 0, root.clone());
        archive.capacity = archive.used("/");
        Some(archive)
    }

    /// Returns the bytes that a volume needs to restore a snapshot.
    pub(crate) fn restore_size(&self, handle: &str) -> Option<u64> {
        Some(self.snapshot(handle)?.capacity)
    }

    pub(crate) fn snapshot(&self, handle: &str) -> Option<&Disk> {
        self.disks.get(&snapshot_disk(handle))
    }

    pub(crate) fn delete_snapshot(&mut self, handle: &str) {
        self.disks.remove(&snapshot_disk(handle));
    }
}

/// NFS servers. One that has the volumes of a CSI driver exports those, a node its directories,
/// and any other every path.
impl Runtime {
    /// Returns whether an NFS server exists: it is Filestore or a node, or a PV or a pod has named
    /// it.
    pub(super) fn has_server(&self, world: &World, server: &str) -> bool {
        let prefix = format!("{server}:");
        let is_export =
            |source: &Source| matches!(source, Source::Export(name, _) if **name == prefix);
        server == FILESTORE_ADDRESS
            || serving_node(world, &prefix).is_some()
            || self
                .disks
                .values()
                .any(|disk| disk.device.starts_with(&prefix))
            || self.sources.values().any(is_export)
    }

    /// Returns a mount of a path on a server such as `nfs.example:`, or the reason that `mount.nfs`
    /// gives.
    pub(super) fn export(
        &mut self,
        world: &World,
        server: &str,
        path: &str,
    ) -> Result<Mount, String> {
        let is_filestore = server.strip_suffix(':') == Some(FILESTORE_ADDRESS);
        if is_filestore || self.shares(server).next().is_some() {
            return self.export_share(server, path);
        }

        if let Some(node) = serving_node(world, server) {
            return self.export_directory(node_disk(world, node), server, path);
        }

        let empty = Inode::directory(0o777, to_unix(world.now()));
        let disk = self.disks.entry(server.into());
        let disk = disk.or_insert_with(|| Disk::new(server, NFS, EXPORT_BYTES, empty.clone()));
        if disk.get(path).is_none() {
            disk.install(path, empty)
                .map_err(|errno| errno.to_string())?;
        }
        Ok(Mount {
            source: path.into(),
            ..Mount::root(server.into())
        })
    }

    /// Mounts a directory that exists on the disk of a node.
    fn export_directory(&self, name: Rc<str>, server: &str, path: &str) -> Result<Mount, String> {
        // A node loses its disk with its zone.
        let disk = self.disks.get(&name).ok_or("Connection timed out")?;
        let inode = disk
            .get(path)
            .ok_or_else(|| refusal(server, path, Errno::NotFound))?;
        check_export(inode, server, path)?;
        Ok(Mount {
            source: path.into(),
            server: Some(server.into()),
            ..Mount::root(name)
        })
    }

    fn export_share(&self, server: &str, path: &str) -> Result<Mount, String> {
        let address = format!("{server}{path}");
        for (name, disk) in self.shares(server) {
            if let Some(rest) = strip_directory(&address, &disk.device)
                && let Some(inode) = disk.get(rest)
            {
                check_export(inode, server, path)?;
                return Ok(Mount {
                    source: normalize(rest),
                    ..Mount::root(name.clone())
                });
            }
        }
        Err(refusal(server, path, Errno::NotFound))
    }

    /// Returns the disks of the PVs that a CSI driver keeps on a server, with their names.
    fn shares(&self, server: &str) -> impl Iterator<Item = (&Rc<str>, &Disk)> {
        self.sources
            .values()
            .filter_map(|source| self.disks.get_key_value(source.disk()?))
            .filter(move |(_, disk)| disk.device.starts_with(server))
    }
}

/// Refuses to export anything but a directory.
fn check_export(inode: &Inode, server: &str, path: &str) -> Result<(), String> {
    if inode.is_directory() {
        Ok(())
    } else {
        Err(refusal(server, path, Errno::NotADirectory))
    }
}

fn refusal(server: &str, path: &str, reason: Errno) -> String {
    format!("mounting {server}{path} failed, reason given by server: {reason}")
}

/// Returns the node that acts as the NFS server `server`, which is the node's name or IP address
/// followed by a colon, such as `node-a:`.
pub(crate) fn serving_node(world: &World, server: &str) -> Option<NodeId> {
    let host = server.strip_suffix(':')?;
    let mut nodes = world.nodes();
    let (id, _) =
        nodes.find(|(id, node)| node.spec.name.as_str() == host || node_address(*id) == host)?;
    Some(id)
}

/// Returns the name of the disk that has the exports of an NFS server.
fn server_disk(world: &World, server: &str) -> Rc<str> {
    serving_node(world, server).map_or_else(|| server.into(), |node| node_disk(world, node))
}

/// A request to a CSI driver for the disk of a PV.
struct NewDisk<'a> {
    object: &'a Object,
    driver: &'a CsiDriver,
    /// In bytes.
    size: u64,
    is_block: bool,
    /// In Unix milliseconds.
    now: u64,
}

impl NewDisk<'_> {
    fn create(&self, id: VolumeId, contents: Option<Inode>) -> Disk {
        let is_empty = contents.is_none();
        // A disk stays a device here even if its driver exports it to several nodes.
        let mut disk = if self.driver.block_devices {
            self.device(id, contents)
        } else {
            self.share(contents)
        };
        if is_empty && let Some((path, inode)) = self.first_file() {
            // A tiny disk may have no room for it.
            let _ = disk.install(path, inode);
        }
        disk
    }

    fn device(&self, id: VolumeId, contents: Option<Inode>) -> Disk {
        let device = format!("{DEVICE_PREFIX}{}n1", id.index() + 1);
        let format = if self.is_xfs() { "xfs" } else { "ext4" };
        let root = contents.unwrap_or(Inode::directory(0o755, self.now));
        Disk::new(&device, format, self.size, root)
    }

    fn share(&self, contents: Option<Inode>) -> Disk {
        let driver = self.driver.name.as_str();
        let capacity = if enforces_size(self.driver) {
            self.size
        } else {
            EXPORT_BYTES
        };

        // Filestore names its server, and lets only root write.
        let attributes = self.object.at(volume::CSI_ATTRIBUTES);
        let (device, mode) = match ["ip", "volume"].map(|key| attributes[key].text("")) {
            ["", _] | [_, ""] => (format!("{driver}:/{}", self.object.key.name), 0o777),
            [server, share] => (format!("{server}:/{share}"), 0o755),
        };
        let root = contents.unwrap_or(Inode::directory(mode, self.now));
        // CephFS has a protocol of its own and, unlike NFS, takes the `fsGroup` of a pod.
        let format = if driver.contains("cephfs") {
            "ceph"
        } else {
            NFS
        };
        Disk::new(&device, format, capacity, root)
    }

    /// Returns what even an empty volume has. `lost+found` is what keeps databases from starting.
    fn first_file(&self) -> Option<(&'static str, Inode)> {
        if self.is_block {
            Some((BLOCK_DEVICE, Inode::block_device(self.now)))
        } else if self.driver.block_devices && self.driver.attach_required && !self.is_xfs() {
            Some(("/lost+found", Inode::directory(0o700, self.now)))
        } else {
            None
        }
    }

    fn is_xfs(&self) -> bool {
        csi_source(self.object.spec()).is_some_and(|csi| csi["fsType"] == "xfs")
    }
}

/// Returns whether a volume of this driver is full at the capacity of its PV. The shares of an NFS
/// server and of EFS have no quota.
fn enforces_size(driver: &CsiDriver) -> bool {
    let name = driver.name.as_str();
    driver.block_devices || !(name.contains("nfs") || name.starts_with("efs"))
}

fn snapshot_disk(handle: &str) -> Rc<str> {
    format!("snapshot {handle}").into()
}
