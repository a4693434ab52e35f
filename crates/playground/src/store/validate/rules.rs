//! Reads `rules.txt`, which describes its own format and names its source, and evaluates the
//! conditions of its rules. [`checks`](super::checks) and [`defaults`](super::defaults) carry out
//! the actions.

use super::paths::lookup;
use crate::json::plain;
use crate::objects::values::quantity;
use crate::store::schema::{STRUCTS, Type};
use regex_lite::Regex;
use serde_json::Value;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// A path such as `ports[*].name`.
type FieldPattern = &'static str;

/// A line of `rules.txt`. Its action applies to each of its fields for which all conditions hold.
pub(super) struct Rule {
    pub(super) fields: Vec<FieldPattern>,
    pub(super) conditions: Vec<Condition>,
    pub(super) action: Action,
}

pub(super) struct Condition {
    /// The condition holds if any of these fields passes the test. If the list is empty, the rule's
    /// own field is tested.
    pub(super) fields: Vec<FieldPattern>,
    test: Test,
    is_negated: bool,
}

enum Test {
    IsSet,
    IsRepeated,
    /// The alternatives are separated by `|`.
    IsOneOf(&'static str),
    Matches(Regex),
    /// The bound is an [`operand`].
    Compares(Ordering, &'static str),
    /// The length is in bytes, items or entries.
    IsLonger(usize),
}

pub(super) enum Action {
    /// Gives a missing field the value of this [`operand`].
    Default(&'static str),
    /// Gives a field the value of this [`operand`], even if it has one.
    Set(&'static str),
    /// Rejects a blank field with `Required value`. A non-empty string is appended as the detail.
    Require(&'static str),
    OneOf(Vec<&'static str>),
    /// Checks the field against the group of rules with this name in `rules.txt`.
    Use(&'static str),
    /// Rejects the field as an invalid value, with this detail.
    Invalid(&'static str),
    /// Rejects the field with this text as the entire reason, in which `{}` is the value.
    Report(&'static str),
    /// Turns off the checks that the schema has for the field, and those of its type.
    Skip,
    /// The field is not simulated.
    Refuse,
}

/// The rules by the name of their type or group. Each list starts with the rules that the schema
/// implies.
pub(super) static RULES: LazyLock<BTreeMap<&str, Vec<Rule>>> = LazyLock::new(|| {
    let mut sections = parse_sections(include_str!("rules.txt"));
    for name in STRUCTS.keys() {
        let rules = sections.entry(name).or_default();
        let implied = schema_rules(Type(name), rules);
        rules.splice(..0, implied);
    }
    sections
});

impl Rule {
    /// Returns whether the conditions hold for `value`, a field of `parent`. `seen` collects the
    /// values so far, to detect duplicates.
    pub(super) fn applies(
        &self,
        parent: &Value,
        value: &Value,
        seen: &mut BTreeSet<String>,
    ) -> bool {
        self.conditions
            .iter()
            .all(|condition| condition.holds(parent, value, seen))
    }

    pub(super) fn skips(&self, field: &str) -> bool {
        matches!(self.action, Action::Skip) && self.fields.contains(&field)
    }

    /// Parses `FIELD,FIELD if CONDITION CONDITION: ACTION`.
    fn parse(line: &'static str) -> Rule {
        let (head, action) = line.split_once(": ").expect("a rule has an action");
        let (fields, conditions) = head.split_once(" if ").unwrap_or((head, ""));
        Rule {
            fields: fields.split(',').collect(),
            conditions: conditions
                .split_whitespace()
                .map(Condition::parse)
                .collect(),
            action: Action::parse(action),
        }
    }
}

impl Action {
    fn parse(text: &'static str) -> Action {
        match text.split_once(' ').unwrap_or((text, "")) {
            ("default", operand) => Action::Default(operand),
            ("set", operand) => Action::Set(operand),
            ("required", detail) => Action::Require(detail),
            ("oneOf", values) => Action::OneOf(values.split('|').collect()),
            ("use", group) => Action::Use(group),
            ("invalid", detail) => Action::Invalid(detail),
            ("skip", _) => Action::Skip,
            ("refuse", _) => Action::Refuse,
            _ => Action::Report(text),
        }
    }
}

impl Condition {
    fn holds(&self, parent: &Value, own: &Value, seen: &mut BTreeSet<String>) -> bool {
        let passes = if self.fields.is_empty() {
            self.test.passes(parent, own, seen)
        } else {
            let mut values = self.fields.iter().map(|field| lookup(parent, field));
            values.any(|value| self.test.passes(parent, value, seen))
        };
        passes != self.is_negated
    }

    /// Parses `[!][FIELD,FIELD][TEST]`.
    fn parse(word: &'static str) -> Condition {
        let text = word.trim_start_matches('!');
        let test_start = text.find(['=', '~', '<', '>', '#', '@']);
        let (fields, test) = text.split_at(test_start.unwrap_or(text.len()));
        Condition {
            fields: fields.split_terminator(',').collect(),
            test: Test::parse(test),
            is_negated: word.starts_with('!'),
        }
    }
}

impl Test {
    fn passes(&self, parent: &Value, value: &Value, seen: &mut BTreeSet<String>) -> bool {
        match self {
            Test::IsSet => !is_blank(value),
            Test::IsRepeated => !seen.insert(plain(value)),
            Test::IsOneOf(alternatives) => items_or_self(value)
                .iter()
                .map(plain)
                .any(|text| alternatives.split('|').any(|other| other == text)),
            Test::Matches(pattern) => value.as_str().is_some_and(|text| pattern.is_match(text)),
            Test::Compares(ordering, bound) => {
                compare(value, &operand(parent, bound)) == Some(*ordering)
            }
            Test::IsLonger(limit) => length(value) > *limit,
        }
    }

    fn parse(text: &'static str) -> Test {
        match text.split_at_checked(1) {
            None => Test::IsSet,
            Some(("=", alternatives)) => Test::IsOneOf(alternatives),
            Some(("~", pattern)) => Test::Matches(Regex::new(pattern).expect(text)),
            Some(("<", bound)) => Test::Compares(Ordering::Less, bound),
            Some((">", bound)) => Test::Compares(Ordering::Greater, bound),
            Some(("#", limit)) => Test::IsLonger(limit.parse().expect(text)),
            Some(_) => Test::IsRepeated,
        }
    }
}

/// Compares two numbers or quantities. Returns `None` if either is missing or malformed.
pub(super) fn compare(left: &Value, right: &Value) -> Option<Ordering> {
    Some(quantity(left)?.cmp(&quantity(right)?))
}

pub(super) fn is_blank(value: &Value) -> bool {
    value.is_null() || value == ""
}

/// Returns the items of a list, or else the value itself.
pub(super) fn items_or_self(value: &Value) -> &[Value] {
    match value {
        Value::Array(items) => items,
        _ => std::slice::from_ref(value),
    }
}

/// Evaluates an operand of a rule. `text` is either a JSON literal, or the path of a field of
/// `parent` whose value is returned.
pub(super) fn operand(parent: &Value, text: &str) -> Value {
    text.parse()
        .unwrap_or_else(|_| lookup(parent, text).clone())
}

fn length(value: &Value) -> usize {
    match value {
        Value::String(text) => text.len(),
        Value::Array(items) => items.len(),
        Value::Object(entries) => entries.len(),
        _ => 0,
    }
}

/// Returns the indented rules of a text by each of the names in the heading above them.
fn parse_sections(text: &'static str) -> BTreeMap<&'static str, Vec<Rule>> {
    let mut sections: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let mut heading = "";
    for line in text.lines() {
        if line.trim_start().starts_with('#') {
            continue;
        }
        let Some(rule) = line.strip_prefix("  ") else {
            heading = line;
            continue;
        };
        for name in heading.split(' ') {
            sections.entry(name).or_default().push(Rule::parse(rule));
        }
    }
    sections
}

/// Returns rules for the required fields and the enumerations of a struct, unless a `written` one
/// replaces them.
fn schema_rules(ty: Type, written: &[Rule]) -> Vec<Rule> {
    let mut rules = Vec::new();
    for (name, field) in ty.fields() {
        let own = written.iter().filter(|rule| rule.fields.contains(&name));
        let mut actions = own.map(|rule| &rule.action);
        let replaces_both = |action: &Action| matches!(action, Action::OneOf(_) | Action::Skip);
        if actions.clone().any(replaces_both) {
            continue;
        }

        let unconditional = |action| Rule {
            fields: vec![name],
            conditions: Vec::new(),
            action,
        };
        if field.is_required && !actions.any(|action| matches!(action, Action::Require(_))) {
            rules.push(unconditional(Action::Require("")));
        }
        if !field.values.is_empty() {
            rules.push(unconditional(Action::OneOf(field.values.clone())));
        }
    }
    rules
}
