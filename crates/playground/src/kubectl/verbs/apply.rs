//! The verbs that send the manifests in files: `apply`, `replace` and `create -f`.
//!
//! Source: kubectl v1.34 `pkg/cmd/apply` and `pkg/cmd/replace`.
//!
//! Not modeled: server-side apply, and pruning.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{DryRun, FieldValidation, Manifests, Sending};
use crate::kubectl::send::{UpdateWords, deletion};
use crate::objects::{ResourceExt, meta};
use crate::store::validate::{FileObject, Validation};
use crate::store::{DeleteOptions, Key, Kind, Object, patch};
use serde_json::{Value, json};
use tsunagu_i18n::localized;

/// A verb that sends the manifests in files.
#[derive(Clone, Copy, PartialEq, strum::Display)]
#[strum(serialize_all = "lowercase")]
enum FileVerb {
    Apply,
    Create,
    Replace,
    /// The second half of `replace --force`.
    Recreate,
}

impl Kubectl<'_, '_> {
    /// Creates each object, or merges its manifest into the one that exists.
    pub(super) fn apply(&mut self, args: &Manifests) -> Result {
        self.send_files(FileVerb::Apply, args)
    }

    /// Creates each object in the files.
    pub(super) fn create_from_files(&mut self, args: &Manifests) -> Result {
        self.send_files(FileVerb::Create, args)
    }

    /// Updates each object to its manifest. With `force`, deletes all of them and creates them
    /// again. As in kubectl, they are not recreated if any object in the files cannot be read.
    pub(super) fn replace(&mut self, args: &Manifests, force: bool) -> Result {
        if force && args.sending.dry_run.is_some() {
            return Err(Error::client(
                "--dry-run can not be used when --force is set",
            ));
        }
        if !force {
            return self.send_files(FileVerb::Replace, args);
        }

        let mut readable = Vec::new();
        for object in self.read_required_manifests(&args.sources, Validation::Off)? {
            readable.extend(self.tolerate(object)?);
        }
        self.delete_existing(&readable)?;
        if self.has_failed() {
            return Ok(());
        }
        self.send_each(
            readable.into_iter().map(Ok).collect(),
            FileVerb::Recreate,
            args,
        )
    }

    fn send_files(&mut self, verb: FileVerb, args: &Manifests) -> Result {
        let validation = match args.validate {
            FieldValidation::Ignore => Validation::Off,
            _ => Validation::On,
        };
        let objects = self.read_required_manifests(&args.sources, validation)?;
        if objects.is_empty() && verb != FileVerb::Replace {
            return Err(Error::client(format!("no objects passed to {verb}")));
        }
        // Its copy would often look healthier than the original.
        if is_dump(&objects) && !self.has_all(&objects) {
            return Err(Error::NotSimulated(localized!(
                "クラスターのダンプの適用 (このサイトの「診断」に貼り付ける)",
                "applying a dump of a cluster (paste it into Diagnose, on this site)"
            )));
        }
        self.send_each(objects, verb, args)
    }

    /// Returns whether the objects were read from this cluster, and still exist.
    fn has_all(&self, objects: &[Result<FileObject>]) -> bool {
        objects.iter().flatten().all(|object| {
            let live = self.cluster.store.get(&object.key);
            live.is_some_and(|live| live.uid() == object.manifest.uid())
        })
    }

    /// Sends each object. A failure is reported, and the others still get their turn.
    fn send_each(
        &mut self,
        objects: Vec<Result<FileObject>>,
        verb: FileVerb,
        args: &Manifests,
    ) -> Result {
        for object in objects {
            let result = object.and_then(|object| self.send_one(object, verb, args));
            self.tolerate(result)?;
        }
        Ok(())
    }

    fn send_one(&mut self, object: FileObject, verb: FileVerb, args: &Manifests) -> Result {
        let FileObject {
            key,
            mut manifest,
            decoding,
        } = object;
        let sending = &args.sending;
        let is_apply = verb == FileVerb::Apply;
        if is_apply || args.save_config || manifest.at(meta::LAST_APPLIED).is_string() {
            remember_configuration(&mut manifest);
        }

        // Only the API server knows the fields.
        if sending.dry_run != Some(DryRun::Client) {
            if args.validate == FieldValidation::Strict {
                decoding?;
            }
            if is_apply {
                self.decode_for_apply(&key, &mut manifest, args.validate)?;
            } else {
                self.decode(&key, &mut manifest, args.validate)?;
            }
        }

        match verb {
            FileVerb::Apply if let Some(live) = self.cluster.counterpart(&key, &manifest) => {
                self.apply_to(&live, &manifest, sending)
            }
            FileVerb::Apply | FileVerb::Create => {
                self.create_and_report(&key, manifest, sending, "created")
            }
            FileVerb::Recreate => self.create_and_report(&key, manifest, sending, "replaced"),
            FileVerb::Replace => {
                self.update_and_report(&key, manifest, sending, UpdateWords::always("replaced"))
            }
        }
    }

    /// Decodes a manifest, but keeps the nulls by which `apply` removes the entries of maps.
    pub(super) fn decode_for_apply(
        &mut self,
        key: &Key,
        manifest: &mut Value,
        validation: FieldValidation,
    ) -> Result {
        let original = manifest.clone();
        self.decode(key, manifest, validation)?;
        restore_nulls(manifest, &original);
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

    /// Deletes the objects that exist, and waits until they are gone.
    fn delete_existing(&mut self, objects: &[FileObject]) -> Result {
        let mut deleted = Vec::new();
        for FileObject { key, .. } in objects {
            if let Ok(old) = self.cluster.get(key) {
                self.cluster.delete(key, DeleteOptions::default())?;
                self.print(deletion(key, "deleted"));
                deleted.push(old);
            }
        }
        self.wait_until(None, |kubectl| {
            Ok(deleted.iter().all(|old| kubectl.is_gone(old)))
        })
    }
}

/// Makes each value in `decoded` null again that is null in the `original`.
fn restore_nulls(decoded: &mut Value, original: &Value) {
    match decoded {
        _ if original.is_null() => *decoded = Value::Null,
        Value::Object(fields) => {
            for (name, field) in fields {
                restore_nulls(field, &original[name]);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter_mut().enumerate() {
                restore_nulls(item, &original[index]);
            }
        }
        _ => {}
    }
}

/// Returns whether the objects were read from a cluster, and include what that creates by itself.
/// Exported PVs, PVCs and workloads are a backup instead.
fn is_dump(objects: &[Result<FileObject>]) -> bool {
    let is_generated = |object: &FileObject| {
        matches!(object.key.kind, Kind::ATTACHMENT | Kind::EVENT | Kind::NODE)
            || (object.key.kind == Kind::POD && object.manifest.controller().is_some())
    };
    let mut readable = objects.iter().flatten();
    objects.len() > 1
        && readable.any(|object| !object.manifest.uid().is_empty() && is_generated(object))
}

/// Stores a manifest in its own `last-applied-configuration` annotation, from which the next
/// `kubectl apply` learns which fields were removed.
pub(super) fn remember_configuration(manifest: &mut Value) {
    // kubectl reads the annotations as strings, so a null one becomes empty.
    if let Some(Value::Object(annotations)) = manifest.pointer_mut(meta::ANNOTATIONS) {
        for annotation in annotations.values_mut() {
            annotation.set_default("", "");
        }
    }
    // The new annotation must not contain the old one.
    manifest.set(meta::LAST_APPLIED, Value::Null);
    manifest.set_default(meta::ANNOTATIONS, json!({}));
    manifest.set(meta::LAST_APPLIED, format!("{manifest}\n"));
}
