//! Property tests of a timeline on random histories.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use std::collections::BTreeSet;
use tsunagu_model::volume::{Command, World};
use tsunagu_model::{Model, Step, Timeline};
use tsunagu_tests::volume_fixture::{Fixture, Topology};

/// Returns the commands from which random histories are drawn. They use only a few PVCs, two nodes
/// and two pods, so that they often affect the same objects. Some refer to objects that may not
/// exist yet, so that the histories also contain rejected commands.
fn commands() -> Vec<Command> {
    let mut fixture = Fixture::new(Topology::Zonal);
    let mut lines = Vec::new();
    for class in [
        "immediate",
        "immediate-retain",
        "wffc",
        "wffc-retain",
        "gold", // This StorageClass does not exist.
    ] {
        for mode in ["ReadWriteOnce", "ReadWriteMany", "ReadWriteOncePod"] {
            lines.push(format!("create-claim data {class} {mode}"));
            lines.push(format!("create-claim logs {class} {mode} 10 zone-b"));
        }
    }

    let mut commands: Vec<Command> = lines
        .iter()
        .filter_map(|line| fixture.command(line).ok())
        .collect();
    for name in ["one", "two", "three"] {
        fixture.apply_ok(&format!("create-claim {name} immediate"));
        let mut lines = vec![];
        for node in ["node-a", "node-b"] {
            for verb in ["attach", "detach", "force-detach"] {
                lines.push(format!("{verb} {name} {node}"));
            }
            for pod in ["web-1", "web-2"] {
                lines.push(format!("mount {name} {node} {pod}"));
                lines.push(format!("unmount {name} {node} {pod}"));
            }
        }
        for verb in ["unmount-all", "delete-claim", "detach"] {
            lines.push(format!("{verb} {name}"));
        }
        commands.extend(lines.iter().filter_map(|line| fixture.command(line).ok()));
    }
    commands
}

fn history() -> impl Strategy<Value = Vec<Command>> {
    vec(select(commands()), 0..40)
}

fn initial_world() -> World {
    Fixture::new(Topology::Zonal).world
}

/// Returns the state after these commands, computed without a timeline.
fn apply_all<'a>(commands: impl IntoIterator<Item = &'a Command>) -> World {
    let mut world = initial_world();
    for command in commands {
        // As in a timeline, a rejected command leaves the state unchanged.
        let _ = world.apply(command);
    }
    world
}

fn commands_of(steps: &[Step<World>]) -> Vec<Command> {
    steps.iter().map(|step| step.command.clone()).collect()
}

proptest! {
    // A failure prints its minimal case, which should become a separate test; no regression file is
    // written.
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn timeline_records_each_command_and_its_outcome(history in history()) {
        let mut timeline = Timeline::new(initial_world());
        for (index, command) in history.iter().enumerate() {
            let outcome = apply_all(&history[..index]).decide(command);
            prop_assert_eq!(&timeline.apply(command.clone()).outcome, &outcome);
            prop_assert_eq!(timeline.now(), &apply_all(&history[..=index]));
            prop_assert_eq!(commands_of(timeline.past()), &history[..=index]);
            prop_assert_eq!(timeline.last(), timeline.past().last());
            prop_assert_eq!(timeline.now().violated_invariant(), None);
        }
        prop_assert_eq!(timeline, Timeline::replay(initial_world(), history));
    }

    #[test]
    fn rejected_command_adds_a_step_but_keeps_the_state(
        history in history(),
        next in select(commands()),
    ) {
        let mut timeline = Timeline::replay(initial_world(), history);
        let world = timeline.now().clone();
        let steps = timeline.past().len();
        let rejected = timeline.apply(next).rejection().is_some();
        prop_assert_eq!(timeline.past().len(), steps + 1);
        if rejected {
            prop_assert_eq!(timeline.now(), &world);
        }
    }
}

/// The properties above would hold vacuously if every command were rejected.
#[test]
fn random_histories_cover_accepted_and_rejected_commands() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    let mut runner = TestRunner::deterministic();
    let mut slugs = BTreeSet::new();
    for _ in 0..256 {
        let history = history()
            .new_tree(&mut runner)
            .expect("the strategy always yields a value")
            .current();
        let timeline = Timeline::replay(initial_world(), history);
        slugs.extend(timeline.past().iter().map(|step| step.slug()));
    }

    for slug in [
        "ok",
        "unknown-class",
        "claim-exists",
        "unknown-claim",
        "zone-mismatch",
        "not-attached-here",
    ] {
        assert!(slugs.contains(slug), "{slug} never occurred: {slugs:?}");
    }
}
