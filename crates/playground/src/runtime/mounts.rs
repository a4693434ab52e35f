//! The mounts that a user makes: `mount`, `umount` and `nsenter`, their propagation to containers,
//! and what the kubelet does to those that it finds in the directory of a pod.
//!
//! The `sandbox` simulator's [`Template`] decides what a container sees. Source: the experiments in
//! `tests/vectors/mounts.jsonl`, whose messages are those of util-linux and nfs-utils.

use super::volumes::pod_directory;
use super::{Host, Place, Runtime, Source};
use crate::json::JsonExt;
use crate::limits;
use crate::objects::{PodSpecExt, ResourceExt};
use crate::store::Object;
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{PodId, VolumeId, World};
use tsunagu_model::sandbox::{self, MountPropagation, MountTarget, Template};
use tsunagu_shell::{
    Call, Environment, Errno, Mount, Result, STDERR, Stop, System, normalize, strip_directory,
};

/// The exit code of `mount` and `umount` after a failed system call.
const FAILURE: u8 = 32;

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
fn rebase(path: &str, from: &str, to: &str) -> Option<String> {
    strip_directory(path, from).map(|rest| normalize(&format!("{to}/{rest}")))
}

fn is_within(path: &str, directory: &str) -> bool {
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

    fn new_mount_id(&mut self) -> u32 {
        self.last_mount += 1;
        self.last_mount
    }

    fn table(&mut self, place: Place) -> Option<&mut Vec<Mount>> {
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

/// Prints a message that names its own program, and sets the exit code.
fn fail(call: &mut Call<'_>, status: u8, message: &str) -> Result {
    call.write(STDERR, format!("{message}\n"));
    call.status = status;
    Ok(())
}

impl Host<'_> {
    /// Returns whether a process has `CAP_SYS_ADMIN`.
    fn is_privileged(&self, call: &Call<'_>) -> Result<bool> {
        let context = match (self.place, self.own_pod()) {
            (Place::Container(_, index), Some(pod)) => pod.spec().all_containers().nth(index),
            _ => None,
        };
        let context = context.map(|it| &it["securityContext"]);
        let is_privileged = context.is_none_or(|it| it["privileged"] == true);
        if !is_privileged && context.is_some_and(|it| !it.items("/capabilities/add").is_empty()) {
            return Err(Stop::unsupported(format!(
                "{} with capabilities.add",
                call.name
            )));
        }
        Ok(is_privileged && call.environment.user.uid == 0)
    }

    /// Returns the owner of the table in which a process mounts at a path, and the path there.
    fn destination(&self, call: &Call<'_>, path: &str) -> (Place, String) {
        let place = self.place.namespace(self.world, call.environment);
        let bindings = self
            .runtime
            .container(place)
            .into_iter()
            .flat_map(|it| &it.bindings);
        let mut shared =
            bindings.filter(|it| it.template.propagation == MountPropagation::Bidirectional);
        let on_node = shared.find_map(|it| rebase(path, &it.target, &it.source));
        (place.node(self.world).map(Place::Node).zip(on_node)).unwrap_or((place, path.into()))
    }

    /// Without `hostPID`, PID 1 is the container's own command.
    pub(super) fn nsenter(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("+t:amuinp target=t all=a mount=m uts=u ipc=i net=n pid=p")?;
        if options.value('t') != Some("1") || !(options.has('m') || options.has('a')) {
            return Err(Stop::unsupported("nsenter without -t 1 -m"));
        }
        if !self.is_privileged(call)? {
            return Err(Stop::failed(format!(
                "reassociate to namespace 'ns/mnt' failed: {}",
                Errno::NotPermitted
            )));
        }
        let mut environment = call.environment.clone();
        environment.is_in_host_namespace |=
            self.own_pod().is_some_and(|it| it.spec().uses_host_pid());
        environment.enter("/");
        let arguments = Some(options.operands).filter(|it| !it.is_empty());
        call.run_program(&environment, arguments.unwrap_or(vec!["sh".into()]));
        Ok(())
    }

    /// Makes NFS mounts and bind mounts. Of the options, only `ro` has an effect.
    pub(super) fn mount(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("t:o:rB types=t options=o read-only=r bind=B")?;
        let flags = Vec::from_iter(options.values('o').flat_map(|it| it.split(',')));
        let is_bind = options.has('B') || flags.contains(&"bind");
        let is_nfs = |source: &str| match options.value('t') {
            Some(format) => ["nfs", "nfs4"].contains(&format),
            None => source.contains(':'),
        };
        let (source, target) = match &options.operands[..] {
            [source, target] if (is_bind || is_nfs(source)) && !flags.contains(&"remount") => {
                (source, target)
            }
            _ => {
                return Err(Stop::unsupported(format!(
                    "mount {}",
                    call.arguments.join(" ")
                )));
            }
        };
        if !self.is_privileged(call)? {
            return fail(
                call,
                FAILURE,
                &format!("mount: {target}: permission denied."),
            );
        }
        let files = self.files(call.environment);
        let (point, bound) = (files.bind(target), files.bind(source));
        let is_directory = |path| files.stat(path).map(|it| it.is_directory());
        let (takes_directory, has_directory) = (is_directory(target), is_directory(source));
        let mounted = match (point, takes_directory) {
            (Ok(point), Ok(true)) if !is_bind => self.nfs_mount(source).map(|it| (point, it)),
            (Ok(_), Ok(false)) if !is_bind => Err(format!(
                "mount.nfs: mount point {target} is not a directory"
            )),
            _ if !is_bind => Err(format!("mount.nfs: mount point {target} does not exist")),
            (Ok(point), Ok(is_directory)) => match bound.ok().zip(has_directory.ok()) {
                Some((bound, it)) if it == is_directory => Ok((point, bound)),
                Some(_) => Err(format!("mount: {target}: mount point is not a directory.")),
                None => Err(format!(
                    "mount: {target}: special device {source} does not exist."
                )),
            },
            _ => Err(format!("mount: {target}: mount point does not exist.")),
        };
        let (point, mut mount) = match mounted {
            Ok(mounted) => mounted,
            Err(message) => return fail(call, FAILURE, &message),
        };
        // Unlike a bind mount, an export is not stacked on itself.
        if !is_bind && (&point.disk, &point.source) == (&mount.disk, &mount.source) {
            return Ok(());
        }
        let place;
        (place, mount.target) = self.destination(call, &point.target);
        mount.id = self.runtime.new_mount_id();
        mount.is_read_only |= options.has('r') || flags.contains(&"ro");
        match self
            .runtime
            .table(place)
            .filter(|it| it.len() < limits::MOUNTS)
        {
            Some(table) => table.push(mount),
            None => {
                return fail(
                    call,
                    FAILURE,
                    &format!("mount: {target}: {}.", Errno::NoSpace),
                );
            }
        }
        self.refresh();
        Ok(())
    }

    /// Returns a mount of `SERVER:PATH`, or the message of `mount.nfs`.
    fn nfs_mount(&mut self, address: &str) -> std::result::Result<Mount, String> {
        let reason = match address.split_once(':') {
            None => "remote share not in 'host:dir' format".into(),
            Some(("", _)) => "Failed to resolve server : Name or service not known".into(),
            Some((server, _)) if !self.runtime.has_server(server) => "Connection timed out".into(),
            Some((server, path)) => {
                let now = self.world.now();
                match self
                    .runtime
                    .export(&format!("{server}:"), &normalize(path), now)
                {
                    Ok(mount) => return Ok(mount),
                    Err(reason) => reason,
                }
            }
        };
        Err(format!("mount.nfs: {reason}"))
    }

    pub(super) fn umount(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("fl force=f lazy=l")?;
        let unsupported = || Stop::unsupported(format!("umount {}", call.arguments.join(" ")));
        let [path] = &options.operands[..] else {
            return Err(unsupported());
        };
        if !self.is_privileged(call)? {
            return fail(
                call,
                FAILURE,
                &format!("umount: {path}: must be superuser to unmount."),
            );
        }
        // A mount whose volume is gone cannot be looked at.
        let files = self.files(call.environment);
        let exists = files.stat(path).is_ok();
        let target = files
            .resolve(path, true)
            .unwrap_or_else(|_| call.environment.absolute(path));
        let (place, _) = self.destination(call, &target);
        let (_, visible) = self.storage(call.environment);
        let top = visible
            .iter()
            .rposition(|it| is_within(&target, &it.target));
        let Some(index) = top.filter(|it| visible[*it].target == target) else {
            let reason = if exists {
                "not mounted"
            } else {
                "no mount point specified"
            };
            return fail(call, FAILURE, &format!("umount: {path}: {reason}."));
        };
        let mount = visible[index].clone();
        let below = visible[index..]
            .iter()
            .filter(|it| is_within(&it.target, &target));
        let ids = Vec::from_iter(below.map(|it| it.id));
        let is_own = |table: &mut Vec<Mount>| table.iter().any(|it| it.id == mount.id);
        // The kubelet would not know, and a propagated mount has no entry of its own.
        if ids.contains(&0) || !self.runtime.table(place).is_some_and(is_own) {
            return Err(unsupported());
        }
        let others = self
            .runtime
            .processes
            .values()
            .flat_map(|it| it.group.busy_mounts());
        let busy = Vec::from_iter(others.chain(call.busy_mounts.iter().copied()));
        let is_busy = ids.len() > 1 || busy.contains(&mount.id);
        if is_busy && !options.has('l') {
            return match self.runtime.disks.get(&mount.disk) {
                Some(disk) if disk.format != "nfs4" => {
                    fail(call, FAILURE, &format!("umount: {path}: target is busy."))
                }
                _ => fail(call, 16, &format!("umount.nfs4: {target}: device is busy")),
            };
        }
        if let Some(table) = self.runtime.table(place) {
            table.retain(|it| !ids.contains(&it.id));
        }
        self.refresh();
        Ok(())
    }
}
