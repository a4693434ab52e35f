//! Patches, and the three-way merge of `kubectl apply`.
//!
//! Source: apimachinery `pkg/util/strategicpatch`, and `evanphx/json-patch` v4.

use super::Object;
use super::schema::{Field, Type};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::meta;
use json_patch::{AddOperation, PatchOperation, ReplaceOperation};
use serde_json::Value;
use std::collections::BTreeMap;
use tsunagu_i18n::localized;

/// Merges a manifest into an object, and removes what only the previous manifest had.
pub(crate) fn apply(live: &Object, manifest: &Value) -> Result<Value> {
    let last_applied = live.text(meta::LAST_APPLIED).parse().unwrap_or_default();
    merge(&root(live), live, Some(&last_applied), manifest)
}

/// Applies a strategic merge patch.
pub(crate) fn strategic(live: &Object, patch: &Value) -> Result<Value> {
    merge(&root(live), live, None, patch)
}

/// Applies a JSON patch. Unlike in RFC 6902, `replace` can add a field, and a missing one is null.
pub(crate) fn json(manifest: &mut Value, steps: Vec<PatchOperation>) -> Result {
    for step in steps {
        let mut names = step.path().as_str().split('/');
        if names.any(|it| it.parse::<i64>().is_ok_and(i64::is_negative)) {
            return Err(Error::not_simulated(step));
        }
        let parent = step.path().parent();
        let is_field = parent.is_some_and(|it| manifest.at(it.as_str()).is_object());
        let step = match step {
            PatchOperation::Replace(ReplaceOperation { path, value }) if is_field => {
                PatchOperation::Add(AddOperation { path, value })
            }
            PatchOperation::Test(test)
                if is_field && *manifest.at(test.path.as_str()) == test.value =>
            {
                continue;
            }
            step => step,
        };
        json_patch::patch(manifest, &[step]).map_err(|_| {
            let reason = "the server rejected our request due to an error in our request";
            Error::Failed(format!("The request is invalid: {reason}"))
        })?;
    }
    Ok(())
}

/// Returns the strategy for a whole object. A custom resource has none.
fn root(object: &Object) -> Field {
    let kind = object.key.kind;
    Field {
        ty: if kind.info().is_custom {
            Type::default()
        } else {
            kind.schema()
        },
        ..Field::default()
    }
}

/// Merges a field, or one of its items. Only `kubectl apply` has a `last_applied`.
fn merge(
    field: &Field,
    live: &Value,
    last_applied: Option<&Value>,
    patch: &Value,
) -> Result<Value> {
    if has_stray_directive(field, live, patch) {
        return Err(Error::not_simulated(patch));
    }
    match (patch, field.merge_key) {
        (Value::Array(_), Some(key)) if live.is_array() => {
            merge_list(field, key, live, last_applied, patch)
        }
        (Value::Array(items), _) => Ok(items
            .iter()
            .filter(|it| it["$patch"].is_null())
            .cloned()
            .collect()),
        (Value::Object(_), _) => match patch["$patch"].text("") {
            "delete" => Ok(live.as_object().map(|_| serde_json::Map::new()).into()),
            "" if !field.is_replaced => merge_map(field, live, last_applied, patch),
            // Nothing is deleted from a replacement, so a null stands for an empty value.
            "" if last_applied.is_none() && live.is_object() => Ok(patch.clone()),
            "" | "replace" => merge_map(field, &Value::Null, None, patch),
            other => Err(Error::Failed(format!(
                "Error from server: unknown patch type: {other}"
            ))),
        },
        _ => Ok(patch.clone()),
    }
}

/// Returns whether a directive is malformed, or is where Kubernetes treats it in ways of its own.
fn has_stray_directive(field: &Field, live: &Value, patch: &Value) -> bool {
    let is_dropped = |(name, value): (&String, &Value)| {
        !name.starts_with('$')
            && !value.is_null()
            && patch["$retainKeys"].items("").iter().all(|it| it != name)
    };
    patch
        .get("$patch")
        .is_some_and(|it| !it.is_string() || (it == "replace" && live.is_null()))
        || patch
            .get("$retainKeys")
            .is_some_and(|it| !it.is_array() || patch.fields("").any(is_dropped))
        || (field.merge_key.is_none()
            && patch.items("").iter().any(|it| it.get("$patch").is_some()))
}

