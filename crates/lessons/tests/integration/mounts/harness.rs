//! Replays the mount experiments in `tests/vectors/mounts.jsonl` on one node, with the model's
//! safety checks ([`Rule::GUARDS`]) disabled.

use tsunagu_model::Model;
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::{
    Command, Event, FileOwner, MountMethod, MountMode, MountPropagation, MountTarget, MountView,
    Pod, PodId, ReadyLocation, Rule, Runtime, TamperAction, Template, VolumeId, VolumeSpec,
    WipeExtent, World, presets,
};

/// A single-node cluster, and the pod that an experiment runs in.
pub(crate) struct Harness {
    pub(crate) world: World,
    pub(crate) pod: PodId,
}

/// The configuration of the node and the NFS export.
#[derive(Clone, Copy)]
pub(crate) struct HostOptions {
    /// Whether the node's mounts have shared propagation.
    pub(crate) shared_mounts: bool,
    pub(crate) root_squash: bool,
}

impl Default for HostOptions {
    fn default() -> HostOptions {
        HostOptions {
            shared_mounts: true,
            root_squash: false,
        }
    }
}

/// Returns the template of a privileged pod that runs with runc instead of gVisor.
pub(crate) fn runc_template(propagation: MountPropagation) -> Template {
    Template {
        runtime: Runtime::Runc,
        propagation,
        privileged: true,
        ..Template::LATE_BINDING
    }
}

impl Harness {
    pub(crate) fn new(template: Template, mount_method: MountMethod) -> Harness {
        Harness::with_options(template, mount_method, HostOptions::default())
    }

    pub(crate) fn with_options(
        template: Template,
        mount_method: MountMethod,
        options: HostOptions,
    ) -> Harness {
        let mut setup = presets::setup();
        setup.template = template;
        setup.storage.mount_method = mount_method;
        setup.storage.root_squash = options.root_squash;
        setup.nodes.truncate(1);
        setup.nodes[0].shared_mounts = options.shared_mounts;

        let mut world = World::new(setup);
        world.run_until_stable();
        for &guard in Rule::GUARDS {
            let bypass = Command::BypassGuard {
                guard,
                bypass: true,
            };
            world.apply(&bypass).unwrap();
        }
        let pod = world.pod_ids().next().unwrap();
        Harness { world, pod }
    }

    /// Returns another pod on the same node.
    pub(crate) fn second_pod(&self) -> PodId {
        self.world.pod_ids().nth(1).unwrap()
    }

    /// Provisions a volume with `files` files in a subdirectory, owned by the agent.
    pub(crate) fn create_volume(&mut self, name: &str, files: u32) -> VolumeId {
        self.create_volume_owned_by(name, files, FileOwner::Agent)
    }

    /// Provisions a volume with `files` files directly in its root, owned by the agent.
    pub(crate) fn create_flat_volume(&mut self, name: &str, files: u32) -> VolumeId {
        self.provision(VolumeSpec {
            files,
            nested: false,
            owner: FileOwner::Agent,
            ..VolumeSpec::new(Name::new(name).unwrap())
        })
    }

    pub(crate) fn create_volume_owned_by(
        &mut self,
        name: &str,
        files: u32,
        owner: FileOwner,
    ) -> VolumeId {
        self.provision(VolumeSpec {
            files,
            nested: true,
            owner,
            ..VolumeSpec::new(Name::new(name).unwrap())
        })
    }

    fn provision(&mut self, spec: VolumeSpec) -> VolumeId {
        self.apply(Command::CreateVolume { spec });
        let volume = self.world.volume_ids().last().unwrap();
        self.apply(Command::BindVolume { volume });
        volume
    }

    pub(crate) fn apply(&mut self, command: Command) -> Vec<Event> {
        self.world
            .apply(&command)
            .unwrap_or_else(|rejection| panic!("{command:?}: {rejection:?}"))
    }

