//! Turns the plans of a diagnostic into the fixes that are shown, so that the first of them starts
//! no pod without its data.

use super::rehearsal::rehearse;
use super::{Fix, catalog, diagnose_again, earlier_data};
use crate::diagnostic::action::{Action, Advice};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{Diagnostic, ManualStep, Plan};
use crate::evidence::Evidence;
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_convert::{Index, ObjectRef};
use tsunagu_effects::{Change, Data};
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{Kind, ObservedState};

/// The maximum number of questions with which a fix starts.
const MAX_QUESTIONS: usize = 3;

/// A diagnostic whose plans have passed the safety check. Only this can be localized.
pub(crate) struct CheckedDiagnostic {
    pub(crate) diagnostic: Diagnostic,
    pub(crate) fixes: Vec<Fix>,
}

/// Runs the safety check on the diagnostics that will be shown.
pub(crate) fn check_diagnostics(
    observed: &ObservedState,
    diagnostics: Vec<Diagnostic>,
) -> Vec<CheckedDiagnostic> {
    let evidence = Evidence::new(observed);
    let check = |diagnostic| CheckedDiagnostic {
        fixes: check_all(&evidence, &diagnostic, Purpose::Show),
        diagnostic,
    };
    diagnostics.into_iter().map(check).collect()
}

/// What the fixes of a diagnostic are needed for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    Show,
    /// To merge diagnostics. These fixes are not rehearsed, which would simulate a workload once for
    /// each of its pods.
    Compare,
}

/// Returns the fixes of a diagnostic. If its best plan leaves a pod without its data, the first fix
/// returns or protects that data instead, or else starts by asking about it.
pub(crate) fn check_all(
    evidence: &Evidence<'_>,
    diagnostic: &Diagnostic,
    purpose: Purpose,
) -> Vec<Fix> {
    let index = &evidence.index;
    let subjects = diagnostic.subjects();
    let checker = Checker {
        index,
        purpose,
        subject: diagnostic.subject(),
        premises: subjects.flat_map(|it| premises(evidence, it)).collect(),
    };
    let (mut plans, mut fixes): (Vec<_>, Vec<_>) = checker.working(diagnostic).into_iter().unzip();
    if diagnostic.resolution == Resolution::Healthy {
        return fixes;
    }

    let follow_up = localized!(
        "もう一度診断します。ここまでの手順でデータは保護されますが、復旧するとは限りません。",
        "Run the diagnosis again. The steps above protect the data, but may not be enough to recover."
    );
    let is_stuck = !fixes.is_empty() || diagnostic.resolution == Resolution::NeedsAction;
    let follow_up = is_stuck.then(|| diagnose_again(follow_up));
    let (nothing, unchanged) = checker.check(Plan::from_steps(follow_up));
    let first = fixes.first().unwrap_or(&unchanged);
    let returned = earlier_data::return_missing(index, first, &checker.subject);
    // The data of a bound PVC is missing until the user has chosen it and diagnosed again.
    let is_interim = returned.as_ref().is_some_and(Plan::diagnoses_again);
    let returned = returned.map(|it| {
        if is_interim {
            it
        } else {
            nothing.clone().after(it)
        }
    });
    let returned = returned.and_then(|it| checker.verify(checker.check(it)).ok());
    let returned =
        returned.filter(|(_, it)| is_interim || it.missing_data() != first.missing_data());
    let protects = || {
        let mut steps = unchanged.steps().iter();
        steps.any(|it| it.is_precaution && it.manual.is_none())
    };
    if let Some((plan, fix)) = returned {
        plans.insert(0, plan);
        fixes.insert(0, fix);
    } else if fixes.first().is_none_or(Fix::loses_data) && protects() {
        let verified = checker.verify((nothing, unchanged.clone()));
        fixes.insert(0, verified.map_or(unchanged, |(_, fix)| fix));
        return fixes;
    }

    let Some((plan, first)) = plans.into_iter().next().zip(fixes.first_mut()) else {
        return fixes;
    };
    let is_guess = plan.iter().any(Action::is_condition)
        && plan.iter().any(|it| matches!(it, Action::AssignVolume(_)));
    if !first.missing_data().is_empty() && !plan.chooses_volume() {
        *first = checker.ask_first(plan, first);
    }
    // If the guess is wrong, this is a first install, and the short answer needs its fix too.
    let plain = fixes
        .iter_mut()
        .skip(1)
        .find(|it| !it.missing_data().is_empty());
    if let Some(plain) = plain.filter(|_| is_guess) {
        plain.show_as_alternative();
    }
    fixes
}

/// Checks the plans for one object.
struct Checker<'a, 's> {
    index: &'a Index<'s>,
    purpose: Purpose,
    subject: ObjectRef,
    premises: Vec<Change>,
}

impl Checker<'_, '_> {
    /// Returns the subject with the namespace of its pod, which an event need not name.
    fn located(&self) -> ObjectRef {
        let pod = self.subject.find(&self.index.observed.pods);
        (pod.filter(|_| self.subject.kind == Kind::Pod))
            .map_or_else(|| self.subject.clone(), ObjectRef::from_object)
    }

    /// Returns a plan with its fix.
    fn check(&self, mut plan: Plan) -> (Plan, Fix) {
        plan.premises.clone_from(&self.premises);
        (plan.clone(), Fix::check(self.index, &self.subject, plan))
    }

