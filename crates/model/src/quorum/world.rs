//! The state of an etcd cluster: its placement, failed domains, leader and logs.

use super::command::Command;
use super::election::{Pause, Timers};
use super::event::Event;
use super::placement::{DomainId, Domains, MemberId, Members, Needs, Placement, Process, Role};
use super::reach::Reach;
use super::rule::Refusal;
use crate::Model;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// The configuration of the members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Settings {
    /// `--strict-reconfig-check`, on by default.
    pub strict_reconfig: bool,
    /// `--pre-vote`, on by default since etcd 3.5.
    pub pre_vote: bool,
    /// Whether clients write continuously, so that a partitioned leader keeps appending entries.
    pub traffic: bool,
    /// `--max-learners`, 1 by default.
    pub max_learners: u8,
    /// The heartbeat interval and election timeout.
    pub timers: Timers,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            strict_reconfig: true,
            pre_vote: true,
            traffic: false,
            max_learners: 1,
            timers: Timers::default(),
        }
    }
}

/// An entry in a Raft log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Entry {
    pub(super) term: u32,
    /// `true` for a client's write, `false` for the entry that a new leader appends.
    pub(super) write: bool,
}

/// A Kubernetes API server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ApiServer {
    /// The API server's name.
    pub name: Arc<str>,
    /// The failure domains that the API server depends on.
    pub needs: Needs,
    /// The etcd members that it uses, each with the dependencies of the network path. In a stacked
    /// topology, this is only the member on the same node.
    pub asks: Vec<(MemberId, Needs)>,
}

/// The state of an etcd cluster at one instant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub(super) placement: Placement,
    pub(super) settings: Settings,
    pub(super) api: Vec<ApiServer>,
    pub(super) failed: Domains,
    pub(super) leader: Option<MemberId>,
    pub(super) term: u32,
    /// The log of each member.
    pub(super) logs: Vec<Vec<Entry>>,
    /// The entries that a quorum has stored.
    pub(super) confirmed: Vec<Entry>,
    pub(super) snapshot: Option<Vec<Entry>>,
    /// The cluster that was left behind by `--force-new-cluster` or a restore, as it was at that
    /// time.
    pub(super) left: Option<Placement>,
    /// The write pause caused by the last election.
    pub(super) pause: Pause,
}

impl World {
    /// Creates a cluster with no failures, led by `leader` or else by the first member that can
    /// lead. The API servers use kubeadm's stacked topology, with one on the node of each voting
    /// member.
    ///
    /// # Errors
    /// Fails if the requested leader does not exist or cannot lead.
    pub fn new(placement: Placement, settings: Settings, leader: Option<MemberId>) -> Result<World, Refusal> {
        let reach = placement.reach(Domains::EMPTY);
        let possible = reach.possible_leaders();
        if let Some(member) = leader {
            let known = placement.member(member).ok_or(Refusal::UnknownMember { name: None })?;
            if known.role != Role::Voter || !possible.has(member) {
                return Err(Refusal::NotAVoter { member });
            }
        }
        Ok(World::of(placement, settings, leader))
    }

    /// Creates a cluster without checking that `leader` can lead.
    pub(super) fn of(placement: Placement, settings: Settings, leader: Option<MemberId>) -> World {
        let reach = placement.reach(Domains::EMPTY);
        let leader = leader.or(reach.possible_leaders().least());
        let first = Entry { term: 1, write: false };
        let log = |id: MemberId| if reach.up.has(id) { vec![first] } else { Vec::new() };
        let logs = Members::first(placement.members.len()).iter().map(log).collect();
        let api = stacked(&placement);
        World {
            placement,
            settings,
            api,
            failed: Domains::EMPTY,
            leader,
            term: 1,
            logs,
            confirmed: vec![first],
            snapshot: None,
            left: None,
            pause: Pause::Kept,
        }
    }

    /// Replaces the API servers, for example with separate machines that use an external etcd.
    #[must_use]
    pub fn with_api(mut self, api: Vec<ApiServer>) -> World {
        self.api = api;
        self
    }

    /// Returns the members and their dependencies.
    #[must_use]
    pub fn placement(&self) -> &Placement {
        &self.placement
    }

    /// Returns the configuration of the members.
    #[must_use]
    pub fn settings(&self) -> Settings {
        self.settings
    }

    /// Returns the API servers in order.
    #[must_use]
    pub fn api_servers(&self) -> &[ApiServer] {
        &self.api
    }

    /// Returns the domains that have failed.
    #[must_use]
    pub fn failed(&self) -> Domains {
        self.failed
    }

    /// Returns the leader, if there is one with a quorum.
    #[must_use]
    pub fn leader(&self) -> Option<MemberId> {
        self.leader
    }

    /// Returns how the last command affected leadership, which determines how long writes were
    /// unavailable.
    #[must_use]
    pub fn pause(&self) -> Pause {
        self.pause
    }

