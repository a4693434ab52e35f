//! Decides when the verdict has to be "inconclusive".

use super::Action;
use super::simulation::{Simulation, covering_budgets};
use super::target::Target;
use crate::convert::Index;
use crate::simulation::coverage::{Coverage, Gap};
use tsunagu_kubectl::observed::{
    Kind, Observation, ObservedState, Pod, ResourceQuota, VolumeStatus, Workload,
};
use tsunagu_kubectl::parse::KubectlArgs;
use tsunagu_model::cluster::PodImpact;

const CONTROL_PLANE_LABELS: [&str; 3] = [
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
    "node-role.kubernetes.io/etcd",
];

/// Returns the gaps in the input that rule out any simulation.
pub(super) fn prerequisites(observed: &ObservedState, action: &Action) -> Vec<Gap> {
    let mut kinds = vec![Kind::Pod, Kind::Node];
    if let Action::Scale {
        namespace,
        kind,
        name,
        replicas,
    } = action
    {
        let provisions =
            |set: &Workload| *replicas > set.replicas && !set.claim_templates.is_empty();
        kinds.push(*kind);
        kinds.extend(
            observed
                .manifest(*kind, namespace, name)
                .is_some_and(provisions)
                .then_some(Kind::StorageClass),
        );
    }
    // A pod can own a PVC without mounting it.
    let has_bound_volumes = observed
        .volumes
        .iter()
        .any(|volume| volume.status.is(VolumeStatus::Bound));
    kinds.extend(has_bound_volumes.then_some(Kind::Pvc));
    let mut gaps: Vec<Gap> = kinds
        .into_iter()
        .filter(|kind| !observed.lists(*kind))
        .map(Gap::MissingKind)
        .collect();
    gaps.extend(observed.has_incomplete_document.then_some(Gap::Truncated));
    if observed
        .pods
        .iter()
        .any(|pod| pod.status.is_some() && !pod.constraints.from_manifest)
    {
        gaps.push(Gap::NoManifests);
    }
    gaps
}

/// Returns the policy kinds that could stop the action and that the input does not list.
pub(super) fn unlisted_policies(observed: &ObservedState, action: &Action) -> Vec<Kind> {
    let budgets = action.uses_eviction().then_some(Kind::DisruptionBudget);
    budgets
        .into_iter()
        .chain([Kind::ResourceQuota, Kind::LimitRange])
        .filter(|kind| !observed.lists(*kind))
        .collect()
}

/// Returns the gaps that concern the action as a whole.
pub(super) fn action_gaps<'s>(
    index: &Index<'s>,
    action: &Action,
    target: &Target<'s>,
    simulation: &Simulation<'s>,
) -> Vec<Gap> {
    let observed = index.observed;
    let mut coverage = Coverage::new(index);
    coverage
        .gaps
        .extend(limited_scope(observed).map(Gap::LimitedScope));
    if observed.request_known {
        coverage.gaps.extend(
            unlisted_policies(observed, action)
                .into_iter()
                .map(Gap::MissingKind),
        );
    }
    let forbidden = unlisted_policies(observed, action)
        .into_iter()
        .filter(|kind| observed.forbidden.contains(kind));
    coverage.gaps.extend(forbidden.map(Gap::MissingKind));
    for budget in covering_budgets(index, target).filter(|_| action.uses_eviction()) {
        let (kind, name) = (Kind::DisruptionBudget, &budget.meta.name);
        coverage
            .gaps
            .extend(Gap::fields(kind, name, &budget.meta.unmodeled));
        coverage.gaps.extend(
            budget
                .status_outdated
                .then(|| Gap::OutdatedStatus(kind.object(name))),
        );
    }
    for node in target.nodes.iter().filter(|_| action.is_outage()) {
        if node
            .labels
            .iter()
            .any(|(key, _)| CONTROL_PLANE_LABELS.contains(&key.as_str()))
        {
            coverage.gaps.push(Gap::ControlPlane {
                node: node.meta.name.clone(),
            });
        }
    }
    if let Some(workload) = target.scaled {
        coverage.gaps.extend(Gap::fields(
            workload.key().0,
            &workload.meta.name,
            &workload.meta.unmodeled,
        ));
        coverage.gaps.extend(
            index
                .is_rolling_out(workload.key())
                .then(|| Gap::ProportionalScaling(action.object())),
        );
        coverage
            .gaps
            .extend(workload.operator().map(|owner| Gap::Operator {
                object: action.object(),
                owner: owner.into(),
            }));
        // A paused Deployment resizes its ReplicaSets, but creates none.
        if workload.paused && index.newest_set(workload.key()).is_none() {
            coverage.gaps.push(Gap::field(
                Kind::Deployment,
                &workload.meta.name,
                "spec.paused",
            ));
        }
        if matches!(action, Action::Scale { replicas, .. } if *replicas < workload.replicas) {
            index
                .replicas(workload.key())
                .iter()
                .for_each(|pod| coverage.check_finalizers(pod));
        }
    }
    target
        .pods
        .iter()
        .filter(|_| !action.is_outage())
        .for_each(|pod| coverage.check_finalizers(pod));
    for pod in simulation
        .slice
        .pods
        .iter()
        .filter(|pod| pod.meta.deleted.is_some())
    {
        coverage.check_finalizers(pod);
        coverage.gaps.extend(
            is_overdue(observed, pod).then(|| Gap::Unhealthy(Kind::Pod.object(pod.name()))),
        );
    }
    if !simulation.likely.pods.is_empty() {
        let stalled = simulation
            .unhealthy
            .iter()
            .filter_map(|id| simulation.pod(*id));
        coverage.gaps.extend(
            stalled
                .filter(|pod| is_being_scheduled(pod))
                .map(|pod| Gap::Pending(pod.name().into())),
        );
    }
    coverage
        .gaps
        .extend(quota_contenders(index, target, simulation));
    let simulated = simulation.slice.membership();
    let preempts = [&simulation.likely, &simulation.arbitrary]
        .iter()
        .any(|impact| !impact.preempted.is_empty());
    if preempts
        || observed
            .pods
            .iter()
            .any(|pod| simulation.may_preempt(pod) && !simulated(pod))
    {
        coverage.gaps.push(Gap::Preemption);
    }
    coverage.gaps
}

