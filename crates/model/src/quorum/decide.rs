//! Validates commands and derives their events.
//!
//! Commands run on a draft copy of the state, and each event is applied to the draft as it is
//! emitted. This lets later events, such as an election, depend on earlier ones, such as a failure.

use super::command::Command;
use super::election::WritePause;
use super::event::Event;
use super::placement::{
    Dependencies, DomainId, Domains, Member, MemberId, Members, ProcessState, Role,
};
use super::rule::Rejection;
use super::tally::quorum;
use super::world::{World, common_prefix, count_writes};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The state in the middle of a command, and the events emitted so far.
pub(super) struct Draft {
    pub(super) world: World,
    events: Vec<Event>,
}

type CheckResult = Result<(), Rejection>;

impl World {
    pub(super) fn execute(&self, command: &Command) -> Result<(World, Vec<Event>), Rejection> {
        let mut draft = Draft {
            world: self.clone(),
            events: Vec::new(),
        };
        // `write_pause` records how the latest command interrupted writes, so reset it first.
        draft.world.write_pause = WritePause::LeaderKept;
        match command {
            Command::Fail(domains) => draft.fail(*domains)?,
            Command::Repair(domains) => draft.repair(*domains)?,
            Command::LoseDisk(member) => {
                self.require_member(*member)?;
                draft.emit(Event::DiskLost(*member));
            }
            Command::Write { via, replicate_to } => {
                draft.write(*via, *replicate_to)?;
                // Skip `settle`, which would let the members outside `replicate_to` catch up.
                return Ok((draft.world, draft.events));
            }
            Command::AddMember {
                name,
                dependencies,
                learner,
                links,
            } => draft.add_member(name, dependencies, *learner, links)?,
            Command::StartMember(member) => draft.start(*member)?,
            Command::PromoteMember(member) => draft.promote(*member)?,
            Command::RemoveMember(member) => draft.remove(*member)?,
            Command::MoveLeader(member) => draft.move_leader(*member)?,
            Command::SaveSnapshot(member) => {
                self.require_serving_voter(*member)?;
                draft.emit(Event::SnapshotTaken {
                    member: *member,
                    writes: self.committed_writes_on(*member),
                });
            }
            Command::ForceNewCluster(member) => draft.force_new_cluster(*member)?,
            Command::RestoreSnapshot => draft.restore()?,
        }
        draft.settle(self);
        Ok((draft.world, draft.events))
    }

    /// Returns the member, unless it is unknown or has been removed.
    fn require_member(&self, id: MemberId) -> Result<&Member, Rejection> {
        let member = self
            .placement
            .member(id)
            .ok_or(Rejection::UnknownMember { name: None })?;
        match member.role {
            Role::Removed => Err(Rejection::UnknownMember {
                name: Some(member.name.clone()),
            }),
            _ => Ok(member),
        }
    }

    /// Checks that the member is running and is not a learner, which serves only reads.
    fn require_serving_voter(&self, id: MemberId) -> CheckResult {
        let member = self.require_member(id)?;
        if !self.reachability().up.contains(id) {
            return Err(Rejection::MemberDown { member: id });
        }
        if member.role == Role::Learner {
            return Err(Rejection::LearnerOnlyReads { member: id });
        }
        Ok(())
    }

    /// Returns the leader, for operations that need a quorum.
    fn require_leader(&self) -> Result<MemberId, Rejection> {
        let voters = self.placement.voters();
        let up = self.voters_up().len() as u8;
        self.leader.ok_or(Rejection::NoLeader {
            up,
            voters: voters.len() as u8,
        })
    }

    /// Returns the voting members that the leader cannot reach.
    fn unreachable_voters(&self, leader: MemberId) -> Members {
        self.placement
            .voters()
            .difference(self.reachability().reachable_from(leader))
    }

    /// Returns how many of these members have ever been started.
    fn started_count(&self, voters: Members) -> usize {
        let is_started =
            |id: &MemberId| self.placement.members[id.index()].process != ProcessState::Unstarted;
        voters.iter().filter(is_started).count()
    }

    /// `--strict-reconfig-check`: a quorum of the new configuration must have been started.
    fn require_enough_started(&self, started: usize, voters: usize) -> CheckResult {
        let quorum = quorum(voters);
        // Raft rejects the removal of the last voting member even without the flag.
        if started < quorum && (self.settings.strict_reconfig || voters == 0) {
            return Err(Rejection::NotEnoughStartedMembers {
                started: started as u8,
                quorum: quorum as u8,
            });
        }
        Ok(())
    }

