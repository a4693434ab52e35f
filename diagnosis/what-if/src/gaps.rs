//! Finds the gaps that make a verdict "inconclusive". A gap is something that the result depends
//! on, but that is missing from the input or is not simulated.

use crate::Action;
use crate::simulation::{Simulation, covering_budgets};
use crate::target::{Target, find_override};
use tsunagu_convert::coverage::{Coverage, Gap};
use tsunagu_convert::{Index, ordinal, workload_key};
use tsunagu_effects::{Destination, Effects, Reversal};
use tsunagu_model::cluster::{PodImpact, Taint};
use tsunagu_parser::observed::{
    ClusterAmbiguity, FormatObject, Kind, Node, Observation, ObservedState, Pod, ResourceQuota,
    VolumeStatus, Workload, fact,
};
use tsunagu_parser::parse::KubectlArgs;

/// The labels that mark a node that runs the API server or etcd.
const CONTROL_PLANE_LABELS: [&str; 3] = [
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
    "node-role.kubernetes.io/etcd",
];

/// Returns the gaps in the input that rule out any simulation.
pub(crate) fn input_gaps(observed: &ObservedState, action: &Action) -> Vec<Gap> {
    let mut kinds = vec![Kind::Pod, Kind::Node];
    if let Action::Scale {
        namespace,
        kind,
        name,
        replicas,
    } = action
    {
        let creates_claims = |set: &Workload| {
            let enforced = find_override(observed, set, *replicas).map_or(0, |(_, count)| count);
            enforced.max(*replicas) > set.replicas && !set.claim_templates.is_empty()
        };
        kinds.push(*kind);
        if observed
            .manifest(*kind, namespace, name)
            .is_some_and(creates_claims)
        {
            kinds.push(Kind::StorageClass);
        }
    }
    // Require the PVC list whenever a PV is bound, even if no pod mounts it. A pod can own a PVC
    // without mounting it, and deleting the pod then deletes the PVC.
    let has_bound_volumes = observed
        .volumes
        .iter()
        .any(|volume| volume.status.is(VolumeStatus::Bound));
    kinds.extend(action.removed_kind().filter(|it| *it != Kind::Namespace));
    if action.removed_kind() == Some(Kind::Deployment) {
        kinds.push(Kind::ReplicaSet);
    }
    if has_bound_volumes || action.removed_kind().is_some() {
        kinds.push(Kind::Pvc);
    }

    let mut gaps: Vec<Gap> = kinds
        .into_iter()
        .filter(|kind| !observed.lists(*kind))
        .map(Gap::MissingKind)
        .collect();
    if observed.has_incomplete_document {
        gaps.push(Gap::Truncated);
    }
    if observed.cluster_ambiguity == Some(ClusterAmbiguity::Mixed) {
        gaps.push(Gap::MixedClusters);
    }
    if observed
        .pods
        .iter()
        .any(|pod| pod.status.is_some() && !pod.constraints.from_manifest)
    {
        gaps.push(Gap::NoManifests);
    }
    gaps
}

/// Returns the policy kinds that could change the result and that the input does not list. If
/// `Namespace` is among them, it is the last.
pub(crate) fn unlisted_policies(
    observed: &ObservedState,
    action: &Action,
    creates_pods: bool,
) -> Vec<Kind> {
    let kinds = [
        (Kind::DisruptionBudget, action.uses_eviction()),
        (Kind::Autoscaler, action.replicas() > Some(0)),
        (Kind::ResourceQuota, creates_pods),
        (Kind::LimitRange, creates_pods),
        (Kind::Namespace, creates_pods),
    ];
    kinds
        .into_iter()
        .filter_map(|(kind, matters)| (matters && !observed.lists(kind)).then_some(kind))
        .collect()
}

/// Returns whether the input shows that an unlisted kind was not requested, or that access to it
/// was forbidden. Only then is it a gap. A kind that is merely absent is assumed to have no effect.
pub(crate) fn is_known_unread(observed: &ObservedState, kind: Kind) -> bool {
    observed.request_known || observed.forbidden.contains(&kind)
}

