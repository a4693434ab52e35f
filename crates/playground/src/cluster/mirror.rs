//! Writes what the model has done to the store and to the runtime. This stands for the writes of
//! the components that the model simulates.
//!
//! It compares the model with a copy from the previous mirroring, and has [`tsunagu_printer`] print
//! manifests for the objects that differ. From those manifests it copies only the fields that
//! [the model owns](super::adapter).

mod attachments;
mod claims;
mod nodes;
mod volumes;

pub(crate) use claims::is_custom_condition;

use super::adapter::WorldDiff;
use super::drivers::HOST_PATH_DELETER;
use super::evictions::Eviction;
use super::{Cluster, handover, protection};
use crate::json::JsonExt;
use crate::objects::{ClassExt, ResourceExt, pod};
use crate::store::{DeleteOptions, Key, Kind, Notice, Store};
use serde_json::Value;
use std::cell::OnceCell;
use tsunagu_model::cluster::{Event, EventKind, Pod, PodId, Rule, World};
use tsunagu_model::names::Name;
use tsunagu_printer::Printer;
use tsunagu_printer::yaml::event_manifests;

/// Mirrors a step of the model, and syncs the pods that are queued. A step without events has
/// changed no object, so there is nothing to mirror.
pub(super) fn after_step(cluster: &mut Cluster) {
    if cluster.model.has_unmirrored_events() {
        mirror_model(cluster);
    }
    sync_pods(cluster);
}

/// Mirrors a step that follows a change by a user, and also syncs the pods that the change can
/// affect.
pub(super) fn after_user(cluster: &mut Cluster) {
    mirror_model(cluster);
    cluster.runtime.mark_affected(&cluster.store);
    sync_pods(cluster);
}

fn mirror_model(cluster: &mut Cluster) {
    let WorldDiff { new, old } = cluster.model.take_diff();
    let step = ModelStep {
        new: &new,
        old: old.as_deref(),
        printer: OnceCell::new(),
    };
    // A new PV refers to the version of its PVC.
    claims::mirror(cluster, &step);
    volumes::mirror(cluster, &step);
    // A node names its volumes by their handles, which only their PVs have.
    nodes::mirror(cluster, &step);
    attachments::mirror(cluster, &step);

    // An event needs its object, and a pod without a grace period is removed in the same step.
    for event in cluster.model.take_events().iter() {
        apply_to_machines(cluster, event);
        record(cluster, event);
    }
    for (id, pod) in step.new.pods() {
        if step.old.and_then(|old| old.pod(id)) != Some(pod) {
            mirror_pod(cluster, id, pod);
        }
    }
}

/// Has the kubelets sync the marked pods, and tells the model what they have found.
fn sync_pods(cluster: &mut Cluster) {
    let Cluster {
        store,
        runtime,
        model,
        ..
    } = cluster;
    for id in runtime.take_dirty_pods() {
        let object = model.pod_object(store, id);
        for command in runtime.sync_pod(store, model, id, object) {
            model.notify(&command);
        }
    }
}

/// The model before and after the steps that are being mirrored.
struct ModelStep<'a> {
    new: &'a World,
    /// `None` if every object counts as changed.
    old: Option<&'a World>,
    /// Most steps change only pods, which do not need it.
    printer: OnceCell<Printer>,
}

impl ModelStep<'_> {
    /// Returns the manifests that the model's objects of a kind would have.
    fn print_all(&self, kind: Kind) -> Vec<Value> {
        self.printer().manifests(kind.name(), |_| true)
    }

    /// Returns the manifest of one object, or null if the model has removed it.
    fn print(&self, kind: Kind, namespace: &str, name: &Name) -> Value {
        let namesakes = self.printer().manifests(kind.name(), |other| other == name);
        let mut namesakes = namesakes.into_iter();
        let found = namesakes.find(|manifest| manifest.namespace() == namespace);
        found.unwrap_or_default()
    }

    fn printer(&self) -> &Printer {
        self.printer.get_or_init(|| Printer::new(self.new, &[]))
    }
}

/// Returns these fields of a printed manifest for [`Store::set`], which removes those that it lacks.
fn fields_of<'p>(printed: &Value, fields: &[&'p str]) -> Vec<(&'p str, Value)> {
    let value_of = |field: &&'p str| (*field, printed.at(field).clone());
    fields.iter().map(value_of).collect()
}

