//! Go templates with `range`, `if`, `with`, variables, pipelines and the common functions.
//!
//! Source: the Go package `text/template`.
//!
//! Not modeled: `define`, `template`, `block`, `break`, `continue`, comments, and assigning to a
//! variable with `=`.

mod builtins;
mod parse;

use super::{BoundedText, MAX_DEPTH, find_unquoted, literal, parse_error, unquoted};
use crate::error::{Error, Result};
use crate::json::{JsonExt, plain};
use parse::{Control, ControlKind, Node};
use serde_json::Value;
use std::borrow::Cow;

/// A callback that adds functions to a template. It takes a function's name and arguments, and
/// returns the result, or `None` if it does not know the name.
pub(crate) type Functions<'f> = &'f dyn Fn(&str, &[&Value]) -> Option<Value>;

/// A part of the object, which is cheap to clone, or a value that the template has computed.
type Datum<'v> = Cow<'v, Value>;

/// Fills a template. `functions` is given only for this crate's own templates, in which a missing
/// value prints as empty.
pub(crate) fn render(
    template: &str,
    object: &Value,
    functions: Option<Functions<'_>>,
) -> Result<String> {
    let nodes = parse::template(template)?;
    let mut renderer = Renderer {
        output: BoundedText::default(),
        variables: vec![("$", Cow::Borrowed(object))],
        functions,
    };
    renderer.run(&nodes, &Cow::Borrowed(object))?;
    Ok(renderer.output.text)
}

/// Formats a value as Go's `%v` does, except that null is empty.
pub(crate) fn format(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Array(elements) => {
            let elements: Vec<_> = elements.iter().map(format).collect();
            format!("[{}]", elements.join(" "))
        }
        Value::Object(fields) => {
            let pairs: Vec<_> = fields
                .iter()
                .map(|(key, field)| format!("{key}:{}", format(field)))
                .collect();
            format!("map[{}]", pairs.join(" "))
        }
        _ => plain(value),
    }
}

/// An action such as `$key, $name := .pipeline`. A variable that it does not declare is `""`.
struct Declaration<'t> {
    key: &'t str,
    name: &'t str,
    pipeline: &'t str,
}

impl<'t> Declaration<'t> {
    fn parse(action: &'t str) -> Declaration<'t> {
        let (names, pipeline) = match find_unquoted(action, ":=") {
            Some(offset) => (&action[..offset], &action[offset + 2..]),
            None => ("", action),
        };
        let mut names = names.rsplit(',').map(str::trim);
        let name = names.next().unwrap_or_default();
        let key = names.next().unwrap_or_default();
        Declaration {
            key,
            name,
            pipeline,
        }
    }
}

/// Runs the nodes of a template. In its methods, `dot` is what `.` stands for.
struct Renderer<'t, 'v, 'f> {
    output: BoundedText,
    /// The variables in scope, innermost last.
    variables: Vec<(&'t str, Datum<'v>)>,
    functions: Option<Functions<'f>>,
}

