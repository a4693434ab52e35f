//! The snapshot controller and its CSI sidecar.
//!
//! Source: external-snapshotter v8 `pkg/common-controller` and `pkg/sidecar-controller`.
//!
//! Not modeled:
//! - The time that a snapshot takes. It is ready as soon as it can be taken.
//! - The finalizers that keep a PVC or a snapshot while it is being copied.

mod sources;

pub(super) use sources::{check_source, initial_contents};

use super::{Cluster, drivers, machines};
use crate::json::JsonExt;
use crate::objects::{ResourceExt, SnapshotExt, VolumeExt, meta, snapshot, volume};
use crate::runtime::Runtime;
use crate::store::{DeleteOptions, Kind, Notice, Object, Store};
use serde_json::{Value, json};
use tsunagu_model::cluster::Quantity;
use tsunagu_printer::yaml::timestamp;

const SOURCE: &str = "snapshot-controller";

/// Why a snapshot is not ready. The controller tries again in each round.
struct SnapshotError {
    /// The reason of the event.
    reason: &'static str,
    message: String,
}

impl SnapshotError {
    fn new(reason: &'static str, message: impl Into<String>) -> SnapshotError {
        let message = message.into();
        SnapshotError { reason, message }
    }

    fn creation(cause: String) -> SnapshotError {
        let message = format!("Failed to create snapshot content with error {cause}");
        SnapshotError::new("SnapshotContentCreationFailed", message)
    }

    fn default_class(cause: &str) -> SnapshotError {
        let message = format!("Failed to set default snapshot class with error {cause}");
        SnapshotError::new("SetDefaultSnapshotClassFailed", message)
    }
}

pub(super) fn sync(cluster: &mut Cluster) {
    let is_unbound = |snapshot: &Object| snapshot.content_name().is_none();
    for snapshot in cluster.store.select(Kind::SNAPSHOT, is_unbound) {
        let status = bind(cluster, &snapshot).unwrap_or_else(|error| {
            let notice = Notice::warning(SOURCE, error.reason, &error.message);
            cluster.store.record_once(&snapshot.key, notice);
            json!({"readyToUse": false, "error": {"message": error.message}})
        });
        cluster.store.set(&snapshot.key, [(meta::STATUS, status)]);
    }

    let store = &mut cluster.store;
    for content in store.select(Kind::SNAPSHOT_CONTENT, |content| is_orphan(store, content)) {
        store.delete(&content.key, DeleteOptions::default());
    }
}

/// Deletes the data of a VolumeSnapshotContent that has been removed, if its policy says so.
pub(super) fn reclaim(runtime: &mut Runtime, content: &Object) {
    if content.is_deleted_with_snapshot() {
        runtime.delete_snapshot(content.snapshot_handle());
    }
}

/// Returns the VolumeSnapshotContent of a snapshot, once it is bound.
pub(super) fn content_of<'s>(store: &'s Store, snapshot: &Object) -> Option<&'s Object> {
    store.get(&Kind::SNAPSHOT_CONTENT.key("", snapshot.content_name()?))
}

/// Returns whether a content has to follow its deleted snapshot.
fn is_orphan(store: &Store, content: &Object) -> bool {
    let uid = content.text(snapshot::SNAPSHOT_UID);
    content.is_deleted_with_snapshot()
        && !uid.is_empty()
        && store
            .list(Kind::SNAPSHOT)
            .all(|snapshot| snapshot.uid() != uid)
}

/// Finds or creates the content of a snapshot, and returns the snapshot's status.
fn bind(cluster: &mut Cluster, snapshot: &Object) -> Result<Value, SnapshotError> {
    let content = match snapshot
        .at("/spec/source/volumeSnapshotContentName")
        .as_str()
    {
        Some(name) => existing_content(&cluster.store, snapshot, name)?,
        None => take(cluster, snapshot)?,
    };
    let imported = content.at("/spec/source/snapshotHandle").as_str();
    let handle = imported.unwrap_or(content.snapshot_handle());
    let Some(size) = cluster.runtime.restore_size(handle) else {
        return Err(SnapshotError::new(
            "SnapshotContentCheckandUpdateFailed",
            format!("Failed to check and update snapshot content: snapshot {handle} not found"),
        ));
    };

    let status = json!({"readyToUse": true, "restoreSize": size, "snapshotHandle": handle});
    let fields = [
        (snapshot::SNAPSHOT_UID, snapshot.uid().into()),
        (meta::STATUS, status),
    ];
    cluster.store.set(&content.key, fields);
    let key = &snapshot.key;
    let message = format!("Snapshot {}/{} is ready to use.", key.namespace, key.name);
    cluster
        .store
        .record(key, Notice::normal(SOURCE, "SnapshotReady", message));
    Ok(json!({
        "boundVolumeSnapshotContentName": &*content.key.name,
        "creationTime": timestamp(cluster.now()),
        "readyToUse": true,
        "restoreSize": Quantity::from_bytes(size).to_string(),
    }))
}

