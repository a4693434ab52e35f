//! Says what a list of changes does to the pods and the data of an observed cluster.
//!
//! This is the only place that decides which data is at risk. `what-if` prints the [`Effects`] of
//! its action, and every fix of `why` takes its precautions and cautions from them.
//!
//! For every writable persistent mount of every pod that starts or moves, it compares where the
//! data is with what the pod gets. [`Effects::missing_data`] has the mounts for which the result is
//! neither [`Comparison::Same`] nor [`Comparison::New`].
//!
//! The analysis needs no complete cluster, so it works on a paste too. It assumes that every change
//! completes and that every pod can be scheduled. Whether that is so is a question for the
//! simulator, whose callers add the pods that they saw stop as further changes. A policy that the
//! input does not show is taken to be `Delete`.
//!
//! ```
//! use tsunagu_convert::{Index, ObjectRef};
//! use tsunagu_effects::{Change, Effects};
//! use tsunagu_parser::observed::Kind;
//!
//! let input = tsunagu_parser::read(
//!     "NAME        STATUS        VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\n\
//!      data-db-0   Terminating   pv-1     1Gi        RWO            disk           9d\n",
//! );
//! let pod = ObjectRef::new(Kind::Pod, "", "db-0");
//! let effects = Effects::of(&Index::new(&input), &[Change::Stop(pod)]);
//! assert_eq!(effects.deletes(), ["pv/pv-1"]);
//! ```

mod analysis;
mod availability;
mod binding;
mod location;
mod loss;
mod missing;
mod mounts;
mod others;
mod storage;
mod unobserved;

pub use availability::{Outage, Reversal};
pub use location::{Comparison, NamedSpec, Relocation, rebase, relocations};
pub use loss::{Loss, LossCause, LossKind, concurrent_writers, rebind_instructions};
pub use missing::{Data, MissingData};
pub use mounts::missing_at_start;
pub use unobserved::Unobserved;

use analysis::Analysis;
use std::collections::BTreeSet;
use tsunagu_convert::coverage::Gap;
use tsunagu_convert::{Index, ObjectRef, VolumeRef};
use tsunagu_parser::observed::{FormatObject, Kind, Pod, Volume};

/// A change to a cluster. An object need not be in the input.
///
/// Where a change applies to "the pods of" an object, that is a pod, a Deployment, a StatefulSet or
/// a node. A workload of the kind [`Kind::Other`] is one that the input does not identify.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// This pod is on no node, or this PVC has no PV, as a diagnosis has concluded where the input
    /// shows no status. It has to precede the changes to the object.
    AssumePending(ObjectRef),
    /// Whatever blocks this pod, PVC, PV or workload is removed, so that the workload can go on.
    /// For a node, a StorageClass or a namespace, that goes for whatever waits for it.
    Unblock(ObjectRef),
    /// This pod, or the pods of this workload, get other scheduling constraints.
    Place(ObjectRef, Placement),
    /// A node is added.
    AddNode,
    /// The pods of this object are deleted at once.
    Stop(ObjectRef),
    /// The pods of this object are evicted, as fast as their PodDisruptionBudgets allow.
    Evict(ObjectRef),
    /// The pods of this object stop, without counting as an [`Outage`], as in a rollout.
    Restart(ObjectRef),
    /// This pod goes down with its node, and is not removed while that stays down.
    Interrupt(ObjectRef),
    /// Any of the pods of this object may stop.
    MayStop(ObjectRef),
    /// This pod or PVC, or the Terminating pods of this node, finally go away.
    FinishDeletion(ObjectRef),
    /// The pods that have stopped so far are Ready again.
    AwaitReady,
    /// A pod without a controller is created again.
    CreatePod(ObjectRef),
    /// A workload gets this number of replicas.
    Scale(ObjectRef, u32),
    /// A workload gets its original number of replicas back.
    ScaleBack(ObjectRef),
    /// This HorizontalPodAutoscaler is limited to the number of replicas that is requested next.
    PinAutoscaler(ObjectRef),
    /// A StatefulSet gets `whenScaled: Retain`.
    RetainClaims(ObjectRef),
    /// This workload, PVC, PV or namespace is deleted.
    Delete(ObjectRef),
    /// A PVC is created, or created again after it is gone.
    CreateClaim {
        /// The PVC.
        claim: ObjectRef,
        /// Whether its spec is written to get existing data, as from a PV that is reserved for it.
        matches_volume: bool,
    },
    /// Some PVC requests a new volume from the StorageClass with this name.
    Provision(String),
    /// A PV without data is created for some PVC.
    CreateVolume,
    /// A PV and its PVC are deleted, and created again for the same storage.
    RecreateVolume(VolumeRef),
    /// A PV gets the reclaim policy `Retain`.
    Retain(VolumeRef),
    /// The `claimRef` of a PV is set to just the namespace and name of its PVC.
    Reserve(VolumeRef),
    /// The `volumeClaimTemplates` of this StatefulSet get the size of the reserved PVs.
    FitTemplates(ObjectRef),
}

/// Where a pod can run after a change to its constraints.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Placement {
    /// On nodes that it could not use before.
    Anywhere,
    /// Only on the node with this `kubernetes.io/hostname`.
    Host(String),
    /// Only on the node that the user knows to have its files.
    WithFiles,
    /// Where this other pod of its workload can, whose spec it gets.
    AsPod(ObjectRef),
}

