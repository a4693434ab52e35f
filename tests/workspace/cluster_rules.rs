//! Checks that every cluster rule is triggered by a story or by a scenario in this file, and that
//! messages render in both languages without missing object names.

use crate::support::cluster_stories;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::sync::Arc;
use tsunagu_cluster_text as messages;
use tsunagu_i18n::Lang;
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{self, Failure, Fix, Outage, Workload};
use tsunagu_model::cluster::{
    Command, HostPort, Operation, PodAffinityTerm, PodId, PodSelector, ResourceQuota, Rule,
    Scheduling, SpreadConstraint, World,
};
use tsunagu_model::time::{Millis, TimingCase};

/// Returns the rule slugs that the stories in `tests/stories/cluster` expect. Their `because` lines
/// are not expectations and are skipped.
fn rules_expected_by_stories() -> BTreeSet<&'static str> {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("stories/cluster");
    let mut found = BTreeSet::new();
    for entry in fs::read_dir(dir).unwrap() {
        let text = fs::read_to_string(entry.unwrap().path()).unwrap();
        let lines = text
            .lines()
            .map(str::trim_start)
            .filter(|line| !line.starts_with('#') && !line.starts_with("because"));
        let tokens =
            lines.flat_map(|line| line.split(|c: char| !c.is_ascii_alphanumeric() && c != '-'));
        let tokens: BTreeSet<&str> = tokens.collect();
        found.extend(
            Rule::ALL
                .iter()
                .map(|rule| rule.as_str())
                .filter(|slug| tokens.contains(slug)),
        );
    }
    found
}

/// Advances the clock by `duration`, calling `observe` every 100 ms.
fn advance_and_observe(world: &mut World, duration: Millis, observe: &mut impl FnMut(&World)) {
    for _ in 0..duration.0 / 100 {
        world.apply(&Command::Advance(Millis(100))).unwrap();
        observe(world);
    }
}

/// Returns the example cluster before any controller has run.
fn unsettled_world(workload: Workload) -> World {
    let disable_force_detach = false;
    examples::unsettled_world(workload, TimingCase::Typical, disable_force_detach)
}

/// Returns clusters whose replicas are blocked by constraints that stories cannot express.
fn constrained_worlds() -> Vec<World> {
    let pods = PodSelector::default();
    // No node has this label, so neither the affinity nor the spread constraint can be satisfied.
    let topology_key = Arc::<str>::from("rack");
    let affinity = PodAffinityTerm {
        pods: pods.clone(),
        topology_key: topology_key.clone(),
    };
    let spread = SpreadConstraint {
        pods,
        topology_key,
        max_skew: 1,
        min_domains: 1,
        honor_node_affinity: true,
        honor_taints: false,
    };
    let port = HostPort {
        port: 80,
        protocol: "TCP".into(),
        ip: None,
    };
    let constraints = [
        Scheduling {
            pod_affinity: vec![affinity],
            ..Scheduling::default()
        },
        Scheduling {
            spread: vec![spread],
            ..Scheduling::default()
        },
        Scheduling {
            host_ports: vec![port],
            ..Scheduling::default()
        },
    ];
    let build = |scheduling: Scheduling| {
        let mut state = unsettled_world(Workload::Deployment).to_snapshot();
        let spec = &mut state.workloads[0].spec;
        // One more replica than the quota below allows, so that the last pod is rejected.
        spec.replicas = 9;
        spec.template.scheduling = scheduling.into();
        Arc::make_mut(&mut spec.template.quota_usage)
            .amounts
            .set("pods", 1);
        state.quotas.push(ResourceQuota {
            namespace: spec.template.namespace.clone(),
            name: spec.template.name.clone(),
            scopes: Vec::new(),
            hard: [("pods", 8)].into_iter().collect(),
            background: Default::default(),
        });
        World::from_snapshot(state).unwrap()
    };
    constraints.map(build).into()
}

