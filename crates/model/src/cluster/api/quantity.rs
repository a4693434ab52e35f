//! Parses, rounds, compares and formats quantities as Kubernetes does.
//!
//! Source: Kubernetes v1.36 apimachinery `pkg/api/resource/quantity.go` and `suffix.go`.
//!
//! Not modeled: the effects of 64-bit overflow. Amounts are exact at any size, so
//! [`Quantity::value`] returns `None` where Kubernetes returns a different number, and `1000E`
//! keeps its suffix.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cmp::Ordering;
use core::fmt;

/// The notation in which a quantity was written. Formatting preserves it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Format {
    /// `10G`, `500m`, `100`
    DecimalSI,
    /// `10Gi`
    BinarySI,
    /// `1e9`
    DecimalExponent,
}

/// An error from parsing a quantity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum ParseQuantityError {
    /// The input is not a number with an optional suffix.
    #[error("the quantity is not a number with an optional suffix")]
    Format,
    /// The suffix is unknown, as in `1K` or `1e`.
    #[error("the quantity has an unknown suffix")]
    Suffix,
}

/// An amount with a precision of 10^-9, and the format in which it was written. Comparisons use
/// only the amount: `1Gi` equals `1024Mi`, and `10G` is less than `10Gi`.
#[derive(Clone, Debug)]
pub struct Quantity {
    negative: bool,
    /// The decimal digits without leading or trailing zeros. Empty for zero.
    digits: Arc<[u8]>,
    /// The power of ten of the last digit.
    exponent: i64,
    format: Format,
}

/// The smallest exponent. Finer fractions are rounded away from zero.
const NANO: i64 = -9;

/// The exponent of the largest decimal suffix, `E`.
const EXA: i64 = 18;

/// The number of decimal digits in `i64::MAX`.
const MAX_I64_DIGITS: usize = 19;

const DECIMAL_SUFFIXES: [&str; 10] = ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"];

const BINARY_SUFFIXES: [&str; 7] = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];

impl Quantity {
    /// Parses a quantity.
    ///
    /// # Errors
    /// Fails if `text` is not a valid quantity. Surrounding whitespace is rejected here, although
    /// it is trimmed when an object's field is decoded.
    pub fn parse(text: &str) -> Result<Quantity, ParseQuantityError> {
        if text.is_empty() {
            return Err(ParseQuantityError::Format);
        }
        let negative = text.starts_with('-');
        let rest = text.strip_prefix(['-', '+']).unwrap_or(text);
        let (integer, rest) = split_prefix(rest, |byte| byte.is_ascii_digit());
        let (fraction, suffix) = match rest.strip_prefix('.') {
            Some(rest) => split_prefix(rest, |byte| byte.is_ascii_digit()),
            None => ("", rest),
        };
        // A well-formed suffix consists of these letters and an optional signed exponent. Whether
        // it is a known suffix is checked below, and has its own error.
        let (_, rest) = split_prefix(suffix, |byte| b"eEinumkKMGTP".contains(&byte));
        let rest = rest.strip_prefix(['-', '+']).unwrap_or(rest);
        let (_, rest) = split_prefix(rest, |byte| byte.is_ascii_digit());
        if !rest.is_empty() {
            return Err(ParseQuantityError::Format);
        }

        let (format, power) = parse_suffix(suffix).ok_or(ParseQuantityError::Suffix)?;
        let mut digits: Vec<u8> = integer
            .bytes()
            .chain(fraction.bytes())
            .map(|byte| byte - b'0')
            .collect();
        let mut exponent = -(fraction.len() as i64);
        if format == Format::BinarySI {
            for _ in 0..power {
                double(&mut digits);
            }
        } else {
            exponent += power;
        }

        let amount = Quantity::rounded(negative, digits, exponent, NANO, format);
        // Only amounts with a binary suffix are capped.
        let max = Quantity {
            negative,
            ..Quantity::from_bytes(i64::MAX as u64)
        };
        let overflows =
            format == Format::BinarySI && amount.cmp_magnitude(&max) == Ordering::Greater;
        Ok(if overflows {
            Quantity { format, ..max }
        } else {
            amount
        })
    }

