//! Finds the fixes for a waiting pod by simulating every plausible command. Tests use it as an
//! oracle that is independent of the fixes that `tsunagu why` proposes.
//!
//! It does not try deleting PVCs, PVs or workloads, or changes that need a new value from the user.

use std::collections::{BTreeSet, HashSet};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Command, Damage, Eta, Forecast, Goal, HORIZON, Owner, PodId, TaintEffect, VolumePhase,
    WorkloadId, WorkloadKind, World,
};
use tsunagu_model::names::NodeId;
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
    fn rolls_back_or_scales_down(&self) -> bool {
        self.commands
            .iter()
            .any(|command| matches!(command, Command::RolloutUndo(_) | Command::Scale(..)))
    }

    fn cost(&self) -> Cost {
        let latest_recovery = match self.ready {
            Eta::Within(_, latest) | Eta::Uncertain(_, latest) => latest,
            Eta::Never => HORIZON,
        };
        Cost {
            damage: self.damage,
            is_uncertain: !matches!(self.ready, Eta::Within(..)),
            stopped_pods: self.stopped_pods.len(),
            rolls_back_or_scales_down: self.rolls_back_or_scales_down(),
            latest_recovery,
        }
    }
}

/// The sort key of a fix. Fields are compared in order, and lower is better.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    damage: Option<Damage>,
    is_uncertain: bool,
    stopped_pods: usize,
    rolls_back_or_scales_down: bool,
    latest_recovery: Millis,
}

/// Simulates each candidate fix on its own, and returns those that get the pod running.
///
/// Fixes are sorted from least to most harmful, by these criteria in order: data damage, whether
/// the result is uncertain, the number of stopped pods, whether the fix rolls back or scales down a
/// workload, and recovery time. For a pod that will start without action, only faster or more
/// certain fixes are returned.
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
            (Eta::Within(_, with_fix), Eta::Within(_, without_fix)) => with_fix < without_fix,
            (Eta::Uncertain(..), Eta::Within(..)) => false,
            (Eta::Uncertain(_, with_fix), Eta::Uncertain(_, without_fix)) => with_fix < without_fix,
            _ => true,
        };
        if is_better {
            fixes.push(fix);
        }
    }
    fixes.sort_by_key(CandidateFix::cost);
    fixes
}

