//! Messages for [`tsunagu_model::volume`].

mod label;
mod named;
pub(crate) mod sentences;
mod state;

use crate::fill::{fill, told};
use crate::texts::texts;
use crate::{Lang, Tone};
pub use label::{Label, StoryLabel};
use named::Named;
use sentences::{Changed, Happened, Punctuation, Reason, Refused, Who};
use state::State;
use tsunagu_model::Step;
use tsunagu_model::place::{Name, Zone};
use tsunagu_model::volume::{Actor, ClaimId, Event, Refusal, Rule, World};

/// Describes an event.
#[must_use]
pub fn event(world: &World, event: &Event, lang: Lang) -> String {
    let sentence = match event {
        Event::ClaimCreated { .. } => Happened::ClaimCreated,
        Event::WaitsForFirstConsumer { .. } => Happened::WaitsForFirstConsumer,
        Event::Provisioned { zone: Some(_), .. } => Happened::ProvisionedIn,
        Event::Provisioned { zone: None, .. } => Happened::Provisioned,
        Event::Bound { .. } => Happened::Bound,
        Event::Attached { .. } => Happened::Attached,
        Event::AlreadyAttached { .. } => Happened::AlreadyAttached,
        Event::Mounted { beside: 0, .. } => Happened::Mounted,
        Event::Mounted { .. } => Happened::MountedAsWell,
        Event::AlreadyMounted { .. } => Happened::AlreadyMounted,
        Event::TwoMayWrite { rivals: 1, .. } => Happened::OneRival,
        Event::TwoMayWrite { .. } => Happened::Rivals,
        Event::Answered { .. } => Happened::Answered,
        Event::Unmounted { .. } => Happened::Unmounted,
        Event::NothingMounted { .. } => Happened::NothingMounted,
        Event::Detached { .. } => Happened::Detached,
        Event::ForceDetached { .. } => Happened::ForceDetached,
        Event::LeftUnconfirmed { .. } => Happened::LeftUnconfirmed,
        Event::NothingAttached { .. } => Happened::NothingAttached,
        Event::Terminating { pods: 1, .. } => Happened::KeptByOne,
        Event::Terminating { .. } => Happened::KeptByMany,
        Event::ClaimDeleted { .. } => Happened::ClaimDeleted,
        Event::Released { .. } => Happened::Released,
        Event::VolumeDeleted { .. } => Happened::VolumeDeleted,
        Event::MadeAvailable { .. } => Happened::MadeAvailable,
    };
    let mut named = Named::default();
    match event {
        Event::ClaimCreated { claim, spec, .. } => {
            named.claim = Some(*claim);
            (named.count, named.mode) = (spec.size_gib, spec.mode.as_str());
        }
        Event::WaitsForFirstConsumer { claim }
        | Event::NothingMounted { claim }
        | Event::ClaimDeleted { claim } => named.claim = Some(*claim),
        Event::Terminating { claim, pods } => (named.claim, named.count) = (Some(*claim), *pods),
        Event::Provisioned { volume, zone, .. } => {
            named.volume = Some(*volume);
            named.zone = zone.as_ref().map_or("", Zone::as_str);
        }
        Event::Bound { volume, claim } => (named.volume, named.claim) = (Some(*volume), Some(*claim)),
        Event::Attached { volume, node }
        | Event::AlreadyAttached { volume, node }
        | Event::Detached { volume, node }
        | Event::ForceDetached { volume, node } => {
            (named.volume, named.node) = (Some(*volume), Some(*node));
        }
        Event::Mounted { volume, node, pod, beside } => {
            (named.volume, named.node, named.pod) = (Some(*volume), Some(*node), pod.as_str());
            named.count = beside + 1;
        }
        Event::AlreadyMounted { volume, node, pod }
        | Event::Answered { volume, node, pod }
        | Event::Unmounted { volume, node, pod }
        | Event::LeftUnconfirmed { volume, node, pod } => {
            (named.volume, named.node, named.pod) = (Some(*volume), Some(*node), pod.as_str());
        }
        Event::TwoMayWrite { volume, pod, rivals } => {
            (named.volume, named.pod, named.count) = (Some(*volume), pod.as_str(), *rivals);
        }
        Event::NothingAttached { volume }
        | Event::Released { volume }
        | Event::VolumeDeleted { volume }
        | Event::MadeAvailable { volume } => named.volume = Some(*volume),
    }
    named.fill(sentence.text(lang), world)
}

