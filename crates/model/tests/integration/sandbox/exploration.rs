//! Model-checks late binding, in which a volume is mounted into a sandbox pod that is already
//! running. The search covers every interleaving of the orchestrator, controllers, kubelet, agent
//! and one fault, with one volume, two sandboxes and two nodes. A "claim" here is a SandboxClaim,
//! not a PVC, and a "history" is a sequence of commands.
//!
//! A guard ([`Rule::GUARDS`]) is a safety check that rejects an unsafe command. With all guards
//! enabled, no reachable state has a [`Violation`], such as deleted files or concurrent writers.
//! With one guard disabled, the breadth-first search finds the shortest history that causes one.
//! Each of those histories is also a story in `tests/stories/sandbox/guards`.
//!
//! The search is bounded as follows:
//! - There is one volume, which already has files.
//! - There are at most two claims, and each selects the volume when it is created.
//! - The warm pool is not refilled after a claim takes a sandbox from it.
//! - A history has at most one fault, and its repair. The fault affects something that a claim
//!   uses, and [`Sessions`] determines which kinds of fault are possible.
//! - The orchestrator does not delete a claim twice, and does not touch unclaimed pool members
//!   unless `MountBeforeOwnership` is bypassed.
//!
//! States are identified by a 64-bit fingerprint. Among a million states, the chance of a collision
//! is less than one in 10^7.

use std::collections::{BTreeSet, HashSet, VecDeque};
use std::hash::{Hash, Hasher};
use tsunagu_model::Model;
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::{
    Agent, Cascade, ClaimSpec, Command, Cwd, FileOwner, MountMethod, MountMode, MountPropagation,
    MountTarget, NodeHealth, Pod, PodId, ReadyLocation, Rule, SandboxOwner, SandboxPhase, Setup,
    TamperAction, Violation, VolumeId, VolumePhase, VolumeSpec, World, presets,
};

/// A search that exceeds this many states is assumed not to terminate.
const MAX_STATES: usize = 3_000_000;

/// The number of sessions that use the volume. A session is the lifetime of one claim.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sessions {
    /// Every kind of fault can occur, and a deleted pod is recreated once.
    One,
    /// Only pods, nodes and the file server fail, and pods are not recreated. The second claim gets
    /// its sandbox immediately.
    Two,
}

impl Sessions {
    fn count(self) -> usize {
        match self {
            Sessions::One => 1,
            Sessions::Two => 2,
        }
    }
}

/// Whether the kubelet may evict a pod under pressure.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Eviction {
    Disabled,
    Enabled,
}

/// Creates two warm sandboxes and a volume with three files from an earlier session.
fn initial_world_with(setup: Setup) -> World {
    // With `root_squash`, the daemon cannot change the owner, so the agent must already own the
    // files.
    let owner = if setup.storage.root_squash {
        FileOwner::Agent
    } else {
        FileOwner::Root
    };
    let mut world = World::new(setup);
    world.run_until_stable();
    let spec = VolumeSpec {
        files: 3,
        owner,
        ..VolumeSpec::new(Name::new("data").unwrap())
    };
    world.apply(&Command::CreateVolume { spec }).unwrap();
    world.run_until_stable();
    world
}

fn initial_world() -> World {
    initial_world_with(presets::setup())
}

fn volume(world: &World) -> VolumeId {
    world.volume_ids().next().unwrap()
}

/// Returns the possible faults. A history contains at most one.
fn faults(world: &World, eviction: Eviction, sessions: Sessions) -> Vec<Command> {
    let is_used =
        |pod: &PodId| world.claim_of(*pod).is_some() && !world.pods()[pod.index()].removed;
    let node_of = |pod: PodId| world.pods()[pod.index()].node;
    if !world.pod_ids().any(|pod| is_used(&pod)) {
        return Vec::new();
    }

    let mut faults = vec![Command::StorageDown];
    for node in world.node_ids() {
        let mut pods = world.pod_ids().filter(is_used);
        if !pods.any(|pod| node_of(pod) == Some(node)) {
            continue;
        }
        faults.extend([Command::PowerOff { node }, Command::Disconnect { node }]);
        if sessions == Sessions::One {
            faults.push(Command::Drain { node });
        }
    }

    for pod in world.pod_ids().filter(is_used) {
        faults.extend([
            Command::RestartContainer { pod },
            Command::DeletePod { pod, force: false },
        ]);
        if eviction == Eviction::Enabled {
            faults.push(Command::Evict { pod });
        }
    }

    if sessions == Sessions::Two {
        return faults;
    }
    for claim in world
        .claim_ids()
        .filter(|id| !world.claims()[id.index()].removed)
    {
        faults.push(Command::ExpireClaim { claim });
    }

    for (sandbox, state) in world.sandbox_ids().zip(world.sandboxes()) {
        if state.phase == SandboxPhase::Running && state.owner != SandboxOwner::Pool {
            faults.extend([
                Command::Suspend { sandbox },
                Command::DeleteSandbox { sandbox },
            ]);
        }
    }
    faults
}

