//! Tests the explanations and fixes for PVCs and PVs.

use crate::support::{assert_contains, assert_starts_with, warnings};
use crate::support::{diagnose_case, diagnose_object, first_diagnostic};
use tsunagu_why::{Cause, Resolution};

#[test]
fn the_namespace_is_named_only_if_the_name_is_ambiguous() {
    let item = first_diagnostic("synthetic/same-pvc-name-lost-in-other-namespace");
    assert_contains(&item.headline, "(namespace trial)");

    let item = first_diagnostic("regressions/pod-creation-rejected-in-one-namespace");
    assert_contains(&item.headline, "Pod web-0. (namespace a)");

    assert_contains(
        &first_diagnostic("recorded/pvc-lost").headline,
        "PVC data has lost",
    );
}

#[test]
fn a_pvc_without_a_storage_class_needs_one_to_get_a_new_volume() {
    let fix = &first_diagnostic("synthetic/released-pv-with-old-pvc-uid").fixes[1];
    assert_contains(&fix.description, "storageClassName set to a StorageClass");
    assert_contains(&warnings(fix).concat(), "without the data on PV album-disk");
}

#[test]
fn a_pending_pvc_without_a_pod_may_be_waiting_for_its_first_consumer() {
    let item = first_diagnostic("synthetic/pending-pvc-table-only");
    assert_contains(&item.reasons[1].message, "Pending is normal until a pod");
}

#[test]
fn a_resolved_volume_warning_raises_no_doubt_about_the_pvc() {
    let items = diagnose_case("synthetic/multi-attach-resolved-in-later-table").items;
    let resolutions: Vec<_> = items.iter().map(|item| item.resolution).collect();
    assert_eq!(resolutions, [Resolution::Healthy], "{items:#?}");
}

#[test]
fn the_assumed_storage_class_is_not_presented_as_a_fact() {
    let item = first_diagnostic("field/S11");
    assert!(item.headline.ends_with("might not support."), "{item:#?}");
    assert_contains(&item.outlook, "assumes: The default StorageClass");
    assert_contains(
        &warnings(&item.fixes[0]).concat(),
        "reports rolling-update-deadlock",
    );
}

#[test]
fn a_fix_with_delayed_binding_and_no_pod_has_no_recovery_time() {
    for name in [
        "regressions/empty-storage-class-name",
        "synthetic/storage-class-not-in-list",
    ] {
        let fix = &first_diagnostic(name).fixes[0];
        assert_eq!(fix.recovery_secs, None, "{name}");
        assert_contains(&fix.notes.concat(), "stays Pending until a pod");
    }
}

#[test]
fn an_operation_in_progress_is_not_promised_to_succeed() {
    for name in ["recorded/attach-slow", "recorded/provisioning-slow"] {
        assert_contains(
            &first_diagnostic(name).outlook,
            "This usually resolves on its own",
        );
    }
}

#[test]
fn fixes_include_the_steps_that_they_depend_on() {
    for (name, index, step) in [
        (
            "synthetic/second-pvc-name-misspelled",
            0,
            "pod template of StatefulSet jelly, and then delete the pod",
        ),
        ("synthetic/one-of-three-pvcs-missing", 0, "recreate the pod"),
        ("regressions/kubelet-pvc-deleted", 0, "delete those pods"),
        ("recorded/pvc-lost", 1, "out of Pod db-85d5477c98-kmzlx"),
    ] {
        assert_contains(&first_diagnostic(name).fixes[index].description, step);
    }
}

#[test]
fn an_unresponsive_provisioner_is_called_by_its_name() {
    let item = first_diagnostic("synthetic/provisioner-unresponsive-23-hours");
    assert_contains(&item.headline, "external provisioner cluster.local/filer");
}

#[test]
fn the_next_step_for_an_ephemeral_pvc_that_does_not_exist_inspects_the_pod() {
    let steps = diagnose_case("synthetic/ephemeral-pvc-about-to-be-created").next_steps;
    assert_eq!(steps[0].command, "kubectl describe pod");
}

#[test]
fn a_pending_resize_does_not_imply_that_a_pod_uses_the_pvc() {
    let item = first_diagnostic("synthetic/filesystem-expansion-pending-pods-not-shown");
    assert_starts_with(&item.outlook, "If a pod is using PVC index,");
}

#[test]
fn a_protection_finalizer_is_blamed_only_if_the_object_has_it() {
    let answer = first_diagnostic("field/pv-held-by-attacher");
    assert_eq!(answer.cause, Cause::Finalizer);
    assert_contains(&answer.headline, "external-attacher/disk-csi-example");

    let cause_with = |finalizer: &str| {
        let claim = format!(
            "Name: data\nNamespace: shop\nStorageClass: disk\nStatus: Terminating (lasts 3h)\n\
             Volume: pv-1\nFinalizers: [{finalizer}]\nUsed By: web-0\nEvents: <none>\n"
        );
        diagnose_object(&claim, "pvc/data").cause
    };
    assert_eq!(
        cause_with("kubernetes.io/pvc-protection"),
        Cause::InUseProtection
    );
    assert_eq!(cause_with("example.com/backup"), Cause::Finalizer);
}
