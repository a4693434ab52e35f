//! Messages for [`tsunagu_model::sandbox`].
//!
//! In this module, a *claim* is a SandboxClaim, not a PVC. A *guard* is a safety rule that can be
//! bypassed to demonstrate the damage that it prevents.

pub(crate) mod messages;

use crate::template::{fill, join_events};
use crate::{Lang, Tone};
use messages::{
    ActorName, BasisText, EventText, FinalizerEffectText, PhaseName, Reason, RejectionText,
    StatusText, TerminationPathName, ViolationText,
};
use tsunagu_lessons::late_binding::latency::{Basis, Phase};
use tsunagu_lessons::late_binding::matrix::{FinalizerEffect, TerminationPath};
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::{
    Actor, Agent, Cascade, ClaimId, ContainerState, Cwd, Event, MountTarget, ObjectRefs, PodId,
    ReadyLocation, Rejection, Rule, TamperAction, Violation, Volume, VolumePhase, World,
};

/// The name shown for a missing ID, or one that is not in this simulation.
const UNKNOWN_NAME: &str = "?";

/// Routine events are omitted from lists with more events than this.
const MAX_UNFILTERED_EVENTS: usize = 3;

/// Fills a template with the names of the referenced objects. `guard` is the slug to substitute for
/// `{guard}`, or empty if the template has no such placeholder.
fn render(template: &str, world: &World, refs: &ObjectRefs, guard: &str) -> String {
    let text = |name: Option<&Name>| name.map_or(UNKNOWN_NAME, Name::as_str).to_owned();
    let claim = refs.claim.and_then(|id| world.claims().get(id.index()));
    let sandbox = refs
        .sandbox
        .and_then(|id| world.sandboxes().get(id.index()));
    // A pod has the same name as its sandbox.
    let pod_name = |id: Option<PodId>| {
        let pod = id.and_then(|id| world.pods().get(id.index()))?;
        world
            .sandboxes()
            .get(pod.sandbox.index())
            .map(|sandbox| &sandbox.name)
    };
    let volume = refs.volume.and_then(|id| world.volumes().get(id.index()));
    let node = refs.node.and_then(|id| world.nodes().get(id.index()));
    fill(
        template,
        &[
            ("claim", &text(claim.map(|claim| &claim.spec.name))),
            ("sandbox", &text(sandbox.map(|sandbox| &sandbox.name))),
            ("pod", &text(pod_name(refs.pod))),
            ("other", &text(pod_name(refs.other_pod))),
            ("volume", &text(volume.map(|volume| &volume.spec.name))),
            ("node", &text(node.map(|node| &node.name))),
            ("name", &text(refs.name.as_ref())),
            ("pool", world.pool().name.as_str()),
            ("count", &refs.count.to_string()),
            ("guard", guard),
        ],
    )
}

