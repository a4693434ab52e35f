//! The verbs that change or delete objects of any kind.

use super::Kubectl;
use super::args::{Changes, Delete, DryRun, Manifests, Patch, PatchFormat, Sending, Targets};
use crate::cluster::Cluster;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::pod::CONTAINER_LISTS;
use crate::objects::{meta, workload};
use crate::runtime::HOME;
use crate::store::patch;
use crate::store::validate::{self, items_mut};
use crate::store::{DeleteOptions, Key, Object, Propagation};
use crate::typos::check_format;
use crate::yaml;
use json_patch::PatchOperation;
use serde_json::Value;
use tsunagu_printer::yaml::remove_nulls;
use tsunagu_shell::ProcessGroup;

impl Kubectl<'_, '_> {
    /// Sends a request, and reports the object that results. A dry run leaves no trace. `outcomes`
    /// are the words for a change and for none.
    pub(super) fn send(
        &mut self,
        (key, mut manifest): (&Key, Value),
        sending: &Sending,
        outcomes: [&str; 2],
        request: fn(&mut Cluster, &Key, Value) -> Result<(Object, bool)>,
    ) -> Result<Object> {
        check_format(sending.output.as_deref().unwrap_or_default(), false)?;
        if sending.record {
            manifest.set(
                workload::CHANGE_CAUSE,
                format!("kubectl {}", self.call.arguments.join(" ")),
            );
        }
        remove_nulls(&mut manifest);
        let ((object, is_changed), suffix) = match sending.dry_run {
            None => (request(self.cluster, key, manifest)?, ""),
            Some(DryRun::Server) => (
                request(&mut self.cluster.clone(), key, manifest)?,
                " (server dry run)",
            ),
            Some(DryRun::Client) => ((Object::new(key.clone(), manifest), true), " (dry run)"),
        };
        match &sending.output {
            Some(format) => self.print_as(format, std::slice::from_ref(&object), true)?,
            None if outcomes[0].is_empty() => {}
            None => self.print(format!(
                "{} {}{suffix}",
                object.key,
                outcomes[usize::from(!is_changed)]
            )),
        }
        Ok(object)
    }

    fn update(
        &mut self,
        key: &Key,
        manifest: Value,
        sending: &Sending,
        outcomes: [&str; 2],
    ) -> Result {
        let request = |cluster: &mut Cluster, key: &Key, manifest: Value| {
            let is_changed = cluster.update(key, manifest.clone())?;
            Ok((
                cluster
                    .get(key)
                    .unwrap_or_else(|_| Object::new(key.clone(), manifest)),
                is_changed,
            ))
        };
        self.send((key, manifest), sending, outcomes, request)
            .map(drop)
    }

    /// Runs an action on each object in the files.
    pub(super) fn for_each_manifest(
        &mut self,
        args: &Manifests,
        verb: &str,
        action: impl Fn(&mut Self, &Key, Value) -> Result,
    ) -> Result {
        let objects = self.read_required_manifests(&args.sources)?;
        if objects.is_empty() && verb != "replace" {
            return Err(Error::client(format!("no objects passed to {verb}")));
        }
        for (key, mut manifest) in objects {
            if verb == "apply" || args.save_config || manifest.at(meta::LAST_APPLIED).is_string() {
                remember_configuration(&mut manifest);
            }
            if verb != "apply" {
                // Only for `apply` does a null in a map remove the entry.
                validate::remove_unknown_fields(&key, &mut manifest)?;
            }
            let result = action(self, &key, manifest);
            self.tolerate(result)?;
        }
        Ok(())
    }

    pub(super) fn apply(&mut self, args: &Manifests) -> Result {
        self.for_each_manifest(args, "apply", |this, key, manifest| {
            let Some(live) = this.cluster.counterpart(key, &manifest) else {
                return this
                    .send_new(key, manifest, &args.sending, "created")
                    .map(drop);
            };
            if live.is_terminating() {
                this.warn(format!(
                    "Warning: Detected changes to resource {} which is currently being deleted.",
                    key.name
                ));
            }
            if live.at(meta::LAST_APPLIED).is_null() {
                this.warn(format!(
                    "Warning: resource {}/{} is missing the \
                     kubectl.kubernetes.io/last-applied-configuration annotation which is required \
                     by kubectl apply. kubectl apply should only be used on resources created \
                     declaratively by either kubectl create --save-config or kubectl apply. The \
                     missing annotation will be patched automatically.",
                    key.kind.info().names[0],
                    key.name
                ));
            }
            // kubectl reports whether it sent a patch, even one that the defaults undo.
            let merged = patch::apply(&live, &manifest)?;
            let outcome = if merged == *live {
                "unchanged"
            } else {
                "configured"
            };
            this.update(key, merged, &args.sending, [outcome; 2])
        })
    }

