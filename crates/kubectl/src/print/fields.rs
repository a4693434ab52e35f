//! The field values that several output formats share.

use crate::observed::AccessModeList;
use tsunagu_model::cluster::observed::{Attachment, Claim, ClaimPhase, Pod, Volume};
use tsunagu_model::cluster::{AccessModes, PodPhase, ResizeCondition, VolumePhase};
use tsunagu_model::time::Millis;

/// The `terminationGracePeriodSeconds` of every pod.
pub(super) const GRACE: Millis = Millis::secs(30);

/// Abbreviates access modes as `kubectl get` does.
pub(super) fn short_modes(modes: AccessModes) -> String {
    AccessModeList::of(modes.iter()).to_string()
}

/// Returns whether the pod was last reported as running. An unreachable node reports nothing newer.
pub(super) fn running(pod: &Pod) -> bool {
    pod.phase == PodPhase::Running
}

/// Returns the `status.phase` of a pod.
pub(super) const fn phase(pod: &Pod) -> &'static str {
    match pod.phase {
        PodPhase::Pending => "Pending",
        PodPhase::Running | PodPhase::Stopped => "Running",
        PodPhase::Succeeded => "Succeeded",
        PodPhase::Failed => "Failed",
    }
}

/// Returns the STATUS column of a pod.
pub(super) const fn status(pod: &Pod) -> &'static str {
    match pod.phase {
        _ if pod.deletion_requested_at.is_some() => "Terminating",
        PodPhase::Pending if pod.node.is_some() => "ContainerCreating",
        PodPhase::Succeeded => "Completed",
        PodPhase::Failed => "Error",
        _ => phase(pod),
    }
}

pub(super) const fn claim_phase(claim: &Claim) -> &'static str {
    match claim.phase {
        ClaimPhase::Pending => "Pending",
        ClaimPhase::Bound => "Bound",
        ClaimPhase::Lost => "Lost",
    }
}

pub(super) const fn claim_status(claim: &Claim) -> &'static str {
    if claim.deletion_timestamp.is_some() {
        "Terminating"
    } else {
        claim_phase(claim)
    }
}

pub(super) const fn volume_phase(volume: &Volume) -> &'static str {
    match volume.phase {
        VolumePhase::Available => "Available",
        VolumePhase::Bound => "Bound",
        VolumePhase::Released => "Released",
        VolumePhase::Failed | VolumePhase::Deleted => "Failed",
    }
}

pub(super) fn attachment_name(attachment: &Attachment) -> String {
    format!("csi-{}-{}", attachment.volume, attachment.node)
}

/// Returns the type and message of the condition of a PVC that is being expanded.
pub(super) fn condition(claim: &Claim) -> Option<(&'static str, &'static str)> {
    if claim.fs_resize_pending_since.is_some() {
        return Some((
            ResizeCondition::FileSystemResizePending.as_str(),
            "Waiting for user to (re-)start a pod to finish file system resize of volume on node.",
        ));
    }
    Some((
        ResizeCondition::ControllerResizeError.as_str(),
        claim
            .last_error
            .filter(|_| claim.phase == ClaimPhase::Bound)?
            .as_str(),
    ))
}
