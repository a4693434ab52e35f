//! The parts of a container's description that depend on its pod.
//!
//! Source: kubectl v1.34 `describeContainers` in `pkg/describe`.

use crate::json::JsonExt;
use crate::objects::PodExt;
use crate::objects::values::{in_units_of, milli_value};
use crate::runtime::pod_field;
use serde_json::{Value, json};

/// Returns the list `containers`, which is part of the spec of `pod`, with two fields added to each
/// container: its `status`, and the pod's `metadata`.
pub(super) fn in_pod(containers: &Value, pod: &Value) -> Value {
    let complete = |container: &Value| {
        let mut statuses = pod.all_container_statuses();
        let status = statuses.find(|status| status["name"] == container["name"]);
        let mut subject = container.clone();
        json_patch::merge(
            &mut subject,
            &json!({"metadata": pod["metadata"], "status": status}),
        );
        subject
    };
    containers.items("").iter().map(complete).collect()
}

/// Resolves a `fieldRef`. As in kubectl, a field outside the metadata resolves to an empty string.
pub(super) fn metadata_field(metadata: &Value, reference: &Value) -> String {
    pod_field(&json!({"metadata": metadata}), reference)
}

/// Resolves a `resourceFieldRef` as kubectl does, which looks only at this container.
pub(super) fn resource_field(container: &Value, reference: &Value) -> String {
    let resource = reference.text("/resource");
    let pointer = format!("/resources/{}", resource.replace('.', "/"));
    match milli_value(container.at(&pointer)) {
        None if matches!(resource, "limits.cpu" | "limits.memory") => "node allocatable".into(),
        amount => in_units_of(&reference["divisor"], amount.unwrap_or(0)).to_string(),
    }
}
