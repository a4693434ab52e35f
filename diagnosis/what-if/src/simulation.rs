//! Simulates an action on the part of the cluster that it can affect.

use crate::Action;
use crate::target::Target;
use std::ptr;
use tsunagu_convert::coverage::{Coverage, Gap};
use tsunagu_convert::request;
use tsunagu_convert::{self as convert, Index, Slice};
use tsunagu_model::cluster::observed::{ClaimOwner, ClusterSnapshot};
use tsunagu_model::cluster::{
    Command, Disruption, DisruptionBudget, Forecast, Impact, Operation, PodId, PodPhase,
    PodSelector, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_parser::observed::{self, Kind, Pod};

/// The default of kube-controller-manager's `--horizontal-pod-autoscaler-sync-period`.
const AUTOSCALER_SYNC_PERIOD: Millis = Millis::secs(15);
/// The maximum number of pods that are added to a simulation as possible preemption victims. If
/// there are more candidates, none are added.
const MAX_VICTIMS: usize = 200;
/// The maximum number of simulation runs in which the scheduler may pick any feasible node.
const MAX_PLACEMENTS: usize = 48;
/// The approximate maximum number of pods to simulate across all of those runs, so that a larger
/// simulation gets fewer runs.
const PLACEMENT_BUDGET: usize = 2000;

/// The reason why an action cannot be simulated.
pub(crate) enum Failure {
    Gaps(Vec<Gap>),
    Request(request::Error),
}

/// The results of simulating an action.
pub(crate) struct Simulation<'s> {
    /// The simulated objects. A pod's position is its [`PodId`].
    pub(crate) slice: Slice<'s>,
    pub(crate) forecast: Forecast,
    /// The result when the scheduler scores nodes roughly as the default one does.
    pub(crate) likely: Impact,
    /// The result when the scheduler may pick any feasible node.
    pub(crate) arbitrary: Impact,
    /// Pods that are not Ready for a reason outside the simulation. They are assumed to stay that
    /// way.
    pub(crate) unhealthy: Vec<PodId>,
    /// How many generic ephemeral volumes the new pods need. Those are not simulated.
    pub(crate) new_ephemeral_volumes: usize,
}

