//! Gives a manifest the form in which it is stored. Most defaults are in `rules.txt`.

use super::decode::{decode_base64, zero};
use super::rules::{compare, set_defaults};
use super::{items_mut, limit_ranges};
use crate::json::{JsonExt, non_empty, plain};
use crate::objects::pod::CONTAINER_LISTS;
use crate::objects::{
    ClassExt, PodSpecExt, ResourceExt, ServiceExt, StorageExt, claim, meta, pod, service,
};
use crate::store::schema::{Shape, Type};
use crate::store::{Key, Kind, Store};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::cmp::Ordering;
use tsunagu_model::cluster::{Quantity, Taint};
use tsunagu_printer::yaml::remove_nulls;

/// The precisions of quantities, as powers of ten.
const MILLI: i8 = -3;
const NANO: i8 = -9;

/// Adds the name and the defaults of an object, and drops its empty fields.
pub(crate) fn normalize(key: &Key, manifest: &mut Value) {
    remove_nulls(manifest);
    manifest.set("/apiVersion", key.kind.info().api_version.as_str());
    manifest.set("/kind", key.kind.name());
    manifest.set(meta::NAME, &*key.name);
    manifest.set(
        meta::NAMESPACE,
        key.kind.is_namespaced().then_some(&*key.namespace),
    );
    visit(key.kind.schema(), manifest);
    match key.kind {
        Kind::POD => set_pod_defaults(manifest),
        Kind::CLAIM => set_defaults("claim", &mut manifest["spec"]),
        Kind::NAMESPACE => {
            manifest.set("/metadata/labels/kubernetes.io~1metadata.name", &*key.name)
        }
        Kind::SECRET if manifest["stringData"].is_object() => {
            let encoded = manifest
                .fields("/stringData")
                .map(|(name, it)| (name.clone(), STANDARD.encode(it.text(""))));
            let patch = json!({"data": Value::from_iter(encoded), "stringData": null});
            json_patch::merge(manifest, &patch);
        }
        Kind::SERVICE => {
            let address = manifest
                .at(service::CLUSTER_IP)
                .as_str()
                .map(|it| json!([it]));
            manifest.set_default(service::CLUSTER_IPS, address);
        }
        // The API server prints this field as null if it is empty.
        kind if kind.schema().field("rules").is_some() => {
            manifest["rules"] = non_empty(manifest.items("/rules").to_vec())
        }
        _ => {}
    }
}

fn visit(ty: Type, value: &mut Value) {
    match (ty.shape(), &mut *value) {
        (_, Value::Null) => {
            *value = zero(ty);
            visit(ty, value);
        }
        (Shape::Struct(_), Value::Object(_)) => visit_struct(ty, value),
        (Shape::List(ty), Value::Array(items)) => items.iter_mut().for_each(|it| visit(ty, it)),
        // This is a `ResourceList`.
        (Shape::Map(Type("Quantity")), Value::Object(entries)) => {
            entries.values_mut().for_each(|it| round_up(it, MILLI))
        }
        (Shape::Map(ty), Value::Object(entries)) => {
            entries.values_mut().for_each(|it| visit(ty, it))
        }
        _ if ty.0 == "Quantity" => round_up(value, NANO),
        _ if ty.0 == "byte" => {
            let bytes = decode_base64(value.text("")).unwrap_or_default();
            *value = STANDARD.encode(bytes).into();
        }
        _ => {}
    }
}

/// Gives a quantity its canonical form.
fn round_up(value: &mut Value, scale: i8) {
    if let Ok(quantity) = Quantity::parse(plain(value).trim()) {
        *value = quantity.round_up(scale).to_string().into();
    }
}

fn visit_struct(ty: Type, value: &mut Value) {
    // A status stays as its controller wrote it.
    let fields = || ty.fields().filter(|(name, _)| *name != "status");
    for (name, field) in fields() {
        let is_empty = match value.get(name) {
            None => !field.default.is_null(),
            Some(Value::Array(items)) => items.is_empty(),
            Some(Value::Object(entries)) => entries.is_empty() && field.ty != field.ty.item(),
            Some(it) => field.omits_zero && (it == "" || it == 0 || it == false),
        };
        if is_empty {
            value.set(&format!("/{name}"), field.default.clone());
        }
    }
    if ty.0 == "Volume" && value.fields("").count() == 1 {
        value.set("/emptyDir", json!({}));
    }
    if ty.0 == "LimitRangeItem" {
        limit_ranges::complete(value);
    }
    set_defaults(ty.0, value);
    for (name, field) in fields() {
        if let Some(child) = value.get_mut(name) {
            visit(field.ty, child);
        }
    }
}

/// Adds what a pod gets, but a template does not.
fn set_pod_defaults(pod: &mut Value) {
    let uses_host_network = pod.spec().uses_host_network();
    for list in CONTAINER_LISTS {
        for container in items_mut(pod, &format!("/spec/{list}")) {
            for (name, limit) in container.at("/resources").clone().fields("/limits") {
                let request = format!("/resources/requests/{}", name.replace('/', "~1"));
                container.set_default(&request, limit.clone());
            }
            for port in items_mut(container, "/ports").filter(|_| uses_host_network) {
                port.set_default("/hostPort", port.at("/containerPort").clone());
            }
        }
    }
    add_default_tolerations(pod);
    pod.set_default("/status/qosClass", qos_class(&pod["spec"]));
}