/// Returns the commands that repair a fault.
fn repairs(world: &World) -> Vec<Command> {
    let mut repairs = Vec::new();
    for (node, state) in world.node_ids().zip(world.nodes()) {
        if state.health != NodeHealth::Up {
            repairs.extend([Command::RestoreNode { node }, Command::Fence { node }]);
        }
    }
    if !world.storage().up {
        repairs.push(Command::StorageUp);
    }
    repairs
}

/// Returns every command that the orchestrator may issue, including the unsafe ones, so that only
/// the guards prevent violations.
fn orchestrator_commands(world: &World, sessions: Sessions) -> Vec<Command> {
    let mut commands = Vec::new();
    let volume = volume(world);
    let bound = world.volumes()[volume.index()].phase == VolumePhase::Bound;
    if world.claims().len() < sessions.count() && bound {
        let name = Name::new(["session-1", "session-2"][world.claims().len()]).unwrap();
        for finalizer in [true, false] {
            commands.push(Command::CreateClaim {
                spec: ClaimSpec {
                    finalizer,
                    ..ClaimSpec::new(name.clone())
                },
            });
        }
    }

    for (claim, state) in world
        .claim_ids()
        .zip(world.claims())
        .filter(|(_, state)| !state.removed)
    {
        if state.deletion.is_none() {
            for cascade in [Cascade::Background, Cascade::Foreground] {
                commands.push(Command::DeleteClaim { claim, cascade });
            }
        }
        commands.push(Command::RemoveFinalizers { claim });
    }

    for (pod, state) in world
        .pod_ids()
        .zip(world.pods())
        .filter(|(_, state)| !state.removed)
    {
        if world.claim_of(pod).is_none() && !world.is_bypassed(Rule::MountBeforeOwnership) {
            continue;
        }
        if state.finalizer && (state.terminating || state.failed) {
            commands.push(Command::RemovePodFinalizer { pod });
        } else if !state.finalizer {
            commands.push(Command::AddFinalizer { pod });
        }
        // Two mounts are enough to find a mount that is stacked on another.
        if state.mounts.len() < 2 {
            for target in [MountTarget::Subdirectory, MountTarget::Root] {
                commands.push(Command::BindMount {
                    pod,
                    volume,
                    mode: MountMode::ReadWrite,
                    target,
                });
            }
        }

        if !state.mounts.is_empty() {
            commands.extend([
                Command::Unmount { pod, lazy: false },
                Command::Unmount { pod, lazy: true },
            ]);
        }

        if !state.signaled {
            for location in [ReadyLocation::Directory, ReadyLocation::Volume] {
                commands.push(Command::SignalReady { pod, location });
            }
        }
        if matches!(state.agent, Agent::Working(_)) {
            commands.push(Command::StopAgent { pod });
        }
    }

    if bound {
        commands.push(Command::DeleteVolume { volume });
    }
    commands
}

/// Returns the commands that the agents in the pods may issue.
fn agent_commands(world: &World) -> Vec<Command> {
    let mut commands = Vec::new();
    for (pod, state) in world.pod_ids().zip(world.pods()) {
        if state.agent == Agent::Working(Cwd::Directory) && !state.has_local_work {
            commands.push(Command::Write { pod });
        }
        if state.agent == Agent::Waiting && state.mounts.is_empty() {
            commands.push(Command::Tamper {
                pod,
                action: TamperAction::Symlink,
            });
        }
    }
    commands
}

/// Returns the automatic steps that are due, except those that exceed the bounds of the search.
fn due_commands(world: &World, sessions: Sessions) -> Vec<Command> {
    // A history may add one pod and one sandbox to the two warm ones.
    let is_in_bounds = |command: &Command| match command {
        Command::RefillPool => false,
        Command::CreatePod { .. } => sessions == Sessions::One && world.pods().len() < 3,
        Command::PickSandbox { .. } => world.sandboxes().len() < 3,
        _ => true,
    };
    world
        .due_actions()
        .into_iter()
        .filter(is_in_bounds)
        .collect()
}

