//! The node lifecycle controller, which detects unreachable nodes, taints them, and handles zone
//! outages.
//!
//! Source: Kubernetes v1.36 `pkg/controller/nodelifecycle/node_lifecycle_controller.go`.

use super::work_queue::Plans;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::object::{Node, PodPhase};
use crate::cluster::state::world::{Log, World};
use crate::cluster::state::zones::Shift;
use crate::place::{NodeId, Zone};
use crate::time::Millis;
use alloc::vec::Vec;

/// How often the queue of nodes waiting for the NoExecute taint is processed.
const QUEUE: Millis = Millis(100);

impl World {
    pub(crate) fn plan_lifecycle(&self, plans: &mut Plans) {
        for (id, _) in self.nodes() {
            plans.add(self.when_lose(id), Move::Lose(id));
            plans.add(self.when_taint(id), Move::Taint(id));
        }
    }

    pub(crate) fn when_lose(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        let unheard = self.unheard(node).filter(|_| node.ready())?;
        Some(unheard + self.takes(|timings| timings.lost))
    }

    /// Returns since when the current leader has missed the node's heartbeats. A new leader counts
    /// from its own start.
    pub(crate) fn unheard(&self, node: &Node) -> Option<Millis> {
        node.silent.map(|since| since.max(self.lead.unwrap_or(self.counted)))
    }

    pub(crate) fn when_taint(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        let queued = node.queued?;
        let outlook = self.zones.all().iter().find(|outlook| outlook.zone == node.spec.zone)?;
        outlook.rate?;
        // Nodes are tainted in FIFO order.
        let before = |(other, found): (NodeId, &Node)| {
            let queued = found.queued.is_some_and(|at| (at, other) < (queued, id));
            queued && found.spec.zone == node.spec.zone
        };
        (!self.nodes().any(before)).then_some((queued + QUEUE).max(outlook.next))
    }

    pub(crate) fn lose(&mut self, id: NodeId, log: &mut Log) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        (node.not_ready, node.queued) = (Some(now), Some(now));
        for pod in node.pods.clone() {
            self.pods[pod.index()].ready = false;
        }
        self.controller.saw_ready(id, false);
        self.tell(log, Actor::NodeLifecycle, What::NodeLost, About::node(id));
        self.look_at_zones(log);
        self.poke();
        self.changed();
    }

    pub(crate) fn taint(&mut self, id: NodeId, log: &mut Log) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        (node.queued, node.no_execute) = (None, Some(now));
        let zone = node.spec.zone.clone();
        if let Some(outlook) = self.zones.of(&zone) {
            outlook.next = now + outlook.rate.unwrap_or_default();
        }
        self.tell(log, Actor::NodeLifecycle, What::NodeTainted, About::node(id));
    }

    /// Handles a kubelet that resumes its heartbeats: the node becomes Ready and loses the
    /// unreachable taint.
    pub(crate) fn answer(&mut self, id: NodeId, log: &mut Log) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        (node.answers, node.silent, node.heard) = (None, None, now);
        let lost = node.not_ready.take().is_some();
        node.queued = None;
        let tainted = node.no_execute.take().is_some();
        let gone = node.gone.is_some();
        self.reread(id);
        if gone {
            return;
        }
        self.controller.saw_ready(id, true);
        self.tell(log, Actor::Kubelet, What::NodeReady, About::node(id).many(usize::from(lost)));
        if tainted {
            self.tell(log, Actor::NodeLifecycle, What::NodeUntainted, About::node(id));
        }
        self.look_at_zones(log);
        self.touch(id);
        self.poke();
        self.changed();
    }

    /// Updates the status of the node's pods after its kubelet reconnects.
    pub(crate) fn reread(&mut self, id: NodeId) {
        let now = self.now;
        for id in self.nodes[id.index()].pods.clone() {
            let pod = &mut self.pods[id.index()];
            pod.ready = pod.alive && pod.active();
            if pod.alive {
                pod.phase = PodPhase::Running;
                pod.running_since.get_or_insert(now);
            } else if pod.phase == PodPhase::Running {
                let ended = pod.deleted.is_some();
                pod.phase = if ended { PodPhase::Stopped } else { PodPhase::Pending };
                pod.running_since = None;
            }
            self.wish(id);
        }
    }

    /// Counts the Ready nodes in each zone. If all zones are down, removes the taints and stops
    /// evicting.
    pub(crate) fn look_at_zones(&mut self, log: &mut Log) {
        let mut seen: Vec<(Option<Zone>, u32, u32)> = Vec::new();
        for node in self.nodes.iter().filter(|node| node.gone.is_none()) {
            let at = seen.iter().position(|zone| zone.0 == node.spec.zone);
            let at = at.unwrap_or_else(|| {
                seen.push((node.spec.zone.clone(), 0, 0));
                seen.len() - 1
            });
            let count = if node.not_ready.is_none() { &mut seen[at].1 } else { &mut seen[at].2 };
            *count += 1;
        }
        let now = self.now;
        match self.zones.observe(&seen) {
            Shift::None => {}
            Shift::AllDown => {
                self.tell(log, Actor::NodeLifecycle, What::EvictionStopped, About::default());
                for at in 0..self.nodes.len() {
                    let node = &mut self.nodes[at];
                    if node.no_execute.take().is_some() {
                        node.queued = Some(now);
                        let about = About::node(NodeId(at as u32));
                        self.tell(log, Actor::NodeLifecycle, What::NodeUntainted, about);
                    }
                }
            }
            Shift::NotAllDown => {
                self.zones.hold_until(now + self.takes(|timings| timings.taint_again));
                let waiting = self.nodes.iter_mut().filter(|node| node.not_ready.is_some());
                waiting.for_each(|node| node.queued = Some(now));
            }
        }
    }
}
