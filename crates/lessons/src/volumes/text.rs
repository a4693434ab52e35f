//! Messages for [`tsunagu_model::volume`].

mod chapter;
mod cluster;
mod label;
pub(crate) mod messages;
mod state;
mod template_args;

use super::latest_claim;
use crate::Verdict;
use alloc::borrow::ToOwned;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
pub use chapter::in_words_of;
pub use cluster::{cluster_verdict, replay_verdict};
pub use label::{Label, Question, Title, button, takeaway};
use messages::{CommandText, EventText, Reason, RefusalText, RejectionText, StatusText, StepText};
use state::State;
use template_args::TemplateArgs;
use tsunagu_i18n::template::{Punctuation, fill};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::volume::{AccessMode, ClaimId, Command, Event, Rejection, Rule, World};
use tsunagu_model::{Model, Step};

/// Describes an event.
#[must_use]
pub fn event(world: &World, event: &Event, lang: Lang) -> String {
    let template = match event {
        Event::ClaimCreated { .. } => EventText::ClaimCreated,
        Event::WaitForFirstConsumer { .. } => EventText::WaitForFirstConsumer,
        Event::Provisioned { zone: Some(_), .. } => EventText::ProvisionedInZone,
        Event::Provisioned { zone: None, .. } => EventText::Provisioned,
        Event::Bound { .. } => EventText::Bound,
        Event::Attached { .. } => EventText::Attached,
        Event::AlreadyAttached { .. } => EventText::AlreadyAttached,
        Event::Mounted { other_pods: 0, .. } => EventText::Mounted,
        Event::Mounted { .. } => EventText::MountedShared,
        Event::AlreadyMounted { .. } => EventText::AlreadyMounted,
        Event::ConcurrentWritersPossible { conflicts: 1, .. } => EventText::OneOtherWriter,
        Event::ConcurrentWritersPossible { .. } => EventText::ManyOtherWriters,
        Event::PodConfirmed { .. } => EventText::PodConfirmed,
        Event::Unmounted { .. } => EventText::Unmounted,
        Event::NothingMounted { .. } => EventText::NothingMounted,
        Event::Detached { .. } => EventText::Detached,
        Event::ForceDetached { .. } => EventText::ForceDetached,
        Event::PodUnconfirmed { .. } => EventText::PodUnconfirmed,
        Event::NothingAttached { .. } => EventText::NothingAttached,
        Event::ClaimTerminating { pods: 1, .. } => EventText::TerminatingOnePod,
        Event::ClaimTerminating { .. } => EventText::TerminatingManyPods,
        Event::ClaimDeleted { .. } => EventText::ClaimDeleted,
        Event::Released { .. } => EventText::Released,
        Event::VolumeDeleted { .. } => EventText::VolumeDeleted,
        Event::MadeAvailable { .. } => EventText::MadeAvailable,
    };
    event_args(event).fill(template.text(lang), world)
}

/// Collects the names and counts that an event refers to.
fn event_args(event: &Event) -> TemplateArgs<'_> {
    let mut args = TemplateArgs::default();
    match event {
        Event::ClaimCreated { claim, spec, .. } => {
            args.claim = Some(*claim);
            args.count = spec.size_gib;
            args.mode = spec.mode.as_str();
        }
        Event::WaitForFirstConsumer { claim }
        | Event::NothingMounted { claim }
        | Event::ClaimDeleted { claim } => args.claim = Some(*claim),
        Event::ClaimTerminating { claim, pods } => {
            args.claim = Some(*claim);
            args.count = *pods;
        }
        Event::Provisioned { volume, zone, .. } => {
            args.volume = Some(*volume);
            args.zone = zone.as_ref().map_or("", Zone::as_str);
        }
        Event::Bound { volume, claim } => {
            args.volume = Some(*volume);
            args.claim = Some(*claim);
        }
        Event::Attached { volume, node }
        | Event::AlreadyAttached { volume, node }
        | Event::Detached { volume, node }
        | Event::ForceDetached { volume, node } => {
            args.volume = Some(*volume);
            args.node = Some(*node);
        }
        Event::Mounted {
            volume,
            node,
            pod,
            other_pods,
        } => {
            args.volume = Some(*volume);
            args.node = Some(*node);
            args.pod = pod.as_str();
            args.count = other_pods + 1;
        }
        Event::AlreadyMounted { volume, node, pod }
        | Event::PodConfirmed { volume, node, pod }
        | Event::Unmounted { volume, node, pod }
        | Event::PodUnconfirmed { volume, node, pod } => {
            args.volume = Some(*volume);
            args.node = Some(*node);
            args.pod = pod.as_str();
        }
        Event::ConcurrentWritersPossible {
            volume,
            pod,
            conflicts,
        } => {
            args.volume = Some(*volume);
            args.pod = pod.as_str();
            args.count = *conflicts;
        }
        Event::NothingAttached { volume }
        | Event::Released { volume }
        | Event::VolumeDeleted { volume }
        | Event::MadeAvailable { volume } => args.volume = Some(*volume),
    }
    args
}

