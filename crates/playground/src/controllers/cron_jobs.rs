//! The CronJob controller.
//!
//! Source: Kubernetes v1.34 `pkg/controller/cronjob`.

use super::api::Api;
use crate::json::{JsonExt, non_empty};
use crate::objects::{ResourceExt, meta};
use crate::runtime::to_unix;
use crate::schedule::Schedule;
use crate::store::{Kind, Notice, Object};
use serde_json::{Value, json};
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

const SCHEDULED_AT: &str = "/metadata/annotations/batch.kubernetes.io~1cronjob-scheduled-timestamp";

/// Returns the manifest of a Job of a CronJob, without its owner.
pub(crate) fn job_of(cron_job: &Object) -> Value {
    let mut job = json!({});
    for field in [meta::ANNOTATIONS, meta::LABELS, meta::SPEC] {
        job.set(field, cron_job.at("/spec/jobTemplate").at(field).clone());
    }
    job
}

pub(super) fn sync(api: &mut Api<'_>, cron_job: &Object) {
    let jobs = api.dependents(Kind::JOB, cron_job);
    let mut active = still_active(api, cron_job, &jobs);
    let mut status = cron_job["status"].clone();
    let successes = jobs.iter().map(|it| it.at("/status/completionTime"));
    let successes = successes.chain([cron_job.at("/status/lastSuccessfulTime")]);
    status["lastSuccessfulTime"] = successes.filter_map(Value::as_str).max().into();
    trim_history(api, cron_job, jobs);
    if let Some(time) = due_time(api, cron_job)
        && let Some(job) = start(api, cron_job, time, &mut active)
    {
        active.push(job);
        status["lastScheduleTime"] = timestamp(time).into();
    }
    status["active"] = non_empty(active.iter().map(|job| {
        json!({
            "apiVersion": job["apiVersion"],
            "kind": job["kind"],
            "name": &*job.key.name,
            "namespace": &*job.key.namespace,
            "uid": job.uid(),
        })
    }));
    api.set_status(&cron_job.key, status);
}

fn outcome(job: &Object) -> Option<&'static str> {
    ["Complete", "Failed"].into_iter().find(|it| job.is(it))
}

/// Returns the Jobs in the status that still run, and reports what became of the others.
fn still_active(api: &mut Api<'_>, cron_job: &Object, jobs: &[Object]) -> Vec<Object> {
    let (key, listed) = (&cron_job.key, cron_job.items("/status/active"));
    let mut active = Vec::new();
    for job in jobs {
        let name = &job.key.name;
        match (listed.iter().any(|it| it["uid"] == job.uid()), outcome(job)) {
            (true, None) => active.push(job.clone()),
            (true, Some(condition)) => {
                let message = format!("Saw completed job: {name}, condition: {condition}");
                api.record(key, "SawCompletedJob", message);
            }
            (false, None) => {
                let message =
                    format!("Saw a job that the controller did not create or forgot: {name}");
                api.warn(key, "UnexpectedJob", message);
            }
            (false, Some(_)) => {}
        }
    }
    for gone in listed
        .iter()
        .filter(|it| jobs.iter().all(|job| it["uid"] != job.uid()))
    {
        let message = format!("Active job went missing: {}", gone.text("/name"));
        api.record(key, "MissingJob", message);
    }
    active
}

fn trim_history(api: &mut Api<'_>, cron_job: &Object, mut jobs: Vec<Object>) {
    jobs.sort_by_key(|it| it.time("/status/startTime"));
    for (condition, limit) in [
        ("Complete", "/spec/successfulJobsHistoryLimit"),
        ("Failed", "/spec/failedJobsHistoryLimit"),
    ] {
        let newest_first = jobs.iter().rev().filter(|it| it.is(condition));
        for job in newest_first.skip(cron_job.count(limit) as usize) {
            delete(api, cron_job, job);
        }
    }
}

fn delete(api: &mut Api<'_>, cron_job: &Object, job: &Object) {
    if !job.is_terminating() {
        api.delete(&job.key);
        let message = format!("Deleted job {}", job.key.name);
        api.record(&cron_job.key, "SuccessfulDelete", message);
    }
}

/// Returns the last time of the schedule if it still needs a Job, and asks to run at the next.
fn due_time(api: &mut Api<'_>, cron_job: &Object) -> Option<Millis> {
    if cron_job.at("/spec/suspend") == true {
        return None;
    }
    let schedule = Schedule::parse(cron_job.text("/spec/schedule")).ok()??;
    let next = schedule.next(api.now);
    api.memory.next_cron_job = next.into_iter().chain(api.memory.next_cron_job).min();
    let time = schedule.latest(api.now)?;
    let deadline = cron_job.at("/spec/startingDeadlineSeconds").as_u64();
    let is_due = time > cron_job.created_at()
        && time > cron_job.time("/status/lastScheduleTime")
        && deadline.is_none_or(|seconds| (api.now - time).0 / 1000 < seconds);
    is_due.then_some(time)
}

/// Creates the Job for a time, if the `concurrencyPolicy` allows it.
fn start(
    api: &mut Api<'_>,
    cron_job: &Object,
    time: Millis,
    active: &mut Vec<Object>,
) -> Option<Object> {
    let key = &cron_job.key;
    match cron_job.text("/spec/concurrencyPolicy") {
        "Forbid" if !active.is_empty() => {
            let message = "Not starting job because prior execution is running and concurrency \
                           policy is Forbid";
            api.record_once(
                key,
                Notice::normal("cronjob-controller", "JobAlreadyActive", message),
            );
            return None;
        }
        "Replace" => active.drain(..).for_each(|it| delete(api, cron_job, &it)),
        _ => {}
    }
    let name = format!("{}-{}", key.name, to_unix(time) / 60_000);
    let mut manifest = job_of(cron_job);
    manifest.set(SCHEDULED_AT, timestamp(time));
    let job = api.create_dependent(cron_job, Kind::JOB, &name, manifest);
    match &job {
        Ok(_) => api.record(key, "SuccessfulCreate", format!("Created job {name}")),
        Err(error) => api.warn(key, "FailedCreate", format!("Error creating job: {error}")),
    }
    job.ok()
}
