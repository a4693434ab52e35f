//! Diagnoses a drain that a PodDisruptionBudget blocks.
//!
//! Source: Kubernetes v1.36, `pkg/registry/core/pod/storage/eviction.go`.

use super::MAX_DIAGNOSTICS;
use crate::diagnostic::action::Advice;
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{Cause, Diagnostic, ManualStep, Plan, RiskKind};
use crate::evidence::{Evidence, PodLifecycle, is_driver_name};
use crate::simulation::Resolution;
use crate::text::localized;
use std::collections::BTreeMap;
use tsunagu_convert::ObjectRef;
use tsunagu_convert::is_accessible;
use tsunagu_convert::shell::{cluster_options, is_object_name, namespace_option, patch, safe_name};
use tsunagu_effects::Change;
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{
    DisruptionBudget, FormatObject, Kind, Node, ObservedState, Pod, lines,
};
use tsunagu_parser::unnamed::Unnamed;

/// How the API server refuses an eviction, up to an apostrophe that logs may escape.
const REFUSAL: &str = "Cannot evict pod as it would violate the pod";
/// Allows one disruption, whichever field the budget uses.
const RELAXED_SPEC: &str = r#"{"minAvailable":null,"maxUnavailable":1}"#;

/// Diagnoses each budget that keeps one of `pods` on a cordoned node.
pub(super) fn diagnose<'s>(
    evidence: &Evidence<'s>,
    pods: impl Iterator<Item = &'s Pod>,
) -> Vec<Diagnostic> {
    let observed = evidence.observed;
    let (mut blocked, mut overlaps) = (BTreeMap::new(), BTreeMap::new());
    for pod in pods {
        let node = pod
            .node_name()
            .and_then(|name| observed.nodes.get("", name));
        if let Some(node) = node.filter(|node| node.is_cordoned() && node.is_ready())
            && is_subject_to_budgets(evidence, pod)
            && !matches!(pod.controller(), Some((Kind::DaemonSet | Kind::Node, _)))
        {
            let budgets = observed.budgets.in_namespace(&pod.meta.namespace);
            let is_applied =
                |it: &&DisruptionBudget| it.meta.has_manifest || !it.is_status_outdated;
            let mut budgets = budgets.filter(is_applied).filter(|it| it.covers(pod));
            let Some(budget) = budgets.next() else {
                continue;
            };
            let key = (&budget.meta.namespace, &budget.meta.name);
            if let Some(other) = budgets.next() {
                overlaps
                    .entry(key)
                    .or_insert_with(|| report_overlap([budget, other], pod, node));
            } else if refuses(budget, pod) {
                blocked
                    .entry(key)
                    .or_insert((budget, Vec::new()))
                    .1
                    .push((pod, node));
            }
        }
    }
    let blocked = blocked
        .into_values()
        .map(|(budget, pods)| report(evidence, budget, &pods));
    overlaps
        .into_values()
        .chain(blocked)
        .take(MAX_DIAGNOSTICS)
        .collect()
}

fn is_subject_to_budgets(evidence: &Evidence<'_>, pod: &Pod) -> bool {
    match evidence.lifecycle(pod) {
        PodLifecycle::Running => true,
        // A pod whose image is missing is still Pending, and can always be evicted.
        PodLifecycle::Failing => pod.phase_running || !pod.meta.has_manifest,
        _ => false,
    }
}

