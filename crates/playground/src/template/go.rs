//! Go templates with `range`, `if`, `with`, variables, pipelines and the common functions.
//!
//! Source: the Go package `text/template`.

use super::{MAX_DEPTH, Output, compare, find_unquoted, literal, parse_error, unquoted};
use crate::error::{Error, Result};
use crate::json::{JsonExt, plain};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;
use std::borrow::Cow;

/// Further functions. It returns `None` for a name that it does not know.
pub(crate) type Functions<'f> = &'f dyn Fn(&str, &[&Value]) -> Option<Value>;

enum Node<'t> {
    Text(&'t str),
    Action(&'t str),
    /// `if`, `range` or `with`, its pipeline, its body, and what follows `else`.
    Block(&'t str, &'t str, Vec<Node<'t>>, Vec<Node<'t>>),
}

/// Fills a template. With `functions` it is one of ours, in which a missing value is empty.
pub(crate) fn render(
    template: &str,
    object: &Value,
    functions: Option<Functions<'_>>,
) -> Result<String> {
    let (nodes, end) = parse(&mut &*template, 0)?;
    if !end.is_empty() {
        return Err(parse_error(&format!("unexpected {{{{{end}}}}}")));
    }
    let mut renderer = Renderer {
        output: Output::default(),
        variables: vec![("$", Cow::Borrowed(object))],
        functions,
    };
    renderer
        .run(&nodes, &Cow::Borrowed(object))
        .map(|()| renderer.output.text)
}

/// Parses up to an `end` or an `else`, and returns that action.
fn parse<'t>(rest: &mut &'t str, depth: usize) -> Result<(Vec<Node<'t>>, &'t str)> {
    let mut nodes = Vec::new();
    while let Some((text, tail)) = rest.split_once("{{") {
        let end = find_unquoted(tail, "}}").ok_or_else(|| parse_error("unclosed action"))?;
        let (action, tail) = (&tail[..end], &tail[end + 2..]);
        nodes.push(Node::Text(if action.starts_with("- ") {
            text.trim_end()
        } else {
            text
        }));
        *rest = if action.ends_with(" -") {
            tail.trim_start()
        } else {
            tail
        };
        let action = action
            .trim_start_matches("- ")
            .trim_end_matches(" -")
            .trim();
        match split_keyword(action).0 {
            "end" | "else" => return Ok((nodes, action)),
            "if" | "range" | "with" => nodes.push(block(action, rest, depth + 1)?),
            _ => nodes.push(Node::Action(action)),
        }
    }
    nodes.push(Node::Text(std::mem::take(rest)));
    Ok((nodes, ""))
}

/// Splits off the first word, which needs no space after it, as in `range.items`.
fn split_keyword(action: &str) -> (&str, &str) {
    action.split_at(
        action
            .find(|it: char| !it.is_alphanumeric())
            .unwrap_or(action.len()),
    )
}

fn block<'t>(action: &'t str, rest: &mut &'t str, depth: usize) -> Result<Node<'t>> {
    let (keyword, pipeline) = Some(split_keyword(action))
        .filter(|it| !it.1.is_empty() && depth <= MAX_DEPTH)
        .ok_or_else(|| parse_error(&format!("unexpected {action}")))?;
    let (body, otherwise, end) = match parse(rest, depth)? {
        (body, "else") => parse(rest, depth).map(|(otherwise, end)| (body, otherwise, end))?,
        (body, end) => match end.strip_prefix("else ") {
            Some(action) => (body, vec![block(action, rest, depth + 1)?], "end"),
            None => (body, Vec::new(), end),
        },
    };
    if end == "end" {
        Ok(Node::Block(keyword, pipeline, body, otherwise))
    } else {
        Err(parse_error("unexpected EOF"))
    }
}

struct Renderer<'t, 'v, 'f> {
    output: Output,
    variables: Vec<(&'t str, Cow<'v, Value>)>,
    functions: Option<Functions<'f>>,
}

fn is_true(value: &Value) -> bool {
    !(value.is_null()
        || value == false
        || value == 0
        || value == ""
        || (!is_scalar(value) && length(value) == 0))
}

