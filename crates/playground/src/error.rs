//! The ways in which a command can fail.
//!
//! An error that a real cluster would report has the real message, and stays in English. Whatever
//! the simulator cannot answer is refused in the reader's language, instead of being guessed.

mod alternatives;

use crate::limits::OBJECTS;
use alternatives::with_alternative;
use std::fmt::Display;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_manifests::request;
use tsunagu_shell::{Abort, Stop, Wait};

/// The reason why a command stopped.
#[derive(Debug)]
pub(crate) enum Error {
    /// kubectl would fail with this message. What the command has changed so far stays changed.
    Failed(String),
    /// The message of a failure, and then the name that was probably meant.
    Typo(String, String),
    /// The simulator cannot tell what this flag, field or action would do. The command is undone.
    NotSimulated(Text),
    /// The command has not ended. The shell calls it again once the wait is over.
    Wait(Wait),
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

impl From<Abort> for Error {
    fn from(abort: Abort) -> Error {
        Error::NotSimulated(describe_abort(&abort))
    }
}

impl From<Stop> for Error {
    fn from(stop: Stop) -> Error {
        match stop {
            Stop::Failed(message) => Error::client(message),
            Stop::Typo(message, meant) => Error::Typo(message, meant),
            Stop::Wait(wait) => Error::Wait(wait),
            Stop::Abort(abort) => abort.into(),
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

    /// Adds the [`nearest`] name to a failure that is about an unknown `word`.
    pub(crate) fn suggest<'c>(
        self,
        word: &str,
        candidates: impl IntoIterator<Item = &'c str>,
    ) -> Error {
        match nearest(word, candidates) {
            Some(name) if name != word => self.meaning(name),
            _ => self,
        }
    }

    /// Turns an [`Error::Failed`] into an [`Error::Typo`] that suggests `meant`. Any other error is
    /// returned unchanged.
    pub(crate) fn meaning(self, meant: impl Into<String>) -> Error {
        match self {
            Error::Failed(message) => Error::Typo(message, meant.into()),
            error => error,
        }
    }

    /// Turns an [`Error::Typo`] into an [`Error::Failed`] that ends with its suggestion.
    pub(crate) fn localize(self, lang: Lang) -> Error {
        match self {
            Error::Typo(message, name) => {
                Error::Failed(format!("{message}\n{}", suggestion_line(&name, lang)))
            }
            error => error,
        }
    }

    /// Rejects an object beyond the [limit](OBJECTS) for its kind.
    pub(crate) fn too_many(kind: &str) -> Error {
        Error::NotSimulated(localized!(
            "{OBJECTS} 個を超える {kind}",
            "more than {OBJECTS} objects of kind {kind}"
        ))
    }

    /// Rejects a verb, flag, kind or field, whose name needs no translation.
    pub(crate) fn not_simulated(name: impl Display) -> Error {
        let name = name.to_string();
        let last_word = name.rsplit(' ').next().unwrap_or_default();
        Error::NotSimulated(describe(&name, last_word))
    }

    /// Rejects a field of an object, as `FIELD (OBJECT)`.
    pub(crate) fn not_simulated_in(field: &str, object: impl Display) -> Error {
        Error::NotSimulated(describe(&format!("{field} ({object})"), field))
    }
}

/// Returns the candidate of which `word` is most likely a typo: one that is at most two edits away,
/// or fewer if the word is short. Case is ignored, and the first candidate wins a tie.
pub(crate) fn nearest<'c>(
    word: &str,
    candidates: impl IntoIterator<Item = &'c str>,
) -> Option<&'c str> {
    let word = word.to_ascii_lowercase();
    let limit = (word.trim_start_matches('-').len() / 3).min(2);
    let distance = |name: &str| strsim::osa_distance(&word, &name.to_ascii_lowercase());
    candidates
        .into_iter()
        .filter(|name| name.len().abs_diff(word.len()) <= limit)
        .map(|name| (distance(name), name))
        .filter(|(edits, _)| *edits <= limit)
        .min_by_key(|(edits, _)| *edits)
        .map(|(_, name)| name)
}

/// Returns the note about a typo of `name`.
pub(crate) fn suggestion(name: &str) -> Text {
    localized!("もしかして: {name}", "Did you mean {name}?")
}

/// Returns the [`suggestion`] in square brackets, as the line that follows an error.
pub(crate) fn suggestion_line(name: &str, lang: Lang) -> String {
    format!("[{}]", suggestion(name).get(lang))
}

/// Describes the program, usage or excessive work that made a shell abort, as the text of an
/// [`Error::NotSimulated`].
pub(crate) fn describe_abort(abort: &Abort) -> Text {
    match abort {
        Abort::UnknownProgram(path) => {
            let program = path.rsplit('/').next().unwrap_or_default();
            with_alternative(path, program)
                .unwrap_or_else(|| localized!("プログラム {path}", "the program {path}"))
        }
        Abort::Unsupported(usage) => describe(usage, usage.split(' ').next().unwrap_or_default()),
        Abort::Described(text) => text.clone(),
        Abort::TooLong => localized!(
            "sleep せずにこれほど長く動く処理",
            "running this long without a sleep"
        ),
        Abort::TooLarge => localized!(
            "1 MB を超えるテキスト、またはこれほど複雑なコマンド",
            "more than 1 MB of text, or a command this complex"
        ),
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

/// Names a subject that needs no translation, with the alternative to one of its words if there is
/// one.
fn describe(subject: &str, word: &str) -> Text {
    with_alternative(subject, word).unwrap_or_else(|| localized!("{subject}", "{subject}"))
}
