//! The commands that tests explore from the current state. Some of them may be rejected.

use crate::sandbox::api::command::Command;
use crate::sandbox::api::object::{
    Agent, Claim, NodeHealth, Pod, SandboxOwner, SandboxPhase, VolumePhase,
};
use crate::sandbox::api::spec::{Cascade, ClaimId, MountMode, MountTarget, PodId, ReadyLocation};
use crate::sandbox::state::world::World;
use crate::testing::Explorable;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns the commands for each claim, pod, sandbox, volume and node, followed by the actions
    /// that are due. Commands that need input, such as a name, are left to the caller.
    fn candidate_commands(&self) -> Vec<Command> {
        let mut commands = Vec::new();
        for (id, claim) in self.claim_ids().zip(&self.claims) {
            if !claim.removed {
                self.push_claim_commands(id, claim, &mut commands);
            }
        }
        for (id, pod) in self.pod_ids().zip(&self.pods) {
            self.push_pod_commands(id, pod, &mut commands);
        }
        for (sandbox, object) in self.sandbox_ids().zip(&self.sandboxes) {
            match object.phase {
                SandboxPhase::Deleted => continue,
                SandboxPhase::Running if object.owner != SandboxOwner::Pool => {
                    commands.push(Command::Suspend { sandbox })
                }
                SandboxPhase::Running | SandboxPhase::Suspended | SandboxPhase::Expired => {}
            }
            commands.push(Command::DeleteSandbox { sandbox });
        }
        for (volume, object) in self.volume_ids().zip(&self.volumes) {
            if object.phase != VolumePhase::Deleted {
                commands.push(Command::DeleteVolume { volume });
            }
        }
        for (node, object) in self.node_ids().zip(&self.nodes) {
            match object.health {
                NodeHealth::Up => {
                    commands.extend([
                        Command::PowerOff { node },
                        Command::Disconnect { node },
                        Command::Drain { node },
                    ]);
                }
                NodeHealth::PoweredOff | NodeHealth::Partitioned => {
                    commands.extend([Command::RestoreNode { node }, Command::Fence { node }]);
                }
            }
        }
        commands.push(if self.storage.up {
            Command::StorageDown
        } else {
            Command::StorageUp
        });
        commands.extend(self.due_actions());
        commands
    }
}

impl World {
    fn push_claim_commands(&self, id: ClaimId, claim: &Claim, commands: &mut Vec<Command>) {
        for volume in self.volume_ids() {
            if self.volume(volume).phase != VolumePhase::Deleted && claim.volume != Some(volume) {
                commands.push(Command::SelectVolume { claim: id, volume });
            }
        }
        for cascade in [Cascade::Background, Cascade::Foreground] {
            commands.push(Command::DeleteClaim { claim: id, cascade });
        }
        commands.push(Command::RemoveFinalizers { claim: id });
        commands.push(Command::ExpireClaim { claim: id });
    }

    fn push_pod_commands(&self, id: PodId, pod: &Pod, commands: &mut Vec<Command>) {
        if !pod.removed
            && let Some(claim) = self.claim_of(id)
            && let Some(volume) = self.claims[claim.index()].volume
        {
            if !pod.finalizer {
                commands.push(Command::AddFinalizer { pod: id });
            }
            commands.push(Command::BindMount {
                pod: id,
                volume,
                mode: MountMode::ReadWrite,
                target: MountTarget::Subdirectory,
            });
            commands.push(Command::SignalReady {
                pod: id,
                location: ReadyLocation::Directory,
            });
        }
        if !pod.mounts.is_empty() {
            for lazy in [false, true] {
                commands.push(Command::Unmount { pod: id, lazy });
            }
        }
        if self.is_running(pod) {
            if matches!(pod.agent, Agent::Working(_)) {
                commands.push(Command::Write { pod: id });
            }
            if pod.agent != Agent::Exited {
                commands.push(Command::StopAgent { pod: id });
            }
        }
        if !pod.removed {
            commands.push(Command::DeletePod {
                pod: id,
                force: false,
            });
            commands.push(Command::Evict { pod: id });
        }
    }
}
