//! Operations on the cluster of a differential test: applying changes, waiting for it to settle,
//! and resetting it for the next test case.

use super::data::Data;
use super::generate::{self, DEDICATED, GPU, HIGH_PRIORITY, Manifest, RACK};
use super::state::State;
use crate::api::{Api, JsonExt, Key, Kind, ignore_status};
use crate::cache::Object;
use crate::control_plane::{Flags, Speed};
use crate::lab::{parse_name, split_volume_limits};
use crate::{Binaries, Call, Lab, Power};
use anyhow::{Context, Result, ensure};
use kube::api::DeleteParams;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};
use tsunagu_model::cluster::{CsiDriver, HOSTNAME, Label, NodeSpec, ZONE};
use tsunagu_model::names::Zone;

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The cluster has settled after this long without a change, if all pods are Ready.
const QUIET_HEALTHY: Duration = Duration::from_millis(800);
/// The quiet period if a pod is stuck: longer than the retry periods of the scheduler, binder and
/// sidecars.
const QUIET_STUCK: Duration = Duration::from_secs(3);
/// The quiet period while a command runs. `kubectl drain` retries an eviction every 5 seconds.
pub(super) const QUIET_COMMAND: Duration = Duration::from_secs(10);
/// The quiet period before a mismatch is reported, and while a slow controller is known to have
/// work left.
pub(super) const QUIET_EXTENDED: Duration = Duration::from_secs(25);
/// The quiet period while the attach/detach controller has work left. It notices a missed pod
/// deletion at its next resync (60 s), and waits up to `csiTimeout` (120 s) for a VolumeAttachment
/// that no longer exists.
const QUIET_ATTACH: Duration = Duration::from_secs(140);
/// The quiet period if the scheduler has not noticed that a pod's PVCs are now bound. It retries
/// such a pod only when it flushes its unschedulable pods. That happens every 30 s, for pods that
/// have waited for `--pod-max-in-unschedulable-pods-duration` (5 s in the lab, 5 minutes by
/// default).
const QUIET_SCHEDULER_FLUSH: Duration = Duration::from_secs(50);
/// How long the cluster may take to settle.
const TIMEOUT: Duration = Duration::from_secs(360);

/// Kinds that a test case creates in its namespace, owners first.
pub(super) const NAMESPACED: [Kind; 13] = [
    Kind::Autoscaler,
    Kind::CronJob,
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Job,
    Kind::ReplicaSet,
    Kind::ControllerRevision,
    Kind::DisruptionBudget,
    Kind::Quota,
    Kind::LimitRange,
    Kind::Pod,
    Kind::Claim,
];

/// Starts an accelerated control plane with CSI drivers and no nodes.
pub(super) fn start(binaries: &Binaries) -> Result<Lab> {
    let flags = Flags {
        speed: Speed::Accelerated,
        ..Flags::default()
    };
    let lab = Lab::empty(binaries, flags)?;
    for (driver, _) in drivers()? {
        lab.block_on(lab.fakes.add_driver(&driver))?;
    }
    lab.block_on(lab.fakes.api.create(
        &Kind::PriorityClass.named(HIGH_PRIORITY),
        json!({"value": 1000}),
    ))?;
    Ok(lab)
}

/// Returns the lab's CSI drivers and one for node-local volumes, each with its attach limit.
fn drivers() -> Result<Vec<(CsiDriver, Option<u32>)>> {
    let local = CsiDriver {
        attach_required: false,
        topology_key: Some(HOSTNAME.into()),
        ..CsiDriver::disk(parse_name("local.csi.example")?)
    };
    let mut drivers = Vec::from(crate::lab::drivers()?);
    drivers.push((local, None));
    Ok(drivers)
}

fn has_no_execute_taint(node: &Object, key: &str) -> bool {
    node.spec["taints"]
        .items()
        .any(|taint| taint["key"] == key && taint["effect"] == "NoExecute")
}

/// The cluster of one test case, with a record of everything that was done to it.
pub(super) struct Cluster<'a> {
    lab: &'a Lab,
    api: &'a Api,
    pub(super) namespace: String,
    /// Every object that was created.
    pub(super) manifests: Vec<Value>,
    /// Every other change and command, with its output.
    pub(super) transcript: String,
    /// The driver calls that currently fail, and for which object.
    failing: Vec<(Call, Key)>,
    /// The nodes that were ever powered off or disconnected.
    pub(super) stopped_nodes: Vec<String>,
    data: RefCell<Data>,
    start: Instant,
}

