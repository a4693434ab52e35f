//! PersistentVolumes. [`StorageExt`](super::StorageExt) reads what they share with PVCs.
//!
//! Source: Kubernetes v1.34 `api/core/v1/types.go`, and `csi-translation-lib` for in-tree disks.

use super::ResourceExt;
use crate::json::JsonExt;
use serde_json::{Value, json};

pub(crate) const CAPACITY: &str = "/spec/capacity";
pub(crate) const CLAIM_REF: &str = "/spec/claimRef";
pub(crate) const CLAIM_UID: &str = "/spec/claimRef/uid";
pub(crate) const CSI_DRIVER: &str = "/spec/csi/driver";
pub(crate) const CSI_HANDLE: &str = "/spec/csi/volumeHandle";
pub(crate) const CSI_ATTRIBUTES: &str = "/spec/csi/volumeAttributes";

/// The annotation with the name of the provisioner that has created a PV.
pub(crate) const PROVISIONED_BY: &str = "pv.kubernetes.io/provisioned-by";

/// A kind of disk that Kubernetes once handled itself, and now hands over to a CSI driver.
struct MigratedDisk {
    /// Its field in the spec of a PV.
    field: &'static str,
    /// The field in that which identifies the disk.
    id_field: &'static str,
    driver: &'static str,
}

const MIGRATED_DISKS: [MigratedDisk; 4] = [
    MigratedDisk {
        field: "awsElasticBlockStore",
        id_field: "volumeID",
        driver: "ebs.csi.aws.com",
    },
    MigratedDisk {
        field: "azureDisk",
        id_field: "diskURI",
        driver: "disk.csi.azure.com",
    },
    MigratedDisk {
        field: "cinder",
        id_field: "volumeID",
        driver: "cinder.csi.openstack.org",
    },
    MigratedDisk {
        field: "gcePersistentDisk",
        id_field: "pdName",
        driver: "pd.csi.storage.gke.io",
    },
];

/// Reads a PV.
pub(crate) trait VolumeExt: ResourceExt {
    /// Returns its size, which is a string or a number.
    fn capacity(&self) -> &Value {
        &self.at(CAPACITY)["storage"]
    }

    /// Returns the reference to the PVC that it is bound to or reserved for, or null.
    fn claim_ref(&self) -> &Value {
        self.at(CLAIM_REF)
    }

    /// Returns the UID of the PVC that it is or was bound to. A mere reservation has none.
    fn claim_uid(&self) -> Option<&str> {
        self.at(CLAIM_UID).as_str()
    }

    /// Returns `Delete`, `Retain` or `Recycle`.
    fn reclaim_policy(&self) -> &str {
        self.text("/spec/persistentVolumeReclaimPolicy")
    }

    fn node_affinity(&self) -> &Value {
        self.at("/spec/nodeAffinity")
    }

    /// Returns `spec.csi.driver`. To include migrated in-tree disks, use [`csi_source`].
    fn csi_driver(&self) -> Option<&str> {
        self.at(CSI_DRIVER).as_str()
    }

    /// Returns the name of its provisioner, or `None` for a PV that was created manually.
    fn provisioned_by(&self) -> Option<&str> {
        self.annotation(PROVISIONED_BY)
    }
}

impl VolumeExt for Value {}

/// Returns the mount options in the spec of a PV. One entry can have several, with commas.
pub(crate) fn mount_options(spec: &Value) -> impl Iterator<Item = &str> {
    let entries = spec.items("/mountOptions").iter();
    entries.flat_map(|entry| entry.text("").split(','))
}

/// Returns whether every node mounts a volume read-only. `spec` is the spec of a PV, a volume of a
/// pod, or the StorageClass from which a PV will be provisioned.
pub(crate) fn is_read_only(spec: &Value) -> bool {
    // Mount options do not apply to a raw block device.
    let has_file_system = spec["volumeMode"] != "Block";
    (has_file_system && mount_options(spec).any(|option| option == "ro"))
        || spec.at("/nfs/readOnly") == true
        || csi_source(spec).is_some_and(|csi| csi["readOnly"] == true)
}

/// Returns the CSI source in the spec of a PV. For an in-tree disk, returns the CSI source to which
/// CSI migration translates it.
pub(crate) fn csi_source(spec: &Value) -> Option<Value> {
    let is_used = |migrated: &&MigratedDisk| spec[migrated.field].is_object();
    let Some(migrated) = MIGRATED_DISKS.iter().find(is_used) else {
        return spec.get("csi").cloned();
    };
    let disk = &spec[migrated.field];
    let id = disk[migrated.id_field].text("");
    // An EBS volume may be written as `aws://ZONE/ID`.
    let handle = id
        .strip_prefix("aws://")
        .and_then(|path| path.rsplit('/').next())
        .unwrap_or(id);
    Some(json!({
        "driver": migrated.driver,
        "volumeHandle": handle,
        "fsType": disk["fsType"],
        "readOnly": disk["readOnly"] == true,
    }))
}
