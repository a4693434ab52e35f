//! Finds the pods that can affect where a pod is scheduled, without looking at every pod.

use std::collections::HashMap;
use tsunagu_convert::AffinityScope;
use tsunagu_model::cluster::{PodSelector, SelectorKey};
use tsunagu_parser::observed::{ObservedState, Pod};

/// The pods in the input, indexed by their labels, anti-affinity terms and use of host ports.
#[derive(Default)]
pub(crate) struct TopologyIndex<'s> {
    /// Every pod, under the keys of its namespace and labels.
    by_label: HashMap<SelectorKey, Vec<&'s Pod>>,
    /// The pods with anti-affinity terms, under the keys of the pods that they avoid.
    by_anti_affinity: HashMap<SelectorKey, Vec<&'s Pod>>,
    with_host_ports: Vec<&'s Pod>,
}

impl<'s> TopologyIndex<'s> {
    pub(super) fn new(observed: &'s ObservedState) -> TopologyIndex<'s> {
        let mut index = TopologyIndex::default();
        for pod in observed.pods.iter() {
            let scheduling = &pod.constraints.scheduling;
            for key in SelectorKey::of_pod(pod.meta.namespace_or_default(), &scheduling.labels) {
                index.by_label.entry(key).or_default().push(pod);
            }
            let terms = scheduling.pod_anti_affinity.iter();
            for key in terms.flat_map(|term| term.pods.keys()) {
                index.by_anti_affinity.entry(key).or_default().push(pod);
            }
            if !scheduling.host_ports.is_empty() {
                index.with_host_ports.push(pod);
            }
        }
        index
    }

    /// Returns the pods that matter to `pod` through affinity, topology spread or host ports. A pod
    /// may be returned more than once.
    pub(crate) fn pods_affecting(&self, pod: &Pod) -> Vec<&'s Pod> {
        let namespace = pod.meta.namespace_or_default();
        let scheduling = &*pod.constraints.scheduling;
        let selected = scheduling
            .selectors()
            .flat_map(PodSelector::keys)
            .filter_map(|key| self.by_label.get(&key));
        let avoiding = SelectorKey::of_pod(namespace, &scheduling.labels)
            .filter_map(|key| self.by_anti_affinity.get(&key));
        let port_users = (!scheduling.host_ports.is_empty()).then_some(&self.with_host_ports);

        // The keys only narrow the search, so check each candidate.
        let scope = AffinityScope::new(vec![(namespace, scheduling)]);
        let candidates = selected.chain(avoiding).chain(port_users).flatten();
        candidates
            .copied()
            .filter(|other| scope.includes(other))
            .collect()
    }
}
