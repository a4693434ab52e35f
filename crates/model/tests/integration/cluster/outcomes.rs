//! The outcome of a node failure for each workload, failure and fix, as computed by the model.
//!
//! Recovery is often said to take 11 minutes (five until eviction and six until force detach), but
//! none of these cases recovers that way without a fix.

use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{
    self, DEFAULT_FIX_DELAY, Failure, Fix, Outage, Outcome, Workload,
};
use tsunagu_model::cluster::{
    ClaimSpec, Command, Eta, EventKind, Forecast, PodSpec, Resolution, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_tests::fix_search;

/// Columns: workload; failure; fix (applied ten minutes after the failure); earliest and latest
/// seconds from the failure until a pod is Ready; the maximum number of processes that could write
/// to the volume at once; damage to the data.
const TABLE: &str = "\
Deployment   power    wait            never           0 none
Deployment   power    force delete    963.1..1000.1   1 none
Deployment   power    out-of-service  603.0..660.0    1 none
Deployment   power    delete Node     1003.1..1080.1  1 none
Deployment   power    repair          613.1..770.0    1 none
Deployment   network  wait            never           1 none
Deployment   network  force delete    963.1..1000.1   2 concurrent-writers
Deployment   network  out-of-service  603.0..660.0    2 concurrent-writers
Deployment   network  delete Node     1003.1..1080.1  2 concurrent-writers
Deployment   network  repair          604.1..700.0    1 none
StatefulSet  power    wait            never           0 none
StatefulSet  power    force delete    963.1..1000.1   1 none
StatefulSet  power    out-of-service  603.0..660.0    1 none
StatefulSet  power    delete Node     1003.1..1080.1  1 none
StatefulSet  power    repair          611.0..730.0    1 none
StatefulSet  network  wait            never           1 none
StatefulSet  network  force delete    963.1..1000.1   2 concurrent-writers
StatefulSet  network  out-of-service  603.0..660.0    2 concurrent-writers
StatefulSet  network  delete Node     1003.1..1080.1  2 concurrent-writers
StatefulSet  network  repair          602.0..660.0    1 none
Pod          power    wait            never           0 none
Pod          power    force delete    never           0 none
Pod          power    out-of-service  never           0 none
Pod          power    delete Node     never           0 none
Pod          power    repair          never           0 none
Pod          network  wait            never           1 none
Pod          network  force delete    never           1 detached-while-mounted
Pod          network  out-of-service  never           1 detached-while-mounted
Pod          network  delete Node     never           1 detached-while-mounted
Pod          network  repair          never           1 none
";

fn all_cases() -> Vec<(Workload, Failure, Fix)> {
    let mut cases = Vec::new();
    for workload in Workload::ALL {
        for failure in Failure::ALL {
            cases.extend(Fix::ALL.map(|fix| (workload, failure, fix)));
        }
    }
    cases
}

#[test]
fn outcomes_match_table() {
    let mut table = String::new();
    for (workload, failure, fix) in all_cases() {
        let Outcome {
            recovery,
            writers,
            damage,
            ..
        } = Outage::new(workload, failure, fix).outcome();
        let format_seconds = |time: Millis| format!("{}.{}", time.0 / 1000, time.0 % 1000 / 100);
        let recovery = recovery.map_or("never".into(), |(from, to)| {
            format!("{}..{}", format_seconds(from), format_seconds(to))
        });
        let damage = damage.map_or("none", |damage| damage.as_str());
        let [workload, failure, fix] = [workload.as_str(), failure.as_str(), fix.as_str()];
        table +=
            &format!("{workload:<12} {failure:<8} {fix:<15} {recovery:<15} {writers} {damage}\n");
    }
    assert_eq!(table, TABLE, "actual table:\n{table}");
}

/// Ten minutes after the failure, the forecast finds exactly the four fixes, with the times and
/// damage from the table.
#[test]
fn forecast_finds_the_four_fixes() {
    for (workload, failure) in [
        (Workload::StatefulSet, Failure::Power),
        (Workload::Deployment, Failure::Network),
    ] {
        let mut world = examples::world(workload, TimingCase::Typical);
        for command in Outage::new(workload, failure, Fix::Wait).commands(&world) {
            world.apply(&command).unwrap();
        }
        let (waiting, _) = world.pods().last().unwrap();
        let forecast = Forecast::from(&world);
        assert_eq!(forecast.eta(waiting), Eta::Never);

        let fixes = fix_search::search_fixes(&forecast, waiting);
        for fix in [Fix::ForceDelete, Fix::Taint, Fix::DeleteNode, Fix::Repair] {
            let outage = Outage::new(workload, failure, fix);
            let command = outage
                .commands(&examples::world(workload, TimingCase::Typical))
                .pop()
                .unwrap();
            let candidate = fixes
                .iter()
                .find(|candidate| candidate.commands.contains(&command))
                .unwrap();
            let outcome = outage.outcome();
            let (from, to) = outcome.recovery.unwrap();
            let Eta::Within(first, last) = candidate.ready else {
                panic!("{candidate:?}")
            };
            let first = DEFAULT_FIX_DELAY + first;
            let last = DEFAULT_FIX_DELAY + last;

            // After a repair, the pod may be scheduled on either node. The forecast also covers a
            // move to the other node, which adds a status report, a detach and an attach.
            let to = if fix == Fix::Repair {
                to + Millis::secs(40)
            } else {
                to
            };
            assert!(
                from <= first && last <= to,
                "{fix:?}: {candidate:?} is not within {from:?} to {to:?}"
            );
            assert_eq!(candidate.damage, outcome.damage, "{fix:?}");
        }
        assert_eq!(fixes.len(), 4, "{fixes:?}");
    }
}

/// A pod waits for a PVC that names a retained PV, whose `claimRef` still points to the old PVC.
#[test]
fn retained_volume_needs_claim_ref_cleared() {
    let name = |text| Name::new(text).unwrap();
    let mut world = examples::world(Workload::Pod, TimingCase::Typical);
    let (volume, _) = world.volumes().last().unwrap();
    let (old_claim, claim) = world.claims().last().unwrap();
    let spec = ClaimSpec {
        volume_name: Some(world.volume(volume).unwrap().spec.name.clone()),
        ..claim.spec.clone()
    };
    let (pod, _) = world.pods().last().unwrap();
    for command in [
        Command::SetReclaimPolicy(volume, ReclaimPolicy::Retain),
        Command::DeletePod(pod),
        Command::DeleteClaim(old_claim),
        Command::Settle(examples::HORIZON),
        Command::CreateClaim(spec.clone()),
        Command::CreatePod(PodSpec::new(name("next"), vec![spec.name])),
    ] {
        world.apply(&command).unwrap();
    }

    let (next, _) = world.pods().last().unwrap();
    let fixes = fix_search::search_fixes(&Forecast::from(&world), next);
    let commands: Vec<_> = fixes.iter().map(|fix| &fix.commands[..]).collect();
    assert_eq!(
        commands,
        [[Command::ClearClaimRef {
            volume,
            uid_only: false
        }]]
    );
}

#[test]
fn detach_interrupts_every_writer_on_the_node() {
    let mut world = examples::world(Workload::Pod, TimingCase::Typical);
    let (volume, _) = world.volumes().last().unwrap();
    let (first, pod) = world.pods().last().unwrap();
    let node = pod.node_id().unwrap();
    let spec = PodSpec {
        name: Name::new("second").unwrap(),
        node_name: Some(world.node(node).unwrap().spec.name.clone()),
        ..PodSpec::clone(&pod.spec)
    };
    world.apply(&Command::CreatePod(spec)).unwrap();
    world.apply(&Command::Settle(examples::HORIZON)).unwrap();
    let (second, _) = world.pods().last().unwrap();

    let events = world
        .apply(&Command::RemoveAttachment(volume, node))
        .unwrap();
    let interrupted: Vec<_> = events
        .iter()
        .filter(|event| event.kind == EventKind::DetachedWhileWriting)
        .filter_map(|event| event.refs.pod)
        .collect();
    assert_eq!(interrupted, [first, second]);
}

/// Every blocker that is predicted to resolve does so within its range, and one that is predicted
/// never to resolve is still there a day later.
#[test]
fn blockers_resolve_as_predicted() {
    let (mut resolved, mut never) = (0, 0);
    for (workload, failure, fix) in all_cases() {
        for timing_case in TimingCase::ALL {
            let mut world = examples::world(workload, timing_case);
            let mut commands = Outage::new(workload, failure, fix).commands(&world);
            commands.push(Command::Advance(DEFAULT_FIX_DELAY));
            for command in commands {
                if let Command::Advance(duration) = command {
                    // Check once per second.
                    for _ in 0..duration.0 / 1000 {
                        world.apply(&Command::Advance(Millis::secs(1))).unwrap();
                        check_predictions(&world, &mut resolved, &mut never);
                    }
                } else {
                    world.apply(&command).unwrap();
                    check_predictions(&world, &mut resolved, &mut never);
                }
            }
        }
    }
    println!("{resolved} blockers resolved as predicted, {never} never resolved");
    assert!(resolved > 1000 && never > 100);
}

/// Checks the prediction for each pod's root cause, and counts it in `resolved` or `never`.
fn check_predictions(world: &World, resolved: &mut u32, never: &mut u32) {
    for (id, _) in world.pods() {
        let blockers = world.pod_blockers(id);
        let Some(last) = blockers.last() else {
            continue;
        };
        let root_cause = |world: &World| {
            world
                .pod_blockers(id)
                .last()
                .map(|blocker| (blocker.rule, blocker.refs.clone()))
        };
        let still_blocked = |until: Millis| {
            let mut later = world.clone();
            later.apply(&Command::Advance(until - world.now())).unwrap();
            root_cause(&later) == root_cause(world)
        };
        match last.resolution {
            Resolution::Never => {
                assert!(
                    still_blocked(world.now() + examples::HORIZON),
                    "{:?} resolved unexpectedly",
                    last.rule
                );
                *never += 1;
            }
            Resolution::Between(from, to) => {
                if from > world.now() + Millis(1) {
                    assert!(
                        still_blocked(from - Millis(1)),
                        "{:?} resolved too early",
                        last.rule
                    );
                }
                assert!(
                    !still_blocked(to.max(world.now()) + Millis(1)),
                    "{:?} did not resolve in time: {blockers:?}",
                    last.rule
                );
                *resolved += 1;
            }
            Resolution::WithNext => {
                panic!("the root cause depends on another blocker: {blockers:?}")
            }
        }
    }
}
