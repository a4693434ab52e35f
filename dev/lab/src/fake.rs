//! The fake components: machines with their kubelets, and CSI drivers with their sidecars.
//!
//! Each fake reads and writes the same API objects as the real component. They use the model's node
//! and driver specs but none of its logic. Otherwise, comparing the cluster with the model could
//! not reveal bugs in that logic.

mod attacher;
mod faults;
mod kubelet;
mod pod_worker;
mod provisioner;
mod resizer;

pub(crate) use attacher::finalizer as attacher_finalizer;
pub(crate) use faults::EXIT_CODE;
pub use faults::{Call, Power};
pub(crate) use provisioner::SELECTED_NODE;

use crate::api::{Api, JsonExt, Kind, now};
use crate::cache::{Cache, Object};
use crate::control_plane::Speed;
use anyhow::{Context, Result};
use futures::future::BoxFuture;
use serde_json::{Value, json};
use std::collections::HashMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tsunagu_model::cluster::{CsiDriver, NodeSpec, Quantity};
use tsunagu_model::names::Name;

/// The latency of a call to a driver's controller plugin.
const CALL_LATENCY: Duration = Duration::from_secs(2);
const ACCELERATED_CALL_LATENCY: Duration = Duration::from_millis(50);
/// `--retry-interval-max` of the sidecars.
const MAX_RETRY_DELAY: Duration = Duration::from_secs(300);
const ACCELERATED_MAX_RETRY_DELAY: Duration = Duration::from_secs(1);

/// The running fakes of one control plane, and the state that they share.
pub(crate) struct Fakes {
    pub(crate) api: Api,
    pub(crate) cache: Cache,
    speed: Speed,
    backend: Mutex<Backend>,
}

/// The actual state of the fake infrastructure, which may differ from what the API server reports.
#[derive(Default)]
struct Backend {
    drivers: HashMap<String, CsiDriver>,
    machines: HashMap<String, Arc<Machine>>,
    disks: Vec<AttachedDisk>,
    /// The first timestamp and the count of each event, by event name.
    events: HashMap<String, (String, u32)>,
    /// The retry backoff of each sidecar job, or `None` while the job is running.
    jobs: HashMap<String, Option<Backoff>>,
}

/// A volume that a driver has attached to a machine.
struct AttachedDisk {
    volume: String,
    driver: Name,
    machine: Arc<Machine>,
}

/// The machine behind a Node. It keeps running if the Node is deleted.
struct Machine {
    spec: NodeSpec,
    /// The drivers whose node plugin runs on this machine.
    drivers: Vec<CsiDriver>,
    power: Mutex<PowerStatus>,
}

#[derive(Clone, Copy)]
struct PowerStatus {
    state: Power,
    /// The number of times that the machine has been powered off. It lets the kubelet detect a
    /// power cycle that happened between two syncs.
    power_off_count: u32,
}

impl Machine {
    fn name(&self) -> &str {
        self.spec.name.as_str()
    }

    fn set_power(&self, state: Power) {
        let mut power = lock(&self.power);
        power.state = state;
        if state == Power::Off {
            power.power_off_count += 1;
        }
    }

    fn has_driver(&self, driver: &str) -> bool {
        self.drivers
            .iter()
            .any(|installed| installed.name.as_str() == driver)
    }
}

