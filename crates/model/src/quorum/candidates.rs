//! The commands that tests explore from the current state. Some of them may be rejected.

use super::command::Command;
use super::placement::Domains;
use super::world::World;
use crate::testing::Explorable;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns commands that fail or repair each failure domain, write through each member, and
    /// move the leadership to each member.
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
        for id in self.placement.current_members().iter() {
            commands.push(Command::Write {
                via: id,
                replicate_to: None,
            });
            commands.push(Command::MoveLeader(id));
        }
        commands
    }
}
