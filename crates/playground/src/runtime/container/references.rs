//! The data in the API that variables and volumes refer to: ConfigMaps, Secrets and the downward
//! API.
//!
//! Source: Kubernetes v1.34 `pkg/fieldpath` and `pkg/api/v1/resource`.

use crate::json::{JsonExt, plain};
use crate::objects::values::{in_units_of, milli_value};
use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::NODE_RESOURCES;
use crate::store::{Kind, Object, Store};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::{self, Display};

/// A ConfigMap or a Secret that a pod needs, and that does not exist.
pub(in crate::runtime) struct MissingObject {
    kind: Kind,
    name: String,
}

impl Display for MissingObject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} \"{}\" not found", self.kind.singular(), self.name)
    }
}

/// Returns the decoded entries of the ConfigMap or the Secret that a pod refers to. One that is
/// `optional` and missing has none.
pub(in crate::runtime) fn entries(
    store: &Store,
    pod: &Object,
    kind: Kind,
    reference: &Value,
) -> Result<BTreeMap<String, Vec<u8>>, MissingObject> {
    let name = reference.get("secretName").unwrap_or(&reference["name"]);
    let name = name.text("");
    let mut entries = BTreeMap::new();
    let Some(object) = store.get(&pod.key.sibling(kind, name)) else {
        if reference["optional"] == true {
            return Ok(entries);
        }
        let name = name.into();
        return Err(MissingObject { kind, name });
    };

    for (field, is_base64) in [("/data", kind == Kind::SECRET), ("/binaryData", true)] {
        for (key, value) in object.fields(field) {
            let text = value.text("");
            let bytes = if is_base64 {
                STANDARD.decode(text).unwrap_or_default()
            } else {
                text.into()
            };
            entries.insert(key.clone(), bytes);
        }
    }
    Ok(entries)
}

/// Resolves a `fieldRef` such as `metadata.labels['app']`. A whole mapping has a line for each
/// entry.
pub(crate) fn pod_field(pod: &Value, reference: &Value) -> String {
    let path = reference.text("/fieldPath");
    let at = |path: &str| pod.at(&format!("/{}", path.replace('.', "/")));
    let value = match path.split_once('[') {
        Some((mapping, key)) => &at(mapping)[key.trim_matches(['\'', ']'])],
        None => at(path),
    };
    match value {
        Value::Object(entries) => {
            let lines = entries.iter().map(|(key, value)| format!("{key}={value}"));
            lines.collect::<Vec<_>>().join("\n")
        }
        Value::Null => String::new(),
        value => plain(value),
    }
}

/// Resolves a `resourceFieldRef`, in units of its divisor and rounded up. A missing request is the
/// limit, and a missing limit is all that the node has.
pub(in crate::runtime) fn container_resource(
    pod: &Object,
    default_container: &str,
    reference: &Value,
) -> String {
    let name = reference["containerName"].as_str();
    let name = name.unwrap_or(default_container);
    let resources = pod
        .spec()
        .all_containers()
        .find(|container| container["name"] == name)
        .map_or(&Value::Null, |container| &container["resources"]);

    // That is, for example, `limits.cpu`.
    let path = reference.text("/resource").split_once('.');
    let (list, resource) = path.unwrap_or_default();
    let allocatable = NODE_RESOURCES
        .iter()
        .find(|(name, _)| *name == resource && list == "limits")
        .map(|(_, amount)| amount * 1000);
    let amount = milli_value(&resources[list][resource])
        .or(milli_value(&resources["limits"][resource]))
        .or(allocatable)
        .unwrap_or(0);
    in_units_of(&reference["divisor"], amount).to_string()
}
