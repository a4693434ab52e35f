//! Checks the fields of an object against `fields.yaml`, so that none is ignored in silence.
//!
//! The playground acts on a field, refuses it, or stores it and tells the reader so.

use super::provisioner::unknown_reserved_name;
use crate::error::Result;
use crate::json::{JsonExt, plain};
use crate::objects::ClassExt;
use crate::store::Object;
use crate::store::schema::{Shape, Type};
use crate::yaml::built_in;
use serde::Deserialize;
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::sync::LazyLock;
use tsunagu_manifests::drivers::regional_driver;

/// `fields.yaml`, which documents the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct FieldLists {
    acted_on: FieldList,
    refused: FieldList,
    annotations: Vec<String>,
}

/// For each type of the schema, words such as `hostname` and `imagePullPolicy=Always|IfNotPresent`.
#[derive(Deserialize)]
struct FieldList(BTreeMap<String, String>);

static LISTS: LazyLock<FieldLists> = LazyLock::new(|| built_in(include_str!("fields.yaml")));

/// The fields that need no entry, in any type.
const COMMON: [&str; 4] = ["apiVersion", "kind", "metadata", "spec"];

impl FieldList {
    /// Returns the entries for a type, each as a field and its values, which are empty for any.
    fn entries(&self, ty: Type) -> impl Iterator<Item = (&str, &str)> {
        let words = self
            .0
            .get(ty.0)
            .into_iter()
            .flat_map(|line| line.split(' '));
        words.map(|word| word.split_once('=').unwrap_or((word, "")))
    }

    /// Returns the values in the entry for a field. The entry `*` stands for all fields of a type.
    fn values(&self, ty: Type, name: &str) -> Option<&str> {
        let mut entries = self.entries(ty);
        let (_, values) = entries.find(|(field, _)| *field == name || *field == "*")?;
        Some(values)
    }
}

/// Returns the names of the object's fields that the playground ignores. Fails if the object has a
/// field that is refused.
pub(super) fn check(object: &Object) -> Result<Vec<String>> {
    visit(object, object, object.key.kind.schema(), "")
}

/// Does that for a part of the object. `parent` is the name of the field that has this value.
fn visit(object: &Object, value: &Value, ty: Type, parent: &str) -> Result<Vec<String>> {
    let mut ignored = Vec::new();
    if let Shape::List(item_type) = ty.shape() {
        for item in value.items("") {
            ignored.extend(visit(object, item, item_type, parent)?);
        }
    }
    for (name, value) in value.fields("") {
        let Some(field) = ty.field(name).filter(|_| name != "status") else {
            continue;
        };
        let unlisted = unlisted(object, ty, name, value);
        if let Some(first) = unlisted.first()
            && LISTS.refused.values(ty, name).is_some()
        {
            return Err(object.key.not_simulated(&qualify(parent, first)));
        }
        // Even inside a field that is ignored as a whole, something may have to be refused.
        let ignored_inside = visit(object, value, field.ty, name)?;
        if unlisted.is_empty() {
            ignored.extend(ignored_inside);
        } else {
            ignored.extend(unlisted.iter().map(|part| qualify(parent, part)));
        }
    }
    Ok(ignored)
}

fn qualify(parent: &str, name: &str) -> String {
    match parent {
        "" => name.into(),
        _ => format!("{parent}.{name}"),
    }
}

/// Names a field, or the parts of its value, that the allowlist does not cover.
fn unlisted(object: &Object, ty: Type, name: &str, value: &Value) -> Vec<String> {
    let is_unset = value.is_null() || value == "" || value.as_object().is_some_and(Map::is_empty);
    if is_unset || COMMON.contains(&name) {
        return Vec::new();
    }
    let Some(allowed) = LISTS.acted_on.values(ty, name) else {
        return vec![name.into()];
    };
    if name == "annotations" {
        return unlisted_keys(name, value, |key, _| is_known_annotation(key));
    }
    if allowed.is_empty() {
        return Vec::new();
    }

    let is_allowed = |text: &str| allowed.split('|').any(|choice| choice == text);
    match value {
        Value::Object(_) => unlisted_keys(name, value, |key, value| {
            is_allowed(key) || is_handled_parameter(object, key, value)
        }),
        Value::Array(items) => unlisted_items(name, items, is_allowed),
        scalar => unlisted_items(name, std::slice::from_ref(scalar), is_allowed),
    }
}

fn unlisted_keys(
    name: &str,
    mapping: &Value,
    is_allowed: impl Fn(&str, &Value) -> bool,
) -> Vec<String> {
    let entries = mapping.fields("");
    let others = entries.filter(|(key, value)| !is_allowed(key, value));
    others.map(|(key, _)| format!("{name}.{key}")).collect()
}

fn unlisted_items(name: &str, items: &[Value], is_allowed: impl Fn(&str) -> bool) -> Vec<String> {
    let others = items.iter().map(plain).filter(|item| !is_allowed(item));
    others.map(|item| format!("{name}: {item}")).collect()
}

/// Only the annotations of Kubernetes itself could have an effect that is missing here.
fn is_known_annotation(key: &str) -> bool {
    let mut prefixes = LISTS.annotations.iter();
    !key.contains("kubernetes.io/") || prefixes.any(|prefix| key.starts_with(prefix))
}

/// Returns whether a parameter of a StorageClass fails its provisioner or makes a disk regional.
fn is_handled_parameter(class: &Object, key: &str, value: &Value) -> bool {
    unknown_reserved_name(key).is_some()
        || regional_driver(class.provisioner(), value.text("")).is_some()
}

#[cfg(test)]
mod tests {
    use super::{LISTS, Type};

    #[test]
    fn the_lists_name_only_what_the_schema_has() {
        for list in [&LISTS.acted_on, &LISTS.refused] {
            for ty in list.0.keys().map(|name| Type(name)) {
                for (name, _) in list.entries(ty) {
                    let is_known = ty.fields().any(|(field, _)| field == name || name == "*");
                    assert!(is_known, "{ty:?} {name}");
                }
            }
        }
    }
}
