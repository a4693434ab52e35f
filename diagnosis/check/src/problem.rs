//! The failures that a simulation can detect.

use crate::report::{Certainty, CheckRule, Step};
use tsunagu_convert::manifests::gap::Gap;
use tsunagu_convert::manifests::group::object_key;
use tsunagu_convert::manifests::mounts::Mount;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{AccessModes, Claim, ClaimSpec, Quantity, Rule, World};
use tsunagu_model::names::Name;
use tsunagu_model::volume::{AccessMode, ReclaimPolicy};
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// A problem with one object, and the first step at which it occurs.
#[derive(Clone)]
pub(crate) struct Failure<'m> {
    pub(crate) object: &'m Manifest,
    pub(crate) problem: Problem<'m>,
    pub(crate) step: Step,
    pub(crate) certainty: Certainty,
}

impl Failure<'_> {
    pub(crate) fn rule(&self) -> CheckRule {
        self.problem.rule()
    }

    /// Returns whether both are the same kind of failure of the same object.
    pub(crate) fn is_duplicate_of(&self, other: &Failure<'_>) -> bool {
        self.rule() == other.rule() && object_key(self.object) == object_key(other.object)
    }

    /// Returns whether the pods of both failures compete for the same PVC.
    pub(crate) fn has_same_contention(&self, other: &Failure<'_>) -> bool {
        let (Problem::InUse(a), Problem::InUse(b)) = (&self.problem, &other.problem) else {
            return false;
        };
        let (a, b) = (&a.claim.spec, &b.claim.spec);
        (&a.namespace, &a.name) == (&b.namespace, &b.name)
    }

    /// Returns whether the object, or the PodDisruptionBudget that blocks it, suppresses the rule.
    pub(crate) fn is_suppressed(&self) -> bool {
        let ignores = |manifest| self.rule().is_ignored_by(manifest);
        ignores(self.object)
            || matches!(self.problem, Problem::BudgetBlocked { budget, .. } if ignores(budget))
    }
}

/// What went wrong in one simulation.
#[derive(Clone)]
pub(crate) enum Problem<'m> {
    /// A pod waits for a volume that another pod keeps using.
    InUse(Contention<'m>),
    /// The API server rejects a new PVC.
    Invalid { claim: Pvc, reason: Rule },
    /// A pod mounts a PVC that does not exist.
    MissingClaim { pod: PodRef<'m>, claim: Name },
    /// A PVC stays Pending. `cause` is the model's explanation of `reason`.
    Unbound {
        claim: Pvc,
        reason: Rule,
        cause: Text,
        closest: Option<Mismatch>,
    },
    /// The PV in the `volumeName` of a PVC was bound to the PVC `other`, given as `namespace/name`.
    VolumeTaken {
        claim: Pvc,
        volume: Name,
        other: String,
    },
    /// A container uses a block volume as a filesystem, or the other way around.
    VolumeMode(Mount),
    /// None of the nodes on which a pod is allowed to run can access all of these PVCs.
    Inaccessible { pod: PodRef<'m>, claims: Vec<Pvc> },
    /// A pod is evicted from `node`, and cannot be scheduled on another node that can access its
    /// volume.
    Stranded {
        pod: PodRef<'m>,
        claim: Pvc,
        node: Name,
        /// Whether the volume is local to `node`. Otherwise it is accessible from a whole zone, and
        /// the pod's other scheduling constraints rule out the remaining nodes in that zone.
        is_local: bool,
    },
    /// A PodDisruptionBudget never allows a pod to be evicted.
    BudgetBlocked {
        pod: PodRef<'m>,
        budget: &'m Manifest,
        cause: BudgetCause<'m>,
    },
    /// The API server rejects an update.
    Immutable(Vec<Change>),
    /// The API server rejects the new size of a PVC.
    Resize {
        claim: Pvc,
        reason: Rule,
        installed: Quantity,
        requested: Quantity,
    },
    /// These PVCs are deleted.
    Deleted(Vec<Pvc>),
}

impl Problem<'_> {
    pub(crate) fn is_rejected_update(&self) -> bool {
        matches!(self, Problem::Immutable(_) | Problem::Resize { .. })
    }

    /// Returns whether this is the expected consequence of a choice, rather than a mistake.
    pub(crate) fn is_deliberate(&self) -> bool {
        matches!(self, Problem::Stranded { is_local: true, .. })
    }

    /// Returns the PVC that is involved, if it exists.
    pub(crate) fn claim(&self) -> Option<&Pvc> {
        match self {
            Problem::InUse(Contention { claim, .. })
            | Problem::Invalid { claim, .. }
            | Problem::Unbound { claim, .. }
            | Problem::VolumeTaken { claim, .. }
            | Problem::Stranded { claim, .. }
            | Problem::Resize { claim, .. } => Some(claim),
            Problem::Inaccessible { claims, .. } | Problem::Deleted(claims) => claims.first(),
            Problem::MissingClaim { .. }
            | Problem::VolumeMode(_)
            | Problem::BudgetBlocked { .. }
            | Problem::Immutable(_) => None,
        }
    }

    pub(crate) fn rule(&self) -> CheckRule {
        match self {
            Problem::InUse(contention) if contention.is_rolling_update => {
                CheckRule::RollingUpdateDeadlock
            }
            Problem::InUse(contention) if contention.claim.is_single_pod() => {
                CheckRule::ReadWriteOncePodConflict
            }
            Problem::InUse(_) => CheckRule::MultiAttach,
            Problem::Invalid { .. } => CheckRule::InvalidPvc,
            Problem::MissingClaim { .. } => CheckRule::MissingPvc,
            Problem::Unbound { reason, .. } => match reason {
                Rule::MultiNodeUnsupported
                | Rule::ReadOnlyWithoutSource
                | Rule::AccessModesConflict => CheckRule::UnsupportedAccessMode,
                _ => CheckRule::UnboundPvc,
            },
            Problem::VolumeTaken { .. } => CheckRule::UnboundPvc,
            Problem::VolumeMode(_) => CheckRule::VolumeModeMismatch,
            Problem::Inaccessible { .. } => CheckRule::VolumeNodeAffinityConflict,
            Problem::Stranded { .. } => CheckRule::VolumeBlocksRescheduling,
            Problem::BudgetBlocked { .. } => CheckRule::BudgetBlocksDrain,
            Problem::Immutable(_) => CheckRule::ImmutableField,
            Problem::Resize { .. } => CheckRule::ResizeRejected,
            Problem::Deleted(_) => CheckRule::PvcDeleted,
        }
    }
}

/// Two pods that need the same PVC. `waiter` cannot start while `holder` is using it.
#[derive(Clone)]
pub(crate) struct Contention<'m> {
    pub(crate) waiter: PodRef<'m>,
    pub(crate) holder: PodRef<'m>,
    pub(crate) claim: Pvc,
    /// Whether the holder is an old pod that is kept until the waiter is Ready.
    pub(crate) is_rolling_update: bool,
}

