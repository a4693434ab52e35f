//! The snapshot controller and its CSI sidecar, and the data sources of new volumes. A snapshot is
//! ready as soon as it can be taken.
//!
//! Source: external-snapshotter v8, and `getSnapshotSource` of the external-provisioner.

use super::Cluster;
use crate::json::JsonExt;
use crate::objects::values::bytes;
use crate::objects::{ClaimExt, meta, volume};
use crate::store::{DeleteOptions, Key, Kind, Notice, Object};
use serde_json::{Value, json};
use tsunagu_model::cluster::{ClaimId, Quantity, VolumeId};
use tsunagu_printer::yaml::timestamp;
use tsunagu_shell::Inode;

const SOURCE: &str = "snapshot-controller";
const CONTENT: &str = "/status/boundVolumeSnapshotContentName";

/// Returns the reason of the event with which the controller reports a message.
fn failure_reason(message: &str) -> &'static str {
    const REASONS: [(&str, &str); 5] = [
        ("Failed to set default", "SetDefaultSnapshotClassFailed"),
        ("Failed to get snapshot class", "GetSnapshotClassFailed"),
        ("Failed to check", "SnapshotContentCheckandUpdateFailed"),
        ("VolumeSnapshotContent is missing", "SnapshotContentMissing"),
        ("VolumeSnapshotContent [", "SnapshotContentMisbound"),
    ];
    let found = REASONS.iter().find(|it| message.starts_with(it.0));
    found.map_or("SnapshotContentCreationFailed", |it| it.1)
}

impl Cluster {
    pub(super) fn sync_snapshots(&mut self) {
        for snapshot in Vec::from_iter(
            self.store
                .list(Kind::SNAPSHOT)
                .filter(|it| it.at(CONTENT).is_null())
                .cloned(),
        ) {
            let status = self.bind_snapshot(&snapshot).unwrap_or_else(|message| {
                self.store.record_once(
                    &snapshot.key,
                    Notice::warning(SOURCE, failure_reason(&message), &message),
                );
                json!({"readyToUse": false, "error": {"message": message}})
            });
            self.store.set(&snapshot.key, [(meta::STATUS, status)]);
        }
        for content in Vec::from_iter(self.store.list(Kind::SNAPSHOT_CONTENT).cloned()) {
            let uid = content.text("/spec/volumeSnapshotRef/uid");
            if content.text("/spec/deletionPolicy") == "Delete"
                && !uid.is_empty()
                && self.store.list(Kind::SNAPSHOT).all(|it| it.uid() != uid)
            {
                self.store.delete(&content.key, DeleteOptions::default());
            }
        }
    }

    /// Finds or creates the content of a snapshot, and returns the snapshot's status.
    fn bind_snapshot(&mut self, snapshot: &Object) -> Result<Value, String> {
        let Key {
            namespace, name, ..
        } = &snapshot.key;
        let content = match snapshot
            .at("/spec/source/volumeSnapshotContentName")
            .as_str()
        {
            Some(name) => self
                .store
                .get(&Kind::SNAPSHOT_CONTENT.key("", name))
                .cloned()
                .ok_or("VolumeSnapshotContent is missing")?,
            None => self.take_snapshot(snapshot)?,
        };
        let reference = content.at("/spec/volumeSnapshotRef");
        if reference["name"] != **name
            || reference["namespace"] != **namespace
            || !["", snapshot.uid()].contains(&reference.text("/uid"))
        {
            return Err(format!(
                "VolumeSnapshotContent [{}] is bound to a different snapshot",
                content.key.name
            ));
        }
        let handle = content
            .at("/spec/source/snapshotHandle")
            .as_str()
            .unwrap_or(content.text("/status/snapshotHandle"));
        let size = self
            .runtime
            .snapshot(handle)
            .ok_or_else(|| {
                format!("Failed to check and update snapshot content: snapshot {handle} not found")
            })?
            .capacity;
        let status = json!({"readyToUse": true, "restoreSize": size, "snapshotHandle": handle});
        self.store.set(
            &content.key,
            [
                ("/spec/volumeSnapshotRef/uid", snapshot.uid().into()),
                (meta::STATUS, status),
            ],
        );
        let message = format!("Snapshot {namespace}/{name} is ready to use.");
        self.store.record(
            &snapshot.key,
            Notice::normal(SOURCE, "SnapshotReady", message),
        );
        Ok(json!({
            "boundVolumeSnapshotContentName": &*content.key.name,
            "creationTime": timestamp(self.now()),
            "readyToUse": true,
            "restoreSize": Quantity::from_bytes(size).to_string(),
        }))
    }

