//! Suggests fixes. Each is a list of typed [`Action`]s, from which both its commands and its
//! simulation are derived.
//!
//! [`claim`], [`pod`] and [`failure`] propose plans that address the root cause. [`protection`]
//! adds the steps that preserve data, and [`unobserved`] adds a check for PVCs and PVs that are
//! missing from the input. Each plan is then simulated to find out whether it works, how long it
//! takes and whether it loses data. The plans are ranked by these results.

mod claim;
mod context;
mod estimate;
mod failure;
mod pod;
mod protection;
mod scope;
mod script;
mod simulation;
mod unobserved;

pub(crate) use estimate::qualify_recovery;
pub(crate) use simulation::Simulation;

use crate::diagnostic::action::Action;
use crate::diagnostic::{Diagnostic, Fix, ManualStep};
use crate::hypothesis::Question;
use crate::simulation::{Outcome, Resolution};
use context::Context;
use script::Script;
use simulation::{Trial, mounts};
use std::collections::BTreeSet;
use tsunagu_convert::Index;
use tsunagu_convert::data_loss::{Loss, rebind_instructions};
use tsunagu_convert::text::{
    Text, format_list, format_object, format_pods, join, join_lines, localized,
};
use tsunagu_kubectl::observed::{ClaimStatus, Kind, Observation, VolumeStatus, lines};
use tsunagu_model::cluster::{Command, Eta, Goal, LossKind, PodId};

/// The maximum number of causes that one fix may address.
const MAX_CAUSES: usize = 3;

/// How well the input establishes the cause that a fix addresses.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Confidence {
    Certain,
    /// The cause is only the most likely one, so the fix is shown without commands.
    Tentative,
}

impl Confidence {
    /// Returns whether a fix with these steps may be suggested.
    fn allows(self, actions: &[Action]) -> bool {
        self == Confidence::Certain || !actions.iter().any(is_risky)
    }
}

/// Returns the fixes that resolve a problem or speed up its recovery, least harmful first.
pub(crate) fn fixes(index: &Index<'_>, outcome: &Outcome) -> Vec<Fix> {
    simulated_fixes(index, outcome, Confidence::Certain)
}

fn simulated_fixes(index: &Index<'_>, outcome: &Outcome, confidence: Confidence) -> Vec<Fix> {
    let assumed = Context::new(index, outcome);
    if outcome.resolution != Resolution::Never && assumed.proposals().is_empty() {
        return Vec::new();
    }
    // Prefer the outcome that is based on the full manifests, if it yields any proposals.
    let from_manifests = outcome.with_manifests(index);
    let context = from_manifests
        .as_ref()
        .map(|outcome| Context { outcome, ..assumed })
        .filter(|context| !context.proposals().is_empty())
        .unwrap_or(assumed);
    let mut fixes = context.fixes(confidence);
    for fix in &mut fixes {
        estimate::qualify_fix(index, context.outcome, fix);
    }
    fixes
}

/// Returns the fixes for an outcome that is likely but not certain. They have no commands, and
/// leave out anything that would do harm if the guess is wrong.
pub(crate) fn tentative_fixes(index: &Index<'_>, outcome: &Outcome) -> Vec<Fix> {
    let caution = localized!(
        "この診断は確定していません。対処する前に、診断が正しいことを確認してください。",
        "This diagnosis is not certain. Confirm it before you apply this fix."
    );
    let wait = Context::new(index, outcome)
        .wait_for_job()
        .map(|description| Fix {
            description,
            manual: true,
            manual_steps: vec![ManualStep::Other],
            ..Fix::default()
        });
    // A proposal that is not risky can still gain risky steps when it is simulated.
    let simulated = simulated_fixes(index, outcome, Confidence::Tentative)
        .into_iter()
        .filter(|fix| Confidence::Tentative.allows(&fix.actions))
        .filter(|fix| !fix.harmful && fix.deletes.is_empty())
        .map(|fix| Fix {
            description: fix.description,
            // Repairing a failing operation is harmless, so it needs no warning.
            risk: match fix.risk {
                None if fix.actions.iter().all(is_repair) => None,
                risk => join_lines([caution.clone()].into_iter().chain(risk)),
            },
            notes: fix.notes,
            affects_whole_node: fix.affects_whole_node,
            manual: true,
            manual_steps: if fix.manual_steps.is_empty() {
                vec![ManualStep::Other]
            } else {
                fix.manual_steps
            },
            ..Fix::default()
        });
    wait.into_iter().chain(simulated).collect()
}

