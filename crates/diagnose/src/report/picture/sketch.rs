//! Draws problems in which no volume moves between nodes, such as a driver error or a missing
//! StorageClass. The pictures show only the current and final states that the diagnostic describes.

use super::{Frame, NodePicture, NodeState, Picture, Pictures, PodPicture, PodState};
use crate::diagnostic::{Cause, LocalizedDiagnostic};
use crate::simulation::Resolution;
use tsunagu_kubectl::message::MessageKind;
use tsunagu_kubectl::observed::{Kind, Observation, ObservedState, Pod, PodStatus, text};

/// Where the volume is.
#[derive(Clone, Copy, PartialEq)]
enum VolumeLocation {
    /// It does not exist.
    Nowhere,
    /// It exists, but is not attached.
    Storage,
    OtherNode,
    OwnNode,
}

/// Sketches a diagnostic, or returns `None` if its cause says nothing about where a volume is.
pub(super) fn pictures(
    observed: &ObservedState,
    diagnostic: &LocalizedDiagnostic,
) -> Option<Pictures> {
    let subject = |kind| {
        diagnostic
            .object
            .strip_prefix(kind)
            .or_else(|| related_object(diagnostic, kind, ""))
    };
    let pod = subject("pod/").and_then(|name| {
        observed
            .pods
            .get(&diagnostic.namespace, name.trim_end_matches('?'))
    });
    let name = pod.map_or("", |pod| pod.meta.name.as_str());
    let own_node = pod.and_then(|pod| text(&pod.node)).unwrap_or_default();
    let events = || {
        observed
            .events
            .iter()
            .rev()
            .filter(|event| event.kind == Kind::Pod && event.name == name)
    };
    let first_claim = || Some(pod?.claims.as_ref()?.first()?.value.as_str());
    let claim = subject("pvc/")
        .filter(|name| *name != "?")
        .or_else(first_claim);
    let volume =
        claim.and_then(|name| text(&observed.claims.get(&diagnostic.namespace, name)?.volume));
    let from_event = || events().find_map(|event| event.message.get("volume"));
    let label = claim
        .or_else(|| subject("pv/"))
        .or_else(from_event)
        .unwrap_or_default();
    let attachments = observed
        .attachments
        .iter()
        .filter(|attachment| attachment.is_attached());
    let mut attached =
        attachments.filter(|attachment| volume.is_some() && text(&attachment.volume) == volume);
    let attached = attached.find_map(|attachment| text(&attachment.node));
    let waiting = pod.is_some_and(is_waiting) && diagnostic.cause != Cause::InUseProtection;
    let has_no_claims = pod.is_some_and(|pod| pod.claims.as_ref().is_some_and(Vec::is_empty));

    let location = match diagnostic.cause {
        Cause::WaitsForFirstConsumer
        | Cause::NoStorageClass
        | Cause::StorageClassNotFound
        | Cause::ProvisionerUnresponsive
        | Cause::ProvisioningFailed
        | Cause::NoMatchingVolume
        | Cause::NodeNameSet
        | Cause::ClaimMissing
        | Cause::ClaimLost => VolumeLocation::Nowhere,
        Cause::ReleasedPv => VolumeLocation::Storage,
        Cause::MountFailed if has_no_claims => return None,
        Cause::MountFailed => VolumeLocation::OwnNode,
        Cause::NodeUnreachable if has_no_claims && !waiting => VolumeLocation::OwnNode,
        Cause::InUseProtection if pod.is_some_and(|pod| pod.status.is(PodStatus::Running)) => {
            VolumeLocation::OwnNode
        }
        // An event alone does not show whether the pod is waiting or is itself on that node.
        Cause::NodeUnreachable
            if pod?.status.is_none() && related_object(diagnostic, "pod/", name).is_none() =>
        {
            return None;
        }
        Cause::HeldByRunningPod
        | Cause::NodeUnreachable
        | Cause::ForceDetachWait
        | Cause::DetachFailed
        | Cause::ReadWriteOncePodInUse => {
            if waiting {
                VolumeLocation::OtherNode
            } else {
                pod.and(claim).map(|_| VolumeLocation::OwnNode)?
            }
        }
        Cause::ZoneConflict
        | Cause::AttachFailed
        | Cause::TooManyVolumes
        | Cause::DriverMissing
        | Cause::SlowButNormal => match attached {
            _ if volume == Some("") => VolumeLocation::Nowhere,
            Some(node) if node == own_node => VolumeLocation::OwnNode,
            Some(_) => VolumeLocation::OtherNode,
            None if events().any(|event| event.message.kind == MessageKind::Attached) => {
                VolumeLocation::OwnNode
            }
            None if diagnostic.cause == Cause::SlowButNormal => return None,
            None => VolumeLocation::Storage,
        },
        _ => return None,
    };

    let unreachable =
        diagnostic.cause == Cause::NodeUnreachable && diagnostic.resolution != Resolution::Unknown;
    let (node_state, pod_state) = if unreachable {
        (NodeState::Unreachable, PodState::Unconfirmed)
    } else {
        (NodeState::Healthy, PodState::Using)
    };
    let unscheduled = pod.is_none_or(|pod: &Pod| text(&pod.node) == Some(""));
    let draw_own_node = |volume| {
        let state = match own_node {
            "" if unscheduled => NodeState::Unscheduled,
            _ if waiting => NodeState::Healthy,
            _ => node_state,
        };
        let own_state = if waiting {
            PodState::Waiting
        } else {
            pod_state
        };
        draw_node(own_node, state, volume, pod.map(|_| (name, own_state)))
    };
    let nodes = match location {
        VolumeLocation::Nowhere => vec![
            draw_node("", NodeState::Storage, None, None),
            draw_own_node(None),
        ],
        VolumeLocation::Storage => vec![
            draw_node("", NodeState::Storage, subject("pv/").or(Some(label)), None),
            draw_own_node(None),
        ],
        VolumeLocation::OwnNode => vec![draw_own_node((!has_no_claims).then_some(label))],
        VolumeLocation::OtherNode => {
            let other = related_object(diagnostic, "pod/", name);
            let other_pod_node = other
                .and_then(|other| text(&observed.pods.get(&diagnostic.namespace, other)?.node));
            let other_node = other_pod_node
                .or(attached)
                .or_else(|| related_object(diagnostic, "node/", own_node))
                .unwrap_or_default();
            vec![
                draw_node(
                    other_node,
                    node_state,
                    Some(label),
                    other.map(|other| (other, pod_state)),
                ),
                draw_own_node(None),
            ]
        }
    };

    // If two pods need the same volume, a fix may remove this pod instead of starting it.
    let ends_running = waiting
        && !matches!(
            diagnostic.cause,
            Cause::HeldByRunningPod | Cause::ReadWriteOncePodInUse
        );
    let changes_node = matches!(
        diagnostic.cause,
        Cause::ZoneConflict | Cause::TooManyVolumes | Cause::NodeNameSet
    );
    let final_frames = |recovery: Option<[u64; 2]>| {
        let Some([_, at]) = recovery.filter(|_| ends_running) else {
            return Vec::new();
        };
        let node = draw_node(
            if changes_node { "" } else { own_node },
            NodeState::Healthy,
            Some(label),
            Some((name, PodState::Using)),
        );
        let storage = matches!(location, VolumeLocation::Nowhere | VolumeLocation::Storage)
            .then(|| draw_node("", NodeState::Storage, None, None));
        let picture = Picture {
            nodes: storage.into_iter().chain([node]).collect(),
        };
        vec![Frame { at, picture }]
    };
    Some(Pictures {
        now: Picture { nodes },
        without_action: final_frames(diagnostic.recovery_secs),
        fixes: diagnostic
            .fixes
            .iter()
            .map(|fix| final_frames(fix.recovery_secs))
            .collect(),
    })
}

/// Draws a node with at most one volume and one pod.
fn draw_node(
    name: &str,
    state: NodeState,
    volume: Option<&str>,
    pod: Option<(&str, PodState)>,
) -> NodePicture {
    let pod = pod.map(|(name, state)| PodPicture {
        name: name.into(),
        state,
    });
    NodePicture {
        name: name.into(),
        state,
        volume: volume.map(Into::into),
        pods: pod.into_iter().collect(),
    }
}

/// Returns the object of a kind that is closest to the root cause, other than `except`.
fn related_object<'a>(
    diagnostic: &'a LocalizedDiagnostic,
    kind: &str,
    except: &str,
) -> Option<&'a str> {
    let objects = diagnostic
        .reasons
        .iter()
        .rev()
        .flat_map(|reason| &reason.objects);
    objects
        .filter_map(|object| object.strip_prefix(kind))
        .find(|name| !["", "?", except].contains(name))
}

/// Returns whether a pod has yet to start.
fn is_waiting(pod: &Pod) -> bool {
    !matches!(
        pod.status.value(),
        Some(
            PodStatus::Running
                | PodStatus::Terminating
                | PodStatus::Completed
                | PodStatus::Unknown
                | PodStatus::NodeLost
        )
    )
}
