//! The API server's storage: all objects, as JSON. This module never looks at the model.
//!
//! Source: Kubernetes v1.34 `apiserver/pkg/registry/generic/registry/store.go`.
//!
//! Not modeled: `managedFields`, and more than one version of a kind.

mod events;
mod garbage;
mod kind;
mod object;
pub(crate) mod patch;
pub mod schema;
#[cfg(test)]
mod tests;
pub(crate) mod validate;

pub(crate) use events::Notice;
pub(crate) use garbage::{FOREGROUND, ORPHAN};
pub(crate) use kind::{Key, Kind, Verb};
pub(crate) use object::Object;

use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty};
use crate::objects::values::MAX_SECONDS;
use crate::objects::{ClaimExt, ClassExt, PodExt, PodSpecExt, ResourceExt, StorageExt, meta};
use crate::seeds::{Seeds, suffix};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

/// The fields that only the server sets.
const SYSTEM_FIELDS: [&str; 7] = [
    meta::STATUS,
    meta::CREATION_TIMESTAMP,
    meta::DELETION_GRACE_PERIOD,
    meta::DELETION_TIMESTAMP,
    meta::GENERATION,
    meta::RESOURCE_VERSION,
    meta::UID,
];

/// All objects. Clones share those that have not changed.
///
/// The methods that write do not validate. A user's request must pass [`validate`] first.
#[derive(Clone, Default)]
pub(crate) struct Store {
    objects: BTreeMap<Kind, Rc<BTreeMap<Key, Object>>>,
    /// The last `resourceVersion`.
    pub(crate) version: u64,
    /// The time for new timestamps.
    pub(crate) now: Millis,
    /// What each [`Watcher`] has yet to [take](Store::take_changes).
    changes: [Vec<Change>; 2],
    /// Whether an object has been deleted or got other owners since the garbage collector ran.
    may_have_garbage: bool,
    /// Whether the request for each PVC named a class. Its manifest no longer shows that.
    chosen_classes: Rc<BTreeMap<Key, bool>>,
    seeds: Seeds,
}

/// A consumer of the store's changes. Each has its own queue, which [`Store::take_changes`] drains.
#[derive(Clone, Copy)]
pub(crate) enum Watcher {
    Model,
    Controllers,
}

/// The creation, update or removal of one object, as a watch reports it.
#[derive(Clone)]
pub(crate) struct Change {
    pub(crate) at: Millis,
    /// The previous version, or `None` if the object is new.
    pub(crate) old: Option<Object>,
    /// The new version, or the last one if `is_removed`.
    pub(crate) object: Object,
    pub(crate) is_removed: bool,
}

/// What happens to the dependents of a deleted object.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Propagation {
    /// The dependents are deleted after their owner has been removed.
    #[default]
    Background,
    /// The owner stays until its dependents have been removed.
    Foreground,
    /// The dependents stay, and lose their reference to the owner.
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

/// Reading.
impl Store {
    pub(crate) fn get(&self, key: &Key) -> Option<&Object> {
        self.objects.get(&key.kind)?.get(key)
    }

    /// Returns whether this version of an object is the stored one.
    pub(crate) fn is_current(&self, object: &Object) -> bool {
        self.get(&object.key)
            .is_some_and(|stored| stored.is_same_version(object))
    }

    /// Returns the objects of a kind, sorted by namespace and name.
    pub(crate) fn list(&self, kind: Kind) -> impl Iterator<Item = &Object> + Clone {
        self.objects
            .get(&kind)
            .into_iter()
            .flat_map(|objects| objects.values())
    }

    /// Returns the objects of a kind in one namespace, sorted by name.
    pub(crate) fn list_in(&self, kind: Kind, namespace: &str) -> impl Iterator<Item = &Object> {
        self.list(kind)
            .filter(move |object| *object.key.namespace == *namespace)
    }

    /// Returns copies of some objects of a kind, for a caller that writes as it goes through them.
    pub(crate) fn select(&self, kind: Kind, is_wanted: impl Fn(&Object) -> bool) -> Vec<Object> {
        self.list(kind)
            .filter(|object| is_wanted(object))
            .cloned()
            .collect()
    }

    /// Returns the objects of a kind that are not being deleted.
    pub(crate) fn active(&self, kind: Kind) -> Vec<Object> {
        self.select(kind, |object| !object.is_terminating())
    }

    /// Returns the objects of a kind that an object owns.
    pub(crate) fn dependents(&self, kind: Kind, owner: &Value) -> Vec<Object> {
        let uid = owner.uid();
        self.select(kind, |object| object.has_owner(uid))
    }

    /// Returns whether the API server serves a kind. A custom resource is served only while its
    /// CustomResourceDefinition exists.
    pub(crate) fn serves(&self, kind: Kind) -> bool {
        !kind.info().is_custom || self.get(&Kind::CRD.key("", &kind.plural())).is_some()
    }

