//! A failing operation blocks its goal until it is repaired, and is reported as the blocker.

use tsunagu_lessons::reclaim;
use tsunagu_model::Model;
use tsunagu_model::cluster::seen::ClaimPhase;
use tsunagu_model::cluster::small::{self, Workload};
use tsunagu_model::cluster::{
    ClaimId, ClassId, Command, Forecast, Goal, Operation, PodId, Quantity, Rule, VolumeId, When, World,
};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::{Millis, Pace};
use tsunagu_model::volume::Reclaim;

const POD: PodId = PodId::nth(0);
const CLAIM: ClaimId = ClaimId::nth(0);
const VOLUME: VolumeId = VolumeId::nth(0);

#[test]
fn each_operation_holds_its_goal_up_until_it_is_repaired() {
    let running = reclaim::world(Reclaim::Delete);
    let written = small::written(Workload::Pod, Pace::Usual, false);
    let (end, delete) = (Command::DeletePod(POD), Command::DeleteClaim(CLAIM));
    let again = Command::CreatePod((*running.pod(POD).unwrap().spec).clone());
    let grow = vec![
        Command::AllowExpansion(ClassId::nth(0), true),
        Command::ResizeClaim(CLAIM, Quantity::bytes(20 << 30)),
    ];
    let hour = Command::Advance(Millis::hours(1));
    let cases = [
        (&written, vec![], Operation::Schedule(POD), Goal::Pod(POD), 10),
        (&written, vec![], Operation::Provision(CLAIM), Goal::Pod(POD), 300),
        (&written, vec![], Operation::Mount(POD), Goal::Pod(POD), 122),
        (&written, vec![], Operation::Start(POD), Goal::Pod(POD), 300),
        (
            &running,
            vec![end.clone(), hour.clone(), again],
            Operation::Attach(VOLUME, NodeId::nth(0)),
            Goal::Pod(PodId::nth(1)),
            300,
        ),
        (&running, grow, Operation::Expand(CLAIM), Goal::Claim(CLAIM), 300),
        (&running, vec![end.clone()], Operation::Unmount(POD), Goal::Volume(VOLUME), 122),
        (&running, vec![end.clone()], Operation::Detach(VOLUME), Goal::Volume(VOLUME), 300),
        (&running, vec![end.clone()], Operation::FinalizePod(POD), Goal::Pod(POD), 30),
        (
            &running,
            vec![end.clone(), delete.clone()],
            Operation::FinalizeClaim(CLAIM),
            Goal::Claim(CLAIM),
            30,
        ),
        (&running, vec![end, delete], Operation::FinalizeVolume(VOLUME), Goal::Volume(VOLUME), 30),
    ];
    for (world, commands, operation, goal, back_off) in cases {
        let mut world = world.clone();
        for command in [&Command::Stall(operation)].into_iter().chain(&commands).chain([&hour]) {
            world.apply(command).unwrap();
        }
        let forecast = Forecast::from(&world);
        assert_eq!(forecast.ready(goal), When::Never, "{operation:?}");
        assert_eq!(world.why_not(goal).last().unwrap().about.operation, Some(operation));
        let repaired = forecast.with(&Command::Repair(operation)).unwrap().ready(goal);
        assert!(
            matches!(repaired, When::Within(_, to) if (back_off..=back_off + 100).contains(&to.as_secs())),
            "{operation:?}: {repaired:?}"
        );
    }
}

#[test]
fn what_is_not_there_cannot_stall() {
    let refused =
        reclaim::world(Reclaim::Delete).apply(&Command::Stall(Operation::Provision(ClaimId::nth(9))));
    assert_eq!(refused.unwrap_err().rule, Rule::UnknownClaim);
}

#[test]
fn a_lost_claim_takes_a_new_volume_of_the_old_name() {
    let mut seen = reclaim::world(Reclaim::Delete).seen();
    let mut volume = seen.volumes.remove(0).spec;
    (volume.claim_ref, seen.claims[0].phase, seen.pods, seen.attachments) =
        (None, ClaimPhase::Lost, vec![], vec![]);
    let forecast = Forecast::from(&World::resume(seen).unwrap());
    assert_eq!(forecast.ready(Goal::Claim(CLAIM)), When::Never);
    let recreated = forecast.with(&Command::CreateVolume(volume)).unwrap();
    assert_ne!(recreated.ready(Goal::Claim(CLAIM)), When::Never);
}
