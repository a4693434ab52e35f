//! Removes from an answer what the two sides may differ in, which `exceptions.yaml` lists.

use super::session::Answer;
use anyhow::Result;
use regex_lite::Regex;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeSet;
use std::ptr;

/// `exceptions.yaml`, which documents the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(crate) struct Exceptions {
    generated: Vec<(Pattern, String)>,
    left_out: Vec<Rule>,
    not_comparable: Vec<Rule>,
    races: Vec<Rule>,
}

/// Some lines in the answers to some commands.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Rule {
    /// Matches a part of the command line.
    of: Pattern,
    lines: Vec<LinePattern>,
}

#[derive(Deserialize)]
#[serde(try_from = "String")]
struct Pattern(Regex);

/// Matches from the start of a line. The rest of its last line goes with it.
#[derive(Deserialize)]
#[serde(try_from = "String")]
struct LinePattern(Regex);

impl TryFrom<String> for Pattern {
    type Error = regex_lite::Error;

    fn try_from(text: String) -> Result<Pattern, Self::Error> {
        Regex::new(&text).map(Pattern)
    }
}

impl TryFrom<String> for LinePattern {
    type Error = regex_lite::Error;

    fn try_from(text: String) -> Result<LinePattern, Self::Error> {
        Regex::new(&format!("(?m)^(?:{text}).*\n")).map(LinePattern)
    }
}

impl Exceptions {
    pub(crate) fn read() -> Result<Exceptions> {
        super::parse_yaml(include_str!("exceptions.yaml"))
    }

    /// Returns the real and the simulated answer to a command as texts that should be equal.
    pub(crate) fn comparable(&self, real: &Answer, simulated: &Answer) -> [String; 2] {
        self.comparable_without(None, real, simulated)
    }

    /// Returns the patterns without which all answers would still be equal.
    pub(crate) fn unneeded(&self, real: &[Answer], simulated: &[Answer]) -> Vec<&str> {
        let mut unneeded = Vec::new();
        for rule in self.left_out.iter().chain(&self.not_comparable) {
            for pattern in &rule.lines {
                let differ = |(real, simulated): (&Answer, &Answer)| {
                    let [expected, actual] =
                        self.comparable_without(Some(pattern), real, simulated);
                    expected != actual
                };
                let pairs = real.iter().zip(simulated);
                let mut covered = pairs.filter(|(real, _)| rule.of.0.is_match(&real.command));
                if !covered.any(differ) {
                    unneeded.push(pattern.0.as_str());
                }
            }
        }
        unneeded
    }

    fn comparable_without(
        &self,
        skipped: Option<&LinePattern>,
        real: &Answer,
        simulated: &Answer,
    ) -> [String; 2] {
        let remove = |answer: &Answer, lists: &[&Vec<Rule>]| {
            let rules = lists.iter().copied().flatten();
            rules
                .filter(|rule| rule.of.0.is_match(&answer.command))
                .flat_map(|rule| &rule.lines)
                .filter(|pattern| skipped.is_none_or(|skipped| !ptr::eq(skipped, *pattern)))
                .fold(self.mask(answer), |text, pattern| {
                    pattern.0.replace_all(&text, "").into()
                })
        };
        [
            remove(real, &[&self.races, &self.not_comparable, &self.left_out]),
            remove(simulated, &[&self.races, &self.not_comparable]),
        ]
    }

    /// Returns the lines of an answer without their alignment and their generated parts. An object
    /// has one for each field.
    fn mask(&self, answer: &Answer) -> String {
        let mut text = match answer.object() {
            Some(object) => field_lines("", &with_sorted_finalizers(object)),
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

fn with_sorted_finalizers(mut object: Value) -> Value {
    if let Some(Value::Array(finalizers)) = object.pointer_mut("/metadata/finalizers") {
        finalizers.sort_by_key(Value::to_string);
    }
    object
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
