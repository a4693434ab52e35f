//! The `unreachable` figure: two clusters that kubectl cannot tell apart. In one, node-a is powered
//! off. In the other, it is only partitioned from the control plane. The reader can *force the
//! move* of the pod to node-b, by adding the `out-of-service` taint to node-a.

pub mod text;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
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
    /// Powers off node-a from outside Kubernetes. It has no effect after [`UserAction::Force`].
    PowerOff,
    /// Adds the `out-of-service` taint to node-a, and waits for the pod to move.
    Force,
}

/// An action, and the cluster to which it applies. Each cluster is identified by its failure.
pub type Click = (Failure, UserAction);

/// The state that the figure draws for a cluster at one time. The arrays are for node-a and node-b.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Frame {
    /// Whether the volume is attached to each node.
    pub attached: [bool; 2],
    /// Whether a pod's process is running on each node, regardless of the status in kubectl.
    pub running: [bool; 2],
    /// The status of the pod in kubectl.
    pub status: &'static str,
}

impl Frame {
    /// Returns the frame that shows `world`.
    #[must_use]
    pub fn new(world: &World) -> Frame {
        let nodes = [0, 1].map(NodeId::from_index);
        let pods = || world.pods().map(|(_, pod)| pod);
        Frame {
            attached: nodes.map(|node| {
                world
                    .attachments()
                    .iter()
                    .any(|it| it.node == node && it.attached)
            }),
            running: nodes
                .map(|node| pods().any(|pod| pod.process_running && pod.node_id() == Some(node))),
            status: match pods().find(|pod| !pod.removed) {
                Some(pod) if pod.deletion_requested_at.is_some() => "Terminating",
                Some(pod) if pod.ready => "Running",
                _ => "ContainerCreating",
            },
        }
    }
}

/// One of the two clusters.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// Why node-a stopped responding.
    pub failure: Failure,
    /// The current state.
    pub world: World,
    /// Everything that has happened since the failure.
    pub events: Vec<Event>,
    /// The frames of the forced move, each with its time since the failure. The first is the state
    /// just before the taint. The list is empty until the reader forces the move.
    pub frames: Vec<(Millis, Frame)>,
}

impl Cluster {
    /// Returns the cluster ten minutes after `failure`, and applies the `clicks` for that cluster.
    #[must_use]
    pub fn after(failure: Failure, clicks: &[Click]) -> Cluster {
        let outage = Outage::new(Workload::StatefulSet, failure, Fix::Wait);
        let world = outage.world(TimingCase::Typical);
        let commands = outage.commands(&world);
        let mut cluster = Cluster {
            failure,
            world,
            events: Vec::new(),
            frames: Vec::new(),
        };
        for command in &commands {
            cluster.apply(command);
        }
        for &(_, step) in clicks.iter().filter(|click| click.0 == failure) {
            match step {
                _ if cluster.is_forced() => {}
                UserAction::PowerOff => cluster.apply(&Command::PowerOff(FAILED_NODE)),
                UserAction::Force => cluster.force(outage.fix_delay),
            }
        }
        cluster
    }

    fn apply(&mut self, command: &Command) {
        // Switching off a node that is off has no effect, whether or not it is rejected.
        self.events
            .extend(self.world.apply(command).unwrap_or_default());
    }

    /// Taints node-a, and records the next minute.
    fn force(&mut self, now: Millis) {
        self.frames.push((now, Frame::new(&self.world)));
        self.apply(&Command::TaintOutOfService(
            FAILED_NODE,
            TaintEffect::NoExecute,
        ));
        for second in 1..=60 {
            self.apply(&Command::Advance(Millis::secs(1)));
            self.frames
                .push((now + Millis::secs(second), Frame::new(&self.world)));
        }
        self.frames
            .dedup_by_key(|(_, frame)| (frame.attached, frame.running));
    }

    /// Returns whether the reader has forced the move.
    #[must_use]
    pub fn is_forced(&self) -> bool {
        !self.frames.is_empty()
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

/// Decodes the [body of a permalink](crate::permalink).
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed.
pub fn parse_permalink(body: &str) -> Result<Vec<Click>, LinkError> {
    permalink::read(body)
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
