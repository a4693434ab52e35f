//! The `given` block and the actions of the `cluster` model.

use super::objects::{
    Claim, CsiDriver, Deployment, Namespace, Node, Pod, StatefulSet, StorageClass, Strategy, Volume,
};
use crate::format::{Duration, Keyword, Name, NameRef, Quantity};
use crate::yaml::Spanned;
use serde::Deserialize;
use tsunagu_model::volume::ReclaimPolicy;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Given {
    /// The CSI drivers.
    pub(super) drivers: Vec<CsiDriver>,
    #[serde(default)]
    pub(super) classes: Vec<StorageClass>,
    pub(super) nodes: Vec<Node>,
    /// Statically provisioned PVs.
    #[serde(default)]
    pub(super) volumes: Vec<Volume>,
    /// The kube-controller-manager flag `--disable-force-detach-on-timeout`.
    #[serde(default)]
    pub(super) disable_force_detach_on_timeout: bool,
    /// PVCs that are created before the first step.
    #[serde(default)]
    pub(super) claims: Vec<Spanned<Claim>>,
    /// Pods that are created after the PVCs.
    #[serde(default)]
    pub(super) pods: Vec<Spanned<Pod>>,
    /// Deployments that are created after the pods.
    #[serde(default)]
    pub(super) deployments: Vec<Spanned<Deployment>>,
    /// StatefulSets that are created after the Deployments.
    #[serde(default)]
    pub(super) stateful_sets: Vec<Spanned<StatefulSet>>,
}

#[derive(Deserialize)]
#[serde(
    rename_all = "kebab-case",
    rename_all_fields = "camelCase",
    deny_unknown_fields
)]
pub(crate) enum Action {
    /// Creates a PVC.
    CreateClaim(Claim),
    /// Deletes a PVC.
    DeleteClaim {
        #[serde(default)]
        namespace: Namespace,
        claim: NameRef,
    },
    /// Changes the requested size of a PVC.
    ResizeClaim {
        #[serde(default)]
        namespace: Namespace,
        claim: NameRef,
        storage: Quantity,
    },
    /// Changes the requested size in the `volumeClaimTemplates` of a StatefulSet.
    ResizeTemplate {
        #[serde(default)]
        namespace: Namespace,
        workload: NameRef,
        storage: Quantity,
    },
    /// Sets `allowVolumeExpansion` on a StorageClass.
    AllowExpansion {
        class: NameRef,
        /// Defaults to `true`.
        allow_volume_expansion: Option<bool>,
    },
    /// Creates a StorageClass.
    CreateClass(StorageClass),
    /// Creates a statically provisioned PV.
    CreateVolume(Volume),
    /// Deletes a PV. It is removed once it is no longer bound to a PVC.
    DeleteVolume { volume: NameRef },
    /// Removes the `claimRef` of a PV.
    ClearClaimRef {
        volume: NameRef,
        /// Whether to remove only the UID, which reserves the PV for the next PVC of that name.
        #[serde(default)]
        uid_only: bool,
    },
    /// Changes the reclaim policy of a PV.
    SetReclaimPolicy {
        volume: NameRef,
        /// Defaults to `Delete`.
        reclaim_policy: Option<Keyword<ReclaimPolicy>>,
    },

    /// Creates a pod. The step can give it an alias with `as`.
    CreatePod(Pod),
    /// A pod's containers exit.
    FinishPod {
        #[serde(default)]
        namespace: Namespace,
        pod: NameRef,
        /// Defaults to `Succeeded`.
        phase: Option<FinalPhase>,
    },
    /// A pod writes a record to one of its volumes.
    Write {
        #[serde(default)]
        namespace: Namespace,
        pod: NameRef,
        claim: Name,
        record: Name,
        /// Whether the write is flushed to disk.
        #[serde(default)]
        sync: bool,
    },
    /// Deletes a pod gracefully.
    DeletePod {
        #[serde(default)]
        namespace: Namespace,
        pod: NameRef,
    },
    /// Deletes a pod without waiting for the kubelet.
    ForceDeletePod {
        #[serde(default)]
        namespace: Namespace,
        pod: NameRef,
    },

    /// Creates a Deployment.
    CreateDeployment(Deployment),
    /// Creates a StatefulSet.
    CreateStatefulSet(StatefulSet),
    /// Changes the pod template of a Deployment or StatefulSet, as a new image would.
    Rollout {
        #[serde(default)]
        namespace: Namespace,
        workload: NameRef,
    },
    /// Rolls back to the previous pod template.
    UndoRollout {
        #[serde(default)]
        namespace: Namespace,
        workload: NameRef,
    },
    /// Changes the update strategy of a Deployment. The defaults are those of a new Deployment.
    SetStrategy {
        #[serde(default)]
        namespace: Namespace,
        workload: NameRef,
        strategy: Option<Strategy>,
        max_surge: Option<u32>,
        max_unavailable: Option<u32>,
    },
    /// Scales a Deployment or StatefulSet.
    Scale {
        #[serde(default)]
        namespace: Namespace,
        workload: NameRef,
        replicas: u32,
    },
    /// Deletes a Deployment or StatefulSet.
    DeleteWorkload {
        #[serde(default)]
        namespace: Namespace,
        workload: NameRef,
        /// Whether to keep its pods, as with `--cascade=orphan`.
        #[serde(default)]
        orphan: bool,
    },

    /// A node loses power.
    PowerOff { node: NameRef },
    /// A node is powered on again.
    PowerOn { node: NameRef },
    /// A node loses its connection to the API server. Its containers keep running.
    Disconnect { node: NameRef },
    /// A node reconnects to the API server.
    Connect { node: NameRef },
    /// Adds the `node.kubernetes.io/out-of-service` taint to a node.
    TaintOutOfService {
        node: NameRef,
        /// Defaults to `NoExecute`.
        effect: Option<TaintEffectInput>,
    },
    /// Removes the `node.kubernetes.io/out-of-service` taint.
    Untaint { node: NameRef },
    /// Marks a node as unschedulable.
    Cordon { node: NameRef },
    /// Marks a node as schedulable.
    Uncordon { node: NameRef },
    /// Deletes the Node object.
    DeleteNode { node: NameRef },
    /// A node joins the cluster. If it reuses the name of a deleted node, it is a new machine.
    Join(Node),

    /// Restarts kube-controller-manager, which loses its in-memory state.
    RestartControllers {},
    /// The API server stops accepting writes, as when etcd loses its quorum.
    StartApiOutage {},
    /// The API server accepts writes again.
    EndApiOutage {},
    /// Detaches a volume manually and deletes its VolumeAttachment, including the finalizers.
    RemoveAttachment { volume: NameRef, node: NameRef },
    /// The CSI call in progress succeeds, but its response is lost.
    DropCallResponse { volume: NameRef, node: NameRef },
    /// The CSI call in progress fails without any effect.
    FailCall { volume: NameRef, node: NameRef },

    /// Advances the clock.
    Advance { by: Duration },
    /// Advances the clock until the cluster is stable, or for at most `within`.
    Settle { within: Duration },
}

#[derive(Deserialize)]
pub(crate) enum FinalPhase {
    Succeeded,
    Failed,
}

#[derive(Deserialize)]
pub(crate) enum TaintEffectInput {
    NoExecute,
    NoSchedule,
}
