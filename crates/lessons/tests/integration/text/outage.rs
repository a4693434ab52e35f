//! Snapshot test of the outage tables of the example clusters. Each failure domain is lost for one
//! minute, for 15 minutes and permanently. Anything that a table does not list is unchanged.
//!
//! When you review a change to a table, check it against this behavior of Kubernetes and etcd:
//!
//! - `writes`: Writes fail while two of three voting members are down, and resume after the members
//!   have booted (10 to 120 s) and elected a leader. Losing the leader pauses writes for 0.8 to 4 s
//!   (the measured 0.86 to 2.65 s, plus an allowance for one split vote). Losing any other single
//!   member has no effect, and neither does losing power-b if the machines have dual power
//!   supplies.
//! - `api`: etcd is stacked, so an API server is unavailable if its etcd member cannot reach the
//!   leader. This applies to cp-3 when the VPN is down, and to all of them when quorum is lost.
//! - `stale-endpoints`: Endpoints stay stale for 50 s, until the node's Ready condition becomes
//!   Unknown. If writes fail, they stay stale until writes resume.
//! - `web`: A pod on a failed node is replaced after 340 to 360 s, and takes 1 to 10 s to start. It
//!   takes 10 s longer if another node in the zone is tainted first, because the node lifecycle
//!   controller taints one node per zone every 10 s.
//! - `db`: The pod does not recover until its node returns or an administrator intervenes.
//! - `wiki` and `shop`: The pod does not recover while its node is down. If its zone has another
//!   node, the replacement gets a Multi-Attach error. Otherwise it has a volume node affinity
//!   conflict.
//! - A one-minute outage evicts no pods, because it is shorter than the grace period (50 s) plus
//!   the toleration (300 s). The pods restart on the same nodes.
//! - No pod is evicted while quorum is lost (hv-a, rack-a1, power-a and site-a in the two-site
//!   cluster). When quorum returns, each node gets its full grace period again.
//! - Kubelets connect through the load balancer. If it fails (lb-a and rack-a2 in the two-site
//!   cluster), all zones appear to be down, so no node is tainted and no pod is evicted
//!   (`handleDisruption`). etcd keeps its quorum, but the applications are unreachable. Losing hv-a
//!   is the reverse: quorum is lost, but the applications stay reachable.
//! - If the VPN fails, the pods in site B keep running, but the control plane cannot see them. An
//!   evicted `web` pod is replaced in site A. A `shop` pod is not, because its disk is in site B.
//! - `runbook`: Tainting a node is suggested only if the node is powered off and the simulation
//!   shows that the taint unblocks a pod.

use expect_test::expect_file;
use std::fmt::Write;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::text as messages;
use tsunagu_lessons::outage::{
    Availability, Checkpoint, Command, Example, Layout, MachineRole, Outage, OutageReport,
    Recovery, RunbookStep, runbook_steps,
};
use tsunagu_model::Model;
use tsunagu_model::cluster::VolumeId;
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;

/// One minute exceeds the grace period; 15 minutes exceeds the grace period plus the toleration.
const DURATIONS: [(&str, Option<Millis>); 3] = [
    ("for 1 minute", Some(Millis::minutes(1))),
    ("for 15 minutes", Some(Millis::minutes(15))),
    ("permanently", None),
];

fn format_time(millis: Millis) -> String {
    let seconds = millis.0 / 1000;
    match (seconds / 60, seconds % 60) {
        (0, seconds) => format!("{seconds}.{}s", millis.0 % 1000 / 100),
        (minutes, seconds) => format!("{minutes}m{seconds:02}s"),
    }
}

fn format_recovery(recovery: Recovery) -> String {
    match recovery {
        Recovery::Unaffected => "unaffected".into(),
        Recovery::Between(Millis::ZERO, to) => format!("unaffected..{}", format_time(to)),
        Recovery::Between(from, to) => format!("{}..{}", format_time(from), format_time(to)),
        Recovery::Uncertain(from) => format!("{}..never", format_time(from)),
        Recovery::Never => "never".into(),
    }
}

