//! Applies events to the state. Nothing here can fail, because `decide` has accepted the command.

use super::event::Event;
use super::placement::{Domains, MemberId, Members};
use super::tally::quorum;
use super::world::{LogEntry, World};

impl World {
    pub(super) fn evolve(&mut self, event: &Event) {
        match event {
            Event::DomainFailed(domain) => self.failed = self.failed.with(*domain),
            Event::DomainRepaired(domain) => {
                self.failed = self.failed.difference(Domains::singleton(*domain));
            }
            Event::LeaderDown(_) | Event::LeaderPartitioned(_) | Event::LeaderDisrupted { .. } => {
                self.leader = None
            }
            Event::UncommittedAppended { replicas } => {
                let entry = LogEntry {
                    term: self.term,
                    is_client_write: true,
                };
                for id in replicas.iter() {
                    self.logs[id.index()].push(entry);
                }
            }
            Event::Elected { leader, pause } => {
                self.term += 1;
                self.write_pause = *pause;
                self.become_leader(*leader);
            }
            Event::CaughtUp { member, .. } => self.replicate(Members::singleton(*member)),
            Event::Committed { replicas } | Event::ReplicatedUncommitted { replicas } => {
                self.write(*replicas)
            }
            Event::LeaderTransferred(member) => {
                self.term += 1;
                self.logs[member.index()].clone_from(&self.committed);
                self.become_leader(*member);
            }
            Event::AlreadyFailed(_)
            | Event::NotFailed(_)
            | Event::MemberDown(_)
            | Event::MemberUp(_)
            | Event::NoQuorum { .. }
            | Event::ElectionBlockedByLogs { .. }
            | Event::AlreadyLeader(_) => {}
        }
    }

    /// Makes the member the leader of the current term. It appends an empty entry and replicates
    /// its log.
    fn become_leader(&mut self, id: MemberId) {
        self.leader = Some(id);
        self.logs[id.index()].push(LogEntry {
            term: self.term,
            is_client_write: false,
        });
        let reachable = self.reachability().reachable_from(id);
        self.replicate(reachable);
    }

    /// Replicates the leader's log to these members. The log is committed once a quorum has it.
    fn replicate(&mut self, to: Members) {
        let Some(leader) = self.leader else { return };
        let log = self.logs[leader.index()].clone();
        for id in to.iter() {
            self.logs[id.index()].clone_from(&log);
        }
        let voters = self.placement.voters();
        let up_to_date = voters
            .iter()
            .filter(|id| self.logs[id.index()] == log)
            .count();
        if up_to_date >= quorum(voters.len()) {
            self.committed = log;
        }
    }

    fn write(&mut self, replicas: Members) {
        if let Some(leader) = self.leader {
            self.logs[leader.index()].push(LogEntry {
                term: self.term,
                is_client_write: true,
            });
            self.replicate(replicas);
        }
    }
}
