//! Converts the objects of a story (a test scenario for the simulator) to Kubernetes manifests. A
//! null value stands for an omitted field.

use super::names::{Names, WORKLOAD_LABEL};
use crate::api::Kind;
use serde_json::{Value, json};
use tsunagu_model::cluster::{
    AccessModes, ClaimSpec, CsiDriver, HOSTNAME, Label, NoExecuteToleration, NodeSelectorTerm,
    PodSpec, Requirement, StorageClass, VolumeSpec, WorkloadKind, WorkloadSpec,
};
use tsunagu_model::names::Name;

pub(super) fn class(names: &Names, class: &StorageClass, drivers: &[CsiDriver]) -> Value {
    let is_static = drivers
        .iter()
        .any(|driver| driver.name == class.driver && !driver.has_provisioner);
    let values: Vec<&str> = class
        .allowed_topologies
        .iter()
        .map(|label| &*label.value)
        .collect();
    let allowed_topologies = class
        .allowed_topologies
        .first()
        .map(|first| json!([{"matchLabelExpressions": [{"key": &*first.key, "values": values}]}]));
    let provisioner = if is_static {
        "kubernetes.io/no-provisioner".to_owned()
    } else {
        names.cluster_name(&class.driver)
    };
    let is_default = class.is_default.to_string();
    json!({
        "metadata": {"annotations": {"storageclass.kubernetes.io/is-default-class": is_default}},
        "provisioner": provisioner,
        "volumeBindingMode": class.binding_mode.as_str(),
        "reclaimPolicy": class.reclaim_policy.as_str(),
        "allowVolumeExpansion": class.allow_volume_expansion,
        "allowedTopologies": allowed_topologies,
    })
}

pub(super) fn volume(names: &Names, volume: &VolumeSpec) -> Value {
    let term = |term: &NodeSelectorTerm| {
        // The model records only that a term has `matchFields`, so any node name will do.
        let fields = term
            .has_match_fields
            .then(|| node_name_term("elsewhere")["matchFields"].take());
        json!({"matchExpressions": expressions(&term.expressions), "matchFields": fields})
    };
    let terms = volume
        .node_affinity
        .as_ref()
        .map(|terms| terms.iter().map(term).collect::<Value>());
    let claim_ref = volume.claim_ref.as_ref().map(|reference| {
        json!({
            "namespace": names.cluster_name(&reference.namespace),
            "name": reference.name.as_str(),
        })
    });
    json!({
        "metadata": {"labels": labels(&volume.labels)},
        "spec": {
            "capacity": {"storage": volume.size.to_string()},
            "accessModes": access_modes(volume.access_modes),
            "volumeMode": volume.block.then_some("Block"),
            "storageClassName": volume.class.as_ref().map(|class| names.cluster_name(class)),
            "volumeAttributesClassName": volume.attributes_class.as_ref().map(Name::as_str),
            "persistentVolumeReclaimPolicy": volume.reclaim_policy.as_str(),
            "claimRef": claim_ref,
            "nodeAffinity": terms.map(|terms| json!({"required": {"nodeSelectorTerms": terms}})),
            "csi": {
                "driver": names.cluster_name(&volume.driver),
                "volumeHandle": &*volume.handle,
                "readOnly": volume.read_only,
            },
        },
    })
}

pub(super) fn claim(names: &Names, claim: &ClaimSpec) -> Value {
    let class = claim.class.as_ref().map(|class| names.cluster_name(class));
    let source = claim
        .data_source
        .as_ref()
        .map(|name| json!({"kind": "PersistentVolumeClaim", "name": name.as_str()}));
    let volume_name = claim
        .volume_name
        .as_ref()
        .map(|volume| names.global_key(Kind::Volume, volume).name);
    let selector = (!claim.selector.is_empty())
        .then(|| json!({"matchExpressions": expressions(&claim.selector)}));
    json!({
        "metadata": {"name": claim.name.as_str()},
        "spec": {
            "resources": {"requests": {"storage": claim.size.to_string()}},
            "accessModes": access_modes(claim.access_modes),
            "volumeMode": claim.block.then_some("Block"),
            "storageClassName": class.or(claim.explicitly_no_class.then(String::new)),
            "volumeAttributesClassName": claim.attributes_class.as_ref().map(Name::as_str),
            "volumeName": volume_name,
            "selector": selector,
            "dataSource": source,
        },
    })
}

pub(super) fn priority_class(pod: &PodSpec) -> Option<String> {
    (pod.priority != 0).then(|| format!("priority-{}", pod.priority))
}

pub(super) fn pod(names: &Names, pod: &PodSpec) -> Value {
    json!({"spec": pod_spec(names, pod, "Never")})
}