struct Exploration {
    states: usize,
    /// The conditions that occurred in some state, which show that the absence of violations is not
    /// vacuous.
    covered: BTreeSet<&'static str>,
    /// The first violation found and the commands that led to it.
    violation: Option<(Violation, Vec<Command>)>,
}

/// A rotate-and-multiply hasher over 8-byte words. A state has about a thousand words, and the
/// default hasher would dominate the search time.
#[derive(Default)]
struct FastHasher(u64);

impl Hasher for FastHasher {
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.write_u64(u64::from_le_bytes(word));
        }
    }

    fn write_u64(&mut self, word: u64) {
        // The multiplier is 2^64 divided by the golden ratio, as in Fibonacci hashing. The rotation
        // and the shift mix the high bits of the product back into the low ones.
        self.0 = (self.0.rotate_left(23) ^ word).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        self.0 ^= self.0 >> 29;
    }

    fn finish(&self) -> u64 {
        self.0
    }
}

fn fingerprint(world: &World, has_fault: bool) -> u64 {
    let mut hasher = FastHasher::default();
    (world, has_fault).hash(&mut hasher);
    hasher.finish()
}

fn explore(start: World, eviction: Eviction, sessions: Sessions) -> Exploration {
    explore_for(start, eviction, sessions, |_| true)
}

/// Applies every command in every reachable state, until a violation matches `is_target`.
fn explore_for(
    start: World,
    eviction: Eviction,
    sessions: Sessions,
    is_target: fn(&Violation) -> bool,
) -> Exploration {
    let mut visited = HashSet::from([fingerprint(&start, false)]);
    let guard_bypassed = Rule::GUARDS.iter().any(|guard| start.is_bypassed(*guard));
    // How each state was reached: the index of its parent and the command.
    let mut parents: Vec<(usize, Option<Command>)> = vec![(0, None)];
    let mut queue = VecDeque::from([(0_usize, start, false)]);
    let mut states = 1;
    let mut covered = BTreeSet::new();
    while let Some((index, world, has_fault)) = queue.pop_front() {
        let fault_free = [
            orchestrator_commands(&world, sessions),
            agent_commands(&world),
            repairs(&world),
            due_commands(&world, sessions),
        ];
        let mut commands: Vec<(Command, bool)> = fault_free
            .into_iter()
            .flatten()
            .map(|command| (command, has_fault))
            .collect();
        if !has_fault {
            for command in faults(&world, eviction, sessions) {
                commands.push((command, true));
            }
        }

        for (command, has_fault) in commands {
            if world.decide(&command).is_err() {
                continue;
            }
            let mut after = world.clone();
            after.apply(&command).unwrap();
            if matches!(command, Command::CreateClaim { .. }) {
                let is_prepared = prepare_new_claim(&mut after);
                if !is_prepared {
                    continue;
                }
            }
            if !visited.insert(fingerprint(&after, has_fault)) {
                continue;
            }

            assert_eq!(after.violated_invariant(), None, "after {command:?}");
            if !guard_bypassed {
                assert_eq!(
                    violated_transition_invariant(&world, &command, &after),
                    None,
                    "{command:?}"
                );
            }

            record_coverage(&after, &mut covered);
            states += 1;
            assert!(states <= MAX_STATES, "more than {MAX_STATES} states");
            parents.push((index, Some(command)));
            let current = parents.len() - 1;
            if let Some(violation) = after.violations().into_iter().find(is_target) {
                return Exploration {
                    states,
                    covered,
                    violation: Some((violation, history(&parents, current))),
                };
            }
            queue.push_back((current, after, has_fault));
        }
    }

    Exploration {
        states,
        covered,
        violation: None,
    }
}

/// Selects the volume for the newest claim, and gives a second claim its sandbox immediately.
/// Returns `false` if that is not possible.
fn prepare_new_claim(world: &mut World) -> bool {
    let claim = world.claim_ids().last().unwrap();
    let volume = volume(world);
    world
        .apply(&Command::SelectVolume { claim, volume })
        .unwrap();
    let is_second_claim = claim.index() == 1;
    if !is_second_claim {
        return true;
    }

    let pick = Command::PickSandbox { claim };
    world.apply(&pick).is_ok() && world.apply(&Command::AdoptSandbox { claim }).is_ok()
}

