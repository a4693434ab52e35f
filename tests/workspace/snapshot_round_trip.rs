//! Checks that a [`ClusterSnapshot`] contains enough state to resume a simulation. At every step of
//! every story (a scenario file), a simulation resumed from a snapshot must behave like the
//! original.

use crate::support::cluster_stories;
use std::collections::BTreeMap;
use tsunagu_model::Model;
use tsunagu_model::cluster::observed::{
    self, Claim, ClusterSnapshot, InvalidSnapshot, Node, Pod, SnapshotProblem,
};
use tsunagu_model::cluster::{
    Blocker, Command, CsiDriver, InFlightCall, PodSpec, Rule, Volume, VolumeAttachment, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::{Millis, TimingCase};

/// Returns the state after each step of each cluster story, labeled with the story and the step.
fn story_states(timing_case: TimingCase) -> Vec<(String, World)> {
    let mut states = Vec::new();
    for (name, timeline) in cluster_stories(timing_case) {
        let mut world = timeline.start().clone();
        for (index, step) in timeline.past().iter().enumerate() {
            let _ = world.apply(&step.command);
            states.push((format!("{name} {index}"), world.clone()));
        }
    }
    assert!(states.len() > 400, "too few story steps were loaded");
    states
}

/// Summarizes what `kubectl` would show a day later.
fn final_state(start: &World) -> BTreeMap<String, String> {
    let mut world = start.clone();
    let _ = world.apply(&Command::Settle(Millis::hours(24)));
    let has_unbound_claims = start
        .claims()
        .any(|(_, claim)| !claim.removed && !claim.bound);
    // Volumes provisioned from now on may get different names.
    let display_name = |volume: &Volume| {
        let name = &volume.spec.name;
        start
            .volume_named(name)
            .map_or("new".to_owned(), |_| name.to_string())
    };

    let mut state = BTreeMap::new();
    for (id, pod) in world.pods().filter(|(_, pod)| !pod.removed) {
        let node_name = pod
            .node_id()
            .and_then(|id| world.node(id))
            .map(|node| node.spec.name.to_string());
        let rules = rules_of(&world.pod_blockers(id));
        // A snapshot does not record when each controller loop runs next. Compare whole seconds,
        // and skip the comparison if the start time depends on the PV controller's periodic sync.
        let since = pod
            .running_since
            .filter(|_| !has_unbound_claims)
            .map(|since| since.0 / 1000);
        let summary = format!(
            "{:?} {:?} {node_name:?} since {since:?} {rules:?}",
            pod.phase, pod.ready
        );
        state.insert(format!("pod {}/{}", pod.spec.namespace, pod.name), summary);
    }

    let describe_attachment = |attachment: &VolumeAttachment| {
        let node = world.node(attachment.node).unwrap();
        (node.spec.name.to_string(), attachment.attached)
    };
    for (id, claim) in world.claims().filter(|(_, claim)| !claim.removed) {
        let rules = rules_of(&world.claim_blockers(id));
        let volume = claim.volume.and_then(|id| {
            let volume = world.volume(id)?;
            let nodes: Vec<_> = world.attachments_of(id).map(describe_attachment).collect();
            Some((display_name(volume), volume.phase, nodes))
        });
        let key = format!("claim {}/{}", claim.spec.namespace, claim.spec.name);
        state.insert(key, format!("{volume:?} {rules:?}"));
    }

    for (_, volume) in world.volumes().filter(|(_, volume)| volume.exists()) {
        let key = format!("volume {}", display_name(volume));
        state.insert(key, format!("{:?}", volume.phase));
    }
    state
}

fn rules_of(blockers: &[Blocker]) -> Vec<Rule> {
    blockers.iter().map(|blocker| blocker.rule).collect()
}

/// Returns the current blockers of each pod.
fn blockers(world: &World) -> BTreeMap<String, String> {
    let describe = |blocker: &Blocker| format!("{:?} {:?}", blocker.rule, blocker.resolution);
    let mut by_pod = BTreeMap::new();
    for (id, pod) in world.pods().filter(|(_, pod)| !pod.removed) {
        let key = format!("{}/{}", pod.spec.namespace, pod.name);
        let blockers: Vec<_> = world.pod_blockers(id).iter().map(describe).collect();
        by_pod.insert(key, blockers.join(", "));
    }
    by_pod
}

/// Shows both texts around their first difference.
fn first_difference(a: &str, b: &str) -> String {
    let offset = a.bytes().zip(b.bytes()).take_while(|(a, b)| a == b).count();
    let around = |text: &str| {
        text.chars()
            .skip(offset.saturating_sub(60))
            .take(160)
            .collect::<String>()
    };
    format!("{}\n      {}", around(a), around(b))
}

/// Describes the entries of `a` that are different or missing in `b`.
fn differences(
    label: &str,
    a: &BTreeMap<String, String>,
    b: &BTreeMap<String, String>,
) -> Vec<String> {
    a.iter()
        .filter(|(name, value)| b.get(*name) != Some(*value))
        .map(|(name, value)| format!("{label} {name}: {value}\n      {:?}", b.get(name)))
        .collect()
}

#[test]
fn resumed_state_behaves_like_the_original() {
    for timing_case in TimingCase::ALL {
        let (mut mismatches, mut checked) = (Vec::new(), 0);
        for (label, mut world) in story_states(timing_case) {
            // First run everything that is due at this instant.
            let _ = world.apply(&Command::Settle(Millis::ZERO));
            // Skip states that a snapshot cannot represent: those with an in-flight CSI call that
            // has an injected fault, or whose VolumeAttachment has been deleted.
            let is_unobservable = |in_flight: &InFlightCall| {
                let mut attachments = world.attachments_of(in_flight.call.volume);
                in_flight.fault.is_some()
                    || !attachments.any(|attachment| attachment.node == in_flight.call.node)
            };
            if world.in_flight_calls().iter().any(is_unobservable) {
                continue;
            }
            checked += 1;
            let resumed = match World::from_snapshot(world.to_snapshot()) {
                Ok(resumed) => resumed,
                Err(error) => {
                    mismatches.push(format!("{label}: {error:?}"));
                    continue;
                }
            };
            let mut diffs =
                differences("final state", &final_state(&world), &final_state(&resumed));
            diffs.extend(differences(
                "blockers",
                &blockers(&world),
                &blockers(&resumed),
            ));
            let original_text = format!("{:?}", world.to_snapshot());
            let resumed_text = format!("{:?}", resumed.to_snapshot());
            if original_text != resumed_text {
                diffs.push(first_difference(&original_text, &resumed_text));
            }
            if !diffs.is_empty() {
                mismatches.push(format!("{label}: {}", diffs.join("\n   ")));
            }
        }
        assert!(checked > 0, "{timing_case:?}: no state was checked");
        assert!(
            mismatches.is_empty(),
            "{timing_case:?}: {} of {checked} states\n{}",
            mismatches.len(),
            mismatches.join("\n")
        );
    }
}

/// An inconsistent snapshot is rejected with the offending object and the reason.
#[test]
fn invalid_snapshot_is_rejected_with_the_reason() {
    let name = |text: &str| Name::new(text).unwrap();
    let valid = || {
        let mut snapshot = ClusterSnapshot::empty_at(Millis::hours(1));
        snapshot.drivers = vec![CsiDriver::disk(name("disk"))];
        snapshot.nodes = vec![Node::ready(name("node-a")), Node::ready(name("node-b"))];
        snapshot.volumes = vec![observed::Volume::bound(
            name("pv"),
            name("disk"),
            name("default"),
            name("data"),
        )];
        snapshot.claims = vec![Claim::bound(name("default"), name("data"), name("pv"))];
        let spec = PodSpec::new(name("web"), vec![name("data")]);
        snapshot.pods = vec![Pod::running(spec, name("node-a"), Millis::ZERO)];
        snapshot.attachments = vec![observed::Attachment::attached(name("pv"), name("node-a"))];
        snapshot
    };
    assert!(World::from_snapshot(valid()).is_ok());
    let invalid = |kind, object, problem| InvalidSnapshot {
        kind,
        name: name(object),
        problem,
    };
    type Mutation = fn(&mut ClusterSnapshot);
    let cases: [(Mutation, InvalidSnapshot); 9] = [
        (
            |snapshot| snapshot.nodes.push(snapshot.nodes[0].clone()),
            invalid("node", "node-a", SnapshotProblem::Duplicate),
        ),
        (
            |snapshot| snapshot.pods.push(snapshot.pods[0].clone()),
            invalid("pod", "web", SnapshotProblem::Duplicate),
        ),
        (
            |snapshot| snapshot.drivers.clear(),
            invalid(
                "pv",
                "pv",
                SnapshotProblem::MissingReference("csidriver", name("disk")),
            ),
        ),
        (
            |snapshot| snapshot.volumes.clear(),
            invalid(
                "pvc",
                "data",
                SnapshotProblem::MissingReference("pv", name("pv")),
            ),
        ),
        (
            |snapshot| {
                snapshot.nodes.remove(0);
            },
            invalid(
                "volumeattachment",
                "pv",
                SnapshotProblem::MissingReference("node", name("node-a")),
            ),
        ),
        (
            |snapshot| {
                snapshot.nodes.remove(0);
                snapshot.attachments.clear();
            },
            invalid(
                "pod",
                "web",
                SnapshotProblem::MissingReference("node", name("node-a")),
            ),
        ),
        (
            |snapshot| snapshot.pods[0].node = None,
            invalid("pod", "web", SnapshotProblem::MissingBinding),
        ),
        (
            |snapshot| snapshot.claims[0].spec.volume_name = None,
            invalid("pvc", "data", SnapshotProblem::MissingBinding),
        ),
        (
            |snapshot| {
                let second = observed::Attachment {
                    node: Name::new("node-b").unwrap(),
                    ..snapshot.attachments[0].clone()
                };
                snapshot.attachments.push(second);
            },
            invalid(
                "volumeattachment",
                "pv",
                SnapshotProblem::MultiAttached(name("node-a")),
            ),
        ),
    ];
    for (mutate, expected) in cases {
        let mut snapshot = valid();
        mutate(&mut snapshot);
        assert_eq!(World::from_snapshot(snapshot), Err(expected));
    }
}
