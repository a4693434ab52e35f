//! The garbage collector and the namespace controller.
//!
//! Source: Kubernetes v1.34 `pkg/controller/garbagecollector` and `pkg/controller/namespace`.

use super::{DeleteOptions, Kind, Object, Propagation, Store};
use crate::json::{JsonExt, non_empty};
use crate::objects::{ResourceExt, meta};
use crate::typos::real_names;
use serde_json::Value;

pub(super) const FOREGROUND: &str = "foregroundDeletion";
pub(super) const ORPHAN: &str = "orphan";
/// What keeps a namespace until its contents are gone.
pub(super) const NAMESPACE_FINALIZERS: &str = "/spec/finalizers";

/// Returns whether the deletion of an object waits for that of its dependents.
fn is_waiting(object: &Object) -> bool {
    object.is_terminating() && object.has_finalizer(FOREGROUND)
}

impl Store {
    /// Deletes the objects whose owners or namespaces are gone, and finishes the deletions that
    /// were waiting for that.
    pub(crate) fn collect_garbage(&mut self) {
        while std::mem::take(&mut self.may_have_garbage) {
            let kinds = self
                .objects
                .iter()
                .filter(|(kind, _)| **kind != Kind::EVENT);
            let objects = Vec::from_iter(kinds.flat_map(|(_, it)| it.values().cloned()));
            for object in &objects {
                if object.is_terminating() {
                    self.finalize(object, &objects);
                } else if object.at(meta::OWNER_REFERENCES).is_array() {
                    self.check_owners(object, &objects);
                }
            }
        }
    }

    /// Drops the references to owners that are gone or wait for the object, and deletes it instead
    /// if none would be left.
    fn check_owners(&mut self, object: &Object, objects: &[Object]) {
        // An owner may have orphaned it in this pass.
        let Some(object) = self.get(&object.key).cloned() else {
            return;
        };
        let references = object.owner_references();
        let is_resolvable = |it: &Value| match Kind::new(it.text("/kind")) {
            _ if Kind::all().all(|kind| it["apiVersion"] != kind.info().api_version) => false,
            Some(kind) => object.key.kind.is_namespaced() || !kind.is_namespaced(),
            None => real_names("types").any(|kind| it["kind"] == kind),
        };
        if references.is_empty() || !references.iter().all(is_resolvable) {
            return;
        }
        let is_solid = |it: &&Value| self.owner(&object, it).is_some_and(|it| !is_waiting(it));
        let solid = Vec::from_iter(references.iter().filter(is_solid).cloned());
        if !solid.is_empty() {
            return self.set(&object.key, [(meta::OWNER_REFERENCES, solid.into())]);
        }
        if object.key.check_delete().is_err() {
            return;
        }
        // A dependent that waits itself may be a part of a cycle.
        let mut dependents = objects
            .iter()
            .filter(|it| it.is_owned_by(&object))
            .peekable();
        let is_awaited = references
            .iter()
            .any(|it| self.owner(&object, it).is_some())
            && dependents.peek().is_some()
            && !dependents.any(is_waiting);
        let propagation = if is_awaited {
            Propagation::Foreground
        } else {
            Propagation::Background
        };
        self.delete(
            &object.key,
            DeleteOptions {
                propagation,
                grace: None,
            },
        );
    }

    fn finalize(&mut self, owner: &Object, objects: &[Object]) {
        let is_reference = |reference: &Value| reference["uid"] == owner.uid();
        if owner.has_finalizer(ORPHAN) {
            for dependent in objects.iter().filter(|it| it.is_owned_by(owner)) {
                // Another owner may have orphaned it in this pass.
                let current = self.get(&dependent.key).unwrap_or(dependent).clone();
                let others = current
                    .owner_references()
                    .iter()
                    .filter(|it| !is_reference(it));
                self.set(
                    &dependent.key,
                    [(meta::OWNER_REFERENCES, non_empty(others.cloned()))],
                );
            }
            self.remove_finalizer(&owner.key, ORPHAN);
        }
        let is_blocking =
            |reference: &Value| is_reference(reference) && reference["blockOwnerDeletion"] == true;
        if owner.has_finalizer(FOREGROUND)
            && !objects
                .iter()
                .flat_map(|it| it.owner_references())
                .any(is_blocking)
        {
            self.remove_finalizer(&owner.key, FOREGROUND);
        }
        if owner.key.kind == Kind::NAMESPACE {
            self.set(&owner.key, [(meta::PHASE, "Terminating".into())]);
            let contents = Vec::from_iter(
                objects
                    .iter()
                    .filter(|it| it.key.namespace == owner.key.name),
            );
            // The pods go first.
            let has_pods = contents.iter().any(|it| it.key.kind == Kind::POD);
            for object in contents
                .iter()
                .filter(|it| !has_pods || it.key.kind == Kind::POD)
            {
                self.delete(&object.key, DeleteOptions::default());
            }
            if contents.is_empty() {
                self.expire(Kind::EVENT, |event| event.key.namespace == owner.key.name);
                self.set(&owner.key, [(NAMESPACE_FINALIZERS, Value::Null)]);
            }
        }
    }
}