/// Describes an event.
#[must_use]
pub fn event(world: &World, event: &Event, lang: Lang) -> String {
    let template = match event {
        Event::GuardBypassChanged { bypass: true, .. } => EventText::GuardDisabled,
        Event::GuardBypassChanged { bypass: false, .. } => EventText::GuardEnabled,
        Event::GuardBypassed { .. } => EventText::GuardBypassed,
        Event::NothingToDo => EventText::NothingToDo,
        Event::TemplateEdited {
            makes_stale: true, ..
        } => EventText::TemplateSpecEdited,
        Event::TemplateEdited {
            makes_stale: false, ..
        } => EventText::TemplateAnnotationEdited,
        Event::PoolEdited { .. } => EventText::PoolEdited,
        Event::PoolDeleted => EventText::PoolDeleted,
        Event::PoolMemberCreated { .. } => EventText::PoolMemberCreated,
        Event::DiskCreated { .. } => EventText::DiskProvisioned,
        Event::PoolMemberDeleted { .. } => EventText::PoolMemberDeleted,
        Event::ClaimCreated { .. } => EventText::ClaimCreated,
        Event::WaitingForPoolMember { .. } => EventText::WaitingForPoolMember,
        Event::SandboxPicked { .. } => EventText::SandboxPicked,
        Event::SandboxAdopted { .. } => EventText::SandboxAdopted,
        Event::AdoptionConflict { .. } => EventText::AdoptionConflict,
        Event::ColdStarted { .. } => EventText::ColdStarted,
        Event::ClaimTerminating {
            cascade: Cascade::Background,
            ..
        } => EventText::ClaimTerminating,
        Event::ClaimTerminating {
            cascade: Cascade::Foreground,
            ..
        } => EventText::ClaimTerminatingForeground,
        Event::ClaimFinalizerRemoved { .. } => EventText::ClaimFinalizerRemoved,
        Event::ClaimDeleted { .. } => EventText::ClaimDeleted,
        Event::ClaimExpired { .. } => EventText::ClaimExpired,
        Event::VolumeRequested { .. } => EventText::VolumeRequested,
        Event::WaitForFirstConsumer { .. } => EventText::WaitForFirstConsumer,
        Event::VolumeBound { .. } => EventText::VolumeBound,
        Event::VolumeSelected { .. } => EventText::VolumeSelected,
        Event::VolumeReleased { .. } => EventText::VolumeReleased,
        Event::VolumeDeleted { mounted: false, .. } => EventText::VolumeDeleted,
        Event::VolumeDeleted { mounted: true, .. } => EventText::VolumeDeletedWhileMounted,
        Event::PodCreated { .. } => EventText::PodCreated,
        Event::PodScheduled { .. } => EventText::PodScheduled,
        Event::PodRunning { .. } => EventText::PodRunning,
        Event::PodFinalizerAdded { .. } => EventText::PodFinalizerAdded,
        Event::PodFinalizerRemoved { .. } => EventText::PodFinalizerRemoved,
        Event::PodTerminating { .. } => EventText::PodTerminating,
        Event::PodFailed { .. } => EventText::PodFailed,
        Event::ContainerRestarted {
            private_mount: None,
            ..
        } => EventText::Restarted,
        Event::ContainerRestarted {
            private_mount: Some(_),
            ..
        } => EventText::RestartedWithCopy,
        Event::ContainersStopped { .. } => EventText::Stopped,
        Event::PodDeleted { .. } => EventText::PodDeleted,
        Event::Mounted { mount, .. } => match mount.location {
            MountTarget::Subdirectory => EventText::Mounted,
            MountTarget::Root => EventText::MountedOnRoot,
            MountTarget::HostPath => EventText::MountedOnHost,
        },
        Event::AlreadyMounted { .. } => EventText::AlreadyMounted,
        Event::Chowned { files: 0, .. } => EventText::Chowned,
        Event::Chowned { .. } => EventText::ChownedFiles,
        Event::ChownDenied { .. } => EventText::ChownDenied,
        Event::ReadySignaled {
            on_volume: None,
            location: ReadyLocation::Directory,
            ..
        } => EventText::ReadySignaled,
        Event::ReadySignaled {
            on_volume: None, ..
        } => EventText::ReadyWithoutVolume,
        Event::ReadySignaled {
            on_volume: Some(_), ..
        } => EventText::ReadyOnVolume,
        Event::AgentStarted {
            cwd: Cwd::Volume { .. },
            delayed_by_cache: false,
            ..
        } => EventText::AgentStarted,
        Event::AgentStarted {
            cwd: Cwd::Volume { .. },
            delayed_by_cache: true,
            ..
        } => EventText::AgentStartedLate,
        Event::AgentStarted {
            cwd: Cwd::Directory,
            ..
        } => EventText::AgentStartedWithoutVolume,
        Event::MountVerified { .. } => EventText::MountVerified,
        Event::AgentExited { .. } => EventText::AgentExited,
        Event::Unmounted {
            still_in_use: true, ..
        } => EventText::UnmountedWhileInUse,
        Event::Unmounted { remaining: 0, .. } => EventText::Unmounted,
        Event::Unmounted { .. } => EventText::UnmountedOneOfMany,
        Event::NothingMounted { .. } => EventText::NothingMounted,
        Event::WroteToVolume { .. } => EventText::Wrote,
        Event::WroteLocally { .. } => EventText::WroteLocally,
        Event::WriteBlocked { .. } => EventText::WriteBlocked,
        Event::WriteFailed { .. } => EventText::WriteFailed,
        Event::FilesRemoved { .. } => EventText::FilesRemoved,
        Event::Tampered {
            action: TamperAction::Symlink,
            ..
        } => EventText::ReplacedWithSymlink,
        Event::Tampered {
            action: TamperAction::OwnDirectory,
            ..
        } => EventText::ReplacedWithDirectory,
        Event::Tampered {
            action: TamperAction::Remove,
            ..
        } => EventText::RemovedMountPoint,
        Event::MountLost { .. } => EventText::MountLost,
        Event::UnmountedInside { .. } => EventText::UnmountedInside,
        Event::Suspended { .. } => EventText::Suspended,
        Event::Resumed { .. } => EventText::Resumed,
        Event::SandboxExpired { .. } => EventText::SandboxExpired,
        Event::SandboxDeleted { .. } => EventText::SandboxDeleted,
        Event::EmptyDirRemovalStarted { volume: None, .. } => EventText::RemovalStarted,
        Event::EmptyDirRemovalStarted {
            volume: Some(_), ..
        } => EventText::RemovalEnteredVolume,
        Event::VolumeWiped { .. } => EventText::Wiped,
        Event::VolumePartlyWiped { .. } => EventText::PartlyWiped,
        Event::VolumeNotWiped { .. } => EventText::NotWiped,
        Event::EmptyDirRemovalStuck { .. } => EventText::RemovalStuck,
        Event::EmptyDirRemoved {
            work_lost: false, ..
        } => EventText::EmptyDirRemoved,
        Event::EmptyDirRemoved {
            work_lost: true, ..
        } => EventText::EmptyDirRemovedWithData,
        Event::NodePoweredOff { .. } => EventText::NodePoweredOff,
        Event::NodeDisconnected { .. } => EventText::NodeDisconnected,
        Event::NodeRestored { .. } => EventText::NodeRestored,
        Event::NodeFenced { .. } => EventText::Fenced,
        Event::NodeCordoned { .. } => EventText::Cordoned,
        Event::DaemonStopped { .. } => EventText::DaemonStopped,
        Event::DaemonStarted { .. } => EventText::DaemonStarted,
        Event::StorageFailed => EventText::StorageFailed,
        Event::StorageRecovered => EventText::StorageRecovered,
    };
    let guard = match event {
        Event::GuardBypassChanged { guard, .. } | Event::GuardBypassed { guard } => guard.as_str(),
        _ => "",
    };
    render(template.text(lang), world, &event.object_refs(), guard)
}

