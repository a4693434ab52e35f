//! Finding story files.

use crate::error::Error;
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

/// Returns the `.yaml`, `.yml` and `.json` files below a directory, sorted by path. Any other path
/// is returned unchanged.
///
/// Symbolic links to directories are not followed.
///
/// # Errors
/// Fails if a directory cannot be read or has no such files.
pub fn files(path: &Path) -> Result<Vec<PathBuf>, Error> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let mut paths = Vec::new();
    for entry in WalkDir::new(path).sort_by_file_name() {
        let entry = entry.map_err(|error| Error::for_path(path, error))?;
        let extension = entry
            .path()
            .extension()
            .and_then(|extension| extension.to_str());
        if !entry.file_type().is_dir() && matches!(extension, Some("yaml" | "yml" | "json")) {
            paths.push(entry.into_path());
        }
    }
    if paths.is_empty() {
        return Err(Error::for_path(path, "no .yaml, .yml or .json files found"));
    }
    Ok(paths)
}
