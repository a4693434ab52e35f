//! kubectl's JSONPath, which is a dialect of its own that the libraries for RFC 9535 do not parse.
//!
//! Source: client-go `util/jsonpath`.

use super::{MAX_DEPTH, Output, compare, find_unquoted, literal, parse_error};
use crate::error::{Error, Result};
use crate::json::{JsonExt, plain};
use serde_json::Value;

const OUT_OF_BOUNDS: &str = "array index out of bounds";

/// Fills a template such as `{range .items[*]}{.metadata.name}{"\n"}{end}`.
pub(crate) fn render(mut template: &str, object: &Value) -> Result<String> {
    // Text alternates with actions.
    let mut pieces = Vec::new();
    while let Some((text, rest)) = template.split_once('{') {
        let end = find_unquoted(rest, "}").ok_or_else(|| parse_error("unclosed action"))?;
        pieces.push((text, rest[..end].trim()));
        template = &rest[end + 1..];
    }
    pieces.push((template, "\"\""));
    let mut output = Output::default();
    fill(&pieces, object, &mut output, 0).map(|()| output.text)
}

fn fill(mut pieces: &[(&str, &str)], object: &Value, output: &mut Output, depth: usize) -> Result {
    while let [(text, action), rest @ ..] = pieces {
        output.push(text)?;
        pieces = rest;
        if let Some(path) = action.strip_prefix("range ") {
            let mut open = 1;
            let is_end = |(_, action): &(&str, &str)| {
                open = open + usize::from(action.starts_with("range "))
                    - usize::from(*action == "end");
                open == 0
            };
            let body;
            (body, pieces) =
                rest.split_at(rest.iter().position(is_end).map_or(rest.len(), |it| it + 1));
            for item in follow(object, path.trim(), output, depth + 1)? {
                fill(body, item, output, depth + 1)?;
            }
        } else if let Some(value) = literal(action) {
            output.push(&plain(&value))?;
        } else if *action != "end" {
            let text = Vec::from_iter(
                follow(object, action, output, depth)?
                    .into_iter()
                    .map(plain),
            )
            .join(" ");
            output.push(&text)?;
        }
    }
    Ok(())
}

/// Returns the values at a path such as `.items[*].metadata.labels.example\.com/tier`, which may
/// be in braces and may lack the first dot. An index that is out of bounds selects nothing.
pub(crate) fn select<'v>(object: &'v Value, path: &str) -> Result<Vec<&'v Value>> {
    match follow(object, path.trim_matches(['{', '}']), &Output::default(), 0) {
        Err(Error::Failed(message)) if message.contains(OUT_OF_BOUNDS) => Ok(Vec::new()),
        result => result,
    }
}

fn children(value: &Value) -> impl Iterator<Item = &Value> {
    value
        .items("")
        .iter()
        .chain(value.fields("").map(|(_, child)| child))
}

fn descendants<'v>(value: &'v Value, all: &mut Vec<&'v Value>) {
    all.push(value);
    children(value).for_each(|child| descendants(child, all));
}

fn follow<'v>(
    object: &'v Value,
    path: &str,
    output: &Output,
    depth: usize,
) -> Result<Vec<&'v Value>> {
    if depth > MAX_DEPTH {
        return Err(parse_error("it is nested too deeply"));
    }
    let mut values = vec![object];
    let mut rest = path.trim_start_matches(['$', '@']);
    while !rest.is_empty() {
        let parents = std::mem::take(&mut values);
        if let Some(tail) = rest.strip_prefix("..") {
            for parent in parents {
                descendants(parent, &mut values);
                output.spend(values.len())?;
            }
            rest = tail;
        } else if let Some(tail) = rest.strip_prefix('[') {
            let end = find_unquoted(tail, if tail.starts_with("?(") { ")]" } else { "]" })
                .ok_or_else(|| parse_error("unterminated array"))?;
            values = subscript(&parents, &tail[..end], output, depth)?;
            rest = tail[end..]
                .trim_start_matches(')')
                .get(1..)
                .unwrap_or_default();
        } else {
            let tail = rest.strip_prefix('.').unwrap_or(rest);
            let is_end =
                |&(index, it): &(usize, char)| ".[".contains(it) && !tail[..index].ends_with('\\');
            let name;
            (name, rest) = tail.split_at(
                tail.char_indices()
                    .find(is_end)
                    .map_or(tail.len(), |it| it.0),
            );
            values = match name {
                "" => parents,
                "*" => parents.into_iter().flat_map(children).collect(),
                _ if name.contains([' ', '(']) => {
                    return Err(Error::not_simulated(format!("{{{path}}}")));
                }
                _ => parents
                    .into_iter()
                    .filter_map(|it| it.get(name.replace('\\', "")))
                    .collect(),
            };
        }
        output.spend(values.len() * 8)?;
    }
    Ok(values)
}

/// Applies what is between brackets.
fn subscript<'v>(
    parents: &[&'v Value],
    text: &str,
    output: &Output,
    depth: usize,
) -> Result<Vec<&'v Value>> {
    let mut values = Vec::new();
    if let Some(filter) = text.strip_prefix("?(") {
        let operator = ["==", "!=", "<=", ">=", "<", ">"]
            .into_iter()
            .find_map(|it| Some((it, find_unquoted(filter, it)?)));
        let (operator, at) = operator.unwrap_or(("", filter.len()));
        let expected = literal(filter[at + operator.len()..].trim());
        if expected.is_none() && !operator.is_empty() {
            return Err(Error::not_simulated(format!("[{text})]")));
        }
        for item in parents.iter().flat_map(|it| it.items("")) {
            let holds = |actual: &&Value| {
                expected
                    .as_ref()
                    .is_none_or(|it| compare(actual, operator, it))
            };
            values.extend(
                follow(item, filter[..at].trim(), output, depth + 1)?
                    .first()
                    .is_some_and(holds)
                    .then_some(item),
            );
        }
        return Ok(values);
    }
    for member in text.split(',').map(str::trim) {
        for parent in parents {
            let items = parent.items("");
            let index = |text: &str, default: usize| match text.parse::<isize>() {
                Ok(index) => Ok(if index < 0 {
                    items.len().wrapping_add_signed(index)
                } else {
                    index as usize
                }),
                Err(_) if text.is_empty() || text == "*" => Ok(default),
                Err(_) => Err(parse_error(&format!("invalid array index {text}"))),
            };
            let range = member
                .split_once(':')
                .or((member == "*").then_some(("", "")));
            if let Some(name) = member.strip_prefix(['\'', '"']) {
                values.extend(follow(
                    parent,
                    name.trim_end_matches(['\'', '"']),
                    output,
                    depth + 1,
                )?);
            } else if let Some((start, end)) = range {
                let end = index(end, items.len())?.min(items.len());
                values.extend(items.get(index(start, 0)?..end).unwrap_or_default());
            } else {
                values.push(items.get(index(member, 0)?).ok_or_else(|| {
                    let place = format!("index {member}, length {}", items.len());
                    Error::client(format!(
                        "error executing jsonpath: {OUT_OF_BOUNDS}: {place}"
                    ))
                })?);
            }
            output.spend(values.len())?;
        }
    }
    Ok(values)
}
