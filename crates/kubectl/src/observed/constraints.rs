//! The parts of a pod spec that affect scheduling, admission and eviction. Only a manifest shows them all.

mod resources;
mod scheduling;

pub(crate) use resources::{PodResources, Requirements, resource_list};
pub(crate) use scheduling::{PER_POD_LABELS, optional_selector};

use crate::situation::{Kind, Node, Pod};
use crate::{allowlist, tree};
use scheduling::SchedulingReader;
use std::sync::Arc;
use tsunagu_model::cluster::{
    Effect, Label, Operator, QuotaUsage, Requirement, ResourceList, Scheduling, Taint, Term, Tolerates,
};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;

pub(crate) const UNREACHABLE: &str = Taint::UNREACHABLE;
pub(crate) const NOT_READY: &str = Taint::NOT_READY;
pub(crate) const OUT_OF_SERVICE: &str = Taint::OUT_OF_SERVICE;

/// The scheduling, admission and eviction constraints of a pod or pod template.
#[derive(Clone, Debug, Default)]
pub struct Constraints {
    /// Whether they were read from a manifest. Otherwise they are mostly unknown.
    pub(crate) from_manifest: bool,
    pub(crate) scheduling: Arc<Scheduling>,
    pub(crate) resources: PodResources,
    pub(crate) priority: i32,
    pub(crate) priority_class: Option<String>,
    pub(crate) has_runtime_class: bool,
    /// Whether the LimitRanger admission plugin has filled in requests or limits.
    pub(crate) has_limit_range_defaults: bool,
    /// Whether the spec has changed since the pod was created, as it does in an in-place resize.
    pub(crate) edited: bool,
    has_deadline: bool,
    /// `terminationGracePeriodSeconds`
    pub(crate) grace: u32,
    pub(crate) has_empty_dir: bool,
    /// Whether a `hostPath` volume is written to or must already exist, which ties the pod to its node.
    pub(crate) depends_on_host_path: bool,
    /// The drivers of its inline CSI volumes.
    pub(crate) inline_drivers: Vec<String>,
    /// The paths of the fields that the simulator does not model.
    pub(crate) unmodelled: Vec<String>,
}

impl Constraints {
    /// Reads a pod or pod template. `extra_label` is one that the controller adds to the template's.
    pub(crate) fn read(pod: &tree::Node<'_>, namespace: &str, extra_label: Option<Label>) -> Constraints {
        let Some(spec) = pod.at(&["spec"]) else { return Constraints::default() };
        let (resources, volumes) = (PodResources::read(spec), spec.list_at(&["volumes"]));
        let mut unmodelled = allowlist::unmodelled(Kind::Pod, pod);
        let labels = labels(pod.at(&["metadata", "labels"])).into_iter().chain(extra_label).collect();
        let reader =
            SchedulingReader { namespace: Name::new(namespace).ok(), labels, unmodelled: &mut unmodelled };
        Constraints {
            from_manifest: true,
            scheduling: Scheduling { requests: resources.node_requests(), ..reader.read(spec) }.into(),
            resources,
            priority: spec.parsed_at(&["priority"]).unwrap_or(0),
            priority_class: spec.text_at(&["priorityClassName"]).map(Into::into),
            has_runtime_class: spec.text_at(&["runtimeClassName"]).is_some(),
            has_limit_range_defaults: pod
                .at(&["metadata", "annotations", "kubernetes.io/limit-ranger"])
                .is_some(),
            edited: pod.parsed_at::<u64>(&["metadata", "generation"]) > Some(1),
            has_deadline: spec.at(&["activeDeadlineSeconds"]).is_some(),
            grace: spec.parsed_at(&["terminationGracePeriodSeconds"]).unwrap_or(30),
            has_empty_dir: volumes.iter().any(|volume| volume.at(&["emptyDir"]).is_some()),
            depends_on_host_path: volumes.iter().any(|volume| depends_on_host_path(spec, volume)),
            inline_drivers: volumes
                .iter()
                .filter_map(|volume| volume.text_at(&["csi", "driver"]))
                .map(Into::into)
                .collect(),
            unmodelled,
        }
    }

    /// Drops the affinity and spread constraints, which cannot be evaluated without node labels.
    pub(crate) fn clear_label_constraints(&mut self) {
        let scheduling = Arc::make_mut(&mut self.scheduling);
        scheduling.node_affinity = None;
        scheduling.pod_affinity.clear();
        scheduling.spread.clear();
    }

    pub(crate) fn clear_node_affinity(&mut self) {
        Arc::make_mut(&mut self.scheduling).node_affinity = None;
    }

    /// How long the pod stays on an unreachable node.
    pub(crate) fn tolerates(&self) -> Tolerates {
        let toleration = |key, value| self.scheduling.toleration(key, value, Effect::NoExecute);
        match toleration(UNREACHABLE, "").map(|toleration| toleration.seconds) {
            None => Tolerates::default(),
            // The model's `Forever` includes the out-of-service taint.
            Some(None) if toleration(OUT_OF_SERVICE, "nodeshutdown").is_some() => Tolerates::Forever,
            Some(seconds) => Tolerates::For(Millis::secs(seconds.unwrap_or(u32::MAX).into())),
        }
    }

