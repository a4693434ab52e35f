//! Keeps the mirror pods of etcd and the API servers, as the kubelet of a control plane node does.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/pod/mirror_client.go`.
//!
//! Not modeled: static pods themselves. These pods only stand for the programs, and sleep.

use super::api::Api;
use crate::runtime::{FailureDomains, VERSION, etcdctl};
use crate::seeds::hash;
use crate::store::{Kind, Object};
use serde_json::json;

pub(super) fn sync(api: &mut Api<'_>, domains: &FailureDomains) {
    for (.., machine) in domains.members() {
        if let Some(node) = api.get(&Kind::NODE.key("", &machine.name)).cloned()
            && node.is_ready()
        {
            ensure_mirror_pod(api, &node, "etcd", etcdctl::VERSION);
            ensure_mirror_pod(api, &node, "kube-apiserver", VERSION);
        }
    }
}

/// Creates the pod that stands for a component on a node, unless its name is taken.
fn ensure_mirror_pod(api: &mut Api<'_>, node: &Object, component: &str, version: &str) {
    let key = Kind::POD.key("kube-system", &format!("{component}-{}", node.key.name));
    if api.get(&key).is_some() {
        return;
    }

    let script = format!("echo This pod only stands for {component}.; sleep infinity");
    let pod = json!({
        "metadata": {
            "annotations": {"kubernetes.io/config.mirror": format!("{:x}", hash(&key.name))},
            "labels": {"component": component, "tier": "control-plane"},
            "ownerReferences": node.as_owner(),
        },
        "spec": {
            "containers": [{
                "name": component,
                "image": format!("{component}:{version}"),
                "command": ["sh", "-c", script],
            }],
            "hostNetwork": true,
            "nodeName": &*node.key.name,
            "tolerations": [{"effect": "NoExecute", "operator": "Exists"}],
        },
    });
    // A rejection does no harm: the component runs without its mirror pod too.
    let _ = api.create(&node.key, &key, pod);
}
