//! A fake external-provisioner (`pkg/controller`), including the driver's responses.
//!
//! Not implemented: snapshots as a data source, and the finalizer on the source of a clone.

use super::{Call, Fakes, Job, has_access_mode, rpc_error, storage_size};
use crate::api::{JsonExt, Kind, ignore_status};
use crate::cache::Object;
use anyhow::{Context, Result, bail, ensure};
use futures::FutureExt;
use kube::api::DeleteParams;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;
use tsunagu_model::cluster::{CsiDriver, HOSTNAME, MultiNodeSupport};

pub(crate) const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";
const PROVISIONER: &str = "volume.kubernetes.io/storage-provisioner";
const FINALIZER: &str = "external-provisioner.volume.kubernetes.io/finalizer";

pub(super) fn jobs(fakes: &Arc<Fakes>) -> Vec<Job> {
    let claims = fakes
        .cache
        .all(Kind::Claim)
        .filter_map(|claim| claim_job(fakes, claim));
    let volumes = fakes
        .cache
        .all(Kind::Volume)
        .filter_map(|volume| volume_job(fakes, volume));
    claims.chain(volumes).collect()
}

/// Returns the named driver if it runs a provisioner.
fn provisioning_driver(fakes: &Fakes, name: &Value) -> Option<CsiDriver> {
    fakes.driver(name).filter(|driver| driver.has_provisioner)
}

/// Returns the job that provisions a volume for `claim`, if one is due.
fn claim_job(fakes: &Arc<Fakes>, claim: Arc<Object>) -> Option<Job> {
    if !claim.spec["volumeName"].is_null() || claim.annotation(PROVISIONER).is_none() {
        return None;
    }
    let class_key = Kind::StorageClass.named(claim.spec["storageClassName"].text());
    let class = fakes.cache.get(&class_key)?;
    let driver = provisioning_driver(fakes, &class.other_fields["provisioner"])?;

    let node = claim.annotation(SELECTED_NODE);
    let volume_key = Kind::Volume.named(&volume_name(&claim));
    let waits_for_node = node.is_none() && class.other_fields["volumeBindingMode"] != "Immediate";
    if fakes.cache.get(&volume_key).is_some() || waits_for_node {
        return None;
    }

    let name = format!("provision {} {node:?}", claim.uid);
    let request = Request {
        fakes: fakes.clone(),
        driver,
        class,
        claim,
    };
    Some((name, request.provision().boxed()))
}

/// Returns the job that deletes a released PV or updates its finalizer, if one is due.
fn volume_job(fakes: &Arc<Fakes>, volume: Arc<Object>) -> Option<Job> {
    let driver = provisioning_driver(fakes, &volume.spec["csi"]["driver"])?;
    let reclaim_delete = volume.spec["persistentVolumeReclaimPolicy"] == "Delete";
    let has_finalizer = volume.has_finalizer(FINALIZER);
    let terminating = volume.is_terminating();
    let phase = volume.status["phase"].text();

    let fakes = fakes.clone();
    let name = format!("reclaim {} {reclaim_delete}", volume.uid);
    let job = if reclaim_delete && phase == "Released" && (has_finalizer || !terminating) {
        delete(fakes, driver, volume).boxed()
    } else if reclaim_delete && phase == "Bound" && !has_finalizer && !terminating {
        async move { Ok(fakes.api.add_finalizer(&volume.key, FINALIZER).await?) }.boxed()
    } else if !reclaim_delete && has_finalizer {
        async move { Ok(fakes.api.remove_finalizer(&volume.key, FINALIZER).await?) }.boxed()
    } else {
        return None;
    };
    Some((name, job))
}

fn volume_name(claim: &Object) -> String {
    format!("pvc-{}", claim.uid)
}

/// Returns the source of the provisioner's events. The real format is `DRIVER_POD_UUID`.
fn event_source(driver: &CsiDriver) -> String {
    format!("{}_csi-controller-0_lab", driver.name)
}

/// Returns the first value in a PV's node affinity.
fn topology_value(volume: &Object) -> Option<&str> {
    let terms = &volume.spec["nodeAffinity"]["required"]["nodeSelectorTerms"];
    terms[0]["matchExpressions"][0]["values"][0].as_str()
}

/// Returns the values of the label `key` on the nodes that have the driver, or on `only_node` if it
/// is given.
fn topology_values(
    fakes: &Fakes,
    driver: &CsiDriver,
    key: &str,
    only_node: Option<&str>,
) -> BTreeSet<String> {
    let has_driver = |node: &Arc<Object>| {
        fakes
            .machine(node.name())
            .is_some_and(|machine| machine.has_driver(driver.name.as_str()))
    };
    fakes
        .cache
        .all(Kind::Node)
        .filter(|node| only_node.is_none_or(|name| name == node.name()))
        .filter(has_driver)
        .filter_map(|node| node.label(key).map(str::to_owned))
        .collect()
}

