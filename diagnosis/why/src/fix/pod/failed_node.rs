//! Plans for a pod on a node that is unreachable.

use crate::diagnostic::action::Action;
use crate::fix::{Context, Plan};
use crate::text::localized;
use tsunagu_convert::ObjectRef;
use tsunagu_model::cluster::{Blocker, PodId};
use tsunagu_model::names::NodeId;

impl Context<'_> {
    /// Returns the two plans that let the pods on an unreachable node terminate: restarting the
    /// node, and adding the out-of-service taint.
    pub(in crate::fix) fn recover_node(&self, node: &str) -> [Plan; 2] {
        let description = localized!(
            "{node} の Pod を退避させ、ボリュームを解放します。ノードが復旧したら、この taint を削除します。",
            "Taint {node} to evict its pods and release their volumes. Remove the taint when it recovers."
        );
        let mut taint = Plan::new(description, [Action::TaintOutOfService(node.into())]);
        taint.notes.push(localized!(
            "out-of-service taint には Kubernetes v1.26 以降が必要です。",
            "The out-of-service taint needs Kubernetes v1.26 or later."
        ));
        [restart_node(node), taint]
    }

    /// Proposes to restart or fence a node, or to force delete the pod that is stuck on it.
    pub(super) fn propose_for_unavailable_node(
        &self,
        id: NodeId,
        blocker: &Blocker,
        plans: &mut Vec<Plan>,
    ) {
        let observed_node = self.outcome.node(id);
        let node = &observed_node.meta.name;
        // A node without a status has been deleted.
        if observed_node.status.is_none() {
            plans.extend(self.recreate_after_deletion());
            return;
        }
        plans.extend(self.recover_node(node));
        // Suggest a force deletion only if the problem does not resolve on its own.
        if self.outcome.within.is_none()
            && let Some(pod) = blocker.refs.pod
        {
            plans.extend(self.force_delete_pod(pod, id));
        }
    }

    /// Force deletes a pod that is stuck on an unreachable node.
    fn force_delete_pod(&self, pod_id: PodId, node_id: NodeId) -> Option<Plan> {
        let pod = self.pod(pod_id)?;
        let name = pod.name();
        let node = self.outcome.node(node_id).meta.name;
        let mut description = localized!("{name} を強制削除します。", "Force delete Pod {name}.");
        let world = &self.outcome.world;
        let volumes = world.pod(pod_id)?.volumes.iter().flatten();
        let mut attachments = volumes.flat_map(|volume| world.attachments_of(*volume));
        if attachments.any(|attachment| attachment.node == node_id) {
            // The force detach timer has already started for a deleted pod whose containers have
            // stopped.
            let is_released =
                pod.meta.deletion_requested_at.is_some() && pod.running == Some(false);
            description = description.and(&if is_released {
                localized!(
                    "Pod はすぐに削除されますが、ボリュームのデタッチは早まりません。",
                    "This removes the pod immediately, but does not speed up the detach of its volumes."
                )
            } else {
                localized!(
                    "アタッチされているボリュームは、6 分後に強制デタッチされます。",
                    "Any attached volumes are force-detached 6 minutes later."
                )
            });
        }
        let pod = ObjectRef::from_object(pod);
        Some(Plan::new(
            description,
            [Action::ForceDeletePod { pod, node }],
        ))
    }
}

pub(super) fn restart_node(node: &str) -> Plan {
    Plan::new(
        localized!(
            "{node} か、その kubelet を再起動します。",
            "Restart {node} or its kubelet."
        ),
        [Action::RestartNode(node.into())],
    )
}
