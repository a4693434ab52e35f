//! Refuses the valid objects that the simulation would get wrong.
//!
//! This runs where a real API server calls its admission webhooks, for users and controllers alike.
//! Except for GKE's rules on gVisor, nothing here is an error on a real cluster.

use super::{convert, fields};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::limits;
use crate::objects::{
    ClaimExt, ClassExt, ContainerExt, PodExt, PodSpecExt, WorkloadExt, claim, meta, service,
};
use crate::store::{Key, Kind, Object, Store};
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_manifests::request;
use tsunagu_model::cluster::{NoExecuteToleration, Node, PodSpec, Taint, TaintEffect, World};
use tsunagu_model::names::Name;

/// Checks a new or changed object. For a workload, this includes its templates, so that the objects
/// that its controller creates from them are not refused later.
pub(super) fn admit(object: &Object, store: &Store, world: &World) -> Result {
    let key = &object.key;
    fields::check(object)?;
    let old = store.get(key);
    if old.is_none() && store.list(key.kind).count() >= limits::OBJECTS {
        return Err(Error::too_many(key.kind.name()));
    }
    match key.kind {
        Kind::NAMESPACE => check_pod_security(object),
        Kind::CLASS => check_topologies(object),
        Kind::CSI_DRIVER => check_unowned(object),
        Kind::SERVICE => check_health_port(object, old),
        Kind::CLAIM if old.is_none() => check_claim(key, object),
        _ if has_new_pod_spec(object, old) => check_pod(object, store, world),
        _ => Ok(()),
    }
}

/// Pod Security admission is not modeled, so a namespace may only turn it off.
fn check_pod_security(namespace: &Object) -> Result {
    const LABEL: &str = "/metadata/labels/pod-security.kubernetes.io~1enforce";
    if matches!(namespace.text(LABEL), "" | "privileged") {
        return Ok(());
    }
    let field = format!("{LABEL}: {}", namespace.at(LABEL));
    Err(namespace.key.not_simulated(&field))
}

/// The model has only a list of alternatives, so a term cannot ask for two labels.
fn check_topologies(class: &Object) -> Result {
    if class.allowed_topologies().any(|term| term.len() > 1) {
        return Err(class.key.not_simulated("allowedTopologies"));
    }
    Ok(())
}

/// The deletion of a CSIDriver may have to be refused, which the garbage collector could not do.
fn check_unowned(driver: &Object) -> Result {
    if driver.at(meta::OWNER_REFERENCES).is_array() {
        return Err(driver.key.not_simulated(meta::OWNER_REFERENCES));
    }
    Ok(())
}

/// A Service may keep the port that it was given, but not choose one.
fn check_health_port(new: &Object, old: Option<&Object>) -> Result {
    let port = new.at(service::HEALTH_PORT);
    if port.is_number() && old.is_none_or(|old| old.at(service::HEALTH_PORT) != port) {
        return Err(new.key.not_simulated(service::HEALTH_PORT));
    }
    Ok(())
}

/// Checks a PVC, or a template for one in the object `key`.
fn check_claim(key: &Key, claim: &Value) -> Result {
    // Only the model's scheduler can choose the node of a new volume.
    if claim.selected_node().is_some() && claim.volume_name().is_none() {
        return Err(key.not_simulated(claim::SELECTED_NODE));
    }
    let source = claim.data_source();
    match (source.text("/kind"), source.text("/apiGroup")) {
        (_, "") | ("VolumeSnapshot", "snapshot.storage.k8s.io") => Ok(()),
        (kind, _) => Err(Error::not_simulated(format!("dataSource: {kind}"))),
    }
}

/// Returns whether an object is a new pod, or has a new or changed pod template.
fn has_new_pod_spec(object: &Object, old: Option<&Object>) -> bool {
    let is_known = |old: &Object| old.key.kind == Kind::POD || old.pod_spec() == object.pod_spec();
    !object.pod_spec().is_null() && !old.is_some_and(is_known)
}

