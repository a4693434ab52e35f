//! The well-known drivers of `tsunagu_manifests`, and how a manifest selects one.

pub use tsunagu_manifests::drivers::*;

use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// The fields of a PV that describe a disk without naming a CSI driver.
const IN_TREE_DISKS: [&str; 8] = [
    "spec.awsElasticBlockStore",
    "spec.azureDisk",
    "spec.cinder",
    "spec.fc",
    "spec.gcePersistentDisk",
    "spec.iscsi",
    "spec.rbd",
    "spec.vsphereVolume",
];

/// Returns whether a field of a PV describes a disk that has to be attached.
pub fn is_in_tree_disk(field: &str) -> bool {
    IN_TREE_DISKS.contains(&field)
}

/// If a StorageClass replicates its disks across zones, returns the parameter that enables the
/// replication, and the synthetic driver to simulate in place of the zonal one.
pub fn regional_parameter(class: &Manifest) -> Option<(FieldPath, &'static str)> {
    let provisioner = class.text(&"provisioner".into())?;
    let mut parameters = class.leaves(&"parameters".into()).into_keys();
    parameters.find_map(|field| {
        let driver = regional_driver(provisioner, class.text(&field)?)?;
        Some((field, driver))
    })
}
