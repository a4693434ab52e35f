//! The cluster as a CSI driver sees it: the calls, who makes them and in which order, how the
//! modes of Kubernetes are said there, and with which code a call is refused.
//!
//! Source: CSI specification 1.11, "Volume Lifecycle" (figures 5 to 8) and "RPC"; csi-lib-utils
//! `accessmodes/access_modes.go`.
//!
//! Left out: what the callers of Kubernetes do not let happen (missing fields, the same name with
//! other parameters: INVALID_ARGUMENT, ALREADY_EXISTS); a second call about a volume while one is
//! under way (ABORTED); listing, capacity and probes.

pub(crate) mod access_mode;

use crate::cluster::api::event::{About, Event, What};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::rule::Rule;
use crate::cluster::state::world::World;
use crate::place::NodeId;
use crate::variants::variants;
use alloc::vec::Vec;
use strum::{IntoStaticStr, VariantArray};

pub use access_mode::Mode;

/// A call to a driver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantArray)]
pub enum Rpc {
    /// Make a disk.
    CreateVolume,
    /// Delete it, contents and all.
    DeleteVolume,
    /// Bring it to a node.
    ControllerPublishVolume,
    /// Take it from a node.
    ControllerUnpublishVolume,
    /// Prepare it on the node, once for all pods.
    NodeStageVolume,
    /// Undo that.
    NodeUnstageVolume,
    /// Show it to a pod.
    NodePublishVolume,
    /// Undo that.
    NodeUnpublishVolume,
    /// Make the disk larger.
    ControllerExpandVolume,
    /// Make the file system on it larger.
    NodeExpandVolume,
    /// Keep what is in it now.
    CreateSnapshot,
    /// Keep that no longer.
    DeleteSnapshot,
}

/// How a call ended, as gRPC has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
pub enum Code {
    /// It did its work, now or before.
    #[strum(serialize = "OK")]
    Ok = 0,
    /// What is asked for does not exist with this driver.
    #[strum(serialize = "INVALID_ARGUMENT")]
    InvalidArgument = 3,
    /// No answer in time: nobody knows whether it did its work.
    #[strum(serialize = "DEADLINE_EXCEEDED")]
    DeadlineExceeded = 4,
    /// The volume, the node or the source does not exist.
    #[strum(serialize = "NOT_FOUND")]
    NotFound = 5,
    /// There is no room, or not there.
    #[strum(serialize = "RESOURCE_EXHAUSTED")]
    ResourceExhausted = 8,
    /// The volume is in a state in which this is not done.
    #[strum(serialize = "FAILED_PRECONDITION")]
    FailedPrecondition = 9,
    /// Not of that size.
    #[strum(serialize = "OUT_OF_RANGE")]
    OutOfRange = 11,
    /// The driver has no such call.
    #[strum(serialize = "UNIMPLEMENTED")]
    Unimplemented = 12,
}

/// Where a volume stands at a node. The names are those of the specification's figures.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
pub enum State {
    /// It exists.
    #[strum(serialize = "CREATED")]
    Created,
    /// It is at the node.
    #[strum(serialize = "NODE_READY")]
    NodeReady,
    /// It is prepared there.
    #[strum(serialize = "VOL_READY")]
    VolReady,
    /// A pod sees it.
    #[strum(serialize = "PUBLISHED")]
    Published,
}

/// A call that was made, and its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    /// Which.
    pub rpc: Rpc,
    /// The volume; `None`: none was made.
    pub volume: Option<VolumeId>,
    /// The node, of calls that name one.
    pub node: Option<NodeId>,
    /// The pod whose path it is, of publishing.
    pub pod: Option<PodId>,
    /// How it ended.
    pub code: Code,
}

impl Rpc {
    /// All of them.
    pub const ALL: [Rpc; 12] = variants();

    /// Its name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// The arrow of the state diagram: where the volume has to stand at the node, and where it
    /// stands then. Publishing to a further pod, and taking it from one of several, leave it
    /// PUBLISHED. A driver that does not attach, or has nothing to prepare, has not these arrows.
    #[must_use]
    pub const fn arrow(self) -> Option<(State, State)> {
        match self {
            Rpc::CreateVolume
            | Rpc::DeleteVolume
            | Rpc::ControllerExpandVolume
            | Rpc::NodeExpandVolume
            | Rpc::CreateSnapshot
            | Rpc::DeleteSnapshot => None,
            Rpc::ControllerPublishVolume => Some((State::Created, State::NodeReady)),
            Rpc::ControllerUnpublishVolume => Some((State::NodeReady, State::Created)),
            Rpc::NodeStageVolume => Some((State::NodeReady, State::VolReady)),
            Rpc::NodeUnstageVolume => Some((State::VolReady, State::NodeReady)),
            Rpc::NodePublishVolume => Some((State::VolReady, State::Published)),
            Rpc::NodeUnpublishVolume => Some((State::Published, State::VolReady)),
        }
    }

