//! Sets up the sandbox sessions before an outage, and checks afterwards whether they can resume.
//!
//! A session is an agent that runs in a sandbox pod and works on a volume on the file server.

use super::layout::{Layout, MachineRole};
use strum::{IntoStaticStr, VariantNames};
use tsunagu_model::Model;
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::sandbox::{
    ClaimId, ClaimSpec, Command, Node, NodeHealth, Rule, VolumeId, World, presets,
};

/// The status of a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum SessionStatus {
    /// The agent is working on its volume, even if its node is unreachable.
    Working,
    /// The agent is running but blocked on the file server.
    Hung,
    /// The session has stopped, and cannot be resumed while the API is not writable.
    ApiUnavailable,
    /// The session has stopped, and can be resumed in the same sandbox or in another one.
    Resumable,
    /// The session can resume once its unreachable node is fenced. Until then, this rule blocks it.
    ResumableAfterFencing(Rule),
    /// The session has stopped, and this rule blocks it.
    Blocked(Rule),
    /// Nothing blocks the session, but its new sandbox is not ready yet.
    Pending,
}

impl SessionStatus {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the rule that blocks the session, if any.
    #[must_use]
    pub const fn rule(self) -> Option<Rule> {
        match self {
            SessionStatus::ResumableAfterFencing(rule) | SessionStatus::Blocked(rule) => Some(rule),
            _ => None,
        }
    }
}

/// An upper bound on the number of steps needed to start or pause a session.
const MAX_STEPS: usize = 16;

/// Returns a sandbox model in which all of the layout's sessions are running. Each session uses the
/// volume that has the same index as its SandboxClaim.
pub(super) fn with_active_sessions(layout: &Layout) -> World {
    let mut setup = presets::setup();
    setup.nodes = layout
        .machines_with_role(MachineRole::Node)
        .map(|index| Node::new(layout.machines()[index].name.clone()))
        .collect();
    setup.pool.replicas = layout.sessions() as u32;
    let mut world = World::new(setup);
    world.run_until_stable();

    for session in 1..=layout.sessions() {
        for command in [presets::claim(session), presets::volume(session)] {
            // Each session has its own names, so neither object exists yet.
            let _ = world.apply(&command);
        }
        world.run_until_stable();
        if let (Some(claim), Some(volume)) = (world.claim_ids().last(), world.volume_ids().last()) {
            // Nothing has failed yet, so no step is rejected.
            let _ = start_session(&mut world, claim, volume);
        }
    }
    world
}

/// Applies the steps from [`World::next_start_step`] until there are none left. Returns the rule
/// that rejected a step, if any.
fn start_session(world: &mut World, claim: ClaimId, volume: VolumeId) -> Result<(), Rule> {
    for _ in 0..MAX_STEPS {
        let Some(next) = world.next_start_step(claim, volume) else {
            break;
        };
        world.apply(&next).map_err(|rejection| rejection.rule)?;
        world.run_until_stable();
    }
    Ok(())
}

/// Applies the steps from [`World::next_pause_step`] until there are none left.
fn pause_session(world: &mut World, claim: ClaimId) -> Result<(), Rule> {
    for _ in 0..MAX_STEPS {
        let Some(next) = world.next_pause_step(claim) else {
            break;
        };
        world.apply(&next).map_err(|rejection| rejection.rule)?;
        world.run_until_stable();
    }
    Ok(())
}

/// Returns `true` if the SandboxClaim's agent is working on the volume and is not blocked.
fn is_working(world: &World, claim: ClaimId, volume: VolumeId) -> bool {
    world.pod_of(claim).is_some_and(|id| {
        let pod = world.pod(id);
        pod.works_in(volume) && world.is_running(pod) && pod.blocked_write.is_none()
    })
}

/// Returns the node of the session's pod if that node is not healthy.
fn unreachable_node(world: &World, claim: ClaimId) -> Option<NodeId> {
    let node = world.pod(world.pod_of(claim)?).node?;
    (world.nodes()[node.index()].health != NodeHealth::Up).then_some(node)
}

/// Determines the status of a session by trying to resume it on copies of the state.
pub(super) fn session_status(
    world: &World,
    claim: ClaimId,
    volume: VolumeId,
    is_api_writable: bool,
) -> SessionStatus {
    if is_working(world, claim, volume) {
        return if world.storage().up {
            SessionStatus::Working
        } else {
            SessionStatus::Hung
        };
    }
    if !is_api_writable {
        return SessionStatus::ApiUnavailable;
    }

    let mut in_place = world.clone();
    if start_session(&mut in_place, claim, volume).is_ok() && is_working(&in_place, claim, volume) {
        return SessionStatus::Resumable;
    }
    match resume_elsewhere(world, claim, volume) {
        Ok(true) => SessionStatus::Resumable,
        Ok(false) => SessionStatus::Pending,
        Err(rule) => status_after_fencing(world, claim, volume, rule),
    }
}

/// Returns the status of a session that `rule` blocks, by trying again with its node fenced.
fn status_after_fencing(
    world: &World,
    claim: ClaimId,
    volume: VolumeId,
    rule: Rule,
) -> SessionStatus {
    let Some(node) = unreachable_node(world, claim) else {
        return SessionStatus::Blocked(rule);
    };
    let mut fenced = world.clone();
    if fenced.apply(&Command::Fence { node }).is_err() {
        return SessionStatus::Blocked(rule);
    }
    fenced.run_until_stable();
    match resume_elsewhere(&fenced, claim, volume) {
        Ok(true) => SessionStatus::ResumableAfterFencing(rule),
        Ok(false) => SessionStatus::Blocked(rule),
        Err(other) => SessionStatus::Blocked(other),
    }
}

/// Pauses the session, which deletes its SandboxClaim, and mounts its volume in a new session.
/// Returns whether the new session is working, or the rule that rejected one of the steps.
fn resume_elsewhere(world: &World, claim: ClaimId, volume: VolumeId) -> Result<bool, Rule> {
    let mut world = world.clone();
    pause_session(&mut world, claim)?;
    let name = Name::numbered("resumed-", claim.index() + 1);
    let spec = ClaimSpec::new(name);
    world
        .apply(&Command::CreateClaim { spec })
        .map_err(|rejection| rejection.rule)?;
    world.run_until_stable();
    let Some(new_claim) = world.claim_ids().last() else {
        return Ok(false);
    };
    start_session(&mut world, new_claim, volume)?;
    Ok(is_working(&world, new_claim, volume))
}
