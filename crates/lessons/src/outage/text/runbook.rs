//! Runbook steps for recovering from an outage.

use super::messages::Runbook;
use super::{join_names, machine_name, node_list, node_name, workload_name};
use crate::outage::{OutageReport, RunbookStep, World, runbook_steps};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::names::NodeId;

/// Describes all steps of the runbook. The warnings not to taint unreachable nodes are merged into
/// one, which comes last.
#[must_use]
pub fn runbook(world: &World, report: &OutageReport, lang: Lang) -> Vec<String> {
    let mut texts = Vec::new();
    let mut unreachable = Vec::new();
    for runbook_step in &runbook_steps(world.layout(), report) {
        match runbook_step {
            RunbookStep::DoNotTaint(node) => unreachable.push(*node),
            other => texts.push(step(world, report, other, lang)),
        }
    }
    if !unreachable.is_empty() {
        texts.push(do_not_taint(report, &unreachable, lang));
    }
    texts
}

fn do_not_taint(report: &OutageReport, nodes: &[NodeId], lang: Lang) -> String {
    let nodes = node_list(report, nodes, lang);
    fill(Runbook::DoNotTaint.text(lang), &[("nodes", &nodes)])
}

/// Describes one runbook step.
fn step(world: &World, report: &OutageReport, step: &RunbookStep, lang: Lang) -> String {
    let layout = world.layout();
    match step {
        RunbookStep::WaitForQuorum => Runbook::WaitForQuorum.text(lang).to_string(),
        RunbookStep::BypassLoadBalancers => Runbook::BypassLoadBalancers.text(lang).to_string(),
        RunbookStep::Taint {
            node,
            recovered_workloads,
        } => {
            let recovered = report
                .workloads
                .iter()
                .filter(|app| recovered_workloads.contains(&app.workload));
            let names: Vec<&str> = recovered.map(|app| workload_name(report, app)).collect();
            let values = [
                ("node", node_name(report, *node)),
                ("names", &*join_names(&names, lang)),
            ];
            fill(Runbook::Taint.text(lang), &values)
        }
        RunbookStep::DoNotTaint(node) => do_not_taint(report, &[*node], lang),
        RunbookStep::RepairStorage { machine } => fill(
            Runbook::RepairStorage.text(lang),
            &[("store", machine_name(layout, *machine))],
        ),
    }
}
