//! Converts YAML to JSON as kubectl does before it sends a manifest.
//!
//! Source: `sigs.k8s.io/yaml`, which reads YAML 1.1: `on` is a Boolean, and `0644` is octal.
//!
//! ```
//! let documents = tsunagu_manifests::json::parse("mode: 0644\nlist: [on, 'on']").unwrap();
//! assert_eq!(documents[0].value.to_string(), r#"{"list":[true,"on"],"mode":420}"#);
//! assert_eq!(documents[0].line_of(&"list".into()), 2);
//! ```

use crate::FieldPath;
use crate::tree::{Value, YamlNode};
use crate::yaml::{Loader, SyntaxError};
use std::fmt::{self, Display};

/// A document of a YAML stream.
pub struct Document {
    /// Its contents, which are null if it is empty.
    pub value: serde_json::Value,
    root: YamlNode<'static>,
}

impl Document {
    /// Returns the 1-based line of a field or, if it is missing, of its closest ancestor.
    #[must_use]
    pub fn line_of(&self, path: &FieldPath) -> u32 {
        path.walk(&self.root).last().unwrap_or(&self.root).line
    }
}

/// A stream with a syntax error. It is displayed as `line N: REASON`.
pub struct Malformed {
    /// The first error.
    pub error: SyntaxError,
    /// The documents before the one with the error. kubectl still uses these.
    pub earlier: Vec<Document>,
}

impl Malformed {
    fn new(text: &str, error: SyntaxError) -> Malformed {
        let before = &text[..start_of_line(text, error.line)];
        let (complete, _) = before.rsplit_once("\n---").unwrap_or_default();
        let earlier = load(&mut Loader::verbatim(), complete).unwrap_or_default();
        Malformed { error, earlier }
    }
}

impl Display for Malformed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&describe(&self.error))
    }
}

/// Parses a stream of YAML or JSON documents.
///
/// # Errors
/// Returns `line N: REASON` for a syntax error or a duplicate key.
pub fn parse(text: &str) -> Result<Vec<Document>, String> {
    let mut loader = Loader::verbatim();
    let documents = load(&mut loader, text).map_err(|it| describe(&it))?;
    match loader.duplicates.keys().min() {
        Some((line, key)) => Err(format!("line {line}: duplicate key {key}")),
        None => Ok(documents),
    }
}

/// Like [`parse`], but the last of duplicate keys wins, and `\'` is an escape in double quotes.
///
/// # Errors
/// Returns the first syntax error, with the documents before it.
pub fn parse_like_kubectl(text: &str) -> Result<Vec<Document>, Malformed> {
    /// The number of strings with `\'`, each of which costs one more pass.
    const MAX_REPAIRS: usize = 20;
    let (mut text, mut repairs) = (without_byte_order_marks(text), 0..MAX_REPAIRS);
    loop {
        let error = match load(&mut Loader::verbatim(), &text) {
            Ok(documents) => return Ok(documents),
            Err(error) => error,
        };
        let repaired = repairs
            .next()
            .and_then(|_| unescape_apostrophes(&text, &error));
        text = repaired.ok_or_else(|| Malformed::new(&text, error))?;
    }
}

/// Removes the byte order mark that each of several concatenated files starts with. Elsewhere in a
/// line, the same character is part of a value.
fn without_byte_order_marks(text: &str) -> String {
    let lines = text.split_inclusive(['\n', '\r']);
    lines
        .map(|line| line.trim_start_matches('\u{feff}'))
        .collect()
}

/// Replaces `\'` in the double-quoted string at which an error is, if there is any.
fn unescape_apostrophes(text: &str, error: &SyntaxError) -> Option<String> {
    let mut rest = text[start_of_line(text, error.line)..].chars();
    rest.nth(error.column? as usize - 1)
        .filter(|it| *it == '"')?;
    let mut repaired = text[..text.len() - rest.as_str().len()].to_owned();
    while !rest.as_str().starts_with('"') {
        match rest.next()? {
            '\\' if rest.as_str().starts_with('\'') => {}
            '\\' => repaired.extend(['\\', rest.next()?]),
            other => repaired.push(other),
        }
    }
    Some(repaired + rest.as_str()).filter(|it| it != text)
}

/// Returns the offset in bytes of a 1-based line.
fn start_of_line(text: &str, line: u32) -> usize {
    let earlier = text.split_inclusive('\n').take(line as usize - 1);
    earlier.map(str::len).sum()
}

fn load(loader: &mut Loader, text: &str) -> Result<Vec<Document>, SyntaxError> {
    let document = |root: &YamlNode<'_>| Document {
        value: convert(root),
        root: root.to_static(),
    };
    Ok(loader.parse_stream(text, 1)?.iter().map(document).collect())
}

fn describe(error: &SyntaxError) -> String {
    format!("line {}: {}", error.line, error.message)
}

