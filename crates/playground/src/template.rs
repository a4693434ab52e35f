//! The output templates of kubectl.

pub(crate) mod go;
pub(crate) mod jsonpath;

use crate::error::{Error, Result};
use crate::limits;
use serde_json::Value;
use std::cell::Cell;
use std::cmp::Ordering;

/// How deeply the constructs of a template can be nested.
const MAX_DEPTH: usize = 16;

/// The output of a template, with a bound on its size and on the work to produce it.
#[derive(Default)]
struct Output {
    text: String,
    work: Cell<usize>,
}

impl Output {
    fn spend(&self, bytes: usize) -> Result {
        /// What visiting a value counts as.
        const STEP: usize = 8;
        self.work.set(self.work.get() + bytes + STEP);
        crate::error::check_size("stdout", self.work.get(), limits::TEXT_BYTES)
    }

    fn push(&mut self, text: &str) -> Result {
        self.spend(text.len()).map(|()| self.text += text)
    }
}

fn parse_error(reason: &str) -> Error {
    Error::client(format!("error parsing template: {reason}"))
}

/// Returns the bytes outside of quotes, with their offsets.
fn unquoted(text: &str) -> impl Iterator<Item = (usize, u8)> {
    let (mut quote, mut is_escaped) = (None, false);
    text.bytes().enumerate().filter(move |&(_, byte)| {
        match (quote, byte) {
            _ if std::mem::take(&mut is_escaped) => {}
            (_, b'\\') => is_escaped = true,
            (None, b'"' | b'\'' | b'`') => quote = Some(byte),
            (None, _) => return true,
            (Some(open), _) if open == byte => quote = None,
            _ => {}
        }
        false
    })
}

/// Finds an ASCII delimiter outside of quotes.
fn find_unquoted(text: &str, delimiter: &str) -> Option<usize> {
    let first = delimiter.as_bytes()[0];
    let mut candidates = unquoted(text).filter(|it| it.1 == first).map(|it| it.0);
    candidates.find(|index| text[*index..].starts_with(delimiter))
}

/// Parses a string in any quotes, a number or a Boolean.
fn literal(text: &str) -> Option<Value> {
    match text
        .strip_prefix(['\'', '`'])
        .and_then(|it| it.strip_suffix(['\'', '`']))
    {
        Some(inner) => Some(inner.replace("\\n", "\n").replace("\\t", "\t").into()),
        None if text.starts_with(['.', '$']) => None,
        None => serde_json::from_str(text).ok(),
    }
}

/// Applies an operator such as `<=` or `le`. Only two numbers or two strings have an order.
fn compare(left: &Value, operator: &str, right: &Value) -> bool {
    let order = match (left, right) {
        (Value::Number(_), Value::Number(_)) => left.as_f64().partial_cmp(&right.as_f64()),
        (Value::String(left), Value::String(right)) => Some(left.cmp(right)),
        _ => (left == right).then_some(Ordering::Equal),
    };
    match operator {
        "==" => order.is_some_and(Ordering::is_eq),
        "<" | "lt" => order.is_some_and(Ordering::is_lt),
        "<=" | "le" => order.is_some_and(Ordering::is_le),
        ">" | "gt" => order.is_some_and(Ordering::is_gt),
        ">=" | "ge" => order.is_some_and(Ordering::is_ge),
        _ => order.is_none_or(Ordering::is_ne),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn templates_print_what_kubectl_prints() {
        let list = json!({"items": [
            {
                "metadata": {"name": "a", "labels": {"x.io/y": "1"}},
                "spec": {"n": 2, "data": "aGk=", "list": [1, 2, 3]},
            },
            {"metadata": {"name": "b"}, "spec": {"n": 10}},
        ]});
        for (template, expected) in [
            ("{.items[*].metadata.name}", "a b"),
            ("{..name}", "a b"),
            ("{$.items[-1:].spec}", r#"{"n":10}"#),
            (
                r"{.items[0].metadata.labels.x\.io/y}{.items[0].spec.list[1:]}",
                "12 3",
            ),
            ("{.items[*]['metadata.name','spec.n']}", "a b 2 10"),
            (
                r#"{.items[?(@.metadata.name=="b")].spec.n}|{.items[?(@.spec.n < 5)].metadata.name}"#,
                "10|a",
            ),
            ("{.items[?(@.spec.list)].metadata.name}{.missing}", "a"),
            (
                r#"{range .items[*]}{.metadata.name}:{range .spec.list[*]}{@},{end}{"\n"}{end}"#,
                "a:1,2,3,\nb:\n",
            ),
        ] {
            assert_eq!(jsonpath::render(template, &list).expect(template), expected);
        }
        for (template, expected) in [
            (
                "{{range $i, $it := .items}}{{$i}}={{$it.metadata.name}} {{end}}",
                "0=a 1=b ",
            ),
            (
                r#"{{range .items}}{{if eq .metadata.name "a"}}A{{else if gt .spec.n 5}}B{{else}}C{{end}}{{end}}"#,
                "AB",
            ),
            (
                r#"{{with index .items 0}} {{- .spec.data | base64decode -}} {{index .metadata.labels "x.io/y"}}{{end}}"#,
                "hi1",
            ),
            (
                r#"{{(index .items 0).spec.list}} {{.missing}} {{printf "%-3s|%d\n" "a" (len $.items)}}"#,
                "[1 2 3] <no value> a  |2\n",
            ),
        ] {
            assert_eq!(go::render(template, &list, None).expect(template), expected);
        }
        for template in [
            "{{range .items}}",
            "{{end}}",
            "{{.a",
            "{{nosuch 1}}",
            &"{{if 1}}".repeat(99),
        ] {
            assert!(go::render(template, &list, None).is_err(), "{template}");
        }
    }
}
