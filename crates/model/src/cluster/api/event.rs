//! The events of the cluster model, and the objects that they refer to.

use super::command::Actor;
use super::id::{ClaimId, PodId, SnapshotId, VolumeId, WorkloadId};
use super::operation::Operation;
use super::rule::Rule;
use crate::place::{Name, NodeId};
use crate::time::Millis;
use strum::VariantArray;

/// Something that happened in the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Event {
    /// The time of the event.
    pub at: Millis,
    /// The component that caused the event.
    pub actor: Actor,
    /// The kind of event.
    pub what: What,
    /// The objects involved.
    pub about: About,
}

/// The objects that an event, rejection or blocker refers to. Look up their names in the cluster
/// state, which also keeps deleted objects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct About {
    /// The pod.
    pub pod: Option<PodId>,
    /// A second pod, such as the one that holds the volume.
    pub other: Option<PodId>,
    /// The node.
    pub node: Option<NodeId>,
    /// A second node, such as the one to which the volume is attached.
    pub holder: Option<NodeId>,
    /// The PV.
    pub volume: Option<VolumeId>,
    /// The PVC.
    pub claim: Option<ClaimId>,
    /// The VolumeSnapshot.
    pub snapshot: Option<SnapshotId>,
    /// The workload.
    pub workload: Option<WorkloadId>,
    /// The reason, if there is one.
    pub rule: Option<Rule>,
    /// The stalled operation.
    pub operation: Option<Operation>,
    /// A count whose meaning depends on the event or rule.
    pub count: u32,
    /// A name that is not the ID of an object, such as one that could not be resolved.
    pub name: Option<Name>,
}

/// Constructors and builder methods.
impl About {
    pub(crate) fn pod(pod: PodId) -> About {
        About { pod: Some(pod), ..About::default() }
    }

    pub(crate) fn node(node: NodeId) -> About {
        About { node: Some(node), ..About::default() }
    }

    pub(crate) fn volume(volume: VolumeId) -> About {
        About { volume: Some(volume), ..About::default() }
    }

    pub(crate) fn claim(claim: ClaimId) -> About {
        About { claim: Some(claim), ..About::default() }
    }

    pub(crate) fn snapshot(snapshot: SnapshotId) -> About {
        About { snapshot: Some(snapshot), ..About::default() }
    }

    pub(crate) fn workload(workload: WorkloadId) -> About {
        About { workload: Some(workload), ..About::default() }
    }

    pub(crate) fn on(mut self, node: Option<NodeId>) -> About {
        self.node = node;
        self
    }

    pub(crate) fn held(mut self, holder: Option<NodeId>, other: Option<PodId>) -> About {
        (self.holder, self.other) = (holder, other);
        self
    }

    pub(crate) fn of(mut self, volume: Option<VolumeId>) -> About {
        self.volume = volume;
        self
    }

    pub(crate) fn by(mut self, rule: Rule) -> About {
        self.rule = Some(rule);
        self
    }

