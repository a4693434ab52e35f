//! The orchestrator's commands, which set up and tear down a session's claim, volume and mount.
//!
//! A "claim" here is a SandboxClaim, not a PVC. At the orchestrator's request, a daemon on the node
//! mounts the volume into the emptyDir of a running pod. It then writes the file `.ready`, which
//! signals the agent in that pod to start. A guard is a safety check that the user can bypass to
//! see what it prevents.

use super::decide::{CheckResult, Events, reject};
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{
    Agent, Claim, ContainerState, EmptyDirRemoval, Mount, MountPoint, NodeHealth, Pod,
    SandboxOwner, SandboxPhase, VolumePhase,
};
use crate::sandbox::api::rule::{ObjectRefs, Rule};
use crate::sandbox::api::spec::{
    Cascade, ClaimId, ClaimSpec, FileOwner, MountMethod, MountMode, MountTarget, PodId,
    ReadyLocation, VolumeId, VolumeSpec,
};
use crate::sandbox::state::world::World;

impl World {
    pub(super) fn create_claim(&self, spec: &ClaimSpec, events: &mut Events) -> CheckResult {
        if let Some(claim) = self.claim_named(&spec.name) {
            return reject(Rule::ClaimExists, ObjectRefs::for_claim(claim));
        }
        let refs = ObjectRefs {
            name: Some(spec.name.clone()),
            ..ObjectRefs::default()
        };
        self.check_guard(Rule::ClaimFinalizer, !spec.finalizer, refs, events)?;
        let claim = ClaimId(self.claims.len() as u32);
        events.emit(Event::ClaimCreated {
            claim,
            spec: spec.clone(),
        });
        Ok(())
    }

    pub(super) fn create_volume(&self, spec: &VolumeSpec, events: &mut Events) -> CheckResult {
        if let Some(volume) = self.volume_named(&spec.name) {
            return reject(Rule::VolumeExists, ObjectRefs::for_volume(volume));
        }
        let volume = VolumeId(self.volumes.len() as u32);
        events.emit(Event::VolumeRequested {
            volume,
            spec: spec.clone(),
        });
        Ok(())
    }

    pub(super) fn select_volume(
        &self,
        claim: ClaimId,
        volume: VolumeId,
        events: &mut Events,
    ) -> CheckResult {
        let object = self.require_claim(claim)?;
        self.require_volume(volume)?;
        let unchanged = object.volume == Some(volume);
        events.emit(if unchanged {
            Event::NothingToDo
        } else {
            Event::VolumeSelected { claim, volume }
        });
        Ok(())
    }

    pub(super) fn add_finalizer(&self, pod: PodId, events: &mut Events) -> CheckResult {
        let object = self.require_pod(pod)?;
        if object.finalizer {
            events.emit(Event::NothingToDo);
            return Ok(());
        }
        if object.terminating {
            return reject(Rule::PodTerminating, ObjectRefs::for_pod(pod));
        }
        events.emit(Event::PodFinalizerAdded { pod });
        Ok(())
    }

    pub(super) fn bind_mount(
        &self,
        id: PodId,
        volume: VolumeId,
        mode: MountMode,
        target: MountTarget,
        events: &mut Events,
    ) -> CheckResult {
        if self.require_pod(id)?.removal == EmptyDirRemoval::Done {
            // The simulated daemon requires the pod's directory to exist. The daemon in the GKE
            // late binding guide differs: it runs `mkdir -p`, which would recreate the directory.
            return reject(Rule::UnknownPod, ObjectRefs::for_pod(id));
        }
        let object = self.require_volume(volume)?;
        let refs = ObjectRefs::for_pod(id).with_volume(volume);
        if object.phase == VolumePhase::Pending {
            return reject(Rule::PvcNotBound, refs);
        }
        let pod = self.require_daemon(id)?;
        if !self.storage.up {
            return reject(Rule::StorageUnreachable, refs);
        }
        self.check_mount_guards(id, volume, mode, target, events)?;

        let is_symlink =
            target == MountTarget::Subdirectory && pod.mount_point == MountPoint::Symlink;
        let location = if is_symlink {
            MountTarget::HostPath
        } else {
            target
        };
        let mount = Mount {
            volume,
            mode,
            location,
        };
        let already_mounted = pod
            .mounts
            .iter()
            .any(|other| other.volume == volume && other.location == location);
        if already_mounted && self.storage.mount_method == MountMethod::Nfs {
            events.emit(Event::AlreadyMounted { pod: id, volume });
        } else {
            events.emit(Event::Mounted { pod: id, mount });
        }

        // A read-only session does not need to own the files. Once changed, the ownership is
        // permanent.
        if mode.is_writable() && object.files_owner == FileOwner::Root {
            let files = object.files();
            events.emit(if self.storage.root_squash {
                Event::ChownDenied { pod: id, volume }
            } else {
                Event::Chowned { volume, files }
            });
        }
        Ok(())
    }

