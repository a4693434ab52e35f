//! A fake external-resizer (`pkg/controller`), including the driver's responses.

use super::{Call, Fakes, Job, rpc_error, storage_size};
use crate::api::{JsonExt, Kind, now};
use crate::cache::Object;
use anyhow::{Result, ensure};
use futures::FutureExt;
use serde_json::{Value, json};
use std::sync::Arc;
use tsunagu_model::cluster::{CsiDriver, ExpansionSupport};

pub(super) const FS_RESIZE_PENDING: &str = "FileSystemResizePending";

/// Returns a resize job for each bound PVC that requests more than the capacity of its PV, if the
/// driver supports expansion.
pub(super) fn jobs(fakes: &Arc<Fakes>) -> Vec<Job> {
    let job = |claim: Arc<Object>| {
        let requested = &claim.spec["resources"]["requests"];
        if claim.status["phase"] != "Bound" || claim.status["capacity"] == *requested {
            return None;
        }
        let volume_key = Kind::Volume.named(claim.spec["volumeName"].text());
        let volume = fakes.cache.get(&volume_key)?;
        let driver = fakes.driver(&volume.spec["csi"]["driver"])?;
        let due = driver.expansion != ExpansionSupport::Never
            && storage_size(&volume.spec["capacity"]) < storage_size(requested);
        // Including the attachment count makes this a new job after a detach. An expansion that was
        // rejected while the volume was in use is then retried immediately.
        let job_key = format!(
            "resize {} {requested} {}",
            claim.uid,
            fakes.attached_machines(volume.name()).len()
        );
        due.then(|| {
            (
                job_key,
                resize(fakes.clone(), driver, claim, volume).boxed(),
            )
        })
    };
    fakes.cache.all(Kind::Claim).filter_map(job).collect()
}

async fn resize(
    fakes: Arc<Fakes>,
    driver: CsiDriver,
    claim: Arc<Object>,
    volume: Arc<Object>,
) -> Result<()> {
    let source = format!("external-resizer {}", driver.name);
    let requested = &claim.spec["resources"]["requests"];
    let report_progress = |stage: &str, conditions: Value| {
        let patch = json!({"status": {
            "allocatedResources": requested,
            "allocatedResourceStatuses": {"storage": stage},
            "conditions": conditions,
        }});
        fakes.api.patch_status(&claim.key, patch)
    };

    let resizing = condition("Resizing", "");
    report_progress("ControllerResizeInProgress", json!([resizing])).await?;
    let event_message = format!("External resizer is resizing volume {}", volume.name());
    fakes
        .record_event(&claim, &source, "Resizing", &event_message)
        .await;

    if let Err(error) = expand(&fakes, &driver, &volume, requested).await {
        let failed = condition(
            "ControllerResizeError",
            &format!("failed to expand pvc with {error}"),
        );
        report_progress("ControllerResizeInProgress", json!([failed])).await?;
        let event_message = format!(
            "resize volume {:?} by resizer \"{}\" failed: {error}",
            volume.name(),
            driver.name
        );
        fakes
            .record_event(&claim, &source, "VolumeResizeFailed", &event_message)
            .await;
        return Err(error);
    }

    fakes
        .api
        .patch(&volume.key, json!({"spec": {"capacity": requested}}))
        .await?;
    if driver.node_expand {
        let message =
            "Waiting for user to (re-)start a pod to finish file system resize of volume on node.";
        report_progress(
            "NodeResizePending",
            json!([condition(FS_RESIZE_PENDING, message), {"$patch": "replace"}]),
        )
        .await?;
        let event_message = "Require file system resize of volume on node";
        fakes
            .record_event(&claim, &source, "FileSystemResizeRequired", event_message)
            .await;
    } else {
        fakes
            .api
            .patch_status(&claim.key, resize_finished_patch(requested))
            .await?;
        let event_message = "Resize volume succeeded";
        fakes
            .record_event(&claim, &source, "VolumeResizeSuccessful", event_message)
            .await;
    }
    Ok(())
}

/// Simulates `ControllerExpandVolume`.
async fn expand(
    fakes: &Fakes,
    driver: &CsiDriver,
    volume: &Object,
    requested: &Value,
) -> Result<()> {
    if driver.controller_expand {
        fakes.check_fault(Call::Expand, volume, None)?;
        ensure!(
            driver.max_size.is_none() || storage_size(requested) <= driver.max_size,
            rpc_error("OutOfRange", "requested size exceeds the maximum")
        );
        let can_expand = driver.expansion == ExpansionSupport::Online
            || fakes.attached_machines(volume.name()).is_empty();
        ensure!(
            can_expand,
            rpc_error("FailedPrecondition", "volume is in use")
        );
        fakes.simulate_latency().await;
    }
    Ok(())
}

/// Returns the status patch that completes the expansion of a PVC.
pub(super) fn resize_finished_patch(capacity: &Value) -> Value {
    json!({"status": {"capacity": capacity, "conditions": null, "allocatedResourceStatuses": null}})
}

fn condition(kind: &str, message: &str) -> Value {
    json!({"type": kind, "status": "True", "lastTransitionTime": now(), "message": message})
}
