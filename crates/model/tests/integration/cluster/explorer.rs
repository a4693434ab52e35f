//! Explores every interleaving of a cluster's controllers, with user actions and faults at every
//! point.
//!
//! The clock advances only when nothing is due, so a controller can be delayed by any number of
//! other steps at the same instant, but not by time; the timing variants in other tests cover that.
//! There are two bounds: a history has at most [`Search::max_actions`] user actions and faults, and
//! lasts at most [`HORIZON`]. Histories that reach the bounds are counted.

use std::collections::hash_map::DefaultHasher;
use std::collections::{BTreeSet, HashMap, VecDeque};
use std::hash::{Hash, Hasher};
use tsunagu_model::Model;
use tsunagu_model::cluster::csi::{Call, Code, Rpc, State};
use tsunagu_model::cluster::{Command, Damage, Event, Move, What, World};
use tsunagu_model::time::Millis;

pub(crate) const HORIZON: Millis = Millis::minutes(20);
/// A search that exceeds this many states is assumed not to terminate.
const LIMIT: usize = 3_000_000;

pub(crate) type Moves = fn(&World) -> Vec<Command>;

pub(crate) struct Search {
    /// Returns the user actions and faults to try.
    pub(crate) moves: Moves,
    /// The maximum number of them in one history.
    pub(crate) strokes: u32,
    /// An additional check of every transition.
    pub(crate) holds: fn(&World, &World),
}

#[derive(Default)]
pub(crate) struct Found {
    pub(crate) worlds: usize,
    pub(crate) moves: usize,
    /// The number of histories that were truncated at the horizon.
    pub(crate) cut: usize,
    pub(crate) seen: BTreeSet<What>,
    /// The number of states in which a disk was detached from a node where a pod still mounts it.
    /// The CSI state diagram has no such state.
    pub(crate) outside: usize,
    /// For each kind of damage, the user actions and faults of the first (and thus shortest)
    /// history that caused it.
    pub(crate) damage: Vec<(Damage, Vec<Command>)>,
}

/// Searches breadth-first, so the first history that reaches a state is a shortest one.
pub(crate) fn explore(start: World, search: &Search) -> Found {
    let mut found = Found::default();
    let began = start.now();
    let mut known: HashMap<u64, u32> = HashMap::new();
    let mut paths: Vec<(usize, Option<Command>)> = vec![(0, None)];
    let mut waiting = VecDeque::from([(start, 0, 0)]);
    while let Some((world, strokes, path)) = waiting.pop_front() {
        found.worlds += 1;
        check_world(&world);
        let volumes = || world.volumes().map(|(volume, _)| volume);
        let mut places = world.nodes().flat_map(|(node, _)| volumes().map(move |volume| (volume, node)));
        found.outside += usize::from(places.any(|(volume, node)| world.csi_state(volume, node).is_none()));
        let due = world.due();
        let mut moves: Vec<(Command, u32)> = due.iter().map(|&made| (Command::Move(made), 0)).collect();
        if due.is_empty() {
            match world.next_wake() {
                Some(at) if at - began <= HORIZON => moves.push((Command::Tick, 0)),
                Some(_) => found.cut += 1,
                None => quiet(&world),
            }
        }
        if strokes < search.strokes {
            moves.extend((search.moves)(&world).into_iter().map(|command| (command, 1)));
        }
        for (command, stroke) in moves {
            let mut after = world.clone();
            let Ok(events) = after.apply(&command) else {
                assert_eq!(after, world, "{command:?} was rejected but changed the state");
                continue;
            };
            found.moves += 1;
            assert_eq!(world.decide(&command).as_ref(), Ok(&events), "decide and apply return the same events");
            check_step(&world, &command, &events, &after);
            (search.holds)(&world, &after);
            found.seen.extend(events.iter().map(|event| event.what));
            let strokes = strokes + stroke;
            let mut hasher = DefaultHasher::new();
            after.essence().hash(&mut hasher);
            let best = known.entry(hasher.finish()).or_insert(u32::MAX);
            if strokes >= *best {
                continue;
            }
            *best = strokes;
            paths.push((path, (stroke == 1).then_some(command)));
            let damage = after.volumes().find_map(|(_, volume)| volume.damage());
            if let Some(damage) = damage
                && !found.damage.iter().any(|(known, _)| *known == damage)
            {
                found.damage.push((damage, history(&paths, paths.len() - 1)));
            }
            waiting.push_back((after, strokes, paths.len() - 1));
            assert!(known.len() <= LIMIT, "more than {LIMIT} states");
        }
    }
    found
}

fn history(paths: &[(usize, Option<Command>)], mut at: usize) -> Vec<Command> {
    let mut commands = Vec::new();
    while at > 0 {
        let (before, command) = &paths[at];
        commands.extend(command.clone());
        at = *before;
    }
    commands.reverse();
    commands
}

