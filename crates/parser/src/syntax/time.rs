//! Parses the durations and timestamps that kubectl and the Kubernetes components print.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::fmt::rfc2822::DateTimeParser;
use jiff::tz::Offset;

/// Parses a value of kubectl's `AGE` column, such as `5m38s` or `4d15h`, into seconds.
pub fn parse_age(text: &str) -> Option<u64> {
    let mut seconds = None;
    for part in text.split_inclusive(|c: char| !c.is_ascii_digit()) {
        let (count, unit) = part.split_at_checked(part.len() - 1)?;
        let unit_seconds = match unit {
            "s" => 1,
            "m" => 60,
            "h" => 3600,
            "d" => 86_400,
            // As in `HumanDuration` (k8s.io/apimachinery), a year is 365 days.
            "y" => 365 * 86_400,
            _ => return None,
        };
        let part_seconds = count.parse::<u64>().ok()?.saturating_mul(unit_seconds);
        seconds = Some(part_seconds.saturating_add(seconds.unwrap_or(0)));
    }
    seconds
}

/// Parses `2026-12-24T17:57:21Z`, or Go's default format `2026-12-24 17:57:21 +0900 JST`, into Unix
/// seconds. A timestamp without an offset is taken to be in UTC.
pub(crate) fn parse_timestamp(text: &str) -> Option<i64> {
    let mut words = text.split(' ');
    match (words.next()?, words.next(), words.next()) {
        (date, Some(time), Some(offset)) if offset.starts_with(['+', '-']) => {
            parse_rfc3339(&format!("{date}T{time}{offset}"))
        }
        (date, Some(time), _) if !date.contains('T') => parse_rfc3339(&format!("{date}T{time}")),
        (timestamp, ..) => parse_rfc3339(timestamp),
    }
}

fn parse_rfc3339(text: &str) -> Option<i64> {
    // Rejects a truncated timestamp, which jiff would complete with zeros.
    if text.len() < "2026-12-24T17:57:21".len() {
        return None;
    }
    let in_utc = || {
        Offset::UTC
            .to_timestamp(text.parse::<DateTime>().ok()?)
            .ok()
    };
    text.parse().ok().or_else(in_utc).map(Timestamp::as_second)
}

/// Parses `Thu, 24 Dec 2026 17:57:21 +0000`, the format of `kubectl describe`, into Unix seconds.
pub(crate) fn parse_rfc2822(text: &str) -> Option<i64> {
    const WORD_COUNT: usize = 6;
    // Hand-edited input often has the wrong weekday, and a table row has further columns.
    let date = Vec::from_iter(text.split_whitespace().take(WORD_COUNT)).join(" ");
    DateTimeParser::new()
        .relaxed_weekday(true)
        .parse_timestamp(date)
        .ok()
        .map(Timestamp::as_second)
}

#[cfg(test)]
mod tests {
    use super::{parse_age, parse_rfc2822, parse_timestamp};

    #[test]
    fn ages_are_parsed_into_seconds() {
        assert_eq!(
            ["5m38s", "4d15h", "0s", "<unknown>", "", "12", "5分"].map(parse_age),
            [Some(338), Some(399_600), Some(0), None, None, None, None]
        );
    }

    #[test]
    fn utc_offsets_are_honored() {
        assert_eq!(parse_timestamp("1970-01-01T00:00:00Z"), Some(0));
        for text in [
            "2024-02-29T00:00:01.5Z",
            "2024-02-29T09:00:01+09:00",
            "2024-02-28 19:00:01 -0500 EST",
            "2024-02-29 00:00:01",
        ] {
            assert_eq!(parse_timestamp(text), Some(1_709_164_801), "{text}");
        }
        assert_eq!(
            parse_rfc2822("Thu, 29 Feb 2024 01:00:01 +0100"),
            Some(1_709_164_801)
        );
    }

    #[test]
    fn impossible_and_truncated_timestamps_are_rejected() {
        assert_eq!(
            ["2023-02-29T00:00:00Z", "2024-02-29T10", "2024-02-29"].map(parse_timestamp),
            [None; 3]
        );
    }
}
