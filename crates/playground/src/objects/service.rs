//! Services.
//!
//! Source: Kubernetes v1.34 `api/core/v1/types.go`.

use super::ResourceExt;
use serde_json::Value;

pub(crate) const CLUSTER_IP: &str = "/spec/clusterIP";
pub(crate) const CLUSTER_IPS: &str = "/spec/clusterIPs";
pub(crate) const PORTS: &str = "/spec/ports";
pub(crate) const HEALTH_PORT: &str = "/spec/healthCheckNodePort";
pub(crate) const TRAFFIC_POLICY: &str = "/spec/externalTrafficPolicy";
pub(crate) const INGRESS: &str = "/status/loadBalancer/ingress";

/// The key of the label by which an EndpointSlice names its Service.
pub(crate) const NAME_LABEL: &str = "kubernetes.io/service-name";

/// Reads a Service.
pub(crate) trait ServiceExt: ResourceExt {
    /// Returns `ClusterIP`, `NodePort`, `LoadBalancer` or `ExternalName`.
    fn service_type(&self) -> &str {
        self.text("/spec/type")
    }

    /// Returns its cluster IP, the string `"None"` if it is headless, or `""` if it has no address.
    fn cluster_ip(&self) -> &str {
        self.text(CLUSTER_IP)
    }

    /// Returns the address of its load balancer, or `""`.
    fn external_ip(&self) -> &str {
        self.at(INGRESS)[0]["ip"].as_str().unwrap_or_default()
    }

    fn service_ports(&self) -> &[Value] {
        self.items(PORTS)
    }

    /// Returns the labels that its pods must have, as a mapping, or null.
    fn pod_selector(&self) -> &Value {
        self.at("/spec/selector")
    }

    /// Returns whether it selects pods. If not, its endpoints are left to its author.
    fn has_pod_selector(&self) -> bool {
        let labels = self.pod_selector().as_object();
        labels.is_some_and(|labels| !labels.is_empty())
    }

    /// Returns whether it needs a `healthCheckNodePort`, at which its load balancer asks each node
    /// whether it has a pod.
    fn needs_health_port(&self) -> bool {
        self.service_type() == "LoadBalancer" && self.at(TRAFFIC_POLICY) == "Local"
    }
}

impl ServiceExt for Value {}
