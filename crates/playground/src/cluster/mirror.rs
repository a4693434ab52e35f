//! The adapter's second half, which writes what the model has done to the store.

use super::Cluster;
use super::platforms::replace_source;
use crate::json::{JsonExt, non_empty};
use crate::objects::values::format_resource;
use crate::objects::{
    ClaimExt, ClassExt, PodExt, ResourceExt, VolumeExt, claim, meta, node, pod, volume,
};
use crate::runtime::{FILESTORE_ADDRESS, NODE_RESOURCES, VERSION, node_address};
use crate::seeds::{hash, suffix};
use crate::store::validate::normalize;
use crate::store::{DeleteOptions, Key, Kind, Notice, Object};
use serde_json::{Value, json};
use std::cell::LazyCell;
use std::rc::Rc;
use tsunagu_model::cluster::{
    Claim, ClaimId, Event, EventKind, Operation, Pod, PodId, Volume, VolumeId, World,
};
use tsunagu_model::names::Name;
use tsunagu_printer::Printer;
use tsunagu_printer::yaml::event_manifests;

const CLAIM_PROTECTION: &str = "kubernetes.io/pvc-protection";
const VOLUME_PROTECTION: &str = "kubernetes.io/pv-protection";

/// Returns whether a condition of a PVC is one that the controllers leave alone.
pub(crate) fn is_custom_condition(condition: &Value) -> bool {
    let name = condition.text("/type");
    !name.contains("Resiz") && !name.contains("Modify")
}

/// Returns whether a PVC has a finalizer that the model and the garbage collector do not know.
fn has_foreign_finalizer(object: &Object) -> bool {
    let known = [CLAIM_PROTECTION, "foregroundDeletion", "orphan"];
    object
        .finalizers()
        .iter()
        .any(|it| !known.contains(&it.text("")))
}

/// Returns whether a pod keeps a PVC from being removed. Once shut down, it lets its own ones go.
pub(super) fn protects(pod: &Object, claim: &Key) -> bool {
    pod.node_name().is_some()
        && pod.claims().any(|(volume, key)| {
            key == *claim && !(pod.is_past_grace() && volume["ephemeral"].is_object())
        })
}

fn key_of(kind: Kind, manifest: &Value) -> Key {
    kind.key(manifest.namespace(), manifest.name())
}

impl Cluster {
    /// Returns the index of the object that has this name in the model.
    pub(super) fn index_by_name(&self, key: &Key) -> Option<u32> {
        let [namespace, name] = &[&key.namespace, &key.name].map(|it| Name::new_unchecked(it));
        let index = match key.kind {
            Kind::POD => self.world.pod_named(namespace, name).map(|id| id.index()),
            Kind::CLAIM => self.world.claim_named(namespace, name).map(|id| id.index()),
            Kind::VOLUME => self.world.volume_named(name).map(|id| id.index()),
            Kind::NODE => self.world.node_named(name).map(|id| id.index()),
            _ => None,
        };
        index.map(|it| it as u32)
    }

    /// Remembers which object of the model a new object stands for.
    pub(super) fn link(&mut self, object: &Object) {
        if let Some(index) = self.index_by_name(&object.key) {
            Rc::make_mut(&mut self.ids).insert(object.uid().into(), index);
        }
    }

    /// Returns the object with this key, unless it stands for another object of the model.
    fn linked(&self, key: &Key, index: usize) -> Option<Object> {
        self.store
            .get(key)
            .filter(|it| self.id(it) == Some(index as u32))
            .cloned()
    }

    pub(crate) fn pod_object(&self, id: PodId) -> Option<Object> {
        let pod = self.world.pod(id)?;
        self.linked(
            &Kind::POD.key(pod.spec.namespace.as_str(), pod.name.as_str()),
            id.index(),
        )
    }

    pub(super) fn add(&mut self, key: &Key, manifest: Value) -> Object {
        let object = self.store.create(key, manifest);
        self.link(&object);
        object
    }

