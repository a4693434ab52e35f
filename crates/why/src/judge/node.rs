//! Whether a node lives.

use super::{Judge, lines};
use crate::Lines;
use crate::message::What;
use crate::situation::{Kind, Node, Pod, text};

/// How a node stands, and the line that says it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Life {
    Ready(Lines),
    /// It does not answer.
    Silent(Lines),
    /// Somebody declared it out of service.
    OutOfService(Lines),
    /// There is no such node any more.
    Gone,
    Unknown,
}

pub(crate) fn cordoned(node: &Node) -> bool {
    text(&node.status).is_some_and(|status| status.contains("SchedulingDisabled"))
}

pub(super) fn silent(node: &Node) -> bool {
    text(&node.status).is_some_and(|status| status.starts_with("NotReady") || status.starts_with("Unknown"))
}

/// How long a pod stays on a silent node, in seconds, unless it says otherwise: its toleration of
/// the taints not-ready and unreachable (plugin/pkg/admission/defaulttolerationseconds).
const TOLERATED: u64 = 300;

impl<'s> Judge<'s> {
    pub(super) fn node_life(&self, name: &str) -> Life {
        if name.is_empty() {
            return Life::Unknown;
        }
        let Some(node) = self.seen.nodes.get("", name).filter(|node| node.status.is_some()) else {
            let gone = self.seen.would_list(Kind::Node, name);
            return if gone { Life::Gone } else { Life::Unknown };
        };
        let taint = node
            .taints
            .iter()
            .flatten()
            .find(|taint| taint.value.starts_with("node.kubernetes.io/out-of-service"));
        match taint {
            Some(taint) => Life::OutOfService((taint.line, taint.line)),
            None if silent(node) => Life::Silent(lines(&node.status)),
            None => Life::Ready(lines(&node.status)),
        }
    }

    /// The node of a pod, with its life. Where the paste does not name it, and a single node is
    /// silent while the pod does not end, it is that one.
    pub(super) fn home(&self, pod: &Pod) -> (String, Life) {
        let name = text(&pod.node).unwrap_or_default();
        if !name.is_empty() {
            let life = match self.node_life(name) {
                // The cluster says of the pod itself that it has lost sight of it.
                Life::Unknown
                    if text(&pod.status) == Some("Running")
                        && pod.cut_off.is_some()
                        && self.lost_sight(pod) =>
                {
                    Life::Silent(lines(&pod.cut_off))
                }
                life => life,
            };
            return (name.into(), life);
        }
        let mut silent = self.seen.nodes.iter().filter(|node| silent(node));
        match (silent.next(), silent.next()) {
            (Some(node), None)
                if text(&pod.status) == Some("Terminating") && self.may_hold(&node.meta.name) =>
            {
                (node.meta.name.clone(), Life::Silent(lines(&node.status)))
            }
            _ => (String::new(), Life::Unknown),
        }
    }

    /// Whether a pod on a silent node was deleted just now, and not because its time there was up:
    /// then somebody is at work, and may have declared the node out of service. `replaced`: how
    /// long ago another pod was made in its place, if one was.
    pub(super) fn somebody_helps(&self, pod: &Pod, node: &str, replaced: Option<u64>) -> bool {
        if self.seen.nodes.get("", node).is_some_and(|node| node.taints.is_some()) {
            return false;
        }
        let events = || self.events(Kind::Pod, &pod.meta.namespace, &pod.meta.name);
        let marked = events()
            .filter(|event| event.message.what == What::Evicting)
            .filter_map(|event| event.last.ago)
            .min();
        let Some(deleted) =
            marked.or(pod.meta.deleted.as_ref().and_then(|deleted| deleted.value.ago)).or(replaced)
        else {
            return false;
        };
        // The time of the pod there begins when the node is found silent, and anew with each controller.
        let begun = events()
            .filter(|event| matches!(event.message.what, What::NodeNotReady | What::EvictionCancelled))
            .filter_map(|event| event.last.ago);
        let up =
            begun.filter(|begun| *begun > deleted).any(|begun| (begun - deleted).abs_diff(TOLERATED) <= 30);
        deleted < 60 && !up
    }

    /// Whether no attachment speaks against a disk being on this node.
    fn may_hold(&self, node: &str) -> bool {
        self.seen.attachments.is_empty()
            || self.seen.attachments.iter().any(|one| text(&one.node) == Some(node))
    }

    fn lost_sight(&self, pod: &Pod) -> bool {
        self.newest(pod, |event| event.message.what == What::NodeNotReady).is_some()
    }
}