/// Adds the labels of a new pod that `matchLabelKeys` and `mismatchLabelKeys` name to their selectors.
///
/// Source: `mutatePodAffinity` and `mutateTopologySpreadConstraints` in `pkg/registry/core/pod`.
pub(super) fn merge_label_keys(pod: &mut Value) {
    const EXPRESSIONS: &str = "/labelSelector/matchExpressions";
    let labels = pod.at(meta::LABELS).clone();
    let merge = |term: &mut Value| {
        let mut expressions = term.items(EXPRESSIONS).to_vec();
        for (list, operator) in [("/matchLabelKeys", "In"), ("/mismatchLabelKeys", "NotIn")] {
            expressions.extend(term.items(list).iter().filter_map(|key| {
                let value = labels.get(key.text(""))?;
                Some(json!({"key": key, "operator": operator, "values": [value]}))
            }));
        }
        if term.at("/labelSelector").is_object() {
            term.set(EXPRESSIONS, non_empty(expressions));
        }
    };
    items_mut(pod, "/spec/topologySpreadConstraints").for_each(merge);
    for affinity in ["podAffinity", "podAntiAffinity"] {
        let terms =
            |it| format!("/spec/affinity/{affinity}/{it}DuringSchedulingIgnoredDuringExecution");
        items_mut(pod, &terms("required")).for_each(merge);
        items_mut(pod, &terms("preferred"))
            .filter_map(|it| it.get_mut("podAffinityTerm"))
            .for_each(merge);
    }
}

pub(super) fn qos_class(pod: &Value) -> &'static str {
    let amounts = pod.all_containers().flat_map(|it| {
        ["cpu", "memory"]
            .map(|name| ["requests", "limits"].map(|field| &it["resources"][field][name]))
    });
    let amounts = Vec::from_iter(amounts);
    if amounts.iter().flatten().all(|it| it.is_null()) {
        "BestEffort"
    } else if amounts
        .iter()
        .all(|[request, limit]| compare(request, limit) == Some(Ordering::Equal))
    {
        "Guaranteed"
    } else {
        "Burstable"
    }
}

fn add_default_tolerations(pod: &mut Value) {
    let mut tolerations = pod.spec().tolerations().to_vec();
    for key in [Taint::NOT_READY, Taint::UNREACHABLE] {
        if !tolerations.iter().any(|it| {
            [key, ""].contains(&it.text("/key")) && ["NoExecute", ""].contains(&it.text("/effect"))
        }) {
            tolerations.push(json!({
                "effect": "NoExecute",
                "key": key,
                "operator": "Exists",
                "tolerationSeconds": 300,
            }));
        }
    }
    pod.set(pod::TOLERATIONS, tolerations);
}

/// Gives a new PVC without a class the newest default, as the `DefaultStorageClass` plugin does.
pub(super) fn set_default_class(store: &Store, claim: &mut Value) {
    let classes = store.list(Kind::CLASS).filter(|it| it.is_default_class());
    let newest = classes.max_by_key(|it| (it.created_at(), it.resource_version()));
    if claim.class_name().is_none() {
        claim.set_default(claim::CLASS_NAME, newest.map(|it| &*it.key.name));
    }
}

/// Labels the pods of a new Job with its name and its UID, and selects them.
pub(crate) fn generate_selector(job: &mut Value, name: &str, uid: &str) {
    const LABELS: &str = "/spec/template/metadata/labels";
    let shares_labels = job.at(meta::LABELS) == job.at(LABELS);
    for prefix in ["", "batch.kubernetes.io~1"] {
        job.set(&format!("{LABELS}/{prefix}job-name"), name);
        job.set(&format!("{LABELS}/{prefix}controller-uid"), uid);
    }
    job.set(
        "/spec/selector/matchLabels/batch.kubernetes.io~1controller-uid",
        uid,
    );
    if shares_labels {
        job.set(meta::LABELS, job.at(LABELS).clone());
    }
}

/// Keeps what was allocated to a Service, and drops what only its old type could have.
///
/// Source: `patchAllocatedValues` and `dropTypeDependentFields` in `pkg/registry/core/service`.
pub(super) fn carry_over_service(old: &Value, new: &mut Value) {
    let kind = new.service_type().to_owned();
    let (has_address, has_node_ports) = (
        kind != "ExternalName",
        kind == "NodePort" || kind == "LoadBalancer",
    );
    let carry = |old: &Value, new: &mut Value, field, is_needed| {
        if is_needed && [Value::Null, json!(""), json!(0), json!([])].contains(new.at(field)) {
            new.set(field, old.at(field).clone());
        } else if !is_needed && new.at(field) == old.at(field) {
            new.set(field, Value::Null);
        }
    };
    for field in [
        service::CLUSTER_IP,
        service::CLUSTER_IPS,
        "/spec/ipFamilies",
        "/spec/ipFamilyPolicy",
    ] {
        carry(old, new, field, has_address);
    }
    carry(
        old,
        new,
        "/spec/allocateLoadBalancerNodePorts",
        kind == "LoadBalancer",
    );
    let has_health_port = new.needs_health_port();
    carry(old, new, service::HEALTH_PORT, has_health_port);
    if !has_node_ports && (!has_address || new.items("/spec/externalIPs").is_empty()) {
        carry(old, new, service::TRAFFIC_POLICY, false);
    }
    for port in items_mut(new, service::PORTS) {
        let is_same = |it: &&Value| it.text("/name") == port.text("/name");
        if let Some(old) = old.service_ports().iter().find(is_same) {
            carry(old, port, "/nodePort", has_node_ports);
        }
    }
}