    /// Updates the objects that differ from the last call. After a change by a user, the
    /// controllers also look at what only the store knows.
    pub(super) fn mirror(&mut self, is_changed: bool) {
        let events = std::mem::take(&mut self.unmirrored);
        if is_changed || !events.is_empty() {
            let world = Rc::new(self.world.clone());
            let old = self.mirrored.replace(world.clone());
            self.mirror_objects(&world, old.as_deref());
        }
        for event in &events {
            self.mirror_event(event);
        }
        self.history
            .extend((!events.is_empty()).then(|| events.into()));
        if is_changed {
            self.runtime.mark_affected(&self.store);
        }
        for id in self.runtime.take_dirty_pods() {
            let object = self.pod_object(id);
            for command in self
                .runtime
                .sync_pod(&mut self.store, &self.world, id, object)
            {
                self.notify(&command);
            }
        }
    }

    fn mirror_objects(&mut self, world: &World, old: Option<&World>) {
        // Most steps change only pods, which do not need it.
        let printer = LazyCell::new(|| Printer::new(world, &[]));
        let nodes = Vec::from_iter(
            world
                .nodes()
                .filter(|(id, it)| old.and_then(|old| old.node(*id)) != Some(it)),
        );
        let volumes = Vec::from_iter(
            world
                .volumes()
                .filter(|(id, it)| old.and_then(|old| old.volume(*id)) != Some(it)),
        );
        let claims = world.claims().filter(|(id, it)| {
            old.and_then(|old| old.claim(*id)) != Some(it)
                || volumes.iter().any(|(_, it)| it.claim == Some(*id))
        });
        let printed = |kind: Kind, namespace: &str, name: &Name| {
            let mut all = printer.manifests(kind.name(), |it| it == name).into_iter();
            all.find(|it| it.namespace() == namespace)
                .unwrap_or_default()
        };
        for (id, node) in nodes {
            let was = old.and_then(|old| old.node(id));
            if was.is_some_and(|was| {
                (was.is_reachable(), was.is_ready()) != (node.is_reachable(), node.is_ready())
            }) {
                for pod in &node.pods {
                    self.runtime.mark_dirty(*pod);
                }
            }
            if node.removed_at.is_none() {
                self.mirror_node(id.index(), printed(Kind::NODE, "", &node.spec.name));
            }
        }
        for (id, claim) in claims {
            let was = old
                .and_then(|old| old.claim(id))
                .and_then(|it| it.capacity.as_ref());
            if let (Some(volume), Some(size)) = (
                claim.volume,
                claim
                    .capacity
                    .as_ref()
                    .filter(|it| was.is_some_and(|was| was != *it)),
            ) {
                self.runtime.resize(volume, size);
            }
            self.mirror_claim(
                id,
                claim,
                printed(Kind::CLAIM, claim.spec.namespace.as_str(), &claim.spec.name),
            );
        }
        for (id, volume) in volumes {
            self.mirror_volume(id, volume, printed(Kind::VOLUME, "", &volume.spec.name));
        }
        for (id, pod) in world
            .pods()
            .filter(|(id, it)| old.and_then(|old| old.pod(*id)) != Some(it))
        {
            self.mirror_pod(id, pod);
        }
        if old.is_none_or(|old| old.attachments() != world.attachments()) {
            self.mirror_list(
                Kind::ATTACHMENT,
                printer.manifests(Kind::ATTACHMENT.name(), |_| true),
            );
        }
        let shape = |world: &World| {
            (
                world.drivers().len(),
                world
                    .nodes()
                    .filter(|(_, it)| it.removed_at.is_none())
                    .count(),
            )
        };
        if old.map(shape) != Some(shape(world)) {
            self.mirror_drivers(&printer);
        }
    }

