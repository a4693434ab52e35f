//! Patches, and the three-way merge of `kubectl apply`.
//!
//! Source: apimachinery `pkg/util/strategicpatch`, and `evanphx/json-patch` v4.
//!
//! Not modeled, and refused: negative indices, `$setElementOrder`, a directive where it has no
//! documented meaning, and changes to a list in which two items have the same key.

use super::Object;
use super::schema::{Field, Type};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::meta;
use json_patch::{AddOperation, PatchOperation, ReplaceOperation};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use tsunagu_i18n::localized;

/// The directive that says `replace` or `delete` instead of merging.
const DIRECTIVE: &str = "$patch";
/// The directive that lists the only fields that a mapping keeps.
const RETAIN_KEYS: &str = "$retainKeys";

/// Returns the result of `kubectl apply`: merges `manifest` into the live object, and removes the
/// fields that the last applied configuration has but `manifest` lacks.
pub(crate) fn apply(live: &Object, manifest: &Value) -> Result<Value> {
    let last_applied = live.text(meta::LAST_APPLIED).parse().unwrap_or_default();
    merge(&root(live), live, Some(&last_applied), manifest)
}

/// Returns the manifest of an object after a strategic merge patch.
pub(crate) fn strategic(live: &Object, patch: &Value) -> Result<Value> {
    merge(&root(live), live, None, patch)
}

/// Applies a JSON patch. Unlike in RFC 6902, `replace` can add a field, and `test` treats a missing
/// field as null.
pub(crate) fn json(manifest: &mut Value, operations: Vec<PatchOperation>) -> Result {
    for operation in operations {
        let mut steps = operation.path().as_str().split('/');
        if steps.any(|step| step.parse::<i64>().is_ok_and(i64::is_negative)) {
            return Err(Error::not_simulated(operation));
        }

        let parent = operation.path().parent();
        let is_field = parent.is_some_and(|parent| manifest.at(parent.as_str()).is_object());
        let operation = match operation {
            PatchOperation::Replace(ReplaceOperation { path, value }) if is_field => {
                PatchOperation::Add(AddOperation { path, value })
            }
            PatchOperation::Test(test)
                if is_field && *manifest.at(test.path.as_str()) == test.value =>
            {
                continue;
            }
            other => other,
        };

        json_patch::patch(manifest, &[operation]).map_err(|_| {
            let reason = "the server rejected our request due to an error in our request";
            Error::Failed(format!("The request is invalid: {reason}"))
        })?;
    }
    Ok(())
}

/// Returns the strategy for a whole object. A custom resource has none.
fn root(object: &Object) -> Field {
    let kind = object.key.kind;
    let ty = if kind.info().is_custom {
        Type::default()
    } else {
        kind.schema()
    };
    Field {
        ty,
        ..Field::default()
    }
}

/// Merges a field, or one of its items, and returns null if it is to be removed. Only
/// `kubectl apply` has a `last_applied`.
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
        (Value::Array(items), _) => {
            let without_directives = items.iter().filter(|item| item[DIRECTIVE].is_null());
            Ok(without_directives.cloned().collect())
        }
        (Value::Object(_), _) => match patch[DIRECTIVE].text("") {
            "delete" if live.is_object() => Ok(json!({})),
            "delete" => Ok(Value::Null),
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
    if let Some(directive) = patch.get(DIRECTIVE)
        && (!directive.is_string() || (directive == "replace" && live.is_null()))
    {
        return true;
    }

    if let Some(retained) = patch.get(RETAIN_KEYS) {
        let is_set_but_dropped = |(name, change): (&String, &Value)| {
            !name.starts_with('$') && !change.is_null() && !has_name(retained.items(""), name)
        };
        if !retained.is_array() || patch.fields("").any(is_set_but_dropped) {
            return true;
        }
    }

    let has_directive = |item: &Value| item.get(DIRECTIVE).is_some();
    field.merge_key.is_none() && patch.items("").iter().any(has_directive)
}

fn has_name(names: &[Value], name: &str) -> bool {
    names.iter().any(|other| other == name)
}

/// Merges a struct or a map, field by field.
fn merge_map(
    field: &Field,
    live: &Value,
    last_applied: Option<&Value>,
    patch: &Value,
) -> Result<Value> {
    let without_strategy = Field::default();
    let mut fields = retained_fields(field, live, last_applied, patch);
    for (name, change) in patch.fields("") {
        if let Some(list) = name.strip_prefix("$deleteFromPrimitiveList/") {
            let items = live[list].items("").iter();
            let kept = items.filter(|item| !change.items("").contains(item));
            fields.insert(list.into(), kept.cloned().collect());
        } else if name.starts_with("$setElementOrder/") {
            return Err(Error::not_simulated(name));
        } else if name != DIRECTIVE && name != RETAIN_KEYS {
            let child = field.ty.item().field(name).unwrap_or(&without_strategy);
            let applied = last_applied.map(|applied| &applied[name]);
            match merge(child, &live[name], applied, change)? {
                Value::Null => fields.remove(name),
                merged => fields.insert(name.clone(), merged),
            };
        }
    }
    Ok(fields.into())
}

