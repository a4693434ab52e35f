//! PersistentVolumeClaims, and the fields that they share with PersistentVolumes.
//!
//! Source: Kubernetes v1.34 `api/core/v1/types.go`, and `pv_helpers.go` in
//! `component-helpers/storage/volume` for the annotations.

use super::ResourceExt;
use serde_json::Value;

pub(crate) const CLASS_NAME: &str = "/spec/storageClassName";
pub(crate) const VOLUME_NAME: &str = "/spec/volumeName";

/// The node for which the scheduler has asked that a volume be provisioned.
pub(crate) const SELECTED_NODE: &str = "/metadata/annotations/volume.kubernetes.io~1selected-node";
/// The provisioner that the PV controller is waiting for.
pub(crate) const PROVISIONER: &str =
    "/metadata/annotations/volume.kubernetes.io~1storage-provisioner";
/// The deprecated beta form of [`PROVISIONER`], which the PV controller still writes too.
pub(crate) const BETA_PROVISIONER: &str =
    "/metadata/annotations/volume.beta.kubernetes.io~1storage-provisioner";
/// The annotation that says that a PVC has been bound. If the PVC has no PV after that, it is
/// `Lost` and not `Pending`.
pub(crate) const BIND_COMPLETED: &str = "/metadata/annotations/pv.kubernetes.io~1bind-completed";
/// The annotation that says that the PV controller, and not the author of a PVC or a PV, has chosen
/// what it is bound to.
pub(crate) const BOUND_BY_CONTROLLER: &str =
    "/metadata/annotations/pv.kubernetes.io~1bound-by-controller";

/// Reads a PVC or a PV.
pub(crate) trait StorageExt: ResourceExt {
    /// Returns the name of its StorageClass. `Some("")` asks for none, whereas `None` leaves a PVC
    /// to the default class. The deprecated annotation takes precedence.
    fn class_name(&self) -> Option<&str> {
        self.annotation("volume.beta.kubernetes.io/storage-class")
            .or(self.at(CLASS_NAME).as_str())
    }

    fn has_access_mode(&self, mode: &str) -> bool {
        let modes = self.items("/spec/accessModes");
        modes.iter().any(|own| own == mode)
    }

    /// Returns whether it is a raw device, without a file system.
    fn is_block(&self) -> bool {
        self.text("/spec/volumeMode") == "Block"
    }
}

impl StorageExt for Value {}

/// Reads a PVC, or a template for one.
pub(crate) trait ClaimExt: ResourceExt {
    /// Returns the PV that it is bound to, or that its author asks for.
    fn volume_name(&self) -> Option<&str> {
        self.at(VOLUME_NAME).as_str()
    }

    /// Returns the quantity that it requests, which is a string or a number.
    fn requested_storage(&self) -> &Value {
        self.at("/spec/resources/requests/storage")
    }

    /// Returns the value of [`SELECTED_NODE`].
    fn selected_node(&self) -> Option<&str> {
        self.at(SELECTED_NODE).as_str()
    }

    /// Returns the reference to the snapshot or the PVC that it is copied from, or null.
    fn data_source(&self) -> &Value {
        let spec = self.spec();
        spec.get("dataSource").unwrap_or(&spec["dataSourceRef"])
    }
}

impl ClaimExt for Value {}
