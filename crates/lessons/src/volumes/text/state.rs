//! Selects the status message for a PVC and collects the values that fill it.

use super::messages::{StatusReason, StatusText};
use crate::Verdict;
use alloc::borrow::ToOwned;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use tsunagu_i18n::template::{fill, list};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_model::names::Zone;
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimPhase, ReclaimPolicy, Volume, VolumePhase, World,
};

/// The status of a PVC, and the names that its messages refer to.
pub(super) struct State<'w> {
    pub(super) status: StatusText,
    /// A short label for the volume, such as `pv-1 · not attached`.
    pub(super) badge: StatusText,
    pub(super) tone: Tone,
    claim: &'w str,
    usage: Option<VolumeUsage<'w>>,
}

/// A volume, with the nodes and pods that use it.
struct VolumeUsage<'w> {
    volume: &'w Volume,
    /// The nodes that the volume is attached to.
    nodes: Vec<&'w str>,
    /// The pods that mount the volume.
    pods: Vec<&'w str>,
    /// The pods that may still be running because the volume was force detached from their node.
    unconfirmed: Vec<&'w str>,
    /// The nodes of the unconfirmed pods.
    unreachable_nodes: Vec<&'w str>,
    /// Whether two nodes may be writing to block storage. `unconfirmed` then has only the pods of
    /// the node that lost the volume.
    has_two_writing_nodes: bool,
}

impl<'w> State<'w> {
    pub(super) fn new(world: &'w World, id: ClaimId) -> State<'w> {
        let without_volume = |status, badge, claim| State {
            status,
            badge,
            tone: Tone::Plain,
            claim,
            usage: None,
        };
        let Some(claim) = world.claim(id) else {
            return without_volume(StatusText::NoClaim, StatusText::NoVolume, "");
        };
        let name = claim.spec.name.as_str();
        let volume = match claim.phase {
            ClaimPhase::Pending => {
                return without_volume(StatusText::Waiting, StatusText::NoVolumeYet, name);
            }
            ClaimPhase::Deleted { leftover_volume } => leftover_volume,
            phase => phase.volume(),
        };
        let Some(volume) = volume.and_then(|id| world.volume(id)) else {
            return without_volume(StatusText::DeletedUnprovisioned, StatusText::NoVolume, name);
        };

        let usage = VolumeUsage::new(world, volume);
        let status = match claim.phase {
            ClaimPhase::Bound { .. } => usage.bound_status(),
            ClaimPhase::Terminating { .. } => StatusText::Terminating,
            _ => usage.leftover_status(),
        };
        let badge = if status == StatusText::Deleted {
            StatusText::VolumeDeleted
        } else if usage.nodes.is_empty() {
            StatusText::VolumeDetached
        } else {
            StatusText::VolumeOnNodes
        };
        let tone = usage.tone(claim.phase);
        State {
            status,
            badge,
            tone,
            claim: name,
            usage: Some(usage),
        }
    }

    /// Returns whether a pod may still be running after a force detach.
    pub(super) fn has_unconfirmed_pods(&self) -> bool {
        self.usage
            .as_ref()
            .is_some_and(|it| !it.unconfirmed.is_empty())
    }

    pub(super) fn verdict(&self, lang: Lang) -> Verdict {
        Verdict {
            tone: self.tone,
            summary: self.render(self.status, lang),
            reason: self.reason(lang),
        }
    }

    /// Returns the reason for the status, or an empty string if the status needs none.
    fn reason(&self, lang: Lang) -> String {
        let Some(usage) = &self.usage else {
            return match self.status {
                StatusText::NoClaim => StatusReason::NoClaim.text(lang).to_owned(),
                StatusText::Waiting => StatusReason::Waiting.text(lang).to_owned(),
                _ => String::new(),
            };
        };
        let reason = match self.status {
            StatusText::Terminating => StatusReason::Terminating,
            StatusText::ConcurrentWriters => StatusReason::ConcurrentWriters,
            StatusText::Unconfirmed | StatusText::UnconfirmedReaders => StatusReason::Unconfirmed,
            StatusText::Deleted => StatusReason::Deleted,
            StatusText::Provisioned => StatusReason::Provisioned,
            // A pod that may still be running takes precedence over the reasons below.
            _ if !usage.unconfirmed.is_empty() => StatusReason::MayBeRunning,
            StatusText::Zoned => StatusReason::Zoned,
            StatusText::Unattached => StatusReason::Unattached,
            StatusText::Attached | StatusText::AttachedInZone => StatusReason::Attached,
            StatusText::Used if usage.volume.mode == AccessMode::ReadWriteOncePod => {
                StatusReason::OnePod
            }
            StatusText::Used => StatusReason::OneNode,
            StatusText::Shared => StatusReason::ManyPodsOnOneNode,
            StatusText::UsedMultiNode | StatusText::SharedMultiNode => StatusReason::ManyNodes,
            _ => return String::new(),
        };
        self.fill(reason.text(lang), lang)
    }

    pub(super) fn render(&self, status: StatusText, lang: Lang) -> String {
        self.fill(status.text(lang), lang)
    }

    fn fill(&self, template: &str, lang: Lang) -> String {
        let Some(usage) = &self.usage else {
            return fill(template, &[("claim", self.claim)]);
        };
        let join = |names: &[&str]| list(names, lang);
        // Lists up to three pods by name if at most one node is involved, and otherwise counts them.
        let pods = |names: &[&str], nodes: &[&str]| {
            let template = match names.len() {
                0..=3 if nodes.len() <= 1 => StatusText::FewPods,
                1 => StatusText::OnePod,
                _ => StatusText::ManyPods,
            };
            fill(
                template.text(lang),
                &[("pods", &join(names)), ("count", &names.len().to_string())],
            )
        };
        fill(
            template,
            &[
                ("claim", self.claim),
                ("volume", usage.volume.name.as_str()),
                ("zone", usage.volume.zone.as_ref().map_or("", Zone::as_str)),
                ("mode", usage.volume.mode.as_str()),
                ("nodes", &join(&usage.nodes)),
                ("pods", &pods(&usage.pods, &usage.nodes)),
                (
                    "unconfirmed",
                    &pods(&usage.unconfirmed, &usage.unreachable_nodes),
                ),
                ("unreachable", &join(&usage.unreachable_nodes)),
                ("count", &usage.pods.len().to_string()),
            ],
        )
    }
}

impl<'w> VolumeUsage<'w> {
    fn new(world: &'w World, volume: &'w Volume) -> VolumeUsage<'w> {
        let mut nodes = Vec::new();
        let mut pods = Vec::new();
        for attachment in &volume.attachments {
            nodes.extend(world.node(attachment.node).map(|node| node.name.as_str()));
            for pod in &attachment.pods {
                pods.push(pod.as_str());
            }
        }