    /// Simulates a checked plan with its precautions. Fails as [`rehearse`] does.
    fn verify(&self, checked: (Plan, Fix)) -> Result<(Plan, Fix), ObjectRef> {
        match self.purpose {
            Purpose::Show => rehearse(self.index, &self.located(), checked, |it| self.check(it)),
            Purpose::Compare => Ok(checked),
        }
    }

    /// Returns the plans of a diagnostic that work. If the fix of its rule does not, and nothing else
    /// is known to help, the first one says so.
    fn working(&self, diagnostic: &Diagnostic) -> Vec<(Plan, Fix)> {
        let plans = expand_rules(self.index, diagnostic);
        let usual = plans.first().filter(|it| it.rule.is_some()).cloned();
        let mut working = Vec::from_iter(plans.into_iter().map(|it| self.keep_data(it)));
        if let Some((usual, Err(lost))) = usual.zip(working.first()) {
            let has_others = !diagnostic.also_affected.is_empty();
            let deletion = catalog::without_rollout(usual, &self.located(), has_others);
            let result = deletion.map_or_else(|| Err(lost.clone()), |it| self.keep_data(it));
            let is_all = working.iter().flatten().all(|(it, _)| it.rule.is_some());
            working[0] = match result {
                Err(lost) if is_all => Ok(self.check(catalog::withheld(&lost))),
                result => result,
            };
        }
        working.into_iter().flatten().collect()
    }

    /// Checks a plan. One that the search for fixes has not simulated is simulated now, and first
    /// reserves the PVs with earlier data, if that is all it takes to return them.
    fn keep_data(&self, plan: Plan) -> Result<(Plan, Fix), ObjectRef> {
        let (plan, fix) = self.check(plan);
        if plan.simulated.is_some() && plan.rule.is_none() {
            return Ok((plan, fix));
        }
        let reserves = earlier_data::return_missing(self.index, &fix, &self.subject);
        let reserves =
            reserves.filter(|it| it.iter().all(|it| matches!(it, Action::ReclaimVolume(_))));
        let reserved = reserves.and_then(|it| self.verify(self.check(plan.clone().after(it))).ok());
        reserved.map_or_else(|| self.verify((plan, fix)), Ok)
    }

    /// Starts a plan with what the user has to find out or accept about the data that `fix` misses.
    fn ask_first(&self, mut plan: Plan, fix: &Fix) -> Fix {
        // A rule says by itself when to give up a volume.
        let is_said = |it: &Data| plan.rule.is_some() && matches!(it, Data::Replaced(_));
        let missing = fix.missing_data().iter().filter(|it| !is_said(&it.data));
        let missing = Vec::from_iter(missing.take(MAX_QUESTIONS).cloned());
        let questions = missing.iter().map(|it| {
            let question = earlier_data::question(it, &self.subject.namespace);
            PlannedStep::supporting(question, Advice::new(ManualStep::Review))
        });
        plan.steps.splice(..0, questions);
        plan.asked = missing;
        self.check(plan).1
    }
}

/// Returns the plans of a diagnostic, with the steps and the alternatives of its catalog rule.
fn expand_rules(index: &Index<'_>, diagnostic: &Diagnostic) -> Vec<Plan> {
    let mut plans = Vec::new();
    for plan in diagnostic.fixes.iter().cloned() {
        let (plan, alternatives) = match plan.rule {
            Some(rule) => catalog::follow_rule(plan, rule, diagnostic, index),
            None => (plan, Vec::new()),
        };
        // An alternative is in the short answer only along with the fix that it replaces.
        let is_conditional = plans.is_empty();
        plans.push(plan);
        plans.extend(alternatives.into_iter().map(|plan| Plan {
            is_conditional,
            ..plan
        }));
    }
    plans
}

/// Returns what the events say about the PVCs of a diagnosed object, which a paste may not list.
fn premises(evidence: &Evidence<'_>, subject: ObjectRef) -> Vec<Change> {
    let observed = evidence.observed;
    let claims = match subject.kind {
        Kind::Pod => subject
            .find(&observed.pods)
            .map(|it| evidence.claims_of(it)),
        Kind::Pvc => subject.find(&observed.claims).map(|it| vec![it]),
        _ => None,
    };
    let pending = |claim: ObjectRef| [Change::AssumePending(claim.clone()), Change::Unblock(claim)];
    let Some(claims) = claims else {
        // A StatefulSet may have failed to create the object, or a PVC of its own.
        let failures = observed.events.iter().filter(|event| {
            let name = match subject.kind {
                Kind::Pod => event.message.get("pod"),
                Kind::Pvc => event.message.get("claim"),
                kind => (kind == event.kind).then_some(event.name.as_str()),
            };
            event.message.kind == MessageKind::CreateFailed
                && event.namespace == subject.namespace
                && name == Some(&subject.name)
        });
        let changes = failures.flat_map(|event| {
            let object = |kind, name| ObjectRef::new(kind, &event.namespace, name);
            let claim = event.message.get("claim").map(|it| object(Kind::Pvc, it));
            let set = Change::Unblock(object(event.kind, &event.name));
            claim.into_iter().flat_map(pending).chain([set])
        });
        return Vec::from_iter(changes.chain([Change::Unblock(subject.clone())]));
    };
    let claims = claims.into_iter().filter(|it| evidence.is_pending(it));
    let claims = claims.map(ObjectRef::from_object).flat_map(pending);
    Vec::from_iter(claims.chain([Change::Unblock(subject)]))
}
