//! Reads and merges objects. No function panics on a value of an unexpected type.

use serde_json::{Value, json};

/// Accessors that treat a missing value, or one of another type, as empty.
pub(crate) trait JsonExt {
    /// Returns the value at a JSON pointer such as `/spec/replicas`, or null.
    fn at(&self, pointer: &str) -> &Value;
    /// Returns the string at a pointer.
    fn text(&self, pointer: &str) -> &str;
    /// Returns the non-negative integer at a pointer.
    fn count(&self, pointer: &str) -> u64;
    /// Returns the items of the list at a pointer.
    fn items(&self, pointer: &str) -> &[Value];
    /// Replaces a field, and creates the mappings that lead to it. Null removes the field.
    fn set(&mut self, pointer: &str, value: impl Into<Value>);
}

impl JsonExt for Value {
    fn at(&self, pointer: &str) -> &Value {
        self.pointer(pointer).unwrap_or(&Value::Null)
    }

    fn text(&self, pointer: &str) -> &str {
        self.at(pointer).as_str().unwrap_or_default()
    }

    fn count(&self, pointer: &str) -> u64 {
        self.at(pointer).as_u64().unwrap_or_default()
    }

    fn items(&self, pointer: &str) -> &[Value] {
        self.at(pointer).as_array().map_or(&[], Vec::as_slice)
    }

    fn set(&mut self, pointer: &str, value: impl Into<Value>) {
        let value = value.into();
        let Some((parent, key)) = pointer.rsplit_once('/') else {
            return;
        };
        let key = key.replace("~1", "/");
        match (self.pointer_mut(parent), value) {
            (Some(Value::Object(fields)), Value::Null) => drop(fields.remove(&key)),
            (Some(Value::Object(fields)), value) => drop(fields.insert(key, value)),
            (_, Value::Null) => {}
            (_, value) => self.set(parent, json!({key: value})),
        }
    }
}

/// Applies a strategic merge patch, and removes what `last_applied` has but `patch` lacks. With a
/// null `last_applied` this is `kubectl patch`, and otherwise the three-way merge of `kubectl
/// apply`.
pub(crate) fn merge(live: &Value, last_applied: &Value, patch: &Value) -> Value {
    let Value::Object(changes) = patch else {
        return patch.clone();
    };
    let mut fields = live.as_object().cloned().unwrap_or_default();
    fields.retain(|name, _| last_applied[name].is_null());
    for (name, change) in changes {
        let (live, last_applied) = (&live[name], &last_applied[name]);
        let merged = match merge_key(name).filter(|_| change.is_array()) {
            Some(key) => merge_list(key, live, last_applied, change),
            None => merge(live, last_applied, change),
        };
        fields.insert(name.clone(), merged);
    }
    fields.into()
}

/// Returns the `patchMergeKey` of a list in a pod's spec. Other lists are replaced as a whole.
fn merge_key(list: &str) -> Option<&'static str> {
    match list {
        "containers" | "initContainers" | "env" | "volumes" | "imagePullSecrets" => Some("name"),
        "volumeMounts" => Some("mountPath"),
        "volumeDevices" => Some("devicePath"),
        "ports" => Some("containerPort"),
        "topologySpreadConstraints" => Some("topologyKey"),
        _ => None,
    }
}

fn merge_list(key: &str, live: &Value, last_applied: &Value, patch: &Value) -> Value {
    let find = |list: &Value, item: &Value| {
        let found = list.items("").iter().find(|other| other[key] == item[key]);
        found.cloned().unwrap_or_default()
    };
    let mut items = live.items("").to_vec();
    items.retain(|item| find(last_applied, item).is_null() || !find(patch, item).is_null());
    for change in patch.items("") {
        if change[key].is_null() {
            return patch.clone();
        }
        match items.iter_mut().find(|item| item[key] == change[key]) {
            Some(item) => *item = merge(item, &find(last_applied, change), change),
            None => items.push(merge(&Value::Null, &Value::Null, change)),
        }
    }
    items.into()
}
