//! Reads the parts of a pod spec that affect scheduling, quotas and eviction.

mod resources;
mod scheduling;

pub use resources::{Container, PodResources, Requirements, resource_list};
pub use scheduling::{PER_POD_LABELS, taint_effect, unreachable_toleration};

use crate::labels::labels;
use crate::tree::YamlNode;
use scheduling::SchedulingReader;
use tsunagu_model::cluster::{Label, Scheduling};
use tsunagu_model::names::Name;

/// The default of `terminationGracePeriodSeconds`.
const DEFAULT_GRACE_PERIOD_SECONDS: u32 = 30;

/// What a pod or pod template asks of the cluster.
#[derive(Clone, Debug, Default)]
pub struct PodConstraints {
    /// Labels, affinity, tolerations and requests, as the scheduler sees them.
    pub scheduling: Scheduling,
    /// The requests and limits of each container.
    pub resources: PodResources,
    /// `spec.priorityClassName`
    pub priority_class: Option<String>,
    /// Whether `spec.activeDeadlineSeconds` is set.
    pub has_deadline: bool,
    /// The pod's `terminationGracePeriodSeconds`.
    pub grace_period_seconds: u32,
    /// The paths of the selectors that the simulator cannot evaluate.
    pub unmodeled: Vec<String>,
}

impl PodConstraints {
    /// Reads a pod, given as JSON, that is in `namespace`.
    #[must_use]
    pub fn from_json(pod: &serde_json::Value, namespace: &str) -> PodConstraints {
        PodConstraints::read(&pod.into(), namespace, None)
    }

    /// Reads a pod or pod template. `extra_label` is a label that the controller adds to the pods
    /// that it creates. Without a `spec`, every field has its type's default.
    #[must_use]
    pub fn read(pod: &YamlNode<'_>, namespace: &str, extra_label: Option<Label>) -> PodConstraints {
        let Some(spec) = pod.at(&["spec"]) else {
            return PodConstraints::default();
        };
        let resources = PodResources::read(spec);
        let mut unmodeled = Vec::new();
        let labels = labels(pod.at(&["metadata", "labels"]))
            .into_iter()
            .chain(extra_label)
            .collect();
        let reader = SchedulingReader {
            namespace: Name::new(namespace).ok(),
            labels,
            unmodeled: &mut unmodeled,
        };
        let scheduling = Scheduling {
            requests: resources.node_requests(),
            ..reader.read(spec)
        };
        PodConstraints {
            scheduling,
            resources,
            priority_class: spec.text_at(&["priorityClassName"]).map(Into::into),
            has_deadline: spec.at(&["activeDeadlineSeconds"]).is_some(),
            grace_period_seconds: spec
                .parsed_at(&["terminationGracePeriodSeconds"])
                .unwrap_or(DEFAULT_GRACE_PERIOD_SECONDS),
            unmodeled,
        }
    }
}