/// Returns the fields of a live mapping that stay even if the patch does not have them.
fn retained_fields(
    field: &Field,
    live: &Value,
    last_applied: Option<&Value>,
    patch: &Value,
) -> Map<String, Value> {
    let mut fields = live.as_object().cloned().unwrap_or_default();
    if let Some(applied) = last_applied {
        if field.retains_keys && patch.fields("").any(|(_, change)| !change.is_null()) {
            fields.clear();
        }
        fields.retain(|name, _| applied.get(name).is_none());
    } else if let Some(retained) = patch[RETAIN_KEYS].as_array() {
        fields.retain(|name, _| has_name(retained, name));
    }
    fields
}

/// Merges a list whose items are identified by their field `key`, or by themselves if that is `""`.
fn merge_list(
    field: &Field,
    key: &str,
    live: &Value,
    last_applied: Option<&Value>,
    patch: &Value,
) -> Result<Value> {
    let changes = patch.items("");
    if changes.iter().any(|change| change[DIRECTIVE] == "replace") {
        return merge(field, &Value::Null, None, patch);
    }
    // `kubectl apply` sends nothing for a list that is already as it should be.
    if last_applied.is_none() || live != patch {
        require_key(key, changes.iter().chain(live.items("")))?;
    }

    let live_items = KeyedList::new(live, key);
    let applied_items = last_applied.map(|list| KeyedList::new(list, key));
    let changes = KeyedList::new(patch, key);
    let mut lists = [&live_items, &changes].into_iter().chain(&applied_items);
    if !lists.any(KeyedList::has_duplicates) {
        merge_items(field, &live_items, applied_items.as_ref(), &changes)
    } else if last_applied == Some(patch) {
        Ok(live.clone())
    } else {
        // What Kubernetes does with a change depends on how it happens to pair the items.
        Err(Error::NotSimulated(localized!(
            "キーが重複するリストのマージ (kubectl replace を使う)",
            "merging a list with duplicate keys (use kubectl replace)"
        )))
    }
}

/// Fails at the first item that lacks the merge key.
fn require_key<'v>(key: &str, mut items: impl Iterator<Item = &'v Value>) -> Result {
    match items.find(|item| !key.is_empty() && item.get(key).is_none()) {
        Some(item) => Err(Error::Failed(format!(
            "Error from server: map: {item} does not contain declared merge key: {key}"
        ))),
        None => Ok(()),
    }
}

/// Merges lists without duplicates. The items of the patch keep their order, and each other item
/// stays before those that followed it.
fn merge_items(
    field: &Field,
    live: &KeyedList<'_>,
    last_applied: Option<&KeyedList<'_>>,
    patch: &KeyedList<'_>,
) -> Result<Value> {
    let is_untouched = |item: &Value| {
        patch.index_of(item).is_none()
            && last_applied.is_none_or(|applied| applied.index_of(item).is_none())
    };
    let live_items = live.items.iter().enumerate();
    let mut untouched = live_items.filter(|(_, item)| is_untouched(item)).peekable();

    let mut merged = Vec::new();
    for change in patch.items {
        if change[DIRECTIVE] == "delete" {
            continue;
        }
        if let Some(position) = live.index_of(change) {
            while let Some((_, item)) = untouched.next_if(|(index, _)| *index < position) {
                merged.push(item.clone());
            }
        }
        let applied = last_applied.map(|applied| applied.counterpart(change));
        merged.push(merge(field, live.counterpart(change), applied, change)?);
    }
    merged.extend(untouched.map(|(_, item)| item.clone()));
    Ok(merged.into())
}

/// A list in which an item is found by its merge key.
struct KeyedList<'v> {
    items: &'v [Value],
    key: &'v str,
    /// The index of each item, by its [`identity`].
    indices: BTreeMap<String, usize>,
}

impl<'v> KeyedList<'v> {
    fn new(list: &'v Value, key: &'v str) -> KeyedList<'v> {
        let items = list.items("");
        let identities = items.iter().map(|item| identity(item, key));
        KeyedList {
            items,
            key,
            indices: identities.zip(0..).collect(),
        }
    }

    fn has_duplicates(&self) -> bool {
        self.indices.len() < self.items.len()
    }

    /// Returns the index of the item with the same key as one of another list.
    fn index_of(&self, item: &Value) -> Option<usize> {
        self.indices.get(&identity(item, self.key)).copied()
    }

    /// Returns the item with the same key as one of another list, or null.
    fn counterpart(&self, item: &Value) -> &'v Value {
        self.index_of(item)
            .map_or(&Value::Null, |index| &self.items[index])
    }
}

/// Returns the merge key of an item as JSON, or the whole item if it has none.
fn identity(item: &Value, key: &str) -> String {
    item.get(key).unwrap_or(item).to_string()
}
