//! Finds the other workloads that a change to a node, a StorageClass or a quota lets start.
//!
//! Only those with data at stake are involved. The others have answers of their own.

use crate::analysis::Analysis;
use tsunagu_convert::ObjectRef;
use tsunagu_parser::observed::{Kind, Pod, text};

impl<'s> Analysis<'_, 's> {
    /// Unblocks the unscheduled pods that can use a node once it accepts pods again.
    pub(crate) fn reopen_node(&mut self, name: &str) {
        self.reopened.insert(name.into());
        let Some(node) = self.input.nodes.get("", name) else {
            return;
        };
        let pods = self.index.unscheduled.iter().copied();
        let pods = pods.filter(|pod| pod.selects(node) && self.has_earlier_data(pod));
        for pod in Vec::from_iter(pods) {
            self.unblock(&ObjectRef::from_object(pod));
        }
    }

    /// Unblocks the Pending PVCs of a StorageClass. The empty name stands for those without one.
    pub(crate) fn unblock_class(&mut self, name: &str) {
        let claims = self.input.claims.iter();
        let claims =
            claims.filter(|it| it.is_pending() && !it.classless && text(&it.class) == Some(name));
        for claim in claims.map(ObjectRef::from_object) {
            if !self.index.earlier_data(&claim).volumes.is_empty() {
                self.unblock(&claim);
            }
        }
    }

    /// Unblocks the StatefulSets of a namespace that have failed to create a replica.
    pub(crate) fn unblock_namespace(&mut self, namespace: &str) {
        let sets = self.input.stateful_sets.in_namespace(namespace);
        for set in sets.filter(|it| it.lacks_pods) {
            let set = ObjectRef::new(Kind::StatefulSet, namespace, &set.meta.name);
            let mut claims = self.replica_claims(&set).into_iter();
            if claims.any(|it| !self.index.earlier_data(&it).volumes.is_empty()) {
                self.involve_workload(&set);
            }
        }
    }

    fn has_earlier_data(&self, pod: &'s Pod) -> bool {
        let mut claims = self
            .index
            .claims_of(&ObjectRef::from_object(pod))
            .into_iter();
        claims.any(|claim| !self.index.earlier_data(&claim).volumes.is_empty())
    }
}
