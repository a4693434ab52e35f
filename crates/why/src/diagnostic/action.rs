//! The steps of a fix. `fix::script` turns them into commands and `fix::simulation` runs them.

use crate::evidence::workload_of;
use tsunagu_convert as convert;
use tsunagu_model::cluster::{ClaimId, Command, PodId, World};
use tsunagu_model::names::Name;
use tsunagu_parser::observed::{Claim, Kind, Object, ObservedState, Pod, Workload, text};

/// A namespaced object, named as in the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ObjectRef {
    pub(crate) kind: Kind,
    /// Empty if the input does not show it.
    pub(crate) namespace: String,
    pub(crate) name: String,
}

impl ObjectRef {
    pub(crate) fn new(kind: Kind, namespace: &str, name: &str) -> ObjectRef {
        ObjectRef {
            kind,
            namespace: namespace.into(),
            name: name.into(),
        }
    }

    pub(crate) fn from_object<T: Object>(object: &T) -> ObjectRef {
        let meta = object.meta();
        ObjectRef::new(T::KIND, &meta.namespace, &meta.name)
    }

    /// Returns the namespace and name that the object has in the simulator.
    pub(crate) fn model_name(&self) -> Option<(Name, Name)> {
        let namespace = match self.namespace.as_str() {
            "" => "default",
            namespace => namespace,
        };
        convert::name(namespace).zip(convert::name(&self.name))
    }

    /// Looks up the object as a workload in the input.
    pub(crate) fn find_workload<'s>(&self, input: &'s ObservedState) -> Option<&'s Workload> {
        input.workloads(self.kind).get(&self.namespace, &self.name)
    }

    /// Looks up the object as a pod in a simulated cluster.
    pub(crate) fn find_pod(&self, world: &World) -> Option<PodId> {
        self.model_name()
            .and_then(|(namespace, name)| world.pod_named(&namespace, &name))
    }

    /// Looks up the object as a PVC in a simulated cluster.
    pub(crate) fn find_claim(&self, world: &World) -> Option<ClaimId> {
        self.model_name()
            .and_then(|(namespace, name)| world.claim_named(&namespace, &name))
    }
}

/// A Deployment or StatefulSet.
#[derive(Clone, Debug, Eq)]
pub(crate) struct WorkloadRef {
    pub(crate) object: ObjectRef,
    /// A pod of the workload, which is used to look up the workload in the simulation.
    pub(crate) pod: ObjectRef,
}

impl PartialEq for WorkloadRef {
    fn eq(&self, other: &WorkloadRef) -> bool {
        self.object == other.object
    }
}

/// A PV and its PVC. If the PV's name is not in the input, a step looks it up in the PVC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct VolumeRef {
    pub(crate) name: String,
    pub(crate) claim: ObjectRef,
}

impl VolumeRef {
    pub(crate) fn of(name: &str, claim: &Claim) -> VolumeRef {
        VolumeRef::new(name, &claim.meta.namespace, claim.name())
    }

    pub(crate) fn new(name: &str, namespace: &str, claim: &str) -> VolumeRef {
        VolumeRef {
            name: name.into(),
            claim: ObjectRef::new(Kind::Pvc, namespace, claim),
        }
    }
}

/// A change to a pod or pod template. Every variant also clears `nodeName`, so that the pod goes
/// through the scheduler.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PodEdit {
    /// Only clears `nodeName`.
    Reschedule,
    /// Removes these keys from the `nodeSelector`, and requires a `kubernetes.io/hostname` if one
    /// is given.
    Selector {
        remove: Vec<String>,
        host: Option<String>,
    },
    /// Removes the required node affinity.
    RemoveNodeAffinity,
    /// Removes all scheduling constraints. No command is generated for this edit.
    Unconstrain,
}

/// How a recreated PVC differs from the original.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClaimEdit {
    /// Binds to the same PV again.
    Rebind,
    /// Provisions a new volume from this StorageClass.
    Provision(String),
}

