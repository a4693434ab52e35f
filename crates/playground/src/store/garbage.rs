//! The garbage collector and the namespace controller.
//!
//! Source: Kubernetes v1.34 `pkg/controller/garbagecollector` and `pkg/controller/namespace`.

use super::{DeleteOptions, Kind, OWNERS, Object, Propagation, Store};
use crate::json::{JsonExt, non_empty};
use serde_json::Value;
use std::collections::BTreeMap;

pub(super) const FOREGROUND: &str = "foregroundDeletion";
pub(super) const ORPHAN: &str = "orphan";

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
            let by_uid = BTreeMap::from_iter(objects.iter().map(|it| (it.uid(), it)));
            for object in &objects {
                if object.is_terminating() {
                    self.finalize(object, &objects);
                    continue;
                }
                let owners = Vec::from_iter(
                    object
                        .items(OWNERS)
                        .iter()
                        .map(|it| by_uid.get(it.text("/uid"))),
                );
                let is_waiting =
                    |owner: &&&Object| owner.is_terminating() && owner.has_finalizer(FOREGROUND);
                if !owners.is_empty() && owners.iter().flatten().all(is_waiting) {
                    let is_awaited = owners.iter().any(Option::is_some)
                        && objects.iter().any(|it| it.is_owned_by(object));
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
            }
        }
    }

    fn finalize(&mut self, owner: &Object, objects: &[Object]) {
        let is_reference = |reference: &Value| reference["uid"] == owner.uid();
        if owner.has_finalizer(ORPHAN) {
            for dependent in objects.iter().filter(|it| it.is_owned_by(owner)) {
                let others = dependent
                    .items(OWNERS)
                    .iter()
                    .filter(|it| !is_reference(it));
                self.set(&dependent.key, [(OWNERS, non_empty(others.cloned()))]);
            }
            self.set_finalizer(&owner.key, ORPHAN, false);
        }
        let is_blocking =
            |reference: &Value| is_reference(reference) && reference["blockOwnerDeletion"] == true;
        if owner.has_finalizer(FOREGROUND)
            && !objects
                .iter()
                .flat_map(|it| it.items(OWNERS))
                .any(is_blocking)
        {
            self.set_finalizer(&owner.key, FOREGROUND, false);
        }
        if owner.key.kind == Kind::NAMESPACE {
            self.set(&owner.key, [("/status/phase", "Terminating".into())]);
            let contents = Vec::from_iter(
                objects
                    .iter()
                    .filter(|it| it.key.namespace == owner.key.name),
            );
            for object in &contents {
                self.delete(&object.key, DeleteOptions::default());
            }
            if contents.is_empty() {
                self.expire(Kind::EVENT, |event| event.key.namespace == owner.key.name);
                self.set(&owner.key, [("/spec/finalizers", Value::Null)]);
            }
        }
    }
}
