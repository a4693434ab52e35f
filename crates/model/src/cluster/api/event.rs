//! The events of the cluster model, and the objects that they refer to.

use super::command::Actor;
use super::id::{ClaimId, PodId, VolumeId, WorkloadId};
use super::operation::Operation;
use super::rule::Rule;
use crate::names::{Name, NodeId};
use crate::time::Millis;
use alloc::boxed::Box;

/// Something that happened in the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Event {
    /// The time of the event.
    pub at: Millis,
    /// The component that caused the event.
    pub actor: Actor,
    /// The kind of event.
    pub kind: EventKind,
    /// The objects involved.
    pub refs: ObjectRefs,
}

/// The objects that an event, rejection or blocker refers to. Look up their names in the cluster
/// state, which also keeps deleted objects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ObjectRefs {
    /// The pod.
    pub pod: Option<PodId>,
    /// A second pod, such as the one that uses the volume.
    pub other_pod: Option<PodId>,
    /// Any further pods in the role of `other_pod`. Only a Multi-Attach error lists them.
    pub more_pods: Box<[PodId]>,
    /// The node.
    pub node: Option<NodeId>,
    /// A second node, such as the one to which the volume is attached.
    pub other_node: Option<NodeId>,
    /// The PV.
    pub volume: Option<VolumeId>,
    /// The PVC.
    pub claim: Option<ClaimId>,
    /// The workload.
    pub workload: Option<WorkloadId>,
    /// The reason, if there is one.
    pub rule: Option<Rule>,
    /// The stalled operation.
    pub operation: Option<Operation>,
    /// A count whose meaning depends on the event or rule.
    pub count: u32,
    /// A name that the message needs in addition to the objects above, such as the name of a
    /// ResourceQuota or of an object that was not found.
    pub name: Option<Name>,
}

