//! Diagnoses errors that match a rule in the error catalog but are not an input to the simulation:
//! those in logs, command output, status messages and unrecognized events.
//!
//! Each such error is called a finding. [`finding`] collects them, [`placement`] decides which
//! diagnostic each one belongs to, and this module updates or creates that diagnostic.

pub(crate) mod finding;
mod placement;

use super::MAX_DIAGNOSTICS;
use super::rejected::rejection_outlook;
use crate::diagnostic::action::Action;
use crate::diagnostic::known_error::uncertain_outlook;
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{Cause, Diagnostic, Reason};
use crate::evidence::Evidence;
use crate::simulation::Resolution;
use finding::Finding;
use placement::{Placement, failing_operation, place, supersedes};
use tsunagu_catalog::{Operation, Persistence};
use tsunagu_i18n::Text;

/// Adds each finding to the diagnostic that it explains. Returns new diagnostics for the findings
/// that do not belong to an existing one.
pub(super) fn explain(
    evidence: &Evidence<'_>,
    findings: &[Finding<'_>],
    diagnostics: &mut [Diagnostic],
) -> Vec<Diagnostic> {
    let mut separate = Vec::new();
    for finding in findings {
        match place(evidence, finding, diagnostics, &separate) {
            Placement::Explains(index) => set_root_cause(&mut diagnostics[index], finding),
            Placement::Confirms(index) => cite(&mut diagnostics[index], finding),
            Placement::Separate if separate.len() < MAX_DIAGNOSTICS => {
                separate.retain(|other| !supersedes(finding, other));
                separate.push(report(evidence, finding));
            }
            Placement::Separate | Placement::Covered => {}
        }
    }
    separate
}

/// Creates a separate diagnostic for a finding.
fn report(evidence: &Evidence<'_>, finding: &Finding<'_>) -> Diagnostic {
    // An input with the events of all objects is treated as a full dump, whose logs may be days
    // old. This error explains no blocked object, so if its pod is Ready, the error has probably
    // been resolved.
    let mut finding = finding.clone();
    finding.may_be_stale |=
        evidence.observed.all_events_complete && finding.is_from_ready_pod(evidence);
    let mut diagnostic = Diagnostic::unknown(finding.object(), Text::default());
    diagnostic.namespace = finding.namespace.into();
    set_root_cause(&mut diagnostic, &finding);
    diagnostic
}

/// Makes a finding the root cause of a diagnostic.
fn set_root_cause(diagnostic: &mut Diagnostic, finding: &Finding<'_>) {
    let rule = finding.error.rule();
    let has_no_cause = matches!(
        diagnostic.cause,
        Cause::Unknown | Cause::NotStorage | Cause::Healthy
    );
    // An existing cause is kept if it already identifies the failing operation, or if the error is
    // only a symptom of another problem.
    let is_more_specific = failing_operation(diagnostic).is_none() && !finding.error.is_symptom();
    // The rule's fix also says which members to start.
    if diagnostic.cause == Cause::QuorumLost && Cause::of_rule(rule) == Cause::QuorumLost {
        diagnostic.fixes.clear();
    }
    if has_no_cause || is_more_specific {
        diagnostic.cause = Cause::of_rule(rule);
    }

    if diagnostic.resolution != Resolution::NeedsAction {
        diagnostic.recovery_secs = None;
        let is_stuck = rule.persistence == Persistence::Permanent && !finding.may_be_stale;
        (diagnostic.resolution, diagnostic.outlook) = match rule.operation {
            _ if !is_stuck => (Resolution::Unknown, uncertain_outlook(rule)),
            Operation::Apply => (Resolution::NeedsAction, Some(rejection_outlook())),
            _ => (Resolution::NeedsAction, None),
        };
    }

    // The finding replaces the existing reasons, except those that refer to an object or cite other
    // lines of the input. Line number 0 means that a fact does not come from the input.
    let (first, last) = finding.error.lines;
    diagnostic.reasons.retain(|reason| {
        let cites_other_lines = reason
            .lines
            .iter()
            .any(|&(start, end)| start > 0 && (end < first || last < start));
        !reason.objects.is_empty() || cites_other_lines
    });
    diagnostic.set_known_error(finding.error.clone(), Vec::new());
    diagnostic.add_known_fix();
}

/// Adds a finding and its rule to a diagnostic that has already found the same problem.
fn cite(diagnostic: &mut Diagnostic, finding: &Finding<'_>) {
    let error = finding.error.clone();
    match (diagnostic.cause, error.rule().operation) {
        // The rule is specific to the message, so it replaces the general interpretation of that
        // line and the general advice to replace a member.
        (Cause::MemberMismatch, _) => {
            diagnostic.reasons.retain(|reason| reason.lines.is_empty());
            diagnostic.fixes.clear();
            diagnostic.cite_known_error(error, Vec::new());
        }
        // The rule's fix also covers members that are permanently lost.
        (Cause::QuorumLost, _) => {
            diagnostic.fixes.clear();
            diagnostic.cite_known_error(error, Vec::new());
        }
        // The PVC is missing because the API server rejects it, so the rule's fix replaces the
        // advice to create it.
        (Cause::ClaimMissing, Operation::Apply) => {
            let only_creates = |step: &PlannedStep| {
                matches!(step.action, Action::CreateMissingClaim(_)) && step.risks.is_empty()
            };
            (diagnostic.fixes).retain(|fix| !fix.steps.iter().all(only_creates));
            diagnostic.set_known_error(error, Vec::new());
        }
        // The quote of the error replaces an earlier one of the same message.
        _ => {
            let quotes_error = |reason: &Reason| {
                reason.lines == [error.lines]
                    && error.found.pattern.locate(&reason.message.en).is_some()
            };
            diagnostic.reasons.retain(|reason| !quotes_error(reason));
            diagnostic.cite_known_error(error, Vec::new());
        }
    }
    diagnostic.add_known_fix();
}
