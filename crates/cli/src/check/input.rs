//! Finds the applications in files, directories and standard input.

use super::application::{Application, Origin, display};
use super::helm::{self, CHART_DIRECTORIES, CHART_FILE, Release};
use super::kustomize::{self, Kustomizations};
use super::{gitops, plain};
use crate::args::Check;
use crate::files::{self, InputError};
use crate::progress;
use ignore::WalkBuilder;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use rayon::prelude::*;
use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use tsunagu_check::Scope;
use tsunagu_i18n::localized;

/// The name of standard input in locations.
const STDIN_NAME: &str = "<stdin>";
/// The directories that are never searched.
const DEFAULT_EXCLUDES: [&str; 4] = [".git", ".terraform", ".venv", "node_modules"];
/// The most GitOps releases that are rendered, since each can define more.
const MAX_RELEASES: usize = 1000;

/// Loads the applications at `paths`. The files among them are one application.
///
/// # Errors
/// If a path does not exist, a pattern of `--exclude` is invalid, or nothing can be read.
pub(super) fn load(paths: &[PathBuf], args: &Check) -> Result<Vec<Application>, InputError> {
    let mut named = Application::default();
    let mut found = BTreeSet::new();
    for path in paths {
        if path.is_dir() || is_chart_file(path) || is_kustomization_file(path) {
            let root = path
                .canonicalize()
                .map_err(|error| InputError::new(name_of(path), error))?;
            found.extend(walk(&root, excludes(args)?, &mut named));
            continue;
        }
        match files::read_text(path) {
            Ok(text) => named.parse(name_of(path), text),
            Err(error) if path.exists() => {
                _ = named.skip(Scope::File, &error.source, error.message)
            }
            Err(error) => return Err(error),
        }
    }
    let _stage = progress::stage("Rendering");
    let directories = |is_match: fn(&Path) -> bool| {
        Vec::from_iter(
            found
                .iter()
                .filter(|path| is_match(path))
                .filter_map(|path| Some(path.parent()?.to_owned())),
        )
    };
    let kustomizations = Kustomizations::read(directories(is_kustomization_file));
    let used = kustomizations.inputs();
    let is_plain = |path: &&PathBuf| {
        !is_kustomization_file(path) && !used.contains(&path.canonicalize().unwrap_or_default())
    };

    let mut applications = vec![named];
    applications.retain(|named| !named.manifests.is_empty() || !named.not_checked.is_empty());
    applications.extend(plain::load(
        &Vec::from_iter(found.iter().filter(is_plain).cloned()),
        args,
    ));
    applications.extend(kustomizations.render(args));
    let mut charts = Charts {
        args,
        found: &found,
        rendered: HashSet::new(),
        deployed: paths.iter().flat_map(|path| path.canonicalize()).collect(),
    };
    charts.render(directories(is_chart_file), &mut applications);
    let mut bases = kustomizations.render_more(charts.deployed.clone(), &applications, args);
    applications.extend(charts.render_releases(&mut bases));
    applications.extend(bases);
    require_input(paths, &applications)?;
    Ok(applications)
}

fn name_of(path: &Path) -> String {
    if path.as_os_str() == files::STDIN {
        STDIN_NAME.into()
    } else {
        path.display().to_string()
    }
}

fn is_chart_file(path: &Path) -> bool {
    path.ends_with(CHART_FILE)
}

fn is_kustomization_file(path: &Path) -> bool {
    kustomize::FILE_NAMES
        .iter()
        .any(|name| path.ends_with(name))
}

fn excludes(args: &Check) -> Result<Gitignore, InputError> {
    let invalid = |error| InputError::new("--exclude", error);
    let mut builder = GitignoreBuilder::new("");
    for pattern in DEFAULT_EXCLUDES
        .into_iter()
        .chain(args.exclude.iter().map(String::as_str))
    {
        let anchored = pattern
            .strip_prefix('.')
            .filter(|rest| rest.starts_with('/'));
        builder
            .add_line(None, anchored.unwrap_or(pattern))
            .map_err(invalid)?;
    }
    builder.build().map_err(invalid)
}

/// Returns the YAML and JSON files below `root`, apart from those that belong to a chart. What
/// cannot be listed is recorded in `errors`.
fn walk(root: &Path, excludes: Gitignore, errors: &mut Application) -> Vec<PathBuf> {
    let is_in_git = root.ancestors().any(|path| path.join(".git").exists());
    let mut walker = WalkBuilder::new(root);
    walker
        .hidden(false)
        .parents(is_in_git)
        .require_git(is_in_git);
    let base = root.to_owned();
    walker.filter_entry(move |entry| {
        let (path, is_dir) = (
            entry.path(),
            entry.file_type().is_some_and(|kind| kind.is_dir()),
        );
        let is_excluded = |path: &Path| excludes.matched(path, is_dir).is_ignore();
        let is_in_chart = CHART_DIRECTORIES.iter().any(|name| path.ends_with(name))
            && path.with_file_name(CHART_FILE).is_file();
        !is_in_chart
            && !is_excluded(display(path).as_ref())
            && !path.strip_prefix(&base).is_ok_and(is_excluded)
    });
    let mut paths = Vec::new();
    for entry in walker.build() {
        match entry {
            Ok(entry) => paths.push(entry.into_path()),
            Err(error) => _ = errors.skip(Scope::File, &display(root), error),
        }
    }
    paths
        .retain(|path| (files::is_manifest(path) || is_kustomization_file(path)) && !path.is_dir());
    paths
}

