//! The control plane of one seed: changes it, waits for it to settle, and empties it for the next
//! seed.

use super::generate::{self, DEDICATED, GPU, HIGH_PRIORITY, Manifest, RACK};
use super::state::{State, claim_names};
use crate::api::{Api, JsonExt, Key, Kind, ignore_status};
use crate::cache::Object;
use crate::control_plane::{Flags, Speed};
use crate::lab::parse_name;
use crate::{Binaries, Call, Lab, Power};
use anyhow::{Context, Result, ensure};
use kube::api::DeleteParams;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, thread};
use tsunagu_model::cluster::{CsiDriver, HOSTNAME, Label, NodeSpec, VolumeLimit, ZONE};
use tsunagu_model::place::Zone;

const POLL: Duration = Duration::from_millis(100);
/// The cluster has settled after this long without a change, if all pods are Ready.
const QUIET_HEALTHY: Duration = Duration::from_millis(800);
/// The quiet period if a pod is stuck: longer than the retry periods of the scheduler, binder and
/// sidecars.
const QUIET_STUCK: Duration = Duration::from_secs(3);
/// The quiet period while a command runs. `kubectl drain` retries an eviction every 5 seconds.
pub(super) const QUIET_COMMAND: Duration = Duration::from_secs(10);
/// The quiet period before a mismatch is reported, and while a slow controller is known to have
/// work left.
pub(super) const QUIET_CONFIRMED: Duration = Duration::from_secs(25);
/// The quiet period while the attach/detach controller has work left. It notices a missed pod
/// deletion at its next sweep (60 s), and waits for a VolumeAttachment that has vanished until
/// `csiTimeout` (120 s).
const QUIET_ATTACH: Duration = Duration::from_secs(140);
const TIMEOUT: Duration = Duration::from_secs(360);

/// Kinds that a seed creates in its namespace, owners first.
pub(super) const NAMESPACED: [Kind; 11] = [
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
    let lab = Lab::empty(
        binaries,
        Flags {
            speed: Speed::Accelerated,
            ..Flags::default()
        },
    )?;
    for (driver, _) in drivers()? {
        lab.block_on(lab.fakes().add_driver(&driver))?;
    }
    lab.block_on(lab.fakes().api.create(
        &Kind::PriorityClass.named(HIGH_PRIORITY),
        json!({"value": 1000}),
    ))?;
    Ok(lab)
}

fn drivers() -> Result<Vec<(CsiDriver, Option<u32>)>> {
    let local = CsiDriver {
        attach_required: false,
        topology_key: Some(HOSTNAME.into()),
        ..CsiDriver::disk(parse_name("local.csi.example")?)
    };
    Ok(crate::lab::drivers()?
        .into_iter()
        .chain([(local, None)])
        .collect())
}

fn has_taint(node: &Object, key: &str) -> bool {
    node.spec["taints"]
        .items()
        .any(|taint| taint["key"] == key && taint["effect"] == "NoExecute")
}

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
    start: Instant,
}

