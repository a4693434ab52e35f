//! Explores every reachable state of two nodes, two PVCs and three pods, for every access mode,
//! binding mode and reclaim policy, with and without zones.
//!
//! The model keeps deleted objects, so it has infinitely many states. [`key`] identifies a state by
//! its live objects only, and `deleted_objects_do_not_affect_outcomes` checks that this is sound.
//! In addition, at most [`MAX_VOLUMES`] volumes exist at a time, including the volume of a deleted
//! PVC. Transitions that exceed this bound are counted but not followed.
//!
//! The search does not use stateright, because it checks properties of transitions as well as
//! states, and records the reason for each rejection.

mod properties;
mod state_space;

use AccessMode::{ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod};
use state_space::{Config, MAX_VOLUMES, all_commands, key};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use tsunagu_model::Model;
use tsunagu_model::volume::{AccessMode, Command, ReclaimPolicy, World};
use tsunagu_tests::is_full_run;

/// A search that exceeds this many states is assumed not to terminate.
const MAX_STATES: usize = 200_000;

/// The outcome of a command (`ok`, or the slug of the rule that rejected it) and the key of the
/// next state. The key is `None` if that state has more than [`MAX_VOLUMES`] volumes.
type Edge = (&'static str, Option<u64>);

struct Exploration {
    /// Every state, with its outgoing edges in a fixed order.
    states: BTreeMap<u64, Vec<Edge>>,
    /// The conditions that occurred at least once.
    covered: BTreeSet<&'static str>,
}

impl Exploration {
    fn pruned_count(&self) -> usize {
        self.states
            .values()
            .flatten()
            .filter(|(_, target)| target.is_none())
            .count()
    }

    fn edge_count(&self) -> usize {
        self.states.values().map(Vec::len).sum()
    }
}

/// Applies every command in every reachable state. Force detach is tried only with `allow_force`.
/// `next` takes the next state from the queue, and so determines the search order.
fn explore(
    config: Config,
    allow_force: bool,
    next: fn(&mut VecDeque<World>) -> Option<World>,
) -> Exploration {
    let start = config.initial_world();
    let mut result = Exploration {
        states: BTreeMap::from([(key(&start), Vec::new())]),
        covered: BTreeSet::new(),
    };
    let mut queue = VecDeque::from([start]);
    while let Some(world) = next(&mut queue) {
        let commands = all_commands(config, &world);
        properties::check_state(&world, &commands, &mut result.covered);
        let current_key = key(&world);
        let mut edges = Vec::new();
        // Most commands leave the state unchanged, so they share this copy. It is replaced with a
        // new copy of `world` after each command that changes it.
        let mut after = world.clone();
        for command in commands {
            if !allow_force && matches!(command, Command::ForceDetach { .. }) {
                continue;
            }
            let outcome = after.apply(&command);
            assert_eq!(outcome, world.decide(&command), "apply agrees with decide");
            match outcome {
                Err(rejection) => {
                    assert_eq!(
                        after, world,
                        "{command:?} was rejected but changed the state"
                    );
                    let slug = rejection.rule().as_str();
                    result.covered.insert(slug);
                    edges.push((slug, Some(current_key)));
                }
                Ok(events) => {
                    properties::check_transition(
                        &world,
                        &command,
                        &events,
                        &after,
                        &mut result.covered,
                    );
                    if after == world {
                        edges.push(("ok", Some(current_key)));
                        continue;
                    }
                    let reached = (after.volumes().count() <= MAX_VOLUMES).then(|| key(&after));
                    edges.push(("ok", reached));
                    let next_world = std::mem::replace(&mut after, world.clone());
                    if let Some(reached) = reached
                        && !result.states.contains_key(&reached)
                    {
                        result.states.insert(reached, Vec::new());
                        queue.push_back(next_world);
                    }
                }
            }
        }

        result.states.insert(current_key, edges);
        assert!(
            result.states.len() <= MAX_STATES,
            "{config:?}: more than {MAX_STATES} states"
        );
    }
    result
}

/// The number of reachable states in one configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct StateCounts {
    with_force: usize,
    without_force: usize,
}

/// The expected counts for one access mode, in the order of [`Config::all`].
type Counts = [StateCounts; 8];

#[rustfmt::skip]
const RWO_COUNTS: Counts = [
    StateCounts { with_force: 9113, without_force: 359 }, // Immediate, Delete
    StateCounts { with_force: 4259, without_force: 292 }, // Immediate, Delete, zones
    StateCounts { with_force: 11_105, without_force: 409 }, // Immediate, Retain
    StateCounts { with_force: 6087, without_force: 367 }, // Immediate, Retain, zones
    StateCounts { with_force: 13_364, without_force: 490 }, // WaitForFirstConsumer, Delete
    StateCounts { with_force: 2572, without_force: 556 }, // WaitForFirstConsumer, Delete, zones
    StateCounts { with_force: 18_004, without_force: 602 }, // WaitForFirstConsumer, Retain
    StateCounts { with_force: 4180, without_force: 804 }, // WaitForFirstConsumer, Retain, zones
];

