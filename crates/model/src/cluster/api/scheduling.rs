//! The API types that decide where a pod may run: affinity, topology spread, taints and host ports.
//!
//! Source: Kubernetes v1.36, `k8s.io/api/core/v1`.

use super::object::TaintEffect;
use super::resources::ResourceList;
use super::selector::{NodeSelectorTerm, Operator, Requirement, matches_any_term};
use super::spec::Label;
use crate::hash::fnv_1a_all;
use crate::names::Name;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The key of a `matchFields` requirement on the node's name. [`Scheduling::node_affinity`] stores
/// such a requirement as if the name were a node label with this key.
pub const NODE_NAME_FIELD: &str = "metadata.name";

/// The label that the API server sets on every namespace to its name.
pub const NAMESPACE_NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// The label that holds the name of a StatefulSet's pod.
pub const POD_NAME_LABEL: &str = "statefulset.kubernetes.io/pod-name";

/// The label that holds the ordinal of a StatefulSet's pod.
pub const POD_INDEX_LABEL: &str = "apps.kubernetes.io/pod-index";

/// The scheduling constraints of a pod, other than its volumes and `nodeSelector`. The default has
/// none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Scheduling {
    /// `metadata.labels`
    pub labels: Vec<Label>,
    /// The effective requests of the whole pod, including one unit of `pods`.
    pub requests: ResourceList,
    /// The host ports of all containers.
    pub host_ports: Vec<HostPort>,
    /// Required node affinity: at least one term must match. `None` matches every node.
    pub node_affinity: Option<Vec<NodeSelectorTerm>>,
    /// Preferred node affinity, as weight and term.
    pub preferred_nodes: Vec<(u32, NodeSelectorTerm)>,
    /// Nodes that are known to be infeasible for a reason outside the simulation.
    pub excluded_nodes: BTreeSet<Name>,
    /// `spec.tolerations`
    pub tolerations: Vec<Toleration>,
    /// Required pod affinity.
    pub pod_affinity: Vec<PodAffinityTerm>,
    /// Required pod anti-affinity.
    pub pod_anti_affinity: Vec<PodAffinityTerm>,
    /// The topology spread constraints with `whenUnsatisfiable: DoNotSchedule`.
    pub spread: Vec<SpreadConstraint>,
    /// Identifies a workload outside the simulation, whose pods are spread across nodes by default.
    pub external_workload: Option<u32>,
    /// `preemptionPolicy: Never`
    pub never_preempts: bool,
}

impl Scheduling {
    /// Returns `true` if a node satisfies the required node affinity.
    #[must_use]
    pub fn matches_node(&self, name: &str, labels: &[Label]) -> bool {
        let terms = self.node_affinity.as_deref();
        let mut requirements = terms
            .into_iter()
            .flatten()
            .flat_map(|term| &term.expressions);
        if requirements.any(|requirement| *requirement.key == *NODE_NAME_FIELD) {
            let labels_and_name = [labels, &[Label::new(NODE_NAME_FIELD, name)]].concat();
            return matches_any_term(terms, &labels_and_name);
        }
        matches_any_term(terms, labels)
    }

    /// Returns the first toleration that matches a taint.
    #[must_use]
    pub fn toleration(&self, key: &str, value: &str, effect: TaintEffect) -> Option<&Toleration> {
        self.tolerations
            .iter()
            .find(|toleration| toleration.matches(key, value, effect))
    }

    /// Returns `true` if the pod tolerates a taint.
    #[must_use]
    pub fn tolerates(&self, taint: &Taint) -> bool {
        self.toleration(&taint.key, &taint.value, taint.effect)
            .is_some()
    }

    /// Returns `true` if any of the pod's own constraints refers to other pods.
    #[must_use]
    pub fn depends_on_other_pods(&self) -> bool {
        !(self.pod_affinity.is_empty()
            && self.pod_anti_affinity.is_empty()
            && self.spread.is_empty()
            && self.host_ports.is_empty())
    }

    /// Returns the selectors of the pod affinity, anti-affinity and topology spread constraints.
    pub fn selectors(&self) -> impl Iterator<Item = &PodSelector> {
        let terms = self.pod_affinity.iter().chain(&self.pod_anti_affinity);
        let spread = self.spread.iter().map(|constraint| &constraint.pods);
        terms.map(|term| &term.pods).chain(spread)
    }

