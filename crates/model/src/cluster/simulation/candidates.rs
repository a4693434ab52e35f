//! The commands that tests explore from the current state. Some of them may be rejected.

use crate::cluster::api::command::Command;
use crate::cluster::api::object::{TaintEffect, VolumePhase};
use crate::cluster::state::world::World;
use crate::testing::Explorable;
use crate::time::Millis;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns the power, network, taint and deletion commands for each node, both kinds of
    /// deletion for each pod, clearing the `claimRef` of each released PV, and finally advancing
    /// time.
    fn candidate_commands(&self) -> Vec<Command> {
        let mut commands = Vec::new();
        for (id, node) in self.nodes() {
            commands.push(if node.powered {
                Command::PowerOff(id)
            } else {
                Command::PowerOn(id)
            });
            commands.push(if node.connected {
                Command::Disconnect(id)
            } else {
                Command::Connect(id)
            });
            if node.removed_at.is_none() {
                commands.push(match node.out_of_service {
                    None => Command::TaintOutOfService(id, TaintEffect::NoExecute),
                    Some(_) => Command::RemoveOutOfServiceTaint(id),
                });
                commands.push(Command::DeleteNode(id));
            } else {
                commands.push(Command::RegisterNode(node.spec.clone()));
            }
        }

        for &id in &self.live_pods {
            if !self.pods[id.index()].removed {
                commands.extend([Command::DeletePod(id), Command::ForceDeletePod(id)]);
            }
        }
        for (id, volume) in self.volumes() {
            if matches!(volume.phase, VolumePhase::Released | VolumePhase::Failed) {
                commands.push(Command::ClearClaimRef {
                    volume: id,
                    uid_only: false,
                });
            }
        }
        commands.extend([
            Command::Settle(Millis::hours(1)),
            Command::Advance(Millis::minutes(1)),
        ]);
        commands
    }
}