fn pod_spec(names: &Names, pod: &PodSpec, restart_policy: &str) -> Value {
    let volume = |(index, claim): (usize, &Name)| {
        let source =
            json!({"claimName": claim.as_str(), "readOnly": pod.read_only.contains(claim)});
        json!({"name": format!("volume-{index}"), "persistentVolumeClaim": source})
    };
    // The model has a single resource. One unit of it corresponds to one CPU and 1Gi of memory.
    let requests = json!({
        "cpu": pod.capacity_request.to_string(),
        "memory": format!("{}Gi", pod.capacity_request),
    });
    json!({
        "containers": [{"name": "app", "image": "app:0", "resources": {"requests": requests}}],
        "restartPolicy": restart_policy,
        "volumes": pod.claims.iter().enumerate().map(volume).collect::<Value>(),
        "nodeName": pod.node_name.as_ref().map(|node| names.cluster_name(node)),
        "nodeSelector": labels(&pod.node_selector),
        "priorityClassName": priority_class(pod),
        "tolerations": tolerations(pod),
        "affinity": affinity(names, pod),
    })
}

fn tolerations(pod: &PodSpec) -> Value {
    // The API server adds the default tolerations.
    if pod.unreachable_toleration == NoExecuteToleration::default() {
        return Value::Null;
    }
    let seconds = match pod.unreachable_toleration {
        NoExecuteToleration::For(time) => Some(time.0 / 1000),
        NoExecuteToleration::Forever => None,
    };
    let toleration = |key| {
        json!({
            "key": key,
            "operator": "Exists",
            "effect": "NoExecute",
            "tolerationSeconds": seconds,
        })
    };
    json!([
        toleration("node.kubernetes.io/not-ready"),
        toleration("node.kubernetes.io/unreachable")
    ])
}

fn affinity(names: &Names, pod: &PodSpec) -> Value {
    // The scheduler breaks ties at random, but a story assumes that the first node wins. Decreasing
    // weights break the tie. Their effect on the score is smaller than that of one pod's requests.
    let preferences = (1..=100)
        .rev()
        .zip(&names.nodes)
        .map(|(weight, node)| json!({"weight": weight, "preference": node_name_term(node)}));
    // Several stories share the cluster. Selecting this story's nodes by name excludes the others
    // before the filters run, so they are not counted under a filter's reason in `FailedScheduling`
    // events. The list of terms must not be empty, so it also includes a nonexistent node, `none`.
    let own_nodes: Value = names
        .nodes
        .iter()
        .chain([&names.cluster_name("none")])
        .map(|node| node_name_term(node))
        .collect();
    let anti_affinity = pod.one_per_node.then(|| {
        json!({"requiredDuringSchedulingIgnoredDuringExecution": [{
            "topologyKey": HOSTNAME,
            "labelSelector": {"matchLabels": {WORKLOAD_LABEL: pod.name.as_str()}},
        }]})
    });
    json!({
        "nodeAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": own_nodes},
            "preferredDuringSchedulingIgnoredDuringExecution": preferences.collect::<Value>(),
        },
        "podAntiAffinity": anti_affinity,
    })
}

pub(super) fn workload(names: &Names, workload: &WorkloadSpec) -> Value {
    let labels = json!({WORKLOAD_LABEL: workload.template.name.as_str()});
    let mut spec = json!({
        "replicas": workload.replicas,
        "selector": {"matchLabels": labels},
        "template": {
            "metadata": {"labels": labels},
            "spec": pod_spec(names, &workload.template, "Always"),
        },
    });
    if workload.kind == WorkloadKind::StatefulSet {
        spec["volumeClaimTemplates"] = workload
            .claim_templates
            .iter()
            .map(|template| claim(names, template))
            .collect();
        spec["persistentVolumeClaimRetentionPolicy"] = json!({
            "whenScaled": workload.when_scaled.as_str(),
            "whenDeleted": workload.when_deleted.as_str(),
        });
    } else {
        spec["strategy"] = strategy(workload.kind);
    }
    json!({"spec": spec})
}

pub(super) fn strategy(kind: WorkloadKind) -> Value {
    match kind {
        WorkloadKind::RollingUpdate {
            max_surge,
            max_unavailable,
        } => json!({
            "type": "RollingUpdate",
            "rollingUpdate": {"maxSurge": max_surge, "maxUnavailable": max_unavailable},
        }),
        _ => json!({"type": "Recreate", "rollingUpdate": null}),
    }
}

/// Returns the part of a workload's `spec` that a rollout changes.
pub(super) fn revision(revision: u32) -> Value {
    let container = json!({"name": "app", "image": format!("app:{revision}")});
    json!({"template": {"spec": {"containers": [container]}}})
}

fn node_name_term(name: &str) -> Value {
    json!({"matchFields": [{"key": "metadata.name", "operator": "In", "values": [name]}]})
}

fn access_modes(modes: AccessModes) -> Value {
    modes.iter().map(|mode| mode.as_str()).collect()
}

fn labels(labels: &[Label]) -> Value {
    labels
        .iter()
        .map(|label| (&*label.key, &*label.value))
        .collect()
}

fn expressions(requirements: &[Requirement]) -> Value {
    let expression = |requirement: &Requirement| {
        let values: Value = requirement.values.iter().map(|value| &**value).collect();
        json!({
            "key": &*requirement.key,
            "operator": requirement.operator.as_str(),
            "values": values,
        })
    };
    requirements.iter().map(expression).collect()
}
