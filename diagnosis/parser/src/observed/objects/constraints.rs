//! The parts of a pod spec that affect scheduling, admission and eviction. They are complete only
//! if the input has the YAML or JSON of the pod.

use std::sync::Arc;
use tsunagu_manifests::pod::{PodResources, unreachable_toleration};
use tsunagu_model::cluster::{NoExecuteToleration, QuotaUsage, Scheduling, Taint};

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

    /// Returns how long the pod tolerates an unreachable node.
    pub fn unreachable_toleration(&self) -> NoExecuteToleration {
        unreachable_toleration(&self.scheduling)
    }

    /// Returns what the pod counts against a ResourceQuota.
    pub fn quota_usage(&self) -> QuotaUsage {
        self.resources
            .quota_usage(self.has_deadline, self.priority_class.as_deref())
    }
}
