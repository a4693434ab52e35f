//! Suggests fixes. Each is a list of typed [`Action`]s, from which its commands, its simulation and
//! its effects are derived.
//!
//! [`claim`], [`pod`] and [`failure`] propose plans that address the root cause, and this module
//! simulates them to find out whether they work and how long they take. A plan that leaves
//! data behind gets a variant from [`earlier_data`] or [`node_files`] that does not. The plans of
//! [`catalog`] and [`volume`] are simulated in [`rehearsal`]. Every plan passes through [`safety`],
//! which adds what its effects call for, and has [`script`] write its steps.

mod catalog;
mod claim;
mod context;
mod earlier_data;
mod estimate;
mod failure;
mod node_files;
mod pod;
mod rehearsal;
mod safety;
mod script;
mod shown;
mod simulation;
mod trial;
mod volume;

pub(crate) use earlier_data::{Returns, question, reserve_for_replica};
pub(crate) use estimate::qualify_recovery;
pub(crate) use safety::{Fix, diagnose_again};
pub(crate) use shown::{CheckedDiagnostic, Purpose, check_all, check_diagnostics};
pub(crate) use simulation::Simulation;
pub(crate) use volume::{equal_candidates, recreate_volumes};

use crate::diagnostic::action::Action;
use crate::diagnostic::plan::{Intent, PlannedStep, Simulated};
use crate::diagnostic::{Diagnostic, ManualStep, Plan, RiskKind};
use crate::hypothesis::Question;
use crate::simulation::{Outcome, Resolution};
use crate::text::localized;
use context::Context;
use trial::Trial;
use tsunagu_convert::text::describe_unnamed;
use tsunagu_convert::{Index, ObjectRef};
use tsunagu_effects::{Change, Effects, LossCause, concurrent_writers};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Blocker, Eta};
use tsunagu_parser::observed::{FormatObject, Kind};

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
pub(crate) fn fixes(index: &Index<'_>, outcome: &Outcome) -> Vec<Plan> {
    simulated_fixes(index, outcome, Confidence::Certain)
}

fn simulated_fixes(index: &Index<'_>, outcome: &Outcome, confidence: Confidence) -> Vec<Plan> {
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
    context.fixes(confidence)
}

/// Returns the fixes for an outcome that is likely but not certain. They have no commands, and
/// leave out anything that would do harm if the guess is wrong.
pub(crate) fn tentative_fixes(index: &Index<'_>, outcome: &Outcome) -> Vec<Plan> {
    let wait = Context::new(index, outcome).wait_for_job();
    let wait = wait.map(|description| Plan::manual(ManualStep::Other, description));
    let fixes = simulated_fixes(index, outcome, Confidence::Tentative);
    wait.into_iter().chain(fixes).collect()
}

/// Returns whether a step would do harm if the cause was guessed wrong.
fn is_risky(action: &Action) -> bool {
    let action = action.inner();
    // `RetainVolume` is harmless, but it implies that a later step could delete the volume.
    action.is_destructive() || action.needs_fencing() || matches!(action, Action::RetainVolume(_))
}

/// Makes data loss the headline if the object's volumes will be deleted even without any action.
pub(crate) fn announce_data_loss(
    index: &Index<'_>,
    outcome: &Outcome,
    diagnostic: &mut Diagnostic,
) {
    let subject = Context::new(index, outcome).subject();
    let claims = match subject.kind {
        Kind::Pod => index.claims_of(&subject),
        _ => Vec::new(),
    };
    let effects = Effects::of(index, &[Change::Unblock(subject.clone())]);
    let losses = effects.persistent_losses().filter(|loss| {
        let claim = &loss.volume.claim;
        loss.kind.is_deletion()
            && matches!(loss.cause, LossCause::Terminating | LossCause::Owner)
            && (claims.contains(claim) || [&claim.name, &loss.volume.name].contains(&&subject.name))
    });
    for loss in losses {
        if loss.deletes_own_volume() {
            let headline = describe_unnamed(loss.headline());
            diagnostic.alert = std::mem::take(&mut diagnostic.alert).and(&headline);
        }
        (diagnostic.deletes).push(Kind::Pv.format_object(&loss.volume.name));
    }
}

/// A key that sorts fixes from least to most harmful. The fields are compared in order, so
/// preserving data takes priority over starting the pod.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Harm {
    deletes_volume: bool,
    /// The number of mounts that may not get their data.
    missing_data: usize,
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
    fix: Fix,
    trial: Trial,
}

impl Candidate {
    fn recovers(&self) -> bool {
        self.trial.stuck.is_none()
    }

