//! The parts of a pod spec that affect scheduling, admission and eviction. They are complete only
//! if the input has the YAML or JSON of the pod.

use super::resources::{PodResources, Requirements};
use std::sync::Arc;
use tsunagu_model::cluster::{
    Label, NoExecuteToleration, POD_INDEX_LABEL, POD_NAME_LABEL, QuotaUsage, ResourceList,
    Scheduling, Taint, TaintEffect,
};
use tsunagu_model::time::Millis;

/// Labels that differ between the pods of one template. The template alone does not determine which
/// pods a selector on them matches.
pub const PER_POD_LABELS: [&str; 3] = [
    POD_NAME_LABEL,
    POD_INDEX_LABEL,
    "batch.kubernetes.io/job-completion-index",
];

/// The taint key of a node whose Ready condition is Unknown.
pub const UNREACHABLE: &str = Taint::UNREACHABLE;
/// The taint key of a node whose Ready condition is False.
pub const NOT_READY: &str = Taint::NOT_READY;
/// The taint key that marks a node as shut down (non-graceful node shutdown).
pub const OUT_OF_SERVICE: &str = Taint::OUT_OF_SERVICE;

/// The scheduling, admission and eviction constraints of a pod or pod template.
#[derive(Clone, Debug, Default)]
pub struct Constraints {
    /// Whether the constraints were read from a manifest. Otherwise most of them are unknown.
    pub from_manifest: bool,
    /// Labels, affinity, tolerations and requests, as the scheduler sees them.
    pub scheduling: Arc<Scheduling>,
    /// The requests and limits of each container.
    pub resources: PodResources,
    /// `spec.priority`
    pub priority: i32,
    /// `spec.priorityClassName`
    pub priority_class: Option<String>,
    /// Whether `spec.runtimeClassName` is set.
    pub has_runtime_class: bool,
    /// Whether the LimitRanger admission plugin has filled in requests or limits.
    pub has_limit_range_defaults: bool,
    /// Whether the spec has changed since the pod was created, as it does in an in-place resize.
    pub edited: bool,
    /// Whether `spec.activeDeadlineSeconds` is set.
    pub(crate) has_deadline: bool,
    /// The pod's `terminationGracePeriodSeconds`.
    pub grace_period_seconds: u32,
    /// Whether the pod has an `emptyDir` volume, whose contents an eviction deletes.
    pub has_empty_dir: bool,
    /// Whether a `hostPath` volume is written to or must already exist, which ties the pod to its
    /// node.
    pub depends_on_host_path: bool,
    /// The drivers of its inline CSI volumes.
    pub inline_drivers: Vec<String>,
    /// The kinds of the objects that must exist for the pod to start, other than PVCs.
    pub referenced_kinds: Vec<&'static str>,
    /// Whether a container is the external-attacher of a CSI driver.
    pub has_csi_attacher: bool,
    /// Whether a container is the external-provisioner of a CSI driver.
    pub has_csi_provisioner: bool,
    /// How the pod violates the Pod Security level `baseline`, if it does.
    pub baseline_violation: Option<SecurityViolation>,
    /// How the pod violates the Pod Security level `restricted`, if it does.
    pub restricted_violation: Option<SecurityViolation>,
    /// The paths of the fields that the simulator does not model.
    pub unmodeled: Vec<String>,
}

/// A field that a level of the Pod Security Standards does not allow.
#[derive(Clone, Copy, Debug)]
pub struct SecurityViolation {
    /// The path of the field in the pod spec or in a container.
    pub field: &'static str,
    /// Whether every version of the standards since v1.25 forbids it, and not only some.
    pub is_certain: bool,
}

impl Constraints {
    /// Drops the affinity and spread constraints, which cannot be evaluated without node labels.
    pub fn clear_label_constraints(&mut self) {
        let scheduling = Arc::make_mut(&mut self.scheduling);
        scheduling.node_affinity = None;
        scheduling.pod_affinity.clear();
        scheduling.spread.clear();
    }

    /// Drops the required node affinity.
    pub fn clear_node_affinity(&mut self) {
        Arc::make_mut(&mut self.scheduling).node_affinity = None;
    }

    /// Returns how long the pod tolerates an unreachable node. Without a matching toleration, this
    /// is the 300 seconds that the DefaultTolerationSeconds admission plugin adds.
    pub fn unreachable_toleration(&self) -> NoExecuteToleration {
        let toleration = |key, value| {
            self.scheduling
                .toleration(key, value, TaintEffect::NoExecute)
        };
        match toleration(UNREACHABLE, "").map(|toleration| toleration.seconds) {
            None => NoExecuteToleration::default(),
            // In the model, `Forever` also tolerates the out-of-service taint. A pod that has no
            // time limit but does not tolerate that taint gets the longest possible limit instead.
            Some(None) if toleration(OUT_OF_SERVICE, "nodeshutdown").is_some() => {
                NoExecuteToleration::Forever
            }
            Some(seconds) => {
                NoExecuteToleration::For(Millis::secs(seconds.unwrap_or(u32::MAX).into()))
            }
        }
    }

    /// Returns what the pod counts against a ResourceQuota.
    ///
    /// Source: Kubernetes v1.36, `pkg/quota/v1/evaluator/core/pods.go`.
    pub fn quota_usage(&self) -> QuotaUsage {
        let Requirements { requests, limits } = self.resources.total();
        let requests = requests
            .iter()
            .map(|(name, amount)| (format!("requests.{name}"), amount));
        let limits = limits
            .iter()
            .map(|(name, amount)| (format!("limits.{name}"), amount));
        let counts = ["pods", "count/pods"].map(|name| (name.into(), ResourceList::UNIT));

        let qos_scope = if self.resources.is_best_effort() {
            "BestEffort"
        } else {
            "NotBestEffort"
        };
        let deadline_scope = if self.has_deadline {
            "Terminating"
        } else {
            "NotTerminating"
        };
        let mut scopes = vec![Label::new(qos_scope, ""), Label::new(deadline_scope, "")];
        if let Some(class) = &self.priority_class {
            scopes.push(Label::new("PriorityClass", class));
        }

        QuotaUsage {
            amounts: requests.chain(limits).chain(counts).collect(),
            unspecified: self.resources.unspecified(),
            scopes,
        }
    }
}
