//! The state of an etcd cluster: its placement, failed domains, leader and logs.

use super::command::Command;
use super::election::{Timers, WritePause};
use super::event::Event;
use super::placement::{DomainId, Domains, MemberId, Members, Placement, ProcessState, Role};
use super::reach::Reachability;
use super::rule::Rejection;
use crate::Model;
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// The configuration of the members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Settings {
    /// `--pre-vote`, on by default since etcd 3.5.
    pub pre_vote: bool,
    /// Whether clients write continuously, so that a partitioned leader keeps appending entries.
    pub continuous_writes: bool,
    /// The heartbeat interval and election timeout.
    pub timers: Timers,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            pre_vote: true,
            continuous_writes: false,
            timers: Timers::default(),
        }
    }
}

/// An entry in a Raft log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct LogEntry {
    pub(super) term: u32,
    /// `true` for a client's write, `false` for the entry that a new leader appends.
    pub(super) is_client_write: bool,
}

/// The state of an etcd cluster at one instant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub(super) placement: Placement,
    pub(super) settings: Settings,
    pub(super) failed: Domains,
    pub(super) leader: Option<MemberId>,
    pub(super) term: u32,
    /// The log of each member.
    pub(super) logs: Vec<Vec<LogEntry>>,
    /// The entries that a quorum has stored.
    pub(super) committed: Vec<LogEntry>,
    /// The write pause caused by the last command.
    pub(super) write_pause: WritePause,
}

impl World {
    /// Creates a cluster with no failures, led by `leader` or else by the first member that can
    /// lead.
    ///
    /// # Errors
    /// Fails if the requested leader does not exist or cannot lead.
    pub fn new(
        placement: Placement,
        settings: Settings,
        leader: Option<MemberId>,
    ) -> Result<World, Rejection> {
        let reachability = placement.reachability(Domains::EMPTY);
        let possible = reachability.possible_leaders();
        if let Some(member) = leader {
            let requested = placement
                .member(member)
                .ok_or(Rejection::UnknownMember { name: None })?;
            if requested.role != Role::Voter || !possible.contains(member) {
                return Err(Rejection::NotAVoter { member });
            }
        }
        Ok(World::new_unchecked(placement, settings, leader))
    }

    /// Creates a cluster without checking that `leader` can lead.
    pub(super) fn new_unchecked(
        placement: Placement,
        settings: Settings,
        leader: Option<MemberId>,
    ) -> World {
        let reachability = placement.reachability(Domains::EMPTY);
        let leader = leader.or(reachability.possible_leaders().lowest());
        let first_entry = LogEntry {
            term: 1,
            is_client_write: false,
        };
        let initial_log = |id: MemberId| {
            if reachability.up.contains(id) {
                vec![first_entry]
            } else {
                Vec::new()
            }
        };
        let logs = Members::first_n(placement.members.len())
            .iter()
            .map(initial_log)
            .collect();
        World {
            placement,
            settings,
            failed: Domains::EMPTY,
            leader,
            term: 1,
            logs,
            committed: vec![first_entry],
            write_pause: WritePause::LeaderKept,
        }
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

    /// Returns the last Raft term from which a member has an entry, or 0.
    #[must_use]
    pub fn term_of(&self, id: MemberId) -> u32 {
        let last = self.logs.get(id.index()).and_then(|log| log.last());
        last.map_or(0, |entry| entry.term)
    }

    /// Returns how the last command affected leadership, which determines how long writes were
    /// unavailable.
    #[must_use]
    pub fn write_pause(&self) -> WritePause {
        self.write_pause
    }

    /// Returns which members can currently reach each other.
    #[must_use]
    pub fn reachability(&self) -> Reachability {
        self.placement.reachability(self.failed)
    }

    /// Returns the members that reach a quorum and whose logs are recent enough to win its votes.
    #[must_use]
    pub fn electable(&self, reachability: &Reachability) -> Members {
        let last_position = |id: MemberId| {
            let log = &self.logs[id.index()];
            (log.last().map_or(0, |entry| entry.term), log.len())
        };
        reachability.electable(|voter, candidate| last_position(voter) <= last_position(candidate))
    }

    /// Returns the number of writes that were acknowledged to clients.
    #[must_use]
    pub fn committed_writes(&self) -> u32 {
        count_writes(&self.committed)
    }

    /// Returns how many of the acknowledged writes a member has.
    #[must_use]
    pub fn committed_writes_on(&self, id: MemberId) -> u32 {
        self.logs
            .get(id.index())
            .map_or(0, |log| count_writes(common_prefix(log, &self.committed)))
    }

    /// Returns the failure domain with the given name.
    ///
    /// # Errors
    /// Returns [`Rejection::UnknownDomain`] if there is no such domain.
    pub fn domain_named(&self, name: &str) -> Result<DomainId, Rejection> {
        let missing = || Rejection::UnknownDomain {
            name: Some(name.into()),
        };
        self.placement.domain_named(name).ok_or_else(missing)
    }

    /// Returns the member with this name.
    ///
    /// # Errors
    /// Returns [`Rejection::UnknownMember`] if there is no such member.
    pub fn member_named(&self, name: &str) -> Result<MemberId, Rejection> {
        let missing = || Rejection::UnknownMember {
            name: Some(name.into()),
        };
        self.placement.member_named(name).ok_or_else(missing)
    }

    fn check_invariants(&self) -> Option<&'static str> {
        let reachability = self.reachability();
        match self.leader {
            Some(leader) if !reachability.has_quorum(leader) => {
                return Some("the leader has no quorum");
            }
            Some(leader)
                if common_prefix(&self.logs[leader.index()], &self.committed)
                    != &self.committed[..] =>
            {
                return Some("the leader is missing committed entries");
            }
            None if !self.electable(&reachability).is_empty() => {
                return Some("there is no leader although a member is electable");
            }
            _ => {}
        }
        if self.logs.len() != self.placement.members.len() {
            return Some("a member has no log");
        }
        let has_unexpected_log = |id: MemberId| {
            self.placement.members[id.index()].process != ProcessState::Started
                && !self.logs[id.index()].is_empty()
        };
        if Members::first_n(self.logs.len())
            .iter()
            .any(has_unexpected_log)
        {
            return Some("a member that was never started has a log");
        }
        None
    }
}

/// Returns the number of client writes in a log.
fn count_writes(log: &[LogEntry]) -> u32 {
    log.iter().filter(|entry| entry.is_client_write).count() as u32
}

/// Returns the longest common prefix of two logs.
pub(super) fn common_prefix<'l>(log: &'l [LogEntry], other: &[LogEntry]) -> &'l [LogEntry] {
    let len = log.iter().zip(other).take_while(|(a, b)| a == b).count();
    &log[..len]
}

impl Model for World {
    type Command = Command;
    type Event = Event;
    type Rejection = Rejection;

    fn decide(&self, command: &Command) -> Result<Vec<Event>, Rejection> {
        self.execute(command).map(|(_, events)| events)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Rejection> {
        let (next, events) = self.execute(command)?;
        *self = next;
        Ok(events)
    }

    fn violated_invariant(&self) -> Option<&'static str> {
        self.check_invariants()
    }

    fn slug(rejection: &Rejection) -> &'static str {
        rejection.rule().as_str()
    }
}