fn is_scalar(value: &Value) -> bool {
    !value.is_array() && !value.is_object()
}

fn length(value: &Value) -> usize {
    value.text("").len() + value.items("").len() + value.as_object().map_or(0, |it| it.len())
}

/// Formats a value as Go's `%v` does.
pub(crate) fn format(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Array(items) => format!("[{}]", Vec::from_iter(items.iter().map(format)).join(" ")),
        Value::Object(fields) => format!(
            "map[{}]",
            Vec::from_iter(
                fields
                    .iter()
                    .map(|(key, it)| format!("{key}:{}", format(it)))
            )
            .join(" ")
        ),
        _ => plain(value),
    }
}

/// Returns a field or an item, which is copied only if its parent is not part of the object.
fn child<'v>(parent: &Cow<'v, Value>, key: &Value) -> Cow<'v, Value> {
    fn get<'v>(parent: &'v Value, key: &Value) -> &'v Value {
        key.as_u64()
            .map_or_else(|| &parent[key.text("")], |index| &parent[index as usize])
    }
    match parent {
        Cow::Borrowed(parent) => Cow::Borrowed(get(parent, key)),
        Cow::Owned(parent) => Cow::Owned(get(parent, key).clone()),
    }
}

/// Splits at a separator, except within quotes or parentheses.
fn split(text: &str, separator: u8) -> Vec<&str> {
    let (mut pieces, mut start, mut depth) = (Vec::new(), 0, 0_usize);
    for (index, byte) in unquoted(text) {
        match byte {
            b'(' => depth += 1,
            b')' => depth = depth.saturating_sub(1),
            _ if byte == separator && depth == 0 => {
                pieces.push(&text[start..index]);
                start = index + 1;
            }
            _ => {}
        }
    }
    pieces
        .into_iter()
        .chain([&text[start..]])
        .map(str::trim)
        .filter(|it| !it.is_empty())
        .collect()
}

