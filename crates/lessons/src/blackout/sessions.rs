//! The sessions in their sandboxes: at work before, and asked afterwards whether they can go on.

use super::layout::{Layout, Part};
use strum::IntoStaticStr;
use tsunagu_model::Model;
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::sandbox::{
    Agent, ClaimId, Command, Containers, Cwd, Health, Rule, Setup, VolumeId, World, board,
};

/// How a session stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum Standing {
    /// Its agent works on its volume, whether or not anybody can reach it.
    #[strum(serialize = "works")]
    Works,
    /// Its agent runs and waits for the file server.
    #[strum(serialize = "hangs")]
    Hangs,
    /// It stopped. Nothing can be written, so nothing is done about it.
    #[strum(serialize = "unwritten")]
    Unwritten,
    /// It stopped, and a careful orchestrator brings it back, in its sandbox or another.
    #[strum(serialize = "resumable")]
    Resumable,
    /// So it does once its silent node is said to be off for certain; before that this guard stands.
    #[strum(serialize = "after-fencing")]
    AfterFencing(Rule),
    /// It stopped, and this is in the way.
    #[strum(serialize = "blocked")]
    Blocked(Rule),
    /// Nobody is to be blamed: what it needs is being made.
    #[strum(serialize = "waits")]
    Waits,
}

impl Standing {
    /// The stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// What stands in the way.
    #[must_use]
    pub const fn rule(self) -> Option<Rule> {
        match self {
            Standing::AfterFencing(rule) | Standing::Blocked(rule) => Some(rule),
            _ => None,
        }
    }
}

/// More steps than a session takes from claim to work, or back.
const STEPS: usize = 16;

/// As many sessions at work as the layout has, each on the volume of its number.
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

/// What a careful orchestrator does until the session works; the rule that stopped it.
fn use_it(world: &mut World, claim: ClaimId, volume: VolumeId) -> Result<(), Rule> {
    for _ in 0..STEPS {
        let Some(next) = world.next_to_use(claim, volume) else { break };
        world.apply(&next).map_err(|refusal| refusal.rule)?;
        world.settled();
    }
    Ok(())
}

/// And until it is put away.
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

/// The node of a session's pod, if that is silent.
fn silent(world: &World, claim: ClaimId) -> Option<NodeId> {
    let node = world.pods()[world.pod_of(claim)?.index()].node?;
    (world.nodes()[node.index()].health != Health::Up).then_some(node)
}

/// How a session stands, tried on copies.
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

/// Puts the session away and takes its volume into another one; whether that works then.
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
