//! The rules that reject a command or explain why something is waiting.

use super::event::ObjectRefs;
use crate::rules;

/// The reason why a command was rejected.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[error("{rule}")]
pub struct Rejection {
    /// The rule that rejected the command.
    pub rule: Rule,
    /// The objects involved.
    pub refs: ObjectRefs,
}

rules! {
    /// A reason why an action is rejected or has to wait. The variants are in order of precedence:
    /// first API server rejections, then what blocks scheduling, provisioning, attaching,
    /// detaching, mounting and deletion, and finally what keeps a workload from replacing a pod.
    ///
    /// Source paths refer to Kubernetes v1.36.
    pub enum Rule;

    /// The API server cannot write without etcd.
    ApiNotWritable "api-not-writable" "kubernetes" "staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go: every write is an etcd transaction";
    /// The Node does not exist.
    NodeNotFound "unknown-node" "kubernetes API conventions" "404 NotFound";
    /// The pod does not exist.
    PodNotFound "unknown-pod" "kubernetes API conventions" "404 NotFound";
    /// The PVC does not exist.
    ClaimNotFound "unknown-claim" "kubernetes API conventions" "404 NotFound";
    /// The PV does not exist.
    VolumeNotFound "unknown-volume" "kubernetes API conventions" "404 NotFound";
    /// The CSI driver does not exist. A real cluster accepts objects that refer to it, but never
    /// acts on them.
    DriverNotFound "unknown-driver" "kubernetes" "CSIDriver";
    /// The workload does not exist.
    WorkloadNotFound "unknown-workload" "kubernetes API conventions" "404 NotFound";
    /// The volume has no VolumeAttachment on the node, or there is no attach or detach call in
    /// flight into which to inject a fault.
    AttachmentNotFound "unknown-attachment" "kubernetes API conventions" "404 NotFound";
    /// An object with this name already exists in the namespace.
    AlreadyExists "already-exists" "kubernetes API conventions" "409 AlreadyExists";
    /// A PV or PVC needs at least one access mode, and ReadWriteOncePod must be the only one.
    InvalidAccessModes "invalid-access-modes" "kubernetes" "pkg/apis/core/validation/validation.go, access modes";
    /// The requested size must be greater than zero.
    InvalidSize "invalid-size" "kubernetes" "pkg/apis/core/validation/validation.go, storage request";

    /// The spec of an unbound PVC is immutable.
    UnboundClaimImmutable "claim-not-bound" "kubernetes" "pkg/apis/core/validation/validation.go, ValidatePersistentVolumeClaimUpdate";
    /// A PVC cannot request less than its current capacity.
    ShrinkForbidden "shrink-forbidden" "kubernetes" "pkg/apis/core/validation/validation.go, ValidatePersistentVolumeClaimUpdate";
    /// The StorageClass does not currently allow volume expansion.
    ExpansionNotAllowed "expansion-not-allowed" "kubernetes" "plugin/pkg/admission/storage/persistentvolume/resize/admission.go, Validate";
    /// The `volumeClaimTemplates` of a StatefulSet are immutable.
    ClaimTemplateImmutable "claim-template-immutable" "kubernetes" "pkg/apis/apps/validation/validation.go, ValidateStatefulSetUpdate";
    /// The pod is not running, so it cannot write to the volume.
    PodNotRunning "pod-not-running" "kubernetes" "pkg/kubelet, container lifecycle";
    /// The volume is mounted read-only.
    ReadOnlyMount "read-only" "kubernetes" "pkg/volume/csi/csi_mounter.go, readOnly of NodePublishVolume";
    /// The volume was detached from the node, so writes cannot reach it.
    DiskDetached "disk-detached" "Linux" "fsync(2), EIO";

    /// A PVC of the pod does not exist.
    ClaimMissing "claim-missing" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// A PVC of the pod is being deleted.
    ClaimTerminating "claim-terminating" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// A PVC with immediate binding must be bound before the pod is scheduled, and is not.
    UnboundImmediateClaim "unbound-immediate-claim" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// The PV of a PVC does not exist.
    VolumeLost "volume-lost" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreFilter";
    /// The node is cordoned, NotReady or out of service, or has another taint that the pod does not
    /// tolerate.
    NodeUnavailable "node-unavailable" "kubernetes" "pkg/scheduler/framework/plugins/tainttoleration";
    /// The node does not match the pod's node selector or affinity.
    NodeAffinityMismatch "node-affinity-mismatch" "kubernetes" "pkg/scheduler/framework/plugins/nodeaffinity";
    /// The node would violate pod anti-affinity.
    PodAntiAffinity "pod-anti-affinity" "kubernetes" "pkg/scheduler/framework/plugins/interpodaffinity";
    /// The node's topology domain has no pod that the required pod affinity selects.
    PodAffinity "pod-affinity" "kubernetes" "pkg/scheduler/framework/plugins/interpodaffinity";
    /// The node would violate a topology spread constraint.
    TopologySpread "topology-spread" "kubernetes" "pkg/scheduler/framework/plugins/podtopologyspread";
    /// A host port of the pod is in use on the node.
    HostPortConflict "host-port-conflict" "kubernetes" "pkg/scheduler/framework/plugins/nodeports";
    /// The node has insufficient resources.
    InsufficientResources "insufficient-resources" "kubernetes" "pkg/scheduler/framework/plugins/noderesources";
    /// Another pod is using the ReadWriteOncePod PVC.
    ReadWriteOncePodConflict "single-pod-only" "kubernetes" "pkg/scheduler/framework/plugins/volumerestrictions";
    /// The node has reached its maximum volume count.
    MaxVolumeCount "too-many-volumes" "kubernetes" "pkg/scheduler/framework/plugins/nodevolumelimits/csi.go";
    /// The PV's node affinity excludes the node.
    VolumeNodeAffinityConflict "volume-node-affinity-conflict" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PersistentVolume spec.nodeAffinity";
    /// No PV matches, and none can be provisioned for this node.
    NoVolumeToBind "no-volume-to-bind" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    /// The PV's zone label does not match the node's.
    VolumeZoneConflict "volume-zone-conflict" "kubernetes" "pkg/scheduler/framework/plugins/volumezone";
    /// The pod's volumes have not been provisioned yet.
    VolumesPending "volumes-pending" "kubernetes" "pkg/scheduler/framework/plugins/volumebinding, PreBind";

    /// The StorageClass does not exist.
    StorageClassNotFound "unknown-class" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go";
    /// No PV matches, and the PVC has no StorageClass to provision one.
    NoStorageClass "no-class" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, syncUnboundClaim";
    /// The StorageClass has no provisioner.
    NoProvisioner "no-provisioner" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, kubernetes.io/no-provisioner";
    /// The requested PV is bound to another PVC.
    VolumeAlreadyBound "volume-already-bound" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, syncUnboundClaim";
    /// The requested PV is being deleted.
    VolumeDeleting "volume-deleting" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The requested PV is too small.
    VolumeTooSmall "volume-too-small" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The requested PV has a different StorageClass.
    StorageClassMismatch "storage-class-mismatch" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The requested PV has a different VolumeAttributesClass.
    AttributesMismatch "attributes-mismatch" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The requested PV has a different `volumeMode` (Filesystem or Block).
    VolumeModeMismatch "volume-mode-mismatch" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The requested PV lacks one of the PVC's access modes.
    AccessModesMismatch "access-modes-mismatch" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim";
    /// The PV's labels do not match the PVC's selector.
    LabelsMismatch "labels-mismatch" "kubernetes" "component-helpers storage/volume/pv_helpers.go, FindMatchingVolume";
    /// A PVC with a selector cannot be dynamically provisioned.
    SelectorUnsupported "selector-unsupported" "external-provisioner" "pkg/controller/controller.go, Provision";
    /// No pod that uses the PVC has been scheduled yet.
    WaitForFirstConsumer "waits-for-first-consumer" "kubernetes" "StorageClass volumeBindingMode";
    /// The driver does not support cloning a PVC.
    SourceUnsupported "source-unsupported" "external-provisioner" "pkg/controller/controller.go, checkDriverCapabilities";
    /// The data source does not exist in the PVC's namespace.
    SourceMissing "source-missing" "external-provisioner" "getPVCSource";
    /// The source PVC is not bound, or is being deleted.
    SourceNotReady "source-not-ready" "external-provisioner" "getPVCSource";
    /// The data source belongs to a different driver.
    SourceDriverMismatch "source-driver-mismatch" "external-provisioner" "getPVCSource";
    /// The data source is larger than the requested size.
    SourceTooLarge "source-too-large" "external-provisioner" "pkg/controller/controller.go, getPVCSource";
    /// The data source has a different `volumeMode`.
    SourceVolumeModeMismatch "source-volume-mode-mismatch" "external-provisioner" "pkg/controller/controller.go, getPVCSource; --prevent-volume-mode-conversion";
    /// The data source cannot be copied to the requested topology.
    SourceTopologyMismatch "source-topology-mismatch" "CSI" "CreateVolume, RESOURCE_EXHAUSTED: not possible in accessible_topology";
    /// The driver does not support multi-node access for this kind of volume.
    MultiNodeUnsupported "multi-node-unsupported" "CSI" "CreateVolume, INVALID_ARGUMENT";
    /// The driver does not provision a read-only volume without a data source.
    ReadOnlyWithoutSource "read-only-without-source" "CSI" "CreateVolume, INVALID_ARGUMENT";
    /// The size exceeds the driver's maximum.
    SizeOutOfRange "size-out-of-range" "CSI" "CreateVolume and ControllerExpandVolume, OUT_OF_RANGE";
    /// The topology that the StorageClass allows is not one that the driver reports.
    TopologyNotAllowed "topology-not-allowed" "external-provisioner" "pkg/controller/topology.go, GenerateAccessibilityRequirements";

    /// The driver does not support expansion, so Kubernetes waits for a resizer that does not
    /// exist.
    NoResizer "no-resizer" "kubernetes" "pkg/controller/volume/expand/expand_controller.go, waiting for an external controller";
    /// The driver is expanding the volume.
    Resizing "resizing" "external-resizer" "pkg/controller/controller.go, condition Resizing";
    /// The driver can only expand volumes that are not attached or mounted.
    OfflineExpansionOnly "offline-expansion-only" "CSI" "ControllerExpandVolume and NodeExpandVolume, FAILED_PRECONDITION";
    /// The filesystem has yet to be expanded on the node, at the latest on the next mount.
    FileSystemResizePending "file-system-resize-pending" "kubernetes" "pkg/volume/util/operationexecutor/node_expander.go, condition FileSystemResizePending";

    /// The attach/detach controller has the single-node volume recorded as attached to another
    /// node, which causes the Multi-Attach error.
    AttachedElsewhere "attached-elsewhere" "kubernetes" "pkg/controller/volume/attachdetach/reconciler, attachDesiredVolumes";
    /// The storage backend has the single-node volume attached to another node.
    PublishedToAnotherNode "published-to-another-node" "CSI" "ControllerPublishVolume, FAILED_PRECONDITION";
    /// The machine cannot attach more volumes, regardless of its advertised limit.
    AttachLimitReached "attach-limit-reached" "CSI" "ControllerPublishVolume, RESOURCE_EXHAUSTED";
    /// The PV has both ReadOnlyMany and ReadWriteOnce.
    AccessModesConflict "access-modes-conflict" "csi-lib-utils" "accessmodes/access_modes.go";
    /// The previous VolumeAttachment for this volume and node is still being deleted.
    AttachmentDeleting "attachment-deleting" "external-attacher" "pkg/controller/csi_handler.go";
    /// The PV is marked for deletion.
    VolumeMarkedForDeletion "volume-marked-for-deletion" "external-attacher" "pkg/controller/csi_handler.go, marked for deletion";
    /// The Node was deleted, along with the CSINode that the driver needs.
    NodeDeleted "node-deleted" "external-attacher" "pkg/controller/csi_handler.go, CSINode";
    /// A call to the CSI driver failed, or its response was lost.
    CallFailed "call-failed" "CSI" "error scheme: DEADLINE_EXCEEDED, INTERNAL";
    /// A failed call is waiting for its backoff to expire.
    BackOff "back-off" "kubernetes" "pkg/util/goroutinemap/exponentialbackoff";
    /// Another operation on the volume is in progress.
    OperationPending "operation-pending" "kubernetes" "pkg/volume/util/nestedpendingoperations";

    /// The node last reported the volume as in use.
    StillInUse "still-in-use" "kubernetes" "pkg/controller/volume/attachdetach/reconciler, Node status.volumesInUse";
    /// The driver cannot find the machine to detach the volume from.
    InstanceNotFound "instance-not-found" "CSI" "ControllerUnpublishVolume, NOT_FOUND";
    /// A pod that still exists in the API needs the volume on that node.
    StillDesired "still-desired" "kubernetes" "pkg/volume/util/util.go, IsPodTerminated";

    /// The node has not yet reported the volume in `status.volumesInUse`.
    NotReportedInUse "not-reported-in-use" "kubernetes" "pkg/volume/util/operationexecutor, GenerateVerifyControllerAttachedVolumeFunc";
    /// The volume is not attached to the node.
    NotAttached "not-attached" "kubernetes" "pkg/volume/util/operationexecutor, GenerateVerifyControllerAttachedVolumeFunc";
    /// The volume is attached to an earlier machine with the same node name.
    AttachedToOldInstance "attached-to-old-instance" "CSI" "NodeStageVolume, NOT_FOUND";
    /// The PV's node affinity excludes the node to which the pod is bound.
    MountNodeAffinityMismatch "mount-node-affinity-mismatch" "kubernetes" "pkg/volume/util/operationexecutor, MountVolume.NodeAffinity";
    /// Another pod on this node has the ReadWriteOncePod volume mounted.
    ReadWriteOncePodInUse "read-write-once-pod-in-use" "kubernetes" "pkg/volume/util/operationexecutor, operation_generator.go";
    /// The driver enforces SINGLE_NODE_WRITER strictly, and another pod on this node has the volume
    /// mounted.
    SecondTargetPath "second-target-path" "CSI" "NodePublishVolume, FAILED_PRECONDITION";
    /// A PVC of the pod is not bound.
    ClaimUnbound "claim-unbound" "kubernetes" "pkg/kubelet/volumemanager/populator";
    /// The node is unreachable.
    NodeUnreachable "node-unreachable" "kubernetes" "pkg/kubelet";
    /// The kubelet is mounting volumes and starting containers.
    ContainerCreating "container-creating" "kubernetes" "pkg/kubelet";

    /// The volume still has a VolumeAttachment.
    StillAttached "still-attached" "sig-storage-lib-external-provisioner" "controller/controller.go, shouldDelete";
    /// The PVC is being cloned.
    ClaimIsSource "claim-is-source" "external-provisioner" "finalizer cloning-protection";
    /// A local volume can be cleaned up only on its own node, which no longer exists.
    NodeMissing "node-missing" "local volume provisioners" "cleanup runs on the volume's node";
    /// The PV is bound to a PVC.
    VolumeBound "volume-bound" "kubernetes" "pkg/controller/volume/pvprotection";
    /// No provisioner deletes the volumes of this driver.
    NoDeleter "no-deleter" "kubernetes" "pkg/controller/volume/persistentvolume/pv_controller.go, findDeletablePlugin";
    /// A scheduled pod uses the PVC.
    ClaimInUse "claim-in-use" "kubernetes" "pkg/controller/volume/pvcprotection";

    /// The pod is Terminating, and only its kubelet can confirm that it has stopped.
    TerminationUnconfirmed "termination-unconfirmed" "kubernetes" "pkg/controller/podgc/gc_controller.go: pods on a node that is merely unreachable are not collected";
    /// The previous pod with the same name still exists.
    OldPodRemains "old-pod-remains" "kubernetes" "pkg/controller/statefulset/stateful_set_control.go, processReplica";
    /// The previous PVC with the same name still exists and is due to be deleted.
    OldClaimRemains "old-claim-remains" "kubernetes" "pkg/controller/statefulset/stateful_pod_control.go, PodClaimIsStale";
    /// A ResourceQuota rejects the pod or its PVCs.
    QuotaExceeded "quota-exceeded" "kubernetes" "staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota";
    /// The old PVC is gone, but nothing has made the StatefulSet controller sync again.
    ClaimDeletionMissed "claim-deletion-missed" "kubernetes" "pkg/controller/statefulset/stateful_set.go, NewStatefulSetController: no event handler for PVCs";
    /// The rolling update keeps the old pod until the new one is Ready.
    RolloutWaiting "rollout-waiting" "kubernetes" "pkg/controller/deployment/rolling.go";
    /// The pod stays on the unreachable node until its toleration expires.
    TaintTolerated "taint-tolerated" "kubernetes" "pkg/controller/tainteviction";
    /// The node has missed its heartbeats for less than `node-monitor-grace-period`.
    NodeMonitorGracePeriod "node-monitor-grace-period" "kubernetes" "pkg/controller/nodelifecycle, node-monitor-grace-period";
    /// So many nodes are down that evictions have stopped.
    EvictionStopped "eviction-stopped" "kubernetes" "pkg/controller/nodelifecycle, handleDisruption";
    /// An operation fails for a reason outside the controllers, and is retried indefinitely.
    Stalled "stalled" "kubernetes" "pkg/util/goroutinemap/exponentialbackoff; --retry-interval-max of the CSI sidecars";
}
