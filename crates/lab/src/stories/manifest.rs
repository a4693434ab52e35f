//! Converts the objects of a story to manifests. A null value stands for an omitted field.

use super::names::{Names, WORKLOAD};
use crate::api::Kind;
use serde_json::{Value, json};
use tsunagu_model::cluster::{
    ClaimSpec, Class, Driver, HOSTNAME, Label, Modes, PodSpec, Requirement, Source, Term, Tolerates,
    VolumeSpec, WorkloadKind, WorkloadSpec,
};
use tsunagu_model::place::Name;

pub(super) fn class(names: &Names, class: &Class, drivers: &[Driver]) -> Value {
    let by_hand = drivers.iter().any(|driver| driver.name == class.driver && !driver.provisions);
    let values: Vec<&str> = class.allowed.iter().map(|label| &*label.value).collect();
    let allowed =
        |first: &Label| json!([{"matchLabelExpressions": [{"key": &*first.key, "values": values}]}]);
    json!({
        "metadata": {"annotations": {"storageclass.kubernetes.io/is-default-class": class.default.to_string()}},
        "provisioner": if by_hand { "kubernetes.io/no-provisioner".into() } else { names.real(&class.driver) },
        "volumeBindingMode": class.binding.as_str(),
        "reclaimPolicy": class.reclaim.as_str(),
        "allowVolumeExpansion": class.expand,
        "allowedTopologies": class.allowed.first().map(allowed),
    })
}

pub(super) fn volume(names: &Names, volume: &VolumeSpec) -> Value {
    let term = |term: &Term| {
        let fields = term.fields.then(|| is_node("elsewhere")["matchFields"].take());
        json!({"matchExpressions": expressions(&term.expressions), "matchFields": fields})
    };
    let terms = volume.affinity.as_ref().map(|terms| terms.iter().map(term).collect::<Value>());
    let claim = volume.claim_ref.as_ref();
    json!({
        "metadata": {"labels": labels(&volume.labels)},
        "spec": {
            "capacity": {"storage": volume.size.to_string()},
            "accessModes": modes(volume.modes),
            "volumeMode": volume.block.then_some("Block"),
            "storageClassName": volume.class.as_ref().map(|class| names.real(class)),
            "volumeAttributesClassName": volume.attributes.as_ref().map(Name::as_str),
            "persistentVolumeReclaimPolicy": volume.reclaim.as_str(),
            "claimRef": claim.map(|to| json!({"namespace": names.real(&to.namespace), "name": to.name.as_str()})),
            "nodeAffinity": terms.map(|terms| json!({"required": {"nodeSelectorTerms": terms}})),
            "csi": {"driver": names.real(&volume.driver), "volumeHandle": &*volume.handle, "readOnly": volume.read_only},
        },
    })
}

