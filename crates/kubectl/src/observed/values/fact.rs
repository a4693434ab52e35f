//! Observed values with the input line that they came from, and observed points in time.

use crate::syntax::lines::Lines;
use std::fmt::Display;

/// Something seen, and the line that says it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact<T> {
    /// What it is.
    pub value: T,
    /// Where it stands, from 1.
    pub line: u32,
}

impl<T> Fact<T> {
    /// A value from input line `line`. Line 0 marks an assumed value.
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
    text.map(|text| Fact::new(text.value.as_str().into(), text.line))
}

/// A text that may not have been seen.
pub type TextFact = Option<Fact<String>>;

/// Labels and the values that a node may have for each.
pub type Places = Fact<Vec<(String, Vec<String>)>>;

/// The text, if it was seen.
#[must_use]
pub fn text(said: &TextFact) -> Option<&str> {
    said.as_ref().map(|fact| fact.value.as_str())
}

/// The text, if it was seen and is not empty.
pub fn filled(said: &TextFact) -> Option<&str> {
    text(said).filter(|text| !text.is_empty())
}

/// The line of a fact, as a range; 0 for one that was not seen.
pub fn lines<T>(fact: &Option<Fact<T>>) -> Lines {
    fact.as_ref().map_or((0, 0), |fact| (fact.line, fact.line))
}

/// Makes a fact of a text.
pub fn fact(value: impl Into<String>, line: u32) -> TextFact {
    Some(Fact { value: value.into(), line })
}

/// A paste with dates does not say when it was made. Something in a cluster writes a date at least
/// this often, in seconds, so the latest of them is about so old.
pub(crate) const BLUR: u64 = 40;

/// When something happened, in seconds before the paste was made.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct When {
    /// Seconds ago, at least.
    pub ago: Option<u64>,
    /// How many seconds more it may be; `None` if the input gives no upper bound.
    blur: Option<u64>,
    /// Seconds since 1970, where the paste has a date and not an age.
    pub at: Option<i64>,
}

impl When {
    pub(crate) fn ago(seconds: Option<u64>) -> When {
        When { ago: seconds, blur: Some(0), at: None }
    }

    /// From a Unix timestamp in seconds. The age is computed once the whole input has been read.
    pub fn at(seconds: Option<i64>) -> When {
        When { at: seconds, ..When::default() }
    }

    /// Seconds ago, at most.
    pub fn most(self) -> Option<u64> {
        Some(self.ago?.saturating_add(self.blur?))
    }

    /// Adds what a later output says. An age from a table and a date from a manifest complement each other.
    pub fn update(&mut self, later: When) {
        *self = When { at: later.at.or(self.at), ..if later.ago.is_some() { later } else { *self } };
    }

    pub(crate) fn settle(&mut self, now: Option<i64>, blur: Option<u64>) {
        if let (None, Some(at), Some(now)) = (self.ago, self.at, now) {
            (self.ago, self.blur) = (Some(u64::try_from(now - at).unwrap_or(0)), blur);
        }
    }
}