    /// Returns which members can currently reach each other.
    #[must_use]
    pub fn reach(&self) -> Reach {
        self.placement.reach(self.failed)
    }

    /// Returns the members that reach a quorum and whose logs are recent enough to win its votes.
    #[must_use]
    pub fn electable(&self, reach: &Reach) -> Members {
        let end = |id: MemberId| {
            let log = &self.logs[id.index()];
            (log.last().map_or(0, |entry| entry.term), log.len())
        };
        reach.electable(|voter, candidate| end(voter) <= end(candidate))
    }

    /// Returns the number of writes that were acknowledged to clients.
    #[must_use]
    pub fn confirmed_writes(&self) -> u32 {
        writes(&self.confirmed)
    }

    /// Returns how many of the acknowledged writes a member has.
    #[must_use]
    pub fn has_writes(&self, id: MemberId) -> u32 {
        self.logs.get(id.index()).map_or(0, |log| writes(common(log, &self.confirmed)))
    }

    /// Returns the number of acknowledged writes in the snapshot, or `None` if there is no
    /// snapshot.
    #[must_use]
    pub fn snapshot_writes(&self) -> Option<u32> {
        self.snapshot.as_ref().map(|log| writes(log))
    }

    /// Returns `true` if these members are guaranteed to have every committed write, because they
    /// include the leader or the other members are too few for a quorum. Otherwise they may lag
    /// behind, without any bound on a slow link.
    #[must_use]
    pub fn have_all(&self, survivors: Members) -> bool {
        let voters = self.placement.voters();
        let others = voters.without(survivors).len();
        self.leader.is_some_and(|leader| survivors.has(leader)) || others < super::tally::quorum(voters.len())
    }

    /// Returns the members that could lead the cluster that was left behind.
    #[must_use]
    pub fn other_history(&self) -> Members {
        self.left.as_ref().map_or(Members::EMPTY, |left| left.possible_leaders(self.failed))
    }

    /// Returns the failure domain with the given name.
    ///
    /// # Errors
    /// Returns [`Refusal::UnknownDomain`] if there is no such domain.
    pub fn domain_named(&self, name: &str) -> Result<DomainId, Refusal> {
        let missing = || Refusal::UnknownDomain { name: Some(name.into()) };
        self.placement.domain_named(name).ok_or_else(missing)
    }

    /// Returns the member with this name.
    ///
    /// # Errors
    /// Returns [`Refusal::UnknownMember`] if there is no such member.
    pub fn member_named(&self, name: &str) -> Result<MemberId, Refusal> {
        let missing = || Refusal::UnknownMember { name: Some(name.into()) };
        self.placement.member_named(name).ok_or_else(missing)
    }

    fn fault(&self) -> Option<&'static str> {
        let reach = self.reach();
        match self.leader {
            Some(leader) if !reach.leads(leader) => return Some("the leader has no quorum"),
            Some(leader) if common(&self.logs[leader.index()], &self.confirmed) != &self.confirmed[..] => {
                return Some("the leader is missing committed entries");
            }
            None if !self.electable(&reach).is_empty() => return Some("there is no leader although a member is electable"),
            _ => {}
        }
        if self.logs.len() != self.placement.members.len() {
            return Some("a member has no log");
        }
        let unstarted = |id: &MemberId| {
            self.placement.members[id.index()].process != Process::Started
                && !self.logs[id.index()].is_empty()
        };
        let any = Members::first(self.logs.len()).iter().any(|id| unstarted(&id));
        any.then_some("a member without data has a log")
    }
}

/// Returns an API server for the node of each voting member. Each uses only its local member.
fn stacked(placement: &Placement) -> Vec<ApiServer> {
    let on = |id: MemberId| {
        let member = &placement.members[id.index()];
        let (name, needs) = (member.name.clone(), member.needs.clone());
        ApiServer { name, needs, asks: vec![(id, Needs::default())] }
    };
    placement.voters().iter().map(on).collect()
}

/// Returns the number of client writes in a log.
pub(super) fn writes(log: &[Entry]) -> u32 {
    log.iter().filter(|entry| entry.write).count() as u32
}

/// Returns the longest common prefix of two logs.
pub(super) fn common<'l>(log: &'l [Entry], other: &[Entry]) -> &'l [Entry] {
    let same = log.iter().zip(other).take_while(|(one, two)| one == two).count();
    &log[..same]
}

impl Model for World {
    type Command = Command;
    type Event = Event;
    type Refusal = Refusal;

    fn decide(&self, command: &Command) -> Result<Vec<Event>, Refusal> {
        self.answer(command).map(|(_, events)| events)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Refusal> {
        let (next, events) = self.answer(command)?;
        *self = next;
        Ok(events)
    }

    fn broken(&self) -> Option<&'static str> {
        self.fault()
    }

    fn slug(refusal: &Refusal) -> &'static str {
        refusal.rule().as_str()
    }
}
