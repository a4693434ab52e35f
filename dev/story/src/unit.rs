//! Parsing and formatting of counts, sizes and durations.

/// The unit of a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    Count,
    Gibibytes,
    Milliseconds,
}

/// Size suffixes and their values in GiB, from the largest to the smallest.
const SIZE_SUFFIXES: [(&str, u64); 4] =
    [("Ei", 1 << 30), ("Pi", 1 << 20), ("Ti", 1 << 10), ("Gi", 1)];
/// Duration suffixes and their values in milliseconds, from the largest to the smallest.
const DURATION_SUFFIXES: [(&str, u64); 4] =
    [("h", 3_600_000), ("m", 60_000), ("s", 1000), ("ms", 1)];

impl Unit {
    /// Describes the syntax, for error messages.
    pub(crate) fn description(self) -> &'static str {
        match self {
            Unit::Count => "a non-negative integer",
            Unit::Gibibytes => "a size in whole GiB such as `20Gi` or `1Ti`",
            Unit::Milliseconds => "a duration such as `6m` or `1m30s`",
        }
    }

    /// Parses `3`, `20Gi` or `1m30s`, depending on the unit. Returns `None` if the text is
    /// malformed or the value overflows.
    pub(crate) fn parse(self, text: &str) -> Option<u64> {
        match self {
            Unit::Count => parse_digits(text),
            Unit::Gibibytes if text == "0" => Some(0),
            Unit::Gibibytes => SIZE_SUFFIXES.iter().find_map(|(suffix, factor)| {
                parse_digits(text.strip_suffix(suffix)?)?.checked_mul(*factor)
            }),
            Unit::Milliseconds => parse_duration(text),
        }
    }

    /// The inverse of [`Unit::parse`].
    pub(crate) fn format(self, value: u64) -> String {
        match self {
            Unit::Count => value.to_string(),
            Unit::Gibibytes => {
                let largest = SIZE_SUFFIXES
                    .iter()
                    .find(|(_, factor)| value > 0 && value.is_multiple_of(*factor));
                match largest {
                    Some((suffix, factor)) => format!("{}{suffix}", value / factor),
                    None => "0".to_owned(),
                }
            }
            Unit::Milliseconds if value == 0 => "0s".to_owned(),
            Unit::Milliseconds => {
                let mut text = String::new();
                let mut rest = value;
                for (suffix, factor) in DURATION_SUFFIXES {
                    if rest >= factor {
                        text += &format!("{}{suffix}", rest / factor);
                        rest %= factor;
                    }
                }
                text
            }
        }
    }
}

/// Parses a decimal integer. Unlike `str::parse`, this rejects a leading `+`.
fn parse_digits(text: &str) -> Option<u64> {
    if !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    text.parse().ok()
}

/// Parses a duration in which each suffix occurs at most once, in descending order.
fn parse_duration(text: &str) -> Option<u64> {
    let mut rest = text;
    let mut total = 0_u64;
    for (suffix, factor) in DURATION_SUFFIXES {
        let (digits, tail) = rest.split_at(rest.bytes().take_while(u8::is_ascii_digit).count());
        let (unit, tail) = tail.split_at(tail.bytes().take_while(u8::is_ascii_lowercase).count());
        if unit == suffix {
            total = total.checked_add(parse_digits(digits)?.checked_mul(factor)?)?;
            rest = tail;
        }
    }
    (rest.is_empty() && !text.is_empty()).then_some(total)
}

#[cfg(test)]
mod tests {
    use super::Unit;

    #[test]
    fn sizes_are_whole_gibibytes() {
        for (text, size) in [
            ("0", 0),
            ("0Gi", 0),
            ("20Gi", 20),
            ("1Ti", 1024),
            ("1024Ti", 1 << 20),
        ] {
            assert_eq!(Unit::Gibibytes.parse(text), Some(size), "{text}");
        }
        for text in [
            "20",
            "500Mi",
            "1.5Gi",
            "-1Gi",
            "+1Gi",
            "Gi",
            "",
            "20G",
            "20 Gi",
            "99999999999999999999Ei",
        ] {
            assert_eq!(Unit::Gibibytes.parse(text), None, "{text}");
        }
    }

    #[test]
    fn duration_suffixes_are_in_descending_order() {
        for (text, millis) in [
            ("6m", 360_000),
            ("1m30s", 90_000),
            ("500ms", 500),
            ("0s", 0),
            ("1h1ms", 3_600_001),
        ] {
            assert_eq!(Unit::Milliseconds.parse(text), Some(millis), "{text}");
        }
        for text in ["", "6", "m", "30s1m", "1m1m", "1.5s", "-1s", "6 m", "1h2"] {
            assert_eq!(Unit::Milliseconds.parse(text), None, "{text}");
        }
    }

    #[test]
    fn formatting_round_trips() {
        for unit in [Unit::Count, Unit::Gibibytes, Unit::Milliseconds] {
            for value in [0, 1, 20, 999, 1000, 1024, 1 << 20, 90_061_001] {
                assert_eq!(
                    unit.parse(&unit.format(value)),
                    Some(value),
                    "{unit:?} {value}"
                );
            }
        }
    }
}
