//! Removes from an answer what the two sides may differ in, which `exceptions.yaml` lists.

use super::session::Answer;
use anyhow::Result;
use regex_lite::Regex;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeSet;

/// `exceptions.yaml`, which documents the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(crate) struct Exceptions {
    generated: Vec<(Pattern, String)>,
    not_comparable: Vec<Rule>,
    left_out: Vec<Rule>,
}

/// Some lines in the answers to some commands.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Rule {
    /// Matches a part of the command line.
    of: Pattern,
    /// Each matches from the start of a line. The rest of its last line goes with it.
    lines: Vec<String>,
}

#[derive(Deserialize)]
#[serde(try_from = "String")]
struct Pattern(Regex);

impl TryFrom<String> for Pattern {
    type Error = regex_lite::Error;

    fn try_from(text: String) -> Result<Pattern, Self::Error> {
        Regex::new(&text).map(Pattern)
    }
}

impl Exceptions {
    pub(crate) fn read() -> Result<Exceptions> {
        super::parse_yaml(include_str!("exceptions.yaml"))
    }

    /// Returns what can be compared of an answer of the playground.
    pub(crate) fn normalize(&self, answer: &Answer) -> String {
        remove(&self.not_comparable, &answer.command, self.mask(answer))
    }

    /// Returns what that should be, given the real answer.
    pub(crate) fn expected_from(&self, real: &Answer) -> String {
        remove(&self.left_out, &real.command, self.normalize(real))
    }

    /// Returns the patterns of the lines that none of the answers has.
    pub(crate) fn unused<'a>(&self, answers: impl Iterator<Item = &'a Answer>) -> Vec<&str> {
        let masked: Vec<_> = answers
            .map(|answer| (&answer.command, self.mask(answer)))
            .collect();
        let mut unused = Vec::new();
        for rule in self.not_comparable.iter().chain(&self.left_out) {
            for pattern in &rule.lines {
                let lines = whole_lines(pattern);
                let mut covered = masked
                    .iter()
                    .filter(|(command, _)| rule.of.0.is_match(command));
                if !covered.any(|(_, text)| lines.is_match(text)) {
                    unused.push(pattern.as_str());
                }
            }
        }
        unused
    }

    /// Returns the lines of an answer without their alignment and their generated parts. An object
    /// has one for each field.
    fn mask(&self, answer: &Answer) -> String {
        let mut text = match answer.object() {
            Some(object) => field_lines("", &object),
            None => answer.output.clone(),
        };
        for (pattern, replacement) in &self.generated {
            text = pattern.0.replace_all(&text, replacement).into();
        }
        match text.split_once("Events:\n") {
            // Whether an event comes before another, or repeats, is a matter of timing.
            Some((head, events)) => {
                let distinct: BTreeSet<&str> = events.split_inclusive('\n').collect();
                format!("{head}Events:\n{}", String::from_iter(distinct))
            }
            None => text,
        }
    }
}

/// Removes the lines that the rules for a command cover.
fn remove(rules: &[Rule], command: &str, mut text: String) -> String {
    for rule in rules.iter().filter(|rule| rule.of.0.is_match(command)) {
        for pattern in &rule.lines {
            text = whole_lines(pattern).replace_all(&text, "").into();
        }
    }
    text
}

fn whole_lines(pattern: &str) -> Regex {
    Regex::new(&format!("(?m)^(?:{pattern}).*\n")).expect("the pattern is valid")
}

/// Returns a line such as `.spec.ports[].name: "http"` for each scalar and each empty collection.
/// Null is the same as no field.
fn field_lines(path: &str, value: &Value) -> String {
    match value {
        Value::Object(fields) if !fields.is_empty() => fields
            .iter()
            .map(|(name, field)| field_lines(&format!("{path}.{name}"), field))
            .collect(),
        Value::Array(items) if !items.is_empty() => items
            .iter()
            .map(|item| field_lines(&format!("{path}[]"), item))
            .collect(),
        Value::Null => String::new(),
        _ => format!("{path}: {value}\n"),
    }
}
