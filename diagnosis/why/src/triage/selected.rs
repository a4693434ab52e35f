//! Diagnoses the objects that the user asked about.

use super::known_errors;
use super::known_errors::finding::{self, Finding};
use super::scope::{Gap, Group, Scope};
use super::{
    Explainer, MAX_DIAGNOSTICS, diagnose, diagnose_blocked, diagnose_unblocked, drain, grouping,
    healthy, inconclusive, rejected, report_limit, sort_by_severity, with_namespace,
};
use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, PodLifecycle, Subject};
use crate::selection::{Selection, Target};
use crate::simulation::Resolution;
use crate::text::localized;
use std::cell::OnceCell;
use std::collections::HashSet;
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{
    FormatObject, Kind, Node, ObservedState, Pod, Workload, lines, text,
};

const DISK_PRESSURE_TAINT: &str = "node.kubernetes.io/disk-pressure";

/// Diagnoses each target in turn, whether or not it is blocked.
///
/// # Errors
/// Returns the first target that matches nothing. A resource type without any objects is an error
/// only if no other target produces a diagnostic.
pub(crate) fn diagnostics<'t>(
    observed: &ObservedState,
    selection: &'t Selection,
) -> Result<Vec<Diagnostic>, &'t Target> {
    let evidence = Evidence::new(observed);
    let explainer = Explainer::new(&evidence);
    let known_errors = KnownErrors::new(&explainer);
    let namespace = selection.namespace.as_deref().unwrap_or_default();
    let mut diagnostics = Vec::new();
    let mut empty_type = None;
    for target in &selection.targets {
        let scopes = Scope::resolve(&evidence, namespace, target);
        if scopes.is_empty() {
            match target {
                // As in `kubectl get deploy,sts`, one of several types may have no objects.
                Target::Type(_) => empty_type = empty_type.or(Some(target)),
                _ => return Err(target),
            }
        }
        for scope in scopes {
            diagnostics.extend(match scope {
                Scope::Named(subjects) => {
                    let named = subjects
                        .iter()
                        .map(|subject| diagnose_subject(&explainer, *subject));
                    known_errors.add_to(named.collect(), &[])
                }
                Scope::Group(group) => diagnose_group(&explainer, &known_errors, namespace, &group),
            });
        }
    }
    remove_duplicates(&mut diagnostics);
    match empty_type {
        Some(target) if diagnostics.is_empty() => Err(target),
        _ => Ok(diagnostics),
    }
}

/// Drops each diagnostic whose objects have all been reported before.
fn remove_duplicates(diagnostics: &mut Vec<Diagnostic>) {
    let mut seen = HashSet::new();
    diagnostics.retain(|diagnostic| {
        let mut has_new_object = false;
        for object in diagnostic.also_affected.iter().chain([&diagnostic.object]) {
            if seen.insert((diagnostic.namespace.clone(), object.clone())) {
                has_new_object = true;
            }
        }
        has_new_object
    });
}

fn diagnose_subject(explainer: &Explainer<'_>, subject: Subject<'_>) -> Diagnostic {
    let diagnostic =
        diagnose(explainer, subject).unwrap_or_else(|| diagnose_unblocked(explainer, subject));
    with_namespace(subject.meta(), diagnostic)
}

fn is_about_same_object(a: &Diagnostic, b: &Diagnostic) -> bool {
    a.object == b.object
        && (a.namespace.is_empty() || b.namespace.is_empty() || a.namespace == b.namespace)
}

/// The known errors in the input, which are looked up once for all targets.
struct KnownErrors<'a> {
    explainer: &'a Explainer<'a>,
    findings: Vec<Finding<'a>>,
    /// The diagnostics of all blocked objects, selected or not. An error in a log is attributed to
    /// an object only if it cannot be about another one.
    all_blocked: OnceCell<Vec<Diagnostic>>,
}

