//! The commands that tests explore from the current state. Some of them may be rejected.

use super::command::Command;
use super::placement::{Domains, ProcessState};
use super::world::World;
use crate::testing::Explorable;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns commands that fail or repair each failure domain, write through each member, and
    /// administer each member. Without a leader, the disaster recovery commands are included too.
    fn candidate_commands(&self) -> Vec<Command> {
        let mut commands = Vec::new();
        for domain in self.placement.domain_ids().iter() {
            let single = Domains::singleton(domain);
            let failed = self.failed.contains(domain);
            commands.push(if failed {
                Command::Repair(single)
            } else {
                Command::Fail(single)
            });
        }
        let learners = self.placement.learners();
        for id in self.placement.current_members().iter() {
            if self.placement.members[id.index()].process == ProcessState::Unstarted {
                commands.push(Command::StartMember(id));
            }
            commands.push(Command::Write {
                via: id,
                replicate_to: None,
            });
            commands.push(if learners.contains(id) {
                Command::PromoteMember(id)
            } else {
                Command::MoveLeader(id)
            });
            commands.push(Command::RemoveMember(id));
            commands.push(Command::SaveSnapshot(id));
        }
        if self.leader.is_none() {
            commands.extend(self.voters_up().iter().map(Command::ForceNewCluster));
            commands.push(Command::RestoreSnapshot);
        }
        commands
    }
}
