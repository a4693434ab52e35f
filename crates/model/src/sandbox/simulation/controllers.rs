//! The actions of the controllers, the kubelet and the garbage collector, and when each is due.

use super::decide::{CheckResult, Events, reject};
use crate::place::NodeId;
use crate::sandbox::api::command::Command;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{
    Claim, ContainerState, NodeHealth, Pod, Sandbox, SandboxOwner, SandboxPhase, VolumePhase,
};
use crate::sandbox::api::rule::{ObjectRefs, Rejection, Rule};
use crate::sandbox::api::spec::{Cascade, ClaimId, PodId, SandboxId, UpdateStrategy, VolumeId};
use crate::sandbox::state::world::World;
use crate::volume::VolumeBindingMode;
use alloc::vec::Vec;

impl World {
    /// Runs a controller action if it is due.
    pub(super) fn run_controller_action(
        &self,
        command: &Command,
        events: &mut Events,
    ) -> CheckResult {
        let not_due = |refs| reject(Rule::NotDue, refs);
        match *command {
            Command::BindVolume { volume } => {
                if !self.should_provision(volume) {
                    return not_due(ObjectRefs::for_volume(volume));
                }
                events.emit(Event::VolumeBound { volume });
            }
            Command::PickSandbox { claim, waited } => {
                let object = self.require_claim(claim)?;
                if !self.needs_sandbox(object) {
                    return not_due(ObjectRefs::for_claim(claim));
                }
                if !self.pool.exists && object.sandbox.is_none() {
                    return reject(Rule::PoolNotFound, ObjectRefs::for_claim(claim));
                }
                self.pick_sandbox(claim, object, waited, events);
            }
            Command::AdoptSandbox { claim } => {
                let Some(sandbox) = self.require_claim(claim)?.picked else {
                    return not_due(ObjectRefs::for_claim(claim));
                };
                let available = self.is_candidate(self.sandbox(sandbox));
                events.emit(match available {
                    true => Event::SandboxAdopted { claim, sandbox },
                    false => Event::AdoptionConflict { claim, sandbox },
                });
            }
            Command::RefillPool => {
                if !self.needs_pool_member() {
                    return not_due(ObjectRefs::default());
                }
                let sandbox = SandboxId(self.sandboxes.len() as u32);
                events.emit(Event::PoolMemberCreated { sandbox });
                self.emit_disk_created(sandbox, events);
            }
            Command::DeletePoolMember { sandbox } => {
                if self.surplus_member() != Some(sandbox) {
                    return not_due(ObjectRefs::for_sandbox(sandbox));
                }
                self.delete_pool_member(sandbox, events);
            }
            Command::ReplacePoolMember { sandbox } => {
                let object = self.require_sandbox(sandbox)?;
                if object.owner != SandboxOwner::Pool || self.is_sandbox_ready(object) {
                    return not_due(ObjectRefs::for_sandbox(sandbox));
                }
                if object
                    .pod
                    .is_some_and(|pod| self.pod(pod).containers == ContainerState::Unscheduled)
                {
                    return reject(Rule::PoolNotProgressing, ObjectRefs::for_sandbox(sandbox));
                }
                self.delete_pool_member(sandbox, events);
            }
            Command::CreatePod { sandbox } => {
                if !self.needs_pod(self.require_sandbox(sandbox)?) {
                    return not_due(ObjectRefs::for_sandbox(sandbox));
                }
                events.emit(Event::PodCreated {
                    pod: PodId(self.pods.len() as u32),
                    sandbox,
                });
            }
            Command::SchedulePod { pod, node } => {
                let object = self.require_pod(pod)?;
                let target = self.require_node(node)?;
                let fits = target.health == NodeHealth::Up && !target.cordoned;
                if object.containers != ContainerState::Unscheduled || object.terminating || !fits {
                    return not_due(ObjectRefs {
                        node: Some(node),
                        ..ObjectRefs::for_pod(pod)
                    });
                }
                events.emit(Event::PodScheduled { pod, node });
            }
            Command::CollectSandbox { sandbox } => {
                if !self.is_collectable(self.require_sandbox(sandbox)?) {
                    return not_due(ObjectRefs::for_sandbox(sandbox));
                }
                self.emit_sandbox_deletion(sandbox, events);
            }
            Command::FinishClaimDeletion { claim } => {
                if !self.can_finish_deletion(self.require_claim(claim)?) {
                    return not_due(ObjectRefs::for_claim(claim));
                }
                events.emit(Event::ClaimDeleted { claim });
            }
            Command::StartContainers { pod } => {
                self.require_pod_action_due(pod, World::should_start)?;
                events.emit(Event::PodRunning { pod });
            }
            Command::WakeAgent { pod } => {
                self.require_pod_action_due(pod, World::should_wake)?;
                self.wake_agent(pod, events);
            }
            Command::StopContainers { pod } => {
                self.require_pod_action_due(pod, World::should_stop)?;
                events.emit(Event::ContainersStopped { pod });
            }
            Command::BeginEmptyDirRemoval { pod } => {
                let object = self.require_pod_action_due(pod, World::should_begin_removal)?;
                let volume = object.top_mount_in_empty_dir().map(|mount| mount.volume);
                events.emit(Event::EmptyDirRemovalStarted { pod, volume });
            }
            Command::FinishEmptyDirRemoval { pod } => {
                let object = self.require_pod_action_due(pod, World::should_finish_removal)?;
                self.finish_empty_dir_removal(pod, object, events);
            }
            Command::RemovePod { pod } => {
                self.require_pod_action_due(pod, World::should_remove_pod)?;
                events.emit(Event::PodDeleted { pod });
            }
            _ => events.emit(Event::NothingToDo),
        }
        Ok(())
    }