impl<'a> KnownErrors<'a> {
    fn new(explainer: &'a Explainer<'a>) -> KnownErrors<'a> {
        KnownErrors {
            explainer,
            findings: finding::find(explainer.evidence),
            all_blocked: OnceCell::new(),
        }
    }

    /// Adds known errors to the selected diagnostics. Each error is attributed to the same object
    /// as when the whole input is diagnosed. Errors about `workloads` themselves are appended.
    fn add_to(
        &self,
        mut selected: Vec<Diagnostic>,
        workloads: &[(Kind, &Workload)],
    ) -> Vec<Diagnostic> {
        let evidence = self.explainer.evidence;
        if self.findings.is_empty() {
            return selected;
        }
        let all_blocked = self
            .all_blocked
            .get_or_init(|| diagnose_blocked(self.explainer, evidence.observed.pods.iter()));
        let is_healthy = |diagnostic: &Diagnostic| diagnostic.resolution == Resolution::Healthy;
        let unhealthy = || selected.iter().filter(|diagnostic| !is_healthy(diagnostic));
        let others = all_blocked
            .iter()
            .filter(|other| !unhealthy().any(|diagnostic| is_about_same_object(diagnostic, other)));
        let mut problems: Vec<Diagnostic> = unhealthy().chain(others).cloned().collect();
        let separate = known_errors::explain(evidence, &self.findings, &mut problems);
        for problem in &mut problems {
            super::last_resort::use_log(evidence, problem);
        }

        // `problems` starts with the unhealthy diagnostics of `selected`, in the same order.
        let mut problems = problems.into_iter();
        for diagnostic in &mut selected {
            let explained = if is_healthy(diagnostic) {
                let mut errors = separate.iter();
                errors
                    .find(|error| is_about_same_object(error, diagnostic))
                    .cloned()
            } else {
                problems.next()
            };
            if let Some(explained) = explained {
                *diagnostic = explained;
            }
        }
        selected.extend(separate.into_iter().filter(|error| {
            workloads.iter().any(|(kind, Workload { meta, .. })| {
                error.object == kind.format_object(&meta.name) && meta.may_be_in(&error.namespace)
            })
        }));
        selected
    }

    /// Returns whether the input contains an error that does not identify its object. Such an error
    /// may be about any of the selected objects.
    fn has_unattributed(&self) -> bool {
        let evidence = self.explainer.evidence;
        let unnamed_pod = evidence.observed.pods.get("", "");
        let is_unattributed = |finding: &Finding<'_>| {
            finding.scope != finding::Scope::Etcd && finding.name.is_empty()
        };
        unnamed_pod.is_some_and(|pod| evidence.is_blocked(Subject::Pod(pod)))
            || self.findings.iter().any(is_unattributed)
    }
}

/// Returns a diagnostic for each problem in a group, or a single summary if there is none.
fn diagnose_group(
    explainer: &Explainer<'_>,
    known_errors: &KnownErrors<'_>,
    namespace: &str,
    group: &Group<'_>,
) -> Vec<Diagnostic> {
    let evidence = explainer.evidence;
    let (blocked, unblocked): (Vec<_>, Vec<_>) = subjects_to_diagnose(evidence, group)
        .into_iter()
        .partition(|subject| evidence.is_blocked(*subject));
    let subjects = blocked.iter().take(MAX_DIAGNOSTICS).chain(&unblocked);
    let mut diagnostics: Vec<_> = subjects
        .map(|subject| diagnose_subject(explainer, *subject))
        .collect();

    let controllers: HashSet<_> = group
        .workloads
        .iter()
        .map(|(kind, workload)| (*kind, &*workload.meta.name, &*workload.meta.namespace))
        .collect();
    let failed_creations =
        rejected::diagnose_failed_creations(evidence, |object| controllers.contains(&object));
    diagnostics.extend(failed_creations.take(MAX_DIAGNOSTICS));
    let candidates = pods_that_may_wait_for(evidence, namespace, &group.nodes);
    diagnostics.extend(diagnose_blocked_by_nodes(
        explainer,
        &candidates,
        &group.nodes,
    ));

    let mentioned: HashSet<&String> = diagnostics.iter().flat_map(mentioned_objects).collect();
    let node_diagnostics: Vec<_> = group
        .nodes
        .iter()
        .map(|node| diagnose_node(node))
        .filter(|diagnostic| {
            diagnostic.resolution == Resolution::Healthy || !mentioned.contains(&diagnostic.object)
        })
        .collect();
    diagnostics.extend(node_diagnostics);

    let mut diagnostics = known_errors.add_to(diagnostics, &group.workloads);
    diagnostics.retain(|diagnostic| diagnostic.resolution != Resolution::Healthy);
    // A Released PV that no PVC asks for matters only if nothing else does.
    let is_orphan = |item: &Diagnostic| {
        (item.cause, item.resolution) == (Cause::ReleasedPv, Resolution::Unknown)
            && item.object.starts_with("pv/")
    };
    if !diagnostics.iter().all(is_orphan) {
        diagnostics.retain(|item| !is_orphan(item));
    }
    remove_duplicates(&mut diagnostics);
    let workloads = group.workloads.iter().copied();
    let incomplete = inconclusive::diagnose_workloads(evidence, workloads, &diagnostics);
    diagnostics.extend(incomplete);
    diagnostics.extend(drain::diagnose(evidence, group.pods()));
    let diagnosed_all_candidates = candidates.len() <= MAX_DIAGNOSTICS;
    if diagnostics.is_empty() && diagnosed_all_candidates {
        return vec![summarize(evidence, known_errors, namespace, group)];
    }

    sort_by_severity(&mut diagnostics);
    let count = diagnostics.len() + blocked.len().saturating_sub(MAX_DIAGNOSTICS);
    diagnostics.truncate(MAX_DIAGNOSTICS);
    diagnostics.extend(report_limit(count.max(candidates.len())));
    grouping::group_by_root_cause(evidence, diagnostics)
}

