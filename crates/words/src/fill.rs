//! Message templates with `{name}` placeholders.
//!
//! Messages are runtime templates rather than `format!` calls, so that a language adds only string
//! data and no code. This saves 3 kB in the browser for the first lesson.

/// Replaces each `{name}` in the template with its value. A placeholder without a value is replaced
/// by its name.
pub(crate) fn fill(template: &str, values: &[(&str, &str)]) -> String {
    let mut text = String::new();
    for (at, piece) in split(template, |letter| matches!(letter, '{' | '}')).enumerate() {
        let mut said = piece;
        for (name, value) in values {
            if at % 2 == 1 && *name == piece {
                said = value;
            }
        }
        text.push_str(said);
    }
    text
}

/// Like `fill`, for a fixed set of names. This avoids generating code to build the name-value pairs
/// at each call site.
pub(crate) fn fill_in<const N: usize>(template: &str, names: &[&str; N], values: [&str; N]) -> String {
    let pairs: [(&str, &str); N] = std::array::from_fn(|at| (names[at], values[at]));
    fill(template, &pairs)
}

/// Splits `text` at the characters that match `is_separator`.
///
/// All callers share this function to keep the binary small: each pattern type generates its own
/// code, and a `char` pattern would pull in a byte search.
pub(crate) fn split(text: &str, ends: fn(char) -> bool) -> impl Iterator<Item = &str> {
    text.split(ends)
}

/// The maximum number of events listed for one command.
const TOLD: usize = 6;

/// Joins the events of one command into a line. Events beyond the limit are summarized as a count.
pub(crate) fn told(events: usize, next: &str, more: &str, event: &dyn Fn(usize) -> String) -> String {
    let mut line = String::new();
    for at in 0..events {
        if at > 0 {
            line += next;
        }
        if at == TOLD {
            return line + &fill(more, &[("count", &(events - TOLD).to_string())]);
        }
        line += &event(at);
    }
    line
}

/// Joins names into a list such as `a, b and c`.
pub(crate) fn list(names: &[&str], comma: &str, and: &str) -> String {
    let mut text = String::new();
    for (at, name) in names.iter().enumerate() {
        let separator = match names.len() - at {
            _ if at == 0 => "",
            1 => and,
            _ => comma,
        };
        text.push_str(separator);
        text.push_str(name);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{fill, list};

    #[test]
    fn each_name_gets_its_value() {
        let values = [("a", "1"), ("b", "2")];
        assert_eq!(fill("{b}と{a}、{b}", &values), "2と1、2");
        assert_eq!(fill("nothing", &values), "nothing");
    }

    #[test]
    fn lists_end_as_the_language_wants() {
        assert_eq!(list(&[], "、", " と "), "");
        assert_eq!(list(&["a"], "、", " と "), "a");
        assert_eq!(list(&["a", "b", "c"], "、", " と "), "a、b と c");
    }
}
