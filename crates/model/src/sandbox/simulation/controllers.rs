//! The actions of the controllers, the kubelet and the garbage collector, and when each is due.
//!
//! In this module, a claim is a SandboxClaim, and a pool member is an unclaimed sandbox in the warm
//! pool.

use super::decide::{CheckResult, Events, reject};
use crate::names::NodeId;
use crate::sandbox::api::command::Command;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{
    Claim, ContainerState, NodeHealth, Pod, Sandbox, SandboxOwner, SandboxPhase, VolumePhase,
};
use crate::sandbox::api::rule::{ObjectRefs, Rejection, Rule};
use crate::sandbox::api::spec::{Cascade, ClaimId, PodId, SandboxId, VolumeId};
use crate::sandbox::state::world::World;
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
            Command::PickSandbox { claim } => {
                if !self.can_pick(self.require_claim(claim)?) {
                    return not_due(ObjectRefs::for_claim(claim));
                }
                self.pick_sandbox(claim, events);
            }
            Command::ColdStart { claim } => {
                self.require_claim(claim)?;
                if !self.is_waiting_for_pool(claim) {
                    return not_due(ObjectRefs::for_claim(claim));
                }
                self.pick_sandbox(claim, events);
            }
            Command::AdoptSandbox { claim } => {
                let Some(sandbox) = self.require_claim(claim)?.picked else {
                    return not_due(ObjectRefs::for_claim(claim));
                };
                if self.is_candidate(self.sandbox(sandbox)) {
                    events.emit(Event::SandboxAdopted { claim, sandbox });
                } else {
                    events.emit(Event::AdoptionConflict { claim, sandbox });
                }
            }
            Command::RefillPool => {
                if !self.needs_pool_member() {
                    return not_due(ObjectRefs::default());
                }
                let sandbox = SandboxId(self.sandboxes.len() as u32);
                events.emit(Event::PoolMemberCreated { sandbox });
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
                    return not_due(ObjectRefs::for_pod(pod).with_node(Some(node)));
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
            _ => return self.run_pod_action(command, events),
        }
        Ok(())
    }

    /// Runs an action of a pod's kubelet or agent if it is due.
    fn run_pod_action(&self, command: &Command, events: &mut Events) -> CheckResult {
        match *command {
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
            return reject(Rule::UnknownPod, ObjectRefs::default());
        };
        if !is_due(self, pod) {
            return reject(Rule::NotDue, ObjectRefs::for_pod(id));
        }
        Ok(pod)
    }

    /// Returns all actions that components are ready to take on their own, in a fixed order.
    #[must_use]
    pub fn due_actions(&self) -> Vec<Command> {
        let mut due = Vec::new();
        for volume in self.volume_ids() {
            if self.should_provision(volume) {
                due.push(Command::BindVolume { volume });
            }
        }
        for (claim, object) in self.claim_ids().zip(&self.claims) {
            if self.can_pick(object) {
                due.push(Command::PickSandbox { claim });
            }
            if object.picked.is_some() && !object.removed {
                due.push(Command::AdoptSandbox { claim });
            }
            if self.can_finish_deletion(object) {
                due.push(Command::FinishClaimDeletion { claim });
            }
        }
        for (sandbox, object) in self.sandbox_ids().zip(&self.sandboxes) {
            if self.is_collectable(object) {
                due.push(Command::CollectSandbox { sandbox });
            }
            if self.needs_pod(object) {
                due.push(Command::CreatePod { sandbox });
            }
        }
        for pod in self.pod_ids() {
            self.push_due_pod_actions(pod, &mut due);
        }
        if self.needs_pool_member() {
            due.push(Command::RefillPool);
        }
        due
    }

    fn push_due_pod_actions(&self, id: PodId, due: &mut Vec<Command>) {
        let pod = self.pod(id);
        if pod.containers == ContainerState::Unscheduled
            && !pod.terminating
            && !pod.removed
            && let Some(node) = self.best_node()
        {
            due.push(Command::SchedulePod { pod: id, node });
        }
        if self.should_start(pod) {
            due.push(Command::StartContainers { pod: id });
        }
        if self.should_wake(pod) {
            due.push(Command::WakeAgent { pod: id });
        }
        if self.should_stop(pod) {
            due.push(Command::StopContainers { pod: id });
        }
        if self.should_begin_removal(pod) {
            due.push(Command::BeginEmptyDirRemoval { pod: id });
        }
        if self.should_finish_removal(pod) {
            due.push(Command::FinishEmptyDirRemoval { pod: id });
        }
        if self.should_remove_pod(pod) {
            due.push(Command::RemovePod { pod: id });
        }
    }

    fn should_provision(&self, id: VolumeId) -> bool {
        self.volumes
            .get(id.index())
            .is_some_and(|volume| volume.phase == VolumePhase::Pending)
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
        sandbox.owner == SandboxOwner::Pool && sandbox.phase == SandboxPhase::Running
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

    /// Returns `true` if the claim needs a sandbox, and is not waiting for members that are all
    /// still starting.
    fn can_pick(&self, claim: &Claim) -> bool {
        let mut members = self
            .sandboxes
            .iter()
            .filter(|sandbox| self.is_candidate(sandbox))
            .peekable();
        self.needs_sandbox(claim)
            && (members.peek().is_none() || members.any(|member| self.is_sandbox_ready(member)))
    }

    /// Returns `true` if the claim needs a sandbox, but every member of the pool is still starting.
    #[must_use]
    pub fn is_waiting_for_pool(&self, claim: ClaimId) -> bool {
        let claim = self.claims.get(claim.index());
        claim.is_some_and(|claim| self.needs_sandbox(claim) && !self.can_pick(claim))
    }

    /// Picks the oldest available pool member on the node with the most available members.
    ///
    /// If none is available, a new sandbox is created (a cold start).
    fn pick_sandbox(&self, claim: ClaimId, events: &mut Events) {
        let node_of = |sandbox: &Sandbox| sandbox.pod.and_then(|pod| self.pod(pod).node);
        let is_available = |id: &SandboxId| {
            let sandbox = self.sandbox(*id);
            self.is_candidate(sandbox) && self.is_sandbox_ready(sandbox)
        };
        let available_on_same_node = |id: SandboxId| {
            let own_node = node_of(self.sandbox(id));
            self.sandbox_ids()
                .filter(is_available)
                .filter(|&other| node_of(self.sandbox(other)) == own_node)
                .count()
        };
        let mut best: Option<SandboxId> = None;
        for id in self.sandbox_ids().filter(is_available) {
            if best.is_none_or(|best| available_on_same_node(id) > available_on_same_node(best)) {
                best = Some(id);
            }
        }
        match best {
            Some(sandbox) => events.emit(Event::SandboxPicked { claim, sandbox }),
            None => {
                let sandbox = SandboxId(self.sandboxes.len() as u32);
                events.emit(Event::ColdStarted { claim, sandbox });
            }
        }
    }

    /// Returns the number of unclaimed members, including deleted ones whose pods still exist.
    pub(super) fn pool_member_count(&self) -> usize {
        let is_counted = |sandbox: &&Sandbox| {
            let has_pod = sandbox.pod.is_some_and(|pod| !self.pod(pod).removed);
            sandbox.owner == SandboxOwner::Pool
                && (sandbox.phase != SandboxPhase::Deleted || has_pod)
        };
        self.sandboxes.iter().filter(is_counted).count()
    }

    fn needs_pool_member(&self) -> bool {
        self.pool_member_count() < self.pool.replicas as usize
    }

    /// Returns `true` if the sandbox needs a new pod. A Terminating or failed pod is not replaced
    /// while its Pod object still exists.
    fn needs_pod(&self, sandbox: &Sandbox) -> bool {
        sandbox.phase == SandboxPhase::Running
            && sandbox.pod.is_none_or(|pod| self.pod(pod).removed)
    }

    /// Returns the schedulable node with the fewest pods, or the first of them in case of a tie.
    fn best_node(&self) -> Option<NodeId> {
        let pod_count = |node: NodeId| {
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
            .min_by_key(|&node| pod_count(node))
    }

    /// Returns `true` if the sandbox's owner is gone or in foreground deletion.
    fn is_collectable(&self, sandbox: &Sandbox) -> bool {
        let owner_deleted = match sandbox.owner {
            SandboxOwner::Pool => false,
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
