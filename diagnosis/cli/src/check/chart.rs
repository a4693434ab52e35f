//! Copies a chart for Helm, which follows links wherever they lead, and needs every dependency.

use super::application::display;
use super::repository::{self, DEFAULT_EXCLUDES};
use super::tool::{self, RenderError};
use crate::args::Check;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

/// The file that makes a directory a chart.
pub(super) const CHART_FILE: &str = "Chart.yaml";
/// The directories of a chart that only Helm can interpret.
pub(super) const CHART_DIRECTORIES: [&str; 4] = ["templates", "charts", "crds", "files"];
/// The only template of the empty chart that stands in for a missing dependency. Helm renders it if
/// the values enable that dependency.
pub(super) const STAND_IN_TEMPLATE: &str = "templates/missing-subchart.yaml";
/// Starts the line in which Helm names the template of a document.
pub(super) const SOURCE_COMMENT: &str = "# Source: ";
/// How the `repository` of a dependency starts if it can be downloaded.
const REMOTE_PREFIXES: [&str; 5] = ["https://", "http://", "oci://", "@", "alias:"];
/// The most that is copied for one chart, since links and dependencies can form cycles.
const MAX_BYTES: u64 = 256 << 20;
/// The least that a file or directory counts towards [`MAX_BYTES`].
const MIN_ENTRY_BYTES: u64 = 8 << 10;
/// The least that a dependency counts towards it.
const MIN_DEPENDENCY_BYTES: u64 = 256 << 10;
/// How many times a file that is parsed counts towards it.
const PARSE_COST: u64 = 64;
/// How deeply dependencies can be nested.
const MAX_DEPTH: u8 = 4;

/// Returns whether a chart only provides templates to others.
pub(super) fn is_library(chart: &Path) -> bool {
    read_yaml(&chart.join(CHART_FILE))["type"] == "library"
}

/// Returns whether the text of a template can render a PVC or a reference to one.
pub(super) fn mentions_pvc(template: &str) -> bool {
    ["ersistentVolumeClaim", "volumeClaimTemplates"]
        .iter()
        .any(|word| template.contains(word))
}

/// Parses a file such as `Chart.yaml`. The result is null if the file is missing or invalid.
fn read_yaml(path: &Path) -> Value {
    serde_saphyr::from_str(&repository::read(path).unwrap_or_default()).unwrap_or_default()
}

/// Copies one chart with its dependencies, and records what it finds.
#[derive(Default)]
pub(super) struct Copier {
    /// The paths that were left out because they are not safe to read, each with the reason.
    pub(super) refused: Vec<(String, io::Error)>,
    /// Whether the whole chart has been visited.
    pub(super) is_complete: bool,
    /// The library charts that were used in place of the published ones.
    pub(super) libraries: Vec<String>,
    /// Whether any dependency has a stand-in.
    pub(super) has_stand_ins: bool,
    /// Whether any template [mentions a PVC](mentions_pvc).
    pub(super) mentions_pvc: bool,
    bytes: u64,
}

impl Copier {
    /// Copies the chart in the directory `chart` to `target`, and adds what `helm dependency build`
    /// would add. `depth` is 0 unless it is a dependency.
    pub(super) fn copy(
        &mut self,
        chart: &Path,
        target: &Path,
        depth: u8,
        args: &Check,
    ) -> Result<(), RenderError> {
        self.copy_files(chart, target)?;
        let mut vendored = Vec::new();
        for path in repository::list(&chart.join("charts")).unwrap_or_default() {
            let metadata = self.read_metadata(&path.join(CHART_FILE))?;
            vendored.push((path, metadata["name"].clone()));
        }
        for (file, lock) in [
            (CHART_FILE, "Chart.lock"),
            ("requirements.yaml", "requirements.lock"),
        ] {
            let mut metadata = self.read_metadata(&chart.join(file))?;
            let dependencies = metadata
                .get_mut("dependencies")
                .and_then(Value::as_array_mut);
            let mut is_changed = false;
            for dependency in dependencies.into_iter().flatten() {
                self.charge(MIN_DEPENDENCY_BYTES)?;
                let Some(name) = dependency["name"]
                    .as_str()
                    .filter(|name| is_chart_name(name))
                else {
                    continue;
                };
                if (vendored.iter()).any(|(path, own)| *own == name || is_package(path, name)) {
                    continue;
                }
                let subchart = target.join("charts").join(name);
                let url = dependency["repository"].as_str().unwrap_or_default();
                let local = url
                    .strip_prefix("file://")
                    .and_then(|path| self.resolve(&chart.join(path)));
                if let Some(local) = local.filter(|_| depth < MAX_DEPTH) {
                    self.copy(&local, &subchart, depth + 1, args)?;
                } else if args.allow_downloads
                    && REMOTE_PREFIXES.iter().any(|start| url.starts_with(start))
                {
                    download(dependency, &read_yaml(&chart.join(lock)), target, args)?;
                } else {
                    // A repository of charts often publishes the library that they all depend on.
                    let sibling = chart.with_file_name(name);
                    if depth < MAX_DEPTH && is_library(&sibling) {
                        self.libraries.push(display(&sibling));
                        self.copy(&sibling, &subchart, depth + 1, args)?;
                    } else {
                        self.has_stand_ins = true;
                        write_chart(&subchart, name, &[])?;
                        fs::write(subchart.join(STAND_IN_TEMPLATE), "# Not downloaded")?;
                    }
                    // Helm applies `alias` and `condition` only if the version matches.
                    dependency["version"] = "*".into();
                    is_changed = true;
                }
            }
            if is_changed {
                fs::write(target.join(file), metadata.to_string())?;
            }
        }
        self.is_complete = depth == 0;
        Ok(())
    }

