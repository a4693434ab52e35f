//! In a large cluster, only a sample of the nodes is simulated. That must not change the outcome.
//!
//! A Pending pod is diagnosed as [`Resolution::NeedsAction`] if it fits on no node. If it does fit on a
//! node, the input does not explain why it is Pending, so the result is [`Resolution::Unknown`].

use crate::support::{assert_starts_with, diagnose};
use serde_json::{Value, json};
use tsunagu_convert::Index;
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{LocalizedDiagnostic, Resolution, diagnose_all};

const NODES: usize = 200;

/// Diagnoses a Pending pod whose pod affinity requires the node of a `cache` pod, which is on the
/// node with index `cache_node`. Node 0 is down.
fn affinity_resolution(cache_node: usize) -> Resolution {
    let mut dump = String::from("apiVersion: v1\nitems:\n");
    for index in 0..NODES {
        let ready = if index == 0 { "Unknown" } else { "True" };
        dump += &format!(
            "- apiVersion: v1
  kind: Node
  metadata: {{name: node-{index}, uid: a, labels: {{kubernetes.io/hostname: node-{index}}}}}
  spec: {{}}
  status:
    conditions:
    - type: Ready
      status: '{ready}'
      lastHeartbeatTime: 2026-03-09T12:00:00Z
      lastTransitionTime: 2026-03-09T11:59:00Z
"
        );
    }
    dump += &format!(
        "- apiVersion: v1
  kind: Pod
  metadata: {{name: cache, namespace: shop, uid: b, labels: {{app: cache}}}}
  spec: {{nodeName: node-{cache_node}}}
  status: {{phase: Running}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-5d7fd5569f-x2x7q
    namespace: shop
    uid: c
    ownerReferences: [{{kind: ReplicaSet, name: web-5d7fd5569f, controller: true}}]
  spec:
    affinity:
      podAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {{matchLabels: {{app: cache}}}}
          topologyKey: kubernetes.io/hostname
  status: {{phase: Pending}}
kind: List
"
    );
    let diagnostics = diagnose_all(&read(&dump), Lang::En).items;
    let web = diagnostics
        .iter()
        .find(|diagnostic| diagnostic.object.starts_with("pod/web"));
    web.unwrap().resolution
}

#[test]
fn the_one_node_that_satisfies_pod_affinity_is_simulated() {
    assert_eq!(affinity_resolution(NODES - 1), Resolution::Unknown);
    assert_eq!(affinity_resolution(0), Resolution::NeedsAction);
}

const HOSTNAME: &str = "kubernetes.io/hostname";

fn object(kind: &str, name: &str, spec: Value, status: Value) -> Value {
    let mut object =
        json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "uid": name}});
    object["spec"] = spec;
    object["status"] = status;
    object
}

fn node(name: &str, ready: &str) -> Value {
    let status = json!({"conditions": [{
        "type": "Ready",
        "status": ready,
        "lastHeartbeatTime": "2026-03-09T12:00:00Z",
        "lastTransitionTime": "2026-03-09T11:30:00Z",
    }]});
    let mut node = object("Node", name, json!({}), status);
    node["metadata"]["labels"] = json!({HOSTNAME: name});
    node["status"]["allocatable"] = json!({"cpu": "4", "memory": "8Gi", "pods": "110"});
    node
}

fn pod(name: &str, spec: Value, phase: &str) -> Value {
    let mut pod = object("Pod", name, spec, json!({"phase": phase}));
    pod["metadata"]["namespace"] = json!("shop");
    pod["metadata"]["labels"] = json!({"app": "db"});
    pod
}

/// Diagnoses `db-0`, which gets a StatefulSet as its owner.
fn diagnose_db(mut db: Value, mut items: Vec<Value>) -> LocalizedDiagnostic {
    db["metadata"]["ownerReferences"] =
        json!([{"kind": "StatefulSet", "name": "db", "controller": true}]);
    let template = json!({"metadata": {"labels": {"app": "db"}}, "spec": db["spec"]});
    let mut set = object(
        "StatefulSet",
        "db",
        json!({"replicas": 1, "template": template}),
        json!({"replicas": 1}),
    );
    set["apiVersion"] = json!("apps/v1");
    set["metadata"]["namespace"] = json!("shop");
    set["spec"]["template"]["spec"]["nodeName"] = Value::Null;
    items.extend([db, set]);
    let list = json!({"apiVersion": "v1", "items": items, "kind": "List"});
    let diagnostics = diagnose_all(&read(&format!("{list:#}\n")), Lang::En).items;
    diagnostics
        .into_iter()
        .find(|diagnostic| diagnostic.object == "pod/db-0")
        .unwrap()
}

