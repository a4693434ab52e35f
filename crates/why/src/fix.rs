//! Suggests fixes. Each is a list of typed [`Action`]s, from which both its commands and its
//! simulation are derived.
//!
//! [`claim`], [`pod`] and [`failure`] propose plans that address the root cause. [`protection`]
//! adds the steps that preserve data, and [`unobserved`] adds a check for PVCs and PVs that are
//! missing from the input. Each plan is then simulated to find out whether it works, how long it
//! takes and whether every PVC ends up with its own data. The plans are ranked by these results,
//! and [`script`] writes their steps. [`precaution`] completes the fixes, simulated or not.

mod claim;
mod context;
mod estimate;
mod failure;
mod plan;
mod pod;
mod precaution;
mod protection;
mod scope;
mod script;
mod simulation;
mod unobserved;

pub(crate) use estimate::qualify_recovery;
pub(crate) use precaution::{complete, reclaim, recreate_volumes};
pub(crate) use simulation::Simulation;

use crate::diagnostic::action::Action;
use crate::diagnostic::{Diagnostic, Fix, ManualStep, Risk, RiskKind, Step};
use crate::hypothesis::Question;
use crate::simulation::{Outcome, Resolution};
use crate::text::localized;
use context::Context;
use plan::{Intent, Plan};
use script::Script;
use simulation::{Trial, mounts};
use std::collections::BTreeSet;
use tsunagu_convert::Index;
use tsunagu_convert::data_loss::{Loss, rebind_instructions};
use tsunagu_convert::text::{format_english_list, format_list, format_object, format_pods};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Eta, Goal, LossKind, PodId};
use tsunagu_parser::observed::{ClaimStatus, Kind, Observation};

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
    fn allows<'a>(self, actions: impl IntoIterator<Item = &'a Action>) -> bool {
        self == Confidence::Certain || !actions.into_iter().any(is_risky)
    }
}

/// Returns the fixes that resolve a problem or speed up its recovery, least harmful first.
pub(crate) fn fixes(index: &Index<'_>, outcome: &Outcome) -> Vec<Fix> {
    simulated_fixes(index, outcome, Confidence::Certain)
}

fn simulated_fixes(index: &Index<'_>, outcome: &Outcome, confidence: Confidence) -> Vec<Fix> {
    let assumed = Context::new(index, outcome);
    if outcome.resolution != Resolution::NeedsAction && assumed.proposals().is_empty() {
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
    let wait = Context::new(index, outcome).wait_for_job();
    let wait = wait.map(|description| Fix::manual(ManualStep::Other, description));
    // A proposal that is not risky can still gain risky steps when it is simulated.
    let mut fixes = simulated_fixes(index, outcome, Confidence::Tentative);
    fixes.retain(|fix| Confidence::Tentative.allows(&fix.actions) && !fix.harmful);
    // Repairing a failing operation is harmless, so it needs no warning.
    let is_harmless = |action: &Action| action.is_repair() || action.is_review();
    for fix in fixes
        .iter_mut()
        .filter(|fix| !fix.actions.iter().all(is_harmless))
    {
        let main = fix.main_step();
        let message = localized!(
            "先に診断を確認してください。",
            "Confirm the diagnosis first."
        );
        fix.steps[main]
            .risks
            .push(RiskKind::WrongTarget.risk(message));
    }
    wait.into_iter().chain(fixes).collect()
}

/// Returns whether a step would do harm if the cause was guessed wrong.
fn is_risky(action: &Action) -> bool {
    let action = action.inner();
    // `RetainVolume` is harmless, but it implies that a later step could delete the volume.
    action.is_destructive() || action.needs_fencing() || matches!(action, Action::RetainVolume(_))
}

/// Makes data loss the headline if the object's volumes will be deleted even without any action,
/// and adds the precaution that prevents it.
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
    for (id, loss) in volumes {
        diagnostic.alert = std::mem::take(&mut diagnostic.alert).and(&loss.headline());
        diagnostic.deletes.extend(loss.deleted_volume());
        diagnostic.precautions.push(context.retain(id, &loss));
    }
}

/// A key that sorts fixes from least to most harmful. The fields are compared in order, so
/// preserving data takes priority over starting the pod.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Harm {
    deletes_volume: bool,
    replaces_volume: bool,
    intent: Intent,
    risks_corruption: bool,
    /// Whether any data is lost, including that of ephemeral volumes.
    has_any_loss: bool,
    stays_stuck: bool,
    stops_pods: bool,
    needs_manual_steps: bool,
    is_temporary: bool,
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
            is_temporary: self.proposed.is_temporary,
            restarts_pods: !self.trial.restarted.is_empty(),
        }
    }
}

