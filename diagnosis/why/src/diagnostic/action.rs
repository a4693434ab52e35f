//! The steps of a fix. `fix::script` turns them into commands, `fix::simulation` runs them, and
//! `fix::safety` analyzes their effects.

use serde::{Deserialize, Serialize};
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_effects::{Change, Placement, Unobserved};
use tsunagu_model::cluster::{AccessModes, Command, Quantity};
use tsunagu_parser::observed::Kind;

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

/// A step that is written out, as in the catalog, and not simulated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Advice {
    /// What the user has to do or judge. `None` if it is enough that the command succeeds.
    pub(crate) manual: Option<ManualStep>,
    pub(crate) command: Option<String>,
    pub(crate) yaml: Option<String>,
    /// The file to which the command saves a manifest.
    pub(crate) saved_file: Option<String>,
    /// What the command does to pods and storage.
    pub(crate) changes: Vec<Change>,
    /// What the user may do besides, following the instruction.
    pub(crate) possible_changes: Vec<Change>,
}

impl Advice {
    /// Creates advice that does nothing to pods or storage.
    pub(crate) fn new(manual: ManualStep) -> Advice {
        Advice {
            manual: Some(manual),
            command: None,
            yaml: None,
            saved_file: None,
            changes: Vec::new(),
            possible_changes: Vec::new(),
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

impl PodEdit {
    /// Returns what the edit does to the nodes on which the pods of `object` can run.
    fn placement(&self, object: &ObjectRef) -> Option<Change> {
        let placement = match self {
            PodEdit::Reschedule => return None,
            PodEdit::Selector {
                host: Some(host), ..
            } => Placement::Host(host.clone()),
            _ => Placement::Anywhere,
        };
        Some(Change::Place(object.clone(), placement))
    }
}

/// A change to an entry of `volumeClaimTemplates`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TemplateEdit {
    /// Asks for this StorageClass.
    Class(String),
    /// Asks for no more than an existing PV offers.
    Fit(Fit),
}

/// What a PVC has to ask for to fit a PV. `None` leaves a field as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Fit {
    pub(crate) size: Option<Quantity>,
    pub(crate) modes: Option<AccessModes>,
}

/// How a recreated PVC differs from the original.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClaimEdit {
    /// Binds to the same PV again.
    Rebind,
    /// Binds to this other PV.
    Bind(String, Fit),
    /// Provisions a new volume from this StorageClass.
    Provision(String),
}

/// A copy of a live object, from which it can be recreated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Manifest {
    Pod(ObjectRef, PodEdit),
    Claim(ObjectRef, ClaimEdit),
    /// A PV, retained and reserved for a PVC with the name of its current one.
    Volume(ObjectRef),
}

