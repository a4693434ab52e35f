//! The classifications of a message: what happened, why a call failed, and why a node was filtered out.

/// What a message says.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum What {
    /// Not known.
    #[default]
    Other,
    /// The volume is attached elsewhere, and these pods there want it.
    UsedByPods,
    /// The volume is attached elsewhere, and pods of other namespaces want it.
    UsedByOthers,
    /// The volume is attached elsewhere, and no pod there wants it any more.
    AttachedElsewhere,
    /// The volume is attached elsewhere; how the message ends was not seen.
    HeldSomehow,
    /// Attaching failed.
    AttachFailed,
    /// Attached.
    Attached,
    /// Detaching failed.
    DetachFailed,
    /// Unmounting failed.
    UnmountFailed,
    /// Mounting failed.
    MountFailed,
    /// The kubelet gave up waiting for the volumes, and begins again.
    MountTimeout,
    /// The scheduler found no node.
    Unschedulable,
    /// The scheduler chose a node, and the volumes did not come.
    BindingFailed,
    /// The scheduler found a node.
    Scheduled,
    /// The claim waits for a pod.
    WaitsForConsumer,
    /// The claim waits for this pod to get a node.
    WaitsForPod,
    /// No volume fits, and the claim has no class.
    NoClass,
    /// There is no such class.
    ClassMissing,
    /// A provisioner was asked for a volume.
    ProvisionerAsked,
    /// The provisioner has begun.
    Provisioning,
    /// The provisioner failed.
    ProvisioningFailed,
    /// The volume is made.
    Provisioned,
    /// The volume that the claim names belongs to another claim.
    VolumeTaken,
    /// The volume that the claim names does not fit.
    VolumeUnfit,
    /// The claim's volume is gone.
    ClaimLost,
    /// The claim does not exist.
    ClaimMissing,
    /// The claim is being deleted.
    ClaimDeleted,
    /// The volume grows.
    Resizing,
    /// The file system has to grow, on a node.
    ResizeOnNode,
    /// The volume could not grow.
    ResizeFailed,
    /// A change of the size was refused.
    ResizeRefused,
    /// The volume has grown.
    Resized,
    /// The volume could not be deleted.
    DeleteFailed,
    /// The kubelet gives every file on the volume a new owner first.
    ChangingOwner,
    /// The node does not answer.
    NodeNotReady,
    /// The pod is being deleted, since its node does not answer.
    Evicting,
    /// That deletion was called off, or the pod is gone.
    EvictionCancelled,
    /// The pod's sandbox, with its network, could not be made.
    SandboxFailed,
    /// An image could not be pulled.
    ImageFailed,
    /// A container ends again and again.
    CrashLoop,
    /// A Secret, ConfigMap or the like is missing.
    ConfigMissing,
    /// A container runs.
    Started,
    /// A container is ended.
    Killing,
    /// A controller made this pod.
    PodCreated,
    /// More machines were asked for.
    ScaleUp,
    /// A pod or a claim could not be made at all.
    CreateFailed,
    /// What kubectl asked for does not exist.
    NotFound,
    /// kubectl has removed a pod without waiting for its node.
    ForceDeleted,
    /// What kubectl asked for is not allowed to be seen.
    Forbidden,
}

impl What {
    /// Whether it is one of the four endings of the Multi-Attach error.
    pub fn is_multi_attach(self) -> bool {
        matches!(self, What::UsedByPods | What::UsedByOthers | What::AttachedElsewhere | What::HeldSomehow)
    }
}

/// Why a call failed, where the text of the error tells.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fault {
    /// Only the driver's own words tell.
    #[default]
    Other,
    /// The claim of a pod that has its node is not bound.
    ClaimUnbound,
    /// That claim is being deleted.
    ClaimDeleted,
    /// That claim does not exist.
    ClaimMissing,
    /// The volume that a claim names is too small.
    TooSmall,
    /// It has another class.
    OtherClass,
    /// It has another volumeMode.
    VolumeMode,
    /// It lacks an access mode.
    AccessMode,
    /// It is being deleted.
    VolumeDeleted,
    /// A Secret is missing.
    Secret,
    /// A ConfigMap is missing.
    ConfigMap,
    /// The kubelet knows no such driver.
    DriverMissing,
    /// The node takes no more volumes.
    TooMany,
    /// The driver did not answer.
    Silent,
    /// The attachment is being deleted.
    AttachmentDeleted,
    /// The storage has it attached to another machine.
    HeldElsewhere,
    /// A folder or file of the node is missing.
    PathMissing,
    /// Another pod has the ReadWriteOncePod volume.
    SinglePod,
    /// An earlier call for the same volume has not ended.
    Busy,
    /// The account, or the storage, has no more room.
    Full,
    /// The node is not the volume's.
    WrongPlace,
    /// It may work next time.
    Passing,
    /// The volume is gone.
    VolumeGone,
}

/// A reason for which nodes are left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The pod's volume is not to be had there.
    VolumePlace,
    /// No volume is there for the claim, and none can be made there.
    NoVolume,
    /// No more volumes fit on it.
    TooMany,
    /// Another pod has the ReadWriteOncePod claim.
    SinglePod,
    /// The storage has no room there.
    Full,
    /// The claim's volume is gone.
    Lost,
    /// A claim has to be bound first.
    Unbound,
    /// The node has not the CSI driver.
    DriverMissing,
    /// A pod there has the same disk, written into its manifest without a claim.
    DiskConflict,
    /// The claim with the name for an ephemeral volume is not this pod's.
    NotOwner,
    /// The node does not answer.
    Dead,
    /// The node is closed for new pods.
    Cordoned,
    /// A taint.
    Taint,
    /// CPU, memory, selectors, other pods: nothing of storage.
    Other,
}

impl Reason {
    /// Whether it is about storage, and the model has no such filter.
    pub fn unmodelled(self) -> bool {
        matches!(self, Reason::DriverMissing | Reason::DiskConflict | Reason::NotOwner)
    }

    /// Whether this reason, given in these `words`, can end when another pod leaves the node.
    pub fn caused_by_other_pods(self, words: &str) -> bool {
        self == Reason::TooMany || self == Reason::Other && !words.contains("selector")
    }

    /// Whether it tells of storage, whatever else is in the list.
    pub fn decides(self) -> bool {
        !matches!(self, Reason::Other | Reason::Taint | Reason::Dead | Reason::Cordoned)
    }
}
