//! The fake kubelet's worker for one pod. It mounts and unmounts the volumes, starts and stops the
//! containers, and reports the pod status.
//!
//! Not implemented: volumes other than PVCs, init containers, probes, restarts and image pull
//! failures.

use super::faults::EXIT_CODE;
use super::{Backoff, Call, Fakes, Machine, has_access_mode, resizer, rpc_error};
use crate::api::{JsonExt, Kind, now};
use crate::cache::Object;
use anyhow::{Context, Result, anyhow, ensure};
use kube::api::{DeleteParams, Preconditions};
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tsunagu_model::cluster::ExpansionSupport;

/// The addresses that every pod reports for its node and for itself.
const NODE_ADDRESS: &str = "192.0.2.1";
const POD_ADDRESS: &str = "10.244.0.1";

/// How long containers take to start or stop.
const CONTAINER_DELAY: Duration = Duration::from_secs(1);
const ACCELERATED_CONTAINER_DELAY: Duration = Duration::from_millis(100);
/// `syncFrequency`: how often the volumes of a running pod are checked.
const SYNC_FREQUENCY: Duration = Duration::from_secs(60);
const ACCELERATED_SYNC_FREQUENCY: Duration = Duration::from_secs(1);
/// The longest delay between two `FailedMount` events. The real kubelet backs off the mount itself
/// for up to this long (`maxDurationBeforeRetry`). The fake retries on every sync, and backs off
/// only the event.
const MAX_MOUNT_BACKOFF: Duration = Duration::from_secs(122);
/// The exit code that the kubelet reports for a container that it cannot find.
const EXIT_CODE_NOT_FOUND: i32 = 137;
/// The exit code of a process that was terminated by SIGTERM.
const EXIT_CODE_SIGTERM: i32 = 143;

/// The stages that a pod goes through on its node, in order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// Its volumes are not mounted yet.
    Waiting,
    Starting,
    Running,
    Stopping,
    Stopped,
    Unmounted,
}

pub(super) struct PodWorker {
    fakes: Arc<Fakes>,
    machine: Arc<Machine>,
    /// The pod as last observed. A force-deleted pod still has to be stopped.
    pod: Arc<Object>,
    deleted: bool,
    stage: Stage,
    /// When the pod entered `stage`.
    since: Instant,
    /// The PVs that the pod needs or has mounted.
    volumes: Vec<Arc<Object>>,
    mounted: bool,
    exit_code: i32,
    /// Limits how often a `FailedMount` event is recorded.
    event_backoff: Backoff,
}

impl PodWorker {
    pub(super) fn new(fakes: Arc<Fakes>, machine: Arc<Machine>, pod: Arc<Object>) -> PodWorker {
        PodWorker {
            stage: if pod.is_finished() {
                Stage::Unmounted
            } else {
                Stage::Waiting
            },
            fakes,
            machine,
            pod,
            deleted: false,
            since: Instant::now(),
            volumes: Vec::new(),
            mounted: false,
            exit_code: EXIT_CODE_NOT_FOUND,
            event_backoff: Backoff::up_to(MAX_MOUNT_BACKOFF),
        }
    }

    pub(super) fn uid(&self) -> &str {
        &self.pod.uid
    }

    pub(super) fn is_done(&self) -> bool {
        self.deleted && self.stage == Stage::Unmounted
    }

    /// Returns the names of the PVs that are mounted into the pod.
    pub(super) fn published_volumes(&self) -> impl Iterator<Item = String> {
        self.volumes
            .iter()
            .filter(|_| self.mounted)
            .map(|volume| volume.name().to_owned())
    }

    /// Returns this pod's entries in the node's `volumesInUse`.
    pub(super) fn volumes_in_use(&self) -> impl Iterator<Item = String> {
        self.attachable_volumes().map(|volume| volume.unique_name())
    }

    fn attachable_volumes(&self) -> impl Iterator<Item = &Arc<Object>> {
        self.volumes.iter().filter(|volume| {
            let driver = &volume.spec["csi"]["driver"];
            !driver.is_null()
                && self
                    .fakes
                    .driver(driver)
                    .is_none_or(|driver| driver.attach_required)
        })
    }

