//! What all kinds have: `ObjectMeta`, a spec, and a status with its conditions.
//!
//! Source: Kubernetes v1.34 `apimachinery/pkg/apis/meta/v1/types.go`.

use super::selector::labels_in;
use crate::json::JsonExt;
use serde_json::Value;
use tsunagu_model::cluster::Label;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

pub(crate) const NAME: &str = "/metadata/name";
pub(crate) const GENERATE_NAME: &str = "/metadata/generateName";
pub(crate) const NAMESPACE: &str = "/metadata/namespace";
pub(crate) const UID: &str = "/metadata/uid";
pub(crate) const RESOURCE_VERSION: &str = "/metadata/resourceVersion";
pub(crate) const GENERATION: &str = "/metadata/generation";
pub(crate) const CREATION_TIMESTAMP: &str = "/metadata/creationTimestamp";
pub(crate) const DELETION_TIMESTAMP: &str = "/metadata/deletionTimestamp";
pub(crate) const DELETION_GRACE_PERIOD: &str = "/metadata/deletionGracePeriodSeconds";
pub(crate) const LABELS: &str = "/metadata/labels";
pub(crate) const ANNOTATIONS: &str = "/metadata/annotations";
pub(crate) const FINALIZERS: &str = "/metadata/finalizers";
pub(crate) const OWNER_REFERENCES: &str = "/metadata/ownerReferences";
pub(crate) const SPEC: &str = "/spec";
pub(crate) const STATUS: &str = "/status";
pub(crate) const PHASE: &str = "/status/phase";
pub(crate) const REASON: &str = "/status/reason";
pub(crate) const MESSAGE: &str = "/status/message";
pub(crate) const CONDITIONS: &str = "/status/conditions";

/// The annotation in which `kubectl apply` keeps the manifest.
pub(crate) const LAST_APPLIED: &str =
    "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration";

/// Reads a manifest of any kind, or a template for one.
pub(crate) trait ResourceExt: JsonExt {
    fn name(&self) -> &str {
        self.text(NAME)
    }

    /// Returns the prefix from which the API server has to make up a name.
    fn generate_name(&self) -> Option<&str> {
        self.at(GENERATE_NAME).as_str()
    }

    /// Returns `""` for a cluster-scoped object, and for a manifest that leaves it to the request.
    fn namespace(&self) -> &str {
        self.text(NAMESPACE)
    }

    fn uid(&self) -> &str {
        self.text(UID)
    }

    /// Returns the number that orders all changes in the store, or 0 before the first.
    fn resource_version(&self) -> u64 {
        self.text(RESOURCE_VERSION).parse().unwrap_or(0)
    }

    /// Returns `metadata.generation`, if the kind has one.
    fn generation(&self) -> Option<u64> {
        self.at(GENERATION).as_u64()
    }

    fn created_at(&self) -> Millis {
        self.time(CREATION_TIMESTAMP)
    }

    /// Returns whether its deletion has been requested.
    fn is_terminating(&self) -> bool {
        !self.at(DELETION_TIMESTAMP).is_null()
    }

    /// Returns the `deletionTimestamp`, which is the end of the grace period and not its start.
    fn deletion_deadline(&self) -> Millis {
        self.time(DELETION_TIMESTAMP)
    }

    fn deletion_grace_seconds(&self) -> Option<u64> {
        self.at(DELETION_GRACE_PERIOD).as_u64()
    }

    /// Returns whether it is being deleted, and only finalizers can still keep it.
    fn has_zero_grace(&self) -> bool {
        self.deletion_grace_seconds() == Some(0)
    }

    /// Returns its labels in the model's type, sorted by key.
    fn labels(&self) -> Vec<Label> {
        labels_in(self.at(LABELS))
    }

    fn label(&self, key: &str) -> Option<&str> {
        self.at(LABELS)[key].as_str()
    }

    fn annotation(&self, key: &str) -> Option<&str> {
        self.at(ANNOTATIONS)[key].as_str()
    }

    fn finalizers(&self) -> &[Value] {
        self.items(FINALIZERS)
    }

    fn has_finalizer(&self, name: &str) -> bool {
        self.finalizers().iter().any(|finalizer| finalizer == name)
    }

    fn owner_references(&self) -> &[Value] {
        self.items(OWNER_REFERENCES)
    }

    /// Returns the owner reference that points to its controller.
    fn controller(&self) -> Option<&Value> {
        self.owner_references()
            .iter()
            .find(|owner| owner["controller"] == true)
    }

    fn spec(&self) -> &Value {
        self.at(SPEC)
    }

    fn status(&self) -> &Value {
        self.at(STATUS)
    }

    /// Returns the phase of a pod, a PVC, a PV or a namespace, such as `Pending`.
    fn phase(&self) -> &str {
        self.text(PHASE)
    }

    fn conditions(&self) -> &[Value] {
        self.items(CONDITIONS)
    }

    /// Returns the condition of this type, or null. Case is ignored, as in `kubectl wait`.
    fn condition(&self, name: &str) -> &Value {
        let has_name = |condition: &&Value| {
            let own = condition["type"].as_str();
            own.is_some_and(|own| own.eq_ignore_ascii_case(name))
        };
        let found = self.conditions().iter().find(has_name);
        found.unwrap_or(&Value::Null)
    }

    /// Returns whether a condition is `True`, as in `pod.is("Ready")`.
    fn is(&self, condition: &str) -> bool {
        self.condition(condition)["status"] == "True"
    }

    /// Sets `lastTransitionTime` in a new version of one of its conditions: to `now` if the
    /// condition's status has changed, and otherwise to the previous time.
    fn with_transition_time(&self, mut condition: Value, now: Millis) -> Value {
        let old = self.condition(condition.text("/type"));
        condition["lastTransitionTime"] = if old["status"] == condition["status"] {
            old["lastTransitionTime"].clone()
        } else {
            timestamp(now).into()
        };
        condition
    }
}

impl ResourceExt for Value {}
