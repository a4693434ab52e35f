//! Which failure domains have failed, and what that means for the machines and for etcd.
//!
//! A domain is anything in a [`Placement`] that has a name: a node, a zone, a link between zones,
//! or something that nodes share, such as a hypervisor. Each control plane node has an API server
//! and a member of etcd, as kubeadm sets them up. The `quorum` simulator decides who leads, and
//! which members serve requests.
//!
//! Not modeled:
//! - Latency. A route between two machines is either intact or cut.
//! - Adding and removing members of etcd.

use crate::placement::{Machine, Placement};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tsunagu_model::Model;
use tsunagu_model::cluster::World;
use tsunagu_model::names::NodeId;
use tsunagu_model::quorum::{
    self, Dependencies, Domain, DomainId, DomainKind, Domains, Link, LinkEnds, Member, MemberId,
    Numbered, Settings,
};
use tsunagu_model::time::Millis;

/// What a failure domain can lose. For a link, losing either has the same effect.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Supply {
    /// Without it, its machines stop.
    Power,
    /// Without it, its machines reach only each other.
    Network,
}

/// What a client finds behind the address of the API server.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum ApiState {
    /// It reaches an API server that takes writes.
    Serving,
    /// It reaches only API servers whose members of etcd have no leader.
    WithoutQuorum,
    /// It reaches no API server.
    Unreachable,
}

/// A [`Placement`], and its failures.
#[derive(Clone)]
pub struct FailureDomains {
    placement: Rc<Placement>,
    /// The result of [`Placement::names`].
    names: Rc<[String]>,
    /// The supplies that have been cut, by their [`FailureDomains::id`].
    failed: Domains,
    /// The domains that cannot be powered on again.
    pub(crate) broken: BTreeSet<String>,
    /// `None` if the control plane is managed elsewhere.
    etcd: Option<Rc<quorum::World>>,
    /// The revision that each member of etcd had at the last failure or repair.
    revisions: Vec<u64>,
}

impl FailureDomains {
    /// Starts with the failures that the nodes of `world` have. The placement must be valid.
    pub(super) fn new(placement: Placement, world: &World) -> FailureDomains {
        let mut domains = FailureDomains {
            names: placement.names().into_iter().map(String::from).collect(),
            placement: Rc::new(placement),
            failed: Domains::EMPTY,
            broken: BTreeSet::new(),
            etcd: None,
            revisions: Vec::new(),
        };
        domains.etcd = domains.start_etcd().map(Rc::new);

        for (_, node) in world.nodes() {
            let name = node.spec.name.as_str();
            domains.set(name, Supply::Power, node.powered, 0);
            domains.set(name, Supply::Network, node.connected, 0);
        }
        domains
    }

    /// Returns the machines and the links.
    #[must_use]
    pub fn placement(&self) -> &Placement {
        &self.placement
    }

    /// Returns the state of etcd, whose members have the names of their nodes, unless the control
    /// plane is managed elsewhere.
    #[must_use]
    pub fn etcd(&self) -> Option<&quorum::World> {
        self.etcd.as_deref()
    }

    /// Returns the zone whose network the workstation is on, or `None` if the control plane is
    /// managed elsewhere. The workstation does not depend on that zone's power.
    #[must_use]
    pub fn workstation_zone(&self) -> Option<&str> {
        self.etcd().map(|_| &*self.placement.nodes[0].zone)
    }

    /// Returns the simulator for the control plane nodes, or `None` if there are none.
    fn start_etcd(&self) -> Option<quorum::World> {
        let mut domains = Vec::new();
        for name in self.placement.names() {
            domains.push(Domain {
                name: name.into(),
                kind: DomainKind::Power,
            });
            domains.push(Domain {
                name: format!("{name} network").into(),
                kind: DomainKind::Link,
            });
        }

        let needs = |names: &[&str], supply| {
            Dependencies::all(names.iter().filter_map(|name| self.id(name, supply)))
        };
        let mut members = Vec::new();
        let mut links = Vec::new();
        for (member, _, machine) in self.members() {
            let own = machine.dependencies();
            members.push(Member::voter(&machine.name, needs(&own, Supply::Power)));
            for (peer, _, other) in self.members().take(member.index()) {
                let route = self.placement.route(&own, &other.dependencies());
                links.push(Link {
                    ends: LinkEnds::Members(member, peer),
                    dependencies: needs(&route, Supply::Network),
                    round_trip: Millis::ZERO,
                });
            }
        }

        let placement = quorum::Placement::new(domains, members, links).ok()?;
        quorum::World::new(placement, Settings::default(), None).ok()
    }

