//! Tests the diagnosis of etcd clusters whose quorum is lost, at risk or unknown.

use Member::{Down, Follower, Leader, Leaderless};
use tsunagu_diagnose::{Cause, Resolution, diagnose_all};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::read;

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
    let diagnostics = diagnose_all(&read(&(errors + &rows)), Lang::En);
    let diagnostic = &diagnostics.items[0];
    let json = serde_json::to_string(diagnostic).unwrap();
    (diagnostic.cause, diagnostic.resolution, json)
}

#[test]
fn snapshot_restore_is_not_suggested_while_a_majority_responds() {
    let (cause, resolution, text) = diagnose(&[Leaderless, Leaderless, Down]);
    assert_eq!((cause, resolution), (Cause::QuorumLost, Resolution::Never));
    assert!(
        text.contains("2 of 3 members respond, but they have no leader"),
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
    assert!(text.contains("2 of 3 members are healthy"), "{text}");
    assert!(text.contains("no leader: https://m3:2379"), "{text}");
    assert!(!text.contains("Start the members"), "{text}");

    let (.., text) = diagnose(&[Leader, Follower, Follower, Follower, Leaderless]);
    assert!(text.contains("4 of 5 members are healthy"), "{text}");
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
    let diagnostics = diagnose_all(&read(input), Lang::En);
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
