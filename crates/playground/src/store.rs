//! The objects of the API server, as JSON. This module never looks at the simulated world.
//!
//! Source: Kubernetes v1.34 `apiserver/pkg/registry/generic/registry/store.go`.

mod garbage;
mod kind;
pub(crate) mod patch;
pub mod schema;
#[cfg(test)]
mod tests;
pub(crate) mod validate;

pub(crate) use kind::{Key, Kind, Verb};

use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty, plain};
use crate::seeds::{Seeds, hash, suffix};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Deref;
use std::rc::Rc;
use tsunagu_manifests::IntOrPercent;
use tsunagu_model::cluster::{Label, Operator, Quantity, Requirement};
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

pub(crate) const OWNERS: &str = "/metadata/ownerReferences";
pub(crate) const CHANGE_CAUSE: &str = "/metadata/annotations/kubernetes.io~1change-cause";
pub(crate) const REVISION_HASH: &str = "/metadata/labels/controller-revision-hash";
pub(crate) const TEMPLATE_HASH: &str = "/metadata/labels/pod-template-hash";
pub(crate) const REVISION: &str = "/metadata/annotations/deployment.kubernetes.io~1revision";

/// The fields that only the server sets.
const SYSTEM_FIELDS: [&str; 7] = [
    "/status",
    "/metadata/creationTimestamp",
    "/metadata/deletionGracePeriodSeconds",
    "/metadata/deletionTimestamp",
    "/metadata/generation",
    "/metadata/resourceVersion",
    "/metadata/uid",
];

/// All objects. Clones share those that have not changed.
#[derive(Clone, Default)]
pub(crate) struct Store {
    objects: BTreeMap<Kind, Rc<BTreeMap<Key, Object>>>,
    /// The last `resourceVersion`.
    pub(crate) version: u64,
    /// The time for new timestamps.
    pub(crate) now: Millis,
    /// What has changed since [`Store::take_changes`].
    changes: Vec<Change>,
    may_have_garbage: bool,
    seeds: Seeds,
}

/// One version of an object. It dereferences to its manifest.
#[derive(Clone)]
pub(crate) struct Object {
    pub(crate) key: Key,
    pub(crate) manifest: Rc<Value>,
    // Every round of the controllers asks every object for these.
    uid: Rc<str>,
    is_terminating: bool,
    has_ready_condition: bool,
}

/// What a watch reports.
#[derive(Clone)]
pub(crate) struct Change {
    pub(crate) at: Millis,
    /// `None` if the object is new.
    pub(crate) old: Option<Object>,
    /// The new version, or the last one if `is_removed`.
    pub(crate) object: Object,
    pub(crate) is_removed: bool,
}

/// What happens to the dependents of a deleted object.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Propagation {
    #[default]
    Background,
    Foreground,
    Orphan,
}

#[derive(Clone, Copy, Default)]
pub(crate) struct DeleteOptions {
    pub(crate) propagation: Propagation,
    /// The grace period of a pod, in seconds. With 0, nobody waits for its kubelet.
    pub(crate) grace: Option<u64>,
}

impl DeleteOptions {
    pub(crate) const IMMEDIATE: DeleteOptions = DeleteOptions {
        propagation: Propagation::Background,
        grace: Some(0),
    };
}

impl Deref for Object {
    type Target = Value;

    fn deref(&self) -> &Value {
        &self.manifest
    }
}

impl Object {
    pub(crate) fn new(key: Key, manifest: Value) -> Object {
        let mut object = Object {
            key,
            uid: manifest.text("/metadata/uid").into(),
            is_terminating: !manifest.at("/metadata/deletionTimestamp").is_null(),
            has_ready_condition: false,
            manifest: Rc::new(manifest),
        };
        object.has_ready_condition = object.is("Ready");
        object
    }

    pub(crate) fn uid(&self) -> &str {
        &self.uid
    }

    /// Returns the `resourceVersion`, which orders all changes.
    pub(crate) fn version(&self) -> u64 {
        self.text("/metadata/resourceVersion").parse().unwrap_or(0)
    }

