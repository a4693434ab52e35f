//! The directory that is being built.

use anyhow::{Context, Result};
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

pub(crate) const WORKSPACE_ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// The directory of the files that pages load, until it has its hash. xtask puts the editor there.
const ASSETS: &str = "assets";

/// A directory whose files are addressed by relative paths. Errors include the path.
pub(crate) struct Output(PathBuf);

impl Output {
    pub(crate) fn new(directory: &str) -> Output {
        Output(directory.into())
    }

    /// Lets `fill` write the files that must come from the same build as the page or script that
    /// loads them. Returns the name of their directory, which ends with a hash of its contents, so
    /// that no URL has other contents after a redeploy.
    pub(crate) fn write_assets(&self, fill: impl FnOnce(&Output) -> Result<()>) -> Result<String> {
        let assets = Output(self.0.join(ASSETS));
        fill(&assets)?;
        let mut hasher = DefaultHasher::new();
        hash_tree(&assets.0, &mut hasher)?;
        let name = format!("{ASSETS}-{:08x}", hasher.finish() >> 32);
        fs::rename(&assets.0, self.0.join(&name))?;
        Ok(name)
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

    /// Adds text to the end of a file.
    #[cfg(feature = "playground")]
    pub(crate) fn append(&self, path: &str, text: &str) -> Result<()> {
        self.write(path, [&self.read(path)?, text.as_bytes()].concat())
    }
}

/// Hashes the name and the contents of everything in a directory.
fn hash_tree(directory: &Path, hasher: &mut DefaultHasher) -> Result<()> {
    let entries = fs::read_dir(directory)?.map(|entry| Ok(entry?.path()));
    let mut paths = entries.collect::<Result<Vec<_>>>()?;
    paths.sort();
    for path in paths {
        path.file_name().hash(hasher);
        match path.is_dir() {
            true => hash_tree(&path, hasher)?,
            false => read(&path)?.hash(hasher),
        }
    }
    Ok(())
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("cannot read {}", path.display()))
}