/// Checks the invariants that concern a transition rather than a single state. The other invariants
/// either are reported as a [`Violation`] or hold even without guards
/// (`World::violated_invariant`).
fn violated_transition_invariant(
    before: &World,
    command: &Command,
    after: &World,
) -> Option<&'static str> {
    let pods = || before.pods().iter().zip(after.pods());
    if pods().any(|(pod, next)| pod.finalizer && !next.finalizer && !pod.mounts.is_empty()) {
        return Some("a pod's finalizer was removed while its volume was mounted");
    }
    for (claim, (state, next)) in before
        .claim_ids()
        .zip(before.claims().iter().zip(after.claims()))
    {
        let pod = before.pod_of(claim).map(|pod| &before.pods()[pod.index()]);
        let mounted = pod.is_some_and(|pod| !pod.removed && !pod.mounts.is_empty());
        if state.finalizer && !next.finalizer && mounted {
            return Some("a claim's finalizer was removed while its volume was mounted");
        }
    }

    let became_unbound =
        |phase: &VolumePhase, next: &VolumePhase| *phase == VolumePhase::Bound && phase != next;
    let mut volumes = before.volumes().iter().zip(after.volumes());
    if volumes.any(|(volume, next)| became_unbound(&volume.phase, &next.phase))
        && !matches!(command, Command::DeleteVolume { .. })
    {
        return Some("a volume was deleted with its session");
    }
    if pods().any(|(pod, next)| pod.removed && next.mounts.len() > pod.mounts.len()) {
        return Some("a volume was mounted for a deleted pod");
    }
    None
}

fn history(parents: &[(usize, Option<Command>)], mut index: usize) -> Vec<Command> {
    let mut commands = Vec::new();
    while let (parent, Some(command)) = &parents[index] {
        commands.push(command.clone());
        index = *parent;
    }
    commands.reverse();
    commands
}

fn record_coverage(world: &World, covered: &mut BTreeSet<&'static str>) {
    let volume = volume(world);
    let is_working = |pod: &&Pod| {
        world.is_running(pod)
            && pod.agent
                == Agent::Working(Cwd::Volume {
                    volume,
                    writable: true,
                })
    };
    let working = world.pods().iter().filter(is_working).count();
    let finished = world.claims().iter().filter(|claim| claim.removed).count();
    let mounted = world.pods().iter().any(|pod| !pod.mounts.is_empty());
    let any_pod_removed = world.pods().iter().any(|pod| pod.removed);
    let is_partitioned = world
        .nodes()
        .iter()
        .any(|node| node.health == NodeHealth::Partitioned);

    if working == 1 {
        covered.insert("an agent is using the volume");
    }
    if finished == 1 && !mounted && any_pod_removed {
        covered.insert("a session has ended");
    }
    if finished == 1 && working == 1 {
        covered.insert("the next session reuses the volume");
    }
    if finished == 2 {
        covered.insert("two sessions have ended");
    }
    if world.pods().len() == 3 {
        covered.insert("a pod was recreated");
    }
    if world.volumes()[volume.index()].phase == VolumePhase::Deleted {
        covered.insert("the volume was deleted on purpose");
    }
    if mounted && is_partitioned {
        covered.insert("a node is partitioned while a volume is mounted");
    }
}

/// Formats a history as the action names that stories use. The second `create-claim` is followed by
/// `pick-sandbox` and `adopt-sandbox`, which [`prepare_new_claim`] applies without recording them.
fn format_history(commands: &[Command]) -> String {
    let mut claims = 0;
    let name_of = |command: &Command| {
        claims += u32::from(matches!(command, Command::CreateClaim { .. }));
        match (command, claims) {
            (Command::CreateClaim { .. }, 2) => "create-claim pick-sandbox adopt-sandbox",
            _ => command.as_str(),
        }
    };
    commands.iter().map(name_of).collect::<Vec<_>>().join(" ")
}

/// Reads the story that shows what happens without `guard`. Returns the first of its `harms`, and
/// its steps starting at the claim.
fn counterexample_in_story(guard: Rule) -> (String, String) {
    let path = format!(
        "{}/../../tests/stories/sandbox/guards/{}.yaml",
        env!("CARGO_MANIFEST_DIR"),
        guard.as_str()
    );
    let text = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let (_, rest) = text.split_once("steps:").unwrap();
    let (steps, expect) = rest.split_once("expect:").unwrap();
    let (_, harms) = expect.split_once("harms: [").unwrap();
    let violation = harms.split([',', ']']).next().unwrap();
    let commands: Vec<&str> = steps
        .lines()
        .filter_map(|line| line.trim().strip_prefix("- ")?.split(':').next())
        .filter(|name| !["create-volume", "settle", "select-volume"].contains(name))
        .collect();
    (violation.to_owned(), commands.join(" "))
}

