//! Finding story files.

use std::io;
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

/// Returns the `.yaml`, `.yml` and `.json` files below `directory`, sorted by path.
///
/// Symbolic links to directories are not followed.
///
/// # Errors
/// Fails if a directory cannot be read.
pub fn files(directory: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in WalkDir::new(directory).sort_by_file_name() {
        let entry = entry?;
        let extension = entry
            .path()
            .extension()
            .and_then(|extension| extension.to_str());
        if !entry.file_type().is_dir() && matches!(extension, Some("yaml" | "yml" | "json")) {
            paths.push(entry.into_path());
        }
    }
    Ok(paths)
}