/// A copy of a live object, from which it can be recreated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Manifest {
    Pod(ObjectRef, PodEdit),
    Claim(ObjectRef, ClaimEdit),
}

impl Manifest {
    pub(crate) fn object(&self) -> &ObjectRef {
        let (Manifest::Pod(object, _) | Manifest::Claim(object, _)) = self;
        object
    }
}

/// One step of a fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    /// Sets the reclaim policy to `Retain`.
    RetainVolume(VolumeRef),
    /// Removes the UID from `claimRef`, which reserves the PV for the next PVC of the same name.
    /// This is done before the old PVC is deleted, so that an empty volume is never provisioned for
    /// the new PVC.
    ReserveVolume(VolumeRef),
    /// Removes the UID from the `claimRef` of a Released PV, which returns the PV to the PVC that
    /// has the name of its former PVC.
    ReclaimVolume(VolumeRef),
    /// Points the `claimRef` of a Released PV at a Pending PVC of another name.
    AssignReleased(VolumeRef),
    /// Creates the missing PVC of a retained PV, from the fields of that PV.
    RebindReleased(VolumeRef),
    SetDefaultClass(String),
    /// Aborts the fix if a PVC has been bound since the input was captured.
    CheckPending(ObjectRef),
    /// Aborts the fix if a PVC is bound to a PV other than the one that was retained.
    CheckBound(VolumeRef),
    /// Lets the user look for Terminating PVCs and PVs that the input does not show, in one
    /// namespace or in all.
    ReviewDeletions(Option<String>),
    /// Shows whether a namespace is being deleted, and its PVCs with it.
    ReviewNamespace(String),
    /// Writes a manifest to a file in the current directory.
    Save(Manifest),
    /// Tests with a server-side dry run that RBAC and admission accept a saved manifest.
    Validate(ObjectRef),
    /// Waits until the original object is deleted, then recreates it from the saved manifest.
    Create(Manifest),
    /// Deletes a PVC without waiting. If a StatefulSet recreates the PVC immediately, kubectl can
    /// mistake the new PVC for the old one and hang.
    DeleteClaim(ObjectRef),
    /// Waits for a StatefulSet to recreate one of its PVCs. This needs no command.
    AwaitClaim(ObjectRef),
    /// Deletes a pod without waiting.
    DeletePod(ObjectRef),
    ForceDeletePod {
        pod: ObjectRef,
        node: String,
    },
    Cordon(String),
    Uncordon(String),
    TaintOutOfService(String),
    RemoveTaint {
        node: String,
        key: String,
    },
    /// Restarts a node. This is a manual step.
    RestartNode(String),
    /// Offers to restart a node instead of the step that follows. It is not simulated.
    TryRestart(String),
    Scale(WorkloadRef, u32),
    /// Sets `persistentVolumeClaimRetentionPolicy.whenScaled` to `Retain`.
    RetainClaims(WorkloadRef),
    UseRecreateStrategy(WorkloadRef),
    EditTemplate(WorkloadRef, PodEdit),
    /// Rolls a workload back to the template of [`WorkloadRef::pod`].
    RollBack {
        workload: WorkloadRef,
        /// The name of the ReplicaSet or ControllerRevision that stores this template.
        revision_name: String,
    },
    /// Changes an immutable `volumeClaimTemplates` entry by orphan-deleting and recreating the
    /// StatefulSet.
    SetTemplateClass {
        workload: WorkloadRef,
        index: usize,
        class: String,
    },
    /// A manual step that writes the manifest of a missing PVC.
    CreateMissingClaim(ObjectRef),
    /// A step whose command cannot be generated, because the input lacks the necessary details.
    WithoutCommand(Box<Action>),
    /// A manual step, such as adding a node, with its assumed effect.
    Manual(Box<Command>),
}

impl Action {
    pub(crate) fn manual(effect: Command) -> Action {
        Action::Manual(effect.into())
    }

    /// Returns the assumed effect of a manual step.
    pub(crate) fn manual_effect(&self) -> Option<&Command> {
        match self {
            Action::Manual(effect) => Some(effect.as_ref()),
            _ => None,
        }
    }

