//! Tests the wording of diagnostics about failed nodes, unmounts and detaches.

use crate::support::{
    assert_contains, case, diagnose_case, first_diagnostic, instructions, report,
};
use tsunagu_why::{Diagnostics, LocalizedDiagnostic, ManualStep};

#[test]
fn a_rollback_is_conditional_if_the_old_pod_may_have_been_evicted() {
    let item = first_diagnostic("synthetic/multi-attach-old-pod-hidden-by-grep");
    assert_contains(&item.outlook, "Running or Terminating");
    let description = instructions(&item.fixes[0]);
    assert!(
        description.contains("If Pod forum-6c8d7f9b54-q2xzt is still running"),
        "{description}"
    );
}

#[test]
fn an_inferred_node_is_not_stated_as_a_fact() {
    let item = first_diagnostic("reported/multi-attach-with-dead-node");
    assert_contains(&item.headline, "likely still attached to edge-1");
    assert!(
        item.reasons[0]
            .message
            .ends_with("attached to another node."),
        "{item:#?}"
    );
}

#[test]
fn force_deleting_a_stopped_pod_does_not_start_the_force_detach_timer() {
    let item = first_diagnostic("synthetic/deleted-pod-without-running-containers-on-dead-node");
    let description = &item.fixes[1].description;
    assert!(description.contains("does not speed up"), "{description}");
}

#[test]
fn an_overdue_detach_may_be_a_failing_unmount() {
    for name in [
        "recorded/terminating-pod-unmount-fails",
        "recorded/unmount-fails-healthy-node",
    ] {
        let Diagnostics {
            items, next_steps, ..
        } = diagnose_case(name);
        assert_contains(&items[0].outlook, "unmount or detach");
        assert_eq!(next_steps[0].command, "kubectl describe volumeattachment");
        assert_eq!(next_steps[1].command, "kubectl get node node-a -o yaml");
    }
}

#[test]
fn a_taint_that_the_input_does_not_show_is_an_exception_to_the_outlook() {
    assert_eq!(
        first_diagnostic("recorded/node-out-of-service-just-set").outlook,
        "This will not recover without action, unless node-e comes back or already has the \
         out-of-service taint."
    );
}

#[test]
fn both_nodes_of_a_stale_attachment_are_named() {
    let headline = first_diagnostic("recorded/detach-fails").headline;
    assert!(
        headline.ends_with("is attached to node-a, but has not been detached from node-b."),
        "{headline}"
    );
}

#[test]
fn a_node_affinity_that_the_input_does_not_show_is_only_likely() {
    let inferred = first_diagnostic("recorded/only-node-in-zone-dead").headline;
    assert!(inferred.contains("likely because node-c"), "{inferred}");
    let shown = first_diagnostic("regressions/dead-and-cordoned").headline;
    assert!(shown.contains("is accessible only from n1"), "{shown}");
}

#[test]
fn a_multi_attach_error_names_the_pvc_if_the_pod_has_several() {
    let item = first_diagnostic("synthetic/multi-attach-on-one-of-two-pvcs");
    let reason = &item.reasons[0].message;
    assert!(
        reason.contains("the volume of PVC repos is attached to fsn-w1"),
        "{reason}"
    );
}

#[test]
fn a_pod_does_not_share_an_answer_whose_fix_would_leave_it_stuck() {
    let input = case("regressions/only-node-in-zone-dead").text()
        + "$ kubectl get pod web-5d8969f84c-88hdt -n shop -o wide
NAME                   READY   STATUS        RESTARTS   AGE   IP       NODE
web-5d8969f84c-88hdt   1/1     Terminating   0          9d    <none>   n1
$
";
    let items = report(&input).items;
    let work = |item: &LocalizedDiagnostic| item.fixes[0].manual_work();
    let work: Vec<_> = items.iter().map(work).collect();
    assert_eq!(work, [vec![ManualStep::StartNode], vec![]], "{items:#?}");
}
