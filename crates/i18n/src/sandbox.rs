//! Messages for [`tsunagu_model::sandbox`].

pub(crate) mod guide;
pub(crate) mod messages;

use crate::template::{fill, join_events};
use crate::{Lang, Tone};
pub use guide::{Discrepancy, Label, Note, outcome, step};
use messages::{
    ActorName, BasisText, EventText, FinalizerEffectText, HarmText, PhaseName, Reason,
    RejectionText, StatusText, Teardown,
};
use tsunagu_lessons::late_binding::latency::{Basis, Phase};
use tsunagu_lessons::late_binding::matrix::{FinalizerEffect, TerminationPath};
use tsunagu_model::place::Name;
use tsunagu_model::sandbox::{
    Actor, Agent, Cascade, ClaimId, ContainerState, Cwd, Event, Harm, MountTarget, ObjectRefs,
    PodId, ReadyLocation, Rejection, Rule, TamperAction, Volume, VolumePhase, World,
};

/// The name shown for a missing ID, or one that is not in this simulation.
const UNKNOWN_NAME: &str = "?";

fn render(template: &str, world: &World, refs: &ObjectRefs, guard: &str) -> String {
    let text = |name: Option<&Name>| name.map_or(UNKNOWN_NAME, Name::as_str).to_owned();
    let claim = refs.claim.and_then(|id| world.claims().get(id.index()));
    let sandbox = refs
        .sandbox
        .and_then(|id| world.sandboxes().get(id.index()));
    let pod = |id: Option<PodId>| {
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
            ("pod", &text(pod(refs.pod))),
            ("other", &text(pod(refs.other_pod))),
            ("volume", &text(volume.map(|volume| &volume.spec.name))),
            ("node", &text(node.map(|node| &node.name))),
            ("name", &text(refs.name.as_ref())),
            ("pool", world.pool().name.as_str()),
            ("count", &refs.count.to_string()),
            (
                "uid",
                &refs.pod.map_or(0, |pod| pod.index() + 1).to_string(),
            ),
            ("guard", guard),
        ],
    )
}

