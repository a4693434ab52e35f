//! Finds the fixes for a waiting pod by simulating every plausible command. Tests use it as an
//! oracle that is independent of the fixes that `tsunagu why` proposes.
//!
//! It does not try deleting PVCs, PVs or workloads, or changes that need a new value from the user.

use std::collections::BTreeSet;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Command, Damage, Eta, Forecast, Goal, HORIZON, Owner, PodId, TaintEffect, VolumePhase,
    WorkloadId, WorkloadKind, World,
};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::Millis;

/// In a cluster with more pods than this, only pods that a blocker refers to are considered for
/// deletion.
const MAX_PODS_FOR_FULL_SEARCH: usize = 30;

/// A sequence of commands that unblocks a goal, and its cost.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CandidateFix {
    /// The commands, in order. [`Command::PowerOn`] followed by [`Command::Connect`] stands for
    /// repairing a node.
    pub commands: Vec<Command>,
    /// When the goal is reached after the commands.
    pub ready: Eta,
    /// The worst possible damage to the contents of a volume.
    pub damage: Option<Damage>,
    /// The pods that are running now and are neither running nor replaced afterwards.
    pub stopped_pods: BTreeSet<PodId>,
}

impl CandidateFix {
    /// Returns `true` if the fix gives up something that the user asked for: a new revision or a
    /// replica.
    fn abandons_intent(&self) -> bool {
        self.commands
            .iter()
            .any(|command| matches!(command, Command::RolloutUndo(_) | Command::Scale(..)))
    }

    fn cost(&self) -> (Option<Damage>, bool, usize, bool, Millis) {
        let (certain, latest) = match self.ready {
            Eta::Within(_, latest) => (true, latest),
            Eta::Uncertain(_, latest) => (false, latest),
            Eta::Never => (false, HORIZON),
        };
        (
            self.damage,
            !certain,
            self.stopped_pods.len(),
            self.abandons_intent(),
            latest,
        )
    }
}

/// Searches all single actions for those that get a pod running. The fixes of `tsunagu why` are
/// tested against this search.
///
/// The least harmful fix comes first: no damage, then a certain result, then the fewest stopped
/// pods, then no abandoned rollout or replicas, then the fastest. For a pod that will start without
/// action, only faster or more certain fixes are returned.
pub fn search_fixes(forecast: &Forecast, pod: PodId) -> Vec<CandidateFix> {
    let current = forecast.world();
    if current.pod(pod).is_none() || current.is_goal_reached(pod.into(), current) {
        return Vec::new();
    }
    let mut fixes: Vec<CandidateFix> = Vec::new();
    let baseline = forecast.eta(pod);
    for commands in candidate_fixes(current, pod) {
        let Some(fix) = evaluate_fix(forecast, pod, commands) else {
            continue;
        };
        let is_better = match (fix.ready, baseline) {
            (Eta::Within(_, ours), Eta::Within(_, theirs)) => ours < theirs,
            (Eta::Uncertain(..), Eta::Within(..)) => false,
            (Eta::Uncertain(_, ours), Eta::Uncertain(_, theirs)) => ours < theirs,
            _ => true,
        };
        if is_better {
            fixes.insert(
                fixes.partition_point(|other| other.cost() <= fix.cost()),
                fix,
            );
        }
    }
    fixes
}

/// Simulates the commands and evaluates them against a goal. Returns `None` if they do not help or
/// are rejected.
pub fn evaluate_fix(
    forecast: &Forecast,
    goal: impl Into<Goal>,
    commands: Vec<Command>,
) -> Option<CandidateFix> {
    let (goal, current) = (goal.into(), forecast.world());
    let (mut times, mut damage, mut stopped_pods) = (Vec::new(), None, BTreeSet::new());
    for world in forecast.worlds() {
        let mut end = world.clone();
        for command in &commands {
            end.apply(command).ok()?;
        }
        let is_reached = end.run_until(HORIZON, |world| world.is_goal_reached(goal, current));
        times.push(is_reached.then(|| end.now() - world.now()));
        if is_reached {
            // Give briefly interrupted pods time to recover.
            end.apply(&Command::Advance(Millis::minutes(10)))
                .expect("time can always advance");
            damage = damage.max(damage_since(&end, world));
            stopped_pods.extend(stopped_since(&end, current));
        }
    }
    let ready = Eta::from_runs(&times);
    (ready != Eta::Never).then_some(CandidateFix {
        commands,
        ready,
        damage,
        stopped_pods,
    })
}

/// Returns the pods that were running in `before` and are not now, unless their workload has made
/// up for them.
fn stopped_since(world: &World, before: &World) -> Vec<PodId> {
    let ready_count = |world: &World, id: WorkloadId| {
        let pods = world
            .workload(id)
            .unwrap()
            .pods
            .iter()
            .map(|&id| world.pod(id).unwrap());
        pods.filter(|pod| pod.ready && pod.is_active()).count()
    };
    let has_fewer =
        |owner: Owner| ready_count(world, owner.workload) < ready_count(before, owner.workload);
    let was_running = before
        .pods()
        .filter(|(_, pod)| pod.ready && pod.is_active());
    let is_running = |id: PodId| world.pod(id).unwrap().ready && world.pod(id).unwrap().is_active();
    was_running
        .filter(|(id, pod)| !is_running(*id) && pod.owner.is_none_or(has_fewer))
        .map(|(id, _)| id)
        .collect()
}