    pub(crate) fn many(mut self, count: usize) -> About {
        self.count = count as u32;
        self
    }
}

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum What {
    /// Time passed without any other event.
    TimePassed,
    /// The command had no effect, because the state was already as requested.
    NothingToDo,
    /// A PVC was created.
    ClaimCreated,
    /// A PVC without a `storageClassName` was assigned the default StorageClass.
    DefaultClass,
    /// A StorageClass was created.
    ClassCreated,
    /// A PV was created.
    VolumeCreated,
    /// A pod was created.
    PodCreated,
    /// A Deployment or StatefulSet was created.
    WorkloadCreated,
    /// The pod template of a workload was changed.
    TemplateChanged,
    /// The pod template was rolled back.
    TemplateRestored,
    /// The update strategy of a Deployment was changed.
    StrategyChanged,
    /// The number of replicas was changed.
    Scaled,
    /// A workload was deleted.
    WorkloadDeleted,
    /// The PVC is waiting for its first consumer. Reported once.
    WaitsForFirstConsumer,
    /// The PVC stays Pending. Reported once for each reason.
    ClaimWaits,
    /// The driver was asked to provision a volume.
    Provisioning,
    /// A volume was provisioned for a PVC.
    Provisioned,
    /// The driver failed to provision a volume. The call will be retried.
    ProvisioningFailed,
    /// The selected node of a PVC was cleared, so the pod will be rescheduled.
    NodeUnchosen,
    /// A PVC was bound to a PV.
    Bound,
    /// Volume expansion was enabled on a StorageClass.
    ExpansionAllowed,
    /// Volume expansion was disabled on a StorageClass.
    ExpansionForbidden,
    /// The requested size of a PVC was changed.
    MoreAsked,
    /// The driver was asked to expand a volume.
    Growing,
    /// The backing volume was expanded. Its filesystem may not be yet.
    Grown,
    /// The driver expands volumes only on the node, so the new size was just recorded.
    GrownOnPaper,
    /// The driver failed to expand a volume. The call will be retried.
    GrowthFailed,
    /// The filesystem was expanded to the size of its volume.
    FileSystemGrown,
    /// A VolumeSnapshot was created.
    SnapshotCreated,
    /// A snapshot cannot be taken yet. Reported once for each reason.
    SnapshotWaits,
    /// The driver was asked to take a snapshot.
    Snapping,
    /// The snapshot was cut. It does not contain later writes.
    SnapshotTaken,
    /// The snapshot is ready to use as a data source.
    SnapshotReady,
    /// A VolumeSnapshot was marked for deletion.
    SnapshotTerminating,
    /// A VolumeSnapshot was deleted, along with the snapshot in the storage backend.
    SnapshotErased,
    /// A VolumeSnapshot was deleted, but the snapshot in the storage backend was retained.
    SnapshotKept,
    /// A VolumeSnapshot was deleted before it was taken.
    SnapshotGone,
    /// The scheduler found no suitable node. Reported whenever the reasons change.
    Unschedulable,
    /// The scheduler selected a node, and is waiting for the pod's volumes to be provisioned there.
    NodeChosen,
    /// The scheduler missed an event that would have made a pod schedulable.
    EventMissed,
    /// A pod was bound to a node.
    Scheduled,
    /// A lower-priority pod was preempted.
    Preempted,
    /// The volume is being attached.
    Attaching,
    /// The volume was attached to the node.
    Attached,
    /// The attach failed, or its result is unknown.
    AttachFailed,
    /// The volume is being detached after the node unmounted it.
    Detaching,
    /// The volume is being force detached from a node that has not confirmed the unmount.
    ForceDetaching,
    /// The volume was detached from the node.
    Detached,
    /// The detach failed, or its result is unknown.
    DetachFailed,
    /// `FailedAttachVolume`, "Multi-Attach error": the volume is attached to another node.
    MultiAttachNode,
    /// `FailedAttachVolume`, "Multi-Attach error": a pod on another node uses the volume.
    MultiAttachPod,
    /// A node reported `status.volumesInUse`.
    ReportedInUse,
    /// A volume was staged for its first pod on a node.
    Staged,
    /// A pod's volumes were mounted, and its container is starting.
    Mounted,
    /// A pod is running.
    Running,
    /// A pod wrote a record to its node's page cache.
    Written,
    /// A pod wrote a record through to disk.
    WrittenThrough,
    /// A node flushed its cached writes to disk.
    WrittenOut,
    /// A node's unflushed writes were lost.
    WritesLost,
    /// A pod's process was stopped.
    Stopped,
    /// A pod's process exited on its own. The Pod object remains.
    Finished,
    /// A pod's volumes were unmounted.
    Unmounted,
    /// A volume was unstaged after its last pod on the node unmounted it.
    Unstaged,
    /// Two processes are writing to a volume, although its access mode forbids it.
    TwoWriters,
    /// A volume was detached while a process was writing to it.
    CutWhileWriting,
    /// A StatefulSet adopted a pod orphaned by an earlier StatefulSet with the same name.
    Adopted,
    /// A pod was marked for deletion (`deletionTimestamp`).
    PodTerminating,
    /// A Pod object was removed. Its process may still be running.
    PodGone,
    /// A Pod object was removed without confirmation that its process has stopped.
    ProcessLeft,
    /// A PVC was marked for deletion. It remains while a pod uses it.
    ClaimTerminating,
    /// A PVC was removed.
    ClaimGone,
    /// A PV became Released, because its PVC was removed.
    Released,
    /// A PVC became Lost, because its PV is gone.
    ClaimLost,
    /// The `claimRef` of a PV was removed.
    ClaimRefCleared,
    /// The UID in the `claimRef` of a PV was removed.
    ClaimUidCleared,
    /// The reclaim policy of a PV was changed.
    ReclaimChanged,
    /// A PV was marked for deletion.
    VolumeTerminating,
    /// A PV was removed, but its backing volume still exists.
    VolumeForgotten,
    /// A volume is not being deleted. Reported once, with the reason.
    VolumeStays,
    /// A PV was deleted, along with its backing volume and data.
    VolumeDeleted,
    /// A machine lost power.
    PoweredOff,
    /// A machine was powered on.
    PoweredOn,
    /// A machine lost its connection to the API server.
    Disconnected,
    /// A machine reconnected to the API server.
    Connected,
    /// A node became Ready.
    NodeReady,
    /// A node's Ready condition became Unknown.
    NodeLost,
    /// The `unreachable:NoExecute` taint was added to a node.
    NodeTainted,
    /// The `unreachable:NoExecute` taint was removed from a node.
    NodeUntainted,
    /// All nodes in all zones are unreachable, so evictions have stopped.
    EvictionStopped,
    /// The out-of-service taint was added to a node.
    OutOfService,
    /// The out-of-service taint, or another taint set by a user, was removed from a node.
    InService,
    /// A node was cordoned.
    Cordoned,
    /// A node was uncordoned.
    Uncordoned,
    /// A Node object was deleted.
    NodeDeleted,
    /// A node was registered.
    NodeJoined,
    /// The controllers restarted and lost their in-memory state.
    Restarted,
    /// The API server stopped accepting writes.
    Unwritable,
    /// The API server accepts writes again.
    Writable,
    /// A VolumeAttachment was removed manually.
    AttachmentRemoved,
    /// A call in flight will fail or lose its response.
    CallFaulted,
    /// An operation started failing.
    Stalled,
    /// The cause of a stalled operation was removed, so its next retry will succeed.
    Repaired,
}

impl What {
    /// All event kinds.
    pub const ALL: &[What] = What::VARIANTS;
}
