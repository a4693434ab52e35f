//! Diagnoses a known error straight from the catalog, if a simulation has nothing to add.

use super::status_diagnostic;
use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, NodeHealth, PodLifecycle, Subject};
use crate::simulation::Resolution;
use tsunagu_catalog::Persistence;
use tsunagu_parser::message::{Fault, MessageKind};
use tsunagu_parser::observed::{Claim, ClaimStatus, FormatObject, Kind, Observation};

/// Returns the diagnostic for a pod whose only volume error is a permanent one that the catalog
/// knows. Returns `None` if timing, blocking or data loss is in question: the error may clear, it
/// or its fix involves other objects, the node may be down, or a PVC may be deleted.
pub(super) fn diagnostic(evidence: &Evidence<'_>, subject: Subject<'_>) -> Option<Diagnostic> {
    let Subject::Pod(pod) = subject else {
        return None;
    };
    let [event] = evidence.volume_errors(pod)[..] else {
        return None;
    };
    let error = evidence.root_error(event)?;
    let rule = error.rule();
    let (node, health) = evidence.node_of(pod);
    let volume = event.message.get("volume").unwrap_or_default();
    let is_settled = |claim: &&Claim| {
        claim.owner.is_none()
            && claim
                .status
                .value()
                .is_none_or(|status| *status == ClaimStatus::Bound)
    };
    let is_permanent = rule.persistence == Persistence::Permanent && !event.is_outdated();
    let is_isolated = matches!(
        event.message.kind,
        MessageKind::AttachFailed | MessageKind::MountFailed
    ) && matches!(
        event.message.fault,
        Fault::Other | Fault::Timeout | Fault::Transient
    ) && rule.fault.is_none()
        && evidence.lifecycle(pod) == PodLifecycle::Scheduled
        && matches!(health, NodeHealth::Ready | NodeHealth::Unknown)
        && evidence.attachment_to_other_node(volume, &node).is_none()
        && evidence.claims_of(pod).iter().all(is_settled);
    (is_permanent && is_isolated).then(|| {
        let objects = [(Kind::Pv, volume), (Kind::Node, &node)].into_iter();
        let objects = objects.filter(|(_, name)| !name.is_empty());
        let objects = objects.map(|(kind, name)| kind.format_object(name));
        let mut diagnostic = status_diagnostic(evidence, subject, Resolution::NeedsAction);
        diagnostic.replace_with_known_error(error, objects.collect());
        // A rule may apply to any call of a driver, but the event says which one failed.
        diagnostic.cause = match event.message.kind {
            MessageKind::AttachFailed => Cause::AttachFailed,
            _ => Cause::MountFailed,
        };
        diagnostic
    })
}
