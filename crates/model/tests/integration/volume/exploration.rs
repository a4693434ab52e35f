//! Explores every reachable state of two nodes, two PVCs and three pods, for every access mode,
//! binding mode and reclaim policy, with and without zones.
//!
//! The search does not use stateright, for three reasons. First, many properties here concern
//! transitions (a zone never changes, a rejection changes nothing), whereas stateright checks
//! properties of states. Second, its `next_state` returns `None` for a rejection, but the reason is
//! what we count. Third, it compares whole states, and ours retain deleted objects, so a PVC can be
//! created and deleted forever. [`key`] therefore identifies a state by its live objects, encoded
//! as one exact number, which makes the state space finite. The last test shows that this loses
//! nothing.
//!
//! One bound remains: at most [`VOLUMES`] volumes exist at a time, including the volume of a
//! deleted PVC. Transitions that exceed it are counted but not followed.

mod properties;
mod state_space;

use AccessMode::{ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod};
use state_space::{Setting, VOLUMES, all_commands, key};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use tsunagu_model::Model;
use tsunagu_model::volume::{AccessMode, Command, ReclaimPolicy, World};
use tsunagu_tests::is_full_run;

/// A search that exceeds this many states is assumed not to terminate.
const MAX_STATES: usize = 200_000;

/// The outcome of a command and the key of the next state, or `None` if that state exceeds the
/// bound.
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

/// Applies every command in every reachable state. `next` takes the next state from the queue.
fn explore(
    setting: Setting,
    force: bool,
    next: fn(&mut VecDeque<World>) -> Option<World>,
) -> Exploration {
    let start = setting.initial_world();
    let mut result = Exploration {
        states: BTreeMap::from([(key(&start), Vec::new())]),
        covered: BTreeSet::new(),
    };
    let mut queue = VecDeque::from([start]);
    while let Some(world) = next(&mut queue) {
        let commands = all_commands(setting, &world);
        properties::check_state(&world, &commands, &mut result.covered);
        let current_key = key(&world);
        let mut edges = Vec::new();
        let mut after = world.clone();
        for command in commands {
            if !force && matches!(command, Command::ForceDetach { .. }) {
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
                    let reached = (after.volumes().count() <= VOLUMES).then(|| key(&after));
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
            "{setting:?}: more than {MAX_STATES} states"
        );
    }
    result
}

/// The number of states with and without force detach, for zones off and on. The multi-node access
/// modes share their counts: they differ only in what a driver lets pods do, which is not modeled
/// here.
type Counts = [[(usize, usize); 2]; 4];

#[rustfmt::skip]
const RWO_COUNTS: Counts = [
    [(9113, 359), (4259, 292)], // Immediate, Delete
    [(17849, 571), (32021, 1631)], // Immediate, Retain
    [(13364, 490), (2572, 556)], // WaitForFirstConsumer, Delete
    [(34996, 986), (8260, 1396)], // WaitForFirstConsumer, Retain
];
#[rustfmt::skip]
const MULTI_NODE_COUNTS: Counts = [
    [(29413, 1729), (8529, 657)], // Immediate, Delete
    [(48653, 2309), (70745, 4169)], // Immediate, Retain
    [(40820, 2132), (2572, 556)], // WaitForFirstConsumer, Delete
    [(86420, 3412), (8260, 1396)], // WaitForFirstConsumer, Retain
];
#[rustfmt::skip]
const RWOP_COUNTS: Counts = [
    [(8049, 259), (3749, 202)], // Immediate, Delete
    [(16273, 439), (28865, 1191)], // Immediate, Retain
    [(12036, 370), (2284, 428)], // WaitForFirstConsumer, Delete
    [(32644, 802), (7684, 1172)], // WaitForFirstConsumer, Retain
];

/// Larger configurations are explored only in a full run.
const SHORT_RUN_MAX_STATES: usize = 10_000;

#[track_caller]
fn explore_all_settings(mode: AccessMode, counts: Counts) {
    let mut reached = Vec::new();
    let mut expected = Vec::new();
    for (setting, count) in Setting::all(mode).into_iter().zip(counts.concat()) {
        let (states, _) = count;
        if states > SHORT_RUN_MAX_STATES && !is_full_run() {
            continue;
        }
        expected.push(count);
        let forced = explore(setting, true, VecDeque::pop_front);
        let unforced = explore(setting, false, VecDeque::pop_front);
        for (result, force) in [(&forced, true), (&unforced, false)] {
            assert_eq!(
                result.covered,
                setting.expected_coverage(force),
                "{setting:?}, force detach: {force}"
            );
        }
        let states = forced.states.len();
        let unforced_states = unforced.states.len();
        println!(
            "{setting}: {states} states ({unforced_states} without force detach), \
             {} transitions, {} beyond {VOLUMES} volumes",
            forced.edge_count(),
            forced.pruned_count()
        );
        reached.push((states, unforced_states));
    }
    assert!(!reached.is_empty());
    assert_eq!(reached, expected, "states with and without force detach");
}

#[test]
fn read_write_once() {
    explore_all_settings(ReadWriteOnce, RWO_COUNTS);
}

#[test]
fn read_only_many() {
    explore_all_settings(ReadOnlyMany, MULTI_NODE_COUNTS);
}

#[test]
fn read_write_many() {
    explore_all_settings(ReadWriteMany, MULTI_NODE_COUNTS);
}

#[test]
fn read_write_once_pod() {
    explore_all_settings(ReadWriteOncePod, RWOP_COUNTS);
}

/// Depth-first search reaches each state through a different and much longer history, with other
/// deleted objects. If deleted objects mattered, some command would lead to a different state.
#[test]
fn deleted_objects_do_not_affect_outcomes() {
    let modes = AccessMode::ALL
        .into_iter()
        .filter(|mode| is_full_run() || *mode == ReadWriteOnce);
    for setting in modes.flat_map(Setting::all) {
        let force = is_full_run()
            && setting.mode == ReadWriteOncePod
            && setting.reclaim == ReclaimPolicy::Delete;
        let breadth_first = explore(setting, force, VecDeque::pop_front);
        let depth_first = explore(setting, force, VecDeque::pop_back);
        assert!(
            breadth_first.states == depth_first.states,
            "{setting:?}: breadth-first and depth-first search disagree"
        );
    }
}
