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

use events::{EventRow, to_event_rows};
use tsunagu_model::cluster::observed::{ClusterSnapshot, Node, Pod};
use tsunagu_model::cluster::{EVENT_TTL, Event, World};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;

/// A snapshot of a simulated cluster and its events.
#[derive(Debug)]
pub struct Kubectl {
    snapshot: ClusterSnapshot,
    events: Vec<EventRow>,
    /// The namespace, name and scheduler message of each unschedulable pod.
    unschedulable: Vec<(Name, Name, String)>,
}

impl Kubectl {
    /// Captures the current state of `world`. `history` is every event that has occurred in it.
    #[must_use]
    pub fn new(world: &World, history: &[Event]) -> Kubectl {
        let recent = |item: &EventRow| item.at + EVENT_TTL > world.now();
        let events = history
            .iter()
            .flat_map(|event| to_event_rows(world, event))
            .filter(recent)
            .collect();
        let pending = world
            .pods()
            .filter(|(_, pod)| !pod.removed && !pod.unschedulable.is_empty());
        let unschedulable = pending.map(|(id, pod)| {
            (
                pod.spec.namespace.clone(),
                pod.name.clone(),
                events::unschedulable_message(world, id, &pod.unschedulable),
            )
        });
        Kubectl {
            unschedulable: unschedulable.collect(),
            snapshot: world.to_snapshot(),
            events,
        }
    }

    fn pods(&self) -> impl Iterator<Item = &Pod> {
        self.snapshot.pods.iter().filter(|pod| !pod.removed)
    }

    fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.snapshot
            .nodes
            .iter()
            .filter(|node| node.removed.is_none())
    }

    /// Returns the time of an object's first event, as an approximation of its creation time.
    fn created_at(&self, kind: &str, namespace: &Name, name: &Name) -> Option<Millis> {
        let is_for_object = |item: &&EventRow| {
            item.kind == kind && item.name == name.as_str() && item.namespace == namespace.as_str()
        };
        self.events.iter().find(is_for_object).map(|item| item.at)
    }

    fn driver_of(&self, volume: &Name) -> String {
        let found = self
            .snapshot
            .volumes
            .iter()
            .find(|item| item.spec.name == *volume);
        found
            .map(|item| item.spec.driver.to_string())
            .unwrap_or_default()
    }

    fn owner(&self, pod: &Pod) -> Option<(&'static str, String)> {
        let owner = pod.owner.as_ref()?;
        let is_owner = |item: &&tsunagu_model::cluster::observed::Workload| {
            item.spec.template.name == owner.workload
                && item.spec.template.namespace == pod.spec.namespace
        };
        let stateful = tsunagu_model::cluster::WorkloadKind::StatefulSet;
        Some(
            match self.snapshot.workloads.iter().find(is_owner)?.spec.kind == stateful {
                true => ("StatefulSet", owner.workload.to_string()),
                // The name of a ReplicaSet includes the hash of its pod template.
                false => (
                    "ReplicaSet",
                    format!("{}-5d7fd556{:02}", owner.workload, owner.revision),
                ),
            },
        )
    }
}
