//! Reports charts and kustomizations as not checked.
//!
//! They are never rendered, because Helm and kustomize let a stranger's repository read other files
//! and contact other hosts.

use super::application::{Application, display};
use std::path::Path;
use tsunagu_check::Scope;
use tsunagu_convert::shell::quoted;
use tsunagu_i18n::{Lang, localized};

/// The directories of a chart that only Helm can interpret.
pub(super) const CHART_DIRECTORIES: [&str; 4] = ["templates", "charts", "crds", "files"];

/// A kind of directory that a tool renders into manifests.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    Chart,
    Kustomization,
}

impl Format {
    /// Returns what a file of this name makes of its directory.
    pub(super) fn of(file: &Path) -> Option<Format> {
        match file.file_name()?.to_str()? {
            "Chart.yaml" => Some(Format::Chart),
            "kustomization.yaml" | "kustomization.yml" | "Kustomization" => {
                Some(Format::Kustomization)
            }
            _ => None,
        }
    }
}

/// Returns the application without manifests that stands for a chart or kustomization, if the
/// canonical path `file` defines one.
pub(super) fn application(file: &Path, lang: Lang) -> Option<Application> {
    let (ja, en, tool) = match Format::of(file)? {
        Format::Chart => ("チャート", "Charts", "helm template"),
        Format::Kustomization => ("kustomization ", "Kustomizations", "kubectl kustomize"),
    };
    let reason = localized!(
        "{ja}はレンダリングしません。信頼できる場合は、`{tool}` の出力をパイプで渡してください。",
        "{en} are not rendered. If you trust the source, pipe in the output of `{tool}`."
    );
    let name = display(file.parent()?);
    let mut application = Application::new(name.clone());
    application
        .skip(Scope::Application, &name, reason.get(lang))
        .command = shell_path(&name).map(|path| format!("{tool} {path} | tsunagu check -"));
    Some(application)
}

/// Quotes a path so that it is neither an option nor a remote source. Returns `None` if it has a
/// backslash, which stands for an escaped control character, or can end the quotation in fish.
fn shell_path(path: &str) -> Option<String> {
    let is_explicit = path == "." || path.starts_with('/');
    let prefix = if is_explicit { "" } else { "./" };
    (!path.contains('\\')).then(|| quoted(&format!("{prefix}{path}")))
}
