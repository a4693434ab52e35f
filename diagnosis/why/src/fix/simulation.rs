//! Runs the actions of a fix in the simulator and collects the results.

use super::script::TIMEOUT_SECS;
use crate::diagnostic::action::{Action, ClaimEdit, Manifest, PodEdit, WorkloadRef};
use crate::simulation::Outcome;
use std::collections::BTreeSet;
use std::sync::Arc;
use tsunagu_convert::{ObjectRef, VolumeRef, name};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Claim, ClaimRef, ClaimSpec, Command, Eta, Goal, HOSTNAME, Label, Operation, Pod, PodId,
    PodSpec, Requirement, Rule, StorageClass, Taint, TaintEffect, VolumeId, VolumeSpec, WorkloadId,
    WorkloadKind, WorkloadSpec, World, observed,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::unnamed::Unnamed;

/// How long the simulation continues after a fix. The longest sequence of controller actions, an
/// eviction followed by a force detach, takes 12 minutes.
const SETTLE_TIME: Millis = Millis::minutes(30);

/// The result of a fix in every scenario of a forecast, including one in which a NotReady node is
/// cut off from the network but still running.
pub(super) struct Trial {
    /// When the goal is reached.
    pub(super) ready: Eta,
    /// The PVs that two pods write to at once.
    pub(super) corrupted: BTreeSet<VolumeId>,
    /// The running pods that are terminated and not replaced.
    pub(super) stopped: BTreeSet<PodId>,
    /// A final state in which something is still blocked, and the goal that it has not reached.
    pub(super) stuck: Option<(World, Goal)>,
}

impl Trial {
    /// Simulates `actions` in every scenario. Returns `None` if an action is rejected or times out.
    pub(super) fn run(outcome: &Outcome, actions: &[Action]) -> Option<Trial> {
        let mut times = Vec::new();
        let mut stuck = None;
        let mut corrupted = BTreeSet::new();
        let mut stopped = BTreeSet::new();
        for before in outcome.forecast.worlds() {
            let mut run = Simulation::run(before, actions)?;
            let limit = SETTLE_TIME + outcome.hypothesis.timings.container_stop.latest;
            let reached = run.world.run_until(limit, |world| {
                world.is_goal_reached(outcome.goal, before)
                    || awaits_first_consumer(world, before, outcome.goal)
            });
            // If the affected workloads also recover, report that time instead, which may be later.
            let recovers = |world: &World| waiting_pod(world, before, outcome.goal).is_none();
            let mut time = run.world.now();
            if reached && run.world.run_until(limit, recovers) {
                time = run.world.now();
            }
            times.push(reached.then(|| time - before.now()));

            let end = run.settle();
            corrupted.extend(end.corrupted_since(before));
            let terminated = before
                .pods()
                .filter(|(id, pod)| is_running(pod) && !end.pod(*id).is_some_and(is_running));
            for (id, pod) in terminated {
                let running_replicas = |world: &World| {
                    world
                        .pods()
                        .filter(|(_, other)| is_running(other) && are_related(pod, other))
                        .count()
                };
                if running_replicas(&end) < running_replicas(before) {
                    stopped.insert(id);
                }
            }

            // Prefer the original goal if it still has blockers to report. Otherwise use a pod of
            // an affected workload that has not recovered, such as a replacement pod.
            let waiting = waiting_pod(&end, before, outcome.goal).map(Goal::Pod);
            let unreached = (!reached).then_some(outcome.goal);
            let goal = unreached
                .filter(|goal| !end.goal_blockers(*goal).is_empty())
                .or(waiting)
                .or(unreached);
            stuck = stuck.or(goal.map(|goal| (end, goal)));
        }
        Some(Trial {
            ready: Eta::from_runs(&times),
            corrupted,
            stopped,
            stuck,
        })
    }
}

/// Returns whether the goal's PVC has been fixed and is only waiting for its first consumer. This
/// counts as success, because the PVC cannot bind until a pod uses it.
fn awaits_first_consumer(world: &World, before: &World, goal: Goal) -> bool {
    let Goal::Claim(id) = goal else { return false };
    let is_unused = |world: &World| {
        let current = before
            .claim(id)
            .and_then(|claim| world.claim_named(&claim.spec.namespace, &claim.spec.name));
        let blockers = current
            .map(|id| world.goal_blockers(Goal::Claim(id)))
            .unwrap_or_default();
        let [blocker] = &blockers[..] else {
            return false;
        };
        blocker.rule == Rule::WaitForFirstConsumer && blocker.refs.pod.is_none()
    };
    is_unused(world) && !is_unused(before)
}