/// The Eviction API rejects a pod with several budgets, whatever they allow.
fn report_overlap(budgets: [&DisruptionBudget; 2], pod: &Pod, node: &Node) -> Diagnostic {
    let [first, second] = budgets.map(|it| &it.meta.name);
    let (namespace, pod, node) = (&pod.meta.namespace, pod.name(), &node.meta.name);
    let summary = localized!(
        "{node} は cordon されていますが、{pod} に複数の PodDisruptionBudget があるため、ドレインできません。",
        "{node} is cordoned, but cannot be drained: Pod {pod} has more than one PodDisruptionBudget."
    );
    let reason = localized!(
        "{first} と {second} の両方がこの Pod を選択しているため、中断の許可数にかかわらず退避は拒否されます。",
        "Both {first} and {second} select the pod, so its eviction is refused whatever they allow."
    );
    let advice = storage_advice(namespace, pod).unwrap_or_else(|| {
        localized!(
            "バジェットの所有者と相談し、最も厳しいものだけがこの Pod を選択するようにします。",
            "Agree with the owners of the budgets that only the strictest one selects the pod."
        )
    });
    Diagnostic {
        resolution: Resolution::NeedsAction,
        ..drain_blocked(first, namespace, summary)
    }
    .with_reason(reason)
    .about(&[Kind::Pod.format_object(pod), Kind::Node.format_object(node)])
    .citing(&budgets.map(|it| (it.meta.line, it.meta.line)))
    .with_manual_fix(advice, None, None)
}

/// Returns whether the status of a budget shows that a running pod cannot be evicted.
fn refuses(budget: &DisruptionBudget, pod: &Pod) -> bool {
    match (budget.current_healthy, budget.desired_healthy) {
        _ if budget.is_status_outdated => false,
        (Some(healthy), Some(desired)) if pod.is_ready() => healthy <= desired,
        (Some(healthy), Some(desired)) => !budget.always_evicts_unhealthy && healthy < desired,
        _ => false,
    }
}

fn report(
    evidence: &Evidence<'_>,
    budget: &DisruptionBudget,
    pods: &[(&Pod, &Node)],
) -> Diagnostic {
    let observed = evidence.observed;
    // Relaxing the budget frees all of its pods, so report one that cannot move, if there is one.
    let mut candidates = pods.iter().filter(|_| observed.lists(Kind::Node));
    let pinned = candidates.find_map(|&(pod, node)| {
        let claims = evidence.claims_of(pod).into_iter();
        let mut volumes = claims.filter_map(|claim| evidence.index.volume_of(claim));
        let others = || observed.nodes.iter().filter(|node| node.is_schedulable());
        let volume = volumes
            .find(|pv| pv.topology.is_some() && !others().any(|node| is_accessible(pv, node)))?;
        Some(((pod, node), volume))
    });
    let (pod, node) = pinned.map_or(pods[0], |(pod, _)| pod);
    let (name, namespace) = (&budget.meta.name, &budget.meta.namespace);
    let (pod, node) = (pod.name(), &node.meta.name);
    let [healthy, desired, expected] = [
        budget.current_healthy,
        budget.desired_healthy,
        budget.expected_pods,
    ]
    .map(Option::unwrap_or_default);

    let summary = localized!(
        "{node} は cordon されていますが、PodDisruptionBudget {name} が {pod} の退避を拒否するため、ドレインできません。",
        "{node} is cordoned, but cannot be drained: PodDisruptionBudget {name} blocks the eviction of Pod {pod}."
    );
    let reason = localized!(
        "バジェットは {expected} 個の Pod のうち {desired} 個が Ready であることを要求しており、現在 Ready なのは {healthy} 個です。",
        "The budget needs {desired} of {expected} pods to be Ready, and has {healthy}."
    );
    let mut diagnostic = drain_blocked(name, namespace, summary)
        .with_reason(reason)
        .about(&[Kind::Pod.format_object(pod), Kind::Node.format_object(node)])
        .citing(&[(budget.meta.line, budget.meta.line)]);
    // A budget with room for a disruption blocks only while some of its pods are not Ready.
    if desired >= expected {
        diagnostic.resolution = Resolution::NeedsAction;
    }
    if let Some((_, volume)) = pinned {
        let pv = &volume.meta.name;
        let reason = localized!(
            "PV {pv} を利用できるスケジュール可能なノードがないため、{pod} は退避されると Pending のままになります。",
            "No schedulable node can access PV {pv}, so Pod {pod} would stay Pending if it were evicted."
        );
        diagnostic = diagnostic
            .with_reason(reason)
            .citing(&[lines(&volume.topology)]);
    }
    let advice = if let Some(advice) = storage_advice(namespace, pod) {
        advice
    } else if healthy < expected {
        localized!(
            "バジェットを緩める前に、その対象のうち Ready でない Pod を復旧させます。",
            "Repair the budget's pods that are not Ready before you consider relaxing it."
        )
    } else if pinned.is_some() {
        localized!(
            "{pod} の移動先を用意するか、{node} を uncordon するまでの停止を計画します。それまではバジェットを緩めないでください。PV がノードローカルの場合は、ノードを削除する前にデータをコピーします。",
            "Keep the budget until Pod {pod} has somewhere to run, or can be down until {node} is uncordoned. If the PV is node-local, copy its data before you remove the node."
        )
    } else {
        diagnostic
            .fixes
            .push(relax(observed, Some(name), namespace, Some(node)));
        return diagnostic;
    };
    diagnostic.with_manual_fix(advice, None, None)
}

