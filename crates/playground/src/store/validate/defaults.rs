//! Gives a manifest the form in which it is stored. Most defaults are in the schema and in
//! `rules.txt`, and those of a pod are in [`pods`].
//!
//! Source: Kubernetes v1.34 `pkg/apis/*/v1/defaults.go`.

use super::decode::{decode_base64, zero};
use super::paths::lookup;
use super::rules::{Action, RULES, operand};
use super::{limit_ranges, pods};
use crate::json::{JsonExt, non_empty, plain};
use crate::objects::{StorageExt, claim, meta, service};
use crate::store::schema::{Field, Shape, Type};
use crate::store::{Key, Kind, Store};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use tsunagu_model::cluster::Quantity;
use tsunagu_printer::yaml::remove_nulls;

// The precisions of quantities, as powers of ten.
const MILLI: i8 = -3;
const NANO: i8 = -9;

/// Adds the name and the defaults of an object, and drops its empty fields.
pub(crate) fn normalize(key: &Key, manifest: &mut Value) {
    remove_nulls(manifest);
    let namespace = key.kind.is_namespaced().then_some(&*key.namespace);
    manifest.set("/apiVersion", key.kind.info().api_version.as_str());
    manifest.set("/kind", key.kind.name());
    manifest.set(meta::NAME, &*key.name);
    manifest.set(meta::NAMESPACE, namespace);

    normalize_value(key.kind.schema(), manifest);

    match key.kind {
        Kind::POD => pods::set_defaults(manifest),
        Kind::CLAIM => apply_default_rules("claim", &mut manifest["spec"]),
        Kind::NAMESPACE => {
            manifest.set("/metadata/labels/kubernetes.io~1metadata.name", &*key.name);
        }
        Kind::SECRET => encode_string_data(manifest),
        Kind::SERVICE => {
            if let Some(address) = manifest.at(service::CLUSTER_IP).as_str() {
                manifest.set_default(service::CLUSTER_IPS, json!([address]));
            }
        }
        // The API server prints this field as null if it is empty.
        kind if kind.schema().field("rules").is_some() => {
            manifest["rules"] = non_empty(manifest.items("/rules").to_vec());
        }
        _ => {}
    }
}

/// Gives a new PVC without a class the newest default StorageClass, as the `DefaultStorageClass`
/// admission plugin does.
pub(super) fn set_default_class(store: &Store, claim: &mut Value) {
    if claim.class_name().is_some() {
        return;
    }
    let name = store.default_class().map(|class| &*class.key.name);
    claim.set_default(claim::CLASS_NAME, name);
}

/// Labels the pod template of a new Job with the Job's name and UID, and makes the Job's selector
/// match that UID.
///
/// Source: `generateSelector` in `pkg/registry/batch/job`.
pub(crate) fn generate_selector(job: &mut Value, name: &str, uid: &str) {
    const POD_LABELS: &str = "/spec/template/metadata/labels";
    const SELECTED_UID: &str = "/spec/selector/matchLabels/batch.kubernetes.io~1controller-uid";

    // A Job without labels has been given those of its pods, and gets the new ones too.
    let shares_labels = job.at(meta::LABELS) == job.at(POD_LABELS);
    for prefix in ["", "batch.kubernetes.io~1"] {
        job.set(&format!("{POD_LABELS}/{prefix}job-name"), name);
        job.set(&format!("{POD_LABELS}/{prefix}controller-uid"), uid);
    }
    job.set(SELECTED_UID, uid);
    if shares_labels {
        job.set(meta::LABELS, job.at(POD_LABELS).clone());
    }
}

/// Normalizes a value of this type, and everything in it.
fn normalize_value(ty: Type, value: &mut Value) {
    if value.is_null() {
        *value = zero(ty);
    }
    match (ty.shape(), &mut *value) {
        (Shape::Struct(_), Value::Object(_)) => normalize_struct(ty, value),
        (Shape::List(item_type), Value::Array(items)) => {
            for item in items {
                normalize_value(item_type, item);
            }
        }
        // This is a `ResourceList`.
        (Shape::Map(Type("Quantity")), Value::Object(amounts)) => {
            for amount in amounts.values_mut() {
                round_up(amount, MILLI);
            }
        }
        (Shape::Map(entry_type), Value::Object(entries)) => {
            for entry in entries.values_mut() {
                normalize_value(entry_type, entry);
            }
        }
        _ if ty.0 == "Quantity" => round_up(value, NANO),
        _ if ty.0 == "byte" => {
            let bytes = decode_base64(value.text("")).unwrap_or_default();
            *value = STANDARD.encode(bytes).into();
        }
        _ => {}
    }
}

/// Sets the defaults of a struct, and only then those of its fields, which it may have added.
fn normalize_struct(ty: Type, value: &mut Value) {
    // A status stays as its controller wrote it.
    let fields = || ty.fields().filter(|(name, _)| *name != "status");
    for (name, field) in fields() {
        let needs_default = match value.get(name) {
            Some(child) => is_empty(field, child),
            None => !field.default.is_null(),
        };
        if needs_default {
            value.set(&format!("/{name}"), field.default.clone());
        }
    }

    match ty.0 {
        // It has nothing but its name.
        "Volume" if value.fields("").count() == 1 => value.set("/emptyDir", json!({})),
        "LimitRangeItem" => limit_ranges::set_defaults(value),
        _ => {}
    }
    apply_default_rules(ty.0, value);

    for (name, field) in fields() {
        if let Some(child) = value.get_mut(name) {
            normalize_value(field.ty, child);
        }
    }
}

/// Returns whether Go cannot tell this value of a field from none. It can for an empty struct.
fn is_empty(field: &Field, value: &Value) -> bool {
    let is_collection = field.ty != field.ty.item();
    match value {
        Value::Array(items) => items.is_empty(),
        Value::Object(entries) => is_collection && entries.is_empty(),
        scalar => field.omits_zero && (scalar == "" || scalar == 0 || scalar == false),
    }
}

/// Runs the `default` and `set` rules of a type or a group, but not those of its fields.
fn apply_default_rules(section: &str, parent: &mut Value) {
    for rule in RULES.get(section).into_iter().flatten() {
        let (Action::Default(new) | Action::Set(new)) = rule.action else {
            continue;
        };
        let overwrites = matches!(rule.action, Action::Set(_));
        for field in &rule.fields {
            let old = lookup(parent, field);
            if (overwrites || old.is_null()) && rule.applies(parent, old, &mut BTreeSet::new()) {
                let pointer = format!("/{}", field.replace('.', "/"));
                parent.set(&pointer, operand(parent, new));
            }
        }
    }
}

/// Gives a quantity its canonical form. A malformed one stays as it is.
fn round_up(value: &mut Value, scale: i8) {
    if let Ok(quantity) = Quantity::parse(plain(value).trim()) {
        *value = quantity.round_up(scale).to_string().into();
    }
}

/// Moves the `stringData` of a Secret into its `data`.
fn encode_string_data(secret: &mut Value) {
    let Some(texts) = secret["stringData"].as_object() else {
        return;
    };
    let encoded: Value = texts
        .iter()
        .map(|(key, text)| (key.clone(), STANDARD.encode(text.text(""))))
        .collect();
    json_patch::merge(secret, &json!({"data": encoded, "stringData": null}));
}
