//! The rules that reject a command, with their slugs, precedence and upstream sources.

use super::persistent::VolumeId;
use super::spec::ClaimId;
use crate::names::{Name, NodeId, Zone};
use crate::rules;

rules! {
    /// A rule that can reject a command. The variants are in order of precedence: if several apply,
    /// the first is reported.
    ///
    /// Source paths refer to Kubernetes v1.36.
    pub enum Rule;

    /// The PVC requests a StorageClass that does not exist.
    UnknownStorageClass "unknown-class" "kubernetes" "PersistentVolumeClaim spec.storageClassName";
    /// The PVC requests a size of zero.
    InvalidSize "invalid-size" "kubernetes" "pkg/apis/core/validation/validation.go, storage request";
    /// A PVC with this name already exists.
    ClaimExists "claim-exists" "kubernetes API conventions" "409 AlreadyExists";
    /// The PVC does not exist.
    UnknownClaim "unknown-claim" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// The node does not exist.
    UnknownNode "unknown-node" "CSI" "ControllerPublishVolume, NOT_FOUND";
    /// The PVC is being deleted, so it cannot get new consumers.
    ClaimTerminating "claim-terminating" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// The PVC has no volume yet.
    NotProvisioned "not-provisioned" "CSI" "volume lifecycle: CREATED comes first";
    /// The volume and the node are in different zones.
    ZoneMismatch "zone-mismatch" "kubernetes" "PersistentVolume spec.nodeAffinity";
    /// The access mode allows one node, and the volume is attached to another.
    AttachedElsewhere "attached-elsewhere" "kubernetes" "pkg/volume/util/util.go, IsMultiAttachAllowed";
    /// The volume is not attached to the pod's node.
    NotAttachedToNode "not-attached-here" "CSI" "volume lifecycle: NODE_READY comes before PUBLISHED";
    /// Another pod is using the `ReadWriteOncePod` PVC.
    ReadWriteOncePodConflict "single-pod-only" "kubernetes" "pkg/scheduler/framework/plugins/volumerestrictions, and the kubelet's operation_generator.go";
    /// Pods still have the volume mounted.
    StillMounted "still-mounted" "CSI" "ControllerUnpublishVolume, after all NodeUnpublishVolume and NodeUnstageVolume";
}

/// The reason why a command was rejected, with its details.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[error("{}", self.rule())]
pub enum Rejection {
    /// See [`Rule::UnknownStorageClass`].
    UnknownStorageClass {
        /// The requested StorageClass.
        class: Name,
    },
    /// See [`Rule::InvalidSize`].
    InvalidSize {
        /// The PVC's name.
        claim: Name,
    },
    /// See [`Rule::ClaimExists`].
    ClaimExists {
        /// The existing PVC.
        claim: ClaimId,
    },
    /// See [`Rule::UnknownClaim`].
    UnknownClaim {
        /// The PVC's name, if it is known.
        claim: Option<Name>,
    },
    /// See [`Rule::UnknownNode`].
    UnknownNode {
        /// The node's name, if it was specified by name.
        node: Option<Name>,
    },
    /// See [`Rule::ClaimTerminating`].
    ClaimTerminating {
        /// The PVC.
        claim: ClaimId,
    },
    /// See [`Rule::NotProvisioned`].
    NotProvisioned {
        /// The PVC.
        claim: ClaimId,
    },
    /// See [`Rule::ZoneMismatch`].
    ZoneMismatch {
        /// The volume.
        volume: VolumeId,
        /// The volume's zone.
        zone: Zone,
        /// The node.
        node: NodeId,
        /// The node's zone.
        node_zone: Zone,
    },
    /// See [`Rule::AttachedElsewhere`].
    AttachedElsewhere {
        /// The volume.
        volume: VolumeId,
        /// The node to which the volume is attached.
        attached_node: NodeId,
        /// The node to which the command tried to attach the volume.
        node: NodeId,
    },
    /// See [`Rule::NotAttachedToNode`].
    NotAttachedToNode {
        /// The volume.
        volume: VolumeId,
        /// The pod's node.
        node: NodeId,
        /// The first node to which the volume is attached, if any.
        attached_node: Option<NodeId>,
    },
    /// See [`Rule::ReadWriteOncePodConflict`].
    ReadWriteOncePodConflict {
        /// The volume.
        volume: VolumeId,
        /// The pod that is using the volume.
        existing_pod: Name,
        /// The pod into which the command tried to mount the volume.
        pod: Name,
    },
    /// See [`Rule::StillMounted`].
    StillMounted {
        /// The volume.
        volume: VolumeId,
        /// The number of pods that have it mounted on the nodes that it would be detached from.
        pods: u32,
    },
}

impl Rejection {
    /// Returns the rule that caused the rejection.
    #[must_use]
    pub const fn rule(&self) -> Rule {
        match self {
            Rejection::UnknownStorageClass { .. } => Rule::UnknownStorageClass,
            Rejection::InvalidSize { .. } => Rule::InvalidSize,
            Rejection::ClaimExists { .. } => Rule::ClaimExists,
            Rejection::UnknownClaim { .. } => Rule::UnknownClaim,
            Rejection::UnknownNode { .. } => Rule::UnknownNode,
            Rejection::ClaimTerminating { .. } => Rule::ClaimTerminating,
            Rejection::NotProvisioned { .. } => Rule::NotProvisioned,
            Rejection::ZoneMismatch { .. } => Rule::ZoneMismatch,
            Rejection::AttachedElsewhere { .. } => Rule::AttachedElsewhere,
            Rejection::NotAttachedToNode { .. } => Rule::NotAttachedToNode,
            Rejection::ReadWriteOncePodConflict { .. } => Rule::ReadWriteOncePodConflict,
            Rejection::StillMounted { .. } => Rule::StillMounted,
        }
    }
}
