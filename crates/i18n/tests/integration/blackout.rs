//! Snapshot test of the outage tables for the default cluster and the one it is compared with. Each
//! failure domain is lost for one minute, for 15 minutes and permanently. Anything that a table
//! does not list is unchanged.
//!
//! The tables were reviewed line by line against this behavior of Kubernetes and etcd:
//!
//! - `writes`: never while two of three voting members are down; once they are back, after boot (10
//!   to 120 s) and an election. Losing the leader of three costs 0.8 to 4 s (0.86 to 2.65 measured,
//!   plus one split vote); losing any other single member costs nothing. With dual power supplies,
//!   losing power-b has no effect.
//! - `api`: etcd is stacked, so a member that cannot reach the leader serves nothing. This affects
//!   cp-3 across the VPN, and all members when there is no quorum.
//! - `stale-endpoints` lasts 50 s if writes work, which is when Ready becomes Unknown, and
//!   otherwise for as long as writes fail.
//! - web with one node down: 340 to 360 s plus 1 to 10 s of startup; 10 s more if a second node in
//!   the zone is tainted first.
//! - db: never recovers without an operator or the node. wiki: never recovers, because of Multi-
//!   Attach while the old pod is still in the desired state if its zone has another node, and
//!   otherwise because of volume-affinity. The same applies to shop.
//! - `for 1 minute`: no eviction, because 50 + 300 s have not elapsed; pods restart on the same
//!   nodes.
//! - Without a quorum, no pod is evicted in any row (hv-a, rack-a1, power-a, site-a of two sites).
//!   None is evicted after the quorum returns either, because each node gets its full grace period
//!   again.
//! - lb-a and rack-a2 of two sites: kubelets connect through the load balancer, so all zones are
//!   down and there is no taint and no eviction (`handleDisruption`). The quorum survives but the
//!   service does not. With hv-a, the service survives but the quorum does not.
//! - vpn: the pods in B keep running unobserved. A pod evicted there gets a second copy in A (web)
//!   or none (shop, whose disk is in B).
//! - `runbook taint`: only for a node that is powered off, and only if the model shows that it
//!   unblocks a pod.
//! - sessions: nothing resumes without writes, an unreachable node is fenced first, and a power
//!   loss also loses the mounts.

use expect_test::expect_file;
use std::fmt::Write;
use tsunagu_i18n::{Lang, blackout as messages};
use tsunagu_lessons::blackout::{
    Availability, Command, Example, Layout, MachineRole, Outage, OutageReport, Recovery, Risk,
    RunbookStep,
};
use tsunagu_model::Model;
use tsunagu_model::place::NodeId;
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

