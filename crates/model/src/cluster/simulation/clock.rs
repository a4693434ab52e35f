//! The event loop, which finds the actions that are due, advances time and executes commands.

use crate::Model;
use crate::cluster::api::command::{Actor, Command, Move};
use crate::cluster::api::event::{About, Event, What};
use crate::cluster::api::rule::Refusal;
use crate::cluster::controllers::work_queue::Plans;
use crate::cluster::state::world::{Log, World};
use crate::time::Millis;
use alloc::vec::Vec;

/// Adds the upcoming actions of one controller to an agenda.
type Planner = fn(&World, &mut Plans);

/// The controllers, in the order in which [`World::due_actions`] lists their actions.
const CONTROLLERS: [Planner; 10] = [
    World::plan_lead,
    World::plan_lifecycle,
    World::plan_eviction,
    World::plan_collection,
    World::plan_workloads,
    World::plan_volumes,
    World::plan_snapshots,
    World::plan_scheduler,
    World::plan_attach,
    World::plan_kubelets,
];

/// The maximum number of rounds at one instant. More would mean that the controllers are in a
/// livelock.
const TURNS: usize = 1000;

impl World {
    /// Returns the state without the details that cannot affect the future, so that equivalent
    /// states compare equal.
    #[must_use]
    pub fn essence(&self) -> World {
        let mut world = self.clone();
        for pod in &mut world.pods {
            pod.tried = u64::from(pod.tried == world.epoch);
        }
        world.epoch = 1;
        world
    }

    fn plans(&self, planner: Planner) -> Plans<'_> {
        let mut plans = Plans { world: self, idle: self.idle(), due: Vec::new(), wake: None };
        planner(self, &mut plans);
        plans
    }

    /// Returns all controller actions that are due now, in a fixed order.
    #[must_use]
    pub fn due(&self) -> Vec<Move> {
        CONTROLLERS.iter().flat_map(|&planner| self.plans(planner).due).collect()
    }

    /// Returns when the next action becomes due unless something changes earlier, or `None` if none
    /// will.
    #[must_use]
    pub fn next_wake(&self) -> Option<Millis> {
        CONTROLLERS.iter().filter_map(|&planner| self.plans(planner).wake).min()
    }

    /// Runs the controllers and advances time until `end`, or until the cluster is stable.
    pub(crate) fn run(&mut self, end: Millis, log: &mut Log) {
        loop {
            let mut wake = None;
            for _ in 0..TURNS {
                wake = None;
                let mut quiet = true;
                for planner in CONTROLLERS {
                    let plans = self.plans(planner);
                    wake = wake.into_iter().chain(plans.wake).min();
                    for made in plans.due {
                        // An earlier action in this round may have made this one obsolete.
                        quiet &= !self.make(made, log);
                    }
                }
                if quiet {
                    break;
                }
            }
            match wake {
                Some(next) if next <= end => self.now = next,
                _ => return,
            }
        }
    }

    /// Returns when an action is due, or `None` if it is not due in the current state.
    fn when(&self, made: Move) -> Option<Millis> {
        match made {
            Move::Sync(id) => self.when_sync(id),
            Move::SyncClaim(id) => self.when_claim(id),
            Move::Provision(id) => self.when_provision(id),
            Move::Grow(id) => self.when_grow(id),
            Move::Expand(id) => self.when_expand(id),
            Move::Snap(id) => self.when_snap(id),
            Move::Reclaim(id) => self.when_reclaim(id),
            Move::Schedule(id) => self.when_schedule(id),
            Move::Pass => self.when_pass(),
            Move::EndCall(call) => self.when_call_ends(&call),
            Move::Answer(id) => self.when_answer(id),
            Move::Report(id) => self.when_report(id),
            Move::WriteBack(id) => self.when_write_back(id),
            Move::Mount(id) => self.when_mount(id),
            Move::Start(id) => self.when_start(id),
            Move::Stop(id) => self.when_stop(id),
            Move::Unmount(id) => self.when_unmount(id),
            Move::Lose(id) => self.when_lose(id),
            Move::Taint(id) => self.when_taint(id),
            Move::Evict(id) => self.when_evict(id),
            Move::Collect(id) => self.when_collect(id),
            Move::Lead => self.when_lead(),
        }
    }

    /// Runs an action if it is still due. Returns whether it ran.
    fn make(&mut self, made: Move, log: &mut Log) -> bool {
        let when = || self.delayed(made, self.when(made)?);
        if (self.idle() && made.controls()) || when().is_none_or(|at| at > self.now) {
            return false;
        }
        match made {
            Move::Sync(id) => self.sync(id, log),
            Move::SyncClaim(id) => self.sync_claim(id, log),
            Move::Provision(id) => self.provision(id, log),
            Move::Grow(id) => self.grow(id, log),
            Move::Expand(id) => self.expand(id, log),
            Move::Snap(id) => self.snap(id, log),
            Move::Reclaim(id) => self.reclaim(id, log),
            Move::Schedule(id) => self.schedule(id, log),
            Move::Pass => self.pass(log),
            Move::EndCall(call) => self.end_call(&call, log),
            Move::Answer(id) => self.answer(id, log),
            Move::Report(id) => self.report(id, log),
            Move::WriteBack(id) => self.write_back(id, log),
            Move::Mount(id) => self.mount(id, log),
            Move::Start(id) => self.start(id, log),
            Move::Stop(id) => self.stop(id, log),
            Move::Unmount(id) => self.unmount(id, log),
            Move::Lose(id) => self.lose(id, log),
            Move::Taint(id) => self.taint(id, log),
            Move::Evict(id) => self.terminate(id, Actor::TaintEviction, log),
            Move::Collect(id) => self.collect(id, log),
            Move::Lead => self.take_lead(log),
        }
        true
    }

    fn ask(&mut self, command: &Command, log: &mut Log) -> Result<(), Refusal> {
        match *command {
            Command::Advance(length) => {
                let end = self.now + length;
                self.run(end, log);
                self.now = end;
                if log.is_empty() {
                    self.tell(log, Actor::Clock, What::TimePassed, About::default());
                }
                Ok(())
            }
            Command::Settle(length) => {
                self.run(self.now + length, log);
                if log.is_empty() {
                    self.tell(log, Actor::Clock, What::NothingToDo, About::default());
                }
                Ok(())
            }
            Command::Tick => {
                self.now = self.next_wake().unwrap_or(self.now);
                self.tell(log, Actor::Clock, What::TimePassed, About::default());
                Ok(())
            }
            Command::Move(made) => {
                if !self.make(made, log) || log.is_empty() {
                    self.tell(log, made.actor(), What::NothingToDo, About::default());
                }
                Ok(())
            }
            _ => self.ask_api(command, log),
        }
    }
}

impl Model for World {
    type Command = Command;
    type Event = Event;
    type Refusal = Refusal;

    /// Runs the command on a copy, because advancing time can trigger many actions.
    fn decide(&self, command: &Command) -> Result<Vec<Event>, Refusal> {
        self.clone().apply(command)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Refusal> {
        let mut log = Log::new();
        self.ask(command, &mut log)?;
        Ok(log)
    }

    fn broken(&self) -> Option<&'static str> {
        self.fault()
    }

    fn slug(refusal: &Refusal) -> &'static str {
        refusal.rule.as_str()
    }
}
