//! Applies events to the state. Nothing here can fail, because the command has been accepted.

use super::world::World;
use crate::names::{Name, NodeId};
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{
    Agent, Claim, ContainerState, Cwd, EmptyDirRemoval, Mount, MountPoint, Node, NodeHealth, Pod,
    Sandbox, SandboxOwner, SandboxPhase, Volume, VolumePhase, WipeExtent,
};
use crate::sandbox::api::rule::Rule;
use crate::sandbox::api::spec::{
    ClaimId, FileOwner, MountTarget, PodId, ReadyLocation, SandboxId, TamperAction, VolumeId,
    VolumeSpec,
};
use alloc::string::String;
use alloc::vec::Vec;

impl World {
    #[allow(clippy::too_many_lines, reason = "one match arm per event")]
    pub(crate) fn evolve(&mut self, event: &Event) {
        match event {
            Event::GuardBypassChanged { guard, bypass } => self.set_guard_bypassed(*guard, *bypass),
            Event::PoolMemberCreated { .. } => {
                let prefix = String::from(self.pool.name.as_str()) + "-";
                let name = Name::numbered(&prefix, self.sandboxes.len() + 1);
                self.add_sandbox(name, SandboxOwner::Pool);
            }
            Event::SandboxDeleted { sandbox } => {
                self.sandbox_mut(*sandbox).phase = SandboxPhase::Deleted;
            }
            Event::ClaimCreated { spec, .. } => {
                self.claims.push(Claim {
                    spec: spec.clone(),
                    finalizer: spec.finalizer,
                    deletion: None,
                    removed: false,
                    expired: false,
                    picked: None,
                    sandbox: None,
                    volume: None,
                });
            }
            Event::SandboxPicked { claim, sandbox } => {
                let claim = self.claim_mut(*claim);
                claim.picked = Some(*sandbox);
                claim.sandbox = None;
            }
            Event::SandboxAdopted { claim, sandbox } => {
                let adopted = self.sandbox_mut(*sandbox);
                adopted.owner = SandboxOwner::Claim(*claim);
                adopted.warm = Some(true);
                let claim = self.claim_mut(*claim);
                claim.picked = None;
                claim.sandbox = Some(*sandbox);
            }
            Event::AdoptionConflict { claim, .. } => self.claim_mut(*claim).picked = None,
            Event::ColdStarted { claim, sandbox } => {
                let name = self.claims[claim.index()].spec.name.clone();
                self.add_sandbox(name, SandboxOwner::Claim(*claim));
                self.sandbox_mut(*sandbox).warm = Some(false);
                self.claim_mut(*claim).sandbox = Some(*sandbox);
            }
            Event::ClaimTerminating { claim, cascade } => {
                self.claim_mut(*claim).deletion = Some(*cascade)
            }
            Event::ClaimFinalizerRemoved { claim } => self.claim_mut(*claim).finalizer = false,
            Event::ClaimDeleted { claim } => self.claim_mut(*claim).removed = true,
            Event::ClaimExpired { claim } => self.claim_mut(*claim).expired = true,
            Event::VolumeRequested { spec, .. } => {
                self.add_volume(spec.clone());
            }
            Event::VolumeBound { volume } => self.volume_mut(*volume).phase = VolumePhase::Bound,
            Event::VolumeSelected { claim, volume } => {
                self.claim_mut(*claim).volume = Some(*volume)
            }
            Event::VolumeDeleted { volume, mounted } => {
                let volume = self.volume_mut(*volume);
                volume.phase = VolumePhase::Deleted;
                volume.deleted_while_mounted = *mounted;
                volume.clear_files();
            }
            Event::PodCreated { pod, sandbox } => {
                self.sandbox_mut(*sandbox).pod = Some(*pod);
                self.pods.push(Pod::new(*sandbox));
            }
            Event::PodScheduled { pod, node } => {
                let pod = self.pod_mut(*pod);
                pod.node = Some(*node);
                pod.containers = ContainerState::Starting;
            }
            Event::PodRunning { pod } => self.pod_mut(*pod).containers = ContainerState::Running,
            Event::PodFinalizerAdded { pod } => self.pod_mut(*pod).finalizer = true,
            Event::PodFinalizerRemoved { pod } => self.pod_mut(*pod).finalizer = false,
            Event::PodTerminating { pod } => self.pod_mut(*pod).terminating = true,
            Event::PodFailed { pod } => {
                let pod = self.pod_mut(*pod);
                pod.failed = true;
                pod.stop();
            }
            Event::ContainerRestarted { pod, private_mount } => {
                let pod = self.pod_mut(*pod);
                pod.agent = Agent::Waiting;
                pod.unmounted_inside = false;
                pod.blocked_write = None;
                pod.private_mount = *private_mount;
            }
            Event::ContainersStopped { pod } => self.pod_mut(*pod).stop(),
            Event::PodDeleted { pod } => self.pod_mut(*pod).removed = true,
            Event::Mounted { pod, mount } => {
                let pod = self.pod_mut(*pod);
                pod.mounts.push(*mount);
                if pod.mount_point == MountPoint::Absent
                    && mount.location == MountTarget::Subdirectory
                {
                    pod.mount_point = MountPoint::RootOwned;
                }
            }
            Event::Chowned { volume, .. } => {
                self.volume_mut(*volume).files_owner = FileOwner::Agent
            }
            Event::ReadySignaled {
                pod,
                location,
                on_volume,
            } => {
                let pod = self.pod_mut(*pod);
                pod.signaled = true;
                pod.signaled_remotely = *location == ReadyLocation::Server;
                pod.has_ready_file |= *location == ReadyLocation::Directory && on_volume.is_none();
                if let Some(volume) = on_volume {
                    self.volume_mut(*volume).has_ready_file = true;
                }
            }
            Event::AgentStarted { pod, cwd, .. } => self.pod_mut(*pod).agent = Agent::Working(*cwd),
            Event::AgentExited { pod } => {
                let pod = self.pod_mut(*pod);
                pod.agent = Agent::Exited;
                pod.signaled = false;
                pod.blocked_write = None;
            }
            Event::Unmounted { pod, .. } => {
                let pod = self.pod_mut(*pod);
                pod.signaled = false;
                pod.mounts.pop();
            }
            Event::WroteToVolume { pod, volume } => {
                self.pod_mut(*pod).blocked_write = None;
                let written_by = &mut self.volume_mut(*volume).written_by;
                if let Err(index) = written_by.binary_search(pod) {
                    written_by.insert(index, *pod);
                }
            }
            Event::WroteLocally { pod } => {
                let pod = self.pod_mut(*pod);
                // A write to the emptyDir counts as misplaced work only if the agent had been
                // signaled that its volume was ready.
                pod.has_local_work |= pod.signaled;
            }
            Event::WriteBlocked { pod, write } => self.pod_mut(*pod).blocked_write = Some(*write),
            Event::WriteFailed { pod, .. } => self.pod_mut(*pod).blocked_write = None,
            Event::FilesRemoved { pod, volume } => {
                self.pod_mut(*pod).blocked_write = None;
                self.volume_mut(*volume).clear_files();
            }
            Event::Tampered { pod, action } => {
                self.pod_mut(*pod).mount_point = match action {
                    TamperAction::Symlink => MountPoint::Symlink,
                    TamperAction::OwnDirectory => MountPoint::AgentOwned,
                    TamperAction::Remove => MountPoint::Absent,
                };
            }
            Event::MountLost { pod, .. } => {
                let pod = self.pod_mut(*pod);
                pod.mounts
                    .retain(|mount| mount.location != MountTarget::Subdirectory);
            }
            Event::UnmountedInside { pod } => {
                let pod = self.pod_mut(*pod);
                // If the agent has a private copy, only that copy is removed.
                pod.unmounted_inside = pod.private_mount.is_none();
                pod.private_mount = None;
            }
            Event::Suspended { sandbox } => {
                self.sandbox_mut(*sandbox).phase = SandboxPhase::Suspended
            }
            Event::SandboxExpired { sandbox } => {
                self.sandbox_mut(*sandbox).phase = SandboxPhase::Expired
            }
            Event::EmptyDirRemovalStarted { pod, volume } => {
                let pod = self.pod_mut(*pod);
                // `volume` is set only if the removal descends into a mount.
                let mount = volume.and(pod.top_mount_in_empty_dir());
                pod.removal = EmptyDirRemoval::InProgress(mount);
            }
            Event::VolumeWiped { volume, .. } => {
                let volume = self.volume_mut(*volume);
                volume.wiped = WipeExtent::Full;
                volume.clear_files();
            }
            Event::VolumePartlyWiped { volume, .. } => {
                self.volume_mut(*volume).wiped = WipeExtent::Partial
            }
            Event::EmptyDirRemovalStuck { pod } => {
                let pod = self.pod_mut(*pod);
                pod.removal = EmptyDirRemoval::Stuck;
                pod.has_ready_file = false;
            }
            Event::EmptyDirRemoved { pod, work_lost } => {
                self.pod_mut(*pod).finish_removal(*work_lost);
            }
            Event::NodePoweredOff { node } => self.node_mut(*node).health = NodeHealth::PoweredOff,
            Event::NodeDisconnected { node } => {
                self.node_mut(*node).health = NodeHealth::Partitioned
            }
            Event::NodeRestored { node } => self.apply_node_restored(*node),
            Event::NodeFenced { node } => self.apply_node_fenced(*node),
            Event::NodeCordoned { node } => self.node_mut(*node).cordoned = true,
            Event::StorageFailed => self.storage.up = false,
            Event::StorageRecovered => self.storage.up = true,
            Event::GuardBypassed { .. }
            | Event::NothingToDo
            | Event::AlreadyMounted { .. }
            | Event::ChownDenied { .. }
            | Event::NothingMounted { .. }
            | Event::VolumeNotWiped { .. } => {}
        }
    }

