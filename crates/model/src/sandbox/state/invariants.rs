//! What holds in every world that can be reached, with guards or past them. What can go wrong past
//! a guard is a [`Harm`](crate::sandbox::Harm) and stands in `harm.rs`.

use super::world::World;
use crate::sandbox::api::object::{Belongs, Life, MountPoint, Removal, Sandbox, Volume, VolumePhase};

pub(crate) fn broken(world: &World) -> Option<&'static str> {
    for (id, claim) in world.claim_ids().zip(&world.claims) {
        let own = |sandbox| world.sandbox(sandbox).owner == Belongs::Claim(id);
        if claim.sandbox.is_some_and(|sandbox| !own(sandbox)) {
            return Some("a claim refers to a sandbox that it does not own");
        }
    }
    for (id, sandbox) in world.sandbox_ids().zip(&world.sandboxes) {
        let Belongs::Claim(claim) = sandbox.owner else { continue };
        let twice = world.sandbox_ids().filter(|&other| {
            let other = world.sandbox(other);
            other.owner == Belongs::Claim(claim) && other.life != Life::Gone
        });
        if sandbox.life != Life::Gone && twice.count() > 1 {
            return Some("a claim owns two sandboxes");
        }
        if sandbox.pod.is_some_and(|pod| world.pod(pod).sandbox != id) {
            return Some("a sandbox refers to another sandbox's pod");
        }
    }
    if world.pool.exists && world.surplus().is_none() && members(world) > world.pool.replicas as usize {
        return Some("a pool has more members than its desired count");
    }
    for pod in &world.pods {
        if pod.removal == Removal::Done
            && (pod.top_inside().is_some() || pod.mount_point != MountPoint::Absent)
        {
            return Some("a removed emptyDir still has contents");
        }
        if pod.gone && pod.finalizer {
            return Some("a pod was removed despite its finalizer");
        }
    }
    let owned = |volume: &Volume| {
        volume.owner.is_some_and(|id| world.sandbox(id).life == Life::Gone)
            && volume.phase == VolumePhase::Bound
    };
    if world.volumes.iter().any(owned) {
        return Some("a disk outlived the sandbox that owns it");
    }
    None
}

/// Returns the number of unclaimed pool members that have not been deleted.
fn members(world: &World) -> usize {
    let free = |sandbox: &&Sandbox| sandbox.owner == Belongs::Pool && sandbox.life != Life::Gone;
    world.sandboxes.iter().filter(free).count()
}