/// Returns a content that was made by hand, if that names the snapshot in turn.
fn existing_content(store: &Store, snapshot: &Object, name: &str) -> Result<Object, SnapshotError> {
    let Some(content) = store.get(&Kind::SNAPSHOT_CONTENT.key("", name)) else {
        let message = "VolumeSnapshotContent is missing";
        return Err(SnapshotError::new("SnapshotContentMissing", message));
    };
    let reference = content.at("/spec/volumeSnapshotRef");
    let is_own = reference["name"] == *snapshot.key.name
        && reference["namespace"] == *snapshot.key.namespace
        && ["", snapshot.uid()].contains(&content.text(snapshot::SNAPSHOT_UID));
    if !is_own {
        let message = format!("VolumeSnapshotContent [{name}] is bound to a different snapshot");
        return Err(SnapshotError::new("SnapshotContentMisbound", message));
    }
    Ok(content.clone())
}

/// Copies the disk of a snapshot's PVC, and returns the new content.
fn take(cluster: &mut Cluster, snapshot: &Object) -> Result<Object, SnapshotError> {
    let volume = source_volume(&cluster.store, snapshot).map_err(SnapshotError::creation)?;
    let driver = volume.csi_driver().unwrap_or_default();
    let class = find_class(&cluster.store, snapshot, driver)?;
    check_driver(cluster, &class, driver).map_err(SnapshotError::creation)?;

    let handle = format!("snapshot-{}", snapshot.uid());
    if let Some(id) = cluster.model.volume_id(&volume) {
        machines::check_zone(cluster, id).map_err(SnapshotError::creation)?;
        cluster.runtime.take_snapshot(&cluster.model, id, &handle);
    }

    let class_name = &*class.key.name;
    let content = json!({
        "spec": {
            "deletionPolicy": class["deletionPolicy"],
            "driver": driver,
            "source": {"volumeHandle": volume.at(volume::CSI_HANDLE)},
            "volumeSnapshotClassName": class_name,
            "volumeSnapshotRef": {
                "kind": Kind::SNAPSHOT.name(),
                "name": &*snapshot.key.name,
                "namespace": &*snapshot.key.namespace,
            },
        },
        "status": {"snapshotHandle": handle},
    });
    let key = Kind::SNAPSHOT_CONTENT.key("", &format!("snapcontent-{}", snapshot.uid()));
    cluster
        .store
        .set(&snapshot.key, [(snapshot::CLASS_NAME, class_name.into())]);
    Ok(cluster.store.create(&key, content))
}

/// Returns the CSI volume of a snapshot's PVC, or the controller's words for why there is none.
fn source_volume(store: &Store, snapshot: &Object) -> Result<Object, String> {
    let name = snapshot.text("/spec/source/persistentVolumeClaimName");
    let Some(claim) = store.get(&snapshot.key.sibling(Kind::CLAIM, name)) else {
        return Err(format!("persistentvolumeclaim \"{name}\" not found"));
    };
    match store.volume_of(claim) {
        Some(volume) if volume.csi_driver().is_some() => Ok(volume.clone()),
        Some(volume) => Err(format!(
            "cannot find CSI PersistentVolumeSource for volume {}",
            volume.key.name
        )),
        None => Err(format!(
            "the PVC {name} is not yet bound to a PV, will not attempt to take a snapshot"
        )),
    }
}

/// Returns the VolumeSnapshotClass that a snapshot names, or else the default one of its driver.
fn find_class(store: &Store, snapshot: &Object, driver: &str) -> Result<Object, SnapshotError> {
    if let Some(name) = snapshot.at(snapshot::CLASS_NAME).as_str() {
        let class = store.get(&Kind::SNAPSHOT_CLASS.key("", name));
        return class.cloned().ok_or_else(|| {
            let message = format!(
                "Failed to get snapshot class with error \
                 volumesnapshotclass.snapshot.storage.k8s.io \"{name}\" not found"
            );
            SnapshotError::new("GetSnapshotClassFailed", message)
        });
    }

    let is_default = |class: &Object| {
        let annotation = class.annotation("snapshot.storage.kubernetes.io/is-default-class");
        class["driver"] == driver && annotation == Some("true")
    };
    match &store.select(Kind::SNAPSHOT_CLASS, is_default)[..] {
        [class] => Ok(class.clone()),
        [] => Err(SnapshotError::default_class(
            "cannot find default snapshot class",
        )),
        _ => Err(SnapshotError::default_class(
            "several default snapshot classes were found",
        )),
    }
}

/// Fails unless the driver of a volume is that of the class, and runs.
fn check_driver(cluster: &Cluster, class: &Object, driver: &str) -> Result<(), String> {
    let (own, quoted) = (&class["driver"], json!(driver));
    if *own != quoted {
        Err(format!(
            "the driver {own} of the snapshot class is not the volume's driver {quoted}"
        ))
    } else if !drivers::runs(&cluster.model, driver) {
        Err(format!("the driver {quoted} does not run"))
    } else {
        Ok(())
    }
}