impl Change {
    /// Returns the Deployment or StatefulSet that the change is made to, if any.
    #[must_use]
    pub fn workload(&self) -> Option<&ObjectRef> {
        use Change::*;
        let (Unblock(object)
        | Restart(object)
        | MayStop(object)
        | Scale(object, _)
        | ScaleBack(object)
        | FitTemplates(object)
        | RetainClaims(object)) = self
        else {
            return None;
        };
        matches!(object.kind, Kind::Deployment | Kind::StatefulSet).then_some(object)
    }
}

/// What a list of [`Change`]s does.
#[derive(Clone, Debug, Default)]
pub struct Effects<'s> {
    /// The pods that stop, sorted.
    pub stops: Vec<Stop<'s>>,
    /// The PVs that are deleted, or that lose their PVC to another PV.
    pub losses: Vec<Loss>,
    /// The mounts of the pods that start or move which are not known to get their data. Unless
    /// this is empty, the changes are not safe.
    pub missing_data: Vec<MissingData>,
    /// The PVCs that are gone or unbound afterwards, and that a pod or a pod template needs.
    pub bindings: Vec<Binding>,
    /// Whether a change creates a PV, or has one provisioned.
    pub(crate) creates_volume: bool,
    /// The PVs that lose their PVC but are retained, with nothing reserved.
    pub released: Vec<VolumeRef>,
    /// The PVCs that stay Terminating because a pod uses them, or may.
    pub terminating: Vec<ObjectRef>,
    /// The Terminating PVs whose running pod stops. They cannot be attached again.
    pub detached: Vec<&'s Volume>,
    /// The PVs involved whose disk another PVC uses too, each with the PV of that PVC.
    pub shared_disks: Vec<(VolumeRef, VolumeRef)>,
    /// The StatefulSets that are scaled down although their `whenScaled` may be `Delete`.
    pub unretained_sets: Vec<ObjectRef>,
    /// The workloads that lose too many pods at once.
    pub outages: Vec<Outage>,
    /// The gap for each driver call that a pod needs in order to stop or start, and that fails.
    pub failing_calls: Vec<Gap>,
    /// What would undo a change.
    pub reversals: Vec<Reversal>,
    /// What the result depends on and the input does not show.
    pub unobserved: Unobserved,
}

/// A pod that stops.
#[derive(Clone, Debug)]
pub struct Stop<'s> {
    /// The pod.
    pub pod: ObjectRef,
    /// The pod in the input, if it is there.
    pub observed: Option<&'s Pod>,
    /// Its Deployment or StatefulSet, if that is known.
    pub workload: Option<ObjectRef>,
    /// Whether it is serving now, or may be.
    pub is_running: bool,
    /// Whether another pod takes its place. `None` if the input does not show its owner.
    pub is_replaced: Option<bool>,
    /// Whether its Job fails as a result.
    pub fails_job: bool,
    /// Whether it has written to an `emptyDir` volume, or may have.
    pub discards_empty_dir: bool,
}

/// The volume that a PVC ends up with.
#[derive(Clone, Debug)]
pub struct Binding {
    /// The PVC.
    pub claim: ObjectRef,
    /// A pod that needs it, which may not exist yet, or a workload whose template mounts it.
    pub user: ObjectRef,
    /// The PV that it is bound to now, if the changes delete the PVC.
    pub before: Option<VolumeRef>,
    /// What it is bound to in the end.
    pub after: Destination,
    /// Whether only its name suggests that a StatefulSet creates it again.
    pub is_template_assumed: bool,
}

/// Where a PVC ends up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Destination {
    /// The existing PV with this name.
    Volume(String),
    /// Other existing data: a PV that matches the PVC, or a copy of a snapshot or another source.
    Existing,
    /// A new, empty volume.
    Empty,
    /// Nowhere: the PVC is gone, and nothing creates it again.
    Missing,
}

impl<'s> Effects<'s> {
    /// Applies `changes` in order.
    #[must_use]
    pub fn of(index: &Index<'s>, changes: &[Change]) -> Effects<'s> {
        let mut analysis = Analysis::new(index);
        for change in changes {
            analysis.apply(change);
        }
        analysis.finish()
    }

    /// Returns the PVs that are deleted, now or later, as `pv/NAME`, or `pv/?` without a name.
    #[must_use]
    pub fn deletes(&self) -> Vec<String> {
        format_volumes(self.lost_volumes(true))
    }

    /// Returns the PVs whose data their pods do not get, or may not, in the same form.
    #[must_use]
    pub fn strands(&self) -> Vec<String> {
        let missing = self.missing_data.iter().flat_map(MissingData::volumes);
        format_volumes(self.lost_volumes(false).chain(missing.map(|it| &it.name)))
    }

    fn lost_volumes(&self, is_deletion: bool) -> impl Iterator<Item = &String> {
        let losses = self.losses.iter();
        losses
            .filter_map(move |it| (it.kind.is_deletion() == is_deletion).then_some(&it.volume.name))
    }
}

fn format_volumes<'n>(names: impl Iterator<Item = &'n String>) -> Vec<String> {
    let names = BTreeSet::from_iter(names.map(|name| Kind::Pv.format_object(name)));
    names.into_iter().collect()
}
