//! Simulates the plans that do not come from the search for fixes: those of the catalog, and those
//! that only return or protect data.

use super::Fix;
use super::catalog::restarted_workload;
use super::simulation::{Simulation, workload_named};
use super::trial::meets_aims;
use crate::diagnostic::Plan;
use crate::diagnostic::action::Action;
use crate::text::localized;
use std::cell::LazyCell;
use std::collections::BTreeMap;
use tsunagu_convert::{Index, ObjectRef, is_accessible, name, ordinal};
use tsunagu_effects::Change;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Command, Operation, Pod, PodPhase, VolumePhase, WorkloadId, WorkloadKind, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_parser::observed::{
    self, Claim, ClaimStatus, Fact, Kind, Node, ObservedState, ObservedTime, Volume, VolumeStatus,
    fact,
};

/// The number of further nodes that are simulated for each PV, in a large cluster.
const MAX_NODES: usize = 12;

/// Simulates `fix`, which `check` has made of `plan`. Returns both, after a step that raises the
/// quotas if they are in their way. If the fix does not work, returns a pod that does not come
/// back, or else `subject`.
pub(super) fn rehearse(
    index: &Index<'_>,
    subject: &ObjectRef,
    (plan, fix): (Plan, Fix),
    check: impl Fn(Plan) -> (Plan, Fix),
) -> Result<(Plan, Fix), ObjectRef> {
    let Some(before) = initial_state(index, subject, fix.actions()) else {
        return Ok((plan, fix));
    };
    let Err(failed) = run(index, subject, &before, fix.actions()) else {
        return Ok((plan, fix));
    };
    let raise = raise_quotas(index.observed, &subject.namespace).ok_or(failed)?;
    let (plan, fix) = check(plan.after(raise));
    run(index, subject, &before, fix.actions()).map(|()| (plan, fix))
}

/// Returns a manual step that raises the ResourceQuotas of a namespace.
pub(super) fn raise_quotas(input: &ObservedState, namespace: &str) -> Option<Plan> {
    let quotas = Vec::from_iter(input.quotas.in_namespace(namespace).map(|it| &it.meta));
    // The new limits are up to the user, so the simulation removes the quotas instead.
    let removals = quotas.iter().filter_map(|quota| {
        let namespace = name(quota.namespace_or_default())?;
        Some(Action::manual(Command::DeleteQuota(
            namespace,
            name(&quota.name)?,
        )))
    });
    let list = Vec::from_iter(quotas.iter().map(|it| it.name.as_str())).join(", ");
    let description = localized!(
        "新しい Pod や PVC を拒否しないよう、ResourceQuota ({list}) を引き上げるか、要求されている requests と limits を設定します。",
        "Raise the ResourceQuota ({list}), or set the requests and limits that it requires, so that new pods and PVCs are admitted."
    );
    (!quotas.is_empty()).then(|| Plan::new(description, removals))
}

