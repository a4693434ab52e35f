//! Tests the verdicts of `what-if` on dumps from a real control plane and on variations of a
//! two-node cluster.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

use serde_json::{Value, json};
use std::fs;
use tsunagu_convert::request::TaintChange;
use tsunagu_i18n::Lang;
use tsunagu_parser::observed::Kind;
use tsunagu_parser::{ObservedState, read};
use tsunagu_what_if::{Action, DrainOptions, RunOutcome, Verdict, WhatIf, what_if};
use tsunagu_why::{Resolution, diagnose_all};

/// Returns a `kubectl get -o yaml` dump of a real control plane.
fn recorded_dump(name: &str) -> String {
    fs::read_to_string(format!("../why/tests/fixtures/dumps/{name}.yaml")).unwrap()
}

fn node(name: &str) -> Value {
    let status = json!({
        "conditions": [{"type": "Ready", "status": "True"}],
        "allocatable": {"cpu": "2", "memory": "4Gi"},
    });
    json!({"kind": "Node", "metadata": {"name": name, "labels": {"rack": name}}, "status": status})
}

/// Returns a running pod `db-0` with its PVC, PV and VolumeAttachment.
fn db(namespace: &str, node: &str) -> [Value; 4] {
    let pod = json!({
        "kind": "Pod",
        "metadata": {
            "namespace": namespace,
            "name": "db-0",
            "labels": {"app": "db"},
            "ownerReferences": [{"kind": "StatefulSet", "name": "db"}],
        },
        "spec": {
            "nodeName": node,
            "containers": [{"resources": {"requests": {"cpu": "500m", "memory": "1Gi"}}}],
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-0"}}],
        },
        "status": {
            "phase": "Running",
            "initContainerStatuses": [{"state": {"terminated": {"reason": "Completed"}}}],
            "containerStatuses": [{"ready": true, "state": {"running": {}}}],
        },
    });
    let claim = json!({"namespace": namespace, "name": "data-db-0"});
    let volume = json!({"name": namespace});
    let bound = json!({"phase": "Bound"});
    let attachment = json!({
        "attacher": "disk",
        "nodeName": node,
        "source": {"persistentVolumeName": namespace},
    });
    [
        pod,
        json!({
            "kind": "PersistentVolumeClaim",
            "metadata": {"namespace": namespace, "name": "data-db-0", "creationTimestamp": "2026-01-01T00:00:00Z"},
            "spec": {"volumeName": namespace},
            "status": bound,
        }),
        json!({
            "kind": "PersistentVolume",
            "metadata": volume,
            "spec": {"claimRef": claim, "csi": {"driver": "disk"}},
            "status": bound,
        }),
        json!({
            "kind": "VolumeAttachment",
            "metadata": volume,
            "spec": attachment,
            "status": {"attached": true},
        }),
    ]
}

// Indices into the list that `objects` passes to its `change` callback.
const NODE_A: usize = 0;
const NODE_B: usize = 1;
const OTHER_POD: usize = 2;
const POD: usize = 6;
const CLAIM: usize = 7;
const VOLUME: usize = 8;

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Returns the controller of a pod, with a template that matches the pod.
fn controller(pod: &Value) -> Value {
    let metadata = &pod["metadata"];
    let mut spec = pod["spec"].clone();
    let owner = &metadata["ownerReferences"][0];
    spec["nodeName"] = Value::Null;
    let template = json!({"metadata": {"labels": metadata["labels"]}, "spec": spec});
    json!({
        "kind": owner["kind"],
        "metadata": {"namespace": metadata["namespace"], "name": owner["name"]},
        "spec": {"template": template},
    })
}

/// Returns a cluster with `shop/db-0` on node `a` and `other/db-0` on node `b`, after applying
/// `change`. Missing controllers and CSINodes are added.
fn objects(change: impl FnOnce(&mut Vec<Value>)) -> Vec<Value> {
    let mut items = [
        &[node("a"), node("b")][..],
        &db("other", "b"),
        &db("shop", "a"),
    ]
    .concat();
    change(&mut items);
    let implied = items
        .iter()
        .filter_map(|item| match item["kind"].as_str()? {
            "Pod" if item["metadata"]["ownerReferences"][0].is_object() => Some(controller(item)),
            "Node" => Some(json!({
                "kind": "CSINode",
                "metadata": item["metadata"],
                "spec": {"drivers": [{"name": "disk"}]},
            })),
            _ => None,
        });
    // When a dump is read, a later object replaces an earlier one of the same name. The generated
    // objects come first, so that a test can override them.
    [implied.collect(), items].concat()
}

fn dump(items: &[Value]) -> String {
    format!("{:#}\n", json!({"items": items, "kind": "List"}))
}

fn cluster(change: impl FnOnce(&mut Vec<Value>)) -> ObservedState {
    read(&dump(&objects(change)))
}

fn drain_action(node: &str) -> Action {
    Action::Drain(node.into(), DrainOptions::default())
}

fn scale(namespace: &str, replicas: u32) -> Action {
    Action::Scale {
        namespace: namespace.into(),
        kind: Kind::StatefulSet,
        name: "db".into(),
        replicas,
    }
}

fn delete(kind: Kind, namespace: &str, name: &str) -> Action {
    Action::Delete {
        namespace: namespace.into(),
        kind,
        name: name.into(),
        orphan: false,
    }
}

fn delete_web() -> Action {
    delete(Kind::Pod, "shop", "web")
}

fn predict(action: &Action, change: impl FnOnce(&mut Vec<Value>)) -> WhatIf {
    what_if(&cluster(change), action, Lang::En).unwrap()
}

fn drain(change: impl FnOnce(&mut Vec<Value>)) -> WhatIf {
    predict(&drain_action("a"), change)
}

fn runs_after_drain(change: impl FnOnce(&mut Vec<Value>)) -> Vec<RunOutcome> {
    drain(change)
        .pods
        .iter()
        .map(|pod| pod.run_outcome)
        .collect()
}

/// Asserts the verdict, and that `reason` appears outside the assumptions.
#[track_caller]
fn assert_verdict(prediction: WhatIf, verdict: Verdict, reason: &str) {
    let without_assumptions = WhatIf {
        assumptions: Vec::new(),
        ..prediction
    };
    let text = format!("{:#}", json!(without_assumptions));
    assert!(
        prediction.verdict == verdict && text.contains(reason),
        "expected {verdict:?} with {reason:?}: {text}"
    );
}

/// Like [`assert_verdict`], but looks for `problem` only if one is expected.
#[track_caller]
fn assert_problem_or_none(prediction: WhatIf, verdict: Verdict, problem: &str) {
    let reason = if verdict == Verdict::NoProblemFound {
        "No storage or scheduling problem"
    } else {
        problem
    };
    assert_verdict(prediction, verdict, reason);
}

/// Returns a running pod in `shop` without volumes, labeled `app: db` and owned by a ReplicaSet of
/// its own.
fn stateless(name: &str, node: &str) -> Value {
    let [mut pod, ..] = db("shop", node);
    pod["metadata"]["name"] = name.into();
    pod["metadata"]["ownerReferences"] = json!([{"kind": "ReplicaSet", "name": name}]);
    pod["spec"] = json!({"nodeName": node, "containers": [{"name": "app"}]});
    pod
}

/// Returns an object of the given kind named `shop/team`.
fn policy(kind: &str, spec: Value, status: Value) -> Value {
    json!({
        "kind": kind,
        "metadata": {"namespace": "shop", "name": "team"},
        "spec": spec,
        "status": status,
    })
}

/// Returns a PodDisruptionBudget that covers every pod in `shop` and requires `desired` of them to
/// be healthy.
fn budget(desired: u32) -> Value {
    policy(
        "PodDisruptionBudget",
        json!({"selector": {}}),
        json!({"desiredHealthy": desired}),
    )
}

/// Returns a node selector with one term for each rack.
fn racks(terms: &[&str]) -> Value {
    let terms = terms.iter().map(
        |rack| json!({"matchExpressions": [{"key": "rack", "operator": "In", "values": [rack]}]}),
    );
    json!({"nodeSelectorTerms": terms.collect::<Vec<_>>()})
}

#[test]
fn taints_and_affinities_determine_whether_a_pod_is_rescheduled() {
    let taint = |items: &mut Vec<Value>| {
        items[NODE_B]["spec"]["taints"] = json!([{"key": "gpu", "effect": "NoSchedule"}])
    };
    assert_eq!(runs_after_drain(|_| ()), [RunOutcome::Yes]);
    assert_eq!(runs_after_drain(taint), [RunOutcome::Never]);
    let tolerated = runs_after_drain(|items| {
        taint(items);
        items[POD]["spec"]["tolerations"] = json!([{"key": "gpu", "operator": "Exists"}]);
    });
    assert_eq!(tolerated, [RunOutcome::Yes]);
    for (terms, runs) in [
        (&["a"][..], RunOutcome::Never),
        (&["a", "b"], RunOutcome::Yes),
    ] {
        assert_eq!(
            runs_after_drain(
                |items| items[VOLUME]["spec"]["nodeAffinity"]["required"] = racks(terms)
            ),
            [runs]
        );
        let affinity = json!({"nodeAffinity": {REQUIRED: racks(terms)}});
        assert_eq!(
            runs_after_drain(|items| items[POD]["spec"]["affinity"] = affinity),
            [runs]
        );
    }
}

