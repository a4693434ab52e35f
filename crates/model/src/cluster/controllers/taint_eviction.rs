//! The taint eviction controller, which evicts pods that no longer tolerate a node's NoExecute
//! taints.
//!
//! Source: Kubernetes v1.36 `pkg/controller/tainteviction/taint_eviction.go`. The controller only
//! sets a deletion timestamp and never removes a pod. Its timers are held in memory, so a restart
//! resets them.

use super::work_queue::WorkQueue;
use crate::cluster::api::command::ControllerAction;
use crate::cluster::api::id::PodId;
use crate::cluster::api::object::TaintEffect;
use crate::cluster::api::spec::NoExecuteToleration;
use crate::cluster::state::world::World;
use crate::time::Millis;

impl World {
    pub(crate) fn enqueue_taint_eviction(&self, queue: &mut WorkQueue) {
        for &id in &queue.work_set.nodes {
            let node = &self.nodes[id.index()];
            let is_out_of_service =
                matches!(node.out_of_service, Some((TaintEffect::NoExecute, _)));
            if is_out_of_service || node.no_execute_since.is_some() {
                for &pod in &node.pods {
                    queue.add(self.eviction_at(pod), ControllerAction::Evict(pod));
                }
            }
        }
    }

    /// Returns when the pod is evicted: when its toleration of the `unreachable` taint expires, or
    /// immediately if its node has the `out-of-service:NoExecute` taint.
    ///
    /// Returns `None` if the pod is unscheduled or already deleted, if its node has neither taint,
    /// or if its toleration has no time limit. As a simplification, such a toleration also covers
    /// the `out-of-service` taint, whereas Kubernetes matches tolerations to each taint separately.
    pub(crate) fn eviction_at(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let (node, bound_at) = pod.node.filter(|_| pod.is_active())?;
        let node = &self.nodes[node.index()];
        let NoExecuteToleration::For(toleration) = pod.spec.unreachable_toleration else {
            return None;
        };
        let unreachable = node
            .no_execute_since
            .map(|since| since.max(bound_at) + toleration);
        let out_of_service = match node.out_of_service {
            Some((TaintEffect::NoExecute, since)) => Some(since.max(bound_at)),
            _ => None,
        };
        unreachable.into_iter().chain(out_of_service).min()
    }
}
