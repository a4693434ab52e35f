//! The commands that tests explore from the current state. Some of them may be rejected.

use crate::sandbox::api::command::Command;
use crate::sandbox::api::object::{
    Agent, ContainerState, NodeHealth, Pod, SandboxOwner, SandboxPhase, VolumePhase,
};
use crate::sandbox::api::spec::{Cascade, MountMode, MountTarget, PodId, ReadyLocation};
use crate::sandbox::state::world::World;
use crate::testing::Explorable;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns the commands for each claim, pod, sandbox, volume and node, followed by the actions
    /// that are due. Commands that need input, such as a name or template, are left to the caller.
    fn candidate_commands(&self) -> Vec<Command> {
        let mut commands = Vec::new();
        for (claim, object) in self
            .claim_ids()
            .zip(&self.claims)
            .filter(|(_, claim)| !claim.removed)
        {
            for volume in self.volume_ids() {
                let exists = matches!(
                    self.volume(volume).phase,
                    VolumePhase::Pending | VolumePhase::Bound
                );
                if exists && self.volume(volume).owner.is_none() && object.volume != Some(volume) {
                    commands.push(Command::SelectVolume { claim, volume });
                }
            }
            commands.push(Command::DeleteClaim {
                claim,
                cascade: Cascade::Background,
            });
            commands.push(Command::DeleteClaim {
                claim,
                cascade: Cascade::Foreground,
            });
            commands.push(Command::RemoveFinalizers { claim });
            commands.push(Command::ExpireClaim { claim });
        }
        for (id, pod) in self.pod_ids().zip(&self.pods) {
            self.push_pod_commands(id, pod, &mut commands);
        }
        for (sandbox, object) in self.sandbox_ids().zip(&self.sandboxes) {
            match object.phase {
                SandboxPhase::Deleted => continue,
                SandboxPhase::Suspended => commands.push(Command::Resume { sandbox }),
                SandboxPhase::Running if object.owner != SandboxOwner::Pool => {
                    commands.push(Command::Suspend { sandbox })
                }
                SandboxPhase::Running | SandboxPhase::Expired => {}
            }
            commands.push(Command::DeleteSandbox { sandbox });
        }
        for (volume, object) in self.volume_ids().zip(&self.volumes) {
            if matches!(object.phase, VolumePhase::Pending | VolumePhase::Bound)
                && object.owner.is_none()
            {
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
            commands.push(match object.daemon_running {
                true => Command::StopDaemon { node },
                false => Command::StartDaemon { node },
            });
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
    fn push_pod_commands(&self, id: PodId, pod: &Pod, commands: &mut Vec<Command>) {
        if let Some(volume) = self.volume_for(id).filter(|_| !pod.removed) {
            if !pod.finalizer {
                commands.push(Command::AddFinalizer { pod: id });
            }
            let (mode, target) = (MountMode::ReadWrite, MountTarget::Subdirectory);
            commands.push(Command::BindMount {
                pod: id,
                volume,
                mode,
                target,
            });
            commands.push(Command::SignalReady {
                pod: id,
                location: ReadyLocation::Directory,
            });
        }
        if !pod.mounts.is_empty() {
            commands.push(Command::Unmount {
                pod: id,
                lazy: false,
            });
            commands.push(Command::Unmount {
                pod: id,
                lazy: true,
            });
        }
        if pod.containers == ContainerState::Running && self.is_running(pod) {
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
