//! The event loop, which finds the actions that are due, advances time and executes commands.

use crate::Model;
use crate::cluster::api::command::{Actor, Command, ControllerAction};
use crate::cluster::api::event::{Event, EventKind, ObjectRefs};
use crate::cluster::api::rule::Rejection;
use crate::cluster::controllers::work_queue::WorkQueue;
use crate::cluster::controllers::work_set::WorkSet;
use crate::cluster::state::world::{EventLog, World};
use crate::time::Millis;
use alloc::vec::Vec;

/// Adds the upcoming actions of one controller to a work queue.
type Enqueue = fn(&World, &mut WorkQueue);

/// The controllers, in the order in which [`World::due_actions`] lists their actions.
const CONTROLLERS: [Enqueue; 9] = [
    World::enqueue_leader_election,
    World::enqueue_node_lifecycle,
    World::enqueue_taint_eviction,
    World::enqueue_pod_gc,
    World::enqueue_workloads,
    World::enqueue_volumes,
    World::enqueue_scheduler,
    World::enqueue_attach_detach,
    World::enqueue_kubelets,
];

/// The maximum number of passes over all controllers at one instant. The limit prevents an infinite
/// loop if the controllers are in a livelock.
const MAX_ROUNDS: usize = 1000;

impl World {
    /// Returns the state without the details that cannot affect the future, so that equivalent
    /// states compare equal.
    #[must_use]
    pub fn canonicalize(&self) -> World {
        let mut world = self.clone();
        // A pod's `last_attempt_generation` is only compared with the current generation, so the
        // exact numbers do not matter. Renumber them as 1 (current) and 0 (stale).
        for pod in &mut world.pods {
            pod.last_attempt_generation =
                u64::from(pod.last_attempt_generation == world.generation);
        }
        world.generation = 1;
        world
    }

    /// Returns the upcoming actions of one controller, for the objects in `work_set`.
    fn work_queue<'w>(&'w self, enqueue: Enqueue, work_set: &'w WorkSet) -> WorkQueue<'w> {
        let mut queue = WorkQueue {
            world: self,
            work_set,
            is_control_plane_idle: self.is_control_plane_idle(),
            due: Vec::new(),
            next_wakeup: None,
        };
        enqueue(self, &mut queue);
        queue
    }

    /// Returns all controller actions that are due now, in a fixed order.
    #[must_use]
    pub fn due_actions(&self) -> Vec<ControllerAction> {
        self.due_actions_in(&WorkSet::new(self, &[]))
    }

    /// Like [`World::due_actions`], but looks only at the objects in `work_set`.
    pub(crate) fn due_actions_in(&self, work_set: &WorkSet) -> Vec<ControllerAction> {
        CONTROLLERS
            .iter()
            .flat_map(|&enqueue| self.work_queue(enqueue, work_set).due)
            .collect()
    }

    /// Returns when the next action becomes due unless something changes earlier, or `None` if none
    /// will.
    #[must_use]
    pub fn next_wakeup(&self) -> Option<Millis> {
        self.next_wakeup_in(&WorkSet::new(self, &[]))
    }

    /// Like [`World::next_wakeup`], but looks only at the objects in `work_set`.
    pub(crate) fn next_wakeup_in(&self, work_set: &WorkSet) -> Option<Millis> {
        CONTROLLERS
            .iter()
            .filter_map(|&enqueue| self.work_queue(enqueue, work_set).next_wakeup)
            .min()
    }

    /// Runs every action that becomes due up to `end`. The clock stops at the last of them, which
    /// may be before `end`.
    pub(crate) fn run(&mut self, end: Millis, log: &mut EventLog) {
        self.run_with(end, &mut WorkSet::new(self, log), log);
    }

    /// Like [`World::run`], but reuses the [`WorkSet`] (the objects that may need work) of an
    /// earlier call. `log` must contain an event for every change since that call.
    pub(crate) fn run_with(&mut self, end: Millis, work_set: &mut WorkSet, log: &mut EventLog) {
        work_set.update(self, log);
        loop {
            let wakeup = self.run_current_instant(work_set, log);
            match wakeup {
                Some(next) if next <= end => self.now = next,
                _ => return,
            }
        }
    }

    /// Runs the controllers without advancing time, until no action is due or [`MAX_ROUNDS`] is
    /// reached. Returns when the next action becomes due.
    fn run_current_instant(
        &mut self,
        work_set: &mut WorkSet,
        log: &mut EventLog,
    ) -> Option<Millis> {
        let mut wakeup = None;
        for _ in 0..MAX_ROUNDS {
            wakeup = None;
            let mut any_ran = false;
            work_set.prune(self);
            for enqueue in CONTROLLERS {
                let queue = self.work_queue(enqueue, work_set);
                wakeup = wakeup.into_iter().chain(queue.next_wakeup).min();
                for action in queue.due {
                    // An earlier action in this round may have made this one obsolete.
                    let ran = self.run_action(action, work_set, log);
                    any_ran |= ran;
                }
            }
            if !any_ran {
                break;
            }
        }
        wakeup
    }

