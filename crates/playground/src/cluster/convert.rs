//! Converts valid objects, with their defaults, to the specs of the model.
//!
//! [`requests`](super::requests) reads the few other fields that become commands, such as a node's
//! `unschedulable`. [`mirror`](super::mirror) converts in the opposite direction.

use super::platforms::standard_label;
use crate::json::JsonExt;
use crate::objects::selector::{labels_in, requirements};
use crate::objects::values::quantity;
use crate::objects::volume::{csi_source, is_read_only};
use crate::objects::{
    ClaimExt, ClassExt, PodExt, PodSpecExt, ResourceExt, StorageExt, VolumeExt, WorkloadExt, meta,
};
use crate::seeds::hash;
use crate::store::{Object, Store};
use serde_json::{Value, json};
use std::sync::Arc;
use tsunagu_manifests::drivers::{NO_PROVISIONER, regional_driver};
use tsunagu_manifests::pod::{PodConstraints, unreachable_toleration};
use tsunagu_model::cluster::{
    AccessModes, ClaimRef, ClaimSpec, DisruptionBudget, Label, NodeSelectorTerm, PodSelector,
    PodSpec, Quantity, StorageClass, VolumeSpec,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, ReclaimPolicy, VolumeBindingMode};

/// Returns an ID for the workload of a pod, if that workload is scalable. The scheduler spreads
/// pods with the same ID.
pub(super) fn workload(pod: &Object, store: &Store) -> Option<u32> {
    let workload = store.workload_of(pod)?;
    workload.is_scalable().then(|| hash(workload.uid()) as u32)
}

/// Converts a pod, or the scheduling constraints of a pod template.
pub(super) fn pod(object: &Object, store: &Store) -> PodSpec {
    let mut pod =
        json!({"metadata": {"labels": object.at(meta::LABELS)}, "spec": object.pod_spec()});
    store.apply_runtime_class(&mut pod["spec"]);
    let mut constraints = PodConstraints::from_json(&pod, &object.key.namespace);
    constraints.scheduling.external_workload = workload(object, store);
    let has_read_only_claim = |volume: &Value| volume.at("/persistentVolumeClaim/readOnly") == true;
    PodSpec {
        namespace: Name::new_unchecked(&object.key.namespace),
        node_name: optional_name(pod.node_name().unwrap_or_default()),
        node_selector: labels_in(pod.spec().node_selector()),
        unreachable_toleration: unreachable_toleration(&constraints.scheduling),
        termination_grace: Millis::secs(constraints.grace_period_seconds.into()),
        scheduling: Arc::new(constraints.scheduling),
        read_only: object.claims_where(has_read_only_claim),
        ..PodSpec::new(
            Name::new_unchecked(&object.key.name),
            object.claims_where(|_| true),
        )
    }
}

/// Converts a PVC. Its data source is kept only if it is another PVC: the model clones PVCs itself,
/// but treats a volume restored from a snapshot as empty.
pub(super) fn claim(object: &Object) -> ClaimSpec {
    let source = object.data_source();
    ClaimSpec {
        namespace: Name::new_unchecked(&object.key.namespace),
        name: Name::new_unchecked(&object.key.name),
        class: object.class_name().and_then(optional_name),
        explicitly_no_class: object.class_name() == Some(""),
        size: size(object.requested_storage()),
        access_modes: access_modes(object),
        block: object.is_block(),
        data_source: optional_name(source.text("/name"))
            .filter(|_| source["kind"] == object["kind"]),
        attributes_class: None,
        selector: requirements(object.selector()),
        volume_name: optional_name(object.volume_name().unwrap_or_default()),
    }
}

