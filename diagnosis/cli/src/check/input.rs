//! Finds the applications in files, directories and standard input.

use super::application::{Application, Origin, STDIN_NAME, display};
use super::chart::{self, CHART_DIRECTORIES, CHART_FILE};
use super::helm::Release;
use super::kustomize::{self, Kustomizations};
use super::repository::{self, DEFAULT_EXCLUDES};
use super::{gitops, plain};
use crate::args::Check;
use crate::files::{self, InputError};
use crate::output::escape_controls;
use crate::progress;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use rayon::prelude::*;
use std::collections::{BTreeSet, HashSet};
use std::env;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use tsunagu_check::Scope;
use tsunagu_i18n::localized;

/// The files that list what is not searched.
const IGNORE_FILES: [&str; 2] = [".gitignore", ".ignore"];
/// The most GitOps releases that are rendered, since each can define more.
const MAX_RELEASES: usize = 1000;

/// Returns the canonical path that a path on the command line gives access to.
pub(super) fn extent(path: &Path) -> Option<PathBuf> {
    if path.as_os_str() == files::STDIN {
        return Some(repository::git_root(&env::current_dir().ok()?)?.into());
    }
    if is_chart_file(path) || is_kustomization_file(path) {
        return Path::new(".").join(path.parent()?).canonicalize().ok();
    }
    path.canonicalize().ok()
}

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
            found.extend(walk(&root, &excludes(args)?, &mut named));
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
        escape_controls(&path.to_string_lossy(), &[])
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
///
/// The walker of the `ignore` crate is not used, because it opens ignore files wherever they lead.
fn walk(root: &Path, excludes: &Gitignore, errors: &mut Application) -> Vec<PathBuf> {
    let patterns =
        |directory: &Path| Rc::new(repository::ignore_patterns(directory, &IGNORE_FILES));
    let top = repository::git_root(root).unwrap_or(root);
    let parents = root
        .ancestors()
        .skip(1)
        .take_while(|path| path.starts_with(top));
    // Each path comes with the patterns of the directories above it, innermost first.
    let mut pending = vec![(root.to_owned(), Vec::from_iter(parents.map(patterns)))];
    let mut files = Vec::new();
    while let Some((path, mut ignored)) = pending.pop() {
        if !path.is_dir() {
            files.extend(
                (files::is_manifest(&path) || is_kustomization_file(&path)).then_some(path),
            );
            continue;
        }
        let entries = repository::list(&path).unwrap_or_else(|error| {
            errors.skip(Scope::File, &display(&path), error);
            Vec::new()
        });
        if path.is_symlink() {
            continue;
        }
        ignored.insert(0, patterns(&path));
        for entry in entries {
            let is_dir = entry.is_dir();
            let is_excluded = |path: &Path| excludes.matched(path, is_dir).is_ignore();
            let mut matches = ignored
                .iter()
                .map(|patterns| patterns.matched(&entry, is_dir));
            let is_in_chart = CHART_DIRECTORIES.iter().any(|name| entry.ends_with(name))
                && path.join(CHART_FILE).is_file();
            if !is_in_chart
                && !matches
                    .find(|found| !found.is_none())
                    .is_some_and(|found| found.is_ignore())
                && !is_excluded(display(&entry).as_ref())
                && !entry.strip_prefix(root).is_ok_and(is_excluded)
            {
                pending.push((entry, ignored.clone()));
            }
        }
    }
    files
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
        charts.retain(|chart| !chart::is_library(chart) && !self.is_deployed(chart));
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
