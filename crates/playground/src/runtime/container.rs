//! A container as its runtime keeps it: its state, its log, and what it was last started with.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/container`, and `convertToAPIContainerStatuses` in
//! `pkg/kubelet/kubelet_pods.go`.
//!
//! Not modeled: CPU and memory, so nothing is throttled or killed for using too much.

pub(super) mod environment;
pub(super) mod file_system;
mod log;
pub(super) mod references;

pub(super) use file_system::{DOCUMENT_ROOT, NGINX_FILES, NGINX_LOGS};
pub(crate) use log::Log;

use super::ProcessId;
use super::images::Image;
use super::kubelet::{Observation, Probes};
use super::mounts::Binding;
use crate::objects::ContainerExt;
use serde_json::{Value, json};
use std::rc::Rc;
use tsunagu_databases::Server;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;
use tsunagu_shell::{Disk, Environment, Mount};

/// The exit code of a container that the runtime could not start.
pub(super) const START_ERROR: u8 = 128;
/// The exit code after SIGKILL.
pub(crate) const KILLED: u8 = 137;
/// The exit code of a container whose machine went down.
pub(super) const LOST: u8 = 255;
/// The reason why a container waits after a [`ConfigError`].
pub(super) const CONFIG_ERROR: &str = "CreateContainerConfigError";

/// The state of one container of a pod, across all of its restarts.
#[derive(Clone, Default)]
pub(crate) struct Container {
    pub(super) state: State,
    /// How the previous run ended, if the container is now running again or waiting to restart.
    pub(super) last_exit: Option<Exit>,
    pub(super) restarts: u32,
    /// The failures in a row, which set the delay of the next restart.
    pub(super) failures: u32,
    pub(crate) log: Log,
    pub(super) previous_log: Option<Log>,

    // What it was last started with.
    /// The seed from which its `containerID` is generated. Each run has a different seed.
    pub(super) seed: u64,
    /// Why the runtime could not start it.
    pub(super) start_error: Option<String>,
    /// The image as the spec named it.
    pub(super) image: String,
    pub(super) image_facts: Rc<Image>,
    /// The command line with which it was last started. It is empty until the first start.
    pub(super) command: Vec<String>,
    pub(super) environment: Environment,
    /// Its root file system before it ran, for finding out which files it has written since.
    pub(super) initial_disk: Option<Disk>,
    /// Its mounts, starting with the root, but without those that propagate from its node. The list
    /// is empty if its last start failed, or if its node has lost power since.
    pub(super) mounts: Vec<Mount>,
    /// The volumes through which mounts propagate.
    pub(super) bindings: Vec<Binding>,

    // What is going on in it.
    /// Whether nginx is listening.
    pub(super) runs_nginx: bool,
    /// The database that is running.
    pub(super) server: Option<Rc<Server>>,
    pub(super) probes: Probes,
    /// A snapshot of its files, free space and servers, taken when they last changed. Comparing
    /// with it shows whether the container's probes and database need to run again.
    pub(super) observation: Option<Rc<Observation>>,
    /// The time at which it is killed, if it has been asked to stop for a restart and does not
    /// exit.
    pub(super) kill_at: Option<Millis>,
    /// The process of its `postStart` hook, and later of its `preStop` hook.
    pub(super) hook: Option<ProcessId>,
    /// Whether its `postStart` hook has yet to finish.
    pub(super) is_starting: bool,
}

#[derive(Clone, Default, PartialEq)]
pub(super) enum State {
    /// The kubelet has not tried to start it.
    #[default]
    New,
    /// It cannot start, or not before the time `until`.
    Waiting {
        reason: &'static str,
        message: String,
        until: Millis,
    },
    Running {
        since: Millis,
        process: ProcessId,
    },
    Terminated(Exit),
}

/// How one run of a container has ended.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Exit {
    pub(super) code: u8,
    pub(super) started_at: Millis,
    pub(super) finished_at: Millis,
}

