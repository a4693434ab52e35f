//! Converts objects for the model, and rejects what it would get wrong.

use crate::error::{Error, Result};
use crate::json::{JsonExt, plain};
use crate::limits;
use crate::store::validate::{LAST_APPLIED, MIGRATED_DISKS, containers, csi_source, items_mut};
use crate::store::{Key, Kind, Object, Store};
use serde_json::{Value, json};
use std::sync::Arc;
use tsunagu_convert::manifests::drivers::regional_parameter;
use tsunagu_convert::manifests::environment::Environment;
use tsunagu_convert::manifests::release::{Release, Resource};
use tsunagu_convert::{Index, request};
use tsunagu_model::cluster::{
    ClaimSpec, DisruptionBudget, NoExecuteToleration, PodSpec, Taint, TaintEffect, WorkloadSpec,
    World,
};
use tsunagu_model::names::Name;
use tsunagu_parser::ObservedState;
use tsunagu_parser::observed::NO_PROVISIONER;
use tsunagu_parser::unapplied::{self, Manifest, Spec};

/// The fields that would change the outcome, and that the parser does not report as unmodeled.
/// Each may have one of the values that follow it.
const NOT_SIMULATED: [(&str, &[&str]); 7] = [
    (
        "/metadata/labels/pod-security.kubernetes.io~1enforce",
        &["privileged"],
    ),
    ("/spec/completionMode", &["NonIndexed"]),
    ("/spec/paused", &["false"]),
    ("/spec/persistentVolumeReclaimPolicy", &["Delete", "Retain"]),
    ("/spec/successPolicy", &[]),
    ("/spec/updateStrategy/rollingUpdate/maxSurge", &["0"]),
    ("/spec/updateStrategy/rollingUpdate/maxUnavailable", &["1"]),
];
/// Likewise anywhere in the spec of a pod, by their names. They may be 0.
const NOT_SIMULATED_IN_POD: [&str; 7] = [
    "clusterTrustBundle",
    "csi",
    "namespaceSelector",
    "priority",
    "priorityClassName",
    "readinessGates",
    "runtimeClassName",
];
/// The fields that the parser reports as unmodeled, but that the playground implements.
const IMPLEMENTED: [&str; 3] = ["spec.dataSource", "spec.dataSourceRef", "spec.hostPath"];

/// Returns an object's counterpart in the model, if its kind has one.
pub(super) fn admit(object: &Object, store: &Store, world: &World) -> Result<Option<Resource>> {
    let (key, mut value) = (&object.key, Value::clone(object));
    let is_unusual = |(field, values): &&(&str, &[&str])| {
        !object.at(field).is_null() && !values.contains(&&*plain(object.at(field)))
    };
    if let Some((field, _)) = NOT_SIMULATED.iter().find(is_unusual) {
        return Err(key.not_simulated(&format!("{field}: {}", object.at(field))));
    }
    if let Some(pod) = key
        .kind
        .info()
        .pod_spec
        .as_ref()
        .and_then(|it| value.pointer_mut(it))
    {
        if apply_runtime_class(store, pod) {
            check_gvisor(key, pod)?;
            pod.set("/runtimeClassName", Value::Null);
        }
        prepare_pod(key, pod)?;
    }
    if key.kind == Kind::STATEFUL_SET && value.at("/spec/template/metadata/finalizers").is_array() {
        return Err(key.not_simulated("spec.template.metadata.finalizers"));
    }
    value.set("/spec/csi", csi_source(&object["spec"]));
    for (field, ..) in MIGRATED_DISKS {
        value.set(&format!("/spec/{field}"), Value::Null);
    }
    value.set("/status", Value::Null);
    value.set("/metadata/deletionTimestamp", Value::Null);
    value.set(LAST_APPLIED, Value::Null);
    let manifest = parse(key, &value)?;
    let unmodeled: Vec<&String> = match &manifest.spec {
        Spec::Invalid(_, reason) => return Err(key.invalid(reason)),
        Spec::Claim(claim) => claim.meta.unmodeled.iter().collect(),
        Spec::Class(class) => class.meta.unmodeled.iter().collect(),
        Spec::Volume(volume) => volume.meta.unmodeled.iter().collect(),
        Spec::Workload(_, workload) => {
            let claims = workload
                .claim_templates
                .iter()
                .flat_map(|it| &it.meta.unmodeled);
            claims
                .chain(&workload.meta.unmodeled)
                .chain(&workload.template.constraints.unmodeled)
                .collect()
        }
        _ => Vec::new(),
    };
    if let Some(field) = unmodeled
        .iter()
        .find(|it| !IMPLEMENTED.contains(&it.as_str()))
    {
        return Err(key.not_simulated(field));
    }
    let Some(mut resource) = release(&manifest).objects.pop().map(|it| it.resource) else {
        return Ok(None);
    };
    // `check` simplifies the names of drivers, and drops what does not rule out a node.
    match (&mut resource, &manifest.spec) {
        (Resource::Class(class), _) if regional_parameter(&manifest).is_none() => {
            class.driver = Name::new_unchecked(object.text("/provisioner"))
        }
        (Resource::Volume(volume), _) => {
            volume.driver = Name::new_unchecked(
                value
                    .at("/spec/csi/driver")
                    .as_str()
                    .unwrap_or(NO_PROVISIONER),
            )
        }
        (Resource::Claim(claim), _) => set_data_source(key, claim, object)?,
        (
            Resource::Pods(_, template, _) | Resource::Workload(WorkloadSpec { template, .. }),
            Spec::Workload(_, workload),
        ) => {
            Arc::make_mut(&mut template.scheduling).preferred_nodes = workload
                .template
                .constraints
                .scheduling
                .preferred_nodes
                .clone();
            check_placement(key, template, world)?;
            // The controller deletes such a pod from a node that is out of service.
            if !object.is_controlled_by(Kind::DAEMON_SET) {
                check_out_of_service(key, template)?;
            }
        }
        _ => {}
    }
    if let Resource::Workload(workload) = &mut resource {
        for (claim, template) in workload
            .claim_templates
            .iter_mut()
            .zip(object.items("/spec/volumeClaimTemplates"))
        {
            set_data_source(key, claim, template)?;
        }
    }
    Ok(Some(resource))
}