/// Diagnoses the last eviction that the output of a drain reports as refused and not as completed
/// later. The status of the budgets takes precedence, and so does an `existing` diagnostic of a
/// refusal, which comes from a driver's rule.
pub(super) fn diagnose_output(
    observed: &ObservedState,
    existing: &[Diagnostic],
) -> Option<Diagnostic> {
    let has_status = observed
        .budgets
        .iter()
        .any(|budget| !budget.is_status_outdated)
        && observed.lists(Kind::Pod)
        && observed.lists(Kind::Node);
    if has_status || !observed.unredacted_input.contains(REFUSAL) {
        return None;
    }
    let input = Vec::from_iter(observed.unredacted_input.lines().zip(1..));
    let mut refusals = input.iter().filter(|(text, _)| text.contains(REFUSAL));
    if refusals.any(|&(_, line)| existing.iter().any(|it| it.cites((line, line)))) {
        return None;
    }
    let mut evicted = Vec::new();
    let (pod, namespace, line) = input.iter().rev().find_map(|&(text, line)| {
        evicted.extend(name_between(text, "pod/", " evicted"));
        let text = text.contains(REFUSAL).then(|| text.replace('\\', ""))?;
        let pod =
            name_between(&text, "pods/\"", "\"").or_else(|| name_between(&text, "pod \"", "\""));
        let namespace = name_between(&text, "-n \"", "\"").unwrap_or_default();
        pod.is_none_or(|pod| !evicted.contains(&pod))
            .then(|| (pod.map(String::from), namespace.to_owned(), line))
    })?;
    let node = input.iter().rev().find_map(|(text, _)| {
        [" already cordoned", " cordoned"]
            .iter()
            .find_map(|end| name_between(text, "node/", end))
    });

    let pod = pod.as_deref().unwrap_or(Unnamed::Pod.name());
    let summary = localized!(
        "PodDisruptionBudget が {pod} の退避を拒否しているため、ドレインが完了しません。",
        "The drain cannot finish, because a PodDisruptionBudget blocks the eviction of Pod {pod}."
    );
    let outlook = localized!(
        "ほかのレプリカが Ready になれば続行されます。バジェットが全レプリカを要求している場合は、対処しない限り完了しません。",
        "It continues once other replicas are Ready, but never if the budget requires every replica."
    );
    let reason = localized!(
        "API サーバーが退避を拒否しました。",
        "The API server refused the eviction."
    );
    let mut diagnostic = drain_blocked("", &namespace, summary)
        .with_outlook(outlook)
        .with_reason(reason)
        .citing(&[(line, line)]);
    if let Some(advice) = storage_advice(&namespace, pod) {
        return Some(diagnostic.with_manual_fix(advice, None, None));
    }
    let mut fix = relax(observed, None, &namespace, node);
    let instruction = localized!(
        "中断を許可していないバジェットを探します。Ready でない Pod があれば、代わりにそれを復旧させます。",
        "Find the budget that allows no disruptions. If any of its pods is not Ready, repair that instead."
    );
    let scope = if namespace.is_empty() {
        " -A".into()
    } else {
        namespace_option(&namespace)
    };
    let command = format!("kubectl get pdb,pod{scope}{}", cluster_options(observed));
    let look_up = Advice {
        command: Some(command),
        ..Advice::new(ManualStep::Review)
    };
    let look_up = PlannedStep::supporting(instruction, look_up);
    fix.steps.insert(0, look_up);
    diagnostic.fixes.push(fix);
    Some(diagnostic)
}

