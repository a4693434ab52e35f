//! Addresses, and connections to servers.

use super::http::has_default_configuration;
use super::kubelet::Sandbox;
use super::{Host, Place};
use crate::json::JsonExt;
use crate::objects::selector::selects;
use crate::objects::{PodExt, PodSpecExt, ResourceExt, ServiceExt};
use crate::store::{Kind, Object, Store};
use serde_json::{Value, json};
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{PodId, World};
use tsunagu_shell::Abort;

pub(super) const LOOPBACK: &str = "127.0.0.1";

/// What answers at a port.
pub(super) enum Listener {
    Nginx(Place),
    Database(Place),
    Refused,
    Unreachable,
}

pub(crate) fn node_address(index: usize) -> String {
    format!("192.0.2.{}", index + 11)
}

pub(super) fn pod_address(world: &World, id: PodId, sandbox: &Sandbox) -> String {
    match world.pod(id).and_then(|it| it.node_id()) {
        Some(node) if sandbox.pod.spec().uses_host_network() => node_address(node.index()),
        _ => sandbox.address.clone(),
    }
}

/// Returns the port of a pod to which a port of a Service leads.
pub(crate) fn target_port(port: &Value, pod: &Object) -> u64 {
    let mut ports = pod
        .spec()
        .all_containers()
        .flat_map(|it| it.items("/ports"));
    let named = ports.find(|it| it["name"] == port["targetPort"]);
    named.map_or(port.count("/targetPort"), |it| it.count("/containerPort"))
}

/// Returns the pods that a Service selects, each with whether it gets requests.
pub(crate) fn selected_pods<'s>(
    store: &'s Store,
    service: &'s Object,
) -> impl Iterator<Item = (&'s Object, bool)> {
    let selector = json!({"matchLabels": service.pod_selector()});
    let pods = store.list(Kind::POD).filter(move |pod| {
        service.has_pod_selector()
            && pod.key.namespace == service.key.namespace
            && selects(&selector, pod)
    });
    pods.map(|pod| {
        (
            pod,
            pod.is("Ready") || service.at("/spec/publishNotReadyAddresses") == true,
        )
    })
}

impl Host<'_> {
    pub(super) fn endpoints<'s>(&'s self, service: &'s Object) -> impl Iterator<Item = &'s Object> {
        selected_pods(self.store, service).filter_map(|(pod, is_ready)| is_ready.then_some(pod))
    }

    /// Returns the address from which its connections come.
    pub(super) fn address(&self) -> String {
        match self.place {
            Place::Container(id, _) if let Some(sandbox) = self.runtime.sandboxes.get(&id) => {
                pod_address(self.world, id, sandbox)
            }
            // Those from outside arrive through a node.
            place => node_address(place.node(self.world).map_or(0, |it| it.index())),
        }
    }

    /// Returns the pod and the port that a connection reaches. A Service picks any endpoint.
    fn route(&mut self, address: &str, port: u64) -> std::result::Result<(PodId, u64), Listener> {
        let is_inside = self.place != Place::Workstation;
        let is_node = address == LOOPBACK
            || self
                .world
                .nodes()
                .any(|(id, _)| node_address(id.index()) == address);
        match self.place {
            Place::Container(pod, _)
                if address == LOOPBACK || (address == self.address() && !is_node) =>
            {
                return Ok((pod, port));
            }
            Place::Workstation if address == LOOPBACK => {
                let forwarded = self.runtime.forwarded_ports.get(&port).copied();
                if forwarded.is_none() {
                    self.runtime.notes.say(localized!(
                        "この localhost はノードではない。Service には、ノード名と NodePort か、kubectl port-forward で接続する。",
                        "This localhost is not a node. Reach a Service by a node's name and its NodePort, or with kubectl port-forward."
                    ));
                }
                return forwarded.ok_or(Listener::Refused);
            }
            _ => self.is_volatile = true,
        }
        let nobody = if is_node {
            Listener::Refused
        } else {
            Listener::Unreachable
        };
        let service = self.store.list(Kind::SERVICE).find_map(|service| {
            let is_own =
                (is_inside && service.cluster_ip() == address) || service.external_ip() == address;
            let mut entries = service.service_ports().iter();
            Some((
                service,
                entries.find(|it| {
                    (is_own && it["port"] == port) || (is_node && it["nodePort"] == port)
                })?,
            ))
        });
        let (address, port) = match service {
            Some((service, entry)) => {
                let choice = self.runtime.seeds.take(service.uid());
                let endpoints = Vec::from_iter(self.endpoints(service));
                let pod = endpoints[choice
                    .checked_rem(endpoints.len() as u64)
                    .ok_or(Listener::Refused)? as usize];
                (pod.pod_ip().unwrap_or_default(), target_port(entry, pod))
            }
            None if is_inside => (address, port),
            None => return Err(nobody),
        };
        let mut sandboxes = self.runtime.sandboxes.iter();
        let (pod, _) = sandboxes
            .rfind(|(id, it)| pod_address(self.world, **id, it) == address)
            .ok_or(nobody)?;
        let node = self.world.pod(*pod).and_then(|it| it.node_id());
        match node.is_some_and(|it| {
            self.runtime
                .domains
                .reaches(self.place.node(self.world), it)
        }) {
            true => Ok((*pod, port)),
            false => Err(Listener::Unreachable),
        }
    }

    /// Returns what answers a connection, unless that may be a program that is not simulated.
    pub(super) fn listener(
        &mut self,
        address: &str,
        port: u64,
    ) -> std::result::Result<Listener, Abort> {
        let (pod, port) = match self.route(address, port) {
            Ok(destination) => destination,
            Err(failure) => return Ok(failure),
        };
        let sandbox = self.runtime.sandboxes.get(&pod).cloned();
        let containers = sandbox.as_ref().map_or(&[][..], |it| &it.containers);
        let mut doubt = None;
        for (index, container) in containers.iter().enumerate() {
            let place = Place::Container(pod, index);
            let listener = if container
                .server
                .as_ref()
                .and_then(|it| it.port())
                .map(u64::from)
                == Some(port)
            {
                Some(Listener::Database(place))
            } else if !container.runs_nginx {
                None
            } else if self
                .runtime
                .with_files(self.world, place, &container.environment, |it| {
                    has_default_configuration(it)
                })
            {
                (port == 80).then_some(Listener::Nginx(place))
            } else {
                doubt = Some(Abort::Unsupported("nginx.conf".into()));
                None
            };
            if let Some(listener) = listener {
                self.is_volatile |= place != self.place;
                return Ok(listener);
            }
            doubt = doubt.or(self.runtime.idle_reason(container).cloned());
        }
        self.is_volatile |= containers.len() > 1;
        doubt.map_or(Ok(Listener::Refused), Err)
    }
}
