//! Finds the actions of a Go template, and how they nest. Pipelines stay text until they run.
//!
//! Source: the Go package `text/template/parse`.

use crate::error::Result;
use crate::template::{MAX_DEPTH, find_unquoted, parse_error};

pub(super) enum Node<'t> {
    Text(&'t str),
    /// What is between `{{` and `}}`.
    Action(&'t str),
    Control(Control<'t>),
}

/// `{{KEYWORD pipeline}} body {{else}} otherwise {{end}}`.
pub(super) struct Control<'t> {
    pub(super) kind: ControlKind,
    pub(super) pipeline: &'t str,
    pub(super) body: Vec<Node<'t>>,
    pub(super) otherwise: Vec<Node<'t>>,
}

pub(super) enum ControlKind {
    If,
    With,
    Range,
}

/// Parses a whole template. Rejects an unclosed action, and an `end` too many or too few.
pub(super) fn template(mut text: &str) -> Result<Vec<Node<'_>>> {
    match list(&mut text, 0)? {
        (nodes, None) => Ok(nodes),
        (_, Some(closing)) => Err(parse_error(&format!("unexpected {{{{{closing}}}}}"))),
    }
}

/// Consumes `rest` up to an `end` or an `else`. Returns the nodes, and that action unless the text
/// has ended first.
fn list<'t>(rest: &mut &'t str, depth: usize) -> Result<(Vec<Node<'t>>, Option<&'t str>)> {
    let mut nodes = Vec::new();
    while let Some((mut text, tail)) = rest.split_once("{{") {
        let end = find_unquoted(tail, "}}").ok_or_else(|| parse_error("unclosed action"))?;
        let action = &tail[..end];
        *rest = &tail[end + 2..];

        // `{{- ` and ` -}}` remove the white space beside them.
        if action.starts_with("- ") {
            text = text.trim_end();
        }
        if action.ends_with(" -") {
            *rest = rest.trim_start();
        }
        let action = action
            .trim_start_matches("- ")
            .trim_end_matches(" -")
            .trim();

        nodes.push(Node::Text(text));
        let (keyword, _) = split_keyword(action);
        match keyword {
            "end" | "else" => return Ok((nodes, Some(action))),
            "if" | "range" | "with" => nodes.push(control(action, rest, depth + 1)?),
            _ => nodes.push(Node::Action(action)),
        }
    }
    nodes.push(Node::Text(std::mem::take(rest)));
    Ok((nodes, None))
}

/// Consumes `rest` up to the `end` of the construct that `action` opens.
fn control<'t>(action: &'t str, rest: &mut &'t str, depth: usize) -> Result<Node<'t>> {
    let (keyword, pipeline) = split_keyword(action);
    if pipeline.is_empty() || depth > MAX_DEPTH {
        return Err(parse_error(&format!("unexpected {action}")));
    }
    let kind = match keyword {
        "if" => ControlKind::If,
        "with" => ControlKind::With,
        _ => ControlKind::Range,
    };

    let (body, closing) = list(rest, depth)?;
    let chained = closing.and_then(|closing| closing.strip_prefix("else "));
    let (otherwise, closing) = match (closing, chained) {
        (Some("else"), _) => list(rest, depth)?,
        // `else if` opens a construct that shares its `end` with this one.
        (_, Some(action)) => (vec![control(action, rest, depth + 1)?], Some("end")),
        _ => (Vec::new(), closing),
    };
    if closing != Some("end") {
        return Err(parse_error("unexpected EOF"));
    }
    Ok(Node::Control(Control {
        kind,
        pipeline,
        body,
        otherwise,
    }))
}

/// Splits off the first word, which needs no space after it, as in `range.items`.
fn split_keyword(action: &str) -> (&str, &str) {
    let end = action.find(|character: char| !character.is_alphanumeric());
    action.split_at(end.unwrap_or(action.len()))
}
