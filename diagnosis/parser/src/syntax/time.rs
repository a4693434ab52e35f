//! Parses the durations and timestamps that kubectl and the Kubernetes components print.

pub use tsunagu_manifests::parse_age;

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::fmt::rfc2822::DateTimeParser;
use jiff::tz::Offset;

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
    use super::{parse_rfc2822, parse_timestamp};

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