/// Describes the events of one command in a single line. In a long list, routine controller events
/// other than the first event are omitted, so that data loss, which comes last, is not truncated.
#[must_use]
pub fn events(world: &World, events: &[Event], lang: Lang) -> String {
    let is_routine = |event: &Event| {
        matches!(
            event,
            Event::SandboxPicked { .. }
                | Event::PodCreated { .. }
                | Event::PodScheduled { .. }
                | Event::PodRunning { .. }
                | Event::ClaimFinalizerRemoved { .. }
                | Event::PodFinalizerRemoved { .. }
                | Event::PodTerminating { .. }
                | Event::EmptyDirRemovalStarted { .. }
        )
    };
    let is_short = events.len() <= MAX_UNFILTERED_EVENTS;
    let mut listed = Vec::new();
    for (index, event) in events.iter().enumerate() {
        if is_short || index == 0 || !is_routine(event) {
            listed.push(event);
        }
    }
    join_events(listed.len(), EventText::More.text(lang), lang, &|index| {
        event(world, listed[index], lang)
    })
}

/// Explains why a command was rejected, naming the objects involved.
#[must_use]
pub fn rejection(world: &World, rejection: &Rejection, lang: Lang) -> String {
    // Some rules have two messages, depending on whether the rejection refers to an object. For
    // example, a deleted claim still has an ID, whereas one that never existed does not.
    let choose = |has_ref: bool, with_ref: RejectionText, without_ref: RejectionText| {
        if has_ref { with_ref } else { without_ref }
    };
    let refs = &rejection.refs;
    let template = match rejection.rule {
        Rule::UnknownClaim => choose(
            refs.claim.is_some(),
            RejectionText::ClaimDeleted,
            RejectionText::ClaimNotFound,
        ),
        Rule::UnknownSandbox => choose(
            refs.sandbox.is_some(),
            RejectionText::SandboxDeleted,
            RejectionText::SandboxNotFound,
        ),
        Rule::UnknownPod => choose(
            refs.pod.is_some(),
            RejectionText::PodDeleted,
            RejectionText::PodNotFound,
        ),
        Rule::UnknownVolume => choose(
            refs.volume.is_some(),
            RejectionText::VolumeDeleted,
            RejectionText::VolumeNotFound,
        ),
        Rule::UnknownNode => RejectionText::NodeNotFound,
        Rule::ClaimExists => RejectionText::ClaimExists,
        Rule::VolumeExists => RejectionText::VolumeExists,
        Rule::BidirectionalUnsupported => RejectionText::BidirectionalUnsupported,
        Rule::PoolNotFound => RejectionText::PoolNotFound,
        Rule::NotDue => RejectionText::NotDue,
        Rule::PoolNotProgressing => RejectionText::PoolNotProgressing,
        Rule::PodTerminating => RejectionText::PodTerminating,
        Rule::PvcNotBound => RejectionText::PvcNotBound,
        Rule::NodeUnreachable => RejectionText::NodeUnreachable,
        Rule::NodeStillReachable => RejectionText::NodeStillReachable,
        Rule::NoDaemonOnNode => choose(
            refs.node.is_some(),
            RejectionText::NoDaemonOnNode,
            RejectionText::NotScheduled,
        ),
        Rule::StorageUnreachable => RejectionText::StorageUnreachable,
        Rule::AgentNotRunning => RejectionText::AgentNotRunning,
        Rule::StaleHandle => RejectionText::StaleHandle,
        Rule::ReadOnly => RejectionText::ReadOnly,
        Rule::PermissionDenied => choose(
            refs.volume.is_some(),
            RejectionText::VolumeOwnedByRoot,
            RejectionText::PermissionDenied,
        ),
        Rule::Busy => RejectionText::Busy,
        Rule::NotVisible => choose(
            refs.volume.is_some(),
            RejectionText::VolumeNotVisible,
            RejectionText::NoVolumeVisible,
        ),
        Rule::ClaimFinalizer => choose(
            refs.claim.is_some(),
            RejectionText::MountWithoutFinalizer,
            RejectionText::CreateWithoutFinalizer,
        ),
        Rule::MountBeforeOwnership => RejectionText::MountBeforeOwnership,
        Rule::PodUnprotected => RejectionText::PodUnprotected,
        Rule::MountOnRoot => RejectionText::MountOnRoot,
        Rule::MountPointOutside => RejectionText::MountPointOutside,
        Rule::IncompatibleTemplate => RejectionText::IncompatibleTemplate,
        Rule::AlreadyMounted => RejectionText::AlreadyMounted,
        Rule::VolumeHasLiveWriter => RejectionText::VolumeHasLiveWriter,
        Rule::SignalBeforeMount => RejectionText::SignalBeforeMount,
        Rule::ReadyOnVolume => RejectionText::ReadyOnVolume,
        Rule::StopWritersFirst => RejectionText::StopWritersFirst,
        Rule::FinalizerBeforeUnmount => RejectionText::FinalizerBeforeUnmount,
        Rule::UnmountFirst => RejectionText::UnmountFirst,
        Rule::NodeNotFenced => RejectionText::NodeNotFenced,
        Rule::VolumeInUse => RejectionText::VolumeInUse,
    };
    render(template.text(lang), world, refs, "")
}

