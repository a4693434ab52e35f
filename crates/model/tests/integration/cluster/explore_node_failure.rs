//! A small cluster in motion, its controllers interleaved in every order (`explore/cluster.rs`), with
//! blows and people's moves at every point: one volume for one node, two nodes, one Deployment, so
//! two pods at a time.

use super::explorer::{Found, Moves, Search, counts, explore};
use tsunagu_model::Model;
use tsunagu_model::cluster::small::{self, Workload};
use tsunagu_model::cluster::{Command, Damage, Effect, PodId, What, World};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::{Millis, Pace};

const NODE_A: NodeId = NodeId::nth(0);

/// Blows and repairs of the first node, and what people do about it and its pods.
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

/// What takes nothing from anybody who was not asked.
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
    counts("everything, 2 strokes", &found, 13_100, 16_716, 0);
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
        assert!(found.seen.contains(&what), "{what:?} was never seen");
    }
    assert_eq!(found.outside, 342, "worlds outside of CSI's diagram");
}

/// From the very first move of the controllers on. Here one blow is enough, and nobody has to do
/// anything: a node that is cut off while a container starts goes on with it, the API has it for
/// never started, and five and six minutes later its volume is taken and given to the next.
#[test]
fn blows_while_everything_is_made() {
    let start = small::written(Workload::Deployment, Pace::Usual, false);
    let found = explore(start, &search(everything, 1));
    counts("from the start, 1 stroke", &found, 2301, 2764, 0);
    assert_eq!(two_writers(&found), Some(&vec![Command::Disconnect(NODE_A)]));
}

/// The other paces reach other worlds. At the latest one stroke is enough for damage: when a node
/// that lives is tainted, its pods end in good order, and while it is still unmounting the volume
/// is taken from it.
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
                counts(&format!("everything, {pace:?}, 1 stroke"), &found, worlds, moves, 0);
            }
        }
    }
}

/// Where nobody forces anything and the controller is told never to, one process writes.
#[test]
fn without_any_force_there_is_one_writer() {
    let found = explore(settled(true), &search(gentle, 3));
    counts("gentle and never forced, 3 strokes", &found, 60_568, 80_279, 14);
    assert_eq!(found.damage, []);
    assert!(!found.seen.contains(&What::ForceDetaching));
    assert_eq!(found.outside, 0, "CSI's order of calls holds");
}

/// With the six minutes, two blows do no damage, and three may: a node that came back is cut off
/// while a container starts, which nobody was told of.
#[test]
fn the_timer_alone_makes_two_writers() {
    let two = explore(settled(false), &search(gentle, 2));
    counts("gentle, 2 strokes", &two, 1894, 2415, 0);
    assert_eq!(two.damage, []);
    let three = explore(settled(false), &search(gentle, 3));
    counts("gentle, 3 strokes", &three, 70_257, 91_193, 14);
    let blows = vec![Command::PowerOff(NODE_A), Command::PowerOn(NODE_A), Command::Disconnect(NODE_A)];
    assert_eq!(two_writers(&three), Some(&blows));
}

fn two_writers(found: &Found) -> Option<&Vec<Command>> {
    let both = found.damage.iter().find(|(damage, _)| *damage == Damage::TwoWriters);
    both.map(|(_, history)| history)
}

/// "One writer at any time" does not hold. The shortest histories that show it, each with the
/// blow and one thing that a person does; they are stories under `tests/stories/cluster`.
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