    /// Source: Kubernetes v1.36, `pkg/quota/v1/evaluator/core/pods.go`.
    pub(crate) fn quota_usage(&self) -> QuotaUsage {
        let Requirements { requests, limits } = self.resources.total();
        let requests = requests.iter().map(|(name, amount)| (format!("requests.{name}"), amount));
        let limits = limits.iter().map(|(name, amount)| (format!("limits.{name}"), amount));
        let counts = ["pods", "count/pods"].map(|name| (name.into(), ResourceList::UNIT));
        let mut scopes = vec![
            Label::new(if self.resources.is_best_effort() { "BestEffort" } else { "NotBestEffort" }, ""),
            Label::new(if self.has_deadline { "Terminating" } else { "NotTerminating" }, ""),
        ];
        scopes.extend(self.priority_class.as_ref().map(|class| Label::new("PriorityClass", class)));
        QuotaUsage {
            amounts: requests.chain(limits).chain(counts).collect(),
            unspecified: self.resources.unspecified(),
            scopes,
        }
    }
}

fn depends_on_host_path(spec: &tree::Node<'_>, volume: &tree::Node<'_>) -> bool {
    let Some(host_path) = volume.at(&["hostPath"]) else { return false };
    let containers = ["initContainers", "containers"].into_iter().flat_map(|key| spec.list_at(&[key]));
    let mut mounts = containers.flat_map(|container| container.list_at(&["volumeMounts"]));
    host_path.text_at(&["type"]).is_some_and(|kind| !kind.ends_with("OrCreate"))
        || mounts.any(|mount| {
            mount.text_at(&["name"]) == volume.text_at(&["name"])
                && mount.text_at(&["readOnly"]) != Some("true")
        })
}

impl Pod {
    /// Whether the pod's nodeSelector, node affinity and tolerations allow a node. Unknown labels match the selector.
    pub(crate) fn allows(&self, node: &Node) -> bool {
        let scheduling = &self.constraints.scheduling;
        (node.labels.is_empty() || self.selector.iter().all(|wanted| node.labels.contains(&wanted.value)))
            && node.custom_taints().all(|taint| scheduling.tolerates(&taint))
            && (scheduling.node_affinity.is_none()
                || scheduling.matches_node(&node.meta.name, &crate::world::labels(node)))
    }
}

impl Node {
    /// The taints that prevent scheduling, except those that the model derives from the node's state.
    pub(crate) fn custom_taints(&self) -> impl Iterator<Item = Taint> {
        let taints = self.taints.iter().flatten().filter_map(|taint| {
            let (pair, effect) = taint.value.rsplit_once(':').unwrap_or((&taint.value, ""));
            let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
            Some(Taint { key: key.into(), value: value.into(), effect: scheduling::effect(effect)? })
        });
        taints.filter(|taint| {
            ![UNREACHABLE, NOT_READY, OUT_OF_SERVICE, Taint::UNSCHEDULABLE].contains(&&*taint.key)
        })
    }

    /// How many volumes of a driver its CSINode allows (`allocatable.count`), if it sets a limit.
    pub(crate) fn attach_limit(&self, driver: &str) -> Option<u32> {
        self.drivers.as_ref()?.value.iter().find(|(name, _)| name == driver)?.1
    }

    /// Whether its CSINode is in the input and does not list a driver.
    pub(crate) fn lacks_driver(&self, driver: &str) -> bool {
        self.drivers.as_ref().is_some_and(|all| all.value.iter().all(|(name, _)| name != driver))
    }
}

/// The `nodeSelectorTerms` of a volume.
pub(crate) fn terms(node: &tree::Node<'_>) -> Vec<Term> {
    let term = |one| Term { expressions: selector(one), fields: !one.list_at(&["matchFields"]).is_empty() };
    node.list().iter().map(term).collect()
}

/// `matchLabels` and `matchExpressions`
pub(crate) fn selector(node: &tree::Node<'_>) -> Vec<Requirement> {
    let expressions = node.list_at(&["matchExpressions"]).iter().filter_map(|one| requirement(one, "key"));
    labels(node.at(&["matchLabels"])).into_iter().map(Requirement::is).chain(expressions).collect()
}

pub(crate) fn labels(node: Option<&tree::Node<'_>>) -> Vec<Label> {
    let pairs = node.map(tree::Node::pairs).unwrap_or_default();
    pairs.iter().map(|(key, value)| Label::new(key, value.text().unwrap_or_default())).collect()
}

/// Reads a match expression whose key is in `key_field`.
pub(crate) fn requirement(one: &tree::Node<'_>, key_field: &str) -> Option<Requirement> {
    let operator = one.text_at(&["operator"])?;
    Some(Requirement {
        key: one.text_at(&[key_field])?.into(),
        operator: Operator::ALL.into_iter().find(|known| known.as_str() == operator)?,
        values: one.list_at(&["values"]).iter().filter_map(tree::Node::text).map(Into::into).collect(),
    })
}
