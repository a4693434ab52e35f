//! The controllers that keep the Endpoints and the EndpointSlice of each Service. These objects are
//! only for display: a request is routed to its pod without them.
//!
//! Source: Kubernetes v1.34 `pkg/controller/endpoint`, `pkg/controller/endpointslice`, and
//! `pkg/controlplane/reconcilers` for those of the API server.
//!
//! Not modeled:
//! - Pods of one Service with different ports. All are taken to have those of the first.
//! - Terminating endpoints, and more than one slice for a Service.
//! - The lease that has to expire before an API server is removed.

use super::api::Api;
use crate::json::{JsonExt, non_empty};
use crate::objects::{PodExt, ResourceExt, ServiceExt, meta, pod, service};
use crate::runtime::{FailureDomains, node_address, selected_pods, target_port};
use crate::seeds::{hash, suffix};
use crate::store::{Key, Kind, Object, Store};
use serde_json::{Value, json};
use tsunagu_model::cluster::ZONE;

/// The address of the load balancer in front of the API servers.
pub(crate) const API_ADDRESS: &str = "192.0.2.10";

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
    /// `None` for an API server.
    pod: Option<Object>,
}

impl BackendAddress {
    /// Returns the fields that name its pod, which Endpoints and EndpointSlices share.
    fn target(&self, service: &Object) -> Value {
        let Some(pod) = &self.pod else {
            return json!({});
        };
        let is_in_subdomain = pod.text(pod::SUBDOMAIN) == &*service.key.name;
        json!({
            "hostname": is_in_subdomain.then(|| pod.at(pod::HOSTNAME)),
            "nodeName": pod.node_name(),
            "targetRef": {
                "kind": Kind::POD.name(),
                "name": &*pod.key.name,
                "namespace": &*pod.key.namespace,
                "uid": pod.uid(),
            },
        })
    }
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
            .map(|ip| BackendAddress {
                ip,
                is_ready: true,
                pod: None,
            })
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
            addresses.push(BackendAddress {
                ip: ip.into(),
                is_ready,
                pod: Some(pod.clone()),
            });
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
        non_empty(matching.map(|address| {
            let mut entry = address.target(service);
            entry.set("/ip", &*address.ip);
            entry
        }))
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
    api.publish(
        &key,
        [
            (meta::LABELS, inherited_labels(service)),
            ("/subsets", subsets),
        ],
    );
    key
}

/// Writes the EndpointSlice of a Service, and returns its key.
fn publish_slice(api: &mut Api<'_>, service: &Object, backends: Backends) -> Key {
    let endpoint = |address: &BackendAddress| {
        let is_ready = address.is_ready;
        let conditions = json!({"ready": is_ready, "serving": is_ready, "terminating": false});
        let mut entry = address.target(service);
        let node = api.get(&Kind::NODE.key("", entry.text("/nodeName")));
        entry.set("/addresses", [&*address.ip]);
        entry.set("/conditions", conditions);
        entry.set("/zone", node.and_then(|node| node.label(ZONE)));
        entry
    };
    let mut labels = inherited_labels(service);
    labels[service::NAME_LABEL] = json!(&*service.key.name);
    let fields = [
        ("/addressType", "IPv4".into()),
        (
            "/endpoints",
            non_empty(backends.addresses.iter().map(endpoint)),
        ),
        (meta::LABELS, labels),
        (meta::OWNER_REFERENCES, service.as_owner()),
        ("/ports", non_empty(backends.ports)),
    ];

    let key = service
        .key
        .sibling(Kind::ENDPOINT_SLICE, &backends.slice_name);
    api.publish(&key, fields);
    key
}

/// Returns the labels of a Service, with one more if it is headless.
fn inherited_labels(service: &Object) -> Value {
    let mut labels = service.at(meta::LABELS).clone();
    if service.cluster_ip() == "None" {
        labels["service.kubernetes.io/headless"] = "".into();
    }
    labels
}
