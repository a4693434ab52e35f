//! Message templates with `{name}` placeholders.
//!
//! Messages are runtime templates rather than `format!` calls, so that a language adds only string
//! data and no code. This saves 3 kB in the browser for the first lesson.

use crate::Lang;

/// Replaces each `{name}` in the template with its value. A placeholder without a value is replaced
/// by its name.
pub(crate) fn fill(template: &str, values: &[(&str, &str)]) -> String {
    let mut text = String::new();
    for (index, piece) in split(template, |ch| matches!(ch, '{' | '}')).enumerate() {
        // The pieces alternate between literal text and placeholder names.
        let is_placeholder = index % 2 == 1;
        let mut replacement = piece;
        for (name, value) in values {
            if is_placeholder && *name == piece {
                replacement = value;
            }
        }
        text.push_str(replacement);
    }
    text
}

/// Like `fill`, for a fixed set of names. This avoids generating code to build the name-value pairs
/// at each call site.
pub(crate) fn fill_in<const N: usize>(
    template: &str,
    names: &[&str; N],
    values: [&str; N],
) -> String {
    let pairs: [(&str, &str); N] = std::array::from_fn(|index| (names[index], values[index]));
    fill(template, &pairs)
}

/// Splits `text` at the characters that match `is_separator`.
///
/// All callers share this function to keep the binary small: each pattern type generates its own
/// code, and a `char` pattern would pull in a byte search.
pub(crate) fn split(text: &str, is_separator: fn(char) -> bool) -> impl Iterator<Item = &str> {
    text.split(is_separator)
}

/// The maximum number of events listed for one command.
const MAX_LISTED_EVENTS: usize = 6;

/// Joins the events of one command into a line. Events beyond the limit are summarized as a count,
/// using the template `more`.
pub(crate) fn join_events(
    count: usize,
    separator: &str,
    more: &str,
    describe: &dyn Fn(usize) -> String,
) -> String {
    let mut line = String::new();
    for index in 0..count {
        if index > 0 {
            line += separator;
        }
        if index == MAX_LISTED_EVENTS {
            let omitted = (count - MAX_LISTED_EVENTS).to_string();
            return line + &fill(more, &[("count", &omitted)]);
        }
        line += &describe(index);
    }
    line
}

/// Joins names into a list such as `a, b and c`.
pub(crate) fn list(names: &[&str], comma: &str, and: &str) -> String {
    let mut text = String::new();
    for (index, name) in names.iter().enumerate() {
        let separator = match names.len() - index {
            _ if index == 0 => "",
            1 => and,
            _ => comma,
        };
        text.push_str(separator);
        text.push_str(name);
    }
    text
}

/// Like [`list`], but in Japanese the conjunction joins only a pair of names.
pub(crate) fn list_in(lang: Lang, names: &[&str], comma: &str, and: &str) -> String {
    let omits_and = lang == Lang::Ja && names.len() > 2;
    list(names, comma, if omits_and { comma } else { and })
}

#[cfg(test)]
mod tests {
    use super::{fill, list};

    #[test]
    fn fill_substitutes_every_placeholder() {
        let values = [("a", "1"), ("b", "2")];
        assert_eq!(fill("{b}と{a}、{b}", &values), "2と1、2");
        assert_eq!(fill("nothing", &values), "nothing");
    }

    #[test]
    fn list_uses_the_final_conjunction() {
        assert_eq!(list(&[], "、", " と "), "");
        assert_eq!(list(&["a"], "、", " と "), "a");
        assert_eq!(list(&["a", "b", "c"], "、", " と "), "a、b と c");
    }
}
