//! Tests that a stalled operation, which fails on every retry until it is repaired, is reported as
//! the blocker of a pod, PVC or PV. A `Goal` is the object whose progress is forecast.

use tsunagu_lessons::reclaim;
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{self, Workload};
use tsunagu_model::cluster::observed::ClaimPhase;
use tsunagu_model::cluster::{
    ClaimId, ClassId, Command, Eta, Forecast, Goal, Operation, PodId, Quantity, Rule, VolumeId,
    World,
};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::{Millis, TimingCase};

const POD: PodId = PodId::from_index(0);
const CLAIM: ClaimId = ClaimId::from_index(0);
const VOLUME: VolumeId = VolumeId::from_index(0);

const WAIT_AN_HOUR: Command = Command::Advance(Millis::hours(1));

/// How long the remaining steps may take once the backoff has expired.
const MAX_REMAINING_SECS: u64 = 100;
/// The kubelet's maximum backoff for a failed mount or unmount: 2 minutes and 2 seconds.
const MAX_MOUNT_BACKOFF_SECS: u64 = 122;

/// Stalls `operation` and applies `commands`. Asserts that `goal` is blocked until the operation is
/// repaired, and is then reached soon after `backoff_secs`, the operation's maximum backoff.
#[track_caller]
fn assert_blocks(
    mut world: World,
    commands: &[Command],
    operation: Operation,
    goal: Goal,
    backoff_secs: u64,
) {
    world.apply(&Command::Stall(operation)).unwrap();
    for command in commands {
        world.apply(command).unwrap();
    }
    world.apply(&WAIT_AN_HOUR).unwrap();

    let forecast = Forecast::from(&world);
    assert_eq!(forecast.eta(goal), Eta::Never, "{operation:?}");
    assert_eq!(
        world.goal_blockers(goal).last().unwrap().refs.operation,
        Some(operation)
    );

    let repaired = forecast.with_command(&Command::Repair(operation)).unwrap();
    let eta = repaired.eta(goal);
    let expected = backoff_secs..=backoff_secs + MAX_REMAINING_SECS;
    assert!(
        matches!(eta, Eta::Within(_, to) if expected.contains(&to.as_secs_ceil())),
        "{operation:?}: {eta:?}"
    );
}

/// Returns a cluster with one running pod and its PVC.
fn running_cluster() -> World {
    reclaim::world()
}

#[test]
fn stalled_startup_blocks_the_pod() {
    for (operation, backoff_secs) in [
        (Operation::Schedule(POD), 10),
        (Operation::Provision(CLAIM), 300),
        (Operation::Mount(POD), MAX_MOUNT_BACKOFF_SECS),
        (Operation::Start(POD), 300),
    ] {
        let disable_force_detach = false;
        let world =
            examples::unsettled_world(Workload::Pod, TimingCase::Typical, disable_force_detach);
        assert_blocks(world, &[], operation, Goal::Pod(POD), backoff_secs);
    }
}

#[test]
fn stalled_attach_blocks_a_recreated_pod() {
    let world = running_cluster();
    let spec = (*world.pod(POD).unwrap().spec).clone();
    let commands = [
        Command::DeletePod(POD),
        WAIT_AN_HOUR,
        Command::CreatePod(spec),
    ];
    let operation = Operation::Attach(VOLUME, NodeId::from_index(0));
    let goal = Goal::Pod(PodId::from_index(1));
    let backoff_secs = 300;
    assert_blocks(world, &commands, operation, goal, backoff_secs);
}

#[test]
fn stalled_expansion_blocks_the_claim() {
    let commands = [
        Command::SetAllowVolumeExpansion(ClassId::from_index(0), true),
        Command::ResizeClaim(CLAIM, Quantity::from_gib(20)),
    ];
    let operation = Operation::Expand(CLAIM);
    let goal = Goal::Claim(CLAIM);
    let backoff_secs = 300;
    assert_blocks(running_cluster(), &commands, operation, goal, backoff_secs);
}

#[test]
fn stalled_teardown_blocks_the_deleted_pod_or_its_volume() {
    let commands = [Command::DeletePod(POD)];
    for (operation, goal, backoff_secs) in [
        (
            Operation::Unmount(POD),
            Goal::Volume(VOLUME),
            MAX_MOUNT_BACKOFF_SECS,
        ),
        (Operation::Detach(VOLUME), Goal::Volume(VOLUME), 300),
        (Operation::FinalizePod(POD), Goal::Pod(POD), 30),
    ] {
        assert_blocks(running_cluster(), &commands, operation, goal, backoff_secs);
    }
}

#[test]
fn stalled_finalizer_blocks_claim_or_volume_deletion() {
    let commands = [Command::DeletePod(POD), Command::DeleteClaim(CLAIM)];
    let backoff_secs = 30;
    for (operation, goal) in [
        (Operation::FinalizeClaim(CLAIM), Goal::Claim(CLAIM)),
        (Operation::FinalizeVolume(VOLUME), Goal::Volume(VOLUME)),
    ] {
        assert_blocks(running_cluster(), &commands, operation, goal, backoff_secs);
    }
}

#[test]
fn stalling_an_unknown_object_is_rejected() {
    let operation = Operation::Provision(ClaimId::from_index(9));
    let result = running_cluster().apply(&Command::Stall(operation));
    assert_eq!(result.unwrap_err().rule, Rule::ClaimNotFound);
}

#[test]
fn lost_claim_rebinds_to_a_recreated_volume() {
    let mut snapshot = running_cluster().to_snapshot();
    let mut volume = snapshot.volumes.remove(0).spec;
    volume.claim_ref = None;
    snapshot.claims[0].phase = ClaimPhase::Lost;
    snapshot.pods.clear();
    snapshot.attachments.clear();

    let forecast = Forecast::from(&World::from_snapshot(snapshot).unwrap());
    assert_eq!(forecast.eta(Goal::Claim(CLAIM)), Eta::Never);
    let recreated = forecast
        .with_command(&Command::CreateVolume(volume))
        .unwrap();
    assert_ne!(recreated.eta(Goal::Claim(CLAIM)), Eta::Never);
}
