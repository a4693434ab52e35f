//! Every recognized message, one per row: meaning, pattern, component, versions, source.
//!
//! A pattern is literal text in which `{name}` captures a value and `{_}` skips text.
//!
//! The first matching row wins. `diagnosis/docs/messages.md` is generated from these tables, and
//! explains the last two columns and how to add a row.

use super::kind::{Fault, FilterReason, MessageKind};

/// A row of a pattern table.
pub(super) struct Pattern<T> {
    pub(super) kind: T,
    /// The pattern, in lowercase.
    pub(super) pattern: &'static str,
    /// The component that emits it, the versions, and the source.
    #[cfg(test)]
    pub(super) origin: [&'static str; 3],
}

/// Builds a pattern table. The last three columns are compiled only into tests, to keep them out of
/// the web bundle.
macro_rules! table {
    ($type:ident: $($kind:ident, $pattern:literal, $component:literal, $versions:literal, $source:literal;)*) => {
        &[$(Pattern {
            kind: $type::$kind,
            pattern: $pattern,
            #[cfg(test)]
            origin: [$component, $versions, $source],
        }),*]
    };
}

/// Patterns for whole messages.
pub(super) const MESSAGES: &[Pattern<MessageKind>] = table! { MessageKind:
    // Responses to kubectl.
    ResizeRejected, r#"persistentvolumeclaims "{claim}" is forbidden: only dynamically provisioned pvc can be resized{_}"#, "API server", "1.8–1.36", "plugin/pkg/admission/storage/persistentvolume/resize/admission.go";
    ResizeRejected, r#"persistentvolumeclaims "{claim}" is forbidden: only bound persistent volume claims can be expanded"#, "API server", "1.8–1.36", "plugin/pkg/admission/storage/persistentvolume/resize/admission.go";
    ResizeRejected, r#"persistentvolumeclaim "{claim}" is invalid: {_}field can not be less than {_}"#, "API server", "1.8–1.36", "pkg/apis/core/validation/validation.go";
    NotFound, r#"error from server (notfound): {kind} "{name}" not found"#, "kubectl", "1.16–1.36", "k8s.io/kubectl/pkg/cmd/util/helpers.go";
    ForceDeleted, r#"pod "{name}" force deleted"#, "kubectl", "1.13–1.36", "k8s.io/kubectl/pkg/cmd/delete/delete.go";
    Forbidden, "error from server (forbidden): {kind} is forbidden{_}", "kubectl", "1.16–1.36", "k8s.io/kubectl/pkg/cmd/util/helpers.go";
    // Multi-Attach errors.
    UsedByPods, r#"multi-attach error for volume "{volume}"{_}volume is already used by pods {pods} on node {node}"#, "attach/detach controller", "1.10–1.23", "pkg/controller/volume/attachdetach/reconciler/reconciler.go";
    UsedByPods, r#"multi-attach error for volume "{volume}"{_}volume is already used by pod(s) {pods}"#, "attach/detach controller", "1.10–1.36", "pkg/controller/volume/attachdetach/reconciler/reconciler.go";
    UsedByPods, r#"waiting for detach for volume "{volume}"{_}volume is already used by pod(s) {pods}"#, "attach/detach controller", "after 1.36", "kubernetes/kubernetes#138837";
    UsedInOtherNamespaces, r#"multi-attach error for volume "{volume}"{_}volume is already used by {count} pod(s) in different namespaces"#, "attach/detach controller", "1.10–1.36", "pkg/controller/volume/attachdetach/reconciler/reconciler.go";
    UsedInOtherNamespaces, r#"waiting for detach for volume "{volume}"{_}volume is already used by {count} pod(s) in different namespaces"#, "attach/detach controller", "after 1.36", "kubernetes/kubernetes#138837";
    AttachedElsewhere, r#"multi-attach error for volume "{volume}"{_}already exclusively attached to {node} and can't"#, "attach/detach controller", "1.7–1.36", "pkg/controller/volume/attachdetach/reconciler/reconciler.go";
    AttachedElsewhere, r#"waiting for detach for volume "{volume}"{_}already exclusively attached to one node"#, "attach/detach controller", "after 1.36", "kubernetes/kubernetes#138837";
    AttachedElsewhere, "already exclusively attached to one node and can't be attached to another", "attach/detach controller", "1.7–1.36", "pkg/controller/volume/attachdetach/reconciler/reconciler.go";
    AttachedElsewhere, "already exclusively attached to one node, waiting on detach", "attach/detach controller", "after 1.36", "kubernetes/kubernetes#138837";
    MultiAttachTruncated, r#"multi-attach error for volume "{volume}"{error}"#, "attach/detach controller", "1.7–1.36", "pkg/controller/volume/attachdetach/reconciler/reconciler.go";
    MultiAttachTruncated, r#"waiting for detach for volume "{volume}"{error}"#, "attach/detach controller", "after 1.36", "kubernetes/kubernetes#138837";
    // Attach and detach. "attach failed" also matches the end of the kubelet's "WaitForAttach
    // failed".
    Attached, r#"attachvolume.attach succeeded for volume "{volume}""#, "attach/detach controller", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    AttachFailed, r#"attach failed for volume "{volume}"{error}"#, "attach/detach controller", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    AttachFailed, r#"attachvolume.{_} failed for volume "{volume}"{error}"#, "attach/detach controller", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    AttachFailed, r#"failed to attach volume "{volume}"{error}"#, "attach/detach controller", "1.6", "pkg/volume/util/operationexecutor/operation_generator.go";
    DetachFailed, r#"detachvolume.detach failed for volume "{volume}"{error}"#, "attach/detach controller", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    DetachFailed, r#"failed to detach volume "{volume}"{error}"#, "unknown", "not found", "";
    AttachFailed, "timed out waiting for external-attacher of {error}", "attach/detach controller", "1.25–1.36", "pkg/volume/csi/csi_attacher.go";
    AttachFailed, "attachdetachment timeout for volume {volume}", "attach/detach controller", "1.17–1.31", "pkg/volume/csi/csi_attacher.go";
    AttachFailed, "node has reached its volume attachment limit{error}", "kubelet", "1.34–1.36", "pkg/kubelet/volumemanager/volume_manager.go";
    // Mount and unmount.
    UnmountFailed, r#"unmountvolume.teardown failed for volume "{volume}"{error}"#, "kubelet", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    UnmountFailed, r#"unmountdevice failed for volume "{volume}"{error}"#, "kubelet", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    UnmountFailed, r#"unmountvolume.{_} failed for volume "{volume}"{error}"#, "kubelet", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    UnmountFailed, r#"unmountdevice.{_} failed for volume "{volume}"{error}"#, "kubelet", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    UnmountFailed, r#"unmapvolume.{_} failed for volume "{volume}"{error}"#, "kubelet", "1.9–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    UnmountFailed, r#"unmapdevice.{_} failed for volume "{volume}"{error}"#, "kubelet", "1.9–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    MountFailed, r#"mountvolume.{step} failed while expanding volume for volume "{volume}"{error}"#, "kubelet", "1.14–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    ResizeFailed, r#"nodeexpandvolume.nodeexpandvolume failed for volume "{volume}"{error}"#, "kubelet", "1.16–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    MountFailed, r#"mountvolume.{step} failed for volume "{volume}"{error}"#, "kubelet", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    MountFailed, r#"mapvolume.{step} failed for volume "{volume}"{error}"#, "kubelet", "1.9–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    MountFailed, "mountvolume.newmounter initialization failed{error}", "kubelet", "1.7–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    ChangingOwnership, "setting volume ownership {_}could be slow", "kubelet", "1.17–1.36", "pkg/volume/volume_linux.go";
    ChangingOwnership, "setting volume ownership for {_} is taking longer than expected", "kubelet", "1.33–1.36", "pkg/volume/volume_linux.go";
    ChangingOwnership, "setting volume ownership for {_}, processed {count} files", "kubelet", "1.33–1.36", "pkg/volume/volume_linux.go";
    MountFailed, "error processing pvc {namespace}/{claim}: {error}", "kubelet", "1.16–1.36", "pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go";
    MountFailed, "has volumemode {_}, but is specified in volume{_}", "kubelet", "1.16–1.36", "pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go";
    MountTimeout, "unable to attach or mount volumes: unmounted volumes=[{mounts}]{error}", "kubelet", "1.16–1.36", "pkg/kubelet/kubelet.go";
    MountTimeout, r#"unable to mount volumes for pod "{pod}"{error}"#, "kubelet", "1.6–1.15", "pkg/kubelet/kubelet.go";
    MountTimeout, "timeout expired waiting for volumes to attach{error}", "kubelet", "1.6–1.15", "pkg/kubelet/volumemanager/volume_manager.go";
    MountTimeout, "unmounted volumes=[{mounts}], unattached volumes={error}", "kubelet", "1.16–1.36", "pkg/kubelet/volumemanager/volume_manager.go";
    // Containers.
    SandboxFailed, "failed to create pod sandbox{error}", "kubelet", "1.17–1.36", "pkg/kubelet/kuberuntime/kuberuntime_manager.go";
    SandboxFailed, "failed create pod sandbox{error}", "kubelet", "1.8–1.16", "pkg/kubelet/kuberuntime/kuberuntime_manager.go";
    ImageFailed, r#"failed to pull image "{image}"{error}"#, "kubelet", "1.6–1.36", "pkg/kubelet/images/image_manager.go";
    ImageFailed, r#"back-off pulling image "{image}""#, "kubelet", "1.6–1.36", "pkg/kubelet/images/image_manager.go";
    ImageFailed, r#"container image "{image}" is not present with pull policy of never"#, "kubelet", "1.6–1.36", "pkg/kubelet/images/image_manager.go";
    ImageFailed, "error: errimagepull", "kubelet", "1.6–1.36", "pkg/kubelet/images/types.go";
    ImageFailed, "error: imagepullbackoff", "kubelet", "1.6–1.36", "pkg/kubelet/images/types.go";
    ImageFailed, "failed to apply default image tag{error}", "kubelet", "1.6–1.36", "pkg/kubelet/images/image_manager.go";
    CrashLoop, "back-off restarting failed container{error}", "kubelet", "1.6–1.36", "pkg/kubelet/kuberuntime/kuberuntime_manager.go";
    ConfigMissing, r#"error: secret "{secret}" not found"#, "kubelet", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    ConfigMissing, r#"error: configmap "{configmap}" not found"#, "kubelet", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    ConfigMissing, "error: couldn't find key {key} in {_} {secret}", "kubelet", "1.6–1.36", "pkg/kubelet/kubelet_pods.go";
    Started, "started container {container}", "kubelet", "1.14–1.34", "pkg/kubelet/kuberuntime/kuberuntime_container.go";
    Started, "started container", "kubelet", "1.7–1.13", "pkg/kubelet/kuberuntime/kuberuntime_container.go";
    Started, "container started", "kubelet", "1.35–1.36", "pkg/kubelet/kuberuntime/kuberuntime_container.go";
    Killing, "stopping container {container}", "kubelet", "1.14–1.36", "pkg/kubelet/kuberuntime/kuberuntime_container.go";
    Killing, "killing container with id{_}", "kubelet", "1.6–1.13", "pkg/kubelet/kuberuntime/kuberuntime_container.go";
    // These precede the scheduler's messages, because a PVC that is "not found" here is the source
    // of a clone.
    ProvisioningFailed, r#"failed to provision volume with storageclass "{class}"{error}"#, "external-provisioner", "1.1–5.3", "sig-storage-lib-external-provisioner/controller/controller.go";
    ProvisioningFailed, r#"failed to provision volume for claim "{claim}" with storageclass "{class}"{error}"#, "PV controller", "report", "rancher/rancher#14461";
    ProvisioningFailed, "volume provisioning failed with infeasible error. retries will be delayed.{error}", "external-provisioner", "6.0–6.3", "sig-storage-lib-external-provisioner/controller/controller.go";
    ProvisioningFailed, "error getting handle for datasource type {error}", "external-provisioner", "1.3–6.3", "pkg/controller/controller.go";
    ProvisioningFailed, "error generating accessibility requirements: {error}", "external-provisioner", "1.0–6.3", "pkg/controller/controller.go";
    // Scheduling.
    Scheduled, "successfully assigned {pod} to {node}", "scheduler", "1.6–1.36", "pkg/scheduler/schedule_one.go";
    ClaimMissing, r#"persistentvolumeclaim "{claim}" not found"#, "scheduler", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    ClaimMissing, r#"persistentvolumeclaims "{claim}" not found"#, "API server", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    ClaimMissing, "ephemeral volume {_}: create pvc {claim}: {error}", "ephemeral volume controller", "1.19–1.36", "pkg/controller/volume/ephemeral/controller.go";
    ClaimDeleted, r#"persistentvolumeclaim "{claim}" is being deleted"#, "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/volumebinding/volume_binding.go";
    ClaimLost, r#"could not find v1.persistentvolume "{volume}""#, "scheduler", "1.9–1.34", "pkg/scheduler/framework/plugins/volumebinding/assume_cache.go";
    ClaimLost, r#"persistentvolumeclaim "{claim}" bound to non-existent persistentvolume "{volume}""#, "scheduler", "1.23–1.36", "pkg/scheduler/framework/plugins/volumebinding/volume_binding.go";
    ClaimLost, r#"nodes are available: persistentvolume "{volume}" not found"#, "scheduler", "1.27, 1.31, 1.36", "pkg/scheduler/framework/plugins/volumezone/volume_zone.go";
    BindingFailed, r#"binding volumes: provisioning failed for pvc "{claim}""#, "scheduler", "1.20–1.36", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    BindingFailed, "binding volumes: {error}", "scheduler", "1.20–1.36", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    BindingFailed, r#"selectednode annotation reset for pvc "{claim}""#, "scheduler", "1.13–1.36", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    BindingFailed, r#"volumebinding" prebind plugin{error}"#, "scheduler", "1.16–1.19", "pkg/scheduler/framework/runtime/framework.go";
    BindingFailed, r#"running prebind plugin "volumebinding": {error}"#, "scheduler", "1.20–1.36", "pkg/scheduler/framework/runtime/framework.go";
    BindingFailed, "failed to bind volumes: {error}", "scheduler", "1.17–1.19", "pkg/controller/volume/scheduling/scheduler_binder.go";
    Unschedulable, "{free}/{total} nodes are available: {reasons}", "scheduler", "1.9–1.36", "pkg/scheduler/framework/types.go";
    Unschedulable, "no nodes available to schedule pods{reasons}", "scheduler", "1.6–1.36", "pkg/scheduler/scheduler.go";
    Unschedulable, "pod has unbound {reasons}", "scheduler", "1.9–1.36", "pkg/scheduler/framework/plugins/volumebinding/volume_binding.go";
    Unschedulable, "node(s) had volume node affinity conflict", "scheduler", "1.10–1.32", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    Unschedulable, "node(s) didn't find available persistent volumes to bind", "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    Unschedulable, "node(s) exceed max volume count", "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/nodevolumelimits/csi.go";
    Unschedulable, "persistentvolumeclaim is not bound: {reasons}", "scheduler", "1.6–1.14", "pkg/scheduler/algorithm/predicates/predicates.go";
    Unschedulable, "no nodes are available that match all of the {reasons}", "scheduler", "1.6–1.8", "plugin/pkg/scheduler/core/generic_scheduler.go";
    // Unreachable nodes.
    NodeNotReady, "node is not ready", "node controller", "1.19–1.36", "pkg/controller/util/node/controller_utils.go";
    NodeNotReady, "status is now: nodenotready", "node controller", "1.6–1.36", "pkg/controller/util/node/controller_utils.go";
    Evicting, "marking for deletion pod {pod}", "taint eviction controller", "1.6–1.36", "pkg/controller/tainteviction/taint_eviction.go";
    EvictionCanceled, "cancelling deletion of pod {pod}", "taint eviction controller", "1.6–1.36", "pkg/controller/tainteviction/taint_eviction.go";
    // Binding and provisioning.
    WaitForFirstConsumer, "waiting for first consumer to be created before binding", "PV controller", "1.9–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    WaitForPodScheduled, "waiting for pod {pod} to be scheduled", "PV controller", "1.19–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    WaitForPodScheduled, "waiting for pods {pod},{_} to be scheduled", "PV controller", "1.19–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    NoClass, "no persistent volumes available for this claim and no storage class is set", "PV controller", "1.6–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    ClassMissing, r#"storageclass.storage.k8s.io "{class}" not found"#, "PV controller", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    ClassMissing, r#"storageclass "{class}" not found"#, "external-provisioner", "1.1–6.3", "sig-storage-lib-external-provisioner/controller/controller.go";
    ExternalProvisioning, "by the external provisioner '{provisioner}' or manually", "PV controller", "1.28–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    ExternalProvisioning, r#"by external provisioner "{provisioner}" or manually"#, "PV controller", "1.7–1.27", "pkg/controller/volume/persistentvolume/pv_controller.go";
    Provisioning, r#"external provisioner is provisioning volume for claim "{claim}""#, "external-provisioner", "1.1–6.3", "sig-storage-lib-external-provisioner/controller/controller.go";
    Provisioned, "successfully provisioned volume {volume}", "external-provisioner", "1.1–6.3", "sig-storage-lib-external-provisioner/controller/volume_store.go";
    ProvisioningFailed, "failed to get target node: {error}", "PV controller", "1.13–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    ProvisioningFailed, "failed to create a volume{error}", "unknown", "not found", "";
    ProvisioningFailed, "no volume plugin matched{error}", "PV controller", "1.6–1.36", "pkg/volume/plugins.go";
    VolumeAlreadyBound, r#"volume "{volume}" already bound to a different claim"#, "PV controller", "1.19–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    VolumeMismatch, r#"cannot bind to requested volume "{volume}": {error}"#, "PV controller", "1.10–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    VolumeMismatch, r#"cannot bind persistentvolume "{volume}" to requested persistentvolumeclaim due to {error}"#, "PV controller", "1.13–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    ClaimLost, "bound claim has lost {_}persistentvolume", "PV controller", "1.6–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    ClaimLost, "two claims are bound to the same volume", "PV controller", "1.6–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    // Expansion and deletion.
    Resizing, "external resizer is resizing volume {volume}", "external-resizer", "1.0–2.2", "pkg/controller/controller.go";
    Resizing, "waiting for an external controller to {_} this pvc", "expand controller", "1.13–1.36", "pkg/controller/volume/expand/expand_controller.go";
    Resizing, "waiting for external resizer to expand the pvc", "expand controller", "1.15–1.36", "pkg/controller/volume/expand/expand_controller.go";
    Resizing, "didn't find a plugin capable of expanding the volume", "expand controller", "1.13–1.26", "pkg/controller/volume/expand/expand_controller.go";
    ResizeOnNode, "require file system resize of volume on node", "external-resizer", "1.0–2.2", "pkg/controller/controller.go";
    ResizeOnNode, "waiting for user to (re-)start a pod to finish file system resize", "external-resizer", "1.0–2.2", "pkg/controller/controller.go";
    Resized, r#"mountvolume.resizefilesystem succeeded for volume "{volume}""#, "kubelet", "1.9–1.15", "pkg/volume/util/operationexecutor/operation_generator.go";
    Resized, r#"nodeexpandvolume succeeded for volume "{volume}""#, "kubelet", "1.16–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    Resized, "resize volume succeeded", "external-resizer", "1.0–2.2", "pkg/controller/controller.go";
    ResizeFailed, r#"resize volume "{volume}" by resizer{error}"#, "external-resizer", "1.0–2.2", "pkg/controller/controller.go";
    ResizeFailed, "resize volume {volume} failed{error}", "external-resizer", "0.1, 0.5", "pkg/controller/controller.go";
    ResizeFailed, "only supports offline expansion{error}", "external-resizer", "1.0–2.2", "pkg/controller/controller.go";
    ResizeFailed, r#"error expanding volume "{volume}" of plugin "{_}"{error}"#, "expand controller", "1.8–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    ResizeFailed, r#"error expanding volume "{volume}"{error}"#, "expand controller", "1.8–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    DeleteFailed, "persistentvolume {volume} is still attached to node {node}", "external-provisioner", "2.0–6.3", "pkg/controller/controller.go";
    DeleteFailed, "error deleting volume{error}", "unknown", "not found", "";
    // Workloads.
    PodCreated, "created pod: {pod}", "workload controllers", "1.6–1.36", "pkg/controller/controller_utils.go";
    PodCreated, "create pod {pod} in {_} successful", "StatefulSet controller", "1.6–1.36", "pkg/controller/statefulset/stateful_pod_control.go";
    ScaleUp, "pod should schedule on{_}", "Karpenter", "report", "aws/karpenter-provider-aws#5406";
    ScaleUp, "pod triggered scale-up{_}", "cluster-autoscaler", "1.14–1.36", "cluster-autoscaler/processors/status/eventing_scale_up_processor.go";
    CreateFailed, "error creating: {error}", "workload controllers", "1.6–1.36", "pkg/controller/controller_utils.go";
    CreateFailed, "create pod {pod} in {_} failed error: {error}", "StatefulSet controller", "1.6–1.36", "pkg/controller/statefulset/stateful_pod_control.go";
    CreateFailed, "create claim {claim} for pod {pod} in {_} failed{error}", "StatefulSet controller", "1.6–1.36", "pkg/controller/statefulset/stateful_pod_control.go";
};

/// The reasons of events whose message may be just a driver error.
pub(super) const EVENT_REASONS: &[Pattern<MessageKind>] = table! { MessageKind:
    DeleteFailed, "volumefaileddelete", "external-provisioner", "1.1–6.3", "sig-storage-lib-external-provisioner/controller/controller.go";
    ResizeFailed, "volumeresizefailed", "external-resizer", "1.0–2.2", "pkg/util/events.go";
    ProvisioningFailed, "provisioningfailed", "external-provisioner", "1.1–6.3", "sig-storage-lib-external-provisioner/controller/controller.go";
};

/// Patterns for the errors inside messages, most specific first.
pub(super) const FAULTS: &[Pattern<Fault>] = table! { Fault:
    TooSmall, "requested pv is too small", "PV controller", "1.10–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    ClassMismatch, "storageclassname does not match", "PV controller", "1.13–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    VolumeMode, "incompatible volumemode", "PV controller", "1.13–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    AccessMode, "incompatible accessmode", "PV controller", "1.10–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    VolumeDeleted, "the volume is marked for deletion", "PV controller", "1.10–1.36", "pkg/controller/volume/persistentvolume/pv_controller.go";
    ClaimUnbound, "pvc is not bound", "kubelet", "1.16–1.36", "pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go";
    ClaimDeleted, "pvc is being deleted", "kubelet", "1.16–1.36", "pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go";
    ClaimMissing, "failed to fetch pvc from api server{_}not found", "kubelet", "1.16–1.36", "pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go";
    Transient, "failed to fetch pvc from api server", "kubelet", "1.16–1.36", "pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go";
    Secret, r#"secret "{name}" not found"#, "kubelet", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    Secret, r#"secrets "{name}" not found"#, "API server", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    Secret, "references non-existent secret key: {name}", "kubelet", "1.14–1.36", "pkg/volume/secret/secret.go";
    ConfigMap, r#"configmap "{name}" not found"#, "kubelet", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    ConfigMap, r#"configmaps "{name}" not found"#, "API server", "1.6–1.36", "k8s.io/apimachinery/pkg/api/errors/errors.go";
    ConfigMap, "references non-existent config key: {name}", "kubelet", "1.8–1.36", "pkg/volume/configmap/configmap.go";
    DriverMissing, "driver name {driver} not found in the list of registered csi drivers", "kubelet", "1.13–1.36", "pkg/volume/csi/csi_client.go";
    DriverMissing, "csinode {node} does not contain driver {driver}", "external-attacher", "1.1–4.12", "pkg/controller/csi_handler.go";
    DriverMissing, "no volume plugin matched", "kubelet", "1.6–1.36", "pkg/volume/plugins.go";
    ReadWriteOncePodInUse, "readwriteoncepod access mode and is already in use", "kubelet", "1.23–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    // These precede `InUseElsewhere` and `InsufficientCapacity`, because they also contain "already
    // attached" and "ResourceExhausted".
    VolumeLimit, "node has reached its volume attachment limit", "kubelet", "1.34–1.36", "pkg/kubelet/volumemanager/volume_manager.go";
    VolumeLimit, "cannot attach more", "any", "common words", "";
    AttachmentDeleted, "volume attachment is being deleted", "attach/detach controller", "1.9–1.36", "pkg/volume/csi/csi_attacher.go";
    InUseElsewhere, "already attached to {node}", "any", "common words", "";
    InUseElsewhere, "volume is still in use by node", "attach/detach controller", "1.6–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    PathMissing, "hostpath type check failed: {path} is not", "kubelet", "1.8–1.36", "pkg/volume/hostpath/host_path.go";
    PathMissing, r#"path "{path}" does not exist"#, "kubelet", "1.9–1.36", "pkg/volume/util/hostutil/hostutil.go";
    WrongTopology, "nodeaffinity check failed", "kubelet", "1.10–1.36", "pkg/volume/util/operationexecutor/operation_generator.go";
    WrongTopology, "node affinity check failed", "kubelet", "1.7–1.9", "pkg/volume/util/operationexecutor/operation_generator.go";
    WrongTopology, "no topology key found", "external-provisioner", "1.1–6.3", "pkg/controller/topology.go";
    WrongTopology, "is not in requisite", "external-provisioner", "1.0–6.3", "pkg/controller/topology.go";
    InsufficientCapacity, "quota", "any", "common words", "";
    InsufficientCapacity, "resourceexhausted", "any driver", "gRPC status", "";
    InsufficientCapacity, "not enough", "any", "common words", "";
    InsufficientCapacity, "no space left", "any", "common words", "";
    // This precedes `Timeout`, because the message ends in "timed out" although no driver was
    // called.
    Transient, "failed to sync {_} cache", "kubelet", "1.16–1.36", "pkg/kubelet/util/manager/watch_based_manager.go";
    Timeout, "csi driver to attach volume {volume}", "attach/detach controller", "1.25–1.36", "pkg/volume/csi/csi_attacher.go";
    Timeout, "timeout for volume", "attach/detach controller", "1.9–1.31", "pkg/volume/csi/csi_attacher.go";
    Timeout, "code = deadlineexceeded", "any driver", "gRPC status", "";
    Timeout, "context deadline exceeded", "any", "common words", "";
    Timeout, "timed out", "any", "common words", "";
    // The kubelet reports a Secret or ConfigMap as "not registered" if it is not watching the
    // object yet, or if the pod is terminating.
    Transient, "not registered", "kubelet", "1.6–1.36", "pkg/kubelet/util/manager/watch_based_manager.go";
    Transient, "has get error for volume attachment", "kubelet", "1.13–1.36", "pkg/volume/csi/csi_attacher.go";
    Transient, "snapshot {_} is not ready", "external-provisioner", "1.0–6.3", "pkg/controller/controller.go";
    Transient, "code = unavailable", "any driver", "gRPC status", "";
    Transient, "code = aborted", "any driver", "gRPC status", "";
    Transient, "connection refused", "any", "common words", "";
};

/// The reasons why the scheduler filters out nodes. These patterns have no placeholders.
pub(super) const REASONS: &[Pattern<FilterReason>] = table! { FilterReason:
    VolumeAffinity, "match persistentvolume's node affinity", "scheduler", "1.33–1.36", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    VolumeAffinity, "had volume node affinity conflict", "scheduler", "1.10–1.32", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    VolumeAffinity, "had no available volume zone", "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/volumezone/volume_zone.go";
    VolumeAffinity, "novolumezoneconflict", "scheduler", "1.6–1.17", "pkg/scheduler/algorithm/predicates/error.go";
    VolumeAffinity, "novolumenodeconflict", "scheduler", "1.7–1.8", "plugin/pkg/scheduler/algorithm/predicates/error.go";
    VolumeAffinity, "volumenodeaffinityconflict", "scheduler", "1.9–1.17", "pkg/scheduler/algorithm/predicates/error.go";
    NoVolume, "find available persistent volumes to bind", "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    NoVolume, "volumebindingnomatch", "scheduler", "1.9–1.17", "pkg/scheduler/algorithm/predicates/error.go";
    DriverMissing, "csi driver is not installed on the node", "scheduler", "1.35–1.36", "pkg/scheduler/framework/plugins/nodevolumelimits/csi.go";
    DiskConflict, "had no available disk", "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go";
    NotOwner, "(pod is not owner)", "scheduler", "1.23–1.36", "k8s.io/component-helpers/storage/ephemeral/ephemeral.go";
    VolumeLimit, "exceed max volume count", "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/nodevolumelimits/csi.go";
    VolumeLimit, "maxvolumecount", "scheduler", "1.6–1.17", "pkg/scheduler/algorithm/predicates/error.go";
    ReadWriteOncePodInUse, "readwriteoncepod access mode", "scheduler", "1.23–1.36", "pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go";
    InsufficientCapacity, "did not have enough free storage", "scheduler", "1.19–1.36", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    VolumeMissing, "bound to non-existent pv", "scheduler", "1.20–1.36", "pkg/scheduler/framework/plugins/volumebinding/binder.go";
    Unbound, "unbound immediate persistentvolumeclaims", "scheduler", "1.13–1.36", "pkg/scheduler/framework/plugins/volumebinding/volume_binding.go";
    Unbound, "unbound persistentvolumeclaims", "scheduler", "1.9–1.10", "pkg/controller/volume/persistentvolume/scheduler_binder.go";
    Unbound, "persistentvolumeclaim is not bound", "scheduler", "1.6–1.14", "pkg/scheduler/algorithm/predicates/predicates.go";
    Unbound, "waiting for ephemeral volume controller", "scheduler", "1.23–1.36", "pkg/scheduler/framework/plugins/volumebinding/volume_binding.go";
    // Later versions omit the taint key, so an unreachable node matches the `Taint` row instead.
    Unreachable, "node.kubernetes.io/unreachable", "scheduler", "1.18–1.33", "pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go";
    Unreachable, "node.kubernetes.io/not-ready", "scheduler", "1.18–1.33", "pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go";
    Unreachable, "were not ready", "scheduler", "1.10–1.17", "pkg/scheduler/algorithm/predicates/error.go";
    Cordoned, "were unschedulable", "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go";
    Cordoned, "node.kubernetes.io/unschedulable", "scheduler", "1.18–1.33", "pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go";
    Taint, "taint", "scheduler", "1.10–1.36", "pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go";
};
