//! Runs the actions of a fix in the simulator.

use super::script::TIMEOUT_SECS;
use super::trial::mounts;
use crate::diagnostic::action::{
    Action, ClaimEdit, Fit, Manifest, PodEdit, TemplateEdit, WorkloadRef,
};
use std::sync::Arc;
use tsunagu_convert::{ObjectRef, VolumeRef, name};
use tsunagu_effects::Change;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimRef, ClaimSpec, Command, Goal, HOSTNAME, Label, Node, Operation, PodSpec, Requirement,
    StorageClass, Taint, TaintEffect, VolumeSpec, WorkloadId, WorkloadKind, WorkloadSpec, World,
    observed,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::Kind;
use tsunagu_parser::unnamed::Unnamed;

/// How long the simulation continues after a fix. The longest sequence of controller actions, an
/// eviction followed by a force detach, takes 12 minutes.
pub(super) const SETTLE_TIME: Millis = Millis::minutes(30);

/// A simulated cluster to which actions have been applied.
pub(crate) struct Simulation<'a> {
    before: &'a World,
    pub(super) world: World,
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
            | Action::ScaleBack(_)
            | Action::AwaitReady(..)
            | Action::PinAutoscaler(..)
            | Action::TryRestart(_) => {
                return Some(());
            }
            Action::Advice(advice) => {
                // The steps of a rule also act on objects that are not simulated.
                for change in &advice.changes {
                    self.imitate(change);
                }
                return Some(());
            }
            Action::LabelNode {
                node: name, labels, ..
            } => {
                let is_open = |(_, it): &(_, &Node)| {
                    it.is_ready() && !it.cordoned && it.spec.taints.is_empty()
                };
                let id = match name {
                    Some(name) => node(name)?,
                    None => self.world.nodes().find(is_open)?.0,
                };
                let mut all = self.world.node(id)?.labels.to_vec();
                all.retain(|it| labels.iter().all(|(key, _)| **key != *it.key));
                all.extend(labels.iter().map(|(key, value)| Label::new(key, value)));
                Command::SetNodeLabels(id, all)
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
                // A later step deletes the pods that keep the PVC.
                let is_held = |world: &World| {
                    let mut pods = world
                        .pods()
                        .filter(|(_, it)| it.is_active() && it.node_id().is_some());
                    pods.any(|(_, pod)| world.claim(id).is_some_and(|it| mounts(pod, it)))
                };
                return self.wait(|world| claim.find_claim(world) != Some(id) || is_held(world));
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
                let Some(id) = workload_named(&self.world, set) else {
                    return Some(());
                };
                self.update_workload(id, |spec| spec.when_scaled = ReclaimPolicy::Retain)?
            }
            Action::UseRecreateStrategy(workload) => {
                Command::SetStrategy(self.workload(workload)?, WorkloadKind::Recreate)
            }
            Action::EditTemplate(workload, edit) => self.edit_template(workload, edit)?,
            Action::RollBack { workload, .. } => self.roll_back(workload)?,
            Action::EditClaimTemplates(workload, edits) => {
                let id = self.workload(workload)?;
                let mut templates = self.world.workload(id)?.spec.claim_templates.clone();
                for (position, edit) in edits {
                    match (templates.get_mut(*position), edit) {
                        (Some(template), TemplateEdit::Fit(fit)) => apply_fit(template, fit),
                        (Some(template), TemplateEdit::Class(class)) => {
                            template.class = Some(self.ensure_class(class)?.name);
                        }
                        (None, _) => {}
                    }
                }
                self.update_workload(id, |spec| spec.claim_templates = templates)?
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
        let pod = workload
            .pod
            .find_pod(self.before)
            .and_then(|it| self.before.pod(it));
        (pod.and_then(|it| Some(it.owner?.workload)))
            .or_else(|| workload_named(&self.world, &workload.object))
    }

    /// Applies a change that a command of the catalog makes, as far as its objects are simulated.
    fn imitate(&mut self, change: &Change) -> Option<()> {
        let command = match change {
            Change::Stop(pod) | Change::Restart(pod) if pod.kind == Kind::Pod => {
                Command::DeletePod(pod.find_pod(&self.world)?)
            }
            Change::Restart(workload) => Command::Rollout(workload_named(&self.world, workload)?),
            Change::Scale(workload, replicas) => {
                Command::Scale(workload_named(&self.world, workload)?, *replicas)
            }
            Change::ScaleBack(workload) => {
                self.wait(|world| world.pods().all(|(_, it)| it.removed || it.is_active()));
                let id = workload_named(&self.world, workload)?;
                Command::Scale(id, self.before.workload(id)?.spec.replicas)
            }
            Change::Stop(node) if node.kind == Kind::Node => {
                return self.perform(&Action::TaintOutOfService(node.name.clone()));
            }
            Change::Retain(volume) => return self.perform(&Action::RetainVolume(volume.clone())),
            Change::Reserve(volume) => return self.perform(&Action::ReserveVolume(volume.clone())),
            _ => return None,
        };
        self.apply(command)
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
        if let ClaimEdit::Bind(volume, fit) = edit {
            spec.volume_name = name(volume);
            self.before.volume_named(spec.volume_name.as_ref()?)?;
            apply_fit(&mut spec, fit);
        }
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

pub(super) fn workload_named(world: &World, workload: &ObjectRef) -> Option<WorkloadId> {
    let (namespace, name) = workload.model_name()?;
    let mut workloads = world.workloads();
    let found =
        workloads.find(|(_, it)| (&it.spec.template.namespace, it.name()) == (&namespace, &name));
    Some(found?.0)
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

fn apply_fit(claim: &mut ClaimSpec, fit: &Fit) {
    claim.size = fit.size.clone().unwrap_or(claim.size.clone());
    claim.access_modes = fit.modes.unwrap_or(claim.access_modes);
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
