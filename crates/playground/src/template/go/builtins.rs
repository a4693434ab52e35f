//! The functions that every Go template of kubectl has.
//!
//! Source: the Go package `text/template`. kubectl adds `base64decode`.
//!
//! Not modeled: `call`, `exists`, `slice`, and the functions that escape HTML, JavaScript and URLs.

use super::{Datum, child, format, is_true, length};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::template::compare;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

/// Calls `and`, `or` or `index`. These return one of their arguments or a part of one, and so need
/// not copy the object. Returns `None` for any other function.
pub(super) fn select<'v>(name: &str, arguments: &[Datum<'v>]) -> Option<Datum<'v>> {
    let selected = match name {
        "and" => arguments.iter().find(|argument| !is_true(argument)),
        "or" => arguments.iter().find(|argument| is_true(argument)),
        "index" => {
            let (root, keys) = arguments.split_first()?;
            let descend = |parent, key: &Datum<'v>| child(&parent, key);
            return Some(keys.iter().fold(root.clone(), descend));
        }
        _ => return None,
    };
    selected.or(arguments.last()).cloned()
}

/// Calls a function that makes a new value. Returns `None` if none of this name takes this number
/// of arguments.
pub(super) fn compute(name: &str, arguments: &[&Value]) -> Result<Option<Value>> {
    let formatted = || arguments.iter().copied().map(format);
    let result = match (name, arguments) {
        ("not", [argument]) => (!is_true(argument)).into(),
        ("len", [argument]) => length(argument).into(),
        ("eq", [left, others @ ..]) => others.contains(left).into(),
        ("ne", [left, right]) => (left != right).into(),
        ("lt" | "le" | "gt" | "ge", [left, right]) => compare(left, name, right).into(),
        ("print", _) => formatted().collect::<String>().into(),
        ("println", _) => (formatted().collect::<Vec<_>>().join(" ") + "\n").into(),
        ("printf", [pattern, rest @ ..]) => printf(pattern.text(""), rest)?.into(),
        ("base64decode", [encoded]) => {
            let bytes = STANDARD.decode(encoded.text("")).map_err(Error::client)?;
            String::from_utf8_lossy(&bytes).into()
        }
        _ => return Ok(None),
    };
    Ok(Some(result))
}

/// Supports `%s`, `%d` and `%v`, with a width. A missing argument is empty.
fn printf(pattern: &str, arguments: &[&Value]) -> Result<String> {
    let mut pieces = pattern.split('%');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    let mut arguments = arguments.iter().copied();
    for piece in pieces {
        let unsupported = || Error::not_simulated(format!("printf %{piece}"));
        let (width, rest) = piece.split_once(['s', 'd', 'v']).ok_or_else(unsupported)?;
        // The small type keeps the padding short.
        let width: i8 = match width {
            "" => 0,
            digits => digits.parse().map_err(|_| unsupported())?,
        };

        let argument = arguments.next().map(format).unwrap_or_default();
        let columns = usize::from(width.unsigned_abs());
        text += &if width < 0 {
            format!("{argument:<columns$}{rest}")
        } else {
            format!("{argument:>columns$}{rest}")
        };
    }
    Ok(text)
}