/// Returns the gaps that concern the action as a whole.
pub(crate) fn action_gaps<'s>(
    index: &Index<'s>,
    action: &Action,
    target: &Target<'s>,
    simulation: &Simulation<'s>,
) -> Vec<Gap> {
    let observed = index.observed;
    let mut gaps = crate::deletion::gaps(index, target, simulation);
    if action.removed_kind() == Some(Kind::Namespace) {
        gaps.push(Gap::NamespaceContents);
    }
    if let (Some(taint), Action::Taint { node, .. }) = (action.disruptive_taint(), action)
        && *taint.key == *Taint::OUT_OF_SERVICE
    {
        gaps.push(Gap::Fencing { node: node.clone() });
    }
    if let Some(namespaces) = limited_scope(observed) {
        gaps.push(Gap::LimitedScope(namespaces));
    }
    let creates_pods = !simulation.likely.pods.is_empty() && action.removed_kind().is_none();
    gaps.extend(policy_gaps(index, action, target, creates_pods));
    if action.removed_kind().is_none() {
        gaps.extend(quota_contenders(index, target, simulation));
    }
    if let Some(workload) = target.scaled {
        gaps.extend(scale_gaps(index, action, target, workload));
    }

    let mut coverage = Coverage::new(index);
    if action.is_outage() {
        for node in target.nodes.iter().filter(|node| is_control_plane(node)) {
            gaps.push(Gap::ControlPlane {
                node: node.meta.name.clone(),
            });
        }
    } else {
        for pod in &target.pods {
            coverage.check_finalizers(pod);
        }
    }
    for pod in &simulation.slice.pods {
        if pod.meta.deletion_requested_at.is_some() {
            coverage.check_finalizers(pod);
            if is_overdue(observed, pod) {
                gaps.push(Gap::Unhealthy(Kind::Pod.format_object(pod.name())));
            }
        }
    }
    gaps.extend(coverage.gaps);

    if creates_pods {
        for pod in simulation
            .unhealthy_pods()
            .filter(|pod| is_being_scheduled(pod))
        {
            gaps.push(Gap::Pending(pod.name().into()));
        }
    }

    let is_simulated = simulation.slice.membership();
    let preempts =
        !simulation.likely.preempted.is_empty() || !simulation.arbitrary.preempted.is_empty();
    let is_unsimulated_victim = |pod: &Pod| simulation.may_preempt(pod) && !is_simulated(pod);
    if preempts || observed.pods.iter().any(is_unsimulated_victim) {
        gaps.push(Gap::Preemption);
    }
    gaps
}

/// Returns the gaps in the policies that apply to the action.
fn policy_gaps(
    index: &Index<'_>,
    action: &Action,
    target: &Target<'_>,
    creates_pods: bool,
) -> Vec<Gap> {
    let observed = index.observed;
    let mut gaps: Vec<Gap> = unlisted_policies(observed, action, creates_pods)
        .into_iter()
        .filter(|kind| is_known_unread(observed, *kind))
        .map(Gap::MissingKind)
        .collect();
    if action.uses_eviction() {
        let kind = Kind::DisruptionBudget;
        for budget in covering_budgets(index, target) {
            gaps.extend(Gap::fields(kind, &budget.meta.name, &budget.meta.unmodeled));
            if budget.is_status_outdated {
                gaps.push(Gap::OutdatedStatus(kind.format_object(&budget.meta.name)));
            }
        }
    }
    gaps
}

/// Returns the gaps that concern the workload that is being scaled.
fn scale_gaps<'s>(
    index: &Index<'s>,
    action: &Action,
    target: &Target<'s>,
    workload: &'s Workload,
) -> Vec<Gap> {
    let key = workload.key();
    let (kind, ..) = key;
    let name = &workload.meta.name;
    let mut gaps: Vec<Gap> = Gap::fields(kind, name, &workload.meta.unmodeled).collect();
    if index.is_rolling_out(key) {
        gaps.push(Gap::ProportionalScaling(action.object()));
    }
    // Several autoscalers can override each other.
    for (position, autoscaler) in index.observed.autoscalers_of(key).iter().enumerate() {
        if action.replicas() > Some(0) && (position > 0 || autoscaler.max_replicas.is_none()) {
            let name = &autoscaler.meta.name;
            gaps.push(Gap::field(Kind::Autoscaler, name, "spec.scaleTargetRef"));
        }
    }
    // A paused Deployment resizes its ReplicaSets, but creates none.
    if workload.paused && index.newest_replica_set(key).is_none() {
        gaps.push(Gap::field(Kind::Deployment, name, "spec.paused"));
    }
    let enforced = target.overridden.map(|(_, replicas)| replicas);
    if action
        .replicas()
        .into_iter()
        .chain(enforced)
        .any(|count| count < workload.replicas)
    {
        let mut coverage = Coverage::new(index);
        for pod in index.replicas(key) {
            coverage.check_finalizers(pod);
        }
        gaps.extend(coverage.gaps);
    }
    gaps
}

fn is_control_plane(node: &Node) -> bool {
    node.labels
        .iter()
        .any(|(key, _)| CONTROL_PLANE_LABELS.contains(&key.as_str()))
}

