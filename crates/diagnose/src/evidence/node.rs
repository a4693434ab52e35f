//! Determines the health of a node.

use super::{Evidence, Life};
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Kind, Observation, Pod, PodStatus, lines, text};
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_model::cluster::Tolerates;

/// The health of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeLife {
    Ready,
    /// The node is NotReady or unreachable.
    Silent,
    /// The node has the out-of-service taint.
    OutOfService,
    /// The Node object no longer exists.
    Gone,
    Unknown,
}

impl Evidence<'_> {
    pub(crate) fn node_life(&self, name: &str) -> NodeLife {
        match self.seen.nodes.get("", name).filter(|node| node.status.is_some()) {
            _ if placeholder::as_seen(name).is_empty() => NodeLife::Unknown,
            Some(node) if node.out_of_service().is_some() => NodeLife::OutOfService,
            Some(node) if node.silent() => NodeLife::Silent,
            Some(node) if node.ready() => NodeLife::Ready,
            None if self.seen.would_list(Kind::Node, name) => NodeLife::Gone,
            _ => NodeLife::Unknown,
        }
    }

    /// Returns the node of a pod and its health. If the input does not name the node, the pod is
    /// Terminating and exactly one node is NotReady, that node is assumed.
    pub(crate) fn home(&self, pod: &Pod) -> (String, NodeLife) {
        if let Some(name) = pod.on() {
            let life = self.node_life(name);
            // The pod's own conditions and events show that its node is unreachable.
            let cut_off = pod.status.is(PodStatus::Running)
                && pod.cut_off.is_some()
                && self.last(pod, &[What::NodeNotReady]).is_some();
            return (name.into(), if life == NodeLife::Unknown && cut_off { NodeLife::Silent } else { life });
        }
        let may_hold = |node: &str| {
            let mut volumes = self.seen.events.iter().filter_map(|event| event.message.get("volume"));
            let shown = self.seen.lists(Kind::VolumeAttachment) && !self.seen.attachments.is_empty()
                || volumes.any(|volume| !self.index.attachments(volume).is_empty());
            !shown || self.seen.attachments.iter().any(|one| text(&one.node) == Some(node))
        };
        if pod.status.is(PodStatus::Terminating)
            && let [node] = self.seen.nodes.iter().filter(|node| node.silent()).collect::<Vec<_>>()[..]
            && may_hold(&node.meta.name)
        {
            return (node.meta.name.clone(), NodeLife::Silent);
        }
        (String::new(), NodeLife::Unknown)
    }

    /// Returns the lines about a pod that show that its node was unreachable at some point.
    pub(crate) fn lost(&self, pod: &Pod) -> Option<Lines> {
        match pod.status.value() {
            Some(PodStatus::Unknown | PodStatus::NodeLost) => Some(lines(&pod.status)),
            _ if pod.cut_off.is_some() => {
                Some(self.last(pod, &[What::NodeNotReady]).map_or(lines(&pod.cut_off), |event| event.lines))
            }
            None | Some(PodStatus::Terminating) => {
                let lost = self.last(pod, &[What::NodeNotReady, What::Evicting])?;
                self.last(pod, &[What::Started])
                    .is_none_or(|started| !lost.older_than(started))
                    .then_some(lost.lines)
            }
            Some(_) => None,
        }
    }

    /// Returns whether a pod on an unreachable node was just deleted for a reason other than its
    /// toleration expiring, which means that someone is intervening. `replaced` is the age in
    /// seconds of its replacement, if there is one.
    pub(crate) fn deleted_early(&self, pod: &Pod, replaced: Option<u64>) -> bool {
        let marked = self.last(pod, &[What::Evicting]).and_then(|event| event.last.ago);
        let deleted = marked.or(pod.meta.deleted.as_ref().and_then(|deleted| deleted.value.ago)).or(replaced);
        let Some(deleted) = deleted.filter(|ago| *ago < 60 && self.life(pod) == Life::Ending) else {
            return false;
        };
        let Tolerates::For(tolerated) = pod.constraints.tolerates() else { return true };
        // The toleration period starts when the node is marked NotReady, and restarts with each new
        // controller.
        let begun = self
            .events_of(pod)
            .filter(|event| matches!(event.message.what, What::NodeNotReady | What::EvictionCancelled));
        !begun
            .filter_map(|event| event.last.ago?.checked_sub(deleted))
            .any(|stayed| stayed.abs_diff(tolerated.as_secs()) <= 30)
    }
}