    /// Returns `true` if both pods need the same host port.
    #[must_use]
    pub fn has_port_conflict(&self, other: &Scheduling) -> bool {
        let conflict = |a: &HostPort, b: &HostPort| {
            (a.port, &a.protocol) == (b.port, &b.protocol)
                && (a.ip.is_none() || b.ip.is_none() || a.ip == b.ip)
        };
        self.host_ports
            .iter()
            .any(|a| other.host_ports.iter().any(|b| conflict(a, b)))
    }
}

/// A port that a pod reserves on its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HostPort {
    /// `hostPort`
    pub port: u16,
    /// `TCP`, `UDP` or `SCTP`.
    pub protocol: Arc<str>,
    /// `hostIP`; `None` for all addresses.
    pub ip: Option<Arc<str>>,
}

/// A node taint that prevents scheduling.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Taint {
    /// `key`
    pub key: Arc<str>,
    /// `value`, which may be empty.
    pub value: Arc<str>,
    /// `effect`
    pub effect: TaintEffect,
}

impl Taint {
    /// The key set on a node whose kubelet has stopped reporting.
    pub const UNREACHABLE: &str = "node.kubernetes.io/unreachable";
    /// The key set on a node that reports `Ready: False`.
    pub const NOT_READY: &str = "node.kubernetes.io/not-ready";
    /// The key that an administrator sets on a node that is shut down.
    pub const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";
    /// The key set on a cordoned node.
    pub const UNSCHEDULABLE: &str = "node.kubernetes.io/unschedulable";
}

/// A toleration. A key, value or effect of `None` matches any.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Toleration {
    /// `key`
    pub key: Option<Arc<str>>,
    /// `value`; `None` for `operator: Exists`.
    pub value: Option<Arc<str>>,
    /// `effect`
    pub effect: Option<TaintEffect>,
    /// `tolerationSeconds`; `None` for no limit.
    pub seconds: Option<u32>,
}

impl Toleration {
    fn matches(&self, key: &str, value: &str, effect: TaintEffect) -> bool {
        self.key.as_deref().is_none_or(|own| own == key)
            && self.value.as_deref().is_none_or(|own| own == value)
            && self.effect.is_none_or(|own| own == effect)
    }
}

/// Selects pods by namespace and labels. The default selects none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PodSelector {
    /// Namespaces selected by name.
    pub namespaces: Vec<Name>,
    /// `namespaceSelector`, which selects further namespaces. The model does not store namespace
    /// labels, so each namespace is treated as having only [`NAMESPACE_NAME_LABEL`].
    pub namespace_selector: Option<Vec<Requirement>>,
    /// `labelSelector`. `None` matches no pod and an empty list matches every pod.
    pub labels: Option<Vec<Requirement>>,
}

impl PodSelector {
    /// Returns `true` if a pod with this namespace and these labels is selected.
    #[must_use]
    pub fn matches(&self, namespace: &str, labels: &[Label]) -> bool {
        let all_match = |requirements: &[Requirement], labels: &[Label]| {
            requirements
                .iter()
                .all(|requirement| requirement.matches(labels))
        };
        let by_label =
            |requirements| all_match(requirements, &[Label::new(NAMESPACE_NAME_LABEL, namespace)]);

        let Some(requirements) = &self.labels else {
            return false;
        };
        let by_name = |name: &Name| name.as_str() == namespace;
        (self.namespaces.iter().any(by_name)
            || self.namespace_selector.as_deref().is_some_and(by_label))
            && all_match(requirements, labels)
    }

    /// Returns the index keys for finding the selected pods. For every selected pod,
    /// [`SelectorKey::of_pod`] returns at least one of them.
    #[must_use]
    pub fn keys(&self) -> Vec<SelectorKey> {
        if self.namespace_selector.is_some() {
            return Vec::from([SelectorKey::ANY]);
        }
        let mut requirements = self.labels.iter().flatten();
        let required = requirements.find(|requirement| requirement.operator == Operator::In);
        let mut keys = Vec::new();
        for namespace in self.namespaces.iter().map(Name::as_str) {
            match required {
                Some(Requirement { key, values, .. }) => {
                    keys.extend(
                        values
                            .iter()
                            .map(|value| SelectorKey::label(namespace, key, value)),
                    );
                }
                None => keys.push(SelectorKey::namespace(namespace)),
            }
        }
        keys
    }
}