    pub(crate) fn set_guard_bypassed(&mut self, guard: Rule, bypass: bool) {
        let bit = 1 << (guard as u64);
        self.bypassed_guards = if bypass {
            self.bypassed_guards | bit
        } else {
            self.bypassed_guards & !bit
        };
    }

    fn add_sandbox(&mut self, name: Name, owner: SandboxOwner) {
        self.sandboxes.push(Sandbox {
            name,
            owner,
            warm: None,
            phase: SandboxPhase::Running,
            template: self.template,
            pod: None,
        });
    }

    fn add_volume(&mut self, spec: VolumeSpec) {
        self.volumes.push(Volume {
            files_owner: spec.owner,
            initial_files: spec.files,
            spec,
            phase: VolumePhase::Pending,
            written_by: Vec::new(),
            has_ready_file: false,
            wiped: WipeExtent::None,
            deleted_while_mounted: false,
        });
    }

    /// Restores a node. After a power loss, its mounts are gone and its containers restart.
    fn apply_node_restored(&mut self, id: NodeId) {
        let node = self.node_mut(id);
        let was_powered_off = node.health == NodeHealth::PoweredOff;
        node.health = NodeHealth::Up;
        node.cordoned = false;
        if !was_powered_off {
            return;
        }
        for pod in self.pods.iter_mut().filter(|pod| pod.node == Some(id)) {
            pod.clear_mounts();
            if pod.containers == ContainerState::Running {
                pod.agent = Agent::Waiting;
            }
        }
    }

