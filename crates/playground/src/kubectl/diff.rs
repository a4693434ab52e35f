//! `kubectl diff`. Source: kubectl v1.34 `pkg/cmd/diff`.

use super::Kubectl;
use super::args::Sources;
use super::print::to_yaml;
use crate::error::Result;
use crate::json::JsonExt;
use crate::objects::meta;
use crate::store::patch;
use crate::store::{Key, Kind};
use serde_json::Value;
use tsunagu_printer::yaml::remove_nulls;
use tsunagu_shell::{STDOUT, unified_diff};

/// The exit code after an error, since 1 means that something differs.
pub(super) const ERROR: u8 = 2;

impl Kubectl<'_, '_> {
    pub(super) fn diff(&mut self, sources: &Sources) -> Result {
        self.call.status = ERROR;
        let mut sections = Vec::new();
        for (key, manifest) in self.read_required_manifests(sources)? {
            let [live, merged] = self.before_and_after(&key, manifest)?;
            let (hunks, steps) = unified_diff(&live, &merged)?;
            self.cluster.runtime.steps += steps;
            let version = key.kind.info().api_version.replace('/', ".");
            let file = [&*version, key.kind.name(), &key.namespace, &key.name].join(".");
            let [old, new] = ["LIVE", "MERGED"].map(|it| format!("/tmp/{it}/{file}"));
            if !hunks.is_empty() {
                sections.push(format!(
                    "diff -u -N {old} {new}\n--- {old}\n+++ {new}\n{hunks}"
                ));
            }
        }
        sections.sort();
        self.call.status = (!sections.is_empty()).into();
        self.call.write(STDOUT, sections.concat());
        Ok(())
    }

    /// Returns the YAML of an object, if it exists, and that after a dry run of `apply`.
    fn before_and_after(&self, key: &Key, mut manifest: Value) -> Result<[String; 2]> {
        let mut cluster = self.cluster.clone();
        let object = cluster.counterpart(key, &manifest);
        let mut live = object.as_deref().cloned().unwrap_or_default();
        if let Some(object) = object {
            manifest = patch::apply(&object, &manifest)?;
        }
        manifest.set(meta::LAST_APPLIED, live.at(meta::LAST_APPLIED).clone());
        remove_nulls(&mut manifest);
        let mut merged = Value::clone(&*if live.is_null() {
            cluster.create(key, manifest)?
        } else {
            cluster
                .update(key, manifest)
                .and_then(|_| cluster.get(key))?
        });
        let version = meta::RESOURCE_VERSION;
        merged.set(version, live.at(version).clone());
        if key.kind == Kind::SECRET {
            (live, merged) = (
                mask(&live, &merged, "*** (before)"),
                mask(&merged, &live, "*** (after)"),
            );
        }
        let before = live.is_object().then(|| to_yaml(&live)).transpose()?;
        Ok([before.unwrap_or_default(), to_yaml(&merged)?])
    }
}

/// Hides the values of a Secret. Those that differ from the `other` version become `changed`.
fn mask(secret: &Value, other: &Value, changed: &str) -> Value {
    let mut masked = secret.clone();
    for (key, value) in secret.fields("/data") {
        let is_changed = other["data"].get(key).is_some_and(|it| it != value);
        masked["data"][key] = if is_changed { changed } else { "***" }.into();
    }
    masked
}