/// The maximum number of events listed for one command.
const MAX_LISTED_EVENTS: usize = 6;

/// Describes the first events of one command in a single line, and counts the rest.
#[must_use]
pub fn events(world: &World, events: &[Event], lang: Lang) -> String {
    let listed = events.iter().take(MAX_LISTED_EVENTS);
    let mut texts: Vec<String> = listed.map(|listed| event(world, listed, lang)).collect();
    if events.len() > MAX_LISTED_EVENTS {
        let omitted = (events.len() - MAX_LISTED_EVENTS).to_string();
        texts.push(fill(EventText::More.text(lang), &[("count", &omitted)]));
    }
    texts.join(Punctuation::Semicolon.text(lang))
}

/// Explains why a command was rejected, with the names and counts involved.
#[must_use]
pub fn rejection(world: &World, rejection: &Rejection, lang: Lang) -> String {
    let only_pod = only_pod(world, rejection);
    let template = match rejection {
        _ if only_pod.is_some() => RejectionText::UsedByOnlyPod,
        Rejection::UnknownStorageClass { .. } => RejectionText::UnknownStorageClass,
        Rejection::InvalidSize { .. } => RejectionText::InvalidSize,
        Rejection::ClaimExists { .. } => RejectionText::ClaimExists,
        Rejection::UnknownClaim { claim: Some(_) } => RejectionText::ClaimDeleted,
        Rejection::UnknownClaim { claim: None } => RejectionText::ClaimNotFound,
        Rejection::UnknownNode { node: Some(_) } => RejectionText::UnknownNodeName,
        Rejection::UnknownNode { node: None } => RejectionText::UnknownNodeId,
        Rejection::UnknownVolume { volume: Some(_) } => RejectionText::VolumeDeleted,
        Rejection::UnknownVolume { volume: None } => RejectionText::VolumeNotFound,
        Rejection::ClaimTerminating { .. } => RejectionText::ClaimTerminating,
        Rejection::NotProvisioned { .. } => RejectionText::NotProvisioned,
        Rejection::ZoneMismatch { .. } => RejectionText::ZoneMismatch,
        Rejection::AttachedElsewhere { .. } => RejectionText::AttachedElsewhere,
        Rejection::NotAttachedToNode {
            attached_node: Some(_),
            ..
        } => RejectionText::AttachedToOtherNode,
        Rejection::NotAttachedToNode {
            attached_node: None,
            ..
        } => RejectionText::NotAttached,
        Rejection::ReadWriteOncePodConflict { .. } => RejectionText::ReadWriteOncePodConflict,
        Rejection::StillMounted { pods: 1, .. } => RejectionText::MountedByOne,
        Rejection::StillMounted { .. } => RejectionText::MountedByMany,
        Rejection::NotReleased { .. } => RejectionText::NotReleased,
    };
    let mut args = rejection_args(rejection);
    args.other = only_pod.map_or(args.other, Name::as_str);
    args.fill(template.text(lang), world)
}

/// Returns the pod that uses a ReadWriteOncePod volume, if another node was rejected. In a cluster,
/// the scheduler rejects a second pod, so no attach or mount is ever tried for it.
fn only_pod<'w>(world: &'w World, rejection: &Rejection) -> Option<&'w Name> {
    let (Rejection::AttachedElsewhere { volume, .. } | Rejection::NotAttachedToNode { volume, .. }) =
        rejection
    else {
        return None;
    };
    let volume = world.volume(*volume)?;
    let pod = volume.attachments.first()?.pods.first();
    pod.filter(|_| volume.mode == AccessMode::ReadWriteOncePod)
}

/// A rejection, as the diagram shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The node that it concerns.
    pub node: NodeId,
    /// The reason in a few words.
    pub text: String,
    /// Whether an attach is what fails. Otherwise the scheduler or the kubelet refuses.
    pub is_attach: bool,
}