/// Returns the advice for a pod of a storage system, whose budget guards the replicas of its data.
fn storage_advice(namespace: &str, pod: &str) -> Option<Text> {
    is_driver_name(&format!("{namespace}-{pod}")).then(|| {
        localized!(
            "この Pod はストレージシステムの一部のようです。バジェットがデータの最後のレプリカを保護している場合があるため、緩めずに、そのシステムのノードメンテナンス手順に従います。",
            "The pod appears to be part of a storage system. Follow its procedure for node maintenance, and keep the budget, which may be guarding the last replica of some data."
        )
    })
}

/// Returns the text between `start` and `end`, if it is a valid name.
fn name_between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    let (name, _) = text.split_once(start)?.1.split_once(end)?;
    is_object_name(name).then_some(name)
}

fn drain_blocked(budget: &str, namespace: &str, summary: Text) -> Diagnostic {
    let object = Kind::DisruptionBudget.format_object(budget);
    Diagnostic {
        namespace: namespace.into(),
        ..Diagnostic::new(object, Resolution::Unknown, Cause::DrainBlocked, summary)
    }
}

/// Returns the fix that relaxes a budget, after checking that the node's pods can move.
fn relax(
    observed: &ObservedState,
    budget: Option<&str>,
    namespace: &str,
    node: Option<&str>,
) -> Plan {
    let budget = budget.and_then(safe_name).unwrap_or("PDB_NAME");
    let namespace = safe_name(namespace).unwrap_or("NAMESPACE");
    let drain = node.map(|node| Change::Evict(ObjectRef::new(Kind::Node, "", node)));
    let node = node.and_then(safe_name).unwrap_or("NODE_NAME");
    let options = cluster_options(observed);
    let check = localized!(
        "tsunagu what-if drain {node} --disable-eviction{options} で、Pod がほかのノードで実行できることを確認します。local PV を使う Pod など、実行できない場合は中止します。",
        "Check that the pod can run elsewhere, with \"tsunagu what-if drain {node} --disable-eviction{options}\". Stop if it cannot, as with a local PV."
    );
    let instruction = localized!(
        "バジェットで中断を 1 つ許可します。オペレーターが管理している場合は、代わりにそのメンテナンス手順に従います。",
        "Let the budget allow one disruption. If an operator owns it, use its maintenance procedure instead."
    );
    let downtime = localized!(
        "すべてのレプリカを必要とするワークロードは、Pod の移動中に停止します。",
        "A workload that needs all its replicas is down while the pod moves."
    );
    let patch = patch(&format!("pdb {budget} -n {namespace}"), RELAXED_SPEC);
    let relax = Advice {
        command: Some(format!("kubectl {patch}{options}")),
        // The drain may still be waiting.
        possible_changes: drain.into_iter().collect(),
        ..Advice::new(ManualStep::Other)
    };
    let mut plan = Plan::from_steps([
        PlannedStep::supporting(check, Advice::new(ManualStep::CheckDrain)),
        PlannedStep::main(instruction, relax),
    ]);
    plan.warn_about(RiskKind::Downtime, [downtime]);
    plan
}
