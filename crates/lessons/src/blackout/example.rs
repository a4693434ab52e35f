//! Two small example clusters with similar machines and different placements of the etcd members.

use super::layout::{Layout, Machine, Part, Work};
use super::world::World;
use serde::{Deserialize, Serialize};
use strum::{VariantArray, VariantNames};
use tsunagu_model::place::Name;
use tsunagu_model::quorum::{Domain, DomainId, Domains, Ends, Kind, Link, Needs, Numbered};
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

type Lines = &'static [(&'static str, Part, &'static [&'static [&'static str]])];

/// The racks and power feeds belong to site A. Machines in `rack-a2` have redundant power.
const TWO: Lines = &[
    ("cp-1", Part::Control, &[&["site-a"], &["rack-a1"], &["power-a"], &["hv-a"]]),
    ("cp-2", Part::Control, &[&["site-a"], &["rack-a1"], &["power-a"], &["hv-a"]]),
    ("cp-3", Part::Control, &[&["site-b"]]),
    ("node-a1", Part::Node, &[&["site-a"], &["rack-a1"], &["power-a"]]),
    ("node-a2", Part::Node, &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]]),
    ("node-b1", Part::Node, &[&["site-b"]]),
    ("lb-a", Part::Balancer, &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]]),
    ("store-a", Part::Store, &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]]),
    ("store-b", Part::Store, &[&["site-b"]]),
];

const THREE: Lines = &[
    ("cp-1", Part::Control, &[&["site-a"], &["rack-a1"], &["power-a"], &["hv-a"]]),
    ("cp-2", Part::Control, &[&["site-b"]]),
    ("cp-3", Part::Control, &[&["site-c"]]),
    ("node-a1", Part::Node, &[&["site-a"], &["rack-a1"], &["power-a"]]),
    ("node-a2", Part::Node, &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]]),
    ("node-b1", Part::Node, &[&["site-b"]]),
    ("lb-a", Part::Balancer, &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]]),
    ("lb-b", Part::Balancer, &[&["site-b"]]),
    ("store-a", Part::Store, &[&["site-a"], &["rack-a2"], &["power-a", "power-b"]]),
    ("store-b", Part::Store, &[&["site-b"]]),
];

type Named = &'static [(&'static str, Kind)];

const TWO_DOMAINS: Named = &[
    ("site-a", Kind::Site),
    ("site-b", Kind::Site),
    ("rack-a1", Kind::Rack),
    ("rack-a2", Kind::Rack),
    ("power-a", Kind::Power),
    ("power-b", Kind::Power),
    ("hv-a", Kind::Host),
    ("vpn", Kind::Link),
];

const THREE_DOMAINS: Named = &[
    ("site-a", Kind::Site),
    ("site-b", Kind::Site),
    ("site-c", Kind::Site),
    ("rack-a1", Kind::Rack),
    ("rack-a2", Kind::Rack),
    ("power-a", Kind::Power),
    ("power-b", Kind::Power),
    ("hv-a", Kind::Host),
    ("vpn", Kind::Link),
    ("vpn-ac", Kind::Link),
    ("vpn-bc", Kind::Link),
];

type Lines2 = &'static [(&'static str, &'static str, &'static str)];

const TWO_LINKS: Lines2 = &[("site-a", "site-b", "vpn")];
const THREE_LINKS: Lines2 =
    &[("site-a", "site-b", "vpn"), ("site-a", "site-c", "vpn-ac"), ("site-b", "site-c", "vpn-bc")];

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
        let (lines, named, _) = self.tables();
        named.iter().map(|domain| domain.0).chain(lines.iter().map(|line| line.0))
    }

    const fn tables(self) -> (Lines, Named, Lines2) {
        match self {
            Example::TwoSites => (TWO, TWO_DOMAINS, TWO_LINKS),
            Example::ThreeSites => (THREE, THREE_DOMAINS, THREE_LINKS),
        }
    }

    /// Returns the layout. `web` is a Deployment with three replicas and no volume, and `db` is a
    /// StatefulSet with two replicas. `shop` and `wiki` are single-replica Deployments with a
    /// volume, in sites B and A respectively. Three sessions are active.
    #[must_use]
    pub fn layout(self) -> Layout {
        let (lines, named, links) = self.tables();
        let id = |name: &str| {
            let at = named.iter().position(|domain| domain.0 == name).unwrap_or_default();
            DomainId::numbered(at as u8)
        };
        let group = |group: &&[&str]| group.iter().map(|name| id(name)).collect::<Domains>();
        let machine = |&(name, part, needs): &(&str, Part, &[&[&str]])| Machine {
            name: Name::made(name),
            part,
            needs: Needs(needs.iter().map(group).collect()),
        };
        let link = |&(a, b, via): &(&str, &str, &str)| Link {
            ends: Ends::Domains(id(a), id(b)),
            needs: Needs::all([id(via)]),
            round_trip: Millis(20),
        };
        let work =
            |(name, stateful, replicas, disk)| Work { name: Name::made(name), stateful, replicas, disk };
        let works = [
            ("web", false, 3, false),
            ("db", true, 2, true),
            ("shop", false, 1, true),
            ("wiki", false, 1, true),
        ];
        let layout = Layout::new(
            named.iter().map(|&(name, kind)| Domain { name: name.into(), kind }).collect(),
            lines.iter().map(machine).collect(),
            links.iter().map(link).collect(),
            works.map(work).into(),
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
    fn every_name_leads_somewhere() {
        for (lines, named, links) in [(TWO, TWO_DOMAINS, TWO_LINKS), (THREE, THREE_DOMAINS, THREE_LINKS)] {
            let known = |name: &str| named.iter().any(|domain| domain.0 == name);
            assert!(lines.iter().flat_map(|line| line.2).flat_map(|group| *group).all(|name| known(name)));
            assert!(links.iter().all(|&(a, b, via)| known(a) && known(b) && known(via)));
        }
        let all: Vec<Layout> = Example::ALL.map(Example::layout).into();
        for (example, layout) in Example::ALL.iter().zip(&all) {
            assert!(example.domains().eq(layout.domains().iter().map(|domain| &*domain.name)));
        }
        assert!(all.iter().all(|layout| layout.site(3) == Some("site-a")));
    }
}
