//! Reads and evaluates `rules.txt`, which describes its own format.

use crate::json::{JsonExt, plain};
use crate::store::schema::{STRUCTS, Type};
use regex_lite::Regex;
use serde_json::Value;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::sync::LazyLock;
use tsunagu_model::cluster::Quantity;

/// The number of errors that are reported for one object.
const MAX_ERRORS: usize = 30;

/// A path such as `ports[*].name`.
type Path = &'static str;

pub(super) struct Rule {
    pub(super) fields: Vec<Path>,
    pub(super) conditions: Vec<Condition>,
    pub(super) action: Action,
}

pub(super) struct Condition {
    /// It holds if one of these passes the test. Without any, the rule's field is tested.
    pub(super) fields: Vec<Path>,
    test: Test,
    is_negated: bool,
}

enum Test {
    IsSet,
    IsRepeated,
    IsOneOf(&'static str),
    Matches(Regex),
    Compares(Ordering, &'static str),
    IsLonger(usize),
}

pub(super) enum Action {
    Default(&'static str),
    Set(&'static str),
    Require(&'static str),
    OneOf(Vec<&'static str>),
    Use(&'static str),
    Report(&'static str),
    Skip,
    Refuse,
}

/// The rules by the name of their type or group, after those that follow from the schema.
pub(super) static RULES: LazyLock<BTreeMap<&str, Vec<Rule>>> = LazyLock::new(|| {
    let (mut sections, mut names) = (BTreeMap::<_, Vec<_>>::new(), "");
    for line in include_str!("rules.txt").lines() {
        match line.strip_prefix("  ") {
            _ if line.trim_start().starts_with('#') => {}
            Some(rule) => (names.split(' '))
                .for_each(|name| sections.entry(name).or_default().push(Rule::parse(rule))),
            None => names = line,
        }
    }
    for name in STRUCTS.keys() {
        add_schema_rules(Type(name), sections.entry(name).or_default());
    }
    sections
});

/// Adds the required fields and the enumerations for which there is no rule yet.
fn add_schema_rules(ty: Type, rules: &mut Vec<Rule>) {
    let mut added = Vec::new();
    for (name, field) in ty.fields() {
        let mut required = field.is_required.then_some(Action::Require(""));
        let mut values = (!field.values.is_empty()).then(|| Action::OneOf(field.values.clone()));
        for rule in rules.iter().filter(|it| it.fields.contains(&name)) {
            match rule.action {
                Action::Require(_) => required = None,
                Action::OneOf(_) | Action::Skip => (required, values) = (None, None),
                _ => {}
            }
        }
        added.extend(required.into_iter().chain(values).map(|action| Rule {
            fields: vec![name],
            conditions: Vec::new(),
            action,
        }));
    }
    rules.splice(..0, added);
}

impl Rule {
    fn parse(line: &'static str) -> Rule {
        let (head, action) = line.split_once(": ").expect("a rule has an action");
        let (fields, conditions) = head.split_once(" if ").unwrap_or((head, ""));
        Rule {
            fields: fields.split(',').collect(),
            conditions: conditions
                .split_whitespace()
                .map(Condition::parse)
                .collect(),
            action: match action.split_once(' ').unwrap_or((action, "")) {
                ("default", value) => Action::Default(value),
                ("set", value) => Action::Set(value),
                ("required", detail) => Action::Require(detail),
                ("oneOf", values) => Action::OneOf(values.split('|').collect()),
                ("use", group) => Action::Use(group),
                ("skip", _) => Action::Skip,
                ("refuse", _) => Action::Refuse,
                _ => Action::Report(action),
            },
        }
    }

    /// Returns whether the conditions hold for a field of `parent`. `seen` has the earlier values.
    fn applies(&self, parent: &Value, value: &Value, seen: &mut BTreeSet<String>) -> bool {
        self.conditions.iter().all(|condition| {
            let others = condition.fields.iter().map(|it| lookup(parent, it));
            let mut values = others.chain(condition.fields.is_empty().then_some(value));
            values.any(|it| condition.test.passes(parent, it, seen)) != condition.is_negated
        })
    }
}

impl Condition {
    fn parse(word: &'static str) -> Condition {
        let text = word.trim_start_matches('!');
        let (fields, test) = text.split_at(
            text.find(['=', '~', '<', '>', '#', '@'])
                .unwrap_or(text.len()),
        );
        Condition {
            fields: fields.split_terminator(',').collect(),
            is_negated: word != text,
            test: match test.split_at_checked(1) {
                None => Test::IsSet,
                Some(("=", values)) => Test::IsOneOf(values),
                Some(("~", pattern)) => Test::Matches(Regex::new(pattern).expect(word)),
                Some(("<", bound)) => Test::Compares(Ordering::Less, bound),
                Some((">", bound)) => Test::Compares(Ordering::Greater, bound),
                Some(("#", length)) => Test::IsLonger(length.parse().expect(word)),
                Some(_) => Test::IsRepeated,
            },
        }
    }
}

impl Test {
    fn passes(&self, parent: &Value, value: &Value, seen: &mut BTreeSet<String>) -> bool {
        match self {
            Test::IsSet => !is_blank(value),
            Test::IsRepeated => !seen.insert(plain(value)),
            Test::IsOneOf(values) => {
                (each(value).iter().map(plain)).any(|item| values.split('|').any(|it| it == item))
            }
            Test::Matches(pattern) => value.as_str().is_some_and(|it| pattern.is_match(it)),
            Test::Compares(ordering, bound) => {
                compare(value, &operand(parent, bound)) == Some(*ordering)
            }
            Test::IsLonger(length) => {
                value.text("").len() + value.items("").len() + value.fields("").count() > *length
            }
        }
    }
}

/// Compares two numbers or quantities.
pub(super) fn compare(left: &Value, right: &Value) -> Option<Ordering> {
    let parse = |it| Quantity::parse(&plain(it)).ok();
    Some(parse(left)?.cmp(&parse(right)?))
}

fn is_blank(value: &Value) -> bool {
    value.is_null() || value == ""
}

/// Returns the items of a list, or else the value itself.
fn each(value: &Value) -> &[Value] {
    value
        .as_array()
        .map_or(std::slice::from_ref(value), Vec::as_slice)
}

fn lookup<'v>(parent: &'v Value, path: &str) -> &'v Value {
    let names = path.split(['.', '?']).filter(|it| !it.is_empty());
    names.fold(parent, |value, name| &value[name])
}

/// Evaluates JSON, or the path of a field.
fn operand(parent: &Value, text: &str) -> Value {
    text.parse()
        .unwrap_or_else(|_| lookup(parent, text).clone())
}

/// Appends fields to the path in a message.
pub(super) fn join(path: &str, fields: &str) -> String {
    let joined = [path, ".", fields.trim_matches(['.', '?'])].concat();
    joined.trim_matches('.').into()
}

/// Calls `visit` with each value that a pattern selects, and a function that returns its path.
fn select(
    parent: &Value,
    path: &str,
    pattern: &str,
    visit: &mut dyn FnMut(&Value, &dyn Fn() -> String),
) {
    let Some((head, rest)) = pattern.split_once(['[', '(']) else {
        return visit(lookup(parent, pattern), &|| join(path, pattern));
    };
    let (part, tail) = rest.split_once([']', ')']).unwrap_or_default();
    let collection = lookup(parent, head);
    let items = (0..)
        .map(|it: usize| it.to_string())
        .zip(collection.items(""));
    for (key, item) in items.chain(collection.fields("").map(|(key, it)| (key.clone(), it))) {
        let mut path = join(path, head);
        if pattern[head.len()..].starts_with('[') {
            path += &format!("[{key}]");
        }
        let key = key.into();
        select(if part == "key" { &key } else { item }, &path, tail, visit);
    }
}

/// Runs the `default` and `set` rules of a type or a group, but not those of its fields.
pub(super) fn set_defaults(section: &str, parent: &mut Value) {
    for rule in RULES.get(section).into_iter().flatten() {
        let (Action::Default(new) | Action::Set(new)) = rule.action else {
            continue;
        };
        for field in &rule.fields {
            let old = lookup(parent, field);
            if (old.is_null() || matches!(rule.action, Action::Set(_)))
                && rule.applies(parent, old, &mut BTreeSet::new())
            {
                parent.set(
                    &format!("/{}", field.replace('.', "/")),
                    operand(parent, new),
                );
            }
        }
    }
}

/// What is wrong with an object. Source: apimachinery `pkg/util/validation/field`.
#[derive(Default)]
pub(super) struct Errors {
    /// Each is `PATH: REASON`.
    pub(super) messages: Vec<String>,
    /// The path of a field that is not simulated.
    pub(super) refused: Option<String>,
}

impl Errors {
    /// Adds an error, unless it repeats one or the field is known to be missing.
    pub(super) fn add(&mut self, path: &str, reason: impl Display) {
        let (message, missing) = (
            format!("{path}: {reason}"),
            format!("{path}: Required value"),
        );
        let is_known = |it: &String| *it == message || it.starts_with(&missing);
        if self.messages.len() < MAX_ERRORS && !self.messages.iter().any(is_known) {
            self.messages.push(message);
        }
    }

    pub(super) fn invalid(&mut self, path: &str, value: &Value, detail: impl Display) {
        self.add(path, format!("Invalid value: {value}: {detail}"));
    }

    /// Checks a struct or a list of structs, and everything in it.
    pub(super) fn check_all(&mut self, ty: Type, value: &Value, path: &str) {
        for (index, item) in value.items("").iter().enumerate() {
            self.check_all(ty.item(), item, &format!("{path}[{index}]"));
        }
        let Some(rules) = RULES.get(ty.0) else { return };
        for (name, child) in value
            .fields("")
            .filter(|(_, it)| it.is_object() || it.is_array())
        {
            let skips =
                |it: &Rule| matches!(it.action, Action::Skip) && it.fields.contains(&&**name);
            if let Some(field) = ty
                .field(name)
                .filter(|_| name != "status" && !rules.iter().any(skips))
            {
                self.check_all(field.ty, child, &join(path, name));
            }
        }
        self.check(ty.0, value, path);
        self.check_relations(ty, value, path);
    }

    /// Checks the rules of one type or group.
    pub(super) fn check(&mut self, section: &str, parent: &Value, path: &str) {
        for rule in &RULES[section] {
            let mut seen = BTreeSet::new();
            for field in &rule.fields {
                select(parent, path, field, &mut |value, path| {
                    let empty = (value.is_null() && field.ends_with('?')).then(|| "".into());
                    let value = empty.as_ref().unwrap_or(value);
                    let is_concerned = match rule.action {
                        Action::Require(_) => is_blank(value),
                        _ => !value.is_null(),
                    };
                    if is_concerned && rule.applies(parent, value, &mut seen) {
                        self.act(&rule.action, value, &path());
                    }
                });
            }
        }
    }

    fn act(&mut self, action: &Action, value: &Value, path: &str) {
        match action {
            Action::Default(_) | Action::Set(_) | Action::Skip => {}
            Action::Require("") => self.add(path, "Required value"),
            Action::Require(detail) => self.add(path, format!("Required value: {detail}")),
            Action::OneOf(values) => {
                for item in each(value)
                    .iter()
                    .filter(|it| !values.contains(&it.text("")))
                {
                    let values = values.join("\", \"");
                    self.add(
                        path,
                        format!("Unsupported value: {item}: supported values: \"{values}\""),
                    );
                }
            }
            Action::Use(group) => self.check(group, value, path),
            Action::Report(reason) => match reason.strip_prefix("invalid ") {
                Some(detail) => self.invalid(path, value, detail),
                None => self.add(path, reason.replace("{}", &value.to_string())),
            },
            Action::Refuse => self.refused = Some(path.into()),
        }
    }
}