    /// Fails as not simulated unless the API server [serves](Store::serves) this kind.
    pub(crate) fn require(&self, kind: Kind) -> Result {
        if self.serves(kind) {
            Ok(())
        } else {
            Err(Error::not_simulated(format!("kind: {}", kind.name())))
        }
    }

    /// Returns the StorageClass of a PVC or a PV.
    pub(crate) fn class_of(&self, object: &Value) -> Option<&Object> {
        self.get(&Kind::CLASS.key("", object.class_name()?))
    }

    /// Returns the newest of the StorageClasses that are marked as the default.
    pub(crate) fn default_class(&self) -> Option<&Object> {
        self.list(Kind::CLASS)
            .filter(|class| class.is_default_class())
            .max_by_key(|class| (class.created_at(), class.resource_version()))
    }

    /// Returns whether a PVC named its StorageClass explicitly, rather than getting the default.
    pub(crate) fn has_chosen_class(&self, claim: &Object) -> bool {
        self.chosen_classes.get(&claim.key) == Some(&true)
    }

    /// Returns the PV that a PVC names.
    pub(crate) fn volume_of(&self, claim: &Value) -> Option<&Object> {
        self.get(&Kind::VOLUME.key("", claim.volume_name()?))
    }

    /// Resolves one of the `ownerReferences` of an object. A new object of that name does not count.
    fn owner(&self, object: &Object, reference: &Value) -> Option<&Object> {
        let kind = Kind::new(reference.text("/kind"))?;
        self.get(&object.key.sibling(kind, reference.text("/name")))
            .filter(|owner| reference["uid"] == owner.uid())
    }

    pub(crate) fn controller_of(&self, object: &Object) -> Option<&Object> {
        self.owner(object, object.controller()?)
    }

    /// Returns the controller of a pod, or the Deployment that controls that controller.
    pub(crate) fn workload_of(&self, pod: &Object) -> Option<&Object> {
        let owner = self.controller_of(pod)?;
        self.controller_of(owner)
            .filter(|above| above.key.kind == Kind::DEPLOYMENT)
            .or(Some(owner))
    }

    /// Adds the node selector and the tolerations of its RuntimeClass to the spec of a pod.
    pub(crate) fn apply_runtime_class(&self, spec: &mut Value) {
        let name = spec.runtime_class_name().unwrap_or_default();
        if let Some(class) = self.get(&Kind::RUNTIME_CLASS.key("", name)) {
            let mut patch = class["scheduling"].clone();
            let tolerations = [spec.tolerations(), patch.tolerations()].concat();
            patch.set("/tolerations", tolerations);
            json_patch::merge(spec, &patch);
        }
    }

    /// Returns the key that the next object with this `generateName` gets.
    fn generate_name(&self, unnamed: &Key, prefix: &str) -> Key {
        let named = |name: &str| unnamed.sibling(unnamed.kind, name);
        // A name has at most 63 characters.
        self.seeds
            .unused(&named(prefix).path())
            .map(|seed| named(&format!("{prefix:.58}{}", suffix(seed, 5))))
            .find(|key| self.get(key).is_none())
            .expect("the seeds never end")
    }
}

/// Writing.
impl Store {
    /// Adds an object with a new UID, in place of any other with its name.
    pub(crate) fn create(&mut self, key: &Key, mut manifest: Value) -> Object {
        if let Some(prefix) = manifest.generate_name() {
            self.seeds.take(&key.sibling(key.kind, prefix).path());
        }
        // Events are many, and nothing refers to them.
        let seed = match key.kind {
            Kind::EVENT => self.version,
            _ => self.seeds.take(&key.path()),
        };
        let uid = uuid(seed);

        validate::normalize(key, &mut manifest);
        if key.kind == Kind::JOB {
            validate::generate_selector(&mut manifest, &key.name, &uid);
        }
        let generation = key.kind.info().has_generation.then_some(1);
        manifest.set(meta::UID, uid);
        manifest.set(meta::CREATION_TIMESTAMP, timestamp(self.now));
        manifest.set(meta::GENERATION, generation);
        self.commit(key, manifest)
    }

    /// Replaces an object, and returns whether that changed it. A new spec is a new generation.
    pub(crate) fn update(&mut self, key: &Key, mut manifest: Value) -> bool {
        let Some(old) = self.get(key).filter(|old| *old.manifest != manifest) else {
            return false;
        };
        let is_changed = |field| old.at(field) != manifest.at(field);
        // A Deployment passes its annotations on to its ReplicaSet.
        if is_changed(meta::SPEC) || (key.kind == Kind::DEPLOYMENT && is_changed(meta::ANNOTATIONS))
        {
            manifest.set(meta::GENERATION, next_generation(old));
        }
        self.commit(key, manifest);
        true
    }

