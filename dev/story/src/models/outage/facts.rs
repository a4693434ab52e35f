//! The facts of the `outage` model, which are the values that a story can assert on. They
//! describe the outage that was simulated last.

use crate::expect::{Count, Fact, List, Map, Time, Variant, facts};
use crate::format::{Name, Set};
use tsunagu_lessons::outage::{
    Availability, Checkpoint, Layout, LoadBalancerReport, MachineRole, OutageReport, Recovery,
    RunbookStep, VolumeReport, WorkloadReport, World, runbook_steps,
};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;

facts! {
    pub(crate) struct Facts {
        /// The availability of writes to the control plane.
        writes: WriteFacts,
        /// Whether each API server serves requests.
        api_servers: Map<Name, Phases<bool>>,
        /// How many requests are served, by load balancer and then by workload.
        load_balancers: Map<Name, Map<Name, TrafficFacts>>,
        workloads: Map<Name, WorkloadFacts>,
        volumes: Map<Name, VolumeFacts>,
        /// The recommended recovery steps, in order.
        steps: List<Variant<RunbookStep>>,
        /// The nodes that should get the `out-of-service` taint.
        taints: Set<Name>,
    }

    struct Phases<T> {
        /// During the outage.
        during_outage: T,
        /// After the outage.
        end: T,
    }

    struct WriteFacts {
        /// Whether writes succeed during the outage, after a leader election.
        during_outage: bool,
        /// The earliest time at which writes recover.
        from: Time,
        /// The latest time at which writes recover.
        to: Time,
    }

    struct TrafficFacts {
        /// Immediately after the failure.
        first: Variant<Availability>,
        /// During the outage.
        during_outage: Variant<Availability>,
        /// After the outage.
        end: Variant<Availability>,
        /// The rule that explains `duringOutage`.
        why: Name,
    }

    struct WorkloadFacts {
        /// The lowest number of working pods.
        min_working_pods: Count,
        /// The earliest time at which all pods work again.
        all_pods_from: Time,
        /// The latest time at which all pods work again.
        all_pods_to: Time,
        /// The nodes on which the workload's containers run.
        runs_on: Phases<List<Name>>,
        /// The rule of the `cluster` model that blocks the workload.
        blocked_by: Phases<Name>,
    }

    struct VolumeFacts {
        /// The storage machine that holds the volume.
        storage_backend: Name,
        /// Whether the volume's storage machine is down during the outage.
        storage_down: bool,
    }
}

pub(super) fn observe(world: &World) -> Fact {
    let Some(report) = world.report() else {
        return Fact::Record(Vec::new());
    };
    let layout = world.layout();
    let machine_name = |index: usize| layout.machines()[index].name.as_str();

    let (from, to) = recovery_times(report.write_recovery);
    let has_leader = report.during_outage.quorum.leader().is_some();
    let writes = [
        ("from", from),
        ("to", to),
        ("duringOutage", Fact::Bool(has_leader)),
    ];
    let api_servers = layout
        .machines_with_role(MachineRole::ControlPlane)
        .enumerate()
        .map(|(index, machine)| {
            let serves = |at: &Checkpoint| Fact::Bool(at.quorum.api_server_status(index).serving);
            (machine_name(machine), phases(report, serves))
        });
    let load_balancers = report.balancers.iter().map(|balancer| {
        let facts = observe_load_balancer(layout, report, balancer);
        (machine_name(balancer.machine), facts)
    });
    let workloads = layout
        .workloads()
        .iter()
        .zip(&report.workloads)
        .map(|(spec, workload)| (spec.name.as_str(), observe_workload(report, workload)));
    let volumes = report.volumes.iter().filter_map(|volume| {
        let name = report.end.cluster.volume(volume.volume)?.spec.name.as_str();
        Some((name, observe_volume(layout, volume)))
    });
    let steps = runbook_steps(layout, report);
    let tainted = steps.iter().filter_map(|step| match step {
        RunbookStep::Taint { node, .. } => Some(node_name(report, *node)),
        _ => None,
    });

    Fact::record([
        ("writes", Fact::record(writes)),
        ("apiServers", Fact::record(api_servers)),
        ("loadBalancers", Fact::record(load_balancers)),
        ("workloads", Fact::record(workloads)),
        ("volumes", Fact::record(volumes)),
        ("steps", Fact::texts(steps.iter().map(RunbookStep::as_str))),
        ("taints", Fact::List(tainted.collect())),
    ])
}

