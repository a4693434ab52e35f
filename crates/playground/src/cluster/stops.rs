//! Adds notes that explain why a PVC is not making progress, in cases where a real cluster would
//! behave the same but the reader might suspect a bug in the playground.

use super::{Cluster, platforms};
use crate::objects::{ClaimExt, ClassExt, ResourceExt, StorageExt};
use crate::store::{Kind, Object, Store};
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{ClaimId, ClaimMatcher, ClaimSpec, Volume};
use tsunagu_model::names::Name;

/// Adds a note when a Pending PVC would bind to an existing PV if it had not been given the default
/// class. This runs after a whole command, because a file may list the PV after the PVC, but before
/// the PVC is bound to another PV.
pub(super) fn explain_default_class(cluster: &mut Cluster) {
    let claims = pending_claims(&cluster.store);
    for note in Vec::from_iter(claims.filter_map(|claim| passed_over(cluster, claim))) {
        cluster.runtime.notes.say(note);
    }
}

/// Adds notes on what PVCs are still waiting for once the clock has caught up with a command: a
/// missing StorageClass, or a file system expansion.
pub(super) fn explain_waits(cluster: &mut Cluster) {
    let store = &cluster.store;
    let missing = pending_claims(store).filter_map(|claim| missing_class(store, claim));
    for note in missing.chain(online_expansion(store)) {
        cluster.runtime.notes.say(note);
    }
}

fn pending_claims(store: &Store) -> impl Iterator<Item = &Object> {
    store
        .list(Kind::CLAIM)
        .filter(|claim| claim.phase() == "Pending")
}

fn online_expansion(store: &Store) -> Option<Text> {
    let is_expanding = store
        .list(Kind::POD)
        .filter(|pod| pod.phase() == "Running")
        .flat_map(|pod| pod.claims())
        .filter_map(|(_, claim)| store.get(&claim))
        .any(|claim| claim.is("FileSystemResizePending"));
    is_expanding.then(|| {
        localized!(
            "PVC が新しいサイズになるのは、kubelet がファイルシステムを拡張した後だ。sleep 1m で時間を進められる。",
            "A PVC shows its new size once the kubelet has expanded the file system. To wait for that, run sleep 1m."
        )
    })
}

fn missing_class(store: &Store, claim: &Object) -> Option<Text> {
    let name = claim.class_name().filter(|name| !name.is_empty())?;
    if store.class_of(claim).is_some() || platforms::has_volume_of(store, name) {
        return None;
    }
    let classes = store.list(Kind::CLASS);
    let other = &classes
        .min_by_key(|class| !class.is_default_class())?
        .key
        .name;
    Some(localized!(
        "{name} という StorageClass も、そのクラスの PV もないため、PVC は Pending のままになる。このクラスターでは {other} などが使える (kubectl get sc)。",
        "There is no StorageClass {name}, and no PV of that class, so the PVC stays Pending. This cluster has others, such as {other} (kubectl get sc)."
    ))
}

/// Names a PV that a PVC would get, if it did not have the default class. A PVC that has asked for
/// that class needs no note.
fn passed_over(cluster: &Cluster, claim: &Object) -> Option<Text> {
    let class = cluster
        .store
        .class_of(claim)
        .filter(|class| class.is_default_class())?;
    if cluster.store.has_chosen_class(claim) || !claim.data_source().is_null() {
        return None;
    }
    let id = cluster.model.claim_id(claim)?;
    let wanted = &cluster.model.claim(id)?.spec;
    let volumes = cluster.model.volumes().map(|(_, volume)| volume);
    let fitting = Vec::from_iter(volumes.filter(|volume| fits(volume, id, wanted)));
    if fitting
        .iter()
        .any(|volume| volume.spec.class == wanted.class)
    {
        return None;
    }

    // A PV without a class is the most likely to be meant.
    let volume = &fitting
        .iter()
        .filter(|volume| !is_wanted_by_other(cluster, volume, id))
        .min_by_key(|volume| volume.spec.class.is_some())?
        .spec;
    let own_class = volume.class.as_ref().map_or("", Name::as_str);
    let (class, claim, volume) = (&class.key.name, &claim.key.name, &volume.name);
    Some(localized!(
        "PVC {claim} の StorageClass はデフォルトの {class} なので、PV {volume} にはバインドされない。その PV を使うには、storageClassName: \"{own_class}\" を指定して PVC を作り直す。",
        "The PVC {claim} has the default StorageClass {class}, so it does not bind to the PV {volume}. To use that PV, recreate the PVC with storageClassName: \"{own_class}\"."
    ))
}

/// Returns whether an unbound PVC other than `id` has the class of a PV, and can bind to it.
fn is_wanted_by_other(cluster: &Cluster, volume: &Volume, id: ClaimId) -> bool {
    cluster.model.claims().any(|(other, claim)| {
        let is_waiting = !claim.removed && !claim.bound;
        let has_class = claim.spec.class == volume.spec.class;
        other != id && is_waiting && has_class && fits(volume, other, &claim.spec)
    })
}

/// Returns whether a PVC could bind to a PV, if it had the class of that.
fn fits(volume: &Volume, id: ClaimId, claim: &ClaimSpec) -> bool {
    if !volume.exists() || !volume.is_unclaimed() {
        return false;
    }
    let spec = &ClaimSpec {
        class: volume.spec.class.clone(),
        ..claim.clone()
    };
    let matcher = ClaimMatcher { id, spec };
    match &claim.volume_name {
        Some(name) => *name == volume.spec.name && matcher.check_prebound(volume).is_ok(),
        None => matcher.check_match(volume, None).is_ok(),
    }
}
