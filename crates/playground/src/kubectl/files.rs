//! The files that kubectl reads, above all the manifests of `-f` and `-k`.
//!
//! Source: Kubernetes v1.34 `cli-runtime/pkg/resource`.

use super::args::Sources;
use super::{Kubectl, downloads};
use crate::error::{Error, Result, check_size};
use crate::json::JsonExt;
use crate::limits;
use crate::objects::meta;
use crate::store::validate::{FileObject, Validation, read_objects};
use tsunagu_shell::{Errno, Files};

impl Kubectl<'_, '_> {
    /// Returns the objects in the arguments of `-f` or `-k`, and fails if neither is given.
    pub(super) fn read_required_manifests(
        &mut self,
        sources: &Sources,
        validation: Validation,
    ) -> Result<Vec<Result<FileObject>>> {
        if sources.is_empty() {
            return Err(Error::client("must specify one of -f and -k"));
        }
        self.read_manifests(sources, validation)
    }

    /// Returns the objects in the arguments of `-f` or `-k`, with an error in place of each that
    /// cannot be read. Only a file that cannot be opened fails the whole call.
    pub(super) fn read_manifests(
        &mut self,
        sources: &Sources,
        validation: Validation,
    ) -> Result<Vec<Result<FileObject>>> {
        if let Some(directory) = &sources.kustomize {
            if !sources.filename.is_empty() {
                return Err(Error::client("only one of -f or -k can be specified"));
            }
            if sources.recursive {
                return Err(Error::client("the -k flag can't be used with -f or -R"));
            }
            let text = self.kustomize(directory)?;
            return Ok(self.objects_in(directory, &text, validation));
        }

        let mut objects = Vec::new();
        let mut bytes = 0;
        for argument in self.replace_urls(&sources.filename)? {
            for path in self.manifest_paths(argument, sources.recursive)? {
                let text = self.read_file(&path)?;
                bytes += text.len();
                check_size("-f", bytes, limits::FILE_BYTES)?;

                let name = if path == "-" { "STDIN" } else { &path };
                objects.extend(self.objects_in(name, &text, validation));
            }
        }
        Ok(objects)
    }

    /// Returns the objects in the text of a file. An error that repeats is there only once.
    fn objects_in(
        &self,
        file: &str,
        text: &str,
        validation: Validation,
    ) -> Vec<Result<FileObject>> {
        let mut objects: Vec<_> = read_objects(file, text, self.namespace(), validation)
            .into_iter()
            .map(|object| self.with_namespace(object?))
            .collect();
        objects.dedup_by(|later, earlier| {
            matches!((later, earlier), (Err(Error::Failed(a)), Err(Error::Failed(b))) if a == b)
        });
        objects
    }

    /// Writes the namespace of an object into its manifest. Rejects one that contradicts `-n`.
    fn with_namespace(&self, mut object: FileObject) -> Result<FileObject> {
        let own = &*object.key.namespace;
        match self.namespace.as_deref() {
            _ if !object.key.kind.is_namespaced() => {}
            Some(flag) if flag != own => {
                return Err(Error::client(format!(
                    "the namespace from the provided object \"{own}\" does not match the namespace \
                     \"{flag}\". You must pass '--namespace={own}' to perform this operation."
                )));
            }
            _ => object.manifest.set(meta::NAMESPACE, own),
        }
        Ok(object)
    }

    /// Returns the text of a file, or for `-` all of the standard input, which it may wait for.
    pub(super) fn read_file(&mut self, path: &str) -> Result<String> {
        if path.contains("://") {
            return Err(downloads::refuse(path));
        }
        let unreadable = |errno| match errno {
            Errno::NotFound => Error::client(format!("the path \"{path}\" does not exist")),
            _ => Error::client(format!("open {path}: {errno}")),
        };
        let data = match path {
            "-" | "/dev/stdin" => self.call.input.take_all()?,
            _ => self
                .with_files(|files| files.read(path))
                .map_err(unreadable)?,
        };
        Ok(data.text()?)
    }

    /// Returns the paths of the files in a directory, or `None` if it is not one.
    pub(super) fn list_files(&mut self, path: &str, is_recursive: bool) -> Option<Vec<String>> {
        let entries =
            self.with_files(|files| files.is_directory(path).then(|| files.walk(path)))?;
        let paths = entries
            .into_iter()
            .filter(|entry| is_recursive || entry.depth == 1)
            .filter(|entry| {
                entry
                    .inode
                    .as_ref()
                    .is_ok_and(|inode| !inode.is_directory())
            })
            .map(|entry| entry.path);
        Some(paths.collect())
    }

    /// Runs an action on the files of the machine on which kubectl runs.
    pub(super) fn with_files<T>(&mut self, action: impl FnOnce(&mut Files<'_>) -> T) -> T {
        self.cluster
            .with_files(self.place, self.call.environment, action)
    }

    /// Returns the files that one argument of `-f` stands for: the manifests in a directory, which
    /// must have some, or else itself.
    fn manifest_paths(&mut self, argument: String, is_recursive: bool) -> Result<Vec<String>> {
        const EXTENSIONS: [&str; 3] = [".json", ".yaml", ".yml"];
        let Some(mut paths) = self.list_files(&argument, is_recursive) else {
            return Ok(vec![argument]);
        };
        paths.retain(|path| EXTENSIONS.iter().any(|extension| path.ends_with(extension)));
        if paths.is_empty() {
            return Err(Error::client(format!(
                "error reading [{argument}]: recognized file extensions are [.json .yaml .yml]"
            )));
        }
        Ok(paths)
    }
}

/// Returns the lines of an env file that are neither empty nor comments.
pub(super) fn env_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines()
        .map(str::trim_start)
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
}
