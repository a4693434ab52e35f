//! The Job controller, which runs pods until enough have succeeded or too many have failed.
//!
//! Source: Kubernetes v1.34 `pkg/controller/job`, and `pkg/controller/ttlafterfinished`.
//!
//! Not modeled: indexed and suspended Jobs, failure and success policies, and the conditions that
//! a Job has while its last pods stop.

use super::api::Api;
use super::ownership::adopt_and_release;
use crate::json::{JsonExt, non_zero};
use crate::objects::{PodExt, PodSpecExt, ResourceExt, WorkloadExt, meta};
use crate::store::{DeleteOptions, Kind, Object, Propagation};
use serde_json::{Value, json};
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

/// The finalizer that keeps a pod until it has been counted.
const TRACKING: &str = "batch.kubernetes.io/job-tracking";

// The conditions with which a Job ends.
pub(super) const COMPLETE: &str = "Complete";
pub(super) const FAILED: &str = "Failed";

// The fields of the status.
pub(super) const START_TIME: &str = "/startTime";
pub(super) const COMPLETION_TIME: &str = "/completionTime";
const SUCCEEDED_PODS: &str = "/succeeded";
const FAILED_PODS: &str = "/failed";

/// How a Job ends.
struct JobOutcome {
    /// [`COMPLETE`] or [`FAILED`].
    condition: &'static str,
    reason: &'static str,
    message: &'static str,
}

const COMPLETIONS_REACHED: JobOutcome = JobOutcome {
    condition: COMPLETE,
    reason: "CompletionsReached",
    message: "Reached expected number of succeeded pods",
};
const BACKOFF_LIMIT_EXCEEDED: JobOutcome = JobOutcome {
    condition: FAILED,
    reason: "BackoffLimitExceeded",
    message: "Job has reached the specified backoff limit",
};
const DEADLINE_EXCEEDED: JobOutcome = JobOutcome {
    condition: FAILED,
    reason: "DeadlineExceeded",
    message: "Job was active longer than specified deadline",
};

pub(super) fn sync(api: &mut Api<'_>, job: &Object) {
    if final_condition(job).is_some() {
        delete_if_expired(api, job);
        return;
    }

    let mut status = job.status().clone();
    status.set_default(START_TIME, timestamp(api.now));
    let active = count_ended_pods(api, job, &mut status);
    let running = active.len() as u64;

    let outcome = find_outcome(api, job, &status, &active);
    let wanted = if outcome.is_some() {
        // The pods that still run are stopped, and count as failed.
        status.set(FAILED_PODS, non_zero(status.count(FAILED_PODS) + running));
        0
    } else {
        // A pod that runs may finish, even if its success is no longer needed.
        let useful = missing_successes(job, &status).max(running);
        job.count("/spec/parallelism").min(useful)
    };
    let ready = active.iter().filter(|pod| pod.is("Ready")).count() as u64;
    status.set("/ready", ready.min(wanted));
    status.set("/active", non_zero(scale(api, job, active, wanted)));

    if let Some(outcome) = outcome {
        finish(api, job, &outcome, &mut status);
    }
    api.set_status(&job.key, status);
}

/// Removes the tracking finalizer from the pods that no running Job will count.
pub(super) fn release_abandoned_pods(api: &mut Api<'_>) {
    let is_running = |job: &Object| !job.is_terminating() && final_condition(job).is_none();
    let has_running_job = |pod: &Object| {
        api.list(Kind::JOB)
            .any(|job| pod.is_owned_by(job) && is_running(job))
    };
    let abandoned = api.select(Kind::POD, |pod| {
        pod.has_finalizer(TRACKING) && !has_running_job(pod)
    });
    for pod in abandoned {
        api.remove_finalizer(&pod.key, TRACKING);
    }
}

/// Returns [`COMPLETE`] or [`FAILED`] if a Job has ended.
pub(super) fn final_condition(job: &Object) -> Option<&'static str> {
    [COMPLETE, FAILED]
        .into_iter()
        .find(|condition| job.is(condition))
}

/// Deletes a Job that has ended, with its pods, after its `ttlSecondsAfterFinished`.
fn delete_if_expired(api: &mut Api<'_>, job: &Object) {
    let ended_at = job.time("/status/conditions/0/lastTransitionTime");
    if let Some(seconds) = job.at("/spec/ttlSecondsAfterFinished").as_u64()
        && api.has_passed(ended_at, seconds)
    {
        let options = DeleteOptions {
            propagation: Propagation::Foreground,
            grace: None,
        };
        api.delete_with(&job.key, options);
    }
}