    fn copy_files(&mut self, chart: &Path, target: &Path) -> io::Result<()> {
        let ignored = repository::ignore_patterns(chart, &[".helmignore"]);
        let mut pending = vec![(chart.to_owned(), target.to_owned())];
        while let Some((path, copy)) = pending.pop() {
            let Some(source) = self.resolve(&path) else {
                continue;
            };
            self.charge(source.metadata()?.len().max(MIN_ENTRY_BYTES))?;
            if source.is_file() {
                let content = fs::read(source)?;
                self.mentions_pvc |= copy.iter().any(|name| name == "templates")
                    && mentions_pvc(&String::from_utf8_lossy(&content));
                fs::write(copy, content)?;
                continue;
            }
            fs::create_dir_all(&copy)?;
            for entry in repository::list(&path)? {
                let name = entry.file_name().unwrap_or_default();
                if !DEFAULT_EXCLUDES.iter().any(|excluded| name == *excluded)
                    && !ignored.matched(&entry, entry.is_dir()).is_ignore()
                {
                    pending.push((entry.clone(), copy.join(name)));
                }
            }
        }
        Ok(())
    }

    /// Like [`read_yaml`], but counts the file generously, since parsing is slower than copying.
    fn read_metadata(&mut self, path: &Path) -> io::Result<Value> {
        let bytes = path.metadata().map_or(0, |file| file.len());
        self.charge((bytes * PARSE_COST).max(MIN_ENTRY_BYTES))?;
        Ok(read_yaml(path))
    }

    fn charge(&mut self, bytes: u64) -> io::Result<()> {
        self.bytes += bytes;
        (self.bytes <= MAX_BYTES)
            .then_some(())
            .ok_or(io::ErrorKind::FileTooLarge.into())
    }

    /// Returns the canonical form of a path, or else records why it cannot be read.
    fn resolve(&mut self, path: &Path) -> Option<PathBuf> {
        let record = |error| self.refused.push((display(path), error));
        repository::resolve(path).map_err(record).ok()
    }
}

/// Returns whether the name of a dependency is safe as the name of a directory.
fn is_chart_name(name: &str) -> bool {
    name.starts_with(char::is_alphanumeric)
        && name
            .chars()
            .all(|c| c.is_alphanumeric() || "-_.".contains(c))
}

/// Returns whether an entry of a `charts` directory is a package of the chart `name`.
fn is_package(path: &Path, name: &str) -> bool {
    let file = path.file_name().unwrap_or_default().to_string_lossy();
    let version = file
        .strip_suffix(".tgz")
        .and_then(|it| it.strip_prefix(name));
    version.is_some_and(|it| {
        !it.trim_start_matches(['-', 'v'])
            .starts_with(char::is_alphabetic)
    }) && path.is_file()
}

/// Creates a chart without templates.
fn write_chart(directory: &Path, name: &str, dependencies: &[Value]) -> io::Result<()> {
    let metadata =
        json!({"apiVersion": "v2", "name": name, "version": "1.0.0", "dependencies": dependencies});
    fs::create_dir_all(directory.join("templates"))?;
    fs::write(directory.join(CHART_FILE), metadata.to_string())
}

/// Downloads a dependency into the chart `target`, at the version in `lock` if that has one. Helm
/// gets a chart with only this dependency, because it would read the path of any local one.
fn download(
    dependency: &Value,
    lock: &Value,
    target: &Path,
    args: &Check,
) -> Result<(), RenderError> {
    let (name, url) = (&dependency["name"], &dependency["repository"]);
    let mut locked = lock["dependencies"].as_array().into_iter().flatten();
    let version = &locked
        .find(|entry| entry["name"] == *name)
        .unwrap_or(dependency)["version"];
    let parent = tool::private_directory()?;
    write_chart(
        parent.path(),
        "parent",
        &[json!({"name": name, "repository": url, "version": version})],
    )?;
    tool::run(
        Command::new("helm")
            .args(["dependency", "update"])
            .arg(parent.path()),
        args,
    )?;
    fs::create_dir_all(target.join("charts"))?;
    for package in fs::read_dir(parent.path().join("charts"))? {
        let package = package?;
        fs::rename(
            package.path(),
            target.join("charts").join(package.file_name()),
        )?;
    }
    Ok(())
}
