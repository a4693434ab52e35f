//! Runs `tsunagu why` on a dump of the cluster, applies one of its fixes, and checks the result.

use super::cluster::QUIET_EXTENDED;
use super::fix::{self, Fix};
use super::state::{State, app, is_ready};
use super::trial::{DUMP, Outcome, Trial};
use super::{Finding, dump};
use crate::api::Kind;
use crate::cache::Object;
use anyhow::Result;
use serde::Deserialize;
use std::fs;

/// The share of test cases that apply a lower-ranked fix, if there is one.
const LOWER_RANKED_PERCENT: u32 = 30;
/// The number of times that a problem is diagnosed, if its fixes say to do that again.
const MAX_ROUNDS: usize = 3;

// The parts of `why --json` that are checked.
#[derive(Deserialize)]
struct WhyOutput {
    diagnoses: Vec<Diagnosis>,
}

#[derive(Deserialize)]
struct Diagnosis {
    object: String,
    #[serde(default)]
    summary: String,
    /// For example `healthy`, `self-resolving` or `needs-action`.
    resolution: String,
    cause: String,
    /// The catalog rule that the first fix comes from.
    rule: Option<String>,
    fixes: Vec<Fix>,
}

/// The workload that a fix has to recover. `pod` is set if the diagnosis is about one of its pods.
struct Target<'a> {
    app: &'a str,
    pod: Option<&'a Object>,
}

impl<'a> Target<'a> {
    /// Returns `None` if the diagnosed object is healthy, belongs to no known workload, or belongs
    /// to a workload whose pods are all available.
    fn from_diagnosis(diagnosis: &Diagnosis, state: &'a State) -> Option<Target<'a>> {
        let (kind, name) = diagnosis
            .object
            .split_once('/')
            .filter(|_| diagnosis.resolution != "healthy")?;
        let pod = state.get(Kind::Pod, name).filter(|_| kind == "pod");
        // The names of pods, ReplicaSets and PVCs all contain the name of their workload.
        let app = pod.map(app).or_else(|| {
            let apps = state.apps().into_iter();
            let apps = apps.filter(|app| format!("-{name}-").contains(&format!("-{app}-")));
            apps.max_by_key(|app| app.len())
        })?;
        (state.unavailable_count(app) > 0 && !pod.is_some_and(is_ready))
            .then_some(Target { app, pod })
    }

    /// Whether the target has recovered. Other replicas may remain stuck for unrelated reasons.
    fn has_recovered(&self, before: &State, after: &State) -> bool {
        let progressed = after.unavailable_count(self.app) < before.unavailable_count(self.app);
        match self.pod.and_then(|pod| after.get(Kind::Pod, pod.name())) {
            Some(pod) => {
                // A pod may stay Terminating while a replacement runs, except in a StatefulSet,
                // where the replacement needs the same name.
                is_ready(pod)
                    || (progressed && pod.is_terminating() && !pod.is_owned_by("StatefulSet"))
            }
            None => {
                // For a finished pod that was stuck Terminating, it is enough that it is gone.
                progressed
                    || self
                        .pod
                        .is_some_and(|pod| pod.is_terminating() && pod.is_finished())
            }
        }
    }
}

/// Checks the diagnosis of an unhealthy cluster. Returns `None`, without applying a fix, if the
/// cluster is no longer in the state `before`.
pub(super) fn check(trial: &mut Trial<'_>, before: &State) -> Result<Option<Outcome>> {
    let no_output = || Ok(Some(Outcome::new(Finding::NoOutput, "why".into())));
    let mut items = dump::read(&trial.cluster)?;
    let Some((_, mut output)) = trial.query::<WhyOutput>("why", DUMP, &items)? else {
        return no_output();
    };
    let is_conclusively_stuck = output
        .diagnoses
        .iter()
        .all(|diagnosis| diagnosis.resolution == "needs-action")
        && first_diagnosis(&output, before).is_some();
    // The fault was injected only seconds ago, so an inconclusive diagnosis may be correct. Query
    // again with the dump that the cluster would produce later.
    if !is_conclusively_stuck && !promises_recovery(&output, before) {
        trial.cluster.log("querying again with an aged dump");
        dump::simulate_aging(&mut items, before);
        let Some((_, later)) = trial.query("why", DUMP, &items)? else {
            return no_output();
        };
        output = later;
    }

    let actionable = first_diagnosis(&output, before)
        .filter(|(diagnosis, _)| diagnosis.resolution != "self-resolving")
        .filter(|(diagnosis, _)| !diagnosis.fixes.is_empty());
    if actionable.is_none() {
        // Having no fix to apply is correct if the cluster recovers without action, so give it time
        // to do so before reporting a finding.
        trial
            .cluster
            .wait(QUIET_EXTENDED, |state| !state.is_same_as(before))?;
    }
    if !trial.cluster.state().is_same_as(before) {
        return Ok(None);
    }
    match actionable {
        Some((diagnosis, target)) => check_diagnosis(trial, before, diagnosis, &target).map(Some),
        None if promises_recovery(&output, before) => {
            Ok(Some(Outcome::new(Finding::FalseRecovery, "why".into())))
        }
        None => Ok(Some(Outcome::new(Finding::NoFix, "why".into()))),
    }
}

/// Whether `why` reports an unhealthy cluster as healthy or as recovering without action.
fn promises_recovery(output: &WhyOutput, state: &State) -> bool {
    match first_diagnosis(output, state) {
        Some((diagnosis, _)) => diagnosis.resolution == "self-resolving",
        None => {
            !output.diagnoses.is_empty()
                && output
                    .diagnoses
                    .iter()
                    .all(|diagnosis| diagnosis.resolution == "healthy")
        }
    }
}

/// Returns the first diagnosis of a stuck object. PVCs are considered last.
fn first_diagnosis<'a>(
    output: &'a WhyOutput,
    state: &'a State,
) -> Option<(&'a Diagnosis, Target<'a>)> {
    let diagnoses = output
        .diagnoses
        .iter()
        .filter_map(|diagnosis| Some((diagnosis, Target::from_diagnosis(diagnosis, state)?)));
    diagnoses.min_by_key(|(diagnosis, _)| diagnosis.object.starts_with("pvc/"))
}

