//! Types and values. A value is kept as the text that a client shows.

use super::{Error, Result};
use crate::Release;
use crate::gap::Gap;
use jiff::civil::{Date, DateTime};
use serde::{Deserialize, Serialize};
use sqlparser::ast;
use std::cmp::Ordering;

/// The digits that survive a conversion to `f64`, and to `f32`.
const DOUBLE_DIGITS: usize = 15;
const FLOAT_DIGITS: usize = 6;

/// The types that behave alike.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) enum Class {
    Integer,
    Decimal,
    Float,
    Text,
    /// `CHAR`, which is padded with spaces.
    Character,
    Boolean,
    Date,
    Timestamp,
    TimestampTz,
    /// `NULL` or a quoted literal, which takes the type that its place needs.
    Unknown,
}

impl Class {
    pub(crate) fn is_numeric(self) -> bool {
        matches!(self, Class::Integer | Class::Decimal | Class::Float)
    }

    pub(crate) fn is_text(self) -> bool {
        matches!(self, Class::Text | Class::Character | Class::Unknown)
    }

    fn is_time(self) -> bool {
        matches!(self, Class::Date | Class::Timestamp | Class::TimestampTz)
    }
}

/// The spellings of each type, of which the server shows the first, and its default size.
type Types = &'static [(&'static str, Class, Option<usize>)];

const POSTGRES_TYPES: Types = &[
    ("smallint|int2|smallserial", Class::Integer, Some(16)),
    ("integer|int|int4|serial", Class::Integer, Some(32)),
    ("bigint|int8|bigserial", Class::Integer, Some(64)),
    ("numeric|decimal", Class::Decimal, None),
    ("real|float4", Class::Float, None),
    ("double precision|float|float8", Class::Float, None),
    ("text", Class::Text, None),
    ("character varying|varchar", Class::Text, None),
    ("character|char", Class::Character, Some(1)),
    ("boolean|bool", Class::Boolean, None),
    ("date", Class::Date, None),
    (
        "timestamp without time zone|timestamp",
        Class::Timestamp,
        None,
    ),
    (
        "timestamp with time zone|timestamptz",
        Class::TimestampTz,
        None,
    ),
];

const MYSQL_TYPES: Types = &[
    ("tinyint(1)|boolean|bool", Class::Integer, Some(8)),
    ("int|integer|int(11)", Class::Integer, Some(32)),
    ("bigint|bigint(20)", Class::Integer, Some(64)),
    ("decimal|numeric", Class::Decimal, Some(10)),
    ("float", Class::Float, None),
    ("double|real", Class::Float, None),
    ("text", Class::Text, Some(65_535)),
    ("varchar", Class::Text, None),
    ("char", Class::Character, Some(1)),
    ("date", Class::Date, None),
    ("datetime", Class::Timestamp, None),
    ("timestamp", Class::Timestamp, None),
];

/// The type of a column.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Type {
    /// As the server shows it, such as `character varying(40)`.
    pub(crate) name: String,
    pub(crate) class: Class,
    /// The bits of an integer, the digits of a decimal, or the characters of a text.
    size: Option<usize>,
    /// The digits of a decimal after its point.
    scale: u8,
}

impl Type {
    /// Returns the type of a computed column.
    pub(super) fn of(class: Class) -> Type {
        Type {
            name: String::new(),
            class,
            size: None,
            scale: 0,
        }
    }

    /// Parses a type in lower case, such as `varchar(40)`.
    pub(super) fn parse(text: &str, release: &Release) -> Option<Type> {
        let types = if release.is_postgres() {
            POSTGRES_TYPES
        } else {
            MYSQL_TYPES
        };
        let find = |name: &str| types.iter().find(|it| it.0.split('|').any(|it| it == name));
        let (base, sizes) = match find(text) {
            Some(_) => (text, ""),
            None => text.strip_suffix(')')?.split_once('(')?,
        };
        let &(names, class, default) = find(base)?;
        let sizes: Option<Vec<usize>> = sizes
            .split_terminator(',')
            .map(|it| it.parse().ok())
            .collect();
        let name = names.split('|').next()?;
        let (size, scale) = match (class, &sizes?[..]) {
            (_, []) if name != "varchar" => (default, 0),
            (Class::Text, &[size @ 1..=10_000]) if name != "text" => (Some(size), 0),
            (Class::Character, &[size @ 1..=255]) | (Class::Decimal, &[size @ 1..=30]) => {
                (Some(size), 0)
            }
            (Class::Decimal, &[size @ 1..=30, scale]) if scale <= size => (Some(size), scale as u8),
            _ => return None,
        };
        let name = match (class, size) {
            (Class::Decimal, Some(size)) => format!("{name}({size},{scale})"),
            (Class::Text | Class::Character, Some(size)) if name != "text" => {
                format!("{name}({size})")
            }
            (Class::Integer, _) if release.is_like_mysql_5() => {
                names.split('|').find(|it| it.contains('('))?.into()
            }
            _ => name.into(),
        };
        Some(Type {
            name,
            class,
            size,
            scale,
        })
    }

