//! A failing operation blocks its goal until it is repaired, and is reported as the blocker.

use tsunagu_lessons::reclaim;
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{self, Workload};
use tsunagu_model::cluster::observed::ClaimPhase;
use tsunagu_model::cluster::{
    ClaimId, ClassId, Command, Eta, Forecast, Goal, Operation, PodId, Quantity, Rule, VolumeId,
    World,
};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::{Millis, Pace};
use tsunagu_model::volume::ReclaimPolicy;

const POD: PodId = PodId::from_index(0);
const CLAIM: ClaimId = ClaimId::from_index(0);
const VOLUME: VolumeId = VolumeId::from_index(0);

#[test]
fn stalled_operation_blocks_its_goal_until_repaired() {
    let running = reclaim::world(ReclaimPolicy::Delete);
    let unsettled = examples::unsettled_world(Workload::Pod, Pace::Typical, false);
    let (delete_pod, delete_claim) = (Command::DeletePod(POD), Command::DeleteClaim(CLAIM));
    let recreate_pod = Command::CreatePod((*running.pod(POD).unwrap().spec).clone());
    let expand = vec![
        Command::SetAllowVolumeExpansion(ClassId::from_index(0), true),
        Command::ResizeClaim(CLAIM, Quantity::from_bytes(20 << 30)),
    ];
    let hour = Command::Advance(Millis::hours(1));
    let cases = [
        (
            &unsettled,
            vec![],
            Operation::Schedule(POD),
            Goal::Pod(POD),
            10,
        ),
        (
            &unsettled,
            vec![],
            Operation::Provision(CLAIM),
            Goal::Pod(POD),
            300,
        ),
        (
            &unsettled,
            vec![],
            Operation::Mount(POD),
            Goal::Pod(POD),
            122,
        ),
        (
            &unsettled,
            vec![],
            Operation::Start(POD),
            Goal::Pod(POD),
            300,
        ),
        (
            &running,
            vec![delete_pod.clone(), hour.clone(), recreate_pod],
            Operation::Attach(VOLUME, NodeId::from_index(0)),
            Goal::Pod(PodId::from_index(1)),
            300,
        ),
        (
            &running,
            expand,
            Operation::Expand(CLAIM),
            Goal::Claim(CLAIM),
            300,
        ),
        (
            &running,
            vec![delete_pod.clone()],
            Operation::Unmount(POD),
            Goal::Volume(VOLUME),
            122,
        ),
        (
            &running,
            vec![delete_pod.clone()],
            Operation::Detach(VOLUME),
            Goal::Volume(VOLUME),
            300,
        ),
        (
            &running,
            vec![delete_pod.clone()],
            Operation::FinalizePod(POD),
            Goal::Pod(POD),
            30,
        ),
        (
            &running,
            vec![delete_pod.clone(), delete_claim.clone()],
            Operation::FinalizeClaim(CLAIM),
            Goal::Claim(CLAIM),
            30,
        ),
        (
            &running,
            vec![delete_pod, delete_claim],
            Operation::FinalizeVolume(VOLUME),
            Goal::Volume(VOLUME),
            30,
        ),
    ];
    for (world, commands, operation, goal, backoff) in cases {
        let mut world = world.clone();
        for command in [&Command::Stall(operation)]
            .into_iter()
            .chain(&commands)
            .chain([&hour])
        {
            world.apply(command).unwrap();
        }
        let forecast = Forecast::from(&world);
        assert_eq!(forecast.eta(goal), Eta::Never, "{operation:?}");
        assert_eq!(
            world.goal_blockers(goal).last().unwrap().refs.operation,
            Some(operation)
        );
        let repaired = forecast
            .with_command(&Command::Repair(operation))
            .unwrap()
            .eta(goal);
        assert!(
            matches!(repaired, Eta::Within(_, to) if (backoff..=backoff + 100).contains(&to.as_secs_ceil())),
            "{operation:?}: {repaired:?}"
        );
    }
}

#[test]
fn stalling_an_unknown_object_is_rejected() {
    let result = reclaim::world(ReclaimPolicy::Delete).apply(&Command::Stall(
        Operation::Provision(ClaimId::from_index(9)),
    ));
    assert_eq!(result.unwrap_err().rule, Rule::ClaimNotFound);
}

#[test]
fn lost_claim_rebinds_to_a_recreated_volume() {
    let mut snapshot = reclaim::world(ReclaimPolicy::Delete).to_snapshot();
    let mut volume = snapshot.volumes.remove(0).spec;
    (
        volume.claim_ref,
        snapshot.claims[0].phase,
        snapshot.pods,
        snapshot.attachments,
    ) = (None, ClaimPhase::Lost, vec![], vec![]);
    let forecast = Forecast::from(&World::from_snapshot(snapshot).unwrap());
    assert_eq!(forecast.eta(Goal::Claim(CLAIM)), Eta::Never);
    let recreated = forecast
        .with_command(&Command::CreateVolume(volume))
        .unwrap();
    assert_ne!(recreated.eta(Goal::Claim(CLAIM)), Eta::Never);
}
