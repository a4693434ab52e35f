//! Checks that looking only at what has changed does not change a result.
//!
//! Types random commands into two clusters. The controllers and the kubelets of the second forget
//! before every turn what needs no work. Both must make the same writes, in the same order.

use super::Cluster;
use crate::store::Kind;
use crate::{Challenge, Status, Terminal};
use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_i18n::Lang;
use tsunagu_tests::stride;

/// A challenge that starts with every kind of controller, and has the commands as its `solution`.
const WORKLOADS: &str = include_str!("tests/workloads.yaml");
const SESSIONS: u64 = 24;
const COMMANDS_PER_SESSION: usize = 30;

fn manifests(cluster: &Cluster) -> Vec<&Value> {
    let objects = Kind::all().flat_map(|kind| cluster.store.list(kind));
    objects.map(|object| &**object).collect()
}

fn assert_same(selective: &Cluster, exhaustive: &Cluster, history: &[String]) {
    // The `resourceVersion` of each object shows the order of the writes.
    for (actual, expected) in manifests(selective).into_iter().zip(manifests(exhaustive)) {
        assert_eq!(actual, expected, "{history:#?}");
    }
    assert_eq!(selective.work(), exhaustive.work(), "{history:#?}");
    assert_eq!(
        selective.next_control_step(),
        exhaustive.next_control_step(),
        "{history:#?}"
    );
    assert!(selective.world() == exhaustive.world(), "{history:#?}");
    assert!(
        selective.runtime.disks == exhaustive.runtime.disks,
        "{history:#?}"
    );
}

/// Runs the commands on two copies of a terminal, and returns those that have succeeded.
fn run_in_lockstep(start: &Terminal, commands: &[String]) -> Vec<String> {
    let (mut selective, mut exhaustive) = (start.clone(), start.clone());
    exhaustive.cluster.manager.looks_at_everything = true;

    let mut successes = Vec::new();
    for (index, command) in commands.iter().enumerate() {
        let history = &commands[..=index];
        let output = selective.run(command);
        assert_eq!(output, exhaustive.run(command), "{history:#?}");
        assert_same(&selective.cluster, &exhaustive.cluster, history);
        if output.status == Status::Success {
            successes.push(command.clone());
        }
    }
    successes
}

#[test]
fn looking_only_at_changes_gives_the_same_results() {
    let challenge = Challenge::parse(WORKLOADS).expect("it is valid");
    let start = challenge.start(Lang::En).expect("its setup succeeds");
    let steps = challenge.solution.iter();
    let mut commands: Vec<String> = steps.map(|step| step.input().line().into()).collect();

    // In their own order, all commands work, so that none is without effect by mistake.
    let successes: BTreeSet<String> = run_in_lockstep(&start, &commands).into_iter().collect();
    let failures: Vec<_> = commands
        .iter()
        .filter(|command| !successes.contains(*command))
        .collect();
    assert!(failures.is_empty(), "{failures:#?}");

    for seed in (0..SESSIONS).step_by(stride(12)) {
        fastrand::Rng::with_seed(seed).shuffle(&mut commands);
        run_in_lockstep(&start, &commands[..COMMANDS_PER_SESSION]);
    }
}
