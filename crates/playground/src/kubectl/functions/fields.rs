//! The parts of `kubectl describe` whose lines depend on which fields a value has.
//!
//! Source: kubectl v1.34 `pkg/describe`.

use super::text::{entries, title};
use crate::json::{JsonExt, plain};
use crate::objects::volume::MIGRATED_DISKS;
use serde_json::Value;
use std::collections::BTreeSet;

/// The fields that can be the source of a volume, each with its `Type`.
const SOURCE_TYPES: [(&str, &str); 11] = [
    ("configMap", "ConfigMap (a volume populated by a ConfigMap)"),
    (
        "csi",
        "CSI (a Container Storage Interface (CSI) volume source)",
    ),
    (
        "downwardAPI",
        "DownwardAPI (a volume populated by information about the pod)",
    ),
    (
        "emptyDir",
        "EmptyDir (a temporary directory that shares a pod's lifetime)",
    ),
    (
        "ephemeral",
        "EphemeralVolume (an inline specification for a volume that gets created and deleted with \
         the pod)",
    ),
    ("hostPath", "HostPath (bare host directory volume)"),
    (
        "local",
        "LocalVolume (a persistent volume backed by local storage on a node)",
    ),
    ("nfs", "NFS (an NFS mount that lasts the lifetime of a pod)"),
    (
        "persistentVolumeClaim",
        "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)",
    ),
    (
        "projected",
        "Projected (a volume that contains injected data from multiple sources)",
    ),
    ("secret", "Secret (a volume populated by a Secret)"),
];

/// Describes any mapping, with a line for each field and nested ones indented.
pub(super) fn all(mapping: &Value) -> String {
    field_lines(mapping).join("\n")
}

fn field_lines(mapping: &Value) -> Vec<String> {
    let mut lines = Vec::new();
    for (name, field) in mapping.fields("") {
        let elements = match field {
            Value::Null => continue,
            Value::Array(elements) => elements.as_slice(),
            Value::Object(_) => std::slice::from_ref(field),
            scalar => {
                lines.push(format!("{}:\t{}", label(name), plain(scalar)));
                continue;
            }
        };

        lines.push(format!("{}:", label(name)));
        for element in elements {
            if element.is_object() {
                lines.extend(field_lines(element).iter().map(|line| format!("  {line}")));
            } else {
                lines.push(format!("  {}", plain(element)));
            }
        }
    }
    lines
}

/// Turns `readyToUse` into `Ready To Use`. A key such as `example.com/tier` stays as it is.
fn label(name: &str) -> String {
    if name.contains(['.', '/']) {
        return name.into();
    }
    let mut words = String::new();
    for character in name.chars() {
        if character.is_uppercase() && words.ends_with(char::is_lowercase) {
            words.push(' ');
        }
        words.push(character);
    }
    title(&words).replace("Api ", "API ").replace("Uid", "UID")
}

/// Describes the source in the spec of a PV or in a pod's volume. An unknown one is empty.
pub(super) fn volume_source(spec: &Value) -> String {
    for (field, description) in SOURCE_TYPES {
        if spec[field].is_object() {
            let details = source_details(field, &spec[field]);
            return format!("Type:\t{description}{details}");
        }
    }
    for field in MIGRATED_DISKS.map(|disk| disk.field) {
        if spec[field].is_object() {
            return format!("Type:\t{}\n{}", title(field), all(&spec[field]));
        }
    }
    String::new()
}

/// Returns the lines below the `Type` of a source, each after a newline.
fn source_details(field: &str, source: &Value) -> String {
    let mut text = String::new();
    for (name, setting) in source.fields("") {
        let is_scalar = !setting.is_object() && !setting.is_array();
        if is_scalar && name != "defaultMode" && name != "readOnly" {
            // `type` becomes `HostPathType`, and `fsType` becomes `FSType`.
            let label = title(name)
                .replace("Type", "HostPathType")
                .replace("FsHostPath", "FS");
            text += &format!("\n{label}:\t{}", plain(setting));
        }
    }

    if matches!(field, "csi" | "nfs" | "persistentVolumeClaim") {
        text += &format!("\nReadOnly:\t{}", source["readOnly"] == true);
    }
    if let Some(attributes) = source.get("volumeAttributes") {
        let attributes = entries(attributes, "=").join("\n\t");
        text += &format!("\nVolumeAttributes:\t{attributes}");
    }
    text
}

/// Returns the resources for which an item of a LimitRange has any bound, as a sorted list.
pub(super) fn resource_names(limit: &Value) -> Value {
    let names: BTreeSet<&str> = limit
        .fields("")
        .flat_map(|(_, amounts)| amounts.fields(""))
        .map(|(name, _)| name.as_str())
        .collect();
    names.into_iter().collect()
}