    /// Returns the characters of a `CHAR` or a `VARCHAR`.
    pub(super) fn declared_length(&self) -> Option<usize> {
        self.size
            .filter(|_| self.class.is_text() && self.name != "text")
    }

    /// Converts a value for a column of this type. MySQL's errors name the `place`.
    pub(super) fn convert(
        &self,
        value: &Value,
        place: &str,
        release: &Release,
    ) -> Result<Option<String>> {
        let (Some(text), name) = (value.text.as_deref(), &self.name) else {
            return Ok(None);
        };
        let is_literal = value.class == Class::Unknown;
        let is_number = is_literal || value.class.is_numeric();
        let converted = match self.class {
            Class::Integer if is_literal && !text.contains(|it: char| it.is_ascii_digit()) => {
                return Err(Error::new(
                    format!("invalid input syntax for type {name}: \"{text}\""),
                    "1366 (HY000)",
                    format!("Incorrect integer value: '{text}' for {place}"),
                ));
            }
            Class::Integer if is_number => match (text.parse::<i64>(), self.size) {
                (Ok(number), Some(bits @ 1..=64)) if !matches!(number >> (bits - 1), 0 | -1) => {
                    let mysql = format!("Out of range value for {place}");
                    return Err(Error::new(
                        format!("{name} out of range"),
                        "1264 (22003)",
                        mysql,
                    ));
                }
                (number, _) => number.ok().map(|it| it.to_string()),
            },
            Class::Decimal if is_number => self.decimal(text),
            Class::Float if is_number => {
                let text = if text.contains('.') {
                    text.trim_end_matches('0').trim_end_matches('.')
                } else {
                    text
                };
                let number = number(text, FLOAT_DIGITS).filter(|it| *it == 0.0 || it.abs() >= 1e-4);
                number.map(|it| it.to_string())
            }
            Class::Text | Class::Character if value.class != Class::Boolean => {
                return self.fit(value.unpadded(), place, release).map(Some);
            }
            Class::Boolean if is_literal || value.class == Class::Boolean => {
                match &*text.to_lowercase() {
                    "t" | "true" | "yes" | "1" => Some("t".into()),
                    "f" | "false" | "no" | "0" => Some("f".into()),
                    _ => None,
                }
            }
            class if class.is_time() && (is_literal || value.class.is_time()) => {
                let precision = if release.is_postgres() {
                    1_000
                } else {
                    1_000_000_000
                };
                let fits = |it: &DateTime| {
                    it.subsec_nanosecond() % precision == 0
                        && (name != "timestamp" || (1971..2038).contains(&it.year()))
                };
                time(text).filter(fits).map(|it| format_time(it, class))
            }
            _ => None,
        };
        converted.map(Some).ok_or_else(|| {
            Gap::Conversion {
                text,
                type_name: name,
            }
            .into()
        })
    }

    /// Pads a number to the scale. One that would have to be rounded is not simulated.
    fn decimal(&self, text: &str) -> Option<String> {
        let (number, scale) = (number(text, DOUBLE_DIGITS)?, usize::from(self.scale));
        let Some(size) = self.size else {
            return Some(text.into());
        };
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        let fits =
            fraction.len() <= scale && number.abs() < 10_f64.powf(size as f64 - scale as f64);
        fits.then(|| {
            format!("{whole}.{fraction:0<scale$}")
                .trim_end_matches('.')
                .into()
        })
    }

    fn fit(&self, text: &str, place: &str, release: &Release) -> Result<String> {
        let (size, trimmed) = (self.size.unwrap_or(usize::MAX), text.trim_end_matches(' '));
        if trimmed.chars().count() > size {
            let postgres = format!("value too long for type {}", self.name);
            return Err(Error::new(
                postgres,
                "1406 (22001)",
                format!("Data too long for {place}"),
            ));
        }
        Ok(match self.class {
            Class::Character if release.is_postgres() => format!("{trimmed:0$}", size.min(255)),
            Class::Character => trimmed.into(),
            _ => text.chars().take(size).collect(),
        })
    }
}

/// Parses a number that is written as a server would print it, with at most this many digits.
fn number(text: &str, digits: usize) -> Option<f64> {
    let scale = text.split_once('.').map_or(0, |it| it.1.len());
    let number = text.parse::<f64>().ok().filter(|it| it.is_finite())? + 0.0;
    let is_short = text.len() - text.matches(['-', '.']).count() <= digits;
    (is_short && format!("{number:.scale$}") == text).then_some(number)
}

/// Parses a date, or a time in UTC.
fn time(text: &str) -> Option<DateTime> {
    let time = DateTime::strptime("%F %T%.f", text.trim_end_matches("+00"));
    let time = time.or_else(|_| Date::strptime("%F", text).map(DateTime::from));
    time.ok()
        .filter(|it| it.year() >= 1000 && !text.contains(":60"))
}

pub(super) fn format_time(time: DateTime, class: Class) -> String {
    let format = match class {
        Class::Date => "%F",
        Class::TimestampTz => "%F %T%.f+00",
        _ => "%F %T%.f",
    };
    time.strftime(format).to_string()
}

