//! Simulates one outage for one [`TimingCase`]. The same failures are applied to the quorum (etcd)
//! and cluster models, and their state is sampled after every change.

use super::layout::{AppSpec, Connectivity, Layout, MachineRole};
use super::service::{Availability, Endpoint};
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    self, Command, EventKind, InitialState, NodeSpec, Operation, PodId, PodSpec, WorkloadKind,
    WorkloadSpec,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::quorum::{self, Domains, Event, Settings, WritePause};
use tsunagu_model::time::{Millis, TimingCase};

/// How long to keep simulating after the failed domains are restored.
const POST_RECOVERY_PERIOD: Millis = Millis::hours(1);
/// How long to simulate a permanent outage.
const PERMANENT_OUTAGE_PERIOD: Millis = Millis::hours(24);
/// The maximum number of times per stage that the clock advances to the cluster's next timer. This
/// guards against an endless loop.
const MAX_WAKEUPS: usize = 100_000;

/// A value over time. Each entry holds the time of a change and the new value.
pub(super) type TimeSeries<T> = Vec<(Millis, T)>;

/// A set of failure domains that fail at the same time, and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Outage {
    /// The domains that fail.
    pub failed: Domains,
    /// The duration of the outage, or `None` if it is permanent.
    pub duration: Option<Millis>,
}

/// An event and the time at which it occurred.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TimedEvent {
    /// The time since the start of the outage.
    pub at: Millis,
    /// The event.
    pub event: ModelEvent,
}

/// An event from one of the two models.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(
    missing_docs,
    reason = "each variant wraps the event type of the model that it names"
)]
pub enum ModelEvent {
    Quorum(quorum::Event),
    Cluster(cluster::Event),
}

/// The state of both models at one instant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    /// The time since the start of the outage.
    pub at: Millis,
    /// The failure domains that are down at that time.
    pub failed: Domains,
    /// The state of etcd membership and leadership.
    pub quorum: quorum::World,
    /// The state of the cluster.
    pub cluster: cluster::World,
}

/// The result of one simulation.
#[derive(Clone)]
pub(super) struct SimulationResult {
    /// Whether the API is writable.
    pub(super) writable: TimeSeries<bool>,
    /// For each workload, the number of pods that are running and can reach their volumes.
    pub(super) working: Vec<TimeSeries<u32>>,
    /// Availability, indexed by load balancer and then by workload.
    pub(super) served: Vec<Vec<TimeSeries<Availability>>>,
    pub(super) events: Vec<TimedEvent>,
    /// The state at the end of the outage.
    pub(super) during_outage: Checkpoint,
    /// The state at the end of the simulation.
    pub(super) end: Checkpoint,
}

/// A period during which the same domains are down.
struct Stage {
    at: Millis,
    failed: Domains,
}

/// The quorum and cluster models, kept in sync during an outage.
#[derive(Clone)]
pub(super) struct Simulation {
    layout: Layout,
    /// The machine index of each worker node.
    nodes: Vec<usize>,
    connectivity: Connectivity,
    failed: Domains,
    start_time: Millis,
    timing_case: TimingCase,
    quorum: quorum::World,
    cluster: cluster::World,
    /// The pods that cannot start, because their file server is down.
    stalled_pods: Vec<PodId>,
    result: SimulationResult,
}

/// Simulates an outage.
pub(super) fn simulate(
    layout: &Layout,
    outage: &Outage,
    timing_case: TimingCase,
) -> SimulationResult {
    let mut simulation = Simulation::new(layout.clone(), timing_case);
    let stages = stages(layout, outage, timing_case);
    let end_time = outage.duration.map_or(PERMANENT_OUTAGE_PERIOD, |duration| {
        duration + POST_RECOVERY_PERIOD
    });
    for (index, stage) in stages.iter().enumerate() {
        simulation.begin_stage(stage);
        simulation.advance_to(stages.get(index + 1).map_or(end_time, |next| next.at));
        // The first stage is the outage itself. Any later ones are the recovery.
        if index == 0 {
            simulation.result.during_outage = simulation.checkpoint();
        }
    }
    simulation.result.end = simulation.checkpoint();
    simulation.result
}

