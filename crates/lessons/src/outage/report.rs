//! Combines the simulations of an outage with early, typical and late timing into one report.
//!
//! A pod is *working* if its process is running and can reach its volumes.

use super::layout::{AppSpec, Layout, MachineRole};
use super::rule::Rule;
use super::service::{Availability, Outcome};
use super::simulation::{Checkpoint, Outage, SimulationResult, TimeSeries, TimedEvent, simulate};
use crate::node_failure::trace::state_at;
use alloc::vec::Vec;
use tsunagu_model::cluster::{self, Blocker, VolumeId, WorkloadId};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::{Millis, TimingCase};

/// The result of simulating one outage. Times are relative to the start of the outage. Values that
/// are not ranges use typical timing.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OutageReport {
    /// The outage that was simulated.
    pub outage: Outage,
    /// When the API becomes writable again.
    pub write_recovery: Recovery,
    /// The result for each load balancer, in machine order.
    pub balancers: Vec<LoadBalancerReport>,
    /// The result for each workload, in layout order.
    pub workloads: Vec<WorkloadReport>,
    /// The result for each volume of the workloads.
    pub volumes: Vec<VolumeReport>,
    /// The events of both models, in chronological order.
    pub events: Vec<TimedEvent>,
    /// The state at the end of the outage.
    pub during_outage: Checkpoint,
    /// The state an hour after the outage ends, or a day after it starts if it is permanent.
    pub end: Checkpoint,
}

impl OutageReport {
    /// Returns the availability of the workload with the given index through `balancer`, at the end
    /// of the outage.
    #[must_use]
    pub fn availability_through(
        &self,
        balancer: &LoadBalancerReport,
        workload: usize,
    ) -> Availability {
        let series = balancer.served.get(workload);
        series
            .and_then(|series| state_at(series, self.just_before_recovery()))
            .unwrap_or(Availability::All)
    }

    /// Returns the best availability of a workload across all load balancers. The reason is
    /// [`Rule::LoadBalancerDown`] only if all of them are down.
    #[must_use]
    pub fn availability(&self, workload: usize) -> Availability {
        self.balancers
            .iter()
            .map(|balancer| self.availability_through(balancer, workload))
            .min_by_key(|availability| {
                (
                    availability.rule() == Some(Rule::LoadBalancerDown),
                    *availability,
                )
            })
            .unwrap_or(Availability::All)
    }

    /// Returns the number of working pods of a workload at the end of the outage.
    #[must_use]
    pub fn working_pods(&self, workload: usize) -> u32 {
        self.workloads
            .get(workload)
            .and_then(|report| state_at(&report.working, self.just_before_recovery()))
            .unwrap_or_default()
    }

    /// Returns whether a load balancer is up at the end of the outage. `kubectl` needs one.
    #[must_use]
    pub fn has_load_balancer(&self) -> bool {
        self.availability(0).rule() != Some(Rule::LoadBalancerDown)
    }

    /// Returns the last instant at which the failed domains are still down.
    fn just_before_recovery(&self) -> Millis {
        Millis(self.during_outage.at.0.saturating_sub(1))
    }

    /// Returns whether the API was writable and requests were served at the end of the outage.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let availabilities =
            || (0..self.workloads.len()).map(|workload| self.availability(workload));
        let all_served = availabilities().all(|availability| availability == Availability::All);
        let none_served =
            availabilities().all(|availability| matches!(availability, Availability::None(_)));
        let has_quorum = self.during_outage.quorum.leader().is_some();
        let (with_quorum, without_quorum) = if all_served {
            (Outcome::QuorumAndService, Outcome::ServiceOnly)
        } else if none_served {
            (Outcome::QuorumOnly, Outcome::Neither)
        } else {
            (
                Outcome::QuorumAndPartialService,
                Outcome::PartialServiceOnly,
            )
        };
        if has_quorum {
            with_quorum
        } else {
            without_quorum
        }
    }
}

/// When the API or a workload returns to normal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Recovery {
    /// There was no interruption.
    Unaffected,
    /// Recovery happens between the earliest and the latest time.
    Between(Millis, Millis),
    /// Recovery happens at this time at the earliest. With unfavorable timing, it never happens.
    Uncertain(Millis),
    /// There is no recovery without action.
    Never,
}

impl Recovery {
    /// Returns `true` if there was no interruption, or recovery is certain without action.
    #[must_use]
    pub const fn is_guaranteed(self) -> bool {
        matches!(self, Recovery::Unaffected | Recovery::Between(..))
    }
}

/// The effect of an outage on a load balancer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LoadBalancerReport {
    /// The index of the load balancer in [`Layout::machines`].
    pub machine: usize,
    /// The availability of each workload over time.
    pub served: Vec<TimeSeries<Availability>>,
}

/// The effect of an outage on a workload.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WorkloadReport {
    /// The workload's ID in [`Checkpoint::cluster`].
    pub workload: WorkloadId,
    /// The number of working pods over time.
    pub working: TimeSeries<u32>,
    /// When all pods are working again.
    pub all_pods_recovery: Recovery,
    /// When all pods are working and all requests are served again.
    pub service_recovery: Recovery,
}

/// The effect of an outage on a volume.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VolumeReport {
    /// The volume's ID in [`Checkpoint::cluster`].
    pub volume: VolumeId,
    /// The index in [`Layout::machines`] of the storage backend that holds the volume.
    pub storage_backend: Option<usize>,
    /// Whether the volume's storage backend is down during the outage.
    pub is_storage_down: bool,
}

