//! The commands worth offering in the current state. Some of them may be rejected.

use super::command::Command;
use super::world::World;
use crate::testing::Explorable;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns the commands for each PVC: recreate it if it is gone, or else attach, mount,
    /// unmount, delete and detach. These are followed by clearing the `claimRef` of each retained
    /// PV.
    fn offers(&self) -> Vec<Command> {
        let mut moves = Vec::new();
        for (claim, found) in self.claim_ids().zip(&self.claims) {
            let lives = found.phase.lives();
            if !lives {
                let again = Command::Request(found.spec.clone());
                if self.living(&found.spec.name).is_none() && !moves.contains(&again) {
                    moves.push(again);
                }
            } else {
                moves.extend(self.node_ids().map(|node| Command::Attach { claim, node }));
                moves.extend(self.node_ids().map(|node| self.next_mount(claim, node)));
                moves.push(Command::UnmountAll { claim });
                moves.push(Command::DeleteClaim { claim });
            }
            if lives || self.left_on_a_node(claim).is_some() {
                moves.push(Command::Detach { claim, node: None });
                moves.push(Command::ForceDetach { claim, node: None });
            }
        }
        let kept = self.volume_ids().filter(|&id| self.at(id).kept());
        moves.extend(kept.map(|volume| Command::ClearClaimRef { volume }));
        moves
    }
}