/// Describes an event.
#[must_use]
pub fn event(world: &World, event: &Event, lang: Lang) -> String {
    let sentence = match event {
        Event::GuardBypassChanged { bypass: true, .. } => EventText::GuardDisabled,
        Event::GuardBypassChanged { bypass: false, .. } => EventText::GuardEnabled,
        Event::GuardBypassed { .. } => EventText::GuardBypassed,
        Event::NothingToDo => EventText::NothingToDo,
        Event::TemplateEdited {
            makes_stale: true, ..
        } => EventText::TemplateRolls,
        Event::TemplateEdited {
            makes_stale: false, ..
        } => EventText::TemplateEdited,
        Event::PoolEdited { .. } => EventText::PoolEdited,
        Event::PoolDeleted => EventText::PoolDeleted,
        Event::PoolMemberCreated { .. } => EventText::MemberCreated,
        Event::DiskCreated { .. } => EventText::DiskProvisioned,
        Event::PoolMemberDeleted { .. } => EventText::MemberDropped,
        Event::ClaimCreated { .. } => EventText::ClaimCreated,
        Event::WaitingForPoolMember { .. } => EventText::WaitsForMember,
        Event::SandboxPicked { .. } => EventText::Picked,
        Event::SandboxAdopted { .. } => EventText::Adopted,
        Event::AdoptionConflict { .. } => EventText::AdoptionConflict,
        Event::ColdStarted { .. } => EventText::ColdStarted,
        Event::ClaimTerminating {
            cascade: Cascade::Background,
            ..
        } => EventText::ClaimDeleting,
        Event::ClaimTerminating {
            cascade: Cascade::Foreground,
            ..
        } => EventText::ClaimGoesLast,
        Event::ClaimFinalizerRemoved { .. } => EventText::ClaimReleased,
        Event::ClaimDeleted { .. } => EventText::ClaimGone,
        Event::ClaimExpired { .. } => EventText::ClaimExpired,
        Event::VolumeRequested { .. } => EventText::VolumeRequested,
        Event::WaitForFirstConsumer { .. } => EventText::VolumeWaits,
        Event::VolumeBound { .. } => EventText::VolumeBound,
        Event::VolumeSelected { .. } => EventText::Selected,
        Event::VolumeReleased { .. } => EventText::VolumeReleased,
        Event::VolumeDeleted { mounted: false, .. } => EventText::VolumeDeleted,
        Event::VolumeDeleted { mounted: true, .. } => EventText::VolumeDestroyed,
        Event::PodCreated { .. } => EventText::PodCreated,
        Event::PodScheduled { .. } => EventText::PodScheduled,
        Event::PodRunning { .. } => EventText::PodRuns,
        Event::PodFinalizerAdded { .. } => EventText::Protected,
        Event::PodFinalizerRemoved { .. } => EventText::PodReleased,
        Event::PodTerminating { .. } => EventText::PodDeleting,
        Event::PodFailed { .. } => EventText::Failed,
        Event::ContainerRestarted {
            private_mount: None,
            ..
        } => EventText::Restarted,
        Event::ContainerRestarted {
            private_mount: Some(_),
            ..
        } => EventText::RestartedWithCopy,
        Event::ContainersStopped { .. } => EventText::Stopped,
        Event::PodDeleted { .. } => EventText::PodGone,
        Event::Mounted { mount, .. } => match mount.location {
            MountTarget::Subdirectory => EventText::Mounted,
            MountTarget::Root => EventText::MountedOver,
            MountTarget::HostPath => EventText::MountedOnHost,
        },
        Event::AlreadyMounted { .. } => EventText::AlreadyMounted,
        Event::Chowned { files: 0, .. } => EventText::Chowned,
        Event::Chowned { .. } => EventText::ChownedFiles,
        Event::ChownDenied { .. } => EventText::ChownRefused,
        Event::ReadySignaled {
            on_volume: None,
            location: ReadyLocation::Directory,
            ..
        } => EventText::Signalled,
        Event::ReadySignaled {
            on_volume: None, ..
        } => EventText::SignalledNowhere,
        Event::ReadySignaled {
            on_volume: Some(_), ..
        } => EventText::SignalledOnto,
        Event::AgentStarted {
            cwd: Cwd::Volume(..),
            delayed_by_cache: false,
            ..
        } => EventText::Woke,
        Event::AgentStarted {
            cwd: Cwd::Volume(..),
            delayed_by_cache: true,
            ..
        } => EventText::WokeLate,
        Event::AgentStarted {
            cwd: Cwd::Directory,
            ..
        } => EventText::WokeBeside,
        Event::MountVerified { .. } => EventText::Verified,
        Event::AgentExited { .. } => EventText::AgentEnded,
        Event::Unmounted {
            still_in_use: true, ..
        } => EventText::UnmountedUnder,
        Event::Unmounted { remaining: 0, .. } => EventText::Unmounted,
        Event::Unmounted { .. } => EventText::UnmountedTop,
        Event::NothingMounted { .. } => EventText::NothingMounted,
        Event::WroteToVolume { .. } => EventText::Wrote,
        Event::WroteLocally { .. } => EventText::WroteLocally,
        Event::WriteBlocked { .. } => EventText::Hangs,
        Event::FilesRemoved { .. } => EventText::FilesRemoved,
        Event::Tampered {
            action: TamperAction::Symlink,
            ..
        } => EventText::Linked,
        Event::Tampered {
            action: TamperAction::OwnDirectory,
            ..
        } => EventText::Owned,
        Event::Tampered {
            action: TamperAction::Remove,
            ..
        } => EventText::RemovedMountPoint,
        Event::MountLost { .. } => EventText::MountLost,
        Event::UnmountedInside { .. } => EventText::UnmountedInside,
        Event::Suspended { .. } => EventText::Suspended,
        Event::Resumed { .. } => EventText::Resumed,
        Event::SandboxExpired { .. } => EventText::SandboxExpired,
        Event::SandboxDeleted { .. } => EventText::SandboxGone,
        Event::EmptyDirRemovalStarted { volume: None, .. } => EventText::RemovalBegan,
        Event::EmptyDirRemovalStarted {
            volume: Some(_), ..
        } => EventText::RemovalInside,
        Event::VolumeWiped { .. } => EventText::Wiped,
        Event::VolumePartlyWiped { .. } => EventText::PartlyWiped,
        Event::VolumeNotWiped { .. } => EventText::Spared,
        Event::EmptyDirRemovalStuck { .. } => EventText::RemovalStuck,
        Event::EmptyDirRemoved {
            work_lost: false, ..
        } => EventText::Removed,
        Event::EmptyDirRemoved {
            work_lost: true, ..
        } => EventText::RemovedWithWork,
        Event::NodePoweredOff { .. } => EventText::NodeDied,
        Event::NodeDisconnected { .. } => EventText::NodeCutOff,
        Event::NodeRestored { .. } => EventText::NodeRevived,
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
    render(sentence.text(lang), world, &event.object_refs(), guard)
}

/// Describes the events of one command in a single line. In a long list, routine controller events
/// are omitted so that data loss, which comes last, is not truncated.
#[must_use]
pub fn events(world: &World, events: &[Event], lang: Lang) -> String {
    let routine = |event: &Event| {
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
    let all = events.len() <= MAX_UNFILTERED_EVENTS;
    let mut listed = Vec::new();
    for (index, event) in events.iter().enumerate() {
        if all || index == 0 || !routine(event) {
            listed.push(event);
        }
    }
    join_events(
        listed.len(),
        StatusText::Next.text(lang),
        EventText::More.text(lang),
        &|index| event(world, listed[index], lang),
    )
}

/// The longest list of events that keeps its routine events.
const MAX_UNFILTERED_EVENTS: usize = 3;

/// Explains why a command was rejected, naming the objects involved.
#[must_use]
pub fn rejection(world: &World, rejection: &Rejection, lang: Lang) -> String {
    let choose = |has_name: bool, named: RejectionText, unnamed: RejectionText| {
        if has_name { named } else { unnamed }
    };
    let refs = &rejection.refs;
    let sentence = match rejection.rule {
        Rule::UnknownClaim => choose(
            refs.claim.is_some(),
            RejectionText::UnknownClaim,
            RejectionText::NoClaim,
        ),
        Rule::UnknownSandbox => choose(
            refs.sandbox.is_some(),
            RejectionText::UnknownSandbox,
            RejectionText::NoSandbox,
        ),
        Rule::UnknownPod => choose(
            refs.pod.is_some(),
            RejectionText::UnknownPod,
            RejectionText::NoPod,
        ),
        Rule::UnknownVolume => choose(
            refs.volume.is_some(),
            RejectionText::UnknownVolume,
            RejectionText::NoVolume,
        ),
        Rule::UnknownNode => RejectionText::UnknownNode,
        Rule::ClaimExists => RejectionText::ClaimExists,
        Rule::VolumeExists => RejectionText::VolumeExists,
        Rule::BidirectionalUnsupported => RejectionText::NoBidirectional,
        Rule::PoolNotFound => RejectionText::PoolMissing,
        Rule::NotDue => RejectionText::NotDue,
        Rule::PoolNotProgressing => RejectionText::PoolNotProgressing,
        Rule::PodTerminating => RejectionText::PodDeleting,
        Rule::PvcNotBound => RejectionText::PvcNotBound,
        Rule::NodeUnreachable => RejectionText::NodeUnreachable,
        Rule::NodeStillReachable => RejectionText::NodeReachable,
        Rule::NoDaemonOnNode => choose(
            refs.node.is_some(),
            RejectionText::NoDaemonOnNode,
            RejectionText::NoNodeYet,
        ),
        Rule::StorageUnreachable => RejectionText::StorageUnreachable,
        Rule::AgentNotRunning => RejectionText::AgentNotRunning,
        Rule::StaleHandle => RejectionText::StaleHandle,
        Rule::ReadOnly => RejectionText::ReadOnly,
        Rule::PermissionDenied => choose(
            refs.volume.is_some(),
            RejectionText::NotItsFiles,
            RejectionText::PermissionDenied,
        ),
        Rule::Busy => RejectionText::Busy,
        Rule::NotVisible => choose(
            refs.volume.is_some(),
            RejectionText::NotVisible,
            RejectionText::NothingVisible,
        ),
        Rule::ClaimFinalizer => choose(
            refs.claim.is_some(),
            RejectionText::NoFinalizerLeft,
            RejectionText::ClaimFinalizer,
        ),
        Rule::MountBeforeOwnership => RejectionText::MountBeforeOwnership,
        Rule::PodUnprotected => RejectionText::PodUnprotected,
        Rule::MountOnRoot => RejectionText::MountOnRoot,
        Rule::MountPointOutside => RejectionText::MountPointOutside,
        Rule::IncompatibleTemplate => RejectionText::UnfitTemplate,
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
    render(sentence.text(lang), world, refs, "")
}

/// Returns the rationale for a rule. For a guard, this says what happens if it is bypassed.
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
        Rule::BidirectionalUnsupported => Reason::NoBidirectional,
        Rule::PoolNotFound => Reason::PoolMissing,
        Rule::NotDue => Reason::NotDue,
        Rule::PoolNotProgressing => Reason::PoolNotProgressing,
        Rule::PodTerminating => Reason::PodDeleting,
        Rule::PvcNotBound => Reason::PvcNotBound,
        Rule::NodeUnreachable => Reason::NodeUnreachable,
        Rule::NodeStillReachable => Reason::NodeReachable,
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
        Rule::IncompatibleTemplate => Reason::UnfitTemplate,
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

/// Describes a harmful outcome.
#[must_use]
pub fn harm(world: &World, harm: Harm, lang: Lang) -> String {
    let (sentence, pod, volume) = match harm {
        Harm::FilesWiped(volume) => (HarmText::FilesWiped, None, Some(volume)),
        Harm::DeletedWhileMounted(volume) => (HarmText::Destroyed, None, Some(volume)),
        Harm::ConcurrentWriters(volume) => (HarmText::TwoWriters, None, Some(volume)),
        Harm::StaleReady(volume) => (HarmText::StaleReady, None, Some(volume)),
        Harm::ForeignVolume(pod) => (HarmText::ForeignVolume, Some(pod), None),
        Harm::StackedMounts(pod) => (HarmText::Stacked, Some(pod), None),
        Harm::MountOutsidePod(pod) => (HarmText::Astray, Some(pod), None),
        Harm::WorkingOutsideVolume(pod) => (HarmText::BesideVolume, Some(pod), None),
        Harm::ReadyNotVisible(pod) => (HarmText::WaitsForever, Some(pod), None),
        Harm::WorkLost(pod) => (HarmText::WorkLost, Some(pod), None),
        Harm::EmptyDirStuck(pod) => (HarmText::Stuck, Some(pod), None),
    };
    render(
        sentence.text(lang),
        world,
        &ObjectRefs {
            pod,
            volume,
            ..ObjectRefs::default()
        },
        "",
    )
}

/// Returns the name of the actor that performs an action in a real cluster.
#[must_use]
pub fn actor(actor: Actor, lang: Lang) -> &'static str {
    let name = match actor {
        Actor::Any => ActorName::Everybody,
        Actor::User => ActorName::Person,
        Actor::Orchestrator => ActorName::Orchestrator,
        Actor::Agent => ActorName::Agent,
        Actor::Environment => ActorName::Fault,
        Actor::Provisioner => ActorName::Provisioner,
        Actor::ClaimController => ActorName::ClaimController,
        Actor::PoolController => ActorName::PoolController,
        Actor::SandboxController => ActorName::SandboxController,
        Actor::Scheduler => ActorName::Scheduler,
        Actor::Kubelet => ActorName::Kubelet,
        Actor::GarbageCollector => ActorName::Collector,
    };
    name.text(lang)
}

/// Returns the name of a way in which a pod is terminated.
#[must_use]
pub fn termination_path(path: TerminationPath, lang: Lang) -> &'static str {
    let name = match path {
        TerminationPath::DeleteClaim => Teardown::DeleteClaim,
        TerminationPath::ExpireDelete => Teardown::ExpireDelete,
        TerminationPath::DeleteForeground => Teardown::DeleteForeground,
        TerminationPath::ExpireForeground => Teardown::ExpireForeground,
        TerminationPath::ExpireRetain => Teardown::ExpireRetain,
        TerminationPath::ExpireSandbox => Teardown::ExpireSandbox,
        TerminationPath::Suspend => Teardown::Suspend,
        TerminationPath::DeleteSandbox => Teardown::DeleteSandbox,
        TerminationPath::DeletePod => Teardown::DeletePod,
        TerminationPath::Drain => Teardown::Drain,
        TerminationPath::Evict => Teardown::Evict,
        TerminationPath::NodeFailure => Teardown::NodeDeath,
        TerminationPath::Restart => Teardown::Restart,
    };
    name.text(lang)
}

/// Summarizes whether a finalizer helps on a termination path.
#[must_use]
pub fn finalizer_effect(effect: FinalizerEffect, lang: Lang) -> &'static str {
    let label = match effect {
        FinalizerEffect::KeepsRunning => FinalizerEffectText::Yes,
        FinalizerEffect::KeepsObject => FinalizerEffectText::ObjectOnly,
        FinalizerEffect::NoEffect => FinalizerEffectText::No,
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
        Phase::AddFinalizer => PhaseName::Protect,
        Phase::CallDaemon => PhaseName::Call,
        Phase::Mount => PhaseName::Mount,
        Phase::Chown => PhaseName::Chown,
        Phase::Poll => PhaseName::Poll,
        Phase::NegativeCache => PhaseName::Cache,
    };
    name.text(lang)
}

