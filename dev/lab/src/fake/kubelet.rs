//! A fake kubelet, as seen from the API server: its Node, its Lease, and a worker for each pod.

use super::faults::POWER;
use super::pod_worker::PodWorker;
use super::{Fakes, Machine, Power, lock};
use crate::api::{JsonExt, Kind, ignore_status, now};
use crate::control_plane::Speed;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::time::timeout;
use tsunagu_model::cluster::{CsiDriver, HOSTNAME, ZONE};

/// How often the kubelet renews its Lease and checks for status changes
/// (`nodeStatusUpdateFrequency`).
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(10);
const ACCELERATED_HEARTBEAT_INTERVAL: Duration = Duration::from_secs(3);
/// `nodeStatusReportFrequency`: how often the status is written even if nothing has changed.
const STATUS_REPORT_INTERVAL: Duration = Duration::from_secs(300);
const BOOT_TIME: Duration = Duration::from_secs(10);
const ACCELERATED_BOOT_TIME: Duration = Duration::from_millis(500);

/// The type, status, reason and message of each condition of a healthy node.
const HEALTHY_CONDITIONS: [[&str; 4]; 4] = [
    [
        "MemoryPressure",
        "False",
        "KubeletHasSufficientMemory",
        "kubelet has sufficient memory available",
    ],
    [
        "DiskPressure",
        "False",
        "KubeletHasNoDiskPressure",
        "kubelet has no disk pressure",
    ],
    [
        "PIDPressure",
        "False",
        "KubeletHasSufficientPID",
        "kubelet has sufficient PID available",
    ],
    [
        "Ready",
        "True",
        "KubeletReady",
        "kubelet is posting ready status",
    ],
];

/// Creates the Node and its CSINode. Each unit of `capacity` is one core and one GiB of memory.
pub(super) async fn register(fakes: &Fakes, machine: &Machine) -> kube::Result<()> {
    let (spec, name) = (&machine.spec, machine.name());
    let mut labels = json!({HOSTNAME: name, "kubernetes.io/os": "linux"});
    if let Some(zone) = &spec.zone {
        labels[ZONE] = zone.as_str().into();
    }
    for label in &spec.labels {
        labels[&*label.key] = (*label.value).into();
    }

    let plugin = |driver: &CsiDriver| {
        let limit = spec
            .limits
            .iter()
            .find(|limit| limit.driver == driver.name)
            .and_then(|limit| limit.advertised);
        let topology_key = driver
            .topology_key
            .as_deref()
            .filter(|key| labels.get(key).is_some());
        json!({
            "name": driver.name.as_str(),
            "nodeID": name,
            "topologyKeys": topology_key.map(|key| [key]),
            "allocatable": limit.map(|count| json!({"count": count})),
        })
    };
    let plugins: Vec<Value> = machine.drivers.iter().map(plugin).collect();
    let csi_node = json!({"spec": {"drivers": plugins}});
    fakes
        .api
        .ensure(&Kind::CsiNode.named(name), csi_node)
        .await?;

    let node = json!({
        "metadata": {
            "labels": labels,
            "annotations": {"volumes.kubernetes.io/controller-managed-attach-detach": "true"},
        },
        "status": {
            "capacity": {
                "cpu": spec.capacity.to_string(),
                "memory": format!("{}Gi", spec.capacity),
                "pods": "110",
            },
            "conditions": conditions(&now()),
            "nodeInfo": {"kubeletVersion": fakes.api.0.apiserver_version().await?.git_version},
        },
    });
    fakes.api.create(&Kind::Node.named(name), node).await
}

fn conditions(since: &str) -> [Value; 4] {
    HEALTHY_CONDITIONS.map(|[kind, status, reason, message]| {
        json!({
            "type": kind,
            "status": status,
            "reason": reason,
            "message": message,
            "lastHeartbeatTime": now(),
            "lastTransitionTime": since,
        })
    })
}

/// Runs the kubelet of `machine` until the machine is replaced or removed.
pub(super) async fn run(fakes: Arc<Fakes>, machine: Arc<Machine>) {
    let mut cache = fakes.cache.clone();
    let start = Instant::now();
    let mut kubelet = Kubelet {
        fakes,
        machine,
        workers: Vec::new(),
        power_annotation: None,
        power_off_count: 0,
        boot_done_at: None,
        next_heartbeat: start,
        last_report: start,
    };
    while !kubelet.fakes.is_replaced(&kubelet.machine) {
        // Work that fails, or hangs because the API server has lost etcd, is retried in the next
        // sync.
        let _ = timeout(HEARTBEAT_INTERVAL, kubelet.sync()).await;
        cache.tick().await;
    }
}

