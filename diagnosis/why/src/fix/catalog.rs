//! Turns the fix of a catalog rule into a plan for the objects in the input.

use super::script::{manual_step, original_replicas};
use super::{Fix, diagnose_again};
use crate::diagnostic::action::{Action, Advice};
use crate::diagnostic::known_error::{Placeholders, instruction};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{Diagnostic, LocalizedFix, ManualStep, Plan, RiskKind};
use crate::evidence::{Source, infer_owner, is_driver_name};
use crate::text::localized;
use tsunagu_catalog::{self as catalog, Rule};
use tsunagu_convert::shell::{is_object_name, namespace_option, save, with_cluster_options};
use tsunagu_convert::{Index, ObjectRef, VolumeRef, workload_key};
use tsunagu_effects::Change;
use tsunagu_i18n::{Lang, Text};
use tsunagu_parser::observed::{FormatObject, Kind, ObservedState, Pod};
use tsunagu_parser::unnamed::Unnamed;

/// The objects that the steps of a rule act on.
struct Targets<'s> {
    input: &'s ObservedState,
    names: Placeholders,
    namespace: String,
    /// The failing pod, or the pods that use the failing PVC.
    pods: Vec<&'s Pod>,
    /// The pod that a command may name.
    pod: Option<ObjectRef>,
    /// The workload that a command may name.
    workload: Option<ObjectRef>,
}

/// Replaces the main step of a plan with the fix of a rule. Returns that plan, and one for each
/// alternative of the rule.
pub(super) fn follow_rule(
    mut plan: Plan,
    rule: &'static Rule,
    diagnostic: &Diagnostic,
    index: &Index<'_>,
) -> (Plan, Vec<Plan>) {
    let targets = Targets::new(diagnostic, index);
    let fixes = rule.fixes();
    let main = plan.steps.iter().position(|it| it.instruction.is_main());
    let main = main.unwrap_or_default();
    let replaced = plan.steps.remove(main);
    let mut steps = targets.steps(rule, &fixes[0], manual_step(&replaced.action));
    steps[0].risks.extend(replaced.risks);
    // The simulated repair has no sentence, and is kept for the picture.
    let repair = Some(replaced.action).filter(Action::is_repair);
    steps.extend(repair.map(PlannedStep::implied));
    plan.steps.splice(main..main, steps);
    plan.steps.extend(targets.replace_stuck_pod(&fixes[0]));

    let alternatives = fixes[1..].iter().map(|fix| {
        let steps = targets.steps(rule, fix, ManualStep::Other).into_iter();
        Plan {
            rule: Some(rule),
            ..Plan::from_steps(steps.chain(targets.replace_stuck_pod(fix)))
        }
    });
    (plan, alternatives.collect())
}

/// Returns a plan that deletes the failing pod instead of restarting its workload, for a rollout
/// that would not reach the pod. `has_others` is whether more pods have the error.
pub(super) fn without_rollout(
    mut plan: Plan,
    subject: &ObjectRef,
    has_others: bool,
) -> Option<Plan> {
    let mut steps = plan.steps.iter_mut().filter(|_| subject.kind == Kind::Pod);
    let step = steps.find(|it| restarted_workload(&it.action).is_some())?;
    step.action = Action::DeletePod(subject.clone());
    let again = localized!(
        "新しい Pod が起動したら、次の Pod のためにもう一度診断します。",
        "Once the new pod runs, run the diagnosis again for the next pod."
    );
    plan.steps.extend(has_others.then(|| diagnose_again(again)));
    Some(plan)
}

/// Returns the workload of an action that is the `kubectl rollout restart` of a rule.
pub(super) fn restarted_workload(action: &Action) -> Option<&ObjectRef> {
    match &action.advice()?.changes[..] {
        [Change::Restart(workload)] if workload.kind != Kind::Pod => Some(workload),
        _ => None,
    }
}

/// Returns what takes the place of a rule's fix after which the pod `lost` does not come back.
pub(super) fn withheld(lost: &ObjectRef) -> Plan {
    let pod = match lost.kind {
        Kind::Pod => &lost.name,
        _ => Unnamed::OtherPod.name(),
    };
    let option = namespace_option(&lost.namespace);
    let first = localized!(
        "まだ Pod を停止しないでください。通常の修正をシミュレートすると、Pod {pod} が復帰しません。先にその原因を解消します。原因は tsunagu what-if delete pod {pod}{option} で確認できます。",
        "Do not stop any pod yet: in a simulation of the usual fix, Pod {pod} does not come back. First resolve the reason, which tsunagu what-if delete pod {pod}{option} shows."
    );
    let again = localized!(
        "もう一度診断すると、このエラーの修正が表示されます。",
        "Run the diagnosis again, for the fix of this error."
    );
    let mut plan = Plan::manual(ManualStep::Other, first);
    plan.steps.push(diagnose_again(again));
    plan
}

