//! The example from the guide to late binding in GKE Agent Sandbox: two nodes, a pool of two warm
//! sandboxes, and a volume outside the pool. A "claim" here is a SandboxClaim, not a PVC. The
//! orchestrator is the service that starts a session, by claiming a sandbox and mounting a volume.

use super::api::command::Command;
use super::api::object::{Agent, ContainerState, FileServer, Node, Pool, VolumePhase};
use super::api::spec::{
    Cascade, ClaimId, ClaimSpec, MountMethod, MountMode, MountTarget, PodId, ReadyLocation,
    SandboxId, Template, VolumeId, VolumeSpec,
};
use super::state::world::{Setup, World};
use crate::Model;
use crate::names::Name;
use alloc::vec;

/// The first claim in the example.
pub const SESSION: ClaimId = ClaimId(0);
/// The first volume in the example.
pub const VOLUME: VolumeId = VolumeId(0);
/// The first sandbox in the pool.
pub const SANDBOX: SandboxId = SandboxId(0);
/// The first pod of the first sandbox.
pub const POD: PodId = PodId(0);

/// Returns the guide's setup, in which the node daemon makes a separate NFS mount for each volume.
#[must_use]
pub fn setup() -> Setup {
    Setup {
        nodes: vec![
            Node::new(Name::new_unchecked("node-a")),
            Node::new(Name::new_unchecked("node-b")),
        ],
        template: Template::LATE_BINDING,
        pool: Pool {
            name: Name::new_unchecked("warm"),
            replicas: 2,
        },
        storage: FileServer {
            up: true,
            root_squash: false,
            mount_method: MountMethod::Nfs,
        },
    }
}

/// Returns the guide's example with both sandboxes warm.
#[must_use]
pub fn warm_world() -> World {
    let mut world = World::new(setup());
    world.run_until_stable();
    world
}

/// Returns the command that creates a session's claim, named `session-1` and so on.
#[must_use]
pub fn claim(session: usize) -> Command {
    Command::CreateClaim {
        spec: ClaimSpec::new(Name::numbered("session-", session)),
    }
}

/// Returns the command that provisions a session's volume. It is named `data-1` here, and
/// `session-1-pvc` in the guide.
#[must_use]
pub fn volume(session: usize) -> Command {
    Command::CreateVolume {
        spec: VolumeSpec::new(Name::numbered("data-", session)),
    }
}

impl World {
    /// Runs all actions that are due.
    pub fn run_until_stable(&mut self) {
        // This command is never rejected.
        let _ = self.apply(&Command::Settle);
    }

    /// Returns the orchestrator's next safe step to start a session: select a volume, add the
    /// finalizer, mount, then signal. Returns `None` while it waits for other components, and when
    /// it is done.
    #[must_use]
    pub fn next_start_step(&self, claim: ClaimId, volume: VolumeId) -> Option<Command> {
        let claim_object = self
            .claims
            .get(claim.index())
            .filter(|claim| !claim.removed && claim.deletion.is_none())?;
        if claim_object.volume.is_none() {
            return Some(Command::SelectVolume { claim, volume });
        }
        let bound = self.volumes.get(volume.index())?.phase == VolumePhase::Bound;
        let id = self.pod_of(claim)?;
        let pod = self.pod(id);
        if pod.containers != ContainerState::Running || pod.terminating || !bound {
            return None;
        }

        if !pod.finalizer {
            Some(Command::AddFinalizer { pod: id })
        } else if pod.mounts.is_empty() {
            Some(Command::BindMount {
                pod: id,
                volume,
                mode: MountMode::ReadWrite,
                target: MountTarget::Subdirectory,
            })
        } else if !pod.signaled {
            Some(Command::SignalReady {
                pod: id,
                location: ReadyLocation::Directory,
            })
        } else {
            None
        }
    }

    /// Returns the orchestrator's next safe step to pause a session: delete the claim, stop the
    /// agent, unmount, then remove the finalizers. Returns `None` once the claim no longer exists.
    #[must_use]
    pub fn next_pause_step(&self, claim: ClaimId) -> Option<Command> {
        let claim_object = self
            .claims
            .get(claim.index())
            .filter(|claim| !claim.removed)?;
        if claim_object.deletion.is_none() {
            return Some(Command::DeleteClaim {
                claim,
                cascade: Cascade::Background,
            });
        }

        if let Some(id) = self.pod_of(claim)
            && !self.pod(id).removed
            && self.has_mounts(id)
        {
            let pod = self.pod(id);
            if pod.containers == ContainerState::Running && pod.agent != Agent::Exited {
                return Some(Command::StopAgent { pod: id });
            }
            return Some(Command::Unmount {
                pod: id,
                lazy: false,
            });
        }
        Some(Command::RemoveFinalizers { claim })
    }
}
