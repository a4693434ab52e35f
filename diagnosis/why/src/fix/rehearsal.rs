//! Simulates the plans that do not come from the search for fixes: those of the catalog, and those
//! that only return or protect data.

use super::Fix;
use super::catalog::restarted_workload;
use super::simulation::{Simulation, workload_named};
use super::trial::{is_running, meets_aims};
use crate::diagnostic::Plan;
use crate::diagnostic::action::Action;
use crate::text::localized;
use tsunagu_convert::{Index, ObjectRef, is_accessible, name};
use tsunagu_effects::Change;
use tsunagu_model::cluster::{Command, Pod, VolumePhase, World};
use tsunagu_model::time::Millis;
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Fact, Kind, Node, ObservedState, ObservedTime, Volume, VolumeStatus, fact,
};

/// The number of further nodes that are simulated for each PV, in a large cluster.
const MAX_NODES: usize = 12;

/// Simulates `fix`, which `check` has made of `plan`. Returns both, after a step that raises the
/// quotas if they are in their way, or `None` if the fix does not work.
pub(super) fn rehearse(
    index: &Index<'_>,
    subject: &ObjectRef,
    (plan, fix): (Plan, Fix),
    check: impl Fn(Plan) -> (Plan, Fix),
) -> Option<(Plan, Fix)> {
    let Some(before) = initial_state(index, subject, fix.actions()) else {
        return Some((plan, fix));
    };
    if works(index, subject, &before, fix.actions()) {
        return Some((plan, fix));
    }
    let (plan, fix) = check(plan.after(raise_quotas(index.observed, &subject.namespace)?));
    works(index, subject, &before, fix.actions()).then_some((plan, fix))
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

/// Builds the part of the cluster that some actions change.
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
    if !slice.claims.iter().all(is_whole) {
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
    World::from_snapshot(index.snapshot(&slice)?).ok()
}

/// Returns whether all actions are accepted and meet their aims, and the pods come back.
fn works(index: &Index<'_>, subject: &ObjectRef, before: &World, actions: &[Action]) -> bool {
    let Some(mut end) = Simulation::run(before, actions).map(Simulation::settle) else {
        return false;
    };
    // A rollout has to reach the failing pod.
    let mut rollouts = actions.iter().filter_map(restarted_workload);
    let is_restarted =
        subject.kind == Kind::Pod && rollouts.any(|it| workload_named(before, it).is_some());
    let restarted = subject.find_pod(before).filter(|_| is_restarted);
    // The pods that would go even without the fix are not its loss.
    let idle = Simulation::run(before, &[]).map(Simulation::settle);
    let missing_anyway = idle.map_or(0, |it| missing_pods(before, &it));
    let is_back = |world: &World| {
        !(restarted.and_then(|it| world.pod(it))).is_some_and(Pod::is_active)
            && missing_pods(before, world) <= missing_anyway
    };
    // A large StatefulSet is still starting its pods, one after the other.
    let limit = Millis::minutes(before.pods().count() as u64);
    end.run_until(limit, is_back)
        && meets_aims(&end, actions)
        && !leaves_earlier_data(index.observed, &end, actions)
}

/// Returns how many pods no longer exist or no longer run. One that never ran has to come back, but
/// it need not run.
fn missing_pods(before: &World, after: &World) -> usize {
    let missing = |counts: fn(&Pod) -> bool| {
        let count = |world: &World| world.pods().filter(|(_, pod)| counts(pod)).count();
        count(before).saturating_sub(count(after))
    };
    missing(|pod| pod.is_active() && pod.owner.is_some()) + missing(is_running)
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