    /// Returns when an action is due, or `None` if it is not due in the current state.
    fn action_due_at(&self, action: ControllerAction) -> Option<Millis> {
        match action {
            ControllerAction::SyncWorkload(id) => self.workload_sync_at(id),
            ControllerAction::SyncClaim(id) => self.claim_sync_at(id),
            ControllerAction::Provision(id) => self.provision_at(id),
            ControllerAction::ControllerExpand(id) => self.controller_expand_at(id),
            ControllerAction::NodeExpand(id) => self.node_expand_at(id),
            ControllerAction::Reclaim(id) => self.reclaim_at(id),
            ControllerAction::Schedule(id) => self.schedule_at(id),
            ControllerAction::ReconcileAttachments => self.next_reconcile_at(),
            ControllerAction::CompleteCall(call) => self.call_end_at(&call),
            ControllerAction::ResumeHeartbeat(id) => self.heartbeat_resumes_at(id),
            ControllerAction::ReportVolumesInUse(id) => self.volume_report_at(id),
            ControllerAction::WriteBack(id) => self.write_back_at(id),
            ControllerAction::Mount(id) => self.mount_at(id),
            ControllerAction::StartContainer(id) => self.start_at(id),
            ControllerAction::StopContainer(id) => self.stop_at(id),
            ControllerAction::Unmount(id) => self.unmount_at(id),
            ControllerAction::MarkNodeUnreachable(id) => self.unreachable_at(id),
            ControllerAction::TaintNode(id) => self.taint_at(id),
            ControllerAction::Evict(id) => self.eviction_at(id),
            ControllerAction::GarbageCollectPod(id) => self.pod_gc_at(id),
            ControllerAction::AcquireLeadership => self.leader_elected_at(),
        }
    }

    /// Runs an action if it is still due. Returns whether it ran.
    pub(crate) fn run_action(
        &mut self,
        action: ControllerAction,
        work_set: &mut WorkSet,
        log: &mut EventLog,
    ) -> bool {
        if self.is_control_plane_idle() && action.is_control_plane() {
            return false;
        }
        let due_at = self
            .action_due_at(action)
            .and_then(|time| self.delayed_by_stalls(action, time));
        if due_at.is_none_or(|time| time > self.now) {
            return false;
        }

        match action {
            ControllerAction::SyncWorkload(id) => self.sync_workload(id, log),
            ControllerAction::SyncClaim(id) => self.sync_claim(id, log),
            ControllerAction::Provision(id) => self.provision(id, log),
            ControllerAction::ControllerExpand(id) => self.controller_expand(id, log),
            ControllerAction::NodeExpand(id) => self.node_expand(id, log),
            ControllerAction::Reclaim(id) => self.reclaim(id, log),
            ControllerAction::Schedule(id) => self.schedule(id, &mut work_set.scheduler, log),
            ControllerAction::ReconcileAttachments => self.reconcile_attachments(log),
            ControllerAction::CompleteCall(call) => self.complete_call(&call, log),
            ControllerAction::ResumeHeartbeat(id) => self.resume_heartbeat(id, log),
            ControllerAction::ReportVolumesInUse(id) => self.report_volumes_in_use(id, log),
            ControllerAction::WriteBack(id) => self.write_back(id, log),
            ControllerAction::Mount(id) => self.mount(id, log),
            ControllerAction::StartContainer(id) => self.start_container(id, log),
            ControllerAction::StopContainer(id) => self.stop_container(id, log),
            ControllerAction::Unmount(id) => self.unmount(id, log),
            ControllerAction::MarkNodeUnreachable(id) => self.mark_unreachable(id, log),
            ControllerAction::TaintNode(id) => self.taint_unreachable(id, log),
            ControllerAction::Evict(id) => self.terminate_pod(id, Actor::TaintEviction, log),
            ControllerAction::GarbageCollectPod(id) => self.garbage_collect_pod(id, log),
            ControllerAction::AcquireLeadership => self.acquire_leadership(log),
        }
        // The work set is updated from events. When the kubelet of a deleted Node reconnects, the
        // status of its pods changes without an event, so the work set has to be rebuilt.
        if let ControllerAction::ResumeHeartbeat(_) = action {
            *work_set = WorkSet::new(self, log);
        }
        work_set.update(self, log);
        true
    }

    fn execute(&mut self, command: &Command, log: &mut EventLog) -> Result<(), Rejection> {
        let fallback = match *command {
            Command::Advance(duration) => {
                let end = self.now + duration;
                self.run(end, log);
                self.now = end;
                EventKind::TimePassed
            }
            Command::Settle(duration) => {
                self.run(self.now + duration, log);
                EventKind::NothingToDo
            }
            Command::Tick => {
                self.now = self.next_wakeup().unwrap_or(self.now);
                EventKind::TimePassed
            }
            Command::RunController(action) => {
                self.run_action(action, &mut WorkSet::new(self, log), log);
                EventKind::NothingToDo
            }
            _ => return self.handle_command(command, log),
        };

        // Every accepted command emits at least one event.
        if log.is_empty() {
            self.record_event(log, command.actor(), fallback, ObjectRefs::default());
        }
        Ok(())
    }
}

impl Model for World {
    type Command = Command;
    type Event = Event;
    type Rejection = Rejection;

    /// Runs the command on a copy, because advancing time can trigger many actions.
    fn decide(&self, command: &Command) -> Result<Vec<Event>, Rejection> {
        self.clone().apply(command)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Rejection> {
        let mut log = EventLog::new();
        self.execute(command, &mut log)?;
        Ok(log)
    }

    fn violated_invariant(&self) -> Option<&'static str> {
        self.check_invariants()
    }

    fn slug(rejection: &Rejection) -> &'static str {
        rejection.rule.as_str()
    }
}