    /// Advances the pod by one step, if one is due. `published` lists the PVs mounted into any pod
    /// on the node.
    pub(super) async fn sync(&mut self, published: &[String]) -> kube::Result<()> {
        let latest = self.fakes.cache.get(&self.pod.key);
        match latest.filter(|pod| pod.uid == self.pod.uid) {
            Some(pod) => self.pod = pod,
            None => self.deleted = true,
        }
        if let Some(next) = self.step(published).await? {
            self.stage = next;
            self.since = Instant::now();
        }
        if self.deleted {
            return Ok(());
        }
        self.report_status().await?;
        if self.stage == Stage::Unmounted && self.pod.is_terminating() {
            let preconditions = Preconditions {
                uid: Some(self.pod.uid.clone()),
                resource_version: None,
            };
            let params = DeleteParams::default()
                .grace_period(0)
                .preconditions(preconditions);
            self.fakes.api.delete(&self.pod.key, &params).await?;
        }
        Ok(())
    }

    /// Does the work of the current stage, and returns the next stage if the pod moves on.
    async fn step(&mut self, published: &[String]) -> kube::Result<Option<Stage>> {
        let should_stop = self.deleted || self.pod.is_terminating();
        // An annotation can make the containers exit with a given code. It is honored only with
        // `restartPolicy: Never`, because restarts are not implemented.
        let requested_exit = self
            .pod
            .annotation(EXIT_CODE)
            .filter(|_| self.pod.spec["restartPolicy"] == "Never");
        let delay = self
            .fakes
            .speed
            .limit(CONTAINER_DELAY, ACCELERATED_CONTAINER_DELAY);
        let sync_frequency = self
            .fakes
            .speed
            .limit(SYNC_FREQUENCY, ACCELERATED_SYNC_FREQUENCY);
        let delay_elapsed = self.since.elapsed() >= delay;
        Ok(match self.stage {
            Stage::Waiting | Stage::Starting if should_stop => Some(Stage::Stopped),
            Stage::Waiting => self.try_mount(published).await?.then_some(Stage::Starting),
            Stage::Starting if delay_elapsed => {
                self.record_container_events("Pulled", |container| {
                    format!(
                        "Container image {} already present on machine",
                        container["image"]
                    )
                })
                .await;
                self.record_container_events("Created", |container| {
                    format!("Created container: {}", container["name"].text())
                })
                .await;
                self.record_container_events("Started", |container| {
                    format!("Started container {}", container["name"].text())
                })
                .await;
                Some(Stage::Running)
            }
            Stage::Running if should_stop => {
                // A server shuts down cleanly on SIGTERM, but an interrupted Job has not succeeded.
                self.exit_code = if self.pod.is_owned_by("Job") {
                    EXIT_CODE_SIGTERM
                } else {
                    0
                };
                self.record_container_events("Killing", |container| {
                    format!("Stopping container {}", container["name"].text())
                })
                .await;
                Some(Stage::Stopping)
            }
            Stage::Running if requested_exit.is_some() => {
                self.exit_code = requested_exit
                    .and_then(|code| code.parse().ok())
                    .unwrap_or(1);
                Some(Stage::Stopped)
            }
            Stage::Running if self.since.elapsed() >= sync_frequency => {
                self.expand_file_systems().await?;
                // Entering the stage again resets `since`, which schedules the next periodic sync.
                Some(Stage::Running)
            }
            Stage::Stopping if delay_elapsed => Some(Stage::Stopped),
            Stage::Stopped => self.try_unmount().then_some(Stage::Unmounted),
            _ => None,
        })
    }

    async fn record_container_events(&self, reason: &str, message: fn(&Value) -> String) {
        for container in self.pod.spec["containers"].items() {
            self.fakes
                .record_event(&self.pod, "kubelet", reason, &message(container))
                .await;
        }
    }

    /// Returns the PVC that a pod volume references and the PV that it is bound to.
    fn resolve_claim(&self, source: &Value) -> Result<(Arc<Object>, Arc<Object>)> {
        let (namespace, name) = (&self.pod.key.namespace, source["claimName"].text());
        let error_message = |reason| {
            format!(
                "Unable to attach or mount volumes: \
                 error processing PVC {namespace}/{name}: {reason}"
            )
        };
        let cache = &self.fakes.cache;
        let claim = cache
            .get(&Kind::Claim.namespaced(namespace, name))
            .with_context(|| error_message("failed to fetch PVC from API server"))?;
        let volume = cache
            .get(&Kind::Volume.named(claim.spec["volumeName"].text()))
            .filter(|_| claim.status["phase"] == "Bound")
            .with_context(|| error_message("PVC is not bound"))?;
        Ok((claim, volume))
    }