    /// Checks the guards of a mount request, in order of precedence.
    fn check_mount_guards(
        &self,
        id: PodId,
        volume: VolumeId,
        mode: MountMode,
        target: MountTarget,
        events: &mut Events,
    ) -> CheckResult {
        let pod = self.pod(id);
        let refs = || ObjectRefs::for_pod(id).with_volume(volume);

        if let Some(claim) = self.claim_of(id) {
            let unprotected = !self.claims[claim.index()].finalizer;
            let refs = ObjectRefs {
                claim: Some(claim),
                ..refs()
            };
            self.check_guard(Rule::ClaimFinalizer, unprotected, refs, events)?;
        }

        let foreign = !self.is_selected_volume(pod, volume);
        self.check_guard(Rule::MountBeforeOwnership, foreign, refs(), events)?;

        let unprotected = !pod.finalizer || self.is_shutting_down(pod);
        self.check_guard(Rule::PodUnprotected, unprotected, refs(), events)?;

        let on_root = target == MountTarget::Root;
        self.check_guard(Rule::MountOnRoot, on_root, refs(), events)?;

        let tampered = matches!(
            pod.mount_point,
            MountPoint::Symlink | MountPoint::AgentOwned
        );
        let outside_empty_dir = target == MountTarget::HostPath
            || (target == MountTarget::Subdirectory && tampered && pod.mounts.is_empty());
        self.check_guard(Rule::MountPointOutside, outside_empty_dir, refs(), events)?;

        let incompatible = !self.has_compatible_template(pod);
        self.check_guard(Rule::IncompatibleTemplate, incompatible, refs(), events)?;

        // Unmounting does not remove `.ready`. If the pod were reused, the leftover file would
        // start the agent before the new volume is mounted.
        let already_used = !pod.mounts.is_empty() || pod.has_ready_file;
        self.check_guard(Rule::AlreadyMounted, already_used, refs(), events)?;

        let other_pod = self.conflicting_pod(id, volume, mode);
        let refs = ObjectRefs {
            other_pod,
            ..refs()
        };
        self.check_guard(Rule::VolumeHasLiveWriter, other_pod.is_some(), refs, events)
    }

    /// Returns `true` if the pod's sandbox belongs to a claim for which `volume` was selected.
    fn is_selected_volume(&self, pod: &Pod, volume: VolumeId) -> bool {
        match self.sandbox(pod.sandbox).owner {
            SandboxOwner::Claim(claim) => self.claims[claim.index()].volume == Some(volume),
            SandboxOwner::Pool => false,
        }
    }

    /// Returns `true` if the pod is terminating, has failed or has stopped, if its sandbox is not
    /// running, or if its claim has expired or been marked for deletion.
    fn is_shutting_down(&self, pod: &Pod) -> bool {
        let sandbox = self.sandbox(pod.sandbox);
        let owner_terminating = match sandbox.owner {
            SandboxOwner::Claim(claim) => {
                let claim = &self.claims[claim.index()];
                claim.removed || claim.expired || claim.deletion.is_some()
            }
            SandboxOwner::Pool => false,
        };
        let stopped = pod.failed || pod.containers == ContainerState::Stopped;
        owner_terminating || stopped || pod.terminating || sandbox.phase != SandboxPhase::Running
    }