/// Splits an outage into stages. A machine starts booting when power returns, and stays down until
/// it has booted. The cluster model handles the boot time of worker nodes.
fn stages(layout: &Layout, outage: &Outage, timing_case: TimingCase) -> Vec<Stage> {
    let connectivity = layout.connectivity(outage.failed);
    let booting: Domains = (0..layout.machines().len())
        .filter(|&machine| layout.machines()[machine].role != MachineRole::Node)
        .filter(|&machine| !connectivity.is_up(machine))
        .map(|machine| layout.machine_domain(machine))
        .collect();
    let mut stages = vec![Stage {
        at: Millis::ZERO,
        failed: outage.failed.union(booting),
    }];
    if let Some(at) = outage.duration {
        stages.push(Stage {
            at,
            failed: booting,
        });
        if !booting.is_empty() {
            let boot = cluster::Timings::default().boot.at(timing_case);
            stages.push(Stage {
                at: at + boot,
                failed: Domains::EMPTY,
            });
        }
    }
    stages
}

impl Simulation {
    /// Creates a simulation of the healthy cluster.
    pub(super) fn new(layout: Layout, timing_case: TimingCase) -> Simulation {
        let quorum = quorum::World::new(layout.etcd_placement().clone(), Settings::default(), None)
            .expect("only an explicit leader can be invalid");
        let cluster = steady_state(&layout, timing_case);
        let checkpoint = Checkpoint {
            at: Millis::ZERO,
            failed: Domains::EMPTY,
            quorum: quorum.clone(),
            cluster: cluster.clone(),
        };
        let mut simulation = Simulation {
            nodes: layout.machines_with_role(MachineRole::Node).collect(),
            connectivity: layout.connectivity(Domains::EMPTY),
            failed: Domains::EMPTY,
            start_time: cluster.now(),
            timing_case,
            quorum,
            cluster,
            stalled_pods: Vec::new(),
            result: SimulationResult {
                writable: vec![(Millis::ZERO, true)],
                working: vec![Vec::new(); layout.workloads().len()],
                served: vec![
                    vec![Vec::new(); layout.workloads().len()];
                    layout.machines_with_role(MachineRole::LoadBalancer).count()
                ],
                events: Vec::new(),
                during_outage: checkpoint.clone(),
                end: checkpoint,
            },
            layout,
        };
        simulation.sample();
        simulation
    }

