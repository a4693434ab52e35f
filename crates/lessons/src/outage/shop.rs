//! The cluster of the lesson's figures: an online shop, and the parts that can be switched off. An
//! *order* is a customer's request, which the shop's pod writes to its volume.
//!
//! The load balancer and two members of etcd are in site A. The third member, the shop's two nodes
//! and its volume are in site B, so every order crosses the VPN. The volume is a file share, which
//! lets a new pod start without the old node's confirmation. Site A has a node too, which the
//! figures do not draw because it cannot use the volume.

use super::example::Tables;
use super::layout::{AppSpec, MachineRole, VolumeKind};
use super::simulation::Simulation;
use super::{Availability, Rule};
use alloc::vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::cluster::{Pod, PodPhase, World};
use tsunagu_model::names::Name;
use tsunagu_model::quorum::{DomainKind, Domains};
use tsunagu_model::time::TimingCase;
use tsunagu_model::variants;

const TABLES: Tables = Tables {
    machines: &[
        ("m1", MachineRole::ControlPlane, &[&["site-a"]]),
        ("m2", MachineRole::ControlPlane, &[&["site-a"]]),
        ("m3", MachineRole::ControlPlane, &[&["site-b"]]),
        // The scheduler gives the first pod to the first node.
        ("node-b1", MachineRole::Node, &[&["site-b"]]),
        ("node-b2", MachineRole::Node, &[&["site-b"]]),
        ("node-a1", MachineRole::Node, &[&["site-a"]]),
        ("load-balancer", MachineRole::LoadBalancer, &[&["site-a"]]),
        ("storage", MachineRole::Storage, &[&["site-b"]]),
    ],
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("vpn", DomainKind::Link),
    ],
    links: &[("site-a", "site-b", "vpn")],
};

/// A part of the cluster that can be switched off.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Part {
    /// The only load balancer, which both orders and `kubectl` pass through.
    LoadBalancer,
    /// The link between the sites.
    Vpn,
    /// The node on which the shop's pod runs initially.
    NodeB1,
    /// The spare node.
    NodeB2,
    /// The file server that holds the shop's volume.
    Storage,
    /// A member of etcd in site A.
    M1,
    /// The second member of etcd in site A.
    M2,
    /// The member of etcd in site B.
    M3,
}

impl Part {
    /// All parts.
    pub const ALL: [Part; 8] = variants();
    /// The nodes that can run the shop's pod.
    pub const NODES: [Part; 2] = [Part::NodeB1, Part::NodeB2];
    /// The members of etcd.
    pub const MEMBERS: [Part; 3] = [Part::M1, Part::M2, Part::M3];

    /// Returns the stable slug, which is also the name of the part's failure domain.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The state of a pod of the shop. The variants are ordered by how close the pod is to serving
/// orders, so [`PodState::Ready`] is the greatest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum PodState {
    /// Its process has stopped, and the pod is marked for deletion.
    Evicted,
    /// Its process has stopped, or its node has no power.
    Stopped,
    /// It has a node, and its process has yet to start.
    Starting,
    /// Its process runs, but the API does not list it as ready, so no order is sent to it.
    NotReady,
    /// Its process runs, and the API lists it as ready.
    Ready,
}

/// A pod of the shop on one of the [`Part::NODES`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ShopPod {
    /// The name, such as `shop-1`.
    pub name: Name,
    /// What the pod is doing.
    pub state: PodState,
    /// Whether the API lists the pod's node as Ready. This status lags behind a node failure.
    pub is_node_ready: bool,
}

/// The state of the shop's cluster at one instant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Status {
    /// Whether each of [`Part::ALL`] is switched on.
    is_on: [bool; Part::ALL.len()],
    /// Whether each of [`Part::MEMBERS`] belongs to a majority that has a leader.
    in_quorum: [bool; 3],
    /// The pod on each of [`Part::NODES`]. If a node has several, this is the one with the greatest
    /// [`PodState`].
    pub pods: [Option<ShopPod>; 2],
    /// Whether the API lists a pod of the shop as ready.
    pub is_pod_ready: bool,
    /// Whether orders succeed.
    pub availability: Availability,
}

impl Status {
    /// Returns whether a part is switched on.
    #[must_use]
    pub const fn is_on(&self, part: Part) -> bool {
        self.is_on[part as usize]
    }

    /// Returns the number of etcd members that are switched on, of three.
    #[must_use]
    pub fn members_up(&self) -> usize {
        self.count_on(&Part::MEMBERS)
    }

    /// Returns the number of [`Part::NODES`] that are switched on, of two.
    #[must_use]
    pub fn nodes_up(&self) -> usize {
        self.count_on(&Part::NODES)
    }

    fn count_on(&self, parts: &[Part]) -> usize {
        parts.iter().filter(|&&part| self.is_on(part)).count()
    }

    /// Returns whether a part is a member of etcd that belongs to a majority with a leader.
    #[must_use]
    pub fn is_in_quorum(&self, part: Part) -> bool {
        let mut members = Part::MEMBERS.into_iter().zip(self.in_quorum);
        members.any(|member| member == (part, true))
    }

