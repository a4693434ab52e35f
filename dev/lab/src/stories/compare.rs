//! Compares a recording of a story (a scripted scenario) on a real control plane with the model.
//! The model replays the same actions at the recorded times with early, typical and late timing.
//!
//! A *fact* is the value of one field of one object, identified by a path such as
//! `pods.web-0.status`.

use super::observe;
use super::recording::{ABSENT, Recording, Trace, field};
use super::script::{Script, advance, wait_duration};
use anyhow::{Result, ensure};
use std::collections::BTreeSet;
use std::ops::Range;
use tsunagu_model::cluster::World;
use tsunagu_model::time::Millis;
use tsunagu_model::{Model, Timeline};

/// The time allowed for requests, watches and work queues, which are instantaneous in the model.
const TOLERANCE_MS: u64 = 3000;
/// The fields for which the time of each change is compared.
const TIMED_FIELDS: [&str; 5] = ["status", "phase", "unreachable", "attachments", "condition"];

/// The result of comparing a recording with the model.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// The number of outcomes and facts compared. After each wait, this covers every fact that is
    /// visible through the API server and on which all timings of the model agree.
    pub facts: usize,
    /// The facts that differ. A discrepancy that lasts for several steps is reported only once.
    pub discrepancies: Vec<Discrepancy>,
    /// The changes that occurred in both the model and the cluster, with their times.
    pub times: Vec<Timing>,
}

/// A difference between the cluster and the model.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Discrepancy {
    /// The 1-based step after which it was observed, or 0 for the story's `given` section.
    pub step: usize,
    /// The path in story syntax, such as `pods.web-0.status`, or `outcome`.
    pub path: String,
    /// The value in the model.
    pub model: String,
    /// The value observed in the cluster.
    pub cluster: String,
}

/// When a fact changed, in milliseconds since the preceding action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timing {
    /// The 1-based step in which it changed.
    pub step: usize,
    /// The path in story syntax.
    pub path: String,
    /// The new value.
    pub value: String,
    /// The earliest and the latest time in the model.
    pub model: [u64; 2],
    /// The time in the cluster.
    pub cluster: u64,
}

impl Timing {
    /// Returns whether the cluster's time is within the model's range, with a tolerance of three
    /// seconds.
    #[must_use]
    pub fn is_within_tolerance(&self) -> bool {
        let [earliest, latest] = self.model;
        (earliest.saturating_sub(TOLERANCE_MS)..=latest + TOLERANCE_MS).contains(&self.cluster)
    }

    /// Formats the model's range in whole seconds.
    #[must_use]
    pub fn format_model_time(&self) -> String {
        let [earliest, latest] = self.model.map(round_to_seconds);
        if earliest == latest {
            format!("{latest} s")
        } else {
            format!("{earliest}–{latest} s")
        }
    }

    /// Formats the cluster's time in whole seconds.
    #[must_use]
    pub fn format_cluster_time(&self) -> String {
        format!("{} s", round_to_seconds(self.cluster))
    }
}

fn round_to_seconds(millis: u64) -> u64 {
    (millis + 500) / 1000
}

impl Comparison {
    /// Returns the discrepancies in values, followed by those in timing.
    pub fn all_discrepancies(&self) -> impl Iterator<Item = Discrepancy> {
        let mistimed = self
            .times
            .iter()
            .filter(|timing| !timing.is_within_tolerance())
            .map(|timing| Discrepancy {
                step: timing.step,
                path: timing.path.clone(),
                model: format!("{} after {}", timing.value, timing.format_model_time()),
                cluster: format!("{} after {}", timing.value, timing.format_cluster_time()),
            });
        self.discrepancies.iter().cloned().chain(mistimed)
    }

    fn check_fact(&mut self, step: usize, path: &str, model: &str, cluster: &str) {
        self.facts += 1;
        let is_duplicate = |known: &Discrepancy| {
            known.path == path && known.model == model && known.cluster == cluster
        };
        if model != cluster && !self.discrepancies.iter().any(is_duplicate) {
            self.discrepancies.push(Discrepancy {
                step,
                path: path.into(),
                model: model.into(),
                cluster: cluster.into(),
            });
        }
    }
}

