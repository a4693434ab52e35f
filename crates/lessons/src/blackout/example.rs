//! Two small clusters to lose things of: the same machines, and their voters placed in two ways.

use super::layout::{Layout, Machine, Part, Work};
use super::world::World;
use serde::{Deserialize, Serialize};
use strum::{VariantArray, VariantNames};
use tsunagu_model::place::Name;
use tsunagu_model::quorum::{Domain, DomainId, Domains, Ends, Kind, Link, Needs, Numbered};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// A cluster that is there to be asked.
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
    /// Two sites. In A two voters on one hypervisor and the only balancer, in B one voter.
    #[strum(serialize = "two-sites")]
    TwoSites,
    /// Three sites with a voter each, and a balancer in A and in B.
    #[strum(serialize = "three-sites")]
    ThreeSites,
}

type Lines = &'static [(&'static str, Part, &'static [&'static [&'static str]])];

/// Racks and feeds are A's. What stands in `rack-a2` has two cords.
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
    /// Both.
    pub const ALL: [Example; 2] = variants();

    /// The stable name.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }

    /// The names of its domains, in their order: what can be lost. The machines are the last.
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

    /// Its layout: `web` is a Deployment of three without a disk, `db` a StatefulSet of two, `shop`
    /// and `wiki` are Deployments of one with a disk, in B and in A, and three sessions are at work.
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
        // Nothing above is given twice or leads nowhere.
        layout.unwrap_or_else(|_| unreachable!())
    }

    /// The world with nothing lost yet.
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