fn convert(node: &YamlNode<'_>) -> serde_json::Value {
    match &node.value {
        Value::Null => serde_json::Value::Null,
        Value::Text(text) => {
            let typed = || boolean(node, text).or_else(|| number(text));
            (!node.is_string)
                .then(typed)
                .flatten()
                .unwrap_or_else(|| (**text).into())
        }
        Value::List(items) => items.iter().map(convert).collect(),
        Value::Map(entries) => entries
            .iter()
            .map(|(key, it)| (&**key, convert(it)))
            .collect(),
    }
}

/// Accepts `true`, `True` and `TRUE`, but not `tRUE`.
fn boolean(node: &YamlNode<'_>, text: &str) -> Option<serde_json::Value> {
    let is_regular = !text.chars().skip(1).any(char::is_uppercase) || text == text.to_uppercase();
    node.bool().filter(|_| is_regular).map(Into::into)
}

fn number(text: &str) -> Option<serde_json::Value> {
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    if !digits.starts_with(|it: char| it.is_ascii_digit() || it == '.') {
        return None;
    }
    let (digits, sign) = (
        digits.replace('_', ""),
        if text.starts_with('-') { -1 } else { 1 },
    );
    let prefixes = [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8), ("", 10)];
    let integer = prefixes.into_iter().find_map(|(prefix, radix)| {
        let rest = digits
            .strip_prefix(prefix)
            .filter(|it| !it.starts_with(['+', '-']))?;
        i64::from_str_radix(rest, radix).ok()
    });
    // Go prints a whole number without a fraction.
    match integer.or_else(|| digits.parse::<f64>().ok()?.to_string().parse().ok()) {
        Some(integer) => Some((integer * i64::from(sign)).into()),
        None => serde_json::Number::from_f64(digits.parse::<f64>().ok()? * f64::from(sign))
            .map(Into::into),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_byte_order_mark_stays_only_inside_a_value() {
        let text = "\u{feff}a: \"x\u{feff}y\"\n\u{feff}---\r\u{feff}b: |\n  \u{feff}id,name\n";
        let documents = super::parse_like_kubectl(text).ok().expect("valid YAML");
        assert_eq!(documents[0].value["a"], "x\u{feff}y");
        assert_eq!(documents[1].value["b"], "\u{feff}id,name\n");
    }

    #[test]
    fn only_plain_scalars_have_types() {
        for (yaml, json) in [
            (
                "[0, -12, +7, 1_000, 0x1f, 0o17, 017, 0b11, 1.5, -.5, 1e3]",
                "[0,-12,7,1000,31,15,15,3,1.5,-0.5,1000]",
            ),
            (
                "[1Gi, 1.2.3, 0-1, ., inf, _1, 1e999, tRue]",
                r#"["1Gi","1.2.3","0-1",".","inf","_1","1e999","tRue"]"#,
            ),
            (
                "[y, No, TRUE, off, ~, null]",
                "[true,false,true,false,null,null]",
            ),
            (
                "['1', \"no\", !!str 2, 'null', &a '3', *a, &b 4, *b, !!int '5']",
                r#"["1","no","2","null","3","3",4,4,5]"#,
            ),
            (
                "a: &m {on: 1}\nb:\n  <<: *m\nc: |\n  5\n  \tx\n",
                r#"{"a":{"on":1},"b":{"on":1},"c":"5\n\tx\n"}"#,
            ),
        ] {
            assert_eq!(super::parse(yaml).expect(yaml)[0].value.to_string(), json);
        }
    }

    #[test]
    fn kubectl_reads_duplicate_keys_and_escaped_apostrophes() {
        let yaml = concat!("a: 1\n", r#"a: [é, "\'x\' \"\\'", \', "\'"]"#);
        let value = &super::parse_like_kubectl(yaml).ok().expect(yaml)[0].value;
        assert_eq!(value.to_string(), r#"{"a":["é","'x' \"\\'","\\'","'"]}"#);
    }

    #[test]
    fn kubectl_keeps_the_documents_before_a_malformed_one() {
        let yaml = "a: 1\n---\nb: 2\nc: d: e\n---\nf: 3";
        let malformed = super::parse_like_kubectl(yaml).err().expect(yaml);
        let earlier = Vec::from_iter(malformed.earlier.iter().map(|it| it.value.to_string()));
        assert_eq!(earlier, [r#"{"a":1}"#]);
        assert_eq!(malformed.error.line, 4);
    }

    #[test]
    fn an_error_has_its_line() {
        for (yaml, expected) in [
            ("a: 1\na: 2", "line 2: duplicate key a"),
            ("a: 1\nb: [", "line 2: unclosed bracket"),
            ("~: 1", "line 1: a key must"),
        ] {
            let error = super::parse(yaml).err().expect(yaml);
            assert!(error.starts_with(expected), "{error}");
        }
    }
}
