//! The API types of the volume model: access modes, StorageClasses, PVCs and nodes.

use super::persistent::VolumeId;
use crate::id::ids;
use crate::names::{Name, Zone};
use crate::variants::variants;
use serde::{Deserialize, Serialize};
use strum::{Display, EnumString, VariantArray, VariantNames};

/// How a volume may be used concurrently. Only [`ReadWriteOncePod`](AccessMode::ReadWriteOncePod)
/// limits the number of pods. The other modes apply to nodes.
///
/// Kubernetes uses access modes for matching and attaching. They do not enforce write protection,
/// so `ReadOnlyMany` prevents writes only if the driver does.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    VariantNames,
    VariantArray,
)]
pub enum AccessMode {
    /// Read-write on one node, by any number of pods.
    ReadWriteOnce,
    /// Read-only on multiple nodes.
    ReadOnlyMany,
    /// Read-write on multiple nodes.
    ReadWriteMany,
    /// Read-write by one pod in the whole cluster.
    ReadWriteOncePod,
}

impl AccessMode {
    /// All access modes, in the order of the Kubernetes documentation.
    pub const ALL: [AccessMode; 4] = variants();

    /// Returns the name used in the Kubernetes API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }

    /// Returns the abbreviation that `kubectl get` prints, such as `RWO`.
    #[must_use]
    pub const fn short_name(self) -> &'static str {
        match self {
            AccessMode::ReadWriteOnce => "RWO",
            AccessMode::ReadOnlyMany => "ROX",
            AccessMode::ReadWriteMany => "RWX",
            AccessMode::ReadWriteOncePod => "RWOP",
        }
    }

    /// Returns `true` if the volume may be attached to several nodes at once.
    ///
    /// Source: Kubernetes `pkg/volume/util/util.go`, `IsMultiAttachAllowed`.
    #[must_use]
    pub const fn is_multi_attach_allowed(self) -> bool {
        matches!(self, AccessMode::ReadOnlyMany | AccessMode::ReadWriteMany)
    }
}

/// When a volume is provisioned (`volumeBindingMode`).
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    Display,
    EnumString,
    VariantNames,
    VariantArray,
)]
pub enum VolumeBindingMode {
    /// As soon as the PVC is created.
    Immediate,
    /// Once the first pod's node is known, in that node's zone.
    WaitForFirstConsumer,
}

impl VolumeBindingMode {
    /// All binding modes.
    pub const ALL: [VolumeBindingMode; 2] = variants();

    /// Returns the name used in the Kubernetes API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// What happens to a PV when its PVC is deleted (`persistentVolumeReclaimPolicy`).
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    Display,
    EnumString,
    VariantNames,
    VariantArray,
)]
pub enum ReclaimPolicy {
    /// The volume is deleted once it is detached from all nodes.
    Delete,
    /// The volume and its data are kept. It stays Released until an administrator reclaims it.
    Retain,
}

impl ReclaimPolicy {
    /// All reclaim policies.
    pub const ALL: [ReclaimPolicy; 2] = variants();

    /// Returns the name used in the Kubernetes API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

ids! {
    /// The ID of a StorageClass.
    ClassId;
}

/// A StorageClass, which describes how volumes are provisioned. The cluster administrator provides
/// it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StorageClass {
    /// The name of the StorageClass.
    pub name: Name,
    /// When volumes are provisioned.
    pub binding_mode: VolumeBindingMode,
    /// What happens to a volume when its PVC is deleted.
    pub reclaim_policy: ReclaimPolicy,
}

/// A node, on which pods run and to which volumes are attached.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    /// The node's name.
    pub name: Name,
    /// The node's zone, or `None` if the cluster has no zones.
    pub zone: Option<Zone>,
}

ids! {
    /// The ID of a PVC. A PVC recreated with the same name has a new ID.
    ClaimId;
}

/// The spec of a PersistentVolumeClaim. It describes the required storage, not a specific disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClaimSpec {
    /// The PVC's name.
    pub name: Name,
    /// The name of the StorageClass, which might not exist.
    pub class: Name,
    /// The size in GiB.
    pub size_gib: u32,
    /// The access mode. Real PVCs can list several, but this model uses one.
    pub mode: AccessMode,
    /// The zone in which an `Immediate` StorageClass provisions. This is a simplified
    /// `allowedTopologies`. Unlike in Kubernetes, it has no effect with `WaitForFirstConsumer`,
    /// where the node's zone is always used.
    pub zone: Option<Zone>,
}

impl ClaimSpec {
    /// Creates a PVC without a zone.
    #[must_use]
    pub const fn new(name: Name, class: Name, size_gib: u32, mode: AccessMode) -> ClaimSpec {
        ClaimSpec {
            name,
            class,
            size_gib,
            mode,
            zone: None,
        }
    }
}

/// A PVC. It stays in the state after it is deleted, so that past events can still refer to it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Claim {
    /// The PVC's spec.
    pub spec: ClaimSpec,
    /// The resolved StorageClass.
    pub class: ClassId,
    /// The PVC's phase.
    pub phase: ClaimPhase,
}

/// The phase of a PVC.
///
/// In Kubernetes, `Terminating` is a deletion timestamp rather than a phase. It is a phase here
/// because it has its own invariant: pods still use the PVC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ClaimPhase {
    /// The PVC is waiting for its first consumer.
    Pending,
    /// The PVC is bound to a PV.
    Bound {
        /// The volume.
        volume: VolumeId,
    },
    /// The PVC is marked for deletion. The `kubernetes.io/pvc-protection` finalizer blocks its
    /// removal while a pod uses it.
    Terminating {
        /// The volume.
        volume: VolumeId,
    },
    /// The PVC has been removed.
    Deleted {
        /// The volume that it left behind, which may still be attached.
        leftover_volume: Option<VolumeId>,
    },
}

impl ClaimPhase {
    /// Returns the PV to which the PVC is bound.
    #[must_use]
    pub const fn volume(self) -> Option<VolumeId> {
        match self {
            ClaimPhase::Bound { volume } | ClaimPhase::Terminating { volume } => Some(volume),
            ClaimPhase::Pending | ClaimPhase::Deleted { .. } => None,
        }
    }

    /// Returns `true` if the PVC has not been removed.
    #[must_use]
    pub const fn exists(self) -> bool {
        !matches!(self, ClaimPhase::Deleted { .. })
    }
}