impl<'s> Simulation<'s> {
    pub(crate) fn run(
        index: &Index<'s>,
        action: &Action,
        target: &Target<'s>,
    ) -> Result<Simulation<'s>, Failure> {
        let active_pods = || index.observed.pods.iter().filter(|pod| !pod.is_finished());
        // Also simulate the unscheduled pods. They are already in the scheduler's queue, so they
        // may take the capacity that the action frees.
        let mut pods = target.pods.clone();
        pods.extend(active_pods().filter(|pod| pod.node_name().is_none()));
        let simulation = Simulation::run_on(index, action, target, pods.clone())?;
        // If a new pod fits on no node, simulate again with the pods that it could preempt.
        let victims: Vec<&Pod> = active_pods()
            .filter(|pod| simulation.may_preempt(pod))
            .collect();
        if victims.is_empty() || victims.len() > MAX_VICTIMS {
            return Ok(simulation);
        }
        Simulation::run_on(index, action, target, [pods, victims].concat())
    }

    /// Simulates the action on `pods` and the objects that they depend on.
    fn run_on(
        index: &Index<'s>,
        action: &Action,
        target: &Target<'s>,
        pods: Vec<&'s Pod>,
    ) -> Result<Simulation<'s>, Failure> {
        let mut slice = index.slice(
            pods,
            &target.claims,
            target.scaled.or(target.deleted_workload),
        );
        if let Some(volume) = target.volume {
            slice.volumes.retain(|other| !ptr::eq(*other, volume));
            slice.volumes.push(volume);
        }
        let mut coverage = Coverage::new(index);
        for pod in &slice.pods {
            coverage.check_storage_is_complete(pod);
        }
        for claim in &slice.claims {
            coverage.check_volume_is_present(claim);
        }
        if !coverage.gaps.is_empty() {
            return Err(Failure::Gaps(coverage.gaps));
        }

        let inconsistent = || Failure::Gaps(vec![Gap::Inconsistent(action.object())]);
        let state = initial_state(index, &slice, target).ok_or_else(inconsistent)?;
        let mut forecast = Forecast::from_snapshot(&state)
            .map_err(|error| vec![Gap::Inconsistent(format!("{}/{}", error.kind, error.name))])
            .map_err(Failure::Gaps)?;
        let unhealthy = find_unhealthy_pods(&forecast);
        for &id in &unhealthy {
            for operation in [Operation::Schedule(id), Operation::Start(id)] {
                forecast = forecast
                    .with_command(&Command::Stall(operation))
                    .ok_or_else(inconsistent)?;
            }
        }

        let disruption =
            disruption(index, &slice, &forecast, action, target).map_err(Failure::Request)?;
        let likely = forecast.impact(&disruption).map_err(|_| inconsistent())?;
        let runs =
            (PLACEMENT_BUDGET / slice.pods.len().max(likely.pods.len()).max(1)).min(MAX_PLACEMENTS);
        let arbitrary = forecast
            .impact_with_arbitrary_placement(&disruption, runs as u32)
            .map_err(|_| inconsistent())?;

        let templates = likely.pods.iter().filter_map(|impact| {
            slice
                .pods
                .get(impact.pod.index())
                .copied()
                .or(target.scaled.map(|workload| &workload.template))
        });
        let new_ephemeral_volumes = templates.map(|pod| pod.ephemeral_templates.len()).sum();
        Ok(Simulation {
            slice,
            forecast,
            likely,
            arbitrary,
            unhealthy,
            new_ephemeral_volumes,
        })
    }

    /// Returns the input's pod with this ID, or `None` for one that the simulation created.
    pub(crate) fn pod(&self, id: PodId) -> Option<&'s Pod> {
        self.slice.pods.get(id.index()).copied()
    }

    /// Returns the input's pods that are not Ready for a reason outside the simulation.
    pub(crate) fn unhealthy_pods(&self) -> impl Iterator<Item = &'s Pod> {
        self.unhealthy.iter().filter_map(|id| self.pod(*id))
    }

    /// Returns whether `pod` could be preempted: it is scheduled, and a new pod that fits on no
    /// node has a higher priority.
    pub(crate) fn may_preempt(&self, pod: &Pod) -> bool {
        let highest = self
            .likely
            .preemptor_priority
            .max(self.arbitrary.preemptor_priority);
        pod.node_name().is_some() && !pod.is_finished() && Some(pod.constraints.priority) < highest
    }
}

/// Converts a slice for the model. If the action makes a Job exceed its `backoffLimit`, the Job's
/// pods are not replaced and its PVCs may be garbage-collected.
fn initial_state<'s>(
    index: &Index<'s>,
    slice: &Slice<'s>,
    target: &Target<'s>,
) -> Option<ClusterSnapshot> {
    let mut state = index.snapshot(slice)?;
    for (pod, converted) in slice.pods.iter().zip(&mut state.pods) {
        // Use the pod's phase and Ready condition rather than the state of its containers, as the
        // eviction API does.
        converted.ready &= pod.is_ready();
        if pod.phase_running && converted.node.is_some() && converted.phase == PodPhase::Pending {
            converted.phase = PodPhase::Running;
        }
        if exhausts_job(index, pod, target)
            && let Some(owner) = converted.owner.take()
        {
            state.workloads.retain(|workload| {
                let template = &workload.spec.template;
                template.namespace != converted.spec.namespace || template.name != owner.workload
            });
        }
    }

    // If the action makes a Job fail, the Job's PVCs are garbage-collected. Simulate that by making
    // one of the stopped pods their owner.
    for (claim, converted) in slice.claims.iter().zip(&mut state.claims) {
        let mut owners = index.owning_pods(claim).iter();
        if let Some(pod) = owners.find(|pod| target.stops(pod) && exhausts_job(index, pod, target))
        {
            converted.owner = convert::name(&pod.meta.name).map(ClaimOwner::Pod);
        }
    }
    Some(state)
}

