//! Trims and redacts the objects that are read.

use kube::api::DynamicObject;
use serde_json::{Map, Value};
use std::sync::LazyLock;
use tsunagu_parser::Resource;
use tsunagu_parser::observed::{ApiKind, Kind};

/// Identifies an object in a cluster.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    pub(crate) kind: Kind,
    /// Empty for a cluster-scoped object.
    pub(crate) namespace: String,
    pub(crate) name: String,
}

/// A trimmed and redacted object.
#[derive(Debug)]
pub(crate) struct Object {
    pub(crate) key: Key,
    /// The retained fields as JSON.
    pub(crate) json: Box<str>,
    pub(crate) resource: Resource,
}

impl Object {
    /// Like [`Object::new`], for an item of a list, which does not include its kind.
    pub(crate) fn from_item(kind: &ApiKind, mut item: DynamicObject) -> Option<Object> {
        item.metadata.managed_fields = None;
        let fields = item.data.as_object_mut()?;
        fields.insert("kind".into(), kind.name.into());
        fields.insert("metadata".into(), serde_json::to_value(item.metadata).ok()?);
        Object::new(item.data)
    }

    /// Filters and redacts an object. Returns `None` if it is of no use for a diagnosis.
    fn new(mut value: Value) -> Option<Object> {
        retain_fields(&mut value, &FIELDS);
        redact(&mut value);
        let text = |pointer| value.pointer(pointer).and_then(Value::as_str);
        let namespace = text("/metadata/namespace").unwrap_or_default();
        let key = Key {
            kind: Kind::from_name(text("/kind")?),
            namespace: namespace.into(),
            name: text("/metadata/name")?.into(),
        };
        let json = value.to_string();
        Some(Object {
            key,
            resource: Resource::from_json(&json)?,
            json: json.into(),
        })
    }
}

/// The fields to retain: only those that `tsunagu_why` reads. A pod's environment or a driver's
/// parameters may contain secrets.
static FIELDS: LazyLock<Value> = LazyLock::new(|| {
    let mut fields = Value::Object(Map::new());
    for line in include_str!("fields.txt").lines() {
        let Some((path, names)) = line.split_once(':') else {
            continue;
        };
        let parent = path
            .split_whitespace()
            .fold(&mut fields, |fields, name| &mut fields[name]);
        for name in names.split_whitespace() {
            parent[name] = true.into();
        }
    }
    fields["spec"]["initContainers"] = fields["spec"]["containers"].clone();
    // Templates embed whole objects, so the same fields apply inside them.
    let object = fields.clone();
    fields["spec"]["template"] = object.clone();
    fields["spec"]["jobTemplate"]["spec"]["template"] = object.clone();
    fields["spec"]["volumeClaimTemplates"] = object;
    fields
});

/// Removes the fields that are not in the tree `fields`. In a map for which the tree has the key
/// `*`, all other keys are kept, but their values are cleared. The key `prefix/*` stands for all
/// keys with that prefix.
fn retain_fields(value: &mut Value, fields: &Value) {
    match (value, fields) {
        (Value::Array(items), _) => {
            for item in items {
                retain_fields(item, fields);
            }
        }
        (Value::Object(map), Value::Object(fields)) => {
            let find = |name: &str| {
                let by_prefix = || fields.get(&format!("{}/*", name.split_once('/')?.0));
                fields.get(name).or_else(by_prefix)
            };
            map.retain(|name, _| find(name).is_some() || fields.contains_key("*"));
            for (name, value) in map {
                match find(name) {
                    Some(fields) => retain_fields(value, fields),
                    None => *value = Value::Object(Map::new()),
                }
            }
        }
        _ => {}
    }
}

/// Redacts every string: error messages and volume handles can contain credentials.
fn redact(value: &mut Value) {
    match value {
        Value::String(text) => *text = tsunagu_parser::redact(text),
        Value::Array(items) => items.iter_mut().for_each(redact),
        Value::Object(map) => map.values_mut().for_each(redact),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::Object;
    use serde_json::json;

    #[test]
    fn the_environment_arguments_and_annotations_are_dropped() {
        let container =
            json!({"env": [{"name": "PASSWORD", "value": "hunter2"}], "args": ["hunter2"]});
        let pod = json!({
            "kind": "Pod",
            "metadata": {"name": "a", "annotations": {"note": "hunter2"}},
            "spec": {"containers": [container], "template": {"spec": {"containers": [container]}}},
            "status": {"phase": "Pending"},
        });
        let json = Object::new(pod).expect("a valid pod").json;
        assert!(!json.contains("hunter2"), "{json}");
    }

    #[test]
    fn credentials_in_messages_and_volume_handles_are_redacted() {
        let error =
            "MountVolume.SetUp failed for volume \"v\" : mount -o user=bob,password=hunter2";
        for object in [
            json!({"kind": "Event", "metadata": {"name": "e"}, "message": error}),
            json!({
                "kind": "VolumeAttachment",
                "metadata": {"name": "a"},
                "status": {"attachError": {"message": error}},
            }),
            json!({
                "kind": "PersistentVolume",
                "metadata": {"name": "v"},
                "spec": {"csi": {"volumeHandle": "smb://bob:hunter2@files"}},
            }),
        ] {
            let json = Object::new(object).expect("a relevant object").json;
            assert!(
                json.contains("[REDACTED]") && !json.contains("hunter2"),
                "{json}"
            );
        }
    }
}
