//! Runs `what-if`, performs the action, and compares the prediction with the result.

use super::cluster::{QUIET_COMMAND, QUIET_EXTENDED};
use super::generate::Random;
use super::state::{State, app};
use super::trial::{DUMP, Outcome, Trial};
use super::{Finding, dump};
use crate::Power;
use crate::api::{JsonExt, Kind};
use anyhow::{Context, Result};
use serde_json::Value;
use tsunagu_model::cluster::ZONE;

// Exit codes of `what-if`.
const NO_PROBLEM: i32 = 0;
const PROBLEM: i32 = 1;
const INCONCLUSIVE: i32 = 3;

struct Action {
    /// The arguments of `what-if`.
    arguments: String,
    effect: Effect,
}

/// How the action is performed on the real cluster.
enum Effect {
    /// Runs this shell command.
    Command(String),
    /// Powers off these nodes.
    PowerOff(Vec<String>),
}

/// Picks a random action. Returns `None` if the cluster has no object to apply it to.
fn choose_action(random: &mut Random, state: &State, namespace: &str) -> Option<Action> {
    let pod = random.choose(state.all(Kind::Pod).filter(|pod| !pod.is_terminating()));
    let any_node = random.choose(state.all(Kind::Node))?;
    let node = pod.and_then(|pod| state.node_of(pod)).unwrap_or(any_node);
    let kubectl = |arguments: String, flags: &str| Action {
        effect: Effect::Command(format!("kubectl {arguments}{flags}")),
        arguments,
    };
    let mut sets = state.all(Kind::StatefulSet);
    if let Some(set) = sets
        .find(|it| it.spec["replicas"] == 0)
        .filter(|_| random.percent(70))
    {
        let (name, replicas) = (set.name(), random.pick([1, 2]));
        let arguments = format!("scale statefulset/{name} --replicas {replicas} -n {namespace}");
        return Some(kubectl(arguments, ""));
    }
    // The width of each range is the weight of the action. If the guard of an
    // action does not hold, the node is drained instead.
    Some(match (random.0.u32(..150), pod) {
        (0..4, _) => kubectl(format!("cordon {}", node.name()), ""),
        (4..22, Some(pod)) => kubectl(format!("delete pod/{} -n {namespace}", pod.name()), ""),
        (22..42, _) => {
            let workloads = state
                .all(Kind::Deployment)
                .chain(state.all(Kind::StatefulSet));
            let workload = random.choose(workloads)?;
            let kind = workload.key.kind.resource().kind.to_lowercase();
            let name = workload.name();
            let replicas = state
                .desired_replicas(name)
                .saturating_add_signed(random.pick([-2, -1, 1, 1, 2]));
            let arguments = format!("scale {kind}/{name} --replicas {replicas} -n {namespace}");
            kubectl(arguments, "")
        }
        (42..54, _) => Action {
            arguments: format!("lose {}", any_node.name()),
            effect: Effect::PowerOff(vec![any_node.name().into()]),
        },
        (54..60, _) => {
            let zone = any_node.label(ZONE)?;
            let nodes = state
                .all(Kind::Node)
                .filter(|node| node.label(ZONE) == Some(zone));
            Action {
                arguments: format!("lose zone {zone}"),
                effect: Effect::PowerOff(nodes.map(|node| node.name().into()).collect()),
            }
        }
        (60..68, Some(pod)) if pod.is_owned_by("StatefulSet") => {
            let name = app(pod);
            let replicas = state.desired_replicas(name).saturating_sub(1);
            let arguments =
                format!("scale statefulset/{name} --replicas {replicas} -n {namespace}");
            kubectl(arguments, "")
        }
        (100..130, _) => {
            let kinds = [
                Kind::Claim,
                Kind::Volume,
                Kind::Deployment,
                Kind::StatefulSet,
            ];
            let object = random.choose(kinds.into_iter().flat_map(|kind| state.all(kind)))?;
            let kind = object.key.kind.resource().kind.to_lowercase();
            kubectl(
                format!("delete {kind}/{} -n {namespace}", object.name()),
                "",
            )
        }
        (130..138, _) => kubectl(format!("delete namespace {namespace}"), ""),
        (138..150, _) => {
            let effect = random.pick(["NoSchedule", "NoExecute", "NoExecute"]);
            kubectl(
                format!(
                    "taint node {} example.com/maintenance:{effect}",
                    node.name()
                ),
                "",
            )
        }
        _ => kubectl(format!("drain {}", node.name()), " --ignore-daemonsets"),
    })
}