/// Returns the rationale for a rule. For a guard, it describes the effect of bypassing it.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    let reason = match rule {
        Rule::UnknownClaim => Reason::UnknownClaim,
        Rule::UnknownSandbox => Reason::UnknownSandbox,
        Rule::UnknownPod => Reason::UnknownPod,
        Rule::UnknownVolume => Reason::UnknownVolume,
        Rule::UnknownNode => Reason::UnknownNode,
        Rule::ClaimExists => Reason::ClaimExists,
        Rule::VolumeExists => Reason::VolumeExists,
        Rule::BidirectionalUnsupported => Reason::BidirectionalUnsupported,
        Rule::PoolNotFound => Reason::PoolNotFound,
        Rule::NotDue => Reason::NotDue,
        Rule::PoolNotProgressing => Reason::PoolNotProgressing,
        Rule::PodTerminating => Reason::PodTerminating,
        Rule::PvcNotBound => Reason::PvcNotBound,
        Rule::NodeUnreachable => Reason::NodeUnreachable,
        Rule::NodeStillReachable => Reason::NodeStillReachable,
        Rule::NoDaemonOnNode => Reason::NoDaemonOnNode,
        Rule::StorageUnreachable => Reason::StorageUnreachable,
        Rule::AgentNotRunning => Reason::AgentNotRunning,
        Rule::StaleHandle => Reason::StaleHandle,
        Rule::ReadOnly => Reason::ReadOnly,
        Rule::PermissionDenied => Reason::PermissionDenied,
        Rule::Busy => Reason::Busy,
        Rule::NotVisible => Reason::NotVisible,
        Rule::ClaimFinalizer => Reason::ClaimFinalizer,
        Rule::MountBeforeOwnership => Reason::MountBeforeOwnership,
        Rule::PodUnprotected => Reason::PodUnprotected,
        Rule::MountOnRoot => Reason::MountOnRoot,
        Rule::MountPointOutside => Reason::MountPointOutside,
        Rule::IncompatibleTemplate => Reason::IncompatibleTemplate,
        Rule::AlreadyMounted => Reason::AlreadyMounted,
        Rule::VolumeHasLiveWriter => Reason::VolumeHasLiveWriter,
        Rule::SignalBeforeMount => Reason::SignalBeforeMount,
        Rule::ReadyOnVolume => Reason::ReadyOnVolume,
        Rule::StopWritersFirst => Reason::StopWritersFirst,
        Rule::FinalizerBeforeUnmount => Reason::FinalizerBeforeUnmount,
        Rule::UnmountFirst => Reason::UnmountFirst,
        Rule::NodeNotFenced => Reason::NodeNotFenced,
        Rule::VolumeInUse => Reason::VolumeInUse,
    };
    reason.text(lang)
}

