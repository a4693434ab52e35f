//! A fake kubelet, as seen from the API server: its Node, its Lease, and a worker for each pod.

use super::pod_worker::PodWorker;
use super::switches::POWER;
use super::{Machine, Player, Power, locked};
use crate::api::{Json, Kind, now, unless};
use crate::control_plane::Speed;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::time::timeout;
use tsunagu_model::cluster::{Driver, HOSTNAME, ZONE};

/// The interval between lease renewals, and `nodeStatusUpdateFrequency`.
const HEARTBEAT: Duration = Duration::from_secs(10);
/// `nodeStatusReportFrequency`: how often the status is written even if nothing has changed.
const REPORT: Duration = Duration::from_secs(300);
const BOOT: Duration = Duration::from_secs(10);

/// The type, status, reason and message of each condition of a healthy node.
const HEALTHY: [[&str; 4]; 4] = [
    ["MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"],
    ["DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"],
    ["PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"],
    ["Ready", "True", "KubeletReady", "kubelet is posting ready status"],
];

/// Creates the Node and its CSINode. Each unit of `room` is one core and one GiB of memory.
pub(super) async fn register(player: &Player, machine: &Machine) -> kube::Result<()> {
    let (spec, name) = (&machine.spec, machine.name());
    let mut labels = json!({HOSTNAME: name, "kubernetes.io/os": "linux"});
    if let Some(zone) = &spec.zone {
        labels[ZONE] = zone.as_str().into();
    }
    for label in &spec.labels {
        labels[&*label.key] = (*label.value).into();
    }
    let plugin = |driver: &Driver| {
        let limit = spec.limits.iter().find(|limit| limit.driver == driver.name).and_then(|limit| limit.told);
        json!({
            "name": driver.name.as_str(),
            "nodeID": name,
            "topologyKeys": driver.topology.as_deref().filter(|key| labels.get(key).is_some()).map(|key| [key]),
            "allocatable": limit.map(|count| json!({"count": count})),
        })
    };
    let plugins: Vec<Value> = machine.drivers.iter().map(plugin).collect();
    player.api.ensure(&Kind::CsiNode.named(name), json!({"spec": {"drivers": plugins}})).await?;
    let node = json!({
        "metadata": {"labels": labels, "annotations": {"volumes.kubernetes.io/controller-managed-attach-detach": "true"}},
        "status": {
            "capacity": {"cpu": spec.room.to_string(), "memory": format!("{}Gi", spec.room), "pods": "110"},
            "conditions": conditions(&now()),
            "nodeInfo": {"kubeletVersion": player.api.0.apiserver_version().await?.git_version},
        },
    });
    player.api.create(&Kind::Node.named(name), node).await
}

fn conditions(since: &str) -> [Value; 4] {
    HEALTHY.map(|[kind, status, reason, message]| {
        json!({
            "type": kind, "status": status, "reason": reason, "message": message,
            "lastHeartbeatTime": now(), "lastTransitionTime": since,
        })
    })
}

pub(super) async fn run(player: Arc<Player>, machine: Arc<Machine>) {
    let (mut cache, start) = (player.cache.clone(), Instant::now());
    let mut kubelet = Kubelet {
        player,
        machine,
        workers: Vec::new(),
        ordered: None,
        outages: 0,
        boots: None,
        beats: start,
        reported: start,
    };
    while !kubelet.player.replaced(&kubelet.machine) {
        // Work that fails, or hangs because the API server has lost etcd, is retried in the next
        // sync.
        let _ = timeout(HEARTBEAT, kubelet.round()).await;
        cache.tick().await;
    }
}

struct Kubelet {
    player: Arc<Player>,
    machine: Arc<Machine>,
    workers: Vec<PodWorker>,
    /// The last observed value of the power annotation.
    ordered: Option<String>,
    outages: u32,
    /// When the machine finishes booting.
    boots: Option<Instant>,
    /// When the next heartbeat is due.
    beats: Instant,
    reported: Instant,
}

impl Kubelet {
    async fn round(&mut self) -> kube::Result<()> {
        self.follow_annotation().await;
        let (power, outages) = *locked(&self.machine.power);
        if power == Power::Off || outages != self.outages {
            self.workers.clear();
            (self.outages, self.boots) = (outages, Some(Instant::now() + self.player.speed.limit(BOOT, 500)));
        }
        if power != Power::On || self.boots.is_some_and(|up| Instant::now() < up) {
            return Ok(());
        }
        if self.boots.is_some() {
            unless(409, register(&self.player, &self.machine).await)?;
            self.boots = None;
        }
        self.sync_pods().await;
        if self.beats <= Instant::now() {
            self.heartbeat().await?;
            // A sync may start up to one second late.
            self.beats = Instant::now() + self.player.speed.limit(HEARTBEAT - Duration::from_secs(1), 3000);
        } else if self.player.speed == Speed::Accelerated {
            self.report_status().await?;
        }
        Ok(())
    }

    async fn follow_annotation(&mut self) {
        let Some(node) = self.player.cache.get(&Kind::Node.named(self.machine.name())) else { return };
        let ordered = node.annotation(POWER);
        if ordered != self.ordered.as_deref() {
            self.ordered = ordered.map(str::to_owned);
            match Power::named(ordered.unwrap_or("on")) {
                Some(power) => self.machine.switch(power),
                None => {
                    self.player
                        .event(&node, "lab", "FailedSwitch", "lab/power is on, off or disconnected")
                        .await
                }
            }
        }
    }

    async fn sync_pods(&mut self) {
        let Kubelet { player, machine, workers, .. } = self;
        for pod in player.cache.all(Kind::Pod).filter(|pod| pod.spec["nodeName"] == machine.name()) {
            if workers.iter().all(|worker| worker.uid() != pod.uid) {
                workers.push(PodWorker::new(player.clone(), machine.clone(), pod));
            }
        }
        for at in 0..workers.len() {
            let published: Vec<String> = workers.iter().flat_map(PodWorker::published).collect();
            // An error in one pod must not block the others.
            let _ = workers[at].sync(&published).await;
        }
        workers.retain(|worker| !worker.over());
    }

    async fn heartbeat(&mut self) -> kube::Result<()> {
        let (api, name) = (&self.player.api, self.machine.name());
        let lease = json!({"spec": {"holderIdentity": name, "leaseDurationSeconds": 40, "renewTime": now()}});
        api.upsert(&Kind::Lease.within("kube-node-lease", name), lease).await?;
        self.report_status().await
    }

    async fn report_status(&mut self) -> kube::Result<()> {
        let (api, name) = (&self.player.api, self.machine.name());
        let Some(node) = self.player.cache.get(&Kind::Node.named(name)) else { return Ok(()) };
        let in_use: BTreeSet<String> = self.workers.iter().flat_map(PodWorker::in_use).collect();
        let same = node.is("Ready") && node.status["volumesInUse"].items().eq(&in_use);
        if !same || self.reported.elapsed() >= REPORT {
            let since = node.condition("Ready")["lastTransitionTime"].as_str().filter(|_| node.is("Ready"));
            let conditions = conditions(since.unwrap_or(&now()));
            api.patch_status(
                &node.key,
                json!({"status": {"conditions": conditions, "volumesInUse": in_use}}),
            )
            .await?;
            self.reported = Instant::now();
        }
        Ok(())
    }
}
