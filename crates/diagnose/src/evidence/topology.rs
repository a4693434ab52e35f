//! Finds the pods that can affect where a pod is scheduled, without looking at every pod.

use crate::convert::AffinityScope;
use std::collections::HashMap;
use tsunagu_kubectl::observed::{ObservedState, Pod};

/// The pods of the input, by the namespaces in which they can matter to the scheduler.
#[derive(Default)]
pub(crate) struct TopologyIndex<'s> {
    all: Vec<&'s Pod>,
    by_namespace: HashMap<&'s str, Vec<&'s Pod>>,
    /// The pods with an anti-affinity term that names a namespace.
    by_avoided_namespace: HashMap<&'s str, Vec<&'s Pod>>,
    /// The pods with an anti-affinity term that selects namespaces by label.
    avoiding_any_namespace: Vec<&'s Pod>,
}

impl<'s> TopologyIndex<'s> {
    pub(super) fn new(observed: &'s ObservedState) -> TopologyIndex<'s> {
        let mut index = TopologyIndex::default();
        for pod in observed.pods.iter() {
            index.all.push(pod);
            let namespace = pod.meta.namespace_or_default();
            index.by_namespace.entry(namespace).or_default().push(pod);
            for term in &pod.constraints.scheduling.pod_anti_affinity {
                for namespace in &term.pods.namespaces {
                    let pods = index.by_avoided_namespace.entry(namespace.as_str());
                    pods.or_default().push(pod);
                }
                if term.pods.namespace_selector.is_some() {
                    index.avoiding_any_namespace.push(pod);
                }
            }
        }
        index
    }

    /// Returns the pods that matter to `pod` through affinity, topology spread or host ports. A pod
    /// may be returned more than once.
    pub(crate) fn pods_affecting(&self, pod: &Pod) -> Vec<&'s Pod> {
        let namespace = pod.meta.namespace_or_default();
        let scheduling = &*pod.constraints.scheduling;
        let terms = scheduling
            .pod_affinity
            .iter()
            .chain(&scheduling.pod_anti_affinity);
        let spread = scheduling.spread.iter().map(|constraint| &constraint.pods);
        let selectors = terms.map(|term| &term.pods).chain(spread);

        let mut candidates = Vec::new();
        if !scheduling.host_ports.is_empty()
            || selectors
                .clone()
                .any(|selector| selector.namespace_selector.is_some())
        {
            candidates.push(&self.all);
        } else {
            let selected = selectors.flat_map(|selector| &selector.namespaces);
            candidates.extend(selected.filter_map(|name| self.by_namespace.get(name.as_str())));
            candidates.extend(self.by_avoided_namespace.get(namespace));
            candidates.push(&self.avoiding_any_namespace);
        }
        let scope = AffinityScope::new(vec![(namespace, scheduling)]);
        let candidates = candidates.into_iter().flatten().copied();
        candidates.filter(|other| scope.includes(other)).collect()
    }
}
