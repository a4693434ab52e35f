//! Durations, as kubectl prints them.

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

#[cfg(test)]
mod tests {
    use super::parse_age;

    #[test]
    fn ages_are_parsed_into_seconds() {
        assert_eq!(
            ["5m38s", "4d15h", "0s", "<unknown>", "", "12", "5分"].map(parse_age),
            [Some(338), Some(399_600), Some(0), None, None, None, None]
        );
    }
}
