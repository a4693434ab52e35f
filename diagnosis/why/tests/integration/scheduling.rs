//! Tests the explanations and fixes for pods that cannot be scheduled.

use crate::support::{assert_starts_with, case, diagnose, report};

/// Asserts that the diagnosis of `input` contains `expected` and does not contain `unexpected`.
#[track_caller]
fn assert_says(input: &str, expected: &str, unexpected: &str) {
    let output = serde_json::to_string_pretty(&report(input)).unwrap();
    assert!(
        output.contains(expected) && !output.contains(unexpected),
        "{output}"
    );
}

#[test]
fn a_new_node_is_not_suggested_if_the_node_selector_rules_it_out() {
    let pinned = case("recorded/too-many-volumes-on-node").text();
    assert_says(&pinned, "Make room on node-b", "Add a node");
    assert_says(
        &pinned.replace("node(s) exceed max volume count", "Insufficient cpu"),
        "node-b, which the pod's nodeSelector requires",
        "Add a node",
    );
    assert_says(
        &case("recorded/zone-conflict").text(),
        "Remove topology.kubernetes.io/zone=zone-1 from the pod's nodeSelector",
        "Add a node",
    );
}

#[test]
fn a_full_node_is_not_blamed_on_the_node_selector() {
    let input = case("regressions/terminating-pod-frees-capacity").text();
    assert_says(
        &input,
        "n1, which has no room for the pod (Insufficient cpu)",
        "where the pod cannot run",
    );
    assert_says(
        &input,
        "lower the pod's resource requests",
        "nodeSelector and affinity",
    );
}

#[test]
fn a_nomination_is_a_scale_up_only_if_it_names_no_node() {
    let node = "ip-10-8-14-72.eu-west-1.compute.internal";
    let input = case("regressions/scale-up-with-zone-conflict").text();
    let nominating = |target: &str| input.replace(&format!("on {node}"), target);
    for target in [
        "on n1",
        "on node: n1",
        "on: nodeclaim/default-x7k2p, node/n1",
    ] {
        assert_says(
            &nominating(target),
            "Karpenter has nominated n1.",
            "scale-up",
        );
    }
    assert_says(
        &nominating("on: nodeclaim/default-x7k2p"),
        "scale-up was triggered",
        "has nominated",
    );
}

#[test]
fn a_pod_cannot_be_moved_off_the_only_node() {
    let input = case("synthetic/attach-limit-on-only-node").text();
    assert_says(
        &input,
        "because every eligible node has reached",
        "is waiting for a node",
    );
    assert_says(
        &input,
        "A node group is at its maximum size",
        "move that pod",
    );
}

#[test]
fn scheduling_diagnoses_claim_only_what_the_input_shows() {
    for (name, expected, unexpected) in [
        (
            "regressions/failed-scheduling-after-scale-up",
            "provided that the pod can run on it",
            "becomes Ready.",
        ),
        (
            "regressions/node-uncordoned-after-event",
            "No node in the input is cordoned",
            "Uncordon",
        ),
        (
            "regressions/kubelet-pvc-not-bound",
            "suggests that it bypassed the scheduler",
            "does not assign a pod",
        ),
        (
            "recorded/scheduling-gate",
            "that added the gate removes it",
            "will not recover without action",
        ),
        (
            "field/H21",
            "because no available PV matches",
            "is waiting for an available PV",
        ),
        (
            "field/E06",
            "Pod app is Pending, possibly because",
            "cannot be scheduled",
        ),
    ] {
        assert_says(&case(name).text(), expected, unexpected);
    }
}

#[test]
fn the_first_fix_for_a_zone_starts_with_what_would_make_a_new_node_useless() {
    let first_fix = |input: &str| diagnose(input).fixes.remove(0).description;
    let excluded = case("field/zone-excluded-by-pod").text();
    assert_starts_with(&first_fix(&excluded), "Change the pod's nodeSelector");

    let pod_with = |claims: &[&str]| {
        let volumes = claims.iter().map(|name| {
            format!("  {name}:\n    Type: PersistentVolumeClaim\n    ClaimName: {name}\n")
        });
        format!(
            "Name: db-0\nNamespace: shop\nNode: <none>\nStatus: Pending\nVolumes:\n{}Events:\n  \
             Warning  FailedScheduling  4m  default-scheduler  0/3 nodes are available: \
             3 node(s) had volume node affinity conflict.\n",
            String::from_iter(volumes)
        )
    };
    assert_starts_with(&first_fix(&pod_with(&["data"])), "If the storage is zonal");
    assert_starts_with(
        &first_fix(&pod_with(&["data", "logs"])),
        "If the pod's PVs are in different",
    );
}