/// Checks a pod, or an object with a pod template.
fn check_pod(object: &Object, store: &Store, world: &World) -> Result {
    let (key, spec) = (&object.key, object.pod_spec());
    check_limits(key, spec)?;
    check_runtime_class(key, spec, store)?;

    let volumes = spec.volumes().iter();
    let ephemeral = volumes.map(|volume| volume.at("/ephemeral/volumeClaimTemplate"));
    for template in ephemeral.chain(object.claim_templates()) {
        check_claim(key, template)?;
    }

    let pod = convert::pod(object, store);
    if let Some(node) = &pod.node_name {
        check_node_name(key, &pod, node, store, world)?;
    }
    check_taints(&pod, world)?;
    // The controller of a DaemonSet deletes its pod from a node that is out of service.
    if !object.is_controlled_by(Kind::DAEMON_SET) {
        check_out_of_service(key, &pod)?;
    }
    Ok(())
}

fn check_limits(key: &Key, spec: &Value) -> Result {
    if spec.all_containers().count() > limits::CONTAINERS {
        return Err(key.not_simulated(&format!("containers[{}]", limits::CONTAINERS)));
    }
    let propagates = |mount: &&Value| !matches!(mount.text("/mountPropagation"), "" | "None");
    for container in spec.all_containers() {
        let mounts = container.volume_mounts().iter();
        if mounts.filter(propagates).count() > limits::PROPAGATIONS {
            let field = format!("mountPropagation × {}", limits::PROPAGATIONS + 1);
            return Err(key.not_simulated(&field));
        }
    }
    Ok(())
}

/// The only RuntimeClass is gVisor. This rejects what would let a pod out of it, as GKE does.
fn check_runtime_class(key: &Key, spec: &Value, store: &Store) -> Result {
    let Some(name) = spec.runtime_class_name() else {
        return Ok(());
    };
    if store.get(&Kind::RUNTIME_CLASS.key("", name)).is_none() {
        return Err(key.not_simulated("runtimeClassName"));
    }
    let is_host_path = |volume: &Value| volume["hostPath"].is_object();
    let ways_out = [
        (
            "privileged",
            spec.all_containers().any(ContainerExt::is_privileged),
        ),
        ("hostPath", spec.volumes().iter().any(is_host_path)),
        ("hostPID", spec.uses_host_pid()),
        ("hostNetwork", spec.uses_host_network()),
    ];
    match ways_out.into_iter().find(|(_, is_used)| *is_used) {
        Some((field, _)) => Err(key.error(
            "Forbidden",
            format!("is forbidden: {field} is not allowed with gVisor"),
        )),
        None => Ok(()),
    }
}

/// Checks a pod that bypasses the scheduler, since the model has no kubelet that rejects a pod.
fn check_node_name(key: &Key, pod: &PodSpec, name: &Name, store: &Store, world: &World) -> Result {
    // The pods that are there now say nothing about the time when a template is used.
    let is_neighbor = |other: &&Object| {
        key.kind == Kind::POD && !other.is_finished() && other.node_name() == Some(name.as_str())
    };
    let neighbors = store.list(Kind::POD).filter(is_neighbor);
    let neighbors: Vec<PodSpec> = neighbors.map(|other| convert::pod(other, store)).collect();

    let node = world.node_named(name).and_then(|id| world.node(id));
    if node.is_some_and(|node| would_keep(node, pod, &neighbors)) {
        return Ok(());
    }
    Err(Error::NotSimulated(localized!(
        "nodeName: {name} (ノードが存在しないか、Pod を拒否する場合)",
        "nodeName: {name}, a node that does not exist or would reject the pod"
    )))
}

/// Returns whether a pod could stay on a node, beside the pods that are there.
fn would_keep(node: &Node, pod: &PodSpec, neighbors: &[PodSpec]) -> bool {
    let mut requests = pod.scheduling.requests.clone();
    for neighbor in neighbors {
        if pod.scheduling.has_port_conflict(&neighbor.scheduling) {
            return false;
        }
        requests.add(&neighbor.scheduling.requests);
    }
    let has_room = node.spec.allocatable.as_ref().is_none_or(|allocatable| {
        let mut requests = requests.iter();
        requests.all(|(name, amount)| amount <= allocatable.amount(name))
    });
    let is_evicted = matches!(node.out_of_service, Some((TaintEffect::NoExecute, _)))
        && pod.unreachable_toleration != NoExecuteToleration::Forever;
    pod.selects(node) && has_room && !is_evicted
}

/// The model evicts for a taint only when that is added, so a later pod cannot wait for its turn.
fn check_taints(pod: &PodSpec, world: &World) -> Result {
    for (_, node) in world.nodes() {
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
