//! Compiles glob patterns and POSIX regular expressions, and decodes backslash escapes.

use crate::error::{Result, Stop};
use brush_parser::pattern::pattern_to_regex_str;
use regex_lite::{Regex, RegexBuilder};

/// The memory of a compiled expression, in bytes. The time of a search is proportional to it.
const REGEX_BYTES: usize = 32_000;

/// Compiles a pattern that matches a whole text.
pub(crate) fn glob(pattern: &str) -> Result<Regex> {
    let unsupported = || Stop::unsupported(pattern);
    let regex = pattern_to_regex_str(pattern, false).map_err(|_| unsupported())?;
    RegexBuilder::new(&format!("(?s)^{regex}$"))
        .size_limit(REGEX_BYTES)
        .build()
        .map_err(|_| unsupported())
}

/// Returns a test of whether a whole text matches a glob pattern.
///
/// # Errors
/// A pattern that is invalid or too large is unsupported.
pub fn glob_matcher(pattern: &str) -> Result<impl Fn(&str) -> bool + use<>> {
    glob(pattern).map(|regex| move |text: &str| regex.is_match(text))
}

/// Returns a glob pattern that matches only `text`.
pub(crate) fn escape_glob(text: &str) -> String {
    let escape = |character: char| "*?[]\\!^-".contains(character).then_some('\\');
    text.chars()
        .flat_map(|it| escape(it).into_iter().chain([it]))
        .collect()
}

/// Converts a basic or an extended regular expression to the syntax of [`regex_lite`].
pub(crate) fn translate(pattern: &str, is_extended: bool) -> String {
    const OPERATORS: &str = "(){}|+?";
    let mut regex = String::new();
    let mut characters = pattern.chars().peekable();
    while let Some(character) = characters.next() {
        let is_first = regex.is_empty()
            || (regex.ends_with(['(', '|']) && !regex[..regex.len() - 1].ends_with('\\'));
        match character {
            '\\' => match characters.next() {
                Some(next) if !is_extended && OPERATORS.contains(next) => regex.push(next),
                Some('<' | '>') => regex += r"\b",
                Some(next) if "wWsSbBnt123456789".contains(next) => regex.extend(['\\', next]),
                next => regex += &regex_lite::escape(&String::from(next.unwrap_or('\\'))),
            },
            '[' => {
                regex.push('[');
                regex.extend(characters.next_if_eq(&'^'));
                regex.extend(characters.next_if_eq(&']').map(|_| r"\]"));
                while let Some(member) = characters.next() {
                    match member {
                        '[' if characters.peek() == Some(&':') => {
                            regex.push('[');
                            regex.extend(
                                characters.by_ref().take_while(|it| *it != ']').chain([']']),
                            );
                        }
                        '\\' if characters.peek().is_some_and(|it| "nt".contains(*it)) => {
                            regex.push(member)
                        }
                        '[' | '\\' | '&' | '~' => regex.extend(['\\', member]),
                        _ => regex.push(member),
                    }
                    if member == ']' {
                        break;
                    }
                }
            }
            '*' if is_first || regex == "^" => regex += r"\*",
            '^' if !is_extended && !is_first => regex += r"\^",
            '$' if !is_extended && characters.peek().is_some_and(|it| *it != '\\') => {
                regex += r"\$"
            }
            _ if !is_extended && OPERATORS.contains(character) => regex.extend(['\\', character]),
            _ => regex.push(character),
        }
    }
    regex
}

/// Compiles the result of [`translate`]. Back-references are not supported.
pub(crate) fn regex(pattern: &str, ignores_case: bool) -> Result<Regex> {
    let mut builder = RegexBuilder::new(pattern);
    builder
        .case_insensitive(ignores_case)
        .size_limit(REGEX_BYTES);
    builder
        .build()
        .map_err(|error| Stop::unsupported(format!("/{pattern}/ ({error})")))
}

/// Decodes escapes such as `\n`, `\101` and `\x41`. Decoding stops at `\c`, and the returned flag
/// says whether it did.
pub(crate) fn unescape(text: &str) -> (Vec<u8>, bool) {
    let (mut decoded, mut bytes) = (Vec::new(), text.bytes().peekable());
    while let Some(byte) = bytes.next() {
        let Some(letter) = (byte == b'\\').then(|| bytes.next()).flatten() else {
            decoded.push(byte);
            continue;
        };
        let mut number = |radix: u32, count, first: u32| {
            let digits = (0..count).map_while(|_| {
                char::from(bytes.next_if(|it| char::from(*it).is_digit(radix))?).to_digit(radix)
            });
            digits.fold(first, |value, digit| value * radix + digit) as u8
        };
        match (letter, b"abefnrtv\\".iter().position(|it| *it == letter)) {
            (_, Some(index)) => decoded.push(b"\x07\x08\x1b\x0c\n\r\t\x0b\\"[index]),
            (b'c', _) => return (decoded, true),
            (b'0', _) => decoded.push(number(8, 3, 0)),
            (b'1'..=b'7', _) => decoded.push(number(8, 2, (letter - b'0').into())),
            (b'x', _) => decoded.push(number(16, 2, 0)),
            _ => decoded.extend([byte, letter]),
        }
    }
    (decoded, false)
}
