//! The cluster's DNS.

use super::Host;
use super::network::{LOOPBACK, node_address};
use crate::objects::{PodExt, ServiceExt};
use crate::store::{Kind, Object};
use tsunagu_shell::{Result, Stop};

impl Host<'_> {
    /// Returns the addresses of a name, each with its full name. Only pods can ask.
    pub(super) fn resolve(&mut self, name: &str) -> Result<Vec<(String, String)>> {
        self.is_volatile = true;
        let namespace = self.own_pod().map_or("", |it| &it.key.namespace);
        let labels = Vec::from_iter(
            name.trim_end_matches('.')
                .trim_end_matches(".cluster.local")
                .trim_end_matches(".svc")
                .split('.'),
        );
        let candidates = match labels[..] {
            [service] => vec![(None, service, namespace)],
            [first, second] => vec![(Some(first), second, namespace), (None, first, second)],
            [host, service, namespace] => vec![(Some(host), service, namespace)],
            _ => Vec::new(),
        };
        for (host, service, namespace) in
            candidates.into_iter().filter(|_| self.own_pod().is_some())
        {
            let Some(object) = self.store.get(&Kind::SERVICE.key(namespace, service)) else {
                continue;
            };
            let domain = format!("{service}.{namespace}.svc.cluster.local");
            let record = |pod: &Object| {
                let own = pod
                    .hostname()
                    .filter(|_| pod.subdomain().unwrap_or_default() == service);
                (host.is_none() || host == own).then(|| {
                    (
                        pod.pod_ip().unwrap_or_default().into(),
                        own.map_or(domain.clone(), |it| format!("{it}.{domain}")),
                    )
                })
            };
            return Ok(match (object.cluster_ip(), host) {
                ("", _) => break,
                ("None", _) => self.endpoints(object).filter_map(record).collect(),
                (address, None) => vec![(address.into(), domain)],
                _ => Vec::new(),
            });
        }
        match labels.last().filter(|_| labels.len() > 1) {
            Some(last)
                if !name.contains(".svc")
                    && self.store.get(&Kind::NAMESPACE.key("", last)).is_none() =>
            {
                Err(Stop::unsupported(name))
            }
            _ => Ok(Vec::new()),
        }
    }

    /// Returns the address of a host, unless its name does not resolve.
    pub(super) fn lookup(&mut self, host: &str) -> Result<Option<String>> {
        Ok(match host {
            "localhost" | "0.0.0.0" => Some(LOOPBACK.into()),
            _ if host.contains(['/', ':']) => return Err(Stop::unsupported(host)),
            _ if host.starts_with(|it: char| it.is_ascii_digit()) => Some(host.into()),
            _ if self.own_pod().is_some_and(|it| *it.key.name == *host) => Some(self.address()),
            _ if let Some((id, _)) = self
                .world
                .nodes()
                .find(|it| it.1.spec.name.as_str() == host) =>
            {
                Some(node_address(id.index()))
            }
            _ => self.resolve(host)?.pop().map(|it| it.0),
        })
    }
}