/// Builds the part of the cluster that some actions change, if the input has all of it.
fn initial_state(index: &Index<'_>, subject: &ObjectRef, actions: &[Action]) -> Option<World> {
    let input = index.observed;
    let changes = Vec::from_iter(actions.iter().flat_map(Action::changes));
    changes
        .iter()
        .find(|it| !matches!(it, Change::Retain(_) | Change::CreateVolume))?;
    let volumes = actions
        .iter()
        .filter_map(|it| input.volumes.get("", &it.volume()?.name));
    let volumes = Vec::from_iter(volumes);
    let targets = actions.iter().filter_map(Action::target);
    let targets = Vec::from_iter(
        targets
            .chain(changes.iter().filter_map(Change::workload))
            .chain([subject]),
    );
    let of_kind = |kind| targets.iter().filter(move |it| it.kind == kind);
    let mut pods = Vec::from_iter(of_kind(Kind::Pod).filter_map(|it| it.find(&input.pods)));
    pods.extend(targets.iter().flat_map(|it| index.pods_of(it)));
    let claims = of_kind(Kind::Pvc).filter_map(|it| it.find(&input.claims));
    let claims = Vec::from_iter(claims);
    let set = of_kind(Kind::StatefulSet).find_map(|it| it.find(&input.stateful_sets));

    let mut slice = index.slice(pods, &claims, set);
    slice.claims.retain(|claim| claim.status.is_some());
    slice
        .volumes
        .retain(|it| it.is_bound() || it.claim_ref().is_some());
    slice.volumes.extend(&volumes);
    let earlier = of_kind(Kind::Pvc).flat_map(|it| index.volumes_naming(it));
    slice.volumes.extend(earlier);
    slice.volumes.sort_by_key(|it| &it.meta.name);
    slice.volumes.dedup_by_key(|it| &it.meta.name);
    let is_whole = |it: &&Claim| it.is_pending() || index.volume_of(it).is_some();
    // A StatefulSet creates a pod only after those before it.
    let lacks_replicas = |pod: &&observed::Pod| {
        matches!(pod.controller(), Some((Kind::StatefulSet, _)))
            && input.controller_of(pod).is_none()
            && ordinal(pod).is_some_and(|it| it as usize >= slice.pods.len())
    };
    if !slice.claims.iter().all(is_whole) || slice.pods.iter().any(lacks_replicas) {
        return None;
    }
    let fits = |node: &&Node| {
        let mut pods = slice.pods.iter();
        node.is_schedulable() && pods.any(|pod| pod.allows(node) && index.has_room(node, pod))
    };
    let near = |volume: &Volume| {
        let nodes = input
            .nodes
            .iter()
            .filter(|node| is_accessible(volume, node));
        Vec::from_iter(nodes.filter(fits).take(MAX_NODES))
    };
    let used = slice
        .pods
        .iter()
        .filter_map(|pod| input.nodes.get("", pod.node_name()?));
    let mut nodes = Vec::from_iter(used.chain(slice.volumes.iter().flat_map(|it| near(it))));
    nodes.extend(input.nodes.iter().filter(fits).take(MAX_NODES));
    nodes.sort_by_key(|it| &it.meta.name);
    nodes.dedup_by_key(|it| &it.meta.name);
    slice.nodes = nodes;
    let mut world = World::from_snapshot(index.snapshot(&slice)?).ok()?;
    // The other pods that fail their probes go on doing so, until they are replaced.
    let ids = Vec::from_iter(world.pods().map(|(id, _)| id));
    for (id, pod) in ids.into_iter().zip(&slice.pods) {
        if pod.has_started() && !pod.is_ready() && ObjectRef::from_object(*pod) != *subject {
            world.apply(&Command::Stall(Operation::Start(id))).ok()?;
        }
    }
    Some(world)
}

/// Checks that all actions are accepted and meet their aims, and that the pods come back.
fn run(
    index: &Index<'_>,
    subject: &ObjectRef,
    before: &World,
    actions: &[Action],
) -> Result<(), ObjectRef> {
    let end = settle(before, actions).ok_or_else(|| subject.clone())?;
    if let Some(pod) = lost_pod(before, &end) {
        return Err(ObjectRef::new(
            Kind::Pod,
            pod.spec.namespace.as_str(),
            pod.name.as_str(),
        ));
    }
    let reaches_subject = |workload: &ObjectRef| {
        // The rollout of a StatefulSet waits for a pod that is not Ready.
        let is_held_up = workload.kind == Kind::StatefulSet
            && !index.pods_of(workload).iter().all(|it| it.is_ready());
        let pod = subject.find_pod(before).and_then(|it| end.pod(it));
        let remains = workload_named(before, workload).is_some() && pod.is_some_and(Pod::is_active);
        subject.kind != Kind::Pod || !(is_held_up || remains)
    };
    let is_unfinished = |action: &Action| {
        let Action::DeleteClaim(claim) = action else {
            return false;
        };
        let claim = claim.find_claim(&end).and_then(|it| end.claim(it));
        claim.is_some_and(|it| it.deletion_requested_at.is_some())
    };
    let works = (actions.iter().filter_map(restarted_workload)).all(reaches_subject)
        && !actions.iter().any(is_unfinished)
        && meets_aims(&end, actions)
        && !leaves_earlier_data(index.observed, &end, actions);
    works.ok_or_else(|| subject.clone())
}

fn settle(before: &World, actions: &[Action]) -> Option<World> {
    let mut end = Simulation::run(before, actions)?.settle();
    // A large StatefulSet is still starting its pods, one after the other.
    end.run_until(Millis::minutes(before.pods().count() as u64), |_| false);
    Some(end)
}

/// What a pod is counted as. Any pod of a Deployment can take the place of another.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Role<'w> {
    Replica(WorkloadId),
    RunningReplica(WorkloadId),
    Running(&'w Name),
}

