//! The status of a Deployment, which follows from that of its ReplicaSets.
//!
//! Source: Kubernetes v1.34 `progress.go` and `sync.go` in `pkg/controller/deployment`.
//!
//! Not modeled: the reasons `NewReplicaSetCreated`, `FoundNewReplicaSet` and
//! `ReplicaSetCreateError`.

use super::Rollout;
use crate::json::{JsonExt, non_zero};
use crate::objects::workload::{AVAILABLE, EXISTING, READY};
use crate::objects::{ResourceExt, WorkloadExt, workload};
use serde_json::{Value, json};
use tsunagu_printer::yaml::timestamp;

// The reasons of the `Progressing` condition.
const UPDATED: &str = "ReplicaSetUpdated";
const COMPLETE: &str = "NewReplicaSetAvailable";
const TIMED_OUT: &str = "ProgressDeadlineExceeded";
const PAUSED: &str = "DeploymentPaused";
const RESUMED: &str = "DeploymentResumed";

/// What has happened to a rollout since the last sync.
enum RolloutProgress {
    Paused,
    Resumed,
    Advanced,
    Completed,
    TimedOut,
}

impl Rollout<'_, '_> {
    pub(super) fn write_status(&mut self) {
        let deployment = self.deployment;
        let available = self.total(AVAILABLE);
        let unavailable = self.total(workload::REPLICAS).saturating_sub(available);
        let mut status = json!({
            "availableReplicas": non_zero(available),
            "observedGeneration": deployment.generation(),
            "readyReplicas": non_zero(self.total(READY)),
            "replicas": non_zero(self.total(EXISTING)),
            "unavailableReplicas": non_zero(unavailable),
            "updatedReplicas": non_zero(self.of_new(EXISTING)),
        });

        let progressing = match self.find_progress(&status) {
            Some(progress) => self.progressing_condition(progress),
            None => self.last_progress().clone(),
        };
        let mut own = [self.available_condition(), progressing]
            .map(|condition| deployment.with_transition_time(condition, self.api.now));
        // A condition that changes moves to the end of the list.
        own.sort_by_key(|new| {
            let position = deployment.conditions().iter().position(|old| old == new);
            position.unwrap_or(usize::MAX)
        });
        // The only condition of a ReplicaSet is `ReplicaFailure`.
        let failure = self.sets().flat_map(|set| set.conditions()).last();
        status["conditions"] = own.into_iter().chain(failure.cloned()).collect();

        self.api.set_status(&deployment.key, status);
    }

    /// Returns whether there are as many pods as desired, all of them new and available.
    pub(super) fn is_complete(&self) -> bool {
        self.total(EXISTING) == self.desired
            && self.of_new(EXISTING) == self.desired
            && self.total(AVAILABLE) == self.desired
    }

    fn available_condition(&self) -> Value {
        if self.total(AVAILABLE) + self.max_unavailable >= self.desired {
            json!({
                "type": "Available",
                "status": "True",
                "reason": "MinimumReplicasAvailable",
                "message": "Deployment has minimum availability.",
            })
        } else {
            json!({
                "type": "Available",
                "status": "False",
                "reason": "MinimumReplicasUnavailable",
                "message": "Deployment does not have minimum availability.",
            })
        }
    }

    /// Returns the `Progressing` condition from before this sync, or null.
    fn last_progress(&self) -> &Value {
        self.deployment.condition("Progressing")
    }

    /// Compares a new status with the old one. Returns `None` if the `Progressing` condition stays.
    fn find_progress(&mut self, status: &Value) -> Option<RolloutProgress> {
        let is_paused = self.deployment.is_paused();
        match self.last_progress().text("/reason") {
            PAUSED | TIMED_OUT if is_paused => None,
            _ if is_paused => Some(RolloutProgress::Paused),
            PAUSED => Some(RolloutProgress::Resumed),
            // Scaling, or the loss of a pod, does not start another rollout.
            COMPLETE if outdated_pods(status) == 0 && !self.is_new_revision() => None,
            _ if self.is_complete() => Some(RolloutProgress::Completed),
            _ if self.has_advanced(status) => Some(RolloutProgress::Advanced),
            COMPLETE | TIMED_OUT => None,
            _ => self.is_overdue().then_some(RolloutProgress::TimedOut),
        }
    }

    /// Returns whether this sync has given the Deployment another revision.
    fn is_new_revision(&self) -> bool {
        let new = self.new.as_ref();
        new.is_some_and(|set| set.revision() != self.deployment.revision())
    }

    /// Returns whether a rollout has begun, or a new status is closer to its end than the old one.
    fn has_advanced(&self, status: &Value) -> bool {
        let before = self.deployment.status();
        self.is_new_revision()
            || self.last_progress().is_null()
            || outdated_pods(status) < outdated_pods(before)
            || ["/updatedReplicas", "/readyReplicas", "/availableReplicas"]
                .iter()
                .any(|counter| status.count(counter) > before.count(counter))
    }

    /// Returns whether there has been no progress for `progressDeadlineSeconds`.
    fn is_overdue(&mut self) -> bool {
        let since = self.last_progress().time("/lastUpdateTime");
        let seconds = self.deployment.count("/spec/progressDeadlineSeconds");
        self.api.has_passed(since, seconds)
    }

    fn progressing_condition(&self, progress: RolloutProgress) -> Value {
        let condition = |status: &str, reason: &str, message: &str| {
            json!({
                "type": "Progressing",
                "status": status,
                "reason": reason,
                "message": message,
                "lastUpdateTime": timestamp(self.api.now),
            })
        };
        let subject = &self.new.as_ref().unwrap_or(self.deployment).key;
        let about = |text| format!("{} \"{}\" {text}.", subject.kind.name(), subject.name);
        match progress {
            RolloutProgress::Paused => condition("Unknown", PAUSED, "Deployment is paused"),
            RolloutProgress::Resumed => condition("Unknown", RESUMED, "Deployment is resumed"),
            RolloutProgress::Advanced => condition("True", UPDATED, &about("is progressing")),
            RolloutProgress::Completed => {
                condition("True", COMPLETE, &about("has successfully progressed"))
            }
            RolloutProgress::TimedOut => {
                condition("False", TIMED_OUT, &about("has timed out progressing"))
            }
        }
    }
}

/// Returns how many of the pods in the status of a Deployment have an old template.
fn outdated_pods(status: &Value) -> u64 {
    let updated = status.count("/updatedReplicas");
    status.count("/replicas").saturating_sub(updated)
}