    fn harm(&self) -> Harm {
        let fix = &self.fix;
        let mut losses = fix.losses().iter();
        Harm {
            deletes_volume: losses.any(|loss| !loss.is_ephemeral && loss.kind.is_deletion()),
            intent: self.proposed.intent,
            missing_data: fix.missing_data().len(),
            risks_corruption: !self.trial.corrupted.is_empty() || self.proposed.needs_fencing(),
            has_any_loss: !fix.losses().is_empty() || !self.trial.corrupted.is_empty(),
            stays_stuck: !self.recovers(),
            stops_pods: !self.trial.stopped.is_empty(),
            needs_manual_steps: fix.has_manual_work(),
            is_temporary: self.proposed.is_temporary,
            restarts_pods: fix.interrupts_pods(),
        }
    }

    /// Returns whether the fix does no harm if the cause was guessed wrong. A proposal that is not
    /// risky can still have gained risky steps.
    fn is_harmless(&self) -> bool {
        Confidence::Tentative.allows(self.fix.actions())
            && !self.fix.loses_data()
            && (self.recovers() || self.trial.stopped.is_empty())
    }
}

/// Returns the last instruction of a fix after which the workload may not recover.
fn follow_up(trial: &Trial) -> Option<Text> {
    trial.stuck.as_ref()?;
    Some(match trial.ready {
        Eta::Uncertain(..) => localized!(
            "もう一度診断します。Pod がスケジュールされるノードと順序によっては、復旧しません。",
            "Run the diagnosis again. Recovery depends on where and in what order pods are scheduled."
        ),
        _ => localized!(
            "もう一度診断します。これだけでは、おそらくワークロードは復旧しません。",
            "Run the diagnosis again. This alone is probably not enough for the workload to recover."
        ),
    })
}

