//! Compares the model with etcd's raft library in 420 scenarios and with real etcd in 180 faults.
//!
//! Set `TSUNAGU_RAFT_VECTORS=/path/x.jsonl` to use another file of scenarios.
// An unreadable vector should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_model::quorum::{
    Command, Domains, Event, MemberId, Members, Pause, Placement, Settings, Timers, World,
};
use tsunagu_model::time::{Millis, Timing};
use tsunagu_model::{Model, Timeline};
use tsunagu_tests::placements;
use tsunagu_tests::placements::{case, lost, member, mesh, named, numbers, set};

const VECTORS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/vectors/etcd/");

fn rows(path: &str) -> Vec<Value> {
    let text = std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    lines.map(|line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{path}: {error}"))).collect()
}

fn own(file: &str) -> Vec<Value> {
    rows(&format!("{VECTORS}{file}"))
}

fn situations() -> Vec<Value> {
    let given = std::env::var("TSUNAGU_RAFT_VECTORS").ok();
    let rows = given.as_deref().map_or_else(|| own("raft.jsonl"), rows);
    match given {
        None => assert_eq!(rows.len(), 420, "the built-in file is incomplete"),
        Some(path) => assert!(!rows.is_empty(), "{path} contains no scenarios"),
    }
    rows
}

fn placed(row: &Value) -> (Placement, Domains) {
    let voters = row["voters"].as_u64().unwrap() as usize;
    let placement = mesh(voters, &numbers(&row["learners"]), 0);
    let failed = lost(&placement, row);
    (placement, failed)
}

#[track_caller]
fn inside(value: &Value, range: Timing, what: &str) {
    let at = |key: &str| Millis((value[key].as_f64().unwrap()) as u64);
    assert!(range.earliest <= at("min") && at("max") <= range.latest, "{what}: {value} outside {range:?}");
}

fn seconds(value: &Value) -> Millis {
    Millis((value.as_f64().unwrap() * 1000.0) as u64)
}

#[track_caller]
fn within(value: Millis, range: Timing, what: &str) {
    assert!(range.earliest <= value && value <= range.latest, "{what}: {value:?} outside {range:?}");
}

#[test]
fn verdicts_leaders_endpoints_and_classes_agree_exactly_and_times_are_in_range() {
    let timers = Timers::default();
    for row in situations() {
        let (id, expect) = (&row["id"], &row["expect"]);
        let (placement, failed) = placed(&row);
        let reach = placement.reach(failed);
        let possible = reach.possible_leaders();
        assert_eq!(!possible.is_empty(), expect["commits"].as_bool().unwrap(), "{id}");
        assert_eq!(set(possible), numbers(&expect["leaders_seen"]), "{id}");
        assert_eq!(set(possible), numbers(&expect["rule_leaders"]), "{id}");
        for (leader, endpoints) in expect["endpoints_served_by_leader"].as_object().unwrap() {
            let served = reach.of(member(leader.parse().unwrap())).within(placement.voters());
            assert_eq!(set(served), numbers(endpoints), "{id}: served by {leader}");
        }
        if !expect["stepdown_ms"].is_null() {
            inside(&expect["stepdown_ms"], timers.step_down(), &format!("{id}: step-down"));
        }
        for (start, answer) in expect["by_start_leader"].as_object().unwrap() {
            let start = member(start.parse().unwrap());
            let pause = placement.pause(start, failed);
            let class = pause.map_or("never", |pause| match pause {
                Pause::LeaseBlocked => "lease_blocked",
                pause => pause.as_str(),
            });
            assert_eq!(class, answer["class"].as_str().unwrap(), "{id}: from {start:?}");
            let ends = numbers(&answer["end_leaders"]);
            assert!(ends.is_subset(&set(possible)), "{id}");
            if let Some(pause) = pause {
                inside(&answer["outage_ms"], pause.lasts(timers), &format!("{id}: from {start:?}"));
            }
        }
    }
}

/// The simulation, which tracks logs, agrees with the static analysis of the placement.
#[test]
fn the_world_is_led_as_etcd_is_with_traffic_and_without() {
    for row in situations() {
        let id = &row["id"];
        let (placement, failed) = placed(&row);
        let (mut stuck, mut led) = (false, false);
        let mut electable = BTreeSet::new();
        for start in placement.voters().iter() {
            for traffic in [false, true] {
                let settings = Settings { traffic, ..Settings::default() };
                let mut world = World::new(placement.clone(), settings, Some(start)).unwrap();
                if !failed.is_empty() {
                    world.apply(&Command::Fail(failed)).unwrap();
                }
                assert_eq!(world.broken(), None, "{id}");
                if traffic {
                    let reach = world.reach();
                    let newest = world.electable(&reach);
                    electable.extend(set(if world.leader() == Some(start) {
                        Members::one(start)
                    } else {
                        newest
                    }));
                    (stuck, led) = (stuck || world.leader().is_none(), led || world.leader().is_some());
                } else {
                    let commits = row["expect"]["commits"].as_bool().unwrap();
                    assert_eq!(world.leader().is_some(), commits, "{id}");
                    assert_eq!(
                        Some(world.pause()).filter(|_| commits),
                        placement.pause(start, failed),
                        "{id}"
                    );
                }
            }
        }
        let traffic = &row["with_client_traffic"];
        let (runs, commits) = (traffic["runs"].as_u64().unwrap(), traffic["commits_runs"].as_u64().unwrap());
        assert!(commits == 0 || led, "{id}: etcd committed under traffic");
        // R564 of the measurements: an entry was in flight at the partition, and only some members
        // have it.
        let unequal = traffic["unequal_logs_at_cut_runs"].as_u64().unwrap() > 0;
        let on_its_way =
            || unequal && placement.voters().iter().any(|start| entry_blocks(&placement, start, failed));
        assert!(commits == runs || stuck || on_its_way(), "{id}: etcd was stuck under traffic");
        let ends = numbers(&traffic["end_leaders"]);
        assert!(ends.is_subset(&electable), "{id}: {ends:?} led under traffic, not in {electable:?}");
    }
}

/// Returns whether an entry that the leader replicated to some members, but not to a quorum, can
/// leave no member electable.
fn entry_blocks(placement: &Placement, start: MemberId, failed: Domains) -> bool {
    let world = World::new(placement.clone(), Settings::default(), Some(start)).unwrap();
    (0..1_u64 << placement.voters().len()).any(|holders| {
        let mut world = world.clone();
        let some = placement.voters().iter().filter(|id| holders >> id.index() & 1 == 1).collect();
        world.apply(&Command::Write { via: start, reaches: Some(some) }).unwrap();
        world.apply(&Command::Fail(failed)).unwrap();
        world.leader().is_none()
    })
}

/// The two scenarios, both with client traffic, in which the library disagrees with the rule that
/// assumes equal logs.
#[test]
fn unequal_logs_explain_both_disagreements() {
    let rows = own("disagreements.jsonl");
    assert_eq!(rows.len(), 2);
    for row in rows {
        let (placement, failed) = placed(&row["situation"]);
        let start = member(row["bad_runs"][0]["start"].as_u64().unwrap() as usize);
        let settings = Settings { traffic: true, ..Settings::default() };
        let mut world = World::new(placement.clone(), settings, Some(start)).unwrap();
        assert_eq!(set(placement.possible_leaders(failed)), numbers(&row["rule_leaders"]));
        match row["id"].as_str().unwrap() {
            // The old leader survives and keeps replicating to the members that it can reach.
            "R315" => {
                world.apply(&Command::Fail(failed)).unwrap();
                assert_eq!(world.leader(), None);
            }
            // The leader failed with an entry in flight that only some members have.
            "R564" => {
                assert!(entry_blocks(&placement, start, failed));
                world.apply(&Command::Fail(failed)).unwrap();
                assert!(world.leader().is_some(), "without such an entry, a leader is elected");
            }
            other => panic!("a new disagreement: {other}"),
        }
    }
}

/// The leader of four members replicates an entry to one follower and fails, one link is cut, and
/// the hub lacks the entry. This cannot happen with three voting members.
#[test]
fn log_recency_bites_from_four_voters_on() {
    let placement = mesh(4, &BTreeSet::new(), 0);
    let mut timeline =
        Timeline::new(World::new(placement.clone(), Settings::default(), Some(member(4))).unwrap());
    timeline.apply(Command::Write { via: member(4), reaches: Some(Members::one(member(1))) });
    let named = |names: &[&str]| names.iter().map(|name| placement.domain_named(name).unwrap()).collect();
    let gone: Domains = named(&["m4", "1-3"]);
    let step = timeline.apply(Command::Fail(gone));
    let events = step.outcome.as_ref().unwrap();
    assert!(matches!(events.last(), Some(Event::LogsBlock { possible }) if set(*possible) == [2].into()));
    timeline.apply(Command::Repair(named(&["1-3"])));
    assert_eq!(timeline.now().leader(), Some(member(1)), "only a member with the entry can lead");

    let three = mesh(3, &BTreeSet::new(), 0);
    for start in three.voters().iter() {
        for holders in 0..8_u64 {
            for failed in 0..64_u64 {
                let some = |bits: u64| move |at: &u8| bits >> at & 1 == 1;
                let holders = (0..3).filter(some(holders)).map(|at| member(at as usize + 1)).collect();
                let failed: Domains =
                    (0..6).filter(some(failed)).map(|at| placements::domain(at as usize)).collect();
                let mut world = World::new(three.clone(), Settings::default(), Some(start)).unwrap();
                world.apply(&Command::Write { via: start, reaches: Some(holders) }).unwrap();
                if !failed.is_empty() {
                    world.apply(&Command::Fail(failed)).unwrap();
                    assert_eq!(world.leader().is_some(), !three.possible_leaders(failed).is_empty());
                }
            }
        }
    }
}

/// Case X1 of `real.jsonl`: three sites, with the route between b and c passing through a.
fn x1() -> Value {
    let needs = serde_json::json!({"1": [["a"]], "2": [["b"]], "3": [["c"]]});
    let link = |a: u8, b: u8, via: &[&str]| serde_json::json!({"a": a, "b": b, "via": via});
    let links = [link(1, 2, &["l_ab"]), link(1, 3, &["l_ac"]), link(2, 3, &["l_ab", "a", "l_ac"])];
    serde_json::json!({"id": "X1", "needs": needs, "links": links, "learners": [], "fail": ["a"]})
}

fn cases() -> Vec<Value> {
    let text = std::fs::read_to_string(format!("{VECTORS}../quorum.json")).unwrap();
    let mut cases: Vec<Value> = serde_json::from_str(&text).unwrap();
    cases.push(x1());
    cases
}

#[test]
fn real_etcd_agrees_in_every_fault() {
    let (rows, cases, timers) = (own("real.jsonl"), cases(), Timers::default());
    assert_eq!(rows.len(), 180);
    for (at, row) in rows.iter().enumerate() {
        let what = format!("row {} ({})", at + 1, row["case"]);
        let of = cases.iter().find(|case| case["id"] == row["case"]).unwrap();
        let placement = case(of);
        let failed = named(&placement, &of["fail"]);
        let start = member(row["start_leader"].as_u64().unwrap() as usize);
        let pre_vote = row["pre_vote"].as_bool().unwrap();
        let settings = Settings { pre_vote, ..Settings::default() };
        let mut world = World::new(placement.clone(), settings, Some(start)).unwrap();
        let possible = set(placement.possible_leaders(failed));
        world.apply(&Command::Fail(failed)).unwrap();
        let kept = world.leader() == Some(start);
        // The election winner is random, so move the leader to the member that actually won.
        if let Some(new) = row["new_leader"].as_u64() {
            assert!(!kept && possible.contains(&new), "{what}");
            within(seconds(&row["new_leader_s"]), world.pause().lasts(timers), &what);
            world.apply(&Command::MoveLeader(member(new as usize))).unwrap();
        } else {
            assert!(kept || world.leader().is_none(), "{what}");
        }
        if !row["stepdown_s"].is_null() {
            assert!(!kept, "{what}");
            within(seconds(&row["stepdown_s"]), timers.step_down(), &what);
        }
        let those = |answer: fn(tsunagu_model::quorum::Endpoint) -> bool| {
            let voters = placement.voters().iter().filter(|&id| answer(world.endpoint(id)));
            set(voters.collect())
        };
        assert_eq!(those(|seen| seen.writes), numbers(&row["put_ok"]), "{what}: writes");
        assert_eq!(those(|seen| seen.linearizable), numbers(&row["linearizable_get_ok"]), "{what}: reads");
        assert_eq!(those(|seen| seen.serializable), numbers(&row["serializable_get_ok"]), "{what}: local");
        assert_eq!(those(|seen| seen.stale && seen.up), numbers(&row["serializable_stale"]), "{what}: stale");
        let led = world.leader();
        let events = world.apply(&Command::Repair(failed)).unwrap();
        let changed = events.iter().any(|event| matches!(event, Event::Elected { .. })) && led.is_some()
            || led.is_none();
        // A member that was down did not campaign, so its return causes no disruption.
        assert_eq!(changed, row["leader_change_within_8s_of_heal"].as_bool().unwrap(), "{what}: after healing");
        if changed {
            let value = seconds(&row["first_new_leader_after_heal_s"]);
            within(value, world.pause().lasts(timers), &format!("{what}: after healing"));
        }
    }
}

#[test]
fn real_etcd_heals_as_the_model_says() {
    let (rows, cases, timers) = (own("heal.jsonl"), cases(), Timers::default());
    assert_eq!(rows.len(), 15);
    for row in rows {
        let of = cases.iter().find(|case| case["id"] == row["case"]).unwrap();
        let placement = case(of);
        let failed = named(&placement, &of["fail"]);
        let settings = Settings { pre_vote: row["pre_vote"].as_bool().unwrap(), ..Settings::default() };
        let start = member(row["start_leader"].as_u64().unwrap() as usize);
        let mut world = World::new(placement, settings, Some(start)).unwrap();
        world.apply(&Command::Fail(failed)).unwrap();
        let events = world.apply(&Command::Repair(failed)).unwrap();
        let disturbed = events.iter().any(|event| matches!(event, Event::Disturbed { .. }));
        assert_eq!(disturbed, !row["new_leader_after_heal_s"].is_null(), "{row}");
        if disturbed {
            within(seconds(&row["new_leader_after_heal_s"]), world.pause().lasts(timers), &row.to_string());
        }
        assert!(world.endpoint(member(3)).writes, "the partitioned endpoint serves again");
    }
}
