//! Chooses the *verdict* on the reader's last click: one sentence for its result, and one for the
//! reason.

use super::messages::Message;
use super::names::render;
use crate::Verdict;
use crate::volumes::cluster::Change;
use crate::volumes::{Cluster, NODE_A, NODE_B, Scene, Setting, UserAction};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_model::volume::{
    AccessMode, Event, PodRef, Rejection, Rule, Volume, VolumeBindingMode,
};

/// The messages of a verdict, before a language is chosen and their placeholders are filled.
pub(super) struct Explanation {
    tone: Tone,
    pub(super) result: Message,
    pub(super) reason: Option<Message>,
}

impl Explanation {
    const fn new(tone: Tone, result: Message, reason: Message) -> Explanation {
        Explanation {
            tone,
            result,
            reason: Some(reason),
        }
    }

    const fn plain(result: Message, reason: Message) -> Explanation {
        Explanation::new(Tone::Plain, result, reason)
    }

    const fn without_reason(tone: Tone, result: Message) -> Explanation {
        Explanation {
            tone,
            result,
            reason: None,
        }
    }
}

/// Returns the verdict on what the reader did last in a cluster. Before the first click, the
/// verdict describes the initial state.
#[must_use]
pub fn verdict(cluster: &Cluster, lang: Lang) -> Verdict {
    let explanation = explain(cluster);
    let node = cluster.rejected_node();
    let sentence = |message| render(message, cluster, node, lang);
    Verdict {
        tone: explanation.tone,
        summary: sentence(explanation.result),
        reason: explanation.reason.map(sentence).unwrap_or_default(),
    }
}

pub(super) fn explain(cluster: &Cluster) -> Explanation {
    match (cluster.last_change, cluster.rejection()) {
        _ if cluster.scene == Scene::Zones => explain_binding_mode(cluster),
        (Some(Change::Setting(setting)), _) => {
            Explanation::plain(meaning_of_setting(cluster, setting), Message::NewClaim)
        }
        (Some(Change::Action(UserAction::UseClass(_))), _) => explain_class(cluster),
        (Some(Change::Action(UserAction::ToggleCutOff)), _) => explain_contact(cluster),
        _ if cluster.has_just_gone_unanswered() => {
            Explanation::new(Tone::Danger, Message::Unanswered, Message::StillWriting)
        }
        (_, Some(rejection)) => explain_rejection(cluster, rejection),
        (Some(Change::Nothing), None) => {
            let state = explain_state(cluster);
            Explanation::new(state.tone, Message::NothingChanges, state.result)
        }
        _ if has_stopped_only_waiting_pods(cluster) => {
            Explanation::plain(Message::StoppedWhileWaiting, explain_state(cluster).result)
        }
        _ => explain_state(cluster),
    }
}

/// Returns the message that explains an option. Zones and the binding mode are explained together,
/// because the effect of each depends on the other.
const fn meaning_of_setting(cluster: &Cluster, setting: Setting) -> Message {
    use VolumeBindingMode::{Immediate, WaitForFirstConsumer};
    match (setting, cluster.settings.binding, cluster.settings.zones) {
        (Setting::Mode(mode), ..) => meaning_of_mode(mode),
        (Setting::Zones(false), ..) => Message::MeansOneZone,
        (_, Immediate, false) => Message::MeansImmediate,
        (_, Immediate, true) => Message::MeansImmediateInZones,
        (_, WaitForFirstConsumer, false) => Message::MeansWaiting,
        (_, WaitForFirstConsumer, true) => Message::MeansWaitingInZones,
    }
}

const fn meaning_of_mode(mode: AccessMode) -> Message {
    match mode {
        AccessMode::ReadWriteOnce => Message::MeansOneNode,
        AccessMode::ReadOnlyMany => Message::MeansReadOnly,
        AccessMode::ReadWriteMany => Message::MeansFileShare,
        AccessMode::ReadWriteOncePod => Message::MeansOnePod,
    }
}