/// Describes the events of one command in a single line.
#[must_use]
pub fn events(world: &World, events: &[Event], lang: Lang) -> String {
    told(events.len(), Punctuation::Next.text(lang), Happened::More.text(lang), &|at| {
        event(world, &events[at], lang)
    })
}

/// Explains why a command was rejected, with the names and counts involved.
#[must_use]
pub fn refusal(world: &World, refusal: &Refusal, lang: Lang) -> String {
    let sentence = match refusal {
        Refusal::UnknownClass { .. } => Refused::UnknownClass,
        Refusal::InvalidSize { .. } => Refused::InvalidSize,
        Refusal::ClaimExists { .. } => Refused::ClaimExists,
        Refusal::UnknownClaim { claim: Some(_) } => Refused::UnknownClaim,
        Refusal::UnknownClaim { claim: None } => Refused::NoSuchClaim,
        Refusal::UnknownNode { node: Some(_) } => Refused::UnknownNode,
        Refusal::UnknownNode { node: None } => Refused::NoSuchNode,
        Refusal::UnknownVolume { volume: Some(_) } => Refused::UnknownVolume,
        Refusal::UnknownVolume { volume: None } => Refused::NoSuchVolume,
        Refusal::ClaimTerminating { .. } => Refused::ClaimTerminating,
        Refusal::NotProvisioned { .. } => Refused::NotProvisioned,
        Refusal::ZoneMismatch { .. } => Refused::ZoneMismatch,
        Refusal::AttachedElsewhere { .. } => Refused::AttachedElsewhere,
        Refusal::NotAttachedHere { holder: Some(_), .. } => Refused::AttachedThere,
        Refusal::NotAttachedHere { holder: None, .. } => Refused::AttachedNowhere,
        Refusal::SinglePodOnly { .. } => Refused::SinglePodOnly,
        Refusal::StillMounted { pods: 1, .. } => Refused::SeenByOne,
        Refusal::StillMounted { .. } => Refused::SeenByMany,
        Refusal::NotReleased { .. } => Refused::NotReleased,
    };
    let mut named = Named::default();
    match refusal {
        Refusal::UnknownClass { class } => named.other = class.as_str(),
        Refusal::InvalidSize { claim } => named.other = claim.as_str(),
        Refusal::UnknownClaim { claim: name }
        | Refusal::UnknownNode { node: name }
        | Refusal::UnknownVolume { volume: name } => named.other = name.as_ref().map_or("", Name::as_str),
        Refusal::ClaimExists { claim }
        | Refusal::ClaimTerminating { claim }
        | Refusal::NotProvisioned { claim } => named.claim = Some(*claim),
        Refusal::ZoneMismatch { volume, zone, node, node_zone } => {
            (named.volume, named.node) = (Some(*volume), Some(*node));
            (named.zone, named.other) = (zone.as_str(), node_zone.as_str());
        }
        Refusal::AttachedElsewhere { volume, holder, node } => {
            (named.volume, named.node, named.holder) = (Some(*volume), Some(*node), Some(*holder));
        }
        Refusal::NotAttachedHere { volume, node, holder } => {
            (named.volume, named.node, named.holder) = (Some(*volume), Some(*node), *holder);
        }
        Refusal::SinglePodOnly { volume, user, pod } => {
            (named.volume, named.pod, named.other) = (Some(*volume), pod.as_str(), user.as_str());
        }
        Refusal::StillMounted { volume, pods } => (named.volume, named.count) = (Some(*volume), *pods),
        Refusal::NotReleased { volume } => named.volume = Some(*volume),
    }
    named.fill(sentence.text(lang), world)
}

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    let reason = match rule {
        Rule::UnknownClass => Reason::UnknownClass,
        Rule::InvalidSize => Reason::InvalidSize,
        Rule::ClaimExists => Reason::ClaimExists,
        Rule::UnknownClaim => Reason::UnknownClaim,
        Rule::UnknownNode => Reason::UnknownNode,
        Rule::UnknownVolume => Reason::UnknownVolume,
        Rule::ClaimTerminating => Reason::ClaimTerminating,
        Rule::NotProvisioned => Reason::NotProvisioned,
        Rule::ZoneMismatch => Reason::ZoneMismatch,
        Rule::AttachedElsewhere => Reason::AttachedElsewhere,
        Rule::NotAttachedHere => Reason::NotAttachedHere,
        Rule::SinglePodOnly => Reason::SinglePodOnly,
        Rule::StillMounted => Reason::StillMounted,
        Rule::NotReleased => Reason::NotReleased,
    };
    reason.text(lang)
}