fn format_availability(availability: Availability) -> String {
    availability.rule().map_or("all".into(), |rule| {
        format!("{} ({})", availability.as_str(), rule.as_str())
    })
}

/// Formats everything that an outage changed, one line each.
fn format_changes(layout: &Layout, report: &OutageReport) -> String {
    let mut changes = Changes {
        layout,
        report,
        text: String::new(),
    };
    changes.add_control_plane();
    changes.add_balancers();
    changes.add_apps();
    changes.add_volumes();
    for step in &runbook_steps(layout, report) {
        changes.add_line("runbook", &changes.format_step(step));
    }
    if changes.text.is_empty() {
        "  no impact\n".into()
    } else {
        changes.text
    }
}

/// The lines of one table entry.
struct Changes<'a> {
    layout: &'a Layout,
    report: &'a OutageReport,
    text: String,
}

impl<'a> Changes<'a> {
    fn add_line(&mut self, label: &str, summary: &str) {
        writeln!(self.text, "  {label:<10}{summary}").unwrap();
    }

    fn machine_name(&self, index: usize) -> &'a str {
        self.layout.machines()[index].name.as_str()
    }

    fn node_name(&self, id: NodeId) -> &'a str {
        self.report.end.cluster.node(id).unwrap().spec.name.as_str()
    }

    fn volume_name(&self, id: VolumeId) -> &'a str {
        self.report
            .end
            .cluster
            .volume(id)
            .unwrap()
            .spec
            .name
            .as_str()
    }

    /// Lists the nodes, with the pod count if it is more than one.
    fn format_nodes(&self, ids: &[NodeId]) -> String {
        if ids.is_empty() {
            return "none".into();
        }
        let mut counts: Vec<(&str, usize)> = Vec::new();
        for name in ids.iter().map(|&id| self.node_name(id)) {
            match counts.iter_mut().find(|(other, _)| *other == name) {
                Some((_, count)) => *count += 1,
                None => counts.push((name, 1)),
            }
        }
        let labels = counts.into_iter().map(|(name, count)| match count {
            1 => name.to_owned(),
            _ => format!("{name} x{count}"),
        });
        labels.collect::<Vec<_>>().join(" ")
    }

    fn add_control_plane(&mut self) {
        if self.report.write_recovery != Recovery::Unaffected {
            self.add_line("writes", &format_recovery(self.report.write_recovery));
        }

        let mut unavailable = Vec::new();
        let mut final_state = "available";
        let machines = self.layout.machines_with_role(MachineRole::ControlPlane);
        for (index, machine) in machines.enumerate() {
            let is_serving = |at: &Checkpoint| at.quorum.api_server_status(index).serving;
            if !is_serving(&self.report.during_outage) {
                unavailable.push(self.machine_name(machine));
            }
            if !is_serving(&self.report.end) {
                final_state = "still unavailable";
            }
        }
        if !unavailable.is_empty() {
            let machines = unavailable.join(" ");
            self.add_line(
                "api",
                &format!("unavailable on {machines}; finally {final_state}"),
            );
        }
    }

    fn add_balancers(&mut self) {
        for balancer in &self.report.balancers {
            for (workload, history) in self.layout.workloads().iter().zip(&balancer.served) {
                if history
                    .iter()
                    .all(|(_, availability)| *availability == Availability::All)
                {
                    continue;
                }
                let changes: Vec<_> = history
                    .iter()
                    .map(|&(time, availability)| {
                        format!(
                            "{} {}",
                            format_time(time),
                            format_availability(availability)
                        )
                    })
                    .collect();
                let summary = format!("{}: {}", workload.name, changes.join(", "));
                self.add_line(self.machine_name(balancer.machine), &summary);
            }
        }
    }

    fn add_apps(&mut self) {
        for (workload, app) in self.layout.workloads().iter().zip(&self.report.workloads) {
            // A history with a single entry means that the number of working pods never changed.
            if app.all_pods_recovery == Recovery::Unaffected && app.working.len() == 1 {
                continue;
            }

            let min_working = app.working.iter().map(|(_, count)| *count).min().unwrap();
            let mut summary = format!("{min_working} of {}", workload.replicas);
            let recovery = format_recovery(app.all_pods_recovery);
            let nodes = self.format_nodes(&self.report.end.running_nodes(app.workload));
            write!(summary, ", all pods recover {recovery}, finally on {nodes}").unwrap();

            // List what blocked the pods, unless they recover without the outage ever ending.
            let recovers_during_permanent_outage =
                self.report.outage.duration.is_none() && app.all_pods_recovery.is_guaranteed();
            if !recovers_during_permanent_outage {
                let blockers = self.report.during_outage.blockers(app.workload);
                let rules: Vec<_> = blockers
                    .iter()
                    .map(|blocker| blocker.rule.as_str())
                    .collect();
                if !rules.is_empty() {
                    write!(summary, "; blocked by {}", rules.join(" > ")).unwrap();
                }
            }
            self.add_line(workload.name.as_str(), &summary);
        }
    }

    fn add_volumes(&mut self) {
        for volume in &self.report.volumes {
            if volume.is_storage_down {
                self.add_line(self.volume_name(volume.volume), "storage-down");
            }
        }
    }

    fn format_step(&self, step: &RunbookStep) -> String {
        match step {
            RunbookStep::WaitForQuorum => "wait for quorum".into(),
            RunbookStep::BypassLoadBalancers => "bypass the load balancers".into(),
            RunbookStep::Taint {
                node,
                recovered_workloads,
            } => {
                let cluster = &self.report.end.cluster;
                let workloads = recovered_workloads
                    .iter()
                    .map(|id| cluster.workload(*id).unwrap().name().to_string());
                let recovered: Vec<_> = workloads.collect();
                format!("taint {}: {}", self.node_name(*node), recovered.join(" "))
            }
            RunbookStep::DoNotTaint(id) => format!("do not taint {}", self.node_name(*id)),
            RunbookStep::RepairStorage { machine } => {
                format!("repair {}", self.machine_name(*machine))
            }
        }
    }
}

