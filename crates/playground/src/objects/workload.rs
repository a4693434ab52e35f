//! The kinds that create pods from a template, and the revisions in which they keep old templates.
//!
//! Source: Kubernetes v1.34 `api/apps/v1/types.go`.

use super::{ResourceExt, meta};
use crate::json::JsonExt;
use serde_json::Value;

pub(crate) const REPLICAS: &str = "/spec/replicas";
pub(crate) const TEMPLATE: &str = "/spec/template";
pub(crate) const PAUSED: &str = "/spec/paused";
pub(crate) const MIN_READY_SECONDS: &str = "/spec/minReadySeconds";

/// The number of a workload's active pods. [`READY`], [`AVAILABLE`] and [`UPDATED`] count subsets
/// of those pods.
pub(crate) const EXISTING: &str = "/status/replicas";
pub(crate) const READY: &str = "/status/readyReplicas";
pub(crate) const AVAILABLE: &str = "/status/availableReplicas";
pub(crate) const UPDATED: &str = "/status/updatedReplicas";

/// The annotation that `kubectl rollout history` shows.
pub(crate) const CHANGE_CAUSE: &str = "/metadata/annotations/kubernetes.io~1change-cause";
/// The annotation that numbers the ReplicaSets of a Deployment.
pub(crate) const REVISION: &str = "/metadata/annotations/deployment.kubernetes.io~1revision";
/// The label that ties a pod to its ControllerRevision.
pub(crate) const REVISION_HASH: &str = "/metadata/labels/controller-revision-hash";
/// The label that ties a pod to its ReplicaSet.
pub(crate) const TEMPLATE_HASH: &str = "/metadata/labels/pod-template-hash";

/// Reads a Deployment, a ReplicaSet, a StatefulSet, a DaemonSet, a Job or a warm pool.
pub(crate) trait WorkloadExt: ResourceExt {
    /// Returns the number of pods that it should have, or 0 unless it [scales](Self::is_scalable).
    fn replicas(&self) -> u64 {
        self.count(REPLICAS)
    }

    fn is_scalable(&self) -> bool {
        self.at(REPLICAS).is_number()
    }

    /// Returns its `LabelSelector`, or null. A PodDisruptionBudget and a PVC have one too.
    fn selector(&self) -> &Value {
        self.at("/spec/selector")
    }

    fn template(&self) -> &Value {
        self.at(TEMPLATE)
    }

    /// Returns the pod template of a workload or of one of its revisions, without the label that
    /// has its hash, so that the two can be compared.
    fn template_without_hash(&self) -> Value {
        // A ControllerRevision wraps it in a patch.
        let mut template = match self.at("/data") {
            Value::Null => self.template().clone(),
            patch => patch.template().clone(),
        };
        template.set(TEMPLATE_HASH, Value::Null);
        if template.fields(meta::LABELS).next().is_none() {
            template.set(meta::LABELS, Value::Null);
        }
        template
    }

    /// Returns the `volumeClaimTemplates` of a StatefulSet.
    fn claim_templates(&self) -> &[Value] {
        self.items("/spec/volumeClaimTemplates")
    }

    fn min_ready_seconds(&self) -> u64 {
        self.count(MIN_READY_SECONDS)
    }

    /// Returns whether the rollout of a Deployment is paused.
    fn is_paused(&self) -> bool {
        self.at(PAUSED) == true
    }

    /// Returns `RollingUpdate` or `OnDelete`, for a StatefulSet or a DaemonSet.
    fn update_strategy(&self) -> &str {
        self.text("/spec/updateStrategy/type")
    }

    /// Returns the settings of the `RollingUpdate` strategy of a StatefulSet or a DaemonSet, or
    /// null.
    fn rolling_update(&self) -> &Value {
        self.at("/spec/updateStrategy/rollingUpdate")
    }

    /// Returns the name of the ControllerRevision that a StatefulSet had before its rollout.
    fn current_revision(&self) -> &str {
        self.text("/status/currentRevision")
    }

    /// Returns the number of a ReplicaSet or a ControllerRevision in the rollout history.
    fn revision(&self) -> u64 {
        let annotated = self.text(REVISION).parse();
        annotated.unwrap_or(self.count("/revision"))
    }
}

impl WorkloadExt for Value {}
