//! The article's example: two nodes, a pool of two warm sandboxes, and a volume outside the pool.

use super::api::command::Command;
use super::api::object::{Agent, Containers, Node, Pool, Storage, VolumePhase};
use super::api::spec::{
    Access, Cascade, ClaimId, ClaimSpec, Mark, Mode, PodId, SandboxId, Strategy, Target, Template, VolumeId,
    VolumeSpec,
};
use super::state::world::{Setup, World};
use crate::Model;
use crate::place::Name;

/// The first claim in the example.
pub const SESSION: ClaimId = ClaimId(0);
/// The first volume in the example.
pub const VOLUME: VolumeId = VolumeId(0);
/// The first sandbox in the pool.
pub const SANDBOX: SandboxId = SandboxId(0);
/// The first pod of the first sandbox.
pub const POD: PodId = PodId(0);

/// Returns the article's setup, in which the daemon mounts each volume individually.
#[must_use]
pub fn setup() -> Setup {
    Setup {
        nodes: [Node::new(Name::made("node-a")), Node::new(Name::made("node-b"))].into(),
        template: Template::LATE,
        pool: Pool { name: Name::made("warm"), replicas: 2, strategy: Strategy::OnReplenish, exists: true },
        storage: Storage { up: true, squash: false, access: Access::Nfs },
    }
}

/// Returns the article's example with both sandboxes warm.
#[must_use]
pub fn board() -> World {
    let mut world = World::new(setup());
    world.settled();
    world
}

/// Returns the command that creates a session's claim, named `session-1` and so on as in the
/// article.
#[must_use]
pub fn claim(session: usize) -> Command {
    Command::Claim { spec: ClaimSpec::new(Name::numbered("session-", session)) }
}

/// Returns the command that provisions a session's volume. It is named `data-1` here, and
/// `session-1-pvc` in the article.
#[must_use]
pub fn volume(session: usize) -> Command {
    Command::Provision { spec: VolumeSpec::new(Name::numbered("data-", session)) }
}

impl World {
    /// Runs all actions that are due.
    pub fn settled(&mut self) {
        // This command is never rejected.
        let _ = self.apply(&Command::Settle);
    }

    /// Returns a careful orchestrator's next step to start a session: select a volume, add the
    /// finalizer, mount, then signal. Returns `None` while it waits for other components, and when
    /// it is done.
    #[must_use]
    pub fn next_to_use(&self, claim: ClaimId, volume: VolumeId) -> Option<Command> {
        let known = self.claims.get(claim.index()).filter(|claim| !claim.gone && claim.deleting.is_none())?;
        if known.volume.is_none() {
            return Some(Command::Select { claim, volume });
        }
        let bound = self.volumes.get(volume.index())?.phase == VolumePhase::Bound;
        let id = self.pod_of(claim)?;
        let pod = self.pod(id);
        if pod.containers != Containers::Running || pod.deleting || !bound {
            return None;
        }
        Some(match () {
            () if !pod.finalizer => Command::Protect { pod: id },
            () if pod.mounts.is_empty() => {
                Command::Bind { pod: id, volume, mode: Mode::ReadWrite, target: Target::Subdirectory }
            }
            () if !pod.told => Command::Signal { pod: id, mark: Mark::Directory },
            () => return None,
        })
    }

    /// Returns a careful orchestrator's next step to pause a session: delete the claim, stop the
    /// agent, unmount, then remove the finalizers. Returns `None` when only other components have
    /// work left.
    #[must_use]
    pub fn next_to_pause(&self, claim: ClaimId) -> Option<Command> {
        let known = self.claims.get(claim.index()).filter(|claim| !claim.gone)?;
        if known.deleting.is_none() {
            return Some(Command::DeleteClaim { claim, cascade: Cascade::Background });
        }
        let pod = self.pod_of(claim).filter(|&pod| !self.pod(pod).gone);
        let stops = |&pod: &PodId| {
            let known = self.pod(pod);
            known.containers == Containers::Running && known.agent != Agent::Ended && self.bound(pod)
        };
        if let Some(pod) = pod.filter(stops) {
            return Some(Command::StopAgent { pod });
        }
        if let Some(pod) = pod.filter(|&pod| self.bound(pod)) {
            return Some(Command::Unbind { pod, lazy: false });
        }
        Some(Command::Release { claim })
    }
}