    /// Returns null if its kind has no generation.
    fn next_generation(&self) -> Value {
        self.at("/metadata/generation")
            .as_u64()
            .map(|it| it + 1)
            .into()
    }

    pub(crate) fn is_terminating(&self) -> bool {
        self.is_terminating
    }

    /// Returns whether it is being deleted, and only finalizers can still keep it.
    pub(crate) fn is_past_grace(&self) -> bool {
        self.at("/metadata/deletionGracePeriodSeconds") == 0
    }

    /// Returns when a pod that is stuck Terminating stops counting against quotas.
    pub(crate) fn quota_deadline(&self) -> Millis {
        let grace = self.count("/metadata/deletionGracePeriodSeconds");
        self.time("/metadata/deletionTimestamp") + Millis::secs(grace)
    }

    /// Returns whether a pod has run to its end.
    pub(crate) fn is_finished(&self) -> bool {
        matches!(self.text("/status/phase"), "Succeeded" | "Failed")
    }

    /// Returns whether a pod or a node is Ready, and is not being deleted.
    pub(crate) fn is_ready(&self) -> bool {
        self.has_ready_condition && !self.is_terminating
    }

    /// Returns whether a pod counts as a replica.
    pub(crate) fn is_active(&self) -> bool {
        !self.is_finished() && !self.is_terminating()
    }

    /// Returns each volume of a pod that has a PVC, with the key of that PVC.
    pub(crate) fn claims(&self) -> impl Iterator<Item = (&Value, Key)> {
        self.items("/spec/volumes").iter().filter_map(|volume| {
            let name = match volume.get("ephemeral") {
                Some(_) => &format!("{}-{}", self.key.name, volume.text("/name")),
                None => volume.at("/persistentVolumeClaim/claimName").as_str()?,
            };
            Some((volume, self.key.sibling(Kind::CLAIM, name)))
        })
    }

    /// Returns the pod template of a workload or of one of its revisions, without its hash.
    pub(crate) fn pod_template(&self) -> Value {
        let mut template = self
            .get("data")
            .unwrap_or(self)
            .at("/spec/template")
            .clone();
        template.set(TEMPLATE_HASH, Value::Null);
        if template.fields("/metadata/labels").next().is_none() {
            template.set("/metadata/labels", Value::Null);
        }
        template
    }

    /// Returns the spec of its pod or pod template, or null.
    pub(crate) fn pod_spec(&self) -> &Value {
        let pointer = self.key.kind.info().pod_spec.as_ref();
        pointer.map_or(&Value::Null, |it| self.at(it))
    }

    /// Returns the number of a ReplicaSet or a ControllerRevision in the rollout history.
    pub(crate) fn revision(&self) -> u64 {
        self.text(REVISION)
            .parse()
            .unwrap_or(self.count("/revision"))
    }

    pub(crate) fn has_finalizer(&self, name: &str) -> bool {
        self.items("/metadata/finalizers")
            .iter()
            .any(|it| it == name)
    }

    pub(crate) fn is_owned_by(&self, owner: &Object) -> bool {
        self.items(OWNERS).iter().any(|it| it["uid"] == owner.uid())
    }

    /// Returns the one of its `ownerReferences` that manages it.
    pub(crate) fn controller(&self) -> Option<&Value> {
        self.items(OWNERS)
            .iter()
            .find(|it| it["controller"] == true)
    }

    /// Returns whether its controller has this kind. That of a static pod is its Node.
    pub(crate) fn is_controlled_by(&self, kind: Kind) -> bool {
        self.controller()
            .is_some_and(|it| it["kind"] == kind.name())
    }

    /// Returns the `ownerReferences` of an object that this one controls.
    pub(crate) fn as_owner(&self) -> Value {
        json!([{
            "apiVersion": self.key.kind.info().api_version,
            "blockOwnerDeletion": true,
            "controller": true,
            "kind": self.key.kind.name(),
            "name": &*self.key.name,
            "uid": self.uid(),
        }])
    }