    /// `--strict-reconfig-check`: membership must not change while the cluster is unhealthy.
    fn require_healthy(&self, unreachable: Members, unhealthy: bool) -> CheckResult {
        if unhealthy && self.settings.strict_reconfig {
            return Err(Rejection::UnhealthyCluster { unreachable });
        }
        Ok(())
    }
}

impl Draft {
    /// Applies the event to the draft and records it.
    pub(super) fn emit(&mut self, event: Event) {
        self.world.evolve(&event);
        self.events.push(event);
    }

    /// Emits one event per domain. The first argument of `event` is `true` if the domain is down.
    fn emit_for_each_domain(
        &mut self,
        domains: Domains,
        event: impl Fn(bool, DomainId) -> Event,
    ) -> CheckResult {
        if domains.is_empty() || !domains.is_subset(self.world.placement.domain_ids()) {
            return Err(Rejection::UnknownDomain { name: None });
        }
        for domain in domains.iter() {
            let failed = self.world.failed.contains(domain);
            self.emit(event(failed, domain));
        }
        Ok(())
    }

    fn fail(&mut self, domains: Domains) -> CheckResult {
        self.emit_for_each_domain(domains, |failed, id| {
            if failed {
                Event::AlreadyFailed(id)
            } else {
                Event::DomainFailed(id)
            }
        })
    }

    fn repair(&mut self, domains: Domains) -> CheckResult {
        self.emit_for_each_domain(domains, |failed, id| {
            if failed {
                Event::DomainRepaired(id)
            } else {
                Event::NotFailed(id)
            }
        })
    }

    fn write(&mut self, via: MemberId, replicate_to: Option<Members>) -> CheckResult {
        self.world.require_serving_voter(via)?;
        let leader = self.world.require_leader()?;
        let reach = self.world.reachability();
        if !reach.reachable_from(via).contains(leader) {
            return Err(Rejection::LeaderUnreachable {
                member: via,
                leader,
            });
        }
        let reachable = reach.reachable_from(leader);
        let replicas = replicate_to
            .map_or(reachable, |targets| targets.intersection(reachable))
            .with(leader);
        let voters = self.world.placement.voters();
        if replicas.intersection(voters).len() >= quorum(voters.len()) {
            self.emit(Event::Committed { replicas });
        } else {
            self.emit(Event::ReplicatedUncommitted { replicas });
        }
        Ok(())
    }

    fn add_member(
        &mut self,
        name: &Arc<str>,
        dependencies: &Dependencies,
        learner: bool,
        links: &[(MemberId, Dependencies, Millis)],
    ) -> CheckResult {
        let placement = &self.world.placement;
        let domain_ids = placement.domain_ids();
        let links_valid = links.iter().all(|(_, path, _)| path.is_valid(domain_ids));
        if !dependencies.is_valid(domain_ids) || !links_valid {
            return Err(Rejection::UnknownDomain { name: None });
        }
        for (to, ..) in links {
            self.world.require_member(*to)?;
        }
        if let Some(member) = placement.member_named(name) {
            return Err(Rejection::MemberExists { member });
        }
        if placement.members.len() >= Members::CAPACITY {
            return Err(Rejection::TooManyMembers);
        }

        let leader = self.world.require_leader()?;
        let voters = placement.voters();
        let learners = placement.learners();
        if learner
            && let Some(other) = learners.lowest()
            && learners.len() >= usize::from(self.world.settings.max_learners)
        {
            return Err(Rejection::TooManyLearners { learner: other });
        }
        let started = self.world.started_count(voters);
        // A single-member cluster may always add a second member, which is how a cluster is
        // rebuilt.
        let is_single_member = voters.len() == 1 && started == 1;
        if !learner && !is_single_member {
            self.world
                .require_enough_started(started, voters.len() + 1)?;
        }
        let unreachable = self.world.unreachable_voters(leader);
        self.world
            .require_healthy(unreachable, !unreachable.is_empty())?;

        let member = MemberId(placement.members.len() as u8);
        self.emit(Event::MemberAdded {
            member,
            name: name.clone(),
            dependencies: dependencies.clone(),
            learner,
            links: links.to_vec(),
        });
        Ok(())
    }