    fn require_pod_action_due(
        &self,
        id: PodId,
        is_due: fn(&World, &Pod) -> bool,
    ) -> Result<&Pod, Rejection> {
        let Some(pod) = self.pods.get(id.index()) else {
            return Err(Rejection {
                rule: Rule::UnknownPod,
                refs: ObjectRefs::default(),
            });
        };
        if is_due(self, pod) {
            return Ok(pod);
        }
        Err(Rejection {
            rule: Rule::NotDue,
            refs: ObjectRefs::for_pod(id),
        })
    }

    /// Returns all actions that components are ready to take on their own, in a fixed order.
    #[must_use]
    pub fn due_actions(&self) -> Vec<Command> {
        let mut due_actions = Vec::new();
        let push_if = |due_actions: &mut Vec<Command>, condition: bool, command: Command| {
            if condition {
                due_actions.push(command);
            }
        };
        for volume in self.volume_ids() {
            push_if(
                &mut due_actions,
                self.should_provision(volume),
                Command::BindVolume { volume },
            );
        }
        for (claim, object) in self.claim_ids().zip(&self.claims) {
            let can_pick =
                self.needs_sandbox(object) && (self.pool.exists || object.sandbox.is_some());
            let waiting = self.should_wait_for_member(object);
            push_if(
                &mut due_actions,
                can_pick && !waiting,
                Command::PickSandbox {
                    claim,
                    waited: false,
                },
            );
            push_if(
                &mut due_actions,
                object.picked.is_some() && !object.removed,
                Command::AdoptSandbox { claim },
            );
            push_if(
                &mut due_actions,
                self.can_finish_deletion(object),
                Command::FinishClaimDeletion { claim },
            );
        }
        for (sandbox, object) in self.sandbox_ids().zip(&self.sandboxes) {
            push_if(
                &mut due_actions,
                self.is_collectable(object),
                Command::CollectSandbox { sandbox },
            );
            push_if(
                &mut due_actions,
                self.needs_pod(object),
                Command::CreatePod { sandbox },
            );
        }
        for (pod, object) in self.pod_ids().zip(&self.pods) {
            if object.containers == ContainerState::Unscheduled
                && !object.terminating
                && !object.removed
            {
                due_actions.extend(
                    self.best_node()
                        .map(|node| Command::SchedulePod { pod, node }),
                );
            }
            push_if(
                &mut due_actions,
                self.should_start(object),
                Command::StartContainers { pod },
            );
            push_if(
                &mut due_actions,
                self.should_wake(object),
                Command::WakeAgent { pod },
            );
            push_if(
                &mut due_actions,
                self.should_stop(object),
                Command::StopContainers { pod },
            );
            push_if(
                &mut due_actions,
                self.should_begin_removal(object),
                Command::BeginEmptyDirRemoval { pod },
            );
            push_if(
                &mut due_actions,
                self.should_finish_removal(object),
                Command::FinishEmptyDirRemoval { pod },
            );
            push_if(
                &mut due_actions,
                self.should_remove_pod(object),
                Command::RemovePod { pod },
            );
        }
        due_actions.extend(
            self.surplus_member()
                .map(|sandbox| Command::DeletePoolMember { sandbox }),
        );
        push_if(
            &mut due_actions,
            self.needs_pool_member(),
            Command::RefillPool,
        );
        due_actions
    }

