//! `kubectl apply` and `kubectl replace`, and the reading of files that they share with `create`.
//!
//! Source: kubectl v1.34 `pkg/cmd/apply` and `pkg/cmd/replace`.
//!
//! Not modeled: server-side apply, and pruning.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{Manifests, Sending};
use crate::kubectl::send::{UpdateWords, deletion};
use crate::objects::meta;
use crate::store::{DeleteOptions, Key, Object, patch, validate};
use serde_json::Value;

/// A verb that sends the manifests in files.
#[derive(Clone, Copy, PartialEq, strum::Display)]
#[strum(serialize_all = "lowercase")]
pub(super) enum FileVerb {
    Apply,
    Create,
    Replace,
}

impl Kubectl<'_, '_> {
    /// Creates each object, or merges its manifest into the one that exists.
    pub(super) fn apply(&mut self, args: &Manifests) -> Result {
        self.for_each_manifest(
            args,
            FileVerb::Apply,
            |kubectl, key, manifest| match kubectl.cluster.counterpart(key, &manifest) {
                Some(live) => kubectl.apply_to(&live, &manifest, &args.sending),
                None => kubectl.create_and_report(key, manifest, &args.sending, "created"),
            },
        )
    }

    /// Updates each object to its manifest. With `force`, deletes it and creates it again.
    pub(super) fn replace(&mut self, args: &Manifests, force: bool) -> Result {
        let sending = &args.sending;
        if force && sending.dry_run.is_some() {
            return Err(Error::client(
                "--dry-run can not be used when --force is set",
            ));
        }
        self.for_each_manifest(args, FileVerb::Replace, |kubectl, key, manifest| {
            if force {
                kubectl.recreate(key, manifest, sending)
            } else {
                kubectl.update_and_report(key, manifest, sending, UpdateWords::always("replaced"))
            }
        })
    }

    /// Runs an action on each object in the files. A failure of the action is reported, and the
    /// other objects still get their turn.
    pub(super) fn for_each_manifest(
        &mut self,
        args: &Manifests,
        verb: FileVerb,
        action: impl Fn(&mut Self, &Key, Value) -> Result,
    ) -> Result {
        let objects = self.read_required_manifests(&args.sources)?;
        if objects.is_empty() && verb != FileVerb::Replace {
            return Err(Error::client(format!("no objects passed to {verb}")));
        }

        let is_apply = verb == FileVerb::Apply;
        for (key, mut manifest) in objects {
            if is_apply || args.save_config || manifest.at(meta::LAST_APPLIED).is_string() {
                remember_configuration(&mut manifest);
            }
            if !is_apply {
                // Only for `apply` does a null in a map remove the entry.
                validate::remove_unknown_fields(&key, &mut manifest)?;
            }
            let result = action(self, &key, manifest);
            self.tolerate(result)?;
        }
        Ok(())
    }

    fn apply_to(&mut self, live: &Object, manifest: &Value, sending: &Sending) -> Result {
        let key = &live.key;
        if live.is_terminating() {
            self.warn(format!(
                "Warning: Detected changes to resource {} which is currently being deleted.",
                key.name
            ));
        }
        if live.at(meta::LAST_APPLIED).is_null() {
            self.warn(format!(
                "Warning: resource {}/{} is missing the \
                 kubectl.kubernetes.io/last-applied-configuration annotation which is required by \
                 kubectl apply. kubectl apply should only be used on resources created \
                 declaratively by either kubectl create --save-config or kubectl apply. The \
                 missing annotation will be patched automatically.",
                key.kind.info().names[0],
                key.name
            ));
        }

        // kubectl reports whether it sent a patch, even one that the defaults undo.
        let merged = patch::apply(live, manifest)?;
        let outcome = if merged == **live {
            "unchanged"
        } else {
            "configured"
        };
        self.update_and_report(key, merged, sending, UpdateWords::always(outcome))
    }

    /// Deletes an object if it exists, waits until it is gone, and creates it from the manifest.
    fn recreate(&mut self, key: &Key, manifest: Value, sending: &Sending) -> Result {
        if let Ok(old) = self.cluster.get(key) {
            self.cluster.delete(key, DeleteOptions::default())?;
            self.print(deletion(key, "deleted"));
            self.wait_until(None, |kubectl| Ok(kubectl.is_gone(&old)))?;
        }
        self.create_and_report(key, manifest, sending, "replaced")
    }
}

/// Adds the annotation from which the next `kubectl apply` learns what was removed.
fn remember_configuration(manifest: &mut Value) {
    // kubectl reads the annotations as strings, so a null one becomes empty.
    if let Some(Value::Object(annotations)) = manifest.pointer_mut(meta::ANNOTATIONS) {
        for annotation in annotations.values_mut() {
            annotation.set_default("", "");
        }
    }
    // The new annotation must not contain the old one.
    manifest.set(meta::LAST_APPLIED, Value::Null);
    manifest.set(meta::LAST_APPLIED, manifest.to_string());
}