/// Describes a violated safety invariant.
#[must_use]
pub fn violation(world: &World, violation: Violation, lang: Lang) -> String {
    let (template, pod, volume) = match violation {
        Violation::FilesWiped(volume) => (ViolationText::FilesWiped, None, Some(volume)),
        Violation::DeletedWhileMounted(volume) => {
            (ViolationText::DeletedWhileMounted, None, Some(volume))
        }
        Violation::ConcurrentWriters(volume) => {
            (ViolationText::ConcurrentWriters, None, Some(volume))
        }
        Violation::StaleReady(volume) => (ViolationText::StaleReady, None, Some(volume)),
        Violation::ForeignVolume(pod) => (ViolationText::ForeignVolume, Some(pod), None),
        Violation::StackedMounts(pod) => (ViolationText::StackedMounts, Some(pod), None),
        Violation::MountOutsidePod(pod) => (ViolationText::MountOutsidePod, Some(pod), None),
        Violation::WorkingOutsideVolume(pod) => {
            (ViolationText::WorkingOutsideVolume, Some(pod), None)
        }
        Violation::ReadyNotVisible(pod) => (ViolationText::ReadyNotVisible, Some(pod), None),
        Violation::WorkLost(pod) => (ViolationText::WorkLost, Some(pod), None),
        Violation::EmptyDirStuck(pod) => (ViolationText::EmptyDirStuck, Some(pod), None),
    };
    let refs = ObjectRefs {
        pod,
        volume,
        ..ObjectRefs::default()
    };
    render(template.text(lang), world, &refs, "")
}

