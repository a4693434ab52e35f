//! Tests that fixes guard against the loss of volumes that the input does not show.

use crate::support::{diagnose_object, instructions, report};
use tsunagu_why::{LocalizedFix, ManualStep};

/// A pod on a dead node. The PVs reveal a second namespace, whose PVC is not shown.
const ONE_NAMESPACE: &str = "\
$ kubectl get nodes
NAME     STATUS     ROLES    AGE   VERSION
node-a   NotReady   <none>   6d    v1.31.0
node-b   Ready      <none>   6d    v1.31.0
$ kubectl get pods -n shop -o wide
NAME   READY   STATUS        RESTARTS   AGE   IP       NODE
db-0   1/1     Terminating   0          9d    <none>   node-a
$ kubectl get pvc -n shop
NAME        STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
data-db-0   Bound    pv-0     1Gi        RWO            disk           9d
$ kubectl get pv
NAME   CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS   CLAIM            STORAGECLASS   AGE
pv-0   1Gi        RWO            Delete           Bound    shop/data-db-0   disk           9d
pv-1   1Gi        RWO            Delete           Bound    bank/ledger      disk           9d
$
";

/// Returns [`ONE_NAMESPACE`] together with the PVC of the second namespace.
fn with_other_claim(status: &str) -> String {
    format!(
        "{ONE_NAMESPACE}$ kubectl get pvc -n bank
NAME     STATUS        VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
ledger   {status:<11}   pv-1     1Gi        RWO            disk           9d
$
"
    )
}

/// Returns the fix for `pod/db-0` whose instructions contains `phrase`.
fn fix(input: &str, phrase: &str) -> LocalizedFix {
    let mut fixes = diagnose_object(input, "pod/db-0").fixes.into_iter();
    fixes
        .find(|fix| instructions(fix).contains(phrase))
        .unwrap()
}

#[test]
fn a_node_wide_fix_starts_with_a_check_of_all_namespaces_even_if_the_input_looks_complete() {
    for input in [ONE_NAMESPACE, &with_other_claim("Bound")] {
        let taint = fix(input, "Taint node-a");
        assert_eq!(taint.steps[0].manual, Some(ManualStep::Review));
        assert_eq!(taint.commands[0], "kubectl get pvc,pv -A");
        let mut risks = taint.risks();
        assert!(risks.any(|risk| risk.message.contains("PVCs that the node's pods own")));
    }
}

#[test]
fn a_terminating_pvc_whose_pods_are_not_shown_is_retained_before_a_node_wide_fix() {
    let fix = fix(&with_other_claim("Terminating"), "restart it");
    assert!(
        fix.commands[0].starts_with("kubectl patch pv pv-1"),
        "{fix:#?}"
    );
    assert_eq!(fix.commands[1], "kubectl get pvc,pv -A");
}

#[test]
fn a_bypassed_scheduler_is_only_likely_if_the_input_does_not_show_the_pvc() {
    let event = "Warning  FailedMount  9s (x40 over 9m)  kubelet  Unable to attach or mount \
        volumes: unmounted volumes=[d], unattached volumes=[], failed to process volumes=[d]: \
        error processing PVC shop/data: PVC is not bound";
    let diagnostics = report(event);
    let text = format!("{diagnostics:?}");
    assert!(text.contains("likely because the pod bypasses"), "{text}");
    assert!(text.contains("kubectl describe pvc data -n shop"), "{text}");
}