/// Returns the subjects of a group and the PVCs of its pods, without those that would only repeat
/// another diagnostic.
fn subjects_to_diagnose<'s>(evidence: &Evidence<'s>, group: &Group<'s>) -> Vec<Subject<'s>> {
    let mut pods: Vec<&Pod> = group.pods().collect();
    // A pod that is known only from old events may no longer exist.
    pods.retain(|pod| pod.status.is_some() || evidence.is_blocked(Subject::Pod(pod)));
    // Evicted and completed pods stay in the list long after they have been replaced. Keep them
    // only if the group has no other pods and no nodes to report on.
    let is_current = |pod: &&Pod| {
        !inconclusive::is_ignorable(evidence, pod) || evidence.is_blocked(Subject::Pod(pod))
    };
    if !group.nodes.is_empty() || pods.iter().any(is_current) {
        pods.retain(is_current);
    }

    let blocked_pods = pods
        .iter()
        .filter(|pod| evidence.is_blocked(Subject::Pod(pod)));
    let identity = |subject: Subject<'s>| std::ptr::from_ref(subject.meta());
    // The diagnostic of a blocked pod covers its PVCs, unless they are Terminating or Lost.
    let mut covered: HashSet<_> = blocked_pods
        .flat_map(|pod| evidence.claims_of(pod))
        .filter(|claim| !super::is_terminating_or_lost(claim))
        .map(|claim| identity(Subject::Claim(claim)))
        .collect();
    // Skip a PVC whose status is unknown, which the diagnostic of its pod already reports.
    let mounted_claims = pods
        .iter()
        .flat_map(|pod| evidence.claims_of(pod))
        .filter(|claim| claim.status.is_some())
        .map(Subject::Claim);
    let selected_storage = group
        .subjects
        .iter()
        .copied()
        .filter(|subject| subject.kind() != Kind::Pod);

    let mut subjects: Vec<_> = pods.iter().copied().map(Subject::Pod).collect();
    for subject in selected_storage.chain(mounted_claims) {
        if covered.insert(identity(subject)) {
            subjects.push(subject);
        }
    }
    subjects
}

/// Returns the blocked pods that may be waiting for a volume on one of `nodes`. Pods with a volume
/// that is attached to one of these nodes come first, because only the first `MAX_DIAGNOSTICS` are
/// diagnosed.
fn pods_that_may_wait_for<'s>(
    evidence: &Evidence<'s>,
    namespace: &str,
    nodes: &[&Node],
) -> Vec<&'s Pod> {
    if nodes.is_empty() {
        return Vec::new();
    }
    let may_wait = |pod: &&Pod| {
        pod.meta.may_be_in(namespace)
            && !pod.claims.as_ref().is_some_and(Vec::is_empty)
            && evidence.is_blocked(Subject::Pod(pod))
            && evidence.lifecycle(pod) != PodLifecycle::Failing
    };
    let names: HashSet<&str> = nodes.iter().map(|node| &*node.meta.name).collect();
    let is_attached_there = |pod: &Pod| {
        let claims = evidence.claims_of(pod).into_iter();
        claims
            .filter_map(|claim| text(&claim.volume))
            .flat_map(|volume| evidence.index.attachments(volume))
            .any(|attachment| text(&attachment.node).is_some_and(|node| names.contains(node)))
    };
    let mut pods: Vec<&Pod> = evidence.observed.pods.iter().filter(may_wait).collect();
    pods.sort_by_cached_key(|pod| !is_attached_there(pod));
    pods
}

/// Diagnoses the pods in `candidates`, and any PVCs and PVs, that are blocked because of `nodes`.
/// If there are none, diagnoses the overdue attachments of the nodes.
fn diagnose_blocked_by_nodes<'s>(
    explainer: &Explainer<'s>,
    candidates: &[&'s Pod],
    nodes: &[&Node],
) -> Vec<Diagnostic> {
    if nodes.is_empty() {
        return Vec::new();
    }
    let evidence = explainer.evidence;
    let names: HashSet<&str> = nodes.iter().map(|node| &*node.meta.name).collect();
    let is_selected = |object: &String| {
        let name = object.strip_prefix("node/");
        name.is_some_and(|name| names.contains(name))
    };
    let mut diagnostics = diagnose_blocked(explainer, candidates.iter().copied());
    diagnostics.retain(|diagnostic| mentioned_objects(diagnostic).any(is_selected));
    if diagnostics.is_empty() {
        let attachments = evidence
            .observed
            .attachments
            .iter()
            .filter(|attachment| text(&attachment.node).is_some_and(|node| names.contains(node)))
            .filter_map(|attachment| inconclusive::diagnose_attachment(evidence, attachment));
        diagnostics.extend(attachments);
    }
    diagnostics
}

