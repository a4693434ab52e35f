//! Recommends what to do during an outage. Each fix is first simulated on a copy of the state.

use super::layout::{Connectivity, Layout, MachineRole};
use super::report::{OutageReport, Risk};
use super::sessions::SessionStatus;
use alloc::vec::Vec;
use strum::IntoStaticStr;
use tsunagu_model::Model;
use tsunagu_model::cluster::{self, Command, TaintEffect, VolumeId, WorkloadId};
use tsunagu_model::place::NodeId;
use tsunagu_model::quorum::{self, MemberId};
use tsunagu_model::time::Millis;

/// A step of the runbook.
#[derive(Clone, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum RunbookStep {
    /// Quorum is lost, but the failed voting members will return. Wait, and do not force anything.
    #[strum(serialize = "wait-for-quorum")]
    WaitForQuorum,
    /// Quorum is permanently lost. Make sure that the failed members are shut down, then start a
    /// new etcd cluster from a surviving member.
    #[strum(serialize = "restore-quorum")]
    RestoreQuorum {
        /// The surviving member to restore from.
        from: MemberId,
        /// Whether the member is guaranteed to have every committed write.
        has_all_writes: bool,
    },
    /// All load balancers are down. Route users and kubelets to the API servers and pods some other
    /// way.
    #[strum(serialize = "another-door")]
    BypassLoadBalancers,
    /// The node is shut down. Confirm this, add the out-of-service taint, and remove the taint
    /// later.
    #[strum(serialize = "taint")]
    Taint {
        /// The node to taint.
        node: NodeId,
        /// The workloads that recover only with the taint.
        recovered_workloads: Vec<WorkloadId>,
        /// The indices of the sessions that can then resume on another node.
        sessions: Vec<usize>,
    },
    /// The node is unreachable but still running. Do not taint it or force delete its pods.
    #[strum(serialize = "leave-alone")]
    DoNotTaint(NodeId),
    /// The disks are unreachable but intact. Repair the storage backend, and do not attach them
    /// elsewhere.
    #[strum(serialize = "mend-store")]
    RepairStorage {
        /// The index of the storage backend among the machines.
        machine: usize,
    },
    /// Check the volume's filesystem before trusting its contents.
    #[strum(serialize = "check-files")]
    CheckFilesystem(VolumeId),
}

impl RunbookStep {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(&self) -> &'static str {
        self.into()
    }
}

/// How long to simulate after applying a fix.
const OBSERVATION_PERIOD: Millis = Millis::hours(1);

pub(super) fn runbook_steps(layout: &Layout, report: &OutageReport) -> Vec<RunbookStep> {
    let (mut steps, during_outage) = (Vec::new(), &report.during_outage);
    let connectivity = layout.connectivity(during_outage.failed);
    let writable = during_outage.quorum.leader().is_some();
    if !writable {
        steps.extend(match report.outage.duration {
            Some(_) => Some(RunbookStep::WaitForQuorum),
            None => restore_quorum_step(&during_outage.quorum),
        });
    }
    let mut balancers = layout
        .machines_with_role(MachineRole::LoadBalancer)
        .peekable();
    if balancers.peek().is_some() && !balancers.any(|balancer| connectivity.is_up(balancer)) {
        steps.push(RunbookStep::BypassLoadBalancers);
    }
    for (id, node) in during_outage.cluster.nodes() {
        if node.powered {
            if !node.connected && writable {
                steps.push(RunbookStep::DoNotTaint(id));
            }
            continue;
        }
        // If the node will return and none of its pods has been evicted yet, keep waiting as the
        // cluster does.
        let evicted = |(_, pod): (_, &cluster::Pod)| {
            pod.node_id() == Some(id) && pod.deletion_timestamp.is_some()
        };
        if report.outage.duration.is_some() && !during_outage.cluster.pods().any(evicted) {
            continue;
        }
        let recovered_workloads = workloads_recovered_by_taint(layout, &connectivity, report, id);
        let sessions = report.sessions.iter().enumerate().filter(|(_, session)| {
            session.node == Some(id)
                && matches!(
                    session.status.during_outage,
                    SessionStatus::ResumableAfterFencing(_)
                )
        });
        let sessions: Vec<usize> = sessions.map(|(index, _)| index).collect();
        if writable && !(recovered_workloads.is_empty() && sessions.is_empty()) {
            steps.push(RunbookStep::Taint {
                node: id,
                recovered_workloads,
                sessions,
            });
        }
    }
    let stores = layout
        .machines_with_role(MachineRole::Storage)
        .filter(|&store| !connectivity.is_up(store));
    steps.extend(stores.map(|machine| RunbookStep::RepairStorage { machine }));
    let damaged = report
        .volumes
        .iter()
        .filter(|volume| volume.risk.end >= Risk::UnflushedWritesLost);
    steps.extend(damaged.map(|volume| RunbookStep::CheckFilesystem(volume.volume)));
    steps
}

/// Returns the step that restores quorum from the first surviving member. Without a survivor only
/// an etcd snapshot can help, and snapshots are not modeled.
fn restore_quorum_step(world: &quorum::World) -> Option<RunbookStep> {
    let alive = world
        .reachability()
        .up
        .intersection(world.placement().voters());
    alive.lowest().map(|from| RunbookStep::RestoreQuorum {
        from,
        has_all_writes: world.have_all_writes(alive),
    })
}

/// Returns the workloads that have more working pods an hour after the taint than they would
/// without it.
fn workloads_recovered_by_taint(
    layout: &Layout,
    connectivity: &Connectivity,
    report: &OutageReport,
    node: NodeId,
) -> Vec<WorkloadId> {
    let running = |command: Option<Command>| {
        let mut world = report.during_outage.cluster.clone();
        for command in command
            .into_iter()
            .chain([Command::Advance(OBSERVATION_PERIOD)])
        {
            // While the API is not writable, the taint is rejected and has no effect.
            let _ = world.apply(&command);
        }
        let count = |id: WorkloadId| {
            let is_owned = |pod: &cluster::Pod| pod.owner.is_some_and(|owner| owner.workload == id);
            let is_working = |pod: &cluster::Pod| {
                pod.process_running
                    && pod.ready
                    && layout.reaches_storage(connectivity, &world, pod)
            };
            world
                .pods()
                .filter(|(_, pod)| is_owned(pod) && is_working(pod))
                .count()
        };
        report
            .apps
            .iter()
            .map(|app| count(app.workload))
            .collect::<Vec<_>>()
    };
    let (without, with) = (
        running(None),
        running(Some(Command::TaintOutOfService(
            node,
            TaintEffect::NoExecute,
        ))),
    );
    let improved = report
        .apps
        .iter()
        .zip(without.iter().zip(&with))
        .filter(|(_, (without, with))| with > without);
    improved.map(|(app, _)| app.workload).collect()
}