/// Returns whether a step would do harm if the cause was guessed wrong.
fn is_risky(action: &Action) -> bool {
    let action = action.inner();
    // `RetainVolume` is harmless, but it implies that a later step could delete the volume.
    action.is_destructive() || action.needs_fencing() || matches!(action, Action::RetainVolume(_))
}

/// Returns whether a step is the manual repair of a failing operation.
fn is_repair(action: &Action) -> bool {
    matches!(action.manual_effect(), Some(Command::Repair(_)))
}

/// Makes data loss the headline if the object's volumes will be deleted even without any action,
/// and makes sure that the first fix prevents it.
pub(crate) fn announce_data_loss(
    index: &Index<'_>,
    outcome: &Outcome,
    diagnostic: &mut Diagnostic,
) {
    let context = Context::new(index, outcome);
    let before = outcome.forecast.world();
    let may_be_deleted = context
        .cluster()
        .claims
        .iter()
        .any(|claim| claim.meta.deletion_requested_at.is_some() || claim.owner.is_some());
    if !may_be_deleted {
        return;
    }

    let Some(without_action) = Simulation::run(before, &[]) else {
        return;
    };
    let mut volumes = context.deleted_volumes(&[], &without_action.settle());
    volumes.retain(|(id, _)| match outcome.goal {
        Goal::Pod(pod) => {
            let claim = before
                .volume(*id)
                .and_then(|volume| before.claim(volume.claim?));
            before
                .pod(pod)
                .zip(claim)
                .is_some_and(|(pod, claim)| mounts(pod, claim))
        }
        Goal::Claim(claim) => before
            .claim(claim)
            .is_some_and(|claim| claim.volume == Some(*id)),
        Goal::Volume(volume) => volume == *id,
    });
    let Some(mut retain) = context.retain_volumes(&volumes) else {
        return;
    };

    let headlines = volumes.iter().map(|(_, loss)| loss.headline());
    diagnostic.headline = join(headlines.chain([diagnostic.headline.clone()])).unwrap_or_default();
    diagnostic.deletes = volumes
        .iter()
        .filter_map(|(_, loss)| loss.deleted_volume())
        .collect();
    if diagnostic.fixes.first().is_none_or(|fix| fix.harmful) {
        retain.notes.push(rebind_instructions());
        let fix = Fix {
            manual: true,
            ..context.build_fix(retain, Confidence::Certain)
        };
        diagnostic.fixes.insert(0, fix);
    }
}

/// Warns if a Pending PVC is about to get an empty volume, although a Released PV has the data of
/// an earlier PVC of the same name.
pub(crate) fn note_released_volume(
    index: &Index<'_>,
    outcome: &Outcome,
    diagnostic: &mut Diagnostic,
) {
    let pending = outcome
        .hypothesis
        .cluster
        .claims
        .iter()
        .filter(|claim| claim.status.is(ClaimStatus::Pending));
    for claim in pending {
        let volume = index
            .observed
            .former_volume(&claim.meta.namespace, &claim.meta.name);
        let Some(volume) = volume.filter(|volume| volume.status.is(VolumeStatus::Released)) else {
            continue;
        };
        let name = &volume.meta.name;
        let claim = claim.name();
        let object = Kind::Pv.format_object(&volume.meta.name);
        let is_mentioned = diagnostic
            .reasons
            .iter()
            .any(|reason| reason.objects.contains(&object));
        if is_mentioned {
            continue;
        }

        let note = localized!(
            "PV {name} には、以前の PVC {claim} のデータが残っています。先にその PV の spec.claimRef.uid を削除しない限り、現在の PVC には空のボリュームが割り当てられます。",
            "PV {name} still holds the data from an earlier PVC named {claim}. The current PVC will get an empty volume unless you first remove spec.claimRef.uid from that PV."
        );
        for fix in &mut diagnostic.fixes {
            fix.risk = join_lines([note.clone()].into_iter().chain(fix.risk.take()));
        }
        diagnostic.caution = join(diagnostic.caution.take().into_iter().chain([note.clone()]));
        *diagnostic = diagnostic
            .clone()
            .with_reason(note, &[object], &[lines(&volume.status)]);
    }
}