fn format_table(example: Example) -> String {
    let mut text = String::new();
    let mut world = example.world();
    for id in world.layout().domain_ids().iter() {
        let name = world.layout().domains()[id.index()].name.clone();
        for (duration_label, duration) in DURATIONS {
            world
                .apply(&Command::SimulateOutage(Outage {
                    failed: [id].into_iter().collect(),
                    duration,
                }))
                .unwrap();
            assert_eq!(world.violated_invariant(), None, "{name} {duration_label}");
            writeln!(
                text,
                "{name} {duration_label}\n{}",
                format_changes(world.layout(), world.report().unwrap()).trim_end()
            )
            .unwrap();
        }
    }
    text
}

#[test]
fn tables_match_reviewed_snapshots() {
    for example in Example::ALL {
        expect_file![format!("outage/{}.txt", example.as_str())].assert_eq(&format_table(example));
    }
}

#[test]
fn every_result_renders_in_both_languages() {
    for example in Example::ALL {
        let mut world = example.world();
        for domain in world.layout().domain_ids().iter() {
            let command = Command::SimulateOutage(Outage {
                failed: tsunagu_model::quorum::Domains::singleton(domain),
                duration: None,
            });
            world.apply(&command).unwrap();
            for lang in Lang::ALL {
                let report = world.report().unwrap();
                let impact = messages::impact(world.layout(), report, lang);
                for text in messages::runbook(&world, report, lang)
                    .into_iter()
                    .chain([impact])
                {
                    assert!(
                        !text.is_empty() && !text.contains(['?', '{', '}']),
                        "{text}"
                    );
                }
            }
        }
    }
}
