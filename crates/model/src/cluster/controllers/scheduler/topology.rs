//! The filters that depend on where other pods run: InterPodAffinity and PodTopologySpread.
//!
//! Source: Kubernetes v1.36, `filtering.go` of both plugins in `pkg/scheduler/framework/plugins`.

use crate::cluster::api::id::PodId;
use crate::cluster::api::object::{Node, Pod};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::scheduling::{
    PodAffinityTerm, PodSelector, Scheduling, SelectorKey, SpreadConstraint,
};
use crate::cluster::api::spec::{Label, PodSpec};
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::index::SelectorTables;
use crate::cluster::state::world::World;
use crate::names::NodeId;
use alloc::vec::Vec;

/// A topology key and one of its values.
type Domain<'w> = (&'w str, &'w str);

/// A pod on a node, whether simulated or not.
pub(crate) struct Resident<'w> {
    namespace: &'w str,
    terminating: bool,
    pub(crate) scheduling: &'w Scheduling,
}

impl<'w> Resident<'w> {
    fn simulated(pod: &'w Pod) -> Resident<'w> {
        Resident {
            namespace: pod.spec.namespace.as_str(),
            terminating: pod.deletion_requested_at.is_some(),
            scheduling: &pod.spec.scheduling,
        }
    }

    /// Returns the node's background pods, which are not simulated and never move.
    fn background(node: &'w Node) -> impl Iterator<Item = Resident<'w>> {
        node.spec.background.pods.iter().map(|pod| Resident {
            namespace: pod.namespace.as_str(),
            terminating: pod.terminating,
            scheduling: &pod.scheduling,
        })
    }
}

/// The PreFilter state of both plugins for one pod.
pub(crate) struct Topology<'w> {
    pod: &'w PodSpec,
    /// Sorted domains that hold a pod matching all affinity terms.
    affinity_domains: Vec<Domain<'w>>,
    /// Sorted domains that anti-affinity rules out, in either direction.
    anti_affinity_domains: Vec<Domain<'w>>,
    /// Sorted domains in which one more pod would exceed a `maxSkew`.
    skewed_domains: Vec<Domain<'w>>,
}

/// Returns the node's domain for a topology key, or `None` if it lacks that label.
fn domain<'w>(node: &'w Node, key: &'w str) -> Option<Domain<'w>> {
    Some((key, Label::find(&node.labels, key)?))
}

impl Pod {
    /// Returns `true` if `other` may restrict where this pod can run through a shared PVC, pod
    /// affinity, anti-affinity or topology spread. Competition for node resources does not count.
    ///
    /// The `one_per_node` constraint has no selector, so any other pod is assumed to affect it.
    pub(crate) fn is_constrained_by(&self, other: &Pod) -> bool {
        let (ours, theirs) = (&*self.spec, &*other.spec);
        let selects_other = |selector: &PodSelector| {
            selector.matches(theirs.namespace.as_str(), &theirs.scheduling.labels)
        };
        let is_shared = |claim| theirs.claims.contains(claim) && ours.namespace == theirs.namespace;
        ours.one_per_node
            || ours.claims.iter().any(is_shared)
            || ours.scheduling.selectors().any(selects_other)
            || theirs
                .scheduling
                .pod_anti_affinity
                .iter()
                .any(|term| selects(term, ours))
    }
}

impl World {
    /// Looks up the pods that may match an affinity or topology spread selector of `pod`, and the
    /// pods whose selectors may match `pod`. Returns sorted IDs: those of the pods for
    /// [`SelectorTables::SIMULATED`], and those of their nodes for [`SelectorTables::BACKGROUND`].
    fn find_related(&self, pod: &PodSpec, tables: SelectorTables) -> Vec<u32> {
        let selected = pod.scheduling.selectors().flat_map(PodSelector::keys);
        let selecting = SelectorKey::of_pod(pod.namespace.as_str(), &pod.scheduling.labels);
        let lookups = selected
            .map(|key| (tables.by_label, key))
            .chain(selecting.map(|key| (tables.by_selector, key)));
        let mut ids = Vec::new();
        for (table, key) in lookups {
            for id in self.index.get(table, key.0) {
                insert_sorted(&mut ids, id);
            }
        }
        ids
    }

    /// Returns the simulated pods that `pod` may select, and those that may select it.
    pub(crate) fn related_pods(&self, pod: &PodSpec) -> impl Iterator<Item = PodId> + use<> {
        let ids = self.find_related(pod, SelectorTables::SIMULATED);
        ids.into_iter().map(PodId)
    }

    /// Returns the pods on existing nodes that `pod` may select or be selected by, except for the
    /// preemption victims in `excluded`.
    fn related_residents(&self, pod: &PodSpec, excluded: &[PodId]) -> Vec<(&Node, Resident<'_>)> {
        let mut residents = Vec::new();
        for id in self.related_pods(pod).filter(|id| !excluded.contains(id)) {
            let other = &self.pods[id.index()];
            if let Some(node) = other.node_id().or(other.selected_node)
                && !other.is_finished_or_removed()
            {
                residents.push((&self.nodes[node.index()], Resident::simulated(other)));
            }
        }
        for id in self.find_related(pod, SelectorTables::BACKGROUND) {
            let node = &self.nodes[NodeId(id).index()];
            residents.extend(Resident::background(node).map(|other| (node, other)));
        }
        residents.retain(|(node, _)| node.removed_at.is_none());
        residents
    }

