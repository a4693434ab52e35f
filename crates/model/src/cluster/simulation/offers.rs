//! The user and environment commands worth offering in the current state. Some of them may be
//! rejected.

use crate::cluster::api::command::Command;
use crate::cluster::api::object::{Effect, VolumePhase};
use crate::cluster::state::world::World;
use crate::testing::Explorable;
use crate::time::Millis;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns the power, network, taint and deletion commands for each node, both kinds of
    /// deletion for each pod, clearing the `claimRef` of each released PV, and finally advancing
    /// time.
    fn offers(&self) -> Vec<Command> {
        let mut moves = Vec::new();
        for (id, node) in self.nodes() {
            moves.push(if node.powered { Command::PowerOff(id) } else { Command::PowerOn(id) });
            moves.push(if node.connected { Command::Disconnect(id) } else { Command::Connect(id) });
            if node.gone.is_none() {
                moves.push(match node.out_of_service {
                    None => Command::TaintOutOfService(id, Effect::NoExecute),
                    Some(_) => Command::Untaint(id),
                });
                moves.push(Command::DeleteNode(id));
            } else {
                moves.push(Command::Join(node.spec.clone()));
            }
        }
        for &id in &self.live {
            if !self.pods[id.index()].gone {
                moves.extend([Command::DeletePod(id), Command::ForceDeletePod(id)]);
            }
        }
        let kept = |phase| matches!(phase, VolumePhase::Released | VolumePhase::Failed);
        let kept = self.volumes().filter(|(_, volume)| kept(volume.phase));
        moves.extend(kept.map(|(id, _)| Command::ClearClaimRef(id, false)));
        moves.extend([Command::Settle(Millis::hours(1)), Command::Advance(Millis::minutes(1))]);
        moves
    }
}
