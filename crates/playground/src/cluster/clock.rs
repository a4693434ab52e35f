//! Runs the cluster. The clock jumps from one step to the next, and at each instant the containers,
//! the controllers and the model take [turns](Cluster::react) until none has anything left to do.
//!
//! This stands for the control loops of a real cluster, which all run at the same time.
//!
//! On the clock, a *step* is a time at which the model, a controller or the runtime has something
//! scheduled. The steps in which [`Cluster::work`] is counted are an unrelated unit of computation.

use super::{
    Cluster, admission, forward, mirror, obstacles, platforms, protection, provisioner, recycler,
    snapshots, stops,
};
use crate::controllers::{self, Api, Memory};
use crate::limits;
use crate::runtime::FailureDomains;
use crate::store::{Object, Store};
use std::rc::Rc;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{Event, EventKind};
use tsunagu_model::time::Millis;

/// After a change, the clock runs on for as long as the next step is this close. That covers
/// starting a pod, but not noticing a failed node.
const SHORT_WAIT: Millis = Millis::secs(20);
/// For that purpose, the steps of a container count for this long after its start.
const STARTUP: Millis = Millis::secs(30);
/// The longest that the clock runs on after a change.
const MAX_CATCH_UP: Millis = Millis::minutes(2);
/// What a write to the store counts as in the work of a session.
const STEPS_PER_WRITE: u64 = 300;

/// The controllers' state, and what is needed to decide when they have to run.
#[derive(Clone, Default)]
pub(super) struct ControllerManager {
    pub(super) memory: Memory,
    /// The version of the store at the start of their last round.
    seen_version: u64,
    /// Whether the controllers have failed to settle, which stops the clock permanently.
    is_looping: bool,
    /// Whether the controllers and the kubelets process every object, even if it needs no work. A
    /// test compares the results with and without this.
    #[cfg(test)]
    pub(super) looks_at_everything: bool,
}

impl ControllerManager {
    /// Returns whether the store has changed since the last round, or a timer has ended.
    fn has_work(&self, store: &Store) -> bool {
        self.seen_version != store.version
            || self.memory.timer.has_ended(store.now)
            || self.memory.next_cron_job.has_ended(store.now)
    }

    /// Each round sets the timers anew.
    fn begin_round(&mut self, store: &Store) {
        self.memory.timer.clear();
        self.memory.next_cron_job.clear();
        self.seen_version = store.version;
    }
}

/// When the next step is.
impl Cluster {
    /// Returns an estimate of the computation that simulating this cluster has taken so far, in the
    /// same unit as [`limits::INPUT_STEPS`].
    pub(crate) fn work(&self) -> u64 {
        self.model.steps() + self.runtime.steps + self.store.version * STEPS_PER_WRITE
    }

    /// Returns whether the clock has stopped at one of the [`limits`]. There is no next step then.
    pub(crate) fn is_exhausted(&self) -> bool {
        self.manager.is_looping || self.work() >= self.work_limit || self.now() >= limits::TIME
    }

    /// Returns the next time at which a timer of the model or of a controller expires. CronJob
    /// schedules do not count.
    pub(crate) fn next_control_step(&self) -> Option<Millis> {
        self.earliest([self.model.next_wakeup(), self.manager.memory.timer.end()])
    }

    /// Returns the [`Cluster::next_control_step`], or the next wakeup of a kubelet, a process or a
    /// probe if that is earlier. Processes and probes count only if they started at or after
    /// `since`.
    pub(crate) fn next_step(&self, since: Millis) -> Option<Millis> {
        self.earliest([self.next_control_step(), self.runtime.next_wakeup(since)])
    }

    /// Returns the time of the next step of any controller or container. A CronJob counts only if
    /// it is due by `horizon`.
    pub(crate) fn next_step_with_cron_jobs(&self, horizon: Millis) -> Option<Millis> {
        let cron_job = self.manager.memory.next_cron_job.end();
        let cron_job = cron_job.filter(|time| *time <= horizon);
        self.earliest([self.next_step(Millis::ZERO), cron_job])
    }

    fn earliest(&self, times: [Option<Millis>; 2]) -> Option<Millis> {
        if self.is_exhausted() {
            return None;
        }
        times.into_iter().flatten().min()
    }
}

/// Advancing the clock.
impl Cluster {
    /// Runs the cluster until the time `end`, or until the clock stops.
    pub(crate) fn advance_to(&mut self, end: Millis) {
        let end = end.min(limits::TIME);
        self.settle();
        while self.now() < end && !self.is_exhausted() {
            let next = self.next_step_with_cron_jobs(end).unwrap_or(end);
            let next = next.clamp(self.now() + Millis(1), end);
            self.step_model(next - self.now());
            mirror::after_step(self);
            self.settle();
        }
        self.store.expire_events();
    }

