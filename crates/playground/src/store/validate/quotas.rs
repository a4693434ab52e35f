//! What objects count against a ResourceQuota, and the admission plugin that enforces it.
//!
//! Source: Kubernetes v1.34 `pkg/quota/v1/evaluator/core` and `plugin/resourcequota`.
//!
//! Not modeled: `scopeSelector`, and the delay before a new quota has a status and takes effect.

use crate::error::Result;
use crate::json::JsonExt;
use crate::objects::values::{format_resource, milli_value};
use crate::objects::{ClaimExt, PodExt, PodSpecExt, ServiceExt, StorageExt};
use crate::store::{Kind, Object, Store};
use crate::typos::real_names;
use serde_json::{Value, json};
use tsunagu_manifests::pod::PodConstraints;
use tsunagu_model::cluster::ResourceList;
use tsunagu_model::time::Millis;

const HARD: &str = "/spec/hard";
/// What stands between the name of a StorageClass and a resource that is limited for it alone.
const PER_CLASS: &str = ".storageclass.storage.k8s.io/";
// The resources that a PVC uses, both in all and for its class.
const CLAIM_COUNT: &str = "persistentvolumeclaims";
const CLAIM_SIZE: &str = "requests.storage";
/// The amount that one object is in a [`ResourceList`].
const ONE: u64 = ResourceList::UNIT;

/// Returns the current status of a ResourceQuota.
pub(crate) fn quota_status(store: &Store, quota: &Object) -> Value {
    let kinds = Kind::all().filter(|kind| *kind != Kind::EVENT);
    let used = total_usage(store, quota, kinds);
    let mut status = json!({"hard": quota.at(HARD)});
    for (name, _) in measured_limits(quota) {
        status["used"][name] = format_resource(used.amount(&long_name(name))).into();
    }
    status
}

/// Fails if an object, or its growth since the `old` version, does not fit into a quota.
pub(super) fn check(store: &Store, object: &Object, old: Option<&Object>) -> Result {
    let key = &object.key;
    for quota in store.list_in(Kind::QUOTA, &key.namespace) {
        let Some(mut requested) = usage(quota, object, store.now) else {
            continue;
        };
        if key.kind == Kind::POD {
            check_specified(quota, object)?;
        }

        let before = old.and_then(|old| usage(quota, old, store.now));
        requested.subtract(&before.unwrap_or_default());
        let used = total_usage(store, quota, [key.kind]);
        if let Some(reason) = describe_excess(quota, &requested, &used) {
            return Err(key.forbidden(reason));
        }
    }
    Ok(())
}

/// Fails if a container omits an amount of CPU or memory that a quota restricts.
fn check_specified(quota: &Object, pod: &Object) -> Result {
    let mut missing = Vec::new();
    for (name, _) in quota.fields(HARD) {
        let long_name = long_name(name);
        let Some((list, resource @ ("cpu" | "memory"))) = long_name.split_once('.') else {
            continue;
        };
        let mut lacking: Vec<&str> = pod
            .pod_spec()
            .all_containers()
            .filter(|container| container["resources"][list][resource].is_null())
            .map(|container| container.text("/name"))
            .collect();
        lacking.sort_unstable();
        if !lacking.is_empty() {
            missing.push(format!("{name} for: {}", lacking.join(",")));
        }
    }

    if missing.is_empty() {
        return Ok(());
    }
    Err(pod.key.forbidden(format!(
        "failed quota: {}: must specify {}",
        quota.key.name,
        missing.join("; ")
    )))
}

/// Returns the API server's reason if more is `requested` than a quota has left, or else `None`.
fn describe_excess(
    quota: &Object,
    requested: &ResourceList,
    used: &ResourceList,
) -> Option<String> {
    let mut requests = Vec::new();
    let mut uses = Vec::new();
    let mut limits = Vec::new();
    for (name, hard) in measured_limits(quota) {
        let resource = long_name(name);
        let requested = requested.amount(&resource);
        let used = used.amount(&resource);
        if milli_value(hard).is_some_and(|hard| requested > hard.saturating_sub(used)) {
            requests.push(format!("{name}={}", format_resource(requested)));
            uses.push(format!("{name}={}", format_resource(used)));
            limits.push(format!("{name}={}", hard.text("")));
        }
    }

    if limits.is_empty() {
        return None;
    }
    Some(format!(
        "exceeded quota: {}, requested: {}, used: {}, limited: {}",
        quota.key.name,
        requests.join(","),
        uses.join(","),
        limits.join(",")
    ))
}

