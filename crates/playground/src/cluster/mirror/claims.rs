//! Mirrors PVCs: their binding, their size and their removal.

use super::{ModelStep, fields_of, release};
use crate::cluster::Cluster;
use crate::cluster::protection::CLAIM_PROTECTION;
use crate::json::{JsonExt, non_empty};
use crate::objects::{ClaimExt, ResourceExt, StorageExt, claim, meta};
use crate::store::{DeleteOptions, Kind, Object};
use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_model::cluster::{Claim, ClaimId, Event, EventKind, World};

/// Returns whether a condition of a PVC is one that the controllers leave alone.
pub(crate) fn is_custom_condition(condition: &Value) -> bool {
    let name = condition.text("/type");
    !name.contains("Resiz") && !name.contains("Modify")
}

pub(super) fn mirror(cluster: &mut Cluster, step: &ModelStep<'_>) {
    // The status of a PVC also shows fields of its PV.
    let with_changed_volume: BTreeSet<ClaimId> = super::volumes::changed(step)
        .filter_map(|(_, volume)| volume.claim)
        .collect();
    for (id, claim) in step.new.claims() {
        let old = step.old.and_then(|old| old.claim(id));
        if old != Some(claim) || with_changed_volume.contains(&id) {
            grow_disk(cluster, old, claim);
            mirror_claim(cluster, step, id, claim);
        }
    }
}

/// Converts a `ClaimPending` event to `ClaimLost` if the PVC's phase in the store is `Lost`. This
/// happens to a PVC created from an exported manifest: its annotation says that it has been bound,
/// which the model does not know.
pub(super) fn as_loss(cluster: &Cluster, event: &Event) -> Option<Event> {
    let id = event
        .refs
        .claim
        .filter(|_| event.kind == EventKind::ClaimPending)?;
    let object = cluster.model.claim_object(&cluster.store, id);
    object.filter(|object| object.phase() == "Lost")?;
    let name = cluster.model.claim(id)?.spec.volume_name.as_ref()?;

    let mut loss = event.clone();
    loss.kind = EventKind::ClaimLost;
    loss.refs.volume = cluster.model.volume_named(name);
    Some(loss)
}

/// Gives the files more room once the model has finished an expansion.
fn grow_disk(cluster: &mut Cluster, old: Option<&Claim>, claim: &Claim) {
    if let (Some(volume), Some(size)) = (claim.volume, &claim.capacity)
        && let Some(old_size) = old.and_then(|old| old.capacity.as_ref())
        && old_size != size
    {
        cluster.runtime.resize(volume, size);
    }
}

fn mirror_claim(cluster: &mut Cluster, step: &ModelStep<'_>, id: ClaimId, claim: &Claim) {
    let Some(object) = cluster.model.claim_object(&cluster.store, id) else {
        return;
    };
    if claim.removed {
        return release(&mut cluster.store, &object.key, CLAIM_PROTECTION);
    }
    if claim.deletion_requested_at.is_some() {
        cluster.store.delete(&object.key, DeleteOptions::default());
    }

    let mut printed = step.print(Kind::CLAIM, &object.key.namespace, &claim.spec.name);
    complete_status(&mut printed, &object, claim, step.new);
    let mut owned = vec![claim::SELECTED_NODE, claim::VOLUME_NAME, meta::STATUS];
    // A class that the deprecated annotation names never reaches the spec.
    if object.class_name().is_none() {
        owned.push(claim::CLASS_NAME);
    }
    let mut fields = fields_of(&printed, &owned);
    // These two are never removed.
    if let Some(completed) = printed.at(claim::BIND_COMPLETED).as_str() {
        fields.push((claim::BIND_COMPLETED, completed.into()));
    }
    if object.volume_name().is_none() && printed.volume_name().is_some() {
        fields.push((claim::BOUND_BY_CONTROLLER, "yes".into()));
    }
    cluster.store.set(&object.key, fields);
}

/// Adds to a printed status what only the `object` or the PV knows.
fn complete_status(printed: &mut Value, object: &Object, claim: &Claim, world: &World) {
    let custom = object
        .conditions()
        .iter()
        .filter(|condition| is_custom_condition(condition));
    let own = printed.conditions().iter().cloned();
    let own = own.map(|condition| object.with_transition_time(condition, world.now()));
    printed.set(meta::CONDITIONS, non_empty(custom.cloned().chain(own)));
    add_allocation(printed, object);

    if let Some(volume) = claim.volume.and_then(|id| world.volume(id))
        && printed.phase() == "Bound"
    {
        let modes = volume.spec.access_modes.iter().map(|mode| mode.as_str());
        printed.set("/status/accessModes", modes.collect::<Value>());
    } else if object.at(claim::BIND_COMPLETED).is_string() {
        // That includes an exported PVC, which claims to have been bound.
        printed.set(meta::PHASE, "Lost");
    }
}

/// Adds the size that the last expansion has asked for, and whether that still waits for the node.
fn add_allocation(printed: &mut Value, object: &Object) {
    const SIZE: &str = "/status/allocatedResources/storage";
    printed.set(SIZE, object.at(SIZE).clone());
    if printed.is("FileSystemResizePending") {
        printed.set(SIZE, object.requested_storage().clone());
        printed.set(
            "/status/allocatedResourceStatuses/storage",
            "NodeResizePending",
        );
    }
}
