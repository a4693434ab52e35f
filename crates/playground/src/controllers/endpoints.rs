//! The Endpoints and the EndpointSlice of each Service. They are only shown, and all pods of a
//! Service are taken to have the ports of the first.
//!
//! Source: Kubernetes v1.34 `pkg/controller/endpoint`, and `pkg/controlplane/reconcilers` for those
//! of the API server, which change here without waiting for a lease to expire.

use super::api::Api;
use crate::json::non_empty;
use crate::objects::{PodExt, ServiceExt};
use crate::runtime::{FailureDomains, node_address, selected_pods, target_port};
use crate::seeds::{hash, suffix};
use crate::store::{Kind, Object};
use serde_json::{Value, json};

/// The address of the load balancer in front of the API servers.
pub(crate) const API_ADDRESS: &str = "192.0.2.10";

pub(super) fn sync(api: &mut Api<'_>, domains: &FailureDomains) {
    let mut published = Vec::new();
    for service in api.active(Kind::SERVICE) {
        let name = &*service.key.name;
        let (slice, addresses, ports) = if service.key == Kind::SERVICE.key("default", "kubernetes")
        {
            (
                name.into(),
                api_servers(domains),
                vec![json!({"name": "https", "port": 6443, "protocol": "TCP"})],
            )
        } else if service.has_pod_selector() {
            let (addresses, ports) = backends(api, &service);
            (
                format!("{name}-{}", suffix(hash(service.uid()), 5)),
                addresses,
                ports,
            )
        } else {
            continue;
        };
        let with_readiness = |is_ready| {
            let all = addresses.iter().filter(move |it| it.1 == is_ready);
            non_empty(all.map(|it| json!({"ip": it.0})))
        };
        let subsets = (!addresses.is_empty()).then(|| {
            json!([{
                "addresses": with_readiness(true),
                "notReadyAddresses": with_readiness(false),
                "ports": non_empty(ports.clone()),
            }])
        });
        let endpoints = addresses
            .iter()
            .map(|(ip, is_ready)| json!({"addresses": [ip], "conditions": {"ready": is_ready}}));
        let keys = [(Kind::ENDPOINTS, name), (Kind::ENDPOINT_SLICE, &slice)]
            .map(|(kind, name)| service.key.sibling(kind, name));
        api.publish(&keys[0], vec![("/subsets", subsets.into())]);
        api.publish(
            &keys[1],
            vec![
                ("/addressType", "IPv4".into()),
                ("/endpoints", non_empty(endpoints)),
                ("/metadata/labels/kubernetes.io~1service-name", name.into()),
                ("/ports", non_empty(ports)),
            ],
        );
        published.extend(keys);
    }
    for object in [Kind::ENDPOINTS, Kind::ENDPOINT_SLICE]
        .map(|it| api.active(it))
        .concat()
    {
        if !published.contains(&object.key) {
            api.delete(&object.key);
        }
    }
}

fn api_servers(domains: &FailureDomains) -> Vec<(String, bool)> {
    let serving = domains.members().filter(|it| domains.is_serving(it.0));
    let managed = domains.etcd().is_none().then(|| API_ADDRESS.into());
    let addresses = serving.map(|it| node_address(it.1.index())).chain(managed);
    addresses.map(|it| (it, true)).collect()
}

/// Returns the address of each pod of a Service with whether it is ready, and their ports.
fn backends(api: &Api<'_>, service: &Object) -> (Vec<(String, bool)>, Vec<Value>) {
    let pods = Vec::from_iter(
        selected_pods(api, service).filter(|(pod, _)| pod.pod_ip().is_some() && pod.is_active()),
    );
    let ports = pods.first().into_iter().flat_map(|(pod, _)| {
        let port = |it: &Value| json!({"name": it["name"], "port": target_port(it, pod), "protocol": it["protocol"]});
        service.service_ports().iter().map(port)
    });
    let addresses = pods
        .iter()
        .map(|(pod, is_ready)| (pod.pod_ip().unwrap_or_default().into(), *is_ready));
    (addresses.collect(), ports.collect())
}