    pub(super) fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            at: self.now(),
            failed: self.failed,
            quorum: self.quorum.clone(),
            cluster: self.cluster.clone(),
        }
    }

    pub(super) const fn layout(&self) -> &Layout {
        &self.layout
    }

    pub(super) const fn quorum(&self) -> &quorum::World {
        &self.quorum
    }

    pub(super) const fn cluster(&self) -> &cluster::World {
        &self.cluster
    }

    /// Returns the failure domains that are down.
    pub(super) const fn failed(&self) -> Domains {
        self.failed
    }

    /// Returns the time since the start of the simulation.
    pub(super) fn now(&self) -> Millis {
        self.cluster.now() - self.start_time
    }

    /// Returns the current availability of a workload through a load balancer. Both are indices, in
    /// layout order.
    pub(super) fn availability(&self, balancer: usize, workload: usize) -> Availability {
        let latest = self.result.served[balancer][workload].last();
        latest.expect("the start is sampled").1
    }

    /// Returns the events of both models so far.
    pub(super) fn into_events(self) -> Vec<TimedEvent> {
        self.result.events
    }

    /// Sets the failure domains that are down from now on. All other domains are up.
    pub(super) fn set_failed(&mut self, failed: Domains) {
        let at = self.now();
        self.begin_stage(&Stage { at, failed });
        self.advance_by(Millis::ZERO);
    }

    /// Lets this much time pass.
    pub(super) fn advance_by(&mut self, duration: Millis) {
        self.advance_to(self.now() + duration);
    }

    fn record_event(&mut self, at: Millis, event: ModelEvent) {
        self.result.events.push(TimedEvent { at, event });
    }

    /// Switches to the stage's set of failed domains.
    fn begin_stage(&mut self, stage: &Stage) {
        let newly_failed = stage.failed.difference(self.failed);
        let restored = self.failed.difference(stage.failed);
        self.failed = stage.failed;
        self.connectivity = self.layout.connectivity(stage.failed);
        if !newly_failed.is_empty() {
            self.apply_to_quorum(&quorum::Command::Fail(newly_failed), stage.at);
        }
        if !restored.is_empty() {
            self.apply_to_quorum(&quorum::Command::Repair(restored), stage.at);
        }
        self.update_power();
        self.update_stalled_pods();

        // `write_pause` describes the last command of the quorum model, so it is stale if this
        // stage applied none.
        let pause = if newly_failed.is_empty() && restored.is_empty() {
            Millis::ZERO
        } else {
            self.pause_duration(self.quorum.write_pause())
        };
        let writable_at = stage.at + pause;
        match (self.quorum.leader(), self.cluster.api_outage_since()) {
            // etcd has just lost its leader.
            (None, None) => {
                self.apply_to_cluster(&Command::StartApiOutage);
                self.result.writable.push((stage.at, false));
            }
            // etcd still has no leader.
            (None, Some(_)) => {}
            // etcd has kept its quorum, but writes pause if it has to elect a new leader.
            (Some(_), None) => {
                self.update_connectivity();
                if pause > Millis::ZERO {
                    self.result.writable.push((stage.at, false));
                    self.result.writable.push((writable_at, true));
                }
            }
            // etcd has a leader again. The API outage ends when writes resume.
            (Some(_), Some(_)) => {
                self.advance_to(writable_at);
                self.update_connectivity();
                self.apply_to_cluster(&Command::EndApiOutage);
                self.result.writable.push((writable_at, true));
            }
        }

        self.sample();
    }

    fn pause_duration(&self, pause: WritePause) -> Millis {
        pause
            .duration(self.quorum.settings().timers)
            .at(self.timing_case)
    }

    fn apply_to_quorum(&mut self, command: &quorum::Command, at: Millis) {
        // This cannot fail, because the domains come from the layout.
        for event in self.quorum.apply(command).unwrap_or_default() {
            let delay = match event {
                Event::Elected { pause, .. } => self.pause_duration(pause),
                _ => Millis::ZERO,
            };
            self.record_event(at + delay, ModelEvent::Quorum(event));
        }
    }

    /// Powers the worker nodes on or off to match the failed domains.
    fn update_power(&mut self) {
        for index in 0..self.nodes.len() {
            let id = NodeId::from_index(index as u32);
            let is_up = self.connectivity.is_up(self.nodes[index]);
            match self.cluster.node(id).map(|node| node.powered) {
                Some(false) if is_up => self.apply_to_cluster(&Command::PowerOn(id)),
                Some(true) if !is_up => self.apply_to_cluster(&Command::PowerOff(id)),
                _ => {}
            }
        }
    }

    /// Keeps a pod from starting for as long as the server of its file share is down. This stalls the
    /// start instead of the mount, because the model creates a pod and mounts its share in one step.
    fn update_stalled_pods(&mut self) {
        let pods = self.cluster.pods().filter(|(_, pod)| {
            let mut servers = self.layout.file_servers(&self.cluster, pod);
            !pod.process_running && servers.any(|server| !self.connectivity.is_up(server))
        });
        let stalled = Vec::from_iter(pods.map(|(id, _)| id));
        let earlier = core::mem::replace(&mut self.stalled_pods, stalled.clone());
        for &pod in stalled.iter().filter(|pod| !earlier.contains(pod)) {
            self.apply_to_cluster(&Command::Stall(Operation::Start(pod)));
        }
        for &pod in earlier.iter().filter(|pod| !stalled.contains(pod)) {
            self.apply_to_cluster(&Command::Repair(Operation::Start(pod)));
        }
    }

    /// Updates which nodes can reach an API server. Only called while etcd has a leader.
    fn update_connectivity(&mut self) {
        for index in 0..self.nodes.len() {
            let id = NodeId::from_index(index as u32);
            let connected = self.reaches_api(self.nodes[index]);
            let is_outdated = |node: &cluster::Node| node.powered && node.connected != connected;
            if self.cluster.node(id).is_some_and(is_outdated) {
                let command = if connected {
                    Command::Connect(id)
                } else {
                    Command::Disconnect(id)
                };
                self.apply_to_cluster(&command);
            }
        }
    }

    /// Returns `true` if the node can reach a serving API server through a load balancer.
    fn reaches_api(&self, node: usize) -> bool {
        let control_planes = || {
            self.layout
                .machines_with_role(MachineRole::ControlPlane)
                .enumerate()
        };
        let reaches_api_from = |machine: usize| {
            control_planes().any(|(index, control_plane)| {
                self.quorum.api_server_status(index).serving
                    && self.connectivity.can_reach(machine, control_plane)
            })
        };
        let mut balancers = self.layout.machines_with_role(MachineRole::LoadBalancer);
        balancers.any(|balancer| {
            self.connectivity.can_reach(node, balancer) && reaches_api_from(balancer)
        })
    }

    fn apply_to_cluster(&mut self, command: &Command) {
        // Power, network, stall and clock commands are never rejected.
        for event in self.cluster.apply(command).unwrap_or_default() {
            let at = event.at - self.start_time;
            // Omit bookkeeping events, which would only clutter the report.
            if !matches!(
                event.kind,
                EventKind::TimePassed | EventKind::NothingToDo | EventKind::ReportedInUse
            ) {
                self.record_event(at, ModelEvent::Cluster(event));
            }
        }
    }

    /// Advances the cluster to `end`, and samples the state at every wakeup.
    fn advance_to(&mut self, end: Millis) {
        self.apply_to_cluster(&Command::Advance(Millis::ZERO));
        self.sample();
        for _ in 0..MAX_WAKEUPS {
            if !self.advance_to_wakeup(end) {
                return;
            }
        }
        debug_assert!(
            self.now() >= end,
            "the stage did not end within {MAX_WAKEUPS} wakeups"
        );
    }

    /// Advances the cluster to its next wakeup, or to `end` if that comes first, and samples the
    /// state. Returns `false` if there was no time left to advance.
    pub(super) fn advance_to_wakeup(&mut self, end: Millis) -> bool {
        let end = self.start_time + end;
        let next = self.cluster.next_wakeup().unwrap_or(end).min(end);
        let now = self.cluster.now();
        if next > now {
            self.apply_to_cluster(&Command::Advance(next - now));
            self.update_stalled_pods();
            self.sample();
        }
        next > now
    }

    /// Records the current number of working pods and the availability of each workload.
    fn sample(&mut self) {
        let now = self.now();
        let balancers: Vec<usize> = self
            .layout
            .machines_with_role(MachineRole::LoadBalancer)
            .collect();
        for workload in 0..self.layout.workloads().len() {
            let pods = self.endpoints(workload);
            let working = pods.iter().filter(|pod| pod.working).count() as u32;
            record_change(&mut self.result.working[workload], now, working);
            for (index, &balancer) in balancers.iter().enumerate() {
                let is_up = self.connectivity.is_up(balancer);
                let reaches = |pod: &Endpoint| {
                    self.connectivity
                        .can_reach(balancer, self.nodes[pod.node.index()])
                };
                let served = Availability::from_endpoints(is_up, &pods, reaches);
                record_change(&mut self.result.served[index][workload], now, served);
            }
        }
    }

    /// Returns the workload's scheduled pods that still exist in the API or whose process is still
    /// running.
    fn endpoints(&self, workload_index: usize) -> Vec<Endpoint> {
        let workload = self
            .cluster
            .workloads()
            .nth(workload_index)
            .map(|(id, _)| id);
        let mut endpoints = Vec::new();
        for (_, pod) in self.cluster.pods() {
            let is_owned = pod.owner.map(|owner| owner.workload) == workload;
            let is_gone = pod.removed && !pod.process_running;
            if !is_owned || is_gone {
                continue;
            }
            let Some(node) = pod.node_id() else { continue };
            let reaches_storage =
                self.layout
                    .reaches_storage(&self.connectivity, &self.cluster, pod);
            endpoints.push(Endpoint {
                node,
                ready: pod.ready && !pod.removed,
                working: pod.process_running && reaches_storage,
                hung: pod.process_running && !reaches_storage,
            });
        }
        endpoints
    }
}

