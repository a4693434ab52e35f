//! Selects the status message for a PVC and collects the values that fill it.

use super::sentences::{Because, Punctuation, Stands};
use crate::fill::{fill, fill_in, list};
use crate::{Lang, Tone};
use tsunagu_model::place::Zone;
use tsunagu_model::volume::{AccessMode, ClaimId, ClaimPhase, Reclaim, Volume, VolumePhase, World};

pub(super) struct State<'w> {
    pub(super) sentence: Stands,
    pub(super) badge: Stands,
    pub(super) tone: Tone,
    claim: &'w str,
    facts: Option<Facts<'w>>,
}

/// A volume, with the nodes and pods that use it.
struct Facts<'w> {
    volume: &'w Volume,
    /// The nodes that the volume is attached to.
    nodes: Vec<&'w str>,
    /// The pods that mount the volume.
    pods: Vec<&'w str>,
    /// The pods whose termination is unconfirmed. The next field holds their nodes.
    unconfirmed: Vec<&'w str>,
    silent: Vec<&'w str>,
}

impl<'w> State<'w> {
    pub(super) fn of(world: &'w World, id: ClaimId) -> State<'w> {
        let nothing =
            |sentence, badge, claim| State { sentence, badge, tone: Tone::Plain, claim, facts: None };
        let Some(claim) = world.claim(id) else { return nothing(Stands::Nothing, Stands::NoVolume, "") };
        let name = claim.spec.name.as_str();
        let volume = match claim.phase {
            ClaimPhase::Pending => return nothing(Stands::Waiting, Stands::NoVolumeYet, name),
            ClaimPhase::Deleted { left } => left,
            phase => phase.volume(),
        };
        let Some(volume) = volume.and_then(|id| world.volume(id)) else {
            return nothing(Stands::GoneUnmade, Stands::NoVolume, name);
        };
        let facts = Facts::of(world, volume);
        let free = facts.nodes.is_empty();
        let badge = if free { Stands::VolumeFree } else { Stands::VolumeOnNodes };
        let (sentence, badge) = match claim.phase {
            ClaimPhase::Bound { .. } => (facts.bound(), badge),
            ClaimPhase::Terminating { .. } => (Stands::Terminating, badge),
            _ if volume.phase == VolumePhase::Deleted => (Stands::Gone, Stands::VolumeGone),
            _ if matches!(volume.phase, VolumePhase::Available { .. }) => (Stands::Available, badge),
            _ if free => (Stands::Kept, badge),
            _ if volume.reclaim == Reclaim::Retain => (Stands::KeptOnNodes, badge),
            _ => (Stands::GoesLater, badge),
        };
        let tone = match claim.phase {
            _ if volume.phase == VolumePhase::Deleted => Tone::Plain,
            _ if !facts.unconfirmed.is_empty() && !volume.mode.many_nodes() => Tone::Danger,
            ClaimPhase::Deleted { .. } => Tone::Plain,
            _ if facts.pods.is_empty() => Tone::Plain,
            _ => Tone::Works,
        };
        State { sentence, badge, tone, claim: name, facts: Some(facts) }
    }

    /// Returns the reason for the status, or an empty string if the sentence needs none.
    pub(super) fn reason(&self, lang: Lang) -> String {
        let Some(facts) = &self.facts else {
            let waits = self.sentence == Stands::Waiting;
            return if waits { Because::Waiting.text(lang).to_owned() } else { String::new() };
        };
        let reason = match self.sentence {
            Stands::Terminating => Because::Terminating,
            Stands::TwoMayWrite => Because::TwoMayWrite,
            Stands::Unconfirmed => Because::Unconfirmed,
            // Unconfirmed pods take precedence over any other reason, unless the volume is deleted.
            Stands::Gone => return String::new(),
            _ if !facts.unconfirmed.is_empty() => Because::TwoMayWrite,
            Stands::Zoned => Because::Zoned,
            Stands::Made => Because::Made,
            Stands::Attached => Because::Attached,
            Stands::Seen if facts.volume.mode == AccessMode::ReadWriteOncePod => Because::OnePod,
            Stands::Seen => Because::OneNode,
            Stands::Shared => Because::NodesNotPods,
            Stands::SeenOfMany | Stands::SharedOfMany => Because::ManyNodes,
            _ => return String::new(),
        };
        self.fill(reason.text(lang), lang)
    }

    pub(super) fn tell(&self, sentence: Stands, lang: Lang) -> String {
        self.fill(sentence.text(lang), lang)
    }

    fn fill(&self, template: &str, lang: Lang) -> String {
        let Some(of) = &self.facts else { return fill(template, &[("claim", self.claim)]) };
        let named = |names: &[&str]| list(names, Punctuation::Comma.text(lang), Punctuation::And.text(lang));
        // Lists up to three pods by name, and counts longer lists.
        let pods = |names: &[&str]| {
            // Pods on different nodes may share a name, so those are counted too.
            let many = if names.len() > 3 || of.nodes.len() > 1 { Stands::ManyPods } else { Stands::FewPods };
            fill(many.text(lang), &[("pods", &named(names)), ("count", &names.len().to_string())])
        };
        fill_in(
            template,
            &["claim", "volume", "zone", "mode", "nodes", "pods", "unconfirmed", "silent", "count"],
            [
                self.claim,
                of.volume.name.as_str(),
                of.volume.zone.as_ref().map_or("", Zone::as_str),
                of.volume.mode.as_str(),
                &named(&of.nodes),
                &pods(&of.pods),
                &pods(&of.unconfirmed),
                &named(&of.silent),
                &of.pods.len().to_string(),
            ],
        )
    }
}

impl<'w> Facts<'w> {
    fn of(world: &'w World, volume: &'w Volume) -> Facts<'w> {
        let (mut nodes, mut pods, mut unconfirmed) = (Vec::new(), Vec::new(), Vec::new());
        for attachment in &volume.attachments {
            nodes.extend(world.node(attachment.node).map(|node| node.name.as_str()));
            for pod in &attachment.pods {
                pods.push(pod.as_str());
            }
        }
        let mut silent = Vec::new();
        for other in &volume.unconfirmed {
            unconfirmed.push(other.pod.as_str());
            let node = world.node(other.node).map_or("", |node| node.name.as_str());
            if silent.last() != Some(&node) {
                silent.push(node);
            }
        }
        Facts { volume, nodes, pods, unconfirmed, silent }
    }

    /// Selects the status message for a bound volume.
    fn bound(&self) -> Stands {
        match (self.nodes.len(), self.pods.len()) {
            _ if self.volume.two_may_write() => Stands::TwoMayWrite,
            (0, _) if !self.unconfirmed.is_empty() => Stands::Unconfirmed,
            (0, _) if self.volume.zone.is_some() => Stands::Zoned,
            (0, _) => Stands::Made,
            (_, 0) => Stands::Attached,
            (1, 1) if !self.volume.mode.many_nodes() => Stands::Seen,
            (1, _) if !self.volume.mode.many_nodes() => Stands::Shared,
            (_, 1) => Stands::SeenOfMany,
            _ => Stands::SharedOfMany,
        }
    }
}
