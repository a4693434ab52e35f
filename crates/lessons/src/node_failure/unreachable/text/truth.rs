//! The [conditions](crate::truth) of the verdicts and hints of the `unreachable` figure.

use super::{Discovery, Message, explain};
use crate::node_failure::unreachable::{Click, Cluster, FAILED_NODE, Frame, UserAction};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec::Vec;
use tsunagu_model::cluster::examples::Failure;

/// Evaluates the sentence of the [`verdict`](super::verdict) with the same arguments.
#[must_use]
pub fn check(cluster: Option<&Cluster>, frame: Option<usize>) -> Check {
    let (_, message) = explain(cluster, frame);
    let is_true = match cluster {
        Some(cluster) => message.is_true(&(cluster, frame)),
        None => (Failure::ALL.iter()).all(|&it| message.is_true(&(&Cluster::after(it, &[]), None))),
    };
    Check::new(message, is_true)
}

impl Statement<(&Cluster, Option<usize>)> for Message {
    fn is_true(self, &(cluster, frame): &(&Cluster, Option<usize>)) -> bool {
        let now = frame.map_or_else(|| Frame::new(&cluster.world), |it| cluster.frames[it].1);
        let node = cluster.world.node(FAILED_NODE).expect("node-a exists");
        match self {
            Message::Opening => !node.is_ready() && now.status == "Terminating",
            Message::WasOff => !node.powered && !now.running[0],
            Message::WasRunning => now.running[0],
            Message::Moving => node.out_of_service.is_some(),
            Message::Intact => !node.powered && now.running[1] && !cluster.is_damaged(),
            Message::Corrupted => now.running[0] && cluster.is_damaged(),
        }
    }
}

impl Suggestion<Vec<Click>> for Discovery {
    fn is_true(self, before: &Vec<Click>, after: &Vec<Click>) -> bool {
        let is_forced = |clicks, failure| Cluster::after(failure, clicks).is_forced();
        let forced = [before, after].map(|clicks| {
            Failure::ALL
                .iter()
                .filter(|&&it| is_forced(clicks, it))
                .count()
        });
        let both = [&before[..], &Failure::ALL.map(|it| (it, UserAction::Force))].concat();
        let [first, second] = Failure::ALL.map(|it| Cluster::after(it, &both).is_damaged());
        match self {
            Discovery::First => forced == [0, 1] && first != second,
            Discovery::Other => forced == [1, 2],
        }
    }
}
