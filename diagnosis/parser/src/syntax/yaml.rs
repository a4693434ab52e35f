//! The YAML loader of `tsunagu_manifests`, and what it needs in order to read JSON.

pub(crate) use tsunagu_manifests::yaml::*;

use super::tree::YamlNode;
use std::borrow::Cow;

/// Parses a self-contained JSON value. The error is the line of the first problem.
pub(crate) fn parse_json(text: &str, first_line: u32) -> Result<YamlNode<'_>, u32> {
    let parsed = Loader::default().parse(text, first_line);
    parsed
        .error_line
        .or(parsed.skipped_lines.first().copied())
        .map_or(Ok(parsed.root), Err)
}

/// Replaces what a JSON string may contain but YAML forbids. Unprintable characters become spaces,
/// and the escape of an unpaired surrogate becomes U+FFFD, as in Go's `encoding/json`.
pub(crate) fn replace_unsupported(text: &str) -> Cow<'_, str> {
    const ESCAPE_LENGTH: usize = r"\u0000".len();

    let is_unprintable = |c| matches!(c, '\u{7f}'..='\u{9f}' | '\u{fffe}' | '\u{ffff}');
    let mut text = Cow::Borrowed(text);
    if text.contains(is_unprintable) {
        text = text.replace(is_unprintable, " ").into();
    }

    let mut position = 0;
    while let Some(offset) = text[position..].find('\\') {
        let start = position + offset;
        let end = start + ESCAPE_LENGTH;
        let code_unit = |start: usize| {
            let digits = text
                .get(start..start + ESCAPE_LENGTH)?
                .strip_prefix(r"\u")?;
            u16::from_str_radix(digits, 16).ok()
        };
        position = match (code_unit(start), code_unit(end)) {
            (Some(0xd800..=0xdbff), Some(0xdc00..=0xdfff)) => end + ESCAPE_LENGTH,
            (Some(0xd800..=0xdfff), _) => {
                text.to_mut().replace_range(start..end, r"\ufffd");
                end
            }
            // Skips the escaped character, which may be another backslash.
            _ => text.ceil_char_boundary(start + 2),
        };
    }
    text
}

#[cfg(test)]
mod tests {
    use super::parse_json;

    #[test]
    fn json_values_keep_their_lines_and_are_unescaped() {
        let root = parse_json(
            "{\"a\":1,\n\"b\": [null,\n\"x\\\"\\u0041\\/\\ud83d\\ude00\\n\\u001by\"]}",
            7,
        )
        .expect("valid YAML");
        let items = root.list_at(&["b"]);
        assert_eq!(root.parsed_at(&["a"]), Some(1));
        assert_eq!((items[0].text(), items[0].line), (None, 8));
        assert_eq!((items[1].text(), items[1].line), (Some("x\"A/😀 y"), 9));
    }
}