/// Adds the node selector and the tolerations of its RuntimeClass to the spec of a pod. Returns
/// whether it has one.
pub(super) fn apply_runtime_class(store: &Store, pod: &mut Value) -> bool {
    let Some(class) = store.get(&Kind::RUNTIME_CLASS.key("", pod.text("/runtimeClassName"))) else {
        return false;
    };
    let tolerations = [
        pod.items("/tolerations"),
        class.items("/scheduling/tolerations"),
    ]
    .concat();
    let patch =
        json!({"nodeSelector": class.at("/scheduling/nodeSelector"), "tolerations": tolerations});
    json_patch::merge(pod, &patch);
    true
}

/// Rejects what would let a pod out of its sandbox, as GKE does.
fn check_gvisor(key: &Key, pod: &Value) -> Result {
    let uses = [
        (
            "privileged",
            containers(pod).any(|it| it.at("/securityContext/privileged") == true),
        ),
        (
            "hostPath",
            pod.items("/volumes")
                .iter()
                .any(|it| it["hostPath"].is_object()),
        ),
        ("hostPID", pod["hostPID"] == true),
        ("hostNetwork", pod["hostNetwork"] == true),
    ];
    match uses.into_iter().find(|it| it.1) {
        Some((field, _)) => Err(key.error(
            "Forbidden",
            format!("is forbidden: {field} is not allowed with gVisor"),
        )),
        None => Ok(()),
    }
}

/// Rejects the fields that are not simulated, and turns ephemeral volumes into PVCs.
fn prepare_pod(key: &Key, pod: &mut Value) -> Result {
    if containers(pod).count() > limits::CONTAINERS {
        return Err(key.not_simulated(&format!("containers[{}]", limits::CONTAINERS)));
    }
    let propagations = |container: &Value| {
        let mounts = container.items("/volumeMounts").iter();
        mounts
            .filter(|it| !["", "None"].contains(&it.text("/mountPropagation")))
            .count()
    };
    if containers(pod).any(|it| propagations(it) > limits::PROPAGATIONS) {
        return Err(key.not_simulated(&format!("mountPropagation × {}", limits::PROPAGATIONS + 1)));
    }
    if let Some(field) = find_unsimulated(pod) {
        return Err(key.not_simulated(field));
    }
    for volume in items_mut(pod, "/volumes") {
        match (volume["ephemeral"].is_object(), key.kind) {
            _ if volume["image"].is_object() => return Err(key.not_simulated("volumes.image")),
            (false, _) => {}
            (true, Kind::POD) => {
                let name = volume.text("/name");
                *volume = json!({
                    "name": name,
                    "persistentVolumeClaim": {"claimName": format!("{}-{name}", key.name)},
                });
            }
            // The model names the PVCs of a template's pods only for a StatefulSet.
            (true, _) => return Err(key.not_simulated("volumes.ephemeral")),
        }
    }
    Ok(())
}

