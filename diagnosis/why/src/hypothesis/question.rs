//! The questions that the input may leave unanswered. A hypothesis is built for each answer.

use tsunagu_parser::observed::Kind;

/// A yes-or-no question, with the name of the object that it is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    /// Whether the node is reachable.
    NodeReachable(String),
    /// Whether the node has the out-of-service taint.
    OutOfService(String),
    /// Whether a new node joins the cluster.
    NodeJoins,
    /// Whether the node that Karpenter nominated can run the pod.
    NominatedNodeFits(String),
    /// Whether the pod is still running.
    PodRuns(String),
    /// Whether the pod runs to completion.
    PodFinishes(String),
    /// Whether the pod (first) is on the node (second).
    PodOnNode(String, String),
    /// Whether the pod frees enough capacity when it terminates.
    FreesCapacity(String),
    /// Whether the volume is attached to another node.
    AttachedElsewhere,
    /// Whether the detach from the old node, or the unmount that precedes it, is failing.
    DetachFails,
    /// Whether the volume is accessible from the node.
    VolumeAccessibleFrom(String),
    /// Whether the PVC is still Pending.
    ClaimPending(String),
    /// Whether a pod uses the PVC.
    ClaimUsed(String),
    /// Whether the PVC still exists.
    ClaimExists(String),
    /// Whether the cluster has a default StorageClass for the PVC to use.
    DefaultClass,
    /// Whether the kubelet is failing to unmount the volumes of the pod.
    UnmountFails(String),
    /// Whether the StorageClass provisions volumes dynamically.
    ClassProvisions(String),
    /// Whether the PV that a PVC names in `volumeName` exists.
    VolumeExists(String),
    /// Whether the PV is Released, as opposed to bound to another PVC.
    VolumeReleased(String),
    /// Whether an error that is often transient persists.
    KeepsFailing(Kind, String),
    /// Whether an object is blocked by something that the input does not show.
    Blocked(Kind, String),
}
