//! The members of an etcd cluster, and the failure domains that each member and network link
//! depends on.

use super::set::{BitSet, Numbered};
use crate::time::Millis;
use crate::variants::variants;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde::{Deserialize, Deserializer, Serialize, de};
use strum::{VariantArray, VariantNames};

/// The maximum number of links in a new placement.
const MAX_LINKS: usize = 4096;

/// The ID of a failure domain in a placement. It is the domain's index in the list passed to
/// [`Placement::new`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct DomainId(pub(super) u8);

/// The ID of a member in a placement. As in etcd, a removed member keeps its ID, and a member that
/// is added again gets a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct MemberId(pub(super) u8);

/// A set of failure domains.
pub type Domains = BitSet<DomainId>;

/// A set of members.
pub type Members = BitSet<MemberId>;

macro_rules! numbered {
    ($($id:ident)*) => {
        $(impl Numbered for $id {
            fn number(self) -> u8 {
                self.0
            }
            fn numbered(number: u8) -> $id {
                $id(number)
            }
        }

        /// Rejects numbers that a [`BitSet`] cannot hold.
        impl<'de> Deserialize<'de> for $id {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<$id, D::Error> {
                let number = u8::deserialize(deserializer)?;
                if usize::from(number) >= BitSet::<$id>::CAPACITY {
                    return Err(de::Error::custom("ID out of range"));
                }
                Ok($id(number))
            }
        })*
    };
}
numbered!(DomainId MemberId);

impl DomainId {
    /// Returns the position of the domain in its placement, counting from 0.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl MemberId {
    /// Returns the position at which the member joined, counting from 0.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

/// The kind of a failure domain. The model treats all kinds alike, but groups its results by kind.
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
#[strum(serialize_all = "kebab-case")]
pub enum DomainKind {
    /// A building, region or zone.
    Site,
    /// A machine or a hypervisor.
    Host,
    /// A rack.
    Rack,
    /// A power feed, UPS or PDU.
    Power,
    /// A switch or other network equipment inside a site.
    Switch,
    /// A storage array.
    Storage,
    /// A leased line, tunnel or uplink between sites.
    Link,
    /// A software version, certificate or configuration that several members share.
    Software,
}

impl DomainKind {
    /// All kinds.
    pub const ALL: [DomainKind; 8] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// A failure domain: something that fails as a unit.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Domain {
    /// The domain's name.
    pub name: Arc<str>,
    /// The kind of domain.
    pub kind: DomainKind,
}

/// The failure domains that something depends on, as groups of alternatives. At least one domain in
/// each group must be up. For example, a host with redundant power needs its site, and either PDU A
/// or PDU B. With no groups, it never fails.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Dependencies(pub Vec<Domains>);

impl Dependencies {
    /// Creates dependencies on all of these domains, without alternatives.
    pub fn all(domains: impl IntoIterator<Item = DomainId>) -> Dependencies {
        Dependencies(domains.into_iter().map(BitSet::singleton).collect())
    }

    /// Returns `true` if each group still has a domain that is up.
    #[must_use]
    pub fn is_satisfied(&self, failed: Domains) -> bool {
        self.0.iter().all(|group| !group.is_subset(failed))
    }

    /// Returns the domains of all groups that have failed entirely. It is empty if the dependencies
    /// are [satisfied](Dependencies::is_satisfied).
    #[must_use]
    pub fn missing(&self, failed: Domains) -> Domains {
        let failed_groups = self.0.iter().filter(|group| group.is_subset(failed));
        failed_groups.fold(Domains::EMPTY, |all, &group| all.union(group))
    }

    /// Returns `true` if this domain is required and has no alternative.
    #[must_use]
    pub fn requires(&self, domain: DomainId) -> bool {
        self.0.contains(&BitSet::singleton(domain))
    }

    /// Returns `true` if no group is empty and all domains are among `known`.
    fn is_valid(&self, known: Domains) -> bool {
        self.0
            .iter()
            .all(|group| !group.is_empty() && group.is_subset(known))
    }
}

/// The role of a member in the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Role {
    /// A voting member. It counts toward the quorum size whether or not it is running.
    Voter,
    /// A non-voting member that replicates the log.
    Learner,
}

