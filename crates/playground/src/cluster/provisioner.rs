//! The parts of the external-provisioner that the model leaves out: which PVCs it rejects, and the
//! details of the PVs that it creates.
//!
//! Source: `prepareProvision` and `Provision` of the external-provisioner v5.
//!
//! Not modeled: what the parameters of a StorageClass mean to its driver, apart from the type of
//! file system and regional disks.

use super::protection::VOLUME_PROTECTION;
use super::{Cluster, drivers, handover, platforms, snapshots};
use crate::error::{nearest, suggestion};
use crate::json::JsonExt;
use crate::objects::{ClaimExt, ClassExt, ResourceExt, StorageExt, VolumeExt, WorkloadExt, volume};
use crate::runtime::FILESTORE_ADDRESS;
use crate::seeds::{hash, suffix};
use crate::store::{Kind, Notice, Object};
use crate::typos::real_names;
use serde_json::{Value, json};
use tsunagu_i18n::{Text, localized};
use tsunagu_manifests::drivers::NO_PROVISIONER;
use tsunagu_model::cluster::{ClaimId, ControllerAction, HOSTNAME, Operation, Volume, World};
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_printer::provisioning_message;

/// The prefix of the parameters that are for the external-provisioner, and not for the driver.
const RESERVED: &str = "csi.storage.k8s.io/";

/// Why a PVC gets no volume from the provisioner of its class.
enum Refusal {
    /// The provisioner does not run.
    Absent,
    /// It has no raw block volumes, and so does not try.
    Block,
    /// Its attempt fails with this error.
    Failed(String),
}

/// Keeps the model from provisioning volumes for the PVCs that no provisioner would accept, and
/// reports why. Also stalls the deletions that no provisioner can carry out.
pub(super) fn sync(cluster: &mut Cluster) {
    let unbound = |claim: &Object| claim.volume_name().is_none();
    for claim in cluster.store.select(Kind::CLAIM, unbound) {
        // The model can assign the default class and start to provision in one step.
        let class = match claim.class_name() {
            Some(_) => cluster.store.class_of(&claim),
            None => cluster.store.default_class(),
        };
        if let Some(class) = class.cloned()
            && let Some(id) = cluster.model.claim_id(&claim)
        {
            sync_claim(cluster, id, &claim, &class);
        }
    }
    hold_deletions(cluster);
}

/// Keeps the model from deleting a volume whose provisioner does not run. That of a local volume has
/// to run on the volume's node to delete the files.
fn hold_deletions(cluster: &mut Cluster) {
    let world = &cluster.model;
    let is_down = |volume: &Volume| {
        let mut nodes = world.nodes().map(|(_, node)| node);
        nodes.any(|node| volume.spec.is_accessible_from(&node.labels) && !node.is_up())
    };
    let mut holds = Vec::new();
    for driver in world.drivers() {
        let is_local = driver.topology_key.as_deref() == Some(HOSTNAME);
        let provisioner = drivers::stands_in_for(driver);
        if !is_local && provisioner.is_none() {
            continue;
        }
        let is_stopped = provisioner.is_some_and(|name| !drivers::is_working(cluster, name));
        let volumes = world.volumes();
        for (id, volume) in volumes.filter(|(_, it)| it.exists() && it.spec.driver == driver.name) {
            let is_deleting = volume.spec.reclaim_policy == ReclaimPolicy::Delete;
            let is_out_of_reach = is_stopped || (is_local && is_down(volume));
            holds.push((id, is_deleting && is_out_of_reach));
        }
    }
    for (id, is_held) in holds {
        cluster
            .model
            .set_stalled(Operation::FinalizeVolume(id), is_held);
    }
}

fn sync_claim(cluster: &mut Cluster, id: ClaimId, claim: &Object, class: &Object) {
    let provisioner = class.provisioner();
    // A workload may have declared the provisioner since the class was created.
    if !drivers::exists(&cluster.model, provisioner) {
        drivers::install_stand_in(cluster, provisioner);
    }
    let refusal = refusal(cluster, claim, class);
    cluster
        .model
        .set_stalled(Operation::CreateVolume(id), refusal.is_some());
    let Some(refusal) = refusal.filter(|_| is_requested(&cluster.model, id, claim, class)) else {
        return;
    };

    let key = &claim.key;
    handover::request(cluster, key, provisioner);
    let message = match refusal {
        Refusal::Absent => return,
        Refusal::Block => format!("{provisioner} does not support block volume provisioning"),
        Refusal::Failed(error) => {
            let attempt = provisioning_message(&key.namespace, &key.name);
            let notice = Notice::normal(provisioner, "Provisioning", attempt);
            cluster.store.record_once(key, notice);
            let name = &class.key.name;
            format!("failed to provision volume with StorageClass \"{name}\": {error}")
        }
    };
    let notice = Notice::warning(provisioner, "ProvisioningFailed", message);
    cluster.store.record_once(key, notice);
}

