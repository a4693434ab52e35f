//! Tests the diagnosis of a drain that a PodDisruptionBudget blocks.

use crate::support::{
    assert_contains, diagnose_object, diagnose_one, instructions, recorded_dump, report,
};
use tsunagu_why::{Cause, Resolution};

const OUTPUT: &str = include_str!("../fixtures/drain.log");

fn is_blocked(input: &str) -> bool {
    let mut diagnoses = report(input).items.into_iter();
    diagnoses.any(|item| item.cause == Cause::DrainBlocked)
}

#[test]
fn a_budget_is_relaxed_only_after_checking_that_the_pod_can_move() {
    let dump = recorded_dump("drain-blocked");
    for diagnosis in [
        diagnose_one(OUTPUT),
        diagnose_one(&dump),
        diagnose_object(&dump, "node/node-a"),
    ] {
        assert_eq!(diagnosis.cause, Cause::DrainBlocked);
        assert_contains(&diagnosis.headline, "Pod keycloak-0");
        let [.., check, patch] = &diagnosis.fixes[0].steps[..] else {
            panic!("{diagnosis:#?}");
        };
        assert_contains(
            check.instruction.as_ref().unwrap(),
            "tsunagu what-if drain node-a ",
        );
        assert_contains(patch.command.as_ref().unwrap(), " -n idp ");
    }
}

#[test]
fn a_budget_is_not_relaxed_for_a_pod_that_cannot_move_or_has_an_unready_peer() {
    let dump = recorded_dump("drain-blocked");
    for (from, to, resolution, advice) in [
        (
            "            - zone-1",
            "            - zone-3",
            Resolution::NeedsAction,
            "Keep the budget",
        ),
        (
            "expectedPods: 1",
            "expectedPods: 2",
            Resolution::Unknown,
            "not Ready",
        ),
    ] {
        let diagnosis = diagnose_one(&dump.replace(from, to));
        assert_eq!(diagnosis.resolution, resolution);
        assert_contains(&instructions(&diagnosis.fixes[0]), advice);
        assert!(diagnosis.fixes.iter().all(|fix| fix.commands.is_empty()));
    }
}

#[test]
fn an_eviction_that_is_allowed_or_has_finished_is_not_reported() {
    let dump = recorded_dump("drain-blocked");
    let allowed = dump.replace("desiredHealthy: 1", "desiredHealthy: 0");
    assert!(!is_blocked(&allowed));
    assert!(!is_blocked(&format!(
        "{OUTPUT}\n$ kubectl get -o yaml\n{allowed}"
    )));
    assert!(!is_blocked(
        &dump.replace("nodeName: node-a", "nodeName: node-b")
    ));
    assert!(!is_blocked(&format!("{OUTPUT}pod/keycloak-0 evicted\n")));
    assert!(is_blocked(&format!("{OUTPUT}pod/other evicted\n")));
    let budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata:\n  name: keycloak";
    assert!(is_blocked(&format!("{OUTPUT}\n$ cat pdb.yaml\n{budget}\n")));
}

#[test]
fn two_budgets_block_a_drain_whatever_they_allow() {
    let dump = recorded_dump("drain-blocked");
    let budget =
        &dump[dump.find("- apiVersion: policy/v1").unwrap()..dump.rfind("kind: List").unwrap()];
    let both = dump.replace(
        budget,
        &(budget.replace("name: keycloak", "name: other") + budget),
    );
    for input in [
        both.replace("desiredHealthy: 1", "desiredHealthy: 0"),
        both.replace(
            " generation: 1\n    name: other",
            " generation: 2\n    name: other",
        ),
        both,
    ] {
        let diagnosis = diagnose_one(&input);
        assert_contains(&diagnosis.headline, "more than one PodDisruptionBudget");
        assert_eq!(diagnosis.resolution, Resolution::NeedsAction);
        assert!(diagnosis.fixes[0].commands.is_empty());
        let pending = input
            .replace("phase: Running", "phase: Pending")
            .replace("running:", "waiting:\n          reason: ImagePullBackOff");
        assert!(!is_blocked(&pending));
    }
}

#[test]
fn the_budget_of_a_storage_system_is_never_relaxed() {
    for input in [
        recorded_dump("drain-blocked").replace("idp", "longhorn-system"),
        OUTPUT.replace("idp", "openebs"),
        OUTPUT
            .replace("idp", "longhorn-system")
            .replace("keycloak", "instance-manager"),
    ] {
        let fixes = diagnose_one(&input).fixes;
        assert!(!format!("{fixes:?}").contains("patch pdb"), "{fixes:#?}");
    }
}