/// Describes a loss as the consequence of a fix with these actions.
fn loss_risk(loss: &Loss, actions: &[Action]) -> Risk<Text> {
    let Text { ja, en } = loss.subject();
    let assigns_volume = |action: &Action| matches!(action.inner(), Action::AssignReleased(_));
    match loss.kind {
        LossKind::Replaced if actions.iter().any(assigns_volume) => {
            RiskKind::DataLoss.risk(localized!(
                "Pod は {ja} のデータを使えません。",
                "The pod does not get the data on {en}."
            ))
        }
        LossKind::Replaced => RiskKind::DataLoss.risk(localized!(
            "この対処により、Pod は {ja} のデータがない空のボリュームで起動します。",
            "The pod gets an empty volume instead of the data on {en}."
        )),
        LossKind::ConcurrentWriters => RiskKind::Corruption.risk(loss.description()),
        _ => RiskKind::DataLoss.risk(loss.description()),
    }
}

/// Returns the last step of a fix after which the workload may not recover.
fn diagnose_again(trial: &Trial) -> Option<Step<Text>> {
    trial.stuck.as_ref()?;
    let instruction = match trial.ready {
        Eta::Uncertain(..) => localized!(
            "もう一度診断します。Pod がスケジュールされるノードと順序によっては、復旧しません。",
            "Run the diagnosis again. Recovery depends on where and in what order pods are scheduled."
        ),
        _ => localized!(
            "もう一度診断します。これだけでは、おそらくワークロードは復旧しません。",
            "Run the diagnosis again. This alone is probably not enough for the workload to recover."
        ),
    };
    Some(Step::supporting(ManualStep::DiagnoseAgain, instruction))
}

/// If restarting a node and fencing it need the same other steps, merges the two fixes into one
/// that tries the restart first.
fn merge_restart_with_fencing(candidates: &mut Vec<Candidate>) {
    let find = |restart: &Candidate| {
        let mut actions = restart.protected.actions();
        let (step, node) = actions
            .iter()
            .enumerate()
            .find_map(|(index, action)| match action {
                Action::RestartNode(node) => Some((index, node.clone())),
                _ => None,
            })?;
        actions[step] = Action::TaintOutOfService(node.clone());
        let is_same = |other: &Candidate| {
            other.protected.iter().eq(&actions) && other.recovers() == restart.recovers()
        };
        Some((candidates.iter().position(is_same)?, step, node))
    };
    let mut restarts = candidates.iter().enumerate();
    if let Some((restart, (fence, step, node))) =
        restarts.find_map(|(index, candidate)| Some((index, find(candidate)?)))
    {
        let steps = &mut candidates[fence].protected.steps;
        steps.insert(step, Action::TryRestart(node).into());
        candidates.swap(restart, fence);
        candidates.remove(fence);
    }
}

