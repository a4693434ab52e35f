//! The `given` block and the actions of the `outage` model.

use crate::format::{Duration, Keyword, Name, Set, vocabulary};
use crate::models::topology::{Domain, DomainGroups};
use crate::yaml::Spanned;
use serde::Deserialize;
use tsunagu_lessons::outage::{Example, MachineRole};

vocabulary! {
    Example,
    MachineRole,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Given {
    /// A predefined cluster, as an alternative to the other fields.
    pub(super) example: Option<Keyword<Example>>,
    /// The failure domains. Each machine is also a domain, and each site is a zone.
    #[serde(default)]
    pub(super) domains: Vec<Domain>,
    pub(super) machines: Option<Vec<Machine>>,
    /// The network links.
    #[serde(default)]
    pub(super) links: Vec<Spanned<Link>>,
    /// The workloads.
    #[serde(default)]
    pub(super) workloads: Vec<Spanned<Workload>>,
    /// The number of agent sessions that run in warm sandboxes. Defaults to 0.
    #[serde(default)]
    pub(super) sessions: u32,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Machine {
    pub(super) name: Name,
    /// The role of the machine.
    pub(super) role: Keyword<MachineRole>,
    /// Groups of domains, such as `[[site-a], [pdu-a, pdu-b]]`. The machine is up if at least one
    /// domain of every group is up.
    pub(super) needs: DomainGroups,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Link {
    /// Two domains. The link connects every machine in one with every machine in the other.
    pub(super) domains: Set<Name>,
    /// The groups of domains that the link depends on, as for a machine.
    pub(super) needs: DomainGroups,
    /// The round-trip time. Defaults to `0s`.
    pub(super) round_trip: Option<Duration>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Workload {
    pub(super) name: Name,
    /// Defaults to `Deployment`.
    pub(super) kind: Option<WorkloadKind>,
    /// Defaults to 1.
    pub(super) replicas: Option<u32>,
    /// Whether the workload uses a ReadWriteOnce volume.
    #[serde(default)]
    pub(super) has_volume: bool,
}

#[derive(Deserialize)]
pub(crate) enum WorkloadKind {
    Deployment,
    StatefulSet,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) enum Action {
    /// Simulates an outage. Every step starts again from the healthy cluster.
    SimulateOutage {
        /// The domains that fail simultaneously.
        domains: Set<Name>,
        /// The duration of the outage. By default, it is permanent.
        duration: Option<Duration>,
    },
}
