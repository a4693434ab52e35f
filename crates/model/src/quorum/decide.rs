//! Validates commands and derives their events.
//!
//! Commands run on a draft copy of the state, and each event is applied to the draft as it is
//! emitted. This lets later events, such as an election, depend on earlier ones, such as a failure.

use super::command::Command;
use super::election::WritePause;
use super::event::Event;
use super::placement::{DomainId, Domains, Member, MemberId, Members, Role};
use super::rule::Rejection;
use super::tally::quorum;
use super::world::World;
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
            Command::Write { via, replicate_to } => {
                draft.write(*via, *replicate_to)?;
                // Skip `settle`, which would let the members outside `replicate_to` catch up.
                return Ok((draft.world, draft.events));
            }
            Command::MoveLeader(member) => draft.move_leader(*member)?,
        }
        draft.settle(self);
        Ok((draft.world, draft.events))
    }

    /// Returns the member, unless it is unknown.
    fn require_member(&self, id: MemberId) -> Result<&Member, Rejection> {
        self.placement
            .member(id)
            .ok_or(Rejection::UnknownMember { name: None })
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
}