/// Returns the name of the actor that performs an action in a real cluster.
#[must_use]
pub fn actor(actor: Actor, lang: Lang) -> &'static str {
    let who = match actor {
        Actor::Person => Who::Person,
        Actor::AttachDetach => Who::AttachDetach,
        Actor::Kubelet => Who::Kubelet,
    };
    who.text(lang)
}

/// A one-sentence summary of the current state, with its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The emphasis with which the verdict is displayed.
    pub tone: Tone,
    /// The summary.
    pub sentence: String,
    /// The reason, or an empty string if the summary needs none.
    pub reason: String,
}

impl Verdict {
    /// Returns the sentence followed by its reason.
    #[must_use]
    pub fn whole(&self, lang: Lang) -> String {
        let space = if self.reason.is_empty() { "" } else { Punctuation::Space.text(lang) };
        [&self.sentence, space, &self.reason].concat()
    }
}

/// Returns the verdict on a PVC.
#[must_use]
pub fn verdict(world: &World, claim: ClaimId, lang: Lang) -> Verdict {
    let state = State::of(world, claim);
    Verdict { tone: state.tone, sentence: state.tell(state.sentence, lang), reason: state.reason(lang) }
}

/// Compares the same actions under two settings. `steps` holds the first step whose outcome
/// differs, before and after the change, or `None` if no outcome differs.
#[must_use]
pub fn changed(
    world: &World,
    steps: Option<(&Step<World>, &Step<World>)>,
    [before, after]: [&str; 2],
    lang: Lang,
) -> Verdict {
    let (sentence, reason) = match steps.map(|(before, after)| (&before.outcome, &after.outcome)) {
        None => (Changed::Same, String::new()),
        Some((Err(_), Ok(now))) => (Changed::Allowed, events(world, now, lang) + Punctuation::End.text(lang)),
        Some((Ok(_), Err(now))) => (Changed::Refused, refusal(world, now, lang)),
        Some((_, Err(now))) => (Changed::OtherRule, refusal(world, now, lang)),
        Some((_, Ok(_))) => (Changed::Same, String::new()),
    };
    let sentence = fill(sentence.text(lang), &[("before", before), ("after", after)]);
    Verdict { tone: Tone::Plain, sentence, reason }
}

/// Returns a short status badge: the volume and the nodes that it is attached to.
#[must_use]
pub fn badge(world: &World, claim: ClaimId, lang: Lang) -> String {
    let state = State::of(world, claim);
    state.tell(state.badge, lang)
}

texts! {
    /// A deliberate difference between the page and the book's chapter. DESIGN.md also lists the
    /// differences in the model.
    pub enum Departure {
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
