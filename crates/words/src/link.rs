//! What is wrong with a permalink.

use crate::Lang;
use crate::fill::fill;
use crate::texts::texts;
use tsunagu_lessons::permalink::{LinkError, MAX_LEN};

texts! {
    pub(crate) enum Broken {
        NotALink:
            "リンクの形をしていないので、最初の状態から始める。",
            "This is no link of Tsunagu, so the lesson starts afresh.";
        Newer:
            "リンクは版 {number} で、ここで読めるのは版 1 まで。最初の状態から始める。",
            "The link is of version {number} and only version 1 can be read here, so the lesson starts afresh.";
        TooLong:
            "リンクが {number} バイトより長いので読まない。最初の状態から始める。",
            "The link is longer than {number} bytes and is not read, so the lesson starts afresh.";
        Damaged:
            "リンクが途中で切れたか書き換わっている。最初の状態から始める。",
            "The link was cut off or changed on its way, so the lesson starts afresh.";
        Unknown:
            "リンクに保存された状態が無効なため、最初の状態から始める。",
            "The link contains an invalid state, so the lesson starts from the beginning.";
        NoLesson:
            "「{name}」という課はない。最初の課を開いた。",
            "There is no lesson “{name}”, so the first one is open.";
    }
}

/// Why a link cannot be followed, and what is shown in its place.
#[must_use]
pub fn bad_link(bad: &LinkError, lang: Lang) -> String {
    let broken = match bad {
        LinkError::NotALink => Broken::NotALink,
        LinkError::UnsupportedVersion { .. } => Broken::Newer,
        LinkError::TooLong => Broken::TooLong,
        LinkError::ChecksumMismatch => Broken::Damaged,
        LinkError::InvalidState => Broken::Unknown,
    };
    let number = match bad {
        LinkError::UnsupportedVersion { version } => usize::from(*version),
        LinkError::TooLong => MAX_LEN,
        LinkError::NotALink | LinkError::ChecksumMismatch | LinkError::InvalidState => 0,
    };
    fill(broken.text(lang), &[("number", &number.to_string())])
}

/// There is no lesson of this name.
#[must_use]
pub fn unknown_lesson(name: &str, lang: Lang) -> String {
    fill(Broken::NoLesson.text(lang), &[("name", name)])
}
