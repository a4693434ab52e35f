//! Converts a value to the type of a column, as the servers do when they store it.
//!
//! Not modeled: rounding, time zones other than UTC, and most spellings of numbers and times that
//! differ from what a server prints.

use super::types::{Class, MAX_CHAR_LENGTH, Type};
use super::value::{DOUBLE_DIGITS, Value, format_time, parse_number, parse_time};
use super::{Result, fault};
use crate::Release;
use crate::gap::Gap;

/// The digits that survive a conversion to `f32`.
const FLOAT_DIGITS: usize = 6;

impl Type {
    /// Returns the [cell](crate::rows::Row) that a column of this type stores for a value.
    ///
    /// Rejects an integer that is malformed or out of range, and a text that is too long. MySQL's
    /// errors quote `place`, such as `column 'id' at row 1`. Any other value that cannot be stored
    /// exactly is unsupported.
    pub(super) fn convert(
        &self,
        value: &Value,
        place: &str,
        release: &Release,
    ) -> Result<Option<String>> {
        let Some(text) = value.text.as_deref() else {
            return Ok(None);
        };
        let type_name = &self.name;
        let is_literal = value.class == Class::Unknown;
        let is_number = is_literal || value.class.is_numeric();

        let cell = match self.class {
            Class::Integer if is_literal && !text.bytes().any(|byte| byte.is_ascii_digit()) => {
                return Err(fault::invalid_integer(text, type_name, place));
            }
            Class::Integer if is_number => match text.parse() {
                Ok(number) if self.holds_integer(number) => Some(number.to_string()),
                Ok(_) => return Err(fault::out_of_range(type_name, place)),
                Err(_) => None,
            },
            Class::Decimal if is_number => self.decimal_cell(text),
            Class::Float if is_number => float_cell(text),
            Class::Text | Class::Character if value.class != Class::Boolean => {
                Some(self.text_cell(value.unpadded(), place, release)?)
            }
            Class::Boolean if is_literal || value.class == Class::Boolean => boolean_cell(text),
            class if class.is_time() && (is_literal || value.class.is_time()) => {
                self.time_cell(text, release)
            }
            _ => None,
        };
        match cell {
            Some(cell) => Ok(Some(cell)),
            None => Err(Gap::Conversion { text, type_name }.into()),
        }
    }

    fn holds_integer(&self, number: i64) -> bool {
        match self.size {
            // A number fits if all bits from the sign bit upward are equal.
            Some(bits @ 1..=64) => matches!(number >> (bits - 1), 0 | -1),
            _ => true,
        }
    }

    /// Pads a number to the scale. Returns `None` if it is too large, or would have to be rounded.
    fn decimal_cell(&self, text: &str) -> Option<String> {
        let number = parse_number(text, DOUBLE_DIGITS)?;
        let Some(size) = self.size else {
            return Some(text.into());
        };

        let scale = usize::from(self.scale);
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        let limit = 10_f64.powf(size as f64 - scale as f64);
        if fraction.len() > scale || number.abs() >= limit {
            return None;
        }
        let padded = format!("{whole}.{fraction:0<scale$}");
        Some(padded.trim_end_matches('.').into())
    }

    /// Rejects a text that is too long, unless only spaces are cut off.
    fn text_cell(&self, text: &str, place: &str, release: &Release) -> Result<String> {
        let size = self.size.unwrap_or(usize::MAX);
        let trimmed = text.trim_end_matches(' ');
        if trimmed.chars().count() > size {
            return Err(fault::too_long(&self.name, place));
        }

        Ok(match self.class {
            Class::Character if release.is_postgres() => {
                let length = size.min(MAX_CHAR_LENGTH);
                format!("{trimmed:length$}")
            }
            Class::Character => trimmed.into(),
            _ => text.chars().take(size).collect(),
        })
    }

    /// Returns `None` if the text is no time, is out of range, or would have to be rounded.
    fn time_cell(&self, text: &str, release: &Release) -> Option<String> {
        let time = parse_time(text)?;
        let resolution_nanos = if release.is_postgres() {
            1_000
        } else {
            1_000_000_000
        };
        let is_exact = time.subsec_nanosecond() % resolution_nanos == 0;
        // Only MySQL has a type of this name, which counts the seconds since 1970 in 32 bits.
        let is_in_range = self.name != "timestamp" || (1971..2038).contains(&time.year());
        (is_exact && is_in_range).then(|| format_time(time, self.class))
    }
}

/// Returns `None` for a number that a server might round, or print with an exponent.
fn float_cell(text: &str) -> Option<String> {
    let text = if text.contains('.') {
        text.trim_end_matches('0').trim_end_matches('.')
    } else {
        text
    };
    let number = parse_number(text, FLOAT_DIGITS)?;
    (number == 0.0 || number.abs() >= 1e-4).then(|| number.to_string())
}

fn boolean_cell(text: &str) -> Option<String> {
    match text.to_lowercase().as_str() {
        "t" | "true" | "yes" | "1" => Some("t".into()),
        "f" | "false" | "no" | "0" => Some("f".into()),
        _ => None,
    }
}
