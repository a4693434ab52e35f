//! Compares the measurements of the Rust benchmarks with their budgets.
//!
//! `docs/budgets.md` explains how the budgets are chosen. `tests/benches/budget.mjs` is the
//! counterpart of this crate for the benchmarks that run in a browser.

use std::process::ExitCode;
use std::time::{Duration, Instant};

/// How often [`best_time`] repeats a measurement.
const REPETITIONS: usize = 3;

/// The two upper bounds for a measurement.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    /// The value that the project aims for. Missing the target is reported, but is not a failure.
    pub target: f64,
    /// The value above which the benchmark fails, because noise cannot explain the measurement.
    /// It is below the target if the code is much faster than it has to be.
    pub limit: f64,
    /// The unit of both bounds, such as `s`.
    pub unit: &'static str,
}

impl Budget {
    /// Returns a budget for a time, with both bounds in seconds.
    #[must_use]
    pub const fn seconds(target: f64, limit: f64) -> Budget {
        Budget {
            target,
            limit,
            unit: "s",
        }
    }

    /// Returns whether `value` is within the limit. NaN is not.
    fn allows(self, value: f64) -> bool {
        value <= self.limit
    }

    /// Returns the text that compares `value` with both bounds.
    fn describe(self, value: f64) -> String {
        let Budget {
            target,
            limit,
            unit,
        } = self;
        let target_status = if value <= target { "met" } else { "missed" };
        let limit_status = if self.allows(value) { "" } else { " EXCEEDED" };
        format!(
            "{value:.4} {unit} (target {target} {unit} {target_status}, \
             limit {limit} {unit}{limit_status})"
        )
    }
}

/// Prints the results of a benchmark, and remembers whether the benchmark has failed.
#[derive(Debug, Default)]
pub struct Report {
    has_failed: bool,
}

impl Report {
    /// Prints a measurement in the budget's unit. The benchmark fails if `value` exceeds the limit.
    pub fn record(&mut self, name: &str, value: f64, budget: Budget) {
        println!("{name}: {}", budget.describe(value));
        self.has_failed |= !budget.allows(value);
    }

    /// Fails the benchmark for a reason other than a budget, such as a wrong answer.
    pub fn fail(&mut self, reason: &str) {
        println!("FAILED: {reason}");
        self.has_failed = true;
    }

    /// Returns the exit code for the benchmark's `main`.
    pub fn exit_code(&self) -> ExitCode {
        ExitCode::from(u8::from(self.has_failed))
    }
}

/// Calls `run` three times, and returns the shortest time in seconds and the result of that call.
///
/// Other work on the machine can only slow a call down, so the shortest time has the least noise.
pub fn best_time<T>(mut run: impl FnMut() -> T) -> (f64, T) {
    let timed_run = |_| -> (Duration, T) {
        let start = Instant::now();
        let result = std::hint::black_box(run());
        (start.elapsed(), result)
    };
    let (elapsed, result) = (0..REPETITIONS)
        .map(timed_run)
        .min_by_key(|(elapsed, _)| *elapsed)
        .expect("there is at least one repetition");
    (elapsed.as_secs_f64(), result)
}

#[cfg(test)]
mod tests {
    use super::*;

    const BUDGET: Budget = Budget::seconds(1.0, 3.0);

    #[test]
    fn only_the_limit_fails_a_benchmark() {
        for (value, has_failed, text) in [
            (1.0, false, "1.0000 s (target 1 s met, limit 3 s)"),
            (3.0, false, "3.0000 s (target 1 s missed, limit 3 s)"),
            (
                3.5,
                true,
                "3.5000 s (target 1 s missed, limit 3 s EXCEEDED)",
            ),
            (
                f64::NAN,
                true,
                "NaN s (target 1 s missed, limit 3 s EXCEEDED)",
            ),
        ] {
            let mut report = Report::default();
            report.record("case", value, BUDGET);
            assert_eq!(report.has_failed, has_failed, "{value}");
            assert_eq!(BUDGET.describe(value), text);
        }
    }

    #[test]
    fn a_later_success_does_not_hide_a_failure() {
        let mut report = Report::default();
        report.fail("wrong answer");
        report.record("case", 0.5, BUDGET);
        assert_eq!(report.exit_code(), ExitCode::FAILURE);
    }
}