/// Adds the pods that have ended since the last sync to `status`, and returns those that have not.
/// One that is deleted before it succeeds has failed.
fn count_ended_pods(api: &mut Api<'_>, job: &Object, status: &mut Value) -> Vec<Object> {
    let mut uncounted = adopt_and_release(api, job, Kind::POD);
    uncounted.retain(|pod| pod.has_finalizer(TRACKING));

    let mut active = Vec::new();
    for pod in uncounted {
        if pod.is_active() {
            active.push(pod);
            continue;
        }
        if pod.phase() == "Succeeded" {
            status.set(SUCCEEDED_PODS, status.count(SUCCEEDED_PODS) + 1);
        } else {
            let earlier_failures = status.count(FAILED_PODS);
            status.set(FAILED_PODS, earlier_failures + 1);
            let retry_at = api.now + backoff(earlier_failures);
            api.memory.job_backoffs.insert(job.uid().into(), retry_at);
        }
        api.remove_finalizer(&pod.key, TRACKING);
    }
    active
}

/// Returns the delay before a failed pod is replaced: 10 s, doubling up to 10 minutes.
fn backoff(earlier_failures: u64) -> Millis {
    Millis::secs((10 << earlier_failures.min(6)).min(600))
}

/// Returns how a Job with this new status ends now, or `None` if it goes on.
fn find_outcome(
    api: &mut Api<'_>,
    job: &Object,
    status: &Value,
    active: &[Object],
) -> Option<JobOutcome> {
    let limit = job.count("/spec/backoffLimit");
    if status.count(FAILED_PODS) > limit || restarts_on_failure(active) >= limit.max(1) {
        Some(BACKOFF_LIMIT_EXCEEDED)
    } else if missing_successes(job, status) == 0 && active.is_empty() {
        Some(COMPLETIONS_REACHED)
    } else if let Some(seconds) = job.at("/spec/activeDeadlineSeconds").as_u64()
        && api.has_passed(status.time(START_TIME), seconds)
    {
        Some(DEADLINE_EXCEEDED)
    } else {
        None
    }
}

/// Counts the restarts in the pods that retry by themselves instead of failing.
fn restarts_on_failure(pods: &[Object]) -> u64 {
    pods.iter()
        .filter(|pod| pod.spec().restart_policy() == "OnFailure")
        .flat_map(|pod| pod.all_container_statuses())
        .map(|status| status.count("/restartCount"))
        .sum()
}

/// Returns how many more pods have to succeed. Without `completions`, any number may run until the
/// first success ends the work.
fn missing_successes(job: &Object, status: &Value) -> u64 {
    let succeeded = status.count(SUCCEEDED_PODS);
    match job.at("/spec/completions").as_u64() {
        Some(completions) => completions.saturating_sub(succeeded),
        None if succeeded > 0 => 0,
        None => u64::MAX,
    }
}

/// Deletes or creates pods until `wanted` are active, and returns how many are. They are fewer
/// during a backoff, or if one is rejected.
fn scale(api: &mut Api<'_>, job: &Object, mut active: Vec<Object>, wanted: u64) -> u64 {
    let mut count = wanted.min(active.len() as u64);
    for surplus in active.drain(count as usize..) {
        api.delete_pod(job, &surplus);
        api.remove_finalizer(&surplus.key, TRACKING);
    }

    let retry_at = api.memory.job_backoffs.get(job.uid()).copied();
    while count < wanted
        && api.is_due(retry_at.unwrap_or_default())
        && api.create_pod(job, tracked_pod(job)).is_ok()
    {
        count += 1;
    }
    count
}

/// Returns the pod template with the [`TRACKING`] finalizer.
fn tracked_pod(job: &Object) -> Value {
    let mut pod = job.template().clone();
    let finalizers = [pod.finalizers(), &[TRACKING.into()]].concat();
    pod.set(meta::FINALIZERS, finalizers);
    pod
}

/// Adds the outcome to `status`, and reports it.
fn finish(api: &mut Api<'_>, job: &Object, outcome: &JobOutcome, status: &mut Value) {
    let now = timestamp(api.now);
    let condition = json!({
        "type": outcome.condition,
        "status": "True",
        "reason": outcome.reason,
        "message": outcome.message,
        "lastTransitionTime": now,
    });
    status.set("/conditions", [condition]);

    if outcome.condition == COMPLETE {
        status.set(COMPLETION_TIME, now);
        api.record(&job.key, "Completed", "Job completed");
    } else {
        api.warn(&job.key, outcome.reason, outcome.message);
    }
}