/// How a plan is intended to treat existing data.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Intent {
    KeepData,
    /// Switches to another volume. The old PV is still retained.
    AbandonVolume,
    /// Completes a deletion that was already requested, without protective steps.
    FinishDeletion,
}

/// The topic of a warning. A fix lists its warnings in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Topic {
    DataLoss,
    /// The pods that are stopped or restarted.
    Disruption,
    /// The requirement that a node is powered off, and the reason for it.
    Fencing,
    /// Any other precondition or side effect.
    Caution,
    /// The check for PVCs and PVs that the input does not show.
    UnobservedStorage,
    /// How to run the commands.
    Commands,
    /// What remains broken or at risk after the fix.
    Aftermath,
}

/// A fix that has not been simulated yet.
#[derive(Clone)]
struct Plan {
    description: Text,
    actions: Vec<Action>,
    /// Preconditions and side effects outside the simulation.
    warnings: Vec<(Topic, Text)>,
    /// Remarks on the commands, and the cleanup that follows them.
    notes: Vec<Text>,
    intent: Intent,
    /// The PVs to which a recreated PVC did not bind again in an earlier simulation of this plan.
    cannot_rebind: Vec<String>,
}

impl Plan {
    fn new(description: Text, actions: impl IntoIterator<Item = Action>) -> Plan {
        Plan {
            description,
            actions: actions.into_iter().collect(),
            warnings: Vec::new(),
            notes: Vec::new(),
            intent: Intent::KeepData,
            cannot_rebind: Vec::new(),
        }
    }

    fn warn(&mut self, warning: Text) -> &mut Plan {
        self.warn_about(Topic::Caution, [warning])
    }

    fn warn_about(&mut self, topic: Topic, warnings: impl IntoIterator<Item = Text>) -> &mut Plan {
        self.warnings
            .extend(warnings.into_iter().map(|warning| (topic, warning)));
        self
    }

    /// Adds the warnings and notes about running the commands of `script`.
    fn explain_commands(&mut self, script: &Script) {
        match script.steps_before_restart {
            None => {}
            Some(0) => self.notes.push(localized!(
                "コマンドは、ノードが Ready になるまで待ってから続行します。",
                "The commands wait for the node to become Ready before they continue."
            )),
            Some(_) => {
                let warning = localized!(
                    "先にコマンドを実行し、コマンドがノードの Ready を待っている間にノードを再起動してください。",
                    "Run the commands first, and restart the node while they are waiting for it to become Ready."
                );
                self.warn_about(Topic::Commands, [warning]);
            }
        }
        let dry_run = match script.saved_kinds[..] {
            [] => None,
            [Kind::Pod] => Some(localized!(
                "コマンドは、Pod のマニフェストをファイルに保存し、サーバー側の dry run で検証します。想定外のエラーが出た場合は、Pod を削除せずに停止します。",
                "The commands save the pod's manifest to a file and validate it with a server-side dry run. If that reports an unexpected error, they stop without deleting the pod."
            )),
            _ => Some(localized!(
                "コマンドは、再作成するオブジェクトのマニフェストをファイルに保存し、サーバー側の dry run で検証します。想定外のエラーが出た場合は、元のオブジェクトを削除せずに停止します。",
                "Before recreating an object, the commands save its manifest to a file and validate it with a server-side dry run. If that reports an unexpected error, they stop without deleting the original."
            )),
        };
        // Other notes may refer to the saved files.
        self.notes.splice(..0, dry_run);
        if script.text.is_some() && !script.deferred.is_empty() {
            self.notes.push(localized!(
                "コマンドで行えるのは、この対処の一部だけです。ほかの手順を手作業で行ってから、もう一度診断してください。",
                "The commands cover only part of this fix. Do the other steps manually, and then run the diagnosis again."
            ));
        }
        let only_retains = self
            .actions
            .iter()
            .all(|action| matches!(action, Action::RetainVolume(_)) || is_repair(action));
        if script.text.is_some() && only_retains && !script.manual_steps.is_empty() {
            self.notes.push(localized!(
                "再クレームポリシーの変更はデータを保護するだけで、問題は解消しません。",
                "Setting the reclaim policy only protects the data. It does not resolve the problem."
            ));
        }
        if script.namespace_unknown {
            let warning = localized!(
                "コマンドは現在の Namespace を対象にします。オブジェクトが別の Namespace にある場合は、-n を付けてください。",
                "The commands use your current namespace. If the objects are in another one, add -n."
            );
            self.warn_about(Topic::Commands, [warning]);
        }
    }

