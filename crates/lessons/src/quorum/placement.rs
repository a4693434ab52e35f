//! The `placement` figure: the reader moves members between five hosts in three sites, and the
//! cluster then suffers each single failure in turn.

use super::Phase;
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::Model;
use tsunagu_model::quorum::{
    Command, Dependencies, Domain, DomainId, DomainKind, Domains, Link, LinkEnds, Member, MemberId,
    Numbered, Placement, Settings, VoteCount, World,
};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// The figure's name in permalinks.
pub const SLUG: &str = "placement";

const SITES: [&str; 3] = ["site-a", "site-b", "site-c"];

/// The link between each pair of sites, with their indexes in [`SITES`].
const LINKS: [(&str, [u8; 2]); 3] = [
    ("line-ab", [0, 1]),
    ("line-bc", [1, 2]),
    ("line-ac", [0, 2]),
];

const MEMBER_NAMES: [&str; 4] = ["m1", "m2", "m3", "m4"];

/// The index of the optional member. The members before it always exist.
const FOURTH: usize = 3;

/// A hypervisor. The letter in each variant identifies its site.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
pub enum Host {
    /// The first host in site A.
    #[strum(serialize = "host-1")]
    A1,
    /// The second host in site A.
    #[strum(serialize = "host-2")]
    A2,
    /// The first host in site B.
    #[strum(serialize = "host-3")]
    B1,
    /// The second host in site B.
    #[strum(serialize = "host-4")]
    B2,
    /// The only host in site C.
    #[strum(serialize = "host-5")]
    C1,
}

impl Host {
    /// All hosts, ordered by site.
    pub const ALL: [Host; 5] = variants();

    /// Returns the host's name.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns the host's own failure domain.
    #[must_use]
    pub fn domain(self) -> DomainId {
        // `Layout::placement` lists the sites first, followed by the hosts and the links.
        DomainId::numbered(SITES.len() as u8 + self as u8)
    }

    /// Returns the failure domain of the host's site.
    #[must_use]
    pub fn site(self) -> DomainId {
        DomainId::numbered(match self {
            Host::A1 | Host::A2 => 0,
            Host::B1 | Host::B2 => 1,
            Host::C1 => 2,
        })
    }
}

/// The role of the optional fourth member, m4.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "lowercase")]
pub enum FourthMember {
    /// There are only three members.
    Absent,
    /// m4 replicates the log but does not vote. This is etcd's closest equivalent of a witness.
    Learner,
    /// m4 is a voting member.
    Voter,
}

impl FourthMember {
    /// All roles.
    pub const ALL: [FourthMember; 3] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The conclusion about fault tolerance that the figure draws from a [`Layout`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// This host runs at least two of the three members.
    SharedHost(DomainId),
    /// This site has at least two of the three members, and no host has more than one.
    MajoritySite(DomainId),
    /// The three voting members survive any single failure, with or without a learner.
    NoSinglePoint,
    /// A single point of failure remains, because a learner has no vote.
    Learner,
    /// A fourth voting member raises the quorum size.
    FourVoters,
}

/// Where the members run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layout {
    hosts: [Host; MEMBER_NAMES.len()],
    fourth: FourthMember,
}

impl Default for Layout {
    /// Returns two members on one host in site A, and one in site B.
    fn default() -> Layout {
        Layout {
            hosts: [Host::A1, Host::A1, Host::B1, Host::C1],
            fourth: FourthMember::Absent,
        }
    }
}

impl Layout {
    /// Returns each member of the cluster with its host.
    pub fn members(self) -> impl Iterator<Item = (MemberId, Host)> {
        let members = (0..).map(MemberId::numbered).zip(self.hosts);
        members.filter(move |(id, _)| id.index() != FOURTH || self.fourth != FourthMember::Absent)
    }

    /// Returns the role of the fourth member.
    #[must_use]
    pub fn fourth(self) -> FourthMember {
        self.fourth
    }

