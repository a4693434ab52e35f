//! Finds the fixes for a waiting pod by simulating every plausible command. Tests use it as an
//! oracle that is independent of the fixes that `tsunagu why` proposes.
//!
//! It does not try deleting PVCs, PVs or workloads, or changes that need a new value from the user.

use std::collections::BTreeSet;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Command, Damage, Effect, Forecast, Goal, HORIZON, Owner, PodId, VolumePhase, When, WorkloadId,
    WorkloadKind, World,
};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::Millis;

/// In a cluster with more pods than this, only pods involved in the wait are considered for
/// deletion.
const FEW: usize = 30;

/// A sequence of commands that ends a wait, and its cost.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WayOut {
    /// The commands, in order. [`Command::PowerOn`] followed by [`Command::Connect`] stands for
    /// repairing a node.
    pub commands: Vec<Command>,
    /// When the goal is reached after the commands.
    pub ready: When,
    /// The worst possible damage to the contents of a volume.
    pub damage: Option<Damage>,
    /// The pods that are running now and are neither running nor replaced afterwards.
    pub stops: BTreeSet<PodId>,
}

impl WayOut {
    /// Returns `true` if the fix gives up something that the user asked for: a new revision or a
    /// replica.
    fn gives_up(&self) -> bool {
        self.commands.iter().any(|command| matches!(command, Command::Undo(_) | Command::Scale(..)))
    }

    fn harm(&self) -> (Option<Damage>, bool, usize, bool, Millis) {
        let (sure, latest) = match self.ready {
            When::Within(_, to) => (true, to),
            When::Perhaps(_, to) => (false, to),
            When::Never => (false, HORIZON),
        };
        (self.damage, !sure, self.stops.len(), self.gives_up(), latest)
    }
}

/// Searches all single actions for those that get a pod running. The fixes of `tsunagu why` are
/// tested against this search.
///
/// The least harmful fix comes first: no damage, then a certain result, then the fewest stopped
/// pods, then no abandoned rollout or replicas, then the fastest. For a pod that will start without
/// action, only faster or more certain fixes are returned.
pub fn ways_out(forecast: &Forecast, pod: PodId) -> Vec<WayOut> {
    let now = forecast.world();
    if now.pod(pod).is_none() || now.reached(pod.into(), now) {
        return Vec::new();
    }
    let mut ways: Vec<WayOut> = Vec::new();
    let itself = forecast.ready(pod);
    for commands in candidates(now, pod) {
        let Some(way) = try_out(forecast, pod, commands) else { continue };
        let quicker = match (way.ready, itself) {
            (When::Within(_, ours), When::Within(_, theirs)) => ours < theirs,
            (When::Perhaps(..), When::Within(..)) => false,
            (When::Perhaps(_, ours), When::Perhaps(_, theirs)) => ours < theirs,
            _ => true,
        };
        if quicker {
            ways.insert(ways.partition_point(|other| other.harm() <= way.harm()), way);
        }
    }
    ways
}

/// Simulates the commands and evaluates them against a goal. Returns `None` if they do not help or
/// are rejected.
pub fn try_out(forecast: &Forecast, goal: impl Into<Goal>, commands: Vec<Command>) -> Option<WayOut> {
    let (goal, now) = (goal.into(), forecast.world());
    let (mut all, mut damage, mut stops) = (Vec::new(), None, BTreeSet::new());
    for world in forecast.worlds() {
        let mut end = world.clone();
        for command in &commands {
            end.apply(command).ok()?;
        }
        let reached = end.run_until(HORIZON, |world| world.reached(goal, now));
        all.push(reached.then(|| end.now() - world.now()));
        if reached {
            // Give briefly interrupted pods time to recover.
            end.apply(&Command::Advance(Millis::minutes(10))).expect("time can always advance");
            damage = damage.max(new_damage(&end, world));
            stops.extend(stopped(&end, now));
        }
    }
    let ready = When::of(&all);
    (ready != When::Never).then_some(WayOut { commands, ready, damage, stops })
}

/// Returns the pods that were running in `before` and are not now, unless their workload has made
/// up for them.
fn stopped(world: &World, before: &World) -> Vec<PodId> {
    let ready = |world: &World, id: WorkloadId| {
        let pods = world.workload(id).unwrap().pods.iter().map(|&id| world.pod(id).unwrap());
        pods.filter(|pod| pod.ready && pod.active()).count()
    };
    let fewer = |owner: Owner| ready(world, owner.workload) < ready(before, owner.workload);
    let ran = before.pods().filter(|(_, pod)| pod.ready && pod.active());
    let runs = |id: PodId| world.pod(id).unwrap().ready && world.pod(id).unwrap().active();
    ran.filter(|(id, pod)| !runs(*id) && pod.owner.is_none_or(fewer)).map(|(id, _)| id).collect()
}

