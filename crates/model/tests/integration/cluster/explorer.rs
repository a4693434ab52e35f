//! Explores every interleaving of a cluster's controllers, with user actions and faults at every
//! point.
//!
//! The clock advances only when nothing is due, so only steps at the same instant are reordered.
//! Slow controllers are covered by running a search with each `TimingCase`.
//!
//! A history is a sequence of commands from the initial state. It has at most
//! [`Search::max_actions`] user actions and faults, and lasts at most [`HORIZON`]. The histories
//! that reach the time limit are counted in [`Counts::truncated`].

use super::csi::{RpcCall, csi_calls, transition};
use std::collections::hash_map::DefaultHasher;
use std::collections::{BTreeSet, HashMap, VecDeque};
use std::hash::{Hash, Hasher};
use tsunagu_model::Model;
use tsunagu_model::cluster::csi::{Code, Rpc, VolumeState};
use tsunagu_model::cluster::{Command, ControllerAction, Damage, Event, EventKind, World};
use tsunagu_model::time::Millis;

/// The maximum simulated duration of a history.
pub(crate) const HORIZON: Millis = Millis::minutes(20);
/// A search that exceeds this many states is assumed not to terminate.
const MAX_STATES: usize = 3_000_000;

/// A detach that ends sooner than this was aborted before it reached the driver.
const ABORTED_DETACH_LIMIT: Millis = Millis(100);

pub(crate) type Actions = fn(&World) -> Vec<Command>;

/// What to explore, and how far.
pub(crate) struct Search {
    /// Returns the user actions and faults to try.
    pub(crate) actions: Actions,
    /// The maximum number of user actions and faults in one history.
    pub(crate) max_actions: u32,
    /// An additional check, called with the states before and after every transition.
    pub(crate) check: fn(&World, &World),
}

/// The result of a search.
#[derive(Default)]
pub(crate) struct Exploration {
    pub(crate) counts: Counts,
    pub(crate) event_kinds: BTreeSet<EventKind>,
    /// The number of states in which a disk was detached from a node where a pod still mounts it.
    /// The CSI state diagram has no such state.
    pub(crate) detached_while_mounted: usize,
    /// For each kind of damage, the user actions and faults of the first (and thus shortest)
    /// history that caused it.
    pub(crate) damage: Vec<(Damage, Vec<Command>)>,
}

impl Exploration {
    /// Asserts that each of these kinds of events occurred in some history.
    #[track_caller]
    pub(crate) fn assert_occurred(&self, kinds: &[EventKind]) {
        for kind in kinds {
            assert!(self.event_kinds.contains(kind), "{kind:?} never occurred");
        }
    }
}

/// The size of a search.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Counts {
    pub(crate) states: usize,
    pub(crate) transitions: usize,
    /// The number of histories that were truncated at the horizon.
    pub(crate) truncated: usize,
}

/// A state that has been reached but not yet expanded.
struct QueuedState {
    world: World,
    /// The number of user actions and faults so far.
    actions: u32,
    /// The index of the state's entry in the list of paths.
    path: usize,
}

