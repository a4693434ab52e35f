//! How a controller comes to own an object, and lets go of it.
//!
//! Source: Kubernetes v1.34 `pkg/controller/controller_ref_manager.go`.

use super::api::Api;
use crate::json::{JsonExt, non_empty};
use crate::objects::selector::selects;
use crate::objects::{ResourceExt, WorkloadExt, meta};
use crate::store::{Kind, Object};
use serde_json::Value;

/// Adopts the orphans that the selector of `owner` matches, and releases the dependents that it no
/// longer matches. Returns all objects that `owner` then controls, as they were before adoption.
pub(super) fn adopt_and_release(api: &mut Api<'_>, owner: &Object, kind: Kind) -> Vec<Object> {
    adopt_and_release_if(api, owner, kind, |_| true)
}

/// Like [`adopt_and_release`], but an object must satisfy `is_member` as well as the selector.
pub(super) fn adopt_and_release_if(
    api: &mut Api<'_>,
    owner: &Object,
    kind: Kind,
    is_member: impl Fn(&Object) -> bool,
) -> Vec<Object> {
    let is_own_or_free = |object: &Object| match object.controller() {
        Some(reference) => reference["uid"] == owner.uid(),
        None => !object.is_terminating(),
    };
    let mut candidates = api.select(kind, |object| {
        object.key.namespace == owner.key.namespace && is_own_or_free(object)
    });

    let selector = owner.selector();
    candidates.retain(|candidate| {
        let is_wanted = selects(selector, candidate) && is_member(candidate);
        let is_owned = candidate.controller().is_some();
        if is_wanted != is_owned {
            set_controller(api, candidate, is_wanted.then_some(owner));
        }
        is_wanted
    });
    candidates
}

/// Replaces or removes the controller of an object. Its other owners stay.
pub(super) fn set_controller(api: &mut Api<'_>, object: &Object, controller: Option<&Object>) {
    let is_replaced = |reference: &Value| {
        reference["controller"] == true
            || Some(reference.text("/uid")) == controller.map(Object::uid)
    };
    replace_owners(api, object, is_replaced, controller);
}

/// Removes some of the `ownerReferences` of an object, and adds its new controller, if any.
pub(super) fn replace_owners(
    api: &mut Api<'_>,
    object: &Object,
    is_replaced: impl Fn(&Value) -> bool,
    controller: Option<&Object>,
) {
    let mut references = object.owner_references().to_vec();
    references.retain(|reference| !is_replaced(reference));
    if let Some(controller) = controller {
        references.push(controller.as_owner()[0].take());
    }
    api.set(&object.key, meta::OWNER_REFERENCES, non_empty(references));
}
