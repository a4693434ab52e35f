//! `kubectl cp`.
//!
//! Source: kubectl v1.34 `pkg/cmd/cp`.
//!
//! Not modeled: running `tar` in the container. The files are copied directly, but errors have the
//! messages of `tar`.

use crate::error::{Error, Result};
use crate::kubectl::Kubectl;
use crate::kubectl::containers::ContainerChoice;
use crate::runtime::Place;
use tsunagu_shell::{Content, Environment, Errno, Files, Inode};

/// The source or the target of a copy.
struct CopyEnd {
    place: Place,
    /// That of a process there, which decides the working directory and the permissions.
    environment: Environment,
    path: String,
}

/// A file, a directory or a link of the source.
struct CopiedEntry {
    /// What follows the path of the source, such as `/a/b`. It is empty for the source itself.
    suffix: String,
    inode: Inode,
}

impl Kubectl<'_, '_> {
    /// Copies a file or a tree, without its symbolic links. Exactly one side must be in a pod.
    pub(super) fn copy(&mut self, source: &str, target: &str, container: Option<&str>) -> Result {
        let is_upload = target.contains(':');
        if source.contains(':') == is_upload {
            let missing = if is_upload { "local" } else { "remote" };
            return Err(Error::client(format!(
                "one of src or dest must be a {missing} file specification"
            )));
        }
        let from = self.open(source, container)?;
        let to = self.open(target, container)?;

        let read = |files: &mut Files<'_>| read_tree(files, &from.path);
        let entries = self
            .cluster
            .with_files(from.place, &from.environment, read)?;
        for CopiedEntry { suffix, inode } in &entries {
            if matches!(inode.content, Content::Symlink(_)) {
                self.warn(format!(
                    "warning: skipping symlink: \"{}{suffix}\"",
                    to.path
                ));
            }
        }

        self.cluster.with_files(to.place, &to.environment, |files| {
            if is_upload {
                check_parent(files, &to.path)?;
            }
            // A directory from a pod is copied onto the target, and anything else into it.
            let is_into =
                files.is_directory(&to.path) && (is_upload || !entries[0].inode.is_directory());
            let name = if is_into { base_name(&from.path) } else { "" };
            write_tree(files, &format!("{}/{name}", to.path), &entries)
        })
    }

    /// Resolves `PATH`, or `[NAMESPACE/]POD:PATH` if its container is running.
    fn open(&mut self, operand: &str, container: Option<&str>) -> Result<CopyEnd> {
        let Some((mut pod_name, path)) = operand.split_once(':') else {
            return Ok(CopyEnd {
                place: self.place,
                environment: self.call.environment.clone(),
                path: operand.into(),
            });
        };
        if let Some((namespace, name)) = pod_name.split_once('/') {
            self.namespace = Some(namespace.into());
            pod_name = name;
        }

        let place = self.enter(pod_name, ContainerChoice::from_flag(container))?;
        Ok(CopyEnd {
            place,
            environment: self.cluster.runtime.environment(place),
            path: path.into(),
        })
    }
}

/// Returns `root` and then all that is below it.
fn read_tree(files: &Files<'_>, root: &str) -> Result<Vec<CopiedEntry>> {
    let prefix_length = root.trim_end_matches('/').len();
    let mut entries = Vec::new();
    for entry in files.walk(root) {
        let inode = files
            .load(&entry)
            .map_err(|errno| tar_error(&entry.path, errno))?;
        let suffix = entry.path[prefix_length..].into();
        entries.push(CopiedEntry { suffix, inode });
    }
    Ok(entries)
}

/// Writes the files and the directories among `entries`, and stops at the first failure.
fn write_tree(files: &mut Files<'_>, root: &str, entries: &[CopiedEntry]) -> Result {
    for CopiedEntry { suffix, inode } in entries {
        let path = format!("{root}/{suffix}");
        let path = path.trim_end_matches('/');
        let written = match &inode.content {
            Content::File(data) => files.write(path, data),
            Content::Directory(_) => files.create_directories(path),
            _ => continue,
        };
        written.map_err(|errno| tar_error(path, errno))?;
    }
    Ok(())
}

/// Fails unless the directory of a path exists, since `tar` in the container would unpack there.
fn check_parent(files: &Files<'_>, path: &str) -> Result {
    if let Some((parent, _)) = path.trim_end_matches('/').rsplit_once('/') {
        files
            .stat(&format!("{parent}/"))
            .map_err(|errno| tar_error(parent, errno))?;
    }
    Ok(())
}

fn base_name(path: &str) -> &str {
    path.trim_end_matches('/')
        .rsplit('/')
        .next()
        .unwrap_or_default()
}

fn tar_error(path: &str, errno: Errno) -> Error {
    Error::Failed(format!("tar: {path}: {errno}"))
}
