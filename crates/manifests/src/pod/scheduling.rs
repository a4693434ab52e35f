//! Reads the scheduling fields of a pod spec.

use crate::labels::{optional_selector, requirement};
use crate::tree::YamlNode;
use tsunagu_model::cluster::{
    HostPort, Label, NAMESPACE_NAME_LABEL, NoExecuteToleration, NodeSelectorTerm, Operator,
    POD_INDEX_LABEL, POD_NAME_LABEL, PodAffinityTerm, PodSelector, Requirement, Scheduling,
    SpreadConstraint, Taint, TaintEffect, Toleration,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;

/// Labels that differ between the pods of one template. The template alone does not determine which
/// pods a selector on them matches.
pub const PER_POD_LABELS: [&str; 3] = [
    POD_NAME_LABEL,
    POD_INDEX_LABEL,
    "batch.kubernetes.io/job-completion-index",
];

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

/// Reads the scheduling constraints of one pod. The pod's namespace is the default namespace of its
/// selectors, and its labels supply the values for `matchLabelKeys` and `mismatchLabelKeys`.
pub(super) struct SchedulingReader<'a> {
    pub(super) namespace: Option<Name>,
    pub(super) labels: Vec<Label>,
    /// Receives the paths of fields whose values cannot be evaluated.
    pub(super) unmodeled: &'a mut Vec<String>,
}

impl SchedulingReader<'_> {
    /// Reads the scheduling constraints in a pod spec. Resource requests are left empty.
    pub(super) fn read(mut self, spec: &YamlNode<'_>) -> Scheduling {
        let required = spec.at(&["affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms"]);
        let preferred = |item: &YamlNode<'_>| {
            Some((
                item.parsed_at(&["weight"])?,
                node_term(item.at(&["preference"])?),
            ))
        };
        Scheduling {
            host_ports: host_ports(spec),
            node_affinity: required.map(|terms| terms.list().iter().map(node_term).collect()),
            preferred_nodes: spec.read_list(&["affinity", "nodeAffinity", PREFERRED], preferred),
            tolerations: spec.read_list(&["tolerations"], toleration),
            pod_affinity: self.affinity_terms(spec, "podAffinity"),
            pod_anti_affinity: self.affinity_terms(spec, "podAntiAffinity"),
            spread: spec.read_list(&["topologySpreadConstraints"], |item| self.spread(item)),
            never_preempts: spec.text_at(&["preemptionPolicy"]) == Some("Never"),
            labels: self.labels,
            ..Scheduling::default()
        }
    }

    /// Reads the required terms of `podAffinity` or `podAntiAffinity`.
    fn affinity_terms(&mut self, spec: &YamlNode<'_>, field: &str) -> Vec<PodAffinityTerm> {
        let read = |term: &YamlNode<'_>| {
            let path = format!("spec.affinity.{field}");
            let mut pods = self.pod_selector(term, &path);
            let needs_namespace_labels = pods
                .namespace_selector
                .iter()
                .flatten()
                .any(|requirement| *requirement.key != *NAMESPACE_NAME_LABEL);
            if needs_namespace_labels {
                self.unmodeled.push(format!("{path}.namespaceSelector"));
                // Namespace labels are unknown, so assume what restricts scheduling least: the
                // selector matches all namespaces for affinity, and none for anti-affinity. A pod
                // that is still unschedulable is then certain to be unschedulable.
                pods.namespace_selector = (field == "podAffinity").then(Vec::new);
            }
            Some(PodAffinityTerm {
                pods,
                topology_key: term.text_at(&["topologyKey"])?.into(),
            })
        };
        spec.read_list(&["affinity", field, REQUIRED], read)
    }

    /// Reads a topology spread constraint. Returns `None` for one that only affects scoring.
    fn spread(&mut self, entry: &YamlNode<'_>) -> Option<SpreadConstraint> {
        if entry.text_at(&["whenUnsatisfiable"]) == Some("ScheduleAnyway") {
            return None;
        }
        Some(SpreadConstraint {
            pods: self.pod_selector(entry, "spec.topologySpreadConstraints"),
            topology_key: entry.text_at(&["topologyKey"])?.into(),
            max_skew: entry.parsed_at(&["maxSkew"]).unwrap_or(1),
            min_domains: entry.parsed_at(&["minDomains"]).unwrap_or(1),
            honor_node_affinity: entry.text_at(&["nodeAffinityPolicy"]) != Some("Ignore"),
            honor_taints: entry.text_at(&["nodeTaintsPolicy"]) == Some("Honor"),
        })
    }

    /// Reads the pod selector of a term. If the selector cannot be modeled, it is reported under
    /// `path`.
    fn pod_selector(&mut self, term: &YamlNode<'_>, path: &str) -> PodSelector {
        let texts = |key| term.list_at(&[key]).iter().filter_map(YamlNode::text);
        let mut labels = optional_selector(term.at(&["labelSelector"]));
        if let Some(requirements) = &mut labels {
            for (field, operator) in [
                ("matchLabelKeys", Operator::In),
                ("mismatchLabelKeys", Operator::NotIn),
            ] {
                let pod_labels = self
                    .labels
                    .iter()
                    .filter(|label| texts(field).any(|key| *key == *label.key));
                requirements.extend(pod_labels.map(|label| Requirement {
                    operator,
                    ..Requirement::from_label(label.clone())
                }));
            }
            if requirements
                .iter()
                .any(|requirement| PER_POD_LABELS.contains(&&*requirement.key))
            {
                self.unmodeled.push(format!("{path}.labelSelector"));
            }
        }
        let namespace_selector = optional_selector(term.at(&["namespaceSelector"]));
        let mut namespaces: Vec<Name> = texts("namespaces")
            .filter_map(|name| Name::new(name).ok())
            .collect();
        if namespaces.is_empty() && namespace_selector.is_none() {
            namespaces.extend(self.namespace.clone());
        }
        PodSelector {
            namespaces,
            namespace_selector,
            labels,
        }
    }
}

