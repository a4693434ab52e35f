//! Messages for [`tsunagu_model::volume`].

mod label;
pub(crate) mod messages;
mod state;
mod template_args;

use crate::template::{fill, join_events};
use crate::texts::texts;
use crate::{Lang, Tone};
pub use label::{Label, StoryLabel};
use messages::{ActorName, ComparisonText, EventText, Punctuation, Reason, RejectionText};
use state::State;
use template_args::TemplateArgs;
use tsunagu_model::Step;
use tsunagu_model::names::{Name, Zone};
use tsunagu_model::volume::{Actor, ClaimId, Event, Rejection, Rule, World};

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

/// Describes the events of one command in a single line.
#[must_use]
pub fn events(world: &World, events: &[Event], lang: Lang) -> String {
    join_events(
        events.len(),
        Punctuation::Separator.text(lang),
        EventText::More.text(lang),
        &|index| event(world, &events[index], lang),
    )
}

/// Explains why a command was rejected, with the names and counts involved.
#[must_use]
pub fn rejection(world: &World, rejection: &Rejection, lang: Lang) -> String {
    let template = match rejection {
        Rejection::UnknownStorageClass { .. } => RejectionText::UnknownStorageClass,
        Rejection::InvalidSize { .. } => RejectionText::InvalidSize,
        Rejection::ClaimExists { .. } => RejectionText::ClaimExists,
        Rejection::UnknownClaim { claim: Some(_) } => RejectionText::UnknownClaim,
        Rejection::UnknownClaim { claim: None } => RejectionText::NoSuchClaim,
        Rejection::UnknownNode { node: Some(_) } => RejectionText::UnknownNode,
        Rejection::UnknownNode { node: None } => RejectionText::NoSuchNode,
        Rejection::UnknownVolume { volume: Some(_) } => RejectionText::UnknownVolume,
        Rejection::UnknownVolume { volume: None } => RejectionText::NoSuchVolume,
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
    rejection_args(rejection).fill(template.text(lang), world)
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

/// Returns the name of the actor that performs an action in a real cluster.
#[must_use]
pub fn actor(actor: Actor, lang: Lang) -> &'static str {
    let name = match actor {
        Actor::User => ActorName::User,
        Actor::AttachDetachController => ActorName::AttachDetachController,
        Actor::Kubelet => ActorName::Kubelet,
    };
    name.text(lang)
}

/// A one-sentence summary of the current state, with its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The emphasis with which the verdict is displayed.
    pub tone: Tone,
    /// The summary.
    pub summary: String,
    /// The reason, or an empty string if the summary needs none.
    pub reason: String,
}

impl Verdict {
    /// Returns the summary followed by its reason.
    #[must_use]
    pub fn full_text(&self, lang: Lang) -> String {
        let space = if self.reason.is_empty() {
            ""
        } else {
            Punctuation::Space.text(lang)
        };
        [&self.summary, space, &self.reason].concat()
    }
}

/// Returns the verdict on a PVC.
#[must_use]
pub fn verdict(world: &World, claim: ClaimId, lang: Lang) -> Verdict {
    let state = State::new(world, claim);
    Verdict {
        tone: state.tone,
        summary: state.render(state.status, lang),
        reason: state.reason(lang),
    }
}

/// Compares the same actions under two settings. `steps` holds the first step whose outcome
/// differs, before and after the change, or `None` if no outcome differs.
#[must_use]
pub fn verdict_after_change(
    world: &World,
    steps: Option<(&Step<World>, &Step<World>)>,
    [before, after]: [&str; 2],
    lang: Lang,
) -> Verdict {
    let (summary, reason) = match steps.map(|(before, after)| (&before.outcome, &after.outcome)) {
        None => (ComparisonText::Same, String::new()),
        Some((Err(_), Ok(now))) => (
            ComparisonText::Allowed,
            events(world, now, lang) + Punctuation::Period.text(lang),
        ),
        Some((Ok(_), Err(now))) => (ComparisonText::Rejected, rejection(world, now, lang)),
        Some((_, Err(now))) => (ComparisonText::OtherRule, rejection(world, now, lang)),
        Some((_, Ok(_))) => (ComparisonText::Same, String::new()),
    };
    let summary = fill(summary.text(lang), &[("before", before), ("after", after)]);
    Verdict {
        tone: Tone::Plain,
        summary,
        reason,
    }
}

/// Returns a short status badge: the volume and the nodes that it is attached to.
#[must_use]
pub fn badge(world: &World, claim: ClaimId, lang: Lang) -> String {
    let state = State::new(world, claim);
    state.render(state.badge, lang)
}

texts! {
    /// A deliberate difference between the page and the book's chapter.
    pub enum Discrepancy {
        /// A volume is attached to a set of nodes.
        ManyNodes:
            "実体（PV）は複数のノードに同時に繋がり、Pod はノードごとに数える。章のデモでは、ReadWriteMany でも 2 台目に繋ぐと 1 台目から外れる。",
            "A volume can be attached to several nodes at once, and pods are counted per node. In the book's demo, attaching a ReadWriteMany volume to a second node takes it from the first.";
        /// All four access modes can be selected.
        FourModes:
            "4 つのアクセスモードをすべて選べる。ReadOnlyMany と ReadWriteOncePod は章の本文と注にある。",
            "All four access modes can be selected. ReadOnlyMany and ReadWriteOncePod appear in the chapter's text and notes.";
        /// An existing PVC cannot be created again.
        ClaimExists:
            "同じ要求（PVC）を 2 回出しても、2 つ目の実体はできない。",
            "Creating the same PVC twice does not provision a second PV.";
        /// Deleting a PVC that is in use makes it Terminating.
        Terminating:
            "使用中の要求を消すと Terminating になり、使う Pod がなくなった時点で消える。Delete の実体は、最後のノードから外れた（デタッチ）時点で消える。",
            "Deleting a PVC that is in use leaves it Terminating until no pod uses it. With the Delete policy, its PV is deleted once it is detached from the last node.";
        /// A force detach leaves unconfirmed pods.
        Unconfirmed:
            "応答を待たずに外す（強制デタッチ）と、停止を確認していない Pod が「未確認」として残る。Kubernetes が待つのは、この Pod があるため。",
            "After a force detach, pods that were never confirmed stopped remain as unconfirmed. They are the reason that Kubernetes waits.";
    }
}