/// Returns the objects in the chain of causes of a problem.
fn mentioned_objects(diagnostic: &Diagnostic) -> impl Iterator<Item = &String> {
    diagnostic.reasons.iter().flat_map(|reason| &reason.objects)
}

/// Reports the state of a node itself.
fn diagnose_node(node: &Node) -> Diagnostic {
    if node.status.is_none() {
        return inconclusive::report_missing_status(Kind::Node, &node.meta);
    }
    let name = &node.meta.name;
    let mut taints = node.taints.iter().flatten();
    let (summary, source_lines) = if !node.is_ready() {
        let summary = localized!(
            "ノード {name} は NotReady です。",
            "Node {name} is NotReady."
        );
        (summary, lines(&node.status))
    } else if let Some(taint) = taints.find(|taint| taint.value.key == DISK_PRESSURE_TAINT) {
        let summary = localized!(
            "ノード {name} は DiskPressure の状態です。",
            "Node {name} is under disk pressure."
        );
        (summary, (taint.line, taint.line))
    } else {
        return healthy::report_not_blocked(Kind::Node, name, Some("Ready".into()));
    };
    let reason = localized!(
        "このノードが原因でボリュームを待っている Pod は、見つかりませんでした。",
        "No pod appears to be waiting for a volume because of this node."
    );
    inconclusive::inconclusive(Kind::Node, &node.meta, summary, reason, source_lines)
}

/// Reports a group in which no problem was found. The result is inconclusive rather than healthy if
/// the input is too incomplete to rule out a problem.
fn summarize(
    evidence: &Evidence<'_>,
    known_errors: &KnownErrors<'_>,
    namespace: &str,
    group: &Group<'_>,
) -> Diagnostic {
    let name = &group.name;
    let is_counted =
        |subject: &&Subject<'_>| !matches!(subject, Subject::Pod(pod) if pod.status.is_none());
    let count = group.subjects.iter().filter(is_counted).count();
    let expects_pods = group
        .workloads
        .iter()
        .any(|(_, workload)| workload.replicas > 0);
    let lacks_pods = count == 0 && (expects_pods || !evidence.observed.lists(Kind::Pod));

    let summary = localized!(
        "{name}: ブロックされているものはありません。",
        "{name}: nothing is blocked."
    );
    let reason = match namespace {
        "" => localized!("確認したオブジェクト: {count}", "Objects checked: {count}"),
        _ => localized!(
            "Namespace {namespace} で確認したオブジェクト: {count}",
            "Objects checked in namespace {namespace}: {count}"
        ),
    };
    let mut diagnostic = Diagnostic::healthy(name.clone(), summary).with_reason(reason);
    diagnostic.namespace = namespace.into();

    let caveat = if lacks_pods {
        localized!(
            "その Pod は 1 つも見つかりませんでした。",
            "None of its pods was found."
        )
    } else if let Some(gap) = group.gap {
        describe_gap(gap, namespace)
    } else if known_errors.has_unattributed() {
        localized!(
            "入力には、どのオブジェクトのものか分からないエラーがあります。対象を指定せずに実行すると表示されます。",
            "An error in the input does not name its object. To see it, run the diagnosis without a target."
        )
    } else {
        healthy::qualify(evidence, std::slice::from_mut(&mut diagnostic));
        return diagnostic;
    };
    diagnostic.resolution = Resolution::Unknown;
    diagnostic.cause = Cause::Unknown;
    diagnostic.finding = localized!(
        "{name}: 問題がないかどうかは判断できません。",
        "{name}: no problem was found, but one cannot be ruled out."
    );
    diagnostic.with_outlook(caveat)
}

fn describe_gap(gap: Gap, namespace: &str) -> Text {
    match gap {
        Gap::Labels => localized!(
            "ラベルが分からない Pod は確認していません。ラベルは YAML と JSON からだけ読み取ります。",
            "Some pods were not checked, because labels are read only from YAML and JSON."
        ),
        Gap::Node => localized!(
            "Node オブジェクトが見つからないため、ノードの状態は不明です。",
            "The Node object was not found, so the status of the node is unknown."
        ),
        Gap::OtherNamespaces => localized!(
            "確認したのは Namespace {namespace} の Pod だけです。すべて確認するには -A を指定してください。",
            "Only the pods in namespace {namespace} were checked. To check all namespaces, use -A."
        ),
    }
}
