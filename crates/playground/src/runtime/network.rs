//! The pod network and kube-proxy: which container a connection to an address and a port reaches.
//!
//! Source: Kubernetes v1.34 `pkg/proxy`.
//!
//! Not modeled:
//! - The delay with which kube-proxy follows the endpoints. A Service picks from the pods that it
//!   selects in the store.
//! - Network policies, traffic policies, session affinity, `hostPort`, and any protocol but TCP.

use super::http::{NGINX_PORT, has_default_configuration};
use super::kubelet::PodSandbox;
use super::{Container, Host, Place, node_of};
use crate::json::JsonExt;
use crate::objects::selector::has_labels;
use crate::objects::{ContainerExt, PodExt, PodSpecExt, ResourceExt, ServiceExt};
use crate::store::{Kind, Object, Store};
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{PodId, World};
use tsunagu_model::names::NodeId;
use tsunagu_shell::Abort;

pub(super) const LOOPBACK: &str = "127.0.0.1";

/// What answers at a port.
pub(super) enum Listener {
    Nginx(Place),
    Database(Place),
    None(RouteError),
}

/// Why a connection reaches no server. It is displayed as the operating system words it.
#[derive(Clone, Copy, strum::Display)]
pub(super) enum RouteError {
    /// Something has the address, but nothing listens at the port.
    #[strum(to_string = "Connection refused")]
    Refused,
    /// Nothing has the address, or the way there is cut.
    #[strum(to_string = "Connection timed out")]
    Unreachable,
}

/// Returns the address of a node, in a range that is reserved for documentation.
pub(crate) fn node_address(node: NodeId) -> String {
    format!("192.0.2.{}", node.index() + 11)
}

/// Returns the address of a pod, which with `hostNetwork` is that of its node.
pub(super) fn pod_address(world: &World, id: PodId, sandbox: &PodSandbox) -> String {
    match node_of(world, id) {
        Some(node) if sandbox.pod.spec().uses_host_network() => node_address(node),
        _ => sandbox.address.clone(),
    }
}

/// Returns the port of a pod to which a port of a Service leads, or 0 if its `targetPort` is a name
/// that no container has.
pub(crate) fn target_port(service_port: &Value, pod: &Object) -> u64 {
    let target = &service_port["targetPort"];
    let mut containers = pod.spec().all_containers();
    let named = containers.find_map(|container| container.named_port(target));
    named.or(target.as_u64()).unwrap_or_default()
}

/// Returns the pods that a Service selects, sorted by name, each with whether it gets requests.
pub(crate) fn selected_pods<'s>(
    store: &'s Store,
    service: &'s Object,
) -> impl Iterator<Item = (&'s Object, bool)> {
    let ignores_readiness = service.at("/spec/publishNotReadyAddresses") == true;
    store
        .list_in(Kind::POD, &service.key.namespace)
        .filter(|pod| service.has_pod_selector() && has_labels(pod, service.pod_selector()))
        .map(move |pod| (pod, ignores_readiness || pod.is("Ready")))
}

/// Returns those of the [`selected_pods`] that get requests.
pub(super) fn ready_pods<'s>(
    store: &'s Store,
    service: &'s Object,
) -> impl Iterator<Item = &'s Object> {
    selected_pods(store, service).filter_map(|(pod, is_ready)| is_ready.then_some(pod))
}

impl<'a> Host<'a> {
    /// Returns the source IP address of the connections that this host makes.
    pub(super) fn address(&self) -> String {
        if let Place::Container(id, _) = self.place
            && let Some(sandbox) = self.runtime.sandboxes.get(&id)
        {
            return pod_address(self.world, id, sandbox);
        }
        // Those of the workstation arrive through the first node.
        let node = self.place.node(self.world);
        node_address(node.unwrap_or(NodeId::from_index(0)))
    }

    /// Returns whether `node` has power, and the network from this host to it is intact.
    pub(super) fn reaches(&self, node: NodeId) -> bool {
        let own = self.place.node(self.world);
        self.runtime.domains.reaches(own, node)
    }

    /// Returns what answers a connection. Aborts if that may be a program that is not simulated.
    pub(super) fn listener(&mut self, address: &str, port: u64) -> Result<Listener, Abort> {
        match self.route(address, port) {
            Ok((pod, port)) => self.pod_listener(pod, port),
            Err(error) => Ok(Listener::None(error)),
        }
    }