    /// Combines two plans into one that runs `next` afterwards.
    fn then(mut self, next: Plan) -> Plan {
        // A script cannot pause while the user repairs a failing operation by hand, so it omits the
        // commands that follow such a repair. A change that rolls out a workload does not depend on
        // the repair. Put that change first, so that its command is still shown.
        let starts_with_rollout = next
            .actions
            .first()
            .is_some_and(|first| first.rollout_target().is_some());
        if self.actions.iter().all(is_repair) && starts_with_rollout {
            return next.then(self);
        }

        self.description = self.description.then(&next.description);
        self.actions.extend(next.actions);
        self.warnings.extend(next.warnings);
        self.notes.extend(next.notes);
        Plan {
            intent: self.intent.max(next.intent),
            ..self
        }
    }

    /// Returns whether this plan does everything that `other` does.
    fn includes(&self, other: &Plan) -> bool {
        // Ignore the pod deletions that follow a template change. Which pods have to be deleted
        // depends on the earlier steps, so they can differ between equivalent plans.
        let first_rollout = other
            .actions
            .iter()
            .position(|action| action.rollout_target().is_some())
            .unwrap_or(other.actions.len());
        let (before, after) = other.actions.split_at(first_rollout);
        let non_deletions = after
            .iter()
            .filter(|action| !matches!(action, Action::DeletePod(_)));
        let mut required = before.iter().chain(non_deletions);
        self.intent >= other.intent && required.all(|action| self.actions.contains(action))
    }

    /// Returns whether the plan reserves a PV for the next PVC of the same name.
    fn reserves(&self, volume: &str) -> bool {
        self.actions
            .iter()
            .any(|action| matches!(action, Action::ReserveVolume(pv) if pv.name == volume))
    }

    /// Marks every step as manual.
    fn omit_commands(&mut self) {
        let actions = std::mem::take(&mut self.actions);
        self.actions = actions.into_iter().map(Action::without_command).collect();
    }

    /// Marks every step as manual, except those that are safe on their own.
    fn omit_dependent_commands(&mut self) {
        for action in &mut self.actions {
            if !action.is_independent() {
                *action = action.clone().without_command();
            }
        }
    }

    fn needs_fencing(&self) -> bool {
        self.actions.iter().any(Action::needs_fencing)
    }
}

/// A key that sorts fixes from least to most harmful. The fields are compared in order, so
/// preserving data takes priority over starting the pod.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Harm {
    deletes_volume: bool,
    intent: Intent,
    replaces_volume: bool,
    risks_corruption: bool,
    /// Whether any data is lost, including that of ephemeral volumes.
    has_any_loss: bool,
    stays_stuck: bool,
    stops_pods: bool,
    needs_manual_steps: bool,
    restarts_pods: bool,
}