    /// Returns whether etcd has quorum.
    #[must_use]
    pub fn has_quorum(&self) -> bool {
        self.in_quorum.contains(&true)
    }

    /// Returns whether `kubectl` works, which needs both the load balancer and quorum.
    #[must_use]
    pub fn has_api(&self) -> bool {
        self.is_on(Part::LoadBalancer) && self.has_quorum()
    }

    /// Returns whether orders succeed.
    #[must_use]
    pub fn is_served(&self) -> bool {
        self.availability == Availability::All
    }

    /// Returns the pod with the greatest [`PodState`], which is the closest to serving orders, and
    /// its node.
    #[must_use]
    pub fn pod(&self) -> Option<(Part, &ShopPod)> {
        let nodes = Part::NODES.into_iter().zip(&self.pods);
        let pods = nodes.filter_map(|(node, pod)| Some((node, pod.as_ref()?)));
        pods.max_by_key(|(_, pod)| pod.state)
    }

    /// Returns whether the process of some pod runs.
    #[must_use]
    pub fn has_running_pod(&self) -> bool {
        self.pod()
            .is_some_and(|(_, pod)| pod.state >= PodState::NotReady)
    }

    /// Returns the parts that an order passes through, from the load balancer to the file server.
    #[must_use]
    pub fn order_path(&self) -> [Part; 4] {
        let node = self.pod().map_or(Part::NodeB1, |(node, _)| node);
        [Part::LoadBalancer, Part::Vpn, node, Part::Storage]
    }

    /// Returns the first part of the [`order_path`](Status::order_path) that an order cannot get
    /// past, or `None` if orders succeed.
    #[must_use]
    pub fn obstacle(&self) -> Option<Part> {
        let [load_balancer, vpn, node, storage] = self.order_path();
        Some(match self.availability.rule()? {
            Rule::LoadBalancerDown => load_balancer,
            _ if !self.is_on(vpn) => vpn,
            Rule::StorageDown => storage,
            _ => node,
        })
    }

    /// Returns `ok`, `no-quorum`, or the slug of the rule that stops orders.
    #[must_use]
    pub fn outcome(&self) -> &'static str {
        match self.availability.rule() {
            Some(rule) => rule.as_str(),
            None if self.has_quorum() => "ok",
            None => "no-quorum",
        }
    }
}

/// Returns a simulation of the shop's cluster, with every part switched on.
pub(super) fn simulation() -> Simulation {
    let shop = AppSpec {
        name: Name::new_unchecked("shop"),
        stateful: false,
        replicas: 1,
        volume: Some(VolumeKind::FileShare),
    };
    Simulation::new(TABLES.layout(vec![shop]), TimingCase::Typical)
}

/// Switches a part off or, if it is off, on again. A node then has to boot. The other parts work
/// again at once.
pub(super) fn toggle(simulation: &mut Simulation, part: Part) {
    let (failed, domain) = (simulation.failed(), domain(simulation, part));
    simulation.set_failed(if domain.is_subset(failed) {
        failed.difference(domain)
    } else {
        failed.union(domain)
    });
}

/// Returns the current state of a [`simulation`].
pub(super) fn status(simulation: &Simulation) -> Status {
    let cluster = simulation.cluster();
    Status {
        is_on: Part::ALL.map(|part| !domain(simulation, part).is_subset(simulation.failed())),
        in_quorum: [0, 1, 2].map(|index| simulation.quorum().api_server_status(index).serving),
        pods: Part::NODES.map(|node| pod_on(cluster, node)),
        is_pod_ready: cluster.pods().any(|(_, pod)| pod.ready && !pod.removed),
        availability: simulation.availability(0, 0),
    }
}

fn domain(simulation: &Simulation, part: Part) -> Domains {
    let domain = simulation.layout().domain_named(part.as_str());
    Domains::singleton(domain.expect("every part has a failure domain"))
}

fn pod_on(cluster: &World, part: Part) -> Option<ShopPod> {
    let (id, node) = cluster
        .nodes()
        .find(|(_, node)| node.spec.name.as_str() == part.as_str())
        .expect("the layout has the node");
    let pods = cluster.pods().map(|(_, pod)| pod);
    pods.filter(|pod| pod.node_id() == Some(id) && (!pod.removed || pod.process_running))
        .map(|pod| ShopPod {
            name: pod.name.clone(),
            state: pod_state(pod, node.powered),
            is_node_ready: node.is_ready(),
        })
        .max_by_key(|pod| pod.state)
}

fn pod_state(pod: &Pod, has_power: bool) -> PodState {
    if pod.process_running && pod.ready {
        PodState::Ready
    } else if pod.process_running {
        PodState::NotReady
    } else if pod.deletion_requested_at.is_some() {
        PodState::Evicted
    } else if has_power && (pod.phase == PodPhase::Pending || pod.mounted_at.is_some()) {
        PodState::Starting
    } else {
        PodState::Stopped
    }
}
