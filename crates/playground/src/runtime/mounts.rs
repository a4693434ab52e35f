//! The mounts that a user makes: `mount`, `umount` and `nsenter`, their propagation to containers,
//! and what the kubelet does to those that it finds in the directory of a pod.
//!
//! The `sandbox` simulator's [`Template`] decides what a container sees. Source: the experiments in
//! `tests/vectors/mounts.jsonl`, whose messages are those of util-linux and nfs-utils.

use super::volumes::pod_directory;
use super::{Place, Runtime, Source};
use crate::json::JsonExt;
use crate::objects::{PodSpecExt, ResourceExt};
use crate::store::Object;
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{PodId, VolumeId, World};
use tsunagu_model::sandbox::{self, MountPropagation, MountTarget, Template};
use tsunagu_shell::{Environment, Mount, normalize, strip_directory};

/// A directory of the node that a container has mounted. It keeps those with propagation.
#[derive(Clone)]
pub(super) struct Binding {
    /// The path on the node.
    pub(super) source: String,
    /// The path in the container.
    pub(super) target: String,
    pub(super) template: Template,
}

/// Returns the settings of a pod for one of its volumes, and for a `volumeMount` of that or null.
pub(super) fn template(pod: &Object, volume: &str, request: &Value) -> Template {
    let is_empty_dir = |it: &Value| it["name"] == volume && it["emptyDir"].is_object();
    let annotation = format!("/metadata/annotations/dev.gvisor.empty-dir.{volume}.force-shared");
    let mut modes = MountPropagation::ALL.into_iter();
    Template {
        runtime: match pod.text("/spec/runtimeClassName") {
            "" => sandbox::Runtime::Runc,
            _ => sandbox::Runtime::Gvisor,
        },
        propagation: modes
            .find(|it| request["mountPropagation"] == it.as_str())
            .unwrap_or(MountPropagation::None),
        force_shared: pod.text(&annotation).eq_ignore_ascii_case("true")
            || !pod.spec().volumes().iter().any(is_empty_dir),
        ..Template::LATE_BINDING
    }
}

/// If `path` is `from` or below it, returns the same place below `to`.
pub(super) fn rebase(path: &str, from: &str, to: &str) -> Option<String> {
    strip_directory(path, from).map(|rest| normalize(&format!("{to}/{rest}")))
}

pub(super) fn is_within(path: &str, directory: &str) -> bool {
    strip_directory(path, directory).is_some()
}

impl Binding {
    /// Returns a mount of the node as the container would have it.
    fn translate(&self, mount: &Mount) -> Option<Mount> {
        let target = rebase(&mount.target, &self.source, &self.target)?;
        Some(Mount {
            target,
            ..mount.clone()
        })
    }

    /// Returns those mounts of the node that propagate to the container.
    pub(super) fn propagated(&self, mounts: &[Mount]) -> impl Iterator<Item = Mount> {
        let is_received = |it: &&Mount| match it.target == self.source {
            // The kubelet's own mount there is the volume itself.
            true => it.is_dynamic() && self.template.receives_mount(MountTarget::Root),
            false => self.template.receives_mount(MountTarget::Subdirectory),
        };
        mounts
            .iter()
            .filter(is_received)
            .filter_map(|it| self.translate(it))
    }
}

impl Runtime {
    /// Returns the copies of a user's mounts that a new container gets in a binding without
    /// propagation. They stay after the node has unmounted the originals.
    pub(super) fn private_copies(&mut self, node: &[Mount], binding: &Binding) -> Vec<Mount> {
        if !binding.template.shares_empty_dir() {
            return Vec::new();
        }
        let below = node
            .iter()
            .filter(|it| it.is_dynamic() && it.target != binding.source);
        let mut copies = Vec::from_iter(below.filter_map(|it| binding.translate(it)));
        for copy in &mut copies {
            copy.id = self.new_mount_id();
        }
        copies
    }

    pub(super) fn new_mount_id(&mut self) -> u32 {
        self.last_mount += 1;
        self.last_mount
    }

    pub(super) fn table(&mut self, place: Place) -> Option<&mut Vec<Mount>> {
        match place {
            Place::Node(node) => self.nodes.get_mut(&node),
            _ => self.container_mut(place).map(|it| &mut it.mounts),
        }
    }

    /// Returns what a user has mounted in the directory of a pod on its node.
    pub(crate) fn host_mounts(&self, world: &World, id: PodId) -> Vec<&Mount> {
        let node = world.pod(id).and_then(|it| self.nodes.get(&it.node_id()?));
        let Some((sandbox, mounts)) = self.sandboxes.get(&id).zip(node) else {
            return Vec::new();
        };
        let is_inside =
            |it: &&Mount| it.is_dynamic() && is_within(&it.target, &pod_directory(&sandbox.pod));
        mounts.iter().filter(is_inside).collect()
    }

    /// Returns the PV of each of the [`Runtime::host_mounts`], and whether a container sees it.
    pub(crate) fn late_bound_volumes(&self, world: &World, id: PodId) -> Vec<(VolumeId, bool)> {
        let count = self.sandboxes.get(&id).map_or(0, |it| it.containers.len());
        let is_visible = |mount: &Mount| {
            let places = (0..count).map(|index| Place::Container(id, index));
            let running =
                places.filter(|it| self.container(*it).is_some_and(|it| it.process().is_some()));
            let mut mounts = running.flat_map(|it| self.mounts(world, it));
            mounts.any(|it| it.disk == mount.disk)
        };
        let volume = |mount: &Mount| {
            let source = Source::Disk(mount.disk.clone());
            let (id, _) = self.sources.iter().find(|it| *it.1 == source)?;
            Some((*id, is_visible(mount)))
        };
        self.host_mounts(world, id)
            .into_iter()
            .filter_map(volume)
            .collect()
    }

    /// Removes the directory of a pod as the kubelet's `os.RemoveAll` does, which descends into
    /// every mount, and fails only at the mount point.
    pub(super) fn remove_through_mounts(&mut self, world: &World, id: PodId, pod: &Object) {
        let Some(node) = world.pod(id).and_then(|it| it.node_id()) else {
            return;
        };
        let count_files = |this: &Runtime| -> usize {
            let mounts = this.host_mounts(world, id).into_iter();
            let roots = mounts.filter_map(|it| this.disks.get(&it.disk)?.get(&it.source));
            roots.map(|it| it.files().len()).sum()
        };
        let before = count_files(self);
        self.with_files(world, Place::Node(node), &Environment::default(), |files| {
            for entry in files.walk(&pod_directory(pod)).into_iter().rev() {
                // It goes on after an error.
                let _ = files.remove(&entry.path);
            }
        });
        if count_files(self) < before {
            let pod = &pod.key;
            let note = localized!(
                "kubelet が {pod} の emptyDir を削除し、その中にマウントされたままのボリュームのファイルも消した。実際のクラスターでは何も表示されない。",
                "The kubelet has emptied the emptyDir of {pod}, and with it the volume that is still mounted there. A real cluster does not tell you."
            );
            self.notes.push(note);
        }
    }
}