/// Searches breadth-first, so the first history that reaches a state is a shortest one.
pub(crate) fn explore(start: World, search: &Search) -> Exploration {
    let mut result = Exploration::default();
    let start_time = start.now();
    // The fewest actions with which each state has been reached, by the hash of the state.
    let mut visited: HashMap<u64, u32> = HashMap::new();
    // For each queued state, the index of its parent and the action that led to it.
    let mut paths: Vec<(usize, Option<Command>)> = vec![(0, None)];
    let mut queue = VecDeque::from([QueuedState {
        world: start,
        actions: 0,
        path: 0,
    }]);
    while let Some(QueuedState {
        world,
        actions,
        path,
    }) = queue.pop_front()
    {
        result.counts.states += 1;
        assert_eq!(world.violated_invariant(), None);
        result.detached_while_mounted += usize::from(is_outside_csi_diagram(&world));
        let due = world.due_actions();
        // Each command with its cost: only user actions and faults count toward the bound.
        let mut commands: Vec<(Command, u32)> = due
            .iter()
            .map(|&step| (Command::RunController(step), 0))
            .collect();
        if due.is_empty() {
            match world.next_wakeup() {
                Some(time) if time - start_time <= HORIZON => commands.push((Command::Tick, 0)),
                Some(_) => result.counts.truncated += 1,
                None => assert_quiescent(&world),
            }
        }

        if actions < search.max_actions {
            for command in (search.actions)(&world) {
                commands.push((command, 1));
            }
        }

        for (command, cost) in commands {
            let mut after = world.clone();
            let Ok(events) = after.apply(&command) else {
                assert_eq!(
                    after, world,
                    "{command:?} was rejected but changed the state"
                );
                continue;
            };

            result.counts.transitions += 1;
            assert_eq!(
                world.decide(&command).as_ref(),
                Ok(&events),
                "decide and apply return the same events"
            );
            check_step(&world, &command, &events, &after);
            (search.check)(&world, &after);
            result
                .event_kinds
                .extend(events.iter().map(|event| event.kind));

            let actions = actions + cost;
            let mut hasher = DefaultHasher::new();
            after.canonicalize().hash(&mut hasher);
            let best = visited.entry(hasher.finish()).or_insert(u32::MAX);
            if actions >= *best {
                continue;
            }

            *best = actions;
            paths.push((path, (cost == 1).then_some(command)));
            let damage = after.volumes().find_map(|(_, volume)| volume.damage());
            if let Some(damage) = damage
                && !result.damage.iter().any(|(other, _)| *other == damage)
            {
                result
                    .damage
                    .push((damage, history(&paths, paths.len() - 1)));
            }
            queue.push_back(QueuedState {
                world: after,
                actions,
                path: paths.len() - 1,
            });
            assert!(visited.len() <= MAX_STATES, "more than {MAX_STATES} states");
        }
    }
    result
}

/// Returns the user actions and faults on the path to the state with this index.
fn history(paths: &[(usize, Option<Command>)], mut index: usize) -> Vec<Command> {
    let mut commands = Vec::new();
    while index > 0 {
        let (parent, command) = &paths[index];
        commands.extend(command.clone());
        index = *parent;
    }
    commands.reverse();
    commands
}

/// Returns `true` if some volume has been detached from a node that still mounts it.
fn is_outside_csi_diagram(world: &World) -> bool {
    world.nodes().any(|(node, _)| {
        let mut volumes = world.volumes();
        volumes.any(|(volume, _)| world.csi_state(volume, node).is_none())
    })
}

/// Asserts that a state with nothing due and no pending timer never changes.
fn assert_quiescent(world: &World) {
    let mut later = world.clone();
    later.apply(&Command::Settle(Millis::hours(24))).unwrap();
    assert_eq!(&later, world, "a settled state does not change");
}

/// Checks the properties that hold for every accepted command.
fn check_step(before: &World, command: &Command, events: &[Event], after: &World) {
    assert!(!events.is_empty(), "{command:?} emitted no event");
    check_csi(before, command, events, after);
    if let Command::RunController(ControllerAction::Mount(pod)) = *command {
        let pod = before.pod(pod).unwrap();
        let node = before.node(pod.node_id().unwrap()).unwrap();
        for &volume in pod.volumes.iter().flatten() {
            let mut attachments = before.attachments_of(volume);
            let attached = attachments.any(|attachment| {
                Some(attachment.node) == pod.node_id()
                    && attachment.attached
                    && attachment.attached_in_backend
            });
            assert!(
                attached && node.volumes_attached.contains(&volume),
                "mounted on a node where it is not attached"
            );
        }
    }

    for event in events
        .iter()
        .filter(|event| event.kind == EventKind::Detaching)
    {
        let volume = event.refs.volume.unwrap();
        let node = event.refs.node.unwrap();
        let in_use = before
            .node(node)
            .is_some_and(|node| node.removed_at.is_none() && node.volumes_in_use.contains(&volume));
        // If the volume is in use, the controller reads the Node again and aborts the call.
        let mut in_flight_calls = after
            .in_flight_calls()
            .iter()
            .filter(|in_flight| in_flight.call.volume == volume);
        let aborted = in_flight_calls
            .any(|in_flight| in_flight.ends_at - in_flight.started_at < ABORTED_DETACH_LIMIT);
        assert!(
            !in_use || aborted,
            "a volume in use is detached without force or taint"
        );
    }
}