/// A request to provision a volume for a PVC.
struct Request {
    fakes: Arc<Fakes>,
    driver: CsiDriver,
    class: Arc<Object>,
    claim: Arc<Object>,
}

impl Request {
    async fn provision(self) -> Result<()> {
        let Request {
            fakes,
            driver,
            class,
            claim,
        } = &self;
        let source = event_source(driver);
        let name = volume_name(claim);
        let claim_key = format!("{}/{}", claim.key.namespace, claim.name());
        let message =
            format!("External provisioner is provisioning volume for claim {claim_key:?}");
        fakes
            .record_event(claim, &source, "Provisioning", &message)
            .await;

        fakes.simulate_latency().await;
        let error = match self.create_volume() {
            Ok(volume) => {
                fakes.api.ensure(&Kind::Volume.named(&name), volume).await?;
                let message = format!("Successfully provisioned volume {name}");
                fakes
                    .record_event(claim, &source, "ProvisioningSucceeded", &message)
                    .await;
                return Ok(());
            }
            Err(error) => error,
        };

        let message = format!(
            "failed to provision volume with StorageClass {:?}: {error}",
            class.name()
        );
        fakes
            .record_event(claim, &source, "ProvisioningFailed", &message)
            .await;
        // Driver errors are plain text here, so the gRPC status code has to be read from the text.
        let is_exhausted = message.contains("code = ResourceExhausted");
        if claim.annotation(SELECTED_NODE).is_some()
            && (self.missing_selected_node().is_some() || is_exhausted)
        {
            // End this attempt and let the scheduler select a node again.
            let patch = json!({"metadata": {"annotations": {SELECTED_NODE: null}}});
            fakes.api.patch(&claim.key, patch).await?;
            return Ok(());
        }
        Err(error)
    }

    /// Returns the name of the PVC's selected node if that Node does not exist.
    fn missing_selected_node(&self) -> Option<&str> {
        self.claim
            .annotation(SELECTED_NODE)
            .filter(|node| self.fakes.cache.get(&Kind::Node.named(node)).is_none())
    }

    /// Simulates `CreateVolume`, and returns the manifest of the new PV.
    fn create_volume(&self) -> Result<Value> {
        let Request {
            fakes,
            driver,
            class,
            claim,
        } = self;
        if let Some(node) = self.missing_selected_node() {
            bail!("failed to get target node: node {node:?} not found");
        }
        ensure!(
            claim.spec["selector"].is_null(),
            "claim Selector is not supported"
        );
        let source_volume = self.volume_to_clone()?;
        let affinity = self.affinity(source_volume.as_deref().and_then(topology_value))?;
        fakes.check_fault(Call::Provision, claim, claim.annotation(SELECTED_NODE))?;

        let requested = &claim.spec["resources"]["requests"];
        ensure!(
            driver.max_size.is_none() || storage_size(requested) <= driver.max_size,
            rpc_error("OutOfRange", "requested size exceeds the maximum")
        );
        let supports_multi_node = match driver.multi_node {
            MultiNodeSupport::Never => false,
            MultiNodeSupport::Block => claim.spec["volumeMode"] == "Block",
            MultiNodeSupport::Always => true,
        };
        // The driver accepts ReadOnlyMany for a clone even if it has no multi-node support.
        let needs_multi_node = has_access_mode(claim, "ReadWriteMany")
            || (has_access_mode(claim, "ReadOnlyMany") && source_volume.is_none());
        ensure!(
            supports_multi_node || !needs_multi_node,
            rpc_error("InvalidArgument", "Volume capabilities not supported")
        );

        let reclaim_policy = &class.other_fields["reclaimPolicy"];
        Ok(json!({
            "metadata": {
                "annotations": {"pv.kubernetes.io/provisioned-by": driver.name.as_str()},
                "finalizers": (reclaim_policy == "Delete").then_some([FINALIZER]),
            },
            "spec": {
                "capacity": requested,
                "accessModes": claim.spec["accessModes"],
                "volumeMode": claim.spec["volumeMode"],
                "storageClassName": class.name(),
                "persistentVolumeReclaimPolicy": reclaim_policy,
                "claimRef": {
                    "apiVersion": "v1",
                    "kind": "PersistentVolumeClaim",
                    "namespace": claim.key.namespace,
                    "name": claim.name(),
                    "uid": claim.uid,
                },
                "csi": {
                    "driver": driver.name.as_str(),
                    "volumeHandle": format!("vol-{:.8}", claim.uid),
                },
                "nodeAffinity": affinity,
            },
        }))
    }

