//! Tests that suggested commands are safe to paste into a terminal that has access to a cluster.

use crate::support::{diagnose, report, warnings};
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{LocalizedFix, Resolution, diagnose_all};

/// Pod `new` cannot attach a volume that the Terminating pod `old` still uses. The input does not
/// show the node of `old`, so the diagnosis infers that it is the NotReady node.
const STUCK: &str = "\
NAME     STATUS     ROLES    AGE   VERSION
edge-1   NotReady   <none>   6d    v1.27.5
edge-3   Ready      <none>   6d    v1.27.5

NAME   READY   STATUS              RESTARTS   AGE
new    0/1     ContainerCreating   0          16m
old    1/1     Terminating         0          41m

Warning  FailedAttachVolume  16m  attachdetach-controller  Multi-Attach error for volume \"pv-1\" Volume is already used by pod(s) old

";

/// Returns the commands of the first diagnostic's fixes, followed by the next steps.
fn commands(text: &str) -> String {
    let diagnostics = report(text);
    let fixes = diagnostics.items[0]
        .fixes
        .iter()
        .flat_map(|fix| fix.commands.clone());
    let next_steps = diagnostics
        .next_steps
        .iter()
        .map(|step| step.command.clone());
    fixes.chain(next_steps).collect::<Vec<_>>().join("\n")
}

#[test]
fn names_from_the_input_cannot_inject_shell_syntax() {
    for name in ["x$(evil)", "x;evil", "--evil", "x'evil'", "x>evil"] {
        let suggested = commands(&format!(
            "Multi-Attach error for volume \"v\" Volume is already used by pod(s) {name}\n"
        ));
        assert!(!suggested.contains("evil"), "{suggested}");
        assert!(!commands(&format!("$ kubectl get no,po -n \"{name}\"\n{STUCK}")).contains("evil"));
    }
}

/// Returns whether the first diagnostic has fixes, all of which warn about the cluster.
fn warns_about_cluster(text: &str, reason: &str) -> bool {
    let fixes = diagnose(text).fixes;
    let warns = |fix: &LocalizedFix| warnings(fix).iter().any(|text| text.contains(reason));
    !fixes.is_empty() && fixes.iter().all(warns)
}

#[test]
fn one_selected_cluster_is_repeated_without_a_warning() {
    for command in [
        "$ kubectl --context 'my prod'",
        "$ kubectl config get-contexts\n$ kubectl --context=\"my prod\"",
        "$ kubectl --context typo get ns\nerror: context \"typo\" does not exist\n$ kubectl --context 'my prod'",
        "$ kubectl --context 'my prod' get ns\n$ etcdctl version\n$ kubectl --context 'my prod'",
    ] {
        let text = format!("{command} get no,po\n{STUCK}");
        assert!(
            commands(&text).contains(" --context 'my prod'"),
            "{command}"
        );
        assert_eq!(read(&text).cluster_ambiguity, None, "{command}");
    }
}

#[test]
fn comments_and_commands_without_cluster_output_do_not_change_the_cluster() {
    for (comment, after) in [
        (" # not --context dev", ""),
        ("", "$ kubectl version --client\nClient Version: v1.34.3"),
        (
            "",
            "$ kubectl get ns --context dev\nerror: context \"dev\" does not exist",
        ),
        (
            "",
            "$ cat pvc.yaml\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  name: a",
        ),
    ] {
        let observed = read(&format!(
            "$ kubectl get no,po --context prod{comment}\n{STUCK}{after}\n"
        ));
        assert_eq!(
            observed.context.as_deref(),
            Some("prod"),
            "{comment}{after}"
        );
        assert_eq!(observed.cluster_ambiguity, None, "{comment}{after}");
    }
}

#[test]
fn commands_need_a_context_if_the_input_switches_clusters() {
    for (before, after) in [
        ("$ kubectl --context prod get no,po\n", "$ kubectl get pvc"),
        ("$ kubectl --context prod get no,po\n", "$ kc get pvc"),
        ("$ KUBECONFIG=/a kubectl get no,po\n", "$ kubectl get pvc"),
        ("$ kubectl get no,po\n", "$ kubectl config use-context dev"),
        ("$ kubectl get no,po\n", "export KUBECONFIG=/a"),
        ("$ kubectl get no,po\n", "% unset KUBECONFIG"),
        ("", "$ kubectl --context prod get pvc"),
    ] {
        let text = format!("{before}{STUCK}{after}\nNo resources found\n");
        assert!(warns_about_cluster(&text, "different clusters"), "{text}");
        let suggested = commands(&text);
        assert_eq!(
            suggested.matches("kubectl ").count(),
            suggested.matches(" --context CONTEXT").count(),
            "{suggested}"
        );
    }
}

#[test]
fn a_healthy_object_in_another_cluster_does_not_hide_a_problem() {
    let output = |context: &str, status: &str| {
        format!(
            "$ kubectl get pvc --context {context}\n\
             NAME   STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\n\
             data   {status:8} pv-a     1Gi        RWO            gp3            9d\n"
        )
    };
    for (context, expected) in [("prod", Resolution::Healthy), ("dev", Resolution::Unknown)] {
        let observed = read(&(output("prod", "Lost") + &output(context, "Bound")));
        assert_eq!(
            diagnose_all(&observed, Lang::En).items[0].resolution,
            expected
        );
    }
}

