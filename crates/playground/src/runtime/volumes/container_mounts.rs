//! Binds the mounted volumes of a pod into one of its containers.
//!
//! Source: Kubernetes v1.34 `makeMounts` in `pkg/kubelet/kubelet_pods.go`,
//! `pkg/volume/util/subpath`, and runc's `libcontainer/rootfs_linux.go`.

use super::{MountedVolume, pod_directory, tmpfs};
use crate::json::JsonExt;
use crate::limits;
use crate::objects::ContainerExt;
use crate::objects::container::mount_path;
use crate::runtime::container::ConfigError;
use crate::runtime::container::environment::expand;
use crate::runtime::kubelet::PodSandbox;
use crate::runtime::mounts::{Binding, is_within, template};
use crate::runtime::{Runtime, node_of, to_unix};
use serde_json::Value;
use std::rc::Rc;
use tsunagu_model::cluster::{PodId, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::sandbox::MountPropagation;
use tsunagu_shell::{Environment, Errno, Inode, Mount, normalize, strip_directory};

const SHARED_MEMORY: &str = "/dev/shm";
const SHARED_MEMORY_BYTES: u64 = 64 << 20;

/// The container whose mounts are to be made.
pub(in crate::runtime) struct MountRequest<'a> {
    pub(in crate::runtime) spec: &'a Value,
    /// The container's environment, with whose variables `subPathExpr` is expanded.
    pub(in crate::runtime) environment: &'a Environment,
    pub(in crate::runtime) root: Mount,
    /// The `VOLUME` of its image.
    pub(in crate::runtime) image_volume: Option<&'a str>,
}

/// The mounts of a container.
#[derive(Default)]
pub(in crate::runtime) struct MountTable {
    /// The mounts, starting with the root.
    pub(in crate::runtime) mounts: Vec<Mount>,
    /// The volumes through which mounts propagate.
    pub(in crate::runtime) bindings: Vec<Binding>,
}

pub(in crate::runtime) enum ContainerMountError {
    /// The kubelet cannot prepare a `subPath`, and creates no container.
    SubPath(ConfigError),
    /// runc cannot use a mount point, for this reason, so the container fails as it starts.
    Runc(String),
}

impl ContainerMountError {
    fn sub_path(message: String) -> ContainerMountError {
        ContainerMountError::SubPath(ConfigError(message))
    }

    fn runc(source: &str, target: &str, errno: Errno) -> ContainerMountError {
        let reason = errno.to_string().to_lowercase();
        ContainerMountError::Runc(format!(
            "error mounting {source:?} to rootfs at {target:?}: {reason}"
        ))
    }
}

impl Runtime {
    /// Makes the mounts of a new container of a pod that is being synced.
    pub(in crate::runtime) fn mount_in_container(
        &mut self,
        world: &World,
        pod: PodId,
        request: MountRequest<'_>,
    ) -> Result<MountTable, ContainerMountError> {
        let mut uses: Vec<&Value> = request.spec.volume_uses().collect();
        // A parent sorts first, so it does not cover what is mounted below it.
        uses.sort_by_cached_key(|volume_use| target_of(volume_use));

        let mut builder = TableBuilder {
            sandbox: self.sandboxes[&pod].clone(),
            runtime: self,
            node: node_of(world, pod),
            table: MountTable {
                mounts: vec![request.root.clone()],
                bindings: Vec::new(),
            },
            request,
        };
        if uses
            .iter()
            .all(|volume_use| target_of(volume_use) != SHARED_MEMORY)
        {
            builder.add_shared_memory(to_unix(world.now()));
        }
        for volume_use in uses {
            builder.add_volume(volume_use)?;
        }
        builder.add_image_volume()?;
        Ok(builder.table)
    }
}

struct TableBuilder<'a> {
    runtime: &'a mut Runtime,
    sandbox: Rc<PodSandbox>,
    node: Option<NodeId>,
    request: MountRequest<'a>,
    table: MountTable,
}

