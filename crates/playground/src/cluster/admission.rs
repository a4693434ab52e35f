//! Refuses the valid objects that the simulation would get wrong.

use super::{convert, fields};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::limits;
use crate::objects::{ClaimExt, PodExt, PodSpecExt, WorkloadExt, claim, meta, service};
use crate::store::{Key, Kind, Object, Store};
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_manifests::request;
use tsunagu_model::cluster::{
    NoExecuteToleration, Node, PodSpec, ResourceList, Taint, TaintEffect, World,
};

const POD_SECURITY: &str = "/metadata/labels/pod-security.kubernetes.io~1enforce";

/// Checks a new or changed object. The templates of a workload are checked with it, so that its
/// controller is not refused later.
pub(super) fn admit(object: &Object, store: &Store, world: &World) -> Result {
    let key = &object.key;
    fields::check(object)?;
    let old = store.get(key);
    if old.is_none() && store.list(key.kind).count() >= limits::OBJECTS {
        return Err(Error::too_many(key.kind.name()));
    }
    match key.kind {
        Kind::NAMESPACE if !["", "privileged"].contains(&object.text(POD_SECURITY)) => {
            Err(key.not_simulated(&format!("{POD_SECURITY}: {}", object.at(POD_SECURITY))))
        }
        // The model has only a list of alternatives.
        Kind::CLASS
            if (object.items("/allowedTopologies").iter())
                .any(|it| it.items("/matchLabelExpressions").len() > 1) =>
        {
            Err(key.not_simulated("allowedTopologies"))
        }
        // Its deletion may have to be refused, which the garbage collector could not do.
        Kind::CSI_DRIVER if object.at(meta::OWNER_REFERENCES).is_array() => {
            Err(key.not_simulated(meta::OWNER_REFERENCES))
        }
        Kind::SERVICE
            if object.at(service::HEALTH_PORT).is_number()
                && old.is_none_or(|it| {
                    it.at(service::HEALTH_PORT) != object.at(service::HEALTH_PORT)
                }) =>
        {
            Err(key.not_simulated(service::HEALTH_PORT))
        }
        Kind::CLAIM if old.is_none() => check_claim(key, object),
        _ if old.is_some_and(|it| key.kind == Kind::POD || it.pod_spec() == object.pod_spec()) => {
            Ok(())
        }
        _ if object.pod_spec().is_null() => Ok(()),
        _ => check_pod(object, store, world),
    }
}

/// Checks a PVC, or a template for one in the object `key`.
fn check_claim(key: &Key, claim: &Value) -> Result {
    if claim.at(claim::SELECTED_NODE).is_string() && claim.volume_name().is_none() {
        return Err(key.not_simulated(claim::SELECTED_NODE));
    }
    let source = claim.data_source();
    match (source.text("/kind"), source.text("/apiGroup")) {
        (_, "") | ("VolumeSnapshot", "snapshot.storage.k8s.io") => Ok(()),
        (kind, _) => Err(Error::not_simulated(format!("dataSource: {kind}"))),
    }
}

/// Checks a pod, or an object with a pod template.
fn check_pod(object: &Object, store: &Store, world: &World) -> Result {
    let (key, pod) = (&object.key, object.pod_spec());
    check_limits(key, pod)?;
    if let Some(name) = pod["runtimeClassName"].as_str() {
        let class = store.get(&Kind::RUNTIME_CLASS.key("", name));
        class.ok_or_else(|| key.not_simulated("runtimeClassName"))?;
        check_gvisor(key, pod)?;
    }
    let ephemeral = pod
        .volumes()
        .iter()
        .map(|it| it.at("/ephemeral/volumeClaimTemplate"));
    for claim in ephemeral.chain(object.claim_templates()) {
        check_claim(key, claim)?;
    }
    let spec = convert::pod(object, store);
    check_placement(key, &spec, store, world)?;
    // The controller deletes such a pod from a node that is out of service.
    if object.is_controlled_by(Kind::DAEMON_SET) {
        Ok(())
    } else {
        check_out_of_service(key, &spec)
    }
}

/// Rejects what would let a pod out of its sandbox, as GKE does.
fn check_gvisor(key: &Key, pod: &Value) -> Result {
    let uses = [
        (
            "privileged",
            pod.all_containers()
                .any(|it| it.at("/securityContext/privileged") == true),
        ),
        (
            "hostPath",
            pod.volumes().iter().any(|it| it["hostPath"].is_object()),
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

fn check_limits(key: &Key, pod: &Value) -> Result {
    if pod.all_containers().count() > limits::CONTAINERS {
        return Err(key.not_simulated(&format!("containers[{}]", limits::CONTAINERS)));
    }
    let propagations = |container: &Value| {
        let mounts = container.items("/volumeMounts").iter();
        mounts
            .filter(|it| !["", "None"].contains(&it.text("/mountPropagation")))
            .count()
    };
    if pod
        .all_containers()
        .any(|it| propagations(it) > limits::PROPAGATIONS)
    {
        return Err(key.not_simulated(&format!("mountPropagation × {}", limits::PROPAGATIONS + 1)));
    }
    Ok(())
}

/// The model has no kubelet that rejects a pod, and evicts for a taint only when that is added.
fn check_placement(key: &Key, pod: &PodSpec, store: &Store, world: &World) -> Result {
    if let Some(name) = &pod.node_name {
        let node = world.node_named(name).and_then(|it| world.node(it));
        let others = store.list(Kind::POD).filter(|it| {
            key.kind == Kind::POD
                && !it.is_finished()
                && it.node_name().unwrap_or_default() == name.as_str()
        });
        if !node.is_some_and(|it| would_keep(it, pod, others.map(|it| convert::pod(it, store)))) {
            return Err(Error::NotSimulated(localized!(
                "存在しない、または Pod を拒否するノードを指す nodeName: {name}",
                "nodeName: {name}, a node that does not exist or would reject the pod"
            )));
        }
    }
    for (_, node) in world.nodes() {
        for taint in &node.spec.taints {
            request::check_toleration(pod, &node.spec.name, taint)?;
        }
    }
    Ok(())
}

/// Returns whether a pod that bypasses the scheduler could stay on a node, beside the `others`.
fn would_keep(node: &Node, pod: &PodSpec, mut others: impl Iterator<Item = PodSpec>) -> bool {
    let mut requests = pod.scheduling.requests.clone();
    let has_ports = others.all(|it| {
        requests.add(&it.scheduling.requests);
        !pod.scheduling.has_port_conflict(&it.scheduling)
    });
    let has_room = |free: &ResourceList| {
        requests
            .iter()
            .all(|(name, amount)| amount <= free.amount(name))
    };
    let is_evicted = matches!(node.out_of_service, Some((TaintEffect::NoExecute, _)))
        && pod.unreachable_toleration != NoExecuteToleration::Forever;
    pod.selects(node)
        && has_ports
        && node.spec.allocatable.as_ref().is_none_or(has_room)
        && !is_evicted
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