/// The multi-node access modes differ only in whether pods may write, which is not modeled here.
#[rustfmt::skip]
const MULTI_NODE_COUNTS: Counts = [
    StateCounts { with_force: 29_413, without_force: 1729 }, // Immediate, Delete
    StateCounts { with_force: 8529, without_force: 657 }, // Immediate, Delete, zones
    StateCounts { with_force: 33_005, without_force: 1841 }, // Immediate, Retain
    StateCounts { with_force: 11_285, without_force: 781 }, // Immediate, Retain, zones
    StateCounts { with_force: 40_820, without_force: 2132 }, // WaitForFirstConsumer, Delete
    StateCounts { with_force: 2572, without_force: 556 }, // WaitForFirstConsumer, Delete, zones
    StateCounts { with_force: 48_916, without_force: 2372 }, // WaitForFirstConsumer, Retain
    StateCounts { with_force: 4180, without_force: 804 }, // WaitForFirstConsumer, Retain, zones
];

#[rustfmt::skip]
const RWOP_COUNTS: Counts = [
    StateCounts { with_force: 8049, without_force: 259 }, // Immediate, Delete
    StateCounts { with_force: 3749, without_force: 202 }, // Immediate, Delete, zones
    StateCounts { with_force: 9913, without_force: 301 }, // Immediate, Retain
    StateCounts { with_force: 5473, without_force: 265 }, // Immediate, Retain, zones
    StateCounts { with_force: 12_036, without_force: 370 }, // WaitForFirstConsumer, Delete
    StateCounts { with_force: 2284, without_force: 428 }, // WaitForFirstConsumer, Delete, zones
    StateCounts { with_force: 16_420, without_force: 466 }, // WaitForFirstConsumer, Retain
    StateCounts { with_force: 3796, without_force: 644 }, // WaitForFirstConsumer, Retain, zones
];

/// Larger configurations are explored only in a full run.
const SHORT_RUN_MAX_STATES: usize = 10_000;

#[track_caller]
fn explore_all_configs(mode: AccessMode, counts: Counts) {
    let mut actual = Vec::new();
    let mut expected = Vec::new();
    for (config, count) in Config::all(mode).into_iter().zip(counts) {
        if count.with_force > SHORT_RUN_MAX_STATES && !is_full_run() {
            continue;
        }
        expected.push(count);
        let [with_force, without_force] = [true, false].map(|allow_force| {
            let result = explore(config, allow_force, VecDeque::pop_front);
            assert_eq!(
                result.covered,
                config.expected_coverage(allow_force),
                "{config:?}, force detach: {allow_force}"
            );
            result
        });
        let states = with_force.states.len();
        let states_without_force = without_force.states.len();
        println!(
            "{config}: {states} states ({states_without_force} without force detach), \
             {} transitions, {} beyond {MAX_VOLUMES} volumes",
            with_force.edge_count(),
            with_force.pruned_count()
        );
        actual.push(StateCounts {
            with_force: states,
            without_force: states_without_force,
        });
    }
    assert!(!actual.is_empty());
    assert_eq!(actual, expected);
}

#[test]
fn invariants_hold_with_read_write_once() {
    explore_all_configs(ReadWriteOnce, RWO_COUNTS);
}

#[test]
fn invariants_hold_with_read_only_many() {
    explore_all_configs(ReadOnlyMany, MULTI_NODE_COUNTS);
}

#[test]
fn invariants_hold_with_read_write_many() {
    explore_all_configs(ReadWriteMany, MULTI_NODE_COUNTS);
}

#[test]
fn invariants_hold_with_read_write_once_pod() {
    explore_all_configs(ReadWriteOncePod, RWOP_COUNTS);
}

/// Depth-first search reaches each state through a different and much longer history, with other
/// deleted objects. If deleted objects mattered, some command would lead to a different state.
#[test]
fn deleted_objects_do_not_affect_outcomes() {
    let modes = AccessMode::ALL
        .into_iter()
        .filter(|mode| is_full_run() || *mode == ReadWriteOnce);
    for config in modes.flat_map(Config::all) {
        // Force detach multiplies the number of states, so only a few small configurations use it.
        let allow_force = is_full_run()
            && config.mode == ReadWriteOncePod
            && config.reclaim == ReclaimPolicy::Delete;
        let breadth_first = explore(config, allow_force, VecDeque::pop_front);
        let depth_first = explore(config, allow_force, VecDeque::pop_back);
        assert!(
            breadth_first.states == depth_first.states,
            "{config:?}: breadth-first and depth-first search disagree"
        );
    }
}