/// A sidecar work item and its key. Only one job with a given key runs at a time.
type Job = (String, BoxFuture<'static, Result<()>>);

impl Fakes {
    /// Starts the fakes, which run until the current runtime shuts down.
    pub(crate) fn start(api: Api, speed: Speed) -> Arc<Fakes> {
        let fakes = Arc::new(Fakes {
            cache: Cache::start(&api, speed),
            api,
            speed,
            backend: Mutex::default(),
        });
        tokio::spawn(fakes.clone().run_sidecars());
        fakes
    }

    pub(crate) async fn add_driver(&self, driver: &CsiDriver) -> kube::Result<()> {
        self.backend()
            .drivers
            .insert(driver.name.to_string(), driver.clone());
        let body = json!({"spec": {"attachRequired": driver.attach_required}});
        self.api
            .create(&Kind::CsiDriver.named(driver.name.as_str()), body)
            .await
    }

    /// Registers a new machine. It permanently replaces any earlier machine with the same name.
    pub(crate) async fn add_node(
        self: &Arc<Self>,
        spec: NodeSpec,
        drivers: Vec<CsiDriver>,
    ) -> kube::Result<()> {
        let machine = Arc::new(Machine {
            spec,
            drivers,
            power: Mutex::new(PowerStatus {
                state: Power::On,
                power_off_count: 0,
            }),
        });
        kubelet::register(self, &machine).await?;
        self.backend()
            .machines
            .insert(machine.name().to_owned(), machine.clone());
        tokio::spawn(kubelet::run(self.clone(), machine));
        Ok(())
    }

    pub(crate) fn set_power(&self, node: &str, state: Power) -> Result<()> {
        self.machine(node)
            .with_context(|| format!("no such machine: `{node}`"))?
            .set_power(state);
        Ok(())
    }

    /// Detaches a disk from a machine, as the driver or an operator in the cloud console would.
    pub(crate) fn detach_disk(&self, volume: &str, node: &str) {
        self.backend()
            .disks
            .retain(|disk| disk.volume != volume || disk.machine.name() != node);
    }

    /// The power state of a node, or `None` if there is no such machine.
    pub(crate) fn power(&self, node: &str) -> Option<Power> {
        self.machine(node).map(|machine| lock(&machine.power).state)
    }

    /// Stops every kubelet and detaches all disks. The API objects remain.
    pub(crate) fn remove_machines(&self) {
        let mut backend = self.backend();
        backend.machines.clear();
        backend.disks.clear();
    }

    /// Sleeps for the duration of a call to a driver's controller.
    async fn simulate_latency(&self) {
        tokio::time::sleep(self.speed.limit(CALL_LATENCY, ACCELERATED_CALL_LATENCY)).await;
    }

    fn backend(&self) -> MutexGuard<'_, Backend> {
        lock(&self.backend)
    }

    fn driver(&self, name: &Value) -> Option<CsiDriver> {
        self.backend().drivers.get(name.text()).cloned()
    }

    fn machine(&self, name: &str) -> Option<Arc<Machine>> {
        self.backend().machines.get(name).cloned()
    }

    /// Whether a machine was removed, or replaced by another with the same name.
    fn is_replaced(&self, machine: &Arc<Machine>) -> bool {
        self.machine(machine.name())
            .is_none_or(|current| !Arc::ptr_eq(&current, machine))
    }

    fn attached_machines(&self, volume: &str) -> Vec<Arc<Machine>> {
        self.backend()
            .disks
            .iter()
            .filter(|disk| disk.volume == volume)
            .map(|disk| disk.machine.clone())
            .collect()
    }

    async fn run_sidecars(self: Arc<Self>) {
        let mut cache = self.cache.clone();
        loop {
            cache.tick().await;
            let job_sources = [provisioner::jobs, attacher::jobs, resizer::jobs];
            for job in job_sources.iter().flat_map(|jobs| jobs(&self)) {
                self.spawn_job(job);
            }
        }
    }

    /// Spawns a job unless it is already running or backing off. The sidecars retry after 1 s, 2 s,
    /// 4 s and so on, up to 5 minutes.
    fn spawn_job(self: &Arc<Self>, (name, job): Job) {
        let max_delay = self
            .speed
            .limit(MAX_RETRY_DELAY, ACCELERATED_MAX_RETRY_DELAY);
        let new_backoff = move || Backoff::up_to(max_delay);
        // Taking the backoff leaves `None` in the map, which marks the job as running.
        let due = self
            .backend()
            .jobs
            .entry(name.clone())
            .or_insert(Some(new_backoff()))
            .take_if(|backoff| backoff.is_due());
        let Some(backoff) = due else {
            return;
        };
        let fakes = self.clone();
        tokio::spawn(async move {
            // Wait one second even after a success, so that the cache can catch up.
            let mut backoff = if job.await.is_ok() {
                new_backoff()
            } else {
                backoff
            };
            backoff.advance();
            fakes.backend().jobs.insert(name, Some(backoff));
        });
    }

    /// Records an event, or increments the count of an identical one. As with the real event
    /// recorder, delivery is best effort.
    async fn record_event(&self, object: &Object, source: &str, reason: &str, message: &str) {
        let hash =
            BuildHasherDefault::<DefaultHasher>::default().hash_one((&object.uid, reason, message));
        let name = format!("{}.{hash:016x}", object.name());
        let (first_timestamp, count) = self
            .backend()
            .events
            .entry(name.clone())
            .and_modify(|(_, count)| *count += 1)
            .or_insert((now(), 1))
            .clone();
        let namespace = object.metadata.namespace.as_deref();
        let kind = object.key.kind.resource().kind;
        let event = json!({
            "involvedObject": {
                "apiVersion": "v1",
                "kind": kind,
                "namespace": namespace,
                "name": object.name(),
                "uid": object.uid,
            },
            "type": if reason.contains("Failed") { "Warning" } else { "Normal" },
            "reason": reason,
            "message": message,
            "source": {"component": source},
            "reportingComponent": source,
            "firstTimestamp": first_timestamp,
            "lastTimestamp": now(),
            "count": count,
        });
        let key = Kind::Event.namespaced(namespace.unwrap_or("default"), &name);
        let _ = if count == 1 {
            self.api.create(&key, event).await
        } else {
            self.api.upsert(&key, event).await
        };
    }
}

/// An exponential backoff that starts at one second and doubles.
struct Backoff {
    until: Instant,
    next: Duration,
    max_delay: Duration,
}

impl Backoff {
    fn up_to(max_delay: Duration) -> Backoff {
        Backoff {
            until: Instant::now(),
            next: Duration::from_secs(1),
            max_delay,
        }
    }

    fn is_due(&self) -> bool {
        self.until <= Instant::now()
    }

    fn advance(&mut self) {
        self.until = Instant::now() + self.next;
        self.next = self.max_delay.min(self.next * 2);
    }
}

/// Builds a driver error in gRPC's format.
fn rpc_error(code: &str, description: &str) -> anyhow::Error {
    anyhow::anyhow!("rpc error: code = {code} desc = {description}")
}

/// Returns the `storage` quantity of a resource list.
fn storage_size(resources: &Value) -> Option<Quantity> {
    Quantity::parse(resources["storage"].text()).ok()
}

/// Returns whether a PVC or PV has the access mode `mode`.
fn has_access_mode(object: &Object, mode: &str) -> bool {
    object.spec["accessModes"].items().any(|item| item == mode)
}

/// Locks a mutex, ignoring poisoning. No lock in this crate is held across a partial update, so the
/// data is still consistent after a panic.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
