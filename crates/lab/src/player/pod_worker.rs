//! The fake kubelet's worker for one pod: it mounts, starts, stops, unmounts, and reports the pod
//! status.
//!
//! Not implemented: volumes other than PVCs, init containers, probes, restarts and image pull
//! failures.

use super::switches::EXIT_CODE;
use super::{Backoff, Call, Machine, Player, has_mode, resizer, rpc};
use crate::api::{Json, Kind, now};
use crate::cache::Object;
use anyhow::{Context, Result, anyhow, ensure};
use kube::api::{DeleteParams, Preconditions};
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tsunagu_model::cluster::Expand;

/// How long containers take to start or stop.
const RUNTIME: Duration = Duration::from_secs(1);
/// `syncFrequency`: how often the volumes of a running pod are checked.
const RESYNC: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Waiting,
    Starting,
    Running,
    Stopping,
    Stopped,
    Unmounted,
}

pub(super) struct PodWorker {
    player: Arc<Player>,
    machine: Arc<Machine>,
    /// The pod as last observed. A force-deleted pod still has to be stopped.
    pod: Arc<Object>,
    gone: bool,
    stage: Stage,
    since: Instant,
    /// The PVs that the pod needs or has mounted.
    volumes: Vec<Arc<Object>>,
    mounted: bool,
    exit_code: i32,
    backoff: Backoff,
}

impl PodWorker {
    pub(super) fn new(player: Arc<Player>, machine: Arc<Machine>, pod: Arc<Object>) -> PodWorker {
        PodWorker {
            stage: if pod.finished() { Stage::Unmounted } else { Stage::Waiting },
            player,
            machine,
            pod,
            gone: false,
            since: Instant::now(),
            volumes: Vec::new(),
            mounted: false,
            // The exit code that the kubelet reports for a container that it cannot find.
            exit_code: 137,
            backoff: Backoff::up_to(Duration::from_secs(122)),
        }
    }

    pub(super) fn uid(&self) -> &str {
        &self.pod.uid
    }

    pub(super) fn over(&self) -> bool {
        self.gone && self.stage == Stage::Unmounted
    }

    /// Returns the names of the PVs that are mounted into the pod.
    pub(super) fn published(&self) -> impl Iterator<Item = String> {
        self.volumes.iter().filter(|_| self.mounted).map(|volume| volume.name().to_owned())
    }

    /// Returns this pod's entries in the node's `volumesInUse`.
    pub(super) fn in_use(&self) -> impl Iterator<Item = String> {
        self.attachable().map(|volume| volume.unique_name())
    }

    fn attachable(&self) -> impl Iterator<Item = &Arc<Object>> {
        self.volumes.iter().filter(|volume| {
            let driver = &volume.spec["csi"]["driver"];
            !driver.is_null() && self.player.driver(driver).is_none_or(|driver| driver.attach)
        })
    }

    /// Advances the pod by one step, if one is due. `published` lists the PVs mounted into any pod
    /// on the node.
    pub(super) async fn sync(&mut self, published: &[String]) -> kube::Result<()> {
        match self.player.cache.get(&self.pod.key).filter(|pod| pod.uid == self.pod.uid) {
            Some(pod) => self.pod = pod,
            None => self.gone = true,
        }
        if let Some(next) = self.step(published).await? {
            (self.stage, self.since) = (next, Instant::now());
        }
        if self.gone {
            return Ok(());
        }
        self.report().await?;
        if self.stage == Stage::Unmounted && self.pod.terminating() {
            let this = Preconditions { uid: Some(self.pod.uid.clone()), resource_version: None };
            self.player
                .api
                .delete(&self.pod.key, &DeleteParams::default().grace_period(0).preconditions(this))
                .await?;
        }
        Ok(())
    }

    async fn step(&mut self, published: &[String]) -> kube::Result<Option<Stage>> {
        let ends = self.gone || self.pod.terminating();
        let exits = self.pod.annotation(EXIT_CODE).filter(|_| self.pod.spec["restartPolicy"] == "Never");
        Ok(match self.stage {
            Stage::Waiting | Stage::Starting if ends => Some(Stage::Stopped),
            Stage::Waiting => self.mount(published).await?.then_some(Stage::Starting),
            Stage::Starting if self.since.elapsed() >= self.player.speed.limit(RUNTIME, 100) => {
                self.tell("Pulled", |one| {
                    format!("Container image {} already present on machine", one["image"])
                })
                .await;
                self.tell("Created", |one| format!("Created container: {}", one["name"].text())).await;
                self.tell("Started", |one| format!("Started container {}", one["name"].text())).await;
                Some(Stage::Running)
            }
            Stage::Running if ends => {
                // A server shuts down cleanly on SIGTERM, but an interrupted Job has not succeeded.
                self.exit_code = if self.pod.owned_by("Job") { 143 } else { 0 };
                self.tell("Killing", |one| format!("Stopping container {}", one["name"].text())).await;
                Some(Stage::Stopping)
            }
            Stage::Running if exits.is_some() => {
                self.exit_code = exits.and_then(|code| code.parse().ok()).unwrap_or(1);
                Some(Stage::Stopped)
            }
            Stage::Running if self.since.elapsed() >= RESYNC => {
                self.grow_file_systems().await?;
                Some(Stage::Running)
            }
            Stage::Stopping if self.since.elapsed() >= self.player.speed.limit(RUNTIME, 100) => {
                Some(Stage::Stopped)
            }
            Stage::Stopped => self.unmount().then_some(Stage::Unmounted),
            _ => None,
        })
    }

