//! Tells the store and the model what the containers of a pod are doing.
//!
//! Apart from the condition `DisruptionTarget`, this is the only writer of a pod's status. It
//! therefore also sets what the scheduler, the node lifecycle controller and the pod garbage
//! collector would.
//!
//! Source: Kubernetes v1.34 `generateAPIPodStatus` in `pkg/kubelet/kubelet_pods.go`, and
//! `pkg/kubelet/status`.

use super::{PodSandbox, PodSync};
use crate::json::{JsonExt, non_empty};
use crate::objects::{PodSpecExt, ResourceExt, meta, pod};
use crate::runtime::container::{Container, KILLED, State};
use crate::runtime::network::{node_address, pod_address};
use serde_json::{Value, json};
use tsunagu_model::cluster::{Command, Node, PodPhase, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_printer::unschedulable_message;
use tsunagu_printer::yaml::{remove_nulls, timestamp};

/// A snapshot of the kubelet's state for a pod (its [`PodSandbox`]), reduced to the values that the
/// pod's status is computed from. A sync compares the snapshots from its start and its end, and
/// need not recompute the status if they are equal.
#[derive(PartialEq)]
pub(super) struct SandboxSummary {
    has_volumes: bool,
    has_failed: bool,
    containers: Vec<ContainerSummary>,
}

#[derive(PartialEq)]
struct ContainerSummary {
    state: State,
    restarts: u32,
    is_starting: bool,
    has_started: bool,
    is_ready: bool,
}

impl PodSandbox {
    pub(super) fn summary(&self) -> SandboxSummary {
        let containers = self.containers.iter().map(|container| ContainerSummary {
            state: container.state.clone(),
            restarts: container.restarts,
            is_starting: container.is_starting,
            has_started: container.probes.has_started(),
            is_ready: container.probes.is_ready(),
        });
        SandboxSummary {
            has_volumes: self.volumes.is_some(),
            has_failed: self.failure.is_some(),
            containers: containers.collect(),
        }
    }
}

impl PodSync<'_> {
    /// Returns a snapshot of the pod's containers and volumes, provided that the status in the
    /// store is up to date with them. Returns `None` if the status must be recomputed anyway,
    /// because it was never written, or the Pod object or the pod in the model has changed since.
    /// Call this at the start of a sync, before anything changes.
    pub(super) fn reported_state(&self) -> Option<SandboxSummary> {
        let sandbox = self.sandbox();
        let is_reported = self.runtime.reported.contains(&self.id);
        (is_reported && sandbox.pod.is_same_version(&self.object)).then(|| sandbox.summary())
    }

    /// Returns the commands that tell the model what it does not know yet: whether the pod is
    /// ready, which PVs it cannot write to, and whether it has ended.
    pub(super) fn commands_for_model(&self) -> Vec<Command> {
        let mut commands = Vec::new();
        if self.pod.removed {
            return commands;
        }
        let (_, main) = self.init_and_main_containers();
        let are_ready = main.iter().all(Container::is_running) && self.are_probes_passing();
        if self.pod.containers_ready != are_ready {
            commands.push(Command::SetContainersReady(self.id, are_ready));
        }
        if !self.pod.process_running || !self.pod.is_active() {
            return commands;
        }

        let unwritten = self.unwritten_volumes();
        if self.pod.unwritten_volumes != unwritten {
            commands.push(Command::SetUnwrittenVolumes(self.id, unwritten));
        }
        if let Some(succeeded) = self.outcome() {
            let pod = self.id;
            commands.push(Command::FinishPod { pod, succeeded });
        }
        commands
    }

    /// Returns the PVs of the pod that none of its containers has a writable mount of. A container
    /// counts from its first start until it has exited for good, and so also between restarts.
    fn unwritten_volumes(&self) -> Vec<VolumeId> {
        let can_write = |volume: VolumeId| {
            self.containers()
                .iter()
                .filter(|container| container.exit_code().is_none())
                .flat_map(|container| &container.mounts)
                .filter(|mount| !mount.is_read_only)
                .any(|mount| self.runtime.is_mount_of(self.world, volume, mount))
        };
        let volumes = self.pod.volumes.iter().flatten().copied();
        volumes.filter(|volume| !can_write(*volume)).collect()
    }

    /// Returns whether the pod has succeeded, once none of its containers will run again.
    fn outcome(&self) -> Option<bool> {
        let (init, main) = self.init_and_main_containers();
        let has_exited = |container: &Container| container.exit_code().is_some();
        let has_failed =
            |container: &Container| has_exited(container) && !container.has_succeeded();
        if self.sandbox().failure.is_some() || init.iter().any(has_failed) {
            return Some(false);
        }
        let have_succeeded = main.iter().all(Container::has_succeeded);
        main.iter().all(has_exited).then_some(have_succeeded)
    }

    /// Those of the sidecars count too.
    fn are_probes_passing(&self) -> bool {
        let mut containers = self.containers().iter();
        containers.all(|container| container.probes.is_ready())
    }

    /// Writes the status of the pod to the store, if it has changed.
    pub(super) fn report_status(&mut self) {
        let mut status = self.object.status().clone();
        // A running pod that was taken over from a figure needs a status, even on a silent node.
        let is_first_report =
            self.pod.node.is_some() && status["containerStatuses"].is_null() && self.has_volumes();
        if self.is_connected() || is_first_report {
            self.set_container_statuses(&mut status);
            self.set_pod_fields(&mut status);
        }
        // The pod garbage collector does this.
        if self.pod.node.is_none() && self.object.is_terminating() {
            status.set("/phase", "Failed");
        }
        let conditions = match self.pod.node {
            Some((_, scheduled_at)) => self.conditions_on_node(&status, scheduled_at),
            None => self.conditions_without_node(),
        };
        status.set("/conditions", conditions);
        remove_nulls(&mut status);

        self.store.set(&self.object.key, [(meta::STATUS, status)]);
        if let Some(reported) = self.store.get(&self.object.key).cloned() {
            self.sandbox_mut().pod = reported;
            self.runtime.reported.insert(self.id);
        }
    }

    fn has_volumes(&self) -> bool {
        self.sandbox().volumes.is_some()
    }

    fn set_container_statuses(&self, status: &mut Value) {
        let (init, main) = self.init_and_main_containers();
        let pending_reason = if init.is_empty() {
            "ContainerCreating"
        } else {
            "PodInitializing"
        };
        // The first `reached` containers have had their turn to start.
        let statuses = |containers: &[Container], specs: &[Value], is_init, reached| {
            let pairs = containers.iter().zip(specs).enumerate();
            non_empty(pairs.map(|(index, (container, spec))| {
                let mut status = container.status(spec, is_init, pending_reason);
                let is_given_up = self.sandbox().failure.is_some() && index < reached;
                if is_given_up && container.exit_code().is_none() {
                    status.set("/state", unknown_state());
                }
                status
            }))
        };
        let spec = self.object.spec();
        let reached = init.iter().rposition(was_tried).unwrap_or(0) + 1;
        status.set(
            "/initContainerStatuses",
            statuses(init, spec.init_containers(), true, reached),
        );
        let reached = if self.is_initialized() { main.len() } else { 0 };
        status.set(
            "/containerStatuses",
            statuses(main, spec.containers(), false, reached),
        );
    }

    fn is_initialized(&self) -> bool {
        let (init, main) = self.init_and_main_containers();
        init.is_empty() || main.iter().any(was_tried)
    }

    fn set_pod_fields(&self, status: &mut Value) {
        let start_time = self.pod.node.map(|(_, since)| timestamp(since));
        status.set("/startTime", start_time);
        status.set("/phase", self.phase());
        let mut addresses = self.addresses();
        if !self.has_volumes() {
            // The sandbox, which has the address, is created only after the mounts.
            addresses.set("/podIP", Value::Null);
            addresses.set("/podIPs", Value::Null);
        }
        json_patch::merge(status, &addresses);
        let failure = self.sandbox().failure.as_ref();
        status.set("/reason", failure.map(|failure| failure.reason));
        status.set("/message", failure.map(|failure| &*failure.message));
    }

    fn phase(&self) -> &'static str {
        let (_, main) = self.init_and_main_containers();
        // Only a finalizer keeps the object of such a pod.
        let is_shut_down = self.object.has_zero_grace() && !self.pod.process_running;
        match self.pod.phase {
            PodPhase::Succeeded => "Succeeded",
            PodPhase::Failed => "Failed",
            _ if is_shut_down && main.iter().all(Container::has_succeeded) => "Succeeded",
            _ if is_shut_down => "Failed",
            _ if main.iter().all(Container::has_started) => "Running",
            _ => "Pending",
        }
    }

    /// Returns the fields of the status that have the addresses of the pod and of its node.
    pub(super) fn addresses(&self) -> Value {
        let host = self.pod.node_id().map(node_address);
        let own = pod_address(self.world, self.id, self.sandbox());
        json!({"hostIP": host, "hostIPs": [{"ip": host}], "podIP": own, "podIPs": [{"ip": own}]})
    }

    /// `status` has the containers as they were last reported, which is all that the control plane
    /// knows of a node that is cut off.
    fn conditions_on_node(&self, status: &Value, scheduled_at: Millis) -> Value {
        let reported = status["containerStatuses"].as_array();
        let are_ready = reported.is_some_and(|all| all.iter().all(|one| one["ready"] == true))
            && (!self.is_connected() || self.are_probes_passing());
        let is_ready = are_ready && self.node().is_some_and(Node::is_ready) && self.pod.is_active();

        let condition = |name: &str, holds: bool| {
            let condition = json!({"type": name, "status": if holds { "True" } else { "False" }});
            self.object
                .with_transition_time(condition, self.world.now())
        };
        let readiness = |name: &str, holds: bool| {
            let mut condition = condition(name, holds);
            condition.set("/reason", (!are_ready).then(|| unready_reason(status)));
            condition
        };
        let mut scheduled = condition("PodScheduled", true);
        scheduled.set("/lastTransitionTime", timestamp(scheduled_at));
        // A machine that is off has lost the sandbox, but cannot report that.
        const SANDBOX_READY: &str = "PodReadyToStartContainers";
        let has_sandbox = (self.has_volumes() && !self.pod.is_finished())
            || (!self.is_connected() && self.object.is(SANDBOX_READY));
        let own = [
            condition(SANDBOX_READY, has_sandbox),
            condition("Initialized", self.is_initialized()),
            readiness("Ready", is_ready),
            readiness("ContainersReady", are_ready),
            scheduled,
        ];
        let others = self.object.conditions().iter();
        let disruption = others.filter(|other| other["type"] == pod::DISRUPTION_TARGET);
        own.into_iter().chain(disruption.cloned()).collect()
    }

    /// Returns null until the scheduler has failed to place the pod.
    fn conditions_without_node(&self) -> Value {
        if self.pod.unschedulable.is_empty() {
            return Value::Null;
        }
        let condition = json!({
            "type": "PodScheduled",
            "status": "False",
            "reason": "Unschedulable",
            "message": unschedulable_message(self.world, self.pod, &self.pod.unschedulable),
        });
        json!([self
            .object
            .with_transition_time(condition, self.world.now())])
    }
}

fn was_tried(container: &Container) -> bool {
    !matches!(container.state, State::New)
}

/// Returns the state of a container that was waiting when the kubelet ended its pod.
///
/// Source: `TerminatePod` in `pkg/kubelet/status`.
fn unknown_state() -> Value {
    json!({"terminated": {
        "exitCode": KILLED,
        "message": "The container could not be located when the pod was terminated",
        "reason": "ContainerStatusUnknown",
    }})
}

/// Returns why the containers of a pod with this status are not ready.
fn unready_reason(status: &Value) -> &'static str {
    match status.text("/phase") {
        "Succeeded" => "PodCompleted",
        "Failed" => "PodFailed",
        _ => "ContainersNotReady",
    }
}
