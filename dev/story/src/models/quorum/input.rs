//! The `given` block and the actions of the `quorum` model.

use crate::format::{Duration, Name, NameRef, Set};
use crate::models::topology::{Domain, DomainGroups};
use crate::yaml::Spanned;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Given {
    /// The failure domains: things that can fail as a unit.
    pub(super) domains: Vec<Domain>,
    /// The etcd members, all of which are running.
    pub(super) members: Vec<Member>,
    /// Network links. Members without a link between them are assumed to be always connected.
    #[serde(default)]
    pub(super) links: Vec<Spanned<Link>>,
    /// The initial leader. Defaults to the first member that can be elected.
    pub(super) leader: Option<NameRef>,
    pub(super) settings: Option<Spanned<Settings>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Member {
    pub(super) name: NameRef,
    /// Groups of domains, such as `[[site-a], [pdu-a, pdu-b]]`. The member is up if at least one
    /// domain of every group is up.
    pub(super) needs: DomainGroups,
    /// Whether the member is a non-voting learner.
    #[serde(default)]
    pub(super) learner: bool,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Link {
    /// Two domains. The link connects every member in one with every member in the other.
    #[serde(default)]
    pub(super) domains: Set<Name>,
    /// Two members, as an alternative to `domains`.
    #[serde(default)]
    pub(super) members: Set<Name>,
    /// The groups of domains that the link depends on, as for a member.
    pub(super) needs: DomainGroups,
    /// The round-trip time. Defaults to `0s`.
    pub(super) round_trip: Option<Duration>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Settings {
    /// `--pre-vote`. Defaults to `true`.
    pub(super) pre_vote: Option<bool>,
    /// Whether clients write continuously. Defaults to `false`.
    pub(super) continuous_writes: Option<bool>,
    /// `--heartbeat-interval`. Defaults to `100ms`.
    pub(super) heartbeat_interval: Option<Duration>,
    /// `--election-timeout`. Defaults to `1s`.
    pub(super) election_timeout: Option<Duration>,
}

#[derive(Deserialize)]
#[serde(
    rename_all = "kebab-case",
    rename_all_fields = "camelCase",
    deny_unknown_fields
)]
pub(crate) enum Action {
    /// The domains fail simultaneously.
    Fail { domains: Set<Name> },
    /// The domains recover.
    Repair { domains: Set<Name> },
    /// A client writes a key.
    Write {
        /// The member that receives the request.
        via: NameRef,
        /// The members to which the entry is replicated before the next step. Defaults to all that
        /// the leader can reach.
        replicate_to: Option<Set<Name>>,
    },
    /// Runs `etcdctl move-leader`.
    MoveLeader { member: NameRef },
}
