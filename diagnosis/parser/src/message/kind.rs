//! The classifications of a message: what happened, why a call failed, and why a node was filtered
//! out.

/// The meaning of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MessageKind {
    /// An unrecognized message.
    #[default]
    Other,
    /// The volume is attached to another node, where the named pods use it.
    UsedByPods,
    /// The volume is attached to another node, where pods of other namespaces use it.
    UsedInOtherNamespaces,
    /// The volume is attached to another node, where no pod uses it any more.
    AttachedElsewhere,
    /// The volume is attached to another node, and the rest of the message is truncated.
    MultiAttachTruncated,
    /// The attach failed.
    AttachFailed,
    /// The attach succeeded.
    Attached,
    /// The detach failed.
    DetachFailed,
    /// The unmount failed.
    UnmountFailed,
    /// The mount failed.
    MountFailed,
    /// The kubelet timed out waiting for the volumes, and retries.
    MountTimeout,
    /// The scheduler found no feasible node.
    Unschedulable,
    /// The scheduler selected a node, but volume binding failed.
    BindingFailed,
    /// The pod was scheduled.
    Scheduled,
    /// The PVC is waiting for its first consumer.
    WaitForFirstConsumer,
    /// The PVC is waiting for the named pod to be scheduled.
    WaitForPodScheduled,
    /// No PV matches, and the PVC has no StorageClass.
    NoClass,
    /// The StorageClass does not exist.
    ClassMissing,
    /// The PVC is waiting for an external provisioner.
    ExternalProvisioning,
    /// The provisioner has started.
    Provisioning,
    /// Provisioning failed.
    ProvisioningFailed,
    /// The volume was provisioned.
    Provisioned,
    /// The PV in the PVC's `volumeName` is bound to another PVC.
    VolumeAlreadyBound,
    /// The PV in the PVC's `volumeName` does not satisfy the PVC.
    VolumeMismatch,
    /// The PVC has lost its PV.
    ClaimLost,
    /// The PVC does not exist.
    ClaimMissing,
    /// The PVC is being deleted.
    ClaimDeleted,
    /// The volume is being expanded.
    Resizing,
    /// A file system resize on a node is required.
    ResizeOnNode,
    /// Volume expansion failed.
    ResizeFailed,
    /// The resize request was rejected.
    ResizeRejected,
    /// The volume was expanded.
    Resized,
    /// The volume could not be deleted.
    DeleteFailed,
    /// The kubelet is recursively changing the ownership of the files on the volume.
    ChangingOwnership,
    /// The node is NotReady.
    NodeNotReady,
    /// The pod is being evicted because its node is unreachable.
    Evicting,
    /// The eviction was canceled, or the pod no longer exists.
    EvictionCanceled,
    /// The pod sandbox, which includes its network, could not be created.
    SandboxFailed,
    /// An image could not be pulled.
    ImageFailed,
    /// A container is crashing repeatedly.
    CrashLoop,
    /// A Secret, ConfigMap or similar object is missing.
    ConfigMissing,
    /// A container started.
    Started,
    /// A container is being stopped.
    Killing,
    /// A controller created this pod.
    PodCreated,
    /// An autoscaler requested or nominated a node for the pod.
    ScaleUp,
    /// A pod or PVC could not be created.
    CreateFailed,
    /// The object that kubectl requested does not exist.
    NotFound,
    /// kubectl force-deleted a pod without waiting for its node.
    ForceDeleted,
    /// The user does not have permission to read the requested resource.
    Forbidden,
}

impl MessageKind {
    /// Returns whether this is one of the four variants of the Multi-Attach error.
    pub fn is_multi_attach(self) -> bool {
        matches!(
            self,
            MessageKind::UsedByPods
                | MessageKind::UsedInOtherNamespaces
                | MessageKind::AttachedElsewhere
                | MessageKind::MultiAttachTruncated
        )
    }

