//! The introduction has one button at a time, so its requests are known in advance.

use crate::{Change, Drafts, INTRO, Opening, Request, Start};

/// Returns all that the page asks during the introduction, in order. `lang` is the tag of the
/// reader's language.
#[must_use]
pub fn intro_requests(lang: &str) -> [Request; 3] {
    [
        Request::Open(Opening {
            lang: lang.into(),
            start: Start::Named(INTRO.into()),
            steps: "".into(),
            digest: "".into(),
            drafts: Drafts::new(),
            stop_at: None,
        }),
        Request::Change(Change::MakeMistake),
        Request::Change(Change::UndoLoss),
    ]
}