    fn should_provision(&self, id: VolumeId) -> bool {
        self.volumes.get(id.index()).is_some_and(|volume| {
            volume.phase == VolumePhase::Pending
                && volume.spec.binding == VolumeBindingMode::Immediate
        })
    }

    /// Returns `true` if the claim controller is looking for a sandbox. It ignores claims that are
    /// being deleted.
    fn needs_sandbox(&self, claim: &Claim) -> bool {
        let has_no_sandbox = claim
            .sandbox
            .is_none_or(|id| self.sandbox(id).phase == SandboxPhase::Deleted);
        has_no_sandbox
            && claim.picked.is_none()
            && !claim.removed
            && !claim.expired
            && claim.deletion.is_none()
    }

    /// Returns `true` if the sandbox is a pool member that a claim may take.
    fn is_candidate(&self, sandbox: &Sandbox) -> bool {
        let is_current = !sandbox.stale || self.pool.strategy == UpdateStrategy::OnReplenish;
        sandbox.owner == SandboxOwner::Pool && sandbox.phase == SandboxPhase::Running && is_current
    }

    /// Returns `true` if the sandbox's pod is running and not Terminating.
    fn is_sandbox_ready(&self, sandbox: &Sandbox) -> bool {
        sandbox.pod.is_some_and(|pod| {
            let pod = self.pod(pod);
            pod.containers == ContainerState::Running
                && !pod.terminating
                && !pod.removed
                && !pod.failed
        })
    }

    /// Returns `true` if the claim waits because all candidates are still starting.
    fn should_wait_for_member(&self, claim: &Claim) -> bool {
        let mut members = self
            .sandboxes
            .iter()
            .filter(|sandbox| self.is_candidate(sandbox))
            .peekable();
        !claim.spec.has_overrides
            && members.peek().is_some()
            && !members.any(|member| self.is_sandbox_ready(member))
    }

    /// Picks the oldest available member on the node with the most available members.
    fn pick_sandbox(&self, claim: ClaimId, object: &Claim, waited: bool, events: &mut Events) {
        let node = |sandbox: &Sandbox| sandbox.pod.and_then(|pod| self.pod(pod).node);
        let is_available = |id: &SandboxId| {
            let sandbox = self.sandbox(*id);
            self.is_candidate(sandbox) && self.is_sandbox_ready(sandbox)
        };
        let available_on_same_node = |id: SandboxId| {
            let own_node = node(self.sandbox(id));
            self.sandbox_ids()
                .filter(is_available)
                .filter(|&other| node(self.sandbox(other)) == own_node)
                .count()
        };
        let mut best: Option<SandboxId> = None;
        for id in self.sandbox_ids().filter(is_available) {
            if best.is_none_or(|best| available_on_same_node(id) > available_on_same_node(best)) {
                best = Some(id);
            }
        }
        match best.filter(|_| !object.spec.has_overrides) {
            Some(sandbox) => events.emit(Event::SandboxPicked { claim, sandbox }),
            None if self.should_wait_for_member(object) && !waited => {
                events.emit(Event::WaitingForPoolMember { claim })
            }
            None => {
                let sandbox = SandboxId(self.sandboxes.len() as u32);
                events.emit(Event::ColdStarted { claim, sandbox });
                self.emit_disk_created(sandbox, events);
            }
        }
    }

