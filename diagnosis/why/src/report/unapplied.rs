//! Reports the findings of [`check`] as diagnostics, if the input is manifests that have not been
//! applied.

use crate::diagnostic::{
    Cause, Diagnostics, LocalizedDiagnostic, LocalizedFix, LocalizedReason, MANIFESTS, ManualStep,
    RiskKind, Step,
};
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_check::text::Label;
use tsunagu_check::{Application, CheckReport, CheckRule, Finding, Severity, Suggestion, check};
use tsunagu_i18n::Lang;
use tsunagu_parser::observed::{Fact, ObservedState};
use tsunagu_parser::unapplied::Spec;

/// The maximum number of entries in each reported list: findings, errors and unchecked objects.
const MAX_ENTRIES: usize = 50;
/// The maximum number of manifests to check. This keeps the web page responsive, because it reruns
/// the diagnosis after every edit.
const MAX_MANIFESTS: usize = 1000;

/// Checks the input's manifests, and replaces the inconclusive and healthy diagnostics with the
/// result.
///
/// Does nothing if the input also contains cluster state or has nothing to check. If there are more
/// than [`MAX_MANIFESTS`] manifests, only adds a notice that they were not checked.
pub(super) fn add_findings(diagnostics: &mut Diagnostics, observed: &ObservedState, lang: Lang) {
    let errors = &observed.unapplied_errors;
    if (observed.unapplied.is_empty() && errors.is_empty()) || has_cluster_state(observed) {
        return;
    }
    if observed.unapplied.len() > MAX_MANIFESTS {
        let headline = localized!(
            "マニフェストが {MAX_MANIFESTS} 個を超えるため、検査していません。tsunagu check を使ってください。",
            "The input has more than {MAX_MANIFESTS} manifests, so they were not checked. Use \"tsunagu check\"."
        );
        let too_many = LocalizedDiagnostic {
            headline: headline.get(lang).into(),
            ..inconclusive()
        };
        diagnostics.items.insert(0, too_many);
        return;
    }
    let input = Application {
        manifests: &observed.unapplied,
        ..Application::default()
    };
    let report = check(&input, None, lang);
    // If a document is truncated or malformed, a lack of findings proves nothing, because the part
    // that could not be read may cause a failure.
    let is_partial = observed.has_incomplete_document && report.findings.is_empty();
    if is_partial || (report.checked == 0 && report.findings.is_empty() && errors.is_empty()) {
        return;
    }

    let items = &mut diagnostics.items;
    let has_workload = observed
        .unapplied
        .iter()
        .any(|manifest| matches!(manifest.spec, Spec::Workload(..)));
    items.retain(|item| match item.cause {
        Cause::Unknown | Cause::Healthy => false,
        // A workload in the input may be the consumer that the PVC is waiting for.
        Cause::WaitsForFirstConsumer => !has_workload,
        // A guess about a PVC without a status must not come before a finding.
        Cause::NoMatchingVolume if item.resolution == Resolution::Unknown => {
            report.findings.is_empty()
        }
        _ => true,
    });
    // Keep the next steps if there are no findings but the input has other text, which suggests
    // that the manifests have been applied and something is stuck.
    if items.is_empty() && (observed.unparsed_lines.is_empty() || !report.findings.is_empty()) {
        diagnostics.next_steps.clear();
    }
    let diagnosed: Vec<String> = items.iter().map(|item| item.object.clone()).collect();
    let findings = report
        .findings
        .iter()
        .map(|finding| diagnostic(finding, &report, lang));
    items.extend(
        findings
            .filter(|item| !diagnosed.contains(&item.object))
            .take(MAX_ENTRIES),
    );
    if !errors.is_empty() {
        items.push(invalid_manifests(errors, lang));
    } else if items.is_empty() {
        items.push(no_findings(&report, lang));
    }
}

/// Returns whether the input has any state from a real cluster. The check is then skipped, because
/// the cluster that it assumes could contradict that state.
fn has_cluster_state(observed: &ObservedState) -> bool {
    let defined_classes = observed
        .unapplied
        .iter()
        .filter(|manifest| matches!(manifest.spec, Spec::Class(_)));
    !observed.events.is_empty()
        || !observed.nodes.is_empty()
        || !observed.workload_rows.is_empty()
        || observed.classes.iter().count() > defined_classes.count()
        || observed.pods.iter().any(|pod| pod.status.is_some())
        || observed.claims.iter().any(|claim| claim.status.is_some())
        || observed
            .volumes
            .iter()
            .any(|volume| volume.status.is_some())
}

