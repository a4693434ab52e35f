//! Why a move is refused: each rule with its slug, its place in the order and its source.

use super::persistent::VolumeId;
use super::spec::ClaimId;
use crate::place::{Name, NodeId, Zone};
use crate::rules;

rules! {
    /// A rule that can refuse. The order is the precedence: where several forbid a move, the first
    /// is told.
    ///
    /// Source paths refer to Kubernetes v1.36.
    pub enum Rule;

    /// A claim asks for a class that nobody provides.
    UnknownClass "unknown-class" "kubernetes" "PersistentVolumeClaim spec.storageClassName";
    /// A claim asks for no space at all.
    InvalidSize "invalid-size" "kubernetes" "pkg/apis/core/validation/validation.go, storage request";
    /// A claim of this name lives already.
    ClaimExists "claim-exists" "kubernetes API conventions" "409 AlreadyExists";
    /// There is no such claim, or no longer.
    UnknownClaim "unknown-claim" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// There is no such node.
    UnknownNode "unknown-node" "CSI" "ControllerPublishVolume, NOT_FOUND";
    /// There is no such volume, or no longer.
    UnknownVolume "unknown-volume" "kubernetes API conventions" "404 NotFound";
    /// The claim is being deleted; no new consumer may begin.
    ClaimTerminating "claim-terminating" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// The claim has no volume yet.
    NotProvisioned "not-provisioned" "CSI" "volume lifecycle: CREATED comes first";
    /// The volume is in another zone than the node.
    ZoneMismatch "zone-mismatch" "kubernetes" "PersistentVolume spec.nodeAffinity";
    /// The mode allows one node, and another node has the volume.
    AttachedElsewhere "attached-elsewhere" "kubernetes" "pkg/volume/util/util.go, IsMultiAttachAllowed";
    /// A pod can see only what its own node has.
    NotAttachedHere "not-attached-here" "CSI" "volume lifecycle: NODE_READY comes before PUBLISHED";
    /// `ReadWriteOncePod`: another pod uses the claim.
    SinglePodOnly "single-pod-only" "kubernetes" "pkg/scheduler/framework/plugins/volumerestrictions, and the kubelet's operation_generator.go";
    /// Pods still see the volume.
    StillMounted "still-mounted" "CSI" "ControllerUnpublishVolume, after all NodeUnpublishVolume and NodeUnstageVolume";
    /// Only a released volume can be given free.
    NotReleased "not-released" "kubernetes" "Persistent Volumes, Reclaiming, Retain";
}

/// A refusal: the rule, with the facts that made it speak.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// See [`Rule::UnknownClass`].
    UnknownClass {
        /// What was asked for.
        class: Name,
    },
    /// See [`Rule::InvalidSize`].
    InvalidSize {
        /// The claim's name.
        claim: Name,
    },
    /// See [`Rule::ClaimExists`].
    ClaimExists {
        /// The claim that lives.
        claim: ClaimId,
    },
    /// See [`Rule::UnknownClaim`].
    UnknownClaim {
        /// Its name, if it ever had one here.
        claim: Option<Name>,
    },
    /// See [`Rule::UnknownNode`].
    UnknownNode {
        /// Its name, if it was asked for by name.
        node: Option<Name>,
    },
    /// See [`Rule::UnknownVolume`].
    UnknownVolume {
        /// Its name, if it ever had one here.
        volume: Option<Name>,
    },
    /// See [`Rule::ClaimTerminating`].
    ClaimTerminating {
        /// The claim.
        claim: ClaimId,
    },
    /// See [`Rule::NotProvisioned`].
    NotProvisioned {
        /// The claim.
        claim: ClaimId,
    },
    /// See [`Rule::ZoneMismatch`].
    ZoneMismatch {
        /// The volume.
        volume: VolumeId,
        /// Where it is.
        zone: Zone,
        /// The node.
        node: NodeId,
        /// Where that is.
        node_zone: Zone,
    },
    /// See [`Rule::AttachedElsewhere`].
    AttachedElsewhere {
        /// The volume.
        volume: VolumeId,
        /// The node that has it.
        holder: NodeId,
        /// The node that wants it.
        node: NodeId,
    },
    /// See [`Rule::NotAttachedHere`].
    NotAttachedHere {
        /// The volume.
        volume: VolumeId,
        /// The pod's node.
        node: NodeId,
        /// The first node that has it, if any has.
        holder: Option<NodeId>,
    },
    /// See [`Rule::SinglePodOnly`].
    SinglePodOnly {
        /// The volume.
        volume: VolumeId,
        /// The pod that uses it.
        user: Name,
        /// The pod that wants to.
        pod: Name,
    },
    /// See [`Rule::StillMounted`].
    StillMounted {
        /// The volume.
        volume: VolumeId,
        /// How many pods see it on the nodes that were to let go.
        pods: u32,
    },
    /// See [`Rule::NotReleased`].
    NotReleased {
        /// The volume.
        volume: VolumeId,
    },
}

impl Refusal {
    /// The rule behind it.
    #[must_use]
    pub const fn rule(&self) -> Rule {
        match self {
            Refusal::UnknownClass { .. } => Rule::UnknownClass,
            Refusal::InvalidSize { .. } => Rule::InvalidSize,
            Refusal::ClaimExists { .. } => Rule::ClaimExists,
            Refusal::UnknownClaim { .. } => Rule::UnknownClaim,
            Refusal::UnknownNode { .. } => Rule::UnknownNode,
            Refusal::UnknownVolume { .. } => Rule::UnknownVolume,
            Refusal::ClaimTerminating { .. } => Rule::ClaimTerminating,
            Refusal::NotProvisioned { .. } => Rule::NotProvisioned,
            Refusal::ZoneMismatch { .. } => Rule::ZoneMismatch,
            Refusal::AttachedElsewhere { .. } => Rule::AttachedElsewhere,
            Refusal::NotAttachedHere { .. } => Rule::NotAttachedHere,
            Refusal::SinglePodOnly { .. } => Rule::SinglePodOnly,
            Refusal::StillMounted { .. } => Rule::StillMounted,
            Refusal::NotReleased { .. } => Rule::NotReleased,
        }
    }
}
