//! What the API server carries over from a Service to its next version.
//!
//! Source: Kubernetes v1.34 `patchAllocatedValues` and `dropTypeDependentFields` in
//! `pkg/registry/core/service`.

use super::items_mut;
use crate::json::JsonExt;
use crate::objects::{ServiceExt, service};
use serde_json::{Value, json};

/// The fields of a Service that has an address.
const ADDRESS_FIELDS: [&str; 4] = [
    service::CLUSTER_IP,
    service::CLUSTER_IPS,
    "/spec/ipFamilies",
    "/spec/ipFamilyPolicy",
];

/// Copies the allocated addresses and node ports from the old version of a Service to the new one,
/// and drops the unchanged fields that the new `type` of the Service does not allow.
pub(super) fn carry_over(old: &Value, new: &mut Value) {
    let has_address = new.service_type() != "ExternalName";
    let is_balanced = new.service_type() == "LoadBalancer";
    let has_node_ports = is_balanced || new.service_type() == "NodePort";
    let has_health_port = new.needs_health_port();
    let has_external_ips = has_address && !new.items("/spec/externalIPs").is_empty();

    for field in ADDRESS_FIELDS {
        keep_or_drop(old, new, field, has_address);
    }
    keep_or_drop(old, new, "/spec/allocateLoadBalancerNodePorts", is_balanced);
    keep_or_drop(old, new, service::HEALTH_PORT, has_health_port);
    if !has_node_ports && !has_external_ips {
        drop_if_unchanged(old, new, service::TRAFFIC_POLICY);
    }

    for port in items_mut(new, service::PORTS) {
        let has_same_name = |other: &&Value| other.text("/name") == port.text("/name");
        if let Some(old_port) = old.service_ports().iter().find(has_same_name) {
            keep_or_drop(old_port, port, "/nodePort", has_node_ports);
        }
    }
}

/// Keeps the old value of a field that is needed and left empty, or drops one that is not needed.
fn keep_or_drop(old: &Value, new: &mut Value, field: &str, is_needed: bool) {
    if !is_needed {
        drop_if_unchanged(old, new, field);
    } else if [Value::Null, json!(""), json!(0), json!([])].contains(new.at(field)) {
        new.set(field, old.at(field).clone());
    }
}

/// Removes a field that has its old value. Any other stays, for validation to reject it.
fn drop_if_unchanged(old: &Value, new: &mut Value, field: &str) {
    if new.at(field) == old.at(field) {
        new.set(field, Value::Null);
    }
}
