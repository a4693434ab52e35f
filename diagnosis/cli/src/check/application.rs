//! The manifests of one application, and what could not be loaded of it.

use crate::output::escape_controls;
use std::collections::HashMap;
use std::env;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use tsunagu_check::{Location, NotChecked, Scope};
use tsunagu_parser::unapplied::{self, Manifest, Spec};

/// The name of standard input in locations.
pub(super) const STDIN_NAME: &str = "<stdin>";

/// A set of plain manifests, or a chart or kustomization, which has none.
#[derive(Default)]
pub(super) struct Application {
    /// Starts with its path. Empty for the files on the command line.
    pub(super) name: String,
    pub(super) manifests: Vec<Manifest>,
    pub(super) previous: Option<Vec<Manifest>>,
    /// The text behind each [`Manifest::file`].
    pub(super) texts: HashMap<String, String>,
    pub(super) not_checked: Vec<NotChecked>,
}

impl Application {
    pub(super) fn new(name: String) -> Application {
        Application {
            name,
            ..Application::default()
        }
    }

    /// Adds the objects in a text, and records those that are invalid as not checked.
    pub(super) fn parse(&mut self, file: String, text: String) {
        let parsed = unapplied::parse(&file, &text);
        let is_object = |manifest: &Manifest| !matches!(manifest.spec, Spec::NotAnObject);
        self.manifests
            .extend(parsed.manifests.into_iter().filter(is_object));
        for error in parsed.errors {
            let entry = self.skip(Scope::File, &file, error.message);
            (entry.location.line, entry.column) = (error.line, Some(error.column));
        }
        self.texts.insert(file, text);
    }

    /// Records that a file or directory is not checked.
    pub(super) fn skip(
        &mut self,
        scope: Scope,
        file: &str,
        reason: impl ToString,
    ) -> &mut NotChecked {
        self.not_checked.push_mut(NotChecked {
            object: String::new(),
            reason: escape_controls(&reason.to_string(), &[]),
            location: Location {
                file: file.into(),
                ..Location::default()
            },
            column: None,
            scope,
            command: None,
        })
    }

    /// Records that an object, or a part of it, is not checked.
    pub(super) fn skip_object(&mut self, scope: Scope, manifest: &Manifest, reason: &str) {
        let entry = self.skip(scope, &manifest.file, reason);
        entry.object = manifest.object();
        entry.location.line = manifest.line_of(&"kind".into());
    }

    /// Returns whether a part of this extent could not be loaded.
    pub(super) fn lacks(&self, scope: Scope) -> bool {
        self.not_checked.iter().any(|entry| entry.scope == scope)
    }

    pub(super) fn merge(&mut self, other: Application) {
        self.manifests.extend(other.manifests);
        self.texts.extend(other.texts);
        self.not_checked.extend(other.not_checked);
    }
}

/// Formats a canonical path on one line, relative to the working directory if it is inside it.
pub(super) fn display(path: &Path) -> String {
    static CURRENT: LazyLock<PathBuf> = LazyLock::new(|| env::current_dir().unwrap_or_default());
    match path.strip_prefix(&*CURRENT).unwrap_or(path) {
        path if path.as_os_str().is_empty() => ".".into(),
        path => escape_controls(&path.to_string_lossy(), &[]),
    }
}
