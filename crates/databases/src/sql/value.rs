//! Values, and how they compare. A value is kept as the text that a client shows.
//!
//! Not modeled: collations. A comparison is unsupported if the common collations could disagree on
//! it.

use super::types::{Class, Type};
use super::{Error, Result};
use crate::Release;
use crate::gap::Gap;
use jiff::civil::{Date, DateTime};
use sqlparser::ast;
use std::cmp::Ordering;

/// How many decimal digits a number can have and still survive a conversion to `f64`.
pub(super) const DOUBLE_DIGITS: usize = 15;

/// The value of an expression.
#[derive(Clone)]
pub(super) struct Value {
    pub(super) class: Class,
    /// `None` is `NULL`.
    pub(super) text: Option<String>,
}

/// What a comparison has to find out.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Comparison {
    /// Only whether the values are equal, which depends less on the collation.
    Equality,
    Order,
}

impl Value {
    pub(super) fn new(class: Class, text: impl ToString) -> Value {
        Value {
            class,
            text: Some(text.to_string()),
        }
    }

    /// Creates a value of the type `text`, which is `NULL` for `None`.
    pub(super) fn nullable_text(text: Option<String>) -> Value {
        Value {
            class: Class::Text,
            text,
        }
    }

    /// Creates the result of a condition: `t` or `f` in PostgreSQL, and 1 or 0 in MySQL.
    pub(super) fn boolean(truth: Option<bool>, release: &Release) -> Value {
        let (class, texts) = if release.is_postgres() {
            (Class::Boolean, ["f", "t"])
        } else {
            (Class::Integer, ["0", "1"])
        };
        Value {
            class,
            text: truth.map(|is_true| texts[usize::from(is_true)].into()),
        }
    }

    /// Returns the value of `NULL`, a Boolean, a plain number or a string. Others are unsupported.
    pub(super) fn literal(literal: &ast::Value, release: &Release) -> Result<Value> {
        // The clients print other control characters in ways of their own.
        let is_printable = |character: char| character == '\n' || !character.is_control();
        Ok(match literal {
            ast::Value::Null => Value {
                class: Class::Unknown,
                text: None,
            },
            ast::Value::Boolean(is_true) => Value::boolean(Some(*is_true), release),
            ast::Value::Number(text, false) if let Ok(number) = text.parse::<i64>() => {
                Value::new(Class::Integer, number)
            }
            ast::Value::Number(text, false) if parse_number(text, DOUBLE_DIGITS).is_some() => {
                Value::new(Class::Decimal, text)
            }
            ast::Value::SingleQuotedString(text) | ast::Value::DoubleQuotedString(text)
                if text.chars().all(is_printable) =>
            {
                Value::new(Class::Unknown, text)
            }
            other => return Err(Error::unsupported(other)),
        })
    }

    /// Returns its text without the spaces that pad a `CHAR`. For `NULL`, it is empty.
    pub(super) fn unpadded(&self) -> &str {
        let text = self.text.as_deref().unwrap_or_default();
        if self.class == Class::Character {
            text.trim_end_matches(' ')
        } else {
            text
        }
    }

    /// Compares two values, or returns `None` if one is `NULL`. It is unsupported if a server would
    /// have to coerce a type, or if the answer depends on the collation.
    pub(super) fn compare(
        &self,
        other: &Value,
        comparison: Comparison,
        release: &Release,
    ) -> Result<Option<Ordering>> {
        let left = self.resolve(other.class, release)?;
        let right = other.resolve(self.class, release)?;
        let keys = (left.sort_key(release)?, right.sort_key(release)?);
        if !left.class.is_comparable_with(right.class) {
            return Err(Gap::MixedTypes.into());
        }
        let (Some(left_key), Some(right_key)) = keys else {
            return Ok(None);
        };

        // A float only approximates the number that it shows.
        if left_key == right_key && [left.class, right.class].contains(&Class::Float) {
            return Err(Gap::MixedTypes.into());
        }
        if comparison == Comparison::Order {
            left_key.check_order(&right_key)?;
        }
        Ok(Some(left_key.cmp(&right_key)))
    }

