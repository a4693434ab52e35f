//! Messages for [`tsunagu_model::sandbox`].
//!
//! In this module, a *claim* is a SandboxClaim, not a PVC. A *guard* is a safety rule that can be
//! bypassed to demonstrate the damage that it prevents.

pub(crate) mod messages;

use crate::late_binding::latency::{Basis, Phase};
use crate::late_binding::matrix::{FinalizerEffect, TerminationPath};
use alloc::borrow::ToOwned;
use alloc::string::String;
use messages::{
    BasisText, FinalizerEffectText, PhaseName, Reason, RejectionText, TerminationPathName,
};
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::{ObjectRefs, PodId, Rejection, Rule, World};

/// The name shown for a missing ID, or one that is not in this simulation.
const UNKNOWN_NAME: &str = "?";

/// Fills a template with the names of the referenced objects.
fn render(template: &str, world: &World, refs: &ObjectRefs) -> String {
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
        ],
    )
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
        Rule::NotDue => RejectionText::NotDue,
        Rule::PodTerminating => RejectionText::PodTerminating,
        Rule::PvcNotBound => RejectionText::PvcNotBound,
        Rule::NodeUnreachable => RejectionText::NodeUnreachable,
        Rule::NodeStillReachable => RejectionText::NodeStillReachable,
        Rule::PodNotScheduled => RejectionText::NotScheduled,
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
        Rule::NotVisible => RejectionText::NotVisible,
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
    render(template.text(lang), world, refs)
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
        Rule::NotDue => Reason::NotDue,
        Rule::PodTerminating => Reason::PodTerminating,
        Rule::PvcNotBound => Reason::PvcNotBound,
        Rule::NodeUnreachable => Reason::NodeUnreachable,
        Rule::NodeStillReachable => Reason::NodeStillReachable,
        Rule::PodNotScheduled => Reason::PodNotScheduled,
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

/// Returns the table cell that says what a finalizer achieves when a pod is terminated, such as
/// "keeps the pod running".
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