/// Converts a PV. A PV without a CSI source, such as a local one, gets a driver that does nothing.
pub(super) fn volume(object: &Object) -> VolumeSpec {
    let csi = csi_source(object.spec()).unwrap_or_default();
    let handle = csi["volumeHandle"].as_str().unwrap_or(&object.key.name);
    VolumeSpec {
        name: Name::new_unchecked(&object.key.name),
        driver: Name::new_unchecked(csi["driver"].as_str().unwrap_or(NO_PROVISIONER)),
        handle: handle.into(),
        class: object.class_name().and_then(optional_name),
        size: size(object.capacity()),
        access_modes: access_modes(object),
        block: object.is_block(),
        attributes_class: None,
        claim_ref: claim_ref(object),
        node_affinity: node_affinity(object),
        labels: object.labels(),
        reclaim_policy: reclaim_policy(object.reclaim_policy()),
        read_only: is_read_only(object.spec()),
    }
}

/// A reference without a namespace or a name matches no PVC.
fn claim_ref(volume: &Object) -> Option<ClaimRef> {
    let reference = volume.claim_ref();
    reference.is_object().then(|| ClaimRef {
        namespace: Name::new_unchecked(reference.text("/namespace")),
        name: Name::new_unchecked(reference.text("/name")),
    })
}

fn node_affinity(volume: &Object) -> Option<Vec<NodeSelectorTerm>> {
    let terms = volume.node_affinity().at("/required/nodeSelectorTerms");
    let terms = terms.as_array()?.iter().map(|term| NodeSelectorTerm {
        expressions: requirements(term),
        has_match_fields: !term.items("/matchFields").is_empty(),
    });
    Some(terms.collect())
}

/// Converts a StorageClass. If a parameter makes its disks regional, it gets the model's separate
/// driver for regional disks.
pub(super) fn class(object: &Object) -> StorageClass {
    let provisioner = object.provisioner();
    let mut parameters = object.parameters();
    let regional = parameters.find_map(|(_, value)| regional_driver(provisioner, value.text("")));
    StorageClass {
        name: Name::new_unchecked(&object.key.name),
        driver: Name::new_unchecked(regional.unwrap_or(provisioner)),
        binding_mode: if object.binds_immediately() {
            VolumeBindingMode::Immediate
        } else {
            VolumeBindingMode::WaitForFirstConsumer
        },
        reclaim_policy: reclaim_policy(object.text("/reclaimPolicy")),
        allow_volume_expansion: object["allowVolumeExpansion"] == true,
        is_default: object.is_default_class(),
        allowed_topologies: allowed_topologies(object),
        read_only: is_read_only(object),
    }
}

/// Returns the labels of which a node must have one. Admission has refused a term with two.
fn allowed_topologies(class: &Object) -> Vec<Label> {
    let mut labels = Vec::new();
    for expression in class.allowed_topologies().flatten() {
        let key = standard_label(class.provisioner(), expression.text("/key"));
        for value in expression.items("/values") {
            labels.push(Label::new(key, value.text("")));
        }
    }
    labels
}

/// Converts a PodDisruptionBudget with its status.
pub(super) fn budget(object: &Object) -> DisruptionBudget {
    DisruptionBudget {
        name: Name::new_unchecked(&object.key.name),
        pods: PodSelector {
            namespaces: vec![Name::new_unchecked(&object.key.namespace)],
            namespace_selector: None,
            labels: object.spec().get("selector").map(requirements),
        },
        desired_healthy: (object.count("/status/expectedPods") > 0)
            .then(|| object.count("/status/desiredHealthy") as u32),
        background_healthy: 0,
        always_evicts_unhealthy: object.text("/spec/unhealthyPodEvictionPolicy") == "AlwaysAllow",
    }
}

fn optional_name(text: &str) -> Option<Name> {
    (!text.is_empty()).then(|| Name::new_unchecked(text))
}

fn size(value: &Value) -> Quantity {
    quantity(value).unwrap_or(Quantity::from_bytes(0))
}

fn access_modes(object: &Value) -> AccessModes {
    let mut modes = AccessMode::ALL.to_vec();
    modes.retain(|mode| object.has_access_mode(mode.as_str()));
    AccessModes::from_slice(&modes)
}

/// The model retains a volume until the [`recycler`](super::recycler) has emptied it.
fn reclaim_policy(text: &str) -> ReclaimPolicy {
    if matches!(text, "Retain" | "Recycle") {
        ReclaimPolicy::Retain
    } else {
        ReclaimPolicy::Delete
    }
}
