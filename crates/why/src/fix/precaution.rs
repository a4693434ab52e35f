//! Protects the data that the input itself shows to be at risk. This also covers the fixes that
//! are not simulated, such as those of the catalog.

use super::script::{PlannedStep, Script};
use crate::diagnostic::action::{Action, ObjectRef, VolumeRef, WorkloadRef};
use crate::diagnostic::known_error;
use crate::diagnostic::{Diagnostic, Fix, ManualStep, Step};
use crate::evidence::Subject;
use crate::text::localized;
use tsunagu_catalog::{ImpliedAction, Rule};
use tsunagu_convert::Index;
use tsunagu_convert::shell::{RETAIN_PATCH, cluster_options, patch, safe_name};
use tsunagu_i18n::Text;
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::{ClaimStatus, Kind, Observation, ObservedState, Pod, non_empty};

/// Returns the fixes of a diagnostic, with the text of its catalog rule and with its precautions.
pub(crate) fn complete(diagnostic: &Diagnostic, input: &ObservedState) -> Vec<Fix> {
    let script = Script::new(input, &diagnostic.namespace);
    let steps = |actions: Vec<Action>| {
        let planned: Vec<PlannedStep> = actions.into_iter().map(PlannedStep::from).collect();
        script.steps(&planned)
    };
    let mut fixes = diagnostic.fixes.clone();
    for fix in &mut fixes {
        let mut precautions = diagnostic.precautions.clone();
        if let Some(rule) = fix.rule {
            let (before, after) = follow_rule(fix, rule, diagnostic, input);
            precautions.extend(review_deletions(fix, rule, diagnostic, input));
            precautions.extend(before);
            fix.steps.extend(after);
        }
        // A fix that deletes or strands a volume on purpose says so.
        precautions.retain(|action| {
            let volume = action.volume().map(|pv| Kind::Pv.format_object(&pv.name));
            let is_announced =
                |list: &[String]| volume.as_ref().is_some_and(|pv| list.contains(pv));
            let is_reclaim = matches!(action, Action::ReclaimVolume(_));
            let is_taken = fix.actions.iter().any(|own| own.inner() == action);
            !(is_taken || is_announced(&fix.deletes) || (is_reclaim && is_announced(&fix.strands)))
        });
        fix.steps.splice(..0, steps(precautions));
    }
    if !diagnostic.precautions.is_empty() && fixes.first().is_none_or(|fix| fix.harmful) {
        let mut fix = Fix {
            steps: steps(diagnostic.precautions.clone()),
            ..Fix::default()
        };
        if !fixes.is_empty() {
            let instruction = localized!(
                "もう一度診断します。ここまでの手順でデータは保護されますが、復旧するとは限りません。",
                "Run the diagnosis again. The steps above protect the data, but may not be enough to recover."
            );
            fix.steps
                .push(Step::supporting(ManualStep::DiagnoseAgain, instruction));
        }
        fixes.insert(0, fix);
    }
    fixes
}

/// Makes the fix of a rule the main step of `fix`. Returns the actions that must precede it and the
/// steps that must follow it, for the workload in the input.
fn follow_rule(
    fix: &mut Fix,
    rule: &Rule,
    diagnostic: &Diagnostic,
    input: &ObservedState,
) -> (Vec<Action>, Option<Step<Text>>) {
    let retains_claims = |action: &Action| matches!(action.inner(), Action::RetainClaims(_));
    let is_protected = fix.actions.iter().any(retains_claims);
    let main = fix.main_step();
    let mut steps = known_error::steps(rule, diagnostic, input);
    let first = steps.remove(0);
    fix.steps.splice(main + 1..main + 1, steps);
    let step = &mut fix.steps[main];
    (step.instruction, step.command, step.yaml) = (first.instruction, first.command, first.yaml);
    step.risks.extend(first.risks);

    let Some(implied) = rule.implies else {
        return (Vec::new(), None);
    };
    let pods: Vec<&Pod> = match Subject::find(input, &diagnostic.namespace, &diagnostic.object) {
        Some(Subject::Pod(pod)) => vec![pod],
        Some(Subject::Claim(claim)) => {
            let pods = input.pods.in_namespace(&claim.meta.namespace);
            pods.filter(|pod| pod.mounts(claim.name())).collect()
        }
        _ => Vec::new(),
    };
    let stateful = pods.iter().filter_map(|pod| match pod.controller()? {
        (Kind::StatefulSet, name) => Some((*pod, name)),
        _ => None,
    });
    if implied == ImpliedAction::ChangePodTemplate {
        let stuck = stateful.clone().find(|(pod, _)| !pod.is_ready());
        return (Vec::new(), stuck.map(|(pod, _)| replace_pod(pod)));
    }

    let mut is_known = !pods.is_empty() && pods.iter().all(|pod| pod.owner.is_some());
    let mut precautions = Vec::new();
    for (pod, name) in stateful {
        let set = input.stateful_sets.get(&pod.meta.namespace, name);
        match set.map(|set| &set.when_scaled) {
            Some(policy) if policy.is(ReclaimPolicy::Retain) => {}
            Some(policy) if policy.is(ReclaimPolicy::Delete) => {
                precautions.push(Action::RetainClaims(WorkloadRef {
                    object: ObjectRef::new(Kind::StatefulSet, &pod.meta.namespace, name),
                    pod: ObjectRef::from_object(pod),
                }));
            }
            _ => is_known = false,
        }
    }
    precautions.dedup();
    if !is_known && !is_protected {
        step.risks.extend(known_error::implied_risk(rule));
    }
    (precautions, None)
}

