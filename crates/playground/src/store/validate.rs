//! Decodes, defaults and validates manifests, by the schema and `validate/rules.txt`.
//!
//! Source: Kubernetes v1.34 `pkg/apis/*/validation`, `pkg/apis/*/v1/defaults.go` and
//! `pkg/registry`.

mod decode;
mod defaults;
mod limit_ranges;
mod quotas;
mod relations;
mod rules;
#[cfg(test)]
mod tests;

pub(crate) use decode::{check_manifests, parse_manifests, remove_unknown_fields};
pub(crate) use defaults::{generate_selector, normalize};
pub(crate) use quotas::quota_status;

use super::kind::{Update, dotted};
use super::{Key, Kind, Object, SYSTEM_FIELDS, Store, Verb};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::{ResourceExt, WorkloadExt, meta, service};
use rules::Errors;
use serde_json::{Value, json};
use std::collections::BTreeMap;

impl Key {
    /// Validates a request to delete an object, from a user or from the garbage collector.
    pub(crate) fn check_delete(&self) -> Result {
        if self.kind == Kind::NAMESPACE
            && ["default", "kube-public", "kube-system"].contains(&&*self.name)
        {
            return Err(self.error(
                "Forbidden",
                "is forbidden: this namespace may not be deleted",
            ));
        }
        Ok(())
    }
}

impl Store {
    /// Validates a request to create an object, and returns the object without its UID.
    pub(crate) fn check_create(&self, key: &Key, mut manifest: Value) -> Result<Object> {
        let prefix = manifest.text(meta::GENERATE_NAME);
        let key = &match &*key.name {
            "" if !prefix.is_empty() => self.generate_name(key, prefix),
            _ => key.clone(),
        };
        self.require(key.kind)?;
        key.kind.require(Verb::Create)?;
        let namespace = Kind::NAMESPACE.key("", &key.namespace);
        if key.kind.is_namespaced()
            && self
                .get(&namespace)
                .ok_or_else(|| namespace.not_found())?
                .is_terminating()
        {
            return Err(key.error(
                "Forbidden",
                format!("is forbidden: unable to create new content in namespace {} because it is being terminated", key.namespace),
            ));
        }
        for field in SYSTEM_FIELDS {
            manifest.set(field, Value::Null);
        }
        normalize(key, &mut manifest);
        match key.kind {
            Kind::CLAIM => defaults::set_default_class(self, &mut manifest),
            Kind::POD => {
                defaults::merge_label_keys(&mut manifest);
                limit_ranges::set_resources(self, key, &mut manifest);
            }
            _ => {}
        }
        report(key, find_errors(key.kind, &manifest))?;
        let object = Object::new(key.clone(), manifest);
        self.check_policies(&object, None)?;
        if self.get(key).is_some() {
            return Err(key.error("AlreadyExists", "already exists"));
        }
        Ok(object)
    }

    /// Checks a valid object against the LimitRanges and the ResourceQuotas of its namespace.
    pub(crate) fn check_policies(&self, object: &Object, old: Option<&Object>) -> Result {
        // The resources of a pod cannot change.
        if old.is_some_and(|it| it.key.kind == Kind::POD || it.is_terminating()) {
            return Ok(());
        }
        limit_ranges::check(self, object)?;
        quotas::check(self, object, old)
    }

    /// Validates a request to replace an object, and returns the new version.
    pub(crate) fn check_update(&self, key: &Key, mut manifest: Value) -> Result<Object> {
        key.kind.require(Verb::Update)?;
        let old = self.get(key).ok_or_else(|| key.not_found())?;
        let name = manifest.name();
        if name != &*key.name {
            return Err(Error::server(
                "BadRequest",
                format!(
                    "the name of the object ({name}) does not match the name on the URL ({})",
                    key.name
                ),
            ));
        }
        if key.kind.is_namespaced() && !["", &key.namespace].contains(&manifest.namespace()) {
            return Err(Error::server(
                "BadRequest",
                "the namespace of the provided object does not match the namespace sent on the request",
            ));
        }
        if [meta::UID, meta::RESOURCE_VERSION]
            .iter()
            .any(|it| ![old.text(it), ""].contains(&manifest.text(it)))
        {
            return Err(Error::server(
                "Conflict",
                format!(
                    "Operation cannot be fulfilled on {} \"{}\": the object has been modified; \
                     please apply your changes to the latest version and try again",
                    key.kind.plural(),
                    key.name
                ),
            ));
        }
        remove_unknown_fields(key, &mut manifest)?;
        report(key, find_deletion_errors(old, &manifest))?;
        for field in SYSTEM_FIELDS {
            manifest.set(field, old.at(field).clone());
        }
        if key.kind == Kind::SERVICE {
            defaults::carry_over_service(old, &mut manifest);
        }
        normalize(key, &mut manifest);
        let mut errors = find_errors(key.kind, &manifest);
        check_changes(old, &manifest, &mut errors);
        report(key, errors)?;
        Ok(Object::new(key.clone(), manifest))
    }
}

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

