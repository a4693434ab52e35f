//! Example placements of etcd members, and the failure domains that they share.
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
//! // Site A is a single point of failure, and so are the switch and UPS that its members share.
//! let single_points = ["site-a", "switch-a", "ups-a"].map(domain);
//! assert_eq!(placement.minimal_cuts(Domains::EMPTY, 1), single_points);
//!
//! // The two members in site A keep quorum without site B or the VPN.
//! assert!(!placement.possible_leaders(domain("site-b")).is_empty());
//! world.apply(&Command::Fail(domain("vpn"))).expect("a known domain");
//! assert!(world.leader().is_some());
//! assert_eq!(world.pause(), WritePause::LeaderKept);
//! ```

use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::quorum::{
    Dependencies, Domain, DomainId, DomainKind, Link, LinkEnds, Member, Numbered, Placement,
    Settings, World,
};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// A placement that the article illustrates or discusses.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
pub enum Preset {
    /// Two members in site A behind one switch and one UPS, and one in site B, connected by a VPN.
    #[strum(serialize = "two-sites")]
    TwoSites,
    /// Two sites, with both members of site A on one hypervisor.
    #[strum(serialize = "shared-hypervisor")]
    SharedHypervisor,
    /// Three VMs on one hypervisor behind one switch.
    #[strum(serialize = "one-hypervisor")]
    OneHypervisor,
    /// One member in each of three sites, with a link between every pair.
    #[strum(serialize = "three-sites")]
    ThreeSites,
    /// One member in each of three sites, with all traffic routed through site A.
    #[strum(serialize = "hub-and-spoke")]
    HubAndSpoke,
    /// Three sites, with a fourth member in site A.
    #[strum(serialize = "four-voters")]
    FourVoters,
}

impl Preset {
    /// All presets, starting with the article's main example.
    pub const ALL: [Preset; 6] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the placement. The members are named m1, m2 and so on. Permalinks refer to domains
    /// by index, so new domains must be appended.
    #[must_use]
    pub fn placement(self) -> Placement {
        use DomainKind::{Host, Link as Line, Power, Site, Switch};
        // The dependencies of each member and of each link between sites, as domain indices.
        type Links = &'static [(u8, u8, &'static [u8])];
        type Table = (
            &'static [(&'static str, DomainKind)],
            &'static [&'static [u8]],
            Links,
        );
        let (domains, voters, paths): Table = match self {
            Preset::TwoSites => (
                &[
                    ("site-a", Site),
                    ("site-b", Site),
                    ("vpn", Line),
                    ("host-1", Host),
                    ("host-2", Host),
                    ("host-3", Host),
                    ("switch-a", Switch),
                    ("ups-a", Power),
                ],
                &[&[3, 0, 6, 7], &[4, 0, 6, 7], &[5, 1]],
                &[(0, 1, &[2])],
            ),
            Preset::SharedHypervisor => (
                &[
                    ("site-a", Site),
                    ("site-b", Site),
                    ("vpn", Line),
                    ("host-1", Host),
                    ("host-2", Host),
                ],
                &[&[3, 0], &[3, 0], &[4, 1]],
                &[(0, 1, &[2])],
            ),
            Preset::OneHypervisor => (
                &[
                    ("host-1", Host),
                    ("switch-1", Switch),
                    ("vm-1", Host),
                    ("vm-2", Host),
                    ("vm-3", Host),
                ],
                &[&[2, 0, 1], &[3, 0, 1], &[4, 0, 1]],
                &[],
            ),
            Preset::ThreeSites => (
                &[
                    ("site-a", Site),
                    ("site-b", Site),
                    ("site-c", Site),
                    ("line-ab", Line),
                    ("line-ac", Line),
                    ("line-bc", Line),
                    ("host-1", Host),
                    ("host-2", Host),
                    ("host-3", Host),
                ],
                &[&[6, 0], &[7, 1], &[8, 2]],
                &[(0, 1, &[3]), (0, 2, &[4]), (1, 2, &[5])],
            ),
            Preset::HubAndSpoke => (
                &[
                    ("site-a", Site),
                    ("site-b", Site),
                    ("site-c", Site),
                    ("vpn-b", Line),
                    ("vpn-c", Line),
                ],
                &[&[0], &[1], &[2]],
                &[(0, 1, &[3]), (0, 2, &[4]), (1, 2, &[3, 0, 4])],
            ),
            Preset::FourVoters => (
                &[
                    ("site-a", Site),
                    ("site-b", Site),
                    ("site-c", Site),
                    ("line-ab", Line),
                    ("line-ac", Line),
                    ("line-bc", Line),
                    ("host-1", Host),
                    ("host-2", Host),
                    ("host-3", Host),
                    ("host-4", Host),
                ],
                &[&[6, 0], &[7, 1], &[8, 2], &[9, 0]],
                &[(0, 1, &[3]), (0, 2, &[4]), (1, 2, &[5])],
            ),
        };
        let needs = |domain_indices: &[u8]| {
            Dependencies::all(
                domain_indices
                    .iter()
                    .map(|&number| DomainId::numbered(number)),
            )
        };
        let domain = |&(name, kind): &(&str, DomainKind)| Domain {
            name: name.into(),
            kind,
        };
        let member =
            |(name, domain_indices): (&str, &[u8])| Member::voter(name, needs(domain_indices));
        let link = |&(a, b, via): &(u8, u8, &[u8])| Link {
            ends: LinkEnds::Domains(DomainId::numbered(a), DomainId::numbered(b)),
            dependencies: needs(via),
            round_trip: Millis(20),
        };
        let domains = domains.iter().map(domain).collect();
        let members = ["m1", "m2", "m3", "m4"]
            .into_iter()
            .zip(voters.iter().copied())
            .map(member)
            .collect();
        Placement::new(domains, members, paths.iter().map(link).collect())
            .unwrap_or_else(|_| unreachable!("the example placements are valid"))
    }

    /// Returns a cluster with this placement, etcd's default settings, and m1 as the leader.
    #[must_use]
    pub fn world(self) -> World {
        World::new(self.placement(), Settings::default(), None)
            .unwrap_or_else(|_| unreachable!("no leader is requested"))
    }
}
