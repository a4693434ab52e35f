//! The kinds that are read and the fields that are retained.

use kube::api::{ApiResource, DynamicObject, GroupVersionKind};
use serde_json::{Map, Value};
use std::sync::LazyLock;
use tsunagu_kubectl::Resource;
use tsunagu_kubectl::observed::Kind;

/// A kind of object that is listed and watched.
pub(crate) struct Watched {
    group: &'static str,
    name: &'static str,
    pub(crate) plural: &'static str,
    pub(crate) namespaced: bool,
}

const STORAGE: &str = "storage.k8s.io";

pub(crate) static WATCHED: [Watched; 17] = [
    Watched { group: "", name: "Pod", plural: "pods", namespaced: true },
    Watched { group: "", name: "PersistentVolumeClaim", plural: "persistentvolumeclaims", namespaced: true },
    Watched { group: "", name: "Event", plural: "events", namespaced: true },
    Watched { group: "apps", name: "Deployment", plural: "deployments", namespaced: true },
    Watched { group: "apps", name: "StatefulSet", plural: "statefulsets", namespaced: true },
    Watched { group: "apps", name: "ReplicaSet", plural: "replicasets", namespaced: true },
    Watched { group: "apps", name: "DaemonSet", plural: "daemonsets", namespaced: true },
    Watched { group: "batch", name: "Job", plural: "jobs", namespaced: true },
    Watched {
        group: "policy",
        name: "PodDisruptionBudget",
        plural: "poddisruptionbudgets",
        namespaced: true,
    },
    Watched { group: "", name: "ResourceQuota", plural: "resourcequotas", namespaced: true },
    Watched { group: "", name: "LimitRange", plural: "limitranges", namespaced: true },
    Watched { group: "", name: "Node", plural: "nodes", namespaced: false },
    Watched { group: "", name: "PersistentVolume", plural: "persistentvolumes", namespaced: false },
    Watched { group: STORAGE, name: "VolumeAttachment", plural: "volumeattachments", namespaced: false },
    Watched { group: STORAGE, name: "StorageClass", plural: "storageclasses", namespaced: false },
    Watched { group: STORAGE, name: "CSINode", plural: "csinodes", namespaced: false },
    Watched { group: STORAGE, name: "CSIDriver", plural: "csidrivers", namespaced: false },
];

impl Watched {
    pub(crate) fn resource(&self) -> ApiResource {
        ApiResource::from_gvk_with_plural(&GroupVersionKind::gvk(self.group, "v1", self.name), self.plural)
    }

    pub(crate) fn object(&self, mut sent: DynamicObject) -> Option<Object> {
        sent.metadata.managed_fields = None;
        let fields = sent.data.as_object_mut()?;
        // List items do not include their kind.
        fields.insert("kind".into(), self.name.into());
        fields.insert("metadata".into(), serde_json::to_value(sent.metadata).ok()?);
        Object::new(sent.data)
    }
}

/// The kind, namespace and name of an object.
pub(crate) type Key = (Kind, String, String);

/// One version of an object.
#[derive(Debug)]
pub(crate) struct Object {
    pub(crate) key: Key,
    /// The retained fields as JSON.
    pub(crate) json: Box<str>,
    pub(crate) facts: Resource,
}

impl Object {
    /// Filters and redacts an object. Returns `None` if it is of no use for a diagnosis.
    pub(crate) fn new(mut value: Value) -> Option<Object> {
        keep(&mut value, &FIELDS);
        redact(&mut value);
        let text = |pointer| value.pointer(pointer).and_then(Value::as_str);
        let namespace = text("/metadata/namespace").unwrap_or_default();
        let key = (Kind::named(text("/kind")?), namespace.into(), text("/metadata/name")?.into());
        let json = value.to_string();
        Some(Object { key, facts: Resource::read(&json)?, json: json.into() })
    }
}

/// What `tsunagu_diagnose` reads, and nothing else: a recording is passed around, and a pod's
/// environment or a driver's parameters may be secrets. Heartbeats are left out too, so that they
/// are no change.
static FIELDS: LazyLock<Value> = LazyLock::new(|| {
    let mut fields = Value::Object(Map::new());
    for (path, names) in include_str!("fields.txt").lines().filter_map(|line| line.split_once(':')) {
        let below = path.split_whitespace().fold(&mut fields, |fields, name| &mut fields[name]);
        names.split_whitespace().for_each(|name| below[name] = true.into());
    }
    // These fields contain nested objects.
    let object = fields.clone();
    fields["spec"]["template"] = object.clone();
    fields["spec"]["volumeClaimTemplates"] = object;
    fields
});

fn keep(value: &mut Value, fields: &Value) {
    match (value, fields) {
        (Value::Array(items), _) => items.iter_mut().for_each(|item| keep(item, fields)),
        (Value::Object(map), Value::Object(fields)) => {
            map.retain(|name, _| fields.contains_key(name) || fields.contains_key("*"));
            for (name, value) in map {
                match fields.get(name) {
                    Some(fields) => keep(value, fields),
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
        Value::String(text) => *text = tsunagu_kubectl::redact(text),
        Value::Array(items) => items.iter_mut().for_each(redact),
        Value::Object(map) => map.values_mut().for_each(redact),
        _ => {}
    }
}