    /// Returns the key by which this value is compared, or `None` for `NULL`.
    pub(super) fn sort_key(&self, release: &Release) -> Result<Option<SortKey>> {
        if self.text.is_none() {
            return Ok(None);
        }
        let text = self.unpadded();
        let key = if self.class.is_numeric() {
            SortKey::number(text)
        } else if self.class.is_time() {
            parse_time(text).map(SortKey::Time)
        } else if release.is_postgres() {
            Some(SortKey::Text(text.into()))
        } else {
            SortKey::mysql_text(text)
        };
        key.map(Some).ok_or_else(|| Gap::Collation(text).into())
    }

    /// Gives a literal the class of the value that it is compared with.
    fn resolve(&self, class: Class, release: &Release) -> Result<Value> {
        if self.class != Class::Unknown {
            return Ok(self.clone());
        }
        if class.is_text() {
            let text = self.text.clone();
            return Ok(Value { class, text });
        }
        match Type::of(class).convert(self, "", release) {
            // The servers differ in whether they drop the time of day to compare with a date.
            Ok(text) if class != Class::Date || text == self.text => Ok(Value { class, text }),
            _ => Err(Gap::MixedTypes.into()),
        }
    }
}

/// What decides whether two values are equal, and their order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SortKey {
    /// In units of 10⁻¹⁵.
    Number(i128),
    Time(DateTime),
    Text(String),
}

impl SortKey {
    /// Fails if the order of two texts depends on the locale. It does not if they first differ in
    /// digits, or in letters of the same case.
    pub(super) fn check_order(&self, other: &SortKey) -> Result {
        let (SortKey::Text(left), SortKey::Text(right)) = (self, other) else {
            return Ok(());
        };
        let mut pairs = left.chars().zip(right.chars());
        match pairs.find(|(left, right)| left != right) {
            None
            | Some(
                ('a'..='z' | '0'..='9', 'a'..='z' | '0'..='9')
                | ('A'..='Z' | '0'..='9', 'A'..='Z' | '0'..='9'),
            ) => Ok(()),
            _ => Err(Gap::Collation(left).into()),
        }
    }

    /// Returns `None` for a number with more decimals than a key has.
    fn number(text: &str) -> Option<SortKey> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        if fraction.len() > DOUBLE_DIGITS {
            return None;
        }
        let scaled = format!("{whole}{fraction:0<DOUBLE_DIGITS$}");
        scaled.parse().ok().map(SortKey::Number)
    }

    /// Returns `None` unless the text has only ASCII and kanji, and no space at its end. MySQL's
    /// collations all ignore case, but differ in the accents and spaces that they ignore.
    fn mysql_text(text: &str) -> Option<SortKey> {
        let is_plain = text
            .chars()
            .all(|character| matches!(character, ' '..='~' | '一'..='龥'));
        (is_plain && !text.ends_with(' ')).then(|| SortKey::Text(text.to_lowercase()))
    }
}

/// Parses a number that is written as a server would print it, with at most this many digits.
pub(super) fn parse_number(text: &str, max_digits: usize) -> Option<f64> {
    // Adding zero turns -0 into 0, which is what a server would print.
    let number = text.parse::<f64>().ok()? + 0.0;
    let digits = text.len() - text.matches(['-', '.']).count();
    if !number.is_finite() || digits > max_digits {
        return None;
    }
    let scale = text
        .split_once('.')
        .map_or(0, |(_, fraction)| fraction.len());
    (format!("{number:.scale$}") == text).then_some(number)
}

/// Parses a date such as `2026-01-31`, or a time in UTC such as `2026-01-31 04:05:06.7+00`. Returns
/// `None` for a leap second, and for a year before 1000.
pub(super) fn parse_time(text: &str) -> Option<DateTime> {
    let time = DateTime::strptime("%F %T%.f", text.trim_end_matches("+00"))
        .or_else(|_| Date::strptime("%F", text).map(DateTime::from))
        .ok()?;
    (time.year() >= 1000 && !text.contains(":60")).then_some(time)
}

/// Returns the text of a time as a value of this class.
pub(super) fn format_time(time: DateTime, class: Class) -> String {
    let format = match class {
        Class::Date => "%F",
        Class::TimestampTz => "%F %T%.f+00",
        _ => "%F %T%.f",
    };
    time.strftime(format).to_string()
}
