//! Pods, and the spec that they share with the templates of workloads.
//!
//! Source: Kubernetes v1.34 `api/core/v1/types.go`.

use super::ResourceExt;
use crate::json::JsonExt;
use serde_json::Value;
use tsunagu_model::time::Millis;

pub(crate) const NODE_NAME: &str = "/spec/nodeName";
pub(crate) const HOSTNAME: &str = "/spec/hostname";
pub(crate) const SUBDOMAIN: &str = "/spec/subdomain";
pub(crate) const TOLERATIONS: &str = "/spec/tolerations";
pub(crate) const VOLUMES: &str = "/spec/volumes";

/// The type of the condition that says why a pod is being evicted.
pub(crate) const DISRUPTION_TARGET: &str = "DisruptionTarget";

/// The lists of containers in the spec of a pod, in the order in which they start.
pub(crate) const CONTAINER_LISTS: [&str; 2] = ["initContainers", "containers"];

/// Returns the `claimName` of a pod's volume, if it is a `persistentVolumeClaim` volume.
pub(crate) fn claim_name(volume: &Value) -> Option<&str> {
    volume.at("/persistentVolumeClaim/claimName").as_str()
}

/// Reads a Pod.
pub(crate) trait PodExt: ResourceExt {
    /// Returns its node, once it has been scheduled or if it names one itself.
    fn node_name(&self) -> Option<&str> {
        self.at(NODE_NAME).as_str()
    }

    fn hostname(&self) -> Option<&str> {
        self.at(HOSTNAME).as_str()
    }

    /// Returns the headless Service under which it has a DNS name.
    fn subdomain(&self) -> Option<&str> {
        self.at(SUBDOMAIN).as_str()
    }

    /// Returns its address, once its kubelet has reported one.
    fn pod_ip(&self) -> Option<&str> {
        self.at("/status/podIP").as_str()
    }

    fn init_container_statuses(&self) -> &[Value] {
        self.items("/status/initContainerStatuses")
    }

    fn container_statuses(&self) -> &[Value] {
        self.items("/status/containerStatuses")
    }

    /// Returns the statuses in the order of [`PodSpecExt::all_containers`].
    fn all_container_statuses(&self) -> impl Iterator<Item = &Value> {
        let init = self.init_container_statuses();
        init.iter().chain(self.container_statuses())
    }

    /// Returns whether it has run to its end.
    fn is_finished(&self) -> bool {
        matches!(self.phase(), "Succeeded" | "Failed")
    }

    /// Returns the `lastTransitionTime` of its `Ready` condition.
    fn readiness_changed_at(&self) -> Millis {
        let condition = self.condition("Ready");
        condition.time("/lastTransitionTime")
    }

    /// Returns when it stops counting against quotas, if it is stuck Terminating.
    fn quota_deadline(&self) -> Millis {
        let grace = self.deletion_grace_seconds().unwrap_or_default();
        self.deletion_deadline() + Millis::secs(grace)
    }
}

impl PodExt for Value {}

/// Reads the spec of a pod or of a pod template.
pub(crate) trait PodSpecExt: JsonExt {
    fn init_containers(&self) -> &[Value] {
        self.items("/initContainers")
    }

    /// Returns the containers without the init containers.
    fn containers(&self) -> &[Value] {
        self.items("/containers")
    }

    /// Returns the init containers and then the others. That is the order in which they start, and
    /// the one that the index of a container refers to.
    fn all_containers(&self) -> impl Iterator<Item = &Value> {
        self.init_containers().iter().chain(self.containers())
    }

    fn volumes(&self) -> &[Value] {
        self.items("/volumes")
    }

    fn tolerations(&self) -> &[Value] {
        self.items("/tolerations")
    }

    fn node_selector(&self) -> &Value {
        self.at("/nodeSelector")
    }

    /// Returns `Always`, `OnFailure` or `Never`.
    fn restart_policy(&self) -> &str {
        self.text("/restartPolicy")
    }

    fn termination_grace_seconds(&self) -> u64 {
        self.count("/terminationGracePeriodSeconds")
    }

    fn runtime_class_name(&self) -> Option<&str> {
        self.at("/runtimeClassName").as_str()
    }

    fn security_context(&self) -> &Value {
        self.at("/securityContext")
    }

    fn uses_host_network(&self) -> bool {
        self.at("/hostNetwork") == true
    }

    fn uses_host_pid(&self) -> bool {
        self.at("/hostPID") == true
    }
}

impl PodSpecExt for Value {}