fn find_unsimulated(value: &Value) -> Option<&str> {
    let fields = value
        .fields("")
        .filter(|(name, _)| !["labels", "matchLabels", "nodeSelector"].contains(&name.as_str()));
    let mut found = fields.map(|(name, value)| {
        if NOT_SIMULATED_IN_POD.contains(&name.as_str()) && !value.is_null() && value != 0 {
            Some(name.as_str())
        } else {
            find_unsimulated(value)
        }
    });
    found
        .find_map(|it| it)
        .or_else(|| value.items("").iter().find_map(find_unsimulated))
}

/// Returns the `dataSource` of a PVC, or null.
pub(super) fn data_source(claim: &Value) -> &Value {
    claim["spec"]
        .get("dataSource")
        .unwrap_or(claim.at("/spec/dataSourceRef"))
}

/// The model clones PVCs itself, and takes a restored snapshot for an empty volume.
fn set_data_source(key: &Key, spec: &mut ClaimSpec, claim: &Value) -> Result {
    let source = data_source(claim);
    spec.data_source = match (source.text("/kind"), source.text("/apiGroup")) {
        _ if source.is_null() => None,
        _ if source["namespace"].is_string() => {
            return Err(key.not_simulated("spec.dataSourceRef.namespace"));
        }
        ("PersistentVolumeClaim", "") => Some(Name::new_unchecked(source.text("/name"))),
        ("VolumeSnapshot", "snapshot.storage.k8s.io") => None,
        (kind, "") => {
            return Err(key.invalid(format!(
                "spec.dataSource: Invalid value: \"{kind}\": must be 'PersistentVolumeClaim' when \
                 referencing the default apiGroup"
            )));
        }
        (kind, _) => return Err(Error::not_simulated(format!("dataSource: {kind}"))),
    };
    Ok(())
}

fn check_placement(key: &Key, pod: &PodSpec, world: &World) -> Result {
    if let Some(name) = pod
        .node_name
        .as_ref()
        .filter(|name| world.node_named(name).is_none())
    {
        return Err(key.not_simulated(&format!("nodeName: {name}")));
    }
    for (_, node) in world
        .nodes()
        .filter(|_| world.pod_named(&pod.namespace, &pod.name).is_none())
    {
        for taint in &node.spec.taints {
            request::check_toleration(pod, &node.spec.name, taint)?;
        }
    }
    Ok(())
}

/// The model does not tell the tolerations for unreachable and out-of-service apart.
fn check_out_of_service(key: &Key, pod: &PodSpec) -> Result {
    let toleration = pod.scheduling.toleration(
        Taint::OUT_OF_SERVICE,
        "nodeshutdown",
        TaintEffect::NoExecute,
    );
    if toleration.is_some() != (pod.unreachable_toleration == NoExecuteToleration::Forever) {
        return Err(key.not_simulated("tolerations"));
    }
    Ok(())
}

/// Converts a PodDisruptionBudget for the current replica counts.
pub(super) fn budget(object: &Object, world: &World) -> Option<DisruptionBudget> {
    let manifest = parse(&object.key, object).ok()?;
    let (_, budget) = release(&manifest).budgets(world).pop()?;
    Some(budget)
}

fn parse(key: &Key, value: &Value) -> Result<Manifest> {
    let mut parsed = unapplied::parse("", &value.to_string());
    let reason = parsed.errors.pop().map(|error| error.message);
    parsed
        .manifests
        .pop()
        .ok_or_else(|| key.invalid(reason.unwrap_or_default()))
}

fn release(manifest: &Manifest) -> Release<'_> {
    let empty = ObservedState::default();
    Release::new(
        &[manifest],
        &Environment {
            index: Index::new(&empty),
            is_assumed: true,
        },
    )
}
