//! Benchmarks one simulated day of a cluster with 1,000 pods on 100 nodes. Run it with
//! `cargo bench -p tsunagu-model --bench cluster`.
//!
//! The cluster has 20 StatefulSets of 40 pods, each pod with its own volume, and 20 Deployments of
//! 10 pods. Every 15 minutes, a node loses power or its network and returns 30 minutes later. Every
//! hour a Deployment is rolled out, and every two hours a failed node is tainted.
#![allow(clippy::unwrap_used, reason = "a benchmark panics if its setup fails")]

use std::process::ExitCode;
use tsunagu_bench::{Budget, Report, best_time};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimSpec, Command, CsiDriver, InitialState, NodeSpec, PodSpec, Quantity, StorageClass,
    TaintEffect, WorkloadId, WorkloadKind, WorkloadSpec, World,
};
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::VolumeBindingMode;

const NODES: u32 = 100;
const STATEFUL_SETS: u32 = 20;
const DEPLOYMENTS: u32 = 20;
/// The simulation advances in steps of 15 minutes.
const STEPS_PER_HOUR: u32 = 4;
const BUDGET: Budget = Budget::seconds(1.0, 0.8);

fn main() -> ExitCode {
    let (seconds, (world, events)) = best_time(simulate_day);
    assert_eq!(world.now(), Millis::hours(24));
    assert_eq!(world.violated_invariant(), None);

    let ready = world.pods().filter(|(_, pod)| pod.ready).count();
    let name = format!("one day on {NODES} nodes, with {events} events and {ready} pods ready");
    let mut report = Report::default();
    report.record(&name, seconds, BUDGET);
    report.exit_code()
}

/// Returns the state after one day, and the number of events emitted.
fn simulate_day() -> (World, usize) {
    let mut world = initial_world();
    let mut events = 0;
    let mut apply =
        |world: &mut World, command: Command| events += world.apply(&command).unwrap().len();
    for step in 0..24 * STEPS_PER_HOUR {
        let node = failing_node(step);
        if step % 2 == 0 {
            apply(&mut world, Command::PowerOff(node));
        } else {
            apply(&mut world, Command::Disconnect(node));
        }
        if step % (2 * STEPS_PER_HOUR) == 2 {
            apply(
                &mut world,
                Command::TaintOutOfService(node, TaintEffect::NoExecute),
            );
        }

        if let Some(earlier) = step.checked_sub(2) {
            let node = failing_node(earlier);
            apply(&mut world, Command::PowerOn(node));
            apply(&mut world, Command::Connect(node));
            apply(&mut world, Command::RemoveOutOfServiceTaint(node));
        }

        if step % STEPS_PER_HOUR == STEPS_PER_HOUR - 1 {
            let hour = step / STEPS_PER_HOUR;
            let deployment = WorkloadId::from_index(STATEFUL_SETS + hour % DEPLOYMENTS);
            apply(&mut world, Command::Rollout(deployment));
        }
        apply(&mut world, Command::Advance(Millis::minutes(15)));
    }
    (world, events)
}

/// Returns the node that fails in a step. The stride is coprime to `NODES`, so no node fails twice.
fn failing_node(step: u32) -> NodeId {
    const STRIDE: u32 = 37;
    NodeId::from_index(step * STRIDE % NODES)
}

fn initial_world() -> World {
    let zone =
        |index: u32| Zone::new(["zone-a", "zone-b", "zone-c", "zone-d"][index as usize % 4]).ok();
    let node = |index: u32| NodeSpec {
        zone: zone(index),
        capacity: 20,
        ..NodeSpec::new(name(&format!("node-{index}")))
    };
    let class = StorageClass {
        binding_mode: VolumeBindingMode::WaitForFirstConsumer,
        ..StorageClass::new(name("disk"), name("disk"))
    };

    let initial_state = InitialState {
        drivers: vec![CsiDriver::disk(name("disk"))],
        classes: vec![class],
        nodes: (0..NODES).map(node).collect(),
        ..InitialState::default()
    };
    let mut world = World::new(initial_state).unwrap();
    let claim = ClaimSpec {
        class: Some(name("disk")),
        ..ClaimSpec::new(name("data"), Quantity::from_gib(10))
    };

    for index in 0..STATEFUL_SETS + DEPLOYMENTS {
        let (kind, replicas, claim_templates) = if index < STATEFUL_SETS {
            (WorkloadKind::StatefulSet, 40, vec![claim.clone()])
        } else {
            let kind = WorkloadKind::RollingUpdate {
                max_surge: 3,
                max_unavailable: 2,
            };
            (kind, 10, Vec::new())
        };
        let spec = WorkloadSpec {
            claim_templates,
            ..WorkloadSpec::new(
                kind,
                replicas,
                PodSpec::new(name(&format!("set-{index}")), Vec::new()),
            )
        };
        world.apply(&Command::CreateWorkload(spec)).unwrap();
    }
    world
}

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}