impl Context<'_> {
    /// Returns the plans that might address the root cause.
    fn proposals(&self) -> Vec<Plan> {
        let mut plans = Vec::from_iter(self.reclaim_own_volume());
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
            .filter(|plan| confidence.allows(plan.iter()))
            .filter_map(|plan| self.simulate(plan))
            .collect();
        if self.outcome.resolution == Resolution::NeedsAction {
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
        let needs_first_step = self.outcome.resolution == Resolution::NeedsAction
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
        merge_restart_with_fencing(&mut shown);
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
        let actions = protected.actions();
        let trial = Trial::run(self.outcome, &actions)?;
        let losses: Vec<Loss> = trial
            .losses
            .iter()
            .filter(|loss| self.concerns_loss(&actions, **loss))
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
        let steps = self.script().steps(&protected.steps);
        let manual = steps.iter().any(|step| step.work().is_some());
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
        let [Action::RestartNode(node)] = &first.actions()[..] else {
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
        next.reword(|instruction| {
            let Text { ja, en } = instruction.uncapitalized();
            localized!(
                "{node} の復帰後も {pod} が実行中でボリュームを使い続けている場合は、{ja}",
                "If Pod {pod} is still running and using the volume after {node} recovers, {en}"
            )
        })
    }

    fn script(&self) -> Script<'_> {
        Script::new(self.input, self.namespace().unwrap_or_default())
    }

    /// Turns a simulated plan into a fix, with its data loss, side effects and recovery time.
    fn describe_candidate(&self, candidate: Candidate, confidence: Confidence) -> Fix {
        let Candidate {
            protected: mut plan,
            trial,
            mut losses,
            ..
        } = candidate;
        let actions = plan.actions();
        // The step that powers off the node prevents a second writer.
        losses.retain(|loss| loss.kind != LossKind::ConcurrentWriters || !plan.needs_fencing());
        let downtime = self.disruptions(&actions, &trial).into_iter();
        let mut risks = std::mem::take(&mut plan.risks);
        risks.extend(losses.iter().map(|loss| loss_risk(loss, &actions)));
        risks.extend(downtime.map(|message| RiskKind::Downtime.risk(message)));
        risks.extend(self.unassigned_predecessors(&actions));
        risks.dedup();
        if confidence == Confidence::Tentative {
            plan.omit_commands(|action| !action.is_review() && !action.is_manual());
        }

        let mut steps = self.script().steps(&plan.steps);
        let first_change = steps.iter().position(|step| !step.is_precaution);
        let last = steps.len().saturating_sub(1);
        if let Some(step) = steps.get_mut(first_change.unwrap_or(last)) {
            step.risks.extend(risks);
        }
        // A user who deletes the PVC on purpose does not expect its pods to recover.
        if plan.intent != Intent::FinishDeletion {
            steps.extend(diagnose_again(&trial));
        }

        let consumer_note = self.first_consumer_note(&actions);
        let is_predictable = consumer_note.is_none()
            && trial.stuck.is_none()
            && steps.iter().all(|step| step.work().is_none());
        let delay = actions.iter().map(Action::extra_delay).max().unwrap_or(0);
        let recovery_secs = match trial.ready {
            Eta::Within(earliest, latest) if is_predictable => {
                Some([earliest.as_secs_ceil(), latest.as_secs_ceil() + delay])
            }
            _ => None,
        };
        let volumes = |is_selected: fn(LossKind) -> bool| {
            let selected = losses.iter().filter(|loss| is_selected(loss.kind));
            let mut names =
                Vec::from_iter(selected.map(|loss| Kind::Pv.format_object(&loss.volume)));
            names.dedup();
            names
        };
        plan.notes.extend(consumer_note);
        plan.notes.dedup();
        Fix {
            steps,
            recovery_secs,
            notes: plan.notes,
            deletes: volumes(LossKind::is_deletion),
            strands: volumes(|kind| kind == LossKind::Replaced),
            harmful: (trial.stuck.is_some() && !trial.stopped.is_empty())
                || losses
                    .iter()
                    .any(|loss| loss.kind != LossKind::ConcurrentWriters && !loss.ephemeral),
            rule: plan.rule,
            actions,
        }
    }

    /// Returns a warning if a fix gives a Pending PVC a volume other than the Released PV that
    /// probably has its data. The names do not prove that, so it is not counted as a loss.
    fn unassigned_predecessors(&self, actions: &[Action]) -> Option<Risk<Text>> {
        let claims = self.cluster().claims.iter();
        let mut names = Vec::new();
        for claim in claims.filter(|claim| claim.status.is(ClaimStatus::Pending)) {
            let binds = |action: &Action| matches!(action.inner(), Action::AssignReleased(pv) | Action::ReclaimVolume(pv) if pv.claim.name == claim.name());
            if !actions.iter().any(binds) {
                names.extend(self.index.predecessors(claim).map(|pv| &*pv.meta.name));
            }
        }
        let (ja, en) = (format_list(&names), format_english_list(&names));
        let message = localized!(
            "以前のインストールのデータが Released の PV({ja})にあるようです。別のボリュームを得た Pod は、そのデータなしで起動します。",
            "The data of an earlier installation appears to be on Released PVs ({en}). A pod that gets another volume starts without it."
        );
        (!names.is_empty()).then(|| RiskKind::DataLoss.risk(message))
    }

    /// Returns warnings about the pods that a fix stops or restarts.
    fn disruptions(&self, actions: &[Action], trial: &Trial) -> Vec<Text> {
        // The simulation may have only some of a workload's pods, so name the workload instead.
        let shutdowns: Vec<&Action> = actions
            .iter()
            .filter(|action| matches!(action.inner(), Action::Scale(_, 0)))
            .collect();
        // The risk of a catalog rule already says that its fix stops the workload.
        let is_implied = actions.iter().any(Action::is_repair);
        let workloads = shutdowns
            .iter()
            .filter(|_| !is_implied)
            .filter_map(|action| {
                let action = action.inner();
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