/// Returns the worst damage that any volume has suffered since `before`.
fn new_damage(world: &World, before: &World) -> Option<Damage> {
    let had = |id| before.volume(id).and_then(|volume| volume.damage());
    let volumes = world.volumes().map(|(id, volume)| (had(id), volume.damage()));
    volumes.filter(|(before, now)| now > before).filter_map(|(_, now)| now).max()
}

/// Returns the actions that a user could try in order to get a pod running.
fn candidates(world: &World, id: PodId) -> Vec<Vec<Command>> {
    let asked = world.pod(id).unwrap();
    let why = world.why(id);
    let about = || why.iter().map(|link| &link.about);
    let mut pods: Vec<PodId> = about().flat_map(|about| [about.pod, about.other]).flatten().collect();
    let mut nodes: Vec<NodeId> = about().flat_map(|about| [about.node, about.holder]).flatten().collect();
    let live: Vec<PodId> = world.pods().filter(|(_, pod)| !pod.gone).map(|(id, _)| id).collect();
    if asked.on().is_none() && live.len() <= FEW {
        pods.extend(&live);
        nodes.extend(world.nodes().map(|(node, _)| node));
    }
    let volumes = about().filter_map(|about| about.volume);
    let held =
        volumes.flat_map(|volume| world.attachments_of(volume)).filter(|one| asked.on() != Some(one.node));
    let mut ways: Vec<Vec<Command>> = Vec::new();
    let mut add = |commands: &[Command]| {
        if !ways.iter().any(|way| way == commands) {
            ways.push(commands.into());
        }
    };
    for attachment in held {
        nodes.push(attachment.node);
        // Only remove attachments that no pod on the node needs.
        if world.attach_detach().wishes(attachment.node, attachment.volume).is_empty() {
            add(&[Command::RemoveAttachment(attachment.volume, attachment.node)]);
        }
    }
    for id in nodes {
        let node = world.node(id).unwrap();
        if !node.answering() {
            add(&[Command::PowerOn(id), Command::Connect(id)]);
            add(&[Command::TaintOutOfService(id, Effect::NoExecute)]);
            add(&[Command::DeleteNode(id)]);
        }
        if node.cordoned {
            add(&[Command::Uncordon(id)]);
        }
        if node.out_of_service.is_some() {
            add(&[Command::Untaint(id)]);
        }
    }
    for pod in pods {
        let found = world.pod(pod).unwrap();
        let silent = found.on().is_some_and(|node| !world.node(node).unwrap().answering());
        if found.deleted.is_none() {
            add(&[Command::DeletePod(pod)]);
        }
        // Only force delete pods for which a graceful deletion is pending or cannot work.
        if found.deleted.is_some() || silent {
            add(&[Command::ForceDeletePod(pod)]);
        }
        let Some(owner) = found.owner.map(|owner| owner.workload) else { continue };
        if asked.owner.is_none_or(|asked| asked.workload != owner) {
            add(&[Command::Scale(owner, 0)]);
            continue;
        }
        let workload = world.workload(owner).unwrap();
        if let WorkloadKind::RollingUpdate { .. } = workload.spec.kind {
            add(&[Command::SetStrategy(owner, WorkloadKind::Recreate)]);
        }
        let pod_revisions = workload.pods.iter().filter_map(|&id| Some(world.pod(id)?.owner?.revision));
        if workload
            .sets
            .iter()
            .map(|set| set.revision)
            .chain(pod_revisions)
            .any(|other| other != workload.revision)
        {
            add(&[Command::Undo(owner)]);
        }
        let ready = workload.pods.iter().filter(|&&pod| world.pod(pod).unwrap().ready).count() as u32;
        if (1..workload.spec.replicas).contains(&ready) {
            add(&[Command::Scale(owner, ready)]);
        }
    }
    let kept = |phase| matches!(phase, VolumePhase::Released | VolumePhase::Failed);
    let kept = world.volumes().filter(|(_, volume)| kept(volume.phase));
    kept.for_each(|(id, _)| add(&[Command::ClearClaimRef(id, false)]));
    ways
}