impl ObjectRefs {
    pub(crate) fn pod(pod: PodId) -> ObjectRefs {
        ObjectRefs {
            pod: Some(pod),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn node(node: NodeId) -> ObjectRefs {
        ObjectRefs {
            node: Some(node),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn volume(volume: VolumeId) -> ObjectRefs {
        ObjectRefs {
            volume: Some(volume),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn claim(claim: ClaimId) -> ObjectRefs {
        ObjectRefs {
            claim: Some(claim),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn workload(workload: WorkloadId) -> ObjectRefs {
        ObjectRefs {
            workload: Some(workload),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn with_node(mut self, node: Option<NodeId>) -> ObjectRefs {
        self.node = node;
        self
    }

    pub(crate) fn with_other_node(mut self, node: Option<NodeId>) -> ObjectRefs {
        self.other_node = node;
        self
    }

    pub(crate) fn with_other_pod(mut self, pod: Option<PodId>) -> ObjectRefs {
        self.other_pod = pod;
        self
    }

    pub(crate) fn with_name(mut self, name: &Name) -> ObjectRefs {
        self.name = Some(name.clone());
        self
    }

    pub(crate) fn with_volume(mut self, volume: Option<VolumeId>) -> ObjectRefs {
        self.volume = volume;
        self
    }

    pub(crate) fn with_rule(mut self, rule: Rule) -> ObjectRefs {
        self.rule = Some(rule);
        self
    }

    pub(crate) fn with_count(mut self, count: usize) -> ObjectRefs {
        self.count = count as u32;
        self
    }
}

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventKind {
    /// Time passed without any other event.
    TimePassed,
    /// The command had no effect, because the state was already as requested.
    NothingToDo,
    /// A PVC was created.
    ClaimCreated,
    /// A PVC without a `storageClassName` was assigned the default StorageClass.
    DefaultClassAssigned,
    /// A StorageClass was created.
    StorageClassCreated,
    /// A StorageClass was deleted.
    StorageClassDeleted,
    /// The labels or the spec of a node, pod, PVC, PV or StorageClass were changed.
    Updated,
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
    WaitForFirstConsumer,
    /// The PVC stays Pending. Reported once for each reason.
    ClaimPending,
    /// The driver was asked to provision a volume.
    Provisioning,
    /// A volume was provisioned for a PVC.
    Provisioned,
    /// The driver failed to provision a volume. The call will be retried.
    ProvisioningFailed,
    /// The selected node of a PVC was cleared, so the pod will be rescheduled.
    SelectedNodeCleared,
    /// A PVC was bound to a PV.
    Bound,
    /// Volume expansion was enabled on a StorageClass.
    ExpansionAllowed,
    /// Volume expansion was disabled on a StorageClass.
    ExpansionForbidden,
    /// The requested size of a PVC was changed.
    ResizeRequested,
    /// The driver was asked to expand a volume.
    Resizing,
    /// The backing volume was expanded. Its filesystem may still need to be expanded.
    VolumeResized,
    /// The new size was recorded without a driver call, because the driver expands volumes only on
    /// the node.
    ControllerResizeSkipped,
    /// The driver failed to expand a volume. The call will be retried.
    VolumeResizeFailed,
    /// The filesystem was expanded to the size of its volume.
    FileSystemResized,
    /// The scheduler found no suitable node. Reported whenever the reasons change.
    Unschedulable,
    /// The scheduler selected a node, and is waiting for the pod's volumes to be provisioned there.
    NodeSelected,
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
    MultiAttachByNode,
    /// `FailedAttachVolume`, "Multi-Attach error": a pod on another node uses the volume.
    MultiAttachByPod,
    /// A node reported `status.volumesInUse`.
    ReportedInUse,
    /// A volume was staged for its first pod on a node.
    Staged,
    /// A pod's volumes were mounted, and its container is starting.
    Mounted,
    /// A pod is running.
    Running,
    /// A pod's containers became ready, or no longer are.
    ReadinessChanged,
    /// A pod wrote a record to its node's page cache.
    WriteCached,
    /// A pod wrote a record through to disk.
    WriteSynced,
    /// A node flushed its cached writes to disk.
    WritesFlushed,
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
    /// Processes on two nodes are writing to a block device that only one node may use.
    ConcurrentWriters,
    /// A volume was detached while a process was writing to it.
    DetachedWhileWriting,
    /// A StatefulSet adopted a pod orphaned by an earlier StatefulSet with the same name.
    Adopted,
    /// A pod was marked for deletion (`deletionTimestamp`).
    PodTerminating,
    /// A Pod object was removed. Its process may still be running.
    PodDeleted,
    /// A Pod object was removed without confirmation that its process has stopped.
    ProcessOrphaned,
    /// A PVC was marked for deletion. It remains while a pod uses it.
    ClaimTerminating,
    /// A PVC was removed.
    ClaimDeleted,
    /// A PV became Released, because its PVC was removed.
    Released,
    /// A PVC became Lost, because its PV is gone or refers to another PVC. Only in the latter case
    /// does the event refer to the PV.
    ClaimLost,
    /// The `claimRef` of a PV was removed.
    ClaimRefCleared,
    /// The `claimRef` of a PV was set to a name without a UID, which reserves the PV for that PVC.
    VolumeReserved,
    /// The reclaim policy of a PV was changed.
    ReclaimPolicyChanged,
    /// A PV was marked for deletion.
    VolumeTerminating,
    /// A PV was removed, but its backing volume still exists.
    VolumeObjectDeleted,
    /// The deletion of a PV is blocked. Reported once for each reason.
    VolumeNotDeleted,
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
    /// A node resumed its heartbeats and is Ready.
    NodeReady,
    /// A node's Ready condition became Unknown.
    NodeUnreachable,
    /// The `unreachable:NoExecute` taint was added to a node.
    NodeTainted,
    /// The `unreachable:NoExecute` taint was removed from a node.
    NodeUntainted,
    /// All nodes in all zones are unreachable, so evictions have stopped.
    EvictionStopped,
    /// The out-of-service taint was added to a node.
    OutOfServiceTaintAdded,
    /// The out-of-service taint was removed from a node.
    OutOfServiceTaintRemoved,
    /// A user added a taint other than the out-of-service taint to a node.
    TaintAdded,
    /// A user removed a taint other than the out-of-service taint from a node.
    TaintRemoved,
    /// A ResourceQuota was deleted.
    QuotaDeleted,
    /// A node was cordoned.
    Cordoned,
    /// A node was uncordoned.
    Uncordoned,
    /// A Node object was deleted.
    NodeDeleted,
    /// A node was registered.
    NodeRegistered,
    /// The controllers restarted and lost their in-memory state.
    ControllersRestarted,
    /// The API server stopped accepting writes.
    ApiOutageStarted,
    /// The API server accepts writes again.
    ApiOutageEnded,
    /// A VolumeAttachment was removed manually.
    AttachmentRemoved,
    /// A call in flight will fail or lose its response.
    CallFaultInjected,
    /// An operation started failing.
    Stalled,
    /// The cause of a stalled operation was removed, so its next retry will succeed.
    Repaired,
}
