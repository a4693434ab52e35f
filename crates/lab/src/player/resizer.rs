//! A fake external-resizer (`pkg/controller`), including the driver's responses.

use super::{Call, Job, Player, rpc, size};
use crate::api::{Json, Kind, now};
use crate::cache::Object;
use anyhow::{Result, ensure};
use futures::FutureExt;
use serde_json::{Value, json};
use std::sync::Arc;
use tsunagu_model::cluster::{Driver, Expand};

pub(super) const ON_NODE: &str = "FileSystemResizePending";

pub(super) fn jobs(player: &Arc<Player>) -> Vec<Job> {
    let job = |claim: Arc<Object>| {
        let wanted = &claim.spec["resources"]["requests"];
        let differs = claim.status["phase"] == "Bound" && claim.status["capacity"] != *wanted;
        let volume =
            differs.then(|| player.cache.get(&Kind::Volume.named(claim.spec["volumeName"].text())))??;
        let driver = player.driver(&volume.spec["csi"]["driver"])?;
        let due = driver.expand != Expand::Never && size(&volume.spec["capacity"]) < size(wanted);
        // The key includes the attachment count, so an expansion that was rejected while the volume
        // was in use is retried right after the detach.
        let name = format!("resize {} {wanted} {}", claim.uid, player.holders(volume.name()).len());
        due.then(|| (name, resize(player.clone(), driver, claim, volume).boxed()))
    };
    player.cache.all(Kind::Claim).filter_map(job).collect()
}

async fn resize(player: Arc<Player>, driver: Driver, claim: Arc<Object>, volume: Arc<Object>) -> Result<()> {
    let (source, wanted) =
        (format!("external-resizer {}", driver.name), &claim.spec["resources"]["requests"]);
    let progress = |stage: &str, conditions: Value| {
        let status = json!({"allocatedResources": wanted, "allocatedResourceStatuses": {"storage": stage}, "conditions": conditions});
        player.api.patch_status(&claim.key, json!({"status": status}))
    };
    progress("ControllerResizeInProgress", json!([condition("Resizing", "")])).await?;
    let told = format!("External resizer is resizing volume {}", volume.name());
    player.event(&claim, &source, "Resizing", &told).await;
    if let Err(error) = expand(&player, &driver, &volume, wanted).await {
        let failed = condition("ControllerResizeError", &format!("failed to expand pvc with {error}"));
        progress("ControllerResizeInProgress", json!([failed])).await?;
        let told =
            format!("resize volume {:?} by resizer \"{}\" failed: {error}", volume.name(), driver.name);
        player.event(&claim, &source, "VolumeResizeFailed", &told).await;
        return Err(error);
    }
    player.api.patch(&volume.key, json!({"spec": {"capacity": wanted}})).await?;
    if driver.node_expand {
        let message = "Waiting for user to (re-)start a pod to finish file system resize of volume on node.";
        progress("NodeResizePending", json!([condition(ON_NODE, message), {"$patch": "replace"}])).await?;
        player
            .event(
                &claim,
                &source,
                "FileSystemResizeRequired",
                "Require file system resize of volume on node",
            )
            .await;
    } else {
        player.api.patch_status(&claim.key, finished(wanted)).await?;
        player.event(&claim, &source, "VolumeResizeSuccessful", "Resize volume succeeded").await;
    }
    Ok(())
}

async fn expand(player: &Player, driver: &Driver, volume: &Object, wanted: &Value) -> Result<()> {
    if driver.controller_expand {
        player.fault(Call::Expand, volume, "")?;
        ensure!(
            driver.largest.is_none() || size(wanted) <= driver.largest,
            rpc("OutOfRange", "no disk is that large")
        );
        let free = driver.expand == Expand::Online || player.holders(volume.name()).is_empty();
        ensure!(free, rpc("FailedPrecondition", "volume is in use"));
        player.call_latency().await;
    }
    Ok(())
}

/// Returns the status patch that completes the expansion of a PVC.
pub(super) fn finished(capacity: &Value) -> Value {
    json!({"status": {"capacity": capacity, "conditions": null, "allocatedResourceStatuses": null}})
}

fn condition(kind: &str, message: &str) -> Value {
    json!({"type": kind, "status": "True", "lastTransitionTime": now(), "message": message})
}
