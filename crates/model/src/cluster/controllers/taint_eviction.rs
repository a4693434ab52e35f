//! The taint eviction controller, which evicts pods that no longer tolerate a node's NoExecute
//! taints.
//!
//! Source: Kubernetes v1.36 `pkg/controller/tainteviction/taint_eviction.go`. The controller only
//! sets a deletion timestamp and never removes a pod. Its timers are held in memory, so a restart
//! resets them.

use super::work_queue::Plans;
use crate::cluster::api::command::Move;
use crate::cluster::api::id::PodId;
use crate::cluster::api::object::Effect;
use crate::cluster::api::spec::Tolerates;
use crate::cluster::state::world::World;
use crate::time::Millis;

impl World {
    pub(crate) fn plan_eviction(&self, plans: &mut Plans) {
        for (_, node) in self.nodes() {
            let executes = matches!(node.out_of_service, Some((Effect::NoExecute, _)));
            if executes || node.no_execute.is_some() {
                node.pods.iter().for_each(|&pod| plans.add(self.when_evict(pod), Move::Evict(pod)));
            }
        }
    }

    pub(crate) fn when_evict(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let (node, bound) = pod.node.filter(|_| pod.active())?;
        let node = &self.nodes[node.index()];
        let Tolerates::For(length) = pod.spec.tolerates else { return None };
        let lost = node.no_execute.map(|since| since.max(bound) + length);
        let out = node.out_of_service.filter(|taint| taint.0 == Effect::NoExecute);
        let out = out.map(|(_, since)| since.max(bound));
        lost.into_iter().chain(out).min()
    }
}