    /// Creates a quantity from a number of bytes.
    #[must_use]
    pub fn from_bytes(bytes: u64) -> Quantity {
        let mut digits = Vec::new();
        let mut rest = bytes;
        while rest > 0 {
            digits.insert(0, (rest % 10) as u8);
            rest /= 10;
        }
        Quantity::rounded(false, digits, 0, NANO, Format::BinarySI)
    }

    /// Creates a quantity from a number of GiB.
    #[must_use]
    pub fn from_gib(gibibytes: u32) -> Quantity {
        Quantity::from_bytes(u64::from(gibibytes) << 30)
    }

    /// Creates a normalized quantity, rounding away from zero to a multiple of `10^min_exponent`.
    fn rounded(
        negative: bool,
        mut digits: Vec<u8>,
        mut exponent: i64,
        min_exponent: i64,
        format: Format,
    ) -> Quantity {
        if exponent < min_exponent {
            let kept = digits.len() - digits.len().min(min_exponent.abs_diff(exponent) as usize);
            let round_up = digits.drain(kept..).any(|digit| digit > 0);
            exponent = min_exponent;
            if round_up {
                increment(&mut digits);
            }
        }

        while digits.last() == Some(&0) {
            digits.pop();
            exponent += 1;
        }
        let zeros = digits.iter().take_while(|&&digit| digit == 0).count();
        digits.drain(..zeros);
        if digits.is_empty() {
            exponent = 0;
        }
        Quantity {
            negative: negative && !digits.is_empty(),
            digits: digits.into(),
            exponent,
            format,
        }
    }

    /// Returns the sign: -1, 0 or 1.
    #[must_use]
    pub fn sign(&self) -> i8 {
        match (self.digits.is_empty(), self.negative) {
            (true, _) => 0,
            (_, true) => -1,
            _ => 1,
        }
    }

    /// Returns the format in which the quantity was written.
    #[must_use]
    pub fn format(&self) -> Format {
        // Binary suffixes cannot express fractions, so amounts below 1 use decimal suffixes.
        let below_one = || self.cmp_magnitude(&Quantity::from_bytes(1)) == Ordering::Less;
        if self.format == Format::BinarySI && self.sign() != 0 && below_one() {
            Format::DecimalSI
        } else {
            self.format
        }
    }

    /// Returns the number of bytes, rounded away from zero, or `None` if it does not fit in 64
    /// bits.
    #[must_use]
    pub fn value(&self) -> Option<i64> {
        let rounded = self.round_to_bytes();
        let digits = rounded
            .digits
            .iter()
            .copied()
            .chain((0..rounded.exponent).map(|_| 0));
        let mut value = 0_i64;
        // One extra digit is enough to detect an overflow.
        for digit in digits.take(MAX_I64_DIGITS + 1) {
            let digit = i64::from(digit) * i64::from(rounded.sign());
            value = value.checked_mul(10)?.checked_add(digit)?;
        }
        Some(value)
    }

    /// Returns the amount in thousandths, rounded up. Negative amounts give 0, and overflow gives
    /// `u64::MAX`.
    #[must_use]
    pub fn milli_value(&self) -> u64 {
        if self.sign() <= 0 {
            return 0;
        }
        let scaled = Quantity {
            exponent: self.exponent.saturating_add(3),
            ..self.clone()
        };
        scaled.value().map_or(u64::MAX, i64::unsigned_abs)
    }

    /// Returns the quantity rounded away from zero to whole bytes.
    #[must_use]
    pub fn round_to_bytes(&self) -> Quantity {
        self.round_up(0)
    }

    /// Returns the quantity rounded away from zero to a multiple of 10^`scale`.
    #[must_use]
    pub fn round_up(&self, scale: i8) -> Quantity {
        Quantity::rounded(
            self.negative,
            self.digits.to_vec(),
            self.exponent,
            scale.into(),
            self.format,
        )
    }

