//! Which failure domains have failed, and what that means for the machines and for etcd. The
//! `quorum` simulator decides who leads, and which members serve requests.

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

/// What a failure domain can lose. For a link, both are the same.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Supply {
    /// Without it, its machines stop.
    Power,
    /// Without it, its machines reach only each other.
    Network,
}

/// What a client finds behind the address of the API server.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Api {
    Serving,
    /// It reaches only API servers whose members of etcd have no leader.
    WithoutQuorum,
    Unreachable,
}

/// A [`Placement`], and its failures.
#[derive(Clone)]
pub struct FailureDomains {
    placement: Rc<Placement>,
    /// The result of [`Placement::names`].
    names: Rc<[String]>,
    /// Each name has two entries, one for each [`Supply`].
    failed: Domains,
    /// The domains that cannot be powered on again.
    pub(crate) broken: BTreeSet<String>,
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

    /// Returns `None` if there is no control plane node.
    fn start_etcd(&self) -> Option<quorum::World> {
        let all = |names: &[&str], supply| {
            Dependencies::all(names.iter().filter_map(|it| self.id(it, supply)))
        };
        let domains = self.placement.names().into_iter().flat_map(|name| {
            [
                (name.into(), DomainKind::Power),
                (format!("{name} network").into(), DomainKind::Link),
            ]
        });
        let (mut members, mut links) = (Vec::new(), Vec::new());
        for (member, _, machine) in self.members() {
            let own = machine.dependencies();
            members.push(Member::voter(&machine.name, all(&own, Supply::Power)));
            for (peer, _, other) in self.members().take(member.index()) {
                let route = self.placement.route(&own, &other.dependencies());
                links.push(Link {
                    ends: LinkEnds::Members(member, peer),
                    dependencies: all(&route, Supply::Network),
                    round_trip: Millis::ZERO,
                });
            }
        }
        let domains = domains.map(|(name, kind)| Domain { name, kind }).collect();
        let placement = quorum::Placement::new(domains, members, links).ok()?;
        quorum::World::new(placement, Settings::default(), None).ok()
    }

