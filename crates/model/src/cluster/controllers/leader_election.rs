//! An API server that accepts no writes, as when etcd has no quorum. Heartbeats are not recorded
//! and controllers do nothing, but running pods keep running.
//!
//! Kubelets continue with their last known state. A machine that boots during the outage runs no
//! pods. After a short outage, the controllers are still the leaders. After a longer one, a standby
//! or a restarted instance takes over, and in-memory timers start again.
//!
//! Source: client-go `tools/leaderelection/leaderelection.go` and component-base
//! `config/v1alpha1/defaults.go` (a 15 s lease, a 10 s renew deadline and a 2 s retry period);
//! Kubernetes v1.36 `pkg/controller/nodelifecycle/node_lifecycle_controller.go`, "Assuming now as a
//! timestamp".
//!
//! Not modeled: reads, which also need an etcd quorum (see `quorum::CACHED_READS`); the backoff of
//! up to 5 minutes for static pods that crash during the outage. Driver calls complete only when
//! their result can be written.

use super::work_queue::Plans;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::state::world::{Log, World};
use crate::time::Millis;

/// How long a leader continues without renewing its lease.
const RENEW: Millis = Millis::secs(10);

impl World {
    /// Returns when the API server stopped accepting writes, or `None` if it accepts them.
    #[must_use]
    pub fn unwritable(&self) -> Option<Millis> {
        self.unwritable
    }

    /// Returns `true` if there is no leader that can write, so that only kubelets act.
    pub(crate) fn idle(&self) -> bool {
        self.unwritable.is_some() || self.lead.is_some()
    }

    pub(crate) fn plan_lead(&self, plans: &mut Plans) {
        plans.add(self.when_lead(), Move::Lead);
    }

    pub(crate) fn when_lead(&self) -> Option<Millis> {
        self.lead.filter(|_| self.unwritable.is_none())
    }

    pub(crate) fn take_lead(&mut self, log: &mut Log) {
        self.lead = None;
        self.begin_anew(log);
    }

    pub(crate) fn stop_writing(&mut self, log: &mut Log) {
        let now = self.now;
        if self.unwritable.is_some() {
            return self.tell(log, Actor::Nature, What::NothingToDo, About::default());
        }
        self.unwritable = Some(now);
        for node in &mut self.nodes {
            node.served = false;
            node.silent.get_or_insert(now);
        }
        self.tell(log, Actor::Nature, What::Unwritable, About::default());
    }

    pub(crate) fn resume_writing(&mut self, log: &mut Log) {
        let now = self.now;
        let Some(since) = self.unwritable.take() else {
            return self.tell(log, Actor::Nature, What::NothingToDo, About::default());
        };
        for node in &mut self.nodes {
            node.served = true;
            if node.powered && node.connected {
                node.answers.get_or_insert(now);
            }
        }
        if now - since > RENEW {
            self.lead = Some(now + self.takes(|timings| timings.lead));
        }
        self.tell(log, Actor::Nature, What::Writable, About::default());
    }

    /// Resets all in-memory state of the controllers.
    pub(crate) fn begin_anew(&mut self, log: &mut Log) {
        let now = self.now;
        self.counted = now;
        self.controller.restart();
        for node in &mut self.nodes {
            node.no_execute = node.no_execute.map(|_| now);
            node.gone = node.gone.map(|_| now);
        }
        self.tell(log, Actor::Nature, What::Restarted, About::default());
        self.poke();
        self.changed();
    }
}
