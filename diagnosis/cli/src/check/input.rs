//! Finds the applications in files, directories and standard input.

use super::application::{Application, STDIN_NAME, display};
use super::plain;
use super::repository::{self, DEFAULT_EXCLUDES};
use super::unrendered::{self, CHART_DIRECTORIES, Format};
use crate::args::Check;
use crate::files::{self, InputError};
use crate::output::escape_controls;
use crate::progress;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::slice;
use tsunagu_check::Scope;

/// Loads the applications at `paths`. The files among them are one application.
///
/// # Errors
/// If a path does not exist, a pattern of `--exclude` is invalid, or a pipe or all of the
/// paths contain nothing.
pub(super) fn load(paths: &[PathBuf], args: &Check) -> Result<Vec<Application>, InputError> {
    let mut named = Application::default();
    let mut found = BTreeSet::new();
    for path in paths {
        let is_pipe = path.exists() && !path.is_file() && !path.is_dir();
        if path.as_os_str() == files::STDIN || is_pipe {
            // It is empty if the command that fills it has failed, which other paths must not hide.
            let mut piped = Application::default();
            piped.parse(name_of(path), files::read_text(path)?);
            require_input(slice::from_ref(path), slice::from_ref(&piped))?;
            named.merge(piped);
        } else if path.is_dir() {
            let files = walk(&canonical(path)?, &excludes(args)?, &mut named);
            found.extend(without_kustomized(files));
        } else if let (Some(_), Some(name)) = (Format::of(path), path.file_name()) {
            // The name tells the format, so a link is not resolved.
            let directory = canonical(path).and(canonical(&path.with_file_name(".")))?;
            found.insert(directory.join(name));
        } else {
            match files::read_text(path) {
                Ok(text) => named.parse(name_of(path), text),
                Err(error) if path.exists() => {
                    _ = named.skip(Scope::File, &error.source, error.message)
                }
                Err(error) => return Err(error),
            }
        }
    }
    let _stage = progress::stage("Parsing the input");
    let is_plain = |path: &&PathBuf| Format::of(path).is_none();

    let mut applications = vec![named];
    applications.retain(|named| !named.manifests.is_empty() || !named.not_checked.is_empty());
    applications.extend(plain::load(
        &Vec::from_iter(found.iter().filter(is_plain).cloned()),
        args,
    ));
    let lang = args.language.lang();
    applications.extend(
        found
            .iter()
            .filter_map(|path| unrendered::application(path, lang)),
    );
    require_input(paths, &applications)?;
    Ok(applications)
}

fn canonical(path: &Path) -> Result<PathBuf, InputError> {
    path.canonicalize()
        .map_err(|error| InputError::new(name_of(path), error))
}

/// Leaves out the manifests below a kustomization. Any of them may be a patch, or a resource that a
/// patch changes.
fn without_kustomized(mut files: Vec<PathBuf>) -> Vec<PathBuf> {
    let kustomizations: HashSet<PathBuf> = (files.iter())
        .filter(|path| Format::of(path) == Some(Format::Kustomization))
        .filter_map(|path| Some(path.parent()?.to_owned()))
        .collect();
    files.retain(|path| {
        Format::of(path).is_some() || !path.ancestors().any(|path| kustomizations.contains(path))
    });
    files
}

fn name_of(path: &Path) -> String {
    if path.as_os_str() == files::STDIN {
        STDIN_NAME.into()
    } else {
        escape_controls(&path.to_string_lossy(), &[])
    }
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
    let patterns = |directory: &Path| Rc::new(repository::ignore_patterns(directory));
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
            files
                .extend((files::is_manifest(&path) || Format::of(&path).is_some()).then_some(path));
            continue;
        }
        let mut entries = repository::list(&path).unwrap_or_else(|error| {
            errors.skip(Scope::File, &display(&path), error);
            Vec::new()
        });
        if path.is_symlink() {
            continue;
        }
        ignored.insert(0, patterns(&path));
        entries.retain(|entry| {
            let is_dir = entry.is_dir();
            let is_excluded = |path: &Path| excludes.matched(path, is_dir).is_ignore();
            let mut matches = ignored
                .iter()
                .map(|patterns| patterns.matched(entry, is_dir));
            !matches
                .find(|found| !found.is_none())
                .is_some_and(|found| found.is_ignore())
                && !is_excluded(display(entry).as_ref())
                && !entry.strip_prefix(root).is_ok_and(is_excluded)
        });
        // Only a chart that will be reported can hide its directories.
        let is_chart =
            |entry: &PathBuf| Format::of(entry) == Some(Format::Chart) && !entry.is_dir();
        if entries.iter().any(is_chart) {
            entries.retain(|entry| !CHART_DIRECTORIES.iter().any(|name| entry.ends_with(name)));
        }
        pending.extend(entries.into_iter().map(|entry| (entry, ignored.clone())));
    }
    files
}

/// Fails unless there is an object, or something that may contain one once it is rendered.
fn require_input(paths: &[PathBuf], applications: &[Application]) -> Result<(), InputError> {
    let mut entries = applications
        .iter()
        .flat_map(|application| &application.not_checked);
    let has_input = |application: &Application| !application.manifests.is_empty();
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
