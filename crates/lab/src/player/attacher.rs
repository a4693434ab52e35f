//! A fake external-attacher (`pkg/controller/csi_handler.go`), including the driver's responses.

use super::{Call, Job, Player, Power, has_mode, locked, rpc};
use crate::api::{Json, Kind, now};
use crate::cache::Object;
use anyhow::{Context, Result, ensure};
use futures::FutureExt;
use serde_json::json;
use std::sync::Arc;
use tsunagu_model::cluster::Driver;

pub(crate) fn finalizer(driver: &str) -> String {
    format!("external-attacher/{}", driver.replace('.', "-"))
}

pub(super) fn jobs(player: &Arc<Player>) -> Vec<Job> {
    let mut jobs = Vec::new();
    for one in player.cache.all(Kind::Attachment) {
        let due = one.terminating() || one.status["attached"] != true;
        if let Some(driver) = player.driver(&one.spec["attacher"]).filter(|_| due) {
            let name = format!("{} {}", if one.terminating() { "detach" } else { "attach" }, one.uid);
            jobs.push((name, sync(player.clone(), driver, one).boxed()));
        }
    }
    for volume in player.cache.all(Kind::Volume).filter(|volume| volume.terminating()) {
        let (ours, api) = (finalizer(volume.spec["csi"]["driver"].text()), player.api.clone());
        if volume.has_finalizer(&ours) && player.cache.attachments_of(volume.name()).next().is_none() {
            let name = format!("release {}", volume.uid);
            jobs.push((name, async move { Ok(api.remove_finalizer(&volume.key, &ours).await?) }.boxed()));
        }
    }
    jobs
}

/// Attaches or detaches a volume. Errors go into the status of the VolumeAttachment; no event is
/// recorded.
async fn sync(player: Arc<Player>, driver: Driver, attachment: Arc<Object>) -> Result<()> {
    let (field, done) = match attachment.terminating() {
        true => ("detachError", detach(&player, &driver, &attachment).await),
        false => ("attachError", attach(&player, &driver, &attachment).await),
    };
    if let Err(error) = &done {
        let status = json!({"status": {field: {"message": error.to_string(), "time": now()}}});
        player.api.patch_status(&attachment.key, status).await?;
    }
    done
}

fn volume_of(player: &Player, attachment: &Object) -> Result<Arc<Object>> {
    let name = attachment.spec["source"]["persistentVolumeName"].text();
    player
        .cache
        .get(&Kind::Volume.named(name))
        .with_context(|| format!("persistentvolume {name:?} not found"))
}

async fn attach(player: &Player, driver: &Driver, attachment: &Object) -> Result<()> {
    let (volume, node) = (volume_of(player, attachment)?, attachment.spec["nodeName"].text());
    ensure!(!volume.terminating(), "PersistentVolume {:?} is marked for deletion", volume.name());
    let ours = finalizer(driver.name.as_str());
    player.api.add_finalizer(&volume.key, &ours).await?;
    let [once, readers, writers] =
        ["ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany"].map(|mode| has_mode(&volume, mode));
    ensure!(
        writers || !(once && readers),
        "CSI does not support ReadOnlyMany and ReadWriteOnce on the same PersistentVolume"
    );
    let machine = player.cache.get(&Kind::Node.named(node)).and(player.machine(node));
    let machine = machine.with_context(|| format!("csinode.storage.k8s.io {node:?} not found"))?;
    ensure!(machine.runs(driver.name.as_str()), "CSINode {node} does not contain driver {}", driver.name);
    player.api.add_finalizer(&attachment.key, &ours).await?;

    player.call_latency().await;
    player.fault(Call::Attach, &volume, node)?;
    {
        let disks = &mut player.truth().disks;
        disks.retain(|(disk, at)| disk != volume.name() || at.name() != node);
        if let Some((_, other)) = disks.iter().find(|(disk, _)| disk == volume.name() && !readers && !writers)
        {
            return Err(rpc(
                "FailedPrecondition",
                &format!("volume is already attached to {}", other.name()),
            ));
        }
        let slots =
            machine.spec.limits.iter().find(|limit| limit.driver == driver.name).and_then(|limit| limit.real);
        let taken = disks.iter().filter(|(_, at)| Arc::ptr_eq(at, &machine)).count();
        ensure!(
            slots.is_none_or(|slots| taken < slots as usize),
            rpc("ResourceExhausted", "attachment limit exceeded")
        );
        disks.push((volume.name().to_owned(), machine));
    }
    let status = json!({"status": {"attached": true, "attachError": null}});
    Ok(player.api.patch_status(&attachment.key, status).await?)
}

async fn detach(player: &Player, driver: &Driver, attachment: &Object) -> Result<()> {
    let (volume, node) = (volume_of(player, attachment)?, attachment.spec["nodeName"].text());
    player.call_latency().await;
    player.fault(Call::Detach, &volume, node)?;
    if let Some(machine) = player.holders(volume.name()).iter().find(|machine| machine.name() == node) {
        let scrapped =
            locked(&machine.power).0 == Power::Off && player.cache.get(&Kind::Node.named(node)).is_none();
        let gone = scrapped || player.replaced(machine);
        ensure!(
            !gone || driver.forgives_gone_machine,
            rpc("NotFound", &format!("instance {node} not found"))
        );
    }
    player.unplug(volume.name(), node);
    Ok(player.api.remove_finalizer(&attachment.key, &finalizer(driver.name.as_str())).await?)
}