/// Returns what all objects of these kinds use of a quota.
fn total_usage(
    store: &Store,
    quota: &Object,
    kinds: impl IntoIterator<Item = Kind>,
) -> ResourceList {
    let mut total = ResourceList::default();
    for kind in kinds {
        for object in store.list_in(kind, &quota.key.namespace) {
            if let Some(amounts) = usage(quota, object, store.now) {
                total.add(&amounts);
            }
        }
    }
    total
}

/// Returns what an object uses of a quota, or `None` if the quota does not apply to it.
fn usage(quota: &Object, object: &Object, now: Millis) -> Option<ResourceList> {
    let scopes = quota.items("/spec/scopes");
    match object.key.kind {
        Kind::POD => pod_usage(object, scopes, now),
        // Only a pod can be in a scope.
        _ if !scopes.is_empty() => None,
        Kind::CLAIM => claim_usage(object),
        Kind::SERVICE => Some(service_usage(object)),
        kind => Some(one_object(kind)),
    }
}

/// Returns what any object uses, such as 1 of `count/deployments.apps`.
fn one_object(kind: Kind) -> ResourceList {
    let mut amounts = ResourceList::default();
    amounts.set(&format!("count/{}", kind.plural()), ONE);
    amounts
}

/// Returns `None` unless a pod is in all `scopes`. One that has finished, or should be gone by now,
/// counts only as an object.
fn pod_usage(pod: &Object, scopes: &[Value], now: Millis) -> Option<ResourceList> {
    let constraints = PodConstraints::from_json(pod, "");
    let priority_class = constraints.priority_class.as_deref();
    let usage = constraints
        .resources
        .quota_usage(constraints.has_deadline, priority_class);
    let is_in = |scope: &Value| usage.scopes.iter().any(|own| *scope == *own.key);
    if !scopes.iter().all(is_in) {
        return None;
    }

    let is_overdue = pod.is_terminating() && pod.quota_deadline() <= now;
    if pod.is_finished() || is_overdue {
        Some(one_object(Kind::POD))
    } else {
        Some(usage.amounts)
    }
}

/// Returns `None` for a PVC without a size.
fn claim_usage(claim: &Object) -> Option<ResourceList> {
    let size = milli_value(claim.requested_storage())?;
    let class = claim.class_name().unwrap_or_default();
    let mut amounts = one_object(Kind::CLAIM);
    for (name, amount) in [(CLAIM_COUNT, ONE), (CLAIM_SIZE, size)] {
        amounts.set(name, amount);
        amounts.set(&[class, PER_CLASS, name].concat(), amount);
    }
    Some(amounts)
}

fn service_usage(service: &Object) -> ResourceList {
    let is_balanced = service.service_type() == "LoadBalancer";
    let mut amounts = one_object(Kind::SERVICE);
    amounts.set("services.loadbalancers", u64::from(is_balanced) * ONE);
    if is_balanced || service.service_type() == "NodePort" {
        let ports = service.service_ports().len() as u64;
        amounts.set("services.nodeports", ports * ONE);
    }
    amounts
}

/// Returns the limits of a quota by resource, without those that Kubernetes ignores.
fn measured_limits(quota: &Object) -> impl Iterator<Item = (&String, &Value)> {
    quota.fields(HARD).filter(|(name, _)| is_measured(name))
}

fn is_measured(resource: &str) -> bool {
    if let Some(plural) = resource.strip_prefix("count/") {
        match Kind::parse(plural) {
            Ok(kind) => kind.is_namespaced() && kind.plural() == plural,
            Err(_) => real_names("types").any(|real| plural.split('.').next() == Some(real)),
        }
    } else if let Some((_, per_class)) = resource.split_once(PER_CLASS) {
        [CLAIM_COUNT, CLAIM_SIZE].contains(&per_class)
    } else {
        !resource.contains('/') || resource.starts_with("requests.")
    }
}

/// Returns the name under which [`usage`] lists a resource of a quota.
fn long_name(resource: &str) -> String {
    match resource {
        "cpu" | "memory" | "ephemeral-storage" => format!("requests.{resource}"),
        "configmaps" | "resourcequotas" | "secrets" | "services" => format!("count/{resource}"),
        _ => resource.into(),
    }
}
