//! `kubectl diff`, which compares each object with the result of applying its manifest to a copy of
//! the cluster.
//!
//! Source: kubectl v1.34 `pkg/cmd/diff`.
//!
//! Not modeled: `$KUBECTL_EXTERNAL_DIFF`.

use super::apply::remember_configuration;
use crate::error::Result;
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{FieldValidation, Sources};
use crate::kubectl::print::to_yaml;
use crate::objects::meta;
use crate::store::validate::{FileObject, Validation};
use crate::store::{Key, Kind, patch};
use serde_json::Value;
use tsunagu_printer::yaml::remove_nulls;
use tsunagu_shell::{STDOUT, unified_diff};

/// The exit code after an error, since 1 means that something differs.
pub(super) const ERROR: u8 = 2;

/// The two versions of an object that are compared.
struct DiffSides {
    /// Null if the object does not exist.
    live: Value,
    merged: Value,
}

impl Kubectl<'_, '_> {
    pub(super) fn diff(&mut self, sources: &Sources) -> Result {
        // This stays if any step fails.
        self.call.status = ERROR;
        let mut sections = Vec::new();
        for object in self.read_required_manifests(sources, Validation::Off)? {
            let FileObject {
                key, mut manifest, ..
            } = object?;
            remember_configuration(&mut manifest);
            self.decode_for_apply(&key, &mut manifest, FieldValidation::Warn)?;
            let mut sides = self.try_apply(&key, manifest)?;
            if key.kind == Kind::SECRET {
                sides = DiffSides {
                    live: mask(&sides.live, &sides.merged, "*** (before)"),
                    merged: mask(&sides.merged, &sides.live, "*** (after)"),
                };
            }
            let hunks = self.hunks(&sides)?;
            if !hunks.is_empty() {
                sections.push(header(&key) + &hunks);
            }
        }

        // `diff` goes through its two directories by file name.
        sections.sort();
        self.call.status = u8::from(!sections.is_empty());
        self.call.write(STDOUT, sections.concat());
        Ok(())
    }

    /// Returns an object before and after a dry run of `apply`. The annotation of `apply` and the
    /// `resourceVersion` are the same on both sides.
    fn try_apply(&self, key: &Key, mut manifest: Value) -> Result<DiffSides> {
        let mut cluster = self.cluster.clone();
        let mut live = Value::Null;
        if let Some(object) = cluster.counterpart(key, &manifest) {
            manifest = patch::apply(&object, &manifest)?;
            live = Value::clone(&object);
        }
        manifest.set(meta::LAST_APPLIED, live.at(meta::LAST_APPLIED).clone());
        remove_nulls(&mut manifest);

        let result = if live.is_null() {
            cluster.create(key, manifest)?
        } else {
            cluster.update(key, manifest)?;
            cluster.get(key)?
        };
        let mut merged = Value::clone(&result);
        let version = live.at(meta::RESOURCE_VERSION).clone();
        merged.set(meta::RESOURCE_VERSION, version);
        Ok(DiffSides { live, merged })
    }

    /// Returns the unified diff of the YAML of both sides, or `""` if they are equal.
    fn hunks(&mut self, sides: &DiffSides) -> Result<String> {
        let before = match &sides.live {
            Value::Null => String::new(),
            live => to_yaml(live)?,
        };
        let (hunks, steps) = unified_diff(&before, &to_yaml(&sides.merged)?)?;
        self.cluster.runtime.steps += steps;
        Ok(hunks)
    }
}

/// Returns the lines that name the temporary files of an object, before its hunks.
fn header(key: &Key) -> String {
    let version = key.kind.info().api_version.replace('/', ".");
    let file = [&*version, key.kind.name(), &key.namespace, &key.name].join(".");
    let old = format!("/tmp/LIVE/{file}");
    let new = format!("/tmp/MERGED/{file}");
    format!("diff -u -N {old} {new}\n--- {old}\n+++ {new}\n")
}

/// Hides the values of a Secret. Those that differ from the `other` version become `changed`.
fn mask(secret: &Value, other: &Value, changed: &str) -> Value {
    let mut masked = secret.clone();
    for (key, own) in secret.fields("/data") {
        let is_changed = other["data"].get(key).is_some_and(|theirs| theirs != own);
        masked["data"][key] = if is_changed { changed } else { "***" }.into();
    }
    masked
}