/// A simulated plan.
struct Candidate {
    proposed: Plan,
    /// The plan with its protective steps.
    protected: Plan,
    trial: Trial,
    losses: Vec<Loss>,
    manual: bool,
}

impl Candidate {
    fn recovers(&self) -> bool {
        self.trial.stuck.is_none()
    }

    fn harm(&self) -> Harm {
        let loses = |kind| {
            self.losses
                .iter()
                .any(|loss| loss.kind == kind && !loss.ephemeral)
        };
        Harm {
            deletes_volume: loses(LossKind::Deleted) || loses(LossKind::PendingDeletion),
            intent: self.proposed.intent,
            replaces_volume: loses(LossKind::Replaced),
            risks_corruption: loses(LossKind::ConcurrentWriters) || self.proposed.needs_fencing(),
            has_any_loss: !self.losses.is_empty(),
            stays_stuck: !self.recovers(),
            stops_pods: !self.trial.stopped.is_empty(),
            needs_manual_steps: self.manual,
            restarts_pods: !self.trial.restarted.is_empty(),
        }
    }
}

/// Describes a loss as the consequence of a fix. The warning may be shown before the fix itself.
fn loss_warning(loss: &Loss) -> Text {
    if loss.kind != LossKind::Replaced {
        return loss.description();
    }
    let Text { ja, en } = loss.subject();
    localized!(
        "この対処により、{ja} は新しい空のボリュームに置き換わります。",
        "This fix replaces {en} with a new, empty volume."
    )
}

/// Returns a warning if the workload may not recover after a fix.
fn incomplete_recovery(trial: &Trial) -> Option<Text> {
    trial.stuck.as_ref().map(|_| match trial.ready {
        Eta::Uncertain(..) => localized!(
            "Pod がスケジュールされる順序とノードによっては、復旧しません。",
            "This fix might not work, depending on where and in what order the pods are scheduled."
        ),
        _ => localized!(
            "これだけでは、おそらくワークロードは復旧しません。対処のあと、もう一度診断してください。",
            "This fix alone is probably not enough for the workload to recover. Run the diagnosis again afterwards."
        ),
    })
}

