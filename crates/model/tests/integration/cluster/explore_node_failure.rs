//! Explores every interleaving of the controllers in a small cluster (`explore/cluster.rs`), with
//! faults and user actions at every point. The cluster has one single-node volume, two nodes and
//! one Deployment, so at most two pods exist at a time.

use super::explorer::{Found, Moves, Search, counts, explore};
use tsunagu_model::Model;
use tsunagu_model::cluster::small::{self, Workload};
use tsunagu_model::cluster::{Command, Damage, Effect, PodId, What, World};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::{Millis, Pace};

const NODE_A: NodeId = NodeId::nth(0);

/// Returns the faults and repairs of the first node, and all user actions on it and its pods.
fn everything(world: &World) -> Vec<Command> {
    let mut moves = gentle(world);
    let node = world.node(NODE_A).unwrap();
    if node.gone.is_none() {
        moves.push(match node.out_of_service {
            None => Command::TaintOutOfService(NODE_A, Effect::NoExecute),
            Some(_) => Command::Untaint(NODE_A),
        });
        moves.push(Command::DeleteNode(NODE_A));
    }
    let pods = world.pods().filter(|(_, pod)| !pod.gone && pod.on() == Some(NODE_A));
    moves.extend(pods.map(|(id, _)| Command::ForceDeletePod(id)));
    moves
}

/// Returns the faults and user actions that do not force anything.
fn gentle(world: &World) -> Vec<Command> {
    let node = world.node(NODE_A).unwrap();
    let mut moves = vec![
        if node.powered { Command::PowerOff(NODE_A) } else { Command::PowerOn(NODE_A) },
        if node.connected { Command::Disconnect(NODE_A) } else { Command::Connect(NODE_A) },
    ];
    let pods = world.pods().filter(|(_, pod)| !pod.gone && pod.deleted.is_none());
    moves.extend(pods.map(|(id, _)| Command::DeletePod(id)));
    for flight in world.flights().iter().filter(|flight| flight.fault.is_none()) {
        let (volume, node) = (flight.call.volume, flight.call.node);
        moves.extend([Command::LoseAnswer(volume, node), Command::FailCall(volume, node)]);
    }
    moves
}

fn search(moves: Moves, strokes: u32) -> Search {
    Search { moves, strokes, holds: |_, _| {} }
}

fn settled(never_force: bool) -> World {
    let mut world = small::written(Workload::Deployment, Pace::Usual, never_force);
    world.apply(&Command::Settle(Millis::minutes(5))).unwrap();
    world
}

#[test]
fn blows_and_people_at_every_point() {
    let found = explore(settled(false), &search(everything, 2));
    counts("all actions, at most 2", &found, 13_100, 16_716, 0);
    for what in [
        What::MultiAttachNode,
        What::MultiAttachPod,
        What::ForceDetaching,
        What::AttachFailed,
        What::DetachFailed,
        What::NodeTainted,
        What::ProcessLeft,
        What::TwoWriters,
        What::CutWhileWriting,
    ] {
        assert!(found.seen.contains(&what), "{what:?} never occurred");
    }
    assert_eq!(found.outside, 342, "states outside the CSI state diagram");
}

/// Starts before the controllers' first step. Here a single fault causes damage without any user
/// action: a node that is disconnected while a container starts keeps running it, the API server
/// believes that it never started, and five plus six minutes later its volume is force-detached and
/// attached for the next pod.
#[test]
fn blows_while_everything_is_made() {
    let start = small::written(Workload::Deployment, Pace::Usual, false);
    let found = explore(start, &search(everything, 1));
    counts("from the start, 1 action", &found, 2301, 2764, 0);
    assert_eq!(two_writers(&found), Some(&vec![Command::Disconnect(NODE_A)]));
}

/// Other timings reach other states. With late timing, one action is enough to cause damage: when a
/// healthy node is tainted, its pods terminate gracefully, but the volume is detached while it is
/// still being unmounted.
#[test]
fn at_every_pace() {
    for (pace, worlds, moves) in
        [(Pace::Earliest, 211, 231), (Pace::Usual, 236, 258), (Pace::Latest, 204, 212)]
    {
        for workload in [Workload::Deployment, Workload::StatefulSet] {
            let found = explore(small::world(workload, pace), &search(everything, 1));
            let cut = vec![Command::TaintOutOfService(NODE_A, Effect::NoExecute)];
            let damage = (pace == Pace::Latest).then_some((Damage::Cut, cut));
            assert_eq!(found.damage, Vec::from_iter(damage));
            if workload == Workload::Deployment {
                counts(&format!("all actions, {pace:?}, at most 1"), &found, worlds, moves, 0);
            }
        }
    }
}

/// If the user forces nothing and force detach is disabled, there is only ever one writer.
#[test]
fn without_any_force_there_is_one_writer() {
    let found = explore(settled(true), &search(gentle, 3));
    counts("non-forcing, force detach disabled, 3 actions", &found, 60_568, 80_279, 14);
    assert_eq!(found.damage, []);
    assert!(!found.seen.contains(&What::ForceDetaching));
    assert_eq!(found.outside, 0, "calls follow the CSI state diagram");
}

/// With the six-minute force detach timeout, two faults cause no damage but three can: a node that
/// has rebooted is disconnected while a container starts, before it reports that container.
#[test]
fn the_timer_alone_makes_two_writers() {
    let two = explore(settled(false), &search(gentle, 2));
    counts("non-forcing, 2 actions", &two, 1894, 2415, 0);
    assert_eq!(two.damage, []);
    let three = explore(settled(false), &search(gentle, 3));
    counts("non-forcing, 3 actions", &three, 70_257, 91_193, 14);
    let blows = vec![Command::PowerOff(NODE_A), Command::PowerOn(NODE_A), Command::Disconnect(NODE_A)];
    assert_eq!(two_writers(&three), Some(&blows));
}

fn two_writers(found: &Found) -> Option<&Vec<Command>> {
    let both = found.damage.iter().find(|(damage, _)| *damage == Damage::TwoWriters);
    both.map(|(_, history)| history)
}

/// "At most one writer" is not an invariant. These are the shortest counterexamples, each with one
/// fault and one user action. They also exist as stories in `tests/stories/cluster`.
#[test]
fn the_shortest_histories_to_two_writers() {
    let cut = || Command::Disconnect(NODE_A);
    let taint = || Command::TaintOutOfService(NODE_A, Effect::NoExecute);
    let force = || Command::ForceDeletePod(PodId::nth(0));
    let ways: [(Moves, Vec<Command>); 3] = [
        (|_| vec![Command::Disconnect(NODE_A), Command::ForceDeletePod(PodId::nth(0))], vec![cut(), force()]),
        (
            |_| vec![Command::Disconnect(NODE_A), Command::TaintOutOfService(NODE_A, Effect::NoExecute)],
            vec![cut(), taint()],
        ),
        (
            |_| vec![Command::Disconnect(NODE_A), Command::DeleteNode(NODE_A)],
            vec![cut(), Command::DeleteNode(NODE_A)],
        ),
    ];
    for (moves, expected) in ways {
        let found = explore(settled(false), &search(moves, 2));
        assert_eq!(two_writers(&found), Some(&expected));
    }
}
