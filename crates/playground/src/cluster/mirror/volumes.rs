//! Mirrors PVs: the new ones of a provisioner, their binding, their size and their removal.

use super::{ModelStep, fields_of, release};
use crate::cluster::protection::VOLUME_PROTECTION;
use crate::cluster::{Cluster, PV_CONTROLLER, platforms, provisioner, snapshots};
use crate::json::JsonExt;
use crate::objects::{ClaimExt, ResourceExt, VolumeExt, claim, meta, volume};
use crate::store::{DeleteOptions, Kind, Notice, Object};
use serde_json::{Value, json};
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{Event, Volume, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_printer::no_deleter_message;
use tsunagu_printer::yaml::timestamp;

pub(super) fn changed<'a>(step: &ModelStep<'a>) -> impl Iterator<Item = (VolumeId, &'a Volume)> {
    let old = step.old;
    let volumes = step.new.volumes();
    volumes.filter(move |(id, volume)| old.and_then(|old| old.volume(*id)) != Some(volume))
}

pub(super) fn mirror(cluster: &mut Cluster, step: &ModelStep<'_>) {
    for (id, volume) in changed(step) {
        let printed = step.print(Kind::VOLUME, "", &volume.spec.name);
        mirror_volume(cluster, id, volume, printed);
    }
}

fn mirror_volume(cluster: &mut Cluster, id: VolumeId, volume: &Volume, printed: Value) {
    let claim = volume.claim;
    let claim = claim.and_then(|claim| cluster.model.claim_object(&cluster.store, claim));
    let object = match cluster.model.volume_object(&cluster.store, id) {
        Some(object) => {
            add_storage(cluster, id, &object, claim.as_ref());
            object
        }
        None if volume.exists() => provision(cluster, id, printed.clone(), claim.as_ref()),
        None => return,
    };
    if !volume.exists() {
        // The model can release and remove a PV in one step, and a finalizer may keep the object.
        if object.phase() == "Bound" {
            cluster
                .store
                .set(&object.key, [(meta::PHASE, "Released".into())]);
        }
        return release(&mut cluster.store, &object.key, VOLUME_PROTECTION);
    }
    if volume.deletion_requested_at.is_some() {
        cluster.store.delete(&object.key, DeleteOptions::default());
    }

    let mut fields = size_and_status(printed, &object, cluster.now());
    if let Some(claim) = claim.filter(|claim| !refers_to(&object, claim)) {
        if object.claim_ref().is_null() {
            let annotation = (claim::BOUND_BY_CONTROLLER, "yes".into());
            cluster.store.set(&object.key, [annotation]);
        }
        fields.push((volume::CLAIM_REF, reference_to(&claim)));
    }
    cluster.store.set(&object.key, fields);
}

/// Creates the object and the storage of a PV that the model has provisioned for a PVC.
fn provision(
    cluster: &mut Cluster,
    id: VolumeId,
    printed: Value,
    claim: Option<&Object>,
) -> Object {
    let key = Kind::VOLUME.key("", printed.name());
    let manifest = provisioner::complete_volume(cluster, printed);
    let object = cluster.add(&key, manifest);
    add_storage(cluster, id, &object, claim);
    cluster.runtime.create_directory(&cluster.model, id);
    platforms::note_differences(&mut cluster.runtime.notes, &object);
    if claim.is_some_and(|claim| !claim.data_source().is_null()) && ignores_source(cluster, id) {
        let name = &key.name;
        cluster.runtime.notes.say(localized!(
            "PV {name} には何もコピーされていない。そのプロビジョナーは CSI ドライバーではなく、dataSource を無視する。",
            "Nothing was copied to PV {name}. Its provisioner is not a CSI driver, and ignores dataSource."
        ));
    }
    object
}

/// Makes sure that the runtime knows a PV. A new disk starts with the data source of its PVC.
fn add_storage(cluster: &mut Cluster, id: VolumeId, object: &Object, claim: Option<&Object>) {
    let contents = claim
        .filter(|_| !ignores_source(cluster, id))
        .and_then(|claim| snapshots::initial_contents(cluster, claim));
    cluster
        .runtime
        .add_volume(&cluster.model, id, object, contents);
}

fn ignores_source(cluster: &Cluster, id: VolumeId) -> bool {
    let driver = cluster.model.driver_of(id);
    driver.is_some_and(|driver| driver.ignores_data_source)
}

fn size_and_status(mut printed: Value, object: &Object, now: Millis) -> Vec<(&'static str, Value)> {
    const PHASE_SINCE: &str = "/status/lastPhaseTransitionTime";
    if printed.phase() == "Failed" {
        match deletion_error(object) {
            Some(message) => printed.set(meta::MESSAGE, message),
            None => printed.set(meta::PHASE, "Released"),
        }
    }
    // The controller never writes the reason, and the message only with a new phase.
    printed.set_default(meta::REASON, object.at(meta::REASON).clone());
    if printed.phase() == object.phase() {
        printed.set_default(meta::MESSAGE, object.at(meta::MESSAGE).clone());
        printed.set(PHASE_SINCE, object.at(PHASE_SINCE).clone());
    }
    printed.set_default(PHASE_SINCE, timestamp(now));
    fields_of(&printed, &[volume::CAPACITY, meta::STATUS])
}

/// Records `VolumeFailedDelete` for a PV whose volume no driver in the model can delete.
pub(super) fn record_failure(cluster: &mut Cluster, event: &Event) {
    if let Some(id) = event.refs.volume
        && let Some(object) = cluster.model.volume_object(&cluster.store, id)
        && let Some(message) = deletion_error(&object)
    {
        let notice = Notice::warning(PV_CONTROLLER, "VolumeFailedDelete", message);
        cluster.store.record(&object.key, notice);
    }
}

/// Returns why the PV controller cannot delete the volume of a PV. It does not try if that is up to
/// an external provisioner, so such a PV stays Released even if its provisioner does not run.
///
/// Source: `findDeletablePlugin` in `pkg/controller/volume/persistentvolume`.
fn deletion_error(volume: &Object) -> Option<String> {
    if volume.csi_driver().is_some() || volume.provisioned_by().is_some() {
        return None;
    }
    if let Some(path) = volume.at("/spec/hostPath/path").as_str() {
        return Some(format!(
            "host_path deleter only supports /tmp/.+ but received provided {path}"
        ));
    }
    let has_plugin = volume.spec()["nfs"].is_object();
    Some(no_deleter_message(&volume.key.name, has_plugin))
}

/// Returns whether a PV has the complete reference to a PVC, as the controller writes it.
fn refers_to(volume: &Object, claim: &Object) -> bool {
    volume.claim_uid() == Some(claim.uid()) && !volume.claim_ref()["kind"].is_null()
}

fn reference_to(claim: &Object) -> Value {
    json!({
        "apiVersion": "v1",
        "kind": Kind::CLAIM.name(),
        "name": &*claim.key.name,
        "namespace": &*claim.key.namespace,
        "resourceVersion": claim.at(meta::RESOURCE_VERSION),
        "uid": claim.uid(),
    })
}
