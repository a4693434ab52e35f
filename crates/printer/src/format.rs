//! Tables and ages in kubectl's formats.

use tsunagu_model::time::Millis;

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
    let format_row = |row: &&[String]| {
        let cells = row
            .iter()
            .zip(&widths)
            .map(|(cell, &width)| format!("{cell:width$}"));
        cells.collect::<Vec<_>>().join(gap).trim_end().to_owned() + "\n"
    };
    rows.iter().map(format_row).collect()
}

/// Formats a duration as in the AGE column of `kubectl`.
///
/// Source: `HumanDuration` in `k8s.io/apimachinery/pkg/util/duration`.
pub fn age(duration: Millis) -> String {
    let seconds = duration.0 / 1000;
    let minutes = seconds / 60;
    let hours = minutes / 60;
    let days = hours / 24;
    let two_units = |major: u64, major_unit: char, minor: u64, minor_unit: char| match minor {
        0 => format!("{major}{major_unit}"),
        _ => format!("{major}{major_unit}{minor}{minor_unit}"),
    };
    if minutes < 2 {
        format!("{seconds}s")
    } else if minutes < 10 {
        two_units(minutes, 'm', seconds % 60, 's')
    } else if hours < 3 {
        format!("{minutes}m")
    } else if hours < 8 {
        two_units(hours, 'h', minutes % 60, 'm')
    } else if days < 2 {
        format!("{hours}h")
    } else if days < 8 {
        two_units(days, 'd', hours % 24, 'h')
    } else {
        format!("{days}d")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_ages_like_kubectl() {
        for (seconds, expected) in [
            (61, "61s"),
            (120, "2m"),
            (391, "6m31s"),
            (600, "10m"),
            (3600, "60m"),
            (10_800, "3h"),
            (86_400, "24h"),
            (200_000, "2d7h"),
            (900_000, "10d"),
        ] {
            assert_eq!(age(Millis::secs(seconds)), expected);
        }
    }
}
