//! The schedule of a CronJob, in UTC.
//!
//! Source: `robfig/cron` v3, which Kubernetes v1.34 uses. The times come from croner, so this
//! accepts only what the two read in the same way.
//!
//! Not modeled: `@every`, and a schedule that never occurs.

use croner::Cron;
use croner::parser::CronParser;
use jiff::civil::DateTime;
use regex_lite::Regex;
use std::sync::LazyLock;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::{parse_timestamp, timestamp};

/// The lowest and the highest number in each field.
const BOUNDS: [(u32, u32); 5] = [(0, 59), (0, 23), (1, 31), (1, 12), (0, 6)];

/// An item of the list in a field. Its two groups are the start and the end.
static RANGE: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r"(?i)^(?:\*/\d\d?|(\d+|[a-z]{3})(?:-(\d+|[a-z]{3}))?(?:/\d\d?)?)$";
    Regex::new(pattern).expect("the pattern is valid")
});

/// A cron expression that has at least one time.
pub(crate) struct Schedule(Cron);

/// Why a text is not a [`Schedule`].
pub(crate) enum ScheduleError {
    /// The API server rejects it for this reason.
    Invalid(String),
    /// It never occurs, or Kubernetes might read it differently.
    NotSimulated,
}

impl Schedule {
    /// Parses five fields, or a descriptor such as `@daily`.
    pub(crate) fn parse(text: &str) -> Result<Schedule, ScheduleError> {
        if text.contains("TZ") {
            let reason = "cannot use TZ or CRON_TZ in schedule, use timeZone field instead";
            return Err(ScheduleError::Invalid(reason.into()));
        }
        let mut fields: Vec<&str> = text.split_whitespace().collect();
        if !text.starts_with('@') {
            normalize_fields(&mut fields)?;
        } else if text.contains(char::is_uppercase) {
            let reason = format!("unrecognized descriptor: {text}");
            return Err(ScheduleError::Invalid(reason));
        }

        let parser = CronParser::builder().sloppy_ranges(true).build();
        match parser.parse(&fields.join(" ")).map(Schedule) {
            // Looking for February 30 takes too long to do it in every sync.
            Ok(schedule) if schedule.next(Millis::ZERO).is_some() => Ok(schedule),
            _ => Err(ScheduleError::NotSimulated),
        }
    }

    /// Returns the first time after `now`.
    pub(crate) fn next(&self, now: Millis) -> Option<Millis> {
        let next = self.0.find_next_occurrence(&to_civil(now)?, false);
        from_civil(next.ok()?)
    }

    /// Returns the last scheduled time up to `now`. A time before the start of the simulation is
    /// returned as zero.
    pub(crate) fn latest(&self, now: Millis) -> Option<Millis> {
        let latest = self.0.find_previous_occurrence(&to_civil(now)?, true);
        from_civil(latest.ok()?)
    }
}

/// Replaces the synonyms of `*`, and checks that the rest has the syntax of Kubernetes.
fn normalize_fields(fields: &mut [&str]) -> Result<(), ScheduleError> {
    if fields.len() != BOUNDS.len() {
        return Err(ScheduleError::Invalid(format!(
            "expected exactly 5 fields, found {}: [{}]",
            fields.len(),
            fields.join(" ")
        )));
    }
    for (field, (min, max)) in fields.iter_mut().zip(BOUNDS) {
        if ["*", "*/1", "?"].contains(field) {
            *field = "*";
            continue;
        }
        for range in field.split(',') {
            check_range(range, min, max)?;
        }
    }
    Ok(())
}

/// Checks an item such as `5`, `1-5/2` or `mon-fri`. Names are left to croner.
fn check_range(range: &str, min: u32, max: u32) -> Result<(), ScheduleError> {
    // croner takes a Sunday at the end for 7.
    if range.to_lowercase().contains("-sun") {
        return Err(ScheduleError::NotSimulated);
    }
    let ends = RANGE.captures(range).ok_or(ScheduleError::NotSimulated)?;
    let number_in = |group| ends.get(group)?.as_str().parse::<u32>().ok();
    let start = number_in(1);
    let end = number_in(2).or(start);

    if let Some(start) = start
        && start < min
    {
        let reason = format!("beginning of range ({start}) below minimum ({min}): {range}");
        return Err(ScheduleError::Invalid(reason));
    }
    if let Some(end) = end
        && end > max
    {
        let reason = format!("end of range ({end}) above maximum ({max}): {range}");
        return Err(ScheduleError::Invalid(reason));
    }
    Ok(())
}

fn to_civil(time: Millis) -> Option<DateTime> {
    timestamp(time).trim_end_matches('Z').parse().ok()
}

fn from_civil(time: DateTime) -> Option<Millis> {
    parse_timestamp(&format!("{time}Z"))
}