    /// Makes the objects of a kind those of the model.
    fn mirror_list(&mut self, kind: Kind, manifests: Vec<Value>) {
        let names = Vec::from_iter(manifests.iter().map(|it| key_of(kind, it)));
        for gone in Vec::from_iter(
            self.store
                .list(kind)
                .filter(|it| !names.contains(&it.key))
                .cloned(),
        ) {
            self.store.delete(&gone.key, DeleteOptions::default());
            self.store.set(&gone.key, [(meta::FINALIZERS, Value::Null)]);
        }
        for (key, mut manifest) in names.iter().zip(manifests) {
            let is_deleted = manifest.at(meta::DELETION_TIMESTAMP).is_string();
            let attacher = manifest.at("/spec/attacher").as_str();
            let finalizers =
                attacher.map(|it| [format!("external-attacher/{}", it.replace('.', "-"))]);
            manifest["metadata"] = json!({"finalizers": finalizers});
            normalize(key, &mut manifest);
            match self.store.get(key) {
                Some(old) if is_deleted || !old.is_terminating() => {
                    // The spec of an attachment stays, even if the model forgets its PV.
                    let field = if kind == Kind::ATTACHMENT {
                        meta::STATUS
                    } else {
                        meta::SPEC
                    };
                    self.store.set(key, [(field, manifest.at(field).clone())]);
                }
                _ => drop(self.store.create(key, manifest)),
            }
            if is_deleted {
                self.store.delete(key, DeleteOptions::default());
            }
        }
    }

    /// Lists only the drivers that are installed and use CSI.
    fn mirror_drivers(&mut self, printer: &Printer) {
        let mut drivers = printer.manifests(Kind::CSI_DRIVER.name(), |_| true);
        drivers.retain(|it| self.has_csi_driver(it.name()));
        let mut nodes = printer.manifests(Kind::CSI_NODE.name(), |_| true);
        for node in &mut nodes {
            node.set(
                "/spec/drivers",
                non_empty(
                    node.items("/spec/drivers")
                        .iter()
                        .filter(|it| self.has_csi_driver(it.text("/name")))
                        .cloned(),
                ),
            );
        }
        for driver in drivers {
            let key = key_of(Kind::CSI_DRIVER, &driver);
            if self.store.get(&key).is_none() {
                self.store.create(&key, json!({"spec": driver["spec"]}));
            }
        }
        self.mirror_list(Kind::CSI_NODE, nodes);
    }

    fn mirror_node(&mut self, index: usize, mut printed: Value) {
        let key = key_of(Kind::NODE, &printed);
        printed.set(
            "/status/addresses",
            json!([{"type": "InternalIP", "address": node_address(index)}]),
        );
        printed.set("/status/nodeInfo/kubeletVersion", VERSION);
        let capacity = NODE_RESOURCES.map(|(name, it)| (name, format_resource(it * 1000)));
        printed.set("/status/allocatable", Value::from_iter(capacity.clone()));
        printed.set("/status/capacity", Value::from_iter(capacity));
        let heartbeat = node::HEARTBEAT;
        let Some(old) = self.store.get(&key) else {
            return drop(self.add(&key, printed));
        };
        // As in a real cluster, a heartbeat alone does not change the object.
        let now = printed.at(heartbeat).clone();
        printed.set(heartbeat, old.at(heartbeat).clone());
        if printed["status"] != old["status"] {
            printed.set(heartbeat, now);
        }
        self.store.set(
            &key,
            [meta::SPEC, meta::STATUS].map(|it| (it, printed.at(it).clone())),
        );
    }

    /// Follows the deletion of a PVC or a PV. Returns whether it still exists in the model.
    fn mirror_deletion(
        &mut self,
        key: &Key,
        is_requested: bool,
        is_removed: bool,
        finalizer: &str,
    ) -> bool {
        if is_requested || is_removed {
            self.store.delete(key, DeleteOptions::default());
        }
        if is_removed {
            self.store.remove_finalizer(key, finalizer);
        }
        !is_removed
    }

    fn mirror_claim(&mut self, id: ClaimId, claim: &Claim, mut printed: Value) {
        let key = Kind::CLAIM.key(claim.spec.namespace.as_str(), claim.spec.name.as_str());
        let Some(object) = self.linked(&key, id.index()) else {
            return;
        };
        if !self.mirror_deletion(
            &key,
            claim.deletion_requested_at.is_some(),
            claim.removed,
            CLAIM_PROTECTION,
        ) {
            return;
        }
        let mut conditions = object.conditions().to_vec();
        conditions.retain(is_custom_condition);
        conditions.extend_from_slice(printed.conditions());
        printed.set(meta::CONDITIONS, non_empty(conditions));
        let volume = claim.volume.and_then(|id| self.world.volume(id));
        if let Some(volume) = volume.filter(|_| printed.phase() == "Bound") {
            printed.set(
                "/status/accessModes",
                Value::from_iter(volume.spec.access_modes.iter().map(|it| it.as_str())),
            );
        } else if object.at(claim::BIND_COMPLETED).is_string() {
            // That includes an exported PVC, which claims to have been bound.
            printed.set(meta::PHASE, "Lost");
        }
        let is_chosen = object.volume_name().is_none() && printed.volume_name().is_some();
        printed.set(claim::BOUND_BY_CONTROLLER, is_chosen.then_some("yes"));
        let kept = [claim::BIND_COMPLETED, claim::BOUND_BY_CONTROLLER]
            .into_iter()
            .filter(|it| !printed.at(it).is_null());
        let fields = kept.chain([
            claim::SELECTED_NODE,
            claim::CLASS_NAME,
            claim::VOLUME_NAME,
            meta::STATUS,
        ]);
        self.store
            .set(&key, fields.map(|it| (it, printed.at(it).clone())));
    }

