//! The pod garbage collector. It deletes the pods of a deleted Node, and Terminating pods on a node
//! that is NotReady and out of service.
//!
//! Source: Kubernetes v1.36 `pkg/controller/podgc/gc_controller.go`. It does not delete a
//! Terminating pod on a node that is merely unreachable, so that pod stays.

use super::work_queue::WorkQueue;
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::id::PodId;
use crate::cluster::state::world::{EventLog, World};
use crate::time::Millis;

impl World {
    pub(crate) fn enqueue_pod_gc(&self, queue: &mut WorkQueue) {
        for &id in &queue.work_set.nodes {
            let node = &self.nodes[id.index()];
            if node.removed_at.is_some() || node.out_of_service.is_some() {
                for &pod in &node.pods {
                    let action = ControllerAction::GarbageCollectPod(pod);
                    queue.add(self.pod_gc_at(pod), action);
                }
            }
        }
    }

    /// Returns when the garbage collector deletes the pod, or `None` if it leaves it alone.
    pub(crate) fn pod_gc_at(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let (node, bound_at) = pod.node.filter(|_| !pod.removed)?;
        let node = &self.nodes[node.index()];
        if let Some(removed_at) = node.removed_at {
            let quarantine = self.duration_of(|timings| timings.orphaned_pod_gc);
            return Some(removed_at.max(bound_at) + quarantine);
        }
        let (_, tainted_at) = node.out_of_service?;
        let since = tainted_at
            .max(node.not_ready_since?)
            .max(pod.deletion_requested_at?);
        Some(since + self.duration_of(|timings| timings.pod_gc))
    }

    pub(crate) fn garbage_collect_pod(&mut self, id: PodId, log: &mut EventLog) {
        let pod = &mut self.pods[id.index()];
        pod.deletion_requested_at.get_or_insert(self.now);
        self.remove_pod(id, Actor::PodGc, log);
    }
}
