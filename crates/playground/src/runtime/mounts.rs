//! The mount tables of nodes and containers, the propagation between them, and what the kubelet does
//! to a user's mount in the directory of a pod.
//!
//! The `sandbox` simulator's [`Template`] decides what a container sees.
//!
//! Source: the experiments in `tests/vectors/mounts.jsonl`.

use super::volumes::pod_directory;
use super::{Container, Place, Runtime, node_of};
use crate::limits;
use crate::objects::{PodSpecExt, ResourceExt};
use crate::placement::WORKSTATION;
use crate::store::Object;
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{PodId, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::sandbox::{self, MountPropagation, MountTarget, Template};
use tsunagu_shell::{Environment, Inode, Mount, normalize, strip_directory};

/// A directory of the node that a container has mounted.
#[derive(Clone)]
pub(super) struct Binding {
    /// The path on the node.
    pub(super) source: String,
    /// The path in the container.
    pub(super) target: String,
    pub(super) template: Template,
}

impl Binding {
    /// Returns those mounts of the node that propagate to the container.
    fn propagated(&self, node_mounts: &[Mount]) -> impl Iterator<Item = Mount> {
        let is_received = |mount: &&Mount| {
            if mount.target == self.source {
                // The kubelet's own mount there is the volume itself.
                mount.is_dynamic() && self.template.receives_mount(MountTarget::Root)
            } else {
                self.template.receives_mount(MountTarget::Subdirectory)
            }
        };
        let received = node_mounts.iter().filter(is_received);
        received.filter_map(|mount| self.translate(mount))
    }

    /// Returns a mount of the node as the container would have it, if it is in this directory.
    fn translate(&self, mount: &Mount) -> Option<Mount> {
        Some(Mount {
            target: rebase(&mount.target, &self.source, &self.target)?,
            ..mount.clone()
        })
    }
}

/// The tables.
impl Runtime {
    /// Returns the mounts of a place, in the order in which they were made. A mount of a detached
    /// disk has an empty disk name, so its files cannot be reached.
    pub(crate) fn mounts(&self, world: &World, place: Place) -> Vec<Mount> {
        let node = place.node(world);
        let mut mounts = match (place, self.container(place)) {
            (Place::Workstation, _) => return vec![Mount::root(WORKSTATION.into())],
            (Place::Node(_), _) => self.mounts_on(node).to_vec(),
            (_, Some(container)) => with_propagated(container, self.mounts_on(node)),
            (_, None) => Vec::new(),
        };
        // The root disk, which also has the `VOLUME` of an image, is no PV.
        if let Some((root, others)) = mounts.split_first_mut() {
            for mount in others {
                if mount.disk != root.disk && self.is_cut_off(world, &mount.disk, node) {
                    mount.disk = "".into();
                }
            }
        }
        mounts
    }

    pub(super) fn mounts_on(&self, node: Option<NodeId>) -> &[Mount] {
        let mounts = node.and_then(|node| self.node_mounts.get(&node));
        mounts.map_or(&[], Vec::as_slice)
    }

    /// Returns whether a disk belongs to PVs, and a node has it through none of them.
    fn is_cut_off(&self, world: &World, disk: &str, node: Option<NodeId>) -> bool {
        let mut volumes = self.volumes_on(disk).peekable();
        volumes.peek().is_some()
            && !volumes.any(|volume| node.is_some_and(|node| is_mount_alive(world, volume, node)))
    }

    /// Returns the table that `mount` and `umount` change at a place.
    pub(super) fn table(&mut self, place: Place) -> Option<&mut Vec<Mount>> {
        match place {
            Place::Node(node) => self.node_mounts.get_mut(&node),
            _ => Some(&mut self.container_mut(place)?.mounts),
        }
    }

    pub(super) fn new_mount_id(&mut self) -> u32 {
        self.last_mount += 1;
        self.last_mount
    }

    /// Returns copies of the mounts that users have made on the node below `binding`, for a new
    /// container that mounts it without propagation. The copies stay after the node has unmounted
    /// the originals.
    pub(super) fn private_copies(&mut self, node: Option<NodeId>, binding: &Binding) -> Vec<Mount> {
        if !binding.template.shares_empty_dir() {
            return Vec::new();
        }
        let mut copies: Vec<Mount> = self
            .mounts_on(node)
            .iter()
            .filter(|mount| mount.is_dynamic() && mount.target != binding.source)
            .filter_map(|mount| binding.translate(mount))
            .collect();
        for copy in &mut copies {
            copy.id = self.new_mount_id();
        }
        copies
    }
}

/// Late binding, in which a user mounts a volume in the directory of a running pod.
impl Runtime {
    /// Returns the mounts that were made with the `mount` command, and not by the kubelet, in the
    /// directory of a pod on its node.
    pub(crate) fn user_mounts(&self, world: &World, id: PodId) -> Vec<&Mount> {
        let Some(pod) = self.pod(id) else {
            return Vec::new();
        };
        self.mounts_on(node_of(world, id))
            .iter()
            .filter(|mount| mount.is_dynamic() && is_within(&mount.target, &pod_directory(pod)))
            .collect()
    }

    /// Returns the PV of each of the [`Runtime::user_mounts`], and whether a container sees it.
    pub(crate) fn late_bound_volumes(&self, world: &World, id: PodId) -> Vec<(VolumeId, bool)> {
        let is_visible = |disk: &str| {
            self.containers_of(id)
                .filter(|(_, container)| container.process().is_some())
                .flat_map(|(place, _)| self.mounts(world, place))
                .any(|mount| *mount.disk == *disk)
        };
        self.user_mounts(world, id)
            .into_iter()
            .filter_map(|mount| {
                let volume = self.volumes_on(&mount.disk).next()?;
                Some((volume, is_visible(&mount.disk)))
            })
            .collect()
    }

    /// Removes the directory of a pod as the kubelet's `os.RemoveAll` does. That deletes the files
    /// of any volume that is still mounted inside the directory, and leaves only the mount point.
    pub(super) fn remove_through_mounts(&mut self, world: &World, id: PodId, pod: &Object) {
        let Some(node) = node_of(world, id) else {
            return;
        };
        let before = self.count_mounted_files(world, id);
        self.with_files(world, Place::Node(node), &Environment::default(), |files| {
            for entry in files.walk(&pod_directory(pod)).into_iter().rev() {
                // It goes on after an error.
                let _ = files.remove(&entry.path);
            }
        });
        if self.count_mounted_files(world, id) < before {
            let pod = &pod.key;
            self.notes.push(localized!(
                "kubelet が {pod} の emptyDir を削除し、その中にマウントされたままのボリュームのファイルも消した。実際のクラスターでは何も表示されない。",
                "The kubelet has emptied the emptyDir of {pod}, and with it the volume that is still mounted there. A real cluster does not tell you."
            ));
        }
    }

    /// Counts the files in the [`Runtime::user_mounts`] of a pod.
    fn count_mounted_files(&self, world: &World, id: PodId) -> usize {
        self.user_mounts(world, id)
            .into_iter()
            .filter_map(|mount| self.mounted_root(mount))
            .map(|root| root.files().len())
            .sum()
    }

    /// Returns the file or the directory that a mount shows.
    pub(super) fn mounted_root(&self, mount: &Mount) -> Option<&Inode> {
        self.disks.get(&mount.disk)?.get(&mount.source)
    }
}

/// Returns the `sandbox` simulator's settings for one volume of a pod. `volume_mount` is a
/// `volumeMount` of that volume, or null.
pub(super) fn template(pod: &Object, volume: &str, volume_mount: &Value) -> Template {
    let runtime = match pod.spec().runtime_class_name() {
        None | Some("") => sandbox::Runtime::Runc,
        Some(_) => sandbox::Runtime::Gvisor,
    };
    let propagation = MountPropagation::ALL
        .into_iter()
        .find(|mode| volume_mount["mountPropagation"] == mode.as_str())
        .unwrap_or(MountPropagation::None);

    // gVisor keeps only an emptyDir to itself.
    let mut volumes = pod.spec().volumes().iter();
    let is_empty_dir = volumes.any(|own| own["name"] == volume && own["emptyDir"].is_object());
    let annotation = pod.annotation(&format!("dev.gvisor.empty-dir.{volume}.force-shared"));
    let is_forced = annotation.is_some_and(|value| value.eq_ignore_ascii_case("true"));
    Template {
        runtime,
        propagation,
        force_shared: is_forced || !is_empty_dir,
        ..Template::LATE_BINDING
    }
}

/// If `path` is `from` or below it, returns the same place below `to`.
pub(super) fn rebase(path: &str, from: &str, to: &str) -> Option<String> {
    strip_directory(path, from).map(|rest| normalize(&format!("{to}/{rest}")))
}

/// Returns whether `path` is `directory` or below it.
pub(super) fn is_within(path: &str, directory: &str) -> bool {
    strip_directory(path, directory).is_some()
}

/// Returns the mounts of a container, with those that reach it from its node.
fn with_propagated(container: &Container, node_mounts: &[Mount]) -> Vec<Mount> {
    let bindings = container.bindings.iter();
    let propagated = bindings.flat_map(|binding| binding.propagated(node_mounts));
    let mut mounts = container.mounts.clone();
    mounts.extend(propagated.take(limits::MOUNTS));
    mounts.sort_by_key(|mount| mount.id);
    mounts
}

/// Returns whether a volume is attached to a node, and has been ever since it was mounted there.
fn is_mount_alive(world: &World, id: VolumeId, node: NodeId) -> bool {
    let mut writes = world
        .volume(id)
        .into_iter()
        .flat_map(|volume| &volume.writes);
    world.is_disk_reachable(id, node)
        && !writes.any(|write| write.node == node && write.interrupted && write.end.is_none())
}