/// The state of a member's process, apart from its dependencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ProcessState {
    /// The member was added but never started. It still counts toward the cluster size.
    Unstarted,
    /// The member runs whenever its dependencies are up.
    Started,
}

/// A member of the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Member {
    /// The member's name.
    pub name: Arc<str>,
    /// The failure domains that the member depends on.
    pub dependencies: Dependencies,
    /// Whether the member is a voting member or a learner.
    pub role: Role,
    /// Whether the member was ever started.
    pub process: ProcessState,
}

impl Member {
    /// Creates a started voting member.
    #[must_use]
    pub fn voter(name: &str, dependencies: Dependencies) -> Member {
        Member {
            name: name.into(),
            dependencies,
            role: Role::Voter,
            process: ProcessState::Started,
        }
    }

    /// Creates a started learner.
    #[must_use]
    pub fn learner(name: &str, dependencies: Dependencies) -> Member {
        Member {
            role: Role::Learner,
            ..Member::voter(name, dependencies)
        }
    }
}

/// The pairs of members that a link connects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum LinkEnds {
    /// Two members.
    Members(MemberId, MemberId),
    /// Every member that requires the first domain, with every member that requires the second.
    Domains(DomainId, DomainId),
}

/// A network link between members. Members with no link between them can always reach each other,
/// with no latency. If several links connect a pair, all of them must be up.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Link {
    /// The members that the link connects.
    pub ends: LinkEnds,
    /// The failure domains that the link passes through.
    pub dependencies: Dependencies,
    /// The round-trip time.
    pub round_trip: Millis,
}

/// The members, links and failure domains of an etcd cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Placement {
    pub(super) domains: Vec<Domain>,
    pub(super) members: Vec<Member>,
    pub(super) links: Vec<Link>,
    /// The links, expanded into pairs of members for fast lookup.
    pub(super) member_links: Vec<MemberLink>,
}

/// A link between two members.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct MemberLink {
    pub(super) a: MemberId,
    pub(super) b: MemberId,
    /// The index into `Placement::links`.
    pub(super) link: u16,
}

/// The reason why a placement is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidPlacement {
    /// Two domains or two members have this name.
    #[error("duplicate name `{0}`")]
    DuplicateName(Arc<str>),
    /// There are more than 64 domains or members, or too many links.
    #[error(
        "there are more than {0} domains or {0} members, or too many links",
        Domains::CAPACITY
    )]
    TooMany,
    /// A dependency or link refers to something that does not exist, a group of dependencies is
    /// empty, or both ends of a link are the same.
    #[error(
        "a domain or member is unknown, a group of dependencies is empty, \
         or both ends of a link are the same"
    )]
    InvalidReference,
    /// There is no voting member.
    #[error("at least one member must be a voting member")]
    NoVoter,
}

impl Placement {
    /// Creates a placement.
    ///
    /// # Errors
    /// Fails on a duplicate name, too many items, an unknown ID, an empty group, a link whose ends
    /// are the same, or no voting member.
    pub fn new(
        domains: Vec<Domain>,
        members: Vec<Member>,
        links: Vec<Link>,
    ) -> Result<Placement, InvalidPlacement> {
        if domains.len() > Domains::CAPACITY
            || members.len() > Members::CAPACITY
            || links.len() > MAX_LINKS
        {
            return Err(InvalidPlacement::TooMany);
        }
        check_unique(domains.iter().map(|domain| &domain.name))?;
        check_unique(members.iter().map(|member| &member.name))?;

        let domain_ids = Domains::first_n(domains.len());
        let member_ids = Members::first_n(members.len());
        let has_valid_ends = |ends: LinkEnds| match ends {
            LinkEnds::Members(a, b) => a != b && member_ids.contains(a) && member_ids.contains(b),
            LinkEnds::Domains(a, b) => a != b && domain_ids.contains(a) && domain_ids.contains(b),
        };
        let members_valid = members
            .iter()
            .all(|member| member.dependencies.is_valid(domain_ids));
        let links_valid = links
            .iter()
            .all(|link| link.dependencies.is_valid(domain_ids) && has_valid_ends(link.ends));
        if !members_valid || !links_valid {
            return Err(InvalidPlacement::InvalidReference);
        }
        if !members.iter().any(|member| member.role == Role::Voter) {
            return Err(InvalidPlacement::NoVoter);
        }

        let mut placement = Placement {
            domains,
            members,
            links,
            member_links: Vec::new(),
        };
        placement.resolve_member_links();
        Ok(placement)
    }

