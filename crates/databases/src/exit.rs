//! Ends a program with an error message that the shell does not prefix with the program's name.

use std::fmt::Display;
use tsunagu_shell::{Call, Result, STDERR, Stop};

/// Why a program ends early.
pub(crate) enum Exit {
    /// It prints this text, and exits with this code.
    Code(u8, String),
    /// It has to wait, or has met something that is not simulated. The shell handles both.
    Stop(Stop),
}

/// The result of a step that can end its program.
pub(crate) type Attempt<T = ()> = std::result::Result<T, Exit>;

impl Exit {
    /// Creates an exit that prints `text`, with the exit code 1.
    pub(crate) fn failed(text: impl Display) -> Exit {
        Exit::Code(1, text.to_string())
    }

    /// Creates an exit that aborts the process, because `what` is not simulated.
    pub(crate) fn unsupported(what: impl Display) -> Exit {
        Stop::unsupported(what).into()
    }

    /// Sets the exit code and prints the text as an error, or returns the [`Stop`] for the shell to
    /// handle.
    pub(crate) fn report(self, call: &mut Call<'_>) -> Result {
        match self {
            Exit::Code(status, text) => {
                call.status = status;
                if !text.is_empty() {
                    call.write(STDERR, text + "\n");
                }
                Ok(())
            }
            Exit::Stop(stop) => Err(stop),
        }
    }
}

impl From<Stop> for Exit {
    fn from(stop: Stop) -> Exit {
        Exit::Stop(stop)
    }
}