/// Returns the worst damage that any volume has suffered since `before`.
fn damage_since(world: &World, before: &World) -> Option<Damage> {
    let previous_damage = |id| before.volume(id).and_then(|volume| volume.damage());
    let volumes = world
        .volumes()
        .map(|(id, volume)| (previous_damage(id), volume.damage()));
    volumes
        .filter(|(before, now)| now > before)
        .filter_map(|(_, now)| now)
        .max()
}

/// Returns the actions that a user could try in order to get a pod running.
fn candidate_fixes(world: &World, id: PodId) -> Vec<Vec<Command>> {
    let target = world.pod(id).unwrap();
    let blockers = world.pod_blockers(id);
    let refs = || blockers.iter().map(|blocker| &blocker.refs);
    let mut pods: Vec<PodId> = refs()
        .flat_map(|refs| [refs.pod, refs.other_pod])
        .flatten()
        .collect();
    let mut nodes: Vec<NodeId> = refs()
        .flat_map(|refs| [refs.node, refs.other_node])
        .flatten()
        .collect();
    let live: Vec<PodId> = world
        .pods()
        .filter(|(_, pod)| !pod.removed)
        .map(|(id, _)| id)
        .collect();
    if target.node_id().is_none() && live.len() <= MAX_PODS_FOR_FULL_SEARCH {
        pods.extend(&live);
        nodes.extend(world.nodes().map(|(node, _)| node));
    }
    let volumes = refs().filter_map(|refs| refs.volume);
    let elsewhere = volumes
        .flat_map(|volume| world.attachments_of(volume))
        .filter(|attachment| target.node_id() != Some(attachment.node));
    let mut fixes: Vec<Vec<Command>> = Vec::new();
    let mut add = |commands: &[Command]| {
        if !fixes.iter().any(|fix| fix == commands) {
            fixes.push(commands.into());
        }
    };
    for attachment in elsewhere {
        nodes.push(attachment.node);
        // Only remove attachments that no pod on the node needs.
        if world
            .attach_detach()
            .scheduled_pods(attachment.node, attachment.volume)
            .is_empty()
        {
            add(&[Command::RemoveAttachment(
                attachment.volume,
                attachment.node,
            )]);
        }
    }
    for id in nodes {
        let node = world.node(id).unwrap();
        if !node.is_reachable() {
            add(&[Command::PowerOn(id), Command::Connect(id)]);
            add(&[Command::TaintOutOfService(id, TaintEffect::NoExecute)]);
            add(&[Command::DeleteNode(id)]);
        }
        if node.cordoned {
            add(&[Command::Uncordon(id)]);
        }
        if node.out_of_service.is_some() {
            add(&[Command::RemoveOutOfServiceTaint(id)]);
        }
    }
    for pod in pods {
        let pod_object = world.pod(pod).unwrap();
        let unreachable = pod_object
            .node_id()
            .is_some_and(|node| !world.node(node).unwrap().is_reachable());
        if pod_object.deletion_timestamp.is_none() {
            add(&[Command::DeletePod(pod)]);
        }
        // Only force delete pods for which a graceful deletion is pending or cannot work.
        if pod_object.deletion_timestamp.is_some() || unreachable {
            add(&[Command::ForceDeletePod(pod)]);
        }
        let Some(owner) = pod_object.owner.map(|owner| owner.workload) else {
            continue;
        };
        if target.owner.is_none_or(|target| target.workload != owner) {
            add(&[Command::Scale(owner, 0)]);
            continue;
        }
        let workload = world.workload(owner).unwrap();
        if let WorkloadKind::RollingUpdate { .. } = workload.spec.kind {
            add(&[Command::SetStrategy(owner, WorkloadKind::Recreate)]);
        }
        let pod_revisions = workload
            .pods
            .iter()
            .filter_map(|&id| Some(world.pod(id)?.owner?.revision));
        if workload
            .replica_sets
            .iter()
            .map(|set| set.revision)
            .chain(pod_revisions)
            .any(|other| other != workload.revision)
        {
            add(&[Command::RolloutUndo(owner)]);
        }
        let ready = workload
            .pods
            .iter()
            .filter(|&&pod| world.pod(pod).unwrap().ready)
            .count() as u32;
        if (1..workload.spec.replicas).contains(&ready) {
            add(&[Command::Scale(owner, ready)]);
        }
    }
    let released = |phase| matches!(phase, VolumePhase::Released | VolumePhase::Failed);
    let released = world.volumes().filter(|(_, volume)| released(volume.phase));
    released.for_each(|(id, _)| add(&[Command::ClearClaimRef(id, false)]));
    fixes
}