/// Returns the name of the actor that performs an action in a real cluster.
#[must_use]
pub fn actor(actor: Actor, lang: Lang) -> &'static str {
    let name = match actor {
        Actor::Any => ActorName::Any,
        Actor::User => ActorName::User,
        Actor::Orchestrator => ActorName::Orchestrator,
        Actor::Agent => ActorName::Agent,
        Actor::Environment => ActorName::Environment,
        Actor::Provisioner => ActorName::Provisioner,
        Actor::ClaimController => ActorName::ClaimController,
        Actor::PoolController => ActorName::PoolController,
        Actor::SandboxController => ActorName::SandboxController,
        Actor::Scheduler => ActorName::Scheduler,
        Actor::Kubelet => ActorName::Kubelet,
        Actor::GarbageCollector => ActorName::GarbageCollector,
    };
    name.text(lang)
}

/// Describes what causes a pod to terminate.
#[must_use]
pub fn termination_path(path: TerminationPath, lang: Lang) -> &'static str {
    let name = match path {
        TerminationPath::DeleteClaim => TerminationPathName::DeleteClaim,
        TerminationPath::ExpireDelete => TerminationPathName::ExpireDelete,
        TerminationPath::DeleteForeground => TerminationPathName::DeleteForeground,
        TerminationPath::ExpireForeground => TerminationPathName::ExpireForeground,
        TerminationPath::ExpireRetain => TerminationPathName::ExpireRetain,
        TerminationPath::ExpireSandbox => TerminationPathName::ExpireSandbox,
        TerminationPath::Suspend => TerminationPathName::Suspend,
        TerminationPath::DeleteSandbox => TerminationPathName::DeleteSandbox,
        TerminationPath::DeletePod => TerminationPathName::DeletePod,
        TerminationPath::Drain => TerminationPathName::Drain,
        TerminationPath::Evict => TerminationPathName::Evict,
        TerminationPath::NodeFailure => TerminationPathName::NodeFailure,
        TerminationPath::Restart => TerminationPathName::Restart,
    };
    name.text(lang)
}

/// Summarizes whether a finalizer helps on a termination path.
#[must_use]
pub fn finalizer_effect(effect: FinalizerEffect, lang: Lang) -> &'static str {
    let label = match effect {
        FinalizerEffect::KeepsRunning => FinalizerEffectText::KeepsRunning,
        FinalizerEffect::KeepsObject => FinalizerEffectText::KeepsObject,
        FinalizerEffect::NoEffect => FinalizerEffectText::NoEffect,
        FinalizerEffect::NotNeeded => FinalizerEffectText::NotNeeded,
    };
    label.text(lang)
}

/// Returns the name of one phase between creating the claim and using the volume.
#[must_use]
pub fn phase_name(phase: Phase, lang: Lang) -> &'static str {
    let name = match phase {
        Phase::Schedule => PhaseName::Schedule,
        Phase::Provision => PhaseName::Provision,
        Phase::Pull => PhaseName::Pull,
        Phase::Start => PhaseName::Start,
        Phase::Adopt => PhaseName::Adopt,
        Phase::AddFinalizer => PhaseName::AddFinalizer,
        Phase::CallDaemon => PhaseName::CallDaemon,
        Phase::Mount => PhaseName::Mount,
        Phase::Chown => PhaseName::Chown,
        Phase::Poll => PhaseName::Poll,
    };
    name.text(lang)
}

