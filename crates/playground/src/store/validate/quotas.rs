//! What objects count against a ResourceQuota, and the admission plugin that enforces it.
//!
//! Source: Kubernetes v1.34 `pkg/quota/v1/evaluator/core` and `plugin/resourcequota`.

use crate::error::Result;
use crate::json::JsonExt;
use crate::objects::values::{format_resource, milli_value};
use crate::objects::{ClaimExt, PodExt, PodSpecExt, ServiceExt, StorageExt};
use crate::store::{Kind, Object, Store};
use crate::typos::real_names;
use serde_json::{Value, json};
use tsunagu_manifests::pod::PodConstraints;
use tsunagu_model::cluster::ResourceList;

const PER_CLASS: &str = ".storageclass.storage.k8s.io/";

/// Returns the name under which [`usage`] lists a resource of a quota.
fn long_name(name: &str) -> String {
    match name {
        "cpu" | "memory" | "ephemeral-storage" => format!("requests.{name}"),
        "configmaps" | "resourcequotas" | "secrets" | "services" => format!("count/{name}"),
        _ => name.into(),
    }
}

/// Returns whether Kubernetes measures a resource. It ignores any other in a quota.
fn is_measured(name: &str) -> bool {
    match (name.strip_prefix("count/"), name.split_once(PER_CLASS)) {
        (Some(plural), _) => match Kind::parse(plural) {
            Ok(kind) => kind.is_namespaced() && kind.plural() == plural,
            Err(_) => real_names("types").any(|it| plural.split('.').next() == Some(it)),
        },
        (_, Some((_, name))) => ["persistentvolumeclaims", "requests.storage"].contains(&name),
        _ => !name.contains('/') || name.starts_with("requests."),
    }
}

/// Returns what an object uses of a quota, or `None` if it is outside the quota's scopes.
fn usage(store: &Store, quota: &Object, object: &Object) -> Option<ResourceList> {
    const ONE: u64 = ResourceList::UNIT;
    let (kind, scopes) = (object.key.kind, quota.items("/spec/scopes"));
    let mut amounts = ResourceList::from_iter([(format!("count/{}", kind.plural()), ONE)]);
    match kind {
        Kind::POD => {
            let PodConstraints {
                resources,
                has_deadline,
                priority_class,
                ..
            } = PodConstraints::from_json(object, "");
            let pod = resources.quota_usage(has_deadline, priority_class.as_deref());
            if !scopes
                .iter()
                .all(|scope| pod.scopes.iter().any(|it| *scope == *it.key))
            {
                return None;
            }
            let is_overdue = object.is_terminating() && object.quota_deadline() <= store.now;
            if !object.is_finished() && !is_overdue {
                amounts = pod.amounts;
            }
        }
        _ if !scopes.is_empty() => return None,
        Kind::CLAIM => {
            let size = milli_value(object.requested_storage())?;
            let class = object.class_name().unwrap_or_default();
            for (name, amount) in [("persistentvolumeclaims", ONE), ("requests.storage", size)] {
                amounts.set(name, amount);
                amounts.set(&[class, PER_CLASS, name].concat(), amount);
            }
        }
        Kind::SERVICE => {
            let is_balanced = object.at("/spec/type") == "LoadBalancer";
            amounts.set("services.loadbalancers", u64::from(is_balanced) * ONE);
            if is_balanced || object.at("/spec/type") == "NodePort" {
                amounts.set(
                    "services.nodeports",
                    object.service_ports().len() as u64 * ONE,
                );
            }
        }
        _ => {}
    }
    Some(amounts)
}

/// Returns what all objects of these kinds use of a quota.
fn total(store: &Store, quota: &Object, kinds: impl IntoIterator<Item = Kind>) -> ResourceList {
    let objects = kinds
        .into_iter()
        .flat_map(|it| store.list_in(it, &quota.key.namespace));
    let mut total = ResourceList::default();
    for amounts in objects.filter_map(|it| usage(store, quota, it)) {
        total.add(&amounts);
    }
    total
}

/// Returns the current status of a ResourceQuota.
pub(crate) fn quota_status(store: &Store, quota: &Object) -> Value {
    let total = total(store, quota, Kind::all().filter(|it| *it != Kind::EVENT));
    let mut status = json!({"hard": quota.at("/spec/hard")});
    for (name, _) in quota.fields("/spec/hard").filter(|it| is_measured(it.0)) {
        status["used"][name] = format_resource(total.amount(&long_name(name))).into();
    }
    status
}

/// Fails if an object, or its growth since the `old` version, does not fit into a quota.
pub(super) fn check(store: &Store, object: &Object, old: Option<&Object>) -> Result {
    let key = &object.key;
    for quota in store.list_in(Kind::QUOTA, &key.namespace) {
        let Some(mut requested) = usage(store, quota, object) else {
            continue;
        };
        if key.kind == Kind::POD {
            check_specified(quota, object)?;
        }
        requested.subtract(
            &old.and_then(|it| usage(store, quota, it))
                .unwrap_or_default(),
        );
        let used = total(store, quota, [key.kind]);
        let mut exceeded = Vec::new();
        for (name, hard) in quota.fields("/spec/hard").filter(|it| is_measured(it.0)) {
            let [requested, used] = [&requested, &used].map(|it| it.amount(&long_name(name)));
            if milli_value(hard).is_some_and(|hard| requested > hard.saturating_sub(used)) {
                let amounts = [
                    &format_resource(requested),
                    &format_resource(used),
                    hard.text(""),
                ];
                exceeded.push(amounts.map(|it| format!("{name}={it}")));
            }
        }
        if !exceeded.is_empty() {
            let [requested, used, limited] = [0, 1, 2]
                .map(|index| Vec::from_iter(exceeded.iter().map(|it| &*it[index])).join(","));
            return Err(key.forbidden(format!(
                "exceeded quota: {}, requested: {requested}, used: {used}, limited: {limited}",
                quota.key.name
            )));
        }
    }
    Ok(())
}

/// Fails if a container omits an amount of CPU or memory that a quota restricts.
fn check_specified(quota: &Object, pod: &Object) -> Result {
    let mut missing = Vec::new();
    for (name, _) in quota.fields("/spec/hard") {
        if let Some((list, resource @ ("cpu" | "memory"))) = long_name(name).split_once('.') {
            let lacking = pod
                .pod_spec()
                .all_containers()
                .filter(|it| it["resources"][list][resource].is_null());
            let mut names = Vec::from_iter(lacking.map(|it| it.text("/name")));
            names.sort_unstable();
            missing.extend((!names.is_empty()).then(|| format!("{name} for: {}", names.join(","))));
        }
    }
    if missing.is_empty() {
        return Ok(());
    }
    let (name, missing) = (&quota.key.name, missing.join("; "));
    Err(pod
        .key
        .forbidden(format!("failed quota: {name}: must specify {missing}")))
}
