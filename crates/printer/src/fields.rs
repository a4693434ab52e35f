//! The field values that several output formats share.

use tsunagu_model::cluster::observed::{Claim, ClaimPhase, Node, Pod, Volume};
use tsunagu_model::cluster::{
    AccessModes, PodPhase, ResizeCondition, Taint, TaintEffect, VolumePhase,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;

pub(crate) const POD_KIND: &str = "Pod";
pub(crate) const CLAIM_KIND: &str = "PersistentVolumeClaim";
pub(crate) const VOLUME_KIND: &str = "PersistentVolume";

/// The `terminationGracePeriodSeconds` of every pod.
pub(crate) const GRACE_PERIOD: Millis = Millis::secs(30);

/// Returns a name, or an empty string if it is unset.
pub(crate) fn name_or_empty(name: Option<&Name>) -> &str {
    name.map_or("", Name::as_str)
}

/// Returns the `status` of a condition.
pub(crate) const fn condition_status(is_true: bool) -> &'static str {
    if is_true { "True" } else { "False" }
}

pub(crate) const fn volume_mode(is_block: bool) -> &'static str {
    if is_block { "Block" } else { "Filesystem" }
}

/// Abbreviates access modes as `kubectl get` does.
pub(crate) fn short_modes(modes: AccessModes) -> String {
    Vec::from_iter(modes.iter().map(AccessMode::short_name)).join(",")
}

/// Returns the `STATUS` column of a node.
pub(crate) fn node_status(node: &Node) -> String {
    let readiness = if node.ready { "Ready" } else { "NotReady" };
    let cordon = if node.cordoned {
        ",SchedulingDisabled"
    } else {
        ""
    };
    format!("{readiness}{cordon}")
}

/// Returns the key, the effect and the start time of each taint of a node.
pub(crate) fn taints(node: &Node) -> Vec<(&'static str, TaintEffect, Option<Millis>)> {
    let mut taints = Vec::new();
    if !node.ready {
        let since = node.last_transition_time;
        taints.push((Taint::UNREACHABLE, TaintEffect::NoSchedule, Some(since)));
    }
    if let Some(since) = node.no_execute_since {
        taints.push((Taint::UNREACHABLE, TaintEffect::NoExecute, Some(since)));
    }
    if let Some((effect, since)) = node.out_of_service {
        taints.push((Taint::OUT_OF_SERVICE, effect, Some(since)));
    }
    if node.cordoned {
        taints.push((Taint::UNSCHEDULABLE, TaintEffect::NoSchedule, None));
    }
    taints
}

/// Returns whether the pod was last reported as running. The status is stale if its node is
/// unreachable.
pub(crate) fn is_running(pod: &Pod) -> bool {
    pod.phase == PodPhase::Running
}

/// Returns the `status.phase` of a pod.
pub(crate) const fn pod_phase(pod: &Pod) -> &'static str {
    match pod.phase {
        PodPhase::Pending => "Pending",
        PodPhase::Running | PodPhase::Stopped => "Running",
        PodPhase::Succeeded => "Succeeded",
        PodPhase::Failed => "Failed",
    }
}

/// Returns the STATUS column of a pod.
pub(crate) const fn pod_status(pod: &Pod) -> &'static str {
    match pod.phase {
        _ if pod.deletion_requested_at.is_some() => "Terminating",
        PodPhase::Pending if pod.node.is_some() => "ContainerCreating",
        PodPhase::Succeeded => "Completed",
        PodPhase::Failed => "Error",
        _ => pod_phase(pod),
    }
}

pub(crate) const fn claim_phase(claim: &Claim) -> &'static str {
    match claim.phase {
        ClaimPhase::Pending => "Pending",
        ClaimPhase::Bound => "Bound",
        ClaimPhase::Lost => "Lost",
    }
}

/// Returns the STATUS column of a PVC.
pub(crate) const fn claim_status(claim: &Claim) -> &'static str {
    if claim.deletion_requested_at.is_some() {
        "Terminating"
    } else {
        claim_phase(claim)
    }
}

/// Returns the `status.capacity` of a PVC, which is set only while it is Bound.
pub(crate) fn claim_capacity(claim: &Claim) -> Option<String> {
    let capacity = claim.capacity.as_ref()?;
    (claim.phase == ClaimPhase::Bound).then(|| capacity.to_string())
}

/// Returns the abbreviated `status.accessModes` of a PVC. They are those of its PV, and are set
/// only while it is Bound.
pub(crate) fn claim_modes(claim: &Claim, volumes: &[Volume]) -> String {
    let is_own = |volume: &&Volume| claim.spec.volume_name.as_ref() == Some(&volume.spec.name);
    match volumes.iter().find(is_own) {
        Some(volume) if claim.phase == ClaimPhase::Bound => short_modes(volume.spec.access_modes),
        _ => String::new(),
    }
}

pub(crate) const fn volume_phase(volume: &Volume) -> &'static str {
    match volume.phase {
        VolumePhase::Available => "Available",
        VolumePhase::Bound => "Bound",
        VolumePhase::Released => "Released",
        VolumePhase::Failed | VolumePhase::Deleted => "Failed",
    }
}

/// Returns the STATUS column of a PV.
pub(crate) const fn volume_status(volume: &Volume) -> &'static str {
    if volume.deletion_requested_at.is_some() {
        "Terminating"
    } else {
        volume_phase(volume)
    }
}

/// Returns the name of the VolumeAttachment of a PV and a node, as `csi-VOLUME-NODE`. In a real
/// cluster, `csi-` is followed by a hash instead.
#[must_use]
pub fn attachment_name(volume: &Name, node: &Name) -> String {
    format!("csi-{volume}-{node}")
}

/// Returns the type and message of the condition of a PVC that is being expanded.
pub(crate) fn resize_condition(claim: &Claim) -> Option<(&'static str, &'static str)> {
    if claim.fs_resize_pending_since.is_some() {
        return Some((
            ResizeCondition::FileSystemResizePending.as_str(),
            "Waiting for user to (re-)start a pod to finish file system resize of volume on node.",
        ));
    }
    let error = claim
        .last_error
        .filter(|_| claim.phase == ClaimPhase::Bound)?;
    Some((
        ResizeCondition::ControllerResizeError.as_str(),
        error.as_str(),
    ))
}
