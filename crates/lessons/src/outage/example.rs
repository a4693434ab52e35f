//! Two small example clusters with similar machines and different placements of the etcd members.

use super::layout::{AppSpec, Layout, Machine, MachineRole, VolumeKind};
use super::simulation::Outage;
use super::world::{Command, World};
use alloc::vec::Vec;
use strum::{VariantArray, VariantNames};
use tsunagu_model::Model;
use tsunagu_model::names::Name;
use tsunagu_model::quorum::{
    Dependencies, Domain, DomainId, DomainKind, Domains, Link, LinkEnds, Numbered,
};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// An example cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantNames, VariantArray)]
pub enum Example {
    /// Two sites. Site A has two etcd members on one hypervisor and the only load balancer. Site B
    /// has one member.
    #[strum(serialize = "two-sites")]
    TwoSites,
    /// Three sites with one etcd member each. Sites A and B have a load balancer.
    #[strum(serialize = "three-sites")]
    ThreeSites,
}

/// The failure domains that a machine depends on. The machine is up only if at least one domain in
/// each inner slice is up.
type Location = &'static [&'static [&'static str]];

const HYPERVISOR_A: Location = &[&["site-a"], &["rack-a1"], &["power-a"], &["hv-a"]];
const RACK_A1: Location = &[&["site-a"], &["rack-a1"], &["power-a"]];
/// This rack has redundant power.
const RACK_A2: Location = &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]];
const SITE_B: Location = &[&["site-b"]];
const SITE_C: Location = &[&["site-c"]];

type MachineTable = &'static [(&'static str, MachineRole, Location)];

const TWO_SITE_MACHINES: MachineTable = &[
    ("cp-1", MachineRole::ControlPlane, HYPERVISOR_A),
    ("cp-2", MachineRole::ControlPlane, HYPERVISOR_A),
    ("cp-3", MachineRole::ControlPlane, SITE_B),
    ("node-a1", MachineRole::Node, RACK_A1),
    ("node-a2", MachineRole::Node, RACK_A2),
    ("node-b1", MachineRole::Node, SITE_B),
    ("lb-a", MachineRole::LoadBalancer, RACK_A2),
    ("store-a", MachineRole::Storage, RACK_A2),
    ("store-b", MachineRole::Storage, SITE_B),
];

const THREE_SITE_MACHINES: MachineTable = &[
    ("cp-1", MachineRole::ControlPlane, HYPERVISOR_A),
    ("cp-2", MachineRole::ControlPlane, SITE_B),
    ("cp-3", MachineRole::ControlPlane, SITE_C),
    ("node-a1", MachineRole::Node, RACK_A1),
    ("node-a2", MachineRole::Node, RACK_A2),
    ("node-b1", MachineRole::Node, SITE_B),
    ("lb-a", MachineRole::LoadBalancer, RACK_A2),
    ("lb-b", MachineRole::LoadBalancer, SITE_B),
    ("store-a", MachineRole::Storage, RACK_A2),
    ("store-b", MachineRole::Storage, SITE_B),
];

type DomainTable = &'static [(&'static str, DomainKind)];

const TWO_SITE_DOMAINS: DomainTable = &[
    ("site-a", DomainKind::Site),
    ("site-b", DomainKind::Site),
    ("rack-a1", DomainKind::Rack),
    ("rack-a2", DomainKind::Rack),
    ("power-a", DomainKind::Power),
    ("power-b", DomainKind::Power),
    ("hv-a", DomainKind::Host),
    ("vpn", DomainKind::Link),
];

const THREE_SITE_DOMAINS: DomainTable = &[
    ("site-a", DomainKind::Site),
    ("site-b", DomainKind::Site),
    ("site-c", DomainKind::Site),
    ("rack-a1", DomainKind::Rack),
    ("rack-a2", DomainKind::Rack),
    ("power-a", DomainKind::Power),
    ("power-b", DomainKind::Power),
    ("hv-a", DomainKind::Host),
    ("vpn", DomainKind::Link),
    ("vpn-ac", DomainKind::Link),
    ("vpn-bc", DomainKind::Link),
];

/// Each row holds two sites and the domain of the link between them.
type LinkTable = &'static [(&'static str, &'static str, &'static str)];

const TWO_SITE_LINKS: LinkTable = &[("site-a", "site-b", "vpn")];
const THREE_SITE_LINKS: LinkTable = &[
    ("site-a", "site-b", "vpn"),
    ("site-a", "site-c", "vpn-ac"),
    ("site-b", "site-c", "vpn-bc"),
];

