//! The garbage collector, which deletes dependents with their owners, and the namespace controller,
//! which deletes objects with their namespace.
//!
//! Source: Kubernetes v1.34 `pkg/controller/garbagecollector` and `pkg/controller/namespace`.
//!
//! Not modeled: the event about an invalid owner reference, and the conditions of a namespace.

use super::{DeleteOptions, Kind, Object, Propagation, Store};
use crate::json::{JsonExt, non_empty};
use crate::objects::{ResourceExt, meta};
use crate::typos::real_names;
use serde_json::Value;

/// The finalizer that keeps an owner until its dependents are gone.
pub(crate) const FOREGROUND: &str = "foregroundDeletion";
/// The finalizer that keeps an owner until no dependent refers to it.
pub(crate) const ORPHAN: &str = "orphan";
/// The JSON pointer to the finalizers that keep a namespace until its contents are gone.
pub(super) const NAMESPACE_FINALIZERS: &str = "/spec/finalizers";

impl Store {
    /// Deletes the objects whose owners or namespaces are gone, and finishes the deletions that
    /// were waiting for that.
    pub(crate) fn collect_garbage(&mut self) {
        while std::mem::take(&mut self.may_have_garbage) {
            // A pass looks at the objects as they were when it began. Its writes ask for another.
            let snapshot: Vec<Object> = self
                .objects
                .iter()
                .filter(|(kind, _)| **kind != Kind::EVENT)
                .flat_map(|(_, objects)| objects.values().cloned())
                .collect();
            for object in &snapshot {
                if object.is_terminating() {
                    self.finalize(object, &snapshot);
                } else if object.at(meta::OWNER_REFERENCES).is_array() {
                    self.check_owners(object, &snapshot);
                }
            }
        }
    }

    /// Drops the references to owners that are gone or wait for the object, and deletes it instead
    /// if none would be left.
    fn check_owners(&mut self, object: &Object, snapshot: &[Object]) {
        // An owner may have orphaned it in this pass.
        let Some(object) = self.get(&object.key).cloned() else {
            return;
        };
        let references = object.owner_references();
        let is_solid = |reference: &&Value| {
            let owner = self.owner(&object, reference);
            owner.is_some_and(|owner| !is_waiting(owner))
        };
        let solid: Vec<&Value> = references.iter().filter(is_solid).collect();
        let can_resolve = |reference| is_resolvable(reference, object.key.kind);
        if solid.len() == references.len() || !references.iter().all(can_resolve) {
            return;
        }

        if !solid.is_empty() {
            let kept = solid.into_iter().cloned().collect();
            self.set(&object.key, [(meta::OWNER_REFERENCES, kept)]);
        } else if object.key.check_delete().is_ok() {
            let options = DeleteOptions {
                propagation: self.propagation_for(&object, snapshot),
                grace: None,
            };
            self.delete(&object.key, options);
        }
    }

    /// Returns how to delete an object whose owners are all gone or waiting. One that waits has to
    /// wait for the dependents of this object too.
    fn propagation_for(&self, object: &Object, snapshot: &[Object]) -> Propagation {
        let mut references = object.owner_references().iter();
        let is_awaited = references.any(|reference| self.owner(object, reference).is_some());
        let dependents = || snapshot.iter().filter(|other| other.is_owned_by(object));
        // A dependent that waits itself may be a part of a cycle, which would never end.
        if is_awaited && dependents().next().is_some() && !dependents().any(is_waiting) {
            Propagation::Foreground
        } else {
            Propagation::Background
        }
    }

    /// Does the work behind the finalizers that belong to these two controllers.
    fn finalize(&mut self, object: &Object, snapshot: &[Object]) {
        if object.has_finalizer(ORPHAN) {
            self.orphan_dependents(object, snapshot);
            self.remove_finalizer(&object.key, ORPHAN);
        }
        if object.has_finalizer(FOREGROUND) && !has_blocking_dependent(object, snapshot) {
            self.remove_finalizer(&object.key, FOREGROUND);
        }
        if object.key.kind == Kind::NAMESPACE {
            self.empty_namespace(object, snapshot);
        }
    }

    fn orphan_dependents(&mut self, owner: &Object, snapshot: &[Object]) {
        for dependent in snapshot.iter().filter(|other| other.is_owned_by(owner)) {
            // Another owner may have orphaned it in this pass.
            let latest = self.get(&dependent.key).unwrap_or(dependent);
            let mut references = latest.owner_references().to_vec();
            references.retain(|reference| reference["uid"] != owner.uid());
            let references = non_empty(references);
            self.set(&dependent.key, [(meta::OWNER_REFERENCES, references)]);
        }
    }

    /// Deletes the pods of a namespace, then the rest of it, and lets it go once it is empty.
    fn empty_namespace(&mut self, namespace: &Object, snapshot: &[Object]) {
        self.set(&namespace.key, [(meta::PHASE, "Terminating".into())]);

        let is_inside = |object: &Object| object.key.namespace == namespace.key.name;
        let contents: Vec<&Object> = snapshot.iter().filter(|object| is_inside(object)).collect();
        if contents.is_empty() {
            self.expire(Kind::EVENT, is_inside);
            self.set(&namespace.key, [(NAMESPACE_FINALIZERS, Value::Null)]);
            return;
        }

        let has_pods = contents.iter().any(|object| object.key.kind == Kind::POD);
        for object in contents {
            if !has_pods || object.key.kind == Kind::POD {
                self.delete(&object.key, DeleteOptions::default());
            }
        }
    }
}

/// Returns whether the deletion of an object waits for that of its dependents.
fn is_waiting(object: &Object) -> bool {
    object.is_terminating() && object.has_finalizer(FOREGROUND)
}

fn has_blocking_dependent(owner: &Object, snapshot: &[Object]) -> bool {
    snapshot
        .iter()
        .flat_map(|object| object.owner_references())
        .any(|reference| reference["uid"] == owner.uid() && reference["blockOwnerDeletion"] == true)
}

/// Returns whether a real garbage collector could look up the owner of an object of this kind. If
/// it cannot, it never deletes the object.
fn is_resolvable(reference: &Value, dependent: Kind) -> bool {
    if Kind::all().all(|kind| reference["apiVersion"] != kind.info().api_version) {
        return false;
    }
    match Kind::new(reference.text("/kind")) {
        // A cluster-scoped object has no namespace in which to look for its owner.
        Some(owner) => dependent.is_namespaced() || !owner.is_namespaced(),
        None => real_names("types").any(|name| reference["kind"] == name),
    }
}
