//! The steps of a challenge's setup, solution and mistake: a reader's inputs, as an author writes
//! them in YAML.

use crate::{Input, Status};
use serde::{Deserialize, Serialize};

/// An item of a setup, a solution or a mistake.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(
    untagged,
    deny_unknown_fields,
    expecting = "expected a command, or one of {try: …}, {aside: …}, {file: …, text: …} and {press: ctrl-c or ctrl-d}"
)]
pub enum ScriptStep {
    /// Types lines that must succeed.
    Run(String),
    /// Types lines that may fail.
    Try {
        /// The lines.
        r#try: String,
    },
    /// Runs a command in a second shell, even if the terminal is busy. The command may fail.
    Aside {
        /// The command.
        aside: String,
    },
    /// Saves a file in the editor.
    Save {
        /// Its name.
        file: String,
        /// Its contents.
        text: String,
    },
    /// Presses a key.
    Press {
        /// The key.
        press: ControlKey,
    },
}

/// A key that a [`ScriptStep`] can press.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ControlKey {
    /// Ctrl-C, which interrupts the running command.
    CtrlC,
    /// Ctrl-D, which closes the standard input.
    CtrlD,
}

impl ScriptStep {
    /// Returns the input that this step stands for.
    #[must_use]
    pub fn input(&self) -> Input {
        match self.clone() {
            ScriptStep::Run(line) | ScriptStep::Try { r#try: line } => Input::Run(line),
            ScriptStep::Aside { aside } => Input::Click(aside),
            ScriptStep::Save { file, text } => Input::Save { name: file, text },
            ScriptStep::Press {
                press: ControlKey::CtrlC,
            } => Input::Interrupt,
            ScriptStep::Press {
                press: ControlKey::CtrlD,
            } => Input::EndOfFile,
        }
    }

    /// Returns whether this step is allowed to end with `status`.
    pub(crate) fn allows(&self, status: Status) -> bool {
        status == Status::Success || !matches!(self, ScriptStep::Run(_) | ScriptStep::Save { .. })
    }
}