impl Manifest {
    pub(crate) fn object(&self) -> &ObjectRef {
        let (Manifest::Pod(object, _) | Manifest::Claim(object, _) | Manifest::Volume(object)) =
            self;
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
    /// Points the `claimRef` of a Released or Available PV at a Pending PVC. If there are several,
    /// the user chooses one, and the first is simulated.
    AssignVolume(Vec<VolumeRef>),
    /// Puts the name and UID of a Lost PVC into the `claimRef` of its PV.
    RestoreClaimRef(VolumeRef),
    /// Creates the missing PVC of a retained PV, from the fields of that PV.
    RebindReleased(VolumeRef),
    SetDefaultClass(String),
    /// Aborts the fix if a PVC has been bound since the input was captured.
    CheckPending(ObjectRef),
    /// Aborts the fix if a PVC is bound to a PV other than the one that was retained.
    CheckBound(VolumeRef),
    /// Lets the user judge an error of a driver, which is failing for another object.
    CheckDriver {
        driver: String,
        object: String,
    },
    /// Lets the user look for further pods that use a PVC.
    FindUsers(ObjectRef),
    /// Lets the user look for what the input does not show.
    Review(Unobserved),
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
    /// Waits until a replaced StatefulSet pod has these PVs again and is Ready. It is not
    /// simulated, as the simulation may have only one replica.
    AwaitReady(ObjectRef, Vec<String>),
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
    /// Starts a workload again once the user no longer needs it to be stopped. It is not simulated.
    ScaleBack(ObjectRef),
    /// Sets the minimum and maximum of a HorizontalPodAutoscaler to this number of replicas.
    PinAutoscaler(ObjectRef, u32),
    /// Sets `persistentVolumeClaimRetentionPolicy.whenScaled` to `Retain`.
    RetainClaims(ObjectRef),
    UseRecreateStrategy(WorkloadRef),
    EditTemplate(WorkloadRef, PodEdit),
    /// Rolls a workload back to the template of [`WorkloadRef::pod`].
    RollBack {
        workload: WorkloadRef,
        /// The name of the ReplicaSet or ControllerRevision that stores this template.
        revision_name: String,
    },
    /// Changes the immutable `volumeClaimTemplates` entries at these positions, by orphan-deleting
    /// and recreating the StatefulSet.
    EditClaimTemplates(WorkloadRef, Vec<(usize, TemplateEdit)>),
    /// Gives the node that has the files of a pod the labels that the pod selects.
    LabelNode {
        /// The pod, or its workload.
        object: ObjectRef,
        /// The node, unless the user has to find it.
        node: Option<String>,
        /// The `hostPath` that has the files.
        path: String,
        labels: Vec<(String, String)>,
    },
    /// A manual step that writes the manifest of a missing PVC.
    CreateMissingClaim(ObjectRef),
    /// A step whose command cannot be generated, because the input lacks the necessary details.
    WithoutCommand(Box<Action>),
    /// A manual step, such as adding a node, with its assumed effect.
    Manual(Box<Command>),
    Advice(Box<Advice>),
}

impl From<Advice> for Action {
    fn from(advice: Advice) -> Action {
        Action::Advice(advice.into())
    }
}

impl Action {
    /// Returns what this step does to pods and storage. The effect of [`Action::Manual`] is known
    /// only from its simulation.
    pub(crate) fn changes(&self) -> Vec<Change> {
        let node = |name| ObjectRef::new(Kind::Node, "", name);
        let create = |claim: &ObjectRef, matches_volume| Change::CreateClaim {
            claim: claim.clone(),
            matches_volume,
        };
        let change = match self {
            Action::RetainVolume(pv) => Change::Retain(pv.clone()),
            Action::ReserveVolume(pv) | Action::ReclaimVolume(pv) | Action::RestoreClaimRef(pv) => {
                Change::Reserve(pv.clone())
            }
            Action::AssignVolume(pvs) => Change::Reserve(pvs[0].clone()),
            Action::RebindReleased(pv) => create(&pv.claim, true),
            Action::Create(Manifest::Pod(pod, edit)) => {
                let create = Change::CreatePod(pod.clone());
                return Vec::from_iter([create].into_iter().chain(edit.placement(pod)));
            }
            Action::Create(Manifest::Claim(claim, ClaimEdit::Provision(class))) => {
                return vec![create(claim, false), Change::Provision(class.clone())];
            }
            Action::Create(Manifest::Claim(claim, _)) => create(claim, true),
            Action::CreateMissingClaim(claim) => {
                return vec![create(claim, false), Change::CreateVolume];
            }
            Action::DeleteClaim(claim) => Change::Delete(claim.clone()),
            Action::DeletePod(pod) => Change::Stop(pod.clone()),
            Action::AwaitReady(..) => Change::AwaitReady,
            // The user powers off the node first. A cloud controller may then delete the node, and
            // all of its pods with it.
            Action::ForceDeletePod { pod, node: name } => {
                let others = Change::MayStop(node(name));
                return vec![Change::FinishDeletion(pod.clone()), others];
            }
            Action::TaintOutOfService(name) => Change::Stop(node(name)),
            Action::RestartNode(name) => {
                return vec![
                    Change::FinishDeletion(node(name)),
                    Change::Unblock(node(name)),
                ];
            }
            Action::Uncordon(name) | Action::RemoveTaint { node: name, .. } => {
                Change::Unblock(node(name))
            }
            Action::LabelNode { object, .. } => Change::Place(object.clone(), Placement::WithFiles),
            Action::Scale(workload, replicas) => Change::Scale(workload.object.clone(), *replicas),
            Action::ScaleBack(workload) => Change::ScaleBack(workload.clone()),
            Action::PinAutoscaler(autoscaler, _) => Change::PinAutoscaler(autoscaler.clone()),
            Action::RetainClaims(set) => Change::RetainClaims(set.clone()),
            Action::UseRecreateStrategy(workload) => Change::MayStop(workload.object.clone()),
            Action::EditTemplate(WorkloadRef { object, .. }, edit) => {
                let stop = Change::MayStop(object.clone());
                return Vec::from_iter([stop].into_iter().chain(edit.placement(object)));
            }
            Action::RollBack { workload, .. } => {
                let WorkloadRef { object, pod } = workload.clone();
                let place = Change::Place(object.clone(), Placement::AsPod(pod));
                return vec![Change::Unblock(object), place];
            }
            Action::EditClaimTemplates(WorkloadRef { object, .. }, edits) => {
                let edits = edits.iter().map(|(_, edit)| match edit {
                    TemplateEdit::Class(class) => Change::Provision(class.clone()),
                    TemplateEdit::Fit(_) => Change::FitTemplates(object.clone()),
                });
                return Vec::from_iter([Change::Unblock(object.clone())].into_iter().chain(edits));
            }
            Action::SetDefaultClass(class) => {
                let unset = ObjectRef::new(Kind::StorageClass, "", "");
                return vec![Change::Provision(class.clone()), Change::Unblock(unset)];
            }
            Action::WithoutCommand(action) => return action.changes(),
            Action::Advice(advice) => return advice.changes.clone(),
            Action::CheckPending(_)
            | Action::CheckBound(_)
            | Action::Review(_)
            | Action::CheckDriver { .. }
            | Action::FindUsers(_)
            | Action::Save(_)
            | Action::Create(Manifest::Volume(_))
            | Action::Validate(_)
            | Action::AwaitClaim(_)
            | Action::Cordon(_)
            | Action::TryRestart(_)
            | Action::Manual(_) => return Vec::new(),
        };
        vec![change]
    }

