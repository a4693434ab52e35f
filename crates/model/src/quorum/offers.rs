//! The commands worth offering in the current state. Some of them may be rejected.

use super::command::Command;
use super::placement::{Domains, Members, Process};
use super::world::World;
use crate::testing::Explorable;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns a failure or repair for each domain, a write and the administrative commands for
    /// each member, and disaster recovery if there is no leader.
    fn offers(&self) -> Vec<Command> {
        let mut moves = Vec::new();
        for domain in self.placement.domain_ids().iter() {
            let one = Domains::one(domain);
            let failed = self.failed.has(domain);
            moves.push(if failed { Command::Repair(one) } else { Command::Fail(one) });
        }
        let learners = self.placement.learners();
        for id in self.placement.present().iter() {
            if self.placement.members[id.index()].process == Process::Unstarted {
                moves.push(Command::Start(id));
            }
            moves.push(Command::Write { via: id, reaches: None });
            moves.push(if learners.has(id) { Command::Promote(id) } else { Command::MoveLeader(id) });
            moves.push(Command::Remove(id));
            moves.push(Command::Snapshot(id));
        }
        if self.leader.is_none() {
            let voters: Members = self.placement.voters().within(self.reach().up);
            moves.extend(voters.iter().map(Command::ForceNewCluster));
            moves.push(Command::Restore);
        }
        moves
    }
}
