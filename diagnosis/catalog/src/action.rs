//! What a step of a fix does to pods, PVCs and PVs.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

/// A step whose effects depend on the cluster. A diagnosis works them out from its input, and adds
/// the precautions and cautions that they need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Action {
    /// Scales the failing workload to zero.
    StopWorkload,
    /// Scales it back to the number of replicas that it had.
    StartWorkload,
    /// Replaces its pods with a rollout.
    RestartWorkload,
    /// Changes the strategy of the Deployment to Recreate.
    UseRecreateStrategy,
    /// Deletes the failing pod.
    DeletePod,
    /// Evicts the pods of its node. The reader has to name it, after checking what that does.
    DrainNode,
    /// Adds the out-of-service taint to its node.
    TaintOutOfService,
    /// Sets the reclaim policy of the PV to Retain.
    RetainPv,
    /// Reserves a bound PV for the next PVC of the same name.
    ReservePv,
    /// Returns a Released PV to the PVC that has the name of its former one.
    ReclaimPv,
    /// Makes a Released PV available to any PVC.
    ClearClaimRef,
    /// Raises the storage request of the PVC.
    ExpandPvc,
    /// Stops, restarts or recreates the pods that use the volume. It has no command.
    StopPods,
    /// Changes the pod template. It has no command.
    ChangePodTemplate,
    /// Deletes the PVC, and creates it again for a new volume. It has no command.
    RecreatePvc,
    /// Creates a PVC or PV for a new, empty volume. It has no command.
    CreateVolume,
    /// Gives the PVC the data of a snapshot or an existing PV, if necessary by creating it again. It
    /// has no command.
    RestorePvc,
    /// Deletes the PV and its PVC, and creates them again for the same storage. It has no command.
    RecreatePv,
}

impl Action {
    /// Returns the command, with placeholders, or `None` if the action can only be done by hand.
    #[must_use]
    pub fn command(self) -> Option<&'static str> {
        use Action::*;
        Some(match self {
            StopWorkload => "kubectl scale WORKLOAD -n NAMESPACE --replicas=0",
            StartWorkload => "kubectl scale WORKLOAD -n NAMESPACE --replicas=REPLICAS",
            RestartWorkload => "kubectl rollout restart WORKLOAD -n NAMESPACE",
            UseRecreateStrategy => {
                r#"kubectl patch WORKLOAD -n NAMESPACE -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'"#
            }
            DeletePod => "kubectl delete pod POD_NAME -n NAMESPACE --wait=false",
            DrainNode => {
                "kubectl drain NODE --ignore-daemonsets --delete-emptydir-data --timeout=10m"
            }
            TaintOutOfService => {
                "kubectl taint nodes NODE_NAME node.kubernetes.io/out-of-service=nodeshutdown:NoExecute --overwrite"
            }
            RetainPv => {
                r#"kubectl patch pv PV_NAME -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'"#
            }
            ReservePv => {
                r#"kubectl patch pv PV_NAME -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'"#
            }
            ReclaimPv => {
                r#"kubectl patch pv PV_NAME --type=json -p '[{"op":"test","path":"/status/phase","value":"Released"},{"op":"remove","path":"/spec/claimRef/uid"}]'"#
            }
            ClearClaimRef => r#"kubectl patch pv PV_NAME -p '{"spec":{"claimRef":null}}'"#,
            ExpandPvc => {
                r#"kubectl patch pvc PVC_NAME -n NAMESPACE -p '{"spec":{"resources":{"requests":{"storage":"SIZE"}}}}'"#
            }
            StopPods | ChangePodTemplate | RecreatePvc | CreateVolume | RestorePvc | RecreatePv => {
                return None;
            }
        })
    }
}
