//! The short labels that are drawn inside the picture.

use super::chapter::wording;
use super::messages::Message;
use super::names::render;
use crate::volumes::{Cluster, Scene};
use alloc::string::String;
use tsunagu_i18n::Lang;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{Rejection, Rule};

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
        Rule::StillMounted => Message::MarkStillMounted,
        _ => return None,
    };
    Some(Refusal {
        node: cluster.node_concerned(rejection)?,
        text: render(message, cluster, None, lang),
        is_attach: rule == Rule::AttachedElsewhere,
    })
}

/// Returns the text of the badge next to the PVC in [`Scene::Full`]: the PV's name, and where it is
/// attached.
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

/// Returns the label of the PVC.
#[must_use]
pub fn claim(scene: Scene, lang: Lang) -> &'static str {
    wording(Message::Claim, scene, lang)
}

/// Returns the label of the dashed outline that is drawn in place of a missing volume.
#[must_use]
pub fn no_volume(scene: Scene, lang: Lang) -> &'static str {
    wording(Message::NoVolume, scene, lang)
}
