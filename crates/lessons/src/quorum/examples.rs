//! Example placements of etcd members, and the failure domains that they share. They come from the
//! article "Three control plane nodes, one failure domain" (see the README).
//!
//! ```
//! use tsunagu_lessons::quorum::Preset;
//! use tsunagu_model::Model;
//! use tsunagu_model::quorum::{Command, Domains, WritePause};
//!
//! // Two members in site A and one in site B, connected by a VPN.
//! let mut world = Preset::TwoSites.world();
//! let placement = Preset::TwoSites.placement();
//! let domain = |name| Domains::singleton(placement.domain_named(name).expect("a known domain"));
//!
//! // Site A is a single point of failure, and so is the equipment that its members share.
//! let single_points = ["site-a", "switch-a", "ups-a", "array-a"].map(domain);
//! assert_eq!(placement.minimal_cuts(Domains::EMPTY, 1), single_points);
//!
//! // The two members in site A keep quorum without site B or the VPN.
//! assert!(!placement.possible_leaders(domain("site-b")).is_empty());
//! world.apply(&Command::Fail(domain("vpn"))).expect("a known domain");
//! assert!(world.leader().is_some());
//! assert_eq!(world.write_pause(), WritePause::LeaderKept);
//! ```

use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::quorum::{
    Dependencies, Domain, DomainId, DomainKind, Link, LinkEnds, Member, Numbered, Placement,
    Settings, World,
};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// A placement that the source article illustrates or discusses.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Preset {
    /// Two members in site A with one switch, one UPS and one storage array, and one in site B,
    /// connected by a VPN.
    TwoSites,
    /// Two sites, with both members of site A on one hypervisor.
    SharedHypervisor,
    /// Three VMs on one hypervisor behind one switch.
    OneHypervisor,
    /// One member in each of three sites, with a link between every pair.
    ThreeSites,
    /// One member in each of three sites, with all traffic routed through site A.
    HubAndSpoke,
    /// Three sites, with a fourth member in site A.
    FourVoters,
    /// One member in each of three sites, all of which are connected through the same ISP, NAT
    /// device and VPN concentrator.
    SharedIsp,
}

/// The description of a placement, which refers to failure domains by name.
pub(super) struct PlacementSpec {
    /// The failure domains. Permalinks refer to them by index, so new ones must be appended.
    pub(super) domains: &'static [(&'static str, DomainKind)],
    /// The domains that each voting member depends on.
    pub(super) voters: &'static [Names],
    /// Each row holds two sites and the domains that the link between them passes through.
    pub(super) links: &'static [(&'static str, &'static str, Names)],
}

type Names = &'static [&'static str];

/// The round-trip time of every link between sites.
const LINK_ROUND_TRIP: Millis = Millis(20);

impl PlacementSpec {
    /// Returns the placement. The members are named m1, m2 and so on.
    pub(super) fn build(&self) -> Placement {
        self.build_with(LINK_ROUND_TRIP)
    }

    /// Like [`PlacementSpec::build`], with this round-trip time on every link.
    pub(super) fn build_with(&self, round_trip: Millis) -> Placement {
        let id = |name: &str| {
            // An unknown name gets an ID that is out of range, which `Placement::new` rejects.
            let index = self.domains.iter().position(|&(other, _)| other == name);
            DomainId::numbered(index.unwrap_or(self.domains.len()) as u8)
        };
        let dependencies = |names: Names| Dependencies::all(names.iter().map(|name| id(name)));

        let domains = self.domains.iter().map(|&(name, kind)| Domain {
            name: name.into(),
            kind,
        });
        let members = ["m1", "m2", "m3", "m4"]
            .into_iter()
            .zip(self.voters)
            .map(|(name, &domains)| Member::voter(name, dependencies(domains)));
        let links = self.links.iter().map(|&(a, b, via)| Link {
            ends: LinkEnds::Domains(id(a), id(b)),
            dependencies: dependencies(via),
            round_trip,
        });
        Placement::new(domains.collect(), members.collect(), links.collect())
            .expect("the example placements are valid")
    }
}

const TWO_SITES: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("vpn", DomainKind::Link),
        ("host-1", DomainKind::Host),
        ("host-2", DomainKind::Host),
        ("host-3", DomainKind::Host),
        ("switch-a", DomainKind::Switch),
        ("ups-a", DomainKind::Power),
        ("array-a", DomainKind::Storage),
    ],
    voters: &[
        &["host-1", "site-a", "switch-a", "ups-a", "array-a"],
        &["host-2", "site-a", "switch-a", "ups-a", "array-a"],
        &["host-3", "site-b"],
    ],
    links: &[("site-a", "site-b", &["vpn"])],
};