impl<'a> Cluster<'a> {
    pub(super) fn new(lab: &'a Lab, namespace: String) -> Cluster<'a> {
        Cluster {
            lab,
            api: &lab.fakes.api,
            namespace,
            manifests: Vec::new(),
            transcript: String::new(),
            failing: Vec::new(),
            stopped_nodes: Vec::new(),
            data: RefCell::default(),
            start: Instant::now(),
        }
    }

    pub(super) fn log(&mut self, line: impl std::fmt::Display) {
        self.transcript += &format!("[{:5.1}] {line}\n", self.start.elapsed().as_secs_f32());
    }

    pub(super) fn state(&self) -> State {
        State::read(&self.lab.fakes.cache)
    }

    /// Returns where the data of each pod is now.
    pub(super) fn data(&self) -> Data {
        self.data.borrow().clone()
    }

    pub(super) fn list(&self, kind: Kind, namespace: &str) -> Result<Vec<Value>> {
        Ok(self.lab.block_on(self.api.list(kind, namespace))?)
    }

    pub(super) fn add_nodes(&mut self, nodes: &[generate::Node]) -> Result<()> {
        for node in nodes {
            self.log(format!("{node:?}"));
            let (node_drivers, limits) = split_volume_limits(drivers()?);
            let labels = node
                .rack
                .iter()
                .map(|rack| Label::new(RACK, rack))
                .collect();
            let spec = NodeSpec {
                zone: Zone::new(node.zone).ok(),
                labels,
                capacity: node.size,
                limits,
                ..NodeSpec::new(parse_name(&node.name)?)
            };
            self.lab
                .block_on(self.lab.fakes.add_node(spec, node_drivers))?;
        }

        for node in nodes {
            self.lab.wait_until_untainted(&node.name)?;
            let key = Kind::Node.named(&node.name);
            if node.gpus > 0 {
                let gpus = json!({GPU: node.gpus.to_string()});
                let patch = json!({"status": {"capacity": gpus, "allocatable": gpus}});
                self.lab.block_on(self.api.patch_status(&key, patch))?;
            }
            if node.dedicated {
                self.patch(
                    &key,
                    json!({"spec": {"taints": [{"key": DEDICATED, "effect": "NoSchedule"}]}}),
                )?;
            }
        }
        Ok(())
    }

    /// Adds a large node in every existing zone and in one new zone, with the labels that the pods
    /// of `app` select.
    pub(super) fn add_spare_nodes(&mut self, app: &str) -> Result<()> {
        let nodes = generate::spare_nodes(&self.namespace);
        self.add_nodes(&nodes)?;
        let state = self.state();
        let labels: Value = state
            .pods(app)
            .filter_map(|pod| pod.spec["nodeSelector"].as_object())
            .flatten()
            .filter(|(key, _)| ![HOSTNAME, ZONE].contains(&key.as_str()))
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect();
        let patch = json!({"metadata": {"labels": labels}});
        for node in &nodes {
            self.patch(&Kind::Node.named(&node.name), patch.clone())?;
        }
        Ok(())
    }

    /// Creates the test case's PVCs again, unless they still exist.
    pub(super) fn recreate_claims(&mut self) -> Result<()> {
        let claims: Vec<Value> = self
            .manifests
            .iter()
            .filter(|manifest| manifest["kind"] == "PersistentVolumeClaim")
            .cloned()
            .collect();
        for claim in claims {
            self.log(format!("create Claim {}", claim["metadata"]["name"]));
            self.create((Kind::Claim, claim["metadata"]["name"].text().into(), claim))?;
        }
        Ok(())
    }

    pub(super) fn delete_quotas(&mut self) -> Result<()> {
        self.log("delete all ResourceQuotas");
        self.lab
            .block_on(self.api.delete_all(Kind::Quota, &self.namespace))?;
        Ok(())
    }

    /// Creates an object. AlreadyExists and Forbidden errors are ignored, because an earlier fault
    /// may have created the object or added a ResourceQuota.
    pub(super) fn create(&mut self, (kind, name, mut body): Manifest) -> Result<()> {
        let key = if NAMESPACED.contains(&kind) {
            kind.namespaced(&self.namespace, &name)
        } else {
            kind.named(&name)
        };
        let created = self.lab.block_on(self.api.ensure(&key, body.clone()));
        ignore_status(403, created).with_context(|| format!("cannot create {key:?}"))?;

        let resource = kind.resource();
        body["apiVersion"] = resource.api_version.into();
        body["kind"] = resource.kind.into();
        body["metadata"]["name"] = name.into();
        body["metadata"]["namespace"] = key.namespace.into();
        self.manifests.push(body);
        Ok(())
    }

    pub(super) fn patch(&mut self, key: &Key, patch: Value) -> Result<()> {
        self.log(format!("patch {:?} {} {patch}", key.kind, key.name));
        Ok(self.lab.block_on(self.api.patch(key, patch))?)
    }

    pub(super) fn delete(&mut self, key: &Key) -> Result<()> {
        self.log(format!("delete {:?} {}", key.kind, key.name));
        self.send_ignoring_not_found(self.api.delete(key, &DeleteParams::default()))
    }

    /// Deletes a workload as `kubectl delete --cascade=orphan` does, and waits until it is gone.
    pub(super) fn delete_keeping_dependents(&mut self, key: &Key) -> Result<()> {
        self.log(format!("delete {:?} {} as orphan", key.kind, key.name));
        self.send_ignoring_not_found(self.api.delete(key, &DeleteParams::orphan()))?;
        self.wait(QUIET_EXTENDED, |state| {
            state.get(key.kind, &key.name).is_none()
        })?;
        Ok(())
    }

    /// Blocks on a request, and treats a NotFound error as success.
    fn send_ignoring_not_found(
        &self,
        request: impl Future<Output = kube::Result<()>>,
    ) -> Result<()> {
        Ok(ignore_status(404, self.lab.block_on(request))?)
    }

    pub(super) fn set_power(&mut self, node: &str, power: Power) -> Result<()> {
        self.log(format!("power {node} {power:?}"));
        if power != Power::On {
            self.stopped_nodes.push(node.to_owned());
        }
        self.lab.set_power(node, power)
    }

    /// Makes a driver call fail for a PV, or for a whole Namespace or CSIDriver.
    pub(super) fn fail_driver_call(&mut self, call: Call, object: &Key, error: &str) -> Result<()> {
        self.failing.push((call, object.clone()));
        self.set_driver_error(call, object, Some(error))
    }

    pub(super) fn has_driver_errors(&self) -> bool {
        !self.failing.is_empty()
    }

    pub(super) fn clear_driver_errors(&mut self) -> Result<()> {
        for (call, object) in std::mem::take(&mut self.failing) {
            self.set_driver_error(call, &object, None)?;
        }
        Ok(())
    }

    /// Clears the injected driver errors that no call has hit yet, because a dump cannot show that
    /// a future call will fail.
    pub(super) fn clear_hidden_driver_errors(&mut self) -> Result<()> {
        let state = self.state();
        let (visible, hidden) = self
            .failing
            .drain(..)
            .partition(|(call, _)| state.waits_for(*call));
        self.failing = visible;
        for (call, object) in hidden {
            self.set_driver_error(call, &object, None)?;
        }
        Ok(())
    }

    fn set_driver_error(&mut self, call: Call, object: &Key, error: Option<&str>) -> Result<()> {
        let patch = json!({"metadata": {"annotations": {call.annotation(): error}}});
        self.log(format!(
            "annotate {:?} {} {patch}",
            object.kind, object.name
        ));
        self.send_ignoring_not_found(self.api.patch(object, patch))
    }

    /// Waits until the cluster stops changing.
    pub(super) fn settle(&self) -> Result<State> {
        self.wait(Duration::ZERO, |_| false)
    }

    /// Waits until `done`, or until the cluster has settled and not changed for at least
    /// `min_quiet`. The quiet time is counted in polls rather than wall-clock time, so that an
    /// overloaded machine waits longer.
    ///
    /// While waiting, this also speeds up force detaches from stopped nodes (see
    /// [`Self::skip_unmount_wait`]). It fails after [`TIMEOUT`], or if a node that was never
    /// stopped is not Ready.
    pub(super) fn wait(
        &self,
        min_quiet: Duration,
        mut done: impl FnMut(&State) -> bool,
    ) -> Result<State> {
        let start = Instant::now();
        let mut state = self.state();
        let mut quiet = Duration::ZERO;
        while !done(&state)
            && (quiet < min_quiet.max(QUIET_HEALTHY) || quiet < self.required_quiet(&state))
        {
            ensure!(start.elapsed() < TIMEOUT, "the cluster did not settle");
            self.lab.check()?;
            thread::sleep(POLL_INTERVAL);
            let previous = std::mem::replace(&mut state, self.state());
            self.data.borrow_mut().observe(&state);
            quiet = if state.is_same_as(&previous) {
                quiet + POLL_INTERVAL
            } else {
                Duration::ZERO
            };
            for node in state.all(Kind::Node) {
                if node.has_condition("Ready") {
                    continue;
                }
                ensure!(
                    self.stopped_nodes.contains(&node.key.name),
                    "{} missed its heartbeats: the machine is overloaded",
                    node.name()
                );
                self.skip_unmount_wait(&state, node)?;
            }
        }
        Ok(state)
    }

    /// Returns how long `state` must stay unchanged before the cluster counts as settled.
    fn required_quiet(&self, state: &State) -> Duration {
        let any_terminating = || {
            state
                .all(Kind::Pod)
                .chain(state.all(Kind::Claim))
                .any(Object::is_terminating)
        };
        if self.failing.is_empty() && (state.has_unused_attachment() || state.lacks_attachment()) {
            QUIET_ATTACH
        } else if state.has_stale_unbound_pod() || state.has_stale_affinity_pod() {
            QUIET_SCHEDULER_FLUSH
        } else if self.is_node_change_pending(state)
            || state.has_unprocessed_object()
            || self.is_controller_pending(state)
        {
            QUIET_EXTENDED
        } else if state.is_healthy() && !any_terminating() {
            QUIET_HEALTHY
        } else {
            QUIET_STUCK
        }
    }

    /// Whether the node lifecycle controller has yet to notice that a node went down or came back.
    fn is_node_change_pending(&self, state: &State) -> bool {
        state.all(Kind::Node).any(|node| {
            let powered_on = self.lab.fakes.power(node.name()) == Some(Power::On);
            let is_ready = node.has_condition("Ready");
            let is_tainted = has_no_execute_taint(node, "node.kubernetes.io/unreachable");
            if powered_on {
                !is_ready || is_tainted
            } else {
                is_ready || !is_tainted
            }
        })
    }

    /// Whether a controller waits for a timer that cannot be configured: pod GC (20 s), a
    /// Job's backoff (from 10 s), or the backoff of the attach/detach controller.
    fn is_controller_pending(&self, state: &State) -> bool {
        let is_backing_off = |job: &Object| {
            !job.has_condition("Failed")
                && job.status["active"].is_null()
                && !job.status["failed"].is_null()
        };
        let awaits_gc = |pod: &Object| {
            pod.is_terminating()
                && state.node_of(pod).is_some_and(|node| {
                    has_no_execute_taint(node, "node.kubernetes.io/out-of-service")
                })
        };
        // The node's `volumesAttached` does not list the volume of the VolumeAttachment yet.
        let is_unreported = |attachment: &Object| {
            let volume = state.get(
                Kind::Volume,
                attachment.spec["source"]["persistentVolumeName"].text(),
            );
            volume
                .zip(state.node_of(attachment))
                .is_some_and(|(volume, node)| {
                    !node.status["volumesAttached"]
                        .items()
                        .any(|attached| attached["name"] == volume.unique_name())
                })
        };
        state.all(Kind::Job).any(is_backing_off)
            || state.all(Kind::Pod).any(awaits_gc)
            || (self.failing.is_empty() && state.all(Kind::Attachment).any(is_unreported))
    }

    /// Skips the wait before a force detach.
    ///
    /// The attach/detach controller force-detaches a volume that no pod needs from an unhealthy
    /// node after 6 minutes (`ReconcilerMaxWaitForUnmountDuration`, which has no flag). Removing
    /// the volume from `volumesInUse` has the same effect immediately.
    fn skip_unmount_wait(&self, state: &State, node: &Object) -> Result<()> {
        let pods = state
            .all(Kind::Pod)
            .filter(|pod| pod.spec["nodeName"] == node.name() && !pod.is_finished());
        let volumes = pods.flat_map(|pod| state.volumes_of(pod));
        let needed: Vec<Value> = volumes.map(|volume| volume.unique_name().into()).collect();
        let (kept, released): (Vec<_>, Vec<_>) = node.status["volumesInUse"]
            .items()
            .partition(|name| needed.contains(name));
        if released.is_empty() {
            Ok(())
        } else {
            self.set_volumes_in_use(node, &kept)
        }
    }

    fn set_volumes_in_use(&self, node: &Object, volumes: &[&Value]) -> Result<()> {
        let patch = json!({"status": {"volumesInUse": volumes}});
        self.send_ignoring_not_found(self.api.patch_status(&node.key, patch))
    }

    /// Runs a command through `sh -c` in `directory`, and returns whether it succeeded. It is
    /// killed if it is still running after the cluster has been idle for `idle_timeout`.
    pub(super) fn run_shell(
        &mut self,
        command: &str,
        directory: &Path,
        idle_timeout: Duration,
    ) -> Result<bool> {
        self.log(format!("$ {command}"));
        let output_path = self.lab.kubeconfig().with_file_name("command.log");
        let file = File::create(&output_path)?;
        let mut child = self
            .lab
            .shell(command)?
            .current_dir(directory)
            .process_group(0)
            .stdin(Stdio::null())
            .stdout(file.try_clone()?)
            .stderr(file)
            .spawn()?;

        let waited = self.wait(idle_timeout, |_| !matches!(child.try_wait(), Ok(None)));
        if child.try_wait()?.is_none() {
            Command::new("sh")
                .args(["-c", &format!("kill -9 -{}", child.id())])
                .status()?;
        }
        let status = child.wait()?;
        self.log(format!("{}({status})", fs::read_to_string(output_path)?));
        waited.map(|_| status.success())
    }

    /// Deletes everything but the Namespace and its Events, which no later test case reads.
    pub(super) fn reset(&mut self) -> Result<()> {
        self.clear_driver_errors()?;
        self.lab.fakes.remove_machines();
        let delete_all =
            |kind, namespace: &str| self.lab.block_on(self.api.delete_all(kind, namespace));
        let state = self.state();
        let pods = state.all(Kind::Pod).map(|pod| &pod.key.namespace);
        for namespace in BTreeSet::from_iter(pods.chain([&self.namespace])) {
            for kind in NAMESPACED {
                delete_all(kind, namespace)?;
            }
        }
        self.lab.retry(|| self.delete_leftovers())?;
        for kind in [Kind::Node, Kind::CsiNode, Kind::StorageClass] {
            delete_all(kind, "")?;
        }
        delete_all(Kind::Event, "default")?;
        self.lab.retry(|| {
            let remaining = self.state().all(Kind::Node).count();
            ensure!(remaining == 0, "{remaining} nodes remain");
            Ok(())
        })
    }

    /// Force-deletes the remaining pods and storage objects. Returns an error if there were any, so
    /// that the caller retries until none are left.
    fn delete_leftovers(&self) -> Result<()> {
        let state = self.state();
        for node in state.all(Kind::Node) {
            if node.status["volumesInUse"].items().len() > 0 {
                self.set_volumes_in_use(node, &[])?;
            }
        }
        let kinds = [Kind::Pod, Kind::Claim, Kind::Attachment, Kind::Volume];
        let leftovers: Vec<&Object> = kinds.into_iter().flat_map(|kind| state.all(kind)).collect();
        for Object { key, .. } in &leftovers {
            let params = DeleteParams::default().grace_period(0);
            self.send_ignoring_not_found(self.api.delete(key, &params))?;
            let patch = json!({"metadata": {"finalizers": null}});
            self.send_ignoring_not_found(self.api.patch(key, patch))?;
        }
        ensure!(leftovers.is_empty(), "{} objects remain", leftovers.len());
        Ok(())
    }
}
