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

/// Returns the application without manifests that stands for a chart or kustomization, if `file`
/// defines one. Its directory must be canonical.
pub(super) fn application(file: &Path, lang: Lang) -> Option<Application> {
    let (tool, reason) = match Format::of(file)? {
        Format::Chart => (
            "helm template",
            localized!(
                "チャートはレンダリングしません。信頼できる場合は、実際の values を指定してレンダリングし、パイプで渡してください。",
                "Charts are not rendered. If you trust the source, render it with your values and pipe it in."
            ),
        ),
        Format::Kustomization => (
            "kubectl kustomize",
            localized!(
                "kustomization はレンダリングせず、その下のファイルも探しません。信頼できる場合は、レンダリングしてパイプで渡してください。",
                "Kustomizations are neither rendered nor searched for manifests. If you trust the source, render it and pipe it in."
            ),
        ),
    };
    let name = display(file.parent()?);
    let mut application = Application::new(name.clone());
    let entry = application.skip(Scope::Application, &name, reason.get(lang));
    entry.command = Some(format!("{tool} {} | tsunagu check -", shell_path(&name)));
    Some(application)
}

/// Quotes a path so that it is neither an option nor a remote source. A backslash stays outside the
/// quotes, because inside them it can end the quotation in fish.
fn shell_path(path: &str) -> String {
    let is_explicit = path == "." || path.starts_with('/');
    let prefix = if is_explicit { "" } else { "./" };
    Vec::from_iter(format!("{prefix}{path}").split('\\').map(quoted)).join(r"\\")
}
