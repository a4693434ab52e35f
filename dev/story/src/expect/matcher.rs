//! Compares the `expect` blocks of a story with the values observed in the simulation ([`Fact`]).

use super::fact::Fact;
use crate::error::Location;
use crate::unit::Unit;
use std::fmt;

/// The result of one expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// The number of the step, starting at 1, or `None` for a final expectation.
    pub step: Option<usize>,
    /// The position of the expected value in the file.
    pub location: Location,
    /// `outcome`, or the path of a fact, such as `volumes.pv-1.attached`.
    pub path: String,
    /// The expected value.
    pub expected: String,
    /// The observed value.
    pub actual: String,
    /// Whether the observed value matches.
    pub passed: bool,
}

impl Check {
    /// Merges in the result of the same expectation from another run of the story, such as the one
    /// with the `latest` timing. `variant` is the name of that run. The check passes only if it
    /// passes in both runs.
    pub(crate) fn merge_variant(&mut self, variant: &str, other: &Check) {
        if other.actual != self.actual {
            self.actual += &format!("; {variant} {}", other.actual);
        }
        self.passed &= other.passed;
    }
}

/// A condition on a [`Fact`].
pub(crate) enum Matcher {
    Absent,
    Text(String),
    Bool(bool),
    Number(Unit, u64),
    /// Inclusive bounds, of which one may be omitted.
    Range(Unit, Option<u64>, Option<u64>),
    Never,
    List(Vec<Matcher>),
    Set(Vec<Matcher>),
    /// Matches an empty collection of named objects.
    NoObjects,
    /// Only the listed fields are compared. Without fields, it matches any object that exists.
    Record(Vec<FieldMatcher>),
}

pub(crate) struct FieldMatcher {
    pub(crate) key: String,
    pub(crate) location: Location,
    pub(crate) matcher: Matcher,
}

impl Matcher {
    /// Compares the fields of a record with `facts`, and returns one check for each leaf value.
    pub(crate) fn check(&self, facts: &Fact, step: Option<usize>) -> Vec<Check> {
        let mut comparison = Comparison {
            step,
            checks: Vec::new(),
        };
        if let Matcher::Record(fields) = self {
            comparison.compare_fields(fields, facts, "", None);
        }
        comparison.checks
    }

    fn matches(&self, fact: &Fact) -> bool {
        let bounds = match *fact {
            Fact::Number(unit, value) => Some((unit, value, value)),
            Fact::Interval(unit, min, max) => Some((unit, min, max)),
            _ => None,
        };
        match (self, fact) {
            (Matcher::Absent, Fact::Absent)
            | (Matcher::Never, Fact::Never)
            | (Matcher::Record(_), Fact::Record(_)) => true,
            (Matcher::NoObjects, _) => fact.is_empty(),
            (Matcher::Text(expected), Fact::Text(actual)) => expected == actual,
            (Matcher::Bool(expected), Fact::Bool(actual)) => expected == actual,
            (&Matcher::Number(unit, value), _) => bounds == Some((unit, value, value)),
            (&Matcher::Range(unit, from, to), _) => {
                bounds.is_some_and(|(actual_unit, min, max)| {
                    unit == actual_unit
                        && from.is_none_or(|from| from <= min)
                        && to.is_none_or(|to| max <= to)
                })
            }
            (Matcher::List(expected), Fact::List(actual)) => {
                expected.len() == actual.len()
                    && expected
                        .iter()
                        .zip(actual)
                        .all(|(item, fact)| item.matches(fact))
            }
            // Sets have no duplicates, so it is enough to compare the lengths and find each
            // expected item.
            (Matcher::Set(expected), Fact::List(actual)) => {
                expected.len() == actual.len()
                    && expected
                        .iter()
                        .all(|item| actual.iter().any(|fact| item.matches(fact)))
            }
            _ => false,
        }
    }
}

impl fmt::Display for Matcher {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Matcher::Absent => f.write_str("absent"),
            Matcher::Text(text) => f.write_str(text),
            Matcher::Bool(value) => value.fmt(f),
            Matcher::Number(unit, value) => f.write_str(&unit.format(*value)),
            Matcher::Range(unit, Some(from), Some(to)) => {
                write!(f, "{} to {}", unit.format(*from), unit.format(*to))
            }
            Matcher::Range(unit, Some(from), None) => write!(f, "{} or more", unit.format(*from)),
            Matcher::Range(unit, None, to) => {
                write!(f, "{} or less", unit.format(to.unwrap_or_default()))
            }
            Matcher::Never => f.write_str("never"),
            Matcher::List(items) | Matcher::Set(items) => {
                let items: Vec<String> = items.iter().map(Matcher::to_string).collect();
                write!(f, "[{}]", items.join(", "))
            }
            Matcher::NoObjects => f.write_str("none"),
            Matcher::Record(_) => f.write_str("present"),
        }
    }
}

/// Collects the checks of one `expect` block.
struct Comparison {
    step: Option<usize>,
    checks: Vec<Check>,
}

impl Comparison {
    /// Adds a check for each leaf of `fields`. `missing` is the path of an enclosing object that
    /// does not exist, in which case every expectation fails, even `absent`.
    fn compare_fields(
        &mut self,
        fields: &[FieldMatcher],
        record: &Fact,
        path: &str,
        missing: Option<&str>,
    ) {
        let missing = match record {
            Fact::Record(_) => missing,
            _ => missing.or(Some(path)),
        };
        for FieldMatcher {
            key,
            location,
            matcher,
        } in fields
        {
            let path = if path.is_empty() {
                key.clone()
            } else {
                format!("{path}.{key}")
            };
            // An absent set counts as empty, such as the pods on a node where the volume is not
            // attached.
            let default = if let Matcher::Set(_) = matcher {
                Fact::List(Vec::new())
            } else {
                Fact::Absent
            };
            let fact = record
                .fields()
                .iter()
                .find(|(name, _)| name == key)
                .map_or(&default, |(_, fact)| fact);
            match matcher {
                Matcher::Record(fields) if !fields.is_empty() => {
                    self.compare_fields(fields, fact, &path, missing)
                }
                _ => self.checks.push(Check {
                    step: self.step,
                    location: *location,
                    path,
                    expected: matcher.to_string(),
                    actual: match missing {
                        Some(object) => format!("nothing ({object} does not exist)"),
                        None => fact.to_string(),
                    },
                    passed: missing.is_none() && matcher.matches(fact),
                }),
            }
        }
    }
}