    /// Returns the condition of this type, or null.
    pub(crate) fn condition(&self, name: &str) -> &Value {
        let mut conditions = self.items("/status/conditions").iter();
        conditions
            .find(|it| {
                it["type"]
                    .as_str()
                    .is_some_and(|it| it.eq_ignore_ascii_case(name))
            })
            .unwrap_or(&Value::Null)
    }

    /// Completes a new version of one of its conditions with the time since when it has its status.
    pub(crate) fn with_transition_time(&self, mut condition: Value, now: Millis) -> Value {
        let old = self.condition(condition.text("/type"));
        condition["lastTransitionTime"] = match old["status"] == condition["status"] {
            true => old["lastTransitionTime"].clone(),
            false => timestamp(now).into(),
        };
        condition
    }

    pub(crate) fn is(&self, condition: &str) -> bool {
        self.condition(condition)["status"] == "True"
    }
}

/// Returns the StorageClass of a PVC or a PV. The deprecated annotation takes precedence.
pub(crate) fn class_name(object: &Value) -> Option<&str> {
    let annotation = object.at("/metadata/annotations/volume.beta.kubernetes.io~1storage-class");
    annotation
        .as_str()
        .or(object.at("/spec/storageClassName").as_str())
}

pub(crate) fn is_default_class(class: &Value) -> bool {
    [
        "storageclass.kubernetes.io",
        "storageclass.beta.kubernetes.io",
    ]
    .iter()
    .any(|it| class["metadata"]["annotations"][format!("{it}/is-default-class")] == "true")
}

/// Returns the labels of a manifest or a template.
pub(crate) fn labels(manifest: &Value) -> Vec<Label> {
    labels_at(manifest, "/metadata/labels")
}

pub(crate) fn labels_at(value: &Value, pointer: &str) -> Vec<Label> {
    value
        .fields(pointer)
        .map(|(key, value)| Label::new(key, value.text("")))
        .collect()
}

/// Converts the `matchExpressions` of a selector or of a node selector term.
fn expressions(selector: &Value) -> impl Iterator<Item = Requirement> {
    selector
        .items("/matchExpressions")
        .iter()
        .filter_map(|test| {
            Some(Requirement {
                key: test.text("/key").into(),
                operator: Operator::ALL
                    .into_iter()
                    .find(|it| test["operator"] == it.as_str())?,
                values: test
                    .items("/values")
                    .iter()
                    .map(|it| it.text("").into())
                    .collect(),
            })
        })
}

/// Converts a whole `LabelSelector`.
pub(crate) fn requirements(selector: &Value) -> Vec<Requirement> {
    let labels = labels_at(selector, "/matchLabels").into_iter();
    labels
        .map(Requirement::from_label)
        .chain(expressions(selector))
        .collect()
}

/// Returns whether a `LabelSelector` selects a manifest.
pub(crate) fn selects(selector: &Value, manifest: &Value) -> bool {
    selector
        .fields("/matchLabels")
        .all(|(key, value)| manifest["metadata"]["labels"][key] == *value)
        && expressions(selector).all(|it| it.matches(&labels(manifest)))
}

/// Reads a number of pods such as `1` or `25%`. A missing one is 0.
pub(crate) fn int_or_percent(value: &Value) -> IntOrPercent {
    plain(value).parse().unwrap_or(IntOrPercent::Int(0))
}

/// Formats thousandths of a resource's unit with a decimal or a binary suffix, whichever is
/// shorter.
pub(crate) fn format_resource(amount: u64) -> String {
    let decimal = Quantity::parse(&format!("{amount}m")).ok();
    let binary = amount
        .is_multiple_of(1000)
        .then(|| Quantity::from_bytes(amount / 1000));
    let texts = binary.into_iter().chain(decimal).map(|it| it.to_string());
    texts.min_by_key(String::len).unwrap_or_default()
}

/// Reads a quantity in thousandths of its unit.
pub(crate) fn milli_value(quantity: &Value) -> Option<u64> {
    Some(Quantity::parse(&plain(quantity)).ok()?.milli_value())
}

