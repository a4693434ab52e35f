//! What of a manifest decides where a pod can go. `crates/cli/tests/cluster_live` holds each verb
//! against a real control plane.
#![allow(clippy::unwrap_used)]

use serde_json::{Value, json};
use tsunagu_why::situation::Kind;
use tsunagu_why::{Action, Ends, Runs, Situation, read, waits, what_if};
use tsunagu_words::Lang;

fn node(name: &str) -> Value {
    let status = json!({"conditions": [{"type": "Ready", "status": "True"}], "allocatable": {"cpu": "2", "memory": "4Gi"}});
    json!({"kind": "Node", "metadata": {"name": name, "labels": {"rack": name}}, "status": status})
}

/// `db-0` runs, with claim, volume and attachment.
fn db(namespace: &str, node: &str) -> [Value; 4] {
    let pod = json!({
        "kind": "Pod",
        "metadata": {"namespace": namespace, "name": "db-0", "ownerReferences": [{"kind": "StatefulSet", "name": "db"}]},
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
    let (claim, own, bound) = (
        json!({"namespace": namespace, "name": "data-db-0"}),
        json!({"name": namespace}),
        json!({"phase": "Bound"}),
    );
    let attachment =
        json!({"attacher": "disk", "nodeName": node, "source": {"persistentVolumeName": namespace}});
    [
        pod,
        json!({"kind": "PersistentVolumeClaim", "metadata": claim, "spec": {"volumeName": namespace}, "status": bound}),
        json!({"kind": "PersistentVolume", "metadata": own, "spec": {"claimRef": claim, "csi": {"driver": "disk"}}, "status": bound}),
        json!({"kind": "VolumeAttachment", "metadata": own, "spec": attachment, "status": {"attached": true}}),
    ]
}

const A: usize = 0;
const B: usize = 1;
const OTHER_POD: usize = 2;
const POD: usize = 6;
const VOLUME: usize = 8;

/// `shop/db-0` on `a` and `other/db-0` on `b`, but for a change.
fn cluster(change: impl FnOnce(&mut Vec<Value>)) -> Situation {
    let mut items = [&[node("a"), node("b")][..], &db("other", "b"), &db("shop", "a")].concat();
    change(&mut items);
    read(&format!("{:#}\n", json!({"items": items, "kind": "List"})))
}

fn drained(change: impl FnOnce(&mut Vec<Value>)) -> Vec<Runs> {
    what_if(&cluster(change), &Action::Drain("a".into()), Lang::En)
        .unwrap()
        .pods
        .iter()
        .map(|pod| pod.runs)
        .collect()
}

fn racks(terms: &[&str]) -> Value {
    let terms = terms
        .iter()
        .map(|rack| json!({"matchExpressions": [{"key": "rack", "operator": "In", "values": [rack]}]}));
    json!({"nodeSelectorTerms": terms.collect::<Vec<_>>()})
}

#[test]
fn taints_and_affinities_decide() {
    let taint =
        |all: &mut Vec<Value>| all[B]["spec"]["taints"] = json!([{"key": "gpu", "effect": "NoSchedule"}]);
    assert_eq!(drained(|_| ()), [Runs::Yes]);
    assert_eq!(drained(taint), [Runs::Never]);
    let tolerated = drained(|all| {
        taint(all);
        all[POD]["spec"]["tolerations"] = json!([{"key": "gpu", "operator": "Exists"}]);
    });
    assert_eq!(tolerated, [Runs::Yes]);
    for (terms, runs) in [(&["a"][..], Runs::Never), (&["a", "b"], Runs::Yes)] {
        assert_eq!(drained(|all| all[VOLUME]["spec"]["nodeAffinity"]["required"] = racks(terms)), [runs]);
        let affinity =
            json!({"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": racks(terms)}});
        assert_eq!(drained(|all| all[POD]["spec"]["affinity"] = affinity), [runs]);
    }
}

#[test]
fn pods_that_are_not_played_take_room_and_places_for_disks() {
    for (resource, amount, runs) in
        [("cpu", "1.5", Runs::Yes), ("cpu", "1501m", Runs::Never), ("memory", "3100Mi", Runs::Never)]
    {
        let found = drained(|all| {
            all[OTHER_POD]["spec"]["containers"][0]["resources"]["requests"][resource] = amount.into()
        });
        assert_eq!(found, [runs], "{resource} {amount}");
    }
    for (count, runs) in [(1, Runs::Never), (2, Runs::Yes)] {
        let spec = json!({"drivers": [{"name": "disk", "allocatable": {"count": count}}]});
        assert_eq!(
            drained(|all| all.push(json!({"kind": "CSINode", "metadata": {"name": "b"}, "spec": spec}))),
            [runs]
        );
    }
}

#[test]
fn the_owner_decides_whether_a_pod_is_made_again() {
    let owned = |owners: Value| drained(|all| all[POD]["metadata"]["ownerReferences"] = owners);
    assert_eq!(owned(json!([])), [Runs::Never]);
    assert_eq!(owned(json!([{"kind": "Cluster", "name": "db"}])), [Runs::Yes]);
    assert_eq!(owned(json!([{"kind": "DaemonSet", "name": "db"}])), []);
}

#[test]
fn a_pod_that_is_scaled_away_is_not_missed() {
    let set = json!({"kind": "StatefulSet", "metadata": {"namespace": "shop", "name": "db"}, "spec": {"template": {"spec": {}}}});
    let action =
        Action::Scale { namespace: "shop".into(), kind: Kind::StatefulSet, name: "db".into(), replicas: 0 };
    assert_eq!(what_if(&cluster(|all| all.push(set)), &action, Lang::En).unwrap().pods, []);
}

#[test]
fn what_is_missing_or_ambiguous_is_an_error_and_not_a_yes() {
    let delete = Action::Delete { namespace: String::new(), pod: "db-0".into() };
    let error = |seen, action| what_if(&seen, action, Lang::En).unwrap_err();
    assert_eq!(error(cluster(|_| ()), &delete), "several namespaces have pod/db-0: choose one with -n");
    assert_eq!(
        error(cluster(|all| all.retain(|one| one["kind"] != "Node")), &delete),
        "this needs the whole list of: node"
    );
}

#[test]
fn pods_of_one_name_are_told_apart_by_their_namespace() {
    let seen = cluster(|all| all[A]["status"]["conditions"][0]["status"] = "Unknown".into());
    let [wait] = &waits(&seen, Lang::En)[..] else { panic!("one waits") };
    assert_eq!((wait.namespace.as_str(), wait.ends), ("shop", Ends::Never));
    assert_eq!(tsunagu_why::pictures(&seen, wait).unwrap().now.nodes[0].name, "a");
}

#[test]
fn pods_compete_for_memory_as_for_cpu() {
    for (resource, amount) in [("cpu", "1200m"), ("memory", "2500Mi")] {
        let found = drained(|all| {
            all.extend(db("third", "a"));
            all[POD]["spec"]["containers"][0]["resources"]["requests"][resource] = amount.into();
        });
        assert_eq!(found, [Runs::Never, Runs::Yes], "{resource}");
    }
}

#[test]
fn the_pods_of_an_operator_keep_apart_and_a_pod_pinned_by_name_stays() {
    const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
    let apart = drained(|all| {
        all[OTHER_POD]["metadata"] = json!({"namespace": "shop", "name": "db-1", "labels": {"app": "db"}});
        all[OTHER_POD]["spec"]["volumes"] = json!([]);
        all[POD]["metadata"]["labels"] = json!({"app": "db"});
        all[POD]["metadata"]["ownerReferences"][0]["kind"] = "Cluster".into();
        let term =
            json!({"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "db"}}});
        all[POD]["spec"]["affinity"]["podAntiAffinity"][REQUIRED] = json!([term]);
    });
    let terms = json!([{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a"]}]}]);
    let pinned =
        drained(|all| all[POD]["spec"]["affinity"]["nodeAffinity"][REQUIRED]["nodeSelectorTerms"] = terms);
    assert_eq!([apart, pinned], [[Runs::Never]; 2]);
}

#[test]
fn an_ephemeral_volume_holds_nobody_back_and_a_crash_ends_no_pod() {
    let ephemeral = drained(|all| {
        all[POD]["spec"]["volumes"] = json!([{"name": "tmp", "ephemeral": {}}]);
        all[POD + 1]["metadata"]["name"] = "db-0-tmp".into();
        all[VOLUME]["spec"]["claimRef"]["name"] = "db-0-tmp".into();
        all[VOLUME]["spec"]["nodeAffinity"]["required"] = racks(&["a"]);
    });
    let crashed = drained(|all| {
        all[POD]["status"]["containerStatuses"] = json!([{"state": {"terminated": {"reason": "Error"}}}])
    });
    assert_eq!([ephemeral, crashed], [[Runs::Yes]; 2]);
}

#[test]
fn nothing_that_keeps_a_pod_from_the_only_other_node_is_overlooked() {
    let changes: [fn(&mut Vec<Value>); 5] = [
        |all| all[A]["status"]["conditions"][0]["status"] = "Unknown".into(),
        |all| all[B]["status"]["allocatable"]["pods"] = "1".into(),
        |all| all.push(json!({"kind": "CSINode", "metadata": {"name": "b"}, "spec": {"drivers": []}})),
        |all| {
            for pod in [POD, OTHER_POD] {
                all[pod]["spec"]["containers"][0]["ports"] = json!([{"hostPort": 80}]);
            }
        },
        |all| {
            for (object, zone) in [(A, "one"), (VOLUME, "one"), (B, "two")] {
                all[object]["metadata"]["labels"]["topology.kubernetes.io/zone"] = zone.into();
            }
        },
    ];
    assert_eq!(changes.map(drained), [[Runs::Never]; 5]);
}
