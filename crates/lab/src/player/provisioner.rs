//! A fake external-provisioner (`pkg/controller`), including the driver's responses.
//!
//! Not implemented: snapshots as a data source, and the finalizer on the source of a clone.

use super::{Call, Job, Player, has_mode, rpc, size};
use crate::api::{Json, Kind, unless};
use crate::cache::Object;
use anyhow::{Context, Result, bail, ensure};
use futures::FutureExt;
use kube::api::DeleteParams;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;
use tsunagu_model::cluster::{Driver, HOSTNAME, ManyNodes};

pub(crate) const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";
const PROVISIONER: &str = "volume.kubernetes.io/storage-provisioner";
const FINALIZER: &str = "external-provisioner.volume.kubernetes.io/finalizer";

pub(super) fn jobs(player: &Arc<Player>) -> Vec<Job> {
    let provisioner = |name: &Value| player.driver(name).filter(|driver| driver.provisions);
    let claims = player.cache.all(Kind::Claim).filter(|claim| claim.spec["volumeName"].is_null());
    let claims = claims.filter_map(|claim| {
        claim.annotation(PROVISIONER)?;
        let class = player.cache.get(&Kind::Class.named(claim.spec["storageClassName"].text()))?;
        let driver = provisioner(&class.rest["provisioner"])?;
        let node = claim.annotation(SELECTED_NODE);
        let made = player.cache.get(&Kind::Volume.named(&volume_name(&claim))).is_some();
        let due = !made && (node.is_some() || class.rest["volumeBindingMode"] == "Immediate");
        let name = format!("provision {} {node:?}", claim.uid);
        due.then(|| (name, Request { player: player.clone(), driver, class, claim }.provision().boxed()))
    });
    let volumes = player.cache.all(Kind::Volume).filter_map(|volume| {
        let driver = provisioner(&volume.spec["csi"]["driver"])?;
        let (goes, held) =
            (volume.spec["persistentVolumeReclaimPolicy"] == "Delete", volume.has_finalizer(FINALIZER));
        let (player, phase) = (player.clone(), volume.status["phase"].text());
        let name = format!("reclaim {} {goes}", volume.uid);
        let job = if goes && phase == "Released" && (held || !volume.terminating()) {
            delete(player, driver, volume).boxed()
        } else if goes && phase == "Bound" && !held && !volume.terminating() {
            async move { Ok(player.api.add_finalizer(&volume.key, FINALIZER).await?) }.boxed()
        } else if !goes && held {
            async move { Ok(player.api.remove_finalizer(&volume.key, FINALIZER).await?) }.boxed()
        } else {
            return None;
        };
        Some((name, job))
    });
    claims.chain(volumes).collect()
}

fn volume_name(claim: &Object) -> String {
    format!("pvc-{}", claim.uid)
}

fn source(driver: &Driver) -> String {
    format!("{}_csi-controller-0_lab", driver.name)
}

