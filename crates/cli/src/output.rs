//! The output of a command and how it is printed.

use crate::files::InputError;
use crate::style::BAD;
use crate::wrap;
use console::Term;
use serde::Serialize;
use std::io::{ErrorKind, Write};
use std::process::ExitCode;

/// The output of a command. The text contains ANSI styles, which are stripped if the stream does
/// not support them.
#[derive(Debug, Default)]
pub(crate) struct Output {
    /// The text for standard output.
    pub(crate) stdout: String,
    /// The text for standard error.
    pub(crate) stderr: String,
    /// The exit code.
    pub(crate) code: u8,
}

/// The exit code when `why` has nothing to diagnose, `check` has findings, or `what-if` finds the
/// action unsafe.
pub(crate) const FAILED: u8 = 1;
/// The exit code when the input cannot be read or the output cannot be written. clap uses the same
/// code for usage errors.
pub(crate) const INPUT_ERROR: u8 = 2;
/// The exit code when `what-if` cannot tell whether an action is safe, or `check` can check nothing.
pub(crate) const INCONCLUSIVE: u8 = 3;

/// Formats a value for `--json`.
pub(crate) fn to_json(value: &impl Serialize) -> Result<String, InputError> {
    let json = serde_json::to_string_pretty(value)
        .map_err(|error| InputError::new("JSON output", error))?;
    Ok(json + "\n")
}

impl Output {
    pub(crate) fn from_stdout(text: impl Into<String>) -> Output {
        Output {
            stdout: text.into(),
            ..Output::default()
        }
    }

    pub(crate) fn from_error(error: &InputError) -> Output {
        Output {
            stdout: String::new(),
            stderr: format!("{BAD}error:{BAD:#} {error}\n"),
            code: INPUT_ERROR,
        }
    }

    /// Prints the output and returns the exit code. A broken pipe (`| head -1`) is not an error and
    /// does not change the exit code.
    pub(crate) fn print(self) -> ExitCode {
        let stderr = wrap::wrap(&self.stderr, wrap::width_of(&Term::stderr()));
        // A failure to write to standard error cannot be reported anywhere.
        let _ = anstream::stderr().write_all(stderr.as_bytes());
        let mut out = anstream::stdout().lock();
        match out
            .write_all(self.stdout.as_bytes())
            .and_then(|()| out.flush())
        {
            Err(error) if error.kind() != ErrorKind::BrokenPipe => {
                let _ = writeln!(
                    anstream::stderr(),
                    "error: cannot write to standard output: {error}"
                );
                ExitCode::from(INPUT_ERROR)
            }
            _ => ExitCode::from(self.code),
        }
    }
}
