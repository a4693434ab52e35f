//! The commands that tests explore from the current state. Some of them may be rejected.

use super::command::Command;
use super::world::World;
use crate::testing::Explorable;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns the commands for each PVC: recreate it if it is gone, or else attach, mount,
    /// unmount, delete and detach.
    fn candidate_commands(&self) -> Vec<Command> {
        let mut commands = Vec::new();
        for (claim, pvc) in self.claim_ids().zip(&self.claims) {
            let exists = pvc.phase.exists();
            if exists {
                commands.extend(self.node_ids().map(|node| Command::Attach { claim, node }));
                commands.extend(self.node_ids().map(|node| self.next_mount(claim, node)));
                commands.push(Command::UnmountAll { claim });
                commands.push(Command::DeleteClaim { claim });
            } else {
                let recreate = Command::CreateClaim(pvc.spec.clone());
                if self.find_claim(&pvc.spec.name).is_none() && !commands.contains(&recreate) {
                    commands.push(recreate);
                }
            }
            // The volume of a deleted PVC can still be attached to a node.
            if exists || self.attached_leftover_volume(claim).is_some() {
                commands.push(Command::Detach { claim, node: None });
                commands.push(Command::ForceDetach { claim, node: None });
            }
        }
        commands
    }
}
