//! Converts valid objects, with their defaults, to the specs of the model.

use super::platforms::standard_label;
use crate::json::{JsonExt, plain};
use crate::objects::selector::{labels_in, requirements};
use crate::objects::volume::csi_source;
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

fn optional_name(text: &str) -> Option<Name> {
    (!text.is_empty()).then(|| Name::new_unchecked(text))
}

fn size(value: &Value) -> Quantity {
    Quantity::parse(&plain(value)).unwrap_or(Quantity::from_bytes(0))
}

fn access_modes(object: &Value) -> AccessModes {
    let mut modes = AccessMode::ALL.to_vec();
    modes.retain(|mode| {
        object
            .items("/spec/accessModes")
            .iter()
            .any(|it| it == mode.as_str())
    });
    AccessModes::from_slice(&modes)
}

/// The model retains a volume until the adapter recycles it.
fn reclaim_policy(text: &str) -> ReclaimPolicy {
    if matches!(text, "Retain" | "Recycle") {
        ReclaimPolicy::Retain
    } else {
        ReclaimPolicy::Delete
    }
}

/// Returns the number that a pod shares with those from which the scheduler spreads it.
pub(super) fn workload(pod: &Object, store: &Store) -> Option<u32> {
    let workload = store.workload_of(pod)?;
    workload.is_scalable().then(|| hash(workload.uid()) as u32)
}

/// Converts a pod, or the placement of a pod template.
pub(super) fn pod(object: &Object, store: &Store) -> PodSpec {
    let mut pod =
        json!({"metadata": {"labels": object.at(meta::LABELS)}, "spec": object.pod_spec()});
    store.apply_runtime_class(&mut pod["spec"]);
    let mut constraints = PodConstraints::from_json(&pod, &object.key.namespace);
    constraints.scheduling.external_workload = workload(object, store);
    let claims = object
        .claims()
        .map(|(_, key)| Name::new_unchecked(&key.name));
    PodSpec {
        namespace: Name::new_unchecked(&object.key.namespace),
        node_name: optional_name(pod.node_name().unwrap_or_default()),
        node_selector: labels_in(pod.spec().node_selector()),
        unreachable_toleration: unreachable_toleration(&constraints.scheduling),
        termination_grace: Millis::secs(constraints.grace_period_seconds.into()),
        scheduling: Arc::new(constraints.scheduling),
        ..PodSpec::new(Name::new_unchecked(&object.key.name), claims.collect())
    }
}

/// The model clones PVCs itself, and takes a restored snapshot for an empty volume.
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

pub(super) fn volume(object: &Object) -> VolumeSpec {
    let csi = csi_source(&object["spec"]).unwrap_or_default();
    let term = |it: &Value| NodeSelectorTerm {
        expressions: requirements(it),
        has_match_fields: !it.items("/matchFields").is_empty(),
    };
    let terms = object
        .at("/spec/nodeAffinity/required/nodeSelectorTerms")
        .as_array();
    VolumeSpec {
        name: Name::new_unchecked(&object.key.name),
        driver: Name::new_unchecked(csi["driver"].as_str().unwrap_or(NO_PROVISIONER)),
        handle: csi["volumeHandle"]
            .as_str()
            .unwrap_or(&object.key.name)
            .into(),
        class: object.class_name().and_then(optional_name),
        size: size(object.capacity()),
        access_modes: access_modes(object),
        block: object.is_block(),
        attributes_class: None,
        // One without a namespace or a name matches no PVC.
        claim_ref: object["spec"].get("claimRef").map(|it| ClaimRef {
            namespace: Name::new_unchecked(it.text("/namespace")),
            name: Name::new_unchecked(it.text("/name")),
        }),
        node_affinity: terms.map(|it| it.iter().map(term).collect()),
        labels: object.labels(),
        reclaim_policy: reclaim_policy(object.reclaim_policy()),
        read_only: false,
    }
}

pub(super) fn class(object: &Object) -> StorageClass {
    let provisioner = object.provisioner();
    let mut parameters = object.parameters();
    let regional = parameters.find_map(|(_, it)| regional_driver(provisioner, it.text("")));
    let terms = object.items("/allowedTopologies").iter();
    let topologies = terms
        .flat_map(|it| it.items("/matchLabelExpressions"))
        .flat_map(|test| {
            test.items("/values")
                .iter()
                .map(|it| Label::new(standard_label(provisioner, test.text("/key")), it.text("")))
        });
    StorageClass {
        name: Name::new_unchecked(&object.key.name),
        driver: Name::new_unchecked(regional.unwrap_or(provisioner)),
        binding_mode: match object.text("/volumeBindingMode") {
            "Immediate" => VolumeBindingMode::Immediate,
            _ => VolumeBindingMode::WaitForFirstConsumer,
        },
        reclaim_policy: reclaim_policy(object.text("/reclaimPolicy")),
        allow_volume_expansion: object["allowVolumeExpansion"] == true,
        is_default: object.is_default_class(),
        allowed_topologies: topologies.collect(),
    }
}

/// Converts a PodDisruptionBudget with its status.
pub(super) fn budget(object: &Object) -> DisruptionBudget {
    DisruptionBudget {
        name: Name::new_unchecked(&object.key.name),
        pods: PodSelector {
            namespaces: vec![Name::new_unchecked(&object.key.namespace)],
            namespace_selector: None,
            labels: object["spec"].get("selector").map(requirements),
        },
        desired_healthy: (object.count("/status/expectedPods") > 0)
            .then(|| object.count("/status/desiredHealthy") as u32),
        background_healthy: 0,
        always_evicts_unhealthy: object.text("/spec/unhealthyPodEvictionPolicy") == "AlwaysAllow",
    }
}