pub(super) fn is_running(pod: &Pod) -> bool {
    pod.ready && pod.is_active()
}

/// Returns whether a pod uses a PVC.
fn mounts(pod: &Pod, claim: &Claim) -> bool {
    pod.spec.namespace == claim.spec.namespace && pod.spec.claims.contains(&claim.spec.name)
}

/// Returns whether two pods belong to one workload, or one was recreated from the other.
pub(super) fn are_related(pod: &Pod, other: &Pod) -> bool {
    match pod.owner.zip(other.owner) {
        Some((pod, other)) => pod.workload == other.workload,
        None => pod.name == other.name && pod.spec.namespace == other.spec.namespace,
    }
}

/// Returns a pod whose workload has not recovered.
///
/// The affected pods are the goal's pod, or the consumers of the goal's PVC. The result is a pod of
/// their workloads that is not Ready, or else an affected pod whose workload is missing replicas.
fn waiting_pod(world: &World, before: &World, goal: Goal) -> Option<PodId> {
    let is_affected = |(id, pod): &(PodId, &Pod)| match goal {
        Goal::Pod(goal) => goal == *id,
        Goal::Claim(claim) => before.claim(claim).is_some_and(|claim| mounts(pod, claim)),
        Goal::Volume(_) => false,
    };
    let mut unready = world
        .pods()
        .filter(|(_, pod)| pod.is_active() && !pod.ready && !pod.is_finished());
    let lacks_replicas = |(_, pod): &(PodId, &Pod)| {
        let workload = pod.owner.and_then(|owner| world.workload(owner.workload));
        workload.is_some_and(|workload| workload.pods.len() < workload.spec.replicas as usize)
    };
    let waiting = unready.find(|(_, pod)| {
        before
            .pods()
            .filter(is_affected)
            .any(|(_, own)| are_related(own, pod))
    });
    waiting
        .or_else(|| before.pods().filter(is_affected).find(lacks_replicas))
        .map(|(id, _)| id)
}

/// A simulated cluster to which actions have been applied.
pub(crate) struct Simulation<'a> {
    before: &'a World,
    world: World,
    /// The simulator's commands that lead from `before` to `world`.
    pub(crate) commands: Vec<Command>,
}