    async fn tell(&self, reason: &str, message: fn(&Value) -> String) {
        for container in self.pod.spec["containers"].items() {
            self.player.event(&self.pod, "kubelet", reason, &message(container)).await;
        }
    }

    fn claims(&self) -> impl Iterator<Item = &Value> {
        self.pod.spec["volumes"].items().filter_map(|volume| volume.get("persistentVolumeClaim"))
    }

    /// Returns the PVC that a pod volume references and the PV that it is bound to.
    fn bound(&self, source: &Value) -> Result<(Arc<Object>, Arc<Object>)> {
        let (namespace, name) = (&self.pod.key.namespace, source["claimName"].text());
        let fault = |why| {
            format!("Unable to attach or mount volumes: error processing PVC {namespace}/{name}: {why}")
        };
        let claim = self.player.cache.get(&Kind::Claim.within(namespace, name));
        let claim = claim.with_context(|| fault("failed to fetch PVC from API server"))?;
        let volume = self.player.cache.get(&Kind::Volume.named(claim.spec["volumeName"].text()));
        let volume =
            volume.filter(|_| claim.status["phase"] == "Bound").with_context(|| fault("PVC is not bound"))?;
        Ok((claim, volume))
    }

    async fn mount(&mut self, published: &[String]) -> kube::Result<bool> {
        match self.mountable(published) {
            Ok(true) => {
                self.grow_file_systems().await?;
                self.mounted = true;
            }
            Err(error) if self.backoff.due() => {
                self.backoff.step();
                self.player.event(&self.pod, "kubelet", "FailedMount", &format!("{error:#}")).await;
            }
            _ => {}
        }
        Ok(self.mounted)
    }

    /// Returns whether all volumes can be mounted. Like the real kubelet, it waits for an
    /// attachment without recording an event.
    fn mountable(&mut self, published: &[String]) -> Result<bool> {
        self.volumes = self.claims().map(|source| Ok(self.bound(source)?.1)).collect::<Result<_>>()?;
        let Some(node) = self.player.cache.get(&Kind::Node.named(self.machine.name())) else {
            return Ok(false);
        };
        let attached = |name: String| {
            node.status["volumesInUse"].items().any(|one| *one == name)
                && node.status["volumesAttached"].items().any(|one| one["name"] == name)
        };
        if !self.in_use().all(attached) {
            return Ok(false);
        }
        for volume in &self.volumes {
            let failed = |step| format!("MountVolume.{step} failed for volume {:?} ", volume.name());
            ensure!(
                reaches(volume, &node),
                anyhow!("no matching NodeSelectorTerms").context(failed("NodeAffinity check"))
            );
            self.stage_volume(volume).with_context(|| failed("MountDevice"))?;
            let shared = published.iter().any(|other| other == volume.name());
            self.publish_volume(volume, shared).with_context(|| failed("SetUp"))?;
        }
        Ok(true)
    }

    fn stage_volume(&self, volume: &Arc<Object>) -> Result<()> {
        let Some(driver) = volume.spec["csi"]["driver"].as_str() else { return Ok(()) };
        ensure!(
            self.machine.runs(driver),
            "driver name {driver} not found in the list of registered CSI drivers"
        );
        let here = self.player.holders(volume.name()).iter().any(|at| Arc::ptr_eq(at, &self.machine));
        ensure!(
            here || !self.attachable().any(|one| Arc::ptr_eq(one, volume)),
            rpc("NotFound", "failed to find device path")
        );
        self.player.fault(Call::Stage, volume, self.machine.name())
    }

    fn publish_volume(&self, volume: &Object, shared: bool) -> Result<()> {
        if shared {
            ensure!(
                !has_mode(volume, "ReadWriteOncePod"),
                "volume uses the ReadWriteOncePod access mode and is already in use by another pod"
            );
            let driver = self.player.driver(&volume.spec["csi"]["driver"]);
            let strict = driver.is_some_and(|driver| driver.one_target && !driver.multi_writer);
            ensure!(
                !(strict && has_mode(volume, "ReadWriteOnce")),
                rpc("FailedPrecondition", "volume is published at another path")
            );
        }
        self.player.fault(Call::Mount, volume, self.machine.name())
    }