    fn mirror_volume(&mut self, id: VolumeId, volume: &Volume, mut printed: Value) {
        let key = Kind::VOLUME.key("", volume.spec.name.as_str());
        let claim = volume.claim.and_then(|id| {
            let spec = &self.world.claim(id)?.spec;
            self.linked(
                &Kind::CLAIM.key(spec.namespace.as_str(), spec.name.as_str()),
                id.index(),
            )
        });
        let linked = self.linked(&key, id.index());
        let is_new = linked.is_none();
        let object = match linked {
            Some(object) => object,
            None if !volume.exists() => return,
            None => self.add(&key, self.provisioned_volume(printed.clone())),
        };
        let source = claim
            .as_ref()
            .and_then(|claim| self.initial_contents(claim));
        self.runtime.add_volume(&self.world, id, &object, source);
        if is_new {
            self.runtime.create_directory(&self.world, id);
            self.note_differences(&object);
        }
        if !self.mirror_deletion(
            &key,
            volume.deletion_requested_at.is_some(),
            !volume.exists(),
            VOLUME_PROTECTION,
        ) {
            return;
        }
        let claim_ref = claim
            .filter(|it| {
                it.uid() != object.claim_uid().unwrap_or_default()
                    || object.at("/spec/claimRef/kind").is_null()
            })
            .map(|claim| {
                let (
                    version,
                    Key {
                        namespace, name, ..
                    },
                ) = (claim.at(meta::RESOURCE_VERSION), &claim.key);
                json!({
                    "apiVersion": "v1",
                    "kind": Kind::CLAIM.name(),
                    "name": &**name,
                    "namespace": &**namespace,
                    "resourceVersion": version,
                    "uid": claim.uid(),
                })
            });
        if claim_ref.is_some() && object.claim_ref().is_null() {
            self.store
                .set(&key, [(claim::BOUND_BY_CONTROLLER, "yes".into())]);
        }
        // The controller never writes the reason, and the message only with a new phase.
        printed.set_default(meta::REASON, object.at(meta::REASON).clone());
        if printed.at(meta::PHASE) == object.at(meta::PHASE) {
            printed.set_default(meta::MESSAGE, object.at(meta::MESSAGE).clone());
        }
        let fields = [volume::CAPACITY, meta::STATUS].map(|it| (it, printed.at(it).clone()));
        self.store.set(
            &key,
            fields
                .into_iter()
                .chain(claim_ref.map(|it| (volume::CLAIM_REF, it))),
        );
    }

    /// Completes the manifest of a PV that a provisioner has created.
    fn provisioned_volume(&self, mut manifest: Value) -> Value {
        let class = self.store.class_of(&manifest);
        let provisioner = class
            .map_or(manifest.csi_driver().unwrap_or_default(), |it| {
                it.provisioner()
            })
            .to_owned();
        let name = &manifest.name().to_owned();
        // A handle that a reader could guess might already be in a PV of theirs.
        let handle = format!("vol-{}", suffix(hash(name), 8));
        if provisioner.starts_with("filestore.") {
            let attributes = json!({"ip": FILESTORE_ADDRESS, "volume": name});
            manifest.set(volume::CSI_ATTRIBUTES, attributes);
        }
        let mut parameters = class.into_iter().flat_map(|it| it.parameters());
        let format = parameters.find(|(name, _)| name.to_lowercase().ends_with("fstype"));
        manifest.set("/spec/csi/fsType", format.map(|it| it.1.clone()));
        manifest.set(volume::CSI_HANDLE, handle);
        manifest["metadata"] = json!({
            "annotations": {"pv.kubernetes.io/provisioned-by": provisioner},
            "finalizers": [VOLUME_PROTECTION],
        });
        manifest.set(
            "/spec/mountOptions",
            class.map(|it| it["mountOptions"].clone()),
        );
        manifest.set(volume::CSI_DRIVER, provisioner);
        replace_source(&mut manifest, name);
        manifest
    }