/// Returns the gaps that concern one pod that is stopped or added.
pub(super) fn pod_gaps<'s>(
    index: &Index<'s>,
    target: &Target<'s>,
    simulation: &Simulation<'s>,
    impact: &PodImpact,
) -> Vec<Gap> {
    let mut coverage = Coverage::new(index);
    coverage.new_ephemeral_volumes = simulation.new_ephemeral_volumes;
    let unhealthy = simulation
        .unhealthy
        .iter()
        .filter_map(|id| simulation.pod(*id));
    let failing = |pod: &Pod| Gap::Unhealthy(Kind::Pod.object(pod.name()));
    if let Some(pod) = simulation.pod(impact.pod) {
        coverage.check_replacement(pod);
        // A replacement is likely to fail as other pods from its template do, unless the old pod
        // disproves it.
        let latest = index
            .observed
            .controller_of(pod)
            .and_then(|owner| owner.update_revision.as_deref());
        let proven = pod.is_ready() && (latest.is_none() || latest == pod.revision_hash());
        let same_owner = |other: &&Pod| {
            other.meta.namespace == pod.meta.namespace && other.controller() == pod.controller()
        };
        coverage.gaps.extend(
            unhealthy
                .filter(|_| !proven && pod.controller().is_some())
                .filter(same_owner)
                .map(failing),
        );
    } else if let Some(workload) = target.scaled
        && let Some(mut new) = index.latest_pod(workload.key())
    {
        let mounted = impact
            .end
            .pod(impact.pod)
            .into_iter()
            .flat_map(|pod| &pod.spec.claims);
        new.claims = Some(
            mounted
                .filter_map(|name| tsunagu_kubectl::observed::fact(name.as_str(), 0))
                .collect(),
        );
        coverage.check_new_pod(&new);
        coverage.check_host_path(&new, None);
        if new.claim_names().any(|name| {
            index
                .observed
                .claims
                .get(&new.meta.namespace, name)
                .is_none()
        }) {
            workload
                .claim_templates
                .iter()
                .for_each(|template| coverage.check_provisioning(template, &new));
        }
        let siblings =
            unhealthy.filter(|pod| crate::convert::workload_key(pod) == Some(workload.key()));
        coverage.gaps.extend(siblings.map(failing));
    }
    coverage.gaps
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
        if !workload.lacks_pods
            || !target
                .pods
                .iter()
                .any(|pod| pod.meta.namespace == *namespace)
        {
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
    let contenders = kinds.into_iter().flat_map(|kind| {
        observed
            .workloads(kind)
            .iter()
            .filter(is_contender)
            .map(move |workload| Gap::QuotaContender(kind.object(&workload.meta.name)))
    });
    contenders.collect()
}

/// Returns whether the scheduler has yet to process a pod, or is preempting other pods for it.
fn is_being_scheduled(pod: &Pod) -> bool {
    pod.node_name().is_none()
        && (pod.nominated.is_some()
            || pod.seen_by_scheduler == Some(false) && pod.other_scheduler().is_none())
}

/// Whether a pod on a Ready node is still Terminating after its grace period.
fn is_overdue(observed: &ObservedState, pod: &Pod) -> bool {
    let age = pod
        .meta
        .deleted
        .as_ref()
        .and_then(|deleted| deleted.value.max_age());
    pod.node_name()
        .and_then(|node| observed.nodes.get("", node))
        .is_some_and(|node| node.ready())
        && age.is_none_or(|age| age > pod.constraints.grace_period_seconds.into())
}

/// Returns the namespaces to which the input is known to be limited, judging by its command lines
/// or its PVs. PVs are cluster-scoped, so one that is bound to a PVC outside the input reveals a
/// partial dump.
fn limited_scope(observed: &ObservedState) -> Option<String> {
    if observed.scope.is_some() {
        return observed.scope.clone();
    }
    let namespaces = super::namespaces(observed);
    let commands = observed
        .commands
        .iter()
        .map(|command| KubectlArgs::parse(command));
    let listings =
        Vec::from_iter(commands.filter(|get| get.verb == "get" && get.kinds.contains(&Kind::Pod)));
    let namespaced = !listings.is_empty() && listings.iter().all(|get| !get.all_namespaces);
    let bound = observed
        .volumes
        .iter()
        .filter(|volume| volume.status.is(VolumeStatus::Bound));
    let mut claims = bound.filter_map(|volume| volume.claim_ref());
    let outside = |(namespace, name)| {
        !namespaces.contains(&namespace) && observed.claims.get(namespace, name).is_none()
    };
    (namespaced || namespaces.len() == 1 && claims.any(outside)).then(|| namespaces.join(", "))
}