/// Returns how long a pod tolerates an unreachable node. Without a matching toleration, this
/// is the 300 seconds that the DefaultTolerationSeconds admission plugin adds.
pub fn unreachable_toleration(scheduling: &Scheduling) -> NoExecuteToleration {
    let toleration = |key, value| scheduling.toleration(key, value, TaintEffect::NoExecute);
    match toleration(Taint::UNREACHABLE, "").map(|toleration| toleration.seconds) {
        None => NoExecuteToleration::default(),
        // In the model, `Forever` also tolerates the out-of-service taint. A pod that has no
        // time limit but does not tolerate that taint gets the longest possible limit instead.
        Some(None) if toleration(Taint::OUT_OF_SERVICE, "nodeshutdown").is_some() => {
            NoExecuteToleration::Forever
        }
        Some(seconds) => NoExecuteToleration::For(Millis::secs(seconds.unwrap_or(u32::MAX).into())),
    }
}

/// Parses a node selector term. Its `matchFields` become ordinary expressions, because
/// [`Scheduling::matches_node`] treats `metadata.name` as a label of the node.
fn node_term(term: &YamlNode<'_>) -> NodeSelectorTerm {
    let expressions = ["matchExpressions", "matchFields"]
        .into_iter()
        .flat_map(|key| term.list_at(&[key]));
    NodeSelectorTerm {
        expressions: expressions
            .filter_map(|expression| requirement(expression, "key"))
            .collect(),
        has_match_fields: false,
    }
}

/// Reads the effect of a taint or toleration. Returns `None` for `PreferNoSchedule`, which only
/// affects scoring, and takes unrecognized text for `NoSchedule`.
#[must_use]
pub fn taint_effect(text: &str) -> Option<TaintEffect> {
    match text {
        "PreferNoSchedule" => None,
        "NoExecute" => Some(TaintEffect::NoExecute),
        _ => Some(TaintEffect::NoSchedule),
    }
}

/// Reads a toleration. Returns `None` for one that only affects scoring.
fn toleration(entry: &YamlNode<'_>) -> Option<Toleration> {
    let matches_value = matches!(entry.text_at(&["operator"]), None | Some("Equal"));
    Some(Toleration {
        key: entry.text_at(&["key"]).map(Into::into),
        value: matches_value.then(|| entry.text_at(&["value"]).unwrap_or_default().into()),
        effect: match entry.text_at(&["effect"]) {
            Some(text) => Some(taint_effect(text)?),
            None => None,
        },
        seconds: entry.parsed_at(&["tolerationSeconds"]),
    })
}

/// The ports that the pod occupies on its node for as long as it runs.
fn host_ports(spec: &YamlNode<'_>) -> Vec<HostPort> {
    // With `hostNetwork`, `hostPort` defaults to `containerPort`.
    let field = if spec.bool_at(&["hostNetwork"]) == Some(true) {
        "containerPort"
    } else {
        "hostPort"
    };
    let sidecars = spec
        .list_at(&["initContainers"])
        .iter()
        .filter(|container| container.text_at(&["restartPolicy"]) == Some("Always"));
    let ports = spec
        .list_at(&["containers"])
        .iter()
        .chain(sidecars)
        .flat_map(|container| container.list_at(&["ports"]));
    let read = |entry: &YamlNode<'_>| {
        Some(HostPort {
            port: entry.parsed_at(&[field]).filter(|port| *port > 0)?,
            protocol: entry.text_at(&["protocol"]).unwrap_or("TCP").into(),
            // `0.0.0.0` means all addresses, as an unset `hostIP` does.
            ip: entry
                .text_at(&["hostIP"])
                .filter(|ip| *ip != "0.0.0.0")
                .map(Into::into),
        })
    };
    ports.filter_map(read).collect()
}
