//! How a program such as `vi` or `kubectl edit` waits while the reader changes a file in the page's
//! editor.
//!
//! The program only names the file, in [`Runtime::edited`], and waits for a line of input. The page
//! writes the file, and then sends the line that closes the editor.

use super::{HOME, Place, Runtime};
use tsunagu_i18n::localized;
use tsunagu_model::cluster::World;
use tsunagu_shell::{Call, Environment, Result, STDERR, Stop, Wait};

/// The line that closes the editor without saving.
pub(crate) const DISCARD: &str = ":q!";

/// Returns whether a line saves the edited file and closes the editor.
pub(crate) fn saves(line: &str) -> bool {
    matches!(line.trim(), "" | ":wq" | ":wq!" | ":x")
}

/// A file for which a program is waiting.
#[derive(Clone)]
pub(crate) struct EditedFile {
    /// Its name in the editor: relative to the reader's home directory, or else `HOST:PATH`.
    pub(crate) name: String,
    /// The place whose mount table is used to resolve `path`.
    pub(crate) place: Place,
    pub(crate) path: String,
    /// The environment of the program, whose user writes the file.
    pub(crate) environment: Environment,
}

impl Runtime {
    /// Opens the file at an absolute path in the editor, and returns [`Wait::Input`] as an error,
    /// to wait for the reader's next line. Returns `Ok` when it is called again after a line that
    /// closes the editor.
    pub(crate) fn edit(
        &mut self,
        world: &World,
        place: Place,
        path: &str,
        call: &mut Call<'_>,
    ) -> Result {
        let line = call.input.take(u64::MAX).text()?;
        let has_typed = !line.is_empty();
        let closes = has_typed && (saves(&line) || line.trim() == DISCARD);
        if closes || call.input.is_closed {
            self.edited = None;
            return Ok(());
        }

        let name = match path.strip_prefix(&format!("{HOME}/")) {
            Some(name) if place == Place::Workstation => name.into(),
            _ => format!("{}:{path}", place.host(world)),
        };
        // A reader who types anything else may take the terminal for the editor, and is told again.
        if self.edited.is_none() || has_typed {
            let note = localized!(
                "[エディターで {name} を変更して「保存して閉じる」を押す。ここで :q! と入力すると変更を破棄する。]\n",
                "[Change {name} in the editor, and press Save and close. To discard the change, type :q! here.]\n"
            );
            call.write(STDERR, note.get(self.lang));
        }

        self.edited = Some(EditedFile {
            name,
            place,
            path: path.into(),
            environment: call.environment.clone(),
        });
        Err(Stop::Wait(Wait::Input))
    }
}
