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
pub fn age(duration: Millis) -> String {
    let seconds = duration.0 / 1000;
    let minutes = seconds / 60;
    let hours = minutes / 60;
    let days = hours / 24;
    let two_units = |major: u64, major_unit: char, minor: u64, minor_unit: char| match minor {
        0 => format!("{major}{major_unit}"),
        _ => format!("{major}{major_unit}{minor}{minor_unit}"),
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_ages_like_kubectl() {
        let ages = [61, 120, 391, 600, 3600, 10_800, 86_400, 200_000, 900_000]
            .map(|seconds| age(Millis::secs(seconds)));
        assert_eq!(
            ages,
            [
                "61s", "2m", "6m31s", "10m", "60m", "3h", "24h", "2d7h", "10d"
            ]
        );
    }
}