/// Returns where and why a rejection happened, or `None` if it does not concern a node.
#[must_use]
pub fn refusal(world: &World, rejection: &Rejection, lang: Lang) -> Option<Refusal> {
    let args = rejection_args(rejection);
    let template = match root_cause(world, rejection) {
        Rule::ReadWriteOncePodConflict => RefusalText::OnePod,
        Rule::AttachedElsewhere => RefusalText::AttachedElsewhere,
        Rule::ZoneMismatch => RefusalText::ZoneMismatch,
        Rule::NotAttachedToNode => RefusalText::NotAttached,
        Rule::StillMounted => RefusalText::StillMounted,
        _ => return None,
    };
    let node = args.node.or_else(|| {
        let mut attachments = world.volume(args.volume?)?.attachments.iter();
        Some(attachments.find(|it| !it.pods.is_empty())?.node)
    })?;
    Some(Refusal {
        node,
        text: args.fill(template.text(lang), world),
        is_attach: template == RefusalText::AttachedElsewhere,
    })
}

/// Returns the rule that a cluster would report for a pod that meets this rejection. The pod needs
/// a node before an attach, and an attach before a mount, so an earlier stage can be at fault.
fn root_cause(world: &World, rejection: &Rejection) -> Rule {
    match &earliest_rejection(world, rejection) {
        rejection if only_pod(world, rejection).is_some() => Rule::ReadWriteOncePodConflict,
        rejection => rejection.rule(),
    }
}

/// For a mount without an attach, returns why the attach would be rejected too, if it would.
fn earliest_rejection(world: &World, rejection: &Rejection) -> Rejection {
    let claim = latest_claim(world);
    let attach = match *rejection {
        Rejection::NotAttachedToNode { node, .. } => {
            world.decide(&Command::Attach { claim, node }).err()
        }
        _ => None,
    };
    attach.unwrap_or_else(|| rejection.clone())
}

/// Collects the names and counts that a rejection refers to.
fn rejection_args(rejection: &Rejection) -> TemplateArgs<'_> {
    let mut args = TemplateArgs::default();
    match rejection {
        Rejection::UnknownStorageClass { class } => args.other = class.as_str(),
        Rejection::InvalidSize { claim } => args.other = claim.as_str(),
        Rejection::UnknownClaim { claim: name }
        | Rejection::UnknownNode { node: name }
        | Rejection::UnknownVolume { volume: name } => {
            args.other = name.as_ref().map_or("", Name::as_str)
        }
        Rejection::ClaimExists { claim }
        | Rejection::ClaimTerminating { claim }
        | Rejection::NotProvisioned { claim } => args.claim = Some(*claim),
        Rejection::ZoneMismatch {
            volume,
            zone,
            node,
            node_zone,
        } => {
            args.volume = Some(*volume);
            args.node = Some(*node);
            args.zone = zone.as_str();
            args.other = node_zone.as_str();
        }
        Rejection::AttachedElsewhere {
            volume,
            attached_node,
            node,
        } => {
            args.volume = Some(*volume);
            args.node = Some(*node);
            args.holder = Some(*attached_node);
        }
        Rejection::NotAttachedToNode {
            volume,
            node,
            attached_node,
        } => {
            args.volume = Some(*volume);
            args.node = Some(*node);
            args.holder = *attached_node;
        }
        Rejection::ReadWriteOncePodConflict {
            volume,
            existing_pod,
            pod,
        } => {
            args.volume = Some(*volume);
            args.pod = pod.as_str();
            args.other = existing_pod.as_str();
        }
        Rejection::StillMounted { volume, pods } => {
            args.volume = Some(*volume);
            args.count = *pods;
        }
        Rejection::NotReleased { volume } => args.volume = Some(*volume),
    }
    args
}

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    let reason = match rule {
        Rule::UnknownStorageClass => Reason::UnknownStorageClass,
        Rule::InvalidSize => Reason::InvalidSize,
        Rule::ClaimExists => Reason::ClaimExists,
        Rule::UnknownClaim => Reason::UnknownClaim,
        Rule::UnknownNode => Reason::UnknownNode,
        Rule::UnknownVolume => Reason::UnknownVolume,
        Rule::ClaimTerminating => Reason::ClaimTerminating,
        Rule::NotProvisioned => Reason::NotProvisioned,
        Rule::ZoneMismatch => Reason::ZoneMismatch,
        Rule::AttachedElsewhere => Reason::AttachedElsewhere,
        Rule::NotAttachedToNode => Reason::NotAttachedToNode,
        Rule::ReadWriteOncePodConflict => Reason::ReadWriteOncePodConflict,
        Rule::StillMounted => Reason::StillMounted,
        Rule::NotReleased => Reason::NotReleased,
    };
    reason.text(lang)
}

/// Returns the verdict on a PVC: a summary of its current status, and the reason for it.
#[must_use]
pub fn verdict(world: &World, claim: ClaimId, lang: Lang) -> Verdict {
    State::new(world, claim).verdict(lang)
}

