//! Why not: the rules behind refusals, and behind everything that waits.

use super::event::About;
use crate::rules;

/// A refusal: the rule, with the facts that made it speak.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Refusal {
    /// The rule.
    pub rule: Rule,
    /// Of what it speaks.
    pub about: About,
}

rules! {
    /// Why something is not done, or not yet. By precedence: first what the API server
    /// refuses, then what keeps a pod from its node, a volume from being made, attached,
    /// detached, mounted and deleted, and a workload from having its pod.
    ///
    /// Source paths refer to Kubernetes v1.36.
    pub enum Rule;

    /// Nothing is written without etcd.
    NoWrites "no-writes" "kubernetes" "staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go: each write is a transaction of etcd";
    /// No node of that name, or it is gone.
    UnknownNode "unknown-node" "kubernetes API conventions" "404 NotFound";
    /// No pod of that name, or it is gone.
    UnknownPod "unknown-pod" "kubernetes API conventions" "404 NotFound";
    /// No claim of that name, or it is gone.
    UnknownClaim "unknown-claim" "kubernetes API conventions" "404 NotFound";
    /// No volume of that name, or it is gone.
    UnknownVolume "unknown-volume" "kubernetes API conventions" "404 NotFound";
    /// No driver of that name. A real cluster takes what names it, and nothing ever comes of it.
    UnknownDriver "unknown-driver" "kubernetes" "CSIDriver";
    /// No workload of that name.
    UnknownWorkload "unknown-workload" "kubernetes API conventions" "404 NotFound";
    /// No snapshot of that name, or it is gone.
    UnknownSnapshot "unknown-snapshot" "kubernetes API conventions" "404 NotFound";
    /// No such attachment or call.
    UnknownAttachment "unknown-attachment" "kubernetes API conventions" "404 NotFound";
    /// One namespace, one name, one object.
    NameTaken "name-taken" "kubernetes API conventions" "409 AlreadyExists";
    /// ReadWriteOncePod stands alone, and a claim has at least one mode.
    InvalidModes "invalid-modes" "kubernetes" "pkg/apis/core/validation/validation.go, access modes";
    /// A claim asks for more than nothing.
    InvalidSize "invalid-size" "kubernetes" "pkg/apis/core/validation/validation.go, storage request";

    /// The spec of a claim that is not bound does not change.
    ClaimNotBound "claim-not-bound" "kubernetes" "pkg/apis/core/validation/validation.go, ValidatePersistentVolumeClaimUpdate";
    /// A claim does not ask for less than it has.
    Shrinks "shrinks" "kubernetes" "pkg/apis/core/validation/validation.go, ValidatePersistentVolumeClaimUpdate";
    /// The class, as it is now, lets nothing grow.
    NoExpansion "no-expansion" "kubernetes" "plugin/pkg/admission/storage/persistentvolume/resize/admission.go, Validate";
    /// The claim templates of a StatefulSet do not change.
    TemplateFrozen "template-frozen" "kubernetes" "pkg/apis/apps/validation/validation.go, ValidateStatefulSetUpdate";
    /// Only a process that runs writes.
    NotRunning "not-running" "kubernetes" "pkg/kubelet, container lifecycle";
    /// The pod sees the volume and cannot write to it.
    ReadOnlyHere "read-only" "kubernetes" "pkg/volume/csi/csi_mounter.go, readOnly of NodePublishVolume";
    /// The disk was taken from the node, and nothing written reaches it.
    DiskTaken "disk-taken" "Linux" "fsync(2), EIO";

    /// A pod's claim does not exist.
    ClaimMissing "claim-missing" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// A pod's claim is being deleted.
    ClaimTerminating "claim-terminating" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// A pod's claim should be bound before the pod is placed, and is not.
    UnboundImmediate "unbound-immediate" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// A claim's volume does not exist.
    VolumeLost "volume-lost" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// The node is not ready, not reachable or out of service.
    NodeUnavailable "node-unavailable" "kubernetes" "pkg/scheduler/framework/plugins/tainttoleration";
    /// The node has not the labels that the pod wants.
    SelectorMismatch "selector-mismatch" "kubernetes" "pkg/scheduler/framework/plugins/nodeaffinity";
    /// The node runs a pod that this one keeps away from.
    PodsApart "pods-apart" "kubernetes" "pkg/scheduler/framework/plugins/interpodaffinity";
    /// The node's topology domain has no pod that the required pod affinity selects.
    PodAffinity "pod-affinity" "kubernetes" "pkg/scheduler/framework/plugins/interpodaffinity";
    /// The node would violate a topology spread constraint.
    TopologySpread "topology-spread" "kubernetes" "pkg/scheduler/framework/plugins/podtopologyspread";
    /// A host port of the pod is in use on the node.
    HostPortConflict "host-port-conflict" "kubernetes" "pkg/scheduler/framework/plugins/nodeports";
    /// The node is full.
    NoRoom "no-room" "kubernetes" "pkg/scheduler/framework/plugins/noderesources";
    /// ReadWriteOncePod, and another pod has it.
    SinglePodOnly "single-pod-only" "kubernetes" "pkg/scheduler/framework/plugins/volumerestrictions";
    /// The node's disks are as many as it takes.
    TooManyVolumes "too-many-volumes" "kubernetes" "pkg/scheduler/framework/plugins/nodevolumelimits/csi.go";
    /// The volume can be used on other nodes only.
    VolumeAffinity "volume-affinity" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PersistentVolume spec.nodeAffinity";
    /// No volume fits, and none can be made for this node.
    NoVolumeToBind "no-volume-to-bind" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    /// The volume's zone label is not the node's.
    VolumeZone "volume-zone" "kubernetes" "pkg/scheduler/framework/plugins/volumezone";
    /// The pod could be placed, and the scheduler missed the event that says so.
    EventMissed "event-missed" "kubernetes" "pkg/scheduler/backend/queue/scheduling_queue.go, flushUnschedulableEntitiesLeftover";
    /// The pod's volumes are not made yet.
    VolumesPending "volumes-pending" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreBind";

    /// The class does not exist.
    UnknownClass "unknown-class" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go";
    /// No volume fits and no class could make one.
    NoClass "no-class" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, syncUnboundClaim";
    /// Nobody makes volumes of this class.
    NoProvisioner "no-provisioner" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, kubernetes.io/no-provisioner";
    /// The volume that the claim names is another claim's.
    VolumeTaken "volume-taken" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, syncUnboundClaim";
    /// The volume that the claim names is being deleted.
    VolumeDeleting "volume-deleting" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The volume that the claim names is smaller than it asks.
    VolumeTooSmall "volume-too-small" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The volume that the claim names is of another class.
    ClassMismatch "class-mismatch" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The volume that the claim names has other attributes.
    AttributesMismatch "attributes-mismatch" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// A file system or a raw block device, and the volume that the claim names is the other.
    VolumeModeMismatch "volume-mode-mismatch" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The volume that the claim names has not all its modes.
    AccessModesMismatch "access-modes-mismatch" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The volume has not the labels that the claim selects.
    LabelsMismatch "labels-mismatch" "kubernetes" "component-helpers storage/volume/pv_helpers.go, FindMatchingVolume";
    /// A volume is chosen by its labels, not made with them.
    SelectorUnsupported "selector-unsupported" "external-provisioner" "pkg/controller/controller.go, Provision";
    /// No pod was scheduled that uses the claim.
    WaitsForFirstConsumer "waits-for-first-consumer" "kubernetes" "StorageClass volumeBindingMode";
    /// The driver makes no volume from a snapshot, or none from another claim.
    SourceUnsupported "source-unsupported" "external-provisioner" "pkg/controller/controller.go, checkDriverCapabilities";
    /// What is to be copied does not exist in the claim's namespace.
    SourceMissing "source-missing" "external-provisioner and external-snapshotter" "getPVCSource, getSnapshotSource, getClaimFromVolumeSnapshot";
    /// The claim to be copied is not bound, or the snapshot is not readyToUse, or it is to go.
    SourceNotReady "source-not-ready" "external-provisioner and external-snapshotter" "getPVCSource, getSnapshotSource, getVolumeFromVolumeSnapshot";
    /// What is to be copied belongs to another driver.
    OtherDriver "other-driver" "external-provisioner and external-snapshotter" "getPVCSource, getSnapshotSource, SetDefaultSnapshotClass";
    /// What is to be copied does not fit in.
    SourceLarger "source-larger" "external-provisioner" "pkg/controller/controller.go, getPVCSource, getSnapshotSource";
    /// A file system is not made from a block device, nor the other way round.
    SourceMode "source-mode" "external-provisioner" "pkg/controller/controller.go, getPVCSource; --prevent-volume-mode-conversion";
    /// The copy cannot be made where it is wanted.
    SourceElsewhere "source-elsewhere" "CSI" "CreateVolume, RESOURCE_EXHAUSTED: not possible in accessible_topology";
    /// No class for the snapshot, or more than one default.
    NoSnapshotClass "no-snapshot-class" "external-snapshotter" "pkg/common-controller/snapshot_controller.go, SetDefaultSnapshotClass";
    /// The driver takes no snapshots.
    SnapshotUnsupported "snapshot-unsupported" "CSI" "CreateSnapshot, UNIMPLEMENTED";
    /// The snapshot is being taken, or copied.
    SnapshotUnderWay "snapshot-under-way" "external-snapshotter" "VolumeSnapshot status.readyToUse";
    /// The driver makes no such volume for many nodes.
    ManyNodesUnsupported "many-nodes-unsupported" "CSI" "CreateVolume, INVALID_ARGUMENT";
    /// The driver makes no disk that nobody can fill.
    EmptyReadOnly "empty-read-only" "CSI" "CreateVolume, INVALID_ARGUMENT";
    /// Larger than the driver makes.
    SizeOutOfRange "size-out-of-range" "CSI" "CreateVolume and ControllerExpandVolume, OUT_OF_RANGE";
    /// The driver does not know the topology that the class allows.
    TopologyNotAllowed "topology-not-allowed" "external-provisioner" "pkg/controller/topology.go, GenerateAccessibilityRequirements";

    /// The driver lets nothing grow, and Kubernetes waits for a resizer that does not exist.
    NoResizer "no-resizer" "kubernetes" "pkg/controller/volume/expand/expand_controller.go, waiting for an external controller";
    /// The driver is making the disk larger.
    Growing "growing" "external-resizer" "pkg/controller/controller.go, condition Resizing";
    /// The driver lets grow only what is at no node.
    OfflineOnly "offline-only" "CSI" "ControllerExpandVolume and NodeExpandVolume, FAILED_PRECONDITION";
    /// The file system grows with the next mount.
    NodeResizePending "node-resize-pending" "kubernetes" "pkg/volume/util/operationexecutor/node_expander.go, condition FileSystemResizePending";

    /// One node at a time, and another is known to have it.
    AttachedElsewhere "attached-elsewhere" "kubernetes" "pkg/controller/volume/attachdetach/reconciler, attachDesiredVolumes";
    /// One node at a time, and the disk is at another.
    HeldElsewhere "held-elsewhere" "CSI" "ControllerPublishVolume, FAILED_PRECONDITION";
    /// The machine takes no more disks, whatever was promised.
    LimitReached "limit-reached" "CSI" "ControllerPublishVolume, RESOURCE_EXHAUSTED";
    /// ReadOnlyMany and ReadWriteOnce on one volume.
    ModesConflict "modes-conflict" "csi-lib-utils" "accessmodes/access_modes.go";
    /// The old attachment of this volume and node is still being deleted.
    AttachmentDeleting "attachment-deleting" "external-attacher" "pkg/controller/csi_handler.go";
    /// The volume is being deleted.
    VolumeMarked "volume-marked" "external-attacher" "pkg/controller/csi_handler.go, marked for deletion";
    /// The Node is gone, and with it what the driver needs.
    NodeGone "node-gone" "external-attacher" "pkg/controller/csi_handler.go, CSINode";
    /// A call failed, or its answer was lost.
    CallFailed "call-failed" "CSI" "error scheme: DEADLINE_EXCEEDED, INTERNAL";
    /// A failed call is not repeated at once.
    BackOff "back-off" "kubernetes" "pkg/util/goroutinemap/exponentialbackoff";
    /// A call about the volume is under way.
    CallUnderWay "call-under-way" "kubernetes" "pkg/volume/util/nestedpendingoperations";

    /// The node still uses the volume, as far as it is known.
    StillInUse "still-in-use" "kubernetes" "pkg/controller/volume/attachdetach/reconciler, Node status.volumesInUse";
    /// The driver finds no machine from which to detach.
    MachineGone "machine-gone" "CSI" "ControllerUnpublishVolume, NOT_FOUND";
    /// A pod that is still in the API wants the volume there.
    StillWanted "still-wanted" "kubernetes" "pkg/volume/util/util.go, IsPodTerminated";

    /// The node has not reported that it will use the volume.
    NotReportedInUse "not-reported-in-use" "kubernetes" "pkg/volume/util/operationexecutor, GenerateVerifyControllerAttachedVolumeFunc";
    /// The volume is not attached to the node.
    NotAttached "not-attached" "kubernetes" "pkg/volume/util/operationexecutor, GenerateVerifyControllerAttachedVolumeFunc";
    /// The attachment is to an older machine of that name.
    OtherMachine "other-machine" "CSI" "NodeStageVolume, NOT_FOUND";
    /// The volume cannot be used on the node to which the pod was assigned.
    AffinityHere "affinity-here" "kubernetes" "pkg/volume/util/operationexecutor, MountVolume.NodeAffinity";
    /// ReadWriteOncePod, and another pod of this node has it.
    SinglePodHere "single-pod-here" "kubernetes" "pkg/volume/util/operationexecutor, operation_generator.go";
    /// The driver keeps to the letter of SINGLE_NODE_WRITER, and another pod of this node has it.
    SecondTarget "second-target" "CSI" "NodePublishVolume, FAILED_PRECONDITION";
    /// A claim of the pod is not bound.
    ClaimUnbound "claim-unbound" "kubernetes" "pkg/kubelet/volumemanager/populator";
    /// The node does not answer.
    NodeSilent "node-silent" "kubernetes" "pkg/kubelet";
    /// Volumes are mounted, containers start.
    Starting "starting" "kubernetes" "pkg/kubelet";

    /// An attachment of the volume exists.
    StillAttached "still-attached" "sig-storage-lib-external-provisioner" "controller/controller.go, shouldDelete";
    /// The driver does not delete a disk of which there are snapshots.
    HasSnapshots "has-snapshots" "CSI" "DeleteVolume, FAILED_PRECONDITION";
    /// A claim is to be made from the snapshot.
    SnapshotInUse "snapshot-in-use" "external-snapshotter" "pkg/common-controller, isVolumeBeingCreatedFromSnapshot";
    /// The claim is being copied.
    ClaimIsSource "claim-is-source" "external-snapshotter and external-provisioner" "finalizers pvc-as-source-protection and cloning-protection";
    /// Only the node could clean the disk up, and it is gone.
    NodeMissing "node-missing" "local volume provisioners" "clean-up runs on the disk's node";
    /// A claim has the volume.
    VolumeBound "volume-bound" "kubernetes" "pkg/controller/volume/pvprotection";
    /// Nobody deletes disks of this driver.
    NoDeleter "no-deleter" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, findDeletablePlugin";
    /// A scheduled pod uses the claim.
    ClaimInUse "claim-in-use" "kubernetes" "pkg/controller/volume/pvcprotection";

    /// The pod is being deleted, and only its node can say that it ended.
    UnconfirmedEnd "unconfirmed-end" "kubernetes" "pkg/controller/podgc/gc_controller.go: no rule for a node that is only silent";
    /// One name, one pod: the old one is still there.
    OldPodRemains "old-pod-remains" "kubernetes" "pkg/controller/statefulset/stateful_set_control.go, processReplica";
    /// One name, one claim: the old one is still there, and is to go.
    OldClaimRemains "old-claim-remains" "kubernetes" "pkg/controller/statefulset/stateful_pod_control.go, PodClaimIsStale";
    /// A ResourceQuota rejects the pod or its PVCs.
    QuotaExceeded "quota-exceeded" "kubernetes" "staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota";
    /// The old PVC is gone, but nothing has made the StatefulSet controller sync again.
    ClaimDeletionMissed "claim-deletion-missed" "kubernetes" "pkg/controller/statefulset/stateful_set.go, NewStatefulSetController: no event handler for PVCs";
    /// The old pod stays until the new one is ready.
    RolloutWaits "rollout-waits" "kubernetes" "pkg/controller/deployment/rolling.go";
    /// A pod stays on a lost node for as long as it tolerates it.
    Tolerated "tolerated" "kubernetes" "pkg/controller/tainteviction";
    /// The node was not heard of for less than the grace period.
    GracePeriod "grace-period" "kubernetes" "pkg/controller/nodelifecycle, node-monitor-grace-period";
    /// So many nodes are down that nobody is evicted.
    EvictionStopped "eviction-stopped" "kubernetes" "pkg/controller/nodelifecycle, handleDisruption";
    /// An operation fails for a reason outside the controllers, and is tried again without end.
    Stalled "stalled" "kubernetes" "pkg/util/goroutinemap/exponentialbackoff; --retry-interval-max of the CSI sidecars";
}
