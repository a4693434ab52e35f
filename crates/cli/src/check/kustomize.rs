//! Finds the top-level kustomizations, and renders them with `kubectl kustomize`.
//!
//! Source of the field names: `api/types/kustomization.go` in kustomize v5.

use super::application::{Application, Origin, display, read_document};
use super::plain;
use super::tool::{self, RenderError, shell_path};
use crate::args::Check;
use rayon::prelude::*;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;
use tsunagu_check::Scope;
use tsunagu_i18n::localized;
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// The names of the file that makes a directory a kustomization.
pub(super) const FILE_NAMES: [&str; 3] =
    ["kustomization.yaml", "kustomization.yml", "Kustomization"];
const RESOURCE_FIELDS: [&str; 2] = ["resources", "bases"];
/// The fields that can change how the resources use storage.
const PATCH_FIELDS: [&str; 7] = [
    "components",
    "patches",
    "patchesJson6902",
    "patchesStrategicMerge",
    "replacements",
    "replicas",
    "transformers",
];
/// The remaining fields that can refer to files.
const OTHER_FIELDS: [&str; 7] = [
    "configMapGenerator",
    "configurations",
    "crds",
    "generators",
    "openapi",
    "secretGenerator",
    "validators",
];

/// What a kustomization file refers to. The paths are canonical.
#[derive(Default)]
struct Kustomization {
    file: PathBuf,
    namespace: Option<String>,
    resources: Vec<PathBuf>,
    /// All local files and directories, starting with `resources`.
    inputs: Vec<PathBuf>,
    is_component: bool,
    has_patches: bool,
    has_remote_input: bool,
    has_charts: bool,
}

impl Kustomization {
    fn read(directory: &Path) -> Option<Kustomization> {
        let file = FILE_NAMES
            .iter()
            .map(|name| directory.join(name))
            .find(|path| path.is_file())?;
        let Some(document) = read_document(&file) else {
            // kubectl reports what is wrong with it.
            return Some(Kustomization {
                file,
                ..Kustomization::default()
            });
        };
        let all = references(
            &document,
            &[&RESOURCE_FIELDS[..], &PATCH_FIELDS, &OTHER_FIELDS].concat(),
        );
        let local = |paths: &[&str]| {
            Vec::from_iter(
                paths
                    .iter()
                    .flat_map(|path| directory.join(path).canonicalize()),
            )
        };
        let has = |field: &str| document.items(field.into()).next().is_some();
        let is_remote = |path: &&str| {
            path.contains("://") || path.starts_with("git@") || path.starts_with("github.com")
        };
        Some(Kustomization {
            file,
            namespace: document.text(&"namespace".into()).map(Into::into),
            resources: local(&references(&document, &RESOURCE_FIELDS)),
            inputs: local(&all),
            is_component: document.kind() == "Component",
            has_patches: PATCH_FIELDS.into_iter().any(has),
            has_remote_input: all.iter().any(is_remote),
            has_charts: has("helmCharts"),
        })
    }
}

/// Returns the paths and URLs in some fields of a kustomization.
fn references<'m>(document: &'m Manifest, fields: &[&str]) -> Vec<&'m str> {
    let mut found = Vec::new();
    for field in fields.iter().map(|&field| FieldPath::from(field)) {
        for entry in document.items(field.clone()).chain([field]) {
            // A generator's file may be written as `KEY=PATH`.
            let files = document
                .items(entry.join("files"))
                .filter_map(|file| document.text(&file));
            found.extend(files.filter_map(|file| file.splitn(2, '=').last()));
            let paths = document.items(entry.join("envs")).chain([
                entry.join("env"),
                entry.join("path"),
                entry,
            ]);
            found.extend(paths.filter_map(|path| document.text(&path)));
        }
    }
    // A patch can also be written inline.
    found.retain(|text| !text.contains('\n'));
    found
}

/// Some kustomizations and all those that they use, by directory.
pub(super) struct Kustomizations(BTreeMap<PathBuf, Kustomization>);

impl Kustomizations {
    pub(super) fn read(mut directories: Vec<PathBuf>) -> Kustomizations {
        let mut all = BTreeMap::new();
        while let Some(directory) = directories.pop() {
            if !all.contains_key(&directory)
                && let Some(kustomization) = Kustomization::read(&directory)
            {
                directories.extend(kustomization.inputs.iter().cloned());
                all.insert(directory, kustomization);
            }
        }
        Kustomizations(all)
    }

