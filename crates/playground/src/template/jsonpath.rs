//! kubectl's JSONPath, which is a dialect of its own that the libraries for RFC 9535 do not parse.
//!
//! Source: client-go `util/jsonpath`.
//!
//! Not modeled: the step of a slice, and a filter that compares two paths.

use super::{BoundedText, MAX_DEPTH, VISIT_COST, compare, find_unquoted, literal, parse_error};
use crate::error::{Error, Result};
use crate::json::{JsonExt, plain};
use serde_json::Value;

/// Fills a template such as `{range .items[*]}{.metadata.name}{"\n"}{end}`.
pub(crate) fn render(template: &str, object: &Value) -> Result<String> {
    let mut output = BoundedText::default();
    fill(&parse(template)?, object, &mut output, 0)?;
    Ok(output.text)
}

/// Returns the values at a path such as `.items[*].metadata.labels.example\.com/tier`, which may
/// be in braces and may lack the first dot. An index that is out of bounds selects nothing.
pub(crate) fn select<'v>(object: &'v Value, path: &str) -> Result<Vec<&'v Value>> {
    let path = path.trim_matches(['{', '}']);
    match follow(object, path, &BoundedText::default(), 0) {
        Ok(selected) => Ok(selected),
        Err(PathError::OutOfBounds { .. }) => Ok(Vec::new()),
        Err(PathError::Other(error)) => Err(error),
    }
}

/// Why a path cannot be followed.
enum PathError {
    OutOfBounds { index: String, length: usize },
    Other(Error),
}

impl From<Error> for PathError {
    fn from(error: Error) -> PathError {
        PathError::Other(error)
    }
}

impl From<PathError> for Error {
    fn from(error: PathError) -> Error {
        match error {
            PathError::OutOfBounds { index, length } => Error::client(format!(
                "error executing jsonpath: array index out of bounds: index {index}, length \
                 {length}"
            )),
            PathError::Other(error) => error,
        }
    }
}

/// The values at a path, in the order in which they are printed.
type Selected<'v> = std::result::Result<Vec<&'v Value>, PathError>;

/// A text, and the action in braces that follows it.
struct Piece<'t> {
    text: &'t str,
    action: &'t str,
}

fn parse(mut template: &str) -> Result<Vec<Piece<'_>>> {
    let mut pieces = Vec::new();
    while let Some((text, rest)) = template.split_once('{') {
        let end = find_unquoted(rest, "}").ok_or_else(|| parse_error("unclosed action"))?;
        let action = rest[..end].trim();
        pieces.push(Piece { text, action });
        template = &rest[end + 1..];
    }
    // No action follows the last text, so it gets one that prints nothing.
    pieces.push(Piece {
        text: template,
        action: "\"\"",
    });
    Ok(pieces)
}

fn fill(mut pieces: &[Piece], object: &Value, output: &mut BoundedText, depth: usize) -> Result {
    while let [Piece { text, action }, rest @ ..] = pieces {
        output.push(text)?;
        pieces = rest;

        if let Some(path) = action.strip_prefix("range ") {
            let (body, after) = rest.split_at(range_length(rest));
            for element in follow(object, path.trim(), output, depth + 1)? {
                fill(body, element, output, depth + 1)?;
            }
            pieces = after;
        } else if let Some(constant) = literal(action) {
            output.push(&plain(&constant))?;
        } else if *action != "end" {
            let selected = follow(object, action, output, depth)?;
            let words: Vec<_> = selected.into_iter().map(plain).collect();
            output.push(&words.join(" "))?;
        }
    }
    Ok(())
}

/// Returns how many of the pieces after a `range` belong to it. Without an `end`, all do.
fn range_length(pieces: &[Piece]) -> usize {
    let mut nested = 0;
    for (index, piece) in pieces.iter().enumerate() {
        match piece.action {
            "end" if nested == 0 => return index + 1,
            "end" => nested -= 1,
            action if action.starts_with("range ") => nested += 1,
            _ => {}
        }
    }
    pieces.len()
}

/// Follows a path step by step. Each step is `..`, `[subscript]` or `.name`, and applies to all
/// that the steps before it have selected.
fn follow<'v>(object: &'v Value, path: &str, output: &BoundedText, depth: usize) -> Selected<'v> {
    if depth > MAX_DEPTH {
        return Err(parse_error("it is nested too deeply").into());
    }
    let mut selected = vec![object];
    let mut rest = path.trim_start_matches(['$', '@']);
    while !rest.is_empty() {
        if let Some(tail) = rest.strip_prefix("..") {
            for parent in std::mem::take(&mut selected) {
                push_with_descendants(parent, &mut selected);
                output.spend(selected.len())?;
            }
            rest = tail;
        } else if let Some(tail) = rest.strip_prefix('[') {
            let (subscript, tail) = split_subscript(tail)?;
            selected = match subscript.strip_prefix("?(") {
                Some(test) => filter(&selected, test, output, depth)?,
                None => union(&selected, subscript, output, depth)?,
            };
            rest = tail;
        } else {
            let (name, tail) = split_name(rest.strip_prefix('.').unwrap_or(rest));
            if name.contains([' ', '(']) {
                return Err(Error::not_simulated(format!("{{{path}}}")).into());
            }
            selected = children_named(selected, name);
            rest = tail;
        }
        output.spend(selected.len() * VISIT_COST)?;
    }
    Ok(selected)
}