fn check_world(world: &World) {
    assert_eq!(world.broken(), None);
}

/// Asserts that a state with nothing due and no pending timer never changes.
fn quiet(world: &World) {
    let mut later = world.clone();
    later.apply(&Command::Settle(Millis::hours(24))).unwrap();
    assert_eq!(&later, world, "a settled state does not change");
}

fn check_step(before: &World, command: &Command, events: &[Event], after: &World) {
    assert!(!events.is_empty(), "{command:?} emitted no event");
    check_csi(before, command, events, after);
    if let Command::Move(Move::Mount(pod)) = *command {
        let pod = before.pod(pod).unwrap();
        let node = before.node(pod.on().unwrap()).unwrap();
        for &volume in pod.volumes.iter().flatten() {
            let mut held = before.attachments_of(volume);
            let attached = held.any(|one| Some(one.node) == pod.on() && one.attached && one.landed);
            assert!(attached && node.attached.contains(&volume), "mounted on a node where it is not attached");
        }
    }
    for event in events.iter().filter(|event| event.what == What::Detaching) {
        let (volume, node) = (event.about.volume.unwrap(), event.about.node.unwrap());
        let used = before.node(node).is_some_and(|node| node.gone.is_none() && node.in_use.contains(&volume));
        // In that case the controller reads the Node again and aborts the call.
        let mut flights = after.flights().iter().filter(|flight| flight.call.volume == volume);
        let refused = flights.any(|flight| flight.ends - flight.began < Millis(100));
        assert!(!used || refused, "a volume in use is detached without force or taint");
    }
}

/// Checks that the calls of a step are transitions in the CSI state diagram from the volume's old
/// state to its new one. There are two exceptions: a force detach from a node where a pod still
/// mounts the volume, and a call whose result is unknown.
fn check_csi(before: &World, command: &Command, events: &[Event], after: &World) {
    let calls: Vec<Call> = events.iter().flat_map(|event| before.calls(event)).collect();
    assert!(calls.iter().all(|call| Rpc::ALL.contains(&call.rpc)));
    let seen_by = |world: &World, volume, node| {
        let pods = world.pods().filter(|(_, pod)| pod.mounted.is_some() && pod.on() == Some(node));
        pods.filter(|(_, pod)| pod.volumes.iter().flatten().any(|&other| other == volume)).count()
    };
    let power = matches!(command, Command::PowerOff(_));
    for (volume, _) in before.volumes() {
        for (node, _) in before.nodes() {
            let mut state = before.csi_state(volume, node);
            let mut pods = seen_by(before, volume, node);
            let of = |call: &&Call| call.volume == Some(volume) && call.node == Some(node);
            for call in calls.iter().filter(of) {
                let Some((from, to)) = call.rpc.arrow() else { continue };
                match call.rpc {
                    _ if call.code == Code::DeadlineExceeded => state = after.csi_state(volume, node),
                    _ if call.code != Code::Ok => {}
                    Rpc::NodePublishVolume if pods > 0 => pods += 1,
                    Rpc::NodeUnpublishVolume if pods > 1 => pods -= 1,
                    Rpc::ControllerUnpublishVolume if state == Some(State::Published) => {
                        let forced = matches!(command, Command::Move(Move::EndCall(call)) if !call.verify);
                        assert!(forced, "detached while mounted, without force");
                        state = None;
                    }
                    // Cleanup after the disk has been detached is already outside the diagram.
                    Rpc::NodeUnpublishVolume | Rpc::NodeUnstageVolume if state.is_none() => {}
                    // ControllerPublishVolume and ControllerUnpublishVolume are idempotent.
                    Rpc::ControllerUnpublishVolume | Rpc::ControllerPublishVolume if state == Some(to) => {}
                    _ => {
                        assert_eq!(state, Some(from), "{:?} was called in the wrong state", call.rpc);
                        state = Some(to);
                        pods = usize::from(to == State::Published);
                    }
                }
            }
            let put_away = state.is_none() && after.csi_state(volume, node) == Some(State::Created);
            if !power && !put_away {
                assert_eq!(state, after.csi_state(volume, node), "{command:?} changed the state of a volume without a call");
            }
        }
    }
}

/// Prints the size of the search and compares it with the expected counts.
#[track_caller]
pub(crate) fn counts(name: &str, found: &Found, worlds: usize, moves: usize, cut: usize) {
    let Found { worlds: w, moves: m, cut: c, .. } = found;
    println!("{name}: {w} states, {m} transitions, {c} histories truncated at the horizon");
    assert_eq!((*w, *m, *c), (worlds, moves, cut), "{name}: states, transitions, truncated histories");
}