/// These methods do not validate. A request must pass [`validate`] first.
impl Store {
    pub(crate) fn get(&self, key: &Key) -> Option<&Object> {
        self.objects.get(&key.kind)?.get(key)
    }

    /// Returns the objects of a kind, sorted by namespace and name.
    pub(crate) fn list(&self, kind: Kind) -> impl Iterator<Item = &Object> + Clone {
        self.objects
            .get(&kind)
            .into_iter()
            .flat_map(|objects| objects.values())
    }

    /// Likewise, in one namespace.
    pub(crate) fn list_in(&self, kind: Kind, namespace: &str) -> impl Iterator<Item = &Object> {
        self.list(kind)
            .filter(move |it| *it.key.namespace == *namespace)
    }

    /// Returns whether the cluster has a kind. A custom one needs its definition.
    pub(crate) fn serves(&self, kind: Kind) -> bool {
        !kind.info().is_custom || self.get(&Kind::CRD.key("", &kind.plural())).is_some()
    }

    /// Fails unless it [serves](Store::serves) a kind.
    pub(crate) fn require(&self, kind: Kind) -> Result {
        match self.serves(kind) {
            true => Ok(()),
            false => Err(Error::not_simulated(format!("kind: {}", kind.name()))),
        }
    }

    /// Returns the objects of a kind that an object owns.
    pub(crate) fn dependents(&self, kind: Kind, owner: &Object) -> Vec<Object> {
        self.list(kind)
            .filter(|it| it.is_owned_by(owner))
            .cloned()
            .collect()
    }

    /// Returns the objects of a kind that are not being deleted.
    pub(crate) fn active(&self, kind: Kind) -> Vec<Object> {
        self.list(kind)
            .filter(|it| !it.is_terminating())
            .cloned()
            .collect()
    }

    /// Returns the StorageClass of a PVC or a PV.
    pub(crate) fn class_of(&self, object: &Value) -> Option<&Object> {
        self.get(&Kind::CLASS.key("", class_name(object)?))
    }

    /// Resolves one of the `ownerReferences` of an object.
    fn owner(&self, object: &Object, reference: &Value) -> Option<&Object> {
        let key = object
            .key
            .sibling(Kind::new(reference.text("/kind"))?, reference.text("/name"));
        self.get(&key).filter(|it| reference["uid"] == it.uid())
    }

    pub(crate) fn controller_of(&self, object: &Object) -> Option<&Object> {
        self.owner(object, object.controller()?)
    }

    /// Returns the controller of a pod, or the Deployment above that.
    pub(crate) fn workload_of(&self, pod: &Object) -> Option<&Object> {
        let owner = self.controller_of(pod)?;
        self.controller_of(owner)
            .filter(|it| it.key.kind == Kind::DEPLOYMENT)
            .or(Some(owner))
    }

    /// Adds the node selector and the tolerations of its RuntimeClass to the spec of a pod.
    pub(crate) fn apply_runtime_class(&self, pod: &mut Value) {
        if let Some(class) = self.get(&Kind::RUNTIME_CLASS.key("", pod.text("/runtimeClassName"))) {
            let mut patch = class["scheduling"].clone();
            patch.set(
                "/tolerations",
                [pod.items("/tolerations"), patch.items("/tolerations")].concat(),
            );
            json_patch::merge(pod, &patch);
        }
    }

    /// Returns the key that the next object with this `generateName` gets.
    fn generate_name(&self, unnamed: &Key, prefix: &str) -> Key {
        let named = |name: &str| unnamed.sibling(unnamed.kind, name);
        let owner = named(prefix).path();
        let mut keys = self
            .seeds
            .unused(&owner)
            .map(|it| named(&format!("{prefix:.58}{}", suffix(it, 5))));
        keys.find(|it| self.get(it).is_none())
            .expect("the seeds never end")
    }

