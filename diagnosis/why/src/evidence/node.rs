//! Determines the health of a node.

use super::{Evidence, PodLifecycle};
use tsunagu_model::cluster::NoExecuteToleration;
use tsunagu_parser::Lines;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{Kind, Observation, Pod, PodStatus, lines, text};
use tsunagu_parser::unnamed::observed_name;

/// The age in seconds below which the deletion of a pod counts as recent.
const RECENT_DELETION_SECS: u64 = 60;
/// A deletion within this many seconds of the expiry of `tolerationSeconds` counts as an eviction.
const EVICTION_TIME_MARGIN_SECS: u64 = 30;

/// The health of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeHealth {
    Ready,
    /// The node is NotReady or unreachable.
    NotReady,
    /// The node has the out-of-service taint.
    OutOfService,
    /// The Node object no longer exists.
    Deleted,
    Unknown,
}

impl Evidence<'_> {
    pub(crate) fn node_health(&self, name: &str) -> NodeHealth {
        if observed_name(name).is_empty() {
            return NodeHealth::Unknown;
        }
        let node = self.observed.nodes.get("", name);
        match node.filter(|node| node.status.is_some()) {
            Some(node) if node.out_of_service_taint().is_some() => NodeHealth::OutOfService,
            Some(node) if node.is_not_ready() => NodeHealth::NotReady,
            Some(node) if node.is_ready() => NodeHealth::Ready,
            None if self.observed.would_list(Kind::Node, name) => NodeHealth::Deleted,
            _ => NodeHealth::Unknown,
        }
    }

    /// Returns the name and health of a pod's node. The name is empty if the node is unknown.
    ///
    /// If the input does not include the node of a Terminating pod and exactly one node is
    /// NotReady, the pod is assumed to be on that node.
    pub(crate) fn node_of(&self, pod: &Pod) -> (String, NodeHealth) {
        if let Some(name) = pod.node_name() {
            let health = self.node_health(name);
            // The pod's own conditions and events show that its node is unreachable.
            let unreachable = pod.status.is(PodStatus::Running)
                && pod.node_unreachable.is_some()
                && self.has_event(pod, MessageKind::NodeNotReady);
            if health == NodeHealth::Unknown && unreachable {
                return (name.into(), NodeHealth::NotReady);
            }
            return (name.into(), health);
        }

        if pod.status.is(PodStatus::Terminating) {
            let mut not_ready = self
                .observed
                .nodes
                .iter()
                .filter(|node| node.is_not_ready());
            if let (Some(node), None) = (not_ready.next(), not_ready.next())
                && self.may_have_attachments(&node.meta.name)
            {
                return (node.meta.name.clone(), NodeHealth::NotReady);
            }
        }
        (String::new(), NodeHealth::Unknown)
    }

    /// Returns `false` if the input shows the relevant VolumeAttachments and none is to this node.
    fn may_have_attachments(&self, node: &str) -> bool {
        let attachments = &self.observed.attachments;
        let mut volumes_in_events = self
            .observed
            .events
            .iter()
            .filter_map(|event| event.message.get("volume"));
        let attachments_known = (self.observed.lists(Kind::VolumeAttachment)
            && !attachments.is_empty())
            || volumes_in_events.any(|volume| !self.index.attachments(volume).is_empty());
        !attachments_known
            || attachments
                .iter()
                .any(|attachment| text(&attachment.node) == Some(node))
    }

    /// Returns the input lines of a pod's status, condition or event that show that its node was
    /// unreachable at some point.
    pub(crate) fn node_lost_evidence(&self, pod: &Pod) -> Option<Lines> {
        match pod.status.value() {
            Some(PodStatus::Unknown | PodStatus::NodeLost) => Some(lines(&pod.status)),
            _ if pod.node_unreachable.is_some() => Some(
                self.latest_event(pod, &[MessageKind::NodeNotReady])
                    .map_or(lines(&pod.node_unreachable), |event| event.lines),
            ),
            None | Some(PodStatus::Terminating) => {
                let not_ready =
                    self.latest_event(pod, &[MessageKind::NodeNotReady, MessageKind::Evicting])?;
                self.latest_event(pod, &[MessageKind::Started])
                    .is_none_or(|started| !not_ready.is_older_than(started))
                    .then_some(not_ready.lines)
            }
            Some(_) => None,
        }
    }

    /// Returns whether a pod on an unreachable node was deleted in the last minute, and not because
    /// its `tolerationSeconds` expired. That suggests that an administrator is intervening.
    /// `replacement_age` is the age in seconds of the pod's replacement, if there is one.
    pub(crate) fn was_deleted_early(&self, pod: &Pod, replacement_age: Option<u64>) -> bool {
        let deletion = pod.meta.deletion_requested_at.as_ref();
        let deletion_age = self
            .latest_event(pod, &[MessageKind::Evicting])
            .and_then(|event| event.last_seen.min_age_secs)
            .or(deletion.and_then(|deleted| deleted.value.min_age_secs))
            .or(replacement_age);
        let Some(deletion_age) = deletion_age else {
            return false;
        };
        if deletion_age >= RECENT_DELETION_SECS || self.lifecycle(pod) != PodLifecycle::Terminating
        {
            return false;
        }
        let NoExecuteToleration::For(tolerated) = pod.constraints.unreachable_toleration() else {
            return true;
        };

        // `tolerationSeconds` counts from when the node is marked NotReady, and starts again when
        // the controller manager restarts or changes leader.
        let timer_starts = self.events_of(pod).filter(|event| {
            matches!(
                event.message.kind,
                MessageKind::NodeNotReady | MessageKind::EvictionCanceled
            )
        });
        !timer_starts
            .filter_map(|event| event.last_seen.min_age_secs?.checked_sub(deletion_age))
            .any(|waited| waited.abs_diff(tolerated.as_secs_ceil()) <= EVICTION_TIME_MARGIN_SECS)
    }
}
