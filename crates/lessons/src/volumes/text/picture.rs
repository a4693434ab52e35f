//! The short labels that are drawn inside the picture.

use super::label::Label;
use super::messages::Message;
use super::names::render;
use crate::volumes::{Cluster, NODE_A};
use alloc::string::String;
use tsunagu_i18n::Lang;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{Rejection, Rule, VolumeBindingMode};

/// A rejection, as the picture shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The node that it concerns.
    pub node: NodeId,
    /// The reason in a few words.
    pub text: String,
    /// Whether the attach fails, with a Multi-Attach error. Otherwise what fails is scheduling, a
    /// mount or a detach.
    pub is_attach: bool,
}

/// Returns where and why a rejection happened, or `None` if it does not concern a node.
#[must_use]
pub fn refusal(cluster: &Cluster, rejection: &Rejection, lang: Lang) -> Option<Refusal> {
    let rule = cluster.root_cause(rejection);
    let message = match rule {
        Rule::ReadWriteOncePodConflict => Message::MarkOnePod,
        Rule::AttachedElsewhere => Message::MarkHeld,
        Rule::ZoneMismatch => Message::MarkWrongZone,
        Rule::NotAttachedToNode => Message::MarkNotAttached,
        Rule::StillMounted if cluster.is_mounted_out_of_reach() => Message::MarkUnconfirmed,
        Rule::StillMounted => Message::MarkStillMounted,
        _ => return None,
    };
    Some(Refusal {
        node: cluster.node_concerned(rejection)?,
        text: render(message, cluster, None, lang),
        is_attach: rule == Rule::AttachedElsewhere,
    })
}

/// Returns the mark of an unmount that node-a has yet to confirm, if there is one.
#[must_use]
pub fn unanswered(cluster: &Cluster, lang: Lang) -> Option<Refusal> {
    cluster.awaits_unmount().then(|| Refusal {
        node: NODE_A,
        text: render(Message::MarkUnconfirmed, cluster, None, lang),
        is_attach: false,
    })
}

/// Returns the text of the badge next to the PVC in the chapter's demo: the PV's name, and where it
/// is attached.
#[must_use]
pub fn badge(cluster: &Cluster, lang: Lang) -> String {
    let message = match cluster.volume().map(|volume| volume.attachments.len()) {
        None => Message::BadgeWaiting,
        Some(0) => Message::BadgeUnattached,
        Some(1) => Message::BadgeOneNode,
        Some(_) => Message::BadgeBothNodes,
    };
    render(message, cluster, None, lang)
}

/// Returns what has happened to the disk and the pod in a cluster of `zones`, in order.
#[must_use]
pub fn milestones(cluster: &Cluster) -> &'static [Label] {
    match cluster.settings.binding {
        _ if cluster.volume().is_none() => &[],
        _ if cluster.has_reused_volume() => &[Label::NodeChosen, Label::Started],
        VolumeBindingMode::WaitForFirstConsumer => {
            &[Label::NodeChosen, Label::WaitsForDisk, Label::Started]
        }
        VolumeBindingMode::Immediate if cluster.waiting.is_empty() => &[Label::Provisioned],
        VolumeBindingMode::Immediate => &[Label::Provisioned, Label::Unschedulable],
    }
}
