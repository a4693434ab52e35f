//! The cluster's DNS, and the names that a host knows without it.
//!
//! Source: `docs/specification.md` in kubernetes/dns.
//!
//! Not modeled:
//! - Names outside the cluster, and Services of the type `ExternalName`.
//! - SRV and PTR records, and those under `pod.cluster.local`.
//! - Caches. An answer follows the store at once.

use super::Host;
use super::network::{LOOPBACK, node_address, ready_pods};
use crate::objects::{PodExt, ServiceExt};
use crate::store::{Kind, Object, Store};
use tsunagu_shell::{Result, Stop};

/// An A record.
pub(super) struct DnsRecord {
    /// The full name, such as `db-0.db.default.svc.cluster.local`.
    pub(super) name: String,
    pub(super) address: String,
}

impl Host<'_> {
    /// Returns the address to which a program connects for a name or an IPv4 address, or `None` if
    /// the name does not resolve. Aborts for a path, an IPv6 address or a name outside the cluster.
    pub(super) fn lookup(&mut self, name: &str) -> Result<Option<String>> {
        if matches!(name, "localhost" | "0.0.0.0") {
            return Ok(Some(LOOPBACK.into()));
        }
        if name.contains(['/', ':']) {
            return Err(Stop::unsupported(name));
        }
        if name.starts_with(|first: char| first.is_ascii_digit()) {
            return Ok(Some(name.into()));
        }
        if self.own_pod().is_some_and(|pod| *pod.key.name == *name) {
            return Ok(Some(self.address()));
        }
        for (id, node) in self.world.nodes() {
            if node.spec.name.as_str() == name {
                return Ok(Some(node_address(id)));
            }
        }
        Ok(self.query_dns(name)?.pop().map(|record| record.address))
    }

    /// Returns the records of a name in the cluster's DNS, which only pods can ask. Aborts if the
    /// name may exist outside the cluster.
    pub(super) fn query_dns(&mut self, name: &str) -> Result<Vec<DnsRecord>> {
        self.is_volatile = true;
        let labels: Vec<&str> = name
            .trim_end_matches('.')
            .trim_end_matches(".cluster.local")
            .trim_end_matches(".svc")
            .split('.')
            .collect();

        if let Some(pod) = self.own_pod()
            && let Some(records) = search(self.store, &labels, &pod.key.namespace)
        {
            return Ok(records);
        }

        let is_namespace = |label| self.store.get(&Kind::NAMESPACE.key("", label)).is_some();
        match labels[..] {
            [_, .., last] if !name.contains(".svc") && !is_namespace(last) => {
                Err(Stop::unsupported(name))
            }
            _ => Ok(Vec::new()),
        }
    }
}

/// Tries the readings of a name in the order of a pod's search path. Returns the records of the
/// first one whose Service exists, or `None` if there is none or that Service has no cluster IP.
fn search(store: &Store, labels: &[&str], own_namespace: &str) -> Option<Vec<DnsRecord>> {
    let reading = |hostname, service, namespace| ServiceName {
        hostname,
        service,
        namespace,
    };
    let readings = match *labels {
        [service] => vec![reading(None, service, own_namespace)],
        [first, second] => vec![
            reading(Some(first), second, own_namespace),
            reading(None, first, second),
        ],
        [hostname, service, namespace] => vec![reading(Some(hostname), service, namespace)],
        _ => Vec::new(),
    };

    for name in readings {
        if let Some(service) = store.get(&Kind::SERVICE.key(name.namespace, name.service)) {
            return name.records(store, service);
        }
    }
    None
}

/// `[HOSTNAME.]SERVICE.NAMESPACE`, which names a Service, or one pod of a headless Service.
struct ServiceName<'a> {
    hostname: Option<&'a str>,
    service: &'a str,
    namespace: &'a str,
}

impl ServiceName<'_> {
    /// Returns `None` for an `ExternalName`, which is the only Service without a `clusterIP`.
    fn records(&self, store: &Store, service: &Object) -> Option<Vec<DnsRecord>> {
        let domain = format!("{}.{}.svc.cluster.local", self.service, self.namespace);
        match service.cluster_ip() {
            "" => None,
            "None" => {
                let pods = ready_pods(store, service);
                Some(
                    pods.filter_map(|pod| self.pod_record(pod, &domain))
                        .collect(),
                )
            }
            _ if self.hostname.is_some() => Some(Vec::new()),
            address => Some(vec![DnsRecord {
                name: domain,
                address: address.into(),
            }]),
        }
    }

    /// Returns the record of a pod of a headless Service, unless another pod is asked for.
    fn pod_record(&self, pod: &Object, domain: &str) -> Option<DnsRecord> {
        // A pod has a name of its own only under the Service that it names as its subdomain.
        let hostname = pod
            .hostname()
            .filter(|_| pod.subdomain() == Some(self.service));
        if self.hostname.is_some() && self.hostname != hostname {
            return None;
        }
        Some(DnsRecord {
            name: match hostname {
                Some(hostname) => format!("{hostname}.{domain}"),
                None => domain.into(),
            },
            address: pod.pod_ip().unwrap_or_default().into(),
        })
    }
}
