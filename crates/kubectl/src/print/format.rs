//! Tables, ages and timestamps in kubectl's formats.

use jiff::Timestamp;
use tsunagu_model::time::Millis;

/// The start of the simulation in Unix seconds: 2026-01-01T00:00:00Z.
const START_UNIX_SECS: u64 = 1_767_225_600;

/// Formats a table in which each column is as wide as its longest cell.
pub fn table<R: AsRef<[String]>>(header: &[&str], rows: Vec<R>, gap: &str) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let header: Vec<String> = header.iter().map(|word| (*word).to_owned()).collect();
    let rows: Vec<&[String]> = [header.as_slice()]
        .into_iter()
        .chain(rows.iter().map(AsRef::as_ref))
        .collect();
    let width = |column: usize| {
        rows.iter()
            .map(|row| row[column].chars().count())
            .max()
            .unwrap_or(0)
    };
    let widths: Vec<usize> = (0..header.len()).map(width).collect();
    let line = |row: &&[String]| {
        let cells = row
            .iter()
            .zip(&widths)
            .map(|(cell, &width)| format!("{cell:width$}"));
        cells.collect::<Vec<_>>().join(gap).trim_end().to_owned() + "\n"
    };
    rows.iter().map(line).collect()
}

/// Formats a duration as in the AGE column of `kubectl`.
pub fn age(length: Millis) -> String {
    let seconds = length.0 / 1000;
    let (minutes, hours, days) = (seconds / 60, seconds / 3600, seconds / 86400);
    let two_units = |first: u64, a: char, rest: u64, b: char| match rest {
        0 => format!("{first}{a}"),
        _ => format!("{first}{a}{rest}{b}"),
    };
    match seconds {
        0..120 => format!("{seconds}s"),
        120..600 => two_units(minutes, 'm', seconds % 60, 's'),
        600..10_800 => format!("{minutes}m"),
        10_800..28_800 => two_units(hours, 'h', minutes % 60, 'm'),
        28_800..172_800 => format!("{hours}h"),
        172_800..691_200 => two_units(days, 'd', hours % 24, 'h'),
        _ => format!("{days}d"),
    }
}

/// Formats a time as an RFC 3339 timestamp, as the API server does.
pub(super) fn date(at: Millis) -> String {
    let seconds = i64::try_from(START_UNIX_SECS + at.0 / 1000).ok();
    seconds
        .and_then(|seconds| Timestamp::from_second(seconds).ok())
        .unwrap_or(Timestamp::MAX)
        .to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_dates_and_ages_like_kubectl() {
        assert_eq!(date(Millis::ZERO), "2026-01-01T00:00:00Z");
        assert_eq!(
            date(Millis::hours(24 * 58) + Millis::secs(61)),
            "2026-02-28T00:01:01Z"
        );
        assert_eq!(date(Millis::hours(24 * 59)), "2026-03-01T00:00:00Z");
        assert_eq!(date(Millis::hours(24 * 365)), "2027-01-01T00:00:00Z");
        assert_eq!(
            date(Millis::hours(24 * (365 + 365 + 59))),
            "2028-02-29T00:00:00Z"
        );
        let ages = [61, 120, 391, 600, 3600, 10_800, 86_400, 200_000, 900_000]
            .map(|time| age(Millis::secs(time)));
        assert_eq!(
            ages,
            [
                "61s", "2m", "6m31s", "10m", "60m", "3h", "24h", "2d7h", "10d"
            ]
        );
    }
}
