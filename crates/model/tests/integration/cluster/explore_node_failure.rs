//! Explores every interleaving of the controllers in a small cluster (see `explorer.rs`), with
//! faults and user actions at every point. The cluster has two nodes and a single-replica workload
//! whose volume can be attached to only one node at a time.

use super::explorer::{Actions, Counts, Exploration, Search, explore};
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{self, Workload};
use tsunagu_model::cluster::{Command, Damage, EventKind, PodId, TaintEffect, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_tests::is_full_run;

const NODE_A: NodeId = NodeId::from_index(0);

/// Returns the faults and repairs of the first node, and all user actions on it and its pods.
fn all_actions(world: &World) -> Vec<Command> {
    let mut actions = non_forcing_actions(world);
    let node = world.node(NODE_A).unwrap();
    if node.removed_at.is_none() {
        actions.push(match node.out_of_service {
            None => Command::TaintOutOfService(NODE_A, TaintEffect::NoExecute),
            Some(_) => Command::RemoveOutOfServiceTaint(NODE_A),
        });
        actions.push(Command::DeleteNode(NODE_A));
    }
    let pods = world
        .pods()
        .filter(|(_, pod)| !pod.removed && pod.node_id() == Some(NODE_A));
    actions.extend(pods.map(|(id, _)| Command::ForceDeletePod(id)));
    actions
}

/// Returns the power and network faults of the first node, or their repairs.
fn node_faults(world: &World) -> Vec<Command> {
    let node = world.node(NODE_A).unwrap();
    vec![
        if node.powered {
            Command::PowerOff(NODE_A)
        } else {
            Command::PowerOn(NODE_A)
        },
        if node.connected {
            Command::Disconnect(NODE_A)
        } else {
            Command::Connect(NODE_A)
        },
    ]
}

/// Returns node faults and their repairs, graceful pod deletions, and faults of in-flight calls.
/// Omits force deletion, the out-of-service taint and deleting the Node.
fn non_forcing_actions(world: &World) -> Vec<Command> {
    let mut actions = node_faults(world);
    let pods = world
        .pods()
        .filter(|(_, pod)| !pod.removed && pod.deletion_requested_at.is_none());
    actions.extend(pods.map(|(id, _)| Command::DeletePod(id)));
    for in_flight in world
        .in_flight_calls()
        .iter()
        .filter(|in_flight| in_flight.fault.is_none())
    {
        let volume = in_flight.call.volume;
        let node = in_flight.call.node;
        actions.extend([
            Command::DropCallResponse(volume, node),
            Command::FailCall(volume, node),
        ]);
    }
    actions
}

/// Returns the actions for searches of depth three. A full run tries all non-forcing actions. Other
/// runs try only the node's faults, which reach far fewer states.
fn three_step_actions() -> Actions {
    if is_full_run() {
        non_forcing_actions
    } else {
        node_faults
    }
}

fn search(actions: Actions, max_actions: u32) -> Search {
    Search {
        actions,
        max_actions,
        check: |_, _| {},
    }
}

/// Whether the attach/detach controller force-detaches a volume after its timeout.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ForceDetach {
    Enabled,
    Disabled,
}

fn unsettled_world(force_detach: ForceDetach) -> World {
    let disable_force_detach = force_detach == ForceDetach::Disabled;
    examples::unsettled_world(
        Workload::Deployment,
        TimingCase::Typical,
        disable_force_detach,
    )
}

fn settled_world(force_detach: ForceDetach) -> World {
    let mut world = unsettled_world(force_detach);
    world.apply(&Command::Settle(Millis::minutes(5))).unwrap();
    world
}

#[test]
fn invariants_hold_with_any_two_faults_or_user_actions() {
    let result = explore(settled_world(ForceDetach::Enabled), &search(all_actions, 2));
    let expected = Counts {
        states: 13_064,
        transitions: 16_678,
        truncated: 0,
    };
    assert_eq!(result.counts, expected);
    result.assert_occurred(&[
        EventKind::MultiAttachByNode,
        EventKind::MultiAttachByPod,
        EventKind::ForceDetaching,
        EventKind::AttachFailed,
        EventKind::DetachFailed,
        EventKind::NodeTainted,
        EventKind::ProcessOrphaned,
        EventKind::ConcurrentWriters,
        EventKind::DetachedWhileWriting,
    ]);

    // In these states, a volume is detached from a node where it is still mounted, which the CSI
    // specification does not allow. The count is pinned to detect changes in the model.
    assert_eq!(
        result.detached_while_mounted, 390,
        "states outside the CSI state diagram"
    );
}

