//! Loads the plain manifests that are found in a directory tree.

use super::application::{Application, display};
use super::repository::read;
use crate::args::Check;
use rayon::prelude::*;
use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};
use tsunagu_check::Scope;
use tsunagu_convert::manifests::{group, mounts};
use tsunagu_i18n::localized;
use tsunagu_parser::unapplied::{Manifest, Spec};

/// Returns one application for each folder. A file that redefines an object of its folder is an
/// alternative version, and so is an application of its own.
pub(super) fn load(files: &[PathBuf], args: &Check) -> Vec<Application> {
    let loaded: Vec<_> = files.par_iter().map(|path| load_file(path, args)).collect();
    let mut folders = BTreeMap::new();
    let mut alternatives = Vec::new();
    for (path, file) in files.iter().zip(loaded) {
        if file.manifests.is_empty() && file.not_checked.is_empty() {
            continue;
        }
        let directory = path.parent().unwrap_or(path);
        let (folder, defined) = folders
            .entry(directory)
            .or_insert_with(|| (Application::new(display(directory)), HashSet::new()));
        let objects = file
            .manifests
            .iter()
            .filter(|manifest| group::is_simulated(manifest) && manifest.kind() != "Namespace");
        let objects = HashSet::from_iter(
            objects.map(|manifest| (manifest.object(), manifest.namespace().to_owned())),
        );
        if defined.is_disjoint(&objects) {
            defined.extend(objects);
            folder.merge(file);
        } else {
            alternatives.push(file);
        }
    }
    folders
        .into_values()
        .map(|(folder, _)| folder)
        .chain(alternatives)
        .collect()
}

/// Loads the objects of a file. The result is empty if the file is not a manifest.
fn load_file(path: &Path, args: &Check) -> Application {
    let name = display(path);
    let mut file = Application::new(name.clone());
    match read(path) {
        Ok(text) if text.contains("apiVersion") => {
            let is_manifest = has_top_level_kind(&text);
            file.parse(name, text);
            file.not_checked.retain(|_| is_manifest);
        }
        Ok(_) => {}
        Err(error) => _ = file.skip(Scope::File, &name, error),
    }
    for patch in Vec::from_iter(file.manifests.extract_if(.., |manifest| is_patch(manifest))) {
        let reason = localized!(
            "オブジェクトが不完全で、パッチのようです。",
            "The object is incomplete, and looks like a patch."
        );
        file.skip_object(Scope::Object, &patch, reason.get(args.language.lang()));
    }
    file
}

/// Returns whether a text is meant to be a manifest, even if it cannot be parsed.
fn has_top_level_kind(text: &str) -> bool {
    text.lines()
        .any(|line| line.starts_with("kind:") || line.trim_start().starts_with("\"kind\":"))
}

/// Returns whether an object lacks what every complete one has.
fn is_patch(manifest: &Manifest) -> bool {
    let lacks = |field: &str| !manifest.has(&field.into());
    match manifest.spec {
        Spec::Workload(..) => {
            let has_image = mounts::containers(manifest)
                .iter()
                .any(|container| manifest.has(&container.join("image")));
            let needs_selector = manifest.text(&"apiVersion".into()) == Some("apps/v1");
            lacks("spec.selector") && (needs_selector || !has_image)
        }
        Spec::Claim(_) | Spec::Invalid(..) => {
            let mut words = manifest.file.split(|c: char| !c.is_alphabetic());
            words.any(|word| matches!(word, "patch" | "patches")) && lacks("spec.accessModes")
        }
        _ => false,
    }
}
