//! Renders a simulated cluster as `kubectl` would show it: `get` tables, `describe` output, and the
//! events of the last hour. The lessons display this output, and tests parse it to compare the
//! diagnosis with the model's own state.
//!
//! Fields that are irrelevant to diagnosing a blocked object are omitted.

mod describe;
mod errors;
pub mod etcd;
mod events;
mod fields;
mod format;
mod get;
pub mod manifest;
#[cfg(feature = "yaml")]
pub mod yaml;

pub use events::{
    external_provisioning_message, multi_attach_message, no_deleter_message, provisioning_message,
    unschedulable_message,
};
pub use fields::attachment_name;
pub use format::{age, table};
pub use get::Resource;

use events::{EventRow, to_event_rows};
use tsunagu_model::cluster::observed::{ClusterSnapshot, Node, Pod, Volume};
use tsunagu_model::cluster::{EVENT_TTL, Event, WorkloadKind, World};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;

/// Prints a snapshot of a simulated cluster and its events as `kubectl` would.
#[derive(Debug)]
pub struct Printer {
    snapshot: ClusterSnapshot,
    events: Vec<EventRow>,
    /// The scheduler's message for each unschedulable pod, by namespace and name.
    #[cfg(feature = "yaml")]
    unschedulable: yaml::SchedulerMessages,
}

impl Printer {
    /// Captures the current state of `world`. `history` is every event that has occurred in it.
    #[must_use]
    pub fn new(world: &World, history: &[Event]) -> Printer {
        let events = history
            .iter()
            .flat_map(|event| to_event_rows(world, event))
            .filter(|row| row.at + EVENT_TTL > world.now())
            .collect();
        Printer {
            snapshot: world.to_snapshot(),
            events,
            #[cfg(feature = "yaml")]
            unschedulable: yaml::scheduler_messages(world),
        }
    }

    /// Returns the objects of the cluster.
    #[must_use]
    pub const fn snapshot(&self) -> &ClusterSnapshot {
        &self.snapshot
    }

    fn pods(&self) -> impl Iterator<Item = &Pod> {
        self.snapshot.pods.iter().filter(|pod| !pod.removed)
    }

    fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.snapshot
            .nodes
            .iter()
            .filter(|node| node.removed_at.is_none())
    }

    fn volume(&self, name: &Name) -> Option<&Volume> {
        self.snapshot
            .volumes
            .iter()
            .find(|volume| volume.spec.name == *name)
    }

    /// Returns the CSI driver of a PV, or an empty string if there is no such PV.
    fn driver_of(&self, volume: &Name) -> &str {
        self.volume(volume)
            .map_or("", |volume| volume.spec.driver.as_str())
    }

    /// Returns the events of an object, oldest first.
    fn events_of(
        &self,
        kind: &str,
        namespace: &Name,
        name: &Name,
    ) -> impl Iterator<Item = &EventRow> {
        self.events.iter().filter(move |row| {
            row.kind == kind && row.namespace == namespace.as_str() && row.name == name.as_str()
        })
    }

    /// Returns the time of an object's first event, as an approximation of its creation time.
    fn created_at(&self, kind: &str, namespace: &Name, name: &Name) -> Millis {
        let first = self.events_of(kind, namespace, name).next();
        first.map_or(Millis::ZERO, |row| row.at)
    }

    /// Formats the time that has passed since `time`.
    fn age_of(&self, time: Millis) -> String {
        age(self.snapshot.now - time)
    }

    /// Returns the kind and name of a pod's controller.
    fn controller(&self, pod: &Pod) -> Option<(&'static str, String)> {
        let owner = pod.owner.as_ref()?;
        let workload = self.snapshot.workloads.iter().find(|workload| {
            let template = &workload.spec.template;
            template.name == owner.workload && template.namespace == pod.spec.namespace
        })?;
        if workload.spec.kind == WorkloadKind::StatefulSet {
            return Some(("StatefulSet", owner.workload.to_string()));
        }
        // The number stands for the hash of the pod template.
        Some((
            "ReplicaSet",
            format!("{}-5d7fd556{:02}", owner.workload, owner.revision),
        ))
    }
}
