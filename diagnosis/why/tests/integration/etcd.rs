//! Tests the diagnosis of etcd clusters whose quorum is lost, at risk or unknown.

use crate::support::{case, report};
use Member::{Down, Follower, Leader, Leaderless};
use tsunagu_parser::read;
use tsunagu_why::{Cause, Resolution};

#[derive(Clone, Copy, PartialEq)]
enum Member {
    Leader,
    Follower,
    Leaderless,
    Down,
}

/// Diagnoses the status of the members `m1`, `m2` and so on. Also returns the diagnostic as JSON.
fn diagnose(members: &[Member]) -> (Cause, Resolution, String) {
    let mut errors = String::new();
    let mut rows = String::new();
    for (&member, id) in members.iter().zip(1..) {
        let address = format!("https://m{id}:2379");
        if member == Down {
            errors += &format!(
                "Failed to get the status of endpoint {address} (context deadline exceeded)\n"
            );
            continue;
        }
        let is_leader = member == Leader;
        let error = if member == Leaderless {
            "etcdserver: no leader"
        } else {
            ""
        };
        rows += &format!("{address}, {id}, 3.5.21, 20 kB, {is_leader}, false, 2, 4, 4, {error}\n");
    }
    let diagnostics = report(&(errors + &rows));
    let diagnostic = &diagnostics.items[0];
    let json = serde_json::to_string(diagnostic).unwrap();
    (diagnostic.cause, diagnostic.resolution, json)
}

#[test]
fn snapshot_restore_is_not_suggested_while_a_majority_responds() {
    let (cause, resolution, text) = diagnose(&[Leaderless, Leaderless, Down]);
    assert_eq!(
        (cause, resolution),
        (Cause::QuorumLost, Resolution::NeedsAction)
    );
    assert!(
        text.contains("2 of 3 voting members respond, but they have no leader"),
        "{text}"
    );
    // Checking the peer port (2380) is suggested before starting the member that is down.
    assert!(text.find("2380").unwrap() < text.find("Start the members").unwrap());
    assert!(!text.contains("snapshot"), "{text}");

    let (.., text) = diagnose(&[Leaderless, Down, Down]);
    assert!(text.contains("snapshot"), "{text}");
}

#[test]
fn member_without_a_leader_is_listed_and_not_counted_as_healthy() {
    let (cause, _, text) = diagnose(&[Leader, Follower, Leaderless]);
    assert_eq!(cause, Cause::QuorumAtRisk);
    assert!(text.contains("2 of 3 voting members are healthy"), "{text}");
    assert!(text.contains("no leader: https://m3:2379"), "{text}");
    assert!(!text.contains("Start the members"), "{text}");

    let (.., text) = diagnose(&[Leader, Follower, Follower, Follower, Leaderless]);
    assert!(text.contains("4 of 5 voting members are healthy"), "{text}");
    assert!(text.contains("no leader: https://m5:2379"), "{text}");
}

#[test]
fn diagnosis_is_inconclusive_if_a_leader_has_only_a_minority() {
    let (_, resolution, _) = diagnose(&[Leader, Leaderless, Leaderless]);
    assert_eq!(resolution, Resolution::Unknown);
}

#[test]
fn a_leader_without_a_reachable_majority_is_not_reported_as_available() {
    let (_, resolution, text) = diagnose(&[Leader, Down, Down]);
    assert_eq!(resolution, Resolution::Unknown);
    assert!(text.contains("may have lost quorum"), "{text}");
    assert!(!text.contains("snapshot"), "{text}");
}

#[test]
fn repeated_status_output_names_each_leader_once() {
    let status = "\
$ etcdctl endpoint status
https://m1:2379, 1, 3.5.21, 20 kB, true, false, 2, 4, 4,
https://m2:2379, 2, 3.5.21, 20 kB, true, false, 2, 4, 4,
";
    let etcd = read(&status.repeat(2)).etcd;
    assert_eq!(etcd.symptoms.len(), 1);
    assert_eq!(
        etcd.competing_leaders,
        ["https://m1:2379", "https://m2:2379"]
    );
}