    /// Returns the sites that have a voting member.
    #[must_use]
    pub fn voting_sites(self) -> Domains {
        let has_vote = |id: MemberId| id.index() != FOURTH || self.fourth == FourthMember::Voter;
        let voters = self.members().filter(|&(id, _)| has_vote(id));
        voters.map(|(_, host)| host.site()).collect()
    }

    /// Moves a member to a host. An unknown member is ignored.
    #[must_use]
    pub fn with_member_on(mut self, member: MemberId, host: Host) -> Layout {
        if let Some(slot) = self.hosts.get_mut(member.index()) {
            *slot = host;
        }
        self
    }

    /// Changes the role of the fourth member. A new member starts in site C.
    #[must_use]
    pub fn with_fourth(mut self, fourth: FourthMember) -> Layout {
        if self.fourth == FourthMember::Absent {
            self.hosts[FOURTH] = Host::C1;
        }
        Layout { fourth, ..self }
    }

    /// Returns a healthy cluster with this layout.
    #[must_use]
    pub fn world(self) -> World {
        World::new(self.placement(), Settings::default(), None)
            .expect("only an explicit leader can be invalid")
    }

    /// Returns a phase for each failure that takes a member down or cuts members apart, and then
    /// one in which nothing is down. Each failure hits the healthy cluster, and its phase starts
    /// after any election.
    #[must_use]
    pub fn trials(self) -> Vec<Phase> {
        let healthy = self.world();
        let after = |domain| {
            let mut world = healthy.clone();
            world
                .apply(&Command::Fail(Domains::singleton(domain)))
                .ok()?;
            (world.reachability() != healthy.reachability()).then_some(world)
        };
        let domains = healthy.placement().domain_ids().iter();
        let worlds = domains.filter_map(after).chain([healthy.clone()]);
        let mut start = Millis::ZERO;
        let trial = |world: World| {
            let phase = Phase::settled(start, &world);
            // A failure that stops writes lasts longer, so that they pile up.
            start += Millis::secs(if world.leader().is_some() { 1 } else { 2 });
            phase
        };
        worlds.map(trial).collect()
    }

    /// Returns the failure domains whose failure alone stops writes.
    fn single_points(self) -> Domains {
        let max_cut_size = 1;
        let cuts = self.placement().minimal_cuts(Domains::EMPTY, max_cut_size);
        cuts.into_iter().fold(Domains::EMPTY, Domains::union)
    }

    /// Returns the site with the most votes, and the votes that are left if it fails.
    #[must_use]
    pub fn worst_site_failure(self) -> (DomainId, VoteCount) {
        let world = self.world();
        let (site, _) = world
            .placement()
            .most_critical_domain(Domains::EMPTY, DomainKind::Site)
            .expect("a layout has sites");
        let mut votes = world.votes();
        let survivors = self.members().filter(|(_, host)| host.site() != site);
        votes.connected = votes
            .connected
            .intersection(survivors.map(|(id, _)| id).collect());
        (site, votes)
    }

    /// Returns the conclusion about fault tolerance that the figure draws from this layout.
    #[must_use]
    pub fn finding(self) -> Finding {
        let (placement, points) = (self.placement(), self.single_points());
        let point_of = |kind| {
            points
                .intersection(placement.domains_of_kind(kind))
                .lowest()
        };
        match (point_of(DomainKind::Site), self.fourth) {
            // A host takes no more votes with it than its site does.
            (None, _) => Finding::NoSinglePoint,
            (Some(_), FourthMember::Learner) => Finding::Learner,
            (Some(_), FourthMember::Voter) => Finding::FourVoters,
            (Some(site), FourthMember::Absent) => {
                point_of(DomainKind::Host).map_or(Finding::MajoritySite(site), Finding::SharedHost)
            }
        }
    }