/// Explains the choice of a StorageClass.
fn explain_class(cluster: &Cluster) -> Explanation {
    match cluster.volume() {
        Some(_) => Explanation::plain(Message::KeepsKind, Message::ClassIsForNewDisks),
        None => Explanation::plain(Message::ClassChosen, Message::DiskNeedsClaim),
    }
}

/// Explains that node-a was cut off or reconnected.
fn explain_contact(cluster: &Cluster) -> Explanation {
    let is_cut_off = cluster.is_cut_off();
    let result = if is_cut_off {
        Message::CutOff
    } else {
        Message::Reconnected
    };
    let (tone, reason) = if cluster.is_damaged() {
        (Tone::Danger, Message::StaysCorrupted)
    } else if cluster.is_mounted_out_of_reach() {
        (Tone::Danger, Message::StillWriting)
    } else if cluster.has_just_emitted(|event| matches!(event, Event::Unmounted { .. })) {
        (Tone::Plain, Message::ConfirmsUnmount)
    } else if !is_cut_off {
        (Tone::Plain, explain_state(cluster).result)
    } else if cluster.may_be_used_on(NODE_A) {
        (Tone::Danger, Message::OldPodsMayWrite)
    } else {
        (Tone::Plain, Message::NothingToConfirm)
    };
    Explanation::new(tone, result, reason)
}

fn explain_rejection(cluster: &Cluster, rejection: &Rejection) -> Explanation {
    let is_mount = rejection.rule() == Rule::NotAttachedToNode;
    let (result, reason) = match cluster.root_cause(rejection) {
        Rule::AttachedElsewhere if is_mount && cluster.scene.has_services() => {
            (Message::NotAttachedHere, Message::MountsWhereAttached)
        }
        Rule::AttachedElsewhere if is_mount => (Message::NotAttachedHere, Message::OneNodeOnly),
        Rule::AttachedElsewhere if cluster.scene.has_services() => {
            (Message::AttachedElsewhere, Message::ControllerSeesAll)
        }
        Rule::AttachedElsewhere => (Message::AttachedElsewhere, Message::OneNodeOnly),
        Rule::NotAttachedToNode => (Message::NotAttachedHere, Message::MountNeedsAttach),
        Rule::ZoneMismatch => (Message::WrongZone, why_the_zone_is_fixed(cluster)),
        Rule::ReadWriteOncePodConflict => (Message::UsedByOnlyPod, Message::MeansOnePod),
        Rule::StillMounted if cluster.is_mounted_out_of_reach() => {
            (Message::DetachWaits, Message::WaitingProtects)
        }
        Rule::StillMounted => (Message::StillMounted, Message::UnmountComesFirst),
        Rule::NotProvisioned => (Message::NotProvisioned, Message::AttachProvisions),
        Rule::ClaimExists => (Message::ClaimExists, Message::NamesAreUnique),
        Rule::UnknownClaim => (Message::NothingToDelete, Message::DiskNeedsClaim),
        // No button of a figure leads to the other rules.
        _ => return Explanation::without_reason(Tone::Plain, Message::Rejected),
    };
    Explanation::plain(result, reason)
}

const fn why_the_zone_is_fixed(cluster: &Cluster) -> Message {
    match (cluster.settings.mode, cluster.settings.binding) {
        (AccessMode::ReadWriteMany, _) => Message::ShareSpansZones,
        (_, VolumeBindingMode::Immediate) => Message::ImmediateFixedZone,
        (_, VolumeBindingMode::WaitForFirstConsumer) => Message::FirstPodFixedZone,
    }
}

/// Explains the state that the last action has left.
fn explain_state(cluster: &Cluster) -> Explanation {
    let Some(volume) = cluster.volume() else {
        return explain_missing_volume(cluster);
    };
    if cluster.has_two_writers() {
        // Where the node is cut off, the reader has seen its pod write on.
        if cluster.is_cut_off() {
            return Explanation::new(Tone::Danger, Message::BothWrote, Message::NeverStopped);
        }
        return Explanation::new(Tone::Danger, Message::TwoWriters, Message::CorruptedAsDrawn);
    }
    let has_just_attached = cluster
        .has_just_emitted(|event| matches!(event, Event::Attached { .. }))
        && !cluster.has_just_emitted(|event| matches!(event, Event::Mounted { .. }));
    let explanation = if volume.attachments.is_empty() {
        explain_unattached(cluster, volume)
    } else if volume.mount_count() == 0 || has_just_attached {
        explain_attached(cluster, volume)
    } else {
        explain_mounted(cluster, volume)
    };
    with_most_urgent_reason(cluster, explanation)
}