/// Simulates every combination of example workload, failure and fix, as well as failed CSI calls
/// and scheduling constraints. Calls `observe` after each step.
fn visit_scenarios(mut observe: impl FnMut(&World)) {
    for mut world in constrained_worlds() {
        advance_and_observe(&mut world, Millis::secs(20), &mut observe);
    }
    for workload in Workload::ALL {
        let mut world = unsettled_world(workload);
        advance_and_observe(&mut world, Millis::secs(20), &mut observe);
        for failure in Failure::ALL {
            for fix in Fix::ALL {
                let mut world = examples::world(workload, TimingCase::Typical);
                for command in Outage::new(workload, failure, fix).commands(&world) {
                    world.apply(&command).unwrap();
                    observe(&world);
                }
                advance_and_observe(&mut world, Millis::minutes(8), &mut observe);
            }
        }
    }

    let mut world = unsettled_world(Workload::Pod);
    let mut stalled = world.clone();
    let mount = Operation::Mount(PodId::from_index(0));
    for command in [
        Command::Stall(mount),
        Command::Advance(Millis::minutes(1)),
        Command::Repair(mount),
    ] {
        stalled.apply(&command).unwrap();
        observe(&stalled);
    }
    for _ in 0..20 {
        advance_and_observe(&mut world, Millis::secs(1), &mut observe);
        if let Some(in_flight) = world.in_flight_calls().first() {
            let (volume, node) = (in_flight.call.volume, in_flight.call.node);
            world.apply(&Command::FailCall(volume, node)).unwrap();
            observe(&world);
        }
    }
}

#[test]
fn every_rule_is_triggered() {
    let mut covered = rules_expected_by_stories();
    println!(
        "{} of {} rules are expected by stories",
        covered.len(),
        Rule::ALL.len()
    );
    visit_scenarios(|world| {
        for (id, _) in world.workloads() {
            for blocker in world.workload_blockers(id) {
                covered.insert(blocker.rule.as_str());
            }
        }
        for (id, _) in world.pods() {
            for blocker in world.pod_blockers(id) {
                covered.insert(blocker.rule.as_str());
            }
        }
    });

    let missing: Vec<_> = Rule::ALL
        .iter()
        .map(|rule| rule.as_str())
        .filter(|slug| !covered.contains(slug))
        .collect();
    assert!(missing.is_empty(), "rules not covered: {missing:?}");
}

fn assert_well_formed(text: &str, lang: Lang) {
    let is_japanese = |c: char| matches!(c, '\u{3040}'..='\u{30ff}' | '\u{4e00}'..='\u{9fff}');
    assert!(!text.trim().is_empty(), "empty message in {}", lang.tag());
    // Braces are an unfilled placeholder, and `?` stands for an object without a name.
    assert!(!text.contains(['{', '}', '?']), "a name is missing: {text}");
    assert_eq!(
        text.chars().any(is_japanese),
        lang == Lang::Ja,
        "wrong language: {text}"
    );
}

#[test]
fn blockers_and_rules_render_with_names() {
    visit_scenarios(|world| {
        for lang in Lang::ALL {
            for (id, _) in world.pods() {
                for blocker in world.pod_blockers(id) {
                    assert_well_formed(&messages::blocker(world, &blocker, lang), lang);
                }
            }
        }
    });
    for lang in Lang::ALL {
        for &rule in Rule::ALL {
            assert_well_formed(messages::rule(rule, lang), lang);
        }
    }
}

/// Covers the blockers that only stories trigger, such as those of expansion and clones.
#[test]
fn blockers_in_stories_render_with_names() {
    for (_, timeline) in cluster_stories(TimingCase::Typical) {
        let mut world = timeline.start().clone();
        for step in timeline.past() {
            // A story may expect a rejection, which leaves the model unchanged.
            let _ = world.apply(&step.command);
            let pods = world.pods().flat_map(|(id, _)| world.pod_blockers(id));
            let claims = world.claims().flat_map(|(id, _)| world.claim_blockers(id));
            for blocker in pods.chain(claims) {
                for lang in Lang::ALL {
                    assert_well_formed(&messages::blocker(&world, &blocker, lang), lang);
                }
            }
        }
    }
}
