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
use state_space::{Setting, VOLUMES, key, moves};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use tsunagu_model::Model;
use tsunagu_model::volume::{AccessMode, Command, Reclaim, World};
use tsunagu_tests::is_full_run;

/// A search that exceeds this many states is assumed not to terminate.
const LIMIT: usize = 200_000;

/// The outcome of a command and the key of the next state, or `None` if that state exceeds the
/// bound.
type Edge = (&'static str, Option<u64>);

struct Found {
    /// Every state, with its outgoing edges in a fixed order.
    worlds: BTreeMap<u64, Vec<Edge>>,
    /// The conditions that occurred at least once.
    seen: BTreeSet<&'static str>,
}

impl Found {
    fn cut(&self) -> usize {
        self.worlds.values().flatten().filter(|edge| edge.1.is_none()).count()
    }

    fn moves(&self) -> usize {
        self.worlds.values().map(Vec::len).sum()
    }
}

/// Applies every command in every reachable state. `next` takes the next state from the queue.
fn explore(setting: Setting, force: bool, next: fn(&mut VecDeque<World>) -> Option<World>) -> Found {
    let start = setting.start();
    let mut found = Found { worlds: BTreeMap::from([(key(&start), Vec::new())]), seen: BTreeSet::new() };
    let mut waiting = VecDeque::from([start]);
    while let Some(world) = next(&mut waiting) {
        let moves = moves(setting, &world);
        properties::world(&world, &moves, &mut found.seen);
        let here = key(&world);
        let mut edges = Vec::new();
        let mut after = world.clone();
        for command in moves {
            if !force && matches!(command, Command::ForceDetach { .. }) {
                continue;
            }
            let outcome = after.apply(&command);
            assert_eq!(outcome, world.decide(&command), "apply agrees with decide");
            match outcome {
                Err(refusal) => {
                    assert_eq!(after, world, "{command:?} was rejected but changed the state");
                    let slug = refusal.rule().as_str();
                    found.seen.insert(slug);
                    edges.push((slug, Some(here)));
                }
                Ok(events) => {
                    properties::step(&world, &command, &events, &after, &mut found.seen);
                    if after == world {
                        edges.push(("ok", Some(here)));
                        continue;
                    }
                    let reached = (after.volumes().count() <= VOLUMES).then(|| key(&after));
                    edges.push(("ok", reached));
                    let left = std::mem::replace(&mut after, world.clone());
                    if let Some(reached) = reached
                        && !found.worlds.contains_key(&reached)
                    {
                        found.worlds.insert(reached, Vec::new());
                        waiting.push_back(left);
                    }
                }
            }
        }
        found.worlds.insert(here, edges);
        assert!(found.worlds.len() <= LIMIT, "{setting:?}: more than {LIMIT} states");
    }
    found
}

/// The number of states with and without force detach, for zones off and on. The multi-node access
/// modes share their counts: they differ only in what a driver lets pods do, which is not modeled
/// here.
type Counts = [[(usize, usize); 2]; 4];

#[rustfmt::skip]
const ONCE: Counts = [
    [(9113, 359), (4259, 292)], // Immediate, Delete
    [(17849, 571), (32021, 1631)], // Immediate, Retain
    [(13364, 490), (2572, 556)], // WaitForFirstConsumer, Delete
    [(34996, 986), (8260, 1396)], // WaitForFirstConsumer, Retain
];
#[rustfmt::skip]
const MANY: Counts = [
    [(29413, 1729), (8529, 657)], // Immediate, Delete
    [(48653, 2309), (70745, 4169)], // Immediate, Retain
    [(40820, 2132), (2572, 556)], // WaitForFirstConsumer, Delete
    [(86420, 3412), (8260, 1396)], // WaitForFirstConsumer, Retain
];
#[rustfmt::skip]
const POD: Counts = [
    [(8049, 259), (3749, 202)], // Immediate, Delete
    [(16273, 439), (28865, 1191)], // Immediate, Retain
    [(12036, 370), (2284, 428)], // WaitForFirstConsumer, Delete
    [(32644, 802), (7684, 1172)], // WaitForFirstConsumer, Retain
];

/// Larger configurations are explored only in a full run.
const SHORT_RUN_MAX_STATES: usize = 10_000;

#[track_caller]
fn all_settings(mode: AccessMode, counts: Counts) {
    let mut reached = Vec::new();
    let mut expected = Vec::new();
    for (setting, count) in Setting::all(mode).into_iter().zip(counts.concat()) {
        if count.0 > SHORT_RUN_MAX_STATES && !is_full_run() {
            continue;
        }
        expected.push(count);
        let forced = explore(setting, true, VecDeque::pop_front);
        let gentle = explore(setting, false, VecDeque::pop_front);
        for (found, force) in [(&forced, true), (&gentle, false)] {
            assert_eq!(found.seen, setting.expected(force), "{setting:?}, force detach: {force}");
        }
        let (worlds, without) = (forced.worlds.len(), gentle.worlds.len());
        println!(
            "{setting}: {worlds} states ({without} without force detach), {} transitions, {} beyond {VOLUMES} volumes",
            forced.moves(),
            forced.cut()
        );
        reached.push((worlds, without));
    }
    assert!(!reached.is_empty());
    assert_eq!(reached, expected, "states with and without force detach");
}

#[test]
fn read_write_once() {
    all_settings(ReadWriteOnce, ONCE);
}

#[test]
fn read_only_many() {
    all_settings(ReadOnlyMany, MANY);
}

#[test]
fn read_write_many() {
    all_settings(ReadWriteMany, MANY);
}

#[test]
fn read_write_once_pod() {
    all_settings(ReadWriteOncePod, POD);
}

/// Depth-first search reaches each state through a different and much longer history, with other
/// deleted objects. If deleted objects mattered, some command would lead to a different state.
#[test]
fn what_is_gone_changes_no_answer() {
    for setting in AccessMode::ALL.into_iter().flat_map(Setting::all) {
        let force = is_full_run() && setting.mode == ReadWriteOncePod && setting.reclaim == Reclaim::Delete;
        let wide = explore(setting, force, VecDeque::pop_front);
        let deep = explore(setting, force, VecDeque::pop_back);
        assert!(wide.worlds == deep.worlds, "{setting:?}: breadth-first and depth-first search disagree");
    }
}