/// The value of an expression.
#[derive(Clone)]
pub(crate) struct Value {
    pub(crate) class: Class,
    /// `None` is `NULL`.
    pub(crate) text: Option<String>,
}

pub(super) fn literal(literal: &ast::Value, release: &Release) -> Result<Value> {
    Ok(match literal {
        ast::Value::Null => Value {
            class: Class::Unknown,
            text: None,
        },
        ast::Value::Boolean(it) => boolean(Some(*it), release),
        ast::Value::Number(text, false) if let Ok(it) = text.parse::<i64>() => {
            Value::new(Class::Integer, it)
        }
        ast::Value::Number(text, false) if number(text, DOUBLE_DIGITS).is_some() => {
            Value::new(Class::Decimal, text)
        }
        // The clients print other control characters in ways of their own.
        ast::Value::SingleQuotedString(text) | ast::Value::DoubleQuotedString(text)
            if text.chars().all(|it| it == '\n' || !it.is_control()) =>
        {
            Value::new(Class::Unknown, text)
        }
        other => return Err(Error::unsupported(other)),
    })
}

pub(super) fn boolean(truth: Option<bool>, release: &Release) -> Value {
    let (class, texts) = match release.is_postgres() {
        true => (Class::Boolean, ["f", "t"]),
        false => (Class::Integer, ["0", "1"]),
    };
    Value {
        class,
        text: truth.map(|it| texts[usize::from(it)].into()),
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

impl Value {
    pub(super) fn new(class: Class, text: impl ToString) -> Value {
        Value {
            class,
            text: Some(text.to_string()),
        }
    }

    pub(super) fn unpadded(&self) -> &str {
        let text = self.text.as_deref().unwrap_or_default();
        text.trim_end_matches(|it| it == ' ' && self.class == Class::Character)
    }

    /// Returns `None` for `NULL`.
    pub(super) fn sort_key(&self, release: &Release) -> Result<Option<SortKey>> {
        let text = self.unpadded();
        let key = match self.class {
            _ if self.text.is_none() => return Ok(None),
            class if class.is_numeric() => {
                let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
                let scaled = format!("{whole}{fraction:0<DOUBLE_DIGITS$}").parse().ok();
                scaled
                    .filter(|_| fraction.len() <= DOUBLE_DIGITS)
                    .map(SortKey::Number)
            }
            class if class.is_time() => time(text).map(SortKey::Time),
            _ if release.is_postgres() => Some(SortKey::Text(text.into())),
            // MySQL's collations ignore case, and differ in the accents and spaces that they ignore.
            _ => {
                let is_plain = text.chars().all(|it| matches!(it, ' '..='~' | '一'..='龥'));
                (is_plain && !text.ends_with(' ')).then(|| SortKey::Text(text.to_lowercase()))
            }
        };
        key.map(Some).ok_or_else(|| Gap::Collation(text).into())
    }

    /// Compares two values, unless one is `NULL`. Without `needs_order`, only equality is exact.
    pub(super) fn compare(
        &self,
        other: &Value,
        needs_order: bool,
        release: &Release,
    ) -> Result<Option<Ordering>> {
        let typed = |value: &Value, class: Class| match value.class {
            Class::Unknown if class.is_text() => Ok(Value {
                class,
                ..value.clone()
            }),
            Class::Unknown => match Type::of(class).convert(value, "", release) {
                Ok(text) if class != Class::Date || text == value.text => Ok(Value { class, text }),
                _ => Err(Error::from(Gap::MixedTypes)),
            },
            _ => Ok(value.clone()),
        };
        let (left, right) = (typed(self, other.class)?, typed(other, self.class)?);
        let family = |it: Class| (it.is_numeric(), it.is_text(), it.is_time());
        let keys = left.sort_key(release)?.zip(right.sort_key(release)?);
        // A float only approximates the number that it shows.
        let is_close = [left.class, right.class].contains(&Class::Float)
            && keys.as_ref().is_some_and(|it| it.0 == it.1);
        if family(left.class) != family(right.class) || is_close {
            return Err(Gap::MixedTypes.into());
        }
        if let Some((left, right)) = keys.as_ref().filter(|_| needs_order) {
            left.check_order(right)?;
        }
        Ok(keys.map(|(left, right)| left.cmp(&right)))
    }
}

impl SortKey {
    /// Fails if the order of two texts depends on the locale.
    pub(super) fn check_order(&self, other: &SortKey) -> Result {
        let (SortKey::Text(left), SortKey::Text(right)) = (self, other) else {
            return Ok(());
        };
        match left.chars().zip(right.chars()).find(|it| it.0 != it.1) {
            None
            | Some(
                ('a'..='z' | '0'..='9', 'a'..='z' | '0'..='9')
                | ('A'..='Z' | '0'..='9', 'A'..='Z' | '0'..='9'),
            ) => Ok(()),
            _ => Err(Gap::Collation(left).into()),
        }
    }
}
