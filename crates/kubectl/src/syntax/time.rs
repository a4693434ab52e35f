//! Ages and dates as kubectl, components and logs write them.

/// `5m38s`, `2d`, `4d15h`, `90s`: seconds.
pub(crate) fn age(text: &str) -> Option<u64> {
    let mut seconds = 0_u64;
    let mut number = None;
    for byte in text.bytes() {
        match byte {
            b'0'..=b'9' => {
                number =
                    Some(number.unwrap_or(0_u64).saturating_mul(10).saturating_add(u64::from(byte - b'0')))
            }
            _ => {
                let unit = match byte {
                    b's' => 1,
                    b'm' => 60,
                    b'h' => 3600,
                    b'd' => 86_400,
                    b'y' => 31_536_000,
                    _ => return None,
                };
                seconds = seconds.saturating_add(number.take()?.saturating_mul(unit));
            }
        }
    }
    (number.is_none() && !text.is_empty()).then_some(seconds)
}

/// `2026-12-24T17:57:21Z`, with or without parts of a second: seconds since 1970.
pub(crate) fn date(text: &str) -> Option<i64> {
    let number = |from: usize, to: usize| text.get(from..to)?.parse::<i64>().ok();
    let marks = text.as_bytes();
    if marks.get(4) != Some(&b'-') || !matches!(marks.get(10), Some(b'T' | b' ')) {
        return None;
    }
    let (year, month, day) = (number(0, 4)?, number(5, 7)?, number(8, 10)?);
    let seconds = number(11, 13)? * 3600 + number(14, 16)? * 60 + number(17, 19)?;
    Some(days(year, month, day)? * 86_400 + seconds)
}

/// `Thu, 24 Dec 2026 17:57:21 +0000`, as `kubectl describe` writes it: seconds since 1970.
pub(crate) fn written_out(text: &str) -> Option<i64> {
    let mut words = text.split_whitespace().skip(1);
    let day = words.next()?.parse().ok()?;
    let names = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let month = words.next()?;
    let month = (1..).zip(names).find(|(_, name)| *name == month)?.0;
    let year = words.next()?.parse().ok()?;
    let mut clock = words.next()?.split(':').map(|part| part.parse::<i64>().ok());
    let seconds = clock.next()?? * 3600 + clock.next()?? * 60 + clock.next()??;
    let zone: i64 = words.next().and_then(|zone| zone.parse().ok()).unwrap_or(0);
    Some(days(year, month, day)? * 86_400 + seconds - (zone / 100 * 3600 + zone % 100 * 60))
}

/// Days since 1970 in the Gregorian calendar.
fn days(year: i64, month: i64, day: i64) -> Option<i64> {
    if !(1970..=9999).contains(&year) || !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    // The year begins in March, so that a leap day is its last.
    let year = if month <= 2 { year - 1 } else { year };
    let of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    Some(year * 365 + year / 4 - year / 100 + year / 400 + of_year - 719_468)
}

#[cfg(test)]
mod tests {
    use super::{age, date, written_out};

    #[test]
    fn ages() {
        assert_eq!(
            ["5m38s", "4d15h", "0s", "<unknown>", "", "12"].map(age),
            [Some(338), Some(399_600), Some(0), None, None, None]
        );
    }

    #[test]
    fn dates() {
        assert_eq!(date("1970-01-01T00:00:00Z"), Some(0));
        assert_eq!(date("2024-02-29T00:00:01.5Z"), Some(1_709_164_801));
        assert_eq!(written_out("Thu, 29 Feb 2024 01:00:01 +0100"), Some(1_709_164_801));
    }
}
