//! The commands worth offering in the current state. Some of them may be rejected.

use crate::sandbox::api::command::Command;
use crate::sandbox::api::object::{Agent, Belongs, Containers, Health, Life, Pod, VolumePhase};
use crate::sandbox::api::spec::{Cascade, Mark, Mode, PodId, Target};
use crate::sandbox::state::world::World;
use crate::testing::Explorable;
use alloc::vec::Vec;

impl Explorable for World {
    /// Returns the commands for each claim, pod, sandbox, volume and node, followed by the actions
    /// that are due. Commands that need input, such as a name or template, are left to the caller.
    fn offers(&self) -> Vec<Command> {
        let mut moves = Vec::new();
        for (claim, known) in self.claim_ids().zip(&self.claims).filter(|(_, claim)| !claim.gone) {
            for volume in self.volume_ids() {
                let there = matches!(self.vol(volume).phase, VolumePhase::Pending | VolumePhase::Bound);
                if there && self.vol(volume).owner.is_none() && known.volume != Some(volume) {
                    moves.push(Command::Select { claim, volume });
                }
            }
            moves.push(Command::DeleteClaim { claim, cascade: Cascade::Background });
            moves.push(Command::DeleteClaim { claim, cascade: Cascade::Foreground });
            moves.push(Command::Release { claim });
            moves.push(Command::ExpireClaim { claim });
        }
        for (id, pod) in self.pod_ids().zip(&self.pods) {
            self.moves_of_pod(id, pod, &mut moves);
        }
        for (sandbox, known) in self.sandbox_ids().zip(&self.sandboxes) {
            match known.life {
                Life::Gone => continue,
                Life::Suspended => moves.push(Command::Resume { sandbox }),
                Life::Running if known.owner != Belongs::Pool => moves.push(Command::Suspend { sandbox }),
                Life::Running | Life::Expired => {}
            }
            moves.push(Command::DeleteSandbox { sandbox });
        }
        for (volume, known) in self.volume_ids().zip(&self.volumes) {
            if matches!(known.phase, VolumePhase::Pending | VolumePhase::Bound) && known.owner.is_none() {
                moves.push(Command::DeleteVolume { volume });
            }
        }
        for (node, known) in self.node_ids().zip(&self.nodes) {
            match known.health {
                Health::Up => {
                    moves.extend([Command::Kill { node }, Command::CutOff { node }, Command::Drain { node }]);
                }
                Health::Dead | Health::CutOff => {
                    moves.extend([Command::Revive { node }, Command::Fence { node }]);
                }
            }
            moves.push(match known.daemon {
                true => Command::StopDaemon { node },
                false => Command::StartDaemon { node },
            });
        }
        moves.push(if self.storage.up { Command::StorageDown } else { Command::StorageUp });
        moves.extend(self.due());
        moves
    }
}

impl World {
    fn moves_of_pod(&self, id: PodId, pod: &Pod, moves: &mut Vec<Command>) {
        if let Some(volume) = self.volume_for(id).filter(|_| !pod.gone) {
            if !pod.finalizer {
                moves.push(Command::Protect { pod: id });
            }
            let (mode, target) = (Mode::ReadWrite, Target::Subdirectory);
            moves.push(Command::Bind { pod: id, volume, mode, target });
            moves.push(Command::Signal { pod: id, mark: Mark::Directory });
        }
        if !pod.mounts.is_empty() {
            moves.push(Command::Unbind { pod: id, lazy: false });
            moves.push(Command::Unbind { pod: id, lazy: true });
        }
        if pod.containers == Containers::Running && self.lives(pod) {
            if matches!(pod.agent, Agent::Working(_)) {
                moves.push(Command::Write { pod: id });
            }
            if pod.agent != Agent::Ended {
                moves.push(Command::StopAgent { pod: id });
            }
        }
        if !pod.gone {
            moves.push(Command::DeletePod { pod: id, force: false });
            moves.push(Command::Evict { pod: id });
        }
    }
}