    /// Adds an object with a new UID, in place of any other with its name.
    pub(crate) fn create(&mut self, key: &Key, mut manifest: Value) -> Object {
        if let Some(prefix) = manifest.at("/metadata/generateName").as_str() {
            self.seeds.take(&key.sibling(key.kind, prefix).path());
        }
        // Events are many, and nothing refers to them.
        let seed = match key.kind {
            Kind::EVENT => self.version,
            _ => self.seeds.take(&key.path()),
        };
        let bits = fastrand::Rng::with_seed(seed).u128(..);
        let uid = format!("{bits:032x}");
        let uid = format!(
            "{}-{}-4{}-a{}-{}",
            &uid[..8],
            &uid[8..12],
            &uid[13..16],
            &uid[17..20],
            &uid[20..]
        );
        validate::normalize(key, &mut manifest);
        if key.kind == Kind::JOB {
            validate::generate_selector(&mut manifest, &key.name, &uid);
        }
        manifest.set("/metadata/uid", uid);
        manifest.set("/metadata/creationTimestamp", timestamp(self.now));
        manifest.set(
            "/metadata/generation",
            key.kind.info().has_generation.then_some(1),
        );
        self.commit(key, manifest)
    }

    /// Replaces an object, and returns whether that changed it.
    pub(crate) fn update(&mut self, key: &Key, mut manifest: Value) -> bool {
        let Some(old) = self.get(key).filter(|old| ***old != manifest) else {
            return false;
        };
        let is_changed = |field| old.at(field) != manifest.at(field);
        // A Deployment passes its annotations on to its ReplicaSet.
        if is_changed("/spec")
            || (key.kind == Kind::DEPLOYMENT && is_changed("/metadata/annotations"))
        {
            manifest.set("/metadata/generation", old.next_generation());
        }
        self.commit(key, manifest);
        true
    }

    /// Replaces fields of an object, if it exists, as a controller does. The generation stays.
    pub(crate) fn set<'p>(
        &mut self,
        key: &Key,
        fields: impl IntoIterator<Item = (&'p str, Value)>,
    ) {
        let Some(old) = self.get(key) else { return };
        let mut changed = fields
            .into_iter()
            .filter(|(pointer, value)| old.at(pointer) != value)
            .peekable();
        if changed.peek().is_some() {
            let mut manifest = Value::clone(old);
            changed.for_each(|(pointer, value)| manifest.set(pointer, value));
            self.commit(key, manifest);
        }
    }

    /// Adds or removes a finalizer.
    pub(crate) fn set_finalizer(&mut self, key: &Key, name: &str, is_present: bool) {
        if let Some(object) = self
            .get(key)
            .filter(|it| it.has_finalizer(name) != is_present)
        {
            let others = object
                .items("/metadata/finalizers")
                .iter()
                .filter(|it| *it != name)
                .cloned();
            self.set(
                key,
                [(
                    "/metadata/finalizers",
                    non_empty(others.chain(is_present.then(|| name.into()))),
                )],
            );
        }
    }

    /// Marks an object for deletion. It is removed once it has no finalizers and no grace period.
    pub(crate) fn delete(&mut self, key: &Key, options: DeleteOptions) {
        match options.propagation {
            Propagation::Background => {}
            Propagation::Foreground => self.set_finalizer(key, garbage::FOREGROUND, true),
            Propagation::Orphan => self.set_finalizer(key, garbage::ORPHAN, true),
        }
        let Some(object) = self.get(key) else { return };
        let is_running = key.kind == Kind::POD
            && object.at("/spec/nodeName").is_string()
            && !object.is_finished();
        let grace = options
            .grace
            .unwrap_or(object.count("/spec/terminationGracePeriodSeconds"));
        let grace = if is_running {
            grace.min(u32::MAX.into())
        } else {
            0
        };
        if !object.is_terminating() || grace < object.count("/metadata/deletionGracePeriodSeconds")
        {
            let deadline = timestamp(self.now + Millis::secs(grace));
            let fields = [
                ("/metadata/deletionGracePeriodSeconds", grace.into()),
                ("/metadata/deletionTimestamp", deadline.into()),
            ];
            let generation = (!object.is_terminating())
                .then(|| ("/metadata/generation", object.next_generation()));
            self.set(key, fields.into_iter().chain(generation));
        }
    }