/// Ends the deletion of a PVC or a PV that the model has removed. Another finalizer may keep it.
fn release(store: &mut Store, key: &Key, protection: &str) {
    store.delete(key, DeleteOptions::default());
    store.remove_finalizer(key, protection);
}

/// Writes the node and the deletion of a pod. Its kubelet writes its status.
fn mirror_pod(cluster: &mut Cluster, id: PodId, pod: &Pod) {
    cluster.runtime.mark_changed(id);
    let Some(object) = cluster.pod_object(id) else {
        return;
    };
    let node = pod.node_id().and_then(|node| cluster.model.node(node));
    let node_name = node.map(|node| node.spec.name.as_str());
    cluster
        .store
        .set(&object.key, [(pod::NODE_NAME, node_name.into())]);

    if pod.deletion_requested_at.is_some() || pod.removed {
        // The model does not know that the kubelet cannot remove the pod's directory yet.
        let is_stuck = node.is_some_and(|node| node.is_reachable())
            && !cluster.runtime.user_mounts(&cluster.model, id).is_empty();
        let options = if pod.removed && !is_stuck {
            DeleteOptions::IMMEDIATE
        } else {
            DeleteOptions::default()
        };
        cluster.store.delete(&object.key, options);
    }
}

/// Carries out the events that destroy a disk or a node's processes. [`claims`] lets a disk grow.
fn apply_to_machines(cluster: &mut Cluster, event: &Event) {
    let keeps_files = |volume| {
        let driver = cluster.model.driver_of(volume);
        driver.is_some_and(|driver| driver.name.as_str() == HOST_PATH_DELETER)
    };
    match (event.kind, event.refs.volume, event.refs.node) {
        (EventKind::VolumeDeleted, Some(volume), _) if !keeps_files(volume) => {
            cluster.runtime.destroy(&cluster.model, volume);
            if let Some(object) = cluster.model.volume_object(&cluster.store, volume) {
                protection::release_from_provisioner(cluster, &object);
            }
        }
        (EventKind::PoweredOff, _, Some(node)) => cluster.runtime.power_off(node),
        _ => {}
    }
}

/// Records the Events that a real cluster would for an event of the model.
fn record(cluster: &mut Cluster, event: &Event) {
    // The kubelet reports these for each container.
    if matches!(event.kind, EventKind::Running | EventKind::Stopped) {
        return;
    }
    if event.kind == EventKind::VolumeNotDeleted && event.refs.rule == Some(Rule::NoDeleter) {
        return volumes::record_failure(cluster, event);
    }
    // The model has no event for the start of an attempt that fails at once.
    if event.kind == EventKind::ProvisioningFailed {
        let mut attempt = event.clone();
        attempt.kind = EventKind::Provisioning;
        record(cluster, &attempt);
    }
    let names = provisioner_names(cluster, event);
    let rename = |text: &str| match &names {
        Some((driver, provisioner)) => text.replace(driver.as_str(), provisioner),
        None => text.to_owned(),
    };
    let loss = claims::as_loss(cluster, event);
    for manifest in event_manifests(&cluster.model, loss.as_ref().unwrap_or(event)) {
        let about = &manifest["involvedObject"];
        let Some(kind) = Kind::new(about.text("/kind")) else {
            continue;
        };
        let key = kind.key(about.text("/namespace"), about.text("/name"));
        let mut notice = Notice {
            is_warning: manifest["type"] == "Warning",
            reason: manifest.text("/reason"),
            source: &rename(manifest.text("/source/component")),
            message: manifest.text("/message").into(),
        };
        match notice.reason {
            "ExternalProvisioning" if let Some((_, provisioner)) = &names => {
                handover::annotate(&mut cluster.store, &key, provisioner);
                notice.message = rename(&notice.message);
            }
            "TaintManagerEviction" => cluster.mark_disruption_target(&key, Eviction::Taint),
            _ => {}
        }
        cluster.store.record(&key, notice);
    }
}

/// Returns the model's driver for the class of an event's PVC, and the provisioner that the class
/// names. They differ for regional disks, and for a stand-in.
fn provisioner_names(cluster: &Cluster, event: &Event) -> Option<(Name, String)> {
    let name = cluster
        .model
        .claim(event.refs.claim?)?
        .spec
        .class
        .as_ref()?;
    let mut classes = cluster.model.classes().iter();
    let driver = classes.find(|class| class.name == *name)?.driver.clone();
    let class = cluster.store.get(&Kind::CLASS.key("", name.as_str()))?;
    Some((driver, class.provisioner().into()))
}
