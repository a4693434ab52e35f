//! Every order of a cluster's controllers, with moves of people and nature at every point.
//!
//! The clock goes on only when nothing is due, so a controller may be late by any number of other
//! moves of the same moment, and not by time; the paces of the other tests cover that. Two bounds:
//! at most [`Search::strokes`] moves of people and nature in one history, and no history beyond
//! [`HORIZON`] after it began. Where both are reached is counted.

use std::collections::hash_map::DefaultHasher;
use std::collections::{BTreeSet, HashMap, VecDeque};
use std::hash::{Hash, Hasher};
use tsunagu_model::Model;
use tsunagu_model::cluster::csi::{Call, Code, Rpc, State};
use tsunagu_model::cluster::{Command, Damage, Event, Move, What, World};
use tsunagu_model::time::Millis;

pub(crate) const HORIZON: Millis = Millis::minutes(20);
/// More worlds than this in one search mean that it does not end.
const LIMIT: usize = 3_000_000;

pub(crate) type Moves = fn(&World) -> Vec<Command>;

pub(crate) struct Search {
    /// The moves of people and nature that are tried.
    pub(crate) moves: Moves,
    /// How many of them one history may have.
    pub(crate) strokes: u32,
    /// What holds in each step besides.
    pub(crate) holds: fn(&World, &World),
}

#[derive(Default)]
pub(crate) struct Found {
    pub(crate) worlds: usize,
    pub(crate) moves: usize,
    /// Histories that ended at the horizon.
    pub(crate) cut: usize,
    pub(crate) seen: BTreeSet<What>,
    /// Worlds in which a disk was taken from a node that still shows it to a pod, which is nowhere
    /// in CSI's diagram.
    pub(crate) outside: usize,
    /// The first history, a shortest one, that ended in each damage: its people's moves.
    pub(crate) damage: Vec<(Damage, Vec<Command>)>,
}

/// Breadth first, so that what is found first is found by a shortest history.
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
                assert_eq!(after, world, "{command:?} was refused and changed the world");
                continue;
            };
            found.moves += 1;
            assert_eq!(world.decide(&command).as_ref(), Ok(&events), "the same input, the same history");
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
            assert!(known.len() <= LIMIT, "more than {LIMIT} worlds");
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

/// A world in which nothing is due and nothing will be moves no more.
fn quiet(world: &World) {
    let mut later = world.clone();
    later.apply(&Command::Settle(Millis::hours(24))).unwrap();
    assert_eq!(&later, world, "a settled world is quiet");
}

fn check_step(before: &World, command: &Command, events: &[Event], after: &World) {
    assert!(!events.is_empty(), "{command:?} tells nothing");
    check_csi(before, command, events, after);
    if let Command::Move(Move::Mount(pod)) = *command {
        let pod = before.pod(pod).unwrap();
        let node = before.node(pod.on().unwrap()).unwrap();
        for &volume in pod.volumes.iter().flatten() {
            let mut held = before.attachments_of(volume);
            let attached = held.any(|one| Some(one.node) == pod.on() && one.attached && one.landed);
            assert!(attached && node.attached.contains(&volume), "mounted where it is not attached");
        }
    }
    for event in events.iter().filter(|event| event.what == What::Detaching) {
        let (volume, node) = (event.about.volume.unwrap(), event.about.node.unwrap());
        let used = before.node(node).is_some_and(|node| node.gone.is_none() && node.in_use.contains(&volume));
        // Then the Node is read once more, and the call refused.
        let mut flights = after.flights().iter().filter(|flight| flight.call.volume == volume);
        let refused = flights.any(|flight| flight.ends - flight.began < Millis(100));
        assert!(!used || refused, "a volume in use is detached without force or taint");
    }
}

/// The calls of a step are arrows of CSI's state diagram, taken from where the volume stood, and
/// lead to where it stands. Two things leave the diagram: a disk that is taken by force from a
/// node that shows it to a pod, and a call of which nobody knows what it did.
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
                        assert!(forced, "taken from a node that shows it, and not by force");
                        state = None;
                    }
                    // What is put away after the disk is gone has left the diagram already.
                    Rpc::NodeUnpublishVolume | Rpc::NodeUnstageVolume if state.is_none() => {}
                    // Unpublishing what is not there is a success, and so is publishing it again.
                    Rpc::ControllerUnpublishVolume | Rpc::ControllerPublishVolume if state == Some(to) => {}
                    _ => {
                        assert_eq!(state, Some(from), "{:?} is asked out of turn", call.rpc);
                        state = Some(to);
                        pods = usize::from(to == State::Published);
                    }
                }
            }
            let put_away = state.is_none() && after.csi_state(volume, node) == Some(State::Created);
            if !power && !put_away {
                assert_eq!(state, after.csi_state(volume, node), "{command:?} moves a volume without a call");
            }
        }
    }
}

/// Told, and held against what it is known to come to.
#[track_caller]
pub(crate) fn counts(name: &str, found: &Found, worlds: usize, moves: usize, cut: usize) {
    let Found { worlds: w, moves: m, cut: c, .. } = found;
    println!("{name}: {w} worlds, {m} moves, {c} histories cut at the horizon");
    assert_eq!((*w, *m, *c), (worlds, moves, cut), "{name}: worlds, moves, histories cut");
}
