//! What the API server does with a request before it stores the object. In order:
//!
//! 1. [`decode`] checks the names and the types of the fields, and [`files`] does so for a file.
//! 2. [`defaults`] completes the manifest.
//! 3. [`checks`] validates it, by the schema and `validate/rules.txt`, and [`updates`] compares it
//!    with the old version.
//! 4. [`limit_ranges`] and [`quotas`] admit it.
//!
//! Source: Kubernetes v1.34 `pkg/apis/*/validation`, `pkg/apis/*/v1/defaults.go` and
//! `pkg/registry`.
//!
//! Not modeled: authorization, webhooks, admission policies, and the validation of a status.

mod checks;
mod decode;
mod defaults;
mod errors;
mod files;
mod intended_field;
mod limit_ranges;
mod mounts;
mod paths;
mod pods;
mod quotas;
mod relations;
mod rules;
mod services;
#[cfg(test)]
mod tests;
mod updates;

pub(crate) use decode::remove_unknown_fields;
pub(crate) use defaults::{generate_selector, normalize};
pub(crate) use files::{FileObject, Validation, check_manifests, parse_manifests, read_objects};
pub(crate) use quotas::quota_status;

use super::{Key, Kind, Object, SYSTEM_FIELDS, Store, Verb};
use crate::error::Result;
use crate::json::JsonExt;
use crate::objects::{ResourceExt, StorageExt};
use checks::find_errors;
use serde_json::Value;
use std::rc::Rc;

/// The namespaces that cannot be deleted.
const IMMORTAL_NAMESPACES: [&str; 3] = ["default", "kube-public", "kube-system"];

impl Store {
    /// Validates a request to create an object, and returns the object without its UID. A key
    /// without a name gets one from `generateName`. The object is not stored; the only side effect
    /// is to record whether a valid PVC has [chosen its class](Store::has_chosen_class).
    pub(crate) fn check_create(&mut self, key: &Key, mut manifest: Value) -> Result<Object> {
        let prefix = manifest.generate_name().unwrap_or_default();
        let key = if key.name.is_empty() && !prefix.is_empty() {
            self.generate_name(key, prefix)
        } else {
            key.clone()
        };
        self.require(key.kind)?;
        key.kind.require(Verb::Create)?;
        self.check_namespace(&key)?;

        for field in SYSTEM_FIELDS {
            manifest.set(field, Value::Null);
        }
        normalize(&key, &mut manifest);
        let names_class = manifest.class_name().is_some();
        self.complete_new(&key, &mut manifest);
        find_errors(key.kind, &manifest).into_result(&key)?;

        let object = Object::new(key, manifest);
        self.check_policies(&object, None)?;
        if self.get(&object.key).is_some() {
            return Err(object.key.error("AlreadyExists", "already exists"));
        }
        if object.key.kind == Kind::CLAIM {
            Rc::make_mut(&mut self.chosen_classes).insert(object.key.clone(), names_class);
        }
        Ok(object)
    }

    /// Validates a request to replace an object, and returns the new version. Unknown fields are
    /// dropped, and [policies](Store::check_policies) are left to the caller.
    pub(crate) fn check_update(&self, key: &Key, mut manifest: Value) -> Result<Object> {
        key.kind.require(Verb::Update)?;
        let old = self.get(key).ok_or_else(|| key.not_found())?;
        updates::check_identity(old, &manifest)?;
        remove_unknown_fields(key, &mut manifest)?;
        updates::find_deletion_errors(old, &manifest).into_result(key)?;

        for field in SYSTEM_FIELDS {
            manifest.set(field, old.at(field).clone());
        }
        if key.kind == Kind::SERVICE {
            services::carry_over(old, &mut manifest);
        }
        normalize(key, &mut manifest);

        let mut errors = find_errors(key.kind, &manifest);
        errors.check_changes(old, &manifest);
        errors.into_result(key)?;
        Ok(Object::new(key.clone(), manifest))
    }

    /// Checks a valid object against the LimitRanges and the ResourceQuotas of its namespace.
    pub(crate) fn check_policies(&self, object: &Object, old: Option<&Object>) -> Result {
        // The resources of a pod cannot change, and no policy may keep a finalizer in place.
        if old.is_some_and(|old| old.key.kind == Kind::POD || old.is_terminating()) {
            return Ok(());
        }
        limit_ranges::check(self, object)?;
        quotas::check(self, object, old)
    }

    /// Fails if the namespace for a new object is missing or being deleted (`NamespaceLifecycle`).
    fn check_namespace(&self, key: &Key) -> Result {
        if !key.kind.is_namespaced() {
            return Ok(());
        }
        let namespace_key = Kind::NAMESPACE.key("", &key.namespace);
        match self.get(&namespace_key) {
            None => Err(namespace_key.not_found()),
            Some(namespace) if namespace.is_terminating() => Err(key.forbidden(format!(
                "unable to create new content in namespace {} because it is being terminated",
                key.namespace
            ))),
            Some(_) => Ok(()),
        }
    }

    /// Adds to a normalized manifest what an object gets only when it is created.
    fn complete_new(&self, key: &Key, manifest: &mut Value) {
        match key.kind {
            Kind::CLAIM => defaults::set_default_class(self, manifest),
            Kind::POD => {
                pods::merge_label_keys(manifest);
                limit_ranges::set_resources(self, key, manifest);
            }
            _ => {}
        }
    }
}

impl Key {
    /// Validates a request to delete an object, from a user or from the garbage collector.
    pub(crate) fn check_delete(&self) -> Result {
        if self.kind == Kind::NAMESPACE && IMMORTAL_NAMESPACES.contains(&&*self.name) {
            return Err(self.forbidden("this namespace may not be deleted"));
        }
        Ok(())
    }
}

/// Returns the items of the list at a pointer, or none if there is no list.
pub(crate) fn items_mut<'v>(
    manifest: &'v mut Value,
    list: &str,
) -> impl Iterator<Item = &'v mut Value> + use<'v> {
    manifest
        .pointer_mut(list)
        .and_then(Value::as_array_mut)
        .into_iter()
        .flatten()
}