/// Returns the time from which `holds` stays true until the end of the series, if there is one.
fn holds_since<T>(series: &TimeSeries<T>, holds: impl Fn(&T) -> bool) -> Option<Millis> {
    let start = series
        .iter()
        .rposition(|(_, value)| !holds(value))
        .map_or(0, |index| index + 1);
    series.get(start).map(|(time, _)| *time)
}

/// Returns the time from which all pods of a workload work without further interruption.
fn all_pods_working_since(run: &SimulationResult, index: usize, spec: &AppSpec) -> Option<Millis> {
    holds_since(&run.working[index], |&working| working >= spec.replicas)
}

/// Returns the time from which all requests are served, using the best load balancer at each
/// instant.
fn all_served_since(run: &SimulationResult, index: usize) -> Option<Millis> {
    let all_series = || run.served.iter().map(|workloads| &workloads[index]);
    let mut times: Vec<Millis> = all_series().flatten().map(|(from, _)| *from).collect();
    times.sort_unstable();
    // `Availability` is ordered from best to worst.
    let best_at = |from: Millis| {
        all_series()
            .filter_map(|series| state_at(series, from))
            .min()
    };
    let best: TimeSeries<Availability> = times
        .into_iter()
        .filter_map(|from| Some((from, best_at(from)?)))
        .collect();
    holds_since(&best, |&availability| availability == Availability::All)
}

/// Combines the recovery times of the runs with different timings.
fn recovery_range(
    runs: &[SimulationResult],
    recovery_time: impl Fn(&SimulationResult) -> Option<Millis>,
) -> Recovery {
    let all: Vec<Option<Millis>> = runs.iter().map(recovery_time).collect();
    let recovery_times = || all.iter().flatten().copied();
    match (recovery_times().min(), recovery_times().max()) {
        (Some(earliest), _) if recovery_times().count() < all.len() => {
            Recovery::Uncertain(earliest)
        }
        (Some(_), Some(Millis::ZERO)) => Recovery::Unaffected,
        (Some(earliest), Some(latest)) => Recovery::Between(earliest, latest),
        _ => Recovery::Never,
    }
}

/// Simulates the outage in both models with early, typical and late timing.
pub(super) fn build_report(layout: &Layout, outage: Outage) -> OutageReport {
    let runs = [
        TimingCase::Typical,
        TimingCase::Earliest,
        TimingCase::Latest,
    ]
    .map(|timing_case| simulate(layout, &outage, timing_case));

    let mut workloads = Vec::new();
    let simulated = runs[0].during_outage.cluster.workloads();
    for (index, (spec, (id, _))) in layout.workloads().iter().zip(simulated).enumerate() {
        workloads.push(workload_report(&runs, index, spec, id));
    }
    let write_recovery = recovery_range(&runs, |run| {
        holds_since(&run.writable, |&writable| writable)
    });

    // Everything else is reported with typical timing only.
    let [mut typical, ..] = runs;
    let volumes = volume_reports(layout, &typical);
    let balancers = layout
        .machines_with_role(MachineRole::LoadBalancer)
        .zip(typical.served)
        .map(|(machine, served)| LoadBalancerReport { machine, served })
        .collect();
    typical.events.sort_by_key(|event| event.at);

    OutageReport {
        outage,
        write_recovery,
        balancers,
        workloads,
        volumes,
        events: typical.events,
        during_outage: typical.during_outage,
        end: typical.end,
    }
}

/// Builds the report of the workload at `index` in the layout. The first run has typical timing.
fn workload_report(
    runs: &[SimulationResult],
    index: usize,
    spec: &AppSpec,
    workload: WorkloadId,
) -> WorkloadReport {
    WorkloadReport {
        workload,
        working: runs[0].working[index].clone(),
        all_pods_recovery: recovery_range(runs, |run| all_pods_working_since(run, index, spec)),
        service_recovery: recovery_range(runs, |run| {
            let working_since = all_pods_working_since(run, index, spec)?;
            let served_since = all_served_since(run, index)?;
            Some(working_since.max(served_since))
        }),
    }
}

fn volume_reports(layout: &Layout, run: &SimulationResult) -> Vec<VolumeReport> {
    let connectivity = layout.connectivity(run.during_outage.failed);
    let mut reports = Vec::new();
    for (id, volume) in run.end.cluster.volumes() {
        let storage = layout.storage_of(&run.during_outage.cluster, &volume.spec);
        reports.push(VolumeReport {
            volume: id,
            storage_backend: storage,
            is_storage_down: storage.is_some_and(|machine| !connectivity.is_up(machine)),
        });
    }
    reports
}

/// Returns `true` if the pod belongs to the workload.
pub(super) fn is_owned_by(pod: &cluster::Pod, workload: WorkloadId) -> bool {
    pod.owner.is_some_and(|owner| owner.workload == workload)
}

impl Checkpoint {
    /// Returns the nodes of the workload's pods whose processes are running.
    #[must_use]
    pub fn running_nodes(&self, workload: WorkloadId) -> Vec<NodeId> {
        self.cluster
            .pods()
            .filter(|(_, pod)| pod.process_running && is_owned_by(pod, workload))
            .filter_map(|(_, pod)| pod.node_id())
            .collect()
    }

    /// Returns why a workload lacks some of its pods. While the API is not writable, stopped pods
    /// are still listed as running, so this falls back to the blockers of the first stopped pod.
    #[must_use]
    pub fn blockers(&self, workload: WorkloadId) -> Vec<Blocker> {
        let world = &self.cluster;
        let blockers = world.workload_blockers(workload);
        let stopped = world
            .pods()
            .find(|(_, pod)| is_owned_by(pod, workload) && !pod.process_running && !pod.removed);
        match stopped {
            Some((pod, _)) if blockers.is_empty() => world.pod_blockers(pod),
            _ => blockers,
        }
    }
}