fn explain_missing_volume(cluster: &Cluster) -> Explanation {
    if cluster.scene == Scene::Full {
        Explanation::plain(Message::NotProvisioned, Message::AttachProvisions)
    } else if cluster.has_just_emitted(|event| matches!(event, Event::VolumeDeleted { .. })) {
        Explanation::plain(Message::Deleted, Message::DeletedByDefault)
    } else {
        Explanation::plain(Message::NoClaim, Message::DiskNeedsClaim)
    }
}

fn explain_unattached(cluster: &Cluster, volume: &Volume) -> Explanation {
    if cluster.has_changed_class() {
        return Explanation::new(Tone::Success, Message::OtherKind, Message::ClassDecides);
    }
    if cluster.scene == Scene::Provision {
        return Explanation::plain(Message::Provisioned, Message::ControllerCreatedIt);
    }
    if !volume.unconfirmed.is_empty() {
        return Explanation::new(
            Tone::Danger,
            Message::Unconfirmed,
            Message::ForceDoesNotWait,
        );
    }
    let has_just_detached = cluster.has_just_emitted(|event| {
        matches!(event, Event::Detached { .. } | Event::ForceDetached { .. })
    });
    let (result, reason) = match (has_just_detached, &volume.zone) {
        (true, None) if cluster.is_cut_off() => (Message::Detached, Message::NothingToConfirm),
        (true, None) => (Message::Detached, Message::FreeToMove),
        (true, Some(_)) => (Message::Detached, Message::StaysInZone),
        (false, None) => (Message::Unattached, Message::MountNeedsAttach),
        (false, Some(_)) => (Message::Zoned, why_the_zone_is_fixed(cluster)),
    };
    Explanation::plain(result, reason)
}

fn explain_attached(cluster: &Cluster, volume: &Volume) -> Explanation {
    if cluster.scene.has_services() {
        return Explanation::plain(Message::ControllerAttached, Message::AttachIsCentral);
    }
    let has_zone = volume.zone.is_some();
    if cluster.has_just_emitted(|event| matches!(event, Event::Provisioned { .. })) {
        let (result, reason) = if has_zone {
            (Message::ProvisionedInZone, Message::FollowsPod)
        } else {
            (Message::ProvisionedOnAttach, Message::AttachEndsWait)
        };
        return Explanation::new(Tone::Success, result, reason);
    }
    if cluster.has_just_emitted(|event| matches!(event, Event::Unmounted { .. })) {
        // If a pod was left behind on the same node, naming the node does not tell them apart.
        let is_elsewhere = |pod: &PodRef| !cluster.is_attached_to(pod.node);
        let old_pods = cluster.unconfirmed();
        let result = if !old_pods.is_empty() && old_pods.iter().all(is_elsewhere) {
            Message::PartlyUnmounted
        } else {
            Message::StillAttached
        };
        return Explanation::plain(result, Message::DetachIsSeparate);
    }
    let reason = if volume.attachments.len() > 1 || !volume.unconfirmed.is_empty() {
        meaning_of_mode(volume.mode)
    } else if volume.mode == AccessMode::ReadWriteMany {
        Message::ShareSkipsAttach
    } else if has_zone && cluster.settings.binding == VolumeBindingMode::Immediate {
        Message::ImmediateWasLucky
    } else {
        Message::NotMountedYet
    };
    Explanation::plain(Message::Attached, reason)
}