/// Returns the check for Terminating PVCs, if a command of the rule stops the failing pod, which
/// would complete their deletion, unless the input has the PVs and the manifests of the
/// namespace's PVCs.
fn review_deletions(
    fix: &Fix,
    rule: &Rule,
    diagnostic: &Diagnostic,
    input: &ObservedState,
) -> Option<Action> {
    // If the fix was simulated, it already has the checks that it needs.
    let is_simulated = |action: &Action| matches!(action.inner(), Action::Scale(..));
    let is_observed = input.lists(Kind::Pv)
        && input
            .claims
            .in_namespace(&diagnostic.namespace)
            .any(|claim| claim.meta.has_manifest);
    (rule.stops_pods() && !is_observed && !fix.actions.iter().any(is_simulated))
        .then(|| Action::ReviewDeletions(Some(diagnostic.namespace.clone())))
}

/// Returns the step that makes a StatefulSet apply a new template to a pod that is not Ready. It
/// has no command, because the user decides whether the template is changed.
fn replace_pod(pod: &Pod) -> Step<Text> {
    let name = pod.name();
    let instruction = localized!(
        "Pod テンプレートを変更した場合は、Pod {name} を削除します。StatefulSet は、Ready でない Pod を置き換えません。",
        "If you changed the pod template, delete Pod {name}. A StatefulSet does not replace a pod that is not Ready."
    );
    Step::supporting(ManualStep::Other, instruction)
}

/// Returns the steps that give a PVC the Released PV that an earlier PVC of its name had. There are
/// none if the PVC is bound, or if it is not clear which PV that is.
pub(crate) fn reclaim(index: &Index<'_>, namespace: &str, claim: &str) -> Vec<Action> {
    let current = index.observed.claims.get(namespace, claim);
    // A PVC that is bound, or that names another PV, cannot bind to this one.
    let requested = current.and_then(|claim| non_empty(&claim.volume));
    let volumes = index.released_volumes(namespace, claim);
    let volumes = volumes.filter(|pv| requested.is_none_or(|name| name == pv.meta.name));
    let [volume] = Vec::from_iter(volumes)[..] else {
        return Vec::new();
    };
    let status = current.and_then(|claim| claim.status.value());
    if status.is_some_and(|status| *status != ClaimStatus::Pending) {
        return Vec::new();
    }
    let reference = VolumeRef::new(&volume.meta.name, namespace, claim);
    let may_be_deleted = !volume.reclaim.is(ReclaimPolicy::Retain);
    let retain = may_be_deleted.then(|| Action::RetainVolume(reference.clone()));
    Vec::from_iter(retain.into_iter().chain([Action::ReclaimVolume(reference)]))
}

/// Returns the fix for PVs that are about to disappear: keep their volumes, and create them again.
pub(crate) fn recreate_volumes(input: &ObservedState, names: &[&str]) -> Fix {
    let retain = |name: &&str| {
        // The PV may be gone right after the patch, so one command also saves it.
        let command = safe_name(name).map(|name| {
            let retain = patch(&format!("pv {name}"), RETAIN_PATCH);
            let options = cluster_options(input);
            format!("kubectl {retain} -o yaml{options} > tsunagu.pv.{name}.yaml")
        });
        Step {
            instruction: localized!(
                "データを残すため、PV {name} を Retain にし、そのマニフェストを保存します。",
                "To keep the data, set PV {name} to Retain, and save its manifest."
            ),
            manual: command.is_none().then_some(ManualStep::Other),
            command,
            ..Step::default()
        }
    };
    let recreate = localized!(
        "PV がなくなったら、同じ名前と volumeHandle で再作成します。保存したマニフェストから claimRef.uid と finalizers を削除して使います。",
        "Once a PV is gone, recreate it with the same name and volumeHandle: use the saved manifest, without claimRef.uid and finalizers."
    );
    let recreate = Step::manual(ManualStep::Other, recreate);
    Fix {
        steps: names.iter().map(retain).chain([recreate]).collect(),
        ..Fix::default()
    }
}