/// Returns the gaps that concern one pod that is stopped or added.
pub(crate) fn pod_gaps<'s>(
    index: &Index<'s>,
    target: &Target<'s>,
    simulation: &Simulation<'s>,
    impact: &PodImpact,
) -> Vec<Gap> {
    let mut coverage = Coverage::new(index);
    coverage.new_ephemeral_volumes = simulation.new_ephemeral_volumes;
    let unhealthy = simulation.unhealthy_pods();
    let unhealthy_gap = |pod: &Pod| Gap::Unhealthy(Kind::Pod.format_object(pod.name()));

    if let Some(pod) = simulation.pod(impact.pod) {
        coverage.check_replacement(pod);
        // The replacement also mounts the PVCs of `volumeClaimTemplates` that were added later.
        let owner = index.observed.controller_of(pod);
        let outdated = owner.and_then(|set| outdated_volumes(index, target, set, ordinal(pod)));
        coverage.gaps.extend(outdated);
        for template in owner.iter().flat_map(|owner| &owner.claim_templates) {
            let name = format!("{}-{}", template.meta.name, pod.meta.name);
            let claim = index.observed.claims.get(&pod.meta.namespace, &name);
            if !pod.mounts(&name) && claim.is_none_or(|claim| index.volume_of(claim).is_none()) {
                coverage.check_provisioning(claim.unwrap_or(template), &index.replacement(pod));
            }
        }
        // If other pods of the same controller are unhealthy, the replacement may fail in the same
        // way. That is ruled out if the old pod is Ready and has the latest revision.
        let latest_revision = index
            .observed
            .controller_of(pod)
            .and_then(|owner| owner.update_revision.as_deref());
        let is_revision_healthy =
            pod.is_ready() && (latest_revision.is_none() || latest_revision == pod.revision_hash());
        let same_owner = |other: &&Pod| {
            other.meta.namespace == pod.meta.namespace && other.controller() == pod.controller()
        };
        if !is_revision_healthy && pod.controller().is_some() {
            coverage
                .gaps
                .extend(unhealthy.filter(same_owner).map(unhealthy_gap));
        }
    } else if let Some(workload) = target.scaled
        && let Some(mut pod) = index.latest_pod(workload.key())
    {
        let simulated = impact.end.pod(impact.pod);
        let claim_names = simulated.into_iter().flat_map(|pod| &pod.spec.claims);
        pod.claims = Some(
            claim_names
                .filter_map(|name| fact(name.as_str(), 0))
                .collect(),
        );
        coverage.check_new_pod(&pod);
        coverage.check_host_path(&pod, None);
        let outdated = outdated_volumes(index, target, workload, Some(u32::MAX));
        coverage.gaps.extend(outdated);

        let is_new_claim = |name: &str| {
            index
                .observed
                .claims
                .get(&pod.meta.namespace, name)
                .is_none()
        };
        if pod.claim_names().any(is_new_claim) {
            for template in &workload.claim_templates {
                coverage.check_provisioning(template, &pod);
            }
        }
        let siblings = unhealthy.filter(|other| workload_key(other) == Some(workload.key()));
        coverage.gaps.extend(siblings.map(unhealthy_gap));
    }
    coverage.gaps
}

/// Returns the effects that the input does not show to be either harmless or harmful.
pub(crate) fn effect_gaps(index: &Index<'_>, effects: &Effects<'_>) -> Vec<Gap> {
    let mut gaps = effects.failing_calls.clone();
    gaps.extend((effects.undescribed_data()).map(|it| Gap::MissingData(it.description(""))));
    gaps.extend(effects.detached.iter().map(|volume| Gap::DeletedVolume {
        volume: volume.meta.name.clone(),
    }));
    let missing = effects
        .bindings
        .iter()
        .filter(|it| it.after == Destination::Missing);
    gaps.extend(missing.map(|binding| Gap::ClaimStillNeeded {
        claim: binding.claim.name.clone(),
        object: binding.user.kind.format_object(&binding.user.name),
    }));
    // Between its runs, a CronJob has nothing else that shows its PVCs.
    let observed = index.observed;
    let removes_claim = !effects.released.is_empty();
    if removes_claim && !observed.lists(Kind::CronJob) && is_known_unread(observed, Kind::CronJob) {
        gaps.push(Gap::MissingKind(Kind::CronJob));
    }
    for reversal in &effects.reversals {
        if let Reversal::Operator { workload, owner } = reversal {
            gaps.push(Gap::Operator {
                object: workload.kind.format_object(&workload.name),
                owner: owner.clone(),
            });
        }
    }
    gaps
}