    /// Fences a node. Its pods have certainly stopped, and their mounts and emptyDirs are gone.
    fn apply_node_fenced(&mut self, id: NodeId) {
        let node = self.node_mut(id);
        node.health = NodeHealth::PoweredOff;
        node.cordoned = true;
        for pod in self.pods.iter_mut().filter(|pod| pod.node == Some(id)) {
            pod.clear_mounts();
            pod.stop();
            pod.terminating = true;
            pod.finish_removal(pod.work_lost || pod.has_local_work);
        }
    }

    fn claim_mut(&mut self, id: ClaimId) -> &mut Claim {
        &mut self.claims[id.index()]
    }

    fn sandbox_mut(&mut self, id: SandboxId) -> &mut Sandbox {
        &mut self.sandboxes[id.index()]
    }

    fn pod_mut(&mut self, id: PodId) -> &mut Pod {
        &mut self.pods[id.index()]
    }

    fn volume_mut(&mut self, id: VolumeId) -> &mut Volume {
        &mut self.volumes[id.index()]
    }

    fn node_mut(&mut self, id: NodeId) -> &mut Node {
        &mut self.nodes[id.index()]
    }
}

impl Volume {
    fn clear_files(&mut self) {
        self.initial_files = 0;
        self.written_by.clear();
        self.has_ready_file = false;
    }
}

impl Pod {
    fn new(sandbox: SandboxId) -> Pod {
        Pod {
            sandbox,
            node: None,
            containers: ContainerState::Unscheduled,
            failed: false,
            terminating: false,
            finalizer: false,
            removed: false,
            mount_point: MountPoint::Absent,
            mounts: Vec::new(),
            private_mount: None,
            unmounted_inside: false,
            has_ready_file: false,
            signaled: false,
            signaled_remotely: false,
            agent: Agent::Waiting,
            blocked_write: None,
            has_local_work: false,
            removal: EmptyDirRemoval::NotStarted,
            work_lost: false,
        }
    }

    fn stop(&mut self) {
        self.containers = ContainerState::Stopped;
        self.agent = Agent::Exited;
        self.reset_container_state();
    }

    fn finish_removal(&mut self, work_lost: bool) {
        self.removal = EmptyDirRemoval::Done;
        self.mount_point = MountPoint::Absent;
        self.has_ready_file = false;
        self.has_local_work = false;
        self.work_lost = work_lost;
    }

    fn clear_mounts(&mut self) {
        self.mounts.clear();
        self.reset_container_state();
    }

    /// Resets the state that does not outlive the pod's containers.
    fn reset_container_state(&mut self) {
        self.private_mount = None;
        self.unmounted_inside = false;
        self.blocked_write = None;
        self.signaled = false;
    }

    /// Returns `true` if the agent's working directory is in this volume.
    #[must_use]
    pub fn works_in(&self, volume: VolumeId) -> bool {
        matches!(self.agent, Agent::Working(Cwd::Volume { volume: id, .. }) if id == volume)
    }

    /// Returns the topmost mount inside the emptyDir, which a removal would descend into.
    pub(crate) fn top_mount_in_empty_dir(&self) -> Option<Mount> {
        self.mounts
            .iter()
            .rev()
            .find(|mount| mount.location != MountTarget::HostPath)
            .copied()
    }

    /// Returns the topmost mount at this location.
    pub(crate) fn top_mount_at(&self, location: MountTarget) -> Option<Mount> {
        self.mounts
            .iter()
            .rev()
            .find(|mount| mount.location == location)
            .copied()
    }
}
