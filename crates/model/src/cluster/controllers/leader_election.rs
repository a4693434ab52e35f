//! API server outages, and the leader election that follows them.
//!
//! While the API server accepts no writes, as when etcd has no quorum, heartbeats are not recorded
//! and controllers do nothing, but running pods keep running.
//!
//! Kubelets continue with their last known state. A machine that boots during the outage runs no
//! pods. After a short outage, the controllers are still the leaders. After a longer one, a standby
//! or a restarted instance takes over, and in-memory timers start again.
//!
//! Source: client-go `tools/leaderelection/leaderelection.go` and component-base
//! `config/v1alpha1/defaults.go` (a 15 s lease, a 10 s renew deadline and a 2 s retry period);
//! Kubernetes v1.36 `pkg/controller/nodelifecycle/node_lifecycle_controller.go`, which restarts a
//! node's grace period when a new leader first observes it ("Assuming now as a timestamp").
//!
//! Not modeled:
//! - Reads, which also need an etcd quorum (see `quorum::CACHED_READS`).
//! - The backoff of up to 5 minutes for static pods that crash during the outage.
//! - CSI calls that finish during the outage. In the model, a call stays in flight until its result
//!   can be written to the API server.

use super::work_queue::WorkQueue;
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::state::world::{EventLog, World};
use crate::time::Millis;

/// How long a leader continues without renewing its lease.
const LEASE_RENEW_DEADLINE: Millis = Millis::secs(10);

impl World {
    /// Returns when the API server stopped accepting writes, or `None` if it accepts them.
    #[must_use]
    pub fn api_outage_since(&self) -> Option<Millis> {
        self.api_outage_since
    }

    /// Returns `true` during an API outage or while no leader is elected. Only kubelets act then.
    pub(crate) fn is_control_plane_idle(&self) -> bool {
        self.api_outage_since.is_some() || self.next_leader_at.is_some()
    }

    pub(crate) fn enqueue_leader_election(&self, queue: &mut WorkQueue) {
        let action = ControllerAction::AcquireLeadership;
        queue.add(self.leader_elected_at(), action);
    }

    /// Returns when the pending election will complete. Returns `None` if no election is pending,
    /// or during an API outage, when the lease cannot be acquired.
    pub(crate) fn leader_elected_at(&self) -> Option<Millis> {
        self.next_leader_at
            .filter(|_| self.api_outage_since.is_none())
    }

    pub(crate) fn acquire_leadership(&mut self, log: &mut EventLog) {
        self.next_leader_at = None;
        self.restart_controllers(log);
    }

    pub(crate) fn start_api_outage(&mut self, log: &mut EventLog) {
        let now = self.now;
        if self.api_outage_since.is_some() {
            let refs = ObjectRefs::default();
            self.record_event(log, Actor::Environment, EventKind::NothingToDo, refs);
            return;
        }
        self.api_outage_since = Some(now);
        for node in &mut self.nodes {
            node.api_writable = false;
            // Heartbeats cannot be recorded, so they count as stopped even on a healthy node.
            node.unreachable_since.get_or_insert(now);
        }
        let refs = ObjectRefs::default();
        self.record_event(log, Actor::Environment, EventKind::ApiOutageStarted, refs);
    }

    pub(crate) fn end_api_outage(&mut self, log: &mut EventLog) {
        let now = self.now;
        let Some(since) = self.api_outage_since.take() else {
            let refs = ObjectRefs::default();
            self.record_event(log, Actor::Environment, EventKind::NothingToDo, refs);
            return;
        };
        for node in &mut self.nodes {
            node.api_writable = true;
            if node.is_up() {
                node.heartbeat_resumes_at.get_or_insert(now);
            }
        }
        if now - since > LEASE_RENEW_DEADLINE {
            self.next_leader_at = Some(now + self.duration_of(|timings| timings.leader_election));
        }
        let refs = ObjectRefs::default();
        self.record_event(log, Actor::Environment, EventKind::ApiOutageEnded, refs);
    }

    /// Resets all in-memory state of the controllers.
    pub(crate) fn restart_controllers(&mut self, log: &mut EventLog) {
        let now = self.now;
        self.leader_since = now;
        self.attach_detach.restart();
        // The eviction and garbage collection timers count from these times, and start again.
        for node in &mut self.nodes {
            node.no_execute_since = node.no_execute_since.map(|_| now);
            node.removed_at = node.removed_at.map(|_| now);
        }
        let refs = ObjectRefs::default();
        self.record_event(
            log,
            Actor::Environment,
            EventKind::ControllersRestarted,
            refs,
        );
        self.request_reconcile();
        self.bump_generation();
    }
}
