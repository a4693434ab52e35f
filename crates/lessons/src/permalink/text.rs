//! Error messages for invalid permalinks.

use crate::permalink::{LinkError, MAX_LEN};
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, texts};

texts! {
    /// The message for each way in which a link can be invalid.
    pub(crate) enum LinkErrorText {
        NotALink:
            "リンクの形式が正しくないため、初期状態から始める。",
            "This is not a Tsunagu link, so the figure was reset.";
        UnsupportedVersion:
            "リンクは新しい Tsunagu（形式 {number}）で作られている。初期状態から始める。",
            "The link is from a newer Tsunagu (format version {number}), so the figure was reset.";
        TooLong:
            "リンクが {number} バイトを超えているため、初期状態から始める。",
            "The link is longer than {number} bytes, so the figure was reset.";
        ChecksumMismatch:
            "リンクが途中で切れたか、書き換えられている。初期状態から始める。",
            "The link is truncated or corrupted, so the figure was reset.";
        InvalidState:
            "リンクに保存された状態が無効なため、初期状態から始める。",
            "The link contains an invalid state, so the figure was reset.";
        UnknownFigure:
            "図「{name}」はここにはない。代わりに下の図を開いた。",
            "Figure “{name}” is not available here. Showing this one instead.";
    }
}

/// Explains why a link cannot be opened, and what is shown instead.
#[must_use]
pub fn invalid_link(error: &LinkError, lang: Lang) -> String {
    let template = match error {
        LinkError::NotALink => LinkErrorText::NotALink,
        LinkError::UnsupportedVersion { .. } => LinkErrorText::UnsupportedVersion,
        LinkError::TooLong => LinkErrorText::TooLong,
        LinkError::ChecksumMismatch => LinkErrorText::ChecksumMismatch,
        LinkError::InvalidState => LinkErrorText::InvalidState,
    };
    let number = match error {
        LinkError::UnsupportedVersion { version } => usize::from(*version),
        LinkError::TooLong => MAX_LEN,
        LinkError::NotALink | LinkError::ChecksumMismatch | LinkError::InvalidState => 0,
    };
    fill(template.text(lang), &[("number", &number.to_string())])
}

/// Reports that no figure is called `name`.
#[must_use]
pub fn unknown_figure(name: &str, lang: Lang) -> String {
    fill(LinkErrorText::UnknownFigure.text(lang), &[("name", name)])
}