impl TableBuilder<'_> {
    /// Adds the tmpfs that the containers of a pod share.
    fn add_shared_memory(&mut self, now: u64) {
        let name: Rc<str> = format!("{}/shm", pod_directory(&self.sandbox.pod)).into();
        let disk = self.runtime.disks.entry(name.clone());
        disk.or_insert_with(|| tmpfs("shm", SHARED_MEMORY_BYTES, now));
        self.table.mounts.push(Mount {
            target: SHARED_MEMORY.into(),
            ..Mount::root(name)
        });
    }

    /// Adds one of the container's `volumeMounts` or `volumeDevices`.
    fn add_volume(&mut self, volume_use: &Value) -> Result<(), ContainerMountError> {
        let name = volume_use.text("/name");
        let volumes = self.sandbox.volumes.as_ref();
        let Some(volume) = volumes.and_then(|volumes| volumes.get(name)).cloned() else {
            return Ok(());
        };
        let mut mount = Mount {
            target: target_of(volume_use),
            is_read_only: volume.mount.is_read_only || volume_use["readOnly"] == true,
            ..volume.mount.clone()
        };
        let sub_path = sub_path(volume_use, self.request.environment)?;
        if sub_path != "/" && !self.enter_sub_path(&volume, &mut mount, &sub_path) {
            return Err(ContainerMountError::sub_path(format!(
                "failed to create subPath directory for volumeMount {} of container {}",
                volume_use["name"], self.request.spec["name"]
            )));
        }

        let binding = Binding {
            source: normalize(&format!("{}{sub_path}", volume.path)),
            target: mount.target.clone(),
            template: template(&self.sandbox.pod, name, volume_use),
        };
        self.check_mount_point(&mount)
            .and_then(|()| mount.attach(&mut self.runtime.disks, &mut self.table.mounts))
            .map_err(|errno| ContainerMountError::runc(&binding.source, &binding.target, errno))?;
        self.add_mounts_below(binding);
        Ok(())
    }

    /// Narrows a mount to a path in its volume, which becomes a directory if it is missing. Returns
    /// whether that has worked.
    fn enter_sub_path(
        &mut self,
        volume: &MountedVolume,
        mount: &mut Mount,
        sub_path: &str,
    ) -> bool {
        // The storage is gone, so every access will fail anyway.
        if !self.runtime.disks.contains_key(&mount.disk) {
            return true;
        }
        let Some(root) = self.runtime.mounted_root(mount).cloned() else {
            return false;
        };
        if volume.is_projection() {
            self.pin_version(mount, &root);
        }
        mount.source = normalize(&format!("{}{sub_path}", mount.source));
        if self.runtime.mounted_root(mount).is_some() {
            return true;
        }

        // A host path is read-only just for the container, and the kubelet writes a projection.
        let mut node_mounts = self.runtime.mounts_on(self.node).iter();
        let is_locked = volume.mount.is_read_only
            && !volume.is_projection()
            && node_mounts.any(|on_node| on_node.target == volume.path);
        let directory = Inode {
            gid: root.gid,
            ..Inode::directory(root.mode, root.modified)
        };
        let disk = self.runtime.disks.get_mut(&mount.disk);
        !is_locked && disk.is_some_and(|disk| disk.install(&mount.source, directory).is_ok())
    }

    /// Points a mount at a copy of the current version of a projection. A `subPath` is resolved only
    /// once, so the container sees no update.
    fn pin_version(&mut self, mount: &mut Mount, root: &Inode) {
        let copy = self.runtime.disks[&mount.disk].clone();
        mount.disk = format!("{} {}", mount.disk, self.request.root.disk).into();
        self.runtime.disks.insert(mount.disk.clone(), copy);

        let mut entries = root.entries();
        let version = entries.find(|(name, inode)| name.starts_with("..") && inode.is_directory());
        if let Some((name, _)) = version {
            mount.source += name;
        }
    }

    /// Fails if a mount needs a new mount point in an earlier volume that is read-only.
    fn check_mount_point(&self, mount: &Mount) -> Result<(), Errno> {
        let mut volumes = self.table.mounts[1..].iter().rev();
        let parent = volumes.find_map(|earlier| {
            let rest = strip_directory(&mount.target, &earlier.target)?;
            Some((earlier, rest))
        });
        let Some((parent, rest)) = parent.filter(|(parent, _)| parent.is_read_only) else {
            return Ok(());
        };

        // In a projection, the kubelet has created the mount point, but always as a directory.
        let mut mounted = self
            .sandbox
            .volumes
            .iter()
            .flat_map(|volumes| volumes.values());
        if mounted.any(|volume| volume.is_projection() && volume.mount.disk == parent.disk) {
            return match self.runtime.mounted_root(mount) {
                Some(root) if root.is_directory() => Ok(()),
                _ => Err(Errno::NotADirectory),
            };
        }
        let disk = self.runtime.disks.get(&parent.disk);
        match disk.and_then(|disk| disk.get(&format!("{}{rest}", parent.source))) {
            Some(_) => Ok(()),
            None => Err(Errno::ReadOnly),
        }
    }

    /// Gives the container what a user has mounted in a volume on the node: with propagation as it
    /// comes and goes, and otherwise as it is now.
    fn add_mounts_below(&mut self, binding: Binding) {
        if binding.template.propagation != MountPropagation::None {
            self.table.bindings.push(binding);
        } else if self.table.mounts.len() < limits::MOUNTS {
            let copies = self.runtime.private_copies(self.node, &binding);
            self.table.mounts.extend(copies);
        }
    }

    /// Gives the image's `VOLUME` a directory that is lost with the container, unless a volume is
    /// mounted exactly there. That covers a part of any volume that is mounted further up.
    fn add_image_volume(&mut self) -> Result<(), ContainerMountError> {
        let mounts = &mut self.table.mounts;
        let is_free = |path: &&str| mounts.iter().all(|mount| mount.target != *path);
        let Some(path) = self.request.image_volume.filter(is_free) else {
            return Ok(());
        };
        let own = Mount {
            target: path.into(),
            source: path.into(),
            ..Mount::root(self.request.root.disk.clone())
        };
        let below: Vec<Mount> = mounts
            .extract_if(.., |mount| is_within(&mount.target, path))
            .collect();
        for mount in [own].into_iter().chain(below) {
            mount
                .attach(&mut self.runtime.disks, mounts)
                .map_err(|errno| ContainerMountError::runc(path, path, errno))?;
        }
        Ok(())
    }
}

fn target_of(volume_use: &Value) -> String {
    normalize(mount_path(volume_use))
}

/// Returns the `subPath` or the expanded `subPathExpr` of a `volumeMount`, from the volume's root.
fn sub_path(
    volume_mount: &Value,
    environment: &Environment,
) -> Result<String, ContainerMountError> {
    let expression = volume_mount.text("/subPathExpr");
    let missing = expression
        .split("$(")
        .skip(1)
        .filter_map(|rest| rest.split_once(')'))
        .find(|(name, _)| environment.exported(name).is_none_or(str::is_empty));
    let path = volume_mount.text("/subPath").to_owned() + &expand(expression, environment);

    let message = if let Some((name, _)) = missing {
        format!("missing value for {name}")
    } else if path.starts_with('/') {
        format!("error SubPath `{path}` must not be an absolute path")
    } else if path.split('/').any(|step| step == "..") {
        format!("unable to provision SubPath `{path}`: must not contain '..'")
    } else {
        return Ok(normalize(&path));
    };
    Err(ContainerMountError::sub_path(message))
}