const SHARED_HYPERVISOR: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("vpn", DomainKind::Link),
        ("host-1", DomainKind::Host),
        ("host-2", DomainKind::Host),
    ],
    voters: &[
        &["host-1", "site-a"],
        &["host-1", "site-a"],
        &["host-2", "site-b"],
    ],
    links: &[("site-a", "site-b", &["vpn"])],
};

const ONE_HYPERVISOR: PlacementSpec = PlacementSpec {
    domains: &[
        ("host-1", DomainKind::Host),
        ("switch-1", DomainKind::Switch),
        ("vm-1", DomainKind::Host),
        ("vm-2", DomainKind::Host),
        ("vm-3", DomainKind::Host),
    ],
    voters: &[
        &["vm-1", "host-1", "switch-1"],
        &["vm-2", "host-1", "switch-1"],
        &["vm-3", "host-1", "switch-1"],
    ],
    links: &[],
};

const THREE_SITES: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("site-c", DomainKind::Site),
        ("line-ab", DomainKind::Link),
        ("line-ac", DomainKind::Link),
        ("line-bc", DomainKind::Link),
        ("host-1", DomainKind::Host),
        ("host-2", DomainKind::Host),
        ("host-3", DomainKind::Host),
    ],
    voters: &[
        &["host-1", "site-a"],
        &["host-2", "site-b"],
        &["host-3", "site-c"],
    ],
    links: &[
        ("site-a", "site-b", &["line-ab"]),
        ("site-a", "site-c", &["line-ac"]),
        ("site-b", "site-c", &["line-bc"]),
    ],
};

const HUB_AND_SPOKE: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("site-c", DomainKind::Site),
        ("vpn-b", DomainKind::Link),
        ("vpn-c", DomainKind::Link),
    ],
    voters: &[&["site-a"], &["site-b"], &["site-c"]],
    links: &[
        ("site-a", "site-b", &["vpn-b"]),
        ("site-a", "site-c", &["vpn-c"]),
        ("site-b", "site-c", &["vpn-b", "site-a", "vpn-c"]),
    ],
};

const FOUR_VOTERS: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("site-c", DomainKind::Site),
        ("line-ab", DomainKind::Link),
        ("line-ac", DomainKind::Link),
        ("line-bc", DomainKind::Link),
        ("host-1", DomainKind::Host),
        ("host-2", DomainKind::Host),
        ("host-3", DomainKind::Host),
        ("host-4", DomainKind::Host),
    ],
    voters: &[
        &["host-1", "site-a"],
        &["host-2", "site-b"],
        &["host-3", "site-c"],
        &["host-4", "site-a"],
    ],
    links: THREE_SITES.links,
};

const SHARED_ISP: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("site-c", DomainKind::Site),
        ("isp", DomainKind::Link),
        ("host-1", DomainKind::Host),
        ("host-2", DomainKind::Host),
        ("host-3", DomainKind::Host),
        ("nat", DomainKind::Link),
        ("vpn-hub", DomainKind::Link),
    ],
    voters: THREE_SITES.voters,
    links: &[
        ("site-a", "site-b", &["isp", "nat", "vpn-hub"]),
        ("site-a", "site-c", &["isp", "nat", "vpn-hub"]),
        ("site-b", "site-c", &["isp", "nat", "vpn-hub"]),
    ],
};

impl Preset {
    /// All presets, starting with the source article's main example.
    pub const ALL: [Preset; 7] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the placement. The members are named m1, m2 and so on.
    #[must_use]
    pub fn placement(self) -> Placement {
        let spec = match self {
            Preset::TwoSites => &TWO_SITES,
            Preset::SharedHypervisor => &SHARED_HYPERVISOR,
            Preset::OneHypervisor => &ONE_HYPERVISOR,
            Preset::ThreeSites => &THREE_SITES,
            Preset::HubAndSpoke => &HUB_AND_SPOKE,
            Preset::FourVoters => &FOUR_VOTERS,
            Preset::SharedIsp => &SHARED_ISP,
        };
        spec.build()
    }

    /// Returns a cluster with this placement, etcd's default settings, and m1 as the leader.
    #[must_use]
    pub fn world(self) -> World {
        World::new(self.placement(), Settings::default(), None)
            .expect("only an explicit leader can be invalid")
    }
}