    /// Returns the simulator's domain for one supply of a name, or `None` if the name is unknown.
    /// Each name has two, first its power and then its network. A link uses only the second.
    fn id(&self, name: &str, supply: Supply) -> Option<DomainId> {
        let index = self.names.iter().position(|known| known == name)?;
        let is_network = supply == Supply::Network || self.is_link(name);
        Some(DomainId::numbered(2 * index as u8 + u8::from(is_network)))
    }

    fn is_link(&self, name: &str) -> bool {
        self.placement.links.contains_key(name)
    }
}

/// Failures and repairs.
impl FailureDomains {
    /// Cuts or restores one supply of a domain. `revision` is the store's current revision, at
    /// which any etcd member that is cut off stays. An unknown name changes nothing.
    pub(crate) fn set(&mut self, name: &str, supply: Supply, is_up: bool, revision: u64) {
        let Some(domain) = self.id(name, supply).map(Domains::singleton) else {
            return;
        };
        // A member that this cuts off stays at the revision that it has now.
        self.revisions = self
            .members()
            .map(|(member, ..)| self.revision(member, revision))
            .collect();

        let command = if is_up {
            self.failed = self.failed.difference(domain);
            quorum::Command::Repair(domain)
        } else {
            self.failed = self.failed.union(domain);
            quorum::Command::Fail(domain)
        };
        if let Some(etcd) = &mut self.etcd {
            Rc::make_mut(etcd)
                .apply(&command)
                .expect("etcd has the same domains");
        }
    }

    /// Returns whether a domain's own supply is intact, ignoring failures of the domains that
    /// contain it.
    #[must_use]
    pub fn has(&self, name: &str, supply: Supply) -> bool {
        self.failed.is_empty()
            || self
                .id(name, supply)
                .is_none_or(|id| !self.failed.contains(id))
    }

    /// Returns the failed domain that deprives `name` of a supply: either `name` itself, or a
    /// domain that contains it.
    #[must_use]
    pub fn failure(&self, name: &str, supply: Supply) -> Option<&str> {
        // Usually nothing has failed, and the search below can be saved.
        self.failures(supply).next()?;

        let machines = self.placement.nodes.iter();
        let inside: Vec<&Machine> = machines
            .filter(|machine| machine.dependencies().contains(&name))
            .collect();
        // Even if two domains have the same machines, a node is around nothing, and nothing is
        // around a zone.
        let is_around = |outer: &str| {
            !inside.is_empty()
                && inside.iter().all(|machine| {
                    machine.name != outer
                        && machine.zone != name
                        && machine.dependencies().contains(&outer)
                })
        };
        self.failures(supply)
            .find(|failed| *failed == name || is_around(failed))
    }

    /// Returns a domain whose power failure keeps a node off, if there is one.
    pub(crate) fn power_failure(&self, node: NodeId) -> Option<&str> {
        self.failure(&self.placement.nodes[node.index()].name, Supply::Power)
    }

    /// Returns, for the name of each node, the `sim` commands that repair the failed domains that
    /// contain the node, and all failed links that can be repaired. Commands that repair the node
    /// itself are not included.
    pub(crate) fn repairs(&self) -> BTreeMap<String, Vec<String>> {
        let machines = self.placement.nodes.iter();
        machines
            .map(|machine| (machine.name.clone(), self.repairs_for(machine)))
            .collect()
    }

