//! The cluster from the point of view of a CSI driver: the RPCs, their callers and order, the
//! mapping of access modes, and the error codes.
//!
//! Source: CSI specification 1.11, "Volume Lifecycle" (figures 5 to 8) and "RPC"; csi-lib-utils
//! `accessmodes/access_modes.go`.
//!
//! Not modeled: errors that Kubernetes callers never trigger, such as missing fields
//! (INVALID_ARGUMENT) or a name reused with other parameters (ALREADY_EXISTS); concurrent calls for
//! one volume (ABORTED); snapshots, listing, capacity and probes.

pub(crate) mod access_mode;

use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::rule::Rule;
use crate::cluster::state::world::World;
use crate::names::NodeId;
use crate::variants::variants;
use strum::{IntoStaticStr, VariantArray, VariantNames};

pub use access_mode::CsiAccessMode;

/// A CSI RPC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantArray)]
pub enum Rpc {
    /// Provisions a volume.
    CreateVolume,
    /// Deletes a volume and its data.
    DeleteVolume,
    /// Attaches a volume to a node.
    ControllerPublishVolume,
    /// Detaches a volume from a node.
    ControllerUnpublishVolume,
    /// Mounts a volume at the node's staging path, once for all pods.
    NodeStageVolume,
    /// Unmounts a volume from the staging path.
    NodeUnstageVolume,
    /// Mounts a volume at a pod's target path.
    NodePublishVolume,
    /// Unmounts a volume from a pod's target path.
    NodeUnpublishVolume,
    /// Expands the backing volume.
    ControllerExpandVolume,
    /// Expands the filesystem on the volume.
    NodeExpandVolume,
}

/// The gRPC status code of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub enum Code {
    /// The call succeeded, or its work was already done.
    Ok = 0,
    /// The driver does not support the requested parameters.
    InvalidArgument = 3,
    /// The call timed out, and its effect is unknown.
    DeadlineExceeded = 4,
    /// The volume, node or data source does not exist.
    NotFound = 5,
    /// A limit was reached, or there is no capacity in the requested topology.
    ResourceExhausted = 8,
    /// The volume is in a state that does not allow the call.
    FailedPrecondition = 9,
    /// The requested size is not supported.
    OutOfRange = 11,
}

/// The lifecycle state of a volume on a node, as named in the figures of the CSI specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub enum VolumeState {
    /// The volume exists.
    Created,
    /// The volume is attached to the node.
    NodeReady,
    /// The volume is staged on the node.
    VolReady,
    /// The volume is mounted into a pod.
    Published,
}

impl Rpc {
    /// All RPCs.
    pub const ALL: [Rpc; 10] = variants();

    /// Returns the name used in the CSI specification.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the reasons why a driver rejects this RPC, with their status codes.
    #[must_use]
    pub const fn errors(self) -> &'static [(Rule, Code)] {
        match self {
            Rpc::CreateVolume => &[
                (Rule::MultiNodeUnsupported, Code::InvalidArgument),
                (Rule::SourceTopologyMismatch, Code::ResourceExhausted),
                (Rule::SizeOutOfRange, Code::OutOfRange),
                (Rule::ReadOnlyWithoutSource, Code::InvalidArgument),
            ],
            Rpc::ControllerPublishVolume => &[
                (Rule::PublishedToAnotherNode, Code::FailedPrecondition),
                (Rule::AttachLimitReached, Code::ResourceExhausted),
                (Rule::CallFailed, Code::DeadlineExceeded),
            ],
            Rpc::ControllerUnpublishVolume => &[
                (Rule::InstanceNotFound, Code::NotFound),
                (Rule::CallFailed, Code::DeadlineExceeded),
            ],
            Rpc::NodeStageVolume => &[(Rule::AttachedToOldInstance, Code::NotFound)],
            Rpc::ControllerExpandVolume => &[
                (Rule::SizeOutOfRange, Code::OutOfRange),
                (Rule::OfflineExpansionOnly, Code::FailedPrecondition),
            ],
            Rpc::NodeExpandVolume => &[(Rule::OfflineExpansionOnly, Code::FailedPrecondition)],
            Rpc::NodePublishVolume => &[(Rule::SecondTargetPath, Code::FailedPrecondition)],
            Rpc::DeleteVolume | Rpc::NodeUnstageVolume | Rpc::NodeUnpublishVolume => &[],
        }
    }
}

impl Rule {
    /// Returns the status code that the driver responds with, or `None` if the rule is not a
    /// driver error.
    #[must_use]
    pub fn code(self) -> Option<Code> {
        let mut errors = Rpc::ALL.iter().flat_map(|rpc| rpc.errors());
        errors
            .find(|(rule, _)| *rule == self)
            .map(|(_, code)| *code)
    }
}

impl Code {
    /// Returns the gRPC name of the code.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl VolumeState {
    /// Returns the name used in the CSI specification.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl World {
    /// Returns the actual lifecycle state of a volume on a node, regardless of the status in the
    /// API. Returns `None` if the volume was detached while still mounted, a state that the CSI
    /// specification does not define.
    ///
    /// Never returns [`VolumeState::VolReady`], because the model stages a volume in the same step
    /// as its first mount on the node, and unstages it in the same step as its last unmount.
    #[must_use]
    pub fn csi_state(&self, volume: VolumeId, node: NodeId) -> Option<VolumeState> {
        let attachable = self.is_attachable(volume);
        let reachable = self.is_disk_reachable(volume, node);
        if self.is_published(volume, node, None) {
            reachable.then_some(VolumeState::Published)
        } else if attachable && reachable {
            Some(VolumeState::NodeReady)
        } else {
            Some(VolumeState::Created)
        }
    }

    /// Returns `true` if any pod on the node other than `except` has the volume mounted.
    pub(crate) fn is_published(
        &self,
        volume: VolumeId,
        node: NodeId,
        except: Option<PodId>,
    ) -> bool {
        self.nodes[node.index()]
            .pods
            .iter()
            .filter(|&&pod| Some(pod) != except)
            .any(|pod| {
                let pod = &self.pods[pod.index()];
                pod.mounted_at.is_some() && self.uses_disk(pod, volume)
            })
    }

    /// Returns `true` if the volume is staged on a node before it is published to pods.
    pub(crate) fn needs_staging(&self, volume: VolumeId) -> bool {
        self.driver_of(volume)
            .is_some_and(|driver| driver.stage_unstage)
    }
}