/// A hash for indexing pods and selectors. If a [`PodSelector`] matches a pod, they have a key in
/// common. The reverse does not hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SelectorKey(pub(crate) u32);

impl SelectorKey {
    /// The key that every pod has.
    const ANY: SelectorKey = SelectorKey(0);

    /// Returns the keys of a pod with this namespace and these labels.
    pub fn of_pod(namespace: &str, labels: &[Label]) -> impl Iterator<Item = SelectorKey> {
        let of_label = move |label: &Label| SelectorKey::label(namespace, &label.key, &label.value);
        [SelectorKey::ANY, SelectorKey::namespace(namespace)]
            .into_iter()
            .chain(labels.iter().map(of_label))
    }

    /// Returns the key that every pod in a namespace has.
    fn namespace(namespace: &str) -> SelectorKey {
        SelectorKey(fnv_1a_all([namespace]))
    }

    fn label(namespace: &str, key: &str, value: &str) -> SelectorKey {
        SelectorKey(fnv_1a_all([namespace, key, value]))
    }
}

/// A required pod affinity or anti-affinity term.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PodAffinityTerm {
    /// The pods to share a topology domain with, or to avoid.
    pub pods: PodSelector,
    /// The node label whose values are the topology domains.
    pub topology_key: Arc<str>,
}

/// A topology spread constraint that must be satisfied.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SpreadConstraint {
    /// The pods that are counted.
    pub pods: PodSelector,
    /// The node label whose values are the topology domains.
    pub topology_key: Arc<str>,
    /// `maxSkew`
    pub max_skew: u32,
    /// `minDomains`; 1 if unset.
    pub min_domains: u32,
    /// `nodeAffinityPolicy: Honor`, which is the default.
    pub honor_node_affinity: bool,
    /// `nodeTaintsPolicy: Honor`. By default, cordoned and tainted nodes count as domains.
    pub honor_taints: bool,
}

/// The pods on a node that are not simulated. They never move, but they constrain the pods that do.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Background {
    /// The sum of the pods' requests.
    pub requests: ResourceList,
    /// The pods that matter to affinity, topology spread or host ports.
    pub pods: Vec<BackgroundPod>,
}

/// A pod that is not simulated.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BackgroundPod {
    /// The pod's namespace.
    pub namespace: Name,
    /// Whether the pod has a `deletionTimestamp`.
    pub terminating: bool,
    /// The pod's labels and constraints.
    pub scheduling: Arc<Scheduling>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    /// Returns a selector for each combination of operator, values and way to select namespaces.
    fn selectors() -> Vec<PodSelector> {
        let mut label_selectors = vec![None, Some(Vec::new())];
        for operator in Operator::ALL {
            label_selectors.push(Some(vec![Requirement {
                key: "tier".into(),
                operator,
                values: vec!["1".into(), "2".into()],
            }]));
        }
        let by_label = Requirement::from_label(Label::new(NAMESPACE_NAME_LABEL, "other"));
        let mut selectors = Vec::new();
        for labels in label_selectors {
            for namespace_selector in [None, Some(vec![by_label.clone()])] {
                selectors.push(PodSelector {
                    namespaces: ["default", "shop"].map(Name::new_unchecked).into(),
                    namespace_selector,
                    labels: labels.clone(),
                });
            }
        }
        selectors
    }

    #[test]
    fn a_selector_shares_a_key_with_every_pod_that_it_matches() {
        let tier = |value| vec![Label::new("tier", value)];
        for selector in selectors() {
            let keys = selector.keys();
            for namespace in ["default", "shop", "other"] {
                for labels in [Vec::new(), tier("0"), tier("2")] {
                    let shares_key =
                        SelectorKey::of_pod(namespace, &labels).any(|key| keys.contains(&key));
                    assert!(
                        shares_key || !selector.matches(namespace, &labels),
                        "{selector:?} misses {labels:?} in {namespace}"
                    );
                }
            }
        }
    }
}
