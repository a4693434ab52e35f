//! Compares the model with 420 scenarios recorded from etcd's raft library, and with 180 failures
//! injected into a real etcd cluster.
//!
//! Set `TSUNAGU_RAFT_VECTORS=/path/x.jsonl` to use another file of scenarios.
// An unreadable vector should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_model::quorum::{
    Command, Domains, EndpointStatus, Event, MemberId, Members, Placement, Settings, Timers, World,
    WritePause,
};
use tsunagu_model::time::{Millis, Timing};
use tsunagu_model::{Model, Timeline};
use tsunagu_tests::placements::{
    domains_named, failed_domains, member, member_numbers, mesh, numbers, placement_from_case,
};

const VECTORS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/vectors/etcd/");

fn read_rows(path: &str) -> Vec<Value> {
    let text = std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    lines
        .map(|line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{path}: {error}")))
        .collect()
}

fn built_in_rows(file: &str) -> Vec<Value> {
    read_rows(&format!("{VECTORS}{file}"))
}

fn scenarios() -> Vec<Value> {
    let override_path = std::env::var("TSUNAGU_RAFT_VECTORS").ok();
    let rows = override_path
        .as_deref()
        .map_or_else(|| built_in_rows("raft.jsonl"), read_rows);
    match override_path {
        None => assert_eq!(rows.len(), 420, "the built-in file is incomplete"),
        Some(path) => assert!(!rows.is_empty(), "{path} contains no scenarios"),
    }
    rows
}

fn parse_scenario(row: &Value) -> (Placement, Domains) {
    let voters = row["voters"].as_u64().unwrap() as usize;
    let placement = mesh(voters, numbers(&row["learners"]).len());
    let failed = failed_domains(&placement, row);
    (placement, failed)
}

/// Returns every subset of `items`.
fn subsets<T: Copy, S: FromIterator<T>>(items: impl Iterator<Item = T>) -> Vec<S> {
    let mut subsets = vec![Vec::new()];
    for item in items {
        for mut subset in subsets.clone() {
            subset.push(item);
            subsets.push(subset);
        }
    }
    subsets.into_iter().map(S::from_iter).collect()
}

#[track_caller]
fn assert_range_within(value: &Value, range: Timing, label: &str) {
    let bound = |key: &str| Millis(value[key].as_f64().unwrap() as u64);
    assert!(
        range.earliest <= bound("min") && bound("max") <= range.latest,
        "{label}: {value} outside {range:?}"
    );
}

fn seconds(value: &Value) -> Millis {
    Millis((value.as_f64().unwrap() * 1000.0) as u64)
}

#[track_caller]
fn assert_within(value: Millis, range: Timing, label: &str) {
    assert!(
        range.earliest <= value && value <= range.latest,
        "{label}: {value:?} outside {range:?}"
    );
}

#[test]
fn placement_analysis_matches_etcd_raft() {
    let timers = Timers::default();
    for row in scenarios() {
        let (id, expect) = (&row["id"], &row["expect"]);
        let (placement, failed) = parse_scenario(&row);
        let reachability = placement.reachability(failed);
        let possible = reachability.possible_leaders();
        assert_eq!(
            !possible.is_empty(),
            expect["commits"].as_bool().unwrap(),
            "{id}"
        );
        assert_eq!(
            member_numbers(possible),
            numbers(&expect["leaders_seen"]),
            "{id}"
        );
        assert_eq!(
            member_numbers(possible),
            numbers(&expect["rule_leaders"]),
            "{id}"
        );
        for (leader, endpoints) in expect["endpoints_served_by_leader"].as_object().unwrap() {
            let served = reachability
                .reachable_from(member(leader.parse().unwrap()))
                .intersection(placement.voters());
            assert_eq!(
                member_numbers(served),
                numbers(endpoints),
                "{id}: served by {leader}"
            );
        }
        if !expect["stepdown_ms"].is_null() {
            assert_range_within(
                &expect["stepdown_ms"],
                timers.step_down(),
                &format!("{id}: step-down"),
            );
        }
        for (initial_leader, outcome) in expect["by_start_leader"].as_object().unwrap() {
            let initial_leader = member(initial_leader.parse().unwrap());
            let pause = placement.write_pause(initial_leader, failed);
            let class = match pause {
                None => "never",
                Some(WritePause::LeaseBlocked) => "lease_blocked",
                Some(pause) => pause.as_str(),
            };
            assert_eq!(
                class,
                outcome["class"].as_str().unwrap(),
                "{id}: from {initial_leader:?}"
            );
            let final_leaders = numbers(&outcome["end_leaders"]);
            assert!(final_leaders.is_subset(&member_numbers(possible)), "{id}");
            if let Some(pause) = pause {
                assert_range_within(
                    &outcome["outage_ms"],
                    pause.duration(timers),
                    &format!("{id}: from {initial_leader:?}"),
                );
            }
        }
    }
}

/// The simulation, which tracks logs, agrees with the static analysis of the placement.
#[test]
fn simulation_matches_etcd_with_and_without_traffic() {
    for row in scenarios() {
        let id = &row["id"];
        let (placement, failed) = parse_scenario(&row);
        let (mut can_stall, mut can_commit) = (false, false);
        let mut electable = BTreeSet::new();
        for initial_leader in placement.voters().iter() {
            for continuous_writes in [false, true] {
                let settings = Settings {
                    continuous_writes,
                    ..Settings::default()
                };
                let mut world =
                    World::new(placement.clone(), settings, Some(initial_leader)).unwrap();
                if !failed.is_empty() {
                    world.apply(&Command::Fail(failed)).unwrap();
                }
                assert_eq!(world.violated_invariant(), None, "{id}");
                if continuous_writes {
                    let candidates = if world.leader() == Some(initial_leader) {
                        Members::singleton(initial_leader)
                    } else {
                        world.electable(&world.reachability())
                    };
                    electable.extend(member_numbers(candidates));
                    can_stall |= world.leader().is_none();
                    can_commit |= world.leader().is_some();
                } else {
                    let commits = row["expect"]["commits"].as_bool().unwrap();
                    assert_eq!(world.leader().is_some(), commits, "{id}");
                    assert_eq!(
                        commits.then(|| world.write_pause()),
                        placement.write_pause(initial_leader, failed),
                        "{id}"
                    );
                }
            }
        }

        let traffic = &row["with_client_traffic"];
        let runs = traffic["runs"].as_u64().unwrap();
        let commits = traffic["commits_runs"].as_u64().unwrap();
        assert!(
            commits == 0 || can_commit,
            "{id}: etcd committed under traffic"
        );

        // In scenario R564, an entry was in flight at the partition and reached only some members.
        let has_unequal_logs = traffic["unequal_logs_at_cut_runs"].as_u64().unwrap() > 0;
        let is_blocked_by_logs = || {
            has_unequal_logs
                && placement.voters().iter().any(|initial_leader| {
                    in_flight_entry_blocks_election(&placement, initial_leader, failed)
                })
        };
        assert!(
            commits == runs || can_stall || is_blocked_by_logs(),
            "{id}: etcd was stuck under traffic"
        );
        let final_leaders = numbers(&traffic["end_leaders"]);
        assert!(
            final_leaders.is_subset(&electable),
            "{id}: {final_leaders:?} led under traffic, not in {electable:?}"
        );
    }
}

/// Returns whether an entry that the leader replicated to some members, but not to a quorum, can
/// leave no member electable.
fn in_flight_entry_blocks_election(
    placement: &Placement,
    initial_leader: MemberId,
    failed: Domains,
) -> bool {
    let world = World::new(placement.clone(), Settings::default(), Some(initial_leader)).unwrap();
    let member_sets: Vec<Members> = subsets(placement.voters().iter());
    member_sets.into_iter().any(|recipients| {
        let mut world = world.clone();
        world
            .apply(&Command::Write {
                via: initial_leader,
                replicate_to: Some(recipients),
            })
            .unwrap();
        world.apply(&Command::Fail(failed)).unwrap();
        world.leader().is_none()
    })
}

/// The static analysis assumes that all members have the same log. In two scenarios, client traffic
/// breaks that assumption and the raft library gives a different result.
#[test]
fn unequal_logs_explain_both_disagreements() {
    let rows = built_in_rows("disagreements.jsonl");
    assert_eq!(rows.len(), 2);
    for row in rows {
        let (placement, failed) = parse_scenario(&row["situation"]);
        let initial_leader = member(row["bad_runs"][0]["start"].as_u64().unwrap() as usize);
        let settings = Settings {
            continuous_writes: true,
            ..Settings::default()
        };
        let mut world = World::new(placement.clone(), settings, Some(initial_leader)).unwrap();
        assert_eq!(
            member_numbers(placement.possible_leaders(failed)),
            numbers(&row["rule_leaders"])
        );
        match row["id"].as_str().unwrap() {
            // The old leader survives and keeps replicating to the members that it can reach.
            "R315" => {
                world.apply(&Command::Fail(failed)).unwrap();
                assert_eq!(world.leader(), None);
            }
            // The leader failed with an entry in flight that only some members have.
            "R564" => {
                assert!(in_flight_entry_blocks_election(
                    &placement,
                    initial_leader,
                    failed
                ));
                world.apply(&Command::Fail(failed)).unwrap();
                assert!(
                    world.leader().is_some(),
                    "without an entry in flight, a leader is elected"
                );
            }
            other => panic!("unexpected scenario: {other}"),
        }
    }
}

/// The leader, m4, replicates an entry only to m1 and fails, and the link between m1 and m3 is cut.
/// Only m2 can still reach a quorum, but m1 will not vote for it because m2 lacks the entry.
#[test]
fn outdated_log_can_block_an_election_with_four_voters() {
    let placement = mesh(4, 0);
    let mut timeline =
        Timeline::new(World::new(placement.clone(), Settings::default(), Some(member(4))).unwrap());
    timeline.apply(Command::Write {
        via: member(4),
        replicate_to: Some(Members::singleton(member(1))),
    });
    let domains = |names: &[&str]| {
        names
            .iter()
            .map(|name| placement.domain_named(name).unwrap())
            .collect()
    };
    let failed: Domains = domains(&["m4", "1-3"]);
    let step = timeline.apply(Command::Fail(failed));
    let events = step.outcome.as_ref().unwrap();
    let Some(Event::ElectionBlockedByLogs { candidates }) = events.last() else {
        panic!("the election was not blocked: {events:?}");
    };
    assert_eq!(member_numbers(*candidates), BTreeSet::from([2]));
    timeline.apply(Command::Repair(domains(&["1-3"])));
    assert_eq!(
        timeline.now().leader(),
        Some(member(1)),
        "only a member with the entry can lead"
    );
}

#[test]
fn outdated_log_never_blocks_an_election_with_three_voters() {
    let placement = mesh(3, 0);
    let member_sets: Vec<Members> = subsets(placement.voters().iter());
    let domain_sets: Vec<Domains> = subsets(placement.domain_ids().iter());
    for initial_leader in placement.voters().iter() {
        for &recipients in &member_sets {
            for &failed in &domain_sets {
                let mut world =
                    World::new(placement.clone(), Settings::default(), Some(initial_leader))
                        .unwrap();
                world
                    .apply(&Command::Write {
                        via: initial_leader,
                        replicate_to: Some(recipients),
                    })
                    .unwrap();
                if !failed.is_empty() {
                    world.apply(&Command::Fail(failed)).unwrap();
                    assert_eq!(
                        world.leader().is_some(),
                        !placement.possible_leaders(failed).is_empty()
                    );
                }
            }
        }
    }
}

/// Case X1 of `real.jsonl`: three sites, with the route between b and c passing through a.
fn hub_and_spoke_case() -> Value {
    let needs = serde_json::json!({"1": [["a"]], "2": [["b"]], "3": [["c"]]});
    let link = |a: u8, b: u8, via: &[&str]| serde_json::json!({"a": a, "b": b, "via": via});
    let links = [
        link(1, 2, &["l_ab"]),
        link(1, 3, &["l_ac"]),
        link(2, 3, &["l_ab", "a", "l_ac"]),
    ];
    serde_json::json!({"id": "X1", "needs": needs, "links": links, "learners": [], "fail": ["a"]})
}

fn cases() -> Vec<Value> {
    let text = std::fs::read_to_string(format!("{VECTORS}../quorum.json")).unwrap();
    let mut cases: Vec<Value> = serde_json::from_str(&text).unwrap();
    cases.push(hub_and_spoke_case());
    cases
}

#[test]
fn real_etcd_agrees_on_every_failure() {
    let rows = built_in_rows("real.jsonl");
    let cases = cases();
    let timers = Timers::default();
    assert_eq!(rows.len(), 180);
    for (index, row) in rows.iter().enumerate() {
        let label = format!("row {} ({})", index + 1, row["case"]);
        let definition = cases.iter().find(|case| case["id"] == row["case"]).unwrap();
        let placement = placement_from_case(definition);
        let failed = domains_named(&placement, &definition["fail"]);
        let initial_leader = member(row["start_leader"].as_u64().unwrap() as usize);
        let pre_vote = row["pre_vote"].as_bool().unwrap();
        let settings = Settings {
            pre_vote,
            ..Settings::default()
        };
        let mut world = World::new(placement.clone(), settings, Some(initial_leader)).unwrap();
        let possible = member_numbers(placement.possible_leaders(failed));
        world.apply(&Command::Fail(failed)).unwrap();
        let kept_leader = world.leader() == Some(initial_leader);
        // The election winner is random, so move the leader to the member that actually won.
        if let Some(winner) = row["new_leader"].as_u64() {
            assert!(!kept_leader && possible.contains(&winner), "{label}");
            assert_within(
                seconds(&row["new_leader_s"]),
                world.write_pause().duration(timers),
                &label,
            );
            world
                .apply(&Command::MoveLeader(member(winner as usize)))
                .unwrap();
        } else {
            assert!(kept_leader || world.leader().is_none(), "{label}");
        }
        if !row["stepdown_s"].is_null() {
            assert!(!kept_leader, "{label}");
            assert_within(seconds(&row["stepdown_s"]), timers.step_down(), &label);
        }

        let members_where = |predicate: fn(EndpointStatus) -> bool| {
            let voters = placement
                .voters()
                .iter()
                .filter(|&id| predicate(world.endpoint(id)));
            member_numbers(voters.collect())
        };
        assert_eq!(
            members_where(|endpoint| endpoint.writes),
            numbers(&row["put_ok"]),
            "{label}: writes"
        );
        assert_eq!(
            members_where(|endpoint| endpoint.linearizable),
            numbers(&row["linearizable_get_ok"]),
            "{label}: linearizable reads"
        );
        assert_eq!(
            members_where(|endpoint| endpoint.serializable),
            numbers(&row["serializable_get_ok"]),
            "{label}: serializable reads"
        );
        assert_eq!(
            members_where(|endpoint| endpoint.stale && endpoint.up),
            numbers(&row["serializable_stale"]),
            "{label}: stale"
        );

        let had_leader = world.leader().is_some();
        let events = world.apply(&Command::Repair(failed)).unwrap();
        let has_election = events
            .iter()
            .any(|event| matches!(event, Event::Elected { .. }));
        // The leader changes only if there was none or a rejoining member forces an election. A
        // member that was down has not raised its term, so it never forces one.
        let leader_changed = has_election || !had_leader;
        assert_eq!(
            leader_changed,
            row["leader_change_within_8s_of_heal"].as_bool().unwrap(),
            "{label}: after healing"
        );
        if leader_changed {
            let value = seconds(&row["first_new_leader_after_heal_s"]);
            assert_within(
                value,
                world.write_pause().duration(timers),
                &format!("{label}: after healing"),
            );
        }
    }
}

#[test]
fn real_etcd_recovers_as_the_model_predicts() {
    let rows = built_in_rows("heal.jsonl");
    let cases = cases();
    let timers = Timers::default();
    assert_eq!(rows.len(), 15);
    for row in rows {
        let definition = cases.iter().find(|case| case["id"] == row["case"]).unwrap();
        let placement = placement_from_case(definition);
        let failed = domains_named(&placement, &definition["fail"]);
        let settings = Settings {
            pre_vote: row["pre_vote"].as_bool().unwrap(),
            ..Settings::default()
        };
        let initial_leader = member(row["start_leader"].as_u64().unwrap() as usize);
        let mut world = World::new(placement, settings, Some(initial_leader)).unwrap();
        world.apply(&Command::Fail(failed)).unwrap();
        let events = world.apply(&Command::Repair(failed)).unwrap();
        let disrupted = events
            .iter()
            .any(|event| matches!(event, Event::LeaderDisrupted { .. }));
        assert_eq!(
            disrupted,
            !row["new_leader_after_heal_s"].is_null(),
            "{row}"
        );
        if disrupted {
            assert_within(
                seconds(&row["new_leader_after_heal_s"]),
                world.write_pause().duration(timers),
                &row.to_string(),
            );
        }
        assert!(
            world.endpoint(member(3)).writes,
            "the partitioned endpoint serves again"
        );
    }
}
