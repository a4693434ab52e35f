//! The subset of SQL that PostgreSQL and MySQL share here.
//!
//! [`syntax`] accepts only what [`execute`] implements, and [`value`] only what it can compute
//! exactly. Everything else is [`Error::Unsupported`].

pub(crate) mod execute;
mod expression;
pub(crate) mod script;
mod select;
mod show;
pub(crate) mod storage;
pub(crate) mod syntax;
pub(crate) mod value;
mod write;

pub(crate) use syntax::is_simple_name;

use crate::Release;
use crate::gap::Gap;
use crate::rows::Row;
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
    Abort(Abort),
}

/// An error in the words of each server.
pub(crate) struct Rejection {
    pub(crate) postgres: String,
    /// The place in the statement to which PostgreSQL points.
    pub(crate) location: Option<Location>,
    /// The error number and the SQLSTATE.
    pub(crate) code: &'static str,
    pub(crate) mysql: String,
}

impl Error {
    pub(crate) fn new(postgres: impl Display, code: &'static str, mysql: impl Display) -> Error {
        Error::Rejected(Rejection {
            postgres: postgres.to_string(),
            location: None,
            code,
            mysql: mysql.to_string(),
        })
    }

    /// Creates an error that only PostgreSQL has.
    pub(crate) fn postgres(message: impl Display) -> Error {
        Error::new(message, "", "")
    }

    /// Creates an error that only MySQL has.
    pub(crate) fn mysql(code: &'static str, message: impl Display) -> Error {
        Error::new("", code, message)
    }

    pub(crate) fn unsupported(part: impl Display) -> Error {
        Error::Unsupported(Some(localized!("{part}", "{part}")))
    }

    /// Turns a rejection into a gap, where a real server may answer otherwise.
    fn into_unsupported(self, release: &Release) -> Error {
        match self {
            Error::Rejected(it) if release.is_postgres() => Error::unsupported(it.postgres),
            Error::Rejected(it) => Error::unsupported(it.mysql),
            error => error,
        }
    }

    fn at(mut self, span: Span) -> Error {
        if let Error::Rejected(rejection) = &mut self {
            rejection.location = Some(span.start);
        }
        self
    }

    /// Returns what the client prints for a statement, or stops the simulation.
    pub(crate) fn rejection(self, statement: &str) -> tsunagu_shell::Result<Rejection> {
        let statement = crate::excerpt(statement.trim_end_matches(';'));
        match self {
            Error::Rejected(rejection) => Ok(rejection),
            Error::Unsupported(None) => Err(Stop::unsupported(statement)),
            Error::Unsupported(Some(Text { ja, en })) => {
                let [ja, en] = [ja, en].map(|it| crate::excerpt(&it));
                Err(Abort::Described(localized!("{statement} ({ja})", "{statement} ({en})")).into())
            }
            Error::Abort(abort) => Err(abort.into()),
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
            ParserError::RecursionLimitExceeded => Error::Abort(Abort::TooLarge),
            // `sqlparser` also refuses some valid SQL, so its complaint is only a hint.
            ParserError::ParserError(it) | ParserError::TokenizerError(it) => {
                Gap::Syntax(&it).into()
            }
        }
    }
}

/// The result of a statement.
pub(crate) enum Outcome {
    Rows(ResultSet),
    Done {
        /// PostgreSQL's command tag, such as `INSERT 0 2`.
        tag: String,
        /// The rows that MySQL counts as affected.
        count: usize,
        /// The line that MySQL adds.
        info: Option<String>,
    },
    /// `IF EXISTS` or `IF NOT EXISTS` has turned an error into a notice.
    Skipped {
        tag: &'static str,
        notice: String,
    },
}

impl Outcome {
    fn done(tag: impl Display, count: usize) -> Outcome {
        Outcome::Done {
            tag: tag.to_string(),
            count,
            info: None,
        }
    }
}

/// The rows of a query.
pub(crate) struct ResultSet {
    pub(crate) fields: Vec<Field>,
    pub(crate) rows: Vec<Row>,
}

/// A column of a [`ResultSet`].
pub(crate) struct Field {
    pub(crate) name: String,
    pub(crate) is_numeric: bool,
    pub(crate) is_nullable: bool,
}

impl ResultSet {
    /// Creates one whose values are all text.
    pub(crate) fn of<const N: usize>(
        names: [&str; N],
        rows: impl IntoIterator<Item = [impl Display; N]>,
    ) -> ResultSet {
        let field = |name: &str| Field {
            name: name.into(),
            is_numeric: false,
            is_nullable: false,
        };
        let rows = rows
            .into_iter()
            .map(|row| row.map(|it| Some(it.to_string())).into());
        ResultSet {
            fields: names.map(field).into(),
            rows: rows.collect(),
        }
    }

    /// Returns the width of each column with its name, in the cells of a terminal.
    ///
    /// # Errors
    /// Fails if the padding would make the table too large.
    pub(crate) fn widths(&self) -> tsunagu_shell::Result<Vec<usize>> {
        let widths = Vec::from_iter(self.fields.iter().enumerate().map(|(index, field)| {
            let cells = self
                .rows
                .iter()
                .flat_map(|row| &row[index])
                .chain([&field.name]);
            cells
                .flat_map(|it| it.split('\n'))
                .map(width)
                .max()
                .unwrap_or(0)
        }));
        let breaks = self
            .rows
            .iter()
            .flatten()
            .flatten()
            .flat_map(|it| it.matches('\n'));
        let size = widths
            .iter()
            .sum::<usize>()
            .saturating_mul(self.rows.len() + breaks.count());
        if size as u64 > tsunagu_shell::limits::TEXT_BYTES {
            return Err(Abort::TooLarge.into());
        }
        Ok(widths)
    }
}

pub(crate) fn width(text: &str) -> usize {
    unicode_width::UnicodeWidthStr::width(text)
}

/// Pads a text to a number of cells.
pub(crate) fn align(text: &str, cells: usize, is_right: bool) -> String {
    let padding = " ".repeat(cells.saturating_sub(width(text)));
    if is_right {
        padding + text
    } else {
        format!("{text}{padding}")
    }
}

/// Returns `1 row` or `2 rows`.
pub(crate) fn count_rows(count: usize) -> String {
    format!("{count} row{}", if count == 1 { "" } else { "s" })
}