fn cause(rule: CheckRule) -> Cause {
    match rule {
        CheckRule::RollingUpdateDeadlock | CheckRule::MultiAttach => Cause::HeldByRunningPod,
        CheckRule::ReadWriteOncePodConflict => Cause::ReadWriteOncePodInUse,
        CheckRule::InvalidPvc
        | CheckRule::InvalidField
        | CheckRule::ImmutableField
        | CheckRule::VersionLabelInTemplate => Cause::ChangeRefused,
        CheckRule::MissingPvc => Cause::ClaimMissing,
        CheckRule::UnboundPvc => Cause::NoMatchingVolume,
        CheckRule::UnsupportedAccessMode => Cause::ProvisioningFailed,
        CheckRule::VolumeNodeAffinityConflict | CheckRule::VolumeBlocksRescheduling => {
            Cause::ZoneConflict
        }
        CheckRule::ConcurrentWriters
        | CheckRule::DataNotOnVolume
        | CheckRule::UnpinnedHostPath
        | CheckRule::UnusedPvc
        | CheckRule::PostgresOnVolumeRoot
        | CheckRule::PvcAbandoned => Cause::FailsInContainer,
        CheckRule::VolumeModeMismatch | CheckRule::DuplicatePvc => Cause::MountFailed,
        CheckRule::BudgetBlocksDrain => Cause::DrainBlocked,
        CheckRule::ResizeRejected => Cause::Resize,
        CheckRule::PvcDeleted => Cause::ClaimDeleted,
    }
}

fn reason(message: String, line: Option<u32>) -> LocalizedReason {
    LocalizedReason {
        message,
        brief: None,
        objects: Vec::new(),
        lines: Vec::from_iter(line.map(|line| (line, line))),
        background: false,
    }
}

fn diagnostic(finding: &Finding, report: &CheckReport, lang: Lang) -> LocalizedDiagnostic {
    let is_certain = finding.severity == Severity::Error && !finding.assumes_cluster;
    let prediction = localized!(
        "マニフェストからの予測です。",
        "This is a prediction from the manifests."
    );
    let prediction = prediction.get(lang);
    let cluster = report
        .assumptions
        .first()
        .filter(|_| finding.assumes_cluster);
    let outlook = match (&finding.assumption, cluster) {
        (Some(assumption), _) => localized!(
            "{prediction}{assumption}",
            "{prediction} It assumes: {assumption}"
        ),
        (_, Some(cluster)) => localized!("{prediction}{cluster}", "{prediction} {cluster}"),
        _ => localized!("{prediction}", "{prediction}"),
    };
    let locations = std::iter::once(&finding.location).chain(&finding.related);
    let fields = locations.map(|at| reason(format!("{}: {}", at.field, at.label), Some(at.line)));
    let steps = finding.steps.iter().chain(&finding.note);
    let steps = steps.map(|step| reason(step.clone(), None));
    LocalizedDiagnostic {
        object: finding.object.replace("persistentvolumeclaim/", "pvc/"),
        namespace: finding.namespace.clone(),
        resolution: if is_certain {
            Resolution::NeedsAction
        } else {
            Resolution::Unknown
        },
        cause: cause(finding.rule),
        headline: finding.message.clone() + localized!("。", ".").get(lang),
        outlook: outlook.get(lang).into(),
        reasons: fields.chain(steps).collect(),
        fixes: finding
            .fixes
            .iter()
            .map(|suggestion| fix(suggestion, lang))
            .collect(),
        finding: Some(finding.clone()),
        ..inconclusive()
    }
}

fn fix(suggestion: &Suggestion, lang: Lang) -> LocalizedFix {
    LocalizedFix {
        description: suggestion.description.clone() + localized!("。", ".").get(lang),
        steps: vec![Step {
            risks: vec![RiskKind::SideEffect.risk(suggestion.caveats(lang))],
            instruction: None,
            is_main: true,
            is_precaution: false,
            command: None,
            yaml: Some(suggestion.yaml(lang)),
            manual: Some(ManualStep::Other),
        }],
        ..LocalizedFix::default()
    }
}

fn invalid_manifests(errors: &[Fact<String>], lang: Lang) -> LocalizedDiagnostic {
    let headline = localized!(
        "不正または不完全なマニフェストがあり、それは検査していません。",
        "A manifest is invalid or incomplete, so it was not checked."
    );
    let errors = errors.iter().take(MAX_ENTRIES);
    LocalizedDiagnostic {
        headline: headline.get(lang).into(),
        reasons: errors
            .map(|error| reason(error.value.clone(), Some(error.line)))
            .collect(),
        ..inconclusive()
    }
}

fn no_findings(report: &CheckReport, lang: Lang) -> LocalizedDiagnostic {
    let headline = localized!(
        "これらのマニフェストのシミュレーションでは、ストレージの障害は見つかりませんでした。",
        "Simulating these manifests found no storage failure."
    );
    let label = Label::NotChecked.text(lang);
    let not_checked = report.not_checked.iter().take(MAX_ENTRIES).map(|entry| {
        let message = format!("{}: {}: {}", label, entry.object, entry.reason);
        reason(message, Some(entry.location.line))
    });
    LocalizedDiagnostic {
        headline: headline.get(lang).into(),
        outlook: report.assumptions.join(" "),
        reasons: not_checked.collect(),
        ..inconclusive()
    }
}

/// Returns an empty diagnostic about the manifests as a whole.
fn inconclusive() -> LocalizedDiagnostic {
    LocalizedDiagnostic {
        object: MANIFESTS.into(),
        ..LocalizedDiagnostic::default()
    }
}