    pub(super) fn replace(&mut self, args: &Manifests, force: bool) -> Result {
        if force && args.sending.dry_run.is_some() {
            return Err(Error::client(
                "--dry-run can not be used when --force is set",
            ));
        }
        self.for_each_manifest(args, "replace", |this, key, manifest| {
            if !force {
                return this.update(key, manifest, &args.sending, ["replaced"; 2]);
            }
            if let Ok(old) = this.cluster.get(key) {
                this.cluster.delete(key, DeleteOptions::default())?;
                this.print(deletion(key, "deleted"));
                this.wait_until(None, |this| Ok(this.is_gone(&old)))?;
            }
            this.send_new(key, manifest, &args.sending, "replaced")
                .map(drop)
        })
    }

    pub(super) fn patch(&mut self, object: &Object, args: &Patch) -> Result {
        let text = args.patch.clone().map_or_else(
            || self.read_file(args.patch_file.as_deref().unwrap_or_default()),
            Ok,
        )?;
        let object = &self.subresource(object, args.subresource.as_deref())?;
        let mut manifest = patched(object, &text, args.format)?;
        if args.subresource.as_deref() == Some("scale") {
            manifest.set(meta::STATUS, Value::Null);
        }

        for field in validate::remove_unknown_fields(&object.key, &mut manifest)? {
            self.warn(format!("Warning: unknown field \"{field}\""));
        }
        if let Some(name) = &args.subresource {
            return self.patch_subresource(object, &manifest, name, &args.sending);
        }
        self.update(
            &object.key,
            manifest,
            &args.sending,
            ["patched", "patched (no change)"],
        )
    }

    /// Changes the `labels` or the `annotations`.
    pub(super) fn set_metadata(
        &mut self,
        object: &Object,
        field: &str,
        changes: &[String],
        args: &Changes,
    ) -> Result {
        let mut manifest = Value::clone(object);
        for change in changes {
            let (name, value) = change.split_once('=').unzip();
            let name = name
                .or(change.strip_suffix('-'))
                .ok_or_else(|| Error::client(format!("invalid format: {change}")))?;
            let pointer = format!("/metadata/{field}/{}", name.replace('/', "~1"));
            if let Some(old) = manifest
                .at(&pointer)
                .as_str()
                .filter(|old| !args.overwrite && value.is_some_and(|it| it != *old))
            {
                return Err(Error::client(format!(
                    "'{name}' already has a value ({old}), and --overwrite is false"
                )));
            }
            manifest.set(&pointer, value);
        }
        let outcomes = match field {
            "annotations" => ["annotated"; 2],
            _ if changes.iter().all(|it| !it.contains('=')) => ["unlabeled", "not labeled"],
            _ => ["labeled", "not labeled"],
        };
        self.update(&object.key, manifest, &args.sending, outcomes)
    }

    pub(super) fn set_image(
        &mut self,
        object: &Object,
        changes: &[String],
        args: &Changes,
    ) -> Result {
        let pod = object
            .key
            .kind
            .info()
            .pod_spec
            .as_ref()
            .ok_or_else(|| Error::client(format!("{} has no pod template", object.key)))?;
        let mut manifest = Value::clone(object);
        for change in changes {
            let ((name, image), mut is_found) = (
                change
                    .split_once('=')
                    .ok_or_else(|| Error::client(format!("invalid format: {change}")))?,
                false,
            );
            for list in CONTAINER_LISTS {
                for container in items_mut(&mut manifest, &format!("{pod}/{list}"))
                    .filter(|it| name == "*" || it["name"] == name)
                {
                    container.set("/image", image);
                    is_found = true;
                }
            }
            if !is_found {
                return Err(Error::client(format!(
                    "unable to find container named \"{name}\""
                )));
            }
        }
        if manifest == **object {
            Ok(())
        } else {
            self.update(&object.key, manifest, &args.sending, ["image updated"; 2])
        }
    }

