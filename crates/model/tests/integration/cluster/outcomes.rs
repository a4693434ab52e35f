//! The outcome of a node failure for each workload, failure and fix, as computed by the model.
//!
//! No row matches the commonly quoted "5 + 6 = 11 minutes".

use tsunagu_model::Model;
use tsunagu_model::cluster::small::{self, ACTS_AFTER, Failure, Outage, Outcome, Remedy, Workload};
use tsunagu_model::cluster::{ClaimSpec, Command, Ends, Forecast, PodSpec, Rule, When, World};
use tsunagu_model::place::Name;
use tsunagu_model::time::{Millis, Pace};
use tsunagu_model::volume::Reclaim;
use tsunagu_tests::fix_search;

/// Columns: workload; failure; fix (applied ten minutes after the failure); earliest and latest
/// seconds from the failure until a pod is Ready; concurrent writers; damage.
const TABLE: &str = "\
Deployment   power    wait            never           0 none
Deployment   power    force delete    963.1..1000.1   1 none
Deployment   power    out-of-service  603.0..660.0    1 none
Deployment   power    delete Node     1003.1..1080.1  1 none
Deployment   power    repair          613.1..770.0    1 none
Deployment   network  wait            never           1 none
Deployment   network  force delete    963.1..1000.1   2 two-writers
Deployment   network  out-of-service  603.0..660.0    2 two-writers
Deployment   network  delete Node     1003.1..1080.1  2 two-writers
Deployment   network  repair          604.1..700.0    1 none
StatefulSet  power    wait            never           0 none
StatefulSet  power    force delete    963.1..1000.1   1 none
StatefulSet  power    out-of-service  603.0..660.0    1 none
StatefulSet  power    delete Node     1003.1..1080.1  1 none
StatefulSet  power    repair          611.0..730.0    1 none
StatefulSet  network  wait            never           1 none
StatefulSet  network  force delete    963.1..1000.1   2 two-writers
StatefulSet  network  out-of-service  603.0..660.0    2 two-writers
StatefulSet  network  delete Node     1003.1..1080.1  2 two-writers
StatefulSet  network  repair          602.0..660.0    1 none
Pod          power    wait            never           0 none
Pod          power    force delete    never           0 none
Pod          power    out-of-service  never           0 none
Pod          power    delete Node     never           0 none
Pod          power    repair          never           0 none
Pod          network  wait            never           1 none
Pod          network  force delete    never           1 cut
Pod          network  out-of-service  never           1 cut
Pod          network  delete Node     never           1 cut
Pod          network  repair          never           1 none
";

fn all() -> impl Iterator<Item = (Workload, Failure, Remedy)> {
    let failures = |workload| Failure::ALL.into_iter().map(move |failure| (workload, failure));
    let ways = |(workload, failure)| Remedy::ALL.into_iter().map(move |way| (workload, failure, way));
    Workload::ALL.into_iter().flat_map(failures).flat_map(ways)
}

#[test]
fn the_table_of_outcomes() {
    let mut table = String::new();
    for (workload, failure, way) in all() {
        let Outcome { back, writers, damage, .. } = Outage::new(workload, failure, way).outcome();
        let tenths = |time: Millis| format!("{}.{}", time.0 / 1000, time.0 % 1000 / 100);
        let back = back.map_or("never".into(), |(from, to)| format!("{}..{}", tenths(from), tenths(to)));
        let damage = damage.map_or("none", |damage| damage.as_str());
        let [workload, failure, way] = [workload.as_str(), failure.as_str(), way.as_str()];
        table += &format!("{workload:<12} {failure:<8} {way:<15} {back:<15} {writers} {damage}\n");
    }
    assert_eq!(table, TABLE, "actual table:\n{table}");
}

