//! Handles the lifecycle commands: suspending, expiring or deleting a sandbox, expiring a claim,
//! deleting a pod, and draining a node.

use super::decide::{CheckResult, Events};
use crate::names::NodeId;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{ContainerState, NodeHealth, SandboxPhase};
use crate::sandbox::api::rule::{ObjectRefs, Rule};
use crate::sandbox::api::spec::{Cascade, ClaimId, PodId, SandboxId, ShutdownPolicy};
use crate::sandbox::state::world::World;

impl World {
    /// Checks that no volume is mounted for the sandbox's pod. When a pod terminates, the kubelet
    /// removes its emptyDir recursively, which also deletes the files of a volume mounted in it.
    fn require_unmounted(&self, sandbox: SandboxId, events: &mut Events) -> CheckResult {
        let mounted_pod = self
            .sandbox(sandbox)
            .pod
            .filter(|&pod| self.has_mounts(pod));
        let refs = ObjectRefs {
            pod: mounted_pod,
            ..ObjectRefs::for_sandbox(sandbox)
        };
        self.check_guard(Rule::UnmountFirst, mounted_pod.is_some(), refs, events)
    }

    pub(super) fn suspend(&self, id: SandboxId, events: &mut Events) -> CheckResult {
        let phase = self.require_sandbox(id)?.phase;
        if matches!(phase, SandboxPhase::Suspended | SandboxPhase::Expired) {
            events.emit(Event::NothingToDo);
            return Ok(());
        }
        self.require_unmounted(id, events)?;
        events.emit(Event::Suspended { sandbox: id });
        self.emit_pod_deletion(id, events);
        Ok(())
    }

    pub(super) fn expire_sandbox(&self, id: SandboxId, events: &mut Events) -> CheckResult {
        if self.require_sandbox(id)?.phase == SandboxPhase::Expired {
            events.emit(Event::NothingToDo);
            return Ok(());
        }
        self.require_unmounted(id, events)?;
        events.emit(Event::SandboxExpired { sandbox: id });
        self.emit_pod_deletion(id, events);
        Ok(())
    }

    pub(super) fn delete_sandbox(&self, id: SandboxId, events: &mut Events) -> CheckResult {
        self.require_sandbox(id)?;
        self.require_unmounted(id, events)?;
        self.emit_sandbox_deletion(id, events);
        Ok(())
    }

    /// Deletes a sandbox, along with its pod.
    pub(super) fn emit_sandbox_deletion(&self, id: SandboxId, events: &mut Events) {
        events.emit(Event::SandboxDeleted { sandbox: id });
        self.emit_pod_deletion(id, events);
    }

    fn emit_pod_deletion(&self, id: SandboxId, events: &mut Events) {
        if let Some(pod) = self.sandbox(id).pod
            && !self.pod(pod).removed
            && !self.pod(pod).terminating
        {
            events.emit(Event::PodTerminating { pod });
        }
    }

    pub(super) fn expire_claim(&self, id: ClaimId, events: &mut Events) -> CheckResult {
        let claim = self.require_claim(id)?;
        if claim.expired || claim.deletion.is_some() {
            events.emit(Event::NothingToDo);
            return Ok(());
        }
        let mounted_pod = self.pod_of(id).filter(|&pod| self.has_mounts(pod));
        // The `Delete` policy does not terminate the pod yet: it deletes the claim in the
        // background, so the sandbox remains for as long as the claim has its finalizer.
        let harmful = mounted_pod.is_some() && claim.spec.shutdown != ShutdownPolicy::Delete;
        let refs = ObjectRefs {
            pod: mounted_pod,
            ..ObjectRefs::for_claim(id)
        };
        self.check_guard(Rule::UnmountFirst, harmful, refs, events)?;

        events.emit(Event::ClaimExpired { claim: id });
        match claim.spec.shutdown {
            ShutdownPolicy::Retain => {
                if let Some(sandbox) = claim.sandbox
                    && self.sandbox(sandbox).phase != SandboxPhase::Deleted
                {
                    self.emit_sandbox_deletion(sandbox, events);
                }
            }
            ShutdownPolicy::Delete => {
                self.emit_claim_deletion(id, claim, Cascade::Background, events)
            }
            ShutdownPolicy::DeleteForeground => {
                self.emit_claim_deletion(id, claim, Cascade::Foreground, events)
            }
        }
        Ok(())
    }

    pub(super) fn delete_pod(&self, id: PodId, force: bool, events: &mut Events) -> CheckResult {
        let pod = self.require_pod(id)?;
        let unreachable = self.node_health(pod) != NodeHealth::Up;
        let refs = ObjectRefs::for_pod(id).with_node(pod.node);
        if unreachable {
            // Force-deleting the pod does not stop its containers, which may still be writing.
            let running = pod.containers != ContainerState::Stopped;
            self.check_guard(Rule::NodeNotFenced, force && running, refs, events)?;
        } else {
            self.check_guard(Rule::UnmountFirst, self.has_mounts(id), refs, events)?;
        }
        if !pod.terminating {
            events.emit(Event::PodTerminating { pod: id });
        }
        if force && !pod.finalizer {
            events.emit(Event::PodDeleted { pod: id });
        }
        if events.0.is_empty() {
            events.emit(Event::NothingToDo);
        }
        Ok(())
    }

    pub(super) fn drain(&self, id: NodeId, events: &mut Events) -> CheckResult {
        self.require_node(id)?;
        let needs_eviction = |&pod: &PodId| {
            let pod = self.pod(pod);
            pod.node == Some(id) && !pod.removed && !pod.terminating
        };
        let mounted_pod = self
            .pod_ids()
            .filter(needs_eviction)
            .find(|&pod| self.has_mounts(pod));
        let refs = ObjectRefs {
            pod: mounted_pod,
            ..ObjectRefs::for_node(id)
        };
        self.check_guard(Rule::UnmountFirst, mounted_pod.is_some(), refs, events)?;
        events.emit(Event::NodeCordoned { node: id });
        for pod in self.pod_ids().filter(needs_eviction) {
            events.emit(Event::PodTerminating { pod });
        }
        Ok(())
    }
}
