//! The filters that depend on where other pods run: InterPodAffinity and PodTopologySpread.
//!
//! Source: Kubernetes v1.36, `filtering.go` of both plugins in `pkg/scheduler/framework/plugins`.

use crate::cluster::api::id::PodId;
use crate::cluster::api::object::Node;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::scheduling::{PodAffinityTerm, Scheduling, SpreadConstraint};
use crate::cluster::api::spec::{Label, PodSpec};
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::World;
use alloc::vec::Vec;

/// A topology key and one of its values.
type Domain<'w> = (&'w str, &'w str);

/// A pod on a node, whether simulated or not.
pub(crate) struct Resident<'w> {
    namespace: &'w str,
    terminating: bool,
    pub(crate) scheduling: &'w Scheduling,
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

impl World {
    /// Returns the pods that the scheduler counts on a node, except for the preemption victims in
    /// `excluded`.
    pub(crate) fn residents<'w>(
        &'w self,
        node: &'w Node,
        excluded: &[PodId],
    ) -> impl Iterator<Item = Resident<'w>> {
        let simulated = self.pods_on(node, excluded).map(|pod| Resident {
            namespace: pod.spec.namespace.as_str(),
            terminating: pod.deletion_requested_at.is_some(),
            scheduling: &pod.spec.scheduling,
        });
        simulated.chain(node.spec.background.pods.iter().map(|pod| Resident {
            namespace: pod.namespace.as_str(),
            terminating: pod.terminating,
            scheduling: &pod.scheduling,
        }))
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
        for node in self.nodes.iter().filter(|node| node.removed_at.is_none()) {
            for other in self.residents(node, excluded) {
                state.add_resident(node, &other);
            }
        }
        for constraint in &scheduling.spread {
            let counts = self.spread_counts(pod, constraint, excluded);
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
        excluded: &[PodId],
    ) -> Vec<(Domain<'w>, usize)> {
        let is_eligible = |node: &&Node| {
            node.removed_at.is_none()
                && pod
                    .scheduling
                    .spread
                    .iter()
                    .all(|spread| domain(node, &spread.topology_key).is_some())
                && (!constraint.honor_node_affinity || pod.selects(node))
                && (!constraint.honor_taints || pod.tolerates_taints(node))
        };

        // Unlike everywhere else, an empty selector matches nothing here
        // (`countPodsMatchSelector`).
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
        for node in self.nodes.iter().filter(is_eligible) {
            let Some(domain) = domain(node, &constraint.topology_key) else {
                continue;
            };
            let count = self.residents(node, excluded).filter(is_counted).count();
            match counts.binary_search_by_key(&domain, |(domain, _)| *domain) {
                Ok(index) => counts[index].1 += count,
                Err(index) => counts.insert(index, (domain, count)),
            }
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

fn selects(term: &PodAffinityTerm, pod: &PodSpec) -> bool {
    term.pods
        .matches(pod.namespace.as_str(), &pod.scheduling.labels)
}
