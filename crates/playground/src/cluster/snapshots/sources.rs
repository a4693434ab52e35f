//! The `dataSource` of a new volume: a snapshot to restore, or a PVC to clone.
//!
//! The model knows only clones, and no files. It treats a volume restored from a snapshot as empty.
//!
//! Source: `getSnapshotSource` of the external-provisioner v5.

use super::content_of;
use crate::cluster::{Cluster, machines};
use crate::json::JsonExt;
use crate::objects::values::{bytes, quantity};
use crate::objects::{ClaimExt, ClassExt, SnapshotExt};
use crate::store::{Kind, Object, Store};
use tsunagu_model::cluster::VolumeId;
use tsunagu_shell::Inode;

/// Fails with the provisioner's error message if the data source of a PVC cannot be copied.
pub(in crate::cluster) fn check_source(
    cluster: &Cluster,
    claim: &Object,
    class: &Object,
) -> Result<(), String> {
    if is_restored(claim) {
        return check_snapshot(&cluster.store, claim, class);
    }
    // The model checks the rest of a clone.
    match cloned_volume(cluster, claim) {
        Some(original) => machines::check_zone(cluster, original),
        None => Ok(()),
    }
}

/// Returns the files with which the volume of a PVC is provisioned, if it has a data source.
pub(in crate::cluster) fn initial_contents(cluster: &Cluster, claim: &Object) -> Option<Inode> {
    let root = if is_restored(claim) {
        let content = restored_content(&cluster.store, claim).ok()?;
        cluster
            .runtime
            .snapshot(content.snapshot_handle())?
            .get("/")
    } else {
        cluster.contents(cloned_volume(cluster, claim)?)
    };
    root.cloned()
}

fn is_restored(claim: &Object) -> bool {
    claim.data_source()["kind"] == Kind::SNAPSHOT.name()
}

fn check_snapshot(store: &Store, claim: &Object, class: &Object) -> Result<(), String> {
    let content = restored_content(store, claim)?;
    let name = claim.data_source().text("/name");
    if content.at("/spec/driver") != class.provisioner() {
        return Err(format!(
            "snapshot {name} is handled by a different CSI driver than requested by \
             StorageClass {}",
            class.key.name
        ));
    }

    let requested = quantity(claim.requested_storage()).map_or(0, |size| bytes(&size));
    let size = content.count("/status/restoreSize");
    if requested < size {
        return Err(format!(
            "requested volume size {requested} is less than the size {size} for the source \
             snapshot {name}"
        ));
    }
    Ok(())
}

/// Returns the VolumeSnapshotContent that a PVC is restored from.
fn restored_content<'s>(store: &'s Store, claim: &Object) -> Result<&'s Object, String> {
    let name = claim.data_source().text("/name");
    let Some(snapshot) = store.get(&claim.key.sibling(Kind::SNAPSHOT, name)) else {
        return Err(format!(
            "error getting snapshot {name} from api server: \
             volumesnapshots.snapshot.storage.k8s.io \"{name}\" not found"
        ));
    };
    content_of(store, snapshot).ok_or_else(|| format!("snapshot {name} is not Ready"))
}

/// Returns the volume of the PVC that another one is cloned from.
fn cloned_volume(cluster: &Cluster, claim: &Object) -> Option<VolumeId> {
    let name = claim.data_source()["name"].as_str()?;
    let original = cluster.store.get(&claim.key.sibling(Kind::CLAIM, name))?;
    cluster
        .model
        .claim(cluster.model.claim_id(original)?)?
        .volume
}