    fn start(&mut self, id: MemberId) -> CheckResult {
        let member = self.world.require_member(id)?;
        let event = match member.process {
            ProcessState::DiskLost => return Err(Rejection::MemberDown { member: id }),
            _ if !member.dependencies.is_satisfied(self.world.failed) => {
                return Err(Rejection::MemberDown { member: id });
            }
            ProcessState::Unstarted => Event::MemberStarted(id),
            ProcessState::Started => Event::AlreadyStarted(id),
        };
        self.emit(event);
        Ok(())
    }

    fn promote(&mut self, id: MemberId) -> CheckResult {
        let is_learner = self.world.require_member(id)?.role == Role::Learner;
        let leader = self.world.require_leader()?;
        if !is_learner {
            return Err(Rejection::NotALearner { member: id });
        }
        // The learner needs at least 90% of the leader's log.
        let log_len = |id: MemberId| self.world.logs[id.index()].len();
        if log_len(id) * 10 < log_len(leader) * 9 {
            return Err(Rejection::LearnerNotReady { member: id });
        }
        let voters = self.world.placement.voters();
        self.world
            .require_enough_started(self.world.started_count(voters) + 1, voters.len() + 1)?;
        self.emit(Event::MemberPromoted(id));
        Ok(())
    }

    fn remove(&mut self, id: MemberId) -> CheckResult {
        let is_voter = self.world.require_member(id)?.role == Role::Voter;
        let leader = self.world.require_leader()?;
        if is_voter {
            let voters = self.world.placement.voters();
            let rest = voters.difference(Members::singleton(id));
            self.world
                .require_enough_started(self.world.started_count(rest), rest.len())?;
            let unreachable = self.world.unreachable_voters(leader);
            // An unreachable member is not part of any quorum, so removing it is safe.
            let reachable_after = rest.difference(unreachable).len();
            let unhealthy = !unreachable.contains(id) && reachable_after < quorum(rest.len());
            self.world.require_healthy(unreachable, unhealthy)?;
        }
        self.emit(Event::MemberRemoved(id));
        Ok(())
    }

    fn move_leader(&mut self, id: MemberId) -> CheckResult {
        let is_voter = self.world.require_member(id)?.role == Role::Voter;
        let reach = self.world.reachability();
        if !reach.up.contains(id) {
            return Err(Rejection::MemberDown { member: id });
        }
        let leader = self.world.require_leader()?;
        if !reach.reachable_from(leader).contains(id) {
            return Err(Rejection::LeaderUnreachable { member: id, leader });
        }
        if !is_voter {
            return Err(Rejection::NotAVoter { member: id });
        }
        self.emit(if id == leader {
            Event::AlreadyLeader(id)
        } else {
            Event::LeaderTransferred(id)
        });
        Ok(())
    }

    fn force_new_cluster(&mut self, survivor: MemberId) -> CheckResult {
        let is_voter = self.world.require_member(survivor)?.role == Role::Voter;
        if !self.world.reachability().up.contains(survivor) {
            return Err(Rejection::MemberDown { member: survivor });
        }
        if !is_voter {
            return Err(Rejection::NotAVoter { member: survivor });
        }
        let lost_writes = self.world.committed_writes() - self.world.committed_writes_on(survivor);
        self.emit(Event::NewClusterForced {
            survivor,
            lost_writes,
        });
        Ok(())
    }

    fn restore(&mut self) -> CheckResult {
        let placement = &self.world.placement;
        let can_run = |id: &MemberId| {
            placement.members[id.index()]
                .dependencies
                .is_satisfied(self.world.failed)
        };
        let members: Members = placement.voters().iter().filter(can_run).collect();
        if members.is_empty()
            && let Some(member) = placement.voters().lowest()
        {
            return Err(Rejection::MemberDown { member });
        }
        let snapshot = self.world.snapshot.as_ref().ok_or(Rejection::NoSnapshot)?;
        // Count only the writes that the snapshot shares with the committed log. The snapshot may
        // also contain writes that an earlier forced recovery discarded.
        let retained = count_writes(common_prefix(snapshot, &self.world.committed));
        self.emit(Event::SnapshotRestored {
            members,
            lost_writes: self.world.committed_writes() - retained,
        });
        Ok(())
    }
}
