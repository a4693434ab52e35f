//! Recommends what to do during an outage. The out-of-service taint is recommended only if it
//! lets a workload recover.

use super::layout::{Connectivity, Layout, MachineRole};
use super::report::{OutageReport, is_owned_by};
use alloc::vec::Vec;
use strum::{IntoStaticStr, VariantNames};
use tsunagu_model::Model;
use tsunagu_model::cluster::{self, Command, TaintEffect, WorkloadId};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;

/// A step of the runbook.
#[derive(Clone, Debug, PartialEq, Eq, Hash, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum RunbookStep {
    /// Quorum is lost, but the failed voting members will return. Wait, and do not force anything.
    WaitForQuorum,
    /// All load balancers are down. Route users and kubelets to the API servers and pods some other
    /// way.
    BypassLoadBalancers,
    /// The node is shut down. Verify this, then add the out-of-service taint. Remove the taint
    /// after the node has recovered.
    Taint {
        /// The node to taint.
        node: NodeId,
        /// The workloads that recover only with the taint.
        recovered_workloads: Vec<WorkloadId>,
    },
    /// The node is unreachable but still running. Do not taint it or force delete its pods.
    DoNotTaint(NodeId),
    /// A storage backend is down. Bring it back, because its volumes cannot be attached elsewhere.
    RepairStorage {
        /// The index of the storage backend in [`Layout::machines`].
        machine: usize,
    },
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

/// Returns the recommended steps as of the end of the outage. They do not cover a permanent loss of
/// quorum.
#[must_use]
pub fn runbook_steps(layout: &Layout, report: &OutageReport) -> Vec<RunbookStep> {
    let during_outage = &report.during_outage;
    let connectivity = layout.connectivity(during_outage.failed);
    let writable = during_outage.quorum.leader().is_some();
    let mut steps = Vec::new();

    if !writable && report.outage.duration.is_some() {
        steps.push(RunbookStep::WaitForQuorum);
    }

    let mut balancers = layout.machines_with_role(MachineRole::LoadBalancer);
    if !balancers.any(|balancer| connectivity.is_up(balancer)) {
        steps.push(RunbookStep::BypassLoadBalancers);
    }

    // A node can be tainted only while the API is writable.
    if writable {
        for (id, node) in during_outage.cluster.nodes() {
            if !node.powered {
                steps.extend(taint_step(layout, &connectivity, report, id));
            } else if !node.connected {
                steps.push(RunbookStep::DoNotTaint(id));
            }
        }
    }

    for machine in layout.machines_with_role(MachineRole::Storage) {
        if !connectivity.is_up(machine) {
            steps.push(RunbookStep::RepairStorage { machine });
        }
    }
    steps
}

/// Returns the step that taints a node that is shut down, or `None` if the taint would not help.
fn taint_step(
    layout: &Layout,
    connectivity: &Connectivity,
    report: &OutageReport,
    node: NodeId,
) -> Option<RunbookStep> {
    // Do not recommend the taint if the outage is temporary and none of the node's pods has been
    // evicted yet.
    let is_evicted = |(_, pod): (_, &cluster::Pod)| {
        pod.node_id() == Some(node) && pod.deletion_requested_at.is_some()
    };
    if report.outage.duration.is_some() && !report.during_outage.cluster.pods().any(is_evicted) {
        return None;
    }
    let recovered_workloads = workloads_recovered_by_taint(layout, connectivity, report, node);
    if recovered_workloads.is_empty() {
        return None;
    }
    Some(RunbookStep::Taint {
        node,
        recovered_workloads,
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
    let mut untainted = report.during_outage.cluster.clone();
    let mut tainted = untainted.clone();
    // The node exists and the API is writable, so the taint is not rejected.
    let _ = tainted.apply(&Command::TaintOutOfService(node, TaintEffect::NoExecute));
    for world in [&mut untainted, &mut tainted] {
        // Advancing the clock is never rejected.
        let _ = world.apply(&Command::Advance(OBSERVATION_PERIOD));
    }

    let working_pods = |world: &cluster::World, workload: WorkloadId| {
        let is_working = |pod: &cluster::Pod| {
            pod.process_running && pod.ready && layout.reaches_storage(connectivity, world, pod)
        };
        world
            .pods()
            .filter(|(_, pod)| is_owned_by(pod, workload) && is_working(pod))
            .count()
    };
    report
        .workloads
        .iter()
        .map(|workload_report| workload_report.workload)
        .filter(|&id| working_pods(&tainted, id) > working_pods(&untainted, id))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::outage::{Command, Example, Outage};
    use tsunagu_model::Model;
    use tsunagu_model::quorum::Domains;
    use tsunagu_model::time::Millis;

    /// Returns whether the simulated state meets the step's preconditions.
    fn is_justified(step: &RunbookStep, layout: &Layout, report: &OutageReport) -> bool {
        let state = &report.during_outage;
        let is_up = |machine: usize| {
            layout.machines()[machine]
                .dependencies
                .is_satisfied(report.outage.failed)
        };
        let any_up = |role| layout.machines_with_role(role).any(is_up);
        let is_node_up = |node| layout.node_machine(node).is_some_and(is_up);
        let has_running_pod = |node| {
            let mut pods = state.cluster.pods();
            pods.any(|(_, pod)| pod.node_id() == Some(node) && pod.process_running)
        };
        let has_quorum = state.quorum.leader().is_some();
        match *step {
            RunbookStep::WaitForQuorum => !has_quorum && report.write_recovery.is_guaranteed(),
            RunbookStep::BypassLoadBalancers => {
                !any_up(MachineRole::LoadBalancer)
                    && any_up(MachineRole::Node)
                    && any_up(MachineRole::ControlPlane)
            }
            RunbookStep::Taint { node, .. } => {
                has_quorum && !is_node_up(node) && !has_running_pod(node)
            }
            RunbookStep::DoNotTaint(node) => is_node_up(node) && has_running_pod(node),
            RunbookStep::RepairStorage { machine } => {
                let mut volumes = report.volumes.iter();
                !is_up(machine) && volumes.any(|volume| volume.storage_backend == Some(machine))
            }
        }
    }

    #[test]
    fn every_step_agrees_with_the_simulated_state() {
        for example in Example::ALL {
            for domain in example.domains() {
                for duration in [Some(Millis::minutes(1)), Some(Millis::minutes(15)), None] {
                    let scenario = (example, domain, duration);
                    let mut world = example.world();
                    let failed = Domains::singleton(world.domain_named(domain).expect("a domain"));
                    let outage = Command::SimulateOutage(Outage { failed, duration });
                    world.apply(&outage).expect("a valid outage");
                    let report = world.report().expect("a domain has failed");
                    let steps = runbook_steps(world.layout(), report);
                    for step in &steps {
                        assert!(
                            is_justified(step, world.layout(), report),
                            "{scenario:?}: {step:?}"
                        );
                    }
                    if steps.is_empty() && duration.is_some() {
                        let mut apps = report.workloads.iter();
                        assert!(
                            report.write_recovery.is_guaranteed()
                                && apps.all(|app| app.service_recovery.is_guaranteed()),
                            "{scenario:?} does not recover, but has no steps"
                        );
                    }
                }
            }
        }
    }
}
