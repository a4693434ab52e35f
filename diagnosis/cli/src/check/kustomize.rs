//! Finds the top-level kustomizations, and renders them with `kubectl kustomize`.
//!
//! Source of the field names: `api/types/kustomization.go` in kustomize v5.

use super::application::{Application, Origin, display};
use super::plain;
use super::repository::{self, GIT};
use super::tool::{self, RenderError, shell_path};
use crate::args::Check;
use percent_encoding::percent_decode_str;
use rayon::prelude::*;
use serde_json::Value;
use serde_saphyr::{DuplicateKeyPolicy, MergeKeyPolicy};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};
use std::process::Command;
use tsunagu_check::Scope;
use tsunagu_i18n::{Text, localized};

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

/// The fields whose entries configure a plugin, which can read any file below the kustomization.
const PLUGIN_FIELDS: [&str; 3] = ["generators", "transformers", "validators"];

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
    /// Why it must not be passed to kustomize.
    refusal: Option<Text>,
}

impl Kustomization {
    fn read(directory: &Path) -> Option<Kustomization> {
        let file = FILE_NAMES
            .iter()
            .map(|name| directory.join(name))
            .find(|path| path.symlink_metadata().is_ok())?;
        let document = match parse(&file) {
            Ok(document) => document,
            Err(error) => {
                return Some(Kustomization {
                    refusal: Some(refuse(&display(&file), &error)),
                    file,
                    ..Kustomization::default()
                });
            }
        };
        let fields = [&RESOURCE_FIELDS[..], &PATCH_FIELDS, &OTHER_FIELDS].concat();
        let all = references(&document, &fields);
        let local = |paths: &[&str]| {
            let paths = paths.iter().map(|path| join(directory, path));
            Vec::from_iter(paths.flat_map(|path| repository::resolve(&path)))
        };
        let has = |fields: &[&str]| !entries(&document, fields).is_empty();
        let refusal = if has(&["helmCharts", "helmChartInflationGenerator"]) {
            Some(localized!(
                "kustomization の helmCharts にはプラグインが必要ですが、プラグインは実行しません。",
                "The helmCharts of a kustomization need a plugin, and plugins are never run."
            ))
        } else if has(&PLUGIN_FIELDS) && directory.join(GIT).is_dir() {
            Some(localized!(
                "リポジトリのルートにある generators と transformers は {GIT} を読めるため、実行しません。",
                "Generators and transformers at the root of a repository can read {GIT}, so they are not run."
            ))
        } else if reference_values(&document, &fields)
            .iter()
            .any(|(it, _)| !it.is_string())
        {
            // kustomize reads `tRUE` as a string, and converts `0x10` to "16".
            Some(localized!(
                "空のパスは削除し、数値や真偽値に見えるパスは引用符で囲んでください。",
                "Remove a path that is empty, and quote one that looks like a number or a Boolean."
            ))
        } else {
            all.iter()
                .find_map(|reference| inspect(directory, reference))
        };
        Some(Kustomization {
            file,
            namespace: document["namespace"].as_str().map(Into::into),
            resources: local(&references(&document, &RESOURCE_FIELDS)),
            inputs: local(&all),
            is_component: document["kind"] == "Component",
            has_patches: has(&PATCH_FIELDS),
            has_remote_input: all.iter().any(|reference| is_remote(directory, reference)),
            refusal,
        })
    }
}

/// Parses a kustomization file. Fails on the YAML 1.1 features with which kustomize could see other
/// references than the result has.
fn parse(file: &Path) -> Result<Value, String> {
    let text = repository::read(file).map_err(|error| error.to_string())?;
    if text.contains(['\u{85}', '\u{2028}', '\u{2029}']) {
        return Err("Unicode line separators are not supported".into());
    }
    let options = serde_saphyr::options! {
        duplicate_keys: DuplicateKeyPolicy::LastWins,
        merge_keys: MergeKeyPolicy::Error,
        with_snippet: false,
    };
    serde_saphyr::from_str_with_options(&text, options).map_err(|error| error.to_string())
}

fn refuse(subject: &str, error: &str) -> Text {
    let subject = tsunagu_parser::redact(subject);
    localized!(
        "レンダリングしません: {subject}: {error}",
        "Not rendered: {subject}: {error}"
    )
}

