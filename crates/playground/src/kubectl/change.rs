//! The verbs that write any kind: `apply`, `create`, `patch`, `annotate` and `delete`.

use super::Process;
use crate::args::{Delete, DryRun, Patch, PatchFormat};
use crate::cluster::{Cluster, Object, is_terminating, validate};
use crate::error::{Error, Result};
use crate::json::{JsonExt, merge};
use crate::kind::{Key, Kind};
use json_patch::PatchOperation;
use serde_json::{Value, json};
use tsunagu_convert::request::DeleteOptions;
use tsunagu_printer::yaml::remove_nulls;

impl Process<'_> {
    /// Sends a request that returns whether it changed anything. A dry run leaves no trace.
    fn send(
        &mut self,
        dry_run: Option<DryRun>,
        request: impl FnOnce(&mut Cluster) -> Result<bool>,
    ) -> Result<bool> {
        match dry_run {
            None => request(self.cluster),
            Some(DryRun::Server) => request(&mut self.cluster.clone()),
            Some(DryRun::Client) => Ok(true),
        }
    }

    fn report(&mut self, key: &Key, outcome: &str, dry_run: Option<DryRun>) {
        let suffix = match dry_run {
            None => "",
            Some(DryRun::Server) => " (server dry run)",
            Some(DryRun::Client) => " (dry run)",
        };
        self.print(format!("{key} {outcome}{suffix}"));
    }

    pub(super) fn apply(&mut self, files: &[String], dry_run: Option<DryRun>) -> Result {
        let objects = self.read_files(files)?;
        if objects.is_empty() {
            return Err(Error::client("no objects passed to apply"));
        }
        for (key, manifest) in objects {
            let live = self.cluster.get(&key).ok();
            if live.as_ref().is_some_and(|it| is_terminating(&it.manifest)) {
                let name = &key.name;
                self.warn(format!(
                    "Warning: Detected changes to resource {name} which is currently being deleted."
                ));
            }
            let result = self.send(dry_run, |cluster| {
                let is_changed = match &live {
                    Some(live) => cluster.update(
                        live,
                        applied(
                            &live.manifest,
                            &cluster.stored(&key).last_applied,
                            &manifest,
                        ),
                    )?,
                    None => cluster.create(&key, manifest.clone()).map(|()| true)?,
                };
                cluster.stored_mut(&key).last_applied = manifest;
                Ok(is_changed)
            });
            match (self.tolerate(result)?, live) {
                (None, _) => {}
                (Some(_), None) => self.report(&key, "created", dry_run),
                (Some(true), _) => self.report(&key, "configured", dry_run),
                (Some(false), _) => self.report(&key, "unchanged", dry_run),
            }
        }
        Ok(())
    }

    pub(super) fn create(
        &mut self,
        operands: &[String],
        files: &[String],
        dry_run: Option<DryRun>,
    ) -> Result {
        let objects = match operands {
            [] => self.read_files(files)?,
            [kind, name] if kind == "namespace" || kind == "ns" => {
                vec![(Kind::Namespace.key("", name), json!({}))]
            }
            [kind, ..] => return Err(Error::not_simulated(format!("create {kind}"))),
        };
        if objects.is_empty() {
            return Err(Error::client("no objects passed to create"));
        }
        for (key, manifest) in objects {
            let result = self.send(dry_run, |it| it.create(&key, manifest).map(|()| true));
            if self.tolerate(result)?.is_some() {
                self.report(&key, "created", dry_run);
            }
        }
        Ok(())
    }

    pub(super) fn patch(&mut self, object: &Object, args: &Patch) -> Result {
        let mut manifest = patched(object.manifest.clone(), args)?;
        remove_nulls(&mut manifest);
        for field in validate::remove_unknown_fields(&object.key, &mut manifest)? {
            self.warn(format!("Warning: unknown field \"{field}\""));
        }
        let is_changed = self.send(args.dry_run, |it| it.update(object, manifest.clone()))?;
        match &args.output {
            Some(format) => self.print_as(
                format,
                vec![Object {
                    manifest,
                    ..object.clone()
                }],
                true,
            )?,
            None if is_changed => self.report(&object.key, "patched", args.dry_run),
            None => self.report(&object.key, "patched (no change)", args.dry_run),
        }
        Ok(())
    }

    pub(super) fn annotate(
        &mut self,
        object: &Object,
        changes: &[String],
        overwrite: bool,
    ) -> Result {
        let mut manifest = object.manifest.clone();
        for change in changes {
            let (name, value) = change.split_once('=').unzip();
            let name = name.or(change.strip_suffix('-'));
            let name =
                name.ok_or_else(|| Error::client(format!("invalid annotation: {change}")))?;
            let field = format!("/metadata/annotations/{}", name.replace('/', "~1"));
            if !overwrite
                && value
                    .zip(manifest.at(&field).as_str())
                    .is_some_and(|(a, b)| a != b)
            {
                return Err(Error::client(format!(
                    "--overwrite is false but '{name}' already has a value"
                )));
            }
            manifest.set(&field, value);
        }
        self.cluster.update(object, manifest)?;
        self.report(&object.key, "annotated", None);
        Ok(())
    }

    pub(super) fn delete(&mut self, args: &Delete) -> Result {
        let options = DeleteOptions {
            force: args.force,
            orphan: args.cascade.as_deref() == Some("orphan"),
        };
        if args.force {
            self.warn(
                "Warning: Immediate deletion does not wait for confirmation that the running \
                 resource has been terminated. The resource may continue to run on the cluster \
                 indefinitely.",
            );
        }
        let objects = self.select(&args.targets)?;
        if objects.is_empty() && self.streams.errors.is_empty() && !args.targets.ignore_not_found {
            self.print("No resources found");
        }
        let mut deleted = Vec::new();
        for Object { key, .. } in objects {
            let instance = self.cluster.instance(&key);
            let result = self.cluster.delete(&key, options);
            if self.tolerate(result)?.is_some() {
                let (kind, force) = (key.kind.singular(), if args.force { "force " } else { "" });
                self.print(format!("{kind} \"{}\" {force}deleted", key.name));
                deleted.extend(instance.map(|instance| (key, instance)));
            }
        }
        // kubectl does not wait after an error.
        if !args.wait || !self.streams.errors.is_empty() {
            return Ok(());
        }
        self.wait_until(args.timeout, |this| {
            Ok(deleted
                .iter()
                .all(|(key, instance)| this.cluster.instance(key) != Some(*instance)))
        })
    }
}