    /// Returns `true` if a new mount on the node would reach the pod's containers, and they could
    /// not unmount it.
    pub(super) fn has_compatible_template(&self, pod: &Pod) -> bool {
        let template = &self.sandbox(pod.sandbox).template;
        self.propagates_mounts(pod) && template.shares_empty_dir() && !template.privileged
    }

    /// Returns another pod that is known to have a conflicting mount of the volume, according to
    /// each node's last known mount table. A lazily unmounted volume or a container's private copy
    /// does not appear there, which is why writers must be stopped before unmounting.
    fn conflicting_pod(&self, id: PodId, volume: VolumeId, mode: MountMode) -> Option<PodId> {
        self.pod_ids().find(|&other| {
            let pod = self.pod(other);
            let conflicts =
                |mount: &Mount| mount.volume == volume && !mount.mode.is_compatible_with(mode);
            other != id && !pod.removed && pod.mounts.iter().any(conflicts)
        })
    }

    pub(super) fn signal_ready(
        &self,
        id: PodId,
        location: ReadyLocation,
        events: &mut Events,
    ) -> CheckResult {
        let pod = self.require_daemon(id)?;
        let top = pod.mounts.last();
        let refs = ObjectRefs {
            volume: top.map(|mount| mount.volume),
            ..ObjectRefs::for_pod(id)
        };
        let usable = top.is_some_and(|mount| {
            !mount.mode.is_writable() || self.volume(mount.volume).files_owner == FileOwner::Agent
        });
        self.check_guard(Rule::SignalBeforeMount, !usable, refs.clone(), events)?;
        let is_local = location == ReadyLocation::Directory;
        self.check_guard(Rule::ReadyOnVolume, !is_local, refs, events)?;

        // With a mount over the emptyDir, even a local file ends up on the volume.
        let root_mount = pod.top_mount_at(MountTarget::Root);
        let subdirectory_mount = pod.top_mount_at(MountTarget::Subdirectory);
        let on_volume = match location {
            ReadyLocation::Volume | ReadyLocation::Server => subdirectory_mount.or(root_mount),
            ReadyLocation::Directory => root_mount,
        };
        events.emit(Event::ReadySignaled {
            pod: id,
            location,
            on_volume: on_volume.map(|mount| mount.volume),
        });
        Ok(())
    }

    pub(super) fn stop_agent(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.require_reachable_pod(id)?;
        // If `.ready` was written after the agent exited, emit the event again to reset `signaled`.
        let unchanged = pod.agent == Agent::Exited && !pod.signaled;
        events.emit(if unchanged {
            Event::NothingToDo
        } else {
            Event::AgentExited { pod: id }
        });
        Ok(())
    }

    pub(super) fn unmount(&self, id: PodId, lazy: bool, events: &mut Events) -> CheckResult {
        let pod = self.require_daemon(id)?;
        let Some(top) = pod.mounts.last() else {
            events.emit(Event::NothingMounted { pod: id });
            return Ok(());
        };
        let volume = top.volume;
        let refs = || ObjectRefs::for_pod(id).with_volume(volume);
        let busy = self.is_mount_busy(pod);
        if busy && !self.storage.up && !lazy {
            return reject(Rule::StorageUnreachable, refs());
        }
        // An agent that is still waiting could start after the volume is gone.
        let agent_active = self.is_running(pod) && pod.agent != Agent::Exited;
        let has_writers = agent_active || pod.private_mount.is_some();
        self.check_guard(Rule::StopWritersFirst, has_writers, refs(), events)?;
        if busy && !lazy {
            return reject(Rule::Busy, refs());
        }

        let remaining = pod.mounts.len() as u32 - 1;
        let still_in_use =
            pod.works_in(volume) || pod.private_mount.is_some_and(|copy| copy.volume == volume);
        events.emit(Event::Unmounted {
            pod: id,
            volume,
            remaining,
            still_in_use,
        });
        Ok(())
    }