    /// Tries to mount the volumes, and returns whether they are mounted.
    async fn try_mount(&mut self, published: &[String]) -> kube::Result<bool> {
        match self.set_up_volumes(published) {
            Ok(true) => {
                self.expand_file_systems().await?;
                self.mounted = true;
            }
            Err(error) if self.event_backoff.is_due() => {
                self.event_backoff.advance();
                self.fakes
                    .record_event(&self.pod, "kubelet", "FailedMount", &format!("{error:#}"))
                    .await;
            }
            _ => {}
        }
        Ok(self.mounted)
    }

    /// Resolves the pod's PVCs, then stages and publishes each PV. Returns `false` instead of an
    /// error while an attachment is pending, because the real kubelet records no event for that.
    fn set_up_volumes(&mut self, published: &[String]) -> Result<bool> {
        self.volumes = self
            .pod
            .claim_sources()
            .map(|source| Ok(self.resolve_claim(&source)?.1))
            .collect::<Result<_>>()?;
        let Some(node) = self.fakes.cache.get(&Kind::Node.named(self.machine.name())) else {
            return Ok(false);
        };
        let is_attached = |name: String| {
            node.status["volumesInUse"]
                .items()
                .any(|entry| *entry == name)
                && node.status["volumesAttached"]
                    .items()
                    .any(|entry| entry["name"] == name)
        };
        if !self.volumes_in_use().all(is_attached) {
            return Ok(false);
        }
        for volume in &self.volumes {
            // The trailing space matches the real kubelet, which prints `volume "pv" : error`.
            let failure_message =
                |step| format!("MountVolume.{step} failed for volume {:?} ", volume.name());
            ensure!(
                matches_node_affinity(volume, &node),
                anyhow!("no matching NodeSelectorTerms")
                    .context(failure_message("NodeAffinity check"))
            );
            self.stage_volume(volume)
                .with_context(|| failure_message("MountDevice"))?;
            let shared = published.iter().any(|other| other == volume.name());
            self.publish_volume(volume, shared)
                .with_context(|| failure_message("SetUp"))?;
        }
        Ok(true)
    }

    /// Simulates `NodeStageVolume`.
    fn stage_volume(&self, volume: &Arc<Object>) -> Result<()> {
        let Some(driver) = volume.spec["csi"]["driver"].as_str() else {
            return Ok(());
        };
        ensure!(
            self.machine.has_driver(driver),
            "driver name {driver} not found in the list of registered CSI drivers"
        );
        let attached_here = self
            .fakes
            .attached_machines(volume.name())
            .iter()
            .any(|machine| Arc::ptr_eq(machine, &self.machine));
        let requires_attach = self
            .attachable_volumes()
            .any(|other| Arc::ptr_eq(other, volume));
        ensure!(
            attached_here || !requires_attach,
            rpc_error("NotFound", "failed to find device path")
        );
        self.fakes
            .check_fault(Call::Stage, volume, Some(self.machine.name()))
    }

    /// Simulates `NodePublishVolume`. `shared` means that another pod on the node has it mounted.
    fn publish_volume(&self, volume: &Object, shared: bool) -> Result<()> {
        if shared {
            ensure!(
                !has_access_mode(volume, "ReadWriteOncePod"),
                "volume uses the ReadWriteOncePod access mode and is already in use by another pod"
            );
            let driver = self.fakes.driver(&volume.spec["csi"]["driver"]);
            let strict =
                driver.is_some_and(|driver| driver.strict_single_writer && !driver.multi_writer);
            ensure!(
                !(strict && has_access_mode(volume, "ReadWriteOnce")),
                rpc_error("FailedPrecondition", "volume is published at another path")
            );
        }
        self.fakes
            .check_fault(Call::Mount, volume, Some(self.machine.name()))
    }

    /// Unmounts the volumes and returns whether that succeeded. No event is recorded, because the
    /// real kubelet only logs a failure.
    fn try_unmount(&mut self) -> bool {
        let fails = |volume: &Arc<Object>| {
            self.fakes
                .check_fault(Call::Unmount, volume, Some(self.machine.name()))
                .is_err()
        };
        if self.mounted && self.volumes.iter().any(fails) {
            return false;
        }
        self.mounted = false;
        self.volumes.clear();
        true
    }

    async fn expand_file_systems(&self) -> kube::Result<()> {
        let writable = self
            .pod
            .claim_sources()
            .filter(|source| source["readOnly"] != true);
        let resolved: Vec<_> = writable
            .filter_map(|source| self.resolve_claim(&source).ok())
            .collect();
        for (claim, volume) in resolved {
            let online = self
                .fakes
                .driver(&volume.spec["csi"]["driver"])
                .is_some_and(|driver| driver.expansion == ExpansionSupport::Online);
            if claim.has_condition(resizer::FS_RESIZE_PENDING) && (online || !self.mounted) {
                let patch = resizer::resize_finished_patch(&volume.spec["capacity"]);
                self.fakes.api.patch_status(&claim.key, patch).await?;
                let message = format!(
                    "MountVolume.NodeExpandVolume succeeded for volume {:?} {}",
                    volume.name(),
                    self.machine.name()
                );
                self.fakes
                    .record_event(&claim, "kubelet", "FileSystemResizeSuccessful", &message)
                    .await;
            }
        }
        Ok(())
    }

