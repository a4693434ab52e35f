//! `kubectl patch`. The patch is applied here, and the result is sent as an update.
//!
//! Source: kubectl v1.34 `pkg/cmd/patch`.
//!
//! Not modeled: `copy` and `move` in a JSON patch.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{FieldValidation, Patch, PatchFormat};
use crate::kubectl::send::UpdateWords;
use crate::objects::meta;
use crate::store::{Object, patch};
use crate::yaml;
use json_patch::PatchOperation;
use serde_json::Value;
use std::fmt::Display;

impl Kubectl<'_, '_> {
    pub(super) fn patch(&mut self, args: &Patch) -> Result {
        self.for_each(&args.targets, |kubectl, object| {
            kubectl.patch_one(object, args)
        })
    }

    fn patch_one(&mut self, object: &Object, args: &Patch) -> Result {
        let text = match &args.patch {
            Some(text) => text.clone(),
            None => self.read_file(args.patch_file.as_deref().unwrap_or_default())?,
        };
        let subresource = args.subresource.as_deref();
        let old = self.subresource(object, subresource)?;

        let mut manifest = patched(&old, &text, args.format)?;
        // A Scale is checked against the schema of its workload, whose status has other fields.
        if subresource == Some("scale") {
            manifest.set(meta::STATUS, Value::Null);
        }
        self.decode(&old.key, &mut manifest, FieldValidation::Warn)?;

        if let Some(name) = subresource {
            return self.patch_subresource(&old, &manifest, name, &args.sending);
        }
        let words = UpdateWords {
            changed: "patched",
            unchanged: "patched (no change)",
        };
        self.update_and_report(&old.key, manifest, &args.sending, words)
    }
}

/// Returns the manifest of an object after a patch, which is JSON or YAML.
fn patched(object: &Object, text: &str, format: PatchFormat) -> Result<Value> {
    let patch: Value = yaml::parse(text).map_err(malformed)?;
    let kind = object.key.kind;
    match format {
        PatchFormat::Json => {
            let mut manifest = Value::clone(object);
            patch::json(&mut manifest, operations(patch)?)?;
            Ok(manifest)
        }
        _ if !patch.is_object() => Err(malformed("expected an object")),
        PatchFormat::Merge => {
            let mut manifest = Value::clone(object);
            json_patch::merge(&mut manifest, &patch);
            Ok(manifest)
        }
        PatchFormat::Strategic if kind.info().is_custom => Err(Error::client(format!(
            "application/strategic-merge-patch+json is not supported by {}: try --type merge",
            kind.plural()
        ))),
        PatchFormat::Strategic => patch::strategic(object, &patch),
    }
}

/// Reads a JSON patch. Refuses the operations that can make an object much larger or deeper than
/// the patch itself.
fn operations(patch: Value) -> Result<Vec<PatchOperation>> {
    const MAX_PATH_STEPS: usize = 32;
    let operations: Vec<PatchOperation> = serde_json::from_value(patch).map_err(malformed)?;
    for operation in &operations {
        let repeats_data = matches!(operation, PatchOperation::Copy(_) | PatchOperation::Move(_));
        if repeats_data || operation.path().count() > MAX_PATH_STEPS {
            return Err(Error::not_simulated(operation));
        }
    }
    Ok(operations)
}

fn malformed(reason: impl Display) -> Error {
    Error::client(format!("unable to parse the patch: {reason}"))
}