    /// Expands every link into pairs of members.
    fn resolve_member_links(&mut self) {
        let requires =
            |member: MemberId, domain| self.members[member.index()].dependencies.requires(domain);
        for (index, Link { ends, .. }) in self.links.iter().enumerate() {
            let link = index as u16;
            match *ends {
                LinkEnds::Members(a, b) => self.member_links.push(MemberLink { a, b, link }),
                LinkEnds::Domains(first, second) => {
                    for (a, b) in pairs(self.members.len()) {
                        if (requires(a, first) && requires(b, second))
                            || (requires(b, first) && requires(a, second))
                        {
                            self.member_links.push(MemberLink { a, b, link });
                        }
                    }
                }
            }
        }
    }

    /// Returns the domains in order.
    #[must_use]
    pub fn domains(&self) -> &[Domain] {
        &self.domains
    }

    /// Returns all members in order, including removed ones.
    #[must_use]
    pub fn members(&self) -> &[Member] {
        &self.members
    }

    /// Returns the links in order.
    #[must_use]
    pub fn links(&self) -> &[Link] {
        &self.links
    }

    /// Returns the domain with this ID.
    #[must_use]
    pub fn domain(&self, id: DomainId) -> Option<&Domain> {
        self.domains.get(id.index())
    }

    /// Returns the member with this ID, even if it has been removed.
    #[must_use]
    pub fn member(&self, id: MemberId) -> Option<&Member> {
        self.members.get(id.index())
    }

    /// Returns the domain with this name.
    #[must_use]
    pub fn domain_named(&self, name: &str) -> Option<DomainId> {
        self.domain_ids()
            .iter()
            .find(|id| &*self.domains[id.index()].name == name)
    }

    /// Returns the member with this name.
    #[must_use]
    pub fn member_named(&self, name: &str) -> Option<MemberId> {
        self.current_members()
            .iter()
            .find(|id| &*self.members[id.index()].name == name)
    }

    /// Returns the IDs of all domains.
    #[must_use]
    pub fn domain_ids(&self) -> Domains {
        Domains::first_n(self.domains.len())
    }

    /// Returns the domains of a kind.
    #[must_use]
    pub fn domains_of_kind(&self, kind: DomainKind) -> Domains {
        self.domain_ids()
            .iter()
            .filter(|id| self.domains[id.index()].kind == kind)
            .collect()
    }

    /// Returns the voting members, whether or not they are running.
    #[must_use]
    pub fn voters(&self) -> Members {
        self.members_with_role(Role::Voter)
    }

    /// Returns the learners, whether or not they are running.
    #[must_use]
    pub fn learners(&self) -> Members {
        self.members_with_role(Role::Learner)
    }

    /// Returns the voting members and learners.
    #[must_use]
    pub fn current_members(&self) -> Members {
        self.voters().union(self.learners())
    }

    fn members_with_role(&self, role: Role) -> Members {
        Members::first_n(self.members.len())
            .iter()
            .filter(|id| self.members[id.index()].role == role)
            .collect()
    }
}

/// Returns every pair among this many members.
pub(super) fn pairs(members: usize) -> impl Iterator<Item = (MemberId, MemberId)> {
    let members = members as u8;
    (0..members).flat_map(move |a| (a + 1..members).map(move |b| (MemberId(a), MemberId(b))))
}

/// Checks for duplicate names. Quadratic time is fine, because this runs once per placement.
fn check_unique<'a>(
    names: impl Iterator<Item = &'a Arc<str>> + Clone,
) -> Result<(), InvalidPlacement> {
    for (index, name) in names.clone().enumerate() {
        if names.clone().take(index).any(|other| other == name) {
            return Err(InvalidPlacement::DuplicateName(name.clone()));
        }
    }
    Ok(())
}