/// Why a PodDisruptionBudget does not allow an eviction.
#[derive(Clone)]
pub(crate) enum BudgetCause<'m> {
    /// The budget requires `desired` healthy pods, and `healthy` does not exceed that. `desired` is
    /// `None` if the disruption controller cannot compute it.
    NoHeadroom {
        healthy: usize,
        desired: Option<u32>,
    },
    /// This other budget covers the pod too.
    Overlap(&'m Manifest),
    /// The replacement for an evicted pod stays Pending, because its pod affinity allows only the
    /// node that is being drained. The budget therefore allows no further evictions.
    ReplacementHasAffinity,
}

/// A simulated pod.
#[derive(Clone)]
pub(crate) struct PodRef<'m> {
    pub(crate) name: Name,
    pub(crate) node: Option<Name>,
    pub(crate) owner: &'m Manifest,
}

/// A simulated PVC.
#[derive(Clone)]
pub(crate) struct Pvc {
    /// Its spec, with the StorageClass that it was assigned.
    pub(crate) spec: Box<ClaimSpec>,
    /// The name of its PV, if it is bound.
    pub(crate) volume: Option<Name>,
    /// The zones or nodes from which its PV is accessible. Empty if there is no restriction.
    pub(crate) topology: Vec<String>,
    /// Whether its PV has the `Retain` reclaim policy.
    pub(crate) is_retained: bool,
}

impl Pvc {
    pub(crate) fn new(world: &World, claim: &Claim) -> Pvc {
        let volume = claim
            .volume
            .and_then(|id| world.volume(id))
            .map(|volume| &volume.spec);
        let requirements = volume.into_iter().flat_map(|volume| volume.requirements());
        Pvc {
            spec: claim.spec.clone().into(),
            volume: volume.map(|volume| volume.name.clone()),
            topology: requirements
                .flat_map(|requirement| &requirement.values)
                .map(|value| value.to_string())
                .collect(),
            is_retained: volume
                .is_some_and(|volume| volume.reclaim_policy == ReclaimPolicy::Retain),
        }
    }

    pub(crate) fn from_spec(spec: &ClaimSpec) -> Pvc {
        Pvc {
            spec: spec.clone().into(),
            volume: None,
            topology: Vec::new(),
            is_retained: false,
        }
    }

    pub(crate) fn is_single_pod(&self) -> bool {
        self.spec
            .access_modes
            .contains(AccessMode::ReadWriteOncePod)
    }
}

/// The PV that comes closest to matching a PVC.
#[derive(Clone)]
pub(crate) struct Mismatch {
    pub(crate) volume: Name,
    pub(crate) differences: Vec<Difference>,
}

/// A field in which a PV does not satisfy a PVC.
#[derive(Clone)]
pub(crate) struct Difference {
    /// The path within the PVC's `spec`.
    pub(crate) claim_field: &'static str,
    /// The path within the PV's `spec`.
    pub(crate) volume_field: &'static str,
    /// The PVC's value, as YAML.
    pub(crate) requested: String,
    /// The PV's value, as YAML.
    pub(crate) offered: String,
}

/// A change to an immutable field.
#[derive(Clone)]
pub(crate) struct Change {
    pub(crate) field: FieldPath,
    /// The installed value as YAML, or `None` if it is unset, unknown or must not be shown.
    pub(crate) installed: Option<String>,
}

impl Change {
    pub(crate) fn new(field: &str, installed: Option<String>) -> Change {
        let field = field.into();
        Change { field, installed }
    }
}

/// Formats access modes as YAML.
pub(crate) fn format_modes(modes: AccessModes) -> String {
    format!(
        "[{}]",
        Vec::from_iter(modes.iter().map(AccessMode::as_str)).join(", ")
    )
}

/// Formats a `volumeMode`.
pub(crate) fn format_volume_mode(is_block: bool) -> String {
    if is_block { "Block" } else { "Filesystem" }.into()
}

/// The result of one simulation for an object that has a problem or a stuck pod.
pub(crate) enum Symptom<'m> {
    Problem(&'m Manifest, Problem<'m>),
    /// A simulated pod is stuck, but not because of a storage failure that can be reported.
    Gap(Gap<'m>),
}
