//! Turns a user's new or changed PV into commands of the model.
//!
//! A manually created PV can name any disk and any PVC, and most ways to rescue data rely on that.
//! A change that the model cannot represent is refused as not simulated.

use crate::cluster::{Cluster, convert, drivers};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::{ClaimExt, ResourceExt, VolumeExt};
use crate::runtime::Source;
use crate::store::{Kind, Object, Store};
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{ClaimRef, Command, CsiDriver, Operation, VolumeId, VolumeSpec};
use tsunagu_model::names::Name;

/// Installs the driver of a new PV, and returns the command that creates it.
pub(super) fn prepare_creation(cluster: &mut Cluster, volume: &Object) -> Result<Command> {
    let mut spec = convert::volume(volume);
    // Kubernetes itself can delete a host path, but only this kind.
    if volume.text("/spec/hostPath/path").starts_with("/tmp/") {
        spec.driver = Name::new_unchecked(drivers::HOST_PATH_DELETER);
        let driver = CsiDriver::file(spec.driver.clone());
        cluster.model.install_driver(driver);
    }
    drivers::install(cluster, spec.driver.as_str());
    if let Source::Disk(disk) = Source::of(volume.spec()) {
        identify_disk(cluster, &disk, &mut spec)?;
    }
    resume_detaching(cluster, &spec.name);

    if volume.claim_uid().is_none_or(str::is_empty) {
        return Ok(Command::CreateVolume(spec));
    }
    let Some(claim) = referenced_claim(&cluster.store, volume) else {
        return Ok(Command::CreateReleasedVolume(spec));
    };
    // A Lost PVC takes its PV back by itself.
    if claim.phase() == "Lost" {
        spec.claim_ref = None;
    }
    Ok(Command::CreateVolume(spec))
}

/// Gives a spec the handle and the affinity by which the model knows its disk, if it does. Refuses a
/// disk that is gone, or that is in another zone than the PV says.
fn identify_disk(cluster: &Cluster, disk: &str, spec: &mut VolumeSpec) -> Result {
    // In the model, the handle of a provisioned disk is the name of its PV, so this one may be taken.
    let mut volumes = cluster.model.volumes();
    if volumes.any(|(_, other)| other.spec.handle == spec.handle) {
        spec.handle = disk.into();
    }

    for id in cluster.runtime.volumes_on(disk) {
        let Some(other) = cluster.model.volume(id).map(|other| &other.spec) else {
            continue;
        };
        spec.handle = other.handle.clone();
        // Without an affinity, the pods happen to start where the disk is.
        if spec.node_affinity.is_none() {
            spec.node_affinity = other.node_affinity.clone();
        }
        if spec.node_affinity != other.node_affinity || cluster.runtime.is_destroyed(id) {
            return Err(Error::NotSimulated(localized!(
                "削除済みのディスクか、nodeAffinity が異なるディスクを指す PV",
                "a PV for a disk that was deleted or has another nodeAffinity"
            )));
        }
    }
    Ok(())
}

/// Lets the external-attacher go on with the earlier PVs of a name, which it can now find again.
fn resume_detaching(cluster: &mut Cluster, name: &Name) {
    let volumes = cluster.model.volumes();
    let namesakes: Vec<VolumeId> = volumes
        .filter(|(_, volume)| volume.spec.name == *name)
        .map(|(id, _)| id)
        .collect();
    for id in namesakes {
        cluster.model.set_stalled(Operation::Detach(id), false);
    }
}

pub(super) fn commands_for_update(
    store: &Store,
    id: VolumeId,
    old: &Object,
    new: &Object,
) -> Result<Vec<Command>> {
    if old.node_affinity() != new.node_affinity() {
        return Err(new.key.not_simulated("spec.nodeAffinity"));
    }
    let spec = convert::volume(new);
    let is_same = |field| new.claim_ref()[field] == old.claim_ref()[field];
    let rebinding = if ["namespace", "name", "uid"].into_iter().all(is_same) {
        None
    } else if old.is_terminating() {
        // The controllers would race to bind it again and to remove it.
        return Err(new.key.not_simulated("spec.claimRef"));
    } else {
        Some(rebind(store, id, new, spec.claim_ref.clone())?)
    };

    let mut commands = vec![
        Command::SetReclaimPolicy(id, spec.reclaim_policy),
        Command::UpdateVolume(id, spec.into()),
    ];
    commands.extend(rebinding);
    Ok(commands)
}

/// Returns the command that gives a PV its new `claimRef`, which is `target` in the model's terms.
fn rebind(
    store: &Store,
    id: VolumeId,
    volume: &Object,
    target: Option<ClaimRef>,
) -> Result<Command> {
    let clear = Command::ClearClaimRef {
        volume: id,
        uid_only: false,
    };
    let Some(target) = target else {
        return Ok(clear);
    };
    let reference = volume.claim_ref();
    let claim =
        referenced_claim(store, volume).filter(|claim| reference["name"] == *claim.key.name);

    // A Lost PVC takes its PV back by itself.
    let is_own_lost_claim =
        |claim: &Object| claim.phase() == "Lost" && claim.volume_name() == Some(&volume.key.name);
    if claim.is_some_and(is_own_lost_claim) {
        return Ok(clear);
    }
    let has_stale_uid = claim.is_none() && !volume.claim_uid().is_none_or(str::is_empty);
    if has_stale_uid || !reference["namespace"].is_string() {
        return Err(Error::NotSimulated(localized!(
            "claimRef の変更 (uid が古いか、namespace と name がない場合)",
            "a new claimRef with an old uid, or without a namespace and name"
        )));
    }
    Ok(Command::SetClaimRef(id, target))
}

/// Returns the PVC whose UID is in the `claimRef` of a PV.
fn referenced_claim<'s>(store: &'s Store, volume: &Object) -> Option<&'s Object> {
    let uid = volume.claim_uid()?;
    store.list(Kind::CLAIM).find(|claim| claim.uid() == uid)
}