/// Returns an object after `kubectl apply`.
fn applied(live: &Value, last_applied: &Value, manifest: &Value) -> Value {
    let mut merged = merge(live, last_applied, manifest);
    // This field has the patch strategy `retainKeys`, which removes the defaults of the old type.
    if manifest.text("/spec/strategy/type") == "Recreate" {
        merged.set("/spec/strategy", manifest.at("/spec/strategy").clone());
    }
    merged
}

fn patched(mut manifest: Value, args: &Patch) -> Result<Value> {
    let malformed = |reason: String| Error::client(format!("unable to parse the patch: {reason}"));
    let patch: Value =
        serde_saphyr::from_str(&args.patch).map_err(|it| malformed(it.to_string()))?;
    match args.format {
        PatchFormat::Json => {
            let steps: Vec<PatchOperation> =
                serde_json::from_value(patch).map_err(|it| malformed(it.to_string()))?;
            // Each copy can double the size of the object.
            if steps.iter().any(|it| matches!(it, PatchOperation::Copy(_))) {
                return Err(Error::not_simulated("op: copy"));
            }
            json_patch::patch(&mut manifest, &steps)
                .map_err(|error| Error::Failed(format!("The request is invalid: {error}")))?;
        }
        _ if !patch.is_object() => return Err(malformed("expected an object".into())),
        PatchFormat::Merge => json_patch::merge(&mut manifest, &patch),
        PatchFormat::Strategic => manifest = merge(&manifest, &Value::Null, &patch),
    }
    Ok(manifest)
}