    fn id(&self, name: &str, supply: Supply) -> Option<DomainId> {
        let index = self.names.iter().position(|it| it == name)?;
        let is_network = supply == Supply::Network || self.placement.links.contains_key(name);
        Some(DomainId::numbered(2 * index as u8 + u8::from(is_network)))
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

    /// Returns whether a domain has its own supply, whatever has happened to those around it.
    #[must_use]
    pub fn has(&self, name: &str, supply: Supply) -> bool {
        self.failed.is_empty()
            || self
                .id(name, supply)
                .is_none_or(|it| !self.failed.contains(it))
    }

    /// Returns why a domain lacks a supply: its own name, or that of a domain around it.
    #[must_use]
    pub fn failure(&self, name: &str, supply: Supply) -> Option<&str> {
        self.failures(supply).next()?;
        let inside = Vec::from_iter(
            self.placement
                .nodes
                .iter()
                .filter(|it| it.dependencies().contains(&name)),
        );
        let is_around = |other: &str| {
            !inside.is_empty()
                && inside.iter().all(|it| {
                    it.name != other && it.zone != name && it.dependencies().contains(&other)
                })
        };
        self.failures(supply)
            .find(|it| *it == name || is_around(it))
    }

    fn failures(&self, supply: Supply) -> impl Iterator<Item = &str> {
        self.names
            .iter()
            .map(String::as_str)
            .filter(move |it| !self.has(it, supply))
    }

    /// Returns the value of [`crate::Question::repairs`].
    pub(crate) fn repairs(&self) -> BTreeMap<String, Vec<String>> {
        let nodes = self.placement.nodes.iter();
        nodes
            .map(|it| (it.name.clone(), self.repairs_of(&it.dependencies())))
            .collect()
    }

    fn repairs_of(&self, domains: &[&str]) -> Vec<String> {
        let is_repairable_link =
            |name: &str| self.placement.links.contains_key(name) && !self.broken.contains(name);
        let off = self
            .failures(Supply::Power)
            .filter(|it| !self.placement.links.contains_key(*it));
        off.map(|it| ("power-on", it))
            .chain(self.failures(Supply::Network).map(|it| ("connect", it)))
            .filter(|(_, name)| domains.contains(name) || is_repairable_link(name))
            .filter(|(_, name)| self.placement.nodes.iter().all(|it| it.name != *name))
            .map(|(verb, name)| format!("sim {verb} {name}"))
            .collect()
    }

    /// Fails or repairs a domain, at the time at which the store has this revision.
    pub(crate) fn set(&mut self, name: &str, supply: Supply, is_up: bool, revision: u64) {
        let Some(domain) = self.id(name, supply).map(Domains::singleton) else {
            return;
        };
        self.revisions = Vec::from_iter(self.members().map(|it| self.revision(it.0, revision)));
        let command;
        (self.failed, command) = if is_up {
            (
                self.failed.difference(domain),
                quorum::Command::Repair(domain),
            )
        } else {
            (self.failed.union(domain), quorum::Command::Fail(domain))
        };
        if let Some(etcd) = &mut self.etcd {
            Rc::make_mut(etcd)
                .apply(&command)
                .expect("etcd has the same domains");
        }
    }

    /// Returns the last revision that a member has, if the store has `latest`.
    pub(super) fn revision(&self, member: MemberId, latest: u64) -> u64 {
        let last = self.revisions.get(member.index()).copied();
        last.filter(|_| !self.is_serving(member)).unwrap_or(latest)
    }

    /// Returns the control plane nodes.
    pub(crate) fn members(&self) -> impl Iterator<Item = (MemberId, NodeId, &Machine)> {
        let nodes = (0..).zip(&self.placement.nodes);
        let members = (0..).zip(nodes.filter(|it| it.1.control_plane));
        members.map(|(member, (node, machine))| {
            (
                MemberId::numbered(member),
                NodeId::from_index(node),
                machine,
            )
        })
    }

    /// Returns whether a member of etcd, and so the API server next to it, takes writes.
    pub(crate) fn is_serving(&self, member: MemberId) -> bool {
        self.etcd().is_some_and(|it| it.endpoint(member).writes)
    }

    /// Returns whether any API server takes writes.
    pub(crate) fn has_quorum(&self) -> bool {
        self.etcd().is_none_or(|it| it.leader().is_some())
    }

    /// Returns the domains around a node, or for `None` around the workstation.
    fn around(&self, node: Option<NodeId>) -> Vec<&str> {
        match node {
            Some(node) => self.placement.nodes[node.index()].dependencies(),
            None => Vec::from_iter(self.workstation_zone()),
        }
    }

    /// Returns the zone on whose network the workstation is, if the control plane is in the zones.
    /// It has its own power.
    #[must_use]
    pub fn workstation_zone(&self) -> Option<&str> {
        self.etcd().map(|_| &*self.placement.nodes[0].zone)
    }

    /// Returns a domain without which a node is off.
    pub(crate) fn power_failure(&self, node: NodeId) -> Option<&str> {
        self.failure(&self.placement.nodes[node.index()].name, Supply::Power)
    }

    fn has_route(&self, from: Option<NodeId>, to: &[&str]) -> bool {
        let route = self.placement.route(&self.around(from), to);
        route.iter().all(|it| self.has(it, Supply::Network))
    }

    /// Returns whether a node, or for `None` the workstation, reaches a node that is on.
    pub(crate) fn reaches(&self, from: Option<NodeId>, to: NodeId) -> bool {
        self.power_failure(to).is_none() && self.has_route(from, &self.around(Some(to)))
    }

    /// Returns whether nothing around a node, or for `None` the workstation, is disconnected.
    pub(crate) fn is_online(&self, node: Option<NodeId>) -> bool {
        self.has_route(node, &[])
    }

    /// Returns what a node, or for `None` the workstation, gets from a load balancer of its own that
    /// prefers the API servers that are ready.
    pub(crate) fn api(&self, from: Option<NodeId>) -> Api {
        let reached = self.members().filter(|it| self.reaches(from, it.1));
        match reached.map(|it| self.is_serving(it.0)).max() {
            Some(true) => Api::Serving,
            Some(false) => Api::WithoutQuorum,
            None if self.etcd.is_none() && self.is_online(from) => Api::Serving,
            None => Api::Unreachable,
        }
    }
}
