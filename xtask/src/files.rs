//! File operations that include the path in their errors. Relative paths are resolved against the
//! workspace root.

use crate::process::workspace_root;
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// The files that accompany everything that is distributed.
pub(crate) const LICENSES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

/// Creates an empty directory, replacing any existing one, and returns its absolute path.
pub(crate) fn empty_dir(path: impl AsRef<Path>) -> Result<PathBuf> {
    let path = workspace_root().join(path);
    if path.exists() {
        fs::remove_dir_all(&path).with_context(|| format!("cannot remove {}", path.display()))?;
    }
    fs::create_dir_all(&path).with_context(|| format!("cannot create {}", path.display()))?;
    Ok(path)
}

/// Copies files into a directory, under their own names.
pub(crate) fn copy_into(directory: &Path, files: &[impl AsRef<Path>]) -> Result<()> {
    files.iter().map(AsRef::as_ref).try_for_each(|file| {
        let name = file.file_name().unwrap_or_default();
        copy(file, directory.join(name))
    })
}

pub(crate) fn copy(from: impl AsRef<Path>, to: impl AsRef<Path>) -> Result<()> {
    let (from, to) = (workspace_root().join(from), workspace_root().join(to));
    fs::copy(&from, &to)
        .with_context(|| format!("cannot copy {} to {}", from.display(), to.display()))?;
    Ok(())
}

pub(crate) fn read(path: impl AsRef<Path>) -> Result<String> {
    let path = workspace_root().join(path);
    fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
}

pub(crate) fn write(path: impl AsRef<Path>, contents: &str) -> Result<()> {
    let path = workspace_root().join(path);
    fs::write(&path, contents).with_context(|| format!("cannot write {}", path.display()))
}
