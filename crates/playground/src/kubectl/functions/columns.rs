//! The columns of `kubectl get` that sum up several fields.
//!
//! Source: Kubernetes v1.34 `pkg/printers/internalversion/printers.go`.

use super::text::{NONE, abridge, or_none};
use crate::json::{JsonExt, plain};
use crate::objects::{ContainerExt, NodeExt, PodExt, PodSpecExt, ResourceExt, meta};
use serde_json::Value;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;
use tsunagu_printer::age;
use tsunagu_printer::yaml::parse_timestamp;

/// The STATUS of an object that is being deleted. It is not a phase.
const TERMINATING: &str = "Terminating";
/// Why a container waits while an init container before it has not finished.
const POD_INITIALIZING: &str = "PodInitializing";

/// Returns the STATUS of a PVC, a PV or a namespace.
pub(super) fn phase(object: &Value) -> &str {
    if object.is_terminating() {
        TERMINATING
    } else {
        object.phase()
    }
}

/// Abbreviates access modes, as in `RWO,ROX`. Their order in the manifest does not matter.
pub(super) fn access_modes(listed: &[Value]) -> String {
    let names: Vec<_> = AccessMode::ALL
        .iter()
        .filter(|mode| listed.iter().any(|name| name == mode.as_str()))
        .map(|mode| mode.short_name())
        .collect();
    names.join(",")
}

/// Returns the STATUS of a Job, which is the type of its first condition once it has one.
pub(super) fn job_status(job: &Value) -> &str {
    match job.at(meta::CONDITIONS).text("/0/type") {
        "" if job.is_terminating() => TERMINATING,
        "" => "Running",
        condition => condition,
    }
}

pub(super) fn node_roles(node: &Value) -> String {
    let roles: Vec<_> = node
        .fields(meta::LABELS)
        .filter_map(|(key, _)| key.strip_prefix("node-role.kubernetes.io/"))
        .collect();
    or_none(roles.join(","))
}

pub(super) fn node_status(node: &Value) -> String {
    let readiness = if node.is("Ready") {
        "Ready"
    } else {
        "NotReady"
    };
    if node.is_cordoned() {
        format!("{readiness},SchedulingDisabled")
    } else {
        readiness.into()
    }
}

/// Returns the ENDPOINTS of an Endpoints or an EndpointSlice.
pub(super) fn endpoints(object: &Value) -> String {
    let of_slice = object.items("/endpoints").iter();
    let mut addresses: Vec<String> = of_slice
        .map(|endpoint| endpoint.text("/addresses/0").into())
        .collect();
    let subsets = object.at("/subsets");
    addresses.extend(subsets.items("").iter().flat_map(subset_addresses));

    match addresses.len() {
        0 if object["kind"] == "EndpointSlice" => "<unset>".into(),
        0 if subsets.is_null() => NONE.into(),
        _ => abridge(&addresses),
    }
}

/// Returns `IP:PORT` for each port and address of a subset, or the bare IPs if it has no ports.
fn subset_addresses(subset: &Value) -> Vec<String> {
    let addresses = subset.items("/addresses").iter();
    let ips = addresses.map(|address| address.text("/ip"));
    let ports = subset.items("/ports");
    if ports.is_empty() {
        return ips.map(Into::into).collect();
    }
    ports
        .iter()
        .flat_map(|port| ips.clone().map(move |ip| format!("{ip}:{}", port["port"])))
        .collect()
}

/// Returns the REQUEST column of a ResourceQuota: `RESOURCE: USED/HARD` for each resource that does
/// not start with `limits.`, including object counts.
pub(super) fn quota_requests(quota: &Value) -> String {
    quota_usage(quota, |resource| !resource.starts_with("limits."))
}

/// Returns the LIMIT of a ResourceQuota.
pub(super) fn quota_limits(quota: &Value) -> String {
    quota_usage(quota, |resource| resource.starts_with("limits."))
}

/// Returns `RESOURCE: USED/HARD` for some resources of a quota.
fn quota_usage(quota: &Value, is_shown: fn(&str) -> bool) -> String {
    let cells: Vec<_> = quota
        .fields("/status/hard")
        .filter(|(resource, _)| is_shown(resource))
        .map(|(resource, hard)| {
            let used = quota.at("/status/used")[resource].as_str().unwrap_or("0");
            format!("{resource}: {used}/{}", plain(hard))
        })
        .collect();
    cells.join(", ")
}

/// Returns the READY of a pod, such as `1/2`. Sidecars count too.
pub(super) fn pod_readiness(pod: &Value) -> String {
    let statuses = pod.container_statuses().iter();
    let mut ready = statuses.filter(|status| is_ready(status)).count();
    let mut total = pod.spec().containers().len();
    for (index, container) in pod.spec().init_containers().iter().enumerate() {
        if container.is_sidecar() {
            let status = pod.init_container_statuses().get(index);
            ready += usize::from(status.is_some_and(is_ready));
            total += 1;
        }
    }
    format!("{ready}/{total}")
}

/// Returns the RESTARTS of a pod, such as `2 (30s ago)`.
pub(super) fn pod_restarts(pod: &Value, now: Millis) -> String {
    let count: u64 = pod
        .all_container_statuses()
        .map(|status| status.count("/restartCount"))
        .sum();
    let last_exit = pod
        .all_container_statuses()
        .filter_map(|status| parse_timestamp(status.text("/lastState/terminated/finishedAt")))
        .max();
    match last_exit {
        Some(time) if count > 0 => format!("{count} ({} ago)", age(now - time)),
        _ => count.to_string(),
    }
}

/// Returns the STATUS of a pod, which is its phase only if nothing more specific is known.
pub(super) fn pod_status(pod: &Value) -> String {
    if pod.is_terminating() && !pod.is_finished() {
        return TERMINATING.into();
    }
    let init = init_status(pod);
    let statuses = pod.container_statuses();
    // The reasons of the containers count once the pod is initialized, and outrank that of the pod.
    let reason = statuses.iter().find_map(state_reason);
    match reason.filter(|_| init.is_none() || pod.is("Initialized")) {
        Some("Completed") if statuses.iter().any(is_ready) => "NotReady".into(),
        Some(reason) => reason.into(),
        None => init.unwrap_or_else(|| pod.at(meta::REASON).as_str().unwrap_or(pod.phase()).into()),
    }
}

/// Returns a STATUS such as `Init:0/2` or `Init:Error`, if an init container holds up the others.
fn init_status(pod: &Value) -> Option<String> {
    let containers = pod.spec().init_containers();
    let statuses = pod.init_container_statuses();
    for (index, status) in statuses.iter().enumerate() {
        let is_done = status.at("/state/terminated/exitCode") == 0
            || (containers.get(index).is_some_and(ContainerExt::is_sidecar)
                && status["started"] == true);
        if !is_done {
            return Some(match state_reason(status) {
                None | Some(POD_INITIALIZING) => format!("Init:{index}/{}", statuses.len()),
                Some(reason) => format!("Init:{reason}"),
            });
        }
    }
    None
}

/// Returns why a container waits or has terminated.
fn state_reason(status: &Value) -> Option<&str> {
    let mut states = status.fields("/state");
    states.find_map(|(_, state)| state["reason"].as_str())
}

fn is_ready(status: &Value) -> bool {
    status["ready"] == true
}