    pub(super) fn delete_claim(
        &self,
        id: ClaimId,
        cascade: Cascade,
        events: &mut Events,
    ) -> CheckResult {
        let claim = self.require_claim(id)?;
        // Only a foreground deletion is guarded, because it deletes the sandbox and its pod without
        // waiting for the claim's finalizer to be removed.
        let mounted_pod = self
            .pod_of(id)
            .filter(|&pod| cascade == Cascade::Foreground && self.has_mounts(pod));
        let refs = ObjectRefs {
            pod: mounted_pod,
            ..ObjectRefs::for_claim(id)
        };
        self.check_guard(Rule::UnmountFirst, mounted_pod.is_some(), refs, events)?;
        self.emit_claim_deletion(id, claim, cascade, events);
        Ok(())
    }

    /// Marks the claim for deletion, and removes it immediately if nothing blocks that.
    pub(super) fn emit_claim_deletion(
        &self,
        id: ClaimId,
        claim: &Claim,
        cascade: Cascade,
        events: &mut Events,
    ) {
        // A foreground deletion cannot be changed to a background one.
        let cascade = if claim.deletion == Some(Cascade::Foreground) {
            Cascade::Foreground
        } else {
            cascade
        };
        events.emit(Event::ClaimTerminating { claim: id, cascade });
        if cascade == Cascade::Background && !claim.finalizer {
            events.emit(Event::ClaimDeleted { claim: id });
        }
    }

    /// Returns `true` if a volume is known to be mounted for the pod.
    pub(crate) fn has_mounts(&self, pod: PodId) -> bool {
        !self.pod(pod).mounts.is_empty()
    }

    pub(super) fn remove_finalizers(&self, id: ClaimId, events: &mut Events) -> CheckResult {
        let claim = self.require_claim(id)?;
        let pod = self.pod_of(id).filter(|&pod| !self.pod(pod).removed);
        if let Some(pod) = pod {
            self.check_finalizer_removal(pod, events)?;
        }
        let pod_with_finalizer = pod.filter(|&pod| self.pod(pod).finalizer);
        if !claim.finalizer && pod_with_finalizer.is_none() {
            events.emit(Event::NothingToDo);
            return Ok(());
        }
        if claim.finalizer {
            events.emit(Event::ClaimFinalizerRemoved { claim: id });
            if claim.deletion == Some(Cascade::Background) {
                events.emit(Event::ClaimDeleted { claim: id });
            }
        }
        if let Some(pod) = pod_with_finalizer {
            events.emit(Event::PodFinalizerRemoved { pod });
        }
        Ok(())
    }

    pub(super) fn remove_pod_finalizer(&self, id: PodId, events: &mut Events) -> CheckResult {
        self.check_finalizer_removal(id, events)?;
        let has_finalizer = self.pod(id).finalizer;
        events.emit(if has_finalizer {
            Event::PodFinalizerRemoved { pod: id }
        } else {
            Event::NothingToDo
        });
        Ok(())
    }

    /// Rejects the removal of finalizers while the pod has a mount. If its node is unreachable, the
    /// volume cannot be unmounted, so the rejection reports that the node has to be fenced.
    fn check_finalizer_removal(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.pod(id);
        let unreachable = self.node_health(pod) != NodeHealth::Up;
        let guard = if unreachable {
            Rule::NodeNotFenced
        } else {
            Rule::FinalizerBeforeUnmount
        };
        let refs = ObjectRefs {
            volume: pod.mounts.last().map(|mount| mount.volume),
            node: pod.node,
            ..ObjectRefs::for_pod(id)
        };
        self.check_guard(guard, self.has_mounts(id), refs, events)
    }

    pub(super) fn delete_volume(&self, id: VolumeId, events: &mut Events) -> CheckResult {
        self.require_volume(id)?;
        let uses_volume = |&pod: &PodId| {
            let pod = self.pod(pod);
            !pod.removed
                && (pod.mounts.iter().any(|mount| mount.volume == id) || self.can_write(pod, id))
        };
        let other_pod = self.pod_ids().find(uses_volume);
        let refs = ObjectRefs {
            other_pod,
            ..ObjectRefs::for_volume(id)
        };
        self.check_guard(Rule::VolumeInUse, other_pod.is_some(), refs, events)?;
        events.emit(Event::VolumeDeleted {
            volume: id,
            mounted: other_pod.is_some(),
        });
        Ok(())
    }
}