/// Why the kubelet cannot turn the spec of a container into a request to the runtime. It is the
/// message of a `CreateContainerConfigError`.
pub(super) struct ConfigError(pub(super) String);

impl Container {
    /// Returns the process of its command, while that runs.
    pub(crate) fn process(&self) -> Option<ProcessId> {
        match self.state {
            State::Running { process, .. } => Some(process),
            _ => None,
        }
    }

    /// Returns whether its command runs, and its `postStart` hook has finished.
    pub(super) fn is_running(&self) -> bool {
        self.process().is_some() && !self.is_starting
    }

    /// Returns whether it has ever been started.
    pub(crate) fn has_started(&self) -> bool {
        !self.command.is_empty()
    }

    /// Returns its exit code, unless it is running or will run.
    pub(crate) fn exit_code(&self) -> Option<u8> {
        match self.state {
            State::Terminated(exit) => Some(exit.code),
            _ => None,
        }
    }

    /// Returns whether it has exited with 0, and will not run again.
    pub(super) fn has_succeeded(&self) -> bool {
        self.exit_code() == Some(0)
    }

    /// Returns the code of its last exit, even if it has been restarted since.
    pub(crate) fn last_exit_code(&self) -> Option<u8> {
        self.exit_code().or(self.last_exit.map(|exit| exit.code))
    }

    /// Returns the log for `kubectl logs --previous`: that of the run before the latest restart or,
    /// while the container is waiting to restart, that of the run that has just ended.
    pub(crate) fn previous_log(&self) -> Option<&Log> {
        if matches!(self.state, State::Waiting { .. }) {
            Some(&self.log)
        } else {
            self.previous_log.as_ref()
        }
    }

    /// Returns its `ContainerStatus`, with null for a missing field. `pending_reason` is the
    /// waiting reason to show before its first start.
    pub(super) fn status(&self, spec: &Value, is_init: bool, pending_reason: &str) -> Value {
        let is_ready = if is_init && !spec.is_sidecar() {
            self.has_succeeded()
        } else {
            self.is_running() && self.probes.is_ready()
        };
        let last_state = self.last_exit.map(|exit| self.terminated_state(exit));
        json!({
            "containerID": self.has_started().then(|| self.container_id()),
            "image": spec.image(),
            "lastState": last_state.unwrap_or(json!({})),
            "name": spec["name"],
            "ready": is_ready,
            "restartCount": self.restarts,
            "started": self.is_running() && self.probes.has_started(),
            "state": self.current_state(pending_reason),
        })
    }

    fn current_state(&self, pending_reason: &str) -> Value {
        match &self.state {
            State::Running { since, .. } if !self.is_starting => {
                json!({"running": {"startedAt": timestamp(*since)}})
            }
            State::New | State::Running { .. } => json!({"waiting": {"reason": pending_reason}}),
            State::Waiting {
                reason, message, ..
            } => json!({"waiting": {"reason": reason, "message": message}}),
            State::Terminated(exit) => self.terminated_state(*exit),
        }
    }

    fn terminated_state(&self, exit: Exit) -> Value {
        let start_error = self.start_error.as_deref();
        let message = start_error.filter(|_| exit.code == START_ERROR);
        let reason = match exit.code {
            _ if message.is_some() => "StartError",
            0 => "Completed",
            LOST => "Unknown",
            _ => "Error",
        };
        json!({
            "terminated": {
                "exitCode": exit.code,
                "message": message,
                "reason": reason,
                "startedAt": timestamp(exit.started_at),
                "finishedAt": timestamp(exit.finished_at),
            },
        })
    }

    fn container_id(&self) -> String {
        let mut generator = fastrand::Rng::with_seed(self.seed);
        let digits: String = (0..4)
            .map(|_| format!("{:016x}", generator.u64(..)))
            .collect();
        format!("containerd://{digits}")
    }
}
