//! Dispatches every command to its checks, and enforces the guards.

use crate::Model;
use crate::place::NodeId;
use crate::sandbox::api::command::Command;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{Health, Pod};
use crate::sandbox::api::rule::{About, Refusal, Rule};
use crate::sandbox::api::spec::PodId;
use crate::sandbox::state::invariants::broken;
use crate::sandbox::state::world::World;
use alloc::vec::Vec;

pub(super) type Answer = Result<(), Refusal>;

/// The events emitted so far.
pub(super) struct Events(pub(super) Vec<Event>);

impl Events {
    /// Not inlined, because each inlined `push` adds its own growth code.
    #[inline(never)]
    pub(super) fn tell(&mut self, event: Event) {
        self.0.push(event);
    }
}

#[inline(never)]
pub(super) fn no(rule: Rule, about: About) -> Answer {
    Err(Refusal { rule, about })
}

/// The maximum number of consecutive automatic actions.
const SETTLES: usize = 10_000;

impl Model for World {
    type Command = Command;
    type Event = Event;
    type Refusal = Refusal;

    fn decide(&self, command: &Command) -> Result<Vec<Event>, Refusal> {
        decide(self, command)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Refusal> {
        let events = decide(self, command)?;
        for event in &events {
            self.evolve(event);
        }
        Ok(events)
    }

    fn broken(&self) -> Option<&'static str> {
        broken(self)
    }

    fn slug(refusal: &Refusal) -> &'static str {
        refusal.rule.as_str()
    }
}

fn decide(world: &World, command: &Command) -> Result<Vec<Event>, Refusal> {
    let mut events = Events(Vec::new());
    world.ask(command, &mut events)?;
    Ok(events.0)
}

impl World {
    fn ask(&self, command: &Command, events: &mut Events) -> Answer {
        match command {
            Command::Pass { guard, past } => self.set_guard(*guard, *past, events),
            Command::Settle => self.settle(events),
            Command::EditTemplate { template } => self.edit_template(template, events),
            Command::EditPool { replicas, strategy } => {
                events.tell(Event::PoolEdited { replicas: *replicas, strategy: *strategy });
                Ok(())
            }
            Command::DeletePool => {
                events.tell(if self.pool.exists { Event::PoolDeleted } else { Event::NothingToDo });
                Ok(())
            }
            Command::Claim { spec } => self.create_claim(spec, events),
            Command::Provision { spec } => self.provision(spec, events),
            Command::Select { claim, volume } => self.select(*claim, *volume, events),
            Command::Protect { pod } => self.protect(*pod, events),
            Command::Bind { pod, volume, mode, target } => self.bind(*pod, *volume, *mode, *target, events),
            Command::Signal { pod, mark } => self.signal(*pod, *mark, events),
            Command::Verify { pod } => self.verify(*pod, events),
            Command::DeleteClaim { claim, cascade } => self.delete_claim(*claim, *cascade, events),
            Command::StopAgent { pod } => self.stop_agent(*pod, events),
            Command::Unbind { pod, lazy } => self.unbind(*pod, *lazy, events),
            Command::Release { claim } => self.release(*claim, events),
            Command::ReleasePod { pod } => {
                self.known_pod(*pod)?;
                self.release_pod(*pod, events)
            }
            Command::DeleteVolume { volume } => self.delete_volume(*volume, events),
            Command::Write { pod } => self.write(*pod, events),
            Command::RemoveFiles { pod } => self.remove_files(*pod, events),
            Command::Tamper { pod, how } => self.tamper(*pod, *how, events),
            Command::UnmountInside { pod } => self.unmount_inside(*pod, events),
            Command::Suspend { sandbox } => self.suspend(*sandbox, events),
            Command::Resume { sandbox } => self.resume(*sandbox, events),
            Command::ExpireSandbox { sandbox } => self.expire_sandbox(*sandbox, events),
            Command::ExpireClaim { claim } => self.expire_claim(*claim, events),
            Command::DeleteSandbox { sandbox } => self.delete_sandbox(*sandbox, events),
            Command::DeletePod { pod, force } => self.delete_pod(*pod, *force, events),
            Command::Drain { node } => self.drain(*node, events),
            Command::Evict { pod } => self.evict(*pod, events),
            Command::Restart { pod } => self.restart(*pod, events),
            Command::Kill { node } => self.lose(*node, Health::Dead, events),
            Command::CutOff { node } => self.lose(*node, Health::CutOff, events),
            Command::Revive { node } => self.revival(*node, events),
            Command::Fence { node } => self.fencing(*node, events),
            Command::StopDaemon { node } => self.daemon(*node, false, events),
            Command::StartDaemon { node } => self.daemon(*node, true, events),
            Command::StorageDown => self.storage_turns(false, events),
            Command::StorageUp => self.storage_turns(true, events),
            due => self.controllers(due, events),
        }
    }

    /// Rejects a harmful command. If the guard is bypassed, emits an event and allows the command
    /// instead.
    pub(super) fn guard(&self, guard: Rule, harm: bool, about: About, events: &mut Events) -> Answer {
        match harm {
            false => Ok(()),
            true if self.passes(guard) => {
                events.tell(Event::WentPast { guard });
                Ok(())
            }
            true => no(guard, about),
        }
    }

    fn set_guard(&self, guard: Rule, past: bool, events: &mut Events) -> Answer {
        let changes = guard.guards() && self.passes(guard) != past;
        events.tell(if changes { Event::Passing { guard, past } } else { Event::NothingToDo });
        Ok(())
    }

    /// Runs the first due action repeatedly, until none is due.
    fn settle(&self, events: &mut Events) -> Answer {
        let mut world = self.clone();
        for _ in 0..SETTLES {
            let Some(next) = world.due().into_iter().next() else { break };
            let from = events.0.len();
            // A due action is always accepted. If it were not, retrying would not help.
            if world.ask(&next, events).is_err() {
                break;
            }
            for at in from..events.0.len() {
                world.evolve(&events.0[at]);
            }
        }
        if events.0.is_empty() {
            events.tell(Event::NothingToDo);
        }
        Ok(())
    }

    /// Returns the pod and its node if the daemon on that node is reachable and running.
    pub(super) fn reach(&self, id: PodId) -> Result<(&Pod, NodeId), Refusal> {
        let pod = self.known_pod(id)?;
        let about = About { node: pod.node, ..About::of_pod(id) };
        let Some(node) = pod.node else { return Err(Refusal { rule: Rule::NoDaemonOnNode, about }) };
        let found = self.known_node(node)?;
        if found.health != Health::Up {
            return Err(Refusal { rule: Rule::NodeSilent, about });
        }
        if !found.daemon {
            return Err(Refusal { rule: Rule::NoDaemonOnNode, about });
        }
        Ok((pod, node))
    }
}