fn record_change<T: PartialEq>(series: &mut TimeSeries<T>, now: Millis, value: T) {
    match series.last_mut() {
        Some((_, last)) if *last == value => {}
        // Keep only the last value of each instant.
        Some((at, last)) if *at == now => *last = value,
        _ => series.push((now, value)),
    }
}

/// Returns the cluster with all workloads running.
fn steady_state(layout: &Layout, timing_case: TimingCase) -> cluster::World {
    let node = |index: usize| NodeSpec {
        zone: layout.zone(index),
        ..NodeSpec::new(layout.machines()[index].name.clone())
    };
    let mut kinds = Vec::from_iter(layout.workloads().iter().filter_map(|it| it.volume));
    kinds.sort_unstable();
    kinds.dedup();
    let initial_state = InitialState {
        drivers: kinds.iter().map(|kind| kind.driver()).collect(),
        classes: kinds.iter().map(|kind| kind.storage_class()).collect(),
        nodes: layout
            .machines_with_role(MachineRole::Node)
            .map(node)
            .collect(),
        timing_case,
        ..InitialState::default()
    };
    let mut world = cluster::World::new(initial_state).expect("the machine names are unique");
    for workload in layout.workloads() {
        let mut claim_names = Vec::new();
        if let Some(kind) = workload.volume.filter(|_| !workload.stateful) {
            let claim = kind.claim(&(String::from("data-") + workload.name.as_str()));
            claim_names.push(claim.name.clone());
            // Workload names are unique, so PVC names are too.
            let _ = world.apply(&Command::CreateClaim(claim));
        }
        // The name is unique and the API is writable, so this is not rejected.
        let _ = world.apply(&Command::CreateWorkload(workload_spec(
            workload,
            claim_names,
        )));
        // Create the workloads one at a time, so that the scheduler takes the pods of the earlier
        // ones into account.
        let _ = world.apply(&Command::Settle(Millis::minutes(5)));
    }
    world
}

/// Returns the spec of a workload whose pods all mount the PVCs in `claim_names`.
fn workload_spec(workload: &AppSpec, claim_names: Vec<Name>) -> WorkloadSpec {
    let kind = if workload.stateful {
        WorkloadKind::StatefulSet
    } else {
        WorkloadKind::RollingUpdate {
            max_surge: 1,
            max_unavailable: 0,
        }
    };
    let template_kind = workload.volume.filter(|_| workload.stateful);
    let claim_templates = Vec::from_iter(template_kind.map(|kind| kind.claim("data")));
    WorkloadSpec {
        claim_templates,
        ..WorkloadSpec::new(
            kind,
            workload.replicas,
            PodSpec::new(workload.name.clone(), claim_names),
        )
    }
}