    /// Returns the files and directories that some kustomization uses.
    pub(super) fn inputs(&self) -> BTreeSet<&PathBuf> {
        self.0.values().flat_map(|each| &each.inputs).collect()
    }

    /// Renders each top-level kustomization. If that fails for one without patches, its resources
    /// are loaded separately, so that one broken application does not hide the others.
    pub(super) fn render(&self, args: &Check) -> Vec<Application> {
        let mut applications = Vec::new();
        let mut pending = Vec::from_iter(self.roots().into_iter().map(|root| (root, None)));
        let mut seen = BTreeSet::new();
        while !pending.is_empty() {
            pending.retain(|(directory, _)| seen.insert(*directory));
            let rendered: Vec<_> = pending
                .par_iter()
                .map(|(directory, _)| self.render_one(directory, args))
                .collect();
            for ((directory, namespace), mut application) in
                std::mem::take(&mut pending).into_iter().zip(rendered)
            {
                let own = &self.0[directory];
                let namespace = namespace.or(own.namespace.as_ref());
                application.namespace = namespace.cloned();
                if application.lacks(Scope::Application) && !own.has_patches {
                    application.origin = Origin::Files;
                    for resource in &own.resources {
                        if self.0.contains_key(resource) {
                            pending.push((resource, namespace));
                        } else if resource.is_file() {
                            // A file need not be valid before it is rendered.
                            let mut file = plain::load_file(resource, args);
                            file.not_checked.clear();
                            application.merge(file);
                        }
                    }
                }
                applications.push(application);
            }
        }
        applications
    }

    /// Renders the kustomizations in `directories` that are not among `done`. This is for those that
    /// are deployed although another one builds on them.
    pub(super) fn render_more(
        &self,
        mut directories: BTreeSet<PathBuf>,
        done: &[Application],
        args: &Check,
    ) -> Vec<Application> {
        let done = done
            .iter()
            .filter(|each| !matches!(each.origin, Origin::Files) || each.lacks(Scope::Application));
        let done = BTreeSet::from_iter(done.map(|each| &each.name));
        directories.retain(|directory| {
            self.0.contains_key(directory) && !done.contains(&display(directory))
        });
        directories
            .par_iter()
            .map(|directory| self.render_one(directory, args))
            .collect()
    }

    /// Returns the kustomizations that no other uses, and one of each cycle.
    fn roots(&self) -> Vec<&PathBuf> {
        let inputs = self.inputs();
        let mut roots = Vec::from_iter(self.0.keys());
        roots.retain(|root| !self.0[*root].is_component || !self.0[*root].resources.is_empty());
        roots.sort_by_key(|root| inputs.contains(root));
        let mut covered = BTreeSet::new();
        roots.retain(|root| {
            let is_new = !covered.contains(&self.0[*root].file);
            covered.extend(self.closure(root).into_iter().map(|each| &each.file));
            is_new
        });
        roots
    }

    /// Returns a kustomization and those that it uses, directly or not, outermost first.
    fn closure(&self, directory: &PathBuf) -> Vec<&Kustomization> {
        let (mut found, mut seen, mut stack) = (Vec::new(), BTreeSet::new(), vec![directory]);
        while let Some(path) = stack.pop() {
            if let Some(kustomization) = self.0.get(path).filter(|_| seen.insert(path)) {
                stack.extend(&kustomization.inputs);
                found.push(kustomization);
            }
        }
        found
    }

    fn render_one(&self, directory: &PathBuf, args: &Check) -> Application {
        let all = self.closure(directory);
        let mut manual = format!("kubectl kustomize {}", shell_path(directory));
        let result = if all.iter().any(|each| each.has_charts) {
            manual += " --enable-helm";
            Err(RenderError::Other(localized!(
                "kustomization の helmCharts にはプラグインが必要です。次を実行してください。",
                "The helmCharts of a kustomization need a plugin. Run:"
            )))
        } else if !args.allow_downloads && all.iter().any(|each| each.has_remote_input) {
            Err(RenderError::NeedsDownload)
        } else {
            tool::run(
                Command::new("kubectl").arg("kustomize").arg(directory),
                args,
            )
        };
        let inputs = all.iter().rev().flat_map(|each| each.inputs.clone());
        let origin = Origin::Kustomization(self.0[directory].file.clone(), inputs.collect());
        let mut application = Application::new(display(directory), origin);
        application.add_rendered(result, manual + " | tsunagu check -", args);
        application
    }
}
