//! Compares a recording with the model, which replays the same actions at the recorded times with
//! early, typical and late timing.

use super::observe;
use super::recording::{ABSENT, Recording, Trace, field};
use super::script::{Script, advance, passes};
use anyhow::{Result, ensure};
use serde::Serialize;
use std::collections::BTreeSet;
use tsunagu_model::cluster::World;
use tsunagu_model::time::Millis;
use tsunagu_model::{Model, Timeline};

/// The time allowed for requests, watches and work queues, which are instantaneous in the model.
const SLACK: u64 = 3000;
/// The fields for which the time of each change is compared.
const TIMED: [&str; 5] = ["status", "phase", "unreachable", "attachments", "condition"];

/// The result of comparing a recording with the model.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Comparison {
    /// The number of outcomes and facts compared. After each wait, this covers every fact that is
    /// visible through the API server and on which all timings of the model agree.
    pub facts: usize,
    /// The facts that differ. A discrepancy that lasts for several steps is reported at the first.
    pub departures: Vec<Departure>,
    /// The changes that occurred in both the model and the cluster, with their times.
    pub times: Vec<Timed>,
}

/// A difference between the cluster and the model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Departure {
    /// The 1-based step after which it was observed; 0 is `given`.
    pub step: usize,
    /// The path in story syntax, such as `pods.web-0.status`, or `outcome`.
    pub path: String,
    /// The value in the model.
    pub model: String,
    /// The value observed in the cluster.
    pub cluster: String,
}

/// When a fact changed, in milliseconds since the preceding action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Timed {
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

impl Timed {
    /// Returns whether the cluster's time is within the model's range, with a tolerance of three
    /// seconds.
    #[must_use]
    pub fn holds(&self) -> bool {
        (self.model[0].saturating_sub(SLACK)..=self.model[1] + SLACK).contains(&self.cluster)
    }

    /// Formats the model's range and the cluster's time in whole seconds.
    #[must_use]
    pub fn told(&self) -> [String; 2] {
        let [from, to, seen] = [self.model[0], self.model[1], self.cluster].map(|time| (time + 500) / 1000);
        [if from == to { format!("{to} s") } else { format!("{from}–{to} s") }, format!("{seen} s")]
    }
}

impl Comparison {
    /// Returns the discrepancies in values, followed by those in timing.
    pub fn all_departures(&self) -> impl Iterator<Item = Departure> {
        let untimely = self.times.iter().filter(|timed| !timed.holds()).map(|timed| {
            let [model, cluster] = timed.told().map(|time| format!("{} after {time}", timed.value));
            Departure { step: timed.step, path: timed.path.clone(), model, cluster }
        });
        self.departures.iter().cloned().chain(untimely)
    }

    fn fact(&mut self, step: usize, path: &str, model: &str, cluster: &str) {
        self.facts += 1;
        let told = |one: &Departure| one.path == path && one.model == model && one.cluster == cluster;
        if model != cluster && !self.departures.iter().any(told) {
            self.departures.push(Departure {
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
        let (steps, real) = (self.timelines[0].past(), &recording.facts);
        ensure!(steps.len() == recording.steps.len(), "{} has changed since it was recorded", self.file);
        let models: Vec<Trace> = self.timelines.iter().map(|timeline| replay(timeline, recording)).collect();
        let paths: BTreeSet<&String> = models[0].0.keys().chain(real.0.keys()).collect();
        let mut comparison = Comparison::default();
        // The time of the last action, the start of the current wait, and the changes that are
        // already timed.
        let (mut moved, mut began, mut timed) = (0, 0, BTreeSet::new());
        for (at, (step, &(end, ref outcome))) in steps.iter().zip(&recording.steps).enumerate() {
            let number = (at + 1).saturating_sub(self.given);
            if passes(&step.command).is_none() {
                outcome.iter().for_each(|outcome| comparison.fact(number, "outcome", step.slug(), outcome));
                (moved, began) = (end, end);
                continue;
            }
            for &path in &paths {
                let (value, (since, seen)) = (models[0].before(path, end).1, real.before(path, end));
                let agreed = models.iter().all(|model| model.before(path, end).1 == value);
                // If an object is missing on one side, report only that and not each of its fields.
                let main = main_path(path);
                let there = [&models[0], real].iter().all(|trace| trace.before(&main, end).1 != ABSENT);
                let ever = [&models[0], real].iter().any(|trace| trace.changes(path).any(|(at, _)| at < end));
                if !agreed || !ever || !there && main != *path {
                    continue;
                }
                let near = end.saturating_sub(began) < SLACK && near(real, path, end, value);
                comparison.fact(number, path, value, if near { value } else { seen });

                let times = || models.iter().map(|model| model.before(path, end).0);
                let model = [times().min(), times().max()].map(Option::unwrap_or_default);
                let came =
                    seen == value && since.min(model[0]) >= moved && models[0].before(path, moved).1 != value;
                // A new volume has no attachments; do not count that as a detach.
                let empty = value == "[]" && models[0].before(path, moved).1 == ABSENT;
                if came && !empty && TIMED.contains(&field(path)) && since > 0 && timed.insert((path, since))
                {
                    let (model, cluster) = (model.map(|time| time - moved), since - moved);
                    comparison.times.push(Timed {
                        step: number,
                        path: path.clone(),
                        value: value.into(),
                        model,
                        cluster,
                    });
                }
            }
            began = end;
        }
        Ok(comparison)
    }
}

/// Returns the path of the field that is always present while the object exists.
fn main_path(path: &str) -> String {
    let thing = path.rsplit_once('.').map_or(path, |(thing, _)| thing);
    format!("{thing}.{}", observe::fields(path).first().unwrap_or(&""))
}

/// Returns whether `path` had `value` close to `instant`. A real cluster cannot match a wait as
/// short as 100 ms.
fn near(real: &Trace, path: &str, moment: u64, value: &str) -> bool {
    real.before(path, moment.saturating_sub(SLACK)).1 == value
        || real.changes(path).any(|(at, seen)| seen == value && at.abs_diff(moment) <= SLACK)
}

/// Replays the story in the model at the recorded times. As in the story, consecutive actions
/// happen at one instant: when the last of them completed.
fn replay(timeline: &Timeline<World>, recording: &Recording) -> Trace {
    let (mut world, mut trace) = (timeline.start().clone(), Trace::default());
    let steps: Vec<_> =
        timeline.past().iter().zip(&recording.steps).map(|(step, (end, _))| (&step.command, *end)).collect();
    for together in steps.chunk_by(|one, next| passes(one.0).or(passes(next.0)).is_none()) {
        advance(&mut world, Millis(together[together.len() - 1].1), &mut trace);
        for (command, _) in together.iter().filter(|(command, _)| passes(command).is_none()) {
            let _ = world.apply(command);
        }
    }
    trace
}