fn explain_mounted(cluster: &Cluster, volume: &Volume) -> Explanation {
    let is_shared = volume.mount_count() > 1;
    let usage = if is_shared {
        Message::Shared
    } else {
        Message::Used
    };
    let (result, reason) = match volume.mode {
        _ if cluster.scene.has_services() => (Message::NodeMounted, Message::MountIsLocal),
        _ if has_just_moved(cluster) => (Message::Moved, Message::OldPodHadStopped),
        _ if has_started_by_itself(cluster) => (usage, Message::StartedByItself),
        AccessMode::ReadWriteOnce if is_shared => {
            (Message::SharedDespiteOnce, Message::OnceCountsNodes)
        }
        AccessMode::ReadWriteOnce => (usage, Message::HasWritten),
        mode => (usage, meaning_of_mode(mode)),
    };
    Explanation::new(Tone::Success, result, reason)
}

/// Replaces the reason of an explanation if there is something more urgent to report: a corrupted
/// file, a pod that may corrupt it after a force detach, or a waiting pod. The book chapter's main
/// point, that ReadWriteOnce counts nodes and not pods, is replaced only by a corrupted file.
fn with_most_urgent_reason(cluster: &Cluster, explanation: Explanation) -> Explanation {
    let Explanation { tone, result, .. } = explanation;
    let may_collide =
        !cluster.unconfirmed().is_empty() && !cluster.settings.mode.is_multi_attach_allowed();
    let is_awaited =
        (cluster.waiting.first()).is_some_and(|pod| cluster.attach_rejection(pod.node).is_some());
    match result {
        _ if cluster.is_damaged() => {
            Explanation::new(Tone::Danger, result, Message::StaysCorrupted)
        }
        Message::SharedDespiteOnce | Message::Unconfirmed => explanation,
        _ if may_collide => Explanation::new(Tone::Danger, result, Message::OldPodsMayWrite),
        // A scene with services has no detach to wait for.
        _ if is_awaited && !cluster.scene.has_services() => {
            Explanation::new(tone, result, Message::WaitsForDetach)
        }
        _ => explanation,
    }
}

/// Explains one of the two clusters of [`Scene::Zones`], in a single sentence.
fn explain_binding_mode(cluster: &Cluster) -> Explanation {
    if cluster.is_used_on(NODE_B) && cluster.rejection().is_none() {
        let result = if cluster.has_reused_volume() {
            Message::ZoneHasDisk
        } else {
            Message::ZoneFollowedPod
        };
        return Explanation::without_reason(Tone::Success, result);
    }
    let result = match cluster.rejection().map(Rejection::rule) {
        Some(Rule::UnknownClaim) => Message::ZonePodNeedsClaim,
        Some(Rule::ClaimExists) => Message::ZoneHasClaim,
        Some(_) => Message::ZoneIsFull,
        None if cluster.volume().is_some() => Message::ZoneIsFixed,
        None if cluster.last_change.is_some() => Message::ZoneIsOpen,
        None => Message::ZoneHasNoClaim,
    };
    Explanation::without_reason(Tone::Plain, result)
}

/// Returns whether the reader's last action has completed the safe move of [`Scene::Moving`].
fn has_just_moved(cluster: &Cluster) -> bool {
    cluster.scene == Scene::Moving
        && cluster.has_moved_safely()
        && cluster.has_just_emitted(|event| matches!(event, Event::Attached { .. }))
}

/// Returns whether a pod has started because the reader stopped the pods that held the volume.
fn has_started_by_itself(cluster: &Cluster) -> bool {
    has_stopped_pods(cluster)
        && cluster.has_just_emitted(|event| matches!(event, Event::Mounted { .. }))
}

/// Returns whether the pods that the reader has just stopped had never mounted the volume.
fn has_stopped_only_waiting_pods(cluster: &Cluster) -> bool {
    has_stopped_pods(cluster)
        && !cluster.has_just_emitted(|event| matches!(event, Event::Unmounted { .. }))
}

const fn has_stopped_pods(cluster: &Cluster) -> bool {
    matches!(
        cluster.last_change,
        Some(Change::Action(UserAction::StopPods(_)))
    )
}