    /// Applies a command and returns `ok`, or the slug of the rule that rejected it.
    pub(crate) fn try_apply(&mut self, command: Command) -> &'static str {
        self.world
            .apply(&command)
            .map_or_else(|rejection| rejection.rule.as_str(), |_| "ok")
    }

    pub(crate) fn bind_mount(&mut self, volume: VolumeId) -> Vec<Event> {
        self.bind_mount_with(volume, MountMode::ReadWrite, MountTarget::Subdirectory)
    }

    pub(crate) fn bind_mount_with(
        &mut self,
        volume: VolumeId,
        mode: MountMode,
        target: MountTarget,
    ) -> Vec<Event> {
        self.apply(Command::BindMount {
            pod: self.pod,
            volume,
            mode,
            target,
        })
    }

    pub(crate) fn bind_mount_in_second_pod(&mut self, volume: VolumeId) {
        self.apply(Command::BindMount {
            pod: self.second_pod(),
            volume,
            mode: MountMode::ReadWrite,
            target: MountTarget::Subdirectory,
        });
    }

    pub(crate) fn umount(&mut self) -> &'static str {
        self.try_apply(Command::Unmount {
            pod: self.pod,
            lazy: false,
        })
    }

    pub(crate) fn umount_lazy(&mut self) -> &'static str {
        self.try_apply(Command::Unmount {
            pod: self.pod,
            lazy: true,
        })
    }

    pub(crate) fn signal_ready(&mut self, location: ReadyLocation) {
        self.apply(Command::SignalReady {
            pod: self.pod,
            location,
        });
    }

    /// Starts the agent (the process in the pod), whether or not a volume is mounted at its mount
    /// point, the `user_data` directory in the emptyDir.
    pub(crate) fn start_agent(&mut self, pod: PodId) {
        self.apply(Command::SignalReady {
            pod,
            location: ReadyLocation::Directory,
        });
        self.apply(Command::WakeAgent { pod });
    }

    pub(crate) fn write(&mut self, pod: PodId) -> &'static str {
        self.try_apply(Command::Write { pod })
    }

    pub(crate) fn tamper(&mut self, action: TamperAction) -> &'static str {
        self.try_apply(Command::Tamper {
            pod: self.pod,
            action,
        })
    }

    /// Deletes the pod, stops its containers and starts removing its emptyDir.
    pub(crate) fn begin_removal(&mut self) {
        let pod = self.pod;
        self.apply(Command::DeletePod { pod, force: false });
        self.apply(Command::StopContainers { pod });
        self.apply(Command::BeginEmptyDirRemoval { pod });
    }

    /// Terminates the pod and returns the result of [`finish_removal`](Harness::finish_removal).
    pub(crate) fn remove_empty_dir(&mut self) -> &'static str {
        self.begin_removal();
        self.finish_removal()
    }

    /// Finishes removing the emptyDir.
    ///
    /// Returns `ok` if the directory was removed. Returns `not-wiped` if the removal failed and
    /// left the volume's files intact. Returns `busy` if it failed on the mount point after
    /// deleting them.
    pub(crate) fn finish_removal(&mut self) -> &'static str {
        let events = self.apply(Command::FinishEmptyDirRemoval { pod: self.pod });
        match &events[..] {
            [.., Event::EmptyDirRemoved { .. }] => "ok",
            [Event::VolumeNotWiped { .. }, ..] => "not-wiped",
            _ => "busy",
        }
    }

    pub(crate) fn pod_state(&self) -> &Pod {
        self.world.pod(self.pod)
    }

    pub(crate) fn mount_count(&self) -> usize {
        self.pod_state().mounts.len()
    }

    pub(crate) fn sees_volume(&self) -> bool {
        self.pod_sees_volume(self.pod)
    }

    pub(crate) fn pod_sees_volume(&self, pod: PodId) -> bool {
        matches!(
            self.world.mount_view(self.world.pod(pod)),
            MountView::Volume(_)
        )
    }

    pub(crate) fn sees_ready_file(&self) -> bool {
        self.world.sees_ready_file(self.pod_state())
    }

    /// Returns how many of the original files remain.
    pub(crate) fn files_left(&self, volume: VolumeId) -> u32 {
        self.world.volume(volume).initial_files
    }

    pub(crate) fn wiped(&self, volume: VolumeId) -> WipeExtent {
        self.world.volume(volume).wiped
    }

    /// Returns `true` if the pod's writes reached the volume.
    pub(crate) fn has_written(&self, pod: PodId, volume: VolumeId) -> bool {
        self.world.volume(volume).written_by.contains(&pod)
    }
}