    /// Returns the advice, if this step is one.
    pub(crate) fn advice(&self) -> Option<&Advice> {
        match self.inner() {
            Action::Advice(advice) => Some(advice),
            _ => None,
        }
    }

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
                | Action::Review(_)
                | Action::CheckPending(_)
                | Action::CheckBound(_)
                | Action::Save(Manifest::Volume(_))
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
            Action::Scale(workload, _) | Action::EditClaimTemplates(workload, _) => {
                Some(&workload.object)
            }
            Action::ScaleBack(workload) | Action::RetainClaims(workload) => Some(workload),
            _ => self.rollout_target(),
        }
    }

    /// Returns whether this step only checks or protects something.
    pub(crate) fn is_precaution(&self) -> bool {
        self.is_review()
            || self.is_condition()
            || matches!(
                self.inner(),
                Action::RetainVolume(_)
                    | Action::RetainClaims(_)
                    | Action::ReserveVolume(_)
                    | Action::ReclaimVolume(_)
                    | Action::CheckPending(_)
                    | Action::CheckBound(_)
                    | Action::CheckDriver { .. }
                    | Action::PinAutoscaler(..)
                    | Action::Save(_)
            )
    }

    /// Returns whether this kind of step never has a command.
    pub(crate) fn is_manual(&self) -> bool {
        matches!(
            self,
            Action::AwaitClaim(_)
                | Action::CheckDriver { .. }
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
            Action::Review(_) | Action::Validate(_) | Action::FindUsers(_)
        )
    }

    /// Returns whether the user decides at this step whether the fix applies at all.
    pub(crate) fn is_condition(&self) -> bool {
        self.advice()
            .is_some_and(|it| it.manual == Some(ManualStep::Review))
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
            | Action::RestoreClaimRef(volume)
            | Action::RebindReleased(volume)
            | Action::CheckBound(volume) => Some(volume),
            Action::AssignVolume(volumes) => volumes.first(),
            _ => None,
        }
    }

    /// Returns the namespaced object that this step is about. For a PV, that is its PVC.
    pub(crate) fn target(&self) -> Option<&ObjectRef> {
        match self.inner() {
            Action::CheckPending(object)
            | Action::Validate(object)
            | Action::FindUsers(object)
            | Action::DeleteClaim(object)
            | Action::DeletePod(object)
            | Action::AwaitReady(object, _)
            | Action::PinAutoscaler(object, _)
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

    /// Returns the node that must be powered off before this step.
    pub(crate) fn fenced_node(&self) -> Option<&str> {
        match self {
            Action::TaintOutOfService(node) | Action::ForceDeletePod { node, .. } => Some(node),
            _ => None,
        }
    }

    /// Returns whether this step taints or restarts a node, powers it on or off, or requires it to
    /// be powered off.
    pub(crate) fn affects_whole_node(&self) -> bool {
        let action = self.inner();
        action.needs_fencing()
            || matches!(action, Action::RestartNode(_))
            || matches!(
                action.manual_effect(),
                Some(Command::PowerOn(_) | Command::PowerOff(_))
            )
    }

    /// Returns whether this step removes pods from a node, whichever they are.
    pub(crate) fn clears_node(&self) -> bool {
        use Change::{Evict, FinishDeletion, Stop};
        let is_node_wide = |change: &Change| match change {
            Stop(it) | Evict(it) | FinishDeletion(it) => it.kind == Kind::Node,
            _ => false,
        };
        self.changes().iter().any(is_node_wide)
            || matches!(self.manual_effect(), Some(Command::PowerOff(_)))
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
                | Action::EditClaimTemplates(..)
        )
    }

    /// Returns whether this step is safe only if the node is confirmed to be powered off.
    pub(crate) fn needs_fencing(&self) -> bool {
        self.fenced_node().is_some()
    }
}

