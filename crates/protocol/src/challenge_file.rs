//! Changes one key of a challenge file, and keeps the rest of its text, comments included.
//!
//! The file must be a YAML mapping in block style, with its keys at the start of their lines.

/// Replaces the lines of a top-level key with `section`, or appends `section` if the key is
/// missing.
#[must_use]
pub fn replace_section(source: &str, key: &str, section: &str) -> String {
    let (before, _, after) = split(source, "", key);
    format!("{before}{section}{after}")
}

/// Sets a key to `text`. `path` leads from the top level to the key, as in `["debrief", "cause"]`.
/// If the key has translations, only the translation with the tag `language` changes.
///
/// Returns `None` if a mapping along the path is in flow style.
#[must_use]
pub fn set_text(source: &str, path: &[&str], language: &str, text: &str) -> Option<String> {
    let (key, inner_path) = path.split_first()?;
    let first_line = source.lines().find(|line| !is_blank(line));
    let indent = first_line.map_or("", |line| &line[..indentation(line)]);
    let (before, section, after) = split(source, indent, key);
    let (head, body) = section.split_once('\n').unwrap_or_default();
    let value = head.split_once(':').map_or("", |(_, value)| value);
    if [value, body, first_line.unwrap_or_default()]
        .into_iter()
        .any(is_flow_mapping)
    {
        return None;
    }

    let is_translation = |line: &str| {
        ["en:", "ja:"]
            .iter()
            .any(|tag| line.trim_start().starts_with(tag))
    };
    let has_translations = is_blank(value) && body.lines().any(is_translation);
    let inner_path = match inner_path {
        [] if has_translations => &[language],
        [] => return Some(format!("{before}{indent}{key}: {}\n{after}", quote(text))),
        _ => inner_path,
    };
    let body = match body {
        "" => &format!("{indent}  {}:", inner_path[0]),
        _ => body,
    };
    let body = set_text(body, inner_path, language, text)?;
    Some(format!("{before}{indent}{key}:\n{body}{after}"))
}

/// Returns a text as a double-quoted scalar, without any character that YAML forbids there.
fn quote(text: &str) -> String {
    let escape = |character: char| match character {
        '"' | '\\' => format!("\\{character}"),
        '\n' => "\\n".into(),
        '\0'..' '
        | '\u{7f}'..='\u{9f}'
        | '\u{2028}'
        | '\u{2029}'
        | '\u{feff}'
        | '\u{fffe}'
        | '\u{ffff}' => {
            format!("\\u{:04x}", u32::from(character))
        }
        _ => character.into(),
    };
    format!("\"{}\"", text.chars().map(escape).collect::<String>())
}

fn is_flow_mapping(text: &str) -> bool {
    text.trim_start().starts_with('{')
}

/// Splits `source` into the lines before `key`, the lines of the key and its value, and the lines
/// after them. The key must be indented by `indent`.
fn split(source: &str, indent: &str, key: &str) -> (String, String, String) {
    let lines: Vec<_> = source.lines().collect();
    let head = format!("{indent}{key}:");
    let start = lines.iter().position(|line| line.starts_with(&head));
    let start = start.unwrap_or(lines.len());
    // The items of a list can have the same indent as its key.
    let is_value =
        |line: &str| indentation(line) > indent.len() || line.trim_start().starts_with('-');
    let mut end = lines.len().min(start + 1);
    for (index, line) in lines.iter().enumerate().skip(end) {
        if is_value(line) {
            end = index + 1;
        } else if !is_blank(line) {
            break;
        }
    }
    let join = |lines: &[&str]| lines.iter().flat_map(|line| [line, "\n"]).collect();
    (
        join(&lines[..start]),
        join(&lines[start..end]),
        join(&lines[end..]),
    )
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// Returns whether a line is empty or a comment.
fn is_blank(line: &str) -> bool {
    line.trim().is_empty() || line.trim_start().starts_with('#')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_replaces_all_lines_of_its_key_and_no_comment() {
        let source = "title: >-\n  a\n\n  b\n# next\nhints:\n- a\n";
        assert_eq!(
            set_text(source, &["title"], "en", "a: \"#1\"\n").as_deref(),
            Some("title: \"a: \\\"#1\\\"\\n\"\n# next\nhints:\n- a\n")
        );
        assert!(replace_section(source, "hints", "hints: []\n").ends_with("# next\nhints: []\n"));
    }

    #[test]
    fn a_nested_key_is_added_or_replaced_and_keeps_its_other_language() {
        let cause = |source| set_text(source, &["debrief", "cause"], "en", "new");
        for (source, expected) in [
            ("a: b", Some("a: b\ndebrief:\n  cause: \"new\"\n")),
            (
                "debrief:\n    cause:\n      en: old\n      ja: 旧\n    trap: t\na: b\n",
                Some("debrief:\n    cause:\n      en: \"new\"\n      ja: 旧\n    trap: t\na: b\n"),
            ),
            ("debrief: {cause: old}", None),
            ("debrief:\n  cause: {en: old, ja: 旧}", None),
            ("{title: a}", None),
        ] {
            assert_eq!(cause(source).as_deref(), expected, "{source}");
        }
    }
}
