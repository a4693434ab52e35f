//! Sets up the sandbox sessions before an outage, and checks afterwards whether they can resume.

use super::layout::{Layout, Part};
use strum::IntoStaticStr;
use tsunagu_model::Model;
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::sandbox::{
    Agent, ClaimId, Command, Containers, Cwd, Health, Rule, Setup, VolumeId, World, board,
};

/// The status of a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum Standing {
    /// The agent is working on its volume, whether or not it is reachable.
    #[strum(serialize = "works")]
    Works,
    /// The agent is running but blocked on the file server.
    #[strum(serialize = "hangs")]
    Hangs,
    /// The session has stopped, and nothing can be done because the API is not writable.
    #[strum(serialize = "unwritten")]
    Unwritten,
    /// The session has stopped, and a careful orchestrator can resume it in the same sandbox or
    /// another one.
    #[strum(serialize = "resumable")]
    Resumable,
    /// The session can resume once its unreachable node is fenced. Until then, this rule blocks it.
    #[strum(serialize = "after-fencing")]
    AfterFencing(Rule),
    /// The session has stopped, and this rule blocks it.
    #[strum(serialize = "blocked")]
    Blocked(Rule),
    /// Nothing blocks the session, but what it needs is still being created.
    #[strum(serialize = "waits")]
    Waits,
}

impl Standing {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the rule that blocks the session, if any.
    #[must_use]
    pub const fn rule(self) -> Option<Rule> {
        match self {
            Standing::AfterFencing(rule) | Standing::Blocked(rule) => Some(rule),
            _ => None,
        }
    }
}

/// An upper bound on the number of steps needed to start or pause a session.
const STEPS: usize = 16;

/// Returns a sandbox model with the layout's number of active sessions. Each uses the volume with
/// the same index.
pub(super) fn at_work(layout: &Layout) -> World {
    let usual = board::setup();
    let node = |at: usize| tsunagu_model::sandbox::Node::new(layout.machines()[at].name.clone());
    let mut pool = usual.pool.clone();
    pool.replicas = layout.sessions() as u32;
    let mut world = World::new(Setup { nodes: layout.of(Part::Node).map(node).collect(), pool, ..usual });
    world.settled();
    for session in 1..=layout.sessions() {
        for command in [board::claim(session), board::volume(session)] {
            let _ = world.apply(&command);
        }
        world.settled();
        if let (Some(claim), Some(volume)) = (world.claim_ids().last(), world.volume_ids().last()) {
            let _ = use_it(&mut world, claim, volume);
        }
    }
    world
}

/// Runs the steps of a careful orchestrator until the session is working. Returns the rule that
/// rejected a step, if any.
fn use_it(world: &mut World, claim: ClaimId, volume: VolumeId) -> Result<(), Rule> {
    for _ in 0..STEPS {
        let Some(next) = world.next_to_use(claim, volume) else { break };
        world.apply(&next).map_err(|refusal| refusal.rule)?;
        world.settled();
    }
    Ok(())
}

/// Runs the steps of a careful orchestrator until the session is paused.
fn pause_it(world: &mut World, claim: ClaimId) -> Result<(), Rule> {
    for _ in 0..STEPS {
        let Some(next) = world.next_to_pause(claim) else { break };
        world.apply(&next).map_err(|refusal| refusal.rule)?;
        world.settled();
    }
    Ok(())
}

fn works(world: &World, claim: ClaimId, volume: VolumeId) -> bool {
    world.pod_of(claim).is_some_and(|pod| {
        let pod = &world.pods()[pod.index()];
        let inside = matches!(pod.agent, Agent::Working(Cwd::Volume(own, _)) if own == volume);
        inside && world.lives(pod) && !pod.hung
    })
}

/// Returns the node of the session's pod if that node is not healthy.
fn silent(world: &World, claim: ClaimId) -> Option<NodeId> {
    let node = world.pods()[world.pod_of(claim)?.index()].node?;
    (world.nodes()[node.index()].health != Health::Up).then_some(node)
}

/// Determines the status of a session by trying to resume it on copies of the state.
pub(super) fn standing(world: &World, claim: ClaimId, volume: VolumeId, writes: bool) -> Standing {
    if works(world, claim, volume) {
        return if world.storage().up { Standing::Works } else { Standing::Hangs };
    }
    if !writes {
        return Standing::Unwritten;
    }
    let mut here = world.clone();
    if use_it(&mut here, claim, volume).is_ok() && works(&here, claim, volume) {
        return Standing::Resumable;
    }
    match elsewhere(world, claim, volume) {
        Ok(true) => Standing::Resumable,
        Ok(false) => Standing::Waits,
        Err(rule) => {
            let mut fenced = world.clone();
            let node = silent(world, claim).filter(|&node| fenced.apply(&Command::Fence { node }).is_ok());
            fenced.settled();
            match node.map(|_| elsewhere(&fenced, claim, volume)) {
                Some(Ok(true)) => Standing::AfterFencing(rule),
                Some(Err(other)) => Standing::Blocked(other),
                _ => Standing::Blocked(rule),
            }
        }
    }
}

/// Pauses the session and moves its volume to a new one. Returns whether the new session works.
fn elsewhere(world: &World, claim: ClaimId, volume: VolumeId) -> Result<bool, Rule> {
    let mut world = world.clone();
    pause_it(&mut world, claim)?;
    let name = Name::numbered("again-", claim.index() + 1);
    let spec = tsunagu_model::sandbox::ClaimSpec::new(name);
    world.apply(&Command::Claim { spec }).map_err(|refusal| refusal.rule)?;
    world.settled();
    let Some(again) = world.claim_ids().last() else { return Ok(false) };
    use_it(&mut world, again, volume)?;
    let runs =
        |pod: tsunagu_model::sandbox::PodId| world.pods()[pod.index()].containers == Containers::Running;
    Ok(world.pod_of(again).is_some_and(runs) && works(&world, again, volume))
}