/// Returns why a reference is not safe to follow. A URL is not quoted, so that nobody copies it.
fn inspect(directory: &Path, reference: &str) -> Option<Text> {
    if let Some(error) = repository::refusal(&join(directory, reference)) {
        return Some(refuse(reference, &error.to_string()));
    }
    if !is_remote(directory, reference) {
        return None;
    }
    let url = percent_decode_str(reference)
        .decode_utf8_lossy()
        .to_lowercase();
    if ["=-", "@-", "://-"].iter().any(|start| url.contains(start)) {
        return Some(localized!(
            "リモートリソースの URL の一部が Git のオプションとして解釈され、コマンドを実行するおそれがあります。レンダリングしないでください。",
            "Git would take a part of a remote resource's URL for an option, which can run a command. Do not render it."
        ));
    }
    let url = url.trim_start_matches("git::");
    let is_http = ["https://", "http://", "github.com"]
        .iter()
        .any(|start| url.starts_with(start));
    (!is_http).then(|| {
        localized!(
            "リモートリソースは HTTP(S) でのみダウンロードします。",
            "Remote resources are downloaded only over HTTP(S)."
        )
    })
}

/// Returns whether a reference is a URL, rather than a path or an inline patch.
fn is_remote(directory: &Path, reference: &str) -> bool {
    let start = reference
        .split(char::is_whitespace)
        .next()
        .unwrap_or_default()
        .to_lowercase();
    let host = start.split('/').next().unwrap_or_default();
    // kustomize can take `user@host/path` for a URL even if it exists, but Git cannot use SSH.
    let is_file = || !reference.contains([':', '?']) && join(directory, reference).is_file();
    (start.contains("://")
        || (host.contains('@') && !is_file())
        || host.starts_with("git::")
        || host.starts_with("github.com"))
        && !start.starts_with(['{', '[', '#'])
}

/// Joins paths as kustomize does, which applies `..` before it follows any link.
fn join(directory: &Path, reference: &str) -> PathBuf {
    let mut path = PathBuf::new();
    for component in directory.join(reference).components() {
        match component {
            Component::ParentDir => _ = path.pop(),
            _ => path.push(component),
        }
    }
    path
}

/// Returns the values of some keys of a mapping, with lists flattened. kustomize ignores the case
/// of a key. A key without a value counts only if it names a single path.
fn entries<'v>(mapping: &'v Value, keys: &[&str]) -> Vec<&'v Value> {
    let mut found = Vec::new();
    for wanted in keys {
        for (key, value) in mapping.as_object().into_iter().flatten() {
            let is_set = !value.is_null() || ["env", "path"].contains(wanted);
            if is_set && key.to_uppercase() == wanted.to_uppercase() {
                found.extend(
                    value
                        .as_array()
                        .map_or(std::slice::from_ref(value), Vec::as_slice),
                );
            }
        }
    }
    found
}

/// Returns the scalars that stand for a path, a URL or an inline patch in some fields of a
/// kustomization, and whether each is a generator's file.
fn reference_values<'v>(document: &'v Value, fields: &[&str]) -> Vec<(&'v Value, bool)> {
    let mut found = Vec::new();
    for entry in entries(document, fields) {
        found.extend(
            entries(entry, &["files"])
                .into_iter()
                .map(|file| (file, true)),
        );
        let paths = entries(entry, &["envs", "env", "path"]).into_iter();
        let own = Some(entry).filter(|entry| !entry.is_object());
        found.extend(paths.chain(own).map(|path| (path, false)));
    }
    found
}

/// Returns the paths, URLs and inline patches in some fields of a kustomization.
fn references<'v>(document: &'v Value, fields: &[&str]) -> Vec<&'v str> {
    let values = reference_values(document, fields).into_iter();
    let mut found = Vec::from_iter(values.filter_map(|(value, is_file)| match is_file {
        // A generator's file may be written as `KEY=PATH`.
        true => value.as_str()?.splitn(2, '=').last(),
        false => value.as_str(),
    }));
    found.retain(|text| !text.is_empty());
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
        let has_remote_input = all.iter().any(|each| each.has_remote_input);
        // What a remote resource refers to is unknown, so it is not safe to render by hand.
        let manual = (!has_remote_input).then(|| {
            format!(
                "kubectl kustomize {} | tsunagu check -",
                shell_path(directory)
            )
        });
        let result = if let Some(reason) = all.iter().find_map(|each| each.refusal.clone()) {
            Err(RenderError::Refused(reason))
        } else if !args.allow_downloads && has_remote_input {
            Err(RenderError::NeedsDownload)
        } else {
            tool::run(
                Command::new("kubectl").arg("kustomize").arg(directory),
                args,
            )
        };
        // It would fail by hand too, or else do what the environment of `tool::run` has prevented.
        let manual = manual.filter(|_| !matches!(result, Err(RenderError::Failed(_))));
        let inputs = all.iter().rev().flat_map(|each| each.inputs.clone());
        let origin = Origin::Kustomization(self.0[directory].file.clone(), inputs.collect());
        let mut application = Application::new(display(directory), origin);
        application.add_rendered(result, manual, args);
        application
    }
}