impl Context<'_> {
    /// Returns the plans that might address the root cause.
    fn proposals(&self) -> Vec<Plan> {
        let mut plans = Vec::new();
        match self.outcome.root_blocker() {
            Some(blocker) => {
                self.propose_for_failure(blocker, &mut plans);
                self.propose_for_pod(blocker, &mut plans);
                self.propose_for_claim(blocker, &mut plans);
            }
            None => plans.extend(self.recreate_after_deletion()),
        }
        plans
    }

    /// Simulates the proposals and returns the useful ones, least harmful first. A risky proposal
    /// is not simulated for a tentative cause, because it would not be shown.
    fn fixes(&self, confidence: Confidence) -> Vec<Fix> {
        let mut candidates: Vec<_> = self
            .proposals()
            .into_iter()
            .filter(|plan| confidence.allows(&plan.actions))
            .filter_map(|plan| self.simulate(plan))
            .collect();
        if self.outcome.resolution == Resolution::Never {
            let sufficient: Vec<Plan> = candidates
                .iter()
                .filter(|candidate| candidate.recovers())
                .map(|candidate| candidate.proposed.clone())
                .collect();
            for candidate in &mut candidates {
                if let Some(extended) =
                    self.extend(candidate, &sufficient, confidence, MAX_CAUSES - 1)
                {
                    *candidate = extended;
                }
            }
        }
        candidates.sort_by_key(Candidate::harm);

        // If no fix both preserves data and recovers the workload, show the least harmful partial
        // fix as a first step.
        let keeps_data = |candidate: &Candidate| candidate.proposed.intent == Intent::KeepData;
        let needs_first_step = self.outcome.resolution == Resolution::Never
            && !candidates
                .iter()
                .any(|candidate| self.speeds_up_recovery(candidate) && keeps_data(candidate));
        let mut shown: Vec<Candidate> = Vec::new();
        for (rank, candidate) in candidates.into_iter().enumerate() {
            let redundant = shown.iter().any(|better| {
                better.proposed.intent == candidate.proposed.intent
                    && candidate.proposed.includes(&better.proposed)
            });
            let is_first_step = rank == 0 && needs_first_step && keeps_data(&candidate);
            if !redundant && (self.speeds_up_recovery(&candidate) || is_first_step) {
                shown.push(candidate);
            }
        }
        shown
            .into_iter()
            .map(|candidate| self.describe_candidate(candidate, confidence))
            .collect()
    }

    /// Simulates a plan. If it fails only because of a ResourceQuota, prepends a step that raises
    /// the quota, so that no pod is deleted while its replacement would be rejected.
    fn simulate(&self, proposed: Plan) -> Option<Candidate> {
        let as_proposed = self.simulate_as_is(proposed.clone());
        if as_proposed.as_ref().is_some_and(Candidate::recovers) {
            return as_proposed;
        }
        let raised = self
            .raise_quotas()
            .and_then(|raise| self.simulate_as_is(raise.then(proposed)));
        raised.filter(Candidate::recovers).or(as_proposed)
    }

    /// Adds the protective steps to a plan and simulates it. Returns `None` if a step fails.
    fn simulate_as_is(&self, proposed: Plan) -> Option<Candidate> {
        let protected = self.protect(proposed.clone())?;
        let mut trial = Trial::run(self.outcome, &protected.actions)?;
        let script = Script::new(self.input, &protected.actions);
        if !script.deferred.is_empty() {
            // The user will not see the deferred commands, so also check for data loss without
            // them.
            let shown: Vec<_> = protected
                .actions
                .iter()
                .filter(|action| !script.deferred.contains(action))
                .cloned()
                .collect();
            if let Some(partial) = Trial::run(self.outcome, &shown) {
                trial.losses.extend(partial.losses);
            }
        }

        let losses: Vec<Loss> = trial
            .losses
            .iter()
            .filter(|loss| self.concerns_loss(&protected.actions, **loss))
            .filter_map(|loss| self.loss(*loss))
            .collect();
        let failed_rebind = losses
            .iter()
            .find(|loss| loss.kind == LossKind::Replaced && protected.reserves(&loss.volume));
        if let Some(loss) = failed_rebind {
            // The PV was reserved, but the recreated PVC still bound to another volume. Simulate
            // the plan again without that reservation, and rank it as one that abandons the PV.
            let mut cannot_rebind = proposed.cannot_rebind.clone();
            cannot_rebind.push(loss.volume.clone());
            return self.simulate_as_is(Plan {
                intent: Intent::AbandonVolume,
                cannot_rebind,
                ..proposed
            });
        }
        let manual = !script.manual_steps.is_empty();
        Some(Candidate {
            proposed,
            protected,
            trial,
            losses,
            manual,
        })
    }

    /// Returns whether the goal is reached sooner than it would be without action.
    fn speeds_up_recovery(&self, candidate: &Candidate) -> bool {
        let (Eta::Within(_, latest) | Eta::Uncertain(_, latest)) = candidate.trial.ready else {
            return false;
        };
        self.outcome
            .within
            .is_none_or(|[_, without_action]| latest.as_secs_ceil() < without_action)
    }

    /// Appends up to `limit` plans for the remaining causes to `start`, until the workload
    /// recovers. Skips the plans in `sufficient`, which already recover it on their own.
    ///
    /// Returns `None` if `start` already recovers the workload, only completes a deletion, or
    /// cannot be improved. If one of the further plans works without `start`, it may be returned
    /// on its own.
    fn extend(
        &self,
        start: &Candidate,
        sufficient: &[Plan],
        confidence: Confidence,
        limit: usize,
    ) -> Option<Candidate> {
        if limit == 0 || start.proposed.intent == Intent::FinishDeletion {
            return None;
        }
        let (world, goal) = start.trial.stuck.as_ref()?;
        let outcome = &self.outcome.with_state(world.clone(), *goal);
        let mut next = Context { outcome, ..*self }.proposals();
        next.retain(|plan| {
            plan.intent <= start.proposed.intent
                && !sufficient
                    .iter()
                    .chain([&start.proposed])
                    .any(|known| known.includes(plan))
        });

        // The first plan may have uncovered another cause whose fix is sufficient on its own. If
        // so, drop the first plan, unless it repairs a failing operation: the simulator ties a
        // failure to one pod, but in a real cluster the replacement pod would fail too.
        let can_skip_start = sufficient.is_empty()
            && self
                .outcome
                .root_blocker()
                .is_none_or(|blocker| blocker.refs.operation.is_none());
        if can_skip_start {
            let standalone = next
                .iter()
                .filter_map(|plan| self.simulate(plan.clone()))
                .find(|candidate| candidate.recovers() && candidate.harm() <= start.harm());
            if standalone.is_some() {
                return standalone;
            }
        }

        let mut extended: Vec<_> = next
            .into_iter()
            .map(|plan| match confidence {
                Confidence::Certain => plan,
                Confidence::Tentative => self.qualify_follow_up(&start.proposed, plan),
            })
            .filter_map(|plan| self.simulate(start.proposed.clone().then(plan)))
            .collect();
        extended.sort_by_key(|candidate| (!candidate.recovers(), candidate.harm()));
        let best = extended.into_iter().next()?;
        let is_improvement =
            best.recovers() || (self.speeds_up_recovery(&best) && !self.speeds_up_recovery(start));
        self.extend(&best, sufficient, confidence, limit - 1)
            .or(is_improvement.then_some(best))
    }

    /// Makes `next` conditional if it follows the restart of a node on which a pod is only assumed
    /// to be running. If that pod was evicted, the restart is enough.
    fn qualify_follow_up(&self, first: &Plan, next: Plan) -> Plan {
        let [Action::RestartNode(node)] = &first.actions[..] else {
            return next;
        };
        let mut pods = self.cluster().pods.iter();
        let assumed = pods.find(|pod| {
            let question = Question::PodRuns(pod.name().into());
            pod.node_name() == Some(node.as_str())
                && self.outcome.hypothesis.answer_to(&question) == Some(true)
        });
        let Some(pod) = assumed else {
            return next;
        };
        let pod = pod.name();
        let Text { ja, en } = next.description.clone().uncapitalized();
        Plan {
            description: localized!(
                "{node} の復帰後も {pod} が実行中でボリュームを使い続けている場合は、{ja}",
                "If Pod {pod} is still running and using the volume after {node} recovers, {en}"
            ),
            ..next
        }
    }

    /// Turns a simulated plan into a fix, with its data loss, side effects and recovery time.
    fn describe_candidate(&self, candidate: Candidate, confidence: Confidence) -> Fix {
        let Candidate {
            protected: mut plan,
            trial,
            losses,
            ..
        } = candidate;
        let (writers, other_losses): (Vec<_>, Vec<_>) = losses
            .iter()
            .partition(|loss| loss.kind == LossKind::ConcurrentWriters);
        let disruptions = self.disruptions(&plan.actions, &trial);
        plan.warn_about(Topic::DataLoss, other_losses.into_iter().map(loss_warning))
            .warn_about(Topic::Disruption, disruptions)
            .warn_about(Topic::Fencing, writers.into_iter().map(Loss::description));
        // A user who deletes the PVC on purpose does not expect its pods to recover.
        if plan.intent != Intent::FinishDeletion {
            plan.warn_about(Topic::Aftermath, incomplete_recovery(&trial));
        }

        let delay = plan
            .actions
            .iter()
            .map(Action::extra_delay)
            .max()
            .unwrap_or(0);
        let consumer_note = self.first_consumer_note(&plan.actions);
        let mut fix = self.build_fix(plan, confidence);
        fix.deletes = losses.iter().filter_map(Loss::deleted_volume).collect();
        fix.deletes.dedup();
        fix.harmful = (trial.stuck.is_some() && !trial.stopped.is_empty())
            || losses
                .iter()
                .any(|loss| loss.kind != LossKind::ConcurrentWriters && !loss.ephemeral);
        fix.manual |= trial.stuck.is_some();
        if let Some(note) = consumer_note {
            fix.notes.push(note);
        } else if !fix.manual
            && let Eta::Within(earliest, latest) = trial.ready
        {
            fix.recovery_secs = Some([earliest.as_secs_ceil(), latest.as_secs_ceil() + delay]);
        }
        fix
    }

    /// Returns warnings about the pods that a fix stops or restarts.
    fn disruptions(&self, actions: &[Action], trial: &Trial) -> Vec<Text> {
        // The simulation may have only some of a workload's pods, so name the workload instead.
        let shutdowns: Vec<&Action> = actions
            .iter()
            .map(Action::inner)
            .filter(|action| matches!(action, Action::Scale(_, 0)))
            .collect();
        let workloads = shutdowns.iter().filter_map(|action| {
            let workload = action.workload()?;
            let name = format_object(workload.kind, &workload.name);
            Some(localized!(
                "この対処により、再びスケールアップするまで {name} の Pod はすべて停止します。",
                "This fix stops all pods of {name} until you scale it up again."
            ))
        });
        let list_pods = |pods: &BTreeSet<PodId>| {
            let names: Vec<_> = pods
                .iter()
                .filter_map(|id| self.pod(*id))
                .filter(|pod| !shutdowns.iter().any(|step| step.may_stop(self.input, pod)))
                .map(|pod| self.qualified_name(&pod.meta, pod.name()))
                .collect();
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            (!names.is_empty()).then(|| (format_list(&names), format_pods(&names)))
        };
        let stopped = list_pods(&trial.stopped).map(|(ja, en)| {
            localized!(
                "この対処により、{ja} は停止します。",
                "This fix stops {en}."
            )
        });
        let restarted = list_pods(&(&trial.restarted - &trial.stopped)).map(|(ja, en)| {
            localized!(
                "この対処により、{ja} は再起動します。",
                "This fix restarts {en}."
            )
        });
        let mut stopped_pods = trial.stopped.iter().filter_map(|id| self.pod(*id));
        let failed_job = stopped_pods
            .find(|pod| self.input.job_without_retries(pod).is_some())
            .and_then(|pod| {
                let (_, job) = pod.controller()?;
                Some(localized!(
                    "Job {job} は再試行が残っていない（backoffLimit）ため、失敗します。",
                    "Job {job} then fails because it has no retries left (backoffLimit)."
                ))
            });
        let pods = [stopped, failed_job, restarted].into_iter().flatten();
        workloads.chain(pods).collect()
    }

    /// Renders the commands of a plan and adds the warnings that they need.
    fn build_fix(&self, mut plan: Plan, confidence: Confidence) -> Fix {
        let script = Script::new(self.input, &plan.actions);
        if confidence == Confidence::Certain {
            plan.explain_commands(&script);
        }
        plan.warnings.sort_by_key(|(topic, _)| *topic);
        let mut notes = Vec::new();
        for note in plan.notes {
            if !notes.contains(&note) {
                notes.push(note);
            }
        }
        Fix {
            description: plan.description,
            commands: script.text.into_iter().collect(),
            risk: join_lines(plan.warnings.into_iter().map(|(_, warning)| warning)),
            notes,
            affects_whole_node: plan.actions.iter().any(Action::affects_whole_node),
            manual: !script.manual_steps.is_empty(),
            manual_steps: script.manual_steps,
            actions: plan.actions,
            ..Fix::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Action, Confidence};

    #[test]
    fn only_a_certain_diagnosis_allows_a_step_that_needs_fencing() {
        let steps = [
            Action::Uncordon("node-a".into()),
            Action::TaintOutOfService("node-b".into()),
        ];
        assert!(Confidence::Certain.allows(&steps));
        assert!(Confidence::Tentative.allows(&steps[..1]));
        assert!(!Confidence::Tentative.allows(&steps));
    }
}