/// Returns the first value in a PV's node affinity.
fn place_of(volume: &Object) -> Option<&str> {
    volume.spec["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0]["values"][0]
        .as_str()
}

/// Returns the values of the label `key` on the nodes that have the driver, or on `only_node` if it
/// is given.
fn places(player: &Player, driver: &Driver, key: &str, only: Option<&str>) -> BTreeSet<String> {
    let nodes = player.cache.all(Kind::Node).filter(|node| only.is_none_or(|only| only == node.name()));
    let nodes =
        nodes.filter(|node| player.machine(node.name()).is_some_and(|at| at.runs(driver.name.as_str())));
    nodes.filter_map(|node| node.label(key).map(str::to_owned)).collect()
}

struct Request {
    player: Arc<Player>,
    driver: Driver,
    class: Arc<Object>,
    claim: Arc<Object>,
}

impl Request {
    async fn provision(self) -> Result<()> {
        let Request { player, driver, class, claim } = &self;
        let (source, name) = (source(driver), volume_name(claim));
        let whose = format!("{}/{}", claim.key.namespace, claim.name());
        let told = format!("External provisioner is provisioning volume for claim {whose:?}");
        player.event(claim, &source, "Provisioning", &told).await;
        player.call_latency().await;
        let error = match self.volume() {
            Ok(volume) => {
                player.api.ensure(&Kind::Volume.named(&name), volume).await?;
                let told = format!("Successfully provisioned volume {name}");
                player.event(claim, &source, "ProvisioningSucceeded", &told).await;
                return Ok(());
            }
            Err(error) => error,
        };
        let told = format!("failed to provision volume with StorageClass {:?}: {error}", class.name());
        player.event(claim, &source, "ProvisioningFailed", &told).await;
        if claim.annotation(SELECTED_NODE).is_some()
            && (self.lost_node().is_some() || told.contains("code = ResourceExhausted"))
        {
            // End this attempt and let the scheduler select a node again.
            return Ok(player
                .api
                .patch(&claim.key, json!({"metadata": {"annotations": {SELECTED_NODE: null}}}))
                .await?);
        }
        Err(error)
    }

    fn lost_node(&self) -> Option<&str> {
        self.claim
            .annotation(SELECTED_NODE)
            .filter(|node| self.player.cache.get(&Kind::Node.named(node)).is_none())
    }

    fn volume(&self) -> Result<Value> {
        let Request { player, driver, class, claim } = self;
        if let Some(node) = self.lost_node() {
            bail!("failed to get target node: node {node:?} not found");
        }
        ensure!(claim.spec["selector"].is_null(), "claim Selector is not supported");
        let original = self.original()?;
        let affinity = self.affinity(original.as_deref().and_then(place_of))?;
        player.fault(Call::Provision, claim, claim.annotation(SELECTED_NODE).unwrap_or_default())?;
        let wanted = &claim.spec["resources"]["requests"];
        ensure!(
            driver.largest.is_none() || size(wanted) <= driver.largest,
            rpc("OutOfRange", "no disk is that large")
        );
        let shares = match driver.many_nodes {
            ManyNodes::Never => false,
            ManyNodes::Block => claim.spec["volumeMode"] == "Block",
            ManyNodes::Always => true,
        };
        let shared =
            has_mode(claim, "ReadWriteMany") || has_mode(claim, "ReadOnlyMany") && original.is_none();
        ensure!(shares || !shared, rpc("InvalidArgument", "Volume capabilities not supported"));
        Ok(json!({
            "metadata": {
                "annotations": {"pv.kubernetes.io/provisioned-by": driver.name.as_str()},
                "finalizers": (class.rest["reclaimPolicy"] == "Delete").then_some([FINALIZER]),
            },
            "spec": {
                "capacity": wanted,
                "accessModes": claim.spec["accessModes"],
                "volumeMode": claim.spec["volumeMode"],
                "storageClassName": class.name(),
                "persistentVolumeReclaimPolicy": class.rest["reclaimPolicy"],
                "claimRef": {
                    "apiVersion": "v1", "kind": "PersistentVolumeClaim",
                    "namespace": claim.key.namespace, "name": claim.name(), "uid": claim.uid,
                },
                "csi": {"driver": driver.name.as_str(), "volumeHandle": format!("vol-{:.8}", claim.uid)},
                "nodeAffinity": affinity,
            },
        }))
    }

    /// Returns the PV to clone, if the PVC has a data source.
    fn original(&self) -> Result<Option<Arc<Object>>> {
        let Request { player, driver, claim, .. } = self;
        let Some(name) = claim.spec["dataSource"]["name"].as_str() else { return Ok(None) };
        ensure!(
            claim.spec["dataSource"]["kind"] == "PersistentVolumeClaim",
            "CSI driver does not support snapshot restore"
        );
        ensure!(driver.clones, "CSI driver does not support clone operations");
        let from = player.cache.get(&Kind::Claim.within(&claim.key.namespace, name));
        let from = from.with_context(|| format!("persistentvolumeclaim {name:?} not found"))?;
        let volume = player
            .cache
            .get(&Kind::Volume.named(from.spec["volumeName"].text()))
            .filter(|_| !from.terminating());
        let volume =
            volume.with_context(|| format!("the PVC DataSource {name} must have a status of Bound"))?;
        ensure!(
            volume.spec["csi"]["driver"] == driver.name.as_str(),
            "claim in dataSource not bound or invalid"
        );
        let fits = size(&from.spec["resources"]["requests"]) <= size(&claim.spec["resources"]["requests"]);
        ensure!(
            fits,
            "new PVC request must be greater than or equal in size to the specified PVC data source"
        );
        let alike = from.spec["volumeMode"] == claim.spec["volumeMode"];
        ensure!(alike, "the source PVC and destination PVCs must have the same volume mode for cloning");
        Ok(Some(volume))
    }

    /// Chooses the node affinity of the new volume. A clone can only be provisioned in
    /// `source_topology`, the location of its source.
    fn affinity(&self, beside: Option<&str>) -> Result<Value> {
        let Request { player, driver, class, claim } = self;
        let Some(key) = driver.topology.as_deref() else { return Ok(Value::Null) };
        let mut places = places(player, driver, key, claim.annotation(SELECTED_NODE));
        let allowed = &class.rest["allowedTopologies"][0]["matchLabelExpressions"][0];
        if !allowed.is_null() {
            places.retain(|place| allowed["key"] == key && allowed["values"].items().any(|one| one == place));
            ensure!(
                !places.is_empty(),
                "error generating accessibility requirements: topology is not in requisite"
            );
        }
        if let Some(beside) = beside {
            places.retain(|place| place == beside);
            ensure!(
                !places.is_empty(),
                rpc("ResourceExhausted", &format!("the source volume is in {beside}"))
            );
        }
        let place = places.iter().nth(spread(claim.name()) as usize % places.len().max(1));
        let term = place
            .map(|place| json!({"matchExpressions": [{"key": key, "operator": "In", "values": [place]}]}));
        Ok(term.map_or(Value::Null, |term| json!({"required": {"nodeSelectorTerms": [term]}})))
    }
}

/// Returns the FNV-1 hash of the PVC name or, for a StatefulSet's PVC, the hash of the StatefulSet
/// name plus the ordinal, as `getPVCNameHashAndIndexOffset` does.
fn spread(claim: &str) -> u32 {
    let mut parts = claim.rsplit('-');
    let numbered = parts.next().and_then(|last| last.parse().ok()).zip(parts.next());
    let (ordinal, stem) = numbered.unwrap_or((0, claim));
    let hash =
        stem.bytes().fold(0x811c_9dc5_u32, |hash, byte| hash.wrapping_mul(0x0100_0193) ^ u32::from(byte));
    hash.wrapping_add(ordinal)
}

async fn delete(player: Arc<Player>, driver: Driver, volume: Arc<Object>) -> Result<()> {
    if let Err(error) = deletable(&player, &driver, &volume) {
        player.event(&volume, &source(&driver), "VolumeFailedDelete", &error.to_string()).await;
        return Err(error);
    }
    unless(404, player.api.delete(&volume.key, &DeleteParams::default()).await)?;
    Ok(player.api.remove_finalizer(&volume.key, FINALIZER).await?)
}

fn deletable(player: &Player, driver: &Driver, volume: &Object) -> Result<()> {
    if let Some(attachment) = player.cache.attachments_of(volume.name()).next() {
        bail!(
            "persistentvolume {} is still attached to node {}",
            volume.name(),
            attachment.spec["nodeName"].text()
        );
    }
    if let Some(host) = place_of(volume).filter(|_| driver.topology.as_deref() == Some(HOSTNAME)) {
        ensure!(
            places(player, driver, HOSTNAME, None).contains(host),
            rpc("Unavailable", &format!("node {host} not found"))
        );
    }
    player.fault(Call::Delete, volume, "")
}