    /// Returns the pod and the port that a connection reaches.
    fn route(&mut self, address: &str, port: u64) -> Result<(PodId, u64), RouteError> {
        let is_loopback = address == LOOPBACK;
        let mut nodes = self.world.nodes().map(|(id, _)| id);
        let node = nodes.find(|id| node_address(*id) == address);
        let is_node = is_loopback || node.is_some();

        match self.place {
            // A pod with `hostNetwork` has the address of its node, where a NodePort comes first.
            Place::Container(pod, _) if is_loopback || (!is_node && address == self.address()) => {
                return Ok((pod, port));
            }
            Place::Workstation if is_loopback => return self.forwarded_port(port),
            _ => self.is_volatile = true,
        }

        // A machine that is off or cut off neither refuses a connection nor forwards a NodePort.
        if node.is_some_and(|node| !self.reaches(node)) {
            return Err(RouteError::Unreachable);
        }

        let no_pod = if is_node {
            RouteError::Refused
        } else {
            RouteError::Unreachable
        };
        let (address, port) = match self.find_service(address, port, is_node) {
            Some((service, service_port)) => self.pick_endpoint(service, service_port)?,
            // The addresses of pods are not routed outside the cluster.
            None if self.place == Place::Workstation => return Err(no_pod),
            None => (address, port),
        };

        let pod = self.find_pod(address).ok_or(no_pod)?;
        if node_of(self.world, pod).is_some_and(|node| self.reaches(node)) {
            Ok((pod, port))
        } else {
            Err(RouteError::Unreachable)
        }
    }

    /// Returns where `kubectl port-forward` leads a port of the workstation.
    fn forwarded_port(&mut self, port: u64) -> Result<(PodId, u64), RouteError> {
        if let Some(destination) = self.runtime.forwarded_ports.get(&port) {
            return Ok(*destination);
        }
        self.runtime.notes.say(localized!(
            "この localhost はノードではない。Service には、ノード名と NodePort か、kubectl port-forward で接続する。",
            "This localhost is not a node. Reach a Service by a node's name and its NodePort, or with kubectl port-forward."
        ));
        Err(RouteError::Refused)
    }

    /// Returns the Service that takes a connection, and the entry in its `ports`. `is_node` says
    /// whether the address is that of a node.
    fn find_service(
        &self,
        address: &str,
        port: u64,
        is_node: bool,
    ) -> Option<(&'a Object, &'a Value)> {
        let is_in_cluster = self.place != Place::Workstation;
        self.store.list(Kind::SERVICE).find_map(|service| {
            let has_address = (is_in_cluster && service.cluster_ip() == address)
                || service.external_ip() == address;
            let service_port = service.service_ports().iter().find(|entry| {
                (has_address && entry["port"] == port) || (is_node && entry["nodePort"] == port)
            })?;
            Some((service, service_port))
        })
    }

    /// Returns the address and the port of a random pod of a Service. Without a pod that is ready,
    /// kube-proxy rejects the connection.
    fn pick_endpoint(
        &mut self,
        service: &'a Object,
        service_port: &Value,
    ) -> Result<(&'a str, u64), RouteError> {
        // A refused connection uses up a seed too. Saved work depends on that count.
        let seed = self.runtime.seeds.take(service.uid());
        let pods: Vec<&Object> = ready_pods(self.store, service).collect();
        if pods.is_empty() {
            return Err(RouteError::Refused);
        }

        let pod = pods[(seed % pods.len() as u64) as usize];
        let address = pod.pod_ip().unwrap_or_default();
        Ok((address, target_port(service_port, pod)))
    }

    /// Returns the pod with an address. Of several with `hostNetwork`, that is the last one.
    fn find_pod(&self, address: &str) -> Option<PodId> {
        let mut sandboxes = self.runtime.sandboxes.iter();
        let (id, _) =
            sandboxes.rfind(|(id, sandbox)| pod_address(self.world, **id, sandbox) == address)?;
        Some(*id)
    }

    /// Returns the first container of a pod that listens at a port. If none is known to, aborts if
    /// one of them might, because what it runs is not simulated.
    fn pod_listener(&mut self, pod: PodId, port: u64) -> Result<Listener, Abort> {
        let Some(sandbox) = self.runtime.sandboxes.get(&pod).cloned() else {
            return Ok(Listener::None(RouteError::Refused));
        };

        let mut doubt = None;
        for (index, container) in sandbox.containers.iter().enumerate() {
            let place = Place::Container(pod, index);
            match self.container_listener(place, container, port) {
                Ok(Some(listener)) => {
                    self.is_volatile |= place != self.place;
                    return Ok(listener);
                }
                Ok(None) if doubt.is_none() => doubt = self.runtime.idle_reason(container).cloned(),
                Ok(None) => {}
                Err(abort) => doubt = Some(abort),
            }
        }

        // Another container may start to listen later.
        self.is_volatile |= sandbox.containers.len() > 1;
        doubt.map_or(Ok(Listener::None(RouteError::Refused)), Err)
    }

    /// Returns the server of a container if it listens at a port. Aborts for an nginx whose
    /// configuration has been changed, since its ports are unknown.
    fn container_listener(
        &mut self,
        place: Place,
        container: &Container,
        port: u64,
    ) -> Result<Option<Listener>, Abort> {
        let database_port = container.server.as_ref().and_then(|server| server.port());
        if database_port.map(u64::from) == Some(port) {
            return Ok(Some(Listener::Database(place)));
        }
        if !container.runs_nginx {
            return Ok(None);
        }

        let environment = &container.environment;
        let is_default = self
            .runtime
            .with_files(self.world, place, environment, |files| {
                has_default_configuration(files)
            });
        if !is_default {
            return Err(Abort::Unsupported("nginx.conf".into()));
        }
        Ok((port == NGINX_PORT).then_some(Listener::Nginx(place)))
    }
}