/// Checks that the CSI calls of a step follow the volume lifecycle in the CSI specification, and
/// lead from the volume's old state to its new one. There are three exceptions: a force detach from
/// a node where a pod still mounts the volume, a call that timed out, and a power loss, which
/// removes mounts without a call.
fn check_csi(before: &World, command: &Command, events: &[Event], after: &World) {
    let calls: Vec<RpcCall> = events
        .iter()
        .flat_map(|event| csi_calls(before, event))
        .collect();

    let mount_count = |world: &World, volume, node| {
        let pods = world
            .pods()
            .filter(|(_, pod)| pod.mounted_at.is_some() && pod.node_id() == Some(node));
        pods.filter(|(_, pod)| pod.volumes.iter().flatten().any(|&other| other == volume))
            .count()
    };
    let powered_off = matches!(command, Command::PowerOff(_));
    for (volume, _) in before.volumes() {
        for (node, _) in before.nodes() {
            let mut state = before.csi_state(volume, node);
            let mut pods = mount_count(before, volume, node);
            let is_for_pair =
                |call: &&RpcCall| call.volume == Some(volume) && call.node == Some(node);
            for call in calls.iter().filter(is_for_pair) {
                let Some((from, to)) = transition(call.rpc) else {
                    continue;
                };
                match call.rpc {
                    // A call that timed out may or may not have taken effect.
                    _ if call.code == Code::DeadlineExceeded => {
                        state = after.csi_state(volume, node)
                    }
                    _ if call.code != Code::Ok => {}
                    // Only the first mount and the last unmount on a node change the state.
                    Rpc::NodePublishVolume if pods > 0 => pods += 1,
                    Rpc::NodeUnpublishVolume if pods > 1 => pods -= 1,
                    Rpc::ControllerUnpublishVolume if state == Some(VolumeState::Published) => {
                        assert!(
                            is_force_detach(command),
                            "detached while mounted, without force"
                        );
                        state = None;
                    }
                    // Cleanup after the disk has been detached is already outside the diagram.
                    Rpc::NodeUnpublishVolume | Rpc::NodeUnstageVolume if state.is_none() => {}
                    // ControllerPublishVolume and ControllerUnpublishVolume are idempotent.
                    Rpc::ControllerUnpublishVolume | Rpc::ControllerPublishVolume
                        if state == Some(to) => {}
                    _ => {
                        assert_eq!(
                            state,
                            Some(from),
                            "{:?} was called in the wrong state",
                            call.rpc
                        );
                        state = Some(to);
                        pods = usize::from(to == VolumeState::Published);
                    }
                }
            }

            let cleaned_up =
                state.is_none() && after.csi_state(volume, node) == Some(VolumeState::Created);
            if !powered_off && !cleaned_up {
                assert_eq!(
                    state,
                    after.csi_state(volume, node),
                    "{command:?} changed the state of a volume without a call"
                );
            }
        }
    }
}

/// Returns `true` if the command completes a call that skips the check of `volumesInUse`.
fn is_force_detach(command: &Command) -> bool {
    match command {
        Command::RunController(ControllerAction::CompleteCall(call)) => !call.verify_safe_to_detach,
        _ => false,
    }
}
