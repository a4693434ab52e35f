//! One version of an object: its key and its manifest.

use super::{Key, Kind};
use crate::json::JsonExt;
use crate::objects::{PodExt, PodSpecExt, ResourceExt, pod};
use serde_json::{Value, json};
use std::ops::Deref;
use std::rc::Rc;
use tsunagu_model::names::Name;

/// One version of an object, which is cheap to clone. It dereferences to its manifest, so it has
/// the accessors of [`crate::objects`]. The accessors in this module either need the key or are
/// cached.
#[derive(Clone)]
pub(crate) struct Object {
    pub(crate) key: Key,
    pub(crate) manifest: Rc<Value>,
    // The controllers ask every object for these, again and again.
    uid: Rc<str>,
    is_terminating: bool,
    has_ready_condition: bool,
}

impl Deref for Object {
    type Target = Value;

    fn deref(&self) -> &Value {
        &self.manifest
    }
}

impl Object {
    pub(crate) fn new(key: Key, manifest: Value) -> Object {
        Object {
            key,
            uid: manifest.uid().into(),
            is_terminating: manifest.is_terminating(),
            has_ready_condition: manifest.is("Ready"),
            manifest: Rc::new(manifest),
        }
    }

    pub(crate) fn uid(&self) -> &str {
        &self.uid
    }

    /// Returns whether `self` and `other` are clones of the same version of an object.
    pub(crate) fn is_same_version(&self, other: &Object) -> bool {
        Rc::ptr_eq(&self.manifest, &other.manifest)
    }

    /// Returns whether its deletion has been requested.
    pub(crate) fn is_terminating(&self) -> bool {
        self.is_terminating
    }

    /// Returns whether a pod or a node is Ready, and is not being deleted.
    pub(crate) fn is_ready(&self) -> bool {
        self.has_ready_condition && !self.is_terminating
    }

    /// Returns whether a pod is neither finished nor being deleted, and so counts as a replica.
    pub(crate) fn is_active(&self) -> bool {
        !self.is_finished() && !self.is_terminating
    }

    /// Returns the spec of its pod or its pod template, or null if its kind has neither.
    pub(crate) fn pod_spec(&self) -> &Value {
        let pointer = self.key.kind.info().pod_spec.as_ref();
        pointer.map_or(&Value::Null, |pointer| self.at(pointer))
    }

    /// Returns each volume of a pod that has a PVC, with the key of that PVC.
    pub(crate) fn claims(&self) -> impl Iterator<Item = (&Value, Key)> {
        self.spec().volumes().iter().filter_map(|volume| {
            let name = match volume.get("ephemeral") {
                Some(_) => &format!("{}-{}", self.key.name, volume.text("/name")),
                None => pod::claim_name(volume)?,
            };
            Some((volume, self.key.sibling(Kind::CLAIM, name)))
        })
    }

    /// Returns the names of the pod's PVCs for which every volume that refers to the PVC satisfies
    /// `condition`.
    pub(crate) fn claims_where(&self, condition: impl Fn(&Value) -> bool) -> Vec<Name> {
        let holds = |claim: &Key| {
            let mut volumes = self.claims().filter(|(_, other)| other == claim);
            volumes.all(|(volume, _)| condition(volume))
        };
        let claims = self.claims().map(|(_, claim)| claim).filter(holds);
        claims
            .map(|claim| Name::new_unchecked(&claim.name))
            .collect()
    }

    pub(crate) fn is_owned_by(&self, owner: &Object) -> bool {
        self.has_owner(owner.uid())
    }

    pub(super) fn has_owner(&self, uid: &str) -> bool {
        self.owner_references()
            .iter()
            .any(|reference| reference["uid"] == uid)
    }

    /// Returns whether its controller has this kind. The controller of a static pod is its Node.
    pub(crate) fn is_controlled_by(&self, kind: Kind) -> bool {
        self.controller()
            .is_some_and(|reference| reference["kind"] == kind.name())
    }

    /// Returns an `ownerReferences` list that names this object as the controller.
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
}