    /// Returns the pods that the scheduler counts on a node, except for the preemption victims in
    /// `excluded`.
    pub(crate) fn residents<'w>(
        &'w self,
        node: &'w Node,
        excluded: &[PodId],
    ) -> impl Iterator<Item = Resident<'w>> {
        let simulated = self.pods_on(node, excluded).map(Resident::simulated);
        simulated.chain(Resident::background(node))
    }

    /// Computes the PreFilter state for a pod, ignoring the preemption victims in `excluded`.
    pub(crate) fn topology<'w>(&'w self, pod: &'w PodSpec, excluded: &[PodId]) -> Topology<'w> {
        let scheduling = &pod.scheduling;
        let mut state = Topology {
            pod,
            affinity_domains: Vec::new(),
            anti_affinity_domains: Vec::new(),
            skewed_domains: Vec::new(),
        };
        let residents = self.related_residents(pod, excluded);
        for (node, other) in &residents {
            state.add_resident(node, other);
        }
        for constraint in &scheduling.spread {
            let counts = self.spread_counts(pod, constraint, &residents);
            let minimum = if counts.len() < constraint.min_domains as usize {
                0
            } else {
                counts.iter().map(|(_, count)| *count).min().unwrap_or(0)
            };
            let namespace = pod.namespace.as_str();
            let self_match = usize::from(constraint.pods.matches(namespace, &scheduling.labels));
            for (domain, count) in counts {
                if count + self_match - minimum > constraint.max_skew as usize {
                    insert_sorted(&mut state.skewed_domains, domain);
                }
            }
        }
        state
    }

    /// Returns the number of matching pods in each eligible domain. Terminating pods do not count.
    fn spread_counts<'w>(
        &'w self,
        pod: &PodSpec,
        constraint: &'w SpreadConstraint,
        residents: &[(&'w Node, Resident<'w>)],
    ) -> Vec<(Domain<'w>, usize)> {
        let key = &*constraint.topology_key;
        let eligible_value = |node: &'w Node| {
            // A node needs the keys of all constraints. This constraint's key is looked up below.
            let has_key = |other: &SpreadConstraint| {
                core::ptr::eq(other, constraint) || domain(node, &other.topology_key).is_some()
            };
            let is_eligible = node.removed_at.is_none()
                && pod.scheduling.spread.iter().all(has_key)
                && (!constraint.honor_node_affinity || pod.selects(node))
                && (!constraint.honor_taints || pod.tolerates_taints(node));
            Label::find(&node.labels, key).filter(|_| is_eligible)
        };

        // An empty label selector usually matches every pod, but `countPodsMatchSelector` in the
        // upstream plugin counts no pods for it.
        let has_selector = constraint
            .pods
            .labels
            .as_ref()
            .is_some_and(|labels| !labels.is_empty());
        let is_counted = |other: &Resident| {
            has_selector
                && !other.terminating
                && constraint
                    .pods
                    .matches(other.namespace, &other.scheduling.labels)
        };
        let mut counts: Vec<(Domain, usize)> = Vec::new();
        let mut add = |node, count| {
            let Some(value) = eligible_value(node) else {
                return;
            };
            match counts.binary_search_by_key(&value, |&((_, value), _)| value) {
                Ok(index) => counts[index].1 += count,
                Err(index) => counts.insert(index, ((key, value), count)),
            }
        };
        for node in &self.nodes {
            add(node, 0);
        }
        for &(node, _) in residents.iter().filter(|(_, other)| is_counted(other)) {
            add(node, 1);
        }
        counts
    }
}

impl<'w> Topology<'w> {
    /// Records the domains that another pod makes eligible or rules out.
    fn add_resident(&mut self, node: &'w Node, other: &Resident<'w>) {
        let pod = self.pod;
        let scheduling = &self.pod.scheduling;
        let selects_other =
            |term: &PodAffinityTerm| term.pods.matches(other.namespace, &other.scheduling.labels);
        let domain_of = |term: &'w PodAffinityTerm| domain(node, &term.topology_key);
        if scheduling.pod_affinity.iter().all(selects_other) {
            for domain in scheduling.pod_affinity.iter().filter_map(domain_of) {
                insert_sorted(&mut self.affinity_domains, domain);
            }
        }

        let ours = scheduling
            .pod_anti_affinity
            .iter()
            .filter(|term| selects_other(term));
        let theirs = other
            .scheduling
            .pod_anti_affinity
            .iter()
            .filter(|term| selects(term, pod));
        for domain in ours.chain(theirs).filter_map(domain_of) {
            insert_sorted(&mut self.anti_affinity_domains, domain);
        }
    }

    /// Runs both filters on a node.
    pub(crate) fn filter(&self, node: &Node) -> Result<(), Rule> {
        let scheduling = &self.pod.scheduling;
        for constraint in &scheduling.spread {
            let domain = domain(node, &constraint.topology_key);
            if domain.is_none_or(|domain| self.skewed_domains.binary_search(&domain).is_ok()) {
                return Err(Rule::TopologySpread);
            }
        }

        // The first pod of a group that has affinity to itself may go to any domain.
        let is_first_pod = self.affinity_domains.is_empty()
            && scheduling
                .pod_affinity
                .iter()
                .all(|term| selects(term, self.pod));
        let satisfies_affinity =
            |domain: Domain| is_first_pod || self.affinity_domains.binary_search(&domain).is_ok();
        for term in &scheduling.pod_affinity {
            if !domain(node, &term.topology_key).is_some_and(satisfies_affinity) {
                return Err(Rule::PodAffinity);
            }
        }

        for label in &node.labels {
            let domain: Domain = (&label.key, &label.value);
            if self.anti_affinity_domains.binary_search(&domain).is_ok() {
                return Err(Rule::PodAntiAffinity);
            }
        }
        Ok(())
    }
}

/// Returns `true` if an affinity or anti-affinity term selects the pod.
fn selects(term: &PodAffinityTerm, pod: &PodSpec) -> bool {
    term.pods
        .matches(pod.namespace.as_str(), &pod.scheduling.labels)
}