/// Returns a gap if a replica below the ordinal `below` keeps running without one of the volumes of
/// its StatefulSet.
fn outdated_volumes<'s>(
    index: &Index<'s>,
    target: &Target<'s>,
    set: &'s Workload,
    below: Option<u32>,
) -> Option<Gap> {
    let is_outdated = |pod: &Pod| {
        let mut templates = set.claim_templates.iter();
        templates.any(|template| !pod.mounts(&format!("{}-{}", template.meta.name, pod.meta.name)))
    };
    let mut pods = index.replicas(set.key()).iter();
    let pod = pods.find(|pod| is_outdated(pod) && ordinal(pod) < below && !target.stops(pod))?;
    Some(Gap::OutdatedVolumes {
        pod: pod.name().into(),
    })
}

/// Returns a gap for each workload outside the simulation whose pods a ResourceQuota currently
/// rejects. Such a workload keeps retrying, and can take the quota that a stopped pod frees before
/// its replacement does.
fn quota_contenders(
    index: &Index<'_>,
    target: &Target<'_>,
    simulation: &Simulation<'_>,
) -> Vec<Gap> {
    let observed = index.observed;
    let is_contender = |workload: &&Workload| {
        let namespace = &workload.meta.namespace;
        let frees_quota = || {
            target
                .pods
                .iter()
                .any(|pod| pod.meta.namespace == *namespace)
        };
        if !workload.lacks_pods || !frees_quota() {
            return false;
        }
        let needed = index
            .new_pod(workload, None)
            .constraints
            .quota_usage()
            .amounts;
        let rejects = |quota: &ResourceQuota| {
            quota.hard.iter().any(|(name, hard)| {
                needed.amount(name) > hard.saturating_sub(quota.used.amount(name))
            })
        };
        let owns = |pod: &&Pod| {
            observed
                .controller_of(pod)
                .is_some_and(|owner| std::ptr::eq(owner, *workload))
        };
        observed.quotas.in_namespace(namespace).any(rejects)
            && !simulation.slice.pods.iter().any(owns)
    };
    let kinds = [
        Kind::ReplicaSet,
        Kind::StatefulSet,
        Kind::DaemonSet,
        Kind::Job,
    ];
    let mut gaps = Vec::new();
    for kind in kinds {
        for workload in observed.workloads(kind).iter().filter(is_contender) {
            gaps.push(Gap::QuotaContender(kind.format_object(&workload.meta.name)));
        }
    }
    gaps
}

/// Returns whether the scheduler has yet to process a pod, or is preempting other pods for it.
fn is_being_scheduled(pod: &Pod) -> bool {
    pod.node_name().is_none()
        && (pod.nominated.is_some()
            || (pod.seen_by_scheduler == Some(false) && pod.custom_scheduler().is_none()))
}

/// Returns whether a pod on a Ready node is still Terminating after its grace period. A pod whose
/// deletion time is unknown counts as overdue.
fn is_overdue(observed: &ObservedState, pod: &Pod) -> bool {
    let age = pod
        .meta
        .deletion_requested_at
        .as_ref()
        .and_then(|deleted| deleted.value.max_age_secs());
    pod.node_name()
        .and_then(|node| observed.nodes.get("", node))
        .is_some_and(|node| node.is_ready())
        && age.is_none_or(|age| age > pod.constraints.grace_period_seconds.into())
}

/// Returns the comma-separated namespaces to which the input is limited, or `None` if nothing shows
/// that it is limited.
///
/// Unless its scope is recorded, the input counts as limited if its `kubectl get pods` commands all
/// lack `--all-namespaces`, or if it covers one namespace but has a PV that is bound to a missing
/// PVC in another.
fn limited_scope(observed: &ObservedState) -> Option<String> {
    if observed.scope.is_some() {
        return observed.scope.clone();
    }
    let namespaces = crate::namespaces(observed);
    let pod_listings: Vec<_> = observed
        .commands
        .iter()
        .map(|command| KubectlArgs::parse(command))
        .filter(|args| args.verb == "get" && args.kinds.contains(&Kind::Pod))
        .collect();
    let namespaced =
        !pod_listings.is_empty() && pod_listings.iter().all(|args| !args.all_namespaces);

    let bound = observed
        .volumes
        .iter()
        .filter(|volume| volume.status.is(VolumeStatus::Bound));
    let mut claims = bound.filter_map(|volume| volume.claim_ref());
    let is_outside_input = |(namespace, name)| {
        !namespaces.contains(&namespace) && observed.claims.get(namespace, name).is_none()
    };
    (namespaced || (namespaces.len() == 1 && claims.any(is_outside_input)))
        .then(|| namespaces.join(", "))
}
