//! Stops containers, and cleans up after their pod.
//!
//! A deleted pod goes through three steps, and the model sets the time of each:
//! [`PodSync::begin_termination`], [`PodSync::stop_pod`] and [`PodSync::tear_down`].
//!
//! Source: Kubernetes v1.34 `SyncTerminatingPod` and `SyncTerminatedPod` in
//! `pkg/kubelet/kubelet.go`, and `killContainer` in `pkg/kubelet/kuberuntime`.

use super::{PodSync, Probes, root_disk};
use crate::json::JsonExt;
use crate::objects::values::duration;
use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::container::{Exit, KILLED, LOST, State};
use crate::runtime::to_unix;
use crate::store::DeleteOptions;
use serde_json::Value;
use tsunagu_databases::Server;
use tsunagu_i18n::localized;
use tsunagu_model::time::Millis;
use tsunagu_shell::ProcessGroup;

/// The longest delay before the kubelet tries again to remove the volumes of a pod.
const TEARDOWN_RETRY: Millis = Millis::minutes(2);

impl PodSync<'_> {
    /// Asks the containers to stop, once the kubelet has learned that their pod is being deleted.
    pub(super) fn begin_termination(&mut self) {
        let is_deleted = self.pod.deletion_requested_at.is_some() && self.is_connected();
        if !is_deleted || self.sandbox().is_stopping {
            return;
        }
        self.sandbox_mut().is_stopping = true;
        let object = self.object.clone();
        for (index, spec) in object.spec().all_containers().enumerate() {
            self.begin_stop(index, spec);
        }
    }

    /// Runs the hook of a container of a deleted pod, and signals it. nginx, and a database whose
    /// hook has not finished, go on until the model stops the pod.
    fn begin_stop(&mut self, index: usize, spec: &Value) {
        let Some(id) = self.container(index).process() else {
            return;
        };
        let message = format!("Stopping container {}", spec.text("/name"));
        self.prepare_stop(index, spec, &message);
        if !self.is_in_hook(index) {
            self.stop_server(index);
        }
        let deadline = to_unix(self.object.deletion_deadline());
        if let Some(process) = self.runtime.process_mut(id) {
            process.group.terminate(Some(deadline));
        }
    }

    /// Says why a container is stopped, and runs its `preStop` hook.
    fn prepare_stop(&mut self, index: usize, spec: &Value, message: &str) {
        self.record("Killing", message);
        self.run_hook(index, spec.at("/lifecycle/preStop"));
        if self.has_hook_failed(index) {
            self.warn("FailedPreStopHook", "PreStopHook failed");
        }
    }

    /// Stops a container that has failed a `probe`, by force after the grace period.
    pub(super) fn kill_unhealthy(
        &mut self,
        index: usize,
        spec: &Value,
        probe: &Value,
        message: &str,
    ) {
        if self.sandbox().is_stopping || self.container(index).kill_at.is_some() {
            return;
        }
        let own_grace = probe["terminationGracePeriodSeconds"].as_u64();
        let grace = own_grace.unwrap_or(self.object.spec().termination_grace_seconds());
        let deadline = self.world.now() + duration(grace);
        self.prepare_stop(index, spec, message);

        let container = self.container_mut(index);
        container.kill_at = Some(deadline);
        // A failed `preStop` hook must not pass for a failed `postStart` hook.
        container.hook = None;
        self.runtime.terminate(self.world, self.place(index));
        self.runtime.mark_dirty(self.id);
    }

    /// Lets the database of a container shut down cleanly.
    pub(super) fn stop_server(&mut self, index: usize) {
        let place = self.place(index);
        self.runtime
            .with_server(self.world, place, Server::terminate);
    }

    /// Ends the processes of a container, if it runs. Its own files are lost.
    pub(super) fn end_container(&mut self, index: usize, code: u8) {
        let finished_at = self.world.now();
        let container = self.container_mut(index);
        let State::Running { since, .. } = container.state else {
            return;
        };
        container.state = State::Terminated(Exit {
            code,
            started_at: since,
            finished_at,
        });
        container.runs_nginx = false;
        container.server = None;
        container.observation = None;
        container.probes = Probes::default();
        self.runtime.kill_all(self.place(index));
        self.runtime.disks.remove(&root_disk(self.id, index));
    }

    /// Ends all containers and unmounts the volumes, because the pod is being deleted or has
    /// finished, or its node is off. It does nothing for a pod that has mounted nothing.
    pub(super) fn stop_pod(&mut self) {
        let early_volumes = std::mem::take(&mut self.sandbox_mut().early_volumes);
        if self.sandbox_mut().volumes.take().is_none() && early_volumes.is_empty() {
            return;
        }
        // Only a loss of power takes the mounts of a pod that should go on.
        let is_lost =
            self.pod.mounted_at.is_none() && self.pod.is_active() && !self.pod.is_finished();
        for index in 0..self.containers().len() {
            if self.sandbox().is_stopping {
                self.note_if_cut_short(index);
            }
            if is_lost {
                self.lose_container(index);
            } else {
                self.shut_down_container(index);
            }
        }
        self.runtime.unmount_volumes(self.world, self.id);
    }

    fn lose_container(&mut self, index: usize) {
        self.end_container(index, LOST);
        self.container_mut(index).mounts.clear();
        // After a reboot, the init containers run again.
        if self.is_init(index) && self.object.spec().restart_policy() != "Never" {
            self.container_mut(index).state = State::New;
        }
    }

    /// Ends a container without waiting for it.
    pub(super) fn shut_down_container(&mut self, index: usize) {
        if self.node().is_some_and(|node| node.powered) {
            self.stop_server(index);
        }
        // Whatever else exits on the signal has done so by now.
        let exits_cleanly = self.container(index).runs_nginx;
        self.end_container(index, if exits_cleanly { 0 } else { KILLED });
    }

    /// Tells the reader if a container would have used more of its grace period.
    fn note_if_cut_short(&mut self, index: usize) {
        let deadline = to_unix(self.object.deletion_deadline());
        let is_busy = |group: &ProcessGroup| {
            group.is_handling_signal() || group.next_wakeup().is_some_and(|time| time < deadline)
        };
        let main = self.container(index).process();
        let main = main.and_then(|id| self.runtime.process(id));
        if main.is_some_and(|process| is_busy(&process.group)) || self.is_in_hook(index) {
            self.runtime.notes.say(localized!(
                "ここでは Pod が数秒で止まるため、スクリプト、フック、TERM ハンドラーのいずれかを途中で打ち切った。実際の kubelet は terminationGracePeriodSeconds まで待つ。",
                "Pods stop within seconds here, which has cut a script, a hook or a TERM handler short. A real kubelet waits up to terminationGracePeriodSeconds."
            ));
        }
    }

    /// Removes the directory of a pod that has ended. Finalizers do not delay this, but a user's
    /// mount in that directory does. After such a delay, this function also deletes the Pod object,
    /// which `cluster/mirror.rs` otherwise does.
    pub(super) fn tear_down(&mut self) {
        if !self.runtime.user_mounts(self.world, self.id).is_empty() {
            self.runtime
                .remove_through_mounts(self.world, self.id, &self.object);
            self.wake_at(self.world.now() + TEARDOWN_RETRY);
        } else if self.pod.removed {
            self.runtime.remove_volumes(self.world, self.id);
            self.runtime.sandboxes.remove(&self.id);
            self.runtime.reported.remove(&self.id);
            if self.is_in_api {
                self.store
                    .delete(&self.object.key, DeleteOptions::IMMEDIATE);
            }
        }
    }
}