impl Script {
    /// Compares the current model with a recording.
    ///
    /// # Errors
    /// If the recording has a different number of steps than the story.
    pub fn compare(&self, recording: &Recording) -> Result<Comparison> {
        let steps = self.typical().past();
        let actual = &recording.facts;
        ensure!(
            steps.len() == recording.steps.len(),
            "{} has changed since it was recorded",
            self.file
        );
        let models: Vec<Trace> = self
            .timelines
            .iter()
            .map(|timeline| replay(timeline, recording))
            .collect();
        let typical = &models[0];
        let paths: BTreeSet<&String> = typical.0.keys().chain(actual.0.keys()).collect();

        let mut comparison = Comparison::default();
        // Each step is an action or a wait. An action's outcome is compared immediately, and the
        // facts are compared at the end of each wait. Times are in milliseconds.
        let mut last_action = 0;
        let mut wait_start = 0;
        let mut already_timed = BTreeSet::new();
        for (index, (step, &(end, ref outcome))) in steps.iter().zip(&recording.steps).enumerate() {
            let number = (index + 1).saturating_sub(self.given_steps);
            if wait_duration(&step.command).is_none() {
                if let Some(outcome) = outcome {
                    comparison.check_fact(number, "outcome", step.slug(), outcome);
                }
                last_action = end;
                wait_start = end;
                continue;
            }
            for &path in &paths {
                if !is_comparable(&models, actual, path, end) {
                    continue;
                }
                let (_, value) = typical.before(path, end);
                let (since, observed) = actual.before(path, end);
                // A real cluster cannot be expected to match the exact end of a very short wait.
                let is_short_wait = end.saturating_sub(wait_start) < TOLERANCE_MS;
                let is_tolerated = is_short_wait && had_value_near(actual, path, end, value);
                let cluster_value = if is_tolerated { value } else { observed };
                comparison.check_fact(number, path, value, cluster_value);

                // Consecutive waits observe the same change, which is recorded only once.
                if let Some(timing) = change_timing(&models, actual, path, number, last_action..end)
                    && already_timed.insert((path, since))
                {
                    comparison.times.push(timing);
                }
            }
            wait_start = end;
        }
        Ok(comparison)
    }
}

/// Returns whether `path` can be compared just before `instant`: all timings of the model agree on
/// its value, and it has been set on at least one side.
fn is_comparable(models: &[Trace], actual: &Trace, path: &str, instant: u64) -> bool {
    let sides = [&models[0], actual];
    let (_, value) = models[0].before(path, instant);
    let models_agree = models
        .iter()
        .all(|model| model.before(path, instant).1 == value);
    let ever_set = sides
        .iter()
        .any(|trace| trace.changes(path).any(|(time, _)| time < instant));
    // An object that is missing on one side is reported once, not once per field.
    let primary = primary_path(path);
    let exists_in_both = sides
        .iter()
        .all(|trace| trace.before(&primary, instant).1 != ABSENT);
    models_agree && ever_set && (exists_in_both || primary == path)
}

/// Returns when `path` changed, relative to the start of `period`. Returns `None` unless it is one
/// of the [`TIMED_FIELDS`], and both sides changed it to the same value during `period`.
fn change_timing(
    models: &[Trace],
    actual: &Trace,
    path: &str,
    step: usize,
    period: Range<u64>,
) -> Option<Timing> {
    if !TIMED_FIELDS.contains(&field(path)) {
        return None;
    }
    let (_, previous) = models[0].before(path, period.start);
    let (_, value) = models[0].before(path, period.end);
    let (since, observed) = actual.before(path, period.end);
    let is_initial_value = since == 0;
    // A new volume has no attachments; do not count that as a detach.
    let is_new_and_empty = previous == ABSENT && value == "[]";
    if value == previous || value != observed || is_initial_value || is_new_and_empty {
        return None;
    }

    let model_times = || models.iter().map(|model| model.before(path, period.end).0);
    let elapsed = |time: u64| time.checked_sub(period.start);
    Some(Timing {
        step,
        path: path.into(),
        value: value.into(),
        model: [
            elapsed(model_times().min()?)?,
            elapsed(model_times().max()?)?,
        ],
        cluster: elapsed(since)?,
    })
}

/// Returns the path of the field that is always present while the object exists.
fn primary_path(path: &str) -> String {
    let object = path.rsplit_once('.').map_or(path, |(object, _)| object);
    format!("{object}.{}", observe::fields(path).first().unwrap_or(&""))
}

/// Returns whether `path` had `value` within `TOLERANCE_MS` of `instant`.
fn had_value_near(actual: &Trace, path: &str, instant: u64, value: &str) -> bool {
    actual.before(path, instant.saturating_sub(TOLERANCE_MS)).1 == value
        || actual
            .changes(path)
            .any(|(time, observed)| observed == value && time.abs_diff(instant) <= TOLERANCE_MS)
}

/// Replays the story in the model at the recorded times. Actions take no time in a story, so
/// consecutive actions are all applied at the time when the last of them completed in the cluster.
fn replay(timeline: &Timeline<World>, recording: &Recording) -> Trace {
    let mut world = timeline.start().clone();
    let mut trace = Trace::default();
    let steps: Vec<_> = timeline
        .past()
        .iter()
        .zip(&recording.steps)
        .map(|(step, (end, _))| (&step.command, *end))
        .collect();
    let is_action = |command| wait_duration(command).is_none();
    for batch in steps.chunk_by(|first, next| is_action(first.0) && is_action(next.0)) {
        advance(&mut world, Millis(batch[batch.len() - 1].1), &mut trace);
        for &(command, _) in batch {
            if is_action(command) {
                // A story may expect a rejection, which leaves the model unchanged.
                let _ = world.apply(command);
            }
        }
    }
    trace
}
