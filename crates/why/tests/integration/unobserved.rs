//! Tests that fixes guard against the loss of volumes that the input does not show.

use crate::support::recorded_dump;
use tsunagu_i18n::Lang;
use tsunagu_kubectl::read;
use tsunagu_why::{LocalizedFix, diagnose_objects};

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

/// Returns the fix for `pod/db-0` whose description contains `phrase`.
fn fix(input: &str, phrase: &str) -> LocalizedFix {
    let mut diagnostics = diagnose_objects(&read(input), &["pod/db-0"], Lang::En).unwrap();
    let mut fixes = diagnostics.items.remove(0).fixes.into_iter();
    fixes.find(|fix| fix.description.contains(phrase)).unwrap()
}

/// Runs a fix with a fake kubectl, in which `kubectl get` runs the shell command `on_get`.
/// Returns the verbs of the other kubectl commands that were run.
#[cfg(unix)]
fn run(fix: &LocalizedFix, on_get: &str) -> Vec<String> {
    // The fake prints "(dry run)", because a fix looks for that text when it validates a saved
    // manifest.
    let kubectl = format!(
        r#"kubectl() {{ if [ "$1" = get ]; then {on_get}; else echo "$1 (dry run)" >&2; fi; }}"#
    );
    let output = std::process::Command::new("sh")
        .args(["-c", &format!("{kubectl}\n{}", fix.commands.concat())])
        // The commands may save a manifest.
        .current_dir(env!("CARGO_TARGET_TMPDIR"))
        .output()
        .unwrap();
    let verbs = String::from_utf8(output.stderr).unwrap();
    verbs
        .lines()
        .map(|line| line.replace(" (dry run)", ""))
        .collect()
}

#[cfg(unix)]
#[test]
fn a_node_is_tainted_only_if_no_namespace_has_a_terminating_pvc() {
    let taint = fix(ONE_NAMESPACE, "out-of-service");
    assert_eq!(run(&taint, "echo 'bank ledger Bound pv-1 1Gi'"), ["taint"]);
    assert!(run(&taint, "echo 'bank ledger Terminating pv-1 1Gi'").is_empty());
    // The fix also aborts if `kubectl get` fails, as it does without cluster-wide permissions.
    assert!(run(&taint, "false").is_empty());
}

#[cfg(unix)]
#[test]
fn a_terminating_pvc_does_not_abort_a_fix_that_retains_its_pv() {
    let input = ONE_NAMESPACE.replace(
        "NAME        STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\ndata-db-0   Bound    ",
        "NAME        STATUS        VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\ndata-db-0   Terminating   ",
    );
    let taint = fix(&input, "out-of-service");
    let own = run(&taint, "echo 'shop data-db-0 Terminating pv-0 1Gi'");
    assert!(own.contains(&"taint".into()), "{taint:#?}");
    // Any other Terminating PVC aborts the fix, even if the name of its PV starts with `pv-0`. By
    // then, the fix has already patched `pv-0` to Retain.
    assert_eq!(
        run(&taint, "echo 'bank ledger Terminating pv-01 1Gi'"),
        ["patch"]
    );
}

#[test]
fn an_aborted_fix_resumes_at_the_command_after_the_check() {
    let risk = fix(ONE_NAMESPACE, "out-of-service").risk.unwrap();
    assert!(risk.contains("deletes the pods on the node"), "{risk}");
    assert!(risk.contains("find such a PVC or PV"), "{risk}");
    assert!(risk.contains(r#"continue from "kubectl taint""#), "{risk}");

    // This fix reserves the PV between the check and the taint. That step must not be skipped.
    let taint = fix(
        &recorded_dump("dead-node-and-deleted-pvc"),
        "out-of-service",
    );
    let commands = taint.commands.concat();
    let check = commands
        .lines()
        .position(|line| line.contains("Terminating|Pod"));
    let next_line = check.unwrap() + 2;
    let risk = taint.risk.unwrap();
    assert!(
        risk.contains(&format!("continue from line {next_line} ")),
        "{risk}"
    );
}

#[test]
fn a_manual_restart_starts_with_a_warning_and_has_the_commands_to_run_first() {
    let restart = fix(ONE_NAMESPACE, "its kubelet");
    assert!(restart.leads_with_risk());
    let risk = restart.risk.unwrap();
    assert!(
        risk.starts_with("Before you restart") && risk.contains("to Retain"),
        "{risk}"
    );
    let note = &restart.notes[0];
    assert!(
        note.contains(r#""kubectl get pvc,pv -A""#) && note.contains("OWNER:"),
        "{note}"
    );
}

#[cfg(unix)]
#[test]
fn a_node_is_not_tainted_if_a_pod_owns_a_pvc() {
    let taint = fix(ONE_NAMESPACE, "out-of-service");
    assert!(run(&taint, "echo 'bank data-db-1 pv-1 Pod'").is_empty());
    assert_eq!(
        run(&taint, "echo 'bank data-db-1 pv-1 StatefulSet'"),
        ["taint"]
    );
}

#[cfg(unix)]
#[test]
fn a_fix_checks_for_terminating_pvcs_even_if_the_input_looks_complete() {
    let taint = fix(&with_other_claim("Bound"), "out-of-service");
    assert!(run(&taint, "echo 'mail spool Terminating pv-2 1Gi'").is_empty());
}

#[test]
fn a_terminating_pvc_whose_pods_are_not_shown_is_retained_before_a_node_wide_fix() {
    for phrase in ["out-of-service", "its kubelet"] {
        let fix = fix(&with_other_claim("Terminating"), phrase);
        assert!(
            fix.commands.concat().starts_with("kubectl patch pv pv-1"),
            "{fix:#?}"
        );
    }
}

#[test]
fn a_bypassed_scheduler_is_only_likely_if_the_input_does_not_show_the_pvc() {
    let event = "Warning  FailedMount  9s (x40 over 9m)  kubelet  Unable to attach or mount \
        volumes: unmounted volumes=[d], unattached volumes=[], failed to process volumes=[d]: \
        error processing PVC shop/data: PVC is not bound";
    let diagnostics = tsunagu_why::diagnose_all(&read(event), Lang::En);
    let text = format!("{diagnostics:?}");
    assert!(text.contains("likely because the pod bypasses"), "{text}");
    assert!(text.contains("kubectl describe pvc data -n shop"), "{text}");
}
