//! The node lifecycle controller, which detects unreachable nodes, taints them, and handles zone
//! outages.
//!
//! Source: Kubernetes v1.36 `pkg/controller/nodelifecycle/node_lifecycle_controller.go`.

use super::work_queue::WorkQueue;
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::object::{Node, PodPhase};
use crate::cluster::state::world::{EventLog, World};
use crate::cluster::state::zones::{DisruptionChange, NodeCounts};
use crate::names::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;

/// How often the queue of nodes waiting for the NoExecute taint is processed.
const NODE_EVICTION_PERIOD: Millis = Millis(100);

impl World {
    pub(crate) fn enqueue_node_lifecycle(&self, queue: &mut WorkQueue) {
        for &id in &queue.work_set.nodes {
            let action = ControllerAction::MarkNodeUnreachable(id);
            queue.add(self.unreachable_at(id), action);
            queue.add(self.taint_at(id), ControllerAction::TaintNode(id));
        }
    }

    /// Returns when the node's Ready condition becomes Unknown.
    pub(crate) fn unreachable_at(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        let since = self
            .heartbeat_missing_since(node)
            .filter(|_| node.is_ready())?;
        Some(since + self.duration_of(|timings| timings.node_unreachable))
    }

    /// Returns the time from which the node's heartbeats count as missing. The timer is kept in
    /// memory, so it restarts when a new kube-controller-manager becomes the leader.
    pub(crate) fn heartbeat_missing_since(&self, node: &Node) -> Option<Millis> {
        node.unreachable_since
            .map(|since| since.max(self.next_leader_at.unwrap_or(self.leader_since)))
    }

    /// Returns when the node gets the NoExecute taint, if it is next in its zone's queue.
    pub(crate) fn taint_at(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        let queued_at = node.taint_queued_at?;
        let zone_status = self
            .zones
            .all()
            .iter()
            .find(|zone_status| zone_status.zone == node.spec.zone)
            // No nodes are tainted in a zone whose evictions have stopped.
            .filter(|zone_status| zone_status.eviction_interval.is_some())?;

        // Nodes are tainted in FIFO order.
        let is_ahead = |(other, other_node): (NodeId, &Node)| {
            other_node
                .taint_queued_at
                .is_some_and(|time| (time, other) < (queued_at, id))
                && other_node.spec.zone == node.spec.zone
        };
        if self.nodes().any(is_ahead) {
            return None;
        }
        Some((queued_at + NODE_EVICTION_PERIOD).max(zone_status.next_taint_at))
    }

    pub(crate) fn mark_unreachable(&mut self, id: NodeId, log: &mut EventLog) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        node.not_ready_since = Some(now);
        node.taint_queued_at = Some(now);
        for pod in node.pods.clone() {
            self.pods[pod.index()].ready = false;
        }
        self.attach_detach.set_node_ready(id, false);
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::NodeLifecycle, EventKind::NodeUnreachable, refs);
        self.update_zone_states(log);
        self.request_reconcile();
        self.bump_generation();
    }

    pub(crate) fn taint_unreachable(&mut self, id: NodeId, log: &mut EventLog) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        node.taint_queued_at = None;
        node.no_execute_since = Some(now);
        let zone = node.spec.zone.clone();
        if let Some(zone_status) = self.zones.get_mut(&zone) {
            zone_status.next_taint_at = now + zone_status.eviction_interval.unwrap_or_default();
        }
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::NodeLifecycle, EventKind::NodeTainted, refs);
    }

    /// Handles a kubelet that resumes its heartbeats: the node becomes Ready and loses the
    /// unreachable taint. A Node that was deleted in the meantime is not registered again.
    pub(crate) fn resume_heartbeat(&mut self, id: NodeId, log: &mut EventLog) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        node.heartbeat_resumes_at = None;
        node.unreachable_since = None;
        node.connected_since = now;

        node.not_ready_since = None;
        node.taint_queued_at = None;
        let tainted = node.no_execute_since.take().is_some();
        let removed = node.removed_at.is_some();
        self.resync_pod_statuses(id);
        if removed {
            return;
        }

        self.attach_detach.set_node_ready(id, true);
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::Kubelet, EventKind::NodeReady, refs);
        if tainted {
            let refs = ObjectRefs::node(id);
            self.record_event(log, Actor::NodeLifecycle, EventKind::NodeUntainted, refs);
        }
        self.update_zone_states(log);
        self.mark_node_status_dirty(id);
        self.request_reconcile();
        self.bump_generation();
    }

    /// Updates the status of the node's pods after its kubelet reconnects.
    pub(crate) fn resync_pod_statuses(&mut self, node: NodeId) {
        let now = self.now;
        for id in self.nodes[node.index()].pods.clone() {
            let pod = &mut self.pods[id.index()];
            pod.ready = pod.is_serving();
            if pod.process_running {
                pod.phase = PodPhase::Running;
                pod.running_since.get_or_insert(now);
            } else if pod.phase == PodPhase::Running {
                let terminating = pod.deletion_requested_at.is_some();
                pod.phase = if terminating {
                    PodPhase::Stopped
                } else {
                    PodPhase::Pending
                };
                pod.running_since = None;
            }
            self.sync_desired_state(id);
        }
    }

    /// Updates the state of each zone from its number of Ready nodes.
    ///
    /// If no zone has a Ready node, evictions stop and the NoExecute taints are removed. Once a
    /// node is Ready again, the nodes that are still unreachable are tainted again after a delay.
    pub(crate) fn update_zone_states(&mut self, log: &mut EventLog) {
        let mut counts: Vec<NodeCounts> = Vec::new();
        for node in self.nodes.iter().filter(|node| node.removed_at.is_none()) {
            let index = counts.iter().position(|count| count.zone == node.spec.zone);
            let index = index.unwrap_or_else(|| {
                counts.push(NodeCounts {
                    zone: node.spec.zone.clone(),
                    ready: 0,
                    not_ready: 0,
                });
                counts.len() - 1
            });
            if node.not_ready_since.is_none() {
                counts[index].ready += 1;
            } else {
                counts[index].not_ready += 1;
            }
        }

        let now = self.now;
        match self.zones.observe(&counts) {
            DisruptionChange::None => {}
            DisruptionChange::Entered => {
                let refs = ObjectRefs::default();
                self.record_event(log, Actor::NodeLifecycle, EventKind::EvictionStopped, refs);
                for index in 0..self.nodes.len() {
                    let node = &mut self.nodes[index];
                    if node.no_execute_since.take().is_some() {
                        node.taint_queued_at = Some(now);
                        let refs = ObjectRefs::node(NodeId(index as u32));
                        self.record_event(
                            log,
                            Actor::NodeLifecycle,
                            EventKind::NodeUntainted,
                            refs,
                        );
                    }
                }
            }
            DisruptionChange::Exited => {
                self.zones
                    .hold_until(now + self.duration_of(|timings| timings.retaint));
                for node in &mut self.nodes {
                    if node.not_ready_since.is_some() {
                        node.taint_queued_at = Some(now);
                    }
                }
            }
        }
    }
}
