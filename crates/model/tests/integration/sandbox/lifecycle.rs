//! Tests late binding with the default setup, where the stories in `tests/stories/sandbox` cannot:
//! the orchestrator's choice of steps, a pool that is still starting, and internal state.
//!
//! Late binding mounts the volume of a user's session into a sandbox that is already running. See
//! `tsunagu_model::sandbox` for an overview.

use tsunagu_model::Model;
use tsunagu_model::sandbox::presets::{POD, SESSION, VOLUME};
use tsunagu_model::sandbox::{
    ClaimId, Command, Event, ReadyLocation, Rule, VolumeId, VolumePhase, World, presets,
};

fn apply_ok(world: &mut World, command: Command) -> Vec<Event> {
    let events = world
        .apply(&command)
        .unwrap_or_else(|rejection| panic!("{command:?}: {rejection:?}"));
    assert_eq!(world.violated_invariant(), None);
    events
}

#[track_caller]
fn assert_rejected(world: &mut World, command: Command, rule: Rule) {
    let before = world.clone();
    assert_eq!(
        world.apply(&command).map_err(|rejection| rejection.rule),
        Err(rule),
        "{command:?}"
    );
    assert_eq!(*world, before, "a rejected command changed the state");
}

/// Runs the orchestrator's steps that start a session, and returns their names. The cluster settles
/// before each step.
fn start_session(world: &mut World, claim: ClaimId, volume: VolumeId) -> Vec<&'static str> {
    let mut steps = Vec::new();
    loop {
        world.run_until_stable();
        let Some(next) = world.next_start_step(claim, volume) else {
            return steps;
        };
        steps.push(next.as_str());
        apply_ok(world, next);
    }
}

/// Runs the steps that pause a session, and returns their names.
fn pause_session(world: &mut World, claim: ClaimId) -> Vec<&'static str> {
    let mut steps = Vec::new();
    while let Some(next) = world.next_pause_step(claim) {
        steps.push(next.as_str());
        apply_ok(world, next);
        world.run_until_stable();
    }
    steps
}

/// Returns a running session that has written one line to its volume.
fn running_session() -> World {
    let mut world = presets::warm_world();
    apply_ok(&mut world, presets::claim(1));
    apply_ok(&mut world, presets::volume(1));
    assert_eq!(
        start_session(&mut world, SESSION, VOLUME),
        [
            "select-volume",
            "add-finalizer",
            "bind-mount",
            "signal-ready"
        ]
    );
    apply_ok(&mut world, Command::Write { pod: POD });
    world
}

#[test]
fn paused_session_resumes_in_another_pod_with_its_files() {
    let mut world = running_session();
    let (claim, volume, first) = (SESSION, VOLUME, POD);
    assert_eq!(world.sandboxes().len(), 3, "the pool was refilled");
    assert_eq!(
        pause_session(&mut world, claim),
        ["delete-claim", "stop-agent", "unmount", "remove-finalizers"]
    );
    assert!(world.pods()[first.index()].removed);
    assert_eq!(
        world.volumes()[volume.index()].phase,
        VolumePhase::Bound,
        "the volume outlives the session"
    );

    apply_ok(&mut world, presets::claim(2));
    let next_claim = world.claim_ids().last().unwrap();
    start_session(&mut world, next_claim, volume);
    let second = world.pod_of(next_claim).unwrap();
    assert_ne!(first, second);
    apply_ok(&mut world, Command::Write { pod: second });
    assert_eq!(world.volumes()[volume.index()].written_by, [first, second]);
    assert_eq!(world.violations(), []);
}

#[test]
fn claim_waits_for_a_starting_member_until_it_gets_a_cold_start() {
    let mut world = World::new(presets::setup());
    apply_ok(&mut world, Command::RefillPool);
    apply_ok(&mut world, presets::claim(1));
    let claim = world.claim_ids().next().unwrap();
    assert!(
        !world
            .due_actions()
            .contains(&Command::PickSandbox { claim }),
        "the pick is not due yet"
    );
    assert_rejected(&mut world, Command::PickSandbox { claim }, Rule::NotDue);

    apply_ok(&mut world, Command::ColdStart { claim });
    let sandbox = world.claims()[claim.index()].sandbox.unwrap();
    assert_eq!(world.sandbox(sandbox).warm, Some(false));
    assert_rejected(&mut world, Command::ColdStart { claim }, Rule::NotDue);
}

#[test]
fn ready_file_on_a_volume_is_removed_with_the_other_files() {
    let mut world = running_session();
    let (pod, volume) = (POD, VOLUME);
    for guard in [Rule::ReadyOnVolume, Rule::VolumeInUse, Rule::UnmountFirst] {
        apply_ok(
            &mut world,
            Command::BypassGuard {
                guard,
                bypass: true,
            },
        );
    }
    let location = ReadyLocation::Volume;
    apply_ok(&mut world, Command::SignalReady { pod, location });
    assert!(world.volumes()[volume.index()].has_ready_file);

    for command in [
        Command::RemoveFiles { pod },
        Command::DeleteVolume { volume },
        // The kubelet wipes the volume when it removes the emptyDir.
        Command::DeletePod { pod, force: false },
    ] {
        let mut world = world.clone();
        world.apply(&command).unwrap();
        world.run_until_stable();
        assert!(
            !world.volumes()[volume.index()].has_ready_file,
            "{command:?}"
        );
    }
}

#[test]
fn blocked_file_removal_completes_when_storage_recovers() {
    let mut world = running_session();
    let (pod, volume) = (POD, VOLUME);
    apply_ok(&mut world, Command::StorageDown);
    apply_ok(&mut world, Command::RemoveFiles { pod });
    assert_eq!(world.volume(volume).files(), 1);

    assert_eq!(
        apply_ok(&mut world, Command::StorageUp),
        [Event::StorageRecovered, Event::FilesRemoved { pod, volume }]
    );
    assert_eq!(world.volume(volume).files(), 0);
    assert_eq!(world.pod(pod).blocked_write, None);
}

#[test]
fn blocked_write_that_fails_unblocks_the_agent() {
    let mut world = running_session();
    let (pod, volume) = (POD, VOLUME);
    apply_ok(&mut world, Command::StorageDown);
    apply_ok(&mut world, Command::Write { pod });
    apply_ok(
        &mut world,
        Command::BypassGuard {
            guard: Rule::VolumeInUse,
            bypass: true,
        },
    );
    apply_ok(&mut world, Command::DeleteVolume { volume });

    assert_eq!(
        apply_ok(&mut world, Command::StorageUp),
        [Event::StorageRecovered, Event::WriteFailed { pod, volume }]
    );
    assert_rejected(&mut world, Command::Write { pod }, Rule::StaleHandle);
}