struct Kubelet {
    fakes: Arc<Fakes>,
    machine: Arc<Machine>,
    workers: Vec<PodWorker>,
    /// The last observed value of the power annotation.
    power_annotation: Option<String>,
    /// The machine's `power_off_count` at the last sync.
    power_off_count: u32,
    /// When the machine finishes booting.
    boot_done_at: Option<Instant>,
    /// When the next heartbeat is due.
    next_heartbeat: Instant,
    last_report: Instant,
}

impl Kubelet {
    async fn sync(&mut self) -> kube::Result<()> {
        self.apply_power_annotation().await;
        let power = *lock(&self.machine.power);
        if power.state == Power::Off || power.power_off_count != self.power_off_count {
            // The machine is off, or was off since the last sync, so its pods have stopped.
            self.workers.clear();
            self.power_off_count = power.power_off_count;
            let boot_time = self.fakes.speed.limit(BOOT_TIME, ACCELERATED_BOOT_TIME);
            self.boot_done_at = Some(Instant::now() + boot_time);
        }
        let is_booting = self
            .boot_done_at
            .is_some_and(|done_at| Instant::now() < done_at);
        if power.state != Power::On || is_booting {
            return Ok(());
        }
        if self.boot_done_at.is_some() {
            // Register again after a boot. 409 Conflict means that the Node still exists.
            ignore_status(409, register(&self.fakes, &self.machine).await)?;
            self.boot_done_at = None;
        }

        self.sync_pods().await;
        if self.next_heartbeat <= Instant::now() {
            self.send_heartbeat().await?;
            // Schedule the heartbeat one second early, because a sync can be delayed by that long.
            let interval = HEARTBEAT_INTERVAL - Duration::from_secs(1);
            let interval = self
                .fakes
                .speed
                .limit(interval, ACCELERATED_HEARTBEAT_INTERVAL);
            self.next_heartbeat = Instant::now() + interval;
        } else if self.fakes.speed == Speed::Accelerated {
            // Report a change in `volumesInUse` without waiting for the next heartbeat.
            self.report_status().await?;
        }
        Ok(())
    }

    /// Powers the machine on or off, or disconnects it, when the Node's `lab/power` annotation
    /// changes.
    async fn apply_power_annotation(&mut self) {
        let Some(node) = self.fakes.cache.get(&Kind::Node.named(self.machine.name())) else {
            return;
        };
        let requested = node.annotation(POWER);
        if requested == self.power_annotation.as_deref() {
            return;
        }
        self.power_annotation = requested.map(str::to_owned);
        if let Some(power) = Power::parse(requested.unwrap_or("on")) {
            self.machine.set_power(power);
        } else {
            let message = "lab/power must be on, off or disconnected";
            self.fakes
                .record_event(&node, "lab", "FailedSetPower", message)
                .await;
        }
    }

    async fn sync_pods(&mut self) {
        let Kubelet {
            fakes,
            machine,
            workers,
            ..
        } = self;
        for pod in fakes.cache.all(Kind::Pod) {
            let is_new = workers.iter().all(|worker| worker.uid() != pod.uid);
            if is_new && pod.spec["nodeName"] == machine.name() {
                workers.push(PodWorker::new(fakes.clone(), machine.clone(), pod));
            }
        }
        for index in 0..workers.len() {
            let published: Vec<String> = workers
                .iter()
                .flat_map(PodWorker::published_volumes)
                .collect();
            // An error in one pod must not block the others.
            let _ = workers[index].sync(&published).await;
        }
        workers.retain(|worker| !worker.is_done());
    }

    async fn send_heartbeat(&mut self) -> kube::Result<()> {
        let (api, name) = (&self.fakes.api, self.machine.name());
        let lease = json!({"spec": {
            "holderIdentity": name,
            "leaseDurationSeconds": 40,
            "renewTime": now(),
        }});
        api.upsert(&Kind::Lease.namespaced("kube-node-lease", name), lease)
            .await?;
        self.report_status().await
    }

    async fn report_status(&mut self) -> kube::Result<()> {
        let (api, name) = (&self.fakes.api, self.machine.name());
        let Some(node) = self.fakes.cache.get(&Kind::Node.named(name)) else {
            return Ok(());
        };
        let in_use: BTreeSet<String> = self
            .workers
            .iter()
            .flat_map(PodWorker::volumes_in_use)
            .collect();
        let unchanged =
            node.has_condition("Ready") && node.status["volumesInUse"].items().eq(&in_use);
        if !unchanged || self.last_report.elapsed() >= STATUS_REPORT_INTERVAL {
            let since = node.condition("Ready")["lastTransitionTime"]
                .as_str()
                .filter(|_| node.has_condition("Ready"));
            let conditions = conditions(since.unwrap_or(&now()));
            let patch = json!({"status": {"conditions": conditions, "volumesInUse": in_use}});
            api.patch_status(&node.key, patch).await?;
            self.last_report = Instant::now();
        }
        Ok(())
    }
}
