//! Tests the arguments that select which objects `why` diagnoses. They use kubectl's syntax.

use crate::support::{cli, code, err, out, run_with_stdin};
use serde_json::{Value, json};

/// The output of `kubectl cluster-info dump` on a test cluster, during a deadlocked rolling update.
pub(crate) const DUMP: &str = "cli/tests/fixtures/cluster-info-dump.txt";
/// The diagnosis of [`DUMP`], in the format of [`answers`]. `needs-action` means that the pod will not
/// recover without action.
pub(crate) const STUCK_POD: &str = "pod/web-6d4ff5896c-wsr49 needs-action";

/// Runs `why` on `input`, or on [`DUMP`] if it is empty. Returns the object and resolution of each
/// answer, or else the error.
fn why(args: &str, input: &str) -> Vec<String> {
    let path = if input.is_empty() { DUMP } else { "-" };
    let args: Vec<_> = ["why", "-o", "json", path]
        .into_iter()
        .chain(args.split(' '))
        .collect();
    let output = run_with_stdin(&mut cli(&args), input);
    if code(&output) == 2 {
        return vec![err(&output).trim_end().into()];
    }
    answers(out(&output))
}

/// Returns the object and resolution of each answer in the output of `why --json`.
pub(crate) fn answers(json: &str) -> Vec<String> {
    let json: Value = serde_json::from_str(json).unwrap();
    let summary = |answer: &Value| {
        ["object", "resolution"]
            .map(|key| answer[key].as_str().unwrap())
            .join(" ")
    };
    json["diagnoses"]
        .as_array()
        .unwrap()
        .iter()
        .map(summary)
        .collect()
}

fn list(items: &[Value]) -> String {
    format!(
        "{:#}\n",
        json!({"apiVersion": "v1", "items": items, "kind": "List"})
    )
}

fn object(kind: &str, namespace: &str, name: &str, owner: Option<(&str, &str)>) -> Value {
    let owners = owner.map(|(kind, name)| json!({"kind": kind, "name": name}));
    json!({"apiVersion": "v1", "kind": kind, "metadata": {
        "name": name,
        "namespace": namespace,
        "creationTimestamp": "2026-01-01T00:00:00Z",
        "ownerReferences": Vec::from_iter(owners),
    }})
}

/// A pod whose image cannot be pulled.
fn failing_pod(namespace: &str, name: &str, owner: Option<(&str, &str)>) -> Value {
    let mut pod = object("Pod", namespace, name, owner);
    pod["spec"] = json!({"nodeName": "node-a", "containers": [{"name": "app"}]});
    let waiting = json!({"name": "app", "state": {"waiting": {"reason": "ImagePullBackOff"}}});
    pod["status"] = json!({"phase": "Pending", "containerStatuses": [waiting]});
    pod
}

fn workload(kind: &str, name: &str, owner: Option<(&str, &str)>, status: Value) -> Value {
    let mut workload = object(kind, "shop", name, owner);
    workload["spec"] = json!({"template": {"spec": {"containers": [{"name": "app"}]}}});
    workload["status"] = status;
    workload
}

#[test]
fn every_form_of_target_finds_the_stuck_pod() {
    for args in [
        "deploy/web",
        "deployment web",
        "deployment.apps/web -n rollout-twice-undo",
        "rs/web-6d4ff5896c",
        "web-6d4ff5896c-wsr49 -A",
        "pods",
        "po -l app=web",
        "--selector app,!tier",
        "node/node-b",
        // The pod is elsewhere, but its volume is attached to this node.
        "no node-a",
    ] {
        assert_eq!(why(args, ""), [STUCK_POD], "{args}");
    }
}

#[test]
fn an_unaffected_object_is_reported_as_healthy() {
    assert_eq!(
        why("rs/web-6bdc88d568", ""),
        ["replicaset/web-6bdc88d568 healthy"]
    );
    assert_eq!(why("node/node-c", ""), ["node/node-c healthy"]);
}

#[test]
fn unknown_names_fail_with_a_suggestion() {
    for (args, hint) in [
        ("deploy/wbe", "did you mean deployment/web?"),
        ("sts/web", "did you mean deployment/web?"),
        ("pod/wsr49", "did you mean pod/web-6d4ff5896c-wsr49?"),
        ("deplyo/web", "did you mean deploy?"),
        ("svc/web", "the types are pod, deployment,"),
        ("-n rolout", "did you mean rollout-twice-undo?"),
        ("-l app=db", "no pods match"),
        ("deploy/web -l app=web", "cannot be combined"),
        ("pasted.txt", "No such file"),
    ] {
        let [error] = &why(args, "")[..] else {
            panic!("{args}: expected exactly one error")
        };
        assert!(
            error.starts_with("error: ") && error.contains(hint),
            "{args}: {error}"
        );
    }
    let output = cli(&["what-if", "drain", "node-aa", "--from", DUMP])
        .output()
        .unwrap();
    assert_eq!(code(&output), 2);
    assert!(
        err(&output).contains("did you mean node/node-a"),
        "{}",
        err(&output)
    );
}

#[test]
fn each_workload_covers_only_its_own_pods() {
    let input = list(&[
        workload(
            "Job",
            "backup-1",
            Some(("CronJob", "backup")),
            json!({"active": 1}),
        ),
        failing_pod("shop", "backup-1-x", Some(("Job", "backup-1"))),
        failing_pod("shop", "agent-x", Some(("DaemonSet", "agent"))),
        failing_pod("shop", "db-0", Some(("StatefulSet", "db"))),
        failing_pod("shop", "db-old-0", Some(("StatefulSet", "db-old"))),
        failing_pod("shop", "custom-x", Some(("Rollout", "legacy"))),
        failing_pod(
            "shop",
            "legacy-x",
            Some(("ReplicationController", "legacy")),
        ),
    ]);
    for (args, pod) in [
        ("cj/backup", "backup-1-x"),
        ("job/backup-1", "backup-1-x"),
        ("ds/agent", "agent-x"),
        ("sts/db", "db-0"),
        ("db", "db-0"),
        ("rc/legacy", "legacy-x"),
    ] {
        assert_eq!(
            why(args, &input),
            [format!("pod/{pod} needs-action")],
            "{args}"
        );
    }
}