    /// Marks the step as one that the user has to perform without a suggested command.
    pub(crate) fn without_command(self) -> Action {
        match self {
            Action::WithoutCommand(_) => self,
            action => Action::WithoutCommand(action.into()),
        }
    }

    /// Returns the underlying step, whether it is run by a command or manually.
    pub(crate) fn inner(&self) -> &Action {
        if let Action::WithoutCommand(action) = self {
            action.inner()
        } else {
            self
        }
    }

    /// Returns whether this step is safe even if the other steps of the fix are skipped.
    pub(crate) fn is_independent(&self) -> bool {
        matches!(
            self,
            Action::RetainVolume(_)
                | Action::RetainClaims(_)
                | Action::ReclaimVolume(_)
                | Action::ReviewDeletions(_)
                | Action::ReviewNamespace(_)
                | Action::Uncordon(_)
                | Action::RemoveTaint { .. }
                | Action::SetDefaultClass(_)
        )
    }

    /// Returns the workload whose pods this step replaces through a rollout.
    pub(crate) fn rollout_target(&self) -> Option<&ObjectRef> {
        match self {
            Action::EditTemplate(workload, _)
            | Action::UseRecreateStrategy(workload)
            | Action::RollBack { workload, .. } => Some(&workload.object),
            _ => None,
        }
    }

    /// Returns the workload that this step changes.
    pub(crate) fn workload(&self) -> Option<&ObjectRef> {
        match self {
            Action::Scale(workload, _)
            | Action::RetainClaims(workload)
            | Action::SetTemplateClass { workload, .. } => Some(&workload.object),
            _ => self.rollout_target(),
        }
    }

    /// Returns whether this step only checks or protects something.
    pub(crate) fn is_precaution(&self) -> bool {
        self.is_review()
            || matches!(
                self.inner(),
                Action::RetainVolume(_)
                    | Action::RetainClaims(_)
                    | Action::ReserveVolume(_)
                    | Action::ReclaimVolume(_)
                    | Action::CheckPending(_)
                    | Action::CheckBound(_)
                    | Action::Save(_)
            )
    }

    /// Returns whether this kind of step never has a command.
    pub(crate) fn is_manual(&self) -> bool {
        matches!(
            self,
            Action::AwaitClaim(_)
                | Action::CreateMissingClaim(_)
                | Action::RestartNode(_)
                | Action::TryRestart(_)
                | Action::Manual(_)
        )
    }

    /// Returns whether the user has to judge the output of this step.
    pub(crate) fn is_review(&self) -> bool {
        matches!(
            self.inner(),
            Action::ReviewDeletions(_) | Action::ReviewNamespace(_) | Action::Validate(_)
        )
    }

    /// Returns whether this step is the manual repair of a failing operation.
    pub(crate) fn is_repair(&self) -> bool {
        matches!(self.manual_effect(), Some(Command::Repair(_)))
    }

    /// Returns the PV that this step is about.
    pub(crate) fn volume(&self) -> Option<&VolumeRef> {
        match self.inner() {
            Action::RetainVolume(volume)
            | Action::ReserveVolume(volume)
            | Action::ReclaimVolume(volume)
            | Action::AssignReleased(volume)
            | Action::RebindReleased(volume)
            | Action::CheckBound(volume) => Some(volume),
            _ => None,
        }
    }

    /// Returns the namespaced object that this step is about. For a PV, that is its PVC.
    pub(crate) fn target(&self) -> Option<&ObjectRef> {
        match self.inner() {
            Action::CheckPending(object)
            | Action::Validate(object)
            | Action::DeleteClaim(object)
            | Action::DeletePod(object)
            | Action::ForceDeletePod { pod: object, .. } => Some(object),
            Action::Save(manifest) | Action::Create(manifest) => Some(manifest.object()),
            action => action.workload().or(action.volume().map(|pv| &pv.claim)),
        }
    }