    /// Returns the `sim` commands that repair the domains around a node, and all links that can be
    /// repaired. Those for the node itself are not among them.
    fn repairs_for(&self, machine: &Machine) -> Vec<String> {
        let dependencies = machine.dependencies();
        let is_around = |name: &str| name != machine.name && dependencies.contains(&name);

        let mut commands = Vec::new();
        for name in self.failures(Supply::Power) {
            if is_around(name) {
                commands.push(format!("sim power-on {name}"));
            }
        }
        for name in self.failures(Supply::Network) {
            if is_around(name) || (self.is_link(name) && !self.broken.contains(name)) {
                commands.push(format!("sim connect {name}"));
            }
        }
        commands
    }

    /// Returns the domains that have lost their own supply.
    fn failures(&self, supply: Supply) -> impl Iterator<Item = &str> {
        let names = self.names.iter().map(String::as_str);
        names.filter(move |name| !self.has(name, supply))
    }
}

/// The network. Where a node is optional, `None` stands for the workstation.
impl FailureDomains {
    /// Returns whether the node `to` has power, and the network to it is intact from the node
    /// `from`, or from the workstation if `from` is `None`.
    pub(crate) fn reaches(&self, from: Option<NodeId>, to: NodeId) -> bool {
        self.power_failure(to).is_none() && self.has_route(from, &self.around(Some(to)))
    }

    /// Returns whether nothing around a machine is disconnected.
    fn is_online(&self, node: Option<NodeId>) -> bool {
        self.has_route(node, &[])
    }

    /// Returns whether the network is intact from a machine to a point inside the domains `to`.
    fn has_route(&self, from: Option<NodeId>, to: &[&str]) -> bool {
        let route = self.placement.route(&self.around(from), to);
        route.iter().all(|name| self.has(name, Supply::Network))
    }

    /// Returns the domains that a machine is in, including a node itself.
    fn around(&self, node: Option<NodeId>) -> Vec<&str> {
        match node {
            Some(node) => self.placement.nodes[node.index()].dependencies(),
            None => self.workstation_zone().into_iter().collect(),
        }
    }
}

/// The control plane.
impl FailureDomains {
    /// Returns the state of the API as seen from a node, or from the workstation if `from` is
    /// `None`. Each client acts as if it had its own load balancer, which prefers the API servers
    /// that are ready.
    pub(crate) fn api(&self, from: Option<NodeId>) -> ApiState {
        let mut reached = self
            .members()
            .filter(|(_, node, _)| self.reaches(from, *node))
            .peekable();
        if reached.peek().is_none() {
            let reaches_managed = self.etcd.is_none() && self.is_online(from);
            return if reaches_managed {
                ApiState::Serving
            } else {
                ApiState::Unreachable
            };
        }

        if reached.any(|(member, ..)| self.is_serving(member)) {
            ApiState::Serving
        } else {
            ApiState::WithoutQuorum
        }
    }

    /// Returns whether any API server takes writes.
    #[must_use]
    pub fn has_quorum(&self) -> bool {
        self.etcd().is_none_or(|etcd| etcd.leader().is_some())
    }

    /// Returns each member of etcd with its control plane node, in the order of the nodes.
    pub(crate) fn members(&self) -> impl Iterator<Item = (MemberId, NodeId, &Machine)> {
        let nodes = (0..).zip(&self.placement.nodes);
        let control_plane = nodes.filter(|(_, machine)| machine.control_plane);
        (0..).zip(control_plane).map(|(number, (index, machine))| {
            (
                MemberId::numbered(number),
                NodeId::from_index(index),
                machine,
            )
        })
    }

    /// Returns whether a member of etcd, and so the API server next to it, takes writes.
    pub(crate) fn is_serving(&self, member: MemberId) -> bool {
        self.etcd().is_some_and(|etcd| etcd.endpoint(member).writes)
    }

    /// Returns the last revision that an etcd member has. `latest` is the store's current revision.
    pub(super) fn revision(&self, member: MemberId, latest: u64) -> u64 {
        match self.revisions.get(member.index()) {
            Some(last) if !self.is_serving(member) => *last,
            _ => latest,
        }
    }
}