impl<'t, 'v> Renderer<'t, 'v, '_> {
    /// Runs a list of nodes, which is also the scope of the variables that they declare.
    fn run(&mut self, nodes: &[Node<'t>], dot: &Datum<'v>) -> Result {
        let outer_variables = self.variables.len();
        for node in nodes {
            match node {
                Node::Text(text) => self.output.push(text)?,
                Node::Action(action) => self.run_action(action, dot)?,
                Node::Control(control) => self.run_control(control, dot)?,
            }
        }
        self.variables.truncate(outer_variables);
        Ok(())
    }

    /// Prints the result of a pipeline, or gives it to the variable that the action declares.
    fn run_action(&mut self, action: &'t str, dot: &Datum<'v>) -> Result {
        let Declaration { name, pipeline, .. } = Declaration::parse(action);
        let result = self.pipeline(pipeline, dot, 0)?;
        if !name.is_empty() {
            self.variables.push((name, result));
            Ok(())
        } else if result.is_null() && self.functions.is_none() {
            self.output.push("<no value>")
        } else {
            self.output.push(&format(&result))
        }
    }

    fn run_control(&mut self, control: &Control<'t>, dot: &Datum<'v>) -> Result {
        let declaration = Declaration::parse(control.pipeline);
        let subject = self.pipeline(declaration.pipeline, dot, 0)?;
        self.variables.push((declaration.name, subject.clone()));

        if !is_true(&subject) {
            return self.run(&control.otherwise, dot);
        }
        match control.kind {
            ControlKind::If => self.run(&control.body, dot),
            ControlKind::With => self.run(&control.body, &subject),
            ControlKind::Range => self.run_range(&control.body, &declaration, &subject),
        }
    }

    /// Runs `body` for each element of a list, or for each field of a mapping.
    fn run_range(
        &mut self,
        body: &[Node<'t>],
        declaration: &Declaration<'t>,
        collection: &Datum<'v>,
    ) -> Result {
        let indexes = (0..collection.items("").len()).map(Value::from);
        let names = collection.fields("").map(|(name, _)| name.as_str().into());
        let outer_variables = self.variables.len();
        for key in indexes.chain(names) {
            let element = child(collection, &key);
            self.variables.push((declaration.key, Cow::Owned(key)));
            self.variables.push((declaration.name, element.clone()));
            self.run(body, &element)?;
            self.variables.truncate(outer_variables);
        }
        Ok(())
    }

    /// Evaluates `a | f b`, in which the result of each command is the last argument of the next.
    fn pipeline(&self, text: &str, dot: &Datum<'v>, depth: usize) -> Result<Datum<'v>> {
        if depth > MAX_DEPTH {
            return Err(parse_error("an action is nested too deeply"));
        }
        self.output.spend(text.len())?;

        let mut result = None;
        for command in split(text, b'|') {
            let words = split(command, b' ');
            let is_call = words[0].starts_with(char::is_alphabetic) && literal(words[0]).is_none();
            let operands = if is_call { &words[1..] } else { &words[..] };

            let mut arguments = Vec::new();
            for word in operands {
                arguments.push(self.operand(word, dot, depth)?);
            }
            arguments.extend(result);
            result = Some(if is_call {
                self.call(words[0], &arguments)?
            } else {
                arguments.swap_remove(0)
            });
        }
        result.ok_or_else(|| parse_error("missing value for command"))
    }

    /// Evaluates a literal, `.path`, `$variable.path` or `(pipeline).path`.
    fn operand(&self, word: &str, dot: &Datum<'v>, depth: usize) -> Result<Datum<'v>> {
        if let Some(constant) = literal(word) {
            return Ok(Cow::Owned(constant));
        }
        let (root, path) = if let Some(rest) = word.strip_prefix('(')
            && let Some((inner, path)) = rest.rsplit_once(')')
        {
            (self.pipeline(inner, dot, depth + 1)?, path)
        } else if word.starts_with('.') {
            (dot.clone(), word)
        } else {
            let (name, path) = word.split_once('.').unwrap_or((word, ""));
            (self.variable(name)?, path)
        };

        let names = path.split('.').filter(|name| !name.is_empty());
        Ok(names.fold(root, |parent, name| child(&parent, &name.into())))
    }

    fn variable(&self, name: &str) -> Result<Datum<'v>> {
        match self.variables.iter().rfind(|(own, _)| *own == name) {
            Some((_, datum)) => Ok(datum.clone()),
            None => Err(parse_error(&format!("undefined variable \"{name}\""))),
        }
    }

    /// Calls one of Go's functions or of ours. Any other is not simulated.
    fn call(&self, name: &str, arguments: &[Datum<'v>]) -> Result<Datum<'v>> {
        if let Some(selected) = builtins::select(name, arguments) {
            return Ok(selected);
        }

        let arguments: Vec<&Value> = arguments.iter().map(Cow::as_ref).collect();
        let result = builtins::compute(name, &arguments)?
            .or_else(|| self.functions?(name, &arguments))
            .ok_or_else(|| Error::not_simulated(format!("{{{{{name}}}}}")))?;
        self.output.spend(result.text("").len())?;
        Ok(Cow::Owned(result))
    }
}

/// Returns whether `if` takes a value for true, which is whenever it is not zero or empty.
fn is_true(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(is_set) => *is_set,
        Value::Number(_) => value != 0,
        Value::String(_) | Value::Array(_) | Value::Object(_) => length(value) > 0,
    }
}

/// Returns the number of bytes, elements or fields, or 0 for any other value.
fn length(value: &Value) -> usize {
    match value {
        Value::String(text) => text.len(),
        Value::Array(elements) => elements.len(),
        Value::Object(fields) => fields.len(),
        _ => 0,
    }
}

/// Returns a field or an element, which is copied only if its parent is not part of the object.
fn child<'v>(parent: &Datum<'v>, key: &Value) -> Datum<'v> {
    fn get<'v>(parent: &'v Value, key: &Value) -> &'v Value {
        match key.as_u64() {
            Some(index) => &parent[index as usize],
            None => &parent[key.text("")],
        }
    }
    match parent {
        Cow::Borrowed(parent) => Cow::Borrowed(get(parent, key)),
        Cow::Owned(parent) => Cow::Owned(get(parent, key).clone()),
    }
}

/// Splits at a separator, except within quotes or parentheses. No piece is blank.
fn split(text: &str, separator: u8) -> Vec<&str> {
    let mut pieces = Vec::new();
    let mut start = 0;
    let mut depth = 0_usize;
    for (offset, byte) in unquoted(text) {
        match byte {
            b'(' => depth += 1,
            b')' => depth = depth.saturating_sub(1),
            _ if byte == separator && depth == 0 => {
                pieces.push(text[start..offset].trim());
                start = offset + 1;
            }
            _ => {}
        }
    }
    pieces.push(text[start..].trim());
    pieces.retain(|piece| !piece.is_empty());
    pieces
}
