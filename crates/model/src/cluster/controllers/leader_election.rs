//! An API server that takes no writes, as without a quorum of etcd: nobody is heard, no controller
//! moves, and what runs runs on.
//!
//! Kubelets go on with what they last heard; a machine that starts meanwhile runs nothing. When
//! writes come back soon the controllers still lead; else a standby takes the lead, or one that
//! starts anew, and what the old ones counted in memory is counted from then on.
//!
//! Source: client-go `tools/leaderelection/leaderelection.go` and component-base
//! `config/v1alpha1/defaults.go` (a lease of 15 s, to be renewed within 10, tried every 2);
//! kubernetes v1.36 `pkg/controller/nodelifecycle/node_lifecycle_controller.go`, "Assuming now as
//! a timestamp".
//!
//! Left out: reads, which etcd needs a quorum for as well (see `quorum::CACHED_READS`); the
//! back-off of static pods that crash meanwhile, up to 5 min; calls to drivers end when their
//! answer can be written down.

use super::work_queue::Plans;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::state::world::{Log, World};
use crate::time::Millis;

/// How long a controller that leads goes on without renewing its lease.
const RENEW: Millis = Millis::secs(10);

impl World {
    /// Since when the API server takes no writes; `None`: it does.
    #[must_use]
    pub fn unwritable(&self) -> Option<Millis> {
        self.unwritable
    }

    /// Whether no controller leads that can write, so that only kubelets move.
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

    /// Everything that controllers only remember begins anew.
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