        let mut suspects = Vec::from_iter(volume.rival_writers());
        let has_two_writing_nodes = !suspects.is_empty();
        if !has_two_writing_nodes {
            suspects.extend(&volume.unconfirmed);
        }
        let mut unconfirmed = Vec::new();
        let mut unreachable_nodes = Vec::new();
        for entry in suspects {
            unconfirmed.push(entry.pod.as_str());
            let node = world.node(entry.node).map_or("", |node| node.name.as_str());
            if !unreachable_nodes.contains(&node) {
                unreachable_nodes.push(node);
            }
        }
        VolumeUsage {
            volume,
            nodes,
            pods,
            unconfirmed,
            unreachable_nodes,
            has_two_writing_nodes,
        }
    }

    /// Selects the status message for a bound volume.
    fn bound_status(&self) -> StatusText {
        let has_idle_node = self.volume.attachments.iter().any(|it| it.pods.is_empty());
        match (self.nodes.len(), self.pods.len()) {
            _ if self.has_two_writing_nodes => StatusText::ConcurrentWriters,
            (0, _) if !self.unconfirmed.is_empty() => match self.volume.mode {
                AccessMode::ReadOnlyMany => StatusText::UnconfirmedReaders,
                _ => StatusText::Unconfirmed,
            },
            (0, _) if self.volume.zone.is_some() => StatusText::Zoned,
            (0, _) => StatusText::Unattached,
            (_, 0) if self.may_have_hidden_writer() => StatusText::AttachedUnconfirmed,
            (_, 0) if self.volume.zone.is_some() => StatusText::AttachedInZone,
            (_, 0) => StatusText::Attached,
            (1, 1) if !self.volume.mode.is_multi_attach_allowed() => StatusText::Used,
            (1, _) if !self.volume.mode.is_multi_attach_allowed() => StatusText::Shared,
            (_, pods) if pods == 1 || has_idle_node => StatusText::UsedMultiNode,
            _ => StatusText::SharedMultiNode,
        }
    }

    /// Selects the status message for a volume whose PVC has been deleted.
    fn leftover_status(&self) -> StatusText {
        match self.volume.phase {
            VolumePhase::Deleted => StatusText::Deleted,
            VolumePhase::Available { .. } => StatusText::Available,
            _ if self.nodes.is_empty() => StatusText::Retained,
            _ if self.volume.reclaim == ReclaimPolicy::Retain => StatusText::RetainedAttached,
            _ => StatusText::DeletedAfterDetach,
        }
    }

    /// Returns whether a pod may still write to block storage that was force detached from its node.
    fn may_have_hidden_writer(&self) -> bool {
        !self.unconfirmed.is_empty() && !self.volume.mode.is_multi_attach_allowed()
    }

    fn tone(&self, claim_phase: ClaimPhase) -> Tone {
        if self.volume.phase == VolumePhase::Deleted {
            Tone::Plain
        } else if self.may_have_hidden_writer() {
            Tone::Danger
        } else if claim_phase.exists() && !self.pods.is_empty() {
            Tone::Success
        } else {
            Tone::Plain
        }
    }
}