    /// Returns whether this step recreates `object` from a saved manifest.
    pub(crate) fn recreates(&self, object: &ObjectRef) -> bool {
        matches!(self.inner(), Action::Create(manifest) if manifest.object() == object)
    }

    /// Returns the PVC that this step deletes or recreates. The fix cannot complete until the
    /// original PVC is gone.
    pub(crate) fn awaited_claim(&self) -> Option<&ObjectRef> {
        match self.inner() {
            Action::DeleteClaim(claim)
            | Action::AwaitClaim(claim)
            | Action::Create(Manifest::Claim(claim, _)) => Some(claim),
            _ => None,
        }
    }

    /// Returns the node whose Terminating pods can be removed as a result of this step.
    pub(crate) fn cleared_node(&self) -> Option<&str> {
        match self {
            Action::TaintOutOfService(node) | Action::RestartNode(node) => Some(node),
            _ => None,
        }
    }

    /// Returns whether this step taints or restarts a node, powers it on or off, or requires it to
    /// be powered off.
    pub(crate) fn affects_whole_node(&self) -> bool {
        let action = self.inner();
        action.stops_all_pods_on_node()
            || action.needs_fencing()
            || matches!(action.manual_effect(), Some(Command::PowerOn(_)))
    }

    /// Returns whether this step itself can terminate every pod on a node, in all namespaces.
    /// Unlike [`Action::affects_whole_node`], this excludes force deletion and powering a node on.
    pub(crate) fn stops_all_pods_on_node(&self) -> bool {
        let action = self.inner();
        action.cleared_node().is_some()
            || matches!(action.manual_effect(), Some(Command::PowerOff(_)))
    }

    /// Returns whether this step can terminate `pod`.
    pub(crate) fn may_stop(&self, input: &ObservedState, pod: &Pod) -> bool {
        let is_same = |object: &ObjectRef, name: &str| {
            object.name == name && pod.meta.may_be_in(&object.namespace)
        };
        match self.inner() {
            Action::DeletePod(object) | Action::ForceDeletePod { pod: object, .. } => {
                is_same(object, pod.name())
            }
            Action::RetainClaims(_) | Action::SetTemplateClass { .. } => false,
            action if let Some(workload) = action.workload() => {
                let owner = workload_of(
                    input,
                    &pod.meta.namespace,
                    &Kind::Pod.format_object(pod.name()),
                );
                owner.is_some_and(|(kind, name)| kind == workload.kind && is_same(workload, &name))
            }
            action => action
                .cleared_node()
                .is_some_and(|node| text(&pod.node).is_none_or(|pod_node| pod_node == node)),
        }
    }

    /// Returns how many seconds a real control plane can lag behind the simulation of this step.
    pub(crate) fn extra_delay(&self) -> u64 {
        match self {
            // The attach/detach controller cannot resolve the volume of a Lost PVC, so it notices
            // that the pod is gone only in its next sweep
            // (`DesiredStateOfWorldPopulatorLoopSleepPeriod`).
            Action::ReserveVolume(_) => 60,
            // The scheduler can miss the change and retry only after
            // `podMaxInUnschedulablePodsDuration` (5 minutes), which it checks every 30 seconds.
            Action::SetDefaultClass(_) => 5 * 60 + 30,
            _ => 0,
        }
    }

    /// Returns whether this step deletes, stops or unbinds something that may be in use. This
    /// excludes force deletion and the out-of-service taint; see [`Action::needs_fencing`].
    pub(crate) fn is_destructive(&self) -> bool {
        matches!(
            self,
            Action::DeleteClaim(_)
                | Action::DeletePod(_)
                | Action::Scale(..)
                | Action::ReserveVolume(_)
                | Action::SetTemplateClass { .. }
        )
    }

    /// Returns whether this step is safe only if the node is confirmed to be powered off.
    pub(crate) fn needs_fencing(&self) -> bool {
        matches!(
            self,
            Action::TaintOutOfService(_) | Action::ForceDeletePod { .. }
        )
    }
}
