//! Runs `tsunagu why` on a dump of the cluster, applies one of its fixes, and checks the result.

use super::cluster::QUIET_EXTENDED;
use super::state::{State, app, is_ready};
use super::trial::{DUMP, Outcome, Trial};
use super::{Finding, dump};
use crate::Power;
use crate::api::Kind;
use crate::cache::Object;
use anyhow::Result;
use serde::Deserialize;
use serde::de::IgnoredAny;

/// The share of test cases that apply a lower-ranked fix, if there is one.
const LOWER_RANKED_PERCENT: u32 = 30;

// The parts of `why --json` that are checked.
#[derive(Deserialize)]
struct WhyOutput {
    diagnoses: Vec<Diagnosis>,
}

#[derive(Deserialize)]
struct Diagnosis {
    object: String,
    /// For example `healthy`, `self-resolving` or `needs-action`.
    resolution: String,
    cause: String,
    /// The catalog rule that the first fix comes from.
    rule: Option<String>,
    fixes: Vec<Fix>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Fix {
    summary: String,
    steps: Vec<Step>,
    deletes: Vec<String>,
    strands: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Step {
    summary: Option<String>,
    risks: Vec<IgnoredAny>,
    command: Option<String>,
    manual: Option<ManualStep>,
}

#[derive(Clone, Copy, Deserialize, PartialEq)]
#[serde(rename_all = "kebab-case")]
enum ManualStep {
    Review,
    LookUp,
    TryRestart,
    PowerOff,
    StartNode,
    RepairDriver,
    AddNode,
    RaiseQuota,
    CreateClaim,
    DiagnoseAgain,
    ScaleBack,
    #[serde(other)]
    Other,
}

impl Fix {
    fn has(&self, manual: ManualStep) -> bool {
        self.steps.iter().any(|step| step.manual == Some(manual))
    }

    /// Whether the fix says that it may not be enough.
    fn is_incomplete(&self) -> bool {
        self.has(ManualStep::DiagnoseAgain) && !self.has(ManualStep::Other)
    }

    /// Whether the lab can perform every step.
    fn is_executable(&self) -> bool {
        !self.has(ManualStep::Other) && !self.has(ManualStep::DiagnoseAgain)
    }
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
            state
                .apps()
                .into_iter()
                .find(|app| name.split('-').any(|part| part == *app))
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
    let query = format!("why {DUMP}");
    let mut items = dump::read(&trial.cluster)?;
    let Some((_, mut output)) = trial.query::<WhyOutput>(&query, &items)? else {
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
        let Some((_, later)) = trial.query(&query, &items)? else {
            return no_output();
        };
        output = later;
    }

    let actionable = first_diagnosis(&output, before)
        .filter(|(diagnosis, _)| diagnosis.resolution != "self-resolving")
        .filter(|(diagnosis, _)| {
            diagnosis
                .fixes
                .first()
                .is_some_and(|fix| !fix.is_incomplete())
        });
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

/// Applies one of the fixes that the lab can perform, and evaluates the result.
fn check_diagnosis(
    trial: &mut Trial<'_>,
    before: &State,
    diagnosis: &Diagnosis,
    target: &Target<'_>,
) -> Result<Outcome> {
    let has_failing_driver = trial.cluster.has_driver_errors();
    // All manual steps in the catalog's fix for an injected error serve to repair the driver.
    let is_repair = |fix: &Fix| {
        let is_first = std::ptr::eq(fix, &diagnosis.fixes[0]);
        is_first && diagnosis.rule.is_some() && has_failing_driver
    };
    let is_executable = |fix: &Fix| fix.is_executable() || is_repair(fix);
    let executable = || {
        diagnosis
            .fixes
            .iter()
            .enumerate()
            .filter(|(_, fix)| is_executable(fix))
    };
    let lower_ranked = trial
        .random
        .choose(executable().skip(1))
        .filter(|_| trial.random.percent(LOWER_RANKED_PERCENT));
    let query = format!("why {} [{}]", diagnosis.object, diagnosis.cause);
    let Some((rank, fix)) = lower_ranked.or(executable().next()) else {
        return Ok(Outcome::new(
            Finding::FirstFixManual,
            format!("{query}: {}", diagnosis.fixes[0].summary),
        ));
    };

    let query = diagnosis
        .rule
        .iter()
        .fold(query, |query, rule| format!("{query} {rule}"));
    let succeeded = apply(trial, fix, target)?;
    let mut outcome = trial.evaluate(|after| {
        let failure = if succeeded {
            failure_reason(fix, target, before, after)
        } else {
            Some("a command failed or hung".into())
        };
        let finding = match (rank, &failure) {
            (0, None) => Finding::FirstFixWorked,
            (0, Some(_)) => Finding::FirstFixFailed,
            (_, None) => Finding::OtherFixWorked,
            (_, Some(_)) => Finding::OtherFixFailed,
        };
        let result = failure.as_deref().unwrap_or("recovered");
        let deleted = after.deleted_since(before);
        let mut replaced = after.replaced_since(before);
        replaced.retain(|volume| !deleted.contains(volume));
        Outcome::new(
            finding,
            format!("{query}: {result} after fix {}: {}", rank + 1, fix.summary),
        )
        .with_losses(&deleted, &fix.deletes)
        .with_losses(&replaced, &[&fix.deletes[..], &fix.strands].concat())
    })?;
    if !is_executable(&diagnosis.fixes[0]) {
        outcome.findings.push(Finding::FirstFixManual);
    }
    Ok(outcome)
}

/// Returns why the fix counts as failed, or `None` if it worked.
fn failure_reason(fix: &Fix, target: &Target<'_>, before: &State, after: &State) -> Option<String> {
    if !target.has_recovered(before, after) {
        return Some("still stuck".into());
    }
    let harmed = before
        .apps()
        .into_iter()
        .find(|app| after.unavailable_count(app) > before.unavailable_count(app));
    harmed
        .filter(|_| fix.steps.iter().all(|step| step.risks.is_empty()))
        .map(|app| format!("{app} lost a pod without a warning"))
}

/// Performs the steps of a fix in order, and returns whether all succeeded. If the fix offers to
/// restart a node instead of fencing it, either is chosen at random.
fn apply(trial: &mut Trial<'_>, fix: &Fix, target: &Target<'_>) -> Result<bool> {
    let mut steps = fix.steps.iter();
    while let Some(step) = steps.next() {
        let instruction = step.summary.as_ref().unwrap_or(&fix.summary);
        let mut command = step.command.clone();
        match step.manual {
            Some(ManualStep::TryRestart) if trial.random.percent(50) => {
                start_nodes(trial, instruction)?;
                steps.nth(1);
            }
            Some(ManualStep::StartNode) => start_nodes(trial, instruction)?,
            Some(ManualStep::RaiseQuota) => trial.cluster.delete_quotas()?,
            Some(ManualStep::RepairDriver | ManualStep::Other) => {
                trial.cluster.clear_driver_errors()?;
                command = command.filter(|command| changes_cluster(command));
            }
            Some(ManualStep::CreateClaim) => trial.cluster.recreate_claims()?,
            Some(ManualStep::AddNode) => trial.cluster.add_spare_nodes(target.app)?,
            Some(ManualStep::LookUp) => {
                let next = steps.next().and_then(|step| step.command.as_ref());
                command = command.zip(next).map(|(look_up, next)| {
                    let value = format!("\"$({look_up})\"");
                    next.replace("REVISION", &value).replace("PV_NAME", &value)
                });
            }
            // A dry run is expected to report that the original still exists.
            Some(ManualStep::Review) => {
                let filter = " 2>&1 | grep -E 'AlreadyExists|exceeded quota|dry run'";
                command = command.map(|review| match review.contains("--dry-run=server") {
                    true => review + filter,
                    false => review,
                });
            }
            // The workload would take the volume back from the pod that was stuck.
            Some(ManualStep::ScaleBack) => command = None,
            _ => {}
        }
        if let Some(command) = command
            && !trial
                .cluster
                .run_shell(&command, trial.directory, QUIET_EXTENDED)?
        {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Whether a command of the catalog changes the cluster, and has no placeholder left. The others
/// need logs, a node or a vendor's tools, which the lab does not have.
fn changes_cluster(command: &str) -> bool {
    let verbs = [
        "delete", "patch", "scale", "rollout", "drain", "taint", "cordon", "uncordon",
    ];
    let is_placeholder = |word: &str| {
        word.len() > 3 && !word.contains(|c: char| !c.is_ascii_uppercase() && c != '_')
    };
    verbs
        .iter()
        .any(|verb| command.starts_with(&format!("kubectl {verb} ")))
        && !command.split([' ', '/', '=']).any(is_placeholder)
}

/// Powers on the stopped nodes that an instruction names.
fn start_nodes(trial: &mut Trial<'_>, instruction: &str) -> Result<()> {
    for node in trial.cluster.stopped_nodes.clone() {
        if instruction.contains(&node) {
            trial.cluster.set_power(&node, Power::On)?;
        }
    }
    Ok(())
}
