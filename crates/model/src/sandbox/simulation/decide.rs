//! Dispatches every command to its checks, and enforces the guards. A guard is a rule that rejects
//! an unsafe order of steps, and that the user can bypass to see the consequences.

use crate::Model;
use crate::sandbox::api::command::Command;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{NodeHealth, Pod};
use crate::sandbox::api::rule::{ObjectRefs, Rejection, Rule};
use crate::sandbox::api::spec::PodId;
use crate::sandbox::state::invariants::check_invariants;
use crate::sandbox::state::world::World;
use alloc::vec::Vec;

pub(super) type CheckResult = Result<(), Rejection>;

/// The events emitted so far.
pub(super) struct Events(pub(super) Vec<Event>);

impl Events {
    /// Appends an event. Not inlined, to keep the WebAssembly binary small.
    #[inline(never)]
    pub(super) fn emit(&mut self, event: Event) {
        self.0.push(event);
    }
}

#[inline(never)]
pub(super) fn reject<T>(rule: Rule, refs: ObjectRefs) -> Result<T, Rejection> {
    Err(Rejection { rule, refs })
}

/// The maximum number of consecutive automatic actions.
const MAX_SETTLE_STEPS: usize = 10_000;

impl Model for World {
    type Command = Command;
    type Event = Event;
    type Rejection = Rejection;

    fn decide(&self, command: &Command) -> Result<Vec<Event>, Rejection> {
        decide(self, command)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Rejection> {
        let events = decide(self, command)?;
        for event in &events {
            self.evolve(event);
        }
        Ok(events)
    }

    fn violated_invariant(&self) -> Option<&'static str> {
        check_invariants(self)
    }

    fn slug(rejection: &Rejection) -> &'static str {
        rejection.rule.as_str()
    }
}

fn decide(world: &World, command: &Command) -> Result<Vec<Event>, Rejection> {
    let mut events = Events(Vec::new());
    world.dispatch(command, &mut events)?;
    Ok(events.0)
}

impl World {
    fn dispatch(&self, command: &Command, events: &mut Events) -> CheckResult {
        match command {
            Command::BypassGuard { guard, bypass } => self.bypass_guard(*guard, *bypass, events),
            Command::Settle => self.settle(events),
            Command::CreateClaim { spec } => self.create_claim(spec, events),
            Command::CreateVolume { spec } => self.create_volume(spec, events),
            Command::SelectVolume { claim, volume } => self.select_volume(*claim, *volume, events),
            Command::AddFinalizer { pod } => self.add_finalizer(*pod, events),
            Command::BindMount {
                pod,
                volume,
                mode,
                target,
            } => self.bind_mount(*pod, *volume, *mode, *target, events),
            Command::SignalReady { pod, location } => self.signal_ready(*pod, *location, events),
            Command::DeleteClaim { claim, cascade } => self.delete_claim(*claim, *cascade, events),
            Command::StopAgent { pod } => self.stop_agent(*pod, events),
            Command::Unmount { pod, lazy } => self.unmount(*pod, *lazy, events),
            Command::RemoveFinalizers { claim } => self.remove_finalizers(*claim, events),
            Command::RemovePodFinalizer { pod } => {
                self.require_pod(*pod)?;
                self.remove_pod_finalizer(*pod, events)
            }
            Command::DeleteVolume { volume } => self.delete_volume(*volume, events),
            Command::Write { pod } => self.write(*pod, events),
            Command::RemoveFiles { pod } => self.remove_files(*pod, events),
            Command::Tamper { pod, action } => self.tamper(*pod, *action, events),
            Command::UnmountInside { pod } => self.unmount_inside(*pod, events),
            Command::Suspend { sandbox } => self.suspend(*sandbox, events),
            Command::ExpireSandbox { sandbox } => self.expire_sandbox(*sandbox, events),
            Command::ExpireClaim { claim } => self.expire_claim(*claim, events),
            Command::DeleteSandbox { sandbox } => self.delete_sandbox(*sandbox, events),
            Command::DeletePod { pod, force } => self.delete_pod(*pod, *force, events),
            Command::Drain { node } => self.drain(*node, events),
            Command::Evict { pod } => self.evict(*pod, events),
            Command::RestartContainer { pod } => self.restart_container(*pod, events),
            Command::PowerOff { node } => self.fail_node(*node, NodeHealth::PoweredOff, events),
            Command::Disconnect { node } => self.fail_node(*node, NodeHealth::Partitioned, events),
            Command::RestoreNode { node } => self.restore_node(*node, events),
            Command::Fence { node } => self.fence(*node, events),
            Command::StorageDown => self.set_storage_up(false, events),
            Command::StorageUp => self.set_storage_up(true, events),
            _ => self.run_controller_action(command, events),
        }
    }

    /// Rejects the command with `guard` if `harmful` is `true`. If the user has bypassed that
    /// guard, emits an event and allows the command instead.
    pub(super) fn check_guard(
        &self,
        guard: Rule,
        harmful: bool,
        refs: ObjectRefs,
        events: &mut Events,
    ) -> CheckResult {
        if !harmful {
            return Ok(());
        }
        if !self.is_bypassed(guard) {
            return reject(guard, refs);
        }
        events.emit(Event::GuardBypassed { guard });
        Ok(())
    }

    fn bypass_guard(&self, guard: Rule, bypass: bool, events: &mut Events) -> CheckResult {
        let is_change = guard.is_guard() && self.is_bypassed(guard) != bypass;
        events.emit(if is_change {
            Event::GuardBypassChanged { guard, bypass }
        } else {
            Event::NothingToDo
        });
        Ok(())
    }

    /// Runs the pending actions of the controllers and other components one at a time, until none
    /// is left or `MAX_SETTLE_STEPS` is reached.
    fn settle(&self, events: &mut Events) -> CheckResult {
        let mut world = self.clone();
        for _ in 0..MAX_SETTLE_STEPS {
            let Some(next) = world.due_actions().into_iter().next() else {
                break;
            };
            let start = events.0.len();
            // `due_actions` returns only valid commands. If one is rejected anyway, stop, because
            // the next iteration would pick the same one.
            if world.dispatch(&next, events).is_err() {
                break;
            }
            for event in &events.0[start..] {
                world.evolve(event);
            }
        }
        if events.0.is_empty() {
            events.emit(Event::NothingToDo);
        }
        Ok(())
    }

    /// Returns the pod, unless its node is unreachable.
    pub(super) fn require_reachable_pod(&self, id: PodId) -> Result<&Pod, Rejection> {
        let pod = self.require_pod(id)?;
        if self.node_health(pod) != NodeHealth::Up {
            let refs = ObjectRefs::for_pod(id).with_node(pod.node);
            return reject(Rule::NodeUnreachable, refs);
        }
        Ok(pod)
    }

    /// Returns the pod if it is on a reachable node, whose daemon can mount volumes into it.
    pub(super) fn require_daemon(&self, id: PodId) -> Result<&Pod, Rejection> {
        let pod = self.require_reachable_pod(id)?;
        if pod.node.is_none() {
            return reject(Rule::PodNotScheduled, ObjectRefs::for_pod(id));
        }
        Ok(pod)
    }
}
