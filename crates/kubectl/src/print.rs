//! Renders a simulated cluster as `kubectl` would show it: objects as YAML, `get` tables,
//! `describe` output, and the events of the last hour. This lets tests compare the parser's results
//! with the model's own state.
//!
//! Fields that are irrelevant to diagnosing a blocked object are omitted.

mod describe;
mod events;
mod fields;
mod format;
mod get;
mod yaml;

pub use format::{age, table};

use events::{EventRow, told};
use tsunagu_model::cluster::seen::{Node, Pod, Seen};
use tsunagu_model::cluster::{EVENT_TTL, Event, World};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;

/// A snapshot of a simulated cluster and its events.
#[derive(Debug)]
pub struct Kubectl {
    seen: Seen,
    events: Vec<EventRow>,
    /// The namespace, name and scheduler message of each unschedulable pod.
    unplaced: Vec<(Name, Name, String)>,
}

impl Kubectl {
    /// Captures the current state of `world`. `history` is every event that has occurred in it.
    #[must_use]
    pub fn new(world: &World, history: &[Event]) -> Kubectl {
        let recent = |one: &EventRow| one.at + EVENT_TTL > world.now();
        let events = history.iter().flat_map(|event| told(world, event)).filter(recent).collect();
        let waits = world.pods().filter(|(_, pod)| !pod.gone && !pod.unschedulable.is_empty());
        let unplaced = waits.map(|(id, pod)| {
            (pod.spec.namespace.clone(), pod.name.clone(), events::no_node(world, id, &pod.unschedulable))
        });
        Kubectl { unplaced: unplaced.collect(), seen: world.seen(), events }
    }

    fn pods(&self) -> impl Iterator<Item = &Pod> {
        self.seen.pods.iter().filter(|pod| !pod.gone)
    }

    fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.seen.nodes.iter().filter(|node| node.gone.is_none())
    }

    /// Returns the time of an object's first event, as an approximation of its creation time.
    fn made(&self, kind: &str, namespace: &Name, name: &Name) -> Option<Millis> {
        let of = |one: &&EventRow| {
            one.kind == kind && one.name == name.as_str() && one.namespace == namespace.as_str()
        };
        self.events.iter().find(of).map(|one| one.at)
    }

    fn driver_of(&self, volume: &Name) -> String {
        let found = self.seen.volumes.iter().find(|one| one.spec.name == *volume);
        found.map(|one| one.spec.driver.to_string()).unwrap_or_default()
    }

    fn owner(&self, pod: &Pod) -> Option<(&'static str, String)> {
        let owner = pod.owner.as_ref()?;
        let is = |one: &&tsunagu_model::cluster::seen::Workload| {
            one.spec.template.name == owner.workload && one.spec.template.namespace == pod.spec.namespace
        };
        let stateful = tsunagu_model::cluster::WorkloadKind::StatefulSet;
        Some(match self.seen.workloads.iter().find(is)?.spec.kind == stateful {
            true => ("StatefulSet", owner.workload.to_string()),
            // The name of a ReplicaSet includes the hash of its pod template.
            false => ("ReplicaSet", format!("{}-5d7fd556{:02}", owner.workload, owner.revision)),
        })
    }
}