/// Returns the verdict after a step. If the step was rejected or changed nothing, the verdict
/// reports that. Otherwise, it describes the status of the PVC.
#[must_use]
pub fn step_verdict(
    world: &World,
    claim: ClaimId,
    step: Option<&Step<World>>,
    lang: Lang,
) -> Verdict {
    let mut state = State::new(world, claim);
    state.status = match (state.status, step.and_then(|it| it.events().first())) {
        (StatusText::Unattached, Some(Event::ClaimCreated { .. })) => StatusText::Provisioned,
        (StatusText::Attached | StatusText::AttachedInZone, Some(Event::Unmounted { .. }))
            if !state.has_unconfirmed_pods() =>
        {
            StatusText::StillAttached
        }
        (status, _) => status,
    };
    let status = state.verdict(lang);
    match step.map(|step| &step.outcome) {
        Some(Err(error)) => Verdict {
            tone: Tone::Plain,
            summary: match earliest_rejection(world, error) {
                zone if zone.rule() == Rule::ZoneMismatch => rejection(world, &zone, lang),
                _ => rejection(world, error, lang),
            },
            reason: match error {
                Rejection::UnknownClaim { claim: None } => status.reason,
                _ => rule(root_cause(world, error), lang).to_owned(),
            },
        },
        Some(Ok(events)) if is_noop(events) => Verdict {
            summary: [StepText::NothingToDo.text(lang), &status.summary]
                .join(Punctuation::Space.text(lang)),
            ..status
        },
        _ => status,
    }
}

/// Returns the log line for a step. For a rejected step, it names only the command,
/// because [`step_verdict`] has the explanation.
#[must_use]
pub fn log_line(world: &World, step: &Step<World>, lang: Lang) -> String {
    let template = match &step.outcome {
        Ok(events) if !is_noop(events) => return abridged_events(world, events, lang),
        Ok(_) => StepText::Unchanged,
        Err(_) => StepText::Rejected,
    };
    let command = command(world, &step.command, lang);
    fill(template.text(lang), &[("command", &command)])
}

/// Describes the events of a step in one short line. Omits warnings, which the verdict shows.
///
/// If there are more than two events, only the first is described, followed by a count of the rest.
fn abridged_events(world: &World, step_events: &[Event], lang: Lang) -> String {
    const MAX_EVENTS: usize = 2;
    let is_warning = |event: &Event| {
        matches!(
            event,
            Event::PodUnconfirmed { .. } | Event::ConcurrentWritersPossible { .. }
        )
    };
    let mut texts: Vec<String> = step_events
        .iter()
        .filter(|item| !is_warning(item))
        .map(|item| event(world, item, lang))
        .collect();
    if texts.len() > MAX_EVENTS {
        let omitted = texts.drain(1..).count().to_string();
        texts.push(fill(EventText::More.text(lang), &[("count", &omitted)]));
    }
    texts.join(Punctuation::Semicolon.text(lang))
}

/// Returns whether the events report that an attach, mount, unmount or detach had nothing to do.
fn is_noop(events: &[Event]) -> bool {
    events.iter().all(|event| {
        matches!(
            event,
            Event::AlreadyAttached { .. }
                | Event::AlreadyMounted { .. }
                | Event::NothingMounted { .. }
                | Event::NothingAttached { .. }
        )
    })
}

/// Returns a short description of a command, such as "attach to node-b".
fn command(world: &World, command: &Command, lang: Lang) -> String {
    let (template, node) = match command {
        Command::Attach { node, .. } => (CommandText::Attach, Some(*node)),
        Command::Mount { node, .. } => (CommandText::Mount, Some(*node)),
        Command::Unmount { .. } | Command::UnmountAll { .. } => (CommandText::Unmount, None),
        Command::Detach { .. } => (CommandText::Detach, None),
        Command::ForceDetach { .. } => (CommandText::ForceDetach, None),
        Command::CreateClaim(_) => (CommandText::CreateClaim, None),
        Command::DeleteClaim { .. } => (CommandText::DeleteClaim, None),
        Command::ClearClaimRef { .. } => (CommandText::ClearClaimRef, None),
    };
    let args = TemplateArgs {
        node,
        ..TemplateArgs::default()
    };
    args.fill(template.text(lang), world)
}

/// Returns a short status badge: the volume and the nodes that it is attached to.
#[must_use]
pub fn badge(world: &World, claim: ClaimId, lang: Lang) -> String {
    let state = State::new(world, claim);
    state.render(state.badge, lang)
}
