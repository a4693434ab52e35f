//! Decides which diagnostic a [`Finding`], a known error in an event, status or log, belongs to.

use super::finding::{Finding, Scope};
use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, PodLifecycle, Subject, workload_of};
use crate::simulation::Resolution;
use tsunagu_catalog::Operation;
use tsunagu_parser::observed::{Kind, Observation, PodStatus};

/// How a finding relates to the existing diagnostics. Each `usize` is an index into them.
pub(super) enum Placement {
    /// It is the root cause that a diagnostic lacks.
    Explains(usize),
    /// It reports the problem that a diagnostic has already found.
    Confirms(usize),
    /// It is a separate problem that needs its own diagnostic.
    Separate,
    /// It adds nothing to the diagnostics.
    Covered,
}

/// Decides which diagnostic a finding belongs to. `separate` holds the diagnostics that were
/// created for earlier findings.
pub(super) fn place(
    evidence: &Evidence<'_>,
    finding: &Finding<'_>,
    diagnostics: &[Diagnostic],
    separate: &[Diagnostic],
) -> Placement {
    let own = diagnostics
        .iter()
        .position(|diagnostic| is_about(finding, diagnostic));
    let placement = match (finding.scope, own) {
        (Scope::Etcd, Some(index)) => place_in_etcd(evidence, finding, index, &diagnostics[index]),
        (Scope::Etcd, None) => Placement::Separate,
        (_, Some(index)) if improves(finding, &diagnostics[index]) => Placement::Explains(index),
        _ if let Some(index) = find_zone_conflict(finding, diagnostics, own) => {
            Placement::Confirms(index)
        }
        (Scope::Object, Some(index)) if explains_citation(finding, &diagnostics[index]) => {
            Placement::Confirms(index)
        }
        // Prefer the existing diagnostic, which is based on the object's whole state rather than on
        // a single message.
        (Scope::Object, Some(_)) => Placement::Covered,
        (Scope::Object, None) => Placement::Separate,
        (Scope::Application | Scope::Operation, _) => {
            let mut candidates = (0..diagnostics.len()).filter(|&index| {
                let diagnostic = &diagnostics[index];
                can_block(evidence, finding, diagnostic) && improves(finding, diagnostic)
            });
            // Attribute the error to a diagnostic only if exactly one diagnostic fits.
            match (candidates.next(), candidates.next()) {
                (Some(index), None) => Placement::Explains(index),
                _ => Placement::Separate,
            }
        }
    };
    let mut others = diagnostics.iter().chain(separate);
    match placement {
        Placement::Separate if others.any(|other| is_covered_by(finding, other)) => {
            Placement::Covered
        }
        placement => placement,
    }
}

/// Returns whether a diagnostic is about the object that reports a finding.
fn is_about(finding: &Finding<'_>, diagnostic: &Diagnostic) -> bool {
    // A finding of `Kind::Other` has no known object. Errors about etcd are the exception: they
    // all refer to the same etcd cluster.
    let is_identified = finding.kind != Kind::Other || finding.scope == Scope::Etcd;
    is_identified
        && diagnostic.object == finding.object()
        && may_share_namespace(finding, diagnostic)
}

/// Returns whether a finding identifies the root cause of a message that a diagnostic already
/// cites, and the diagnostic has no known error yet.
fn explains_citation(finding: &Finding<'_>, diagnostic: &Diagnostic) -> bool {
    !finding.error.is_symptom()
        && diagnostic.known_error.is_none()
        && diagnostic.cites(finding.error.lines)
}

fn may_share_namespace(finding: &Finding<'_>, diagnostic: &Diagnostic) -> bool {
    finding.namespace.is_empty()
        || diagnostic.namespace.is_empty()
        || finding.namespace == diagnostic.namespace
}

/// Decides how an etcd error relates to `diagnostic`, the existing diagnostic for etcd.
fn place_in_etcd(
    evidence: &Evidence<'_>,
    finding: &Finding<'_>,
    index: usize,
    diagnostic: &Diagnostic,
) -> Placement {
    let error = &finding.error;
    let is_about_quorum = error.is_symptom() || Cause::of_rule(error.rule()) == Cause::QuorumLost;
    let has_status = !evidence.observed.etcd.endpoints.is_empty();
    let log_shows_lost_quorum = (diagnostic.cause, diagnostic.resolution)
        == (Cause::QuorumLost, Resolution::NeedsAction)
        && !has_status
        && evidence.observed.etcd.members.is_empty();
    match &diagnostic.known_error {
        Some(current) if error.explains(current) => Placement::Explains(index),
        Some(_) => Placement::Separate,
        None if diagnostic.cause == Cause::MemberMismatch && diagnostic.cites(error.lines) => {
            Placement::Confirms(index)
        }
        None if log_shows_lost_quorum && Cause::of_rule(error.rule()) == Cause::QuorumLost => {
            Placement::Confirms(index)
        }
        // The endpoint status is better evidence of quorum than an error message.
        None if is_about_quorum
            && (has_status || diagnostic.resolution == Resolution::NeedsAction) =>
        {
            Placement::Covered
        }
        None if diagnostic.resolution == Resolution::NeedsAction => Placement::Separate,
        // Override even a healthy diagnostic: etcd can have quorum and still reject every write.
        None => Placement::Explains(index),
    }
}