/// What the user has to do in a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ManualStep {
    /// Run a read-only command, and decide from its output whether to continue.
    Review,
    /// Run a read-only command, whose output replaces the uppercase word in the next command.
    LookUp,
    /// Check with `tsunagu what-if drain` that the pods of a node can run elsewhere.
    CheckDrain,
    /// Restart a node if that is possible, and then skip the next two steps.
    TryRestart,
    /// Power off a node.
    PowerOff,
    /// Restart a node or its kubelet.
    StartNode,
    /// Remove the cause of a failing volume operation.
    RepairDriver,
    /// Add a node on which the pod can run.
    AddNode,
    /// Raise a ResourceQuota.
    RaiseQuota,
    /// Create a missing PVC.
    CreateClaim,
    /// Run the command later, to start a workload that had to stop.
    ScaleBack,
    /// Run the command later, to delete a saved manifest that is no longer needed.
    CleanUp,
    /// Run the diagnosis again, because the other steps may not be enough.
    DiagnoseAgain,
    /// Anything else, such as editing a manifest.
    Other,
}

impl ManualStep {
    /// Returns how many of the next steps are the alternative to this one.
    #[must_use]
    pub fn skips(self) -> usize {
        match self {
            ManualStep::TryRestart => 2,
            _ => 0,
        }
    }

    /// Returns whether the step is work whose duration is unknown, as opposed to a check.
    pub(super) fn is_work(self) -> bool {
        use ManualStep::{CheckDrain, CleanUp, LookUp, PowerOff, Review, ScaleBack, TryRestart};
        !matches!(
            self,
            ScaleBack | CleanUp | Review | LookUp | CheckDrain | TryRestart | PowerOff
        )
    }
}
