//! The steps of a fix. `fix::script` turns them into commands and `fix::simulation` runs them.

use crate::convert;
use crate::evidence::workload_of;
use tsunagu_kubectl::observed::{Kind, Object, ObservedState, Pod, text};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{ClaimId, Command, PodId, World};
use tsunagu_model::names::Name;

/// A namespaced object, named as in the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ObjectRef {
    pub(crate) kind: Kind,
    /// Empty if the input does not show it.
    pub(crate) namespace: String,
    pub(crate) name: String,
}

impl ObjectRef {
    pub(crate) fn from_object<T: Object>(object: &T) -> ObjectRef {
        let meta = object.meta();
        ObjectRef {
            kind: T::KIND,
            namespace: meta.namespace.clone(),
            name: meta.name.clone(),
        }
    }

    /// Returns the namespace and name under which the simulator knows the object.
    pub(crate) fn model_name(&self) -> Option<(Name, Name)> {
        let namespace = placeholder::name_or(&self.namespace, "default");
        convert::name(namespace).zip(convert::name(&self.name))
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
    /// One of its pods in the input, through which the simulation finds it.
    pub(crate) pod: ObjectRef,
}

impl PartialEq for WorkloadRef {
    fn eq(&self, other: &WorkloadRef) -> bool {
        self.object == other.object
    }
}

/// A PV and its PVC. If the input does not name it, commands look it up through its PVC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct VolumeRef {
    pub(crate) name: String,
    pub(crate) claim: ObjectRef,
}

/// A change to a pod or pod template. Each also clears `nodeName`, so that the pod goes through the
/// scheduler.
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
    /// Removes whatever restricts the choice of node. There is no command for this.
    Unconstrain,
}

/// How a recreated PVC differs from the original.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClaimEdit {
    /// It binds to the same PV again.
    Rebind,
    /// It gets a new volume from this StorageClass.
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
    /// Doing so before the old PVC is gone leaves no window in which its successor could get an
    /// empty volume.
    ReserveVolume(VolumeRef),
    /// Points the `claimRef` of a Released PV at a Pending PVC.
    AssignReleased(VolumeRef),
    /// Creates the missing PVC of a retained PV, from the fields of that PV, and binds the two.
    RebindReleased(VolumeRef),
    SetDefaultClass(String),
    /// Aborts the fix if a PVC has been bound since the input was captured.
    CheckPending(ObjectRef),
    /// Aborts the fix if a PVC is bound to a PV other than the one that was retained.
    CheckBound(VolumeRef),
    /// Writes a manifest to a file in the current directory.
    Save(Manifest),
    /// Waits until the original is gone, then creates a saved manifest.
    Create(Manifest),
    /// Deletes a PVC without waiting: kubectl can mistake the successor from a StatefulSet for it,
    /// and hang.
    DeleteClaim(ObjectRef),
    /// Lets a StatefulSet recreate one of its PVCs, which needs no command.
    AwaitClaim(ObjectRef),
    /// Deletes a pod without waiting.
    DeletePod(ObjectRef),
    ForceDeletePod(ObjectRef),
    Cordon(String),
    Uncordon(String),
    TaintOutOfService(String),
    RemoveTaint {
        node: String,
        key: String,
    },
    /// A manual step that later commands can wait for.
    RestartNode(String),
    Scale(WorkloadRef, u32),
    /// Sets `persistentVolumeClaimRetentionPolicy.whenScaled` to `Retain`.
    RetainClaims(WorkloadRef),
    UseRecreateStrategy(WorkloadRef),
    EditTemplate(WorkloadRef, PodEdit),
    /// Rolls a workload back to the template of [`WorkloadRef::pod`], which the ReplicaSet or
    /// ControllerRevision named `history` holds.
    RollBack {
        workload: WorkloadRef,
        history: String,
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
    /// A step for which the input shows too little to print a command.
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
        Action::WithoutCommand(self.into())
    }

    /// Returns the underlying step, whether it is run by a command or manually.
    pub(crate) fn inner(&self) -> &Action {
        if let Action::WithoutCommand(action) = self {
            action.inner()
        } else {
            self
        }
    }

    /// Whether it is safe even if the steps around it are skipped.
    pub(crate) fn is_independent(&self) -> bool {
        matches!(
            self,
            Action::RetainVolume(_)
                | Action::RetainClaims(_)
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

    /// Returns the PVC whose deletion this step waits for.
    pub(crate) fn awaited_claim(&self) -> Option<&ObjectRef> {
        match self.inner() {
            Action::DeleteClaim(claim)
            | Action::AwaitClaim(claim)
            | Action::Create(Manifest::Claim(claim, _)) => Some(claim),
            _ => None,
        }
    }

    /// Returns the node on which this step lets Terminating pods finish.
    pub(crate) fn cleared_node(&self) -> Option<&str> {
        match self {
            Action::TaintOutOfService(node) | Action::RestartNode(node) => Some(node),
            _ => None,
        }
    }

    /// Returns whether this step can terminate a pod of the input.
    pub(crate) fn may_stop(&self, input: &ObservedState, pod: &Pod) -> bool {
        let is_same = |object: &ObjectRef, name: &str| {
            object.name == name && pod.meta.may_be_in(&object.namespace)
        };
        match self.inner() {
            Action::DeletePod(object) | Action::ForceDeletePod(object) => {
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
            // `podMaxInUnschedulablePodsDuration`.
            Action::SetDefaultClass(_) => 330,
            _ => 0,
        }
    }

    /// Whether it deletes, stops or unbinds something that may be in use.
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

    /// Whether it is safe only if a node is really powered off.
    pub(crate) fn needs_fencing(&self) -> bool {
        matches!(
            self,
            Action::TaintOutOfService(_) | Action::ForceDeletePod(_)
        )
    }
}
