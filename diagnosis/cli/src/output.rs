//! The output of a command and how it is printed.

use crate::files::InputError;
use crate::style::BAD;
use crate::wrap;
use anstream::adapter::strip_str;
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

/// The exit code when `why` has nothing to diagnose, `check` has findings, or `what-if` finds a
/// problem.
pub(crate) const FAILED: u8 = 1;
/// The exit code when the input cannot be read or the output cannot be written. clap uses the same
/// code for usage errors.
pub(crate) const INPUT_ERROR: u8 = 2;
/// The exit code when `what-if` is inconclusive, or `check` can check nothing.
pub(crate) const INCONCLUSIVE: u8 = 3;

/// Formats a value for `--json`.
pub(crate) fn to_json(value: &impl Serialize) -> Result<String, InputError> {
    let json = serde_json::to_string_pretty(value)
        .map_err(|error| InputError::new("JSON output", error))?;
    Ok(json + "\n")
}

/// Replaces the control characters, apart from those that are `kept`, with their JSON escapes.
pub(crate) fn escape_controls(text: &str, kept: &[char]) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_control() && !kept.contains(&c) {
            escaped += &format!("\\u{:04x}", u32::from(c));
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// Keeps text from the input from acting as a command to a terminal or a CI runner. GitHub Actions
/// obeys `::name` at the start of a line, and several runners obey `##[` or `##name[` anywhere.
/// JSON keeps its meaning.
fn sanitize(text: &str) -> String {
    let sanitize_line = |line: &str| {
        let line = escape_controls(line, &['\n', '\t', '\x1b']);
        let plain = strip_str(&line).to_string();
        let start = plain.trim_start();
        // `::: ` introduces a second file in a diagnostic.
        let is_command = start.starts_with("::") && !start.starts_with("::: ")
            || plain.split("##").skip(1).any(|rest| {
                rest.trim_start_matches(|c: char| c == '#' || c.is_ascii_alphabetic())
                    .starts_with('[')
            });
        let has_only_styles = line.split('\x1b').skip(1).all(|rest| {
            let parameters = rest.strip_prefix('[').unwrap_or_default();
            parameters
                .trim_start_matches(|c: char| c.is_ascii_digit() || c == ';')
                .starts_with('m')
        });
        if is_command || !has_only_styles {
            plain.replace("::", r"\u003a:").replace('#', r"\u0023")
        } else {
            line
        }
    };
    text.split_inclusive('\n').map(sanitize_line).collect()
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
        let _ = anstream::stderr().write_all(sanitize(&stderr).as_bytes());
        let mut out = anstream::stdout().lock();
        match out
            .write_all(sanitize(&self.stdout).as_bytes())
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