    /// Returns the PV to clone, if the PVC has a data source.
    fn volume_to_clone(&self) -> Result<Option<Arc<Object>>> {
        let Request {
            fakes,
            driver,
            claim,
            ..
        } = self;
        let Some(name) = claim.spec["dataSource"]["name"].as_str() else {
            return Ok(None);
        };
        ensure!(
            claim.spec["dataSource"]["kind"] == "PersistentVolumeClaim",
            "CSI driver does not support snapshot restore"
        );
        ensure!(
            driver.supports_cloning,
            "CSI driver does not support clone operations"
        );

        let source_claim = fakes
            .cache
            .get(&Kind::Claim.namespaced(&claim.key.namespace, name))
            .with_context(|| format!("persistentvolumeclaim {name:?} not found"))?;
        let volume = fakes
            .cache
            .get(&Kind::Volume.named(source_claim.spec["volumeName"].text()))
            .filter(|_| !source_claim.is_terminating())
            .with_context(|| format!("the PVC DataSource {name} must have a status of Bound"))?;
        ensure!(
            volume.spec["csi"]["driver"] == driver.name.as_str(),
            "claim in dataSource not bound or invalid"
        );

        let fits = storage_size(&source_claim.spec["resources"]["requests"])
            <= storage_size(&claim.spec["resources"]["requests"]);
        ensure!(
            fits,
            "new PVC request must be greater than or equal in size to the specified PVC data source"
        );
        let same_mode = source_claim.spec["volumeMode"] == claim.spec["volumeMode"];
        ensure!(
            same_mode,
            "the source PVC and destination PVCs must have the same volume mode for cloning"
        );
        Ok(Some(volume))
    }

    /// Chooses the node affinity of the new volume. A clone can only be provisioned in
    /// `source_topology`, the location of its source.
    fn affinity(&self, source_topology: Option<&str>) -> Result<Value> {
        let Request {
            fakes,
            driver,
            class,
            claim,
        } = self;
        let Some(key) = driver.topology_key.as_deref() else {
            return Ok(Value::Null);
        };
        let mut values = topology_values(fakes, driver, key, claim.annotation(SELECTED_NODE));
        let allowed = &class.other_fields["allowedTopologies"][0]["matchLabelExpressions"][0];
        if !allowed.is_null() {
            values.retain(|value| {
                allowed["key"] == key && allowed["values"].items().any(|item| item == value)
            });
            ensure!(
                !values.is_empty(),
                "error generating accessibility requirements: topology is not in requisite"
            );
        }
        if let Some(source_topology) = source_topology {
            values.retain(|value| value == source_topology);
            ensure!(
                !values.is_empty(),
                rpc_error(
                    "ResourceExhausted",
                    &format!("the source volume is in {source_topology}")
                )
            );
        }

        let index = hash_claim_name(claim.name()) as usize % values.len().max(1);
        let Some(value) = values.iter().nth(index) else {
            return Ok(Value::Null);
        };
        let term = json!({"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]});
        Ok(json!({"required": {"nodeSelectorTerms": [term]}}))
    }
}

/// Returns the FNV-1 hash of the PVC name, following `getPVCNameHashAndIndexOffset`. For a
/// StatefulSet's PVC, hashes only the StatefulSet name and adds the ordinal to the result.
fn hash_claim_name(claim: &str) -> u32 {
    const FNV_OFFSET_BASIS: u32 = 0x811c_9dc5;
    const FNV_PRIME: u32 = 0x0100_0193;
    let mut parts = claim.rsplit('-');
    let numbered = parts
        .next()
        .and_then(|last| last.parse().ok())
        .zip(parts.next());
    let (ordinal, stem) = numbered.unwrap_or((0, claim));
    let hash = stem.bytes().fold(FNV_OFFSET_BASIS, |hash, byte| {
        hash.wrapping_mul(FNV_PRIME) ^ u32::from(byte)
    });
    hash.wrapping_add(ordinal)
}

async fn delete(fakes: Arc<Fakes>, driver: CsiDriver, volume: Arc<Object>) -> Result<()> {
    if let Err(error) = check_deletable(&fakes, &driver, &volume) {
        let source = event_source(&driver);
        fakes
            .record_event(&volume, &source, "VolumeFailedDelete", &error.to_string())
            .await;
        return Err(error);
    }
    let params = DeleteParams::default();
    ignore_status(404, fakes.api.delete(&volume.key, &params).await)?;
    Ok(fakes.api.remove_finalizer(&volume.key, FINALIZER).await?)
}

fn check_deletable(fakes: &Fakes, driver: &CsiDriver, volume: &Object) -> Result<()> {
    if let Some(attachment) = fakes.cache.attachments_of(volume.name()).next() {
        bail!(
            "persistentvolume {} is still attached to node {}",
            volume.name(),
            attachment.spec["nodeName"].text()
        );
    }
    if driver.topology_key.as_deref() == Some(HOSTNAME)
        && let Some(host) = topology_value(volume)
    {
        ensure!(
            topology_values(fakes, driver, HOSTNAME, None).contains(host),
            rpc_error("Unavailable", &format!("node {host} not found"))
        );
    }
    fakes.check_fault(Call::Delete, volume, None)
}