#[test]
fn unsimulated_pods_use_resources_and_attachment_slots() {
    for (resource, amount, runs) in [
        ("cpu", "1.5", RunOutcome::Yes),
        ("cpu", "1501m", RunOutcome::Never),
        ("memory", "3100Mi", RunOutcome::Never),
    ] {
        let prediction = runs_after_drain(|items| {
            items[OTHER_POD]["spec"]["containers"][0]["resources"]["requests"][resource] =
                amount.into()
        });
        assert_eq!(prediction, [runs], "{resource} {amount}");
    }
    for (count, runs) in [(1, RunOutcome::Never), (2, RunOutcome::Yes)] {
        let spec = json!({"drivers": [{"name": "disk", "allocatable": {"count": count}}]});
        let csi_node = json!({"kind": "CSINode", "metadata": {"name": "b"}, "spec": spec});
        assert_eq!(runs_after_drain(|items| items.push(csi_node)), [runs]);
    }
}

#[test]
fn the_owner_determines_whether_a_pod_is_recreated() {
    let with_owners = |owners: Value| {
        runs_after_drain(|items| items[POD]["metadata"]["ownerReferences"] = owners)
    };
    assert_eq!(with_owners(json!([])), [RunOutcome::Never]);
    assert_eq!(
        with_owners(json!([{"kind": "Cluster", "name": "db"}])),
        [RunOutcome::Unknown]
    );
    assert_eq!(
        with_owners(
            json!([{"apiVersion": "apps.kruise.io/v1", "kind": "StatefulSet", "name": "db"}])
        ),
        [RunOutcome::Unknown]
    );
    // No StatefulSet in the dump has this UID, so the owner no longer exists.
    assert_eq!(
        with_owners(json!([{"kind": "StatefulSet", "name": "db", "uid": "1"}])),
        [RunOutcome::Never]
    );
    // A drain does not evict DaemonSet pods.
    assert_eq!(
        with_owners(json!([{"kind": "DaemonSet", "name": "db"}])),
        []
    );
}

#[test]
fn a_pod_removed_by_a_scale_down_is_not_reported() {
    let set = json!({
        "kind": "StatefulSet",
        "metadata": {"namespace": "shop", "name": "db"},
        "spec": {"template": {"spec": {}}},
    });
    let prediction = predict(&scale("shop", 0), |items| items.push(set));
    assert_eq!(prediction.pods, []);
}

#[test]
fn an_ambiguous_target_is_an_error() {
    let delete = delete(Kind::Pod, "", "db-0");
    let error = what_if(&cluster(|_| ()), &delete, Lang::En).unwrap_err();
    assert_eq!(
        error,
        "pod/db-0 exists in several namespaces: select one with -n"
    );
}

#[test]
fn pods_with_the_same_name_are_distinguished_by_namespace() {
    let observed =
        cluster(|items| items[NODE_A]["status"]["conditions"][0]["status"] = "Unknown".into());
    let [diagnostic] = &diagnose_all(&observed, Lang::En).items[..] else {
        panic!("expected exactly one diagnostic")
    };
    assert_eq!(
        (diagnostic.namespace.as_str(), diagnostic.resolution),
        ("shop", Resolution::NeedsAction)
    );
    let pictures = tsunagu_why::pictures(&observed, diagnostic).unwrap();
    assert_eq!(pictures.now.nodes[0].name, "a");
}

#[test]
fn pods_compete_for_both_cpu_and_memory() {
    for (resource, amount) in [("cpu", "1200m"), ("memory", "2500Mi")] {
        let prediction = runs_after_drain(|items| {
            items.extend(db("third", "a"));
            items[POD]["spec"]["containers"][0]["resources"]["requests"][resource] = amount.into();
        });
        assert_eq!(
            prediction,
            [RunOutcome::Maybe, RunOutcome::Unknown],
            "{resource}"
        );
    }
}