/// Validates a normalized manifest.
fn find_errors(kind: Kind, manifest: &Value) -> Errors {
    let mut errors = Errors::default();
    errors.check("object", manifest, "");
    errors.check_all(kind.schema(), manifest, "");
    if let Some(pod) = &kind.info().pod_spec {
        errors.check_mounts(manifest.at(pod), manifest.claim_templates(), &dotted(pod));
    }
    errors
}

/// Checks that an update neither starts a deletion nor changes its grace period.
fn find_deletion_errors(old: &Object, new: &Value) -> Errors {
    let mut errors = Errors::default();
    let timestamp = (!old.is_terminating()).then_some(meta::DELETION_TIMESTAMP);
    for field in timestamp.into_iter().chain([meta::DELETION_GRACE_PERIOD]) {
        if ![&Value::Null, old.at(field)].contains(&new.at(field)) {
            errors.invalid(&dotted(field), new.at(field), "field is immutable");
        }
    }
    errors
}

/// Fails if there are errors, and lists them as kubectl does.
fn report(key: &Key, errors: Errors) -> Result {
    match (errors.refused, &errors.messages[..]) {
        (Some(field), _) => Err(key.not_simulated(&field)),
        (_, []) => Ok(()),
        (_, [message]) => Err(key.invalid(message)),
        (_, messages) => Err(key.invalid(format!("\n* {}", messages.join("\n* ")))),
    }
}

/// Checks each changed field against the `updates` in `kinds.yaml`.
fn check_changes(old: &Object, new: &Value, errors: &mut Errors) {
    let mut finalizers = new.finalizers().iter();
    if old.is_terminating() && !finalizers.all(|it| old.has_finalizer(it.text(""))) {
        errors.add(
            "metadata.finalizers",
            "Forbidden: no new finalizers can be added if the object is being deleted",
        );
    }
    for field in ["immutable", "data", "binaryData"] {
        if old["immutable"] == true && old[field] != new[field] {
            errors.add(
                field,
                "Forbidden: field is immutable when `immutable` is set",
            );
        }
    }
    for field in [service::CLUSTER_IP, "/spec/clusterIPs/0"] {
        let (old, new) = (old.at(field), new.at(field));
        if old.is_string() && new.is_string() && old != new {
            errors.invalid(
                "spec.clusterIPs[0]",
                &json!([new]),
                "may not change once set",
            );
        }
    }
    let mut refused = None;
    for (field, (update, path)) in changed_fields(old, new) {
        match update {
            Update::Allowed => {}
            Update::NotSimulated => refused = Some(path),
            Update::Immutable => {
                errors.invalid(&dotted(field), new.at(field), "field is immutable")
            }
            Update::ForbiddenOnceSet(_) if old.at(field).is_null() => {}
            Update::Forbidden(message) | Update::ForbiddenOnceSet(message) => {
                let (path, reason) = message.split_once(": ").unwrap_or_default();
                errors.add(path, reason.replace("{}", &new.at(field).to_string()));
            }
        }
    }
    if errors.messages.is_empty() && errors.refused.is_none() {
        errors.refused = refused;
    }
}

/// Returns the entries of `updates` that apply, each with the pointer of one change.
fn changed_fields(
    old: &Object,
    new: &Value,
) -> BTreeMap<&'static String, (&'static Update, String)> {
    let mut changed = BTreeMap::new();
    for change in json_patch::diff(old, new).iter() {
        let path = change.path().as_str();
        let steps = path
            .split('/')
            .map(|step| step.parse::<usize>().map_or(step, |_| "*"));
        let pattern = Vec::from_iter(steps).join("/") + "/";
        // A field sorts after its parents, so the last match is the longest.
        let mut rules = old.key.kind.info().updates.iter();
        let rule = rules.rfind(|(field, _)| pattern.starts_with(&format!("{field}/")));
        changed.extend(rule.map(|(field, update)| (field, (update, path.into()))));
    }
    changed
}
