//! Observed values with the input line that they came from, and observed points in time.

use crate::redact::redact;
use crate::syntax::lines::Lines;
use std::fmt::Display;

/// An observed value and the input line that it came from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact<T> {
    /// The value.
    pub value: T,
    /// The line number, starting at 1, or 0 if the value has no line in the input.
    pub line: u32,
}

impl<T> Fact<T> {
    /// Creates a fact from input line `line`. Line 0 marks an assumed value.
    pub const fn new(value: T, line: u32) -> Self {
        Self { value, line }
    }
}

/// Accessors for a field that may not have been observed.
pub trait Observation<T> {
    /// The value, if it was observed.
    fn value(&self) -> Option<&T>;

    /// Whether the field was observed and equals `expected`.
    fn is<U>(&self, expected: U) -> bool
    where
        T: PartialEq<U>,
    {
        self.value().is_some_and(|value| *value == expected)
    }

    /// The value as kubectl prints it, if it was observed.
    fn display(&self) -> Option<String>
    where
        T: Display,
    {
        self.value().map(T::to_string)
    }
}

impl<T> Observation<T> for Option<Fact<T>> {
    fn value(&self) -> Option<&T> {
        self.as_ref().map(|fact| &fact.value)
    }
}

/// Converts observed text to the type of its field.
pub(crate) fn parsed<T: for<'t> From<&'t str>>(text: TextFact) -> Option<Fact<T>> {
    // An unrecognized value is shown as it is, and a damaged row can put any text in a column.
    text.map(|text| Fact::new(redact(&text.value).as_str().into(), text.line))
}

/// A string fact that may be unknown.
pub type TextFact = Option<Fact<String>>;

/// Topology requirements: node label keys and the allowed values for each.
pub type Topology = Fact<Vec<(String, Vec<String>)>>;

/// Returns the string, if it is known.
#[must_use]
pub fn text(value: &TextFact) -> Option<&str> {
    value.as_ref().map(|fact| fact.value.as_str())
}

/// Returns the string, if it is known and not empty.
pub fn non_empty(value: &TextFact) -> Option<&str> {
    text(value).filter(|text| !text.is_empty())
}

/// Returns the line of a fact as a range, or `(0, 0)` if the fact is unknown.
pub fn lines<T>(fact: &Option<Fact<T>>) -> Lines {
    fact.as_ref().map_or((0, 0), |fact| (fact.line, fact.line))
}

/// Creates a string fact.
pub fn fact(value: impl Into<String>, line: u32) -> TextFact {
    Some(Fact::new(value.into(), line))
}

/// The uncertainty of ages that are derived from timestamps, in seconds. The input does not say
/// when it was captured, so its latest timestamp is used as the current time. A running cluster
/// writes a timestamp at least this often.
pub(crate) const TIMESTAMP_UNCERTAINTY_SECS: u64 = 40;

/// A point in time, which the input shows as an age, a timestamp or both.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ObservedTime {
    /// The minimum age in seconds.
    pub min_age_secs: Option<u64>,
    /// How many seconds older it may be, or `None` if the input gives no upper bound.
    uncertainty: Option<u64>,
    /// The time in Unix seconds, if the input has a timestamp instead of an age.
    pub timestamp: Option<i64>,
}

impl ObservedTime {
    /// Creates a time from an age in seconds.
    pub(crate) fn from_age(seconds: Option<u64>) -> ObservedTime {
        ObservedTime {
            min_age_secs: seconds,
            uncertainty: Some(0),
            timestamp: None,
        }
    }

    /// Creates a time from a Unix timestamp in seconds. The age is computed once the whole input
    /// has been read.
    pub fn from_timestamp(seconds: Option<i64>) -> ObservedTime {
        ObservedTime {
            timestamp: seconds,
            ..ObservedTime::default()
        }
    }

    /// Returns the maximum age in seconds.
    pub fn max_age_secs(self) -> Option<u64> {
        Some(self.min_age_secs?.saturating_add(self.uncertainty?))
    }

    /// Returns by how many seconds it is at least after `other`, if the input shows that. The number
    /// is negative if it may be before.
    pub fn seconds_after(self, other: ObservedTime) -> Option<i64> {
        match self.timestamp.zip(other.timestamp) {
            Some((own, other)) => Some(own - other),
            None => other
                .min_age_secs?
                .checked_signed_diff(self.max_age_secs()?),
        }
    }

    /// Returns whether it is known to be after `other`.
    pub fn is_after(self, other: ObservedTime) -> bool {
        self.seconds_after(other) > Some(0)
    }

    /// Merges a later observation. An age from a table and a timestamp from a manifest complement
    /// each other.
    pub fn update(&mut self, later: ObservedTime) {
        self.timestamp = later.timestamp.or(self.timestamp);
        if later.min_age_secs.is_some() {
            self.min_age_secs = later.min_age_secs;
            self.uncertainty = later.uncertainty;
        }
    }

    /// Computes the age from the timestamp, unless it is already known.
    pub(crate) fn resolve_age(&mut self, now: Option<i64>, uncertainty: Option<u64>) {
        if let (None, Some(timestamp), Some(now)) = (self.min_age_secs, self.timestamp, now) {
            self.min_age_secs = Some(u64::try_from(now - timestamp).unwrap_or(0));
            self.uncertainty = uncertainty;
        }
    }
}