impl<'t, 'v> Renderer<'t, 'v, '_> {
    #[expect(
        clippy::ptr_arg,
        reason = "cloning a borrowed `Cow` does not copy the document"
    )]
    fn run(&mut self, nodes: &[Node<'t>], dot: &Cow<'v, Value>) -> Result {
        let scope = self.variables.len();
        for node in nodes {
            let (Node::Action(action) | Node::Block(_, action, ..)) = node else {
                if let Node::Text(text) = node {
                    self.output.push(text)?;
                }
                continue;
            };
            let (names, pipeline) = find_unquoted(action, ":=")
                .map_or(("", *action), |at| (&action[..at], &action[at + 2..]));
            let mut names = names.rsplit(',').map(str::trim);
            let value = self.pipeline(pipeline, dot, 0)?;
            let name = names.next().unwrap_or_default();
            let key_name = names.next().unwrap_or_default();
            self.variables.push((name, value.clone()));
            match node {
                Node::Block(.., otherwise) if !is_true(&value) => self.run(otherwise, dot)?,
                Node::Block("if", _, body, _) => self.run(body, dot)?,
                Node::Block("with", _, body, _) => self.run(body, &value)?,
                Node::Block(_, _, body, _) => {
                    for key in (0..value.items("").len())
                        .map(Value::from)
                        .chain(value.fields("").map(|it| it.0.as_str().into()))
                    {
                        let item = child(&value, &key);
                        self.variables
                            .extend([(key_name, Cow::Owned(key)), (name, item.clone())]);
                        self.run(body, &item)?;
                        self.variables.truncate(self.variables.len() - 2);
                    }
                }
                _ if !name.is_empty() => {}
                _ if value.is_null() && self.functions.is_none() => {
                    self.output.push("<no value>")?
                }
                _ => self.output.push(&format(&value))?,
            }
        }
        self.variables.truncate(scope);
        Ok(())
    }

    fn pipeline(&self, text: &str, dot: &Cow<'v, Value>, depth: usize) -> Result<Cow<'v, Value>> {
        if depth > MAX_DEPTH {
            return Err(parse_error("an action is nested too deeply"));
        }
        self.output.spend(text.len())?;
        let mut previous = None;
        for command in split(text, b'|') {
            let words = split(command, b' ');
            let is_call = words[0].starts_with(char::is_alphabetic) && literal(words[0]).is_none();
            let operands = words[is_call.into()..]
                .iter()
                .map(|word| self.operand(word, dot, depth));
            let mut arguments = operands
                .chain(previous.map(Ok))
                .collect::<Result<Vec<_>>>()?;
            previous = Some(if is_call {
                self.call(words[0], arguments)?
            } else {
                arguments.swap_remove(0)
            });
        }
        previous.ok_or_else(|| parse_error("missing value for command"))
    }

    fn operand(&self, word: &str, dot: &Cow<'v, Value>, depth: usize) -> Result<Cow<'v, Value>> {
        let (base, path) = match (
            literal(word),
            word.strip_prefix('(').and_then(|it| it.rsplit_once(')')),
        ) {
            (Some(value), _) => return Ok(Cow::Owned(value)),
            (_, Some((inner, path))) => (self.pipeline(inner, dot, depth + 1)?, path),
            _ if word.starts_with('.') => (dot.clone(), word),
            _ => {
                let (name, path) = word.split_once('.').unwrap_or((word, ""));
                let found = self.variables.iter().rfind(|it| it.0 == name);
                (
                    found
                        .ok_or_else(|| parse_error(&format!("undefined variable \"{name}\"")))?
                        .1
                        .clone(),
                    path,
                )
            }
        };
        Ok(path
            .split('.')
            .filter(|it| !it.is_empty())
            .fold(base, |parent, name| child(&parent, &name.into())))
    }

    fn call(&self, name: &str, arguments: Vec<Cow<'v, Value>>) -> Result<Cow<'v, Value>> {
        let values = Vec::from_iter(arguments.iter().map(|it| &**it));
        let result: Value = match (name, &values[..]) {
            ("and" | "or", [.., _]) => {
                return Ok(arguments
                    .iter()
                    .find(|it| is_true(it) == (name == "or"))
                    .unwrap_or(&arguments[values.len() - 1])
                    .clone());
            }
            ("index", [_, keys @ ..]) => {
                return Ok(keys
                    .iter()
                    .fold(arguments[0].clone(), |parent, key| child(&parent, key)));
            }
            ("not", [value]) => (!is_true(value)).into(),
            ("len", [value]) => length(value).into(),
            ("eq", [left, others @ ..]) => others.contains(left).into(),
            ("ne", [left, right]) => (left != right).into(),
            ("lt" | "le" | "gt" | "ge", [left, right]) => compare(left, name, right).into(),
            ("print", _) => String::from_iter(values.iter().map(|it| format(it))).into(),
            ("println", _) => {
                (Vec::from_iter(values.iter().map(|it| format(it))).join(" ") + "\n").into()
            }
            ("printf", [template, values @ ..]) => printf(template.text(""), values)?.into(),
            ("base64decode", [text]) => {
                String::from_utf8_lossy(&STANDARD.decode(text.text("")).map_err(Error::client)?)
                    .into()
            }
            _ => self
                .functions
                .and_then(|call| call(name, &values))
                .ok_or_else(|| Error::not_simulated(format!("{{{{{name}}}}}")))?,
        };
        self.output
            .spend(result.text("").len())
            .map(|()| Cow::Owned(result))
    }
}

/// Supports `%s`, `%d` and `%v`, with a width.
fn printf(template: &str, values: &[&Value]) -> Result<String> {
    let mut pieces = template.split('%');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for (piece, value) in pieces.zip(
        values
            .iter()
            .map(|it| format(it))
            .chain(std::iter::repeat(String::new())),
    ) {
        let (width, rest) = piece.split_once(['s', 'd', 'v']).unwrap_or(("?", ""));
        let width: i8 = if width.is_empty() {
            0
        } else {
            width
                .parse()
                .map_err(|_| Error::not_simulated(format!("printf %{piece}")))?
        };
        let columns = usize::from(width.unsigned_abs());
        text += &if width < 0 {
            format!("{value:<columns$}{rest}")
        } else {
            format!("{value:>columns$}{rest}")
        };
    }
    Ok(text)
}