/// Formats everything that changed, one line each.
fn format_changes(layout: &Layout, report: &OutageReport) -> String {
    let mut text = String::new();
    let mut line = |label: &str, summary: String| writeln!(text, "  {label:<10}{summary}").unwrap();
    let machine = |at: usize| layout.machines()[at].name.as_str();
    let world = &report.end.cluster;
    let node = |id: &NodeId| world.node(*id).unwrap().spec.name.to_string();
    // Lists the nodes, with the pod count if it is more than one.
    let nodes = |ids: &[NodeId]| {
        let mut summary: Vec<(String, usize)> = Vec::new();
        for name in ids.iter().map(node) {
            match summary.iter_mut().find(|(other, _)| *other == name) {
                Some((_, count)) => *count += 1,
                None => summary.push((name, 1)),
            }
        }
        let item = |(name, count): &(String, usize)| {
            if *count == 1 {
                name.clone()
            } else {
                format!("{name} x{count}")
            }
        };
        if summary.is_empty() {
            "none".into()
        } else {
            summary.iter().map(item).collect::<Vec<_>>().join(" ")
        }
    };
    if report.write_recovery != Recovery::Unaffected {
        line("writes", format_recovery(report.write_recovery));
    }
    let unavailable_servers =
        |serves: fn(&tsunagu_lessons::blackout::AtCheckpoints<bool>) -> bool| {
            let at = layout
                .machines_with_role(MachineRole::ControlPlane)
                .zip(&report.api_servers)
                .filter(move |(_, item)| !serves(item));
            at.map(|(at, _)| machine(at)).collect::<Vec<_>>().join(" ")
        };
    let (during_outage, end) = (
        unavailable_servers(|item| item.during_outage),
        unavailable_servers(|item| item.end),
    );
    if !during_outage.is_empty() {
        line(
            "api",
            format!(
                "unavailable on {during_outage}; finally {}",
                if end.is_empty() {
                    "available"
                } else {
                    "still unavailable"
                }
            ),
        );
    }
    for balancer in &report.balancers {
        for (workload, history) in layout.workloads().iter().zip(&balancer.served) {
            if history.iter().any(|(_, item)| *item != Availability::All) {
                let all = history.iter().map(|&(at, item)| {
                    format!("{} {}", format_time(at), format_availability(item))
                });
                line(
                    machine(balancer.machine),
                    format!("{}: {}", workload.name, all.collect::<Vec<_>>().join(", ")),
                );
            }
        }
    }
    for (workload, app) in layout.workloads().iter().zip(&report.apps) {
        if app.all_pods_recovery == Recovery::Unaffected && app.working.len() == 1 {
            continue;
        }
        let min_working = app
            .working
            .iter()
            .map(|(_, working)| *working)
            .min()
            .unwrap();
        let mut summary = format!("{} of {}", min_working, workload.replicas);
        if min_working == 0 {
            write!(
                summary,
                ", first pod recovers {}",
                format_recovery(app.first_pod_recovery)
            )
            .unwrap();
        }
        write!(
            summary,
            ", all pods recover {}, finally on {}",
            format_recovery(app.all_pods_recovery),
            nodes(&app.nodes.end)
        )
        .unwrap();
        if !app.all_pods_recovery.is_guaranteed() || report.outage.duration.is_some() {
            let rules = app
                .blockers
                .during_outage
                .iter()
                .map(|blocker| blocker.rule.as_str())
                .collect::<Vec<_>>();
            if !rules.is_empty() {
                write!(summary, "; blocked by {}", rules.join(" > ")).unwrap();
            }
        }
        line(workload.name.as_str(), summary);
    }
    for volume in &report.volumes {
        if volume.risk.during_outage != Risk::None || volume.risk.end != Risk::None {
            let name = world.volume(volume.volume).unwrap().spec.name.as_str();
            let summary = |risk: Risk, at: &[NodeId]| format!("{} on {}", risk.as_str(), nodes(at));
            let (during_outage, end) = (
                summary(volume.risk.during_outage, &volume.attached.during_outage),
                summary(volume.risk.end, &volume.attached.end),
            );
            line(name, format!("{during_outage}; finally {end}"));
        }
    }
    for (at, session) in report.sessions.iter().enumerate() {
        let summary = |item: tsunagu_lessons::blackout::SessionStatus| match item.rule() {
            Some(rule) => format!("{} ({})", item.as_str(), rule.as_str()),
            None => item.as_str().to_string(),
        };
        let (during_outage, end) = (
            summary(session.status.during_outage),
            summary(session.status.end),
        );
        if during_outage != "works" || end != "works" {
            line(
                &format!("session-{}", at + 1),
                format!("{during_outage}; finally {end}"),
            );
        }
    }
    for step in &report.steps {
        let summary = match step {
            RunbookStep::WaitForQuorum => "wait for quorum".into(),
            RunbookStep::RestoreQuorum {
                from,
                has_all_writes,
            } => {
                let from = &layout.etcd_placement().member(*from).unwrap().name;
                format!(
                    "restore from {from}, {}",
                    if *has_all_writes {
                        "has all writes"
                    } else {
                        "may lack writes"
                    }
                )
            }
            RunbookStep::BypassLoadBalancers => "bypass the load balancers".into(),
            RunbookStep::Taint {
                node: id,
                recovered_workloads,
                sessions,
            } => {
                let workloads = recovered_workloads
                    .iter()
                    .map(|id| world.workload(*id).unwrap().name().to_string());
                let sessions = sessions.iter().map(|at| format!("session-{}", at + 1));
                format!(
                    "taint {}: {}",
                    node(id),
                    workloads.chain(sessions).collect::<Vec<_>>().join(" ")
                )
            }
            RunbookStep::DoNotTaint(id) => format!("do not taint {}", node(id)),
            RunbookStep::RepairStorage { machine: at } => format!("repair {}", machine(*at)),
            RunbookStep::CheckFilesystem(id) => {
                format!(
                    "check the file system of {}",
                    world.volume(*id).unwrap().spec.name
                )
            }
        };
        line("runbook", summary);
    }
    if text.is_empty() {
        "  no impact\n".into()
    } else {
        text
    }
}

fn table(example: Example) -> String {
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
        expect_file![format!("blackout/{}.txt", example.as_str())].assert_eq(&table(example));
    }
}

/// Every text of every result is non-empty in both languages and has no missing names.
#[test]
fn every_result_renders_in_both_languages() {
    for example in Example::ALL {
        let mut world = example.world();
        for domain in world.layout().domain_ids().iter() {
            let command = Command::SimulateOutage(Outage {
                failed: tsunagu_model::quorum::Domains::singleton(domain),
                duration: None,
            });
            let events = world.apply(&command).unwrap();
            for lang in Lang::ALL {
                let report = world.report().unwrap();
                let rendered = events
                    .iter()
                    .map(|event| messages::event(&world, event, lang));
                let steps = report
                    .steps
                    .iter()
                    .map(|step| messages::step(&world, report, step, lang));
                let verdict = messages::verdict(world.layout(), report, lang);
                let verdict = [verdict.sentence, verdict.reason];
                for text in rendered
                    .chain(messages::report(&world, lang))
                    .chain(steps)
                    .chain(verdict)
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
