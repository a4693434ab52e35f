//! The Job controller.
//!
//! Source: Kubernetes v1.34 `pkg/controller/job`.

use super::Cluster;
use crate::json::JsonExt;
use crate::store::{DeleteOptions, Kind, Notice, Object, Propagation};
use serde_json::{Value, json};
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

const SOURCE: &str = "job-controller";
/// Keeps a pod until it has been counted.
const TRACKING: &str = "batch.kubernetes.io/job-tracking";

impl Cluster {
    pub(super) fn sync_jobs(&mut self) {
        for job in self.active(Kind::JOB) {
            self.sync_job(&job);
        }
        let is_running =
            |job: &Object| !job.is_terminating() && !job.is("Complete") && !job.is("Failed");
        let is_abandoned = |pod: &&Object| {
            pod.has_finalizer(TRACKING)
                && !self
                    .store
                    .list(Kind::JOB)
                    .any(|job| pod.is_owned_by(job) && is_running(job))
        };
        for pod in Vec::from_iter(self.store.list(Kind::POD).filter(is_abandoned).cloned()) {
            self.store.set_finalizer(&pod.key, TRACKING, false);
        }
    }

    fn sync_job(&mut self, job: &Object) {
        if job.is("Complete") || job.is("Failed") {
            if self.has_passed(
                job.time("/status/conditions/0/lastTransitionTime"),
                job.at("/spec/ttlSecondsAfterFinished"),
            ) {
                self.store.delete(
                    &job.key,
                    DeleteOptions {
                        propagation: Propagation::Foreground,
                        grace: None,
                    },
                );
            }
            return;
        }
        let (mut status, mut active) = (job["status"].clone(), Vec::new());
        status.set_default("/startTime", timestamp(self.now()));
        for pod in self
            .store
            .dependents(Kind::POD, job)
            .into_iter()
            .filter(|it| it.has_finalizer(TRACKING))
        {
            let counter = match pod.text("/status/phase") {
                "Succeeded" => "/succeeded",
                phase if phase == "Failed" || pod.is_terminating() => "/failed",
                _ => {
                    active.push(pod);
                    continue;
                }
            };
            status.set(counter, status.count(counter) + 1);
            self.store.set_finalizer(&pod.key, TRACKING, false);
            if counter == "/failed" {
                let delay = (10 << (status.count(counter) - 1).min(6)).min(600);
                self.job_backoffs
                    .insert(job.uid().into(), self.now() + Millis::secs(delay));
            }
        }
        self.store.set(&job.key, [("/status", status.clone())]);
        let Ok(job) = &self.get(&job.key) else { return };
        let succeeded = status.count("/succeeded");
        let failed = status.count("/failed");
        let limit = job.count("/spec/backoffLimit");
        let restarts: u64 = active
            .iter()
            .flat_map(|it| it.items("/status/containerStatuses"))
            .map(|it| it.count("/restartCount"))
            .sum();
        // Without `completions`, the first success ends the work.
        let remaining = job
            .at("/spec/completions")
            .as_u64()
            .map_or(if succeeded > 0 { 0 } else { u64::MAX }, |it| {
                it.saturating_sub(succeeded)
            });
        let deadline = job.at("/spec/activeDeadlineSeconds");
        let outcome = if failed > limit || restarts >= limit.max(1) {
            let message = "Job has reached the specified backoff limit";
            Some(Notice::warning(SOURCE, "BackoffLimitExceeded", message))
        } else if remaining == 0 && active.is_empty() {
            Some(Notice::normal(SOURCE, "Completed", "Job completed"))
        } else if self.has_passed(job.time("/status/startTime"), deadline) {
            let message = "Job was active longer than specified deadline";
            Some(Notice::warning(SOURCE, "DeadlineExceeded", message))
        } else {
            None
        };
        let wanted = if outcome.is_some() {
            0
        } else {
            job.count("/spec/parallelism")
                .min(remaining.max(active.len() as u64))
        };
        for pod in active.drain((wanted.min(active.len() as u64) as usize)..) {
            self.store.delete(&pod.key, DeleteOptions::default());
            self.store.set_finalizer(&pod.key, TRACKING, false);
        }
        let backoff = self
            .job_backoffs
            .get(job.uid())
            .copied()
            .unwrap_or_default();
        let mut count = active.len() as u64;
        while count < wanted && self.is_due(backoff) && self.create_job_pod(job) {
            count += 1;
        }
        status.set("/active", Some(count).filter(|it| *it > 0));
        if let Some(notice) = outcome {
            let now = timestamp(self.now());
            let condition = json!({
                "type": if notice.is_warning { "Failed" } else { "Complete" },
                "status": "True",
                "reason": notice.reason,
                "message": notice.message,
                "lastTransitionTime": now,
            });
            status.set("/conditions", [condition]);
            status.set("/completionTime", (!notice.is_warning).then_some(now));
            self.store.record(&job.key, notice);
        }
        self.store.set(&job.key, [("/status", status)]);
    }

    /// Returns whether a number of seconds is given, and has passed since `start`.
    fn has_passed(&mut self, start: Millis, seconds: &Value) -> bool {
        seconds
            .as_u64()
            .is_some_and(|it| self.is_due(start + Millis::secs(it.min(u32::MAX.into()))))
    }

    /// Returns whether it succeeded.
    fn create_job_pod(&mut self, job: &Object) -> bool {
        let mut pod = job.at("/spec/template").clone();
        pod.set("/metadata/finalizers", json!([TRACKING]));
        let Ok(pod) = self.create_pod(job, "", pod) else {
            return false;
        };
        let message = format!("Created pod: {}", pod.key.name);
        self.store.record(
            &job.key,
            Notice::normal(SOURCE, "SuccessfulCreate", message),
        );
        true
    }
}
