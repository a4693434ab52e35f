//! Turns the actions of a fix into its steps. A step is one sentence, and at most one kubectl
//! command.
//!
//! Names come from untrusted input. An action has no command if one of its names could have a
//! special meaning to the shell, to JSON or to kubectl.

mod commands;
mod manifests;
mod sentences;

use crate::diagnostic::action::{Action, Manifest};
use crate::diagnostic::plan::{Instruction, PlannedStep};
use crate::diagnostic::{ManualStep, Risk, RiskKind, Step};
use crate::text::localized;
use manifests::clean_up;
pub(super) use manifests::file;
use tsunagu_convert::shell::{cluster_options, safe_name};
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Command, Operation};
use tsunagu_parser::observed::{ObservedState, Volume};
use tsunagu_parser::unnamed::is_unnamed;

/// The change to a Deployment's manifest, for a fix that is too uncertain to have a command.
const RECREATE_STRATEGY: &str = "spec:\n  strategy:\n    type: Recreate\n    rollingUpdate: null";

/// How long a command waits before it fails, in seconds.
pub(super) const TIMEOUT_SECS: u64 = 180;
/// Writes the steps for the cluster that the input came from.
pub(super) struct Script<'a> {
    input: &'a ObservedState,
    /// The namespace of the diagnosed object. Sentences name any other namespace.
    namespace: &'a str,
    /// The cluster options, such as ` --context prod`.
    options: String,
}

impl<'a> Script<'a> {
    pub(super) fn new(input: &'a ObservedState, namespace: &'a str) -> Script<'a> {
        Script {
            input,
            namespace,
            options: cluster_options(input),
        }
    }

    /// Returns the steps that carry out `planned`. Consecutive actions that differ only in their
    /// object share a command.
    pub(super) fn steps(&self, planned: &[PlannedStep]) -> Vec<Step<Text>> {
        let groups = || planned.chunk_by(|a, b| self.can_share_command(a, b));
        // If one command cannot be written, the others could leave the fix half done.
        let is_complete = groups().all(|group| {
            let action = &group[0].action;
            action.inner() != action
                || action.is_manual()
                || action.advice().is_some()
                || self.commands(group).is_some()
        });
        let mut steps: Vec<Step<Text>> = Vec::new();
        let mut lacks_namespace = false;
        for group in groups() {
            let action = &group[0].action;
            let advice = action.advice();
            let commands = self.commands(group).filter(|_| {
                is_complete
                    || advice.is_some()
                    || action.is_independent()
                    || matches!(action, Action::ReserveVolume(_))
            });
            let has_command = commands.is_some();
            let (mut before, command) = commands.unzip();
            let mut risks: Vec<_> = group.iter().flat_map(|step| step.risks.clone()).collect();
            let main = group.iter().find_map(|step| match &step.instruction {
                Instruction::Main(text) | Instruction::Supporting(text) => Some(text.clone()),
                _ => None,
            });
            let is_covered =
                !has_command && matches!(group[0].instruction, Instruction::Preparation);
            let is_main = group.iter().any(|step| step.instruction.is_main());
            let Some(instruction) = main.or(self.sentence(group).filter(|_| !is_covered)) else {
                continue;
            };
            if let Some((node, risk)) = fencing(action) {
                let follows_restart = steps
                    .last()
                    .is_some_and(|step| step.manual == Some(ManualStep::TryRestart));
                let step = power_off(node, follows_restart);
                before.get_or_insert_default().push(step);
                risks.push(risk);
            }
            let has_no_namespace =
                namespaced_target(action).is_some_and(|o| o.namespace.is_empty());
            if has_command && has_no_namespace && !std::mem::replace(&mut lacks_namespace, true) {
                let message = localized!(
                    "対象が現在の Namespace にない場合は、各コマンドに -n を付けてください。",
                    "Add -n to the commands unless the objects are in your current namespace."
                );
                risks.push(RiskKind::WrongTarget.risk(message));
            }
            steps.extend(before.into_iter().flatten().map(|step| Step {
                is_precaution: step.manual.is_some()
                    || action.is_precaution()
                    || step.is_precaution,
                ..step
            }));
            steps.push(Step {
                instruction,
                is_main,
                is_precaution: action.is_precaution(),
                risks,
                manual: match advice {
                    Some(advice) if has_command => advice.manual,
                    Some(advice) => advice.manual.or(Some(ManualStep::Other)),
                    None if has_command && matches!(action, Action::ScaleBack(_)) => {
                        Some(ManualStep::ScaleBack)
                    }
                    None if matches!(action, Action::AssignVolume(choices) if choices.len() > 1) => {
                        Some(ManualStep::Other)
                    }
                    None => (!has_command || action.is_review()).then(|| manual_step(action)),
                },
                yaml: match action.inner() {
                    Action::UseRecreateStrategy(_) if !has_command => {
                        Some(RECREATE_STRATEGY.into())
                    }
                    _ => advice.and_then(|advice| advice.yaml.clone()),
                },
                command,
            });
        }
        let is_last = |step: &&Step<Text>| step.manual == Some(ManualStep::DiagnoseAgain);
        let end = steps.len() - steps.iter().rev().take_while(is_last).count();
        let clean_up = clean_up(planned, &steps);
        steps.splice(end..end, clean_up);
        steps
    }

    /// Returns whether two consecutive steps can be done with one command.
    fn can_share_command(&self, a: &PlannedStep, b: &PlannedStep) -> bool {
        let is_named =
            |volume: &VolumeRef| !is_unnamed(&volume.name) && !is_unnamed(&volume.claim.name);
        !a.instruction.is_main()
            && match (&a.action, &b.action) {
                (Action::RetainVolume(a), Action::RetainVolume(b))
                | (Action::ReserveVolume(a), Action::ReserveVolume(b)) => {
                    is_named(a) && is_named(b)
                }
                (Action::ReclaimVolume(a), Action::ReclaimVolume(b)) => {
                    is_named(a) && is_named(b) && self.rebinding(a) == self.rebinding(b)
                }
                (Action::CheckPending(a), Action::CheckPending(b))
                | (Action::FindUsers(a), Action::FindUsers(b))
                | (Action::DeleteClaim(a), Action::DeleteClaim(b))
                | (Action::DeletePod(a), Action::DeletePod(b)) => a.namespace == b.namespace,
                _ => false,
            }
    }

    /// Returns the phase of a PV that is not bound.
    fn phase(&self, volume: &VolumeRef) -> &'static str {
        let observed = self.input.volumes.get("", &volume.name);
        observed.map_or("Released", Volume::unbound_phase)
    }

    fn command(&self, arguments: &str) -> String {
        format!("kubectl {arguments}{}", self.options)
    }

    fn step(&self, instruction: Text, arguments: &str) -> Step<Text> {
        Step {
            instruction,
            command: Some(self.command(arguments)),
            ..Step::default()
        }
    }

    /// Returns the arguments that select objects of one kind and namespace, such as
    /// `pod web-0 web-1 -n shop`.
    fn objects<'o>(&self, objects: impl IntoIterator<Item = &'o ObjectRef>) -> Option<String> {
        let objects = Vec::from_iter(objects);
        let first = objects.first()?;
        Some(format!(
            "{} {}{}",
            first.kind.short_name(),
            names(objects.iter().map(|object| &*object.name))?,
            namespace_flag(&first.namespace)?
        ))
    }
}