/// Starts before the controllers' first step. Here a single fault causes damage without any user
/// action. If a node is disconnected while a container starts, the container runs but is never
/// reported as started. After the five-minute eviction timeout and the six-minute force detach
/// timeout, the volume is attached for the replacement pod.
#[test]
fn single_fault_during_startup_allows_two_writers() {
    let start = unsettled_world(ForceDetach::Enabled);
    let result = explore(start, &search(all_actions, 1));
    let expected = Counts {
        states: 2301,
        transitions: 2764,
        truncated: 0,
    };
    assert_eq!(result.counts, expected);
    assert_eq!(
        history_to_two_writers(&result),
        Some(&vec![Command::Disconnect(NODE_A)])
    );
}

/// If every operation takes its maximum time (`TimingCase::Latest`), one action is enough to cause
/// damage. When a healthy node gets the out-of-service taint, its pods terminate gracefully, but
/// the volume is detached while it is still being unmounted.
#[test]
fn single_action_causes_damage_only_with_late_timing() {
    for (timing_case, counts) in [
        (
            TimingCase::Earliest,
            Counts {
                states: 211,
                transitions: 231,
                truncated: 0,
            },
        ),
        (
            TimingCase::Typical,
            Counts {
                states: 236,
                transitions: 258,
                truncated: 0,
            },
        ),
        (
            TimingCase::Latest,
            Counts {
                states: 204,
                transitions: 212,
                truncated: 0,
            },
        ),
    ] {
        for workload in [Workload::Deployment, Workload::StatefulSet] {
            let result = explore(
                examples::world(workload, timing_case),
                &search(all_actions, 1),
            );
            let taint = vec![Command::TaintOutOfService(NODE_A, TaintEffect::NoExecute)];
            let damage = (timing_case == TimingCase::Latest)
                .then_some((Damage::DetachedWhileMounted, taint));
            assert_eq!(result.damage, Vec::from_iter(damage));
            if workload == Workload::Deployment {
                assert_eq!(result.counts, counts, "{timing_case:?}");
            }
        }
    }
}

/// If the user forces nothing and force detach is disabled, there is only ever one writer.
#[test]
fn single_writer_without_force_detach() {
    let result = explore(
        settled_world(ForceDetach::Disabled),
        &search(three_step_actions(), 3),
    );
    let expected = if is_full_run() {
        Counts {
            states: 60_366,
            transitions: 79_999,
            truncated: 14,
        }
    } else {
        Counts {
            states: 2099,
            transitions: 2474,
            truncated: 0,
        }
    };
    assert_eq!(result.counts, expected);
    assert_eq!(result.damage, []);
    assert!(!result.event_kinds.contains(&EventKind::ForceDetaching));
    assert_eq!(
        result.detached_while_mounted, 0,
        "calls follow the CSI state diagram"
    );
}

/// With the six-minute force detach timeout, two faults cause no damage but three can: a node that
/// has rebooted is disconnected while a container starts, before it reports that container.
#[test]
fn force_detach_timeout_alone_allows_two_writers() {
    let two_faults = explore(
        settled_world(ForceDetach::Enabled),
        &search(non_forcing_actions, 2),
    );
    let expected = Counts {
        states: 1890,
        transitions: 2411,
        truncated: 0,
    };
    assert_eq!(two_faults.counts, expected);
    assert_eq!(two_faults.damage, []);
    let three_faults = explore(
        settled_world(ForceDetach::Enabled),
        &search(three_step_actions(), 3),
    );
    let expected = if is_full_run() {
        Counts {
            states: 70_055,
            transitions: 90_913,
            truncated: 14,
        }
    } else {
        Counts {
            states: 2869,
            transitions: 3244,
            truncated: 0,
        }
    };
    assert_eq!(three_faults.counts, expected);
    let faults = vec![
        Command::PowerOff(NODE_A),
        Command::PowerOn(NODE_A),
        Command::Disconnect(NODE_A),
    ];
    assert_eq!(history_to_two_writers(&three_faults), Some(&faults));
}

fn history_to_two_writers(result: &Exploration) -> Option<&Vec<Command>> {
    let entry = result
        .damage
        .iter()
        .find(|(damage, _)| *damage == Damage::ConcurrentWriters);
    entry.map(|(_, history)| history)
}

/// "At most one writer" is not an invariant. Once the cluster has settled, the shortest
/// counterexamples have one fault and one user action. These three also exist as stories in
/// `tests/stories/cluster`.
#[test]
fn disconnect_and_one_forced_action_allow_two_writers() {
    const DISCONNECT: Command = Command::Disconnect(NODE_A);
    const FORCE_DELETE: Command = Command::ForceDeletePod(PodId::from_index(0));
    const TAINT: Command = Command::TaintOutOfService(NODE_A, TaintEffect::NoExecute);
    let cases: [Actions; 3] = [
        |_| vec![DISCONNECT, FORCE_DELETE],
        |_| vec![DISCONNECT, TAINT],
        |_| vec![DISCONNECT, Command::DeleteNode(NODE_A)],
    ];

    for actions in cases {
        let world = settled_world(ForceDetach::Enabled);
        let expected = actions(&world);
        let result = explore(world, &search(actions, 2));
        assert_eq!(history_to_two_writers(&result), Some(&expected));
    }
}