    fn take_snapshot(&mut self, snapshot: &Object) -> Result<Object, String> {
        let name = snapshot.text("/spec/source/persistentVolumeClaimName");
        let failed =
            |reason: String| format!("Failed to create snapshot content with error {reason}");
        let claim = self
            .store
            .get(&snapshot.key.sibling(Kind::CLAIM, name))
            .ok_or_else(|| failed(format!("persistentvolumeclaim \"{name}\" not found")))?;
        let volume = self
            .store
            .get(&Kind::VOLUME.key("", claim.volume_name().unwrap_or_default()));
        let volume = volume.cloned().ok_or_else(|| {
            failed(format!(
                "the PVC {name} is not yet bound to a PV, will not attempt to take a snapshot"
            ))
        })?;
        let driver = volume.at(volume::CSI_DRIVER);
        if driver.is_null() {
            return Err(failed(format!(
                "cannot find CSI PersistentVolumeSource for volume {}",
                volume.key.name
            )));
        }
        let is_default = |class: &&Object| {
            class["driver"] == *driver
                && class
                    .text("/metadata/annotations/snapshot.storage.kubernetes.io~1is-default-class")
                    == "true"
        };
        let mut classes = self.store.list(Kind::SNAPSHOT_CLASS);
        let class = match snapshot.at("/spec/volumeSnapshotClassName").as_str() {
            Some(name) => classes.find(|it| *it.key.name == *name).ok_or(format!(
                "Failed to get snapshot class with error \
                 volumesnapshotclass.snapshot.storage.k8s.io \"{name}\" not found"
            ))?,
            None if classes.clone().filter(is_default).count() > 1 => {
                return Err(
                    "Failed to set default snapshot class with error several default \
                            snapshot classes were found"
                        .into(),
                );
            }
            None => classes.find(is_default).ok_or(
                "Failed to set default snapshot class with error cannot find default snapshot \
                 class",
            )?,
        };
        let class = class.clone();
        drop(classes);
        if class["driver"] != *driver {
            return Err(failed(format!(
                "the driver {} of the snapshot class is not the volume's driver {driver}",
                class["driver"]
            )));
        }
        if !self.has_driver(driver.text("")) {
            return Err(failed(format!("the driver {driver} does not run")));
        }
        let handle = format!("snapshot-{}", snapshot.uid());
        if let Some(id) = self.id(&volume).map(VolumeId::from_index) {
            self.check_zone(id).map_err(failed)?;
            self.runtime.take_snapshot(id, &handle);
        }
        self.store.set(
            &snapshot.key,
            [("/spec/volumeSnapshotClassName", (*class.key.name).into())],
        );
        Ok(self.store.create(
            &Kind::SNAPSHOT_CONTENT.key("", &format!("snapcontent-{}", snapshot.uid())),
            json!({
                "spec": {
                    "deletionPolicy": class["deletionPolicy"],
                    "driver": driver,
                    "source": {"volumeHandle": volume.at(volume::CSI_HANDLE)},
                    "volumeSnapshotClassName": &*class.key.name,
                    "volumeSnapshotRef": {
                        "kind": Kind::SNAPSHOT.name(),
                        "name": &*snapshot.key.name,
                        "namespace": &*snapshot.key.namespace,
                    },
                },
                "status": {"snapshotHandle": handle},
            }),
        ))
    }

    /// Returns the VolumeSnapshotContent that a PVC is restored from.
    fn restored_content(&self, claim: &Object) -> Result<&Object, String> {
        let name = claim.data_source().text("/name");
        let snapshot = self.store.get(&claim.key.sibling(Kind::SNAPSHOT, name));
        let snapshot = snapshot.ok_or(format!(
            "error getting snapshot {name} from api server: \
             volumesnapshots.snapshot.storage.k8s.io \"{name}\" not found"
        ))?;
        self.store
            .get(&Kind::SNAPSHOT_CONTENT.key("", snapshot.text(CONTENT)))
            .ok_or(format!("snapshot {name} is not Ready"))
    }

    pub(super) fn check_restore(&self, claim: &Object, class: &Object) -> Result<(), String> {
        // The model checks a clone otherwise.
        if claim.data_source()["kind"] != "VolumeSnapshot" {
            return self
                .cloned_volume(claim)
                .map_or(Ok(()), |it| self.check_zone(it));
        }
        let content = self.restored_content(claim)?;
        let name = claim.data_source().text("/name");
        let requested = Quantity::parse(claim.text("/spec/resources/requests/storage"))
            .map_or(0, |it| bytes(&it));
        let size = content.count("/status/restoreSize");
        if *content.at("/spec/driver") != class["provisioner"] {
            return Err(format!(
                "snapshot {name} is handled by a different CSI driver than requested by \
                 StorageClass {}",
                class.key.name
            ));
        }
        if requested < size {
            return Err(format!(
                "requested volume size {requested} is less than the size {size} for the source \
                 snapshot {name}"
            ));
        }
        Ok(())
    }

    /// Returns the files with which the volume of a PVC is provisioned, if it has a data source.
    pub(super) fn initial_contents(&self, claim: &Object) -> Option<Inode> {
        let source = claim.data_source();
        if source["kind"] == "VolumeSnapshot" {
            return self
                .runtime
                .snapshot(
                    self.restored_content(claim)
                        .ok()?
                        .text("/status/snapshotHandle"),
                )?
                .get("/")
                .cloned();
        }
        self.contents(self.cloned_volume(claim)?).cloned()
    }

    /// Returns the volume of the PVC that another one is cloned from.
    fn cloned_volume(&self, claim: &Object) -> Option<VolumeId> {
        let name = claim.data_source().get("name")?.text("");
        let original = self.store.get(&claim.key.sibling(Kind::CLAIM, name))?;
        self.world
            .claim(ClaimId::from_index(self.id(original)?))?
            .volume
    }
}