/// Checks the prediction for a random action. Returns `None`, without performing the action, if the
/// cluster is no longer in the state `before`.
pub(super) fn check(trial: &mut Trial<'_>, before: &State) -> Result<Option<Outcome>> {
    let action = choose_action(&mut trial.random, before, &trial.cluster.namespace);
    let Action { arguments, effect } = action.context("the cluster is empty")?;
    let query = format!("what-if {arguments}");
    let (data, items) = (trial.cluster.data(), dump::read(&trial.cluster)?);
    let prediction = trial.query::<Value>(&format!("{query} --from"), DUMP, &items)?;
    let Some((verdict @ (NO_PROBLEM | PROBLEM | INCONCLUSIVE), prediction)) = prediction else {
        return Ok(Some(Outcome::new(Finding::NoOutput, query)));
    };
    if !trial.cluster.state().is_same_as(before) {
        return Ok(None);
    }

    // If no problem was predicted, a command that hangs is a mismatch, so wait longer
    // before giving up on it.
    let idle_timeout = if verdict == NO_PROBLEM {
        QUIET_EXTENDED
    } else {
        QUIET_COMMAND
    };
    let succeeded = match effect {
        Effect::Command(command) => {
            trial
                .cluster
                .run_shell(&command, trial.directory, idle_timeout)?
        }
        Effect::PowerOff(nodes) => {
            for node in &nodes {
                trial.cluster.set_power(node, Power::Off)?;
            }
            true
        }
    };

    let lists = |key: &str, volume: &str| prediction[key].items().any(|it| it == volume);
    let compare = |after: &State| {
        let harm = if succeeded {
            find_harm(before, after, arguments.starts_with("delete namespace"))
                .or_else(|| find_reversal(&arguments, after))
        } else {
            Some("the command failed or hung".into())
        };
        let detail = format!("{query}: {}", harm.as_deref().unwrap_or("no harm"));
        let missed = data.missed(before, after);
        let finding = match (verdict, missed.is_empty()) {
            // That is the verdict for a pod which starts without its data.
            (INCONCLUSIVE, false) => Finding::AnnouncedLoss,
            (_, keeps_data) => classify(verdict, &prediction, harm.is_some() || !keeps_data),
        };
        Outcome::new(finding, detail)
            .with_losses(&lost_volumes(before, after), |it| lists("deletes", it))
            .with_losses(&missed, |it| match it.starts_with("pv/") {
                true => lists("deletes", it) || lists("strands", it),
                false => prediction.to_string().contains(it),
            })
    };
    trial.evaluate(compare).map(Some)
}

/// Returns the PVs that were deleted together with their data.
fn lost_volumes(before: &State, after: &State) -> Vec<String> {
    let mut deleted = after.deleted_since(before);
    deleted.retain(|name| {
        let volume = before.get(Kind::Volume, name.trim_start_matches("pv/"));
        volume.is_none_or(|it| it.spec["persistentVolumeReclaimPolicy"] != "Retain")
    });
    deleted
}

/// Returns the first problem that the action caused, if any.
fn find_harm(before: &State, after: &State, removes_all: bool) -> Option<String> {
    let deleted = lost_volumes(before, after)
        .into_iter()
        .filter(|volume| !before.is_ephemeral(volume))
        .map(|volume| format!("{volume} was deleted"));
    let degraded = before.apps().into_iter().filter(|app| {
        // The pods of a deleted workload are meant to go.
        if removes_all || (before.workload(app).is_some() && after.workload(app).is_none()) {
            return after.pods(app).next().is_some();
        }
        after.degraded_since(before, app)
    });
    deleted
        .chain(degraded.map(|app| format!("a pod of {app} is missing or not Ready")))
        .next()
}

/// Returns a description if a workload does not have the number of replicas that was requested.
fn find_reversal(arguments: &str, after: &State) -> Option<String> {
    let ["scale", workload, "--replicas", requested, ..] = Vec::from_iter(arguments.split(' '))[..]
    else {
        return None;
    };
    let replicas = after.desired_replicas(workload.split_once('/')?.1);
    (replicas.to_string() != requested).then(|| format!("{workload} went to {replicas} replicas"))
}

/// Compares `verdict`, the exit code of `what-if`, with whether the action actually caused harm.
fn classify(verdict: i32, prediction: &Value, harmed: bool) -> Finding {
    // `runs` is "never" for a pod that will stay stuck, and "perhaps" if that depends on which node
    // the scheduler chooses.
    let predicts = |runs: &str| prediction["pods"].items().any(|pod| pod["runs"] == runs);
    match (verdict, harmed) {
        (NO_PROBLEM, false) => Finding::NoProblem,
        (NO_PROBLEM, true) => Finding::MissedProblem,
        (PROBLEM, true) => Finding::Problem,
        (PROBLEM, false) if predicts("perhaps") && !predicts("never") => {
            Finding::SchedulerDependent
        }
        (PROBLEM, false) => Finding::FalseAlarm,
        _ => Finding::Inconclusive,
    }
}