    /// Drops objects without telling a watch, as etcd does when their time to live ends.
    pub(crate) fn expire(&mut self, kind: Kind, is_expired: impl Fn(&Object) -> bool) {
        if self.list(kind).any(&is_expired) {
            self.version += 1;
            Rc::make_mut(self.objects.entry(kind).or_default()).retain(|_, it| !is_expired(it));
        }
    }

    fn commit(&mut self, key: &Key, mut manifest: Value) -> Object {
        self.version += 1;
        manifest.set("/metadata/resourceVersion", self.version.to_string());
        let object = Object::new(key.clone(), manifest);
        let is_removed = object.is_past_grace()
            && object.items("/metadata/finalizers").is_empty()
            && object.items("/spec/finalizers").is_empty();
        let objects = Rc::make_mut(self.objects.entry(key.kind).or_default());
        let old = if is_removed {
            objects.remove(key)
        } else {
            objects.insert(key.clone(), object.clone())
        };
        self.may_have_garbage |= object.is_terminating()
            || object.at(OWNERS) != old.as_ref().map_or(&Value::Null, |it| it.at(OWNERS));
        self.changes.push(Change {
            at: self.now,
            old,
            object: object.clone(),
            is_removed,
        });
        object
    }

    /// Returns the changes since the last call, oldest first.
    pub(crate) fn take_changes(&mut self) -> Vec<Change> {
        std::mem::take(&mut self.changes)
    }
}

/// An Event, without the object that it is about.
pub(crate) struct Notice<'a> {
    pub(crate) is_warning: bool,
    pub(crate) reason: &'a str,
    /// The component that reports it.
    pub(crate) source: &'a str,
    pub(crate) message: String,
}

impl<'a> Notice<'a> {
    pub(crate) fn normal(
        source: &'a str,
        reason: &'a str,
        message: impl Into<String>,
    ) -> Notice<'a> {
        Notice {
            is_warning: false,
            reason,
            source,
            message: message.into(),
        }
    }

    pub(crate) fn warning(
        source: &'a str,
        reason: &'a str,
        message: impl Into<String>,
    ) -> Notice<'a> {
        Notice {
            is_warning: true,
            ..Notice::normal(source, reason, message)
        }
    }
}

impl Store {
    /// Returns the key of an event and the UID of its object, if that exists.
    fn event_key(&self, about: &Key, notice: &Notice<'_>) -> Option<(Key, String)> {
        let uid = self.get(about)?.uid();
        let digest = hash(&[uid, notice.reason, &notice.message].concat());
        let namespace = if about.kind.is_namespaced() {
            &about.namespace
        } else {
            "default"
        };
        Some((
            Kind::EVENT.key(namespace, &format!("{}.{digest:016x}", about.name)),
            uid.into(),
        ))
    }

    /// Records an event about a lasting state, unless the store still has it.
    pub(crate) fn record_once(&mut self, about: &Key, notice: Notice<'_>) {
        if self
            .event_key(about, &notice)
            .is_some_and(|(key, _)| self.get(&key).is_none())
        {
            self.record(about, notice);
        }
    }

    /// Records an event about an object, or counts it again if it is a repetition.
    pub(crate) fn record(&mut self, about: &Key, notice: Notice<'_>) {
        let Some((key, uid)) = self.event_key(about, &notice) else {
            return;
        };
        let now = timestamp(self.now);
        if let Some(count) = self.get(&key).map(|it| it.count("/count")) {
            return self.set(
                &key,
                [
                    ("/count", (count + 1).into()),
                    ("/lastTimestamp", now.into()),
                ],
            );
        }
        let namespace = about.kind.is_namespaced().then_some(&*about.namespace);
        self.create(
            &key,
            json!({
                "count": 1,
                "firstTimestamp": now,
                "involvedObject": {
                    "kind": about.kind.name(),
                    "name": &*about.name,
                    "namespace": namespace,
                    "uid": uid,
                },
                "lastTimestamp": now,
                "message": notice.message,
                "reason": notice.reason,
                "source": {"component": notice.source},
                "type": if notice.is_warning { "Warning" } else { "Normal" },
            }),
        );
    }
}
