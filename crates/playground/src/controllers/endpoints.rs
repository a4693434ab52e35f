//! The controllers that keep the Endpoints and the EndpointSlice of each Service. These are only
//! shown: a request finds its pod without them.
//!
//! Source: Kubernetes v1.34 `pkg/controller/endpoint`, `pkg/controller/endpointslice`, and
//! `pkg/controlplane/reconcilers` for those of the API server.
//!
//! Not modeled:
//! - Pods of one Service with different ports. All are taken to have those of the first.
//! - Terminating endpoints, and more than one slice for a Service.
//! - The lease that has to expire before an API server is removed.

use super::api::Api;
use crate::json::non_empty;
use crate::objects::{PodExt, ServiceExt};
use crate::runtime::{FailureDomains, node_address, selected_pods, target_port};
use crate::seeds::{hash, suffix};
use crate::store::{Key, Kind, Object, Store};
use serde_json::{Value, json};

/// The address of the load balancer in front of the API servers.
pub(crate) const API_ADDRESS: &str = "192.0.2.10";

const SERVICE_NAME: &str = "/metadata/labels/kubernetes.io~1service-name";

/// Where a Service leads.
struct Backends {
    /// The name of the EndpointSlice that lists them.
    slice_name: String,
    addresses: Vec<BackendAddress>,
    ports: Vec<Value>,
}

struct BackendAddress {
    ip: String,
    is_ready: bool,
}

pub(super) fn sync(api: &mut Api<'_>, domains: &FailureDomains) {
    let mut published = Vec::new();
    for service in api.active(Kind::SERVICE) {
        let backends = if service.key == Kind::SERVICE.key("default", "kubernetes") {
            api_servers(&service, domains)
        } else if service.has_pod_selector() {
            pod_backends(api, &service)
        } else {
            continue;
        };
        published.push(publish_endpoints(api, &service, &backends));
        published.push(publish_slice(api, &service, backends));
    }

    for kind in [Kind::ENDPOINTS, Kind::ENDPOINT_SLICE] {
        for object in api.active(kind) {
            if !published.contains(&object.key) {
                api.delete(&object.key);
            }
        }
    }
}

/// Returns the API servers that take writes, or the load balancer of a managed control plane.
fn api_servers(service: &Object, domains: &FailureDomains) -> Backends {
    let serving = domains
        .members()
        .filter(|(member, ..)| domains.is_serving(*member))
        .map(|(_, node, _)| node_address(node));
    let managed = domains.etcd().is_none().then(|| API_ADDRESS.into());
    Backends {
        slice_name: service.key.name.to_string(),
        addresses: serving
            .chain(managed)
            .map(|ip| BackendAddress { ip, is_ready: true })
            .collect(),
        ports: vec![json!({"name": "https", "port": 6443, "protocol": "TCP"})],
    }
}

/// Returns the active pods of a Service that have an address.
fn pod_backends(store: &Store, service: &Object) -> Backends {
    let mut addresses = Vec::new();
    let mut ports = Vec::new();
    for (pod, is_ready) in selected_pods(store, service) {
        if let Some(ip) = pod.pod_ip()
            && pod.is_active()
        {
            if addresses.is_empty() {
                ports = target_ports(service, pod);
            }
            let ip = ip.into();
            addresses.push(BackendAddress { ip, is_ready });
        }
    }
    Backends {
        slice_name: format!("{}-{}", service.key.name, suffix(hash(service.uid()), 5)),
        addresses,
        ports,
    }
}

/// Returns the ports of a Service, each with the number that it has on a pod.
fn target_ports(service: &Object, pod: &Object) -> Vec<Value> {
    let on_pod = |port: &Value| {
        let number = target_port(port, pod);
        json!({"name": port["name"], "port": number, "protocol": port["protocol"]})
    };
    service.service_ports().iter().map(on_pod).collect()
}

/// Writes the Endpoints of a Service, and returns their key.
fn publish_endpoints(api: &mut Api<'_>, service: &Object, backends: &Backends) -> Key {
    let with_readiness = |is_ready: bool| {
        let addresses = backends.addresses.iter();
        let matching = addresses.filter(|address| address.is_ready == is_ready);
        non_empty(matching.map(|address| json!({"ip": address.ip})))
    };
    let subsets = if backends.addresses.is_empty() {
        Value::Null
    } else {
        json!([{
            "addresses": with_readiness(true),
            "notReadyAddresses": with_readiness(false),
            "ports": non_empty(backends.ports.iter().cloned()),
        }])
    };

    let key = service.key.sibling(Kind::ENDPOINTS, &service.key.name);
    api.publish(&key, [("/subsets", subsets)]);
    key
}

/// Writes the EndpointSlice of a Service, and returns its key.
fn publish_slice(api: &mut Api<'_>, service: &Object, backends: Backends) -> Key {
    let endpoints = backends.addresses.iter().map(
        |address| json!({"addresses": [address.ip], "conditions": {"ready": address.is_ready}}),
    );
    let fields = [
        ("/addressType", "IPv4".into()),
        ("/endpoints", non_empty(endpoints)),
        (SERVICE_NAME, json!(&*service.key.name)),
        ("/ports", non_empty(backends.ports)),
    ];

    let key = service
        .key
        .sibling(Kind::ENDPOINT_SLICE, &backends.slice_name);
    api.publish(&key, fields);
    key
}