    /// What a driver refuses it for, and with which code.
    #[must_use]
    pub const fn refusals(self) -> &'static [(Rule, Code)] {
        match self {
            Rpc::CreateVolume => &[
                (Rule::ManyNodesUnsupported, Code::InvalidArgument),
                (Rule::SourceElsewhere, Code::ResourceExhausted),
                (Rule::SizeOutOfRange, Code::OutOfRange),
                (Rule::EmptyReadOnly, Code::InvalidArgument),
            ],
            Rpc::ControllerPublishVolume => &[
                (Rule::HeldElsewhere, Code::FailedPrecondition),
                (Rule::LimitReached, Code::ResourceExhausted),
                (Rule::CallFailed, Code::DeadlineExceeded),
            ],
            Rpc::ControllerUnpublishVolume => {
                &[(Rule::MachineGone, Code::NotFound), (Rule::CallFailed, Code::DeadlineExceeded)]
            }
            Rpc::NodeStageVolume => &[(Rule::OtherMachine, Code::NotFound)],
            Rpc::ControllerExpandVolume => {
                &[(Rule::SizeOutOfRange, Code::OutOfRange), (Rule::OfflineOnly, Code::FailedPrecondition)]
            }
            Rpc::NodeExpandVolume => &[(Rule::OfflineOnly, Code::FailedPrecondition)],
            Rpc::NodePublishVolume => &[(Rule::SecondTarget, Code::FailedPrecondition)],
            Rpc::CreateSnapshot => &[(Rule::SnapshotUnsupported, Code::Unimplemented)],
            Rpc::DeleteVolume => &[(Rule::HasSnapshots, Code::FailedPrecondition)],
            Rpc::DeleteSnapshot | Rpc::NodeUnstageVolume | Rpc::NodeUnpublishVolume => &[],
        }
    }
}

impl Rule {
    /// The code of a driver's answer; `None` where Kubernetes holds the call back by itself.
    #[must_use]
    pub fn code(self) -> Option<Code> {
        let mut all = Rpc::ALL.iter().flat_map(|rpc| rpc.refusals());
        all.find(|(rule, _)| *rule == self).map(|(_, code)| *code)
    }
}

impl Code {
    /// Its name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl State {
    /// Its name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl World {
    /// Where a volume stands at a node, whatever Kubernetes knows; `None`: nowhere in the diagram.
    /// That is so when it was taken from a node that still shows it to a pod.
    #[must_use]
    pub fn csi_state(&self, volume: VolumeId, node: NodeId) -> Option<State> {
        let attaches = self.attachable(volume);
        let landed = self.attachment(volume, node).is_ok_and(|at| self.attachments[at].landed);
        match (self.published(volume, node, None), landed || !attaches) {
            (true, there) => there.then_some(State::Published),
            (false, true) if attaches => Some(State::NodeReady),
            (false, _) => Some(State::Created),
        }
    }

    /// Whether a pod of a node sees a volume, other than this one.
    pub(crate) fn published(&self, volume: VolumeId, node: NodeId, but: Option<PodId>) -> bool {
        self.nodes[node.index()].pods.iter().filter(|&&pod| Some(pod) != but).any(|pod| {
            let pod = &self.pods[pod.index()];
            pod.mounted.is_some() && pod.volumes.iter().flatten().any(|&other| other == volume)
        })
    }

    /// Whether a volume is prepared on a node before pods see it.
    pub(crate) fn stages(&self, volume: VolumeId) -> bool {
        self.driver_of(volume).is_some_and(|driver| driver.stage)
    }

    /// What a driver was asked in this event, in order. What Kubernetes holds back by itself is
    /// no call.
    #[must_use]
    pub fn calls(&self, event: &Event) -> Vec<Call> {
        let About { volume, node, pod, rule, .. } = event.about;
        let code = match event.what {
            What::AttachFailed
            | What::DetachFailed
            | What::ProvisioningFailed
            | What::GrowthFailed
            | What::SnapshotWaits
            | What::VolumeStays => rule.and_then(Rule::code),
            _ => Some(Code::Ok),
        };
        let (Some(rpc), Some(code)) = (event.what.rpc(), code) else { return Vec::new() };
        if matches!(rpc, Rpc::NodePublishVolume | Rpc::NodeUnpublishVolume) {
            let volumes = pod.and_then(|pod| self.pod(pod)?.volumes.as_deref()).unwrap_or(&[]);
            return volumes.iter().map(|&one| Call { rpc, volume: Some(one), node, pod, code }).collect();
        }
        Vec::from([Call { rpc, volume, node, pod: None, code }])
    }
}

impl What {
    /// The call of which it is the end.
    #[must_use]
    pub const fn rpc(self) -> Option<Rpc> {
        Some(match self {
            What::Provisioned | What::ProvisioningFailed => Rpc::CreateVolume,
            What::VolumeDeleted | What::VolumeStays => Rpc::DeleteVolume,
            What::SnapshotTaken | What::SnapshotWaits => Rpc::CreateSnapshot,
            What::SnapshotErased => Rpc::DeleteSnapshot,
            What::Attached | What::AttachFailed => Rpc::ControllerPublishVolume,
            What::Detached | What::DetachFailed => Rpc::ControllerUnpublishVolume,
            What::Grown | What::GrowthFailed => Rpc::ControllerExpandVolume,
            What::FileSystemGrown => Rpc::NodeExpandVolume,
            What::Staged => Rpc::NodeStageVolume,
            What::Unstaged => Rpc::NodeUnstageVolume,
            What::Mounted => Rpc::NodePublishVolume,
            What::Unmounted => Rpc::NodeUnpublishVolume,
            _ => return None,
        })
    }
}
