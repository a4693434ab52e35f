//! Helpers for finding and running story files.

use std::path::{Path, PathBuf};
use tsunagu_story::{Error, Report, Story};

pub(crate) fn workspace_path(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .unwrap()
        .join(path)
}

fn fixture_path(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/fixtures")
        .join(path)
}

/// Returns the files in a directory of fixtures.
pub(crate) fn fixtures(directory: &str) -> Vec<PathBuf> {
    tsunagu_story::files(&fixture_path(directory)).unwrap()
}

/// Returns the project's stories.
pub(crate) fn stories() -> Vec<PathBuf> {
    let stories = tsunagu_story::files(&workspace_path("tests/stories")).unwrap();
    assert!(stories.len() > 40);
    stories
}

/// Returns the project's stories and the valid fixtures.
pub(crate) fn valid_files() -> Vec<PathBuf> {
    let edge_cases = fixtures("edge-cases");
    assert!(edge_cases.len() > 5);
    [stories(), edge_cases].concat()
}

pub(crate) fn run(name: &str, bytes: &[u8]) -> Result<Report, Error> {
    Story::read(name, bytes)?.run()
}
