//! Why a statement has no result: a real server would reject it, or it is not simulated.

use crate::gap::Gap;
use crate::{Release, excerpt};
use sqlparser::parser::ParserError;
use sqlparser::tokenizer::{Location, Span};
use std::fmt::Display;
use tsunagu_i18n::{Text, localized};
use tsunagu_shell::{Abort, Stop};

pub(crate) type Result<T = ()> = std::result::Result<T, Error>;

/// Why a statement has no result.
pub(crate) enum Error {
    /// The real servers refuse it too.
    Rejected(Rejection),
    /// It is outside the subset. The text names the part, if that is known.
    Unsupported(Option<Text>),
    /// It exceeds a limit of the simulation.
    TooLarge,
}

/// An error, with the message of each server. The fields of a server that never gives this error
/// are empty.
#[derive(Default)]
pub(crate) struct Rejection {
    /// PostgreSQL's message, without `ERROR:`. Further lines have its detail and its hint.
    pub(crate) postgres: String,
    /// The place in the statement to which PostgreSQL points.
    pub(crate) location: Option<Location>,
    /// MySQL's error number and SQLSTATE, such as `1146 (42S02)`.
    pub(crate) code: &'static str,
    /// MySQL's message.
    pub(crate) mysql: String,
}

impl Error {
    /// Creates a rejection with PostgreSQL's message.
    pub(crate) fn postgres(message: impl Display) -> Error {
        Error::Rejected(Rejection {
            postgres: message.to_string(),
            ..Rejection::default()
        })
    }

    /// Creates a rejection that only MySQL has.
    pub(crate) fn mysql(code: &'static str, message: impl Display) -> Error {
        Error::Rejected(Rejection::default()).or_mysql(code, message)
    }

    /// Creates the error for a part of a statement that is not simulated.
    pub(super) fn unsupported(part: impl Display) -> Error {
        Error::Unsupported(Some(localized!("{part}", "{part}")))
    }

    /// Adds MySQL's error code and message to a rejection.
    pub(super) fn or_mysql(mut self, code: &'static str, message: impl Display) -> Error {
        if let Error::Rejected(rejection) = &mut self {
            rejection.code = code;
            rejection.mysql = message.to_string();
        }
        self
    }

    /// Lets a rejection point to a place in the statement.
    pub(super) fn at(mut self, span: Span) -> Error {
        if let Error::Rejected(rejection) = &mut self {
            rejection.location = Some(span.start);
        }
        self
    }

    /// Turns a rejection into [`Error::Unsupported`], which quotes its message. This is for cases
    /// in which a real server may answer differently.
    pub(super) fn into_unsupported(self, release: &Release) -> Error {
        match self {
            Error::Rejected(rejection) if release.is_postgres() => {
                Error::unsupported(rejection.postgres)
            }
            Error::Rejected(rejection) => Error::unsupported(rejection.mysql),
            error => error,
        }
    }

    /// Returns the rejection for the client to print. Any other error stops the simulation, with a
    /// message that quotes the statement.
    pub(crate) fn into_rejection(self, statement: &str) -> tsunagu_shell::Result<Rejection> {
        let statement = excerpt(statement.trim_end_matches(';'));
        match self {
            Error::Rejected(rejection) => Ok(rejection),
            Error::Unsupported(None) => Err(Stop::unsupported(statement)),
            Error::Unsupported(Some(part)) => {
                let (ja, en) = (excerpt(&part.ja), excerpt(&part.en));
                Err(Abort::Described(localized!("{statement} ({ja})", "{statement} ({en})")).into())
            }
            Error::TooLarge => Err(Abort::TooLarge.into()),
        }
    }
}

impl From<Gap<'_>> for Error {
    fn from(gap: Gap<'_>) -> Error {
        Error::Unsupported(Some(gap.text()))
    }
}

impl From<ParserError> for Error {
    fn from(error: ParserError) -> Error {
        match error {
            ParserError::RecursionLimitExceeded => Error::TooLarge,
            // `sqlparser` also refuses some valid SQL, so its complaint is only a hint.
            ParserError::ParserError(complaint) | ParserError::TokenizerError(complaint) => {
                Gap::Syntax(&complaint).into()
            }
        }
    }
}