/// Returns whether the action stops more pods of this pod's Job than the Job has retries left.
fn exhausts_job(index: &Index<'_>, pod: &Pod, target: &Target<'_>) -> bool {
    let Some(job) = index.observed.controller_of(pod) else {
        return false;
    };
    let Some(policy) = job.job else {
        return false;
    };
    let owners = target
        .pods
        .iter()
        .filter(|pod| !pod.is_finished())
        .filter_map(|pod| index.observed.controller_of(pod));
    owners.filter(|owner| ptr::eq(*owner, job)).count() > policy.retries_left as usize
}

/// Returns the pods that are not Ready for a reason outside the simulation, such as a failing
/// readiness probe. Such a pod is not on a NotReady node, and it either is already Running or has
/// no permanent blocker in the model.
fn find_unhealthy_pods(forecast: &Forecast) -> Vec<PodId> {
    let world = forecast.world();
    let unready = world
        .pods()
        .filter(|(_, pod)| pod.is_active() && !pod.is_finished() && !pod.ready);
    let unexplained = unready.filter(|(id, pod)| {
        let node_is_up = pod
            .node_id()
            .and_then(|node| world.node(node))
            .is_none_or(|node| node.is_ready());
        node_is_up
            && (pod.phase == PodPhase::Running
                || !world
                    .pod_blockers(*id)
                    .last()
                    .is_some_and(|blocker| blocker.resolution.is_never()))
    });
    unexplained.map(|(id, _)| id).collect()
}

/// Translates an action into commands and evictions for the model.
fn disruption(
    index: &Index<'_>,
    slice: &Slice<'_>,
    forecast: &Forecast,
    action: &Action,
    target: &Target<'_>,
) -> Result<Disruption, request::Error> {
    let world = forecast.world();
    let nodes = target
        .nodes
        .iter()
        .filter_map(|node| world.node_named(&convert::name(&node.meta.name)?));
    let pods = target
        .pods
        .iter()
        .filter_map(|pod| convert::pod_id(forecast, pod));
    let commands = match action {
        Action::Drain(_, options) => {
            // A PDB with an outdated status is not simulated. It is reported as a gap instead.
            let budgets = covering_budgets(index, target)
                .filter(|budget| !budget.is_status_outdated && !options.disable_eviction);
            return Ok(Disruption {
                commands: nodes.map(Command::Cordon).collect(),
                evictions: pods.collect(),
                budgets: budgets
                    .filter_map(|budget| convert_budget(index, slice, budget))
                    .collect(),
            });
        }
        // A cordon does not stop any pods. The simulation deletes the node's pods anyway, to find
        // those that could not be rescheduled.
        Action::Cordon(_) => nodes
            .map(Command::Cordon)
            .chain(pods.map(Command::DeletePod))
            .collect(),
        Action::Taint {
            change, overwrite, ..
        } => {
            let mut commands = Vec::new();
            for node in nodes {
                commands.extend(change.commands(world, node, *overwrite)?);
            }
            if action.only_affects_scheduling() {
                commands.extend(pods.map(Command::DeletePod));
            }
            commands
        }
        Action::Delete {
            kind, name, orphan, ..
        } => deletions(forecast, target, *kind, name, *orphan)?,
        Action::LoseNode(_) | Action::LoseZone(_) => nodes.map(Command::PowerOff).collect(),
        // The workload that is being scaled is always the first one in the simulation.
        Action::Scale { replicas, .. } => {
            let mut commands = Vec::new();
            if let Some((id, _)) = world.workloads().next() {
                commands.push(Command::Scale(id, *replicas));
                // The requested count applies until the autoscaler notices it, which can be long
                // enough to delete pods and their PVCs.
                if let Some((_, enforced)) = target.overridden {
                    commands.push(Command::Advance(AUTOSCALER_SYNC_PERIOD));
                    commands.push(Command::Scale(id, enforced));
                }
            }
            commands
        }
    };
    Ok(Disruption {
        commands,
        ..Disruption::default()
    })
}