fn roles<'w>(world: &World, pod: &'w Pod, runs: bool) -> impl Iterator<Item = Role<'w>> + use<'w> {
    let id = pod.owner.map(|it| it.workload);
    let running = match id.zip(id.and_then(|it| world.workload(it))) {
        Some((id, it)) if it.spec.kind != WorkloadKind::StatefulSet => Role::RunningReplica(id),
        _ => Role::Running(&pod.name),
    };
    let roles = [id.map(Role::Replica), runs.then_some(running)];
    let is_active = pod.is_active();
    roles.into_iter().flatten().filter(move |_| is_active)
}

/// Returns whether a pod runs, Ready or not, on a node that is up.
fn is_running(world: &World, pod: &Pod) -> bool {
    let node = pod.node_id().and_then(|it| world.node(it));
    pod.is_active() && pod.phase == PodPhase::Running && node.is_some_and(|it| it.is_ready())
}

fn count_roles(world: &World, runs: impl Fn(&World, &Pod) -> bool) -> BTreeMap<Role<'_>, usize> {
    let mut counts = BTreeMap::new();
    for (_, pod) in world.pods() {
        for role in roles(world, pod, runs(world, pod)) {
            *counts.entry(role).or_default() += 1;
        }
    }
    counts
}

/// Returns a pod that a fix stops and that nothing replaces. One that had a node has to run again,
/// unless it would not run without the fix either.
fn lost_pod<'w>(before: &'w World, end: &World) -> Option<&'w Pod> {
    let has_node = |_: &World, pod: &Pod| pod.node_id().is_some();
    let (expected, found) = (count_roles(before, has_node), count_roles(end, is_running));
    let idle = LazyCell::new(|| settle(before, &[]));
    let anyway = LazyCell::new(|| idle.as_ref().map(|it| count_roles(it, is_running)));
    let is_lost = |role: Role<'_>| {
        let count = |it: &BTreeMap<Role<'_>, usize>| it.get(&role).copied().unwrap_or(0);
        count(&found) < count(&expected)
            && anyway.as_ref().is_none_or(|it| count(&found) < count(it))
    };
    let mut stopped = before
        .pods()
        .filter(|(id, _)| !end.pod(*id).is_some_and(|it| is_running(end, it)));
    stopped.find_map(|(_, pod)| {
        roles(before, pod, has_node(before, pod))
            .any(is_lost)
            .then_some(pod)
    })
}

/// Returns whether a diagnosis of the final state would again find earlier data for a PVC that the
/// actions have moved. That takes the ages of the PVs.
fn leaves_earlier_data(input: &ObservedState, end: &World, actions: &[Action]) -> bool {
    let now = ObservedTime::from_timestamp(input.now.map(|it| it + 1));
    let mut state = ObservedState::default();
    for (_, simulated) in end
        .volumes()
        .filter(|(_, it)| it.phase != VolumePhase::Deleted)
    {
        let Some(mut volume) = input.volumes.get("", simulated.spec.name.as_str()).cloned() else {
            continue;
        };
        let (status, owner) = match (simulated.phase, end.claim_name_of(simulated)) {
            (VolumePhase::Bound, Some(owner)) => (VolumeStatus::Bound, owner),
            (VolumePhase::Released, Some(owner)) => (VolumeStatus::Released, owner),
            _ => continue,
        };
        let (namespace, claim_name) = (owner.0.as_str(), owner.1.as_str());
        let is_bound = status == VolumeStatus::Bound;
        if is_bound != volume.is_bound() {
            (volume.phase_since, volume.is_picked) = (now, volume.is_picked && !is_bound);
        }
        volume.claim = fact(format!("{namespace}/{claim_name}"), 0);
        volume.status = Some(Fact::new(status, 0));
        if is_bound && volume.meta.creation_timestamp.timestamp.is_some() {
            let mut claim = Claim::default();
            (claim.meta.namespace, claim.meta.name) = (namespace.into(), claim_name.into());
            claim.meta.creation_timestamp = now;
            claim.status = Some(Fact::new(ClaimStatus::Bound, 0));
            claim.volume = fact(&volume.meta.name, 0);
            state.claims.insert(claim);
        }
        state.volumes.insert(volume);
    }
    let index = Index::new(&state);
    let moved = actions
        .iter()
        .filter(|it| matches!(it, Action::DeleteClaim(_)));
    let mut moved = moved.filter_map(Action::target);
    moved.any(|it| it.find(&state.claims).is_some() && !index.earlier_data(it).volumes.is_empty())
}