    /// Compares the absolute values.
    fn cmp_magnitude(&self, other: &Quantity) -> Ordering {
        let magnitude = |quantity: &Quantity| match quantity.digits.len() as i64 {
            0 => i64::MIN,
            count => count + quantity.exponent,
        };
        magnitude(self)
            .cmp(&magnitude(other))
            .then_with(|| self.digits.cmp(&other.digits))
    }
}

impl Ord for Quantity {
    fn cmp(&self, other: &Quantity) -> Ordering {
        let by_sign = self.sign().cmp(&other.sign());
        by_sign.then_with(|| {
            if self.negative {
                other.cmp_magnitude(self)
            } else {
                self.cmp_magnitude(other)
            }
        })
    }
}

impl PartialOrd for Quantity {
    fn partial_cmp(&self, other: &Quantity) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Quantity {
    fn eq(&self, other: &Quantity) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Quantity {}

impl core::hash::Hash for Quantity {
    fn hash<H: core::hash::Hasher>(&self, state: &mut H) {
        (self.negative, &self.digits, self.exponent).hash(state);
    }
}

/// Formats the canonical form, which uses the largest suffix that needs no fraction.
impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut digits = self.digits.to_vec();
        if self.format == Format::BinarySI && self.exponent >= 0 {
            let mut value = self
                .value()
                .unwrap_or(if self.negative { i64::MIN } else { i64::MAX });
            let mut suffix = 0;
            if value.unsigned_abs() >= 1024 {
                while value % 1024 == 0 && suffix + 1 < BINARY_SUFFIXES.len() {
                    value /= 1024;
                    suffix += 1;
                }
            }
            return write!(f, "{value}{}", BINARY_SUFFIXES[suffix]);
        }

        if digits.is_empty() {
            return f.write_str("0");
        }
        let si_exponent = self.exponent.div_euclid(3) * 3;
        let max_exponent = if self.format == Format::DecimalExponent {
            i64::MAX
        } else {
            EXA
        };
        let exponent = si_exponent.min(max_exponent);
        digits.extend((exponent..self.exponent).map(|_| 0));
        if self.negative {
            f.write_str("-")?;
        }

        let text: String = digits
            .iter()
            .map(|digit| char::from(b'0' + digit))
            .collect();
        f.write_str(&text)?;
        match self.format {
            Format::DecimalExponent if exponent == 0 => Ok(()),
            Format::DecimalExponent => write!(f, "e{exponent}"),
            _ => f.write_str(DECIMAL_SUFFIXES[((exponent - NANO) / 3) as usize]),
        }
    }
}

/// Returns the format of a suffix and its exponent, which is base 2 for binary suffixes and base 10
/// otherwise.
fn parse_suffix(suffix: &str) -> Option<(Format, i64)> {
    if let Some(index) = DECIMAL_SUFFIXES.iter().position(|&item| item == suffix) {
        return Some((Format::DecimalSI, index as i64 * 3 + NANO));
    }
    if let Some(index) = BINARY_SUFFIXES.iter().position(|&item| item == suffix) {
        return Some((Format::BinarySI, index as i64 * 10));
    }
    let exponent: i64 = suffix.strip_prefix(['e', 'E'])?.parse().ok()?;
    // Kubernetes truncates the exponent to 32 bits.
    Some((Format::DecimalExponent, i64::from(exponent as i32)))
}

/// Splits `text` after its longest prefix of matching bytes.
fn split_prefix(text: &str, predicate: impl Fn(u8) -> bool) -> (&str, &str) {
    let count = text.bytes().take_while(|&byte| predicate(byte)).count();
    text.split_at(count)
}

/// Doubles a number given as decimal digits, most significant first.
fn double(digits: &mut Vec<u8>) {
    let mut carry = 0;
    for digit in digits.iter_mut().rev() {
        let twice = *digit * 2 + carry;
        *digit = twice % 10;
        carry = twice / 10;
    }
    if carry > 0 {
        digits.insert(0, carry);
    }
}

/// Adds one to a number given as decimal digits, most significant first.
fn increment(digits: &mut Vec<u8>) {
    for digit in digits.iter_mut().rev() {
        *digit = (*digit + 1) % 10;
        if *digit > 0 {
            return;
        }
    }
    digits.insert(0, 1);
}