    /// Writes the pod status if it differs from the one in the API server. This also overwrites a
    /// status that the node lifecycle controller has set.
    async fn report_status(&self) -> kube::Result<()> {
        let (pod, code) = (&self.pod, self.exit_code);
        let (phase, ready) = match self.stage {
            Stage::Running | Stage::Stopping => ("Running", true),
            // A pod that is starting again after a node reboot keeps its Running phase.
            Stage::Waiting | Stage::Starting if pod.status["phase"] == "Running" => {
                ("Running", false)
            }
            Stage::Waiting | Stage::Starting => ("Pending", false),
            Stage::Stopped | Stage::Unmounted => {
                (if code == 0 { "Succeeded" } else { "Failed" }, false)
            }
        };
        let start_time = pod.status["startTime"].as_str();
        let is_up_to_date = start_time.is_some()
            && pod.status["phase"] == phase
            && pod.has_condition("Ready") == ready;
        if pod.is_finished() || is_up_to_date {
            return Ok(());
        }

        let terminated = |reason| {
            json!({"terminated": {
                "exitCode": code,
                "reason": reason,
                "finishedAt": now(),
            }})
        };
        let (state, reason) = match phase {
            "Succeeded" => (terminated("Completed"), Some("PodCompleted")),
            "Failed" => (terminated("Error"), Some("PodFailed")),
            _ if ready => (json!({"running": {"startedAt": now()}}), None),
            _ => (
                json!({"waiting": {"reason": "ContainerCreating"}}),
                Some("ContainersNotReady"),
            ),
        };
        let container = |spec: &Value| {
            json!({
                "name": spec["name"],
                "image": spec["image"],
                "ready": ready,
                "started": ready,
                "state": state,
            })
        };
        let condition = |kind, is_true, reason: Option<&str>| {
            let status = if is_true { "True" } else { "False" };
            json!({"type": kind, "status": status, "reason": reason, "lastTransitionTime": now()})
        };
        // A pod has an address once its volumes are mounted. Nothing ever connects to one.
        let address = (phase != "Pending").then(|| json!([{"ip": POD_ADDRESS}]));
        let status = json!({
            "phase": phase,
            "hostIP": NODE_ADDRESS,
            "hostIPs": [{"ip": NODE_ADDRESS}],
            "podIP": address.as_ref().map(|_| POD_ADDRESS),
            "podIPs": address,
            "startTime": start_time.map_or_else(now, str::to_owned),
            "conditions": [
                condition("PodReadyToStartContainers", ready, None),
                condition("Initialized", true, None),
                condition("Ready", ready, reason),
                condition("ContainersReady", ready, reason),
                {"type": "PodScheduled", "status": "True"},
            ],
            "containerStatuses": pod.spec["containers"].items().map(container).collect::<Value>(),
        });
        // Including the UID prevents a write to a replacement pod with the same name.
        let patch = json!({"metadata": {"uid": pod.uid}, "status": status});
        self.fakes.api.patch_status(&pod.key, patch).await
    }
}

/// Returns whether the node's labels satisfy the PV's node affinity.
fn matches_node_affinity(volume: &Object, node: &Object) -> bool {
    let satisfies = |requirement: &Value| {
        let actual = node.label(requirement["key"].text());
        let listed = requirement["values"]
            .items()
            .any(|value| value.as_str() == actual);
        let numbers = actual
            .and_then(|actual| actual.parse::<i64>().ok())
            .zip(requirement["values"][0].text().parse().ok());
        match requirement["operator"].text() {
            "In" => listed,
            "NotIn" => !listed,
            "Exists" => actual.is_some(),
            "Gt" => numbers.is_some_and(|(actual, bound)| actual > bound),
            "Lt" => numbers.is_some_and(|(actual, bound)| actual < bound),
            // `DoesNotExist`
            _ => actual.is_none(),
        }
    };
    let terms = &volume.spec["nodeAffinity"]["required"]["nodeSelectorTerms"];
    terms.is_null()
        || terms
            .items()
            .any(|term| term["matchExpressions"].items().all(satisfies))
}