    /// Unmounts the volumes and returns whether that succeeded. No event is recorded, because the
    /// real kubelet only logs a failure.
    fn unmount(&mut self) -> bool {
        let fails =
            |volume: &Arc<Object>| self.player.fault(Call::Unmount, volume, self.machine.name()).is_err();
        self.mounted &= self.volumes.iter().any(fails);
        if !self.mounted {
            self.volumes.clear();
        }
        !self.mounted
    }

    async fn grow_file_systems(&self) -> kube::Result<()> {
        let written = self.claims().filter(|source| source["readOnly"] != true);
        let bound: Vec<_> = written.filter_map(|source| self.bound(source).ok()).collect();
        for (claim, volume) in bound {
            let online = self
                .player
                .driver(&volume.spec["csi"]["driver"])
                .is_some_and(|one| one.expand == Expand::Online);
            if claim.is(resizer::ON_NODE) && (online || !self.mounted) {
                self.player.api.patch_status(&claim.key, resizer::finished(&volume.spec["capacity"])).await?;
                let told = format!(
                    "MountVolume.NodeExpandVolume succeeded for volume {:?} {}",
                    volume.name(),
                    self.machine.name()
                );
                self.player.event(&claim, "kubelet", "FileSystemResizeSuccessful", &told).await;
            }
        }
        Ok(())
    }

    /// Writes the pod status if it differs from the one in the API server, even if the node
    /// lifecycle controller set that.
    async fn report(&self) -> kube::Result<()> {
        let (pod, code) = (&self.pod, self.exit_code);
        let (phase, ready) = match self.stage {
            Stage::Running | Stage::Stopping => ("Running", true),
            // The node has rebooted.
            Stage::Waiting | Stage::Starting if pod.status["phase"] == "Running" => ("Running", false),
            Stage::Waiting | Stage::Starting => ("Pending", false),
            Stage::Stopped | Stage::Unmounted => (if code == 0 { "Succeeded" } else { "Failed" }, false),
        };
        let started = pod.status["startTime"].as_str();
        if pod.finished() || started.is_some() && pod.status["phase"] == phase && pod.is("Ready") == ready {
            return Ok(());
        }
        let ended = |reason| json!({"terminated": {"exitCode": code, "reason": reason, "finishedAt": now()}});
        let (state, reason) = match phase {
            "Succeeded" => (ended("Completed"), Some("PodCompleted")),
            "Failed" => (ended("Error"), Some("PodFailed")),
            _ if ready => (json!({"running": {"startedAt": now()}}), None),
            _ => (json!({"waiting": {"reason": "ContainerCreating"}}), Some("ContainersNotReady")),
        };
        let container = |one: &Value| json!({"name": one["name"], "image": one["image"], "ready": ready, "started": ready, "state": state});
        let condition = |kind, holds, reason: Option<&str>| json!({"type": kind, "status": if holds { "True" } else { "False" }, "reason": reason, "lastTransitionTime": now()});
        let status = json!({
            "phase": phase,
            "startTime": started.map_or_else(now, str::to_owned),
            "conditions": [
                condition("PodReadyToStartContainers", ready, None),
                {"type": "Initialized", "status": "True"},
                condition("Ready", ready, reason),
                condition("ContainersReady", ready, reason),
                {"type": "PodScheduled", "status": "True"},
            ],
            "containerStatuses": pod.spec["containers"].items().map(container).collect::<Value>(),
        });
        // Including the UID prevents a write to a replacement pod with the same name.
        self.player.api.patch_status(&pod.key, json!({"metadata": {"uid": pod.uid}, "status": status})).await
    }
}

/// Returns whether the node's labels satisfy the PV's node affinity.
fn reaches(volume: &Object, node: &Object) -> bool {
    let holds = |wanted: &Value| {
        let found = node.label(wanted["key"].text());
        let listed = wanted["values"].items().any(|value| value.as_str() == found);
        let numbers =
            found.and_then(|found| found.parse::<i64>().ok()).zip(wanted["values"][0].text().parse().ok());
        match wanted["operator"].text() {
            "In" => listed,
            "NotIn" => !listed,
            "Exists" => found.is_some(),
            "Gt" => numbers.is_some_and(|(found, bound)| found > bound),
            "Lt" => numbers.is_some_and(|(found, bound)| found < bound),
            _ => found.is_none(),
        }
    };
    let terms = &volume.spec["nodeAffinity"]["required"]["nodeSelectorTerms"];
    terms.is_null() || terms.items().any(|term| term["matchExpressions"].items().all(holds))
}
