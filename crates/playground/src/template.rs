//! The two template languages of `kubectl -o`, and what they share: quotes, literals, comparisons,
//! and a bound on the work that a reader's template can cause.

pub(crate) mod go;
pub(crate) mod jsonpath;
#[cfg(test)]
mod tests;

use crate::error::{Error, Result, check_size};
use crate::limits;
use serde_json::Value;
use std::cell::Cell;
use std::cmp::Ordering;

/// How deeply the constructs of a template can be nested.
const MAX_DEPTH: usize = 16;
/// What visiting one value counts as, in bytes of output.
const VISIT_COST: usize = 8;

/// The output of a template, with a bound on its size and on the work to produce it.
#[derive(Default)]
struct BoundedText {
    text: String,
    /// In bytes. Evaluating an expression adds to it through a shared reference.
    work: Cell<usize>,
}

impl BoundedText {
    /// Counts a step that handles this many bytes, and fails once the total exceeds the limit.
    fn spend(&self, bytes: usize) -> Result {
        self.work.set(self.work.get() + bytes + VISIT_COST);
        check_size("stdout", self.work.get(), limits::TEXT_BYTES)
    }

    fn push(&mut self, text: &str) -> Result {
        self.spend(text.len())?;
        self.text += text;
        Ok(())
    }
}

fn parse_error(reason: &str) -> Error {
    Error::client(format!("error parsing template: {reason}"))
}

/// Returns the bytes that are neither quoted nor escaped, with their offsets.
fn unquoted(text: &str) -> impl Iterator<Item = (usize, u8)> {
    let mut open_quote = None;
    let mut is_escaped = false;
    text.bytes().enumerate().filter(move |&(_, byte)| {
        if is_escaped {
            is_escaped = false;
            return false;
        }
        match (open_quote, byte) {
            (_, b'\\') => is_escaped = true,
            (None, b'"' | b'\'' | b'`') => open_quote = Some(byte),
            (None, _) => return true,
            (Some(quote), _) if quote == byte => open_quote = None,
            (Some(_), _) => {}
        }
        false
    })
}

/// Returns the offset of the first ASCII `delimiter` outside of quotes.
fn find_unquoted(text: &str, delimiter: &str) -> Option<usize> {
    let first = delimiter.as_bytes()[0];
    unquoted(text)
        .find(|&(offset, byte)| byte == first && text[offset..].starts_with(delimiter))
        .map(|(offset, _)| offset)
}

/// Parses a string in any quotes, a number or a Boolean. Returns `None` for a path or a name.
fn literal(text: &str) -> Option<Value> {
    const NON_JSON_QUOTES: [char; 2] = ['\'', '`'];
    if let Some(rest) = text.strip_prefix(NON_JSON_QUOTES)
        && let Some(inner) = rest.strip_suffix(NON_JSON_QUOTES)
    {
        return Some(inner.replace("\\n", "\n").replace("\\t", "\t").into());
    }
    // Most words are paths, which need not go through the JSON parser.
    if text.starts_with(['.', '$']) {
        return None;
    }
    serde_json::from_str(text).ok()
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
