//! Explains with a note the stops at which a real cluster would stop too, but that look like a fault
//! of the playground.

use super::{Cluster, convert, platforms};
use crate::json::JsonExt;
use crate::objects::selector::selects;
use crate::objects::{ClaimExt, ClassExt, ResourceExt, StorageExt, VolumeExt, WorkloadExt, meta};
use crate::store::{Kind, Object, Store};
use tsunagu_i18n::{Text, localized};

/// Names the PVs that the default class keeps from new PVCs. This runs after a whole command, whose
/// file may have the PV after the PVC, but before they are bound to others.
pub(super) fn explain_default_class(cluster: &mut Cluster) {
    let store = &cluster.store;
    for note in pending_claims(store).filter_map(|claim| passed_over(store, claim)) {
        cluster.runtime.notes.say(note);
    }
}

/// Says what PVCs still wait for once the clock has caught up with a command.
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
            "A PVC shows its new size once the kubelet has expanded the file system. sleep 1m lets that time pass."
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

/// Names a PV that a PVC would have got, if it had not been given the default class.
fn passed_over(store: &Store, claim: &Object) -> Option<Text> {
    let class = store
        .class_of(claim)
        .filter(|class| class.is_default_class())?;
    let is_chosen = claim
        .text(meta::LAST_APPLIED)
        .contains("\"storageClassName\"");
    if is_chosen || !claim.data_source().is_null() {
        return None;
    }
    let mut fitting = store
        .list(Kind::VOLUME)
        .filter(|volume| volume.claim_ref().is_null() && fits(volume, claim));
    if fitting
        .clone()
        .any(|volume| volume.class_name() == claim.class_name())
    {
        return None;
    }

    let volume = fitting.next()?;
    let own_class = volume.class_name().unwrap_or_default();
    let (class, claim, volume) = (&class.key.name, &claim.key.name, &volume.key.name);
    Some(localized!(
        "PVC {claim} にはデフォルトの StorageClass {class} が付いたため、PV {volume} にはバインドされない。その PV を使うには、storageClassName: \"{own_class}\" を指定して PVC を作り直す。",
        "The PVC {claim} got the default StorageClass {class}, so it does not bind to the PV {volume}. To use that, create the PVC again with storageClassName: \"{own_class}\"."
    ))
}

/// Returns whether a PV has all that a PVC asks for apart from its class.
fn fits(volume: &Object, claim: &Object) -> bool {
    let (offered, wanted) = (convert::volume(volume), convert::claim(claim));
    wanted.volume_name.is_none_or(|name| name == offered.name)
        && offered.size >= wanted.size
        && offered.block == wanted.block
        && wanted
            .access_modes
            .iter()
            .all(|mode| offered.access_modes.contains(mode))
        && selects(claim.selector(), volume)
}