#[test]
fn anti_affinity_of_operator_pods_and_node_name_affinity_are_honored() {
    let anti_affinity = runs_after_drain(|items| {
        items[OTHER_POD]["metadata"] =
            json!({"namespace": "shop", "name": "db-1", "labels": {"app": "db"}});
        items[OTHER_POD]["spec"]["volumes"] = json!([]);
        items[POD]["metadata"]["labels"] = json!({"app": "db"});
        items[POD]["metadata"]["ownerReferences"][0]["kind"] = "Cluster".into();
        let term = json!({
            "topologyKey": "kubernetes.io/hostname",
            "labelSelector": {"matchLabels": {"app": "db"}},
        });
        items[POD]["spec"]["affinity"]["podAntiAffinity"][REQUIRED] = json!([term]);
    });
    let terms =
        json!([{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a"]}]}]);
    let pinned = runs_after_drain(|items| {
        items[POD]["spec"]["affinity"]["nodeAffinity"][REQUIRED]["nodeSelectorTerms"] = terms
    });
    assert_eq!([anti_affinity, pinned], [[RunOutcome::Never]; 2]);
}

#[test]
fn an_ephemeral_volume_does_not_pin_its_pod_and_a_crashing_pod_may_crash_again() {
    let ephemeral = runs_after_drain(|items| {
        let spec = json!({"storageClassName": "disk", "accessModes": ["ReadWriteOnce"]});
        items[POD]["spec"]["volumes"] =
            json!([{"name": "tmp", "ephemeral": {"volumeClaimTemplate": {"spec": spec}}}]);
        items.push(
            json!({"kind": "StorageClass", "metadata": {"name": "disk"}, "provisioner": "disk"}),
        );
        items[CLAIM]["metadata"]["name"] = "db-0-tmp".into();
        items[VOLUME]["spec"]["claimRef"]["name"] = "db-0-tmp".into();
        items[VOLUME]["spec"]["nodeAffinity"]["required"] = racks(&["a"]);
    });
    let crashed = runs_after_drain(|items| {
        items[POD]["status"]["containerStatuses"] =
            json!([{"state": {"terminated": {"reason": "Error"}}}])
    });
    assert_eq!(
        [ephemeral, crashed],
        [[RunOutcome::Yes], [RunOutcome::Unknown]]
    );
}

#[test]
fn every_obstacle_to_rescheduling_is_detected() {
    let changes: [fn(&mut Vec<Value>); 5] = [
        |items| items[NODE_A]["status"]["conditions"][0]["status"] = "Unknown".into(),
        |items| items[NODE_B]["status"]["allocatable"]["pods"] = "1".into(),
        |items| {
            items.push(
                json!({"kind": "CSINode", "metadata": {"name": "b"}, "spec": {"drivers": []}}),
            )
        },
        |items| {
            for pod in [POD, OTHER_POD] {
                items[pod]["spec"]["containers"][0]["ports"] = json!([{"hostPort": 80}]);
            }
        },
        |items| {
            for (object, zone) in [(NODE_A, "one"), (VOLUME, "one"), (NODE_B, "two")] {
                items[object]["metadata"]["labels"]["topology.kubernetes.io/zone"] = zone.into();
            }
        },
    ];
    assert_eq!(changes.map(runs_after_drain), [[RunOutcome::Never]; 5]);
}

#[test]
fn verdicts_match_what_happened_on_a_real_control_plane() {
    let predict_for = |case: &str, action| {
        what_if(
            &read(&recorded_dump(&format!("what-if-{case}"))),
            &action,
            Lang::En,
        )
        .unwrap()
    };
    for (case, reason) in [
        ("bare-pod-no-pvc", "no controller: shop10/tool"),
        ("pvc-terminating", "pv/pvc-9d7053cd"),
        ("pvc-terminating", "gets an empty volume"),
        ("emptydir", "--delete-emptydir-data"),
        ("pdb-blocks", "PodDisruptionBudget db blocks"),
        ("pod-affinity", "pod affinity"),
        ("priority-preempts-db", "to be preempted"),
        ("quota-refuses-replacement", "ResourceQuota team"),
        ("spread-host", "topology spread"),
        ("stateless-no-room", "insufficient resources"),
    ] {
        assert_verdict(
            predict_for(case, drain_action("node-a")),
            Verdict::ProblemFound,
            reason,
        );
    }
    let scaled = predict_for("scale-down-deletes-pvc", scale("shop24", 1));
    assert_eq!(
        scaled.deletes,
        ["pv/pvc-7d922eee-1a37-4ec2-81bf-8aa19ac3512e"]
    );
    assert!(
        scaled.retain_commands[0].starts_with("kubectl patch pv pvc-7d922eee")
            && scaled.retain_commands[0].contains("Retain")
    );
    assert_verdict(scaled, Verdict::ProblemFound, "data would be lost");
    assert_verdict(
        predict_for("scale-down-deletes-pvc", scale("shop24", 3)),
        Verdict::NoProblemFound,
        "db-2",
    );
    assert_verdict(
        predict_for("safe-lose-share", Action::LoseNode("node-a".into())),
        Verdict::NoProblemFound,
        "web",
    );
    assert_verdict(
        predict_for("safe-pdb-allows", drain_action("node-a")),
        Verdict::NoProblemFound,
        "web",
    );
    assert_verdict(
        predict_for("safe-statefulset-daemonset", drain_action("node-a")),
        Verdict::NoProblemFound,
        "db-0",
    );
    assert_eq!(
        predict_for("one-namespace-dump", drain_action("node-a")).namespaces,
        ["shop7"]
    );
}

#[test]
fn a_missing_kind_is_reported() {
    for kind in [
        "Pod",
        "Node",
        "PersistentVolumeClaim",
        "PersistentVolume",
        "VolumeAttachment",
        "StatefulSet",
        "CSINode",
    ] {
        let mut items = objects(|_| ());
        items.retain(|item| item["kind"] != kind);
        let prediction = what_if(&read(&dump(&items)), &drain_action("a"), Lang::En).unwrap();
        let name = match kind {
            "PersistentVolumeClaim" => "PVC",
            "PersistentVolume" => "PV",
            other => other,
        };
        assert_verdict(
            prediction,
            Verdict::Unknown,
            &format!("list of {name} objects"),
        );
    }
    let requested = format!(
        "$ kubectl get po,no,quota,limits -A -o json\n{}",
        dump(&objects(|_| ()))
    );
    assert_verdict(
        what_if(&read(&requested), &drain_action("a"), Lang::En).unwrap(),
        Verdict::Unknown,
        "list of PodDisruptionBudget objects",
    );
    let one_namespace =
        drain(|items| items.retain(|item| item["metadata"]["namespace"] != "other"));
    assert_verdict(one_namespace, Verdict::Unknown, "only namespace shop");
}

#[test]
fn an_unmodeled_field_of_an_evicted_pod_makes_the_verdict_unknown() {
    let by_namespace_label =
        json!([{"topologyKey": "rack", "namespaceSelector": {"matchLabels": {"a": "b"}}}]);
    for (field, value) in [
        ("schedulerName", json!("volcano")),
        ("schedulingGates", json!([{"name": "kueue"}])),
        ("resourceClaims", json!([{"name": "gpu"}])),
        ("fieldOfAFutureVersion", json!({})),
        (
            "tolerations",
            json!([{"key": "sla", "operator": "Gt", "value": "9"}]),
        ),
        ("volumes", json!([{"name": "data", "iscsi": {}}])),
        (
            "volumes",
            json!([{"name": "data", "hostPath": {"type": "Directory"}}]),
        ),
        (
            "affinity",
            json!({"podAntiAffinity": {REQUIRED: by_namespace_label}}),
        ),
    ] {
        assert_verdict(
            drain(|items| items[POD]["spec"][field] = value.clone()),
            Verdict::Unknown,
            &format!("spec.{field}"),
        );
        assert_verdict(
            drain(|items| items[OTHER_POD]["spec"][field] = value),
            Verdict::NoProblemFound,
            "db-0",
        );
    }
    let finalizer =
        drain(|items| items[POD]["metadata"]["finalizers"] = json!(["example.com/hold"]));
    assert_verdict(finalizer, Verdict::Unknown, "metadata.finalizers");
}

#[test]
fn a_pdb_allows_one_eviction_at_a_time_while_replacements_start() {
    for (desired, verdict) in [(1, Verdict::NoProblemFound), (2, Verdict::ProblemFound)] {
        for node in ["a", "b"] {
            assert_problem_or_none(
                drain(|items| items.extend([stateless("web", node), budget(desired)])),
                verdict,
                "team blocks",
            );
        }
    }
    let stuck = drain(|items| {
        items.extend([stateless("web", "a"), budget(1)]);
        items[NODE_B]["spec"]["unschedulable"] = true.into();
    });
    assert_verdict(
        stuck,
        Verdict::ProblemFound,
        "team blocks the eviction of shop/web",
    );
    let two_budgets = drain(|items| {
        items.push(budget(0));
        items.push_mut(budget(0))["metadata"]["name"] = "second".into();
    });
    assert_verdict(two_budgets, Verdict::ProblemFound, "more than one");
    let crashing = drain(|items| {
        items.push(budget(1));
        items.push_mut(stateless("web", "b"))["status"]["containerStatuses"][0]["ready"] =
            false.into();
    });
    assert_verdict(crashing, Verdict::ProblemFound, "team blocks");
    assert_verdict(
        drain(|items| items.push_mut(budget(0))["status"] = json!({})),
        Verdict::Unknown,
        "pdb/team",
    );
}

#[test]
fn drain_flags_disable_the_matching_checks() {
    let all_flags = DrainOptions {
        force: true,
        delete_emptydir_data: true,
        disable_eviction: true,
    };
    let prediction = predict(&Action::Drain("a".into(), all_flags), |items| {
        items[POD]["spec"]["volumes"] = json!([{"name": "tmp", "emptyDir": {}}]);
        items.push(budget(1));
    });
    assert_verdict(prediction, Verdict::NoProblemFound, "db-0");
    let bare = predict(&Action::Drain("a".into(), all_flags), |items| {
        items[POD]["metadata"]["ownerReferences"] = json!([])
    });
    assert_eq!(
        (bare.verdict, bare.blockers.len()),
        (Verdict::ProblemFound, 0)
    );
}

#[test]
fn a_quota_applies_to_the_replacement_after_limit_range_defaults() {
    let quota = |resource: &str, hard, used| {
        policy(
            "ResourceQuota",
            json!({"hard": {resource: hard}}),
            json!({"used": {resource: used}}),
        )
    };
    for (resource, hard, used, verdict) in [
        ("cpu", "1", "1", Verdict::NoProblemFound),
        ("cpu", "1", "1001m", Verdict::ProblemFound),
        ("pods", "1", "2", Verdict::ProblemFound),
        ("limits.cpu", "8", "0", Verdict::ProblemFound),
    ] {
        assert_problem_or_none(
            drain(|items| items.push(quota(resource, hard, used))),
            verdict,
            "ResourceQuota team",
        );
    }
    for (scope, verdict) in [
        ("BestEffort", Verdict::NoProblemFound),
        ("NotBestEffort", Verdict::ProblemFound),
    ] {
        let prediction = drain(|items| {
            items.push_mut(quota("pods", "0", "1"))["spec"]["scopes"] = json!([scope])
        });
        assert_problem_or_none(prediction, verdict, "ResourceQuota team");
    }
    let range = |field: &str| {
        policy(
            "LimitRange",
            json!({"limits": [{"type": "Container", field: {"cpu": "1"}}]}),
            json!({}),
        )
    };
    assert_verdict(
        drain(|items| items.extend([quota("limits.cpu", "8", "0"), range("default")])),
        Verdict::NoProblemFound,
        "db-0",
    );
    assert_verdict(
        drain(|items| items.push(range("min"))),
        Verdict::Unknown,
        "limitrange/team",
    );
    assert_verdict(
        predict(&scale("shop", 2), |items| {
            items.push(quota("pods", "1", "1"))
        }),
        Verdict::ProblemFound,
        "ResourceQuota team",
    );
}

#[test]
fn affinity_works_on_any_topology_key_and_across_namespaces() {
    for (kind, namespace, verdict) in [
        ("podAntiAffinity", "other", Verdict::ProblemFound),
        ("podAntiAffinity", "shop", Verdict::NoProblemFound),
        ("podAffinity", "other", Verdict::NoProblemFound),
        ("podAffinity", "empty", Verdict::ProblemFound),
    ] {
        let term = json!({"topologyKey": "rack", "labelSelector": {}, "namespaces": [namespace]});
        assert_problem_or_none(
            drain(|items| items[POD]["spec"]["affinity"][kind][REQUIRED] = json!([term])),
            verdict,
            "affinity",
        );
    }
    let term = json!({"topologyKey": "rack", "labelSelector": {}, "namespaceSelector": {}});
    let rejected = drain(|items| {
        items[OTHER_POD]["spec"]["affinity"]["podAntiAffinity"][REQUIRED] = json!([term])
    });
    assert_verdict(rejected, Verdict::ProblemFound, "anti-affinity");
}

#[test]
fn a_cordoned_node_counts_for_topology_spread_unless_taints_are_honored() {
    for (max_skew, taints, min_domains, verdict) in [
        (1, "Ignore", 1, Verdict::ProblemFound),
        (2, "Ignore", 1, Verdict::NoProblemFound),
        (1, "Honor", 1, Verdict::NoProblemFound),
        (1, "Honor", 2, Verdict::ProblemFound),
    ] {
        let prediction = drain(|items| {
            items.push(stateless("web", "b"));
            items[POD]["spec"]["topologySpreadConstraints"] = json!([{
                "topologyKey": "rack", "labelSelector": {"matchLabels": {"app": "db"}},
                "maxSkew": max_skew, "nodeTaintsPolicy": taints, "minDomains": min_domains,
            }]);
        });
        assert_problem_or_none(prediction, verdict, "topology spread");
    }
}

#[test]
fn requests_include_extended_resources_and_sidecars() {
    let gpu = json!({"resources": {"limits": {"example.com/gpu": "1"}}});
    for (restart_policy, verdict) in [
        ("Never", Verdict::NoProblemFound),
        ("Always", Verdict::ProblemFound),
    ] {
        let prediction = drain(|items| {
            items[NODE_B]["status"]["allocatable"]["example.com/gpu"] = "1".into();
            items[POD]["spec"]["initContainers"] = json!([gpu, gpu]);
            items[POD]["spec"]["initContainers"][0]["restartPolicy"] = restart_policy.into();
        });
        assert_problem_or_none(prediction, verdict, "insufficient resources");
    }
}

#[test]
fn the_replacement_comes_from_the_current_template() {
    for (strategy, verdict) in [
        (json!({"type": "OnDelete"}), Verdict::ProblemFound),
        (
            json!({"rollingUpdate": {"partition": 1}}),
            Verdict::NoProblemFound,
        ),
    ] {
        let prediction = drain(|items| {
            let mut set = controller(&items[POD]);
            set["spec"]["template"]["spec"]["nodeSelector"] = json!({"rack": "gone"});
            set["spec"]["updateStrategy"] = strategy;
            set["status"] = json!({"currentRevision": "old", "updateRevision": "new"});
            items[POD]["metadata"]["labels"]["controller-revision-hash"] = "old".into();
            items.push(set);
        });
        assert_problem_or_none(prediction, verdict, "nodeSelector");
    }
}

#[test]
fn an_ordered_stateful_set_waits_for_an_unready_lower_ordinal() {
    for (policy, verdict) in [
        ("OrderedReady", Verdict::ProblemFound),
        ("Parallel", Verdict::NoProblemFound),
    ] {
        let prediction = drain(|items| {
            let mut set = controller(&items[POD]);
            let mut first = stateless("db-0", "b");
            set["spec"]["replicas"] = 2.into();
            set["spec"]["podManagementPolicy"] = policy.into();
            first["metadata"] = items[POD]["metadata"].clone();
            first["status"]["containerStatuses"] =
                json!([{"state": {"waiting": {"reason": "CrashLoopBackOff"}}}]);
            items[POD]["metadata"]["name"] = "db-1".into();
            items.extend([set, first]);
        });
        assert_problem_or_none(prediction, verdict, "until db-0 is Ready");
    }
}

#[test]
fn an_eviction_uses_up_a_retry_of_a_job() {
    // `backoffLimit` defaults to 6, and the evicted pod counts as one more failure.
    for (failed, verdict) in [(5, Verdict::NoProblemFound), (6, Verdict::ProblemFound)] {
        let prediction = drain(|items| {
            items[POD]["metadata"]["ownerReferences"][0]["kind"] = "Job".into();
            items.push_mut(controller(&items[POD]))["status"]["failed"] = failed.into();
        });
        assert_problem_or_none(prediction, verdict, "backoffLimit");
    }
}

#[test]
fn the_verdict_is_unknown_if_it_depends_on_scheduler_scoring() {
    // `web` prefers `c`, but if it took the last slot on `b`, `db-0` would have no node.
    let prediction = drain(|items| {
        items.extend([node("c"), stateless("web", "a")]);
        items[NODE_B]["status"]["allocatable"]["pods"] = "2".into();
        items[VOLUME]["spec"]["nodeAffinity"]["required"] = racks(&["a", "b"]);
    });
    assert_verdict(
        prediction,
        Verdict::Unknown,
        "scheduler chooses different nodes",
    );
}

#[test]
fn a_diagnosis_is_inconclusive_if_recovery_depends_on_an_unmodeled_field() {
    for (scheduler, resolution) in [
        ("default-scheduler", Resolution::SelfResolving),
        ("volcano", Resolution::Unknown),
    ] {
        let observed = cluster(|items| {
            items[NODE_A]["status"]["conditions"][0]["status"] = "Unknown".into();
            items[NODE_A]["spec"]["taints"] =
                json!([{"key": "node.kubernetes.io/out-of-service", "effect": "NoExecute"}]);
            items[POD]["spec"]["schedulerName"] = scheduler.into();
        });
        assert_eq!(
            diagnose_all(&observed, Lang::En).items[0].resolution,
            resolution,
            "{scheduler}"
        );
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Readiness {
    Ready,
    NotReady,
}

/// Adds the pods `shop/db-1`, `shop/db-2` and so on to node `b`, without volumes, and their
/// StatefulSet.
fn add_replicas(items: &mut Vec<Value>, replicas: &[Readiness]) {
    let mut set = controller(&items[POD]);
    set["spec"]["replicas"] = (replicas.len() + 1).into();
    for (ordinal, readiness) in (1..).zip(replicas) {
        let mut pod = stateless(&format!("db-{ordinal}"), "b");
        pod["metadata"]["ownerReferences"] = items[POD]["metadata"]["ownerReferences"].clone();
        pod["status"]["containerStatuses"][0]["ready"] = (*readiness == Readiness::Ready).into();
        items.push(pod);
    }
    items.push(set);
}

#[test]
fn an_ordered_scale_down_removes_only_the_first_unhealthy_pod() {
    use Readiness::{NotReady, Ready};
    for (replicas, verdict) in [
        ([Ready, NotReady], Verdict::NoProblemFound),
        ([NotReady, Ready], Verdict::NoProblemFound),
        ([NotReady, NotReady], Verdict::ProblemFound),
    ] {
        assert_problem_or_none(
            predict(&scale("shop", 1), |items| add_replicas(items, &replicas)),
            verdict,
            "does not reach",
        );
    }
}

#[test]
fn a_scale_down_may_hang_on_a_finalizer_or_be_reverted_by_an_operator() {
    let finalizer = predict(&scale("shop", 1), |items| {
        add_replicas(items, &[Readiness::Ready]);
        let replica = items
            .iter_mut()
            .find(|item| item["metadata"]["name"] == "db-1");
        replica.unwrap()["metadata"]["finalizers"] = json!(["example.com/hold"]);
    });
    assert_verdict(finalizer, Verdict::Unknown, "metadata.finalizers");
    let operator = predict(&scale("shop", 0), |items| {
        items.push_mut(controller(&items[POD]))["metadata"]["ownerReferences"] =
            json!([{"apiVersion": "example.com/v1", "kind": "Database", "name": "main"}]);
    });
    assert_verdict(operator, Verdict::Unknown, "managed by main");
}

#[test]
fn a_quota_for_the_default_class_applies_to_a_template_without_a_class() {
    for (hard, verdict) in [("1", Verdict::ProblemFound), ("2", Verdict::NoProblemFound)] {
        let prediction = predict(&scale("shop", 2), |items| {
            let mut set = controller(&items[POD]);
            let count = "disk.storageclass.storage.k8s.io/persistentvolumeclaims";
            set["spec"]["template"]["spec"]["volumes"] = json!([]);
            set["spec"]["volumeClaimTemplates"] =
                json!([{"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"]}}]);
            let metadata = json!({
                "name": "disk",
                "annotations": {"storageclass.kubernetes.io/is-default-class": "true"},
            });
            let class = json!({
                "kind": "StorageClass",
                "metadata": metadata,
                "provisioner": "disk",
                "volumeBindingMode": "WaitForFirstConsumer",
            });
            items[CLAIM]["spec"]["storageClassName"] = "disk".into();
            items.extend([
                set,
                class,
                policy(
                    "ResourceQuota",
                    json!({"hard": {count: hard}}),
                    json!({"used": {count: "1"}}),
                ),
            ]);
        });
        assert_problem_or_none(prediction, verdict, "ResourceQuota team");
    }
}

#[test]
fn deleting_a_pod_on_an_unreachable_node_hangs() {
    for (ready, verdict) in [
        ("True", Verdict::NoProblemFound),
        ("Unknown", Verdict::ProblemFound),
    ] {
        let prediction = predict(&delete_web(), |items| {
            items.push(stateless("web", "a"));
            items[NODE_A]["status"]["conditions"][0]["status"] = ready.into();
        });
        assert_problem_or_none(prediction, verdict, "shop/web stays Terminating");
    }
}

#[test]
fn a_generic_ephemeral_volume_needs_an_attachment_slot() {
    for (count, verdict, reason) in [
        (1, Verdict::Unknown, "spec.volumes.ephemeral"),
        (3, Verdict::NoProblemFound, "web"),
    ] {
        let prediction = predict(&delete_web(), |items| {
            let spec = json!({"storageClassName": "disk", "accessModes": ["ReadWriteOnce"]});
            items.push_mut(stateless("web", "a"))["spec"]["volumes"] =
                json!([{"name": "tmp", "ephemeral": {"volumeClaimTemplate": {"spec": spec}}}]);
            items.push(json!({
                "kind": "PersistentVolumeClaim",
                "metadata": {"namespace": "shop", "name": "web-tmp"},
            }));
            items.push(json!({
                "kind": "StorageClass",
                "metadata": {"name": "disk"},
                "provisioner": "disk",
            }));
            let spec = json!({"drivers": [{"name": "disk", "allocatable": {"count": count}}]});
            items.push(json!({"kind": "CSINode", "metadata": {"name": "b"}, "spec": spec}));
        });
        assert_verdict(prediction, verdict, reason);
    }
}

#[test]
fn a_command_line_without_all_namespaces_marks_a_partial_dump() {
    let kinds = "po,pvc,pv,no,volumeattachments,sc,csinodes,csidrivers,deploy,rs,sts,pdb,quota,limits,hpa,ns";
    for (scope, verdict) in [
        ("-n shop7", Verdict::Unknown),
        ("", Verdict::Unknown),
        ("-A", Verdict::NoProblemFound),
    ] {
        let input = format!(
            "$ kubectl get {kinds} {scope} -o yaml\n{}---\n{:#}\n",
            recorded_dump("what-if-one-namespace-dump"),
            namespace("shop7", json!({}))
        );
        let reason = if verdict == Verdict::NoProblemFound {
            "db-0"
        } else {
            "only namespace shop7"
        };
        assert_verdict(
            what_if(&read(&input), &drain_action("node-a"), Lang::En).unwrap(),
            verdict,
            reason,
        );
    }
}

#[test]
fn a_scale_down_reports_the_retained_pvs_that_lose_their_pvc() {
    let input = recorded_dump("what-if-scale-down-deletes-pvc").replace(
        "persistentVolumeReclaimPolicy: Delete",
        "persistentVolumeReclaimPolicy: Retain",
    );
    let prediction = what_if(&read(&input), &scale("shop24", 1), Lang::En).unwrap();
    assert_verdict(
        prediction,
        Verdict::NoProblemFound,
        "their PVCs are deleted: pvc-7d922eee",
    );
}

#[test]
fn a_scale_up_is_inconclusive_if_the_pod_needs_an_existing_host_path() {
    let prediction = predict(&scale("shop", 2), |items| {
        items[POD]["spec"]["volumes"] =
            json!([{"name": "data", "hostPath": {"type": "Directory"}}]);
    });
    assert_verdict(prediction, Verdict::Unknown, "spec.volumes.hostPath");
}

#[test]
fn a_nominated_pod_competes_for_the_remaining_node() {
    let prediction = drain(|items| {
        items.push_mut(stateless("batch", ""))["status"] =
            json!({"phase": "Pending", "nominatedNodeName": "b"});
    });
    assert_verdict(
        prediction,
        Verdict::Unknown,
        "pod/batch is about to be scheduled",
    );
}

#[test]
fn a_missing_kind_does_not_hide_a_pvc_that_is_deleted_with_its_owner() {
    let make_pod_own_claim = |items: &mut Vec<Value>| {
        items[POD]["spec"]["volumes"] = json!([]);
        items[CLAIM]["metadata"]["ownerReferences"] = json!([{"kind": "Pod", "name": "db-0"}]);
    };
    let without = |kind: &str| {
        drain(|items| {
            make_pod_own_claim(items);
            items.retain(|item| item["kind"] != kind);
        })
    };
    assert_eq!(drain(make_pod_own_claim).deletes, ["pv/shop"]);
    assert_verdict(
        without("PersistentVolume"),
        Verdict::Unknown,
        "list of PV objects",
    );
    assert_verdict(
        without("PersistentVolumeClaim"),
        Verdict::Unknown,
        "list of PVC objects",
    );
}

#[test]
fn a_pvc_survives_while_another_owner_exists() {
    let owners = json!([{"kind": "Pod", "name": "db-0"}, {"kind": "ConfigMap", "name": "keeper"}]);
    assert_verdict(
        drain(|items| items[CLAIM]["metadata"]["ownerReferences"] = owners),
        Verdict::NoProblemFound,
        "db-0",
    );
}

#[test]
fn a_failed_job_that_is_cleaned_up_deletes_its_pvc() {
    let deletes = |ttl: Option<u32>| {
        let prediction = drain(|items| {
            items[POD]["metadata"]["ownerReferences"][0]["kind"] = "Job".into();
            items[CLAIM]["metadata"]["ownerReferences"] =
                items[POD]["metadata"]["ownerReferences"].clone();
            let spec = &mut items.push_mut(controller(&items[POD]))["spec"];
            spec["backoffLimit"] = 0.into();
            if let Some(ttl) = ttl {
                spec["ttlSecondsAfterFinished"] = ttl.into();
            }
        });
        prediction.deletes
    };
    assert_eq!(deletes(Some(60)), ["pv/shop"]);
    assert!(deletes(None).is_empty());
}

#[test]
fn a_dump_that_mixes_clusters_is_inconclusive() {
    let tail = "$ kubectl get pdb -A --context dev\nNo resources found\n";
    let input = read(&(dump(&objects(|_| ())) + tail));
    assert_verdict(
        what_if(&input, &drain_action("a"), Lang::En).unwrap(),
        Verdict::Unknown,
        "different clusters",
    );
}

#[test]
fn a_forbidden_or_truncated_list_is_not_treated_as_empty() {
    for (tail, reason) in [
        (
            "Error from server (Forbidden): poddisruptionbudgets.policy is forbidden: User \"dev\" cannot list\n",
            "list of PodDisruptionBudget objects",
        ),
        (
            "apiVersion: v1\nitems:\n- apiVersion: policy/v1\n  kind: PodDisruptionBudget\n",
            "truncated",
        ),
        (
            "{\"kind\": \"List\", \"items\": [{\"kind\": \"PodDisruptionBudget\"},\n",
            "truncated",
        ),
        ("  spec:\n    minAvailable: 1\nkind: List\n", "truncated"),
        ("kind: List\nitems:\n- *budget\n", "malformed"),
        (
            "kind: List\nitems:\n  kind: PodDisruptionBudget\n",
            "malformed",
        ),
        ("{\n    \"apiVer", "truncated"),
        ("apiVer", "truncated"),
        ("...\n", "truncated"),
        (
            "kind: PodDisruptionBudget\nmetadata: {name: db}\nspec:\n  selector: {\n",
            "malformed",
        ),
    ] {
        let input = read(&(dump(&objects(|_| ())) + tail));
        assert_verdict(
            what_if(&input, &drain_action("a"), Lang::En).unwrap(),
            Verdict::Unknown,
            reason,
        );
    }
}

#[test]
fn a_replacement_inherits_only_resources_that_a_webhook_set() {
    // The running pod requests 2 CPUs, and only 1500m is free on `b`, so the replacement fits only
    // if it does not inherit that request. `template` holds the requests in the StatefulSet's
    // template, and `metadata` is merged into the metadata of the running pod.
    let predict = |template: Value, metadata: Value| {
        drain(|items| {
            items[POD]["spec"]["containers"][0]["resources"]["requests"] = template;
            let mut set = controller(&items[POD]);
            set["status"] = json!({"currentRevision": "1", "updateRevision": "1"});
            items[POD]["metadata"]["labels"]["controller-revision-hash"] = "1".into();
            items[POD]["metadata"]
                .as_object_mut()
                .unwrap()
                .extend(metadata.as_object().cloned().unwrap());
            items[POD]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "2".into();
            items.extend([set, policy("LimitRange", json!({}), json!({}))]);
        })
    };
    let small = json!({"cpu": "500m"});
    let defaulted = json!({"annotations": {"kubernetes.io/limit-ranger": "set"}});
    assert_verdict(
        predict(json!({}), json!({})),
        Verdict::ProblemFound,
        "insufficient resources",
    );
    assert_verdict(
        predict(json!({}), defaulted.clone()),
        Verdict::NoProblemFound,
        "db-0",
    );
    assert_verdict(
        predict(small.clone(), defaulted),
        Verdict::ProblemFound,
        "insufficient resources",
    );
    // A generation above 1 means that the pod was edited, possibly by an in-place resize.
    assert_verdict(
        predict(small, json!({"generation": 2})),
        Verdict::Unknown,
        "containers.resources",
    );
}

#[test]
fn a_workload_that_waits_for_quota_competes_with_the_replacement() {
    for (pods, verdict, reason) in [
        ("1", Verdict::Unknown, "replicaset/web is waiting"),
        ("2", Verdict::NoProblemFound, "db-0"),
    ] {
        let prediction = drain(|items| {
            items.push_mut(controller(&stateless("web", "")))["status"] = json!({"replicas": 0});
            items.push(policy(
                "ResourceQuota",
                json!({"hard": {"pods": pods}}),
                json!({"used": {"pods": "1"}}),
            ));
        });
        assert_verdict(prediction, verdict, reason);
    }
}

#[test]
fn a_pod_level_limit_is_a_request_only_if_no_container_has_one() {
    for (requests, verdict) in [
        (json!({"cpu": "500m"}), Verdict::NoProblemFound),
        (json!({}), Verdict::ProblemFound),
    ] {
        let prediction = drain(|items| {
            items[POD]["spec"]["resources"] = json!({"limits": {"cpu": "2"}});
            items[POD]["spec"]["containers"][0]["resources"]["requests"] = requests;
        });
        assert_problem_or_none(prediction, verdict, "insufficient resources");
    }
}

#[test]
fn a_statefulset_pod_is_recreated_with_its_name_label() {
    let selector = json!({"matchLabels": {"statefulset.kubernetes.io/pod-name": "db-0"}});
    let prediction = drain(|items| {
        let set = controller(&items[POD]);
        items[POD]["metadata"]["labels"]["statefulset.kubernetes.io/pod-name"] = "db-0".into();
        items.push_mut(stateless("guard", "b"))["spec"]["affinity"]["podAntiAffinity"][REQUIRED] =
            json!([{"topologyKey": "rack", "labelSelector": selector}]);
        items.push(set);
    });
    assert_verdict(prediction, Verdict::ProblemFound, "anti-affinity");
}

#[test]
fn a_scale_up_is_inconclusive_if_allowed_topologies_has_several_keys() {
    let input = recorded_dump("what-if-scale-down-deletes-pvc").replace(
        "\n  kind: StorageClass\n",
        "\n  kind: StorageClass\n  allowedTopologies:\n  - matchLabelExpressions:\n    \
         - {key: topology.kubernetes.io/zone, values: [zone-1]}\n    - {key: pool, values: [fast]}\n",
    );
    let prediction = what_if(&read(&input), &scale("shop24", 3), Lang::En).unwrap();
    assert_verdict(prediction, Verdict::Unknown, "allowedTopologies");
}

#[test]
fn scaling_counts_the_replicas_from_the_start_ordinal() {
    for start in [1, 100_000] {
        let name = |position: u32| format!("db-{}", start + position);
        let input = recorded_dump("what-if-scale-down-deletes-pvc")
            .replace("db-1", &name(1))
            .replace("db-0", &name(0))
            .replace(
                "podManagementPolicy:",
                &format!("ordinals: {{start: {start}}}\n    podManagementPolicy:"),
            );
        let scale_to = |count| what_if(&read(&input), &scale("shop24", count), Lang::En).unwrap();

        let down = scale_to(1);
        // The PV of the second replica.
        assert_eq!(
            down.deletes,
            ["pv/pvc-7d922eee-1a37-4ec2-81bf-8aa19ac3512e"]
        );
        assert!(down.pods.is_empty() && down.unknown.is_empty(), "{down:#?}");
        assert_verdict(
            scale_to(3),
            Verdict::NoProblemFound,
            &format!("{} should run", name(2)),
        );
    }
}

#[test]
fn a_pod_that_a_deployment_would_add_is_named_after_the_deployment() {
    let observed = read(&recorded_dump("what-if-safe-lose-share"));
    let action = Action::Scale {
        namespace: String::new(),
        kind: Kind::Deployment,
        name: "web".into(),
        replicas: 2,
    };
    let prediction = what_if(&observed, &action, Lang::En).unwrap();
    assert_eq!(
        prediction.pods[0].display_name(Lang::En),
        "shop27/web (new pod)"
    );
    assert_verdict(
        prediction,
        Verdict::NoProblemFound,
        "a new pod of Deployment web should run",
    );
}

/// Predicts an action on a dump in `fixtures`, after applying `change` to its objects.
fn predict_fixture(name: &str, action: &Action, change: impl FnOnce(&mut Vec<Value>)) -> WhatIf {
    let text = fs::read_to_string(format!("tests/fixtures/{name}.json")).unwrap();
    let mut list: Value = serde_json::from_str(&text).unwrap();
    let items = list["items"].as_array_mut().unwrap();
    change(items);
    what_if(&read(&dump(items)), action, Lang::En).unwrap()
}

fn scale_deployment(name: &str, replicas: u32) -> Action {
    Action::Scale {
        namespace: String::new(),
        kind: Kind::Deployment,
        name: name.into(),
        replicas,
    }
}

fn delete_pod(pod: &str) -> Action {
    delete(Kind::Pod, "", pod)
}

fn namespace(name: &str, labels: Value) -> Value {
    let metadata = json!({"name": name, "labels": labels});
    json!({"kind": "Namespace", "metadata": metadata, "status": {"phase": "Active"}})
}

fn first<'a>(items: &'a mut [Value], kind: &str) -> &'a mut Value {
    items.iter_mut().find(|item| item["kind"] == kind).unwrap()
}

#[test]
fn an_autoscaler_overrides_a_count_outside_its_range() {
    for (replicas, [min, max], verdict, reason) in [
        (1, [2, 5], Verdict::ProblemFound, "replicas to 2"),
        (
            0,
            [2, 5],
            Verdict::NoProblemFound,
            "no pod would have to start",
        ),
        (1, [1, 5], Verdict::NoProblemFound, "a new pod"),
    ] {
        let action = scale_deployment("nextcloud", replicas);
        let prediction = predict_fixture("hpa-min-replicas-rwo", &action, |items| {
            let spec = &mut first(items, "HorizontalPodAutoscaler")["spec"];
            (spec["minReplicas"], spec["maxReplicas"]) = (min.into(), max.into());
        });
        assert_verdict(prediction, verdict, reason);
    }
    // The PVC is deleted before the autoscaler restores the count.
    let input = recorded_dump("what-if-scale-down-deletes-pvc")
        + "---
kind: HorizontalPodAutoscaler
metadata: {namespace: shop24, name: db}
spec: {minReplicas: 2, maxReplicas: 2, scaleTargetRef: {kind: StatefulSet, name: db}}
";
    let predict = |replicas| what_if(&read(&input), &scale("shop24", replicas), Lang::En).unwrap();
    assert_verdict(predict(1), Verdict::ProblemFound, "data would be lost");
    assert_verdict(predict(3), Verdict::Unknown, "replicas to 2");
}

#[test]
fn a_replacement_must_meet_the_enforced_pod_security_level() {
    let predict = |level: &str, spec: Value, context: Value| {
        predict_fixture(
            "pod-security-enforced-later",
            &delete_pod("mariadb-0"),
            |items| {
                let set = first(items, "StatefulSet");
                set["status"] = Value::Null;
                let template = &mut set["spec"]["template"]["spec"];
                template["securityContext"] = spec;
                template["containers"][0]["securityContext"] = context;
                items.push(namespace(
                    "legacy",
                    json!({"pod-security.kubernetes.io/enforce": level}),
                ));
            },
        )
    };
    let pod = json!({"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}});
    let container = json!({"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}});
    for (level, field, value, verdict) in [
        (
            "restricted",
            "runAsUser",
            json!(1000),
            Verdict::NoProblemFound,
        ),
        ("restricted", "runAsUser", json!(0), Verdict::ProblemFound),
        (
            "restricted",
            "runAsNonRoot",
            json!(false),
            Verdict::ProblemFound,
        ),
        (
            "restricted",
            "capabilities",
            json!({}),
            Verdict::ProblemFound,
        ),
        (
            "baseline",
            "capabilities",
            json!({"add": ["CHOWN"]}),
            Verdict::NoProblemFound,
        ),
        (
            "baseline",
            "capabilities",
            json!({"add": ["NET_RAW"]}),
            Verdict::ProblemFound,
        ),
        ("baseline", "procMount", json!("Unmasked"), Verdict::Unknown),
        (
            "privileged",
            "privileged",
            json!(true),
            Verdict::NoProblemFound,
        ),
    ] {
        let mut container = container.clone();
        container[field] = value;
        assert_problem_or_none(predict(level, pod.clone(), container), verdict, field);
    }
    assert_verdict(
        predict("restricted", json!({}), container),
        Verdict::ProblemFound,
        "runAsNonRoot",
    );
}

#[test]
fn a_replacement_needs_an_active_namespace() {
    let mut shop = namespace("shop", json!({}));
    shop["status"]["phase"] = "Terminating".into();
    assert_verdict(
        drain(|items| items.push(shop)),
        Verdict::ProblemFound,
        "shop is Terminating",
    );
    let unseen = drain(|items| items.push(namespace("other", json!({}))));
    assert_verdict(unseen, Verdict::Unknown, "namespace/shop is missing");
}

#[test]
fn unknown_injected_containers_are_inconclusive_under_a_quota() {
    let injection = json!({"istio-injection": "enabled"});
    for (workload, replicas, removed_kind, labels, verdict) in [
        ("worker", 3, "", json!({}), Verdict::Unknown),
        ("worker", 3, "Pod", injection.clone(), Verdict::Unknown),
        ("worker", 3, "Pod", json!({}), Verdict::NoProblemFound),
        (
            "worker",
            3,
            "ResourceQuota",
            injection.clone(),
            Verdict::NoProblemFound,
        ),
        ("frontend", 4, "", injection, Verdict::NoProblemFound),
    ] {
        let action = scale_deployment(workload, replicas);
        let prediction = predict_fixture("scale-from-zero-sidecar-quota", &action, |items| {
            let mut unrelated = first(items, "Pod").clone();
            unrelated["metadata"] = json!({"namespace": "other", "name": "unrelated"});
            items.retain(|item| item["kind"] != removed_kind);
            items.extend([unrelated, namespace("preview", labels)]);
        });
        assert_problem_or_none(prediction, verdict, "may inject containers");
    }
}

#[test]
fn a_replacement_gets_the_pvc_of_a_new_volume_claim_template() {
    let predict = |change: fn(&mut Vec<Value>)| {
        predict_fixture(
            "new-claim-template-false-alarm",
            &delete_pod("vault-0"),
            change,
        )
    };
    // The pod returns to its node while its old volume is being detached.
    assert_verdict(predict(|_| ()), Verdict::NoProblemFound, "vault-0");
    let missing_class = predict(|items| {
        first(items, "PersistentVolumeClaim")["spec"]["storageClassName"] = "typo".into();
    });
    assert_verdict(missing_class, Verdict::ProblemFound, "StorageClass");
    let unproven = predict(|items| {
        first(items, "PersistentVolumeClaim")["spec"]["dataSource"] = json!({"name": "backup"});
    });
    assert_verdict(unproven, Verdict::Unknown, "dataSource");
}

fn assert_vault_is_inconclusive(action: &Action, reason: &str, change: fn(&mut Vec<Value>)) {
    let prediction = predict_fixture("new-claim-template-false-alarm", action, change);
    assert_verdict(prediction, Verdict::Unknown, reason);
}

fn scale_vault(replicas: u32) -> Action {
    Action::Scale {
        namespace: String::new(),
        kind: Kind::StatefulSet,
        name: "vault".into(),
        replicas,
    }
}

#[test]
fn a_replica_without_the_new_volume_holds_up_a_scale_up() {
    assert_vault_is_inconclusive(&scale_vault(2), "vault-0 lacks a volume", |_| ());
}

#[test]
fn a_pod_that_would_not_get_its_data_back_is_not_cleared() {
    assert_vault_is_inconclusive(
        &delete_pod("vault-0"),
        "starts without the data on PV",
        |items| {
            let templates = &mut first(items, "StatefulSet")["spec"]["volumeClaimTemplates"];
            templates[0]["metadata"]["name"] = "renamed".into();
        },
    );
    assert_vault_is_inconclusive(&scale_vault(2), "which is on PV old", |items| {
        let mut old = first(items, "PersistentVolume").clone();
        old["metadata"]["name"] = "old".into();
        old["spec"]["claimRef"]["name"] = "data-vault-1".into();
        old["status"]["phase"] = "Released".into();
        items.push(old);
    });
    assert_vault_is_inconclusive(&scale_vault(0), "cannot be attached again", |items| {
        let metadata = &mut first(items, "PersistentVolume")["metadata"];
        metadata["deletionTimestamp"] = metadata["creationTimestamp"].clone();
    });
}

#[test]
fn the_replacement_of_an_unscheduled_daemon_pod_is_for_the_same_node() {
    let prediction = predict(&delete(Kind::Pod, "shop", "agent"), |items| {
        let container = json!({"resources": {"requests": {"cpu": "1800m"}}});
        let mut pod = json!({
            "kind": "Pod",
            "metadata": {"namespace": "shop", "name": "agent", "ownerReferences": [{"kind": "DaemonSet", "name": "agent"}]},
            "spec": {"containers": [container]},
            "status": {"phase": "Pending"},
        });
        let set = controller(&pod);
        let name = json!({"key": "metadata.name", "operator": "In", "values": ["a"]});
        pod["spec"]["affinity"]["nodeAffinity"][REQUIRED] =
            json!({"nodeSelectorTerms": [{"matchFields": [name]}]});
        items.extend([pod, set, node("empty")]);
    });
    assert_verdict(prediction, Verdict::ProblemFound, "insufficient resources");
}

#[test]
fn a_renamed_or_moved_stateful_set_is_not_cleared_to_start_empty() {
    let renamed = recorded_dump("what-if-renamed-statefulset");
    let claim_ref = "name: data-orders-0\n      namespace: orders";
    let moved = renamed.replace(
        claim_ref,
        "name: data-orders-db-0\n      namespace: staging",
    );
    let unrelated = renamed.replace(claim_ref, "name: logs-search-3\n      namespace: orders");
    let start = Action::Scale {
        namespace: "orders".into(),
        kind: Kind::StatefulSet,
        name: "orders-db".into(),
        replicas: 1,
    };
    let predict = |dump: &str| what_if(&read(dump), &start, Lang::En).unwrap();
    assert_ne!(renamed, moved);
    for dump in [&renamed, &moved] {
        assert_verdict(predict(dump), Verdict::Unknown, "pv/pvc-b4253b24");
    }
    assert_verdict(predict(&unrelated), Verdict::NoProblemFound, "orders-db-0");
}

#[test]
fn only_the_assumptions_that_could_change_the_verdict_are_stated() {
    assert_eq!(predict(&scale("shop", 0), |_| ()).assumptions, [""; 0]);
    let stuck = drain(|items| items[NODE_B]["spec"]["unschedulable"] = true.into());
    assert_eq!(stuck.assumptions, ["No autoscaler adds a node."]);
    let unseen = drain(|_| ()).assumptions.concat();
    assert!(
        unseen.contains("Pod Security") && !unseen.contains("Secret"),
        "{unseen}"
    );
    let seen = drain(|items| {
        items[POD]["spec"]["containers"][0]["envFrom"] = json!([{"secretRef": {"name": "db"}}]);
        items.push(namespace("shop", json!({})));
    });
    let seen = seen.assumptions.concat();
    assert!(
        !seen.contains("Pod Security") && seen.contains("changed: Secret."),
        "{seen}"
    );
}

/// Predicts a deletion in `shop`, whose PV has the given reclaim policy.
fn deletion(kind: Kind, name: &str, policy: &str, change: impl FnOnce(&mut Vec<Value>)) -> WhatIf {
    predict(&delete(kind, "shop", name), |items| {
        items[VOLUME]["spec"]["persistentVolumeReclaimPolicy"] = policy.into();
        change(items);
    })
}

#[test]
fn deleting_a_pvc_or_namespace_names_the_lost_pvs() {
    let unused = |items: &mut Vec<Value>| items[POD]["spec"]["volumes"] = json!([]);
    for (kind, name, in_use, if_unused) in [
        (
            Kind::Pvc,
            "data-db-0",
            Verdict::ProblemFound,
            Verdict::NoProblemFound,
        ),
        (Kind::Namespace, "shop", Verdict::Unknown, Verdict::Unknown),
    ] {
        assert_eq!(deletion(kind, name, "Delete", |_| ()).deletes, ["pv/shop"]);
        assert_eq!(deletion(kind, name, "Delete", unused).deletes, ["pv/shop"]);
        assert_verdict(
            deletion(kind, name, "Retain", |_| ()),
            in_use,
            r#""deletes": []"#,
        );
        assert_verdict(
            deletion(kind, name, "Retain", unused),
            if_unused,
            "become Released",
        );
    }
}

#[test]
fn deleting_a_workload_loses_only_the_pvcs_that_it_owns() {
    let owned = |items: &mut Vec<Value>| {
        items[POD]["spec"]["volumes"] = json!([]);
        items[CLAIM]["metadata"]["ownerReferences"] =
            json!([{"kind": "StatefulSet", "name": "db", "uid": "1"}]);
    };
    let kind = Kind::StatefulSet;
    assert_verdict(
        deletion(kind, "db", "Delete", |_| ()),
        Verdict::NoProblemFound,
        "1 pod(s)",
    );
    assert_eq!(deletion(kind, "db", "Delete", owned).deletes, ["pv/shop"]);
}

#[test]
fn stopping_a_pod_that_owns_another_is_not_cleared() {
    for action in [drain_action("a"), scale("shop", 0)] {
        let mut worker = stateless("worker", "b");
        worker["metadata"]["ownerReferences"] = json!([{"kind": "Pod", "name": "db-0"}]);
        let state = read(&dump(&[objects(|_| ()), vec![worker]].concat()));
        let prediction = what_if(&state, &action, Lang::En).unwrap();
        assert_verdict(prediction, Verdict::Unknown, "pod/worker: metadata.owner");
    }
}

#[test]
fn releasing_a_terminating_pv_is_not_cleared() {
    let prediction = deletion(Kind::Pvc, "data-db-0", "Retain", |items| {
        items[POD]["spec"]["volumes"] = json!([]);
        items[VOLUME]["metadata"]["deletionTimestamp"] = "2026-12-25T11:44:05Z".into();
    });
    assert_eq!(prediction.rebind_hint, None);
    assert_verdict(prediction, Verdict::ProblemFound, "disappears with the PVC");
}

#[test]
fn a_deletion_follows_owners_through_other_objects() {
    let prediction = deletion(Kind::StatefulSet, "db", "Delete", |items| {
        let mut pod = stateless("helper", "a");
        pod["metadata"]["ownerReferences"] = json!([{"kind": "Job", "name": "backup"}]);
        let mut job = controller(&pod);
        job["metadata"]["ownerReferences"] = json!([{"kind": "Pod", "name": "db-0"}]);
        items[CLAIM]["metadata"]["ownerReferences"] = pod["metadata"]["ownerReferences"].take();
        items.push(job);
    });
    assert_eq!(prediction.deletes, ["pv/shop"]);
    assert_verdict(prediction, Verdict::ProblemFound, "job/backup");
}

#[test]
fn a_pv_is_named_although_its_pvc_is_terminating_or_named_like_an_ephemeral_one() {
    for (dump, namespace) in [
        ("dead-node-and-deleted-pvc", "dead-and-deleted-claim"),
        ("ephemeral-name-conflict-sts-fix-incomplete", "ci"),
    ] {
        let action = delete(Kind::Namespace, "", namespace);
        let prediction = what_if(&read(&recorded_dump(dump)), &action, Lang::En).unwrap();
        assert_eq!(prediction.retain_commands.len(), 1, "{dump}");
    }
}

#[test]
fn only_an_unused_retained_pv_can_be_deleted() {
    let released = |items: &mut Vec<Value>| {
        items[VOLUME]["status"]["phase"] = "Released".into();
        items.truncate(VOLUME + 1);
        items.drain(POD..VOLUME);
    };
    assert_verdict(
        deletion(Kind::Pv, "shop", "Retain", |_| ()),
        Verdict::ProblemFound,
        "stays Terminating",
    );
    assert_verdict(
        deletion(Kind::Pv, "shop", "Retain", released),
        Verdict::NoProblemFound,
        "would be kept",
    );
    assert_verdict(
        deletion(Kind::Pv, "shop", "Delete", released),
        Verdict::ProblemFound,
        "pv/shop",
    );
}

#[test]
fn a_taint_evicts_the_pods_that_do_not_tolerate_it() {
    let out_of_service = "node.kubernetes.io/out-of-service:NoSchedule";
    for (taint, tolerations, verdict, reason) in [
        (
            "x:NoSchedule",
            json!([]),
            Verdict::NoProblemFound,
            "restricted to a",
        ),
        (
            "x:NoExecute",
            json!([]),
            Verdict::ProblemFound,
            "db-0 would not run",
        ),
        (
            "x:NoExecute",
            json!([{"key": "x"}]),
            Verdict::NoProblemFound,
            "no pod",
        ),
        (
            "x:NoExecute",
            json!([{"key": "x", "tolerationSeconds": 9}]),
            Verdict::Unknown,
            "tolerationSeconds",
        ),
        (out_of_service, json!([]), Verdict::Unknown, "powered off"),
    ] {
        let action = Action::Taint {
            node: "a".into(),
            change: TaintChange::parse(taint).unwrap(),
            overwrite: false,
        };
        let prediction = predict(&action, |items| {
            items[VOLUME]["spec"]["nodeAffinity"]["required"] = racks(&["a"]);
            items[POD]["spec"]["tolerations"] = tolerations;
        });
        assert_verdict(prediction, verdict, reason);
    }
}

#[test]
fn an_action_is_not_cleared_if_something_that_it_needs_is_missing_or_failing() {
    let scale_solr = Action::Scale {
        namespace: "legacy".into(),
        kind: Kind::StatefulSet,
        name: "solr".into(),
        replicas: 2,
    };
    for (case, action, reason) in [
        (
            "delete-pvc-used-by-cronjob",
            delete(Kind::Pvc, "backup", "dumps"),
            "cronjob/pg-dump",
        ),
        (
            "drain-while-attaches-fail",
            drain_action("node-a"),
            "UnauthorizedOperation",
        ),
        (
            "scale-provisioner-uninstalled",
            scale_solr,
            "storageclass/old-nfs",
        ),
    ] {
        let input = read(&recorded_dump(&format!("what-if-{case}")));
        assert_verdict(
            what_if(&input, &action, Lang::En).unwrap(),
            Verdict::Unknown,
            reason,
        );
    }
}

#[test]
fn a_taint_says_that_it_stops_all_replicas_at_once_but_a_drain_does_not() {
    let input = read(&recorded_dump("what-if-taint-stops-all-replicas"));
    let cautions = |action| {
        what_if(&input, &action, Lang::En)
            .unwrap()
            .cautions
            .concat()
    };
    let taint = cautions(Action::Taint {
        node: "node-b".into(),
        change: TaintChange::parse("maintenance=true:NoExecute").unwrap(),
        overwrite: false,
    });
    for part in [
        "All replicas of StatefulSet zookeeper",
        "PodDisruptionBudget zookeeper",
        "emptyDir",
    ] {
        assert!(taint.contains(part), "{taint}");
    }
    assert!(!cautions(drain_action("node-b")).contains("zookeeper"));
}

#[test]
fn scaling_back_up_does_not_save_the_pvcs_that_a_terminating_replica_owns() {
    let input = read(&recorded_dump("what-if-undo-scale-down"));
    let prediction = what_if(&input, &scale("q1", 2), Lang::En).unwrap();
    assert_eq!(
        (prediction.verdict, prediction.deletes.len()),
        (Verdict::ProblemFound, 2)
    );
}

fn predict_recorded(name: &str, action: &Action, edit: (&str, &str)) -> WhatIf {
    let dump = recorded_dump(&format!("what-if-{name}"));
    assert!(dump.contains(edit.0), "{edit:?}");
    what_if(&read(&dump.replace(edit.0, edit.1)), action, Lang::En).unwrap()
}

const UNEDITED: (&str, &str) = ("", "");

#[test]
fn a_good_result_says_what_was_not_checked_and_promises_nothing() {
    let observed = read(&recorded_dump("what-if-webhook-without-backend"));
    let workload = delete(Kind::StatefulSet, "u07", "db");
    let cordon = Action::Cordon("node-a".into());
    for action in [delete_pod("db-0"), workload, cordon] {
        for lang in [Lang::En, Lang::Ja] {
            let prediction = what_if(&observed, &action, lang).unwrap();
            assert_eq!(prediction.verdict, Verdict::NoProblemFound);
            let text = json!(prediction).to_string().to_lowercase();
            assert!(prediction.not_checked.is_some() && text.contains("webhook"));
            for promise in ["safe", "would run", "安全"] {
                assert!(!text.contains(promise), "{text}");
            }
        }
    }
}

#[test]
fn a_stopped_csi_controller_makes_only_its_own_volumes_inconclusive() {
    let predict = |edit| {
        let name = "drain-while-csi-controller-is-down";
        predict_recorded(name, &drain_action("node-a"), edit)
    };
    assert_verdict(predict(UNEDITED), Verdict::Unknown, "disk-csi-controller");
    let of_other_driver = predict(("disk-csi-controller", "share-csi-controller"));
    assert_verdict(of_other_driver, Verdict::NoProblemFound, "db-0");
}

#[test]
fn scaling_below_a_budget_is_a_caution() {
    for (replicas, cautions) in [(2, 0), (1, 1), (0, 1)] {
        let action = Action::Scale {
            namespace: "x02".into(),
            kind: Kind::StatefulSet,
            name: "etcd".into(),
            replicas,
        };
        let prediction = predict_recorded("scale-below-budget", &action, UNEDITED);
        assert_eq!(prediction.verdict, Verdict::NoProblemFound);
        let is_below = |it: &&String| it.contains("below PodDisruptionBudget etcd");
        assert_eq!(
            prediction.cautions.iter().filter(is_below).count(),
            cautions
        );
    }
}

#[test]
fn two_pvs_of_one_disk_cannot_be_attached_to_two_nodes() {
    let action = Action::Scale {
        namespace: "u12".into(),
        kind: Kind::Deployment,
        name: "crm".into(),
        replicas: 1,
    };
    let prediction = predict_recorded("two-pvs-one-disk", &action, UNEDITED);
    assert!(prediction.cautions[0].contains("is the same storage as"));
    assert_verdict(prediction, Verdict::ProblemFound, "only one node at a time");
}

#[test]
fn deleting_a_disk_through_one_pv_loses_the_data_of_the_other() {
    let action = delete(Kind::Pvc, "u12", "db");
    let dump = recorded_dump("what-if-two-pvs-one-disk").replacen(": Retain", ": Delete", 1);
    let prediction = what_if(&read(&dump), &action, Lang::En).unwrap();
    assert_eq!(prediction.deletes.len(), 2, "{prediction:#?}");
    assert_eq!(prediction.retain_commands.len(), 1, "{prediction:#?}");

    // If both PVCs go, either PV would delete the disk.
    let both = (dump.replace(": Retain", ": Delete"))
        .replace(
            "name: db\n    namespace: u12\n",
            "name: copy\n    namespace: u12-old\n",
        )
        .replace(
            "name: db\n      namespace: u12\n",
            "name: copy\n      namespace: u12-old\n",
        );
    let action = delete(Kind::Namespace, "", "u12-old");
    let prediction = what_if(&read(&both), &action, Lang::En).unwrap();
    assert_eq!(prediction.retain_commands.len(), 2, "{prediction:#?}");
}

#[test]
fn the_ephemeral_volume_of_a_template_is_no_missing_pvc() {
    let volume = "[{name: cache, ephemeral: {volumeClaimTemplate: {spec: \
        {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]";
    let edit = (
        "\n        containers:",
        &*format!("\n        volumes: {volume}\n        containers:"),
    );
    let prediction = predict_recorded("webhook-without-backend", &delete_pod("db-0"), edit);
    assert_verdict(prediction, Verdict::NoProblemFound, "db-0");
}

#[test]
fn pods_that_mount_a_disk_read_only_do_not_corrupt_it() {
    let action = Action::Taint {
        node: "a".into(),
        change: TaintChange::parse("node.kubernetes.io/out-of-service:NoExecute").unwrap(),
        overwrite: false,
    };
    let corrupts = |is_read_only: bool| {
        let prediction = predict(&action, |items| {
            items[NODE_A]["status"]["conditions"][0]["status"] = "Unknown".into();
            let source = &mut items[POD]["spec"]["volumes"][0]["persistentVolumeClaim"];
            source["readOnly"] = is_read_only.into();
        });
        prediction.data_loss.concat().contains("corrupt")
    };
    assert!(corrupts(false));
    assert!(!corrupts(true));
}

#[test]
fn a_second_node_corrupts_only_what_may_be_a_block_device() {
    let corrupts = |field: &str, source: Value| {
        let labels = json!({"app": "site"});
        let volumes = json!([{"name": "data", "persistentVolumeClaim": {"claimName": "pages"}}]);
        let apart = json!([{"labelSelector": {"matchLabels": labels}, "topologyKey": "rack"}]);
        let affinity =
            json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}});
        let pod_spec = json!({"affinity": affinity, "containers": [{}], "volumes": volumes});
        let metadata = json!({"namespace": "shop", "name": "pages"});
        let objects = [
            json!({"kind": "CSIDriver", "metadata": {"name": "unknown"}, "spec": {"attachRequired": false}}),
            json!({
                "kind": "PersistentVolume",
                "metadata": {"name": "pages", "uid": "1", "creationTimestamp": "2026-01-01T00:00:00Z"},
                "spec": {"accessModes": ["ReadWriteOnce"], "claimRef": metadata, field: source},
                "status": {"phase": "Bound"},
            }),
            json!({
                "kind": "PersistentVolumeClaim",
                "metadata": metadata,
                "spec": {"accessModes": ["ReadWriteOnce"], "volumeName": "pages"},
                "status": {"phase": "Bound"},
            }),
            json!({
                "kind": "Deployment",
                "metadata": {"namespace": "shop", "name": "site"},
                "spec": {
                    "replicas": 0,
                    "selector": {"matchLabels": labels},
                    "template": {"metadata": {"labels": labels}, "spec": pod_spec},
                },
            }),
        ];
        let action = scale_deployment("site", 2);
        let prediction = predict(&action, |items| items.extend(objects));
        prediction.data_loss.concat().contains("corrupt")
    };
    let csi = |driver: &str| json!({"driver": driver, "volumeHandle": "a"});
    assert!(corrupts("csi", csi("unknown")));
    assert!(corrupts("iscsi", json!({"lun": 0})));
    assert!(!corrupts("csi", csi("efs.csi.aws.com")));
    assert!(!corrupts("nfs", json!({"server": "files", "path": "/"})));
    assert!(!corrupts("hostPath", json!({"path": "/mnt/pages"})));
}