    /// Without `$KUBE_EDITOR`, this waits for a line, while the reader changes the file on the page.
    pub(super) fn edit(&mut self, targets: &Targets) -> Result {
        let (object, name) = match self.call.recall::<(Object, String)>() {
            Some(waiting) => waiting,
            None => match &self.select(&targets.or_all())?[..] {
                [] if self.has_failed() => return Ok(()),
                [] => return Err(Error::client("edit cancelled, no objects found")),
                [object] => (object.clone(), self.start_edit(object)?),
                _ => return Err(Error::not_simulated("kubectl edit TYPE/NAME TYPE/NAME")),
            },
        };
        self.call.remember((object.clone(), name.clone()));
        let path = format!("{HOME}/{name}");
        let original = super::print::to_yaml(&object)?;
        if self.editor().is_none() {
            self.cluster.edit(self.place, &path, self.call)?;
        }
        let text = self.read_file(&path)?;
        let result = self.save_edit(&object, &name, &text, text == original);
        let result = result.map_err(|it| it.localize(self.cluster.runtime.lang));
        match result {
            Err(Error::Failed(message)) => Err(Error::Failed(format!(
                "{message}\nA copy of your changes has been stored to \"{path}\""
            ))),
            _ => result.and_then(|()| {
                self.with_files(|files| files.remove(&path))
                    .map_err(Error::client)
            }),
        }
    }

    /// Writes an object to a new file, runs `$KUBE_EDITOR`, and returns the name of the file.
    fn start_edit(&mut self, object: &Object) -> Result<String> {
        // The file of a failed edit still has the reader's changes.
        let mut name = format!("kubectl-edit-{}.yaml", object.key.name);
        for number in 2.. {
            if self.with_files(|files| files.stat(&format!("{HOME}/{name}")).is_err()) {
                break;
            }
            name = format!("kubectl-edit-{}-{number}.yaml", object.key.name);
        }
        let (path, text) = (format!("{HOME}/{name}"), super::print::to_yaml(object)?);
        self.with_files(|files| files.write(&path, &text.into()))
            .map_err(Error::client)?;
        self.run_editor(&path).map(|()| name)
    }

    /// Returns the command of an editor that needs no screen.
    fn editor(&self) -> Option<String> {
        let command = ["KUBE_EDITOR", "EDITOR"]
            .iter()
            .find_map(|it| self.call.environment.exported(it))?;
        let program = command.split(' ').next()?.rsplit('/').next()?;
        (!["vi", "vim", "nano", "emacs", "code", ""].contains(&program)).then(|| command.into())
    }

    /// Runs the editor of `$KUBE_EDITOR`, if there is one.
    fn run_editor(&mut self, path: &str) -> Result {
        let Some(command) = self.editor() else {
            return Ok(());
        };
        let mut group = ProcessGroup::new(
            &["bash", "-c", &format!("{command} {path}")],
            self.call.environment.clone(),
        );
        self.cluster.runtime.steps += group.run(&mut self.cluster.host(self.place));
        for (descriptor, data) in group.take_output() {
            self.call.write(descriptor, data);
        }
        match (group.abort(), group.exit_code()) {
            (Some(abort), _) => Err(abort.clone().into()),
            (_, Some(0)) => Ok(()),
            _ => Err(Error::client(format!(
                "there was a problem with the editor \"{command}\""
            ))),
        }
    }

    /// Sends the difference, so that changes of others in the meantime are kept.
    fn save_edit(&mut self, object: &Object, name: &str, text: &str, is_unchanged: bool) -> Result {
        let parsed = validate::parse_manifests(name, text, None, &object.key.namespace)?;
        let [(_, edited)] = &parsed[..] else {
            return Err(Error::client(
                "Edit cancelled, the file must have one object.",
            ));
        };
        if is_unchanged {
            self.warn("Edit cancelled, no changes made.");
            return Ok(());
        }
        let mut manifest = Value::clone(&*self.cluster.get(&object.key)?);
        json_patch::patch(&mut manifest, &json_patch::diff(object, edited))
            .map_err(|error| object.key.invalid(error))?;
        self.update(
            &object.key,
            manifest,
            &Sending::default(),
            ["edited", "skipped"],
        )
    }