/// Returns the label that marks a latency as a published value or an estimate.
#[must_use]
pub fn basis(basis: Basis, lang: Lang) -> &'static str {
    let label = match basis {
        Basis::Published => BasisText::Published,
        Basis::Estimate => BasisText::Estimate,
    };
    label.text(lang)
}

/// Returns the status message for a SandboxClaim. If a [`Violation`] affects its pod or volume, the
/// message describes that instead.
#[must_use]
pub fn verdict(world: &World, claim: ClaimId, lang: Lang) -> (Tone, String) {
    let Some(claim_state) = world.claims().get(claim.index()) else {
        return (Tone::Plain, StatusText::NoClaim.text(lang).to_owned());
    };
    let pod = world.pod_of(claim);
    let affects_claim = |candidate: &Violation| match *candidate {
        Violation::FilesWiped(volume)
        | Violation::DeletedWhileMounted(volume)
        | Violation::ConcurrentWriters(volume)
        | Violation::StaleReady(volume) => claim_state.volume == Some(volume),
        Violation::ForeignVolume(other)
        | Violation::StackedMounts(other)
        | Violation::MountOutsidePod(other)
        | Violation::WorkingOutsideVolume(other)
        | Violation::ReadyNotVisible(other)
        | Violation::WorkLost(other)
        | Violation::EmptyDirStuck(other) => pod == Some(other),
    };
    if let Some(first) = world.violations().into_iter().find(affects_claim) {
        return (Tone::Danger, violation(world, first, lang));
    }

    let pod_state = pod.and_then(|pod| world.pods().get(pod.index()));
    let is_mounted = pod_state.is_some_and(|pod| !pod.mounts.is_empty());
    let claim_volume = claim_state
        .volume
        .and_then(|id| world.volumes().get(id.index()));
    let has_data =
        |volume: &Volume| volume.phase == VolumePhase::Bound && !volume.written_by.is_empty();
    let status = match (claim_state.deletion, pod_state) {
        _ if claim_state.removed && !is_mounted && claim_volume.is_some_and(has_data) => {
            StatusText::EndedVolumeKept
        }
        _ if claim_state.removed => StatusText::Ended,
        _ if claim_state.expired => StatusText::Expired,
        (Some(_), _) if is_mounted => StatusText::TerminatingMounted,
        (Some(_), _) => StatusText::TerminatingUnmounted,
        (None, None) => StatusText::Claiming,
        (None, Some(pod)) if pod.containers == ContainerState::Stopped => StatusText::Stopped,
        (None, Some(pod)) if pod.containers != ContainerState::Running => StatusText::Starting,
        (None, Some(pod)) => match pod.agent {
            Agent::Working(Cwd::Volume { .. }) if pod.blocked_write.is_some() => {
                StatusText::WriteBlocked
            }
            Agent::Working(Cwd::Volume { .. }) => StatusText::Working,
            _ if is_mounted && pod.signaled => StatusText::Signaled,
            _ if is_mounted => StatusText::Mounted,
            _ if claim_volume.is_some_and(|volume| volume.phase == VolumePhase::Pending) => {
                StatusText::Pending
            }
            _ if pod.finalizer => StatusText::Protected,
            _ => StatusText::Assigned,
        },
    };
    let tone = if status == StatusText::Working {
        Tone::Success
    } else {
        Tone::Plain
    };
    // Name the volume that the pod actually uses, which may differ from the claim's volume.
    let volume = pod_state.and_then(|pod| match pod.agent {
        Agent::Working(Cwd::Volume { volume, .. }) => Some(volume),
        _ => pod.mounts.last().map(|mount| mount.volume),
    });
    let refs = ObjectRefs {
        claim: Some(claim),
        pod,
        volume: volume.or(claim_state.volume),
        ..ObjectRefs::default()
    };
    (tone, render(status.text(lang), world, &refs, ""))
}
