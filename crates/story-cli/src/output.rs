//! Command output, terminal styles and exit codes.

use crate::input::InputError;
use anstyle::{AnsiColor, Style};
use std::fmt::Write as _;
use std::io::{ErrorKind, Write};
use std::process::ExitCode;

pub(crate) const BOLD: Style = Style::new().bold();
pub(crate) const DIM: Style = Style::new().dimmed();
pub(crate) const CYAN: Style = AnsiColor::Cyan.on_default();
pub(crate) const GREEN: Style = AnsiColor::Green.on_default();
pub(crate) const RED: Style = AnsiColor::Red.on_default();

/// The exit code when an expectation fails.
const EXIT_FAILED: u8 = 1;
/// The exit code for invalid input and I/O errors. clap uses the same code for usage errors.
const EXIT_ERROR: u8 = 2;

/// The result of a command. ANSI styles are stripped when the output is not a terminal.
#[derive(Debug, Default)]
pub(crate) struct Output {
    stdout: String,
    stderr: String,
    exit_code: u8,
}

impl Output {
    pub(crate) fn success(stdout: String) -> Output {
        Output {
            stdout,
            ..Output::default()
        }
    }

    pub(crate) fn from_errors(errors: &[InputError]) -> Output {
        Output::from_run(String::new(), true, errors)
    }

    /// The output of running stories. Input errors take precedence in the exit code.
    pub(crate) fn from_run(stdout: String, passed: bool, errors: &[InputError]) -> Output {
        let mut output = Output::success(stdout);
        if !passed {
            output.exit_code = EXIT_FAILED;
        }
        for error in errors {
            let _ = writeln!(output.stderr, "{RED}error:{RED:#} {error}");
            output.exit_code = EXIT_ERROR;
        }
        output
    }

    /// Prints the output. A closed pipe (`| head -1`) does not change the exit code.
    pub(crate) fn print(self) -> ExitCode {
        // A failure to write to standard error cannot be reported anywhere.
        let _ = anstream::stderr().write_all(self.stderr.as_bytes());
        let mut stdout = anstream::stdout().lock();
        let result = stdout
            .write_all(self.stdout.as_bytes())
            .and_then(|()| stdout.flush());
        match result {
            Err(error) if error.kind() != ErrorKind::BrokenPipe => {
                let _ = writeln!(
                    anstream::stderr(),
                    "error: cannot write to standard output: {error}"
                );
                ExitCode::from(EXIT_ERROR)
            }
            _ => ExitCode::from(self.exit_code),
        }
    }
}

/// Formats a count with its noun: `1 story`, `2 stories`.
pub(crate) fn pluralize(count: usize, singular: &str, plural: &str) -> String {
    format!("{count} {}", if count == 1 { singular } else { plural })
}
