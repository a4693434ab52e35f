//! Reads the objects in a file of manifests, as kubectl does with `--validate=strict`.
//!
//! The reasons are kubectl's and the API server's. Unlike theirs, an error starts with the file and
//! the line.

use super::checks::find_errors;
use super::decode::{Locate, UnknownField, decode};
use super::normalize;
use super::paths::join;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::{ResourceExt, meta};
use crate::store::{Key, Kind};
use serde_json::Value;
use tsunagu_manifests::FieldPath;

/// Returns the objects in a file. `namespace` is the argument of `-n`, which none may contradict.
pub(crate) fn parse_manifests(
    file: &str,
    text: &str,
    namespace: Option<&str>,
    default_namespace: &str,
) -> Result<Vec<(Key, Value)>> {
    let mut objects = Vec::new();
    for_each_object(file, text, &mut |kind, manifest, _| {
        let own = manifest.namespace();
        let has_own = kind.is_namespaced() && !own.is_empty();
        let namespace = match namespace {
            Some(flag) if has_own && flag != own => {
                return Err(Error::client(format!(
                    "the namespace from the provided object \"{own}\" does not match the \
                     namespace \"{flag}\"."
                )));
            }
            Some(flag) => flag,
            None if has_own => own,
            None => default_namespace,
        };
        objects.push((kind.key(namespace, manifest.name()), manifest));
        Ok(())
    })?;
    Ok(objects)
}

/// Fails with the line of the first mistake that would keep any cluster from creating the objects.
pub(crate) fn check_manifests(file: &str, text: &str) -> Result {
    for_each_object(file, text, &mut |kind, mut manifest, locate| {
        let key = kind.key("", manifest.at(meta::NAME).as_str().unwrap_or("generated"));
        normalize(&key, &mut manifest);
        let errors = find_errors(kind, &manifest);
        let Some(message) = errors.messages.first() else {
            return Ok(());
        };
        let path = message.split(':').next().unwrap_or_default();
        Err(locate(path, message))
    })
}

/// Calls `visit` with each object in a file, as it is written, once it has been decoded strictly.
fn for_each_object(
    file: &str,
    text: &str,
    visit: &mut dyn FnMut(Kind, Value, Locate<'_>) -> Result,
) -> Result {
    let documents = tsunagu_manifests::json::parse_like_kubectl(text)
        .map_err(|error| Error::client(format!("{file}:{}", error.trim_start_matches("line "))))?;
    for document in &documents {
        for (root, manifest) in manifests_in(&document.value) {
            let locate = |path: &str, reason: &str| {
                let line = document.line_of(&parse_path(&join(&root, path)));
                Error::client(format!("{file}:{line}: {reason}"))
            };
            let kind = kind_of(manifest, &locate)?;
            let key = kind.key("", manifest.name());
            if let Some(unknown) = decode(&key, &mut manifest.clone(), &locate)?.first() {
                return Err(unknown_field_error(kind, unknown, &locate));
            }
            visit(kind, manifest.clone(), &locate)?;
        }
    }
    Ok(())
}

/// Returns the manifests in a document, each with its path there. Only a `List` has several.
fn manifests_in(document: &Value) -> Vec<(String, &Value)> {
    if document.is_null() {
        Vec::new()
    } else if document["kind"] == "List" {
        let manifests = document.items("/items").iter().enumerate();
        manifests
            .map(|(index, manifest)| (format!("items[{index}]"), manifest))
            .collect()
    } else {
        vec![(String::new(), document)]
    }
}

/// Parses a path such as `spec.ports[0].name`.
fn parse_path(text: &str) -> FieldPath {
    let steps = text.split(['.', '[', ']']).filter(|step| !step.is_empty());
    steps.fold(FieldPath::default(), |path, step| match step.parse() {
        Ok(index) => path.index(index),
        Err(_) => path.key(step),
    })
}

/// Fails unless `kind` and `apiVersion` are set, and name a kind that is simulated.
fn kind_of(manifest: &Value, locate: Locate<'_>) -> Result<Kind> {
    for field in ["apiVersion", "kind"] {
        if manifest[field].text("").is_empty() {
            let reason = format!("error validating data: {field} not set");
            return Err(locate(field, &reason));
        }
    }

    let name = manifest.text("/kind");
    let version = manifest.text("/apiVersion");
    let Some(kind) = Kind::new(name) else {
        return Err(Kind::unknown(name, version, |reason| {
            locate("kind", reason)
        }));
    };
    if version != kind.info().api_version {
        let reason = format!("no matches for kind \"{name}\" in version \"{version}\"");
        return Err(locate("apiVersion", &reason));
    }
    Ok(kind)
}

/// Rejects a field, and suggests a similar one in its struct, or else the place where it belongs.
fn unknown_field_error(kind: Kind, unknown: &UnknownField, locate: Locate<'_>) -> Error {
    let path = &unknown.path;
    let name = path.rsplit('.').next().unwrap_or_default();
    let reason = format!("strict decoding error: unknown field \"{path}\"");
    let siblings = unknown.parent.fields().map(|(sibling, _)| sibling);
    let error = locate(path, &reason).suggest(name, siblings);
    match (error, kind.schema().path_to(name)) {
        // It is spelled correctly, but indented wrongly.
        (Error::Failed(message), Some(proper_path)) => Error::Typo(message, proper_path),
        (error, _) => error,
    }
}