/// Returns whether the out-of-service taint is predicted to move a pod off the first node, which is
/// down. Each node has one volume attached, and only `free_node` can attach another.
fn taint_recovers(affinity: &Value, free_node: Option<usize>) -> bool {
    let mut claim = object(
        "PersistentVolumeClaim",
        "data",
        json!({"volumeName": "pv-0", "accessModes": ["ReadWriteOnce"]}),
        json!({"phase": "Bound"}),
    );
    claim["metadata"]["namespace"] = json!("shop");
    let spec = json!({
        "accessModes": ["ReadWriteOnce"],
        "claimRef": {"namespace": "shop", "name": "data"},
        "csi": {"driver": "disk", "volumeHandle": "vol-0"},
    });
    let mut items = vec![
        claim,
        object("PersistentVolume", "pv-0", spec, json!({"phase": "Bound"})),
    ];
    for index in 0..NODES {
        let name = format!("node-{index}");
        items.push(node(&name, if index == 0 { "Unknown" } else { "True" }));
        let limit = if free_node == Some(index) { 2 } else { 1 };
        let spec = json!({"drivers": [{"name": "disk", "allocatable": {"count": limit}}]});
        items.push(object("CSINode", &name, spec, json!({})));
        let spec = json!({
            "attacher": "disk",
            "nodeName": name,
            "source": {"persistentVolumeName": format!("pv-{index}")},
        });
        items.push(object(
            "VolumeAttachment",
            &name,
            spec,
            json!({"attached": true}),
        ));
    }
    let spec = json!({
        "nodeName": "node-0",
        "affinity": affinity,
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
    });
    let mut db = pod("db-0", spec, "Running");
    db["metadata"]["deletionTimestamp"] = json!("2026-03-09T11:36:00Z");
    diagnose_db(db, items)
        .fixes
        .iter()
        .any(|fix| fix.commands.concat().contains("out-of-service") && fix.recovery_secs.is_some())
}

#[test]
fn the_one_node_below_its_attach_limit_is_simulated() {
    let anti_affinity = json!({"podAntiAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": [
            {"labelSelector": {"matchLabels": {"app": "db"}}, "topologyKey": HOSTNAME},
        ],
    }});
    for affinity in [anti_affinity, json!({})] {
        assert!(taint_recovers(&affinity, Some(NODES - 1)), "{affinity}");
        assert!(!taint_recovers(&affinity, None), "{affinity}");
    }
}

/// Diagnoses a Pending pod with a spread constraint. The first `occupied` nodes each have a
/// matching pod.
fn spread_resolution(occupied: usize, min_domains: usize) -> Resolution {
    let mut items = Vec::new();
    for index in 0..NODES {
        let name = format!("node-{index}");
        items.push(node(&name, "True"));
        if index < occupied {
            items.push(pod(
                &format!("other-{index}"),
                json!({"nodeName": name}),
                "Running",
            ));
        }
    }
    let spec = json!({"topologySpreadConstraints": [{
        "labelSelector": {"matchLabels": {"app": "db"}},
        "maxSkew": 1,
        "minDomains": min_domains,
        "topologyKey": HOSTNAME,
        "whenUnsatisfiable": "DoNotSchedule",
    }]});
    diagnose_db(pod("db-0", spec, "Pending"), items).resolution
}

#[test]
fn min_domains_can_exceed_the_size_of_the_sample() {
    assert_eq!(spread_resolution(20, NODES), Resolution::Unknown);
    assert_eq!(spread_resolution(NODES, NODES), Resolution::Unknown);
    assert_eq!(spread_resolution(NODES, NODES + 1), Resolution::NeedsAction);
}

/// Returns three namespaces whose PVs share a `volumeHandle`. The PVC in `a` is Terminating, and
/// its PV alone has the reclaim policy Delete.
fn shared_volume_dump(driver: &str) -> String {
    let namespace = |name: &str| {
        let mut metadata = json!({"name": "data", "namespace": name});
        let claim_ref = metadata.clone();
        let is_deleted = name == "a";
        if is_deleted {
            metadata["deletionTimestamp"] = "2026-03-09T12:00:00Z".into();
        }
        let volumes = json!([{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]);
        [
            json!({
                "kind": "Pod",
                "metadata": {"name": "web", "namespace": name},
                "spec": {"nodeName": "node-a", "volumes": volumes},
                "status": {"phase": "Running"},
            }),
            json!({
                "kind": "PersistentVolumeClaim",
                "metadata": metadata,
                "spec": {"volumeName": name},
                "status": {"phase": "Bound"},
            }),
            json!({
                "kind": "PersistentVolume",
                "metadata": {"name": name},
                "spec": {
                    "claimRef": claim_ref,
                    "csi": {"driver": driver, "volumeHandle": "fs-1"},
                    "persistentVolumeReclaimPolicy": if is_deleted { "Delete" } else { "Retain" },
                },
                "status": {"phase": "Bound"},
            }),
        ]
    };
    let items = ["a", "b", "c"].map(namespace).concat();
    format!("{:#}\n", json!({"items": items, "kind": "List"}))
}

#[test]
fn the_pvs_of_a_known_file_share_are_not_one_disk_even_without_its_csi_driver() {
    let aliases = |driver| {
        let observed = read(&shared_volume_dump(driver));
        Index::new(&observed).aliases("a").count()
    };
    assert_eq!(aliases("ebs.csi.aws.com"), 2);
    assert_eq!(aliases("efs.csi.aws.com"), 0);
}

#[test]
fn only_the_pv_that_is_deleted_is_said_to_be_and_is_retained() {
    let answer = diagnose(&shared_volume_dump("efs.csi.aws.com"));
    assert_eq!(answer.headline.matches("will be deleted").count(), 1);
    let retain = answer.fixes[0]
        .commands
        .iter()
        .find(|it| it.contains("Retain"));
    assert_starts_with(retain.unwrap(), "kubectl patch pv a -p");
}
