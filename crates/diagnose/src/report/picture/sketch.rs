//! Draws problems in which no volume moves between nodes, such as a driver error or a missing
//! StorageClass. The pictures show only the current and final states that the diagnostic describes.

use super::{Frame, NodePicture, NodeState, Picture, Pictures, PodPicture, PodState};
use crate::answer::{Cause, LocalizedAnswer};
use crate::simulation::Ends;
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Kind, Observation, Pod, PodStatus, Situation, text};

/// Where the volume is.
#[derive(Clone, Copy, PartialEq)]
enum Disk {
    Nowhere,
    Storage,
    OtherNode,
    OwnNode,
}

pub(super) fn pictures(seen: &Situation, answer: &LocalizedAnswer) -> Option<Pictures> {
    let subject = |kind| answer.object.strip_prefix(kind).or_else(|| about(answer, kind, ""));
    let pod = subject("pod/").and_then(|name| seen.pods.get(&answer.namespace, name.trim_end_matches('?')));
    let name = pod.map_or("", |pod| pod.meta.name.as_str());
    let here = pod.and_then(|pod| text(&pod.node)).unwrap_or_default();
    let events = || seen.events.iter().rev().filter(|event| event.kind == Kind::Pod && event.name == name);
    let mounted = || Some(pod?.claims.as_ref()?.first()?.value.as_str());
    let claim = subject("pvc/").filter(|name| *name != "?").or_else(mounted);
    let volume = claim.and_then(|name| text(&seen.claims.get(&answer.namespace, name)?.volume));
    let told = || events().find_map(|event| event.message.get("volume"));
    let label = claim.or_else(|| subject("pv/")).or_else(told).unwrap_or_default();
    let attachments = seen.attachments.iter().filter(|one| one.is_attached());
    let mut attached = attachments.filter(|one| volume.is_some() && text(&one.volume) == volume);
    let attached = attached.find_map(|one| text(&one.node));
    let waiting = pod.is_some_and(waits) && answer.cause != Cause::InUseProtection;
    let diskless = pod.is_some_and(|pod| pod.claims.as_ref().is_some_and(Vec::is_empty));
    let disk = match answer.cause {
        Cause::WaitsForFirstConsumer
        | Cause::NoClass
        | Cause::ClassUnknown
        | Cause::ProvisionerSilent
        | Cause::ProvisioningFailed
        | Cause::NoMatchingVolume
        | Cause::NodeNameSet
        | Cause::ClaimMissing
        | Cause::ClaimLost => Disk::Nowhere,
        Cause::ReleasedPv => Disk::Storage,
        Cause::MountFailed if diskless => return None,
        Cause::MountFailed => Disk::OwnNode,
        Cause::NodeDead if diskless && !waiting => Disk::OwnNode,
        Cause::InUseProtection if pod.is_some_and(|pod| pod.status.is(PodStatus::Running)) => Disk::OwnNode,
        // An event alone does not show whether the pod is waiting or is itself on that node.
        Cause::NodeDead if pod?.status.is_none() && about(answer, "pod/", name).is_none() => return None,
        Cause::HeldByRunningPod
        | Cause::NodeDead
        | Cause::ForceDetachWait
        | Cause::DetachFailed
        | Cause::Rwop => {
            if waiting {
                Disk::OtherNode
            } else {
                pod.and(claim).map(|_| Disk::OwnNode)?
            }
        }
        Cause::ZoneConflict
        | Cause::AttachFailed
        | Cause::TooManyVolumes
        | Cause::DriverMissing
        | Cause::SlowButNormal => match attached {
            _ if volume == Some("") => Disk::Nowhere,
            Some(node) if node == here => Disk::OwnNode,
            Some(_) => Disk::OtherNode,
            None if events().any(|event| event.message.what == What::Attached) => Disk::OwnNode,
            None if answer.cause == Cause::SlowButNormal => return None,
            None => Disk::Storage,
        },
        _ => return None,
    };
    let silent = answer.cause == Cause::NodeDead && answer.ends != Ends::Unknown;
    let (holder, holds) =
        if silent { (NodeState::Silent, PodState::Unconfirmed) } else { (NodeState::Well, PodState::Uses) };
    let card = |node: &str, state, disk: Option<&str>, pod: Option<(&str, PodState)>| NodePicture {
        name: node.into(),
        state,
        disk: disk.map(Into::into),
        pods: pod.into_iter().map(|(name, state)| PodPicture { name: name.into(), state }).collect(),
    };
    let unplaced = pod.is_none_or(|pod: &Pod| text(&pod.node) == Some(""));
    let own = |disk| {
        let state = match here {
            "" if unplaced => NodeState::Unscheduled,
            _ if waiting => NodeState::Well,
            _ => holder,
        };
        card(here, state, disk, pod.map(|_| (name, if waiting { PodState::Waits } else { holds })))
    };
    let nodes = match disk {
        Disk::Nowhere => vec![card("", NodeState::Storage, None, None), own(None)],
        Disk::Storage => vec![card("", NodeState::Storage, subject("pv/").or(Some(label)), None), own(None)],
        Disk::OwnNode => vec![own((!diskless).then_some(label))],
        Disk::OtherNode => {
            let other = about(answer, "pod/", name);
            let its = other.and_then(|other| text(&seen.pods.get(&answer.namespace, other)?.node));
            let there = its.or(attached).or_else(|| about(answer, "node/", here)).unwrap_or_default();
            vec![card(there, holder, Some(label), other.map(|other| (other, holds))), own(None)]
        }
    };
    // If two pods need the same volume, a fix may remove this pod instead of starting it.
    let runs = waiting && !matches!(answer.cause, Cause::HeldByRunningPod | Cause::Rwop);
    let moves = matches!(answer.cause, Cause::ZoneConflict | Cause::TooManyVolumes | Cause::NodeNameSet);
    let end = |after: Option<[u64; 2]>| {
        let node =
            card(if moves { "" } else { here }, NodeState::Well, Some(label), Some((name, PodState::Uses)));
        let storage =
            matches!(disk, Disk::Nowhere | Disk::Storage).then(|| card("", NodeState::Storage, None, None));
        let picture = Picture { nodes: storage.into_iter().chain([node]).collect() };
        Vec::from_iter(after.filter(|_| runs).map(|[_, at]| Frame { at, picture }))
    };
    Some(Pictures {
        now: Picture { nodes },
        itself: end(answer.within),
        ways: answer.ways.iter().map(|way| end(way.after)).collect(),
    })
}

/// Returns the object of a kind that is closest to the root cause, other than `except`.
fn about<'a>(answer: &'a LocalizedAnswer, kind: &str, not: &str) -> Option<&'a str> {
    let objects = answer.because.iter().rev().flat_map(|because| &because.objects);
    objects.filter_map(|object| object.strip_prefix(kind)).find(|name| !["", "?", not].contains(name))
}

/// Returns whether a pod has yet to start.
fn waits(pod: &Pod) -> bool {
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
