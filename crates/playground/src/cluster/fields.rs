//! Checks the fields of an object against `fields.yaml`.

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
struct Lists {
    acted_on: BTreeMap<String, String>,
    refused: BTreeMap<String, String>,
    annotations: Vec<String>,
}

static LISTS: LazyLock<Lists> = LazyLock::new(|| built_in(include_str!("fields.yaml")));

/// The fields that need no entry, in any type.
const COMMON: [&str; 4] = ["apiVersion", "kind", "metadata", "spec"];

/// Returns the entries for a type, each as a field and its values, which are empty for any.
fn entries(
    list: &'static BTreeMap<String, String>,
    ty: Type,
) -> impl Iterator<Item = (&'static str, &'static str)> {
    let words = list.get(ty.0).into_iter().flat_map(|it| it.split(' '));
    words.map(|it| it.split_once('=').unwrap_or((it, "")))
}

/// Returns the names of what an object has but the playground ignores, or refuses the object.
pub(super) fn check(object: &Object) -> Result<Vec<String>> {
    visit(object, object, object.key.kind.schema(), "")
}

/// `parent` is the name of the field that has this value.
fn visit(object: &Object, value: &Value, ty: Type, parent: &str) -> Result<Vec<String>> {
    let mut ignored = Vec::new();
    if let Shape::List(item) = ty.shape() {
        for value in value.items("") {
            ignored.extend(visit(object, value, item, parent)?);
        }
    }
    for (name, value) in value.fields("").filter(|it| it.0 != "status") {
        let Some(field) = ty.field(name) else {
            continue;
        };
        let unlisted = unlisted(object, ty, name, value);
        let qualified = |it: &String| format!("{parent}.{it}").trim_start_matches('.').to_owned();
        if let Some(first) = unlisted.first()
            && entries(&LISTS.refused, ty).any(|(it, _)| it == name || it == "*")
        {
            return Err(object.key.not_simulated(&qualified(first)));
        }
        let below = visit(object, value, field.ty, name)?;
        ignored.extend(if unlisted.is_empty() {
            below
        } else {
            unlisted.iter().map(qualified).collect()
        });
    }
    Ok(ignored)
}

/// Names a field, or the parts of its value, that the allowlist does not cover.
fn unlisted(object: &Object, ty: Type, name: &str, value: &Value) -> Vec<String> {
    let allowed = match entries(&LISTS.acted_on, ty).find(|it| it.0 == name) {
        _ if COMMON.contains(&name)
            || value.as_object().is_some_and(Map::is_empty)
            || value.is_null()
            || value == "" =>
        {
            return Vec::new();
        }
        Some((_, "")) if name != "annotations" => return Vec::new(),
        Some((_, allowed)) => allowed,
        None => return vec![name.into()],
    };
    let is_allowed = |text: &str| allowed.split('|').any(|it| it == text);
    let is_allowed_entry = |key: &str, value: &Value| match name {
        "annotations" => {
            !key.contains("kubernetes.io/")
                || LISTS.annotations.iter().any(|it| key.starts_with(it))
        }
        _ => {
            is_allowed(key)
                || unknown_reserved_name(key).is_some()
                || regional_driver(object.provisioner(), value.text("")).is_some()
        }
    };
    let items = match value {
        Value::Object(map) => {
            let others = map
                .iter()
                .filter(|(key, value)| !is_allowed_entry(key, value));
            return others.map(|(key, _)| format!("{name}.{key}")).collect();
        }
        Value::Array(items) => items,
        scalar => std::slice::from_ref(scalar),
    };
    let others = items.iter().map(plain).filter(|it| !is_allowed(it));
    others.map(|it| format!("{name}: {it}")).collect()
}

#[cfg(test)]
mod tests {
    use super::{LISTS, Type, entries};

    #[test]
    fn the_lists_name_only_what_the_schema_has() {
        for list in [&LISTS.acted_on, &LISTS.refused] {
            for ty in list.keys().map(|it| Type(it)) {
                for (name, _) in entries(list, ty) {
                    assert!(
                        ty.fields().any(|it| it.0 == name || name == "*"),
                        "{ty:?} {name}"
                    );
                }
            }
        }
    }
}
