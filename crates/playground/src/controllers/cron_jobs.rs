//! The CronJob controller, which creates a Job at each time of a schedule.
//!
//! Source: Kubernetes v1.34 `pkg/controller/cronjob`.
//!
//! Not modeled: time zones other than UTC, and the events about missed times.

use super::api::Api;
use super::jobs::{self, COMPLETE, FAILED};
use crate::json::{JsonExt, non_empty};
use crate::objects::{ResourceExt, meta};
use crate::runtime::to_unix;
use crate::schedule::Schedule;
use crate::store::{Kind, Notice, Object};
use serde_json::{Value, json};
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

const SCHEDULED_AT: &str = "/metadata/annotations/batch.kubernetes.io~1cronjob-scheduled-timestamp";

// The fields of the status.
const ACTIVE: &str = "/active";
const LAST_SCHEDULED: &str = "/lastScheduleTime";
const LAST_SUCCESS: &str = "/lastSuccessfulTime";

pub(super) fn sync(api: &mut Api<'_>, cron_job: &Object) {
    let jobs = api.dependents(Kind::JOB, cron_job);
    let mut active = still_active(api, cron_job, &jobs);
    report_missing_jobs(api, cron_job, &jobs);

    let mut status = cron_job.status().clone();
    // Even a CronJob that has never run has a status, though an empty one.
    status.set_default("", json!({}));
    status.set(LAST_SUCCESS, last_success(cron_job, &jobs));
    trim_history(api, cron_job, jobs);

    if let Some(time) = due_time(api, cron_job)
        && make_room(api, cron_job, &mut active)
        && let Some(job) = create_job(api, cron_job, time)
    {
        active.push(job);
        status.set(LAST_SCHEDULED, timestamp(time));
    }

    status.set(ACTIVE, non_empty(active.iter().map(reference_to)));
    api.set_status(&cron_job.key, status);
}

/// Returns the manifest of a Job of a CronJob, without its owner.
pub(crate) fn job_of(cron_job: &Object) -> Value {
    let template = cron_job.at("/spec/jobTemplate");
    let mut job = json!({});
    for field in [meta::ANNOTATIONS, meta::LABELS, meta::SPEC] {
        job.set(field, template.at(field).clone());
    }
    job
}

/// Returns the Jobs in the status that still run. It reports those that have finished, and those
/// that run without being in the status.
fn still_active(api: &mut Api<'_>, cron_job: &Object, jobs: &[Object]) -> Vec<Object> {
    let listed = cron_job.status().items(ACTIVE);
    let mut active = Vec::new();
    for job in jobs {
        let name = &job.key.name;
        let is_listed = listed.iter().any(|reference| reference["uid"] == job.uid());
        match jobs::final_condition(job) {
            None if is_listed => active.push(job.clone()),
            None => {
                let message =
                    format!("Saw a job that the controller did not create or forgot: {name}");
                api.warn(&cron_job.key, "UnexpectedJob", message);
            }
            Some(condition) if is_listed => {
                let message = format!("Saw completed job: {name}, condition: {condition}");
                api.record(&cron_job.key, "SawCompletedJob", message);
            }
            Some(_) => {}
        }
    }
    active
}

/// Reports the Jobs in the status that are gone.
fn report_missing_jobs(api: &mut Api<'_>, cron_job: &Object, jobs: &[Object]) {
    for reference in cron_job.status().items(ACTIVE) {
        if jobs.iter().all(|job| reference["uid"] != job.uid()) {
            let message = format!("Active job went missing: {}", reference.text("/name"));
            api.record(&cron_job.key, "MissingJob", message);
        }
    }
}

/// Returns the timestamp of the latest success, whose Job may be gone.
fn last_success<'a>(cron_job: &'a Object, jobs: &'a [Object]) -> Option<&'a str> {
    jobs.iter()
        .map(|job| job.status().at(jobs::COMPLETION_TIME))
        .chain([cron_job.status().at(LAST_SUCCESS)])
        .filter_map(Value::as_str)
        .max()
}

/// Deletes the oldest finished Jobs, down to the limit for each outcome.
fn trim_history(api: &mut Api<'_>, cron_job: &Object, mut jobs: Vec<Object>) {
    jobs.sort_by_key(|job| job.status().time(jobs::START_TIME));
    for (condition, limit) in [
        (COMPLETE, "/spec/successfulJobsHistoryLimit"),
        (FAILED, "/spec/failedJobsHistoryLimit"),
    ] {
        let newest_first = jobs.iter().rev().filter(|job| job.is(condition));
        for job in newest_first.skip(cron_job.count(limit) as usize) {
            delete_job(api, cron_job, job);
        }
    }
}

/// Returns the last time of the schedule if it still needs a Job, and asks to run at the next.
fn due_time(api: &mut Api<'_>, cron_job: &Object) -> Option<Millis> {
    if cron_job.at("/spec/suspend") == true {
        return None;
    }
    let schedule = Schedule::parse(cron_job.text("/spec/schedule")).ok()?;
    if let Some(next) = schedule.next(api.now) {
        api.wake_for_cron_job(next);
    }

    let time = schedule.latest(api.now)?;
    let deadline = cron_job.at("/spec/startingDeadlineSeconds").as_u64();
    let is_due = time > cron_job.created_at()
        && time > cron_job.status().time(LAST_SCHEDULED)
        && deadline.is_none_or(|seconds| (api.now - time).0 / 1000 < seconds);
    is_due.then_some(time)
}

/// Applies the `concurrencyPolicy` to the active Jobs, and returns whether another may start.
fn make_room(api: &mut Api<'_>, cron_job: &Object, active: &mut Vec<Object>) -> bool {
    match cron_job.text("/spec/concurrencyPolicy") {
        "Forbid" if !active.is_empty() => {
            let message = "Not starting job because prior execution is running and concurrency \
                           policy is Forbid";
            let notice = Notice::normal("cronjob-controller", "JobAlreadyActive", message);
            api.record_once(&cron_job.key, notice);
            false
        }
        "Replace" => {
            for job in active.drain(..) {
                delete_job(api, cron_job, &job);
            }
            true
        }
        _ => true,
    }
}

/// Creates the Job for a time of the schedule, and reports either outcome.
fn create_job(api: &mut Api<'_>, cron_job: &Object, time: Millis) -> Option<Object> {
    let key = &cron_job.key;
    let unix_minutes = to_unix(time) / 60_000;
    let name = format!("{}-{unix_minutes}", key.name);
    let mut manifest = job_of(cron_job);
    manifest.set(SCHEDULED_AT, timestamp(time));

    match api.create_dependent(cron_job, Kind::JOB, &name, manifest) {
        Ok(job) => {
            api.record(key, "SuccessfulCreate", format!("Created job {name}"));
            Some(job)
        }
        Err(rejection) => {
            let message = format!("Error creating job: {rejection}");
            api.warn(key, "FailedCreate", message);
            None
        }
    }
}

fn delete_job(api: &mut Api<'_>, cron_job: &Object, job: &Object) {
    api.delete_dependent(cron_job, job, format_args!("Deleted job {}", job.key.name));
}

/// Returns the `ObjectReference` by which the status lists a Job.
fn reference_to(job: &Object) -> Value {
    json!({
        "apiVersion": job["apiVersion"],
        "kind": job["kind"],
        "name": &*job.key.name,
        "namespace": &*job.key.namespace,
        "uid": job.uid(),
    })
}
