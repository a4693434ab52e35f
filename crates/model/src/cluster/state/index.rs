//! Finds objects by name, namespace or label without scanning the cluster.
//!
//! The index stores hashes instead of keys, and keeps the entries of deleted objects. A lookup
//! therefore returns candidates, and the caller has to check that each one exists and matches.

use super::world::World;
use crate::cluster::api::id::{ClaimId, PodId, VolumeId, WorkloadId};
use crate::cluster::api::object::{Claim, Node, Pod, Volume, Workload};
use crate::cluster::api::scheduling::{PodSelector, Scheduling, SelectorKey};
use crate::hash::{fnv_1a, fnv_1a_all};
use crate::names::{Name, NodeId};
use alloc::collections::BTreeSet;
use alloc::sync::Arc;

/// The kind of object that an entry refers to, and what its key is made of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Table {
    NodesByName,
    PodsByName,
    ClaimsByName,
    VolumesByName,
    /// By volume handle, for attachable PVs.
    VolumesByHandle,
    WorkloadsByName,
    /// By the namespace and name of each PVC that the pod mounts.
    PodsByClaim,
    /// By each [`SelectorKey`] of the pod.
    PodsByLabel,
    /// By each [`SelectorKey`] of the selectors in the pod's constraints.
    PodsBySelector,
    /// Like `PodsByLabel`, for the pods on the node that are not simulated.
    NodesByPodLabel,
    /// Like `PodsBySelector`, for the pods on the node that are not simulated.
    NodesByPodSelector,
}

/// The pair of tables that index the labels and the selectors of a group of pods.
#[derive(Clone, Copy)]
pub(crate) struct SelectorTables {
    pub(crate) by_label: Table,
    pub(crate) by_selector: Table,
}

impl SelectorTables {
    /// The tables of the simulated pods, which hold pod IDs.
    pub(crate) const SIMULATED: SelectorTables = SelectorTables {
        by_label: Table::PodsByLabel,
        by_selector: Table::PodsBySelector,
    };

    /// The tables of the pods that are not simulated, which hold the IDs of their nodes.
    pub(crate) const BACKGROUND: SelectorTables = SelectorTables {
        by_label: Table::NodesByPodLabel,
        by_selector: Table::NodesByPodSelector,
    };
}

/// Maps the hash of a key to an object ID. Entries are ordered by table and hash first, so all
/// entries for one key are adjacent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Entry {
    table: Table,
    hash: u32,
    id: u32,
}

/// Object IDs by table and hash. Copies of a cluster share it until they add an object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Index(Arc<BTreeSet<Entry>>);

impl Index {
    /// Returns the IDs of the objects that may have this hash, in ascending order.
    pub(crate) fn get(&self, table: Table, hash: u32) -> impl Iterator<Item = u32> + use<'_> {
        self.0
            .range(Entry { table, hash, id: 0 }..)
            .take_while(move |entry| entry.table == table && entry.hash == hash)
            .map(|entry| entry.id)
    }

    /// Returns the IDs of the objects that may have this name, in ascending order. `name` is
    /// `[namespace, name]` for a namespaced object, and `[name]` for a cluster-scoped one.
    pub(crate) fn named(
        &self,
        table: Table,
        name: &[&Name],
    ) -> impl Iterator<Item = u32> + use<'_> {
        self.get(table, hash_name(name))
    }

    fn insert(&mut self, table: Table, hash: u32, id: u32) {
        Arc::make_mut(&mut self.0).insert(Entry { table, hash, id });
    }

    fn insert_name(&mut self, table: Table, name: &[&Name], id: u32) {
        self.insert(table, hash_name(name), id);
    }

    fn insert_scheduling(
        &mut self,
        tables: SelectorTables,
        namespace: &Name,
        scheduling: &Scheduling,
        id: u32,
    ) {
        for key in SelectorKey::of_pod(namespace.as_str(), &scheduling.labels) {
            self.insert(tables.by_label, key.0, id);
        }
        for key in scheduling.selectors().flat_map(PodSelector::keys) {
            self.insert(tables.by_selector, key.0, id);
        }
    }
}

fn hash_name(name: &[&Name]) -> u32 {
    fnv_1a_all(name.iter().map(|part| part.as_str()))
}

impl World {
    /// Adds a node, or replaces the one with this ID.
    pub(crate) fn put_node(&mut self, id: NodeId, node: Node) {
        self.index
            .insert_name(Table::NodesByName, &[&node.spec.name], id.0);
        for pod in &node.spec.background.pods {
            let tables = SelectorTables::BACKGROUND;
            self.index
                .insert_scheduling(tables, &pod.namespace, &pod.scheduling, id.0);
        }
        match self.nodes.get_mut(id.index()) {
            Some(old) => *old = node,
            None => self.nodes.push(node),
        }
    }

    /// Adds a pod, and charges it to the quotas that cover it.
    pub(crate) fn push_pod(&mut self, pod: Pod) {
        let id = PodId(self.pods.len() as u32);
        let namespace = &pod.spec.namespace;
        self.index
            .insert_name(Table::PodsByName, &[namespace, &pod.name], id.0);
        for claim in &pod.spec.claims {
            self.index
                .insert_name(Table::PodsByClaim, &[namespace, claim], id.0);
        }
        self.pods.push(pod);
        self.index_pod_labels(id);
        self.live_pods.push(id);
        self.charge_quota(id);
    }

    /// Indexes a pod by its labels and selectors. Entries for its earlier labels do no harm.
    pub(crate) fn index_pod_labels(&mut self, id: PodId) {
        let spec = &self.pods[id.index()].spec;
        let tables = SelectorTables::SIMULATED;
        self.index
            .insert_scheduling(tables, &spec.namespace, &spec.scheduling, id.0);
    }

    pub(crate) fn push_claim(&mut self, claim: Claim) {
        let id = ClaimId(self.claims.len() as u32);
        let name = [&claim.spec.namespace, &claim.spec.name];
        self.index.insert_name(Table::ClaimsByName, &name, id.0);
        self.claims.push(claim);
    }

    /// Adds a PV. The pods that are writing to its disk through an alias count as its writers.
    pub(crate) fn push_volume(&mut self, volume: Volume) {
        let id = VolumeId(self.volumes.len() as u32);
        self.index
            .insert_name(Table::VolumesByName, &[&volume.spec.name], id.0);
        let hash = fnv_1a(volume.spec.handle.as_bytes());
        self.volumes.push(volume);
        if !self.is_attachable(id) {
            return;
        }
        for other in self.index.get(Table::VolumesByHandle, hash).map(VolumeId) {
            let [old, new] = [other, id].map(|id| &self.volumes[id.index()]);
            if (&old.spec.driver, &old.spec.handle) == (&new.spec.driver, &new.spec.handle) {
                let writers = old.writes.iter().filter(|session| session.end.is_none());
                self.volumes[id.index()].writes = writers.copied().collect();
                self.attach_detach.add_alias(id, other);
            }
        }
        self.index.insert(Table::VolumesByHandle, hash, id.0);
    }

    pub(crate) fn push_workload(&mut self, workload: Workload) {
        let id = WorkloadId(self.workloads.len() as u32);
        self.workloads.push(workload);
        self.index_workload(id);
    }

    /// Indexes a workload under its namespace and name, which are stored in its pod template.
    pub(crate) fn index_workload(&mut self, id: WorkloadId) {
        let template = &self.workloads[id.index()].spec.template;
        let name = [&template.namespace, &template.name];
        self.index.insert_name(Table::WorkloadsByName, &name, id.0);
    }
}