    /// Advances the clock for as long as the next step is at most [`SHORT_WAIT`] away, so that a
    /// reader sees the outcome of a command without having to wait.
    pub(crate) fn catch_up(&mut self) {
        let end = self.now() + MAX_CATCH_UP;
        while let Some(next) = self.next_step(self.now() - STARTUP)
            && next <= end.min(self.now() + SHORT_WAIT)
        {
            self.advance_to(next.max(self.now() + Millis(1)));
        }
        stops::explain_waits(self);
    }

    /// Runs the cluster until a node, a pod or a volume changes in a way that `kubectl get` shows,
    /// but not beyond the time `end`.
    pub(crate) fn advance_to_next_change(&mut self, end: Millis) {
        let known = self.events().count();
        while !self.events().skip(known).any(is_visible_change)
            && self.now() < end
            && let Some(next) = self.next_control_step()
        {
            self.advance_to(next.clamp(self.now() + Millis(1), end));
        }
    }
}

/// One instant.
impl Cluster {
    /// Lets the controllers and the containers react to each other, without advancing the clock.
    pub(crate) fn settle(&mut self) {
        let first_version = self.store.version;
        let mut turns = 0;
        while !self.manager.is_looping && self.react() {
            turns += 1;
            if turns + self.store.version - first_version > limits::WRITES {
                self.manager.is_looping = true;
                self.runtime.notes.push(localized!(
                    "コントローラーが互いの変更を打ち消し続けるため、シミュレーションを止めた。直前の操作を元に戻すと続けられる。",
                    "The controllers keep undoing each other's work, so the simulation has stopped. Undo the last step to go on."
                ));
            }
        }
        self.extend_trail();
    }

    /// Gives the containers, the controllers, the model and the kubelets one turn each. Returns
    /// `false` if there was nothing to do.
    fn react(&mut self) -> bool {
        #[cfg(test)]
        if self.manager.looks_at_everything {
            self.manager.memory.work_set.add_all();
            self.runtime.forget_reports();
        }
        self.runtime.run_due(&self.store, &self.model);

        let has_user_acted = self.activity.take_unseen();
        if has_user_acted || self.manager.has_work(&self.store) {
            self.manager.begin_round(&self.store);
            if self.model.api_outage_since().is_none() {
                self.run_controllers();
            }
        } else if !self.model.has_unmirrored_events() && !self.runtime.has_dirty_pods() {
            return false;
        }

        self.step_model(Millis::ZERO);
        if has_user_acted {
            mirror::after_user(self);
        } else {
            mirror::after_step(self);
        }
        true
    }

    fn run_controllers(&mut self) {
        self.store.collect_garbage();
        self.with_api(controllers::run);
        // The rest need the model to know the new pods and PVCs.
        forward::changes(self);
        protection::sync(self);
        platforms::sync_classes(self);
        recycler::sync(self);
        snapshots::sync(self);
        provisioner::sync(self);
        obstacles::sync(self);
        stops::explain_default_class(self);
    }

    /// Runs an action as a controller, whose new objects go through admission as a user's do.
    pub(super) fn with_api<T>(
        &mut self,
        action: impl FnOnce(&mut Api<'_>, &FailureDomains) -> T,
    ) -> T {
        let admit = |object: &Object, store: &Store| admission::admit(object, store, &self.model);
        let mut api = Api::new(
            &mut self.store,
            &admit,
            &mut self.manager.memory,
            &mut self.runtime.notes,
        );
        action(&mut api, &self.runtime.domains)
    }

    fn step_model(&mut self, duration: Millis) {
        self.model.advance(duration);
        self.store.now = self.now();
    }

    /// Adds this state to the trail, if one is kept and something has happened since its last.
    fn extend_trail(&mut self) {
        // The copy must not have a trail of its own.
        let Some(mut trail) = self.trail.take() else {
            return;
        };
        let is_news = trail
            .last()
            .is_none_or(|last| self.model.has_events_since(&last.model));
        if is_news && trail.len() < limits::TRAIL {
            trail.push(Rc::new(self.clone()));
        }
        self.trail = Some(trail);
    }
}

/// Returns whether an event changes what `kubectl get` shows of a node, a pod or a volume.
fn is_visible_change(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::NodeUnreachable
            | EventKind::NodeReady
            | EventKind::PodTerminating
            | EventKind::PodDeleted
            | EventKind::Running
            | EventKind::ReadinessChanged
            | EventKind::Attached
            | EventKind::Detached
            | EventKind::Bound
            | EventKind::VolumeDeleted
            | EventKind::FileSystemResized
    )
}
