//! The ways in which a command can fail.

use std::fmt::Display;
use tsunagu_convert::request;
use tsunagu_i18n::{Text, localized};

/// The reason why a command stopped.
#[derive(Debug)]
pub(crate) enum Error {
    /// kubectl would fail with this message. What the command has changed so far stays changed.
    Failed(String),
    /// The simulator cannot tell what this flag, field or action would do. The command is undone.
    NotSimulated(Text),
    /// kubectl would keep waiting.
    Interrupted,
}

pub(crate) type Result<T = ()> = std::result::Result<T, Error>;

impl From<request::Error> for Error {
    fn from(error: request::Error) -> Error {
        match error {
            request::Error::Rejected(message) => Error::Failed(message),
            request::Error::NotSimulated(name) => Error::not_simulated(name),
        }
    }
}

impl Error {
    /// Creates an error that kubectl reports by itself.
    pub(crate) fn client(message: impl Display) -> Error {
        Error::Failed(format!("error: {message}"))
    }

    /// Creates an error of the API server, with a reason such as `NotFound`.
    pub(crate) fn server(reason: &str, message: impl Display) -> Error {
        Error::Failed(format!("Error from server ({reason}): {message}"))
    }

    /// Rejects a verb, flag, kind or field, whose name needs no translation.
    pub(crate) fn not_simulated(name: impl Display) -> Error {
        Error::NotSimulated(localized!("{name}", "{name}"))
    }
}

/// Fails if the size of `subject` exceeds one of the [`limits`](crate::limits).
pub(crate) fn check_size(subject: impl Display, bytes: usize, limit: usize) -> Result {
    if bytes <= limit {
        return Ok(());
    }
    Err(Error::NotSimulated(localized!(
        "{limit} バイトを超える {subject}",
        "{subject} of more than {limit} bytes"
    )))
}
