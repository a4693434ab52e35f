//! Checks the quorum model against the 15 member placements in `vectors/quorum.json`.
//!
//! Set `TSUNAGU_QUORUM_CASES=/path/x.json` to use another file in the same format.
// An unreadable case should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_model::quorum::{Command, Domains, Settings, World, quorum};
use tsunagu_model::{Model, Timeline};
use tsunagu_tests::placements::{
    domains_named, member, member_number, member_numbers, numbers, placement_from_case,
};

const BUILT_IN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/vectors/quorum.json");
/// The size of the largest cut set that the cases list. A cut set is a set of failure domains whose
/// joint failure causes a loss of quorum.
const MAX_CUT_SIZE: usize = 2;

fn cases() -> Vec<Value> {
    let override_path = std::env::var("TSUNAGU_QUORUM_CASES").ok();
    let path = override_path.as_deref().unwrap_or(BUILT_IN);
    let text = std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let cases: Vec<Value> =
        serde_json::from_str(&text).unwrap_or_else(|error| panic!("{path}: {error}"));
    match override_path {
        None => assert_eq!(cases.len(), 15, "the built-in file is incomplete"),
        Some(path) => assert!(!cases.is_empty(), "{path} contains no cases"),
    }
    cases
}

#[test]
fn static_analysis_matches_each_case() {
    for row in &cases() {
        let (id, expect) = (&row["id"], &row["expect"]);
        let placement = placement_from_case(row);
        let failed = domains_named(&placement, &row["fail"]);
        let reachability = placement.reachability(failed);
        let possible_leaders = reachability.possible_leaders();
        assert_eq!(
            placement.voters().len() as u64,
            row["voters"].as_u64().unwrap(),
            "{id}"
        );
        assert_eq!(
            quorum(placement.voters().len()) as u64,
            row["quorum"].as_u64().unwrap(),
            "{id}"
        );
        let up = reachability.up.intersection(placement.voters()).len() as u64;
        assert_eq!(up, expect["voters_up"].as_u64().unwrap(), "{id}: voters up");
        assert_eq!(
            member_numbers(possible_leaders),
            numbers(&expect["possible_leaders"]),
            "{id}: leaders"
        );
        assert_eq!(
            !possible_leaders.is_empty(),
            expect["writes_commit"].as_bool().unwrap(),
            "{id}: writes"
        );

        let served = expect["endpoints_served_by_leader"].as_object().unwrap();
        assert_eq!(served.len(), possible_leaders.len(), "{id}");
        for (leader, endpoints) in served {
            let leader = member(leader.parse().unwrap());
            let voters = reachability
                .reachable_from(leader)
                .intersection(placement.voters());
            assert_eq!(member_numbers(voters), numbers(endpoints), "{id}: served");
        }

        let expected_cuts: BTreeSet<Domains> = expect["min_cut_sets"]
            .as_array()
            .unwrap()
            .iter()
            .map(|cut| domains_named(&placement, cut))
            .collect();
        let actual = placement.minimal_cuts(Domains::EMPTY, MAX_CUT_SIZE);
        assert!(
            actual.is_sorted_by_key(|cut| cut.len()),
            "{id}: single points of failure come first"
        );
        assert_eq!(
            actual.into_iter().collect::<BTreeSet<_>>(),
            expected_cuts,
            "{id}: cuts"
        );
    }
}

/// The simulation agrees with the static analysis of the placement, whichever member leads when the
/// domains fail.
#[test]
fn simulation_matches_each_case_and_recovers_after_repair() {
    for row in cases() {
        let (id, expect) = (&row["id"], &row["expect"]);
        let placement = placement_from_case(&row);
        let failed = domains_named(&placement, &row["fail"]);
        let possible_leaders = numbers(&expect["possible_leaders"]);
        for initial_leader in placement.possible_leaders(Domains::EMPTY).iter() {
            let world =
                World::new(placement.clone(), Settings::default(), Some(initial_leader)).unwrap();
            let mut timeline = Timeline::new(world);
            timeline.apply(Command::Fail(failed));
            let world = timeline.now();
            assert_eq!(world.violated_invariant(), None, "{id}");
            let leader = world.leader().map(member_number);
            let old_leader = member_number(initial_leader);
            let expected = if possible_leaders.contains(&old_leader) {
                Some(old_leader)
            } else {
                possible_leaders.first().copied()
            };
            assert_eq!(
                leader, expected,
                "{id}: the leader stays if it can, otherwise the first eligible member leads"
            );
            for member_id in placement.current_members().iter() {
                let endpoint = world.endpoint(member_id);
                let number = member_number(member_id);
                let served = leader.is_some_and(|leader| {
                    numbers(&expect["endpoints_served_by_leader"][leader.to_string()])
                        .contains(&number)
                });
                assert_eq!(
                    (endpoint.writes, endpoint.linearizable),
                    (served, served),
                    "{id}: endpoint {number}"
                );
                assert_eq!(
                    endpoint.serializable,
                    world.reachability().up.contains(member_id),
                    "{id}: endpoint {number}"
                );
                let write = Command::Write {
                    via: member_id,
                    replicate_to: None,
                };
                assert_eq!(world.decide(&write).is_ok(), served, "{id}");
            }

            timeline.apply(Command::Repair(failed));
            assert!(
                timeline.now().leader().is_some(),
                "{id}: has a leader after the repair"
            );
            assert!(
                placement
                    .voters()
                    .iter()
                    .all(|member_id| timeline.now().endpoint(member_id).writes),
                "{id}"
            );
        }
    }
}
