//! Mirrors the objects of the CSI machinery: VolumeAttachments, CSIDrivers and CSINodes.

use super::{ModelStep, fields_of};
use crate::cluster::protection::attacher_finalizer;
use crate::cluster::{Cluster, drivers};
use crate::json::{JsonExt, non_empty};
use crate::objects::{ResourceExt, meta};
use crate::store::validate::normalize;
use crate::store::{DeleteOptions, Key, Kind, Store};
use serde_json::{Value, json};
use tsunagu_model::cluster::World;

pub(super) fn mirror(cluster: &mut Cluster, step: &ModelStep<'_>) {
    let (new, old) = (step.new, step.old);
    if old.is_none_or(|old| old.attachments() != new.attachments()) {
        // The spec of an attachment stays, even if the model forgets its PV.
        let printed = step.print_all(Kind::ATTACHMENT);
        replace_all(&mut cluster.store, Kind::ATTACHMENT, printed, meta::STATUS);
    }
    // Drivers are only ever added, so counting is enough to notice them.
    let counts = |world: &World| {
        let nodes = world.nodes().filter(|(_, node)| node.removed_at.is_none());
        (world.drivers().len(), nodes.count())
    };
    if old.is_none_or(|old| counts(old) != counts(new)) {
        mirror_drivers(&mut cluster.store, step);
    }
}

/// Lists only the drivers that run and use CSI.
fn mirror_drivers(store: &mut Store, step: &ModelStep<'_>) {
    const DRIVERS: &str = "/spec/drivers";
    for driver in step.print_all(Kind::CSI_DRIVER) {
        let key = Kind::CSI_DRIVER.key("", driver.name());
        if drivers::runs_csi(step.new, &key.name) && store.get(&key).is_none() {
            store.create(&key, json!({"spec": driver.spec()}));
        }
    }

    let mut nodes = step.print_all(Kind::CSI_NODE);
    for node in &mut nodes {
        let all = node.items(DRIVERS).iter();
        let running = all.filter(|driver| drivers::runs_csi(step.new, driver.text("/name")));
        let registered = running.map(|driver| with_topology_key(driver, step.new));
        node.set(DRIVERS, non_empty(registered));
    }
    replace_all(store, Kind::CSI_NODE, nodes, meta::SPEC);
}

/// Completes the entry of a driver in a CSINode with the label that says where a volume can go.
fn with_topology_key(entry: &Value, world: &World) -> Value {
    let name = entry.text("/name");
    let mut drivers = world.drivers().iter();
    let driver = drivers.find(|driver| driver.name.as_str() == name);
    let key = driver.and_then(|driver| driver.topology_key.as_deref());
    let mut entry = entry.clone();
    entry.set("/topologyKeys", non_empty(key));
    entry
}

/// Makes the objects of a cluster-scoped kind the `printed` ones. Of one that exists already, only
/// `field` changes.
fn replace_all(store: &mut Store, kind: Kind, printed: Vec<Value>, field: &str) {
    let is_gone = |name: &str| printed.iter().all(|manifest| manifest.name() != name);
    for gone in store.select(kind, |object| is_gone(&object.key.name)) {
        store.delete(&gone.key, DeleteOptions::default());
        store.set(&gone.key, [(meta::FINALIZERS, Value::Null)]);
    }
    for manifest in printed {
        write(store, &kind.key("", manifest.name()), manifest, field);
    }
}

fn write(store: &mut Store, key: &Key, mut manifest: Value, field: &str) {
    let is_deleted = manifest.is_terminating();
    let attacher = manifest.at("/spec/attacher").as_str();
    let finalizers = attacher.map(|name| [attacher_finalizer(name)]);
    manifest["metadata"] = json!({"finalizers": finalizers});
    normalize(key, &mut manifest);

    // A volume that comes back to a node gets a new attachment of the same name.
    let is_same = store
        .get(key)
        .is_some_and(|old| is_deleted || !old.is_terminating());
    if is_same {
        store.set(key, fields_of(&manifest, &[field]));
    } else {
        store.create(key, manifest);
    }
    if is_deleted {
        store.delete(key, DeleteOptions::default());
    }
}
