//! Decides what each container of a running pod does next: start, go on, end or back off.
//!
//! Source: Kubernetes v1.34 `computePodActions` and `doBackOff` in `pkg/kubelet/kuberuntime`.

use super::PodSync;
use crate::json::JsonExt;
use crate::objects::{ContainerExt, PodSpecExt, ResourceExt};
use crate::runtime::container::{Exit, KILLED, State};
use crate::runtime::{ProcessId, from_unix};
use serde_json::Value;
use tsunagu_databases::Server;
use tsunagu_model::time::Millis;

/// The delay of the second restart in a row. The first has none, and each further one twice as much.
const INITIAL_BACKOFF_SECONDS: u64 = 10;
const MAX_BACKOFF_SECONDS: u64 = 300;
/// After a run this long, the delays start over.
const BACKOFF_RESET: Millis = Millis::minutes(10);

impl PodSync<'_> {
    /// Starts, restarts or ends each container until nothing more can happen to it at this instant,
    /// and runs the probes that are due.
    pub(super) fn sync_containers(&mut self) {
        let object = self.object.clone();
        let mut may_start = true;
        for (index, spec) in object.spec().all_containers().enumerate() {
            self.tend_server(index);
            while self.step(index, spec, may_start) {}

            let is_starting = self.is_in_hook(index) && !self.sandbox().is_stopping;
            self.container_mut(index).is_starting = is_starting;
            if self.container(index).is_running() {
                self.run_probes(index, spec);
            }
            may_start &= self.lets_next_start(index, spec);
        }
    }

    /// An init container holds up all later ones until it has succeeded, and a sidecar until it has
    /// passed its startup probe.
    fn lets_next_start(&self, index: usize, spec: &Value) -> bool {
        let container = self.container(index);
        if !self.is_init(index) {
            true
        } else if spec.is_sidecar() {
            container.has_started() && container.probes.has_started()
        } else {
            container.has_succeeded()
        }
    }

    /// Lets the database of a container do its background work. Once it has stopped, the program
    /// that started it goes on.
    fn tend_server(&mut self, index: usize) {
        let place = self.place(index);
        let next_tick = self.runtime.with_server(self.world, place, Server::tick);
        if let Some(time) = next_tick.flatten() {
            self.wake_at(from_unix(time));
        }

        let container = self.container_mut(index);
        let stopped = container.server.take_if(|server| server.has_stopped());
        if stopped.is_some()
            && let Some(id) = container.process()
            && let Some(process) = self.runtime.process_mut(id)
        {
            process.group.wake();
            self.runtime.mark_dirty(self.id);
        }
    }

    /// Takes a container to its next state, and returns whether it has one.
    fn step(&mut self, index: usize, spec: &Value, may_start: bool) -> bool {
        let container = self.container(index);
        // The image is the only field of a container that an update can change.
        let is_outdated = spec.image() != container.image;
        match container.state {
            State::Running { process, .. } => self.end_if_due(index, process, is_outdated),
            _ if self.sandbox().is_stopping => false,
            State::Terminated(exit) if self.should_restart(index, spec, exit) => {
                self.back_off(index, spec, exit);
                true
            }
            State::Waiting { until, .. } if until > self.world.now() && !is_outdated => {
                self.wake_at(until);
                false
            }
            State::New | State::Waiting { .. } if may_start => self.start_container(index, spec),
            _ => false,
        }
    }

    /// Ends a running container that has exited or has to go. Returns whether it has ended.
    fn end_if_due(&mut self, index: usize, process: ProcessId, is_outdated: bool) -> bool {
        let exit_code = match self.runtime.process(process) {
            Some(process) => process.group.exit_code(),
            None => Some(KILLED),
        };
        let kill_at = self.container(index).kill_at;

        if self.has_hook_failed(index) && !self.sandbox().is_stopping {
            self.warn("FailedPostStartHook", "PostStartHook failed");
            self.end_container(index, KILLED);
        } else if let Some(code) = exit_code {
            self.end_container(index, code);
        } else if is_outdated {
            self.stop_server(index);
            self.end_container(index, 0);
        } else if kill_at.is_some_and(|time| time <= self.world.now()) {
            self.end_container(index, KILLED);
        } else {
            if let Some(time) = kill_at {
                self.wake_at(time);
            }
            return false;
        }
        true
    }

    fn should_restart(&self, index: usize, spec: &Value, exit: Exit) -> bool {
        // A container that was stopped for a probe has failed, even if it has exited with 0.
        let has_failed = exit.code != 0 || self.container(index).kill_at.is_some();
        match self.object.spec().restart_policy() {
            _ if spec.is_sidecar() => true,
            "Never" => false,
            "Always" if !self.is_init(index) => true,
            _ => has_failed,
        }
    }

    /// Has a container that has exited wait for its restart.
    fn back_off(&mut self, index: usize, spec: &Value, exit: Exit) {
        let failures = if exit.finished_at - exit.started_at >= BACKOFF_RESET {
            0
        } else {
            self.container(index).failures
        };
        let seconds = backoff_seconds(failures);
        let (name, pod) = (spec.text("/name"), self.object.key.name.clone());
        if seconds > 0 {
            let message = format!("Back-off restarting failed container {name} in pod {pod}");
            self.warn("BackOff", message);
        }

        let until = self.world.now() + Millis::secs(seconds);
        let container = self.container_mut(index);
        container.state = State::Waiting {
            reason: "CrashLoopBackOff",
            message: format!("back-off {seconds}s restarting failed container={name} pod={pod}"),
            until,
        };
        container.last_exit = Some(exit);
        container.failures = failures + 1;
    }
}

/// Returns the delay of a restart that follows this many earlier failures in a row.
fn backoff_seconds(failures: u32) -> u64 {
    let Some(doublings) = failures.checked_sub(1) else {
        return 0;
    };
    INITIAL_BACKOFF_SECONDS
        .saturating_mul(2_u64.saturating_pow(doublings))
        .min(MAX_BACKOFF_SECONDS)
}
