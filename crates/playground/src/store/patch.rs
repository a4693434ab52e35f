//! Strategic merge patches, and the three-way merge of `kubectl apply`.
//!
//! Source: apimachinery `pkg/util/strategicpatch`, and the `patchStrategy` tags of `k8s.io/api`.

use crate::json::JsonExt;
use serde_json::Value;

/// Applies a strategic merge patch, and removes what `last_applied` has but `patch` lacks. With a
/// null `last_applied` this is `kubectl patch`, and otherwise `kubectl apply`.
pub(crate) fn merge(live: &Value, last_applied: &Value, patch: &Value) -> Value {
    let Value::Object(changes) = patch else {
        return patch.clone();
    };
    let mut fields = live.as_object().cloned().unwrap_or_default();
    match patch.text("/$patch") {
        "delete" => return Value::Null,
        "replace" => fields.clear(),
        _ => {}
    }
    let retained = patch["$retainKeys"].as_array();
    fields.retain(|name, _| {
        last_applied[name].is_null() && retained.is_none_or(|it| it.iter().any(|it| it == name))
    });
    for (name, change) in changes {
        if let Some(list) = name.strip_prefix("$deleteFromPrimitiveList/") {
            let kept = live[list]
                .items("")
                .iter()
                .filter(|it| !change.items("").contains(it));
            fields.insert(list.into(), kept.cloned().collect());
        } else if !name.starts_with('$') {
            let (live, last_applied) = (&live[name], &last_applied[name]);
            let merged = match merge_key(name, change) {
                Some(key) => merge_list(key, live, last_applied, change),
                // These have the strategy `retainKeys`, so `apply` drops the defaults of another type.
                None if name == "strategy"
                    && change["type"] == "Recreate"
                    && !last_applied.is_null() =>
                {
                    change.clone()
                }
                None => merge(live, last_applied, change),
            };
            fields.insert(name.clone(), merged);
        }
    }
    fields.into()
}

/// Returns a pointer to what identifies an item of a list. Other lists are replaced as a whole.
fn merge_key(list: &str, items: &Value) -> Option<&'static str> {
    Some(match list {
        _ if !items.is_array() => return None,
        "finalizers" => "",
        "containers" | "initContainers" | "env" | "volumes" | "imagePullSecrets" | "secrets" => {
            "/name"
        }
        "volumeMounts" => "/mountPath",
        "volumeDevices" => "/devicePath",
        "ports" if items[0]["port"].is_null() => "/containerPort",
        "ports" => "/port",
        "ownerReferences" => "/uid",
        "topologySpreadConstraints" => "/topologyKey",
        _ => return None,
    })
}

/// The items of the patch keep their order. Each other item stays before those that followed it.
fn merge_list(key: &str, live: &Value, last_applied: &Value, patch: &Value) -> Value {
    let (directives, changes): (Vec<_>, Vec<_>) = patch
        .items("")
        .iter()
        .partition(|it| it["$patch"] == "replace");
    if !directives.is_empty() || changes.iter().any(|it| it.at(key).is_null()) {
        return changes.into_iter().cloned().collect();
    }
    let position = |list: &Value, item: &Value| {
        list.items("")
            .iter()
            .position(|other| other.at(key) == item.at(key))
    };
    let mut others = (0..)
        .zip(live.items(""))
        .filter(|(_, it)| position(patch, it).or(position(last_applied, it)).is_none())
        .peekable();
    let mut items = Vec::new();
    for change in changes {
        let index = position(live, change);
        while let Some((_, other)) = others.next_if(|(other, _)| Some(*other) < index) {
            items.push(other.clone());
        }
        let [old, applied] = [live, last_applied]
            .map(|list| position(list, change).map_or(&Value::Null, |index| &list[index]));
        items.extend(Some(merge(old, applied, change)).filter(|it| !it.is_null()));
    }
    items
        .into_iter()
        .chain(others.map(|(_, other)| other.clone()))
        .collect()
}
