//! A world of the model as `kubectl` would show it at that moment: objects as YAML, the tables of
//! `get`, `describe`, and the events of the last hour. Whatever is read here can be tested against
//! what the model itself says.
//!
//! Left out: fields that nobody reads to find out why something waits.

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

/// A world with what happened in it so far.
#[derive(Debug)]
pub struct Kubectl {
    seen: Seen,
    events: Vec<EventRow>,
    /// The latest version of each workload has a name of its own; this tells pods that wait why.
    unplaced: Vec<(Name, Name, String)>,
}

impl Kubectl {
    /// What `kubectl` shows of a world; `history` is all that happened in it.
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

    /// When something was written, as far as it happened and is not there from the beginning.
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
            // A ReplicaSet has a hash of its template in its name.
            false => ("ReplicaSet", format!("{}-5d7fd556{:02}", owner.workload, owner.revision)),
        })
    }
}
