//! Invariants that hold in every reachable state of the sandbox model.
//!
//! They hold even if a command bypasses a guard (a constraint on the order of steps). The damage
//! that a bypass causes is reported as a [`Violation`](crate::sandbox::Violation) instead. A claim
//! in this module is a SandboxClaim, not a PVC.

use super::world::World;
use crate::sandbox::api::object::{EmptyDirRemoval, MountPoint, SandboxOwner, SandboxPhase};

/// Returns the first invariant that is violated.
pub(crate) fn check_invariants(world: &World) -> Option<&'static str> {
    for (id, claim) in world.claim_ids().zip(&world.claims) {
        let is_owned = |sandbox| world.sandbox(sandbox).owner == SandboxOwner::Claim(id);
        if claim.sandbox.is_some_and(|sandbox| !is_owned(sandbox)) {
            return Some("a claim refers to a sandbox that it does not own");
        }
    }
    for (id, sandbox) in world.sandbox_ids().zip(&world.sandboxes) {
        let SandboxOwner::Claim(claim) = sandbox.owner else {
            continue;
        };
        let owned_by_claim = world.sandboxes.iter().filter(|other| {
            other.owner == SandboxOwner::Claim(claim) && other.phase != SandboxPhase::Deleted
        });
        if sandbox.phase != SandboxPhase::Deleted && owned_by_claim.count() > 1 {
            return Some("a claim owns two sandboxes");
        }
        if sandbox.pod.is_some_and(|pod| world.pod(pod).sandbox != id) {
            return Some("a sandbox refers to another sandbox's pod");
        }
    }
    for pod in &world.pods {
        if pod.removal == EmptyDirRemoval::Done
            && (pod.top_mount_in_empty_dir().is_some() || pod.mount_point != MountPoint::Absent)
        {
            return Some("a removed emptyDir still has contents");
        }
        if pod.removed && pod.finalizer {
            return Some("a pod was removed despite its finalizer");
        }
    }
    None
}