impl LocalizedFix {
    /// Returns the fix of a rule and its alternatives with all their precautions, for a reader whose
    /// cluster is not known.
    #[must_use]
    pub fn of_rule(rule: &Rule, lang: Lang) -> Vec<LocalizedFix> {
        let fixes = rule.fixes().into_iter();
        Vec::from_iter(fixes.map(|steps| LocalizedFix::of_steps(rule, &steps, lang)))
    }

    fn of_steps(rule: &Rule, steps: &[&catalog::Step], lang: Lang) -> LocalizedFix {
        let input = ObservedState::default();
        let targets = Targets::unknown(&input, "NAMESPACE");
        let plan = Plan::from_steps(targets.steps(rule, steps, ManualStep::Other));
        let subject = ObjectRef::new(Kind::Other, "", "");
        Fix::check(&Index::new(&input), &subject, plan).localized(&input, lang)
    }
}

impl<'s> Targets<'s> {
    fn unknown(input: &'s ObservedState, namespace: &str) -> Targets<'s> {
        Targets {
            input,
            names: Placeholders::default(),
            namespace: namespace.into(),
            pods: Vec::new(),
            pod: None,
            workload: None,
        }
    }

    fn new(diagnostic: &Diagnostic, index: &Index<'s>) -> Targets<'s> {
        let (input, subject) = (index.observed, diagnostic.subject());
        let source = diagnostic.known_error.as_ref().map(|error| error.source);
        if source == Some(Source::Controller) {
            return Targets::unknown(input, "NAMESPACE");
        }
        let pods = match subject.kind {
            Kind::Pod => Vec::from_iter(subject.find(&input.pods)),
            Kind::Pvc => index.users_of(&subject),
            _ => Vec::new(),
        };
        // A command names the pods to stop only if the error is theirs and their owner is known.
        let is_confirmed = source == Some(Source::Object) && !is_driver_name(&diagnostic.object);
        let confirmed = if is_confirmed { &pods[..] } else { &[] };
        let pod = match confirmed {
            [pod] if pod.owner.is_some() => Some(ObjectRef::from_object(*pod)),
            _ => None,
        };
        let mut workloads = confirmed.iter().map(|pod| confirmed_workload(input, pod));
        let workload = workloads.next().flatten();
        let workload = workload.filter(|first| workloads.all(|it| it.as_ref() == Some(first)));
        let [pod, workload] = [pod, workload].map(|it| it.filter(|it| is_object_name(&it.name)));
        let names = Placeholders::new(diagnostic, input);
        Targets {
            input,
            namespace: names.get("NAMESPACE").unwrap_or_default().into(),
            names,
            pods,
            pod,
            workload,
        }
    }

    /// Converts one fix of a rule. `first` is the kind of work that its first step stands for.
    fn steps(&self, rule: &Rule, fix: &[&catalog::Step], first: ManualStep) -> Vec<PlannedStep> {
        let kinds = [first]
            .into_iter()
            .chain(std::iter::repeat(ManualStep::Other));
        Vec::from_iter(fix.iter().zip(kinds).map(|(step, kind)| {
            let by_hand = step.by_hand.iter().flat_map(|action| self.changes(*action));
            let changes = step.action.map_or_else(Vec::new, |it| self.changes(it));
            // If the command has a placeholder, the user is likely to fill in the failing pods.
            let guessed = changes.iter().any(Targets::stops_unnamed_pods);
            let guessed = guessed.then(|| self.changes(catalog::Action::StopPods));
            let command = self.command(step);
            let saved = command.as_ref().and_then(|it| it.rsplit_once(" > "));
            let saved = saved.filter(|(read, _)| read.starts_with("kubectl "));
            let advice = Advice {
                saved_file: saved.map(|(_, file)| file.into()),
                command: saved
                    .map(|(read, file)| save(read, file))
                    .or(command.clone()),
                yaml: step.yaml.as_ref().map(|it| self.names.fill(it.trim_end())),
                possible_changes: by_hand.chain(guessed.into_iter().flatten()).collect(),
                changes,
                ..Advice::new(kind)
            };
            let Text { ja, en } = instruction(step);
            let [ja, en] = [ja, en].map(|it| self.names.fill_mentions(&it));
            let risk = rule.risk_of(step).cloned();
            PlannedStep {
                risks: Vec::from_iter(risk.map(|it| RiskKind::SideEffect.risk(it))),
                ..PlannedStep::main(Text { ja, en }, advice)
            }
        }))
    }

    /// Returns the step that a stuck pod of a StatefulSet needs, if a fix changes its template.
    fn replace_stuck_pod(&self, fix: &[&catalog::Step]) -> Option<PlannedStep> {
        let mut actions = fix.iter().flat_map(|step| step.actions());
        actions.find(|it| *it == catalog::Action::ChangePodTemplate)?;
        let is_stuck = |pod: &&&Pod| {
            !pod.is_ready() && matches!(pod.controller(), Some((Kind::StatefulSet, _)))
        };
        let name = self.pods.iter().find(is_stuck)?.name();
        let instruction = localized!(
            "Pod テンプレートを変更した場合は、Pod {name} を削除します。StatefulSet は、Ready でない Pod を置き換えません。",
            "If you changed the pod template, delete Pod {name}. A StatefulSet does not replace a pod that is not Ready."
        );
        let advice = Advice::new(ManualStep::Other);
        Some(PlannedStep::supporting(instruction, advice))
    }

    fn stops_unnamed_pods(change: &Change) -> bool {
        let (Change::Stop(object) | Change::Restart(object) | Change::Scale(object, _)) = change
        else {
            return false;
        };
        object.kind == Kind::Other || object.name == Unnamed::OtherPod.name()
    }

    fn command(&self, step: &catalog::Step) -> Option<String> {
        let mut names = self.names.clone();
        if step.action.is_some() {
            let workload = self.workload.as_ref();
            let replicas = workload.and_then(|it| original_replicas(self.input, it));
            names.set("POD_NAME", self.pod.as_ref().map(|it| it.name.clone()));
            names.set(
                "WORKLOAD",
                workload.map(|it| it.kind.format_object(&it.name)),
            );
            names.set("REPLICAS", replicas.map(|count| count.to_string()));
        }
        Some(with_cluster_options(
            &names.fill(step.command()?),
            self.input,
        ))
    }

    /// Returns the changes that an action stands for.
    fn changes(&self, action: catalog::Action) -> Vec<Change> {
        use catalog::Action::*;
        let object = |kind, name| ObjectRef::new(kind, &self.namespace, name);
        let name = |placeholder| self.names.get(placeholder);
        let workload = (self.workload.clone()).unwrap_or_else(|| object(Kind::Other, ""));
        let node = ObjectRef::new(Kind::Node, "", name("NODE_NAME").unwrap_or_default());
        let claim = object(Kind::Pvc, name("PVC_NAME").unwrap_or_default());
        let volume = match name("PV_NAME").and_then(|name| self.input.volumes.get("", name)) {
            Some(volume) => VolumeRef::from_volume(volume),
            None => VolumeRef {
                name: name("PV_NAME").unwrap_or(Unnamed::Volume.name()).into(),
                claim: claim.clone(),
            },
        };
        let pods = self.pods.iter().map(|pod| ObjectRef::from_object(*pod));
        vec![match action {
            StopWorkload => Change::Scale(workload, 0),
            StartWorkload => Change::ScaleBack(workload),
            RestartWorkload => Change::Restart(workload),
            UseRecreateStrategy => Change::MayStop(workload),
            ChangePodTemplate if self.workload.is_some() => Change::Restart(workload),
            ChangePodTemplate | StopPods => return pods.map(Change::Restart).collect(),
            DeletePod => Change::Stop(
                (self.pod.clone()).unwrap_or_else(|| object(Kind::Pod, Unnamed::OtherPod.name())),
            ),
            DrainNode => Change::Evict(node),
            TaintOutOfService => Change::Stop(node),
            RetainPv => Change::Retain(volume),
            ReservePv | ReclaimPv => Change::Reserve(volume),
            RecreatePv => Change::RecreateVolume(volume),
            CreateVolume => Change::CreateVolume,
            RecreatePvc | RestorePvc => {
                let create = Change::CreateClaim {
                    claim: claim.clone(),
                    matches_volume: action == RestorePvc,
                };
                let volume = (action == RecreatePvc).then_some(Change::CreateVolume);
                let scheduled = self.pods.iter().filter(|pod| pod.node_name().is_some());
                let stops = scheduled.map(|pod| Change::Restart(ObjectRef::from_object(*pod)));
                let changes = stops.chain([Change::Delete(claim), create]);
                return changes.chain(volume).collect();
            }
            // Neither stops a pod nor removes data.
            ClearClaimRef | ExpandPvc => return Vec::new(),
        }]
    }
}

/// Returns the Deployment or StatefulSet of a pod, if the input shows its owner.
fn confirmed_workload(input: &ObservedState, pod: &Pod) -> Option<ObjectRef> {
    let (kind, namespace, name) = workload_key(pod)?;
    let (_, controller) = pod.controller()?;
    let is_confirmed = match input.replica_sets.get(namespace, controller) {
        _ if kind == Kind::StatefulSet => true,
        Some(set) => set.deployment() == Some(name),
        // A ReplicaSet without a template hash does not belong to a Deployment.
        None => infer_owner(pod.name()).is_some_and(|owner| owner.name == controller),
    };
    is_confirmed.then(|| ObjectRef::new(kind, namespace, name))
}