pub(super) fn claim(names: &Names, claim: &ClaimSpec) -> Value {
    let class = claim.class.as_ref().map(|class| names.real(class));
    let source = match &claim.source {
        Some(Source::Claim(name)) => json!({"kind": "PersistentVolumeClaim", "name": name.as_str()}),
        _ => Value::Null,
    };
    json!({
        "metadata": {"name": claim.name.as_str()},
        "spec": {
            "resources": {"requests": {"storage": claim.size.to_string()}},
            "accessModes": modes(claim.modes),
            "volumeMode": claim.block.then_some("Block"),
            "storageClassName": class.or(claim.classless.then(String::new)),
            "volumeAttributesClassName": claim.attributes.as_ref().map(Name::as_str),
            "volumeName": claim.volume.as_ref().map(|volume| names.global(Kind::Volume, volume).name),
            "selector": claim.selector.first().map(|_| json!({"matchExpressions": expressions(&claim.selector)})),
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

fn pod_spec(names: &Names, pod: &PodSpec, restart: &str) -> Value {
    let volume = |(at, claim): (usize, &Name)| {
        let source = json!({"claimName": claim.as_str(), "readOnly": pod.read_only.contains(claim)});
        json!({"name": format!("volume-{at}"), "persistentVolumeClaim": source})
    };
    let seconds = match pod.tolerates {
        Tolerates::For(time) => Some(time.0 / 1000),
        Tolerates::Forever => None,
    };
    let tolerations = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"].map(
        |key| json!({"key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds}),
    );
    // The scheduler breaks ties at random, but a story assumes the first node. So each node is
    // preferred slightly less than the one before, by less than one pod's requests affect the
    // score.
    let liked = (1..=100)
        .rev()
        .zip(&names.nodes)
        .map(|(weight, node)| json!({"weight": weight, "preference": is_node(node)}));
    // Selecting nodes by name excludes those of other stories before filtering, so they do not
    // appear in the scheduler's counts.
    let own: Value = names.nodes.iter().chain([&names.real("none")]).map(|node| is_node(node)).collect();
    let apart =
        json!([{"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {WORKLOAD: pod.name.as_str()}}}]);
    let requests = json!({"cpu": pod.room.to_string(), "memory": format!("{}Gi", pod.room)});
    json!({
        "containers": [{"name": "app", "image": "app:0", "resources": {"requests": requests}}],
        "restartPolicy": restart,
        "volumes": pod.claims.iter().enumerate().map(volume).collect::<Value>(),
        "nodeName": pod.node_name.as_ref().map(|node| names.real(node)),
        "nodeSelector": labels(&pod.selector),
        "priorityClassName": priority_class(pod),
        // The API server adds the default tolerations.
        "tolerations": (pod.tolerates != Tolerates::default()).then_some(tolerations),
        "affinity": {
            "nodeAffinity": {
                "requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": own},
                "preferredDuringSchedulingIgnoredDuringExecution": liked.collect::<Value>(),
            },
            "podAntiAffinity": pod.apart.then(|| json!({"requiredDuringSchedulingIgnoredDuringExecution": apart})),
        },
    })
}

pub(super) fn workload(names: &Names, workload: &WorkloadSpec) -> Value {
    let labels = json!({WORKLOAD: workload.template.name.as_str()});
    let mut spec = json!({
        "replicas": workload.replicas,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod_spec(names, &workload.template, "Always")},
    });
    if workload.kind == WorkloadKind::StatefulSet {
        spec["volumeClaimTemplates"] = workload.claims.iter().map(|one| claim(names, one)).collect();
        spec["persistentVolumeClaimRetentionPolicy"] = json!({"whenScaled": workload.when_scaled.as_str(), "whenDeleted": workload.when_deleted.as_str()});
    } else {
        spec["strategy"] = strategy(workload.kind);
    }
    json!({"spec": spec})
}

pub(super) fn strategy(kind: WorkloadKind) -> Value {
    match kind {
        WorkloadKind::RollingUpdate { surge, unavailable } => {
            json!({"type": "RollingUpdate", "rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}})
        }
        _ => json!({"type": "Recreate", "rollingUpdate": null}),
    }
}

/// Returns the part of a workload's `spec` that a rollout changes.
pub(super) fn revision(revision: u32) -> Value {
    json!({"template": {"spec": {"containers": [{"name": "app", "image": format!("app:{revision}")}]}}})
}

fn is_node(name: &str) -> Value {
    json!({"matchFields": [{"key": "metadata.name", "operator": "In", "values": [name]}]})
}

fn modes(modes: Modes) -> Value {
    modes.iter().map(|mode| mode.as_str()).collect()
}

fn labels(labels: &[Label]) -> Value {
    labels.iter().map(|label| (&*label.key, &*label.value)).collect()
}

fn expressions(all: &[Requirement]) -> Value {
    let values = |one: &Requirement| one.values.iter().map(|value| &**value).collect::<Value>();
    all.iter()
        .map(|one| json!({"key": &*one.key, "operator": one.operator.as_str(), "values": values(one)}))
        .collect()
}