#[test]
fn no_violation_with_all_guards_enabled() {
    let one_session = explore(initial_world(), Eviction::Disabled, Sessions::One);
    assert!(
        one_session.violation.is_none(),
        "{:?}",
        one_session.violation
    );
    assert_eq!(one_session.states, 18_484);
    let common = [
        "a node is partitioned while a volume is mounted",
        "a session has ended",
        "an agent is using the volume",
        "the volume was deleted on purpose",
    ];
    let only_with_one = ["a pod was recreated"];
    assert_eq!(
        one_session.covered,
        common.into_iter().chain(only_with_one).collect()
    );

    // Two sessions reach 40 times as many states.
    if tsunagu_tests::is_full_run() {
        let two_sessions = explore(initial_world(), Eviction::Disabled, Sessions::Two);
        assert!(
            two_sessions.violation.is_none(),
            "{:?}",
            two_sessions.violation
        );
        assert_eq!(two_sessions.states, 668_400);
        let only_with_two = [
            "the next session reuses the volume",
            "two sessions have ended",
        ];
        assert_eq!(
            two_sessions.covered,
            common.into_iter().chain(only_with_two).collect()
        );
    }
}

/// A node-pressure eviction deletes no API object, so finalizers cannot keep the kubelet from
/// wiping the volume. Only `root_squash` on the file server prevents it.
#[test]
fn only_root_squash_protects_against_eviction() {
    let result = explore(initial_world(), Eviction::Enabled, Sessions::One);
    let (violation, commands) = result.violation.unwrap();
    assert!(
        matches!(violation, Violation::FilesWiped(_)),
        "{violation:?}"
    );
    assert_eq!(
        format_history(&commands),
        "create-claim pick-sandbox adopt-sandbox add-finalizer bind-mount evict \
         begin-empty-dir-removal finish-empty-dir-removal"
    );

    let mut setup = presets::setup();
    setup.storage.root_squash = true;
    let is_wiped = |violation: &Violation| matches!(violation, Violation::FilesWiped(_));
    let result = explore_for(
        initial_world_with(setup),
        Eviction::Enabled,
        Sessions::One,
        is_wiped,
    );
    assert_eq!((result.violation, result.states), (None, 15_956));
}

/// Returns the first violation that occurs without `guard`, and the history that leads to it.
fn first_violation_without(guard: Rule, setup: Setup) -> (String, String) {
    let mut world = initial_world_with(setup);
    world
        .apply(&Command::BypassGuard {
            guard,
            bypass: true,
        })
        .unwrap();

    // A competing writer requires two sessions.
    let sessions = if guard == Rule::VolumeHasLiveWriter {
        Sessions::Two
    } else {
        Sessions::One
    };
    let result = explore(world, Eviction::Disabled, sessions);
    let (violation, commands) = result
        .violation
        .unwrap_or_else(|| panic!("no violation occurs without {guard:?}"));
    (violation.as_str().to_owned(), format_history(&commands))
}

#[test]
fn each_guard_is_needed() {
    for &guard in Rule::GUARDS.iter() {
        let mut setup = presets::setup();
        match guard {
            Rule::IncompatibleTemplate => setup.template.propagation = MountPropagation::None,
            // Mounting the same share twice has no effect, but a second bind mount does.
            Rule::AlreadyMounted => setup.storage.mount_method = MountMethod::Bind,
            _ => {}
        }
        assert_eq!(
            first_violation_without(guard, setup),
            counterexample_in_story(guard),
            "the story of {guard:?} is the shortest history"
        );
    }
}

/// Mount propagation is not enough: the emptyDir and the node's mounts must also be shared.
#[test]
fn each_part_of_the_template_is_needed() {
    let mut without_force_shared = presets::setup();
    without_force_shared.template.force_shared = false;
    let (violation, history) =
        first_violation_without(Rule::IncompatibleTemplate, without_force_shared);
    assert_eq!(violation, "ready-not-visible");
    assert_eq!(
        history,
        "create-claim pick-sandbox adopt-sandbox add-finalizer bind-mount signal-ready"
    );

    let mut with_private_mounts = presets::setup();
    for node in &mut with_private_mounts.nodes {
        node.shared_mounts = false;
    }
    let (violation, history) =
        first_violation_without(Rule::IncompatibleTemplate, with_private_mounts);
    assert_eq!(violation, "working-outside-volume");
    assert_eq!(
        history,
        "create-claim pick-sandbox adopt-sandbox add-finalizer bind-mount signal-ready wake-agent"
    );
}