fn merge_map(
    field: &Field,
    live: &Value,
    last_applied: Option<&Value>,
    patch: &Value,
) -> Result<Value> {
    let mut fields = live.as_object().cloned().unwrap_or_default();
    let clears_others = field.retains_keys && patch.fields("").any(|(_, it)| !it.is_null());
    fields.retain(|name, _| match last_applied {
        Some(applied) => applied.get(name).is_none() && !clears_others,
        None => patch["$retainKeys"]
            .as_array()
            .is_none_or(|it| it.iter().any(|it| it == name)),
    });
    let plain = Field::default();
    for (name, change) in patch.fields("") {
        if let Some(list) = name.strip_prefix("$deleteFromPrimitiveList/") {
            let kept = live[list]
                .items("")
                .iter()
                .filter(|it| !change.items("").contains(it));
            fields.insert(list.into(), kept.cloned().collect());
        } else if name.starts_with("$setElementOrder/") {
            return Err(Error::not_simulated(name));
        } else if name != "$patch" && name != "$retainKeys" {
            let child = field.ty.item().field(name).unwrap_or(&plain);
            let merged = merge(child, &live[name], last_applied.map(|it| &it[name]), change)?;
            match merged {
                Value::Null => fields.remove(name),
                merged => fields.insert(name.clone(), merged),
            };
        }
    }
    Ok(fields.into())
}

/// The items of the patch keep their order. Each other item stays before those that followed it.
fn merge_list(
    field: &Field,
    key: &str,
    live: &Value,
    last_applied: Option<&Value>,
    patch: &Value,
) -> Result<Value> {
    let changes = patch.items("");
    if changes.iter().any(|it| it["$patch"] == "replace") {
        return merge(field, &Value::Null, None, patch);
    }
    if let Some(item) = changes
        .iter()
        .chain(live.items(""))
        .filter(|_| last_applied.is_none() || live != patch)
        .find(|it| !key.is_empty() && it.get(key).is_none())
    {
        return Err(Error::Failed(format!(
            "Error from server: map: {item} does not contain declared merge key: {key}"
        )));
    }
    let id = |item: &Value| item.get(key).unwrap_or(item).to_string();
    let lists = [live, last_applied.unwrap_or_default(), patch];
    let indices = lists.map(|list| BTreeMap::from_iter(list.items("").iter().map(id).zip(0..)));
    if lists
        .iter()
        .zip(&indices)
        .any(|(list, index)| list.items("").len() > index.len())
    {
        // What Kubernetes does with a change depends on how it happens to pair the items.
        return (last_applied == Some(patch))
            .then(|| live.clone())
            .ok_or_else(|| {
                Error::NotSimulated(localized!(
                    "キーが重複するリストのマージ (kubectl replace を使う)",
                    "merging a list with duplicate keys (use kubectl replace)"
                ))
            });
    }
    let positions = |item| indices.each_ref().map(|it| it.get(&id(item)).copied());
    let others = live.items("").iter().enumerate();
    let mut others = others
        .filter(|(_, it)| matches!(positions(it), [_, None, None]))
        .peekable();
    let mut items = Vec::new();
    for change in changes.iter().filter(|it| it["$patch"] != "delete") {
        let [index, applied, _] = positions(change);
        while let Some((_, other)) = others.next_if(|(other, _)| Some(*other) < index) {
            items.push(other.clone());
        }
        let applied = last_applied.map(|list| applied.map_or(&Value::Null, |it| &list[it]));
        items.push(merge(
            field,
            index.map_or(&Value::Null, |it| &live[it]),
            applied,
            change,
        )?);
    }
    items.extend(others.map(|(_, other)| other.clone()));
    Ok(items.into())
}