/// Classifies an action that the user has to perform or judge.
pub(super) fn manual_step(action: &Action) -> ManualStep {
    use Operation::{Attach, Detach, Expand, Mount, Provision, Unmount};
    match action {
        _ if action.inner().is_review() => ManualStep::Review,
        Action::CheckDriver { .. } => ManualStep::RepairDriver,
        Action::RestartNode(_) => ManualStep::StartNode,
        Action::TryRestart(_) => ManualStep::TryRestart,
        Action::Manual(effect) => match **effect {
            Command::Repair(
                Provision(_) | Attach(..) | Mount(_) | Expand(_) | Unmount(_) | Detach(_),
            ) => ManualStep::RepairDriver,
            Command::RegisterNode(_) => ManualStep::AddNode,
            Command::DeleteQuota(..) => ManualStep::RaiseQuota,
            _ => ManualStep::Other,
        },
        Action::CreateMissingClaim(_) => ManualStep::CreateClaim,
        _ => ManualStep::Other,
    }
}

/// Returns the node that must be powered off before an action, and what happens otherwise.
fn fencing(action: &Action) -> Option<(&str, Risk<Text>)> {
    let node = action.inner().fenced_node()?;
    let message = localized!(
        "{node} がまだ動いていると、2 つの Pod が同じディスクやファイルに書き込み、データが壊れるおそれがあります。",
        "If {node} is still running, two pods can write to one disk or file and corrupt it."
    );
    Some((node, RiskKind::Corruption.risk(message)))
}

fn power_off(node: &str, follows_restart: bool) -> Step<Text> {
    let instruction = if follows_restart {
        localized!(
            "再起動できない場合は、電源を切ります。",
            "Otherwise, power it off."
        )
    } else {
        localized!("{node} の電源を切ります。", "Power off {node}.")
    };
    Step {
        instruction,
        manual: Some(ManualStep::PowerOff),
        ..Step::default()
    }
}

/// Returns the number of replicas that the input shows for a workload, unless that is zero.
pub(super) fn original_replicas(input: &ObservedState, workload: &ObjectRef) -> Option<u32> {
    let mut workloads = input.all_workloads().filter(|(kind, it)| {
        (*kind, &it.meta.name) == (workload.kind, &workload.name)
            && it.meta.may_be_in(&workload.namespace)
    });
    workloads.find_map(|(_, it)| (it.replicas > 0).then_some(it.replicas))
}

/// Returns the namespaced object that the commands of an action read or change, if any.
fn namespaced_target(action: &Action) -> Option<&ObjectRef> {
    match action {
        Action::RetainVolume(volume) if !is_unnamed(&volume.name) => None,
        Action::ReclaimVolume(_) | Action::Save(Manifest::Volume(_)) => None,
        _ => action.target(),
    }
}

/// Sorts and joins the names of objects. Returns `None` if one is not safe in a command.
fn names<'n>(names: impl Iterator<Item = &'n str>) -> Option<String> {
    let mut names: Vec<&str> = names.map(safe_name).collect::<Option<_>>()?;
    names.sort_unstable();
    names.dedup();
    Some(names.join(" "))
}

/// Returns the namespace flag, such as ` -n shop`. It is empty if the namespace is unknown.
fn namespace_flag(namespace: &str) -> Option<String> {
    if namespace.is_empty() {
        return Some(String::new());
    }
    Some(format!(" -n {}", safe_name(namespace)?))
}