    /// Returns whether this kind of message reports normal progress and never contains an error.
    pub fn is_progress(self) -> bool {
        use MessageKind::*;
        matches!(
            self,
            Attached
                | Scheduled
                | Provisioning
                | Provisioned
                | Resized
                | Started
                | Killing
                | PodCreated
        )
    }
}

/// The reason why a call failed, as far as the error text shows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fault {
    /// An unclassified error.
    #[default]
    Other,
    /// The PVC of a scheduled pod is not bound.
    ClaimUnbound,
    /// The PVC of a scheduled pod is being deleted.
    ClaimDeleted,
    /// The PVC of a scheduled pod does not exist.
    ClaimMissing,
    /// The PV in the PVC's `volumeName` is too small.
    TooSmall,
    /// The requested PV has a different StorageClass.
    ClassMismatch,
    /// The requested PV has a different `volumeMode`.
    VolumeMode,
    /// The requested PV lacks a requested access mode.
    AccessMode,
    /// The requested PV is being deleted.
    VolumeDeleted,
    /// A Secret is missing.
    Secret,
    /// A ConfigMap is missing.
    ConfigMap,
    /// The driver is not registered with the kubelet.
    DriverMissing,
    /// The node has reached its volume limit.
    VolumeLimit,
    /// The driver did not respond in time.
    Timeout,
    /// The VolumeAttachment is being deleted.
    AttachmentDeleted,
    /// The storage backend has the volume attached to another machine.
    InUseElsewhere,
    /// A directory or file is missing on the node.
    PathMissing,
    /// Another pod is using the ReadWriteOncePod volume.
    ReadWriteOncePodInUse,
    /// The account's quota or the storage capacity is exhausted.
    InsufficientCapacity,
    /// The volume is not accessible from the node.
    WrongTopology,
    /// A retry may succeed.
    Transient,
}

/// A reason why the scheduler filters out a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FilterReason {
    /// The pod's PV is not accessible from the node.
    VolumeAffinity,
    /// No PV can be bound or provisioned for the PVC on the node.
    NoVolume,
    /// The node has reached its volume limit.
    VolumeLimit,
    /// Another pod is using the ReadWriteOncePod PVC.
    ReadWriteOncePodInUse,
    /// The node does not have enough free storage.
    InsufficientCapacity,
    /// The PVC is bound to a PV that does not exist.
    VolumeMissing,
    /// A PVC has to be bound first.
    Unbound,
    /// The CSI driver is not installed on the node.
    DriverMissing,
    /// A pod on the node uses the same disk as an inline volume.
    DiskConflict,
    /// The PVC with the name of a generic ephemeral volume is not owned by this pod.
    NotOwner,
    /// The node is NotReady or unreachable.
    Unreachable,
    /// The node is cordoned.
    Cordoned,
    /// The node has an untolerated taint.
    Taint,
    /// Any other reason, such as CPU, memory or a node selector, or one that is not recognized.
    Other,
}

impl FilterReason {
    /// Returns whether this is a storage filter that the model does not implement.
    pub fn is_unmodeled(self) -> bool {
        matches!(
            self,
            FilterReason::DriverMissing | FilterReason::DiskConflict | FilterReason::NotOwner
        )
    }

    /// Returns whether the node may pass this filter once another pod has left it.
    ///
    /// `wording` is the scheduler's text for the reason. It is needed because [`Self::Other`] also
    /// covers "didn't match Pod's node affinity/selector", which does not depend on other pods.
    pub fn is_caused_by_other_pods(self, wording: &str) -> bool {
        self == FilterReason::VolumeLimit
            || (self == FilterReason::Other && !wording.contains("selector"))
    }

    /// Returns whether this reason points to storage, regardless of the other reasons.
    pub fn is_storage_related(self) -> bool {
        !matches!(
            self,
            FilterReason::Other
                | FilterReason::Taint
                | FilterReason::Unreachable
                | FilterReason::Cordoned
        )
    }
}