/// Applies the commands to each of the forecast's variants of the cluster, and simulates until the
/// goal is reached. Returns `None` if a command is rejected or no variant reaches the goal.
pub fn evaluate_fix(
    forecast: &Forecast,
    goal: impl Into<Goal>,
    commands: Vec<Command>,
) -> Option<CandidateFix> {
    let (goal, current) = (goal.into(), forecast.world());
    let mut times = Vec::new();
    let mut damage = None;
    let mut stopped_pods = BTreeSet::new();
    for world in forecast.worlds() {
        let mut simulated = world.clone();
        for command in &commands {
            simulated.apply(command).ok()?;
        }
        let is_reached = simulated.run_until(HORIZON, |world| world.is_goal_reached(goal, current));
        times.push(is_reached.then(|| simulated.now() - world.now()));
        if is_reached {
            // Give briefly interrupted pods time to recover.
            simulated
                .apply(&Command::Advance(Millis::minutes(10)))
                .expect("time can always advance");
            damage = damage.max(damage_since(&simulated, world));
            stopped_pods.extend(stopped_since(&simulated, current));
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

/// Returns the pods that were running in `before` and are not now, unless their workload has
/// replaced them.
fn stopped_since(world: &World, before: &World) -> Vec<PodId> {
    let is_running = |world: &World, id: PodId| {
        let pod = world.pod(id).unwrap();
        pod.ready && pod.is_active()
    };
    let ready_count = |world: &World, id: WorkloadId| {
        let pods = &world.workload(id).unwrap().pods;
        pods.iter().filter(|&&pod| is_running(world, pod)).count()
    };
    let has_fewer_ready_pods =
        |owner: Owner| ready_count(world, owner.workload) < ready_count(before, owner.workload);
    before
        .pods()
        .filter(|&(id, _)| is_running(before, id) && !is_running(world, id))
        .filter(|(_, pod)| pod.owner.is_none_or(has_fewer_ready_pods))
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
    let existing_pods: Vec<PodId> = world
        .pods()
        .filter(|(_, pod)| !pod.removed)
        .map(|(id, _)| id)
        .collect();
    if target.node_id().is_none() && existing_pods.len() <= MAX_PODS_FOR_FULL_SEARCH {
        pods.extend(&existing_pods);
        nodes.extend(world.nodes().map(|(node, _)| node));
    }
    let volumes = refs().filter_map(|refs| refs.volume);
    let other_attachments = volumes
        .flat_map(|volume| world.attachments_of(volume))
        .filter(|attachment| target.node_id() != Some(attachment.node));

    let mut fixes = Vec::new();
    for attachment in other_attachments {
        let (volume, node) = (attachment.volume, attachment.node);
        nodes.push(node);
        // Only remove attachments that no pod on the node needs.
        if world
            .attach_detach()
            .scheduled_pods(node, volume)
            .is_empty()
        {
            fixes.push(vec![Command::RemoveAttachment(volume, node)]);
        }
    }
    for node in nodes {
        fixes.extend(node_fixes(world, node));
    }
    for pod in pods {
        fixes.extend(pod_fixes(world, pod, id).into_iter().map(|fix| vec![fix]));
    }
    for (id, volume) in world.volumes() {
        if matches!(volume.phase, VolumePhase::Released | VolumePhase::Failed) {
            fixes.push(vec![Command::ClearClaimRef {
                volume: id,
                uid_only: false,
            }]);
        }
    }

    let mut seen = HashSet::new();
    fixes.retain(|fix| seen.insert(fix.clone()));
    fixes
}

/// Returns the actions that could repair a node or release its pods and volumes.
fn node_fixes(world: &World, id: NodeId) -> Vec<Vec<Command>> {
    let node = world.node(id).unwrap();
    let mut fixes = Vec::new();
    if !node.is_reachable() {
        fixes.push(vec![Command::PowerOn(id), Command::Connect(id)]);
        fixes.push(vec![Command::TaintOutOfService(id, TaintEffect::NoExecute)]);
        fixes.push(vec![Command::DeleteNode(id)]);
    }
    if node.cordoned {
        fixes.push(vec![Command::Uncordon(id)]);
    }
    if node.out_of_service.is_some() {
        fixes.push(vec![Command::RemoveOutOfServiceTaint(id)]);
    }
    fixes
}

/// Returns the actions on a pod or its workload that could unblock `target`.
fn pod_fixes(world: &World, id: PodId, target: PodId) -> Vec<Command> {
    let pod = world.pod(id).unwrap();
    let is_unreachable = pod
        .node_id()
        .is_some_and(|node| !world.node(node).unwrap().is_reachable());
    let mut fixes = Vec::new();
    if pod.deletion_requested_at.is_none() {
        fixes.push(Command::DeletePod(id));
    }
    // Only force delete pods for which a graceful deletion is pending or cannot work.
    if pod.deletion_requested_at.is_some() || is_unreachable {
        fixes.push(Command::ForceDeletePod(id));
    }

    if let Some(Owner { workload, .. }) = pod.owner {
        let target_owner = world.pod(target).unwrap().owner;
        if target_owner.is_some_and(|owner| owner.workload == workload) {
            fixes.extend(workload_fixes(world, workload));
        } else {
            fixes.push(Command::Scale(workload, 0));
        }
    }
    fixes
}

/// Returns the changes that could unblock one of the workload's own pods.
fn workload_fixes(world: &World, id: WorkloadId) -> Vec<Command> {
    let workload = world.workload(id).unwrap();
    let pods = || workload.pods.iter().map(|&pod| world.pod(pod).unwrap());
    let mut fixes = Vec::new();
    if let WorkloadKind::RollingUpdate { .. } = workload.spec.kind {
        fixes.push(Command::SetStrategy(id, WorkloadKind::Recreate));
    }

    let pod_revisions = pods()
        .filter_map(|pod| pod.owner)
        .map(|owner| owner.revision);
    let set_revisions = workload.replica_sets.iter().map(|set| set.revision);
    let mut revisions = set_revisions.chain(pod_revisions);
    if revisions.any(|revision| revision != workload.revision) {
        fixes.push(Command::RolloutUndo(id));
    }

    let ready = pods().filter(|pod| pod.ready).count() as u32;
    if (1..workload.spec.replicas).contains(&ready) {
        fixes.push(Command::Scale(id, ready));
    }
    fixes
}
