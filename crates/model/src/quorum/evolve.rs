//! Applies events to the state. Nothing here can fail, because `decide` has accepted the command.

use super::election::WritePause;
use super::event::Event;
use super::placement::{Domains, Link, LinkEnds, Member, MemberId, Members, ProcessState, Role};
use super::tally::quorum;
use super::world::{LogEntry, World, common_prefix};
use alloc::vec;
use alloc::vec::Vec;

impl World {
    pub(super) fn evolve(&mut self, event: &Event) {
        match event {
            Event::DomainFailed(domain) => self.failed = self.failed.with(*domain),
            Event::DomainRepaired(domain) => {
                self.failed = self.failed.difference(Domains::singleton(*domain));
            }
            Event::DiskLost(member) => {
                self.member_mut(*member).process = ProcessState::DiskLost;
                self.logs[member.index()].clear();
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
            Event::MemberAdded {
                member,
                name,
                dependencies,
                learner,
                links,
            } => {
                let role = if *learner { Role::Learner } else { Role::Voter };
                // Re-adding a member requires deleting its data directory first, so it can no
                // longer take part in the old cluster.
                if let Some(old_cluster) = &mut self.old_cluster {
                    let has_same_name = |old: &&mut Member| old.name == *name;
                    if let Some(old) = old_cluster.members.iter_mut().find(has_same_name) {
                        old.process = ProcessState::DiskLost;
                    }
                }
                self.placement.members.push(Member {
                    name: name.clone(),
                    dependencies: dependencies.clone(),
                    role,
                    process: ProcessState::Unstarted,
                });
                for (to, dependencies, round_trip) in links {
                    self.placement.links.push(Link {
                        ends: LinkEnds::Members(*member, *to),
                        dependencies: dependencies.clone(),
                        round_trip: *round_trip,
                    });
                }
                self.placement.resolve_member_links();
                self.logs.push(Vec::new());
            }
            Event::MemberStarted(member) => {
                self.member_mut(*member).process = ProcessState::Started
            }
            Event::MemberPromoted(member) => self.member_mut(*member).role = Role::Voter,
            Event::MemberRemoved(member) => self.member_mut(*member).role = Role::Removed,
            Event::LeaderTransferred(member) => {
                self.term += 1;
                self.logs[member.index()].clone_from(&self.committed);
                self.become_leader(*member);
            }
            Event::NewClusterForced { survivor, .. } => {
                let data = self.logs[survivor.index()].clone();
                self.start_new_cluster(Members::singleton(*survivor), data);
            }
            Event::SnapshotRestored { members, .. } => {
                let data = self.snapshot.clone().unwrap_or_default();
                self.start_new_cluster(*members, data);
            }
            Event::SnapshotTaken { member, .. } => {
                let data = common_prefix(&self.logs[member.index()], &self.committed);
                self.snapshot = Some(data.into());
            }
            Event::AlreadyFailed(_)
            | Event::NotFailed(_)
            | Event::MemberDown(_)
            | Event::MemberUp(_)
            | Event::NoQuorum { .. }
            | Event::ElectionBlockedByLogs { .. }
            | Event::AlreadyStarted(_)
            | Event::AlreadyLeader(_)
            | Event::SplitBrain { .. } => {}
        }
    }

    fn member_mut(&mut self, id: MemberId) -> &mut Member {
        &mut self.placement.members[id.index()]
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

    /// Starts a new cluster with these members and this data. The other members keep their data and
    /// remain in `old_cluster`. There, the members of the new cluster are marked as `DiskLost`,
    /// because they can no longer rejoin it.
    fn start_new_cluster(&mut self, members: Members, data: Vec<LogEntry>) {
        let mut old_cluster = self.placement.clone();
        for id in Members::first_n(self.logs.len()).iter() {
            if members.contains(id) {
                old_cluster.members[id.index()].process = ProcessState::DiskLost;
                self.member_mut(id).process = ProcessState::Started;
                self.logs[id.index()].clone_from(&data);
            } else {
                self.member_mut(id).role = Role::Removed;
            }
        }
        self.old_cluster = Some(old_cluster);
        self.term += 1;
        self.leader = members.lowest();
        self.write_pause = WritePause::QuorumRestored;
        let first_entry = LogEntry {
            term: self.term,
            is_client_write: false,
        };
        self.committed = [data, vec![first_entry]].concat();
        for id in members.iter() {
            self.logs[id.index()].push(first_entry);
        }
    }
}