/// Source: `canProvision` in sig-storage-lib-external-provisioner, for raw block volumes.
fn refusal(cluster: &Cluster, claim: &Object, class: &Object) -> Option<Refusal> {
    let provisioner = class.provisioner();
    // The model itself reports on such a class.
    if provisioner == NO_PROVISIONER {
        return None;
    }
    let known = drivers::implementation(cluster, provisioner);
    let known = known.filter(|_| drivers::is_working(cluster, provisioner));
    let Some(provisioner) = known.filter(|name| !platforms::is_static_only(name)) else {
        return Some(Refusal::Absent);
    };
    let creates_directories = platforms::creates_directories(provisioner);
    if claim.is_block() && creates_directories {
        return Some(Refusal::Block);
    }
    node_local_error(provisioner, claim, class)
        .or_else(|| source_error(cluster, claim, class).filter(|_| !creates_directories))
        .or_else(|| parameter_error(&cluster.model, class))
        .map(Refusal::Failed)
}

/// Returns whether the PV controller has found no existing PV, and has asked for a new one.
fn is_requested(world: &World, id: ClaimId, claim: &Object, class: &Object) -> bool {
    claim.class_name().is_some()
        && (class.binds_immediately() || claim.selected_node().is_some())
        && !world
            .due_actions()
            .contains(&ControllerAction::SyncClaim(id))
}

fn source_error(cluster: &Cluster, claim: &Object, class: &Object) -> Option<String> {
    let source = claim.data_source();
    if source.is_null() {
        return None;
    }
    let error = snapshots::check_source(cluster, claim, class).err()?;
    let (kind, name) = (source.text("/kind"), source.text("/name"));
    Some(format!(
        "error getting handle for DataSource Type {kind} by Name {name}: {error}"
    ))
}

fn parameter_error(world: &World, class: &Object) -> Option<String> {
    let name = rejected_parameter(world, class)?;
    Some(format!(
        "failed to strip CSI Parameters of prefixed keys: found unknown parameter key \
         \"{RESERVED}{name}\" with reserved namespace {RESERVED}"
    ))
}

/// Source: `Provision` of the Local Path Provisioner and of OpenEBS Hostpath.
fn node_local_error(provisioner: &str, claim: &Object, class: &Object) -> Option<String> {
    let limits = platforms::node_local_limits(provisioner)?;
    let modes = claim.items("/spec/accessModes");
    if let Some(error) = limits.source_errors.get(claim.data_source().text("/kind")) {
        Some(error.clone())
    } else if claim.selector().is_object() {
        Some("claim.Spec.Selector is not supported".into())
    } else if modes.iter().any(|mode| !limits.modes.contains(mode)) {
        Some(limits.mode_error.clone())
    } else {
        let lacks_node = class.binds_immediately() && claim.selected_node().is_none();
        lacks_node.then(|| "configuration error, no node was specified".into())
    }
}

/// Returns notes for the reader if a StorageClass has an unknown reserved parameter, which makes
/// provisioning fail.
pub(super) fn parameter_notes(world: &World, class: &Object) -> Vec<Text> {
    let Some(name) = rejected_parameter(world, class) else {
        return Vec::new();
    };
    let mut notes = vec![localized!(
        "パラメーター {RESERVED}{name} は存在しないため、プロビジョニングは失敗する。",
        "There is no parameter {RESERVED}{name}, so provisioning will fail."
    )];
    notes.extend(nearest(name, real_names("parameters")).map(suggestion));
    notes
}

/// Returns a parameter's key without the [`RESERVED`] prefix, if it has that prefix but is not a
/// known parameter.
pub(super) fn unknown_reserved_name(key: &str) -> Option<&str> {
    key.strip_prefix(RESERVED)
        .filter(|name| real_names("parameters").all(|known| known != *name))
}

/// Only a CSI driver has the external-provisioner in front of it.
fn rejected_parameter<'c>(world: &World, class: &'c Object) -> Option<&'c str> {
    let mut keys = class.parameters().map(|(key, _)| key);
    let name = keys.find_map(|key| unknown_reserved_name(key))?;
    drivers::runs_csi(world, class.provisioner()).then_some(name)
}

/// Turns a new PV as the model prints it into the one that its provisioner would create.
pub(super) fn complete_volume(cluster: &Cluster, mut volume: Value) -> Value {
    let name = volume.name().to_owned();
    let class = cluster
        .store
        .class_of(&volume)
        .map_or(&Value::Null, |class| class);
    // The model has a driver of its own for regional disks.
    let provisioner = match class {
        Value::Null => volume.csi_driver().unwrap_or_default().to_owned(),
        class => class.provisioner().to_owned(),
    };
    let mut parameters = class.parameters();
    let fs_type = parameters.find(|(key, _)| key.to_lowercase().ends_with("fstype"));

    volume["metadata"] = json!({
        "annotations": {volume::PROVISIONED_BY: provisioner},
        "finalizers": [VOLUME_PROTECTION],
    });
    volume.set("/spec/mountOptions", class["mountOptions"].clone());
    volume.set("/spec/csi/fsType", fs_type.map(|(_, value)| value.clone()));
    // A handle that a reader could guess might already be in a PV of theirs.
    volume.set(
        volume::CSI_HANDLE,
        format!("vol-{}", suffix(hash(&name), 8)),
    );
    if provisioner.starts_with("filestore.") {
        let attributes = json!({"ip": FILESTORE_ADDRESS, "volume": name});
        volume.set(volume::CSI_ATTRIBUTES, attributes);
    }
    volume.set(volume::CSI_DRIVER, provisioner.as_str());
    if let Some(provisioner) = drivers::implementation(cluster, &provisioner) {
        platforms::replace_source(&mut volume, &name, provisioner);
    }
    volume
}