impl<'a> Simulation<'a> {
    /// Applies `actions` to a copy of `before`. Returns `None` if one is rejected or times out.
    pub(crate) fn run(before: &'a World, actions: &[Action]) -> Option<Simulation<'a>> {
        let mut simulation = Simulation {
            before,
            world: before.clone(),
            commands: Vec::new(),
        };
        for action in actions {
            simulation.perform(action)?;
            if let Action::AssignVolume(_) | Action::ReclaimVolume(_) = action.inner() {
                simulation.bypass_provisioner(action.volume()?);
            }
        }
        Some(simulation)
    }

    /// Returns the state after the controllers have finished.
    pub(super) fn settle(mut self) -> World {
        self.world.run_until(SETTLE_TIME, |_| false);
        self.world
    }

    /// Applies a command. Returns `None` if the simulator or a ResourceQuota rejects it.
    fn apply(&mut self, command: Command) -> Option<()> {
        let rejected = match &command {
            Command::CreatePod(pod) => self.world.rejecting_quota(pod, &[]),
            Command::CreateClaim(claim) => {
                // The quota check takes a pod, so pass one that requests nothing.
                let empty_pod = PodSpec {
                    namespace: claim.namespace.clone(),
                    ..PodSpec::new(claim.name.clone(), Vec::new())
                };
                self.world
                    .rejecting_quota(&empty_pod, std::slice::from_ref(claim))
            }
            _ => None,
        };
        if rejected.is_some() {
            return None;
        }
        self.world.apply(&command).ok()?;
        self.commands.push(command);
        Some(())
    }

    /// Advances time until `condition` holds. Returns `None` if the real command would time out.
    fn wait(&mut self, condition: impl Fn(&World) -> bool) -> Option<()> {
        let start = self.world.now();
        let met = self.world.run_until(Millis::secs(TIMEOUT_SECS), condition);
        self.commands
            .push(Command::Advance(self.world.now() - start));
        met.then_some(())
    }

    /// Lets a PVC whose provisioning fails bind to the PV that is reserved for it, if that fits. The
    /// simulator stalls the binding along with the provisioning, but a real cluster does not.
    ///
    /// This is only for a PVC with a selector, which asks for an existing PV. Any other wants a new
    /// volume, so its provisioner has to be repaired, however well a stranger's PV would fit.
    fn bypass_provisioner(&mut self, pv: &VolumeRef) -> Option<()> {
        let claim = pv.claim.find_claim(&self.world)?;
        if self.world.claim(claim)?.spec.selector.is_empty() {
            return None;
        }
        let volume = self.world.volume_named(&name(&pv.name)?)?;
        let provision = Operation::Provision(claim);
        let blockers = self.world.goal_blockers(Goal::Claim(claim));
        blockers
            .iter()
            .find(|it| it.refs.operation == Some(provision))?;

        let mut repaired = self.world.clone();
        repaired.apply(&Command::Repair(provision)).ok()?;
        let binds = |world: &World| {
            world
                .claim(claim)
                .is_some_and(|it| it.volume == Some(volume))
        };
        repaired.run_until(SETTLE_TIME, binds).then_some(())?;
        self.apply(Command::Repair(provision))
    }

    /// Simulates one action. Returns `None` if it is rejected or times out.
    fn perform(&mut self, action: &Action) -> Option<()> {
        let node = |node: &str| self.before.node_named(&name(node)?);
        let volume = |volume: &str| self.before.volume_named(&name(volume)?);
        let command = match action {
            // A fix may also protect objects that are not part of the simulation.
            Action::RetainVolume(pv) | Action::ReclaimVolume(pv) | Action::ReserveVolume(pv)
                if volume(&pv.name).is_none() =>
            {
                return Some(());
            }
            Action::Create(Manifest::Pod(pod, _)) if pod.find_pod(self.before).is_none() => {
                return Some(());
            }
            Action::Create(Manifest::Claim(claim, _)) | Action::AwaitClaim(claim)
                if claim.find_claim(self.before).is_none() =>
            {
                return Some(());
            }
            Action::RetainVolume(pv) => {
                Command::SetReclaimPolicy(volume(&pv.name)?, ReclaimPolicy::Retain)
            }
            Action::ReserveVolume(pv) | Action::ReclaimVolume(pv) => Command::ClearClaimRef {
                volume: volume(&pv.name)?,
                uid_only: true,
            },
            // The model binds a Lost PVC again once its PV has no `claimRef`.
            Action::RestoreClaimRef(pv) => Command::ClearClaimRef {
                volume: volume(&pv.name)?,
                uid_only: false,
            },
            Action::AssignVolume(pvs) => {
                let pv = pvs.iter().find(|pv| volume(&pv.name).is_some())?;
                let (namespace, name) = pv.claim.model_name()?;
                Command::SetClaimRef(volume(&pv.name)?, ClaimRef { namespace, name })
            }
            Action::RebindReleased(pv) => {
                return self.rebind_released(pv);
            }
            Action::SetDefaultClass(class) => {
                // No command marks an existing StorageClass as the default, so create a copy.
                let class = self.ensure_class(class)?;
                Command::CreateStorageClass(StorageClass {
                    name: name(&Unnamed::Class.numbered(2))?,
                    is_default: true,
                    ..class
                })
            }
            Action::CheckPending(claim) => {
                return (!self.world.claim(claim.find_claim(&self.world)?)?.bound).then_some(());
            }
            Action::Save(_)
            | Action::Validate(_)
            | Action::CheckBound(_)
            | Action::Review(_)
            | Action::CheckDriver { .. }
            | Action::FindUsers(_)
            | Action::Create(Manifest::Volume(_))
            | Action::Advice(_)
            | Action::ScaleBack(_)
            | Action::AwaitReady(..)
            | Action::PinAutoscaler(..)
            | Action::TryRestart(_) => {
                return Some(());
            }
            Action::Create(Manifest::Pod(pod, edit)) => {
                self.wait(|world| pod.find_pod(world).is_none())?;
                Command::CreatePod(apply_edit(
                    &self.before.pod(pod.find_pod(self.before)?)?.spec,
                    edit,
                ))
            }
            Action::Create(Manifest::Claim(claim, edit)) => return self.create_claim(claim, edit),
            Action::DeleteClaim(claim) => {
                let id = claim.find_claim(&self.world)?;
                self.apply(Command::DeleteClaim(id))?;
                return self.wait(|world| claim.find_claim(world) != Some(id));
            }
            Action::AwaitClaim(claim) => return self.await_claim(claim),
            Action::DeletePod(pod) => {
                let Some(id) = pod.find_pod(&self.world) else {
                    return Some(());
                };
                Command::DeletePod(id)
            }
            Action::ForceDeletePod { pod, .. } => {
                Command::ForceDeletePod(pod.find_pod(&self.world)?)
            }
            Action::Cordon(name) => Command::Cordon(node(name)?),
            Action::Uncordon(name) => Command::Uncordon(node(name)?),
            Action::TaintOutOfService(name) => {
                Command::TaintOutOfService(node(name)?, TaintEffect::NoExecute)
            }
            Action::RemoveTaint { node: name, key } if key == Taint::OUT_OF_SERVICE => {
                Command::RemoveOutOfServiceTaint(node(name)?)
            }
            Action::RemoveTaint { node: name, key } => {
                Command::RemoveTaint(node(name)?, key.as_str().into())
            }
            Action::RestartNode(name) => {
                let id = node(name)?;
                self.apply(Command::PowerOn(id))?;
                Command::Connect(id)
            }
            Action::Scale(workload, replicas) => {
                Command::Scale(self.workload(workload)?, *replicas)
            }
            Action::RetainClaims(set) => {
                let (namespace, name) = set.model_name()?;
                let mut workloads = self.world.workloads();
                let Some((id, _)) = workloads.find(|(_, it)| {
                    (&it.spec.template.namespace, it.name()) == (&namespace, &name)
                }) else {
                    return Some(());
                };
                self.update_workload(id, |spec| spec.when_scaled = ReclaimPolicy::Retain)?
            }
            Action::UseRecreateStrategy(workload) => {
                Command::SetStrategy(self.workload(workload)?, WorkloadKind::Recreate)
            }
            Action::EditTemplate(workload, edit) => self.edit_template(workload, edit)?,
            Action::RollBack { workload, .. } => self.roll_back(workload)?,
            Action::SetTemplateClass {
                workload,
                index,
                class,
            } => {
                let class = self.ensure_class(class)?.name;
                self.update_workload(self.workload(workload)?, |spec| {
                    if let Some(template) = spec.claim_templates.get_mut(*index) {
                        template.class = Some(class);
                    }
                })?
            }
            Action::CreateMissingClaim(claim) => {
                let (namespace, claim) = claim.model_name()?;
                let class = Some(self.ensure_class(&Unnamed::Class.numbered(1))?.name);
                Command::CreateClaim(ClaimSpec {
                    class,
                    ..observed::Claim::pending(namespace, claim).spec
                })
            }
            Action::WithoutCommand(action) => return self.perform(action),
            Action::Manual(effect) => Command::clone(effect),
        };
        self.apply(command)
    }

    fn workload(&self, workload: &WorkloadRef) -> Option<WorkloadId> {
        let pod = self.before.pod(workload.pod.find_pod(self.before)?)?;
        Some(pod.owner?.workload)
    }

    /// Returns the command that changes the spec of a workload without starting a rollout.
    fn update_workload(
        &self,
        id: WorkloadId,
        change: impl FnOnce(&mut WorkloadSpec),
    ) -> Option<Command> {
        let current = self.world.workload(id)?;
        let mut spec = current.spec.clone();
        change(&mut spec);
        Some(Command::ReplaceWorkload {
            workload: id,
            spec: spec.into(),
            revision: current.revision,
        })
    }

    fn edit_template(&self, workload: &WorkloadRef, edit: &PodEdit) -> Option<Command> {
        let id = self.workload(workload)?;
        let current = self.world.workload(id)?;
        let newest = current
            .old_templates
            .iter()
            .map(|(revision, _)| *revision)
            .fold(current.revision, u32::max);
        let spec = WorkloadSpec {
            template: apply_edit(&current.template, edit),
            ..current.spec.clone()
        };
        Some(Command::ReplaceWorkload {
            workload: id,
            spec: spec.into(),
            revision: newest + 1,
        })
    }

    fn roll_back(&self, workload: &WorkloadRef) -> Option<Command> {
        let owner = self
            .before
            .pod(workload.pod.find_pod(self.before)?)?
            .owner?;
        let current = self.world.workload(owner.workload)?;
        let spec = WorkloadSpec {
            template: PodSpec::clone(current.template_of(owner.revision)),
            ..current.spec.clone()
        };
        Some(Command::ReplaceWorkload {
            workload: owner.workload,
            spec: spec.into(),
            revision: owner.revision,
        })
    }

    /// Returns the StorageClass with this name. If the simulation has none, adds a working one.
    fn ensure_class(&mut self, class: &str) -> Option<StorageClass> {
        let name = name(class)?;
        if !self.world.classes().iter().any(|class| class.name == name) {
            self.apply(Command::CreateStorageClass(working_class(name.clone())?))?;
        }
        self.world
            .classes()
            .iter()
            .find(|class| class.name == name)
            .cloned()
    }

    /// Creates a PVC that matches a Released PV.
    fn rebind_released(&mut self, pv: &VolumeRef) -> Option<()> {
        let id = self.before.volume_named(&name(&pv.name)?)?;
        let (namespace, claim) = pv.claim.model_name()?;
        let volume = &self.before.volume(id)?.spec;
        let spec = observed::Claim::bound(namespace, claim, volume.name.clone()).spec;
        self.apply(Command::CreateClaim(matching_claim(spec, volume)))
    }

    /// Waits until a PVC is deleted, then recreates it.
    fn create_claim(&mut self, claim: &ObjectRef, edit: &ClaimEdit) -> Option<()> {
        let mut spec = self
            .before
            .claim(claim.find_claim(self.before)?)?
            .spec
            .clone();
        if let ClaimEdit::Provision(class) = edit {
            spec = ClaimSpec {
                class: Some(self.ensure_class(class)?.name),
                volume_name: None,
                selector: Vec::new(),
                ..spec
            };
        }
        self.wait(|world| claim.find_claim(world).is_none())?;
        self.apply(Command::CreateClaim(spec))
    }

    /// Simulates a StatefulSet recreating a PVC. If the simulation has the StatefulSet's
    /// `volumeClaimTemplates`, its controller does so. Otherwise the PVC is recreated here.
    fn await_claim(&mut self, claim: &ObjectRef) -> Option<()> {
        let has_template = self.world.workloads().any(|(_, set)| {
            set.spec.claim_templates.iter().any(|template| {
                claim
                    .name
                    .starts_with(&format!("{}-{}-", template.name, set.name()))
            })
        });
        if has_template {
            Some(())
        } else {
            self.create_claim(claim, &ClaimEdit::Rebind)
        }
    }
}

/// Returns a copy of `spec` with `edit` applied and `nodeName` cleared, so that the new pod goes
/// through the scheduler.
fn apply_edit(spec: &PodSpec, edit: &PodEdit) -> PodSpec {
    let mut spec = PodSpec {
        node_name: None,
        ..spec.clone()
    };
    match edit {
        PodEdit::Reschedule => {}
        PodEdit::Selector { remove, host } => {
            spec.node_selector
                .retain(|label| !remove.iter().any(|key| **key == *label.key));
            spec.node_selector
                .extend(host.iter().map(|host| Label::new(HOSTNAME, host)));
        }
        PodEdit::RemoveNodeAffinity => Arc::make_mut(&mut spec.scheduling).node_affinity = None,
        PodEdit::Unconstrain => {
            spec.node_selector.clear();
            let scheduling = Arc::make_mut(&mut spec.scheduling);
            scheduling.node_affinity = None;
            scheduling.pod_affinity.clear();
            scheduling.pod_anti_affinity.clear();
            scheduling.spread.clear();
            scheduling.host_ports.clear();
        }
    }
    spec
}

/// Changes a PVC so that it requests exactly what `volume` offers.
pub(super) fn matching_claim(claim: ClaimSpec, volume: &VolumeSpec) -> ClaimSpec {
    ClaimSpec {
        class: volume.class.clone(),
        size: volume.size.clone(),
        access_modes: volume.access_modes,
        block: volume.block,
        selector: Vec::new(),
        ..claim
    }
}

/// Returns a label that satisfies an `In` or `Exists` requirement.
pub(super) fn satisfying_label(requirement: &Requirement) -> Label {
    let value = requirement.values.first().map_or("", |value| value);
    Label::new(&requirement.key, value)
}

/// Returns a StorageClass whose volumes are provisioned immediately and are accessible from every
/// node.
pub(super) fn working_class(class: Name) -> Option<StorageClass> {
    Some(StorageClass::new(class, name(Unnamed::Driver.name())?))
}
