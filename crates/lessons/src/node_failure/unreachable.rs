//! The `unreachable` figure: two clusters that kubectl cannot tell apart. In one, node-a is off. In
//! the other, it is only cut off from the control plane.

use super::text::failure_label;
use crate::Verdict;
use crate::permalink::{self, LinkError};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::cluster::{Command, Event, TaintEffect, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::{Millis, TimingCase};

/// The figure's name in permalinks.
pub const SLUG: &str = "unreachable";

/// The node that has failed.
pub const FAILED_NODE: NodeId = NodeId::from_index(0);

/// Something that the reader does to one of the clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UserAction {
    /// Switches node-a off from outside Kubernetes.
    PowerOff,
    /// Adds the `out-of-service` taint to node-a, and waits for the pod to move.
    Force,
}

/// A step, and the failure of the cluster that it is taken in.
pub type Click = (Failure, UserAction);

/// One of the two clusters.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// Why node-a stopped responding.
    pub failure: Failure,
    /// The current state.
    pub world: World,
    /// Everything that has happened since the failure.
    pub events: Vec<Event>,
    /// Whether the reader has forced the move.
    pub is_forced: bool,
}

impl Cluster {
    /// Returns a cluster ten minutes after the failure, after those `clicks` that belong to it.
    #[must_use]
    pub fn after(failure: Failure, clicks: &[Click]) -> Cluster {
        let outage = Outage::new(Workload::StatefulSet, failure, Fix::Wait);
        let mut world = outage.world(TimingCase::Typical);
        let mut commands = outage.commands(&world);
        let mut is_forced = false;
        for &(_, step) in clicks.iter().filter(|click| click.0 == failure) {
            match step {
                UserAction::PowerOff => commands.push(Command::PowerOff(FAILED_NODE)),
                UserAction::Force if is_forced => {}
                UserAction::Force => commands.extend([
                    Command::TaintOutOfService(FAILED_NODE, TaintEffect::NoExecute),
                    Command::Advance(Millis::minutes(1)),
                ]),
            }
            is_forced |= step == UserAction::Force;
        }
        // Switching off a node that is off has no effect, whether or not it is rejected.
        let events = commands
            .iter()
            .flat_map(|it| world.apply(it).unwrap_or_default());
        Cluster {
            failure,
            events: events.collect(),
            world,
            is_forced,
        }
    }

    /// Returns whether node-a has power, and so still runs the old pod.
    #[must_use]
    pub fn is_powered(&self) -> bool {
        self.world
            .node(FAILED_NODE)
            .is_some_and(|node| node.powered)
    }

    /// Returns whether the volume has been damaged.
    #[must_use]
    pub fn is_damaged(&self) -> bool {
        self.world
            .volumes()
            .any(|(_, volume)| volume.damage().is_some())
    }
}

/// Returns a link to the state after these clicks.
#[must_use]
pub fn permalink(clicks: &[Click]) -> String {
    permalink::create(SLUG, &clicks)
}

/// Decodes the body of a link.
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed.
pub fn parse_permalink(body: &str) -> Result<Vec<Click>, LinkError> {
    permalink::read(body)
}

texts! {
    /// The labels and verdicts of the figure.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Text {
        Title: "強制してよいのはどちら？", "Which is safe to force?";
        Takeaway:
            "kubectl では見分けられない。強制する前に、ノードの電源を切る。",
            "kubectl cannot tell the two apart. Power the node off before you force.";
        Off: "電源オフ", "off";
        CutOff: "通信断", "cut off";
        PowerOff: "電源を切る", "Power off";
        Force: "強制的に移す", "Force the move";

        Opening: "どちらの node-a も、10 分前から応答しない。", "Both nodes stopped responding 10 minutes ago.";
        OpeningReason:
            "kubectl の表示は同じ。どちらの web-0 も、node-b に移れずにいる。",
            "kubectl shows the same for both. Neither web-0 has moved to node-b.";
        Fenced: "node-a は確かに止まっている。", "node-a is off for certain.";
        FencedReason:
            "kubectl の表示は変わらないが、もう書き込むことはない。",
            "kubectl shows no change, but that node can no longer write.";
        Intact: "web-0 は node-b に移り、ファイルは無事。", "web-0 moved, and the file is intact.";
        IntactReason:
            "node-a は止まっていたので、書き込むのは新しい Pod だけ。",
            "node-a was off, so only the new pod writes.";
        Corrupted: "2 つの Pod が書き込み、ファイルが壊れた。", "two pods write, and the file is corrupted.";
        CorruptedReason:
            "古い Pod は動いたままで、ディスクにも届く。kubectl には新しい Pod しか見えない。",
            "The old pod still runs and reaches the disk. kubectl shows only the new one.";
        TooLate: "手遅れ。ファイルは壊れたまま。", "too late. The file stays corrupted.";
        TooLateReason: "電源は、強制する前に切る。", "The power must be off before you force the move.";
    }
}

texts! {
    /// Something to discover, as the question that it answers.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Question {
        Off: "止まっているノードから、強制的に移すと？", "What if you force the pod off a node that is off?";
        CutOff: "通信が切れただけのノードから移すと？", "What if the node is only cut off?";
    }
}

/// Returns the verdict on the cluster that the reader acted on last, if any.
#[must_use]
pub fn verdict(cluster: Option<&Cluster>, lang: Lang) -> Verdict {
    let (tone, summary, reason) = match cluster {
        None => (Tone::Plain, Text::Opening, Text::OpeningReason),
        Some(it) if it.is_damaged() && it.is_powered() => {
            (Tone::Danger, Text::Corrupted, Text::CorruptedReason)
        }
        Some(it) if it.is_damaged() => (Tone::Danger, Text::TooLate, Text::TooLateReason),
        Some(it) if it.is_forced => (Tone::Success, Text::Intact, Text::IntactReason),
        Some(_) => (Tone::Plain, Text::Fenced, Text::FencedReason),
    };
    Verdict {
        tone,
        summary: match cluster {
            Some(it) => format!(
                "{}: {}",
                failure_label(it.failure).text(lang),
                summary.text(lang)
            ),
            None => summary.text(lang).into(),
        },
        reason: reason.text(lang).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_forcing_a_running_node_damages_the_volume() {
        let is_damaged = |failure, steps: &[UserAction]| {
            let clicks = Vec::from_iter(steps.iter().map(|&step| (failure, step)));
            Cluster::after(failure, &clicks).is_damaged()
        };
        assert!(!is_damaged(Failure::Power, &[UserAction::Force]));
        assert!(!is_damaged(
            Failure::Network,
            &[UserAction::PowerOff, UserAction::Force]
        ));
        assert!(is_damaged(
            Failure::Network,
            &[UserAction::Force, UserAction::PowerOff]
        ));
    }
}
