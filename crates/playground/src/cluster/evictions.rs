//! What sets the eviction of a pod apart from any other deletion.
//!
//! Source: Kubernetes v1.34 `pkg/controller/tainteviction`, and `eviction.go` in
//! `pkg/registry/core/pod/storage`.

use super::Cluster;
use crate::objects::pod::DISRUPTION_TARGET;
use crate::objects::{ResourceExt, meta};
use crate::store::Key;
use serde_json::json;
use tsunagu_model::cluster::{Actor, Command, PodId};

/// Who evicts a pod.
#[derive(Clone, Copy)]
pub(crate) enum Eviction {
    /// The taint eviction controller.
    Taint,
    /// A client of the Eviction API, such as `kubectl drain`.
    Api,
}

impl Cluster {
    /// Deletes a pod as the taint eviction controller does, because it does not tolerate a user's
    /// `NoExecute` taint.
    pub(crate) fn evict_for_taint(&mut self, pod: PodId) {
        let command = Command::DeletePod(pod);
        self.model.notify_as(Actor::TaintEviction, &command);
    }

    /// Gives a pod the condition that says who is evicting it, unless it has that already.
    pub(crate) fn mark_disruption_target(&mut self, key: &Key, eviction: Eviction) {
        let Some(pod) = self.store.get(key).filter(|pod| !pod.is(DISRUPTION_TARGET)) else {
            return;
        };
        let (reason, message) = match eviction {
            Eviction::Taint => (
                "DeletionByTaintManager",
                "Taint manager: deleting due to NoExecute taint",
            ),
            Eviction::Api => ("EvictionByEvictionAPI", "Eviction API: evicting"),
        };
        let condition = json!({"type": DISRUPTION_TARGET, "status": "True", "reason": reason, "message": message});
        let condition = pod.with_transition_time(condition, self.now());
        let conditions = [pod.conditions(), &[condition]].concat();
        self.store.set(key, [(meta::CONDITIONS, conditions.into())]);
    }
}
