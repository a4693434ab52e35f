//! StorageClasses.
//!
//! Source: Kubernetes v1.34 `api/storage/v1/types.go`.

use super::ResourceExt;
use crate::json::JsonExt;
use serde_json::Value;

/// The annotation that makes a StorageClass the default for PVCs that name no class.
pub(crate) const IS_DEFAULT: &str =
    "/metadata/annotations/storageclass.kubernetes.io~1is-default-class";
const IS_DEFAULT_BETA: &str =
    "/metadata/annotations/storageclass.beta.kubernetes.io~1is-default-class";

/// Reads a StorageClass.
pub(crate) trait ClassExt: ResourceExt {
    fn provisioner(&self) -> &str {
        self.text("/provisioner")
    }

    /// Returns the settings for the provisioner, sorted by key.
    fn parameters(&self) -> impl Iterator<Item = (&String, &Value)> {
        self.fields("/parameters")
    }

    /// Returns whether its PVCs are bound without waiting for a pod.
    fn binds_immediately(&self) -> bool {
        self.text("/volumeBindingMode") == "Immediate"
    }

    /// Returns the alternatives for where a volume may be, each with its `matchLabelExpressions`.
    fn allowed_topologies(&self) -> impl Iterator<Item = &[Value]> {
        let terms = self.items("/allowedTopologies").iter();
        terms.map(|term| term.items("/matchLabelExpressions"))
    }

    fn is_default_class(&self) -> bool {
        self.at(IS_DEFAULT) == "true" || self.at(IS_DEFAULT_BETA) == "true"
    }
}

impl ClassExt for Value {}