/// If a finding is a zone conflict, such as one reported by an autoscaler, returns the index of the
/// diagnostic for the same conflict.
fn find_zone_conflict(
    finding: &Finding<'_>,
    diagnostics: &[Diagnostic],
    own: Option<usize>,
) -> Option<usize> {
    if Cause::of_rule(finding.error.rule()) != Cause::ZoneConflict {
        return None;
    }
    (0..diagnostics.len()).find(|&index| {
        diagnostics[index].cause == Cause::ZoneConflict
            && diagnostics[index].known_error.is_none()
            && (finding.name.is_empty() || own == Some(index))
    })
}

/// Returns whether a finding identifies the root cause more precisely than a diagnostic does.
fn improves(finding: &Finding<'_>, diagnostic: &Diagnostic) -> bool {
    if let Some(current) = &diagnostic.known_error {
        return finding.error.explains(current);
    }
    match (diagnostic.resolution, diagnostic.cause) {
        (Resolution::Healthy | Resolution::SelfResolving, _) | (_, Cause::NodeUnreachable) => false,
        // An error in the logs does not override a non-storage cause, such as a missing image.
        (_, Cause::NotStorage) => finding.scope == Scope::Object,
        (Resolution::Unknown, _) if !finding.error.is_symptom() => true,
        (_, cause) => cause == Cause::Unknown || failing_operation(diagnostic).is_some(),
    }
}

/// Returns whether an error in a log could be blocking the object of a diagnostic.
fn can_block(evidence: &Evidence<'_>, finding: &Finding<'_>, diagnostic: &Diagnostic) -> bool {
    if finding.scope == Scope::Application {
        let workload = workload_of(evidence.observed, &diagnostic.namespace, &diagnostic.object);
        let may_be_source = finding.name.is_empty()
            || workload.is_some_and(|(kind, name)| kind == finding.kind && name == finding.name);
        if !may_be_source || !may_share_namespace(finding, diagnostic) {
            return false;
        }
    }
    let operation = finding.error.rule().operation;
    match failing_operation(diagnostic) {
        Some(failing) => operation.can_block(failing),
        None => awaited_operations(evidence, diagnostic)
            .iter()
            .any(|awaited| operation.can_block(*awaited)),
    }
}

/// Returns the failing operation, if the cause of a diagnostic identifies one.
pub(super) fn failing_operation(diagnostic: &Diagnostic) -> Option<Operation> {
    Some(match diagnostic.cause {
        Cause::ProvisioningFailed | Cause::ProvisionerUnresponsive => Operation::Provision,
        Cause::AttachFailed => Operation::Attach,
        Cause::MountFailed | Cause::DriverMissing => Operation::Mount,
        Cause::DetachFailed => Operation::Detach,
        Cause::Resize => Operation::Expand,
        Cause::Finalizer => Operation::Delete,
        _ => return None,
    })
}

/// Returns the operations that an object without a known cause may be waiting for.
fn awaited_operations(evidence: &Evidence<'_>, diagnostic: &Diagnostic) -> &'static [Operation] {
    use Operation::*;
    if diagnostic.cause != Cause::Unknown {
        return &[];
    }
    match Subject::find(evidence.observed, &diagnostic.namespace, &diagnostic.object) {
        Some(Subject::Pod(pod)) => match evidence.lifecycle(pod) {
            PodLifecycle::Unscheduled => &[Schedule, Provision],
            PodLifecycle::Scheduled => &[Attach, Mount, StartContainer],
            PodLifecycle::Terminating => &[Unmount],
            PodLifecycle::Failing if !pod.status.value().is_none_or(PodStatus::is_crash_loop) => {
                &[StartContainer]
            }
            _ => &[UseVolume],
        },
        Some(Subject::Claim(_)) => &[Provision],
        Some(Subject::Volume(_)) => &[Delete],
        None => &[],
    }
}

/// Returns whether a finding is the cause of the known error that a diagnostic reports for the same
/// object.
pub(super) fn supersedes(finding: &Finding<'_>, diagnostic: &Diagnostic) -> bool {
    let current = diagnostic.known_error.as_ref();
    diagnostic.object == finding.object()
        && may_share_namespace(finding, diagnostic)
        && current.is_some_and(|current| finding.error.explains(current))
}

/// Returns whether a diagnostic already reports a finding, or its cause.
fn is_covered_by(finding: &Finding<'_>, diagnostic: &Diagnostic) -> bool {
    let error = &finding.error;
    let is_related = match finding.scope {
        Scope::Object | Scope::Application if !finding.name.is_empty() => {
            is_about(finding, diagnostic)
        }
        Scope::Etcd => is_about(finding, diagnostic),
        _ => true,
    };
    let has_storage_cause = diagnostic.resolution == Resolution::NeedsAction
        && !matches!(diagnostic.cause, Cause::NotStorage | Cause::Unknown);
    is_related
        && match &diagnostic.known_error {
            Some(other) => {
                other.rule().id == error.rule().id || other.explains(error) || error.is_symptom()
            }
            None => has_storage_cause && error.is_symptom(),
        }
}