    /// Returns a link to this layout.
    #[must_use]
    pub fn permalink(self) -> String {
        permalink::create(SLUG, &self)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed.
    pub fn parse_permalink(body: &str) -> Result<Layout, LinkError> {
        permalink::read(body)
    }

    fn placement(self) -> Placement {
        let domain = |name: &str, kind| Domain {
            name: name.into(),
            kind,
        };
        let sites = SITES.map(|name| domain(name, DomainKind::Site));
        let hosts = Host::ALL.map(|host| domain(host.name(), DomainKind::Host));
        let members = self.members().map(|(id, host)| {
            let name = MEMBER_NAMES[id.index()];
            let dependencies = Dependencies::all([host.site(), host.domain()]);
            if id.index() == FOURTH && self.fourth == FourthMember::Learner {
                Member::learner(name, dependencies)
            } else {
                Member::voter(name, dependencies)
            }
        });
        let mut domains = Vec::from_iter(sites.into_iter().chain(hosts));
        let links = LINKS.map(|(name, ends)| {
            let [a, b] = ends.map(DomainId::numbered);
            let id = DomainId::numbered(domains.len() as u8);
            domains.push(domain(name, DomainKind::Link));
            Link {
                ends: LinkEnds::Domains(a, b),
                dependencies: Dependencies::all([id]),
                round_trip: Millis::ZERO,
            }
        });
        Placement::new(domains, members.collect(), links.into()).expect("every layout is valid")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns every layout of three members.
    fn layouts() -> Vec<Layout> {
        let mut layouts = Vec::from([Layout::default()]);
        for (member, _) in Layout::default().members() {
            let moves = |layout: Layout| Host::ALL.map(|host| layout.with_member_on(member, host));
            layouts = layouts.into_iter().flat_map(moves).collect();
        }
        layouts
    }

    #[test]
    fn the_trials_find_every_single_point_of_failure() {
        for layout in layouts() {
            for layout in FourthMember::ALL.map(|fourth| layout.with_fourth(fourth)) {
                let fatal = (layout.trials().into_iter()).filter(|it| it.committer().is_none());
                let found = fatal.fold(Domains::EMPTY, |all, it| all.union(it.world.failed()));
                assert_eq!(found, layout.single_points(), "{layout:?}");
            }
        }
    }

    #[test]
    fn a_shared_host_is_a_single_point_of_failure() {
        let layout = Layout::default();
        let expected = Domains::singleton(Host::A1.site()).with(Host::A1.domain());
        assert_eq!(layout.single_points(), expected);
        assert_eq!(layout.finding(), Finding::SharedHost(Host::A1.domain()));
    }

    #[test]
    fn avoiding_a_single_point_of_failure_requires_three_sites() {
        for layout in layouts() {
            let sites: Domains = layout.members().map(|(_, host)| host.site()).collect();
            assert_eq!(
                layout.single_points().is_empty(),
                sites.len() == 3,
                "{layout:?}"
            );
        }
    }

    #[test]
    fn a_learner_does_not_affect_votes_or_single_points_of_failure() {
        for layout in layouts() {
            let with_learner = layout.with_fourth(FourthMember::Learner);
            assert_eq!(with_learner.single_points(), layout.single_points());
            assert_eq!(with_learner.world().votes(), layout.world().votes());
        }
    }

    #[test]
    fn three_sites_have_no_single_point_of_failure_with_a_learner_either() {
        let layout = Layout::default().with_member_on(MemberId::numbered(1), Host::C1);
        let finding = layout.with_fourth(FourthMember::Learner).finding();
        assert_eq!(finding, Finding::NoSinglePoint);
    }

    #[test]
    fn four_voters_in_three_sites_always_have_a_single_point_of_failure() {
        for layout in layouts() {
            let layout = layout.with_fourth(FourthMember::Voter);
            let votes = layout.world().votes();
            assert_eq!((votes.total, votes.needed), (4, 3));
            assert!(!layout.single_points().is_empty(), "{layout:?}");
        }
    }

    #[test]
    fn a_layout_round_trips_through_a_link() {
        let layout = Layout::default().with_fourth(FourthMember::Learner);
        let link = layout.permalink();
        assert_eq!(Layout::parse_permalink(&permalink::body(&link)), Ok(layout));
    }
}
