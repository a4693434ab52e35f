//! Searches a text for delimiters without reading any part of it repeatedly.
//!
//! Every word of a text may introduce a value that extends to the end of the text. Searching from
//! each word would take quadratic time, so the last result of each kind of search is kept. The
//! total time is linear as long as the searches for each [`Mark`] move forward through the text.

use std::cell::Cell;
use std::ops::Range;
use strum::EnumCount;

/// Something that a [`Scanner`] can search for.
#[derive(Clone, Copy, EnumCount)]
pub(super) enum Mark {
    Space,
    Whitespace,
    Colon,
    Dot,
    Percent,
    Slash,
    Bracket,
    Digit,
    Lowercase,
    Uppercase,
    NonHexDigit,
    /// Anything but the punctuation that can follow an unquoted value.
    NonPunctuation,
    ClosingBrace,
    ClosingDoubleQuote,
    /// The `\"` that closes a string nested in another quoted string.
    ClosingEscapedQuote,
    ClosingSingleQuote,
    /// A delimiter that starts another `name=`. Other delimiters may be part of a password.
    NextOption,
    /// A comma that starts another `name=`.
    NextMountOption,
    /// The end of a list of mount options: a following path or flag, `: ` or `; `.
    MountOptionsEnd,
    UrlEnd,
    /// The `@` of a URL. This is separate from `DsnAtSign` because the two searches start at
    /// different positions, and each mark caches only one result.
    UrlAtSign,
    /// The `@` of a connection string such as `user:password@tcp(host)/database`.
    DsnAtSign,
    /// The `-----END` line of a PEM block.
    PemEnd,
    /// The word `mysql`, after which `-p` introduces a password.
    Mysql,
}

impl Mark {
    /// Returns whether the mark starts at byte `offset` of `text`.
    fn is_at(self, text: &str, offset: usize) -> bool {
        let (before, rest) = text.as_bytes().split_at(offset);
        let byte = rest[0];
        let is_closing = |close: &[u8]| rest.starts_with(close) && !before.ends_with(b"\\");
        let starts_option = || {
            text[offset + 1..]
                .trim_start_matches(|c: char| c.is_alphanumeric() || "_-".contains(c))
                .starts_with('=')
        };
        match self {
            Mark::Space => byte == b' ',
            Mark::Whitespace => text
                .get(offset..)
                .is_some_and(|rest| rest.starts_with(char::is_whitespace)),
            Mark::Colon => byte == b':',
            Mark::Dot => byte == b'.',
            Mark::Percent => byte == b'%',
            Mark::Slash => byte == b'/',
            Mark::Bracket => matches!(byte, b'[' | b']'),
            Mark::Digit => byte.is_ascii_digit(),
            Mark::Lowercase => byte.is_ascii_lowercase(),
            Mark::Uppercase => byte.is_ascii_uppercase(),
            Mark::NonHexDigit => !byte.is_ascii_hexdigit(),
            Mark::NonPunctuation => !b"\"'\\)]},:".contains(&byte),
            Mark::ClosingBrace => is_closing(b"}"),
            Mark::ClosingDoubleQuote => is_closing(b"\""),
            Mark::ClosingEscapedQuote => is_closing(b"\\\""),
            Mark::ClosingSingleQuote => is_closing(b"'"),
            Mark::NextOption => matches!(byte, b',' | b';' | b'&') && starts_option(),
            Mark::NextMountOption => byte == b',' && starts_option(),
            Mark::MountOptionsEnd => {
                matches!(rest, [b' ', b'/' | b'-', ..] | [b':' | b';', b' ', ..])
            }
            Mark::UrlEnd => matches!(byte, b' ' | b'\n' | b'"' | b'\''),
            Mark::UrlAtSign | Mark::DsnAtSign => byte == b'@',
            Mark::PemEnd => rest.starts_with(b"-----END"),
            Mark::Mysql => rest.starts_with(b"mysql"),
        }
    }
}

/// A text, and the results of the latest searches in it. All positions are byte offsets.
pub(super) struct Scanner<'t> {
    pub(super) text: &'t str,
    /// For each mark, the argument and the result of the latest search by [`Scanner::next`].
    forward: [Cell<Option<(usize, usize)>>; Mark::COUNT],
    /// For each mark, an offset and the last occurrence before it.
    backward: [Cell<(usize, Option<usize>)>; Mark::COUNT],
}

impl<'t> Scanner<'t> {
    pub(super) fn new(text: &'t str) -> Scanner<'t> {
        Scanner {
            text,
            forward: Default::default(),
            backward: Default::default(),
        }
    }

    /// Returns the first occurrence of `mark` at or after `start`, or else the length of the text.
    pub(super) fn next(&self, mark: Mark, start: usize) -> usize {
        let latest = &self.forward[mark as usize];
        if let Some((from, found)) = latest.get()
            && (from..=found).contains(&start)
        {
            return found;
        }
        let found = (start..self.text.len())
            .find(|&offset| mark.is_at(self.text, offset))
            .unwrap_or(self.text.len());
        latest.set(Some((start, found)));
        found
    }

    /// Returns the first occurrence of `mark` that starts in `range`.
    pub(super) fn first(&self, mark: Mark, range: Range<usize>) -> Option<usize> {
        Some(self.next(mark, range.start)).filter(|&found| found < range.end)
    }

    /// Returns the last occurrence of `mark` that starts in `range`.
    pub(super) fn last(&self, mark: Mark, range: Range<usize>) -> Option<usize> {
        let latest = &self.backward[mark as usize];
        let (searched, earlier) = match latest.get() {
            // The cached occurrence is after the range, so search the text again.
            (_, Some(found)) if found >= range.end => (0, None),
            latest => latest,
        };
        let found = (searched..range.end)
            .rfind(|&offset| mark.is_at(self.text, offset))
            .or(earlier);
        latest.set((searched.max(range.end), found));
        found.filter(|&found| found >= range.start)
    }
}
