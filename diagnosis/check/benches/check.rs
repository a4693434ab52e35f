//! Measures how long it takes to parse and check manifests, and how that grows with their number.
//!
//! The input repeats the basic test cases under different names in one namespace. About half of the
//! workloads have a finding, whose fixes are simulated too.

use std::fs;
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};
use tsunagu_check::{Application, check};
use tsunagu_i18n::Lang;
use tsunagu_parser::unapplied;

/// The number of workloads in each run, and its time limit in milliseconds, if it has one. The
/// first run is the size of a typical Helm chart.
const SIZES: [(usize, Option<u128>); 5] = [
    (5, Some(100)),
    (250, None),
    (500, None),
    (1000, Some(2000)),
    (2000, None),
];
const REPETITIONS: usize = 3;

/// The names in the test cases that have to differ between copies.
const NAMES: [&str; 10] = [
    "web", "worker", "backup", "db", "data", "logs", "dumps", "library", "web-data", "small",
];

fn main() -> ExitCode {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/basic");
    let entries = fs::read_dir(directory).expect("the cases should exist");
    let mut paths: Vec<_> = entries
        .flatten()
        .map(|entry| entry.path().join("manifest.yaml"))
        .collect();
    paths.sort();
    // Its copies would compete for every PV without a class, in a group too large to simulate.
    paths.retain(|path| !path.ends_with("empty-class/manifest.yaml"));
    let cases: Vec<String> = paths.iter().flat_map(fs::read_to_string).collect();

    let mut code = ExitCode::SUCCESS;
    for (size, budget) in SIZES {
        let mut input = String::new();
        let mut workloads = 0;
        for (index, case) in cases.iter().cycle().enumerate() {
            if workloads >= size {
                break;
            }
            let rename = |text: String, name| {
                text.replace(&format!(": {name}\n"), &format!(": {name}{index}\n"))
            };
            input += &NAMES.into_iter().fold(case.clone(), rename);
            input += "---\n";
            workloads += case.matches(" containers:").count();
        }
        let (elapsed, findings) = (0..REPETITIONS)
            .map(|_| measure(&input))
            .min()
            .unwrap_or_default();
        let each = elapsed / workloads as u32;
        println!(
            "{workloads:5} workloads: {findings:4} findings in {elapsed:.1?} ({each:.2?} each)"
        );
        if let Some(budget) = budget.filter(|budget| elapsed.as_millis() > *budget) {
            println!("      budget of {budget} ms MISSED");
            code = ExitCode::FAILURE;
        }
    }
    code
}

/// Returns the elapsed time and the number of findings.
fn measure(text: &str) -> (Duration, usize) {
    let start = Instant::now();
    let manifests = unapplied::parse("bench.yaml", text).manifests;
    let input = Application {
        manifests: &manifests,
        ..Application::default()
    };
    let findings = check(&input, None, Lang::En).findings.len();
    (start.elapsed(), findings)
}
