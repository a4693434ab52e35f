//! Checks that redaction takes linear time on lines that are built to make it quadratic.

use std::hint::black_box;
use std::process::ExitCode;
use std::time::{Duration, Instant};
use tsunagu_parser::redact;

/// The time limit for one line. A quadratic implementation would take up to a minute.
const BUDGET: Duration = Duration::from_secs(1);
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
    let mut code = ExitCode::SUCCESS;
    for (head, middle, tail, end) in LINES {
        let half = |text: &str| text.repeat(HALF_LEN / text.len());
        let line = [&half(head), middle, &half(tail), end].concat();
        let start = Instant::now();
        black_box(redact(&line));
        let elapsed = start.elapsed();
        println!("{head:?} and {tail:?}: {elapsed:.1?}");
        if elapsed > BUDGET {
            println!("  budget of {BUDGET:?} MISSED");
            code = ExitCode::FAILURE;
        }
    }
    code
}