impl<'a> Cluster<'a> {
    pub(super) fn new(lab: &'a Lab, namespace: String) -> Cluster<'a> {
        Cluster {
            lab,
            api: &lab.fakes().api,
            namespace,
            manifests: Vec::new(),
            transcript: String::new(),
            failing: Vec::new(),
            stopped_nodes: Vec::new(),
            start: Instant::now(),
        }
    }

    pub(super) fn log(&mut self, line: impl std::fmt::Display) {
        self.transcript += &format!("[{:5.1}] {line}\n", self.start.elapsed().as_secs_f32());
    }

    pub(super) fn state(&self) -> State {
        State::read(&self.lab.fakes().cache)
    }

    pub(super) fn list(&self, kind: Kind, namespace: &str) -> Result<Vec<Value>> {
        Ok(self.lab.block_on(self.api.list(kind, namespace))?)
    }

    pub(super) fn add_nodes(&mut self, nodes: &[generate::Node]) -> Result<()> {
        for node in nodes {
            self.log(format!("{node:?}"));
            let limit = |(driver, reported): (CsiDriver, _)| {
                (
                    VolumeLimit {
                        driver: driver.name.clone(),
                        advertised: reported,
                        actual: None,
                    },
                    driver,
                )
            };
            let (limits, drivers) = drivers()?.into_iter().map(limit).unzip();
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
                .block_on(self.lab.fakes().add_node(spec, drivers))?;
        }
        for node in nodes {
            self.lab.wait_until_untainted(&node.name)?;
            let (key, gpus) = (
                Kind::Node.named(&node.name),
                json!({GPU: node.gpus.to_string()}),
            );
            if node.gpus > 0 {
                self.lab.block_on(self.api.patch_status(
                    &key,
                    json!({"status": {"capacity": gpus, "allocatable": gpus}}),
                ))?;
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

    /// Adds a large node in every zone and in a new one, with the labels that a workload's pods
    /// select.
    pub(super) fn add_spare_nodes(&mut self, app: &str) -> Result<()> {
        let nodes = generate::spare_nodes(&self.namespace);
        self.add_nodes(&nodes)?;
        let state = self.state();
        let selectors = state
            .pods(app)
            .filter_map(|pod| pod.spec["nodeSelector"].as_object());
        let labels = selectors
            .flatten()
            .filter(|(key, _)| ![HOSTNAME, ZONE].contains(&key.as_str()));
        let labels: Value = labels
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect();
        let patch = json!({"metadata": {"labels": labels}});
        nodes
            .iter()
            .try_for_each(|node| self.patch(&Kind::Node.named(&node.name), patch.clone()))
    }

    /// Creates the seed's PVCs again, unless they still exist.
    pub(super) fn recreate_claims(&mut self) -> Result<()> {
        let claims = self
            .manifests
            .iter()
            .filter(|manifest| manifest["kind"] == "PersistentVolumeClaim")
            .cloned();
        Vec::from_iter(claims).into_iter().try_for_each(|claim| {
            self.log(format!("create Claim {}", claim["metadata"]["name"]));
            self.create((Kind::Claim, claim["metadata"]["name"].text().into(), claim))
        })
    }

    pub(super) fn delete_quotas(&mut self) -> Result<()> {
        self.log("delete all ResourceQuotas");
        Ok(self
            .lab
            .block_on(self.api.delete_all(Kind::Quota, &self.namespace))?)
    }

    /// Creates an object, unless an earlier fault has created it or added a quota that forbids it.
    pub(super) fn create(&mut self, (kind, name, mut body): Manifest) -> Result<()> {
        let key = kind.namespaced(
            if NAMESPACED.contains(&kind) {
                &self.namespace
            } else {
                ""
            },
            &name,
        );
        let created = self.lab.block_on(self.api.ensure(&key, body.clone()));
        ignore_status(403, created).with_context(|| format!("cannot create {key:?}"))?;
        let resource = kind.resource();
        (body["apiVersion"], body["kind"]) = (resource.api_version.into(), resource.kind.into());
        (body["metadata"]["namespace"], body["metadata"]["name"]) =
            (key.namespace.into(), name.into());
        self.manifests.push(body);
        Ok(())
    }

    pub(super) fn patch(&mut self, key: &Key, patch: Value) -> Result<()> {
        self.log(format!("patch {:?} {} {patch}", key.kind, key.name));
        Ok(self.lab.block_on(self.api.patch(key, patch))?)
    }

    pub(super) fn delete(&mut self, key: &Key) -> Result<()> {
        self.log(format!("delete {:?} {}", key.kind, key.name));
        Ok(ignore_status(
            404,
            self.lab
                .block_on(self.api.delete(key, &DeleteParams::default())),
        )?)
    }

    pub(super) fn set_power(&mut self, node: &str, power: Power) -> Result<()> {
        self.log(format!("power {node} {power:?}"));
        if power != Power::On {
            self.stopped_nodes.push(node.to_owned());
        }
        self.lab.set_power(node, power)
    }

    /// Makes a driver call fail for a PV, or for a whole Namespace.
    pub(super) fn fail(&mut self, call: Call, object: &Key) -> Result<()> {
        self.failing.push((call, object.clone()));
        self.set_driver_error(
            call,
            object,
            Some("Internal: the storage backend rejected the request"),
        )
    }

    pub(super) fn repair_driver(&mut self) -> Result<()> {
        std::mem::take(&mut self.failing)
            .into_iter()
            .try_for_each(|(call, object)| self.set_driver_error(call, &object, None))
    }

    /// Clears the injected driver errors that no call has hit yet: no dump reveals that a future
    /// call will fail.
    pub(super) fn repair_hidden_errors(&mut self) -> Result<()> {
        let state = self.state();
        let (visible, hidden) = self
            .failing
            .drain(..)
            .partition(|(call, _)| state.waits_for(*call));
        self.failing = visible;
        hidden
            .into_iter()
            .try_for_each(|(call, object)| self.set_driver_error(call, &object, None))
    }

    fn set_driver_error(&mut self, call: Call, object: &Key, error: Option<&str>) -> Result<()> {
        let patch = json!({"metadata": {"annotations": {call.annotation(): error}}});
        self.log(format!(
            "annotate {:?} {} {patch}",
            object.kind, object.name
        ));
        Ok(ignore_status(
            404,
            self.lab.block_on(self.api.patch(object, patch)),
        )?)
    }

    /// Waits until the cluster stops changing.
    pub(super) fn settle(&self) -> Result<State> {
        self.wait(Duration::ZERO, |_| false)
    }

    /// Waits until `done`, or until the cluster has settled and not changed for at least
    /// `min_quiet`. Quiet time is counted in polls, so that it stretches when the machine stalls.
    pub(super) fn wait(
        &self,
        min_quiet: Duration,
        mut done: impl FnMut(&State) -> bool,
    ) -> Result<State> {
        let (start, mut state, mut quiet) = (Instant::now(), self.state(), Duration::ZERO);
        while !done(&state)
            && (quiet < min_quiet.max(QUIET_HEALTHY) || quiet < self.required_quiet(&state))
        {
            ensure!(start.elapsed() < TIMEOUT, "the cluster did not settle");
            self.lab.check()?;
            thread::sleep(POLL);
            let previous = std::mem::replace(&mut state, self.state());
            quiet = if state.same_as(&previous) {
                quiet + POLL
            } else {
                Duration::ZERO
            };
            for node in state
                .all(Kind::Node)
                .filter(|node| !node.has_condition("Ready"))
            {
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

    fn required_quiet(&self, state: &State) -> Duration {
        let terminating = || {
            state
                .all(Kind::Pod)
                .chain(state.all(Kind::Claim))
                .any(Object::terminating)
        };
        if self.failing.is_empty() && (state.has_unused_attachment() || state.lacks_attachment()) {
            QUIET_ATTACH
        } else if self.node_change_pending(state)
            || state.has_unprocessed_object()
            || self.controller_pending(state)
        {
            QUIET_CONFIRMED
        } else if state.is_healthy() && !terminating() {
            QUIET_HEALTHY
        } else {
            QUIET_STUCK
        }
    }

    /// Whether the node lifecycle controller has yet to notice that a node went down or came back.
    fn node_change_pending(&self, state: &State) -> bool {
        state.all(Kind::Node).any(|node| {
            let on = self.lab.fakes().power(node.name()) == Some(Power::On);
            on != node.has_condition("Ready")
                || on == has_taint(node, "node.kubernetes.io/unreachable")
        })
    }

    /// Whether a controller waits for a timer that cannot be configured: pod GC (20 s), a
    /// Job's backoff (from 10 s), or the backoff of the attach/detach controller.
    fn controller_pending(&self, state: &State) -> bool {
        let backs_off = |job: &Object| {
            !job.has_condition("Failed")
                && job.status["active"].is_null()
                && !job.status["failed"].is_null()
        };
        let awaits_gc = |pod: &Object| {
            pod.terminating()
                && state
                    .node_of(pod)
                    .is_some_and(|node| has_taint(node, "node.kubernetes.io/out-of-service"))
        };
        let unreported = |attachment: &Object| {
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
        state.all(Kind::Job).any(backs_off)
            || state.all(Kind::Pod).any(awaits_gc)
            || self.failing.is_empty() && state.all(Kind::Attachment).any(unreported)
    }

    /// The attach/detach controller force-detaches a volume that no pod needs from an unhealthy
    /// node after 6 minutes (`ReconcilerMaxWaitForUnmountDuration`, which has no flag). Removing
    /// the volume from `volumesInUse` has the same effect immediately.
    fn skip_unmount_wait(&self, state: &State, node: &Object) -> Result<()> {
        let pods = state
            .all(Kind::Pod)
            .filter(|pod| pod.spec["nodeName"] == node.name() && !pod.finished());
        let volumes = pods
            .flat_map(claim_names)
            .filter_map(|claim| state.volume_of(claim));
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
        Ok(ignore_status(
            404,
            self.lab.block_on(self.api.patch_status(&node.key, patch)),
        )?)
    }

    /// Runs a command through `sh -c` in `directory`, and returns whether it succeeded. It is
    /// killed if it is still running after the cluster has been idle for `idle_timeout`.
    pub(super) fn shell(
        &mut self,
        command: &str,
        directory: &Path,
        idle_timeout: Duration,
    ) -> Result<bool> {
        self.log(format!("$ {command}"));
        let output = self.lab.kubeconfig().with_file_name("command.log");
        let (file, inherited) = (
            File::create(&output)?,
            env::var_os("PATH").unwrap_or_default(),
        );
        let path = self
            .lab
            .kubectl_path()
            .parent()
            .map(Path::to_owned)
            .into_iter()
            .chain(env::split_paths(&inherited));
        let mut child = Command::new("sh")
            .args(["-c", command])
            .current_dir(directory)
            .env("PATH", env::join_paths(path)?)
            .env("KUBECONFIG", self.lab.kubeconfig())
            .env(
                "KUBECACHEDIR",
                self.lab.kubeconfig().with_file_name("cache"),
            )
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
        self.log(format!("{}({status})", fs::read_to_string(output)?));
        waited.map(|_| status.success())
    }

    /// Deletes everything but the Namespace and its Events, which no later seed reads.
    pub(super) fn reset(&mut self) -> Result<()> {
        self.repair_driver()?;
        self.lab.fakes().remove_machines();
        let delete_all = |kind, namespace| self.lab.block_on(self.api.delete_all(kind, namespace));
        NAMESPACED
            .into_iter()
            .try_for_each(|kind| delete_all(kind, &self.namespace))?;
        self.lab.retry(|| self.delete_leftovers())?;
        [Kind::Node, Kind::CsiNode, Kind::StorageClass]
            .into_iter()
            .try_for_each(|kind| delete_all(kind, ""))?;
        delete_all(Kind::Event, "default")?;
        self.lab.retry(|| {
            self.state()
                .all(Kind::Node)
                .next()
                .is_none()
                .then_some(())
                .context("nodes remain")
        })
    }

    /// Fails until no pod or volume is left.
    fn delete_leftovers(&self) -> Result<()> {
        let state = self.state();
        for node in state
            .all(Kind::Node)
            .filter(|node| node.status["volumesInUse"].items().len() > 0)
        {
            self.set_volumes_in_use(node, &[])?;
        }
        let kinds = [Kind::Pod, Kind::Claim, Kind::Attachment, Kind::Volume];
        let leftovers: Vec<&Object> = kinds.into_iter().flat_map(|kind| state.all(kind)).collect();
        for Object { key, .. } in &leftovers {
            ignore_status(
                404,
                self.lab.block_on(
                    self.api
                        .delete(key, &DeleteParams::default().grace_period(0)),
                ),
            )?;
            ignore_status(
                404,
                self.lab.block_on(
                    self.api
                        .patch(key, json!({"metadata": {"finalizers": null}})),
                ),
            )?;
        }
        ensure!(leftovers.is_empty(), "{} objects remain", leftovers.len());
        Ok(())
    }
}
