//! Two small example clusters with similar machines and different placements of the etcd members.

use super::layout::{AppSpec, Layout, Machine, MachineRole};
use super::world::World;
use serde::{Deserialize, Serialize};
use strum::{VariantArray, VariantNames};
use tsunagu_model::place::Name;
use tsunagu_model::quorum::{
    Dependencies, Domain, DomainId, DomainKind, Domains, Link, LinkEnds, Numbered,
};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// An example cluster.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    VariantNames,
    VariantArray,
)]
pub enum Example {
    /// Two sites. Site A has two etcd members on one hypervisor and the only load balancer. Site B
    /// has one member.
    #[strum(serialize = "two-sites")]
    TwoSites,
    /// Three sites with one etcd member each. Sites A and B have a load balancer.
    #[strum(serialize = "three-sites")]
    ThreeSites,
}

type MachineTable = &'static [(
    &'static str,
    MachineRole,
    &'static [&'static [&'static str]],
)];

/// The racks and power feeds belong to site A. Machines in `rack-a2` have redundant power.
const TWO_SITE_MACHINES: MachineTable = &[
    (
        "cp-1",
        MachineRole::ControlPlane,
        &[&["site-a"], &["rack-a1"], &["power-a"], &["hv-a"]],
    ),
    (
        "cp-2",
        MachineRole::ControlPlane,
        &[&["site-a"], &["rack-a1"], &["power-a"], &["hv-a"]],
    ),
    ("cp-3", MachineRole::ControlPlane, &[&["site-b"]]),
    (
        "node-a1",
        MachineRole::Node,
        &[&["site-a"], &["rack-a1"], &["power-a"]],
    ),
    (
        "node-a2",
        MachineRole::Node,
        &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]],
    ),
    ("node-b1", MachineRole::Node, &[&["site-b"]]),
    (
        "lb-a",
        MachineRole::LoadBalancer,
        &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]],
    ),
    (
        "store-a",
        MachineRole::Storage,
        &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]],
    ),
    ("store-b", MachineRole::Storage, &[&["site-b"]]),
];

const THREE_SITE_MACHINES: MachineTable = &[
    (
        "cp-1",
        MachineRole::ControlPlane,
        &[&["site-a"], &["rack-a1"], &["power-a"], &["hv-a"]],
    ),
    ("cp-2", MachineRole::ControlPlane, &[&["site-b"]]),
    ("cp-3", MachineRole::ControlPlane, &[&["site-c"]]),
    (
        "node-a1",
        MachineRole::Node,
        &[&["site-a"], &["rack-a1"], &["power-a"]],
    ),
    (
        "node-a2",
        MachineRole::Node,
        &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]],
    ),
    ("node-b1", MachineRole::Node, &[&["site-b"]]),
    (
        "lb-a",
        MachineRole::LoadBalancer,
        &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]],
    ),
    ("lb-b", MachineRole::LoadBalancer, &[&["site-b"]]),
    (
        "store-a",
        MachineRole::Storage,
        &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]],
    ),
    ("store-b", MachineRole::Storage, &[&["site-b"]]),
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

type LinkTable = &'static [(&'static str, &'static str, &'static str)];

const TWO_SITE_LINKS: LinkTable = &[("site-a", "site-b", "vpn")];
const THREE_SITE_LINKS: LinkTable = &[
    ("site-a", "site-b", "vpn"),
    ("site-a", "site-c", "vpn-ac"),
    ("site-b", "site-c", "vpn-bc"),
];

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
        let (machines, domain_table, _) = self.tables();
        domain_table
            .iter()
            .map(|domain| domain.0)
            .chain(machines.iter().map(|row| row.0))
    }

    const fn tables(self) -> (MachineTable, DomainTable, LinkTable) {
        match self {
            Example::TwoSites => (TWO_SITE_MACHINES, TWO_SITE_DOMAINS, TWO_SITE_LINKS),
            Example::ThreeSites => (THREE_SITE_MACHINES, THREE_SITE_DOMAINS, THREE_SITE_LINKS),
        }
    }

    /// Returns the layout. `web` is a Deployment with three replicas and no volume, and `db` is a
    /// StatefulSet with two replicas. `shop` and `wiki` are single-replica Deployments with a
    /// volume, in sites B and A respectively. Three sessions are active.
    #[must_use]
    pub fn layout(self) -> Layout {
        let (machines, domain_table, links) = self.tables();
        let id = |name: &str| {
            let index = domain_table
                .iter()
                .position(|domain| domain.0 == name)
                .unwrap_or_default();
            DomainId::numbered(index as u8)
        };
        let group = |group: &&[&str]| group.iter().map(|name| id(name)).collect::<Domains>();
        let machine = |&(name, role, dependencies): &(&str, MachineRole, &[&[&str]])| Machine {
            name: Name::new_unchecked(name),
            role,
            dependencies: Dependencies(dependencies.iter().map(group).collect()),
        };
        let link = |&(a, b, via): &(&str, &str, &str)| Link {
            ends: LinkEnds::Domains(id(a), id(b)),
            dependencies: Dependencies::all([id(via)]),
            round_trip: Millis(20),
        };
        let workload = |(name, stateful, replicas, has_volume)| AppSpec {
            name: Name::new_unchecked(name),
            stateful,
            replicas,
            has_volume,
        };
        let workloads = [
            ("web", false, 3, false),
            ("db", true, 2, true),
            ("shop", false, 1, true),
            ("wiki", false, 1, true),
        ];
        let layout = Layout::new(
            domain_table
                .iter()
                .map(|&(name, kind)| Domain {
                    name: name.into(),
                    kind,
                })
                .collect(),
            machines.iter().map(machine).collect(),
            links.iter().map(link).collect(),
            workloads.map(workload).into(),
            3,
        );
        // The tables above have no duplicate or unknown names.
        layout.unwrap_or_else(|_| unreachable!())
    }

    /// Returns the state before any outage.
    #[must_use]
    pub fn world(self) -> World {
        World::new(self.layout())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;

    #[test]
    fn all_domain_names_resolve() {
        for (machines, domain_table, links) in [
            (TWO_SITE_MACHINES, TWO_SITE_DOMAINS, TWO_SITE_LINKS),
            (THREE_SITE_MACHINES, THREE_SITE_DOMAINS, THREE_SITE_LINKS),
        ] {
            let known = |name: &str| domain_table.iter().any(|domain| domain.0 == name);
            assert!(
                machines
                    .iter()
                    .flat_map(|row| row.2)
                    .flat_map(|group| *group)
                    .all(|name| known(name))
            );
            assert!(
                links
                    .iter()
                    .all(|&(a, b, via)| known(a) && known(b) && known(via))
            );
        }
        let all: Vec<Layout> = Example::ALL.map(Example::layout).into();
        for (example, layout) in Example::ALL.iter().zip(&all) {
            assert!(
                example
                    .domains()
                    .eq(layout.domains().iter().map(|domain| &*domain.name))
            );
        }
        assert!(all.iter().all(|layout| layout.site(3) == Some("site-a")));
    }
}
