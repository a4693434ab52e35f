//! Whether a node lives.

use super::{Evidence, Life};
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Kind, Observation, Pod, PodStatus, lines, text};
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_model::cluster::Tolerates;

/// How a node stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeLife {
    Ready,
    /// It does not answer.
    Silent,
    /// Somebody declared it out of service.
    OutOfService,
    /// There is no such node any more.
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

    /// The node of a pod, with its life. Where the paste does not name it, and a single node is
    /// silent while the pod does not end, it is that one.
    pub(crate) fn home(&self, pod: &Pod) -> (String, NodeLife) {
        if let Some(name) = pod.on() {
            let life = self.node_life(name);
            // The cluster says of the pod itself that it has lost sight of it.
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

    /// What says of a pod that its node has fallen silent at some time.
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

    /// Whether a pod on a silent node was deleted just now, and not because its time there was up: then
    /// somebody is at work. `replaced`: how long ago another pod was made in its place, if one was.
    pub(crate) fn deleted_early(&self, pod: &Pod, replaced: Option<u64>) -> bool {
        let marked = self.last(pod, &[What::Evicting]).and_then(|event| event.last.ago);
        let deleted = marked.or(pod.meta.deleted.as_ref().and_then(|deleted| deleted.value.ago)).or(replaced);
        let Some(deleted) = deleted.filter(|ago| *ago < 60 && self.life(pod) == Life::Ending) else {
            return false;
        };
        let Tolerates::For(tolerated) = pod.constraints.tolerates() else { return true };
        // Its time there begins when the node is found silent, and anew with each controller.
        let begun = self
            .events_of(pod)
            .filter(|event| matches!(event.message.what, What::NodeNotReady | What::EvictionCancelled));
        !begun
            .filter_map(|event| event.last.ago?.checked_sub(deleted))
            .any(|stayed| stayed.abs_diff(tolerated.as_secs()) <= 30)
    }
}