/// Describes where a timing figure comes from.
#[must_use]
pub fn basis(basis: Basis, lang: Lang) -> &'static str {
    let label = match basis {
        Basis::Measured => BasisText::Measured,
        Basis::Reported => BasisText::Reported,
        Basis::Illustrative => BasisText::Illustrative,
    };
    label.text(lang)
}

/// Returns the status of a claim: any harm to its pod or volume, or otherwise its progress.
#[must_use]
pub fn verdict(world: &World, claim: ClaimId, lang: Lang) -> (Tone, String) {
    let Some(claim_state) = world.claims().get(claim.index()) else {
        return (Tone::Plain, StatusText::Nothing.text(lang).to_owned());
    };
    let pod = world.pod_of(claim);
    let affects_claim = |candidate: &Harm| match *candidate {
        Harm::FilesWiped(volume)
        | Harm::DeletedWhileMounted(volume)
        | Harm::ConcurrentWriters(volume)
        | Harm::StaleReady(volume) => claim_state.volume == Some(volume),
        Harm::ForeignVolume(other)
        | Harm::StackedMounts(other)
        | Harm::MountOutsidePod(other)
        | Harm::WorkingOutsideVolume(other)
        | Harm::ReadyNotVisible(other)
        | Harm::WorkLost(other)
        | Harm::EmptyDirStuck(other) => pod == Some(other),
    };
    if let Some(first) = world.harms().into_iter().find(affects_claim) {
        return (Tone::Danger, harm(world, first, lang));
    }
    let pod_state = pod.and_then(|pod| world.pods().get(pod.index()));
    let mounted = pod_state.is_some_and(|pod| !pod.mounts.is_empty());
    let pending = claim_state
        .volume
        .and_then(|id| world.volumes().get(id.index()));
    let kept =
        |volume: &Volume| volume.phase == VolumePhase::Bound && !volume.written_by.is_empty();
    let status = match (claim_state.deletion, pod_state) {
        _ if claim_state.removed && !mounted && pending.is_some_and(kept) => StatusText::OverKept,
        _ if claim_state.removed => StatusText::Over,
        _ if claim_state.expired => StatusText::Expired,
        (Some(_), _) if mounted => StatusText::EndsMounted,
        (Some(_), _) => StatusText::EndsUnmounted,
        (None, None) => StatusText::Claiming,
        (None, Some(pod)) if pod.containers == ContainerState::Stopped => StatusText::Stopped,
        (None, Some(pod)) if pod.containers != ContainerState::Running => StatusText::Starting,
        (None, Some(pod)) => match pod.agent {
            Agent::Working(Cwd::Volume(..)) if pod.write_blocked => StatusText::Hanging,
            Agent::Working(Cwd::Volume(..)) => StatusText::Working,
            _ if mounted && pod.signaled => StatusText::Signalled,
            _ if mounted => StatusText::Mounted,
            _ if pending.is_some_and(|volume| volume.phase == VolumePhase::Pending) => {
                StatusText::Pending
            }
            _ if pod.finalizer => StatusText::Protected,
            _ => StatusText::Assigned,
        },
    };
    let tone = if status == StatusText::Working {
        Tone::Works
    } else {
        Tone::Plain
    };
    // Name the volume that the pod actually uses or has mounted, even if it is not the intended
    // one.
    let volume = pod_state.and_then(|pod| match pod.agent {
        Agent::Working(Cwd::Volume(volume, _)) => Some(volume),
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
