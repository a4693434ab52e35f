//! Allocates the addresses and the node ports of Services.
//!
//! Source: Kubernetes v1.34 `pkg/registry/core/service/storage/alloc.go`.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::{ServiceExt, service};
use crate::seeds::{address, allocate};
use crate::store::validate::items_mut;
use crate::store::{Kind, Object, Store};
use serde_json::{Value, json};

const ADDRESS: &str = service::CLUSTER_IP;

/// Returns the manifest of any object, with what it lacks if it is a Service.
pub(super) fn with_addresses(store: &Store, object: &Object) -> Result<Value> {
    let (mut manifest, key, kind) = (Value::clone(object), &object.key, object.service_type());
    if key.kind != Kind::SERVICE || kind == "ExternalName" {
        return Ok(manifest);
    }
    let (owner, others) = (
        key.path(),
        store.list(Kind::SERVICE).filter(|it| it.key != *key),
    );
    let is_taken =
        |field: &str, ip: &str| ip != "None" && others.clone().any(|it| it.at(field) == ip);
    let own = object.text(ADDRESS);
    if is_taken(ADDRESS, own) {
        return Err(key.invalid(format!(
            "spec.clusterIPs: Invalid value: [\"{own}\"]: failed to allocate IP {own}: provided IP \
             is already allocated"
        )));
    }
    manifest.set_default(
        ADDRESS,
        allocate(
            &owner,
            |it| address("10.96", it),
            |it| is_taken(ADDRESS, it),
        ),
    );
    manifest.set_default(service::CLUSTER_IPS, [manifest.at(ADDRESS).clone()]);
    let external = allocate(
        &owner,
        |it| format!("203.0.113.{}", 1 + it % 250),
        |it| is_taken("/status/loadBalancer/ingress/0/ip", it),
    );
    match kind {
        "LoadBalancer" => manifest.set_default(service::INGRESS, json!([{"ip": external}])),
        _ => manifest.set(service::INGRESS, Value::Null),
    }
    if kind == "ClusterIP" {
        return Ok(manifest);
    }
    let mut taken = Vec::from_iter(others.clone().flat_map(node_ports));
    taken.extend(
        others
            .chain([object])
            .map(|it| it.count(service::HEALTH_PORT)),
    );
    if let Some((index, port)) = node_ports(object)
        .enumerate()
        .find(|(_, it)| *it > 0 && taken.contains(it))
    {
        return Err(key.invalid(format!(
            "spec.ports[{index}].nodePort: Invalid value: {port}: provided port is already allocated"
        )));
    }
    taken.extend(node_ports(object));
    let mut fill = |parent: &mut Value, field| -> Result {
        if parent.at(field).is_null() {
            // The lowest ports are left for those who choose their own.
            let number = allocate(&owner, |it| 30_086 + it % 2_682, |it| taken.contains(it));
            taken.push(number.ok_or_else(|| Error::too_many("nodePort"))?);
            parent.set(field, number);
        }
        Ok(())
    };
    for port in items_mut(&mut manifest, service::PORTS) {
        fill(port, "/nodePort")?;
    }
    if object.needs_health_port() {
        fill(&mut manifest, service::HEALTH_PORT)?;
    }
    Ok(manifest)
}

fn node_ports(service: &Object) -> impl Iterator<Item = u64> {
    service
        .service_ports()
        .iter()
        .map(|it| it.count("/nodePort"))
}