#[test]
fn a_workload_without_its_pods_is_not_healthy() {
    let input = list(&[
        workload("Deployment", "web", None, json!({"replicas": 0})),
        workload(
            "DaemonSet",
            "agent",
            None,
            json!({"desiredNumberScheduled": 2}),
        ),
        workload(
            "StatefulSet",
            "db",
            None,
            json!({"replicas": 1, "readyReplicas": 1}),
        ),
    ]);
    for target in ["deployment/web", "daemonset/agent", "statefulset/db"] {
        assert_eq!(why(target, &input), [format!("{target} unknown")]);
    }
}

#[test]
fn the_namespace_selects_among_objects_with_the_same_name() {
    let input = list(&[
        failing_pod("a", "db-0", None),
        failing_pod("b", "db-0", None),
        failing_pod("b", "other", None),
    ]);
    assert_eq!(why("db-0", &input).len(), 2);
    assert_eq!(why("db-0 -n b", &input).len(), 1);
    assert_eq!(why("-n a", &input), ["pod/db-0 needs-action"]);
    assert!(why("other -n a", &input)[0].ends_with("did you mean pod/other -n b?"));
}

#[test]
fn piped_output_is_wrapped_only_if_columns_is_set() {
    let piped = cli(&["why", DUMP]).output().unwrap();
    let narrow = cli(&["why", DUMP]).env("COLUMNS", "60").output().unwrap();
    assert!(
        out(&piped)
            .split_whitespace()
            .eq(out(&narrow).split_whitespace())
    );
    let is_command = |line: &&str| line.contains("kubectl ");
    let widest_prose = |text: &str| {
        let prose = text.lines().filter(|line| !is_command(line));
        prose.map(|line| line.chars().count()).max().unwrap()
    };
    assert!(widest_prose(out(&piped)) > 60 && widest_prose(out(&narrow)) <= 60);
    let patch = out(&piped)
        .lines()
        .find(|line| line.contains("kubectl ") && line.len() > 60)
        .unwrap();
    assert!(out(&narrow).lines().any(|line| line == patch));

    let json = cli(&["why", DUMP, "--json"])
        .env("COLUMNS", "60")
        .output()
        .unwrap();
    assert_eq!(answers(out(&json)), [STUCK_POD]);
}

#[test]
fn a_name_without_a_type_selects_every_object_with_that_name() {
    let input = list(&[
        failing_pod("dev", "db", None),
        failing_pod("shop", "db-0", Some(("StatefulSet", "db"))),
    ]);
    assert_eq!(
        why("db db", &input),
        ["pod/db needs-action", "pod/db-0 needs-action"]
    );
    assert_eq!(why("deploy,sts", &input), ["pod/db-0 needs-action"]);
}

#[test]
fn problems_of_a_node_itself_are_reported() {
    let node = |name, ready, taints: Value| {
        let mut node = object("Node", "", name, None);
        node["spec"] = json!({"taints": taints});
        node["status"] = json!({"conditions": [{"type": "Ready", "status": ready}]});
        node
    };
    let pressure = json!([{"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"}]);
    let input = list(&[
        node("node-a", "True", json!([])),
        node("node-b", "False", json!([])),
        node("node-c", "True", pressure),
        failing_pod("shop", "web", None),
    ]);
    assert_eq!(
        why("nodes", &input),
        [
            "pod/web needs-action",
            "node/node-b unknown",
            "node/node-c unknown"
        ]
    );
}

#[test]
fn a_selection_is_not_healthy_if_an_unattributed_problem_may_belong_to_it() {
    let dump = include_str!("../fixtures/cluster-info-dump.txt");
    let selector = "-l pod-template-hash=6bdc88d568";
    let pod_without_labels =
        "NAME   READY   STATUS    RESTARTS   AGE\nx      0/1     Pending   0          5m\n";
    let error = "orphaned pod \"1f6a\" found, but failed to rmdir() volume at path \
                 /var/lib/kubelet/pods/1f6a/volumes/kubernetes.io~csi/pvc-1: directory not empty\n";
    assert!(why(selector, dump)[0].ends_with(" healthy"));
    for addition in [pod_without_labels, error] {
        assert!(
            why(selector, &format!("{dump}\n{addition}"))[0].ends_with(" unknown"),
            "{addition}"
        );
    }
}

#[test]
fn a_node_is_healthy_only_if_the_input_includes_it_and_all_of_its_pods() {
    assert_eq!(
        why("node/node-c -n rollout-twice-undo", ""),
        ["node/node-c unknown"]
    );
    let pods = "NAME    READY   STATUS    RESTARTS   AGE   IP         NODE\n\
                web-0   1/1     Running   0          5m    10.0.0.1   node-a\n";
    assert_eq!(why("node/node-a", pods), ["node/node-a unknown"]);
}

#[test]
fn naming_one_pod_of_a_workload_does_not_hide_the_others() {
    let pod = |name| failing_pod("shop", name, Some(("StatefulSet", "db")));
    let input = list(&[pod("db-0"), pod("db-1")]);
    let output = run_with_stdin(&mut cli(&["why", "-", "pod/db-0", "sts/db"]), &input);
    assert!(out(&output).contains("db-1"), "{}", out(&output));
}