    fn emit_disk_created(&self, sandbox: SandboxId, events: &mut Events) {
        if self.template.disk.is_some() {
            events.emit(Event::DiskCreated {
                volume: VolumeId(self.volumes.len() as u32),
                sandbox,
            });
        }
    }

    /// Returns the number of unclaimed members, including deleted ones whose pods still exist.
    pub(super) fn pool_population(&self) -> usize {
        let is_counted = |sandbox: &&Sandbox| {
            let has_pod = sandbox.pod.is_some_and(|pod| !self.pod(pod).removed);
            sandbox.owner == SandboxOwner::Pool
                && (sandbox.phase != SandboxPhase::Deleted || has_pod)
        };
        self.sandboxes.iter().filter(is_counted).count()
    }

    fn needs_pool_member(&self) -> bool {
        self.pool.exists && self.pool_population() < self.pool.replicas as usize
    }

    /// Returns a member to delete: a stale one, or a surplus one (unready first, then the newest).
    pub(crate) fn surplus_member(&self) -> Option<SandboxId> {
        let member = |id: &SandboxId| {
            let sandbox = self.sandbox(*id);
            sandbox.owner == SandboxOwner::Pool
                && sandbox.phase != SandboxPhase::Deleted
                && self.pool.exists
        };
        let stale = self
            .sandbox_ids()
            .filter(member)
            .find(|&id| self.sandbox(id).stale && self.pool.strategy == UpdateStrategy::Recreate);
        if stale.is_some() {
            return stale;
        }
        if self.sandbox_ids().filter(member).count() <= self.pool.replicas as usize {
            return None;
        }
        let unready = self
            .sandbox_ids()
            .filter(member)
            .filter(|&id| !self.is_sandbox_ready(self.sandbox(id)))
            .last();
        unready.or(self.sandbox_ids().filter(member).last())
    }

    fn delete_pool_member(&self, id: SandboxId, events: &mut Events) {
        events.emit(Event::PoolMemberDeleted { sandbox: id });
        self.emit_disk_deletion(id, events);
        self.emit_pod_deletion(id, events);
    }

    /// Returns `true` if the sandbox needs a pod. A Terminating pod still counts, and a failed pod
    /// is never replaced.
    fn needs_pod(&self, sandbox: &Sandbox) -> bool {
        sandbox.phase == SandboxPhase::Running
            && sandbox.pod.is_none_or(|pod| self.pod(pod).removed)
    }

    /// Returns the first of the nodes with the fewest pods.
    fn best_node(&self) -> Option<NodeId> {
        let pods = |node: NodeId| {
            self.pods
                .iter()
                .filter(|pod| pod.node == Some(node) && !pod.removed)
                .count()
        };
        let is_schedulable = |id: &NodeId| {
            let node = &self.nodes[id.index()];
            node.health == NodeHealth::Up && !node.cordoned
        };
        self.node_ids()
            .filter(is_schedulable)
            .min_by_key(|&node| pods(node))
    }

    /// Returns `true` if the sandbox's owner is gone or in foreground deletion.
    fn is_collectable(&self, sandbox: &Sandbox) -> bool {
        let owner_deleted = match sandbox.owner {
            SandboxOwner::Pool => !self.pool.exists,
            SandboxOwner::Claim(claim) => {
                let claim = &self.claims[claim.index()];
                claim.removed || claim.deletion == Some(Cascade::Foreground)
            }
        };
        owner_deleted && sandbox.phase != SandboxPhase::Deleted
    }

    /// Returns `true` if a claim in foreground deletion has no dependents or finalizer left.
    fn can_finish_deletion(&self, claim: &Claim) -> bool {
        let has_dependents = claim.sandbox.is_some_and(|id| {
            let sandbox = self.sandbox(id);
            sandbox.phase != SandboxPhase::Deleted
                || sandbox.pod.is_some_and(|pod| !self.pod(pod).removed)
        });
        claim.deletion == Some(Cascade::Foreground)
            && !claim.removed
            && !claim.finalizer
            && !has_dependents
    }
}
