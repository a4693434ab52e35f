//! A recording against the model, which makes the same moves at the recorded moments, at all paces.

use super::observe;
use super::recording::{ABSENT, Recording, Trace, field};
use super::script::{Script, advance, passes};
use anyhow::{Result, ensure};
use serde::Serialize;
use std::collections::BTreeSet;
use tsunagu_model::cluster::World;
use tsunagu_model::time::Millis;
use tsunagu_model::{Model, Timeline};

/// Requests, watches and queues take no time in the model. So many milliseconds are allowed for them.
const SLACK: u64 = 3000;
/// The fields whose changes are timed.
const TIMED: [&str; 5] = ["status", "phase", "unreachable", "attachments", "condition"];

/// What came of holding the model against a recording.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Comparison {
    /// How many outcomes and facts were compared: after each wait, all that an API server shows and
    /// on which the model's paces agree.
    pub facts: usize,
    /// Those that differ. One that stays so over several steps is told at the first.
    pub departures: Vec<Departure>,
    /// What came about in both, and when.
    pub times: Vec<Timed>,
}

/// Where the cluster was not as the model says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Departure {
    /// After which step, from 1; 0 is `given`.
    pub step: usize,
    /// As in stories: `pods.web-0.status`, or `outcome`.
    pub path: String,
    /// What the model says.
    pub model: String,
    /// What the cluster showed.
    pub cluster: String,
}

/// When a fact came about, in milliseconds since the move before it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Timed {
    /// In which step, from 1.
    pub step: usize,
    /// As in stories.
    pub path: String,
    /// What it became.
    pub value: String,
    /// In the model, at the earliest and at the latest.
    pub model: [u64; 2],
    /// In the cluster.
    pub cluster: u64,
}

impl Timed {
    /// Whether the cluster was within the model's range, give or take three seconds.
    #[must_use]
    pub fn holds(&self) -> bool {
        (self.model[0].saturating_sub(SLACK)..=self.model[1] + SLACK).contains(&self.cluster)
    }

    /// The model's range and the cluster's time, in whole seconds.
    #[must_use]
    pub fn told(&self) -> [String; 2] {
        let [from, to, seen] = [self.model[0], self.model[1], self.cluster].map(|time| (time + 500) / 1000);
        [if from == to { format!("{to} s") } else { format!("{from}–{to} s") }, format!("{seen} s")]
    }
}

impl Comparison {
    /// The departures in what happened, and then those in when.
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
    /// Holds the present model against what a cluster did.
    ///
    /// # Errors
    /// When the recording is of a story with another number of steps.
    pub fn compare(&self, recording: &Recording) -> Result<Comparison> {
        let (steps, real) = (self.timelines[0].past(), &recording.facts);
        ensure!(steps.len() == recording.steps.len(), "{} has changed since it was recorded", self.file);
        let models: Vec<Trace> = self.timelines.iter().map(|timeline| replay(timeline, recording)).collect();
        let paths: BTreeSet<&String> = models[0].0.keys().chain(real.0.keys()).collect();
        let mut comparison = Comparison::default();
        // When the last move was made, when the present wait began, and what has been timed.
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
                // Of a thing that one side has not, that alone is told.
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
                // A new volume has no attachments: that is no detach.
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

/// The path that a thing has as long as it is there.
fn main_path(path: &str) -> String {
    let thing = path.rsplit_once('.').map_or(path, |(thing, _)| thing);
    format!("{thing}.{}", observe::fields(path).first().unwrap_or(&""))
}

/// Whether a value was there about a moment: no cluster keeps to a wait of 100 ms.
fn near(real: &Trace, path: &str, moment: u64, value: &str) -> bool {
    real.before(path, moment.saturating_sub(SLACK)).1 == value
        || real.changes(path).any(|(at, seen)| seen == value && at.abs_diff(moment) <= SLACK)
}

/// Moves that follow each other are made at one moment, as in the story: when the last was answered.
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