/// Fails unless there is an object, or something that may contain one once it is rendered.
fn require_input(paths: &[PathBuf], applications: &[Application]) -> Result<(), InputError> {
    let mut entries = applications
        .iter()
        .flat_map(|application| &application.not_checked);
    let has_input = |application: &Application| {
        !application.manifests.is_empty() || !matches!(application.origin, Origin::Files)
    };
    if applications.iter().any(has_input) || entries.clone().any(|entry| entry.scope != Scope::File)
    {
        return Ok(());
    }
    Err(match entries.next() {
        Some(entry) => InputError::new(entry.position(), &entry.reason),
        None => {
            let position = |path: &PathBuf| name_of(path) + if path.is_dir() { "" } else { ":1:1" };
            InputError::new(
                Vec::from_iter(paths.iter().map(position)).join(", "),
                "the input contains no Kubernetes objects",
            )
        }
    })
}

/// Renders the charts of a tree.
struct Charts<'a> {
    args: &'a Check,
    /// The files of the tree.
    found: &'a BTreeSet<PathBuf>,
    /// The GitOps releases so far.
    rendered: HashSet<Release>,
    /// The directories that the user or a GitOps object names.
    deployed: BTreeSet<PathBuf>,
}

impl Charts<'_> {
    /// Adds the GitOps releases in `applications`, and the `charts` that none of them deploys.
    fn render(&mut self, mut charts: Vec<PathBuf>, applications: &mut Vec<Application>) {
        let mut releases = self.render_releases(applications);
        charts.retain(|chart| !helm::is_library(chart) && !self.is_deployed(chart));
        let with_defaults = |chart: PathBuf| {
            let (directory, name) = (display(&chart), self.args.release_name.clone());
            let release = Release {
                chart,
                name,
                ..Release::default()
            };
            let mut application = release.render(directory, self.args);
            if self.args.values.is_empty() {
                application.name += " (default values)";
            }
            application
        };
        let mut charts: Vec<_> = charts.into_par_iter().map(with_defaults).collect();
        // An "app of apps" chart deploys other charts.
        releases.extend(self.render_releases(&mut charts));
        charts.retain(
            |chart| !matches!(&chart.origin, Origin::Chart(path) if self.is_deployed(path)),
        );
        applications.extend(charts.into_iter().chain(releases));
    }

    fn is_deployed(&self, chart: &Path) -> bool {
        self.rendered.iter().any(|release| release.chart == chart)
    }

    /// Renders the releases that `applications` define, directly or not.
    fn render_releases(&mut self, applications: &mut [Application]) -> Vec<Application> {
        let releases = Vec::from_iter(
            applications
                .iter_mut()
                .flat_map(|application| self.take_releases(application)),
        );
        let mut rendered: Vec<_> = releases
            .into_par_iter()
            .map(|(name, release)| release.render(name, self.args))
            .collect();
        if !rendered.is_empty() {
            let nested = self.render_releases(&mut rendered);
            rendered.extend(nested);
        }
        rendered
    }

    /// Removes the objects whose sources are all checked, and returns their releases, each with a
    /// name. `check` reports the remaining ones as not checked.
    fn take_releases(&mut self, application: &mut Application) -> Vec<(String, Release)> {
        let mut releases = Vec::new();
        for index in (0..application.manifests.len()).rev() {
            let sources = gitops::sources(application, &application.manifests[index]);
            let Some(sources) = sources.filter(|_| self.rendered.len() < MAX_RELEASES) else {
                continue;
            };
            let manifest = application.manifests[index].clone();
            for field in BTreeSet::from_iter(
                sources
                    .ignored
                    .iter()
                    .filter_map(|field| field.keys().last()),
            ) {
                let reason = localized!(
                    "{field} の一部または全部を適用せずにレンダリングしました。",
                    "Rendered without some or all of its {field}."
                );
                application.skip_object(
                    Scope::Object,
                    &manifest,
                    reason.get(self.args.language.lang()),
                );
            }
            let is_found = |directory| self.found.iter().any(|file| file.starts_with(directory));
            if !sources.has_remote && sources.directories.iter().all(is_found) {
                application.manifests.remove(index);
            }
            self.deployed.extend(sources.directories);
            for release in sources
                .releases
                .into_iter()
                .filter(|release| self.rendered.insert(release.clone()))
            {
                let name = format!(
                    "{} ({} {})",
                    application.name,
                    manifest.kind(),
                    manifest.name()
                );
                releases.push((name.trim_start().into(), release));
            }
            application.deployers.push(manifest);
        }
        releases
    }
}