/// Splits what follows a `[` into the subscript and the rest of the path. The closing `]`, or the
/// `)]` of a filter, is in neither.
fn split_subscript(text: &str) -> Result<(&str, &str)> {
    let closing = if text.starts_with("?(") { ")]" } else { "]" };
    let end = find_unquoted(text, closing).ok_or_else(|| parse_error("unterminated array"))?;
    Ok((&text[..end], &text[end + closing.len()..]))
}

/// Splits before the first `.` or `[` that is not escaped.
fn split_name(text: &str) -> (&str, &str) {
    let end = text
        .match_indices(['.', '['])
        .map(|(offset, _)| offset)
        .find(|&offset| !text[..offset].ends_with('\\'));
    text.split_at(end.unwrap_or(text.len()))
}

/// Returns a field of each parent that has it. `*` stands for all children, and `""` for itself.
fn children_named<'v>(parents: Vec<&'v Value>, name: &str) -> Vec<&'v Value> {
    match name {
        "" => parents,
        "*" => parents.into_iter().flat_map(children).collect(),
        _ => {
            let name = name.replace('\\', "");
            let parents = parents.into_iter();
            parents.filter_map(|parent| parent.get(&name)).collect()
        }
    }
}

fn children(parent: &Value) -> impl Iterator<Item = &Value> {
    let fields = parent.fields("").map(|(_, child)| child);
    parent.items("").iter().chain(fields)
}

fn push_with_descendants<'v>(parent: &'v Value, selected: &mut Vec<&'v Value>) {
    selected.push(parent);
    for child in children(parent) {
        push_with_descendants(child, selected);
    }
}

/// Returns the elements that pass a test such as `@.name == "a"`. A lone path only has to exist.
fn filter<'v>(lists: &[&'v Value], test: &str, output: &BoundedText, depth: usize) -> Selected<'v> {
    let found = ["==", "!=", "<=", ">=", "<", ">"]
        .into_iter()
        .find_map(|operator| Some((operator, find_unquoted(test, operator)?)));
    let (path, comparison) = match found {
        None => (test, None),
        Some((operator, offset)) => {
            let expected = literal(test[offset + operator.len()..].trim())
                .ok_or_else(|| Error::not_simulated(format!("[?({test})]")))?;
            (&test[..offset], Some((operator, expected)))
        }
    };

    let mut selected = Vec::new();
    for element in lists.iter().flat_map(|list| list.items("")) {
        if let Some(actual) = follow(element, path.trim(), output, depth + 1)?.first()
            && comparison
                .as_ref()
                .is_none_or(|(operator, expected)| compare(actual, operator, expected))
        {
            selected.push(element);
        }
    }
    Ok(selected)
}

/// Applies each member of a subscript such as `0,2:4,'a.b'` to each parent.
fn union<'v>(
    parents: &[&'v Value],
    members: &str,
    output: &BoundedText,
    depth: usize,
) -> Selected<'v> {
    const QUOTES: [char; 2] = ['\'', '"'];
    let mut selected = Vec::new();
    for member in members.split(',').map(str::trim) {
        for parent in parents {
            let elements = parent.items("");
            let length = elements.len();
            if let Some(quoted) = member.strip_prefix(QUOTES) {
                let path = quoted.trim_end_matches(QUOTES);
                selected.extend(follow(parent, path, output, depth + 1)?);
            } else if member == "*" {
                selected.extend(elements);
            } else if let Some((start, end)) = member.split_once(':') {
                let end = parse_index(end, length)?.unwrap_or(length).min(length);
                let start = parse_index(start, length)?.unwrap_or(0);
                selected.extend(elements.get(start..end).unwrap_or_default());
            } else if let Some(element) = elements.get(parse_index(member, length)?.unwrap_or(0)) {
                selected.push(element);
            } else {
                let index = member.into();
                return Err(PathError::OutOfBounds { index, length });
            }
            output.spend(selected.len())?;
        }
    }
    Ok(selected)
}

/// Parses an index into a list of this length, or returns `None` if it is left open. A negative one
/// counts from the end. The result may be out of bounds.
fn parse_index(text: &str, length: usize) -> Result<Option<usize>> {
    if text.is_empty() || text == "*" {
        return Ok(None);
    }
    match text.parse::<isize>() {
        Ok(index @ ..0) => Ok(Some(length.wrapping_add_signed(index))),
        Ok(index) => Ok(Some(index.unsigned_abs())),
        Err(_) => Err(parse_error(&format!("invalid array index {text}"))),
    }
}