/// The round-trip time of every link between sites.
const LINK_ROUND_TRIP: Millis = Millis(20);

/// The infrastructure of an example cluster: its machines, failure domains and network links.
pub(super) struct Tables {
    pub(super) machines: MachineTable,
    pub(super) domains: DomainTable,
    pub(super) links: LinkTable,
}

impl Tables {
    /// Returns the layout in which these workloads run on the infrastructure.
    pub(super) fn layout(self, workloads: Vec<AppSpec>) -> Layout {
        let Tables {
            machines,
            domains,
            links,
        } = self;
        let id = |name: &str| {
            let index = domains.iter().position(|&(other, _)| other == name);
            DomainId::numbered(index.unwrap_or_default() as u8)
        };
        let domain = |&(name, kind): &(&str, DomainKind)| Domain {
            name: name.into(),
            kind,
        };
        let group = |group: &&[&str]| group.iter().map(|name| id(name)).collect::<Domains>();
        let machine = |&(name, role, dependencies): &(&str, MachineRole, Location)| Machine {
            name: Name::new_unchecked(name),
            role,
            dependencies: Dependencies(dependencies.iter().map(group).collect()),
        };
        let link = |&(a, b, via): &(&str, &str, &str)| Link {
            ends: LinkEnds::Domains(id(a), id(b)),
            dependencies: Dependencies::all([id(via)]),
            round_trip: LINK_ROUND_TRIP,
        };
        Layout::new(
            domains.iter().map(domain).collect(),
            machines.iter().map(machine).collect(),
            links.iter().map(link).collect(),
            workloads,
        )
        .expect("the example layouts are valid")
    }
}

impl Example {
    /// All examples.
    pub const ALL: [Example; 2] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }

    /// Returns the names of the failure domains in order. The machines come last.
    pub fn domains(self) -> impl Iterator<Item = &'static str> {
        let Tables {
            machines, domains, ..
        } = self.tables();
        let machine_names = machines.iter().map(|&(name, ..)| name);
        domains.iter().map(|&(name, _)| name).chain(machine_names)
    }

    const fn tables(self) -> Tables {
        match self {
            Example::TwoSites => Tables {
                machines: TWO_SITE_MACHINES,
                domains: TWO_SITE_DOMAINS,
                links: TWO_SITE_LINKS,
            },
            Example::ThreeSites => Tables {
                machines: THREE_SITE_MACHINES,
                domains: THREE_SITE_DOMAINS,
                links: THREE_SITE_LINKS,
            },
        }
    }

    /// Returns the layout. `web` is a Deployment with three replicas and no volume, and `db` is a
    /// StatefulSet with two replicas. `shop` and `wiki` are single-replica Deployments with a
    /// volume, in sites B and A respectively.
    #[must_use]
    pub fn layout(self) -> Layout {
        let app = |name, replicas| AppSpec {
            name: Name::new_unchecked(name),
            stateful: false,
            replicas,
            volume: Some(VolumeKind::Disk),
        };
        let workloads = [
            AppSpec {
                volume: None,
                ..app("web", 3)
            },
            AppSpec {
                stateful: true,
                ..app("db", 2)
            },
            app("shop", 1),
            app("wiki", 1),
        ];
        self.tables().layout(workloads.into())
    }

    /// Returns the state before any outage.
    #[must_use]
    pub fn world(self) -> World {
        World::new(self.layout())
    }

    /// Returns the state after one of the [`domains`](Example::domains) has been down for 15
    /// minutes, which is long enough for pods to be evicted. For any other name, nothing has failed.
    #[must_use]
    pub fn after_losing(self, domain: &str) -> World {
        let mut world = self.world();
        if let Ok(id) = world.domain_named(domain) {
            let outage = Outage {
                failed: Domains::singleton(id),
                duration: Some(Millis::minutes(15)),
            };
            // The domain belongs to this cluster, so the command is never rejected.
            let _ = world.apply(&Command::SimulateOutage(outage));
        }
        world
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_domain_names_resolve() {
        for example in Example::ALL {
            let Tables {
                machines,
                domains,
                links,
            } = example.tables();
            let is_known = |name: &str| domains.iter().any(|&(other, _)| other == name);
            for (_, _, location) in machines {
                assert!(location.concat().into_iter().all(is_known));
            }
            for &(a, b, via) in links {
                assert!(is_known(a) && is_known(b) && is_known(via));
            }

            let layout = example.layout();
            let names = layout.domains().iter().map(|domain| &*domain.name);
            assert!(example.domains().eq(names));
            let node_a1 = 3;
            assert_eq!(layout.site(node_a1), Some("site-a"));
        }
    }
}
