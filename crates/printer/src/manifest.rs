//! Abridged YAML manifests, short enough to read next to a figure. They have the fields that the
//! lessons explain, in the order in which people write them.

use crate::fields::{self, CLAIM_KIND, POD_KIND, VOLUME_KIND};
use tsunagu_model::cluster::observed::{Claim, Node, Pod, Volume};
use tsunagu_model::cluster::{
    AccessModes, ClaimId, PodSpec, StorageClass, WorkloadKind, WorkloadSpec,
};
use tsunagu_model::names::Name;
use tsunagu_model::volume::ReclaimPolicy;

/// Returns the manifest of a PVC. With an `id`, it includes the UID.
#[must_use]
pub fn claim(claim: &Claim, id: Option<ClaimId>) -> String {
    let spec = &claim.spec;
    let mut yaml = header("v1", CLAIM_KIND, &spec.name);
    yaml.extend(id.map(|id| format!("  uid: {}\n", uid(id))));
    yaml += &format!("spec:\n  accessModes: {}\n", modes(spec.access_modes));
    match &spec.class {
        Some(class) => yaml += &format!("  storageClassName: {class}\n"),
        None if spec.explicitly_no_class => yaml += "  storageClassName: \"\"\n",
        None => {}
    }
    yaml += &format!(
        "  resources:\n    requests:\n      storage: {}\n",
        spec.size
    );
    if let Some(volume) = &spec.volume_name {
        yaml += &format!("  volumeName: {volume}\n");
    }
    yaml + &format!("status:\n  phase: {}\n", fields::claim_phase(claim))
}

/// Returns the manifest of a PV, with its reclaim policy and its PVC.
/// `bound` is the PVC whose UID its `claimRef` has, if any.
#[must_use]
pub fn volume(volume: &Volume, bound: Option<ClaimId>) -> String {
    let spec = &volume.spec;
    let mut yaml = header("v1", VOLUME_KIND, &spec.name);
    yaml += &format!(
        "spec:\n  capacity:\n    storage: {}\n  persistentVolumeReclaimPolicy: {}\n",
        spec.size, spec.reclaim_policy
    );
    if let Some(claim) = &spec.claim_ref {
        let (namespace, name) = (&claim.namespace, &claim.name);
        yaml += &format!("  claimRef:\n    namespace: {namespace}\n    name: {name}\n");
        yaml.extend(bound.map(|id| format!("    uid: {}\n", uid(id))));
    }
    yaml + &format!("status:\n  phase: {}\n", fields::volume_phase(volume))
}

/// Returns the manifest of a StorageClass.
#[must_use]
pub fn class(class: &StorageClass) -> String {
    let mut yaml = header("storage.k8s.io/v1", "StorageClass", &class.name);
    yaml += &format!("provisioner: {}\n", class.driver);
    if class.reclaim_policy != ReclaimPolicy::Delete {
        yaml += &format!("reclaimPolicy: {}\n", class.reclaim_policy);
    }
    yaml + &format!("volumeBindingMode: {}\n", class.binding_mode.as_str())
}

/// Returns the manifest of a pod.
#[must_use]
pub fn pod(pod: &Pod) -> String {
    let spec = &pod.spec;
    let mut yaml = header("v1", POD_KIND, &spec.name) + "spec:\n";
    if !spec.node_selector.is_empty() {
        yaml += "  nodeSelector:\n";
    }
    for label in &spec.node_selector {
        yaml += &format!("    {}: {}\n", label.key, label.value);
    }
    yaml += "  containers:\n  - name: main\n    volumeMounts:\n";
    for claim in &spec.claims {
        yaml += &format!("    - name: {claim}\n      mountPath: /{claim}\n");
    }
    yaml + &volumes(spec, "  ")
}

/// Returns the manifest of a Deployment, or `None` for a StatefulSet.
#[must_use]
pub fn deployment(spec: &WorkloadSpec) -> Option<String> {
    let strategy = match spec.kind {
        WorkloadKind::RollingUpdate {
            max_surge,
            max_unavailable,
        } => format!(
            "RollingUpdate\n    rollingUpdate:\n      maxSurge: {max_surge}\n      \
             maxUnavailable: {max_unavailable}"
        ),
        WorkloadKind::Recreate => "Recreate".to_owned(),
        WorkloadKind::StatefulSet => return None,
    };
    let mut yaml = header("apps/v1", "Deployment", &spec.template.name);
    yaml += &format!("spec:\n  replicas: {}\n", spec.replicas);
    yaml += &format!("  strategy:\n    type: {strategy}\n  template:\n    spec:\n");
    Some(yaml + &volumes(&spec.template, "      "))
}

/// Returns the manifest of a node, with its taints.
#[must_use]
pub fn node(node: &Node) -> String {
    let mut yaml = header("v1", "Node", &node.spec.name);
    let taints = fields::taints(node);
    if !taints.is_empty() {
        yaml += "spec:\n  taints:\n";
    }
    for (key, effect, _) in taints {
        yaml += &format!("  - key: {key}\n    effect: {effect:?}\n");
    }
    yaml
}

/// Returns a UID that differs visibly from that of any other PVC in the cluster.
#[must_use]
pub fn uid(id: ClaimId) -> String {
    let bits = 0x5c90_41d8_b3c8_c945_u64.wrapping_mul(id.index() as u64 + 1);
    format!(
        "{:08x}-{:04x}-4c3e-a6f9-d307c05b{:04x}",
        bits >> 32,
        (bits >> 16) as u16,
        bits as u16
    )
}

fn header(api_version: &str, kind: &str, name: &Name) -> String {
    format!("apiVersion: {api_version}\nkind: {kind}\nmetadata:\n  name: {name}\n")
}

fn modes(modes: AccessModes) -> String {
    let names: Vec<&str> = modes.iter().map(|mode| mode.as_str()).collect();
    format!("[{}]", names.join(", "))
}

fn volumes(pod: &PodSpec, indent: &str) -> String {
    let mut yaml = format!("{indent}volumes:\n");
    for claim in &pod.claims {
        yaml += &format!(
            "{indent}- name: {claim}\n{indent}  persistentVolumeClaim:\n{indent}    claimName: {claim}\n"
        );
    }
    yaml
}