    pub(super) fn delete(&mut self, args: &Delete) -> Result {
        let propagation = match args.cascade.as_deref() {
            Some("orphan" | "false") => Propagation::Orphan,
            Some("foreground") => Propagation::Foreground,
            _ => Propagation::Background,
        };
        let grace = match (args.force, args.grace_period.or(args.now.then_some(1))) {
            (true, None | Some(0)) => Some(0),
            (true, Some(_)) => {
                return Err(Error::client(
                    "--force and --grace-period greater than 0 cannot be specified together",
                ));
            }
            (false, seconds) => seconds.map(|it| it.max(1)),
        };
        if args.force {
            self.warn(
                "Warning: Immediate deletion does not wait for confirmation that the running \
                 resource has been terminated. The resource may continue to run on the cluster \
                 indefinitely.",
            );
        }
        let objects = self.select(&args.targets)?;
        if objects.is_empty() && !self.has_failed() && !args.targets.ignore_not_found {
            self.print("No resources found");
        }
        for Object { key, .. } in &objects {
            let result = if args.dry_run.is_some() {
                Ok(())
            } else if self.cluster.store.get(key).is_none() {
                // It was named twice.
                if args.targets.ignore_not_found {
                    continue;
                }
                Err(key.not_found())
            } else {
                self.cluster
                    .delete(key, DeleteOptions { propagation, grace })
            };
            if self.tolerate(result)?.is_some() {
                let outcome = if args.force {
                    "force deleted"
                } else {
                    "deleted"
                };
                let suffix = match args.dry_run {
                    None => "",
                    Some(DryRun::Client) => " (dry run)",
                    Some(DryRun::Server) => " (server dry run)",
                };
                self.print(deletion(key, outcome) + suffix);
            }
        }
        // kubectl does not wait after an error.
        if !args.wait || self.has_failed() || args.dry_run.is_some() {
            return Ok(());
        }
        self.wait_until(args.timeout, |this| {
            Ok(objects.iter().all(|it| this.is_gone(it)))
        })
    }
}

/// Returns the line that reports a deleted object.
pub(super) fn deletion(key: &Key, outcome: &str) -> String {
    let line = format!("{} \"{}\" {outcome}", key.kind.singular(), key.name);
    match &*key.namespace {
        "" => line,
        namespace => format!("{line} from {namespace} namespace"),
    }
}

/// Adds the annotation from which the next `kubectl apply` learns what was removed.
fn remember_configuration(manifest: &mut Value) {
    // kubectl reads the annotations as strings, so a null one becomes empty.
    if let Some(Value::Object(annotations)) = manifest.pointer_mut(meta::ANNOTATIONS) {
        annotations
            .values_mut()
            .for_each(|it| it.set_default("", ""));
    }
    manifest.set(meta::LAST_APPLIED, Value::Null);
    manifest.set(meta::LAST_APPLIED, manifest.to_string());
}

fn patched(object: &Object, text: &str, format: PatchFormat) -> Result<Value> {
    let malformed = |reason: String| Error::client(format!("unable to parse the patch: {reason}"));
    let (mut manifest, patch): (_, Value) =
        (Value::clone(object), yaml::parse(text).map_err(malformed)?);
    match format {
        PatchFormat::Json => {
            let steps: Vec<PatchOperation> =
                serde_json::from_value(patch).map_err(|it| malformed(it.to_string()))?;
            // These can make an object much larger or deeper than the patch.
            let is_unbounded = |step: &PatchOperation| {
                matches!(step, PatchOperation::Copy(_) | PatchOperation::Move(_))
                    || step.path().count() > 32
            };
            if let Some(step) = steps.iter().find(|it| is_unbounded(it)) {
                return Err(Error::not_simulated(step));
            }
            patch::json(&mut manifest, steps)?;
        }
        _ if !patch.is_object() => return Err(malformed("expected an object".into())),
        PatchFormat::Merge => json_patch::merge(&mut manifest, &patch),
        PatchFormat::Strategic if object.key.kind.info().is_custom => {
            return Err(Error::client(format!(
                "application/strategic-merge-patch+json is not supported by {}: try --type merge",
                object.key.kind.plural()
            )));
        }
        PatchFormat::Strategic => manifest = patch::strategic(object, &patch)?,
    }
    Ok(manifest)
}