/// Returns the earliest and the latest time of a recovery.
fn recovery_times(recovery: Recovery) -> (Fact, Fact) {
    match recovery {
        Recovery::Unaffected => (Fact::time(Millis::ZERO), Fact::time(Millis::ZERO)),
        Recovery::Between(from, to) => (Fact::time(from), Fact::time(to)),
        Recovery::Uncertain(from) => (Fact::time(from), Fact::Never),
        Recovery::Never => (Fact::Never, Fact::Never),
    }
}

fn phases(report: &OutageReport, observe: impl Fn(&Checkpoint) -> Fact) -> Fact {
    Fact::record([
        ("duringOutage", observe(&report.during_outage)),
        ("end", observe(&report.end)),
    ])
}

fn observe_load_balancer(
    layout: &Layout,
    report: &OutageReport,
    balancer: &LoadBalancerReport,
) -> Fact {
    // An outage without a duration is permanent, so it covers the whole history.
    let is_during_outage = |(time, _): &&(Millis, Availability)| {
        *time < report.during_outage.at || report.outage.duration.is_none()
    };
    let served = |entry: Option<&(Millis, Availability)>| {
        Fact::optional(entry.map(|(_, served)| served.as_str()))
    };
    let histories = layout.workloads().iter().zip(&balancer.served);
    Fact::record(histories.map(|(workload, history)| {
        let during_outage = history.iter().rfind(is_during_outage).or(history.first());
        let rule = during_outage.and_then(|(_, served)| served.rule());
        let facts = Fact::record([
            ("first", served(history.first())),
            ("duringOutage", served(during_outage)),
            ("end", served(history.last())),
            ("why", Fact::optional(rule.map(|rule| rule.as_str()))),
        ]);
        (workload.name.as_str(), facts)
    }))
}

fn observe_workload(report: &OutageReport, workload: &WorkloadReport) -> Fact {
    let min_working = workload
        .working
        .iter()
        .map(|(_, pods)| *pods)
        .min()
        .unwrap_or_default();
    let (all_from, all_to) = recovery_times(workload.all_pods_recovery);
    let runs_on = phases(report, |at| {
        node_names(report, &at.running_nodes(workload.workload))
    });
    let blocked_by = phases(report, |at| {
        let blockers = at.blockers(workload.workload);
        Fact::optional(blockers.last().map(|blocker| blocker.rule.as_str()))
    });
    Fact::record([
        ("minWorkingPods", Fact::count(min_working as usize)),
        ("runsOn", runs_on),
        ("blockedBy", blocked_by),
        ("allPodsFrom", all_from),
        ("allPodsTo", all_to),
    ])
}

fn observe_volume(layout: &Layout, volume: &VolumeReport) -> Fact {
    let backend = volume
        .storage_backend
        .map(|index| &layout.machines()[index].name);
    Fact::record([
        ("storageBackend", Fact::optional(backend)),
        ("storageDown", Fact::Bool(volume.is_storage_down)),
    ])
}

fn node_name(report: &OutageReport, id: NodeId) -> Fact {
    Fact::optional(report.end.cluster.node(id).map(|node| &node.spec.name))
}

fn node_names(report: &OutageReport, ids: &[NodeId]) -> Fact {
    Fact::List(ids.iter().map(|&id| node_name(report, id)).collect())
}
