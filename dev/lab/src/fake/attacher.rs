//! A fake external-attacher (`pkg/controller/csi_handler.go`), including the driver's responses.

use super::{AttachedDisk, Call, Fakes, Job, Power, has_access_mode, lock, rpc_error};
use crate::api::{JsonExt, Kind, now};
use crate::cache::Object;
use anyhow::{Context, Result, ensure};
use futures::FutureExt;
use serde_json::json;
use std::sync::Arc;
use tsunagu_model::cluster::CsiDriver;

/// Returns the finalizer that the attacher of `driver` adds to PVs and VolumeAttachments.
pub(crate) fn finalizer(driver: &str) -> String {
    format!("external-attacher/{}", driver.replace('.', "-"))
}

/// Returns the pending work: VolumeAttachments to attach or detach, and Terminating PVs whose
/// finalizer can be removed because they have no VolumeAttachment left.
pub(super) fn jobs(fakes: &Arc<Fakes>) -> Vec<Job> {
    let mut jobs = Vec::new();
    for attachment in fakes.cache.all(Kind::Attachment) {
        let needs_sync = attachment.is_terminating() || attachment.status["attached"] != true;
        if needs_sync && let Some(driver) = fakes.driver(&attachment.spec["attacher"]) {
            let operation = if attachment.is_terminating() {
                "detach"
            } else {
                "attach"
            };
            let name = format!("{operation} {}", attachment.uid);
            jobs.push((name, sync(fakes.clone(), driver, attachment).boxed()));
        }
    }

    for volume in fakes.cache.all(Kind::Volume) {
        let own_finalizer = finalizer(volume.spec["csi"]["driver"].text());
        if volume.is_terminating()
            && volume.has_finalizer(&own_finalizer)
            && fakes.cache.attachments_of(volume.name()).next().is_none()
        {
            let name = format!("release {}", volume.uid);
            let api = fakes.api.clone();
            let job = async move { Ok(api.remove_finalizer(&volume.key, &own_finalizer).await?) };
            jobs.push((name, job.boxed()));
        }
    }
    jobs
}

/// Attaches or detaches a volume. Errors go into the status of the VolumeAttachment; no event is
/// recorded.
async fn sync(fakes: Arc<Fakes>, driver: CsiDriver, attachment: Arc<Object>) -> Result<()> {
    let (field, result) = if attachment.is_terminating() {
        ("detachError", detach(&fakes, &driver, &attachment).await)
    } else {
        ("attachError", attach(&fakes, &driver, &attachment).await)
    };
    if let Err(error) = &result {
        let status = json!({"status": {field: {"message": error.to_string(), "time": now()}}});
        fakes.api.patch_status(&attachment.key, status).await?;
    }
    result
}

fn volume_of(fakes: &Fakes, attachment: &Object) -> Result<Arc<Object>> {
    let name = attachment.spec["source"]["persistentVolumeName"].text();
    fakes
        .cache
        .get(&Kind::Volume.named(name))
        .with_context(|| format!("persistentvolume {name:?} not found"))
}

async fn attach(fakes: &Fakes, driver: &CsiDriver, attachment: &Object) -> Result<()> {
    let volume = volume_of(fakes, attachment)?;
    let node = attachment.spec["nodeName"].text();
    ensure!(
        !volume.is_terminating(),
        "PersistentVolume {:?} is marked for deletion",
        volume.name()
    );
    let own_finalizer = finalizer(driver.name.as_str());
    fakes.api.add_finalizer(&volume.key, &own_finalizer).await?;
    let [rwo, rox, rwx] = ["ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany"]
        .map(|mode| has_access_mode(&volume, mode));
    ensure!(
        rwx || !(rwo && rox),
        "CSI does not support ReadOnlyMany and ReadWriteOnce on the same PersistentVolume"
    );
    // The CSINode is treated as missing unless both the Node object and its machine exist.
    let machine = fakes
        .cache
        .get(&Kind::Node.named(node))
        .and(fakes.machine(node));
    let machine = machine.with_context(|| format!("csinode.storage.k8s.io {node:?} not found"))?;
    ensure!(
        machine.has_driver(driver.name.as_str()),
        "CSINode {node} does not contain driver {}",
        driver.name
    );
    fakes
        .api
        .add_finalizer(&attachment.key, &own_finalizer)
        .await?;

    fakes.simulate_latency().await;
    fakes.check_fault(Call::Attach, &volume, Some(node))?;
    {
        let disks = &mut fakes.backend().disks;
        // Attaching is idempotent, so an existing attachment to this node is replaced.
        disks.retain(|disk| disk.volume != volume.name() || disk.machine.name() != node);
        let is_multi_node = rox || rwx;
        if !is_multi_node
            && let Some(other) = disks.iter().find(|disk| disk.volume == volume.name())
        {
            return Err(rpc_error(
                "FailedPrecondition",
                &format!("volume is already attached to {}", other.machine.name()),
            ));
        }
        let max_volumes = machine
            .spec
            .limits
            .iter()
            .find(|limit| limit.driver == driver.name)
            .and_then(|limit| limit.actual);
        let attached = disks
            .iter()
            .filter(|disk| disk.driver == driver.name && Arc::ptr_eq(&disk.machine, &machine))
            .count();
        ensure!(
            max_volumes.is_none_or(|max_volumes| attached < max_volumes as usize),
            rpc_error("ResourceExhausted", "attachment limit exceeded")
        );
        disks.push(AttachedDisk {
            volume: volume.name().to_owned(),
            driver: driver.name.clone(),
            machine,
        });
    }
    let status = json!({"status": {"attached": true, "attachError": null}});
    Ok(fakes.api.patch_status(&attachment.key, status).await?)
}

async fn detach(fakes: &Fakes, driver: &CsiDriver, attachment: &Object) -> Result<()> {
    let volume = volume_of(fakes, attachment)?;
    let node = attachment.spec["nodeName"].text();
    fakes.simulate_latency().await;
    fakes.check_fault(Call::Detach, &volume, Some(node))?;
    if let Some(machine) = fakes
        .attached_machines(volume.name())
        .iter()
        .find(|machine| machine.name() == node)
    {
        // Some drivers fail to detach from a machine that no longer exists. A machine counts as
        // gone if it is powered off and its Node is deleted, or if another machine has replaced it.
        let decommissioned = lock(&machine.power).state == Power::Off
            && fakes.cache.get(&Kind::Node.named(node)).is_none();
        let gone = decommissioned || fakes.is_replaced(machine);
        ensure!(
            !gone || driver.detaches_from_missing_node,
            rpc_error("NotFound", &format!("instance {node} not found"))
        );
    }
    fakes.detach_disk(volume.name(), node);
    let own_finalizer = finalizer(driver.name.as_str());
    fakes
        .api
        .remove_finalizer(&attachment.key, &own_finalizer)
        .await?;
    Ok(())
}
