//! In a large cluster, only a sample of the nodes is simulated. That must not change the outcome.

use tsunagu_diagnose::{Resolution, diagnose_all};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::read;

const NODES: usize = 200;

/// Diagnoses a Pending pod that has to run next to a `cache` pod. The first node is down.
fn resolution(cache_node: usize) -> Resolution {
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
        .find(|it| it.object.starts_with("pod/web"));
    web.unwrap().resolution
}

#[test]
fn the_one_node_that_satisfies_pod_affinity_is_simulated() {
    assert_eq!(resolution(NODES - 1), Resolution::Unknown);
    assert_eq!(resolution(0), Resolution::Never);
}
