//! `kubectl edit`, with the editor of the page in place of `vi`.
//!
//! Source: kubectl v1.34 `pkg/cmd/util/editor`.
//!
//! Not modeled: editing several objects at once, and opening the editor again after an error.

use crate::error::{Error, Result};
use crate::kubectl::Kubectl;
use crate::kubectl::args::{Sending, Targets};
use crate::kubectl::print::to_yaml;
use crate::kubectl::send::UpdateWords;
use crate::runtime::HOME;
use crate::store::{Object, validate};
use serde_json::Value;
use tsunagu_shell::ProcessGroup;

/// An object that has been written to a file. kubectl remembers it while the reader edits that.
#[derive(Clone)]
struct PendingEdit {
    original: Object,
    /// The name of the file in the home directory.
    file_name: String,
}

impl PendingEdit {
    fn path(&self) -> String {
        home_path(&self.file_name)
    }
}

impl Kubectl<'_, '_> {
    /// Edits an object in a temporary file. Without `$KUBE_EDITOR`, this waits for a line of input
    /// while the reader changes the file on the page. The file is kept if the change is rejected.
    pub(super) fn edit(&mut self, targets: &Targets) -> Result {
        let edit = match self.call.recall::<PendingEdit>() {
            Some(edit) => edit,
            None => match &self.select(&targets.or_all())?[..] {
                [] if self.has_failed() => return Ok(()),
                [] => return Err(Error::client("edit cancelled, no objects found")),
                [object] => self.start_edit(object)?,
                _ => return Err(Error::not_simulated("kubectl edit TYPE/NAME TYPE/NAME")),
            },
        };
        let path = edit.path();
        self.call.remember(edit.clone());
        if self.editor().is_none() {
            self.cluster.edit(self.place, &path, self.call)?;
        }

        let text = self.read_file(&path)?;
        let saved = self.save_edit(&edit, &text);
        match saved.map_err(|error| error.localize(self.cluster.runtime.lang)) {
            Ok(()) => self
                .with_files(|files| files.remove(&path))
                .map_err(Error::client),
            Err(Error::Failed(message)) => Err(Error::Failed(format!(
                "{message}\nA copy of your changes has been stored to \"{path}\""
            ))),
            Err(error) => Err(error),
        }
    }

    /// Writes an object to a new file, and runs `$KUBE_EDITOR` on it if that is set.
    fn start_edit(&mut self, object: &Object) -> Result<PendingEdit> {
        let edit = PendingEdit {
            original: object.clone(),
            file_name: self.unused_file_name(&object.key.name),
        };
        let path = edit.path();
        let text = to_yaml(object)?;
        self.with_files(|files| files.write(&path, &text.into()))
            .map_err(Error::client)?;

        if let Some(command) = self.editor() {
            self.run_editor(&command, &path)?;
        }
        Ok(edit)
    }

    /// Returns a name that no file has. The file of a failed edit still has the reader's changes.
    fn unused_file_name(&mut self, object_name: &str) -> String {
        let mut name = format!("kubectl-edit-{object_name}.yaml");
        let mut number = 1;
        while self.with_files(|files| files.stat(&home_path(&name)).is_ok()) {
            number += 1;
            name = format!("kubectl-edit-{object_name}-{number}.yaml");
        }
        name
    }

    /// Returns the command in `$KUBE_EDITOR` or `$EDITOR`, unless it needs a screen.
    fn editor(&self) -> Option<String> {
        const INTERACTIVE: [&str; 5] = ["vi", "vim", "nano", "emacs", "code"];
        let command = ["KUBE_EDITOR", "EDITOR"]
            .iter()
            .find_map(|variable| self.call.environment.exported(variable))?;
        let program = command.split(' ').next()?.rsplit('/').next()?;
        if program.is_empty() || INTERACTIVE.contains(&program) {
            return None;
        }
        Some(command.into())
    }

    /// Runs a command such as `sed -i s/a/b/` on a file. Fails unless it succeeds without waiting.
    fn run_editor(&mut self, command: &str, path: &str) -> Result {
        let words = ["bash", "-c", &format!("{command} {path}")];
        let mut group = ProcessGroup::new(&words, self.call.environment.clone());
        self.cluster.runtime.steps += group.run(&mut self.cluster.host(self.place));
        for (descriptor, data) in group.take_output() {
            self.call.write(descriptor, data);
        }

        match (group.abort(), group.exit_code()) {
            (Some(abort), _) => Err(abort.clone().into()),
            (None, Some(0)) => Ok(()),
            (None, _) => Err(Error::client(format!(
                "there was a problem with the editor \"{command}\""
            ))),
        }
    }

    /// Sends the difference, so that changes of others in the meantime are kept.
    fn save_edit(&mut self, edit: &PendingEdit, text: &str) -> Result {
        let key = &edit.original.key;
        let parsed = validate::parse_manifests(&edit.file_name, text, &key.namespace)?;
        let [(_, edited)] = &parsed[..] else {
            return Err(Error::client(
                "Edit cancelled, the file must have one object.",
            ));
        };
        if text == to_yaml(&edit.original)? {
            self.warn("Edit cancelled, no changes made.");
            return Ok(());
        }

        let mut manifest = Value::clone(&*self.cluster.get(key)?);
        let difference = json_patch::diff(&edit.original, edited);
        json_patch::patch(&mut manifest, &difference).map_err(|error| key.invalid(error))?;
        let words = UpdateWords {
            changed: "edited",
            unchanged: "skipped",
        };
        self.update_and_report(key, manifest, &Sending::default(), words)
    }
}

fn home_path(file_name: &str) -> String {
    format!("{HOME}/{file_name}")
}
