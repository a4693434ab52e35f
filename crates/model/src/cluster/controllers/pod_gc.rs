//! The pod garbage collector. It deletes the pods of a deleted Node, and Terminating pods on a node
//! that is NotReady and out of service.
//!
//! Source: Kubernetes v1.36 `pkg/controller/podgc/gc_controller.go`. It does not delete a
//! Terminating pod on a node that is merely unreachable, so that pod stays.

use super::work_queue::Plans;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::id::PodId;
use crate::cluster::state::world::{Log, World};
use crate::time::Millis;

impl World {
    pub(crate) fn plan_collection(&self, plans: &mut Plans) {
        for (_, node) in self.nodes() {
            if node.gone.is_some() || node.out_of_service.is_some() {
                node.pods.iter().for_each(|&pod| plans.add(self.when_collect(pod), Move::Collect(pod)));
            }
        }
    }

    pub(crate) fn when_collect(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let (node, bound) = pod.node.filter(|_| !pod.gone)?;
        let node = &self.nodes[node.index()];
        if let Some(gone) = node.gone {
            return Some(gone.max(bound) + self.takes(|timings| timings.orphaned));
        }
        let (_, tainted) = node.out_of_service?;
        let since = tainted.max(node.not_ready?).max(pod.deleted?);
        Some(since + self.takes(|timings| timings.collect))
    }

    pub(crate) fn collect(&mut self, id: PodId, log: &mut Log) {
        let now = self.now;
        self.pods[id.index()].deleted.get_or_insert(now);
        self.remove_pod(id, Actor::PodGc, log);
    }
}
