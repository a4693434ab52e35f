//! The files that the page's editor shows and saves: those in the workstation's home directory, and
//! the one that `vi` or `kubectl edit` has opened, wherever that is.

use super::{Output, Terminal};
use crate::error::{Error, check_size};
use crate::limits;
use crate::runtime::editor::EditedFile;
use crate::runtime::{HOME, Place};
use crate::store::validate;
use std::collections::BTreeMap;
use tsunagu_protocol::KUSTOMIZATION_FILES;
use tsunagu_shell::{Errno, Inode};

impl Terminal {
    /// Returns the name and the text of each file for the editor: the one that is being edited, and
    /// the text files in the home directory that are neither hidden nor larger than
    /// [`limits::FILE_BYTES`].
    #[must_use]
    pub fn files(&self) -> BTreeMap<String, String> {
        let runtime = &self.cluster.runtime;
        let mut files = BTreeMap::new();
        for (path, data) in runtime.home().map(Inode::files).unwrap_or_default() {
            let is_hidden = path.starts_with('.') || path.contains("/.");
            if !is_hidden
                && data.len() <= limits::FILE_BYTES as u64
                && let Ok(bytes) = data.bytes()
                && let Ok(text) = String::from_utf8(bytes)
            {
                files.insert(path, text);
            }
        }
        if let Some(file) = &runtime.edited {
            let text = self.read_edited(file).unwrap_or_default();
            files.insert(file.name.clone(), text);
        }
        files
    }

    /// Returns the name of the file for which `kubectl edit` or `vi` is waiting, which is one of
    /// the [`Terminal::files`]. Entering an empty line lets the program continue.
    #[must_use]
    pub fn edited_file(&self) -> Option<&str> {
        let file = self.cluster.runtime.edited.as_ref()?;
        Some(&file.name)
    }

    /// Replaces the [edited file](Terminal::edited_file), or else creates or replaces a file, and
    /// the directories above it, in the home directory.
    pub fn write_file(&mut self, name: &str, text: &str) -> Output {
        let mut output = Output::default();
        self.transact(&mut output, |terminal, _| {
            check_size(name, text.len(), limits::FILE_BYTES)?;
            let written = match terminal.cluster.runtime.edited.clone() {
                Some(file) if file.name == name => terminal.write_edited(&file, text),
                _ => terminal.write_in_home(name, text),
            };
            written.map_err(|errno| Error::Failed(format!("{name}: {errno}")))
        });
        output
    }

    /// Returns the error that `kubectl apply` would report for a file regardless of the cluster's
    /// state, or `None` if there is no such error.
    #[must_use]
    pub fn manifest_error(name: &str, text: &str) -> Option<String> {
        if KUSTOMIZATION_FILES.contains(&name.rsplit('/').next()?) {
            return None;
        }
        match validate::check_manifests(name, text) {
            Err(Error::Failed(message) | Error::Typo(message, _)) => Some(message),
            _ => None,
        }
    }

    /// Returns `None` if the file is new or cannot be read.
    fn read_edited(&self, file: &EditedFile) -> Option<String> {
        // Even reading needs mutable access to the disks.
        let mut runtime = self.cluster.runtime.clone();
        let world = self.cluster.world();
        let data = runtime.with_files(world, file.place, &file.environment, |files| {
            files.read(&file.path)
        });
        data.ok()?.text().ok()
    }

    fn write_edited(&mut self, file: &EditedFile, text: &str) -> Result<(), Errno> {
        // The file may be on a volume, where a container is waiting for it.
        let cluster = &mut self.cluster;
        cluster.activity.touch();
        cluster.with_files(file.place, &file.environment, |files| {
            files.write(&file.path, &text.into())
        })
    }

    fn write_in_home(&mut self, name: &str, text: &str) -> Result<(), Errno> {
        let path = format!("{HOME}/{name}");
        let (directory, _) = path.rsplit_once('/').unwrap_or_default();

        let cluster = &mut self.cluster;
        let environment = cluster.runtime.environment(Place::Workstation);
        cluster.with_files(Place::Workstation, &environment, |files| {
            files.create_directories(directory)?;
            files.write(&path, &text.into())
        })
    }
}
