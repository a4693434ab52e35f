//! Sends a manifest to the API server and reports the result. This is where `--dry-run`, `--record`
//! and `-o` take effect for the verbs that create or update objects.

use super::Kubectl;
use super::args::{DryRun, FieldValidation, Sending};
use crate::cluster::Cluster;
use crate::error::Result;
use crate::json::JsonExt;
use crate::objects::workload;
use crate::store::validate::remove_unknown_fields;
use crate::store::{Key, Object};
use crate::typos::check_format;
use serde_json::Value;
use tsunagu_printer::yaml::remove_nulls;

/// The words that kubectl prints after the name of an updated object, such as `configured` and
/// `unchanged`.
#[derive(Clone, Copy)]
pub(super) struct UpdateWords {
    pub(super) changed: &'static str,
    pub(super) unchanged: &'static str,
}

impl UpdateWords {
    /// Uses one word, whether or not the update has changed anything.
    pub(super) fn always(word: &'static str) -> UpdateWords {
        UpdateWords {
            changed: word,
            unchanged: word,
        }
    }
}

/// What the API server answers to a write.
struct Written {
    object: Object,
    is_changed: bool,
}

impl Kubectl<'_, '_> {
    /// Creates an object, and prints a line such as `pod/web created`.
    pub(super) fn create_and_report(
        &mut self,
        key: &Key,
        manifest: Value,
        sending: &Sending,
        outcome: &str,
    ) -> Result {
        let object = self.send_create(key, manifest, sending)?;
        self.report(&object, sending, outcome)
    }

    /// Replaces an object, and prints a line such as `pod/web patched`.
    pub(super) fn update_and_report(
        &mut self,
        key: &Key,
        manifest: Value,
        sending: &Sending,
        words: UpdateWords,
    ) -> Result {
        let Written { object, is_changed } = self.send(update, key, manifest, sending)?;
        let outcome = if is_changed {
            words.changed
        } else {
            words.unchanged
        };
        self.report(&object, sending, outcome)
    }

    /// Creates an object without printing anything, and returns it.
    pub(super) fn send_create(
        &mut self,
        key: &Key,
        manifest: Value,
        sending: &Sending,
    ) -> Result<Object> {
        Ok(self.send(create, key, manifest, sending)?.object)
    }

    /// Decodes a manifest as the API server does without strict field validation: removes its
    /// unknown fields. Fails if a value has the wrong type.
    pub(super) fn decode(
        &mut self,
        key: &Key,
        manifest: &mut Value,
        validation: FieldValidation,
    ) -> Result {
        let unknown = remove_unknown_fields(key, manifest)?;
        if validation == FieldValidation::Warn {
            for field in &unknown {
                self.warn(format!("Warning: unknown field \"{field}\""));
            }
        }
        Ok(())
    }

    /// Prints an object in the format of `-o`, or else its name and what has happened to it.
    pub(super) fn report(&mut self, object: &Object, sending: &Sending, outcome: &str) -> Result {
        if let Some(format) = &sending.output {
            return self.print_object(format, object);
        }
        let suffix = dry_run_suffix(sending.dry_run);
        self.print(format!("{} {outcome}{suffix}", object.key));
        Ok(())
    }

    /// Makes a request. A dry run on the server goes to a copy of the cluster, and one on the
    /// client returns the manifest itself.
    fn send(
        &mut self,
        request: fn(&mut Cluster, &Key, Value) -> Result<Written>,
        key: &Key,
        mut manifest: Value,
        sending: &Sending,
    ) -> Result<Written> {
        check_format(sending.output.as_deref().unwrap_or_default(), false)?;
        if sending.record {
            let line = format!("kubectl {}", self.call.arguments.join(" "));
            manifest.set(workload::CHANGE_CAUSE, line);
        }
        remove_nulls(&mut manifest);

        match sending.dry_run {
            None => request(self.cluster, key, manifest),
            Some(DryRun::Server) => request(&mut self.cluster.clone(), key, manifest),
            Some(DryRun::Client) => Ok(Written {
                object: Object::new(key.clone(), manifest),
                is_changed: true,
            }),
        }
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

/// Returns the suffix that marks a line of output as a dry run, such as ` (dry run)`. It is empty
/// if `dry_run` is `None`.
pub(super) fn dry_run_suffix(dry_run: Option<DryRun>) -> &'static str {
    match dry_run {
        None => "",
        Some(DryRun::Client) => " (dry run)",
        Some(DryRun::Server) => " (server dry run)",
    }
}

fn create(cluster: &mut Cluster, key: &Key, manifest: Value) -> Result<Written> {
    Ok(Written {
        object: cluster.create(key, manifest)?,
        is_changed: true,
    })
}

fn update(cluster: &mut Cluster, key: &Key, manifest: Value) -> Result<Written> {
    let is_changed = cluster.update(key, manifest.clone())?;
    // An update that removes the last finalizer also removes the object.
    let object = cluster
        .get(key)
        .unwrap_or_else(|_| Object::new(key.clone(), manifest));
    Ok(Written { object, is_changed })
}