/// Returns the ranks of the fixes that the lab can perform.
fn executable_fixes(trial: &Trial<'_>, diagnosis: &Diagnosis) -> Vec<usize> {
    // All manual steps in the catalog's fix for an injected error serve to repair the driver.
    let is_repair = diagnosis.rule.is_some() && trial.cluster.has_driver_errors();
    let (data, fixes) = (trial.cluster.data(), diagnosis.fixes.iter().enumerate());
    let fixes = fixes.filter(|(rank, fix)| fix.is_executable() || (*rank == 0 && is_repair));
    Vec::from_iter(
        fixes
            .filter(|(_, fix)| fix.applies(&data))
            .map(|(rank, _)| rank),
    )
}

/// Runs `why` on the cluster as it is after a fix.
fn diagnose_again(trial: &mut Trial<'_>, file: &str) -> Result<(State, Vec<Diagnosis>)> {
    let state = trial.cluster.settle()?;
    let mut items = dump::read(&trial.cluster)?;
    dump::simulate_aging(&mut items, &state);
    let output = trial.query::<WhyOutput>("why", file, &items)?;
    Ok((state, output.map_or(Vec::new(), |(_, it)| it.diagnoses)))
}

/// Applies one of the fixes that the lab can perform, and evaluates the result. If the fix says to
/// diagnose again, the next first fix is applied too.
fn check_diagnosis(
    trial: &mut Trial<'_>,
    before: &State,
    diagnosis: &Diagnosis,
    target: &Target<'_>,
) -> Result<Outcome> {
    let ranks = executable_fixes(trial, diagnosis);
    let lower_ranked = (trial.random.choose(ranks.iter().skip(1)))
        .filter(|_| trial.random.percent(LOWER_RANKED_PERCENT));
    let query = format!("why {} [{}]", diagnosis.object, diagnosis.cause);
    let Some(&rank) = lower_ranked.or(ranks.first()) else {
        return Ok(Outcome::new(
            Finding::FirstFixManual,
            format!("{query}: {}", diagnosis.fixes[0].summary),
        ));
    };
    let query = (diagnosis.rule.iter()).fold(query, |query, rule| format!("{query} {rule}"));

    let (data, first) = (trial.cluster.data(), &diagnosis.fixes[rank]);
    let mut succeeded = fix::apply(trial, first, target.app)?;
    let (mut later, mut is_stopped) = (Vec::<Diagnosis>::new(), false);
    for round in 2..=MAX_ROUNDS {
        if !succeeded
            || !later
                .last()
                .map_or(first, |it| &it.fixes[0])
                .is_incomplete()
        {
            break;
        }
        let (state, diagnoses) = diagnose_again(trial, &format!("round-{round}.json"))?;
        let is_next = |it: &Diagnosis| {
            !it.fixes.is_empty()
                && Target::from_diagnosis(it, &state).is_some_and(|it| it.app == target.app)
        };
        let next = diagnoses.into_iter().find(is_next);
        let Some(next) = next.filter(|_| !target.has_recovered(before, &state)) else {
            break;
        };
        is_stopped = executable_fixes(trial, &next).first() != Some(&0);
        if is_stopped {
            break;
        }
        succeeded = fix::apply(trial, &next.fixes[0], target.app)?;
        later.push(next);
    }

    let fixes = Vec::from_iter(
        [first]
            .into_iter()
            .chain(later.iter().map(|it| &it.fixes[0])),
    );
    // A rule says in its own steps when to give up a volume.
    let must_ask = rank == 0 && diagnosis.rule.is_none();
    let compare = |after: &State, failure: Option<String>| {
        let finding = match (rank, &failure) {
            _ if is_stopped => Finding::FirstFixManual,
            (0, None) => Finding::FirstFixWorked,
            (0, Some(_)) => Finding::FirstFixFailed,
            (_, None) => Finding::OtherFixWorked,
            (_, Some(_)) => Finding::OtherFixFailed,
        };
        let result = failure.as_deref().unwrap_or("recovered");
        let detail = format!(
            "{query}: {result} after fix {}: {}",
            rank + 1,
            first.summary
        );
        Outcome::new(finding, detail)
            .with_losses(&after.deleted_since(before), |lost| {
                fixes.iter().flat_map(|it| &it.deletes).any(|it| it == lost)
            })
            .with_losses(&data.missed(before, after), |lost| {
                fixes.iter().any(|it| it.announces(lost, must_ask))
            })
    };
    let mut outcome = trial.evaluate(|after| {
        let failure = match succeeded {
            true => failure_reason(&fixes, target, before, after),
            false => Some("a command failed or hung".into()),
        };
        compare(after, failure)
    })?;
    if !outcome.needs_review()
        && let Some(failure) = leftover(trial, diagnosis)?
    {
        outcome = compare(&trial.cluster.state(), Some(failure));
    }
    if ranks[0] != 0 && !diagnosis.fixes[0].is_executable() {
        outcome.findings.push(Finding::FirstFixManual);
    }
    Ok(outcome)
}

