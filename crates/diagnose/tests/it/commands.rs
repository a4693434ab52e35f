//! Tests that suggested commands are safe to paste into a terminal that has access to a cluster.

use tsunagu_diagnose::answer;
use tsunagu_kubectl::read;
use tsunagu_words::Lang;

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
    let all = answer(&read(text), Lang::En);
    let ways = all.answers[0].ways.iter().flat_map(|way| way.commands.clone());
    ways.chain(all.ask.iter().map(|ask| ask.command.clone())).collect::<Vec<_>>().join("\n")
}

#[test]
fn no_name_of_a_paste_reaches_the_shell_as_more_than_a_name() {
    for name in ["x$(evil)", "x;evil", "--evil", "x'evil'", "x>evil"] {
        let offered = commands(&format!(
            "Multi-Attach error for volume \"v\" Volume is already used by pod(s) {name}\n"
        ));
        assert!(!offered.contains("evil"), "{offered}");
        assert!(!commands(&format!("$ kubectl get no,po -n {name}\n{STUCK}")).contains("evil"));
    }
}

#[test]
fn they_go_to_the_cluster_that_was_asked() {
    let offered = commands(&format!("$ kubectl --context prod get nodes,pods\n{STUCK}"));
    assert!(
        offered.contains("--force") && offered.lines().all(|line| line.ends_with(" --context prod")),
        "{offered}"
    );
}

#[test]
fn a_guess_at_the_node_is_named_and_gives_way_to_what_is_seen() {
    assert!(commands(STUCK).contains("kubectl get pod old -o wide"));
    let attached = "NAME    ATTACHER   PV     NODE     ATTACHED   AGE\ncsi-1   disk       pv-1   edge-3   true       41m\n";
    let offered = commands(&format!("{STUCK}{attached}"));
    assert!(!offered.contains("--force") && !offered.contains("taint"), "{offered}");
}