#[test]
fn members_that_were_not_queried_are_not_reported_as_down() {
    let input = "\
$ etcdctl member list
8211f1d0f64f3269, started, etcd-a, https://10.0.0.1:2380, https://10.0.0.1:2379, false
91bc3c398fb3c146, started, etcd-b, https://10.0.0.2:2380, https://10.0.0.2:2379, false
fd422379fda50e48, started, etcd-c, https://10.0.0.3:2380, https://10.0.0.3:2379, false
$ etcdctl endpoint health
https://10.0.0.1:2379 is healthy: successfully committed proposal: took = 2.1ms
";
    let diagnostics = report(input);
    let diagnostic = &diagnostics.items[0];
    assert_eq!(diagnostic.resolution, Resolution::Unknown);
    assert!(diagnostic.fixes.is_empty(), "{diagnostic:#?}");
    assert!(diagnostics.next_steps[0].command.contains("--cluster"));
}

#[test]
fn two_healthy_members_are_at_risk_but_need_no_restart() {
    let (cause, _, text) = diagnose(&[Leader, Follower]);
    assert_eq!(cause, Cause::QuorumAtRisk);
    assert!(!text.contains("Start the members"), "{text}");
}

#[test]
fn unreachable_members_are_joined_with_or() {
    let (.., text) = diagnose(&[Leaderless, Down, Down]);
    let expected = "cannot reach https://m2:2379 or https://m3:2379.";
    assert!(text.contains(expected), "{text}");
}

/// Returns the diagnostics and the next steps for an input as JSON.
fn to_json(input: &str) -> String {
    serde_json::to_string(&report(input)).expect("serializable")
}

#[test]
fn commands_that_need_quorum_are_not_suggested_if_it_may_be_lost() {
    for input in [
        case("field/G21").text(),
        case("synthetic/etcd-endless-elections-log").text(),
        case("synthetic/etcd-single-request-timeout").text(),
        "https://m1:2379, 1, 3.5.21, 20 kB, false, false, 2, 4, 4, etcdserver: no leader\n".into(),
    ] {
        let text = to_json(&input);
        assert!(text.contains("etcdctl endpoint status -w table"), "{text}");
        for command in ["endpoint health", "member list", "--cluster "] {
            assert!(!text.contains(command), "{text}");
        }
    }
}

#[test]
fn elections_that_fail_for_minutes_at_one_term_are_a_lost_quorum() {
    let log = case("synthetic/etcd-endless-elections-log").text();
    let text = to_json(&log);
    assert!(text.contains("no leader for 30 minutes"), "{text}");
    assert!(text.contains("10.9.0.12:2380 or 10.9.0.13:2380"), "{text}");

    let with_error = format!("{log}\netcdserver: no leader\n");
    let diagnostic = &report(&with_error).items[0];
    assert_eq!(diagnostic.resolution, Resolution::NeedsAction);
    assert_eq!(diagnostic.rule.as_deref(), Some("etcd-no-leader"));
    assert_eq!(diagnostic.fixes.len(), 1);

    // A short series may be a restart, and a new term may have had a leader. Elections alone may
    // be separate brief outages, and a log may be sorted with the newest line first.
    for log in [
        log.replace("prober detected unhealthy status", "slow"),
        format!("raft.node: 8e9e elected leader 1111 at term 10\n{log}"),
        format!("{log}\nraft.node: 8e9e changed leader from 1111 to 2222 at term 10\n"),
        log.replace("T10:40:03", "T10:10:09"),
        log.replacen("at term 9", "at term 8", 3),
    ] {
        let diagnostic = &report(&log).items[0];
        assert_eq!(diagnostic.resolution, Resolution::Unknown);
    }
}

#[test]
fn cluster_ids_in_the_input_are_shown_and_not_requested_again() {
    let text = to_json(&case("synthetic/etcd-cluster-ids-differ-json").text());
    let expected = "cluster ID 10751774773104238040: https://10.9.0.13:2379 (revision 2366).";
    assert!(text.contains(expected), "{text}");
    assert!(!text.contains("endpoint status"), "{text}");
}