/// Ten minutes after the failure, the forecast finds exactly the four fixes, with the times and
/// damage from the table.
#[test]
fn what_would_end_it_is_found_by_trying() {
    for (workload, failure) in
        [(Workload::StatefulSet, Failure::Power), (Workload::Deployment, Failure::Network)]
    {
        let mut world = small::world(workload, Pace::Usual);
        for command in Outage::new(workload, failure, Remedy::Wait).commands(&world) {
            world.apply(&command).unwrap();
        }
        let (waiting, _) = world.pods().last().unwrap();
        let forecast = Forecast::from(&world);
        assert_eq!(forecast.ready(waiting), When::Never);
        let found = fix_search::ways_out(&forecast, waiting);
        for way in [Remedy::ForceDelete, Remedy::Taint, Remedy::DeleteNode, Remedy::Repair] {
            let outage = Outage::new(workload, failure, way);
            let command = outage.commands(&small::world(workload, Pace::Usual)).pop().unwrap();
            let one = found.iter().find(|one| one.commands.contains(&command)).unwrap();
            let outcome = outage.outcome();
            let (from, to) = outcome.back.unwrap();
            let When::Within(first, last) = one.ready else { panic!("{one:?}") };
            let (first, last) = (ACTS_AFTER + first, ACTS_AFTER + last);
            // The forecast also covers the pod moving to the other node, which adds a status
            // report, a detach and an attach.
            let to = if way == Remedy::Repair { to + Millis::secs(40) } else { to };
            assert!(from <= first && last <= to, "{way:?}: {one:?} is not within {from:?} to {to:?}");
            assert_eq!(one.damage, outcome.damage, "{way:?}");
        }
        assert_eq!(found.len(), 4, "{found:?}");
    }
}

/// A pod waits for a PVC that names a retained PV, whose `claimRef` still points to the old PVC.
#[test]
fn a_retained_volume_is_given_back_by_hand() {
    let name = |text| Name::new(text).unwrap();
    let mut world = small::world(Workload::Pod, Pace::Usual);
    let (volume, _) = world.volumes().last().unwrap();
    let (old, claim) = world.claims().last().unwrap();
    let spec =
        ClaimSpec { volume: Some(world.volume(volume).unwrap().spec.name.clone()), ..claim.spec.clone() };
    let (pod, _) = world.pods().last().unwrap();
    for command in [
        Command::SetReclaim(volume, Reclaim::Retain),
        Command::DeletePod(pod),
        Command::DeleteClaim(old),
        Command::Settle(small::HORIZON),
        Command::CreateClaim(spec.clone()),
        Command::CreatePod(PodSpec::new(name("next"), vec![spec.name])),
    ] {
        world.apply(&command).unwrap();
    }
    let (next, _) = world.pods().last().unwrap();
    let ways = fix_search::ways_out(&Forecast::from(&world), next);
    assert_eq!(
        ways.iter().map(|way| &way.commands[..]).collect::<Vec<_>>(),
        [[Command::ClearClaimRef(volume, false)]]
    );
}

/// Every blocker that is predicted to resolve does so within its range, and one that is predicted
/// never to resolve is still there a day later.
#[test]
fn what_is_told_of_a_wait_comes_true() {
    let (mut ended, mut never) = (0, 0);
    for (workload, failure, way) in all() {
        for pace in Pace::ALL {
            let mut world = small::world(workload, pace);
            let commands = Outage::new(workload, failure, way).commands(&world);
            for command in commands.into_iter().chain([Command::Advance(ACTS_AFTER)]) {
                if let Command::Advance(length) = command {
                    // Check once per second.
                    for _ in 0..length.0 / 1000 {
                        world.apply(&Command::Advance(Millis::secs(1))).unwrap();
                        check(&world, &mut ended, &mut never);
                    }
                } else {
                    world.apply(&command).unwrap();
                    check(&world, &mut ended, &mut never);
                }
            }
        }
    }
    println!("{ended} blockers resolved as predicted, {never} never resolved");
    assert!(ended > 1000 && never > 100);
}

fn check(world: &World, ended: &mut u32, never: &mut u32) {
    for (id, _) in world.pods() {
        let why = world.why(id);
        let Some(last) = why.last() else { continue };
        let rule = |world: &World| world.why(id).last().map(|link| (link.rule, link.about.clone()));
        let still = |until: Millis| {
            let mut later = world.clone();
            later.apply(&Command::Advance(until - world.now())).unwrap();
            rule(&later) == rule(world)
        };
        match last.ends {
            Ends::Never => {
                assert!(still(world.now() + small::HORIZON), "{:?} resolved unexpectedly", last.rule);
                *never += 1;
            }
            Ends::Between(from, to) => {
                if from > world.now() + Millis(1) && last.rule != Rule::Tolerated {
                    assert!(still(from - Millis(1)), "{:?} resolved too early", last.rule);
                }
                assert!(
                    !still(to.max(world.now()) + Millis(1)),
                    "{:?} did not resolve in time: {why:?}",
                    last.rule
                );
                *ended += 1;
            }
            Ends::WithNext => panic!("the last blocker depends on a next one: {why:?}"),
        }
    }
}
