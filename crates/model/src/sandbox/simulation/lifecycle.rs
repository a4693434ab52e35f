//! Handles the lifecycle commands: editing the template, suspending, resuming, expiring or deleting
//! a sandbox, expiring a claim, deleting a pod, and draining a node.

use super::decide::{CheckResult, Events, reject};
use crate::names::NodeId;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{ContainerState, NodeHealth, SandboxPhase};
use crate::sandbox::api::rule::{ObjectRefs, Rule};
use crate::sandbox::api::spec::{
    Cascade, ClaimId, MountPropagation, PodId, Runtime, SandboxId, ShutdownPolicy, Template,
};
use crate::sandbox::state::world::World;
use crate::volume::ReclaimPolicy;

impl World {
    pub(super) fn edit_template(&self, template: &Template, events: &mut Events) -> CheckResult {
        if template.runtime == Runtime::Gvisor
            && template.propagation == MountPropagation::Bidirectional
        {
            return reject(Rule::BidirectionalUnsupported, ObjectRefs::default());
        }
        if self.template == *template {
            events.emit(Event::NothingToDo);
        } else {
            events.emit(Event::TemplateEdited {
                template: *template,
                makes_stale: self.template.makes_stale(template),
            });
        }
        Ok(())
    }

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

    pub(super) fn resume(&self, id: SandboxId, events: &mut Events) -> CheckResult {
        let suspended = self.require_sandbox(id)?.phase == SandboxPhase::Suspended;
        events.emit(if suspended {
            Event::Resumed { sandbox: id }
        } else {
            Event::NothingToDo
        });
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

    /// Deletes a sandbox, along with its pod and the volumes that it owns.
    pub(super) fn emit_sandbox_deletion(&self, id: SandboxId, events: &mut Events) {
        events.emit(Event::SandboxDeleted { sandbox: id });
        self.emit_volume_reclaim(id, events);
        self.emit_pod_deletion(id, events);
    }

    /// Deletes or releases the volumes that were created from the sandbox's template, according to
    /// their reclaim policy. A session's volume is not owned by the sandbox and is kept.
    pub(super) fn emit_volume_reclaim(&self, id: SandboxId, events: &mut Events) {
        for (volume_id, volume) in self.volume_ids().zip(&self.volumes) {
            if volume.owner != Some(id) {
                continue;
            }
            events.emit(match volume.spec.reclaim {
                ReclaimPolicy::Delete => Event::VolumeDeleted {
                    volume: volume_id,
                    mounted: false,
                },
                ReclaimPolicy::Retain => Event::VolumeReleased { volume: volume_id },
            });
        }
    }

    pub(super) fn emit_pod_deletion(&self, id: SandboxId, events: &mut Events) {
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
