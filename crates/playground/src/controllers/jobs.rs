//! The Job controller.
//!
//! Source: Kubernetes v1.34 `pkg/controller/job`.

use super::api::Api;
use crate::json::{JsonExt, non_zero};
use crate::objects::{ResourceExt, WorkloadExt, meta};
use crate::store::{DeleteOptions, Kind, Object, Propagation};
use serde_json::{Value, json};
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

/// Keeps a pod until it has been counted.
const TRACKING: &str = "batch.kubernetes.io/job-tracking";

/// Lets go of the pods that no running Job will count.
pub(super) fn release_abandoned_pods(api: &mut Api<'_>) {
    let is_running =
        |job: &Object| !job.is_terminating() && !job.is("Complete") && !job.is("Failed");
    let is_abandoned = |pod: &&Object| {
        pod.has_finalizer(TRACKING)
            && !api
                .list(Kind::JOB)
                .any(|job| pod.is_owned_by(job) && is_running(job))
    };
    for pod in Vec::from_iter(api.list(Kind::POD).filter(is_abandoned).cloned()) {
        api.remove_finalizer(&pod.key, TRACKING);
    }
}

pub(super) fn sync(api: &mut Api<'_>, job: &Object) {
    if job.is("Complete") || job.is("Failed") {
        if has_passed(
            api,
            job.time("/status/conditions/0/lastTransitionTime"),
            job.at("/spec/ttlSecondsAfterFinished"),
        ) {
            api.delete_with(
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
    status.set_default("/startTime", timestamp(api.now));
    for pod in api
        .adopt_and_release(job, Kind::POD, |_| true)
        .into_iter()
        .filter(|it| it.has_finalizer(TRACKING))
    {
        let counter = match pod.phase() {
            "Succeeded" => "/succeeded",
            phase if phase == "Failed" || pod.is_terminating() => "/failed",
            _ => {
                active.push(pod);
                continue;
            }
        };
        status.set(counter, status.count(counter) + 1);
        api.remove_finalizer(&pod.key, TRACKING);
        if counter == "/failed" {
            let delay = (10 << (status.count(counter) - 1).min(6)).min(600);
            let retry = api.now + Millis::secs(delay);
            api.memory.job_backoffs.insert(job.uid().into(), retry);
        }
    }
    let succeeded = status.count("/succeeded");
    let failed = status.count("/failed");
    let limit = job.count("/spec/backoffLimit");
    let restarts: u64 = active
        .iter()
        .filter(|it| it.at("/spec/restartPolicy") == "OnFailure")
        .flat_map(|pod| {
            ["/status/initContainerStatuses", "/status/containerStatuses"].map(|it| pod.items(it))
        })
        .flatten()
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
        Some(("Failed", "BackoffLimitExceeded", message))
    } else if remaining == 0 && active.is_empty() {
        let message = "Reached expected number of succeeded pods";
        Some(("Complete", "CompletionsReached", message))
    } else if has_passed(api, status.time("/startTime"), deadline) {
        let message = "Job was active longer than specified deadline";
        Some(("Failed", "DeadlineExceeded", message))
    } else {
        None
    };
    let wanted = if outcome.is_some() {
        status.set("/failed", non_zero(failed + active.len() as u64));
        0
    } else {
        job.count("/spec/parallelism")
            .min(remaining.max(active.len() as u64))
    };
    for pod in active.drain((wanted.min(active.len() as u64) as usize)..) {
        api.delete_pod(job, &pod);
        api.remove_finalizer(&pod.key, TRACKING);
    }
    let backoff = api
        .memory
        .job_backoffs
        .get(job.uid())
        .copied()
        .unwrap_or_default();
    let mut count = active.len() as u64;
    while count < wanted
        && api.has_passed(backoff, 0)
        && api.create_pod(job, tracked_pod(job)).is_ok()
    {
        count += 1;
    }
    status.set("/active", non_zero(count));
    if let Some((name, reason, message)) = outcome {
        let now = timestamp(api.now);
        let condition = json!({
            "type": name,
            "status": "True",
            "reason": reason,
            "message": message,
            "lastTransitionTime": now,
        });
        status.set("/conditions", [condition]);
        if name == "Complete" {
            status.set("/completionTime", now);
            api.record(&job.key, "Completed", "Job completed");
        } else {
            api.warn(&job.key, reason, message);
        }
    }
    api.set_status(&job.key, status);
}

/// Returns whether a number of seconds is given, and has passed since `start`.
fn has_passed(api: &mut Api<'_>, start: Millis, seconds: &Value) -> bool {
    seconds.as_u64().is_some_and(|it| api.has_passed(start, it))
}

fn tracked_pod(job: &Object) -> Value {
    let mut pod = job.template().clone();
    let finalizers = [pod.finalizers(), &[TRACKING.into()]].concat();
    pod.set(meta::FINALIZERS, finalizers);
    pod
}