    /// Replaces fields of an object in one write, as a controller does. Null removes a field. The
    /// generation stays, and nothing is written if the object is missing or has these values.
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
        if changed.peek().is_none() {
            return;
        }
        let mut manifest = Value::clone(old);
        for (pointer, value) in changed {
            manifest.set(pointer, value);
        }
        self.commit(key, manifest);
    }

    /// Adds a finalizer, unless the object has it.
    pub(crate) fn add_finalizer(&mut self, key: &Key, name: &str) {
        if let Some(object) = self.get(key)
            && !object.has_finalizer(name)
        {
            let finalizers = [object.finalizers(), &[name.into()]].concat();
            self.set(key, [(meta::FINALIZERS, finalizers.into())]);
        }
    }

    /// Removes a finalizer. Removing the last finalizer completes a pending deletion.
    pub(crate) fn remove_finalizer(&mut self, key: &Key, name: &str) {
        if let Some(object) = self.get(key)
            && object.has_finalizer(name)
        {
            let others = object.finalizers().iter().filter(|other| *other != name);
            self.set(key, [(meta::FINALIZERS, non_empty(others.cloned()))]);
        }
    }

    /// Marks an object for deletion. It is removed once it has no finalizers and no grace period.
    /// A second request can only shorten that period.
    pub(crate) fn delete(&mut self, key: &Key, options: DeleteOptions) {
        match options.propagation {
            Propagation::Background => {}
            Propagation::Foreground => self.add_finalizer(key, FOREGROUND),
            Propagation::Orphan => self.add_finalizer(key, ORPHAN),
        }
        let Some(object) = self.get(key) else { return };
        let grace = grace_seconds(object, options);
        if object.is_terminating() && grace >= object.deletion_grace_seconds().unwrap_or(0) {
            return;
        }

        let deadline = timestamp(self.now + Millis::secs(grace));
        let mut fields = vec![
            (meta::DELETION_GRACE_PERIOD, grace.into()),
            (meta::DELETION_TIMESTAMP, deadline.into()),
        ];
        if !object.is_terminating() {
            fields.push((meta::GENERATION, next_generation(object).into()));
        }
        self.set(key, fields);
    }

    /// Returns the changes since a watcher's last call, oldest first.
    pub(crate) fn take_changes(&mut self, watcher: Watcher) -> Vec<Change> {
        std::mem::take(&mut self.changes[watcher as usize])
    }

    /// Drops objects without telling a watch, as etcd does when their time to live ends.
    fn expire(&mut self, kind: Kind, is_expired: impl Fn(&Object) -> bool) {
        if self.list(kind).any(&is_expired) {
            self.version += 1;
            let objects = Rc::make_mut(self.objects.entry(kind).or_default());
            objects.retain(|_, object| !is_expired(object));
        }
    }

    /// Stores a new version, or removes the object if nothing keeps it. Every write that a watch
    /// sees ends here.
    fn commit(&mut self, key: &Key, mut manifest: Value) -> Object {
        self.version += 1;
        manifest.set(meta::RESOURCE_VERSION, self.version.to_string());
        let object = Object::new(key.clone(), manifest);
        let is_removed = object.has_zero_grace()
            && object.finalizers().is_empty()
            && object.items(garbage::NAMESPACE_FINALIZERS).is_empty();

        let objects = Rc::make_mut(self.objects.entry(key.kind).or_default());
        let old = if is_removed {
            objects.remove(key)
        } else {
            objects.insert(key.clone(), object.clone())
        };

        let old_manifest = old.as_deref().unwrap_or(&Value::Null);
        self.may_have_garbage |= object.is_terminating()
            || object.at(meta::OWNER_REFERENCES) != old_manifest.at(meta::OWNER_REFERENCES);
        for changes in &mut self.changes {
            changes.push(Change {
                at: self.now,
                old: old.clone(),
                object: object.clone(),
                is_removed,
            });
        }
        object
    }
}

/// Returns `None` if the kind has no generation.
fn next_generation(object: &Object) -> Option<u64> {
    object.generation().map(|generation| generation + 1)
}

/// Returns how long a deleted object may take to go. Only a pod on a node has anything to stop.
fn grace_seconds(object: &Object, options: DeleteOptions) -> u64 {
    if object.key.kind != Kind::POD || object.node_name().is_none() || object.is_finished() {
        return 0;
    }
    let own = object.spec().termination_grace_seconds();
    options.grace.unwrap_or(own).min(MAX_SECONDS)
}

/// Returns a UUID of version 4, whose random bits follow from `seed`.
fn uuid(seed: u64) -> String {
    let digits = format!("{:032x}", fastrand::Rng::with_seed(seed).u128(..));
    format!(
        "{}-{}-4{}-a{}-{}",
        &digits[..8],
        &digits[8..12],
        &digits[13..16],
        &digits[17..20],
        &digits[20..]
    )
}