/// If restarting a node and fencing it need the same other steps, merges the two fixes into one
/// that tries the restart first.
fn merge_restart_with_fencing(candidates: &mut Vec<Candidate>) {
    let find = |restart: &Candidate| {
        let mut actions = restart.fix.actions().to_vec();
        let (step, node) = actions
            .iter()
            .enumerate()
            .find_map(|(index, action)| match action {
                Action::RestartNode(node) => Some((index, node.clone())),
                _ => None,
            })?;
        actions[step] = Action::TaintOutOfService(node.clone());
        let is_same = |other: &Candidate| {
            other.fix.actions() == actions && other.recovers() == restart.recovers()
        };
        Some((candidates.iter().position(is_same)?, node))
    };
    let mut restarts = candidates.iter().enumerate();
    if let Some((restart, (fence, node))) =
        restarts.find_map(|(index, candidate)| Some((index, find(candidate)?)))
    {
        let steps = &mut candidates[fence].proposed.steps;
        let taint = Action::TaintOutOfService(node.clone());
        let position = steps.iter().take_while(|it| it.action != taint).count();
        steps.insert(position, PlannedStep::from(Action::TryRestart(node)));
        candidates.swap(restart, fence);
        candidates.remove(fence);
    }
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
                plans.extend(self.bind_near_match(blocker));
            }
            None => plans.extend(self.recreate_after_deletion()),
        }
        plans
    }

    /// Simulates the proposals and returns the useful ones, least harmful first. A risky proposal
    /// is not simulated for a tentative cause, because it would not be shown.
    fn fixes(&self, confidence: Confidence) -> Vec<Plan> {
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
        let mut abandons_data = false;
        let variants = self.with_their_data(&candidates, confidence);
        let replaced = Vec::from_iter(
            variants
                .iter()
                .filter(|it| it.recovers())
                .map(|it| it.proposed.clone()),
        );
        candidates.splice(..0, variants);
        candidates.sort_by_key(Candidate::harm);
        // Of the plans that are also offered with their data, one is enough without it.
        candidates.retain(|it| {
            it.fix.missing_data().is_empty()
                || !replaced
                    .iter()
                    .any(|variant| variant.includes(&it.proposed) && !it.proposed.includes(variant))
                || !std::mem::replace(&mut abandons_data, true)
        });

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
            let is_first_step = rank == 0
                && needs_first_step
                && keeps_data(&candidate)
                && self.changes_cause(&candidate);
            if !redundant && (self.speeds_up_recovery(&candidate) || is_first_step) {
                shown.push(candidate);
            }
        }
        merge_restart_with_fencing(&mut shown);
        shown
            .into_iter()
            .filter(|candidate| confidence == Confidence::Certain || candidate.is_harmless())
            .map(|candidate| self.conclude(candidate, confidence))
            .collect()
    }

    /// Returns the candidates that first give the pods the data that `candidates` leave behind.
    fn with_their_data(&self, candidates: &[Candidate], confidence: Confidence) -> Vec<Candidate> {
        let nothing = self.simulate_as_is(Plan::from_actions([]));
        let (mut alone, mut combined) = (Vec::<Plan>::new(), Vec::new());
        for candidate in candidates.iter().chain(&nothing) {
            let volumes = earlier_data::return_missing(self.index, &candidate.fix, &self.subject());
            let files = self.return_to_files(&candidate.fix);
            let Some(first) = volumes.into_iter().chain(files).reduce(Plan::then) else {
                continue;
            };
            let missing = candidate.fix.missing_data().len();
            if candidate.proposed.intent == Intent::KeepData && candidate.recovers() {
                combined.push((first.clone().then(candidate.proposed.clone()), missing));
            }
            if alone.iter().all(|it| it.actions() != first.actions()) {
                alone.push(first);
            }
        }
        let plans = alone.into_iter().map(|it| (it, usize::MAX)).chain(combined);
        let plans = plans.filter(|(plan, _)| confidence.allows(plan.iter()));
        let variants = plans.filter_map(|(plan, missing)| {
            let variant = self.simulate(plan)?;
            let variant = self
                .extend(&variant, &[], confidence, MAX_CAUSES - 1)
                .unwrap_or(variant);
            (variant.fix.missing_data().len() < missing).then_some(variant)
        });
        variants.collect()
    }

    /// Returns whether a diagnosis of the state after a plan would have another headline.
    fn changes_cause(&self, candidate: &Candidate) -> bool {
        let cause = |outcome: &Outcome| {
            let Blocker { rule, refs, .. } = outcome.root_blocker()?;
            Some((*rule, refs.claim, refs.volume, refs.node))
        };
        (candidate.trial.stuck.as_ref()).is_none_or(|(world, goal)| {
            cause(&self.outcome.with_state(world.clone(), *goal)) != cause(self.outcome)
        })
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
        match as_proposed {
            Some(as_proposed) => raised.filter(Candidate::recovers).or(Some(as_proposed)),
            None => raised,
        }
    }

    /// Adds the protective steps to a plan and simulates it. Returns `None` if a step fails.
    fn simulate_as_is(&self, mut proposed: Plan) -> Option<Candidate> {
        proposed.drop_repeated_steps();
        let actions = proposed.actions();
        let after = Simulation::run(self.outcome.forecast.world(), &actions)?.settle();
        proposed.simulated = Some(Simulated {
            changes: self.simulated_changes(&actions, &after),
            ..Simulated::default()
        });
        let fix = Fix::check(self.index, &self.subject(), proposed.clone());
        let trial = Trial::run(self.outcome, fix.actions())?;
        Some(Candidate {
            proposed,
            fix,
            trial,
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

    /// Adds the results of its simulation to a plan.
    fn conclude(&self, candidate: Candidate, confidence: Confidence) -> Plan {
        let Candidate {
            proposed: mut plan,
            fix,
            trial,
        } = candidate;
        let actions = fix.actions();
        // The step that powers off the node prevents a second writer.
        if !plan.needs_fencing() {
            let volumes = trial.corrupted.iter();
            for volume in volumes.filter_map(|id| self.cluster().volumes.at(id.index())) {
                let message = describe_unnamed(concurrent_writers(&volume.meta.name));
                plan.risks.push(RiskKind::Corruption.risk(message));
            }
        }
        // Repairing a failing operation is harmless, so it needs no warning.
        plan.is_tentative = confidence == Confidence::Tentative;
        if plan.is_tentative && !actions.iter().all(|it| it.is_repair() || it.is_review()) {
            let message = localized!(
                "先に診断を確認してください。",
                "Confirm the diagnosis first."
            );
            plan.warn_about(RiskKind::WrongTarget, [message]);
        }

        let consumer_note = self.first_consumer_note(actions);
        let is_predictable = consumer_note.is_none()
            && trial.stuck.is_none()
            && !plan.is_tentative
            && !fix.has_manual_work()
            && !actions
                .iter()
                .any(|it| matches!(it, Action::AwaitReady(..)))
            && estimate::is_covered(self.index, self.outcome, actions, &mut plan.notes);
        plan.notes.extend(consumer_note);
        let delay = actions.iter().map(Action::extra_delay).max().unwrap_or(0);
        let displaced = trial.stopped.iter().filter_map(|id| self.pod(*id));
        plan.simulated = Some(Simulated {
            recovery_secs: match trial.ready {
                Eta::Within(earliest, latest) if is_predictable => {
                    Some([earliest.as_secs_ceil(), latest.as_secs_ceil() + delay])
                }
                _ => None,
            },
            displaced: displaced.map(ObjectRef::from_object).collect(),
            // A user who deletes the PVC on purpose does not expect its pods to recover.
            follow_up: follow_up(&trial).filter(|_| plan.intent != Intent::FinishDeletion),
            ..plan.simulated.unwrap_or_default()
        });
        plan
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