/// Returns why the fixes count as failed, or `None` if they worked.
fn failure_reason(
    fixes: &[&Fix],
    target: &Target<'_>,
    before: &State,
    after: &State,
) -> Option<String> {
    if !target.has_recovered(before, after) {
        return Some("still stuck".into());
    }
    let harmed = before
        .apps()
        .into_iter()
        .find(|app| after.unavailable_count(app) > before.unavailable_count(app));
    harmed
        .filter(|_| !fixes.iter().any(|fix| fix.has_caution()))
        .map(|app| format!("{app} lost a pod without a warning"))
}

/// Returns what is left of a problem whose pod has recovered: a saved manifest, or its headline.
fn leftover(trial: &mut Trial<'_>, diagnosis: &Diagnosis) -> Result<Option<String>> {
    for entry in fs::read_dir(trial.directory)? {
        let path = entry?.path();
        if path.extension().is_some_and(|it| it == "yaml") {
            return Ok(Some(format!("{} was left behind", path.display())));
        }
    }
    let (_, diagnoses) = diagnose_again(trial, "fixed.json")?;
    let is_same = |it: &Diagnosis| it.summary == diagnosis.summary && it.resolution != "healthy";
    Ok((diagnoses.iter().any(is_same)).then(|| "the same headline came back".into()))
}