/// Returns the commands that delete an object. Its dependents come first and are named explicitly,
/// because the model knows only some owner references.
fn deletions(
    forecast: &Forecast,
    target: &Target<'_>,
    kind: Kind,
    name: &str,
    orphan: bool,
) -> Result<Vec<Command>, request::Error> {
    let delete = |kind, namespace, name: &str| {
        let names = convert::name(namespace).zip(convert::name(name));
        let (namespace, name) =
            names.ok_or(request::Error::NotSimulated("metadata.name".into()))?;
        delete_object(forecast.world(), kind, &namespace, &name, orphan)
    };
    if kind == Kind::Namespace {
        return delete(kind, "default", name);
    }
    let claims = target.claims.iter().map(|it| (Kind::Pvc, &it.meta));
    let pods = target.pods.iter().map(|it| (Kind::Pod, &it.meta));
    let workload = target.deleted_workload.map(|it| (kind, &it.meta));
    let volume = target.volume.map(|it| (kind, &it.meta));
    let mut commands = Vec::new();
    for (kind, meta) in claims.chain(pods).chain(workload).chain(volume) {
        commands.extend(delete(kind, meta.namespace_or_default(), &meta.name)?);
    }
    Ok(commands)
}

/// Returns the commands for `kubectl delete`. There are none if `world` lacks the object.
fn delete_object(
    world: &World,
    kind: Kind,
    namespace: &Name,
    name: &Name,
    orphan: bool,
) -> Result<Vec<Command>, request::Error> {
    Ok(Vec::from_iter(match kind {
        _ if orphan && kind != Kind::StatefulSet => {
            return Err(request::Error::NotSimulated("--cascade=orphan".into()));
        }
        Kind::Pod => world.pod_named(namespace, name).map(Command::DeletePod),
        Kind::Pvc => world.claim_named(namespace, name).map(Command::DeleteClaim),
        Kind::Pv => world.volume_named(name).map(Command::DeleteVolume),
        Kind::Deployment | Kind::StatefulSet => world
            .workload_named(namespace, name)
            .map(|workload| Command::DeleteWorkload { workload, orphan }),
        Kind::Namespace => return delete_namespace(world, name),
        _ => None,
    }))
}

/// Deletes the dependents before their owners, so that each still exists when its turn comes.
fn delete_namespace(world: &World, name: &Name) -> Result<Vec<Command>, request::Error> {
    if ["default", "kube-system", "kube-public"].contains(&name.as_str()) {
        return Err(request::Error::Rejected(format!(
            "Error from server (Forbidden): namespaces \"{name}\" is forbidden: this namespace \
             may not be deleted"
        )));
    }
    let claims = world
        .claims()
        .filter(|(_, it)| !it.removed && it.spec.namespace == *name)
        .map(|(id, _)| Command::DeleteClaim(id));
    let pods = world
        .pods()
        .filter(|(_, it)| !it.removed && it.spec.namespace == *name)
        .map(|(id, _)| Command::DeletePod(id));
    let workloads = world
        .workloads()
        .filter(|(_, it)| !it.removed && it.spec.template.namespace == *name)
        .map(|(workload, _)| Command::DeleteWorkload {
            workload,
            orphan: false,
        });
    Ok(claims.chain(pods).chain(workloads).collect())
}

/// Returns the PodDisruptionBudgets that cover any of the target's pods.
pub(crate) fn covering_budgets<'s>(
    index: &Index<'s>,
    target: &Target<'_>,
) -> impl Iterator<Item = &'s observed::DisruptionBudget> {
    index
        .observed
        .budgets
        .iter()
        .filter(|budget| target.pods.iter().any(|pod| budget.covers(pod)))
}

fn convert_budget(
    index: &Index<'_>,
    slice: &Slice<'_>,
    budget: &observed::DisruptionBudget,
) -> Option<DisruptionBudget> {
    let is_simulated = slice.membership();
    let healthy = index
        .observed
        .pods
        .iter()
        .filter(|pod| budget.covers(pod) && pod.is_ready() && !is_simulated(pod));
    Some(DisruptionBudget {
        name: convert::name(&budget.meta.name)?,
        pods: PodSelector {
            namespaces: vec![convert::namespace(budget)?],
            namespace_selector: None,
            labels: budget.selector.clone(),
        },
        desired_healthy: budget.desired_healthy,
        background_healthy: healthy.count() as u32,
        always_evicts_unhealthy: budget.always_evicts_unhealthy,
    })
}
