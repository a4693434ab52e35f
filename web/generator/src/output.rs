//! The directory that is being built.

use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

pub(crate) const WORKSPACE_ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// A directory whose files are addressed by relative paths. Errors include the path.
pub(crate) struct Output(PathBuf);

impl Output {
    pub(crate) fn new(directory: &str) -> Output {
        Output(directory.into())
    }

    pub(crate) fn read(&self, path: &str) -> Result<Vec<u8>> {
        read(&self.0.join(path))
    }

    /// Writes a file, and creates the directories above it.
    pub(crate) fn write(&self, path: &str, contents: impl AsRef<[u8]>) -> Result<()> {
        let path = self.0.join(path);
        fs::create_dir_all(path.parent().unwrap_or(&self.0))
            .and_then(|()| fs::write(&path, contents))
            .with_context(|| format!("cannot write {}", path.display()))
    }

    /// Copies `path` from another directory, which is resolved against the workspace root.
    pub(crate) fn copy(&self, from: impl AsRef<Path>, path: &str) -> Result<()> {
        self.write(
            path,
            read(&Path::new(WORKSPACE_ROOT).join(from).join(path))?,
        )
    }
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("cannot read {}", path.display()))
}
