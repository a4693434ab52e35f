//! Checks that redaction takes linear time on lines that are built to make it quadratic.

use std::process::ExitCode;
use tsunagu_bench::{Budget, Report, best_time};
use tsunagu_parser::redact;

/// The budget for one line. A quadratic implementation would take up to a minute.
const BUDGET: Budget = Budget::seconds(1.0, 0.1);
/// The length of each half of a line, in bytes.
const HALF_LEN: usize = 100_000;

/// The parts of each line, as `(head, middle, tail, end)`. `head` and `tail` are each repeated to
/// [`HALF_LEN`] bytes. Each `head` starts a possible credential whose value includes the second
/// half, so a naive implementation scans that half once per repetition.
const LINES: [(&str, &str, &str, &str); 13] = [
    ("key:", "", "key:", ""),
    ("key:", "", ")", ""),
    ("key:", ",", "a", "="),
    ("key: {", "", ".", "}"),
    (",key: a", "", "a", ""),
    ("a:", "", "a", "@"),
    ("a://a:", "\"", "a", "@"),
    ("user=", "", "a", ""),
    ("-u=", ":", "0", ""),
    ("-pa ", "", "a", ""),
    ("mysql,a=-pa,a=", "", "a", ""),
    ("token=[REDACTED]", "", "a", ""),
    ("-----BEGIN PRIVATE KEY-----[REDACTED] ", "", "-", ""),
];

fn main() -> ExitCode {
    let mut report = Report::default();
    for (head, middle, tail, end) in LINES {
        let half = |text: &str| text.repeat(HALF_LEN / text.len());
        let line = [&half(head), middle, &half(tail), end].concat();
        let (seconds, _) = best_time(|| redact(&line));
        report.record(&format!("{head:?} and {tail:?}"), seconds, BUDGET);
    }
    report.exit_code()
}
