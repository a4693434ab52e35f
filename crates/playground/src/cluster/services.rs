//! Allocates the addresses and the node ports of Services, as the API server does.
//!
//! The address of a load balancer comes at once, and not later from a cloud controller.
//!
//! Source: Kubernetes v1.34 `pkg/registry/core/service/storage/alloc.go`.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::{ServiceExt, service};
use crate::seeds::{address, allocate};
use crate::store::validate::items_mut;
use crate::store::{Key, Kind, Object, Store};
use serde_json::{Value, json};

const NODE_PORT: &str = "/nodePort";

/// Returns the manifest of an object. For a Service, first allocates the addresses and node ports
/// that it lacks, and rejects an address or a port that another Service has.
pub(super) fn with_addresses(store: &Store, object: &Object) -> Result<Value> {
    let (key, mut manifest) = (&object.key, Value::clone(object));
    if key.kind != Kind::SERVICE || object.service_type() == "ExternalName" {
        return Ok(manifest);
    }
    let others = store.select(Kind::SERVICE, |other| other.key != *key);
    assign_cluster_ip(key, &mut manifest, &others)?;
    assign_external_ip(key, &mut manifest, &others);
    if object.service_type() != "ClusterIP" {
        assign_node_ports(key, &mut manifest, &others)?;
    }
    Ok(manifest)
}

fn assign_cluster_ip(key: &Key, service: &mut Value, others: &[Object]) -> Result {
    let is_taken = |ip: &str| {
        ip != "None"
            && others
                .iter()
                .any(|other| other.at(service::CLUSTER_IP) == ip)
    };
    let own = service.cluster_ip();
    if is_taken(own) {
        return Err(key.invalid(format!(
            "spec.clusterIPs: Invalid value: [\"{own}\"]: failed to allocate IP {own}: provided IP \
             is already allocated"
        )));
    }
    let candidate = |seed| address("10.96", seed);
    let free = allocate(&key.path(), candidate, |ip| is_taken(ip));
    service.set_default(service::CLUSTER_IP, free);
    let all = [service.at(service::CLUSTER_IP).clone()];
    service.set_default(service::CLUSTER_IPS, all);
    Ok(())
}

fn assign_external_ip(key: &Key, service: &mut Value, others: &[Object]) {
    if service.service_type() != "LoadBalancer" {
        return service.set(service::INGRESS, Value::Null);
    }
    // RFC 5737 reserves this range for documentation.
    let candidate = |seed| format!("203.0.113.{}", 1 + seed % 250);
    let is_taken = |ip: &String| others.iter().any(|other| other.external_ip() == ip);
    let free = allocate(&key.path(), candidate, is_taken);
    service.set_default(service::INGRESS, json!([{"ip": free}]));
}

fn assign_node_ports(key: &Key, service: &mut Value, others: &[Object]) -> Result {
    let mut taken = vec![service.count(service::HEALTH_PORT)];
    for other in others {
        taken.extend(node_ports(other));
        taken.push(other.count(service::HEALTH_PORT));
    }
    for (index, port) in node_ports(service).enumerate() {
        if port > 0 && taken.contains(&port) {
            return Err(key.invalid(format!(
                "spec.ports[{index}].nodePort: Invalid value: {port}: provided port is already \
                 allocated"
            )));
        }
    }
    taken.extend(node_ports(service));

    for port in items_mut(service, service::PORTS) {
        if port.at(NODE_PORT).is_null() {
            port.set(NODE_PORT, take_port(key, &mut taken)?);
        }
    }
    if service.needs_health_port() && service.at(service::HEALTH_PORT).is_null() {
        service.set(service::HEALTH_PORT, take_port(key, &mut taken)?);
    }
    Ok(())
}

/// Returns a free node port, and adds it to those that are taken.
fn take_port(key: &Key, taken: &mut Vec<u64>) -> Result<u64> {
    // The range is 30000 to 32767. Its lowest ports are left for those who choose their own.
    let candidate = |seed| 30_086 + seed % 2_682;
    let port = allocate(&key.path(), candidate, |port| taken.contains(port));
    let port = port.ok_or_else(|| Error::too_many("nodePort"))?;
    taken.push(port);
    Ok(port)
}

/// Returns the node port of each port of a Service, or 0 if it has none yet.
fn node_ports(service: &Value) -> impl Iterator<Item = u64> {
    let ports = service.service_ports().iter();
    ports.map(|port| port.count(NODE_PORT))
}
