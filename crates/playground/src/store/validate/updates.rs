//! The checks that compare a new version of an object with the old one. Most are the `updates` in
//! `kinds.yaml`.
//!
//! Source: Kubernetes v1.34 `apiserver/pkg/registry/rest/update.go`, and the `Validate*Update`
//! functions in `pkg/apis/*/validation`.

use super::errors::Errors;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::{ResourceExt, meta, service};
use crate::store::Object;
use crate::store::kind::{Update, dotted};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// A change to which an entry of `updates` applies.
struct RuledChange {
    update: &'static Update,
    /// The JSON pointer of what has changed, at or below the field of the entry.
    pointer: String,
}

/// Fails if a manifest is for another object, or for an earlier version of this one. The manifest
/// must have the name, but may omit the namespace, the UID and the `resourceVersion`.
pub(super) fn check_identity(old: &Object, new: &Value) -> Result {
    let key = &old.key;
    let name = new.name();
    if name != &*key.name {
        let message = format!(
            "the name of the object ({name}) does not match the name on the URL ({})",
            key.name
        );
        return Err(Error::server("BadRequest", message));
    }

    if key.kind.is_namespaced() && !["", &key.namespace].contains(&new.namespace()) {
        let message = "the namespace of the provided object does not match the namespace sent on \
                       the request";
        return Err(Error::server("BadRequest", message));
    }

    let differs = |field| !["", old.text(field)].contains(&new.text(field));
    if differs(meta::UID) || differs(meta::RESOURCE_VERSION) {
        let message = format!(
            "Operation cannot be fulfilled on {} \"{name}\": the object has been modified; please \
             apply your changes to the latest version and try again",
            key.kind.plural()
        );
        return Err(Error::server("Conflict", message));
    }
    Ok(())
}

/// Checks that an update neither starts a deletion nor changes its grace period.
pub(super) fn find_deletion_errors(old: &Object, new: &Value) -> Errors {
    let mut errors = Errors::default();
    let is_changed = |field| !new.at(field).is_null() && new.at(field) != old.at(field);
    if !old.is_terminating() && is_changed(meta::DELETION_TIMESTAMP) {
        errors.immutable(meta::DELETION_TIMESTAMP, new);
    }
    if is_changed(meta::DELETION_GRACE_PERIOD) {
        errors.immutable(meta::DELETION_GRACE_PERIOD, new);
    }
    errors
}

impl Errors {
    /// Checks the differences between an object and its normalized new version.
    pub(super) fn check_changes(&mut self, old: &Object, new: &Value) {
        self.check_new_finalizers(old, new);
        self.check_immutable_data(old, new);
        self.check_cluster_ip(old, new);
        self.check_update_rules(old, new);
    }

    fn check_new_finalizers(&mut self, old: &Object, new: &Value) {
        let is_new = |finalizer: &Value| !old.has_finalizer(finalizer.text(""));
        if old.is_terminating() && new.finalizers().iter().any(is_new) {
            let reason = "Forbidden: no new finalizers can be added if the object is being deleted";
            self.add("metadata.finalizers", reason);
        }
    }

    /// Checks a ConfigMap or a Secret that is marked `immutable`.
    fn check_immutable_data(&mut self, old: &Object, new: &Value) {
        for field in ["immutable", "data", "binaryData"] {
            if old["immutable"] == true && old[field] != new[field] {
                let reason = "Forbidden: field is immutable when `immutable` is set";
                self.add(field, reason);
            }
        }
    }

    /// Checks that a Service keeps its address, unless it gains or loses one with its type.
    fn check_cluster_ip(&mut self, old: &Object, new: &Value) {
        for (before, after) in [
            (old.at(service::CLUSTER_IP), new.at(service::CLUSTER_IP)),
            (
                &old.at(service::CLUSTER_IPS)[0],
                &new.at(service::CLUSTER_IPS)[0],
            ),
        ] {
            if before.is_string() && after.is_string() && before != after {
                let detail = "may not change once set";
                self.invalid("spec.clusterIPs[0]", &json!([after]), detail);
            }
        }
    }

    /// Checks each changed field against the `updates` of its kind. This has to come last, because
    /// a change that is not simulated is refused only if the API server would accept the update.
    fn check_update_rules(&mut self, old: &Object, new: &Value) {
        let mut refused = None;
        for (field, change) in ruled_changes(old, new) {
            match change.update {
                Update::Allowed => {}
                Update::NotSimulated => refused = Some(change.pointer),
                Update::Immutable => self.immutable(field, new),
                Update::ForbiddenOnceSet(_) if old.at(field).is_null() => {}
                Update::Forbidden(message) | Update::ForbiddenOnceSet(message) => {
                    let (path, reason) = message.split_once(": ").unwrap_or_default();
                    self.add(path, reason.replace("{}", &new.at(field).to_string()));
                }
            }
        }
        if self.messages.is_empty() && self.refused.is_none() {
            self.refused = refused;
        }
    }

    /// Rejects the value that a new manifest has at a pointer.
    fn immutable(&mut self, pointer: &str, new: &Value) {
        self.invalid(&dotted(pointer), new.at(pointer), "field is immutable");
    }
}

/// Returns the last change for each entry of `updates` that has any, by the field of that entry.
fn ruled_changes(old: &Object, new: &Value) -> BTreeMap<&'static str, RuledChange> {
    let updates = &old.key.kind.info().updates;
    let mut changes = BTreeMap::new();
    for operation in json_patch::diff(old, new).iter() {
        let pointer = operation.path().as_str();
        let pattern = pattern_of(pointer);
        // A field sorts after its parents, so the last match is the longest.
        let entry = updates
            .iter()
            .rfind(|(field, _)| pattern.starts_with(&format!("{field}/")));
        if let Some((field, update)) = entry {
            let pointer = pointer.into();
            changes.insert(field.as_str(), RuledChange { update, pointer });
        }
    }
    changes
}

/// Turns a pointer such as `/spec/containers/0/image` into `/spec/containers/*/image/`.
fn pattern_of(pointer: &str) -> String {
    let mut pattern = String::new();
    for step in pointer.split('/') {
        let is_index = step.parse::<usize>().is_ok();
        pattern += if is_index { "*" } else { step };
        pattern.push('/');
    }
    pattern
}