    /// Adds the finalizers that protect PVCs and PVs. Keeps the model from removing a PVC while
    /// another finalizer holds it or one of its pods. That of a PV keeps only the object, and not
    /// its volume.
    pub(super) fn protect(&mut self) {
        for (kind, finalizer) in [
            (Kind::CLAIM, CLAIM_PROTECTION),
            (Kind::VOLUME, VOLUME_PROTECTION),
        ] {
            let objects = self.store.active(kind).into_iter();
            for object in objects.filter(|it| !it.has_finalizer(finalizer)) {
                self.store.add_finalizer(&object.key, finalizer);
            }
        }
        for claim in Vec::from_iter(
            self.store
                .list(Kind::CLAIM)
                .filter(|it| it.is_terminating())
                .cloned(),
        ) {
            let users = Vec::from_iter(
                self.store
                    .list(Kind::POD)
                    .filter(|it| protects(it, &claim.key)),
            );
            let is_held = has_foreign_finalizer(&claim)
                || users.iter().any(|it| it.at(meta::FINALIZERS).is_array());
            if is_held && users.is_empty() {
                self.store.remove_finalizer(&claim.key, CLAIM_PROTECTION);
            }
            if let Some(id) = self.id(&claim) {
                self.set_stalled(Operation::FinalizeClaim(ClaimId::from_index(id)), is_held);
            }
        }
    }

    fn mirror_pod(&mut self, id: PodId, pod: &Pod) {
        self.runtime.mark_dirty(id);
        let key = Kind::POD.key(pod.spec.namespace.as_str(), pod.name.as_str());
        if self.linked(&key, id.index()).is_none() {
            return;
        }
        let node = pod.node_id().and_then(|id| self.world.node(id));
        self.store.set(
            &key,
            [(pod::NODE_NAME, node.map(|it| it.spec.name.as_str()).into())],
        );
        if pod.deletion_requested_at.is_some() || pod.removed {
            // The model does not know that the kubelet cannot remove the pod's directory yet.
            let is_stuck = node.is_some_and(|it| it.is_reachable())
                && !self.runtime.host_mounts(&self.world, id).is_empty();
            self.store.delete(
                &key,
                DeleteOptions {
                    grace: (pod.removed && !is_stuck).then_some(0),
                    ..DeleteOptions::default()
                },
            );
        }
    }

    fn mirror_event(&mut self, event: &Event) {
        match (event.kind, event.refs.volume, event.refs.node) {
            // The kubelet reports these for each container.
            (EventKind::Running | EventKind::Stopped, ..) => return,
            (EventKind::VolumeDeleted, Some(volume), _) => {
                self.runtime.destroy(&self.world, volume)
            }
            (EventKind::PoweredOff, _, Some(node)) => self.runtime.power_off(node),
            _ => {}
        }
        for manifest in event_manifests(&self.world, event) {
            let about = &manifest["involvedObject"];
            let notice = Notice {
                is_warning: manifest["type"] == "Warning",
                reason: manifest.text("/reason"),
                source: manifest.text("/source/component"),
                message: manifest.text("/message").into(),
            };
            let Some(kind) = Kind::new(about.text("/kind")) else {
                continue;
            };
            let key = kind.key(about.text("/namespace"), about.text("/name"));
            if notice.reason == "ExternalProvisioning" {
                let class = self.store.get(&key).and_then(|it| self.store.class_of(it));
                self.store.set(
                    &key,
                    class.map(|it| (claim::PROVISIONER, it["provisioner"].clone())),
                );
            }
            self.store.record(&key, notice);
        }
    }
}