#[test]
fn fixes_warn_if_the_selection_of_the_cluster_cannot_be_repeated() {
    for command in [
        "$ KUBECONFIG=/a:/b kubectl get no,po",
        "$ export KUBECONFIG=$DIR/prod\n$ kubectl get no,po",
        "$ export KUBECONFIG=/a && kubectl get no,po",
        "$ kubectl --kubeconfig ~/$(evil) get no,po",
        "$ kubectl --kubeconfig=x';evil get no,po",
        "$ kubectl --kubeconfig=x'>evil get no,po",
        r"$ kubectl --kubeconfig .\prod.yaml get no,po",
        "$ kubectl get no,po --context prod>out.txt",
        "$ kubectl --context $CONTEXT get no,po",
        "export KUBECONFIG=/a\nkubectl get no,po",
        "    $ export KUBECONFIG=/a\n$ kubectl get no,po",
        "set -x KUBECONFIG /a\n$ kubectl get no,po",
        "$ kubectl config use-context dev\n$ kubectl get no,po",
        "$ kubectl config use-context dev\n$ switch-to-prod\n$ kubectl get no,po",
        "$ aws eks update-kubeconfig --name prod\n$ kubectl get no,po",
        "$ kc get no,po --context prod",
        "$ kubectl --server https://prod get no,po",
        "$ kubectl get no,po \\\n    --context prod",
        "$ sudo kubectl get no,po",
        "$ ssh bastion kubectl --context prod get no,po",
        "➜  infra kubectl --context prod get no,po",
    ] {
        let text = format!("{command}\n{STUCK}");
        assert!(warns_about_cluster(&text, "same cluster"), "{command}");
        let suggested = commands(&text);
        assert!(
            !suggested.contains("--kubeconfig") && !suggested.contains("--context"),
            "{suggested}"
        );
    }
}

#[test]
fn commands_use_the_context_of_the_input() {
    let suggested = commands(&format!("$ kubectl --context prod get nodes,pods\n{STUCK}"));
    assert!(
        suggested.contains("--force")
            && suggested
                .lines()
                .all(|line| line.matches("kubectl ").count()
                    == line.matches(" --context prod").count()),
        "{suggested}"
    );
}

#[test]
fn commands_use_the_kubeconfig_of_the_input() {
    for (pasted, printed) in [
        ("/etc/prod.conf", "/etc/prod.conf"),
        ("~/.kube/prod", "~/.kube/prod"),
        ("\"$HOME/.kube/prod\"", "~/.kube/prod"),
        ("'/etc/my cluster'", "'/etc/my cluster'"),
        ("~/(evil)", "~/'(evil)'"),
    ] {
        let suggested = commands(&format!(
            "$ kubectl --kubeconfig={pasted} get no,po\n{STUCK}"
        ));
        let option = format!(" --kubeconfig {printed}");
        assert!(suggested.contains(&option), "{suggested}");
        assert_eq!(
            suggested.matches("kubectl ").count(),
            suggested.matches(&option).count(),
            "{suggested}"
        );
    }
    let in_container = format!("$ kubectl exec old -- agent --kubeconfig /agent.conf\n{STUCK}");
    assert!(!commands(&in_container).contains("--kubeconfig"));
}

#[test]
fn a_kubeconfig_variable_is_treated_like_the_option() {
    let suggested = |command: &str| commands(&format!("{command} get no,po\n{STUCK}"));
    let expected = suggested("$ kubectl --kubeconfig /etc/adhoc");
    for command in [
        "KUBECONFIG=/etc/adhoc kubectl",
        "$ KUBECONFIG=/etc/adhoc k",
        "$ KUBECONFIG=/etc/other KUBECONFIG=/etc/adhoc kubectl",
        "$ KUBECONFIG=/etc/other kubectl --context staging get ns\n$ KUBECONFIG=/etc/adhoc kubectl",
        "root@edge-3:~# KUBECONFIG='/etc/adhoc' AWS_PROFILE=prod kubectl",
        "# KUBECONFIG=/etc/adhoc kubectl",
        "$ KUBECONFIG=/etc/adhoc NOTE='two words' kubectl",
        "$ export KUBECONFIG=/etc/other\n$ KUBECONFIG=/etc/adhoc kubectl",
        "$ sudo env KUBECONFIG=/etc/adhoc kubectl",
        "$ KUBECONFIG=/etc/other kubectl --kubeconfig /etc/adhoc",
    ] {
        assert_eq!(suggested(command), expected, "{command}");
    }
    for command in [
        "$ kubectl exec old -- env KUBECONFIG=/etc/adhoc kubectl",
        "$ KUBECONFIG=/etc/adhoc kubectl get ns\n$ kubectl",
        "$ kubectl --kubeconfig /etc/adhoc --context adhoc get ns\n$ kubectl",
        "$ export KUBECONFIG=/etc/adhoc\n$ unset KUBECONFIG\n$ kubectl",
        "$ OLD_KUBECONFIG=/etc/adhoc kubectl",
    ] {
        assert!(!suggested(command).contains("adhoc"), "{command}");
    }
}

#[test]
fn inferred_node_needs_confirmation_and_a_volume_attachment_overrides_it() {
    assert!(commands(STUCK).contains("kubectl get pod old -o wide"));
    let attached = "NAME    ATTACHER   PV     NODE     ATTACHED   AGE\ncsi-1   disk       pv-1   edge-3   true       41m\n";
    let suggested = commands(&format!("{STUCK}{attached}"));
    assert!(
        !suggested.contains("--force") && !suggested.contains("taint"),
        "{suggested}"
    );
}
